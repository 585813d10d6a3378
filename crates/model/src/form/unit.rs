//! The units of the inputs, in texts and in JSON.

use crate::edit::typed::parse::cpu_count;
use crate::units::{
    BitRate, ByteRate, CpuRatio, DiskSpace, Megahertz, Memory, Money, Percent, Plausible,
    parse_bit_rate, parse_byte_rate, parse_count, parse_cpu_load, parse_cpu_ratio,
    parse_disk_space, parse_duration, parse_megahertz, parse_memory_within, parse_percent,
};

/// How an amount is written. Sizes are in the smallest unit of its quantity, such as KiB or microseconds.
pub struct Unit {
    /// The unit of a range, and of a number that is typed without one.
    pub symbol: &'static str,
    /// Another unit that such a number could mean. If there is one, the CLI requires a unit.
    pub other_symbol: Option<&'static str>,
    /// The size of the unit in JSON.
    pub json_size: f64,
    /// Whether JSON takes only whole numbers.
    pub is_whole_in_json: bool,
    /// The size of `symbol`.
    pub(super) size: f64,
    /// What a message asks for.
    pub(super) noun: &'static str,
    parser: fn(&str) -> Result<u64, String>,
}

const MIB: f64 = (1 << 10) as f64;
const GIB: f64 = (1 << 20) as f64;

#[rustfmt::skip]
impl Unit {
    /// A whole number.
    pub const COUNT: Unit = Unit::new("a whole number", "", [1.0, 1.0], |text| message(parse_count(text))).whole();
    /// The cores of a host, such as `32`, `32 cores` or `2x16`.
    pub const CORES: Unit = Unit { parser: |text| cpu_count(text.trim_end_matches("cores").trim_end_matches('c')).map(u64::from), ..Unit::COUNT };
    /// A percentage.
    pub const SHARE: Unit = Unit::new("a percentage", "%", [1e2, 1e2], |text| message(parse_percent(text).map(Percent::hundredths)));
    /// vCPUs per core.
    pub const RATIO: Unit = Unit::new("a ratio", "", [1e3, 1e3], |text| message(parse_cpu_ratio(text).map(CpuRatio::thousandths)));
    /// A ratio that is stored as a percentage.
    pub const FACTOR: Unit = Unit::new("a ratio", "", [1e4, 1e4], factor);
    /// A price in any currency.
    pub const PRICE: Unit = Unit::new("a price", "", [1e2, 1e2], |text| message(Money::parse(text).map(Money::cents)));
    /// The memory of a VM, with MiB in JSON.
    pub const VM_MEMORY: Unit = Unit::new("a size", "GiB", [GIB, MIB], |text| memory(text, Plausible::VM_MEMORY)).or("MiB");
    /// A part of a host's memory, with whole MiB in JSON.
    pub const RESERVED_MEMORY: Unit = Unit::VM_MEMORY.whole();
    /// The memory of a host, with whole MiB in JSON.
    pub const HOST_MEMORY: Unit = Unit { parser: |text| memory(text, Plausible::HOST_MEMORY), ..Unit::RESERVED_MEMORY };
    /// The memory of many VMs, with whole MiB in JSON.
    pub const TOTAL_MEMORY: Unit = Unit { parser: |text| memory(text, Plausible::TOTAL_MEMORY), ..Unit::RESERVED_MEMORY };
    /// The disks of a VM, with MiB in JSON.
    pub const DISK: Unit = Unit::new("a size", "GB", [1e9, MIB * MIB], disk_space).or("TB");
    /// A drive or the disks of many VMs, with GB in JSON.
    pub const DRIVE: Unit = Unit::new("a size", "TB", [1e12, 1e9], disk_space).or("GB");
    /// The clock speed of a core, with whole MHz in JSON.
    pub const CLOCK: Unit = Unit::new("a speed", "GHz", [1e3, 1.0], |text| message(parse_megahertz(text).map(Megahertz::mhz))).or("MHz").whole();
    /// The CPU load of many VMs, with whole MHz in JSON.
    pub const CPU_LOAD: Unit = Unit { noun: "a load", parser: |text| message(parse_cpu_load(text).map(Megahertz::mhz)), ..Unit::CLOCK };
    /// The speed of a link.
    pub const LINK_SPEED: Unit = Unit::new("a speed", "Gbit/s", [1e9, 1e9], |text| message(parse_bit_rate(text).map(BitRate::bits_per_second)));
    /// A throughput.
    pub const RATE: Unit = Unit::new("a rate", "MB/s", [1e6, 1e6], |text| message(parse_byte_rate(text).map(ByteRate::bytes_per_second))).or("Mbit/s");
    /// A time.
    pub const SECONDS: Unit = Unit::new("a time", "s", [1e6, 1e6], |text| Ok(parse_duration(text)?.as_micros() as u64)).or("ms");
    /// A time, with milliseconds in JSON.
    pub const MILLISECONDS: Unit = Unit { json_size: 1e3, ..Unit::SECONDS };
}

impl Unit {
    const fn new(
        noun: &'static str,
        symbol: &'static str,
        [size, json_size]: [f64; 2],
        parser: fn(&str) -> Result<u64, String>,
    ) -> Unit {
        Unit { symbol, other_symbol: None, json_size, is_whole_in_json: false, size, noun, parser }
    }

    const fn or(self, other_symbol: &'static str) -> Unit {
        Unit { other_symbol: Some(other_symbol), ..self }
    }

    const fn whole(self) -> Unit {
        Unit { is_whole_in_json: true, ..self }
    }

    /// Parses a text into the smallest unit of the quantity. The error is a message for the user.
    pub fn parse(&self, text: &str) -> Result<u64, String> {
        if self.other_symbol.is_none() || text.contains(|c: char| c.is_alphabetic() || c == '%') {
            (self.parser)(text)
        } else {
            (self.parser)(&format!("{text} {}", self.symbol))
        }
    }
}

fn message(parsed: Result<u64, impl ToString>) -> Result<u64, String> {
    parsed.map_err(|error| error.to_string())
}

fn memory(text: &str, plausible: Plausible) -> Result<u64, String> {
    message(parse_memory_within(text, Memory::ZERO, plausible).map(Memory::kib))
}

fn disk_space(text: &str) -> Result<u64, String> {
    message(parse_disk_space(text, DiskSpace::default()).map(DiskSpace::bytes))
}

fn factor(text: &str) -> Result<u64, String> {
    let ratio = parse_cpu_ratio(text).map_err(|_| "Enter a ratio such as 1.5 or 2:1.")?;
    Ok(ratio.thousandths().saturating_mul(10))
}
