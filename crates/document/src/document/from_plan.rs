//! Writes a plan as a plan file, in the order in which its settings are defined.
//!
//! Unspecified values, and those that equal the defaults of a new group, are omitted.
//!
//! The plan first becomes a flat list of entries with dotted paths, which `Object` then nests.
//! Settings of the same JSON object must be adjacent in that list, or its key would be written
//! twice. `since` is the file version that introduced a field or an option, and `plain()` is a
//! value with nothing specified.

use headroom_model::model::pacemaker::Configuration;
use headroom_model::model::{
    Assumable, Disk, HostGroup, ImportNote, PlacementRule, Plan, Pool, PortRole, Ports, Service,
    SoftwareAge, VmGroup,
};
use headroom_model::settings::HasSettings;
use headroom_model::settings::choices::Choice;
use headroom_model::settings::fields::Field;
use headroom_model::settings::value::{Kind, Value};
use headroom_model::units::{BitRate, DiskSpace, Megahertz, Memory};
use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};

use super::fields::FORMAT;
use super::number::serialize_scaled;

/// The plan as a document of the oldest version that has all its fields.
pub(super) struct Document<'a>(pub &'a Plan);

/// The value at a path of a document.
#[derive(Clone, Copy)]
enum Entry<'a> {
    Text(&'a str),
    Value(Kind, Value<'a>),
    FaultDomain(&'a str),
    /// The hosts of this plan.
    Hosts(&'a Plan),
    Vms(&'a [VmGroup]),
    Pools(&'a [Pool]),
    Services(&'a [Service]),
    Rules(&'a [PlacementRule]),
    ImportNotes(&'a [ImportNote]),
    SoftwareAges(&'a [SoftwareAge]),
    Pacemaker(&'a Configuration),
    Roles(&'a [PortRole]),
    Amounts(&'a [Memory]),
    Object(&'a [(&'static str, Entry<'a>)]),
}

/// Values with their dotted paths, such as `policy.tolerate`.
type Entries<'a> = Vec<(&'static str, Entry<'a>)>;

/// A JSON object, given as the entries that share a path prefix and the length of that prefix.
/// Adjacent entries with the same next path segment become a nested object.
struct Object<'a>(&'a [(&'static str, Entry<'a>)], usize);

impl Serialize for Document<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (plan, notes) = (self.0, super::notes::to_write(self.0));
        let reserves = plan.assumed_reserves();
        let assumed = assumed_entries(plan, &reserves);
        let marks = (!assumed.is_empty()).then(|| assumed_version(plan));
        let versions = newest_field(plan, &notes).into_iter().chain(marks);
        let version = versions.map(|(_, version)| version).max().unwrap_or(1);
        let date = plan.inventory_date.map(|date| date.to_string()).unwrap_or_default();
        let mut entries = vec![
            ("format", Entry::Text(FORMAT)),
            ("version", Entry::Value(Kind::Whole, Value::Number(version.into()))),
            ("name", Entry::Text(&plan.name)),
            ("platform", Entry::Text(super::platform_key(plan.platform))),
            (
                "platformVersion",
                Entry::Text(plan.effective_version().map_or("", |version| version.key())),
            ),
            ("inventoryDate", Entry::Text(&date)),
            ("datacenter", Entry::Text(plan.datacenter.as_deref().unwrap_or_default())),
            ("importedName", Entry::Text(plan.imported_name.as_deref().unwrap_or_default())),
            ("hosts", Entry::Hosts(plan)),
            ("vms", Entry::Vms(&plan.vms)),
            ("pools", Entry::Pools(&plan.pools)),
            ("services", Entry::Services(&plan.services)),
            ("rules", Entry::Rules(&plan.rules)),
            ("importNotes", Entry::ImportNotes(&notes)),
            ("softwareAges", Entry::SoftwareAges(&plan.software_ages)),
            ("decision.choice", Entry::Text(&plan.decision.choice)),
            ("decision.title", Entry::Text(&plan.decision.title)),
            ("decision.note", Entry::Text(&plan.decision.note)),
        ];
        entries.retain(|(_, entry)| !entry.is_empty());
        entries.extend(
            lists(plan)
                .map(|(path, texts, _)| (path, Entry::Value(Kind::Names, Value::Names(texts)))),
        );
        let options = Vec::from_iter(plan.sizing_options.iter().map(ToString::to_string));
        let report =
            Vec::from_iter(plan.report.iter().map(|(name, value)| format!("{name}={value}")));
        for (path, texts) in [("sizingOptions", &options), ("report", &report)] {
            if !texts.is_empty() {
                entries.push((path, Entry::Value(Kind::Names, Value::Names(texts))));
            }
        }
        let defaults = Plan::plain();
        entries.extend(setting_entries(plan, &defaults));
        let pacemaker = plan.pacemaker.as_deref().map(Entry::Pacemaker);
        entries.extend(pacemaker.map(|entry| ("pacemaker", entry)));
        if !assumed.is_empty() {
            entries.push(("assumed", Entry::Object(&assumed)));
        }
        Object(&entries, 0).serialize(serializer)
    }
}

/// The lists that are no settings and are not empty, with the version that introduced them.
fn lists(plan: &Plan) -> impl Iterator<Item = (&'static str, &[String], u32)> {
    let lists = [
        ("editedHosts", &plan.edited_hosts[..], 10),
        ("editedVms", &plan.edited_vms, 10),
        ("readAs", &plan.read_as, 7),
    ];
    lists.into_iter().filter(|(_, texts, _)| !texts.is_empty())
}

/// The path and the version of the newest member that `assumed` needs.
pub(super) fn assumed_version(plan: &Plan) -> (&'static str, u32) {
    if plan.is_assumed(Assumable::VmsPerHost) { ("assumed.vmsPerHost", 9) } else { ("assumed", 7) }
}

/// The members of `assumed`. Each has the name of its field, without the section.
fn assumed_entries<'a>(plan: &'a Plan, reserves: &'a [Memory]) -> Entries<'a> {
    let is_assumed =
        |path| Assumable::from_path(path).is_some_and(|assumable| plan.is_assumed(assumable));
    let mut entries = Vec::new();
    if is_assumed("platform") {
        entries.push(("platform", Entry::Text(plan.platform_key())));
    }
    if !reserves.is_empty() {
        entries.push(("reserveMib", Entry::Amounts(reserves)));
    }
    for field in Plan::fields().filter(|field| is_assumed(field.path)) {
        let entry = field.entered(plan).map(|value| Entry::Value(field.kind, value));
        entries.extend(entry.map(|entry| (last_segment(field.path), entry)));
    }
    entries
}

/// The name of a field without its section.
pub(super) fn last_segment(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

/// Serializes the hosts. A clock that was entered is written even if it equals the default.
fn hosts<S: Serializer>(plan: &Plan, serializer: S) -> Result<S::Ok, S::Error> {
    let mut defaults = HostGroup::plain();
    let mut with_default = plan.hosts.iter().filter(|host| host.clock == defaults.clock);
    if with_default.any(|host| !plan.is_clock_assumed(host)) {
        defaults.clock = Megahertz::new(u64::MAX);
    }
    let hosts = plan.hosts.iter().map(|host| setting_entries(host, &defaults));
    serializer.collect_seq(hosts.map(|entries| Group(entries, HostGroup::PREFIX.len())))
}

/// The path of the field that needs the newest file version, and that version. `None` if version 1
/// is enough. `notes` are the import notes of the file. See also [`assumed_version`].
pub(super) fn newest_field(plan: &Plan, notes: &[ImportNote]) -> Option<(&'static str, u32)> {
    /// The path and required version of each field in use that may need a version above 1.
    fn field_versions<T: HasSettings>(owners: &[T]) -> impl Iterator<Item = (&'static str, u32)> {
        let defaults = T::plain();
        let may_need_newer_version = |field: &&Field<T>| {
            let mut options = field.kind.options().iter();
            field.since > 1 || options.any(|option| option.since > 1)
        };
        T::fields().filter(may_need_newer_version).filter_map(move |field| {
            let specified = owners.iter().filter_map(|owner| entry(field, owner, &defaults));
            let versions = specified.map(|(_, entry)| match entry {
                // A choice is stored as an index, and its option may be newer than the field.
                Entry::Value(kind, Value::Number(index)) => {
                    field.since.max(kind.option(index).since)
                }
                _ => field.since,
            });
            versions.max().map(|version| (field.path, version))
        })
    }
    let versions = std::iter::once(("platform", plan.platform_facts().since))
        .chain(lists(plan).map(|(path, _, since)| (path, since)))
        .chain(plan.sizing_options.first().map(|_| ("sizingOptions", 7)))
        .chain((!plan.decision.is_empty()).then_some(("decision", 11)))
        .chain(plan.report.first().map(|_| ("report", 11)))
        .chain(plan.imported_name.as_ref().map(|_| ("importedName", 11)))
        .chain(field_versions(std::slice::from_ref(plan)))
        .chain(field_versions(&plan.hosts))
        .chain(field_versions(&plan.vms))
        .chain(field_versions(&plan.pools))
        .chain(field_versions(&plan.services))
        .chain(field_versions(&plan.rules))
        .chain(field_versions(notes))
        .chain(plan.software_ages.first().map(|_| ("softwareAges", 8)))
        .chain(plan.inventory_date.map(|_| ("inventoryDate", 10)))
        .chain(plan.datacenter.as_ref().map(|_| ("datacenter", 10)))
        .chain(plan.effective_version().map(|version| ("platformVersion", version.since())))
        .chain(plan.pacemaker.iter().map(|_| ("pacemaker", 4)));
    // Of equal versions, keep the first field. `max_by_key` would return the last.
    versions
        .reduce(|newest, other| if other.1 > newest.1 { other } else { newest })
        .filter(|(_, version)| *version > 1)
}

/// The entries for the settings of a plan or group. Values equal to those of `defaults` are
/// omitted.
fn setting_entries<'a, T: HasSettings>(owner: &'a T, defaults: &T) -> Entries<'a> {
    T::fields().filter_map(|field| entry(field, owner, defaults)).collect()
}

/// The path and value of one setting. `None` if it is unspecified, or optional and equal to its
/// default.
fn entry<'a, T>(field: &Field<T>, owner: &'a T, defaults: &T) -> Option<(&'static str, Entry<'a>)> {
    let value = field.entered(owner)?;
    if !field.is_required && field.entered(defaults) == Some(value) {
        return None;
    }
    Some(match (field.path, value) {
        // `Value::None` is an explicit choice, not an unspecified value. For the overhead, it
        // selects the formula, which has its own field in the file.
        ("policy.vmOverheadMib", Value::None) => ("policy.vmOverhead", Entry::Text("formula")),
        (path @ ("policy.witnessPlace" | "storage.place" | "pools[].place"), Value::Text(name)) => {
            (path, Entry::FaultDomain(name))
        }
        // `none[0]` is the word that a form shows for this choice.
        (path, Value::None) => (path, Entry::Text(field.none[0])),
        (path, value) => (path, Entry::Value(field.kind, value)),
    })
}

/// An array element, such as a host group or a disk. Like [`Object`], but owns its entries.
struct Group<'a>(Entries<'a>, usize);

impl Serialize for Group<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Object(&self.0, self.1).serialize(serializer)
    }
}

/// The JSON object for a disk.
fn disk(disk: &Disk) -> Group<'_> {
    let space = |space: DiskSpace| Entry::Value(Kind::Drive, Value::Number(space.bytes()));
    let pool = Some(Entry::Text(&disk.pool)).filter(|pool| !pool.is_empty());
    let entries = [
        ("pool", pool),
        ("provisionedGigabytes", Some(space(disk.size))),
        ("usedGigabytes", disk.used.map(space)),
    ];
    let candidates = entries.into_iter();
    Group(candidates.filter_map(|(name, entry)| Some((name, entry?))).collect(), 0)
}

/// The JSON object for the hosts with one older software version.
fn software_age(age: &SoftwareAge) -> Group<'_> {
    let hosts = Entry::Value(Kind::Names, Value::Names(&age.hosts));
    let age = Entry::Value(Kind::Whole, Value::Number(age.newer_versions.into()));
    Group(vec![("hosts", hosts), ("newerVersions", age)], 0)
}

/// The JSON object for a group of network ports.
fn ports(ports: &Ports) -> Group<'_> {
    let speed =
        |speed: BitRate| Entry::Value(Kind::BitRate, Value::Number(speed.bits_per_second()));
    let flag = |is_set: bool| is_set.then_some(Entry::Value(Kind::YesNo, Value::Number(1)));
    let roles = Some(Entry::Roles(&ports.roles)).filter(|_| !ports.roles.is_empty());
    let count = Entry::Value(Kind::Whole, Value::Number(ports.count.into()));
    let entries = [
        ("roles", roles),
        ("count", Some(count)),
        ("gigabitsPerSecond", ports.speed.map(speed)),
        ("team", ports.team.map(|team| Entry::Text(team.word().key))),
        ("rdma", flag(ports.has_rdma)),
        ("srIov", flag(ports.has_sr_iov)),
    ];
    let candidates = entries.into_iter();
    Group(candidates.filter_map(|(name, entry)| Some((name, entry?))).collect(), 0)
}

/// Serializes groups as an array of objects.
fn groups<S: Serializer, T: HasSettings>(groups: &[T], serializer: S) -> Result<S::Ok, S::Error> {
    let defaults = T::plain();
    let groups = groups.iter().map(|group| setting_entries(group, &defaults));
    // The prefix, such as `pools[].`, is not part of the keys within an element.
    serializer.collect_seq(groups.map(|entries| Group(entries, T::PREFIX.len())))
}

impl Serialize for Object<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Object(entries, prefix_len) = *self;
        let relative_path = |path: &'static str| path.get(prefix_len..).unwrap_or_default();
        let first_segment = |path| relative_path(path).split('.').next().unwrap_or_default();
        let mut map = serializer.serialize_map(None)?;
        for members in entries.chunk_by(|a, b| first_segment(a.0) == first_segment(b.0)) {
            let name = first_segment(members[0].0);
            match members {
                // A path that ends here is a value. Otherwise, descend past the name and its dot.
                [(path, entry)] if relative_path(path) == name => {
                    map.serialize_entry(name, entry)?
                }
                _ => map.serialize_entry(name, &Object(members, prefix_len + name.len() + 1))?,
            }
        }
        map.end()
    }
}

impl Entry<'_> {
    fn is_empty(&self) -> bool {
        match self {
            Entry::Text(text) => text.is_empty(),
            Entry::Hosts(plan) => plan.hosts.is_empty(),
            Entry::Vms(vms) => vms.is_empty(),
            Entry::Pools(pools) => pools.is_empty(),
            Entry::Services(services) => services.is_empty(),
            Entry::Rules(rules) => rules.is_empty(),
            Entry::ImportNotes(notes) => notes.is_empty(),
            Entry::SoftwareAges(ages) => ages.is_empty(),
            _ => false,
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
            Entry::Value(_, Value::Ports(port_groups)) => {
                serializer.collect_seq(port_groups.iter().map(ports))
            }
            Entry::Roles(roles) => serializer.collect_seq(roles.iter().map(|role| role.word().key)),
            Entry::Value(_, Value::None) => serializer.serialize_none(),
            Entry::Value(Kind::YesNo, Value::Number(value)) => {
                serializer.serialize_bool(value == 1)
            }
            Entry::Value(kind @ Kind::Choice(_), Value::Number(index)) => {
                serializer.serialize_str(kind.option(index).key)
            }
            Entry::Value(kind, Value::Number(amount)) => {
                serialize_scaled(amount, kind.scale(), serializer)
            }
            Entry::FaultDomain(name) => serializer.collect_map([("faultDomain", name)]),
            Entry::Amounts(amounts) => serializer.collect_seq(
                amounts
                    .iter()
                    .map(|amount| Entry::Value(Kind::Memory, Value::Number(amount.kib()))),
            ),
            Entry::Object(entries) => Object(entries, 0).serialize(serializer),
            Entry::Hosts(plan) => hosts(plan, serializer),
            Entry::Vms(vms) => groups(vms, serializer),
            Entry::Pools(pools) => groups(pools, serializer),
            Entry::Services(services) => groups(services, serializer),
            Entry::Rules(rules) => groups(rules, serializer),
            Entry::ImportNotes(notes) => groups(notes, serializer),
            Entry::SoftwareAges(ages) => serializer.collect_seq(ages.iter().map(software_age)),
            Entry::Pacemaker(configuration) => {
                super::pacemaker::Pacemaker::from(configuration.clone()).serialize(serializer)
            }
        }
    }
}
