//! The memory chart of a what-if.

use headroom::assess::Answers;
use headroom::cluster::VmIndex;
use headroom_analysis::capacity::load::Loads;

use crate::report::load::{Arrival, LoadChart, load_chart, scale_end};

/// The maximum number of hosts in the chart.
const MAX_BARS: usize = 12;

/// The memory of each host, with some VMs highlighted.
pub(super) fn memory_chart(
    answers: &Answers,
    highlighted: impl Iterator<Item = VmIndex>,
    arrival: Arrival,
) -> LoadChart {
    let (cluster, placement) = (&answers.cluster, answers.assumed_placement());
    let moves = highlighted
        .filter_map(|vm| Some((vm, placement.host_of(cluster.vms.get(vm.position())?.unit?))));
    let loads = Loads::after_moves(cluster, placement, moves.collect());
    let mut chart = load_chart(&loads, scale_end(&loads), arrival);
    chart.keep_most_relevant(MAX_BARS);
    chart
}
