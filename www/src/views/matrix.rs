//! The matrix of single and double host failures.
//!
//! Each cell shows the result if the hosts of its row and its column both fail, so the diagonal
//! contains the single failures.
//!
//! Rows and columns are indices into `Matrix::hosts`, which has each host's name and 1-based
//! number. `Matrix::places` has the index ranges of fault domains or sites. `Matrix::already`
//! describes a problem that exists before any failure, and replaces the chart. Pairs are *beyond
//! the target* if the cluster is not required to survive them.

use std::cell::RefCell;
use std::rc::Rc;

use headroom::base::Status;
use headroom::model::Plan;
use headroom::report::pairs::{MAX_HOSTS, Matrix};
use web_sys::{Element, KeyboardEvent, MouseEvent};
use yew::prelude::*;

use super::failure::failure_link;
use super::topic::NOTHING_TO_REPORT;
use crate::browser::worker::{RequestHandle, send_each};
use crate::kit::answer::{AnswerBlock, Details};
use crate::kit::chart::relative_position;
use crate::kit::names::CommonAffixes;
use crate::kit::{Card, WORKER_FAILED, icon};
use crate::requests::pairs::CheckPairs;
use crate::shared::{Shared, ShownPlan};
use crate::state::Action;

/// The maximum number of failures in the list of worst cases.
const MAX_LISTED: usize = 4;

const CALCULATING: &str = "Calculating…";
const TOO_MANY_PAIRS: &str =
    "There are too many pairs of hosts to check each one. See the table below for a summary.";

/// The maximum number of host names along each side of the matrix.
/// A larger matrix also has no symbols in its cells.
const MAX_LABELS: usize = 16;
/// Names longer than this lose their common prefix and suffix.
const MAX_NAME_LEN: usize = 8;

/// The properties of [`PairMatrix`].
#[derive(Properties, PartialEq)]
pub struct MatrixProps {
    pub dispatch: Callback<Action>,
    /// The 1-based numbers of the hosts whose failure is simulated.
    pub failed: Vec<u32>,
    pub are_pairs_beyond_target: bool,
    /// The result of the simulated failure.
    pub note: Html,
}

/// The matrix and the list of its worst cases.
#[component]
pub fn PairMatrix(props: &MatrixProps) -> Html {
    let shown_plan = use_context::<ShownPlan>();
    // The matrix, or the message that replaces it.
    let matrix = use_state(|| Err(CALCULATING));
    {
        let matrix = matrix.setter();
        use_effect_with(shown_plan, move |shown_plan| {
            let plan = shown_plan.as_ref().map(|ShownPlan(plan)| plan);
            let is_small = |plan: &&Rc<Plan>| plan.host_count() <= MAX_HOSTS;
            let jobs = match plan.filter(is_small) {
                Some(plan) => Some(request_matrix(plan, matrix)),
                None => {
                    matrix.set(Err(TOO_MANY_PAIRS));
                    None
                }
            };
            move || drop(jobs)
        });
    }
    let body = match &*matrix {
        Err(message) => {
            let class = classes!(
                "state",
                "soft",
                (*message == CALCULATING).then_some("is-awaited")
            );
            html! { <p {class} role="status">{ *message }</p> }
        }
        Ok(matrix) => match &matrix.already {
            Some(problem) => html! { <p>{ problem }</p> },
            None => html! {
                <div class="losses">
                    <MatrixChart matrix={matrix.clone()} failed={props.failed.clone()} dispatch={props.dispatch.clone()}
                        are_pairs_beyond_target={props.are_pairs_beyond_target} />
                    { worst_cases(matrix, props) }
                </div>
            },
        },
    };
    let table = matrix
        .as_ref()
        .ok()
        .filter(|matrix| matrix.already.is_none());
    let subtitle = if props.are_pairs_beyond_target {
        "The diagonal shows single hosts. The other cells show pairs, which are beyond the target."
    } else {
        "The diagonal shows single hosts. The other cells show pairs."
    };
    html! {
        <Card id="losses" title="Single and double host failures" {subtitle}>
            { body }
            if *matrix != Err(CALCULATING) {
                <div key={format!("{:?}", props.failed)}>
                    { for table.map(|matrix| html! { <MatrixTable matrix={matrix.clone()} /> }) }
                    { props.note.clone() }
                </div>
            }
        </Card>
    }
}

/// The worst failures. Those within the target come first.
fn worst_cases(matrix: &Matrix, props: &MatrixProps) -> Html {
    let (affixes, dispatch) = (common_affixes(matrix), &props.dispatch);
    let item = |(row, column): (usize, usize)| {
        let failure = matrix.outcome(row, column)?;
        let names = html! { host_names(matrix, affixes, row, column) };
        Some(html! {
            <li>{ failure_link(dispatch, &host_numbers(matrix, row, column), names) }<small>{ &failure.sentence }</small></li>
        })
    };
    let (mut worst, beyond_target): (Vec<_>, Vec<_>) = (matrix.worst(usize::MAX).into_iter())
        .partition(|(row, column)| row == column || !props.are_pairs_beyond_target);
    worst.extend(beyond_target);
    worst.truncate(MAX_LISTED);
    let all_pass = matrix
        .rows
        .iter()
        .flatten()
        .all(|failure| failure.status == Status::Ok);
    html! {
        <div>
            if all_pass {
                <p>{ "Capacity, quorum and storage suffice in every cell. The matrix omits the other checks." }</p>
            } else if !worst.is_empty() {
                <h3>{ "Worst cases" }</h3>
                <ol class="matrix-worst">{ for worst.into_iter().filter_map(item) }</ol>
            }
        </div>
    }
}

fn common_affixes(matrix: &Matrix) -> CommonAffixes<'_> {
    CommonAffixes::from_names(
        matrix.hosts.iter().map(|(name, _)| name.as_str()),
        MAX_NAME_LEN,
    )
}

/// The short names of the hosts of a cell, such as "hv10 + hv11".
fn host_names(matrix: &Matrix, affixes: CommonAffixes<'_>, row: usize, column: usize) -> String {
    let hosts = matrix.failed_hosts(row, column).into_iter();
    hosts
        .map(|(name, _)| affixes.without_domain(name))
        .collect::<Vec<_>>()
        .join(" + ")
}

/// The matrix as a table.
#[component]
fn MatrixTable(props: &CellsProps) -> Html {
    let table = use_memo(props.matrix.clone(), |matrix| {
        Shared::new(vec![AnswerBlock::Table(Shared::new(matrix.table()))])
    });
    html! { <Details summary="All failures as a table" content={(*table).clone()} /> }
}

/// Divides the rows among several workers and merges their results. Dropping the returned handles
/// cancels the work.
fn request_matrix(
    plan: &Rc<Plan>,
    matrix: UseStateSetter<Result<Shared<Matrix>, &'static str>>,
) -> Vec<RequestHandle> {
    let parts: Vec<CheckPairs> = CheckPairs::parts(plan.host_count()).collect();
    let part_count = parts.len();
    let requests = parts
        .into_iter()
        .map(|part| (part.part, part, plan.clone()));
    let received = RefCell::new(Vec::new());
    send_each(requests, move |_, response| match response {
        None => matrix.set(Err(WORKER_FAILED)),
        Some(None) => matrix.set(Err(NOTHING_TO_REPORT)),
        Some(Some(part)) => {
            let mut received = received.borrow_mut();
            received.push(part);
            if received.len() == part_count {
                let joined = received.drain(..).reduce(Matrix::joined);
                matrix.set(joined.map(Shared::new).ok_or(NOTHING_TO_REPORT));
            }
        }
    })
}

/// The 1-based numbers of the hosts that fail in a cell.
fn host_numbers(matrix: &Matrix, row: usize, column: usize) -> Vec<u32> {
    let hosts = matrix.failed_hosts(row, column).into_iter();
    hosts.map(|(_, number)| *number).collect()
}

#[derive(Properties, PartialEq)]
struct MatrixChartProps {
    matrix: Shared<Matrix>,
    failed: Vec<u32>,
    dispatch: Callback<Action>,
    are_pairs_beyond_target: bool,
}

/// The matrix with a cursor, which the pointer and the arrow keys move.
#[component]
fn MatrixChart(props: &MatrixChartProps) -> Html {
    let matrix = &props.matrix;
    let svg_ref = use_node_ref();
    // The row and column of the selected cell.
    let cursor = use_state(|| (0_usize, 0_usize));
    {
        // The cursor follows the simulated failure.
        let row_of = |number: &u32| {
            matrix
                .hosts
                .iter()
                .position(|(_, host_number)| host_number == number)
        };
        let rows: Vec<usize> = props.failed.iter().filter_map(row_of).collect();
        let cursor = cursor.clone();
        use_effect_with(rows, move |rows| match rows[..] {
            [host] => cursor.set((host, host)),
            // A pair has two mirrored cells. Do not leave the one that the user has just selected.
            [first, second] if *cursor != (first, second) => cursor.set((second, first)),
            _ => {}
        });
    }
    let size = matrix.hosts.len();
    let (row, column) = (
        cursor.0.min(size.saturating_sub(1)),
        cursor.1.min(size.saturating_sub(1)),
    );
    let simulate = {
        let (dispatch, matrix) = (props.dispatch.clone(), matrix.clone());
        move || dispatch.emit(Action::SetFailedHosts(host_numbers(&matrix, row, column)))
    };
    let onmousemove = {
        let (cursor, svg_ref) = (cursor.setter(), svg_ref.clone());
        Callback::from(move |event: MouseEvent| {
            if let Some(svg) = svg_ref.cast::<Element>() {
                let (x, y) = relative_position(&svg, &event);
                let cell_index = |fraction: f64| ((fraction * size as f64) as usize).min(size - 1);
                cursor.set((cell_index(y), cell_index(x)));
            }
        })
    };
    let onkeydown = {
        let (cursor, simulate) = (cursor.setter(), simulate.clone());
        Callback::from(move |event: KeyboardEvent| {
            let last = size.saturating_sub(1);
            let next = match event.key().as_str() {
                "ArrowDown" => ((row + 1).min(last), column),
                "ArrowUp" => (row.saturating_sub(1), column),
                "ArrowRight" => (row, (column + 1).min(last)),
                "ArrowLeft" => (row, column.saturating_sub(1)),
                "Enter" | " " => {
                    event.prevent_default();
                    return simulate();
                }
                _ => return,
            };
            event.prevent_default();
            cursor.set(next);
        })
    };
    let failure = matrix.outcome(row, column);
    let affixes = common_affixes(matrix);
    let description = failure.map_or_else(String::new, |failure| {
        format!(
            "{}: {}",
            host_names(matrix, affixes, row, column),
            failure.sentence
        )
    });
    let label_interval = size.div_ceil(MAX_LABELS).max(1);
    let labels = |class: &'static str| {
        let label = |(index, (name, _)): (usize, &(String, u32))| {
            html! { <li>if index % label_interval == 0 { <span>{ affixes.shorten(name).to_owned() }</span> }</li> }
        };
        html! { <ul {class} aria-hidden="true">{ for matrix.hosts.iter().enumerate().map(label) }</ul> }
    };
    let any_with_status = |status| {
        matrix
            .rows
            .iter()
            .flatten()
            .any(|failure| failure.status == status)
    };
    // A large matrix has no symbols in its cells, so it needs full color contrast.
    let fades_pairs = props.are_pairs_beyond_target && size <= MAX_LABELS;
    let is_short = |(name, _): &(String, u32)| affixes.shorten(name).len() <= 2;
    let frame = classes!(
        "matrix-frame",
        (size <= 6).then_some("is-small"),
        fades_pairs.then_some("fades-pairs"),
        matrix
            .hosts
            .iter()
            .all(is_short)
            .then_some("has-short-names"),
    );
    html! {
        <div>
            <div class={frame}>
                { labels("matrix-columns") }
                { labels("matrix-rows") }
                <svg ref={svg_ref} class="matrix" viewBox={format!("0 0 {size} {size}")} tabindex="0" role="application"
                    aria-label="Single and double host failures. Select with the arrow keys, and press Enter to simulate."
                    aria-describedby="loss" {onmousemove} {onkeydown} onclick={move |_: MouseEvent| simulate()}>
                    <Cells matrix={matrix.clone()} />
                    { for matrix.places.iter().map(|domain| {
                        let (from, size) = (domain.start.to_string(), domain.len().to_string());
                        html! { <rect class="matrix-domain" x={from.clone()} y={from} width={size.clone()} height={size} /> }
                    }) }
                    <rect key={format!("{row} {column}")} class="matrix-cursor" x={column.to_string()} y={row.to_string()} width="1" height="1" />
                </svg>
            </div>
            <div class="load-legend">
                <ul aria-label="Legend">
                    <li class="is-survived">{ "Survived" }</li>
                    if any_with_status(Status::Unknown) { <li class="is-undecided">{ "Undecided" }</li> }
                    <li class="is-over">{ "Fails" }</li>
                    if fades_pairs && any_with_status(Status::Broken) { <li class="is-beyond">{ "Fails beyond the target" }</li> }
                    if !matrix.places.is_empty() { <li class="is-domain">{ "Fault domain or site" }</li> }
                </ul>
            </div>
            <p class="readout matrix-readout" id="loss" aria-live="polite">
                { for failure.map(|failure| icon(failure.status)) }{ " " }{ description }
            </p>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct CellsProps {
    matrix: Shared<Matrix>,
}

/// The cells. As a component of their own, they are not redrawn when the cursor moves.
#[component]
fn Cells(props: &CellsProps) -> Html {
    let (matrix, size) = (&props.matrix, props.matrix.hosts.len());
    // All cells with the same status share one SVG path, because a large matrix has thousands of
    // cells.
    let path = |class: &'static str, is_included: &dyn Fn(usize, usize) -> bool, shape: &str| {
        let cells = (0..size).flat_map(|row| (0..size).map(move |column| (row, column)));
        let included = cells.filter(|(row, column)| is_included(*row, *column));
        let d: String = included
            .map(|(row, column)| format!("M{column} {row}{shape}"))
            .collect();
        html! { <path {class} {d} /> }
    };
    let has_status = |status| {
        move |row, column| {
            matrix
                .outcome(row, column)
                .is_some_and(|failure| failure.status == status)
        }
    };
    let single_fails = |row, column| row == column && has_status(Status::Broken)(row, column);
    let pair_fails = |row, column| row != column && has_status(Status::Broken)(row, column);
    // SVG paths relative to the top left corner of a cell, which measures 1 by 1.
    const SQUARE: &str = "m.06 .06h.88v.88h-.88z";
    const CROSS: &str = "m.38 .38 .24 .24m0-.24-.24 .24";
    html! {
        <g>
            { path("matrix-survived", &has_status(Status::Ok), SQUARE) }
            { path("matrix-undecided", &has_status(Status::Unknown), SQUARE) }
            { path("matrix-failed", &single_fails, SQUARE) }
            { path("matrix-failed is-pair", &pair_fails, SQUARE) }
            { path("matrix-single", &|row, column| row == column, SQUARE) }
            if size <= MAX_LABELS {
                { path("matrix-check", &has_status(Status::Ok), "m.36 .51 .1 .1 .18-.2") }
                { path("matrix-cross", &single_fails, CROSS) }
                { path("matrix-cross is-pair", &pair_fails, CROSS) }
            }
        </g>
    }
}
