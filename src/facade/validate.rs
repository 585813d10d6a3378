//! Validates a plan, with one function per problem.

pub use headroom_solver::validate::{Checked, NO_HOST, check};

#[doc(hidden)]
pub use crate::compat::validate::*;
#[doc(hidden)]
pub use headroom_solver::validate::{
    host_limit_name, max_hosts, max_hosts as most_hosts, pool_display_name,
    pool_display_name as pool_called, storage_host_limit, storage_host_limit as most_with_storage,
    supported_hosts,
};
