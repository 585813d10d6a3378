//! The output of each collector script for a small cluster. The mocks in
//! `crates/import/tests/import/collect/` cite the sources of these formats.

/// One sample for each reader, Proxmox VE first.
pub const COLLECTED: [&str; 6] = [PROXMOX, XAPI, HYPER_V, VSPHERE, GOVC, PACEMAKER];

/// Proxmox VE's resources, followed by the files of `/etc/pve/ha`.
pub const PROXMOX_FILES: [&str; 4] = [
    r#"[{"id":"node/a","type":"node","node":"a","status":"online","maxcpu":8,"maxmem":68719476736},
    {"id":"qemu/100","type":"qemu","name":"db","node":"a","status":"running","maxcpu":2,"maxmem":4294967296,"hastate":"started"},
    {"id":"storage/a/san","type":"storage","storage":"san","node":"a","shared":1,"content":"images"}]"#,
    "node-affinity: pin\n\tnodes a:2\n\tresources vm:100\n\tstrict 1\n",
    "group: left\n\tnodes a\n\trestricted 1\n",
    "vm: 100\n\tgroup left\n",
];

const PROXMOX: &str = r#"#headroom-inventory 1 proxmox-ve
#section resources
[{"type":"node","node":"a","status":"online","maxcpu":8,"maxmem":68719476736},
{"type":"node","node":"b","status":"online","maxcpu":8,"maxmem":68719476736},
{"id":"qemu/100","name":"db","node":"a","maxcpu":2,"maxmem":4294967296,"hastate":"started"},
{"id":"lxc/101","name":"dns","node":"b","maxcpu":0.5,"maxmem":1073741824,"hastate":"started"},
{"type":"storage","storage":"tank","node":"a","plugintype":"zfspool"},
{"type":"storage","storage":"ceph","node":"b","plugintype":"rbd","shared":1}]
#section ha-resources
[{"sid":"vm:100","group":"g"}]
#section ha-status
[{"type":"lrm","node":"a","status":"a (active)"}]
#section ha-rules
[{"rule":"apart","type":"resource-affinity","affinity":"negative","resources":"vm:100,ct:101"}]
#section ha-groups
[{"group":"g","nodes":"a:2,b:1","restricted":1}]
#section scheduler
"ha=static"
#section replication
[{"id":"100-0","target":"b"}]
#section corosync
node {
name: a
quorum_votes: 2
}
#section qdevice
{}
#section ceph-pools
[{"pool_name":"vms","size":3,"min_size":2}]
#section ceph-monitors
[{}]
#section devices
vm:100 scsi0: tank:vm-100-disk-0,size=32G
ct:101 rootfs: ceph:vm-101-disk-0,size=8G
#end
"#;

const XAPI: &str = "#headroom-inventory 1 xapi
#section pool
uuid ( RO): p
 ha-enabled ( RO): true
#section hosts
uuid ( RO): h1
 name-label ( RW): xcp1
 enabled ( RO): true
 memory-total ( RO): 68719476736
 cpu_info (MRO): cpu_count: 8; socket_count: 1
#section vms
uuid ( RO): v1
 name-label ( RW): db
 power-state ( RO): running
 memory-static-max ( RW): 4294967296
 resident-on ( RO): h1
 ha-restart-priority ( RW): restart
#section groups
#section vbds
uuid ( RO): b1
 vm-uuid ( RO): v1
 vdi-uuid ( RO): i1
#section vdis
uuid ( RO): i1
 sr-uuid ( RO): s1
#section srs
#section pbds
uuid ( RO): a1
 sr-uuid ( RO): s1
 host-uuid ( RO): h1
 currently-attached ( RO): true
#section vgpus
#end
";

const HYPER_V: &str = r#"#headroom-inventory 1 hyper-v
#section inventory
{"quorum":{"cluster":"lab","witness":"Cloud Witness","state":"Online"},"cluster":{"s2d":1},
"nodes":[{"name":"hv1","state":"Up","build":20348,"faultDomains":["Site:a","Rack:"]},{"name":"hv2","state":"Down"}],
"hosts":[{"name":"HV1","memory":68719476736,"cores":8,"freeKiB":50331648}],
"vms":[{"name":"db","id":"1","host":"hv1","state":"Running","clustered":true,"vcpus":2,"startup":4294967296,"paths":["D:\\db"]}],
"groups":[{"name":"g","priority":3000,"antiAffinity":["x"],"preferredOwners":["hv1"]}],
"resources":[{"type":"Virtual Machine","group":"g","vmId":"1","possibleOwners":["hv1"]}],
"rules":[{"name":"r","type":"SameNode","groups":["g"],"enabled":1}]}
#end
"#;

const VSPHERE: &str = r#"#headroom-inventory 1 vsphere
#section inventory
{"clusters":[{"id":"c","name":"lab","haEnabled":true,"effectiveMemoryMB":118784,
"rules":[{"name":"r","type":"MustNotRunOn","enabled":true,"vms":["vc/vm-1"],"hosts":["vc/h2"]}]}],
"hosts":[{"id":"vc/h1","name":"esx1","cluster":"c","state":"Connected","memory":68719476736,"cores":8,"totalMhz":16000},
{"id":"vc/h2","name":"esx2","cluster":"c","state":"Connected","memory":68719476736,"cores":8,"version":"8.0"}],
"vms":[{"id":"vc/vm-1","name":"db","host":"vc/h1","memoryMB":4096,"vcpus":2,"datastores":["d"]}],
"datastores":[{"id":"d","type":"vsan","hosts":["vc/h1","vc/h2"]}]}
#end
"#;

const GOVC: &str = r#"#headroom-inventory 1 govc
#section folders
{"obj":{"value":"f"},"changeSet":[{"name":"parent","val":{"value":"d"}}]}
#section datacenters
{"obj":{"value":"d"},"changeSet":[{"name":"name","val":"dc"}]}
#section clusters
{"obj":{"value":"c"},"changeSet":[{"name":"name","val":"lab"},{"name":"parent","val":{"value":"f"}},
{"name":"configurationEx","val":{"dasConfig":{"enabled":true},"rule":[{"name":"r","enabled":true,"vm":[{"value":"vm-1"}]}]}}]}
#section hosts
{"obj":{"value":"h"},"changeSet":[{"name":"name","val":"esx1"},{"name":"parent","val":{"value":"c"}},
{"name":"summary.hardware","val":{"memorySize":68719476736,"numCpuCores":8}},
{"name":"runtime.connectionState","val":"connected"},{"name":"runtime.powerState","val":"poweredOn"}]}
#section vms
{"obj":{"value":"vm-1"},"changeSet":[{"name":"name","val":"db"},{"name":"summary.config.memorySizeMB","val":4096},
{"name":"runtime.host","val":{"value":"h"}},{"name":"datastore","val":{"_value":[{"value":"s"}]}}]}
#section datastores
{"obj":{"value":"s"},"changeSet":[{"name":"host","val":{"_value":[{"key":{"value":"h"}}]}}]}
#section rule-types
Cluster: ClusterComputeResource:c
Rule: r
  Type: ClusterAffinityRuleSpec
#section passthrough
vm-1 vgpu
#end
"#;

const PACEMAKER: &str = r##"#headroom-inventory 1 pacemaker
#section cib
<cib><configuration>
<crm_config><cluster_property_set><nvpair name="placement-strategy" value="balanced"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="a"><utilization><nvpair name="memory" value="65536"/></utilization></node>
<node id="2" uname="b"><utilization><nvpair name="memory" value="65536"/></utilization></node></nodes>
<resources><template id="t" type="VirtualDomain"><utilization><nvpair name="memory" value="4096"/></utilization></template>
<group id="g"><primitive id="db" template="t"/><primitive id="web" template="t"/></group></resources>
<constraints><rsc_location id="l" rsc="g"><rule score="50"><expression attribute="#uname" operation="ne" value="a"/></rule></rsc_location>
<rsc_colocation id="c" score="-100"><resource_set><resource_ref id="db"/><resource_ref id="web"/></resource_set></rsc_colocation></constraints>
</configuration><status><node_state uname="a" in_ccm="true" crmd="online" join="member"><lrm><lrm_resources>
<lrm_resource id="db"><lrm_rsc_op operation="start" call-id="1" rc-code="0"/></lrm_resource>
</lrm_resources></lrm></node_state></status></cib>
#section corosync
node {
nodeid: 1
}
two_node: 1
#end
"##;
