//! The view “Moves”: the fewest moves in order, their scripts, and other advice on demand.

use headroom::report::blocks::Cell;
use yew::prelude::*;

use super::scripts::{Scripts, has_preferences};
use super::{Links, button_link, recommendation};
use crate::ask::placement::ListMoves;
use crate::kit::table::DataTable;
use crate::kit::{Icon, empty_state, status_pill, use_request};
use crate::page::Page;
use crate::report::placement::MoveList;
use crate::views::topic::{Topic, applying};

/// The view.
pub fn moves(page: Page<'_>) -> Html {
    if page.model.answers().is_none() {
        return page.without_answers();
    }
    let mut vms = page.model.answered_plan().vms.iter();
    if vms.all(|vm| vm.current_hosts.is_empty()) {
        let text = "Moves start from the host on which each VM runs now. Import an inventory, enter the \
                    hosts, or adopt the proposed placement.";
        let open = button_link(page, "placement", "See the proposed placement");
        return empty_state(Icon::Layers, "No current placement", text, open);
    }
    let advice = html! {
        <>
            <Topic topic="alternatives" title="Other placements" on_demand=true
                subtitle="How many failures each one tolerates, and how many VMs it moves." />
            <Topic topic="balance" title="Load balancing" on_demand=true
                subtitle="Moves that even out the hosts, each with the status after it." />
            <Topic topic="start" title="Best host for a new VM" on_demand=true
                subtitle="Each host is rated by the result after the VM starts there." />
        </>
    };
    html! { <><FewestMoves links={Links::new(page)} />{ applying(page, advice) }</> }
}

#[derive(Properties, PartialEq)]
struct FewestMovesProps {
    links: Links,
}

#[component]
fn FewestMoves(props: &FewestMovesProps) -> Html {
    let requested = use_request(ListMoves);
    let found = requested.value.as_deref().and_then(Option::as_ref);
    let Some((list, about)) = found.zip(requested.about.as_ref()) else {
        return html! { <div key="waiting" class={classes!("card", requested.classes())}>{ requested.state() }</div> };
    };
    let has_moves = list.recommendation.moved.is_some();
    let has_scripts = has_moves || has_preferences(about);
    html! {
        <div key="result" class={classes!(if has_scripts { "split" } else { "stack" }, "with-progress", requested.classes())}>
            <section class="card">
                { recommendation(&list.recommendation, about, &props.links, Html::default()) }
                if has_moves {
                    { figures(list) }
                }
                if !list.table.rows.is_empty() {
                    <DataTable table={list.table.clone()} />
                }
                { for list.notes.iter().map(|note| html! { <p class="remark soft">{ note }</p> }) }
            </section>
            if has_scripts {
                <Scripts about={about.clone()} {has_moves} />
            }
            { requested.state() }
        </div>
    }
}

fn figures(list: &MoveList) -> Html {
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
