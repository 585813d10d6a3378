//! Effective settings.

pub use headroom_model::settings::{
    COSTS, CostsInForce, Effort, HasSettings, NETWORK, NetworkInForce, OPERATIONS,
    OperationsInForce, Origin, POLICY, PolicyInForce, STORAGE, Setting, StorageInForce, label,
};

/// The key, form label and sentence phrase of each option of a choice.
pub mod choices {
    pub use headroom_model::settings::choices::Choice;
}

/// The cost fields, and a linear model of host power.
pub mod costs {
    pub use headroom_model::settings::costs::{
        COSTS, CostsInForce, host_watts, idle_watts, outage_hour,
    };
}

/// The table of settings.
pub mod fields {
    pub use headroom_model::settings::fields::Field;
}

/// The fields for the size of added VMs and the growth rate.
pub mod growth {
    pub use headroom_model::settings::growth::GROWTH;
}

/// The fields of a host group, and the host reserve.
pub mod host {
    pub use headroom_model::settings::host::{HOST, host_reserve};
}

/// Defaults for disks that a migration has to copy: their size, write rate and replication
/// interval.
pub mod local_disks {
    pub use headroom_model::settings::local_disks::{
        disk_data, disk_write_rate, replication_seconds,
    };
}

/// Effective settings of the migration network.
#[doc(hidden)]
pub mod network {
    pub use headroom_model::settings::network::{
        NETWORK, NetworkInForce, USUAL_SPEEDS, stream_ends, usual_stream,
    };
}

/// The fields and effective settings of a storage pool.
pub mod pool {
    pub use headroom_model::settings::pool::{POOL, PoolInForce};
}

/// Parses and formats the network ports of a host.
pub mod ports {
    pub use headroom_model::settings::ports::{GuestPorts, read, text, told_link_speed};
}

/// Uncertainty ranges for the inputs of time estimates.
pub mod priors {
    pub use headroom_model::settings::priors::{
        INPUTS, JUST_STARTED, Mark, PRIORS, Prior, Unsure, memory_in_use_prior, prior,
    };
}

/// CPU compatibility between hosts, for live migration.
pub mod processors {
    pub use headroom_model::settings::processors::{
        Alike, alike, class, has_open_processor, of_other_vendor, processors, serves, vendor,
    };
}

/// Ranges of time estimates, by quasi-Monte Carlo sampling of the uncertain inputs.
pub mod ranges {
    pub use headroom_model::settings::ranges::{Case, DRAWS, Range, Unsure};
}

/// The fields and effective settings of a service.
pub mod service {
    pub use headroom_model::settings::service::{
        SERVICE, ServiceInForce, USUAL_REPLICA, can_replicate, groups, has_stand_ins,
        has_supported_disk, has_wrong_disk, keeps_data, knows_clusters, replica,
        restarts_from_copy, supported_disks,
    };
}

/// The memory that storage services use on each host of a hyperconverged cluster.
#[doc(hidden)]
pub mod storage_memory {
    pub use headroom_model::settings::storage_memory::{KINDS, assumed, assumed_for_ceph};
}

/// Dynamically typed setting values, with their parsing and formatting.
pub mod value {
    pub use headroom_model::settings::value::{AsValue, Kind, NO_YES, Value, Word};
}

/// The fields of a VM group.
pub mod vm {
    pub use headroom_model::settings::vm::VM;
}

/// Default memory behavior and boot time for each workload profile.
pub mod workload {
    pub use headroom_model::settings::workload::{WorkloadInForce, memory_in_use};
}
