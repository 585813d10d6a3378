//! Re-exports the report text, and adds its names from earlier releases.

#[doc(hidden)]
pub use crate::base::Status;

/// Notes, tables and charts.
pub mod blocks {
    #[doc(hidden)]
    pub use crate::chart::Drawing;

    aliases! { Picture = chart::Drawing; }
}

/// Text about host load.
pub mod hosts {
    use headroom_assess::assess::{Answers, FailureOutcome};
    use headroom_model::units::significant;
    use headroom_text::chart::hosts::{HostBar, HostChart};

    /// Memory used and available, such as `312 of 384 GiB`.
    #[doc(hidden)]
    #[deprecated = "use `headroom::report::hosts::load`"]
    pub fn short_load(bar: &HostBar) -> String {
        let [used, capacity] = [bar.used, bar.room].map(|memory| significant(memory.gib()));
        format!("{used} of {capacity} GiB")
    }

    /// The caption of the chart, which already reflects the answers and the failure it was drawn for.
    #[doc(hidden)]
    #[deprecated = "use the field `drawing.caption` of `HostChart`"]
    pub fn takeaway(_: &Answers, chart: &HostChart, _: Option<&FailureOutcome>) -> String {
        chart.drawing.caption.clone()
    }
}

/// Text about each number of failures.
pub mod levels {
    #[doc(hidden)]
    pub use crate::chart::levels::Survived;

    use headroom_solver::survival::{Level, Verdict};

    /// The maximum number of hosts that can fail. Considers capacity only, not quorum or storage.
    #[doc(hidden)]
    #[deprecated = "use `headroom::assess::Answers::tolerated`"]
    pub fn tolerated(levels: &[Level]) -> Option<u32> {
        let survived = levels.iter().take_while(|level| level.verdict == Verdict::Survives);
        survived.last().map(|level| level.failures)
    }
}

/// Text about migration times.
pub mod migration {
    use headroom_assess::assess::Answers;
    use headroom_model::base::words::{verb, vms};
    use headroom_model::model::{Plan, WorkloadProfile};
    use headroom_model::settings::choices::Choice;
    use headroom_model::settings::ranges::UncertainInput;
    use headroom_model::units::duration;

    use crate::compat::migration::HostDrain;
    use crate::format::report::drain::estimate_each;

    /// The name of each host in service, with the estimated times to empty it.
    #[doc(hidden)]
    #[deprecated = "use `headroom::migration::schedule::drain_each`"]
    pub fn drains(plan: &Plan, answers: &Answers) -> Vec<(String, HostDrain)> {
        estimate_each(plan, answers)
    }

    /// A sentence about the host that takes longest to empty.
    #[doc(hidden)]
    #[deprecated = "use `headroom::report::operations::maintenance_window`"]
    pub fn drains_takeaway(drains: &[(String, HostDrain)]) -> String {
        let live = drains
            .iter()
            .filter_map(|(name, drain)| Some((drain.live?, name)))
            .max_by_key(|(live, _)| (live.stay, live.time));
        let quick = drains.iter().max_by_key(|(_, drain)| drain.quick.time);
        let (method, name, drain) = match (live, quick) {
            (Some((live, name)), _) if live.stay > 0 => {
                let (count, stay) = (vms(live.stay), verb(live.stay, "stay"));
                return format!("Live migration cannot empty {name}: {count} {stay} there.");
            }
            (Some((live, name)), _) => ("live", name, live),
            (None, Some((name, drain))) => ("quick", name, drain.quick),
            (None, None) => return "No host carries a VM.".to_owned(),
        };
        let (time, count) = (duration(drain.time), vms(drain.moved));
        format!("Emptying a host by {method} migration takes at most {time} ({name}, {count}).")
    }

    /// The name of a workload profile within a sentence.
    #[doc(hidden)]
    #[deprecated = "use `headroom::settings::choices::Choice::word`"]
    pub fn profile(profile: WorkloadProfile) -> &'static str {
        profile.word().phrase
    }

    forward! { fn unsure(input: UncertainInput) -> &'static str = settings::ranges::UncertainInput::phrase; }
}

/// Text about the moves that make a cluster safe.
pub mod moves {
    /// The column headers for [`headroom_text::report::moves::MoveRow`].
    #[doc(hidden)]
    #[deprecated = "the last column is now called Downtime"]
    pub const COLUMNS: [&str; 6] = ["Step", "VM", "From", "To", "Time", "Blackout"];
}

/// Names, counts and amounts within sentences.
pub mod words {
    #[doc(hidden)]
    pub use crate::base::words::{counted, list, vms};
}
