//! Deprecated method names of earlier releases. Each forwards to its replacement.

use std::borrow::Cow;

use headroom_model::model::{FailureUnit, Plan, Protection, Witness};
use headroom_model::settings::Effort;
use headroom_model::units::DiskSpace;

use crate::cluster::{
    Claim, Cluster, FreeCapacity, HostIndex, HostSet, Kind, KindIndex, Location, Placement,
    PlanRules, Rule, Size, SoftAffinity, Unit, UnitIndex, Vm,
};
use crate::packing::portfolio::Portfolio;
use crate::packing::{Assignment, Need, Ranks, Weights};
use crate::placement::Headroom;
use crate::survival::placement_state::CapacityViews;
use crate::survival::quorum::{LostVotes, Quorum, Tally, Voting};
use crate::survival::storage::{Pool, Scheme, StorageModel};
use crate::survival::{
    ClusterHealth, FailureOutcome, Health, PlacementState, PrefixCache, QuorumAndStorage, Sets,
};

#[doc(hidden)]
impl<'a> CapacityViews<'a> {
    #[deprecated = "use `iter`"]
    pub fn each(&self) -> impl Iterator<Item = &FreeCapacity<'a>> {
        self.iter()
    }
}

#[doc(hidden)]
impl Cluster {
    #[deprecated = "use `has_hard_location_exclusion`"]
    pub fn has_hard_place_exclusion(&self) -> bool {
        self.has_hard_location_exclusion()
    }

    #[deprecated = "use `group_location`"]
    pub fn place_of(&self, group: u32, host: HostIndex) -> HostIndex {
        self.group_location(group, host)
    }

    #[deprecated = "use `location_of`"]
    pub fn place_by(&self, scope: FailureUnit, host: HostIndex) -> HostIndex {
        self.location_of(scope, host)
    }

    #[deprecated = "use `has_location_exclusion`"]
    pub fn parts_places(&self) -> bool {
        self.has_location_exclusion()
    }

    #[deprecated = "use `share_locations`"]
    pub fn are_in_same_places(&self, a: HostIndex, b: HostIndex) -> bool {
        self.share_locations(a, b)
    }

    #[deprecated = "use `single_failures`"]
    pub fn losses(&self) -> impl Iterator<Item = crate::cluster::FailureUnit> + '_ {
        self.single_failures()
    }

    #[deprecated = "use `has_no_compatible_peer`"]
    pub fn is_unlike_all(&self, host: HostIndex) -> bool {
        self.has_no_compatible_peer(host)
    }

    #[deprecated = "use `restricted_to_compatible_cpus`"]
    pub fn staying_with_processors(&self, placement: &Placement) -> Cow<'_, Cluster> {
        self.restricted_to_compatible_cpus(placement)
    }

    #[deprecated = "use `restricted_to_current_locations`"]
    pub fn staying_in_place(&self, units: &[UnitIndex]) -> Cluster {
        self.restricted_to_current_locations(units)
    }

    #[deprecated = "use `restricted_by_soft_affinity`"]
    pub fn staying_with_soft_affinity(&self) -> Cluster {
        self.restricted_by_soft_affinity()
    }

    #[deprecated = "use `violates_start_conditions`"]
    pub fn runs_as_none_could_start(&self) -> bool {
        self.violates_start_conditions()
    }

    #[deprecated = "use `violates_anti_affinity`"]
    pub fn has_met(&self) -> bool {
        self.violates_anti_affinity()
    }

    #[deprecated = "use `with_merged_affinity`"]
    pub fn together(&self) -> Cow<'_, Cluster> {
        self.with_merged_affinity()
    }

    #[deprecated = "use `with_affinity_merged_in`"]
    pub fn together_in(&self, placement: &Placement) -> Option<Cluster> {
        self.with_affinity_merged_in(placement)
    }

    #[deprecated = "use `migration_kind`"]
    pub fn moved_as(&self, kind: KindIndex) -> KindIndex {
        self.migration_kind(kind)
    }
}

#[doc(hidden)]
impl ClusterHealth {
    #[deprecated = "use `HEALTHY`"]
    pub const FIRM: ClusterHealth = Self::HEALTHY;

    #[deprecated = "use `overall`"]
    pub fn footing(self) -> Health {
        self.overall()
    }
}

#[doc(hidden)]
impl FailureOutcome {
    #[deprecated = "use `simulate`"]
    pub fn of(
        cluster: &Cluster,
        placement: &Placement,
        failed: &[HostIndex],
        health: ClusterHealth,
        effort: Effort,
    ) -> FailureOutcome {
        Self::simulate(cluster, placement, failed, health, effort)
    }
}

#[doc(hidden)]
impl<'a> FreeCapacity<'a> {
    #[deprecated = "use `on_host`"]
    pub fn free(&self, host: HostIndex) -> &Size {
        self.on_host(host)
    }

    #[deprecated = "use `has_location_members`"]
    pub fn has_scattered(&self) -> bool {
        self.has_location_members()
    }

    #[deprecated = "use `fail_hosts`"]
    pub fn lose(&mut self, failed: &[HostIndex]) {
        self.fail_hosts(failed)
    }

    #[deprecated = "use `after_failure_of`"]
    pub fn after_loss_of(&self, failed: &[HostIndex]) -> FreeCapacity<'a> {
        self.after_failure_of(failed)
    }

    #[deprecated = "use `fit_count`"]
    pub fn takes(&self, claim: &Claim, host: HostIndex, max_count: u32) -> u32 {
        self.fit_count(claim, host, max_count)
    }

    #[deprecated = "use `has_conflict`"]
    pub fn meets_excluded(&self, claim: &Claim, host: HostIndex) -> bool {
        self.has_conflict(claim, host)
    }
}

#[doc(hidden)]
impl Headroom {
    #[deprecated = "use `tightened_by`"]
    pub fn or_closer(self, other: &Headroom) -> Headroom {
        self.tightened_by(other)
    }
}

#[doc(hidden)]
impl HostSet {
    #[deprecated = "use `from_hosts`"]
    pub fn of(host_count: usize, members: impl IntoIterator<Item = HostIndex>) -> HostSet {
        Self::from_hosts(host_count, members)
    }
}

#[doc(hidden)]
impl Location {
    #[deprecated = "use `is_unavailable`"]
    pub fn is_gone(self, down_hosts: &[HostIndex]) -> bool {
        self.is_unavailable(down_hosts)
    }
}

#[doc(hidden)]
impl LostVotes {
    #[deprecated = "use `from_hosts`"]
    pub fn of_hosts(hosts: u32) -> LostVotes {
        Self::from_hosts(hosts)
    }
}

#[doc(hidden)]
impl Need {
    #[deprecated = "use `claim`"]
    pub fn of(self, kind: &Kind) -> &Claim {
        self.claim(kind)
    }
}

#[doc(hidden)]
impl<'a> PlacementState<'a> {
    #[deprecated = "use `from_assignments`"]
    pub fn of_puts(
        cluster: &'a Cluster,
        assignments: impl IntoIterator<Item = Assignment>,
    ) -> PlacementState<'a> {
        Self::from_assignments(cluster, assignments)
    }

    #[deprecated = "use `move_unit`"]
    pub fn shift(&mut self, kind_index: KindIndex, from: HostIndex, to: HostIndex) {
        self.move_unit(kind_index, from, to)
    }
}

#[doc(hidden)]
impl<'a> PlanRules<'a> {
    #[deprecated = "use `from_plan`"]
    pub fn of(plan: &'a Plan) -> PlanRules<'a> {
        Self::from_plan(plan)
    }

    #[deprecated = "use `for_vm_group`"]
    pub fn of_vm(&self, group: usize) -> impl Iterator<Item = &Rule<'a>> {
        self.for_vm_group(group)
    }

    #[deprecated = "use `merged_location_affinity`"]
    pub fn merged_place_affinity(&self) -> Vec<Option<usize>> {
        self.merged_location_affinity()
    }
}

#[doc(hidden)]
impl Pool {
    #[deprecated = "use `after_failure_of`"]
    pub fn may_fail(&self, down: &[HostIndex], failed: &[HostIndex]) -> Health {
        self.after_failure_of(down, failed)
    }

    #[deprecated = "use `after_host_failure`"]
    pub fn may_die(&self, host: HostIndex) -> Health {
        self.after_host_failure(host)
    }

    #[deprecated = "use `tolerated_failures`"]
    pub fn survived(&self) -> Option<u32> {
        self.tolerated_failures()
    }

    #[deprecated = "use `with_sequential_failures`"]
    pub fn in_order(&self, is_sequential: bool) -> Pool {
        self.with_sequential_failures(is_sequential)
    }

    #[deprecated = "use `with_protection`"]
    pub fn kept_as(&self, protection: Protection) -> Option<Pool> {
        self.with_protection(protection)
    }

    #[deprecated = "use `has_too_few_locations`"]
    pub fn lacks_places(&self) -> Option<bool> {
        self.has_too_few_locations()
    }

    #[deprecated = "use `spread_across_units`"]
    pub fn kept_apart(&self) -> Pool {
        self.spread_across_units()
    }

    #[deprecated = "use `exceeded_capacity`"]
    pub fn too_small(&self) -> Option<DiskSpace> {
        self.exceeded_capacity()
    }

    #[deprecated = "use `is_external`"]
    pub fn is_outside(&self) -> bool {
        self.is_external()
    }

    #[deprecated = "use `data_fits`"]
    pub fn holds(&self, failures: u32) -> bool {
        self.data_fits(failures)
    }

    #[deprecated = "use `max_capacity`"]
    pub fn holds_at_most(&self) -> Option<DiskSpace> {
        self.max_capacity()
    }
}

#[doc(hidden)]
impl Portfolio {
    #[deprecated = "use `new`"]
    pub fn of(cluster: &Cluster, need: Need) -> Portfolio {
        Self::new(cluster, need)
    }
}

#[doc(hidden)]
impl<'a> PrefixCache<'a> {
    #[deprecated = "use `new`"]
    pub fn of(state: &'a PlacementState<'a>) -> PrefixCache<'a> {
        Self::new(state)
    }

    #[deprecated = "use `proves_survival`"]
    pub fn survive(&mut self, failed: &[HostIndex]) -> bool {
        self.proves_survival(failed)
    }
}

#[doc(hidden)]
impl Quorum {
    #[deprecated = "use `from_cluster`"]
    pub fn of(cluster: &Cluster) -> Quorum {
        Self::from_cluster(cluster)
    }

    #[deprecated = "use `after_failure_of`"]
    pub fn may_fail(&self, down: &[HostIndex], failed: &[HostIndex]) -> Health {
        self.after_failure_of(down, failed)
    }

    #[deprecated = "use `survives_host_failure`"]
    pub fn may_die(&self, host: HostIndex) -> bool {
        self.survives_host_failure(host)
    }

    #[deprecated = "use `survives_capped`"]
    pub fn survives_beside(&self, down: &[HostIndex], failures: u32) -> Health {
        self.survives_capped(down, failures)
    }

    #[deprecated = "use `cap_failures`"]
    pub fn most_beside(&self, down: &[HostIndex], failures: u32) -> u32 {
        self.cap_failures(down, failures)
    }

    #[deprecated = "use `failing_tally`"]
    pub fn short(&self, down: &[HostIndex], failures: u32) -> Option<Tally> {
        self.failing_tally(down, failures)
    }

    #[deprecated = "use `tolerated_while_down`"]
    pub fn survived_while(&self, down: &[HostIndex]) -> Option<u32> {
        self.tolerated_while_down(down)
    }

    #[deprecated = "use `tolerated_failures`"]
    pub fn survived(&self) -> Option<u32> {
        self.tolerated_failures()
    }

    #[deprecated = "use `tolerated_with_external_witness`"]
    pub fn survived_if_elsewhere(&self) -> Option<u32> {
        self.tolerated_with_external_witness()
    }

    #[deprecated = "use `tolerated_simultaneous`"]
    pub fn at_once(&self) -> Option<u32> {
        self.tolerated_simultaneous()
    }

    #[deprecated = "use `tolerated_sequential`"]
    pub fn one_after_another(&self) -> Option<u32> {
        self.tolerated_sequential()
    }

    #[deprecated = "use `recommended_witness`"]
    pub fn advised(&self) -> Witness {
        self.recommended_witness()
    }

    #[deprecated = "use `location_count`"]
    pub fn places(&self) -> usize {
        self.location_count()
    }

    #[deprecated = "use `depends_on_witness_location`"]
    pub fn place_matters(&self) -> bool {
        self.depends_on_witness_location()
    }

    #[deprecated = "use `counts_votes`"]
    pub fn decides(&self) -> bool {
        self.counts_votes()
    }
}

#[doc(hidden)]
impl QuorumAndStorage {
    #[deprecated = "use `from_cluster`"]
    pub fn of(cluster: &Cluster) -> QuorumAndStorage {
        Self::from_cluster(cluster)
    }

    #[deprecated = "use `after_failure_of`"]
    pub fn may_fail(&self, down: &[HostIndex], failed: &[HostIndex]) -> ClusterHealth {
        self.after_failure_of(down, failed)
    }

    #[deprecated = "use `after_host_failure`"]
    pub fn may_die(&self, host: HostIndex) -> ClusterHealth {
        self.after_host_failure(host)
    }

    #[deprecated = "use `survives_capped`"]
    pub fn survives_beside(&self, down: &[HostIndex], failures: u32) -> ClusterHealth {
        self.survives_capped(down, failures)
    }

    #[deprecated = "use `is_available_without`"]
    pub fn stands_without(&self, down: &[HostIndex]) -> bool {
        self.is_available_without(down)
    }

    #[deprecated = "use `tolerated_failures`"]
    pub fn survived(&self) -> Option<u32> {
        self.tolerated_failures()
    }

    #[deprecated = "use `can_stop_cluster`"]
    pub fn decides(&self) -> bool {
        self.can_stop_cluster()
    }
}

#[doc(hidden)]
impl Ranks {
    #[deprecated = "use `new`"]
    pub fn of(cluster: &Cluster, weights: &Weights, need: Need) -> Ranks {
        Self::new(cluster, weights, need)
    }
}

#[doc(hidden)]
impl Scheme {
    #[deprecated = "use `raw_space_for`"]
    pub fn taken_for(&self, written: DiskSpace) -> DiskSpace {
        self.raw_space_for(written)
    }
}

#[doc(hidden)]
impl<'a> Sets<'a> {
    #[deprecated = "use `new`"]
    pub fn of(units: &'a [crate::cluster::FailureUnit], size: usize) -> Sets<'a> {
        Self::new(units, size)
    }
}

#[doc(hidden)]
impl SoftAffinity {
    #[deprecated = "use `is_satisfied`"]
    pub fn is_kept(&self, cluster: &Cluster, placement: &Placement) -> bool {
        self.is_satisfied(cluster, placement)
    }
}

#[doc(hidden)]
impl StorageModel {
    #[deprecated = "use `data_fits`"]
    pub fn holds(&self, failures: u32) -> bool {
        self.data_fits(failures)
    }

    #[deprecated = "use `from_cluster`"]
    pub fn of(cluster: &Cluster) -> Option<StorageModel> {
        Self::from_cluster(cluster)
    }

    #[deprecated = "use `after_failure_of`"]
    pub fn may_fail(&self, down: &[HostIndex], failed: &[HostIndex]) -> Health {
        self.after_failure_of(down, failed)
    }

    #[deprecated = "use `after_host_failure`"]
    pub fn may_die(&self, host: HostIndex) -> Health {
        self.after_host_failure(host)
    }

    #[deprecated = "use `tolerated_failures`"]
    pub fn survived(&self) -> Option<u32> {
        self.tolerated_failures()
    }

    #[deprecated = "use `overfull_pool`"]
    pub fn too_small(&self) -> Option<(&Pool, DiskSpace)> {
        self.overfull_pool()
    }

    #[deprecated = "use `unsupported_pool`"]
    pub fn foreign(&self) -> Option<&Pool> {
        self.unsupported_pool()
    }

    #[deprecated = "use `limiting_pool`"]
    pub fn decisive(&self) -> Option<&Pool> {
        self.limiting_pool()
    }
}

#[doc(hidden)]
impl Unit {
    #[deprecated = "use `current_host`"]
    pub fn now(&self) -> Option<HostIndex> {
        self.current_host()
    }
}

#[doc(hidden)]
impl Vm {
    #[deprecated = "use `current_host`"]
    pub fn now(&self) -> Option<HostIndex> {
        self.current_host()
    }
}

#[doc(hidden)]
impl Voting {
    #[deprecated = "use `for_pool`"]
    pub fn of_pool(self) -> Voting {
        self.for_pool()
    }
}

#[doc(hidden)]
impl Weights {
    #[deprecated = "use `new`"]
    pub fn of(cluster: &Cluster) -> Weights {
        Self::new(cluster)
    }
}
