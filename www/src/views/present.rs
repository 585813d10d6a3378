//! The presentation view, with keyboard-controlled slides.
//!
//! The URL names the slide, as in `#/present/3`, so that it survives a reload.

use headroom::base::Status;
use headroom::report::title;
use yew::prelude::*;

use super::code::Code;
use super::topic::{Part, Topic};
use super::{PRESENT, Page, paper};
use crate::browser::listen;
use crate::kit::chart::Chart;
use crate::kit::sends;
use crate::report::Answered;
use crate::state::{Action, Look};

type Draw = fn(Page<'_>, &Answered) -> Html;

/// What is shown, in this order.
const SCREENS: [(&str, Draw); 6] = [
    ("Failures survived", |_, answers| {
        html! {
            <>
                { paper::conclusion(answers, 1) }
                if answers.verdict.status != Status::Ok {
                    <Topic topic="next" part={Part::Sentence} />
                }
                <div class="levels"><Chart drawing={answers.levels.clone()} /></div>
            </>
        }
    }),
    ("Host failure", |_, _| told("outage")),
    ("Maintenance window", |_, _| told("night")),
    ("Capacity for growth", |page, answers| {
        let has_growth = page.model.answered_plan().growth_per_month.is_some();
        html! {
            <>
                <p>{ &answers.headroom.sentence }</p>
                { told(if has_growth { "growth" } else { "frontier" }) }
            </>
        }
    }),
    ("Next steps", |_, _| told("next")),
    ("Assumptions", |_, answers| {
        html! { <>{ paper::grounds(answers) }<Code /></> }
    }),
];

/// The sentence about a topic, with its picture.
fn told(topic: &'static str) -> Html {
    html! { <Topic {topic} part={Part::Picture} /> }
}

/// The screen that the address names.
pub fn present(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.without_answers();
    };
    let named = page.model.look.view.split('/').nth(1);
    let number = named.and_then(|number| number.parse().ok()).unwrap_or(1);
    let at = number.clamp(1, SCREENS.len()) - 1;
    // The next one is worked out while this one is looked at.
    let screens = SCREENS.iter().enumerate().skip(at).take(2);
    let screen = |(number, (title, draw)): (usize, &(&'static str, Draw))| {
        html! {
            <section key={number} hidden={number != at} aria-label={*title}>
                <h2>{ *title }</h2>{ draw(page, answers) }
            </section>
        }
    };
    html! {
        <article class="screens">
            { for screens.map(screen) }
            <Ways {at} title={title(page.model.answered_plan())} look={page.model.look.clone()} dispatch={page.dispatch.clone()} />
        </article>
    }
}

#[derive(Properties, PartialEq)]
struct WaysProps {
    at: usize,
    /// What the screens are about.
    title: AttrValue,
    look: Look,
    dispatch: Callback<Action>,
}

/// The ways to other screens, and back to the page: buttons, and the keys that presenters have.
#[component]
fn Ways(props: &WaysProps) -> Html {
    let last = SCREENS.len() - 1;
    let to = |view: String| Action::Look(props.look.with_view(&view));
    let screen = |at: usize| to(format!("{PRESENT}/{}", at.min(last) + 1));
    let (before, next) = (screen(props.at.saturating_sub(1)), screen(props.at + 1));
    let leave = to("overview".to_owned());
    {
        let (dispatch, ways) = (
            props.dispatch.clone(),
            [&before, &next, &leave].map(Action::clone),
        );
        use_effect_with((props.at, props.look.clone()), move |_| {
            let listener = listen::keys(move |key| {
                let way = match key {
                    "ArrowLeft" | "PageUp" => 0,
                    "ArrowRight" | "PageDown" | " " => 1,
                    "Escape" => 2,
                    _ => return false,
                };
                dispatch.emit(ways[way].clone());
                true
            });
            move || drop(listener)
        });
    }
    let button = |words: &str, way: Action, disabled: bool| {
        html! { <button type="button" {disabled} onclick={sends(&props.dispatch, way)}>{ words.to_owned() }</button> }
    };
    html! {
        <nav class="ways no-print" aria-label="Slides">
            { button("← Previous", before, props.at == 0) }
            <span role="status">{ format!("{} of {}", props.at + 1, last + 1) }</span>
            { button("Next →", next, props.at == last) }
            <h1>{ &props.title }</h1>
            { button("Exit", leave, false) }
        </nav>
    }
}
