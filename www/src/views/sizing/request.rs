//! The inputs of the sizing calculator: their defaults, their form in the address, and their validation.
//!
//! The address contains each input as it was typed, so a bad value in a link appears in its field with an error.

use headroom::model::{FailureUnit, Plan, PlatformId};
use headroom::settings::PolicyInForce;
use headroom::units::{Memory, Percent, parse_percent, shown};

use crate::ask::size::Size;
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
    pub const MAX_UTILIZATION: &str = "sizing-max";
}

/// Common amounts of host memory, in GiB.
pub const HOST_SIZES: [u64; 5] = [256, 512, 768, 1024, 2048];
/// The storage of the open cluster on its own platform, and otherwise the platform's default.
pub const DEFAULT_STORAGE: &str = "default";
/// The platform's distributed storage.
pub const HYPERCONVERGED: &str = "hyperconverged";

const MAX_FAILURES: u32 = 32;
const MAX_YEARS: u32 = 30;
const PLATFORMS_WITHOUT_CLUSTER: [PlatformId; 3] = [
    PlatformId::HyperV2025,
    PlatformId::Vsphere8,
    PlatformId::Proxmox,
];

/// The inputs as texts.
#[derive(Debug, Clone, PartialEq)]
pub struct Inputs {
    /// Whether the VMs are those of the open cluster, instead of `rows`.
    pub uses_cluster: bool,
    pub rows: Vec<Row>,
    pub memory: String,
    pub cores: String,
    /// Platform keys.
    pub platforms: Vec<String>,
    pub failures: String,
    pub storage: String,
    pub growth: String,
    pub years: String,
    pub max_utilization: String,
    /// What is wrong with parts of the address that no input can show. The next edit drops those parts.
    pub address_errors: Errors,
}

impl Inputs {
    /// The defaults. With a cluster, they are its VMs, platform and target, and a host like its largest.
    fn new(cluster: Option<&Plan>) -> Inputs {
        let hosts = || cluster.into_iter().flat_map(|plan| &plan.hosts);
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
        let failures = cluster
            .filter(counts_hosts)
            .map(|plan| PolicyInForce::of(plan).tolerate.value);
        let platforms = cluster.map_or(PLATFORMS_WITHOUT_CLUSTER.to_vec(), |plan| {
            vec![plan.platform]
        });
        Inputs {
            uses_cluster: cluster.is_some(),
            rows: sample_rows(),
            memory: memory.unwrap_or(largest.next_multiple_of(1024)).to_string(),
            cores: cores.unwrap_or(32).to_string(),
            platforms: platforms
                .iter()
                .map(|platform| platform.facts().key.to_owned())
                .collect(),
            failures: failures.unwrap_or(1).to_string(),
            storage: DEFAULT_STORAGE.to_owned(),
            growth: "0".to_owned(),
            years: "3".to_owned(),
            max_utilization: String::new(),
            address_errors: Errors::default(),
        }
    }

    /// Reads the parameters of an address. Missing ones get their defaults.
    pub fn from_params(params: &[(String, String)], cluster: Option<&Plan>) -> Inputs {
        let param = |name: &str| {
            let found = params.iter().find(|(own, _)| own == name);
            found.map(|(_, value)| value.as_str())
        };
        let mut inputs = Inputs::new(cluster);
        for (name, text) in inputs.texts() {
            if let Some(value) = param(name) {
                *text = unescape(value);
            }
        }
        if let Some(keys) = param("platforms") {
            inputs.read_platforms(keys);
        }
        if let Some(rows) = param("rows") {
            inputs.read_rows(rows);
        }
        match param("vms") {
            None => inputs.uses_cluster &= param("rows").is_none(),
            Some("rows") => inputs.uses_cluster = false,
            Some("cluster") if cluster.is_some() => {}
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

    fn read_platforms(&mut self, keys: &str) {
        self.platforms.clear();
        let keys = unescape(keys);
        for key in keys
            .split(',')
            .filter(|key| !key.is_empty())
            .map(str::to_owned)
        {
            if PlatformId::from_key(&key).is_none() {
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
    fn texts(&mut self) -> [(&'static str, &mut String); 7] {
        [
            ("memory", &mut self.memory),
            ("cores", &mut self.cores),
            ("failures", &mut self.failures),
            ("storage", &mut self.storage),
            ("growth", &mut self.growth),
            ("years", &mut self.years),
            ("max", &mut self.max_utilization),
        ]
    }

    /// The parameters of the address. They include defaults, which would differ for a recipient's cluster.
    pub fn params(&self) -> Vec<(String, String)> {
        let source = if self.uses_cluster { "cluster" } else { "rows" };
        let mut params = vec![("vms", source.to_owned())];
        if !self.uses_cluster || self.rows != sample_rows() {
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
        params
            .into_iter()
            .map(|(name, value)| (name.to_owned(), value))
            .collect()
    }

    /// The selected platforms.
    pub fn known_platforms(&self) -> Vec<PlatformId> {
        self.platforms
            .iter()
            .filter_map(|key| PlatformId::from_key(key))
            .collect()
    }

    /// A request for each platform, or none and the errors.
    pub fn requests(&self) -> (Vec<Size>, Errors) {
        let mut errors = self.address_errors.clone();
        let requests = self.parse(&mut errors).filter(|_| errors.first().is_none());
        (requests.unwrap_or_default(), errors)
    }

    fn parse(&self, errors: &mut Errors) -> Option<Vec<Size>> {
        let vms = (!self.uses_cluster).then(|| vm_rows::parse(&self.rows, None, errors));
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
        if ![DEFAULT_STORAGE, HYPERCONVERGED].contains(&self.storage.as_str()) {
            errors.add(id::STORAGE, unknown("storage", &self.storage));
        }
        let growth = errors.check(id::GROWTH, percent(&self.growth, 0, 1_000));
        let years = errors.check(id::YEARS, inputs::whole(&self.years, 0..=MAX_YEARS));
        let max_utilization =
            errors.check(id::MAX_UTILIZATION, percent(&self.max_utilization, 1, 100));
        let request = |platform| {
            Some(Size {
                vms: vms.clone(),
                platform,
                memory: memory?,
                cores: cores?,
                failures: failures?,
                is_hyperconverged: self.storage == HYPERCONVERGED,
                growth: growth?.unwrap_or_default(),
                years: years?,
                max_utilization: max_utilization?,
            })
        };
        self.known_platforms().into_iter().map(request).collect()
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

/// Percent-encodes everything that could be a separator in the address.
fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || b".-".contains(&byte) {
            escaped.push(byte.into());
        } else {
            escaped += &format!("%{byte:02X}");
        }
    }
    escaped
}

/// Decodes percent-encoding. A `%` without two hexadecimal digits stays as it is.
fn unescape(text: &str) -> String {
    let mut parts = text.split('%');
    let mut bytes = parts.next().unwrap_or_default().as_bytes().to_vec();
    for part in parts {
        let split = part.split_at_checked(2);
        let decoded = split.and_then(|(hex, rest)| Some((u8::from_str_radix(hex, 16).ok()?, rest)));
        let (byte, rest) = decoded.unwrap_or((b'%', part));
        bytes.push(byte);
        bytes.extend(rest.bytes());
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::example;

    fn read(address: &str, cluster: Option<&Plan>) -> Inputs {
        let pairs = address.split('&').filter_map(|part| part.split_once('='));
        let params: Vec<_> = pairs
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .collect();
        Inputs::from_params(&params, cluster)
    }

    #[test]
    fn typed_inputs_survive_the_address_whatever_cluster_is_open() {
        let mut inputs = Inputs::new(None);
        inputs.memory = "1,5 TiB & #é".to_owned();
        inputs.growth = "10%".to_owned();
        inputs.rows[1] = ["1,000", "a:b", ""].map(str::to_owned);
        for cluster in [None, Some(&example::plan())] {
            assert_eq!(Inputs::from_params(&inputs.params(), cluster), inputs);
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
            ("max=101", id::MAX_UTILIZATION),
            ("vms=cluster", id::SOURCE),
            ("rows=5:8", "size-1-vcpus"),
        ] {
            let (requests, errors) = read(address, None).requests();
            assert_eq!(
                (requests.len(), errors.first()),
                (0, Some(input)),
                "{address}"
            );
        }
    }
}
