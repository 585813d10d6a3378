//! Tests of items that the facade does not export. As unit tests, they would compile the crate twice.

mod budget;
mod consolidate;
mod eject;
mod fixtures;
mod host_set;
mod knapsack;
mod max_packing;
mod placement;
mod scheme;
mod sets;
mod simplex;
mod spares;
mod survival;
mod votes;
