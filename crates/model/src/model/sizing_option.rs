//! The options that the web app's sizing saves with a plan.
//!
//! An option is the content of a form. Its values stay as they were typed, so that an invalid one
//! reappears in its field with an error. Files and addresses write it as `vms=cluster;memory=512`.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{Platform, PlatformId, PlatformVersion};

/// Defines the inputs, each with its key. Files and shared links contain the keys.
macro_rules! inputs {
    ($($(#[$doc:meta])* $input:ident $(($($field:ty),*))? $(= $key:literal)?,)*) => {
        /// An input of the sizing form. Options are written in this order.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub enum SizingInput {
            $($(#[$doc])* $input $(($($field),*))?,)*
        }

        /// The key of each input but the core prices.
        const KEYS: &[(SizingInput, &str)] = &[$($((SizingInput::$input, $key),)?)*];
    };
}

inputs! {
    /// The source of the VMs.
    Vms = "vms",
    /// The positions of the selected clusters in a fleet.
    Clusters = "clusters",
    /// The entered VM sizes.
    Rows = "rows",
    /// The same, while the plan has their VMs.
    TypedRows = "typedrows",
    /// The source of the hosts.
    Onto = "onto",
    /// The keys of the platforms.
    Platforms = "platforms",
    /// The memory of a host.
    Memory = "memory",
    /// The cores of a host.
    Cores = "cores",
    /// The host failures to survive, or `room`, if that differs from the plan's target.
    Failures = "failures",
    /// The storage type.
    Storage = "storage",
    /// The yearly growth.
    Growth = "growth",
    /// The years of growth. Every complete option has this input.
    Years = "years",
    /// The clock speed of a host.
    Clock = "clock",
    /// The price of a core on a platform or one of its versions.
    CorePrice(PlatformId, Option<PlatformVersion>),
    /// The same for today's cluster.
    TodayCorePrice = "coreprice-today",
    /// The number of hosts. Without it, they are counted.
    Count = "count",
    /// The CPU load target.
    CpuTarget = "cputarget",
    /// The drives of a host.
    Drives = "drives",
    /// The size of a drive.
    DriveSize = "drivesize",
    /// The names of the VMs to leave out.
    Exclude = "exclude",
    /// The GPUs of a host.
    Gpus = "gpus",
    /// Whether several clusters stay separate.
    Grouping = "grouping",
    /// The link payload of the hosts from a file.
    HostFile = "hostfile",
    /// The price of a host.
    HostPrice = "hostprice",
    /// The years of licenses in the cost.
    LicenseYears = "licenseyears",
    /// The limit of a host's memory use.
    MaxUtilization = "max",
    /// The memory utilization target.
    MemoryTarget = "memorytarget",
    /// The minimum number of hosts.
    MinHosts = "minhosts",
    /// The user's name for the option.
    Name = "name",
    /// The data protection.
    Protection = "protection",
    /// The maximum vCPUs per core.
    Ratio = "ratio",
    /// The data reduction.
    Reduction = "reduction",
    /// The memory that a host keeps for itself.
    HostReserve = "reserve",
    /// The cores that a host keeps for itself.
    ReservedCores = "reservedcores",
    /// Whether used or provisioned disk space counts.
    DiskSpace = "space",
    /// The share of the storage that may be used.
    StorageTarget = "storagetarget",
    /// The disk space of all VMs.
    TotalDisk = "totaldisk",
    /// The CPU load of all VMs.
    TotalLoad = "totalload",
    /// The memory of all VMs.
    TotalMemory = "totalmemory",
    /// The vCPUs of all VMs.
    TotalVcpus = "totalvcpus",
    /// The number of VMs.
    TotalVms = "totalvms",
}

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
