//! Combines the VMs, the request and the defaults into the plan of one option, with a single host.
//!
//! An *option* is one host model on one platform. For each setting, the request takes precedence
//! over the source plan, and that over the default.
//!
//! The `set_*` methods each read the plan as the earlier ones left it. Storage comes first, because
//! later defaults depend on its type. Their order is also that of the reported parameters.

use std::fmt::Display;

use headroom_model::base::problem::Problem;
use headroom_model::base::words::capitalized;
use headroom_model::edit::conversion::move_to_platform;
use headroom_model::model::{
    HostGroup, MemoryBasis, Plan, PlatformId, QuorumRule, SharedStorage, StorageKind, VmGroup,
    VmOverhead,
};
use headroom_model::settings::choices::Choice;
use headroom_model::settings::host::host_reserve;
use headroom_model::settings::pool::EffectivePool;
use headroom_model::settings::{EffectivePolicy, Origin, Setting};
use headroom_model::units::{Money, Percent, significant};

use super::caveats::dropped_settings;
use super::defaults::{self, Sourced};
use super::errors::impossible;
use super::exclude::{RESOURCE_BRIDGE, is_excluded};
use super::fit::single_host;
use super::request::{HostDetails, HostModel, Request, STORAGE_KINDS};
use super::reserve::follow_present;
use super::storage::{Skeleton, choose_protection, specified_raw};
use super::totals::counted_space;
use super::workload::Workload;
use super::{rooms, support};

const REQUESTED: &str = "Your input";
const FROM_PLAN: &str = "The plan";

/// A setting of a sizing, with the origin of its value.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Parameter {
    /// The name of the setting.
    pub label: &'static str,
    /// The value with its unit.
    pub value: String,
    /// The request, the plan, or the source of the default.
    pub source: String,
}

/// The requirements on a cluster in addition to the settings of its plan.
#[derive(Clone)]
pub(super) struct Goal {
    /// Whether it needs storage space for a rebuild, and capacity for one more VM.
    pub has_margin: bool,
    pub min_hosts: Option<Sourced<u32>>,
    /// A VM that the platform runs in each cluster.
    pub platform_vm: Option<VmGroup>,
}

/// One option, before its hosts are counted.
pub(super) struct Template {
    pub plan: Plan,
    pub goal: Goal,
    pub parameters: Vec<Parameter>,
    pub notes: Vec<String>,
    /// Whether the plan confirms a finding only so that its hosts can be counted.
    pub assumes_support: bool,
}

impl Template {
    pub fn new(
        workload: &Workload,
        request: &Request,
        platform: &str,
        model: HostModel,
    ) -> Result<Template, Problem> {
        let details = model.details;
        let mut plan = on_platform(&workload.plan, platform);
        let mut host = HostGroup::new("host01", model.memory, model.cores);
        (host.reserve, host.price) = (request.host_reserve, details.price.map(Money::rounded));
        host.gpu_parts = details.gpus;
        plan.hosts = vec![host];
        plan.costs.core_year =
            request.core_price_on(plan.platform).map(Money::rounded).or(plan.costs.core_year);
        plan.costs.years_of_use = request.license_years.or(plan.costs.years_of_use);
        let goal = Goal { has_margin: true, min_hosts: None, platform_vm: None };
        let notes = super::soft_rules::replace(&mut plan);
        let mut template =
            Template { plan, goal, parameters: Vec::new(), notes, assumes_support: false };
        template.set_storage(request, details, workload)?;
        template.set_rooms(request);
        template.set_disk_space(request);
        template.set_memory(request, workload);
        template.set_cpu(request, details, workload);
        template.set_platform_needs(request);
        // Called only for its errors, such as a VM that does not fit on this host.
        single_host(&template.plan)?;
        template.assumes_support = support::assume(&mut template.plan)?;
        template.add_witness()?;
        template.set_protection(request)?;
        template.set_monitors();
        template.notes.extend(super::control_plane::condition(&template.plan));
        template.notes.extend(dropped_settings(&workload.first_source, &template.plan));
        Ok(template)
    }

    /// The platform and the storage for given hosts, without any margin. `host` stands in for them.
    pub(crate) fn for_given_hosts(
        workload: &Workload,
        request: &Request,
        platform: &str,
        host: HostGroup,
    ) -> Result<Template, Problem> {
        let mut plan = Plan { hosts: vec![host], ..on_platform(&workload.plan, platform) };
        plan.policy.tolerate = request.tolerate.or(plan.policy.tolerate);
        let goal = Goal { has_margin: false, min_hosts: None, platform_vm: None };
        let notes = super::soft_rules::replace(&mut plan);
        let mut template =
            Template { plan, goal, parameters: Vec::new(), notes, assumes_support: false };
        template.set_storage(request, request.given_hosts, workload)?;
        template.set_rooms(request);
        template.set_platform_needs(request);
        // The verdict reports a design that the platform does not support, whatever its protection.
        let obstacle = template.plan.platform.room_support(template.plan.storage_kind()).obstacle;
        if obstacle.is_none() || !rooms::has_rooms(&template.plan) {
            template.set_protection(request)?;
        }
        template.set_monitors();
        Ok(template)
    }

    /// The same option without targets, default CPU limits and recommended minimums.
    pub(crate) fn without_margins(&self, workload: &Workload, request: &Request) -> (Plan, Goal) {
        let (mut plan, source) = (self.plan.clone(), &workload.plan.policy);
        let policy = &mut plan.policy;
        (policy.target, policy.cpu_target) = (None, None);
        policy.vcpu_target = request.vcpus_per_core.or(source.vcpu_target);
        let is_same_platform = plan.platform == workload.plan.platform;
        policy.reserved_cores =
            request.reserved_cores.or(source.reserved_cores.filter(|_| is_same_platform));
        (plan, Goal { has_margin: false, min_hosts: None, ..self.goal.clone() })
    }

    /// Adds a parameter to the list that the result reports.
    fn record(&mut self, label: &'static str, value: impl Display, source: &str) {
        self.parameters.push(Parameter {
            label,
            value: value.to_string(),
            source: source.to_owned(),
        });
    }

    /// Records a setting that has the regular plan default, not one specific to sizing.
    fn record_setting<T>(
        &mut self,
        label: &'static str,
        value: impl Display,
        setting: Setting<T>,
        is_requested: bool,
    ) {
        // `Pinned` means that the value was specified.
        let source = match setting.origin {
            Origin::Default { source, verified: false } => {
                format!("{} (not verified)", capitalized(source))
            }
            Origin::Default { source, .. } => capitalized(source),
            Origin::Pinned if is_requested => REQUESTED.to_owned(),
            Origin::Pinned => FROM_PLAN.to_owned(),
        };
        self.record(label, value, &source);
    }

    /// Resolves a setting, records it, and returns its value.
    fn choose<T: Display>(
        &mut self,
        label: &'static str,
        requested: Option<T>,
        from_plan: Option<T>,
        default: Sourced<T>,
    ) -> T {
        let (value, source) = resolve(requested, from_plan, default);
        self.record(label, &value, source);
        value
    }

    /// Selects the storage type and drives. Fails if the platform does not support the type.
    fn set_storage(
        &mut self,
        request: &Request,
        details: HostDetails,
        workload: &Workload,
    ) -> Result<(), Problem> {
        let (facts, current_kind) = (self.plan.platform_facts(), self.plan.storage_kind());
        let has_layout = details.drives.is_some() || request.protection.is_some();
        let wants_drives = request.is_hyperconverged || has_layout;
        // The type to use if the request implies drives but names no type. It is the current one if
        // the platform lists it, or else the first that the platform lists.
        let included =
            facts.storages.first().copied().filter(|kind| *kind == StorageKind::Longhorn);
        let distributed = included
            .into_iter()
            .chain([current_kind])
            .chain(STORAGE_KINDS.iter().copied())
            .find(|kind| facts.storages.contains(kind));
        let requested = request.storage.or(distributed.filter(|_| wants_drives));
        let own =
            distributed.filter(|_| workload.lacks_shared_storage && !current_kind.is_on_hosts());
        let own = own.or(included);
        let default = match (facts.implied_storage, own) {
            (Some(implied), _) => (implied.value, "Part of the platform"),
            (None, Some(own)) if included.is_some() => (own, "Part of the platform"),
            (None, Some(own)) => (own, "Assumption: on the hosts, as today"),
            (None, None) => (StorageKind::External, "Assumption"),
        };
        let (kind, source) = resolve(requested, self.plan.storage.kind, default);
        if !facts.has_storage(kind) {
            return Err(impossible(
                format!("{} does not support the storage type {}.", facts.name, kind.word().label),
                "Choose another type, or “hyperconverged” for each platform's own.",
            ));
        }
        self.record("Storage", kind.word().label, source);
        let storage = &mut self.plan.storage;
        if kind != current_kind && current_kind != StorageKind::NotTold {
            *storage = portable_storage(storage);
        }
        storage.kind = requested.or(storage.kind).or(own);
        if !kind.is_on_hosts() {
            (storage.drives, storage.drive_size, storage.raw, storage.protection) =
                (None, None, None, None);
            if facts.id == PlatformId::AzureLocal {
                self.plan.policy.quorum = Some(QuorumRule::Dynamic);
            }
            if wants_drives {
                self.notes.push("This option uses external storage, so host drives and data protection do not apply.".to_owned());
            }
            return Ok(());
        }
        if details.drives.is_some() {
            (storage.drives, storage.drive_size, storage.raw) =
                (details.drives, details.drive_size, None);
        }
        // A drive size counts only together with a number of drives.
        storage.drive_size = storage.drives.and(storage.drive_size);
        storage.protection = request.protection.or(storage.protection);
        let drives = match (storage.drives, storage.drive_size, specified_raw(&self.plan)) {
            (Some(count), Some(size), _) => format!("{count} × {size}"),
            (_, _, Some(raw)) => format!("{raw} in total"),
            (Some(count), ..) => count.to_string(),
            _ => return Ok(()),
        };
        self.record(
            "Drives per host",
            drives,
            if details.drives.is_some() { REQUESTED } else { FROM_PLAN },
        );
        Ok(())
    }

    fn set_rooms(&mut self, request: &Request) {
        if rooms::has_rooms(&self.plan) {
            rooms::complete(&mut self.plan, request.protection);
        }
    }

    /// Gives two rooms the witness that lets either keep quorum. Fails if the platform has none.
    fn add_witness(&mut self) -> Result<(), Problem> {
        if !rooms::has_rooms(&self.plan) {
            return Ok(());
        }
        self.plan.policy.witness = Skeleton::new(&self.plan).recommended_witness();
        if Skeleton::new(&self.plan).keeps_quorum(4) {
            return Ok(());
        }
        Err(impossible(
            format!(
                "{} cannot span two rooms, because it may lose quorum with either of them.",
                self.plan.platform_facts().name
            ),
            "Size one cluster for a host failure, and buy it for each room.",
        ))
    }

    /// Specifies Ceph's monitors if the target needs more than the usual three, and adds a note.
    fn set_monitors(&mut self) {
        let failures = u64::from(self.plan.policy.tolerate.unwrap_or(1));
        if self.plan.storage_kind() == StorageKind::Ceph && failures > 1 {
            self.plan.hosts.iter_mut().for_each(|host| host.ceph_monitor = Some(true));
            self.notes.push(format!(
                "Ceph needs at least {} monitors. The plan has one on each host.",
                2 * failures + 1
            ));
        }
    }

    /// Raises the data protection if the failure target needs it, and adds a note. Fails if a
    /// requested protection is too weak.
    fn set_protection(&mut self, request: &Request) -> Result<(), Problem> {
        let from_plan = self.plan.storage.protection;
        if self.plan.storage_kind().is_on_hosts()
            && choose_protection(&mut self.plan, request.protection.is_some())?
            && let Some(new) = self.plan.storage.protection
        {
            let old = from_plan.map_or("the default", |from_plan| from_plan.word().phrase);
            self.notes
                .push(format!("The failure target needs {} instead of {old}.", new.word().phrase));
        }
        Ok(())
    }

    fn set_disk_space(&mut self, request: &Request) {
        let plan_storage = self.plan.storage.clone();
        let storage = &mut self.plan.storage;
        storage.data_reduction = request.data_reduction.or(plan_storage.data_reduction);
        storage.fill = request.storage_target.or(plan_storage.fill);
        if counted_space(&self.plan, &self.plan.vms).is_none() {
            return self
                .notes
                .push("Disk space is not sized, because no VM has a disk size.".to_owned());
        }
        let has_usage = self.plan.vms.iter().any(|vm| vm.disk_used.is_some());
        match resolve(
            request.count_provisioned,
            plan_storage.count_provisioned,
            if self.plan.counts_provisioned_space() {
                (true, "Longhorn admits volumes by their provisioned size")
            } else {
                (false, "Assumption: thin provisioning")
            },
        ) {
            (true, source) => self.record("Disk space", "Provisioned", source),
            (false, source) if has_usage => self.record("Disk space", "Used, where known", source),
            (false, _) => self.record("Disk space", "Provisioned", "The used space is not known"),
        }
        let (reduction, source) = resolve(
            request.data_reduction,
            plan_storage.data_reduction,
            (Percent::HUNDRED, "Assumption: none"),
        );
        self.record("Data reduction", format!("{}:1", significant(reduction.factor())), source);
        let fill = EffectivePool::from_plan(&self.plan, &self.plan.storage.first_pool()).fill;
        self.record_setting("Storage target", fill.value, fill, request.storage_target.is_some());
    }

    fn set_memory(&mut self, request: &Request, workload: &Workload) {
        let requested = request.memory_target.or(request.max_utilization);
        self.plan.policy.target = Some(self.choose(
            "Memory target",
            requested,
            self.plan.policy.target,
            defaults::MEMORY_TARGET,
        ));
        let follows_present = follow_present(&mut self.plan, workload);
        let reserve = host_reserve(&self.plan, &self.plan.hosts[0]);
        if follows_present {
            self.record("Host reserve", reserve.value, "Derived from the present hosts");
        } else {
            self.record_setting("Host reserve", reserve.value, reserve, true);
        }
        let policy = EffectivePolicy::from_plan(&self.plan);
        match policy.vm_overhead.value {
            VmOverhead::Fixed(memory) => {
                self.record_setting("Overhead per VM", memory, policy.vm_overhead, false)
            }
            VmOverhead::Formula => self.record_setting(
                "Overhead per VM",
                "Platform default",
                policy.vm_overhead,
                false,
            ),
        }
        if policy.memory_reserve.value > Percent::default() {
            let free = policy.memory_reserve;
            self.record_setting(
                "Memory kept free on each host",
                free.value,
                free,
                request.max_utilization.is_some(),
            );
        }
        if policy.memory_overcommit.value != Percent::HUNDRED {
            self.record_setting(
                "Memory overcommit",
                policy.memory_overcommit.value,
                policy.memory_overcommit,
                false,
            );
        }
        if policy.memory_basis.value == MemoryBasis::Consumed {
            self.record("VM memory", "Consumed", FROM_PLAN);
        }
    }

    /// Sets the vCPU-to-core ratio and reserved cores, and the clock speed and load target if they
    /// are relevant.
    fn set_cpu(&mut self, request: &Request, details: HostDetails, workload: &Workload) {
        let plan_policy = self.plan.policy.clone();
        let plan_ratio =
            plan_policy.vcpu_target.into_iter().chain(plan_policy.vcpus_per_core).min();
        let ratio = self.choose(
            "vCPUs per core",
            request.vcpus_per_core,
            plan_ratio,
            defaults::VCPUS_PER_CORE,
        );
        self.plan.policy.vcpu_target = Some(ratio);
        // Raise an existing hard limit, so that it does not contradict the target.
        self.plan.policy.vcpus_per_core = plan_policy.vcpus_per_core.map(|limit| limit.max(ratio));
        let default = defaults::reserved_cores(&self.plan, self.plan.hosts[0].cores);
        let reserved = self.choose(
            "Reserved cores",
            request.reserved_cores,
            plan_policy.reserved_cores,
            default,
        );
        self.plan.policy.reserved_cores = Some(reserved);
        let has_load = plan_policy.cpu_load.is_some();
        if workload.needs_clock() || details.clock.is_some() {
            let default = workload
                .slowest_clock()
                .map_or((self.plan.hosts[0].clock, "Assumption"), |clock| {
                    (clock, "Assumption: as on the slowest present host")
                });
            self.plan.hosts[0].clock = self.choose("Clock speed", details.clock, None, default);
        }
        if has_load || request.cpu_target.is_some() {
            self.plan.policy.cpu_target = Some(self.choose(
                "CPU load target",
                request.cpu_target,
                plan_policy.cpu_target,
                defaults::CPU_TARGET,
            ));
        }
    }

    fn set_platform_needs(&mut self, request: &Request) {
        let requested = request.min_hosts.map(|hosts| (hosts, "You requested this minimum"));
        self.goal.min_hosts = requested.or(defaults::min_hosts(&self.plan));
        if let Some((hosts, source)) = self.goal.min_hosts {
            self.record("Minimum hosts", hosts, source);
        }
        let has_disks = counted_space(&self.plan, &self.plan.vms).is_some();
        if self.plan.platform == PlatformId::AzureLocal
            && !is_excluded(&request.exclude, RESOURCE_BRIDGE)
        {
            let vm = defaults::resource_bridge(has_disks);
            self.record(
                "Resource bridge VM",
                format!("{}, {} vCPUs", vm.memory.assigned(), vm.vcpus),
                "Microsoft's ODIN sizer",
            );
            self.goal.platform_vm = Some(vm);
        }
    }
}

/// The requested value, or else the plan's, or else the default, with its source.
fn resolve<T>(requested: Option<T>, from_plan: Option<T>, default: Sourced<T>) -> Sourced<T> {
    let requested = requested.map(|value| (value, REQUESTED));
    requested.or(from_plan.map(|value| (value, FROM_PLAN))).unwrap_or(default)
}

/// The storage settings that apply to any type of storage.
fn portable_storage(storage: &SharedStorage) -> SharedStorage {
    let SharedStorage { count_provisioned, host_rebuild_space, .. } = *storage;
    SharedStorage { count_provisioned, host_rebuild_space, ..SharedStorage::default() }
}

/// The plan on a platform, without the settings that are specific to another one.
fn on_platform(source: &Plan, key: &str) -> Plan {
    let mut plan = source.clone();
    move_to_platform(&mut plan, key);
    if plan.platform == source.platform && !plan.is_kubevirt() {
        plan.platform_version = plan.platform_version.or(source.platform_version);
    }
    // New hosts need no replacement for the storage on the old ones.
    let is_supported = |kind: StorageKind| plan.platform_facts().storages.contains(&kind);
    let keeps_hypervisor = plan.platform == source.platform
        || plan.platform.uses_libvirt() && source.platform.uses_libvirt();
    if !keeps_hypervisor && !source.storage.kind.is_some_and(is_supported) {
        plan.storage = portable_storage(&plan.storage);
    }
    if !plan.platform.overcommits_memory() {
        (plan.policy.memory_overcommit, plan.policy.memory_basis) = (None, None);
    }
    plan
}
