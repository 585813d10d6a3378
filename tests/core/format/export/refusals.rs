//! Moves that are predicted to fail or to time out: warnings, schedules and scripts.

use headroom_analysis::analysis::Analysis;
use headroom_model::base::code::MIGRATION_MAY_TIME_OUT;
use headroom_model::base::problem::Place;
use headroom_model::model::PlatformId::{Ganeti, KvmPacemaker, NutanixAhv, Proxmox, XcpNg};
use headroom_model::model::{MigrationMethod, Plan, PlatformId, Power, WorkloadProfile};
use headroom_model::settings::Effort;
use headroom_model::units::{BitRate, ByteRate};
use headroom_output::export::commands::Mode;
use headroom_output::export::moves_between;
use headroom_text::report::advice::describe;
use test_support::full::assess_fully;
use test_support::small_cluster::three_hosts;

use super::lab::{Lab, export_text, one_move_plan, script, slow_plan, three_moves};

/// The positions of the VM groups that have a timeout warning.
fn vms_with_timeout_warning(plan: &Plan) -> Vec<usize> {
    let problems = assess_fully(plan, Effort::QUICK).problems.into_iter();
    let warnings = problems.filter(|problem| problem.code.0 == MIGRATION_MAY_TIME_OUT);
    let position = |place| match place {
        Place::Vm(position, _) => position,
        other => panic!("{other:?}"),
    };
    warnings.map(|problem| position(problem.place)).collect()
}

/// Five VMs with this timeout, on hosts with ample capacity and a network of 1 Gbit/s.
fn with_timeout(seconds: u32) -> Plan {
    let mut plan = three_hosts("Timeouts", KvmPacemaker, "h2");
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    for host in &mut plan.hosts {
        host.memory = host.memory.times(4);
    }
    for vm in &mut plan.vms {
        vm.migration_timeout_seconds = Some(seconds);
    }
    plan
}

#[test]
fn each_running_vm_that_may_time_out_has_a_warning() {
    let mut plan = with_timeout(5);
    assert_eq!(vms_with_timeout_warning(&plan), [0, 1, 2, 3, 4]);
    plan.vms[1].power = Power::Stopped;
    plan.vms[2].restarts_to_move = true;
    plan.vms[3].migration_timeout_seconds = Some(600);
    assert_eq!(vms_with_timeout_warning(&plan), [0, 4]);
    plan.vms[3].workload.profile = WorkloadProfile::DatabaseWrite;
    assert_eq!(vms_with_timeout_warning(&plan), [0, 3, 4]);
}

#[test]
fn the_upper_end_of_the_range_counts_only_where_a_timeout_restarts_the_vm() {
    let mut plan = with_timeout(600);
    let likely = headroom_migration::migration_times(&plan)[0].live.unwrap().times().unwrap().total;
    plan.vms[0].migration_timeout_seconds = Some(likely.as_secs() as u32 + 1);
    assert_eq!(vms_with_timeout_warning(&plan), [0]);
    plan.platform = PlatformId::OpenStack;
    assert!(vms_with_timeout_warning(&plan).is_empty());
}

#[test]
fn manual_steps_flag_moves_that_exceed_the_default_timeout() {
    let mut plan = one_move_plan(KvmPacemaker, "web");
    plan.network.link_speed = Some(BitRate::from_bits_per_second(20_000_000));
    plan.vms[0].workload.dirty_rate = Some(ByteRate::from_bytes_per_second(0));
    for (manager, is_refused) in [(PlatformId::KubeVirt, true), (PlatformId::OpenStack, false)] {
        plan.platform = manager;
        let text = export_text(&plan, "moves");
        assert_eq!(text.contains("Do not start"), is_refused, "{text}");
        assert_eq!(vms_with_timeout_warning(&plan).len(), usize::from(is_refused));
    }
}

#[test]
fn a_rolling_update_names_migrations_that_may_time_out() {
    for (seconds, is_named) in [(5, true), (3_600, false)] {
        let plan = with_timeout(seconds);
        let update = describe(&Analysis::new(&plan, Effort::QUICK), "night").unwrap();
        for text in [update.headline, export_text(&plan, "schedule")] {
            assert_eq!(text.contains("may time out"), is_named, "{text}");
        }
    }
}

#[test]
fn a_refused_move_stops_the_script_before_its_first_step() {
    let mut steps = three_moves(Mode::Live);
    steps[2].way = Mode::Quick;
    let (lab, text) = (Lab::new(), script(Proxmox, &steps));
    for options in ["--dry-run", "", "--confirm 3"] {
        lab.run(&text, options).assert_stopped("restartsToMove", 0);
    }
}

#[test]
fn no_tool_starts_a_move_that_times_out_or_leaves_its_disks() {
    for platform in [Proxmox, XcpNg, NutanixAhv, Ganeti] {
        let mut plan = one_move_plan(platform, "101");
        plan.vms[0].migration_timeout_seconds = Some(1);
        Lab::new().run(&export_text(&plan, "moves"), "").assert_stopped("timeout", 0);
    }
    let mut plan = one_move_plan(XcpNg, "101");
    plan.vms[0].local_disks = true;
    Lab::new().run(&export_text(&plan, "moves"), "").assert_stopped("local disks", 0);
}

#[test]
fn virsh_uses_the_method_that_the_label_names() {
    let check = |plan: &Plan, label: &str, options: &str| {
        let text = export_text(plan, "moves");
        assert!(text.contains(&format!("# 1 of 1: {label}, about ")), "{text}");
        Lab::new().run(&text, "").assert_done(&[&format!(
            "virsh migrate {options}--persistent --undefinesource --domain 101 --desturi \
             qemu+ssh://h2/system"
        )]);
    };
    let mut plan = slow_plan(KvmPacemaker, "101");
    check(&plan, "paused during the transfer", "");
    plan.network.slows_guest = Some(true);
    check(&plan, "live migration with auto-converge", "--live --auto-converge ");
    plan.network.method = Some(MigrationMethod::PostCopyAfterPass);
    check(&plan, "post-copy live migration", "--live --postcopy --postcopy-after-precopy ");
}

#[test]
fn vms_that_move_together_each_keep_their_own_method() {
    let mut current = with_timeout(600);
    current.vms.truncate(2);
    current.vms[1].workload.profile = WorkloadProfile::DatabaseWrite;
    for vm in &mut current.vms {
        vm.affinity = Some("pair".to_owned());
    }
    let mut proposed = current.clone();
    for vm in &mut proposed.vms {
        vm.current_hosts = vec!["h2".to_owned()];
    }
    let text = moves_between(&current, &proposed).unwrap().text;
    assert!(text.contains("move 'live' '' 'a'"), "{text}");
    assert!(text.contains("move 'refused' '' 'b'"), "{text}");
}

/// The script that moves the third VM from h1 to h2, where the fourth runs and memory is ample.
fn script_after(change: impl Fn(&mut Plan)) -> String {
    let mut current = three_hosts("Lab", Proxmox, "h2");
    change(&mut current);
    let mut proposed = current.clone();
    proposed.vms[2].current_hosts = vec!["h2".to_owned()];
    moves_between(&current, &proposed).unwrap().text
}

#[test]
fn a_move_that_breaks_a_rule_blames_the_rule_and_not_the_capacity() {
    let text = script_after(|plan| {
        for vm in &mut plan.vms[2..4] {
            vm.anti_affinity = Some("pair".to_owned());
        }
    });
    assert!(text.contains("A placement rule keeps c from running on h2"), "{text}");
    assert!(!text.contains("Free capacity"), "{text}");
}

#[test]
fn a_script_never_looks_up_a_name_that_an_import_has_numbered() {
    let named = |name: &str| script_after(|plan| plan.vms[2].name = name.to_owned());
    let text = named("e (2)");
    assert!(text.contains("Move the VM e that runs on h1 to h2"), "{text}");
    assert!(!text.contains("'' 'e (2)'"), "{text}");
    // No VM is called “room”, so this is a name of its own.
    assert!(named("room (2)").contains("'' 'room (2)'"));
}
