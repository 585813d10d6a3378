//! A collapsible group of optional inputs.

use yew::prelude::*;

/// The content of a group.
#[derive(Properties, PartialEq)]
pub struct GroupProps {
    pub title: &'static str,
    /// Whether an input has a value.
    pub is_used: bool,
    pub children: Html,
}

/// The group opens once it has a value, and stays open while the user clears that value.
#[component]
pub fn Group(props: &GroupProps) -> Html {
    let was_used = use_mut_ref(|| false);
    *was_used.borrow_mut() |= props.is_used;
    let open = *was_used.borrow();
    html! {
        <details class="sizing-group" {open}>
            <summary>{ props.title }</summary>
            <div class="sizing-fields">{ props.children.clone() }</div>
        </details>
    }
}
