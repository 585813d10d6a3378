//! Renders a *topic*, which is an analysis in text, tables and charts. A pool worker calculates it
//! when its view opens, or on demand.
//!
//! After an edit, the previous result stays visible and is marked stale until the new one arrives.
//! Without a previous result, partial results are shown.

use std::rc::Rc;

use yew::prelude::*;

use super::Page;
use crate::kit::table::PreviewHandler;
use crate::kit::{Answer, CollapsibleCard, answer, use_request};
use crate::requests::topics;
use crate::shared::ShownPlan;
use crate::state::Action;

/// Which topic to show, and how.
#[derive(Properties, PartialEq, Clone)]
pub struct TopicProps {
    /// The key of the topic. See [`headroom_text::report::advice::topics`].
    pub topic: AttrValue,
    /// The heading, which may be empty.
    #[prop_or_default]
    pub title: AttrValue,
    /// A line below the heading.
    #[prop_or_default]
    pub subtitle: AttrValue,
    /// Controls next to the heading, or above the result in a collapsible card.
    #[prop_or_default]
    pub actions: Html,
    /// How much of the result is shown.
    #[prop_or_default]
    pub layout: TopicLayout,
    /// Whether the card is collapsed, and calculated only when it is expanded.
    #[prop_or_default]
    pub on_demand: bool,
}

/// How much of a result is visible initially.
#[derive(Clone, Copy, PartialEq, Default)]
pub enum TopicLayout {
    /// Everything.
    #[default]
    Full,
    /// The headline and the first chart. The rest is collapsed.
    Compact,
}

/// The text for a topic that has no result.
pub const NOTHING_TO_REPORT: &str = "There is nothing to report for this plan.";

/// Adds a preview button to each table row that proposes a change.
pub fn with_preview_buttons(page: Page<'_>, topics: Html) -> Html {
    let apply = page.dispatch.reform(Action::Preview);
    html! { <ContextProvider<PreviewHandler> context={PreviewHandler(apply)}>{ topics }</ContextProvider<PreviewHandler>> }
}

/// A topic with its result.
#[component]
pub fn Topic(props: &TopicProps) -> Html {
    let result = html! { <TopicResult ..props.clone() /> };
    if !props.on_demand {
        return result;
    }
    html! {
        <CollapsibleCard id={props.topic.clone()} title={props.title.clone()} subtitle={props.subtitle.clone()}>
            { props.actions.clone() }
            { result }
        </CollapsibleCard>
    }
}

/// The result itself. It is requested when this component is first rendered.
#[component]
fn TopicResult(props: &TopicProps) -> Html {
    let request = use_request(topics::Topic(props.topic.to_string()));
    let pointer = request.value.as_ref().map(Rc::as_ptr);
    // The memo is keyed by pointer. It keeps the result alive, so that no later result gets the
    // same address.
    let memo = use_memo(pointer, |_| {
        let text = request.value.as_deref().cloned().flatten();
        (text.map(Answer::from), request.value.clone())
    });
    let progress = match request.value.as_deref() {
        Some(None) if !request.is_loading => html! { NOTHING_TO_REPORT },
        _ => request.progress(),
    };
    let content = memo.0.as_ref().map(|section| render_content(section, props.layout));
    let content = match request.plan.clone() {
        Some(context) => {
            html! { <ContextProvider<ShownPlan> {context}>{ for content }</ContextProvider<ShownPlan>> }
        }
        None => content.unwrap_or_default(),
    };
    let class = classes!("advice", request.classes());
    // Each partial result gets new elements, because reused ones would count as a layout shift.
    let key = match pointer {
        Some(pointer) if request.is_first_load => format!("{pointer:p}"),
        Some(_) => "complete".to_owned(),
        None => "awaited".to_owned(),
    };
    let status_line = html! { <p class="state soft" role="status">{ progress }</p> };
    if props.on_demand {
        return html! { <div {key} {class}>{ content }{ status_line }</div> };
    }
    html! {
        <section class="topic" id={props.topic.clone()} aria-busy={request.is_loading.to_string()}>
            <div class="heading">
                <div>
                    if !props.title.is_empty() {
                        <h2>{ &props.title }</h2>
                    }
                    if !props.subtitle.is_empty() {
                        <p class="caption">{ &props.subtitle }</p>
                    }
                </div>
                { props.actions.clone() }
            </div>
            <div {key} {class}>{ content }</div>
            { status_line }
        </section>
    }
}

fn render_content(section: &Answer, layout: TopicLayout) -> Html {
    match layout {
        TopicLayout::Full => answer(section),
        TopicLayout::Compact => section.render_summary(),
    }
}
