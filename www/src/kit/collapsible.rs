//! A card whose content is rendered, and therefore calculated, only when it is opened.

use web_sys::HtmlDetailsElement;
use yew::prelude::*;

use super::Icon;
use super::table::PrintMode;

/// Properties of [`CollapsibleCard`].
#[derive(Properties, PartialEq)]
pub struct CollapsibleCardProps {
    /// The heading.
    pub title: AttrValue,
    /// A line that describes the content.
    #[prop_or_default]
    pub subtitle: AttrValue,
    #[prop_or_default]
    pub id: Option<AttrValue>,
    /// Whether the card starts open.
    #[prop_or_default]
    pub open: bool,
    /// A key that changes with the height of the content above. A closed card is then recreated, so
    /// that its move does not count as a layout shift.
    #[prop_or_default]
    pub layout_key: AttrValue,
    pub children: Html,
}

/// A card that opens on demand. Reports show it open.
#[component]
pub fn CollapsibleCard(props: &CollapsibleCardProps) -> Html {
    let is_open = use_state_eq(|| props.open);
    let layout_key = use_mut_ref(|| props.layout_key.clone());
    if !*is_open {
        layout_key.replace(props.layout_key.clone());
    }
    let key = layout_key.borrow().to_string();
    let is_report = use_context::<PrintMode>().is_some();
    let heading = html! {
        <div>
            <h2>{ &props.title }</h2>
            if !props.subtitle.is_empty() {
                <span class="caption">{ &props.subtitle }</span>
            }
        </div>
    };
    if is_report {
        return html! {
            <section id={props.id.clone()} class="topic">
                <div class="heading">{ heading }</div>
                { props.children.clone() }
            </section>
        };
    }
    let ontoggle = {
        let is_open = is_open.setter();
        Callback::from(move |event: Event| {
            is_open.set(event.target_unchecked_into::<HtmlDetailsElement>().open());
        })
    };
    html! {
        <section {key} id={props.id.clone()} class="card folded">
            <details open={*is_open} {ontoggle}>
                <summary>{ heading }{ Icon::Dropdown.html() }</summary>
                if *is_open {
                    <div class="folded-content">{ props.children.clone() }</div>
                }
            </details>
        </section>
    }
}
