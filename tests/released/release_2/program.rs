//! A program that uses the paths and signatures of this release.

use headroom::advice::moves::{Advice, fewest_moves};
use headroom::assess::{Answers, assess};
use headroom::base::Status;
use headroom::base::problem::{Problem, Severity};
use headroom::cluster::HostIndex;
use headroom::format::report::{self as json, Migration, Moves, Options};
use headroom::format::{code, document, export, import, link};
use headroom::migration::schedule::patch_night;
use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
use headroom::settings::Effort;
use headroom::survival::{self, Verdict, quorum::Quorum};
use headroom::units::Memory;
use headroom::{advice, audit, outage, placement, proof, report, rules};

const EFFORT: Effort = Effort::INTERACTIVE;

/// Three hosts of 128 GiB with VMs of 16 GiB. Each host takes seven.
fn plan(count: u32) -> Plan {
    let mut plan = Plan::empty("Branch office", PlatformId::HyperV2022);
    plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(128), 16) });
    plan.vms.push(VmGroup { count, ..VmGroup::new("vm", Memory::from_gib(16), 4) });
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
fn assesses_a_safe_cluster() {
    let plan = plan(12);
    let answers = answers(&plan);
    assert_eq!(report::verdict(&answers, &answers.levels).status, Status::Ok);
    assert_eq!(survival::level(&answers.situation(), 2, EFFORT).verdict, Verdict::Fails);
    assert_eq!(answers.fail(&[HostIndex(0)], EFFORT).restarted().count(), 4);
    assert_eq!(Quorum::of(&answers.cluster).at_once(), Some(1));
    assert_eq!((answers.headroom.at_least, answers.headroom.at_most), (2, 2));
    let placement::Answer::Placed(planned) = placement::plan(&answers.cluster, 1, EFFORT) else {
        panic!("two hosts take 14 VMs");
    };
    assert!(audit::planned(&answers.cluster, 1, &planned).is_empty());
    assert_eq!(rules::compare(&plan, &answers).len(), rules::RULES.len());
}

#[test]
fn advises_on_an_unsafe_cluster() {
    let plan = plan(18);
    assert!(proof::refutation(&answers(&plan)).is_some());
    let purchases = advice::purchases(&plan, 1, EFFORT).unwrap();
    assert_eq!(purchases.advised().unwrap().1.number, 1);
}

#[test]
fn plans_moves_maintenance_and_outages() {
    let mut plan = plan(9);
    plan.vms[0].current_hosts = vec![plan.host_name(0).unwrap(); 9];
    let now = answers(&plan);
    let Advice::Moves(moves) = fewest_moves(&now.cluster, &now.planned, &now.migration, EFFORT)
    else {
        panic!("the first host is overloaded");
    };
    assert_eq!((moves.steps.len(), Moves::of(&now, EFFORT).steps.len()), (2, 2));

    let plan = self::plan(12);
    let answers = answers(&plan);
    assert_eq!(patch_night(&plan, &answers.cluster, &answers.placement, EFFORT).waves.len(), 3);
    let timelines = outage::timelines(&plan, &answers, EFFORT);
    assert_eq!(timelines.iter().map(|loss| loss.restarted().len()).sum::<usize>(), 12);
}

#[test]
fn reads_documents_links_and_inventories() {
    let plan = plan(12);
    assert_eq!(document::decode(&document::encode(&plan)).unwrap(), plan);
    assert_eq!(link::decode(&link::encode(&plan)).unwrap(), plan);
    let problem: Problem = document::decode("{").unwrap_err();
    assert_eq!((problem.code.0, problem.severity), (code::UNREADABLE_DOCUMENT, Severity::Error));

    let csv = b"Host,Memory (GiB),Cores,Cluster\na,64,8,A\nb,64,8,B\n";
    assert_eq!(import::detect_and_open_each(csv).unwrap().clusters.len(), 2);
    let file = import::File {
        name: "hosts.csv".to_owned(),
        content: import::Content::Bytes(csv.to_vec()),
    };
    let import::Gathered::Sources(sources) = import::gather(vec![file]).unwrap() else {
        panic!("a CSV file is a table");
    };
    let options = import::Options::default();
    let preview: import::Preview = import::preview(&sources, &options, None);
    assert_eq!(preview.clusters, 2);
    let mut lists = import::Lists::of(sources);
    assert_eq!(lists.preview(&options, None, &mut import::Progress::new(&mut |_| {})), preview);
}

#[test]
fn writes_reports_and_exports() {
    let (plan, options) = (plan(12), Options::default());
    let (asked, assessment) = json::assessment(&plan, &options);
    let report = json::of(&asked, &assessment, &options);
    assert_eq!(json::to_json(&report), json::to_json(&json::assess(&plan, &options)));
    let sections = report.answers.unwrap();
    assert_eq!(sections.failover_capacity.tolerated, Some(1));
    assert_eq!(Migration::of(&plan, &answers(&plan).migration).vms, sections.migration.vms);
    let file = export::exported(&plan, "placement", EFFORT).unwrap();
    assert_eq!((&*file.name, file.text.lines().count()), ("branch-office-placement.csv", 13));
}

#[test]
fn glob_imports_stay_unambiguous() {
    #[allow(unused_imports)]
    use ::headroom::{base::words::*, packing::*, placement::*, report::words::*};
    let cluster = answers(&self::plan(1)).cluster;
    assert_eq!(assign(&cluster, &[]).0, [None]);
    assert_eq!(vms(2), "2 VMs");
}
