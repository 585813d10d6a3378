//! Totals, notes, unrelated tables, repeated headers and unsupported columns are left out and reported.

use headroom_import::{Opened, Options, detect_and_open_text};
use headroom_model::model::PlatformId;
use headroom_output::import::preview;
use test_support::inventories::{self, MERGE_CLUSTERS, open_with_form, plan_lines, sources};
use test_support::wording;

use crate::helpers::{assert_no_problem, assert_problem, open};

/// The plan's host names and VM names.
fn names(opened: &Opened) -> (Vec<&str>, Vec<&str>) {
    let hosts = opened.plan.hosts.iter().map(|host| host.name.as_str());
    let vms = opened.plan.vms.iter().map(|vm| vm.name.as_str());
    (hosts.collect(), vms.collect())
}

const HOSTS: &str = "Server,Cores,RAM (GB)\nalpha,24,192\nbeta,24,192\ngamma,48,384\n";

#[test]
fn skips_total_rows() {
    let _wording = wording::snapshot!();
    let text = format!(
        "{HOSTS}TOTAL:,96,768\nAverage,32,256\n\n\
         VM,vCPU,RAM (GB),Host\nmail,4,24,alpha\nshop,8,48,beta\nSumme,12,72,\n"
    );
    let opened = open(&text);
    let expected = (vec!["alpha", "beta", "gamma"], vec!["mail", "shop"]);
    assert_eq!(names(&opened), expected);
    assert_problem(&opened, 3409, &["2", "5", "6"]);
    assert_problem(&opened, 3409, &["11"]);
}

#[test]
fn skips_subtotal_rows() {
    let text = "VM,vCPU,Memory (GB),Cluster\na,2,8,one\nb,2,16,one\nSubtotal,4,24,one\n\
         c,4,32,two\nd,2,32,two\nSubtotal,6,64,two\nGrand total,10,88,\n";
    let opened = open_with_form(&[("", text)], MERGE_CLUSTERS);
    assert_eq!(names(&opened).1, ["a", "b", "c", "d"]);
}

#[test]
fn keeps_and_flags_vm_named_total() {
    let _wording = wording::snapshot!();
    let opened = open(
        "VM,vCPU,Memory (GB),Host\nmail,4,24,alpha\nshop,8,48,beta\ntotal,4,24,alpha\nsum-db,2,8,beta\n",
    );
    assert_eq!(names(&opened).1, ["mail", "shop", "total", "sum-db"]);
    assert_problem(&opened, 3424, &["4"]);
    assert_no_problem(&opened, 3409);
    // Without a host column, only the sizes show that the row is not a total.
    let opened = open("VM,vCPU,Memory (GB)\nmail,4,24\nshop,8,48\ntotal,4,24\n");
    assert_eq!(names(&opened).1, ["mail", "shop", "total"]);
    assert_problem(&opened, 3424, &["4"]);
}

#[test]
fn identical_hosts_are_not_mistaken_for_totals() {
    // Despite their names, "sum" and "max" are hosts. They have the same size as every other row.
    let opened = open("Host,Cores,Memory (GB)\nh1,16,64\nsum,16,64\nmax,16,64\nh2,16,64\n");
    assert_eq!(names(&opened).0, ["h1", "sum", "max", "h2"]);
}

#[test]
fn reports_unrelated_tables() {
    let _wording = wording::snapshot!();
    let text = format!(
        "{HOSTS}\nVM,vCPU,RAM (GB),Host\nmail,4,24,alpha\n\n\
         LUN,Size,Used,Paths\nlun1,8192,4096,4\nlun2,8192,100,4\n\nPort,VLAN\n1,20\n"
    );
    let opened = open(&text);
    assert_eq!(names(&opened), (vec!["alpha", "beta", "gamma"], vec!["mail"]));
    assert_problem(&opened, 3422, &["9", "LUN", "Paths"]);
    assert_problem(&opened, 3422, &["2"]);
    assert_problem(&opened, 3422, &["13", "Port", "VLAN"]);
}

#[test]
fn reports_notes_and_captions() {
    let _wording = wording::snapshot!();
    let text = format!(
        "Inventory of the east wing, autumn\n{HOSTS}\nGuests\n\
         VM;vCPU;RAM (GB)\n",
    )
    .replace(';', ",")
        + "mail,4,24\n\nRemarks,,\nGrowth expected,20,128\nAsk Kim,,\n";
    let opened = open(&text);
    assert_eq!(names(&opened), (vec!["alpha", "beta", "gamma"], vec!["mail"]));
    assert_problem(&opened, 3409, &["1", "Inventory of the east wing"]);
    assert_problem(&opened, 3409, &["7"]);
    assert_problem(&opened, 3409, &["12"]);
}

#[test]
fn separator_detection_ignores_caption() {
    let opened = open("Bestand, Stand Mai\n\nHost;Notiz;Cores;Memory (GB)\nh1;x;16;64,5\n");
    assert_eq!(plan_lines(&opened.plan), "h1 64.5 GiB 16 cores 2.5 GHz\n");
}

#[test]
fn skips_repeated_headers() {
    let _wording = wording::snapshot!();
    let opened = open(
        "Host,Cores,Memory (GB)\nh1,16,64\nHost,Cores,Memory (GB)\nh2,16,64\n\nHost,Cores,Memory (GB)\nh3,16,64\n",
    );
    assert_eq!(names(&opened).0, ["h1", "h2", "h3"]);
    assert_problem(&opened, 3409, &["3", "6"]);
}

#[test]
fn splits_tables_without_blank_row() {
    let opened =
        open("Host,Cores,Memory (GB)\nh1,16,64\nVM,vCPU,Memory (GB)\nnode,2,4\nserver,2,4\n");
    assert_eq!(names(&opened), (vec!["h1"], vec!["node", "server"]));
}

#[test]
fn blank_row_does_not_end_table() {
    let opened = open("VM,vCPU,Memory (GB),State\na,2,4,on\n\nserver,2,4,on\n\n\nb,2,4,off\n");
    assert_eq!(names(&opened).1, ["a", "server", "b"]);
}

#[test]
fn splits_legacy_rvtools_tables_in_one_file() {
    let _wording = wording::snapshot!();
    let opened = open(
        "vInfoVMName,vInfoPowerstate,vInfoTemplate,vInfoCPUs,vInfoMemory,vInfoHost\n\
         a,poweredOn,False,2,4096,e1\n\n\
         vMemoryVMName,vMemorySizeMiB,vMemoryConsumed\na,4096,100\nb,8192,100\n",
    );
    assert_eq!(names(&opened).1, ["a"]);
    assert_problem(&opened, 3422, &["vMemoryVMName", "vMemorySizeMiB", "vMemoryConsumed"]);
}

#[test]
fn second_table_can_be_mapped_manually() {
    let text = format!("{HOSTS}\nMaschine,Kerne,Speicher (GB)\nmail,4,24\n");
    let sources = sources(&[("a.csv", &text)]).unwrap();
    let import_preview = preview(&sources, &Options::default(), None);
    let group =
        import_preview.controls.iter().rfind(|group| group.legend.contains("columns")).unwrap();
    assert!(group.closed);
    let name = &group.inputs.first().unwrap().name;
    let id = name.strip_prefix("table-").unwrap();
    let form = format!(
        "form=1&table-{id}=vms&column-{id}-0=name&column-{id}-1=vcpus&column-{id}-2=memory"
    );
    let opened = headroom_output::import::open(&sources, &Options::from_form(&form), None).unwrap();
    assert_eq!(names(&opened).1, ["mail"]);
    assert_no_problem(&opened, 3422);
}

const V_HOST: &str = "Host,Cluster,# CPU,Cores per CPU,# Cores,Speed,# Memory,in Quarantine Mode\n\
     e1,C,2,8,16,2600,131072,False\ne2,C,2,8,16,2600,131072,True\n";

#[test]
fn reports_relevant_columns_that_are_not_imported() {
    let _wording = wording::snapshot!();
    let v_info = "VM,Powerstate,Template,CPUs,Memory,Latency Sensitivity,Connection state,\
         Cluster rule(s),Cluster rule name(s),Host\n\
         a,poweredOn,False,2,4096,high,connected,VM to host,apart-a,e1\n\
         b,poweredOn,False,2,4096,normal,orphaned,VM to host,apart-a,e2\n\
         c,poweredOn,False,2,4096,normal,connected,,,e2\n";
    let opened = open(&format!("{V_HOST}\n{v_info}"));
    assert_problem(&opened, 3418, &["2", "a (apart-a), b (apart-a)"]);
    assert_problem(&opened, 3425, &[]);
    assert_problem(&opened, 3425, &["orphaned"]);
    assert_problem(&opened, 3425, &[]);
    let rules = r#"[{"Name":"apart-a","Enabled":true,"KeepTogether":false,"VMs":["a","b"]}]"#;
    let files = [("h", V_HOST), ("i", v_info), ("r", rules)];
    let opened = inventories::open_with_form(&files, "");
    assert!(opened.problems.iter().all(|problem| problem.code.0 != 3418));
}

#[test]
fn unprotected_vms_are_not_highly_available() {
    let _wording = wording::snapshot!();
    let v_info = |web_protected: &str| {
        format!(
            "{V_HOST}\nVM,Powerstate,Template,CPUs,Memory,Host,DAS protection\n\
             web,poweredOn,False,2,4096,e1,{web_protected}\nlone,poweredOn,False,2,4096,e2,False\n\
             off,poweredOff,False,2,4096,e2,False\n"
        )
    };
    let opened = open(&v_info("True"));
    let available = opened.plan.vms.iter().map(|vm| vm.highly_available);
    assert_eq!(available.collect::<Vec<_>>(), [true, false, true]);
    assert_problem(&opened, 3415, &["lone"]);
    // If no VM is protected, HA is off for the whole cluster, so the individual VMs are not marked.
    let opened = open(&v_info("False"));
    assert!(opened.plan.vms.iter().all(|vm| vm.highly_available));
    assert_problem(&opened, 3431, &[]);
}

#[test]
fn skips_fault_tolerance_secondaries() {
    let _wording = wording::snapshot!();
    let opened = open(&format!(
        "{V_HOST}\nVM,Powerstate,Template,CPUs,Memory,Host,FT State,FT Role\n\
         pay,poweredOn,False,2,4096,e1,running,1\npay,poweredOn,False,2,4096,e2,running,2\n\
         web,poweredOn,False,2,4096,e2,notConfigured,\n"
    ));
    assert_eq!(names(&opened).1, ["pay", "web"]);
    assert_problem(&opened, 3427, &[]);
}

#[test]
fn reads_proxmox_used_and_configured_memory() {
    let guests = "vmid,name,status,cpus,maxmem,mem,maxdisk,node\n\
         100,mail,running,4,8589934592,2147483648,34359738368,pve1\n";
    let hosts = "Host,Cores,Memory (GB)\npve1,16,64\n";
    for text in [
        format!("{hosts}\n{guests}"),
        format!("{hosts}\n{}", guests.replace("vmid,", "note,").replace("cpus", "vcpus")),
    ] {
        let opened = open(&text);
        let summary = plan_lines(&opened.plan);
        assert!(summary.contains("mail 8 GiB 4 vCPU on pve1, uses 2 GiB"), "{summary}");
    }
    let ansible = r#"{"proxmox_vms":[{"cpu":0.5,"cpus":2,"disk":0,"maxdisk":1,"maxmem":4294967296,
        "mem":10485760,"name":"a","node":"pve1","status":"running","template":false,"vmid":100}]}"#;
    let opened = open(ansible);
    assert_eq!(opened.plan.platform, PlatformId::Proxmox);
    let summary = plan_lines(&opened.plan);
    assert!(summary.contains("a 4 GiB 2 vCPU on pve1, uses 10 MiB"), "{summary}");
}

#[test]
fn memory_in_use_above_the_size_is_capped_or_reported_once() {
    let _wording = wording::snapshot!();
    let problems = |used: &str| {
        let vms: String = ('a'..='l').map(|name| format!("{name},2,8,{used}\n")).collect();
        let plan = open(&format!(
            "Host,Cores,Memory (GB)\nh1,16,256\n\nVM,vCPU,Memory (GB),Used memory (GB)\n{vms}"
        ))
        .plan;
        let mut problems = headroom_solver::validate::check(&plan).problems;
        problems.retain(|problem| problem.code.0 == 1038);
        problems
    };
    assert!(problems("8.25").is_empty());
    let reported = problems("80");
    assert_eq!(reported.len(), 1);
    wording::check_problem(&reported, 1038, &["80 GiB", "72 GiB"]);
}

#[test]
fn rejects_table_with_only_used_memory() {
    let _wording = wording::snapshot!();
    for text in
        ["vmid,name,vcpus,mem\n100,mail,4,2147483648\n", "VM,vCPU,Used memory (GB)\nmail,4,2\n"]
    {
        let error = detect_and_open_text(text, None).unwrap_err();
        assert_eq!(error.code.to_string(), "E3403", "{error}");
        wording::record(&error.cause);
    }
}

#[test]
fn skips_failover_reserve_rows() {
    let _wording = wording::snapshot!();
    for row in
        ["N+1,48,384", "Failover capacity,48,384", "Spare capacity,24,192", "HA reserve,24,192"]
    {
        let opened = open(&format!("Host,Cores,RAM (GB)\na,24,192\nb,24,192\nc,24,192\n{row}\n"));
        assert_eq!(names(&opened).0, ["a", "b", "c"], "{row}");
        assert_problem(&opened, 3409, &["5"]);
    }
    // A row with an unrecognized label is flagged if it equals the sum of all hosts but one.
    let opened = open("Host,Cores,RAM (GB)\nh1,24,192\nh2,24,192\nh3,24,192\nSicherheit,48,384\n");
    assert_problem(&opened, 3428, &[]);
    let opened = open("Host,Cores,RAM (GB)\nh1,24,192\nh2,24,192\nh3,24,192\nh4,48,384\n");
    assert_no_problem(&opened, 3428);
}

#[test]
fn skips_per_host_subtotals() {
    let hosts = "Host,Cores,RAM (GB)\nk1,24,192\nk2,24,192\n\nVM,vCPU,RAM (GB),Host\n";
    for (first, second) in [("k1 Total", "k2 Total"), ("k1", "k2")] {
        let opened =
            open(&format!("{hosts}a,4,16,k1\nb,2,8,k1\n{first},6,24,\nc,2,8,k2\n{second},2,8,\n"));
        assert_eq!(names(&opened).1, ["a", "b", "c"], "{first}");
    }
    let opened = open(&format!("{hosts}All,6,24,\na,4,16,k1\nb,2,8,k2\n"));
    assert_eq!(names(&opened).1, ["a", "b"]);
}

#[test]
fn switch_table_is_not_read_as_hosts() {
    let _wording = wording::snapshot!();
    let opened = open(
        "Host,Cores,RAM (GB)\nk1,24,192\nk2,24,192\n\nSwitch,Ports,Memory (GB),Host\ns1,48,4,k1\ns2,48,4,k2\n",
    );
    assert_eq!(names(&opened).0, ["k1", "k2"]);
    assert_eq!(opened.plan.hosts[0].memory.kib() >> 20, 192);
    assert_problem(&opened, 3422, &["Switch", "Ports"]);
}
