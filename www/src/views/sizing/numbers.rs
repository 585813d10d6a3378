//! The optional numbers of the sizing calculator: their names, units and ranges.

use headroom_model::model::SizingInput;
use headroom_model::model::bounds::MAX_VMS;
use headroom_model::settings::value::Kind;
use headroom_model::units::{
    Megahertz, Memory, Money, Plausible, TwoReadings, count, parse_cpu_load, parse_memory_within,
};

use crate::requests::size::NumericInput;

/// The definition of a numeric input.
#[derive(Clone, Copy)]
pub struct NumberSpec {
    pub number: NumericInput,
    /// Where an option stores its text.
    pub input: SizingInput,
    pub label: &'static str,
    /// The text shown while the input is empty. An input without a placeholder is required.
    pub placeholder: &'static str,
    kind: Kind,
    /// The inclusive minimum and maximum, in [`Self::unit`].
    range: [f64; 2],
}

const PERCENT_RANGE: [f64; 2] = [1.0, 100.0];
const PRICE_RANGE: [f64; 2] = [0.0, 4e9];

const fn spec(
    number: NumericInput,
    input: SizingInput,
    [label, placeholder]: [&'static str; 2],
    kind: Kind,
    range: [f64; 2],
) -> NumberSpec {
    NumberSpec { number, input, label, placeholder, kind, range }
}

/// The price per core. Each platform also has an input of its own.
pub const CORE_PRICE: NumberSpec = spec(
    NumericInput::CorePrice,
    SizingInput::TodayCorePrice,
    ["", "None"],
    Kind::Whole,
    PRICE_RANGE,
);

/// The numbers that apply to all platforms.
#[rustfmt::skip]
pub const SPECS: [NumberSpec; 20] = [
    spec(NumericInput::TotalVms, SizingInput::TotalVms, ["Number of VMs", ""], Kind::Whole, [1.0, MAX_VMS as f64]),
    spec(NumericInput::TotalVcpus, SizingInput::TotalVcpus, ["Total vCPUs", ""], Kind::Whole, [1.0, 1e7]),
    spec(NumericInput::TotalMemory, SizingInput::TotalMemory, ["Total memory", ""], Kind::Memory, [1.0, 1e8]),
    spec(NumericInput::TotalDisk, SizingInput::TotalDisk, ["Total disk space", "Unknown"], Kind::Drive, [0.001, 1e6]),
    spec(NumericInput::TotalLoad, SizingInput::TotalLoad, ["Total CPU load", "Unknown"], Kind::Clock, [0.1, 1e6]),
    spec(NumericInput::Clock, SizingInput::Clock, ["Clock speed", "Default"], Kind::Clock, [0.1, 100.0]),
    spec(NumericInput::Drives, SizingInput::Drives, ["Drives per host", "Optional"], Kind::Whole, [1.0, 1e3]),
    spec(NumericInput::DriveSize, SizingInput::DriveSize, ["Drive size", "Optional"], Kind::Drive, [0.001, 500.0]),
    spec(NumericInput::Gpus, SizingInput::Gpus, ["GPUs per host", "None"], Kind::Whole, [0.0, 1024.0]),
    spec(NumericInput::Reduction, SizingInput::Reduction, ["Data reduction", "Default"], Kind::Ratio, [1.0, 100.0]),
    spec(NumericInput::StorageTarget, SizingInput::StorageTarget, ["Storage target", "Default"], Kind::Share, PERCENT_RANGE),
    spec(NumericInput::Ratio, SizingInput::Ratio, ["Maximum vCPUs per core", "Default"], Kind::Ratio, [0.1, 1e3]),
    spec(NumericInput::ReservedCores, SizingInput::ReservedCores, ["Reserved cores", "Default"], Kind::Whole, [0.0, 1e3]),
    spec(NumericInput::CpuTarget, SizingInput::CpuTarget, ["CPU load target", "Default"], Kind::Share, PERCENT_RANGE),
    spec(NumericInput::MemoryTarget, SizingInput::MemoryTarget, ["Memory target", "Default"], Kind::Share, PERCENT_RANGE),
    spec(NumericInput::HostReserve, SizingInput::HostReserve, ["Host reserve", "Default"], Kind::Memory, [0.0, 1e4]),
    spec(NumericInput::MaxUtilization, SizingInput::MaxUtilization, ["Host memory limit", "No limit"], Kind::Share, PERCENT_RANGE),
    spec(NumericInput::MinHosts, SizingInput::MinHosts, ["Minimum hosts", "Default"], Kind::Whole, [1.0, 1e3]),
    spec(NumericInput::HostPrice, SizingInput::HostPrice, ["Price per host", "None"], Kind::Whole, PRICE_RANGE),
    spec(NumericInput::LicenseYears, SizingInput::LicenseYears, ["Years of licenses", "1"], Kind::Whole, [1.0, 30.0]),
];

/// The element id of an input.
pub fn input_id(input: SizingInput) -> String {
    format!("sizing-{}", input.key())
}

impl NumberSpec {
    /// The unit that applies if the user types none.
    pub fn unit(&self) -> &'static str {
        match self.kind {
            Kind::Memory => "GiB",
            Kind::Drive => "TB",
            Kind::Clock => "GHz",
            Kind::Share => "%",
            _ => "",
        }
    }

    /// Parses a text into the smallest unit of its kind, and checks its range.
    pub fn parse(&self, text: &str) -> Result<u64, String> {
        if matches!(self.number, NumericInput::HostPrice | NumericInput::CorePrice) {
            return Ok(Money::parse(text)?.cents());
        }
        let parse_amount = |text: &str| {
            let has_unit = text.contains(|letter: char| letter.is_alphabetic() || letter == '%');
            let unit = if has_unit { "" } else { self.unit() };
            let (text, gib) = (format!("{text}{unit}"), Memory::from_gib(1));
            let total = match self.number {
                NumericInput::TotalMemory => {
                    parse_memory_within(&text, gib, Plausible::TOTAL_MEMORY).map(Memory::kib)
                }
                NumericInput::TotalLoad => parse_cpu_load(&text).map(Megahertz::mhz),
                _ => return self.kind.parse(&text, gib),
            };
            total.map_err(|error| error.to_string())
        };
        if TwoReadings::of(text).is_some() {
            parse_amount(text)?;
        }
        let ([min, max], unit_size) = (self.range, parse_amount("1")? as f64);
        let value = parse_amount(text)
            .ok()
            .filter(|value| (min..=max).contains(&(*value as f64 / unit_size)));
        value.ok_or_else(|| {
            let (max, unit) = (count(max as u64), self.unit());
            let min = headroom_model::units::significant(min);
            match self.kind {
                Kind::Whole => format!("Enter a whole number from {min} to {max}."),
                Kind::Share => format!("Enter a percentage from {min} to {max}."),
                Kind::Ratio => format!("Enter a ratio from {min} to {max}."),
                _ => format!("Enter {min} to {max} {unit}."),
            }
        })
    }
}
