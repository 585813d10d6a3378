//! The matrix of single and double host failures.

use std::cell::RefCell;
use std::rc::Rc;

use headroom::base::Status;
use headroom::model::Plan;
use headroom::report::pairs::{MAX_HOSTS, Matrix};
use web_sys::{Element, KeyboardEvent, MouseEvent};
use yew::prelude::*;

use super::failure::failure_link;
use super::topic::SILENCE;
use crate::ask::pairs::Pairs;
use crate::browser::worker::{Alone, ask_each};
use crate::kit::answer::{Details, Piece};
use crate::kit::chart::part_of;
use crate::kit::how::About;
use crate::kit::names::Alike;
use crate::kit::{Card, FAILURE, Shared, icon};
use crate::state::Action;

/// The most failures in the list of worst cases.
const MAX_LISTED: usize = 4;

const CALCULATING: &str = "Calculating…";
const TOO_MANY: &str =
    "There are too many pairs of hosts to check each one. See the table below for a summary.";

/// The most names along each side of the matrix.
const MAX_LABELS: usize = 16;
/// Names longer than this lose their common prefix and suffix.
const SHORT_NAME: usize = 8;

/// The state around the matrix.
#[derive(Properties, PartialEq)]
pub struct MatrixProps {
    pub dispatch: Callback<Action>,
    /// The numbers of the hosts whose failure is simulated, from 1.
    pub failed: Vec<u32>,
    pub are_pairs_beyond_target: bool,
    /// The result of the simulated failure.
    pub note: Html,
}

/// The matrix and the list of its worst cases.
#[component]
pub fn PairMatrix(props: &MatrixProps) -> Html {
    let about = use_context::<About>();
    // The matrix, or the message that replaces it.
    let matrix = use_state(|| Err(CALCULATING));
    {
        let matrix = matrix.setter();
        use_effect_with(about, move |about| {
            let plan = about.as_ref().map(|About(plan)| plan);
            let is_small = |plan: &&Rc<Plan>| plan.host_count() <= MAX_HOSTS;
            let pool = match plan.filter(is_small) {
                Some(plan) => Some(ask_all(plan, matrix)),
                None => {
                    matrix.set(Err(TOO_MANY));
                    None
                }
            };
            move || drop(pool)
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
                    <Picture matrix={matrix.clone()} failed={props.failed.clone()} dispatch={props.dispatch.clone()}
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
    let (alike, dispatch) = (short_names(matrix), &props.dispatch);
    let item = |(one, other): (usize, usize)| {
        let loss = matrix.loss(one, other)?;
        let names = html! { names(matrix, alike, one, other) };
        Some(html! {
            <li>{ failure_link(dispatch, &numbers(matrix, one, other), names) }<small>{ &loss.sentence }</small></li>
        })
    };
    let (mut worst, beyond): (Vec<_>, Vec<_>) = (matrix.worst(usize::MAX).into_iter())
        .partition(|(one, other)| one == other || !props.are_pairs_beyond_target);
    worst.extend(beyond);
    worst.truncate(MAX_LISTED);
    let all_pass = matrix
        .rows
        .iter()
        .flatten()
        .all(|loss| loss.status == Status::Ok);
    html! {
        <div>
            if all_pass {
                <p>{ "All VMs can restart after any one or two hosts fail." }</p>
            } else if !worst.is_empty() {
                <h3>{ "Worst cases" }</h3>
                <ol class="matrix-worst">{ for worst.into_iter().filter_map(item) }</ol>
            }
        </div>
    }
}

fn short_names(matrix: &Matrix) -> Alike<'_> {
    Alike::of(
        matrix.hosts.iter().map(|(name, _)| name.as_str()),
        SHORT_NAME,
    )
}

/// The short names of the hosts of a cell, such as "hv10 + hv11".
fn names(matrix: &Matrix, alike: Alike<'_>, one: usize, other: usize) -> String {
    let hosts = matrix.lost(one, other).into_iter();
    hosts
        .map(|(name, _)| alike.without_domain(name))
        .collect::<Vec<_>>()
        .join(" + ")
}

/// The matrix as a table.
#[component]
fn MatrixTable(props: &CellsProps) -> Html {
    let table = use_memo(props.matrix.clone(), |matrix| {
        Shared::new(vec![Piece::Table(Shared::new(matrix.table()))])
    });
    html! { <Details summary="All failures as a table" inside={(*table).clone()} /> }
}

/// Divides the rows among several workers and merges their results.
fn ask_all(
    plan: &Rc<Plan>,
    matrix: UseStateSetter<Result<Shared<Matrix>, &'static str>>,
) -> Vec<Alone> {
    let parts: Vec<Pairs> = Pairs::parts(plan.host_count()).collect();
    let number = parts.len();
    let questions = parts
        .into_iter()
        .map(|part| (part.part, part, plan.clone()));
    let found = RefCell::new(Vec::new());
    ask_each(questions, move |_, answer| match answer {
        None => matrix.set(Err(FAILURE)),
        Some(None) => matrix.set(Err(SILENCE)),
        Some(Some(part)) => {
            let mut found = found.borrow_mut();
            found.push(part);
            if found.len() == number {
                let joined = found.drain(..).reduce(Matrix::joined);
                matrix.set(joined.map(Shared::new).ok_or(SILENCE));
            }
        }
    })
}

fn numbers(matrix: &Matrix, one: usize, other: usize) -> Vec<u32> {
    let hosts = matrix.lost(one, other).into_iter();
    hosts.map(|(_, number)| *number).collect()
}

#[derive(Properties, PartialEq)]
struct PictureProps {
    matrix: Shared<Matrix>,
    failed: Vec<u32>,
    dispatch: Callback<Action>,
    are_pairs_beyond_target: bool,
}

/// The matrix with a cursor, which the pointer and the arrow keys move.
#[component]
fn Picture(props: &PictureProps) -> Html {
    let matrix = &props.matrix;
    let place = use_node_ref();
    let pointed = use_state(|| (0_usize, 0_usize));
    {
        // The cursor follows the simulated failure.
        let row_of = |number: &u32| matrix.hosts.iter().position(|(_, own)| own == number);
        let rows: Vec<usize> = props.failed.iter().filter_map(row_of).collect();
        let pointed = pointed.clone();
        use_effect_with(rows, move |rows| match rows[..] {
            [one] => pointed.set((one, one)),
            [one, other] if *pointed != (one, other) => pointed.set((other, one)),
            _ => {}
        });
    }
    let size = matrix.hosts.len();
    let (row, column) = (
        pointed.0.min(size.saturating_sub(1)),
        pointed.1.min(size.saturating_sub(1)),
    );
    let fail = {
        let (dispatch, matrix) = (props.dispatch.clone(), matrix.clone());
        move || dispatch.emit(Action::FailOnly(numbers(&matrix, row, column)))
    };
    let onmousemove = {
        let (pointed, place) = (pointed.setter(), place.clone());
        Callback::from(move |event: MouseEvent| {
            if let Some(picture) = place.cast::<Element>() {
                let (across, down) = part_of(&picture, &event);
                let at = |part: f64| ((part * size as f64) as usize).min(size - 1);
                pointed.set((at(down), at(across)));
            }
        })
    };
    let onkeydown = {
        let (pointed, fail) = (pointed.setter(), fail.clone());
        Callback::from(move |event: KeyboardEvent| {
            let last = size.saturating_sub(1);
            let to = match event.key().as_str() {
                "ArrowDown" => ((row + 1).min(last), column),
                "ArrowUp" => (row.saturating_sub(1), column),
                "ArrowRight" => (row, (column + 1).min(last)),
                "ArrowLeft" => (row, column.saturating_sub(1)),
                "Enter" | " " => {
                    event.prevent_default();
                    return fail();
                }
                _ => return,
            };
            event.prevent_default();
            pointed.set(to);
        })
    };
    let loss = matrix.loss(row, column);
    let alike = short_names(matrix);
    let description = loss.map_or_else(String::new, |loss| {
        format!("{}: {}", names(matrix, alike, row, column), loss.sentence)
    });
    let step = size.div_ceil(MAX_LABELS).max(1);
    let labels = |class: &'static str| {
        let label = |(at, (name, _)): (usize, &(String, u32))| {
            html! { <li>if at % step == 0 { <span>{ alike.rest(name).to_owned() }</span> }</li> }
        };
        html! { <ul {class} aria-hidden="true">{ for matrix.hosts.iter().enumerate().map(label) }</ul> }
    };
    let has = |status| {
        matrix
            .rows
            .iter()
            .flatten()
            .any(|loss| loss.status == status)
    };
    // Without the marks in its cells, a large matrix needs the full contrast.
    let fades_pairs = props.are_pairs_beyond_target && size <= MAX_LABELS;
    let is_short = |(name, _): &(String, u32)| alike.rest(name).len() <= 2;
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
                <svg ref={place} class="matrix" viewBox={format!("0 0 {size} {size}")} tabindex="0" role="application"
                    aria-label="Single and double host failures. Select with the arrow keys, and press Enter to simulate."
                    aria-describedby="loss" {onmousemove} {onkeydown} onclick={move |_: MouseEvent| fail()}>
                    <Cells matrix={matrix.clone()} />
                    { for matrix.places.iter().map(|place| {
                        let (from, size) = (place.start.to_string(), place.len().to_string());
                        html! { <rect class="matrix-domain" x={from.clone()} y={from} width={size.clone()} height={size} /> }
                    }) }
                    <rect key={format!("{row} {column}")} class="matrix-cursor" x={column.to_string()} y={row.to_string()} width="1" height="1" />
                </svg>
            </div>
            <div class="load-legend">
                <ul aria-label="Legend">
                    <li class="is-survived">{ "Survived" }</li>
                    if has(Status::Unknown) { <li class="is-undecided">{ "Undecided" }</li> }
                    <li class="is-over">{ "Fails" }</li>
                    if fades_pairs && has(Status::Broken) { <li class="is-beyond">{ "Fails beyond the target" }</li> }
                    if !matrix.places.is_empty() { <li class="is-domain">{ "Fault domain or site" }</li> }
                </ul>
            </div>
            <p class="readout matrix-readout" id="loss" aria-live="polite">
                { for loss.map(|loss| icon(loss.status)) }{ " " }{ description }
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
    // Each result is one path, because a large matrix has thousands of cells.
    let path = |class: &'static str, is_included: &dyn Fn(usize, usize) -> bool, shape: &str| {
        let cells = (0..size).flat_map(|row| (0..size).map(move |column| (row, column)));
        let included = cells.filter(|(row, column)| is_included(*row, *column));
        let d: String = included
            .map(|(row, column)| format!("M{column} {row}{shape}"))
            .collect();
        html! { <path {class} {d} /> }
    };
    let is = |status| {
        move |row, column| {
            matrix
                .loss(row, column)
                .is_some_and(|loss| loss.status == status)
        }
    };
    let single_fails = |row, column| row == column && is(Status::Broken)(row, column);
    let pair_fails = |row, column| row != column && is(Status::Broken)(row, column);
    const SQUARE: &str = "m.06 .06h.88v.88h-.88z";
    const CROSS: &str = "m.38 .38 .24 .24m0-.24-.24 .24";
    html! {
        <g>
            { path("matrix-survived", &is(Status::Ok), SQUARE) }
            { path("matrix-undecided", &is(Status::Unknown), SQUARE) }
            { path("matrix-failed", &single_fails, SQUARE) }
            { path("matrix-failed is-pair", &pair_fails, SQUARE) }
            { path("matrix-single", &|row, column| row == column, SQUARE) }
            if size <= MAX_LABELS {
                { path("matrix-check", &is(Status::Ok), "m.36 .51 .1 .1 .18-.2") }
                { path("matrix-cross", &single_fails, CROSS) }
                { path("matrix-cross is-pair", &pair_fails, CROSS) }
            }
        </g>
    }
}
