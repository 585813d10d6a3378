//! Words a free change as the condition of a figure.

use headroom_analysis::advice::fixes::{Action, Fix, HeadroomGain};
use headroom_analysis::analysis::overview::{LargerHeadroom, Overview};
use headroom_model::base::words::vms;
use headroom_model::edit::typed::has_unnamed_hosts;
use headroom_model::model::Scheduler;
use headroom_model::settings::choices::Choice;
use headroom_model::units::count;

use super::AdviceName;
use crate::report::advice::{FixText, raised_vms};
use crate::report::words::host_counts;

/// The most hosts that a condition names.
const MAX_NAMED_HOSTS: usize = 4;

/// The larger headroom with its condition, in the second plan if there is one. Without `advice`,
/// the caller supplies the steps and their side effects.
pub(super) fn larger_headroom(overview: Overview, advice: Option<AdviceName>) -> Option<String> {
    let (start, overview) = match overview.second_plan() {
        Some(second) if overview.has_choices() => ("After the first fix, if", second.overview()),
        Some(second) => ("After the fix, if", second.overview()),
        None => ("If", overview),
    };
    let larger = overview.larger_headroom()?;
    let (total, on_hosts) = (larger.vms().into(), || hosts_clause(overview, larger, advice));
    let sentence = match larger.change() {
        None => format!("{start} {}, you can add {}.", on_hosts(), vms(total)),
        Some(change) if larger.hosts().is_empty() => {
            let is_bound = overview.headroom_gain().is_some_and(HeadroomGain::is_lower_bound);
            let bound = if is_bound { "at least " } else { "" };
            format!("{start} {}, you can add {bound}{}.", change_clause(change, advice), vms(total))
        }
        Some(change) => {
            let (condition, now) = (change_clause(change, advice), overview.headroom()?.vms);
            match change.headroom().filter(|alone| *alone > now) {
                Some(alone) => format!(
                    "{start} {condition}, you can add {}, or {} if {}.",
                    vms(alone.into()),
                    count(total),
                    on_hosts()
                ),
                None => {
                    format!("{start} {condition} and {}, you can add {}.", on_hosts(), vms(total))
                }
            }
        }
    };
    let caution = match larger.change().zip(advice) {
        Some((change, advice))
            if !change.moves_vms() && FixText::new(change).has_side_effects() =>
        {
            format!(" See {} for the side effects.", advice.phrase())
        }
        _ => String::new(),
    };
    Some(sentence + &caution)
}

fn hosts_clause(overview: Overview, larger: LargerHeadroom, advice: Option<AdviceName>) -> String {
    let hosts = larger.hosts();
    if has_unnamed_hosts(overview.plan()) {
        return "you plan where each new VM runs".to_owned();
    }
    if hosts.len() > MAX_NAMED_HOSTS {
        return match advice {
            Some(advice) => {
                format!("you put the new VMs on the hosts that {} lists", advice.phrase())
            }
            None => "you choose the hosts of the new VMs".to_owned(),
        };
    }
    let labeled =
        hosts.iter().map(|(host, vms)| (overview.plan().host_label(host).to_owned(), *vms));
    format!("you put {}", host_counts(labeled, MAX_NAMED_HOSTS))
}

fn change_clause(change: &Action, advice: Option<AdviceName>) -> String {
    match change.fixes().next().filter(|_| change.parts.len() == 1) {
        Some(Fix::SetScheduler(mode)) => scheduler_clause(*mode),
        Some(Fix::AutomateDrs) => "DRS is fully automated".to_owned(),
        Some(Fix::RaisePriority(names)) => {
            format!("you give {} a high restart priority", raised_vms(&change.then.plan, names))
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
