//! A model-written cluster, and its inventory in the format of each collector.

use headroom_import::{Opened, detect_and_open_text};
use headroom_model::model::Plan;
use serde_json::{Value, json};

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Collector {
    HyperV,
    PowerCli,
    Govc,
    Proxmox,
    Xapi,
    Pacemaker,
    KubeVirt,
}

#[derive(Debug, Clone, Default)]
pub struct Host {
    pub name: String,
    pub gib: u64,
    pub is_drained: bool,
    /// Whether it has the datastore and the network named `rare`.
    pub has_rare: bool,
    pub has_monitor: bool,
    pub is_failover_host: bool,
}

#[derive(Debug, Clone, Default)]
pub struct Vm {
    pub name: String,
    pub id: u64,
    pub gib: u64,
    pub host: String,
    pub datastore: &'static str,
    pub network: &'static str,
    pub has_local_image: bool,
}

#[derive(Debug, Clone, Default)]
pub struct Site {
    pub hosts: Vec<Host>,
    pub vms: Vec<Vm>,
    /// The capacity of the datastore `main`, in disks. Each VM has one.
    pub max_disks: u64,
    /// Whether `main` is on Storage Spaces Direct or Ceph.
    pub is_hyperconverged: bool,
    pub proxmox_rules: Vec<Value>,
}

const DISK: u64 = 100 << 30;

impl Host {
    fn objects(&self) -> Vec<&str> {
        if self.has_rare { vec!["main", "rare"] } else { vec!["main"] }
    }
}

fn envelope(kind: &str, sections: &[(&str, String)]) -> String {
    let sections: Vec<_> =
        sections.iter().map(|(name, text)| format!("#section {name}\n{text}\n")).collect();
    format!("#headroom-inventory 1 {kind}\n#section revision\n3\n{}#end\n", sections.concat())
}

fn each<T>(items: &[T], record: impl Fn(&T) -> Value) -> Value {
    items.iter().map(record).collect()
}

fn references(ids: Vec<&str>) -> Value {
    each(&ids, |id| json!({"value": id}))
}

/// Writes records as the property updates of `govc collect`.
fn updates(records: Value) -> String {
    let update = |record: &Value| {
        let changes: Value = record
            .as_object()
            .unwrap()
            .iter()
            .map(|(name, value)| json!({"name": name, "val": value}))
            .collect();
        json!({"obj": {"value": record["name"]}, "changeSet": changes})
    };
    each(records.as_array().unwrap(), update).to_string()
}

/// Writes records as the lists of `xe`.
fn listing(records: Value) -> String {
    let mut text = String::new();
    for record in records.as_array().unwrap() {
        text += &format!("uuid ( RO): {}\n", record["uuid"]);
        for (key, value) in record.as_object().unwrap().iter().filter(|(key, _)| *key != "uuid") {
            text += &format!("{key} ( RO): {value}\n");
        }
    }
    text.replace('"', "")
}

impl Site {
    /// Hosts of 128 GiB, over which VMs of 8 GiB are spread.
    pub fn new(hosts: u64, vms: u64) -> Site {
        let mut site = Site { max_disks: 1000, ..Site::default() };
        for number in 1..=hosts {
            site.hosts.push(Host {
                name: format!("h{number}"),
                gib: 128,
                has_monitor: number <= 3,
                ..Host::default()
            });
        }
        for number in 0..vms {
            site.add_vm(&format!("app{}", number + 1), 8, &format!("h{}", number % hosts + 1));
        }
        site
    }

    pub fn add_vm(&mut self, name: &str, gib: u64, host: &str) {
        let id = 100 + self.vms.len() as u64;
        self.vms.push(Vm {
            name: name.into(),
            id,
            gib,
            host: host.into(),
            datastore: "main",
            network: "main",
            has_local_image: false,
        });
    }

    pub fn inventory(&self, collector: Collector) -> String {
        match collector {
            Collector::HyperV => self.hyper_v(),
            Collector::PowerCli => self.power_cli(),
            Collector::Govc => self.govc(),
            Collector::Proxmox => self.proxmox(),
            Collector::Xapi => self.xapi(),
            Collector::Pacemaker => self.pacemaker(),
            Collector::KubeVirt => self.kube_virt(),
        }
    }

    pub fn collect(&self, collector: Collector) -> Plan {
        open(&self.inventory(collector)).plan
    }

    fn free(&self, datastore: &str) -> u64 {
        if datastore == "main" {
            self.max_disks.saturating_sub(self.vms.len() as u64) * DISK
        } else {
            0
        }
    }

    fn hosts_with(&self, object: &str) -> Vec<&str> {
        self.hosts
            .iter()
            .filter(|host| host.objects().contains(&object))
            .map(|host| &*host.name)
            .collect()
    }

    fn failover_hosts(&self) -> Vec<&str> {
        self.hosts.iter().filter(|host| host.is_failover_host).map(|host| &*host.name).collect()
    }

    fn hyper_v(&self) -> String {
        let inventory = json!({
            "quorum": {"cluster": "lab", "witness": "Cloud Witness", "state": "Online"},
            "cluster": {"s2d": self.is_hyperconverged, "heartbeatDelay": 1000, "heartbeatThreshold": 20},
            "volumes": [{"name": "main", "health": "Healthy", "tiers": [{"type": "Mirror", "copies": 3}]}],
            "sharedVolumes": [{"free": self.free("main")}],
            "nodes": each(&self.hosts, |host| json!({
                "name": host.name, "build": 20348, "state": if host.is_drained { "Paused" } else { "Up" },
            })),
            "hosts": each(&self.hosts, |host| json!({
                "name": host.name, "memory": host.gib << 30, "cores": 32, "networks": host.objects(),
            })),
            "vms": each(&self.vms, |vm| json!({
                "name": vm.name, "id": vm.name, "host": vm.host, "state": "Running", "clustered": true, "vcpus": 2,
                "startup": vm.gib << 30, "disk": DISK, "networks": [vm.network], "paths": [r"C:\ClusterStorage\main"],
                "images": [vm.has_local_image.then_some(r"D:\setup.iso")],
            })),
            "groups": each(&self.vms, |vm| json!({"name": vm.name})),
        });
        envelope("hyper-v", &[("inventory", inventory.to_string())])
    }

    fn power_cli(&self) -> String {
        let inventory = json!({
            "clusters": [{
                "id": "c", "name": "lab", "haEnabled": true, "admissionControl": true, "failoverHosts": self.failover_hosts(),
            }],
            "hosts": each(&self.hosts, |host| json!({
                "id": host.name, "name": host.name, "cluster": "c", "version": "8.0", "memory": host.gib << 30, "cores": 32,
                "networks": host.objects(), "state": if host.is_drained { "Maintenance" } else { "Connected" },
            })),
            "vms": each(&self.vms, |vm| json!({
                "id": vm.name, "name": vm.name, "host": vm.host, "memoryMB": vm.gib << 10, "vcpus": 2, "disk": DISK,
                "datastores": [vm.datastore], "networks": [vm.network],
            })),
            "datastores": each(&["main", "rare"], |name| json!({
                "id": name, "name": name, "free": self.free(name), "hosts": self.hosts_with(name),
            })),
        });
        envelope("vsphere", &[("inventory", inventory.to_string())])
    }

    fn govc(&self) -> String {
        let policy = json!({"failoverHosts": references(self.failover_hosts())});
        let ha = json!({"enabled": true, "admissionControlEnabled": true, "admissionControlPolicy": policy});
        let hosts = each(&self.hosts, |host| {
            json!({
                "name": host.name, "parent": {"value": "lab"}, "network": references(host.objects()),
                "summary.hardware": {"memorySize": host.gib << 30, "numCpuCores": 32}, "summary.config.product": {"version": "8.0"},
                "runtime.connectionState": "connected", "runtime.powerState": "poweredOn", "runtime.inMaintenanceMode": host.is_drained,
            })
        });
        let vms = each(&self.vms, |vm| {
            json!({
                "name": vm.name, "runtime.host": {"value": vm.host}, "summary.storage": {"committed": DISK},
                "summary.config.memorySizeMB": vm.gib << 10, "summary.config.numCpu": 2,
                "datastore": [{"value": vm.datastore}], "network": [{"value": vm.network}],
            })
        });
        let datastores = each(&["main", "rare"], |name| {
            json!({
                "name": name, "summary.freeSpace": self.free(name),
                "host": each(&self.hosts_with(name), |host| json!({"key": {"value": host}})),
            })
        });
        let mut sections = vec![
            ("clusters", updates(json!([{"name": "lab", "configurationEx": {"dasConfig": ha}}]))),
            ("hosts", updates(hosts)),
            ("vms", updates(vms)),
            ("datastores", updates(datastores)),
        ];
        sections.extend(
            ["folders", "datacenters", "rule-types", "passthrough"]
                .map(|name| (name, String::new())),
        );
        envelope("govc", &sections)
    }

    fn corosync(&self) -> String {
        let nodes: Vec<_> =
            self.hosts.iter().map(|host| format!("node {{\nname: {}\n}}\n", host.name)).collect();
        nodes.concat()
    }

    fn proxmox(&self) -> String {
        let (mut resources, mut devices, mut monitors) = (Vec::new(), String::new(), Vec::new());
        for host in &self.hosts {
            resources.push(json!({
                "type": "node", "node": host.name, "status": "online", "maxcpu": 32, "maxmem": host.gib << 30,
                "hastate": if host.is_drained { "maintenance" } else { "online" },
            }));
            resources.push(json!({"type": "storage", "storage": "local", "node": host.name}));
            for name in host.objects() {
                resources.push(json!({
                    "type": "storage", "storage": name, "node": host.name, "shared": 1, "disk": 1, "maxdisk": 1 + self.free(name),
                    "plugintype": if self.is_hyperconverged { "rbd" } else { "nfs" },
                }));
            }
            monitors.extend(host.has_monitor.then(|| json!({"name": host.name})));
        }
        for vm in &self.vms {
            resources.push(json!({
                "id": format!("qemu/{}", vm.id), "name": vm.name, "node": vm.host, "maxcpu": 2, "maxmem": vm.gib << 30,
                "hastate": "started",
            }));
            devices += &format!("vm:{} scsi0: {}:disk,size=100G\n", vm.id, vm.datastore);
            if vm.has_local_image {
                devices += &format!("vm:{} ide2: local:iso/setup.iso,media=cdrom\n", vm.id);
            }
        }
        let mut sections = vec![
            ("resources", json!(resources).to_string()),
            (
                "ha-resources",
                each(&self.vms, |vm| json!({"sid": format!("vm:{}", vm.id)})).to_string(),
            ),
            ("ha-rules", json!(self.proxmox_rules).to_string()),
            ("corosync", self.corosync()),
            ("ceph-pools", json!([{"pool_name": "main", "size": 3, "min_size": 2}]).to_string()),
            ("ceph-monitors", json!(monitors).to_string()),
            ("ceph-groups", "active+clean".to_owned()),
            ("devices", devices),
        ];
        sections.extend(
            ["ha-status", "ha-groups", "scheduler", "replication", "qdevice"]
                .map(|name| (name, String::new())),
        );
        envelope("proxmox-ve", &sections)
    }

    fn xapi(&self) -> String {
        let hosts = each(&self.hosts, |host| {
            json!({
                "uuid": host.name, "name-label": host.name, "enabled": !host.is_drained, "memory-total": host.gib << 30,
                "cpu_info": "cpu_count: 32",
            })
        });
        let vms = each(&self.vms, |vm| {
            json!({
                "uuid": vm.name, "name-label": vm.name, "power-state": "running", "resident-on": vm.host, "VCPUs-max": 2,
                "memory-static-max": vm.gib << 30, "ha-restart-priority": "restart",
            })
        });
        let mut attachments = Vec::new();
        for host in &self.hosts {
            for name in host.objects() {
                attachments.push(json!({"uuid": "a", "sr-uuid": name, "host-uuid": host.name, "currently-attached": true}));
            }
        }
        let repositories = each(&["main", "rare"], |name| {
            json!({
                "uuid": name, "name-label": name, "physical-size": 1 + self.free(name), "physical-utilisation": 1,
            })
        });
        let sections = [
            ("pool", json!([{"uuid": "p", "ha-enabled": true}])),
            ("hosts", hosts),
            ("vms", vms),
            (
                "vbds",
                each(&self.vms, |vm| json!({"uuid": "b", "vm-uuid": vm.name, "vdi-uuid": vm.name})),
            ),
            (
                "vdis",
                each(
                    &self.vms,
                    |vm| json!({"uuid": vm.name, "sr-uuid": vm.datastore, "virtual-size": DISK}),
                ),
            ),
            ("srs", repositories),
            ("pbds", json!(attachments)),
            ("groups", json!([])),
            ("vgpus", json!([])),
        ];
        envelope("xapi", &sections.map(|(name, records)| (name, listing(records))))
    }

    fn pacemaker(&self) -> String {
        let pair = |name: &str, value: &dyn std::fmt::Display| {
            format!(r#"<nvpair name="{name}" value="{value}"/>"#)
        };
        let size = |gib: u64, cpus: u32| {
            format!(
                "<utilization>{}{}</utilization>",
                pair("hv_memory", &(gib << 10)),
                pair("cpu", &cpus)
            )
        };
        let [mut nodes, mut resources, mut status] = [const { String::new() }; 3];
        for Host { name, gib, is_drained, .. } in &self.hosts {
            nodes += &format!(
                r#"<node id="{name}" uname="{name}"><instance_attributes>{}</instance_attributes>{}</node>"#,
                pair("standby", is_drained),
                size(*gib, 32)
            );
            status += &format!(
                r#"<node_state uname="{name}" in_ccm="true" crmd="online" join="member"><lrm><lrm_resources>"#
            );
            for vm in self.vms.iter().filter(|vm| vm.host == *name) {
                status += &format!(
                    r#"<lrm_resource id="{}"><lrm_rsc_op operation="start" call-id="1" rc-code="0"/></lrm_resource>"#,
                    vm.name
                );
            }
            status += "</lrm_resources></lrm></node_state>";
        }
        for vm in &self.vms {
            resources += &format!(
                r#"<primitive id="{}" type="VirtualDomain">{}</primitive>"#,
                vm.name,
                size(vm.gib, 2)
            );
        }
        let options = pair("placement-strategy", &"balanced")
            + &pair("have-watchdog", &true)
            + &pair("stonith-watchdog-timeout", &10);
        let defaults = pair("resource-stickiness", &100) + &pair("allow-migrate", &true);
        let cib = format!(
            "<cib><configuration><crm_config><cluster_property_set>{options}</cluster_property_set></crm_config>\
             <nodes>{nodes}</nodes><resources>{resources}</resources>\
             <rsc_defaults><meta_attributes>{defaults}</meta_attributes></rsc_defaults></configuration><status>{status}</status></cib>"
        );
        envelope("pacemaker", &[("cib", cib), ("corosync", self.corosync())])
    }

    fn kube_virt(&self) -> String {
        let mut items = Vec::new();
        for host in &self.hosts {
            let size = json!({"memory": format!("{}Gi", host.gib), "cpu": "32"});
            items.push(json!({
                "kind": "Node", "metadata": {"name": host.name}, "spec": {"unschedulable": host.is_drained},
                "status": {"capacity": size, "allocatable": size},
            }));
        }
        for vm in &self.vms {
            items.push(json!({
                "kind": "VirtualMachineInstance", "metadata": {"name": vm.name}, "status": {"phase": "Running", "nodeName": vm.host},
                "spec": {"domain": {"cpu": {"cores": 2}, "memory": {"guest": format!("{}Gi", vm.gib)}}},
            }));
        }
        json!({"kind": "List", "items": items}).to_string()
    }
}

pub fn open(inventory: &str) -> Opened {
    detect_and_open_text(inventory, None).unwrap()
}
