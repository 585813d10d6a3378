//! Clusters with the same name stay separate, and each VM is in the cluster of its host.

use test_support::wording;

use crate::helpers::import_clusters;

/// Imports the files and compares each cluster with `(label, hosts, VMs)`.
#[track_caller]
fn assert_clusters(files: &[(&str, &str)], expected: &[(&str, u64, u64)]) {
    let imported = import_clusters(files);
    let clusters = imported.clusters.iter().map(|entry| &entry.cluster);
    let actual: Vec<_> =
        clusters.map(|cluster| (cluster.label.as_str(), cluster.hosts, cluster.vms)).collect();
    assert_eq!(actual, expected, "{:#?}", imported.problems);
}

/// Joins three rows built by `row(number, cluster ID)`. Two are in cluster `c1`, and one is in
/// `c2`.
fn three_rows(row: impl Fn(usize, &str) -> String) -> String {
    let rows = [(1, "c1"), (2, "c1"), (3, "c2")].map(|(number, cluster)| row(number, cluster));
    rows.join(",")
}

#[test]
fn distinguishes_nutanix_clusters_by_id() {
    let expected = [("c1/Unnamed", 2, 2), ("c2/Unnamed", 1, 1)];
    let hosts = three_rows(|number, cluster| {
        format!(
            r#"{{"name":"n{number}","uuid":"h{number}","num_cpu_cores":16,"memory_capacity_in_bytes":68719476736,
            "cluster_name":"Unnamed","cluster_uuid":"{cluster}"}}"#
        )
    });
    let vms = three_rows(|number, cluster| {
        format!(
            r#"{{"name":"v{number}","uuid":"v{number}","num_vcpus":2,"num_cores_per_vcpu":1,"memory_mb":1024,
            "power_state":"on","host_uuid":"h{number}","cluster_uuid":"{cluster}"}}"#
        )
    });
    let wrap_entities =
        |hosts: &str, vms: &str| [hosts, vms].map(|rows| format!(r#"{{"entities":[{rows}]}}"#));
    let [hosts, vms] = wrap_entities(&hosts, &vms);
    assert_clusters(&[("h", &hosts), ("v", &vms)], &expected);

    let cluster_reference =
        |cluster: &str| format!(r#""cluster_reference":{{"name":"Unnamed","uuid":"{cluster}"}}"#);
    let hosts = three_rows(|number, cluster| {
        format!(
            r#"{{"metadata":{{"uuid":"h{number}"}},"status":{{"name":"n{number}",{},
            "resources":{{"memory_capacity_mib":65536,"num_cpu_cores":16}}}}}}"#,
            cluster_reference(cluster)
        )
    });
    let vms = three_rows(|number, cluster| {
        format!(
            r#"{{"metadata":{{"uuid":"v{number}"}},"status":{{"name":"v{number}",{},"resources":{{"memory_size_mib":1024,
            "num_sockets":2,"num_vcpus_per_socket":1,"power_state":"ON","host_reference":{{"uuid":"h{number}"}}}}}}}}"#,
            cluster_reference(cluster)
        )
    });
    let [hosts, vms] = wrap_entities(&hosts, &vms);
    assert_clusters(&[("h", &hosts), ("v", &vms)], &expected);

    let hosts = three_rows(|number, cluster| {
        format!(
            r#"{{"extId":"h{number}","hostName":"n{number}","memorySizeBytes":68719476736,"numberOfCpuCores":16,
            "cluster":{{"uuid":"{cluster}","name":"Unnamed"}}}}"#
        )
    });
    let vms = three_rows(|number, cluster| {
        format!(
            r#"{{"extId":"v{number}","name":"v{number}","numSockets":2,"numCoresPerSocket":1,"memorySizeBytes":1073741824,
            "powerState":"ON","host":{{"extId":"h{number}"}},"cluster":{{"extId":"{cluster}"}}}}"#
        )
    });
    let [hosts, vms] = wrap_entities(&hosts, &vms);
    assert_clusters(&[("h", &hosts), ("v", &vms)], &expected);
}

#[test]
fn distinguishes_cloudstack_clusters_by_zone_and_id() {
    let text = |zones: [&str; 2]| {
        let zone = |cluster: &str| if cluster == "c1" { zones[0] } else { zones[1] };
        let hosts = three_rows(|number, cluster| {
            format!(
                r#"{{"id":"{number}","name":"k{number}","type":"Routing","state":"Up","cpunumber":16,"memorytotal":68719476736,
                "clustername":"prod","clusterid":"{cluster}","zonename":"{}"}}"#,
                zone(cluster)
            )
        });
        let vms = three_rows(|number, cluster| {
            format!(
                r#"{{"id":"v{number}","name":"v{number}","state":"Running","cpunumber":2,"memory":1024,"haenable":true,
                "hostid":"{number}","hostname":"k{number}","zonename":"{}"}}"#,
                zone(cluster)
            )
        });
        format!(r#"{{"host":[{hosts}],"virtualmachine":[{vms}]}}"#)
    };
    let two_zones = [("north/prod", 2, 2), ("south/prod", 1, 1)];
    assert_clusters(&[("a", &text(["north", "south"]))], &two_zones);
    // Different pods of one zone may have clusters with the same name.
    let two_pods = [("c1/north/prod", 2, 2), ("c2/north/prod", 1, 1)];
    assert_clusters(&[("a", &text(["north", "north"]))], &two_pods);
}

#[test]
fn reads_cluster_ids_from_generic_table() {
    let table = |headers: &str, [first_cluster, second_cluster]: [&str; 2]| {
        format!(
            "Host,{headers},Memory (GiB),Cores\na1,{first_cluster},64,16\na2,{first_cluster},64,16\nb1,{second_cluster},64,16\n\n\
             VM,Memory (GiB),vCPU,Host\np,4,2,a1\nq,4,2,a2\nr,4,2,b1\n"
        )
    };
    let check = |headers, cells, names: [&str; 2]| {
        let expected = [(names[0], 2, 2), (names[1], 1, 1)];
        assert_clusters(&[("", &table(headers, cells))], &expected);
    };
    check("Cluster,Cluster ID", ["Prod,1", "Prod,2"], ["1/Prod", "2/Prod"]);
    check("Cluster ID", ["1", "2"], ["1", "2"]);
    check("vCenter,Cluster Name,Cluster ID", ["vc,Prod,1", "vc,Prod,2"], ["1/Prod", "2/Prod"]);
}

/// A file with hosts of a cluster “Prod”, each of which runs a VM.
fn prod_cluster_file(hosts: &[&str]) -> String {
    let rows = hosts.iter().map(|host| format!("{host},Prod,64,16\n"));
    let vms = hosts.iter().map(|host| format!("vm-{host},4,2,{host}\n"));
    format!(
        "Host,Cluster,Memory (GiB),Cores\n{}\nVM,Memory (GiB),vCPU,Host\n{}",
        rows.collect::<String>(),
        vms.collect::<String>()
    )
}

#[test]
fn distinguishes_same_name_clusters_by_file() {
    let _wording = wording::snapshot!();
    let (north, south) = (prod_cluster_file(&["a1", "a2"]), prod_cluster_file(&["b1"]));
    let files = [("north.csv", north.as_str()), ("south.csv", south.as_str())];
    assert_clusters(&files, &[("north.csv/Prod", 2, 2), ("south.csv/Prod", 1, 1)]);
    let problems = import_clusters(&files).problems;
    wording::check_problem(&problems, 3410, &["Prod"]);
    // Files form one cluster if each has a single host, or if a VM runs on a host of the other
    // file.
    let single_host = prod_cluster_file(&["a1"]);
    assert_clusters(&[("one", &single_host), ("other", &south)], &[("Prod", 2, 2)]);
    let mixed = south.replace("4,2,b1", "4,2,a1");
    assert_clusters(&[("one", &north), ("other", &mixed)], &[("Prod", 3, 3)]);
    // Files with overlapping hosts are two exports of the same cluster.
    let later_export = prod_cluster_file(&["a1", "a2", "a3"]);
    assert_clusters(&[("june", &north), ("july", &later_export)], &[("Prod", 3, 3)]);
}

#[test]
fn vms_stay_in_the_cluster_of_a_skipped_host() {
    let vms = "\nVM,Memory (GiB),vCPU,Host\na,5,4,h1\nb,5,4,h2\nc,5,4,g1\n";
    let table = |extra_hosts: &str| {
        format!(
            "Host,Cluster,Memory (GiB),Cores\nh1,Prod,64,16\nh2,Prod,64,16\ng1,Test,,16\n{extra_hosts}{vms}"
        )
    };
    assert_clusters(&[("", &table(""))], &[("Prod", 2, 2), ("Test", 0, 1)]);
    assert_clusters(&[("", &table("g2,Test,64,16\n"))], &[("Prod", 2, 2), ("Test", 1, 1)]);
}

/// Uses the cmdlet output of two failover clusters. The first file may list a host that is not a
/// cluster node.
#[test]
fn hosts_are_compared_with_the_nodes_of_their_own_cluster() {
    let _wording = wording::snapshot!();
    let file = |nodes: &[&str], hosts: &[&str]| {
        let table = |names: &[&str], row: &dyn Fn(&str) -> String| {
            let rows: Vec<String> = names.iter().map(|name| row(name)).collect();
            rows.join(",")
        };
        format!(
            r#"{{"Get-VMHost":[{}],"Get-ClusterNode":[{}]}}"#,
            table(hosts, &|name| format!(
                r#"{{"Name":"{name}","LogicalProcessorCount":32,"MemoryCapacity":68719476736}}"#
            )),
            table(nodes, &|name| format!(r#"{{"Name":"{name}","State":0,"NodeWeight":1}}"#)),
        )
    };
    let non_member_warnings = |first: &str| {
        let second = file(&["b1", "b2"], &["b1", "b2"]);
        let clusters = import_clusters(&[("a", first), ("b", &second)]).clusters.into_iter();
        let problems = clusters.flat_map(|cluster| cluster.opened.unwrap().problems);
        let warnings = problems.filter(|problem| problem.code.0 == 3428);
        warnings.map(|problem| problem.cause).collect::<Vec<String>>()
    };
    assert_eq!(non_member_warnings(&file(&["a1", "a2"], &["a1", "a2"])), [""; 0]);
    let warnings = non_member_warnings(&file(&["a1", "a2"], &["a1", "a2", "a3"]));
    assert_eq!(warnings.len(), 1, "{warnings:?}");
    wording::check(&warnings[0], &["a3"]);
}
