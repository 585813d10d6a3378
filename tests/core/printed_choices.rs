//! Each choice, and each step for the meantime, gives its printed result to someone who only reads its words.

use headroom::analyze;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::edit::assignment::Assignment;
use headroom_model::edit::names::single_hosts;
use headroom_model::model::{HostGroup, Plan, PlatformId, Priority, VmGroup, VmMemory};
use headroom_model::settings::choices::Choice;
use headroom_model::units::Memory;
use headroom_text::report::advice::{ChoiceText, ChoicesText};
use test_support::clusters::seeds;
use test_support::oracle::Random;
use test_support::ordinary::plan_with_short_sum;

/// A cluster that lacks memory. Some also have HA off, VMs of low priority, or an oversized VM.
fn failing_cluster(seed: u64) -> Plan {
    let (mut plan, random) = (plan_with_short_sum(seed), &mut Random::new(seed + 7).fork());
    match random.below(4) {
        0 => plan.policy.ha_enabled = Some(false),
        1 if plan.vms.len() > 1 => plan.vms[0].priority = Priority::Low,
        2 => {
            let placed = plan.vms[0].current_hosts.first().cloned();
            let (gib, used) = (Memory::from_gib(48), Some(Memory::from_gib(2 + random.below(10))));
            let vm = VmGroup { memory_in_use: used, ..VmGroup::new("reports", gib, 2) };
            plan.vms.push(VmGroup { current_hosts: Vec::from_iter(placed), ..vm });
        }
        _ => {}
    }
    plan
}

/// The number that follows `start`, and the text after it.
fn number_after<'a>(text: &'a str, start: &str) -> Option<(u64, &'a str)> {
    text.match_indices(start).find_map(|(index, _)| {
        let rest = &text[index + start.len()..];
        let end = rest.find(|c: char| !c.is_ascii_digit() && c != ',').unwrap_or(rest.len());
        Some((rest[..end].replace(',', "").parse().ok()?, &rest[end..]))
    })
}

fn set(plan: &mut Plan, key: &str, value: &str) {
    Assignment::new(key, value).unwrap().apply(plan).unwrap();
}

/// Makes the settings that a text in lowercase names.
fn follow_settings(plan: &mut Plan, text: &str) {
    if text.contains("enable ha") {
        plan.policy.ha_enabled = Some(true);
    }
    if text.contains("automate drs") || text.contains("turn on drs") {
        plan.policy.after_failure = Some(headroom_model::model::AfterFailure::Rearrange);
    }
    for mode in plan.schedulers().iter().copied() {
        let name = mode.word().key.split_once('-').map_or("?", |(_, name)| name);
        if [format!("scheduler to {name}"), format!("strategy to {name}")]
            .iter()
            .any(|words| text.contains(words))
        {
            plan.policy.scheduler = Some(mode);
        }
    }
}

/// Follows a choice. Lists of single VMs, and the names of new hosts, come from the exported plan.
fn follow(plan: &Plan, row: &ChoiceText, exported: &Plan) -> Plan {
    let text = format!("{}. {}", row.title, row.details.join(" ")).to_lowercase();
    let mut plan = plan.clone();
    plan.hosts = plan.hosts.iter().flat_map(single_hosts).collect();
    if let Some((gib, rest)) =
        number_after(&text, "add ").filter(|(_, rest)| rest.starts_with(" gib"))
    {
        let is_for_all = rest.starts_with(" gib to each host")
            || rest.starts_with(" gib of memory to each host");
        let words = Vec::from_iter(rest.split([' ', ',', '.']));
        for host in plan.hosts.iter_mut().filter(|host| is_for_all || words.contains(&&*host.name))
        {
            host.memory = host.memory.plus(Memory::from_gib(gib));
        }
    }
    if let Some((count, rest)) = number_after(&text, "buy ") {
        let (gib, rest) = number_after(rest, " of ").unwrap();
        let (cores, _) = number_after(rest, " and ").unwrap();
        let names = exported
            .hosts
            .iter()
            .flat_map(single_hosts)
            .skip(plan.hosts.len())
            .take(count as usize);
        plan.hosts.extend(Vec::from_iter(
            names.map(|host| HostGroup::new(&host.name, Memory::from_gib(gib), cores as u32)),
        ));
    }
    follow_settings(&mut plan, &text);
    if ["move ", "place the vms", "preferred failover hosts", "restart priority", "stay down"]
        .iter()
        .any(|words| text.contains(words))
    {
        (plan.vms, plan.rules) = (exported.vms.clone(), exported.rules.clone());
    }
    plan
}

/// The shortfall after the target failures, in GiB as it is printed.
fn shortfall(plan: &Plan) -> Option<u64> {
    analyze(plan)
        .overview()
        .unwrap()
        .memory()
        .shortfall()
        .map(|memory| memory.kib().div_ceil(1 << 20))
}

/// Follows a step for the meantime. Returns the kind of the step, and whether its gain is true.
fn follow_step(plan: &mut Plan, step: &str) -> (usize, bool) {
    let text = step.to_lowercase();
    if let Some((gib, _)) = number_after(&text, "the memory is still ") {
        return (0, shortfall(plan) == Some(gib));
    }
    let mut changed = plan.clone();
    let kind = if text.contains("of low priority may stay down") {
        set(&mut changed, "policy.shed", "low");
        1
    } else if text.starts_with("reduce the memory of reports") {
        let gib = number_after(&text, " gib to ").unwrap().0;
        changed.vms.last_mut().unwrap().memory = VmMemory::Static(Memory::from_gib(gib));
        2
    } else {
        // The other steps build on the free ones.
        follow_settings(&mut changed, &text);
        *plan = changed.clone();
        3
    };
    let analysis = analyze(&changed);
    let overview = analysis.overview().unwrap();
    let holds = if let Some((_, status)) = text.split_once("the cluster is then ") {
        status.starts_with(&overview.status().label().to_lowercase())
    } else if let Some((_, rest)) = number_after(&text, "the shortfall then drops from ") {
        number_after(rest, " to ").map(|(gib, _)| gib) == shortfall(&changed)
    } else if text.contains("the total memory is then enough") {
        shortfall(&changed).is_none()
    } else if let Some((_, rest)) = text.split_once("after the worst failure") {
        let failures = overview.assessment().failures();
        let down = failures
            .evaluate_hosts(&failures.worst(), headroom_model::settings::Effort::QUICK)
            .down
            .len() as u64;
        number_after(rest, " to ").map(|(vms, _)| vms) == Some(down)
    } else {
        kind == 3 && (!text.contains("ha then restarts") || changed.policy.ha_enabled == Some(true))
    };
    (kind, holds)
}

#[test]
fn each_choice_and_each_step_gives_its_printed_result() {
    let (mut faults, mut rows, mut steps) = (Vec::new(), 0, [0; 4]);
    let seeds = seeds(&[], 200);
    for &seed in &seeds {
        let plan = failing_cluster(seed);
        let analysis = analyze(&plan);
        let overview = analysis.overview().unwrap();
        let Some(text) = ChoicesText::new(overview) else { continue };
        for (row, choice) in text.rows.iter().zip(overview.choices()) {
            rows += 1;
            let followed = follow(&plan, row, &choice.then.plan);
            let followed = analyze(&followed);
            let mut after = followed.overview().unwrap();
            if row.result.contains(" if ") {
                after = after.second_plan().map_or(after, |second| second.overview());
            }
            let found = (after.status(), after.headroom().map(|headroom| headroom.vms));
            if found.0 != row.status || found.1 < row.headroom {
                faults.push(format!("seed {seed}: {found:?} after {row:?}"));
            }
        }
        let mut repaired = plan.clone();
        for step in &text.meanwhile {
            let (kind, holds) = follow_step(&mut repaired, step);
            steps[kind] += 1;
            faults.extend((!holds).then(|| format!("seed {seed}: {step}")));
        }
        if plan.policy.ha_enabled == Some(false)
            && !text.meanwhile.first().is_some_and(|step| step.contains("Enable HA"))
        {
            let is_free = text.rows.first().is_some_and(|row| row.purchase == "Nothing");
            faults.extend((!is_free).then(|| format!("seed {seed}: HA is hidden in a purchase")));
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
    assert!(rows >= seeds.len() && steps.iter().all(|count| *count > 0), "{rows}, {steps:?}");
}

fn cluster(
    platform: PlatformId,
    (hosts, gib, cores): (u32, u64, u32),
    vms: &[(u32, u64, u32)],
) -> Plan {
    let mut plan = Plan::empty("", platform);
    plan.hosts
        .push(HostGroup { count: hosts, ..HostGroup::new("node1", Memory::from_gib(gib), cores) });
    for (name, (count, gib, vcpus)) in ["web", "db"].into_iter().zip(vms) {
        plan.vms
            .push(VmGroup { count: *count, ..VmGroup::new(name, Memory::from_gib(*gib), *vcpus) });
    }
    plan
}

fn rows(plan: &Plan) -> Vec<ChoiceText> {
    ChoicesText::new(analyze(plan).overview().unwrap()).unwrap().rows
}

fn upgrade(plan: &Plan) -> ChoiceText {
    rows(plan).into_iter().find(|row| row.title.starts_with("Add")).unwrap()
}

#[test]
fn a_host_comes_first_if_the_cpu_is_at_its_limit() {
    // Two hosts of 20 cores have 100 GHz.
    let mut plan = cluster(PlatformId::Vsphere8, (3, 192, 20), &[(52, 8, 2)]);
    plan.set_cpu_load(headroom_model::units::Megahertz::new(92_000), true);
    assert_eq!(rows(&plan)[0].purchase, "1 host");
    assert!(upgrade(&plan).remarks().contains("92% busy"), "{:?}", upgrade(&plan));
    assert_eq!(upgrade(&plan).limit.as_deref(), Some("limited by CPU"));
    assert!(upgrade(&plan).result.ends_with(", CPU at 92%"), "{:?}", upgrade(&plan));
}

#[test]
fn the_vms_that_stop_for_an_upgrade_are_counted() {
    // One host has room for 11 of the 14 VMs.
    let plan = cluster(PlatformId::Proxmox, (2, 192, 32), &[(14, 16, 2)]);
    let plan = Plan { platform: PlatformId::Vsphere8, ..plan };
    assert!(upgrade(&plan).remarks().contains("3 VMs must stop"), "{:?}", upgrade(&plan));
}

#[test]
fn an_upgrade_to_more_than_twice_the_memory_is_found() {
    let plan = cluster(PlatformId::HyperV2022, (3, 64, 16), &[(6, 4, 2), (1, 160, 8)]);
    let row = upgrade(&plan);
    assert_eq!(row.status, SummaryStatus::Safe);
    assert!(number_after(&row.title, "Add ").unwrap().0 > 64, "{row:?}");
}

#[test]
fn unequal_votes_get_a_free_fix() {
    let mut plan = cluster(PlatformId::Proxmox, (4, 256, 32), &[(12, 8, 2)]);
    plan.hosts = single_hosts(&plan.hosts[0]).collect();
    set(&mut plan, "hosts[node2].votes", "4");
    let text = headroom::to_text(&analyze(&plan), &[]);
    assert!(text.contains("Free fix: Give each host one quorum vote."), "{text}");
}
