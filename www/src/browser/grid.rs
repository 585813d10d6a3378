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

/// Selects the cells of a row that the keyboard can navigate to.
const CELL_SELECTOR: &str = ":scope > .cell input, :scope > .unfold";
/// Selects every focusable element in the cells of all rows.
const FOCUSABLE_SELECTOR: &str =
    ":scope > .row > .cell :is(input, button), :scope > .row > .unfold";
/// The attribute that stores a cell's text from when it received focus.
const INITIAL_TEXT_ATTR: &str = "data-before";
/// The attribute that stores the exact value of a cell that shows a rounded one.
const EXACT_ATTR: &str = "data-exact";
/// The attribute that stores a cell's exact value from when it received focus.
const INITIAL_EXACT_ATTR: &str = "data-exact-before";

fn exact_value(input: &HtmlInputElement) -> String {
    input.get_attribute(EXACT_ATTR).unwrap_or_else(|| input.value())
}

/// Makes exactly one cell a tab stop, preferring the current one to the first.
pub fn ensure_one_tab_stop(rows: &Element) {
    let cells = query_all(rows, FOCUSABLE_SELECTOR);
    let is_tab_stop = |cell: &&HtmlElement| cell.get_attribute("tabindex").as_deref() == Some("0");
    let tab_stop = cells.iter().find(is_tab_stop).or(cells.first()).cloned();
    for cell in &cells {
        set_tab_stop(cell, Some(cell) == tab_stop.as_ref());
    }
}

/// Sets `tabindex` only if it changes, because this runs for hundreds of cells while scrolling.
fn set_tab_stop(cell: &HtmlElement, is_tab_stop: bool) {
    let tabindex = if is_tab_stop { "0" } else { "-1" };
    if cell.get_attribute("tabindex").as_deref() != Some(tabindex) {
        let _ = cell.set_attribute("tabindex", tabindex);
    }
}

/// Makes the focused cell the tab stop, and records its value for Escape.
pub fn on_focus(event: &FocusEvent) {
    let Some(cell) = Cell::from_target(event.target()) else {
        return;
    };
    if let Some(rows) = cell.row.parent_element() {
        for element in query_all(&rows, FOCUSABLE_SELECTOR) {
            set_tab_stop(&element, element == cell.element);
        }
    }
    if let Some(input) = cell.input() {
        let _ = input.set_attribute(INITIAL_TEXT_ATTR, &input.value());
        let _ = input.set_attribute(INITIAL_EXACT_ATTR, &exact_value(input));
    }
}

/// Handles a key press in a cell.
pub fn on_key(event: &KeyboardEvent) {
    let Some(cell) = Cell::from_target(event.target()) else {
        return;
    };
    let has_modifier = event.ctrl_key() || event.meta_key() || event.alt_key();
    let target = match event.key().as_str() {
        "d" | "D" if event.ctrl_key() || event.meta_key() => return fill_down(event, &cell),
        "Escape" => return revert(event, &cell),
        _ if has_modifier => return,
        "ArrowUp" => cell.vertical_neighbor(false),
        "ArrowDown" => cell.vertical_neighbor(true),
        "Enter" if cell.input().is_some() => cell.vertical_neighbor(!event.shift_key()),
        "ArrowLeft" if cell.is_caret_at_edge(false) => cell.horizontal_neighbor(false),
        "ArrowRight" if cell.is_caret_at_edge(true) => cell.horizontal_neighbor(true),
        "Tab" if cell.has_changed() => cell.horizontal_neighbor(!event.shift_key()),
        _ => return,
    };
    if let Some(target) = target {
        event.prevent_default();
        let _ = target.focus();
        if let Some(input) = target.dyn_ref::<HtmlInputElement>() {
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
    fn from_target(target: Option<web_sys::EventTarget>) -> Option<Cell> {
        let element: HtmlElement = target?.dyn_into().ok()?;
        let row = element.closest(".row").ok()??;
        let is_cell = query_all(&row, CELL_SELECTOR).contains(&element);
        is_cell.then_some(Cell { element, row })
    }

    fn input(&self) -> Option<&HtmlInputElement> {
        self.element.dyn_ref()
    }

    fn column(&self) -> usize {
        let cells = query_all(&self.row, CELL_SELECTOR);
        let index = cells.iter().position(|cell| *cell == self.element);
        index.unwrap_or(0)
    }

    /// The cell below or above.
    fn vertical_neighbor(&self, is_below: bool) -> Option<HtmlElement> {
        let row = adjacent_row(&self.row, is_below)?;
        query_all(&row, CELL_SELECTOR).into_iter().nth(self.column())
    }

    /// The next or previous cell, wrapping to the adjacent row.
    fn horizontal_neighbor(&self, forward: bool) -> Option<HtmlElement> {
        let index = self.column();
        let index = if forward { index.checked_add(1) } else { index.checked_sub(1) };
        let in_same_row =
            index.and_then(|index| query_all(&self.row, CELL_SELECTOR).into_iter().nth(index));
        in_same_row.or_else(|| {
            let cells = query_all(&adjacent_row(&self.row, forward)?, CELL_SELECTOR);
            if forward { cells.into_iter().next() } else { cells.into_iter().last() }
        })
    }

    /// Whether a horizontal arrow key should leave the cell, because the caret is at that end of
    /// the text, all text is selected, or there is no caret.
    fn is_caret_at_edge(&self, forward: bool) -> bool {
        let Some(input) = self.input() else {
            return true;
        };
        let length = input.value().encode_utf16().count() as u32;
        let (start, end) = (input.selection_start(), input.selection_end());
        match (start.ok().flatten(), end.ok().flatten()) {
            (Some(0), Some(end)) if end == length => true,
            (Some(start), Some(end)) => start == end && end == if forward { length } else { 0 },
            _ => true,
        }
    }

    fn has_changed(&self) -> bool {
        let input = self.input();
        input.is_some_and(|input| input.get_attribute(INITIAL_TEXT_ATTR) != Some(input.value()))
    }
}

fn fill_down(event: &KeyboardEvent, cell: &Cell) {
    let above = cell.vertical_neighbor(false);
    let above = above.and_then(|above| above.dyn_into::<HtmlInputElement>().ok());
    if let Some((input, above)) = cell.input().zip(above) {
        event.prevent_default();
        simulate_input(input, &exact_value(&above));
    }
}

fn revert(event: &KeyboardEvent, cell: &Cell) {
    if let Some(input) = cell.input().filter(|_| cell.has_changed()) {
        event.prevent_default();
        simulate_input(input, &input.get_attribute(INITIAL_EXACT_ATTR).unwrap_or_default());
    }
}

/// Writes a text as if it had been typed.
fn simulate_input(input: &HtmlInputElement, text: &str) {
    input.set_value(text);
    let options = InputEventInit::new();
    options.set_bubbles(true);
    if let Ok(event) = InputEvent::new_with_event_init_dict("input", &options) {
        let _ = input.dispatch_event(&event);
    }
}

fn adjacent_row(row: &Element, is_below: bool) -> Option<Element> {
    let sibling =
        if is_below { row.next_element_sibling() } else { row.previous_element_sibling() };
    sibling.filter(|sibling| sibling.matches(".row").unwrap_or(false))
}

fn query_all(parent: &Element, selector: &str) -> Vec<HtmlElement> {
    let Ok(nodes) = parent.query_selector_all(selector) else {
        return Vec::new();
    };
    let element = |index| nodes.get(index)?.dyn_into().ok();
    (0..nodes.length()).filter_map(element).collect()
}
