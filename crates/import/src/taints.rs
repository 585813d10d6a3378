//! Does a node of Kubernetes answer, and does it take VMs?

use crate::model::HostState;

/// What the conditions of a node of Kubernetes say, or its taints: whether it answers, and whether it
/// takes VMs that do not ask for it.
pub(super) fn node_conditions(cell: &str) -> Result<HostState, String> {
    let says = |is: fn(&str, &str) -> bool| {
        let mut parts = cell.split(", ").filter_map(|part| part.rsplit_once(':'));
        parts.any(|(what, how)| is(what, how))
    };
    let is_lost = |what: &str, how: &str| match what {
        "Ready" => how != "True",
        _ => what == "node.kubernetes.io/unreachable" || what == "node.kubernetes.io/not-ready",
    };
    let takes_none = |_: &str, how: &str| matches!(how, "NoSchedule" | "NoExecute");
    Ok(match () {
        () if says(is_lost) => HostState::Offline,
        () if says(takes_none) => HostState::Maintenance,
        () => HostState::InService,
    })
}

#[cfg(test)]
mod tests {
    use super::node_conditions;
    use crate::model::HostState;

    #[test]
    fn a_node_says_whether_it_answers_and_takes_vms() {
        for (cell, expect) in [
            ("MemoryPressure:False, Ready:True", HostState::InService),
            ("MemoryPressure:Unknown, Ready:Unknown", HostState::Offline),
            (
                "node-role.kubernetes.io/control-plane:NoSchedule",
                HostState::Maintenance,
            ),
            ("dedicated:PreferNoSchedule", HostState::InService),
            (
                "node.kubernetes.io/unreachable:NoExecute",
                HostState::Offline,
            ),
        ] {
            assert_eq!(node_conditions(cell), Ok(expect), "{cell}");
        }
    }
}
