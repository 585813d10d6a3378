//! One row of the board: a host's counts, its VMs to scale, and its memory.
//!
//! The board handles the events of all rows, and finds their targets by the `data-` attributes.

use headroom_model::base::words::list;
use headroom_model::units::significant;
use yew::prelude::*;

use crate::report::board::Board;
use crate::report::board_view::{BoardRow, RowState};
use crate::shared::Shared;

/// Narrower blocks are drawn as one, whatever their sizes, in percent of the bar.
const MIN_BLOCK_WIDTH: f64 = 0.4;

/// Narrower blocks of one size are drawn as one if the user can drag them.
const MIN_DRAGGED_WIDTH: f64 = 1.0;

/// The narrowest block with a label. Narrower blocks of one size are otherwise drawn as one.
const MIN_LABELED_WIDTH: f64 = 3.5;

/// The most VMs that are named below a bar.
const MAX_NAMES: usize = 5;

/// The width of a letter on a wide screen, in percent of the bar.
const LETTER_WIDTH: f64 = 1.0;

/// The same for a digit on a narrow board.
const DIGIT_WIDTH: f64 = 2.0;

#[derive(Properties, PartialEq)]
pub struct HostRowProps {
    pub board: Shared<Board>,
    pub row: BoardRow,
    /// The position among the rows.
    pub position: usize,
    pub selected: Option<usize>,
    /// The memory of the whole bar, in KiB.
    pub scale: i64,
    /// The blocks that the user can move. `None` if the board is not editable.
    pub movable: Option<Vec<usize>>,
    /// Whether the name is a button that fails the host.
    pub can_fail: bool,
    /// Whether the user has selected the host, and its failure is still being calculated.
    pub is_chosen: bool,
    /// Whether the host does not exist yet.
    pub is_proposed: bool,
}

/// The ID of the bar in the row at this position of an editable board.
pub fn bar_id(position: usize) -> String {
    format!("board-bar-{position}")
}

#[component]
pub fn HostRow(props: &HostRowProps) -> Html {
    let (board, row, is_editable) = (&props.board, &props.row, props.movable.is_some());
    let usable = row.host.map(|host| percent(props.width(board.hosts[host].usable_kib)));
    let count_input = |(column, (name, blocks)): (usize, &(String, Vec<usize>))| {
        let number = row.blocks.iter().filter(|block| blocks.binary_search(block).is_ok()).count();
        html! {
            <input type="number" min="0" max={blocks.len().to_string()} placeholder="0" value={if number > 0 { number.to_string() } else { String::new() }}
                aria-label={format!("{}: VMs of {name}", row.label)} data-column={column.to_string()}
                disabled={!is_editable || row.state != RowState::Serving} />
        }
    };
    let state = match row.state {
        RowState::Failed => Some("is-failed"),
        RowState::Stopped | RowState::Down => Some("is-down"),
        RowState::Serving => Some("is-serving"),
        RowState::Maintenance => None,
    };
    let can_fail = props.can_fail && !matches!(row.state, RowState::Maintenance | RowState::Down);
    // The names say most about the VMs that change.
    let named = if row.arrivals.is_empty() { &row.blocks } else { &row.arrivals };
    let names = if named.iter().all(|block| board.blocks[*block].is_named()) {
        list(named.iter().map(|block| board.blocks[*block].label()), MAX_NAMES)
    } else {
        board.describe(named, MAX_NAMES)
    };
    html! {
        <div class={classes!("board-row", state, row.is_short.then_some("is-over"), row.host.is_none().then_some("is-unplaced"))} data-row={props.position.to_string()}>
            <b title={row.label.clone()}>
                if let Some(host) = row.host.filter(|_| can_fail) {
                    <button type="button" id={format!("fail-host-{}", host + 1)} class={props.is_chosen.then_some("is-chosen")}
                        data-fail={(host + 1).to_string()} aria-label={format!("Fail {}", row.label)}
                        aria-pressed={(row.state == RowState::Failed).to_string()}>{ &row.label }</button>
                } else {
                    { &row.label }
                }
                if props.is_proposed { <small>{ "proposed" }</small> }
            </b>
            <div class="board-counts">{ for board.columns.iter().enumerate().map(count_input) }</div>
            <div id={is_editable.then(|| bar_id(props.position))} class="board-bar" role={if is_editable { "application" } else { "img" }}
                tabindex={is_editable.then_some("0")} aria-label={row.description.clone()}>
                <svg aria-hidden="true">
                    if let Some(usable) = usable {
                        <rect class="track" width={usable.clone()} height="100%" />
                        <g>{ marks(props) }</g>
                        <rect class="limit" x={usable} width="2" height="100%" />
                    } else {
                        { marks(props) }
                    }
                </svg>
                if board.has_names() || row.host.is_none() {
                    <small>if !row.arrivals.is_empty() { { "+ " } }{ names }</small>
                }
            </div>
            <span>{ &row.value }</span>
        </div>
    }
}

impl HostRowProps {
    fn width(&self, kib: i64) -> f64 {
        100.0 * kib.max(0) as f64 / self.scale as f64
    }

    /// Whether two neighbors are drawn as one block.
    fn are_grouped(&self, first: usize, second: usize) -> bool {
        let [a, b] = [first, second].map(|block| &self.board.blocks[block]);
        let is_dragged =
            self.movable.is_some() && (self.board.has_names() || self.row.host.is_none());
        let limit = if is_dragged { MIN_DRAGGED_WIDTH } else { MIN_LABELED_WIDTH };
        let width = self.width(a.kib.max(b.kib));
        (width < MIN_BLOCK_WIDTH || width < limit && a.sizes == b.sizes)
            && self.row.arrivals.contains(&first) == self.row.arrivals.contains(&second)
            && self.selected.is_none_or(|selected| selected != first && selected != second)
    }
}

fn percent(value: f64) -> String {
    format!("{value:.2}%")
}

fn marks(props: &HostRowProps) -> Html {
    let (mut marks, mut start) = (Vec::new(), 0.0);
    for group in props.row.blocks.chunk_by(|first, second| props.are_grouped(*first, *second)) {
        // Only a row without a host can be longer than the scale.
        let width = props.width(props.board.used_kib(group)).min(100.0 - start);
        if width > 0.0 {
            marks.push(mark(props, group, start, width));
        }
        start += width;
    }
    marks.into_iter().collect()
}

/// One block, or several as one. An arrival differs by its height and a plus sign, besides its color.
fn mark(props: &HostRowProps, group: &[usize], start: f64, width: f64) -> Html {
    let (index, block) = (group[0], &props.board.blocks[group[0]]);
    let is_arrival = props.row.arrivals.contains(&index);
    let is_movable = props.movable.as_ref().is_some_and(|blocks| blocks.contains(&index));
    let tone = match props.width(block.kib) {
        12.0.. => "is-huge",
        MIN_LABELED_WIDTH.. => "is-large",
        _ => "is-small",
    };
    let is_selected = is_movable && props.selected == Some(index);
    let class = classes!(
        "vm",
        tone,
        is_arrival.then_some("is-moved"),
        is_selected.then_some("is-selected")
    );
    let size = significant(block.memory().gib());
    let (text, title) = match group.len() {
        1 => (size, block.label()),
        number => {
            let is_uniform =
                group.iter().all(|other| props.board.blocks[*other].sizes == block.sizes);
            let text =
                if is_uniform { format!("{number} × {size}") } else { format!("{number} VMs") };
            (text, props.board.describe(group, MAX_NAMES))
        }
    };
    let text = if is_arrival { format!("+{text}") } else { text };
    let has_label = width >= MIN_LABELED_WIDTH.max((text.chars().count() - 1) as f64 * DIGIT_WIDTH);
    let name_width = (block.name.chars().count() + 1) as f64 * LETTER_WIDTH;
    let (y, height) = if is_arrival { ("15%", "70%") } else { ("0", "100%") };
    // `restart-motion.js` finds the origin of a restarted VM by these.
    let members = (is_arrival || matches!(props.row.state, RowState::Failed | RowState::Down))
        .then(|| Vec::from_iter(group.iter().map(usize::to_string)).join(" "));
    html! {
        <>
            <rect {class} data-vms={members} data-block={is_movable.then(|| index.to_string())}
                x={percent(start)} {y} width={percent(width)} {height} rx="3"><title>{ title }</title></rect>
            if has_label {
                <text x={percent(start + width / 2.0)} y="50%">
                    if group.len() == 1 && props.board.has_names() && block.is_named() && name_width <= width {
                        <tspan class="vm-name">if is_arrival { { "+" } }{ &block.name }</tspan>
                    }
                    <tspan>{ text }</tspan>
                </text>
            } else if is_arrival && width >= DIGIT_WIDTH {
                <text x={percent(start + width / 2.0)} y="50%">{ "+" }</text>
            }
        </>
    }
}
