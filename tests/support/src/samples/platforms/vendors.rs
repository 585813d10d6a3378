//! Small, healthy clusters with the fields that affect the checks. Tests edit one field at a time.

/// `kubectl get vm,vmi,nodes -A -o json`. Shape: the types of kubevirt.io/v1 and `NodeStatus` of core/v1.
pub const KUBEVIRT: &str = r#"{"kind":"List","items":[
{"kind":"Node","metadata":{"name":"k1","labels":{"kubevirt.io/schedulable":"true"}},"status":{"capacity":{"cpu":"16","memory":"64Gi"},"allocatable":{"memory":"41943040Ki","hugepages-1Gi":"20Gi"}}},
{"kind":"Node","metadata":{"name":"k2","labels":{"kubevirt.io/schedulable":"true"}},"status":{"capacity":{"cpu":"16","memory":"64Gi"},"allocatable":{"memory":"42949672960","hugepages-1Gi":"20Gi"}}},
{"kind":"Node","metadata":{"name":"cp1"},"spec":{"taints":[{"key":"node-role.kubernetes.io/control-plane","effect":"NoSchedule"}]},"status":{"capacity":{"cpu":"4","memory":"16Gi"}}},
{"kind":"VirtualMachine","metadata":{"name":"shop","namespace":"a"},"spec":{"runStrategy":"Always","template":{"metadata":{"labels":{"app":"web"}},"spec":{"domain":{"cpu":{"cores":2},"memory":{"guest":"6Gi"}}}}},"status":{"printableStatus":"Running"}},
{"kind":"VirtualMachine","metadata":{"name":"blog","namespace":"a"},"spec":{"runStrategy":"RerunOnFailure","template":{"metadata":{"labels":{"app":"web"}},"spec":{"volumes":[{"name":"root","containerDisk":{}}],"domain":{"cpu":{"cores":2},"memory":{"guest":"4Gi"}}}}},"status":{"printableStatus":"Running"}},
{"kind":"VirtualMachineInstance","metadata":{"name":"shop","namespace":"a"},"spec":{"domain":{"cpu":{"cores":2},"memory":{"guest":"6Gi"}}},"status":{"phase":"Running","nodeName":"k1"}},
{"kind":"VirtualMachineInstance","metadata":{"name":"blog","namespace":"a"},"spec":{"domain":{"cpu":{"cores":2},"memory":{"guest":"4Gi"}}},"status":{"phase":"Running","nodeName":"k2","conditions":[{"type":"LiveMigratable","status":"True"}]}}]}"#;

/// Shape: `Host`, `Vm` and `AffinityGroup` in oVirt/ovirt-engine-api-model.
pub const OVIRT: [&str; 3] = [
    r#"{"host":[
{"id":"i1","name":"o1","memory":68719476736,"status":"up","cpu":{"speed":2000,"topology":{"cores":8,"sockets":1}},"cluster":{"id":"c"}},
{"id":"i2","name":"o2","memory":68719476736,"status":"up","cpu":{"speed":2000,"topology":{"cores":8,"sockets":1}},"cluster":{"id":"c"}},
{"id":"i3","name":"o3","memory":68719476736,"status":"up","cpu":{"speed":2000,"topology":{"cores":8,"sockets":1}},"cluster":{"id":"c"}}]}"#,
    r#"{"vm":[
{"id":"v1","name":"engine","origin":"hosted_engine","memory":8589934592,"status":"up","cpu":{"topology":{"cores":2}},"high_availability":{"enabled":"false"},"host":{"id":"i1"},"cluster":{"id":"c"}},
{"id":"v2","name":"shop","origin":"ovirt","memory":8589934592,"status":"up","cpu":{"topology":{"cores":2}},"high_availability":{"enabled":"true"},"host":{"id":"i2"},"cluster":{"id":"c"}}]}"#,
    r#"{"affinity_group":[{"name":"pair","positive":"true","enforcing":"true","vms_rule":{"enabled":"false","enforcing":"false","positive":"false"},"hosts_rule":{"positive":"true","enforcing":"true","enabled":"true"},"vms":{"vm":[{"id":"v1"},{"id":"v2"}]},"hosts":{"host":[{"id":"i1"},{"id":"i2"}]},"cluster":{"id":"c"}}]}"#,
];

/// Shape: `listHosts`, `listVirtualMachines` and `listServiceOfferings` in the CloudStack API reference.
pub const CLOUDSTACK: [&str; 3] = [
    r#"{"host":[
{"id":"i1","name":"s1","type":"Routing","state":"Up","cpunumber":16,"memorytotal":68719476736,"clusterid":"c","hosttags":"ssd,gpu"},
{"id":"i2","name":"s2","type":"Routing","state":"Up","cpunumber":16,"memorytotal":68719476736,"clusterid":"c","hosttags":"GPU, ssd"},
{"id":"i3","name":"s3","type":"Routing","state":"Up","cpunumber":16,"memorytotal":68719476736,"clusterid":"c","hosttags":"ssd"}]}"#,
    r#"{"virtualmachine":[{"id":"v1","name":"render","state":"Running","haenable":true,"cpunumber":2,"memory":4096,"hostname":"s1","serviceofferingid":"o1","serviceofferingname":"large"}]}"#,
    r#"{"serviceoffering":[{"id":"o1","name":"large","cpunumber":2,"memory":4096,"offerha":true,"storagetype":"shared","hosttags":"gpu,ssd"}]}"#,
];

/// Shape: `doc/api_samples` in openstack/nova (`os-hypervisors`, `servers`, `os-server-groups/v2.64`).
pub const OPENSTACK: [&str; 3] = [
    r#"{"hypervisors":[{"id":1,"hypervisor_hostname":"n1","vcpus":16,"memory_mb":65536,"state":"up","status":"enabled"},
{"id":2,"hypervisor_hostname":"n2","vcpus":16,"memory_mb":65536,"state":"up","status":"enabled"},
{"id":3,"hypervisor_hostname":"n3","vcpus":16,"memory_mb":65536,"state":"up","status":"enabled"}]}"#,
    r#"{"servers":[{"id":"u1","name":"a","status":"ACTIVE","flavor":{"ram":2048,"vcpus":1},"OS-EXT-SRV-ATTR:host":"n1"},
{"id":"u2","name":"b","status":"ACTIVE","flavor":{"ram":2048,"vcpus":1},"OS-EXT-SRV-ATTR:host":"n2"},
{"id":"u3","name":"c","status":"ACTIVE","flavor":{"ram":2048,"vcpus":1},"OS-EXT-SRV-ATTR:host":"n1"}]}"#,
    r#"{"server_groups":[{"id":"g","name":"web","policy":"anti-affinity","rules":{"max_server_per_host":2},"members":["u1","u2","u3"]}]}"#,
];

/// Shape: `Host` and `Cluster` of `clustermgmt`, and `Vm` of `vmm`, in the Nutanix v4 API reference.
pub const NUTANIX: [&str; 3] = [
    r#"{"data":[{"extId":"i1","hostName":"x1","memorySizeBytes":274877906944,"numberOfCpuCores":16,"cluster":{"uuid":"c1","name":"North"}},
{"extId":"i2","hostName":"x2","memorySizeBytes":274877906944,"numberOfCpuCores":16,"cluster":{"uuid":"c1","name":"North"}},
{"extId":"i3","hostName":"x3","memorySizeBytes":274877906944,"numberOfCpuCores":16,"cluster":{"uuid":"c1","name":"North"}}]}"#,
    r#"{"data":[{"extId":"v1","name":"shop","memorySizeBytes":8589934592,"numSockets":2,"numCoresPerSocket":1,"powerState":"ON","host":{"extId":"i1"},"cluster":{"extId":"c1"}}],
"metadata":{"flags":[{"name":"hasError","value":false},{"name":"isPaginated","value":true}],"links":[{"href":"/vms","rel":"self"}],"totalAvailableResults":1}}"#,
    r#"{"data":[{"extId":"c1","name":"North","config":{"clusterFunction":["AOS"],"redundancyFactor":3,"faultToleranceState":{"currentMaxFaultTolerance":2}}},
{"extId":"c2","name":"South","config":{"clusterFunction":["AOS"],"redundancyFactor":2,"faultToleranceState":{"currentMaxFaultTolerance":0}}}]}"#,
];

/// The sheets vCluster, vHosts, vInfo, vCPU and vMemory of Nutanix Collector. Shape: the columns that public
/// parsers of its exports read. No real workbook was available.
pub const COLLECTOR: [&str; 5] = [
    "Datacenter,MOID,Cluster Name\n,domain-c1,North\n",
    "Cluster,MOID,Host Name,Hypervisor,Maintenance Mode,CPUs,CPU Cores,Memory Size\n\
     domain-c1,host-1,e1,VMware ESXi 8.0.3,0,2,24,128\ndomain-c1,host-2,e2,VMware ESXi 8.0.3,0,2,24,128\n",
    "VM Name,MOID,Power State,Host MOID,Cluster Name\nshop,vm-7,poweredOn,host-2,North\n",
    "VM Name,MOID,Power State,vCPUs,Peak %,Cluster Name\nshop,vm-7,poweredOn,6,40,North\n",
    "VM Name,MOID,Power State,Size (MiB),Peak %,Cluster Name\nshop,vm-7,poweredOn,12288,40,North\n",
];

/// The sheets vInfo, vHost, vCluster and vDatastore, with two clusters. Shape: an export of RVTools 4.7.
pub const RVTOOLS: [&str; 4] = [
    "VM,Powerstate,Template,CPUs,Memory,Path,Cluster rule name(s),Cluster,Host,VM ID\n\
     shop,poweredOn,False,2,4096,[san] shop/shop.vmx,,North,n1,vm-1\n\
     blog,poweredOn,False,2,2048,[san] blog/blog.vmx,,South,s1,vm-2\n\
     wiki,poweredOn,False,2,1024,[nas] wiki/wiki.vmx,,South,s2,vm-3\n",
    "Host,Cluster,Cores per CPU,# Cores,# Memory\nn1,North,8,16,131072\nn2,North,8,16,131072\n\
     s1,South,8,16,131072\ns2,South,8,16,131072\ns3,South,8,16,131072\n",
    "Name,NumHosts,HA enabled,Failover Level\nNorth,2,True,1\nSouth,3,True,1\n",
    "Name,Type,Accessible,Capacity MiB,# Hosts,Hosts\nsan,VMFS,True,999999,5,\"n1, n2, s1, s2, s3\"\n\
     nas,NFS,True,999999,3,\"s1, s2, s3\"\n",
];

/// Every sample, as files that are imported together.
pub const ALL: &[&[&str]] =
    &[&[KUBEVIRT], &OVIRT, &CLOUDSTACK, &OPENSTACK, &NUTANIX, &COLLECTOR, &RVTOOLS];
