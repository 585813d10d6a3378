//! The parts of a request that apply to given hosts. No default margin becomes a setting.

use headroom_model::base::problem::Problem;
use headroom_model::edit::rooms::survive_one_room;
use headroom_model::model::{HostGroup, Plan};

use crate::sizing::errors::invalid;
use crate::sizing::request::{Request, check_values};
use crate::sizing::workload::demand_policy;

pub(super) fn check(request: &Request) -> Result<(), Problem> {
    if !request.hosts.is_empty() {
        return Err(invalid(
            "The request has both given hosts and host models.",
            "Remove the host models.",
        ));
    }
    let has_prices = request.given_hosts.price.or(request.core_price).is_some()
        || !request.core_prices.is_empty();
    if has_prices || request.min_hosts.or(request.license_years).is_some() {
        return Err(invalid(
            "Prices and a minimum number of hosts apply only to new hosts.",
            "Remove them.",
        ));
    }
    check_values(request)
}

pub(super) fn names_platform(request: &Request) -> bool {
    !request.platforms.is_empty() || !request.versions.is_empty()
}

/// Sets the values that the request specifies, apart from the storage type and its protection.
pub(super) fn apply(plan: &mut Plan, request: &Request) {
    plan.sizing_options.clear();
    plan.clear_decisions();
    let (details, demand) = (request.given_hosts, demand_policy(&plan.policy, request));
    let has_drives = details.drives.is_some() && plan.storage_kind().is_on_hosts();
    if request.two_rooms {
        survive_one_room(plan);
    }
    let policy = &mut plan.policy;
    if request.tolerate.is_some() {
        // The request counts hosts.
        (policy.tolerate, policy.failure_unit) = (request.tolerate, None);
    }
    policy.memory_reserve = demand.memory_reserve;
    policy.memory_overcommit = demand.memory_overcommit;
    policy.target = request.memory_target.or(policy.target);
    policy.cpu_target = request.cpu_target.or(policy.cpu_target);
    policy.reserved_cores = request.reserved_cores.or(policy.reserved_cores);
    if let Some(ratio) = request.vcpus_per_core {
        policy.vcpu_target = Some(ratio);
        policy.vcpus_per_core = policy.vcpus_per_core.map(|limit| limit.max(ratio));
    }
    let storage = &mut plan.storage;
    storage.count_provisioned = request.count_provisioned.or(storage.count_provisioned);
    storage.data_reduction = request.data_reduction.or(storage.data_reduction);
    storage.fill = request.storage_target.or(storage.fill);
    if has_drives {
        (storage.drives, storage.drive_size) = (details.drives, details.drive_size);
        if details.drive_size.is_some() {
            (storage.raw, storage.space, storage.space_hosts) = (None, None, None);
            plan.import_notes.retain(|note| !note.is_about_new_storage());
        }
    }
    if details.clock == Some(HostGroup::DEFAULT_CLOCK) {
        plan.hosts.iter_mut().for_each(|host| host.clock = HostGroup::DEFAULT_CLOCK);
        plan.confirm_clock();
    }
    for host in &mut plan.hosts {
        host.reserve = request.host_reserve.or(host.reserve);
        host.clock = details.clock.unwrap_or(host.clock);
        host.gpu_parts = details.gpus.or(host.gpu_parts);
        if has_drives {
            (host.drives, host.drive_size) = (None, None);
        }
    }
}
