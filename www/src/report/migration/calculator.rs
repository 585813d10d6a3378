//! The result of the migration calculator, built on [`headroom::estimate`].

mod takeaway;

use std::time::Duration;

use headroom::base::Status;
use headroom::migration::band::Bands;
use headroom::migration::basis::Basis;
use headroom::migration::estimate::Scenario;
use headroom::migration::{Environment, Outcome, VmInputs, goodput, migration_times};
use headroom::model::Plan;
use headroom::settings::choices::Choice;
use headroom::units::{BitRate, count, significant};
use headroom::{Memory, estimate};
use headroom_text::report::migration::{evidence, rounded_time};
use serde::{Deserialize, Serialize};

use super::bars::{TimeBar, TimeChart};
use super::inputs::{Errors, Input, Texts, Values};
use super::{FAILURE, LIVE, ResultCard, ethernet, quick_name, quick_text, whole_memory};

/// The link speeds that the chart always has, in Gbit/s.
const SPEEDS: [u64; 4] = [1, 10, 25, 100];

/// Everything that the calculator shows for valid inputs.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Calculation {
    /// The main inputs in one line, for screens that show the results above them.
    pub subject: String,
    /// Live migration, quick migration and host failure.
    pub cards: Vec<ResultCard>,
    pub chart: TimeChart,
    /// Whether a faster link helps.
    pub takeaway: String,
    /// Other changes that would each make the live migration converge.
    pub remedies: Vec<String>,
    /// What the live migration times rest on, and the input to measure next.
    pub evidence: Vec<String>,
    /// The effective value of each assumption.
    pub assumptions: Vec<(Input, String)>,
    /// A plan with this one VM, from which the derivations are written.
    pub plan: Plan,
}

/// The estimate for one link speed.
struct AtSpeed {
    speed: BitRate,
    plan: Plan,
    scenario: Scenario,
}

/// Estimates the times for these inputs, or reports the invalid ones.
pub fn calculate(texts: &Texts) -> Result<Calculation, Errors> {
    let values = texts.parse()?;
    let own = values.request.link_speed.unwrap_or_default();
    let mut speeds = SPEEDS.map(BitRate::from_gigabits).to_vec();
    let position = speeds.binary_search(&own).unwrap_or_else(|position| {
        speeds.insert(position, own);
        position
    });
    let all = speeds.into_iter().map(|speed| AtSpeed::new(&values, speed));
    let all = all.collect::<Result<Vec<AtSpeed>, Errors>>()?;
    let own = &all[position];
    Ok(Calculation {
        subject: own.subject(),
        cards: own.cards(),
        chart: chart(&all, own),
        takeaway: takeaway::takeaway(&all, own),
        remedies: takeaway::remedies(own),
        evidence: own.evidence(),
        assumptions: own.assumptions(),
        plan: own.plan.clone(),
    })
}

impl AtSpeed {
    fn new(values: &Values, speed: BitRate) -> Result<AtSpeed, Errors> {
        let request = values.request.with_link_speed(speed);
        let found = estimate(&request).map_err(|problem| vec![(Input::Link, problem.cause)])?;
        let (mut plan, mut scenario) = (request.plan(), found.main);
        scenario.vm.workload.boot_seconds = values.boot_seconds;
        plan.vms.push(scenario.vm.clone());
        // A small VM must fit beside the host reserve, or its restart has no derivation.
        for host in &mut plan.hosts {
            host.memory = host.memory.plus(Memory::from_gib(256));
        }
        // A request has no boot time, so the same functions run again on its plan.
        if values.boot_seconds.is_some() {
            scenario.inputs = VmInputs::of(&scenario.vm, plan.platform);
            scenario.times = migration_times(&plan).pop().unwrap_or(scenario.times);
            scenario.ranges = Bands::of(&plan).away(&scenario.vm);
        }
        Ok(AtSpeed {
            speed,
            plan,
            scenario,
        })
    }

    fn live(&self) -> Option<Outcome> {
        self.scenario.times.live
    }

    /// The total time and the downtime of a live migration that ends.
    fn live_times(&self) -> Option<(Duration, Duration)> {
        let times = self.live()?.times()?;
        Some((times.total, times.downtime))
    }

    fn quick_time(&self) -> Option<Duration> {
        Some(self.scenario.ranges.quick?.likely)
    }

    fn has_local_disks(&self) -> bool {
        self.scenario.vm.local_disks
    }

    fn subject(&self) -> String {
        let Scenario { inputs, vm, .. } = &self.scenario;
        let links = Environment::of(&self.plan).network.links.value;
        let workload = vm.workload.profile.word().phrase;
        format!(
            "{} VM, {workload} workload, {links} × {}",
            inputs.assigned,
            ethernet(self.speed)
        )
    }

    fn cards(&self) -> Vec<ResultCard> {
        let (mut live, mut quick) = (self.live_card(), self.quick_card());
        match (self.live_times(), self.quick_time()) {
            (Some((_, downtime)), Some(other)) if other < downtime => quick.is_highlighted = true,
            (Some(_), _) => live.is_highlighted = true,
            (None, other) => quick.is_highlighted = other.is_some(),
        }
        let failure = match self.scenario.times.unplanned {
            Ok(_) => {
                let text = "The VM boots on another host. Unsaved work is lost.";
                ResultCard::timed(FAILURE, &self.scenario.ranges.outage, "down", text)
            }
            Err(_) => {
                let text = "Its local disks are unavailable until the host is repaired.";
                ResultCard::untimed(FAILURE, "Stays down", text)
            }
        };
        vec![live, quick, failure]
    }

    fn live_card(&self) -> ResultCard {
        let platform = self.plan.platform_facts();
        let Some(outcome) = self.live() else {
            let text = if platform.live_migration.value {
                format!(
                    "{} moves local disks only while the VM is stopped.",
                    platform.name
                )
            } else {
                format!("{} has no live migration.", platform.name)
            };
            return ResultCard::untimed(LIVE, "Not available", text);
        };
        let Some(band) = self.scenario.ranges.live else {
            let text = "The VM writes faster than it is copied. It stays on its host, and the \
                        migration runs until it is aborted.";
            return ResultCard {
                warning: Some((Status::Broken, "Fails".to_owned())),
                ..ResultCard::untimed(LIVE, "Does not converge", text)
            };
        };
        let (warning, how) = match outcome {
            Outcome::Slowed { speed, .. } => (
                Some("Throttled"),
                format!("It finishes only because the VM is slowed to {speed} of its speed."),
            ),
            Outcome::Forced { .. } => (
                Some("Forced"),
                "It does not converge, so the platform pauses the VM for longer.".to_owned(),
            ),
            _ if band.total.high.is_none() => (
                None,
                "If the VM is busier than assumed, it may not converge.".to_owned(),
            ),
            _ => (None, "The VM keeps running while it is copied.".to_owned()),
        };
        let text = format!(
            "Takes about {} in total. {how}",
            rounded_time(band.total.likely)
        );
        ResultCard {
            warning: warning.map(|word| (Status::Tight, word.to_owned())),
            ..ResultCard::timed(LIVE, &band.downtime, "down", text)
        }
    }

    fn quick_card(&self) -> ResultCard {
        let (title, text) = (quick_name(&self.plan), quick_text(&self.plan));
        match &self.scenario.ranges.quick {
            Some(range) => ResultCard::timed(title, range, "down", text),
            None => ResultCard::untimed(title, "Not possible", "The VM's state cannot be copied."),
        }
    }

    fn evidence(&self) -> Vec<String> {
        let environment = Environment::of(&self.plan);
        let basis = self
            .live()
            .map(|_| evidence::basis(Basis::new(&environment)));
        let next = self.scenario.narrowing.map(|next| {
            format!(
                "To narrow the range most, enter the {} under “Assumptions”. {}",
                evidence::name(next.input),
                evidence::effect_and_method(environment.platform.move_tool, &next)
            )
        });
        basis.into_iter().chain(next).collect()
    }

    fn assumptions(&self) -> Vec<(Input, String)> {
        let Environment {
            network, storage, ..
        } = Environment::of(&self.plan);
        let Scenario { inputs, vm, .. } = &self.scenario;
        let disk = vm
            .disk
            .map_or("None (shared)".to_owned(), |disk| disk.to_string());
        let on_wire = goodput::alone(&network).bytes_per_second() as f64
            / network.compression_ratio.value.factor();
        vec![
            (Input::Links, count(network.links.value.into())),
            (Input::InUse, whole_memory(inputs.in_use)),
            (
                Input::Storage,
                megabytes(storage.write.value.bytes_per_second()),
            ),
            (Input::Boot, rounded_time(inputs.boot)),
            (Input::Disk, disk),
            (
                Input::DirtyRate,
                megabytes(inputs.writer.rate.bytes_per_second()),
            ),
            (Input::Streams, count(network.streams.value.into())),
            (Input::WorkingSet, whole_memory(inputs.writer.working_set)),
            (Input::Throughput, megabytes(on_wire as u64)),
            (Input::Setup, rounded_time(network.setup.value)),
        ]
    }
}

fn chart(all: &[AtSpeed], own: &AtSpeed) -> TimeChart {
    let mut bars = Vec::new();
    let mut slower = None;
    for one in all {
        let Some(outcome) = one.live() else { continue };
        let mut bar = TimeBar::live(format!("Live, {}", ethernet(one.speed)), &outcome);
        bar.is_selected = one.speed == own.speed;
        if bar.note.is_empty() && slower == one.live_times() {
            bar.note = format!("No gain: {}", takeaway::bottleneck(one));
        }
        slower = one.live_times();
        bars.push(bar);
    }
    let note = if own.has_local_disks() {
        format!("Includes the disk copy at {}", ethernet(own.speed))
    } else {
        "Set by storage speed, not by the link".to_owned()
    };
    let name = quick_name(&own.plan).to_owned();
    bars.extend(
        own.quick_time()
            .map(|time| TimeBar::down(name, &note, time)),
    );
    let outage = own.scenario.times.unplanned.ok().map(|outage| {
        let note = format!(
            "Detect {}, start {}, boot {}",
            rounded_time(outage.detection),
            rounded_time(outage.start_up),
            rounded_time(outage.boot)
        );
        TimeBar::down(FAILURE.to_owned(), &note, outage.total())
    });
    bars.extend(outage);
    TimeChart::new(bars)
}

/// A rate in the unit in which its field reads a bare number.
fn megabytes(bytes_per_second: u64) -> String {
    format!("{} MB/s", significant(bytes_per_second as f64 / 1e6))
}

#[cfg(test)]
mod tests {
    use headroom::model::{PlatformId, WorkloadProfile};
    use headroom::report::migration::rounded_time;
    use headroom::{EstimateRequest, Memory, estimate};

    use super::{Calculation, Texts, calculate};

    fn result(platform: PlatformId, address: &str) -> Calculation {
        let params = address.split('&').filter_map(|part| part.split_once('='));
        let params: Vec<_> = params
            .map(|(name, value)| (name.into(), value.into()))
            .collect();
        calculate(&Texts::from_params(&params, platform)).expect("valid inputs")
    }

    #[test]
    fn times_equal_the_estimate_on_every_platform() {
        for platform in PlatformId::all() {
            let mut request = EstimateRequest::new(Memory::from_gib(64));
            request.platform = Some(platform);
            request.workload = Some(WorkloadProfile::DatabaseWrite);
            let ranges = estimate(&request).expect("an estimate").main.ranges;
            let ranges = [
                ranges.live.map(|live| live.downtime),
                ranges.quick,
                Some(ranges.outage),
            ];
            // Entering the default boot time takes the second code path.
            for boot in ["", "180"] {
                let address = format!("memory=64&workload=database-write&boot={boot}");
                for (card, range) in result(platform, &address).cards.iter().zip(ranges) {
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
    fn storage_and_boot_time_change_their_results() {
        let found = result(PlatformId::HyperV2022, "memory=64&storage=100&boot=60min");
        assert_eq!(found.cards[1].value, "23 min");
        assert_eq!(found.cards[2].value, "64 min");
    }

    #[test]
    fn a_migration_that_does_not_converge_has_no_time() {
        let found = result(PlatformId::KvmPacemaker, "memory=64&link=1&workload=cache");
        assert_eq!(found.cards[0].value, "Does not converge");
        assert!(found.cards[1].text.contains("has no quick migration"));
        assert_eq!(found.chart.bars[0].parts, None);
        assert!(!found.remedies.is_empty());
    }
}
