//! Compares two plans: their results side by side, and the inputs that differ.
//!
//! Every two-element array is `[before, after]`. Hosts, VMs and rules are matched by name, so a
//! rename appears as one new and one removed entry. Tables without rows are omitted.

use std::collections::BTreeMap;

use headroom_analysis::analysis::Analysis;
use headroom_analysis::analysis::overview::Overview;
use headroom_model::base::Status;
use headroom_model::base::sorting::inserted;
use headroom_model::model::{HostGroup, ImportNote, Plan, VmGroup};
use headroom_model::settings::HasSettings;
use headroom_model::settings::choices::Choice;
use headroom_model::settings::fields::Field;
use headroom_model::units::{Memory, count, whole_gib};
use headroom_solver::cluster::sizing::running_memory;

use super::advice::FixText;
use super::blocks::{Block, Cell, Row, Table, TextSection};
use super::fleet::{FleetCluster, verdict_change};
use super::headroom_answer;
use super::migration::answer::title as migration_title;
use super::moves::MovesText;
use super::proposal::moves_with_status;
use super::words::exact_memory;
use crate::report::settings;

/// The changes from the first plan to the second, each given with its title.
pub fn compare(analyses: [(&str, Analysis); 2]) -> TextSection {
    let sides = analyses.each_ref().map(|(title, analysis)| Side {
        title,
        plan: analysis.plan(),
        analysis,
    });
    let [before, after] = sides.each_ref().map(|side| side.plan);
    if before == after {
        return TextSection { headline: "Both plans are the same.".to_owned(), blocks: Vec::new() };
    }
    let titles = sides.each_ref().map(|side| side.title);
    let moves = sides.each_ref().map(Side::moves);
    let setting_rows = changed_settings(before, after);
    let mut groups = changed_groups("Host", &before.hosts, &after.hosts, |host| &host.name);
    groups.extend(changed_groups("VM", &before.vms, &after.vms, |vm| &vm.name));
    let headers_for = |subject| [subject, "Setting", titles[0], titles[1]];
    let tables = [
        results_table(&sides, &moves),
        with_contacts(
            Table::new("Hosts and VMs that differ", headers_for("Host or VM"), groups),
            [before, after],
        ),
        Table::new(
            "Placement rules that differ",
            headers_for("Rule"),
            changed_groups("Rule", &before.rules, &after.rules, |rule| &rule.name),
        ),
        Table::new(
            "Import notes that differ",
            ["Note", titles[0], titles[1]],
            changed_notes(before, after),
        ),
        Table::new("Settings that differ", ["Setting", titles[0], titles[1]], setting_rows),
    ];
    let tables = tables.into_iter().filter(|table| !table.rows.is_empty());
    TextSection {
        headline: headline(&sides),
        // If the second plan needs moves to be safe, list them.
        blocks: tables
            .map(Block::Table)
            .chain(moves[1].as_ref().and_then(|(_, text)| text.table()))
            .collect(),
    }
}

/// One of the two plans in a comparison.
struct Side<'a> {
    title: &'a str,
    plan: &'a Plan,
    analysis: &'a Analysis<'a>,
}

impl Side<'_> {
    /// The moves that make the plan safe, or `None` if it could not be assessed.
    fn moves(&self) -> Option<(String, MovesText)> {
        moves_with_status(self.analysis)
    }

    fn overview(&self) -> Option<Overview<'_>> {
        Some(self.analysis.overview()?.with_exact_count())
    }

    /// The steps to the second plan, which moves alone may not reach.
    fn fix(&self) -> Option<String> {
        Some(FixText::new(self.overview()?.second_plan()?.fix()).paragraph())
    }
}

/// The change in tolerated failures.
fn headline(sides: &[Side; 2]) -> String {
    let [before, after] = sides.each_ref().map(|side| FleetCluster::new(side.title, side.analysis));
    match verdict_change(&before, &after, "") {
        Some((_, sentence)) => sentence,
        None => format!("The verdict is unchanged. {}", after.verdict),
    }
}

/// A total in whole GiB. Small totals are exact, because rounding would distort them.
fn format_total_memory(memory: Memory) -> String {
    if memory < Memory::from_gib(100) {
        return exact_memory(memory);
    }
    whole_gib(memory)
}

/// The value of a row for one plan.
#[derive(PartialEq)]
enum Value {
    Text(Cell),
    Count(u64),
    Memory(Memory),
}

impl Value {
    fn cell(&self) -> Cell {
        match self {
            Value::Text(cell) => cell.clone(),
            Value::Count(number) => count(*number).into(),
            Value::Memory(memory) => format_total_memory(*memory).into(),
        }
    }

    /// The signed difference from `before`. Empty unless both are counts or both are memory.
    fn change_since(&self, before: &Value) -> String {
        let (is_decrease, difference) = match (before, self) {
            (Value::Count(before), Value::Count(after)) => {
                (after < before, count(after.abs_diff(*before)))
            }
            (Value::Memory(before), Value::Memory(after)) => {
                let difference = after.kib().abs_diff(before.kib());
                (after < before, format_total_memory(Memory::from_kib(difference)))
            }
            _ => return String::new(),
        };
        format!("{}{difference}", if is_decrease { "−" } else { "+" })
    }
}

/// Tabulates both verdicts, and every other result that differs.
fn results_table(sides: &[Side; 2], moves: &[Option<(String, MovesText)>; 2]) -> Table {
    type Extract = fn(&Side) -> Value;
    const VERDICT: &str = "Verdict";
    let rows: [(&str, Extract); 14] = [
        (VERDICT, |side| Value::Text(verdict_cell(side.overview()))),
        ("Name", |side| Value::Text(side.plan.name.clone().into())),
        ("Platform", |side| Value::Text(side.plan.platform_facts().name.into())),
        ("Failures to tolerate", |side| Value::Count(side.analysis.policy().tolerate.value.into())),
        ("Failures tolerated", |side| {
            match side.overview().and_then(|overview| overview.failures().count()) {
                Some(tolerated) => Value::Count(tolerated.into()),
                None => Value::Text("none".into()),
            }
        }),
        ("Headroom", |side| {
            let sentence =
                side.analysis.overview().map(|_| headroom_answer(side.analysis).sentence);
            Value::Text(sentence.unwrap_or("–".to_owned()).into())
        }),
        ("Migration", |side| {
            let title = |overview: Overview| migration_title(side.plan, overview.migration());
            Value::Text(side.analysis.overview().map_or("–".to_owned(), title).into())
        }),
        ("Fix", |side| Value::Text(side.fix().unwrap_or("–".to_owned()).into())),
        ("Hosts", |side| Value::Count(side.plan.host_count())),
        ("Memory installed", |side| {
            let hosts = side.plan.hosts.iter();
            Value::Memory(weighted_memory_sum(hosts.map(|host| (host.memory, host.count))))
        }),
        ("Cores", |side| Value::Count(sum_over_hosts(side.plan, |host| host.cores.into()))),
        ("VMs", |side| Value::Count(side.plan.vm_count())),
        ("VM memory", |side| {
            let policy = side.analysis.policy();
            let vms = side.plan.vms.iter();
            Value::Memory(weighted_memory_sum(vms.map(|vm| (running_memory(policy, vm), vm.count))))
        }),
        ("vCPUs", |side| Value::Count(sum_over_vms(side.plan, |vm| vm.vcpus.into()))),
    ];
    let moves_headline = |text: &Option<(String, MovesText)>| {
        text.as_ref().map_or("–", |(headline, _)| headline).to_owned()
    };
    let [before, after] = moves.each_ref().map(moves_headline);
    let moves_row = (before != after)
        .then(|| ["Moves".to_owned(), before, after, String::new()].map(Cell::from).to_vec());
    let rows = rows.iter().filter_map(|(header, extract)| {
        let [before, after] = sides.each_ref().map(extract);
        let cells = [before.cell(), after.cell()];
        let is_shown = before != after || *header == VERDICT;
        let change = after.change_since(&before);
        let [old, new] = cells;
        is_shown.then(|| vec![Cell::from(*header), old, new, change.into()])
    });
    let headers = ["Result", sides[0].title, sides[1].title, "Change"];
    Table::new("Verdicts and changed results", headers, rows.chain(moves_row))
}

/// One row of (setting, old value, new value) for each setting that differs.
fn changed_settings(before: &Plan, after: &Plan) -> Vec<Vec<String>> {
    let pairs = settings::settings(before).into_iter().zip(settings::settings(after));
    // Settings from version 3 of the plan file format that the report's list omits.
    let unlisted = Plan::fields().filter(|field| field.since >= 3 && field.report_label.is_empty());
    let unlisted = unlisted.filter_map(|field| {
        let [old, new] = [before, after].map(|plan| field_text(field, plan));
        (old != new).then(|| vec![field.label.to_owned(), old, new])
    });
    pairs
        .filter(|(before, after)| before.value != after.value)
        .map(|(before, after)| vec![before.subject.to_owned(), before.value, after.value])
        .chain(unlisted)
        .collect()
}

/// The import notes that only one of the plans has.
fn changed_notes(before: &Plan, after: &Plan) -> Vec<Vec<String>> {
    let (before, after) = (&before.import_notes, &after.import_notes);
    let notes = before.iter().chain(after);
    notes
        .filter(|note| before.contains(note) != after.contains(note))
        .map(|note| {
            let finding = note.full_text_or(note.result.word().label);
            let presence = |notes: &[ImportNote]| {
                if notes.contains(note) { "present" } else { "not listed" }
            };
            let subject = format!("{}: {finding}", note.check.word().label);
            vec![subject, presence(before).to_owned(), presence(after).to_owned()]
        })
        .collect()
}

/// Adds a contact column if any listed VM has a contact.
fn with_contacts(mut table: Table, plans: [&Plan; 2]) -> Table {
    let vms = plans.into_iter().flat_map(|plan| &plan.vms);
    // The key must equal the row label that `changed_groups` builds.
    let contacts = vms.filter_map(|vm| Some((format!("VM {}", vm.name), vm.contact.as_deref()?)));
    let contacts: BTreeMap<String, &str> = inserted(contacts);
    let contact_of = |row: &Row| contacts.get(&row.cells.first()?.text).copied();
    if table.rows.iter().any(|row| contact_of(row).is_some()) {
        table.heads.push("Contact".to_owned());
        for row in &mut table.rows {
            row.cells.push(contact_of(row).unwrap_or_default().into());
        }
    }
    table
}

/// The groups that were added or removed and their changed values, matched by name.
fn changed_groups<T: HasSettings>(
    kind: &str,
    before: &[T],
    after: &[T],
    name: fn(&T) -> &String,
) -> Vec<Vec<String>> {
    let absent = || "not listed".to_owned();
    // Each name maps to a stack, so that groups with the same name are matched in order.
    let mut unmatched: BTreeMap<&String, Vec<&T>> = BTreeMap::new();
    for group in before.iter().rev() {
        unmatched.entry(name(group)).or_default().push(group);
    }
    let mut rows = Vec::new();
    for group in after {
        let label = format!("{kind} {}", name(group));
        match unmatched.get_mut(name(group)).and_then(Vec::pop) {
            None => rows.push(vec![label, "new".to_owned(), absent(), required_fields(group)]),
            Some(old_group) => rows.extend(T::fields().filter_map(|field| {
                let [old, new] = [old_group, group].map(|group| field_text(field, group));
                let is_changed = old != new;
                is_changed.then(|| vec![label.clone(), field.label.to_owned(), old, new])
            })),
        }
    }
    let removed = unmatched.into_values().flatten().map(|group| {
        let label = format!("{kind} {}", name(group));
        vec![label, "removed".to_owned(), required_fields(group), absent()]
    });
    rows.extend(removed);
    rows
}

/// The required fields of a host or VM, other than its name.
fn required_fields<T: HasSettings>(group: &T) -> String {
    let required = T::fields().filter(|field| field.is_required && !field.path.ends_with(".name"));
    let texts = required.map(|field| field_text(field, group));
    texts.collect::<Vec<String>>().join(", ")
}

/// The entered value of a field, or `default`.
fn field_text<T>(field: &Field<T>, item: &T) -> String {
    field.entered(item).map_or("default".to_owned(), |value| field.phrase(value))
}

fn verdict_cell(overview: Option<Overview>) -> Cell {
    match overview.map(Overview::summary) {
        Some(summary) => Cell::with_status(
            format!("{}: {}", summary.label, summary.headline),
            summary.status.tone(),
        ),
        None => Cell::with_status("No answer: the plan has errors.", Status::Broken),
    }
}

fn sum_over_hosts(plan: &Plan, value: impl Fn(&HostGroup) -> u64) -> u64 {
    let groups = plan.hosts.iter().map(|host| (value(host), host.count));
    weighted_sum(groups)
}

fn sum_over_vms(plan: &Plan, value: impl Fn(&VmGroup) -> u64) -> u64 {
    weighted_sum(plan.vms.iter().map(|vm| (value(vm), vm.count)))
}

/// Sums (value per member, group size) pairs, saturating on overflow.
fn weighted_sum(groups: impl Iterator<Item = (u64, u32)>) -> u64 {
    let product = |(value, group_size): (u64, u32)| value.saturating_mul(group_size.into());
    groups.map(product).fold(0, u64::saturating_add)
}

fn weighted_memory_sum(groups: impl Iterator<Item = (Memory, u32)>) -> Memory {
    let product =
        |(value, group_size): (Memory, u32)| value.kib().saturating_mul(group_size.into());
    Memory::from_kib(groups.map(product).fold(0, u64::saturating_add))
}
