//! Storage, devices and local disks that restrict where a VM can restart.

use headroom_import::leaves_rows_out;

use test_support::inventories::open_with_form;

const HOSTS: &str = "Host,Datacenter,Cluster,# CPU,Cores per CPU,# Cores,# Memory,Speed\n\
                     k1,D,C,2,8,16,262144,2600\nk2,D,C,2,8,16,262144,2600\n";
const VMS: &str = "VM,Powerstate,Template,CPUs,Memory,Path,Host,Cluster,Datacenter\n\
                   mail,poweredOn,False,2,8192,[san-1] mail/mail.vmx,k1,C,D\n\
                   scan,poweredOn,False,2,4096,[datastore1] scan/scan.vmx,k2,C,D\n";
const STORAGE: &str = "Name,Accessible,Type,Capacity MiB,# Hosts,Hosts\nsan-1,True,VMFS,9000000,2,\"k1, k2\"\n\
                       datastore1,True,VMFS,400000,1,k2\n";

#[test]
fn flags_vm_on_local_datastore() {
    let imported = open_with_form(&[("h", HOSTS), ("v", VMS), ("d", STORAGE)], "");
    let problem = imported.problems.iter().find(|problem| problem.code.to_string() == "E3433");
    assert!(
        problem.is_some_and(
            |problem| problem.cause.contains("scan") && !problem.cause.contains("mail")
        )
    );
    let without_datastores = open_with_form(&[("h", HOSTS), ("v", VMS)], "");
    assert!(!without_datastores.problems.iter().any(leaves_rows_out));
}

/// The output of `pvesh get /cluster/resources` for three nodes. Their VM storage is shared (1) or
/// local (0).
fn resources(shared: u8) -> String {
    let rows = (1..=3).map(|node| {
        format!(
            r#"{{"id":"node/n{node}","type":"node","node":"n{node}","status":"online","maxcpu":16,"maxmem":68719476736}},
            {{"id":"qemu/10{node}","type":"qemu","vmid":10{node},"name":"g{node}","node":"n{node}","status":"running",
              "maxcpu":2,"maxmem":4294967296,"hastate":"started"}},
            {{"id":"storage/n{node}/isos","type":"storage","storage":"isos","node":"n{node}","shared":1,
              "content":"iso,backup"}},
            {{"id":"storage/n{node}/fast","type":"storage","storage":"fast","node":"n{node}","shared":{shared},
              "content":"images,rootdir"}}"#
        )
    });
    format!("[{}]", rows.collect::<Vec<_>>().join(","))
}

#[test]
fn flags_cluster_with_only_local_storage() {
    let open = |shared| open_with_form(&[("resources.json", &resources(shared))], "");
    assert!(open(0).problems.iter().any(leaves_rows_out));
    assert!(!open(1).problems.iter().any(leaves_rows_out));
}

#[test]
fn flags_notes_about_local_disks_or_devices() {
    let is_flagged = |note: &str| {
        let table = format!(
            "Host,Cores,RAM (GB)\nk1,24,192\nk2,24,192\n\n\
             VM,vCPU,RAM (GB),Host,Remark\nmail,4,64,k1,{note}\nweb,2,64,k2,\n"
        );
        let imported = open_with_form(&[("list.csv", &table)], "");
        imported.problems.iter().any(leaves_rows_out)
    };
    for note in
        ["on local SSD", "lokale Platte", "stockage local", "licence dongle", "vGPU passthrough"]
    {
        assert!(is_flagged(note), "{note}");
    }
    for note in [
        "local administrator: Kim",
        "no local disks any more",
        "backup to local disk",
        "storage team",
    ] {
        assert!(!is_flagged(note), "{note}");
    }
}

#[test]
fn flags_usb_passthrough() {
    let devices = "VM,Powerstate,Template,Device Node,Device Type,Connected,Family,EHCI enabled,Host\n\
                   mail,poweredOn,False,USB 1,VirtualUSB,True,storage,True,k1\n";
    let imported = open_with_form(&[("h", HOSTS), ("v", VMS), ("u", devices)], "");
    assert!(imported.problems.iter().any(leaves_rows_out));
}
