//! Sample inventories that span several files, or that contain hosts and VMs in one API response.

pub mod vendors;

/// Each reader's name and samples. A sample is a set of files that are imported together.
pub const PLATFORMS: [(&str, &[&[&str]]); 11] = [
    ("fields that affect checks", vendors::ALL),
    (
        "SCVMM",
        &[&[
            "Name,TotalMemory,MemoryReserveMB,CoresPerCPU,PhysicalCPUCount,LogicalCPUCount,HostCluster,OverallState,MaintenanceHost\nvmm1,274877906944,2048,12,2,48,East,OK,False\nvmm2,274877906944,2048,12,2,48,East,OK,True\n",
            "Name,VirtualMachineState,VMHost,CPUCount,Memory,DynamicMemoryEnabled,DynamicMemoryMinimumMB,DynamicMemoryMaximumMB,IsHighlyAvailable,HAVMPriority\nmail,Running,vmm1,4,16384,False,,,True,3000\nprint,PowerOff,vmm1,2,4096,True,2048,6144,False,1000\n",
        ]],
    ),
    (
        "Prism",
        &[
            &[
                PRISM_HOSTS,
                r#"{"entities":[{"uuid":"u7","name":"mail","memory_mb":6144,"num_vcpus":3,"num_cores_per_vcpu":1,"power_state":"on","host_uuid":"n1"}]}"#,
            ],
            &[
                PRISM_HOSTS,
                r#"{"entities":[{"metadata":{"uuid":"u7"},"status":{"name":"mail","resources":{"memory_size_mib":6144,"num_sockets":1,"num_vcpus_per_socket":3,"power_state":"ON","host_reference":{"uuid":"n2"}}}}]}"#,
            ],
            &[
                PRISM_HOSTS,
                r#"{"data":[{"extId":"u7","name":"mail","numSockets":3,"numCoresPerSocket":1,"memorySizeBytes":6442450944,"powerState":"ON","isAgentVm":false,"host":{"extId":"n1"}}],"metadata":{"total":1}}"#,
            ],
        ],
    ),
    (
        "Xen Orchestra",
        &[&[
            r#"[{"type":"host","id":"n1","name_label":"pool-a","enabled":true,"power_state":"Running","cpus":{"cores":24,"sockets":2},"memory":{"size":137438953472},"$pool":"p9"},
        {"type":"VM","id":"u7","name_label":"mail","power_state":"Running","CPUs":{"number":3},"memory":{"size":6442450944},"$container":"n1","$pool":"p9","high_availability":"best-effort"}]"#,
        ]],
    ),
    (
        "xe",
        &[&[
            "uuid ( RO) : n1\n  name-label ( RW): pool-a\n  memory-total ( RO): 137438953472\n  enabled ( RO): true\n  cpu_info (MRO): cpu_count: 24; socket_count: 2\n",
            "uuid ( RO) : u7\n  name-label ( RW): mail\n  power-state ( RO): running\n  memory-static-max ( RW): 6442450944\n  VCPUs-max ( RW): 3\n  resident-on ( RO): n1\n",
        ]],
    ),
    (
        "OpenStack",
        &[&[
            r#"{"hypervisors":[{"id":7,"hypervisor_hostname":"nova-a","state":"up","status":"enabled","vcpus":24,"memory_mb":131072,"running_vms":1}]}"#,
            r#"{"servers":[{"id":"u7","name":"mail","status":"ACTIVE","flavor":{"ram":6144,"vcpus":3},"OS-EXT-SRV-ATTR:hypervisor_hostname":"nova-a"}]}"#,
        ]],
    ),
    (
        "oVirt",
        &[&[
            r#"{"host":[{"id":"n1","name":"node-a","memory":"137438953472","cpu":{"speed":"2100","topology":{"cores":"12","sockets":"2","threads":"1"}},"status":"up"}]}"#,
            r#"{"vm":[{"id":"u7","name":"mail","memory":"6442450944","cpu":{"topology":{"cores":"3","sockets":"1","threads":"1"}},"status":"up","host":{"id":"n1"},"high_availability":{"enabled":"false"}}]}"#,
        ]],
    ),
    (
        "KubeVirt",
        &[&[r#"{"kind":"List","items":[
        {"kind":"VirtualMachine","metadata":{"name":"mail"},"spec":{"template":{"spec":{"domain":{"cpu":{"cores":3},"memory":{"guest":"6Gi"}}}}},"status":{"printableStatus":"Running"}},
        {"kind":"VirtualMachineInstance","metadata":{"name":"mail"},"spec":{"domain":{"cpu":{"cores":3},"memory":{"guest":"6Gi"}}},"status":{"phase":"Running","nodeName":"worker-a"}},
        {"kind":"Node","metadata":{"name":"worker-a"},"spec":{},"status":{"capacity":{"cpu":"24","memory":"134217728Ki"}}}]}"#]],
    ),
    (
        "CloudStack",
        &[&[
            r#"{"count":1,"host":[{"id":"n1","name":"agent-a","type":"Routing","state":"Up","cpunumber":24,"cpuspeed":2100,"memorytotal":137438953472,"resourcestate":"Enabled"}]}"#,
            r#"{"listvirtualmachinesresponse":{"count":1,"virtualmachine":[{"id":"u7","name":"mail","state":"Running","cpunumber":3,"memory":6144,"hostname":"agent-a","haenable":true}]}}"#,
        ]],
    ),
    (
        "calls of Proxmox VE",
        &[
            &[
                r#"[{"vmid":207,"name":"mail","status":"running","cpus":3,"maxmem":6442450944,"mem":1073741824,"uptime":9}]"#,
            ],
            &[
                "│ id       │ type │ maxcpu │ maxmem     │ name │ node  │ status  │\n│ node/p-a │ node │     24 │ 128.00 GiB │      │ p-a   │ online  │\n│ qemu/207 │ qemu │      3 │   6.00 GiB │ mail │ p-a   │ running │\n",
            ],
        ],
    ),
    (
        "assessments",
        &[
            &[
                "MachineId,MachineName,PrimaryIPAddress,AllocatedProcessorCoreCount,MemoryGiB,OsName\n7,mail,192.0.2.7,3,6,Windows\n",
            ],
            &[
                "ExternalId,IPAddress,HostName,VMware.VMName,CPU.NumberOfCores,OS.Name,RAM.TotalSizeInMB\n7,192.0.2.7,mail,,3,Windows,6144\n",
            ],
            &[
                "Server Name,CPU Cores,Memory (MB),Provisioned Storage (GB),Operating System,Is Virtual?\nmail,3,6144,80,Windows,TRUE\n",
            ],
        ],
    ),
];

const PRISM_HOSTS: &str = r#"{"entities":[
    {"uuid":"n1","name":"block-a","num_cpu_cores":24,"num_cpu_threads":48,"cpu_frequency_in_hz":2100000000,"memory_capacity_in_bytes":274877906944,"state":"NORMAL","host_in_maintenance_mode":false},
    {"uuid":"n2","name":"block-b","num_cpu_cores":24,"num_cpu_threads":48,"cpu_frequency_in_hz":2100000000,"memory_capacity_in_bytes":274877906944,"state":"NORMAL","host_in_maintenance_mode":false}]}"#;
