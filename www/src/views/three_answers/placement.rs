//! The card that draws where the VMs should run.

use yew::prelude::*;

use super::shown::Shown;
use crate::report::placement_answer::{HostContent, PlacementAnswer};
use crate::views::placement::HostRow;

pub fn card(shown: Shown<'_>, answer: &PlacementAnswer) -> Html {
    let scale = answer.board.scale(answer.hosts.iter().map(|host| &host.blocks));
    let row = |(host, content): (usize, &HostContent)| {
        let HostContent { blocks, arrivals } = content.clone();
        html! { <HostRow board={answer.board.clone()} {host} {blocks} {arrivals} selected={None} {scale} is_editable=false /> }
    };
    let has_arrivals = answer.hosts.iter().any(|host| !host.arrivals.is_empty());
    html! {
        <section class={classes!("card", "answer-card", shown.age)} aria-label={shown.landmark("Placement")}>
            <div class="answer-title"><h2 class="big">{ &answer.title }</h2>{ shown.link("placement", "Edit") }</div>
            if !answer.method.is_empty() { <p class="soft">{ &answer.method }</p> }
            if let Some(text) = &answer.alternative { <p class="soft">{ text }</p> }
            if let Some(text) = answer.spares.as_ref().filter(|_| answer.is_proposed) { <p class="soft">{ text }</p> }
            <div class="board is-compact">{ for answer.hosts.iter().enumerate().map(row) }</div>
            if has_arrivals || !answer.selection.is_empty() {
                <small class="board-note">{ &answer.selection }if has_arrivals { { " " }<i />{ "On another host than today" } }</small>
            }
            if shown.is_report() && answer.is_proposed {
                { for answer.lines.iter().map(|line| html! { <small>{ line }</small> }) }
            }
        </section>
    }
}
