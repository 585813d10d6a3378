//! Builds a plan from the fields of a plan file.
//!
//! Only contradictions in the file are rejected here. Plan validation checks the values, for plans from every
//! source.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::{
    Assumable, Disk, HostGroup, ImportNote, InventoryDate, PlacementRule, Plan, Pool, Ports,
    Service, SizingOption, SoftwareAge, VmGroup, VmOverhead,
};
use headroom_model::settings::HasSettings;
use headroom_model::settings::choices::Choice;
use headroom_model::settings::fields::Field;
use headroom_model::settings::value::{Kind, Value};
use headroom_model::units::{BitRate, DiskSpace, Memory, excerpt};
use serde::Serialize;
use serde_json::Value as Json;

use super::number::to_base_units;
use super::{fields, platform};

/// Converts a parsed plan file of any version into a plan. Its notes and its assumed values follow.
pub(super) fn build_plan(mut document: fields::Document) -> Result<Plan, Problem> {
    let mut plan = Plan::empty(&document.name, platform::platform(&document.platform)?);
    if let Some(key) = &document.platform_version {
        // A distribution of KubeVirt needs no `policy.manager`.
        let version = platform::version(&document.platform, key)?;
        (plan.platform, plan.platform_version) = (version.base(), Some(version));
    }
    plan.inventory_date = document.inventory_date.as_deref().map(inventory_date).transpose()?;
    plan.edited_hosts = std::mem::take(&mut document.edited_hosts);
    plan.edited_vms = std::mem::take(&mut document.edited_vms);
    plan.datacenter = document.datacenter.take().filter(|name| !name.is_empty());
    plan.read_as = std::mem::take(&mut document.read_as);
    plan.sizing_options =
        document.sizing_options.drain(..).map(|text| SizingOption::parse(&text)).collect();
    let fields::Decision { choice, title, note } = std::mem::take(&mut document.decision);
    let [choice, title, note] = [choice, title, note].map(Option::unwrap_or_default);
    plan.decision = headroom_model::model::Decision { choice, title, note };
    for input in std::mem::take(&mut document.report) {
        let (name, value) = input.split_once('=').unwrap_or((&input, ""));
        plan.report.push((name.to_owned(), value.to_owned()));
    }
    plan.imported_name = document.imported_name.take().filter(|name| !name.is_empty());
    for age in std::mem::take(&mut document.software_ages) {
        if !age.hosts.is_empty() {
            plan.software_ages
                .push(SoftwareAge { newer_versions: age.newer_versions.0, hosts: age.hosts });
        }
    }
    let has_clocks = document.hosts.iter().all(|host| !host.clock_mhz.is_omitted);
    let hosts = std::mem::take(&mut document.hosts).into_iter();
    plan.hosts = hosts.map(|host| apply_settings(host, HostGroup::plain())).collect();
    for (index, vm) in std::mem::take(&mut document.vms).into_iter().enumerate() {
        check_memory(index, &vm)?;
        plan.vms.push(apply_settings(vm, VmGroup::plain()));
    }
    let pools = std::mem::take(&mut document.pools).into_iter();
    plan.pools = pools.map(|pool| apply_settings(pool, Pool::plain())).collect();
    let services = std::mem::take(&mut document.services).into_iter();
    plan.services = services.map(|service| apply_settings(service, Service::plain())).collect();
    let rules = std::mem::take(&mut document.rules).into_iter();
    plan.rules = rules.map(|rule| apply_settings(rule, PlacementRule::plain())).collect();
    let notes = std::mem::take(&mut document.import_notes).into_iter();
    plan.import_notes = notes.map(|note| apply_settings(note, ImportNote::plain())).collect();
    let pacemaker = document.pacemaker.take().map(super::pacemaker::read);
    plan.pacemaker = pacemaker.transpose()?.map(Box::new);
    let by_formula = document.policy.vm_overhead.is_some();
    if by_formula && document.policy.vm_overhead_mib.is_some() {
        return Err(Problem::error(
            code::CONTRADICTING_FIELDS,
            Place::Field("policy.vmOverheadMib"),
            "The policy has both “vmOverhead” and “vmOverheadMib”.".to_owned(),
            "Use either “vmOverhead” for the platform's formula, or “vmOverheadMib” for a fixed amount.",
        ));
    }
    plan.policy.vm_overhead = by_formula.then_some(VmOverhead::Formula);
    let mut plan = apply_settings(document, plan);
    if has_clocks {
        plan.confirm_clock();
    }
    Ok(plan)
}

fn inventory_date(text: &str) -> Result<InventoryDate, Problem> {
    InventoryDate::parse(text).ok_or_else(|| {
        Problem::error(
            code::UNREADABLE_DOCUMENT,
            Place::Text,
            format!("The plan file's “inventoryDate” is “{}”, which is not a date.", excerpt(text)),
            "Write it as 2026-12-03 or 2026-12-03T14:05:00Z.",
        )
    })
}

/// Marks the fields that still have their assumed value.
pub(super) fn mark_assumed(plan: &mut Plan, assumed: &fields::Assumed) {
    // Earlier releases wrote the key of the base platform for a cluster manager.
    let base = plan.platform.is_managed_kvm().then(|| platform::platform_key(plan.platform));
    if assumed
        .platform
        .as_deref()
        .is_some_and(|key| key == plan.platform_key() || Some(key) == base)
    {
        plan.assume(Assumable::Platform);
    }
    for reserve in assumed.reserve_mib.iter().map(|kib| Memory::from_kib(kib.0)) {
        if plan.hosts.iter().any(|host| host.reserve == Some(reserve)) {
            plan.assume_reserve(reserve);
        }
    }
    let (json, mut values) = (serde_json::to_value(assumed).unwrap_or_default(), Plan::plain());
    for field in Plan::fields() {
        let Some(assumable) = Assumable::from_path(field.path) else { continue };
        apply_field(field, &json[super::from_plan::last_segment(field.path)], &mut values);
        match assumable.value(&values) {
            None => {}
            value if value == assumable.value(plan) => plan.assume(assumable),
            Some(_) => plan.confirm(assumable),
        }
    }
}

/// Checks that a VM group has exactly one of fixed and dynamic memory.
fn check_memory(index: usize, group: &fields::Vm) -> Result<(), Problem> {
    let has_fixed_memory = group.memory_mib.is_some();
    if has_fixed_memory != group.dynamic_memory.is_some() {
        return Ok(());
    }
    Err(Problem::error(
        code::CONTRADICTING_FIELDS,
        Place::Vm(index, "vms[].memoryMib"),
        format!(
            "The VM “{}” has {}.",
            excerpt(&group.name),
            if has_fixed_memory {
                "both “memoryMib” and “dynamicMemory”"
            } else {
                "neither “memoryMib” nor “dynamicMemory”"
            }
        ),
        "Use either “memoryMib” for a fixed amount, or “dynamicMemory” for a range.",
    ))
}

/// Copies the settings in `part`, which is a document or one of its groups, into `target`.
fn apply_settings<T: HasSettings>(part: impl Serialize, mut target: T) -> T {
    // Values that came from JSON always serialize.
    let part = serde_json::to_value(part).unwrap_or_default();
    for field in T::fields() {
        let path = field.path.strip_prefix(T::PREFIX).unwrap_or(field.path);
        let json = path.split('.').try_fold(&part, |part, name| part.get(name));
        if let Some(json) = json {
            apply_field(field, json, &mut target);
        }
    }
    target
}

/// Converts a JSON value to the field's type, and sets the field in `target`.
fn apply_field<T>(field: &Field<T>, json: &Json, target: &mut T) {
    // `Value` borrows its lists, so they must outlive the match.
    let names: Vec<String>;
    let disks: Vec<Disk>;
    let ports: Vec<Ports>;
    let value = match json {
        Json::Null => return,
        Json::Bool(is_set) => Value::Number((*is_set).into()),
        Json::Number(number) => Value::Number(to_base_units(number, field.kind.scale())),
        Json::String(text) => match field.kind {
            Kind::Choice(keywords) => {
                let index = keywords.iter().position(|keyword| keyword.key == text);
                index.map_or(Value::None, |index| Value::Number(index as u64))
            }
            // The string is the field's keyword for no value, such as the location `elsewhere`.
            _ if !field.none[0].is_empty() => Value::None,
            _ => Value::Text(text),
        },
        Json::Array(items) if field.kind == Kind::Disks => {
            disks = items.iter().map(read_disk).collect();
            Value::Disks(&disks)
        }
        Json::Array(items) if field.kind == Kind::Ports => {
            ports = items.iter().map(read_ports).collect();
            Value::Ports(&ports)
        }
        Json::Array(items) => {
            let items = items.iter().filter_map(Json::as_str);
            names = items.map(str::to_owned).collect();
            Value::Names(&names)
        }
        // The only setting that is an object is a location, `{"faultDomain": name}`.
        Json::Object(location) => {
            let name = location.values().find_map(Json::as_str);
            Value::Text(name.unwrap_or_default())
        }
    };
    field.enter(target, Some(value));
}

fn read_ports(json: &Json) -> Ports {
    let amount = |name: &str, kind: Kind| match json.get(name) {
        Some(Json::Number(number)) => Some(to_base_units(number, kind.scale())),
        _ => None,
    };
    let is_set = |name: &str| json.get(name) == Some(&Json::Bool(true));
    let roles = json.get("roles").and_then(Json::as_array).into_iter();
    let roles = roles.flatten().filter_map(Json::as_str);
    let team = json.get("team").and_then(Json::as_str);
    let count = amount("count", Kind::Whole).unwrap_or_default();
    Ports {
        roles: roles.filter_map(Choice::of_key).collect(),
        count: u32::try_from(count).unwrap_or(u32::MAX),
        speed: amount("gigabitsPerSecond", Kind::BitRate).map(BitRate::from_bits_per_second),
        team: team.and_then(Choice::of_key),
        has_rdma: is_set("rdma"),
        has_sr_iov: is_set("srIov"),
    }
}

fn read_disk(json: &Json) -> Disk {
    let space = |name: &str| {
        let Json::Number(number) = json.get(name)? else {
            return None;
        };
        Some(DiskSpace::from_bytes(to_base_units(number, Kind::Drive.scale())))
    };
    let pool = json.get("pool").and_then(Json::as_str);
    Disk {
        pool: pool.unwrap_or_default().to_owned(),
        size: space("provisionedGigabytes").unwrap_or_default(),
        used: space("usedGigabytes"),
    }
}
