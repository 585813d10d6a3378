//! The fold below the table: the other figures, what each option needs, its calculation and the
//! assumptions.

use yew::prelude::*;

use super::columns::Column;
use super::comparison::{self, Named};
use super::figures::{self, Frame, Rows};
use crate::kit::answer::{Details, shared_blocks};
use crate::views::report_layout::bullets;

/// Renders the fold.
pub fn fold(columns: &[Column]) -> Html {
    let answers = figures::answers(columns);
    let frame = |column: &Column| Frame { header: html! { &column.name }, ..Frame::default() };
    html! {
        <details class="sizing-details">
            <summary>{ "Migration, patching, licenses, calculation and assumptions" }</summary>
            if !answers.is_empty() {
                { figures::table(columns, Rows::Other, &frame) }
                <h2>{ "What each option needs" }</h2>
                { comparison::lines(&answers) }
                <>{ for answers.iter().filter_map(calculation) }</>
                <h2>{ "Assumptions" }</h2>
                <p class="sizing-terms">{ figures::shared_terms(columns).conditions() }</p>
                { bullets(comparison::sentences(&answers, |answer| &answer.assumptions)) }
            }
        </details>
    }
}

/// How the hosts of an option were counted, if they were.
fn calculation((name, answer): &Named<'_>) -> Option<Html> {
    answer.tables.first()?;
    let summary = format!("How the hosts of {name} were counted");
    Some(html! { <Details {summary} content={shared_blocks(&answer.tables)} /> })
}
