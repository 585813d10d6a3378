//! The plan file fields for costs.
//!
//! The doc comments are frozen, because they are the descriptions in released schemas. "Left out"
//! introduces the default of a field, and "not told" means not specified.

use serde::{Deserialize, Serialize};

use super::Whole;

/// What a host, a licence, electricity and an outage cost, in whole amounts of one currency.
#[derive(Debug, Default, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Costs {
    /// The currency of all amounts, such as “EUR”. Left out: not told.
    pub currency: Option<String>,
    /// An hour in which no VM of the cluster runs. Left out: not known.
    pub outage_hour: Option<Whole>,
    /// Years until a host is replaced. Left out: 5.
    pub years_of_use: Option<Whole>,
    /// Processors of a host. Left out: 2.
    pub processors: Option<Whole>,
    /// The hypervisor's licence and support for a core and a year. Left out: not known.
    pub core_year: Option<Whole>,
    /// Windows Server Standard for 16 cores. Left out: not known.
    #[serde(rename = "standard16Cores")]
    pub standard: Option<Whole>,
    /// Windows Server Datacenter for 16 cores. Left out: not known.
    #[serde(rename = "datacenter16Cores")]
    pub datacenter: Option<Whole>,
    /// VMs that run Windows Server. Left out: all.
    pub windows_vms: Option<Whole>,
    /// What a host draws on the average, its cooling included, in watts. Left out: from its cores.
    pub host_watts: Option<Whole>,
    /// A thousand kilowatt-hours. Left out: not known.
    pub megawatt_hour: Option<Whole>,
}
