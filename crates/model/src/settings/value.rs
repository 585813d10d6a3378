//! Dynamically typed setting values, with their parsing and formatting.
//!
//! The model has a type for each quantity and choice. Code that iterates over all settings (forms, plan files,
//! reports and worker messages) uses a [`Value`] and its [`Kind`] instead.

use std::time::Duration;

use super::Setting;
use crate::model::{Disk, Ports};
use crate::units::{
    BitRate, ByteRate, CpuRatio, DiskSpace, Megahertz, Memory, Percent, QuantityError,
    parse_bit_rate, parse_byte_rate, parse_count, parse_cpu_ratio, parse_disk_space,
    parse_megahertz, parse_memory, parse_percent,
};

/// A value of a setting, whatever its type in the model.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Value<'a> {
    /// The explicit absence of a value, such as no limit. Each field has its own label for it.
    None,
    /// An amount in the smallest unit of its kind, or the index of an option.
    Number(u64),
    /// A text.
    Text(&'a str),
    /// Names in order.
    Names(&'a [String]),
    /// Disks in order.
    Disks(&'a [Disk]),
    /// Network ports in order.
    Ports(&'a [Ports]),
}

/// The type and unit of a [`Value`].
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Kind {
    /// An unsigned 32-bit integer.
    Whole,
    /// 1 for yes, 0 for no.
    YesNo,
    /// Memory in KiB.
    Memory,
    /// A share in hundredths of a percent.
    Share,
    /// vCPUs for each core, in thousandths.
    Ratio,
    /// A clock or a CPU amount in MHz.
    Clock,
    /// A network speed in bits per second.
    BitRate,
    /// A throughput in bytes per second.
    ByteRate,
    /// Disk space in bytes, and in MiB in plan files.
    Disk,
    /// Drive capacity in bytes, and in GB in plan files.
    Drive,
    /// A time in milliseconds.
    Time,
    /// The index of one of these options.
    Choice(&'static [ChoiceOption]),
    /// A text.
    Text,
    /// Names, none of them empty.
    Names,
    /// One name per group member, by position. An empty name means unknown.
    Places,
    /// Disks with the pools that they are in.
    Disks,
    /// Network ports with their roles.
    Ports,
}

/// An option of a choice.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ChoiceOption {
    /// Its key in documents, reports and forms.
    pub key: &'static str,
    /// Its label in forms.
    pub label: &'static str,
    /// Its name in a sentence.
    pub phrase: &'static str,
    /// The plan file version that introduced it.
    pub since: u32,
}

/// The options of a Boolean setting.
pub const NO_YES: &[ChoiceOption] = &[
    ChoiceOption { key: "no", label: "No", phrase: "no", since: 1 },
    ChoiceOption { key: "yes", label: "Yes", phrase: "yes", since: 1 },
];

impl Kind {
    /// The options of a choice or Boolean setting. Empty for all other kinds.
    pub const fn options(self) -> &'static [ChoiceOption] {
        match self {
            Kind::Choice(options) => options,
            Kind::YesNo => NO_YES,
            _ => &[],
        }
    }

    /// Returns the option at `index`, or a blank option if it is out of range.
    pub fn option(self, index: u64) -> ChoiceOption {
        let option = usize::try_from(index).ok().and_then(|index| self.options().get(index));
        option.copied().unwrap_or(ChoiceOption { key: "", label: "", phrase: "", since: 1 })
    }

    /// The number of internal units per plan file unit, such as 1024 KiB per MiB.
    pub fn scale(self) -> u64 {
        match self {
            Kind::Memory => 1024,
            Kind::Share => 100,
            Kind::Ratio => 1000,
            Kind::BitRate => 1_000_000_000,
            Kind::ByteRate => 1_000_000,
            Kind::Disk => 1 << 20,
            Kind::Drive => 1_000_000_000,
            _ => 1,
        }
    }

    /// Formats an amount with its unit, or an option as its key, so that [`Kind::parse`] restores
    /// it exactly.
    pub fn exact(self, amount: u64) -> String {
        match self {
            Kind::Memory => Memory::from_kib(amount).exact(),
            Kind::Share => Percent::from_hundredths(amount).exact(),
            Kind::Ratio => CpuRatio::from_thousandths(amount).exact(),
            Kind::Clock => Megahertz::new(amount).exact(),
            Kind::BitRate => BitRate::from_bits_per_second(amount).exact(),
            Kind::ByteRate => ByteRate::from_bytes_per_second(amount).exact(),
            Kind::Disk | Kind::Drive => DiskSpace::from_bytes(amount).exact(),
            Kind::Choice(_) | Kind::YesNo => self.option(amount).key.to_owned(),
            _ => amount.to_string(),
        }
    }

    /// Parses an amount, or the key of an option. Memory without a unit is in `default_unit`.
    pub fn parse(self, text: &str, default_unit: Memory) -> Result<u64, String> {
        let amount: Result<u64, QuantityError> = match self {
            Kind::Memory => parse_memory(text, default_unit).map(Memory::kib),
            Kind::Share => parse_percent(text).map(Percent::hundredths),
            Kind::Ratio => parse_cpu_ratio(text).map(CpuRatio::thousandths),
            Kind::Clock => parse_megahertz(text).map(Megahertz::mhz),
            Kind::BitRate => parse_bit_rate(text).map(BitRate::bits_per_second),
            Kind::ByteRate => parse_byte_rate(text).map(ByteRate::bytes_per_second),
            Kind::Disk => parse_disk_space(text, DiskSpace::from_gib(1)).map(DiskSpace::bytes),
            Kind::Drive => {
                parse_disk_space(text, DiskSpace::from_gigabytes(1000)).map(DiskSpace::bytes)
            }
            Kind::Choice(_) | Kind::YesNo => {
                let index = self.options().iter().position(|option| option.key == text);
                let index = index.map(|index| index as u64);
                return index.ok_or_else(|| "Choose one of the options.".to_owned());
            }
            _ => parse_count(text),
        };
        let amount = amount.map_err(|error| error.to_string())?;
        let is_32_bit = matches!(self, Kind::Whole | Kind::Time);
        if is_32_bit && amount > u64::from(u32::MAX) {
            return Err(format!("{amount} is too large. Check the number."));
        }
        Ok(amount)
    }
}

/// A model type that converts to and from a [`Value`].
pub trait AsValue: Sized {
    /// The kind of its values.
    const KIND: Kind;

    /// Converts to a [`Value`].
    fn value(&self) -> Value<'_>;

    /// Converts from a [`Value`]. Returns `None` if it does not fit the type.
    fn read(value: Value<'_>) -> Option<Self>;
}

/// Implements [`AsValue`] for quantities. Each line gives the type, its [`Kind`], and the
/// conversions to and from its smallest unit.
macro_rules! quantities {
    ($($type:ty: $kind:ident, $to:expr, $from:expr;)*) => {$(
        impl AsValue for $type {
            const KIND: Kind = Kind::$kind;

            fn value(&self) -> Value<'_> {
                Value::Number($to(*self))
            }

            fn read(value: Value<'_>) -> Option<Self> {
                match value {
                    Value::Number(amount) => $from(amount),
                    _ => None,
                }
            }
        }
    )*};
}

quantities! {
    u32: Whole, u64::from, |amount| u32::try_from(amount).ok();
    bool: YesNo, u64::from, |amount| (amount < 2).then_some(amount == 1);
    Memory: Memory, Memory::kib, |amount| Some(Memory::from_kib(amount));
    Percent: Share, Percent::hundredths, |amount| Some(Percent::from_hundredths(amount));
    CpuRatio: Ratio, CpuRatio::thousandths, |amount| Some(CpuRatio::from_thousandths(amount));
    Megahertz: Clock, Megahertz::mhz, |amount| Some(Megahertz::new(amount));
    BitRate: BitRate, BitRate::bits_per_second, |amount| Some(BitRate::from_bits_per_second(amount));
    ByteRate: ByteRate, ByteRate::bytes_per_second,
        |amount| Some(ByteRate::from_bytes_per_second(amount));
    DiskSpace: Disk, DiskSpace::bytes, |amount| Some(DiskSpace::from_bytes(amount));
    // Plan files store 32 bits.
    Duration: Time, |time: Duration| time.as_millis().min(u32::MAX.into()) as u64,
        |amount| Some(Duration::from_millis(amount));
}

impl AsValue for String {
    const KIND: Kind = Kind::Text;

    fn value(&self) -> Value<'_> {
        Value::Text(self)
    }

    fn read(value: Value<'_>) -> Option<String> {
        match value {
            Value::Text(text) => Some(text.to_owned()),
            _ => None,
        }
    }
}

impl AsValue for Vec<String> {
    const KIND: Kind = Kind::Names;

    fn value(&self) -> Value<'_> {
        Value::Names(self)
    }

    fn read(value: Value<'_>) -> Option<Vec<String>> {
        match value {
            Value::Names(names) => Some(names.to_vec()),
            _ => None,
        }
    }
}

impl AsValue for Vec<Disk> {
    const KIND: Kind = Kind::Disks;

    fn value(&self) -> Value<'_> {
        Value::Disks(self)
    }

    fn read(value: Value<'_>) -> Option<Vec<Disk>> {
        match value {
            Value::Disks(disks) => Some(disks.to_vec()),
            _ => None,
        }
    }
}

/// `None` corresponds to [`Value::None`].
impl<T: AsValue> AsValue for Option<T> {
    const KIND: Kind = T::KIND;

    fn value(&self) -> Value<'_> {
        self.as_ref().map_or(Value::None, AsValue::value)
    }

    fn read(value: Value<'_>) -> Option<Option<T>> {
        match value {
            Value::None => Some(None),
            value => T::read(value).map(Some),
        }
    }
}

impl<T: AsValue> Setting<T> {
    /// Converts to a [`Value`]. Texts are never computed, so the result is a number, an option or nothing.
    pub(crate) fn into_value(self) -> Setting<Value<'static>> {
        Setting {
            value: match self.value.value() {
                Value::Number(amount) => Value::Number(amount),
                _ => Value::None,
            },
            origin: self.origin,
        }
    }
}
