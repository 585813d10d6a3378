//! Typed indices of hosts, VMs, units and kinds.
//!
//! Lists are indexed with these types directly, as in `hosts[host]`, so the compiler rejects an
//! index of the wrong type.

use std::ops::{Index, IndexMut};

use serde::{Deserialize, Serialize};

macro_rules! index {
    ($name:ident, $list:literal) => {
        #[doc = concat!("Position in [`Cluster::", $list, "`](super::Cluster::", $list, ").")]
        #[derive(
            Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
        )]
        pub struct $name(pub u32);

        impl $name {
            /// The index as a `usize`.
            #[inline]
            pub fn position(self) -> usize {
                self.0 as usize
            }
        }

        impl<T> Index<$name> for Vec<T> {
            type Output = T;

            fn index(&self, index: $name) -> &T {
                &self[index.position()]
            }
        }

        impl<T> IndexMut<$name> for Vec<T> {
            fn index_mut(&mut self, index: $name) -> &mut T {
                &mut self[index.position()]
            }
        }

        impl<T> Index<$name> for [T] {
            type Output = T;

            fn index(&self, index: $name) -> &T {
                &self[index.position()]
            }
        }

        impl<T> IndexMut<$name> for [T] {
            fn index_mut(&mut self, index: $name) -> &mut T {
                &mut self[index.position()]
            }
        }
    };
}

index!(HostIndex, "hosts");
index!(VmIndex, "vms");
index!(UnitIndex, "units");
index!(KindIndex, "kinds");
