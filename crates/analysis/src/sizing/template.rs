//! Combines the VMs, the request and the defaults into the plan of one option, with a single host.

use std::fmt::Display;

use super::caveats::dropped_settings;
use super::defaults::{self, Sourced};
use super::errors::impossible;
use super::exclude::{RESOURCE_BRIDGE, is_excluded};
use super::fit::single_host;
use super::request::{HostDetails, HostModel, Request, STORAGE_KINDS};
use super::storage::{choose_protection, specified_raw};
use super::totals::counted_space;
use super::workload::Workload;
use crate::base::problem::Problem;
use crate::base::words::capitalised;
use crate::model::{
    HostGroup, MemoryBasis, Plan, PlatformId, QuorumRule, SharedStorage, StorageKind, VmGroup,
    VmOverhead,
};
use crate::settings::choices::Choice;
use crate::settings::host::host_reserve;
use crate::settings::pool::PoolInForce;
use crate::settings::{Origin, PolicyInForce, Setting};
use crate::units::{Percent, significant};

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

/// What a cluster must meet in addition to the settings of its plan.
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
}

impl Template {
    pub fn new(
        workload: &Workload,
        request: &Request,
        platform: &str,
        model: HostModel,
        details: HostDetails,
    ) -> Result<Template, Problem> {
        let mut plan = on_platform(&workload.plan, platform);
        let mut host = HostGroup::new("host01", model.memory, model.cores);
        (host.reserve, host.price) = (request.host_reserve, details.price);
        plan.hosts = vec![host];
        plan.costs.core_year = request
            .core_price_on(plan.platform)
            .or(plan.costs.core_year);
        plan.costs.years_of_use = request.license_years.or(plan.costs.years_of_use);
        let goal = Goal {
            has_margin: true,
            min_hosts: None,
            platform_vm: None,
        };
        let notes = super::soft_rules::replace(&mut plan);
        let mut template = Template {
            plan,
            goal,
            parameters: Vec::new(),
            notes,
        };
        template.set_storage(request, details)?;
        template.set_disk_space(request);
        template.set_memory(request);
        template.set_cpu(request, details, workload);
        template.set_platform_needs(request);
        single_host(&template.plan)?;
        template.set_protection(request)?;
        template
            .notes
            .extend(dropped_settings(&workload.first, &template.plan));
        Ok(template)
    }

    /// The same option without targets, default CPU limits and recommended minimums.
    pub fn without_margins(&self, workload: &Workload, request: &Request) -> (Plan, Goal) {
        let (mut plan, source) = (self.plan.clone(), &workload.plan.policy);
        let policy = &mut plan.policy;
        (policy.target, policy.cpu_target) = (None, None);
        policy.vcpu_target = request.vcpus_per_core.or(source.vcpu_target);
        let is_same_platform = plan.platform == workload.plan.platform;
        policy.reserved_cores = request
            .reserved_cores
            .or(source.reserved_cores.filter(|_| is_same_platform));
        (
            plan,
            Goal {
                has_margin: false,
                min_hosts: None,
                ..self.goal.clone()
            },
        )
    }

    fn show(&mut self, label: &'static str, value: impl Display, source: &str) {
        self.parameters.push(Parameter {
            label,
            value: value.to_string(),
            source: source.to_owned(),
        });
    }

    /// Shows a setting whose default is that of any plan.
    fn show_setting<T>(
        &mut self,
        label: &'static str,
        value: impl Display,
        setting: Setting<T>,
        is_requested: bool,
    ) {
        let source = match setting.origin {
            Origin::Default {
                source,
                verified: false,
            } if !source.contains("assum") => format!("Not verified: {source}"),
            Origin::Default { source, .. } => capitalised(source),
            Origin::Pinned if is_requested => REQUESTED.to_owned(),
            Origin::Pinned => FROM_PLAN.to_owned(),
        };
        self.show(label, value, &source);
    }

    fn choose<T: Display>(
        &mut self,
        label: &'static str,
        requested: Option<T>,
        own: Option<T>,
        default: Sourced<T>,
    ) -> T {
        let (value, source) = first_of(requested, own, default);
        self.show(label, &value, source);
        value
    }

    fn set_storage(&mut self, request: &Request, details: HostDetails) -> Result<(), Problem> {
        let (facts, present) = (self.plan.platform_facts(), self.plan.storage_kind());
        let has_layout = details.drives.is_some() || request.protection.is_some();
        let wants_drives = request.is_hyperconverged || has_layout;
        let distributed = [present]
            .into_iter()
            .chain(STORAGE_KINDS.iter().copied())
            .find(|kind| facts.storages.contains(kind));
        let requested = request.storage.or(distributed.filter(|_| wants_drives));
        let default = facts
            .implied_storage
            .map_or((StorageKind::External, "Assumption"), |implied| {
                (implied.value, "Part of the platform")
            });
        let (kind, source) = first_of(requested, self.plan.storage.kind, default);
        if !facts.has_storage(kind) {
            return Err(impossible(
                format!(
                    "{} does not support the storage type {}.",
                    facts.name,
                    kind.word().label
                ),
                "Choose another type, or “hyperconverged” for each platform's own.",
            ));
        }
        self.show("Storage", kind.word().label, source);
        let storage = &mut self.plan.storage;
        if kind != present && present != StorageKind::NotTold {
            *storage = portable(storage);
        }
        storage.kind = requested.or(storage.kind);
        if !kind.is_on_hosts() {
            (
                storage.drives,
                storage.drive_size,
                storage.raw,
                storage.protection,
            ) = (None, None, None, None);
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
        storage.drive_size = storage.drives.and(storage.drive_size);
        storage.protection = request.protection.or(storage.protection);
        let drives = match (
            storage.drives,
            storage.drive_size,
            specified_raw(&self.plan),
        ) {
            (Some(count), Some(size), _) => format!("{count} × {size}"),
            (_, _, Some(raw)) => format!("{raw} in total"),
            (Some(count), ..) => count.to_string(),
            _ => return Ok(()),
        };
        self.show(
            "Drives per host",
            drives,
            if details.drives.is_some() {
                REQUESTED
            } else {
                FROM_PLAN
            },
        );
        Ok(())
    }

    fn set_protection(&mut self, request: &Request) -> Result<(), Problem> {
        let own = self.plan.storage.protection;
        if self.plan.storage_kind().is_on_hosts()
            && choose_protection(&mut self.plan, request.protection.is_some())?
            && let Some(new) = self.plan.storage.protection
        {
            let old = own.map_or("the default", |own| own.word().phrase);
            self.notes.push(format!(
                "The failure target needs {} instead of {old}.",
                new.word().phrase
            ));
        }
        Ok(())
    }

    fn set_disk_space(&mut self, request: &Request) {
        let own = self.plan.storage.clone();
        let storage = &mut self.plan.storage;
        storage.data_reduction = request.data_reduction.or(own.data_reduction);
        storage.fill = request.storage_target.or(own.fill);
        if counted_space(&self.plan, &self.plan.vms).is_none() {
            return self
                .notes
                .push("Disk space is not sized, because no VM has a disk size.".to_owned());
        }
        let has_usage = self.plan.vms.iter().any(|vm| vm.disk_used.is_some());
        match first_of(
            request.count_provisioned,
            own.count_provisioned,
            (false, "Assumption: thin provisioning"),
        ) {
            (true, source) => self.show("Disk space", "Provisioned", source),
            (false, source) if has_usage => self.show("Disk space", "Used, where known", source),
            (false, _) => self.show("Disk space", "Provisioned", "The used space is not known"),
        }
        let (reduction, source) = first_of(
            request.data_reduction,
            own.data_reduction,
            (Percent::HUNDRED, "Assumption: none"),
        );
        self.show(
            "Data reduction",
            format!("{}:1", significant(reduction.factor())),
            source,
        );
        let fill = PoolInForce::of(&self.plan, &self.plan.storage.first_pool()).fill;
        self.show_setting(
            "Storage target",
            fill.value,
            fill,
            request.storage_target.is_some(),
        );
    }

    fn set_memory(&mut self, request: &Request) {
        let requested = request.memory_target.or(request.max_utilization);
        self.plan.policy.target = Some(self.choose(
            "Memory target",
            requested,
            self.plan.policy.target,
            defaults::MEMORY_TARGET,
        ));
        let reserve = host_reserve(&self.plan, &self.plan.hosts[0]);
        self.show_setting("Host reserve", reserve.value, reserve, true);
        let policy = PolicyInForce::of(&self.plan);
        match policy.vm_overhead.value {
            VmOverhead::Fixed(memory) => {
                self.show_setting("Overhead per VM", memory, policy.vm_overhead, false)
            }
            VmOverhead::Formula => self.show_setting(
                "Overhead per VM",
                "Platform default",
                policy.vm_overhead,
                false,
            ),
        }
        if policy.memory_reserve.value > Percent::default() {
            let free = policy.memory_reserve;
            self.show_setting(
                "Memory kept free on each host",
                free.value,
                free,
                request.max_utilization.is_some(),
            );
        }
        if policy.memory_overcommit.value != Percent::HUNDRED {
            self.show_setting(
                "Memory overcommit",
                policy.memory_overcommit.value,
                policy.memory_overcommit,
                false,
            );
        }
        if policy.memory_basis.value == MemoryBasis::Consumed {
            self.show("VM memory", "Consumed", FROM_PLAN);
        }
    }

    fn set_cpu(&mut self, request: &Request, details: HostDetails, workload: &Workload) {
        let own = self.plan.policy.clone();
        let present = own.vcpu_target.into_iter().chain(own.vcpus_per_core).min();
        let ratio = self.choose(
            "vCPUs per core",
            request.vcpus_per_core,
            present,
            defaults::VCPUS_PER_CORE,
        );
        self.plan.policy.vcpu_target = Some(ratio);
        self.plan.policy.vcpus_per_core = own.vcpus_per_core.map(|limit| limit.max(ratio));
        let default = defaults::reserved_cores(&self.plan, self.plan.hosts[0].cores);
        let reserved = self.choose(
            "Reserved cores",
            request.reserved_cores,
            own.reserved_cores,
            default,
        );
        self.plan.policy.reserved_cores = Some(reserved);
        let has_load = own.cpu_load.is_some();
        let has_reservations = self.plan.vms.iter().any(|vm| vm.cpu_reservation.mhz() > 0);
        if has_load || has_reservations || details.clock.is_some() {
            let present = workload
                .first
                .hosts
                .iter()
                .map(|host| host.clock)
                .filter(|clock| clock.mhz() > 0)
                .min();
            let default = present.map_or((self.plan.hosts[0].clock, "Assumption"), |clock| {
                (clock, "Assumption: as on the slowest present host")
            });
            self.plan.hosts[0].clock = self.choose("Clock speed", details.clock, None, default);
        }
        if has_load || request.cpu_target.is_some() {
            self.plan.policy.cpu_target = Some(self.choose(
                "CPU load target",
                request.cpu_target,
                own.cpu_target,
                defaults::CPU_TARGET,
            ));
        }
    }

    fn set_platform_needs(&mut self, request: &Request) {
        let requested = request
            .min_hosts
            .map(|hosts| (hosts, "You requested this minimum"));
        self.goal.min_hosts = requested.or(defaults::min_hosts(&self.plan));
        if let Some((hosts, source)) = self.goal.min_hosts {
            self.show("Minimum hosts", hosts, source);
        }
        let has_disks = counted_space(&self.plan, &self.plan.vms).is_some();
        if self.plan.platform == PlatformId::AzureLocal
            && !is_excluded(&request.exclude, RESOURCE_BRIDGE)
        {
            let vm = defaults::resource_bridge(has_disks);
            self.show(
                "Resource bridge VM",
                format!("{}, {} vCPUs", vm.memory.assigned(), vm.vcpus),
                "Microsoft's ODIN sizer",
            );
            self.goal.platform_vm = Some(vm);
        }
    }
}

fn first_of<T>(requested: Option<T>, own: Option<T>, default: Sourced<T>) -> Sourced<T> {
    let requested = requested.map(|value| (value, REQUESTED));
    requested
        .or(own.map(|value| (value, FROM_PLAN)))
        .unwrap_or(default)
}

/// The storage settings that apply to any type of storage.
fn portable(storage: &SharedStorage) -> SharedStorage {
    SharedStorage {
        count_provisioned: storage.count_provisioned,
        ..SharedStorage::default()
    }
}

/// The plan on a platform, without the settings that are specific to another one.
fn on_platform(source: &Plan, key: &str) -> Plan {
    let mut plan = source.clone();
    plan.set_platform_key(key);
    if plan.platform == source.platform {
        plan.platform_version = plan.platform_version.or(source.platform_version);
    } else {
        (
            plan.policy.scheduler,
            plan.policy.manager,
            plan.policy.reserved_cores,
        ) = (None, None, None);
        (plan.network, plan.costs.core_year) = (Default::default(), None);
    }
    let is_supported = |kind: StorageKind| plan.platform_facts().storages.contains(&kind);
    if plan.platform != source.platform && !plan.storage.kind.is_some_and(is_supported) {
        plan.storage = portable(&plan.storage);
    }
    if !plan.platform.overcommits_memory() {
        (plan.policy.memory_overcommit, plan.policy.memory_basis) = (None, None);
    }
    plan
}
