//! Demands and capacities as integer vectors, with one entry per resource.

use std::ops::{AddAssign, Index, IndexMut, SubAssign};

use headroom_model::base::words::counted;
use serde::{Deserialize, Serialize};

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
    /// GPU partitions, or whole GPUs.
    GpuParts,
}

/// A demand or a capacity, with one integer for each [`Dimension`].
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize,
)]
pub struct Size(pub [i64; Dimension::COUNT]);

impl Dimension {
    /// How many dimensions there are.
    pub const COUNT: usize = 5;

    /// All dimensions, most important first.
    pub const ALL: [Dimension; Dimension::COUNT] = [
        Dimension::Memory,
        Dimension::Vcpus,
        Dimension::Megahertz,
        Dimension::Vms,
        Dimension::GpuParts,
    ];

    /// The dimension's name for use in a sentence.
    pub fn noun(self) -> &'static str {
        match self {
            Dimension::Memory => "memory",
            Dimension::Vcpus => "vCPUs",
            Dimension::Megahertz => "CPU reservation",
            Dimension::Vms => "VM slots",
            Dimension::GpuParts => "GPU partitions",
        }
    }

    /// Formats an amount of this dimension with its unit.
    pub fn show(self, amount: i64) -> String {
        let amount = amount.max(0) as u64;
        match self {
            Dimension::Memory => headroom_model::units::Memory::from_kib(amount).to_string(),
            Dimension::Vcpus if amount == 1000 => "1 vCPU".to_owned(),
            Dimension::Vcpus => {
                format!("{} vCPUs", headroom_model::units::significant(amount as f64 / 1000.0))
            }
            Dimension::Megahertz => headroom_model::units::Megahertz::new(amount).to_string(),
            Dimension::Vms if amount == 1 => "1 VM".to_owned(),
            Dimension::Vms => format!("{} VMs", headroom_model::units::count(amount)),
            Dimension::GpuParts => counted(amount, "GPU partition", "GPU partitions"),
        }
    }
}

impl Size {
    /// Zero in every dimension.
    pub const ZERO: Size = Size([0; Dimension::COUNT]);

    /// Whether this fits into `capacity` in every dimension.
    #[inline(always)]
    pub fn fits(&self, capacity: &Size) -> bool {
        let ([a, b, c, d, e], [f, g, h, i, j]) = (&self.0, &capacity.0);
        a <= f && b <= g && c <= h && d <= i && e <= j
    }

    /// Equality for hot loops. It avoids the `memcmp` call that `==` makes for an array of five.
    #[inline(always)]
    pub fn is_same(&self, other: &Size) -> bool {
        let pairs = self.0.iter().zip(&other.0);
        pairs.fold(0, |difference, (a, b)| difference | (a ^ b)) == 0
    }

    /// The number of times that this fits into `capacity`, up to `max_count`. A zero size fits
    /// `max_count` times.
    #[inline]
    pub fn times_in(&self, capacity: &Size, max_count: u32) -> u32 {
        let mut times = i64::from(max_count);
        for d in 0..Dimension::COUNT {
            let (demand, free) = (self.0[d], capacity.0[d]);
            if free < demand.max(0) {
                return 0;
            }
            // Division is slow, and usually unnecessary because all copies fit.
            if demand > 0 && demand.saturating_mul(times) > free {
                times = free / demand;
            }
        }
        times.max(0) as u32
    }

    /// Multiplies this size by `count`, saturating on overflow.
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
