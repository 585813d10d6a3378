//! Evaluates quorum and storage for any number of hosts, without placing the VMs.
//!
//! Host counts and drive sizes are searched on a plan with a single VM that has the disk space of
//! all VMs.
//!
//! Invariant: a host count for protection or disk space has passed the storage model, and an
//! explicitly requested protection is never replaced.

use headroom_model::base::problem::Problem;
use headroom_model::base::words::counted;
use headroom_model::model::bounds::MAX_HOSTS;
use headroom_model::model::{Plan, Protection, VmGroup, Witness};
use headroom_model::settings::EffectivePolicy;
use headroom_model::settings::choices::Choice;
use headroom_model::units::{DiskSpace, Memory};
use headroom_solver::bisect::first_passing;
use headroom_solver::survival::storage::Pool;
use headroom_solver::survival::{Health, QuorumAndStorage};
use headroom_solver::validate;

use super::errors::impossible;
use super::rooms;
use super::totals::counted_space;

/// No protection needs more hosts than this.
const MAX_HOSTS_FOR_PROTECTION: u32 = 9;

/// A minimal plan that is cheap to evaluate, with one small VM that has the disk space of all VMs.
pub(super) struct Skeleton {
    plan: Plan,
    failures: u32,
}

impl Skeleton {
    pub fn new(full: &Plan) -> Skeleton {
        let mut plan = Plan::empty("", full.platform);
        (plan.hosts, plan.policy, plan.storage) =
            (full.hosts.clone(), full.policy.clone(), full.storage.clone());
        plan.assumed.clone_from(&full.assumed);
        plan.vms.push(VmGroup {
            disk: counted_space(full, &full.vms),
            ..VmGroup::new("vm", Memory::from_mib(64), 1)
        });
        Skeleton { failures: EffectivePolicy::from_plan(&plan).tolerate.value, plan }
    }

    fn with_hosts(&mut self, hosts: u32) -> Option<QuorumAndStorage> {
        rooms::set_host_count(&mut self.plan, hosts);
        Some(QuorumAndStorage::from_cluster(&validate::cluster(&self.plan)?))
    }

    pub fn pool(&mut self, hosts: u32) -> Option<Pool> {
        self.with_hosts(hosts)?.data?.pools.pop()
    }

    /// The same plan with drives of this size, and the disks of one more VM.
    pub fn with_raw(full: &Plan, raw: DiskSpace) -> Skeleton {
        let mut skeleton = Skeleton::new(full);
        skeleton.plan.storage.raw = Some(raw);
        skeleton.plan.vms[0].disk = space_with_more_vms(full, 1);
        skeleton
    }

    /// The platform's witness, if its cluster counts votes and has one.
    pub fn recommended_witness(&mut self) -> Option<Witness> {
        let quorum = self.with_hosts(2)?.quorum;
        Some(quorum.recommended_witness())
            .filter(|kind| quorum.counts_votes() && *kind != Witness::None)
    }

    /// Whether this many hosts keep quorum after the failures.
    pub fn keeps_quorum(&mut self, hosts: u32) -> bool {
        self.with_hosts(hosts)
            .is_some_and(|state| state.quorum.after(self.failures) == Health::Kept)
    }

    /// The fewest hosts that keep quorum. `None` if the cluster needs no quorum.
    pub(crate) fn hosts_for_quorum(&mut self) -> Option<u32> {
        let failures = self.failures;
        let majority = 2 * failures + 1;
        self.with_hosts(failures + 1).filter(|state| state.quorum.counts_votes())?;
        let keeps_quorum = |hosts| self.keeps_quorum(hosts);
        Some(first_passing(failures + 1, majority, keeps_quorum).unwrap_or(majority))
    }

    /// The fewest hosts on which the protection is complete and survives the failures, ignoring
    /// disk space.
    pub(crate) fn hosts_for_protection(&mut self) -> Option<u32> {
        let (failures, disk) = (self.failures, self.plan.vms[0].disk.take());
        let min_hosts = (failures.saturating_add(1)..=MAX_HOSTS_FOR_PROTECTION).find(|&hosts| {
            self.pool(hosts).is_some_and(|pool| {
                is_complete(&self.plan, &pool) && pool.survives(&[], failures) == Health::Kept
            })
        });
        self.plan.vms[0].disk = disk;
        min_hosts.map(|hosts| hosts.next_multiple_of(rooms::step(&self.plan)))
    }

    /// The fewest hosts whose drives store the disks.
    pub(crate) fn hosts_for_space(&mut self, min_hosts: u32, has_margin: bool) -> Option<u32> {
        let (failures, step) = (self.failures, rooms::step(&self.plan));
        let fewest = first_passing(min_hosts, MAX_HOSTS as u32, |hosts| {
            self.pool(hosts).is_some_and(|pool| {
                if has_margin {
                    pool.data_fits(failures)
                } else {
                    pool.max_capacity() >= Some(pool.storage.used)
                }
            })
        });
        fewest.map(|hosts| hosts.next_multiple_of(step))
    }
}

/// Whether the storage supports its protection on these hosts, and has a host for every copy or
/// parity fragment.
pub(super) fn is_complete(plan: &Plan, pool: &Pool) -> bool {
    let storage = &pool.storage;
    let is_supported =
        plan.storage.protection.is_none_or(|configured| configured == storage.protection);
    // A witness votes, but stores no parity.
    let stores_all_pieces =
        storage.witness.is_none() || storage.protection == Protection::TwoCopies;
    pool.is_external()
        || is_supported && stores_all_pieces && pool.has_too_few_locations() == Some(false)
}

/// The raw capacity that a plan specifies for each host.
pub(super) fn specified_raw(plan: &Plan) -> Option<DiskSpace> {
    let drives = plan.storage.drives.zip(plan.storage.drive_size);
    drives.map(|(count, size)| size.times(count.into())).or(plan.storage.raw)
}

/// The raw capacity that each host needs for the disks, some more average VMs and a rebuild, in
/// steps of 100 GB.
pub(super) fn needed_raw(plan: &Plan, more_vms: u32) -> Option<DiskSpace> {
    const STEP: DiskSpace = DiskSpace::from_gigabytes(100);
    let mut skeleton = Skeleton::new(plan);
    skeleton.plan.vms[0].disk = Some(space_with_more_vms(plan, more_vms)?);
    let steps = first_passing(1, 1 << 20, |steps| {
        skeleton.plan.storage.raw = Some(STEP.times(steps.into()));
        skeleton.pool(plan.host_count() as u32).is_some_and(|pool| {
            pool.data_fits(skeleton.failures) && pool.max_capacity() >= Some(pool.storage.used)
        })
    });
    Some(rounded_up(STEP.times(steps?.into())))
}

/// The disk space of the VMs and of some more average ones, before data reduction.
pub(super) fn space_with_more_vms(plan: &Plan, more_vms: u32) -> Option<DiskSpace> {
    let total = counted_space(plan, &plan.vms)?;
    let with_disks = plan.vms.iter().filter(|vm| vm.disk.or(vm.disk_used).is_some());
    let vms: u64 = with_disks.map(|vm| u64::from(vm.count)).sum();
    Some(total.mul_div(vms + u64::from(more_vms), vms.max(1)))
}

/// Rounds up to whole gigabytes and three digits, so that the printed amount is enough.
pub(super) fn rounded_up(space: DiskSpace) -> DiskSpace {
    let gigabytes = space.bytes().div_ceil(1_000_000_000);
    let step = 10_u64.pow(gigabytes.max(1).ilog10().saturating_sub(2));
    DiskSpace::from_gigabytes(gigabytes.next_multiple_of(step))
}

/// Raises the protection until it survives the failures, and returns whether it changed. If the
/// protection was explicitly requested and is insufficient, this fails instead.
pub(super) fn choose_protection(plan: &mut Plan, is_requested: bool) -> Result<bool, Problem> {
    let configured = plan.storage.protection;
    let mut skeleton = Skeleton::new(plan);
    if skeleton.hosts_for_protection().is_some() {
        return Ok(false);
    }
    let parity = (configured == Some(Protection::SingleParity)).then_some(Protection::DualParity);
    let mut stronger = parity.into_iter().chain([Protection::ThreeCopies, Protection::FourCopies]);
    let sufficient = stronger.find(|protection| {
        skeleton.plan.storage.protection = Some(*protection);
        skeleton.hosts_for_protection().is_some()
    });
    let kind = plan.storage_kind().word().label;
    let failures = if rooms::has_rooms(plan) {
        "the loss of a room".to_owned()
    } else {
        counted(skeleton.failures.into(), "host failure", "host failures")
    };
    match (sufficient, configured.filter(|_| is_requested)) {
        (Some(_), None) => {
            plan.storage.protection = sufficient;
            Ok(true)
        }
        (Some(better), Some(configured)) => Err(impossible(
            format!(
                "{kind} has no layout with {} that tolerates {failures}.",
                configured.word().phrase
            ),
            &format!("Choose {} as the data protection.", better.word().phrase),
        )),
        (None, _) => Err(impossible(
            format!("No data protection of {kind} tolerates {failures}."),
            "Tolerate fewer failures, or choose another storage type.",
        )),
    }
}
