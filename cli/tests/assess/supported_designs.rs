//! What a platform supports reaches the verdict, the fixes, a what-if and a sizing. The inputs are model-written.

use crate::support::run;

/// The exit status, and the unwrapped output with its messages.
fn ask(command: &str) -> (i32, String) {
    let words = Vec::from_iter(command.split_whitespace());
    let output = run(words[0], &words[1..], "");
    let text = output.stdout + &output.stderr;
    (output.status, Vec::from_iter(text.split_whitespace()).join(" "))
}

#[track_caller]
fn assert_prints(command: &str, parts: &[&str]) {
    let (_, text) = ask(command);
    for part in parts {
        assert!(text.contains(part), "“{part}” is not in the output of {command}: {text}");
    }
}

const GPUS: &str = "--hosts 4,384GiB,32,3 --vms 5,24GiB,4,1";
const ROOMS: &str = "--vms 24,12GiB,2 --two-rooms";
const MIRROR: &str =
    "--set storage.kind=external --set storage.mirrored=yes --set policy.witnessPlace=elsewhere";

#[test]
fn vms_with_gpus_restart_only_where_the_platform_supports_that() {
    for (options, status) in [
        ("hyper-v-2019", "Not safe: HA cannot restart the 5 VMs with a GPU"),
        ("xenserver", "Not safe: HA cannot restart the 5 VMs with a GPU"),
        ("xenserver --set policy.supportConfirmed=yes", "Not safe:"),
        ("ovirt", "Unconfirmed:"),
        ("vsphere-6", "Unconfirmed:"),
        ("vsphere-6 --set policy.supportConfirmed=yes", "Safe: Any"),
        ("hyper-v-2025", "Safe: Any"),
    ] {
        assert_prints(&format!("assess {GPUS} --platform {options}"), &[status]);
    }
    assert_prints(&format!("assess {GPUS} --platform proxmox"), &["restarts to move"]);
}

#[test]
fn two_rooms_are_unconfirmed_until_the_printed_options_are_added() {
    let cluster = format!("assess --hosts 4,384GiB,32 {ROOMS} --platform hyper-v-2019");
    assert_prints(&cluster, &["Unconfirmed:", "Under these conditions", MIRROR]);
    let external = format!("{cluster} --set storage.kind=external");
    assert_prints(&external, &["Unconfirmed:", "Under these conditions"]);
    assert_prints(&format!("{external} --set storage.mirrored=yes"), &["Unconfirmed:"]);
    assert_eq!(ask(&format!("{cluster} {MIRROR} --require 1")).0, 0);
    let without_witness = format!("assess --hosts 4,384GiB,32 {ROOMS} --platform proxmox {MIRROR}");
    assert_prints(&without_witness, &["Not safe:"]);
}

#[test]
fn an_assessment_and_a_sizing_know_the_same_limits_of_two_rooms() {
    let copies = "--set storage.copiesApartBy=site --set policy.witness=cloud";
    let s2d = format!("--set storage.kind=storage-spaces-direct {copies}");
    for (hosts, options, status) in [
        (4, "nutanix".to_owned(), "Not safe: A Nutanix cluster cannot span two rooms"),
        (4, format!("hyper-v-2019 {s2d}"), "cannot span two rooms"),
        (10, format!("azure-local {copies}"), "at most 4 hosts in each room, not 5"),
        (8, format!("azure-local {copies}"), "Safe: Any"),
        (14, format!("hyper-v-2025 {s2d}"), "may not support more than 5 hosts"),
    ] {
        let (_, text) =
            ask(&format!("assess --hosts {hosts},384GiB,32 {ROOMS} --platform {options}"));
        assert!(text.contains(status) && !text.contains("Free fix"), "{options}: {text}");
    }
    let size = "size --totals 24,288GiB,48 --host 384GiB,32 --two-rooms --platform";
    assert_prints(
        &format!("{size} nutanix"),
        &["E1096", "A Nutanix cluster cannot span two rooms"],
    );
    assert_prints(&format!("{size} kvm"), &["watchdog fencing"]);
    assert_prints(&format!("{size} ovirt"), &["storage lease"]);
    assert_prints(&format!("{size} openstack"), &["You need 2 hosts", "Unconfirmed"]);
}

#[test]
fn a_what_if_takes_gpus_and_names_those_that_it_copies() {
    let what_if = format!("what-if {GPUS} --platform vsphere");
    assert_prints(&format!("{what_if} --add-vms 2,40GiB,4,2"), &["Yes,"]);
    assert_prints(&format!("{what_if} --add-vms 3,40GiB,4,2"), &["No,"]);
    assert_prints(&format!("{what_if} --add-vms 6,24GiB,4,0"), &["Yes,"]);
    let more = format!("{what_if} --add-vms 6,24GiB,4 --add-hosts 1,384GiB,32");
    assert_prints(&more, &["Yes,", "each new one is assumed to have 3 GPU partitions"]);
    assert_prints(&format!("{more},0"), &["No,"]);
}

#[test]
fn storage_spaces_direct_keeps_only_its_reserve_drives_by_default() {
    // 4 × 7 × 4 TB, in three copies, is 37.3 TB. Three hosts would store 28 TB.
    let size =
        "size --totals 40,320GiB,80,33TB --host 512GiB,32 --drives 8,4TB --platform azure-local";
    assert_prints(size, &["You need 4 hosts"]);
    assert_prints(&format!("{size} --set storage.hostRebuildSpace=yes"), &["You need 5 hosts"]);
}

#[test]
fn versions_are_read_as_the_newest_that_fits() {
    let assess = "assess --hosts 3,256GiB,32 --vms 9,8GiB,2 --platform";
    assert_prints(&format!("{assess} proxmox-ve-9.7"), &["is read as proxmox-ve-9.2", "Safe"]);
    assert_prints(&format!("{assess} proxmox-9"), &["HA 5.1.2 or later"]);
    assert_eq!(ask(&format!("{assess} proxmox-ve-12.1")).0, 2);
    assert_prints(&format!("{assess} hyper-v"), &["Windows Server 2022"]);
    let size = "size --totals 9,72GiB,18 --host 256GiB,32 --platform";
    assert_prints(&format!("{size} hyper-v"), &["Windows Server 2025"]);
    assert_prints(&format!("{size} hyper-v-2022"), &["Windows Server 2022"]);
    let fenced =
        "assess --hosts 2,256GiB,32 --vms 9,8GiB,2 --platform openshift --set policy.twoNode=yes";
    assert_prints(fenced, &["Unconfirmed: OpenShift's two nodes"]);
}
