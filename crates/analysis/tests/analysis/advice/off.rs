//! How many hosts may be off at night?

use headroom::advice::off::off;
use headroom::model::{Plan, PlatformId, StorageKind, Witness, WitnessPlace};
use headroom::report::advice::advice;
use headroom::settings::Effort;
use headroom::units::Memory;
use headroom::validate::check;

use test_support::plain::plain;
use test_support::sites::{in_site, sites};
use test_support::wording;

fn names(plan: &Plan) -> Vec<String> {
    off(plan, Effort::THOROUGH).unwrap().hosts
}

/// Four VMs of 30 GiB fill two hosts of 64 GiB, and one more host may fail.
#[test]
fn as_many_are_off_as_room_allows() {
    let _wording = wording::snapshot!();
    let mut plan = plain(&[64; 5], &[(30, 0), (30, 1), (30, 2), (30, 3)]);
    plan.platform = PlatformId::KvmPacemaker;
    plan.policy.witness = Some(Witness::None);
    plan.policy.quorum = Some(headroom::model::QuorumRule::NotNeeded);
    let found = off(&plan, Effort::THOROUGH).unwrap();
    // The host without VMs goes first, and then the last of those that run as much.
    assert_eq!(found.hosts, ["h4", "h3"]);
    assert!(found.found.is_exact());
    let (then, answers) = found.then.unwrap();
    assert_eq!(answers.tolerated(), Some(1));
    assert!(check(&then).problems.iter().all(|one| one.code.0 != 1013));
    // 16 cores: 100 W when idle and 40 % for cooling, 10 hours on 365 days: 0.5 MWh a host.
    assert_eq!(found.watts, 2 * 140);
    let text = advice(&plan, "off", Effort::THOROUGH).unwrap();
    wording::check(&text.headline, &["2", "5"]);
    assert!(format!("{text:?}").contains("\"1 MWh\""), "{text:?}");
}

/// Proxmox counts the votes of hosts that are off: three of five are a majority, and none of them may fail then.
#[test]
fn votes_are_missing_where_hosts_are_off() {
    let mut plan = plain(&[64; 5], &[(8, 0)]);
    plan.platform = PlatformId::Proxmox;
    plan.policy.quorum = None;
    plan.policy.witness = Some(Witness::None);
    assert_eq!(names(&plan).len(), 1);
    plan.policy.tolerate = Some(2);
    assert_eq!(names(&plan), [""; 0]);
    plan.policy.tolerate = Some(0);
    assert_eq!(names(&plan).len(), 2);
}

#[test]
fn each_site_keeps_as_much_as_the_other() {
    let mut plan = plain(&[64; 6], &[(8, 0)]);
    plan.platform = PlatformId::HyperV2022;
    plan.policy.witness = Some(Witness::Cloud);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    for (at, host) in plan.hosts.iter_mut().enumerate() {
        host.site = Some(["north", "south"][at / 3].to_owned());
    }
    let found = names(&plan);
    let north = found
        .iter()
        .filter(|name| ["h0", "h1", "h2"].contains(&name.as_str()));
    assert_eq!((found.len(), north.count()), (4, 2), "{found:?}");
}

/// Nobody has told whether a site takes the storage along: no host that is on or off changes that.
#[test]
fn what_depends_on_a_place_does_so_with_all_hosts_on() {
    let _wording = wording::snapshot!();
    let mut plan = sites(PlatformId::HyperV2022, &[2, 2]);
    plan.policy.witness = Some(Witness::Cloud);
    plan.storage.kind = Some(StorageKind::External);
    let told = |plan: &Plan, topic| advice(plan, topic, Effort::INTERACTIVE).unwrap();
    wording::record_advice(&told(&plan, "off"));
    wording::record_advice(&told(&plan, "next"));
    plan.storage.place = in_site(0);
    wording::record_advice(&told(&plan, "off"));
}

/// Of five hosts three may be off, but not those that a VM needs because it cannot restart anywhere else.
#[test]
fn hosts_that_few_others_can_stand_in_for_stay_on() {
    let limits: [fn(&mut Plan); 3] = [
        |plan| plan.vms[0].possible_owners = vec!["h0".to_owned(), "h1".to_owned()],
        |plan| plan.vms[0].copies_on = vec!["h1".to_owned()],
        |plan| {
            plan.vms[0].gpu_parts = 1;
            for host in &mut plan.hosts[..2] {
                host.gpu_parts = Some(1);
            }
        },
    ];
    for limit in limits {
        let mut plan = plain(&[64, 32, 64, 64, 64], &[(4, 0), (8, 2), (8, 3), (8, 4)]);
        plan.policy.quorum = Some(headroom::model::QuorumRule::NotNeeded);
        limit(&mut plan);
        assert_eq!(names(&plan), ["h4", "h3", "h2"]);
    }
}

/// Microsoft's table has other numbers for clusters that SCVMM has made; Windows Server 2008 parks no cores.
#[test]
fn what_scvmm_does_depends_on_who_made_the_cluster() {
    let _wording = wording::snapshot!();
    let mut plan = plain(&[64; 6], &[(8, 0)]);
    let told = |plan: &Plan| advice(plan, "off", Effort::INTERACTIVE).unwrap();
    wording::record_advice(&told(&plan));
    plan.platform = PlatformId::HyperV2008;
    wording::record_advice(&told(&plan));
}

/// Members of a group keep their names when others of it are off.
#[test]
fn a_group_is_divided_by_its_members() {
    let mut plan = plain(&[64], &[(8, 0)]);
    plan.policy.quorum = Some(headroom::model::QuorumRule::NotNeeded);
    plan.hosts[0].name = "esx08".to_owned();
    plan.hosts[0].count = 4;
    plan.vms[0].current_hosts = vec!["esx09".to_owned()];
    let found = off(&plan, Effort::THOROUGH).unwrap();
    assert_eq!(found.hosts, ["esx11", "esx10"]);
    let (then, _) = found.then.unwrap();
    let groups = then
        .hosts
        .iter()
        .map(|host| (host.name.as_str(), host.count));
    assert_eq!(groups.collect::<Vec<_>>(), [("esx08", 2), ("esx10", 2)]);
}

/// Copies on hosts that are off are missing: where hosts hold the disks, nobody knows how many may be off.
#[test]
fn nothing_is_promised_about_disks_that_nobody_has_told_of() {
    let _wording = wording::snapshot!();
    let mut plan = plain(&[64; 6], &[(8, 0)]);
    let told = |plan: &Plan| advice(plan, "off", Effort::INTERACTIVE).unwrap().headline;
    wording::record(&told(&plan));
    for platform in [PlatformId::NutanixAhv, PlatformId::AzureLocal] {
        plan.platform = platform;
        plan.storage.kind = None;
        let text = told(&plan);
        wording::record(&text);
        plan.storage.kind = Some(StorageKind::External);
        plan.storage.place = Some(WitnessPlace::Elsewhere);
        let text = told(&plan);
        wording::check(&text, &["6"]);
    }
}

/// Of four votes three must be left. Without the large host and the share beside it two are.
#[test]
fn a_site_whose_witness_is_needed_is_not_switched_off() {
    let mut plan = sites(PlatformId::HyperV2022, &[1, 2]);
    plan.hosts[0].memory = Memory::from_gib(256);
    plan.policy.tolerate = Some(0);
    plan.policy.quorum = Some(headroom::model::QuorumRule::Majority);
    plan.policy.witness = Some(Witness::FileShare);
    for (place, is_off) in [(Some(WitnessPlace::Elsewhere), true), (in_site(0), false)] {
        plan.policy.witness_place = place;
        let found = off(&plan, Effort::THOROUGH).unwrap();
        assert_eq!(found.hosts.contains(&"h0".to_owned()), is_off);
        assert!(
            found
                .then
                .is_none_or(|(_, then)| then.tolerated().is_some())
        );
    }
}

#[test]
fn a_reason_keeps_the_name_that_it_begins_with() {
    let _wording = wording::snapshot!();
    let mut plan = plain(&[64; 3], &[(8, 0)]);
    plan.vms[0].possible_owners = vec!["h0".to_owned()];
    let text = advice(&plan, "off", Effort::THOROUGH).unwrap().headline;
    wording::check_line(&text, &["v0"]);
}
