//! Effective settings.

pub use headroom_model::settings::{
    COSTS, EffectiveCosts, EffectiveNetwork, EffectiveOperations, EffectivePolicy,
    EffectiveStorage, Effort, HasSettings, NETWORK, OPERATIONS, Origin, POLICY, STORAGE, Setting,
    label,
};

#[doc(hidden)]
pub use headroom_model::settings::{
    EffectiveCosts as CostsInForce, EffectiveNetwork as NetworkInForce,
    EffectiveOperations as OperationsInForce, EffectivePolicy as PolicyInForce,
    EffectiveStorage as StorageInForce,
};

/// The key, form label and sentence phrase of each option of a choice.
pub mod choices {
    pub use headroom_model::settings::choices::Choice;
}

/// The cost fields, and a linear model of host power.
pub mod costs {
    pub use headroom_model::settings::costs::{
        COSTS, EffectiveCosts, host_watts, idle_watts, outage_hour,
    };

    #[doc(hidden)]
    pub use headroom_model::settings::costs::EffectiveCosts as CostsInForce;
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
        EffectiveNetwork, NETWORK, STANDARD_SPEEDS, default_stream_limit, observed_stream_range,
    };

    #[doc(hidden)]
    pub use headroom_model::settings::network::{
        EffectiveNetwork as NetworkInForce, STANDARD_SPEEDS as USUAL_SPEEDS,
        default_stream_limit as usual_stream, observed_stream_range as stream_ends,
    };
}

/// The fields and effective settings of a storage pool.
pub mod pool {
    pub use headroom_model::settings::pool::{EffectivePool, POOL};

    #[doc(hidden)]
    pub use headroom_model::settings::pool::EffectivePool as PoolInForce;
}

/// Parses and formats the network ports of a host.
pub mod ports {
    pub use headroom_model::settings::ports::{GuestPorts, read, specified_link_speed, text};

    #[doc(hidden)]
    pub use headroom_model::settings::ports::specified_link_speed as told_link_speed;
}

/// Uncertainty ranges for the inputs of time estimates.
pub mod priors {
    pub use headroom_model::settings::priors::{
        FRESH_BOOT_MEMORY, INPUT_COUNT, PRIORS, Prior, PriorEvidence, UncertainInput,
        memory_in_use_prior, prior,
    };

    #[doc(hidden)]
    pub use headroom_model::settings::priors::{
        FRESH_BOOT_MEMORY as JUST_STARTED, INPUT_COUNT as INPUTS, PriorEvidence as Mark,
        UncertainInput as Unsure,
    };
}

/// CPU compatibility between hosts, for live migration.
pub mod processors {
    pub use headroom_model::settings::processors::{
        CpuCompatibility, class, cpu_compatibility, first_vendor_mismatch, has_unspecified_cpu,
        is_in_service, processors, vendor,
    };

    #[doc(hidden)]
    pub use headroom_model::settings::processors::{
        CpuCompatibility as Alike, cpu_compatibility as alike,
        first_vendor_mismatch as of_other_vendor, has_unspecified_cpu as has_open_processor,
        is_in_service as serves,
    };
}

/// Ranges of time estimates, by quasi-Monte Carlo sampling of the uncertain inputs.
pub mod ranges {
    pub use headroom_model::settings::ranges::{Case, DRAWS, Range, UncertainInput};

    #[doc(hidden)]
    pub use headroom_model::settings::ranges::UncertainInput as Unsure;
}

/// The fields and effective settings of a service.
pub mod service {
    pub use headroom_model::settings::service::{
        DEFAULT_REPLICA_SECONDS, EffectiveService, SERVICE, can_replicate, groups,
        has_node_failover, has_supported_disk, has_unsupported_disk, is_cluster_aware, is_stateful,
        replica, restarts_from_copy, supported_disks,
    };

    #[doc(hidden)]
    pub use headroom_model::settings::service::{
        DEFAULT_REPLICA_SECONDS as USUAL_REPLICA, EffectiveService as ServiceInForce,
        has_node_failover as has_stand_ins, has_unsupported_disk as has_wrong_disk,
        is_cluster_aware as knows_clusters, is_stateful as keeps_data,
    };
}

/// The memory that storage services use on each host of a hyperconverged cluster.
#[doc(hidden)]
pub mod storage_memory {
    pub use headroom_model::settings::storage_memory::{KINDS, assumed, assumed_for_ceph};
}

/// Dynamically typed setting values, with their parsing and formatting.
pub mod value {
    pub use headroom_model::settings::value::{AsValue, ChoiceOption, Kind, NO_YES, Value};

    #[doc(hidden)]
    pub use headroom_model::settings::value::ChoiceOption as Word;
}

/// The fields of a VM group.
pub mod vm {
    pub use headroom_model::settings::vm::VM;
}

/// Default memory behavior and boot time for each workload profile.
pub mod workload {
    pub use headroom_model::settings::workload::{EffectiveWorkload, memory_in_use};

    #[doc(hidden)]
    pub use headroom_model::settings::workload::EffectiveWorkload as WorkloadInForce;
}
