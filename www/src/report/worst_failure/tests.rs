//! Tests of the failure picture.
