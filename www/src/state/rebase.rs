//! Applies a proposed change to a plan that was edited afterward, as a three-way merge.
//!
//! `before` and `after` are the plans of the change, and `edited` is today's plan. Groups are split
//! into single hosts and VMs, which are matched by name.
//!
//! Invariant: the result differs from `edited` only where `after` differs from `before`. If both
//! set a field, the edit wins, except that a VM keeps its proposed host.

use std::collections::BTreeMap;

use headroom_model::base::Lookup;
use headroom_model::edit::typed::is_typed;
use headroom_model::edit::{move_to, references};
use headroom_model::model::bounds::{MAX_HOSTS, MAX_VMS};
use headroom_model::model::{
    Assumed, HostGroup, HostState, Plan, PlatformId, VmGroup, member_name,
};
use headroom_model::update::groups::{rejoin, split};

use super::json_merge::apply_diff;

/// Why a proposed change does not apply to a plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RebaseError {
    /// It moves a VM to this host, which was removed or taken out of service.
    MissingHost(String),
    /// It would leave the plan as it is.
    NoEffect,
    /// The plan exceeds a limit, a name is ambiguous, or the merged fields cannot be decoded.
    Incompatible,
}

/// Returns `edited` with the changes from `before` to `after`.
pub fn rebase(before: &Plan, after: &Plan, edited: &Plan) -> Result<Plan, RebaseError> {
    let mut plan = if (&before.hosts, &before.vms) == (&edited.hosts, &edited.vms) {
        let settings = merge_settings([before, after, edited])?;
        Plan { hosts: after.hosts.clone(), vms: after.vms.clone(), ..settings }
    } else {
        merge_members(before, after, edited)?
    };
    plan.drop_ended_assumptions();
    if plan == *edited { Err(RebaseError::NoEffect) } else { Ok(plan) }
}

fn merge_members(before: &Plan, after: &Plan, edited: &Plan) -> Result<Plan, RebaseError> {
    if edited.host_count() > MAX_HOSTS || edited.vm_count() > MAX_VMS {
        return Err(RebaseError::Incompatible);
    }
    let is_form = is_typed(before) && is_typed(edited);
    let host_names = new_names(&before.hosts, &edited.hosts, is_form);
    let vm_names = new_names(&before.vms, &edited.vms, is_form);
    let mut plans = [before, after, edited].map(split);
    for plan in &mut plans[..2] {
        references::rename_hosts(plan, &host_names);
        references::rename(plan.vms.iter_mut().map(|vm| &mut vm.name), &vm_names);
        references::follow_vm_names(plan, &vm_names);
    }

    let plans = plans.each_ref();
    let mut merged = Plan {
        hosts: merge_rows(plans.map(|plan| &plan.hosts[..]))?,
        vms: merge_rows(plans.map(|plan| &plan.vms[..]))?,
        ..merge_settings(plans)?
    };
    check_destinations(plans[2], &merged)?;
    rejoin(&mut merged, edited, edited);
    shorten_host_lists(&mut merged, edited);
    Ok(merged)
}

/// Names the host only once for each group that moves to a single host, as the board does.
fn shorten_host_lists(merged: &mut Plan, edited: &Plan) {
    for (vm, today) in merged.vms.iter_mut().zip(&edited.vms) {
        let hosts = &mut vm.current_hosts;
        let is_uniform =
            hosts.len() == vm.count as usize && hosts.iter().all(|host| *host == hosts[0]);
        if is_uniform && *hosts != today.current_hosts {
            hosts.truncate(1);
        }
    }
}

/// Merges everything but the hosts and VMs.
fn merge_settings(plans: [&Plan; 3]) -> Result<Plan, RebaseError> {
    let [before, after, edited] = plans;
    let mut merged = merge_fields(plans.map(|plan| Plan {
        hosts: Vec::new(),
        vms: Vec::new(),
        import_notes: Vec::new(),
        assumed: Assumed::default(),
        ..plan.clone()
    }))?;
    // Notes have no names, so they are merged as sets.
    let [old, new, own] = plans.map(|plan| &plan.import_notes);
    let kept = own.iter().filter(|note| new.contains(note) || !old.contains(note));
    let added = new.iter().filter(|note| !old.contains(note) && !own.contains(note));
    merged.import_notes = kept.chain(added).cloned().collect();
    merged.assumed = edited.assumed.rebased(&before.assumed, &after.assumed);
    if merged.policy.scheduler.is_some_and(|mode| !merged.schedulers().contains(&mode)) {
        merged.policy.scheduler = edited.policy.scheduler;
    }
    Ok(merged)
}

fn merge_fields([before, after, edited]: [Plan; 3]) -> Result<Plan, RebaseError> {
    if before == after {
        return Ok(edited);
    }
    apply_diff([&before, &after], &edited).ok_or(RebaseError::Incompatible)
}

/// A host group or a VM group.
trait Row: Clone + PartialEq {
    fn name(&self) -> &str;
    fn count(&self) -> u32;
    /// Whether `other` differs at most in its name and count.
    fn is_like(&self, other: &Self) -> bool;
    /// Merges a row that both the change and an edit have altered.
    fn merge(rows: [&Self; 3]) -> Result<Self, RebaseError>;
}

fn empty_plan() -> Plan {
    Plan::empty("", PlatformId::HyperV2022)
}

impl Row for HostGroup {
    fn name(&self) -> &str {
        &self.name
    }

    fn count(&self) -> u32 {
        self.count
    }

    fn is_like(&self, other: &HostGroup) -> bool {
        *self == HostGroup { name: self.name.clone(), count: self.count, ..other.clone() }
    }

    fn merge(rows: [&HostGroup; 3]) -> Result<HostGroup, RebaseError> {
        let plans = rows.map(|host| Plan { hosts: vec![host.clone()], ..empty_plan() });
        merge_fields(plans)?.hosts.pop().ok_or(RebaseError::Incompatible)
    }
}

impl Row for VmGroup {
    fn name(&self) -> &str {
        &self.name
    }

    fn count(&self) -> u32 {
        self.count
    }

    fn is_like(&self, other: &VmGroup) -> bool {
        *self == VmGroup { name: self.name.clone(), count: self.count, ..other.clone() }
    }

    fn merge(rows: [&VmGroup; 3]) -> Result<VmGroup, RebaseError> {
        let [mut before, after, mut edited] = rows.map(VmGroup::clone);
        if before.current_hosts != after.current_hosts {
            move_to(&mut before, &after.current_hosts);
            move_to(&mut edited, &after.current_hosts);
        }
        let plans = [before, after, edited].map(|vm| Plan { vms: vec![vm], ..empty_plan() });
        merge_fields(plans)?.vms.pop().ok_or(RebaseError::Incompatible)
    }
}

/// The name of a row, and the number of earlier rows with that name.
type Label<'a> = (&'a str, usize);

fn labeled<R: Row>(rows: &[R]) -> impl Iterator<Item = (Label<'_>, &R)> {
    let mut counts = BTreeMap::new();
    rows.iter().map(move |row| {
        let earlier = counts.entry(row.name()).and_modify(|count| *count += 1).or_insert(0);
        ((row.name(), *earlier), row)
    })
}

fn by_label<R: Row>(rows: &[R]) -> BTreeMap<Label<'_>, &R> {
    let mut index = BTreeMap::new();
    index.extend(labeled(rows));
    index
}

/// The new names of the members of renamed groups. The form derives names from sizes and counts, so
/// its rows are matched by position.
fn new_names<R: Row>(before: &[R], edited: &[R], is_form: bool) -> Lookup<String, String> {
    let [old_rows, new_rows] = [before, edited].map(by_label);
    let is_new = |row: &R| !old_rows.contains_key(&(row.name(), 0));
    let is_positional = is_form && before.len() == edited.len() && edited.iter().any(is_new);
    let mut names = Vec::new();
    for (position, old) in before.iter().enumerate() {
        let namesake = new_rows.get(&(old.name(), 0)).copied().filter(|_| !is_positional);
        let is_renamed = |new: &&R| is_positional || is_new(new) && (is_form || old.is_like(new));
        let Some(new) = namesake.or_else(|| edited.get(position).filter(is_renamed)) else {
            continue;
        };
        for member in 0..old.count().min(new.count()) {
            let [from, to] = [old, new].map(|row| member_name(row.name(), row.count(), member));
            if from != to {
                names.push((from, to));
            }
        }
    }
    names.into_iter().collect()
}

/// Merges single hosts or VMs. They keep the edited order, and those that the change adds follow.
fn merge_rows<R: Row>(lists: [&[R]; 3]) -> Result<Vec<R>, RebaseError> {
    let [_, after, edited] = lists;
    let [old_rows, new_rows, edited_rows] = lists.map(by_label);
    let mut merged = Vec::new();
    for (label, row) in labeled(edited) {
        match (old_rows.get(&label).copied(), new_rows.get(&label).copied()) {
            (Some(_), None) => {}
            (Some(old), Some(new)) if old == row => merged.push(new.clone()),
            // An edited row cannot be told from its namesake.
            (Some(old), Some(new)) if old != new && old_rows.contains_key(&(row.name(), 1)) => {
                return Err(RebaseError::Incompatible);
            }
            (Some(old), Some(new)) if old != new => merged.push(R::merge([old, new, row])?),
            _ => merged.push(row.clone()),
        }
    }
    for (label, row) in labeled(after) {
        if !old_rows.contains_key(&label) && !edited_rows.contains_key(&label) {
            merged.push(row.clone());
        }
    }
    Ok(merged)
}

/// Checks that every VM that moves goes to a host in service.
fn check_destinations(edited: &Plan, merged: &Plan) -> Result<(), RebaseError> {
    let (today, hosts) = (by_label(&edited.vms), by_label(&merged.hosts));
    for (label, vm) in labeled(&merged.vms) {
        let source = today.get(&label).and_then(|vm| vm.current_host(0));
        if let Some(name) = vm.current_host(0).filter(|name| Some(*name) != source)
            && hosts.get(&(name, 0)).is_none_or(|host| host.state != HostState::InService)
        {
            return Err(RebaseError::MissingHost(edited.short_host_name(name).to_owned()));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests;
