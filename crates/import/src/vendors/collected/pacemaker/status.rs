//! Reads node membership and the state of resources from the CIB's status section.
//!
//! Source: `lib/pengine/unpack.c` in Pacemaker.

use headroom_model::base::{Interner, Lookup};

use super::values::{Attributes, is_true};
use super::xml::Element;

/// Return codes of a resource that runs, and of one that is promoted. The second of each means “degraded”.
const RUNNING: [&str; 2] = ["0", "190"];
const PROMOTED: [&str; 2] = ["8", "191"];
/// Return codes that ban a node: invalid parameter, insufficient privileges, and not installed.
const HARD_ERRORS: [&str; 3] = ["2", "4", "5"];
/// The return code “not configured”, which bans all nodes.
const FATAL_ERROR: &str = "6";
const STATUS_PENDING: &str = "-1";
const STATUS_AGENT_MISSING: &str = "7";

#[derive(Default)]
pub(super) struct Status<'a> {
    /// The transient attributes of each node that is online.
    pub(super) online: Lookup<&'a str, Attributes<'a>>,
    /// Pacemaker Remote nodes.
    pub(super) remote: Vec<&'a str>,
    resources: Lookup<&'a str, History<'a>>,
}

/// The nodes on which a primitive is in each state.
#[derive(Default)]
struct History<'a> {
    active: Vec<&'a str>,
    promoted: Vec<&'a str>,
    /// Nodes that it is leaving or migrating to. They count only if it is active nowhere.
    in_transit: Vec<&'a str>,
    /// Nodes on which an incoming migration failed.
    failed_arrivals: Vec<&'a str>,
    banned: Interner<&'a str>,
    is_banned_everywhere: bool,
}

/// Returns `None` for a CIB that has only a configuration.
pub(super) fn read(cib: &Element) -> Option<Status<'_>> {
    let states = cib.select("status/node_state");
    let mut status = Status::default();
    for state in &states {
        let name = state.get("uname");
        let is_remote = is_true(state.get("remote_node"));
        if is_remote {
            status.remote.push(name);
        }
        // Since Pacemaker 2.1.7, membership is a time stamp, which is 0 for a node that has left.
        let is_set = |key: &str, legacy_value: &str| {
            state.get(key) == legacy_value
                || state.get(key).parse::<u64>().is_ok_and(|time| time > 0)
        };
        let has_joined = is_set("crmd", "online") && matches!(state.get("join"), "member" | "");
        if !is_set("in_ccm", "true") || !(is_remote || has_joined) {
            continue;
        }
        status.online.insert(
            name,
            Attributes::new(state.select("transient_attributes/instance_attributes")),
        );
        for resource in state.select("lrm/lrm_resources/lrm_resource") {
            // An instance of a clone may have a number after a colon.
            let id = resource.get("id").split(':').next().unwrap_or_default();
            status.resources.entry(id).or_default().add(name, resource);
        }
    }
    for history in status.resources.values_mut().filter(|history| history.active.is_empty()) {
        let has_arrived = |node: &&&str| {
            status.online.contains_key(**node) && !history.failed_arrivals.contains(node)
        };
        history.active.extend(history.in_transit.iter().find(has_arrived));
    }
    (!states.is_empty()).then_some(status)
}

impl<'a> Status<'a> {
    /// The nodes that a primitive runs on.
    pub(super) fn active(&self, id: &str) -> &[&'a str] {
        self.resources.get(id).map_or(&[], |history| &history.active)
    }

    pub(super) fn promoted(&self, id: &str) -> &[&'a str] {
        self.resources.get(id).map_or(&[], |history| &history.promoted)
    }

    /// Whether an operation, such as a probe, returned an error that bans a primitive from a node.
    pub(super) fn has_hard_error(&self, id: &str, node: &str) -> bool {
        let history = self.resources.get(id);
        history.is_some_and(|history| history.is_banned_everywhere || history.banned.contains(node))
    }
}

impl<'a> History<'a> {
    /// Derives the primitive's state on `node` from its operation history there.
    fn add(&mut self, node: &'a str, resource: &'a Element) {
        let (pending, completed): (Vec<&Element>, Vec<&Element>) = (resource
            .children_named("lrm_rsc_op"))
        .partition(|operation| operation.get("op-status") == STATUS_PENDING);
        for operation in &completed {
            let code = operation.get("rc-code");
            self.is_banned_everywhere |= code == FATAL_ERROR;
            if HARD_ERRORS.contains(&code) || operation.get("op-status") == STATUS_AGENT_MISSING {
                self.banned.insert(node);
            }
        }
        // A pending operation replaces the record of the one before it.
        match pending
            .iter()
            .map(|operation| operation.get("operation"))
            .find(|name| *name != "monitor")
        {
            Some("stop" | "migrate_to") => return self.in_transit.push(node),
            Some(_) => return self.active.push(node),
            None => {}
        }
        let Some(last) = completed
            .iter()
            .max_by_key(|operation| operation.get("call-id").parse::<i64>().unwrap_or(-1))
        else {
            return;
        };
        let is_promoted = PROMOTED.contains(&last.get("rc-code"));
        match (last.get("operation"), is_promoted || RUNNING.contains(&last.get("rc-code"))) {
            ("migrate_to", true) => self.in_transit.push(last.get("migrate_target")),
            ("migrate_from", false) => self.failed_arrivals.push(node),
            ("stop", _) | (_, false) => {}
            (operation, true) => {
                self.active.push(node);
                self.promoted.extend((is_promoted || operation == "promote").then_some(node));
            }
        }
    }
}
