//! The card that draws where the VMs should run, and what happens if a host fails.

use yew::prelude::*;

use super::shown::Shown;
use crate::report::overview::Overview;
use crate::views::board::HostBoard;
use crate::views::failure::{Revision, SimulationBoard};

pub fn card(shown: Shown<'_>, overview: &Overview) -> Html {
    let answer = &overview.placement;
    html! {
        <section class={classes!("card", "answer-card", shown.age)} aria-label={shown.landmark("Placement")}>
            <div class="answer-title"><h2 class="big">{ &answer.title }</h2>{ shown.link("placement", "Edit") }</div>
            if !answer.method.is_empty() { <p class="soft">{ &answer.method }</p> }
            if let Some(text) = &answer.alternative { <p class="soft">{ text }</p> }
            if let Some(text) = answer.spares.as_ref().filter(|_| answer.is_proposed) { <p class="soft">{ text }</p> }
            if let Some(page) = shown.page {
                <SimulationBoard placement={answer.board.clone()} is_proposed={answer.is_proposed} offered={overview.second_plan.clone()}
                    revision={Revision::new(shown.answers)} failed={page.model.view_state.failed.clone()}
                    href={page.href("down")} dispatch={page.dispatch} />
            } else {
                <HostBoard view={answer.board.clone()} is_compact=true />
            }
            if shown.is_report() && answer.is_proposed {
                { for answer.lines.iter().map(|line| html! { <small>{ line }</small> }) }
            }
        </section>
    }
}
