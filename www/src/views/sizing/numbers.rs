//! The optional numbers of the sizing calculator: their names, units and ranges.

use headroom::model::bounds::MAX_VMS;
use headroom::settings::value::Kind;
use headroom::units::{Memory, count};

use crate::ask::size::Number;

/// The description of an input.
#[derive(Clone, Copy)]
pub struct Spec {
    pub number: Number,
    /// The name in the address.
    pub param: &'static str,
    pub label: &'static str,
    /// What an empty input means.
    pub placeholder: &'static str,
    kind: Kind,
    /// The least and the most, in the unit of a bare number.
    range: [f64; 2],
}

const PERCENT: [f64; 2] = [1.0, 100.0];
const PRICE: [f64; 2] = [0.0, 4e9];

const fn spec(
    number: Number,
    [param, label, placeholder]: [&'static str; 3],
    kind: Kind,
    range: [f64; 2],
) -> Spec {
    Spec {
        number,
        param,
        label,
        placeholder,
        kind,
        range,
    }
}

/// The price of a core, which each platform has under a name of its own.
pub const CORE_PRICE: Spec = spec(
    Number::CorePrice,
    ["coreprice", "", "None"],
    Kind::Whole,
    PRICE,
);

/// The numbers that apply to all platforms.
#[rustfmt::skip]
pub const SPECS: [Spec; 19] = [
    spec(Number::TotalVms, ["totalvms", "Number of VMs", ""], Kind::Whole, [1.0, MAX_VMS as f64]),
    spec(Number::TotalVcpus, ["totalvcpus", "Total vCPUs", ""], Kind::Whole, [1.0, 1e7]),
    spec(Number::TotalMemory, ["totalmemory", "Total memory", ""], Kind::Memory, [1.0, 1e8]),
    spec(Number::TotalDisk, ["totaldisk", "Total disk space", "Unknown"], Kind::Drive, [0.001, 1e6]),
    spec(Number::TotalLoad, ["totalload", "Total CPU load", "Unknown"], Kind::Clock, [0.1, 1e6]),
    spec(Number::Clock, ["clock", "Clock speed", "Default"], Kind::Clock, [0.1, 100.0]),
    spec(Number::Drives, ["drives", "Drives per host", "Optional"], Kind::Whole, [1.0, 1e3]),
    spec(Number::DriveSize, ["drivesize", "Drive size", "Optional"], Kind::Drive, [0.001, 500.0]),
    spec(Number::Reduction, ["reduction", "Data reduction", "Default"], Kind::Ratio, [1.0, 100.0]),
    spec(Number::StorageTarget, ["storagetarget", "Storage target", "Default"], Kind::Share, PERCENT),
    spec(Number::Ratio, ["ratio", "Maximum vCPUs per core", "Default"], Kind::Ratio, [0.1, 1e3]),
    spec(Number::ReservedCores, ["reservedcores", "Reserved cores", "Default"], Kind::Whole, [0.0, 1e3]),
    spec(Number::CpuTarget, ["cputarget", "CPU load target", "Default"], Kind::Share, PERCENT),
    spec(Number::MemoryTarget, ["memorytarget", "Memory target", "Default"], Kind::Share, PERCENT),
    spec(Number::HostReserve, ["reserve", "Host reserve", "Default"], Kind::Memory, [0.0, 1e4]),
    spec(Number::MaxUtilization, ["max", "Host memory limit", "No limit"], Kind::Share, PERCENT),
    spec(Number::MinHosts, ["minhosts", "Minimum hosts", "Default"], Kind::Whole, [1.0, 1e3]),
    spec(Number::HostPrice, ["hostprice", "Price per host", "None"], Kind::Whole, PRICE),
    spec(Number::LicenseYears, ["licenseyears", "Years of licenses", "1"], Kind::Whole, [1.0, 30.0]),
];

/// The name in the address of a platform's core price.
pub fn core_price_param(platform: &str) -> String {
    format!("{}-{platform}", CORE_PRICE.param)
}

/// The id of the input for a name in the address.
pub fn input_id(param: &str) -> String {
    format!("sizing-{param}")
}

impl Spec {
    /// The unit of a bare number.
    pub fn unit(&self) -> &'static str {
        match self.kind {
            Kind::Memory => "GiB",
            Kind::Drive => "TB",
            Kind::Clock => "GHz",
            Kind::Share => "%",
            _ => "",
        }
    }

    /// Parses a text into the smallest unit of its kind.
    pub fn parse(&self, text: &str) -> Result<u64, String> {
        let amount = |text: &str| {
            let has_unit = text.contains(|letter: char| letter.is_alphabetic() || letter == '%');
            let unit = if has_unit { "" } else { self.unit() };
            self.kind
                .parse(&format!("{text}{unit}"), Memory::from_gib(1))
        };
        let ([least, most], one) = (self.range, amount("1")? as f64);
        let found = amount(text)
            .ok()
            .filter(|found| (least..=most).contains(&(*found as f64 / one)));
        found.ok_or_else(|| {
            let (most, unit) = (count(most as u64), self.unit());
            let least = headroom::units::significant(least);
            match self.kind {
                Kind::Whole => format!("Enter a whole number from {least} to {most}."),
                Kind::Share => format!("Enter a percentage from {least} to {most}."),
                Kind::Ratio => format!("Enter a ratio from {least} to {most}."),
                _ => format!("Enter {least} to {most} {unit}."),
            }
        })
    }
}
