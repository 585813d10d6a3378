//! The sentences that an answer for given hosts adds to the overview.

use headroom_analysis::advice::fixes::Action;
use headroom_analysis::advice::fixes::Fix;
use headroom_analysis::analysis::overview::{Needs, Overview, SmallestPurchase};
use headroom_analysis::sizing::{Conversion, Fit, storage_name};
use headroom_assess::assess::checks::cpu::MAX_VCPUS_PER_CORE;
use headroom_assess::assess::checks::words::memory_rounded_up;
use headroom_model::base::words::{capitalized, list, vms};
use headroom_model::model::Plan;
use headroom_model::settings::choices::Choice;
use headroom_model::settings::processors::first_vendor_mismatch;
use headroom_model::units::{Memory, count};

use super::super::setup;
use crate::report::advice::fix_summary::purchase_grounds;
use crate::report::advice::{FixText, describe_purchase, staying_down};
use crate::report::brief::{Brief, host_sentences};
use crate::report::quorum::PURCHASE_NEEDS_WITNESS;
use crate::report::sizing::margins::exceeded_limits;
use crate::report::sizing::space;

/// The free steps, and the smallest purchase after them.
pub(in crate::report::sizing) fn purchase(fit: &Fit, overview: Overview) -> Option<String> {
    let steps = overview.steps_before_purchase();
    let mut sentences = Vec::from_iter(
        overview
            .smallest_purchase()
            .map(|bought| hardware(bought, overview.plan(), steps.is_some())),
    );
    if overview.smallest_purchase().is_some_and(SmallestPurchase::needs_witness) {
        sentences.push(PURCHASE_NEEDS_WITNESS.to_owned());
    }
    sentences.extend(overview.smallest_purchase().and_then(cpu_condition));
    if let Some(bought) = overview.smallest_purchase() {
        sentences.extend(purchase_grounds(
            bought.grounds(),
            steps.map_or(overview.assessment(), |steps| &steps.then.assessment),
        ));
    }
    if overview.lacks_disk_space() && overview.second_plan().is_none() {
        sentences.push(match fit.raw_per_host() {
            Some(raw) => format!("Give each of these hosts {raw} of raw space."),
            None => match space::shortfall(overview) {
                Some(missing) => format!("Add at least {missing} of usable disk space."),
                None => "Add disk space.".to_owned(),
            },
        });
    }
    sentences.first()?;
    sentences.splice(0..0, steps.map(|steps| FixText::new(steps).paragraph()));
    Some(sentences.join(" "))
}

fn hardware(purchase: &SmallestPurchase, plan: &Plan, follows_steps: bool) -> String {
    let host_needs = purchase.host_needs();
    let describe = |(fix, needs): &(Fix, Needs)| {
        let (memory, hosts) = fix.added_memory()?;
        Some(upgrade(memory, hosts) + &needs_clause(needs))
    };
    let memory = purchase.advised_upgrade().and_then(describe);
    // The given hosts may be a quote, so the number alone could be read as the whole order.
    let hosts = purchase.host_purchase().map(|hosts| {
        let total = count(plan.host_count() + hosts.hosts());
        format!(
            "buy {} ({total} hosts in total){}",
            describe_purchase(hosts),
            needs_clause(host_needs)
        )
    });
    let options = Vec::from_iter(memory.into_iter().chain(hosts)).join(", or ");
    let options = if follows_steps { format!("Then {options}") } else { capitalized(&options) };
    let advised = purchase.advised_upgrade().into_iter().map(|(_, needs)| needs);
    let mut accepted = advised.chain([host_needs]).flat_map(|needs| &needs.fixes);
    let accepted = accepted.find_map(|fix| match fix {
        Fix::LeaveDown { vms, .. } => Some(staying_down(vms)),
        _ => None,
    });
    Vec::from_iter([format!("{options}.")].into_iter().chain(accepted)).join(" ")
}

fn upgrade(memory: Memory, hosts: Option<&[String]>) -> String {
    match hosts {
        None => format!("add {memory} to each host"),
        Some([host]) => format!("add {memory} to {host}"),
        Some(hosts) => format!("add {memory} to each of {}", list(hosts, usize::MAX)),
    }
}

fn needs_clause(needs: &Needs) -> String {
    let named = Vec::from_iter(needs.fixes.iter().filter_map(|fix| match fix {
        Fix::SetScheduler(mode) => Some(mode.word().phrase.to_owned()),
        Fix::RaisePriority(names) => {
            Some(format!("a high restart priority for {}", vms(names.len() as u64)))
        }
        Fix::AutomateDrs => Some("fully automated DRS".to_owned()),
        Fix::InstallPreferences(_) => Some("restart preferences".to_owned()),
        _ => None,
    }));
    let has_others = named.len() < needs.fixes.iter().filter(|fix| !fix.is_condition()).count();
    let others = has_others.then(|| "further changes that cost nothing".to_owned());
    let moves = needs.moves.then(|| "a planned placement".to_owned());
    let all = list(moves.into_iter().chain(named).chain(others), usize::MAX);
    if all.is_empty() { all } else { format!(", which needs {all}") }
}

/// Says which alternatives stay above the assumed vCPU-to-core ratio.
fn cpu_condition(purchase: &SmallestPurchase) -> Option<String> {
    let subject = match (purchase.memory_assumes_enough_cpu(), purchase.hosts_assume_enough_cpu()) {
        (false, false) => return None,
        (true, false) if purchase.hosts().is_some() => "More memory",
        _ => "That",
    };
    Some(format!(
        "{subject} still leaves over {MAX_VCPUS_PER_CORE} vCPUs per core, so check that the hosts can carry your peak CPU load."
    ))
}

/// The moves in a running cluster, or the VMs of each host if an even spread does not pass.
pub(super) fn placement(fit: &Fit, overview: Overview, brief: &Brief) -> Option<String> {
    let is_known = overview.assessment().is_placement_known();
    let Some(second) = overview.second_plan().filter(|second| second.fix().moves_vms()) else {
        let stays = fit.keeps_running() && is_known;
        return stays.then(|| "The VMs on these hosts stay where they are.".to_owned());
    };
    if is_known {
        return Some(brief.placement.text());
    }
    Some(host_sentences(second.overview().plan(), second.overview().assessment()).join(" "))
}

/// The margins for new hosts that these hosts exceed.
pub(super) fn margin(overview: Overview) -> Option<String> {
    let limits = exceeded_limits(overview)?;
    Some(format!(
        "After the failures, these hosts exceed {limits}. A number of hosts that Headroom recommends would stay within that margin."
    ))
}

/// The scheduler, the witness and the storage of a new installation.
pub(super) fn setup(fit: &Fit, overview: Overview, fix: Option<&Action>) -> Option<String> {
    let (plan, assessment) =
        (fit.plan(), fix.map_or(overview.assessment(), |fix| &fix.then.assessment));
    if fit.keeps_running() || plan.host_count() < 2 {
        return None;
    }
    // A free fix may select another mode.
    let fixed = overview.second_plan().map_or(plan, |second| second.overview().plan());
    let scheduler = fixed.policy.scheduler.map(|mode| mode.word().phrase.to_owned());
    let kind = plan.storage_kind();
    let storage = match (plan.storage.protection.filter(|_| kind.is_on_hosts()), fit.disk_space()) {
        (Some(protection), _) => {
            format!("{} with {}", storage_name(kind), protection.word().phrase)
        }
        (None, Some(disks)) => format!("shared storage for {disks} of virtual disks"),
        (None, None) => "shared storage".to_owned(),
    };
    let rooms = setup::rooms(plan, assessment);
    let witness = setup::witness(plan, assessment).filter(|_| rooms.is_none()).map(str::to_owned);
    let parts = [Some(storage), witness, setup::monitors(plan, assessment), scheduler];
    let rooms = rooms.map_or(String::new(), |sentences| format!(" {sentences}"));
    let lacks_size = fit.buys_storage() && !kind.is_on_hosts() && fit.disk_space().is_none();
    let purchase = if lacks_size { " You must buy that shared storage." } else { "" };
    Some(format!("Use {}.{purchase}{rooms}", list(parts.into_iter().flatten(), usize::MAX)))
}

pub(super) fn mixed_vendors(plan: &Plan) -> Option<String> {
    first_vendor_mismatch(plan)?;
    Some(
        "The hosts have Intel and AMD CPUs. VMs cannot migrate live between the two kinds."
            .to_owned(),
    )
}

/// Whether the hosts can be reinstalled one at a time.
pub(super) fn conversion(fit: &Fit) -> Option<String> {
    let conversion = fit.conversion()?;
    let is_partial = fit.adds_vms() && conversion != Conversion::NeedsStorage;
    let scope =
        if is_partial { " This counts only the VMs that these hosts run today." } else { "" };
    Some(conversion_result(conversion) + scope)
}

fn conversion_result(conversion: Conversion) -> String {
    match conversion {
        Conversion::Short { missing, is_on_present_platform } => format!(
            "To reinstall the largest host, its VMs must move, but they do not fit on the others{}. \
             Borrow a host, or stop {} of VMs.",
            if is_on_present_platform { " on the present platform" } else { "" },
            memory_rounded_up(missing.kib() as i64)
        ),
        Conversion::OnNewHosts => {
            "Install the new hosts first, and move VMs to them. You can then reinstall the \
             present hosts one at a time."
                .to_owned()
        }
        _ if conversion.keeps_spares() => {
            "There is enough memory to convert one host at a time, and to survive a host failure \
             meanwhile. The old or the new cluster needs a witness while it has only two hosts."
                .to_owned()
        }
        Conversion::SpareHosts(_) => {
            "There is enough memory to convert one host at a time, but not to survive a host \
             failure meanwhile."
                .to_owned()
        }
        _ => "Because the disks are stored on the hosts, you need temporary storage during the \
              conversion. Headroom has not checked the conversion."
            .to_owned(),
    }
}
