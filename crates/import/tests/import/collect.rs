//! The scripts of `docs/collect` print links that open, with stand-ins for the platforms' tools.

#![cfg(all(unix, not(target_family = "wasm")))] // They run a shell.

use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;

use headroom::format::import::detect_and_open_text;

use test_support::inventories::lines;
use test_support::powershell;

const README: &str = include_str!("../../../../docs/collect/README.md");

/// Runs a script, and the line of the README for the same tool, where `tool` prints what `script` says.
#[track_caller]
fn check(name: &str, tool: &str, script: &str, expect: &str) {
    check_script(name, tool, script, expect);
    let mut lines = README.lines().filter(|line| line.starts_with("echo "));
    if let Some(line) = lines.find(|line| line.contains(tool)) {
        check_commands(line, tool, script, expect);
    }
}

#[track_caller]
fn check_script(name: &str, tool: &str, script: &str, expect: &str) {
    let collect = Path::new(test_support::ROOT).join("docs/collect");
    let commands = std::fs::read_to_string(collect.join(name)).unwrap();
    check_commands(&commands, tool, script, expect);
}

#[track_caller]
fn check_commands(commands: &str, tool: &str, script: &str, expect: &str) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("collect-{tool}"));
    std::fs::create_dir_all(&folder).unwrap();
    let program = folder.join(tool);
    std::fs::write(&program, format!("#!/bin/sh\n{script}\n")).unwrap();
    std::fs::set_permissions(&program, PermissionsExt::from_mode(0o755)).unwrap();
    let path = format!("{}:{}", folder.display(), std::env::var("PATH").unwrap());
    let ended = Command::new("sh")
        .args(["-c", commands])
        .env("PATH", path)
        .env("HEADROOM_PAGE", "https://example.org/")
        .output()
        .unwrap();
    let link = String::from_utf8(ended.stdout).unwrap();
    let is_script = commands.starts_with("#!");
    let start = if is_script {
        "https://example.org/#i1"
    } else {
        "#i1"
    };
    assert!(link.starts_with(start), "{link}");
    let opened = detect_and_open_text(&link, None).unwrap();
    assert_eq!(lines(&opened.plan), expect, "{:#?}", opened.problems);
}

#[test]
fn a_cluster_becomes_a_link() {
    check(
        "proxmox-ve.sh",
        "pvesh",
        r#"echo '[{"type":"node","node":"n1","status":"online","maxcpu":8,"maxmem":68719476736},{"type":"qemu","id":"qemu/1","name":"a","node":"n1","status":"running","maxcpu":2,"maxmem":4294967296}]'"#,
        "n1 64 GiB 8 cores 8 threads 2.5 GHz\na 4 GiB 2 vCPU on n1\n",
    );
    check(
        "xcp-ng.sh",
        "xe",
        r#"case $1 in
            host-list) printf 'uuid ( RO): h1\n name-label ( RW): x1\n memory-total ( RO): 68719476736\n cpu_info (MRO): cpu_count: 8; socket_count: 1\n\n' ;;
            *) printf 'uuid ( RO): v1\n name-label ( RW): a\n power-state ( RO): running\n memory-static-max ( RW): 4294967296\n VCPUs-max ( RW): 2\n resident-on ( RO): h1\n\n' ;;
        esac"#,
        "x1 64 GiB 8 cores 8 threads 2.5 GHz\na 4 GiB 2 vCPU on x1\n",
    );
    check(
        "vsphere-govc.sh",
        "govc",
        r#"case "$1 $4" in
            "find h") echo /dc/host/c/esx1 ;;
            "find m") echo /dc/vm/a ;;
            host.info*) echo '{"hostSystems":[{"self":{"type":"HostSystem","value":"host-9"},"name":"esx1","summary":{"hardware":{"memorySize":68719476736,"numCpuCores":8,"numCpuThreads":16,"cpuMhz":2500}}}]}' ;;
            vm.info*) echo '{"virtualMachines":[{"name":"a","summary":{"runtime":{"host":{"type":"HostSystem","value":"host-9"},"powerState":"poweredOn"},"config":{"name":"a","memorySizeMB":4096,"numCpu":2}}}]}' ;;
        esac"#,
        "esx1 64 GiB 8 cores 16 threads 2.5 GHz\na 4 GiB 2 vCPU on esx1\n",
    );
    // So many VMs that they take several calls, and a rule.
    check_script(
        "vsphere-govc.sh",
        "govc",
        r#"case "$1 $4" in
            "find h") echo /dc/host/c/esx1 ;;
            "find c") echo "/dc/host/my c" ;;
            cluster.rule.info*) printf 'Rule: r "1"\n  Type: ClusterAntiAffinityRuleSpec\n  VM: 1\n  VM: 2\n' ;;
            "find m") for number in 1 2 3; do printf '/dc/vm/%s%070000d\n' "$number" 0; done ;;
            host.info*) echo '{"hostSystems":[{"self":{"type":"HostSystem","value":"host-9"},"name":"esx1","summary":{"hardware":{"memorySize":68719476736,"numCpuCores":8,"numCpuThreads":16,"cpuMhz":2500}}}]}' ;;
            vm.info*) shift 2; list=; for vm; do
                name=${vm#/dc/vm/}; name=${name%%0*}
                list="$list${list:+,}{\"name\":\"$name\",\"summary\":{\"runtime\":{\"host\":{\"value\":\"host-9\"},\"powerState\":\"poweredOn\"},\"config\":{\"name\":\"$name\",\"memorySizeMB\":4096,\"numCpu\":2}}}"
            done; echo "{\"virtualMachines\":[$list]}" ;;
        esac"#,
        "esx1 64 GiB 8 cores 16 threads 2.5 GHz\n1 4 GiB 2 vCPU on esx1, apart r \"1\"\n2 4 GiB 2 vCPU on esx1, apart r \"1\"\n3 4 GiB 2 vCPU on esx1\n",
    );
    check(
        "kubevirt.sh",
        "kubectl",
        r#"echo '{"kind":"List","items":[{"kind":"Node","metadata":{"name":"k1"},"status":{"capacity":{"cpu":"8","memory":"67108864Ki"}}},{"kind":"VirtualMachineInstance","metadata":{"name":"a"},"spec":{"domain":{"cpu":{"cores":2},"memory":{"guest":"4Gi"}}},"status":{"nodeName":"k1","phase":"Running"}}]}'"#,
        "k1 64 GiB 8 cores 8 threads 2.5 GHz\na 4 GiB 2 vCPU on k1\n",
    );
}

/// Two nodes in two sites, one of them paused, with a VM each.
const CLUSTER: &str = r#"
function Get-ClusterNode {
    [pscustomobject]@{ Name = 'hv1'; State = 'Up'; NodeWeight = 1; FaultDomain = @('Site:North') }
    [pscustomobject]@{ Name = 'hv2'; State = 'Paused'; NodeWeight = 1; FaultDomain = @('Site:South') }
}
function Get-VM { param($ComputerName)
    foreach ($vm in @(@('a', 'hv1', 4GB, $true), @('b', 'hv2', 16GB, $false))) {
        [pscustomobject]@{ Name = $vm[0]; VMId = [guid]::NewGuid(); State = 'Running'; ProcessorCount = 4
            MemoryAssigned = 8GB; MemoryDemand = 6GB; MemoryStartup = $vm[2]; MemoryMinimum = 2GB
            MemoryMaximum = 16GB; DynamicMemoryEnabled = $vm[3]; IsClustered = $true; ComputerName = $vm[1] }
    }
}
function Get-VMHost { param($ComputerName)
    $ComputerName | ForEach-Object { [pscustomobject]@{ Name = $_; LogicalProcessorCount = 32; MemoryCapacity = 64GB } }
}
function Get-CimInstance { param($ClassName, $ComputerName) 1..2 | ForEach-Object { [pscustomobject]@{ NumberOfCores = 8 } } }
function Get-ClusterGroup {
    foreach ($group in @(@('a', 3000, 'hv1'), @('b', 1000, 'hv2'))) {
        [pscustomobject]@{ Name = $group[0]; State = 'Online'; Priority = $group[1]; AntiAffinityClassNames = @('apart')
            OwnerNode = [pscustomobject]@{ Name = $group[2] } }
    }
}
function Get-ClusterOwnerNode { param([Parameter(ValueFromPipeline)] $Group)
    process { [pscustomobject]@{ OwnerNodes = @([pscustomobject]@{ Name = 'hv1' }) } }
}
"#;

#[test]
fn a_cluster_of_hyper_v_becomes_a_link_in_the_real_powershell() {
    let collect = include_str!("../../../../docs/collect/hyper-v.ps1");
    let page = [("HEADROOM_PAGE", "https://example.org/")];
    let Some(link) = powershell::run(&format!("{CLUSTER}{collect}"), &page) else {
        return;
    };
    assert!(link.starts_with("https://example.org/#i1"), "{link}");
    let opened = detect_and_open_text(&link, None).unwrap();
    let expect = "hv1 64 GiB 16 cores 32 threads 2.5 GHz\n\
                  hv2 64 GiB 16 cores 32 threads 2.5 GHz maintenance\n\
                  a 2 GiB–4 GiB–16 GiB 4 vCPU on hv1, High, uses 6 GiB, apart apart\n\
                  b 16 GiB 4 vCPU on hv2, Low, uses 6 GiB, apart apart\n";
    assert_eq!(lines(&opened.plan), expect, "{:#?}", opened.problems);
}

/// The cluster without what only scripts ask.
#[test]
fn a_line_of_powershell_is_enough_for_a_link() {
    let line = README.lines().find(|line| line.starts_with("$n = "));
    let Some(link) = powershell::run(&format!("{CLUSTER}{}", line.unwrap()), &[]) else {
        return;
    };
    assert!(link.starts_with("#i1"), "{link}");
    let opened = detect_and_open_text(&link, None).unwrap();
    let expect = "hv1 64 GiB 32 cores 32 threads 2.5 GHz\n\
                  hv2 64 GiB 32 cores 32 threads 2.5 GHz\n\
                  a 8 GiB 4 vCPU on hv1\nb 16 GiB 4 vCPU on hv2\n";
    assert_eq!(lines(&opened.plan), expect, "{:#?}", opened.problems);
}

/// Two hosts of a vCenter, VMs that stay apart, and one that must run on the second host.
const V_CENTER: &str = r#"
function Get-Cluster { [pscustomobject]@{ Name = 'Prod'; HAEnabled = $true; HAFailoverLevel = 1; HAAdmissionControlEnabled = $true
    Uid = '/VIServer=lab\admin@vc1:443/Cluster=ClusterComputeResource-domain-c8/'; Place = 'Bonn' } }
function Get-Datacenter { param($Cluster, $VMHost)
    [pscustomobject]@{ Name = if ($VMHost) { $VMHost.Place } else { $Cluster.Place } }
}
function Get-VMHost {
    foreach ($name in 'e1', 'e2') { [pscustomobject]@{ Name = $name; Id = "HostSystem-$name"; NumCpu = 16; CpuTotalMhz = 32000
        MemoryTotalGB = 64; ProcessorType = 'Intel(R) Xeon(R) Gold 6226R'; MaxEVCMode = 'intel-cascadelake'
        ConnectionState = 'Connected'; Parent = [pscustomobject]@{ Name = 'Prod' }
        Uid = "/VIServer=lab\admin@lab.example@vc1:443/VMHost=HostSystem-$name/"; Place = "Bonn" } }
}
function Get-VM {
    foreach ($name in 'a', 'b') { [pscustomobject]@{ Name = $name; Id = "VirtualMachine-$name"; PowerState = 1; NumCpu = 2; MemoryGB = 4
        ProvisionedSpaceGB = 40; UsedSpaceGB = 20; HARestartPriority = 'High'; VMHost = [pscustomobject]@{ Name = 'e1' }
        Uid = "/VIServer=lab\admin@lab.example@vc1:443/VirtualMachine=VirtualMachine-$name/" } }
}
function Get-DrsRule { param([Parameter(ValueFromPipeline)] $Cluster)
    process { [pscustomobject]@{ Name = 'apart'; Enabled = $true; KeepTogether = $false; VMIds = @('VirtualMachine-a', 'VirtualMachine-b') } }
}
function Get-DrsVMHostRule { param([Parameter(ValueFromPipeline)] $Cluster)
    process { [pscustomobject]@{ Name = 'licence'; Enabled = $true; Type = 'MustRunOn'
        VMGroup = [pscustomobject]@{ Member = @([pscustomobject]@{ Name = 'b' }) }
        VMHostGroup = [pscustomobject]@{ Member = @([pscustomobject]@{ Name = 'e2' }) } } }
}
"#;

#[test]
fn a_vcenter_becomes_a_link_in_the_real_powershell() {
    let collect = include_str!("../../../../docs/collect/vsphere-powercli.ps1");
    let Some(link) = powershell::run(&format!("{V_CENTER}{collect}"), &[]) else {
        return;
    };
    let opened = detect_and_open_text(&link, None).unwrap();
    let expect = "e1 64 GiB 16 cores 2 GHz\ne2 64 GiB 16 cores 2 GHz\n\
                  a 4 GiB 2 vCPU on e1, High, apart apart\nb 4 GiB 2 vCPU on e1, High, apart apart\n";
    assert_eq!(lines(&opened.plan), expect, "{:#?}", opened.problems);
    assert_eq!(opened.plan.vms[1].possible_owners, ["e2"]);

    // Clusters of one name in two datacenters, or in two vCenters.
    for (part, instead, expect) in [
        (
            "\"Bonn\"",
            "\"of $name\"",
            "of e1/Prod: 1 host, 2 VMs; of e2/Prod: 1 host, 0 VMs",
        ),
        (
            "@vc1:443/VMHost=",
            "@$(if ($name -eq 'e1') { 'vc1' } else { 'vc2' }):443/VMHost=",
            "vc1/Bonn/Prod: 1 host, 2 VMs; vc2/Bonn/Prod: 1 host, 0 VMs",
        ),
    ] {
        let tools = V_CENTER.replace(part, instead);
        let link = powershell::run(&format!("{tools}{collect}"), &[]).unwrap();
        let refused = detect_and_open_text(&link, None).unwrap_err();
        assert!(refused.cause.contains(expect), "{refused}");
    }
}
