//! Compares the model with published measurements.
//!
//! Most users know only memory size, link speed, platform and workload. With these inputs, most
//! measured times must be inside the range, and the range must be narrow enough to be useful. With
//! the reported conditions too, the likely time must be near the measured one.

use std::time::Duration;

use headroom::migration::band::{Band, Bands, Range};
use headroom::migration::precopy::outcome;
use headroom::migration::{Detection, Environment, START_UP, VmInputs, boot, range};
use headroom::model::{Plan, PlatformId, Transport, VmGroup, WorkloadProfile};
use headroom::settings::choices::Choice;
use headroom::settings::ranges::{Case, Unsure};
use headroom::units::{BitRate, ByteRate, Memory, Percent};

use super::plan;
use super::points::{Known, LATER, POINTS, Point, Switched, UNSEEN, WELL_KNOWN};

/// The plan of a user who knows only size, link and workload.
fn usual(point: &Point) -> Plan {
    let mut vm = VmGroup::new("vm", Memory::from_mib(point.memory_mib), 2);
    vm.workload.profile = point.workload;
    let mut plan = plan(point.platform, &[vm]);
    let bits = (point.gigabits * 1e9) as u64;
    plan.network.link_speed = Some(BitRate::from_bits_per_second(bits));
    match point.switched {
        Switched::Nothing => {}
        Switched::Tunnel => plan.network.transport = Some(Transport::Tunnel),
        Switched::Channels(channels) => plan.network.streams = Some(channels),
    }
    plan
}

fn without_workload(point: &Point) -> Plan {
    let mut plan = usual(point);
    plan.vms[0].workload.profile = WorkloadProfile::General;
    plan
}

/// The plan with all published inputs, which replace the workload's assumptions.
fn informed(point: &Point, known: &Known) -> Plan {
    let mut plan = without_workload(point);
    let vm = &mut plan.vms[0];
    let memory = |mib: u64| Memory::from_mib(mib.min(point.memory_mib));
    vm.memory_in_use = known.in_use_mib.map(memory);
    vm.workload.dirty_rate = known.dirty.map(ByteRate::from_megabytes);
    vm.workload.working_set = known.working_set_mib.map(memory);
    // Who publishes what was sent has it from QEMU, whose times have nothing around the copy.
    let is_sent = known.in_use_mib.is_some_and(|mib| mib < u64::MAX >> 20);
    let by_qemu = (is_sent && point.platform == PlatformId::KvmPacemaker).then_some(1);
    let setup = known.setup_ms.or(by_qemu);
    plan.network.setup = setup.map(Duration::from_millis);
    plan.network.empty_page = known.empty_page;
    if known.is_capped {
        let bytes = (point.gigabits * 1e9 / 8.0) as u64;
        plan.network.bandwidth_cap = Some(ByteRate::from_bytes_per_second(bytes));
        plan.network.link_speed = None;
    }
    if let Some(reached) = known.megabytes {
        // What a connection reached is known, whatever held it back.
        let reached = BitRate::from_bits_per_second(8_000_000 * reached);
        plan.network.link_speed = Some(BitRate::from_gigabits(400));
        plan.network.stream_limit = Some(reached);
        plan.network.streams = None;
    }
    plan
}

fn bands(plan: &Plan) -> Band {
    Bands::of(plan).away(&plan.vms[0]).live.unwrap()
}

/// Measured times, and how many of them lie in their bands.
#[derive(Default)]
struct Count {
    all: u32,
    inside: u32,
    widths: Vec<f64>,
    errors: Vec<f64>,
}

impl Count {
    fn add(&mut self, what: &str, band: &Range, measured: Option<f64>) {
        let Some(measured) = measured else { return };
        let [low, likely] = [band.low, band.likely].map(|time| time.as_secs_f64());
        let high = band.high.map_or(f64::MAX, |high| high.as_secs_f64());
        let is_inside = (low..=high).contains(&measured);
        self.all += 1;
        self.inside += u32::from(is_inside);
        self.widths.push(high / low);
        self.errors.push((likely / measured - 1.0).abs());
        let outside = if is_inside { "" } else { " OUTSIDE" };
        println!("{what}: {measured} s, {likely:.3} s ({low:.3} to {high:.3}){outside}");
    }

    /// Counts a migration that finished although the model predicts that it does not converge.
    fn add_miss(&mut self, what: &str, measured: Option<f64>) {
        let Some(measured) = measured else { return };
        self.all += 1;
        self.widths.push(f64::MAX);
        println!("{what}: {measured} s, does not converge OUTSIDE");
    }

    fn share(&self) -> f64 {
        f64::from(self.inside) / f64::from(self.all)
    }
}

fn median(values: &[f64]) -> f64 {
    let mut values = values.to_vec();
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

/// The totals and the downtimes of these points beside what somebody reads who knows size, link and workload.
fn by_default(
    points: impl Iterator<Item = &'static Point>,
    plan: fn(&Point) -> Plan,
) -> (Count, Count) {
    let (mut totals, mut downtimes) = (Count::default(), Count::default());
    for point in points {
        let plan = plan(point);
        let Some(band) = Bands::of(&plan).away(&plan.vms[0]).live else {
            totals.add_miss(point.what, point.total);
            downtimes.add_miss(point.what, point.downtime);
            continue;
        };
        totals.add(point.what, &band.total, point.total);
        downtimes.add(point.what, &band.downtime, point.downtime);
    }
    println!(
        "{} of {} totals inside, {:.1} times wide; {} of {} downtimes, {:.1} times wide",
        totals.inside,
        totals.all,
        median(&totals.widths),
        downtimes.inside,
        downtimes.all,
        median(&downtimes.widths)
    );
    (totals, downtimes)
}

/// The ranges were set with all of these points known.
#[test]
fn three_of_four_published_times_lie_in_the_default_band() {
    let all = POINTS.iter().chain(&LATER).chain(&UNSEEN);
    let (totals, downtimes) = by_default(all, usual);
    let width = median(&totals.widths);
    assert!(totals.share() >= 0.75, "{}", totals.share());
    assert!(downtimes.share() >= 0.75, "{}", downtimes.share());
    assert!(width <= 4.0, "{width}");
    assert!(median(&downtimes.widths) <= 15.0);
}

/// Compares the rows of one set in `published.csv`, from their size, link, workload and non-default option.
fn compare_set(set: &str) -> (Count, Count) {
    let (mut totals, mut downtimes) = (Count::default(), Count::default());
    let rows = include_str!("../../../../../tests/migration/published.csv").lines();
    for row in rows.filter(|row| row.starts_with(set)) {
        let cells: Vec<&str> = row.split(',').collect();
        let mut vm = VmGroup::new("vm", Memory::from_mib(cells[3].parse().unwrap()), 2);
        vm.workload.profile = WorkloadProfile::of_key(cells[2]).unwrap();
        let mut plan = plan(PlatformId::from_key(cells[1]).unwrap(), &[vm]);
        let network = &mut plan.network;
        network.link_speed = Some(BitRate::from_gigabits(cells[4].parse().unwrap()));
        match cells[5].split_once('=').unwrap_or((cells[5], "")) {
            ("uncompressed", _) => network.compression_ratio = Some(Percent::HUNDRED),
            ("tunnel", _) => network.transport = Some(Transport::Tunnel),
            ("rdma", _) => network.transport = Some(Transport::Rdma),
            ("streams", number) => network.streams = Some(number.parse().unwrap()),
            ("cap", mib) => {
                network.bandwidth_cap = Some(ByteRate::from_bytes_per_second(
                    mib.parse::<u64>().unwrap() << 20,
                ))
            }
            (other, _) => assert_eq!(other, ""),
        }
        let (band, what) = (bands(&plan), cells[1..6].join(" "));
        totals.add(&what, &band.total, cells[6].parse().ok());
        downtimes.add(&what, &band.downtime, cells[7].parse().ok());
    }
    for (name, count) in [("totals", &totals), ("downtimes", &downtimes)] {
        println!(
            "{set}: {} of {} {name} inside, {:.1} times wide",
            count.inside,
            count.all,
            median(&count.widths)
        );
    }
    (totals, downtimes)
}

#[test]
fn the_tuning_set_matches_the_manual() {
    let (totals, downtimes) = compare_set("tuning");
    assert_eq!(
        [totals.inside, totals.all, downtimes.inside, downtimes.all],
        [17, 19, 16, 16]
    );
}

/// Do not tune the model to these rows. If the counts change, update the manual and the README.
#[test]
fn the_held_out_set_matches_the_manual() {
    let (totals, downtimes) = compare_set("held-out");
    assert_eq!(
        [totals.inside, totals.all, downtimes.inside, downtimes.all],
        [6, 10, 4, 6]
    );
}

/// The group that was collected last. Most of its guests use little memory, whatever their workload.
#[test]
fn three_of_five_unseen_times_lie_in_the_default_band() {
    let (totals, _) = by_default(UNSEEN.iter(), usual);
    assert!(totals.share() >= 0.6, "{}", totals.share());
    let (_, downtimes) = by_default(UNSEEN.iter(), without_workload);
    assert!(downtimes.share() >= 0.75, "{}", downtimes.share());
}

/// The totals of these points beside what somebody reads who knows more, and the largest error.
fn with_what_was_true(points: impl Iterator<Item = &'static Point>) -> (Count, f64) {
    let (mut totals, mut downtimes) = (Count::default(), Count::default());
    for point in points {
        let Some(known) = &point.known else { continue };
        let plan = informed(point, known);
        let band = bands(&plan);
        totals.add(point.what, &band.total, point.total);
        downtimes.add(point.what, &band.downtime, point.downtime);
    }
    let worst = totals.errors.iter().copied().fold(0.0, f64::max);
    println!(
        "{} of {} totals inside, median error {:.3}, worst {worst:.3}; {} of {} downtimes, {:.3}",
        totals.inside,
        totals.all,
        median(&totals.errors),
        downtimes.inside,
        downtimes.all,
        median(&downtimes.errors)
    );
    assert!(downtimes.share() >= 0.75, "{}", downtimes.share());
    assert!(median(&totals.errors) <= 0.1);
    (totals, worst)
}

#[test]
fn with_what_was_true_there_the_likely_time_is_near() {
    let (totals, worst) = with_what_was_true(POINTS.iter().chain(&LATER));
    // Of ten times eight lie in a band.
    assert!(totals.share() >= 0.75, "{}", totals.share());
    assert!(worst <= 0.5, "{worst}");
    // Idle guests write less than is likely: what is unseen lies at the lower end of its band. In one
    // case a single stream filled a link of 10 Gbit/s, of which five are likely.
    let (_, worst) = with_what_was_true(UNSEEN.iter());
    assert!(worst <= 0.5, "{worst}");
}

/// All that were published, with what was true there.
fn informed_bands() -> impl Iterator<Item = (&'static Point, Band)> {
    let all = POINTS.iter().chain(&LATER).chain(&UNSEEN);
    all.filter_map(|point| Some((point, bands(&informed(point, point.known.as_ref()?)))))
}

/// QEMU stops a guest that keeps writing just below its limit, not at a usual part of it. Three of these six stood
/// still for much longer than was permitted, for reasons that are not told.
#[test]
fn a_guest_that_is_known_to_write_stands_still_for_all_that_is_permitted() {
    let mut downtimes = Count::default();
    for (point, band) in informed_bands() {
        if point.known.is_some_and(|known| known.dirty.is_some()) {
            downtimes.add(point.what, &band.downtime, point.downtime);
        }
    }
    assert_eq!((downtimes.all, downtimes.inside), (6, 6));
    let near = downtimes.errors.iter().filter(|error| **error <= 0.1);
    assert_eq!(near.count(), 3, "{:?}", downtimes.errors);
}

/// Nobody has published how the other guests wrote, and the same guest stands still for 9 ms or for 130. So the
/// likely downtime is held against the best that one time for each platform can be, chosen when all are known.
#[test]
fn other_downtimes_are_nearly_as_near_as_hindsight() {
    for platform in [PlatformId::KvmPacemaker, PlatformId::Proxmox] {
        let (mut downtimes, mut measured) = (Count::default(), Vec::new());
        for (point, band) in informed_bands().filter(|(point, _)| point.platform == platform) {
            downtimes.add(point.what, &band.downtime, point.downtime);
            measured.extend(point.downtime);
        }
        let error_of = |ms: u32| {
            let error = |measured: &f64| (f64::from(ms) / 1e3 / measured - 1.0).abs();
            median(&measured.iter().map(error).collect::<Vec<_>>())
        };
        let best = (1..1_000).map(error_of).fold(f64::MAX, f64::min);
        let found = median(&downtimes.errors);
        println!("{platform:?}: {found:.2} off in the middle, with hindsight {best:.2}");
        assert!(found <= best + 0.1, "{platform:?}: {found}, {best}");
    }
}

/// The first points are the best documented. All their times are in range.
#[test]
fn the_best_known_times_lie_in_their_ranges() {
    for point in &POINTS[..WELL_KNOWN] {
        let Some(known) = &point.known else { continue };
        let (band, mut times) = (bands(&informed(point, known)), Count::default());
        times.add(point.what, &band.total, point.total);
        times.add(point.what, &band.downtime, point.downtime);
        assert_eq!(times.inside, times.all, "{}", point.what);
    }
}

/// A larger VM takes no less time, and stands still for no less, whatever runs in it, and whether somebody has
/// told how fast its memory changes. Only Proxmox VE slows a busy guest in steps and permits more downtime in
/// others: there a larger VM may stand still for less.
#[test]
fn the_likely_times_grow_with_the_memory() {
    let told = [20, 100, 120, 1_200].map(|rate| {
        (
            WorkloadProfile::General,
            Some(ByteRate::from_megabytes(rate)),
        )
    });
    let profiles = WorkloadProfile::ALL.iter().map(|profile| (*profile, None));
    let workloads: Vec<_> = profiles.chain(told).collect();
    let mut falls = Vec::new();
    let platforms = PlatformId::all().filter(|id| id.facts().live_migration.value);
    for platform in platforms.filter(|id| *id != PlatformId::Proxmox) {
        for ((profile, rate), gigabits) in workloads
            .iter()
            .flat_map(|workload| [1, 10, 25].map(|gigabits| (*workload, gigabits)))
        {
            let mut most = [0.0f64; 2];
            let mut fallen = 0.0f64;
            for step in 0..=40 {
                let mib = (1024.0 * (f64::from(step) / 4.0).exp2()) as u64;
                let mut vm = VmGroup::new("vm", Memory::from_mib(mib), 2);
                vm.workload.profile = profile;
                vm.workload.dirty_rate = rate;
                let mut plan = plan(platform, &[vm]);
                plan.network.link_speed = Some(BitRate::from_gigabits(gigabits));
                let Some(band) = Bands::of(&plan).away(&plan.vms[0]).live else {
                    break;
                };
                for (most, range) in most.iter_mut().zip([band.total, band.downtime]) {
                    let likely = range.likely.as_secs_f64();
                    fallen = fallen.max(1.0 - likely / most.max(likely));
                    *most = most.max(likely);
                }
            }
            if fallen > 0.02 {
                falls.push((platform, profile, rate, gigabits, fallen));
            }
        }
    }
    assert!(falls.is_empty(), "{falls:#?}");
}

/// An idle CentOS of 4 GiB on 1 GbE, with two permitted downtimes (KubeVirt VEP 291).
#[test]
fn the_downtime_follows_the_permitted_one() {
    for (limit, measured) in [(300, 0.244), (150, 0.129)] {
        let mut vm = VmGroup::new("vm", Memory::from_gib(4), 2);
        vm.workload.profile = WorkloadProfile::Idle;
        let mut plan = plan(PlatformId::KvmPacemaker, &[vm]);
        plan.network.link_speed = Some(BitRate::from_gigabits(1));
        plan.network.downtime_limit = Some(Duration::from_millis(limit));
        let downtime = bands(&plan).downtime;
        let [low, high] = [downtime.low, downtime.high.unwrap()].map(|time| time.as_secs_f64());
        assert!(
            low <= measured && measured <= high,
            "{limit} ms: {downtime:?}"
        );
    }
}

/// Microsoft's chart of 2012 R2: TCP more than 60 s, compressed about 15, SMB Direct less than 10. Of the VM
/// nothing is told: with 8 GiB on 1 GbE TCP takes as long, and compression to a quarter as much less.
#[test]
fn compression_and_rdma_shorten_as_microsoft_shows() {
    let total = |change: fn(&mut Plan)| {
        let mut vm = VmGroup::new("vm", Memory::from_gib(8), 2);
        vm.workload.profile = WorkloadProfile::Idle;
        vm.memory_in_use = Some(Memory::from_gib(8));
        let mut plan = plan(PlatformId::HyperV2012R2, &[vm]);
        plan.network.link_speed = Some(BitRate::from_gigabits(1));
        change(&mut plan);
        bands(&plan).total
    };
    let plain = total(|plan| plan.network.compression_ratio = Some(Percent::HUNDRED));
    assert!(plain.likely > Duration::from_secs(60), "{plain:?}");
    let compressed = total(|plan| plan.network.compression_ratio = Some(Percent::new(400)));
    let [low, high] = [compressed.low, compressed.high.unwrap()].map(|time| time.as_secs_f64());
    assert!(low <= 19.0 && high >= 15.0, "{compressed:?}");
    let direct = total(|plan| {
        plan.network.transport = Some(Transport::Rdma);
        plan.network.link_speed = Some(BitRate::from_gigabits(40));
    });
    assert!(direct.likely < Duration::from_secs(10), "{direct:?}");
}

/// Half of all draws of a sum lie below what is said with the likely values.
#[test]
fn a_sum_of_likely_values_is_in_the_middle() {
    for platform in PlatformId::all() {
        let plan = plan(platform, &[VmGroup::new("vm", Memory::from_gib(8), 2)]);
        let likely = range(&plan, &plan.vms[0]).likely;
        let detection = Detection::of(&plan);
        let start = |case: &Case| {
            let start_up = case.time(Unsure::StartUp, START_UP.value, false);
            detection.in_case(case) + start_up + boot(platform, &plan.vms[0], case)
        };
        let below = Case::draws().filter(|case| start(case) < likely).count();
        assert!((8..=24).contains(&below), "{platform:?}: {below} of 32");
    }
}

/// The likely total and downtime of the first VM, each as a multiple of the middle of its draws.
fn of_the_middle(plan: &Plan) -> Option<[f64; 2]> {
    let (environment, group) = (Environment::of(plan), &plan.vms[0]);
    let times = |case: &Case| {
        let vm = VmInputs::of(group, plan.platform).in_case(group, case);
        let times = outcome(&environment.in_case(case).live(&vm)?).times()?;
        Some([times.total, times.downtime].map(|time| time.as_secs_f64()))
    };
    let likely = times(&Case::LIKELY)?;
    let draws = Case::draws().map(|case| times(case).unwrap_or([f64::MAX; 2]));
    let all: Vec<[f64; 2]> = draws.chain([likely]).collect();
    let middle = |at: usize| median(&all.iter().map(|times| times[at]).collect::<Vec<_>>());
    Some([0, 1].map(|at| likely[at] / middle(at)))
}

/// The minimum, median and maximum of [`of_the_middle`], for the total time and for the downtime.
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
        XenServer8 | XcpNg => [[1.00, 1.04, 1.18], [0.57, 1.00, 1.00]],
        Proxmox => [[0.95, 0.99, 1.08], [0.69, 0.80, 0.81]],
        KvmPacemaker | NutanixAhv => [[0.60, 0.92, 1.01], [0.96, 0.96, 1.00]],
        // The likely downtime is a few milliseconds, so the resume time dominates the samples.
        Ganeti => [[0.73, 0.77, 0.78], [0.018, 0.052, 0.223]],
    }
}

/// The ratio of the likely time to the median of the samples stays close to each platform's
/// recorded values, which `docs/migration.md` summarizes.
#[test]
fn likely_times_keep_their_ratio_to_the_median() {
    let mut changed = Vec::new();
    for platform in PlatformId::all().filter(|id| id.facts().live_migration.value) {
        let mut found = Vec::new();
        for (step, gigabits) in (0..=8).flat_map(|step| [1, 10, 25].map(|link| (step, link))) {
            let vm = VmGroup::new("vm", Memory::from_gib(1 << step), 2);
            let mut plan = plan(platform, &[vm]);
            plan.network.link_speed = Some(BitRate::from_gigabits(gigabits));
            found.extend(of_the_middle(&plan));
        }
        for (at, expected) in recorded_ratios(platform).into_iter().enumerate() {
            let found: Vec<f64> = found.iter().map(|both| both[at]).collect();
            let least = found.iter().copied().fold(f64::MAX, f64::min);
            let most = found.iter().copied().fold(0.0, f64::max);
            let actual = [least, median(&found), most];
            let is_near = |(actual, expected): (&f64, f64)| {
                (actual - expected).abs() <= (0.03 * expected).max(0.001)
            };
            if !actual.iter().zip(expected).all(is_near) {
                changed.push(format!(
                    "{platform:?}: {actual:.3?} instead of {expected:?}"
                ));
            }
        }
    }
    assert!(changed.is_empty(), "{changed:#?}");
}
