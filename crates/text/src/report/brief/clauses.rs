//! Words a free change as the condition of a figure.

use headroom_analysis::advice::fixes::{Action, Fix};
use headroom_analysis::analysis::overview::{LargerHeadroom, Overview};
use headroom_model::model::Scheduler;
use headroom_model::settings::choices::Choice;
use headroom_model::units::count;

use super::AdviceName;
use crate::report::advice::{FixText, raised_vms};
use crate::report::words::host_counts;

/// The most hosts that a condition names.
const MAX_NAMED_HOSTS: usize = 4;

/// The larger headroom with its condition. `follows_fix` is set for a second plan. Without `advice`,
/// the caller supplies the steps and their side effects.
pub fn larger_headroom(
    overview: Overview,
    follows_fix: bool,
    advice: Option<AdviceName>,
) -> Option<String> {
    let larger = overview.larger_headroom()?;
    let condition = match larger.change() {
        Some(change) if larger.hosts().is_empty() => change_clause(change, advice),
        Some(change) => {
            format!(
                "{}, and {}",
                change_clause(change, advice),
                hosts_clause(overview, larger, advice)
            )
        }
        None => hosts_clause(overview, larger, advice),
    };
    let caution = match larger.change().zip(advice) {
        Some((change, advice))
            if change.steps.is_empty() && FixText::new(change).has_side_effects() =>
        {
            format!(" See {} first.", advice.phrase())
        }
        _ => String::new(),
    };
    let then = if follows_fix { " new VMs then" } else { "" };
    Some(format!("{}{then} fit if {condition}.{caution}", count(larger.vms().into())))
}

fn hosts_clause(overview: Overview, larger: LargerHeadroom, advice: Option<AdviceName>) -> String {
    let hosts = larger.hosts();
    if hosts.len() > MAX_NAMED_HOSTS {
        return match advice {
            Some(advice) => format!("you put them on the hosts that {} lists", advice.phrase()),
            None => "you choose their hosts".to_owned(),
        };
    }
    let labeled =
        hosts.iter().map(|(host, vms)| (overview.plan().host_label(host).to_owned(), *vms));
    format!("you put {}", host_counts(labeled, MAX_NAMED_HOSTS))
}

fn change_clause(change: &Action, advice: Option<AdviceName>) -> String {
    match (change.fixes.as_slice(), change.steps.is_empty()) {
        ([Fix::SetScheduler(mode)], true) => scheduler_clause(*mode),
        ([Fix::AutomateDrs], true) => "DRS is fully automated".to_owned(),
        ([Fix::RaisePriority(names)], true) => {
            format!("you give {} a high restart priority", raised_vms(&change.plan, names))
        }
        _ => match advice {
            Some(advice) => format!("you make the moves that {} lists", advice.phrase()),
            None => "you first move some VMs".to_owned(),
        },
    }
}

/// For example, `the HA scheduler is set to static`.
pub(super) fn scheduler_clause(mode: Scheduler) -> String {
    // The key starts with the product, and the rest is that product's own name for the mode.
    match mode.word().key.split_once('-') {
        Some(("pacemaker", strategy)) => format!("placement-strategy is set to {strategy}"),
        Some(("proxmox", name)) => format!("the HA scheduler is set to {name}"),
        _ => format!("the cluster uses {}", mode.word().phrase),
    }
}
