//! Tables of no known format.

/// Forty ordinary lists. Each follows a line of the form `=== title: totals`.
pub const LISTS: &str = include_str!("typed_lists.txt");

/// The third host is offline, and “Wing” is not understood.
pub const OFFLINE_HOST: &str = "Host,RAM (GB),Cores,State,Wing\nn1,96,20,Connected,A\nn2,96,20,Connected,B\n\
    n3,96,20,Disconnected,B\n\nVM,Qty,RAM (GB),vCPU\nweb,15,8,2\n";

/// Hosts and VMs under one header.
pub const TYPE_COLUMN: &str =
    "Name,Kind,CPUs,Memory (GB)\nn1,Host,20,96\nn2,Host,20,96\nshop,VM,6,24\nwiki,VM,2,4\n";

/// Tables whose states, notes and types decide the result.
pub const DESCRIBED: [&str; 5] = [
    OFFLINE_HOST,
    TYPE_COLUMN,
    "Host;RAM (GB);Cores;Comment\nn1;96;20;\nn2;96;20;\nn3;96;20;decommissioned\nn4;96;20;powered off\n\n\
     VM;RAM (GB);vCPU;Status;Type\nshop;64;6;Running;VM\nwiki;4;2;Stopped;LXC\n",
    "Host,RAM (GB),Cores,CPU model,OS,Site\nn1,96,20,Xeon Gold 6230,Proxmox VE 8,East\n\
     n2,96,20,Xeon Gold 6230,Proxmox VE 8,West\nn3,96,20,Xeon Gold 6230,TrueNAS,West\n\n\
     VM,RAM (GB),Sockets,Cores\nshop,64,2,4\n",
    "Device,Cores,RAM (GB)\nn1,20,96\nn2,20,96\n\nVM,RAM (GB),vCPU,Host\nshop,64,6,n1\nwiki,4,2,n2\n",
];

/// All tables of this module.
pub fn tables() -> impl Iterator<Item = &'static str> {
    let lists = LISTS.split("=== ").filter_map(|list| list.split_once('\n'));
    DESCRIBED.into_iter().chain(lists.map(|(_, text)| text))
}
