//! Text for host load, host reserves and the vCPU-to-core ratio.

use headroom_analysis::capacity::cores::CoreCounts;
use headroom_model::base::words::vms;
use headroom_model::model::{Plan, member_name};
use headroom_model::settings::host::host_reserve;
use headroom_model::units::{Memory, count, exact_gib, excerpt, significant};
use headroom_solver::cluster::{Cluster, Dimension};

use crate::chart::hosts::{BarState, HostBar};
use crate::report::FailureModel;
use crate::report::words::exact_memory;

/// Exact demand and capacity: `312.5 of 384 GiB`.
pub fn load(dimension: Dimension, demand: i64, capacity: i64) -> String {
    let memory = |amount: i64| Memory::from_kib(amount.max(0) as u64);
    match dimension {
        Dimension::Memory => {
            format!("{} of {}", exact_gib(memory(demand)), exact_memory(memory(capacity)))
        }
        Dimension::Vcpus => format!(
            "{} of {}",
            significant(demand as f64 / 1000.0),
            Dimension::Vcpus.show(capacity)
        ),
        Dimension::Megahertz => {
            format!("{} of {}", dimension.show(demand), dimension.show(capacity))
        }
        Dimension::Vms | Dimension::GpuParts => {
            format!("{} of {}", count(demand.max(0) as u64), dimension.show(capacity))
        }
    }
}

/// The full description of a host's bar, for tooltips and screen readers.
pub fn bar(cluster: &Cluster, bar: &HostBar) -> String {
    let name = cluster.host_label(bar.host);
    let mut text = match bar.state {
        BarState::Maintenance => return format!("{name}: not in service"),
        BarState::Failed => return format!("{name}: failed with {}", vms(bar.vms)),
        BarState::Serving if bar.arriving > 0 => {
            format!("{name}: {} and {} restarted here", vms(bar.vms), count(bar.arriving))
        }
        BarState::Serving => format!("{name}: {}", vms(bar.vms)),
    };
    for (dimension, demand, capacity) in &bar.load {
        text += &match dimension {
            Dimension::Memory => format!(", memory {}", load(*dimension, *demand, *capacity)),
            _ => format!(", {}", load(*dimension, *demand, *capacity)),
        };
    }
    text
}

/// A sentence about the host reserve for each of the first few host types.
pub fn reserve_sentences(plan: &Plan) -> Vec<String> {
    const MAX_HOST_TYPES: usize = 3;
    let mut host_types = Vec::new();
    for host in plan.hosts.iter().filter(|host| host.count > 0) {
        let reserve = host_reserve(plan, host);
        let key = (host.memory, reserve);
        if !host_types.iter().any(|(other, _)| *other == key) {
            let name = match host.count {
                1 => excerpt(&host.name),
                group_size => format!(
                    "Each host from {} to {}",
                    excerpt(&member_name(&host.name, group_size, 0)),
                    excerpt(&member_name(&host.name, group_size, group_size - 1))
                ),
            };
            host_types.push((key, name));
        }
    }
    let sentences = host_types.iter().take(MAX_HOST_TYPES).map(|((memory, reserve), name)| {
        format!(
            "{name} has a host reserve of {} out of {}. Source: {}.",
            exact_memory(reserve.value),
            exact_memory(*memory),
            reserve.origin
        )
    });
    sentences.collect()
}

/// States the vCPUs per core before and after the target number of failures. `None` if no core
/// would remain.
pub fn vcpus_per_core(plan: &Plan, cluster: &Cluster) -> Option<String> {
    let counts = CoreCounts::new(plan, cluster);
    let ratio = |cores: u64| (cores > 0).then(|| significant(counts.vcpus as f64 / cores as f64));
    let current = match ratio(counts.total_cores)?.as_str() {
        "1" => "There is 1 vCPU per core".to_owned(),
        ratio => format!("There are {ratio} vCPUs per core"),
    };
    Some(match cluster.failures {
        0 => format!("{current}."),
        failures => format!(
            "{current}, and {} after {}.",
            ratio(counts.surviving_cores)?,
            FailureModel::from_cluster(cluster).events(failures),
        ),
    })
}
