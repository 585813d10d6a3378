//! Warnings about data that is missing from the source plans, and about settings that the new
//! cluster ignores.

use headroom_model::base::words::list;
use headroom_model::model::StorageKind;
use headroom_model::model::{
    CheckKind, FailureUnit, HostGroup, ImportNote, NoteResult, Plan, Power, Shed, VmGroup,
};
use headroom_model::settings::fields::Field;
use headroom_model::settings::{EffectivePolicy, HasSettings};

use super::errors::named_vms;

const INCOMPLETE_INVENTORY: &str = "The inventory is incomplete, so you may need more hosts.";

/// Whether a note reports VMs, rules or CPU load that are missing from an inventory.
pub(super) fn is_gap(note: &ImportNote) -> bool {
    match note.check {
        CheckKind::Inventory | CheckKind::Cpu => {
            note.result != NoteResult::Read && !note.is_platform_guess()
        }
        CheckKind::Rules => note.result == NoteResult::Unread,
        _ => false,
    }
}

/// Names the running VMs that match. `None` if there are none.
fn running_vms(sources: &[Plan], include: impl Fn(&VmGroup) -> bool) -> Option<String> {
    let groups = sources.iter().flat_map(|source| &source.vms);
    named_vms(groups.filter(|vm| vm.power == Power::Running && include(vm)))
}

/// The running VMs that HA does not restart, including all of a cluster in which it is off.
fn unprotected_vms(sources: &[Plan]) -> Option<String> {
    let mut groups = Vec::new();
    for source in sources {
        let is_off = source.policy.ha_enabled == Some(false) || source.host_count() == 1;
        let running = source.vms.iter().filter(|vm| vm.power == Power::Running);
        groups.extend(running.filter(|vm| is_off || !vm.restarts()));
    }
    named_vms(groups)
}

/// Whether the given hosts are all in a known unit of this kind. Hosts to buy have no rack or site.
pub(super) fn has_locations(hosts: &[HostGroup], unit: FailureUnit) -> bool {
    unit == FailureUnit::Host
        || !hosts.is_empty() && hosts.iter().all(|host| host.fails_with(unit).is_some())
}

/// The reasons why the real need may exceed the result.
pub(super) struct Warnings {
    /// The texts of the import notes about gaps. `None` if the inventory is complete.
    gaps: Option<Vec<String>>,
    pub others: Vec<String>,
}

impl Warnings {
    /// All warnings.
    pub fn texts(&self) -> Vec<String> {
        const RESOLVE: &str = "A saved plan stays unconfirmed until you resolve its import notes.";
        let incomplete = self.gaps.iter().map(|notes| {
            let notes = notes.iter().map(String::as_str);
            Vec::from_iter([INCOMPLETE_INVENTORY].into_iter().chain(notes).chain([RESOLVE]))
                .join(" ")
        });
        incomplete.chain(self.others.iter().cloned()).collect()
    }

    /// The same without the import notes, for readers who have not seen the import.
    pub(crate) fn without_notes(&self) -> Vec<String> {
        let incomplete = self.gaps.iter().map(|_| INCOMPLETE_INVENTORY.to_owned());
        incomplete.chain(self.others.iter().cloned()).collect()
    }
}

/// The warnings about these sources. `kept_unit` is what the result's target counts.
pub(super) fn warnings(sources: &[Plan], gaps: &[ImportNote], kept_unit: FailureUnit) -> Warnings {
    const MAX_NOTES: usize = 3;
    let notes = gaps.iter().filter_map(ImportNote::full_text).take(MAX_NOTES);
    let unit = sources.iter().filter_map(|source| source.policy.failure_unit).max();
    let domains = unit.filter(|unit| *unit > kept_unit).map(|unit| {
        let noun = if unit == FailureUnit::Site { "site" } else { "fault domain" };
        format!(
            "The target of surviving a {noun} failure is dropped, because this sizing covers \
             only host failures. A sizing can also cover the loss of one of two rooms."
        )
    });
    Warnings { gaps: (!gaps.is_empty()).then(|| notes.collect()), others: Vec::from_iter(domains) }
}

/// The note about a target of the sources that `result` lacks. It leaves the status unconfirmed.
pub(super) fn unchecked<'a>(
    sources: impl Iterator<Item = &'a Plan>,
    result: &Plan,
) -> Option<ImportNote> {
    let unit = |plan: &Plan| plan.policy.failure_unit.unwrap_or(FailureUnit::Host);
    let target = sources.map(unit).max().unwrap_or(FailureUnit::Host);
    let noun = if target == FailureUnit::Site { "site" } else { "fault domain" };
    (target > unit(result)).then(|| {
        let text =
            format!("The plan must survive a {noun} failure, but only host failures were checked.");
        ImportNote::new(CheckKind::Capacity, NoteResult::Unread, text)
    })
}

/// The note that each row of a list is assumed to be one VM. It stays with those VMs.
pub(super) fn assumed_counts(sources: &[Plan]) -> Option<&ImportNote> {
    sources.iter().flat_map(|plan| &plan.import_notes).find(|note| note.assumes_single_vms())
}

/// What a sizing of new hosts changes or ignores.
pub(super) fn assumptions(sources: &[Plan]) -> Vec<String> {
    let sentences = [
        sources.iter().any(is_imported_vsan).then_some(
            "vSAN reports used space with its copies. Where the export has a VM's disk capacity, \
             its used space is divided by the ratio of provisioned space to that capacity.",
        ),
        assumed_counts(sources).map(|_| "The list has no counts, so there is one VM for each row."),
        (sources.len() > 1).then_some(
            "The VMs of all inputs form one cluster, which gets the settings of the first input.",
        ),
    ];
    let others = sentences.into_iter().flatten().map(str::to_owned);
    vm_changes(sources, &[]).1.into_iter().chain(others).collect()
}

/// How the new cluster treats the VMs differently, as short names and as sentences. `hosts` is empty
/// unless they are given.
pub(super) fn vm_changes(
    sources: &[Plan],
    hosts: &[HostGroup],
) -> (Vec<&'static str>, Vec<String>) {
    let note_if_any = |is_true: &dyn Fn(&Plan) -> bool, name: &'static str, text: &str| {
        sources.iter().any(is_true).then(|| (name, text.to_owned()))
    };
    let is_restricted = |vm: &VmGroup| {
        vm.host_bound || vm.local_disks || !vm.usable_hosts().is_empty() || !vm.copies_on.is_empty()
    };
    let has_domain_rule = |plan: &Plan| {
        let vm_rule_scopes = plan.vms.iter().flat_map(|vm| [vm.affinity_by, vm.anti_affinity_by]);
        vm_rule_scopes
            .chain(plan.rules.iter().map(|rule| rule.by))
            .any(|unit| !has_locations(hosts, unit))
    };
    let lacks_rules = |note: &ImportNote| {
        (note.check, note.result) == (CheckKind::Rules, NoteResult::NotExported)
    };
    let sentences = [
        unprotected_vms(sources).map(|vms| {
            let text = format!(
                "The new cluster protects all VMs, including {vms} that HA does not restart today."
            );
            ("HA for all VMs", text)
        }),
        note_if_any(
            &|plan| EffectivePolicy::from_plan(plan).shed.value != Shed::Nothing,
            "VMs of every priority restart",
            "VMs of every priority keep running after a failure.",
        ),
        running_vms(sources, is_restricted).map(|vms| {
            (
                "any VM may run on any host",
                format!("Restrictions to present hosts are ignored for {vms}."),
            )
        }),
        note_if_any(
            &has_domain_rule,
            "rules only by host",
            "Rules for racks or sites are not carried over, so anti-affinity separates VMs only by host.",
        ),
        note_if_any(
            &|plan| plan.import_notes.iter().any(lacks_rules),
            "placement rules unknown",
            "The export contains no placement rules. Large anti-affinity rules may need more hosts.",
        ),
        note_if_any(
            &|plan| !plan.pools.is_empty(),
            "one storage pool",
            "The disks of all storage pools move to one pool.",
        ),
        note_if_any(
            &|plan| !plan.services.is_empty(),
            "services not carried over",
            "The services of the plan are not carried over.",
        ),
    ];
    sentences.into_iter().flatten().unzip()
}

/// Names the settings of a source that a new plan does not have.
pub(super) fn dropped_settings(source: &Plan, new: &Plan) -> Option<String> {
    let is_dropped = |field: &&Field<Plan>| {
        field.entered(source).is_some()
            && field.entered(new).is_none()
            && !field.path.starts_with("policy.cpuLoad")
            && !field.path.starts_with("storage.space")
    };
    let describe = |field: &Field<Plan>| {
        let value = field.entered(source).map(|value| field.phrase(value)).unwrap_or_default();
        format!("“{}” ({value})", field.label)
    };
    let labels: Vec<String> = Plan::fields().filter(is_dropped).map(describe).collect();
    (!labels.is_empty()).then(|| {
        format!(
            "The new cluster does not get these settings of today's cluster: {}.",
            list(labels, usize::MAX)
        )
    })
}

fn is_imported_vsan(plan: &Plan) -> bool {
    plan.is_imported()
        && matches!(plan.storage_kind(), StorageKind::VsanOriginal | StorageKind::VsanExpress)
}
