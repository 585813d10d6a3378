//! Applies the capacity that vCenter reports for a cluster: its effective hosts and memory.

use headroom_model::base::code;
use headroom_model::model::{HostState, Plan};
use headroom_model::units::Memory;

use crate::assemble::selection::Selection;
use crate::facts::withheld_per_host;
use crate::inventory::Inventory;
use crate::problems::{PlanPart, Problems};

/// The memory that vCenter withholds on each host of the plan, or zero if that is unknown.
///
/// Warns if vCenter counts fewer hosts. The host table does not show which ones are disconnected, and
/// their memory must not pass for a reserve.
pub(super) fn measured_reserves(
    plan: &Plan,
    inventory: &Inventory,
    selection: &Selection<'_>,
    problems: &mut Problems,
) -> Vec<Memory> {
    let mut reserves = vec![Memory::ZERO; plan.hosts.len()];
    for cluster in &selection.cluster_indexes {
        let (mut positions, mut in_service) = (Vec::new(), Vec::new());
        for (position, (host, (_, index))) in plan.hosts.iter().zip(&selection.hosts).enumerate() {
            if index == cluster && host.state == HostState::InService {
                positions.push(position);
                in_service.push(host);
            }
        }
        let records = inventory.records_of(*cluster);
        let effective_hosts = records.iter().filter_map(|record| record.effective_hosts).min();
        if let Some(count) = effective_hosts.filter(|count| (*count as usize) < in_service.len()) {
            report_unavailable_hosts(count, in_service.len(), problems);
            continue;
        }
        let effective = records.iter().filter_map(|record| record.effective_memory).min();
        if let Some(share) = effective.and_then(|memory| withheld_per_host(&in_service, memory)) {
            for position in positions {
                reserves[position] = share;
            }
        }
    }
    reserves
}

fn report_unavailable_hosts(effective: u32, in_service: usize, problems: &mut Problems) {
    let mark = problems.mark();
    problems.warn_input(
        code::DOUBTFUL_HOST,
        format!(
            "Only {effective} of the {in_service} hosts that count as in service can run VMs, \
             according to vCenter (numEffectiveHosts)."
        ),
        "Find the hosts that are disconnected or in standby, and set their state to offline.",
    );
    problems.attribute_to_part(mark, PlanPart::Hosts);
}
