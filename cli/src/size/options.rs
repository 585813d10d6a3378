//! The options of `size` that describe the new cluster.

use std::ops::Range;

use clap::builder::PossibleValuesParser;
use headroom_analysis::sizing::{Grouping, HostDetails, HostModel, Request, Totals};
use headroom_model::model::{PlatformId, Protection, StorageKind};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{
    CpuRatio, DiskSpace, Megahertz, Memory, Money, Percent, Plausible, parse_count,
    parse_cpu_ratio, parse_percent,
};

use crate::answer::Message;
use crate::{platform, quantity};

const HOSTS: &str = "Hosts";
const VMS: &str = "VMs";
const STORAGE: &str = "Storage";
const MARGINS: &str = "Margins";
const PRICES: &str = "Prices";

/// The options that become a [`Request`].
#[derive(clap::Args)]
pub struct Options {
    /// A host model, such as 512GiB,32; repeat it to compare several
    #[arg(long, help_heading = HOSTS, required_unless_present = "onto", value_name = "MEMORY,CORES", value_parser = parse_host, allow_hyphen_values = true)]
    host: Vec<HostModel>,
    /// The clock speed of a core, such as 2.8GHz; once, or for each --host or --onto
    #[arg(long, help_heading = HOSTS, value_name = "SPEED", value_parser = quantity::frequency)]
    clock: Vec<Megahertz>,
    /// A platform, such as proxmox or hyper-v-2025; repeat it to compare several [default: the present platform]
    #[arg(long, help_heading = HOSTS, value_name = "NAME", value_parser = platform::parser(), hide_possible_values = true, required_unless_present_any = ["files", "onto"])]
    platform: Vec<(&'static str, PlatformId)>,
    /// The number of hosts that must be able to fail, as in N+K [default: the plan's target, or 1]
    #[arg(long, help_heading = HOSTS, value_name = "K", value_parser = parse_whole)]
    tolerate: Option<u32>,
    /// Put half of the hosts in each of two rooms, and survive the loss of one room
    #[arg(long, help_heading = HOSTS, conflicts_with = "tolerate")]
    two_rooms: bool,
    /// The GPUs or GPU partitions of a host; once, or for each --host or --onto
    #[arg(long, help_heading = HOSTS, value_name = "N", value_parser = parse_whole)]
    gpus: Vec<u32>,

    /// Keep several clusters separate, with a row for each [default if their datacenters differ]
    #[arg(long, help_heading = VMS, requires = "files")]
    separate: bool,
    /// Merge several clusters into one, even across datacenters
    #[arg(long, help_heading = VMS, conflicts_with = "separate")]
    merge: bool,

    /// The sums over all VMs, such as "120,960GiB,480,12TB"; instead of files or in addition
    #[arg(long, help_heading = VMS, value_name = "VMS,MEMORY,VCPUS[,DISK]", value_parser = parse_totals)]
    totals: Option<Totals>,
    /// The measured CPU load of the VMs in --totals, such as 216GHz
    #[arg(long, help_heading = VMS, value_name = "LOAD", requires = "totals", value_parser = quantity::cpu_load)]
    cpu_load: Option<Megahertz>,
    /// The highest CPU load of all these VMs together, such as 281GHz; it replaces a snapshot
    #[arg(long, help_heading = VMS, value_name = "LOAD", value_parser = quantity::cpu_load)]
    cpu_peak: Option<Megahertz>,
    /// Omit the VMs whose names match, such as 'test-*'; repeat it for several patterns
    #[arg(long, help_heading = VMS, value_name = "PATTERN")]
    exclude: Vec<String>,
    /// The yearly growth in the number of VMs
    #[arg(long, help_heading = VMS, value_name = "PERCENT", requires = "years", value_parser = parse_positive_percent, allow_hyphen_values = true)]
    growth: Option<Percent>,
    /// The years of growth
    #[arg(long, help_heading = VMS, value_name = "N", requires = "growth", value_parser = quantity::count)]
    years: Option<u32>,

    /// The storage type; “hyperconverged” is each platform's own
    #[arg(long, help_heading = STORAGE, value_name = "TYPE", value_parser = PossibleValuesParser::new(Request::storage_keys()))]
    storage: Option<String>,
    /// The data protection
    #[arg(long, help_heading = STORAGE, value_name = "KEY", value_parser = PossibleValuesParser::new(Protection::ALL.iter().map(|one| one.word().key)))]
    protection: Option<String>,
    /// The data drives of a host, such as "8,3.84TB"; once, or for each --host or --onto
    #[arg(long, help_heading = STORAGE, value_name = "COUNT[,SIZE]", value_parser = parse_drives)]
    drives: Vec<(u32, Option<DiskSpace>)>,
    /// The disk space that counts [default: used, where it is known]
    #[arg(long, help_heading = STORAGE, value_name = "BASIS", value_parser = ["used", "provisioned"])]
    disk_space: Option<String>,
    /// The effect of deduplication and compression, such as 1.5 [default: 1]
    #[arg(long, help_heading = STORAGE, value_name = "RATIO", value_parser = parse_reduction)]
    data_reduction: Option<Percent>,

    /// The most memory that the hosts may use on average after the failures [default: 90]
    #[arg(long, help_heading = MARGINS, value_name = "PERCENT", value_parser = parse_positive_percent)]
    memory_target: Option<Percent>,
    /// The most memory that any single host may use after the failures
    #[arg(long, help_heading = MARGINS, value_name = "PERCENT", value_parser = parse_positive_percent, allow_hyphen_values = true)]
    max_utilization: Option<Percent>,
    /// The memory of a host for its hypervisor and storage services [default: as today, or by platform]
    #[arg(long, help_heading = MARGINS, value_name = "MEMORY", value_parser = quantity::memory)]
    host_reserve: Option<Memory>,
    /// The most vCPUs per core after the failures [default: 4]
    #[arg(long, help_heading = MARGINS, value_name = "RATIO", value_parser = parse_cpu_ratio)]
    vcpus_per_core: Option<CpuRatio>,
    /// The cores of a host for its hypervisor and storage services [default: by storage type]
    #[arg(long, help_heading = MARGINS, value_name = "N", value_parser = parse_whole)]
    reserved_cores: Option<u32>,
    /// The most CPU capacity that the measured load may use after the failures [default: 80]
    #[arg(long, help_heading = MARGINS, value_name = "PERCENT", value_parser = parse_positive_percent)]
    cpu_target: Option<Percent>,
    /// How full the storage may be [default: by storage type]
    #[arg(long, help_heading = MARGINS, value_name = "PERCENT", value_parser = parse_positive_percent)]
    storage_target: Option<Percent>,
    /// The fewest hosts in a cluster [default: the vendor's recommendation]
    #[arg(long, help_heading = MARGINS, value_name = "N", value_parser = quantity::count)]
    min_hosts: Option<u32>,

    /// The price of a host; once, or for each --host or --onto
    #[arg(long, help_heading = PRICES, value_name = "PRICE", value_parser = Money::parse)]
    host_price: Vec<Money>,
    /// The yearly price of a licensed core, for all platforms or for one; repeat it for several
    #[arg(long, help_heading = PRICES, value_name = "[PLATFORM=]PRICE", value_parser = parse_core_price)]
    core_price: Vec<(Option<PlatformId>, Money)>,
    /// The years of licenses in the cost [default: 1]
    #[arg(long, help_heading = PRICES, value_name = "N", requires = "core_price", value_parser = quantity::count)]
    license_years: Option<u32>,
}

impl Options {
    /// The first requested platform.
    pub fn platform(&self) -> Option<platform::Selected> {
        self.platform.first().copied()
    }

    /// The number of combinations of host model and platform. Each produces one result.
    pub fn combinations(&self) -> usize {
        self.host.len().max(1) * self.platform.len().max(1)
    }

    /// Whether `--clock` is given once, and not for each option.
    pub fn has_one_clock(&self) -> bool {
        self.clock.len() == 1
    }

    /// The first option that does not apply to given hosts. Prices do if `shows_costs`.
    pub fn only_for_new_hosts(&self, shows_costs: bool) -> Option<&'static str> {
        let options = [
            ("--host", !self.host.is_empty()),
            ("--min-hosts", self.min_hosts.is_some()),
            ("--host-price", !self.host_price.is_empty() && !shows_costs),
            ("--core-price", !self.core_price.is_empty() && !shows_costs),
        ];
        options.into_iter().find_map(|(name, is_given)| is_given.then_some(name))
    }

    /// The first option for storage on the hosts that `--storage external` leaves without effect.
    pub fn only_for_host_storage(&self) -> Option<&'static str> {
        let is_external = self.storage.as_deref() == Some(StorageKind::External.word().key);
        let drives = (!self.drives.is_empty()).then_some("--drives");
        drives.or(self.protection.as_ref().map(|_| "--protection")).filter(|_| is_external)
    }

    /// Whether `--separate` is given.
    pub fn keeps_separate(&self) -> bool {
        self.separate
    }

    /// Builds the sizing request. Fails if a repeated option is ambiguous.
    pub fn request(&self) -> Result<Request, Message> {
        self.request_for(0..self.host.len().max(1), (self.host.len(), "--host"))
    }

    /// The request for one of `count` values of `--onto`.
    pub fn onto_request(&self, index: usize, count: usize) -> Result<Request, Message> {
        self.request_for(index..index + 1, (count, "--onto"))
    }

    /// Whether the VMs are given as totals.
    pub fn has_totals(&self) -> bool {
        self.totals.is_some()
    }

    /// The request with the details of some of the hosts. `hosts` has their number and their option.
    fn request_for(&self, indices: Range<usize>, hosts: (usize, &str)) -> Result<Request, Message> {
        let mut request = Request::default();
        request.hosts.clone_from(&self.host);
        for index in indices {
            let mut details = HostDetails::default();
            let drives = for_host(index, hosts, "--drives", &self.drives)?;
            details.drives = drives.map(|(count, _)| count);
            details.drive_size = drives.and_then(|(_, size)| size);
            details.clock = for_host(index, hosts, "--clock", &self.clock)?;
            details.price = for_host(index, hosts, "--host-price", &self.host_price)?;
            details.gpus = for_host(index, hosts, "--gpus", &self.gpus)?;
            request.host_details.push(details);
        }
        for (key, _) in &self.platform {
            request.add_platform(key);
        }
        (request.tolerate, request.two_rooms) = (self.tolerate, self.two_rooms);
        request.grouping =
            self.separate.then_some(Grouping::Separate).or(self.merge.then_some(Grouping::Merged));
        request.totals = self.totals.map(|mut totals| {
            totals.cpu_load = self.cpu_load;
            totals
        });
        request.exclude.clone_from(&self.exclude);
        request.growth = self.growth.unwrap_or_default();
        request.years = self.years.unwrap_or_default();
        request.set_storage(self.storage.as_deref().unwrap_or_default());
        request.protection = self.protection.as_deref().and_then(Protection::of_key);
        request.count_provisioned = self.disk_space.as_ref().map(|basis| basis == "provisioned");
        request.data_reduction = self.data_reduction;
        request.memory_target = self.memory_target;
        request.max_utilization = self.max_utilization;
        request.host_reserve = self.host_reserve;
        request.vcpus_per_core = self.vcpus_per_core;
        request.reserved_cores = self.reserved_cores;
        request.cpu_peak = self.cpu_peak;
        request.cpu_target = self.cpu_target;
        request.storage_target = self.storage_target;
        request.min_hosts = self.min_hosts;
        request.license_years = self.license_years;
        for &(platform, price) in &self.core_price {
            match platform {
                Some(platform) => request.core_prices.push((platform, price)),
                None if request.core_price.is_none() => request.core_price = Some(price),
                None => {
                    return Err(Message::error(
                        "--core-price has several prices without a platform. Name it, as in proxmox-ve=20.",
                    ));
                }
            }
        }
        Ok(request)
    }
}

/// The value of an option for the hosts at `index`. The option may be given once for all hosts, or
/// once for each. Returns `None` if it is absent.
fn for_host<T: Copy>(
    index: usize,
    (count, hosts_option): (usize, &str),
    name: &str,
    values: &[T],
) -> Result<Option<T>, Message> {
    if values.len() > 1 && values.len() != count {
        return Err(Message::error(format!(
            "{name} is given {} times. Give it once, or once for each {hosts_option}.",
            values.len()
        )));
    }
    Ok(values.get(index).or(values.first()).copied())
}

/// Parses `MEMORY,CORES`.
fn parse_host(text: &str) -> Result<HostModel, String> {
    let parts = text.rsplit_once(',');
    let (memory, cores) = parts.ok_or("Enter the memory and the cores, such as 512GiB,32.")?;
    let cores = cores.trim().trim_end_matches("cores").trim_end_matches('c');
    Ok(HostModel {
        memory: quantity::memory_within(memory, Plausible::HOST_MEMORY)?,
        cores: quantity::count(cores)?,
    })
}

/// Parses `VMS,MEMORY,VCPUS[,DISK]`.
fn parse_totals(text: &str) -> Result<Totals, String> {
    const USAGE: &str = "Enter the VMs, their memory, their vCPUs and optionally their disk space, such as \"120,960GiB,480,12TB\".";
    let parts: Vec<&str> = text.split(',').collect();
    let ([vms, memory, vcpus] | [vms, memory, vcpus, _]) = parts[..] else {
        return Err(USAGE.to_owned());
    };
    let count = |text| quantity::count(text).map_err(|_| USAGE);
    let mut totals = Totals::new(
        count(vms)?,
        count(vcpus)?,
        quantity::memory_within(memory, Plausible::TOTAL_MEMORY)?,
    );
    totals.storage = parts.get(3).map(|disk| quantity::disk_space(disk)).transpose()?;
    Ok(totals)
}

/// Parses `COUNT[,SIZE]`.
fn parse_drives(text: &str) -> Result<(u32, Option<DiskSpace>), String> {
    let (count, size) =
        text.split_once([',', 'x', '×']).map_or((text, None), |(count, size)| (count, Some(size)));
    let count = quantity::count(count)
        .map_err(|_| "Enter the number of drives and their size, such as \"8,3.84TB\".")?;
    Ok((count, size.map(quantity::disk_space).transpose()?))
}

/// Parses a whole number, which may be zero.
fn parse_whole(text: &str) -> Result<u32, &'static str> {
    let number = parse_count(text).ok().and_then(|number| number.try_into().ok());
    number.ok_or("Enter a whole number from 0 to 4,294,967,295.")
}

/// Parses a data reduction ratio, such as `1.5` or `2:1`.
fn parse_reduction(text: &str) -> Result<Percent, &'static str> {
    let ratio = parse_cpu_ratio(text).map_err(|_| "Enter a ratio such as 1.5 or 2:1.")?;
    Ok(Percent::from_ratio(ratio.thousandths(), 1000))
}

/// Parses a percentage greater than zero.
fn parse_positive_percent(text: &str) -> Result<Percent, &'static str> {
    let share = parse_percent(text).ok().filter(|share| *share > Percent::default());
    share.ok_or("Enter a percentage greater than zero, such as 20.")
}

/// Parses `[PLATFORM=]PRICE`.
fn parse_core_price(text: &str) -> Result<(Option<PlatformId>, Money), String> {
    Ok(match text.split_once('=') {
        Some((key, price)) => (Some(platform::parse(key)?.1), Money::parse(price)?),
        None => (None, Money::parse(text)?),
    })
}
