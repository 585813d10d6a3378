//! Describes how many more VMs of two sizes fit together.

use headroom_analysis::advice::Frontier;
use headroom_analysis::advice::frontier::Point;
use headroom_model::base::words::vms;
use headroom_model::units::count;

use super::super::FailureModel;
use super::super::blocks::{Block, Row, Table, TextSection};
use super::super::headroom::{tolerance_condition, vm_size};
use super::row_with_reason;
use crate::chart::{self, Drawing};
use crate::report::advice::method_note;
use crate::report::reason::refutation_reason;

/// Describes the combinations of two VM sizes that fit.
pub fn frontier(failure_model: FailureModel, frontier: &Frontier) -> TextSection {
    let (first_size, second_size) = (vm_size(frontier.first), vm_size(frontier.second));
    let condition = tolerance_condition(failure_model, frontier.failures);
    let (Some(only_second), Some(only_first)) = (frontier.points.first(), frontier.points.last())
    else {
        let headline = format!(
            "No VMs can be added, because the existing VMs are not proved to fit {condition}."
        );
        return TextSection::new(headline, []);
    };
    let headline = match only_first.first.max(only_second.at_most) {
        0 => format!("No more VMs of {first_size} or of {second_size} fit {condition}."),
        _ => format!(
            "In the best case, the cluster has capacity for {} of {first_size}, or {} of {second_size}, {condition}.",
            headroom_model::base::words::counted(only_first.first.into(), "more VM", "more VMs"),
            second_count(only_second),
        ),
    };
    let tooltip = |point: &Point| {
        let first_count = vms(point.first.into());
        format!("{first_count} of {first_size}, plus {} of {second_size}", second_count(point))
    };
    let chart_block = chart::frontier::frontier(frontier, tooltip).map(|drawing| {
        Block::Picture(Drawing {
            title: format!(
                "Additional VMs of {second_size} (vertical) and of {first_size} (horizontal)"
            ),
            ..drawing
        })
    });
    let headers = [&format!("VMs of {first_size}"), &*format!("Plus VMs of {second_size}")];
    let caption = format!("Combinations that fit {condition}");
    let table = Table::new(caption, headers, frontier.points.iter().map(row));
    let note = "In a range, the lower number is proved to fit, and more than the upper number cannot fit. Existing \
     VMs may have to move.";
    let rest = [Block::Table(table), method_note(note)];
    TextSection { headline, blocks: chart_block.into_iter().chain(rest).collect() }
}

/// The row for a combination, with the reason for its limit as details.
fn row(point: &Point) -> Row {
    // The search's reason applies only if the point's upper bound came from that search.
    let is_direct_bound = point.found.at_most == point.at_most;
    let headroom = &point.found;
    let reason = match &headroom.limit {
        Some(refutation) if is_direct_bound => refutation_reason(&point.base.cluster, refutation),
        None if is_direct_bound && headroom.is_by_disks => {
            "The storage has no capacity for more disks.".to_owned()
        }
        _ => match headroom.platform_limit.filter(|_| is_direct_bound) {
            Some(limit) => super::super::headroom::platform_limit(&point.base.cluster, limit),
            None => String::new(),
        },
    };
    row_with_reason(vec![count(point.first.into()), second_count(point)], "Limit", reason)
}

/// Formats how many VMs of the second size fit, as `41` or the range `38–41`.
fn second_count(point: &Point) -> String {
    let (low, high) = (point.at_least, point.at_most);
    match high - low {
        0 => count(low.into()),
        _ => format!("{}–{}", count(low.into()), count(high.into())),
    }
}
