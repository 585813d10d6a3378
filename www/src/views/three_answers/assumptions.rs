//! The overview's last line, with the assumptions that decide a figure.

use headroom_text::report::brief::Assumptions;
use yew::prelude::*;

use super::shown::Shown;
use crate::page::Target;
use crate::plan::assumption_target;
use crate::state::panels::route_of;
use crate::views::start::starter_plan;

/// The line of assumptions, in which each links to its field.
pub fn line(shown: Shown<'_>, assumptions: &Assumptions) -> Html {
    let example = shown.is_example().then(starter_plan);
    let piece = |(text, path): &(String, Option<String>)| {
        let Some((page, path)) = shown.page.zip(path.as_deref()) else {
            return html! { text };
        };
        match assumption_target(example.as_ref().unwrap_or(page.model.plan()), path) {
            Some(Target::View(view)) => shown.link(view, text),
            Some(Target::Field(field)) if example.is_some() => shown.link(route_of(field), text),
            Some(Target::Field(field)) => {
                html! { <a href={page.href("plan")} onclick={page.focus_field(field).reform(|event: MouseEvent| { event.prevent_default(); event })}>{ text }</a> }
            }
            None => html! { text },
        }
    };
    html! {
        <p class={classes!("soft", "assumptions", shown.age.map(|_| "is-outdated"))}>
            { for assumptions.pieces().iter().map(piece) }{ " " }{ shown.link("checks", "All checks") }
        </p>
    }
}
