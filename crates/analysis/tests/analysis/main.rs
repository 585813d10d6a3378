//! Integration tests of `headroom-analysis`, through the public paths of the `headroom` facade.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)] // In tests they are assertions.

mod advice;
mod conditions;
mod internals;
mod lasting_fix;
mod needed_steps;
mod one_assessment;
mod outage;
mod proof;
mod readiness;
mod room_for_another;
mod rules;
mod second_plan;
mod sizing;

test_support::use_fast_allocator!();
