//! Each input takes effect, is reported as unused, or is named in an error.

use headroom_analysis::sizing::{Request, Sizing, Totals, size};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::PlatformId::*;
use headroom_model::model::{FailureUnit, Plan, Power, Protection, StorageKind};
use headroom_model::settings::Effort;
use headroom_model::units::{DiskSpace, Megahertz, Memory, Money, Percent};

use super::examples::{with_disks, with_drives};
use super::{first_design, host_request, workload};

fn sizing(plan: &Plan, request: &Request) -> Sizing {
    size(std::slice::from_ref(plan), request, Effort::QUICK).unwrap()
}

#[test]
fn totals_are_exact_and_grow_together() {
    let (mut request, mut totals) =
        (host_request(512, 32), Totals::new(70, 250, Memory::from_gib(1000)));
    totals.storage = Some(DiskSpace::from_gigabytes(7000));
    request.totals = Some(totals);
    assert!(request.add_platform("xenserver-9"));
    (request.growth, request.years) = (Percent::new(50), 1);
    let result = size(&[], &request, Effort::QUICK).unwrap();
    assert_eq!((result.vms, result.vcpus, result.memory), (105, 375, Memory::from_gib(1500)));
    assert_eq!(result.storage, Some(DiskSpace::from_gigabytes(10_500)));
    assert_eq!(result.options[0].platform_facts().name, "XenServer 9");
}

#[test]
fn an_excluded_vm_takes_its_load_with_it() {
    let (mut plan, mut request) =
        (workload(Vsphere8, &[(12, 8, 2), (1, 8, 2)]), host_request(512, 32));
    plan.vms[0].cpu_load = Some(Megahertz::new(100));
    plan.vms[1].cpu_load = Some(Megahertz::new(3800));
    plan.policy.cpu_load = Some(Megahertz::new(10_000));
    request.exclude = vec!["G1*".to_owned(), "g0-1?".to_owned()];
    let saved = &first_design(&plan, &request).clusters[0];
    assert_eq!((saved.vm_count(), saved.running_cpu_load()), (9, Some(Megahertz::new(1800))));
}

#[test]
fn space_depends_on_provisioning_data_reduction_and_stopped_vms() {
    let (mut plan, mut request) =
        (with_disks(Proxmox, (30, 8, 2), 1800), with_drives(host_request(512, 32), 6));
    plan.vms[0].disk_used = Some(DiskSpace::from_gigabytes(900));
    let mut stopped = plan.vms[0].clone();
    (stopped.name, stopped.power, stopped.vcpus) = ("off".to_owned(), Power::Stopped, 2000);
    plan.vms.push(stopped);
    assert_eq!(first_design(&plan, &request).hosts(), 10);
    request.count_provisioned = Some(true);
    assert_eq!(first_design(&plan, &request).hosts(), 18);
    request.data_reduction = Some(Percent::new(200));
    assert_eq!(first_design(&plan, &request).hosts(), 10);
}

#[test]
fn unprotected_vms_get_a_spare_host_and_a_dropped_target_is_stated() {
    let mut plan = workload(Proxmox, &[(1, 2, 2), (120, 16, 2)]);
    plan.vms[1].highly_available = false;
    plan.policy.failure_unit = Some(FailureUnit::Site);
    let result = sizing(&plan, &host_request(512, 32));
    assert_eq!(result.options[0].design.as_ref().unwrap().bare_minimum, Some(5));
    assert!(result.assumptions.iter().any(|text| text.contains("including 120 VMs")));
    assert!(result.warnings[0].contains("site failure is dropped"));
}

#[test]
fn an_option_without_its_price_is_not_ranked() {
    let mut request = with_drives(host_request(512, 32), 4);
    request.platforms = vec![XcpNg, Vsphere8, Proxmox];
    request.hosts[0].details.price = Some(Money::new(1000));
    request.core_prices = vec![(Vsphere8, Money::new(100)), (Proxmox, Money::new(0))];
    let options = sizing(&workload(Vsphere8, &[(4, 2, 1)]), &request).options.into_iter();
    let costs: Vec<_> = options
        .map(|option| (option.platform, option.design.unwrap().cost.map(Money::rounded)))
        .collect();
    assert_eq!(costs, [(Proxmox, Some(3000)), (Vsphere8, Some(12_600)), (XcpNg, None)]);
}

#[test]
fn exhausted_search_budget_adds_no_hosts() {
    // There are millions of ways in which 6 of 43 hosts can fail.
    let (mut plan, mut request) =
        (workload(Proxmox, &[(1008, 4, 1), (24, 4, 1)]), host_request(128, 32));
    // The group is too large for a proof by slot counting.
    plan.vms[1].anti_affinity = Some("apart".to_owned());
    plan.policy.scheduler = Some(headroom_model::model::Scheduler::ProxmoxStatic);
    request.tolerate = Some(6);
    let result = sizing(&plan, &request).options.remove(0).design.unwrap();
    assert!(result.is_undecided);
    assert_eq!(
        (result.hosts(), result.clusters.len(), result.summary.status),
        (43, 1, SummaryStatus::Unconfirmed)
    );
}

#[test]
fn an_impossible_request_names_the_limiting_input() {
    type Edit = fn(&mut Request);
    let cases: [(Edit, &str); 11] = [
        (|request| request.hosts[0].memory = Memory::from_gib(64), "more memory"),
        (|request| request.hosts[0].cores = 4, "more cores"),
        (|request| request.reserved_cores = Some(32), "reserved cores"),
        (|request| request.host_reserve = Some(Memory::from_gib(512)), "host reserve"),
        (|request| request.memory_target = Some(Percent::new(2)), "memory target"),
        (|request| request.max_utilization = Some(Percent::new(15)), "maximum utilization"),
        (|request| request.storage = Some(StorageKind::Ceph), "storage type Ceph"),
        (|request| request.protection = Some(Protection::SingleParity), "single parity"),
        (|request| request.tolerate = Some(3), "fewer failures"),
        (|request| request.min_hosts = Some(17), "minimum number of hosts"),
        (
            |request| request.hosts[0].details.drive_size = Some(DiskSpace::from_gigabytes(2)),
            "larger drives",
        ),
    ];
    for (edit, expected) in cases {
        let mut request = with_drives(host_request(512, 32), 4);
        edit(&mut request);
        let problem = size(&[with_disks(AzureLocal, (10, 64, 16), 900)], &request, Effort::QUICK)
            .expect_err(expected);
        let text = format!("{} {}", problem.cause, problem.action);
        assert!(problem.code.0 == 1096 && text.contains(expected), "{expected}: {text}");
    }
}
