//! The plan file fields for costs.

use serde::{Deserialize, Serialize};

use super::Whole;

/// The costs of licenses, electricity and outages, in whole amounts of one currency.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Costs {
    /// The currency of all amounts, such as “EUR”. Default: not specified.
    pub currency: Option<String>,
    /// The cost of one hour in which all VMs are down. Default: not known.
    pub outage_hour: Option<Whole>,
    /// Years until a host is replaced. Default: 5.
    pub years_of_use: Option<Whole>,
    /// The number of CPU sockets of a host. Default: 2.
    pub processors: Option<Whole>,
    /// The cost of the hypervisor's license and support per core and year. Default: not known.
    pub core_year: Option<Whole>,
    /// The price of Windows Server Standard for 16 cores. Default: not known.
    #[serde(rename = "standard16Cores")]
    pub standard: Option<Whole>,
    /// The price of Windows Server Datacenter for 16 cores. Default: not known.
    #[serde(rename = "datacenter16Cores")]
    pub datacenter: Option<Whole>,
    /// The number of VMs that run Windows Server. Default: all that run.
    pub windows_vms: Option<Whole>,
    /// The average power draw of a host including cooling, in watts. Default: estimated from its cores.
    pub host_watts: Option<Whole>,
    /// The price of one megawatt-hour. Default: not known.
    pub megawatt_hour: Option<Whole>,
}
