//! A model-written RVTools export, which tests edit cell by cell.

use headroom_import::Opened;
use test_support::inventories::open_with_form;

/// A header, and rows that are named by their first cell.
#[derive(Clone)]
pub struct Table(Vec<Vec<String>>);

impl Table {
    pub fn remove_column(&mut self, header: &str) {
        let column = self.0[0].iter().position(|cell| cell == header).unwrap();
        for row in &mut self.0 {
            row.remove(column);
        }
    }

    fn new(header: &str) -> Table {
        let mut table = Table(Vec::new());
        table.add(header);
        table
    }

    /// Adds a row of cells that are separated by `|`.
    pub fn add(&mut self, row: &str) {
        self.0.push(row.split('|').map(str::to_owned).collect());
    }

    /// Sets a cell in the named row, or in all rows for `*`. A new column is otherwise empty.
    #[track_caller]
    pub fn set(&mut self, name: &str, header: &str, value: impl ToString) {
        if !self.0[0].iter().any(|cell| cell == header) {
            self.0[0].push(header.to_owned());
        }
        let column = self.0[0].iter().position(|cell| cell == header).unwrap();
        assert!(name == "*" || self.0.iter().any(|row| row[0] == name), "no row {name}");
        for row in self.0[1..].iter_mut().filter(|row| name == "*" || row[0] == name) {
            row.resize(row.len().max(column + 1), String::new());
            row[column] = value.to_string();
        }
    }

    fn text(&self) -> String {
        Vec::from_iter(self.0.iter().map(|row| row.join("\t"))).join("\n")
    }
}

/// The sheets for the hosts `e1` to `e3`, with 256 GiB each. HA is on, and DRS is manual.
#[derive(Clone)]
pub struct Export {
    pub cluster: Table,
    pub hosts: Table,
    pub vms: Table,
    pub memory: Table,
    pub datastores: Table,
    pub drives: Table,
    pub adapters: Table,
    pub ports: Table,
}

impl Export {
    /// `sizes` has the GiB of each host's VMs, which are named `v1`, `v2` and so on.
    pub fn new(sizes: [&[u64]; 3]) -> Export {
        let mut export = Export {
            cluster: Table::new("Name|NumHosts|HA enabled|Failover Level|DRS enabled"),
            hosts: Table::new("Host|Cluster|# Cores|Cores per CPU|# Memory|ESX Version"),
            vms: Table::new("VM|Powerstate|Template|CPUs|Memory|Path|Cluster|Host|Cluster rule(s)"),
            memory: Table::new("VM|Size MiB|Overhead|Consumed|Reservation"),
            datastores: Table::new("Name|Accessible|Capacity MiB|Hosts"),
            drives: Table::new("VM|Connected|Starts Connected|Device Type"),
            adapters: Table::new("VM|Network|Switch|Connected"),
            ports: Table::new("Host|Port Group|Switch|VLAN"),
        };
        export.cluster.add("A|3|True|1|True");
        export.cluster.set("A", "DRS default VM behavior", "manual");
        export.datastores.add("san|True|900000|e1, e2, e3");
        export.datastores.add("own|True|900000|e1");
        export.datastores.add("pair|True|900000|e1, e2");
        let mut number = 0;
        for (host, sizes) in ["e1", "e2", "e3"].into_iter().zip(sizes) {
            export.hosts.add(&format!("{host}|A|32|16|262144|VMware ESXi 8.0.3"));
            for mib in sizes.iter().map(|gib| gib * 1024) {
                number += 1;
                export.vms.add(&format!("v{number}|poweredOn|False|2|{mib}|[san] a.vmx|A|{host}|"));
            }
        }
        export
    }

    /// A cluster with much free capacity.
    pub fn small() -> Export {
        Export::new([&[16; 2]; 3])
    }

    #[track_caller]
    pub fn import(&self) -> Opened {
        let Export { cluster, hosts, vms, memory, datastores, drives, adapters, ports } = self;
        let sheets =
            [cluster, hosts, vms, memory, datastores, drives, adapters, ports].map(Table::text);
        open_with_form(&sheets.each_ref().map(|text| ("export", text.as_str())), "")
    }
}
