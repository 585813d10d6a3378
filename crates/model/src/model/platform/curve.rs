//! Amounts of memory that depend on the size of a host.

use crate::units::Memory;

/// Points that are joined by straight lines. Each has a host's memory in GiB and an amount in MiB,
/// and both ascend.
pub(crate) type Curve = &'static [(u64, u64)];

/// The amount for a host, rounded up to a MiB. `None` outside the curve.
pub(crate) fn interpolate(curve: Curve, installed: Memory) -> Option<Memory> {
    let gib = installed.kib() >> 20;
    let pair = curve.windows(2).find(|pair| (pair[0].0..pair[1].0).contains(&gib))?;
    let ((from, low), (to, high)) = (pair[0], pair[1]);
    Some(Memory::from_mib(low + ((gib - from) * (high - low)).div_ceil(to - from)))
}
