//! The result of the migration calculator, built on [`headroom_migration::estimate::estimate`].

use super::slowest_vm;
use headroom_analysis::advice::link_speeds::{SpeedEstimate, compare_link_speeds};
use headroom_analysis::analysis::migration_answer::MigrationAnswer;
use headroom_migration::basis::Basis;
use headroom_migration::estimate::Scenario;
use headroom_migration::{Environment, Outcome, StaysDown, VmTimes, goodput};
use headroom_model::base::Status;
use headroom_model::model::Plan;
use headroom_model::settings::EffectivePolicy;
use headroom_model::settings::choices::Choice;
use headroom_model::units::{Memory, count, significant};
use headroom_solver::cluster::sizing::memory_breakdown;
use headroom_text::report::migration::link_speeds::ethernet_label;
use headroom_text::report::migration::memory_share::MemoryShare;
use headroom_text::report::migration::{evidence, impact, link_speeds, range_ends, rounded_time};
use serde::{Deserialize, Serialize};

use super::bars::{TimeBar, TimeChart};
use super::inputs::{InputErrors, InputTexts};
use super::{
    FAILURE, LIVE, ResultCard, UNKNOWN, quick_migration_text, rounded_memory, saved_move_name,
    total_figure,
};

/// Everything that the calculator shows for valid inputs.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Calculation {
    /// The main inputs in one line, for screens that show the results above them.
    pub subject: String,
    /// The pause and the total time, and what survives them.
    pub effect: [String; 2],
    /// Live migration, quick migration and host failure.
    pub cards: Vec<ResultCard>,
    pub chart: TimeChart,
    /// Whether a faster link helps.
    pub takeaway: String,
    /// Why each method has its downtime.
    pub causes: Vec<String>,
    /// Other changes that would each make the live migration converge.
    pub remedies: Vec<String>,
    /// The evidence behind the live migration times, and the input to measure next.
    pub evidence: Vec<String>,
    /// The effective value of each assumption.
    pub assumptions: Vec<(String, String)>,
    /// A plan with only this VM, used to explain the calculation step by step.
    pub plan: Plan,
    /// The position of the VM in that plan.
    pub vm_position: usize,
}

/// Estimates the times for these inputs, or reports the invalid ones.
///
/// With a `cluster` and the times of its VMs, the texts modify its slowest VM.
pub fn calculate(
    texts: &InputTexts,
    cluster: Option<(&Plan, &[VmTimes])>,
) -> Result<Calculation, InputErrors> {
    let values = texts.parse()?;
    let base = cluster.and_then(|(plan, times)| {
        Some((plan, slowest_vm::position(plan, &MigrationAnswer::new(plan, times))?))
    });
    let (mut estimates, position) = compare_link_speeds(&values.request, values.boot_seconds, base)
        .map_err(|problem| vec![("link".to_owned(), problem.cause)])?;
    if let Some(((plan, times), (_, vm))) = cluster.zip(base) {
        let unplanned = &mut estimates[position].scenario.times.unplanned;
        if plan.vms[vm].memory.assigned() == values.request.memory {
            // Only the assessment shows whether the VM has a host to restart on.
            *unplanned = times[vm].unplanned.and(*unplanned);
        } else if hosts_large_enough(plan, values.request.memory) < 2 {
            *unplanned = Err(StaysDown::NoRoom);
        }
    }

    let selected = &estimates[position];
    Ok(Calculation {
        subject: subject(selected),
        effect: effect(selected),
        cards: cards(selected),
        chart: chart(&estimates, selected),
        takeaway: link_speeds::takeaway(&estimates, selected),
        causes: link_speeds::downtime_causes(&estimates, selected),
        remedies: link_speeds::remedies(selected),
        evidence: evidence_notes(selected),
        assumptions: assumptions(selected),
        plan: selected.plan.clone(),
        vm_position: base.map_or(0, |(_, vm)| vm),
    })
}

/// The number of hosts that could run a VM of this size if they were empty.
fn hosts_large_enough(plan: &Plan, memory: Memory) -> u32 {
    let policy = EffectivePolicy::from_plan(plan);
    let hosts =
        plan.hosts.iter().filter(|host| memory_breakdown(plan, &policy, host).usable >= memory);
    hosts.map(|host| host.count).sum()
}

fn effect(selected: &SpeedEstimate) -> [String; 2] {
    let [times, impact] = impact::effect(&selected.plan, &selected.scenario);
    if selected.scenario.finishing.is_none() {
        return [times, impact];
    }
    let share = MemoryShare::new(&selected.scenario.vm, selected.plan.platform);
    [times, format!("{} {impact}", share.sentence())]
}

fn subject(selected: &SpeedEstimate) -> String {
    let Scenario { inputs, vm, .. } = &selected.scenario;
    let links = Environment::from_plan(&selected.plan).network.links.value;
    let workload = vm.workload.profile.word().phrase;
    format!(
        "{} VM, {workload} workload, {links} × {}",
        inputs.assigned,
        ethernet_label(selected.speed)
    )
}

/// The three result cards. The migration method with the shorter downtime is highlighted.
fn cards(selected: &SpeedEstimate) -> Vec<ResultCard> {
    let (mut live, mut quick) = (live_card(selected), quick_card(selected));
    match (selected.live_times(), selected.quick_time()) {
        (Some((_, downtime)), Some(quick_time)) if quick_time < downtime => {
            quick.is_highlighted = true
        }
        (Some(_), _) => live.is_highlighted = true,
        (None, quick_time) => quick.is_highlighted = quick_time.is_some(),
    }
    let failure = match selected.scenario.times.unplanned {
        Ok(_) => {
            let text = "The VM boots on another host. Unsaved work is lost.";
            ResultCard::timed(FAILURE, &selected.scenario.ranges.outage, "down", text)
        }
        Err(StaysDown::NoRoom) => {
            ResultCard::untimed(FAILURE, "Stays down", "No other host can run it.")
        }
        Err(_) if !selected.has_local_disks() => ResultCard::untimed(
            FAILURE,
            "May stay down",
            "It is not protected, or no host can restart it.",
        ),
        Err(_) => {
            let text = "Its local disks are unavailable until the host is repaired.";
            ResultCard::untimed(FAILURE, "Stays down", text)
        }
    };
    vec![live, quick, failure]
}

fn live_card(selected: &SpeedEstimate) -> ResultCard {
    let platform = selected.plan.platform_facts();
    let Some(outcome) = selected.live_outcome() else {
        let text = if selected.scenario.vm.host_bound {
            "The VM is bound to its host.".to_owned()
        } else if platform.live_migration.value {
            format!("{} moves local disks only while the VM is stopped.", platform.name)
        } else {
            format!("{} has no live migration.", platform.name)
        };
        return ResultCard::untimed(LIVE, "Not available", text);
    };
    let Some(ranges) = selected.scenario.finishing else {
        let text = "The VM writes faster than it is copied. It stays on its host, and the \
                        migration runs until it is aborted.";
        return ResultCard {
            warning: Some((Status::Broken, "Fails".to_owned())),
            ..ResultCard::untimed(LIVE, "Does not converge", text)
        };
    };
    let (warning, explanation) = match outcome {
        Outcome::Slowed { speed, .. } => (
            Some("Throttled"),
            format!("It finishes only because the VM is slowed to {speed} of its speed."),
        ),
        Outcome::Forced { .. } => (
            Some("Forced"),
            "It does not converge, so the platform pauses the VM for longer.".to_owned(),
        ),

        _ => (None, "The VM keeps running while it is copied.".to_owned()),
    };
    let card = if selected.scenario.vm.has_virtual_gpu() {
        ResultCard {
            unit: "downtime".to_owned(),
            ..ResultCard::untimed(LIVE, UNKNOWN, explanation)
        }
    } else {
        ResultCard::timed(LIVE, &ranges.downtime, "down", explanation)
    };
    ResultCard {
        warning: warning.map(|label| (Status::Tight, label.to_owned())),
        second: total_figure(ranges.total.likely),
        range: range_ends(&ranges.total).map_or(String::new(), |total| match &*card.range {
            "" => format!("Likely {total} in total"),
            downtime => format!("{downtime} down, {total} in total"),
        }),
        ..card
    }
}

fn quick_card(selected: &SpeedEstimate) -> ResultCard {
    let (title, text) = (saved_move_name(&selected.plan), quick_migration_text(&selected.plan));
    match &selected.scenario.ranges.quick {
        Some(range) => ResultCard::timed(title, range, "down", text),
        None => ResultCard::untimed(title, "Not possible", "The VM's state cannot be copied."),
    }
}

fn evidence_notes(selected: &SpeedEstimate) -> Vec<String> {
    let environment = Environment::from_plan(&selected.plan);
    let basis = selected.live_outcome().map(|_| evidence::basis(Basis::new(&environment)));
    let narrowing = selected.scenario.narrowing.map(|narrowing| {
        format!(
            "The main uncertainty is the {}, so enter it. {}",
            evidence::name(narrowing.input),
            evidence::effect_and_method(environment.platform.move_tool, &narrowing)
        )
    });
    basis.into_iter().chain(narrowing).collect()
}

fn assumptions(selected: &SpeedEstimate) -> Vec<(String, String)> {
    let Environment { network, storage, .. } = Environment::from_plan(&selected.plan);
    let Scenario { inputs, vm, .. } = &selected.scenario;
    let disk = vm
        .disk
        .filter(|_| vm.local_disks)
        .map_or("None (shared)".to_owned(), |disk| disk.to_string());
    let wire_rate = goodput::alone(&network).bytes_per_second() as f64
        / network.compression_ratio.value.factor();
    let values = [
        ("links", count(network.links.value.into())),
        ("in-use", rounded_memory(inputs.in_use)),
        ("storage", format_megabytes_per_second(storage.write.value.bytes_per_second())),
        ("boot", rounded_time(inputs.boot)),
        ("disk", disk),
        ("dirty-rate", format_megabytes_per_second(inputs.writer.rate.bytes_per_second())),
        ("streams", count(network.streams.value.into())),
        ("working-set", rounded_memory(inputs.writer.working_set)),
        ("throughput", format_megabytes_per_second(wire_rate as u64)),
        ("setup", rounded_time(network.setup.value)),
    ];
    values.map(|(key, value)| (key.to_owned(), value)).into()
}

/// Charts live migration at each link speed, followed by quick migration and host failure.
fn chart(estimates: &[SpeedEstimate], selected: &SpeedEstimate) -> TimeChart {
    let mut bars = Vec::new();
    let mut previous_times = None;
    for at_speed in estimates {
        let Some(outcome) = at_speed.live_outcome() else {
            continue;
        };
        let mut bar = TimeBar::live(format!("Live, {}", ethernet_label(at_speed.speed)), &outcome);
        bar.is_selected = at_speed.speed == selected.speed;
        if at_speed.scenario.vm.has_virtual_gpu() {
            UNKNOWN.clone_into(&mut bar.downtime);
        }
        if bar.note.is_empty() && previous_times == at_speed.live_times() {
            bar.note = format!("No gain: {}", link_speeds::bottleneck(at_speed));
        }
        previous_times = at_speed.live_times();
        bars.push(bar);
    }
    let note = if selected.has_local_disks() {
        format!("Includes the disk copy at {}", ethernet_label(selected.speed))
    } else {
        "Set by storage speed, not by the link".to_owned()
    };
    let name = saved_move_name(&selected.plan).to_owned();
    bars.extend(selected.quick_time().map(|time| TimeBar::offline(name, &note, time)));
    let outage = selected.scenario.times.unplanned.ok().map(|outage| {
        let note = format!(
            "Detect {}, start {}, boot {}",
            rounded_time(outage.detection),
            rounded_time(outage.start_up),
            rounded_time(outage.boot)
        );
        TimeBar::offline(FAILURE.to_owned(), &note, outage.total())
    });
    bars.extend(outage);
    TimeChart::new(bars)
}

/// Formats a rate in MB/s, the default unit of the rate inputs.
fn format_megabytes_per_second(bytes_per_second: u64) -> String {
    format!("{} MB/s", significant(bytes_per_second as f64 / 1e6))
}

#[cfg(test)]
mod tests {
    use headroom_migration::estimate::{EstimateRequest, estimate};
    use headroom_migration::migration_times;
    use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup, WorkloadProfile};
    use headroom_model::units::Memory;
    use headroom_text::report::migration::rounded_time;

    use super::{Calculation, InputTexts, calculate};

    fn calculate_query(platform: PlatformId, query: &str) -> Calculation {
        let params = query.split('&').filter_map(|part| part.split_once('='));
        let params: Vec<_> = params.map(|(name, value)| (name.into(), value.into())).collect();
        calculate(&InputTexts::from_params(&params, platform), None).expect("valid inputs")
    }

    #[test]
    fn times_equal_the_estimate_on_every_platform() {
        for platform in PlatformId::all() {
            let mut request = EstimateRequest::new(Memory::from_gib(64));
            request.platform = Some(platform);
            request.workload = Some(WorkloadProfile::DatabaseWrite);
            let ranges = estimate(&request).expect("an estimate").main.ranges;
            let ranges = [ranges.live.map(|live| live.downtime), ranges.quick, Some(ranges.outage)];
            // An explicit boot time equal to the default must give the same times after
            // recalculation.
            for boot in ["", "180"] {
                let query = format!("memory=64&workload=database-write&boot={boot}");
                for (card, range) in calculate_query(platform, &query).cards.iter().zip(ranges) {
                    let shown = (!card.unit.is_empty()).then(|| card.value.clone());
                    assert_eq!(
                        shown,
                        range.map(|range| rounded_time(range.likely)),
                        "{platform:?}"
                    );
                }
            }
        }
    }

    #[test]
    fn a_vm_restarts_only_if_two_hosts_are_large_enough() {
        let mut plan = Plan::empty("", PlatformId::Vsphere8);
        plan.hosts.push(HostGroup { count: 2, ..HostGroup::new("esx", Memory::from_gib(192), 16) });
        plan.hosts.push(HostGroup::new("large", Memory::from_gib(384), 16));
        plan.vms.push(VmGroup::new("vm", Memory::from_gib(16), 2));
        let times = migration_times(&plan);
        for (gib, restarts) in [("128", true), ("192", false), ("768", false)] {
            let texts = InputTexts::from_params(&[("memory".into(), gib.into())], plan.platform);
            let cards = calculate(&texts, Some((&plan, &times))).expect("valid inputs").cards;
            assert_eq!(cards[2].value != "Stays down", restarts, "{gib}");
        }
    }

    #[test]
    fn storage_and_boot_time_change_their_results() {
        let calculation =
            calculate_query(PlatformId::HyperV2022, "memory=64&storage=100&boot=60min");
        assert_eq!(calculation.cards[1].value, "23 min");
        assert!(calculation.cards[1].text.contains("100 MB/s"));
        assert_eq!(calculation.cards[2].value, "64 min");
    }

    #[test]
    fn a_migration_that_does_not_converge_has_no_time() {
        let calculation =
            calculate_query(PlatformId::KvmPacemaker, "memory=64&link=1&workload=cache");
        assert_eq!(calculation.cards[0].value, "Does not converge");
        assert!(calculation.cards[1].text.contains("has no quick migration"));
        assert_eq!(calculation.chart.bars[0].segments, None);
        assert!(!calculation.remedies.is_empty());
    }
}
