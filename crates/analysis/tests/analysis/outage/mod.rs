//! Outages after a host failure, and yearly downtime: worked cases and property tests.

mod availability;
mod ranges;
mod service;
mod timeline;

use std::time::Duration;

use headroom_analysis::outage::{Timeline, timelines};
use headroom_model::model::Plan;
use headroom_model::settings::Effort;

use test_support::simple::assessment;

/// The recovery timeline of each failure scenario, starting with the single hosts in order.
fn failure_timelines(plan: &Plan) -> Vec<Timeline> {
    timelines(plan, &assessment(plan), Effort::INTERACTIVE)
}

/// Asserts that `actual` is `expected` seconds, within 0.01% or 0.1 ms, whichever is larger.
#[track_caller]
fn assert_seconds(actual: Duration, expected: f64) {
    let actual = actual.as_secs_f64();
    assert!(
        (actual - expected).abs() < 1e-4 * expected.abs().max(1.0),
        "found {actual} s, expected {expected} s"
    );
}
