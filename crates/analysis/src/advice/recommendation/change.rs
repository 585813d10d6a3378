//! A change to a cluster that can be checked before it is made.

/// A change to a cluster. Hosts and VMs are named as in the plan, and memory is in MiB. If VMs share a name,
/// `web#2` is the second one.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
#[allow(missing_docs, reason = "each variant describes its fields")]
pub enum Change {
    /// Adds protected VMs of one size, with the average disks of the existing ones. They have the reservations and
    /// labels of most VMs of that size, and also their GPUs unless `gpus` is set.
    AddVms { count: u32, memory_mib: u32, vcpus: u32, gpus: Option<u32> },
    /// Deletes a VM.
    RemoveVm { vm: String },
    /// Gives a VM this static memory and these vCPUs.
    ResizeVm { vm: String, memory_mib: u32, vcpus: u32 },
    /// Migrates a VM, with those that must share its host.
    MoveVm { vm: String, host: String },
    /// Adds hosts of one size, which are otherwise like the plan's most common host. That includes its GPUs,
    /// unless `gpus` is set.
    AddHosts { count: u32, memory_mib: u32, cores: u32, gpus: Option<u32> },
    /// Gives a host this memory and these cores.
    ResizeHost { host: String, memory_mib: u32, cores: u32 },
    /// Empties a host for maintenance. It keeps its vote until it reboots.
    Drain { host: String },
    /// Empties a host and removes it from the cluster, with its vote and its storage.
    Retire { host: String },
    /// Fails a host without warning.
    Fail { host: String },
    /// Empties a host and turns it off.
    PowerOff { host: String },
    /// Sets a field of the plan file, as `--set KEY=VALUE` does. An empty value restores the default.
    Set { key: String, value: String },
    /// Sets the restart priority of a VM, such as `high`.
    SetPriority { vm: String, priority: String },
    /// Sets the hosts that a VM prefers, in their order.
    PreferHosts { vm: String, hosts: Vec<String> },
    /// Sets the only hosts that may run a VM. An empty list permits all.
    RestrictHosts { vm: String, hosts: Vec<String> },
    /// Deletes a rule from the plan's list of rules.
    RemoveRule { rule: String },
    /// Adds the VMs that the plan's growth rate gives in this time.
    Grow { months: u32 },
}
