//! The yearly cost of spare hosts, compared with the cost of the downtime that they prevent.

use headroom_analysis::advice::spare_value::{
    cluster_cost, compare_costs, protection, simulates_all_failures,
};
use headroom_analysis::outage::service::services;
use headroom_model::model::{Costs, Plan, PlatformId, Service, Takeover};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::validate::check;
use headroom_text::report;
use test_support::advice::advice;

use test_support::full::assess_fully;
use test_support::simple::simple_plan;
use test_support::wording;

/// Four hosts with 64 GiB and 16 cores each, and twelve VMs of 16 GiB, which fill three of them.
fn priced_plan(hourly_outage_cost: Option<u32>) -> Plan {
    let mut plan = simple_plan(&[64; 4], &[(16, 0); 12]);
    plan.platform = PlatformId::Vsphere8;
    for host in &mut plan.hosts {
        host.cores = 16;
        host.price = Some(10_000);
    }
    plan.costs = Costs {
        currency: Some("EUR".to_owned()),
        outage_hour: hourly_outage_cost,
        core_year: Some(100),
        standard: Some(1_000),
        datacenter: Some(6_000),
        host_watts: Some(500),
        megawatt_hour: Some(200),
        ..Costs::default()
    };
    plan
}

#[test]
fn yearly_costs_follow_from_the_prices() {
    let comparison = compare_costs(&priced_plan(Some(1_000)), Effort::THOROUGH).unwrap();
    let hosts: Vec<(u32, u32, bool)> = comparison
        .levels
        .iter()
        .map(|level| (level.failures, level.hosts, level.is_least))
        .collect();
    assert_eq!(hosts, [(0, 3, true), (1, 4, true), (2, 5, true)]);
    for level in &comparison.levels {
        let (host_count, amounts) = (f64::from(level.hosts), level.amounts);
        // The price of 10,000 is spread over five years.
        assert_eq!(amounts.hosts, Some(2_000.0 * host_count));
        // Each of the two processors is licensed for at least 16 cores.
        assert_eq!(amounts.hypervisor, Some(3_200.0 * host_count));
        // In the worst case three hosts run four VMs each. That takes two Standard licenses per
        // host, spread over five years.
        let windows = amounts.windows.unwrap();
        assert_eq!((windows.standard, windows.datacenter), (level.hosts, 0));
        assert!((windows.price - 400.0 * host_count).abs() < 1e-6, "{windows:?}");
        // 500 W are 4.38 MWh a year.
        assert!((amounts.energy.unwrap() - 876.0 * host_count).abs() < 1e-6);
        let downtime_cost = amounts.downtime.unwrap().likely;
        let hours = level.downtime.likely.as_secs_f64() / 3600.0;
        assert!((downtime_cost - 1_000.0 * hours).abs() < 1e-6);
        let sum = amounts.sum().unwrap().likely;
        assert!((sum - (6_476.0 * host_count + downtime_cost)).abs() < 1e-6, "{sum}");
    }
    // Without a spare, twelve 30-minute patches a year and a 24-hour repair every five years exceed
    // 10 hours a year.
    let downtime_hours =
        |failures: usize| comparison.levels[failures].downtime.likely.as_secs() / 3600;
    assert!(downtime_hours(0) >= 10 && downtime_hours(1) < 3 && downtime_hours(2) < 3);
}

#[test]
fn cheapest_level_depends_on_outage_cost() {
    let cheapest = |hourly_outage_cost| {
        let comparison = compare_costs(&priced_plan(hourly_outage_cost), Effort::THOROUGH).unwrap();
        comparison.cheapest().map(|level| level.failures)
    };
    assert_eq!(cheapest(Some(5)), Some(0));
    assert_eq!(cheapest(Some(10_000)), Some(1));
    assert_eq!(cheapest(None), None);
}

/// Without an hourly outage cost for the cluster, the costs of its services are added up.
#[test]
fn outage_cost_defaults_to_the_sum_over_services() {
    let _wording = wording::snapshot!();
    let mut plan = priced_plan(None);
    for (name, price) in [("Shop", Some(4_000)), ("Finance", Some(6_000)), ("Wiki", None)] {
        plan.services.push(Service {
            name: name.to_owned(),
            outage_hour: price,
            ..Service::default()
        });
    }
    let priced_by_service = compare_costs(&plan, Effort::THOROUGH).unwrap();
    let priced_by_cluster = compare_costs(&priced_plan(Some(10_000)), Effort::THOROUGH).unwrap();
    assert_eq!(priced_by_service.levels, priced_by_cluster.levels);
    let text = advice(&plan, "worth", Effort::THOROUGH).unwrap();
    assert!(wording::mentions(&format!("{text:?}"), &["10,000 EUR"]));
    wording::record_advice(&text);
}

/// Four hosts at 10,000 over five years cost 8,000 a year, so four of twelve identical VMs cost
/// 2,667. A guest cluster adds a fifth VM. Without failover, one of the four hosts is not needed.
#[test]
fn each_protection_costs_its_share_of_the_hosts() {
    let _wording = wording::snapshot!();
    let mut plan = priced_plan(None);
    plan.costs = Costs::default();
    plan.services.push(Service {
        name: "Shop".to_owned(),
        vms: (0..4).map(|index| format!("v{index}")).collect(),
        ..Service::default()
    });
    let assessment = assess_fully(&plan, Effort::THOROUGH).assessment.unwrap();
    let service_results = services(&plan, &assessment, Effort::QUICK);
    let takeovers = [Takeover::HostCluster, Takeover::GuestCluster, Takeover::Nothing];
    let costs = takeovers.map(|takeover| {
        let total_cost = cluster_cost(&plan, &assessment).unwrap();
        let service = (&plan.services[0], &service_results[0]);
        let cost = protection(&plan, &assessment, total_cost, service, takeover);
        cost.unwrap().round() as u64
    });
    assert_eq!(costs, [2_667, 3_333, 2_000]);
    // The rows must be clear in plain text and Markdown, which have no colors.
    plan.services[0].outage_hour = Some(100);
    let table = report::services::describe_services(&headroom::analyze(&plan)).unwrap();
    for row in &table.rows {
        wording::record(&row.texts().join(" | "));
    }
}

/// 24 VMs fill three of four hosts, so each host may run eight after a failure and needs four
/// Standard licenses. Both calculations must agree on that. Without host prices there is no total.
#[test]
fn total_host_cost_matches_the_spare_host_comparison() {
    let mut plan = priced_plan(Some(1_000));
    plan.vms = simple_plan(&[], &[(8, 0); 24]).vms;
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    let assessment = assess_fully(&plan, Effort::THOROUGH).assessment.unwrap();
    let total_cost = cluster_cost(&plan, &assessment).unwrap();
    // Per host and year: hardware, hypervisor, electricity, and Windows (4,000 over five years).
    assert!((total_cost - 4.0 * (2_000.0 + 3_200.0 + 876.0 + 800.0)).abs() < 1e-6, "{total_cost}");
    let comparison = compare_costs(&plan, Effort::THOROUGH).unwrap();
    let level = comparison.levels.iter().find(|level| level.hosts == 4).unwrap();
    assert!((level.amounts.fixed_cost().unwrap() - total_cost).abs() < 1e-6);
    plan.hosts.iter_mut().for_each(|host| host.price = None);
    assert_eq!(cluster_cost(&plan, &assessment), None);
}

#[test]
fn omits_total_cost_without_prices() {
    let _wording = wording::snapshot!();
    let mut plan = priced_plan(None);
    plan.costs = Costs::default();
    let text = advice(&plan, "worth", Effort::THOROUGH).unwrap();
    wording::record_advice(&text);
    let priced_text = advice(&priced_plan(Some(10_000)), "worth", Effort::THOROUGH).unwrap();
    wording::check(&priced_text.headline, &["4", "64 GiB", "16"]);
}

/// If h0 and h2 fail, all twelve VMs run on h1. Licenses must cover that case in any host order.
#[test]
fn license_cost_is_independent_of_host_order() {
    let mut plan = priced_plan(Some(1_000));
    plan.policy.tolerate = Some(2);
    plan.vms = simple_plan(&[], &[(4, 0); 12]).vms;
    for (index, vm) in plan.vms.iter_mut().enumerate() {
        vm.current_hosts = vec![["h0", "h2"][index % 2].to_owned()];
    }
    plan.hosts[1].memory = Memory::from_gib(128);
    plan.hosts[3].memory = Memory::from_gib(32);
    let total_cost = |plan: &Plan| {
        let assessment = assess_fully(plan, Effort::THOROUGH).assessment.unwrap();
        cluster_cost(plan, &assessment).unwrap()
    };
    let before = total_cost(&plan);
    plan.hosts.swap(1, 2);
    assert!((total_cost(&plan) - before).abs() < 1e-6);
}

/// There are 91,390 ways for four of 40 hosts to fail.
#[test]
fn limits_the_number_of_simulated_failures() {
    let plan = simple_plan(&[64; 40], &[(4, 0); 40]);
    let cluster = check(&plan).cluster.unwrap();
    assert!(
        simulates_all_failures(&cluster, 1)
            && simulates_all_failures(&cluster, 2)
            && !simulates_all_failures(&cluster, 4)
    );
}

#[test]
fn reports_how_windows_vms_are_distributed() {
    let _wording = wording::snapshot!();
    let mut plan = priced_plan(Some(1_000));
    plan.costs.windows_vms = Some(4);
    wording::record_advice(&advice(&plan, "worth", Effort::INTERACTIVE).unwrap());
}
