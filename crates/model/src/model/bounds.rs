//! Size limits of a plan.

use crate::units::Memory;

/// Maximum hosts that a plan may have.
pub const MAX_HOSTS: u64 = 1_000;
/// Maximum VMs that a plan may have.
pub const MAX_VMS: u64 = 100_000;
/// Maximum pools other than the first that a plan may have.
pub const MAX_POOLS: u64 = 20;
/// Maximum services that a plan may have.
pub const MAX_SERVICES: u64 = 200;
/// Maximum memory of a host: 1 PiB.
pub const MAX_HOST_MEMORY: Memory = Memory::from_gib(1 << 20);
/// Maximum memory of a VM: 256 TiB.
pub const MAX_VM_MEMORY: Memory = Memory::from_gib(1 << 18);
/// Maximum cores of a host, and vCPUs of a VM.
pub const MAX_CPUS: u32 = 1 << 16;
