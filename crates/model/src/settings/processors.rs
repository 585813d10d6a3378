//! Between which hosts can a VM move while it runs, by their processors?
//!
//! A VM that runs needs on its new host what its processor had on the old one; one that restarts needs nothing.
//! Compatibility mode (EVC, a common type) hides what generations of one vendor differ in.

use std::collections::BTreeMap;

use crate::model::{HostGroup, HostState, Plan};

/// Whether VMs move between all hosts while they run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Alike {
    /// The processors are the same, or are made alike.
    Yes,
    /// Only if compatibility mode is on, which nobody has told.
    IfCompatible,
    /// They are of several vendors, or compatibility mode is off.
    No,
}

/// The processors that hosts in service are told to have, each once.
pub fn processors(plan: &Plan) -> Vec<&str> {
    let hosts = plan.hosts.iter().filter(|host| serves(host));
    let told = hosts.filter_map(|host| host.processor.as_deref());
    let each: BTreeMap<String, &str> = told.map(|name| (simple(name), name.trim())).collect();
    each.into_values().collect()
}

/// Whether the hosts of a plan have processors alike.
pub fn alike(plan: &Plan) -> Alike {
    match plan.policy.processor_compatibility {
        _ if processors(plan).len() < 2 => Alike::Yes,
        _ if of_other_vendor(plan).is_some() => Alike::No,
        Some(true) => Alike::Yes,
        Some(false) => Alike::No,
        None => Alike::IfCompatible,
    }
}

/// The first group of hosts whose processors are of another vendor than those before them, which no compatibility
/// mode makes alike; `None`: as far as that is told, all are of one.
pub fn of_other_vendor(plan: &Plan) -> Option<usize> {
    let hosts = plan.hosts.iter().enumerate();
    let hosts = hosts.filter(|(_, host)| serves(host));
    let mut told = hosts.filter_map(|(at, host)| Some((at, vendor(host.processor.as_deref()?)?)));
    let (_, first) = told.next()?;
    told.find(|(_, vendor)| *vendor != first).map(|(at, _)| at)
}

/// What a host has in common with those to which its VMs move while they run; `None`: nobody has told, so that
/// nothing speaks against any.
pub fn class(plan: &Plan, host: &HostGroup) -> Option<String> {
    let name = host.processor.as_deref()?;
    match plan.policy.processor_compatibility {
        Some(false) => Some(simple(name)),
        _ => vendor(name).map(str::to_owned),
    }
}

/// Whether VMs run on hosts of a group.
pub fn serves(host: &HostGroup) -> bool {
    host.state == HostState::InService && host.count > 0
}

/// Whether VMs run on hosts of a group of whose processors nobody has told.
pub fn has_open_processor(host: &HostGroup) -> bool {
    serves(host) && host.processor.is_none()
}

fn simple(name: &str) -> String {
    name.trim().to_lowercase()
}

/// Who makes a processor, as its name says; `None`: it does not.
pub fn vendor(name: &str) -> Option<&'static str> {
    const VENDORS: [(&str, &[&str]); 2] = [
        ("intel", &["intel", "xeon"]),
        ("amd", &["amd", "epyc", "opteron"]),
    ];
    let name = simple(name);
    let is_of = |(_, words): &&(&str, &[&str])| words.iter().any(|word| name.contains(word));
    VENDORS.iter().find(is_of).map(|(vendor, _)| *vendor)
}
