//! The caveat added to advice if the plan specifies no storage type.

pub(super) const STORAGE_NOT_CHECKED: &str =
    "Only capacity and quorum were checked, because the plan does not specify a storage type.";
