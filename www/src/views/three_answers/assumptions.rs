//! The overview's last line, with the assumptions that decide a figure.

use headroom_text::report::brief::Assumptions;
use yew::prelude::*;

use super::shown::Shown;
use crate::page::Target;
use crate::plan::assumption_target;

/// The line of assumptions, in which each links to its field.
pub fn line(shown: Shown<'_>, assumptions: &Assumptions) -> Html {
    let piece = |(text, path): &(String, Option<String>)| {
        let Some((page, path)) = shown.page.zip(path.as_deref()) else {
            return html! { text };
        };
        match assumption_target(page.model.plan(), path) {
            Some(Target::View(view)) => page.link(view, html! { text }),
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
