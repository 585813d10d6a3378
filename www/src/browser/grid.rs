//! Spreadsheet-style keyboard navigation for rows of inputs, with one tab stop (a roving tabindex).
//!
//! | Key | Action |
//! |---|---|
//! | Arrows | Go to the adjacent cell; sideways only from either end of the text |
//! | Enter, Shift+Enter | Go to the cell below or above |
//! | Tab | Go to the next cell after typing; otherwise leave the table |
//! | Ctrl+D | Copy the value above |
//! | Escape | Discard what was typed |

use wasm_bindgen::JsCast;
use web_sys::{
    Element, FocusEvent, HtmlElement, HtmlInputElement, InputEvent, InputEventInit, KeyboardEvent,
};

/// What can be gone to in a row, in its order.
const CELLS: &str = ":scope > .cell input, :scope > .unfold";
/// Everything in a row that a browser would stop at.
const STOPS: &str = ":scope > .row > .cell :is(input, button), :scope > .row > .unfold";
/// The text of a cell when it was entered.
const BEFORE: &str = "data-before";
/// The exact value of a cell that shows a rounded one, and that value when the cell was entered.
const EXACT: &str = "data-exact";
const EXACT_BEFORE: &str = "data-exact-before";

fn exact_value(input: &HtmlInputElement) -> String {
    input.get_attribute(EXACT).unwrap_or_else(|| input.value())
}

/// Sees to it that one cell is a stop of the Tab key, and no other.
pub fn keep_one_stop(rows: &Element) {
    let stops = elements(rows, STOPS);
    let is_stop = |cell: &&HtmlElement| cell.get_attribute("tabindex").as_deref() == Some("0");
    let kept = stops.iter().find(is_stop).or(stops.first()).cloned();
    for cell in &stops {
        make_stop(cell, Some(cell) == kept.as_ref());
    }
}

/// Only what changes is written: there are hundreds of cells, and rows come and go while one scrolls.
fn make_stop(cell: &HtmlElement, is_stop: bool) {
    let wanted = if is_stop { "0" } else { "-1" };
    if cell.get_attribute("tabindex").as_deref() != Some(wanted) {
        let _ = cell.set_attribute("tabindex", wanted);
    }
}

/// A cell was entered: it is the stop from now on.
pub fn enter(event: &FocusEvent) {
    let Some(cell) = Cell::of(event.target()) else {
        return;
    };
    if let Some(rows) = cell.row.parent_element() {
        for stop in elements(&rows, STOPS) {
            make_stop(&stop, stop == cell.element);
        }
    }
    if let Some(input) = cell.input() {
        let _ = input.set_attribute(BEFORE, &input.value());
        let _ = input.set_attribute(EXACT_BEFORE, &exact_value(input));
    }
}

/// Does what a key means in a cell.
pub fn follow_key(event: &KeyboardEvent) {
    let Some(cell) = Cell::of(event.target()) else {
        return;
    };
    let is_with_others = event.ctrl_key() || event.meta_key() || event.alt_key();
    let to = match event.key().as_str() {
        "d" | "D" if event.ctrl_key() || event.meta_key() => return fill_down(event, &cell),
        "Escape" => return take_back(event, &cell),
        _ if is_with_others => return,
        "ArrowUp" => cell.beside_row(false),
        "ArrowDown" => cell.beside_row(true),
        "Enter" if cell.input().is_some() => cell.beside_row(!event.shift_key()),
        "ArrowLeft" if cell.is_at_end(false) => cell.next(false),
        "ArrowRight" if cell.is_at_end(true) => cell.next(true),
        "Tab" if cell.has_changed() => cell.next(!event.shift_key()),
        _ => return,
    };
    if let Some(to) = to {
        event.prevent_default();
        let _ = to.focus();
        if let Some(input) = to.dyn_ref::<HtmlInputElement>() {
            input.select();
        }
    }
}

/// An input or a button of a row.
struct Cell {
    element: HtmlElement,
    row: Element,
}

impl Cell {
    fn of(target: Option<web_sys::EventTarget>) -> Option<Cell> {
        let element: HtmlElement = target?.dyn_into().ok()?;
        let row = element.closest(".row").ok()??;
        let is_cell = elements(&row, CELLS).contains(&element);
        is_cell.then_some(Cell { element, row })
    }

    fn input(&self) -> Option<&HtmlInputElement> {
        self.element.dyn_ref()
    }

    fn column(&self) -> usize {
        let cells = elements(&self.row, CELLS);
        let at = cells.iter().position(|cell| *cell == self.element);
        at.unwrap_or(0)
    }

    /// The cell below or above.
    fn beside_row(&self, is_below: bool) -> Option<HtmlElement> {
        let row = neighbour(&self.row, is_below)?;
        elements(&row, CELLS).into_iter().nth(self.column())
    }

    /// The cell after or before, in the next row from the end of a row.
    fn next(&self, is_after: bool) -> Option<HtmlElement> {
        let at = self.column();
        let at = if is_after {
            at.checked_add(1)
        } else {
            at.checked_sub(1)
        };
        let beside = at.and_then(|at| elements(&self.row, CELLS).into_iter().nth(at));
        beside.or_else(|| {
            let cells = elements(&neighbour(&self.row, is_after)?, CELLS);
            if is_after {
                cells.into_iter().next()
            } else {
                cells.into_iter().last()
            }
        })
    }

    /// Whether an arrow has nowhere to go in the text.
    fn is_at_end(&self, is_after: bool) -> bool {
        let Some(input) = self.input() else {
            return true;
        };
        let length = input.value().encode_utf16().count() as u32;
        let (start, end) = (input.selection_start(), input.selection_end());
        match (start.ok().flatten(), end.ok().flatten()) {
            (Some(0), Some(end)) if end == length => true,
            (Some(start), Some(end)) => start == end && end == if is_after { length } else { 0 },
            _ => true,
        }
    }

    fn has_changed(&self) -> bool {
        let input = self.input();
        input.is_some_and(|input| input.get_attribute(BEFORE) != Some(input.value()))
    }
}

fn fill_down(event: &KeyboardEvent, cell: &Cell) {
    let above = cell.beside_row(false);
    let above = above.and_then(|above| above.dyn_into::<HtmlInputElement>().ok());
    if let Some((input, above)) = cell.input().zip(above) {
        event.prevent_default();
        write(input, &exact_value(&above));
    }
}

fn take_back(event: &KeyboardEvent, cell: &Cell) {
    if let Some(input) = cell.input().filter(|_| cell.has_changed()) {
        event.prevent_default();
        write(
            input,
            &input.get_attribute(EXACT_BEFORE).unwrap_or_default(),
        );
    }
}

/// Writes a text as if it had been typed.
fn write(input: &HtmlInputElement, text: &str) {
    input.set_value(text);
    let options = InputEventInit::new();
    options.set_bubbles(true);
    if let Ok(event) = InputEvent::new_with_event_init_dict("input", &options) {
        let _ = input.dispatch_event(&event);
    }
}

fn neighbour(row: &Element, is_below: bool) -> Option<Element> {
    let beside = if is_below {
        row.next_element_sibling()
    } else {
        row.previous_element_sibling()
    };
    beside.filter(|beside| beside.matches(".row").unwrap_or(false))
}

fn elements(around: &Element, selector: &str) -> Vec<HtmlElement> {
    let Ok(found) = around.query_selector_all(selector) else {
        return Vec::new();
    };
    let element = |at| found.get(at)?.dyn_into().ok();
    (0..found.length()).filter_map(element).collect()
}
