//! Tests of the platform facts against vendor documentation.

mod platform;
