//! Tests of items that the facade does not export. As unit tests, they would compile the crate twice.

mod binomial_tail;
mod bits;
mod judgment;
mod licenses;
mod scvmm;
mod shared;
mod stranded;
mod time_ranges;
mod wave_verdicts;
mod xapi_plan;
