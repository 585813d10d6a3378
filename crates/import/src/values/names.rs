//! Validates names, renames duplicates, and recognizes the names of platform agents.

use headroom_document::limits;
use headroom_model::base::Lookup;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::settings::storage_memory::is_controller;
use headroom_model::units::excerpt;

use crate::problems::Problems;

/// The names in use, each with the numeric suffix for its next duplicate.
#[derive(Default)]
pub(crate) struct UniqueNames {
    next_suffix: Lookup<String, u32>,
}

impl UniqueNames {
    /// Returns the name, or appends a number and warns if it is taken.
    pub(crate) fn register_or_warn(
        &mut self,
        name: String,
        row: usize,
        problems: &mut Problems,
    ) -> String {
        let name = truncate(name, row, problems);
        let unique_name = self.register(name.clone());
        if unique_name == name {
            return name;
        }
        problems.warn(
            code::DUPLICATE_NAME,
            Place::Row(row),
            format!(
                "The duplicate name {} was changed to “{}”.",
                excerpt(&name),
                excerpt(&unique_name)
            ),
            "Give each host and VM a unique name.",
        );
        unique_name
    }

    /// Registers and returns the name, with a numeric suffix if it is taken.
    pub(crate) fn register(&mut self, name: String) -> String {
        let Some(mut number) = self.next_suffix.get(&name).copied() else {
            self.next_suffix.insert(name.clone(), 2);
            return name;
        };
        let mut unique_name = format!("{name} ({number})");
        while self.next_suffix.contains_key(&unique_name) {
            number += 1;
            unique_name = format!("{name} ({number})");
        }
        self.next_suffix.insert(name, number + 1);
        self.next_suffix.insert(unique_name.clone(), 2);
        unique_name
    }
}

/// Truncates a name to the plan's limit, with a warning, so that its host or VM is still imported.
fn truncate(name: String, row: usize, problems: &mut Problems) -> String {
    let length = name.chars().count();
    if length <= limits::NAME_CHARACTERS {
        return name;
    }
    problems.warn(
        code::BAD_NAME,
        Place::Row(row),
        format!(
            "The name “{}” has {length} characters and was shortened to {}.",
            excerpt(&name),
            limits::NAME_CHARACTERS
        ),
        "Use a shorter name.",
    );
    name.chars().take(limits::NAME_CHARACTERS).collect()
}

/// Returns the trimmed name, or an error if it is empty or too long for a plan.
pub(crate) fn checked_name(name: &str, row: usize) -> Result<String, Problem> {
    let name = name.trim();
    let length = name.chars().count();
    let cause = match length {
        0 => format!("Row {row}: the name is empty."),
        length if length > limits::NAME_CHARACTERS => format!(
            "The name “{}” has {length} characters, but the limit is {}.",
            excerpt(name),
            limits::NAME_CHARACTERS
        ),
        _ => return Ok(name.to_owned()),
    };
    Err(Problem::error(code::BAD_NAME, Place::Row(row), cause, "Use a shorter name."))
}

/// Whether a name is that of a platform agent, which is bound to its host: a vSphere Cluster
/// Services VM or a Nutanix storage controller.
pub(crate) fn is_agent_name(name: &str) -> bool {
    is_controller(name) || is_cluster_service(name)
}

/// Whether a name is that of a vSphere Cluster Services VM, which the host reserve covers.
pub(crate) fn is_cluster_service(name: &str) -> bool {
    ["vCLS-", "vCLS ("].iter().any(|prefix| name.starts_with(prefix))
}

/// A host's name in lowercase, without its domain and its digits.
pub(crate) fn name_stem(name: &str) -> String {
    headroom_model::model::short_name(name).replace(|c: char| c.is_ascii_digit(), "")
}
