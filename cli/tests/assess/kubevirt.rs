//! KubeVirt and KVM's other managers as platforms of every command. The inputs are model-written.

use serde_json::{Value, json};

use crate::support::{self, CliOutput, run};

fn cli(line: &str, input: &str) -> CliOutput {
    let words = Vec::from_iter(line.split_whitespace());
    run(words[0], &words[1..], input)
}

fn result(line: &str, input: &str) -> Value {
    let output = cli(line, input);
    assert!(output.stdout.starts_with('{'), "{line}: {}", output.stderr);
    support::json(&output)
}

fn typed(hosts: u32, options: &str) -> String {
    cli(&format!("assess --hosts {hosts},256GiB,32 --vms 12,8GiB,2 --save - {options}"), "").stdout
}

#[test]
fn every_name_selects_the_manager() {
    let released = typed(4, "--platform kvm --set policy.manager=kubevirt");
    assert_eq!(typed(4, "--platform kubevirt"), released);
    for (name, version) in [
        ("Harvester", "harvester"),
        ("OpenShift-Virtualization", "openshift"),
        ("openshift-4.18", "openshift"),
    ] {
        let plan: Value = serde_json::from_str(&typed(4, &format!("--platform {name}"))).unwrap();
        assert_eq!([&plan["platformVersion"], &plan["policy"]["manager"]], [version, "kubevirt"]);
        let estimate =
            result(&format!("estimate --memory 8GiB --format=json --platform {name}"), "");
        assert_eq!([&estimate["platform"], &estimate["manager"]], ["kvm-pacemaker", "kubevirt"]);
    }
    let (vsphere, pacemaker) = (typed(4, "--platform vmware"), typed(4, "--platform kvm"));
    let list = "Host,Memory (GiB),Cores\na,64,8\nb,64,8\nc,64,8\n\nVM,Memory (GiB),vCPUs\nx,4,2\n";
    for (input, option) in [
        (&*released, ""),
        (&released, "--platform kvm"),
        (&vsphere, "--platform harvester"),
        (&pacemaker, "--platform harvester"),
        (list, "--platform harvester"),
    ] {
        let name = if option.ends_with("harvester") { "Harvester" } else { "KubeVirt" };
        let expected = json!({"key": "kvm-pacemaker", "name": name, "manager": "kubevirt"});
        assert_eq!(
            result(&format!("assess - --format=json {option}"), input)["platform"],
            expected
        );
        for hosts in ["--host 256GiB,32", "--onto 3,256GiB,32", "--onto same"] {
            let sized =
                &result(&format!("size - --format=json {hosts} {option}"), input)["results"][0];
            let plan = sized.get("plan").unwrap_or(&sized["plans"][0]);
            assert_eq!(sized["platform"], expected, "{hosts} {option}");
            assert_eq!(plan["policy"]["manager"], "kubevirt", "{hosts} {option}");
        }
    }
    let both = result(
        "size - --format=json --host 256GiB,32 --platform kvm --platform kubevirt",
        &released,
    );
    assert_eq!([0, 1].map(|index| &both["results"][index]["hosts"]), [2, 3]);
    for input in [&released, &pacemaker] {
        let table = cli("assess - --platforms", input).stdout;
        let rows = |name| table.lines().filter(|line| line.trim().starts_with(name)).count();
        assert_eq!((rows("KubeVirt"), rows("KVM with")), (1, 1), "{table}");
    }
}

#[test]
fn the_control_plane_limits_the_failures() {
    for (hosts, target, nodes, status, tolerated) in [
        (2, 1, None, "not-safe", 0),
        (2, 1, Some(0), "safe", 1),
        (3, 2, None, "unconfirmed", 1),
        (8, 1, None, "safe", 1),
        (8, 2, None, "unconfirmed", 1),
        (8, 1, Some(1), "not-safe", 0),
        (8, 2, Some(3), "not-safe", 1),
        (8, 2, Some(5), "safe", 2),
        (4, 2, Some(5), "not-safe", 1),
        (8, 2, Some(0), "safe", 7),
        (40, 1, None, "safe", 1),
    ] {
        let entry = nodes.map_or(String::new(), |n| format!("--set policy.controlPlaneNodes={n}"));
        let plan = typed(hosts, &format!("--platform kubevirt --tolerate {target} {entry}"));
        let now = &result("assess - --format overview", &plan)["now"];
        assert_eq!(now["status"], status, "{plan}");
        assert_eq!(now["failuresTolerated"], tolerated, "{plan}");
        let assumed = now["assumedValues"].to_string();
        assert_eq!(assumed.contains("controlPlaneNodes"), nodes.is_none(), "{assumed}");
        assert_eq!(plan.contains("\"version\": 8"), nodes.is_some());
        let advice = cli("assess - --advice", &plan).stdout;
        for foreign in ["device", "Corosync", "Pacemaker"] {
            assert!(!advice.contains(foreign), "{advice}");
        }
    }
}

#[test]
fn the_control_plane_is_spread_over_racks_and_avoids_workers() {
    let status = |votes: Value| {
        let mut hosts = ["a", "b", "c"].map(|rack| {
            json!({"name": format!("{rack}1"), "count": 3, "memoryMib": 65536, "cores": 8, "faultDomain": rack})
        });
        hosts[2]["votes"] = votes;
        let plan = json!({
            "format": "headroom-plan", "version": 8, "platform": "kvm-pacemaker", "hosts": hosts,
            "vms": [{"name": "vm", "memoryMib": 4096, "vcpus": 2}],
            "policy": {"manager": "kubevirt", "controlPlaneNodes": 3, "failureUnit": "fault-domain"},
        });
        result("assess - --format overview", &plan.to_string())["now"]["status"].clone()
    };
    assert_eq!([json!(1), json!(0)].map(status), ["safe", "not-safe"]);
}

#[test]
fn sizing_keeps_the_control_plane_and_gives_the_status_of_an_assessment() {
    for (nodes, hosts, status) in
        [(None, 3, "unconfirmed"), (Some(0), 3, "safe"), (Some(3), 5, "not-safe")]
    {
        let entry = nodes.map_or(String::new(), |n| format!("--set policy.controlPlaneNodes={n}"));
        let plan = typed(4, &format!("--platform kubevirt {entry}"));
        let sized =
            &result("size - --format=json --host 256GiB,32 --tolerate 2", &plan)["results"][0];
        assert_eq!(sized["hosts"], hosts);
        assert_eq!(sized["plans"][0]["policy"]["controlPlaneNodes"], json!(nodes));
        assert_eq!(sized["summary"]["status"], status);
        let assessed = result("assess - --format overview", &sized["plans"][0].to_string());
        assert_eq!(assessed["now"]["status"], status);
        let given = result("size - --format=json --onto 6,256GiB,32 --tolerate 2", &plan);
        assert_eq!(given["results"][0]["plan"]["policy"]["controlPlaneNodes"], json!(nodes));
    }
}

#[test]
fn two_hosts_are_offered_a_witness_node_before_a_host() {
    let advice = cli("assess - --advice", &typed(2, "--platform harvester")).stdout;
    let [witness, host] = ["witness node", "1 host of"].map(|fix| advice.find(fix));
    assert!(witness.is_some() && witness < host, "{advice}");
    let plan = typed(2, "--platform harvester --set policy.controlPlaneNodesElsewhere=1");
    assert_eq!(result("assess - --format overview", &plan)["now"]["status"], "safe");
}

#[test]
fn a_cluster_has_the_pod_limit_of_the_named_product() {
    for (product, limit) in [("kubevirt", 60), ("harvester", 150), ("openshift", 200)] {
        let plan = |vms: u32| {
            cli(
                &format!(
                    "assess --hosts 3,2TiB,128 --vms {vms},2GiB,1 --platform {product} --save -"
                ),
                "",
            )
            .stdout
        };
        let now = |plan: &str, options: &str| {
            result(&format!("assess - --format overview {options}"), plan)["now"].clone()
        };
        let (fitting, dense) = (now(&plan(2 * limit - 7), ""), plan(2 * limit + 1));
        assert_eq!(
            [&fitting["status"], &fitting["headroom"]["vms"]],
            [&json!("safe"), &json!(7)],
            "{product}"
        );
        assert!(fitting["assumptions"].to_string().contains(&format!("{} pods", limit + 50)));
        assert_eq!(now(&dense, "")["status"], "not-safe", "{product}");
        assert_eq!(now(&dense, "--set policy.vmsPerHost=400")["status"], "safe", "{product}");
    }
    // 410 VMs need 7, 3 and 3 hosts, and one more may fail.
    let line = "size --totals 410,820GiB,410 --host 2TiB,128 --format=json --platform kubevirt --platform harvester --platform openshift";
    let sized = result(line, "");
    assert_eq!([0, 1, 2].map(|index| &sized["results"][index]["hosts"]), [8, 4, 4]);
}

#[test]
fn every_command_takes_the_other_managers() {
    let list = "Host,Memory (GiB),Cores\na,64,8\nb,64,8\n\nVM,Memory (GiB),vCPUs,Host\nx,4,2,a\n";
    let (vsphere, pacemaker) = (typed(2, "--platform vmware"), typed(2, "--platform kvm"));
    for (name, manager) in [
        ("oVirt", "ovirt"),
        ("openstack", "openstack"),
        ("cloudstack-4.20", "cloudstack"),
        ("opennebula", "other"),
    ] {
        let (option, released) = (
            format!("--platform {name}"),
            typed(2, &format!("--platform kvm --set policy.manager={manager}")),
        );
        assert_eq!(typed(2, &option), released);
        let estimate = result(&format!("estimate --memory 8GiB --format=json {option}"), "");
        assert_eq!([&estimate["platform"], &estimate["manager"]], ["kvm-pacemaker", manager]);
        for (input, option) in [
            (&*released, ""),
            (&released, "--platform kvm"),
            (&vsphere, &option),
            (&pacemaker, &option),
            (list, &option),
        ] {
            let platform = &result(&format!("assess - --format=json {option}"), input)["platform"];
            assert_eq!([&platform["key"], &platform["manager"]], ["kvm-pacemaker", manager]);
            for hosts in ["--host 256GiB,32", "--onto 3,256GiB,32", "--onto same"] {
                let sized =
                    &result(&format!("size - --format=json {hosts} {option}"), input)["results"][0];
                let plan = sized.get("plan").unwrap_or(&sized["plans"][0]);
                assert_eq!(plan["policy"]["manager"], manager, "{hosts} {option}");
            }
        }
        let drain = cli(&format!("what-if - --drain a {option}"), list).stdout;
        assert!(drain.starts_with("Yes") && !drain.contains("pcs "), "{drain}");
        let assumed =
            result("assess - --format overview", &released)["now"]["assumedValues"].to_string();
        assert!(
            assumed.contains("policy.quorum") && assumed.contains("policy.haEnabled"),
            "{assumed}"
        );
    }
    assert!(cli("assess --hosts 3,64GiB,8 --vms 1,4GiB,1 --platform incus", "").stdout.is_empty());
}

#[test]
fn each_kvm_platform_has_its_own_core_price() {
    let costs = |prices: &str| {
        let line = format!(
            "size - --format json --host 256GiB,32 --platform kvm --platform ovirt {prices}"
        );
        let results = &result(&line, &typed(4, "--platform vmware"))["results"];
        ["KVM with Pacemaker", "KVM with oVirt"].map(|name| {
            let mut all = results.as_array().unwrap().iter();
            let own = all.find(|own| own["platform"]["name"] == name).unwrap();
            own["cost"].as_u64().unwrap() / own["licensedCores"].as_u64().unwrap()
        })
    };
    assert_eq!(costs("--core-price ovirt=10 --core-price kvm=20"), [20, 10]);
    assert_eq!(costs("--core-price kvm=20"), [20, 20]);
}

#[test]
fn a_larger_control_plane_is_a_free_fix() {
    for entry in ["", "--set policy.controlPlaneNodes=3"] {
        let plan = typed(6, &format!("--platform kubevirt --tolerate 2 {entry}"));
        let second = result("assess - --format overview", &plan)["secondPlan"].to_string();
        assert!(second.contains("control plane on 5 hosts"), "{second}");
    }
}

#[test]
fn a_vm_that_does_not_converge_gets_only_kubevirts_remedies() {
    for (platform, has_libvirt) in [("kvm", true), ("kubevirt", false)] {
        let line = format!(
            "estimate --memory 64GiB --workload busy --link-speed 1 --details --platform {platform}"
        );
        let text = cli(&line, "").stdout;
        for remedy in ["Raise the downtime limit", "Compress memory", "Suspend and resume"] {
            assert_eq!(text.contains(remedy), has_libvirt, "{text}");
        }
    }
    let plan =
        typed(4, "--platform kubevirt --link-speed 1 --set vms[].workload.profile=database-write");
    assert!(cli("assess -", &plan).stdout.contains("restarts to move"));
    let drain = cli("what-if - --drain host04", &plan).stdout;
    assert!(drain.starts_with("Yes, if") && !drain.contains("Suspend"), "{drain}");
}
