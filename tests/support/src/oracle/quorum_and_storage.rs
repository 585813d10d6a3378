//! Quorum, witness location and storage of a random cluster.

use headroom_model::model::{
    FailureUnit, Plan, PlatformId, Protection, QuorumRule, StorageKind, Witness, WitnessPlace,
};
use headroom_model::units::DiskSpace;

use super::case::{Case, Overhead};
use super::random::Random;

/// The quorum and storage settings of a case. `None` leaves a setting unspecified.
#[derive(Debug, Clone, Default)]
pub struct QuorumAndStorageConfig {
    pub quorum: Option<(QuorumRule, Witness)>,
    pub witness_location: Option<DeviceLocation>,
    pub storage: Option<StorageConfig>,
}

/// The location of a witness or of external storage.
#[derive(Debug, Clone, Copy)]
pub enum DeviceLocation {
    Elsewhere,
    Host(usize),
    Rack(u64),
    Site(u64),
}

/// The storage type and its redundancy.
#[derive(Debug, Clone)]
pub struct StorageConfig {
    pub kind: StorageKind,
    pub protection: Protection,
    /// The level at which replicas are separated.
    pub replica_scope: FailureUnit,
    /// The location of external storage.
    pub location: Option<DeviceLocation>,
    /// Whether the VMs' data exceeds the capacity of all drives.
    pub is_too_small: bool,
}

impl Case {
    /// Chooses random quorum and storage settings, or leaves them unspecified.
    pub fn vary_quorum_and_storage(&mut self, random: &mut Random) {
        if random.chance(25) {
            return;
        }
        let hosts = self.hosts.len() as u64;
        let random_location = |random: &mut Random| match random.below(6) {
            0 => None,
            1 => Some(DeviceLocation::Host(random.below(hosts) as usize)),
            2 => Some(DeviceLocation::Rack(random.below(3))),
            3 => Some(DeviceLocation::Site(random.below(3))),
            _ => Some(DeviceLocation::Elsewhere),
        };
        let rule = match random.below(8) {
            0 => QuorumRule::DiskOnly,
            1 => QuorumRule::NotNeeded,
            2 => QuorumRule::DynamicWithPool,
            3 | 4 => QuorumRule::Majority,
            _ => QuorumRule::Dynamic,
        };
        let witness = match random.below(5) {
            0 => Witness::None,
            1 => Witness::FileShare,
            2 => Witness::QuorumDevice,
            _ => Witness::Cloud,
        };
        self.quorum_and_storage.quorum = Some((rule, witness));
        self.quorum_and_storage.witness_location = random_location(random);
        if random.chance(30) {
            return;
        }
        let (kind, protection) = match random.below(9) {
            0 => (StorageKind::External, Protection::TwoCopies),
            1 => (StorageKind::Ceph, Protection::ThreeCopies),
            2 => (StorageKind::Nutanix, Protection::TwoCopies),
            3 => (StorageKind::StorageSpacesDirect, Protection::ThreeCopies),
            4 => (StorageKind::Replicated, Protection::ThreeCopies),
            5 | 6 => (StorageKind::VsanOriginal, Protection::TwoCopies),
            _ => (StorageKind::Replicated, Protection::TwoCopies),
        };
        self.quorum_and_storage.storage = Some(StorageConfig {
            kind,
            protection,
            replica_scope: match random.below(4) {
                0 => FailureUnit::FaultDomain,
                1 => FailureUnit::Site,
                _ => FailureUnit::Host,
            },
            location: random_location(random).filter(|_| kind == StorageKind::External),
            is_too_small: random.chance(4),
        });
        if kind != StorageKind::External && random.chance(20) {
            let diskless = random.below(hosts) as usize;
            self.hosts[diskless].has_drives = false;
        }
    }

    /// A copy whose plan lists every host and VM individually.
    pub fn ungrouped(&self) -> Case {
        Case { grouped: false, ..self.clone() }
    }

    /// Copies the quorum and storage settings to the case's plan.
    pub(super) fn write_quorum_and_storage(&self, plan: &mut Plan) {
        let names = self.host_names();
        let to_witness_place = |location: DeviceLocation| match location {
            DeviceLocation::Elsewhere => WitnessPlace::Elsewhere,
            DeviceLocation::Host(index) => WitnessPlace::FaultDomain(names[index].clone()),
            DeviceLocation::Rack(rack) => WitnessPlace::FaultDomain(format!("rack{rack}")),
            DeviceLocation::Site(site) => WitnessPlace::FaultDomain(format!("site{site}")),
        };
        if !self.is_ganeti
            && matches!(self.quorum_and_storage.quorum, Some((_, Witness::FileShare)))
        {
            plan.platform = PlatformId::HyperV2012;
        }
        // With a fixed VM overhead, other platforms count memory as Hyper-V does, so choose one
        // that supports the storage type.
        let has_fixed_overhead = matches!(self.overhead, Overhead::Mib(_));
        if has_fixed_overhead && plan.platform == PlatformId::HyperV2022 {
            plan.platform =
                match self.quorum_and_storage.storage.as_ref().map(|storage| storage.kind) {
                    Some(StorageKind::Ceph) => PlatformId::Proxmox,
                    Some(StorageKind::VsanOriginal) => PlatformId::Vsphere8,
                    _ => plan.platform,
                };
        }
        plan.policy.quorum = self.quorum_and_storage.quorum.map(|(rule, _)| rule);
        plan.policy.witness = self.quorum_and_storage.quorum.map(|(_, witness)| witness);
        plan.policy.witness_place = self.quorum_and_storage.witness_location.map(to_witness_place);
        let Some(storage) = &self.quorum_and_storage.storage else {
            return;
        };
        plan.storage.kind = Some(storage.kind);
        plan.storage.protection = Some(storage.protection);
        plan.storage.apart = Some(storage.replica_scope);
        plan.storage.place = storage.location.map(to_witness_place);
        if storage.is_too_small {
            plan.storage.drives = Some(1);
            plan.storage.drive_size = Some(DiskSpace::from_gigabytes(1));
            plan.storage.usable = Some(DiskSpace::from_gigabytes(1));
            for vm in &mut plan.vms {
                vm.disk = Some(DiskSpace::from_gigabytes(500));
                vm.disk_used = Some(DiskSpace::from_gigabytes(100));
            }
        }
    }
}

/// All combinations of `failures` failure units, each unit being a list of hosts.
pub fn failure_combinations<Host: Clone>(
    units: &[Vec<Host>],
    failures: u32,
) -> Vec<Vec<Vec<Host>>> {
    let sets = (0u32..1 << units.len()).filter(|set| set.count_ones() == failures);
    let failing = |set: u32| {
        let failing = units.iter().enumerate();
        let failing = failing.filter(|(index, _)| set >> index & 1 == 1);
        failing.map(|(_, unit)| unit.clone()).collect()
    };
    sets.map(failing).collect()
}
