//! The input of an estimate, its validation, and its conversion to a plan.

use std::time::Duration;

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::bounds::MAX_VM_MEMORY;
use headroom_model::model::platform::PlatformVersion;
use headroom_model::model::{HostGroup, Plan, Platform, PlatformId, VmGroup, WorkloadProfile};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::{BitRate, ByteRate, DiskSpace, Memory};

/// The cluster size, on which some failure detection timers depend.
const HOSTS: u32 = 3;
const MAX_LINK_SPEED: BitRate = BitRate::from_gigabits(3_200);
const MAX_CONNECTIONS: u32 = 255;
const MAX_DISK: DiskSpace = DiskSpace::from_gigabytes(10_000_000);
const MAX_RATE: ByteRate = ByteRate::from_megabytes(1_000_000);
const MAX_SETUP: Duration = Duration::from_secs(3_600);
const MAX_DOWNTIME_LIMIT: Duration = Duration::from_secs(86_400);
/// A throughput above this share of the link speed was limited by the link.
const SATURATION_THRESHOLD: f64 = 0.85;

/// One VM, its migration network, and optional limits. `None` selects the default.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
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

impl EstimateRequest {
    /// A VM with this memory, and defaults for everything else.
    pub fn new(memory: Memory) -> EstimateRequest {
        EstimateRequest {
            memory,
            platform: None,
            workload: None,
            link_speed: None,
            links: None,
            streams: None,
            memory_in_use: None,
            dirty_rate: None,
            disk: None,
            disk_write_rate: None,
            replicated: false,
            downtime_limit: None,
            max_downtime: None,
            max_duration: None,
            platform_version: None,
            throughput: None,
            working_set: None,
            setup: None,
            storage: None,
            transport: None,
        }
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
        Err(invalid(
            format!("The transport “{}” is not available for {}.", transport.key(), platform.name),
            &action,
        ))
    }

    /// Checks the values without estimating.
    ///
    /// # Errors
    ///
    /// Fails with `E1090` if a value is zero, too large, or contradicts another.
    pub fn validate(&self) -> Result<(), Problem> {
        check("memory", Some(self.memory), MAX_VM_MEMORY)?;
        if let Some(in_use) = self.memory_in_use.filter(|in_use| *in_use > self.memory) {
            let cause =
                format!("The memory in use ({in_use}) exceeds the VM's memory ({}).", self.memory);
            return Err(invalid(cause, "Correct one of the two."));
        }
        check("memory in use", self.memory_in_use, self.memory)?;
        self.check_transport()?;
        check("link speed", self.link_speed, MAX_LINK_SPEED)?;
        check("number of links", self.links, MAX_CONNECTIONS)?;
        check("number of streams", self.streams, MAX_CONNECTIONS)?;
        check_positive("throughput", self.throughput)?;
        if let Some(rate) = self.throughput.filter(|rate| *rate > self.line_rate()) {
            let cause =
                format!("The throughput ({rate}) exceeds the link speed ({}).", self.line_rate());
            return Err(invalid(
                cause,
                "Correct it, or enter the speed and number of the links and connections.",
            ));
        }
        check("working set", self.working_set, self.memory_in_use.unwrap_or(self.memory))?;
        check(
            "setup time in milliseconds",
            self.setup.map(|time| time.as_millis()),
            MAX_SETUP.as_millis(),
        )?;
        check("storage throughput", self.storage, MAX_RATE)?;
        check("dirty rate", self.dirty_rate, MAX_RATE)?;
        check("disk size", self.disk, MAX_DISK)?;
        check("disk write rate", self.disk_write_rate, MAX_RATE)?;
        let milliseconds = self.downtime_limit.map(|limit| limit.as_millis());
        let limit = MAX_DOWNTIME_LIMIT.as_millis();
        check("downtime limit in milliseconds", milliseconds, limit)?;
        check_positive("maximum downtime", self.max_downtime)?;
        check_positive("maximum duration", self.max_duration)?;
        if self.disk.is_none() && (self.replicated || self.disk_write_rate.is_some()) {
            let cause = "Replication and a disk write rate apply only to local disks.";
            return Err(invalid(cause.to_owned(), "Enter the disk size."));
        }
        Ok(())
    }
}

/// Checks that a specified value is positive and at most `max`.
fn check<T>(name: &str, value: Option<T>, max: T) -> Result<(), Problem>
where
    T: Copy + Default + PartialOrd + std::fmt::Display,
{
    check_positive(name, value)?;
    if value.is_some_and(|value| value > max) {
        let cause = format!("The {name} exceeds {max}.");
        return Err(invalid(cause, "Check the value and its unit."));
    }
    Ok(())
}

fn check_positive<T: Default + PartialEq>(name: &str, value: Option<T>) -> Result<(), Problem> {
    if value == Some(T::default()) {
        let cause = format!("The {name} must be greater than zero.");
        return Err(invalid(cause, "Check the value and its unit."));
    }
    Ok(())
}

fn invalid(cause: String, action: &str) -> Problem {
    Problem::error(code::INVALID_ESTIMATE_REQUEST, Place::Plan, cause, action)
}
