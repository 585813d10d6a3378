//! The licensed cores and the cost of a set of hosts.

use headroom_model::model::platform::LicensedCores;
use headroom_model::model::{Plan, PlatformId};
use headroom_model::settings::EffectiveCosts;

use headroom_model::units::Money;

use super::request::Request;
use crate::advice::spare_value::{hypervisor_cores, windows_cores};

/// What the hosts of an option cost.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Price {
    /// The cores to license, with the platform's minimums.
    pub licensed_cores: u64,
    /// The price of the hosts and the licenses, as far as the request has them.
    pub cost: Option<Money>,
    /// The price of one host that must be bought.
    pub per_host: Option<Money>,
    /// The yearly price of one licensed core.
    pub per_core: Option<Money>,
    /// Whether the cost omits hosts that must be bought.
    pub omits_hosts: bool,
    /// Whether it omits the licenses.
    pub omits_licenses: bool,
    /// The years of licenses in the cost. `None` if they are omitted or free.
    pub license_years: Option<u32>,
}

impl Price {
    /// The licensed cores of hosts that the user owns, without any price.
    pub fn of_owned_hosts(plan: &Plan) -> Price {
        Price::new(plan, &[], &Request::default(), false)
    }

    /// Prices the hosts of some clusters on one platform. `are_new` is false for hosts that the user owns.
    pub(super) fn new(first: &Plan, others: &[Plan], request: &Request, are_new: bool) -> Price {
        let clusters = || [first].into_iter().chain(others);
        let hosts = clusters().flat_map(|plan| &plan.hosts);
        let licensed_cores = licensed_cores(first, hosts.map(|host| (host.cores, host.count)));
        let host_price = request.given_hosts.price;
        let bought = clusters().filter(|_| are_new).map(Plan::host_count).sum();
        let has_price = request.core_price_on(first.platform).is_some() || are_new;
        Price {
            licensed_cores,
            cost: cost(request, first.platform, (bought, host_price), licensed_cores)
                .filter(|_| has_price),
            per_host: host_price.filter(|_| are_new),
            per_core: request.core_price_on(first.platform),
            omits_hosts: are_new && host_price.is_none(),
            omits_licenses: request.core_price_on(first.platform).is_none(),
            license_years: (request.core_price_on(first.platform) > Some(Money::default()))
                .then(|| request.license_years.unwrap_or(1)),
        }
    }
}

/// The cores to license on a plan's platform. Each group has the cores of a host, and a count.
pub(super) fn licensed_cores(plan: &Plan, groups: impl Iterator<Item = (u32, u32)>) -> u64 {
    let sockets = EffectiveCosts::from_plan(plan).processors.value;
    if plan.platform.is_windows() && plan.platform != PlatformId::AzureLocal {
        return groups.map(|(cores, count)| windows_cores(cores, sockets) * u64::from(count)).sum();
    }
    let rule = plan.platform_facts().licensed_cores.value;
    // The minimum order applies to all hosts together.
    let per_host = LicensedCores { in_all: 0, ..rule };
    let cores = groups.map(|(cores, count)| hypervisor_cores(per_host, cores, sockets, count));
    cores.sum::<u64>().max(rule.in_all.into())
}

/// The price of the hosts and licenses. `None` if a price is missing that other options have,
/// because this one would seem cheaper than it is.
pub(super) fn cost(
    request: &Request,
    platform: PlatformId,
    (hosts, host_price): (u64, Option<Money>),
    cores: u64,
) -> Option<Money> {
    let core_price = request.core_price_on(platform);
    let is_host_price_missing = host_price.is_none() && request.has_host_prices();
    let is_core_price_missing = core_price.is_none() && !request.core_prices.is_empty();
    host_price.or(core_price).filter(|_| !is_host_price_missing && !is_core_price_missing)?;
    let subtotal = |price: Option<Money>, number: u64| price.unwrap_or_default().times(number);
    let licenses = subtotal(core_price, cores * u64::from(request.license_years.unwrap_or(1)));
    Some([subtotal(host_price, hosts), licenses].into_iter().sum())
}

impl Request {
    /// Whether any host model has a price.
    pub(super) fn has_host_prices(&self) -> bool {
        self.hosts.iter().any(|host| host.details.price.is_some())
    }

    /// The request for [`size_onto`](super::size_onto), which takes no prices.
    #[must_use]
    pub(crate) fn without_prices(&self) -> Request {
        let mut request = self.clone();
        request.given_hosts.price = None;
        request.core_prices.clear();
        (request.core_price, request.license_years) = (None, None);
        request
    }
}
