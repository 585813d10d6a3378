//! Renders the headline, the numbered steps and the board of a what-if analysis.

use headroom_text::report::change::ChangeLine;
use headroom_text::report::what_if::headlines::Headline;
use headroom_text::report::what_if::instructions::Instruction;
use yew::prelude::*;

use super::command::Command;
use crate::kit::{Card, RequestState, note};
use crate::report::board_view::BoardView;
use crate::shared::Shared;
use crate::views::board::HostBoard;

/// A result, its progress or its error. An outdated result is dimmed.
pub fn result_panel<T>(
    request: &RequestState<Result<T, String>>,
    render: impl FnOnce(&T) -> Html,
) -> Html {
    let content = match request.value.as_deref() {
        None => {
            return html! { <div key="awaited" class={classes!("card", "what-if-result", request.classes())}>{ request.status_line() }</div> };
        }
        Some(Ok(result)) => render(result),
        Some(Err(message)) => html! { <p class="card error" role="alert">{ message }</p> },
    };
    html! {
        <div key="result" class="what-if-result with-progress">
            <div class={classes!("stack", request.is_stale.then_some("is-stale"))}>{ content }</div>
            { request.status_line() }
        </div>
    }
}

/// The answer and its reason.
pub fn headline(headline: &Headline) -> Html {
    html! {
        <div class="what-if-headline" aria-live="polite">
            <h2 class="big"><b class={headline.tone.key()}>{ &headline.lead }</b>{ " " }{ &headline.rest }</h2>
            <p class="soft">{ &headline.reason }</p>
        </div>
    }
}

/// The cautions, followed by the numbered steps.
pub fn steps(cautions: &[String], steps: &[Instruction]) -> Html {
    let line = |line: &ChangeLine| html! { <div><dt>{ &line.subject }</dt><dd>{ &line.detail }</dd></div> };
    let step = |step: &Instruction| {
        html! {
            <li>
                <div>
                    <b>{ &step.title }</b>
                    if !step.note.is_empty() { <p>{ &step.note }</p> }
                    if let Some(text) = &step.command { <Command key={text.clone()} text={text.clone()} /> }
                    if !step.lines.is_empty() { <dl>{ for step.lines.iter().map(line) }</dl> }
                </div>
                <span class="soft">{ for step.time.iter() }</span>
            </li>
        }
    };
    html! {
        <>
            { for cautions.iter().map(|text| note(html! { text }, Html::default())) }
            if !steps.is_empty() {
                <ol class="instructions" aria-label="Steps">{ for steps.iter().map(step) }</ol>
            }
        </>
    }
}

/// A card with the VMs of each host.
pub fn memory_card(title: &'static str, board: &Shared<BoardView>) -> Html {
    html! { <Card {title}><HostBoard view={board.clone()} is_compact=true /></Card> }
}
