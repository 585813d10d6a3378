//! Every row of a virtualized table, for paper.
//!
//! A browser may print before Yew renders again, so the rows are written directly to the DOM.

use web_sys::Element;
use yew::prelude::*;

use super::inputs::Inputs;
use super::row::summary_texts;
use crate::browser::listen;
use crate::browser::page::document;
use crate::state::Groups;

/// The rows to print.
#[derive(Properties, PartialEq, Clone)]
pub struct PrintedRowsProps {
    pub groups: Groups,
    pub rows: Vec<usize>,
    pub inputs: Inputs,
}

/// An element that contains the rows only during printing.
#[component]
pub fn PrintedRows(props: &PrintedRowsProps) -> Html {
    let list = use_node_ref();
    let (before, after) = (list.clone(), list.clone());
    use_effect_with(props.clone(), move |props| {
        let props = props.clone();
        let listeners = (
            listen::printing(move || {
                fill(&before, &props);
            }),
            listen::printed(move || {
                clear(&after);
            }),
        );
        move || drop(listeners)
    });
    html! { <div ref={list} class="print-only" /> }
}

fn clear(list: &NodeRef) -> Option<Element> {
    list.cast::<Element>()
        .inspect(|list| list.set_text_content(None))
}

fn fill(list: &NodeRef, props: &PrintedRowsProps) -> Option<()> {
    let (list, document) = (clear(list)?, document()?);
    let (groups, plan) = (props.groups, &props.inputs.plan);
    for &at in &props.rows {
        let row = document.create_element("div").ok()?;
        row.set_class_name("row is-brief");
        let values = groups
            .columns()
            .into_iter()
            .map(|path| groups.field(at, path).show(plan).text);
        for text in values.chain(summary_texts(groups, at, plan)?) {
            let cell = document.create_element("span").ok()?;
            cell.set_text_content(Some(&text));
            row.append_child(&cell).ok()?;
        }
        list.append_child(&row).ok()?;
    }
    Some(())
}
