//! The card on the slowest migration.

use yew::prelude::*;

use super::shown::{Shown, keep_units};
use crate::kit::link_field::LinkField;
use crate::report::migration::slowest_vm::DowntimeAnswer;
use crate::shared::Shared;

/// Without the form, the card has the link field in place of the times by link speed.
pub fn card(shown: Shown<'_>, answer: &DowntimeAnswer) -> Html {
    let figure =
        |[label, value]: &[String; 2]| html! { <div><dt>{ label }</dt><dd>{ value }</dd></div> };
    let field = shown.page.filter(|_| !shown.has_form);
    let links = answer.links.iter().filter(|_| field.is_none());
    let notes = if field.is_some() { &answer.notes } else { &answer.notes_beside_links };
    html! {
        <section class={classes!("card", "answer-card", shown.age)} aria-label={shown.landmark("Migration downtime")}>
            <h2 class="big">{ keep_units(&answer.title) }</h2>
            <div class="answer-figures">
                if let Some(page) = field {
                    <LinkField plan={Shared(page.model.plan().clone())} epoch={page.model.epoch} dispatch={page.dispatch} />
                }
                <dl>{ for links.chain(&answer.figures).map(figure) }</dl>
            </div>
            <div class="answer-foot"><p class="soft">{ notes }{ " " }{ shown.link("migration", "Other VMs") }</p></div>
        </section>
    }
}
