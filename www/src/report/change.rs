//! Describes a proposed change by comparing the proposed plan with today's.
//!
//! The description depends on the two plans alone, so a link needs to carry no text. Hosts are
//! matched by name and VMs by position.

use std::collections::BTreeMap;

use headroom::base::words::{capitalised, counted, list, vms};
use headroom::format::export::ordered_moves;
use headroom::model::bounds::{MAX_HOSTS, MAX_VMS};
use headroom::model::{CheckKind, HostGroup, HostState, Plan, VmGroup, Witness, member_name};
use headroom::readiness::Level;
use headroom::report::advice::nominal_memory;
use headroom::report::blocks::Table;
use headroom::settings::HasSettings;
use headroom::settings::fields::Field;
use headroom::units::{Memory, count, shown};
use serde::{Deserialize, Serialize};

/// The most lines of one kind, such as moves.
const MAX_LINES: usize = 4;
/// The most actions that a title names.
const MAX_ACTIONS: usize = 3;
/// The most names in a line.
const MAX_NAMES: usize = 3;
const TURN_ON_HA: &str = "turn on HA";
/// Fields of hosts and VMs that identify them or have a description of their own.
const DESCRIBED_FIELDS: [&str; 8] = [
    "hosts[].name",
    "hosts[].count",
    "vms[].name",
    "vms[].count",
    "vms[].ids",
    "vms[].currentHosts",
    "vms[].copiesOn",
    "vms[].preferredOwners",
];

/// A proposed change in words.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Change {
    /// For example, `Add one 2 TiB host, move 3 VMs`.
    pub title: String,
    /// The main parts of the change.
    pub lines: Vec<Line>,
    /// Whether VMs move from a known host.
    pub has_moves: bool,
    /// Whether the lines summarize the moves by host, and do not give their order.
    pub is_unordered: bool,
    /// Whether VMs get restart preferences.
    pub has_preferences: bool,
}

/// One part of a change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    /// What changes.
    pub subject: String,
    /// How it changes.
    pub detail: String,
}

/// A VM of both plans.
struct Vm<'a> {
    name: String,
    groups: [&'a VmGroup; 2],
    hosts: [Option<&'a str>; 2],
}

impl Vm<'_> {
    fn is_moved(&self) -> bool {
        self.hosts[0] != self.hosts[1] && self.hosts[1].is_some()
    }

    /// The restart host, if the change sets one.
    fn new_preference(&self) -> Option<&String> {
        let [today, proposed] = self.groups.map(|group| &group.preferred_owners);
        proposed.last().filter(|_| today != proposed)
    }
}

impl Change {
    /// Describes how `proposed` differs from `today`.
    pub fn between(today: &Plan, proposed: &Plan) -> Change {
        let mut parts = Parts {
            plans: [today, proposed],
            actions: Vec::new(),
            lines: Vec::new(),
            is_unordered: false,
        };
        let shared = shared_vms(today, proposed);
        parts.hosts();
        parts.settings();
        parts.groups(&shared);
        parts.new_vms();
        let has_moves = parts.moves(&shared);
        let mut added = vms_of(proposed).skip(shared.len());
        let has_preferences =
            parts.preferences(&shared) || added.any(|(vm, _)| !vm.preferred_owners.is_empty());
        Change {
            title: title(parts.actions),
            lines: parts.lines,
            has_moves,
            is_unordered: parts.is_unordered,
            has_preferences,
        }
    }
}

/// A row for each VM that moves or gets a restart preference.
pub fn changed_vms(today: &Plan, proposed: &Plan) -> Table {
    let all = shared_vms(today, proposed);
    let has_preferences = all.iter().any(|vm| vm.new_preference().is_some());
    let columns = 3 + usize::from(has_preferences);
    let changed = all
        .iter()
        .filter(|vm| vm.is_moved() || vm.new_preference().is_some());
    let rows = changed.map(|vm| {
        let restart = vm.new_preference().map(String::as_str);
        let cells = [Some(vm.name.as_str()), vm.hosts[0], vm.hosts[1], restart];
        let cells = cells.into_iter().take(columns);
        let cells = cells.map(|cell| cell.unwrap_or("–").to_owned());
        cells.collect::<Vec<String>>()
    });
    let heads = ["VM", "Host today", "Proposed host", "Proposed restart host"];
    let mut table = Table::new("Proposed changes to VMs", heads, rows);
    table.heads.truncate(columns);
    table
}

/// A row for each VM that gets a restart preference.
pub fn restart_hosts(today: &Plan, proposed: &Plan) -> Table {
    let rows = shared_vms(today, proposed).into_iter().filter_map(|vm| {
        let host = proposed.host_label(vm.new_preference()?).to_owned();
        Some(vec![vm.name, host])
    });
    Table::new("Restart preferences", ["VM", "Restart host"], rows)
}

/// Every host by name, with its group.
pub fn hosts_of(plan: &Plan) -> impl Iterator<Item = (String, &HostGroup)> {
    let members = plan.hosts.iter().flat_map(|group| {
        (0..group.count).map(move |at| (member_name(&group.name, group.count, at), group))
    });
    members.take(MAX_HOSTS as usize)
}

/// Every VM as its group and its position in that group.
fn vms_of(plan: &Plan) -> impl Iterator<Item = (&VmGroup, u32)> {
    let groups = plan.vms.iter();
    let members = groups.flat_map(|group| (0..group.count).map(move |at| (group, at)));
    members.take(MAX_VMS as usize)
}

fn shared_vms<'a>(today: &'a Plan, proposed: &'a Plan) -> Vec<Vm<'a>> {
    let pairs = vms_of(today).zip(vms_of(proposed));
    let vms = pairs.map(|((before, at), (after, later))| Vm {
        name: member_name(&before.name, before.count, at),
        groups: [before, after],
        hosts: [before.current_host(at), after.current_host(later)],
    });
    vms.collect()
}

fn title(mut actions: Vec<String>) -> String {
    // Nothing else helps while HA is off.
    if let Some(at) = actions.iter().position(|action| action == TURN_ON_HA) {
        actions[..=at].rotate_right(1);
    }
    if actions.len() > MAX_ACTIONS {
        let more = actions.split_off(MAX_ACTIONS - 1).len() as u64;
        actions.push(format!("and {}", counted(more, "change", "more changes")));
    }
    match actions.as_slice() {
        [] => "Change the plan".to_owned(),
        all => capitalised(&all.join(", ")),
    }
}

/// The memory to order for a host, such as `768 GiB` or `2 TiB`.
fn order_size(memory: Memory) -> String {
    let gib = nominal_memory(memory).kib() >> 20;
    match (gib / 1024, gib % 1024) {
        (tib @ 1.., 0) => format!("{tib} TiB"),
        (tib @ 1.., 512) => format!("{tib}.5 TiB"),
        _ => format!("{} GiB", count(gib)),
    }
}

/// For example, `one 2 TiB host` or `3 hosts of 512 GiB`.
fn sized_hosts(number: u64, size: &str) -> String {
    match number {
        1 => format!("one {size} host"),
        _ => format!("{} hosts of {size}", count(number)),
    }
}

fn names(names: &[String]) -> String {
    list(names.iter().map(|name| shown(name)), MAX_NAMES)
}

/// A label as it appears inside a sentence. Abbreviations keep their capitals.
fn in_sentence(label: &str) -> String {
    let mut letters = label.chars();
    match (letters.next(), letters.clone().next()) {
        (Some(first), Some(second)) if second.is_lowercase() => {
            format!("{}{}", first.to_ascii_lowercase(), letters.as_str())
        }
        _ => label.to_owned(),
    }
}

/// The description so far.
struct Parts<'a> {
    plans: [&'a Plan; 2],
    /// Lowercase phrases for the title.
    actions: Vec<String>,
    lines: Vec<Line>,
    is_unordered: bool,
}

impl Parts<'_> {
    fn action(&mut self, phrase: String) {
        if !self.actions.contains(&phrase) {
            self.actions.push(phrase);
        }
    }

    fn line(&mut self, subject: impl Into<String>, detail: impl Into<String>) {
        let (subject, detail) = (subject.into(), detail.into());
        self.lines.push(Line { subject, detail });
    }

    /// Adds a line for the names of each detail, and one line for all beyond the limit.
    fn grouped(&mut self, groups: BTreeMap<String, Vec<String>>, rest: [&str; 2]) {
        let shown = if groups.len() > MAX_LINES {
            MAX_LINES - 1
        } else {
            MAX_LINES
        };
        let others = groups.values().skip(shown).map(Vec::len).sum::<usize>() as u64;
        for (detail, members) in groups.into_iter().take(shown) {
            self.line(names(&members), detail);
        }
        if others > 0 {
            self.line(counted(others, rest[0], rest[1]), "");
        }
    }

    /// The name of a host, without the domain if all of today's hosts share it.
    fn host(&self, name: &str) -> String {
        shown(self.plans[0].short_host_name(name))
    }

    fn hosts(&mut self) {
        let [today, proposed] = self.plans;
        let mut known: BTreeMap<String, &HostGroup> = hosts_of(today).collect();
        let mut added: BTreeMap<String, u64> = BTreeMap::new();
        let (mut bought, mut changed) = (BTreeMap::new(), Vec::new());
        for (name, host) in hosts_of(proposed) {
            let Some(before) = known.remove(&name) else {
                let size = order_size(host.memory);
                let cores = counted(host.cores.into(), "core", "cores");
                let place = host.fault_domain.as_ref().or(host.site.as_ref());
                let place = place.map_or(String::new(), |place| format!(", in {}", shown(place)));
                let detail = format!("Proposed host, {size}, {cores}{place}");
                bought.entry(detail).or_insert_with(Vec::new).push(name);
                *added.entry(size).or_default() += 1;
                continue;
            };
            if before.state == host.state {
                changed.push((self.host(&name), [before, host]));
                continue;
            }
            let (action, detail) = match host.state {
                HostState::InService => ("return hosts to service", "Return to service"),
                HostState::Maintenance => ("drain hosts", "Put in maintenance"),
                HostState::Offline => ("power off hosts", "Power off"),
            };
            self.action(action.to_owned());
            let members = bought.entry(detail.to_owned()).or_insert_with(Vec::new);
            members.push(self.host(&name));
        }
        for (size, number) in added {
            self.action(format!("add {}", sized_hosts(number, &size)));
        }
        if !known.is_empty() {
            let number = counted(known.len() as u64, "host", "hosts");
            self.action(format!("remove {number}"));
            bought.insert("Remove".to_owned(), known.into_keys().collect());
        }
        self.grouped(bought, ["more host", "more hosts"]);
        self.fields(changed.into_iter());
    }

    fn settings(&mut self) {
        let [today, proposed] = self.plans;
        if today.platform != proposed.platform {
            let [before, after] = self.plans.map(|plan| plan.platform_facts().name);
            self.action(format!("switch to {after}"));
            self.line("Platform", format!("{before} → {after}"));
        }
        for field in Plan::fields().filter(|field| !field.path.starts_with("readiness.")) {
            if field.entered(today) == field.entered(proposed) {
                continue;
            }
            let value = |plan| field.phrase(field.in_force(plan, plan).value);
            let [before, after] = self.plans.map(value);
            if field.path == "policy.haEnabled" && proposed.policy.ha_enabled == Some(true) {
                self.action(TURN_ON_HA.to_owned());
                self.line("HA for the cluster", "Off → on");
            } else {
                self.action(setting_action(field, proposed));
                self.line(field.label, format!("{} → {after}", capitalised(&before)));
            }
        }
        let is_met = |plan: &Plan, code| plan.readiness.met.iter().any(|met| met == code);
        for check in Level::ALL.into_iter().flat_map(Level::checks) {
            if is_met(proposed, check.code) && !is_met(today, check.code) {
                self.action(format!("fix readiness check {}", check.code));
                self.line(check.remedy_on(proposed.platform), "");
            }
        }
        if today.import_notes != proposed.import_notes && self.actions.is_empty() {
            let notes = today.import_notes.iter();
            let mut resolved = notes.filter(|note| !proposed.import_notes.contains(note));
            self.action(if resolved.all(|note| note.check == CheckKind::Rules) {
                "import the missing placement rules".to_owned()
            } else {
                "import a complete, current export".to_owned()
            });
        }
    }

    /// Describes changed fields of pools, services, rules and VMs.
    fn groups(&mut self, shared: &[Vm<'_>]) {
        let [today, proposed] = self.plans;
        let pools = today.pools.iter().zip(&proposed.pools);
        self.fields(pools.map(|(before, after)| (before.name.clone(), [before, after])));
        let services = today.services.iter().zip(&proposed.services);
        // Restart preferences split groups of VMs, which changes how a service lists them.
        for (before, after) in services.filter(|(one, two)| one.shared_disk != two.shared_disk) {
            self.fields([(before.name.clone(), [before, after])].into_iter());
        }
        for rule in &today.rules {
            if proposed.rules.iter().all(|kept| kept.name != rule.name) {
                self.action("remove a placement rule".to_owned());
                self.line(shown(&rule.name), "Remove this rule");
            }
        }
        self.fields(shared.iter().map(|vm| (vm.name.clone(), vm.groups)));
    }

    /// Describes the fields in which named pairs differ.
    fn fields<'a, Of: HasSettings + PartialEq>(
        &mut self,
        pairs: impl Iterator<Item = (String, [&'a Of; 2])>,
    ) {
        let fields = Of::fields().filter(|field| !DESCRIBED_FIELDS.contains(&field.path));
        let fields: Vec<&Field<Of>> = fields.collect();
        let mut changes: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for (name, [before, after]) in pairs.filter(|(_, [before, after])| before != after) {
            for field in &fields {
                let value = field.entered(after);
                if field.entered(before) == value {
                    continue;
                }
                self.action(match field.path {
                    "vms[].highlyAvailable" => TURN_ON_HA.to_owned(),
                    "hosts[].memoryMib" => "add memory to each host".to_owned(),
                    "vms[].priority" => "raise the restart priority".to_owned(),
                    _ => format!("change the {}", in_sentence(field.label)),
                });
                let value = value.map_or("not set".to_owned(), |value| field.phrase(value));
                let detail = format!("{}: {value}", field.label);
                changes.entry(detail).or_default().push(name.clone());
            }
        }
        self.grouped(changes, ["more change", "more changes"]);
    }

    fn new_vms(&mut self) {
        let [today, proposed] = self.plans;
        let mut added: BTreeMap<String, Vec<String>> = BTreeMap::new();
        let new = vms_of(proposed).skip(today.vm_count() as usize);
        for (group, at) in new {
            let host = group.current_host(at);
            let host = host.map_or(String::new(), |host| format!(", on {}", self.host(host)));
            let detail = format!("Proposed VM, {}{host}", group.memory.assigned());
            let name = member_name(&group.name, group.count, at);
            added.entry(detail).or_default().push(name);
        }
        let number = added.values().map(Vec::len).sum::<usize>() as u64;
        if number > 0 {
            self.action(format!("add {}", vms(number)));
        }
        self.grouped(added, ["more VM", "more VMs"]);
    }

    /// Returns whether a VM moves from a known host.
    fn moves(&mut self, shared: &[Vm<'_>]) -> bool {
        let mut routes: BTreeMap<String, Vec<String>> = BTreeMap::new();
        let (mut moved, mut placed) = (0, 0);
        for vm in shared.iter().filter(|vm| vm.is_moved()) {
            let [Some(from), Some(to)] = vm.hosts else {
                placed += 1;
                continue;
            };
            moved += 1;
            let route = format!("{} → {}", self.host(from), self.host(to));
            routes.entry(route).or_default().push(vm.name.clone());
        }
        if moved > 0 {
            self.action(format!("move {}", vms(moved)));
        }
        if placed > 0 {
            self.action(format!("assign {} to hosts", vms(placed)));
        }
        // One move may free the capacity for another, so a list that can be followed by hand is in order.
        let has_order = routes.len() > 1;
        let steps = (has_order && moved <= MAX_LINES as u64).then(|| {
            let [today, proposed] = self.plans;
            ordered_moves(
                &Plan {
                    host_labels: proposed.host_labels,
                    ..today.clone()
                },
                proposed,
            )
        });
        if let Some(steps) = steps
            .flatten()
            .filter(|steps| (1..=MAX_LINES).contains(&steps.len()))
        {
            self.lines.extend(steps.into_iter().map(|step| Line {
                subject: step.vm,
                detail: format!("{} → {}", step.from, step.to),
            }));
        } else {
            self.grouped(routes, ["more move", "more moves"]);
            self.is_unordered = has_order;
        }
        moved > 0
    }

    /// Returns whether a VM gets a restart preference.
    fn preferences(&mut self, shared: &[Vm<'_>]) -> bool {
        let mut targets: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for vm in shared {
            if let Some(host) = vm.new_preference() {
                let detail = format!("Restart on {}", self.host(host));
                targets.entry(detail).or_default().push(vm.name.clone());
            }
        }
        let number = targets.values().map(Vec::len).sum::<usize>() as u64;
        if number > 0 {
            let preferences = counted(number, "restart preference", "restart preferences");
            self.action(format!("set {preferences}"));
        }
        self.grouped(targets, ["more preference", "more preferences"]);
        number > 0
    }
}

fn setting_action(field: &Field<Plan>, proposed: &Plan) -> String {
    match (field.path, proposed.policy.witness) {
        ("policy.witness" | "policy.witnessPlace", Some(Witness::QuorumDevice)) => {
            "add a quorum device".to_owned()
        }
        ("policy.witness", Some(Witness::Disk | Witness::FileShare | Witness::Cloud)) => {
            "add a witness".to_owned()
        }
        ("policy.vcpusPerCore", _) => "set a vCPU-to-core limit".to_owned(),
        _ => format!("change the {}", in_sentence(field.label)),
    }
}

#[cfg(test)]
pub mod tests {
    use headroom::advice::change::with_hosts;
    use headroom::model::PlatformId;

    use super::*;

    /// Three hosts of almost 2 TiB, with four VMs on the first.
    pub fn cluster() -> Plan {
        let mut plan = Plan::empty("Secret", PlatformId::Proxmox);
        for name in ["pve1.example.org", "pve2.example.org", "pve3.example.org"] {
            let host = HostGroup::new(name, Memory::from_gib(2047), 64);
            plan.hosts.push(host);
        }
        plan.vms.push(VmGroup {
            count: 4,
            current_hosts: vec!["pve1.example.org".to_owned()],
            ..VmGroup::new("app1", Memory::from_gib(64), 4)
        });
        plan
    }

    /// The same cluster with a fourth host, to which the last two VMs move.
    pub fn enlarged() -> Plan {
        let today = cluster();
        let mut plan = with_hosts(&today, &today.hosts[0], 1);
        let hosts = [
            "pve1.example.org",
            "pve1.example.org",
            "new-host",
            "new-host",
        ];
        plan.vms[0].current_hosts = hosts.map(str::to_owned).to_vec();
        plan
    }

    fn lines(change: &Change) -> Vec<String> {
        let line = |line: &Line| format!("{} | {}", line.subject, line.detail);
        change.lines.iter().map(line).collect()
    }

    #[test]
    fn a_purchase_names_a_size_that_can_be_ordered() {
        let change = Change::between(&cluster(), &enlarged());
        assert_eq!(change.title, "Add one 2 TiB host, move 2 VMs");
        let expected = [
            "new-host | Proposed host, 2 TiB, 64 cores",
            "app3 and app4 | pve1 → new-host",
        ];
        assert_eq!(lines(&change), expected);
        assert!(change.has_moves && !change.has_preferences);
        assert_eq!(changed_vms(&cluster(), &enlarged()).rows.len(), 2);
    }

    #[test]
    fn splitting_a_group_reports_only_the_new_preference() {
        let (today, mut proposed) = (cluster(), cluster());
        proposed.vms[0].count = 3;
        proposed.vms.push(VmGroup {
            name: "app4".to_owned(),
            count: 1,
            preferred_owners: vec!["pve1.example.org".to_owned(), "pve3.example.org".to_owned()],
            ..today.vms[0].clone()
        });
        let change = Change::between(&today, &proposed);
        assert_eq!(change.title, "Set 1 restart preference");
        assert_eq!(lines(&change), ["app4 | Restart on pve3"]);
    }

    #[test]
    fn settings_are_named_in_the_title() {
        let (mut today, mut proposed) = (cluster(), cluster());
        today.policy.ha_enabled = Some(false);
        proposed.policy.ha_enabled = Some(true);
        proposed.policy.witness = Some(Witness::QuorumDevice);
        let change = Change::between(&today, &proposed);
        assert_eq!(change.title, "Turn on HA, add a quorum device");
    }

    #[test]
    fn every_special_field_exists() {
        let hosts = HostGroup::fields().map(|field| field.path);
        let paths: Vec<&str> = hosts
            .chain(VmGroup::fields().map(|field| field.path))
            .collect();
        for path in DESCRIBED_FIELDS.iter().chain(&["vms[].highlyAvailable"]) {
            assert!(paths.contains(path), "{path}");
        }
    }
}
