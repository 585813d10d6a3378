//! Estimates the migration times of one VM without a cluster, using the functions of `assess`.

mod links;
mod request;

use headroom_model::base::problem::Problem;
use headroom_model::model::{VmGroup, WorkloadProfile};
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::BitRate;

use crate::basis::Basis;
use crate::convergence::{self, Change};
use crate::disks::DiskCopy;
use crate::narrowing::{self, Narrowing};
use crate::ranges::{self, Downtime, LiveSampler, MigrationRanges, RangeSampler, UncertainInput};
use crate::speedup::{Improvement, Speedups};
use crate::times::vm_times;
use crate::{Environment, VmInputs, VmTimes};

pub use links::{LinkResult, RequiredLink};
pub use request::EstimateRequest;

/// The migration times of one VM.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub struct Estimate {
    /// The input. If it asks for a link speed and specifies none, it has the required one.
    pub request: EstimateRequest,
    /// Whether the link speed of `request` is that result, and was not entered.
    pub is_at_required_link: bool,
    /// The evidence behind the live migration times.
    pub basis: Basis,
    /// The result for the requested workload, or else for a typical one.
    pub main: Scenario,
    /// The results for an idle and a busy guest, if no workload was requested.
    pub idle_and_busy: Option<[Scenario; 2]>,
}

/// The migration times for one workload.
#[derive(Debug, Clone, PartialEq)]
pub struct Scenario {
    /// The VM as a plan would contain it.
    pub vm: VmGroup,
    /// Its inputs, with the defaults applied.
    pub inputs: VmInputs,
    /// The copy of its disks, if one is needed.
    pub disk_copy: Option<DiskCopy>,
    /// The likely times, and how the live migration ends.
    pub times: VmTimes,
    /// The ranges of those times.
    pub ranges: Downtime,
    /// The ranges of the live migration in the cases in which it finishes.
    pub finishing: Option<MigrationRanges>,
    /// The input that widens the range of the total time most.
    pub matters_most: Option<UncertainInput>,
    /// The measurement that would narrow that range most.
    pub narrowing: Option<Narrowing>,
    /// Changes that would each make the live migration converge. Empty if it does.
    pub helps: Vec<Change>,
    /// The live migration at other link speeds.
    pub links: Vec<LinkResult>,
    /// The link speed that meets the requested limits, if there are any.
    pub required_link: Option<RequiredLink>,
}

/// Estimates downtime and total time for live migration, quick migration and a host failure.
///
/// ```
/// use headroom::units::BitRate;
/// use headroom::{EstimateRequest, Memory};
///
/// let mut request = EstimateRequest::new(Memory::from_gib(64));
/// request.link_speed = Some(BitRate::from_gigabits(10));
/// let estimate = headroom::estimate(&request)?;
/// let live = estimate.main.ranges.live.expect("the migration converges");
/// assert!(live.downtime.likely.as_secs() < 1);
/// println!("{}", headroom::format::estimate::to_text(&estimate));
/// # Ok::<(), headroom::Problem>(())
/// ```
///
/// # Errors
///
/// Fails with `E1090` if a value is zero, too large, or contradicts another.
pub fn estimate(request: &EstimateRequest) -> Result<Estimate, Problem> {
    request.validate()?;
    let workload = request.workload.unwrap_or_default();
    let mut main = Scenario::new(request, workload);
    let required = main.required_link.and_then(|required| required.likely);
    let required = required.filter(|_| request.link_speed.is_none());
    let request = &required.map_or(*request, |speed| request.with_link_speed(speed));
    if required.is_some() {
        let (links, required_link) = (main.links, main.required_link);
        main = Scenario { links, required_link, ..Scenario::in_plan(&request.plan(), main.vm) };
    }
    let scenario = |workload| Scenario::new(request, workload);
    let extremes = [WorkloadProfile::Idle, WorkloadProfile::DatabaseWrite];
    Ok(Estimate {
        request: *request,
        basis: Basis::new(&Environment::from_plan(&request.plan())),
        is_at_required_link: required.is_some(),
        main,
        idle_and_busy: request.workload.is_none().then(|| extremes.map(scenario)),
    })
}

impl Estimate {
    /// What limits a scenario's live migration, and what would shorten it.
    pub fn speedups(&self, scenario: &Scenario) -> Option<Speedups> {
        let request = &self.request;
        Speedups::with_trials(&request.plan(), &scenario.vm, &|improvement| match improvement {
            Improvement::Link(speed) => request.with_link_speed(speed).plan(),
            Improvement::Transport(option) => request.with_transport(option).plan(),
        })
    }

    /// If no link speed meets the requested limits, another transport and the speed that suffices with it.
    pub fn required_transport(&self, scenario: &Scenario) -> Option<(TransportOption, BitRate)> {
        if scenario.required_link?.likely.is_some() {
            return None;
        }
        links::required_transport(&self.request, &scenario.vm)
    }

    /// All scenarios, from the lightest workload to the heaviest.
    pub fn scenarios(&self) -> Vec<&Scenario> {
        match &self.idle_and_busy {
            Some([idle, busy]) => vec![idle, &self.main, busy],
            None => vec![&self.main],
        }
    }
}

impl Scenario {
    fn new(request: &EstimateRequest, workload: WorkloadProfile) -> Scenario {
        let (plan, vm) = (request.plan(), request.vm(workload));
        let links = links::compare(request, &vm);
        Scenario {
            required_link: links::required(request, &vm, &links),
            links,
            ..Scenario::in_plan(&plan, vm)
        }
    }

    /// The times of a VM with a plan's settings, without the comparison of links.
    pub fn in_plan(plan: &headroom_model::model::Plan, vm: VmGroup) -> Scenario {
        let (environment, inputs) =
            (Environment::from_plan(plan), VmInputs::from_group(&vm, plan.platform));
        Scenario {
            inputs,
            disk_copy: environment.disk_copy(&inputs, 1),
            times: vm_times(&environment, &inputs),
            ranges: RangeSampler::from_plan(plan).downtime(&vm),
            finishing: LiveSampler::new(&environment).finishing_ranges(&vm),
            matters_most: ranges::most_influential_input(&environment, &vm),
            narrowing: narrowing::best(&environment, &vm),
            helps: convergence::changes(&environment, &inputs),
            required_link: None,
            links: Vec::new(),
            vm,
        }
    }
}
