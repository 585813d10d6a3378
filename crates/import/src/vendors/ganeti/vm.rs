//! Converts a Ganeti instance to a VM with its possible owners and anti-affinity group.

use headroom_model::base::code;
use headroom_model::base::problem::Place;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{Power, VmGroup};
use headroom_model::units::excerpt;

use super::migration::{has_prefix, migration_matrix};
use super::records::{ClusterDump, Instance, NodeIndices, Storage};
use crate::problems::Problems;
use crate::report::list_names;

/// Converts instances to VMs, using cluster-wide tag information.
pub(super) struct InstanceConverter<'a> {
    dump: &'a ClusterDump<'a>,
    nodes: &'a NodeIndices,
    /// Whether instances may move between two nodes, indexed by `[source][target]`.
    permitted: Vec<Vec<bool>>,
    /// How many instances have each exclusion tag.
    exclusions: Lookup<&'a str, u32>,
}

impl<'a> InstanceConverter<'a> {
    pub(super) fn new(dump: &'a ClusterDump<'a>, nodes: &'a NodeIndices) -> InstanceConverter<'a> {
        let prefixes = dump.tags.iter();
        let prefixes: Vec<&str> =
            prefixes.filter_map(|tag| tag.strip_prefix("htools:iextags:")).collect();
        let mut exclusions = Lookup::default();
        for instance in &dump.instances {
            // A tag may be written twice.
            let tags: Interner<&str> = instance.tags.iter().copied().collect();
            let is_exclusion = |tag: &&str| prefixes.iter().any(|prefix| has_prefix(tag, prefix));
            for tag in tags.into_iter().filter(is_exclusion) {
                *exclusions.entry(tag).or_default() += 1;
            }
        }
        InstanceConverter { dump, nodes, permitted: migration_matrix(dump), exclusions }
    }

    /// Converts an instance to a VM.
    pub(super) fn to_vm(
        &self,
        name: String,
        instance: &Instance<'_>,
        problems: &mut Problems,
    ) -> VmGroup {
        VmGroup {
            power: if instance.uses_memory { Power::Running } else { Power::Stopped },
            current_hosts: vec![instance.primary.to_owned()],
            possible_owners: self.possible_owners(instance),
            anti_affinity: self.exclusion_tag(instance, problems),
            ..VmGroup::new(&name, instance.memory, instance.vcpus)
        }
    }

    /// The nodes that an instance can run on. An empty list means all nodes.
    fn possible_owners(&self, instance: &Instance<'_>) -> Vec<String> {
        let index = self.nodes.get(instance.primary).map(|index| *index as usize);
        let primary =
            index.and_then(|index| Some((self.dump.nodes.get(index)?, self.permitted.get(index)?)));
        let Some((primary, permitted)) = primary else {
            return Vec::new();
        };
        let nodes = self.dump.nodes.iter().zip(permitted);
        let owners = nodes.filter(|(node, is_permitted)| {
            let is_failover_target = match instance.storage {
                Storage::Drbd => instance.secondary == Some(node.name),
                Storage::Local | Storage::Shared => node.group == primary.group,
            };
            node.name == primary.name || is_failover_target && **is_permitted
        });
        let owners: Vec<String> = owners.map(|(node, _)| node.name.to_owned()).collect();
        let is_unrestricted =
            instance.storage != Storage::Drbd && owners.len() == self.dump.nodes.len();
        if is_unrestricted { Vec::new() } else { owners }
    }

    /// The exclusion tag that becomes the VM's anti-affinity group. Prefers the first tag that
    /// another instance also has.
    fn exclusion_tag(&self, instance: &Instance<'_>, problems: &mut Problems) -> Option<String> {
        let instance_count = |tag: &&str| self.exclusions.get(tag).copied().unwrap_or(0);
        let mut tags = instance.tags.iter().copied();
        let shared: Vec<&str> = tags.clone().filter(|tag| instance_count(tag) > 1).collect();
        if let [enforced, _, ..] = shared.as_slice() {
            problems.warn(
                code::GANETI_SEVERAL_TAGS,
                Place::Row(instance.line),
                format!(
                    "Instance {} shares several exclusion tags with other instances ({}), but \
                     only {} is enforced.",
                    excerpt(instance.name),
                    list_names(&shared),
                    excerpt(enforced)
                ),
                "Put the most important tag first.",
            );
        }
        let enforced = shared.first().copied();
        enforced.or_else(|| tags.find(|tag| instance_count(tag) > 0)).map(str::to_owned)
    }
}
