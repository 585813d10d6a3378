//! A number with two readings is settled by its table, or asked about. The inputs are model-written.

use headroom_import::Opened;
use headroom_model::base::code;
use headroom_model::model::CheckKind;
use headroom_model::units::Memory;

use crate::helpers::{assert_no_problem, is_unconfirmed, open, open_reading};

/// A table of VMs with these sizes in GB, beside two hosts.
fn with_sizes(separator: char, sizes: &[&str]) -> String {
    let rows = (1..).zip(sizes).map(|(number, size)| format!("app{number}|\"{size}\"|2\n"));
    let text = "Host|RAM (GB)|Cores\nn1|8192|64\nn2|8192|64\n\nVM|RAM (GB)|vCPU\n".to_owned();
    (text + &String::from_iter(rows)).replace('|', &separator.to_string())
}

fn first_vm_mib(opened: &Opened) -> u64 {
    opened.plan.vms[0].memory.assigned().kib() / 1024
}

#[test]
fn the_separator_between_cells_does_not_decide_a_number() {
    for separator in [',', ';', '\t'] {
        for (sizes, mib) in [
            (&["2.048", "12"][..], 2048 * 1024),
            (&["2,048", "12"], 2048 * 1024),
            (&["6,125", "12"], 6272),
            (&["6.125", "12"], 6272),
            (&["1.536", "0,5"], 1536 * 1024),
            (&["1,536", "0.5"], 1536 * 1024),
            (&["3,375", "2,5"], 3456),
            (&["1.500", "2.5"], 1536),
            (&["96,000"], 96 * 1024),
        ] {
            let opened = open(&with_sizes(separator, sizes));
            assert_eq!(first_vm_mib(&opened), mib, "{separator:?} {sizes:?}");
            assert_no_problem(&opened, code::AMBIGUOUS_NUMBER);
        }
    }
}

#[test]
fn a_small_vm_with_padded_decimals_stays_small() {
    let opened = open("VM\tRAM (MB)\tvCPU\ndns\t512.000\t1\nweb\t8192.000\t2\n");
    assert_eq!(first_vm_mib(&opened), 512);
}

#[test]
fn a_host_takes_its_only_plausible_reading() {
    for (cell, mib) in [("1.536", 1536 * 1024), ("1,536", 1536 * 1024), ("383,875", 393_088)] {
        let opened = open(&format!("Host\tRAM (GB)\tCores\nn1\t{cell}\t32\nn2\t{cell}\t32\n"));
        assert_eq!(opened.plan.hosts[0].memory, Memory::from_mib(mib), "{cell}");
        assert_no_problem(&opened, code::AMBIGUOUS_NUMBER);
    }
}

#[test]
fn an_unsettled_number_is_quoted_and_one_answer_settles_it() {
    let text = with_sizes(';', &["1.250", "2.750"]);
    let opened = open(&text);
    let question = opened.problems.iter().find(|problem| problem.code.0 == code::AMBIGUOUS_NUMBER);
    assert!(question.unwrap().cause.contains("1.250"));
    assert!(is_unconfirmed(&opened.plan, CheckKind::Inventory));
    for (meaning, mib) in [("thousands", 1250 * 1024), ("decimals", 1280)] {
        let answered = open_reading(&text, "RAM (GB)", meaning);
        assert_eq!(first_vm_mib(&answered), mib);
        assert_no_problem(&answered, code::AMBIGUOUS_NUMBER);
    }
}

#[test]
fn a_small_clock_without_a_unit_is_in_ghz() {
    for header in ["Clock", "Speed", "CPU speed", "Frequency", "Takt"] {
        for (cell, mhz) in
            [("2.9", 2900), ("2,9", 2900), ("3", 3000), ("2900", 2900), ("2.900", 2900)]
        {
            let opened = open(&format!("Host;RAM (GB);Cores;{header}\nn1;256;32;{cell}\n"));
            assert_eq!(opened.plan.hosts[0].clock.mhz(), mhz, "{header}: {cell}");
        }
    }
}
