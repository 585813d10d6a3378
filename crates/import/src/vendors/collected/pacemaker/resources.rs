//! Lists the CIB's primitives in their order, with the attributes that they inherit.

use headroom_model::base::Lookup;

use super::values::{Attributes, milliseconds};
use super::xml::Element;

/// Bounds the work of inheriting attributes.
const MAX_INHERITED_VALUES: usize = 256;

/// A single resource that one agent manages, such as a VM or a fence device.
pub(super) struct Primitive<'a> {
    pub(super) id: &'a str,
    /// The top-level resource that contains it, which may be the primitive itself.
    pub(super) top_level: &'a Element,
    pub(super) template: &'a str,
    pub(super) agent: &'a str,
    /// Whether a failed operation can put its node into standby.
    pub(super) causes_standby: bool,
    pub(super) is_vm: bool,
    pub(super) is_fence_device: bool,
    pub(super) meta: Attributes<'a>,
    pub(super) utilization: Attributes<'a>,
    pub(super) parameters: Attributes<'a>,
    /// The timeout of its `migrate_to` operation in milliseconds.
    pub(super) migration_timeout: Option<u32>,
}

impl Primitive<'_> {
    pub(super) fn is_disabled(&self) -> bool {
        self.meta.text("target-role").eq_ignore_ascii_case("stopped")
    }

    pub(super) fn is_unmanaged(&self) -> bool {
        self.meta.flag("is-managed") == Some(false) || self.meta.is_enabled("maintenance")
    }

    /// Whether it runs once, and not as a clone or in a bundle.
    pub(super) fn is_single(&self) -> bool {
        matches!(self.top_level.name.as_str(), "primitive" | "group")
    }
}

pub(super) fn primitives(cib: &Element) -> Vec<Primitive<'_>> {
    let templates = cib.select("configuration/resources/template").into_iter();
    let templates = templates.map(|element| {
        let (meta, utilization) =
            (attributes(element, "meta_attributes"), attributes(element, "utilization"));
        (
            element.get("id"),
            Template {
                element,
                meta,
                utilization,
                parameters: attributes(element, "instance_attributes"),
                migration_timeout: migration_timeout(element),
            },
        )
    });
    let mut collector =
        PrimitiveCollector { templates: templates.collect(), primitives: Vec::new() };
    let defaults = discard_if_oversized(Attributes::new(
        cib.select("configuration/rsc_defaults/meta_attributes"),
    ));
    for resources in cib.select("configuration/resources") {
        for top_level in &resources.children {
            collector.visit(top_level, top_level, &defaults);
        }
    }
    collector.primitives
}

fn attributes<'a>(element: &'a Element, set: &'a str) -> Attributes<'a> {
    discard_if_oversized(Attributes::new(element.select(set)))
}

fn migration_timeout(element: &Element) -> Option<u32> {
    let operation = element
        .select("operations/op")
        .into_iter()
        .find(|operation| operation.get("name") == "migrate_to")?;
    milliseconds(operation.get("timeout"))
        .or(milliseconds(attributes(operation, "meta_attributes").text("timeout")))
}

fn discard_if_oversized(values: Attributes<'_>) -> Attributes<'_> {
    if values.pairs.len() > MAX_INHERITED_VALUES {
        Attributes { is_partial: true, ..Attributes::default() }
    } else {
        values
    }
}

struct Template<'a> {
    element: &'a Element,
    meta: Attributes<'a>,
    utilization: Attributes<'a>,
    parameters: Attributes<'a>,
    migration_timeout: Option<u32>,
}

struct PrimitiveCollector<'a> {
    templates: Lookup<&'a str, Template<'a>>,
    primitives: Vec<Primitive<'a>>,
}

impl<'a> PrimitiveCollector<'a> {
    fn visit(&mut self, element: &'a Element, top_level: &'a Element, inherited: &Attributes<'a>) {
        let mut meta = attributes(element, "meta_attributes");
        match element.name.as_str() {
            "primitive" => {
                let mut utilization = attributes(element, "utilization");
                let mut parameters = attributes(element, "instance_attributes");
                let mut migration_timeout = migration_timeout(element);
                let mut agent = element;
                if let Some(template) = self.templates.get(element.get("template")) {
                    meta = meta.or(&template.meta);
                    utilization = utilization.or(&template.utilization);
                    parameters = parameters.or(&template.parameters);
                    migration_timeout = migration_timeout.or(template.migration_timeout);
                    agent = template.element;
                }
                self.primitives.push(Primitive {
                    id: element.get("id"),
                    top_level,
                    template: element.get("template"),
                    is_vm: matches!(agent.get("type"), "VirtualDomain" | "Xen"),
                    is_fence_device: agent.get("class") == "stonith",
                    agent: agent.get("type"),
                    causes_standby: element
                        .select("operations/op")
                        .iter()
                        .any(|operation| operation.get("on-fail") == "standby"),
                    parameters,
                    migration_timeout,
                    meta: meta.or(inherited),
                    utilization,
                });
            }
            "group" | "clone" | "master" | "bundle" => {
                let meta = meta.or(inherited);
                for child in &element.children {
                    self.visit(child, top_level, &meta);
                }
            }
            _ => {}
        }
    }
}
