//! Goodput of the migration links, which is their payload rate after protocol overhead.
//!
//! Expected values are in MB/s, and 1 Gbit/s is 125 MB/s. At an MTU of 1500, a frame has 1448 bytes
//! of payload in 1538 bytes, so the default 10 Gbit/s link gives 1177 MB/s. `alone` is the goodput
//! of a single migration, `shared` that of each of several, and `together` their sum. The last
//! argument of `assert_near` is a relative tolerance.

use headroom_migration::{Environment, goodput};
use headroom_model::model::{Plan, PlatformId, Transport};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::units::{BitRate, ByteRate, Percent};

use super::assert_near;

/// A plan without compression. Except on vSphere, a single stream can saturate a link.
fn plan(platform: PlatformId, vms: &[headroom_model::model::VmGroup]) -> Plan {
    let mut plan = super::plan(platform, vms);
    if platform != PlatformId::Vsphere8 {
        plan.network.stream_limit = Some(BitRate::from_gigabits(400));
    }
    plan.network.compression_ratio = Some(Percent::HUNDRED);
    plan
}

/// Asserts the goodput of one fully used link, in MB/s.
#[track_caller]
fn assert_goodput(gigabits: u64, mtu: u32, megabytes: f64) {
    let mut plan = plan(PlatformId::KvmPacemaker, &[]);
    plan.network.link_speed = Some(BitRate::from_gigabits(gigabits));
    plan.network.mtu = Some(mtu);
    let actual = goodput::alone(&EffectiveNetwork::from_plan(&plan)).megabytes();
    assert_near(actual, megabytes, 0.000_5);
}

/// Frame arithmetic: (MTU − 52) / (MTU + 38).
/// IP and TCP headers take 52 bytes, and Ethernet framing adds 38.
#[test]
fn headers_are_subtracted() {
    for (gigabits, megabytes) in
        [(1, 117.7), (10, 1177.0), (25, 2942.0), (40, 4707.0), (100, 11_768.0)]
    {
        assert_goodput(gigabits, 1500, megabytes);
    }
    for (gigabits, megabytes) in
        [(1, 123.8), (10, 1238.0), (25, 3094.0), (40, 4950.0), (100, 12_376.0)]
    {
        assert_goodput(gigabits, 9000, megabytes);
    }
    assert_goodput(10, 52, 0.0);
    assert_goodput(10, 0, 0.0);
}

/// Measured on 1 GbE: 119.5 to 122.8 MB/s (aidanfinn.com, Windows Server 2012 beta), and 116.3 to
/// 123.7 MB/s (Proxmox task logs).
#[test]
fn agrees_with_measurements_on_1_gbe() {
    assert_goodput(1, 1500, 117.7);
    for measured in [119.5, 122.8, 116.3, 123.7] {
        assert_near(117.7, measured, 0.05);
    }
}

/// SMBBandwidthLimitFactor 2500 caps live migration over SMB at a quarter of the adapters, SMB Direct
/// included; TCP and compression have no such cap.
#[test]
fn defaults_follow_the_platform_until_pinned() {
    let mut plan = plan(PlatformId::HyperV2022, &[]);
    let network = EffectiveNetwork::from_plan(&plan);
    assert_eq!(network.share.value, Percent::HUNDRED);
    assert_eq!(network.concurrent.value, 1);
    assert_eq!(network.link_speed.value, BitRate::from_gigabits(10));
    assert!(network.share.is_default());
    assert_near(goodput::alone(&network).megabytes(), 1177.0, 0.001);
    plan.network.transport = Some(Transport::Smb);
    let network = EffectiveNetwork::from_plan(&plan);
    assert_eq!(network.share.value, Percent::HUNDRED);
    plan.network.share = Some(Percent::new(25));
    let network = EffectiveNetwork::from_plan(&plan);
    assert_near(goodput::alone(&network).megabytes(), 1177.0 / 4.0, 0.001);

    plan.network.share = Some(Percent::HUNDRED);
    plan.network.links = Some(2);
    let network = EffectiveNetwork::from_plan(&plan);
    assert!(!network.share.is_default());
    // Two links give 2 × 1177 MB/s, and each of four migrations gets a quarter.
    assert_near(goodput::alone(&network).megabytes(), 2354.0, 0.001);
    assert_near(goodput::shared(&network, 4).megabytes(), 588.5, 0.001);

    plan.platform = PlatformId::HyperV2019;
    plan.network.share = None;
    let network = EffectiveNetwork::from_plan(&plan);
    assert_eq!(network.share.value, Percent::HUNDRED);
}

/// Covers the default limit of a single stream, and a platform's default compression.
#[test]
fn a_connection_does_not_fill_ten_gigabits_by_itself() {
    let default_goodput = |platform| {
        let plan = super::plan(platform, &[]);
        goodput::alone(&EffectiveNetwork::from_plan(&plan)).megabytes()
    };
    // A stream reaches 5.5 Gbit/s, or 687.5 MB/s. 2012 R2 also compresses by a factor of 1.4.
    assert_near(default_goodput(PlatformId::KvmPacemaker), 687.5, 1e-4);
    assert_near(default_goodput(PlatformId::HyperV2012), 687.5, 1e-4);
    assert_near(default_goodput(PlatformId::HyperV2012R2), 1.4 * 687.5, 1e-4);
}

#[test]
fn the_link_speed_for_a_goodput_is_its_inverse() {
    let environment = Environment::from_plan(&plan(PlatformId::HyperV2022, &[]));
    let goodput = goodput::alone(&environment.network);
    let speed = environment.link_speed_for(goodput);
    assert_eq!(speed, Some(BitRate::from_gigabits(10)));
}

/// A stream reaches 5.5 Gbit/s on links of up to 10 Gbit/s, and 11 Gbit/s from 25 Gbit/s, whose
/// hosts are assumed to be faster. So 1 GB/s needs a 25 Gbit/s link, although 8.5 Gbit/s of raw
/// bandwidth would do.
#[test]
fn the_default_stream_limit_is_higher_on_faster_links() {
    let environment = Environment::from_plan(&super::plan(PlatformId::KvmPacemaker, &[]));
    let goodput_at = |gigabits| {
        let links = environment.with_links(BitRate::from_gigabits(gigabits));
        goodput::alone(&links.network).megabytes()
    };
    assert_near(goodput_at(10), 687.5, 1e-4);
    assert_near(goodput_at(25), 1_375.0, 1e-4);
    let actual = environment.link_speed_for(ByteRate::from_megabytes(1_000));
    assert_eq!(actual, Some(BitRate::from_gigabits(25)));
    assert_eq!(environment.link_speed_for(ByteRate::from_megabytes(2_000)), None);
}

/// 10 GbE at an MTU of 1500: 1448 of 1542 bytes with a VLAN tag; 1440 of 1538 with RDMA.
#[test]
fn tags_and_headers_cost_goodput() {
    let mut plan = plan(PlatformId::KvmPacemaker, &[]);
    let goodput = |plan: &Plan| goodput::alone(&EffectiveNetwork::from_plan(plan)).megabytes();
    assert_near(goodput(&plan), 1250.0 * 1448.0 / 1538.0, 1e-4);
    plan.network.vlan = Some(true);
    assert_near(goodput(&plan), 1250.0 * 1448.0 / 1542.0, 1e-4);
    plan.network.vlan = None;
    plan.network.transport = Some(Transport::Rdma);
    assert_near(goodput(&plan), 1250.0 * 1440.0 / 1538.0, 1e-4);
}

/// One connection uses one link; several migrations use several.
#[test]
fn a_single_stream_uses_one_link() {
    let mut plan = plan(PlatformId::KvmPacemaker, &[]);
    plan.network.links = Some(2);
    let link = 1250.0 * 1448.0 / 1538.0;
    let network = EffectiveNetwork::from_plan(&plan);
    assert_near(goodput::alone(&network).megabytes(), link, 1e-4);
    assert_near(goodput::together(&network, 2).megabytes(), 2.0 * link, 1e-4);
    plan.network.streams = Some(4);
    let network = EffectiveNetwork::from_plan(&plan);
    assert_near(goodput::alone(&network).megabytes(), 2.0 * link, 1e-4);
}

/// vSphere: about 15 Gbit/s for each stream (nielshagoort.com 2021), so one stream on 40 GbE
/// fills less than half of it (18 Gbit/s were measured, 28 with two: Broadcom KB 323379).
#[test]
fn streams_have_a_limit() {
    let mut plan = plan(PlatformId::Vsphere8, &[]);
    plan.network.link_speed = Some(BitRate::from_gigabits(40));
    for (streams, gigabits) in [(1, 15.0), (2, 30.0), (3, 40.0 * 1448.0 / 1538.0)] {
        plan.network.streams = Some(streams);
        let actual = goodput::alone(&EffectiveNetwork::from_plan(&plan)).megabytes();
        assert_near(actual, gigabits * 125.0, 1e-4);
    }
}

/// The goodput is min(ratio · link goodput, streams · compression speed, bandwidth cap).
#[test]
fn compression_is_limited_by_processors() {
    let mut plan = plan(PlatformId::KvmPacemaker, &[]);
    let goodput = |plan: &Plan| goodput::alone(&EffectiveNetwork::from_plan(plan)).megabytes();
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    plan.network.compression_ratio = Some(Percent::new(300));
    assert_near(goodput(&plan), 3.0 * 125.0 * 1448.0 / 1538.0, 1e-4);
    plan.network.link_speed = Some(BitRate::from_gigabits(10));
    // Each stream compresses 500 MB/s by default.
    assert_near(goodput(&plan), 500.0, 1e-4);
    plan.network.streams = Some(4);
    assert_near(goodput(&plan), 2000.0, 1e-4);
    plan.network.bandwidth_cap = Some(ByteRate::from_megabytes(700));
    assert_near(goodput(&plan), 700.0, 1e-4);
}

#[test]
fn the_bandwidth_cap_applies_per_migration() {
    let mut plan = plan(PlatformId::KvmPacemaker, &[]);
    plan.network.bandwidth_cap = Some(ByteRate::from_megabytes(100));
    let network = EffectiveNetwork::from_plan(&plan);
    let together = |migrations| goodput::together(&network, migrations).megabytes();
    assert_eq!([1, 3].map(together), [100.0, 300.0]);
}
