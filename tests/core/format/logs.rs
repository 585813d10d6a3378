//! Logs of live migrations: what platforms write is read, and what is learned narrows the bands.

use std::time::Duration;

use headroom::format::logs::migrations;
use headroom::migration::band::Bands;
use headroom::migration::learned::{Learned, Logged, learn};
use headroom::model::{Plan, PlatformId, VmGroup};
use headroom::report::migration::learned::learned;
use headroom::units::{BitRate, ByteRate, Memory, parse_memory};
use proptest::prelude::*;
use test_support::wording;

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

fn only(text: &str) -> Logged {
    let found = migrations(text);
    assert_eq!(found.len(), 1, "{found:?}");
    found[0].clone()
}

#[test]
fn libvirt_time_outside_the_transfer_is_setup_time() {
    let job = |(mib, elapsed): (u32, u32)| {
        format!(
            "Job type: Completed\nTime elapsed: {elapsed} ms\nMemory processed: {mib}.000 MiB\n\
             Memory bandwidth: 100.000 MiB/s\nTotal downtime: 50 ms\nSetup time: 5 ms\n"
        )
    };
    let log = [(200, 4_000), (800, 11_000)].map(job).concat();
    let found = learn(
        &Plan::empty("", PlatformId::KvmPacemaker),
        &migrations(&log),
    );
    assert_eq!(found.rate.unwrap().bytes_per_second(), 100 << 20);
    assert_eq!(found.setup, Some(Duration::from_millis(2_500)));
}

#[test]
fn an_impossible_libvirt_bandwidth_is_ignored() {
    for bandwidth in ["0.000", "1.000", "many"] {
        let job = only(&LIBVIRT.replace("421.000", bandwidth));
        assert_eq!(job.copying, Some(Duration::from_millis(9_000)));
        assert_eq!(job.setup(), Some(Duration::from_millis(8)));
    }
}

#[test]
fn a_task_of_proxmox_says_everything() {
    let task = only(PROXMOX);
    assert_eq!(
        (task.vm.as_str(), task.memory),
        ("201", Some(Memory::from_gib(8)))
    );
    // Over midnight: ten seconds from the order to the last look.
    assert_eq!(task.copying, Some(Duration::from_secs(10)));
    assert_eq!(task.total, Some(Duration::from_secs(19)));
    assert_eq!(task.downtime, Some(Duration::from_millis(61)));
    assert_eq!(task.setup(), Some(Duration::from_millis(8_939)));
    let rate = task.rate().unwrap().megabytes();
    assert!((rate - 4.4 * 1073.741824 / 10.0).abs() < 0.1, "{rate}");
}

#[test]
fn other_platforms_say_what_they_know() {
    let job = only(LIBVIRT);
    assert_eq!(job.copying.unwrap().as_millis(), 8_999);
    assert_eq!(job.setup().unwrap().as_millis(), 100);
    let nova = only(NOVA);
    assert_eq!(
        (nova.vm.as_str(), nova.sent),
        ("7c1e", Some(Memory::from_gib(4)))
    );
    assert_eq!(nova.copying, Some(Duration::from_secs(10)));
    let event = only(HYPER_V);
    assert_eq!(
        (event.vm.as_str(), event.downtime, event.total),
        (
            "web01",
            Some(Duration::from_millis(600)),
            Some(Duration::from_secs(15))
        )
    );
    assert_eq!(
        migrations(&[PROXMOX, LIBVIRT, HYPER_V, NOVA].join("\n")).len(),
        4
    );
    assert_eq!(migrations("VM,Memory\nweb01,4096"), []);
}

#[test]
fn hyper_v_puts_two_spaces_before_the_name() {
    let real = HYPER_V.replace("virtual machine '", "virtual machine  '");
    assert_eq!(only(&real), only(HYPER_V));
}

#[test]
fn wrapped_hyper_v_messages_are_joined() {
    let list = "\
TimeCreated : 3/2/2026 10:00:16 AM
Message     : The Virtual Machine Management service successfully completed the live \r
              migration of virtual machine  'web01' with a blackout time of 0.6
              seconds (VMID 0815).

TimeCreated : 3/2/2026 10:00:01 AM
Message     : The Virtual Machine Management service initiated the live migration of
              virtual machine  'web01' to destination host 'north2' (VMID 0815).";
    assert_eq!(only(list), only(HYPER_V));
}

#[test]
fn migrations_that_did_not_complete_are_ignored() {
    let copying = PROXMOX.lines().take(5).collect::<Vec<_>>().join("\n");
    let problems =
        "2026-03-03 00:02:06 ERROR: migration finished with problems (duration 00:02:16)";
    let incomplete = [
        format!("{copying}\n{problems}\nTASK ERROR: migration problems"),
        PROXMOX.replace("finished successfully", "finished with problems"),
        copying,
        LIBVIRT.replace("Outgoing migration", "Save"),
        LIBVIRT.replace("Completed", "Failed"),
        LIBVIRT.replace("Completed", "Unbounded"),
        NOVA.replace("has completed", "has aborted"),
        VCENTER_TASKS.replace("Completed", "The operation timed out."),
    ];
    for log in incomplete {
        assert_eq!(migrations(&log), [], "{log}");
        assert_eq!(only(&format!("{log}\n{PROXMOX}\n{log}")), only(PROXMOX));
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
    for _ in 0..2 {
        assert_eq!(
            migrations(&events.join("\n")),
            [only(HYPER_V), only(HYPER_V)]
        );
        events.reverse();
    }
}

/// `Format-List` has the time in a line of its own; of an end alone the downtime is known.
#[test]
fn events_of_hyper_v_may_be_a_list() {
    let list: Vec<String> = HYPER_V
        .lines()
        .skip(1)
        .map(|line| line.replacen("\",", "\nMessage : ", 1))
        .collect();
    assert_eq!(only(&list.join("\n\n")), only(HYPER_V));
    let end = only(&list[0]);
    assert_eq!(
        (end.downtime, end.total),
        (Some(Duration::from_millis(600)), None)
    );
}

/// Up to version 6 it counted bytes, and not every version says when it gave the command.
#[test]
fn older_tasks_say_the_same_in_bytes() {
    let older = only(
        "2020-03-31 23:59:50 starting migration of VM 201 to node 'north2' (192.0.2.12)
2020-03-31 23:59:54 starting online/live migration on unix:/run/qemu-server/201.migrate
2020-04-01 00:00:04 migration status: active (transferred 4294967296, remaining 1024), total 8589934592)
2020-04-01 00:00:05 migration speed: 744.73 MB/s - downtime 61 ms
2020-04-01 00:00:09 migration finished successfully (duration 00:00:19)",
    );
    let sent = Some(Memory::from_gib(4));
    assert_eq!(
        older,
        Logged {
            sent,
            ..only(PROXMOX)
        }
    );
}

/// Since its version 9, Proxmox says once more at the end what was sent.
#[test]
fn the_last_line_of_a_task_counts() {
    let newer = PROXMOX.replace(
        "2026-03-03 00:00:05 migration status: completed",
        "2026-03-03 00:00:05 migration completed, transferred 4.9 GiB VM-state",
    );
    let task = only(&newer);
    assert_eq!(task.memory, Some(Memory::from_gib(8)));
    assert_eq!(task.sent, parse_memory("4.9 GiB", Memory::ZERO).ok());
    assert_eq!(task.copying, Some(Duration::from_secs(11)));
}

/// Proxmox VE and OpenStack log numbers, which their lists have beside the names.
#[test]
fn lists_of_vms_give_logs_their_names() {
    let list = "      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID\n       201 web01                running    8192              32.00 1234\n";
    assert_eq!(only(&format!("{PROXMOX}\n{list}")).vm, "web01");
    let id = "0f0b2c2e-7b1c-4c1b-9a55-0d2f6a3e7c1e";
    let list = format!("| {id} | db01 | ACTIVE | net=10.0.0.4 |");
    let log = NOVA.replace("7c1e", id);
    assert_eq!(only(&format!("{list}\n{log}")).vm, "db01");
}

/// What OpenStack does before the copy stands in a line of its own.
#[test]
fn openstack_says_what_it_prepares() {
    let before = "2026-03-02 09:59:55.1 7 INFO nova.compute.manager [req-1] [instance: 7c1e] Took 5.21 seconds for pre_live_migration on destination host cmp2.";
    let nova = only(&format!("{before}\n{NOVA}"));
    assert_eq!(nova.setup(), Some(Duration::from_millis(5_210)));
    assert_eq!(nova.copying, Some(Duration::from_secs(10)));
}

/// `virsh` names no VM: the only one that is as large was meant.
#[test]
fn a_log_without_a_name_is_that_of_the_only_vm_of_its_size() {
    let vm = |name: &str, gib| VmGroup::new(name, Memory::from_gib(gib), 2);
    let mut plan = Plan {
        vms: vec![vm("web01", 4), vm("db01", 8)],
        ..Plan::empty("test", PlatformId::KvmPacemaker)
    };
    let changed = learned(&plan, &migrations(LIBVIRT)).1.unwrap();
    assert!(changed.vms[0].memory_in_use.is_some() && changed.vms[1].memory_in_use.is_none());
    plan.vms.push(vm("web02", 4));
    let changed = learned(&plan, &migrations(LIBVIRT)).1.unwrap();
    assert!(changed.vms.iter().all(|vm| vm.memory_in_use.is_none()));
}

/// A log from 1 GbE says what the link carried: 10 GbE carry more.
#[test]
fn a_link_that_was_full_is_no_limit_of_connections() {
    let mut plan = Plan {
        vms: vec![VmGroup::new("201", Memory::from_gib(8), 2)],
        ..Plan::empty("test", PlatformId::Proxmox)
    };
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    let slow = PROXMOX.replace("23:59:54 start migrate", "23:59:24 start migrate");
    let changed = learned(&plan, &migrations(&slow)).1.unwrap();
    assert_eq!(changed.network.stream_limit, None);
    plan.network.link_speed = None;
    let changed = learned(&plan, &migrations(&slow)).1.unwrap();
    assert!(changed.network.stream_limit.is_some());
}

/// Newest first or last, over noon and over midnight.
#[test]
fn vcenter_says_how_long_each_took() {
    let took = |text: &str| -> Vec<(String, u64)> {
        let found = migrations(text).into_iter();
        found
            .map(|one| (one.vm, one.total.unwrap().as_secs()))
            .collect()
    };
    let both = [("db01".to_owned(), 60), ("web01".to_owned(), 15)];
    assert_eq!(took(VCENTER), both);
    let turned: Vec<&str> = VCENTER.lines().rev().collect();
    let mut turned = took(&turned.join("\n"));
    turned.reverse();
    assert_eq!(turned, both);
    assert_eq!(took(VCENTER_TASKS), [("app01".to_owned(), 30)]);
}

/// 5 s and a second for each 512 MiB that are in use.
#[test]
fn times_of_vms_of_different_sizes_say_rate_and_set_up() {
    let _wording = wording::snapshot!();
    let sizes = [4, 8, 16, 32];
    let vm = |gib| VmGroup {
        memory_in_use: Some(Memory::from_gib(gib)),
        ..VmGroup::new(&format!("vm{gib}"), Memory::from_gib(gib), 2)
    };
    let plan = Plan {
        vms: sizes.map(vm).to_vec(),
        ..Plan::empty("test", PlatformId::Vsphere8)
    };
    let one = |gib: u64, odd: u64| Logged {
        vm: format!("vm{gib}"),
        total: Some(Duration::from_secs(5 + 2 * gib + odd)),
        ..Logged::default()
    };
    let logged = [one(4, 0), one(8, 0), one(16, 30), one(32, 0), one(32, 0)];
    let told = learn(&plan, &logged);
    let rate = told.rate.unwrap().bytes_per_second();
    assert!(rate.abs_diff(512 * 1_048_576) < 10, "{rate}");
    assert_eq!(told.setup.map(|time| time.as_secs_f64().round()), Some(5.0));
    // Alike VMs draw no line, and the page says what is needed.
    let alike = [one(8, 0), one(8, 1), one(8, 2)];
    assert_eq!(learn(&plan, &alike), Learned::default());
    let (text, changed) = learned(&plan, &alike);
    wording::record(&text.headline);
    assert_eq!(changed, None);
    assert!(learned(&plan, &logged).0.blocks.len() == 2);
    // The memory that was assumed belongs to what was learned.
    let mut unknown = plan.clone();
    unknown
        .vms
        .iter_mut()
        .for_each(|vm| vm.memory_in_use = None);
    let changed = learned(&unknown, &logged).1.unwrap();
    assert!(changed.vms.iter().all(|vm| vm.memory_in_use.is_some()));
}

/// The middle one of several counts, and the last log of a VM.
#[test]
fn one_odd_migration_teaches_nothing() {
    let one = |vm: &str, sent: u64, copying: u64| Logged {
        vm: vm.to_owned(),
        memory: Some(Memory::from_gib(8)),
        sent: Some(Memory::from_mib(sent)),
        copying: Some(Duration::from_secs(copying)),
        ..Logged::default()
    };
    let logged = [one("a", 1000, 10), one("b", 2000, 10), one("a", 3000, 1)];
    let learned = learn(&Plan::empty("any", PlatformId::Proxmox), &logged);
    assert_eq!(
        learned.rate,
        Some(ByteRate::from_bytes_per_second(200 * 1_048_576))
    );
    let in_use = [("a".to_owned(), 3000), ("b".to_owned(), 2000)];
    assert_eq!(
        learned.in_use,
        in_use.map(|(vm, mib)| (vm, Memory::from_mib(mib)))
    );
}

#[test]
fn the_shortest_of_several_downtimes_is_what_the_target_takes() {
    let still = |milliseconds| Logged {
        vm: "web01".to_owned(),
        downtime: Some(Duration::from_millis(milliseconds)),
        ..Logged::default()
    };
    let plan = Plan::empty("any", PlatformId::HyperV2022);
    let learned = learn(&plan, &[1_500, 600, 2_000].map(still));
    assert_eq!(learned.resume, Some(Duration::from_millis(600)));
    let (changed, _) = learned.taken_over(&plan);
    assert_eq!(changed.network.resume, learned.resume);
    let learned = learn(&plan, &[1_500, 600].map(still));
    assert_eq!(learned, Learned::default());
}

#[test]
fn what_was_learned_is_taken_over_and_narrows_the_band() {
    let _wording = wording::snapshot!();
    let vm = VmGroup::new("201", Memory::from_gib(8), 2);
    let plan = Plan {
        vms: vec![vm],
        ..Plan::empty("test", PlatformId::Proxmox)
    };
    let (text, changed) = learned(&plan, &migrations(PROXMOX));
    let changed = changed.unwrap();
    wording::record(&text.headline);
    assert_eq!(changed.network.setup, Some(Duration::from_millis(8_939)));
    assert!(changed.vms[0].memory_in_use.is_some());
    let width = |plan: &Plan| {
        let total = Bands::of(plan).away(&plan.vms[0]).live.unwrap().total;
        total.high.unwrap().as_secs_f64() / total.low.as_secs_f64()
    };
    assert!(width(&changed) < 1.5 && width(&plan) > 2.0);
    assert_eq!(learned(&plan, &[]).1, None);
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    /// Whatever is pasted, also pieces of real logs in any order.
    #[test]
    fn nothing_that_is_pasted_ends_it(
        pieces in prop::collection::vec((0usize..30, 0usize..200, ".{0,12}"), 0..20),
    ) {
        let logs = [PROXMOX, LIBVIRT, NOVA, HYPER_V, VCENTER, VCENTER_TASKS];
        let lines: Vec<&str> = logs.iter().flat_map(|log| log.lines()).collect();
        let text = pieces.iter().map(|(line, cut, more)| {
            let line: String = lines[line % lines.len()].chars().take(*cut).collect();
            format!("{line}{more}\n")
        });
        let found = migrations(&text.collect::<String>());
        let plan = Plan::empty("any", PlatformId::Proxmox);
        learned(&plan, &found);
    }
}
