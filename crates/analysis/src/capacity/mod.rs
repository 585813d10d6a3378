//! Measures how much of a cluster's capacity is in use, per host and in total.

pub mod cores;
pub mod cpu_shortage;
pub mod gpus;
pub mod load;
pub mod memory_sizes;
pub mod memory_sum;
pub mod stranded;
