//! Encodes a proposal for the URL, where it follows `proposal=`. The VM groups are delta-encoded
//! against the current plan.
//!
//! Version 1 is `1.BASE.RUNS.PLAN`. Every released version stays readable.
//!
//! | Part | Content |
//! |---|---|
//! | `BASE` | The first characters of the link to the current plan, which contain its checksum |
//! | `RUNS` | Numbers joined by `-`, in threes: keep this many of the current VM groups, skip this many, and take this many from `PLAN` |
//! | `PLAN` | The link payload of the proposed plan, without the kept groups. Its remaining groups follow the runs |
//!
//! Browser storage has the whole fragment, with the plan that the change was made for. Plans that no
//! link can contain are stored as two plan files, one on each line.

use headroom_model::base::sorting::inserted;
use std::collections::BTreeSet;

use headroom_document::{document, link};
use headroom_model::model::{HostGroup, PlacementRule, Plan, VmGroup};
use headroom_model::units::Memory;
use headroom_text::report::change::hosts_of;
use serde::{Deserialize, Serialize};

use super::hidden_names::with_hidden_options;
use super::open::OpenError;
use super::{WorkerCache, WorkerRequest};
use crate::shared::Shared;

const VERSION: &str = "1";
/// The length of `BASE`.
const BASE_LENGTH: usize = 8;

/// Encodes this proposed plan relative to the request's plan.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct WriteProposal(pub Shared<Plan>);

impl WorkerRequest for WriteProposal {
    type Response = String;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(String)) -> String {
        let current = cache.plan();
        encode(&current, &link::encode(&current), &self.0)
    }
}

/// Decodes a proposed plan. It fails if the proposal was not made for the request's plan.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ReadProposal {
    /// The value of `proposal=`.
    pub text: String,
    /// The payload from which the plan was opened. Another release may have written it differently.
    pub link: Option<String>,
}

impl WorkerRequest for ReadProposal {
    type Response = Result<Plan, OpenError>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        decode(&cache.plan(), self.link.as_deref(), &self.text)
    }
}

/// Encodes the plan and its proposal as the URL fragment of a link.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ToSharedLink {
    /// Whether the link contains names. This does not affect the status of either plan.
    pub with_names: bool,
    /// The proposed plan.
    pub proposed: Option<Shared<Plan>>,
}

impl WorkerRequest for ToSharedLink {
    type Response = String;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(String)) -> String {
        self.encode(&cache.plan())
    }
}

impl ToSharedLink {
    /// The fragment for this current plan.
    pub(super) fn encode(&self, current: &Plan) -> String {
        let prepare = |plan: &Plan, other: &Plan| {
            if self.with_names {
                return plan.clone();
            }
            with_hidden_options(plan, anonymized_like(plan, other))
        };
        let Some(proposed) = &self.proposed else {
            return link::encode(&prepare(current, current));
        };
        to_fragment(&prepare(current, proposed), &prepare(proposed, current))
    }
}

/// Encodes the plans before and after a change for browser storage.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct StoreProposal(pub [Shared<Plan>; 2]);

impl WorkerRequest for StoreProposal {
    type Response = String;

    fn handle(self, _: &mut WorkerCache, _: &mut dyn FnMut(String)) -> String {
        let fragment = to_fragment(&self.0[0], &self.0[1]);
        if from_fragment(&fragment).is_some() {
            return fragment;
        }
        self.0.map(|plan| document::encode_compact(&plan)).join("\n")
    }
}

/// Decodes the text of [`StoreProposal`].
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ResumeProposal(pub String);

impl WorkerRequest for ResumeProposal {
    type Response = Option<[Shared<Plan>; 2]>;

    fn handle(self, _: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let (before, after) = match self.0.split_once('\n') {
            Some((before, after)) => {
                (document::decode(before).ok()?, document::decode(after).ok()?)
            }
            None => from_fragment(&self.0)?,
        };
        Some([before, after].map(Shared::new))
    }
}

fn to_fragment(current: &Plan, proposed: &Plan) -> String {
    let payload = link::encode(current);
    format!("{payload}&proposal={}", encode(current, &payload, proposed))
}

fn from_fragment(fragment: &str) -> Option<(Plan, Plan)> {
    let (payload, text) = fragment.split_once("&proposal=")?;
    let current = link::decode(payload).ok()?;
    let proposed = decode(&current, Some(payload), text).ok()?;
    Some((current, proposed))
}

/// Hides the names of a plan, and numbers them as if it also had the hosts, VMs and rules of
/// `other`. A host or VM then has the same number in both plans.
fn anonymized_like(plan: &Plan, other: &Plan) -> Plan {
    if std::ptr::eq(plan, other) {
        return link::anonymized(plan);
    }
    let mut combined = plan.clone();
    let missing = hosts_of(other).filter(|(name, _)| plan.host_index(name).is_none());
    let missing = missing.map(|(name, group)| HostGroup { name, count: 1, ..group.clone() });
    combined.hosts.extend(missing);
    let extra_hosts = combined.hosts.len() - plan.hosts.len();
    let names: BTreeSet<String> = inserted(plan.vms.iter().flat_map(VmGroup::member_names));
    let other_names = other.vms.iter().flat_map(VmGroup::member_names);
    for name in other_names.filter(|name| !names.contains(name)) {
        combined.vms.push(VmGroup::new(&name, Memory::ZERO, 1));
    }
    let extra_vms = combined.vms.len() - plan.vms.len();
    let vm_rule_names = other.vms.iter();
    let vm_rule_names = vm_rule_names.flat_map(|vm| vm.anti_affinity.iter().chain(&vm.affinity));
    let rules = vm_rule_names.chain(other.rules.iter().map(|rule| &rule.name));
    combined
        .rules
        .extend(rules.map(|name| PlacementRule { name: name.clone(), ..PlacementRule::default() }));
    let mut anonymized = link::anonymized(&combined);
    anonymized.hosts.truncate(anonymized.hosts.len() - extra_hosts);
    anonymized.vms.truncate(anonymized.vms.len() - extra_vms);
    anonymized.rules.truncate(plan.rules.len());
    anonymized
}

/// Encodes the proposed plan in full or as a delta, whichever is shorter. `payload` is the link
/// payload of `current`.
fn encode(current: &Plan, payload: &str, proposed: &Plan) -> String {
    let base = payload.get(..BASE_LENGTH).unwrap_or(payload);
    let (runs, vms) = diff_groups(&current.vms, &proposed.vms);
    let runs: Vec<String> = runs.iter().flatten().map(usize::to_string).collect();
    let rest = link::encode(&Plan { vms, ..proposed.clone() });
    let delta = format!("{VERSION}.{base}.{}.{rest}", runs.join("-"));
    let full = format!("{VERSION}.{base}..{}", link::encode(proposed));
    if delta.len() < full.len() { delta } else { full }
}

/// Returns the `[keep, skip, take]` runs that turn `current` into `proposed`, and the new groups
/// that the runs take.
fn diff_groups(current: &[VmGroup], proposed: &[VmGroup]) -> (Vec<[usize; 3]>, Vec<VmGroup>) {
    let (mut runs, mut new_groups) = (Vec::new(), Vec::new());
    let [mut keep, mut skip, mut take] = [0; 3];
    let mut current_groups = current.iter().peekable();
    // Align the lists by the number of VMs seen, so that a split group does not offset the rest.
    let (mut current_vms_seen, mut proposed_vms_seen) = (0_u64, 0_u64);
    for group in proposed {
        while let Some(skipped) = current_groups.next_if(|_| current_vms_seen < proposed_vms_seen) {
            current_vms_seen += u64::from(skipped.count);
            skip += 1;
        }
        proposed_vms_seen += u64::from(group.count);
        if current_groups.next_if_eq(&group).is_none() {
            take += 1;
            new_groups.push(group.clone());
            continue;
        }
        current_vms_seen += u64::from(group.count);
        if skip + take > 0 {
            runs.push([keep, skip, take]);
            [keep, skip, take] = [0; 3];
        }
        keep += 1;
    }
    runs.push([keep, skip, take]);
    (runs, new_groups)
}

/// The inverse of [`encode`]. `BASE` must match `payload` or a fresh encoding of `current`.
fn decode(current: &Plan, payload: Option<&str>, text: &str) -> Result<Plan, OpenError> {
    let refusal = |cause: &str, action: &str| OpenError {
        cause: format!("{cause} Only today's plan is shown."),
        action: action.to_owned(),
    };
    let damaged = || {
        refusal(
            "The proposed change in the link is incomplete or damaged.",
            "Copy the whole link again.",
        )
    };
    let (version, rest) = text.split_once('.').ok_or_else(damaged)?;
    if version != VERSION {
        return Err(refusal(
            "The proposed change in the link comes from a newer release of Headroom.",
            "Reload the web app, then open the link again.",
        ));
    }
    let (base, rest) = rest.split_once('.').ok_or_else(damaged)?;
    let (runs, rest) = rest.split_once('.').ok_or_else(damaged)?;
    let mut proposed = link::decode(rest).map_err(|_| damaged())?;
    let is_base = |payload: &str| payload.get(..BASE_LENGTH) == Some(base);
    if !payload.is_some_and(is_base) && !is_base(&link::encode(current)) {
        return Err(refusal(
            "The proposed change in the address was made for a different plan.",
            "Preview the fix again, or ask for a link from Share.",
        ));
    }
    proposed.vms = apply_runs(&current.vms, runs, &proposed.vms).ok_or_else(damaged)?;
    Ok(proposed)
}

/// The inverse of [`diff_groups`]. Returns `None` if the runs do not match the groups.
fn apply_runs(
    mut current: &[VmGroup],
    runs: &str,
    mut new_groups: &[VmGroup],
) -> Option<Vec<VmGroup>> {
    let numbers = runs.split_terminator('-').map(|number| number.parse().ok());
    let numbers: Vec<usize> = numbers.collect::<Option<_>>()?;
    let mut groups = Vec::new();
    for run in numbers.chunks(3) {
        let &[keep, skip, take] = run else {
            return None;
        };
        groups.extend_from_slice(current.split_off(..keep)?);
        current.split_off(..skip)?;
        groups.extend_from_slice(new_groups.split_off(..take)?);
    }
    groups.extend_from_slice(new_groups);
    Some(groups)
}

#[cfg(test)]
mod tests {
    use headroom_assess::assess::assess;
    use headroom_model::settings::Effort;

    use super::*;
    use crate::requests::run_sync;
    use headroom_analysis::advice::transition::Transition;
    use headroom_text::report::change::ChangeSummary;
    use test_support::proposal::{cluster, enlarged};

    /// Decodes the current and the proposed plan, as a recipient of the link would.
    fn open_fragment(fragment: &str) -> (Plan, Plan) {
        let (payload, text) = fragment.split_once("&proposal=").expect("a proposal");
        let current = link::decode(&format!("https://example.org/#{fragment}&/short"));
        let current = current.expect("today's plan");
        let proposed = decode(&current, Some(payload), text).expect("a proposed plan");
        (current, proposed)
    }

    fn shared_fragment(current: &Plan, proposed: &Plan, with_names: bool) -> String {
        let proposed = Some(Shared::new(proposed.clone()));
        run_sync(ToSharedLink { with_names, proposed }, current)
    }

    #[test]
    fn a_version_1_link_opens() {
        let fragment = include_str!("../../tests/proposal-v1.txt").trim();
        assert_eq!(open_fragment(fragment), (cluster(), enlarged()));
        let [a, b, c, x, y] =
            ["a", "b", "c", "x", "y"].map(|name| VmGroup::new(name, Memory::ZERO, 1));
        let groups = apply_runs(&[a.clone(), b, c.clone()], "1-1-1-1-0-0", &[x.clone(), y.clone()]);
        assert_eq!(groups, Some(vec![a, x, c, y]));
    }

    #[test]
    fn a_stored_proposal_opens_even_if_no_link_can_contain_it() {
        for length in [10, 10_000] {
            let mut plans = [cluster(), enlarged()];
            plans[1].vms[0].contact = Some("x".repeat(length));
            let plans = plans.map(Shared::new);
            let text = run_sync(StoreProposal(plans.clone()), &cluster());
            let truncated = text[..text.len() - 5].to_owned();
            assert_eq!(run_sync(ResumeProposal(truncated), &cluster()), None);
            assert_eq!(run_sync(ResumeProposal(text), &cluster()), Some(plans));
        }
    }

    #[test]
    fn unchanged_vms_are_not_repeated() {
        let mut current = cluster();
        let numbered_vm = |index: u64| {
            VmGroup::new(&format!("vm{}", index * 7919 % 1000), Memory::from_gib(1 + index % 7), 1)
        };
        current.vms.extend((0..300).map(numbered_vm));
        let mut proposed = current.clone();
        proposed.vms[0].count = 3;
        proposed.vms.insert(1, VmGroup::new("app4", Memory::from_gib(64), 4));
        proposed.vms[100].current_hosts = vec!["pve2.example.org".to_owned()];
        proposed.vms.push(numbered_vm(300));
        let fragment = shared_fragment(&current, &proposed, true);
        assert!(fragment.len() < link::encode(&current).len() * 3 / 2);
        assert_eq!(open_fragment(&fragment), (current, proposed));
    }

    #[test]
    fn hiding_names_keeps_both_statuses_and_the_change() {
        let mut plans = [cluster(), enlarged()];
        for plan in &mut plans {
            plan.vms.insert(
                0,
                VmGroup {
                    count: 3,
                    current_hosts: ["pve1", "pve2", "pve3"]
                        .map(|host| format!("{host}.example.org"))
                        .to_vec(),
                    ..VmGroup::new("db1", Memory::from_gib(1200), 8)
                },
            );
        }
        let (current, proposed) = open_fragment(&shared_fragment(&plans[0], &plans[1], false));
        let status = |plan: &Plan| {
            assess(plan, Effort::QUICK).ok().map(|assessment| assessment.summary().status)
        };
        assert_ne!(status(&plans[0]), status(&plans[1]));
        assert_eq!([&current, &proposed].map(status), plans.each_ref().map(status));
        let change = ChangeSummary::new(Transition::new(&current, &proposed));
        assert_eq!(change.title, "Add one 2 TiB host, move 2 VMs");
        let debug_text = format!("{current:?} {proposed:?}");
        for name in ["Secret", "pve", "app1", "db1"] {
            assert!(!debug_text.contains(name), "{name}");
        }
    }

    #[test]
    fn a_new_vm_does_not_shift_the_hidden_names_of_a_proposal() {
        let mut proposed = cluster();
        proposed.vms.push(VmGroup::new("a", Memory::from_gib(1), 1));
        let (current, proposed) = open_fragment(&shared_fragment(&cluster(), &proposed, false));
        assert_eq!(current.vms, proposed.vms[..proposed.vms.len() - 1]);
    }

    #[test]
    fn rejects_truncated_newer_and_mismatched_proposals() {
        let current = cluster();
        let text = run_sync(WriteProposal(Shared::new(enlarged())), &current);
        assert_eq!(decode(&current, None, &text), Ok(enlarged()));
        for length in 0..text.len() {
            assert!(decode(&current, None, &text[..length]).is_err(), "{length}");
        }
        assert!(decode(&current, None, &text.replacen('1', "2", 1)).is_err());
        let mut edited = current.clone();
        edited.vms[0].vcpus += 1;
        assert!(decode(&edited, None, &text).is_err());
        assert_eq!(apply_runs(&current.vms, "2-0-0", &[]), None);
    }
}
