//! The migration answer follows the link speed, and its remedy gives the time that it states.

use std::time::Duration;

use headroom_analysis::analysis::migration_answer::{MigrationAnswer, MigrationLimit};
use headroom_migration::estimate::{EstimateRequest, estimate};
use headroom_migration::{goodput, migration_times};
use headroom_model::model::{Plan, PlatformId, Transport, VmGroup};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::{BitRate, Memory};
use headroom_output::estimate::to_text;
use headroom_text::report::migration::answer::{assumed_link, lines};
use headroom_text::report::migration::rounded_time;

fn request(platform: PlatformId, transport: Option<TransportOption>) -> EstimateRequest {
    let mut request = EstimateRequest::new(Memory::from_gib(64));
    (request.platform, request.transport) = (Some(platform), transport);
    request
}

/// Every platform with each of its transports, on its default links and on two.
fn networks() -> Vec<EstimateRequest> {
    let mut requests = Vec::new();
    for platform in PlatformId::all() {
        let others = TransportOption::offered(platform).iter().skip(1).copied().map(Some);
        for transport in [None].into_iter().chain(others) {
            let mut request = request(platform, transport);
            requests.push(request);
            request.links = Some(2);
            requests.push(request);
        }
    }
    requests
}

/// Speeds from 1 to just over 400 Gbit/s, each 2% above the last.
fn speeds() -> impl Iterator<Item = BitRate> {
    (0..=303).map(|step| BitRate::from_bits_per_second((1e9 * 1.02f64.powi(step)) as u64))
}

fn plan(request: &EstimateRequest) -> Plan {
    Plan { vms: vec![VmGroup::new("db", request.memory, 1)], ..request.plan() }
}

fn answer(plan: &Plan) -> MigrationAnswer {
    MigrationAnswer::new(plan, &migration_times(plan))
}

fn text(plan: &Plan) -> String {
    lines(plan, &answer(plan)).join(" ")
}

fn total(request: &EstimateRequest) -> Option<Duration> {
    Some(migration_times(&plan(request))[0].live?.times()?.total)
}

fn rate(plan: &Plan) -> f64 {
    goodput::alone(&EffectiveNetwork::from_plan(plan)).megabytes()
}

#[test]
fn a_link_that_is_2_percent_faster_raises_the_rate_by_at_most_2_percent() {
    for request in networks() {
        let rates =
            Vec::from_iter(speeds().map(|speed| rate(&request.with_link_speed(speed).plan())));
        for (pair, speed) in rates.windows(2).zip(speeds()) {
            // Rates are whole bytes per second.
            assert!((1.0..=1.020_001).contains(&(pair[1] / pair[0])), "{speed}: {request:?}");
        }
    }
}

/// The request after the remedy in a text, with the time that the text promises.
fn follow<'a>(request: &EstimateRequest, text: &'a str) -> Option<(EstimateRequest, &'a str)> {
    let (before, after) = text.split_once(", it would take ")?;
    let (change, mut changed) = (before.rsplit(". ").next()?, *request);
    match change.split(" instead of ").next()?.trim_start_matches("With ") {
        "SMB Direct on RDMA adapters" => changed.transport = Some(TransportOption::Rdma),
        change if change.starts_with("8 parallel connections (multifd") => {
            changed.transport = Some(TransportOption::Parallel)
        }
        "SMB" => changed.transport = Some(TransportOption::Smb),
        "plain TCP" => changed.transport = Some(TransportOption::Tcp),
        "compression" => changed.transport = Some(TransportOption::Compression),
        "Without encryption (insecure mode)" => changed.transport = Some(TransportOption::Insecure),
        _ => {
            let gigabits = change.rsplit(' ').nth(1).unwrap().parse().unwrap();
            changed.link_speed = Some(BitRate::from_gigabits(gigabits));
        }
    }
    Some((changed, after.lines().next()?.split(". ").next()?.trim_end_matches('.')))
}

/// Checks the sentences against separate runs of the model. Returns whether there is a remedy.
fn check_sentences(request: &EstimateRequest) -> bool {
    let Some(now) = total(request) else {
        return false;
    };
    let text = text(&plan(request));
    assert!(text.contains(&format!("which takes about {} ", rounded_time(now))), "{text}");
    let limit = answer(&plan(request)).slowest().unwrap().limit();
    let blames_link = matches!(limit, MigrationLimit::Link | MigrationLimit::LinkShare);
    assert_ne!(blames_link, text.contains("slows the copy") || text.contains("than 10%"), "{text}");
    if !blames_link {
        let common = [10, 25, 40, 100].map(BitRate::from_gigabits).into_iter();
        for speed in common.filter(|speed| Some(*speed) > request.link_speed) {
            let faster = total(&request.with_link_speed(speed)).unwrap();
            assert!(faster > now.mul_f64(0.9), "{speed}: {text} {request:?}");
        }
    }
    let Some((changed, promised)) = follow(request, &text) else {
        assert!(!blames_link, "{text}");
        return false;
    };
    let after = total(&changed).unwrap();
    assert_eq!(rounded_time(after), promised, "{text} {request:?}");
    assert!(after < now && promised != rounded_time(now), "{text}");
    true
}

#[test]
fn following_the_remedy_gives_its_time_and_no_link_contradicts_the_limit() {
    let stride = if std::env::var_os("HEADROOM_FULL").is_some() { 1 } else { 29 };
    let (mut cases, mut remedies) = (0, 0);
    for (index, mut request) in networks().into_iter().enumerate() {
        for speed in speeds().skip(index % stride).step_by(stride) {
            for gib in [2, 64, 768] {
                request.memory = Memory::from_gib(gib);
                remedies += u32::from(check_sentences(&request.with_link_speed(speed)));
                cases += 1;
            }
        }
    }
    println!("{remedies} of {cases} cases have a remedy");
    assert!(remedies > cases / 3);
}

#[test]
fn an_estimate_is_short_and_has_the_remedy_of_a_cluster() {
    for platform in PlatformId::all() {
        let request = request(platform, None);
        let screen = to_text(&estimate(&request).unwrap());
        assert_eq!(follow(&request, &screen), follow(&request, &text(&plan(&request))), "{screen}");
        assert!(screen.split_whitespace().count() <= 130, "{screen}");
    }
}

#[test]
fn remedies_have_the_names_of_their_platform() {
    for (platform, expected) in [
        (PlatformId::HyperV2022, "Compression probably slows the copy. With SMB, it would"),
        (PlatformId::KvmPacemaker, "With 8 parallel connections (multifd), it would"),
        (PlatformId::Proxmox, "The SSH tunnel probably slows the copy. Without encryption"),
    ] {
        let text =
            text(&plan(&request(platform, None).with_link_speed(BitRate::from_gigabits(25))));
        assert!(text.contains(expected), "{text}");
    }
}

#[test]
fn azure_local_assumes_the_smallest_smb_example() {
    let plan = plan(&request(PlatformId::AzureLocal, Some(TransportOption::Smb)));
    assert_eq!(assumed_link(&plan).unwrap(), "2 × 25 Gbit/s links");
    // 7.25 Gbit/s, less the headers.
    assert_eq!(rate(&plan).round(), (7250.0 / 8.0 * 1448.0 / 1538.0f64).round());
}

#[test]
fn no_remedy_bypasses_the_smb_limit() {
    let text = text(&plan(&request(PlatformId::AzureLocal, Some(TransportOption::Rdma))));
    assert!(text.contains("40 Gbit/s, it would take"), "{text}");
}

#[test]
fn a_measured_smb_rate_is_not_multiplied_by_the_connections() {
    let mut plan = plan(&request(PlatformId::HyperV2022, None));
    plan.network.transport = Some(Transport::Smb);
    plan.network.stream_limit = Some(BitRate::from_gigabits(2));
    assert_eq!(rate(&plan), 250.0);
}

#[test]
fn insecure_mode_is_no_import_and_can_be_turned_off() {
    let mut plan = plan(&request(PlatformId::Proxmox, Some(TransportOption::Insecure)));
    assert!(!plan.is_imported() && !text(&plan).contains("SSH"));
    TransportOption::Tcp.apply_to(&mut plan);
    assert!(plan.import_notes.is_empty() && text(&plan).contains("SSH"));
}

#[test]
fn the_longest_outage_is_named_with_its_method() {
    let mut plan = plan(&request(PlatformId::Proxmox, None));
    for (name, id, boot) in [("dns", "ct:101", 10), ("wiki", "ct:102", 45)] {
        let mut guest = VmGroup::new(name, Memory::from_gib(1), 1);
        (guest.ids, guest.restarts_to_move) = (vec![id.to_owned()], true);
        guest.workload.boot_seconds = Some(boot);
        plan.vms.push(guest);
    }
    let expected = "The container wiki restarts to move, and is down for about 45 s.";
    assert!(text(&plan).contains(expected), "{}", text(&plan));
    plan.vms.remove(0);
    assert!(text(&plan).starts_with(expected), "{}", text(&plan));
}

#[test]
fn the_printed_share_of_memory_explains_a_time_that_beats_the_link() {
    let mut request =
        request(PlatformId::Vsphere8, None).with_link_speed(BitRate::from_gigabits(25));
    request.memory = Memory::from_gib(512);
    let seconds_on_link = request.memory.bytes() * 8.0 / 25e9;
    let mut plan = plan(&request);
    for (in_use, condition, share) in [
        (None, " if the VM uses 70% of its memory.", 0.7),
        (Some(128), " because the VM uses 25% of its memory.", 0.25),
        (Some(512), " because the VM uses all of its memory.", 1.0),
    ] {
        plan.vms[0].memory_in_use = in_use.map(Memory::from_gib);
        assert!(text(&plan).starts_with("db (512 GiB) is down for about "), "{}", text(&plan));
        assert!(text(&plan).contains(condition), "{}", text(&plan));
        let ratio =
            answer(&plan).slowest().unwrap().total().as_secs_f64() / (share * seconds_on_link);
        assert!((1.0..1.25).contains(&ratio), "{condition}: {ratio}");
    }
    (plan.vms[0].count, plan.vms[0].memory_in_use) = (2, None);
    assert!(text(&plan).starts_with("A 512 GiB VM is down for about "));
    assert!(to_text(&estimate(&request).unwrap()).contains("uses 70% of its memory"));
}
