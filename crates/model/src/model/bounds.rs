//! How large may a plan be that is calculated?

use crate::units::Memory;

/// Most hosts that a plan may have.
pub const MOST_HOSTS: u64 = 1_000;
/// Most VMs that a plan may have.
pub const MOST_VMS: u64 = 100_000;
/// Most pools beside the first one that a plan may have.
pub const MOST_POOLS: u64 = 20;
/// Most services that a plan may have.
pub const MOST_SERVICES: u64 = 200;
/// Most memory of a host: 1 PiB.
pub const MOST_HOST_MEMORY: Memory = Memory::from_gib(1 << 20);
/// Most memory of a VM: 256 TiB.
pub const MOST_VM_MEMORY: Memory = Memory::from_gib(1 << 18);
/// Most cores of a host, and vCPUs of a VM.
pub const MOST_CPUS: u32 = 1 << 16;
