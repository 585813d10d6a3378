//! Fault domains, placement rules, owners and priorities.

use headroom_model::model::{Plan, Priority, VmGroup};

use test_support::inventories::{
    MERGE_CLUSTERS, V_HOST, V_INFO, codes, open_with_form, plan_lines,
};
use test_support::wording;

fn vm<'a>(plan: &'a Plan, name: &str) -> &'a VmGroup {
    plan.vms.iter().find(|vm| vm.name == name).unwrap()
}

fn fault_domains(plan: &Plan) -> Vec<Option<&str>> {
    let hosts = plan.hosts.iter();
    hosts.map(|host| host.fault_domain.as_deref()).collect()
}

const HYPER_V_HOSTS: &str = r#"[{"Name":"hv1","LogicalProcessorCount":16,"NumberOfCores":8,"MemoryCapacity":68719476736},
    {"Name":"hv2","LogicalProcessorCount":16,"NumberOfCores":8,"MemoryCapacity":68719476736},
    {"Name":"hv3","LogicalProcessorCount":16,"NumberOfCores":8,"MemoryCapacity":68719476736}]"#;

#[test]
fn nodes_are_in_the_smallest_fault_domain_that_has_a_name() {
    let _wording = wording::snapshot!();
    let nodes = r#"[{"Name":"HV1","State":0,"NodeWeight":1,"FaultDomain":["Site:Bonn","Rack:R1","Chassis:"]},
        {"Name":"HV2","State":0,"NodeWeight":1,"FaultDomain":["Site:Bonn","Rack:","Chassis:"]},
        {"Name":"HV3","State":0,"NodeWeight":1,"FaultDomain":["Site:","Rack:","Chassis:"]},
        {"Name":"HV4","State":0,"NodeWeight":1,"FaultDomain":[]},
        {"Name":"HV5","State":1,"NodeWeight":1,"FaultDomain":["Rack:R2"]}]"#;
    let imported = open_with_form(&[("h", HYPER_V_HOSTS), ("n", nodes)], "");
    // HV5 is down and has no size, but stays in the plan because its vote counts toward quorum.
    let expected = [Some("R1"), Some("Bonn"), None, Some("R2")];
    assert_eq!(fault_domains(&imported.plan), expected);
    assert_eq!(codes(&imported), ["E3419", "E3420", "E3426"]);
    wording::check(&imported.problems[0].cause, &["HV4"]);
}

#[test]
fn fault_domains_are_the_parents_of_nodes() {
    let domain_table = "Name,Type,ParentName,ChildrenNames,Location\nhv1,Node,Rack A,,\nhv2,Node,Rack B,,\nRack A,Rack,Bonn,,Room 1\nhv3,Node,,,\n";
    let imported = open_with_form(&[("h", HYPER_V_HOSTS), ("d", domain_table)], "");
    assert_eq!(fault_domains(&imported.plan), [Some("Rack A"), Some("Rack B"), None]);
    assert_eq!(codes(&imported), [""; 0]);
}

#[test]
fn reads_owners_priority_and_anti_affinity_from_cluster_groups() {
    let vms = r#"[{"Name":"a","ProcessorCount":2,"MemoryAssigned":4294967296,"MemoryStartup":4294967296,"State":2,"ComputerName":"hv1","IsClustered":true},
        {"Name":"b","ProcessorCount":2,"MemoryAssigned":4294967296,"MemoryStartup":4294967296,"State":2,"ComputerName":"hv1","IsClustered":true}]"#;
    let groups = r#"[{"Name":"a","OwnerNode":"hv2","State":0,"Priority":3000,"AntiAffinityClassNames":["dc"],"PreferredOwners":["HV2","HV1"],"PossibleOwners":["HV1","HV2"]},
        {"Name":"b","OwnerNode":"hv1","State":0,"Priority":0,"AntiAffinityClassNames":[],"PreferredOwners":[],"PossibleOwners":["hv1","hv2","hv3"]},
        {"Name":"Cluster Group","OwnerNode":"hv1","State":0,"Priority":1000,"AntiAffinityClassNames":[]}]"#;
    let imported = open_with_form(&[("h", HYPER_V_HOSTS), ("v", vms), ("g", groups)], "");
    let a = vm(&imported.plan, "a");
    assert_eq!((a.priority, a.anti_affinity.as_deref()), (Priority::High, Some("dc")));
    assert_eq!(a.current_hosts, ["hv2"]);
    assert_eq!(
        (&*a.preferred_owners, &*a.possible_owners),
        (&["hv2".to_owned(), "hv1".to_owned()][..], &["hv1".to_owned(), "hv2".to_owned()][..])
    );
    let b = vm(&imported.plan, "b");
    assert!(b.possible_owners.is_empty(), "allowing all nodes is not a restriction");
    assert_eq!(b.priority, Priority::NoAutoStart);
    assert_eq!(codes(&imported), [""; 0]);
}

const POWER_CLI: &str = r#"{"Get-VM":[
    {"Name":"a","Id":"VirtualMachine-vm-1","PowerState":"PoweredOn","NumCpu":2,"MemoryGB":4,"VMHostName":"esx1"},
    {"Name":"b","Id":"VirtualMachine-vm-2","PowerState":"PoweredOn","NumCpu":2,"MemoryGB":4,"VMHostName":"esx1"},
    {"Name":"c","Id":"VirtualMachine-vm-3","PowerState":"PoweredOn","NumCpu":2,"MemoryGB":4,"VMHostName":"esx2"}],
  "Get-VMHost":[
    {"Name":"esx1","Id":"h1","NumCpu":16,"CpuTotalMhz":32000,"MemoryTotalGB":128,"ConnectionState":"Connected","ParentName":"C"},
    {"Name":"esx2","Id":"h2","NumCpu":16,"CpuTotalMhz":32000,"MemoryTotalGB":128,"ConnectionState":"Connected","ParentName":"C"}],
  "Get-DrsRule":[
    {"Name":"apart","Enabled":true,"KeepTogether":false,"VMIds":["VirtualMachine-vm-1","VirtualMachine-vm-2"]},
    {"Name":"together","Enabled":true,"KeepTogether":true,"VMIds":["VirtualMachine-vm-2","VirtualMachine-vm-3","VirtualMachine-vm-9"]},
    {"Name":"off","Enabled":false,"KeepTogether":true,"VMIds":["VirtualMachine-vm-1"]},
    {"Name":"second","Enabled":true,"KeepTogether":false,"VMIds":["VirtualMachine-vm-2","VirtualMachine-vm-3"]}],
  "Get-DrsVMHostRule":[
    {"Name":"licence","Enabled":true,"Type":"MustRunOn","VMs":["a"],"Hosts":["esx1"]},
    {"Name":"near","Enabled":true,"Type":"ShouldRunOn","VMs":["c"],"Hosts":["esx2"]},
    {"Name":"not there","Enabled":true,"Type":"MustNotRunOn","VMs":["b"],"Hosts":["esx2"]}]}"#;

#[test]
fn imports_drs_rules() {
    let _wording = wording::snapshot!();
    let imported = open_with_form(&[("i", POWER_CLI)], "");
    let (a, b, c) = (vm(&imported.plan, "a"), vm(&imported.plan, "b"), vm(&imported.plan, "c"));
    let anti_affinity = [a, b, c].map(|vm| vm.anti_affinity.as_deref());
    assert_eq!(anti_affinity, [Some("apart"), Some("apart"), None]);
    assert!(b.rules == c.rules && b.rules.len() == 2 && a.rules.is_empty());
    let is_hard = |name| imported.plan.rules.iter().find(|rule| rule.name == name).unwrap().hard;
    assert_eq!((is_hard("second"), is_hard("together")), (None, Some(false)));
    assert_eq!(
        (&*a.possible_owners, &*c.preferred_owners),
        (&["esx1".to_owned()][..], &["esx2".to_owned()][..])
    );
    assert_eq!(codes(&imported), ["E3418", "E3418"]);
    let causes: Vec<&str> = imported
        .problems
        .iter()
        .filter(|problem| problem.code.0 == 3418)
        .map(|problem| problem.cause.as_str())
        .collect();
    wording::record(&causes.join("\n"));
}

/// `Export-Csv` writes an array's type name instead of its items. RVTools uses short VM IDs such as
/// `vm-1`.
#[test]
fn reports_rules_without_members_and_resolves_short_ids() {
    let rules = "Name,Enabled,KeepTogether,VMIds\nlost,True,False,System.String[]\nkept,True,True,vm-1;vm-2\n";
    let imported = open_with_form(&[("i", V_INFO), ("h", V_HOST), ("r", rules)], MERGE_CLUSTERS);
    assert!(plan_lines(&imported.plan).contains("web 4 GiB 2 vCPU on esx1, High"));
    assert_eq!(vm(&imported.plan, "web").rules, ["kept"]);
    assert_eq!(vm(&imported.plan, "db").rules, ["kept"]);
    assert!(codes(&imported).contains(&"E3418".to_owned()));
}

/// Users add columns to a tool's export. Recognized columns are imported, and other rule columns
/// are reported.
#[test]
fn custom_rule_columns_are_read_or_reported() {
    let _wording = wording::snapshot!();
    let import_with_column = |header: &str, cells: [&str; 2]| {
        let [a, b] = cells;
        let vms = format!(
            "VM,Powerstate,Template,CPUs,Memory,Cluster,Host,{header}\n\
             a,poweredOn,False,2,4096,C,e1,{a}\nb,poweredOn,False,2,4096,C,e2,{b}\n"
        );
        open_with_form(&[("v", &vms)], MERGE_CLUSTERS)
    };
    let anti_affinity = import_with_column("Anti-affinity", ["db", "db"]);
    assert_eq!(vm(&anti_affinity.plan, "a").anti_affinity.as_deref(), Some("db"));
    let restricted = import_with_column("Must run on", ["e1", "e2"]);
    assert_eq!(vm(&restricted.plan, "b").possible_owners, ["e2"]);
    assert!(vm(&import_with_column("Pinned to host", ["yes", "no"]).plan, "a").host_bound);
    assert!(!vm(&import_with_column("HA protected", ["yes", "no"]).plan, "b").highly_available);
    for header in ["Separate from", "Keep together with", "Must not run on", "DRS rules"] {
        let imported = import_with_column(header, ["b", ""]);
        let mut problems = imported.problems.iter().filter(|problem| problem.code.0 == 3418);
        let cause = &problems.next().unwrap().cause;
        wording::check(cause, &["b"]);
    }
    let without_rule = import_with_column("Separate from", ["-", "no"]);
    assert!(!codes(&without_rule).contains(&"E3418".to_owned()), "{without_rule:#?}");
}
