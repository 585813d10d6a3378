//! Renders every row of a virtualized table during printing.
//!
//! A browser may print before Yew renders again, so the rows are written directly to the DOM.

use web_sys::Element;
use yew::prelude::*;

use super::inputs::FormInputs;
use super::row::summary_texts;
use crate::browser::dom::document;
use crate::browser::listen;
use crate::state::TableKind;

/// The rows to print.
#[derive(Properties, PartialEq, Clone)]
pub struct PrintedRowsProps {
    pub table: TableKind,
    pub rows: Vec<usize>,
    pub inputs: FormInputs,
}

/// An element that contains the rows only during printing.
#[component]
pub fn PrintedRows(props: &PrintedRowsProps) -> Html {
    let container = use_node_ref();
    let (container_to_fill, container_to_clear) = (container.clone(), container.clone());
    use_effect_with(props.clone(), move |props| {
        let props = props.clone();
        let listeners = (
            listen::before_print(move || {
                fill(&container_to_fill, &props);
            }),
            listen::after_print(move || {
                clear(&container_to_clear);
            }),
        );
        move || drop(listeners)
    });
    html! { <div ref={container} class="print-only" /> }
}

/// Empties the container and returns it.
fn clear(container: &NodeRef) -> Option<Element> {
    container.cast::<Element>().inspect(|container| container.set_text_content(None))
}

/// Replaces the container's content with the rows as plain text. Returns `None` if a DOM call
/// fails.
fn fill(container: &NodeRef, props: &PrintedRowsProps) -> Option<()> {
    let (container, document) = (clear(container)?, document()?);
    let (table, plan) = (props.table, &props.inputs.plan);
    for &index in &props.rows {
        let row = document.create_element("div").ok()?;
        row.set_class_name("row is-brief");
        let values = table
            .columns()
            .into_iter()
            .map(|path| table.field(index, path).display_value(plan).text);
        for text in values.chain(summary_texts(table, index, plan)?) {
            let cell = document.create_element("span").ok()?;
            cell.set_text_content(Some(&text));
            row.append_child(&cell).ok()?;
        }
        container.append_child(&row).ok()?;
    }
    Some(())
}
