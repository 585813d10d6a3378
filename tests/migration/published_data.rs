//! Published measurements of live migrations, with their reported conditions.
//!
//! Each workload follows the source's description. Guests that were idle, freshly booted, or ran
//! only a CPU or network benchmark are `Idle`. OLTP and PostgreSQL are `DatabaseRead`. Memcached
//! and random writers of several hundred MB/s are `Cache`. All others are `General`.

use headroom_model::model::PlatformId::{HyperV2012, HyperV2016, KvmPacemaker, Proxmox};
use headroom_model::model::WorkloadProfile::{Cache, DatabaseRead, General, Idle};
use headroom_model::model::{PlatformId, WorkloadProfile};

/// One published migration, with its inputs and measured times.
pub struct Measurement {
    pub label: &'static str,
    pub workload: WorkloadProfile,
    pub platform: PlatformId,
    pub memory_mib: u64,
    /// The link speed or bandwidth cap in Gbit/s. 0.268 is 32 MiB/s, and 1.074 is 128 MiB/s.
    pub gigabits: f64,
    /// The total time in seconds, or `None` if it was not published.
    pub total: Option<f64>,
    /// The downtime in seconds, or `None` if it was not published.
    pub downtime: Option<f64>,
    /// The transfer option in use. A user who enables one knows it, so it counts as a basic input.
    pub option: TransferOption,
    /// Additional reported conditions, or `None` if the source gives too few. The memory usage that
    /// a guest reports does not count, because more than that is sent.
    pub conditions: Option<Conditions>,
}

/// How memory is transferred.
#[derive(Clone, Copy, PartialEq)]
pub enum TransferOption {
    Standard,
    /// An encrypted tunnel.
    Tunnel,
    /// This number of parallel streams.
    Channels(u32),
}

/// The inputs that a source reports in addition to memory size and link speed.
#[derive(Clone, Copy)]
pub struct Conditions {
    /// Memory in nonzero pages.
    pub in_use_mib: Option<u64>,
    /// The throughput that the migration reached.
    pub throughput_mb_s: Option<u64>,
    /// The rate at which the guest dirties its working set.
    pub dirty_mb_s: Option<u64>,
    pub working_set_mib: Option<u64>,
    /// The fixed overhead before and after the copy, derived from other migrations in the same
    /// environment.
    pub setup_ms: Option<u64>,
    /// The time to scan a zero page. Older QEMU versions scanned without AVX2.
    pub zero_page_ns: Option<u32>,
    /// Whether the speed is QEMU's bandwidth cap, on a link of unknown speed. The cap is lifted
    /// when the VM is paused.
    pub is_capped: bool,
}

const UNSPECIFIED: Conditions = Conditions {
    in_use_mib: None,
    throughput_mb_s: None,
    dirty_mb_s: None,
    working_set_mib: None,
    setup_ms: None,
    zero_page_ns: None,
    is_capped: false,
};

/// Conditions from a log that gives the amount of memory sent, but no dirty rate.
const fn sent(in_use_mib: u64) -> Conditions {
    Conditions { in_use_mib: Some(in_use_mib), ..UNSPECIFIED }
}

const fn at_throughput(throughput_mb_s: u64, conditions: Conditions) -> Conditions {
    Conditions { throughput_mb_s: Some(throughput_mb_s), ..conditions }
}

const fn with_setup(setup_ms: u64, conditions: Conditions) -> Conditions {
    Conditions { setup_ms: Some(setup_ms), ..conditions }
}

/// Sets the zero page scan of older QEMU versions, 1,000 ns instead of the default 200 ns.
const fn with_slow_scan(conditions: Conditions) -> Conditions {
    Conditions { zero_page_ns: Some(1_000), ..conditions }
}

const fn capped(conditions: Conditions) -> Conditions {
    Conditions { is_capped: true, ..conditions }
}

/// One table row. The pairs are (memory in MiB, Gbit/s) and (total time, downtime) in seconds. `8
/// << 10` is 8 GiB.
const fn point(
    label: &'static str,
    workload: WorkloadProfile,
    platform: PlatformId,
    (memory_mib, gigabits): (u64, f64),
    (total, downtime): (Option<f64>, Option<f64>),
    conditions: Option<Conditions>,
) -> Measurement {
    Measurement {
        label,
        workload,
        platform,
        memory_mib,
        gigabits,
        total,
        downtime,
        option: TransferOption::Standard,
        conditions,
    }
}

const fn with_option(option: TransferOption, point: Measurement) -> Measurement {
    Measurement { option, ..point }
}

/// Migrations in the Proxmox lab with Ceph and iSCSI took about 10 s in addition to the copy.
const LAB_SETUP_MS: u64 = 10_000;
/// OpenStack takes about 7 s in addition to the copy, which takes 2.35 s per GB.
const NOVA_SETUP_MS: u64 = 7_000;

/// The number of entries at the start of [`FIRST_SET`] that are documented best.
pub const WELL_DOCUMENTED: usize = 13;

/// The first group. Its order matters for [`WELL_DOCUMENTED`]. See [`point`] for the columns.
#[rustfmt::skip]
pub static FIRST_SET: [Measurement; 33] = [
    point("QEMU documentation, qatzip: 8 channels, no compression", General, KvmPacemaker, (64 << 10, 10.0), (Some(46.06), Some(0.040)), Some(at_throughput(1_356, sent(54 << 10)))),
    point("KubeVirt VEP 291: OpenShift worker", General, KvmPacemaker, (8 << 10, 1.0), (Some(112.4), Some(0.451)), Some(Conditions { dirty_mb_s: Some(81), working_set_mib: Some(2 << 10), in_use_mib: Some(8 << 10), ..UNSPECIFIED })),
    point("KubeVirt VEP 291: idle CentOS", Idle, KvmPacemaker, (4 << 10, 1.0), (None, Some(0.244)), None),
    point("OPNFV, before its patches", Idle, KvmPacemaker, (8 << 10, 10.0), (Some(2.07), Some(0.029)), None),
    point("OPNFV, before its patches, again", Idle, KvmPacemaker, (8 << 10, 10.0), (Some(2.271), Some(0.026)), None),
    point("Proxmox forum: own network, through SSH", General, Proxmox, (4 << 10, 10.0), (Some(18.0), Some(0.073)), Some(at_throughput(479, ALL_IN_USE))),
    point("Proxmox forum: NAS disk", General, Proxmox, (4 << 10, 1.0), (Some(40.0), Some(0.013)), Some(at_throughput(127, sent(3_891)))),
    point("Proxmox forum: 10 GbE", General, Proxmox, (16 << 10, 10.0), (Some(21.0), Some(0.059)), Some(at_throughput(846, sent(12_902)))),
    point("Proxmox forum: Alpine in RAM", Idle, Proxmox, (512, 1.0), (Some(7.0), Some(0.030)), Some(sent(138))),
    point("OpenStack Nova on shared storage", General, KvmPacemaker, (8 << 10, 10.0), (Some(25.7), None), Some(with_setup(NOVA_SETUP_MS, at_throughput(425, sent(7_629))))),
    point("OpenStack Nova, one of twelve", General, KvmPacemaker, (8 << 10, 10.0), (Some(22.4), None), Some(with_setup(NOVA_SETUP_MS - 1_000, at_throughput(425, sent(7_629))))),
    point("Hyper-V 2012, 512 MB on 1 GbE", General, HyperV2012, (512, 1.0), (Some(7.0), None), Some(ALL_IN_USE)),
    point("Hyper-V 2012, 512 MB on 10 GbE", General, HyperV2012, (512, 10.0), (Some(5.0), None), Some(at_throughput(339, ALL_IN_USE))),
    point("Hyper-V event 20415", General, HyperV2016, (4 << 10, 10.0), (None, Some(0.6)), None),
    point("Proxmox laboratory, idle", Idle, Proxmox, (2 << 10, 10.0), (Some(12.0), Some(0.053)), Some(with_setup(LAB_SETUP_MS, sent(280)))),
    point("Proxmox laboratory, CPU of the host", Idle, Proxmox, (2 << 10, 10.0), (Some(11.0), Some(0.074)), Some(with_setup(LAB_SETUP_MS, sent(280)))),
    point("Proxmox laboratory, web server", General, Proxmox, (2 << 10, 10.0), (Some(10.0), Some(0.033)), Some(with_setup(LAB_SETUP_MS, UNSPECIFIED))),
    point("Proxmox laboratory, half of the memory filled", General, Proxmox, (2 << 10, 10.0), (Some(14.0), Some(0.021)), Some(with_setup(LAB_SETUP_MS, sent(1_126)))),
    point("Proxmox laboratory, first move on Ceph", Idle, Proxmox, (2 << 10, 10.0), (Some(15.0), Some(0.130)), Some(with_setup(LAB_SETUP_MS, sent(280)))),
    point("Proxmox laboratory, network of its own", Idle, Proxmox, (2 << 10, 10.0), (Some(11.0), Some(0.009)), Some(with_setup(LAB_SETUP_MS, sent(290)))),
    point("Proxmox laboratory, with connections of the firewall", Idle, Proxmox, (2 << 10, 10.0), (Some(14.0), Some(0.093)), Some(with_setup(LAB_SETUP_MS, UNSPECIFIED))),
    point("Proxmox laboratory, without SSH", General, Proxmox, (2 << 10, 10.0), (Some(12.0), None), Some(with_setup(LAB_SETUP_MS, sent(1_126)))),
    point("Proxmox laboratory, iSCSI", Idle, Proxmox, (2 << 10, 10.0), (Some(10.0), None), Some(with_setup(LAB_SETUP_MS, sent(274)))),
    point("Proxmox laboratory, cloud image", Idle, Proxmox, (1 << 10, 10.0), (Some(10.0), Some(0.045)), Some(with_setup(LAB_SETUP_MS, UNSPECIFIED))),
    point("QEMU documentation, threads: idle", Idle, KvmPacemaker, (4 << 10, 1.0), (Some(3.333), Some(0.100)), Some(at_throughput(112, sent(355)))),
    point("QEMU documentation, threads: random writes", General, KvmPacemaker, (4 << 10, 1.0), (Some(37.369), Some(0.337)), Some(at_throughput(117, ALL_IN_USE))),
    point("QEMU mailing list, IAA: 1 GiB/s", General, KvmPacemaker, (64 << 10, 8.6), (Some(57.2), Some(0.058)), Some(at_throughput(1_090, sent(58_982)))),
    with_option(TransferOption::Channels(2), point("QEMU mailing list, IAA: 2 channels on 100 GbE", General, KvmPacemaker, (64 << 10, 100.0), (Some(7.493), Some(0.064)), Some(at_throughput(8_348, sent(58_982))))),
    with_option(TransferOption::Channels(4), point("QEMU mailing list, IAA: 4 channels on 100 GbE", General, KvmPacemaker, (64 << 10, 100.0), (Some(5.901), Some(0.049)), Some(at_throughput(10_604, sent(58_982))))),
    with_option(TransferOption::Channels(8), point("QEMU mailing list, IAA: 8 channels on 100 GbE", General, KvmPacemaker, (64 << 10, 100.0), (Some(5.789), Some(0.058)), Some(at_throughput(10_811, sent(58_982))))),
    with_option(TransferOption::Tunnel, point("OpenStack Nova through a tunnel, 4 GiB", General, KvmPacemaker, (4 << 10, 10.0), (Some(30.0), None), Some(with_setup(NOVA_SETUP_MS, at_throughput(195, ALL_IN_USE))))),
    with_option(TransferOption::Tunnel, point("OpenStack Nova through a tunnel, 8 GiB", General, KvmPacemaker, (8 << 10, 10.0), (Some(52.8), None), Some(with_setup(NOVA_SETUP_MS, at_throughput(195, ALL_IN_USE))))),
    with_option(TransferOption::Tunnel, point("OpenStack Nova through a tunnel, 16 GiB", General, KvmPacemaker, (16 << 10, 10.0), (Some(96.2), None), Some(with_setup(NOVA_SETUP_MS, at_throughput(195, ALL_IN_USE))))),
];

/// A second group, for which the ranges were widened.
#[rustfmt::skip]
pub static SECOND_SET: [Measurement; 18] = [
    point("QEMU mailing list 2019: 900 MB/s of random writes", Cache, KvmPacemaker, (13 << 10, 10.0), (Some(38.0), None), None),
    point("QEMU mailing list 2019: the same, log not cleared", Cache, KvmPacemaker, (13 << 10, 10.0), (Some(58.0), None), None),
    point("Proxmox 2014, busy, without SSH", General, Proxmox, (6 << 10, 10.0), (Some(39.0), Some(0.262)), Some(with_setup(16_000, at_throughput(374, sent(6_850))))),
    point("Proxmox 2014, through SSH", General, Proxmox, (1 << 10, 10.0), (Some(21.0), Some(0.054)), Some(at_throughput(66, sent(1_011)))),
    point("ZStack, nearly idle", Idle, KvmPacemaker, (8 << 10, 1.0), (Some(12.287), Some(0.240)), Some(at_throughput(113, sent(1_326)))),
    point("ZStack, nearly idle, again", Idle, KvmPacemaker, (8 << 10, 1.0), (Some(13.705), Some(0.201)), Some(at_throughput(102, sent(1_326)))),
    point("Seoul National University: mplayer", General, KvmPacemaker, (2 << 10, 1.0), (Some(22.439), Some(0.695)), Some(with_dirty_rate(93))),
    point("Seoul National University: bzip", General, KvmPacemaker, (2 << 10, 1.0), (Some(21.412), Some(0.297)), Some(with_dirty_rate(20))),
    point("Seoul National University: parsec", General, KvmPacemaker, (2 << 10, 1.0), (Some(21.89), Some(0.291)), Some(with_dirty_rate(13))),
    point("Seoul National University: dacapo", General, KvmPacemaker, (2 << 10, 1.0), (Some(20.649), Some(0.442)), Some(with_dirty_rate(65))),
    point("Seoul National University: a writer", General, KvmPacemaker, (2 << 10, 1.0), (Some(20.376), Some(0.322)), Some(with_dirty_rate(48))),
    point("OpenStack Nova on Ceph, 16 GiB", General, KvmPacemaker, (16 << 10, 10.0), (Some(41.46), None), Some(with_setup(NOVA_SETUP_MS, at_throughput(425, ALL_IN_USE)))),
    point("ZHAW: OpenStack, 512 MB, idle", Idle, KvmPacemaker, (512, 1.0), (Some(4.9), Some(0.7)), None),
    point("ZHAW: OpenStack, 2 GiB, idle", Idle, KvmPacemaker, (2 << 10, 1.0), (Some(5.6), Some(0.7)), None),
    point("ZHAW: OpenStack, 4 GiB, idle", Idle, KvmPacemaker, (4 << 10, 1.0), (Some(7.0), Some(0.8)), None),
    point("ZHAW: OpenStack, 8 GiB, idle", Idle, KvmPacemaker, (8 << 10, 1.0), (Some(9.6), Some(0.8)), None),
    point("ZHAW: OpenStack, 16 GiB, idle", Idle, KvmPacemaker, (16 << 10, 1.0), (Some(15.3), Some(0.9)), None),
    point("ZHAW: OpenStack, 16 GiB, on a busy host", Idle, KvmPacemaker, (16 << 10, 1.0), (Some(18.3), None), None),
];

/// The last group, collected without knowledge of the ranges, which were barely adjusted for it.
/// The link speeds of hosts A and B are inferred from their throughput. The speeds of the last five
/// entries are QEMU bandwidth caps.
#[rustfmt::skip]
pub static THIRD_SET: [Measurement; 38] = [
    point("QEMU mailing list 2016: just booted", Idle, KvmPacemaker, (8192, 10.0), (Some(1.894), None), Some(with_slow_scan(at_throughput(1_122, sent(389))))),
    point("QEMU mailing list 2016: filled", General, KvmPacemaker, (8192, 10.0), (Some(7.436), None), Some(at_throughput(1_122, sent(7_955)))),
    point("Proxmox: a busy Kubernetes worker", General, Proxmox, (16384, 1.0), (Some(154.0), Some(0.023)), Some(ALL_IN_USE)),
    point("DPDK documentation, 32 MiB/s", Idle, KvmPacemaker, (1536, 0.268), (Some(11.834), Some(0.018)), Some(capped(sent(380)))),
    point("DPDK documentation, 32 MiB/s, another card", Idle, KvmPacemaker, (1536, 0.268), (Some(11.619), Some(0.005)), Some(capped(sent(371)))),
    point("QEMU mailing list 2020: random writes of 800 MB/s", Cache, KvmPacemaker, (24576, 10.0), (Some(55.0), None), None),
    point("Hosts A: sysbench, 1 vCPU, 1 GiB", Idle, KvmPacemaker, (1024, 1.0), (Some(5.75), Some(0.162)), Some(sent(634))),
    point("Hosts A: sysbench, 1 vCPU, 2 GiB", Idle, KvmPacemaker, (2048, 1.0), (Some(6.19), Some(0.168)), Some(sent(654))),
    point("Hosts A: sysbench, 1 vCPU, 3 GiB", Idle, KvmPacemaker, (3072, 1.0), (Some(6.84), Some(0.179)), Some(sent(696))),
    point("Hosts A: sysbench, 1 vCPU, 4 GiB", Idle, KvmPacemaker, (4096, 1.0), (Some(7.12), Some(0.171)), Some(sent(697))),
    point("Hosts A: sysbench, 1 vCPU, 6 GiB", Idle, KvmPacemaker, (6144, 1.0), (Some(8.24), Some(0.174)), Some(sent(758))),
    point("Hosts A: sysbench, 1 vCPU, 8 GiB", Idle, KvmPacemaker, (8192, 1.0), (Some(9.14), Some(0.227)), Some(sent(795))),
    point("Hosts A: sysbench, 2 vCPUs, 1 GiB", Idle, KvmPacemaker, (1024, 1.0), (Some(6.73), Some(0.205)), Some(sent(744))),
    point("Hosts A: sysbench, 2 vCPUs, 4 GiB", Idle, KvmPacemaker, (4096, 1.0), (Some(8.31), Some(0.281)), Some(sent(831))),
    point("Hosts A: sysbench, 2 vCPUs, 8 GiB", Idle, KvmPacemaker, (8192, 1.0), (Some(10.17), Some(0.278)), Some(sent(912))),
    point("Hosts B: memcached, 1 GiB", Cache, KvmPacemaker, (1024, 1.0), (Some(10.83), Some(0.405)), Some(sent(1153))),
    point("Hosts B: memcached, 2 GiB", Cache, KvmPacemaker, (2048, 1.0), (Some(22.69), Some(0.423)), Some(sent(2458))),
    point("Hosts B: memcached, 4 GiB", Cache, KvmPacemaker, (4096, 1.0), (Some(32.15), Some(0.158)), Some(sent(3570))),
    point("Hosts B: memcached, 8 GiB", Cache, KvmPacemaker, (8192, 1.0), (Some(33.43), Some(0.145)), Some(sent(3676))),
    point("Hosts B: memcached, 12 GiB", Cache, KvmPacemaker, (12288, 1.0), (Some(34.34), Some(0.153)), Some(sent(3742))),
    point("Hosts B: memcached, 16 GiB", Cache, KvmPacemaker, (16384, 1.0), (Some(37.58), Some(0.144)), Some(sent(4067))),
    point("Hosts B: OLTP, 1 GiB", DatabaseRead, KvmPacemaker, (1024, 1.0), (Some(8.04), Some(0.142)), Some(sent(900))),
    point("Hosts B: OLTP, 2 GiB", DatabaseRead, KvmPacemaker, (2048, 1.0), (Some(8.85), Some(0.08)), Some(sent(980))),
    point("Hosts B: OLTP, 4 GiB", DatabaseRead, KvmPacemaker, (4096, 1.0), (Some(9.34), Some(0.063)), Some(sent(1014))),
    point("Hosts B: OLTP, 8 GiB", DatabaseRead, KvmPacemaker, (8192, 1.0), (Some(10.57), Some(0.108)), Some(sent(1122))),
    point("Hosts B: OLTP, 12 GiB", DatabaseRead, KvmPacemaker, (12288, 1.0), (Some(11.84), Some(0.108)), Some(sent(1224))),
    point("Hosts B: OLTP, 16 GiB", DatabaseRead, KvmPacemaker, (16384, 1.0), (Some(13.14), Some(0.125)), Some(sent(1342))),
    point("Hosts B: sysbench, 1 GiB", Idle, KvmPacemaker, (1024, 1.0), (Some(6.52), Some(0.033)), Some(sent(730))),
    point("Hosts B: sysbench, 2 GiB", Idle, KvmPacemaker, (2048, 1.0), (Some(6.81), Some(0.033)), Some(sent(753))),
    point("Hosts B: sysbench, 4 GiB", Idle, KvmPacemaker, (4096, 1.0), (Some(7.33), Some(0.024)), Some(sent(797))),
    point("Hosts B: sysbench, 8 GiB", Idle, KvmPacemaker, (8192, 1.0), (Some(8.38), Some(0.023)), Some(sent(880))),
    point("Hosts B: sysbench, 12 GiB", Idle, KvmPacemaker, (12288, 1.0), (Some(9.35), Some(0.035)), Some(sent(965))),
    point("Hosts B: sysbench, 16 GiB", Idle, KvmPacemaker, (16384, 1.0), (Some(10.42), Some(0.026)), Some(sent(1038))),
    point("Thesis on QEMU, 128 MiB/s: PostgreSQL", DatabaseRead, KvmPacemaker, (8192, 1.074), (Some(17.188), Some(0.0153)), Some(capped(sent(2243)))),
    point("QEMU, 128 MiB/s: nearly idle", Idle, KvmPacemaker, (4096, 1.074), (Some(5.503), Some(0.099)), Some(capped(sent(701)))),
    point("QEMU, 128 MiB/s: 1.6 GB of 2 GiB", General, KvmPacemaker, (2048, 1.074), (Some(12.95), Some(0.104)), Some(capped(sent(1604)))),
    point("QEMU, 32 MiB/s: nearly idle", Idle, KvmPacemaker, (8192, 0.268), (Some(15.549), Some(0.113)), Some(capped(sent(497)))),
    point("QEMU on POWER9, 128 MiB/s", General, KvmPacemaker, (16384, 1.074), (Some(20.873), Some(0.062)), Some(capped(sent(2552)))),
];

/// Conditions with a measured dirty rate. All memory counts as in use, because the guest touched
/// more than its working set.
const fn with_dirty_rate(dirty_mb_s: u64) -> Conditions {
    Conditions { dirty_mb_s: Some(dirty_mb_s), ..ALL_IN_USE }
}

/// All of the memory is in use. The value is the most MiB whose bytes fit into a `u64`.
const ALL_IN_USE: Conditions = sent(u64::MAX >> 20);
