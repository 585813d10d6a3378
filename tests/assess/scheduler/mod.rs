//! Tests of the scheduler simulations, the restart check, and the guarantee that every restart
//! order succeeds.

mod examples;
mod guarantee;
mod limits;
#[cfg(not(target_family = "wasm"))]
mod pacemaker;
mod platforms;
mod remedies;
mod start_order;
mod static_scores;

use headroom_assess::scheduler::{RestartCheck, Simulator};
use headroom_model::model::{HostGroup, Plan, PlatformId, Scheduler, VmGroup, VmOverhead};
use headroom_model::units::Memory;
use headroom_solver::cluster::{Cluster, HostIndex, Placement};

/// Hosts `h1`, `h2`, … of 64 GiB without reserves, and VMs `vm1`, `vm2`, … of these sizes in GiB.
fn plan(platform: PlatformId, scheduler: Option<Scheduler>, hosts: &[&[u64]]) -> Plan {
    let mut plan = Plan::empty("", platform);
    plan.policy.scheduler = scheduler;
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    for (sizes, number) in hosts.iter().zip(1..) {
        let mut host = HostGroup::new(&format!("h{number}"), Memory::from_gib(64), 16);
        host.reserve = Some(Memory::ZERO);
        for gib in *sizes {
            let name = format!("vm{}", plan.vms.len() + 1);
            let mut vm = VmGroup::new(&name, Memory::from_gib(*gib), 2);
            vm.current_hosts = vec![host.name.clone()];
            plan.vms.push(vm);
        }
        plan.hosts.push(host);
    }
    plan
}

/// A plan with its current placement, ready to be simulated.
struct Case {
    cluster: Cluster,
    placement: Placement,
    simulator: Simulator,
}

impl Case {
    fn new(plan: &Plan) -> Case {
        let checked = headroom_solver::validate::check(plan);
        let problems = checked.problems;
        let cluster = checked.cluster.unwrap_or_else(|| panic!("{problems:?}"));
        Case {
            placement: Placement::given(&cluster),
            simulator: Simulator::new(plan, &cluster),
            cluster,
        }
    }

    fn check(&self) -> RestartCheck {
        self.simulator.check(&self.cluster, &self.placement)
    }

    /// The name of each VM that the failure of these hosts affects, with its new host, or `None` if
    /// it stays down.
    fn outcome(&self, failed: &[u32]) -> Vec<(String, Option<String>)> {
        let failed: Vec<HostIndex> = failed.iter().copied().map(HostIndex).collect();
        let cluster = &self.cluster;
        let prediction = self.simulator.predict(cluster, &self.placement, &failed);
        let affected = prediction.restarts.iter().chain(&prediction.displaced);
        affected
            .map(|(vm, host)| (cluster.vm_name(*vm), host.map(|to| cluster.host_name(to))))
            .collect()
    }

    /// The outcome of one host failure as text, such as "vm1:h2 vm2:down".
    fn restarts(&self, failed: u32) -> String {
        let outcome = self.outcome(&[failed]).into_iter();
        let entries =
            outcome.map(|(vm, host)| format!("{vm}:{}", host.as_deref().unwrap_or("down")));
        entries.collect::<Vec<_>>().join(" ")
    }
}
