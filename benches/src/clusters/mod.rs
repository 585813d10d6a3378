//! The benchmark clusters, which are identical in every run and on every platform.

mod demanding;
mod generated;

pub use demanding::Demanding;
pub use generated::{Hardware, cluster};

use headroom_assess::assess::assess;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_solver::placement;
use headroom_solver::placement::Answer;

/// A VM size and its relative frequency.
#[derive(Debug, Clone, Copy)]
pub struct Flavor {
    /// Memory.
    pub gib: u64,
    /// Virtual CPUs.
    pub vcpus: u32,
    /// Frequency, relative to the others.
    pub frequency: u64,
}

const fn flavor(gib: u64, vcpus: u32, frequency: u64) -> Flavor {
    Flavor { gib, vcpus, frequency }
}

/// The VM sizes of a typical cluster.
const STANDARD: [Flavor; 15] = [
    flavor(2, 1, 16),
    flavor(4, 2, 36),
    flavor(8, 2, 40),
    flavor(8, 4, 20),
    flavor(16, 4, 32),
    flavor(16, 8, 10),
    flavor(32, 8, 18),
    flavor(24, 4, 8),
    flavor(12, 2, 6),
    flavor(6, 2, 8),
    flavor(64, 8, 8),
    flavor(64, 16, 6),
    flavor(96, 16, 2),
    flavor(128, 16, 3),
    flavor(48, 12, 2),
];

/// Gives each VM the host that the solver chooses. An assessment may instead keep a host empty for
/// the restart check, which would make the benchmarks easier.
fn place_vms(plan: &mut Plan) {
    let Ok(assessment) = assess(plan, Effort::INTERACTIVE) else {
        return;
    };
    let cluster = &assessment.cluster;
    let placement = match placement::plan(cluster, cluster.failures, Effort::INTERACTIVE) {
        Answer::Placed(planned) => planned.placement,
        _ => assessment.placement.clone(),
    };
    for (index, vm) in plan.vms.iter_mut().enumerate() {
        let unit = assessment.cluster.vms[index].unit;
        let host = unit.and_then(|unit| placement.host_of(unit));
        vm.current_hosts =
            host.map(|host| assessment.cluster.host_name(host)).into_iter().collect();
    }
}

/// Builds a cluster from its name, which is that of a [`Demanding`] cluster, or
/// `HOSTSxVMS-HARDWARE` as in `64x8000-alike`.
pub fn plan_by_name(name: &str) -> Option<Plan> {
    if let Some(demanding) = Demanding::from_name(name) {
        return Some(demanding.plan());
    }
    let (size, hardware) = name.split_once('-')?;
    let (hosts, vms) = size.split_once('x')?;
    let hardware = Hardware::from_name(hardware)?;
    Some(cluster(hosts.parse().ok()?, vms.parse().ok()?, hardware))
}

#[cfg(test)]
mod tests {
    use super::{Hardware, plan_by_name};
    use headroom_model::settings::Effort;
    use headroom_solver::cluster::Placement;
    use headroom_solver::survival::{self, PlacementState, Verdict};
    use headroom_solver::validate;

    /// A cluster without failover capacity would make the benchmarks trivial.
    #[test]
    fn benchmark_clusters_survive_any_host_failure() {
        for size in ["4x20", "8x100", "16x400", "64x1000"] {
            for hardware in Hardware::ALL {
                let name = format!("{size}-{}", hardware.name());
                let plan = plan_by_name(&name).expect("a plan");
                let cluster = validate::check(&plan).cluster.expect("a cluster");
                let placement = Placement::given(&cluster);
                let state = PlacementState::new(&cluster, &placement);
                let verdict = survival::level(&state, 1, Effort::INTERACTIVE).verdict;
                assert_eq!(verdict, Verdict::Survives, "{name}");
            }
        }
    }

    #[test]
    fn rejects_invalid_cluster_names() {
        for name in ["", "64x8000", "64x8000-odd", "axb-alike", "large"] {
            assert!(plan_by_name(name).is_none(), "{name}");
        }
    }
}
