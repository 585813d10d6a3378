//! The board of the Placement view, which edits a placement and shows its failures.

use yew::prelude::*;

use crate::report::board::{Board, Layout};
use crate::report::board_view::BoardView;
use crate::requests::failure::DrawFailure;
use crate::shared::{Shared, ShownPlan};
use crate::state::Action;
use crate::views::board::{BoardEdit, HostBoard, toggle_failure};
use crate::views::failure::{outcome, restore_button, use_reply};

#[derive(Properties, PartialEq, Clone)]
pub struct PlacementBoardProps {
    pub board: Shared<Board>,
    pub layout: Shared<Layout>,
    /// Where the VMs run today, if that is known.
    pub current: Option<Shared<Layout>>,
    /// The 1-based numbers of the hosts whose failure is shown.
    pub failed: Vec<u32>,
    /// `None` in a report.
    pub onchange: Option<Callback<Layout>>,
    pub dispatch: Callback<Action>,
}

#[component]
pub fn PlacementBoard(props: &PlacementBoardProps) -> Html {
    let inputs = (props.board.clone(), props.layout.clone(), props.current.clone());
    let placement = use_memo(inputs, |(board, layout, current)| {
        let Layout(hosts) = &**layout;
        let has_moved =
            |block: usize| current.as_deref().is_some_and(|today| today.0[block] != hosts[block]);
        BoardView::from_layout(board.clone(), layout, has_moved)
    });
    // The rendered layout, with the edits that have arrived since.
    let latest = use_mut_ref(|| props.layout.clone());
    latest.replace(props.layout.clone());
    let request = (props.onchange.is_some() && !props.failed.is_empty()).then(|| DrawFailure {
        failed: props.failed.clone(),
        layout: Some(props.layout.clone()),
        max_hosts: u32::MAX,
    });
    let plan = use_context::<ShownPlan>();
    let reply = use_reply(request, plan, None);
    let failure = reply.value.as_ref();

    let board = props.board.clone();
    let on_edit = props.onchange.as_ref().filter(|_| failure.is_none()).map(|onchange| {
        onchange.reform(move |edit| {
            let mut layout = Layout::clone(&latest.borrow());
            match edit {
                BoardEdit::Move(block, host) => layout.0[block] = host,
                BoardEdit::Count { column, host, number } => {
                    layout.set_count(&board.columns[column].1, host, number)
                }
            }
            latest.replace(Shared::new(layout.clone()));
            layout
        })
    });
    let on_fail = props
        .onchange
        .as_ref()
        .map(|_| props.dispatch.reform(|host| toggle_failure(host, Vec::new())));
    let view = failure.map_or(placement.into(), |failure| failure.board.clone());
    html! {
        <>
            <HostBoard {view} {on_edit} {on_fail}>if failure.is_some() { { restore_button(&props.dispatch) } }</HostBoard>
            <div>{ for failure.map(|failure| outcome(failure)) }{ reply.status_line() }</div>
        </>
    }
}
