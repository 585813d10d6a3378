//! Evaluates quorum and storage for any number of hosts, without placing the VMs.

use super::bisect::first_passing;
use super::errors::impossible;
use super::totals::counted_space;
use crate::base::problem::Problem;
use crate::base::words::counted;
use crate::model::bounds::MAX_HOSTS;
use crate::model::{Plan, Protection, VmGroup};
use crate::settings::PolicyInForce;
use crate::settings::choices::Choice;
use crate::survival::storage::Pool;
use crate::survival::{Health, QuorumAndStorage};
use crate::units::{DiskSpace, Memory};
use crate::validate;

/// No protection needs more hosts than this.
const MAX_HOSTS_FOR_PROTECTION: u32 = 9;

/// A plan in which one small VM has the disks of all.
pub(super) struct Skeleton {
    plan: Plan,
    failures: u32,
}

impl Skeleton {
    pub fn new(full: &Plan) -> Skeleton {
        let mut plan = Plan::empty("", full.platform);
        (plan.hosts, plan.policy, plan.storage) = (
            full.hosts.clone(),
            full.policy.clone(),
            full.storage.clone(),
        );
        plan.vms.push(VmGroup {
            disk: counted_space(full, &full.vms),
            ..VmGroup::new("vm", Memory::from_mib(64), 1)
        });
        Skeleton {
            failures: PolicyInForce::of(&plan).tolerate.value,
            plan,
        }
    }

    fn on(&mut self, hosts: u32) -> Option<QuorumAndStorage> {
        self.plan.hosts.first_mut()?.count = hosts;
        Some(QuorumAndStorage::of(&validate::cluster(&self.plan)?))
    }

    pub fn pool(&mut self, hosts: u32) -> Option<Pool> {
        self.on(hosts)?.data?.pools.pop()
    }

    /// The fewest hosts that keep quorum. `None`: the cluster needs none.
    pub fn hosts_for_quorum(&mut self) -> Option<u32> {
        let failures = self.failures;
        let majority = 2 * failures + 1;
        self.on(failures + 1)
            .filter(|state| state.quorum.counts_votes())?;
        let keeps_quorum = |hosts| {
            self.on(hosts)
                .is_some_and(|state| state.quorum.after(failures) == Health::Kept)
        };
        Some(first_passing(failures + 1, majority, keeps_quorum).unwrap_or(majority))
    }

    /// The fewest hosts on which the protection is complete and survives the failures, whatever the space.
    pub fn hosts_for_protection(&mut self) -> Option<u32> {
        let (failures, disk) = (self.failures, self.plan.vms[0].disk.take());
        let found = (failures.saturating_add(1)..=MAX_HOSTS_FOR_PROTECTION).find(|&hosts| {
            self.pool(hosts).is_some_and(|pool| {
                is_complete(&self.plan, &pool) && pool.survives(&[], failures) == Health::Kept
            })
        });
        self.plan.vms[0].disk = disk;
        found
    }

    /// The fewest hosts whose drives store the disks.
    pub fn hosts_for_space(&mut self, least: u32, has_margin: bool) -> Option<u32> {
        let failures = self.failures;
        first_passing(least, MAX_HOSTS as u32, |hosts| {
            self.pool(hosts).is_some_and(|pool| {
                if has_margin {
                    pool.holds(failures)
                } else {
                    pool.holds_at_most() >= Some(pool.storage.used)
                }
            })
        })
    }
}

/// Whether the storage supports its protection on these hosts, and has a host for every piece.
pub(super) fn is_complete(plan: &Plan, pool: &Pool) -> bool {
    let storage = &pool.storage;
    let is_supported = plan
        .storage
        .protection
        .is_none_or(|own| own == storage.protection);
    // A witness votes, but stores no parity.
    let has_pieces = storage.witness.is_none() || storage.protection == Protection::TwoCopies;
    pool.is_outside() || is_supported && has_pieces && pool.lacks_places() == Some(false)
}

/// The raw capacity that a plan specifies for each host.
pub(super) fn specified_raw(plan: &Plan) -> Option<DiskSpace> {
    let drives = plan.storage.drives.zip(plan.storage.drive_size);
    drives
        .map(|(count, size)| size.times(count.into()))
        .or(plan.storage.raw)
}

/// The raw capacity that each host needs for the disks, one more average VM and a rebuild, in steps of 100 GB.
pub(super) fn needed_raw(plan: &Plan) -> Option<DiskSpace> {
    const STEP: DiskSpace = DiskSpace::from_gigabytes(100);
    let mut skeleton = Skeleton::new(plan);
    let with_disks = plan
        .vms
        .iter()
        .filter(|vm| vm.disk.or(vm.disk_used).is_some());
    let vms: u64 = with_disks.map(|vm| u64::from(vm.count)).sum();
    let disk = skeleton.plan.vms[0].disk.as_mut()?;
    *disk = disk.part(vms + 1, vms.max(1));
    let steps = first_passing(1, 1 << 20, |steps| {
        skeleton.plan.storage.raw = Some(STEP.times(steps.into()));
        let pool = skeleton.pool(plan.host_count() as u32);
        pool.is_some_and(|pool| pool.holds(skeleton.failures))
    });
    Some(STEP.times(steps?.into()))
}

/// Raises the protection until it survives the failures, and returns whether it changed. A requested one stays.
pub(super) fn choose_protection(plan: &mut Plan, is_requested: bool) -> Result<bool, Problem> {
    let own = plan.storage.protection;
    let mut skeleton = Skeleton::new(plan);
    if skeleton.hosts_for_protection().is_some() {
        return Ok(false);
    }
    let parity = (own == Some(Protection::SingleParity)).then_some(Protection::DualParity);
    let mut stronger = parity
        .into_iter()
        .chain([Protection::ThreeCopies, Protection::FourCopies]);
    let found = stronger.find(|protection| {
        skeleton.plan.storage.protection = Some(*protection);
        skeleton.hosts_for_protection().is_some()
    });
    let kind = plan.storage_kind().word().label;
    let failures = counted(skeleton.failures.into(), "host failure", "host failures");
    match (found, own.filter(|_| is_requested)) {
        (Some(_), None) => {
            plan.storage.protection = found;
            Ok(true)
        }
        (Some(better), Some(own)) => Err(impossible(
            format!(
                "{kind} has no layout with {} that tolerates {failures}.",
                own.word().phrase
            ),
            &format!("Choose {} as the data protection.", better.word().phrase),
        )),
        (None, _) => Err(impossible(
            format!("No data protection of {kind} tolerates {failures}."),
            "Tolerate fewer failures, or choose another storage type.",
        )),
    }
}
