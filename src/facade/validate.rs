//! Validates a plan, with one function per problem.

pub use headroom_solver::validate::{Checked, NO_HOST, check};

#[doc(hidden)]
pub use crate::compat::validate::*;
#[doc(hidden)]
pub use headroom_solver::validate::{
    host_limit_name, most_hosts, most_with_storage, pool_called, supported_hosts,
};
