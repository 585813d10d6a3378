//! Paths that earlier releases exported and that have since moved or been replaced.
//!
//! Each file is named after the old module. Where that module still exists, the file re-exports it
//! and adds the old items, and the crate root exports the result.
//!
//! `#[deprecated]` has no effect on `pub use`, so old names are type aliases and forwarding functions
//! where possible. Two kinds of item are plain re-exports:
//!
//! - Enums and tuple structs, because an alias cannot import variants or act as a constructor.
//! - Items that keep their name in a module that still exists, because glob imports of the old and the
//!   new module would otherwise be ambiguous.

#![allow(deprecated, missing_docs)]

/// Declares deprecated aliases of types that have moved.
macro_rules! aliases {
    ($($old:ident $(<$life:lifetime>)? = $($new:ident)::+;)*) => {$(
        #[doc(hidden)]
        #[deprecated = concat!("use `headroom", $("::", stringify!($new),)+ "`")]
        pub type $old $(<$life>)? = crate::$($new)::+ $(<$life>)?;
    )*};
}

/// Declares deprecated functions that call their replacements.
macro_rules! forward {
    ($(fn $old:ident($($name:ident: $type:ty),*) $(-> $result:ty)? = $($new:ident)::+;)*) => {$(
        #[doc(hidden)]
        #[deprecated = concat!("use `headroom", $("::", stringify!($new),)+ "`")]
        pub fn $old($($name: $type),*) $(-> $result)? {
            crate::$($new)::+($($name),*)
        }
    )*};
}

pub mod advice;
pub mod audit;
pub mod capacity;
pub mod chart;
pub mod demand;
pub mod entry;
pub mod format;
mod methods;
pub mod migration;
pub mod outage;
pub mod placement;
pub mod quorum;
pub mod ranges;
pub mod report;

/// Now `assess::blocking_rules`.
pub mod blame {
    pub use crate::assess::blocking_rules::VmRule as Rule;

    aliases! { Blame = assess::blocking_rules::BlockingRules; }
}

/// Now `base::explain`.
pub mod explain {
    aliases! {
        Explanation = base::explain::Explanation;
        Input = base::explain::Input;
    }
}

/// Now `base::problem`.
pub mod problem {
    pub use crate::base::problem::{Code, Place, Severity};

    aliases! { Problem = base::problem::Problem; }
}

/// Plan validation, with the limits that are now in `model::bounds`.
pub mod validate {
    #[doc(hidden)]
    pub use crate::model::bounds::{
        MOST_CPUS, MOST_HOST_MEMORY, MOST_HOSTS, MOST_VM_MEMORY, MOST_VMS,
    };
}
