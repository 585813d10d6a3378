//! Builds a plan from the fields of a plan file.
//!
//! Only contradictions in the file are rejected here. Plan validation checks the values, for plans from every
//! source.

use serde::Serialize;
use serde_json::Value as Json;

use super::fields;
use super::number::smallest;
use crate::base::problem::{Place, Problem};
use crate::code;
use crate::model::{
    Disk, HostGroup, ImportNote, PlacementRule, Plan, PlatformId, PlatformVersion, Pool, Ports,
    Service, VmGroup, VmOverhead,
};
use crate::settings::HasSettings;
use crate::settings::choices::Choice;
use crate::settings::fields::Field;
use crate::settings::value::{Kind, Value};
use crate::units::{BitRate, DiskSpace, shown};

/// The plan that a document of the newest version describes.
pub(super) fn plan(mut document: fields::Document) -> Result<Plan, Problem> {
    let mut plan = Plan::empty(&document.name, platform(&document.platform)?);
    if let Some(key) = &document.platform_version {
        plan.platform_version = Some(platform_version(plan.platform, key)?);
    }
    let hosts = std::mem::take(&mut document.hosts).into_iter();
    plan.hosts = hosts.map(|host| read(host, HostGroup::plain())).collect();
    for (index, vm) in std::mem::take(&mut document.vms).into_iter().enumerate() {
        check_memory(index, &vm)?;
        plan.vms.push(read(vm, VmGroup::plain()));
    }
    let pools = std::mem::take(&mut document.pools).into_iter();
    plan.pools = pools.map(|pool| read(pool, Pool::plain())).collect();
    let services = std::mem::take(&mut document.services).into_iter();
    plan.services = services
        .map(|service| read(service, Service::plain()))
        .collect();
    let rules = std::mem::take(&mut document.rules).into_iter();
    plan.rules = rules
        .map(|rule| read(rule, PlacementRule::plain()))
        .collect();
    let notes = std::mem::take(&mut document.import_notes).into_iter();
    plan.import_notes = notes.map(|note| read(note, ImportNote::plain())).collect();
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
    Ok(read(document, plan))
}

/// The platform with this key.
pub fn platform(key: &str) -> Result<PlatformId, Problem> {
    PlatformId::from_key(key).ok_or_else(|| {
        let known: Vec<&str> = PlatformId::all().map(|id| id.facts().key).collect();
        Problem::error(
            code::UNKNOWN_PLATFORM,
            Place::Field("platform"),
            format!("The platform “{}” is unknown.", shown(key)),
            &format!("Use one of: {}.", known.join(", ")),
        )
    })
}

fn platform_version(platform: PlatformId, key: &str) -> Result<PlatformVersion, Problem> {
    platform
        .versions()
        .find(|version| version.key() == key)
        .ok_or_else(|| {
            let known: Vec<&str> = platform.versions().map(PlatformVersion::key).collect();
            let action = match known.as_slice() {
                [] => "Remove “platformVersion”.".to_owned(),
                _ => format!("Remove it, or use one of: {}.", known.join(", ")),
            };
            let cause = format!(
                "The platform “{}” has no version “{}”.",
                platform.facts().key,
                shown(key)
            );
            Problem::error(
                code::UNKNOWN_PLATFORM,
                Place::Field("platformVersion"),
                cause,
                &action,
            )
        })
}

fn check_memory(index: usize, group: &fields::Vm) -> Result<(), Problem> {
    let has_both = group.memory_mib.is_some();
    if has_both != group.dynamic_memory.is_some() {
        return Ok(());
    }
    Err(Problem::error(
        code::CONTRADICTING_FIELDS,
        Place::Vm(index, "vms[].memoryMib"),
        format!(
            "The VM “{}” has {}.",
            shown(&group.name),
            if has_both {
                "both “memoryMib” and “dynamicMemory”"
            } else {
                "neither “memoryMib” nor “dynamicMemory”"
            }
        ),
        "Use either “memoryMib” for a fixed amount, or “dynamicMemory” for a range.",
    ))
}

/// Applies every setting in a document, or in one group's part of it.
fn read<Of: HasSettings>(part: impl Serialize, mut of: Of) -> Of {
    // Values that came from JSON always serialize.
    let part = serde_json::to_value(part).unwrap_or_default();
    for field in Of::fields() {
        let path = field.path.strip_prefix(Of::PREFIX).unwrap_or(field.path);
        let found = path.split('.').try_fold(&part, |part, name| part.get(name));
        if let Some(found) = found {
            enter(field, found, &mut of);
        }
    }
    of
}

fn enter<Of>(field: &Field<Of>, found: &Json, of: &mut Of) {
    let names: Vec<String>;
    let disks: Vec<Disk>;
    let ports: Vec<Ports>;
    let value = match found {
        Json::Null => return,
        Json::Bool(is_so) => Value::Number((*is_so).into()),
        Json::Number(number) => Value::Number(smallest(number, field.kind.scale())),
        Json::String(text) => match field.kind {
            Kind::Choice(words) => {
                let place = words.iter().position(|word| word.key == text);
                place.map_or(Value::None, |place| Value::Number(place as u64))
            }
            // The location is `elsewhere`.
            _ if !field.none[0].is_empty() => Value::None,
            _ => Value::Text(text),
        },
        Json::Array(all) if field.kind == Kind::Disks => {
            disks = all.iter().map(disk).collect();
            Value::Disks(&disks)
        }
        Json::Array(all) if field.kind == Kind::Ports => {
            ports = all.iter().map(some_ports).collect();
            Value::Ports(&ports)
        }
        Json::Array(all) => {
            let all = all.iter().filter_map(Json::as_str);
            names = all.map(str::to_owned).collect();
            Value::Names(&names)
        }
        // The location is a fault domain.
        Json::Object(place) => {
            let name = place.values().find_map(Json::as_str);
            Value::Text(name.unwrap_or_default())
        }
    };
    field.enter(of, Some(value));
}

fn some_ports(found: &Json) -> Ports {
    let amount = |name: &str, kind: Kind| match found.get(name) {
        Some(Json::Number(number)) => Some(smallest(number, kind.scale())),
        _ => None,
    };
    let is_so = |name: &str| found.get(name) == Some(&Json::Bool(true));
    let roles = found.get("roles").and_then(Json::as_array).into_iter();
    let roles = roles.flatten().filter_map(Json::as_str);
    let team = found.get("team").and_then(Json::as_str);
    let count = amount("count", Kind::Whole).unwrap_or_default();
    Ports {
        roles: roles.filter_map(Choice::of_key).collect(),
        count: u32::try_from(count).unwrap_or(u32::MAX),
        speed: amount("gigabitsPerSecond", Kind::BitRate).map(BitRate::from_bits_per_second),
        team: team.and_then(Choice::of_key),
        has_rdma: is_so("rdma"),
        has_sr_iov: is_so("srIov"),
    }
}

fn disk(found: &Json) -> Disk {
    let space = |name: &str| {
        let Json::Number(number) = found.get(name)? else {
            return None;
        };
        Some(DiskSpace::from_bytes(smallest(number, Kind::Drive.scale())))
    };
    let pool = found.get("pool").and_then(Json::as_str);
    Disk {
        pool: pool.unwrap_or_default().to_owned(),
        size: space("provisionedGigabytes").unwrap_or_default(),
        used: space("usedGigabytes"),
    }
}
