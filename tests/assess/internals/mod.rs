//! Tests of items that the facade does not export. As unit tests, they would compile the crate twice.

mod scheduler;
