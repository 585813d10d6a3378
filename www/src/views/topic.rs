//! A result in text, tables and charts that a pool worker calculates when its view opens, or on demand.
//!
//! After an edit, the previous result stays visible and is marked stale until the new one arrives.
//! Without a previous result, partial results are shown.

use std::rc::Rc;

use yew::prelude::*;

use super::Page;
use crate::ask::topics;
use crate::kit::how::About;
use crate::kit::table::Applies;
use crate::kit::{Answer, Folded, answer, use_request};
use crate::state::Action;

/// Which topic to show, and how.
#[derive(Properties, PartialEq, Clone)]
pub struct TopicProps {
    /// The key of the topic. See [`headroom::report::advice::topics`].
    pub topic: AttrValue,
    /// The heading, which may be empty.
    #[prop_or_default]
    pub title: AttrValue,
    /// A line below the heading.
    #[prop_or_default]
    pub subtitle: AttrValue,
    /// Controls beside the heading, or above a folded result.
    #[prop_or_default]
    pub actions: Html,
    /// How much of the result is shown.
    #[prop_or_default]
    pub part: Part,
    /// Whether the card is folded, and calculated only when it is opened.
    #[prop_or_default]
    pub on_demand: bool,
}

/// A part of a result.
#[derive(Clone, Copy, PartialEq, Default)]
pub enum Part {
    /// Everything.
    #[default]
    Whole,
    /// The headline and the first chart. The rest is folded.
    Lead,
}

/// The text for a topic that has no result.
pub const SILENCE: &str = "There is nothing to report for this plan.";

/// Adds a preview button to each table row that proposes a change.
pub fn applying(page: Page<'_>, topics: Html) -> Html {
    let apply = page.dispatch.reform(Action::Apply);
    html! { <ContextProvider<Applies> context={Applies(apply)}>{ topics }</ContextProvider<Applies>> }
}

/// A topic with its result.
#[component]
pub fn Topic(props: &TopicProps) -> Html {
    let result = html! { <Calculated ..props.clone() /> };
    if !props.on_demand {
        return result;
    }
    html! {
        <Folded id={props.topic.clone()} title={props.title.clone()} subtitle={props.subtitle.clone()}>
            { props.actions.clone() }
            { result }
        </Folded>
    }
}

/// The result itself. It is requested when this component is first rendered.
#[component]
fn Calculated(shown: &TopicProps) -> Html {
    let result = use_request(topics::Topic(shown.topic.to_string()));
    let address = result.value.as_ref().map(Rc::as_ptr);
    // The memo keeps the result alive, so that no later result gets the same address.
    let memo = use_memo(address, |_| {
        let text = result.value.as_deref().cloned().flatten();
        (text.map(Answer::from), result.value.clone())
    });
    let progress = match (result.progress(), &memo.0) {
        ("", None) => SILENCE,
        (progress, _) => progress,
    };
    let content = memo.0.as_ref().map(|known| content(known, shown.part));
    let content = match result.about.clone() {
        Some(context) => {
            html! { <ContextProvider<About> {context}>{ for content }</ContextProvider<About>> }
        }
        None => content.unwrap_or_default(),
    };
    let class = classes!("advice", result.classes());
    // Each partial result gets new elements, because reused ones would count as a layout shift.
    let key = match address {
        Some(address) if result.is_awaited => format!("{address:p}"),
        Some(_) => "complete".to_owned(),
        None => "awaited".to_owned(),
    };
    let state = html! { <p class="state soft" role="status">{ progress }</p> };
    if shown.on_demand {
        return html! { <div {key} {class}>{ content }{ state }</div> };
    }
    html! {
        <section class="topic" id={shown.topic.clone()} aria-busy={result.is_working.to_string()}>
            <div class="heading">
                <div>
                    if !shown.title.is_empty() {
                        <h2>{ &shown.title }</h2>
                    }
                    if !shown.subtitle.is_empty() {
                        <p class="caption">{ &shown.subtitle }</p>
                    }
                </div>
                { shown.actions.clone() }
            </div>
            <div {key} {class}>{ content }</div>
            { state }
        </section>
    }
}

fn content(known: &Answer, part: Part) -> Html {
    match part {
        Part::Whole => answer(known),
        Part::Lead => known.lead(),
    }
}
