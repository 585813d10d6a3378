//! Compares the model with published measurements.
//!
//! Most users know only memory size, link speed, platform and workload. With these inputs, most
//! measured times must be inside the range, and the range must be narrow enough to be useful. With
//! the reported conditions too, the likely time must be near the measured one.
//!
//! A *point* is one published measurement, with times in seconds. The *likely* time is the central
//! prediction, and its *range* runs from the 10th to the 90th percentile. *Coverage* is the share
//! of points inside their range.

use std::time::Duration;

use headroom_migration::precopy::outcome;
use headroom_migration::ranges::{MigrationRanges, Range, RangeSampler};
use headroom_migration::{Detection, Environment, START_UP, VmInputs, boot, range};
use headroom_model::model::{Plan, PlatformId, Transport, VmGroup, WorkloadProfile};
use headroom_model::settings::choices::Choice;
use headroom_model::settings::ranges::{Case, UncertainInput};
use headroom_model::units::{BitRate, ByteRate, Memory, Percent};

use super::plan;
use super::published_data::{
    Conditions, FIRST_SET, Measurement, SECOND_SET, THIRD_SET, TransferOption, WELL_DOCUMENTED,
};

/// The plan of a user who knows only size, link and workload.
fn basic_plan(point: &Measurement) -> Plan {
    let mut vm = VmGroup::new("vm", Memory::from_mib(point.memory_mib), 2);
    vm.workload.profile = point.workload;
    let mut plan = plan(point.platform, &[vm]);
    let bits = (point.gigabits * 1e9) as u64;
    plan.network.link_speed = Some(BitRate::from_bits_per_second(bits));
    match point.option {
        TransferOption::Standard => {}
        TransferOption::Tunnel => plan.network.transport = Some(Transport::Tunnel),
        TransferOption::Channels(channels) => plan.network.streams = Some(channels),
    }
    plan
}

fn without_workload(point: &Measurement) -> Plan {
    let mut plan = basic_plan(point);
    plan.vms[0].workload.profile = WorkloadProfile::General;
    plan
}

/// The plan with all published inputs, which replace the workload's assumptions.
fn detailed_plan(point: &Measurement, conditions: &Conditions) -> Plan {
    let mut plan = without_workload(point);
    let vm = &mut plan.vms[0];
    let memory = |mib: u64| Memory::from_mib(mib.min(point.memory_mib));
    vm.memory_in_use = conditions.in_use_mib.map(memory);
    vm.workload.dirty_rate = conditions.dirty_mb_s.map(ByteRate::from_megabytes);
    vm.workload.working_set = conditions.working_set_mib.map(memory);
    // A published transfer size comes from QEMU, whose times exclude the management overhead.
    // `u64::MAX >> 20` is not a size. It marks a guest that uses all its memory.
    let has_sent_size = conditions.in_use_mib.is_some_and(|mib| mib < u64::MAX >> 20);
    let qemu_setup_ms = (has_sent_size && point.platform == PlatformId::KvmPacemaker).then_some(1);
    let setup = conditions.setup_ms.or(qemu_setup_ms);
    plan.network.setup = setup.map(Duration::from_millis);
    plan.network.empty_page = conditions.zero_page_ns;
    if conditions.is_capped {
        let bytes = (point.gigabits * 1e9 / 8.0) as u64;
        plan.network.bandwidth_cap = Some(ByteRate::from_bytes_per_second(bytes));
        plan.network.link_speed = None;
    }
    if let Some(throughput) = conditions.throughput_mb_s {
        // Make the measured throughput the only limit, whatever the real bottleneck was.
        let throughput = BitRate::from_bits_per_second(8_000_000 * throughput);
        plan.network.link_speed = Some(BitRate::from_gigabits(400));
        plan.network.stream_limit = Some(throughput);
        plan.network.streams = None;
    }
    plan
}

/// The ranges of the first VM's live migration, which must converge.
fn live_ranges(plan: &Plan) -> MigrationRanges {
    RangeSampler::from_plan(plan).downtime(&plan.vms[0]).live.unwrap()
}

/// Statistics on how well predictions match measured times.
#[derive(Default)]
struct Accuracy {
    count: u32,
    /// The number of measurements inside their predicted range.
    inside: u32,
    /// Each range's high end divided by its low end.
    widths: Vec<f64>,
    /// The relative error of each likely value.
    errors: Vec<f64>,
    /// The totals within a factor of two, of the likely time and of memory divided by link speed.
    close: [u32; 2],
}

impl Accuracy {
    fn add(&mut self, label: &str, range: &Range, measured: Option<f64>) {
        let Some(measured) = measured else { return };
        let [low, likely] = [range.low, range.likely].map(|time| time.as_secs_f64());
        let high = range.high.map_or(f64::MAX, |high| high.as_secs_f64());
        let is_inside = (low..=high).contains(&measured);
        self.count += 1;
        self.inside += u32::from(is_inside);
        self.widths.push(high / low);
        self.errors.push((likely / measured - 1.0).abs());
        let outside = if is_inside { "" } else { " OUTSIDE" };
        println!("{label}: {measured} s, {likely:.3} s ({low:.3} to {high:.3}){outside}");
    }

    /// Counts a migration that finished although the model predicts that it does not converge.
    fn add_miss(&mut self, label: &str, measured: Option<f64>) {
        let Some(measured) = measured else { return };
        self.count += 1;
        self.widths.push(f64::MAX);
        println!("{label}: {measured} s, does not converge OUTSIDE");
    }

    fn compare_with_formula(&mut self, plan: &Plan, measured: Option<f64>) {
        let likely = RangeSampler::from_plan(plan)
            .downtime(&plan.vms[0])
            .live
            .map_or(f64::MAX, |live| live.total.likely.as_secs_f64());
        let formula = plan.vms[0].memory.assigned().bytes() * 8.0
            / plan.network.link_speed.unwrap().bits_per_second() as f64;
        for (count, time) in self.close.iter_mut().zip([likely, formula]) {
            *count += u32::from(
                measured.is_some_and(|measured| (0.5..=2.0).contains(&(time / measured))),
            );
        }
    }

    fn coverage(&self) -> f64 {
        f64::from(self.inside) / f64::from(self.count)
    }
}

fn median(values: &[f64]) -> f64 {
    let mut values = values.to_vec();
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

/// Compares the measurements with the predictions for `build_plan`. Returns the accuracy of the
/// total times and of the downtimes.
fn compare_basic(
    points: impl Iterator<Item = &'static Measurement>,
    build_plan: fn(&Measurement) -> Plan,
) -> (Accuracy, Accuracy) {
    let (mut totals, mut downtimes) = (Accuracy::default(), Accuracy::default());
    for point in points {
        let plan = build_plan(point);
        totals.compare_with_formula(&plan, point.total);
        let Some(ranges) = RangeSampler::from_plan(&plan).downtime(&plan.vms[0]).live else {
            totals.add_miss(point.label, point.total);
            downtimes.add_miss(point.label, point.downtime);
            continue;
        };
        totals.add(point.label, &ranges.total, point.total);
        downtimes.add(point.label, &ranges.downtime, point.downtime);
    }
    println!(
        "{} of {} totals inside, {:.1} times wide; {} of {} downtimes, {:.1} times wide",
        totals.inside,
        totals.count,
        median(&totals.widths),
        downtimes.inside,
        downtimes.count,
        median(&downtimes.widths)
    );
    println!("Within a factor of two, [model, formula]: {:?} of {}", totals.close, totals.count);
    (totals, downtimes)
}

/// The ranges were set with all of these points known.
#[test]
fn the_default_range_covers_75_percent_of_published_times() {
    let points = FIRST_SET.iter().chain(&SECOND_SET).chain(&THIRD_SET);
    let (totals, downtimes) = compare_basic(points, basic_plan);
    let width = median(&totals.widths);
    assert!(totals.coverage() >= 0.75, "{}", totals.coverage());
    assert!(downtimes.coverage() >= 0.75, "{}", downtimes.coverage());
    // The range includes guests that use less memory than assumed.
    assert!(width <= 4.7, "{width}");
    assert!(median(&downtimes.widths) <= 15.0);
}

/// Compares the rows of one set in `published.csv`, from their size, link, workload and non-default option.
fn compare_set(set: &str) -> (Accuracy, Accuracy) {
    let (mut totals, mut downtimes) = (Accuracy::default(), Accuracy::default());
    let rows = include_str!("published.csv").lines();
    for row in rows.filter(|row| row.starts_with(set)) {
        // Columns: 0 set, 1 platform, 2 workload, 3 memory in MiB, 4 link in Gbit/s, 5 option, 6
        // total time, 7 downtime. A time is empty if it was not published.
        let cells: Vec<&str> = row.split(',').collect();
        let mut vm = VmGroup::new("vm", Memory::from_mib(cells[3].parse().unwrap()), 2);
        vm.workload.profile = WorkloadProfile::of_key(cells[2]).unwrap();
        let mut plan = plan(PlatformId::from_key(cells[1]).unwrap(), &[vm]);
        let network = &mut plan.network;
        network.link_speed = Some(BitRate::from_gigabits(cells[4].parse().unwrap()));
        match cells[5].split_once('=').unwrap_or((cells[5], "")) {
            ("uncompressed", _) => network.compression_ratio = Some(Percent::HUNDRED),
            ("uncompressed-links", links) => {
                network.compression_ratio = Some(Percent::HUNDRED);
                network.links = Some(links.parse().unwrap());
            }
            ("tunnel", _) => network.transport = Some(Transport::Tunnel),
            ("rdma", _) => network.transport = Some(Transport::Rdma),
            ("streams", number) => network.streams = Some(number.parse().unwrap()),
            ("cap", mib) => {
                network.bandwidth_cap =
                    Some(ByteRate::from_bytes_per_second(mib.parse::<u64>().unwrap() << 20))
            }
            (other, _) => assert_eq!(other, ""),
        }
        let (ranges, label) = (live_ranges(&plan), cells[1..6].join(" "));
        totals.add(&label, &ranges.total, cells[6].parse().ok());
        totals.compare_with_formula(&plan, cells[6].parse().ok());
        downtimes.add(&label, &ranges.downtime, cells[7].parse().ok());
    }
    for (name, accuracy) in [("totals", &totals), ("downtimes", &downtimes)] {
        println!(
            "{set}: {} of {} {name} inside, {:.1} times wide",
            accuracy.inside,
            accuracy.count,
            median(&accuracy.widths)
        );
    }
    println!("Within a factor of two, [model, formula]: {:?} of {}", totals.close, totals.count);
    (totals, downtimes)
}

#[test]
fn the_tuning_set_matches_the_manual() {
    let (totals, downtimes) = compare_set("tuning");
    assert_eq!([totals.inside, totals.count, downtimes.inside, downtimes.count], [17, 19, 15, 16]);
}

/// Do not tune the model to these rows. If the counts change, update the manual and the README.
#[test]
fn the_held_out_set_matches_the_manual() {
    let (totals, downtimes) = compare_set("held-out");
    assert_eq!([totals.inside, totals.count, downtimes.inside, downtimes.count], [6, 10, 4, 6]);
}

/// The group that was collected last. Most of its guests use little memory, whatever their workload.
#[test]
fn the_default_range_covers_60_percent_of_the_third_set() {
    let (totals, _) = compare_basic(THIRD_SET.iter(), basic_plan);
    assert!(totals.coverage() >= 0.6, "{}", totals.coverage());
    let (_, downtimes) = compare_basic(THIRD_SET.iter(), without_workload);
    assert!(downtimes.coverage() >= 0.75, "{}", downtimes.coverage());
}

/// Compares the measurements with predictions that use the reported conditions. Returns the
/// accuracy of the total times and their largest error.
fn compare_detailed(points: impl Iterator<Item = &'static Measurement>) -> (Accuracy, f64) {
    let (mut totals, mut downtimes) = (Accuracy::default(), Accuracy::default());
    for point in points {
        let Some(conditions) = &point.conditions else {
            continue;
        };
        let plan = detailed_plan(point, conditions);
        let ranges = live_ranges(&plan);
        totals.add(point.label, &ranges.total, point.total);
        downtimes.add(point.label, &ranges.downtime, point.downtime);
    }
    let max_error = totals.errors.iter().copied().fold(0.0, f64::max);
    println!(
        "{} of {} totals inside, median error {:.3}, worst {max_error:.3}; {} of {} downtimes, {:.3}",
        totals.inside,
        totals.count,
        median(&totals.errors),
        downtimes.inside,
        downtimes.count,
        median(&downtimes.errors)
    );
    assert!(downtimes.coverage() >= 0.75, "{}", downtimes.coverage());
    assert!(median(&totals.errors) <= 0.1);
    (totals, max_error)
}

#[test]
fn the_likely_time_is_accurate_with_the_reported_conditions() {
    let (totals, max_error) = compare_detailed(FIRST_SET.iter().chain(&SECOND_SET));
    // A range nominally covers 80% of the times.
    assert!(totals.coverage() >= 0.75, "{}", totals.coverage());
    assert!(max_error <= 0.5, "{max_error}");
    // Idle guests dirty less than the likely rate, so the third set lies at the low end of its
    // ranges. In one case a single stream saturated 10 Gbit/s, where about 5 Gbit/s is likely.
    let (_, max_error) = compare_detailed(THIRD_SET.iter());
    assert!(max_error <= 0.5, "{max_error}");
}

/// Each measurement that has reported conditions, with the ranges predicted from them.
fn detailed_ranges() -> impl Iterator<Item = (&'static Measurement, MigrationRanges)> {
    let points = FIRST_SET.iter().chain(&SECOND_SET).chain(&THIRD_SET);
    points.filter_map(|point| {
        Some((point, live_ranges(&detailed_plan(point, point.conditions.as_ref()?))))
    })
}

/// With QEMU, the downtime of a guest that keeps writing is just below the limit, not a typical
/// fraction of it. Three of these six guests were paused much longer than the limit, for unreported
/// reasons.
#[test]
fn a_guest_with_a_known_dirty_rate_uses_the_full_downtime_limit() {
    let mut downtimes = Accuracy::default();
    for (point, ranges) in detailed_ranges() {
        if point.conditions.is_some_and(|conditions| conditions.dirty_mb_s.is_some()) {
            downtimes.add(point.label, &ranges.downtime, point.downtime);
        }
    }
    assert_eq!((downtimes.count, downtimes.inside), (6, 6));
    let near = downtimes.errors.iter().filter(|error| **error <= 0.1);
    assert_eq!(near.count(), 3, "{:?}", downtimes.errors);
}

/// The other guests have no published dirty rate, and the same guest can be paused for 9 ms or 130
/// ms. The baseline is therefore the constant downtime per platform that fits all measurements
/// best.
#[test]
fn downtimes_are_nearly_as_accurate_as_the_best_fitted_constant() {
    for platform in [PlatformId::KvmPacemaker, PlatformId::Proxmox] {
        let (mut downtimes, mut measured) = (Accuracy::default(), Vec::new());
        for (point, ranges) in detailed_ranges().filter(|(point, _)| point.platform == platform) {
            downtimes.add(point.label, &ranges.downtime, point.downtime);
            measured.extend(point.downtime);
        }
        let error_of = |ms: u32| {
            let error = |measured: &f64| (f64::from(ms) / 1e3 / measured - 1.0).abs();
            median(&measured.iter().map(error).collect::<Vec<_>>())
        };
        // Try every constant downtime below one second, in milliseconds.
        let best_error = (1..1_000).map(error_of).fold(f64::MAX, f64::min);
        let model_error = median(&downtimes.errors);
        println!("{platform:?}: {model_error:.2} median error, with hindsight {best_error:.2}");
        assert!(model_error <= best_error + 0.1, "{platform:?}: {model_error}, {best_error}");
    }
}

/// The first points are the best documented. All their times are in range.
#[test]
fn the_best_documented_times_lie_in_their_ranges() {
    for point in &FIRST_SET[..WELL_DOCUMENTED] {
        let Some(conditions) = &point.conditions else {
            continue;
        };
        let (ranges, mut accuracy) =
            (live_ranges(&detailed_plan(point, conditions)), Accuracy::default());
        accuracy.add(point.label, &ranges.total, point.total);
        accuracy.add(point.label, &ranges.downtime, point.downtime);
        assert_eq!(accuracy.inside, accuracy.count, "{}", point.label);
    }
}

/// Total time and downtime do not decrease with memory size, for any workload or specified dirty
/// rate. Proxmox VE and Nutanix AHV are excluded because they throttle the guest in steps, so a
/// larger VM can have less downtime.
#[test]
fn the_likely_times_grow_with_the_memory() {
    let explicit_rates = [20, 100, 120, 1_200]
        .map(|rate| (WorkloadProfile::General, Some(ByteRate::from_megabytes(rate))));
    let profiles = WorkloadProfile::ALL.iter().map(|profile| (*profile, None));
    let workloads: Vec<_> = profiles.chain(explicit_rates).collect();
    let mut violations = Vec::new();
    let platforms = PlatformId::all().filter(|id| id.facts().live_migration.value);
    for platform in
        platforms.filter(|id| ![PlatformId::Proxmox, PlatformId::NutanixAhv].contains(id))
    {
        for ((profile, rate), gigabits) in
            workloads.iter().flat_map(|workload| [1, 10, 25].map(|gigabits| (*workload, gigabits)))
        {
            let mut peaks = [0.0f64; 2];
            let mut max_drop = 0.0f64;
            // From 1 GiB to 1 TiB, in four steps per doubling. No time may drop more than 2% below
            // its peak so far.
            for step in 0..=40 {
                let mib = (1024.0 * (f64::from(step) / 4.0).exp2()) as u64;
                let mut vm = VmGroup::new("vm", Memory::from_mib(mib), 2);
                vm.workload.profile = profile;
                vm.workload.dirty_rate = rate;
                let mut plan = plan(platform, &[vm]);
                plan.network.link_speed = Some(BitRate::from_gigabits(gigabits));
                let Some(ranges) = RangeSampler::from_plan(&plan).downtime(&plan.vms[0]).live
                else {
                    break;
                };
                for (peak, range) in peaks.iter_mut().zip([ranges.total, ranges.downtime]) {
                    let likely = range.likely.as_secs_f64();
                    max_drop = max_drop.max(1.0 - likely / peak.max(likely));
                    *peak = peak.max(likely);
                }
            }
            if max_drop > 0.02 {
                violations.push((platform, profile, rate, gigabits, max_drop));
            }
        }
    }
    assert!(violations.is_empty(), "{violations:#?}");
}

/// An idle CentOS guest of 4 GiB on 1 GbE, with two downtime limits (KubeVirt VEP 291).
#[test]
fn the_downtime_follows_the_downtime_limit() {
    for (limit, measured) in [(300, 0.244), (150, 0.129)] {
        let mut vm = VmGroup::new("vm", Memory::from_gib(4), 2);
        vm.workload.profile = WorkloadProfile::Idle;
        let mut plan = plan(PlatformId::KvmPacemaker, &[vm]);
        plan.network.link_speed = Some(BitRate::from_gigabits(1));
        plan.network.downtime_limit = Some(Duration::from_millis(limit));
        let downtime = live_ranges(&plan).downtime;
        let [low, high] = [downtime.low, downtime.high.unwrap()].map(|time| time.as_secs_f64());
        assert!(low <= measured && measured <= high, "{limit} ms: {downtime:?}");
    }
}

/// Microsoft's chart for 2012 R2 shows over 60 s for TCP, about 15 s with compression, and under 10
/// s for SMB Direct. It does not describe the VM. 8 GiB on 1 GbE match the TCP time, and a 4:1
/// ratio matches the compressed time.
#[test]
fn compression_and_rdma_shorten_as_microsoft_shows() {
    let total = |change: fn(&mut Plan)| {
        let mut vm = VmGroup::new("vm", Memory::from_gib(8), 2);
        vm.workload.profile = WorkloadProfile::Idle;
        vm.memory_in_use = Some(Memory::from_gib(8));
        let mut plan = plan(PlatformId::HyperV2012R2, &[vm]);
        plan.network.link_speed = Some(BitRate::from_gigabits(1));
        change(&mut plan);
        live_ranges(&plan).total
    };
    let uncompressed = total(|plan| plan.network.compression_ratio = Some(Percent::HUNDRED));
    assert!(uncompressed.likely > Duration::from_secs(60), "{uncompressed:?}");
    let compressed = total(|plan| plan.network.compression_ratio = Some(Percent::new(400)));
    let [low, high] = [compressed.low, compressed.high.unwrap()].map(|time| time.as_secs_f64());
    assert!(low <= 19.0 && high >= 15.0, "{compressed:?}");
    let smb_direct = total(|plan| {
        plan.network.transport = Some(Transport::Rdma);
        plan.network.link_speed = Some(BitRate::from_gigabits(40));
    });
    assert!(smb_direct.likely < Duration::from_secs(10), "{smb_direct:?}");
}

/// About half of the sampled outages are shorter than the sum of the likely detection, startup and
/// boot times.
#[test]
fn the_likely_outage_is_near_the_median() {
    for platform in PlatformId::all() {
        let plan = plan(platform, &[VmGroup::new("vm", Memory::from_gib(8), 2)]);
        let likely = range(&plan, &plan.vms[0]).likely;
        let detection = Detection::from_plan(&plan);
        let outage = |case: &Case| {
            let start_up = case.time(UncertainInput::StartUp, START_UP.value, false);
            detection.in_case(case) + start_up + boot(platform, &plan.vms[0], case)
        };
        let below = Case::draws().filter(|case| outage(case) < likely).count();
        assert!((8..=24).contains(&below), "{platform:?}: {below} of 32");
    }
}

/// The first VM's likely total time and downtime, each divided by the median of its samples. `None`
/// if the likely migration does not finish.
fn ratios_to_median(plan: &Plan) -> Option<[f64; 2]> {
    let (environment, group) = (Environment::from_plan(plan), &plan.vms[0]);
    let times = |case: &Case| {
        let vm = VmInputs::from_group(group, plan.platform).in_case(group, case);
        let times = outcome(&environment.in_case(case).live(&vm)?).times()?;
        Some([times.total, times.downtime].map(|time| time.as_secs_f64()))
    };
    let likely = times(&Case::LIKELY)?;
    let samples = Case::draws().map(|case| times(case).unwrap_or([f64::MAX; 2]));
    let all_times: Vec<[f64; 2]> = samples.chain([likely]).collect();
    let median_time =
        |index: usize| median(&all_times.iter().map(|times| times[index]).collect::<Vec<_>>());
    Some([0, 1].map(|index| likely[index] / median_time(index)))
}

/// The minimum, median and maximum of [`ratios_to_median`], for the total time and for the
/// downtime.
fn recorded_ratios(platform: PlatformId) -> [[f64; 3]; 2] {
    use PlatformId::*;
    match platform {
        HyperV2008 => unreachable!("it has no live migration"),
        HyperV2008R2 | HyperV2012 => [[0.89, 0.98, 1.12], [0.94, 0.99, 1.09]],
        HyperV2012R2 | HyperV2016 | HyperV2019 | HyperV2022 | HyperV2025 | AzureLocal => {
            [[0.94, 1.07, 1.29], [0.84, 0.99, 1.10]]
        }
        Vsphere6 => [[0.78, 0.93, 0.98], [0.73, 0.92, 1.36]],
        Vsphere7 | Vsphere8 | Vsphere9 => [[0.84, 0.93, 0.98], [0.73, 0.92, 1.36]],
        XenServer8 | XcpNg => [[0.85, 1.03, 1.18], [0.72, 1.00, 1.00]],
        Proxmox => [[0.95, 0.99, 1.08], [0.69, 0.80, 0.81]],
        KubeVirt => [[0.95, 0.98, 1.00], [0.96, 0.96, 1.07]],
        KvmPacemaker | CloudStack | OpenStack | Ovirt | KvmOther | NutanixAhv => {
            [[0.60, 0.92, 1.01], [0.96, 0.96, 1.00]]
        }
        // The likely downtime is a few milliseconds, so the resume time dominates the samples.
        Ganeti => [[0.76, 0.8, 0.8], [0.085, 0.151, 0.348]],
    }
}

/// The ratio of the likely time to the median of the samples stays close to each platform's
/// recorded values, which `docs/reference/migration.md` summarizes.
#[test]
fn likely_times_keep_their_ratio_to_the_median() {
    let mut changed = Vec::new();
    for platform in PlatformId::all().filter(|id| id.facts().live_migration.value) {
        let mut ratios = Vec::new();
        for (step, gigabits) in (0..=8).flat_map(|step| [1, 10, 25].map(|link| (step, link))) {
            let vm = VmGroup::new("vm", Memory::from_gib(1 << step), 2);
            let mut plan = plan(platform, &[vm]);
            plan.network.link_speed = Some(BitRate::from_gigabits(gigabits));
            ratios.extend(ratios_to_median(&plan));
        }
        for (index, expected) in recorded_ratios(platform).into_iter().enumerate() {
            let ratios: Vec<f64> = ratios.iter().map(|pair| pair[index]).collect();
            let min = ratios.iter().copied().fold(f64::MAX, f64::min);
            let max = ratios.iter().copied().fold(0.0, f64::max);
            let actual = [min, median(&ratios), max];
            let is_near = |(actual, expected): (&f64, f64)| {
                (actual - expected).abs() <= (0.03 * expected).max(0.001)
            };
            if !actual.iter().zip(expected).all(is_near) {
                changed.push(format!("{platform:?}: {actual:.3?} instead of {expected:?}"));
            }
        }
    }
    assert!(changed.is_empty(), "{changed:#?}");
}
