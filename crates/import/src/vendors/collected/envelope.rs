//! The container that collectors write: a header line, named sections, and an end line.
//!
//! ```text
//! #headroom-inventory 1 proxmox-ve
//! #section resources
//! [{"type": "node", ...}]
//! #end
//! ```
//!
//! A section is a tool's own output, so that scripts need not quote anything. The end line shows that
//! nothing was cut off.

use headroom_model::base::Lookup;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::units::excerpt;
use serde_json::Value;

use super::malformed_input;
use crate::report::refusal;

const HEADER: &str = "#headroom-inventory ";
const MAX_SECTIONS: usize = 64;
/// Bounds the memory of a section's tree. `serde_json` limits its depth to 128.
const MAX_JSON_VALUES: usize = 2_000_000;

pub(super) fn detect(text: &str) -> bool {
    text.trim_start().starts_with(HEADER)
}

pub(super) struct Envelope<'a> {
    /// The collector that wrote it.
    pub(super) kind: &'a str,
    sections: Lookup<&'a str, &'a str>,
}

impl<'a> Envelope<'a> {
    /// Splits a text with Unix line endings into its sections.
    pub(super) fn parse(text: &'a str) -> Result<Envelope<'a>, Problem> {
        let body = text.trim().strip_suffix("\n#end");
        let body = body.ok_or_else(|| malformed_input("its last line, “#end”, is missing"))?;
        let mut parts = body.split("\n#section ");
        let header = parts.next().unwrap_or_default();
        let format = header.strip_prefix(HEADER).unwrap_or(header).trim();
        let kind = format.strip_prefix("1 ").ok_or_else(|| unsupported_format(format))?;
        let mut sections = Lookup::default();
        for part in parts {
            let (name, content) = part.split_once('\n').unwrap_or((part, ""));
            if sections.insert(name.trim(), content).is_some() {
                return Err(malformed_input(&format!(
                    "the section {} occurs twice",
                    excerpt(name)
                )));
            }
            if sections.len() > MAX_SECTIONS {
                return Err(malformed_input(&format!("it has more than {MAX_SECTIONS} sections")));
            }
        }
        Ok(Envelope { kind, sections })
    }

    /// Whether a collector of release 0.3.0 or later wrote it. Earlier ones have no revision.
    pub(super) fn is_current(&self) -> bool {
        self.sections.contains_key("revision")
    }

    /// The warning that names what the current collector would add.
    pub(super) fn outdated_warning(&self) -> Option<Problem> {
        let revision = self.optional("revision").and_then(|text| text.trim().parse().ok());
        // What the second and the third revision have added.
        let additions = match self.kind {
            "hyper-v" => [
                "volumes, disk space, available memory, processors, migration settings and timers",
                "the faults of shared volumes",
            ],
            "vsphere" => [
                "free disk space, dedicated failover hosts, and the names of networks and datastores",
                "the members and disk faults of vSAN",
            ],
            "govc" => [
                "free disk space, and the names of networks and datastores",
                "the members and disk faults of vSAN",
            ],
            "proxmox-ve" => [
                "free disk space and failback",
                "the state of Ceph, physical cores, the limit of the ZFS cache, and the memory that VMs occupy on their nodes",
            ],
            "xapi" => [
                "disk space, and the names of storage repositories",
                "whether every host reaches the state file of HA",
            ],
            _ => return None,
        };
        let missing = additions.get(revision.unwrap_or(1_usize).saturating_sub(1)..)?;
        let facts = Some(missing.join(", as well as ")).filter(|facts| !facts.is_empty())?;
        let cause = format!(
            "An older version of the script wrote this inventory. The current one also records {facts}."
        );
        Some(Problem::warning(
            code::OLD_COLLECTOR,
            Place::Text,
            cause,
            "Collect the cluster again to include them.",
        ))
    }

    pub(super) fn optional(&self, name: &str) -> Option<&'a str> {
        self.sections.get(name).copied()
    }

    pub(super) fn required(&self, name: &str) -> Result<&'a str, Problem> {
        self.optional(name)
            .ok_or_else(|| malformed_input(&format!("the section {name} is missing")))
    }

    /// The JSON values of a section. Top-level arrays are flattened.
    pub(super) fn records(&self, name: &str) -> Result<Vec<Value>, Problem> {
        let text = self.required(name)?;
        let value_count = text.bytes().filter(|byte| b",[{".contains(byte)).count();
        if value_count > MAX_JSON_VALUES {
            return Err(refusal(
                code::TOO_LARGE,
                format!("The section {name} has more than {MAX_JSON_VALUES} values."),
                "Collect a smaller part of the inventory.",
            ));
        }
        let mut records = Vec::new();
        for value in serde_json::Deserializer::from_str(text).into_iter::<Value>() {
            match value {
                Ok(Value::Array(items)) => records.extend(items),
                Ok(value) => records.push(value),
                Err(error) => {
                    return Err(malformed_input(&format!(
                        "the section {name} is not valid JSON ({error})"
                    )));
                }
            }
            if records.len() > MAX_JSON_VALUES {
                return Err(malformed_input(&format!("the section {name} is too long")));
            }
        }
        Ok(records)
    }

    /// The same for a section that earlier collectors lack.
    pub(super) fn optional_records(&self, name: &str) -> Result<Vec<Value>, Problem> {
        if self.optional(name).is_some() { self.records(name) } else { Ok(Vec::new()) }
    }

    /// The first JSON value of a section, or null if the section is empty.
    pub(super) fn object(&self, name: &str) -> Result<Value, Problem> {
        Ok(self.records(name)?.into_iter().next().unwrap_or_default())
    }
}

pub(super) fn unsupported_format(format: &str) -> Problem {
    refusal(
        code::UNKNOWN_KIND,
        format!("The inventory format {} is unknown to this version of Headroom.", excerpt(format)),
        "Update Headroom, or use the collector of this version.",
    )
}
