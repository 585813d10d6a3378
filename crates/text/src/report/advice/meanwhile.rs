//! The steps that help until new hardware arrives, each with its gain.

use headroom_analysis::advice::fixes::Fix;
use headroom_analysis::advice::meanwhile::{InterimStep, Measure, SmallerVm};
use headroom_analysis::analysis::overview::Overview;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::assess::checks::words::memory_rounded_up;
use headroom_model::base::words::{list, vms};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{Memory, count, excerpt};

use super::fix_text::{FixText, step_titles};

/// The heading of the steps.
pub const MEANWHILE: &str = "Until the hardware arrives";

/// A paragraph for each step.
pub fn meanwhile(overview: Overview) -> Vec<String> {
    overview.meanwhile().iter().map(|step| paragraph(overview, step)).collect()
}

/// The same steps in a few words each, for the first page of a report.
pub fn meanwhile_titles(overview: Overview) -> Vec<String> {
    let titles = |step: &InterimStep| {
        let title = match &step.measure {
            Measure::FreeSteps(action) => return step_titles(action),
            Measure::Prioritize => "Give the important VMs a high restart priority",
            Measure::GiveUpLowPriority(_) => "Accept that VMs of low priority may stay down",
            Measure::Shrink(_) => {
                "Check the peak use of the oversized VMs that the cluster's page names, and reduce \
                 their memory. Each of them must restart"
            }
        };
        vec![title.to_owned()]
    };
    overview.meanwhile().iter().flat_map(titles).collect()
}

fn paragraph(overview: Overview, step: &InterimStep) -> String {
    match &step.measure {
        Measure::FreeSteps(action) => {
            let steps = FixText::new(action).steps.into_iter().map(|step| step.instruction);
            let is_repaired = |kind| action.then.summary.state(kind).is_acceptable();
            let summary = overview.assessment().uncounted_summary();
            let repaired =
                summary.concerns().map(|check| check.kind).filter(|kind| is_repaired(*kind));
            let repaired = list(repaired.map(|kind| kind.word().phrase), usize::MAX);
            let enables_ha = action.fixes().any(|fix| {
                matches!(fix, Fix::EnableHa | Fix::EnableHostMonitoring | Fix::ProtectVms)
            });
            let gain = fewer_vms_down(step).unwrap_or_else(|| match repaired.as_str() {
                _ if enables_ha => "HA then restarts the VMs that fit.".to_owned(),
                "" => "The purchase needs this too.".to_owned(),
                _ => format!("That repairs the {repaired} check."),
            });
            Vec::from_iter(steps.chain([gain])).join(" ")
        }
        Measure::Prioritize => format!(
            "Give your important VMs a high restart priority, so that they restart first. {}After a \
             failure, the memory is still {} short.",
            if overview.assessment().simulator.preempts() {
                "HA may then stop other running VMs to free capacity for them. "
            } else {
                ""
            },
            amount(step.before.shortfall.unwrap_or_default())
        ),
        Measure::GiveUpLowPriority(number) => format!(
            "Accept that the {} of low priority may stay down or be stopped after a failure. {}",
            vms(*number),
            gain(step)
        ),
        Measure::Shrink(smaller) => format!(
            "Reduce the memory of {}. {} This takes a restart. Check first that the peak use fits, \
             and that no memory is ballooned or swapped.",
            list(smaller.iter().map(new_size), usize::MAX),
            gain(step)
        ),
    }
}

fn new_size(vm: &SmallerVm) -> String {
    format!(
        "{} from {} to {} (it uses {})",
        excerpt(&vm.name),
        vm.before,
        vm.after,
        amount(vm.consumed)
    )
}

fn amount(memory: Memory) -> String {
    memory_rounded_up(memory.kib() as i64)
}

fn gain(step: &InterimStep) -> String {
    match (step.after.status, step.before.shortfall, step.after.shortfall) {
        (SummaryStatus::Safe, ..) => "The cluster is then Safe.".to_owned(),
        (SummaryStatus::Tight, ..) => "The cluster is then Tight.".to_owned(),
        (_, Some(before), Some(after)) if after < before => {
            format!("The shortfall then drops from {} to {}.", amount(before), amount(after))
        }
        (_, Some(_), None) => {
            "The total memory is then enough, but that alone is no fix.".to_owned()
        }
        _ => fewer_vms_down(step)
            .unwrap_or_else(|| "No check fails then, but the result is unconfirmed.".to_owned()),
    }
}

fn fewer_vms_down(step: &InterimStep) -> Option<String> {
    let (before, after) = (step.before.vms_down as u64, step.after.vms_down as u64);
    let sentence = (after < before).then(|| {
        let (before, after) = (count(before), count(after));
        format!("The number of VMs that stay down after the worst failure then drops from {before} to {after}.")
    })?;
    // Where HA overcommits memory, every VM restarts although the memory is short.
    let remainder =
        step.after.shortfall.filter(|_| after == 0).map(|short| match step.before.shortfall {
            Some(before) if before >= short => {
                format!(" The memory is then overcommitted by {}.", amount(short))
            }
            _ => format!(
                " Because more VMs then restart, the memory is overcommitted by {}.",
                amount(short)
            ),
        });
    Some(sentence + &remainder.unwrap_or_default())
}
