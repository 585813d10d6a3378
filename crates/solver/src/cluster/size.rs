//! Demands and capacities as integer vectors, with one entry per resource.

use serde::{Deserialize, Serialize};

use std::ops::{AddAssign, Index, IndexMut, SubAssign};

use crate::base::words::counted;

/// A resource of a host.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Dimension {
    /// Memory in KiB.
    Memory,
    /// Virtual CPUs in thousandths.
    Vcpus,
    /// Guaranteed CPU in MHz.
    Megahertz,
    /// Number of VMs.
    Vms,
    /// Parts of GPUs, or whole ones.
    GpuParts,
}

/// A demand or a room: one integer for each [`Dimension`].
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize,
)]
pub struct Size(pub [i64; Dimension::COUNT]);

impl Dimension {
    /// How many dimensions there are.
    pub const COUNT: usize = 5;

    /// All dimensions, most telling first.
    pub const ALL: [Dimension; Dimension::COUNT] = [
        Dimension::Memory,
        Dimension::Vcpus,
        Dimension::Megahertz,
        Dimension::Vms,
        Dimension::GpuParts,
    ];

    /// What the dimension is called in a sentence.
    pub fn noun(self) -> &'static str {
        match self {
            Dimension::Memory => "memory",
            Dimension::Vcpus => "vCPUs",
            Dimension::Megahertz => "CPU reservation",
            Dimension::Vms => "VM slots",
            Dimension::GpuParts => "GPU partitions",
        }
    }

    /// An amount of this dimension with its unit.
    pub fn show(self, amount: i64) -> String {
        let amount = amount.max(0) as u64;
        match self {
            Dimension::Memory => crate::units::Memory::from_kib(amount).to_string(),
            Dimension::Vcpus if amount == 1000 => "1 vCPU".to_owned(),
            Dimension::Vcpus => {
                format!(
                    "{} vCPUs",
                    crate::units::significant(amount as f64 / 1000.0)
                )
            }
            Dimension::Megahertz => crate::units::Megahertz::new(amount).to_string(),
            Dimension::Vms if amount == 1 => "1 VM".to_owned(),
            Dimension::Vms => format!("{} VMs", crate::units::count(amount)),
            Dimension::GpuParts => counted(amount, "GPU partition", "GPU partitions"),
        }
    }
}

impl Size {
    /// The size of nothing: 0 in each dimension.
    pub const ZERO: Size = Size([0; Dimension::COUNT]);

    /// Whether this fits into `room` in every dimension.
    #[inline(always)]
    pub fn fits(&self, room: &Size) -> bool {
        let ([a, b, c, d, e], [f, g, h, i, j]) = (&self.0, &room.0);
        a <= f && b <= g && c <= h && d <= i && e <= j
    }

    /// Whether both are equal, for a search that asks millions of times: comparing the memory of two arrays of
    /// five takes a call.
    #[inline(always)]
    pub fn is_same(&self, other: &Size) -> bool {
        let pairs = self.0.iter().zip(&other.0);
        pairs.fold(0, |differ, (one, other)| differ | (one ^ other)) == 0
    }

    /// The number of times that this fits into `room`, up to `most`. A zero size fits `most` times.
    #[inline]
    pub fn times_in(&self, room: &Size, most: u32) -> u32 {
        let mut times = i64::from(most);
        for d in 0..Dimension::COUNT {
            let (need, free) = (self.0[d], room.0[d]);
            if free < need.max(0) {
                return 0;
            }
            // Dividing takes longest, and mostly all fit.
            if need > 0 && need.saturating_mul(times) > free {
                times = free / need;
            }
        }
        times.max(0) as u32
    }

    /// This size `count` times.
    #[inline]
    pub fn times(&self, count: u32) -> Size {
        match count {
            1 => *self,
            count => Size(self.0.map(|amount| amount.saturating_mul(i64::from(count)))),
        }
    }
}

impl AddAssign for Size {
    #[inline]
    fn add_assign(&mut self, other: Size) {
        for d in 0..Dimension::COUNT {
            self.0[d] = self.0[d].saturating_add(other.0[d]);
        }
    }
}

impl SubAssign for Size {
    #[inline]
    fn sub_assign(&mut self, other: Size) {
        for d in 0..Dimension::COUNT {
            self.0[d] = self.0[d].saturating_sub(other.0[d]);
        }
    }
}

impl Index<Dimension> for Size {
    type Output = i64;
    #[inline]
    fn index(&self, dimension: Dimension) -> &i64 {
        &self.0[dimension as usize]
    }
}

impl IndexMut<Dimension> for Size {
    #[inline]
    fn index_mut(&mut self, dimension: Dimension) -> &mut i64 {
        &mut self.0[dimension as usize]
    }
}
