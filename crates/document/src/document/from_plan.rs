//! Writes a plan as a plan file, in the order in which its settings are defined.
//!
//! Unspecified values, and those that every new group has, are omitted.

use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};

use super::fields::FORMAT;
use super::number::scaled;
use crate::model::pacemaker::Configuration;
use crate::model::{
    Disk, HostGroup, ImportNote, PlacementRule, Plan, Pool, PortRole, Ports, Service, VmGroup,
};
use crate::settings::HasSettings;
use crate::settings::choices::Choice;
use crate::settings::fields::Field;
use crate::settings::value::{Kind, Value};
use crate::units::{BitRate, DiskSpace};

/// The plan as a document of the oldest version that has all its fields.
pub(super) struct Document<'a>(pub &'a Plan);

/// The value at a path of a document.
#[derive(Clone, Copy)]
enum Entry<'a> {
    Text(&'a str),
    Value(Kind, Value<'a>),
    FaultDomain(&'a str),
    Hosts(&'a [HostGroup]),
    Vms(&'a [VmGroup]),
    Pools(&'a [Pool]),
    Services(&'a [Service]),
    Rules(&'a [PlacementRule]),
    ImportNotes(&'a [ImportNote]),
    Pacemaker(&'a Configuration),
    Roles(&'a [PortRole]),
}

type Entries<'a> = Vec<(&'static str, Entry<'a>)>;

/// An object, as the entries that share a path prefix, and the length of that prefix.
struct Object<'a>(&'a [(&'static str, Entry<'a>)], usize);

impl Serialize for Document<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let plan = self.0;
        let version = newest(plan).map_or(1, |(_, version)| version);
        let mut entries = vec![
            ("format", Entry::Text(FORMAT)),
            (
                "version",
                Entry::Value(Kind::Whole, Value::Number(version.into())),
            ),
            ("name", Entry::Text(&plan.name)),
            ("platform", Entry::Text(plan.platform_facts().key)),
            (
                "platformVersion",
                Entry::Text(plan.effective_version().map_or("", |version| version.key())),
            ),
            ("hosts", Entry::Hosts(&plan.hosts)),
            ("vms", Entry::Vms(&plan.vms)),
            ("pools", Entry::Pools(&plan.pools)),
            ("services", Entry::Services(&plan.services)),
            ("rules", Entry::Rules(&plan.rules)),
            ("importNotes", Entry::ImportNotes(&plan.import_notes)),
        ];
        entries.retain(|(_, entry)| !entry.is_empty());
        entries.extend(settings(plan, &Plan::plain()));
        let pacemaker = plan.pacemaker.as_deref().map(Entry::Pacemaker);
        entries.extend(pacemaker.map(|entry| ("pacemaker", entry)));
        Object(&entries, 0).serialize(serializer)
    }
}

/// The path of the field that needs the newest file version, and that version. `None` if version 1 is enough.
pub(super) fn newest(plan: &Plan) -> Option<(&'static str, u32)> {
    fn newer<Of: HasSettings>(all: &[Of]) -> impl Iterator<Item = (&'static str, u32)> {
        let plain = Of::plain();
        let may_be = |field: &&Field<Of>| {
            let mut options = field.kind.words().iter();
            field.since > 1 || options.any(|option| option.since > 1)
        };
        Of::fields().filter(may_be).filter_map(move |field| {
            let said = all.iter().filter_map(|of| entry(field, of, &plain));
            let versions = said.map(|(_, entry)| match entry {
                Entry::Value(kind, Value::Number(at)) => field.since.max(kind.word(at).since),
                _ => field.since,
            });
            versions.max().map(|version| (field.path, version))
        })
    }
    let all = std::iter::once(("platform", plan.platform_facts().since));
    let all = all.chain(newer(std::slice::from_ref(plan)));
    let all = all.chain(newer(&plan.hosts)).chain(newer(&plan.vms));
    let all = all.chain(newer(&plan.pools)).chain(newer(&plan.services));
    let all = all
        .chain(newer(&plan.rules))
        .chain(newer(&plan.import_notes))
        .chain(plan.effective_version().map(|_| ("platformVersion", 4)))
        .chain(plan.pacemaker.iter().map(|_| ("pacemaker", 4)));
    all.reduce(|first, other| if other.1 > first.1 { other } else { first })
        .filter(|(_, version)| *version > 1)
}

/// The entries for the settings of a plan or group. Values equal to those of `plain` are omitted.
fn settings<'a, Of: HasSettings>(of: &'a Of, plain: &Of) -> Entries<'a> {
    Of::fields()
        .filter_map(|field| entry(field, of, plain))
        .collect()
}

fn entry<'a, Of>(field: &Field<Of>, of: &'a Of, plain: &Of) -> Option<(&'static str, Entry<'a>)> {
    let value = field.entered(of)?;
    if !field.is_required && field.entered(plain) == Some(value) {
        return None;
    }
    Some(match (field.path, value) {
        ("policy.vmOverheadMib", Value::None) => ("policy.vmOverhead", Entry::Text("formula")),
        (path @ ("policy.witnessPlace" | "storage.place" | "pools[].place"), Value::Text(name)) => {
            (path, Entry::FaultDomain(name))
        }
        (path, Value::None) => (path, Entry::Text(field.none[0])),
        (path, value) => (path, Entry::Value(field.kind, value)),
    })
}

/// The object of a group, or of something else in a list.
struct Group<'a>(Entries<'a>, usize);

impl Serialize for Group<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Object(&self.0, self.1).serialize(serializer)
    }
}

/// The object of a disk.
fn disk(disk: &Disk) -> Group<'_> {
    let space = |space: DiskSpace| Entry::Value(Kind::Drive, Value::Number(space.bytes()));
    let pool = Some(Entry::Text(&disk.pool)).filter(|pool| !pool.is_empty());
    let entries = [
        ("pool", pool),
        ("provisionedGigabytes", Some(space(disk.size))),
        ("usedGigabytes", disk.used.map(space)),
    ];
    let said = entries.into_iter();
    Group(
        said.filter_map(|(name, entry)| Some((name, entry?)))
            .collect(),
        0,
    )
}

/// The object of some network ports.
fn ports(ports: &Ports) -> Group<'_> {
    let speed =
        |speed: BitRate| Entry::Value(Kind::BitRate, Value::Number(speed.bits_per_second()));
    let yes = |is_so: bool| is_so.then_some(Entry::Value(Kind::YesNo, Value::Number(1)));
    let roles = Some(Entry::Roles(&ports.roles)).filter(|_| !ports.roles.is_empty());
    let count = Entry::Value(Kind::Whole, Value::Number(ports.count.into()));
    let entries = [
        ("roles", roles),
        ("count", Some(count)),
        ("gigabitsPerSecond", ports.speed.map(speed)),
        ("team", ports.team.map(|team| Entry::Text(team.word().key))),
        ("rdma", yes(ports.has_rdma)),
        ("srIov", yes(ports.has_sr_iov)),
    ];
    let said = entries.into_iter();
    Group(
        said.filter_map(|(name, entry)| Some((name, entry?)))
            .collect(),
        0,
    )
}

/// The objects of groups.
fn groups<S: Serializer, Of: HasSettings>(groups: &[Of], serializer: S) -> Result<S::Ok, S::Error> {
    let plain = Of::plain();
    let groups = groups.iter().map(|group| settings(group, &plain));
    serializer.collect_seq(groups.map(|entries| Group(entries, Of::PREFIX.len())))
}

impl Serialize for Object<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Object(entries, begin) = *self;
        let rest = |path: &'static str| path.get(begin..).unwrap_or_default();
        let name = |path| rest(path).split('.').next().unwrap_or_default();
        let mut map = serializer.serialize_map(None)?;
        for inside in entries.chunk_by(|one, other| name(one.0) == name(other.0)) {
            let name = name(inside[0].0);
            match inside {
                [(path, entry)] if rest(path) == name => map.serialize_entry(name, entry)?,
                _ => map.serialize_entry(name, &Object(inside, begin + name.len() + 1))?,
            }
        }
        map.end()
    }
}

impl Entry<'_> {
    fn is_empty(&self) -> bool {
        match self {
            Entry::Text(text) => text.is_empty(),
            Entry::Hosts(hosts) => hosts.is_empty(),
            Entry::Vms(vms) => vms.is_empty(),
            Entry::Pools(pools) => pools.is_empty(),
            Entry::Services(services) => services.is_empty(),
            Entry::Rules(rules) => rules.is_empty(),
            Entry::ImportNotes(notes) => notes.is_empty(),
            Entry::Value(..) | Entry::FaultDomain(_) | Entry::Roles(_) | Entry::Pacemaker(_) => {
                false
            }
        }
    }
}

impl Serialize for Entry<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match *self {
            Entry::Text(text) | Entry::Value(_, Value::Text(text)) => {
                serializer.serialize_str(text)
            }
            Entry::Value(_, Value::Names(names)) => serializer.collect_seq(names),
            Entry::Value(_, Value::Disks(disks)) => serializer.collect_seq(disks.iter().map(disk)),
            Entry::Value(_, Value::Ports(all)) => serializer.collect_seq(all.iter().map(ports)),
            Entry::Roles(roles) => serializer.collect_seq(roles.iter().map(|role| role.word().key)),
            Entry::Value(_, Value::None) => serializer.serialize_none(),
            Entry::Value(Kind::YesNo, Value::Number(yes)) => serializer.serialize_bool(yes == 1),
            Entry::Value(kind @ Kind::Choice(_), Value::Number(place)) => {
                serializer.serialize_str(kind.word(place).key)
            }
            Entry::Value(kind, Value::Number(amount)) => scaled(amount, kind.scale(), serializer),
            Entry::FaultDomain(name) => serializer.collect_map([("faultDomain", name)]),
            Entry::Hosts(hosts) => groups(hosts, serializer),
            Entry::Vms(vms) => groups(vms, serializer),
            Entry::Pools(pools) => groups(pools, serializer),
            Entry::Services(services) => groups(services, serializer),
            Entry::Rules(rules) => groups(rules, serializer),
            Entry::ImportNotes(notes) => groups(notes, serializer),
            Entry::Pacemaker(configuration) => {
                super::pacemaker::Pacemaker::from(configuration.clone()).serialize(serializer)
            }
        }
    }
}
