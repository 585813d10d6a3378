//! Utilities that every layer uses.

pub use headroom_model::base::{Status, code};

#[doc(hidden)]
pub use headroom_model::base::{Interner, Lookup};

/// The catalog of problems, which defines each code's name, severity, cause and fix.
pub mod catalog {
    pub use headroom_model::base::catalog::{CATALOG, Entry, code, find};
}

/// The data types for the derivation of a number.
pub mod explain {
    pub use headroom_model::base::explain::{DEFAULT, Explanation, Input};
}

/// Parses form input for name lists and disks, and warns about ambiguous memory amounts.
pub mod form_text {
    pub use headroom_model::base::form_text::{
        MemoryOwner, ambiguous_memory_warning, disk_text, disks, names, positional_names,
    };

    #[doc(hidden)]
    pub use headroom_model::base::form_text::{
        MemoryOwner as Holder, ambiguous_memory_warning as doubt_about_memory,
        positional_names as places,
    };
}

/// Errors and warnings about an input, each with a code, a place, a cause and a fix.
pub mod problem {
    pub use headroom_model::base::problem::{Code, Place, Problem, Severity};
}

/// Stable sorts that share one compiled copy of the standard sort.
pub mod sorting {
    pub use headroom_model::base::sorting::{sort_by, sort_by_key};
}

/// Helpers for English text: counts, lists and verb agreement.
pub mod words {
    pub use headroom_model::base::words::{
        alternatives, are, capitalized, counted, list, verb, vms,
    };

    #[doc(hidden)]
    pub use headroom_model::base::words::capitalized as capitalised;
}
