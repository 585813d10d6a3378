//! Formats setting values for forms and sentences, and parses form input.

use std::time::Duration;

use super::fields::Field;
use super::ports;
use super::value::{Kind, Value};
use crate::base::form_text::{ambiguous_memory_warning, disk_text, disks, names, positional_names};
use crate::units::{Megahertz, Memory, count, duration, parse_cpu_load, read_decimal};

impl<Owner> Field<Owner> {
    /// Formats a value as form input. An option is represented by its key.
    pub fn text(&self, value: Value<'_>) -> String {
        match value {
            Value::None => self.none[0].to_owned(),
            // A plan file has 0 for a required value that is unknown.
            Value::Number(0) if self.is_required && !self.placeholder.is_empty() => String::new(),
            Value::Number(amount) => self.kind.exact(amount),
            // Input is trimmed, so the displayed text is trimmed too.
            Value::Text(text) => text.trim().to_owned(),
            Value::Names(names) => names.join(", "),
            Value::Disks(disks) => disks.iter().map(disk_text).collect::<Vec<_>>().join("; "),
            Value::Ports(groups) => groups.iter().map(ports::text).collect::<Vec<_>>().join("; "),
        }
    }

    /// Formats a value for use in a sentence.
    pub fn phrase(&self, value: Value<'_>) -> String {
        let Value::Number(amount) = value else {
            return match value {
                Value::None => self.none[1].to_owned(),
                value => self.text(value),
            };
        };
        match self.kind {
            Kind::Whole if self.unit.is_empty() => count(amount),
            Kind::Whole => format!("{} {}", count(amount), self.unit),
            Kind::Time => duration(Duration::from_millis(amount)),
            Kind::YesNo => self.answers[usize::from(amount == 1)].to_owned(),
            Kind::Choice(_) => self.kind.option(amount).phrase.to_owned(),
            kind => kind.exact(amount),
        }
    }

    /// Formats a default for display in a form. It is never parsed, so memory that is not a whole
    /// number of MiB is rounded.
    pub fn default_text(&self, value: Value<'_>) -> String {
        match (self.kind, value) {
            (Kind::Memory, Value::Number(kib)) if kib % 1024 != 0 => {
                Memory::from_kib(kib).to_string()
            }
            (Kind::Choice(_) | Kind::YesNo, Value::Number(index)) => {
                self.kind.option(index).label.to_owned()
            }
            (_, value) => self.text(value),
        }
    }

    /// A warning if the input is ambiguous.
    pub fn input_warning(&self, text: &str) -> Option<String> {
        let defaults_to_gib =
            self.kind == Kind::Memory && self.default_unit() == Memory::from_gib(1);
        defaults_to_gib.then(|| ambiguous_memory_warning(text, self.holder))?
    }

    /// Applies form input. An empty text selects the default. The error is a message for the user.
    pub fn read(&self, owner: &mut Owner, text: &str) -> Result<(), String> {
        let text = text.trim();
        if !text.is_empty() {
            if self.is_none_label(text) && self.enter(owner, Some(Value::None)) {
                return Ok(());
            }
            if let Some(message) = (self.validator)(owner, text) {
                return Err(message);
            }
        }
        let is_accepted = match self.kind {
            Kind::Names => self.enter(owner, Some(Value::Names(&names(text)))),
            Kind::Places => self.enter(owner, Some(Value::Names(&positional_names(text)))),
            Kind::Disks => self.enter(owner, Some(Value::Disks(&disks(text)?))),
            Kind::Ports => self.enter(owner, Some(Value::Ports(&ports::read(text)?))),
            Kind::Text => {
                let entered = Some(Value::Text(text)).filter(|_| !text.is_empty());
                // A required name may be empty here. Validation reports it.
                self.enter(owner, entered) || self.enter(owner, Some(Value::Text(text)))
            }
            _ if text.is_empty() => self.enter(owner, None),
            _ => self.enter(owner, Some(Value::Number(self.parse(text)?))),
        };
        if is_accepted {
            Ok(())
        } else {
            // The field is required, and the parser's error describes the expected input.
            self.parse(text).map(drop)
        }
    }

    /// Parses an amount, or the key of an option.
    fn parse(&self, text: &str) -> Result<u64, String> {
        match self.kind {
            Kind::Memory => self.holder.parse(text, self.default_unit()).map(Memory::kib),
            // The policy has the sums of the whole cluster.
            Kind::Clock if self.path.starts_with("policy.") => {
                parse_cpu_load(text).map(Megahertz::mhz).map_err(|error| error.to_string())
            }
            Kind::Whole if self.unit == "min" => {
                parse_minutes(text).map_or_else(|| self.kind.parse(text, self.default_unit()), Ok)
            }
            kind => kind.parse(text, self.default_unit()),
        }
    }

    /// Whether `text` is this field's label for [`Value::None`].
    fn is_none_label(&self, text: &str) -> bool {
        if self.kind == Kind::Text {
            text == self.none[0]
        } else {
            text.eq_ignore_ascii_case(self.none[0])
        }
    }

    /// The unit of memory that is entered as a bare number.
    fn default_unit(&self) -> Memory {
        match self.unit {
            "MiB" => Memory::from_mib(1),
            _ => Memory::from_gib(1),
        }
    }

    /// The valid range, such as “more than 0 and at most 100%”.
    pub fn range(&self) -> String {
        let phrase = |amount| self.phrase(Value::Number(amount));
        match (self.min, self.max) {
            (None | Some((0, _)), None) => "any amount".to_owned(),
            (None | Some((0, _)), Some((max, _))) => format!("at most {}", phrase(max)),
            (Some((1, _)), None) => "more than 0".to_owned(),
            (Some((1, _)), Some((max, _))) => format!("more than 0 and at most {}", phrase(max)),
            (Some((min, _)), None) => format!("at least {}", phrase(min)),
            (Some((min, _)), Some((max, _))) => {
                format!("{} to {}", phrase(min), phrase(max))
            }
        }
    }
}

/// Reads a time with a unit, such as `4h`, `1.5 hours` or `90 min`.
fn parse_minutes(text: &str) -> Option<u64> {
    let (number, unit) = text.trim().split_at(text.trim().find(char::is_alphabetic)?);
    let factor = match unit.to_lowercase().as_str() {
        "h" | "hour" | "hours" => 60.0,
        "m" | "min" | "minutes" => 1.0,
        _ => return None,
    };
    let minutes = read_decimal(number.trim())?.to_f64() * factor;
    (minutes <= u32::MAX.into()).then(|| minutes.round() as u64)
}
