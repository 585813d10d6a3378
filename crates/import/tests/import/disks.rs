//! VM disk sizes from tools and generic tables.

use headroom_model::model::CheckKind;
use headroom_model::units::DiskSpace;

use test_support::inventories::{MERGE_CLUSTERS, codes, open_with_form};

/// Imports the files and compares each VM with `(name, provisioned MiB, used MiB)`.
#[track_caller]
fn assert_disks(files: &[&str], expected: &[(&str, u64, u64)]) {
    let names = ["a", "b", "c"];
    let files: Vec<(&str, &str)> = names.into_iter().zip(files.iter().copied()).collect();
    let opened = open_with_form(&files, MERGE_CLUSTERS);
    let mib = |space: Option<DiskSpace>| space.unwrap_or_default().bytes() >> 20;
    let vms = opened.plan.vms.iter();
    let actual = vms.map(|vm| (vm.name.as_str(), mib(vm.disk), mib(vm.disk_used)));
    assert_eq!(actual.collect::<Vec<_>>(), expected, "{:#?}", opened.problems);
}

#[test]
fn reads_disk_sizes_from_tool_exports() {
    for text in [
        "VM,Powerstate,Template,CPUs,Memory,Provisioned MiB,In Use MiB\na,poweredOn,False,2,4096,\"102,400\",51200\n",
        "VM,Powerstate,Template,CPUs,Memory,Provisioned MB,In Use MB\na,poweredOn,False,2,4096,102400,51200\n",
        "Name,PowerState,NumCpu,MemoryGB,UsedSpaceGB,ProvisionedSpaceGB\na,PoweredOn,2,4,50,100\n",
        "VM Name,Power State,Virtual CPU,Provisioned Memory (MiB),Virtual Disk Size (MiB),Virtual Disk Used (MiB)\na,poweredOn,2,4096,102400,51200\n",
        "VM Name,Host,Cores,Memory Capacity,Storage,Flash Mode\na,n1,2,4 GiB,50 GiB / 100 GiB,No\n",
    ] {
        assert_disks(&[text], &[("a", 102_400, 51_200)]);
    }
    assert_disks(
        &[
            "ID,Name,Status,Flavor Name,Flavor ID,Networks\ns1,a,ACTIVE,small,f1,n\n",
            "ID,Name,RAM,Disk,Ephemeral,VCPUs,Is Public\nf1,small,4096,20,0,2,True\n",
        ],
        &[("a", 20_480, 0)],
    );
}

#[test]
fn warns_that_proxmox_reports_only_the_first_disk() {
    let text = r#"[{"vmid":1,"name":"a","status":"running","cpus":2,"maxmem":4294967296,"disk":0,"maxdisk":34359738368}]"#;
    assert_disks(&[text], &[("a", 32_768, 0)]);
    let problem_codes = codes(&open_with_form(&[("a", text)], MERGE_CLUSTERS));
    assert!(problem_codes.contains(&"E3425".to_owned()), "{problem_codes:?}");
}

#[test]
fn reads_disk_sizes_from_generic_headers() {
    for headers in [
        "Disk (GB);Used disk (GB)",
        "Festplatte (GB);Belegter Speicherplatz (GB)",
        "Provisioned GB;Used GB",
        "Disque (Go);Disque utilisé (Go)",
    ] {
        let text = format!("VM;vCPU;RAM (GB);{headers}\na;2;4;100;50\n");
        assert_disks(&[&text], &[("a", 102_400, 51_200)]);
    }
    assert_disks(
        &["VM;vCPU;RAM (GB);Disk\na;2;4;1,5 TB\nb;2;4;see below\n"],
        &[("a", 1_572_864, 0), ("b", 0, 0)],
    );
}

#[test]
fn totals_the_disks_of_a_vm_with_several_rows() {
    for (header, sizes, total_gib) in [
        ("IP address", &[10, 20, 30][..], 60),
        ("IP address", &[20, 20, 10], 50),
        ("IP address", &[50, 50], 50),
        ("VMDK", &[50, 50], 100),
    ] {
        let mut text = format!("VM,vCPUs,Memory (GiB),Host,Disk (GB),{header}\n");
        for (index, size) in sizes.iter().enumerate() {
            text += &format!("a,1,4,h1,{size},device{index}\n");
        }
        assert_disks(&[&text], &[("a", total_gib * 1024, 0)]);
        let notes = open_with_form(&[("a", &text)], MERGE_CLUSTERS).plan.import_notes;
        let is_unconfirmed = notes.iter().any(|note| note.check == CheckKind::Storage);
        assert_eq!(is_unconfirmed, total_gib < sizes.iter().sum::<u64>(), "{notes:?}");
    }
}
