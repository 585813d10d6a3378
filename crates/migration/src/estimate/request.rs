//! The input of an estimate, its validation, and its conversion to a plan.

use std::time::Duration;

use headroom_model::amount;
use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::form::{ABOVE_ZERO, Form, Input, Kind, NO_LIMIT, Unit};
use headroom_model::model::bounds::MAX_VM_MEMORY;
use headroom_model::model::platform::PlatformVersion;
use headroom_model::model::{HostGroup, Plan, Platform, PlatformId, VmGroup, WorkloadProfile};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::choices::Choice;
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::{BitRate, ByteRate, DiskSpace, Memory, Percent, parse_links, seconds};

/// The cluster size, on which some failure detection timers depend.
const HOSTS: u32 = 3;
const MAX_VM_GIB: f64 = (MAX_VM_MEMORY.kib() >> 20) as f64;
/// A throughput above this share of the link speed was limited by the link.
const SATURATION_THRESHOLD: f64 = 0.85;

/// One VM, its migration network, and optional limits. `None` selects the default.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct EstimateRequest {
    /// The VM's memory.
    pub memory: Memory,
    /// The platform. The default is [`PlatformId::ASSUMED`].
    pub platform: Option<PlatformId>,
    /// The workload. Without one, an idle, a typical and a busy guest are compared.
    pub workload: Option<WorkloadProfile>,
    /// The speed of one link.
    pub link_speed: Option<BitRate>,
    /// The number of links.
    pub links: Option<u32>,
    /// The parallel connections of one migration.
    pub streams: Option<u32>,
    /// The memory in use.
    pub memory_in_use: Option<Memory>,
    /// The rate at which the guest changes memory.
    pub dirty_rate: Option<ByteRate>,
    /// The data on local disks. The default is shared storage.
    pub disk: Option<DiskSpace>,
    /// The rate at which the guest writes to its local disks.
    pub disk_write_rate: Option<ByteRate>,
    /// Whether the target has a replica of the local disks.
    pub replicated: bool,
    /// The hypervisor's downtime limit.
    pub downtime_limit: Option<Duration>,
    /// The downtime for which to find a link speed.
    pub max_downtime: Option<Duration>,
    /// The total time for which to find a link speed.
    pub max_duration: Option<Duration>,
    /// A version of the platform. It takes precedence over `platform`.
    pub platform_version: Option<PlatformVersion>,
    /// The measured network throughput of one migration, over all its connections.
    pub throughput: Option<ByteRate>,
    /// The memory that the guest rewrites continually.
    pub working_set: Option<Memory>,
    /// The time that a migration takes in addition to its copy.
    pub setup: Option<Duration>,
    /// The rate at which a host reads and writes the storage.
    pub storage: Option<ByteRate>,
    /// The transport, among those that the platform offers.
    pub transport: Option<TransportOption>,
}

#[rustfmt::skip]
impl Form for EstimateRequest {
    type Key = &'static str;
    const CODE: u16 = code::INVALID_ESTIMATE_REQUEST;
    const INPUTS: &'static [Input<Self>] = &[
        Input::new(Some("platform"), "platform", "platform", "Platform", Kind::Platform(Self::set_platform_key))
            .about("The key of a platform or of one of its versions, or of a cluster manager such as `kubevirt` or `ovirt`. The default is `hyper-v-2022`."),
        Input::new(Some("memory"), "memory", "memoryMib", "VM memory", amount!(memory, VM_MEMORY, ABOVE_ZERO..=MAX_VM_GIB))
            .about("The VM's memory.").required(),
        Input::new(Some("in-use"), "in-use", "memoryInUseMib", "Memory in use", amount!(memory_in_use, VM_MEMORY, ABOVE_ZERO..=MAX_VM_GIB))
            .about("The memory in use.").parser(Self::parse_in_use),
        Input::new(Some("link"), "link-speed", "linkGigabitsPerSecond", "Migration link", amount!(link_speed, LINK_SPEED, ABOVE_ZERO..=3_200.0))
            .about("The speed of one link. The default is 10.").parser(Self::parse_link_speed),
        Input::new(Some("links"), "links", "links", "Number of links", amount!(links, COUNT, 1.0..=255.0))
            .about("The number of links."),
        Input::new(Some("streams"), "streams", "streams", "Connections", amount!(streams, COUNT, 1.0..=255.0))
            .about("The parallel connections of one migration."),
        Input::new(Some("workload"), "workload", "workload", "Workload", Kind::Keyword(WorkloadProfile::keys, Self::set_workload))
            .about("Without a workload, an idle, a typical and a busy guest are compared."),
        Input::new(Some("transport"), "transport", "transport", "Transport", Kind::Keyword(|| TransportOption::ALL.map(TransportOption::key).into(), Self::set_transport))
            .about("The transport, among those that the platform offers."),
        Input::new(Some("dirty-rate"), "dirty-rate", "dirtyRateMegabytesPerSecond", "Dirty rate", amount!(dirty_rate, RATE, ABOVE_ZERO..=1e6))
            .about("The rate at which the guest changes memory."),
        Input::new(Some("working-set"), "working-set", "workingSetMib", "Working set", amount!(working_set, VM_MEMORY, ABOVE_ZERO..=MAX_VM_GIB))
            .about("The memory that the guest rewrites continually."),
        Input::new(Some("throughput"), "throughput", "throughputMegabytesPerSecond", "Network throughput", amount!(throughput, RATE, ABOVE_ZERO..=NO_LIMIT))
            .about("The measured network throughput of one migration."),
        Input::new(Some("setup"), "setup", "setupMilliseconds", "Setup time", amount!(setup, MILLISECONDS, 0.001..=3_600.0, micros, from_micros))
            .about("The time that a migration takes in addition to its copy."),
        Input::new(Some("storage"), "storage-throughput", "storageMegabytesPerSecond", "Storage throughput", amount!(storage, RATE, ABOVE_ZERO..=1e6))
            .about("The rate at which a host reads and writes the storage."),
        Input::new(Some("disk"), "disk", "diskMib", "Local disks", amount!(disk, DISK, ABOVE_ZERO..=1e7))
            .about("The data on local disks. The default is shared storage."),
        Input::new(None, "disk-write-rate", "diskWriteMegabytesPerSecond", "Disk write rate", amount!(disk_write_rate, RATE, ABOVE_ZERO..=1e6))
            .about("The rate at which the guest writes to its local disks."),
        Input::new(None, "replicated", "replicated", "Replicated", Kind::Switch(|request: &mut Self| request.replicated = true))
            .about("Whether the target has a replica of the local disks."),
        Input::new(None, "downtime-limit", "downtimeLimitMilliseconds", "Downtime limit", amount!(downtime_limit, MILLISECONDS, 0.001..=86_400.0, micros, from_micros))
            .about("The hypervisor's downtime limit."),
        Input::new(None, "max-downtime", "maxDowntimeSeconds", "Maximum downtime", amount!(max_downtime, SECONDS, ABOVE_ZERO..=NO_LIMIT, micros, from_micros))
            .about("The downtime for which to find a link speed."),
        Input::new(None, "max-duration", "maxDurationSeconds", "Maximum duration", amount!(max_duration, SECONDS, ABOVE_ZERO..=NO_LIMIT, micros, from_micros))
            .about("The total time for which to find a link speed."),
    ];
}

fn micros(time: Duration) -> u64 {
    time.as_micros().try_into().unwrap_or(u64::MAX)
}

fn from_micros(micros: u64) -> Duration {
    seconds(micros as f64 / 1e6)
}

impl EstimateRequest {
    /// A VM with this memory, and defaults for everything else.
    pub fn new(memory: Memory) -> EstimateRequest {
        EstimateRequest { memory, ..EstimateRequest::default() }
    }

    fn set_workload(&mut self, key: &str) -> bool {
        self.workload = WorkloadProfile::of_key(key);
        self.workload.is_some()
    }

    fn set_transport(&mut self, key: &str) -> bool {
        self.transport = TransportOption::from_key(key);
        self.transport.is_some()
    }

    /// Reads an amount of memory, or a percentage of the VM's.
    fn parse_in_use(&mut self, text: &str) -> Result<u64, String> {
        if !text.contains('%') {
            return Unit::VM_MEMORY.parse(text);
        }
        Ok(self.memory.share(Percent::from_hundredths(Unit::SHARE.parse(text)?)).kib())
    }

    /// Reads the speed of a link. A text such as `2x25G` also sets the number of links.
    fn parse_link_speed(&mut self, text: &str) -> Result<u64, String> {
        let (count, speed) = parse_links(text).map_err(|error| error.to_string())?;
        self.links = count.or(self.links);
        Ok(speed.bits_per_second())
    }

    /// Selects a platform or one of its versions by its key. Returns false if the key is unknown.
    pub fn set_platform_key(&mut self, key: &str) -> bool {
        self.platform_version = PlatformVersion::from_key(key);
        self.platform = Platform::from_key(key).map(|facts| facts.id);
        self.platform.is_some()
    }

    /// This request with another link speed. A measured throughput that saturated the original
    /// links does not limit faster ones.
    pub fn with_link_speed(&self, speed: BitRate) -> EstimateRequest {
        let mut changed = EstimateRequest { link_speed: Some(speed), ..*self };
        if let Some(rate) = self.throughput {
            let (old_line_rate, new_line_rate) = (self.line_rate(), changed.line_rate());
            let was_saturated = rate.bytes_per_second() as f64
                >= SATURATION_THRESHOLD * old_line_rate.bytes_per_second() as f64;
            changed.throughput =
                (!was_saturated || new_line_rate <= old_line_rate).then(|| rate.min(new_line_rate));
        }
        changed
    }

    pub(super) fn with_transport(&self, option: TransportOption) -> EstimateRequest {
        let streams = self.streams.filter(|_| option != TransportOption::Parallel);
        EstimateRequest { transport: Some(option), streams, ..*self }
    }

    /// The speed of the links that one migration uses.
    fn line_rate(&self) -> ByteRate {
        let network = EffectiveNetwork::from_plan(&self.plan());
        let links = network.links.value.min(network.streams.value);
        ByteRate::from_bytes_per_second(
            (network.link_speed.value.bits_per_second() / 8).saturating_mul(links.into()),
        )
    }

    /// The VM with this workload.
    pub(super) fn vm(&self, workload: WorkloadProfile) -> VmGroup {
        let mut vm = VmGroup::new("vm", self.memory, 1);
        vm.memory_in_use = self.memory_in_use;
        vm.workload.profile = workload;
        vm.workload.dirty_rate = self.dirty_rate;
        vm.workload.working_set = self.working_set;
        vm.local_disks = self.disk.is_some();
        vm.disk = self.disk;
        vm.disk_write_rate = self.disk_write_rate;
        if self.replicated {
            vm.copies_on = vec!["target".to_owned()];
        }
        vm
    }

    /// A plan with the platform, the network and three hosts, but without VMs.
    pub fn plan(&self) -> Plan {
        let mut plan = Plan::empty("", self.platform.unwrap_or(PlatformId::ASSUMED));
        plan.hosts
            .push(HostGroup { count: HOSTS, ..HostGroup::new("host1", self.memory.times(2), 16) });
        self.applied_to(plan)
    }

    /// The plan with the network and storage settings that this request specifies.
    pub fn applied_to(&self, mut plan: Plan) -> Plan {
        let network = &mut plan.network;
        network.link_speed = self.link_speed.or(network.link_speed);
        network.links = self.links.or(network.links);
        network.downtime_limit = self.downtime_limit.or(network.downtime_limit);
        network.setup = self.setup.or(network.setup);
        if self.storage.is_some() {
            (plan.storage.read, plan.storage.write) = (self.storage, self.storage);
        }
        if let Some(version) = self.platform_version {
            plan.set_platform_key(version.key());
        }
        if let Some(transport) = self.transport {
            transport.apply_to(&mut plan);
        }
        plan.network.streams = self.streams.or(plan.network.streams);
        if let Some(rate) = self.throughput {
            // The number of connections depends on whether they have an entered limit.
            plan.network.stream_limit = Some(BitRate::default());
            let network = EffectiveNetwork::from_plan(&plan);
            let bits =
                rate.bytes_per_second().saturating_mul(8) / u64::from(network.streams.value.max(1));
            plan.network.stream_limit = Some(BitRate::from_bits_per_second(bits));
            // A measurement overrides the default cap and compression speed that it exceeds.
            plan.network.bandwidth_cap =
                network.bandwidth_cap.value.filter(|cap| *cap < rate).map(|_| rate);
            let ratio = network.compression_ratio.value.factor();
            let needed_speed = ByteRate::from_bytes_per_second((bits as f64 / 8.0 * ratio) as u64);
            plan.network.compression_speed = (ratio > 1.0
                && needed_speed > network.compression_speed.value)
                .then_some(needed_speed);
        }
        plan
    }

    fn check_transport(&self) -> Result<(), Problem> {
        let Some(transport) = self.transport else {
            return Ok(());
        };
        let platform = self.plan().platform_facts();
        let offered = TransportOption::offered(platform.id);
        if offered.contains(&transport) || offered.is_empty() && transport == TransportOption::Tcp {
            return Ok(());
        }
        let keys: Vec<&str> = offered.iter().map(|option| option.key()).collect();
        let action = if keys.is_empty() {
            "Leave the transport out.".to_owned()
        } else {
            format!("Use one of: {}.", keys.join(", "))
        };
        Err(Self::problem(
            format!("The transport “{}” is not available for {}.", transport.key(), platform.name),
            &action,
        ))
    }

    /// Checks the values without estimating.
    ///
    /// # Errors
    ///
    /// Fails with `E1090` if a value is out of range, or contradicts another.
    pub fn validate(&self) -> Result<(), Problem> {
        self.check_ranges()?;
        self.check_transport()?;
        let in_use = self.memory_in_use.unwrap_or(self.memory);
        let (cause, action) = if in_use > self.memory {
            let cause =
                format!("The memory in use ({in_use}) exceeds the VM's memory ({}).", self.memory);
            (cause, "Correct one of the two.")
        } else if let Some(rate) = self.throughput.filter(|rate| *rate > self.line_rate()) {
            let cause =
                format!("The throughput ({rate}) exceeds the link speed ({}).", self.line_rate());
            (cause, "Correct it, or enter the speed and number of the links and connections.")
        } else if self.working_set > Some(in_use) {
            (format!("The working set exceeds {in_use}."), "Check the value and its unit.")
        } else if self.disk.is_none() && (self.replicated || self.disk_write_rate.is_some()) {
            let cause = "Replication and a disk write rate apply only to local disks.";
            (cause.to_owned(), "Enter the disk size.")
        } else {
            return Ok(());
        };
        Err(Self::problem(cause, action))
    }
}
