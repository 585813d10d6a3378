//! The resources that the plan stores, and the ids by which constraints refer to them.

use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::Lookup;
use headroom_model::model::CheckKind;
use headroom_model::model::pacemaker::{Resource, ResourceKind};

use super::super::CollectedCluster;
use super::super::cluster::Finding;
use super::resources::Primitive;
use super::status::Status;
use super::values::Attributes;
use super::xml::Element;

#[derive(Default)]
pub(super) struct ResourceGraph<'a> {
    pub(super) resources: Vec<Resource>,
    /// The members of each group.
    pub(super) members: BTreeMap<usize, Vec<usize>>,
    /// The index in the plan of each resource that is a VM.
    pub(super) vms: BTreeMap<usize, usize>,
    /// The indices of the resources that each ID refers to. IDs inside a clone refer to the clone.
    ids: Lookup<&'a str, Vec<usize>>,
}

impl<'a> ResourceGraph<'a> {
    pub(super) fn new(
        cluster: &mut CollectedCluster,
        cib: &'a Element,
        primitives: &[Primitive<'a>],
        status: &Status<'_>,
    ) -> ResourceGraph<'a> {
        let defaults = Attributes::new(cib.select("configuration/rsc_defaults/meta_attributes"));
        let mut graph = ResourceGraph::default();
        for children in
            primitives.chunk_by(|primitive, next| std::ptr::eq(primitive.top_level, next.top_level))
        {
            let top = children[0].top_level;
            let meta = Attributes::new(top.select("meta_attributes")).or(&defaults);
            let is_modeled = match top.name.as_str() {
                "bundle" => false,
                "clone" | "master" => {
                    graph.add_clone(cluster, children, &meta, status);
                    meta.amount("clone-node-max").unwrap_or(1) == 1
                        && meta.amount("clone-min").unwrap_or(1) == 1
                }
                _ => {
                    graph.add_primitive_or_group(cluster, children, &meta, status);
                    meta.flag("collocated") != Some(false) && meta.flag("ordered") != Some(false)
                }
            };
            if !is_modeled {
                const OPTIONS: &str = "These bundles, or the options of these clones or groups, are not simulated: {}. Confirm the failover with crm_simulate.";
                cluster.flag(Finding::blocking(CheckKind::Restart, OPTIONS), top.get("id"));
            }
        }
        for primitive in primitives.iter().filter(|primitive| !primitive.template.is_empty()) {
            let resource = graph.find(primitive.id).first().copied();
            graph.ids.entry(primitive.template).or_default().extend(resource);
        }
        for tag in cib.select("configuration/tags/tag") {
            let tagged = tag
                .children_named("obj_ref")
                .filter_map(|reference| graph.find(reference.get("id")).first().copied());
            graph.ids.insert(tag.get("id"), tagged.collect());
        }
        // Rank the resources by ID, which determines the order of colocations.
        let resources = graph.resources.iter().map(|resource| resource.name.clone());
        for ((_, position), rank) in
            resources.zip(0..).collect::<BTreeSet<(String, usize)>>().into_iter().zip(0..)
        {
            graph.resources[position].rank = rank;
        }
        graph
    }

    pub(super) fn find(&self, id: &str) -> &[usize] {
        self.ids.get(id).map_or(&[], Vec::as_slice)
    }

    /// The members of a group, or any other resource itself.
    pub(super) fn members_or_self(&self, resource: usize) -> Vec<usize> {
        self.members.get(&resource).cloned().unwrap_or_else(|| vec![resource])
    }

    /// The VMs that a resource is or contains, by their index in the plan.
    pub(super) fn vms_in(&self, resource: usize) -> impl Iterator<Item = usize> {
        self.members_or_self(resource).into_iter().filter_map(|part| self.vms.get(&part).copied())
    }

    pub(super) fn is_clone(&self, resource: usize) -> bool {
        self.resources[resource].kind == ResourceKind::Clone
    }

    fn add(&mut self, id: &'a str, kind: ResourceKind, meta: &Attributes<'_>) -> usize {
        let priority = meta.score("priority").unwrap_or(0);
        let resource = Resource { name: id.to_owned(), kind, priority, ..Resource::default() };
        self.ids.insert(id, vec![self.resources.len()]);
        self.resources.push(resource);
        self.resources.len() - 1
    }

    /// Adds a primitive, or a group and its members.
    fn add_primitive_or_group(
        &mut self,
        cluster: &CollectedCluster,
        children: &[Primitive<'a>],
        meta: &Attributes<'_>,
        status: &Status<'_>,
    ) {
        let top = children[0].top_level;
        let group =
            (top.name == "group").then(|| self.add(top.get("id"), ResourceKind::Group, meta));
        for primitive in children {
            let position = self.add(primitive.id, ResourceKind::Primitive, &primitive.meta);
            let resource = &mut self.resources[position];
            if let Some(vm) = cluster.vm_index(primitive.id) {
                resource.kind = ResourceKind::Vm;
                self.vms.insert(position, vm);
            }
            if let Some(group) = group {
                resource.group = Some(top.get("id").to_owned());
                self.members.entry(group).or_default().push(position);
            }
            resource.stickiness = primitive.meta.score("resource-stickiness").unwrap_or(0);
            resource.noncritical = primitive.meta.flag("critical") == Some(false);
            (resource.disabled, resource.unmanaged) =
                (primitive.is_disabled(), primitive.is_unmanaged());
            resource.hosts = cluster.host_names(status.active(primitive.id));
            resource.utilization = primitive.utilization.amounts();
        }
    }

    fn add_clone(
        &mut self,
        cluster: &CollectedCluster,
        children: &[Primitive<'a>],
        meta: &Attributes<'_>,
        status: &Status<'_>,
    ) {
        let top = children[0].top_level;
        let position = self.add(top.get("id"), ResourceKind::Clone, meta);
        let ids = top.children_named("group").map(|group| group.get("id"));
        self.ids.extend(
            ids.chain(children.iter().map(|primitive| primitive.id)).map(|id| (id, vec![position])),
        );
        let clone = &mut self.resources[position];
        clone.stickiness = children[0].meta.score("resource-stickiness").unwrap_or(1);
        clone.disabled = children.iter().any(Primitive::is_disabled);
        clone.unmanaged = children.iter().any(Primitive::is_unmanaged);
        clone.hosts = cluster.host_names(status.active(children[0].id));
        clone.primitives = Some(children.len() as u32).filter(|count| *count > 1);
        clone.clone_max = meta.text("clone-max").parse().ok();
        for (name, amount) in children.iter().flat_map(|primitive| primitive.utilization.amounts())
        {
            let sum = clone.utilization.entry(name).or_default();
            *sum = sum.saturating_add(amount);
        }
        if top.name == "master" || meta.is_enabled("promotable") {
            let count = |name: &str| meta.text(name).parse().ok();
            clone.promoted_max = count("promoted-max").or(count("master-max")).unwrap_or(1);
            clone.promoted_hosts = cluster.host_names(status.promoted(children[0].id));
        }
    }
}
