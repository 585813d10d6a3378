//! The options that the web app's sizing saves with a plan.
//!
//! An option is the content of a form. Its values stay as they were typed, so that an invalid one
//! reappears in its field with an error. Files and addresses write it as `vms=cluster;memory=512`.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{Platform, PlatformId, PlatformVersion};

/// An input of the sizing form. Options are written in this order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum SizingInput {
    /// The source of the VMs.
    Vms,
    /// The positions of the selected clusters in a fleet.
    Clusters,
    /// The entered VM sizes.
    Rows,
    /// The same, while the plan has their VMs.
    TypedRows,
    /// The source of the hosts.
    Onto,
    /// The keys of the platforms.
    Platforms,
    /// The memory of a host.
    Memory,
    /// The cores of a host.
    Cores,
    /// The host failures to survive, or `room`, if that differs from the plan's target.
    Failures,
    /// The storage type.
    Storage,
    /// The yearly growth.
    Growth,
    /// The years of growth. Every complete option has this input.
    Years,
    /// The clock speed of a host.
    Clock,
    /// The price of a core on a platform or one of its versions.
    CorePrice(PlatformId, Option<PlatformVersion>),
    /// The same for today's cluster.
    TodayCorePrice,
    /// The number of hosts. Without it, they are counted.
    Count,
    /// The CPU load target.
    CpuTarget,
    /// The drives of a host.
    Drives,
    /// The size of a drive.
    DriveSize,
    /// The names of the VMs to leave out.
    Exclude,
    /// The GPUs of a host.
    Gpus,
    /// Whether several clusters stay separate.
    Grouping,
    /// The link payload of the hosts from a file.
    HostFile,
    /// The price of a host.
    HostPrice,
    /// The years of licenses in the cost.
    LicenseYears,
    /// The limit of a host's memory use.
    MaxUtilization,
    /// The memory utilization target.
    MemoryTarget,
    /// The minimum number of hosts.
    MinHosts,
    /// The user's name for the option.
    Name,
    /// The data protection.
    Protection,
    /// The maximum vCPUs per core.
    Ratio,
    /// The data reduction.
    Reduction,
    /// The memory that a host keeps for itself.
    HostReserve,
    /// The cores that a host keeps for itself.
    ReservedCores,
    /// Whether used or provisioned disk space counts.
    DiskSpace,
    /// The share of the storage that may be used.
    StorageTarget,
    /// The disk space of all VMs.
    TotalDisk,
    /// The CPU load of all VMs.
    TotalLoad,
    /// The memory of all VMs.
    TotalMemory,
    /// The vCPUs of all VMs.
    TotalVcpus,
    /// The number of VMs.
    TotalVms,
}

/// The key of each input but the core prices. Files and shared links contain them.
const KEYS: [(SizingInput, &str); 40] = [
    (SizingInput::Vms, "vms"),
    (SizingInput::Clusters, "clusters"),
    (SizingInput::Rows, "rows"),
    (SizingInput::TypedRows, "typedrows"),
    (SizingInput::Onto, "onto"),
    (SizingInput::Platforms, "platforms"),
    (SizingInput::Memory, "memory"),
    (SizingInput::Cores, "cores"),
    (SizingInput::Failures, "failures"),
    (SizingInput::Storage, "storage"),
    (SizingInput::Growth, "growth"),
    (SizingInput::Years, "years"),
    (SizingInput::Clock, "clock"),
    (SizingInput::TodayCorePrice, "coreprice-today"),
    (SizingInput::Count, "count"),
    (SizingInput::CpuTarget, "cputarget"),
    (SizingInput::Drives, "drives"),
    (SizingInput::DriveSize, "drivesize"),
    (SizingInput::Exclude, "exclude"),
    (SizingInput::Gpus, "gpus"),
    (SizingInput::Grouping, "grouping"),
    (SizingInput::HostFile, "hostfile"),
    (SizingInput::HostPrice, "hostprice"),
    (SizingInput::LicenseYears, "licenseyears"),
    (SizingInput::MaxUtilization, "max"),
    (SizingInput::MemoryTarget, "memorytarget"),
    (SizingInput::MinHosts, "minhosts"),
    (SizingInput::Name, "name"),
    (SizingInput::Protection, "protection"),
    (SizingInput::Ratio, "ratio"),
    (SizingInput::Reduction, "reduction"),
    (SizingInput::HostReserve, "reserve"),
    (SizingInput::ReservedCores, "reservedcores"),
    (SizingInput::DiskSpace, "space"),
    (SizingInput::StorageTarget, "storagetarget"),
    (SizingInput::TotalDisk, "totaldisk"),
    (SizingInput::TotalLoad, "totalload"),
    (SizingInput::TotalMemory, "totalmemory"),
    (SizingInput::TotalVcpus, "totalvcpus"),
    (SizingInput::TotalVms, "totalvms"),
];

/// The start of the key of a core price, which the platform's key completes.
const CORE_PRICE_PREFIX: &str = "coreprice-";

impl SizingInput {
    /// The input with this key.
    pub fn from_key(key: &str) -> Option<SizingInput> {
        let listed = KEYS.iter().find(|(_, own)| *own == key).map(|(input, _)| *input);
        listed.or_else(|| SizingInput::core_price(key.strip_prefix(CORE_PRICE_PREFIX)?))
    }

    /// The core price of the platform or version with this key.
    pub fn core_price(platform: &str) -> Option<SizingInput> {
        Some(SizingInput::CorePrice(
            Platform::from_key(platform)?.id,
            PlatformVersion::from_key(platform),
        ))
    }

    /// Its key in files and addresses.
    pub fn key(self) -> String {
        if let SizingInput::CorePrice(platform, version) = self {
            return [CORE_PRICE_PREFIX, version.map_or(platform.facts().key, PlatformVersion::key)]
                .concat();
        }
        KEYS.iter().find(|(input, _)| *input == self).map_or("", |(_, key)| key).to_owned()
    }
}

/// The inputs of one option, each with its percent-encoded text.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct SizingOption {
    /// In the stored order. New inputs follow the order of [`SizingInput`].
    texts: Vec<(SizingInput, String)>,
}

impl SizingOption {
    /// Reads the form that `Display` writes.
    pub fn parse(text: &str) -> SizingOption {
        SizingOption::from_pairs(text.split(';').filter_map(|pair| pair.split_once('=')))
    }

    /// Reads keys and texts. An unknown or repeated key is ignored.
    pub fn from_pairs<'a>(pairs: impl Iterator<Item = (&'a str, &'a str)>) -> SizingOption {
        let mut option = SizingOption::default();
        for (key, text) in pairs {
            if let Some(input) =
                SizingInput::from_key(key).filter(|input| option.get(*input).is_none())
            {
                option.texts.push((input, text.to_owned()));
            }
        }
        option
    }

    /// The text of an input, if the option has it.
    pub fn get(&self, input: SizingInput) -> Option<&str> {
        self.iter().find(|(own, _)| *own == input).map(|(_, text)| text)
    }

    /// Adds or replaces an input.
    pub fn set(&mut self, input: SizingInput, text: String) {
        self.remove(input);
        let position = self.texts.partition_point(|(own, _)| *own < input);
        self.texts.insert(position, (input, text));
    }

    /// Removes an input.
    pub fn remove(&mut self, input: SizingInput) {
        self.texts.retain(|(own, _)| *own != input);
    }

    /// Its inputs, with their texts.
    pub fn iter(&self) -> impl Iterator<Item = (SizingInput, &str)> {
        self.texts.iter().map(|(input, text)| (*input, text.as_str()))
    }

    /// Whether it has a name, excludes VMs by name, or has the hosts of a file.
    pub fn has_names(&self) -> bool {
        let inputs = [SizingInput::Name, SizingInput::Exclude, SizingInput::HostFile];
        inputs.into_iter().any(|input| self.get(input).is_some())
    }
}

impl fmt::Display for SizingOption {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (position, (input, text)) in self.iter().enumerate() {
            let separator = if position == 0 { "" } else { ";" };
            write!(formatter, "{separator}{}={text}", input.key())?;
        }
        Ok(())
    }
}

/// Messages to web workers use the text form, which takes less code to read.
impl Serialize for SizingOption {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.to_string().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for SizingOption {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<SizingOption, D::Error> {
        String::deserialize(deserializer).map(|text| SizingOption::parse(&text))
    }
}
