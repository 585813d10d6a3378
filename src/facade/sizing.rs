//! Sizes a new cluster: the fewest identical hosts on which a set of VMs passes every check, with a
//! margin.

pub use headroom_analysis::sizing::{
    Constraint, Design, HYPERCONVERGED, HostDetails, HostModel, Item, Limit, Line, Minimum, Need,
    Parameter, Request, Resource, STORAGE_KINDS, Sizing, SizingOption, StorageDesign, Totals, size,
    size_with_progress,
};
