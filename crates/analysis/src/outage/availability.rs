//! Calculates the yearly downtime and availability of a VM.
//!
//! downtime = Σ frequency × duration, over patches and failures of hosts and guests
//! ([`super::interruptions`]); failures per year = 8760 h / (MTBF + MTTR)
//!
//! In addition, more hosts are down than the cluster tolerates for P(X > k) of the year
//! ([`super::binomial_tail`]), and some VMs may be down with them. A year has 365 days; availability = 1 −
//! downtime / year, nines = −log₁₀(1 − availability).
//!
//! The ranges combine favorable and unfavorable values of the durations, the patches, MTBF and
//! repair time ([`headroom_model::settings::ranges`]).
//!
//! Invariant: the total downtime of a method is at most one year. The probability of exceeding the
//! tolerance is reported separately, and is not part of that total.

use std::time::Duration;

use super::binomial_tail::exceedance_probability;
pub use super::binomial_tail::{chance, mean_excess_share};
use super::interruptions::{Event, Interruption, VmAverages, format_likely};
pub use super::interruptions::{Method, NoEstimate};
use headroom_assess::assess::Assessment;
use headroom_assess::assess::tolerance::Tolerance;
use headroom_model::base::explain::{Explanation, Input};
use headroom_model::model::Plan;
use headroom_model::settings::EffectiveOperations;
use headroom_model::settings::ranges::{Case, Range, UncertainInput};
use headroom_model::units::{seconds, whole_hours};

use crate::outage::Timeline;

/// 365 days.
pub const YEAR: Duration = Duration::from_secs(365 * 86_400);

/// The yearly downtime of the average VM under one protection method.
#[derive(Debug, Clone, PartialEq)]
pub struct MethodYear {
    /// The protection method.
    pub method: Method,
    /// Downtime for patches of hosts and guests.
    pub planned: Range,
    /// Downtime after failures of hosts and guests.
    pub unplanned: Range,
    /// The part of both that host patches and host failures cause.
    pub cluster: Range,
    /// The part that the guest's own patches cause.
    pub guest_patches: Range,
    /// The part that the guest's own crashes cause.
    pub guest_crashes: Range,
    /// How planned and unplanned downtime are calculated.
    pub formulas: [Explanation; 2],
}

/// The yearly downtime under each protection method, and the risk of exceeding the failure
/// tolerance.
#[derive(Debug, Clone, PartialEq)]
pub struct Year {
    /// Each method with its downtime, or the reason that there is no estimate.
    pub methods: Vec<(Method, Result<MethodYear, NoEstimate>)>,
    /// The number of hosts or fault domains that fail independently.
    pub units: u32,
    /// The number of them that may be down simultaneously. `None` if the cluster is unsafe even
    /// without a failure.
    pub tolerated: Option<u32>,
    /// The probability that more than `tolerated` are down simultaneously. `None` if the MTBF is
    /// zero.
    pub beyond: Option<f64>,
    /// That probability with favorable and with unfavorable MTBF and repair time. `None` if the
    /// MTBF is zero.
    pub beyond_between: Option<(f64, f64)>,
    /// The derivation of `beyond`.
    pub formula: Explanation,
    /// The mean restart time after a host failure, over all hosts and VMs. `None` if no VM
    /// restarts.
    pub mean_restart: Option<Range>,
}

/// Estimates the plan's yearly downtime. `timelines` must cover the failure of every host.
///
/// ```
/// use headroom_analysis::outage::availability::year;
/// use headroom_analysis::outage::timelines;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// # use headroom_assess::assess::assess;
/// # use headroom::settings::Effort;
/// let assessment = assess(&plan, Effort::THOROUGH).map_err(|_| "the plan has errors")?;
/// let timelines = timelines(&plan, &assessment, Effort::THOROUGH);
/// let year = year(&plan, &assessment, &timelines);
/// // Three hosts, of which one may be down at any time.
/// assert_eq!((year.units, year.tolerated), (3, Some(1)));
/// # Ok::<(), &str>(())
/// ```
pub fn year(plan: &Plan, assessment: &Assessment, timelines: &[Timeline]) -> Year {
    year_tolerating(plan, assessment, timelines, Tolerance::new(plan, assessment).count())
}

/// Like [`year`], if the number of tolerated failures is already known.
pub(crate) fn year_tolerating(
    plan: &Plan,
    assessment: &Assessment,
    timelines: &[Timeline],
    tolerated: Option<u32>,
) -> Year {
    let means = VmAverages::new(plan, assessment, timelines);
    let methods = [Method::Alone, Method::Quick, Method::Live, Method::Guests];
    let units = assessment.cluster.failure_units.len() as u32;

    let operations = means.operations;
    let probability_in = |case: &Case| match tolerated {
        Some(tolerated) => {
            let mtbf = case.number(UncertainInput::Mtbf, operations.host_mtbf_hours);
            let repair = case.number(UncertainInput::Repair, operations.repair_hours);
            exceedance_probability(units, tolerated, mtbf, repair)
        }
        None => Some(1.0),
    };
    let has_mtbf = operations.host_mtbf_hours.value > 0;
    let exceedance = probability_in(&Case::LIKELY);
    let exceedance_range = probability_in(&Case::good()).zip(probability_in(&Case::bad()));
    Year {
        methods: methods.map(|method| (method, method_year(&means, method))).to_vec(),
        units,
        tolerated,
        beyond: exceedance.filter(|_| has_mtbf),
        beyond_between: exceedance_range.filter(|_| has_mtbf),
        formula: explain_exceedance(units, tolerated, exceedance, &operations),
        mean_restart: means.restart,
    }
}

impl MethodYear {
    /// The sum of planned and unplanned downtime, capped at one year.
    pub fn downtime(&self) -> Range {
        let total = self.planned.plus(self.unplanned);
        Range::around(
            total.likely.min(YEAR),
            total.low.min(YEAR),
            total.high.map(|high| high.min(YEAR)),
        )
    }
}

/// Converts yearly downtime to an availability between 0 and 1.
pub fn availability(downtime: Duration) -> f64 {
    (1.0 - downtime.as_secs_f64() / YEAR.as_secs_f64()).max(0.0)
}

/// Converts yearly downtime to a number of nines (3 for 99.9%). `None` if the downtime is zero.
pub fn nines(downtime: Duration) -> Option<f64> {
    let unavailability = downtime.as_secs_f64() / YEAR.as_secs_f64();
    (unavailability > 0.0).then(|| (-libm::log10(unavailability.min(1.0))).max(0.0))
}

/// Sums the interruptions under one method, and explains the planned and unplanned totals.
fn method_year(means: &VmAverages, method: Method) -> Result<MethodYear, NoEstimate> {
    let [planned, unplanned] = means.interruptions(method)?;
    let downtime_from = |is_included: fn(Event) -> bool| {
        let interruptions = planned.iter().chain(&unplanned);
        yearly_downtime(means, interruptions.filter(|interruption| is_included(interruption.event)))
    };
    let cluster =
        downtime_from(|event| matches!(event, Event::HostPatch | Event::HostFailure { .. }));
    let guest_patches = downtime_from(|event| event == Event::GuestPatch);
    let guest_crashes = downtime_from(|event| event == Event::GuestCrash);
    let source = "Headroom's definition: events per year × downtime per event";
    let explained =
        [("Planned downtime per year", planned), ("Unplanned downtime per year", unplanned)].map(
            |(title, interruptions)| {
                let time = yearly_downtime(means, interruptions.iter());
                let formulas: Vec<&str> =
                    interruptions.iter().map(|interruption| interruption.formula).collect();
                let inputs = interruptions.iter().flat_map(|interruption| {
                    let mut inputs = means.explain_frequency(interruption.event);
                    inputs.extend(interruption.inputs.clone());
                    inputs
                });
                let explanation = Explanation {
                    title: title.to_owned(),
                    result: format_likely(time),
                    formula: formulas.join(" + "),
                    inputs: inputs.collect(),
                    source: source.to_owned(),
                };
                (time, explanation)
            },
        );
    let [(planned, planned_formula), (unplanned, unplanned_formula)] = explained;
    Ok(MethodYear {
        method,
        planned,
        unplanned,
        cluster,
        guest_patches,
        guest_crashes,
        formulas: [planned_formula, unplanned_formula],
    })
}

/// Sums frequency × duration over the interruptions.
fn yearly_downtime<'a>(
    means: &VmAverages,
    interruptions: impl Iterator<Item = &'a Interruption>,
) -> Range {
    let downtimes = interruptions.map(|interruption| {
        let year = interruption.time.map(|case, per_event| {
            total_downtime(means.frequency(interruption.event, case), per_event)
        });
        Range::around(year.likely, year.low, year.high)
    });
    downtimes.fold(Range::exact(Duration::ZERO), Range::plus)
}

/// The downtime of `count` events, capped at one year.
pub(super) fn total_downtime(count: f64, per_event: Duration) -> Duration {
    seconds(count * per_event.as_secs_f64()).min(YEAR)
}

/// Explains the probability that more hosts are down than the cluster tolerates.
fn explain_exceedance(
    units: u32,
    tolerated: Option<u32>,
    exceedance: Option<f64>,
    operations: &EffectiveOperations,
) -> Explanation {
    let (mtbf, mttr) = (operations.host_mtbf_hours, operations.repair_hours);
    let tolerated = tolerated.map_or("none".to_owned(), |count| count.to_string());
    Explanation {
        title: "Probability that more hosts are down simultaneously than the cluster tolerates"
            .to_owned(),
        result: exceedance.map_or("unknown".to_owned(), chance),
        formula: "Σ C(n, i) · uⁱ · (1 − u)ⁿ⁻ⁱ for i > k, u = repair / (MTBF + repair)".to_owned(),
        inputs: vec![
            Input::new("n", units, "hosts or fault domains in service"),
            Input::new("k", tolerated, "failures that are proved to be tolerated"),
            mtbf.map(whole_hours).input("MTBF"),
            mttr.map(whole_hours).input("repair"),
        ],
        source: "binomial distribution; hosts fail independently of one another, and a fault \
                 domain as often as a host"
            .to_owned(),
    }
}
