//! The import options that the user chose.
//!
//! They are encoded as URL-encoded form fields (`name=value&…`), so the web app passes them on without
//! interpreting them. The column mapping of an unrecognized table is stored under the fingerprint of
//! its headers, and applies to later files with the same headers.

use std::collections::BTreeMap;
use std::sync::Arc;

use headroom_model::model::{Plan, Platform, PlatformId, PlatformVersion};

use crate::cluster::Cluster;
use crate::headers::meaning::Meaning;
use crate::readings::{READING_FIELD, Reading, Subject};
use crate::review::{SharedReview, UpdateReview};

/// Options that control which records are imported, and how.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Options {
    /// The cluster to import if there are several.
    pub cluster: ClusterSelection,
    /// Whether stopped VMs are imported.
    pub stopped: bool,
    /// Whether templates and placeholders are imported, as stopped VMs.
    pub templates: bool,
    /// Whether VMs count with the memory that they use, where it is known.
    pub used_memory: bool,
    /// Whether VMs of one size become one workload without names.
    pub grouped: bool,
    /// Whether names are replaced by numbers.
    pub new_names: bool,
    /// The source of the plan's hosts. `None` selects it from the input.
    pub hosts: Option<HostsFrom>,
    /// The memory for hosts that lack a value, as the user typed it. Empty if not specified.
    pub host_memory: String,
    /// The core count for hosts that lack a value, as the user typed it.
    pub host_cores: String,
    /// The number of hosts for an inventory that names none, as the user typed it.
    host_count: String,
    /// Whether the hosts come from elsewhere, so that the only table lists VMs.
    pub(crate) has_other_hosts: bool,
    /// Whether the current plan's hosts and VMs are kept in addition to the imported ones.
    pub keeps_present: bool,
    /// The plan's platform. `None` takes it from the inventory or the current plan.
    pub platform: Option<PlatformId>,
    /// The plan's name. If empty, it comes from the inventory or the current plan.
    pub name: String,
    /// Whether a name such as `db[1-4]` stands for several hosts or VMs.
    pub expand_ranges: bool,
    /// Whether an input with a single table of no known format lists VMs, whatever its headers suggest.
    pub expects_vms: bool,
    /// Whether an inventory updates its plan even if it may be incomplete or describe another cluster.
    pub confirms_update: bool,
    /// The distribution that was chosen with KubeVirt.
    distribution: Option<PlatformVersion>,
    pub(crate) review: Option<SharedReview>,
    /// The fields that choose the kind of a table or the meaning of a column.
    mappings: BTreeMap<String, String>,
    /// The first reading for a name applies.
    readings: Vec<Reading>,
}

/// The cluster to import. None is chosen by default, because VMs restart only within their own
/// cluster.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum ClusterSelection {
    /// No cluster has been selected.
    #[default]
    Undecided,
    /// The cluster with this key.
    One(String),
    /// All clusters, as if they were one.
    Together,
}

/// The source of an imported plan's hosts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HostsFrom {
    /// Only the hosts in host tables.
    Lists,
    /// Also the hosts that are only referenced by VMs or cluster records.
    Named,
    /// The hosts of the current plan.
    Present,
}

/// The subset of [`Options`] that affects how rows are parsed.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct ParseOptions {
    hosts: Option<HostsFrom>,
    expand_ranges: bool,
    expects_vms: bool,
    has_other_hosts: bool,
    mappings: BTreeMap<String, String>,
    readings: Vec<Reading>,
}

impl Options {
    /// The options that affect how rows are parsed.
    pub(crate) fn parse_options(&self) -> ParseOptions {
        ParseOptions {
            hosts: self.hosts,
            expand_ranges: self.expand_ranges,
            expects_vms: self.expects_vms,
            has_other_hosts: self.has_other_hosts,
            mappings: self.mappings.clone(),
            readings: self.readings.clone(),
        }
    }
}

impl Default for Options {
    fn default() -> Options {
        Options {
            cluster: ClusterSelection::Undecided,
            stopped: true,
            templates: false,
            used_memory: false,
            grouped: false,
            new_names: false,
            hosts: None,
            host_memory: String::new(),
            host_cores: String::new(),
            host_count: String::new(),
            has_other_hosts: false,
            keeps_present: false,
            platform: None,
            name: String::new(),
            expand_ranges: false,
            expects_vms: false,
            confirms_update: false,
            distribution: None,
            review: None,
            mappings: BTreeMap::new(),
            readings: Vec::new(),
        }
    }
}

/// The size limit for saved column mappings.
const MAX_SAVED_BYTES: usize = 20_000;

impl Options {
    /// These options with a review of updates. Without one, every removal of running VMs is doubtful.
    pub fn with_review(&self, review: impl UpdateReview + 'static) -> Options {
        Options { review: Some(SharedReview(Arc::new(review))), ..self.clone() }
    }

    /// These options with more readings. They yield to those that the options already have.
    pub fn with_readings(&self, readings: impl IntoIterator<Item = Reading>) -> Options {
        let mut options = self.clone();
        readings.into_iter().for_each(|reading| options.add_reading(reading));
        options
    }

    /// These options for an input that will get other hosts. Its only table then lists VMs, unless
    /// it clearly lists hosts.
    pub fn with_other_hosts(self, has_other_hosts: bool) -> Options {
        Options { has_other_hosts, ..self }
    }

    /// The number of hosts for an inventory that names none, as the user typed it.
    pub fn host_count(&self) -> &str {
        &self.host_count
    }

    fn add_reading(&mut self, reading: Reading) {
        if self.reading(&reading.name).is_none() {
            self.readings.push(reading);
        }
    }

    /// These options with the readings that some plans remember.
    pub(crate) fn remembering<'a>(&self, plans: impl IntoIterator<Item = &'a Plan>) -> Options {
        self.with_readings(plans.into_iter().flat_map(Reading::of_plan))
    }

    pub(crate) fn has_readings(&self) -> bool {
        !self.readings.is_empty()
    }

    /// The meaning of the column or the table with this name.
    pub(crate) fn reading(&self, name: &str) -> Option<Meaning> {
        self.readings.iter().find(|reading| reading.concerns(name)).map(|reading| reading.meaning)
    }

    /// The answer to a question about the column or the table with this name.
    pub(crate) fn answer(&self, name: &str, subject: Subject) -> Option<Meaning> {
        self.readings
            .iter()
            .find(|reading| reading.answers(name, subject))
            .map(|reading| reading.meaning)
    }

    /// Whether that answer is to ignore it.
    pub(crate) fn ignores(&self, name: &str, subject: Subject) -> bool {
        self.answer(name, subject) == Some(Meaning::Ignore)
    }

    /// Applies the readings that are about labels of a stored plan. Returns their names.
    pub(crate) fn answer_labels(&self, plan: &mut Plan) -> Vec<&str> {
        let readings = self.readings.iter().rev().filter(|reading| reading.answer_label(plan));
        readings.map(|reading| reading.name.as_str()).collect()
    }

    /// Chooses the platform with this key, without its version. An unknown key chooses none.
    pub fn set_platform_key(&mut self, key: &str) {
        self.platform = Platform::from_key(key).map(|facts| facts.id);
        self.distribution =
            PlatformVersion::from_key(key).filter(|version| version.facts().is_kubevirt());
    }

    /// The key of the chosen platform.
    pub(crate) fn platform_key(&self) -> Option<&'static str> {
        let distribution = self.distribution.filter(|own| self.platform == Some(own.base()));
        distribution.map(PlatformVersion::key).or(self.platform.map(|id| id.facts().key))
    }

    /// Parses URL-encoded form fields. An empty string gives the defaults.
    pub fn from_form(form: &str) -> Options {
        let fields = parse_form(form);
        let mut options = Options::default();
        // A submitted form has a `form` field, and omits unchecked boxes.
        if fields.iter().any(|(name, _)| name == "form") {
            options.stopped = false;
        }
        for (name, value) in &fields {
            match (name.as_str(), value.as_str()) {
                ("cluster", "all") => options.cluster = ClusterSelection::Together,
                ("cluster", key) => options.cluster = ClusterSelection::One(key.to_owned()),
                ("stopped", _) => options.stopped = true,
                ("ranges", _) => options.expand_ranges = true,
                ("templates", _) => options.templates = true,
                ("memory", value) => options.used_memory = value == "used",
                ("vms", value) => options.grouped = value == "grouped",
                ("names", value) => options.new_names = value == "new",
                ("hosts", value) => options.hosts = parse_hosts_from(value),
                ("host-memory", value) => options.host_memory = value.trim().to_owned(),
                ("host-cores", value) => options.host_cores = value.trim().to_owned(),
                ("host-count", value) => options.host_count = value.trim().to_owned(),
                ("present", value) => options.keeps_present = value == "kept",
                ("platform", value) => options.set_platform_key(value),
                ("plan-name", value) => options.name = value.trim().to_owned(),
                (name, value) => options.apply_mapping_field(name, value),
            }
        }
        options
    }

    /// Returns the column mappings in `form` and `saved` as form fields. Those in `form` take
    /// precedence.
    pub fn merge_mappings(form: &str, saved: &str) -> String {
        let mut mappings: Vec<(String, String)> = Vec::new();
        for (name, value) in parse_form(form).into_iter().chain(parse_form(saved)) {
            if is_mapping(&name) && !mappings.iter().any(|(existing, _)| *existing == name) {
                mappings.push((name, value));
            }
        }
        let mut text = String::new();
        for (name, value) in mappings {
            if text.len() + name.len() + value.len() < MAX_SAVED_BYTES {
                text += &format!("{name}={value}&");
            }
        }
        text
    }

    /// These options for one cluster of an inventory.
    pub fn for_cluster(&self, cluster: &Cluster) -> Options {
        Options { cluster: ClusterSelection::One(cluster.key.clone()), ..self.clone() }
    }

    /// The value of `table-<id>` or `column-<id>-<index>`. The web app sends `-` for an empty one.
    pub(crate) fn mapping_field(&self, name: &str) -> Option<&str> {
        self.mappings.get(name).map(|value| value.trim_start_matches('-'))
    }

    /// Adds a reading or a field of a mapping. The first value wins.
    fn apply_mapping_field(&mut self, name: &str, value: &str) {
        if let Some(name) = name.strip_prefix(READING_FIELD) {
            if let Some(reading) = Reading::parse_exact(&format!("{name}={value}")) {
                self.add_reading(reading);
            }
        } else if is_mapping(name) {
            self.mappings.entry(name.to_owned()).or_insert_with(|| value.to_owned());
        }
    }
}

fn is_mapping(field: &str) -> bool {
    field.starts_with("table-") || field.starts_with("column-")
}

fn parse_hosts_from(value: &str) -> Option<HostsFrom> {
    match value {
        "listed" => Some(HostsFrom::Lists),
        "named" => Some(HostsFrom::Named),
        "present" => Some(HostsFrom::Present),
        _ => None,
    }
}

/// The fields of a form: `name=value`, separated by `&`, percent-encoded.
fn parse_form(form: &str) -> Vec<(String, String)> {
    let pairs = form.split('&').filter_map(|field| field.split_once('='));
    pairs.map(|(name, value)| (percent_decode(name), percent_decode(value))).collect()
}

/// Decodes `+` and `%XX`. Invalid escapes are kept unchanged.
fn percent_decode(text: &str) -> String {
    percent_encoding::percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use super::{ClusterSelection, Options};

    #[test]
    fn omitted_checkboxes_are_off_in_submitted_form() {
        let options = Options::from_form("form=1&memory=used&vms=single");
        assert_eq!(options.cluster, ClusterSelection::Undecided);
        assert!(!options.stopped && options.used_memory && !options.grouped);
        assert_eq!(Options::from_form(""), Options::default());
    }

    #[test]
    fn decodes_percent_encoded_values() {
        let options = Options::from_form("form=1&host-memory=1%2C5+TiB&host-cores=3%zz%");
        assert_eq!(options.host_memory, "1,5 TiB");
        assert_eq!(options.host_cores, "3%zz%");
    }

    #[test]
    fn new_mappings_override_saved_mappings() {
        let form = "form=1&table-ab=vms&column-ab-0=name&column-ab-2=memory&column-ab-3=";
        let saved = Options::merge_mappings(form, "table-ab=hosts&table-cd=none&");
        let options = Options::from_form(&saved);
        let values = ["table-ab", "column-ab-2", "column-ab-3", "table-cd"]
            .map(|name| options.mapping_field(name));
        assert_eq!(values, ["vms", "memory", "", "none"].map(Some));
        assert_eq!(Options::merge_mappings(&saved, ""), saved);
    }
}
