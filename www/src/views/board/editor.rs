//! The board's editing. A VM moves by a count, by dragging, by the arrow keys or from a menu.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::host_row::bar_id;
use crate::browser::dom::{self, number_at};
use crate::kit::form::Dropdown;
use crate::kit::inputs::{FormErrors, TextInput};
use crate::report::board_view::{Arrival, BoardRow, BoardView, RowState};
use crate::shared::Shared;

/// A change that the user makes on the board. Blocks, hosts and columns are positions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BoardEdit {
    /// Puts a block on a host, or on none.
    Move(usize, Option<usize>),
    /// Puts this many blocks of a column on a host.
    Count { column: usize, host: usize, number: usize },
}

/// The state that the event handlers share.
#[derive(Clone)]
pub struct Editor {
    pub view: Shared<BoardView>,
    pub on_edit: Option<Callback<BoardEdit>>,
    pub selection: UseStateHandle<Option<usize>>,
    pub is_dragging: UseStateHandle<bool>,
    pub query: UseStateHandle<String>,
}

impl Editor {
    /// Wraps a handler, which returns `None` for an event that does not concern it.
    pub fn handler<E: 'static>(&self, handle: fn(&Editor, E) -> Option<()>) -> Callback<E> {
        let editor = self.clone();
        Callback::from(move |event| {
            if editor.on_edit.is_some() {
                handle(&editor, event);
            }
        })
    }

    /// The selected block, with the row that has it.
    pub fn selected(&self) -> Option<(usize, &BoardRow)> {
        let block = self.selection.filter(|_| self.on_edit.is_some())?;
        Some((block, self.view.rows.iter().find(|row| self.view.movable(row).contains(&block))?))
    }

    /// In a prediction, a VM can also be down.
    fn accepts_vms(&self, row: &BoardRow) -> bool {
        row.state == RowState::Serving
            || row.host.is_none() && self.view.arrival != Arrival::Proposed
    }

    fn move_to(&self, block: usize, position: usize) -> Option<()> {
        let row = self.view.rows.get(position)?;
        if self.accepts_vms(row) && !self.view.movable(row).contains(&block) {
            self.on_edit.as_ref()?.emit(BoardEdit::Move(block, row.host));
        }
        Some(())
    }

    pub fn set_count(&self, event: InputEvent) -> Option<()> {
        let column = number_at(&event, "data-column")?;
        let (_, blocks) = self.view.board.columns.get(column)?;
        let number = event.target_unchecked_into::<HtmlInputElement>().value().parse().unwrap_or(0);
        // The row does not render again if its VMs stay the same.
        if number > blocks.len() {
            event.target_unchecked_into::<HtmlInputElement>().set_value(&blocks.len().to_string());
        }
        let host = self.view.rows.get(number_at(&event, "data-row")?)?.host?;
        self.on_edit.as_ref()?.emit(BoardEdit::Count { column, host, number });
        Some(())
    }

    pub fn press(&self, event: MouseEvent) -> Option<()> {
        self.selection.set(Some(number_at(&event, "data-block")?));
        self.is_dragging.set(event.button() == 0);
        Some(())
    }

    pub fn release(&self, event: MouseEvent) -> Option<()> {
        let block = self.selection.filter(|_| *self.is_dragging && event.type_() == "mouseup");
        // A block's own `mouseleave` reaches the board too, and does not end the drag.
        if event.type_() == "mouseup" || number_at(&event, "data-row").is_none() {
            self.is_dragging.set(false);
        }
        self.move_to(block?, number_at(&event, "data-row")?)
    }

    /// Left and right select a VM. Up and down go to another host, and take the selected VM along.
    pub fn on_key(&self, event: KeyboardEvent) -> Option<()> {
        let is_in_bar =
            number_at(&event, "data-column").or(number_at(&event, "data-fail")).is_none();
        let (rows, current) =
            (&self.view.rows, number_at(&event, "data-row").filter(|_| is_in_bar)?);
        let blocks = self.view.movable(rows.get(current)?);
        let position = blocks.iter().position(|block| Some(*block) == *self.selection);
        match event.key().as_str() {
            "ArrowLeft" => {
                self.selection.set(Some(*blocks.get(position.unwrap_or(0).saturating_sub(1))?))
            }
            "ArrowRight" => {
                self.selection.set(Some(*blocks.get(position.map_or(0, |position| position + 1))?))
            }
            "Escape" | "Enter" => self.selection.set(None),
            key @ ("ArrowUp" | "ArrowDown") => {
                let accepts = |other: &usize| self.accepts_vms(&rows[*other]);
                let next = if key == "ArrowUp" {
                    (0..current).rfind(accepts)?
                } else {
                    (current + 1..rows.len()).find(accepts)?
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
        let (wanted, board) = (text.trim().to_lowercase(), &self.view.board);
        let movable = self.view.rows.iter().flat_map(|row| self.view.movable(row)).copied();
        let matches = movable.filter(|block| {
            !wanted.is_empty() && board.blocks[*block].name.to_lowercase().contains(&wanted)
        });
        self.selection.set(matches.min_by_key(|block| (board.blocks[*block].name.len(), *block)));
        self.query.set(text);
        Some(())
    }

    pub fn toolbar(&self) -> Html {
        let (rows, selected) = (&self.view.rows, self.selected());
        let search =
            TextInput::new("board-search", "Find a VM", &self.query, self.handler(Editor::find))
                .for_text();
        let options = rows.iter().enumerate().map(|(position, row)| {
            html! { <option value={position.to_string()} disabled={!self.accepts_vms(row)}>{ &row.label }</option> }
        });
        let hint = |mouse: &'static str, touch: &'static str| {
            html! { <><span class="for-mouse">{ mouse }</span><span class="for-touch">{ touch }</span></> }
        };
        let status = match selected.map(|(block, _)| &self.view.board.blocks[block]) {
            Some(block) => {
                html! { <>{ block.label() }{ ". " }{ hint("Drag it, or press ↑ or ↓.", "Choose its host.") }</> }
            }
            None if !self.query.trim().is_empty() => html! { "No VM is selected." },
            None => {
                html! { <>{ hint("Drag a VM, or select one with ← and →.", "Tap a VM, then choose its host.") }{ " The status follows." }</> }
            }
        };
        let position =
            selected.and_then(|(_, own)| rows.iter().position(|row| std::ptr::eq(row, own)));
        html! {
            <div class="board-tools no-print">
                { search.labeled(&FormErrors::default()) }
                if let Some(position) = position {
                    <Dropdown id="board-host" label="Its host" value={position.to_string()}
                        onchange={self.handler(|editor, row: String| editor.move_to(editor.selected()?.0, row.parse().ok()?))}>
                        { for options }
                    </Dropdown>
                }
                <p class="soft" role="status">{ status }</p>
            </div>
        }
    }
}
