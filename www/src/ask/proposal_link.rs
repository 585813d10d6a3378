//! Encodes a proposal for the address, where it follows `proposal=`.
//!
//! Version 1 is `1.BASE.RUNS.PLAN`. Every released version stays readable.
//!
//! | Part | Content |
//! |---|---|
//! | `BASE` | The first characters of the link to today's plan, which contain its checksum |
//! | `RUNS` | Numbers joined by `-`, in threes: keep this many of today's VM groups, skip this many, and take this many from `PLAN` |
//! | `PLAN` | The link payload of the proposed plan, without the kept groups. Its remaining groups follow the runs |

use headroom::format::link;
use headroom::model::{HostGroup, PlacementRule, Plan, VmGroup};
use serde::{Deserialize, Serialize};

use super::{Ask, WorkerCache};
use crate::kit::Shared;
use crate::report::change::hosts_of;
use crate::state::open::Refusal;

const VERSION: &str = "1";
/// The length of `BASE`.
const BASE_LENGTH: usize = 8;

/// The text of a proposed change of the plan.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct WriteProposal(pub Shared<Plan>);

impl Ask for WriteProposal {
    type Answer = String;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(String)) -> String {
        let today = desk.plan();
        encode(&today, &link::encode(&today), &self.0)
    }
}

/// The proposed plan in a text, if the text belongs to the plan.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ReadProposal {
    /// What follows `proposal=`.
    pub text: String,
    /// The payload from which the plan was opened. Another release may have written it differently.
    pub link: Option<String>,
}

impl Ask for ReadProposal {
    type Answer = Result<Plan, Refusal>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        decode(&desk.plan(), self.link.as_deref(), &self.text)
    }
}

/// What follows the `#` of a link to the plan and its proposal.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ToSharedLink {
    /// Whether the link contains names. Both statuses are the same either way.
    pub with_names: bool,
    /// The proposed plan.
    pub proposed: Option<Shared<Plan>>,
}

impl Ask for ToSharedLink {
    type Answer = String;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(String)) -> String {
        let today = desk.plan();
        let shared = |plan: &Plan, other: &Plan| {
            if self.with_names {
                plan.clone()
            } else {
                anonymized_like(plan, other)
            }
        };
        let Some(proposed) = &self.proposed else {
            return link::encode(&shared(&today, &today));
        };
        let (today, proposed) = (shared(&today, proposed), shared(proposed, &today));
        let payload = link::encode(&today);
        format!("{payload}&proposal={}", encode(&today, &payload, &proposed))
    }
}

/// Hides the names of a plan, and numbers them as if it also had the hosts, VMs and rules of
/// `other`. A host then has the same number in both plans.
fn anonymized_like(plan: &Plan, other: &Plan) -> Plan {
    if std::ptr::eq(plan, other) {
        return link::anonymized(plan);
    }
    let mut both = plan.clone();
    let missing = hosts_of(other).filter(|(name, _)| plan.host_called(name).is_none());
    let missing = missing.map(|(name, group)| HostGroup {
        name,
        count: 1,
        ..group.clone()
    });
    both.hosts.extend(missing);
    let extra_hosts = both.hosts.len() - plan.hosts.len();
    let extra_vms = other.vm_count().saturating_sub(plan.vm_count());
    both.vms.extend(other.vms.last().map(|group| VmGroup {
        name: String::new(),
        count: u32::try_from(extra_vms).unwrap_or(u32::MAX),
        ..group.clone()
    }));
    let of_vms = other.vms.iter();
    let of_vms = of_vms.flat_map(|vm| vm.anti_affinity.iter().chain(&vm.affinity));
    let rules = of_vms.chain(other.rules.iter().map(|rule| &rule.name));
    both.rules.extend(rules.map(|name| PlacementRule {
        name: name.clone(),
        ..PlacementRule::default()
    }));
    let mut hidden = link::anonymized(&both);
    hidden.hosts.truncate(hidden.hosts.len() - extra_hosts);
    hidden.vms.truncate(plan.vms.len());
    hidden.rules.truncate(plan.rules.len());
    hidden
}

/// Writes the proposed plan whole or without today's VM groups, whichever is shorter.
fn encode(today: &Plan, payload: &str, proposed: &Plan) -> String {
    let base = payload.get(..BASE_LENGTH).unwrap_or(payload);
    let (runs, vms) = difference(&today.vms, &proposed.vms);
    let runs: Vec<String> = runs.iter().flatten().map(usize::to_string).collect();
    let rest = link::encode(&Plan {
        vms,
        ..proposed.clone()
    });
    let partial = format!("{VERSION}.{base}.{}.{rest}", runs.join("-"));
    let whole = format!("{VERSION}.{base}..{}", link::encode(proposed));
    if partial.len() < whole.len() {
        partial
    } else {
        whole
    }
}

/// The runs that turn today's groups into the proposed ones, and the groups that they take.
fn difference(today: &[VmGroup], proposed: &[VmGroup]) -> (Vec<[usize; 3]>, Vec<VmGroup>) {
    let (mut runs, mut taken) = (Vec::new(), Vec::new());
    let [mut keep, mut skip, mut take] = [0; 3];
    let mut known = today.iter().peekable();
    // Groups are compared where both lists have passed the same number of VMs.
    let (mut passed_today, mut passed) = (0_u64, 0_u64);
    for group in proposed {
        while let Some(skipped) = known.next_if(|_| passed_today < passed) {
            passed_today += u64::from(skipped.count);
            skip += 1;
        }
        passed += u64::from(group.count);
        if known.next_if_eq(&group).is_none() {
            take += 1;
            taken.push(group.clone());
            continue;
        }
        passed_today += u64::from(group.count);
        if skip + take > 0 {
            runs.push([keep, skip, take]);
            [keep, skip, take] = [0; 3];
        }
        keep += 1;
    }
    runs.push([keep, skip, take]);
    (runs, taken)
}

fn decode(today: &Plan, payload: Option<&str>, text: &str) -> Result<Plan, Refusal> {
    let refusal = |cause: &str, action: &str| Refusal {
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
    if !payload.is_some_and(is_base) && !is_base(&link::encode(today)) {
        return Err(refusal(
            "The proposed change in the address was made for a different plan.",
            "Preview the fix again, or ask for a link from Share.",
        ));
    }
    proposed.vms = restored(&today.vms, runs, &proposed.vms).ok_or_else(damaged)?;
    Ok(proposed)
}

/// The inverse of [`difference`]; `None`: the runs do not match the groups.
fn restored(mut today: &[VmGroup], runs: &str, mut taken: &[VmGroup]) -> Option<Vec<VmGroup>> {
    let numbers = runs.split_terminator('-').map(|number| number.parse().ok());
    let numbers: Vec<usize> = numbers.collect::<Option<_>>()?;
    let mut groups = Vec::new();
    for run in numbers.chunks(3) {
        let &[keep, skip, take] = run else {
            return None;
        };
        groups.extend_from_slice(today.split_off(..keep)?);
        today.split_off(..skip)?;
        groups.extend_from_slice(taken.split_off(..take)?);
    }
    groups.extend_from_slice(taken);
    Some(groups)
}

#[cfg(test)]
mod tests {
    use headroom::assess::assess;
    use headroom::settings::Effort;
    use headroom::units::Memory;

    use super::*;
    use crate::ask::at_once;
    use crate::report::change::Change;
    use crate::report::change::tests::{cluster, enlarged};

    /// Today's plan and the proposed one, as a recipient opens them.
    fn opened(fragment: &str) -> (Plan, Plan) {
        let (payload, text) = fragment.split_once("&proposal=").expect("a proposal");
        let today = link::decode(&format!("https://example.org/#{fragment}&/short"));
        let today = today.expect("today's plan");
        let proposed = decode(&today, Some(payload), text).expect("a proposed plan");
        (today, proposed)
    }

    fn shared(today: &Plan, proposed: &Plan, with_names: bool) -> String {
        let proposed = Some(Shared::new(proposed.clone()));
        at_once(
            ToSharedLink {
                with_names,
                proposed,
            },
            today,
        )
    }

    #[test]
    fn a_version_1_link_opens() {
        let fragment = include_str!("../../tests/proposal-v1.txt").trim();
        assert_eq!(opened(fragment), (cluster(), enlarged()));
        let [a, b, c, x, y] =
            ["a", "b", "c", "x", "y"].map(|name| VmGroup::new(name, Memory::ZERO, 1));
        let groups = restored(
            &[a.clone(), b, c.clone()],
            "1-1-1-1-0-0",
            &[x.clone(), y.clone()],
        );
        assert_eq!(groups, Some(vec![a, x, c, y]));
    }

    #[test]
    fn unchanged_vms_are_not_repeated() {
        let mut today = cluster();
        let named = |at: u64| {
            VmGroup::new(
                &format!("vm{}", at * 7919 % 1000),
                Memory::from_gib(1 + at % 7),
                1,
            )
        };
        today.vms.extend((0..300).map(named));
        let mut proposed = today.clone();
        proposed.vms[0].count = 3;
        proposed
            .vms
            .insert(1, VmGroup::new("app4", Memory::from_gib(64), 4));
        proposed.vms[100].current_hosts = vec!["pve2.example.org".to_owned()];
        proposed.vms.push(named(300));
        let fragment = shared(&today, &proposed, true);
        assert!(fragment.len() < link::encode(&today).len() * 3 / 2);
        assert_eq!(opened(&fragment), (today, proposed));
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
        let (today, proposed) = opened(&shared(&plans[0], &plans[1], false));
        let status = |plan: &Plan| {
            assess(plan, Effort::QUICK)
                .answers
                .map(|answers| answers.summary().status)
        };
        assert_ne!(status(&plans[0]), status(&plans[1]));
        assert_eq!(
            [&today, &proposed].map(status),
            plans.each_ref().map(status)
        );
        let change = Change::between(&today, &proposed);
        assert_eq!(change.title, "Add one 2 TiB host, move 2 VMs");
        let everything = format!("{today:?} {proposed:?}");
        for name in ["Secret", "pve", "app1", "db1"] {
            assert!(!everything.contains(name), "{name}");
        }
    }

    #[test]
    fn a_proposal_opens_only_whole_and_for_its_own_plan() {
        let today = cluster();
        let text = at_once(WriteProposal(Shared::new(enlarged())), &today);
        assert_eq!(decode(&today, None, &text), Ok(enlarged()));
        for length in 0..text.len() {
            assert!(decode(&today, None, &text[..length]).is_err(), "{length}");
        }
        assert!(decode(&today, None, &text.replacen('1', "2", 1)).is_err());
        let mut edited = today.clone();
        edited.vms[0].vcpus += 1;
        assert!(decode(&edited, None, &text).is_err());
        assert_eq!(restored(&today.vms, "2-0-0", &[]), None);
    }
}
