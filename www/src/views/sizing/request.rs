//! The inputs of one option of the sizing: their defaults, URL encoding and validation.
//!
//! The URL contains each input as it was typed, so an invalid value in a link appears in its field
//! with an error.
//!
//! `from_option` derives defaults from the `Inventory`, which is the open cluster and the *fleet*
//! of imported clusters, and overrides them from a `SizingOption`. It gives one option for each platform.
//! `to_option` is its inverse, and `request` parses the texts into a worker request.

use std::collections::BTreeMap;

use headroom_analysis::sizing::{Request, differing_datacenters};
use headroom_model::edit::rooms::survives_one_room;
use headroom_model::model::bounds::MAX_HOSTS;
use headroom_model::model::platform::{Platform, canonical_key};
use headroom_model::model::{Plan, PlatformId, Protection, SizingInput, SizingOption, VmGroup};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{Percent, excerpt, parse_percent};

use super::default_host::default_host;
use super::host_source::{HostSource, TYPED};
use super::inventory::Inventory;
use super::numbers::{CORE_PRICE, SPECS, input_id};
use super::vm_sizes;
use crate::kit::inputs::{self, FormErrors};
use crate::percent::{escape, unescape};
use crate::requests::size::{Hosts, NumericInput, SizeCluster};
use crate::shared::Shared;
use crate::state::sizing::host_target;
pub use crate::views::start::ROOM;
use crate::views::start::row;
use crate::views::start::vm_rows::{self, MAX_ROWS, Row, TABLE_ID, sample_rows};

/// The ids of the inputs.
pub mod id {
    pub const SOURCE: &str = "sizing-source";
    pub const HOSTS: &str = "sizing-onto";
    pub const COUNT: &str = "sizing-count";
    pub const MEMORY: &str = "sizing-memory";
    pub const CORES: &str = "sizing-cores";
    pub const PLATFORMS: &str = "sizing-platforms";
    pub const FAILURES: &str = "sizing-failures";
    pub const STORAGE: &str = "sizing-storage";
    pub const GROWTH: &str = "sizing-growth";
    pub const YEARS: &str = "sizing-years";
    pub const HOST_PRICE: &str = "sizing-hostprice";
    pub const CORE_PRICE: &str = "sizing-coreprice";
    pub const GROUPING: &str = "sizing-grouping";
    pub const NAME: &str = "sizing-name";
    pub const DRIVES: &str = "sizing-drives";
    pub const DRIVE_SIZE: &str = "sizing-drivesize";
    pub const GPUS: &str = "sizing-gpus";

    /// The inputs that each option has for itself.
    pub const OWN: [&str; 10] =
        [HOSTS, COUNT, MEMORY, CORES, PLATFORMS, HOST_PRICE, CORE_PRICE, DRIVES, DRIVE_SIZE, GPUS];

    /// The id of such an input in the option at this position.
    pub fn in_option(id: &str, position: usize) -> String {
        format!("{id}-{}", position + 1)
    }
}

/// The key that selects the open cluster's storage on its own platform, and the platform's default
/// storage elsewhere.
pub const DEFAULT_STORAGE: &str = "default";

/// The keys for what becomes of several clusters.
pub const SEPARATE: &str = "separate";
pub const MERGED: &str = "merged";

/// Whether each option has this input for itself.
fn is_own(input: SizingInput) -> bool {
    use SizingInput::*;
    matches!(
        input,
        Onto | Count
            | Memory
            | Cores
            | Platforms
            | HostFile
            | HostPrice
            | CorePrice(..)
            | TodayCorePrice
            | Name
            | Grouping
            | Drives
            | DriveSize
            | Gpus
    )
}

const TOTALS: [SizingInput; 3] =
    [SizingInput::TotalVms, SizingInput::TotalVcpus, SizingInput::TotalMemory];

const MAX_FAILURES: u32 = 32;
const MAX_YEARS: u32 = 30;
const PLATFORMS_WITHOUT_CLUSTER: [PlatformId; 3] =
    [PlatformId::HyperV2025, PlatformId::Vsphere8, PlatformId::Proxmox];

/// The rows of a cluster without VMs, which have no counts.
fn blank_rows() -> Vec<Row> {
    vm_rows::presets([""; 3])
}

/// The rows before any entry. A real cluster gets no example VMs.
fn initial_rows(lacks_vms: bool) -> Vec<Row> {
    if lacks_vms { blank_rows() } else { sample_rows() }
}

/// The key of the version of a plan's platform that new hosts are assumed to run.
fn current_version(plan: &Plan) -> &'static str {
    use PlatformId::*;
    match plan.platform {
        HyperV2008 | HyperV2008R2 | HyperV2012 | HyperV2012R2 | HyperV2016 | HyperV2019 => {
            HyperV2025.facts().key
        }
        Vsphere6 | Vsphere7 => Vsphere8.facts().key,
        _ => plan.platform_key(),
    }
}

/// The key and the facts of a platform or version.
pub type PlatformChoice = (&'static str, &'static Platform);

/// Every platform, each followed by its versions.
pub fn platform_choices() -> impl Iterator<Item = PlatformChoice> {
    PlatformId::all().flat_map(PlatformId::choices)
}

/// Where the VMs come from.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum VmSource {
    /// The open cluster.
    Cluster,
    /// The selected clusters of the fleet.
    Fleet,
    /// VM sizes and counts that the user enters.
    Rows,
    /// Totals of VMs, vCPUs and memory that the user enters.
    Totals,
}

impl VmSource {
    /// Whether the VMs are those of existing clusters.
    pub fn is_inventory(self) -> bool {
        matches!(self, VmSource::Cluster | VmSource::Fleet)
    }
}

/// The unparsed inputs of the calculator.
#[derive(Debug, Clone, PartialEq)]
pub struct SizingInputs {
    pub source: VmSource,
    /// The 1-based positions of the selected clusters in the fleet.
    pub clusters: Vec<usize>,
    pub rows: Vec<Row>,
    pub hosts: HostSource,
    /// The memory per host, in GiB unless the text has a unit.
    pub memory: String,
    pub cores: String,
    /// The key of the platform or its version. Empty if the URL has no known one.
    pub platform: String,
    /// The host failures to survive, or [`ROOM`]. Empty unless that differs from the target of the plans.
    pub failures: String,
    /// `DEFAULT_STORAGE`, or one of `Request::storage_keys`.
    pub storage: String,
    /// The yearly growth in percent.
    pub growth: String,
    pub years: String,
    /// The optional inputs that are not empty.
    optional: BTreeMap<SizingInput, String>,
    /// Whether the open cluster has hosts but no VMs.
    lacks_vms: bool,
    /// Errors in URL values that no input can display. The next edit drops those values.
    pub url_errors: FormErrors,
}

impl SizingInputs {
    /// The default inputs. If clusters are open, the defaults use their VMs, their platforms
    /// and their host size.
    fn new(inventory: &Inventory, prefers_fleet: bool) -> (SizingInputs, Vec<String>) {
        let lacks_vms = inventory.cluster_without_vms().is_some();
        let (source, plans): (VmSource, Vec<&Plan>) = match &inventory.cluster {
            Some(plan) if !prefers_fleet || inventory.fleet.is_empty() => {
                (VmSource::Cluster, vec![plan])
            }
            _ if inventory.fleet.is_empty()
                || (inventory.typed_vms().is_some() || lacks_vms) && !prefers_fleet =>
            {
                (
                    VmSource::Rows,
                    Vec::from_iter(inventory.cluster_without_vms().map(|plan| &**plan)),
                )
            }
            _ => (VmSource::Fleet, inventory.fleet.iter().map(|(_, plan)| &**plan).collect()),
        };
        let (gib, cores) = default_host(&plans);
        let default_platforms = PLATFORMS_WITHOUT_CLUSTER.map(|platform| platform.facts().key);
        let platforms = if plans.is_empty() {
            default_platforms.to_vec()
        } else {
            let keys = platform_choices().map(|(key, _)| key);
            keys.filter(|key| plans.iter().any(|plan| current_version(plan) == *key)).collect()
        };
        let typed_vms = inventory.typed_vms().filter(|vms| !vms.is_empty());
        let inputs = SizingInputs {
            source,
            clusters: inventory.cluster_numbers(),
            rows: typed_vms.map_or_else(|| initial_rows(lacks_vms), vm_rows::from_groups),
            hosts: HostSource::New,
            memory: gib.to_string(),
            cores: cores.to_string(),
            platform: String::new(),
            failures: String::new(),
            storage: DEFAULT_STORAGE.to_owned(),
            growth: "0".to_owned(),
            years: "3".to_owned(),
            optional: BTreeMap::new(),
            lacks_vms,
            url_errors: FormErrors::default(),
        };
        (inputs, platforms.into_iter().map(str::to_owned).collect())
    }

    /// Reads a saved option.
    pub fn from_saved(saved: &SizingOption, inventory: &Inventory) -> Vec<SizingInputs> {
        let mut options = SizingInputs::from_option(saved, inventory);
        // A truncated option would silently get defaults. The years are the last required input.
        for option in options.iter_mut().filter(|_| saved.get(SizingInput::Years).is_none()) {
            option.url_errors.add(id::HOSTS, "This option is incomplete. Check its inputs.");
        }
        options
    }

    /// Reads the URL parameters, as an option for each platform.
    pub fn from_params(params: &[(String, String)], inventory: &Inventory) -> Vec<SizingInputs> {
        let pairs = params.iter().map(|(key, text)| (&**key, &**text));
        SizingInputs::from_option(&SizingOption::from_pairs(pairs), inventory)
    }

    /// Reads the inputs, as an option for each platform. Missing ones get their defaults.
    fn from_option(option: &SizingOption, inventory: &Inventory) -> Vec<SizingInputs> {
        let param = |input| option.get(input);
        let (mut inputs, mut platforms) =
            SizingInputs::new(inventory, param(SizingInput::Vms) == Some("fleet"));
        for (name, text) in inputs.text_fields() {
            if let Some(value) = param(name) {
                *text = unescape(value);
            }
        }
        // The optional inputs follow the years.
        for (input, text) in option.iter().filter(|(input, _)| *input > SizingInput::Years) {
            inputs.set(input, unescape(text));
        }
        let onto = unescape(param(SizingInput::Onto).unwrap_or_default());
        match HostSource::from_key(&onto) {
            Some(hosts) => inputs.hosts = hosts,
            None => inputs.url_errors.add(
                id::HOSTS,
                format!(
                    "The address has the unknown hosts “{}”. Select them here.",
                    excerpt(&onto)
                ),
            ),
        }
        if let Some(keys) = param(SizingInput::Platforms) {
            platforms = read_platforms(keys);
        }
        if let Some(rows) = param(SizingInput::Rows) {
            inputs.read_rows(rows);
        }
        // Without `vms`, totals take precedence over rows, and rows over the default source. `new`
        // has already selected the cluster or the fleet.
        match param(SizingInput::Vms) {
            None if param(SizingInput::TotalVms).is_some() => inputs.source = VmSource::Totals,
            None if param(SizingInput::Rows).is_none() => {}
            None | Some("rows") => inputs.source = VmSource::Rows,
            Some("totals") => inputs.source = VmSource::Totals,
            Some("fleet") if inventory.fleet.is_empty() => inputs.url_errors.add(
                id::SOURCE,
                "This address needs an export with several clusters, but none is open. Import \
                 it, or enter the VMs here.",
            ),
            Some("fleet") => inputs.read_clusters(param(SizingInput::Clusters)),
            Some("cluster") if inventory.cluster.is_some() || inputs.lacks_vms => {}
            Some("cluster") if inventory.typed_vms().is_some_and(|vms| !vms.is_empty()) => {
                inputs.read_rows(param(SizingInput::TypedRows).unwrap_or_default());
                if inputs.typed_vms().as_deref() != inventory.typed_vms() {
                    inputs.rows = vm_rows::from_groups(inventory.typed_vms().unwrap_or_default());
                }
            }
            Some("cluster")
                if inventory.typed_vms().is_some() && param(SizingInput::TypedRows).is_some() => {}
            Some("cluster") => inputs.url_errors.add(
                id::SOURCE,
                "This address needs the VMs of a cluster, but none is open. Open the cluster, or \
                 enter the VMs here.",
            ),
            Some(other) => inputs.url_errors.add(
                id::SOURCE,
                format!(
                    "The address has the unknown VM source “{}”. Select or enter the VMs.",
                    excerpt(&unescape(other))
                ),
            ),
        }
        let has_same_target = |plan: &Shared<Plan>| match &*inputs.failures {
            ROOM => survives_one_room(plan),
            _ => host_target(plan).is_some(),
        };
        if inputs.settings(inventory).iter().all(has_same_target)
            && inputs.failures == inputs.default_target(inventory)
        {
            inputs.failures.clear();
        }
        platforms.into_iter().map(|key| inputs.clone().with_platform(key)).collect()
    }

    fn with_platform(mut self, key: String) -> SizingInputs {
        if platform_choices().any(|(known_key, _)| known_key == key) {
            self.platform = key;
        } else if !key.is_empty() {
            let message = format!(
                "The address has the unknown platform “{}”. Select one here.",
                excerpt(&key)
            );
            self.url_errors.add(id::PLATFORMS, message);
        }
        self
    }

    /// Whether another option has the same VMs, growth and margins.
    pub fn shares_inputs_with(&self, other: &SizingInputs) -> bool {
        let shared = |inputs: &SizingInputs| {
            let option = inputs.to_option(None);
            let shared = option.iter().filter(|(input, _)| !is_own(*input));
            Vec::from_iter(shared.map(|(input, text)| (input, text.to_owned())))
        };
        shared(self) == shared(other)
    }

    /// Whether the hosts are typed without a count, which the sizing then finds.
    pub fn is_sized(&self) -> bool {
        self.hosts == HostSource::New && self.get(SizingInput::Count).trim().is_empty()
    }

    /// Identifies the open cluster by its position, as the fleet's links and its report need.
    pub fn refer_to_fleet(&mut self, inventory: &Inventory) {
        if let (VmSource::Cluster, Some(number)) = (self.source, inventory.open_number) {
            (self.source, self.clusters) = (VmSource::Fleet, vec![number]);
        }
    }

    /// The text of an optional input.
    pub fn get(&self, input: SizingInput) -> &str {
        self.optional.get(&input).map_or("", String::as_str)
    }

    /// The text of the core price on its platform.
    pub fn core_price(&self) -> &str {
        SizingInput::core_price(&self.platform).map_or("", |input| self.get(input))
    }

    /// Changes that price.
    pub fn set_core_price(&mut self, text: String) {
        if let Some(input) = SizingInput::core_price(&self.platform) {
            self.set(input, text);
        }
    }

    /// Changes an optional input.
    pub fn set(&mut self, input: SizingInput, text: String) {
        self.optional.insert(input, text);
        self.optional.retain(|_, text| !text.is_empty());
    }

    /// Whether the source has VMs without any further entry. Example rows do not count beside real VMs.
    pub fn has_vms_in(&self, source: VmSource, inventory: &Inventory) -> bool {
        let has_real_vms = inventory.cluster.is_some() || !inventory.fleet.is_empty();
        match source {
            _ if source == self.source => true,
            VmSource::Cluster | VmSource::Fleet => true,
            VmSource::Rows => !has_real_vms || self.rows != initial_rows(self.lacks_vms),
            VmSource::Totals => !self.get(TOTALS[0]).is_empty(),
        }
    }

    /// Changes the source of the VMs. Rows and totals start from the present VMs.
    pub fn select_source(&mut self, source: VmSource, inventory: &Inventory) {
        if !self.has_vms_in(source, inventory) {
            let of_plans = self.settings(inventory).into_iter().flat_map(|plan| plan.vms.clone());
            let vms = self.typed_vms().unwrap_or_else(|| of_plans.collect());
            if source == VmSource::Rows {
                self.rows = vm_sizes::rows(&vms);
            } else {
                for (name, total) in TOTALS.into_iter().zip(vm_sizes::totals(&vms)) {
                    self.set(name, if total > 0 { total.to_string() } else { String::new() });
                }
            }
        }
        self.source = source;
    }

    /// Whether the open cluster has no VMs, and none were entered yet.
    pub fn awaits_vms(&self) -> bool {
        self.lacks_vms && self.source == VmSource::Rows && self.rows == blank_rows()
    }

    /// Whether its VMs are the unchanged example.
    pub fn is_example(&self) -> bool {
        self.source == VmSource::Rows && self.rows == sample_rows()
    }

    /// The VMs of the rows, if those are the source and are valid.
    pub fn typed_vms(&self) -> Option<Vec<VmGroup>> {
        let mut errors = FormErrors::default();
        let vms = vm_rows::parse(&self.rows, &[], &mut errors);
        (self.source == VmSource::Rows && errors.first_id().is_none()).then_some(vms)
    }

    /// The highest target of the plans, in host failures.
    fn plan_target(&self, inventory: &Inventory) -> u32 {
        self.settings(inventory).iter().filter_map(|plan| host_target(plan)).max().unwrap_or(1)
    }

    /// The key of the target of the plans.
    pub fn default_target(&self, inventory: &Inventory) -> String {
        match self.settings(inventory).first() {
            Some(plan) if survives_one_room(plan) => ROOM.to_owned(),
            _ => self.plan_target(inventory).to_string(),
        }
    }

    /// Whether the clusters stay separate. `None` if there is only one, or the hosts are those of one cluster.
    pub fn keeps_separate(&self, inventory: &Inventory) -> Option<bool> {
        let plans = self.plans(inventory);
        (plans.len() > 1 && (self.is_sized() || self.hosts == HostSource::Same)).then(|| match self
            .get(SizingInput::Grouping)
        {
            "" => differing_datacenters(plans.iter().map(|plan| &**plan)).is_some(),
            key => key != MERGED,
        })
    }

    /// The GPUs of a new host if none are entered: the most that a present one has, if the VMs need any.
    pub fn default_gpus(&self, inventory: &Inventory) -> Option<u32> {
        let plans =
            Vec::from_iter(self.plans(inventory).into_iter().filter(|plan| plan.needs_gpus()));
        plans.iter().flat_map(|plan| &plan.hosts).filter_map(|host| host.gpu_parts).max()
    }

    /// The years of licenses if none are entered: those of the growth, if there is any.
    pub fn default_license_years(&self) -> u32 {
        let grows = parse_percent(&self.growth).is_ok_and(|growth| growth.hundredths() > 0);
        inputs::integer(&self.years, 1..=MAX_YEARS).ok().filter(|_| grows).unwrap_or(1)
    }

    /// The plans that provide the target and the other settings, also for entered VMs.
    fn settings(&self, inventory: &Inventory) -> Vec<Shared<Plan>> {
        if self.source.is_inventory() {
            self.plans(inventory)
        } else {
            Vec::from_iter(inventory.owner.clone())
        }
    }

    /// The inputs for the present hosts of a plan, with this option's VMs, growth and margins.
    pub fn for_today(&self, plan: &Plan) -> SizingInputs {
        let mut today = SizingInputs {
            hosts: HostSource::Same,
            platform: plan.platform_key().to_owned(),
            url_errors: FormErrors::default(),
            ..self.clone()
        };
        if let Some(price) = self.optional.get(&SizingInput::TodayCorePrice) {
            today.set_core_price(price.clone());
        }
        today
    }

    /// Whether the VMs belong to a cluster with hosts.
    pub fn has_own_hosts(&self) -> bool {
        self.source.is_inventory() || self.lacks_vms
    }

    /// Whether a number applies to the sources of the VMs and the hosts.
    pub fn uses(&self, number: NumericInput) -> bool {
        match number {
            NumericInput::TotalVms | NumericInput::TotalVcpus | NumericInput::TotalMemory => {
                self.source == VmSource::Totals
            }
            NumericInput::TotalDisk | NumericInput::TotalLoad => !self.source.is_inventory(),
            NumericInput::MinHosts => self.is_sized(),
            NumericInput::Gpus => self.hosts == HostSource::New,
            NumericInput::HostPrice | NumericInput::Clock => {
                matches!(self.hosts, HostSource::New | HostSource::File)
            }
            _ => true,
        }
    }

    /// The name patterns of the VMs to exclude.
    pub fn exclusions(&self) -> Vec<String> {
        let patterns = self.get(SizingInput::Exclude).split(',').map(str::trim);
        patterns
            .filter(|pattern| self.source.is_inventory() && !pattern.is_empty())
            .map(str::to_owned)
            .collect()
    }

    /// The clusters whose VMs are sized.
    pub fn plans(&self, inventory: &Inventory) -> Vec<Shared<Plan>> {
        let selected = inventory.fleet.iter().filter(|(number, _)| self.clusters.contains(number));
        match self.source {
            VmSource::Cluster => inventory.cluster.iter().cloned().collect(),
            VmSource::Fleet => selected.map(|(_, plan)| plan.clone()).collect(),
            VmSource::Rows | VmSource::Totals => Vec::new(),
        }
    }

    /// Narrows the selection to a comma-separated list of cluster numbers. `None` keeps all
    /// clusters selected.
    fn read_clusters(&mut self, numbers: Option<&str>) {
        let Some(numbers) = numbers else { return };
        let available = std::mem::take(&mut self.clusters);
        for text in unescape(numbers).split(',').filter(|text| !text.is_empty()) {
            match text.parse().ok().filter(|number| available.contains(number)) {
                Some(number) => self.clusters.push(number),
                None => self.url_errors.add(
                    id::SOURCE,
                    format!(
                        "There is no cluster number “{}” with VMs. Select the clusters again.",
                        excerpt(text)
                    ),
                ),
            }
        }
    }

    /// Reads comma-separated rows of the form `count:memory:vcpus`, each with optional GPUs.
    fn read_rows(&mut self, rows: &str) {
        self.rows = rows.split(',').map(row::decode).collect();
        if self.rows.len() > MAX_ROWS {
            self.rows.truncate(MAX_ROWS);
            let message = format!(
                "The address has more than {MAX_ROWS} VM sizes. Edit a row to use only these, or import the VMs."
            );
            self.url_errors.add(TABLE_ID, message);
        }
    }

    /// The plain text inputs.
    fn text_fields(&mut self) -> [(SizingInput, &mut String); 6] {
        [
            (SizingInput::Memory, &mut self.memory),
            (SizingInput::Cores, &mut self.cores),
            (SizingInput::Failures, &mut self.failures),
            (SizingInput::Storage, &mut self.storage),
            (SizingInput::Growth, &mut self.growth),
            (SizingInput::Years, &mut self.years),
        ]
    }

    /// The option to save. Defaults are included, because they would differ for a recipient's
    /// cluster. Rows that equal `plan_vms` refer to the plan, and so follow its later edits. So do
    /// the example's rows while the plan has no VMs.
    pub fn to_option(&self, plan_vms: Option<&[VmGroup]>) -> SizingOption {
        let has_vms = |vms: &[VmGroup]| {
            self.typed_vms().as_deref() == Some(vms) || vms.is_empty() && self.is_example()
        };
        let is_in_plan = plan_vms.is_some_and(has_vms)
            && [SizingInput::TotalDisk, SizingInput::TotalLoad]
                .iter()
                .all(|input| self.get(*input).is_empty());
        let source = match self.source {
            _ if is_in_plan || self.awaits_vms() => "cluster",
            VmSource::Cluster => "cluster",
            VmSource::Fleet => "fleet",
            VmSource::Rows => "rows",
            VmSource::Totals => "totals",
        };
        let mut option = SizingOption::default();
        option.set(SizingInput::Vms, source.to_owned());
        if self.source == VmSource::Fleet {
            let numbers: Vec<String> = self.clusters.iter().map(usize::to_string).collect();
            option.set(SizingInput::Clusters, numbers.join(","));
        }
        if self.source == VmSource::Rows && !self.awaits_vms()
            || self.rows != initial_rows(self.lacks_vms)
        {
            let rows = self.rows.iter().map(row::encode);
            let input = if is_in_plan { SizingInput::TypedRows } else { SizingInput::Rows };
            option.set(input, rows.collect::<Vec<_>>().join(","));
        }
        // Releases that know no count reject these hosts, instead of counting them.
        let typed = (self.hosts == HostSource::New && !self.is_sized()).then(|| TYPED.to_owned());
        if let Some(key) = self.hosts.key().or(typed) {
            option.set(SizingInput::Onto, key);
        }
        option.set(SizingInput::Platforms, self.platform.clone());
        for (input, text) in self.clone().text_fields() {
            option.set(input, escape(text));
        }
        for (input, text) in &self.optional {
            option.set(*input, escape(text));
        }
        for (input, is_used) in [
            (SizingInput::Failures, !self.failures.is_empty()),
            (SizingInput::Exclude, self.source.is_inventory()),
            (SizingInput::HostFile, self.hosts == HostSource::File),
        ] {
            if !is_used {
                option.remove(input);
            }
        }
        option
    }

    /// Returns the request unless there is an error, and the errors for the option at this position.
    pub fn request(
        &self,
        inventory: &Inventory,
        position: usize,
    ) -> (Option<SizeCluster>, FormErrors) {
        let mut errors = self.url_errors.clone();
        let request = self.parse(inventory, &mut errors).filter(|_| errors.first_id().is_none());
        let own_id = |id: String| {
            if id::OWN.contains(&id.as_str()) { id::in_option(&id, position) } else { id }
        };
        (request, errors.renamed(own_id))
    }

    /// Builds the request, and adds to `errors`. The result can be `Some` despite an error, so the
    /// caller must check both.
    fn parse(&self, inventory: &Inventory, errors: &mut FormErrors) -> Option<SizeCluster> {
        let clusters = self.settings(inventory);
        if self.source == VmSource::Fleet && clusters.is_empty() {
            errors.add(id::SOURCE, "Select at least one cluster.");
        }
        // `None` uses the VMs of `clusters`. Totals are passed in `numbers`.
        let vms = match self.source {
            VmSource::Cluster | VmSource::Fleet => None,
            VmSource::Rows => Some(vm_rows::parse(&self.rows, &[], errors)),
            VmSource::Totals => Some(Vec::new()),
        };
        let hosts = self.parse_hosts(inventory, errors);
        if self.platform.is_empty() {
            errors.add(id::PLATFORMS, "Select a platform.");
        }
        let invalid_message = |noun: &str, text: &str| {
            format!("The address has the invalid {noun} “{}”. Select one here.", excerpt(text))
        };
        let keeps_separate = self.keeps_separate(inventory) == Some(true);
        let shares_target =
            clusters.len() > 1 && !keeps_separate && self.default_target(inventory) != ROOM;
        let failures = match self.failures.as_str() {
            "" => Ok(shares_target.then(|| self.plan_target(inventory))),
            ROOM => Ok(None),
            own => inputs::integer(own, 0..=MAX_FAILURES).map(Some),
        };
        let failures = errors
            .check(id::FAILURES, failures.map_err(|_| invalid_message("target", &self.failures)));
        if self.storage != DEFAULT_STORAGE
            && !Request::storage_keys().contains(&self.storage.as_str())
        {
            errors.add(id::STORAGE, invalid_message("storage", &self.storage));
        }
        let growth = errors.check(id::GROWTH, parse_optional_percent(&self.growth, 0, 1_000));
        let years = errors.check(id::YEARS, inputs::integer(&self.years, 0..=MAX_YEARS));
        let protection = Protection::of_key(self.get(SizingInput::Protection));
        let count_provisioned = match self.get(SizingInput::DiskSpace) {
            "used" => Some(false),
            "provisioned" => Some(true),
            _ => None,
        };
        for (name, is_known) in [
            (SizingInput::Protection, protection.is_some()),
            (SizingInput::DiskSpace, count_provisioned.is_some()),
        ] {
            if !is_known && !self.get(name).is_empty() {
                errors.add(&input_id(name), invalid_message("value", self.get(name)));
            }
        }
        let mut numbers = self.parse_numbers(errors);
        // The first entry for a number counts.
        let gpus = self.default_gpus(inventory).filter(|_| self.uses(NumericInput::Gpus));
        numbers.extend(gpus.map(|gpus| (NumericInput::Gpus, gpus.into())));
        numbers.push((NumericInput::LicenseYears, self.default_license_years().into()));
        Some(SizeCluster {
            vms,
            clusters,
            platform: self.platform.clone(),
            hosts: hosts?,
            failures: failures?,
            two_rooms: self.failures == ROOM,
            keeps_separate,
            lists_items: false,
            storage: self.storage.clone(),
            protection,
            count_provisioned,
            exclude: self.exclusions(),
            growth: growth?.unwrap_or_default(),
            years: years?,
            numbers,
        })
    }

    fn parse_hosts(&self, inventory: &Inventory, errors: &mut FormErrors) -> Option<Hosts> {
        let hosts = match self.hosts {
            HostSource::New => {
                let count = (!self.is_sized()).then(|| {
                    errors.check(
                        id::COUNT,
                        inputs::integer(self.get(SizingInput::Count), 1..=MAX_HOSTS as u32),
                    )
                });
                let memory = errors.check(id::MEMORY, inputs::host_memory(&self.memory));
                let cores = errors.check(id::CORES, inputs::cpu_count(&self.cores));
                Ok(match count {
                    None => Hosts::New { memory: memory?, cores: cores? },
                    Some(count) => Hosts::Typed { count: count?, memory: memory?, cores: cores? },
                })
            }
            HostSource::Same if self.has_own_hosts() => Ok(Hosts::Same),
            HostSource::Same => Err("Entered VMs have no hosts yet. Select other hosts."),
            HostSource::Cluster(_) if self.source == VmSource::Cluster => {
                Err("This cluster is not one of the imported ones. Take the hosts from a file.")
            }
            HostSource::Cluster(number) => {
                let target = inventory.targets.iter().find(|(other, _)| *other == number);
                let hosts = target.map(|(_, plan)| Hosts::Cluster(plan.clone()));
                hosts.ok_or("The cluster with these hosts is not open. Select the hosts again.")
            }
            HostSource::File => match self.get(SizingInput::HostFile) {
                "" => Err("Choose a list of hosts, an export or a plan."),
                payload => Ok(Hosts::Linked(payload.to_owned())),
            },
        };
        errors.check(id::HOSTS, hosts.map_err(str::to_owned))
    }

    /// Parses the numeric inputs that are filled in or required. A drive size requires a drive
    /// count.
    fn parse_numbers(&self, errors: &mut FormErrors) -> Vec<(NumericInput, u64)> {
        let mut numbers = Vec::new();
        for spec in SPECS.iter().filter(|spec| self.uses(spec.number)) {
            let text = self.get(spec.input).trim();
            // An input without a placeholder has no default.
            let is_required = spec.placeholder.is_empty()
                || spec.number == NumericInput::Drives
                    && !self.get(SizingInput::DriveSize).trim().is_empty();
            if is_required || !text.is_empty() {
                let value = errors.check(&input_id(spec.input), spec.parse(text));
                numbers.extend(value.map(|value| (spec.number, value)));
            }
        }
        if !self.core_price().trim().is_empty() {
            let price = errors.check(id::CORE_PRICE, CORE_PRICE.parse(self.core_price()));
            numbers.extend(price.map(|price| (NumericInput::CorePrice, price)));
        }
        numbers
    }
}

/// The distinct keys in a comma-separated list. An empty list gives one empty key.
fn read_platforms(keys: &str) -> Vec<String> {
    let mut platforms = Vec::new();
    for key in unescape(keys).split(',').filter(|key| !key.is_empty()) {
        let key = canonical_key(key).to_owned();
        if !platforms.contains(&key) {
            platforms.push(key);
        }
    }
    platforms.resize(platforms.len().max(1), String::new());
    platforms
}

/// Parses an optional percentage within a range.
fn parse_optional_percent(text: &str, min: u64, max: u64) -> Result<Option<Percent>, String> {
    if text.trim().is_empty() {
        return Ok(None);
    }
    let range = Percent::new(min)..=Percent::new(max);
    let share = parse_percent(text).ok().filter(|share| range.contains(share));
    share.map(Some).ok_or_else(|| format!("Enter a percentage from {min} to {max}."))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example;

    fn parse_query(query: &str, inventory: &Inventory) -> SizingInputs {
        let pairs = query.split('&').filter_map(|part| part.split_once('='));
        let params: Vec<_> =
            pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        SizingInputs::from_params(&params, inventory).pop().unwrap()
    }

    #[test]
    fn a_fleet_is_sized_for_its_selected_clusters_and_its_highest_target() {
        let cluster = |number: usize| {
            let mut plan = example::plan();
            plan.policy.tolerate = Some(number as u32);
            (number, Shared::new(plan))
        };
        let inventory = Inventory { fleet: [1, 2, 4].map(cluster).into(), ..Inventory::default() };
        let clusters_and_target = |query| {
            let (request, errors) = parse_query(query, &inventory).request(&inventory, 0);
            assert_eq!(request.is_none(), errors.get(id::SOURCE).is_some());
            request.map(|request| (request.clusters.len(), request.failures))
        };
        // Each cluster's target equals its number, so the highest is 4. There is no cluster 3.
        assert_eq!(clusters_and_target(""), Some((3, Some(4))));
        assert_eq!(clusters_and_target("vms=fleet&clusters=4,1,4"), Some((2, Some(4))));
        assert_eq!(clusters_and_target("vms=fleet&clusters=1,3"), None);
        assert_eq!(clusters_and_target("vms=fleet&clusters="), None);
    }

    #[test]
    fn inputs_round_trip_through_the_url_whatever_cluster_is_open() {
        let mut inputs = parse_query("count=4", &Inventory::default());
        inputs.memory = "1,5 TiB & #é".to_owned();
        inputs.hosts = HostSource::Cluster(2);
        inputs.growth = "10%".to_owned();
        inputs.set(SizingInput::Reduction, "1,5:1".to_owned());
        inputs.rows[1] = ["1,000", "a:b", "", "2"].map(str::to_owned);
        for cluster in [None, Some(Shared::new(example::plan()))] {
            let inventory = Inventory { cluster, ..Inventory::default() };
            assert_eq!(
                SizingInputs::from_option(&inputs.to_option(None), &inventory),
                [inputs.clone()]
            );
        }
    }

    #[test]
    fn a_cluster_without_vms_gets_no_example_and_its_options_follow_the_vms_that_it_gets() {
        let full = Shared::new(example::plan());
        let hosts = Shared::new(Plan { vms: Vec::new(), ..example::plan() });
        let empty = Inventory { owner: Some(hosts), ..Inventory::default() };
        let inputs = parse_query("count=4", &empty);
        assert!(inputs.awaits_vms() && inputs.request(&empty, 0).0.is_none());
        let saved = inputs.to_option(None);
        assert_eq!(SizingInputs::from_option(&saved, &empty), [inputs]);
        let filled = Inventory { owner: Some(full.clone()), cluster: Some(full), ..empty };
        assert_eq!(SizingInputs::from_option(&saved, &filled)[0].source, VmSource::Cluster);
    }

    #[test]
    fn an_option_follows_its_hosts_when_a_cluster_is_removed() {
        let option = |text: &str| ("option".to_owned(), text.to_owned());
        let mut report =
            ["clusters=1;onto=3", "clusters=1;onto=2", "clusters=3;onto=same"].map(option).to_vec();
        headroom_document::plans::remove_from_report(&mut report, 1);
        assert_eq!(report, ["clusters=1;onto=2", "clusters=2;onto=same"].map(option));
    }

    #[test]
    fn present_hosts_keep_their_clock() {
        let inventory =
            Inventory { cluster: Some(Shared::new(example::plan())), ..Inventory::default() };
        for (query, has_clock) in [("clock=3.2", true), ("clock=3.2&onto=same", false)] {
            let numbers = parse_query(query, &inventory).request(&inventory, 0).0.unwrap().numbers;
            assert_eq!(numbers.contains(&(super::NumericInput::Clock, 3200)), has_clock, "{query}");
        }
    }

    #[test]
    fn another_name_of_a_platform_selects_it() {
        assert_eq!(
            super::read_platforms("openshift,openshift-virtualization,xcp-ng"),
            ["openshift", "xcp-ng"]
        );
    }

    #[test]
    fn an_invalid_url_value_is_reported_at_its_input() {
        for (query, input) in [
            ("memory=lots", id::MEMORY),
            ("onto=same", id::HOSTS),
            ("onto=2", id::HOSTS),
            ("onto=file", id::HOSTS),
            ("onto=other", id::HOSTS),
            ("cores=0", id::CORES),
            ("count=0", id::COUNT),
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
            ("coreprice-proxmox-ve=x", id::CORE_PRICE),
            ("vms=cluster", id::SOURCE),
            ("vms=fleet", id::SOURCE),
            ("rows=5:8", "size-1-vcpus"),
        ] {
            let inventory = Inventory::default();
            let (request, errors) = parse_query(query, &inventory).request(&inventory, 0);
            let place = errors.first_id().map(|id| id.trim_end_matches("-1"));
            assert_eq!((request, place), (None, Some(input)), "{query}");
        }
    }
}
