//! View data for what-if analyses.
//!
//! | Module | Content |
//! |---|---|
//! | [`addition`] | Whether new VMs fit, and on which hosts |
//! | [`departure`] | The steps after hosts fail, or to drain or retire them |
//! | [`locations`] | Where the VMs of failed hosts are |
//! | [`chart`] | The memory chart of both answers |

pub mod addition;
mod board;
pub mod departure;
pub mod locations;
