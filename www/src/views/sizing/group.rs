//! A collapsible group of optional inputs.

use yew::prelude::*;

/// The content of a group.
#[derive(Properties, PartialEq)]
pub struct GroupProps {
    pub title: &'static str,
    /// Whether an input needs to be seen.
    pub is_used: bool,
    /// A line below the title.
    #[prop_or_default]
    pub note: Option<String>,
    pub children: Html,
}

/// The group opens once it is used, and stays open while the user clears that input.
#[component]
pub fn Group(props: &GroupProps) -> Html {
    let was_used = use_mut_ref(|| false);
    *was_used.borrow_mut() |= props.is_used;
    let open = *was_used.borrow();
    html! {
        <details class="sizing-group" {open}>
            <summary>{ props.title }if let Some(note) = &props.note { <small>{ note }</small> }</summary>
            <div class="sizing-fields">{ props.children.clone() }</div>
        </details>
    }
}
