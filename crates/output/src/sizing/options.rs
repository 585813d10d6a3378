//! The JSON form of a sizing request, which the JavaScript module takes.

use headroom_analysis::sizing::{Grouping, HostDetails, HostModel, Request, Totals};
use headroom_document::document;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::{Platform, PlatformId, Protection};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{CpuRatio, DiskSpace, Megahertz, Memory, Money, Percent};
use serde::Deserialize;
use serde_json::{Map, Value, json};

use headroom_model::base::code;

const GROUPINGS: [&str; 2] = ["separate", "merged"];
const DISK_SPACES: [&str; 2] = ["used", "provisioned"];

/// What the new cluster must provide.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct SizingOptions {
    /// The host models to compare.
    pub hosts: Vec<SizingHost>,
    /// Keys of platforms or their versions, or of a cluster manager such as `kubevirt` or `ovirt`. Default: the platform of the first plan.
    #[serde(default)]
    pub platforms: Vec<String>,
    /// Host failures to survive. Default: the target of the first plan.
    pub tolerate: Option<u32>,
    /// Whether the hosts are in two rooms, and must survive the loss of one. It replaces `tolerate`.
    #[serde(default)]
    pub two_rooms: bool,
    /// What becomes of several plans. Default: `separate` if their datacenters differ, and `merged` otherwise.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = GROUPINGS)))]
    pub clusters: Option<String>,
    /// Yearly growth in the number of VMs. It requires `years`.
    pub growth_percent: Option<f64>,
    pub years: Option<u32>,
    /// The most memory that a host may use after the failures.
    pub max_utilization_percent: Option<f64>,
    /// VMs known only by their totals. Pass an empty array of plans to size only these.
    pub totals: Option<SizingTotals>,
    /// Patterns for the names of VMs to omit, with wildcards.
    #[serde(default)]
    pub exclude: Vec<String>,
    /// The storage type. `hyperconverged` is each platform's own.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = Request::storage_keys())))]
    pub storage: Option<String>,
    #[cfg_attr(feature = "schema", schemars(extend("enum" = protection_keys())))]
    pub protection: Option<String>,
    /// The disk space that counts. Default: used, where it is known.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = DISK_SPACES)))]
    pub disk_space: Option<String>,
    /// The effect of deduplication and compression, such as 1.5. Default: 1.
    pub data_reduction: Option<f64>,
    /// The most memory that the hosts may use on average after the failures. Default: 90.
    pub memory_target_percent: Option<f64>,
    /// The most CPU capacity that the measured load may use after the failures. Default: 80.
    pub cpu_target_percent: Option<f64>,
    /// The highest CPU load of all VMs together, before growth.
    pub cpu_peak_mhz: Option<u32>,
    /// How full the storage may be. Default: by storage type.
    pub storage_target_percent: Option<f64>,
    /// The memory of a host for its hypervisor and storage services. Default: by platform.
    pub host_reserve_mib: Option<u32>,
    /// Default: 4.
    pub vcpus_per_core: Option<f64>,
    /// The cores of a host for its hypervisor and storage services. Default: by storage type.
    pub reserved_cores: Option<u32>,
    /// The fewest hosts in a cluster. Default: the vendor's recommendation.
    pub min_hosts: Option<u32>,
    /// The yearly price of a licensed core on the platforms that `corePrices` omits.
    pub core_price: Option<f64>,
    #[serde(default)]
    pub core_prices: Vec<SizingCorePrice>,
    /// The years of licenses in the cost. Default: 1.
    pub license_years: Option<u32>,
}

/// A host model.
#[derive(Debug, Clone, Copy, PartialEq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct SizingHost {
    pub memory_mib: u32,
    pub cores: u32,
    pub clock_mhz: Option<u32>,
    /// The number of data drives.
    pub drives: Option<u32>,
    pub drive_gigabytes: Option<f64>,
    pub price: Option<f64>,
    /// The GPUs or GPU partitions of a host.
    pub gpus: Option<u32>,
}

/// The sums over a set of VMs.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct SizingTotals {
    pub vms: u32,
    pub vcpus: u32,
    pub memory_mib: u32,
    pub disk_gigabytes: Option<f64>,
    pub cpu_load_mhz: Option<u32>,
}

/// The yearly price of a licensed core on one platform.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct SizingCorePrice {
    pub platform: String,
    pub price: f64,
}

/// Reads a request from the JSON of [`SizingOptions`].
///
/// # Errors
///
/// Fails on unknown fields or platforms, on negative values, and on growth without years.
pub fn request(json: &str) -> Result<Request, Problem> {
    let options: SizingOptions =
        serde_json::from_str(json).map_err(|error| invalid_options(&error.to_string()))?;
    if options.growth_percent.is_some() != options.years.is_some() {
        return Err(invalid_options("growthPercent and years are required together"));
    }
    let mut request = Request::default();
    for host in &options.hosts {
        let mut details = HostDetails::default();
        details.clock = host.clock_mhz.map(|mhz| Megahertz::new(mhz.into()));
        (details.drives, details.gpus) = (host.drives, host.gpus);
        details.price = host.price.map(money).transpose()?;
        details.drive_size = disk_space("driveGigabytes", host.drive_gigabytes)?;
        request.hosts.push(HostModel {
            memory: Memory::from_mib(host.memory_mib.into()),
            cores: host.cores,
        });
        request.host_details.push(details);
    }
    for key in &options.platforms {
        parse_platform(key)?;
        request.add_platform(key);
    }
    if let Some(input) = options.totals {
        let mut totals =
            Totals::new(input.vms, input.vcpus, Memory::from_mib(input.memory_mib.into()));
        totals.storage = disk_space("diskGigabytes", input.disk_gigabytes)?;
        totals.cpu_load = input.cpu_load_mhz.map(|mhz| Megahertz::new(mhz.into()));
        request.totals = Some(totals);
    }
    (request.tolerate, request.exclude) = (options.tolerate, options.exclude);
    request.growth = percent("growthPercent", options.growth_percent)?.unwrap_or_default();
    request.years = options.years.unwrap_or_default();
    request.set_storage(
        parse_keyword("storage", options.storage, &Request::storage_keys())?.unwrap_or_default(),
    );
    request.protection = parse_keyword("protection", options.protection, &protection_keys())?
        .and_then(Protection::of_key);
    request.count_provisioned = parse_keyword("diskSpace", options.disk_space, &DISK_SPACES)?
        .map(|basis| basis == "provisioned");
    request.data_reduction =
        scaled("dataReduction", options.data_reduction, 1e4)?.map(Percent::from_hundredths);
    request.max_utilization = percent("maxUtilizationPercent", options.max_utilization_percent)?;
    request.memory_target = percent("memoryTargetPercent", options.memory_target_percent)?;
    request.cpu_target = percent("cpuTargetPercent", options.cpu_target_percent)?;
    request.cpu_peak = options.cpu_peak_mhz.map(|mhz| Megahertz::new(mhz.into()));
    request.storage_target = percent("storageTargetPercent", options.storage_target_percent)?;
    request.host_reserve = options.host_reserve_mib.map(|mib| Memory::from_mib(mib.into()));
    request.vcpus_per_core =
        scaled("vcpusPerCore", options.vcpus_per_core, 1e3)?.map(CpuRatio::from_thousandths);
    (request.reserved_cores, request.min_hosts) = (options.reserved_cores, options.min_hosts);
    request.core_price = options.core_price.map(money).transpose()?;
    (request.license_years, request.two_rooms) = (options.license_years, options.two_rooms);
    request.grouping = parse_keyword("clusters", options.clusters, &GROUPINGS)?
        .map(|key| if key == "separate" { Grouping::Separate } else { Grouping::Merged });
    for entry in options.core_prices {
        request.core_prices.push((parse_platform(&entry.platform)?, money(entry.price)?));
    }
    Ok(request)
}

/// Reads a request for given hosts. Its JSON is that of [`SizingOptions`], with the clock, the drives and the GPUs
/// of a [`SizingHost`] in place of `hosts`. An empty text and `null` select the defaults.
///
/// # Errors
///
/// The same as for [`request`].
pub fn onto_request(json: &str) -> Result<Request, Problem> {
    let json = if json.is_empty() { "null" } else { json };
    let fields: Option<Map<String, Value>> =
        serde_json::from_str(json).map_err(|error| invalid_options(&error.to_string()))?;
    let (mut fields, mut host) = (fields.unwrap_or_default(), json!({"memoryMib": 0, "cores": 0}));
    for key in ["clockMhz", "drives", "driveGigabytes", "gpus"] {
        host[key] = fields.remove(key).unwrap_or_default();
    }
    if fields.insert("hosts".to_owned(), json!([host])).is_some() {
        return Err(invalid_options("the target replaces hosts"));
    }
    let mut request = request(&Value::Object(fields).to_string())?;
    request.hosts.clear();
    Ok(request)
}

fn invalid_options(reason: &str) -> Problem {
    Problem::error(
        code::UNREADABLE_OPTIONS,
        Place::Text,
        format!("The sizing options cannot be read: {reason}."),
        "Use the fields of the type SizingOptions.",
    )
}

fn parse_platform(key: &str) -> Result<PlatformId, Problem> {
    Platform::from_key(key).map_or_else(|| document::platform(key), |facts| Ok(facts.id))
}

fn protection_keys() -> Vec<&'static str> {
    Protection::ALL.iter().map(|protection| protection.word().key).collect()
}

/// Checks that an optional value is one of `keys`. `field` names it in the error.
fn parse_keyword(
    field: &str,
    value: Option<String>,
    keys: &[&'static str],
) -> Result<Option<&'static str>, Problem> {
    let find = |value: String| {
        let key = keys.iter().copied().find(|key| *key == value);
        key.ok_or_else(|| invalid_options(&format!("{field} must be one of {}", keys.join(", "))))
    };
    value.map(find).transpose()
}

/// Multiplies an optional value by `scale` and rounds it. Fails unless the value is positive.
fn scaled(field: &str, value: Option<f64>, scale: f64) -> Result<Option<u64>, Problem> {
    if value.is_some_and(|value| value <= 0.0) {
        return Err(invalid_options(&format!("{field} must be greater than zero")));
    }
    Ok(value.map(|value| (value * scale).round() as u64))
}

fn percent(field: &str, value: Option<f64>) -> Result<Option<Percent>, Problem> {
    Ok(scaled(field, value, 1e2)?.map(Percent::from_hundredths))
}

fn disk_space(field: &str, gigabytes: Option<f64>) -> Result<Option<DiskSpace>, Problem> {
    Ok(scaled(field, gigabytes, 1e9)?.map(DiskSpace::from_bytes))
}

fn money(amount: f64) -> Result<Money, Problem> {
    Money::from_amount(amount).ok_or_else(|| invalid_options("a price is out of range"))
}
