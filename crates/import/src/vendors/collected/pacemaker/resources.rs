//! Lists the CIB's primitives in their order, with the attributes that they inherit.

use std::collections::BTreeMap;

use super::values::{Values, milliseconds};
use super::xml::Element;

/// Bounds the work of inheriting attributes.
const MAX_INHERITED_VALUES: usize = 256;

pub(super) struct Primitive<'a> {
    pub(super) id: &'a str,
    /// The top-level resource that contains it, which may be the primitive itself.
    pub(super) top: &'a Element,
    pub(super) template: &'a str,
    pub(super) agent: &'a str,
    /// Whether a failed operation can put its node into standby.
    pub(super) causes_standby: bool,
    pub(super) is_vm: bool,
    pub(super) is_fence_device: bool,
    pub(super) meta: Values<'a>,
    pub(super) utilization: Values<'a>,
    pub(super) parameters: Values<'a>,
    /// The timeout of its `migrate_to` operation in milliseconds.
    pub(super) migration_timeout: Option<u32>,
}

impl Primitive<'_> {
    pub(super) fn is_disabled(&self) -> bool {
        self.meta
            .text("target-role")
            .eq_ignore_ascii_case("stopped")
    }

    pub(super) fn is_unmanaged(&self) -> bool {
        self.meta.flag("is-managed") == Some(false) || self.meta.is("maintenance")
    }

    /// Whether it runs once, and not as a clone or in a bundle.
    pub(super) fn is_single(&self) -> bool {
        matches!(self.top.name.as_str(), "primitive" | "group")
    }
}

pub(super) fn primitives(cib: &Element) -> Vec<Primitive<'_>> {
    let templates = cib.at("configuration/resources/template").into_iter();
    let templates = templates.map(|element| {
        let (meta, utilization) = (
            values(element, "meta_attributes"),
            values(element, "utilization"),
        );
        (
            element.get("id"),
            Template {
                element,
                meta,
                utilization,
                parameters: values(element, "instance_attributes"),
                migration_timeout: migration_timeout(element),
            },
        )
    });
    let mut walk = Walk {
        templates: templates.collect(),
        found: Vec::new(),
    };
    let defaults = limited(Values::new(
        cib.at("configuration/rsc_defaults/meta_attributes"),
    ));
    for resources in cib.at("configuration/resources") {
        for top in &resources.children {
            walk.visit(top, top, &defaults);
        }
    }
    walk.found
}

fn values<'a>(element: &'a Element, set: &'a str) -> Values<'a> {
    limited(Values::new(element.at(set)))
}

fn migration_timeout(element: &Element) -> Option<u32> {
    let operation = element
        .at("operations/op")
        .into_iter()
        .find(|one| one.get("name") == "migrate_to")?;
    milliseconds(operation.get("timeout")).or(milliseconds(
        values(operation, "meta_attributes").text("timeout"),
    ))
}

fn limited(values: Values<'_>) -> Values<'_> {
    if values.pairs.len() > MAX_INHERITED_VALUES {
        Values {
            is_partial: true,
            ..Values::default()
        }
    } else {
        values
    }
}

struct Template<'a> {
    element: &'a Element,
    meta: Values<'a>,
    utilization: Values<'a>,
    parameters: Values<'a>,
    migration_timeout: Option<u32>,
}

struct Walk<'a> {
    templates: BTreeMap<&'a str, Template<'a>>,
    found: Vec<Primitive<'a>>,
}

impl<'a> Walk<'a> {
    fn visit(&mut self, element: &'a Element, top: &'a Element, inherited: &Values<'a>) {
        let mut meta = values(element, "meta_attributes");
        match element.name.as_str() {
            "primitive" => {
                let mut utilization = values(element, "utilization");
                let mut parameters = values(element, "instance_attributes");
                let mut migration_timeout = migration_timeout(element);
                let mut agent = element;
                if let Some(template) = self.templates.get(element.get("template")) {
                    meta = meta.or(&template.meta);
                    utilization = utilization.or(&template.utilization);
                    parameters = parameters.or(&template.parameters);
                    migration_timeout = migration_timeout.or(template.migration_timeout);
                    agent = template.element;
                }
                self.found.push(Primitive {
                    id: element.get("id"),
                    top,
                    template: element.get("template"),
                    is_vm: matches!(agent.get("type"), "VirtualDomain" | "Xen"),
                    is_fence_device: agent.get("class") == "stonith",
                    agent: agent.get("type"),
                    causes_standby: element
                        .at("operations/op")
                        .iter()
                        .any(|one| one.get("on-fail") == "standby"),
                    parameters,
                    migration_timeout,
                    meta: meta.or(inherited),
                    utilization,
                });
            }
            "group" | "clone" | "master" | "bundle" => {
                let meta = meta.or(inherited);
                for child in &element.children {
                    self.visit(child, top, &meta);
                }
            }
            _ => {}
        }
    }
}
