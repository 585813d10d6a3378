//! Unusual layouts that could make an import incomplete or mix clusters, and so overstate what a
//! cluster survives.

use headroom_import::{ImportedClusters, Options, leaves_rows_out};
use headroom_model::base::problem::Problem;
use headroom_model::model::HostState;
use headroom_output::import::open_each;

use test_support::inventories::{MERGE_CLUSTERS, open_with_form, plan_lines, sources};
use test_support::wording;

const PROD: &str =
    "Host,Memory GB,Cores\np1,128,32\np2,128,32\n\nVM,Memory GB,vCPU,Host\na,96,8,p1\nb,96,8,p2\n";
const TEST: &str =
    "Host,Memory GB,Cores\nt1,512,32\nt2,512,32\n\nVM,Memory GB,vCPU,Host\nc,8,2,t1\n";

/// Imports the files and compares each cluster with `(name, hosts, VMs)`.
#[track_caller]
fn assert_clusters(files: &[(&str, &str)], expected: &[(&str, u64, u64)]) {
    let all_clusters = open_each(&sources(files).unwrap(), &Options::default()).unwrap();
    let ImportedClusters { clusters, .. } = all_clusters;
    let actual: Vec<(&str, u64, u64)> = clusters
        .iter()
        .map(|entry| (entry.cluster.name.as_str(), entry.cluster.hosts, entry.cluster.vms))
        .collect();
    assert_eq!(actual, expected);
}

#[test]
fn self_contained_files_are_separate_clusters() {
    assert_clusters(
        &[("prod.csv", PROD), ("test.csv", TEST)],
        &[("prod.csv", 2, 2), ("test.csv", 2, 1)],
    );
    let hosts = |name: &str| {
        format!(
            r#"[{{"Name":"{name}1","LogicalProcessorCount":32,"MemoryCapacity":137438953472}},{{"Name":"{name}2","LogicalProcessorCount":32,"MemoryCapacity":137438953472}}]"#
        )
    };
    let vms = |name: &str| {
        format!(
            r#"[{{"Name":"vm-{name}","State":2,"ProcessorCount":4,"MemoryAssigned":4294967296,"MemoryStartup":4294967296,"ComputerName":"{name}1"}}]"#
        )
    };
    let cluster_json =
        |name: &str| format!(r#"{{"Get-VMHost":{},"Get-VM":{}}}"#, hosts(name), vms(name));
    let text = format!(r#"{{"Bonn":{},"Kiel":{}}}"#, cluster_json("b"), cluster_json("k"));
    let all_clusters =
        open_each(&sources(&[("all.json", &text)]).unwrap(), &Options::default()).unwrap();
    assert_eq!(all_clusters.clusters.len(), 2);
}

#[test]
fn caption_sets_cluster_of_following_table() {
    let text = "Cluster Prod,,\nHost,Memory GB,Cores\np1,128,32\np2,128,32\n,,\nCluster: Test,,\n\
                Host,Memory GB,Cores\nt1,512,32\nt2,512,32\n,,\nVMs,,\nVM,Memory GB,Host\na,96,p1\nb,8,t1\n";
    assert_clusters(&[("", text)], &[("Prod", 2, 1), ("Test", 2, 1)]);
}

/// Each file describes one host and its VMs.
#[test]
fn single_host_files_form_one_cluster() {
    let host_file = |name: &str| {
        format!("Host,Memory GB,Cores\n{name},128,32\n\nVM,Memory GB,vCPU\nvm-{name},16,2\n")
    };
    assert_clusters(&[("h1.csv", &host_file("h1")), ("h2.csv", &host_file("h2"))], &[("", 2, 2)]);
}

#[test]
fn splits_side_by_side_tables() {
    let text = "Servers,,,,Guests,,,\nHost,RAM GB,Cores,,VM,RAM GB,vCPU,Runs on\n\
                e1,128,32,,sql,96,8,e1\ne2,128,32,,web,4,2,e2\n,,,,dns,2,1,e2\n";
    let plan = open_with_form(&[("", text)], MERGE_CLUSTERS).plan;
    assert_eq!(
        plan_lines(&plan),
        "e1 128 GiB 32 cores 2.5 GHz\ne2 128 GiB 32 cores 2.5 GHz\n\
         sql 96 GiB 8 vCPU on e1\nweb 4 GiB 2 vCPU on e2\ndns 2 GiB 1 vCPU on e2\n"
    );
}

#[test]
fn splits_server_table_into_hosts_and_vms() {
    let text = "Server,Type,RAM (GB),Cores\ne1,Hypervisor,128,32\ne2,Hypervisor,128,32\nsql,VM,96,8\nweb,Virtual machine,4,2\n";
    let plan = open_with_form(&[("", text)], MERGE_CLUSTERS).plan;
    assert_eq!((plan.hosts.len(), plan.vms.len()), (2, 2));
    let systems = "System,Host,RAM (GB),Processors\nsql,e1,96,8\nweb,e2,4,2\ndns,e2,2,1\n";
    let plan = open_with_form(
        &[("", systems), ("hosts", "Host,RAM (GB),Cores\ne1,128,32\ne2,128,32\n")],
        MERGE_CLUSTERS,
    )
    .plan;
    assert_eq!((plan.hosts.len(), plan.vms.len()), (2, 3));
}

/// A state column is read both in generic tables and in tool exports.
#[test]
fn reads_host_state_under_many_headers() {
    for (header, state, expected) in [
        ("State", "Maintenance", HostState::Maintenance),
        ("Status", "Disconnected", HostState::Offline),
        ("ClusterNodeStatus", "Paused", HostState::Maintenance),
        ("In service", "no", HostState::Maintenance),
        ("Health", "Degraded", HostState::InService),
        ("Health", "Offline", HostState::Offline),
        ("Power", "off", HostState::Offline),
        ("hypervisor_state", "kEnteredMaintenanceMode", HostState::Maintenance),
    ] {
        for headers in ["Host,Memory GB,Cores", "Name,MemoryTotalGB,NumCpu"] {
            let text = format!("{headers},{header}\ne1,128,32,{state}\n");
            let plan = open_with_form(&[("", &text)], MERGE_CLUSTERS).plan;
            assert_eq!(plan.hosts[0].state, expected, "{text}");
        }
    }
}

/// Imports the files and returns the causes of all problems about missing or ambiguous data.
fn missing_data_warnings(files: &[(&str, &str)]) -> Vec<String> {
    let opened = open_with_form(files, MERGE_CLUSTERS);
    let warnings = opened.problems.into_iter().filter(leaves_rows_out);
    warnings.map(|problem: Problem| problem.cause).collect()
}

#[test]
fn reports_missing_pages() {
    let _wording = wording::snapshot!();
    let page = |names: &[&str], metadata: &str| {
        let vm = |name: &&str| {
            format!(
                r#"{{"name":"{name}","num_vcpus":2,"memory_mb":4096,"power_state":"on","host_uuid":"h"}}"#
            )
        };
        let vms: Vec<String> = names.iter().map(vm).collect();
        format!(r#"{{{metadata},"entities":[{}]}}"#, vms.join(","))
    };
    let hosts = ("hosts", "Host,Memory GB,Cores\nh,128,32\ni,128,32\n");
    let total_three = r#""metadata":{"grand_total_entities":3,"count":2}"#;
    let (first, second) = (page(&["a", "b"], total_three), page(&["c"], total_three));
    wording::check(&missing_data_warnings(&[("1.json", &first), hosts]).join("\n"), &["1.json"]);
    let both = [("1.json", first.as_str()), ("2.json", &second), hosts];
    assert_eq!(missing_data_warnings(&both), [""; 0]);
    let complete_page = page(&["a", "b"], r#""metadata":{"total_matches":2,"length":2}"#);
    assert_eq!(missing_data_warnings(&[("1.json", &complete_page), hosts]), [""; 0]);
    let continued_page = page(&["a"], r#""metadata":{"continue":"eyJ2"}"#);
    assert_eq!(missing_data_warnings(&[("1.json", &continued_page), hosts]).len(), 1);
}

#[test]
fn reports_vms_whose_memory_is_in_no_table() {
    let _wording = wording::snapshot!();
    let hosts = "Host,Memory GB,Cores\nh,128,32\ni,128,32\n\nVM,Memory GB,vCPU\na,4,2\n\n";
    let warnings_with_vm =
        |name: &str| missing_data_warnings(&[("", &format!("{hosts}VM,vCPU,Host\n{name},2,h\n"))]);
    assert_eq!(warnings_with_vm("a"), [""; 0]);
    wording::check(&warnings_with_vm("b").join("\n"), &["b"]);
}

#[test]
fn fills_down_cluster_column() {
    let text = "Cluster,Host,Memory GB,Cores\nProd,p1,128,32\n,p2,128,32\nTest,t1,64,16\n,t2,64,16\n\n\
                VM,Memory GB,vCPU,Host\na,4,2,p2\n";
    assert_clusters(&[("", text)], &[("Prod", 2, 1), ("Test", 2, 0)]);
}

/// `MemoryAssigned` is normally in bytes, but these values are plausible only as MiB.
#[test]
fn detects_converted_units_in_tool_export() {
    let hosts = "ComputerName,LogicalProcessorCount,MemoryCapacity\nhv1,32,137438953472\n";
    let vms = "VMName,State,ProcessorCount,MemoryAssigned,ComputerName\na,Running,4,8192,hv1\nb,Running,4,4096,hv1\n";
    let plan = open_with_form(&[("h", hosts), ("v", vms)], MERGE_CLUSTERS).plan;
    assert_eq!(plan_lines(&plan).lines().nth(1), Some("a 8 GiB 4 vCPU on hv1"));
}

const HOSTS: &str = "Host,Memory (GB),Cores\na,128,24\nb,128,24\nc,128,24\n";

/// How many hosts and VMs a spreadsheet has.
fn host_and_vm_counts(text: &str) -> (usize, usize) {
    let plan = open_with_form(&[("", text)], MERGE_CLUSTERS).plan;
    (plan.hosts.len(), plan.vms.len())
}

#[test]
fn skips_rows_below_host_total() {
    for footer in [
        "Total,384,72\nN+1,256,48\n",
        "Total capacity,384,72\nUsable with N+1,256,48\n",
        "Total,384,72\nUsed,300,60\nFree,84,12\n",
    ] {
        assert_eq!(
            host_and_vm_counts(&format!("{HOSTS}{footer}\nVM,Memory (GB)\nx,8\n")),
            (3, 1),
            "{footer}"
        );
    }
    let racks = "Host,Memory (GB),Cores\na,128,24\nb,128,24\nSubtotal rack 1,256,48\nc,128,24\nd,128,24\n\
                 Subtotal rack 2,256,48\n";
    assert_eq!(host_and_vm_counts(&format!("{racks}\nVM,Memory (GB)\nx,8\n")), (4, 1));
}

#[test]
fn row_numbers_are_not_host_counts() {
    let text = "Nr.;Host;RAM (GB);Kerne\n1;berlin;128;24\n2;hamburg;128;24\n3;kiel;128;24\n";
    let plan = open_with_form(&[("", text)], MERGE_CLUSTERS).plan;
    assert_eq!(plan.host_count(), 3);
    let with_count = "Count,Host,Memory (GB),Cores\n2,a,128,24\n4,b,128,24\n";
    assert_eq!(open_with_form(&[("", with_count)], MERGE_CLUSTERS).plan.host_count(), 6);
}

/// Departments may be sections of one table, or separate tables with different headers.
#[test]
fn vms_of_all_departments_are_read() {
    let caption_after_blank = "VM,RAM (GB),vCPU\nw1,50,4\n\nLinux\nl1,50,4\nl2,50,4\n";
    assert_eq!(host_and_vm_counts(&format!("{HOSTS}\n{caption_after_blank}")), (3, 3));
    let inline_captions = "VM,RAM (GB),vCPU\nIT\nw1,50,4\nSales\nl1,50,4\n";
    assert_eq!(host_and_vm_counts(&format!("{HOSTS}\n{inline_captions}")), (3, 2));
    let separate_tables = "VM,RAM (GB),vCPU\nw1,50,4\n\nLinux\nName,RAM (GB),CPU\nl1,50,4\n";
    assert_eq!(host_and_vm_counts(&format!("{HOSTS}\n{separate_tables}")), (3, 2));
    let servers = "VM,RAM (GB),vCPU\nw1,50,4\n\nServer,OS,RAM (GB),CPU\nl1,Ubuntu,50,4\n";
    assert_eq!(host_and_vm_counts(&format!("{HOSTS}\n{servers}")), (3, 2));
}

/// The median of a column determines its unit, so both a 200 GiB VM and a 64 MiB router are read
/// correctly.
#[test]
fn infers_missing_unit_from_median() {
    let memory = |text: &str| {
        let plan = open_with_form(&[("", text)], MERGE_CLUSTERS).plan;
        let vms = plan.vms.iter().map(|vm| vm.memory.assigned().kib() >> 10);
        let hosts = plan.hosts.iter().map(|host| host.memory.kib() >> 10);
        hosts.chain(vms).collect::<Vec<u64>>()
    };
    let gib = "Host,RAM,Cores\na,256,24\nb,256,24\n\nVM,RAM,vCPU\nx,200,8\ny,180,8\n";
    assert_eq!(memory(gib), [256, 256, 200, 180].map(|gib| gib << 10));
    let mib = "Host,RAM,Cores\na,163840,24\n\nVM,RAM,vCPU\nx,8192,8\nrouter,64,1\ny,4096,2\n";
    assert_eq!(memory(mib), [163_840, 8192, 64, 4096]);
}

#[test]
fn guest_clusters_do_not_split_hosts() {
    let vms = "VM,Memory (GB),vCPU,Host,Cluster\nsql1,8,2,a,AG1\nweb1,8,2,a,Farm\nsql2,8,2,b,AG1\ndns,8,2,c,\n";
    assert_clusters(&[("", &format!("{HOSTS}\n{vms}"))], &[("", 3, 4)]);
}

#[test]
fn health_status_leaves_host_in_service() {
    for state in ["Warning", "Degraded", "Green", "Alert", "In Ordnung", "n/a"] {
        let text = format!(
            "Host,Memory (GB),Cores,Status\na,128,24,{state}\n\nVM,Memory (GB),vCPU\nx,8,1\n"
        );
        assert_eq!(missing_data_warnings(&[("", &text)]), [""; 0], "{state}");
        let plan = open_with_form(&[("", &text)], MERGE_CLUSTERS).plan;
        assert_eq!(plan.hosts[0].state, HostState::InService, "{state}");
    }
}

#[test]
fn reads_host_from_caption_and_state_from_note() {
    let text = "Host,Memory (GB),Cores,Remarks\na,128,24,\nb,128,24,in maintenance since Monday\n\n\
                VMs on a\nVM,Memory (GB),vCPU\nx,8,1\n\nVMs on b\nVM,Memory (GB),vCPU\ny,8,1\n";
    let plan = open_with_form(&[("", text)], MERGE_CLUSTERS).plan;
    assert_eq!(
        plan_lines(&plan),
        "a 128 GiB 24 cores 2.5 GHz\nb 128 GiB 24 cores 2.5 GHz maintenance\n\
         x 8 GiB 1 vCPU on a\ny 8 GiB 1 vCPU on b\n"
    );
}

const VMS: &str = "VM,Memory GB,vCPU,Host\na,96,8,p1\nb,8,2,t1\n";

#[test]
fn cluster_captions_split_host_table() {
    for text in [
        "Cluster Prod\nHost,Memory GB,Cores\np1,128,32\np2,128,32\nCluster Test\n\
         Host,Memory GB,Cores\nt1,512,32\nt2,512,32\n",
        "Host,Memory GB,Cores\nCluster Prod,,\np1,128,32\np2,128,32\nCluster: Test,,\nt1,512,32\nt2,512,32\n",
    ] {
        let text = format!("{text}\n{VMS}");
        assert_clusters(&[("", &text)], &[("Prod", 2, 1), ("Test", 2, 1)]);
    }
}

/// Two host tables may be separate clusters. Combining them would overstate the failover capacity.
#[test]
fn flags_multiple_host_tables() {
    let _wording = wording::snapshot!();

    let (prod, test) = ("p1,128,32\np2,128,32\n", "t1,512,32\nt2,512,32\n");
    let headers = "Host,Memory GB,Cores\n";
    let is_flagged = |files: &[(&str, &str)]| {
        let problems = open_with_form(files, MERGE_CLUSTERS).problems;
        let warning =
            problems.iter().find(|problem| problem.code.0 == 3429 && leaves_rows_out(problem));
        warning.inspect(|problem| wording::check(&problem.cause, &["2"])).is_some()
    };
    let (first, second) = (format!("{headers}{prod}"), format!("{headers}{test}"));
    assert!(is_flagged(&[("prod.csv", &first), ("test.csv", &second), ("vms.csv", VMS)]));
    let captioned = format!("Prod\n{first}\nTest\n{second}\n{VMS}");
    assert!(is_flagged(&[("", &captioned)]));
    let inline_captions = format!("{headers}Prod,,\n{prod}Test,,\n{test}\n{VMS}");
    assert!(is_flagged(&[("", &inline_captions)]));
    // Neither rack captions nor a duplicate file suggest a second cluster.
    let racks = format!("Rack 1\n{first}\nRack 2\n{second}\n{VMS}");
    assert!(!is_flagged(&[("", &racks)]));
    assert!(!is_flagged(&[("a", &first), ("b", &first), ("vms.csv", VMS)]));
}

#[test]
fn recognizes_synonyms_for_cluster_header() {
    for header in
        ["Server pool", "Cluster/Pool", "Cluster (vCenter)", "Farm", "Host group", "Parent"]
    {
        let text = format!(
            "Host,{header},Memory GB,Cores\np1,Prod,128,32\np2,Prod,128,32\nt1,Test,512,32\nt2,Test,512,32\n\n{VMS}"
        );
        assert_clusters(&[("", &text)], &[("Prod", 2, 1), ("Test", 2, 1)]);
    }
    for column in ["Storage pool", "Cluster member"] {
        let cell = if column == "Storage pool" { "ssd" } else { "2" };
        let text = format!("Host,{column},Memory GB,Cores\np1,{cell},128,32\np2,{cell},128,32\n");
        assert_clusters(
            &[("", &format!("{text}\nVM,Memory GB,vCPU,Host\na,9,8,p1\n"))],
            &[("", 2, 1)],
        );
    }
}

#[test]
fn stopped_vm_without_host_adds_no_cluster() {
    let text = "Host,Cluster,Memory GB,Cores\np1,P,128,32\np2,P,128,32\nt1,T,128,32\nt2,T,128,32\n\n\
                VM,Memory GB,vCPU,Host,State\na,8,2,p1,on\nb,8,2,t1,on\nold,8,2,,off\n";
    assert_clusters(&[("", text)], &[("P", 2, 1), ("T", 2, 1)]);
}
