//! Tests the parsing of live migration logs, and the calibration of migration estimates from them.
//!
//! A `_wording` guard compares the text that its test records with a snapshot.

use std::time::Duration;

use headroom_migration::calibration::{Calibration, LoggedMigration, MigrationLog};
use headroom_migration::ranges::RangeSampler;
use headroom_model::model::{Plan, PlatformId, VmGroup};
use headroom_model::units::{BitRate, ByteRate, Memory};
use headroom_output::logs::read;
use headroom_text::report::blocks::TextSection;
use proptest::prelude::*;
use test_support::wording;

use crate::learning::learn;

const PROXMOX: &str = "\
2026-03-02 23:59:50 starting migration of VM 201 to node 'north2' (192.0.2.12)
2026-03-02 23:59:50 starting VM 201 on remote node 'north2'
2026-03-02 23:59:54 start migrate command to unix:/run/qemu-server/201.migrate
2026-03-02 23:59:55 migration active, transferred 450.0 MiB of 8.0 GiB VM-state, 452.1 MiB/s
2026-03-03 00:00:04 migration active, transferred 4.4 GiB of 8.0 GiB VM-state, 449.0 MiB/s
2026-03-03 00:00:05 average migration speed: 745.1 MiB/s - downtime 61 ms
2026-03-03 00:00:05 migration status: completed
2026-03-03 00:00:09 migration finished successfully (duration 00:00:19)
TASK OK";

const LIBVIRT: &str = "\
Job type:         Completed
Operation:        Outgoing migration
Time elapsed:     9100         ms
Data processed:   3.702 GiB
Memory processed: 3.700 GiB
Memory remaining: 0.000 B
Memory total:     4.016 GiB
Memory bandwidth: 421.000 MiB/s
Total downtime:   92           ms
Setup time:       8            ms";

const NOVA: &str = "\
2026-03-02 10:00:00.1 7 INFO nova.virt.libvirt.driver [req-1] [instance: 7c1e] Migration running for 5 secs, memory 60% remaining (bytes processed=2147483648, remaining=5153960755, total=8589934592); disk 0% remaining
2026-03-02 10:00:05.1 7 INFO nova.virt.libvirt.driver [req-1] [instance: 7c1e] Migration running for 10 secs, memory 2% remaining (bytes processed=4294967296, remaining=171798691, total=8589934592); disk 0% remaining
2026-03-02 10:00:06.1 7 INFO nova.virt.libvirt.driver [req-1] [instance: 7c1e] Migration operation has completed";

const HYPER_V: &str = "\
\"TimeCreated\",\"Message\"
\"3/2/2026 10:00:16 AM\",\"The Virtual Machine Management service successfully completed the live migration of virtual machine 'web01' with a blackout time of 0.6 seconds (VMID 0815).\"
\"3/2/2026 10:00:01 AM\",\"The Virtual Machine Management service initiated the live migration of virtual machine 'web01' to destination host 'north2' (VMID 0815).\"
\"3/2/2026 9:00:00 AM\",\"The Virtual Machine Management service successfully completed the live migration of virtual machine 'db01'.\"";

const VCENTER: &str = "\
\"CreatedTime\",\"FullFormattedMessage\"
\"3/2/2026 12:00:40 PM\",\"Virtual machine db01 migrated from esx1.example, san1 to esx2.example, san1 in Main\"
\"3/2/2026 11:59:40 AM\",\"Migrating db01 from esx1.example, san1 to esx2.example, san1 in Main\"
\"3/2/2026 11:50:15 AM\",\"DRS migrated web01 from esx1.example to esx2.example in cluster Prod in Main\"
\"3/2/2026 11:50:00 AM\",\"Migrating web01 from esx1.example, san1 to esx2.example, san1 in Main\"
\"3/2/2026 11:40:00 AM\",\"Relocating web01 from esx1.example, san1 to esx1.example, san2 in Main\"";

const VCENTER_TASKS: &str = "\
Task Name,Target,Status,Queued For,Start Time,Completion Time
Relocate virtual machine,app01,Completed,3 ms,\"03/02/2026, 11:59:50 PM\",\"03/03/2026, 12:00:20 AM\"
Power On virtual machine,app01,Completed,3 ms,\"03/02/2026, 10:00:00 PM\",\"03/02/2026, 10:00:02 PM\"";

fn migrations(text: &str) -> Vec<LoggedMigration> {
    read(text).migrations
}

/// The description, and the calibrated plan unless nothing could be learned.
fn learned(plan: &Plan, logged: &[LoggedMigration]) -> (TextSection, Option<Plan>) {
    let log = MigrationLog { migrations: logged.to_vec(), ..MigrationLog::default() };
    let learned = headroom_text::report::migration::learned::learned(plan, &log);
    (learned.text, learned.plan)
}

/// Parses a log that must contain exactly one migration.
fn parse_single(text: &str) -> LoggedMigration {
    let parsed = migrations(text);
    assert_eq!(parsed.len(), 1, "{parsed:?}");
    parsed[0].clone()
}

#[test]
fn libvirt_time_outside_the_transfer_is_setup_time() {
    let job = |(mib, elapsed): (u32, u32)| {
        format!(
            "Job type: Completed\nTime elapsed: {elapsed} ms\nMemory processed: {mib}.000 MiB\n\
             Memory bandwidth: 100.000 MiB/s\nTotal downtime: 50 ms\nSetup time: 5 ms\n"
        )
    };
    // At 100 MiB/s the transfers take 2 s and 8 s. That leaves 2 s and 3 s, with a median of 2.5 s.
    let log = [(200, 4_000), (800, 11_000)].map(job).concat();
    let calibration = learn(&Plan::empty("", PlatformId::KvmPacemaker), &migrations(&log));
    assert_eq!(calibration.rate.unwrap().bytes_per_second(), 100 << 20);
    assert_eq!(calibration.setup, Some(Duration::from_millis(2_500)));
}

#[test]
fn an_impossible_libvirt_bandwidth_is_ignored() {
    for bandwidth in ["0.000", "1.000", "many"] {
        let job = parse_single(&LIBVIRT.replace("421.000", bandwidth));
        // 9,100 ms in total, minus 92 ms of downtime and 8 ms of setup.
        assert_eq!(job.copying, Some(Duration::from_millis(9_000)));
        assert_eq!(job.setup(), Some(Duration::from_millis(8)));
    }
}

#[test]
fn parses_all_fields_of_proxmox_task() {
    let task = parse_single(PROXMOX);
    assert_eq!((task.vm.as_str(), task.memory), ("201", Some(Memory::from_gib(8))));
    // Ten seconds pass between the migrate command and the last progress line, across midnight.
    assert_eq!(task.copying, Some(Duration::from_secs(10)));
    assert_eq!(task.total, Some(Duration::from_secs(19)));
    assert_eq!(task.downtime, Some(Duration::from_millis(61)));
    // 19 s in total, minus 10 s of copying and 61 ms of downtime.
    assert_eq!(task.setup(), Some(Duration::from_millis(8_939)));
    // 4.4 GiB in 10 s, converted to MB/s.
    let rate = task.rate().unwrap().megabytes();
    assert!((rate - 4.4 * 1073.741824 / 10.0).abs() < 0.1, "{rate}");
}

#[test]
fn parses_libvirt_nova_and_hyper_v_logs() {
    let job = parse_single(LIBVIRT);
    // 3.7 GiB at 421 MiB/s take 8,999.5 ms of the total 9,100 ms.
    assert_eq!(job.copying.unwrap().as_millis(), 8_999);
    assert_eq!(job.setup().unwrap().as_millis(), 100);
    let nova = parse_single(NOVA);
    assert_eq!((nova.vm.as_str(), nova.sent), ("7c1e", Some(Memory::from_gib(4))));
    assert_eq!(nova.copying, Some(Duration::from_secs(10)));
    let event = parse_single(HYPER_V);
    assert_eq!(
        (event.vm.as_str(), event.downtime, event.total),
        ("web01", Some(Duration::from_millis(600)), Some(Duration::from_secs(15)))
    );
    assert_eq!(migrations(&[PROXMOX, LIBVIRT, HYPER_V, NOVA].join("\n")).len(), 4);
    assert_eq!(migrations("VM,Memory\nweb01,4096"), []);
}

#[test]
fn accepts_two_spaces_before_hyper_v_vm_name() {
    let double_spaced = HYPER_V.replace("virtual machine '", "virtual machine  '");
    assert_eq!(parse_single(&double_spaced), parse_single(HYPER_V));
}

#[test]
fn wrapped_hyper_v_messages_are_joined() {
    let log = "\
TimeCreated : 3/2/2026 10:00:16 AM
Message     : The Virtual Machine Management service successfully completed the live \r
              migration of virtual machine  'web01' with a blackout time of 0.6
              seconds (VMID 0815).

TimeCreated : 3/2/2026 10:00:01 AM
Message     : The Virtual Machine Management service initiated the live migration of
              virtual machine  'web01' to destination host 'north2' (VMID 0815).";
    assert_eq!(parse_single(log), parse_single(HYPER_V));
}

#[test]
fn migrations_that_did_not_complete_are_ignored() {
    let truncated = PROXMOX.lines().take(5).collect::<Vec<_>>().join("\n");
    let problems =
        "2026-03-03 00:02:06 ERROR: migration finished with problems (duration 00:02:16)";
    let incomplete = [
        format!("{truncated}\n{problems}\nTASK ERROR: migration problems"),
        PROXMOX.replace("finished successfully", "finished with problems"),
        truncated,
        LIBVIRT.replace("Outgoing migration", "Save"),
        LIBVIRT.replace("Completed", "Failed"),
        LIBVIRT.replace("Completed", "Unbounded"),
        NOVA.replace("has completed", "has aborted"),
        VCENTER_TASKS.replace("Completed", "The operation timed out."),
    ];
    for log in incomplete {
        assert_eq!(migrations(&log), [], "{log}");
        let earlier = log.replace("2026", "2025");
        assert_eq!(
            parse_single(&format!("{earlier}\n{PROXMOX}\n{earlier}")),
            parse_single(PROXMOX)
        );
    }
}

#[test]
fn the_start_of_a_failed_migration_is_not_paired_with_another_end() {
    let lines: Vec<&str> = HYPER_V.lines().collect();
    let event = |line: &str, time: &str| line.replace("10:00:16", time).replace("10:00:01", time);
    let (end, start) = (lines[1], lines[2]);
    let mut events = [
        event(start, "8:00:00"),
        event(start, "9:00:00"),
        event(end, "9:00:15"),
        event(start, "9:30:00"),
        event(start, "10:00:00"),
        event(end, "10:00:15"),
        event(start, "11:00:00"),
    ];
    // Oldest first, then newest first. Only the starts at 9:00 and 10:00 have an end.
    for _ in 0..2 {
        assert_eq!(migrations(&events.join("\n")), [parse_single(HYPER_V), parse_single(HYPER_V)]);
        events.reverse();
    }
}

/// `Format-List` prints the time on a separate line. A completion event alone gives only the
/// downtime.
#[test]
fn parses_hyper_v_format_list_output() {
    let records: Vec<String> =
        HYPER_V.lines().skip(1).map(|line| line.replacen("\",", "\nMessage : ", 1)).collect();
    assert_eq!(parse_single(&records.join("\n\n")), parse_single(HYPER_V));
    let end = parse_single(&records[0]);
    assert_eq!((end.downtime, end.total), (Some(Duration::from_millis(600)), None));
}

/// Up to version 6, Proxmox VE logs sizes in bytes. Some versions do not log the migrate command.
#[test]
fn parses_byte_counts_of_older_proxmox_tasks() {
    let older = parse_single(
        "2020-03-31 23:59:50 starting migration of VM 201 to node 'north2' (192.0.2.12)
2020-03-31 23:59:54 starting online/live migration on unix:/run/qemu-server/201.migrate
2020-04-01 00:00:04 migration status: active (transferred 4294967296, remaining 1024), total 8589934592)
2020-04-01 00:00:05 migration speed: 744.73 MB/s - downtime 61 ms
2020-04-01 00:00:09 migration finished successfully (duration 00:00:19)",
    );
    let sent = Some(Memory::from_gib(4));
    assert_eq!(older, LoggedMigration { sent, ..parse_single(PROXMOX) });
}

/// Since version 9, Proxmox VE logs the total transferred when the migration completes.
#[test]
fn uses_final_transfer_total_of_proxmox_task() {
    let newer = PROXMOX.replace(
        "2026-03-03 00:00:05 migration status: completed",
        "2026-03-03 00:00:05 migration completed, transferred 4.9 GiB VM-state",
    );
    let task = parse_single(&newer);
    assert_eq!(task.memory, Some(Memory::from_gib(8)));
    assert_eq!(task.sent.map(|sent| sent.kib() / 1024), Some(5017));
    assert_eq!(task.copying, Some(Duration::from_secs(11)));
}

/// Proxmox VE and OpenStack log only IDs, which their VM tables map to names.
#[test]
fn resolves_vm_ids_with_a_pasted_vm_table() {
    let vm_table = "      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID\n       201 web01                running    8192              32.00 1234\n";
    assert_eq!(parse_single(&format!("{PROXMOX}\n{vm_table}")).vm, "web01");
    let id = "0f0b2c2e-7b1c-4c1b-9a55-0d2f6a3e7c1e";
    let vm_table = format!("| {id} | db01 | ACTIVE | net=10.0.0.4 |");
    let log = NOVA.replace("7c1e", id);
    assert_eq!(parse_single(&format!("{vm_table}\n{log}")).vm, "db01");
}

/// OpenStack logs the preparation time on a separate line.
#[test]
fn parses_openstack_setup_time() {
    let preparation = "2026-03-02 09:59:55.1 7 INFO nova.compute.manager [req-1] [instance: 7c1e] Took 5.21 seconds for pre_live_migration on destination host cmp2.";
    let nova = parse_single(&format!("{preparation}\n{NOVA}"));
    assert_eq!(nova.setup(), Some(Duration::from_millis(5_210)));
    assert_eq!(nova.copying, Some(Duration::from_secs(10)));
}

/// The output of `virsh` has no VM name, so the VM is identified by its memory size.
#[test]
fn matches_unnamed_log_to_the_only_vm_of_its_size() {
    let vm = |name: &str, gib| VmGroup::new(name, Memory::from_gib(gib), 2);
    let mut plan = Plan {
        vms: vec![vm("web01", 4), vm("db01", 8)],
        ..Plan::empty("test", PlatformId::KvmPacemaker)
    };
    let calibrated = learned(&plan, &migrations(LIBVIRT)).1.unwrap();
    assert!(calibrated.vms[0].memory_in_use.is_some() && calibrated.vms[1].memory_in_use.is_none());
    plan.vms.push(vm("web02", 4));
    let calibrated = learned(&plan, &migrations(LIBVIRT)).1.unwrap();
    assert!(calibrated.vms.iter().all(|vm| vm.memory_in_use.is_none()));
}

/// A migration that saturates 1 GbE measures the link, not the stream. It would be faster on 10
/// GbE.
#[test]
fn saturated_link_sets_no_stream_limit() {
    let mut plan = Plan {
        vms: vec![VmGroup::new("201", Memory::from_gib(8), 2)],
        ..Plan::empty("test", PlatformId::Proxmox)
    };
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    // The copy starts 30 s earlier, so 4.4 GiB take 40 s, which is about 0.94 Gbit/s.
    let slow = PROXMOX
        .replace("23:59:54 start migrate", "23:59:24 start migrate")
        .replace("00:00:19", "00:00:49");
    let calibrated = learned(&plan, &migrations(&slow)).1.unwrap();
    assert_eq!(calibrated.network.stream_limit, None);
    plan.network.link_speed = None;
    let calibrated = learned(&plan, &migrations(&slow)).1.unwrap();
    assert!(calibrated.network.stream_limit.is_some());
}

/// Events may be in ascending or descending order, and may span noon or midnight.
#[test]
fn parses_vcenter_migration_durations() {
    let durations = |text: &str| -> Vec<(String, u64)> {
        let parsed = migrations(text).into_iter();
        parsed.map(|migration| (migration.vm, migration.total.unwrap().as_secs())).collect()
    };
    let expected = [("web01".to_owned(), 15), ("db01".to_owned(), 60)];
    assert_eq!(durations(VCENTER), expected);
    let reversed: Vec<&str> = VCENTER.lines().rev().collect();
    assert_eq!(durations(&reversed.join("\n")), expected);
    assert_eq!(durations(VCENTER_TASKS), [("app01".to_owned(), 30)]);
}

/// Apart from one outlier, each migration takes 5 s plus 1 s per 512 MiB of memory in use.
#[test]
fn fits_rate_and_setup_time_to_vms_of_different_sizes() {
    let _wording = wording::snapshot!();
    let sizes = [4, 8, 16, 32];
    let vm = |gib| VmGroup {
        memory_in_use: Some(Memory::from_gib(gib)),
        ..VmGroup::new(&format!("vm{gib}"), Memory::from_gib(gib), 2)
    };
    let plan = Plan { vms: sizes.map(vm).to_vec(), ..Plan::empty("test", PlatformId::Vsphere8) };
    let log_entry = |gib: u64, extra_seconds: u64| LoggedMigration {
        vm: format!("vm{gib}"),
        total: Some(Duration::from_secs(5 + 2 * gib + extra_seconds)),
        ..LoggedMigration::default()
    };
    let logged =
        [log_entry(4, 0), log_entry(8, 0), log_entry(16, 30), log_entry(32, 0), log_entry(32, 0)];
    let calibration = learn(&plan, &logged);
    let rate = calibration.rate.unwrap().bytes_per_second();
    assert!(rate.abs_diff(512 * 1_048_576) < 10, "{rate}");
    assert_eq!(calibration.setup.map(|time| time.as_secs_f64().round()), Some(5.0));
    // No line can be fitted to VMs of one size, so the setup time stays the default.
    let same_size = learn(&plan, &[log_entry(8, 0), log_entry(8, 1), log_entry(8, 2)]);
    assert!(same_size.rate.is_some() && same_size.setup.is_none(), "{same_size:?}");
    // Durations that are mostly setup time give nothing. The headline explains which logs are needed.
    let too_short = [LoggedMigration { total: Some(Duration::from_secs(2)), ..log_entry(8, 0) }];
    assert_eq!(learn(&plan, &too_short), Calibration::default());
    let (text, calibrated) = learned(&plan, &too_short);
    wording::record(&text.headline);
    assert_eq!(calibrated, None);
    assert!(learned(&plan, &logged).0.blocks.len() == 2);
    // Durations do not measure the memory in use, so it stays assumed.
    let mut without_usage = plan.clone();
    without_usage.vms.iter_mut().for_each(|vm| vm.memory_in_use = None);
    let calibrated = learned(&without_usage, &logged).1.unwrap();
    assert!(calibrated.vms.iter().all(|vm| vm.memory_in_use.is_none()));
}

/// The rate is the median of all migrations. A VM's memory in use comes from its last migration.
#[test]
fn outlier_does_not_affect_the_rate() {
    let log_entry = |vm: &str, sent_mib: u64, copy_seconds: u64| LoggedMigration {
        vm: vm.to_owned(),
        memory: Some(Memory::from_mib(sent_mib)),
        sent: Some(Memory::from_mib(sent_mib)),
        copying: Some(Duration::from_secs(copy_seconds)),
        ..LoggedMigration::default()
    };
    let logged = [log_entry("a", 1000, 10), log_entry("b", 2000, 10), log_entry("a", 30_000, 10)];
    // The rates are 100, 200 and 3,000 MiB/s.
    let calibration = learn(&Plan::empty("any", PlatformId::Proxmox), &logged);
    assert_eq!(calibration.rate, Some(ByteRate::from_bytes_per_second(200 * 1_048_576)));
    let in_use = [("a".to_owned(), 30_000), ("b".to_owned(), 2000)];
    assert_eq!(calibration.in_use, in_use.map(|(vm, mib)| (vm, Memory::from_mib(mib))));
}

#[test]
fn three_logged_pauses_give_the_range() {
    let entry = |milliseconds| LoggedMigration {
        downtime: Some(Duration::from_millis(milliseconds)),
        ..LoggedMigration::default()
    };
    for platform in [
        PlatformId::HyperV2022,
        PlatformId::KvmPacemaker,
        PlatformId::Proxmox,
        PlatformId::Vsphere8,
    ] {
        let plan = Plan::empty("any", platform);
        let (calibrated, _) = learn(&plan, &[70, 40, 130].map(entry)).apply_to(&plan);
        let pause = RangeSampler::from_plan(&calibrated)
            .downtime(&VmGroup::new("vm", Memory::from_gib(8), 2))
            .live
            .unwrap()
            .downtime;
        assert_eq!(
            [pause.low, pause.likely, pause.high.unwrap()]
                .map(|time| (time.as_secs_f64() * 1e3).round()),
            [40.0, 70.0, 130.0],
            "{platform:?}"
        );
        assert!(learn(&plan, &[70, 40].map(entry)).is_empty());
    }
}

#[test]
fn a_disk_copy_is_not_setup_time() {
    for marker in ["starting storage migration", "start replication job"] {
        let log = PROXMOX
            .replace(
                "23:59:50 starting VM 201 on remote node 'north2'",
                &format!("23:49:54 {marker}"),
            )
            .replace("00:00:19", "00:10:19");
        assert_eq!(parse_single(&log), parse_single(PROXMOX));
    }
}

#[test]
fn a_mostly_empty_guest_does_not_lower_the_rate() {
    let logged = migrations(&PROXMOX.replace("4.4 GiB of 8.0 GiB", "0.9 GiB of 64.0 GiB"));
    assert_eq!(learn(&Plan::empty("any", PlatformId::Proxmox), &logged).rate, None);
}

#[test]
fn an_early_progress_line_is_not_the_amount_sent() {
    assert_eq!(parse_single(&NOVA.replace("memory 2%", "memory 45%")).sent, None);
}

#[test]
fn a_value_that_fits_worse_is_rejected() {
    let plan = Plan {
        vms: vec![VmGroup::new("web", Memory::from_gib(4), 2)],
        ..Plan::empty("any", PlatformId::Proxmox)
    };
    let entry = LoggedMigration {
        vm: "web".to_owned(),
        setup: Some(Duration::from_secs(30)),
        total: Some(Duration::from_secs(5)),
        ..LoggedMigration::default()
    };
    let (text, calibrated) = learned(&plan, &[entry]);
    assert_eq!(calibrated, Some(plan), "{}", text.headline);
    assert!(text.headline.contains("rejects a setup time"));
}

#[test]
fn reads_each_vmotion_result() {
    let result = "Hostd[7]: Vmotion task succeeded with result: (vim.host.VMotionManager.SrcVMotionResult) {\n--> vmDowntime = 45000,\n--> vmPrecopyBandwidth = 524288000,\n--> memPrecopyTime = 12000000,\n--> }\n";
    let calibration =
        learn(&Plan::empty("any", PlatformId::Vsphere8), &migrations(&result.repeat(3)));
    assert_eq!(calibration.rate, Some(ByteRate::from_bytes_per_second(500 << 20)));
    assert_eq!(
        (calibration.pauses, calibration.setup),
        (Some([Duration::from_millis(45); 3]), None)
    );
}

#[test]
fn applying_calibration_narrows_the_range() {
    let _wording = wording::snapshot!();
    let vm = VmGroup::new("201", Memory::from_gib(8), 2);
    let plan = Plan { vms: vec![vm], ..Plan::empty("test", PlatformId::Proxmox) };
    let (text, calibrated) = learned(&plan, &migrations(PROXMOX));
    let calibrated = calibrated.unwrap();
    wording::record(&text.headline);
    assert_eq!(calibrated.network.setup, Some(Duration::from_millis(8_939)));
    assert!(calibrated.vms[0].memory_in_use.is_some());
    let range_ratio = |plan: &Plan| {
        let total = RangeSampler::from_plan(plan).downtime(&plan.vms[0]).live.unwrap().total;
        total.high.unwrap().as_secs_f64() / total.low.as_secs_f64()
    };
    assert!(range_ratio(&calibrated) < 1.5 && range_ratio(&plan) > 2.0);
    assert_eq!(learned(&plan, &[]).1, None);
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    /// The input is truncated lines of real logs, in any order and with random suffixes.
    #[test]
    fn arbitrary_input_does_not_panic(
        pieces in prop::collection::vec((0usize..30, 0usize..200, ".{0,12}"), 0..20),
    ) {
        let logs = [PROXMOX, LIBVIRT, NOVA, HYPER_V, VCENTER, VCENTER_TASKS];
        let lines: Vec<&str> = logs.iter().flat_map(|log| log.lines()).collect();
        let text = pieces.iter().map(|(line, length, suffix)| {
            let line: String = lines[line % lines.len()].chars().take(*length).collect();
            format!("{line}{suffix}\n")
        });
        let parsed = migrations(&text.collect::<String>());
        let plan = Plan::empty("any", PlatformId::Proxmox);
        learned(&plan, &parsed);
    }
}
