//! Analyzes the plan on every other platform, and finds what it would lose there.

use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::model::{Plan, PlatformId, RuleKind, SharedDisk};
use headroom_model::settings::service::{has_unsupported_disk, replica};
use headroom_solver::cluster::PlanRules;

use super::Analysis;

/// Problems with a cluster, a host or a VM that is larger than the platform supports.
const SIZE_LIMIT_CODES: [u16; 6] = [
    code::CLUSTER_HOST_LIMIT,
    code::CLUSTER_VM_LIMIT,
    code::HOST_CORE_LIMIT,
    code::HOST_MEMORY_LIMIT,
    code::VM_VCPU_LIMIT,
    code::VM_MEMORY_LIMIT,
];

/// The same hosts and VMs on another platform.
pub struct OtherPlatform {
    /// The analysis there.
    pub analysis: Analysis<'static>,
    /// What the plan uses today, and that platform lacks.
    pub lost_features: Vec<LostFeature>,
    /// The first size limit that the plan exceeds there, but not on its own platform.
    pub exceeded_limit: Option<Problem>,
}

/// A feature that is lost by moving to another platform.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LostFeature {
    /// The service with this name cannot fail over with its kind of shared disk.
    SharedDisk(String, SharedDisk),
    /// A service has no replica.
    Replica {
        /// The name of the service.
        service: String,
        /// Why the platform has none.
        reason: String,
    },
    /// The platform has no affinity rules.
    AffinityRules,
}

impl Analysis<'_> {
    /// The plan on each other platform. Each is analyzed when the iterator reaches it.
    pub fn other_platforms(&self) -> impl Iterator<Item = OtherPlatform> {
        let others = PlatformId::compared().filter(|platform| *platform != self.plan.platform);
        others.map(|platform| {
            let analysis = self.moved_to(platform.facts().key);
            OtherPlatform {
                lost_features: lost_features(self.plan(), analysis.plan()),
                exceeded_limit: exceeded_limit(self.problems(), analysis.problems()).cloned(),
                analysis,
            }
        })
    }
}

fn exceeded_limit<'a>(current: &[Problem], moved: &'a [Problem]) -> Option<&'a Problem> {
    let is_existing = |problem: &Problem| {
        current.iter().any(|other| other.code == problem.code && other.place == problem.place)
    };
    moved.iter().find(|problem| SIZE_LIMIT_CODES.contains(&problem.code.0) && !is_existing(problem))
}

fn lost_features(current: &Plan, moved: &Plan) -> Vec<LostFeature> {
    let mut lost = Vec::new();
    for service in &moved.services {
        if has_unsupported_disk(moved, service) && !has_unsupported_disk(current, service) {
            let disk = service.shared_disk.unwrap_or_default();
            lost.push(LostFeature::SharedDisk(service.name.clone(), disk));
        }
        if let (Ok(_), Err(reason)) = (replica(current, service), replica(moved, service)) {
            lost.push(LostFeature::Replica { service: service.name.clone(), reason });
        }
    }
    let uses_affinity = (PlanRules::from_plan(moved).all.iter())
        .any(|rule| rule.kind == RuleKind::Affinity && !rule.groups.is_empty());
    if uses_affinity
        && current.platform.has_affinity_rules()
        && !moved.platform.has_affinity_rules()
    {
        lost.push(LostFeature::AffinityRules);
    }
    lost
}
