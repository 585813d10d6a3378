//! A column that decides the capacity is read, or asked about. The inputs are model-written.

use headroom_import::Opened;
use headroom_model::base::code;
use headroom_model::model::CheckKind;
use headroom_model::units::Memory;

use crate::helpers::{assert_no_problem, has_problem, is_unconfirmed, open, open_reading};

/// Three hosts that have these cells under these headers, and one small VM.
fn hosts_with(headers: &str, cells: &str) -> String {
    format!("Host;{headers}\nn1;{cells}\nn2;{cells}\nn3;{cells}\n\nVM;RAM (GB);vCPU\napp;8;2\n")
}

fn vm_with(headers: &str, cells: &str) -> String {
    format!("Host;RAM (GB);Cores\nn1;384;32\nn2;384;32\n\nVM;{headers}\napp;{cells}\n")
}

#[track_caller]
fn assert_asked(opened: &Opened) {
    assert!(has_problem(opened, code::LEFTOVER_COLUMN), "{:#?}", opened.problems);
    assert!(is_unconfirmed(&opened.plan, CheckKind::Inventory));
}

#[test]
fn active_memory_is_never_memory_in_use() {
    for (headers, cells, gib) in [
        ("Active memory (GB);Consumed memory (GB)", "3;40", Some(40)),
        ("Consumed memory (GB);Active memory (GB)", "40;3", Some(40)),
        ("Guest memory usage (GB);Host memory usage (GB)", "3;40", Some(40)),
        ("Active memory (GB)", "3", None),
    ] {
        let opened = open(&vm_with(&format!("RAM (GB);vCPU;{headers}"), &format!("48;4;{cells}")));
        assert_eq!(opened.plan.vms[0].memory_in_use, gib.map(Memory::from_gib), "{headers}");
    }
}

#[test]
fn the_more_exact_header_wins_wherever_it_stands() {
    for (headers, cells) in
        [("VRAM (GB);RAM (GB)", "2;48"), ("RAM (GB);VRAM (GB)", "48;2"), ("vRAM (GB)", "48")]
    {
        let opened = open(&vm_with(&format!("vCPU;{headers}"), &format!("4;{cells}")));
        assert_eq!(opened.plan.vms[0].memory.assigned(), Memory::from_gib(48), "{headers}");
    }
}

#[test]
fn equally_exact_headers_are_asked_about_only_if_their_values_differ() {
    assert_no_problem(
        &open(&vm_with("vCPU;RAM (GB);Memory (MB)", "4;48;49152")),
        code::LEFTOVER_COLUMN,
    );
    let text = vm_with("vCPU;RAM (GB);Memory (GB)", "4;12;48");
    assert_asked(&open(&text));
    for (meaning, gib) in [("use", 48), ("ignore", 12)] {
        let answered = open_reading(&text, "Memory (GB)", meaning);
        assert_eq!(answered.plan.vms[0].memory.assigned(), Memory::from_gib(gib));
        assert_no_problem(&answered, code::LEFTOVER_COLUMN);
    }
}

#[test]
fn memory_that_vms_cannot_use_becomes_the_reserve() {
    for (header, cell) in [
        ("Usable RAM (GB)", "288"),
        ("Available for VMs (GB)", "288"),
        ("Reserve", "25%"),
        ("Reserve (%)", "25"),
    ] {
        let opened =
            open(&hosts_with(&format!("RAM (GB);Cores;{header}"), &format!("384;32;{cell}")));
        let host = &opened.plan.hosts[0];
        assert_eq!(
            (host.memory, host.reserve),
            (Memory::from_gib(384), Some(Memory::from_gib(96))),
            "{header}"
        );
    }
}

#[test]
fn an_unknown_part_of_the_memory_is_asked_about() {
    let text = hosts_with("RAM (GB);Cores;Gluster RAM (GB)", "384;32;96");
    assert_asked(&open(&text));
    for (meaning, gib) in [("reserve", Some(96)), ("usable", Some(288)), ("ignore", None)] {
        let answered = open_reading(&text, "Gluster RAM (GB)", meaning);
        assert_eq!(answered.plan.hosts[0].reserve, gib.map(Memory::from_gib), "{meaning}");
        assert_no_problem(&answered, code::LEFTOVER_COLUMN);
    }
}

#[test]
fn limits_of_the_hosts_reach_the_plan() {
    let plan =
        open(&hosts_with("RAM (GB);Cores;Max VMs;Reserved cores;Votes", "384;32;40;4;2")).plan;
    assert_eq!((plan.policy.vms_per_host, plan.policy.reserved_cores), (Some(40), Some(4)));
    assert_eq!(plan.hosts[0].votes, Some(2));
    assert_asked(&open(
        "Host;RAM (GB);Cores;Max VMs\nn1;384;32;40\nn2;384;32;10\n\nVM;RAM (GB);vCPU\napp;8;2",
    ));
}

#[test]
fn fault_tolerance_is_asked_about_only_where_it_is_on() {
    assert_asked(&open(&vm_with("RAM (GB);vCPU;Fault Tolerance", "8;2;yes")));
    assert_no_problem(
        &open(&vm_with("RAM (GB);vCPU;Fault Tolerance", "8;2;no")),
        code::LEFTOVER_COLUMN,
    );
}

#[test]
fn cores_are_not_confused_with_threads_or_sockets() {
    for (headers, cells) in [
        ("CPU", "2x Xeon Gold 6342 (48 cores total)"),
        ("Threads per core;Sockets;Cores per socket", "2;2;24"),
        ("Thread(s) per core;Core(s) per socket;Socket(s)", "2;24;2"),
    ] {
        let opened = open(&hosts_with(&format!("RAM (GB);{headers}"), &format!("384;{cells}")));
        assert_eq!(opened.plan.hosts[0].cores, 48, "{headers}");
        assert_no_problem(&opened, code::LEFTOVER_COLUMN);
    }
    let vm = open(&vm_with("RAM (GB);Sockets;Cores per socket;Threads per core", "8;2;3;2"));
    assert_eq!(vm.plan.vms[0].vcpus, 12);
}

#[test]
fn cores_after_several_cpus_are_asked_about() {
    let text = hosts_with("RAM (GB);CPU", "384;2× EPYC 7313, 32 cores");
    assert_asked(&open(&text));
    for (meaning, cores) in [("per-host", 32), ("per-socket", 64)] {
        assert_eq!(open_reading(&text, "CPU", meaning).plan.hosts[0].cores, cores);
    }
}
