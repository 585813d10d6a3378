//! A size-limited tree of XML elements and attributes. A CIB has no text content.

use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};

use crate::report::refusal;

const MAX_DEPTH: usize = 32;
const MAX_ELEMENTS: usize = 500_000;
const MAX_ATTRIBUTES: usize = 64;

/// The attributes that the reader uses. Others are not stored.
const USED_ATTRIBUTES: &str = "id id-ref name value uname type class template score node rsc with-rsc rsc-pattern attribute \
                    operation call-id rc-code op-status in_ccm crmd join remote_node have-quorum node-attribute \
                    sequential first then kind resource-discovery timeout migrate_target role rsc-role with-rsc-role \
                    first-action then-action action symmetrical influence require-all ordering boolean-op \
                    score-attribute value-source target target-pattern target-attribute target-value devices index on-fail";

#[derive(Default)]
pub(super) struct Element {
    pub(super) name: String,
    attributes: Vec<(&'static str, String)>,
    pub(super) children: Vec<Element>,
}

impl Element {
    /// An attribute's value, or an empty string.
    pub(super) fn get(&self, key: &str) -> &str {
        let attribute = self.attributes.iter().find(|(name, _)| *name == key);
        attribute.map_or("", |(_, value)| value)
    }

    /// The children with this name.
    pub(super) fn children_named<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a Element> {
        self.children.iter().filter(move |child| child.name == name)
    }

    /// The elements at a path of names, such as `configuration/nodes/node`.
    pub(super) fn select<'a>(&'a self, path: &'a str) -> Vec<&'a Element> {
        let step = |parents: Vec<&'a Element>, name: &'a str| {
            parents.into_iter().flat_map(|parent| parent.children_named(name)).collect()
        };
        path.split('/').fold(vec![self], step)
    }
}

/// Parses a document. Entities that a DTD defines are not expanded.
pub(super) fn parse(text: &str) -> Result<Element, Problem> {
    let mut reader = Reader::from_str(text);
    let mut open_elements = vec![Element::default()];
    let mut count = 0;
    loop {
        let event = reader.read_event();
        let position = reader.buffer_position() as usize;
        let fail = |reason: &str| {
            let line = 1 + text.bytes().take(position).filter(|&byte| byte == b'\n').count();
            refusal(
                code::UNKNOWN_KIND,
                format!("The CIB cannot be read at line {line}, because {reason}."),
                "Save the complete output of “cibadmin --query” again.",
            )
        };
        let event = event.map_err(|_| fail("it is not well-formed XML"))?;
        if let Event::Start(start) | Event::Empty(start) = &event {
            if count > 0 && open_elements.len() == 1 {
                return Err(fail(
                    "a second document starts there, and each CIB needs its own file",
                ));
            }
            count += 1;
            if count > MAX_ELEMENTS || open_elements.len() > MAX_DEPTH {
                return Err(fail(&format!(
                    "it has more than {MAX_ELEMENTS} elements or {MAX_DEPTH} levels"
                )));
            }
            open_elements.push(
                parse_start_tag(start)
                    .ok_or_else(|| fail("an element has invalid or too many attributes"))?,
            );
        }
        match event {
            Event::Empty(_) | Event::End(_) => {
                match (open_elements.pop(), open_elements.last_mut()) {
                    (Some(closed), Some(parent)) => parent.children.push(closed),
                    _ => return Err(fail("it is not well-formed XML")),
                }
            }
            Event::Eof => {
                let document = open_elements.pop().filter(|_| open_elements.is_empty());
                let root = document.and_then(|document| document.children.into_iter().next());
                return root.ok_or_else(|| fail("it ends too early"));
            }
            _ => {}
        }
    }
}

fn parse_start_tag(start: &BytesStart<'_>) -> Option<Element> {
    let mut element = Element { name: start.name().into_inner().to_owned(), ..Element::default() };
    for (index, attribute) in start.attributes().enumerate() {
        let attribute = attribute.ok().filter(|_| index < MAX_ATTRIBUTES)?;
        if let Some(key) = USED_ATTRIBUTES.split(' ').find(|key| *key == attribute.key.into_inner())
        {
            let value = attribute.normalized_value(XmlVersion::Implicit1_0).ok()?;
            element.attributes.push((key, value.into_owned()));
        }
    }
    Some(element)
}
