//! Reads the screen of `assess`, and checks it with sums over the plan's rows, as an administrator
//! would. The sums use no code of the solver. The clusters are model-written.

use headroom::{analyze, to_text};
use headroom_model::model::{
    AfterFailure, HostGroup, HostState, Plan, Priority, Scheduler, VmGroup, VmOverhead, member_name,
};
use headroom_model::units::Memory;
use headroom_output::report::overview::OverviewReport;
use headroom_solver::packing::budget::count_steps;
use test_support::clusters::{reassess, seeds};
use test_support::oracle::Random;

const PLATFORMS: [&str; 6] =
    ["hyper-v-2022", "vsphere-8", "proxmox-ve", "kvm-pacemaker", "xcp-ng", "nutanix-ahv"];
const CLUSTERS: u64 = 200;
const RESERVE_GIB: u64 = 8;
const OVERHEAD_GIB: f64 = 0.125;
/// The length of the median screen. A new sentence must replace another one.
const MEDIAN_WORDS: usize = 205;

fn cluster(seed: u64) -> Plan {
    let random = &mut Random::new(seed + 1).fork();
    let platform = headroom_document::document::platform(PLATFORMS[seed as usize % 6]).unwrap();
    let mut plan = Plan::empty("", platform);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::from_kib(128 << 10)));
    let (hosts, gib) = (3 + random.below(7), [384, 512, 768][random.below(3) as usize]);
    for host in 0..hosts {
        let gib = if host == 1 && random.chance(25) { gib + 256 } else { gib };
        plan.hosts.push(HostGroup {
            reserve: Some(Memory::from_gib(RESERVE_GIB)),
            ..HostGroup::new(&format!("h{host}"), Memory::from_gib(gib), 64)
        });
    }
    let in_maintenance = u64::from(hosts > 3 && random.chance(15));
    if in_maintenance > 0 {
        plan.hosts.last_mut().unwrap().state = HostState::Maintenance;
    }
    let total = (hosts - in_maintenance - 1) * (gib - RESERVE_GIB) * (40 + random.below(66)) / 100;
    let large = if random.chance(85) { 1 + random.below(hosts.min(4)) } else { 0 };
    let mut sizes: Vec<u64> =
        (0..large).map(|_| [64, 96, 128, 192, 256][random.below(5) as usize]).collect();
    while sizes.iter().sum::<u64>() < total {
        sizes.push([4, 8, 8, 8, 8, 16, 16, 32][random.below(8) as usize]);
    }
    let [is_typed, has_unprotected, has_rule] = [35, 30, 25].map(|percent| random.chance(percent));
    for (index, gib) in sizes.into_iter().enumerate() {
        let mut vm = VmGroup::new(&format!("vm{index:03}"), Memory::from_gib(gib), 2);
        if !is_typed {
            vm.current_hosts = vec![emptiest_host(&plan)];
            vm.highly_available = !(has_unprotected && random.chance(30));
        }
        plan.vms.push(vm);
    }
    let last = plan.vms.len() - 1;
    let is_elsewhere = |vm: &VmGroup| is_typed || vm.current_hosts != plan.vms[last].current_hosts;
    if let Some(other) = plan.vms[..last].iter().rposition(is_elsewhere).filter(|_| has_rule) {
        for vm in [other, last] {
            plan.vms[vm].anti_affinity = Some("pair".to_owned());
        }
    }
    plan
}

fn demand<'a>(vms: impl Iterator<Item = &'a VmGroup>) -> f64 {
    vms.map(|vm| f64::from(vm.count) * (vm.memory.assigned().gib() + OVERHEAD_GIB)).sum()
}

fn in_service(plan: &Plan) -> impl Iterator<Item = &HostGroup> {
    plan.hosts.iter().filter(|host| host.state == HostState::InService)
}

fn emptiest_host(plan: &Plan) -> String {
    let used = |host: &HostGroup| {
        demand(plan.vms.iter().filter(|vm| vm.current_hosts.contains(&host.name)))
            - host.memory.gib()
    };
    in_service(plan).min_by(|a, b| used(a).total_cmp(&used(b))).unwrap().name.clone()
}

/// The GiB that are needed, that remain and that are reserved, after the failure with the highest percentage.
fn sum_by_hand(plan: &Plan) -> [f64; 3] {
    let reserve = RESERVE_GIB as f64 + plan.platform_facts().least_free.value.gib();
    let reserve = reserve * (in_service(plan).count() - 1) as f64;
    let installed: f64 = in_service(plan).map(|host| host.memory.gib()).sum();
    let sums = in_service(plan).map(|failed| {
        let runs = |vm: &&VmGroup| vm.highly_available || !vm.current_hosts.contains(&failed.name);
        [demand(plan.vms.iter().filter(runs)), installed - failed.memory.gib() - reserve, reserve]
    });
    sums.max_by(|a, b| (a[0] / a[1]).total_cmp(&(b[0] / b[1]))).unwrap()
}

fn number(word: &str) -> Option<f64> {
    word.replace([',', '(', '%'], "").parse().ok()
}

/// The number before a phrase, in GiB if it has a unit.
fn before(text: &str, phrase: &str) -> Option<f64> {
    let mut words = text.split_once(phrase)?.0.split_whitespace().rev();
    match words.next()? {
        "GiB" => number(words.next()?),
        "then" => number(words.nth(2)?),
        "MiB" => Some(number(words.next()?)? / 1024.0),
        word => number(word),
    }
}

fn line<'a>(screen: &'a str, phrase: &str) -> Option<&'a str> {
    screen.lines().find(|line| line.contains(phrase))
}

fn check_memory(plan: &Plan, screen: &str) {
    let [needed, remaining, reserve] = sum_by_hand(plan);
    let memory = line(screen, "The VMs need").unwrap();
    let kept = if memory.contains(" for itself") { " for itself" } else { " for themselves" };
    let printed =
        [" with overhead", " for VMs, after", kept].map(|phrase| before(memory, phrase).unwrap());
    let rounding = if needed > remaining { 1.0 } else { 0.5 };
    for (printed, expected) in printed.iter().zip([needed, remaining, reserve]) {
        assert!((printed - expected).abs() <= rounding, "{printed} instead of {expected}");
    }
    if needed > remaining {
        let shortfall = before(memory, " short").unwrap();
        assert_eq!(shortfall, printed[0] - printed[1]);
        assert!((0.0..1.0).contains(&(shortfall - (needed - remaining))));
    } else {
        let sum = if memory.contains("% full") { memory } else { screen };
        assert_eq!(before(sum, "% full"), Some((100.0 * needed / remaining).ceil()));
    }
    for host in plan.hosts.iter().filter(|host| host.state == HostState::Maintenance) {
        assert!(memory.contains(&format!("{} is in maintenance", host.name)));
    }
}

/// The number and the GiB of the VMs that can be added, now or in the second plan.
fn printed_headroom(screen: &str) -> Option<(u32, u64)> {
    if let Some(row) = line(screen, "More VMs of") {
        return Some((
            number(row.split_whitespace().last()?)? as u32,
            before(row, ", keeping")? as u64,
        ));
    }
    let row = line(screen, "Headroom").filter(|row| row.contains(" and still "))?;
    let (_, size) = row.split_once(" of ")?;
    let vms = if row.contains("You can add") { before(row, " VM")? } else { 0.0 };
    Some((vms as u32, number(size.split(' ').next()?)? as u64))
}

/// Each larger headroom, with its condition.
fn larger_headrooms(screen: &str) -> Vec<(u32, String)> {
    let Some(row) = line(screen, ", you can add ") else { return Vec::new() };
    let (condition, counts) = row.split_once(", you can add ").unwrap();
    let condition = condition.split_once("If ").or(condition.split_once(", if ")).unwrap().1;
    let mut larger = vec![(before(counts, " VM").unwrap() as u32, condition.to_owned())];
    if let Some((vms, hosts)) = counts.split_once(" if ") {
        let vms = number(vms.rsplit(' ').next().unwrap()).unwrap();
        larger.push((vms as u32, format!("{condition} and {hosts}")));
    }
    larger
}

/// Gives the VMs of a typed plan their proposed hosts.
fn placed(mut plan: Plan) -> Plan {
    for (name, host) in analyze(&plan.clone()).overview().unwrap().proposed_hosts() {
        plan.vms.iter_mut().find(|vm| vm.name == name).unwrap().current_hosts = vec![host];
    }
    plan
}

fn add_vm(plan: &mut Plan, gib: u64, host: String) {
    let name = member_name("znew", 9999, plan.vms.len() as u32);
    plan.vms.push(VmGroup {
        current_hosts: vec![host],
        ..VmGroup::new(&name, Memory::from_gib(gib), 2)
    });
}

fn with_vms(plan: Plan, count: u32, gib: u64) -> Plan {
    let mut plan = placed(plan);
    for _ in 0..count {
        let host = emptiest_host(&plan);
        add_vm(&mut plan, gib, host);
    }
    plan
}

/// Does what a printed condition states, and adds the VMs.
fn follow(mut plan: Plan, condition: &str, count: u32, gib: u64) -> Plan {
    if let Some((setting, _)) = condition.split_once("you put") {
        let setting = setting.strip_suffix(" and ");
        let advice = headroom_text::report::headroom_advice(&analyze(&plan));
        let advice = headroom_output::text::section_lines(advice).join("\n");
        let hosts = if condition.contains("--advice") {
            line(&advice, if setting.is_some() { "and chosen hosts" } else { "If you choose" })
                .unwrap()
        } else {
            condition
        };
        if let Some(setting) = setting {
            plan = follow(plan, setting, 0, gib);
        }
        let hosts = hosts.split(". ").next().unwrap();
        let (mut plan, words) = (placed(plan), Vec::from_iter(hosts.split(' ')));
        let expected = plan.vms.len() + count as usize;
        for words in words.windows(3).filter(|words| words[1] == "on") {
            for _ in 0..number(words[0]).unwrap() as u32 {
                add_vm(&mut plan, gib, words[2].trim_end_matches([',', '.']).to_owned());
            }
        }
        assert_eq!(plan.vms.len(), expected);
        return plan;
    }
    match condition.split('.').next().unwrap() {
        "DRS is fully automated" => plan.policy.after_failure = Some(AfterFailure::Rearrange),
        "the HA scheduler is set to static" => {
            plan.policy.scheduler = Some(Scheduler::ProxmoxStatic)
        }
        "placement-strategy is set to balanced" => {
            plan.policy.scheduler = Some(Scheduler::PacemakerBalanced)
        }
        "placement-strategy is set to utilization" => {
            plan.policy.scheduler = Some(Scheduler::PacemakerUtilization)
        }
        "you make the moves that --advice lists" => {
            let moved = analyze(&plan)
                .overview()
                .unwrap()
                .headroom_gain()
                .unwrap()
                .action
                .then
                .plan
                .clone();
            plan = moved;
        }
        priorities => {
            assert!(priorities.ends_with("a high restart priority"));
            let size = before(priorities, " or more").unwrap_or(f64::MAX);
            for vm in &mut plan.vms {
                if priorities.contains(&vm.name)
                    || vm.highly_available && vm.memory.assigned().gib() >= size
                {
                    vm.priority = Priority::High;
                }
            }
        }
    }
    with_vms(plan, count, gib)
}

/// Checks one screen. If the spare memory holds ten VMs, returns whether it shows half as many.
fn check_screen(plan: &Plan, passing: &Plan, screen: &str) -> Option<bool> {
    check_memory(plan, screen);
    let [needed, remaining, _] = sum_by_hand(plan);
    let (mut vms, gib) = printed_headroom(screen).unwrap_or((0, 8));
    let spare = ((remaining - needed) / (gib as f64 + OVERHEAD_GIB)) as u32;
    assert!(!screen.contains("run out of memory") || 10 * vms >= 9 * spare, "unused memory");
    let mut filled = Vec::from_iter((vms > 0).then(|| with_vms(passing.clone(), vms, gib)));
    let larger = larger_headrooms(screen);
    if let Some((largest, _)) = larger.last() {
        assert!(2 * largest >= 3 * vms && *largest >= vms + 3);
        vms = *largest;
    }
    for (count, condition) in larger {
        filled.push(follow(passing.clone(), &condition, count, gib));
    }
    for plan in filled {
        let (summary, [needed, remaining, _]) = (reassess(&plan), sum_by_hand(&plan));
        assert!(
            summary.status.recovers() && needed <= remaining,
            "{} VMs: {}",
            plan.vms.len(),
            summary.headline
        );
    }

    let names_limit = [
        "Beyond that",
        "With one more VM",
        "With more than",
        "could not confirm",
        "for other fixes",
        "You buy",
    ];
    let answer = screen.split("\nMigration").next().unwrap();
    assert!(
        spare < 10 || 2 * vms >= spare || names_limit.iter().any(|phrase| answer.contains(phrase)),
        "no limit"
    );
    (spare >= 10).then_some(2 * vms >= spare)
}

#[test]
fn the_figures_on_the_screen_survive_a_check_by_hand() {
    let (mut useful, mut words, mut failed) = (Vec::new(), Vec::new(), Vec::new());
    for seed in seeds(&[], CLUSTERS).into_iter().map(|seed| seed % CLUSTERS) {
        let plan = cluster(seed);
        let analysis = analyze(&plan);
        let screen = to_text(&analysis, &[]);
        let second = analysis.overview().unwrap().second_plan();
        let passing = second.map_or(&plan, |second| second.overview().plan());
        words.push(screen.split_whitespace().count());
        match std::panic::catch_unwind(|| check_screen(&plan, passing, &screen)) {
            Ok(is_useful) => useful.extend(is_useful),
            Err(_) => failed.push(format!("seed {seed}:\n{screen}")),
        }
    }
    words.sort_unstable();
    let (median, shown) = (words[words.len() / 2], useful.iter().filter(|is| **is).count());
    println!(
        "{shown} of {} show half of their spare memory. The median has {median} words.",
        useful.len()
    );
    assert!(failed.is_empty(), "{}", failed.join("\n"));
    if words.len() >= CLUSTERS as usize {
        assert!(100 * shown >= 80 * useful.len() && median <= MEDIAN_WORDS);
    }
}

#[test]
fn the_loss_of_a_rack_has_a_line_and_changes_no_status() {
    let mut plan = Plan::empty("", headroom_model::model::PlatformId::Vsphere8);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    for rack in ["east", "west"] {
        plan.hosts.push(HostGroup {
            count: 3,
            reserve: Some(Memory::from_gib(8)),
            fault_domain: Some(rack.to_owned()),
            ..HostGroup::new(rack, Memory::from_gib(108), 32)
        });
    }
    plan.vms.push(VmGroup { count: 36, ..VmGroup::new("web", Memory::from_gib(10), 2) });
    let screen = to_text(&analyze(&plan), &[]);
    assert!(screen.contains("Safe: Any 2 of 6 hosts"), "{screen}");
    assert_eq!(before(line(&screen, "Racks").unwrap(), " short"), Some(60.0));
    plan.vms[0].count = 24;
    assert!(to_text(&analyze(&plan), &[]).contains("Any 1 of 2 racks can fail."));
    plan.hosts[0].fault_domain = None;
    assert_eq!(line(&to_text(&analyze(&plan), &[]), "Racks"), None);
}

#[test]
fn the_overview_as_json_takes_no_more_steps_than_the_text() {
    for plan in (0..12).map(cluster) {
        let (_, text) = count_steps(|| to_text(&analyze(&plan), &[]));
        let (_, json) = count_steps(|| OverviewReport::new("", &analyze(&plan)));
        assert!(json <= text, "{json} against {text}");
    }
}
