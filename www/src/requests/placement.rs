//! Worker requests for the Placement section.

use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};
use crate::report::board::Layout;
use crate::report::placement::PlacementReport;
use crate::shared::Shared;
use headroom_analysis::advice::change::placed;
use headroom_analysis::analysis::PlacementGoal;
use headroom_model::model::Plan;
use headroom_model::update::groups::split;

/// Compares the current placement with one proposed by this method.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ComparePlacements(pub PlacementGoal);

impl WorkerRequest for ComparePlacements {
    type Response = Option<PlacementReport>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        PlacementReport::new(cache.analysis(), self.0)
    }
}

/// Requests the plan with the user's own placement.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PlaceVms(pub Shared<Layout>);

impl WorkerRequest for PlaceVms {
    type Response = Option<Shared<Plan>>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let analysis = cache.decided();
        let cluster = &analysis.overview()?.assessment().cluster;
        Some(Shared::new(placed(analysis.plan(), cluster, &self.0.placement())))
    }
}

/// Requests the layout of a proposed plan, if only the hosts of its VMs differ from the request's plan.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ProposedLayout(pub Option<Shared<Plan>>);

impl WorkerRequest for ProposedLayout {
    type Response = Option<Shared<Layout>>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let (proposed, analysis) = (self.0?, cache.decided());
        let (plan, cluster) = (analysis.plan(), &analysis.overview()?.assessment().cluster);
        let hosts = cluster.units.iter().map(|unit| {
            let vm = &cluster.vms[*unit.vms.first()?];
            let name = proposed.vms.get(vm.group)?.current_host(vm.member)?;
            Some(plan.host_index(name)? as usize)
        });
        let layout = Layout(hosts.collect());
        let moved = placed(plan, cluster, &layout.placement());
        // A group on one host may name it once, or once for each member.
        (split(&moved) == split(&proposed)).then(|| Shared::new(layout))
    }
}
