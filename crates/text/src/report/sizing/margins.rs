//! Names the margins that given hosts exceed.

use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::sizing::{Margin, assumed_reserved_cores, exceeded_margins};
use headroom_model::base::words::{counted, list};
use headroom_model::units::{CpuRatio, significant};

/// The margins of a calculated number of hosts that these hosts exceed, as a list.
pub(super) fn exceeded_limits(overview: Overview) -> Option<String> {
    let exceeded = exceeded_margins(overview.plan(), &overview.assessment().cluster);
    let is_cpu = !matches!(exceeded.last()?, Margin::Memory(_));
    let reserve = assumed_reserved_cores(overview.plan()).filter(|_| is_cpu).map(|cores| {
        format!(", if each host keeps {} for its storage", counted(cores.into(), "core", "cores"))
    });
    let phrase = |margin| match margin {
        Margin::Memory(share) => format!("{share} of their installed memory"),
        Margin::CpuRatio(ratio) => vcpus_per_core(ratio),
        Margin::CpuLoad(share) => format!("{share} CPU load"),
    };
    Some(list(exceeded.into_iter().map(phrase), usize::MAX) + &reserve.unwrap_or_default())
}

/// For example, `4 vCPUs per core`.
pub(super) fn vcpus_per_core(ratio: CpuRatio) -> String {
    let noun = if ratio == CpuRatio::new(1) { "vCPU" } else { "vCPUs" };
    format!("{} {noun} per core", significant(ratio.thousandths() as f64 / 1000.0))
}
