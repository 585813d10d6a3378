//! The `pacemaker` object of a plan file. Fields that have their defaults are omitted.

use std::collections::BTreeMap;

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::pacemaker as model;
use headroom_model::model::pacemaker::MAX_NAMES;
use serde::{Deserialize, Serialize};

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// Converts each element of a vector.
fn each<A: Into<B>, B>(items: Vec<A>) -> Vec<B> {
    items.into_iter().map(Into::into).collect()
}

/// Defines the stored form of a model type that has the same fields, and the conversions between the two. A field
/// whose types differ names its conversion after `=`.
macro_rules! stored {
    ($(#[$doc:meta])* $name:ident for $model:ty { $($(#[$about:meta])* $field:ident: $kind:ty $(= $convert:path)?,)* }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
        #[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
        #[serde(default, deny_unknown_fields, rename_all = "camelCase")]
        pub struct $name {
            $($(#[$about])* #[serde(skip_serializing_if = "is_default")] $field: $kind,)*
        }

        impl From<$model> for $name {
            fn from(value: $model) -> Self {
                Self { $($field: $($convert)?(value.$field),)* }
            }
        }

        impl From<$name> for $model {
            fn from(stored: $name) -> Self {
                let mut value = Self::default();
                $(value.$field = $($convert)?(stored.$field);)*
                value
            }
        }
    };
}

stored! {
    /// The resources, constraints and timers of an imported Pacemaker cluster.
    Pacemaker for model::Configuration {
        /// The utilization attribute from which the memory of hosts and VMs was read.
        memory_attribute: String,
        /// The default `resource-stickiness`, which applies to VMs that are added to the plan.
        stickiness: i32,
        /// Corosync's effective token timeout. Default: the default.
        token_milliseconds: Option<u32>,
        /// Corosync's effective consensus timeout. Default: the default.
        consensus_milliseconds: Option<u32>,
        /// The cluster's nodes.
        nodes: Vec<PacemakerNode> = each,
        /// All resources in the order of the CIB. A group precedes its members.
        resources: Vec<PacemakerResource> = each,
        /// The colocation constraints, with resource sets expanded to pairs.
        colocations: Vec<PacemakerColocation> = each,
        /// The order constraints, with resource sets expanded to pairs.
        orders: Vec<PacemakerOrder> = each,
    }
}

stored! {
    /// A Pacemaker node.
    PacemakerNode for model::Node {
        /// The name of its host.
        name: String,
        /// Its capacity by attribute. A missing attribute counts as 0.
        utilization: BTreeMap<String, u32>,
        /// The longest configured wait before it counts as fenced.
        fencing_delay_milliseconds: u32,
        /// The only nodes that can fence it. Default: any other node.
        fenced_by: Vec<String>,
    }
}

stored! {
    /// A Pacemaker resource.
    PacemakerResource for model::Resource {
        /// Its id. For a VM, the VM's name or id in the plan.
        name: String,
        /// The type of the resource.
        kind: PacemakerResourceKind = Into::into,
        /// Its position among the ids sorted as text, which orders colocations.
        rank: u32,
        /// The group that contains it.
        group: Option<String>,
        /// The meta-attribute `priority`.
        priority: i32,
        /// The meta-attribute `resource-stickiness`.
        stickiness: i32,
        /// Whether its target role is Stopped.
        disabled: bool,
        /// Whether Pacemaker leaves it as it is.
        unmanaged: bool,
        /// Whether `critical` is false, so that it does not affect where earlier members of its group run.
        noncritical: bool,
        /// The nodes that it ran on when the cluster was collected.
        hosts: Vec<String>,
        /// Its demand by attribute. For a clone, that of one instance.
        utilization: BTreeMap<String, u32>,
        /// Its score by node from location constraints, node health and failures. A missing node scores 0.
        scores: BTreeMap<String, i32>,
        /// The nodes that are not possible owners only because a resource that it needs cannot run there.
        indirect_bans: Vec<String>,
        /// For a clone, the number of primitives in an instance. Default: 1.
        primitives: Option<u32>,
        /// For a clone, the meta-attribute `clone-max`. Default: the number of nodes.
        clone_max: Option<u32>,
        /// For a promotable clone, the meta-attribute `promoted-max`.
        promoted_max: u32,
        /// For a promotable clone, the nodes that it was promoted on.
        promoted_hosts: Vec<String>,
        /// For a promotable clone, the promotion score by node. It is not promoted on a missing node.
        promotion_scores: BTreeMap<String, i32>,
    }
}

stored! {
    /// A colocation of two Pacemaker resources.
    PacemakerColocation for model::Colocation {
        /// The resource that is placed second.
        dependent: String,
        /// The resource that is placed first.
        primary: String,
        /// Positive: together. Negative: apart. 1000000 is `INFINITY`.
        score: i32,
        /// Whether only the promoted instances of the primary count.
        promoted: bool,
        /// Whether `influence` is false, so that the dependent does not affect a running primary.
        noncritical: bool,
        /// The rule of the plan that stands for it. If the rule is changed, the rule applies instead.
        rule: Option<String>,
    }
}

stored! {
    /// A start order of two Pacemaker resources.
    PacemakerOrder for model::Order {
        /// The resource that starts first.
        first: String,
        /// The resource that waits for it.
        then: String,
        /// Whether it waits for a promotion.
        promoted: bool,
        /// Whether the order applies only when both start anyway.
        optional: bool,
        /// Whether `symmetrical` is false, so that a running resource is not stopped with the first.
        asymmetrical: bool,
    }
}

/// The type of a Pacemaker resource.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
enum PacemakerResourceKind {
    /// A primitive that runs a VM of the plan.
    #[default]
    Vm,
    /// Any other primitive, such as a fence device.
    Primitive,
    /// Primitives that share a node and start one after another.
    Group,
    /// A primitive or group that runs once on each of several nodes.
    Clone,
}

impl From<model::ResourceKind> for PacemakerResourceKind {
    fn from(kind: model::ResourceKind) -> Self {
        match kind {
            model::ResourceKind::Vm => Self::Vm,
            model::ResourceKind::Group => Self::Group,
            model::ResourceKind::Clone => Self::Clone,
            _ => Self::Primitive,
        }
    }
}

impl From<PacemakerResourceKind> for model::ResourceKind {
    fn from(kind: PacemakerResourceKind) -> Self {
        match kind {
            PacemakerResourceKind::Vm => Self::Vm,
            PacemakerResourceKind::Primitive => Self::Primitive,
            PacemakerResourceKind::Group => Self::Group,
            PacemakerResourceKind::Clone => Self::Clone,
        }
    }
}

/// Converts the stored form to the model, and checks its size limits.
pub(super) fn read(stored: Pacemaker) -> Result<model::Configuration, Problem> {
    let configuration = model::Configuration::from(stored);
    if configuration.is_within_limits() {
        return Ok(configuration);
    }
    Err(Problem::error(
        code::TOO_LARGE,
        Place::Text,
        format!("“pacemaker” names more than {MAX_NAMES} nodes or utilization attributes."),
        "Import the cluster again, or remove “pacemaker” from the plan file.",
    ))
}
