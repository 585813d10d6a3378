//! Labels give the answers of the possible owners and the GPU partitions that they stand for.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::Plan;
use test_support::oracle::{Random, rotating};
use test_support::simple::{assessment, simple_plan};

/// Four to six hosts, of which the first half is in group 0, and VMs on them.
fn random_plan(random: &mut Random) -> Plan {
    let hosts = 4 + random.below(3);
    let vms = (0..2 * hosts).map(|vm| (8 + 4 * random.below(6), (vm % hosts) as usize));
    simple_plan(&vec![72; hosts as usize], &Vec::from_iter(vms))
}

fn passes(plan: &Plan) -> bool {
    matches!(assessment(plan).summary().status, SummaryStatus::Safe | SummaryStatus::Tight)
}

/// Checks each answer about the label of a plan, given the plan in which something else has its effect.
/// Returns whether the label decides the result.
#[track_caller]
fn check_answers(plain: &Plan, labeled: &Plan, name: &str, equivalent: &Plan) -> bool {
    let answered = |is_required| {
        let mut plan = labeled.clone();
        plan.answer_label(name, is_required);
        plan
    };
    assert_eq!(passes(&answered(true)), passes(equivalent), "required");
    assert_eq!(passes(&answered(false)), passes(plain), "ignored");
    if !passes(plain) {
        return false;
    }
    let decides = !passes(equivalent);
    assert_eq!(
        !assessment(labeled).deciding_labels().is_empty(),
        decides,
        "{}",
        assessment(labeled).summary().headline
    );
    assert_eq!(assessment(labeled).summary().status == SummaryStatus::Unconfirmed, decides);
    decides
}

#[test]
fn a_text_or_a_site_limits_vms_like_possible_owners() {
    let mut deciding = 0;
    for seed in rotating(120) {
        let mut random = Random::new(seed);
        let (mut plain, name) = (random_plan(&mut random), ["net", "site"][seed as usize % 2]);
        let count = plain.hosts.len();
        let group = |host: usize| ["a", "b"][usize::from(host >= count / 2)];
        for (index, host) in plain.hosts.iter_mut().enumerate().filter(|_| name == "site") {
            host.site = Some(group(index).to_owned());
        }
        let (mut labeled, mut owned) = (plain.clone(), plain.clone());
        for (index, host) in labeled.hosts.iter_mut().enumerate().filter(|_| name != "site") {
            host.labels.push(format!("{name}={}", group(index)));
        }
        for index in 0..plain.vms.len() {
            let own = group(index % count);
            labeled.vms[index].labels.push(format!("{name}={own}"));
            let owners = (0..count).filter(|host| group(*host) == own);
            owned.vms[index].possible_owners = owners.map(|host| format!("h{host}")).collect();
        }
        deciding += u32::from(check_answers(&plain, &labeled, name, &owned));
    }
    assert!(deciding >= 10, "{deciding}");
}

#[test]
fn an_amount_is_used_up_like_gpu_partitions() {
    let mut deciding = 0;
    for seed in rotating(120) {
        let mut random = Random::new(seed);
        let platform = headroom_model::model::PlatformId::HyperV2025;
        let plain = Plan { platform, ..random_plan(&mut random) };
        let (mut labeled, mut with_gpus) = (plain.clone(), plain.clone());
        // The first VM of each host needs one.
        for index in 0..plain.hosts.len() {
            let amount = 1 + u32::from(random.chance(40));
            labeled.hosts[index].labels.push(format!("seats:{amount}"));
            labeled.vms[index].labels.push("seats:1".to_owned());
            (with_gpus.hosts[index].gpu_parts, with_gpus.vms[index].gpu_parts) = (Some(amount), 1);
        }
        deciding += u32::from(check_answers(&plain, &labeled, "seats", &with_gpus));
    }
    assert!(deciding >= 10, "{deciding}");
}
