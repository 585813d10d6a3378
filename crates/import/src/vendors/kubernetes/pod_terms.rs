//! Turns pod affinity and anti-affinity into rules between VMs.
//!
//! A *term* selects pods by their labels, and its *topology key* is the node label that defines a
//! shared location. A plan's rules are symmetric and per host.

use std::collections::BTreeMap;

use headroom_model::base::Interner;
use headroom_model::model::RuleKind;
use serde_json::Value;

use super::objects::{Guest, may_be_same_cluster};
use super::selectors::{HOSTNAME, REQUIRED, describe, items, matches, text};
use crate::inventory::VmRecord;
use crate::transforms::rules::{RuleEffect, UNSUPPORTED, apply_to_vm};

const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";
/// The label by which the target pod of a migration avoids its own source.
const OWN_POD: &str = "kubevirt.io/created-by";

/// Creates one rule per term, for the VMs that declare the term and those that it selects.
pub(super) fn apply(vms: &mut [VmRecord], guests: &[Guest]) {
    for (field, kind, is_hard) in [
        ("podAntiAffinity", RuleKind::AntiAffinity, true),
        ("podAffinity", RuleKind::Affinity, true),
        ("podAntiAffinity", RuleKind::AntiAffinity, false),
    ] {
        let mut terms: BTreeMap<(&str, String, &str), (&Value, Vec<&Guest>)> = BTreeMap::new();
        for (guest, spec) in
            guests.iter().flat_map(|guest| guest.specs().map(move |spec| (guest, spec)))
        {
            for item in items(&spec.affinity[field][if is_hard { REQUIRED } else { PREFERRED }]) {
                let term = item.get("podAffinityTerm").unwrap_or(item);
                let selector = &term["labelSelector"];
                if selector["matchLabels"].get(OWN_POD).is_none() {
                    let key =
                        (guest.cluster.as_str(), describe(selector), text(&term["topologyKey"]));
                    terms.entry(key).or_insert((selector, Vec::new())).1.push(guest);
                }
            }
        }
        for ((cluster, name, topology_key), (selector, declaring)) in terms {
            let is_symmetric = declaring.iter().all(|guest| matches(selector, &guest.labels));
            // A preference that cannot be expressed changes no result.
            if is_hard && !(is_symmetric && topology_key == HOSTNAME) {
                declaring.iter().for_each(|guest| vms[guest.vm_index].flag(&UNSUPPORTED, &name));
            }
            // A term with another topology key still applies per host.
            if is_symmetric {
                let selected = guests.iter().filter(|guest| {
                    may_be_same_cluster(&guest.cluster, cluster) && matches(selector, &guest.labels)
                });
                let members = Interner::from_iter(selected.map(|guest| guest.vm_index));
                for member in members.iter().filter(|_| members.len() > 1) {
                    apply_to_vm(&mut vms[*member], &RuleEffect::Rule(kind, Some(is_hard)), &name);
                }
            }
        }
    }
}
