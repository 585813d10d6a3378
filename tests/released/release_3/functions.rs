//! The signatures of the public functions of release 3, from its rustdoc JSON.
//! This list is frozen.

use std::borrow::Cow;
use std::cmp::Ordering;
use std::collections::BTreeSet;
use std::collections::VecDeque;
use std::ops::RangeInclusive;
use std::time::Duration;

use headroom::*;
use serde::Serialize;
use serde_json::Value;

functions! {
    Analysis {
        restart_preferences(this: &Analysis<'_>) -> Option<scheduler::Preferences>;
        preference_schedulers(this: &Analysis<'_>) -> Vec<model::Scheduler>;
        ['s] worst_failure(this: &'s Analysis<'_>) -> Option<&'s assess::FailureOutcome>;
        ['a] new(plan: &'a Plan, effort: Effort) -> Analysis<'a>;
        ['a] owning(plan: Plan, effort: Effort) -> Analysis<'a>;
        ['a] from_assessment(plan: &'a Plan, assessment: &'a Assessment, effort: Effort) -> Analysis<'a>;
        ['a] from_answers(plan: &'a Plan, answers: &'a Answers, effort: Effort) -> Analysis<'a>;
        ['a] with_timelines(this: Analysis<'a>, timelines: &[outage::Timeline]) -> Analysis<'a>;
        ['s, 'a] scoped(this: &'s Analysis<'a>, scope: analysis::Scope) -> Analysis<'s>;
        ['s, 'a] settled(this: &'s Analysis<'a>, counts_levels: bool) -> Analysis<'s>;
        ['a] on_platform(this: &Analysis<'a>, platform: PlatformId) -> Analysis<'static>;
        ['s, 'a] plan(this: &'s Analysis<'a>) -> &'s Plan;
        ['a] effort(this: &Analysis<'a>) -> Effort;
        ['a] budget_usage(this: &Analysis<'a>) -> Vec<(&'static str, packing::budget::Usage)>;
        ['s, 'a] assessment(this: &'s Analysis<'a>) -> &'s Assessment;
        ['s, 'a] answers(this: &'s Analysis<'a>) -> Option<&'s Answers>;
        ['s, 'a] moves(this: &'s Analysis<'a>) -> Option<&'s advice::moves::Advice>;
        ['s, 'a] summary_after_moves(this: &'s Analysis<'a>) -> Option<&'s Summary>;
        ['s, 'a] placement_choices(this: &'s Analysis<'a>) -> Option<&'s analysis::PlacementChoices>;
        ['a] restart_headroom(this: &Analysis<'a>) -> Option<assess::RestartHeadroom>;
        ['s, 'a] patch_night(this: &'s Analysis<'a>) -> Option<&'s migration::schedule::PatchNight>;
        ['s, 'a] maintenance(this: &'s Analysis<'a>) -> Option<&'s analysis::Maintenance>;
        ['s, 'a] stuck_without_return(this: &'s Analysis<'a>) -> Option<&'s migration::schedule::Stuck>;
        ['s, 'a] fullest_drain(this: &'s Analysis<'a>) -> Option<&'s analysis::FullestDrain>;
        ['s, 'a] timelines(this: &'s Analysis<'a>) -> &'s [outage::Timeline];
        ['s, 'a] site_timelines(this: &'s Analysis<'a>) -> Option<&'s (Answers, Vec<outage::Timeline>)>;
        ['s, 'a] year(this: &'s Analysis<'a>) -> Option<&'s outage::availability::Year>;
        ['s, 'a] services(this: &'s Analysis<'a>) -> &'s [outage::service::ServiceAnswer];
        ['s, 'a] readiness(this: &'s Analysis<'a>) -> &'s [readiness::Finding];
        ['s, 'a] vendor_rules(this: &'s Analysis<'a>) -> &'s [rules::Compared];
        ['s, 'a] next_actions(this: &'s Analysis<'a>, progress: &mut dyn FnMut(&advice::Next)) -> Option<&'s
            advice::Next>;
        ['s, 'a] hosts_to_buy(this: &'s Analysis<'a>) -> &'s [advice::Purchases];
        ['s, 'a] hosts_needed(this: &'s Analysis<'a>) -> &'s [advice::Purchases];
        ['s, 'a] frontier(this: &'s Analysis<'a>) -> Option<&'s advice::Frontier>;
        ['s, 'a] growth(this: &'s Analysis<'a>) -> Option<&'s advice::Growth>;
        ['s, 'a] growth_otherwise(this: &'s Analysis<'a>) -> Option<&'s advice::growth::Otherwise>;
        ['s, 'a] balance(this: &'s Analysis<'a>) -> Option<&'s advice::balance::Balance>;
        ['s, 'a] hosts_off(this: &'s Analysis<'a>) -> Option<&'s advice::off::Off>;
        ['s, 'a] hosts_off_with_obstacle(this: &'s Analysis<'a>) -> Option<&'s (advice::off::Off,
            Option<advice::off::Obstacle>)>;
        ['s, 'a] spare_worth(this: &'s Analysis<'a>) -> Option<&'s advice::Worth>;
        ['s, 'a] starts(this: &'s Analysis<'a>) -> Option<&'s advice::start::Starts>;
    }
    Answers {
        by_site(this: &Answers, plan: &Plan, effort: Effort) -> Option<Answers>;
        where_sites_fail(this: &Answers, plan: &Plan, effort: Effort) -> Option<Answers>;
        breaks_soft_rule(this: &Answers) -> bool;
        summary(this: &Answers) -> Summary;
        summary_in(this: &Answers, levels: &[survival::Level]) -> Summary;
        obstacle_at(this: &Answers, level: &survival::Level) -> Option<Check>;
        summary_for(this: &Answers, plan: &Plan, failures: u32, effort: Effort) -> Summary;
        memory_comparison(this: &Answers) -> Option<assess::checks::MemoryComparison>;
        settle_checks(this: &mut Answers, plan: &Plan, effort: Effort);
        target(this: &Answers) -> u32;
        ['a] capacity_in(this: &Answers, levels: &'a [survival::Level]) -> (Verdict, Option<&'a survival::Level>);
        is_open(this: &Answers) -> bool;
        is_provisional(this: &Answers) -> bool;
        refine(this: &Answers, effort: Effort) -> assess::Refined;
        take_over(this: &mut Answers, plan: &Plan, refined: assess::Refined) -> bool;
        settle(this: &mut Answers, plan: &Plan, effort: Effort, all: bool) -> bool;
        look_further(this: &mut Answers, effort: Effort);
        restart_headroom(this: &Answers, plan: &Plan) -> assess::RestartHeadroom;
        situation(this: &Answers) -> survival::PlacementState<'_>;
        tolerated(this: &Answers) -> Option<u32>;
        tolerated_in(this: &Answers, levels: &[survival::Level]) -> Option<u32>;
        tolerated_by(this: &Answers, placement: &capacity::Placement, effort: Effort) -> Option<u32>;
        verdict(this: &Answers, level: &survival::Level) -> Verdict;
        verdict_on(this: &Answers, failures: u32) -> Verdict;
        refuted(this: &Answers) -> Option<u32>;
        verdict_on_room(this: &Answers, level: &survival::Level) -> Verdict;
        fail(this: &Answers, failed: &[cluster::HostIndex], effort: Effort) -> assess::FailureOutcome;
        fail_in(this: &Answers, placement: &capacity::Placement, failed: &[cluster::HostIndex], effort: Effort)
            -> assess::FailureOutcome;
        predict(this: &Answers, placement: &capacity::Placement, outcome: &assess::FailureOutcome)
            -> Option<scheduler::Prediction>;
        lose_in(this: &Answers, placement: &capacity::Placement, lost: &cluster::FailureUnit, effort: Effort)
            -> assess::FailureOutcome;
    }
    Check {
        new(kind: model::CheckKind, state: CheckState, finding: impl Into<String>) -> Check;
        and(this: Check, sentence: impl AsRef<str>) -> Check;
        blocking(this: Check) -> Check;
        reason(this: &Check) -> String;
        label(this: &Check) -> &'static str;
        key(this: &Check) -> &'static str;
        worst_of(this: Check, other: Check) -> Check;
    }
    CheckState {
        key(this: CheckState) -> &'static str;
        label(this: CheckState) -> &'static str;
        is_acceptable(this: CheckState) -> bool;
    }
    Effort {
        thorough(plan: &Plan) -> Effort;
        to_decide(this: Effort, plan: &Plan) -> Effort;
        breadth(this: Effort) -> usize;
        at_most(this: Effort, other: Effort) -> Effort;
    }
    Estimate {
        scenarios(this: &Estimate) -> Vec<&migration::estimate::Scenario>;
    }
    EstimateRequest {
        new(memory: Memory) -> EstimateRequest;
        plan(this: &EstimateRequest) -> Plan;
    }
    HostGroup {
        new(name: &str, memory: Memory, cores: u32) -> HostGroup;
        fails_with(this: &HostGroup, unit: model::FailureUnit) -> Option<&String>;
        is_in(this: &HostGroup, place: &str) -> bool;
        member(this: &HostGroup, name: &str) -> Option<u32>;
    }
    Memory {
        exact(this: Memory) -> String;
        from_kib(kib: u64) -> Memory;
        from_mib(mib: u64) -> Memory;
        from_gib(gib: u64) -> Memory;
        from_bytes_up(bytes: u64) -> Memory;
        kib(this: Memory) -> u64;
        mib(this: Memory) -> f64;
        gib(this: Memory) -> f64;
        bytes(this: Memory) -> f64;
        plus(this: Memory, other: Memory) -> Memory;
        minus(this: Memory, other: Memory) -> Memory;
        times(this: Memory, count: u64) -> Memory;
        share(this: Memory, share: units::Percent) -> Memory;
        share_up(this: Memory, share: units::Percent) -> Memory;
    }
    Plan {
        foreign_manager(this: &Plan) -> Option<model::ClusterManager>;
        failover(this: &Plan) -> model::platform::Failover;
        has_place(this: &Plan, name: &str) -> bool;
        empty(name: &str, platform: PlatformId) -> Plan;
        platform_facts(this: &Plan) -> &'static model::Platform;
        foreign_storage(this: &Plan) -> Option<model::StorageKind>;
        implied_storage(this: &Plan) -> Option<model::platform::Fact<model::StorageKind>>;
        storage_kind(this: &Plan) -> model::StorageKind;
        storage_kinds(this: &Plan) -> impl Iterator<Item = model::StorageKind>;
        pool_of(this: &Plan, name: &str) -> Option<usize>;
        host_count(this: &Plan) -> u64;
        sites(this: &Plan) -> BTreeSet<&str>;
        host_name(this: &Plan, index: u32) -> Option<String>;
        host_called(this: &Plan, name: &str) -> Option<u32>;
        vm_count(this: &Plan) -> u64;
        schedulers(this: &Plan) -> &'static [model::Scheduler];
        set_platform(this: &mut Plan, platform: PlatformId);
    }
    PlatformId {
        arrival(this: PlatformId, to: PlatformId) -> Option<model::platform::Arrival>;
        is_licensed_as_windows(this: PlatformId) -> bool;
        keeps_together(this: PlatformId) -> bool;
        is_licensed_by_processor(this: PlatformId) -> bool;
        details(this: PlatformId) -> &'static model::platform::Details;
        failover(this: PlatformId) -> &'static model::platform::Failover;
        sizes(this: PlatformId) -> &'static model::platform::Sizes;
        all() -> impl Iterator<Item = PlatformId>;
        facts(this: PlatformId) -> &'static model::Platform;
        is_of_windows(this: PlatformId) -> bool;
        overcommits_memory(this: PlatformId) -> bool;
        from_key(key: &str) -> Option<PlatformId>;
    }
    Problem {
        error(code: u16, place: problem::Place, cause: String, action: &str) -> Problem;
        warning(code: u16, place: problem::Place, cause: String, action: &str) -> Problem;
    }
    Status {
        label(this: Status) -> &'static str;
        word(this: Status) -> &'static str;
        icon_path(this: Status) -> &'static str;
        key(this: Status) -> &'static str;
    }
    Summary {
        state(this: &Summary, kind: model::CheckKind) -> CheckState;
        check(this: &Summary, kind: model::CheckKind) -> Option<&Check>;
        concerns(this: &Summary) -> impl Iterator<Item = &Check>;
        unmet(this: &Summary, strict: bool) -> impl Iterator<Item = &Check>;
    }
    SummaryStatus {
        key(this: SummaryStatus) -> &'static str;
        recovers(this: SummaryStatus) -> bool;
        tone(this: SummaryStatus) -> Status;
    }
    VmGroup {
        new(name: &str, memory: Memory, vcpus: u32) -> VmGroup;
        restarts(this: &VmGroup) -> bool;
        could_restart(this: &VmGroup) -> bool;
        has_only_local_disks(this: &VmGroup) -> bool;
        is_bound(this: &VmGroup) -> bool;
        together_by(this: &VmGroup, by: model::FailureUnit) -> Option<&str>;
        id(this: &VmGroup, index: u32) -> Option<&str>;
        current_host(this: &VmGroup, index: u32) -> Option<&str>;
    }
    advice {
        frontier(plan: &Plan, effort: Effort) -> Option<advice::Frontier>;
        growth(plan: &Plan, effort: Effort) -> Option<advice::Growth>;
        growth_otherwise(plan: &Plan, failures: u32, effort: Effort) -> Option<advice::growth::Otherwise>;
        hosts_to_buy(plan: &Plan, effort: Effort) -> Vec<advice::Purchases>;
        is_new(host: &HostGroup) -> bool;
        next(plan: &Plan, effort: Effort) -> Option<advice::Next>;
        purchases(plan: &Plan, failures: u32, effort: Effort) -> Option<advice::Purchases>;
        smallest_host(plan: &Plan, failures: u32, like: &HostGroup, effort: Effort) -> Option<advice::SmallestHost>;
        worth(plan: &Plan, effort: Effort) -> Option<advice::Worth>;
    }
    advice::Enclosed {
        is_exact(this: &advice::Enclosed) -> bool;
        first_possible(this: &advice::Enclosed) -> u32;
    }
    advice::Frontier {
        plan_at(this: &advice::Frontier, plan: &Plan, first: u32) -> Plan;
    }
    advice::Growth {
        vms_in(this: &advice::Growth, month: u32) -> u64;
    }
    advice::Purchases {
        holds_now(this: &advice::Purchases) -> bool;
        advised(this: &advice::Purchases) -> Option<(&advice::hosts::ClassPurchase, &advice::At)>;
    }
    advice::SmallestHost {
        memory(steps: u32) -> Memory;
        is_impossible(this: &advice::SmallestHost) -> bool;
    }
    advice::Tried {
        standing(this: &advice::Tried) -> survival::ClusterHealth;
        has_room_for_disks(this: &advice::Tried) -> bool;
        has_disk_space(this: &advice::Tried) -> bool;
        lacks_only_disk_space(this: &advice::Tried) -> bool;
    }
    advice::Worth {
        cheapest(this: &advice::Worth) -> Option<&advice::worth::Level>;
    }
    advice::balance {
        balance(plan: &Plan, effort: Effort) -> Option<advice::balance::Balance>;
    }
    advice::change {
        placed(plan: &Plan, cluster: &cluster::Cluster, placement: &capacity::Placement) -> Plan;
        places(plan: &Plan, cluster: &cluster::Cluster, placement: &capacity::Placement) -> Vec<Vec<String>>;
        sites_of_new(plan: &Plan) -> Vec<(String, u32)>;
        tolerating(plan: &Plan, failures: u32) -> Plan;
        vms_alone(plan: &Plan) -> Plan;
        with_host_of(plan: &Plan, like: &HostGroup, memory: Memory) -> Plan;
        with_hosts(plan: &Plan, like: &HostGroup, count: u32) -> Plan;
        with_hosts_in(plan: &Plan, like: &HostGroup, unit: model::FailureUnit, domains: &[(String, u32)]) -> Plan;
        with_vms(plan: &Plan, size: model::ProbeVm, count: u32) -> Plan;
    }
    advice::growth {
        further_vms(vms: u64, per_month: units::Percent, months: u32) -> u64;
        grown(plan: &Plan, per_month: units::Percent, months: u32) -> Plan;
    }
    advice::hosts {
        hosts_needed(plan: &Plan, effort: Effort) -> Vec<advice::Purchases>;
    }
    advice::judge {
        ['a] worsened(before: &Summary, after: &'a Summary) -> Option<&'a Check>;
    }
    advice::moves {
        between(cluster: &cluster::Cluster, arg1: (cluster::UnitIndex, cluster::HostIndex, cluster::HostIndex),
            time: advice::moves::MoveTime, times: &[migration::VmTimes]) -> advice::moves::MoveTime;
        fewest_moves(cluster: &cluster::Cluster, planned: &placement::Answer, times: &[migration::VmTimes],
            effort: Effort) -> advice::moves::Advice;
        move_times(cluster: &cluster::Cluster, times: &[migration::VmTimes]) -> Vec<advice::moves::MoveTime>;
        moves_towards(cluster: &cluster::Cluster, target: &capacity::Placement, times: &[migration::VmTimes])
            -> Option<advice::moves::Moves>;
    }
    advice::moves::Moves {
        are_fewest(this: &advice::moves::Moves) -> bool;
        leads_to(this: &advice::moves::Moves, cluster: &cluster::Cluster) -> capacity::Placement;
    }
    advice::next {
        next_while_found(plan: &Plan, effort: Effort, tell: &mut dyn FnMut(&advice::Next)) -> Option<advice::Next>;
    }
    advice::next::Action {
        cost(this: &advice::next::Action) -> Option<advice::next::step::Cost>;
    }
    advice::next::Bought {
        hosts(this: &advice::next::Bought) -> u64;
    }
    advice::next::Fix {
        cost(this: &advice::next::Fix) -> advice::next::step::Cost;
        comes_last(this: &advice::next::Fix) -> bool;
    }
    advice::next::Outlook {
        survives(this: &advice::next::Outlook, failures: u32) -> bool;
        is_settled(this: &advice::next::Outlook) -> bool;
        mends(this: &advice::next::Outlook, other: &advice::next::Outlook) -> bool;
        improves_on(this: &advice::next::Outlook, other: &advice::next::Outlook) -> bool;
    }
    advice::next::Step {
        cost(this: &advice::next::Step) -> advice::next::step::Cost;
        apply(this: &advice::next::Step, plan: &mut Plan);
    }
    advice::off {
        off(plan: &Plan, effort: Effort) -> Option<advice::off::Off>;
    }
    advice::smallest {
        smallest_host_like(plan: &Plan, failures: u32, like: &HostGroup, effort: Effort)
            -> Option<advice::SmallestHost>;
    }
    advice::start {
        starts(plan: &Plan, effort: Effort) -> Option<advice::start::Starts>;
    }
    advice::worth {
        hypervisor_cores(rule: model::platform::LicensedCores, cores: u32, processors: u32, hosts: u32) -> u64;
        of_all_hosts(plan: &Plan, answers: &Answers) -> Option<f64>;
        plays_all(cluster: &cluster::Cluster, failures: u32) -> bool;
        protection(plan: &Plan, answers: &Answers, of_all_hosts: f64, arg3: (&model::Service,
            &outage::service::ServiceAnswer), takeover: model::Takeover) -> Option<f64>;
        windows(cores: u32, processors: u32, vms: u64, arg3: [Option<u32>; 2]) -> Option<(advice::worth::Edition, u64)>;
        windows_cores(cores: u32, processors: u32) -> u64;
    }
    advice::worth::Amount {
        of(price: u32, time: &migration::band::Range) -> advice::worth::Amount;
        plus(this: advice::worth::Amount, paid: f64) -> advice::worth::Amount;
    }
    advice::worth::Amounts {
        paid(this: &advice::worth::Amounts) -> Option<f64>;
        sum(this: &advice::worth::Amounts) -> Option<advice::worth::Amount>;
    }
    analysis {
        other_may_fail(plan: &Plan, placement: &capacity::Placement, night: &migration::schedule::PatchNight,
            effort: Effort) -> Option<(model::FailureUnit, Vec<bool>)>;
    }
    assess {
        assess(plan: &Plan, effort: Effort) -> Assessment;
        assess_loss(plan: &Plan, failures: u32, effort: Effort) -> Assessment;
        tested_placement(cluster: &cluster::Cluster, planned: &placement::Answer) -> assess::Tested;
        times_away(plan: &Plan, cluster: &cluster::Cluster) -> Vec<migration::VmTimes>;
    }
    assess::FailureOutcome {
        of(cluster: &cluster::Cluster, placement: &capacity::Placement, failed: &[cluster::HostIndex],
            standing: survival::ClusterHealth, effort: Effort) -> assess::FailureOutcome;
        overall(this: &assess::FailureOutcome) -> Verdict;
        claimed(this: &assess::FailureOutcome) -> audit::Claimed<'_>;
        vms(this: &assess::FailureOutcome, fate: survival::VmOutcome) -> impl Iterator<Item = cluster::VmIndex> + '_;
        restarted(this: &assess::FailureOutcome) -> impl Iterator<Item = (cluster::VmIndex, cluster::HostIndex)> + '_;
        moved(this: &assess::FailureOutcome) -> impl Iterator<Item = (cluster::VmIndex, cluster::HostIndex)> + '_;
        shed_vms(this: &assess::FailureOutcome) -> survival::ShedVms;
        stops(this: &assess::FailureOutcome) -> bool;
    }
    assess::blocking_rules::VmRule {
        lift(this: &assess::blocking_rules::VmRule, plan: &mut Plan);
    }
    assess::checks {
        what_goes_wrong(cluster: &cluster::Cluster, prediction: &scheduler::Prediction, action: &dyn Fn(&str) -> String)
            -> String;
        what_is_short(cluster: &cluster::Cluster, prediction: &scheduler::Prediction) -> String;
    }
    assess::checks::cpu {
        vcpus_and_cores(plan: &Plan, cluster: &cluster::Cluster) -> (u64, u64);
    }
    assess::checks::words {
        any_of(cluster: &cluster::Cluster, failures: u32) -> String;
        failed_clause(cluster: &cluster::Cluster, failed: &[cluster::HostIndex]) -> String;
        failure_noun(cluster: &cluster::Cluster, number: u64) -> String;
        failures_clause(cluster: &cluster::Cluster, failures: u32) -> String;
        host_names(cluster: &cluster::Cluster, hosts: &[cluster::HostIndex]) -> String;
        memory_up(kib: i64) -> String;
        order(cluster: &cluster::Cluster, failures: u32) -> &'static str;
        shortfall(dimension: cluster::Dimension, missing: i64) -> String;
        vm_name(cluster: &cluster::Cluster, vm: cluster::VmIndex) -> String;
        vm_names(cluster: &cluster::Cluster, vms: &[cluster::VmIndex]) -> String;
        vms_of(cluster: &cluster::Cluster, units: &[cluster::UnitIndex]) -> Vec<cluster::VmIndex>;
    }
    audit {
        completed(cluster: &cluster::Cluster, before: &capacity::Placement, after: &capacity::Placement)
            -> Vec<audit::Violation>;
        moves(cluster: &cluster::Cluster, from: &[cluster::HostIndex], steps: impl IntoIterator<Item =
            (cluster::UnitIndex, cluster::HostIndex)>) -> Vec<audit::Violation>;
        outcome(cluster: &cluster::Cluster, placement: &capacity::Placement, outcome: audit::Claimed<'_>)
            -> Vec<audit::Violation>;
        placement(cluster: &cluster::Cluster, placement: &capacity::Placement) -> Vec<audit::Violation>;
        planned(cluster: &cluster::Cluster, failures: u32, planned: &cluster::Planned) -> Vec<audit::Violation>;
        refutation(cluster: &cluster::Cluster, more: u32, claim: &placement::Refutation) -> audit::Check;
        restarts(cluster: &cluster::Cluster, placement: &capacity::Placement, outcome: audit::Claimed<'_>)
            -> Vec<audit::Violation>;
        withheld(what: &str, violation: &audit::Violation) -> Problem;
    }
    audit::schedule {
        schedule(cluster: &cluster::Cluster, before: &capacity::Placement, schedule: &migration::schedule::Schedule,
            rules: &audit::schedule::Rules) -> Vec<audit::schedule::Flaw>;
    }
    base::catalog {
        find(text: &str) -> Option<&'static base::catalog::Entry>;
    }
    base::catalog::Entry {
        severity(this: &base::catalog::Entry) -> &'static str;
    }
    base::explain::Input {
        new(name: &str, value: impl ToString, origin: impl ToString) -> base::explain::Input;
    }
    base::form_text {
        disk_text(disk: &model::Disk) -> String;
        disks(text: &str) -> Result<Vec<model::Disk>, String>;
        doubt_about_memory(text: &str, holder: base::form_text::Holder) -> Option<String>;
        names(text: &str) -> Vec<String>;
        places(text: &str) -> Vec<String>;
    }
    base::sorting {
        [T] sort_by(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering);
        [T, K: Ord] sort_by_key(items: &mut [T], key: impl Fn(&T) -> K);
    }
    base::words {
        alternatives(names: &[String]) -> String;
        are(number: u64) -> &'static str;
        capitalised(sentence: &str) -> String;
        counted(number: u64, one: &str, many: &str) -> String;
        list(names: impl IntoIterator<Item: ToString>, most: usize) -> String;
        verb(number: u64, stem: &str) -> String;
        vms(number: u64) -> String;
    }
    capacity {
        failing_set(situation: &capacity::Situation<'_>, hosts: Vec<cluster::HostIndex>, effort: capacity::Effort)
            -> Option<capacity::FailingSet>;
        level(situation: &capacity::Situation<'_>, failures: u32, effort: capacity::Effort) -> capacity::Level;
        levels(situation: &capacity::Situation<'_>, effort: capacity::Effort) -> Vec<capacity::Level>;
        test(situation: &capacity::Situation<'_>, failed: &[cluster::HostIndex], effort: capacity::Effort)
            -> capacity::Restart;
    }
    capacity::Placement {
        given(cluster: &cluster::Cluster) -> capacity::Placement;
        host_of(this: &capacity::Placement, unit: cluster::UnitIndex) -> Option<cluster::HostIndex>;
    }
    capacity::deeper {
        count_small(situation: &capacity::Situation<'_>, levels: &mut Vec<capacity::Level>);
        next(situation: &capacity::Situation<'_>, levels: &[capacity::Level], from: u32) -> Option<u32>;
        put(levels: &mut Vec<capacity::Level>, level: capacity::Level);
    }
    capacity::restart {
        restarting_lots(situation: &capacity::Situation<'_>, failed: &[cluster::HostIndex]) -> Vec<packing::Batch>;
        test(situation: &capacity::Situation<'_>, failed: &[cluster::HostIndex], most_steps: u64) -> capacity::Restart;
    }
    capacity::rules {
        compare(plan: &Plan, answers: &Answers) -> Vec<capacity::rules::Compared>;
        compare_with(plan: &Plan, answers: &Answers, options: capacity::rules::RuleOptions)
            -> Vec<capacity::rules::Compared>;
        hosts_to_lose(cluster: &cluster::Cluster) -> u32;
    }
    capacity::situation {
        into_lots(kinds: Vec<cluster::KindIndex>) -> Vec<packing::Batch>;
    }
    chart {
        at(position: f64) -> String;
        count_ticks(end: u32) -> Vec<chart::Tick>;
        memory_ticks(end: Memory) -> Vec<chart::Tick>;
        time_ticks(end: Duration) -> Vec<chart::Tick>;
    }
    chart::Drawing {
        says(this: &chart::Drawing, arg1: chart::reading::Place) -> Option<String>;
        step(this: &chart::Drawing, from: Option<chart::reading::Place>, step: chart::reading::Direction)
            -> Option<chart::reading::Place>;
        nearest(this: &chart::Drawing, row: usize, point: (f64, f64)) -> Option<chart::reading::Place>;
    }
    chart::Logarithmic {
        new(low: f64, high: f64) -> chart::Logarithmic;
        at(this: &chart::Logarithmic, value: f64) -> f64;
        contains(this: &chart::Logarithmic, value: f64) -> bool;
        time_ticks(this: &chart::Logarithmic) -> Vec<chart::Tick>;
        memory_ticks(this: &chart::Logarithmic) -> Vec<chart::Tick>;
    }
    chart::bars::Bars {
        new(end: Duration) -> chart::bars::Bars;
        lane(this: &mut chart::bars::Bars, name: &str, figure: &str, spans: Vec<chart::bars::Span>);
    }
    chart::bars::Span {
        new(arg0: (Duration, Duration), tone: chart::bars::Tone, label: &str, title: String) -> chart::bars::Span;
    }
    chart::bars::Tone {
        style(this: chart::bars::Tone) -> (&'static str, &'static str);
        thickness(this: chart::bars::Tone) -> &'static str;
    }
    chart::cells {
        cells(name: &str, figure: &str, cells: &[chart::cells::Cell]) -> chart::drawing::Row;
        heads(heads: &[String]) -> chart::drawing::Row;
    }
    chart::curves {
        curves(plan: &Plan, workload: model::Workload, times: &[migration::VmTimes]) -> Option<chart::curves::Curves>;
    }
    chart::drawing {
        ['a] legend(meanings: impl IntoIterator<Item = (chart::bars::Tone, &'a str)>) -> Vec<(chart::bars::Tone,
            String)>;
        part(number: f64, whole: f64) -> f64;
        path(lines: &[Vec<(f64, f64)>], place: impl Fn(f64, f64) -> (f64, f64)) -> String;
    }
    chart::drawing::Row {
        new(name: impl Into<String>, figure: impl Into<String>, height: f64) -> chart::drawing::Row;
        axis(ticks: &[chart::Tick]) -> chart::drawing::Row;
        draw(this: &mut chart::drawing::Row, tone: chart::bars::Tone, shape: chart::drawing::Shape);
        tell(this: &mut chart::drawing::Row, tone: chart::bars::Tone, shape: chart::drawing::Shape, title: String);
        bar(this: &mut chart::drawing::Row, tone: chart::bars::Tone, x: f64, width: f64, title: String);
        text(this: &mut chart::drawing::Row, tone: chart::bars::Tone, arg2: (f64, f64), aside: f64, text: &str);
        grid(this: &mut chart::drawing::Row, ticks: &[chart::Tick]);
        says(this: &chart::drawing::Row, mark: &chart::drawing::Mark) -> Option<String>;
    }
    chart::drawing::Shape {
        anchor(aside: f64) -> &'static str;
    }
    chart::frontier {
        frontier(frontier: &advice::Frontier, says: impl Fn(&advice::frontier::Point) -> String)
            -> Option<chart::Drawing>;
    }
    chart::hosts {
        hosts(plan: &Plan, policy: &settings::PolicyInForce, answers: &Answers, placement: &capacity::Placement,
            outcome: Option<&assess::FailureOutcome>) -> chart::hosts::HostChart;
        units_on(cluster: &cluster::Cluster, placement: &capacity::Placement, host: cluster::HostIndex)
            -> Vec<(cluster::UnitIndex, Memory)>;
    }
    chart::hosts::SizeClass {
        of(memory: i64) -> chart::hosts::SizeClass;
        label(this: chart::hosts::SizeClass) -> &'static str;
        key(this: chart::hosts::SizeClass) -> &'static str;
    }
    chart::levels {
        empty(failures: u32) -> chart::drawing::Row;
        level(answers: &Answers, level: &survival::Level) -> chart::drawing::Row;
        levels(levels: &[survival::Level]) -> Vec<chart::levels::LevelBar>;
    }
    chart::levels::Survived {
        of(answers: &Answers, level: &survival::Level) -> chart::levels::Survived;
        key(this: chart::levels::Survived) -> &'static str;
        word(this: chart::levels::Survived) -> &'static str;
    }
    chart::ranges {
        ranges(lanes: &[(String, String, Vec<Option<chart::ranges::Bar>>)]) -> Vec<chart::drawing::Row>;
    }
    chart::runway {
        runway(growth: &advice::Growth, one_more: Option<&advice::Growth>, says: impl Fn(u32, chart::runway::Room)
            -> String) -> Option<chart::Drawing>;
    }
    chart::runway::Room {
        of(growth: &advice::Growth, month: u32) -> chart::runway::Room;
    }
    cluster {
        probe_vm(plan: &Plan, policy: &settings::PolicyInForce) -> model::ProbeVm;
        second_probe_vm(plan: &Plan, policy: &settings::PolicyInForce) -> model::ProbeVm;
    }
    cluster::Apart {
        is_joined_in(this: &cluster::Apart, placement: &capacity::Placement) -> bool;
    }
    cluster::Cluster {
        allowed_after(this: &cluster::Cluster, set: usize, failed: &[cluster::HostIndex]) -> usize;
        failing_by(plan: &Plan, unit: model::FailureUnit) -> cluster::Cluster;
        voters_failing_by(plan: &Plan, unit: model::FailureUnit) -> cluster::Voters;
        with_divided_groups(this: &cluster::Cluster) -> Option<cluster::Cluster>;
        is_hard(this: &cluster::Cluster, group: u32) -> bool;
        ['a] hard_groups(this: &cluster::Cluster, claim: &'a cluster::Claim) -> impl Iterator<Item = u32>;
        ['a] hard_exclusions(this: &cluster::Cluster, claim: &'a cluster::Claim) -> &'a [u32];
        has_hard_place_exclusion(this: &cluster::Cluster) -> bool;
        clashes(this: &cluster::Cluster, host_of: impl Fn(&cluster::Vm) -> Option<cluster::HostIndex>)
            -> Vec<cluster::Clash>;
        place_of(this: &cluster::Cluster, group: u32, host: cluster::HostIndex) -> cluster::HostIndex;
        place_by(this: &cluster::Cluster, by: model::FailureUnit, host: cluster::HostIndex) -> cluster::HostIndex;
        parts_places(this: &cluster::Cluster) -> bool;
        are_in_same_places(this: &cluster::Cluster, one: cluster::HostIndex, other: cluster::HostIndex) -> bool;
        losses(this: &cluster::Cluster) -> impl Iterator<Item = cluster::FailureUnit> + '_;
        failing_with(this: &cluster::Cluster, unit: &cluster::FailureUnit) -> Vec<cluster::HostIndex>;
        platform(this: &cluster::Cluster) -> PlatformId;
        exceeded_limit(this: &cluster::Cluster) -> Option<cluster::PlatformLimit>;
        keeps_running(this: &cluster::Cluster, unit: cluster::UnitIndex, from: cluster::HostIndex,
            to: cluster::HostIndex) -> bool;
        is_unlike_all(this: &cluster::Cluster, host: cluster::HostIndex) -> bool;
        ['s] staying_with_processors(this: &'s cluster::Cluster, placement: &capacity::Placement) -> Cow<'s,
            cluster::Cluster>;
        staying_in_place(this: &cluster::Cluster, units: &[cluster::UnitIndex]) -> cluster::Cluster;
        staying_with_soft_affinity(this: &cluster::Cluster) -> cluster::Cluster;
        breaks_rules(this: &cluster::Cluster) -> bool;
        runs_as_none_could_start(this: &cluster::Cluster) -> bool;
        has_met(this: &cluster::Cluster) -> bool;
        host_name(this: &cluster::Cluster, host: cluster::HostIndex) -> String;
        vm_name(this: &cluster::Cluster, vm: cluster::VmIndex) -> String;
        unit_name(this: &cluster::Cluster, unit: cluster::UnitIndex) -> String;
        host_indices(this: &cluster::Cluster) -> impl Iterator<Item = cluster::HostIndex>;
        hosts_in_service(this: &cluster::Cluster) -> impl Iterator<Item = cluster::HostIndex> + '_;
        unit_indices(this: &cluster::Cluster) -> impl Iterator<Item = cluster::UnitIndex>;
        host(this: &cluster::Cluster, host: cluster::HostIndex) -> &cluster::Host;
        unit(this: &cluster::Cluster, unit: cluster::UnitIndex) -> &cluster::Unit;
        kind(this: &cluster::Cluster, kind: cluster::KindIndex) -> &cluster::Kind;
        kind_of(this: &cluster::Cluster, unit: cluster::UnitIndex) -> &cluster::Kind;
        bound_to(this: &cluster::Cluster, kind: cluster::KindIndex) -> Option<cluster::HostIndex>;
        together(this: &cluster::Cluster) -> Cow<'_, cluster::Cluster>;
        together_in(this: &cluster::Cluster, placement: &capacity::Placement) -> Option<cluster::Cluster>;
        with_preferences(this: &cluster::Cluster) -> Option<cluster::Cluster>;
        restarted_claim(this: &cluster::Cluster, kind: cluster::KindIndex) -> &cluster::Claim;
        is_movable(this: &cluster::Cluster, kind: cluster::KindIndex) -> bool;
        moved_as(this: &cluster::Cluster, kind: cluster::KindIndex) -> cluster::KindIndex;
        must_restart_any(this: &cluster::Cluster) -> bool;
        sheds(this: &cluster::Cluster) -> bool;
        is_allowed(this: &cluster::Cluster, claim: &cluster::Claim, host: cluster::HostIndex) -> bool;
    }
    cluster::Dimension {
        noun(this: cluster::Dimension) -> &'static str;
        show(this: cluster::Dimension, amount: i64) -> String;
    }
    cluster::FailureUnit {
        host(host: cluster::HostIndex) -> cluster::FailureUnit;
    }
    cluster::HostIndex {
        position(this: cluster::HostIndex) -> usize;
    }
    cluster::HostSet {
        none(hosts: usize) -> cluster::HostSet;
        of(hosts: usize, members: impl IntoIterator<Item = cluster::HostIndex>) -> cluster::HostSet;
        insert(this: &mut cluster::HostSet, host: cluster::HostIndex);
        contains(this: &cluster::HostSet, host: cluster::HostIndex) -> bool;
        first_from(this: &cluster::HostSet, position: usize) -> Option<cluster::HostIndex>;
        is_within(this: &cluster::HostSet, other: &cluster::HostSet) -> bool;
        len(this: &cluster::HostSet) -> usize;
        is_empty(this: &cluster::HostSet) -> bool;
        iter(this: &cluster::HostSet) -> impl Iterator<Item = cluster::HostIndex> + '_;
    }
    cluster::KindIndex {
        position(this: cluster::KindIndex) -> usize;
    }
    cluster::PlanRules {
        ['a] of(plan: &'a Plan) -> cluster::PlanRules<'a>;
        ['s, 'a] of_vm(this: &'s cluster::PlanRules<'a>, group: usize) -> impl Iterator<Item = &'s cluster::Rule<'a>>;
        ['s, 'a] indices_of(this: &'s cluster::PlanRules<'a>, group: usize) -> &'s [usize];
        ['a] merged_affinity(this: &cluster::PlanRules<'a>, by: model::FailureUnit) -> Vec<Option<usize>>;
        ['a] merged_place_affinity(this: &cluster::PlanRules<'a>) -> Vec<Option<usize>>;
    }
    cluster::PlatformLimit {
        key(this: cluster::PlatformLimit) -> &'static str;
        phrase(this: cluster::PlatformLimit) -> String;
    }
    cluster::Rooms {
        ['a] empty(cluster: &'a cluster::Cluster, obey_exclusions: bool) -> cluster::Rooms<'a>;
        ['a] cluster(this: &cluster::Rooms<'a>) -> &'a cluster::Cluster;
        ['a] obeys_exclusions(this: &cluster::Rooms<'a>) -> bool;
        ['s, 'a] free(this: &'s cluster::Rooms<'a>, host: cluster::HostIndex) -> &'s cluster::Size;
        ['a] has_scattered(this: &cluster::Rooms<'a>) -> bool;
        ['a] close(this: &mut cluster::Rooms<'a>, host: cluster::HostIndex);
        ['a] without(this: &cluster::Rooms<'a>, closed: &[cluster::HostIndex]) -> cluster::Rooms<'a>;
        ['a] lose(this: &mut cluster::Rooms<'a>, failed: &[cluster::HostIndex]);
        ['a] allowed(this: &cluster::Rooms<'a>, claim: &cluster::Claim) -> Option<usize>;
        ['a] after_loss_of(this: &cluster::Rooms<'a>, failed: &[cluster::HostIndex]) -> cluster::Rooms<'a>;
        ['a] without_exclusions(this: &cluster::Rooms<'a>) -> cluster::Rooms<'a>;
        ['a] is_open(this: &cluster::Rooms<'a>, host: cluster::HostIndex) -> bool;
        ['s, 'a] open_hosts(this: &'s cluster::Rooms<'a>) -> impl Iterator<Item = cluster::HostIndex> + 's;
        ['a] is_legal(this: &cluster::Rooms<'a>, claim: &cluster::Claim, host: cluster::HostIndex) -> bool;
        ['a] accepts(this: &cluster::Rooms<'a>, claim: &cluster::Claim, host: cluster::HostIndex) -> bool;
        ['a] takes(this: &cluster::Rooms<'a>, claim: &cluster::Claim, host: cluster::HostIndex, most: u32) -> u32;
        ['a] put(this: &mut cluster::Rooms<'a>, claim: &cluster::Claim, host: cluster::HostIndex, count: u32);
        ['a] take_back(this: &mut cluster::Rooms<'a>, claim: &cluster::Claim, host: cluster::HostIndex, count: u32);
        ['a] meets_excluded(this: &cluster::Rooms<'a>, claim: &cluster::Claim, host: cluster::HostIndex) -> bool;
    }
    cluster::Rule {
        field(this: &cluster::Rule<'_>) -> &'static str;
    }
    cluster::Size {
        fits(this: &cluster::Size, room: &cluster::Size) -> bool;
        is_same(this: &cluster::Size, other: &cluster::Size) -> bool;
        times_in(this: &cluster::Size, room: &cluster::Size, most: u32) -> u32;
        times(this: &cluster::Size, count: u32) -> cluster::Size;
    }
    cluster::SoftAffinity {
        is_kept(this: &cluster::SoftAffinity, cluster: &cluster::Cluster, placement: &capacity::Placement) -> bool;
        ['a] hosts(this: &'a cluster::SoftAffinity, cluster: &'a cluster::Cluster, placement: &'a capacity::Placement)
            -> impl Iterator<Item = cluster::HostIndex> + 'a;
    }
    cluster::Stands {
        unit(this: cluster::Stands) -> Option<usize>;
        is_gone(this: cluster::Stands, out: &[cluster::HostIndex]) -> bool;
    }
    cluster::Unit {
        now(this: &cluster::Unit) -> Option<cluster::HostIndex>;
    }
    cluster::UnitIndex {
        position(this: cluster::UnitIndex) -> usize;
    }
    cluster::Vm {
        now(this: &cluster::Vm) -> Option<cluster::HostIndex>;
    }
    cluster::VmIndex {
        position(this: cluster::VmIndex) -> usize;
    }
    cluster::Voters {
        has_witness(this: &cluster::Voters) -> bool;
        voting_hosts(this: &cluster::Voters) -> u64;
        votes_of(this: &cluster::Voters, host: cluster::HostIndex) -> u32;
        host_votes(this: &cluster::Voters) -> u64;
        is_two_node(this: &cluster::Voters) -> bool;
        can_tie(this: &cluster::Voters) -> bool;
        witness_is_a_disk(this: &cluster::Voters) -> bool;
    }
    cluster::sizing {
        consumed_memory(vm: &VmGroup) -> Option<Memory>;
        counts(policy: &settings::PolicyInForce, vm: &VmGroup) -> bool;
        explain_host_room(plan: &Plan, policy: &settings::PolicyInForce, host: &HostGroup)
            -> base::explain::Explanation;
        host_capacity(plan: &Plan, policy: &settings::PolicyInForce, host: &HostGroup) -> cluster::Size;
        host_room(plan: &Plan, policy: &settings::PolicyInForce, host: &HostGroup) -> cluster::sizing::HostRoom;
        never_promised_twice(policy: &settings::PolicyInForce, reserved: Memory) -> Memory;
        restart_demand(plan: &Plan, policy: &settings::PolicyInForce, vm: &VmGroup) -> cluster::Size;
        restart_memory(policy: &settings::PolicyInForce, vm: &VmGroup) -> Memory;
        running_memory(policy: &settings::PolicyInForce, vm: &VmGroup) -> Memory;
        vm_demand(plan: &Plan, policy: &settings::PolicyInForce, vm: &VmGroup) -> cluster::Size;
        vm_overhead(plan: &Plan, policy: &settings::PolicyInForce, vm: &VmGroup) -> Memory;
    }
    demand {
        counted_memory(policy: &demand::PolicyInForce, vm: &VmGroup) -> Memory;
        counts(policy: &demand::PolicyInForce, vm: &VmGroup) -> bool;
        explain_host_room(plan: &Plan, policy: &demand::PolicyInForce, host: &HostGroup) -> base::explain::Explanation;
        explain_vm_demand(plan: &Plan, policy: &demand::PolicyInForce, vm: &VmGroup) -> base::explain::Explanation;
        host_capacity(plan: &Plan, policy: &demand::PolicyInForce, host: &HostGroup) -> cluster::Size;
        host_reserve(plan: &Plan, host: &HostGroup) -> settings::Setting<Memory>;
        host_room(plan: &Plan, policy: &demand::PolicyInForce, host: &HostGroup) -> demand::HostRoom;
        vm_demand(plan: &Plan, policy: &demand::PolicyInForce, vm: &VmGroup) -> cluster::Size;
        vm_overhead(plan: &Plan, policy: &demand::PolicyInForce, vm: &VmGroup) -> Memory;
    }
    entry {
        [T: Copy] chosen(key: &str, options: &[(T, entry::Choice)]) -> Result<T, String>;
        [T: PartialEq] key_of(value: T, options: &[(T, entry::Choice)]) -> &'static str;
        names(text: &str) -> Vec<String>;
        [T] optional(text: &str, parse: impl Fn(&str) -> Result<T, units::QuantityError>) -> Result<Option<T>, String>;
        [T: Copy] optional_choice(key: &str, options: &[(T, entry::Choice)]) -> Result<Option<T>, String>;
        optional_text(text: &str) -> Option<String>;
        optional_whole(text: &str) -> Result<Option<u32>, String>;
        places(text: &str) -> Vec<String>;
        [T] required(text: &str, parse: impl Fn(&str) -> Result<T, units::QuantityError>) -> Result<T, String>;
        whole(text: &str) -> Result<u32, String>;
        [T] words(options: &[(T, entry::Choice)]) -> Vec<entry::Choice>;
        yes(text: &str) -> bool;
        yes_no(value: bool) -> &'static str;
    }
    format::document {
        decode(text: &str) -> Result<Plan, Problem>;
        encode(plan: &Plan) -> String;
        encode_compact(plan: &Plan) -> String;
        from_value(document: Value) -> Result<Plan, Problem>;
        names_its_format(text: &str) -> bool;
        platform(key: &str) -> Result<PlatformId, Problem>;
        serializable(plan: &Plan) -> impl Serialize;
        to_value(plan: &Plan) -> Value;
    }
    format::document::doubled {
        doubled_key(text: &str) -> Option<String>;
    }
    format::estimate {
        outline(estimate: &Estimate, details: bool) -> format::text::Outline;
        request_from_json(text: &str) -> Result<EstimateRequest, Problem>;
        to_json(estimate: &Estimate) -> String;
        to_text(estimate: &Estimate) -> String;
    }
    format::estimate::EstimateReport {
        new(estimate: &Estimate) -> format::estimate::EstimateReport;
    }
    format::export {
        [T: AsRef<str>, const COLUMNS: usize] csv(heads: [&str; COLUMNS], rows: impl Iterator<Item = [T; COLUMNS]>)
            -> String;
        ['a] csv_row(cells: impl IntoIterator<Item = &'a str>) -> String;
        exported(plan: &Plan, kind: &str, effort: Effort) -> Option<format::export::Exported>;
        fleet_csv(fleet: &report::fleet::Fleet, before: Option<&report::fleet::Fleet>) -> String;
        fleet_markdown(fleet: &report::fleet::Fleet, changes: &[String]) -> String;
        from_analysis(analysis: &Analysis<'_>, kind: &str) -> Option<format::export::Exported>;
        markdown(title: &str, sections: &[report::summary::Section]) -> String;
        moves_between(today: &Plan, proposed: &Plan) -> Option<format::export::Exported>;
        placement_csv(rows: &[report::placement::PlacementRow]) -> String;
        plan_file(plan: &Plan) -> format::export::Exported;
        preferences_between(today: &Plan, proposed: &Plan, effort: Effort) -> Option<format::export::Exported>;
        restarts_csv(rows: &[report::restarts::RestartRow]) -> String;
        unsupported(plan: &Plan, kind: &str) -> Option<&'static str>;
        why_none(plan: &Plan, kind: &str, effort: Effort) -> String;
    }
    format::export::commands {
        commands(platform: PlatformId, script: &format::export::commands::Script) -> String;
        ending(platform: PlatformId) -> &'static str;
    }
    format::import {
        add_slot_comparison(outcome: &mut report::blocks::TextSection, reported: &format::import::ReportedSlots);
        decode_text(bytes: &[u8]) -> Result<format::import::DecodedText, Problem>;
        detect_and_open(bytes: &[u8], current: Option<&Plan>) -> Result<Opened, Problem>;
        detect_and_open_each(bytes: &[u8]) -> Result<format::import::Each, Problem>;
        detect_and_open_text(text: &str, current: Option<&Plan>) -> Result<Opened, Problem>;
        each_in(files: Vec<format::import::File>) -> Result<format::import::Each, Problem>;
        each_of(texts: &[String]) -> format::import::Each;
        formats_described() -> String;
        gather(files: Vec<format::import::File>) -> Result<format::import::Gathered, Problem>;
        gather_telling(files: Vec<format::import::File>, progress: &mut format::import::Progress<'_>)
            -> Result<format::import::Gathered, Problem>;
        leaves_rows_out(problem: &Problem) -> bool;
        may_be_titles(row: &format::import::Row<'_>) -> bool;
        open(sources: &format::import::Sources, options: &format::import::Options, current: Option<&Plan>)
            -> Result<Opened, Problem>;
        open_each(sources: &format::import::Sources, options: &format::import::Options) -> Result<format::import::Each,
            Problem>;
        open_telling(sources: &format::import::Sources, options: &format::import::Options, current: Option<&Plan>,
            progress: &mut format::import::Progress<'_>) -> Result<Opened, Problem>;
        open_with_progress(sources: &format::import::Sources, options: &format::import::Options, current: Option<&Plan>,
            progress: &mut format::import::Progress<'_>) -> Result<Opened, Problem>;
        own_part(plan: &Plan, examples: &[Plan]) -> Option<Plan>;
        places_read(row: &format::import::Row<'_>) -> Option<Vec<usize>>;
        plans_in(files: &[format::import::File]) -> Option<(format::plans::Kind, Vec<String>)>;
        preview(sources: &format::import::Sources, options: &format::import::Options, current: Option<&Plan>)
            -> format::import::Preview;
        preview_telling(sources: &format::import::Sources, options: &format::import::Options, current: Option<&Plan>,
            progress: &mut format::import::Progress<'_>) -> format::import::Preview;
        preview_with_progress(sources: &format::import::Sources, options: &format::import::Options,
            current: Option<&Plan>, progress: &mut format::import::Progress<'_>) -> format::import::Draft;
    }
    format::import::Cluster {
        words(this: &format::import::Cluster) -> String;
        sentence(this: &format::import::Cluster) -> String;
        is_called(this: &format::import::Cluster, name: &str) -> bool;
    }
    format::import::Lists {
        of(sources: format::import::Sources) -> format::import::Lists;
        preview(this: &mut format::import::Lists, options: &format::import::Options, current: Option<&Plan>,
            progress: &mut format::import::Progress<'_>) -> format::import::Preview;
        open(this: &mut format::import::Lists, options: &format::import::Options, current: Option<&Plan>, progress: &mut
            format::import::Progress<'_>) -> Result<Opened, Problem>;
        open_each(this: &mut format::import::Lists, options: &format::import::Options) -> Result<format::import::Each,
            Problem>;
    }
    format::import::Options {
        from_form(form: &str) -> format::import::Options;
        remembered(form: &str, before: &str) -> String;
        of_cluster(this: &format::import::Options, cluster: &format::import::Cluster) -> format::import::Options;
    }
    format::import::Preview {
        offered(this: &format::import::Preview) -> Vec<format::import::Controls>;
    }
    format::import::Progress {
        ['a] new(tell: &'a mut dyn FnMut(f64)) -> format::import::Progress<'a>;
        ['a] step_until(this: &mut format::import::Progress<'a>, to: f64);
        ['a] at(this: &mut format::import::Progress<'a>, done: u64, all: u64);
    }
    format::import::Row {
        ['a] line(this: &format::import::Row<'a>) -> usize;
        ['a] cell(this: &format::import::Row<'a>, place: usize) -> &'a str;
        ['a] cells(this: &format::import::Row<'a>) -> impl Iterator<Item = &'a str>;
        ['a] is_blank(this: &format::import::Row<'a>) -> bool;
    }
    format::import::Sheet {
        new(name: &str) -> format::import::Sheet;
        push(this: &mut format::import::Sheet, cell: &str);
        cells_in_row(this: &format::import::Sheet) -> usize;
        end_row(this: &mut format::import::Sheet, line: usize);
        rows(this: &format::import::Sheet) -> impl Iterator<Item = format::import::Row<'_>>;
        row_count(this: &format::import::Sheet) -> usize;
        size(this: &format::import::Sheet) -> usize;
    }
    format::import::csv {
        read(text: &str) -> Result<(format::import::Sheet, char), Problem>;
    }
    format::import::ganeti {
        looks_like(text: &str) -> bool;
        open(text: &str) -> Result<Opened, Problem>;
    }
    format::link {
        anonymized(plan: &Plan) -> Plan;
        decode(text: &str) -> Result<Plan, Problem>;
        encode(plan: &Plan) -> String;
        looks_like_link(text: &str) -> bool;
        without_names(plan: &Plan) -> Plan;
    }
    format::link::inventory {
        decode(text: &str) -> Option<Result<Vec<u8>, Problem>>;
        encode(text: &[u8]) -> String;
        is_one(fragment: &str) -> bool;
    }
    format::logs {
        migrations(text: &str) -> Vec<migration::learned::Logged>;
    }
    format::markup {
        advice(topic: &str, text: &report::blocks::TextSection) -> String;
        controls(all: &[format::import::Controls]) -> String;
        derivations(all: &[base::explain::Explanation]) -> String;
        options(chooser: &format::settings::Chooser) -> String;
        settings(form: &format::settings::Form) -> String;
        states(form: &format::settings::Form) -> Vec<String>;
    }
    format::plans {
        decode(text: &str) -> Option<(format::plans::Kind, Vec<String>)>;
        encode(kind: format::plans::Kind, texts: Vec<String>) -> String;
    }
    format::report {
        assess(plan: &Plan, options: &format::report::Options) -> format::report::Report;
        assessment(plan: &Plan, options: &format::report::Options) -> (Plan, Assessment);
        failover_capacity(plan: &Plan, options: &format::report::Options)
            -> format::report::Part<format::report::FailoverCapacity>;
        from_analysis(analysis: &Analysis<'_>, options: &format::report::Options) -> format::report::Report;
        migration_times(plan: &Plan, options: &format::report::Options)
            -> format::report::Part<format::report::Migration>;
        of(plan: &Plan, assessment: &Assessment, options: &format::report::Options) -> format::report::Report;
        opened(opened: &Opened) -> format::report::Opened<impl Serialize>;
        opened_clusters(each: &format::import::Each) -> format::report::OpenedClusters<impl Serialize>;
        placement(plan: &Plan, options: &format::report::Options) -> format::report::Part<format::report::Placement>;
        problems(problems: &[Problem], plan: Option<&Plan>) -> Vec<format::report::Problem>;
        to_json(report: &format::report::Report) -> String;
    }
    format::report::Advice {
        of(plan: &Plan, effort: Effort) -> format::report::Advice;
    }
    format::report::ClusterOfInventory {
        of(cluster: &format::import::Cluster) -> format::report::ClusterOfInventory;
    }
    format::report::ClusterReport {
        of(cluster: &format::import::Cluster, report: Result<format::report::Report, &Problem>)
            -> format::report::ClusterReport;
    }
    format::report::Clusters {
        of(problems_of_all: &[Problem], clusters: Vec<format::report::ClusterReport>) -> format::report::Clusters;
        to_json(this: &format::report::Clusters) -> String;
    }
    format::report::Effort {
        steps(this: format::report::Effort, plan: &Plan) -> Effort;
    }
    format::report::FailoverCapacity {
        of(answers: &Answers, options: &format::report::Options, effort: Effort) -> format::report::FailoverCapacity;
    }
    format::report::Migration {
        from_answers(plan: &Plan, answers: &Answers) -> format::report::Migration;
        of(plan: &Plan, times: &[migration::VmTimes]) -> format::report::Migration;
    }
    format::report::Moves {
        of(answers: &Answers, effort: Effort) -> format::report::Moves;
    }
    format::report::Number {
        count(count: u64) -> format::report::Number;
        mib(memory: Memory) -> format::report::Number;
        mib_of_kib(kib: i64) -> format::report::Number;
        of_thousandths(thousandths: i64) -> format::report::Number;
        whole(value: i64) -> format::report::Number;
        points(points: i128) -> format::report::Number;
        ratio(ratio: units::CpuRatio) -> format::report::Number;
        percent(share: units::Percent) -> format::report::Number;
        gigabits(speed: units::BitRate) -> format::report::Number;
        megabytes(rate: units::ByteRate) -> format::report::Number;
        seconds(time: Duration) -> format::report::Number;
    }
    format::report::Options {
        asked(this: &format::report::Options, plan: &Plan) -> Plan;
        from_json(text: &str) -> Result<format::report::Options, Problem>;
    }
    format::report::Placement {
        of(plan: &Plan, policy: &settings::PolicyInForce, cluster: &cluster::Cluster, planned: &placement::Answer,
            headroom: &placement::Headroom) -> format::report::Placement;
    }
    format::report::Rules {
        of(plan: &Plan, answers: &Answers) -> format::report::Rules;
    }
    format::report::Summary {
        new(answers: &Answers) -> format::report::Summary;
    }
    format::report::fleet {
        needs_longer_search(answers: &Answers) -> bool;
        row(name: &str, plan: &Plan) -> report::fleet::FleetCluster;
        row_of(cluster: &format::import::ClusterOpened) -> report::fleet::FleetCluster;
    }
    format::settings {
        step(base: &Plan, texts: &[(String, String)]) -> format::settings::NextForm;
    }
    format::sizing {
        request(json: &str) -> Result<sizing::Request, Problem>;
        serializable(sizing: &sizing::Sizing) -> format::sizing::Sizing<impl Serialize>;
        to_json(sizing: &sizing::Sizing) -> String;
    }
    format::text {
        advised(text: report::blocks::TextSection) -> Vec<String>;
        from_analysis(analysis: &Analysis<'_>, options: &format::report::Options, details: bool) -> String;
        is_unprintable(character: char) -> bool;
        outline(analysis: &Analysis<'_>, options: &format::report::Options, platforms: Option<&Analysis<'_>>,
            details: bool) -> format::text::Outline;
        platforms(analysis: &Analysis<'_>, details: bool) -> String;
        printable(text: &str) -> String;
        problem(problem: &Problem) -> String;
    }
    format::text::Outline {
        new(details: bool) -> format::text::Outline;
        items(this: &format::text::Outline) -> &[format::text::Item];
        texts(this: &format::text::Outline) -> Vec<String>;
        blank(this: &mut format::text::Outline);
        heading(this: &mut format::text::Outline, title: &str);
        paragraphs(this: &mut format::text::Outline, depth: usize, texts: impl IntoIterator<Item: AsRef<str>>);
        labeled(this: &mut format::text::Outline, label: report::blocks::Cell, text: &str);
        verbatim(this: &mut format::text::Outline, line: &str);
        columns(this: &mut format::text::Outline, depth: usize, heads: &[String], rows: &[Vec<report::blocks::Cell>]);
        text(this: &mut format::text::Outline, depth: usize, text: &report::blocks::TextSection);
        blocks(this: &mut format::text::Outline, depth: usize, blocks: &[report::blocks::Block]);
        table(this: &mut format::text::Outline, depth: usize, table: &report::blocks::Table);
        append(this: &mut format::text::Outline, other: format::text::Outline);
        mention_details(this: &mut format::text::Outline);
    }
    format::wire {
        decode(bytes: &[u8]) -> Option<Plan>;
        encode(plan: &Plan) -> Vec<u8>;
    }
    format::wire::Answer {
        of(opened: Result<Opened, Problem>, is_link: bool) -> format::wire::Answer;
        encode(this: &format::wire::Answer) -> Vec<u8>;
        decode(bytes: &[u8]) -> Option<format::wire::Answer>;
    }
    format::wire::Counted {
        level(level: survival::Level) -> format::wire::Counted;
        encode(this: &format::wire::Counted) -> Vec<u8>;
        decode(bytes: &[u8]) -> Option<format::wire::Counted>;
    }
    headroom {
        analyze(plan: &Plan) -> Analysis<'_>;
        estimate(request: &EstimateRequest) -> Result<Estimate, Problem>;
        read_clusters(content: impl AsRef<[u8]>) -> Result<format::import::Each, Problem>;
        read_plan(content: impl AsRef<[u8]>) -> Result<Opened, Problem>;
        to_json(analysis: &Analysis<'_>, sections: &[Section]) -> String;
        to_text(analysis: &Analysis<'_>, sections: &[Section]) -> String;
    }
    migration {
        boot(platform: PlatformId, group: &VmGroup, case: &migration::band::Case) -> Duration;
        drain_times(plan: &Plan, on_host: &[(usize, u64)]) -> migration::HostDrain;
        migration_times(plan: &Plan) -> Vec<migration::VmTimes>;
        range(plan: &Plan, group: &VmGroup) -> migration::band::Range;
        restart(detection: Duration, boot: Duration) -> migration::Outage;
        sweep(plan: &Plan, workload: model::Workload, memories: &[Memory], link_speeds: &[units::BitRate])
            -> Vec<migration::Point>;
    }
    migration::Detection {
        of(plan: &Plan) -> migration::Detection;
        total(this: &migration::Detection) -> Duration;
        range(this: &migration::Detection) -> migration::band::Range;
        in_case(this: &migration::Detection, case: &migration::band::Case) -> Duration;
        when_isolated(this: &migration::Detection) -> Option<Duration>;
        explain(this: &migration::Detection) -> base::explain::Explanation;
    }
    migration::Environment {
        of(plan: &Plan) -> migration::Environment;
        with_links(this: migration::Environment, speed: units::BitRate) -> migration::Environment;
        link_speed_for(this: &migration::Environment, goodput: units::ByteRate) -> Option<units::BitRate>;
        in_case(this: migration::Environment, case: &migration::band::Case) -> migration::Environment;
        live(this: &migration::Environment, vm: &migration::VmInputs) -> Option<migration::precopy::Migration>;
        live_among(this: &migration::Environment, vm: &migration::VmInputs, at_once: u32)
            -> Option<migration::precopy::Migration>;
        disk_copy(this: &migration::Environment, vm: &migration::VmInputs, at_once: u32)
            -> Option<migration::disks::DiskCopy>;
        time_at_line_rate(this: &migration::Environment, vm: &migration::VmInputs) -> Duration;
        quick(this: &migration::Environment, vm: &migration::VmInputs) -> Result<migration::Quick, migration::Obstacle>;
        quick_among(this: &migration::Environment, vm: &migration::VmInputs, at_once: u32) -> Result<migration::Quick,
            migration::Obstacle>;
    }
    migration::GuestFailover {
        of(plan: &Plan) -> migration::GuestFailover;
        total(this: &migration::GuestFailover) -> migration::band::Range;
    }
    migration::NetworkInForce {
        of(plan: &Plan) -> migration::NetworkInForce;
        stop_rule(this: &migration::NetworkInForce, rule: model::platform::StopRule) -> model::platform::StopRule;
    }
    migration::Outage {
        total(this: &migration::Outage) -> Duration;
    }
    migration::Outcome {
        times(this: &migration::Outcome) -> Option<migration::precopy::Times>;
        converges(this: &migration::Outcome) -> bool;
    }
    migration::Quick {
        of(state: Memory, storage: &migration::StorageInForce, fixed: Duration) -> Result<migration::Quick,
            migration::Obstacle>;
        among(this: migration::Quick, at_once: u32) -> migration::Quick;
        downtime(this: &migration::Quick) -> Duration;
        transfer(this: &migration::Quick) -> Duration;
    }
    migration::StaysDown {
        word(this: migration::StaysDown) -> &'static str;
    }
    migration::StorageInForce {
        of(plan: &Plan) -> migration::StorageInForce;
    }
    migration::VmInputs {
        of(group: &VmGroup, platform: PlatformId) -> migration::VmInputs;
        in_case(this: migration::VmInputs, group: &VmGroup, case: &migration::band::Case) -> migration::VmInputs;
    }
    migration::band {
        drained(environment: &migration::Environment, group: &VmGroup) -> Option<migration::band::Range>;
        live(environment: &migration::Environment, group: &VmGroup) -> Option<migration::band::Band>;
        matters_most(environment: &migration::Environment, group: &VmGroup) -> Option<ranges::Unsure>;
        of(plan: &Plan, group: &VmGroup) -> (Option<migration::band::Band>, Option<migration::band::Range>,
            migration::band::Range);
        quick(environment: &migration::Environment, group: &VmGroup) -> Option<migration::band::Range>;
    }
    migration::band::Bands {
        ['a] of(plan: &'a Plan) -> migration::band::Bands<'a>;
        ['a] away(this: &mut migration::band::Bands<'a>, group: &VmGroup) -> migration::band::Away;
    }
    migration::band::Case {
        good() -> migration::band::Case;
        bad() -> migration::band::Case;
        opposite(this: &migration::band::Case) -> migration::band::Case;
        draw(number: usize) -> migration::band::Case;
        draws() -> impl Iterator<Item = &'static migration::band::Case>;
        only(input: ranges::Unsure, share: f64) -> migration::band::Case;
        share(this: &migration::band::Case, input: ranges::Unsure) -> f64;
        factor(this: &migration::band::Case, input: ranges::Unsure, is_entered: bool) -> f64;
        time(this: &migration::band::Case, input: ranges::Unsure, likely: Duration, is_entered: bool) -> Duration;
        memory_in_use(this: &migration::band::Case, likely: Memory, is_entered: bool) -> Memory;
        default_memory_in_use(this: &migration::band::Case, likely: Memory, workload: model::WorkloadProfile) -> Memory;
        memory(this: &migration::band::Case, input: ranges::Unsure, likely: Memory, is_entered: bool) -> Memory;
        rate(this: &migration::band::Case, input: ranges::Unsure, likely: units::ByteRate, is_entered: bool)
            -> units::ByteRate;
        speed(this: &migration::band::Case, input: ranges::Unsure, likely: units::BitRate) -> units::BitRate;
        speed_between(this: &migration::band::Case, input: ranges::Unsure, likely: units::BitRate,
            ends: [units::BitRate; 2]) -> units::BitRate;
        ratio(this: &migration::band::Case, setting: settings::Setting<units::Percent>) -> units::Percent;
        storage(this: &migration::band::Case, setting: settings::Setting<units::ByteRate>) -> units::ByteRate;
        number(this: &migration::band::Case, input: ranges::Unsure, setting: settings::Setting<u32>) -> f64;
    }
    migration::band::Live {
        of(environment: &migration::Environment) -> migration::band::Live;
        band(this: &migration::band::Live, group: &VmGroup) -> Option<migration::band::Band>;
    }
    migration::band::Range {
        exact(time: Duration) -> migration::band::Range;
        of(time: impl Fn(&migration::band::Case) -> Duration) -> migration::band::Range;
        of_input(input: ranges::Unsure, likely: Duration, is_entered: bool) -> migration::band::Range;
        from_draws(likely: Duration, draws: impl IntoIterator<Item = Option<Duration>>) -> migration::band::Range;
        around(likely: Duration, good: Duration, bad: Option<Duration>) -> migration::band::Range;
        plus(this: migration::band::Range, other: migration::band::Range) -> migration::band::Range;
        mixed(this: migration::band::Range, other: migration::band::Range, part: f64) -> migration::band::Range;
        map(this: migration::band::Range, change: impl Fn(&migration::band::Case, Duration) -> Duration)
            -> migration::band::Range;
    }
    migration::dirtying::Writer {
        of(workload: &settings::workload::WorkloadInForce, assigned: Memory) -> migration::dirtying::Writer;
        distinct(this: &migration::dirtying::Writer, time: Duration) -> Memory;
    }
    migration::disks::DiskCopy {
        rate(this: &migration::disks::DiskCopy) -> units::ByteRate;
        pending(this: &migration::disks::DiskCopy) -> units::DiskSpace;
        while_running(this: &migration::disks::DiskCopy) -> Option<Duration>;
        while_stopped(this: &migration::disks::DiskCopy) -> Option<Duration>;
        before(this: &migration::disks::DiskCopy, migration: migration::precopy::Migration)
            -> migration::precopy::Migration;
    }
    migration::drain {
        live(vms: &[(migration::precopy::Migration, u64)], together: impl Fn(u64) -> units::ByteRate, concurrent: u32)
            -> migration::Drain;
        quick(vms: &[(Option<migration::Quick>, u64)], concurrent: u32) -> migration::Drain;
    }
    migration::explain {
        live(plan: &Plan, group: usize) -> Option<base::explain::Explanation>;
        quick(plan: &Plan, group: usize) -> Option<base::explain::Explanation>;
    }
    migration::goodput {
        alone(network: &migration::NetworkInForce) -> units::ByteRate;
        efficiency(mtu: u32) -> units::Percent;
        efficiency_of(network: &migration::NetworkInForce) -> units::Percent;
        link_speed_for(network: &migration::NetworkInForce, goodput: units::ByteRate) -> Option<units::BitRate>;
        shared(network: &migration::NetworkInForce, migrations: u64) -> units::ByteRate;
        through(network: &migration::NetworkInForce, link_speed: units::BitRate) -> units::ByteRate;
        together(network: &migration::NetworkInForce, migrations: u64) -> units::ByteRate;
        uncapped(network: &migration::NetworkInForce) -> units::ByteRate;
    }
    migration::help {
        changes(environment: &migration::Environment, vm: &migration::VmInputs) -> Vec<migration::help::Change>;
        ways(environment: &migration::Environment, vm: &migration::VmInputs) -> Vec<migration::help::Change>;
    }
    migration::learned {
        ['a] group_with(plan: &'a Plan, vm: &str) -> Option<&'a VmGroup>;
        learn(plan: &Plan, logged: &[migration::learned::Logged]) -> migration::learned::Learned;
        named(plan: &Plan, logged: &[migration::learned::Logged]) -> Vec<migration::learned::Logged>;
        total(logged: &migration::learned::Logged) -> Option<Duration>;
    }
    migration::learned::Learned {
        is_empty(this: &migration::learned::Learned) -> bool;
        taken_over(this: &migration::learned::Learned, plan: &Plan) -> (Plan, usize);
    }
    migration::learned::Logged {
        rate(this: &migration::learned::Logged) -> Option<units::ByteRate>;
        setup(this: &migration::learned::Logged) -> Option<Duration>;
    }
    migration::precopy {
        outcome(migration: &migration::precopy::Migration) -> migration::Outcome;
        remedy(migration: &migration::precopy::Migration) -> migration::precopy::Remedy;
        rounds(migration: &migration::precopy::Migration, most: usize) -> Vec<migration::precopy::Round>;
    }
    migration::precopy::Migration {
        with_goodput(this: migration::precopy::Migration, goodput: units::ByteRate) -> migration::precopy::Migration;
    }
    migration::schedule {
        drain_each(plan: &Plan, cluster: &cluster::Cluster, placement: &capacity::Placement, at_once: u32,
            effort: Effort) -> Vec<migration::schedule::HostSchedule>;
        drain_each_with(plan: &Plan, cluster: &cluster::Cluster, placement: &capacity::Placement, arg3: (u32,
            &[migration::schedule::Wave]), effort: Effort) -> Vec<migration::schedule::HostSchedule>;
        drain_host(plan: &Plan, cluster: &cluster::Cluster, placement: &capacity::Placement, arg3: (cluster::HostIndex,
            u32), effort: Effort) -> migration::schedule::HostSchedule;
        explain(plan: &Plan, night: &migration::schedule::PatchNight) -> base::explain::Explanation;
        no_room_elsewhere(cluster: &cluster::Cluster, placement: &capacity::Placement) -> Vec<cluster::VmIndex>;
        patch_night(plan: &Plan, cluster: &cluster::Cluster, placement: &capacity::Placement, effort: Effort)
            -> migration::schedule::PatchNight;
        service_outages(plan: &Plan, cluster: &cluster::Cluster, placement: &capacity::Placement,
            schedule: &migration::schedule::Schedule) -> Vec<migration::schedule::ServiceOutage>;
        spare_nodes(takeover: model::Takeover, running: u32, needed: u32, witness: bool) -> Option<u32>;
        stuck_without_return(cluster: &cluster::Cluster, placement: &capacity::Placement,
            night: &migration::schedule::PatchNight, effort: Effort) -> Option<migration::schedule::Stuck>;
        survives_one_more(cluster: &cluster::Cluster, placement: &capacity::Placement,
            night: &migration::schedule::PatchNight, effort: Effort) -> Vec<bool>;
        weakest_moment(cluster: &cluster::Cluster, wave: &migration::schedule::Wave) -> Vec<cluster::HostIndex>;
    }
    migration::schedule::Limits {
        of(plan: &Plan) -> migration::schedule::Limits;
    }
    migration::schedule::PatchNight {
        is_proved(this: &migration::schedule::PatchNight) -> bool;
        tolerates(this: &migration::schedule::PatchNight) -> Option<u32>;
    }
    migration::schedule::Schedule {
        downtime_by_vm(this: &migration::schedule::Schedule, cluster: &cluster::Cluster) -> Vec<Duration>;
        downtime(this: &migration::schedule::Schedule) -> Duration;
        saved(this: &migration::schedule::Schedule) -> u32;
        bytes(this: &migration::schedule::Schedule) -> u64;
    }
    migration::schedule::Wave {
        is_proved(this: &migration::schedule::Wave) -> bool;
        first_unproved(this: &migration::schedule::Wave) -> u32;
        stops(this: &migration::schedule::Wave) -> bool;
    }
    migration::schedule::bands {
        drains(plan: &Plan, cluster: &cluster::Cluster, placement: &capacity::Placement,
            drains: &[migration::schedule::HostSchedule]) -> Vec<migration::schedule::bands::Bands>;
        emptying(night: &migration::schedule::PatchNight, bands: &migration::schedule::bands::Bands,
            arg2: (&[migration::schedule::HostSchedule], &[migration::schedule::bands::Bands]))
            -> Vec<migration::band::Range>;
        matters_most(plan: &Plan, cluster: &cluster::Cluster, placement: &capacity::Placement,
            night: &migration::schedule::PatchNight) -> Option<ranges::Unsure>;
        night(plan: &Plan, cluster: &cluster::Cluster, placement: &capacity::Placement,
            night: &migration::schedule::PatchNight) -> migration::schedule::bands::Bands;
    }
    migration::schedule::bands::Bands {
        longest(this: &migration::schedule::bands::Bands) -> migration::band::Range;
    }
    migration::stop_rules::KnownRule {
        of(this: &migration::stop_rules::KnownRule, migration: &migration::precopy::Migration)
            -> migration::stop_rules::Under;
    }
    migration::workload::Profile {
        all() -> impl Iterator<Item = &'static migration::workload::Profile>;
        of(id: model::WorkloadProfile) -> &'static migration::workload::Profile;
    }
    migration::workload::WorkloadInForce {
        of(workload: &model::Workload, in_use: Memory) -> migration::workload::WorkloadInForce;
        writer(this: &migration::workload::WorkloadInForce, assigned: Memory) -> migration::dirtying::Writer;
    }
    model {
        accepted(risk: &str) -> Option<(&str, &str)>;
        ['a] fresh_name(taken: impl Iterator<Item = (&'a str, u32)>, like: &str, count: u32) -> String;
        member_called(group: &str, count: u32, name: &str) -> Option<u32>;
        member_name(name: &str, count: u32, index: u32) -> String;
        schedulers_of(platform: PlatformId) -> &'static [model::Scheduler];
    }
    model::ImportNote {
        new(check: model::CheckKind, result: model::NoteResult, text: impl Into<String>) -> model::ImportNote;
        read(check: model::CheckKind) -> model::ImportNote;
    }
    model::MigrationNetwork {
        ports_for(this: &model::MigrationNetwork, role: model::PortRole) -> impl Iterator<Item = &model::Ports>;
        number_for(this: &model::MigrationNetwork, role: model::PortRole) -> Option<(u32, Option<units::BitRate>)>;
    }
    model::Numbering {
        ['a] of(name: &'a str) -> model::Numbering<'a>;
        ['a] name(this: &model::Numbering<'a>, before: u64) -> String;
    }
    model::Platform {
        reserve_of(this: &model::Platform, installed: Memory, storage: Memory) -> Memory;
        has_storage(this: &model::Platform, kind: model::StorageKind) -> bool;
        can_migrate_by(this: &model::Platform, method: model::MigrationMethod) -> bool;
    }
    model::Pool {
        has_drives(this: &model::Pool) -> bool;
        is_on(this: &model::Pool, group: &HostGroup, member: Option<u32>) -> bool;
    }
    model::Ports {
        carry(this: &model::Ports, role: model::PortRole) -> bool;
    }
    model::Readiness {
        ['s] reason(this: &'s model::Readiness, code: &str) -> Option<&'s str>;
    }
    model::Service {
        members(this: &model::Service, group: &VmGroup) -> Vec<u32>;
    }
    model::SharedStorage {
        first_pool(this: &model::SharedStorage) -> model::Pool;
    }
    model::StorageKind {
        is_on_hosts(this: model::StorageKind) -> bool;
        has_witness(this: model::StorageKind) -> bool;
    }
    model::VmMemory {
        assigned(this: model::VmMemory) -> Memory;
    }
    model::platform::Fact {
        [T] read(value: T, source: &'static str) -> model::platform::Fact<T>;
        [T, U] with(this: &model::platform::Fact<T>, value: U) -> model::platform::Fact<U>;
        [T] unverified(value: T, source: &'static str) -> model::platform::Fact<T>;
    }
    model::platform::Failover {
        with_hosts(this: &model::platform::Failover, hosts: u64) -> model::platform::Failover;
        detection(this: &model::platform::Failover) -> model::platform::Fact<Duration>;
    }
    model::platform::HostReserve {
        of(this: model::platform::HostReserve, installed: Memory, storage: Memory) -> Memory;
    }
    model::platform::OverheadFormula {
        of(this: model::platform::OverheadFormula, memory: Memory, vcpus: u32) -> Memory;
    }
    model::platform::RunningVcpus {
        on(this: model::platform::RunningVcpus, processors: u32) -> u32;
    }
    outage {
        boot(group: &VmGroup, end: ranges::End) -> Duration;
        of_sites(plan: &Plan, answers: &Answers, effort: Effort) -> Option<(Answers, Vec<outage::Timeline>)>;
        timelines(plan: &Plan, answers: &Answers, effort: Effort) -> Vec<outage::Timeline>;
        ['a] worst(timelines: impl IntoIterator<Item = &'a outage::Timeline>) -> Option<&'a outage::Timeline>;
    }
    outage::Habits {
        of(operations: &model::Operations) -> outage::Habits;
    }
    outage::OperationsInForce {
        of(plan: &Plan) -> outage::OperationsInForce;
    }
    outage::Restarted {
        range(this: &outage::Restarted) -> migration::band::Range;
    }
    outage::Timeline {
        is_of_host(this: &outage::Timeline) -> bool;
        failed_name(this: &outage::Timeline, cluster: &cluster::Cluster) -> String;
        restarted(this: &outage::Timeline) -> &[outage::Restarted];
        waiting(this: &outage::Timeline) -> u64;
        last(this: &outage::Timeline) -> Duration;
        answered(this: &outage::Timeline) -> Option<[migration::band::Range; 3]>;
        classes(this: &outage::Timeline) -> Vec<outage::Class>;
    }
    outage::availability {
        allowed_downtime(percent: f64) -> Duration;
        availability(downtime: Duration) -> f64;
        chance(chance: f64) -> String;
        nines(downtime: Duration) -> Option<f64>;
        share_beyond(hosts: u32, tolerated: u32, mtbf: f64, mttr: f64) -> f64;
        year(plan: &Plan, answers: &Answers, timelines: &[outage::Timeline]) -> outage::availability::Year;
    }
    outage::availability::MethodYear {
        downtime(this: &outage::availability::MethodYear) -> migration::band::Range;
    }
    outage::explain {
        last(plan: &Plan, cluster: &cluster::Cluster, loss: &outage::Timeline) -> Option<base::explain::Explanation>;
        unplanned(plan: &Plan, group: usize) -> Option<base::explain::Explanation>;
    }
    outage::service {
        crowded(plan: &Plan, answers: &Answers) -> Vec<(usize, String)>;
        has_rule(plan: &Plan, service: &model::Service) -> bool;
        parted(plan: &Plan, answers: &Answers) -> Option<capacity::Placement>;
        services(plan: &Plan, answers: &Answers, effort: Effort) -> Vec<outage::service::ServiceAnswer>;
        until_noticed(plan: &Plan) -> migration::band::Range;
        until_restarted(plan: &Plan, service: &model::Service, takeover: model::Takeover) -> migration::band::Range;
    }
    outage::storm {
        start(boots: &[outage::storm::Boot], shared: &outage::storm::Shared) -> Result<Vec<outage::storm::Started>,
            outage::storm::NeverStarts>;
    }
    outage::tail {
        chance_beyond(hosts: u32, tolerated: u32, mtbf: f64, mttr: f64) -> Option<f64>;
    }
    packing {
        assign(cluster: &cluster::Cluster, puts: &[packing::Assignment]) -> capacity::Placement;
        assign_units(cluster: &cluster::Cluster, puts: &[packing::Assignment], rest: Vec<cluster::UnitIndex>, kind: impl
            Fn(cluster::UnitIndex) -> cluster::KindIndex, home: impl Fn(cluster::UnitIndex)
            -> Option<cluster::HostIndex>) -> capacity::Placement;
        by_kind(cluster: &cluster::Cluster, units: impl Iterator<Item = cluster::UnitIndex>)
            -> Vec<VecDeque<cluster::UnitIndex>>;
        into_lots(kinds: Vec<cluster::KindIndex>) -> Vec<packing::Batch>;
        pack(rooms: &mut cluster::Rooms<'_>, weights: &packing::Weights, lots: &[packing::Batch], need: packing::Need,
            rule: packing::Fit) -> packing::Packing;
        take(waiting: &mut [VecDeque<cluster::UnitIndex>], put: packing::Assignment) -> impl Iterator<Item =
            cluster::UnitIndex> + '_;
    }
    packing::Need {
        of(this: packing::Need, kind: &cluster::Kind) -> &cluster::Claim;
    }
    packing::Packing {
        is_complete(this: &packing::Packing) -> bool;
    }
    packing::Ranks {
        of(cluster: &cluster::Cluster, weights: &packing::Weights, need: packing::Need) -> packing::Ranks;
        sort(this: &packing::Ranks, order: packing::Order, lots: &mut [packing::Batch]);
    }
    packing::Weights {
        of(cluster: &cluster::Cluster) -> packing::Weights;
    }
    packing::bounds {
        nearest_shortage(rooms: &cluster::Rooms<'_>, claim: &cluster::Claim) -> Option<packing::bounds::Shortage>;
        refute(rooms: &cluster::Rooms<'_>, lots: &[packing::Batch], need: packing::Need)
            -> Option<packing::bounds::Reason>;
    }
    packing::bounds::Shortage {
        agree(one: Option<packing::bounds::Shortage>, other: Option<packing::bounds::Shortage>) -> bool;
    }
    packing::budget {
        limit(effort: Effort) -> u64;
        remaining() -> u64;
        [T] separate(limit: u64, work: impl FnOnce() -> T) -> (T, packing::budget::Usage);
        [T] shared(effort: Effort, work: impl FnOnce() -> T) -> T;
        spend(steps: u64) -> bool;
        [T] trial(work: impl FnOnce() -> T) -> T;
        verdict_limit(effort: Effort) -> u64;
        [T] within(limit: u64, work: impl FnOnce() -> T) -> T;
    }
    packing::exact {
        search(rooms: &mut cluster::Rooms<'_>, lots: &[packing::Batch], need: packing::Need, most_steps: u64)
            -> packing::exact::Found;
        search_for(rooms: &mut cluster::Rooms<'_>, lots: &[packing::Batch], need: packing::Need, most_steps: u64,
            accept: Option<packing::exact::Accept<'_>>) -> packing::exact::Found;
    }
    packing::fitting {
        fit(rooms: &cluster::Rooms<'_>, lots: &[packing::Batch], portfolio: &packing::portfolio::Portfolio,
            effort: Effort) -> packing::fitting::Fitted;
    }
    packing::portfolio::Portfolio {
        of(cluster: &cluster::Cluster, need: packing::Need) -> packing::portfolio::Portfolio;
        pack(this: &packing::portfolio::Portfolio, rooms: &cluster::Rooms<'_>, lots: &[packing::Batch])
            -> Option<packing::Packing>;
        best_effort(this: &packing::portfolio::Portfolio, rooms: &cluster::Rooms<'_>, lots: &[packing::Batch],
            spread: bool) -> packing::Packing;
        spread(this: &packing::portfolio::Portfolio, rooms: &cluster::Rooms<'_>, lots: &[packing::Batch])
            -> Option<packing::Packing>;
    }
    placement {
        all_lots(cluster: &cluster::Cluster) -> Vec<packing::Batch>;
        first_refuted(cluster: &cluster::Cluster, lots: &[packing::Batch], from: u32) -> Option<(u32,
            placement::Refutation)>;
        headroom(cluster: &cluster::Cluster, failures: u32, planned: &placement::Answer, effort: Effort)
            -> placement::Headroom;
        joined(cluster: &cluster::Cluster, placement: &capacity::Placement) -> Vec<u32>;
        plan(cluster: &cluster::Cluster, failures: u32, effort: Effort) -> placement::Answer;
        plan_checked(cluster: &cluster::Cluster, failures: u32, effort: Effort) -> (placement::Answer,
            Option<audit::Violation>);
        refute_all_placements(cluster: &cluster::Cluster, lots: &[packing::Batch], failures: u32)
            -> Option<placement::Refutation>;
        spare_choices(cluster: &cluster::Cluster, failures: usize) -> Vec<Vec<cluster::HostIndex>>;
        with_groups_in_place(cluster: &cluster::Cluster, placement: &capacity::Placement) -> Vec<cluster::Cluster>;
    }
    placement::Headroom {
        or_closer(this: placement::Headroom, other: &placement::Headroom) -> placement::Headroom;
    }
    placement::Refutation {
        need(this: &placement::Refutation) -> packing::Need;
        is_without_failure(this: &placement::Refutation) -> bool;
    }
    placement::packing {
        pack(rooms: &mut cluster::Rooms<'_>, weights: &placement::packing::Weights, lots: &[placement::packing::Lot],
            need: packing::Need, rule: placement::packing::Rule) -> placement::packing::Packing;
    }
    proof {
        derivation(formula: &proof::Formula<'_>, reason: &packing::bounds::Reason) -> Option<String>;
        refutation(answers: &Answers) -> Option<placement::Refutation>;
    }
    proof::Formula {
        ['a] of(cluster: &'a cluster::Cluster, failed: &'a [cluster::HostIndex]) -> proof::Formula<'a>;
        ['a] text(this: &proof::Formula<'a>) -> String;
    }
    proof::Question {
        hosts(this: &proof::Question<'_>) -> Vec<cluster::HostIndex>;
        size(this: &proof::Question<'_>, kind: cluster::KindIndex) -> cluster::Size;
        may_run(this: &proof::Question<'_>, kind: cluster::KindIndex, host: cluster::HostIndex) -> bool;
        ['s] groups(this: &'s proof::Question<'_>, kind: cluster::KindIndex) -> &'s [u32];
        counts(this: &proof::Question<'_>) -> Vec<(cluster::KindIndex, i128)>;
        ['s] bound_to(this: &'s proof::Question<'_>, host: cluster::HostIndex) -> impl Iterator<Item = &'s cluster::Vm>;
        room(this: &proof::Question<'_>, host: cluster::HostIndex) -> cluster::Size;
        meets(this: &proof::Question<'_>, kind: cluster::KindIndex, host: cluster::HostIndex) -> bool;
    }
    quorum {
        survivors_needed(votes: u32) -> u32;
    }
    quorum::Quorum {
        of(cluster: &cluster::Cluster, policy: &settings::PolicyInForce) -> quorum::Quorum;
        at_once(this: &quorum::Quorum) -> u32;
        one_after_another(this: &quorum::Quorum) -> u32;
        survived(this: &quorum::Quorum) -> u32;
        with_witness(this: &quorum::Quorum, witness: model::Witness) -> quorum::Quorum;
        counts_votes(this: &quorum::Quorum) -> bool;
    }
    quorum::Voting {
        votes(this: quorum::Voting) -> Option<u32>;
        survives(this: quorum::Voting, before: u32, now: u32) -> bool;
        chance(this: quorum::Voting, before: u32, now: u32) -> quorum::Chance;
        survives_without_witness(this: quorum::Voting, now: u32) -> bool;
    }
    ranges {
        amount(time: Duration, is_entered: bool) -> ranges::Range;
    }
    ranges::Case {
        all(end: ranges::End) -> ranges::Case;
        only(input: ranges::Unsure, end: ranges::End) -> ranges::Case;
        end(this: ranges::Case, input: ranges::Unsure) -> ranges::End;
    }
    ranges::End {
        amount(this: ranges::End, is_entered: bool) -> u64;
        memory(this: ranges::End, is_entered: bool) -> u64;
        share(this: ranges::End, is_entered: bool) -> units::Percent;
        opposite(this: ranges::End) -> ranges::End;
        number(this: ranges::End, setting: settings::Setting<u32>) -> u32;
        throughput(this: ranges::End, setting: settings::Setting<units::ByteRate>) -> units::ByteRate;
    }
    ranges::Unsure {
        key(this: ranges::Unsure) -> &'static str;
        phrase(this: ranges::Unsure) -> &'static str;
    }
    readiness {
        readiness(plan: &Plan, answers: &Answers) -> Vec<readiness::Finding>;
        speed_for_disks(plan: &Plan) -> units::BitRate;
        unknown_codes(plan: &Plan) -> Vec<&str>;
    }
    readiness::Check {
        remedy_on(this: &readiness::Check, platform: PlatformId) -> &'static str;
    }
    readiness::Level {
        name(this: readiness::Level) -> &'static str;
        checks(this: readiness::Level) -> &'static [readiness::Check];
    }
    report {
        beside(answers: &Answers, variant: assess::variants::Variant) -> String;
        checks_table(summary: &Summary) -> report::blocks::Table;
        headroom(answers: &Answers, probe: model::ProbeVm) -> report::HeadroomText;
        point_table(cluster: &cluster::Cluster, reason: &packing::bounds::Reason, need: packing::Need)
            -> Option<report::PointTable>;
        probe(plan: &Plan, policy: &settings::PolicyInForce) -> model::ProbeVm;
        reason(cluster: &cluster::Cluster, reason: &packing::bounds::Reason, failed: &[cluster::HostIndex],
            down: &[cluster::UnitIndex]) -> String;
        refutation(cluster: &cluster::Cluster, refutation: &placement::Refutation, tolerate: u32) -> String;
        refutation_proof(cluster: &cluster::Cluster, why: &placement::Refutation, most_rows: usize)
            -> Vec<report::blocks::Block>;
        restart_proof(cluster: &cluster::Cluster, reason: &packing::bounds::Reason, most_rows: usize)
            -> Vec<report::blocks::Block>;
        title(plan: &Plan) -> String;
        verdict(answers: &Answers, levels: &[survival::Level]) -> report::VerdictText;
    }
    report::Loss {
        of(cluster: &cluster::Cluster) -> report::Loss;
        of_plan(plan: &Plan) -> report::Loss;
        is_of_places(this: report::Loss) -> bool;
        noun(this: report::Loss, number: u64) -> &'static str;
        counted(this: report::Loss, number: u64) -> String;
        any(this: report::Loss, number: u32, all: u64) -> String;
        order(this: report::Loss) -> &'static str;
        failures(this: report::Loss, number: u32) -> String;
        events(this: report::Loss, number: u32) -> String;
        counts_first(this: report::Loss, failures: u32) -> bool;
        sets(this: report::Loss, failures: u32, number: u64) -> String;
        label(this: report::Loss) -> String;
    }
    report::advice {
        action_sentences(action: &advice::next::Action) -> Vec<String>;
        advice(plan: &Plan, topic: &str, effort: Effort) -> Option<report::blocks::TextSection>;
        all(plan: &Plan, effort: Effort) -> Vec<(&'static str, &'static str, report::blocks::TextSection)>;
        describe(analysis: &Analysis<'_>, topic: &str) -> Option<report::blocks::TextSection>;
        describe_all(analysis: &Analysis<'_>) -> Vec<(&'static str, &'static str, report::blocks::TextSection)>;
        describe_needed(analysis: &Analysis<'_>) -> Option<report::blocks::TextSection>;
        describe_next(analysis: &Analysis<'_>, progress: &mut dyn FnMut(report::blocks::TextSection))
            -> Option<report::blocks::TextSection>;
        describe_runway(analysis: &Analysis<'_>) -> Option<report::blocks::TextSection>;
        effect(before: &Plan, after: &Plan, groups: &[usize]) -> report::blocks::TextSection;
        fix_sentence(fix: &advice::next::Fix) -> String;
        frontier(loss: report::Loss, frontier: &advice::Frontier) -> report::blocks::TextSection;
        growth(loss: report::Loss, growth: &advice::Growth, otherwise: Option<&advice::growth::Otherwise>)
            -> report::blocks::TextSection;
        hosts(loss: report::Loss, all: &[advice::Purchases]) -> report::blocks::TextSection;
        judged_moves(analysis: &Analysis<'_>) -> Option<report::moves::MovesText>;
        needed(plan: &Plan, effort: Effort) -> Option<report::blocks::TextSection>;
        next(next: &advice::Next) -> report::blocks::TextSection;
        next_with_parts(plan: &Plan, effort: Effort, tell: &mut dyn FnMut(report::blocks::TextSection))
            -> Option<report::blocks::TextSection>;
        nominal_memory(memory: Memory) -> Memory;
        runway(plan: &Plan, effort: Effort) -> Option<report::blocks::TextSection>;
        topics(plan: &Plan) -> Vec<(&'static str, &'static str)>;
    }
    report::blocks::Block {
        details(summary: impl Into<String>, blocks: Vec<report::blocks::Block>) -> report::blocks::Block;
    }
    report::blocks::Cell {
        toned(text: impl Into<String>, tone: Status) -> report::blocks::Cell;
        whole(this: &report::blocks::Cell) -> String;
    }
    report::blocks::Row {
        texts(this: &report::blocks::Row) -> Vec<String>;
    }
    report::blocks::Table {
        [const COLUMNS: usize] new(caption: impl Into<String>, heads: [&str; COLUMNS], rows: impl
            IntoIterator<Item: Into<report::blocks::Row>>) -> report::blocks::Table;
    }
    report::blocks::TextSection {
        new(headline: String, notes: impl IntoIterator<Item = String>) -> report::blocks::TextSection;
    }
    report::compare {
        compare(plans: [(&str, &Plan); 2], effort: Effort) -> report::blocks::TextSection;
    }
    report::explain {
        about(plan: &Plan, assessment: &Assessment, levels: impl FnOnce(&Answers) -> Vec<survival::Level>, key: &str)
            -> Vec<base::explain::Explanation>;
        failover_capacity(answers: &Answers, levels: &[survival::Level], policy: &settings::PolicyInForce)
            -> base::explain::Explanation;
        more_vms(plan: &Plan, answers: &Answers, policy: &settings::PolicyInForce) -> base::explain::Explanation;
        restart_shortage(answers: &Answers, worst: &survival::FailingSet) -> base::explain::Explanation;
    }
    report::failure {
        failure(cluster: &cluster::Cluster, placement: &capacity::Placement, outcome: &assess::FailureOutcome)
            -> report::failure::FailureText;
        left_over_memory(cluster: &cluster::Cluster, outcome: &assess::FailureOutcome) -> i64;
    }
    report::fleet::Fleet {
        new(clusters: Vec<report::fleet::FleetCluster>) -> report::fleet::Fleet;
        text(this: &report::fleet::Fleet) -> report::blocks::TextSection;
        status(this: &report::fleet::Fleet) -> Status;
        headline(this: &report::fleet::Fleet) -> String;
        rows(this: &report::fleet::Fleet) -> impl Iterator<Item = [String; 9]>;
        changes(this: &report::fleet::Fleet, before: &report::fleet::Fleet) -> Vec<String>;
        changes_by_cluster(this: &report::fleet::Fleet, before: &report::fleet::Fleet) -> Vec<(String, String)>;
    }
    report::fleet::FleetCluster {
        of(name: &str, plan: &Plan, assessment: &Assessment) -> report::fleet::FleetCluster;
        unanswered(name: &str, why: String) -> report::fleet::FleetCluster;
        is_answered(this: &report::fleet::FleetCluster) -> bool;
        label(this: &report::fleet::FleetCluster) -> &str;
        summary_status(this: &report::fleet::FleetCluster) -> Option<SummaryStatus>;
        texts(this: &report::fleet::FleetCluster) -> [String; 9];
    }
    report::hosts {
        bar(cluster: &cluster::Cluster, bar: &chart::hosts::HostBar) -> String;
        kept(plan: &Plan) -> Vec<String>;
        load(dimension: cluster::Dimension, need: i64, room: i64) -> String;
        short_load(bar: &chart::hosts::HostBar) -> String;
        takeaway(arg0: &Answers, chart: &chart::hosts::HostChart, arg2: Option<&assess::FailureOutcome>) -> String;
        vcpus_per_core(plan: &Plan, cluster: &cluster::Cluster) -> Option<String>;
    }
    report::input::InputPlace {
        at(place: &problem::Place) -> Option<report::input::InputPlace>;
    }
    report::levels {
        before_any_failure(level: &survival::Level) -> Option<&survival::FailingSet>;
        chip(answers: &Answers, level: &survival::Level) -> report::levels::Chip;
        down(answers: &Answers, worst: &survival::FailingSet) -> Vec<cluster::UnitIndex>;
        drawing(answers: &Answers, levels: &[survival::Level]) -> chart::Drawing;
        sentence(answers: &Answers, level: &survival::Level) -> String;
        share(answers: &Answers, level: &survival::Level) -> String;
        takeaway(answers: &Answers, levels: &[survival::Level]) -> String;
        tolerated(levels: &[survival::Level]) -> Option<u32>;
        worst_set(answers: &Answers, worst: &survival::FailingSet) -> String;
    }
    report::migration {
        between(range: &migration::band::Range) -> String;
        curves_takeaway(curves: &chart::curves::Curves, workload: model::Workload) -> String;
        drains(plan: &Plan, answers: &Answers) -> Vec<(String, migration::HostDrain)>;
        drains_takeaway(drains: &[(String, migration::HostDrain)]) -> String;
        drawing(curves: &chart::curves::Curves, workload: model::Workload) -> chart::Drawing;
        emptying(plan: &Plan, answers: &Answers, effort: Effort) -> String;
        likely(range: &migration::band::Range) -> String;
        outcome(outcome: &migration::Outcome) -> &'static str;
        picture(plan: &Plan, times: &[migration::VmTimes]) -> Option<chart::Drawing>;
        profile(profile: model::WorkloadProfile) -> &'static str;
        rounded_time(time: Duration) -> String;
        slowest(times: &[migration::VmTimes]) -> Vec<usize>;
        takeaway(plan: &Plan, times: &[migration::VmTimes]) -> String;
        time_cell(range: &migration::band::Range) -> report::blocks::Cell;
        typical_workload(plan: &Plan) -> model::Workload;
        unsure(input: ranges::Unsure) -> &'static str;
        with_range(range: &migration::band::Range) -> String;
    }
    report::migration::estimate {
        assumptions(estimate: &Estimate) -> Vec<report::migration::estimate::Assumption>;
        describe(estimate: &Estimate) -> report::blocks::TextSection;
    }
    report::migration::find_out {
        command(tool: model::platform::MoveTool, input: ranges::Unsure) -> Option<&'static str>;
    }
    report::migration::learned {
        learned(plan: &Plan, logged: &[migration::learned::Logged]) -> (report::blocks::TextSection, Option<Plan>);
    }
    report::migration::times {
        times_with_ranges(plan: &Plan, times: &[migration::VmTimes], most: usize) -> report::blocks::Table;
    }
    report::moves {
        by_way_of(cluster: &cluster::Cluster, found: &advice::moves::Moves) -> Option<String>;
        moves(cluster: &cluster::Cluster, advice: &advice::moves::Advice) -> report::moves::MovesText;
    }
    report::operations {
        describe_night(analysis: &Analysis<'_>) -> Option<report::blocks::TextSection>;
        describe_outage(analysis: &Analysis<'_>) -> Option<report::blocks::TextSection>;
        describe_year(analysis: &Analysis<'_>) -> Option<report::blocks::TextSection>;
        night(plan: &Plan, answers: &Answers, effort: Effort) -> report::blocks::TextSection;
        operations(plan: &Plan, topic: &str, effort: Effort) -> Option<report::blocks::TextSection>;
        outage(plan: &Plan, answers: &Answers, losses: &[outage::Timeline]) -> report::blocks::TextSection;
        ['a] rows(cluster: &'a cluster::Cluster, schedule: &'a migration::schedule::Schedule) -> impl Iterator<Item =
            [String; 9]> + 'a;
        ['a] stops(cluster: &'a cluster::Cluster, night: &'a migration::schedule::PatchNight) -> impl Iterator<Item =
            [String; 9]> + 'a;
        year(plan: &Plan, answers: &Answers, losses: &[outage::Timeline]) -> report::blocks::TextSection;
    }
    report::pairs::Matrix {
        of(answers: &Answers, is_asked: &dyn Fn(usize) -> bool) -> report::pairs::Matrix;
        joined(this: report::pairs::Matrix, other: report::pairs::Matrix) -> report::pairs::Matrix;
        loss(this: &report::pairs::Matrix, one: usize, other: usize) -> Option<&report::pairs::PairLoss>;
        lost(this: &report::pairs::Matrix, one: usize, other: usize) -> Vec<&(String, u32)>;
        worst(this: &report::pairs::Matrix, most: usize) -> Vec<(usize, usize)>;
        names(this: &report::pairs::Matrix, one: usize, other: usize) -> String;
        legend() -> Vec<(chart::bars::Tone, String)>;
        table(this: &report::pairs::Matrix) -> report::blocks::Table;
        drawing(this: &report::pairs::Matrix) -> chart::Drawing;
    }
    report::pairs::PairLoss {
        tone(this: &report::pairs::PairLoss) -> chart::bars::Tone;
    }
    report::placement {
        basis(cluster: &cluster::Cluster, basis: assess::Basis) -> String;
        moves(answers: &Answers) -> Vec<report::placement::Move>;
        placement(answers: &Answers) -> report::placement::PlacementText;
        table(answers: &Answers, placement: &capacity::Placement, effort: Effort)
            -> Vec<report::placement::PlacementRow>;
    }
    report::platform {
        differences(from: PlatformId, to: PlatformId) -> Vec<String>;
        differing(from: PlatformId, to: PlatformId) -> Vec<(report::platform::FactText, report::platform::FactText)>;
        facts(platform: PlatformId) -> Vec<report::platform::FactText>;
    }
    report::predicted {
        headroom(answers: &Answers, headroom: assess::RestartHeadroom) -> Option<String>;
        lines(cluster: &cluster::Cluster, prediction: &scheduler::Prediction) -> Vec<String>;
        predicted(answers: &Answers, prediction: &scheduler::Prediction) -> Option<report::predicted::PredictedText>;
        table(cluster: &cluster::Cluster, prediction: &scheduler::Prediction) -> report::blocks::Table;
    }
    report::quorum {
        sentence(answers: &Answers) -> String;
    }
    report::readiness {
        readiness(plan: &Plan, answers: &Answers) -> report::blocks::TextSection;
        scorecard(findings: &[readiness::Finding]) -> report::blocks::Table;
    }
    report::restarts {
        in_words(fate: survival::VmOutcome) -> (&'static str, Option<cluster::HostIndex>);
        table(answers: &Answers, placement: &capacity::Placement, effort: Effort) -> Vec<report::restarts::RestartRow>;
    }
    report::rules {
        by_failures(answers: &Answers, compared: &[rules::Compared]) -> Option<report::blocks::Table>;
        comparison(answers: &Answers, compared: &[rules::Compared]) -> report::blocks::Table;
        domains(cluster: &cluster::Cluster) -> Option<String>;
        figures(cluster: &cluster::Cluster, compared: &rules::Compared) -> Vec<report::blocks::Table>;
        headline(answers: &Answers, compared: &[rules::Compared]) -> String;
        judgement(agreement: rules::Agreement) -> (&'static str, Option<Status>);
        rules(answers: &Answers, compared: &[rules::Compared]) -> report::blocks::TextSection;
        says(says: rules::Says) -> &'static str;
        why(answers: &Answers, compared: &rules::Compared) -> String;
        word(cluster: &cluster::Cluster, figure: &rules::Figure) -> String;
    }
    report::services {
        services(plan: &Plan, answers: &Answers) -> Option<report::blocks::Table>;
    }
    report::settings {
        settings(plan: &Plan) -> Vec<report::settings::SettingText>;
    }
    report::sizing {
        explanation(option: &sizing::SizingOption) -> Vec<String>;
        headline(sizing: &sizing::Sizing) -> String;
        one_fewer(design: &sizing::Design) -> String;
        table(sizing: &sizing::Sizing) -> report::blocks::Table;
        title(option: &sizing::SizingOption) -> String;
    }
    report::storage {
        of_pool(cluster: &cluster::Cluster, data: &survival::storage::Data, pool: &survival::storage::Pool) -> String;
        sentence(answers: &Answers) -> Option<String>;
        storage(cluster: &cluster::Cluster) -> report::blocks::TextSection;
    }
    report::summary {
        proof_of_limit(answers: &Answers) -> Vec<report::blocks::Block>;
        proof_of_none(answers: &Answers) -> Vec<report::blocks::Block>;
        sections(analysis: &Analysis<'_>) -> Vec<report::summary::Section>;
        summary(plan: &Plan, assessment: &Assessment, effort: Effort) -> Vec<report::summary::Section>;
    }
    report::utilization::Utilization {
        new(cluster: &cluster::Cluster) -> report::utilization::Utilization;
        percent(this: report::utilization::Utilization) -> Option<u64>;
    }
    report::words {
        amount(dimension: cluster::Dimension, amount: i64) -> String;
        hosts(cluster: &cluster::Cluster, hosts: &[cluster::HostIndex]) -> String;
        memory(kib: i64) -> String;
        named(name: &str) -> &str;
        sets(failures: u32, number: u64) -> String;
        unit_name(cluster: &cluster::Cluster, unit: cluster::UnitIndex) -> String;
        unit_of_kind(cluster: &cluster::Cluster, kind: cluster::KindIndex, down: &[cluster::UnitIndex])
            -> Option<cluster::UnitIndex>;
        units_down(cluster: &cluster::Cluster, placement: &capacity::Placement, failed: &[cluster::HostIndex],
            left_over: &[cluster::UnitIndex]) -> Vec<cluster::UnitIndex>;
        vms_of(cluster: &cluster::Cluster, units: &[cluster::UnitIndex], if_all: bool) -> u64;
    }
    rules {
        compare(plan: &Plan, answers: &Answers) -> Vec<rules::Compared>;
        compare_with(plan: &Plan, answers: &Answers, options: rules::RuleOptions) -> Vec<rules::Compared>;
        hosts_to_lose(cluster: &cluster::Cluster) -> u32;
        judge(answer: &rules::RuleAnswer, proof: rules::Proof, target: u32) -> rules::Agreement;
        judge_about(stated: Option<bool>, proof: rules::Proof, hosts: u32) -> rules::Agreement;
        says_about(answer: &rules::RuleAnswer, target: u32, hosts: u32) -> Option<bool>;
    }
    rules::Compared {
        is_wrong(this: &rules::Compared) -> bool;
    }
    rules::Guarantee {
        words(this: rules::Guarantee) -> &'static str;
        key(this: rules::Guarantee) -> &'static str;
    }
    rules::Proof {
        survives(this: rules::Proof, hosts: u32) -> bool;
        refutes(this: rules::Proof, hosts: u32) -> bool;
    }
    rules::Rule {
        of_key(key: &str) -> Option<&'static rules::Rule>;
        is_of(this: &rules::Rule, platform: PlatformId) -> bool;
        applies_to(this: &rules::Rule, plan: &Plan) -> bool;
        answer(this: &rules::Rule, view: &rules::RuleView<'_>) -> rules::RuleAnswer;
    }
    rules::RuleView {
        ['a] of(plan: &'a Plan, cluster: &'a cluster::Cluster, placement: &capacity::Placement,
            options: rules::RuleOptions) -> rules::RuleView<'a>;
    }
    rules::power_off {
        most_off(hosts: u32, is_made_by_scvmm: bool) -> u32;
        most_off_on(platform: PlatformId, hosts: u32) -> Option<[u32; 2]>;
    }
    scheduler {
        effective(plan: &Plan) -> scheduler::Effective;
        restart_preferences(plan: &Plan, cluster: &cluster::Cluster, placement: &capacity::Placement, effort: Effort)
            -> scheduler::Preferences;
        supports_preferences(platform: PlatformId) -> bool;
        with_preferences(plan: &Plan, cluster: &cluster::Cluster, preferences: &[scheduler::Preference]) -> Plan;
    }
    scheduler::Prediction {
        succeeds(this: &scheduler::Prediction) -> bool;
    }
    scheduler::Simulator {
        predict(this: &scheduler::Simulator, cluster: &cluster::Cluster, placement: &capacity::Placement,
            failed: &[cluster::HostIndex]) -> scheduler::Prediction;
        check(this: &scheduler::Simulator, cluster: &cluster::Cluster, placement: &capacity::Placement)
            -> scheduler::RestartCheck;
        check_up_to(this: &scheduler::Simulator, cluster: &cluster::Cluster, placement: &capacity::Placement, most: u32)
            -> scheduler::RestartCheck;
        passes(this: &scheduler::Simulator, cluster: &cluster::Cluster, placement: &capacity::Placement) -> bool;
        new(plan: &Plan, cluster: &cluster::Cluster) -> scheduler::Simulator;
        with_scheduler(this: &scheduler::Simulator, scheduler: model::Scheduler) -> scheduler::Simulator;
    }
    settings {
        label(path: &str) -> &'static str;
    }
    settings::CostsInForce {
        of(plan: &Plan) -> settings::CostsInForce;
    }
    settings::HasSettings {
        [This: settings::HasSettings] plain() -> This;
    }
    settings::PolicyInForce {
        of(plan: &Plan) -> settings::PolicyInForce;
    }
    settings::Setting {
        [T: settings::value::AsValue] shown(this: settings::Setting<T>)
            -> settings::Setting<settings::value::Value<'static>>;
        [T: Copy] of(pinned: Option<T>, default: model::platform::Fact<T>) -> settings::Setting<T>;
        [T: Copy, U] map(this: settings::Setting<T>, change: impl FnOnce(T) -> U) -> settings::Setting<U>;
        [T: Copy] is_default(this: &settings::Setting<T>) -> bool;
        [T: ToString] input(this: settings::Setting<T>, name: &str) -> base::explain::Input;
    }
    settings::choices::Choice {
        [This: settings::choices::Choice] word(this: This) -> settings::value::Word;
        [This: settings::choices::Choice] of_key(key: &str) -> Option<This>;
    }
    settings::costs {
        host_watts(plan: &Plan, cores: u64) -> settings::Setting<u32>;
        idle_watts(plan: &Plan, cores: u64) -> u32;
        outage_hour(plan: &Plan) -> Option<u32>;
    }
    settings::fields::Field {
        ['a, Of] entered(this: &settings::fields::Field<Of>, of: &'a Of) -> Option<settings::value::Value<'a>>;
        [Of] enter(this: &settings::fields::Field<Of>, of: &mut Of, value: Option<settings::value::Value<'_>>) -> bool;
        ['a, Of] in_force(this: &settings::fields::Field<Of>, of: &'a Of, plan: &Plan)
            -> settings::Setting<settings::value::Value<'a>>;
        [Of] has_default(this: &settings::fields::Field<Of>) -> bool;
        [Of] problem(this: &settings::fields::Field<Of>, of: &Of) -> Option<u16>;
        [Of] text(this: &settings::fields::Field<Of>, value: settings::value::Value<'_>) -> String;
        [Of] phrase(this: &settings::fields::Field<Of>, value: settings::value::Value<'_>) -> String;
        [Of] default_text(this: &settings::fields::Field<Of>, value: settings::value::Value<'_>) -> String;
        [Of] doubt(this: &settings::fields::Field<Of>, text: &str) -> Option<String>;
        [Of] read(this: &settings::fields::Field<Of>, of: &mut Of, text: &str) -> Result<(), String>;
        [Of] range(this: &settings::fields::Field<Of>) -> String;
    }
    settings::host {
        host_reserve(plan: &Plan, host: &HostGroup) -> settings::Setting<Memory>;
    }
    settings::local_disks {
        disk_data(vm: &VmGroup) -> settings::Setting<units::DiskSpace>;
        disk_write_rate(vm: &VmGroup) -> settings::Setting<units::ByteRate>;
        replication_seconds(plan: &Plan) -> settings::Setting<u32>;
    }
    settings::network {
        stream_ends(platform: &model::Platform, transport: model::Transport) -> [units::BitRate; 2];
        usual_stream(platform: &model::Platform, transport: model::Transport, link_speed: units::BitRate)
            -> model::platform::Fact<Option<units::BitRate>>;
    }
    settings::pool::PoolInForce {
        of(plan: &Plan, pool: &model::Pool) -> settings::pool::PoolInForce;
    }
    settings::ports {
        read(text: &str) -> Result<Vec<model::Ports>, String>;
        text(ports: &model::Ports) -> String;
        told_link_speed(plan: &Plan) -> Option<units::BitRate>;
    }
    settings::ports::GuestPorts {
        of(plan: &Plan) -> Option<settings::ports::GuestPorts>;
        serve(this: &settings::ports::GuestPorts) -> String;
    }
    settings::priors {
        memory_in_use_prior(workload: model::WorkloadProfile) -> settings::priors::Prior;
        prior(input: ranges::Unsure, is_entered: bool) -> &'static settings::priors::Prior;
    }
    settings::priors::Prior {
        factor(this: &settings::priors::Prior, share: f64) -> f64;
    }
    settings::processors {
        alike(plan: &Plan) -> settings::processors::Alike;
        class(plan: &Plan, host: &HostGroup) -> Option<String>;
        has_open_processor(host: &HostGroup) -> bool;
        of_other_vendor(plan: &Plan) -> Option<usize>;
        processors(plan: &Plan) -> Vec<&str>;
        serves(host: &HostGroup) -> bool;
        vendor(name: &str) -> Option<&'static str>;
    }
    settings::service {
        can_replicate(plan: &Plan, service: &model::Service) -> bool;
        ['a] groups(plan: &'a Plan, service: &'a model::Service) -> impl Iterator<Item = &'a VmGroup>;
        has_stand_ins(service: &model::Service) -> bool;
        has_supported_disk(plan: &Plan, service: &model::Service) -> bool;
        has_wrong_disk(plan: &Plan, service: &model::Service) -> bool;
        keeps_data(service: &model::Service) -> Option<bool>;
        knows_clusters(service: &model::Service) -> Option<bool>;
        replica(plan: &Plan, service: &model::Service) -> Result<Option<u32>, String>;
        restarts_from_copy(plan: &Plan, service: &model::Service) -> bool;
        supported_disks(plan: &Plan, service: &model::Service) -> impl Iterator<Item = model::SharedDisk>;
    }
    settings::service::ServiceInForce {
        of(service: &model::Service) -> settings::service::ServiceInForce;
    }
    settings::storage_memory {
        assumed(kind: model::StorageKind) -> Option<model::platform::Fact<Memory>>;
        assumed_for_ceph(plan: &Plan, host: &HostGroup) -> Option<Memory>;
    }
    settings::value::AsValue {
        [This: settings::value::AsValue] value(this: &This) -> settings::value::Value<'_>;
        [This: settings::value::AsValue] read(value: settings::value::Value<'_>) -> Option<This>;
    }
    settings::value::Kind {
        words(this: settings::value::Kind) -> &'static [settings::value::Word];
        word(this: settings::value::Kind, place: u64) -> settings::value::Word;
        scale(this: settings::value::Kind) -> u64;
        exact(this: settings::value::Kind, amount: u64) -> String;
        parse(this: settings::value::Kind, text: &str, bare: Memory) -> Result<u64, String>;
    }
    settings::workload {
        memory_in_use(vm: &VmGroup, platform: PlatformId) -> settings::Setting<Memory>;
    }
    settings::workload::WorkloadInForce {
        of(group: &VmGroup, platform: PlatformId) -> settings::workload::WorkloadInForce;
    }
    sizing {
        size(plans: &[Plan], request: &sizing::Request, effort: Effort) -> Result<sizing::Sizing, Problem>;
        size_with_progress(plans: &[Plan], request: &sizing::Request, effort: Effort, progress: &mut dyn FnMut(usize,
            usize)) -> Result<sizing::Sizing, Problem>;
    }
    sizing::Design {
        hosts(this: &sizing::Design) -> u64;
    }
    sizing::Resource {
        key(this: sizing::Resource) -> &'static str;
        label(this: sizing::Resource) -> &'static str;
    }
    survival {
        failing_set(situation: &survival::PlacementState<'_>, hosts: Vec<cluster::HostIndex>, effort: Effort)
            -> Option<survival::FailingSet>;
        level(situation: &survival::PlacementState<'_>, failures: u32, effort: Effort) -> survival::Level;
        levels(situation: &survival::PlacementState<'_>, effort: Effort) -> Vec<survival::Level>;
        sizes(cluster: &cluster::Cluster, failures: u32) -> RangeInclusive<u32>;
        survives(situation: &survival::PlacementState<'_>, failures: u32, effort: Effort) -> Verdict;
        test(situation: &survival::PlacementState<'_>, failed: &[cluster::HostIndex], effort: Effort)
            -> capacity::Restart;
        tests(situation: &survival::PlacementState<'_>, failures: u32) -> u64;
    }
    survival::ClusterHealth {
        footing(this: survival::ClusterHealth) -> survival::Health;
        worse(this: survival::ClusterHealth, other: survival::ClusterHealth) -> survival::ClusterHealth;
        and(this: survival::ClusterHealth, room: Verdict) -> Verdict;
        cause(this: survival::ClusterHealth) -> Option<survival::Cause>;
    }
    survival::Health {
        worse(this: survival::Health, other: survival::Health) -> survival::Health;
    }
    survival::PlacementState {
        ['a] new(cluster: &'a cluster::Cluster, placement: &'a capacity::Placement) -> survival::PlacementState<'a>;
        ['a] of_puts(cluster: &'a cluster::Cluster, puts: impl IntoIterator<Item = packing::Assignment>)
            -> survival::PlacementState<'a>;
        ['a] shift(this: &mut survival::PlacementState<'a>, index: cluster::KindIndex, from: cluster::HostIndex,
            to: cluster::HostIndex);
        ['a] is_legal(this: &survival::PlacementState<'a>) -> bool;
    }
    survival::PrefixCache {
        ['a] of(situation: &'a survival::PlacementState<'a>) -> survival::PrefixCache<'a>;
        ['a] survive(this: &mut survival::PrefixCache<'a>, failed: &[cluster::HostIndex]) -> bool;
    }
    survival::QuorumAndStorage {
        of(cluster: &cluster::Cluster) -> survival::QuorumAndStorage;
        after(this: &survival::QuorumAndStorage, failures: u32) -> survival::ClusterHealth;
        may_fail(this: &survival::QuorumAndStorage, out: &[cluster::HostIndex], failed: &[cluster::HostIndex])
            -> survival::ClusterHealth;
        may_die(this: &survival::QuorumAndStorage, host: cluster::HostIndex) -> survival::ClusterHealth;
        survives_beside(this: &survival::QuorumAndStorage, out: &[cluster::HostIndex], failures: u32)
            -> survival::ClusterHealth;
        stands_without(this: &survival::QuorumAndStorage, out: &[cluster::HostIndex]) -> bool;
        survived(this: &survival::QuorumAndStorage) -> Option<u32>;
        decides(this: &survival::QuorumAndStorage) -> bool;
    }
    survival::Sets {
        ['a] of(units: &'a [cluster::FailureUnit], size: usize) -> survival::Sets<'a>;
        ['a] total(this: &survival::Sets<'a>) -> u64;
    }
    survival::ShedVms {
        all(this: &survival::ShedVms) -> impl Iterator<Item = cluster::VmIndex> + '_;
    }
    survival::deeper {
        count(situation: &survival::PlacementState<'_>, levels: &mut Vec<survival::Level>, effort: Effort, tell: &mut
            dyn FnMut(u32, Option<&survival::Level>));
        count_small(situation: &survival::PlacementState<'_>, levels: &mut Vec<survival::Level>);
        next(situation: &survival::PlacementState<'_>, levels: &[survival::Level], from: u32) -> Option<u32>;
        put(levels: &mut Vec<survival::Level>, level: survival::Level);
    }
    survival::quorum {
        survivors_needed(votes: u32) -> u32;
        unit_sizes(units: &[cluster::FailureUnit]) -> Vec<u32>;
    }
    survival::quorum::Loss {
        of_hosts(hosts: u32) -> survival::quorum::Loss;
    }
    survival::quorum::Quorum {
        unequal_host_votes(this: &survival::quorum::Quorum) -> Option<u64>;
        is_two_node(this: &survival::quorum::Quorum) -> bool;
        two_node_helps(this: &survival::quorum::Quorum) -> bool;
        remedy(this: &survival::quorum::Quorum) -> survival::quorum::Remedy;
        hosts_for(this: &survival::quorum::Quorum, failures: u32) -> Option<u32>;
        of(cluster: &cluster::Cluster) -> survival::quorum::Quorum;
        without_assumed_witness(this: &survival::quorum::Quorum) -> Option<survival::quorum::Quorum>;
        may_fail(this: &survival::quorum::Quorum, out: &[cluster::HostIndex], failed: &[cluster::HostIndex])
            -> survival::Health;
        may_die(this: &survival::quorum::Quorum, host: cluster::HostIndex) -> bool;
        survives(this: &survival::quorum::Quorum, out: &[cluster::HostIndex], failures: u32) -> survival::Health;
        survives_beside(this: &survival::quorum::Quorum, out: &[cluster::HostIndex], failures: u32) -> survival::Health;
        most_beside(this: &survival::quorum::Quorum, out: &[cluster::HostIndex], failures: u32) -> u32;
        short(this: &survival::quorum::Quorum, out: &[cluster::HostIndex], failures: u32)
            -> Option<survival::quorum::Tally>;
        tally(this: &survival::quorum::Quorum, failures: u32) -> Option<survival::quorum::Tally>;
        survived_while(this: &survival::quorum::Quorum, out: &[cluster::HostIndex]) -> Option<u32>;
        has_majority_without(this: &survival::quorum::Quorum, out: &[cluster::HostIndex]) -> bool;
        survived(this: &survival::quorum::Quorum) -> Option<u32>;
        survived_if_elsewhere(this: &survival::quorum::Quorum) -> Option<u32>;
        at_once(this: &survival::quorum::Quorum) -> Option<u32>;
        one_after_another(this: &survival::quorum::Quorum) -> Option<u32>;
        after(this: &survival::quorum::Quorum, failures: u32) -> survival::Health;
        is_lost_in_every_case(this: &survival::quorum::Quorum, failures: u32) -> bool;
        votes_now(this: &survival::quorum::Quorum) -> Option<u32>;
        needed_now(this: &survival::quorum::Quorum) -> Option<u32>;
        survives_one_without_witness(this: &survival::quorum::Quorum) -> bool;
        votes_of_largest_with_witness(this: &survival::quorum::Quorum) -> u32;
        with_witness(this: &survival::quorum::Quorum, witness: model::Witness) -> survival::quorum::Quorum;
        advised(this: &survival::quorum::Quorum) -> model::Witness;
        witness_may_fail(this: &survival::quorum::Quorum) -> bool;
        places(this: &survival::quorum::Quorum) -> usize;
        counts_votes(this: &survival::quorum::Quorum) -> bool;
        place_matters(this: &survival::quorum::Quorum) -> bool;
        witness_is_a_disk(this: &survival::quorum::Quorum) -> bool;
        decides(this: &survival::quorum::Quorum) -> bool;
    }
    survival::quorum::Tally {
        needed(this: survival::quorum::Tally) -> u32;
    }
    survival::quorum::Voting {
        tally(this: survival::quorum::Voting, gone: survival::quorum::Loss, now: survival::quorum::Loss)
            -> survival::quorum::Tally;
        of_pool(this: survival::quorum::Voting) -> survival::quorum::Voting;
        votes(this: survival::quorum::Voting, gone: survival::quorum::Loss) -> Option<u32>;
        survives(this: survival::quorum::Voting, gone: survival::quorum::Loss, now: survival::quorum::Loss) -> bool;
        chance(this: survival::quorum::Voting, gone: survival::quorum::Loss, now: u32) -> quorum::Chance;
        survives_without_witness(this: survival::quorum::Voting, gone: survival::quorum::Loss, hosts: u32) -> bool;
        witness_votes_now(this: survival::quorum::Voting, gone: survival::quorum::Loss) -> u32;
    }
    survival::restart {
        restarting_lots(situation: &survival::PlacementState<'_>, failed: &[cluster::HostIndex]) -> Vec<packing::Batch>;
        test(situation: &survival::PlacementState<'_>, failed: &[cluster::HostIndex], most_steps: u64)
            -> capacity::Restart;
    }
    survival::situation::Places {
        ['s, 'a] each(this: &'s survival::situation::Places<'a>) -> impl Iterator<Item = &'s cluster::Rooms<'a>>;
    }
    survival::storage::Data {
        holds(this: &survival::storage::Data, failures: u32) -> bool;
        more_vms(this: &survival::storage::Data, failures: u32) -> Option<u32>;
        of(cluster: &cluster::Cluster) -> Option<survival::storage::Data>;
        may_fail(this: &survival::storage::Data, out: &[cluster::HostIndex], failed: &[cluster::HostIndex])
            -> survival::Health;
        may_die(this: &survival::storage::Data, host: cluster::HostIndex) -> survival::Health;
        survives(this: &survival::storage::Data, out: &[cluster::HostIndex], failures: u32) -> survival::Health;
        survived(this: &survival::storage::Data) -> Option<u32>;
        lacks_monitors(this: &survival::storage::Data, out: &[cluster::HostIndex], failures: u32) -> bool;
        too_small(this: &survival::storage::Data) -> Option<(&survival::storage::Pool, units::DiskSpace)>;
        foreign(this: &survival::storage::Data) -> Option<&survival::storage::Pool>;
        decisive(this: &survival::storage::Data) -> Option<&survival::storage::Pool>;
        weakest(this: &survival::storage::Data, failures: u32) -> Option<&survival::storage::Pool>;
    }
    survival::storage::Pool {
        hosts_in_maintenance(this: &survival::storage::Pool) -> Vec<cluster::HostIndex>;
        rebuilt_hosts(this: &survival::storage::Pool) -> Vec<cluster::HostIndex>;
        after_maintenance(this: &survival::storage::Pool) -> survival::storage::Pool;
        may_fail(this: &survival::storage::Pool, out: &[cluster::HostIndex], failed: &[cluster::HostIndex])
            -> survival::Health;
        may_die(this: &survival::storage::Pool, host: cluster::HostIndex) -> survival::Health;
        survives(this: &survival::storage::Pool, out: &[cluster::HostIndex], failures: u32) -> survival::Health;
        survived(this: &survival::storage::Pool) -> Option<u32>;
        in_order(this: &survival::storage::Pool, one_after_another: bool) -> survival::storage::Pool;
        kept_as(this: &survival::storage::Pool, protection: model::Protection) -> Option<survival::storage::Pool>;
        protection_for(this: &survival::storage::Pool, failures: u32) -> Option<(model::Protection, u32)>;
        protection_on_more_hosts(this: &survival::storage::Pool, failures: u32) -> Option<model::Protection>;
        lacks_places(this: &survival::storage::Pool) -> Option<bool>;
        lacks_monitors(this: &survival::storage::Pool, out: &[cluster::HostIndex], failures: u32) -> bool;
        kept_apart(this: &survival::storage::Pool) -> survival::storage::Pool;
        too_small(this: &survival::storage::Pool) -> Option<units::DiskSpace>;
        is_outside(this: &survival::storage::Pool) -> bool;
        usable(this: &survival::storage::Pool, failures: u32) -> Option<units::DiskSpace>;
        holds(this: &survival::storage::Pool, failures: u32) -> bool;
        first_too_small(this: &survival::storage::Pool, failures: u32) -> Option<(u32, units::DiskSpace)>;
        holds_at_most(this: &survival::storage::Pool) -> Option<units::DiskSpace>;
        usable_with_a_lost_drive(this: &survival::storage::Pool) -> Option<units::DiskSpace>;
        reserve(this: &survival::storage::Pool, servers: usize) -> units::DiskSpace;
    }
    survival::storage::Scheme {
        taken_for(this: &survival::storage::Scheme, written: units::DiskSpace) -> units::DiskSpace;
    }
    survival::storage::scheme {
        is_of_two_racks(storage: &cluster::Storage) -> bool;
        scheme_of(storage: &cluster::Storage, hosts: u32) -> Option<survival::storage::Scheme>;
    }
    units {
        bare_memory(text: &str, unit: Memory) -> Option<Memory>;
        count(value: u64) -> String;
        duration(time: Duration) -> String;
        exact_memory(memory: Memory) -> String;
        fixed(value: f64, decimals: usize) -> String;
        parse_bit_rate(text: &str) -> Result<units::BitRate, units::QuantityError>;
        parse_byte_rate(text: &str) -> Result<units::ByteRate, units::QuantityError>;
        parse_count(text: &str) -> Result<u64, units::QuantityError>;
        parse_cpu_ratio(text: &str) -> Result<units::CpuRatio, units::QuantityError>;
        parse_disk_space(text: &str, unit: units::DiskSpace) -> Result<units::DiskSpace, units::QuantityError>;
        parse_megahertz(text: &str) -> Result<units::Megahertz, units::QuantityError>;
        parse_memory(text: &str, unit: Memory) -> Result<Memory, units::QuantityError>;
        parse_percent(text: &str) -> Result<units::Percent, units::QuantityError>;
        read_decimal(text: &str) -> Option<units::Decimal>;
        seconds(seconds: f64) -> Duration;
        shown(text: &str) -> String;
        significant(value: f64) -> String;
    }
    units::BitRate {
        exact(this: units::BitRate) -> String;
        from_bits_per_second(bits: u64) -> units::BitRate;
        from_megabits(megabits: u64) -> units::BitRate;
        from_gigabits(gigabits: u64) -> units::BitRate;
        bits_per_second(this: units::BitRate) -> u64;
    }
    units::ByteRate {
        exact(this: units::ByteRate) -> String;
        from_bytes_per_second(bytes: u64) -> units::ByteRate;
        from_megabytes(megabytes: u64) -> units::ByteRate;
        bytes_per_second(this: units::ByteRate) -> u64;
        megabytes(this: units::ByteRate) -> f64;
    }
    units::CpuRatio {
        exact(this: units::CpuRatio) -> String;
        new(vcpus_per_core: u64) -> units::CpuRatio;
        from_thousandths(thousandths: u64) -> units::CpuRatio;
        thousandths(this: units::CpuRatio) -> u64;
    }
    units::Decimal {
        to_f64(this: units::Decimal) -> f64;
    }
    units::DiskSpace {
        from_bytes(bytes: u64) -> units::DiskSpace;
        from_gigabytes(gigabytes: u64) -> units::DiskSpace;
        from_gib(gib: u64) -> units::DiskSpace;
        bytes(this: units::DiskSpace) -> u64;
        plus(this: units::DiskSpace, other: units::DiskSpace) -> units::DiskSpace;
        minus(this: units::DiskSpace, other: units::DiskSpace) -> units::DiskSpace;
        times(this: units::DiskSpace, count: u64) -> units::DiskSpace;
        share(this: units::DiskSpace, share: units::Percent) -> units::DiskSpace;
        part(this: units::DiskSpace, over: u64, under: u64) -> units::DiskSpace;
        [const N: usize] compared(amounts: [units::DiskSpace; N]) -> [String; N];
        exact(this: units::DiskSpace) -> String;
    }
    units::Megahertz {
        exact(this: units::Megahertz) -> String;
        new(mhz: u64) -> units::Megahertz;
        mhz(this: units::Megahertz) -> u64;
        times(this: units::Megahertz, count: u64) -> units::Megahertz;
    }
    units::Percent {
        exact(this: units::Percent) -> String;
        new(percent: u64) -> units::Percent;
        from_hundredths(hundredths: u64) -> units::Percent;
        of(part: u64, whole: u64) -> units::Percent;
        hundredths(this: units::Percent) -> u64;
        factor(this: units::Percent) -> f64;
    }
    validate {
        check(plan: &Plan) -> validate::Checked;
        host_limit_name(plan: &Plan) -> String;
        most_hosts(plan: &Plan) -> Option<u32>;
        most_with_storage(kind: model::StorageKind) -> Option<model::platform::Fact<Option<u32>>>;
        pool_called(plan: &Plan, at: usize) -> String;
        supported_hosts(plan: &Plan) -> model::platform::Fact<Option<u32>>;
    }
}
