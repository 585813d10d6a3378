//! The recommended moves in order, with their times.

use headroom_text::report::blocks::Cell;
use yew::prelude::*;

use crate::kit::status_pill;
use crate::kit::table::DataTable;
use crate::report::placement::MoveList;

/// The totals, the steps and the notes.
pub fn steps(list: &MoveList, page_size: usize) -> Html {
    html! {
        <>
            { totals(list) }
            if !list.table.rows.is_empty() {
                <DataTable table={list.table.clone()} {page_size} />
            }
            { for list.notes.iter().map(|note| html! { <p class="remark soft">{ note }</p> }) }
        </>
    }
}

fn totals(list: &MoveList) -> Html {
    let time = |label: &'static str, cell: &Cell| {
        html! { <div><dt>{ label }</dt><dd class="big">{ &cell.text }{ " " }<span>{ &cell.between }</span></dd></div> }
    };
    html! {
        <dl class="figure-row">
            if let Some(summary) = &list.summary {
                <div><dt>{ "After this change" }</dt><dd>{ status_pill(summary) }</dd></div>
            }
            if let Some([total, downtime]) = &list.times {
                { time("Estimated total time", total) }{ time("Longest downtime", downtime) }
            }
        </dl>
    }
}
