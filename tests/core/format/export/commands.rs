//! Checks the steps in generated move scripts, and that VM names cannot inject code.

use headroom_model::model::{Plan, PlatformId};
use headroom_model::settings::Effort;
use headroom_output::export::commands::{Mode, Script, VmMove, commands};
use headroom_output::export::exported;
use proptest::prelude::*;

use test_support::arbitrary;
use test_support::small_cluster::three_hosts;
use test_support::wording;

/// A script that uses `name` in a comment, in a step and in a move that cannot be scheduled.
fn script(platform: PlatformId, name: &str) -> String {
    let step = VmMove {
        vm: name.to_owned(),
        from: "h1".to_owned(),
        to: "h2".to_owned(),
        way: Mode::Live,
        time: "14 s".to_owned(),
    };
    let script =
        Script { remarks: vec![name.to_owned()], steps: vec![step.clone()], stuck: vec![step] };
    commands(platform, &script)
}

/// The part of a script that depends on the plan.
fn plan_section(text: &str) -> &str {
    text.split("# The rest of this script").next().unwrap()
}

/// Evaluates a PowerShell expression that joins single-quoted strings and `[char]0xNNNN` values
/// with `+`. PowerShell accepts five characters as single quotes, and a doubled quote is an escaped
/// one.
fn eval_powershell_string(argument: &str) -> String {
    let argument = argument.strip_prefix('(').and_then(|a| a.strip_suffix(')')).unwrap_or(argument);
    let is_quote = |c: char| matches!(c, '\'' | '\u{2018}'..='\u{201b}');
    let mut code_units: Vec<u16> = Vec::new();
    let chars: Vec<char> = argument.chars().collect();
    let mut index = 0;
    while index < chars.len() {
        if is_quote(chars[index]) {
            index += 1;
            loop {
                if is_quote(chars[index]) {
                    index += 1;
                    if index >= chars.len() || !is_quote(chars[index]) {
                        break;
                    }
                }
                code_units.extend(chars[index].encode_utf16(&mut [0; 2]).iter());
                index += 1;
            }
        } else {
            let rest: String = chars[index..].iter().collect();
            let digits = rest.strip_prefix("[char]0x").unwrap();
            code_units.push(u16::from_str_radix(&digits[..4], 16).unwrap());
            index += 12;
        }
        let rest: String = chars[index..].iter().collect();
        assert!(rest.is_empty() || rest.starts_with(" + "), "{argument}");
        index += if rest.is_empty() { 0 } else { 3 };
    }
    String::from_utf16(&code_units).unwrap()
}

proptest! {
    #[test]
    fn powershell_quoting_round_trips_any_name(name in arbitrary::names()) {
        let text = script(PlatformId::HyperV2022, &name);
        prop_assert!(text.is_ascii(), "{}", text);
        let mut lines = plan_section(&text).lines();
        match lines.find_map(|line| line.strip_prefix("  @{ Mode = 'live'; Name = ")) {
            Some(rest) => {
                let argument = rest.strip_suffix("; From = 'h1'; To = 'h2' }").unwrap();
                prop_assert_eq!(eval_powershell_string(argument), name);
            }
            None => prop_assert_eq!(text.matches("\n  @{ Manual = ").count(), 2),
        }
    }

    #[test]
    fn no_name_adds_a_line(name in arbitrary::names()) {
        for platform in [PlatformId::HyperV2022, PlatformId::XcpNg] {
            let line_count = |name| plan_section(&script(platform, name)).split(['\n', '\r']).count();
            prop_assert_eq!(line_count(&name), line_count("a"));
        }
    }
}

/// The first of three hosts is overloaded.
fn plan(platform: PlatformId) -> Plan {
    three_hosts("Three", platform, "h1")
}

fn export_text(plan: &Plan, kind: &str) -> String {
    exported(plan, kind, Effort::QUICK).unwrap().text
}

#[test]
fn a_vm_restarts_if_the_target_has_an_incompatible_cpu() {
    let mut plan = plan(PlatformId::HyperV2022);
    plan.policy.processor_compatibility = Some(false);
    let processors = ["Intel Ice Lake", "Intel Cascade Lake", "AMD Milan"];
    for (host, processor) in plan.hosts.iter_mut().zip(processors) {
        host.processor = Some(processor.to_owned());
    }
    // Between generations, a live migration needs a check first.
    let assert_no_unchecked_move = |text: String| {
        let mut live = text.lines().filter(|line| line.contains("Mode = 'live'")).peekable();
        assert!(live.peek().is_none() || text.contains("check the target's CPU"), "{text}");
        assert!(live.all(|line| !line.contains("'h3'")), "{text}");
    };
    for kind in ["fewest-moves", "moves"] {
        let text = export_text(&plan, kind);
        assert!(text.contains("Mode = 'restart'"), "{text}");
        assert_no_unchecked_move(text);
    }
    plan.vms[1].current_hosts.clear();
    assert_no_unchecked_move(export_text(&plan, "moves"));
}

#[test]
fn only_moved_vms_get_a_command() {
    let _wording = wording::snapshot!();
    let text = export_text(&plan(PlatformId::HyperV2022), "fewest-moves");
    assert_eq!(text.matches("@{ Mode = ").count(), 1, "{text}");
    wording::record(plan_section(&text));
    let mut safe = plan(PlatformId::HyperV2022);
    safe.hosts.iter_mut().for_each(|host| host.memory = host.memory.times(4));
    let text = export_text(&safe, "fewest-moves");
    assert!(text.lines().all(|line| line.starts_with('#')), "{text}");
    wording::record(&text);
}

#[test]
fn moves_to_the_planned_placement_are_numbered() {
    let _wording = wording::snapshot!();
    let text = export_text(&plan(PlatformId::XenServer8), "moves");
    wording::record(plan_section(&text));
    assert!(text.contains("# 1 of ") && !text.contains("\n  manual '"), "{text}");
    let mut partly_placed = plan(PlatformId::XenServer8);
    partly_placed.vms[0].current_hosts.clear();
    let text = export_text(&partly_placed, "moves");
    wording::record(plan_section(&text));
    assert!(!plan_section(&text).contains("'a'"), "{text}");
    let steps = text.split_once("steps() {\n").unwrap().1;
    assert!(steps.lines().nth(1).unwrap().starts_with("  manual '"), "{text}");
}

#[test]
fn other_cluster_managers_get_manual_steps_and_longer_detection() {
    let _wording = wording::snapshot!();
    let mut plan = plan(PlatformId::KvmPacemaker);
    let pacemaker = plan.failover().detection();
    for manager in [
        PlatformId::KubeVirt,
        PlatformId::Ovirt,
        PlatformId::OpenStack,
        PlatformId::CloudStack,
        PlatformId::KvmOther,
    ] {
        plan.platform = manager;
        let text = export_text(&plan, "fewest-moves");
        assert!(text.contains("\n# 1. Move ") && text.ends_with("\nexit 1\n"), "{text}");
        assert!(!text.contains("virsh") && !text.contains("crm_"), "{text}");
        wording::record(&text);
        let detection = headroom_migration::Detection::from_plan(&plan).total();
        assert!(detection > pacemaker.value && !plan.failover().detection().verified);
    }
    plan.platform = PlatformId::KvmPacemaker;
    assert!(export_text(&plan, "fewest-moves").contains("crm_simulate"));
}
