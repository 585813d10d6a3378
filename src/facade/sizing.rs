//! Sizes a new cluster: the fewest identical hosts on which a set of VMs passes every check, with a
//! margin. [`size_onto`] puts the VMs onto given hosts instead.

pub use headroom_analysis::sizing::{
    Constraint, Conversion, Design, Fit, HYPERCONVERGED, HostDetails, HostModel, Item, Limit, Line,
    Minimum, Need, Onto, OntoOption, Parameter, Request, Resource, STORAGE_KINDS, Sizing,
    SizingOption, StorageDesign, Target, Totals, size, size_onto, size_with_progress,
};
