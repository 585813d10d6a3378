//! The clusters that the drill builds. All are model-written.

use super::lab::Placement;

/// The node that loses power.
pub const FAILED_NODE: &str = "kvm1";
/// The memory that a node has for VMs.
pub const NODE_MIB: u32 = 4096;

/// A VM's name, memory in MiB and first host.
type Vm = (&'static str, u32, &'static str);

/// A cluster configuration, an optional fix, and the expected outcome of a node failure.
pub struct Scenario {
    pub name: &'static str,
    pub description: &'static str,
    pub nodes: u32,
    /// Corosync's token timeout.
    pub token_milliseconds: u32,
    /// Nodes on which the `Filesystem` agent reports "not installed".
    pub without_modprobe: &'static [&'static str],
    /// Commands that create the fence devices.
    pub fencing: &'static str,
    pub vms: &'static [Vm],
    /// Commands that run before the VMs start.
    pub setup: &'static [&'static str],
    /// Commands that run after the VMs have started.
    pub changes: &'static [&'static str],
    pub fix: Option<Fix>,
    pub script: Option<Script>,
    /// Whether the cluster recovers after the fix. If not, the failure of [`FAILED_NODE`] shows it.
    pub is_safe: bool,
}

impl Scenario {
    /// Where the VMs start.
    pub fn placement(&self) -> Placement {
        self.vms.iter().map(|&(vm, _, host)| (vm.to_owned(), host.to_owned())).collect()
    }
}

/// The administrator's action before the failure.
#[derive(Clone, Copy)]
pub enum Fix {
    /// Applies the first recommended action.
    First,
    /// Applies the first action that has these words in a step.
    FirstWith(&'static str),
    /// Runs the move script, which must stop because of the migration timeout.
    RefusedMoves,
}

/// A script of `headroom what-if` that the drill runs.
#[derive(Clone, Copy)]
pub enum Script {
    /// Drains [`FAILED_NODE`] and returns it to service, instead of powering it off.
    Drain,
    /// Recovers from the failure, with the inventory from before it.
    PreparedRecovery,
    /// Recovers from the failure, with an inventory from during the outage.
    Recovery,
}

/// All of these fit on one node.
const SMALL: &[Vm] = &[
    ("db", 1024, "kvm1"),
    ("web", 512, "kvm1"),
    ("mail", 256, "kvm1"),
    ("app", 768, "kvm2"),
    ("dns", 256, "kvm3"),
];
/// The node with the most VMs has the most free memory.
const UNEVEN: &[Vm] =
    &[("dns", 512, "kvm3"), ("web", 512, "kvm3"), ("app", 2048, "kvm2"), ("db", 2560, "kvm1")];
/// `db` fits on another node only after a move.
const FRAGMENTED: &[Vm] = &[("app", 1536, "kvm2"), ("web", 1536, "kvm3"), ("db", 3072, "kvm1")];
/// No two of these fit on one node.
const FULL: &[Vm] = &[("app", 2560, "kvm2"), ("web", 2560, "kvm3"), ("db", 3072, "kvm1")];

const ONE_DEVICE: &str =
    r#"pcs stonith create fence fence_lab pcmk_host_list="$(lab nodes | xargs)""#;
const DEVICE_PER_NODE: &str = "for node in $(lab nodes); do
    pcs stonith create fence-$node fence_lab pcmk_host_list=$node
    pcs constraint location fence-$node avoids $node
done";
const CAPACITY: &str = "for node in $(lab nodes); do
    pcs node utilization $node hv_memory=4096 host_memory=4096 cpu=16
done";
const WITHOUT_HOST_MEMORY: &str =
    "for node in $(lab nodes); do pcs node utilization $node hv_memory=4096 cpu=16; done";
const NODE_UTILIZATION: &str = "pcs resource create capacity ocf:heartbeat:NodeUtilization \
    op monitor interval=60s timeout=120s clone";
const BALANCED: &str = "pcs property set placement-strategy=balanced";
const FILE_SYSTEM: &str = "pcs resource create images ocf:heartbeat:Filesystem \
    device=/mnt/data directory=/mnt/images fstype=none options=bind \
    force_clones=true force_unmount=false clone interleave=true
pcs constraint order images-clone then db
pcs constraint colocation add db with images-clone";
/// The speed limit, in MiB/s, makes even an empty guest exceed the timeout.
const SHORT_TIMEOUT: &str = "for vm in app web db; do
    pcs resource update $vm migration_speed=1 op migrate_to interval=0s timeout=1s
done";

const BASE: Scenario = Scenario {
    name: "",
    description: "",
    nodes: 3,
    // Longer than Corosync's 3 s, so that a busy machine does not look like a failed node.
    token_milliseconds: 10_000,
    without_modprobe: &[],
    fencing: ONE_DEVICE,
    vms: SMALL,
    setup: &[CAPACITY],
    changes: &[],
    fix: None,
    script: None,
    is_safe: true,
};

/// The scenario that runs if none is named.
pub const DEFAULT: Scenario = Scenario {
    name: "advice",
    description: "The first recommended fix is applied, with NodeUtilization and one fence device",
    vms: UNEVEN,
    setup: &[NODE_UTILIZATION],
    fix: Some(Fix::First),
    ..BASE
};

const DRAIN: Scenario = Scenario {
    name: "drain",
    description: "A node whose VMs prefer it is drained, and returns to service",
    changes: &["for vm in db web mail; do pcs constraint location $vm prefers kvm1; done"],
    script: Some(Script::Drain),
    ..BASE
};

const RECOVERY: Scenario = Scenario {
    name: "recovery",
    description: "A script from during the outage starts a stranded VM",
    vms: FRAGMENTED,
    changes: &[BALANCED],
    script: Some(Script::Recovery),
    is_safe: false,
    ..BASE
};

pub const ALL: &[Scenario] = &[
    DEFAULT,
    DRAIN,
    Scenario {
        name: "drain-uneven",
        description: "A single move keeps that drain from overfilling a node",
        vms: UNEVEN,
        changes: &["pcs constraint location db prefers kvm1"],
        ..DRAIN
    },
    RECOVERY,
    Scenario {
        name: "recovery-prepared",
        description: "A script from before the outage starts that VM",
        script: Some(Script::PreparedRecovery),
        ..RECOVERY
    },
    Scenario {
        name: "strategy-advice",
        description: "The recommended strategy is set, with every utilization attribute on the nodes",
        setup: &["pcs resource clone fence --force", CAPACITY],
        fix: Some(Fix::FirstWith("placement-strategy")),
        ..DEFAULT
    },
    Scenario {
        name: "missing-attribute",
        description: "The first recommended fix is applied, and nodes lack host_memory",
        setup: &[WITHOUT_HOST_MEMORY],
        ..DEFAULT
    },
    Scenario {
        name: "preferences",
        description: "Exported restart preferences prevent an overcommit",
        vms: UNEVEN,
        fix: Some(Fix::FirstWith("restart-preferences")),
        ..BASE
    },
    Scenario {
        name: "moves",
        description: "The exported move script frees a node for the largest VM",
        vms: FRAGMENTED,
        changes: &[BALANCED],
        fix: Some(Fix::FirstWith("Move ")),
        ..BASE
    },
    Scenario {
        name: "migration-timeout",
        description: "The move script refuses migrations that exceed their timeout",
        vms: FRAGMENTED,
        setup: &[CAPACITY, SHORT_TIMEOUT],
        fix: Some(Fix::RefusedMoves),
        is_safe: false,
        ..BASE
    },
    Scenario {
        name: "overcommit",
        description: "The default strategy overcommits a node",
        vms: UNEVEN,
        is_safe: false,
        ..BASE
    },
    Scenario {
        name: "one-device",
        description: "The default strategy counts the fence device, on four nodes",
        nodes: 4,
        ..BASE
    },
    Scenario {
        name: "device-per-node",
        description: "Each node has its own fence device",
        fencing: DEVICE_PER_NODE,
        ..BASE
    },
    Scenario {
        name: "fence-missing",
        description: "No fence device lists the failed node",
        fencing: "pcs stonith create fence fence_lab pcmk_host_list=kvm2,kvm3",
        is_safe: false,
        ..BASE
    },
    Scenario {
        name: "fence-disabled",
        description: "The failed node's fence device is disabled",
        fencing: DEVICE_PER_NODE,
        changes: &["pcs stonith disable fence-kvm1"],
        is_safe: false,
        ..BASE
    },
    Scenario {
        name: "file-system",
        description: "A VM needs a file system clone",
        setup: &[CAPACITY, FILE_SYSTEM],
        ..BASE
    },
    Scenario {
        name: "not-installed",
        description: "That clone is not installed on the other nodes",
        without_modprobe: &["kvm2", "kvm3"],
        setup: &[CAPACITY, FILE_SYSTEM],
        is_safe: false,
        ..BASE
    },
    Scenario {
        name: "group",
        description: "Two VMs form a group",
        setup: &[CAPACITY, "pcs resource group add stack db web"],
        ..BASE
    },
    Scenario {
        name: "order-timers",
        description: "An order constraint reboots a VM on a healthy node, and fencing is delayed",
        token_milliseconds: 15_000,
        changes: &[
            "pcs constraint order db then app",
            "pcs stonith update fence pcmk_delay_base=15s",
        ],
        ..BASE
    },
    Scenario {
        name: "no-stickiness",
        description: "Without stickiness, running VMs move too",
        changes: &["pcs resource defaults update resource-stickiness=0"],
        ..BASE
    },
    Scenario {
        name: "priorities",
        description: "A VM with a high priority displaces a running VM",
        vms: FULL,
        changes: &["pcs resource meta db priority=10", BALANCED],
        is_safe: false,
        ..BASE
    },
    Scenario {
        name: "balanced",
        description: "The strategy is balanced",
        changes: &[BALANCED],
        ..BASE
    },
    Scenario {
        name: "utilization",
        description: "The strategy is utilization",
        changes: &["pcs property set placement-strategy=utilization"],
        ..BASE
    },
    Scenario {
        name: "minimal",
        description: "The strategy is minimal",
        changes: &["pcs property set placement-strategy=minimal"],
        ..BASE
    },
];
