//! View data for the load of each host.

use headroom_analysis::capacity::load::Loads;
use headroom_model::model::Plan;
use headroom_model::units::{Memory, Percent, count, significant};
use headroom_solver::cluster::{Cluster, Dimension};
use headroom_text::report::blocks::Table;
use headroom_text::report::hosts::load;
use headroom_text::report::words::exact_memory;

use super::board::gib;
use super::board_view::{RowState, row_state};

/// Explains why usable and installed memory differ, with amounts if they are equal on all hosts.
pub(super) fn host_reserve_sentence(plan: &Plan, cluster: &Cluster) -> String {
    let mut sizes = cluster.hosts_in_service().map(|host| {
        let host = cluster.host(host);
        (plan.hosts[host.group].memory.kib() as i64, host.capacity[Dimension::Memory])
    });
    let common_size = sizes.next().filter(|first| sizes.all(|other| other == *first));
    let is_overcommitted =
        plan.policy.memory_overcommit.is_some_and(|share| share > Percent::HUNDRED);
    match common_size {
        _ if is_overcommitted => "Usable memory includes the permitted overcommit.".to_owned(),
        Some((installed, usable)) => {
            let reserve = significant(Memory::from_kib((installed - usable).max(0) as u64).gib());
            format!("Each host reserves {reserve} of its {} GiB.", count(gib(installed)))
        }
        None => "Usable memory excludes each host's reserve.".to_owned(),
    }
}

/// The exact load of each host.
pub(super) fn load_table(plan: &Plan, cluster: &Cluster, loads: &Loads) -> Table {
    let rows = cluster.host_indices().map(|index| {
        let (host, host_load) = (cluster.host(index), &loads.hosts[index]);
        let installed = plan.hosts[host.group].memory;
        let usable = Memory::from_kib(host.capacity[Dimension::Memory].max(0) as u64);
        let (state, shows_reserve) = match row_state(loads, index) {
            RowState::Serving => ("in service", true),
            RowState::Failed | RowState::Down => ("failed", true),
            RowState::Stopped => ("VMs stop", true),
            RowState::Maintenance => ("not in service", false),
        };
        let mut cells = vec![
            cluster.host_label(index),
            state.to_owned(),
            count(host_load.vms),
            count(host_load.restarted_vms),
            exact_memory(installed),
            if shows_reserve { exact_memory(installed.minus(usable)) } else { "–".to_owned() },
        ];
        let dimensions = cluster.dimensions.iter();
        cells.extend(dimensions.map(|dimension| {
            load(*dimension, host_load.used(*dimension), host.capacity[*dimension])
        }));
        cells
    });
    let headers = ["Host", "State", "VMs", "Restarted here", "Installed", "Host reserve"];
    let mut table = Table::new("Load per host", headers, rows);
    let dimension_headers = cluster.dimensions.iter().map(|dimension| match dimension {
        Dimension::Memory => "Memory needed",
        Dimension::Vcpus => "vCPUs needed",
        Dimension::Megahertz => "CPU reserved",
        Dimension::Vms => "VM count",
        Dimension::GpuParts => "GPU partitions",
    });
    table.heads.extend(dimension_headers.map(str::to_owned));
    table
}
