//! Encodes a whole plan in a link.
//!
//! The plan is in the URL fragment, which browsers never send: `https://…/#1AbC…`. The first character is the
//! version, which determines how the rest is packed:
//!
//! | version | packing |
//! |---|---|
//! | `1` | `v1`: base64url of a header and the deflated plan document; only read |
//! | `2` | `v2`: base64url of a header and a plan document of version 1, packed field by field |
//! | `3` to `9`, `A` to `C` | likewise, with a plan document of version 2 to 11 |
//!
//! A payload that starts with `i1` is an [`inventory`] from a cluster's console.
//!
//! Every released version stays readable. `tests/links` has a link of each.

mod anonymous;
pub(crate) mod framing;
pub mod inventory;
mod message;
mod named;
mod pasted;

mod short;
mod v1;
mod v2;

pub use anonymous::{anonymized, anonymized_with_prefix, without_contacts};
pub use message::{FLEET_PREFIX, fragment, split};
pub use named::restore_names;
pub use short::without_names;

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::Plan;

use super::limits;

/// Encodes a plan as a URL fragment payload, which contains only letters, digits, `-` and `_`.
pub fn encode(plan: &Plan) -> String {
    v2::encode(plan)
}

/// Like [`encode`], but fails if the link would not open.
pub fn encode_checked(plan: &Plan) -> Result<String, Problem> {
    let payload = encode(plan);
    let cause = match decode_payload(&payload) {
        _ if payload.len() > limits::NEW_LINK_CHARACTERS => {
            "The plan is too large for a link.".to_owned()
        }
        Ok(_) => return Ok(payload),
        Err(problem) => format!("A link to this plan would not open. {}", problem.cause),
    };
    Err(Problem::error(code::OVERSIZED_LINK, Place::Text, cause, "Send the plan as a file."))
}

/// Reads a payload, or a whole link as people paste it: with white space, brackets, quotes,
/// line breaks, percent-encoding or a mail scanner's wrapper around it.
///
/// ```
/// use headroom::format::link;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Three hosts of 64 GiB, twelve VMs of 8 GiB.
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// assert_eq!(link::decode(&link::encode(&plan)), Ok(plan));
/// ```
pub fn decode(text: &str) -> Result<Plan, Problem> {
    if text.len() > limits::LINK_BYTES {
        return Err(oversized(format!(
            "The link has {} characters. The limit is {}.",
            text.len(),
            limits::LINK_BYTES
        )));
    }
    if split(text).len() > 1 {
        return Err(Problem::error(
            code::SEVERAL_CLUSTERS,
            Place::Text,
            "The text has several links.".to_owned(),
            "Open one at a time.",
        ));
    }
    let mut first_error = None;
    for payload in pasted::payloads(text) {
        match decode_payload(&payload) {
            Ok(plan) => return Ok(plan),
            Err(problem) => first_error = first_error.or(Some(problem)),
        }
    }
    Err(first_error.unwrap_or_else(not_a_link))
}

/// Decodes a payload according to its version character.
fn decode_payload(payload: &str) -> Result<Plan, Problem> {
    let mut characters = payload.chars();
    let first = characters.next();
    match first.and_then(v2::version) {
        _ if first == Some(v1::VERSION) => v1::decode(characters.as_str()),
        Some(2..=v2::NEWEST) => v2::decode(characters.as_str()),
        Some(version) if version > v2::NEWEST => Err(newer_version(version)),
        _ => Err(not_a_link()),
    }
}

/// Whether the text looks like a URL or a bare payload.
pub fn looks_like_link(text: &str) -> bool {
    pasted::looks_like_link(text)
}

fn not_a_link() -> Problem {
    Problem::error(
        code::NOT_A_LINK,
        Place::Text,
        "The text is not a link to a plan, because it has no plan data after “#”.".to_owned(),
        "Copy the link again, with everything that follows the “#”.",
    )
}

fn truncated(expected: usize, actual: usize) -> Problem {
    incomplete(format!(
        "The link is incomplete. It has {actual} of {expected} characters ({} missing).",
        expected.saturating_sub(actual)
    ))
}

/// The error for a truncated link whose full length is unknown.
fn truncated_early(actual: usize) -> Problem {
    incomplete(format!("The link is incomplete. It ends after character {actual}."))
}

fn incomplete(cause: String) -> Problem {
    Problem::error(
        code::TRUNCATED_LINK,
        Place::Text,
        cause,
        "Copy the whole link. If a chat or mail app shortens it, send the plan file instead.",
    )
}

fn damaged() -> Problem {
    Problem::error(
        code::DAMAGED_LINK,
        Place::Text,
        "The link is damaged, so its checksum does not match.".to_owned(),
        "Copy the link again from its source, or ask for the plan file.",
    )
}

fn newer_version(version: u32) -> Problem {
    Problem::error(
        code::NEWER_LINK,
        Place::Text,
        format!(
            "The link has version {version}, but this release of Headroom reads only up to version {}.",
            v2::NEWEST
        ),
        "Reload the web app or update the CLI, then open the link again.",
    )
}

fn oversized(cause: String) -> Problem {
    Problem::error(code::OVERSIZED_LINK, Place::Text, cause, "Ask for the plan file instead.")
}
