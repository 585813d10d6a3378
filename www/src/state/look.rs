//! The view state that the address stores.

/// The open view with its inputs. It is part of the address, not of the plan.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Look {
    /// The key of the view. Empty means the overview, or the start page on a first visit.
    pub view: String,
    /// Hosts that are down, the first of the plan being 1.
    pub failed: Vec<u32>,
    /// The inputs of a calculator, as names and values. They belong to the view.
    pub params: Vec<(String, String)>,
}

/// The last [`Look::params`] of each view, by a key for the view and its plan.
pub type LastInputs = Vec<(String, Vec<(String, String)>)>;

/// What the results of a view describe.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Subject {
    /// The open plan.
    Plan,
    /// The open fleet.
    Fleet,
    /// Only what the address contains.
    Inputs,
}

impl Look {
    /// The parameter with names that the user typed, which a link without names omits.
    pub const NAMES: &str = "names";

    /// Whether a parameter has names of VMs. A sizing has them in its exclusions, also as an option of a report.
    pub fn has_names(name: &str, value: &str) -> bool {
        [Look::NAMES, "exclude"].contains(&name) || value.contains(";exclude=")
    }

    /// The value of a parameter.
    pub fn param(&self, name: &str) -> Option<&str> {
        let found = self.params.iter().find(|(own, _)| own == name);
        found.map(|(_, value)| value.as_str())
    }

    /// Another view with the same simulated failures.
    pub fn with_view(&self, view: &str) -> Look {
        if view == self.view {
            return self.clone();
        }
        Look {
            view: view.to_owned(),
            failed: self.failed.clone(),
            params: Vec::new(),
        }
    }
}

/// Percent-encodes everything that could be a separator in the address.
pub fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || b".-".contains(&byte) {
            escaped.push(byte.into());
        } else {
            escaped += &format!("%{byte:02X}");
        }
    }
    escaped
}

/// Decodes percent-encoding. A `%` without two hexadecimal digits stays as it is.
pub fn unescape(text: &str) -> String {
    let mut parts = text.split('%');
    let mut bytes = parts.next().unwrap_or_default().as_bytes().to_vec();
    for part in parts {
        let split = part.split_at_checked(2);
        let decoded = split.and_then(|(hex, rest)| Some((u8::from_str_radix(hex, 16).ok()?, rest)));
        let (byte, rest) = decoded.unwrap_or((b'%', part));
        bytes.push(byte);
        bytes.extend(rest.bytes());
    }
    String::from_utf8_lossy(&bytes).into_owned()
}
