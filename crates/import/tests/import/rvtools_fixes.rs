//! Follows the printed words of each free fix in an RVTools export, and imports it again.

use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_text::report::advice::action_sentences;

use crate::rvtools_export::Export;

const PRIORITY: &str = "HA Restart Priority";

/// Changes the export as vCenter would after the first sentence of an instruction. `moves` is the
/// list of VMs and their new hosts that comes with it.
fn follow(export: &mut Export, instruction: &str, moves: &[(String, String)]) {
    let sentence = instruction.split(". ").next().unwrap();
    let words = Vec::from_iter(sentence.split([' ', ',', '.']).filter(|word| !word.is_empty()));
    let named = |prefix: char| {
        let is_name =
            |word: &&str| word.strip_prefix(prefix).is_some_and(|rest| rest.parse::<u32>().is_ok());
        Vec::from_iter(words.iter().copied().filter(is_name))
    };
    let mut set_vms =
        |header, value| named('v').iter().for_each(|vm| export.vms.set(vm, header, value));
    match words[..] {
        ["Enable", "HA", "for", "the", "cluster"] => export.cluster.set("A", "HA enabled", "True"),
        ["Enable", "host", "monitoring"] => export.cluster.set("A", "Host monitoring", "enabled"),
        ["Set", "the", "VM", "restart", "priority", ..] => export.vms.set("*", PRIORITY, "medium"),
        ["Turn", "on", "DRS", "and", "set", "it", "to", "fully", "automated", ..] => {
            export.cluster.set("A", "DRS enabled", "True");
            export.cluster.set("A", "DRS default VM behavior", "fullyAutomated")
        }
        ["Give", .., "high", "restart", "priority"] => set_vms(PRIORITY, "high"),
        // This is no step for the real cluster. It only gives the export the same accounting.
        ["Accept", "that", ..] => set_vms(PRIORITY, "disabled"),
        ["Move", "the", "disks", ..] => set_vms("Path", "[san] a.vmx"),
        ["Attach", "datastore", "pair", "to", host] => {
            export.datastores.set("pair", "Hosts", format!("e1, e2, {host}"))
        }
        ["Eject", .., vm] => export.drives.set(vm, "Device Type", "Remote ATAPI"),
        ["Add", "port", "group", name, ..] => {
            for host in named('e') {
                export.ports.add(&format!("{host}|{name}|vSwitch0|7"));
            }
        }
        ["Return", host, "to", "service", ..] => {
            export.hosts.set(host, "in Maintenance Mode", "False")
        }
        ["Move" | "Make", ..] => {
            for (vm, host) in moves {
                export.vms.set(vm, "Host", host);
            }
        }
        _ => panic!("cannot follow: {instruction}"),
    }
}

/// Asserts that the fix mentions each expected text, and gives the promised answers.
#[track_caller]
fn check(mut export: Export, expected: &[&str]) {
    let plan = export.import().plan;
    let analysis = Analysis::for_plan(&plan);
    let overview = analysis.overview().unwrap();
    let second = overview.second_plan().unwrap_or_else(|| panic!("{:#?}", overview.summary()));
    let instructions = action_sentences(second.fix());
    let mut moves = Vec::new();
    for step in overview.moves() {
        moves.extend(step.vms().into_iter().map(|vm| (vm, step.target())));
    }
    for text in expected {
        assert!(instructions.concat().contains(text), "{text}: {instructions:?}");
    }
    for instruction in &instructions {
        follow(&mut export, instruction, &moves);
    }
    let changed = export.import().plan;
    let after = Analysis::for_plan(&changed);
    let [actual, promised] = [after.overview().unwrap(), second.overview()]
        .map(|overview| (overview.status(), overview.failures().count()));
    assert!(matches!(promised.0, SummaryStatus::Safe | SummaryStatus::Tight));
    assert_eq!(actual, promised, "{instructions:?}");
}

#[test]
fn every_combination_of_settings_and_missing_objects() {
    type Fault = (fn(&mut Export), &'static str);
    let faults: [Fault; 6] = [
        (|export| export.cluster.set("A", "HA enabled", "False"), "Enable HA"),
        (|export| export.cluster.set("A", "Host monitoring", "disabled"), "host monitoring"),
        (|export| export.vms.set("*", PRIORITY, "disabled"), "restart priority"),
        (|export| export.vms.set("v1", "Path", "[own] a.vmx"), "Move the disks of v1"),
        (|export| export.drives.add("v2|True|True|ISO [own] a.iso"), "Eject"),
        (
            |export| {
                export.adapters.add("v3|DMZ|vSwitch0|True");
                export.ports.add("e2|DMZ|vSwitch0|7");
            },
            "Add port group DMZ",
        ),
    ];
    for subset in 1..1 << faults.len() {
        let (mut export, mut expected) = (Export::small(), Vec::new());
        for (index, (apply, text)) in faults.iter().enumerate() {
            if (subset >> index) & 1 == 1 {
                apply(&mut export);
                expected.push(*text);
            }
        }
        check(export, &expected);
    }
}

#[test]
fn a_restart_priority_that_the_vms_inherit() {
    for cell in ["", "clusterRestartPriority"] {
        let mut export = Export::small();
        export.cluster.set("A", "Restart Priority", "disabled");
        export.vms.set("*", PRIORITY, cell);
        check(export, &["restart priority"]);
    }
}

#[test]
fn a_datastore_that_the_emptiest_host_lacks() {
    let mut export = Export::new([&[140], &[140], &[8]]);
    export.vms.set("v1", "Path", "[pair] a.vmx");
    check(export, &["Attach datastore pair"]);
}

#[test]
fn local_disks_of_a_protected_and_an_unprotected_vm() {
    let mut export = Export::small();
    export.vms.set("v1", "Path", "[own] a.vmx");
    export.vms.set("v2", "Path", "[own] b.vmx");
    export.vms.set("v2", PRIORITY, "disabled");
    check(export, &["Move the disks of v1"]);
}

#[test]
fn a_host_in_maintenance() {
    let mut export = Export::new([&[16; 10], &[16; 10], &[]]);
    export.hosts.set("e3", "in Maintenance Mode", "True");
    check(export, &["Return e3"]);
}

#[test]
fn automatic_drs() {
    let mut export = Export::new([&[170], &[8; 12], &[8; 12]]);
    check(export.clone(), &["DRS"]);
    export.cluster.set("A", "DRS enabled", "False");
    export.cluster.set("A", "DRS default VM behavior", "fullyAutomated");
    check(export, &["DRS"]);
}

#[test]
fn a_high_priority() {
    let sizes: [&[u64]; 3] = [&[96, 16], &[16, 48, 64], &[16, 120, 48, 16]];
    let mut export = Export::new(sizes);
    // Only reservations make the restart order matter on vSphere.
    for (number, gib) in (1..).zip(sizes.concat()) {
        export.memory.add(&format!("v{number}|{mib}|0|0|{mib}", mib = gib * 1024));
    }
    check(export, &["high restart priority"]);
}

#[test]
fn moves() {
    check(Export::new([&[100, 100, 100], &[16], &[16]]), &["Move"]);
}

#[test]
fn a_rule_with_one_vm_on_each_host() {
    let mut export = Export::small();
    for vm in ["v1", "v3", "v5"] {
        export.vms.set(vm, "Cluster rule(s)", "Anti Affinity");
        export.vms.set(vm, "Cluster rule name(s)", "proxies");
    }
    check(export, &["stays down until its host returns. Leave HA on."]);
}

#[test]
fn moving_local_disks_does_not_promise_to_repair_an_inaccessible_datastore() {
    let mut export = Export::small();
    export.vms.set("v1", "Path", "[own] a.vmx");
    export.vms.set("v3", "Path", "[pair] a.vmx");
    export.datastores.set("pair", "Accessible", "False");
    let plan = export.import().plan;
    let analysis = Analysis::for_plan(&plan);
    assert!(analysis.overview().unwrap().second_plan().unwrap().condition().is_some());
}
