//! Platforms as their vendors document them.

mod platform;
