//! Labels of hosts and VMs, which can limit where a VM runs.
//!
//! A VM with `Network=dmz` needs a host with the same label. A VM with `FPGAs:1` needs one of the FPGAs of a host
//! with `FPGAs:2`. An import makes labels from the columns that hosts and VMs share, but cannot know whether they
//! are limits. So a name is *open* until the policy requires or ignores it.
//!
//! Invariant: a name that no host has limits nothing, so VMs can move to other hardware with their labels.

use std::collections::BTreeMap;

use super::{HostGroup, Plan, VmGroup};

/// The name of the label that each host has for its site. A VM without it belongs to the site of its current host.
pub const SITE: &str = "site";

/// A parsed label.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Label<'a> {
    /// The name, which is usually the header of a column.
    pub name: &'a str,
    /// What a host has, or what a VM needs.
    pub value: LabelValue<'a>,
}

/// The value of a label.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LabelValue<'a> {
    /// A text that must be the same.
    Text(&'a str),
    /// A number of things that the VMs of a host share.
    Amount(u32),
}

impl<'a> Label<'a> {
    /// Parses `NAME=TEXT` or `NAME:AMOUNT`. Anything else is a name with an empty text.
    pub fn parse(label: &'a str) -> Label<'a> {
        if let Some((name, text)) = label.split_once('=') {
            return Label { name, value: LabelValue::Text(text) };
        }
        let amount = label.rsplit_once(':').and_then(|(name, amount)| {
            Some(Label { name, value: LabelValue::Amount(amount.parse().ok()?) })
        });
        amount.unwrap_or(Label { name: label, value: LabelValue::Text("") })
    }

    /// Whether it has this name, regardless of case.
    pub fn is_named(self, name: &str) -> bool {
        self.name.eq_ignore_ascii_case(name)
    }
}

impl std::fmt::Display for Label<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.value {
            LabelValue::Text(text) => write!(f, "{}={text}", self.name),
            LabelValue::Amount(amount) => write!(f, "{}:{amount}", self.name),
        }
    }
}

/// The labels in a list that have this name.
pub fn named<'a>(labels: &'a [String], name: &'a str) -> impl Iterator<Item = Label<'a>> {
    labels.iter().map(|label| Label::parse(label)).filter(move |label| label.is_named(name))
}

/// The amount that a list has under this name.
pub fn amount(labels: &[String], name: &str) -> Option<u32> {
    named(labels, name).find_map(|label| match label.value {
        LabelValue::Amount(amount) => Some(amount),
        LabelValue::Text(_) => None,
    })
}

impl HostGroup {
    /// Whether one such host has what a VM with this label needs.
    pub fn offers(&self, needed: Label<'_>) -> bool {
        match needed.value {
            LabelValue::Text(site) if needed.is_named(SITE) => self.site.as_deref() == Some(site),
            LabelValue::Text(_) => {
                named(&self.labels, needed.name).any(|own| own.value == needed.value)
            }
            LabelValue::Amount(count) => amount(&self.labels, needed.name).unwrap_or(0) >= count,
        }
    }
}

impl Plan {
    fn hosts_have_label(&self, name: &str) -> bool {
        let is_site = name.eq_ignore_ascii_case(SITE);
        self.hosts.iter().any(|host| {
            if is_site { host.site.is_some() } else { named(&host.labels, name).next().is_some() }
        })
    }

    /// The names that limit where VMs run.
    pub fn required_labels(&self) -> impl Iterator<Item = &str> {
        let names = self.policy.required_labels.iter().map(String::as_str);
        names.filter(|name| self.hosts_have_label(name))
    }

    /// The labels that a host must offer to a VM.
    pub fn needed_labels<'a>(&'a self, vm: &'a VmGroup) -> impl Iterator<Item = Label<'a>> {
        self.required_labels().flat_map(|name| named(&vm.labels, name))
    }

    /// Whether the site of its current host is what limits a VM.
    pub fn keeps_in_current_site(&self, vm: &VmGroup) -> bool {
        self.required_labels().any(|name| name.eq_ignore_ascii_case(SITE))
            && named(&vm.labels, SITE).next().is_none()
    }

    /// The names that hosts and VMs share, each once.
    pub fn label_names(&self) -> Vec<&str> {
        let mut names: Vec<&str> = Vec::new();
        for label in self.vms.iter().flat_map(|vm| &vm.labels).map(|label| Label::parse(label)) {
            if !names.iter().any(|name| label.is_named(name)) {
                names.push(label.name);
            }
        }
        names.retain(|name| self.hosts_have_label(name));
        names
    }

    /// Those of them that the policy neither requires nor ignores.
    pub fn open_labels(&self) -> Vec<&str> {
        let answered = self.policy.required_labels.iter().chain(&self.policy.ignored_labels);
        let mut names = self.label_names();
        names.retain(|name| !answered.clone().any(|other| other.eq_ignore_ascii_case(name)));
        names
    }

    /// Records whether a name limits where VMs run.
    pub fn answer_label(&mut self, name: &str, is_required: bool) {
        let (required, ignored) =
            (&mut self.policy.required_labels, &mut self.policy.ignored_labels);
        let (chosen, other) = if is_required { (required, ignored) } else { (ignored, required) };
        other.retain(|listed| !listed.eq_ignore_ascii_case(name));
        if !chosen.iter().any(|listed| listed.eq_ignore_ascii_case(name)) {
            chosen.push(name.to_owned());
        }
    }

    /// Removes the open labels that cannot be limits. Either the current placement does not obey them, a VM needs
    /// what no host has, or every host has what the VMs need.
    pub fn remove_unlikely_labels(&mut self) {
        let mut names = self.open_labels();
        names.retain(|name| !self.may_limit_vms(name));
        let names = Vec::from_iter(names.into_iter().map(str::to_owned));
        let hosts = self.hosts.iter_mut().map(|host| &mut host.labels);
        for labels in hosts.chain(self.vms.iter_mut().map(|vm| &mut vm.labels)) {
            labels.retain(|label| !names.iter().any(|name| Label::parse(label).is_named(name)));
        }
    }

    fn may_limit_vms(&self, name: &str) -> bool {
        let members = self.hosts.iter().flat_map(|host| {
            (0..host.count)
                .map(move |index| (super::member_name(&host.name, host.count, index), host))
        });
        let mut hosts: BTreeMap<String, (&HostGroup, u64)> =
            crate::base::sorting::inserted(members.map(|(name, host)| (name, (host, 0))));
        let (mut excludes_host, mut total) = (false, 0);
        for vm in &self.vms {
            let used = amount(&vm.labels, name).filter(|_| vm.power == super::Power::Running);
            total += u64::from(used.unwrap_or(0)) * u64::from(vm.count);
            for label in named(&vm.labels, name) {
                if !self.hosts.iter().any(|host| host.offers(label)) {
                    return false;
                }
                excludes_host = excludes_host || !self.hosts.iter().all(|host| host.offers(label));
                for current in (0..vm.count).filter_map(|member| vm.current_host(member)) {
                    let Some((host, taken)) = hosts.get_mut(current) else { continue };
                    *taken += u64::from(used.unwrap_or(0));
                    if !host.offers(label)
                        || *taken > amount(&host.labels, name).unwrap_or(0).into()
                    {
                        return false;
                    }
                }
            }
        }
        let offered =
            hosts.values().map(|(host, _)| u64::from(amount(&host.labels, name).unwrap_or(0)));
        if total > 0 { total <= offered.sum() } else { excludes_host }
    }

    /// Replaces the names and texts of all labels. The sites of VMs go through `rename_site`.
    pub fn rename_labels(
        &mut self,
        mut rename: impl FnMut(&str) -> String,
        mut rename_site: impl FnMut(&str) -> String,
    ) {
        let is_site = |name: &str| name.eq_ignore_ascii_case(SITE);
        for name in self.policy.required_labels.iter_mut().chain(&mut self.policy.ignored_labels) {
            if !is_site(name) {
                *name = rename(&name.to_ascii_lowercase());
            }
        }
        let hosts = self.hosts.iter_mut().flat_map(|host| &mut host.labels);
        for label in hosts.chain(self.vms.iter_mut().flat_map(|vm| &mut vm.labels)) {
            let Label { name, value } = Label::parse(label);
            let new_name =
                if is_site(name) { SITE.to_owned() } else { rename(&name.to_ascii_lowercase()) };
            *label = match value {
                LabelValue::Text(site) if is_site(name) => format!("{SITE}={}", rename_site(site)),
                LabelValue::Text(text) => format!("{new_name}={}", rename(text)),
                LabelValue::Amount(amount) => format!("{new_name}:{amount}"),
            };
        }
    }
}
