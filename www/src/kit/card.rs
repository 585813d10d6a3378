//! Containers: cards, inline notes, empty states and lists of assumptions.

use yew::prelude::*;

use super::Icon;

/// The content of a card.
#[derive(Properties, PartialEq)]
pub struct CardProps {
    /// The heading.
    pub title: AttrValue,
    /// A line below the heading.
    #[prop_or_default]
    pub subtitle: AttrValue,
    /// Controls next to the heading.
    #[prop_or_default]
    pub actions: Html,
    #[prop_or_default]
    pub id: Option<AttrValue>,
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub children: Html,
}

/// A titled part of a view.
#[component]
pub fn Card(props: &CardProps) -> Html {
    html! {
        <section id={props.id.clone()} class={classes!("card", props.class.clone())}>
            <div class="heading">
                <div>
                    <h2>{ &props.title }</h2>
                    if !props.subtitle.is_empty() {
                        <p class="caption">{ &props.subtitle }</p>
                    }
                </div>
                { props.actions.clone() }
            </div>
            { props.children.clone() }
        </section>
    }
}

/// A highlighted note, with an optional link or button at its end.
pub fn note(text: Html, action: Html) -> Html {
    html! { <div class="callout">{ Icon::Info.html() }<p>{ text }</p>{ action }</div> }
}

/// The placeholder of a view without content, with an explanation and one action.
pub fn empty_state(icon: Icon, title: &str, text: &str, action: Html) -> Html {
    html! {
        <section class="card empty-state">
            <span class="emblem">{ icon.html() }</span>
            <h2>{ title.to_owned() }</h2>
            <p>{ text.to_owned() }</p>
            { action }
        </section>
    }
}

/// Labels with their values, such as the assumptions of a result.
pub fn facts<Value: Into<Html>>(rows: impl IntoIterator<Item = (String, Value)>) -> Html {
    let row = |(label, value): (String, Value)| html! { <div><dt>{ label }</dt><dd>{ Into::<Html>::into(value) }</dd></div> };
    html! { <dl class="facts">{ for rows.into_iter().map(row) }</dl> }
}
