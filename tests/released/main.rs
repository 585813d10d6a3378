//! Programs written against earlier releases still compile and work.
//!
//! There is one module per release, named after its commit. Add a module for each new release, and do not
//! adapt an existing one to a change in the API.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)] // In tests they are assertions.
#![allow(deprecated)]

/// Imports each name from its module.
macro_rules! paths {
    ($($($module:ident)::+ { $($name:ident)* })*) => {$(
        const _: () = {
            #[allow(unused_imports)]
            use ::$($module)::+::{$($name),*};
        };
    )*};
}

/// Names the fields, variants and associated items of each type.
macro_rules! members {
    ($($type:path { [$($field:tt)*] [$($variant:ident)*] [$($item:ident)*] })*) => {$(
        const _: () = {
            use $type as Type;
            let _ = |_value: &Type| {
                $(let _ = &_value.$field;)*
                $(let _ = matches!(_value, Type::$variant { .. });)*
                $(let _ = Type::$item;)*
            };
        };
    )*};
}

mod v6b20559e;
mod vc3877343;
