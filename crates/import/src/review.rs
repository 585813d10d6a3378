//! Lets the caller decide which updates are doubtful, because this crate cannot assess a plan.

use std::fmt;
use std::panic::RefUnwindSafe;
use std::sync::Arc;

use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::update::Requirement;

use crate::cluster::Cluster;

/// The requirements and the confirmations of an update.
pub trait UpdateReview: Send + Sync + RefUnwindSafe {
    /// Lists whether a plan meets each requirement. The list is empty for an invalid plan.
    fn passes(&self, plan: &Plan) -> Vec<Requirement>;

    /// Whether the user has confirmed the update of this cluster.
    fn confirms(&self, _cluster: &Cluster) -> bool {
        false
    }

    /// The caller's own warning about an inventory that was converted to the chosen platform.
    fn conversion_warning(&self, _before: &Plan, _plan: &Plan) -> Option<Problem> {
        None
    }
}

/// A review as a part of the import options.
#[derive(Clone)]
pub(crate) struct SharedReview(pub(crate) Arc<dyn UpdateReview>);

impl PartialEq for SharedReview {
    fn eq(&self, other: &SharedReview) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl Eq for SharedReview {}

impl fmt::Debug for SharedReview {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SharedReview")
    }
}
