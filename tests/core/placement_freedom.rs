//! Every placement that the answer allows passes the verdict.

use headroom_analysis::advice::change::placed;
use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::assess::freedom::{LargeVmRule, PlacementFreedom};
use headroom_assess::assess::{Assessment, assess};
use headroom_model::model::{
    FailureOrder, HostGroup, Plan, PlatformId, Priority, Scheduler, VmGroup, VmMemory,
};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_output::report::overview::OverviewReport;
use headroom_solver::cluster::{Cluster, Dimension, FreeCapacity, HostIndex, Placement, UnitIndex};
use headroom_text::report::brief::{AdviceName, Brief};
use serde_json::Value;
use test_support::oracle::Random;

fn pick<T: Copy>(random: &mut Random, items: &[T]) -> T {
    items[random.below(items.len() as u64) as usize]
}

/// A plan with a group of one for each size in GiB.
fn plan(platform: PlatformId, hosts: &[u64], vms: &[u64]) -> Plan {
    let mut plan = Plan::empty("", platform);
    let host = |(index, gib)| HostGroup::new(&format!("h{index}"), Memory::from_gib(gib), 32);
    let vm = |(index, gib)| VmGroup::new(&format!("v{index}"), Memory::from_gib(gib), 2);
    plan.hosts = hosts.iter().copied().enumerate().map(host).collect();
    plan.vms = vms.iter().copied().enumerate().map(vm).collect();
    plan
}

/// Up to four hosts and five VMs, with rules, owners and unequal hosts among them.
fn small_plan(seed: u64) -> Plan {
    let random = &mut Random::new(seed + 1);
    let platforms = Vec::from_iter(PlatformId::all());
    let with_priorities = [PlatformId::HyperV2022, PlatformId::Vsphere8];
    let platform =
        if random.chance(40) { pick(random, &with_priorities) } else { pick(random, &platforms) };
    let (host_count, is_unequal) = (pick(random, &[2, 3, 3, 3, 3, 4]), random.chance(25));
    let hosts = Vec::from_iter(
        (0..host_count).map(|_| if is_unequal { pick(random, &[96, 128, 160]) } else { 128 }),
    );
    let mut vms = vec![pick(random, &[24, 64, 80, 96, 100])];
    vms.extend(
        (0..if host_count == 4 { 3 } else { 4 })
            .map(|_| pick(random, &[8, 16, 24, 24, 32, 32, 48])),
    );
    let mut plan = plan(platform, &hosts, &vms);
    plan.policy.scheduler = random.chance(50).then(|| pick(random, plan.schedulers()));
    match random.below(16) {
        0 | 1 => {
            plan.policy.anti_affinity_is_hard = Some(random.chance(60));
            plan.vms[1..3].iter_mut().for_each(|vm| vm.anti_affinity = Some("pair".into()));
        }
        2 => plan.vms[1..3].iter_mut().for_each(|vm| vm.affinity = Some("pair".into())),
        3 => plan.vms[random.below(3) as usize].possible_owners = vec!["h0".into(), "h1".into()],
        4 => plan.vms[random.below(3) as usize].preferred_owners = vec!["h1".into()],
        5 => plan.vms[1].highly_available = false,
        6 => plan.vms[1].priority = pick(random, &[Priority::High, Priority::Low]),
        7 => plan.vms[1].memory_reservation = plan.vms[1].memory.assigned(),
        8 if platform.is_windows() => {
            let [startup, assigned, maximum] = [32, 16, 64].map(Memory::from_gib);
            plan.vms[1].memory =
                VmMemory::Dynamic { minimum: assigned, startup, assigned: Some(assigned), maximum };
        }
        9 => (plan.hosts[0].cores, plan.vms[0].vcpus) = (4, 16),
        10 | 11 if host_count == 4 => {
            plan.policy.tolerate = Some(2);
            plan.policy.failure_order = random.chance(50).then_some(FailureOrder::OneAfterAnother);
        }
        _ => {}
    }
    plan
}

/// Calls `visit` for each placement that overfills no host and obeys the hard rules.
fn each_placement(
    free: &mut FreeCapacity,
    hosts: &mut Vec<Option<HostIndex>>,
    visit: &mut dyn FnMut(&Placement, &FreeCapacity),
) {
    let cluster = free.cluster();
    if hosts.len() == cluster.units.len() {
        return visit(&Placement(hosts.clone()), free);
    }
    let claim = &cluster.kind_of(UnitIndex(hosts.len() as u32)).running;
    for host in cluster.hosts_in_service() {
        if free.accepts(claim, host) {
            free.put(claim, host, 1);
            hosts.push(Some(host));
            each_placement(free, hosts, visit);
            hosts.pop();
            free.take_back(claim, host, 1);
        }
    }
}

fn follows(rule: &LargeVmRule, placement: &Placement, free: &FreeCapacity) -> bool {
    let cluster = free.cluster();
    let count_on = |host| {
        rule.vms
            .iter()
            .filter(|vm| placement.host_of(cluster.vms[**vm].unit.unwrap()) == Some(host))
            .count()
    };
    let has_room = |host: &HostIndex| {
        count_on(*host) == 0 && free.on_host(*host)[Dimension::Memory] >= rule.free.kib() as i64
    };
    cluster.hosts_in_service().all(|host| count_on(host) <= rule.max_per_host as usize)
        && cluster.hosts_in_service().filter(has_room).count() >= rule.hosts as usize
}

/// The plan with the priorities that the answer asks for.
fn prepared(plan: &Plan, cluster: &Cluster, freedom: &PlacementFreedom) -> Plan {
    let mut plan = plan.clone();
    if let PlacementFreedom::Rule(rule) = freedom {
        rule.vms.iter().for_each(|vm| plan.vms[cluster.vms[*vm].group].priority = Priority::High);
    }
    plan
}

fn assert_passes(plan: &Plan, cluster: &Cluster, placement: &Placement, seed: u64) {
    let summary = assess(&placed(plan, cluster, placement), Effort::INTERACTIVE).unwrap().summary();
    assert!(
        summary.status.recovers(),
        "seed {seed} on {:?}, {placement:?}: {}",
        plan.platform,
        summary.headline
    );
}

fn answer(plan: &Plan) -> Option<(Assessment, PlacementFreedom)> {
    let assessment = assess(plan, Effort::INTERACTIVE).ok()?;
    let freedom = assessment.placement_freedom(plan)?;
    Some((assessment, freedom))
}

fn kind(freedom: &PlacementFreedom) -> usize {
    PlacementFreedom::KEYS.iter().position(|key| *key == freedom.key()).unwrap()
}

#[test]
fn every_allowed_placement_of_a_small_cluster_passes() {
    let (mut kinds, mut tried) = ([0; 3], 0);
    let answers = (0..).filter_map(|seed| Some((seed, answer(&small_plan(seed))?)));
    for (seed, (assessment, freedom)) in answers.take(2_000) {
        let cluster = &assessment.cluster;
        let (plan, before) = (prepared(&small_plan(seed), cluster, &freedom), tried);
        kinds[kind(&freedom)] += 1;
        let mut judge = |placement: &Placement, free: &FreeCapacity| {
            let is_allowed = match &freedom {
                PlacementFreedom::Any => true,
                PlacementFreedom::Rule(rule) => follows(rule, placement, free),
                PlacementFreedom::Tested => *placement == assessment.placement,
            };
            if is_allowed {
                assert_passes(&plan, cluster, placement, seed);
                tried += 1;
            }
        };
        each_placement(
            &mut FreeCapacity::empty(cluster, cluster.exclusion_is_hard),
            &mut Vec::new(),
            &mut judge,
        );
        assert!(tried > before, "seed {seed}: {freedom:?} allows no placement");
    }
    println!("{kinds:?} answers, {tried} placements");
    assert!(kinds.iter().all(|count| *count >= 100), "{kinds:?}");
}

#[test]
fn proxmox_restarts_similar_vms_from_any_placement() {
    let (basic, by_size) = (Scheduler::ProxmoxBasic, Scheduler::ProxmoxStatic);
    // A host has 126 GiB for VMs, and one of two ends with three of the five or six VMs.
    for (scheduler, vms, is_free) in [
        (basic, &[40; 6][..], true),
        (by_size, &[40; 6], true),
        (basic, &[48, 40, 32, 8, 8], true),
        (basic, &[48, 48, 32, 8, 8], false),
        (by_size, &[48, 40, 32, 8, 8], false),
    ] {
        let mut plan = plan(PlatformId::Proxmox, &[128; 3], vms);
        plan.policy.scheduler = Some(scheduler);
        let assessment = assess(&plan, Effort::INTERACTIVE).unwrap();
        assert_eq!(assessment.survives_anywhere(1), is_free, "{scheduler:?}, {vms:?}");
        if is_free {
            let cluster = &assessment.cluster;
            let judge = &mut |placement: &Placement, _: &FreeCapacity| {
                assert_passes(&plan, cluster, placement, 0)
            };
            each_placement(&mut FreeCapacity::empty(cluster, true), &mut Vec::new(), judge);
        }
    }
}

#[test]
fn the_scheduler_is_not_blamed_if_equal_vms_fill_every_host() {
    // Three hosts of 126 GiB run seven VMs each, although 23 would fit by the sum.
    let plan = plan(PlatformId::Proxmox, &[128; 4], &[16; 18]);
    let analysis = Analysis::for_plan(&plan);
    let headroom = analysis.overview().unwrap().headroom().unwrap();
    assert_eq!((headroom.vms, headroom.spare_vms(), headroom.fills_every_host()), (3, 5, true));
}

/// A typed cluster of equal hosts whose VMs fill this share of what one failure leaves.
fn typed_plan(random: &mut Random, platforms: &[PlatformId], largest: u64, percent: u64) -> Plan {
    let (hosts, gib) = (2 + random.below(7), pick(random, &[256, 384, 512]));
    let total = (hosts - 1) * (gib - 16) * percent / 100;
    let mut vms = vec![largest; 1 + random.below(2) as usize];
    while vms.iter().sum::<u64>() + 32 < total {
        vms.push(pick(random, &[4, 8, 8, 16, 16, 32]));
    }
    plan(pick(random, platforms), &vec![gib; hosts as usize], &vms)
}

/// Puts the largest VM on the first host, and levels the free memory of the others, so that none keeps room for it.
fn stranding_placement(cluster: &Cluster, freedom: &PlacementFreedom) -> Option<Placement> {
    let (mut free, mut placement) = (FreeCapacity::empty(cluster, true), Vec::new());
    let rule = if let PlacementFreedom::Rule(rule) = freedom { Some(rule) } else { None };
    let (last, kept) =
        (cluster.host_indices().last()?, rule.map_or(0, |rule| rule.free.kib() as i64));
    let mut large_vms = vec![0; cluster.hosts.len()];
    for unit in cluster.unit_indices() {
        let claim = &cluster.kind_of(unit).running;
        let limit = rule
            .filter(|rule| rule.vms.contains(&cluster.unit(unit).vms[0]))
            .map(|rule| rule.max_per_host);
        let room = |host: HostIndex| {
            free.on_host(host)[Dimension::Memory] - if host == last { kept } else { 0 }
        };
        let hosts = cluster.host_indices().filter(|host| {
            room(*host) >= claim.demand[Dimension::Memory]
                && limit.is_none_or(|limit| *host != last && large_vms[*host] < limit)
        });
        let host = hosts.max_by_key(|host| ((host.0 == 0) == (unit.0 == 0), room(*host)))?;
        free.put(claim, host, 1);
        large_vms[host] += u32::from(limit.is_some());
        placement.push(Some(host));
    }
    Some(Placement(placement))
}

#[test]
fn no_allowed_placement_strands_the_largest_vm_of_a_larger_cluster() {
    let platforms = [PlatformId::HyperV2022, PlatformId::Vsphere8, PlatformId::XcpNg];
    let (mut kinds, mut stranded, mut seed) = ([0; 3], 0, 0);
    while kinds[0] + kinds[1] < 200 {
        seed += 1;
        let random = &mut Random::new(seed);
        let (largest, percent) = (pick(random, &[96, 128, 192]), 72 + random.below(22));
        let plan = typed_plan(random, &platforms, largest, percent);
        let Some((Assessment { cluster, .. }, freedom)) = answer(&plan) else { continue };
        let Some(placement) = stranding_placement(&cluster, &freedom) else { continue };
        kinds[kind(&freedom)] += 1;
        if freedom == PlacementFreedom::Tested {
            let moved = assess(&placed(&plan, &cluster, &placement), Effort::INTERACTIVE).unwrap();
            stranded += u32::from(!moved.summary().status.recovers());
        } else {
            assert_passes(&prepared(&plan, &cluster, &freedom), &cluster, &placement, seed);
        }
    }
    println!("{kinds:?} answers, {stranded} stranded");
    // The last number shows that these placements do strand VMs where nothing is promised.
    assert!(kinds.iter().all(|count| *count >= 15) && stranded >= 5, "{kinds:?}, {stranded}");
}

#[test]
fn most_typed_clusters_can_run_their_vms_anywhere() {
    let platforms = [PlatformId::HyperV2022, PlatformId::Vsphere8, PlatformId::XcpNg];
    let answers = (1..).filter_map(|seed| {
        let random = &mut Random::new(seed);
        let percent = 35 + random.below(54);
        answer(&typed_plan(random, &platforms, 64, percent))
    });
    let free = answers.take(200).filter(|(_, freedom)| *freedom == PlacementFreedom::Any).count();
    println!("{free} of 200");
    assert!(free >= 180, "{free} of 200");
}

/// The headline, the placement answer and the overview's JSON.
fn outputs(plan: &Plan) -> (String, String, Value) {
    let analysis = Analysis::for_plan(plan);
    let brief = Brief::new(analysis.overview().unwrap(), AdviceName::Section);
    let json: Value = serde_json::to_value(OverviewReport::new("", &analysis)).unwrap();
    assert_eq!(json["placement"]["answer"], brief.placement.text());
    (brief.headline.text(), brief.placement.text(), json)
}

#[test]
fn the_headline_has_a_condition_only_if_the_placement_matters() {
    // Two hosts offer about 490 GiB. The VMs leave 240 GiB of that, which is more than the largest needs.
    let (headline, text, json) =
        outputs(&plan(PlatformId::Vsphere8, &[256; 3], &[64, 64, 48, 48, 24]));
    assert_eq!(headline, "Any 1 of 3 hosts can fail.");
    assert!(text.starts_with("The VMs can run on any host that has room for them."), "{text}");
    assert_eq!(json["placement"]["holdsFor"], "any-placement");

    // Three hosts have about 170 GiB to spare, so each could be left with less than 128 GiB.
    let vms = [vec![128], vec![16; 27]].concat();
    let (_, text, json) = outputs(&plan(PlatformId::HyperV2022, &[256; 4], &vms));
    assert!(
        text.contains(
            "ive v0 a high restart priority and keep 130 GiB free on a host that does not run that VM"
        ),
        "{text}"
    );
    assert_eq!(
        json["secondPlan"].get("holdsFor").unwrap_or(&json["placement"]["holdsFor"]),
        "rule"
    );

    let (_, _, json) = outputs(&plan(PlatformId::Vsphere8, &[128; 2], &[64, 64, 64]));
    assert_eq!(json["placement"].get("holdsFor"), None);
}

fn run_on(plan: &mut Plan, hosts: &[usize]) {
    for (vm, host) in plan.vms.iter_mut().zip(hosts) {
        vm.current_hosts = vec![format!("h{host}")];
    }
}

#[test]
fn the_proposed_moves_repair_every_soft_rule() {
    let mut plan = plan(PlatformId::HyperV2022, &[256; 3], &[8, 8, 32, 48, 16]);
    run_on(&mut plan, &[0, 0, 1, 1, 2]);
    for (vm, rule) in plan.vms.iter_mut().zip(["ldap", "ldap", "mail", "mail"]) {
        vm.anti_affinity = Some(rule.into());
    }
    let (headline, text, json) = outputs(&plan);
    assert!(headline.ends_with("but the soft rules “ldap” and “mail” are broken."), "{headline}");
    assert!(text.starts_with("In this order, move "), "{text}");
    assert_eq!(json["placement"]["moves"].as_array().unwrap().len(), 2);
    assert_eq!(json["placement"]["status"], "safe");
}

#[test]
fn a_single_move_comes_before_a_licensed_feature() {
    // If h0 fails, v0 fits on neither host until v2 moves.
    let mut plan = plan(PlatformId::Vsphere8, &[256; 3], &[140, 100, 24, 120]);
    run_on(&mut plan, &[0, 1, 1, 2]);
    let analysis = Analysis::for_plan(&plan);
    let overview = analysis.overview().unwrap();
    let fix = overview.second_plan().unwrap().fix();
    assert_eq!(overview.status(), SummaryStatus::NotSafe);
    assert!(fix.only_moves_vms() && fix.move_count() == 1 && overview.moves().len() == 1);
}
