//! A program that uses the paths and signatures of this release.

use std::time::Duration;

use headroom::assess::{Answers, assess};
use headroom::capacity::Verdict::{Fails, Survives};
use headroom::capacity::{self, Effort, Level, Placement, Restart, Situation};
use headroom::cluster::{HostIndex, Rooms};
use headroom::demand::{self, PolicyInForce};
use headroom::format::{document, import, link, markup, settings, wire};
use headroom::model::{HostGroup, Plan, PlatformId, QuorumRule, VmGroup, Witness, WorkloadProfile};
use headroom::placement::packing::{Need, Rule, Weights, pack};
use headroom::problem::{Code, Problem, Severity};
use headroom::quorum::{Chance, Quorum, Voting, survivors_needed};
use headroom::ranges::{self, Case, End, Unsure};
use headroom::units::{BitRate, ByteRate, Memory, Percent, parse_count};
use headroom::{advice, audit, chart, entry, migration, outage, placement, report, validate};

const EFFORT: Effort = Effort::INTERACTIVE;

/// Three hosts of 128 GiB with VMs of 16 GiB. Each host takes seven.
fn plan(count: u32) -> Plan {
    let mut plan = Plan::empty("Branch office", PlatformId::HyperV2022);
    let mut hosts = HostGroup::new("node", Memory::from_gib(128), 16);
    hosts.count = 3;
    plan.hosts.push(hosts);
    let mut vms = VmGroup::new("vm", Memory::from_gib(16), 4);
    vms.count = count;
    plan.vms.push(vms);
    plan
}

fn answers(plan: &Plan) -> Answers {
    assess(plan, EFFORT).answers.unwrap()
}

#[test]
fn crate_documentation_example() -> Result<(), &'static str> {
    let mut plan = Plan::empty("Branch office", PlatformId::HyperV2022);
    let mut hosts = HostGroup::new("node", Memory::from_gib(128), 16);
    hosts.count = 3;
    plan.hosts.push(hosts);
    let mut vms = VmGroup::new("vm", Memory::from_gib(16), 4);
    vms.count = 12;
    plan.vms.push(vms);

    let assessment = assess(&plan, Effort::INTERACTIVE);
    let answers = assessment.answers.ok_or("the plan has errors")?;
    assert_eq!(answers.tolerated(), Some(1));
    Ok(())
}

#[test]
fn counts_failures() {
    let answers = answers(&plan(12));
    let placement = Placement(answers.placement.0.clone());
    let situation = Situation::new(&answers.cluster, &placement);
    let levels: Vec<Level> = (0..3).map(|k| capacity::level(&situation, k, EFFORT)).collect();
    let verdicts: Vec<_> = levels.iter().map(|level| level.verdict).collect();
    assert_eq!(verdicts, [Survives, Survives, Fails]);
    assert_eq!(report::levels::tolerated(&levels), Some(1));
    assert!(matches!(capacity::test(&situation, &[HostIndex(0)], EFFORT), Restart::Complete(_)));
    let two = vec![HostIndex(0), HostIndex(1)];
    assert_eq!(capacity::failing_set(&situation, two, EFFORT).unwrap().left_over.len(), 5);

    let bars = chart::levels::levels(&levels);
    assert_eq!((bars[1].yes, bars[1].no), (chart::FULL, 0.0));
    assert_eq!((bars[2].yes, bars[2].no), (0.0, chart::FULL));
    assert_eq!(bars[2].survived, report::levels::Survived::None);
}

#[test]
fn compares_vendor_rules() {
    use capacity::rules::{RULES, RuleOptions, Scene, compare};
    let plan = plan(12);
    let answers = answers(&plan);
    let scene = Scene::of(&plan, &answers.cluster, &answers.placement, RuleOptions::default());
    let compared = compare(&plan, &answers);
    assert_eq!(compared.len(), RULES.len());
    assert_eq!(compared[0].rule.answer(&scene).says, compared[0].answer.says);
}

#[test]
fn sizes_hosts_and_vms() {
    let plan = plan(12);
    let (policy, vm) = (PolicyInForce::of(&plan), &plan.vms[0]);
    assert_eq!(demand::counted_memory(&policy, vm), Memory::from_gib(16));
    let needed = Memory::from_gib(16).plus(demand::vm_overhead(&plan, &policy, vm));
    let explanation: headroom::explain::Explanation = demand::explain_vm_demand(&plan, &policy, vm);
    assert_eq!(explanation.result, needed.to_string());
    let host = demand::host_room(&plan, &policy, &plan.hosts[0]);
    assert_eq!(host.usable.kib() / needed.kib(), 7);
    assert_eq!(chart::hosts::SizeClass::of(needed.kib() as i64).key(), "medium");
}

#[test]
fn describes_host_load() {
    let plan = plan(12);
    let (answers, policy) = (answers(&plan), PolicyInForce::of(&plan));
    let mut chart = chart::hosts::hosts(&plan, &policy, &answers, &answers.placement, None);
    let name = answers.cluster.host_name(HostIndex(0));
    assert!(report::hosts::takeaway(&answers, &chart, None).contains(&name));
    (chart.bars[0].used, chart.bars[0].room) = (Memory::from_gib(312), Memory::from_gib(384));
    assert_eq!(report::hosts::short_load(&chart.bars[0]), "312 of 384 GiB");
}

#[test]
fn packs_with_each_heuristic() {
    let cluster = validate::check(&plan(12)).cluster.unwrap();
    let (weights, lots) = (Weights::of(&cluster), placement::all_lots(&cluster));
    let hosts_used = |rule| {
        let packing = pack(&mut Rooms::empty(&cluster, true), &weights, &lots, Need::Running, rule);
        assert!(packing.is_complete());
        let placement = placement::assign(&cluster, &packing.puts);
        assert!(audit::placement(&cluster, &placement).is_empty());
        let is_used = |host: &HostIndex| packing.puts.iter().any(|put| put.host == *host);
        cluster.host_indices().filter(is_used).count()
    };
    assert_eq!([Rule::FirstFit, Rule::BestFit, Rule::WorstFit].map(hosts_used), [2, 2, 3]);
}

#[test]
fn checks_a_refutation_and_sizes_another_host() {
    let plan = plan(18);
    let full = answers(&plan);
    let placement::Answer::Impossible(refutation) = &full.planned else {
        panic!("two hosts take only 14 VMs");
    };
    assert_eq!(audit::refutation(&full.cluster, 0, refutation), audit::Check::Holds);

    // Four VMs of 16 GiB with their overhead need more than 64 GiB.
    let smallest = advice::smallest_host(&plan, 1, &plan.hosts[0], EFFORT).unwrap();
    let memory = advice::SmallestHost::memory(smallest.steps.above.unwrap().number);
    assert_eq!(memory, Memory::from_gib(80));
    let larger = advice::change::with_host_of(&plan, &plan.hosts[0], memory);
    assert!(matches!(answers(&larger).planned, placement::Answer::Placed(_)));
}

#[test]
fn counts_votes() {
    let voting = Voting { hosts: 4, rule: QuorumRule::Dynamic, witness: Witness::None };
    assert_eq!((voting.votes(), survivors_needed(3)), (Some(3), 2));
    assert_eq!(
        [voting.survives(0, 1), voting.survives(0, 2), voting.survives(1, 1)],
        [true, false, true]
    );
    assert_eq!(voting.chance(0, 2), Chance::Half);
    assert!(Voting { witness: Witness::Disk, ..voting }.survives_without_witness(1));

    let mut plan = plan(1);
    plan.hosts[0].count = 4;
    let cluster = validate::check(&plan).cluster.unwrap();
    plan.policy.quorum = Some(QuorumRule::Majority);
    plan.policy.witness = Some(Witness::None);
    let quorum = Quorum::of(&cluster, &PolicyInForce::of(&plan));
    assert_eq!((quorum.at_once(), quorum.one_after_another(), quorum.survived()), (1, 1, 1));
    assert_eq!(quorum.with_witness(Witness::Disk).at_once(), 2);
}

#[test]
fn estimates_drains() {
    let plan = plan(12);
    let answers = answers(&plan);
    let drain: migration::HostDrain = migration::drain_times(&plan, &[(0, 4), (9, 1)]);
    assert_eq!((drain.live.unwrap().moved, drain.quick.moved), (4, 4));
    let quick = answers.migration[0].quick.ok();
    assert_eq!(migration::drain::quick(&[(quick, 4), (None, 3)], 1).stay, 3);
    let drains = report::migration::drains(&plan, &answers);
    assert_eq!(drains.iter().map(|(_, drain)| drain.quick.moved).sum::<u64>(), 12);
    assert!(report::migration::drains_takeaway(&drains[..1]).contains(&drains[0].0));
    let (live, _, _) = migration::band::of(&plan, &plan.vms[0]);
    let alone = answers.migration[0].live.unwrap().times().unwrap();
    assert_eq!(live.unwrap().total.likely, alone.total);
}

#[test]
fn finds_the_link_speed_for_a_goodput() {
    use migration::goodput::{link_speed_for, through};
    let network = migration::NetworkInForce::of(&plan(1));
    let gigabit = BitRate::from_gigabits(1);
    assert_eq!(link_speed_for(&network, through(&network, gigabit)), Some(gigabit));
    assert_eq!(link_speed_for(&network, ByteRate::from_bytes_per_second(u64::MAX)), None);
}

#[test]
fn fills_in_defaults_and_ranges() {
    use migration::workload::{Profile, WorkloadInForce};
    let cache = Profile::of(WorkloadProfile::Cache);
    assert_eq!(cache.dirty_rate.value, ByteRate::from_megabytes(400));
    assert_eq!(cache.working_set.value, Percent::new(50));
    assert!(Profile::all().all(|profile| Profile::of(profile.id) == profile));

    let mut plan = plan(1);
    let vm = &mut plan.vms[0];
    let workload = WorkloadInForce::of(&vm.workload, Memory::from_gib(20));
    assert_eq!(workload.writer(Memory::from_gib(20)).working_set, Memory::from_gib(1));
    vm.workload.boot_seconds = Some(100);
    assert_eq!(outage::boot(vm, End::Worst), Duration::from_secs(125));

    let range = ranges::amount(Duration::from_secs(10), false);
    assert_eq!((range.low, range.high), (Duration::from_secs(5), Some(Duration::from_secs(20))));
    let case = Case::only(Unsure::BootTime, End::Best);
    assert_eq!(
        [Unsure::BootTime, Unsure::Share].map(|input| case.end(input)),
        [End::Best, End::Likely]
    );

    plan.operations.patch_minutes = Some(45);
    let habits = outage::Habits::of(&plan.operations);
    assert_eq!((habits.patch_minutes.value, habits.patches_per_year.value), (45, 12));
}

#[test]
fn reports_problems_and_parses_fields() {
    let mut plan = plan(1);
    plan.hosts[0].count = validate::MOST_HOSTS as u32 + 1;
    let problems: Vec<Problem> = validate::check(&plan).problems;
    let Code(number) = problems[0].code;
    assert!(number > 0 && problems[0].severity == Severity::Error);

    assert_eq!(entry::optional(" ", parse_count), Ok(None));
    assert_eq!(entry::optional_whole("12"), Ok(Some(12)));
    assert!(entry::whole("5000000000").is_err());
    assert_eq!(entry::names("a, b;"), ["a", "b"]);
    let options = [(true, entry::YES_NO[0]), (false, entry::YES_NO[1])];
    assert_eq!(entry::chosen(entry::key_of(false, &options), &options), Ok(false));
}

#[test]
fn round_trips_plans_and_messages() {
    let plan = plan(12);
    assert_eq!(document::decode(&document::encode(&plan)).unwrap(), plan);
    assert_eq!(wire::decode(&wire::encode(&plan)).as_ref(), Some(&plan));
    assert_eq!(wire::decode(b"no plan"), None);

    let answer = wire::Answer::of(import::detect_and_open_text(&link::encode(&plan), None), false);
    assert!(answer.is_link);
    assert_eq!(wire::Answer::decode(&answer.encode()).unwrap().outcome.unwrap().plan, plan);

    let answers = answers(&plan);
    let level = wire::Counted::level(capacity::level(&answers.situation(), 2, EFFORT));
    assert!(matches!(&level, wire::Counted::Level(_, Some(hosts)) if hosts.len() == 2));
    for message in [level, wire::Counted::Refined(answers.refine(EFFORT))] {
        assert_eq!(wire::Counted::decode(&message.encode()), Some(message));
    }
}

#[test]
fn imports_with_progress() {
    let file = import::File {
        name: "vms.csv".to_owned(),
        content: import::Content::Bytes(b"VM,vCPUs,Memory (GiB)\nweb,2,4\ndb,4,8\n".to_vec()),
    };
    let import::Gathered::Sources(sources) = import::gather(vec![file]).unwrap() else {
        panic!("a CSV file is a table");
    };
    let (options, mut done) = (import::Options::default(), 0.0);
    let mut record = |part| done = part;
    let opened =
        import::open_telling(&sources, &options, None, &mut import::Progress::new(&mut record));
    assert_eq!((opened.unwrap().plan.vm_count(), done), (2, 1.0));
    let preview =
        import::preview_telling(&sources, &options, None, &mut import::Progress::new(&mut |_| {}));
    assert_eq!(preview, import::preview(&sources, &options, None));
    let html = markup::controls(&preview.controls);
    let mut inputs = preview.controls.iter().flat_map(|group| &group.inputs);
    assert!(html.contains("<label>"));
    assert!(inputs.all(|input| html.contains(&format!("name=\"{}\"", input.name))));
}

#[test]
fn renders_escaped_html() {
    let mut plan = plan(12);
    plan.hosts[0].name = "<b>node".to_owned();
    plan.vms[0].name = "<b>vm".to_owned();
    let night = markup::advice("night", &report::advice::advice(&plan, "night", EFFORT).unwrap());
    assert!(night.contains("<table>") && night.contains("<figure><svg"));
    let explanation = demand::explain_vm_demand(&plan, &PolicyInForce::of(&plan), &plan.vms[0]);
    for html in [night, markup::derivations(&[explanation])] {
        assert!(html.contains("&lt;b&gt;") && !html.contains("<b>"));
    }

    let step: settings::Step = settings::step(&plan, &[]);
    let part: &settings::Part = &step.form.parts[0];
    let name = part.inputs[0].name;
    assert!(markup::settings(&step.form).contains(&format!("id=\"settings-{name}\"")));
    assert_eq!(markup::states(&step.form)[0], name);
    let chooser = step.form.chooser.unwrap();
    assert_eq!(markup::options(&chooser).matches("<option").count(), chooser.options.len());
}
