//! The migration link and the passthrough devices in tables.

use headroom_model::settings::EffectiveNetwork;
use headroom_model::units::BitRate;
use test_support::inventories::open_with_form;

const VMS: &str = "VM,Powerstate,Template,CPUs,Memory,Cluster,Host\ndb,poweredOn,False,2,8192,A,e1";
const HOSTS: &str = "Host,Cluster,# Cores,Cores per CPU,Speed,# Memory\ne1,A,16,8,2000,131072";
const NICS: &str = "Host,Network Device,Speed,Switch\ne1,vmnic0,25000,san\ne1,vmnic1,1000,lan";
const KERNEL_PORTS: &str = "Host,Port Group,Device,IP Address\ne1,pg-vMotion,vmk1,192.0.2.1";

#[test]
fn rvtools_assumes_the_uplink_of_the_vmotion_port() {
    for (ports, gigabits) in [
        ("Host,Port Group,Switch\ne1,pg-vMotion,lan", 1),
        ("Port,Switch,Active Uplink\npg-vMotion,lan,Uplink 1", 1),
        ("Host,Port Group,Switch\ne1,unused-vMotion,lan", 25),
    ] {
        let files = [VMS, HOSTS, NICS, KERNEL_PORTS, ports].map(|text| ("export", text));
        let mut plan = open_with_form(&files, "").plan;
        assert_eq!(plan.network.link_speed, Some(BitRate::from_gigabits(gigabits)), "{ports}");
        assert!(EffectiveNetwork::from_plan(&plan).is_link_assumed());
        plan.set_link_speed(plan.network.link_speed);
        assert!(!EffectiveNetwork::from_plan(&plan).is_link_assumed());
    }
}

#[test]
fn a_passthrough_column_rules_out_live_migration() {
    let hosts = "Host,Memory GiB,Cores\nh1,128,16\nh2,128,16";
    for column in ["PCI passthrough", "GPU", "vGPU", "USB"] {
        let vms = format!("VM,Memory GiB,vCPUs,Host,{column}\ncad,8,2,h1,yes\nweb,4,2,h2,no");
        let plan = open_with_form(&[("hosts", hosts), ("vms", &vms)], "").plan;
        assert_eq!(
            Vec::from_iter(plan.vms.iter().map(|vm| vm.restarts_to_move)),
            [true, false],
            "{column}"
        );
    }
}

#[test]
fn vsphere_migrates_a_vgpu_but_no_connected_usb_device() {
    let vms = VMS.replace("Host\n", "Host,vGPU\n") + ",yes";
    for is_connected in [true, false] {
        let usb =
            format!("VM,Device Node,Connected,Family,Speed\ndb,USB 1,{is_connected},storage,high");
        let plan = open_with_form(&[("vms", &vms), ("hosts", HOSTS), ("usb", &usb)], "").plan;
        assert_eq!(plan.vms[0].restarts_to_move, is_connected);
    }
}
