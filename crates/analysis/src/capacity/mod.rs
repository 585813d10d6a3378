//! Measures how much of a cluster's capacity is in use, per host and in total.

pub mod load;
pub mod utilization;
