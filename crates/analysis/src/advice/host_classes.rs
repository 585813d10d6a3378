//! The classes of identical hosts in a plan, which are the templates for new ones.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::edit::reserve::new_host_reserve;
use headroom_model::model::{HostGroup, HostState, Plan};
use headroom_model::units::Memory;

use super::change::class_of;

/// The hardware of a host. Equal hosts may have measured slightly different reserves.
fn hardware_of(group: &HostGroup) -> HostGroup {
    HostGroup { reserve: None, ..class_of(group) }
}

/// A host of each class in service or for sale, the largest first, with the reserve of a new host.
pub(crate) fn host_classes(plan: &Plan) -> Vec<HostGroup> {
    let mut classes: Vec<HostGroup> = Vec::new();
    for group in &plan.hosts {
        let class = hardware_of(group);
        if group.state != HostState::InService {
            continue;
        }
        let is_same_class = |existing: &&mut HostGroup| hardware_of(existing) == class;
        match classes.iter_mut().find(is_same_class) {
            Some(existing) => existing.price = existing.price.or(group.price),
            None => classes.push(HostGroup { price: group.price, ..class }),
        }
    }
    for class in &mut classes {
        class.reserve = new_host_reserve([plan], plan, class);
    }
    let size = |class: &HostGroup| -> (Memory, u32) { (class.memory, class.cores) };
    sort_by_key(&mut classes, |class| std::cmp::Reverse(size(class)));
    classes
}

/// A template of the class in service that has the most hosts. Ties go to the largest class.
pub(crate) fn most_common_host(plan: &Plan) -> Option<HostGroup> {
    let group_classes: Vec<HostGroup> = plan.hosts.iter().map(hardware_of).collect();
    let host_count = |class: &HostGroup| -> u64 {
        let class = hardware_of(class);
        let members =
            plan.hosts.iter().zip(&group_classes).filter(|(_, group_class)| **group_class == class);
        members.map(|(group, _)| u64::from(group.count)).sum()
    };
    // `max_by_key` returns the last maximum, hence the reversal.
    host_classes(plan).into_iter().rev().max_by_key(host_count)
}
