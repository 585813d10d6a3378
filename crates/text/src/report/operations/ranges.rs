//! The table of input ranges behind an estimated time, shown as details.

use headroom_migration::Detection;
use headroom_model::base::words::counted;
use headroom_model::model::platform::Fact;
use headroom_model::model::{Plan, VmGroup, WorkloadProfile};
use headroom_model::settings::network::stream_range;
use headroom_model::settings::priors::{
    Prior, PriorEvidence, UncertainInput, memory_in_use_prior, prior,
};
use headroom_model::settings::ranges::Range;
use headroom_model::settings::{EffectiveNetwork, HasSettings};
use headroom_model::units::{Percent, count, duration};

use super::super::blocks::{Block, Cell, Row, Table};

/// The uncertain inputs of a maintenance window.
pub(super) fn update_inputs(plan: &Plan) -> Block {
    let mut inputs = vec![
        UncertainInput::PatchTime,
        UncertainInput::MemoryInUse,
        UncertainInput::Share,
        UncertainInput::DirtyRate,
        UncertainInput::WorkingSet,
        UncertainInput::Orchestration,
        UncertainInput::Storage,
        UncertainInput::BootTime,
    ];
    if EffectiveNetwork::from_plan(plan).compression_ratio.value > Percent::HUNDRED {
        inputs.push(UncertainInput::Compression);
    }
    table(plan, &inputs)
}

/// The uncertain inputs of an outage.
pub(super) fn outage_inputs(plan: &Plan) -> Block {
    let inputs = [
        UncertainInput::Timers,
        UncertainInput::StartUp,
        UncertainInput::BootTime,
        UncertainInput::Storage,
        UncertainInput::Application,
    ];
    table(plan, &inputs)
}

/// The uncertain inputs of the yearly downtime, in addition to those of its parts.
pub(super) fn yearly_inputs(plan: &Plan) -> Block {
    let inputs = [
        UncertainInput::Patches,
        UncertainInput::PatchTime,
        UncertainInput::Mtbf,
        UncertainInput::Repair,
    ];
    table(plan, &inputs)
}

/// A collapsible table with the range and origin of each input.
pub(in crate::report) fn table(plan: &Plan, inputs: &[UncertainInput]) -> Block {
    let rows = inputs.iter().map(|input| row(plan, *input));
    let blocks = vec![
        Block::Table(Table::new(
            "Uncertain inputs",
            ["Input", "Range (percentages of the likely value)", "Origin"],
            rows,
        )),
        Block::Note(
            "Ranges run from the 10th to the 90th percentile. Enter measured values to narrow \
             them."
                .to_owned(),
        ),
    ];
    Block::details("Input ranges", blocks)
}

/// The row for one input, whose range depends on whether the plan specifies its value.
fn row(plan: &Plan, input: UncertainInput) -> Row {
    if input == UncertainInput::Timers {
        return detection_row(plan);
    }
    let [assumed, entered] = [false, true].map(|is_entered| prior(input, is_entered));
    let (specified, total) = specified_count(plan, assumed);
    let (range, origin) = match specified {
        0 => (default_range(plan, assumed), source(assumed)),
        specified if specified == total => {
            (percent_range(entered), "specified in the plan".to_owned())
        }
        specified => (
            format!(
                "{} where specified, {} elsewhere",
                percent_range(entered),
                default_range(plan, assumed)
            ),
            format!(
                "specified for {} of {}",
                count(specified),
                counted(total, "group of VMs", "groups of VMs")
            ),
        ),
    };
    Row::from(vec![Cell::from(input.phrase()), range.into(), origin.into()])
}

/// The row for failure detection, whose range comes from the platform's timers.
fn detection_row(plan: &Plan) -> Row {
    let detection = Detection::from_plan(plan);
    let Range { low, likely, high } = detection.range();
    let high = high.map_or_else(|| "unlimited".to_owned(), duration);
    let range = if high == duration(low) {
        "exact".to_owned()
    } else {
        format!("{} to {high}, likely {}", duration(low), duration(likely))
    };
    let Fact { source, verified, .. } = detection.spread;
    let caveat = if verified { "" } else { " (not verified)" };
    // The resiliency period is the largest uncertainty.
    let origin = if detection.wait.is_default() && !detection.wait.value.is_zero() {
        detection.wait.origin.to_string()
    } else {
        format!("{source}{caveat}")
    };
    Row::from(vec![Cell::from(UncertainInput::Timers.phrase()), range.into(), origin.into()])
}

/// Returns how many VM groups specify the input, and the total number of groups. A plan-wide
/// setting counts as 0 or 1 of 1.
fn specified_count(plan: &Plan, prior: &Prior) -> (u64, u64) {
    if let Some(field) = VmGroup::fields().find(|field| field.path == prior.setting) {
        let specified = plan.vms.iter().filter(|vm| field.entered(vm).is_some());
        return (specified.count() as u64, plan.vms.len() as u64);
    }
    let field = Plan::fields().find(|field| field.path == prior.setting);
    let is_specified = field.is_some_and(|field| field.entered(plan).is_some());
    (is_specified.into(), 1)
}

/// The range of a default. Some ranges end at an absolute value observed on the platform.
fn default_range(plan: &Plan, prior: &Prior) -> String {
    let platform_maxima = plan.platform_facts().longest_fixed.value;
    let max_time = match prior.input {
        UncertainInput::MemoryInUse => {
            let [idle, filled] = [WorkloadProfile::Idle, WorkloadProfile::Cache]
                .map(|workload| percent_range(&memory_in_use_prior(workload)));
            let general = percent_range(prior);
            return format!("{general} ({idle} if idle, {filled} for databases and caches)");
        }
        UncertainInput::Share => {
            let network = EffectiveNetwork::from_plan(plan);
            let [low, high] = stream_range(plan.platform_facts(), &network);
            let link = network.link_speed.value;
            return format!("{} to {}", low.min(link), high.min(link));
        }
        UncertainInput::Orchestration => platform_maxima.setup,
        UncertainInput::Resume => platform_maxima.resume,
        _ => return percent_range(prior),
    };
    let low = (prior.least * 100.0 + 0.5) as u64;
    format!("{low}%, up to {}", duration(max_time))
}

/// Formats a prior's bounds as percentages of the likely value, such as `50–200%`.
fn percent_range(prior: &Prior) -> String {
    match [prior.least, prior.most].map(|end| (end * 100.0 + 0.5) as u64) {
        [100, 100] => "exact".to_owned(),
        [low, high] => format!("{low}–{high}%"),
    }
}

fn source(prior: &Prior) -> String {
    match prior.mark {
        PriorEvidence::Measured => format!("measured: {}", prior.source),
        PriorEvidence::Read => prior.source.to_owned(),
        PriorEvidence::Assumed => format!("{} (not verified)", prior.source),
    }
}
