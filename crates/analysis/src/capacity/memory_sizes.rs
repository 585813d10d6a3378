//! The memory sizes with which servers are commonly sold: a power of two in GiB, or one and a half times that.

use headroom_model::units::Memory;

/// Sizes that differ by at most this percentage count as equal.
const SAME_SIZE_PERCENT: u64 = 5;

/// 2, 3, 4, 6, 8, 12 GiB and so on.
pub fn usual_sizes() -> impl Iterator<Item = Memory> {
    (0..24).flat_map(|power| [2 << power, 3 << power]).map(Memory::from_gib)
}

/// Whether two hosts count as equal in memory.
pub fn is_same_size(memory: Memory, other: Memory) -> bool {
    memory.max(other).times(100) <= memory.min(other).times(100 + SAME_SIZE_PERCENT)
}

/// Whether a host has one of the [`usual_sizes`].
pub fn is_usual_size(memory: Memory) -> bool {
    usual_sizes().any(|usual| is_same_size(usual, memory))
}

/// The first usual size that is at least this large.
pub fn next_usual_size(memory: Memory) -> Memory {
    usual_sizes().find(|size| *size >= memory).unwrap_or(memory)
}

/// The size to order for a host. Platforms report a few percent less memory than is installed.
/// A value up to 4% below a usual size becomes that size, so 251 GiB gives 256 GiB. Any other
/// value is rounded up to whole GiB.
pub fn nominal(memory: Memory) -> Memory {
    let usual = next_usual_size(memory);
    if memory.kib() >= usual.kib() / 100 * 96 {
        usual
    } else {
        Memory::from_kib(memory.kib().next_multiple_of(Memory::from_gib(1).kib()))
    }
}
