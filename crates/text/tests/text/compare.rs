//! Tests the comparison of two plans.

use headroom_analysis::analysis::Analysis;
use headroom_model::model::{ImportNote, PlacementRule, Plan, VmMemory};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_text::report::blocks::{Block, Table, TextSection};
use headroom_text::report::compare::compare;

use test_support::simple::simple_plan;

/// Two hosts of 64 GiB and one VM of 40 GiB, so that either host can fail.
fn small_plan() -> Plan {
    simple_plan(&[64, 64], &[(40, 0)])
}

fn compare_plans(before: &Plan, now: &Plan) -> TextSection {
    let analysis = |plan| Analysis::new(plan, Effort::QUICK);
    compare([("Before", analysis(before)), ("Now", analysis(now))])
}

/// The cell texts of the table with this caption. Empty if there is no such table.
fn rows(text: &TextSection, caption: &str) -> Vec<Vec<String>> {
    let tables = text.blocks.iter().filter_map(|block| match block {
        Block::Table(table) => Some(table),
        _ => None,
    });
    let table = tables.into_iter().find(|table| table.caption == caption);
    let cells = |table: &Table| {
        let rows = table.rows.iter();
        rows.map(|row| row.cells.iter().map(|cell| cell.text.clone()).collect()).collect()
    };
    table.map_or(Vec::new(), cells)
}

#[test]
fn equal_plans_have_no_tables() {
    let text = compare_plans(&small_plan(), &small_plan());
    assert_eq!(text.headline, "Both plans are the same.");
    assert!(text.blocks.is_empty());
}

#[test]
fn rules_notes_and_the_ha_setting_are_compared() {
    let mut before = small_plan();
    before.rules.push(PlacementRule { name: "db".to_owned(), ..PlacementRule::default() });
    let mut now = before.clone();
    now.rules[0].hard = Some(true);
    now.import_notes.push(ImportNote::default());
    now.policy.ha_enabled = Some(false);
    let text = compare_plans(&before, &now);
    assert_eq!(rows(&text, "Placement rules that differ")[0][0], "Rule db");
    assert_eq!(rows(&text, "Import notes that differ")[0][1..], ["not listed", "present"]);
    assert_eq!(rows(&text, "Settings that differ").len(), 1);
}

#[test]
fn reports_a_new_vm_that_reduces_tolerance() {
    let mut now = small_plan();
    let mut new_vm = now.vms[0].clone();
    new_vm.name = "web".to_owned();
    new_vm.memory = VmMemory::Static(Memory::from_gib(30));
    new_vm.current_hosts = vec!["h1".to_owned()];
    now.vms.push(new_vm);
    let text = compare_plans(&small_plan(), &now);
    assert_eq!(text.headline, "Now is no longer N+1.");
    assert_eq!(
        rows(&text, "Hosts and VMs that differ"),
        [["VM web", "new", "not listed", "30 GiB, 1"]]
    );
    let answers = rows(&text, "Verdicts and changed results");
    let changes: Vec<_> = answers
        .iter()
        .map(|row| (row[0].as_str(), row[3].as_str()))
        .filter(|(_, change)| !change.is_empty())
        .collect();
    assert_eq!(
        changes,
        [("Failures tolerated", "−1"), ("VMs", "+1"), ("VM memory", "+30 GiB"), ("vCPUs", "+1")]
    );
}

#[test]
fn reports_required_moves_and_vm_contacts() {
    let before = simple_plan(&[64, 64, 64], &[(20, 0), (20, 1), (20, 2)]);
    let mut now = before.clone();
    now.vms[1].current_hosts = vec!["h0".to_owned()];
    now.vms[2].current_hosts = vec!["h0".to_owned()];
    now.vms[2].memory = VmMemory::Static(Memory::from_gib(40));
    now.vms[2].contact = Some("Anna".to_owned());
    let text = compare_plans(&before, &now);
    let answers = rows(&text, "Verdicts and changed results");
    let moves = answers.iter().find(|row| row[0] == "Moves").unwrap();
    assert!(moves[1].starts_with("No VM needs to move"), "{moves:?}");
    assert!(moves[2].starts_with("Move "), "{moves:?}");
    assert_eq!(rows(&text, "Moves, in order").len(), 1);
    let differences = rows(&text, "Hosts and VMs that differ");
    let contacts: Vec<_> =
        differences.iter().map(|row| (row[0].as_str(), row[4].as_str())).collect();
    assert!(
        contacts.contains(&("VM v1", "")) && contacts.contains(&("VM v2", "Anna")),
        "{contacts:?}"
    );
}

#[test]
fn each_changed_input_gets_a_row() {
    let mut now = small_plan();
    now.vms[0].memory = VmMemory::Static(Memory::from_gib(48));
    now.vms[0].current_hosts = vec!["h1".to_owned()];
    now.hosts.remove(0);
    now.policy.tolerate = Some(0);
    let text = compare_plans(&small_plan(), &now);
    let differences: Vec<_> = rows(&text, "Hosts and VMs that differ")
        .into_iter()
        .map(|row| (row[0].clone(), row[2].clone(), row[3].clone()))
        .collect();
    let row =
        |name: &str, before: &str, now: &str| (name.to_owned(), before.to_owned(), now.to_owned());
    assert_eq!(
        differences,
        [
            row("Host h0", "64 GiB, 16", "not listed"),
            row("VM v0", "40 GiB", "48 GiB"),
            row("VM v0", "h0", "h1"),
        ]
    );
    assert_eq!(rows(&text, "Settings that differ").len(), 1);
}
