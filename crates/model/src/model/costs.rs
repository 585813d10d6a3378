//! Prices, in whole units of one currency.

use serde::{Deserialize, Serialize};

/// The costs of hosts, licenses, electricity and outages. `None` means not specified, and selects
/// the default if there is one.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Costs {
    /// The currency of all amounts, such as “EUR”.
    pub currency: Option<String>,
    /// The cost of one hour in which no VM of the cluster runs.
    pub outage_hour: Option<u32>,
    /// Years until a host is replaced, with the licenses that were bought for it.
    pub years_of_use: Option<u32>,
    /// CPU sockets per host. Some licenses have a minimum core count per socket.
    pub processors: Option<u32>,
    /// The price of the hypervisor's license and support, per core and year.
    pub core_year: Option<u32>,
    /// The price of Windows Server Standard for 16 cores.
    pub standard: Option<u32>,
    /// The price of Windows Server Datacenter for 16 cores.
    pub datacenter: Option<u32>,
    /// The number of VMs that run Windows Server. `None` means all of them.
    pub windows_vms: Option<u32>,
    /// The average power of a host in watts, including cooling.
    pub host_watts: Option<u32>,
    /// The price of one megawatt-hour of electricity.
    pub megawatt_hour: Option<u32>,
}
