//! The conditions under which options are judged. One that all columns share appears once above the
//! table, and any other has a row.

use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::sizing::{Demand, Fit, SpacePurchase, storage_name};
use headroom_model::base::words::{capitalized, counted};
use headroom_model::model::{MemoryBasis, Plan};
use headroom_model::settings::choices::Choice;
use headroom_model::settings::host::host_reserve;
use headroom_model::units::{Memory, Percent, significant};

use super::demand_phrase;
use super::margins::vcpus_per_core;
use super::setup::witness;
use crate::report::FailureModel;

/// The label of the term with the VMs.
pub const WORKLOAD: &str = "Workload";
/// The label of the term with the failures to survive.
pub const TARGET: &str = "Target";
/// The label of the term with the entered margins.
pub const MARGINS: &str = "Margins";
/// The label of the term with the storage type and its space.
pub const STORAGE: &str = "Storage";
const NONE_ENTERED: &str = "None entered";
const NONE: &str = "None";
const BUILT_IN: &str = "Built in";

/// The label and the text of each term of a column. Every column has the same labels.
pub(super) fn terms(fit: &Fit, overview: Overview) -> [(&'static str, String); 8] {
    let (plan, assessment) = (fit.plan(), overview.assessment());
    let target = FailureModel::from_cluster(&assessment.cluster).events(overview.target());
    let scheduler = assessment.simulator.effective.scheduler.word().label;
    // Each platform has its own scheduler and the generic one.
    let has_modes = plan.schedulers().len() > 2;
    let margins = capitalized(&margins(plan).join(", "));
    let or_none = |text: &str| if text.is_empty() { NONE.to_owned() } else { capitalized(text) };
    [
        (WORKLOAD, workload(fit.demand())),
        (TARGET, capitalized(&target)),
        (MARGINS, if margins.is_empty() { NONE_ENTERED.to_owned() } else { margins }),
        (STORAGE, storage(fit, overview)),
        ("Reserve per host", reserve(plan)),
        ("Scheduler", if has_modes { scheduler } else { BUILT_IN }.to_owned()),
        ("Witness", or_none(witness(plan, assessment).unwrap_or_default())),
        ("Other changes", or_none(&fit.treatments().join(", "))),
    ]
}

/// Whether a term is worth stating even though all columns share it.
pub fn is_notable(text: &str) -> bool {
    ![NONE, NONE_ENTERED, BUILT_IN].contains(&text)
}

/// For example, `after 3 years of 10% growth`.
pub(super) fn growth(demand: Demand) -> Option<String> {
    let (rate, years) = demand.growth?;
    Some(format!("after {} of {rate} growth", counted(years.into(), "year", "years")))
}

fn workload(demand: Demand) -> String {
    let growth = growth(demand).map_or(String::new(), |growth| format!(", {growth}"));
    demand_phrase(demand.vms, demand.memory, demand.vcpus, demand.storage) + &growth
}

/// The margins that were entered, and the settings that count less than the configured memory.
fn margins(plan: &Plan) -> Vec<String> {
    let policy = &plan.policy;
    let ratio = policy.vcpu_target.into_iter().chain(policy.vcpus_per_core).min();
    let kept_free = policy.memory_reserve.filter(|share| *share > Percent::default());
    let overcommit = policy.memory_overcommit.filter(|share| *share != Percent::HUNDRED);
    let cores = policy.reserved_cores.filter(|cores| *cores > 0);
    let margins = [
        policy.target.map(|share| format!("memory up to {share}")),
        kept_free.map(|share| format!("{share} of each host free")),
        overcommit.map(|share| format!("overcommit to {share}")),
        (policy.memory_basis == Some(MemoryBasis::Consumed)).then(|| "consumed memory".to_owned()),
        ratio.map(|ratio| format!("up to {}", vcpus_per_core(ratio))),
        policy.cpu_target.map(|share| format!("CPU load up to {share}")),
        cores.map(|cores| counted(cores.into(), "reserved core", "reserved cores")),
        plan.storage.fill.map(|share| format!("storage up to {share}")),
    ];
    margins.into_iter().flatten().collect()
}

/// The type and its protection, with the space that is known or must be bought.
fn storage(fit: &Fit, overview: Overview) -> String {
    let (storage, pools) = (&fit.plan().storage, &overview.assessment().cluster.storage);
    let pool = pools.first().filter(|pool| pool.kind.is_on_hosts());
    let kind = match pool {
        Some(pool) => format!("{}, {}", storage_name(pool.kind), pool.protection.word().phrase),
        None if fit.plan().storage_kind().is_on_hosts() => {
            storage_name(fit.plan().storage_kind()).to_owned()
        }
        None => "SAN or NAS".to_owned(),
    };
    let size = storage.space.into_iter().chain(storage.usable).min();
    let drives = storage.drives.zip(storage.drive_size);
    let space = match (fit.space_purchase(), drives, fit.raw_per_host()) {
        (Some(SpacePurchase::Drives(raw)), ..) => Some(format!("{raw} raw per host to buy")),
        (Some(SpacePurchase::NewSan(usable)), ..) => Some(format!("{usable} usable to buy")),
        (Some(SpacePurchase::Addition { added, .. }), ..) => Some(format!("{added} to add")),
        (_, Some((drives, size)), _) => Some(format!("{drives} × {size} per host")),
        (_, _, Some(raw)) => Some(format!("needs {raw} raw per host")),
        // A VM's files may take less space on the storage than the inventory lists, so this is no capacity.
        _ if size.is_some() && storage.usable.is_none() => {
            size.map(|size| format!("{size} (used by the VMs, plus free)"))
        }
        _ if size.is_some() => size.map(|size| format!("{size} usable")),
        _ if fit.buys_storage() && pool.is_none() => Some("which must be bought".to_owned()),
        _ => fit
            .demand()
            .storage
            .filter(|_| pool.is_none())
            .map(|_| "enough space assumed".to_owned()),
    };
    let reduction = storage.data_reduction.filter(|share| *share != Percent::HUNDRED);
    let reduction = reduction.map(|share| format!("{}:1 reduction", significant(share.factor())));
    Vec::from_iter([kind].into_iter().chain(space).chain(reduction)).join(", ")
}

fn reserve(plan: &Plan) -> String {
    let hosts = plan.hosts.iter().filter(|host| host.count > 0 && host.memory > Memory::ZERO);
    let reserves = hosts.map(|host| host_reserve(plan, host).value);
    let [low, high] = [reserves.clone().min(), reserves.max()]
        .map(|reserve| significant(reserve.unwrap_or_default().gib()));
    if low == high { format!("{high} GiB") } else { format!("{low} to {high} GiB") }
}
