//! Finds the site in which a new host helps most, if VMs stay in their site.

use std::collections::BTreeMap;

use headroom_model::model::labels::{Label, LabelValue, SITE};
use headroom_model::model::{HostState, Plan, Power};
use headroom_model::units::Memory;

/// The KiB that each site has to spare after it loses its largest host. It is empty if VMs may leave their site.
pub(super) struct SiteNeeds(BTreeMap<String, i128>);

impl SiteNeeds {
    pub(super) fn new(plan: &Plan) -> SiteNeeds {
        let mut spare = BTreeMap::new();
        if !plan.required_labels().any(|name| name.eq_ignore_ascii_case(SITE)) {
            return SiteNeeds(spare);
        }
        let mut largest = BTreeMap::new();
        for host in plan.hosts.iter().filter(|host| host.state == HostState::InService) {
            if let Some(site) = &host.site {
                let memory = i128::from(host.memory.kib());
                *spare.entry(site.clone()).or_default() += memory * i128::from(host.count);
                largest.entry(site).and_modify(|most| *most = memory.max(*most)).or_insert(memory);
            }
        }
        for (site, memory) in largest {
            spare.entry(site.clone()).and_modify(|spare| *spare -= memory);
        }
        for vm in plan.vms.iter().filter(|vm| vm.power == Power::Running) {
            let labeled = plan.needed_labels(vm).find(|label| label.is_named(SITE));
            for member in 0..vm.count {
                let site = match labeled {
                    Some(Label { value: LabelValue::Text(site), .. }) => Some(site),
                    _ => vm.current_host(member).and_then(|name| {
                        plan.hosts.iter().find(|host| host.member(name).is_some())?.site.as_deref()
                    }),
                };
                if let Some(spare) = site.and_then(|site| spare.get_mut(site)) {
                    *spare -= i128::from(vm.memory.assigned().kib());
                }
            }
        }
        SiteNeeds(spare)
    }

    /// The site with the least to spare, after some sites have got more hosts with this memory.
    pub(super) fn shortest(
        &self,
        added: &[(&Option<String>, u32)],
        memory: Memory,
    ) -> Option<String> {
        let hosts = |site: &String| {
            let added = added.iter().filter(|(other, _)| other.as_ref() == Some(site));
            added.map(|(_, count)| i128::from(*count)).sum::<i128>()
        };
        let sites = self.0.iter();
        let shortest =
            sites.min_by_key(|(site, spare)| *spare + hosts(site) * i128::from(memory.kib()));
        shortest.map(|(site, _)| site.clone())
    }
}
