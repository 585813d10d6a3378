//! The inputs of the sizing calculator: their defaults, their form in the address, and their validation.
//!
//! The address contains each input as it was typed, so a bad value in a link appears in its field with an error.

use std::collections::BTreeMap;

use headroom::model::platform::Platform;
use headroom::model::{FailureUnit, Plan, PlatformId, Protection};
use headroom::settings::PolicyInForce;
use headroom::settings::choices::Choice;
use headroom::sizing::Request;
use headroom::units::{Memory, Percent, parse_percent, shown};

use super::inventory::Inventory;
use super::numbers::{CORE_PRICE, SPECS, core_price_param, input_id};
use crate::ask::size::{Number, Size};
use crate::kit::Shared;
use crate::state::{escape, unescape};
use crate::views::start::inputs::{self, Errors};
use crate::views::start::vm_rows::{self, ALL_ROWS, MAX_ROWS, Row};

/// The ids of the inputs.
pub mod id {
    pub const SOURCE: &str = "sizing-source";
    pub const MEMORY: &str = "sizing-memory";
    pub const CORES: &str = "sizing-cores";
    pub const PLATFORMS: &str = "sizing-platforms";
    pub const FAILURES: &str = "sizing-failures";
    pub const STORAGE: &str = "sizing-storage";
    pub const GROWTH: &str = "sizing-growth";
    pub const YEARS: &str = "sizing-years";
}

/// The names in the address of the optional inputs that are not numbers.
pub mod param {
    pub const EXCLUDE: &str = "exclude";
    pub const PROTECTION: &str = "protection";
    pub const DISK_SPACE: &str = "space";
}

/// Common amounts of host memory, in GiB.
pub const HOST_SIZES: [u64; 5] = [256, 512, 768, 1024, 2048];
/// The storage of the open cluster on its own platform, and otherwise the platform's default.
pub const DEFAULT_STORAGE: &str = "default";

const MAX_FAILURES: u32 = 32;
const MAX_YEARS: u32 = 30;
const PLATFORMS_WITHOUT_CLUSTER: [PlatformId; 3] = [
    PlatformId::HyperV2025,
    PlatformId::Vsphere8,
    PlatformId::Proxmox,
];

/// The key and the facts of a platform or version.
pub type PlatformChoice = (&'static str, &'static Platform);

/// Every platform, each followed by its versions.
pub fn platform_choices() -> impl Iterator<Item = PlatformChoice> {
    PlatformId::all().flat_map(PlatformId::choices)
}

/// Where the VMs come from.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Source {
    Cluster,
    /// The selected clusters of the fleet.
    Fleet,
    Rows,
    Totals,
}

impl Source {
    /// Whether the VMs are those of existing clusters.
    pub fn is_inventory(self) -> bool {
        matches!(self, Source::Cluster | Source::Fleet)
    }
}

/// The inputs as texts.
#[derive(Debug, Clone, PartialEq)]
pub struct Inputs {
    pub source: Source,
    /// The positions of the selected clusters in the fleet.
    pub clusters: Vec<usize>,
    pub rows: Vec<Row>,
    pub memory: String,
    pub cores: String,
    /// Platform keys.
    pub platforms: Vec<String>,
    pub failures: String,
    pub storage: String,
    pub growth: String,
    pub years: String,
    /// The optional inputs that are not empty, by their names in the address.
    optional: BTreeMap<String, String>,
    /// What is wrong with parts of the address that no input can show. The next edit drops those parts.
    pub address_errors: Errors,
}

impl Inputs {
    /// The defaults. With clusters, they are their VMs, platforms and highest target, and a host like their largest.
    fn new(inventory: &Inventory, prefers_fleet: bool) -> Inputs {
        let (source, plans): (Source, Vec<&Plan>) = match &inventory.cluster {
            Some(plan) if !prefers_fleet || inventory.fleet.is_empty() => {
                (Source::Cluster, vec![plan])
            }
            _ if inventory.fleet.is_empty() => (Source::Rows, Vec::new()),
            _ => (
                Source::Fleet,
                inventory.fleet.iter().map(|(_, plan)| &**plan).collect(),
            ),
        };
        let hosts = || plans.iter().flat_map(|plan| &plan.hosts);
        let largest = hosts().map(|host| host.memory).max();
        let largest = largest.unwrap_or(Memory::from_gib(512)).gib().ceil() as u64;
        let memory = HOST_SIZES.into_iter().find(|gib| *gib >= largest);
        let cores = hosts()
            .map(|host| host.cores)
            .filter(|cores| *cores > 0)
            .max();
        let counts_hosts = |plan: &&Plan| {
            plan.policy
                .failure_unit
                .is_none_or(|unit| unit == FailureUnit::Host)
        };
        let failures = plans
            .iter()
            .copied()
            .filter(counts_hosts)
            .map(|plan| PolicyInForce::of(plan).tolerate.value)
            .max();
        let usual = PLATFORMS_WITHOUT_CLUSTER.map(|platform| platform.facts().key);
        let platforms = if plans.is_empty() {
            usual.to_vec()
        } else {
            let keys = platform_choices().map(|(key, _)| key);
            keys.filter(|key| plans.iter().any(|plan| plan.platform_key() == *key))
                .collect()
        };
        Inputs {
            source,
            clusters: inventory.numbers(),
            rows: sample_rows(),
            memory: memory.unwrap_or(largest.next_multiple_of(1024)).to_string(),
            cores: cores.unwrap_or(32).to_string(),
            platforms: platforms.into_iter().map(str::to_owned).collect(),
            failures: failures.unwrap_or(1).to_string(),
            storage: DEFAULT_STORAGE.to_owned(),
            growth: "0".to_owned(),
            years: "3".to_owned(),
            optional: BTreeMap::new(),
            address_errors: Errors::default(),
        }
    }

    /// Reads the parameters of an address. Missing ones get their defaults.
    pub fn from_params(params: &[(String, String)], inventory: &Inventory) -> Inputs {
        let param = |name: &str| {
            let found = params.iter().find(|(own, _)| own == name);
            found.map(|(_, value)| value.as_str())
        };
        let mut inputs = Inputs::new(inventory, param("vms") == Some("fleet"));
        for (name, text) in inputs.texts() {
            if let Some(value) = param(name) {
                *text = unescape(value);
            }
        }
        let others = [param::EXCLUDE, param::PROTECTION, param::DISK_SPACE];
        let names = SPECS
            .iter()
            .map(|spec| spec.param)
            .chain(others)
            .map(str::to_owned);
        for name in names.chain(platform_choices().map(|(key, _)| core_price_param(key))) {
            inputs.set(&name, unescape(param(&name).unwrap_or_default()));
        }
        if let Some(keys) = param("platforms") {
            inputs.read_platforms(keys);
        }
        if let Some(rows) = param("rows") {
            inputs.read_rows(rows);
        }
        match param("vms") {
            None if param("totalvms").is_some() => inputs.source = Source::Totals,
            None if param("rows").is_none() => {}
            None | Some("rows") => inputs.source = Source::Rows,
            Some("totals") => inputs.source = Source::Totals,
            Some("fleet") if inventory.fleet.is_empty() => inputs.address_errors.add(
                id::SOURCE,
                "This address needs an export with several clusters, but none is open. Import it, or enter the VMs here.",
            ),
            Some("fleet") => inputs.read_clusters(param("clusters")),
            Some("cluster") if inventory.cluster.is_some() => {}
            Some("cluster") => inputs.address_errors.add(
                id::SOURCE,
                "This address needs the VMs of a cluster, but none is open. Open the cluster, or enter the VMs here.",
            ),
            Some(other) => inputs.address_errors.add(
                id::SOURCE,
                format!("The address has the unknown VM source “{}”. Select or enter the VMs.", shown(&unescape(other))),
            ),
        }
        inputs
    }

    /// The text of an optional input.
    pub fn get(&self, name: &str) -> &str {
        self.optional.get(name).map_or("", String::as_str)
    }

    /// Changes an optional input.
    pub fn set(&mut self, name: &str, text: String) {
        self.optional.insert(name.to_owned(), text);
        self.optional.retain(|_, text| !text.is_empty());
    }

    /// Changes the source of the VMs. Totals start with example values.
    pub fn select(&mut self, source: Source) {
        self.source = source;
        for (name, example) in [
            ("totalvms", "100"),
            ("totalvcpus", "400"),
            ("totalmemory", "1600"),
        ] {
            if source == Source::Totals && self.get(name).is_empty() {
                self.set(name, example.to_owned());
            }
        }
    }

    /// Whether a number applies to the source of the VMs.
    pub fn uses(&self, number: Number) -> bool {
        match number {
            Number::TotalVms | Number::TotalVcpus | Number::TotalMemory => {
                self.source == Source::Totals
            }
            Number::TotalDisk | Number::TotalLoad => !self.source.is_inventory(),
            _ => true,
        }
    }

    /// The patterns of the cluster's VMs to omit.
    pub fn exclusions(&self) -> Vec<String> {
        let patterns = self.get(param::EXCLUDE).split(',').map(str::trim);
        patterns
            .filter(|pattern| self.source.is_inventory() && !pattern.is_empty())
            .map(str::to_owned)
            .collect()
    }

    /// The clusters whose VMs are sized.
    pub fn plans(&self, inventory: &Inventory) -> Vec<Shared<Plan>> {
        let selected = inventory
            .fleet
            .iter()
            .filter(|(number, _)| self.clusters.contains(number));
        match self.source {
            Source::Cluster => inventory.cluster.iter().cloned().collect(),
            Source::Fleet => selected.map(|(_, plan)| plan.clone()).collect(),
            Source::Rows | Source::Totals => Vec::new(),
        }
    }

    fn read_clusters(&mut self, numbers: Option<&str>) {
        let Some(numbers) = numbers else { return };
        let known = std::mem::take(&mut self.clusters);
        for text in unescape(numbers).split(',').filter(|text| !text.is_empty()) {
            match text.parse().ok().filter(|number| known.contains(number)) {
                Some(number) => self.clusters.push(number),
                None => self.address_errors.add(
                    id::SOURCE,
                    format!(
                        "There is no cluster number “{}” with VMs. Select the clusters again.",
                        shown(text)
                    ),
                ),
            }
        }
    }

    fn read_platforms(&mut self, keys: &str) {
        self.platforms.clear();
        let keys = unescape(keys);
        for key in keys
            .split(',')
            .filter(|key| !key.is_empty())
            .map(str::to_owned)
        {
            if platform_choices().all(|(known, _)| known != key) {
                let message = format!(
                    "The address has the unknown platform “{}”. Select the platforms here.",
                    shown(&key)
                );
                self.address_errors.add(id::PLATFORMS, message);
            } else if !self.platforms.contains(&key) {
                self.platforms.push(key);
            }
        }
    }

    fn read_rows(&mut self, rows: &str) {
        let row = |row: &str| {
            let mut cells = row.splitn(3, ':').map(unescape);
            [(); 3].map(|()| cells.next().unwrap_or_default())
        };
        self.rows = rows.split(',').map(row).collect();
        if self.rows.len() > MAX_ROWS {
            self.rows.truncate(MAX_ROWS);
            let message = format!(
                "The address has more than {MAX_ROWS} VM sizes. Edit a row to use only these, or import the VMs."
            );
            self.address_errors.add(ALL_ROWS, message);
        }
    }

    /// The inputs that are a single text, with their names in the address.
    fn texts(&mut self) -> [(&'static str, &mut String); 6] {
        [
            ("memory", &mut self.memory),
            ("cores", &mut self.cores),
            ("failures", &mut self.failures),
            ("storage", &mut self.storage),
            ("growth", &mut self.growth),
            ("years", &mut self.years),
        ]
    }

    /// The parameters of the address. They include defaults, which would differ for a recipient's cluster.
    pub fn params(&self) -> Vec<(String, String)> {
        let source = match self.source {
            Source::Cluster => "cluster",
            Source::Fleet => "fleet",
            Source::Rows => "rows",
            Source::Totals => "totals",
        };
        let mut params = vec![("vms", source.to_owned())];
        if self.source == Source::Fleet {
            let numbers: Vec<String> = self.clusters.iter().map(usize::to_string).collect();
            params.push(("clusters", numbers.join(",")));
        }
        if self.source == Source::Rows || self.rows != sample_rows() {
            let rows = self
                .rows
                .iter()
                .map(|row| row.each_ref().map(|cell| escape(cell)).join(":"));
            params.push(("rows", rows.collect::<Vec<_>>().join(",")));
        }
        params.push(("platforms", self.platforms.join(",")));
        params.extend(
            self.clone()
                .texts()
                .map(|(name, text)| (name, escape(text))),
        );
        let is_used = |name: &str| name != param::EXCLUDE || self.source.is_inventory();
        let optional = self.optional.iter().filter(|(name, _)| is_used(name));
        params.extend(optional.map(|(name, text)| (name.as_str(), escape(text))));
        params
            .into_iter()
            .map(|(name, value)| (name.to_owned(), value))
            .collect()
    }

    /// The selected platforms.
    pub fn known_platforms(&self) -> Vec<PlatformChoice> {
        self.platforms
            .iter()
            .filter_map(|key| platform_choices().find(|(known, _)| known == key))
            .collect()
    }

    /// A request for each platform, or none and the errors.
    pub fn requests(&self, inventory: &Inventory) -> (Vec<Size>, Errors) {
        let mut errors = self.address_errors.clone();
        let requests = self
            .parse(inventory, &mut errors)
            .filter(|_| errors.first().is_none());
        (requests.unwrap_or_default(), errors)
    }

    fn parse(&self, inventory: &Inventory, errors: &mut Errors) -> Option<Vec<Size>> {
        let clusters = self.plans(inventory);
        if self.source == Source::Fleet && clusters.is_empty() {
            errors.add(id::SOURCE, "Select at least one cluster.");
        }
        let vms = match self.source {
            Source::Cluster | Source::Fleet => None,
            Source::Rows => Some(vm_rows::parse(&self.rows, None, errors)),
            Source::Totals => Some(Vec::new()),
        };
        let memory = errors.check(id::MEMORY, inputs::host_memory(&self.memory));
        let cores = errors.check(id::CORES, inputs::processors(&self.cores));
        if self.platforms.is_empty() {
            errors.add(id::PLATFORMS, "Select at least one platform.");
        }
        let unknown = |what: &str, text: &str| {
            format!(
                "The address has the invalid {what} “{}”. Select one here.",
                shown(text)
            )
        };
        let failures = inputs::whole(&self.failures, 0..=MAX_FAILURES);
        let failures = errors.check(
            id::FAILURES,
            failures.map_err(|_| unknown("target", &self.failures)),
        );
        if self.storage != DEFAULT_STORAGE
            && !Request::storage_keys().contains(&self.storage.as_str())
        {
            errors.add(id::STORAGE, unknown("storage", &self.storage));
        }
        let growth = errors.check(id::GROWTH, percent(&self.growth, 0, 1_000));
        let years = errors.check(id::YEARS, inputs::whole(&self.years, 0..=MAX_YEARS));
        let protection = Protection::of_key(self.get(param::PROTECTION));
        let count_provisioned = match self.get(param::DISK_SPACE) {
            "used" => Some(false),
            "provisioned" => Some(true),
            _ => None,
        };
        for (name, is_known) in [
            (param::PROTECTION, protection.is_some()),
            (param::DISK_SPACE, count_provisioned.is_some()),
        ] {
            if !is_known && !self.get(name).is_empty() {
                errors.add(&input_id(name), unknown("value", self.get(name)));
            }
        }
        let numbers = self.numbers(errors);
        let request = |(platform, _): PlatformChoice| {
            let (mut numbers, name) = (numbers.clone(), core_price_param(platform));
            if !self.get(&name).trim().is_empty() {
                numbers.push((
                    Number::CorePrice,
                    errors.check(&input_id(&name), CORE_PRICE.parse(self.get(&name)))?,
                ));
            }
            Some(Size {
                vms: vms.clone(),
                clusters: clusters.clone(),
                platform: platform.to_owned(),
                memory: memory?,
                cores: cores?,
                failures: failures?,
                storage: self.storage.clone(),
                protection,
                count_provisioned,
                exclude: self.exclusions(),
                growth: growth?.unwrap_or_default(),
                years: years?,
                numbers,
            })
        };
        self.known_platforms().into_iter().map(request).collect()
    }

    fn numbers(&self, errors: &mut Errors) -> Vec<(Number, u64)> {
        let mut numbers = Vec::new();
        for spec in SPECS.iter().filter(|spec| self.uses(spec.number)) {
            let text = self.get(spec.param).trim();
            let is_required = spec.placeholder.is_empty()
                || spec.number == Number::Drives && !self.get("drivesize").trim().is_empty();
            if is_required || !text.is_empty() {
                let value = errors.check(&input_id(spec.param), spec.parse(text));
                numbers.extend(value.map(|value| (spec.number, value)));
            }
        }
        numbers
    }
}

/// The rows that the calculator starts with.
pub fn sample_rows() -> Vec<Row> {
    vm_rows::presets(["60", "30", "10"])
}

/// Parses an optional percentage within a range.
fn percent(text: &str, least: u64, most: u64) -> Result<Option<Percent>, String> {
    if text.trim().is_empty() {
        return Ok(None);
    }
    let range = Percent::new(least)..=Percent::new(most);
    let share = parse_percent(text)
        .ok()
        .filter(|share| range.contains(share));
    share
        .map(Some)
        .ok_or_else(|| format!("Enter a percentage from {least} to {most}."))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::example;

    fn read(address: &str, inventory: &Inventory) -> Inputs {
        let pairs = address.split('&').filter_map(|part| part.split_once('='));
        let params: Vec<_> = pairs
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .collect();
        Inputs::from_params(&params, inventory)
    }

    #[test]
    fn a_fleet_is_sized_for_its_selected_clusters_and_its_highest_target() {
        let cluster = |number: usize| {
            let mut plan = example::plan();
            plan.policy.tolerate = Some(number as u32);
            (number, Shared::new(plan))
        };
        let inventory = Inventory {
            cluster: None,
            fleet: [1, 2, 4].map(cluster).into(),
        };
        let sized = |address| {
            let (requests, errors) = read(address, &inventory).requests(&inventory);
            assert_eq!(requests.is_empty(), errors.of(id::SOURCE).is_some());
            requests
                .first()
                .map(|one| (one.clusters.len(), one.failures))
        };
        assert_eq!(sized(""), Some((3, 4)));
        assert_eq!(sized("vms=fleet&clusters=4,1,4"), Some((2, 4)));
        assert_eq!(sized("vms=fleet&clusters=1,3"), None);
        assert_eq!(sized("vms=fleet&clusters="), None);
    }

    #[test]
    fn typed_inputs_survive_the_address_whatever_cluster_is_open() {
        let mut inputs = Inputs::new(&Inventory::default(), false);
        inputs.memory = "1,5 TiB & #é".to_owned();
        inputs.growth = "10%".to_owned();
        inputs.set("reduction", "1,5:1".to_owned());
        inputs.rows[1] = ["1,000", "a:b", ""].map(str::to_owned);
        for cluster in [None, Some(Shared::new(example::plan()))] {
            let inventory = Inventory {
                cluster,
                ..Inventory::default()
            };
            assert_eq!(Inputs::from_params(&inputs.params(), &inventory), inputs);
        }
    }

    #[test]
    fn a_bad_value_in_the_address_is_an_error_of_its_input() {
        for (address, input) in [
            ("memory=lots", id::MEMORY),
            ("cores=0", id::CORES),
            ("platforms=proxmox-ve,unknown", id::PLATFORMS),
            ("platforms=", id::PLATFORMS),
            ("failures=-1", id::FAILURES),
            ("storage=tape", id::STORAGE),
            ("growth=%", id::GROWTH),
            ("years=99", id::YEARS),
            ("max=101", "sizing-max"),
            ("clock=2500", "sizing-clock"),
            ("drivesize=3.84", "sizing-drives"),
            ("protection=raid", "sizing-protection"),
            ("vms=totals", "sizing-totalvms"),
            ("coreprice-proxmox-ve=x", "sizing-coreprice-proxmox-ve"),
            ("vms=cluster", id::SOURCE),
            ("vms=fleet", id::SOURCE),
            ("rows=5:8", "size-1-vcpus"),
        ] {
            let inventory = Inventory::default();
            let (requests, errors) = read(address, &inventory).requests(&inventory);
            assert_eq!(
                (requests.len(), errors.first()),
                (0, Some(input)),
                "{address}"
            );
        }
    }
}
