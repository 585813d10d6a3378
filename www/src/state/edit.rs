//! The edits that change a plan.

use std::rc::Rc;

use headroom_model::edit::copies::{Purpose, copy_host, copy_vm};
use headroom_model::edit::references::follow_renames;
use headroom_model::edit::resolve_note;
use headroom_model::model::{
    HostGroup, PlacementRule, Plan, Pool, ProbeVm, Service, VmGroup, fresh_name,
};
use headroom_model::units::{Memory, Percent};

use super::rows::RowShift;
use super::rules::RuleId;
use super::{Field, Paste, Patch, Path, TableKind};

/// One change of a plan.
#[derive(Debug, Clone, PartialEq)]
pub enum Edit {
    /// Sets a field from typed text or an option key. Empty text resets an optional field to its
    /// default.
    Text(Field, String),
    /// Adds a host like the last one.
    AddHost,
    /// Duplicates the host group at this index.
    DuplicateHost(usize),
    /// Removes a host group.
    RemoveHost(usize),
    /// Adds a VM.
    AddVm,
    /// Duplicates the VM group at this index.
    DuplicateVm(usize),
    /// Removes a VM group.
    RemoveVm(usize),
    /// Adds a storage pool.
    AddPool,
    /// Removes one of the additional storage pools.
    RemovePool(usize),
    /// Adds a service.
    AddService,
    /// Removes a service.
    RemoveService(usize),
    /// Adds a placement rule.
    AddRule,
    /// Removes a placement rule and the VMs' references to it.
    RemoveRule(usize),
    /// Adds VMs to a rule (true) or removes them from it (false).
    Assign(RuleId, Vec<usize>, bool),
    /// Marks an import note as resolved. It stays in the plan, so that an update recognizes it.
    ResolveNote(usize),
    /// Sets the VM size in which headroom is counted. `None` selects the median size.
    SetProbe(Option<ProbeVm>),
    /// Sets the monthly growth in the number of VMs. `None` means no growth.
    SetGrowth(Option<Percent>),
    /// Writes this text into one field of these rows.
    SetInRows(TableKind, Vec<usize>, Path, String),
    /// Pastes spreadsheet cells.
    Paste(Paste),
    /// Inserts the hosts or VMs of an imported plan below this row.
    Insert(TableKind, usize, Rc<Plan>),
    /// Replaces the whole plan, for example with the result of a dialog.
    Replace(Rc<Plan>),
    /// Replaces the whole plan after a keystroke in the cluster form.
    Describe(Rc<Plan>),
    /// Changes a value that is not a [`Field`].
    Patch(Patch<Plan>),
    /// Like [`Edit::Patch`], but consecutive ones form a single undo step.
    Keystroke(Patch<Plan>),
}

impl Edit {
    /// The field that stands for the inputs which have none. Leaving such an input ends its undo step.
    pub const KEYSTROKE_FIELD: Field = Field::Platform;

    /// Adds a row to a table.
    pub fn add(table: TableKind) -> Edit {
        match table {
            TableKind::Hosts => Edit::AddHost,
            TableKind::Vms => Edit::AddVm,
        }
    }

    /// The field of a text edit. Consecutive edits of one field form a single undo step.
    pub fn typed_field(&self) -> Option<Field> {
        match self {
            Edit::Text(field, _) => Some(*field),
            Edit::Describe(_) | Edit::Keystroke(_) => Some(Edit::KEYSTROKE_FIELD),
            _ => None,
        }
    }

    /// How this edit shifts row indices, so that per-field state can move with its row.
    pub fn row_shift(&self) -> Option<RowShift> {
        match *self {
            Edit::DuplicateHost(index) => Some(RowShift::HostInserted(index + 1)),
            Edit::RemoveHost(index) => Some(RowShift::HostRemoved(index)),
            Edit::DuplicateVm(index) => Some(RowShift::VmInserted(index + 1)),
            Edit::RemoveVm(index) => Some(RowShift::VmRemoved(index)),
            Edit::RemovePool(index) => Some(RowShift::PoolRemoved(index)),
            Edit::RemoveService(index) => Some(RowShift::ServiceRemoved(index)),
            Edit::RemoveRule(index) => Some(RowShift::RuleRemoved(index)),
            _ => None,
        }
    }

    /// Applies the edit to `plan`. The error is a message that explains why the entered text is
    /// invalid.
    pub fn apply(&self, plan: &mut Plan) -> Result<(), String> {
        match self {
            Edit::Text(field, text) => {
                follow_renames(plan, field.path(), |plan| field.write(plan, text))?
            }
            Edit::AddHost => add_host(plan),
            Edit::DuplicateHost(index) => duplicate_host(plan, *index),
            Edit::RemoveHost(index) => remove(&mut plan.hosts, *index),
            Edit::AddVm => add_vm(plan),
            Edit::DuplicateVm(index) => duplicate_vm(plan, *index),
            Edit::RemoveVm(index) => remove(&mut plan.vms, *index),
            Edit::AddPool => add_pool(plan),
            Edit::RemovePool(index) => remove(&mut plan.pools, *index),
            Edit::AddService => add_service(plan),
            Edit::RemoveService(index) => remove(&mut plan.services, *index),
            Edit::AddRule => add_rule(plan),
            Edit::RemoveRule(index) => remove_rule(plan, *index),
            Edit::Assign(rule, vms, is_member) => rule.assign(plan, vms, *is_member),
            Edit::ResolveNote(index) => resolve_note(plan, *index),
            Edit::SetProbe(probe) => plan.probe = *probe,
            Edit::SetGrowth(growth) => plan.growth_per_month = *growth,
            Edit::SetInRows(table, rows, path, text) => {
                for row in rows {
                    table.field(*row, path).write(plan, text)?;
                }
            }
            Edit::Paste(paste) => match paste.table {
                TableKind::Hosts => paste.apply(plan, add_host)?,
                TableKind::Vms => paste.apply(plan, add_vm)?,
            },
            Edit::Insert(table, index, other) => table.insert(plan, *index, other),

            Edit::Replace(changed) | Edit::Describe(changed) => plan.clone_from(changed),
            Edit::Patch(patch) | Edit::Keystroke(patch) => patch.apply(plan),
        }
        plan.drop_ended_assumptions();
        Ok(())
    }
}

fn remove<T>(rows: &mut Vec<T>, index: usize) {
    if index < rows.len() {
        rows.remove(index);
    }
}

fn add_host(plan: &mut Plan) {
    let mut host = match plan.hosts.last() {
        Some(last) => HostGroup { count: 1, ..copy_host(last, &last.name) },
        None => HostGroup::new("host1", Memory::from_gib(256), 32),
    };
    host.name = unused_host_name(plan, &host);
    plan.hosts.push(host);
    headroom_model::edit::admit_hosts(plan, plan.hosts.len() - 1..usize::MAX);
}

fn duplicate_host(plan: &mut Plan, index: usize) {
    if let Some(mut host) = plan.hosts.get(index).map(|host| copy_host(host, &host.name)) {
        host.name = unused_host_name(plan, &host);
        plan.hosts.insert(index + 1, host);
        headroom_model::edit::admit_hosts(plan, index + 1..index + 2);
    }
}

fn add_vm(plan: &mut Plan) {
    let mut vm = VmGroup::new("vm1", Memory::from_gib(8), 2);
    vm.name = unused_vm_name(plan, &vm);
    plan.vms.push(vm);
}

fn duplicate_vm(plan: &mut Plan, index: usize) {
    if let Some(vm) = plan.vms.get(index) {
        let copy = copy_vm(vm, &unused_vm_name(plan, vm), Purpose::Duplicate);
        plan.vms.insert(index + 1, copy);
    }
}

fn add_pool(plan: &mut Plan) {
    let pools = plan.pools.iter().map(|pool| pool.name.as_str());
    let used_names = pools.chain(plan.storage.name.as_deref());
    let name = fresh_name(used_names.map(|name| (name, 1)), "pool2", 1);
    plan.pools.push(Pool { name, ..Pool::default() });
}

fn add_service(plan: &mut Plan) {
    let used_names = plan.services.iter().map(|service| service.name.as_str());
    plan.services.push(Service {
        name: fresh_name(used_names.map(|name| (name, 1)), "service1", 1),
        ..Service::default()
    });
}

fn add_rule(plan: &mut Plan) {
    let used_names = plan.rules.iter().map(|rule| (rule.name.as_str(), 1));
    plan.rules.push(PlacementRule {
        name: fresh_name(used_names, "rule1", 1),
        ..PlacementRule::default()
    });
}

fn remove_rule(plan: &mut Plan, index: usize) {
    if index >= plan.rules.len() {
        return;
    }
    let removed = plan.rules.remove(index).name;
    if plan.rules.iter().all(|rule| rule.name != removed) {
        for vm in &mut plan.vms {
            vm.rules.retain(|name| *name != removed);
        }
    }
}

fn unused_host_name(plan: &Plan, template: &HostGroup) -> String {
    let table = plan.hosts.iter();
    let used_names = table.map(|host| (host.name.as_str(), host.count));
    fresh_name(used_names, &template.name, template.count)
}

fn unused_vm_name(plan: &Plan, template: &VmGroup) -> String {
    let table = plan.vms.iter();
    let used_names = table.map(|vm| (vm.name.as_str(), vm.count));
    fresh_name(used_names, &template.name, template.count)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duplicate_keeps_its_demands_but_not_its_id() {
        let mut plan = crate::example::plan();
        (plan.vms[0].ids, plan.vms[0].gpu_parts) = (vec!["vm:240".to_owned()], 2);
        duplicate_vm(&mut plan, 0);
        assert_eq!((plan.vms[1].id(0), plan.vms[1].gpu_parts), (None, 2));
    }
    use headroom_model::model::PlatformId;

    #[test]
    fn renaming_or_removing_a_rule_updates_its_vms() {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        let rename = |name: &str| Edit::Text(Field::Rule(0, "rules[].name"), name.to_owned());
        let add_to_rules = Edit::Text(Field::Vm(0, "vms[].rules"), "rule1, rule2".to_owned());
        for edit in [Edit::AddVm, Edit::AddRule, Edit::AddRule, add_to_rules, rename("db")] {
            assert_eq!(edit.apply(&mut plan), Ok(()));
        }
        assert!(rename("rule2").apply(&mut plan).is_err());
        assert_eq!(plan.vms[0].rules, ["db", "rule2"]);

        let mut other = Plan::empty("", PlatformId::Proxmox);
        let insert = Edit::Insert(TableKind::Vms, 0, Rc::new(plan.clone()));
        assert_eq!(insert.apply(&mut other), Ok(()));
        assert_eq!(other.rules, plan.rules);

        assert_eq!(Edit::RemoveRule(0).apply(&mut plan), Ok(()));
        assert_eq!(plan.vms[0].rules, ["rule2"]);
    }

    #[test]
    fn vms_follow_a_renamed_host_through_every_keystroke() {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        let place = Edit::Text(Field::Vm(0, "vms[].currentHosts"), "host2".to_owned());
        for edit in [Edit::AddHost, Edit::AddHost, Edit::AddVm, place] {
            assert_eq!(edit.apply(&mut plan), Ok(()));
        }
        for (name, is_accepted) in [("host", true), ("host1", false), ("host10", true)] {
            let mut edited = plan.clone();
            let rename = Edit::Text(Field::Host(1, "hosts[].name"), name.to_owned());
            assert_eq!(rename.apply(&mut edited).is_ok(), is_accepted, "{name}");
            if is_accepted {
                plan = edited;
                assert_eq!(plan.vms[0].current_hosts, [name]);
            }
        }
    }

    #[test]
    fn naming_a_row_does_not_enumerate_huge_groups() {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        for edit in [Edit::AddHost, Edit::AddVm] {
            assert_eq!(edit.apply(&mut plan), Ok(()));
        }
        (plan.hosts[0].count, plan.vms[0].count) = (1_000_000_000, u32::MAX);
        for edit in [Edit::AddHost, Edit::AddVm, Edit::DuplicateHost(0), Edit::DuplicateVm(0)] {
            assert_eq!(edit.apply(&mut plan), Ok(()));
        }
        let hosts: Vec<&str> = plan.hosts.iter().map(|host| host.name.as_str()).collect();
        assert_eq!(hosts, ["host1", "host1000000002", "host1000000001"]);
        let vms: Vec<&str> = plan.vms.iter().map(|vm| vm.name.as_str()).collect();
        assert_eq!(vms, ["vm1", "vm4294967297", "vm4294967296"]);
    }
}
