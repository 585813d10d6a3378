//! One host of the placement board: its counts, its VMs to scale, and its memory.
//!
//! The board handles the events of all rows, and finds their targets by the `data-` attributes.

use headroom::base::words::list;
use headroom::units::significant;
use yew::prelude::*;

use crate::report::board::Board;
use crate::shared::Shared;

/// Narrower blocks are drawn as one, in percent of the bar.
const MIN_BLOCK_WIDTH: f64 = 0.4;

/// The most sizes that the description of a host lists.
const MAX_SIZES: usize = 4;

/// The narrowest block with a label, in percent of the bar.
const MIN_LABELED_WIDTH: f64 = 3.5;

/// The most VMs that are named below a bar.
const MAX_NAMES: usize = 5;

/// The width of a letter on a wide screen, in percent of the bar.
const LETTER_WIDTH: f64 = 1.0;

#[derive(Properties, PartialEq)]
pub struct HostRowProps {
    pub board: Shared<Board>,
    /// The position after the last host stands for the VMs without one.
    pub host: usize,
    pub blocks: Vec<usize>,
    /// The blocks that run on another host today.
    pub arrivals: Vec<usize>,
    pub selected: Option<usize>,
    /// The memory of the whole bar, in KiB.
    pub scale: i64,
    pub is_editable: bool,
}

/// The ID of a host's bar.
pub fn bar_id(host: usize) -> String {
    format!("board-bar-{host}")
}

#[component]
pub fn HostRow(props: &HostRowProps) -> Html {
    let (board, host) = (&props.board, props.board.hosts.get(props.host));
    let label = host.map_or("No host", |host| &host.label).to_owned();
    let usable = host.map_or(0, |host| host.usable_kib);
    let count_input = |(column, (name, blocks)): (usize, &(String, Vec<usize>))| {
        let number =
            props.blocks.iter().filter(|block| blocks.binary_search(block).is_ok()).count();
        html! {
            <input type="number" min="0" max={blocks.len().to_string()} placeholder="0" value={if number > 0 { number.to_string() } else { String::new() }}
                aria-label={format!("{label}: VMs of {name}")} data-column={column.to_string()}
                disabled={!props.is_editable || !host.is_some_and(|host| host.is_in_service)} />
        }
    };
    html! {
        <div class={classes!("board-row", (board.used_kib(&props.blocks) > usable).then_some("is-over"))} data-host={props.host.to_string()}>
            <b title={label.clone()}>{ &label }</b>
            <div class="board-counts">{ for board.columns.iter().enumerate().map(count_input) }</div>
            <div id={bar_id(props.host)} class="board-bar" role={if props.is_editable { "application" } else { "img" }}
                tabindex={props.is_editable.then_some("0")} aria-label={format!("{label}: {}", board.describe(&props.blocks, MAX_SIZES))}>
                <svg aria-hidden="true">
                    <rect class="track" width={percent(props.width(usable))} height="100%" />
                    { blocks(props) }
                    <rect class="limit" x={percent(props.width(usable))} width="2" height="100%" />
                </svg>
                if board.has_names() {
                    <small>{ list(props.blocks.iter().map(|block| board.blocks[*block].label()), MAX_NAMES) }</small>
                }
            </div>
            <span>{ board.usage(props.host, &props.blocks) }</span>
        </div>
    }
}

impl HostRowProps {
    fn width(&self, kib: i64) -> f64 {
        100.0 * kib.max(0) as f64 / self.scale as f64
    }
}

fn percent(value: f64) -> String {
    format!("{value:.2}%")
}

fn blocks(props: &HostRowProps) -> Html {
    let (mut marks, mut start) = (Vec::new(), 0.0);
    for (position, index) in props.blocks.iter().enumerate() {
        let block = &props.board.blocks[*index];
        let width = props.width(block.kib);
        if width < MIN_BLOCK_WIDTH {
            let rest = props.width(props.board.used_kib(&props.blocks[position..]));
            marks.push(html! { <rect class="vm is-small" data-block={index.to_string()} x={percent(start)} width={percent(rest)} height="100%" /> });
            break;
        }

        let tone = match width {
            _ if props.selected == Some(*index) => "is-selected",
            _ if props.arrivals.contains(index) => "is-moved",
            12.0.. => "is-huge",
            MIN_LABELED_WIDTH.. => "is-large",
            _ => "is-small",
        };
        marks.push(html! { <rect class={classes!("vm", tone)} data-block={index.to_string()} x={percent(start)} width={percent(width)} height="100%" rx="3"><title>{ block.label() }</title></rect> });
        if width >= MIN_LABELED_WIDTH {
            let name_width = block.name.chars().count() as f64 * LETTER_WIDTH;
            marks.push(html! {
                <text x={percent(start + width / 2.0)} y="50%">
                    if props.board.has_names() && name_width <= width {
                        <tspan class="vm-name">{ &block.name }</tspan>
                    }
                    <tspan>{ significant(block.memory().gib()) }</tspan>
                </text>
            });
        }
        start += width;
    }
    marks.into_iter().collect()
}
