//! The edits that change a plan.

use std::rc::Rc;

use headroom::model::{
    HostGroup, HostState, PlacementRule, Plan, Pool, ProbeVm, Service, VmGroup, fresh_name,
};
use headroom::units::{Memory, Percent};

use super::rows::Rows;
use super::rules::RuleId;
use super::{Field, Groups, Path};

/// One change of a plan.
#[derive(Debug, Clone, PartialEq)]
pub enum Edit {
    /// A text was typed, or an option chosen. Emptied optional fields go back to their default.
    Text(Field, String),
    /// Adds a host like the last one.
    AddHost,
    /// Adds a host group like this one.
    DuplicateHost(usize),
    /// Removes a host group.
    RemoveHost(usize),
    /// Adds a VM.
    AddVm,
    /// Adds a VM group like this one.
    DuplicateVm(usize),
    /// Removes a VM group.
    RemoveVm(usize),
    /// Adds a pool for disks.
    AddPool,
    /// Removes a pool beside the first one.
    RemovePool(usize),
    /// Adds a service.
    AddService,
    /// Removes a service.
    RemoveService(usize),
    /// Adds a placement rule.
    AddRule,
    /// Removes a placement rule, from its VMs too.
    RemoveRule(usize),
    /// Adds VMs to a rule (true) or removes them from it (false).
    Assign(RuleId, Vec<usize>, bool),
    /// Removes an import note that the user has resolved.
    RemoveNote(usize),
    /// Hosts that may fail at once; `None`: the default.
    SetTolerate(Option<u32>),
    /// The size of VM that headroom is counted in; `None`: the most frequent one.
    SetProbe(Option<ProbeVm>),
    /// A second size of VM to be added; `None`: the most frequent one that is not the first.
    SetSecondProbe(Option<ProbeVm>),
    /// By how much the number of VMs grows in a month; `None`: not at all.
    SetGrowth(Option<Percent>),
    /// Takes a host group into service or out of it.
    SetHostState(usize, HostState),
    /// Sorts hosts or VMs by a column.
    Sort(Groups, Path),
    /// Writes this text into one field of these rows.
    SetAll(Groups, Vec<usize>, Path, String),
    /// Cells of a spreadsheet were pasted into this row and column, and those after them.
    Paste(Groups, (usize, usize), Vec<Vec<String>>),
    /// Hosts or VMs that were read stand below this row.
    Insert(Groups, usize, Rc<Plan>),
    /// Where the VMs of each group run: the planned placement is adopted.
    Place(Vec<Vec<String>>),
    /// The plan as a dialog has changed it.
    Replace(Rc<Plan>),
}

impl Edit {
    /// Adds a row to a table.
    pub fn add(groups: Groups) -> Edit {
        match groups {
            Groups::Hosts => Edit::AddHost,
            Groups::Vms => Edit::AddVm,
        }
    }

    /// The field whose keystrokes are one step of undo.
    pub fn typing(&self) -> Option<Field> {
        match self {
            Edit::Text(field, _) => Some(*field),
            _ => None,
        }
    }

    /// How the rows of the tables shift: what is kept beside a field has to follow.
    pub fn rows(&self) -> Option<Rows> {
        match *self {
            Edit::DuplicateHost(at) => Some(Rows::HostInserted(at + 1)),
            Edit::RemoveHost(at) => Some(Rows::HostRemoved(at)),
            Edit::DuplicateVm(at) => Some(Rows::VmInserted(at + 1)),
            Edit::RemoveVm(at) => Some(Rows::VmRemoved(at)),
            Edit::RemovePool(at) => Some(Rows::PoolRemoved(at)),
            Edit::RemoveService(at) => Some(Rows::ServiceRemoved(at)),
            Edit::RemoveRule(at) => Some(Rows::RuleRemoved(at)),
            _ => None,
        }
    }

    /// Changes the plan; otherwise a sentence that says what is wrong with the text typed.
    pub fn apply(&self, plan: &mut Plan) -> Result<(), String> {
        match self {
            Edit::Text(field, text) => field.write(plan, text)?,
            Edit::AddHost => add_host(plan),
            Edit::DuplicateHost(at) => duplicate_host(plan, *at),
            Edit::RemoveHost(at) => remove(&mut plan.hosts, *at),
            Edit::AddVm => add_vm(plan),
            Edit::DuplicateVm(at) => duplicate_vm(plan, *at),
            Edit::RemoveVm(at) => remove(&mut plan.vms, *at),
            Edit::AddPool => add_pool(plan),
            Edit::RemovePool(at) => remove(&mut plan.pools, *at),
            Edit::AddService => add_service(plan),
            Edit::RemoveService(at) => remove(&mut plan.services, *at),
            Edit::AddRule => add_rule(plan),
            Edit::RemoveRule(at) => remove_rule(plan, *at),
            Edit::Assign(rule, vms, is_member) => rule.assign(plan, vms, *is_member),
            Edit::RemoveNote(at) => remove(&mut plan.import_notes, *at),
            Edit::SetTolerate(failures) => plan.policy.tolerate = *failures,
            Edit::SetProbe(probe) => plan.probe = *probe,
            Edit::SetSecondProbe(probe) => plan.second_probe = *probe,
            Edit::SetGrowth(growth) => plan.growth_per_month = *growth,
            Edit::SetHostState(at, state) => {
                if let Some(group) = plan.hosts.get_mut(*at) {
                    group.state = *state;
                }
            }
            Edit::Sort(groups, path) => groups.sort(plan, path),
            Edit::SetAll(groups, rows, path, text) => {
                for row in rows {
                    groups.field(*row, path).write(plan, text)?;
                }
            }
            Edit::Paste(groups, place, cells) => paste(plan, *groups, *place, cells)?,
            Edit::Insert(groups, at, other) => groups.insert(plan, *at, other),
            Edit::Place(hosts) => {
                for (group, hosts) in plan.vms.iter_mut().zip(hosts) {
                    group.current_hosts.clone_from(hosts);
                }
            }
            Edit::Replace(changed) => plan.clone_from(changed),
        }
        Ok(())
    }
}

/// Writes cells into the rows from `at` on and the columns from `column` on, adding rows where there are too few.
fn paste(
    plan: &mut Plan,
    groups: Groups,
    (at, column): (usize, usize),
    cells: &[Vec<String>],
) -> Result<(), String> {
    for (number, line) in cells.iter().enumerate() {
        let row = at + number;
        if row >= groups.len(plan) {
            Edit::add(groups).apply(plan)?;
        }
        for (text, path) in line.iter().zip(groups.columns().iter().skip(column)) {
            let written = groups.field(row, path).write(plan, text);
            written.map_err(|cause| format!("Line {}: {cause}", number + 1))?;
        }
    }
    Ok(())
}

fn remove<T>(rows: &mut Vec<T>, at: usize) {
    if at < rows.len() {
        rows.remove(at);
    }
}

fn add_host(plan: &mut Plan) {
    let mut host = match plan.hosts.last() {
        Some(last) => HostGroup {
            count: 1,
            ..last.clone()
        },
        None => HostGroup::new("host1", Memory::from_gib(256), 32),
    };
    host.name = fresh_host(plan, &host);
    plan.hosts.push(host);
}

fn duplicate_host(plan: &mut Plan, at: usize) {
    if let Some(mut host) = plan.hosts.get(at).cloned() {
        host.name = fresh_host(plan, &host);
        plan.hosts.insert(at + 1, host);
    }
}

fn add_vm(plan: &mut Plan) {
    let mut vm = VmGroup::new("vm1", Memory::from_gib(8), 2);
    vm.name = fresh_vm(plan, &vm);
    plan.vms.push(vm);
}

fn duplicate_vm(plan: &mut Plan, at: usize) {
    if let Some(mut vm) = plan.vms.get(at).cloned() {
        vm.name = fresh_vm(plan, &vm);
        plan.vms.insert(at + 1, vm);
    }
}

fn add_pool(plan: &mut Plan) {
    let pools = plan.pools.iter().map(|pool| pool.name.as_str());
    let taken = pools.chain(plan.storage.name.as_deref());
    let name = fresh_name(taken.map(|name| (name, 1)), "pool2", 1);
    plan.pools.push(Pool {
        name,
        ..Pool::default()
    });
}

fn add_service(plan: &mut Plan) {
    let taken = plan.services.iter().map(|service| service.name.as_str());
    plan.services.push(Service {
        name: fresh_name(taken.map(|name| (name, 1)), "service1", 1),
        ..Service::default()
    });
}

fn add_rule(plan: &mut Plan) {
    let taken = plan.rules.iter().map(|rule| (rule.name.as_str(), 1));
    plan.rules.push(PlacementRule {
        name: fresh_name(taken, "rule1", 1),
        ..PlacementRule::default()
    });
}

fn remove_rule(plan: &mut Plan, at: usize) {
    if at >= plan.rules.len() {
        return;
    }
    let removed = plan.rules.remove(at).name;
    if plan.rules.iter().all(|rule| rule.name != removed) {
        for vm in &mut plan.vms {
            vm.rules.retain(|name| *name != removed);
        }
    }
}

fn fresh_host(plan: &Plan, like: &HostGroup) -> String {
    let groups = plan.hosts.iter();
    let taken = groups.map(|host| (host.name.as_str(), host.count));
    fresh_name(taken, &like.name, like.count)
}

fn fresh_vm(plan: &Plan, like: &VmGroup) -> String {
    let groups = plan.vms.iter();
    let taken = groups.map(|vm| (vm.name.as_str(), vm.count));
    fresh_name(taken, &like.name, like.count)
}

#[cfg(test)]
mod tests {
    use super::*;
    use headroom::model::PlatformId;

    #[test]
    fn vms_follow_a_rule_that_is_renamed_or_removed() {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        let rename = |name: &str| Edit::Text(Field::Rule(0, "rules[].name"), name.to_owned());
        let join = Edit::Text(Field::Vm(0, "vms[].rules"), "rule1, rule2".to_owned());
        for edit in [
            Edit::AddVm,
            Edit::AddRule,
            Edit::AddRule,
            join,
            rename("db"),
        ] {
            assert_eq!(edit.apply(&mut plan), Ok(()));
        }
        assert!(rename("rule2").apply(&mut plan).is_err());
        assert_eq!(plan.vms[0].rules, ["db", "rule2"]);

        let mut other = Plan::empty("", PlatformId::Proxmox);
        let insert = Edit::Insert(Groups::Vms, 0, Rc::new(plan.clone()));
        assert_eq!(insert.apply(&mut other), Ok(()));
        assert_eq!(other.rules, plan.rules);

        assert_eq!(Edit::RemoveRule(0).apply(&mut plan), Ok(()));
        assert_eq!(plan.vms[0].rules, ["rule2"]);
    }

    #[test]
    fn rows_beside_a_billion_members_are_named_at_once() {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        for edit in [Edit::AddHost, Edit::AddVm] {
            assert_eq!(edit.apply(&mut plan), Ok(()));
        }
        (plan.hosts[0].count, plan.vms[0].count) = (1_000_000_000, u32::MAX);
        for edit in [
            Edit::AddHost,
            Edit::AddVm,
            Edit::DuplicateHost(0),
            Edit::DuplicateVm(0),
        ] {
            assert_eq!(edit.apply(&mut plan), Ok(()));
        }
        let hosts: Vec<&str> = plan.hosts.iter().map(|host| host.name.as_str()).collect();
        assert_eq!(hosts, ["host1", "host1000000002", "host1000000001"]);
        let vms: Vec<&str> = plan.vms.iter().map(|vm| vm.name.as_str()).collect();
        assert_eq!(vms, ["vm1", "vm4294967297", "vm4294967296"]);
    }
}
