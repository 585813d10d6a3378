//! Checks the guarantee of each vendor rule (never accepts wrongly, or never rejects wrongly) on
//! random clusters.
//!
//! The clusters meet the rules' assumptions. Only memory is limited, the current placement fits,
//! the failure unit is a host, no VM is shed, and there are no placement rules. Where a rule has no
//! guarantee, the smallest counterexample is tested instead. `HEADROOM_RULE_CASES` sets the number
//! of clusters.

use headroom_analysis::rules::{Agreement, Guarantee, RULES, Rule, RuleVerdict, RuleView};
use headroom_model::model::{AfterFailure, FailureUnit, Plan, Shed};
use headroom_model::settings::Effort;
use headroom_solver::cluster::Placement;
use headroom_solver::survival::{PlacementState, Verdict, level};
use headroom_solver::validate;

use test_support::oracle::{Case, Random};
use test_support::rules::{all_reserved, evaluate_rule, tolerating};
use test_support::simple::simple_plan;

fn case_count() -> u64 {
    let configured = std::env::var("HEADROOM_RULE_CASES").ok();
    configured.and_then(|text| text.parse().ok()).unwrap_or(4_000)
}

/// A random cluster that meets the assumptions of every rule, with all VM memory reserved.
fn memory_only_plan(seed: u64) -> Plan {
    let mut random = Random::new(seed);
    let mut case = Case::random(&mut random, true);
    case.max_vms_per_host = None;
    case.shed = Shed::Nothing;
    case.failure_unit = FailureUnit::Host;
    case.after_failure = AfterFailure::RestartOnly;
    case.failures = 1 + random.below(3) as u32;
    // Half of the clusters get extra memory, because tight ones rarely survive any failure.
    let has_extra_memory = random.chance(50);
    for host in &mut case.hosts {
        host.domain = None;
        host.memory += if has_extra_memory { 4 + random.below(12) } else { 0 };
    }
    let all_restart = random.chance(50);
    for vm in &mut case.vms {
        (vm.anti_affinity, vm.affinity, vm.allowed, vm.host_bound) = (None, None, None, false);
        // No vendor rule considers GPUs.
        vm.gpus = 0;
        vm.highly_available |= all_restart;
    }
    let mut plan = all_reserved(&case.plan());
    plan.policy.vcpus_per_core = None;
    plan
}

/// How often a rule was right and wrong in each direction.
#[derive(Debug, Default, Clone, Copy)]
struct Tally {
    true_accepts: u64,
    false_accepts: u64,
    true_rejects: u64,
    false_rejects: u64,
    undecided: u64,
}

struct Statistics {
    /// One tally per entry of `RULES`.
    tallies: Vec<Tally>,
    /// The number of clusters whose VMs fit before any failure. The others are skipped.
    feasible_clusters: u64,
}

/// Evaluates every rule on `total` random clusters and asserts its guarantee.
fn check_guarantees(total: u64) -> Statistics {
    let mut stats =
        Statistics { tallies: vec![Tally::default(); RULES.len()], feasible_clusters: 0 };
    for seed in 0..total {
        let plan = memory_only_plan(seed);
        let cluster = validate::check(&plan).cluster.unwrap();
        let placement = Placement::given(&cluster);
        let state = PlacementState::new(&cluster, &placement);
        if level(&state, 0, Effort::THOROUGH).verdict != Verdict::Survives {
            continue;
        }
        stats.feasible_clusters += 1;
        let failures = cluster.failures.min(cluster.hosts.len() as u32);
        let proved = level(&state, failures, Effort::THOROUGH).verdict;
        let view = RuleView::new(&plan, &cluster, &placement);
        let all_restart = plan.vms.iter().all(|vm| vm.restarts());
        for (rule, tally) in RULES.into_iter().zip(&mut stats.tallies) {
            let rule_verdict = rule.answer(&view).says;
            record(tally, rule_verdict, proved);
            let accepts_wrongly = rule_verdict == RuleVerdict::Yes && proved == Verdict::Fails;
            let rejects_wrongly = rule_verdict == RuleVerdict::No && proved == Verdict::Survives;
            match rule.guarantee {
                Guarantee::NeverYesWrongly if covers_all_vms(rule) => {
                    assert!(!accepts_wrongly, "{} accepts wrongly, seed {seed}", rule.key);
                }
                // Rules that add up all VMs may reject because of VMs that would not restart.
                Guarantee::NeverNoWrongly if all_restart => {
                    assert!(!rejects_wrongly, "{} rejects wrongly, seed {seed}", rule.key);
                }
                _ => {}
            }
        }
    }
    stats
}

/// The DRBD rule covers only DRBD instances, which these clusters lack. It has its own test below.
fn covers_all_vms(rule: &Rule) -> bool {
    rule.key != "ganeti-drbd"
}

fn record(tally: &mut Tally, rule_verdict: RuleVerdict, proved: Verdict) {
    match (rule_verdict, proved) {
        (RuleVerdict::Yes, Verdict::Survives) => tally.true_accepts += 1,
        (RuleVerdict::Yes, Verdict::Fails) => tally.false_accepts += 1,
        (RuleVerdict::No, Verdict::Fails) => tally.true_rejects += 1,
        (RuleVerdict::No, Verdict::Survives) => tally.false_rejects += 1,
        (RuleVerdict::Yes | RuleVerdict::No, Verdict::Undecided) => tally.undecided += 1,
        _ => {}
    }
}

#[test]
fn no_rule_breaks_its_guarantee() {
    let stats = check_guarantees(case_count());
    assert!(stats.feasible_clusters * 3 > case_count(), "only {} fit", stats.feasible_clusters);
    for (rule, tally) in RULES.iter().zip(&stats.tallies) {
        println!("{:24} {tally:?}", rule.key);
        match rule.guarantee {
            Guarantee::NeverYesWrongly if covers_all_vms(rule) => {
                assert!(
                    tally.true_accepts > 0 && tally.false_rejects > 0,
                    "{}: {tally:?}",
                    rule.key
                );
            }
            Guarantee::NeverNoWrongly => {
                assert!(
                    tally.true_rejects > 0 && tally.false_accepts > 0,
                    "{}: {tally:?}",
                    rule.key
                );
            }
            Guarantee::NeverYesWrongly | Guarantee::Neither | Guarantee::Silent => {}
        }
    }
    println!("{} of {} clusters fit", stats.feasible_clusters, case_count());
}

/// If a rule accepts as many host failures as the largest racks contain, the failure of those racks
/// is survived.
#[test]
fn acceptance_for_hosts_covers_fault_domains() {
    let mut accepted = 0;
    for seed in test_support::oracle::rotating(case_count()) {
        let mut random = Random::new(seed ^ 0x0d0a);
        let mut plan = tolerating(&memory_only_plan(seed), 1 + random.below(2) as u32);
        plan.policy.failure_unit = Some(FailureUnit::FaultDomain);
        for host in &mut plan.hosts {
            host.fault_domain = Some(format!("r{}", random.below(3)));
        }
        let cluster = validate::check(&plan).cluster.unwrap();
        let placement = Placement::given(&cluster);
        let state = PlacementState::new(&cluster, &placement);
        if level(&state, 0, Effort::THOROUGH).verdict != Verdict::Survives {
            continue;
        }
        let failures = cluster.failures.min(cluster.failure_units.len() as u32);
        let proved = level(&state, failures, Effort::THOROUGH).verdict;
        let view = RuleView::new(&plan, &cluster, &placement);
        for rule in RULES
            .into_iter()
            .filter(|rule| rule.guarantee == Guarantee::NeverYesWrongly && covers_all_vms(rule))
        {
            if rule.answer(&view).says == RuleVerdict::Yes {
                accepted += 1;
                assert_ne!(proved, Verdict::Fails, "{}, seed {seed}", rule.key);
            }
        }
    }
    assert!(accepted > 0);
}

/// Every instance has a primary and a secondary node. If Ganeti accepts the cluster, all instances
/// can restart.
#[test]
fn ganeti_never_accepts_unsafe_drbd_clusters() {
    let mut accepted = 0;
    for seed in test_support::oracle::rotating(case_count()) {
        let mut random = Random::new(seed ^ 0x5bd1);
        let mut plan = tolerating(&memory_only_plan(seed), 1);
        let hosts = plan.hosts.len() as u64;
        for vm in &mut plan.vms {
            let primary: u64 = vm.current_hosts[0].trim_matches(['h', 'x']).parse().unwrap();
            let secondary = (primary + 1 + random.below(hosts - 1)) % hosts;
            vm.possible_owners = vec![format!("h{primary}x"), format!("h{secondary}x")];
        }
        let cluster = validate::check(&plan).cluster.unwrap();
        let placement = Placement::given(&cluster);
        let state = PlacementState::new(&cluster, &placement);
        if level(&state, 0, Effort::THOROUGH).verdict != Verdict::Survives {
            continue;
        }
        let view = RuleView::new(&plan, &cluster, &placement);
        for key in ["ganeti-drbd", "ganeti-global"] {
            if test_support::rules::rule(key).answer(&view).says == RuleVerdict::Yes {
                accepted += 1;
                let verdict = level(&state, 1, Effort::THOROUGH).verdict;
                assert_eq!(verdict, Verdict::Survives, "{key}, seed {seed}");
            }
        }
    }
    assert!(accepted > 0);
}

/// The memory of each host in GiB, and each VM as (GiB, host index).
type SmallCluster = (&'static [u64], &'static [(u64, usize)]);

/// Asserts that each of `rules` has the given agreement with the proof for one failure.
///
/// The callers pass minimal counterexamples, by host count, then VM count, then memory. Every
/// smaller cluster with up to three 6 GiB hosts and three 4 GiB VMs was tried.
#[track_caller]
fn assert_agreement(agreement: Agreement, rules: &[&str], (hosts, vms): SmallCluster) {
    let plan = all_reserved(&simple_plan(hosts, vms));
    for rule in rules {
        let result = evaluate_rule(&plan, rule);
        assert_eq!(result.agreement, agreement, "{rule}");
        assert!(!result.explanation.is_empty(), "{rule}");
    }
}

#[test]
fn smallest_wrongly_accepted_clusters() {
    let wrongly_accepts = |rules: &[&str], cluster: SmallCluster| {
        assert_agreement(Agreement::YesThoughNo, rules, cluster)
    };
    // Half of the 4 GiB is free, but the large host is more than half of the cluster.
    wrongly_accepts(&["vsphere-percentage"], (&[3, 1], &[(2, 0)]));
    // The empty host is too small.
    wrongly_accepts(&["vsphere-failover-hosts"], (&[2, 1], &[(2, 0)]));
    // The rule fails only h0, the first of the largest hosts, whose VM fits on h2. The two 2 GiB
    // VMs of h1 would find 1 and 3 GiB free.
    wrongly_accepts(&["nutanix"], (&[4, 4, 3], &[(3, 0), (2, 1), (2, 1)]));
}

#[test]
fn smallest_wrongly_rejected_clusters() {
    let wrongly_rejects = |rules: &[&str], cluster: SmallCluster| {
        assert_agreement(Agreement::NoThoughYes, rules, cluster)
    };
    // Ganeti never fills a host completely, and VMM 2008 requires one extra free slot.
    wrongly_rejects(&["ganeti-global", "vmm-2008"], (&[1, 1], &[(1, 0)]));
    // The 1 GiB VM takes a whole 2 GiB slot.
    wrongly_rejects(&["vsphere-slots", "nutanix"], (&[3, 3], &[(2, 0), (1, 0)]));
    // The three VMs fill the surviving host exactly.
    wrongly_rejects(&["scvmm"], (&[4, 4], &[(2, 0), (1, 1), (1, 0)]));
}

/// A restart plan exists for both clusters.
#[test]
fn rejection_is_correct_if_a_restart_order_strands_a_vm() {
    // The 1 GiB VM may take the only host on which the 3 GiB VM fits.
    let small_first = simple_plan(&[3, 4, 2], &[(3, 1), (1, 1)]);
    let largest_first = simple_plan(&[9, 5, 4], &[(4, 0), (3, 0), (2, 0)]);
    for (rule, plan) in [("scvmm", small_first), ("xapi", largest_first)] {
        let result = evaluate_rule(&plan, rule);
        assert_eq!(
            (result.verdict, result.agreement),
            (RuleVerdict::No, Agreement::Right),
            "{rule}"
        );
    }
}

/// A rule based on totals rejects the cluster because of a VM that would not restart anyway.
#[test]
fn totals_include_unprotected_vms() {
    let mut plan = all_reserved(&simple_plan(&[2, 1], &[(2, 0)]));
    plan.vms[0].highly_available = false;
    assert_eq!(evaluate_rule(&plan, "vsphere-percentage").agreement, Agreement::NoThoughYes);
}

/// The slot and percentage policies protect only reservations, so they accept VMs that have none.
#[test]
fn without_reservations_vsphere_guards_nothing() {
    let plan = simple_plan(&[2, 1], &[(2, 0)]);
    for rule in ["vsphere-slots", "vsphere-percentage"] {
        assert_eq!(evaluate_rule(&plan, rule).agreement, Agreement::YesThoughNo, "{rule}");
    }
}

/// These rules accept a cluster in which a pinned VM cannot restart.
#[test]
fn rules_ignore_possible_owners() {
    let mut plan = all_reserved(&simple_plan(&[8; 3], &[(2, 0), (2, 1)]));
    plan.vms[0].possible_owners = vec!["h0".to_owned()];
    for rule in ["scvmm", "vmm-2008", "vsphere-slots", "xapi", "nutanix"] {
        assert_eq!(evaluate_rule(&plan, rule).agreement, Agreement::YesThoughNo, "{rule}");
    }
}
