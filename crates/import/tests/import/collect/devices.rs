//! One cluster with each device gets the same status and the same drain from every input that shows it.

use headroom_analysis::what_if::{Change, what_if};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::assess::checks::SummaryStatus::{NotSafe, Safe, Unconfirmed};
use headroom_model::model::Plan;
use serde_json::{Value, json};
use test_support::inventories::open_with_form;

use super::{
    MockTool, drain, findings_after_drain, govc, open, proxmox, replace_text, script, summary,
};

const PLAIN: &str = "Yes, you can";
const EJECT: &str = "Yes, if you eject the ISO image of erp";
const RESTART: &str = "Yes, if you move erp and accept an interruption of erp";
const STAYS: &str = "Yes, if you shut down erp";

/// Checks the status of each plan, and that all have one drain, whose answer has this start.
#[track_caller]
fn assert_agreement(
    plans: &[Plan],
    host: &str,
    (status, start): (SummaryStatus, &str),
    case: &str,
) {
    let steps = |plan: &Plan| {
        let result = what_if(
            plan,
            &[Change::Drain { host: host.into() }],
            headroom_model::settings::Effort::QUICK,
        );
        result.unwrap().prerequisites()
    };
    for (input, plan) in plans.iter().enumerate() {
        assert_eq!(summary(plan).status, status, "input {input} of {case}: {:#?}", summary(plan));
        let answer = drain(plan, host);
        assert!(answer.starts_with(start), "input {input} of {case}: {answer}");
        assert_eq!(steps(plan), steps(&plans[0]), "input {input} of {case}");
        if status == Unconfirmed {
            let is_removed = start == EJECT || start.contains("disconnect");
            let left = findings_after_drain(plan, host);
            assert_eq!(left.is_empty(), is_removed, "input {input} of {case}: {left:?}");
        }
    }
}

/// A device of `erp`, which runs on esx2. Only that host mounts the datastore `own`.
struct VsphereDevice {
    /// Its properties in the API, with the key first.
    properties: String,
    /// The sheet in which RVTools shows it.
    sheet: Option<String>,
}

impl VsphereDevice {
    fn new(label: &str, properties: Value) -> VsphereDevice {
        let rest = &properties.to_string()[1..];
        let properties = format!(r#"{{"key":1,"deviceInfo":{{"label":"{label}"}},{rest}"#);
        VsphereDevice { properties, sheet: None }
    }

    fn with_sheet(self, sheet: &str) -> VsphereDevice {
        VsphereDevice { sheet: Some(sheet.to_owned()), ..self }
    }

    fn drive(backing: &str, description: &str, [now, at_start]: [bool; 2]) -> VsphereDevice {
        let state = json!({"connected": now, "startConnected": at_start});
        let mut drive =
            VsphereDevice::new("CD/DVD drive 1", json!({"backing": null, "connectable": state}));
        drive.properties = drive.properties.replace("null", backing);
        drive.with_sheet(&format!(
            "VM,Device Node,Connected,Starts Connected,Device Type\n\
             erp,CD/DVD drive 1,{now},{at_start},{description}"
        ))
    }

    fn image(states: [bool; 2]) -> VsphereDevice {
        let backing =
            r#"{"fileName":"[own] a.iso","datastore":{"type":"Datastore","value":"own"}}"#;
        VsphereDevice::drive(backing, "ISO [own] a.iso", states)
    }

    fn usb(is_connected: bool) -> VsphereDevice {
        let properties = json!({"backing": {"deviceName": "path:1/3"}, "connected": is_connected});
        let sheet =
            format!("VM,Device Node,Connected,Family,Speed\nerp,USB 1,{is_connected},hid,low");
        VsphereDevice::new("USB 1", properties).with_sheet(&sheet)
    }

    /// Runs a version of `vsphere-govc.sh`. `home` is the datastore of the VM's configuration.
    fn by_govc(&self, vcenter: &MockTool, script: &str, home: &str) -> Plan {
        let mount = ("host", r#"[{"key":{"type":"Any","value":"host-2"}}]"#);
        let datastore = format!("@@ s\n{}", govc::object_update("own", "own", &[mount]));
        let lines = self.properties.replace('{', "{\n").replace(',', ",\n");
        let device = format!("\"val\": [{lines},\n\"key\": 99,\n\"backing\"");
        let list = "\n,{\"name\":\"datastore\",\"op\":\"assign\",\"val\":{\"_value\":[";
        let path = json!({"name": "summary.config.vmPathName", "val": format!("[{home}] erp.vmx")});
        let own = if lines.contains(".iso") { r#"{"type":"Any","value":"own"},"# } else { "" };
        let (old, new) = (format!("\"erp\"}}{list}"), format!("\"erp\"}}\n,{path}{list}{own}"));
        vcenter
            .collect_plan(script, &[("@@ s\n", &datastore), ("\"backing\"", &device), (&old, &new)])
    }

    fn by_rvtools(&self) -> Option<Plan> {
        const VMS: &str = "VM,Powerstate,Template,CPUs,Memory,Path,Cluster,Host,DAS protection,Cluster rule(s)\n\
            db,poweredOn,False,2,8192,[san] db.vmx,lab,esx1,True,\n\
            erp,poweredOn,False,2,8192,[san] erp.vmx,lab,esx2,True,";
        const HOSTS: &str =
            "Host,Cluster,# CPU,# Cores,# Memory\nesx1,lab,2,16,65536\nesx2,lab,2,16,65536";
        const DATASTORES: &str = "Name,Accessible,Type,Capacity MiB,# Hosts,Hosts\n\
            san,True,VMFS,900000,2,\"esx1, esx2\"\nown,True,VMFS,9000,1,esx2";
        let sheets = [("v", VMS), ("h", HOSTS), ("s", DATASTORES), ("d", self.sheet.as_ref()?)];
        Some(open_with_form(&sheets, "").plan)
    }
}

/// Runs `vsphere-powercli.ps1` for each device. The result is empty without PowerShell.
fn by_powercli(devices: &[&VsphereDevice], home: &str) -> Vec<Plan> {
    let root = test_support::ROOT;
    let text = format!(
        "$case = 'given-device'; $givenPath = '[{home}] erp.vmx'
        . '{root}/crates/import/tests/import/collect/powercli.ps1'
        foreach ($givenDevice in ConvertFrom-Json $env:DEVICES) {{
            [Console]::WriteLine((& '{root}/docs/collect/vsphere-powercli.ps1'))
        }}"
    );
    let list = Vec::from_iter(devices.iter().map(|device| &*device.properties)).join(",");
    let Some(links) = test_support::powershell::run(&text, &[("DEVICES", &format!("[{list}]"))])
    else {
        return Vec::new();
    };
    assert_eq!(links.lines().count(), devices.len());
    links.lines().map(open).collect()
}

#[test]
fn govc_powercli_and_rvtools_agree() {
    let drive = |states| VsphereDevice::drive(r#"{"deviceName":""}"#, "Remote ATAPI", states);
    let backed = |label, backing: Value| VsphereDevice::new(label, json!({"backing": backing}));
    let bus = |mode: &str| {
        let sheet = format!(
            "VM,Disk,Capacity MiB,Raw,Disk Mode,Thin,Shared Bus,Path\nerp,Hard disk 1,9,False,persistent,False,{mode},[san] a.vmdk"
        );
        VsphereDevice::new("SCSI controller 1", json!({"sharedBus": mode})).with_sheet(&sheet)
    };
    let cases = [
        (VsphereDevice::image([false, false]), (Safe, PLAIN)),
        (VsphereDevice::image([true, false]), (Unconfirmed, EJECT)),
        (VsphereDevice::image([false, true]), (Unconfirmed, EJECT)),
        (drive([false, true]), (Safe, PLAIN)),
        (drive([true, true]), (Safe, "Yes, if you disconnect CD/DVD drive 1 of erp")),
        (VsphereDevice::usb(false), (Safe, PLAIN)),
        (VsphereDevice::usb(true), (Unconfirmed, RESTART)),
        (bus("physicalSharing"), (Safe, PLAIN)),
        (bus("virtualSharing"), (Unconfirmed, RESTART)),
        (backed("USB 1", json!({"deviceName": "1/3", "hostname": "h"})), (Unconfirmed, PLAIN)),
        (
            backed("Serial port 1", json!({"deviceName": "uart0"})),
            (Unconfirmed, "Yes, if you disconnect Serial port 1 of erp"),
        ),
        (backed("PCI device 0", json!({"vgpu": "grid_a40-8q"})), (Unconfirmed, PLAIN)),
        (backed("PCI device 0", json!({"allowedDevice": [1]})), (Unconfirmed, RESTART)),
        (backed("PCI device 0", json!({"deviceClass": "accelerator"})), (Unconfirmed, RESTART)),
        (backed("PCI device 0", json!({"systemId": "a-b"})), (NotSafe, STAYS)),
    ];
    let vcenter = MockTool::new("devices-govc", "govc", govc::GOVC, &govc::fixture());
    let mut collected = by_powercli(&cases.each_ref().map(|case| &case.0), "san").into_iter();
    for (device, expected) in &cases {
        let mut plans = vec![device.by_govc(&vcenter, &script("vsphere-govc.sh"), "san")];
        plans.extend(collected.next().into_iter().chain(device.by_rvtools()));
        assert_agreement(&plans, "esx2", *expected, &device.properties);
    }
}

#[test]
fn an_idle_image_is_harmless_only_if_the_inventory_shows_that() {
    let vcenter = MockTool::new("devices-idle", "govc", govc::GOVC, &govc::fixture());
    let (image, script) = (VsphereDevice::image([false, false]), script("vsphere-govc.sh"));
    let mut plans = by_powercli(&[&image], "own");
    plans.push(image.by_govc(&vcenter, &script, "own"));
    assert_agreement(&plans, "esx2", (NotSafe, STAYS), "the configuration is beside the image");

    let earlier_script = replace_text(&script, "if (image &&", "if (0 &&");
    let connected = VsphereDevice::image([true, true]).by_rvtools().unwrap();
    let plans = [image.by_govc(&vcenter, &earlier_script, "san"), connected];
    assert_agreement(&plans, "esx2", (Unconfirmed, EJECT), "an earlier collector");
}

#[test]
fn each_way_to_give_a_container_a_device_agrees() {
    let (cluster, script) = (proxmox::mock_pvesh("devices-pve"), script("proxmox-ve.sh"));
    for (path, status) in
        [("/dev/net/tun", Safe), ("/dev/fuse", Safe), ("/dev/dri/renderD128", Unconfirmed)]
    {
        let lines = [
            format!("dev0: {path},gid=44\nrootfs:"),
            format!("dev1: mode=0666,path={path}\nrootfs:"),
            format!("lxc.mount.entry: {path} dev/inner none bind,create=file\nrootfs:"),
        ];
        let plans = lines.map(|line| cluster.collect_plan(&script, &[("rootfs:", &line)]));
        assert_agreement(&plans, "pve2", (status, "Yes, if you"), path);
        assert!(drain(&plans[0], "pve2").contains("accept an interruption of dns"));
    }
}

#[test]
fn a_bind_mount_is_unconfirmed_until_it_is_shared() {
    let (cluster, script) = (proxmox::mock_pvesh("devices-mount"), script("proxmox-ve.sh"));
    let collect =
        |line: &str| cluster.collect_plan(&script, &[("rootfs:", &format!("{line}\nrootfs:"))]);
    let plan = collect("mp0: /mnt/pve/nas/media,mp=/media");
    assert_eq!(summary(&plan).status, Unconfirmed);
    assert!(findings_after_drain(&plan, "pve1")[0].contains("shared=1"));
    assert!(drain(&plan, "pve2").contains("mark the bind mounts of dns as shared"));
    assert_eq!(findings_after_drain(&plan, "pve2"), [""; 0]);
    assert_eq!(summary(&collect("mp0: /mnt/pve/nas/media,mp=/media,shared=1")).status, Safe);
    assert_eq!(summary(&collect("mp0: /dev/sdb1,mp=/media")).status, NotSafe);
}

#[test]
fn a_proxmox_vm_restarts_without_the_drive_of_its_host() {
    let (cluster, script) = (proxmox::mock_pvesh("devices-drive"), script("proxmox-ve.sh"));
    let edits = [("65498251264", "4294967296"), ("ide2: none", "ide2: cdrom")];
    let plan = cluster.collect_plan(&script, &edits);
    assert_agreement(&[plan], "pve1", (Safe, "Yes, if you disconnect ide2 of db"), "cdrom");
}

#[test]
fn a_drain_leaves_the_finding_about_the_images_that_it_does_not_eject() {
    let (cluster, script) = (proxmox::mock_pvesh("devices-images"), script("proxmox-ve.sh"));
    let plan = cluster.collect_plan(
        &script,
        &[
            ("65498251264", "4294967296"),
            ("ide2: none", "ide2: tank:iso/a.iso"),
            ("tank:vm-101-cloudinit", "tank:iso/b.iso"),
        ],
    );
    let [left] = &findings_after_drain(&plan, "pve1")[..] else { panic!("not one finding") };
    assert!(left.ends_with(&format!(": {}.", plan.vms[1].name)), "{left}");
}

#[test]
fn a_typed_list_agrees_with_the_collector() {
    const HOSTS: &str = "Host,Memory GiB,Cores\nesx1,64,16\nesx2,64,16";
    let vcenter = MockTool::new("devices-typed", "govc", govc::GOVC, &govc::fixture());
    let pci = |backing: Value| VsphereDevice::new("PCI device 0", json!({"backing": backing}));
    for (column, device, answer) in [
        ("USB", VsphereDevice::usb(true), RESTART),
        ("GPU", pci(json!({"allowedDevice": [1]})), RESTART),
        ("vGPU", pci(json!({"vgpu": "grid_a40-8q"})), PLAIN),
    ] {
        let vms = format!("VM,Memory GiB,vCPUs,Host,{column}\ndb,8,2,esx1,\nerp,8,2,esx2,yes");
        let typed = open_with_form(&[("h", HOSTS), ("v", &vms)], "platform=vsphere-7").plan;
        let plans = [device.by_govc(&vcenter, &script("vsphere-govc.sh"), "san"), typed];
        assert_agreement(&plans, "esx2", (Unconfirmed, answer), column);
    }
}
