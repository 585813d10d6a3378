//! Worker requests for fixes, the preview of a proposed plan, and its scripts.

use headroom_analysis::advice::transition::Transition;
use headroom_analysis::analysis::Analysis;
use headroom_model::model::Plan;
use headroom_output::export::{moves_between, placement_between, preferences_between};
use headroom_text::report::blocks::Table;
use headroom_text::report::change::{ChangeSummary, changed_vms_table, hosts_of};
use headroom_text::report::verified_headroom;
use serde::{Deserialize, Serialize};

use super::plan_io::Exported;
use super::{WorkerCache, WorkerRequest};
use crate::report::Report;
use crate::report::fixes::{Choices, Fixes};
use crate::shared::Shared;

/// Requests the ranked fixes of the plan. The best one so far arrives as a partial response.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindFixes;

impl WorkerRequest for FindFixes {
    type Response = Fixes;

    fn handle(self, cache: &mut WorkerCache, emit: &mut dyn FnMut(Fixes)) -> Fixes {
        let analysis = cache.analysis();
        let plan = analysis.plan();
        let advice = analysis.next_actions(&mut |so_far| {
            let best = so_far.actions.first();
            if best.is_some_and(|best| best.then.improves_on(&so_far.now)) {
                emit(Fixes::new(plan, so_far, 1));
            }
        });
        let fixes = advice.map(|advice| Fixes::new(plan, advice, usize::MAX));
        fixes.unwrap_or_default().with_choices(analysis)
    }
}

/// Requests the choices of the plan's verdict, which take less time than all fixes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindChoices;

impl WorkerRequest for FindChoices {
    type Response = Choices;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Choices)) -> Choices {
        cache.analysis().overview().map(Choices::new).unwrap_or_default()
    }
}

/// Assesses a proposal. The plan sent with the request is the proposed plan, and the field is the
/// current plan.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct AssessProposal(pub Shared<Plan>);

/// A proposed plan's results.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ProposalPreview {
    /// The differences from the current plan.
    pub change: ChangeSummary,
    /// Every VM that moves or gets a restart preference.
    pub vms: Shared<Table>,
    /// The names of the hosts that do not exist yet.
    pub new_hosts: Vec<String>,
    /// The assessment of the proposed plan.
    pub report: Report,
    /// How many VMs can be added with no other change, in the current and in the proposed plan.
    pub headroom: [String; 2],
}

impl WorkerRequest for AssessProposal {
    type Response = ProposalPreview;

    fn handle(
        self,
        cache: &mut WorkerCache,
        _: &mut dyn FnMut(ProposalPreview),
    ) -> ProposalPreview {
        let analysis = cache.analysis();
        let plan = analysis.plan();
        let hosts = hosts_of(plan).map(|(name, _)| name);
        let current = Analysis::for_plan(&self.0);
        ProposalPreview {
            new_hosts: hosts
                .filter(|name| self.0.host_index(name).is_none())
                .map(|name| plan.host_label(&name).to_owned())
                .collect(),
            change: ChangeSummary::new(Transition::new(&self.0, plan)),
            vms: Shared::new(changed_vms_table(&self.0, plan)),
            headroom: [&current, analysis].map(|analysis| {
                verified_headroom(analysis.overview().and_then(|overview| overview.headroom()))
                    .number
            }),
            report: Report::new(analysis, None),
        }
    }
}

/// A kind of script that carries out a change.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ScriptKind {
    /// Moves VMs.
    Moves,
    /// Installs restart preferences.
    Preferences,
    /// Lists the present and the proposed host of each VM, as CSV.
    Placement,
}

/// Requests the script that turns the current plan into a proposed one. The response is `None` if
/// there is no such script.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ToScript {
    /// Which script.
    pub kind: ScriptKind,
    /// The proposed plan.
    pub proposed: Shared<Plan>,
}

impl WorkerRequest for ToScript {
    type Response = Option<Exported>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let (current, proposed) = (cache.plan(), &*self.proposed);
        let script = match self.kind {
            ScriptKind::Moves => moves_between(&current, proposed),
            ScriptKind::Placement => placement_between(&current, proposed),
            ScriptKind::Preferences => {
                preferences_between(&current, proposed, cache.analysis().effort())
            }
        };
        script.map(Exported::from)
    }
}

#[cfg(test)]
mod tests {
    use headroom_assess::assess::checks::SummaryStatus;
    use headroom_model::model::{
        CheckKind, HostGroup, ImportNote, NoteResult, PlatformId, VmGroup, VmOverhead, Witness,
    };
    use headroom_model::units::Memory;

    use super::*;
    use crate::requests::run_sync;

    /// Three hosts of 64 GiB. Each VM is given as `(memory in GiB, host number)`.
    fn cluster(platform: PlatformId, vms: &[(u64, u32)]) -> Plan {
        let mut plan = Plan::empty("", platform);
        plan.hosts
            .push(HostGroup { count: 3, ..HostGroup::new("node1", Memory::from_gib(64), 16) });
        for (index, (gib, host)) in vms.iter().enumerate() {
            plan.vms.push(VmGroup {
                current_hosts: vec![format!("node{host}")],
                ..VmGroup::new(&format!("vm{index}"), Memory::from_gib(*gib), 2)
            });
        }
        plan
    }

    #[test]
    fn every_fix_has_the_status_of_its_preview_and_none_is_unsafe() {
        let misplaced = cluster(PlatformId::HyperV2022, &[(44, 1), (24, 2), (24, 3)]);
        let full = cluster(PlatformId::HyperV2022, &[(44, 1), (44, 2), (44, 3)]);
        let mut without_ha = full.clone();
        without_ha.policy.ha_enabled = Some(false);
        let mut pair = cluster(PlatformId::Proxmox, &[(8, 1), (8, 2)]);
        (pair.hosts[0].count, pair.policy.witness) = (2, Some(Witness::None));
        let options = run_sync(FindFixes, &misplaced).options;
        assert!(
            options.iter().any(|option| option.change.title.starts_with("Buy 2 hosts of 64 GiB"))
        );
        for (plan, title) in [
            (misplaced, "Move vm1 from node2 to node3"),
            (full, "Add 32 GiB of memory to each host"),
            (without_ha, "Add 32 GiB to each host and enable HA"),
            (pair, "Add a quorum device"),
        ] {
            let fixes = run_sync(FindFixes, &plan);
            assert_eq!(fixes.options[0].change.title, title);
            for option in fixes.options {
                assert_ne!(option.status, SummaryStatus::NotSafe);
                let proposed = option.plan.expect("a plan");
                let preview = run_sync(AssessProposal(Shared::new(plan.clone())), &proposed);
                let answers = preview.report.answers.expect("no errors");
                assert_eq!(answers.verdict.summary.status, option.status, "{title}");
                assert_eq!(preview.change.lines, option.change.lines);
            }
        }
    }

    #[test]
    fn each_preview_is_the_plan_that_the_cli_exports() {
        use headroom_document::document;
        use headroom_output::export::for_fix;
        use test_support::clusters::{doubtful_plan, seeds};

        use crate::report::second_plan::SecondPlan;

        for plan in seeds(&[5, 11], 40).into_iter().map(doubtful_plan) {
            let analysis = Analysis::for_plan(&plan);
            let export = |fix| Some(for_fix(&plan, fix, "plan", analysis.effort())?.text);
            let actions = &analysis.next_actions(&mut |_| {}).expect("no errors").actions;
            for (option, action) in run_sync(FindFixes, &plan).options.iter().zip(actions) {
                assert_eq!(option.plan.as_deref().map(document::encode), export(action));
            }
            let second = analysis.overview().and_then(SecondPlan::new);
            if let Some(proposal) = second.and_then(|second| second.proposal) {
                assert_eq!(Some(document::encode(&proposal)), export(&actions[0]));
            }
        }
    }

    #[test]
    fn a_fix_that_needs_a_new_import_has_no_preview() {
        let mut plan = cluster(PlatformId::HyperV2022, &[(8, 1), (8, 2)]);
        plan.import_notes
            .push(ImportNote { result: NoteResult::Unread, ..ImportNote::read(CheckKind::Rules) });
        let best = &run_sync(FindFixes, &plan).options[0];
        assert_eq!(best.change.title, "Import the cluster again with its placement rules");
        assert_eq!(best.plan, None);
    }

    #[test]
    fn the_script_of_a_fix_makes_the_moves_that_it_lists() {
        let plan = cluster(PlatformId::HyperV2022, &[(44, 1), (24, 2), (24, 3)]);
        let best = run_sync(FindFixes, &plan).options.remove(0);
        let (line, proposed) = (&best.change.lines[0], best.plan.expect("a plan"));
        let kind = ScriptKind::Moves;
        let script = run_sync(ToScript { kind, proposed }, &plan).expect("a script");
        let (from, to) = line.detail.split_once(" → ").expect("a move");
        let step = format!("Name = '{}'; From = '{from}'; To = '{to}'", line.subject);
        assert!(script.text.contains(&step), "{step}: {}", script.text);
    }

    #[test]
    fn the_script_of_a_fix_installs_the_preferences_that_it_lists() {
        let vms = [(10, 1), (36, 1), (20, 2), (44, 3)];
        let mut plan = cluster(PlatformId::KvmPacemaker, &vms);
        plan.hosts[0].reserve = Some(Memory::ZERO);
        plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
        let mut options = run_sync(FindFixes, &plan).options.into_iter();
        let fix = options.find(|option| option.change.has_preferences);
        let fix = fix.expect("a fix with preferences");
        let (kind, proposed) = (ScriptKind::Preferences, fix.plan.expect("a plan"));
        let with_preferences = proposed.vms.iter().filter(|vm| !vm.preferred_owners.is_empty());
        let with_preferences: Vec<VmGroup> = with_preferences.cloned().collect();
        let request = ToScript { kind, proposed };
        let script = run_sync(request.clone(), &plan).expect("a script");
        // VMs that the change adds need the same script.
        plan.vms.clear();
        assert!(ChangeSummary::new(Transition::new(&plan, &request.proposed)).has_preferences);
        assert_eq!(run_sync(request, &plan).expect("a script").text, script.text);
        let steps: Vec<&str> =
            script.text.lines().filter(|line| line.trim_start().starts_with("prefer ")).collect();
        assert_eq!(steps.len(), with_preferences.len(), "{}", script.text);
        for (step, vm) in steps.iter().zip(&with_preferences) {
            assert!(step.contains(&vm.name) && step.contains(&vm.preferred_owners[1]), "{step}");
        }
    }
}
