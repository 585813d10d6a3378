//! Calibration learns only what a log shows: each format with a drain, a storage migration and a failure.
//!
//! The logs are model-written, in the form of public ones. `tests/core/learning.rs` has real logs of libvirt.

use headroom_migration::{Environment, goodput};
use headroom_model::model::{Plan, PlatformId, VmGroup, WorkloadProfile};
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::{BitRate, Memory};
use headroom_output::logs::read;
use headroom_text::report::migration::learned::{Learned, learned};

/// Each VM has this many GiB, and uses all of them.
const GIB: u64 = 24;

#[derive(Debug, Clone, Copy, PartialEq)]
enum Kind {
    Memory,
    Storage,
    Failed,
}

/// A migration whose copy starts and ends this many seconds after 22:00 on one day.
#[derive(Clone, Copy)]
struct Move {
    vm: u32,
    kind: Kind,
    start: u64,
    end: u64,
}

/// The lines about one migration, each with its time.
type Format = fn(Move) -> Vec<(u64, String)>;

fn iso(time: u64) -> String {
    format!("2026-09-14 {}:{:02}:{:02}", 22 + time / 3600, time / 60 % 60, time % 60)
}

fn american(time: u64) -> String {
    format!("9/14/2026 {}:{:02}:{:02} PM", 10 + time / 3600, time / 60 % 60, time % 60)
}

/// Each task has its own log, so all its lines stay together.
fn proxmox(Move { vm, kind, start, end }: Move) -> Vec<(u64, String)> {
    let (first, last, seconds) = (iso(start), iso(end), end - start + 4);
    let live =
        format!("{first} starting online/live migration on unix:/run/qemu-server/{vm}.migrate");
    let progress = |gib| {
        format!(
            "{last} migration active, transferred {gib}.0 GiB of {GIB}.0 GiB VM-state, 300.0 MiB/s"
        )
    };
    let finished = format!(
        "{last} migration finished successfully (duration 00:{:02}:{:02})",
        seconds / 60,
        seconds % 60
    );
    let rest = match kind {
        Kind::Memory => format!(
            "{live}\n{}\n{last} average migration speed: 1.0 GiB/s - downtime 48 ms\n{finished}",
            progress(GIB)
        ),
        Kind::Storage => format!(
            "{first} found local disk 'local-lvm:vm-{vm}-disk-0' (attached)\n{first} copying local disk images\n{finished}"
        ),
        Kind::Failed => format!(
            "{live}\n{}\n{last} ERROR: online migrate failure - aborting\n{last} ERROR: migration finished with problems (duration 00:09:00)",
            progress(3)
        ),
    };
    vec![(
        start,
        format!("{first} starting migration of VM {vm} to node 'birch' (192.0.2.7)\n{rest}"),
    )]
}

fn libvirt(Move { kind, start, end, .. }: Move) -> Vec<(u64, String)> {
    let (state, disk) = match kind {
        Kind::Memory => ("Completed", ""),
        Kind::Storage => ("Completed", "File processed:   180.000 GiB\n"),
        Kind::Failed => ("Failed", ""),
    };
    let (seconds, mib) = (end - start, GIB * 1024);
    let text = format!(
        "Job type:         {state}\nOperation:        Outgoing migration\nTime elapsed:     {seconds}900 ms\nMemory processed: {mib}.000 MiB\n\
         Memory total:     {mib}.000 MiB\nMemory bandwidth: {} MiB/s\n{disk}Total downtime:   70 ms\nSetup time:       9 ms",
        mib / seconds
    );
    vec![(start, text)]
}

fn nova(Move { vm, kind, start, end }: Move) -> Vec<(u64, String)> {
    let line = |time, text: &str| {
        (
            time,
            format!(
                "{}.250 31 INFO nova.virt.libvirt.driver [req-4 - -] [instance: {vm}] {text}",
                iso(time)
            ),
        )
    };
    let (bytes, disk) = (GIB << 30, if kind == Kind::Storage { 180_u64 << 30 } else { 0 });
    let progress = format!(
        "Migration running for {} secs, memory 0% remaining (bytes processed={bytes}, remaining=4096, total={bytes}); \
         disk 0% remaining (bytes processed={disk}, remaining=0, total={disk}).",
        end - start
    );
    vec![
        line(start, "Took 2.10 seconds for pre_live_migration on destination host birch."),
        line(end, &progress),
        line(
            end + 1,
            if kind == Kind::Failed {
                "Migration operation has aborted"
            } else {
                "Migration operation has completed"
            },
        ),
    ]
}

fn esxi(Move { vm, kind, start, end }: Move) -> Vec<(u64, String)> {
    let result = if kind == Kind::Failed { "failed" } else { "succeeded" };
    let (rate, micros) = if kind == Kind::Storage {
        (0, 0)
    } else {
        ((GIB << 30) / (end - start), (end - start) * 1_000_000)
    };
    let text = format!(
        "{}.{vm}Z In(166) Hostd[9]: Vmotion task {result} with result: (vim.host.VMotionManager.SrcVMotionResult) {{\n\
         -->    vmDowntime = 31{vm},\n-->    vmPrecopyBandwidth = {rate},\n-->    memPrecopyTime = {micros},\n--> }}",
        iso(end).replace(' ', "T")
    );
    vec![(end, text)]
}

fn event(time: u64, message: &str) -> (u64, String) {
    (time, format!("\"{}\",\"{message}\"", american(time)))
}

fn hyper_v(Move { vm, kind, start, end }: Move) -> Vec<(u64, String)> {
    let service = "The Virtual Machine Management service";
    let first = event(
        start,
        &format!(
            "{service} initiated the live migration of virtual machine '{vm}' to destination host 'birch' (VMID 3E)."
        ),
    );
    let last = event(
        end,
        &format!(
            "{service} successfully completed the live migration of virtual machine '{vm}' with a blackout time of 0.7 seconds (VMID 3E)."
        ),
    );
    match kind {
        Kind::Memory => vec![first, last],
        Kind::Storage => vec![
            first,
            event(
                end - 9,
                &format!(
                    "Storage migration for virtual machine '{vm}' (3E) completed successfully."
                ),
            ),
            last,
        ],
        Kind::Failed => vec![
            first,
            event(
                end,
                &format!(
                    "Virtual machine migration operation for '{vm}' failed at migration source 'ash'. (Virtual machine ID 3E)"
                ),
            ),
        ],
    }
}

fn vcenter(Move { vm, kind, start, end }: Move) -> Vec<(u64, String)> {
    let target = if kind == Kind::Storage { "ash.example, silver" } else { "birch.example, gold" };
    let last = match kind {
        Kind::Failed => format!("Cannot migrate {vm} from ash.example, gold to {target} in Campus"),
        _ => format!(
            "Migration of virtual machine {vm} from ash.example, gold to {target} completed"
        ),
    };
    vec![
        event(
            start,
            &format!(
                "Hot migrating {vm} from ash.example, gold in Campus to {target} in Campus with encryption"
            ),
        ),
        event(start + 3, &format!("Migrating {vm} off host ash.example in Campus")),
        event(end, &last),
    ]
}

fn vcenter_tasks(Move { vm, kind, start, end }: Move) -> Vec<(u64, String)> {
    let name = if kind == Kind::Storage { "Relocate" } else { "Migrate" };
    let status = if kind == Kind::Failed { "The operation timed out." } else { "Completed" };
    vec![(
        start,
        format!(
            "{name} virtual machine,{vm},{status},4 ms,\"{}\",\"{}\"",
            american(start),
            american(end)
        ),
    )]
}

const FORMATS: [(PlatformId, Format); 7] = [
    (PlatformId::Proxmox, proxmox),
    (PlatformId::KvmPacemaker, libvirt),
    (PlatformId::KvmPacemaker, nova),
    (PlatformId::Vsphere8, esxi),
    (PlatformId::HyperV2022, hyper_v),
    (PlatformId::Vsphere8, vcenter),
    (PlatformId::Vsphere8, vcenter_tasks),
];

fn log(format: Format, moves: &[Move]) -> String {
    let mut lines = Vec::from_iter(moves.iter().copied().flat_map(format));
    lines.sort_by_key(|(time, _)| *time);
    Vec::from_iter(lines.into_iter().map(|(_, line)| line)).join("\n")
}

/// Six idle VMs named 101 to 106.
fn plan(platform: PlatformId) -> Plan {
    let vm = |number: u32| {
        let mut vm = VmGroup::new(&number.to_string(), Memory::from_gib(GIB), 2);
        (vm.memory_in_use, vm.workload.profile) =
            (Some(Memory::from_gib(GIB)), WorkloadProfile::Idle);
        vm
    };
    Plan { vms: (101..=106).map(vm).collect(), ..Plan::empty("Campus", platform) }
}

fn learn(plan: &Plan, text: &str) -> Learned {
    learned(plan, &read(text))
}

/// The rate of one migration in MB/s.
fn rate(plan: &Plan) -> f64 {
    goodput::alone(&Environment::from_plan(plan).network).megabytes()
}

#[track_caller]
fn assert_rate(learned: &Learned, expected: f64) {
    let actual = rate(learned.plan.as_ref().expect(&learned.text.headline));
    assert!(
        (actual / expected - 1.0).abs() < 0.1,
        "{actual} instead of {expected}: {}",
        learned.text.headline
    );
}

/// 24 GiB take 120 s at this rate, in MB/s.
const RATE: f64 = 214.7;
const ALONE: Move = Move { vm: 101, kind: Kind::Memory, start: 60, end: 180 };

/// Three VMs that start together, and end after this many seconds.
fn drain(seconds: u64) -> [Move; 3] {
    [102, 103, 104].map(|vm| Move { vm, start: 600, end: 600 + seconds, ..ALONE })
}

#[test]
fn a_drain_does_not_lower_the_rate() {
    for (platform, format) in FORMATS {
        let mut plan = plan(platform);
        assert_rate(&learn(&plan, &log(format, &[ALONE])), RATE);
        let mixed = learn(&plan, &log(format, &[&[ALONE][..], &drain(360)].concat()));
        assert_rate(&mixed, RATE);
        assert!(
            mixed.text.headline.contains("3 migrations shared the link"),
            "{}",
            mixed.text.headline
        );

        // A drain that fills the plan's link changes no rate.
        plan.network.link_speed = Some(BitRate::from_gigabits(1));
        let seconds = (3.0 * 120.0 * RATE / rate(&plan)) as u64;
        let learned = learn(&plan, &log(format, &drain(seconds)));
        assert!(!learned.values.contains(&"transfer rate".to_owned()), "{:#?}", learned.text);
        assert!(
            learned.text.headline.contains("ran alone") && learned.mismatch.is_none(),
            "{}",
            learned.text.headline
        );
    }
}

#[test]
fn a_slow_drain_limits_the_rate_to_that_of_all_its_migrations() {
    // libvirt logs no times of day.
    for (platform, format) in
        FORMATS.into_iter().filter(|(_, format)| !log(*format, &[ALONE]).contains("Job type"))
    {
        assert_rate(&learn(&plan(platform), &log(format, &drain(360))), RATE);
    }
}

#[test]
fn storage_migrations_and_failures_teach_nothing() {
    for ((platform, format), kind) in
        FORMATS.into_iter().flat_map(|format| [(format, Kind::Storage), (format, Kind::Failed)])
    {
        let (plan, other) = (plan(platform), Move { vm: 105, kind, start: 900, end: 1440 });
        let only = learn(&plan, &log(format, &[other]));
        assert!(
            only.plan.is_none() && only.text.headline.contains("Ignored 1 migration"),
            "{kind:?}: {:#?}",
            only.text
        );
        let [with, without] = [&[ALONE, other, Move { vm: 106, ..other }][..], &[ALONE]]
            .map(|moves| learn(&plan, &log(format, moves)));
        assert_eq!(with.plan, without.plan, "{kind:?}: {}", with.text.headline);
    }
}

#[test]
fn a_failed_migration_still_shares_the_link() {
    let formats: [Format; 6] = [proxmox, nova, esxi, hyper_v, vcenter, vcenter_tasks];
    for format in formats {
        let logged = read(&log(format, &[ALONE, Move { vm: 102, kind: Kind::Failed, ..ALONE }]));
        assert_eq!(logged.migrations[0].sharing.unwrap().factor(), 2.0);
    }
}

#[test]
fn migrations_between_other_hosts_and_repeated_lines_share_no_link() {
    let own = log(vcenter, &[ALONE]);
    let elsewhere =
        log(vcenter, &[Move { vm: 102, ..ALONE }]).replace("ash", "cedar").replace("birch", "elm");
    let logged = read(&[own, elsewhere, log(vcenter_tasks, &[ALONE])].join("\n")).migrations;
    assert!(logged.len() == 2 && logged.iter().all(|entry| !entry.is_shared()), "{logged:?}");
}

#[test]
fn a_change_of_both_host_and_datastore_is_a_storage_migration() {
    let logged =
        read(&log(vcenter, &[ALONE]).replace("birch.example, gold", "birch.example, silver"));
    assert_eq!((logged.migrations.len(), logged.with_storage), (0, 1));
}

#[test]
fn events_of_different_days_are_no_pair() {
    for (platform, format) in [FORMATS[4], FORMATS[5]] {
        let text = log(format, &[ALONE]).replace("9/14/2026 10:01", "9/3/2026 10:01");
        assert_eq!(learn(&plan(platform), &text).plan, None);
    }
}

#[test]
fn the_latest_migration_gives_the_memory_in_use() {
    let earlier = log(proxmox, &[ALONE])
        .replace("09-14", "08-30")
        .replace("transferred 24.0", "transferred 20.0");
    let mut plan = plan(PlatformId::Proxmox);
    plan.vms[0].memory_in_use = None;
    let learned = learn(&plan, &format!("{}\n{earlier}", log(proxmox, &[ALONE])));
    assert_eq!(learned.plan.unwrap().vms[0].memory_in_use, Some(Memory::from_gib(GIB)));
}

#[test]
fn a_duration_that_no_memory_copy_explains_is_ignored() {
    let learned =
        learn(&plan(PlatformId::HyperV2022), &log(hyper_v, &[Move { end: 3060, ..ALONE }]));
    assert!(
        learned.plan.is_none() && learned.text.headline.contains("101 in 50"),
        "{}",
        learned.text.headline
    );
}

#[test]
fn a_vm_that_the_plan_lacks_is_named_until_it_has_a_size() {
    let mut plan = plan(PlatformId::HyperV2022);
    plan.vms[0].name = "Ledger".to_owned();
    assert_rate(&learn(&plan, &log(hyper_v, &[ALONE]).replace("'101'", "'LEDGER'")), RATE);

    let moves = [0, 300, 600].map(|delay| Move { start: delay, end: delay + 120, ..ALONE });
    let mut logged = read(&log(hyper_v, &moves).replace("'101'", "'Archive'"));
    let first = learned(&plan, &logged);
    assert_eq!(
        (first.values, first.unsized_vms),
        (vec!["pause".to_owned()], vec!["Archive".to_owned()])
    );
    assert!(first.text.headline.contains("Archive is not in this plan"));
    assert!(
        logged.set_memory("archive", Memory::from_gib(GIB))
            && !logged.set_memory("other", Memory::from_gib(1))
    );
    let second = learned(&plan, &logged);
    assert!(second.unsized_vms.is_empty() && second.values.contains(&"transfer rate".to_owned()));
    assert_eq!(second.plan.unwrap().vms, plan.vms);
}

#[test]
fn a_measurement_covers_only_the_logged_transport() {
    let before = plan(PlatformId::HyperV2022);
    let after = learn(&before, &log(hyper_v, &[ALONE])).plan.unwrap();
    for option in [TransportOption::Tcp, TransportOption::Smb, TransportOption::Rdma] {
        let [before, after] = [&before, &after].map(|plan| {
            let mut plan = plan.clone();
            option.apply_to(&mut plan);
            rate(&plan)
        });
        assert_eq!(before, after, "{option:?}");
    }

    // Proxmox VE logs its transport. It replaces an assumed one, but not an entered one.
    let insecure =
        log(proxmox, &[ALONE]).replace("unix:/run/qemu-server/101.migrate", "tcp:192.0.2.7:60000");
    let mut plan = plan(PlatformId::Proxmox);
    let adopted = learn(&plan, &insecure);
    assert_rate(&adopted, RATE);
    assert_eq!(TransportOption::from_plan(&adopted.plan.unwrap()), TransportOption::Insecure);
    TransportOption::Tcp.apply_to(&mut plan);
    let ignored = learn(&plan, &insecure);
    assert!(ignored.plan.is_none() && ignored.text.headline.contains("another transport"));
}

#[test]
fn a_link_speed_that_a_rate_needs_stays_assumed() {
    let plan =
        learn(&plan(PlatformId::Vsphere8), &log(esxi, &[Move { end: 70, ..ALONE }])).plan.unwrap();
    let network = Environment::from_plan(&plan).network;
    assert!(network.link_speed.value == BitRate::from_gigabits(25) && network.is_link_assumed());
}
