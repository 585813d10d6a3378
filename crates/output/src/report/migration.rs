//! The JSON form of each VM's downtime.

use std::collections::BTreeMap;

use headroom_migration::precopy::{Remedy, remedy};
use headroom_migration::ranges::{CacheKey, cache_key};
use headroom_migration::{Environment, Outage, VmInputs, VmTimes};
use headroom_model::model::{Plan, VmGroup};
use serde::Serialize;

use super::number::Number;
use super::outcome::Live;
use super::ranges::Bands;

/// The downtime of each VM when it migrates or its host fails.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Migration {
    /// Each VM group of the plan. The times assume one migration at a time.
    pub vms: Vec<VmMigration>,
}

/// The downtime of each VM of a group, for each migration method and for a host failure.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct VmMigration {
    /// The group.
    pub vm: String,
    /// How many VMs.
    pub count: u32,
    /// Quick migration. `None` if it is impossible.
    pub quick: Option<Quick>,
    /// Why `quick` is `None`.
    pub quick_obstacle: Option<String>,
    /// Live migration. `None` if the platform does not support it.
    pub live: Option<Live>,
    /// A restart after its host fails. `None` if the VM stays down.
    pub unplanned: Option<Unplanned>,
    /// The ranges of these times, and remedies.
    pub bands: Bands,
}

/// A migration by saving and restoring.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Quick {
    /// The sum of `writeSeconds`, `readSeconds` and `fixedSeconds`.
    pub downtime_seconds: Number,
    /// Writing the state.
    pub write_seconds: Number,
    /// Reading the state.
    pub read_seconds: Number,
    /// Pause, change of owner and resume, and the copy of local disks.
    pub fixed_seconds: Number,
    /// The state file.
    pub state_mib: Number,
}

/// An outage after a host failure.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Unplanned {
    /// The sum of `detectionSeconds`, `startUpSeconds` and `bootSeconds`.
    pub outage_seconds: Number,
    /// From the host failure to the restart command.
    pub detection_seconds: Number,
    /// From the restart command to power-on.
    pub start_up_seconds: Number,
    /// From power-on until the application answers.
    pub boot_seconds: Number,
}

impl Migration {
    /// Builds the section from the times of each VM group.
    pub fn new(plan: &Plan, times: &[VmTimes]) -> Migration {
        let environment = Environment::from_plan(plan);
        let mut known: BTreeMap<CacheKey, Bands> = BTreeMap::new();
        let mut bands = |group: &VmGroup| {
            let entry = known.entry(cache_key(plan, group));
            entry.or_insert_with(|| Bands::new(&environment.for_vm(plan, group), group)).clone()
        };
        Migration {
            vms: plan
                .vms
                .iter()
                .zip(times)
                .map(|(group, times)| VmMigration {
                    vm: group.name.clone(),
                    count: group.count,
                    quick: times.quick.ok().map(Quick::new),
                    quick_obstacle: times.quick.err().map(|obstacle| obstacle.to_string()),
                    live: times.live.as_ref().map(|live| {
                        Live::new(live, group, || {
                            let migration = environment
                                .for_vm(plan, group)
                                .live(&VmInputs::from_group(group, environment.platform.id));
                            migration.map_or(Remedy::default(), |migration| remedy(&migration))
                        })
                    }),
                    unplanned: times.unplanned.ok().map(Unplanned::new),
                    bands: bands(group),
                })
                .collect(),
        }
    }
}

impl Quick {
    fn new(quick: headroom_migration::Quick) -> Quick {
        Quick {
            downtime_seconds: Number::seconds(quick.downtime()),
            write_seconds: Number::seconds(quick.write),
            read_seconds: Number::seconds(quick.read),
            fixed_seconds: Number::seconds(quick.fixed),
            state_mib: Number::mib(quick.state),
        }
    }
}

impl Unplanned {
    fn new(outage: Outage) -> Unplanned {
        Unplanned {
            outage_seconds: Number::seconds(outage.total()),
            detection_seconds: Number::seconds(outage.detection),
            start_up_seconds: Number::seconds(outage.start_up),
            boot_seconds: Number::seconds(outage.boot),
        }
    }
}
