//! The placement board. A VM moves by a count, by dragging, by the arrow keys or from a menu.

use std::cell::RefCell;
use std::rc::Rc;

use headroom::base::words::vms;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::host_row::{HostRow, bar_id};
use crate::browser::dom;
use crate::kit::form::Dropdown;
use crate::kit::inputs::{FormErrors, TextInput};
use crate::report::board::{Board, Layout};
use crate::shared::Shared;

/// The number of hosts that are drawn before the user requests all.
const INITIAL_HOSTS: usize = 64;

#[derive(Properties, PartialEq, Clone)]
pub struct PlacementBoardProps {
    pub board: Shared<Board>,
    pub layout: Shared<Layout>,
    /// Where the VMs run today, if that is known.
    pub current: Option<Shared<Layout>>,
    /// `None` in a report.
    pub onchange: Option<Callback<Layout>>,
}

/// The state that the event handlers share.
#[derive(Clone)]
struct Editor {
    /// The rendered layout, with the edits that have arrived since.
    layout: Rc<RefCell<Shared<Layout>>>,
    props: PlacementBoardProps,
    by_host: Shared<Vec<Vec<usize>>>,
    selection: UseStateHandle<Option<usize>>,
    is_dragging: UseStateHandle<bool>,
    query: UseStateHandle<String>,
}

#[component]
pub fn PlacementBoard(props: &PlacementBoardProps) -> Html {
    let (board, is_editable) = (&props.board, props.onchange.is_some());
    let by_host = use_memo((board.clone(), props.layout.clone()), |(board, layout)| {
        board.blocks_by_host(layout)
    });
    let editor = Editor {
        props: props.clone(),
        by_host: by_host.clone().into(),
        layout: use_mut_ref(|| props.layout.clone()),
        selection: use_state_eq(|| None),
        is_dragging: use_state_eq(|| false),
        query: use_state(String::new),
    };
    editor.layout.replace(props.layout.clone());
    let shows_all = use_state(|| !is_editable);

    let scale = board.scale(by_host.iter());
    let has_moved = |block: &usize| {
        props
            .current
            .as_deref()
            .is_some_and(|Layout(hosts)| hosts[*block] != editor.host_of(*block))
    };
    let row = |host: usize| {
        let blocks = by_host[host].clone();
        let selected = editor.selected().filter(|block| blocks.contains(block));
        let arrivals: Vec<usize> = blocks.iter().copied().filter(has_moved).collect();
        html! { <HostRow key={host} board={board.clone()} {host} {blocks} {arrivals} {selected} {scale} {is_editable} /> }
    };
    let shown = if *shows_all { board.hosts.len() } else { board.hosts.len().min(INITIAL_HOSTS) };
    let unplaced = Some(board.hosts.len()).filter(|row| !by_host[*row].is_empty());
    let moved = (0..board.blocks.len()).filter(has_moved).count() as u64;
    html! {
        <div>
            <div class={classes!("board", (shown > 16).then_some("is-dense"), editor.is_dragging.then_some("is-dragging"))}
                onmousedown={editor.handler(Editor::press)} onmouseup={editor.handler(Editor::release)} onmouseleave={editor.handler(Editor::release)}
                onkeydown={editor.handler(Editor::on_key)} oninput={editor.handler(Editor::set_count)}>
                <div class="board-row is-head" aria-hidden="true">
                    <span>{ "Host" }</span>
                    <div class="board-counts">{ for board.columns.iter().map(|(name, _)| html! { <span>{ name }</span> }) }</div>
                    <div class="board-bar">if moved > 0 { <i />{ format!("{} on another host than today", vms(moved)) } }</div>
                    <span>{ "Memory" }</span>
                </div>
                <>{ for (0..shown).chain(unplaced).map(row) }</>
            </div>
            if shown < board.hosts.len() {
                <button type="button" class="plain" onclick={move |_| shows_all.set(true)}>{ "Show all hosts" }</button>
            }
            if is_editable { { editor.toolbar() } }
        </div>
    }
}

/// The number in an attribute of the event's target or of its closest ancestor that has it.
fn number_at(event: &Event, attribute: &str) -> Option<usize> {
    let target: Element = event.target()?.dyn_into().ok()?;
    target.closest(&format!("[{attribute}]")).ok()??.get_attribute(attribute)?.parse().ok()
}

impl Editor {
    /// Wraps a handler, which returns `None` for an event that does not concern it.
    fn handler<E: 'static>(&self, handle: fn(&Editor, E) -> Option<()>) -> Callback<E> {
        let editor = self.clone();
        Callback::from(move |event| {
            if editor.props.onchange.is_some() {
                handle(&editor, event);
            }
        })
    }

    fn selected(&self) -> Option<usize> {
        self.selection.filter(|block| *block < self.props.board.blocks.len())
    }

    fn host_of(&self, block: usize) -> Option<usize> {
        let Layout(hosts) = &**self.layout.borrow();
        hosts[block]
    }

    fn edit(&self, change: impl FnOnce(&mut Layout)) -> Option<()> {
        let mut layout = Layout::clone(&self.layout.borrow());
        change(&mut layout);
        self.layout.replace(Shared::new(layout.clone()));
        self.props.onchange.as_ref()?.emit(layout);
        Some(())
    }

    fn accepts_vms(&self, host: usize) -> bool {
        self.props.board.hosts.get(host).is_some_and(|host| host.is_in_service)
    }

    fn move_to(&self, block: usize, host: usize) -> Option<()> {
        if self.accepts_vms(host) && self.host_of(block) != Some(host) {
            self.edit(|layout| layout.0[block] = Some(host))?;
        }
        Some(())
    }

    fn set_count(&self, event: InputEvent) -> Option<()> {
        let (_, blocks) = self.props.board.columns.get(number_at(&event, "data-column")?)?;
        let number = event.target_unchecked_into::<HtmlInputElement>().value().parse().unwrap_or(0);
        // The row does not render again if its VMs stay the same.
        if number > blocks.len() {
            event.target_unchecked_into::<HtmlInputElement>().set_value(&blocks.len().to_string());
        }

        let host = number_at(&event, "data-host")?;
        self.edit(|layout| layout.set_count(blocks, host, number))
    }

    fn press(&self, event: MouseEvent) -> Option<()> {
        self.selection.set(Some(number_at(&event, "data-block")?));
        self.is_dragging.set(event.button() == 0);
        Some(())
    }

    fn release(&self, event: MouseEvent) -> Option<()> {
        let block = self.selected().filter(|_| *self.is_dragging && event.type_() == "mouseup");
        // A block's own `mouseleave` reaches the board too, and does not end the drag.
        if event.type_() == "mouseup" || number_at(&event, "data-host").is_none() {
            self.is_dragging.set(false);
        }
        self.move_to(block?, number_at(&event, "data-host")?)
    }

    /// Left and right select a VM. Up and down go to another host, and take the selected VM along.
    fn on_key(&self, event: KeyboardEvent) -> Option<()> {
        let host = number_at(&event, "data-host")
            .filter(|_| number_at(&event, "data-column").is_none())?;
        let blocks = &self.by_host[host];
        let position = blocks.iter().position(|block| Some(*block) == self.selected());
        match event.key().as_str() {
            "ArrowLeft" => {
                self.selection.set(Some(*blocks.get(position.unwrap_or(0).saturating_sub(1))?))
            }
            "ArrowRight" => {
                self.selection.set(Some(*blocks.get(position.map_or(0, |position| position + 1))?))
            }
            "Escape" | "Enter" => self.selection.set(None),
            key @ ("ArrowUp" | "ArrowDown") => {
                let accepts = |other: &usize| self.accepts_vms(*other);
                let next = if key == "ArrowUp" {
                    (0..host).rfind(accepts)?
                } else {
                    (host + 1..self.by_host.len()).find(accepts)?
                };
                dom::focus(&bar_id(next));
                if let Some(position) = position {
                    self.move_to(blocks[position], next);
                }
            }
            _ => return None,
        }
        event.prevent_default();
        Some(())
    }

    /// Selects the VM with the shortest name that contains the text.
    fn find(&self, text: String) -> Option<()> {
        let wanted = text.trim().to_lowercase();
        let matches =
            self.props.board.blocks.iter().enumerate().filter(|(_, block)| {
                !wanted.is_empty() && block.name.to_lowercase().contains(&wanted)
            });
        self.selection
            .set(matches.min_by_key(|(_, block)| block.name.len()).map(|(index, _)| index));
        self.query.set(text);
        Some(())
    }

    fn toolbar(&self) -> Html {
        let board = &self.props.board;
        let search =
            TextInput::new("board-search", "Find a VM", &self.query, self.handler(Editor::find))
                .for_text();
        let options = board.hosts.iter().enumerate().map(|(index, host)| html! { <option value={index.to_string()} disabled={!host.is_in_service}>{ &host.label }</option> });
        let status = match self.selected().map(|block| &board.blocks[block]) {
            Some(block) => format!("{}, {}. Drag it, or press ↑ or ↓.", block.name, block.memory()),
            None if !self.query.trim().is_empty() => "No VM is selected.".to_owned(),
            None => "Drag a VM, or select one with ← and →. The status follows.".to_owned(),
        };
        html! {
            <div class="board-tools no-print">
                { search.labeled(&FormErrors::default()) }
                if let Some(block) = self.selected() {
                    <Dropdown id="board-host" label="Its host" value={self.host_of(block).map(|host| host.to_string()).unwrap_or_default()}
                        onchange={self.handler(|editor, host: String| editor.move_to(editor.selected()?, host.parse().ok()?))}>
                        { for options }
                    </Dropdown>
                }
                <p class="soft" role="status">{ status }</p>
            </div>
        }
    }
}
