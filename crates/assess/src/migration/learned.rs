//! Calibrates the migration model from logs of past migrations.
//!
//! rate = memory sent / copy time; setup = total − copy time − downtime
//!
//! The median of several migrations is used. The memory that a VM sent counts as its memory in use.
//! Downtime consists of the final copy and the resume time, so the shortest downtime approximates
//! the resume time. These values replace the defaults and narrow the ranges.
//!
//! Some platforms log only durations. A line is then fitted to duration over VM size: its slope is
//! the time per byte, and its intercept is the setup time. The Theil-Sen estimator is used because
//! it tolerates outliers. The fit assumes a share of memory in use, which is part of the result
//! because the rate is valid only with it.

use std::cmp::Reverse;
use std::time::Duration;

use crate::base::sorting::sort_by;
use crate::migration::{VmInputs, goodput};
use crate::model::{Plan, VmGroup, member_name};
use crate::settings::NetworkInForce;
use crate::units::{BitRate, ByteRate, Memory, Percent, seconds};

/// Less memory says more about connecting than about the link.
const LEAST_SENT: Memory = Memory::from_mib(64);
/// Two VMs say what memory takes where they differ by more than this.
const LEAST_DIFFERENCE: Memory = Memory::from_gib(1);
/// A migration that sends so much of what its link carries is held back by nothing else.
const OF_LINK: f64 = 0.9;
/// What some platforms count as a VM's memory beside its own: firmware and video memory.
const BESIDE: Memory = Memory::from_mib(64);
/// Fewer pairs of VMs are no line.
const LEAST_PAIRS: usize = 3;
/// Of fewer downtimes even the shortest may have had much to copy.
const LEAST_DOWNTIMES: usize = 3;

/// A migration from a platform's log, with the values that the log contains.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Logged {
    /// The VM, by the name or the number that the log has for it; empty: none.
    pub vm: String,
    /// Memory of the VM.
    pub memory: Option<Memory>,
    /// Memory sent.
    pub sent: Option<Memory>,
    /// For how long memory was sent.
    pub copying: Option<Duration>,
    /// From the order to the VM running on the target.
    pub total: Option<Duration>,
    /// How long it stood still.
    pub downtime: Option<Duration>,
    /// What came before the first byte, where the log says it.
    pub setup: Option<Duration>,
}

/// The calibrated values. A value is `None` if the logs do not determine it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Learned {
    /// What one migration sends in a second.
    pub rate: Option<ByteRate>,
    /// What the platform does beside copying.
    pub setup: Option<Duration>,
    /// Until a VM that has stopped runs on the target.
    pub resume: Option<Duration>,
    /// Memory in use of VMs, by name.
    pub in_use: Vec<(String, Memory)>,
}

impl Logged {
    /// Memory sent in a second.
    pub fn rate(&self) -> Option<ByteRate> {
        let (sent, time) = self.sent.zip(self.copying)?;
        let rate = sent.bytes() / time.as_secs_f64();
        let is_telling = sent >= LEAST_SENT && !time.is_zero();
        is_telling.then(|| ByteRate::from_bytes_per_second(rate as u64))
    }

    /// The time spent outside the copy.
    pub fn setup(&self) -> Option<Duration> {
        let beside = |total: Duration| {
            let copying = self
                .copying?
                .saturating_add(self.downtime.unwrap_or_default());
            total.checked_sub(copying)
        };
        self.setup.or_else(|| self.total.and_then(beside))
    }
}

/// Calibrates from logged migrations. The plan supplies VM sizes that the logs lack.
pub fn learn(plan: &Plan, logged: &[Logged]) -> Learned {
    let measured = learn_from_parts(logged);
    if measured.rate.is_some() {
        return measured;
    }
    let sizes = in_use_of(plan);
    let known = logged
        .iter()
        .filter_map(|one| Some((one, size_of(&sizes, &one.vm)?)));
    let known: Vec<(&Logged, Memory)> = known.take(MAX_POINTS).collect();
    let points = known.iter().filter_map(|(one, size)| {
        let total = one.total?.as_secs_f64();
        Some((size.bytes(), total))
    });
    let Some(line) = line_through(&points.collect::<Vec<_>>()) else {
        return measured;
    };
    let assumed = known.iter().map(|(one, size)| (one.vm.clone(), *size));
    Learned {
        in_use: if measured.in_use.is_empty() {
            by_name(assumed.collect())
        } else {
            measured.in_use
        },
        resume: measured.resume,
        ..line
    }
}

/// These migrations with the names of their VMs, where a log has none and one VM only is as large.
pub fn named(plan: &Plan, logged: &[Logged]) -> Vec<Logged> {
    let name = |memory: Memory| {
        let alike = |group: &&VmGroup| {
            let assigned = group.memory.assigned();
            assigned <= memory && memory <= assigned.plus(BESIDE)
        };
        let mut groups = plan.vms.iter().filter(alike);
        let only = groups.next().filter(|group| group.count == 1)?;
        groups.next().is_none().then(|| only.name.clone())
    };
    let named = logged.iter().map(|one| {
        let found = one.memory.filter(|_| one.vm.is_empty()).and_then(name);
        Logged {
            vm: found.unwrap_or_else(|| one.vm.clone()),
            ..one.clone()
        }
    });
    named.collect()
}

fn learn_from_parts(logged: &[Logged]) -> Learned {
    let known = logged.iter().filter(|one| !one.vm.is_empty());
    let in_use = known.filter_map(|one| Some((one.vm.clone(), one.sent?.min(one.memory?))));
    Learned {
        rate: middle(logged.iter().filter_map(Logged::rate)),
        setup: median_time(logged.iter().filter_map(Logged::setup)),
        resume: shortest(logged.iter().filter_map(|one| one.downtime)),
        in_use: by_name(in_use.collect()),
    }
}

/// In the order of names. The last migration of a VM is what it is like now.
fn by_name(mut in_use: Vec<(String, Memory)>) -> Vec<(String, Memory)> {
    in_use.reverse();
    sort_by(&mut in_use, |one, other| one.0.cmp(&other.0));
    in_use.dedup_by(|later, first| later.0 == first.0);
    in_use
}

/// The shortest of several downtimes.
fn shortest(downtimes: impl Iterator<Item = Duration> + Clone) -> Option<Duration> {
    let are_enough = downtimes.clone().count() >= LEAST_DOWNTIMES;
    downtimes.min().filter(|_| are_enough)
}

/// Memory in use of the VMs of the plan, in the order of their names.
fn in_use_of(plan: &Plan) -> Vec<(String, Memory)> {
    let mut sizes: Vec<(String, Memory)> = Vec::new();
    for group in &plan.vms {
        let in_use = VmInputs::of(group, plan.platform).in_use;
        sizes.extend(members(group).map(|name| (name, in_use)));
    }
    sort_by(&mut sizes, |one, other| one.0.cmp(&other.0));
    sizes
}

/// Whether a migration sends what its links carry, and connections of any other plan would let it.
fn is_held_by_links(plan: &Plan, rate: ByteRate) -> bool {
    let mut usual = plan.clone();
    usual.network.stream_limit = None;
    let usual = NetworkInForce::of(&usual);
    let mut links = usual;
    links.stream_limit.value = None;
    let [usual, links] =
        [usual, links].map(|network| OF_LINK * goodput::alone(&network).bytes_per_second() as f64);
    let rate = rate.bytes_per_second() as f64;
    rate >= links && usual >= OF_LINK * OF_LINK * rate
}

/// Theil's and Sen's line: the middle slope of all pairs, and the middle rest.
fn line_through(points: &[(f64, f64)]) -> Option<Learned> {
    let pairs = points.iter().enumerate().flat_map(|(number, one)| {
        let others = points[number + 1..].iter();
        others.map(move |other| (other.0 - one.0, other.1 - one.1))
    });
    let is_telling = |(bytes, _): &(f64, f64)| bytes.abs() >= LEAST_DIFFERENCE.bytes();
    let mut slopes: Vec<f64> = pairs
        .filter(is_telling)
        .map(|(bytes, time)| time / bytes)
        .collect();
    sort_by(&mut slopes, f64::total_cmp);
    let slope = *slopes.get(slopes.len() / 2)?;
    let rests = points.iter().map(|(bytes, time)| time - bytes * slope);
    let rest = middle(rests.map(|rest| seconds(rest.max(0.0))));
    let is_line = slopes.len() >= LEAST_PAIRS && slope > 0.0;
    is_line.then(|| Learned {
        rate: Some(ByteRate::from_bytes_per_second((1.0 / slope) as u64)),
        setup: rest,
        ..Learned::default()
    })
}

/// The median, which is the mean of the two middle values of an even number.
fn median_time(times: impl Iterator<Item = Duration> + Clone) -> Option<Duration> {
    let lower = middle(times.clone())?;
    let Reverse(upper) = middle(times.map(Reverse))?;
    Some(lower + upper.saturating_sub(lower) / 2)
}

/// The one in the middle, the smaller of two.
fn middle<T: Ord + Copy>(values: impl Iterator<Item = T>) -> Option<T> {
    let mut values: Vec<T> = values.collect();
    sort_by(&mut values, Ord::cmp);
    values.get(values.len().checked_sub(1)? / 2).copied()
}

impl Learned {
    /// Whether the logs determine no value.
    pub fn is_empty(&self) -> bool {
        *self == Learned::default()
    }

    /// The plan with what was learned entered, and how many groups of VMs were found by name.
    pub fn taken_over(&self, plan: &Plan) -> (Plan, usize) {
        let mut plan = plan.clone();
        if let Some(rate) = self.rate {
            // What one connection carries of it, as compression leaves it.
            let network = NetworkInForce::of(&plan);
            let connections = f64::from(network.streams.value.max(1));
            let smaller = connections * network.compression_ratio.value.factor().max(1.0);
            let bits = rate.bytes_per_second() as f64 * 8.0 / smaller;
            let limit = BitRate::from_bits_per_second(bits as u64);
            // Other links would carry more.
            let is_link = is_held_by_links(&plan, rate);
            plan.network.stream_limit = (!is_link).then_some(limit);
            if network.compression_ratio.value > Percent::HUNDRED {
                // The rate was seen with it.
                plan.network.compression_ratio = Some(network.compression_ratio.value);
                plan.network.compression_speed = Some(network.compression_speed.value);
            }
        }
        if let Some(setup) = self.setup {
            plan.network.setup = Some(in_milliseconds(setup));
        }
        if let Some(resume) = self.resume {
            plan.network.resume = Some(in_milliseconds(resume));
        }
        let mut found = 0;
        for group in &mut plan.vms {
            let in_use = members(group).filter_map(|name| size_of(&self.in_use, &name));
            if let Some(in_use) = middle(in_use) {
                group.memory_in_use = Some(in_use);
                found += 1;
            }
        }
        (plan, found)
    }
}

/// In whole milliseconds: what a document can say.
fn in_milliseconds(time: Duration) -> Duration {
    Duration::from_millis(u64::try_from(time.as_millis()).unwrap_or(u64::MAX))
}

/// The memory of a VM, in a list in the order of names.
fn size_of(list: &[(String, Memory)], vm: &str) -> Option<Memory> {
    let at = list.binary_search_by(|(name, _)| name.as_str().cmp(vm));
    at.ok().map(|at| list[at].1)
}

/// The group of the plan that has a VM of this name.
pub fn group_with<'a>(plan: &'a Plan, vm: &str) -> Option<&'a VmGroup> {
    let mut groups = plan.vms.iter();
    groups.find(|group| members(group).any(|name| name == vm))
}

fn members(group: &VmGroup) -> impl Iterator<Item = String> {
    (0..group.count.min(MAX_MEMBERS)).map(|member| member_name(&group.name, group.count, member))
}

/// Members of a group that are looked for by name.
const MAX_MEMBERS: u32 = 10_000;
/// Migrations that a line is drawn through: there are half as many pairs as their square.
const MAX_POINTS: usize = 500;

/// The total time of a logged migration, if the log determines it.
pub fn total(logged: &Logged) -> Option<Duration> {
    logged.total.or_else(|| {
        let copying = logged.copying?.as_secs_f64();
        let beside = [logged.downtime, logged.setup].map(Option::unwrap_or_default);
        Some(seconds(
            copying + beside[0].as_secs_f64() + beside[1].as_secs_f64(),
        ))
    })
}
