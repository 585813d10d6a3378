//! List virtualization: renders the visible rows and a margin around them.
//!
//! Spacers of about the same height replace the other rows. New rows render as plain text until
//! scrolling stops, and only then become *editable*, because inputs take a browser four times as
//! long. During *fast scrolling*, by more than ten rows at a time, only the visible rows render,
//! and their elements are reused.
//!
//! Invariant: the rendered rows include all rows in the viewport.

use std::cell::Cell;
use std::ops::Range;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The number of rows that are added and removed together.
const BLOCK_ROWS: usize = 10;

/// The number of visible rows on a tall screen, assumed until the list is measured.
const TALL_VIEWPORT_ROWS: usize = 4 * BLOCK_ROWS;

/// Longer lists get their own scroll bar.
const MAX_UNSCROLLED_ROWS: usize = 20;

/// The height of a row and the gap below it, in pixels. It must match the style sheet.
const ROW_HEIGHT: f64 = 32.0;

/// Scrolling counts as stopped once the rendered rows have not changed for this long.
const SCROLL_IDLE_MS: u32 = 80;

/// Tracks which rows of a list are rendered.
#[derive(Clone)]
pub struct VirtualList {
    length: usize,
    viewport: UseStateHandle<Viewport>,
    /// The rows that get inputs when they are rendered.
    editable: UseStateHandle<Range<usize>>,
    /// The first visible row at the previous scroll event.
    previous_first: Rc<Cell<usize>>,
}

/// The visible part of a list.
#[derive(Clone, Copy, PartialEq)]
struct Viewport {
    /// The index of the first visible row.
    first: usize,
    /// The number of rows that fit.
    row_count: usize,
    /// Whether the last scroll step exceeded a block or the height of the viewport.
    is_fast_scrolling: bool,
}

/// Virtualizes a list of `length` rows.
#[hook]
pub fn use_virtual_list(length: usize) -> VirtualList {
    let viewport = use_state(|| Viewport {
        first: 0,
        row_count: TALL_VIEWPORT_ROWS,
        is_fast_scrolling: false,
    });
    let editable = use_state(|| 0..viewport.rendered_count());
    {
        // Once scrolling stops, grow the editable range by one step per timeout.
        let (current, viewport, editable) = (*viewport, viewport.clone(), editable.clone());
        let idle_viewport = Viewport { is_fast_scrolling: false, ..current };
        let next = grow_editable(&editable, &idle_viewport.rendered_rows(length), current.first);
        use_effect_with((current.rendered_rows(length), next), move |(_, next)| {
            let timer = next.clone().map(|next| {
                Timeout::new(SCROLL_IDLE_MS, move || {
                    // The list may have been scrolled again since the last render.
                    if viewport.is_fast_scrolling {
                        viewport.set(Viewport { is_fast_scrolling: false, ..*viewport });
                    }
                    editable.set(next);
                })
            });
            move || drop(timer)
        });
    }
    VirtualList { length, viewport, editable, previous_first: use_memo((), |()| Cell::new(0)) }
}

impl Viewport {
    /// The number of rows to render, which covers the viewport and a block on each side.
    fn rendered_count(self) -> usize {
        self.row_count.next_multiple_of(BLOCK_ROWS) + 2 * BLOCK_ROWS
    }

    /// The rows to render in a list of `length` rows.
    fn rendered_rows(self, length: usize) -> Range<usize> {
        if self.is_fast_scrolling {
            return self.first.min(length)..(self.first + self.row_count + 1).min(length);
        }
        let max_first = length.saturating_sub(self.rendered_count()).next_multiple_of(BLOCK_ROWS);
        let first = first_rendered_row(self.first).min(max_first);
        first..(first + self.rendered_count()).min(length)
    }
}

impl VirtualList {
    /// The rows to render.
    pub fn rendered_rows(&self) -> Range<usize> {
        self.viewport.rendered_rows(self.length)
    }

    /// Whether the list is long enough to have its own scroll bar and to be virtualized.
    pub fn is_scrollable(&self) -> bool {
        self.length > MAX_UNSCROLLED_ROWS
    }

    /// The position of a row in the viewport, as a key for reusing its element. It is `None` except
    /// during fast scrolling.
    pub fn slot(&self, row: usize) -> Option<usize> {
        self.is_fast_scrolling().then(|| row - self.rendered_rows().start)
    }

    /// Whether the last scroll step exceeded a block or the height of the viewport.
    pub fn is_fast_scrolling(&self) -> bool {
        self.viewport.is_fast_scrolling
    }

    /// Whether this row is rendered with inputs instead of plain text.
    pub fn is_editable(&self, row: usize) -> bool {
        !self.is_scrollable() || self.editable.contains(&row)
    }

    /// Renders this row with its inputs, regardless of the scroll position.
    pub fn reveal(&self, row: usize) {
        let viewport = Viewport { first: row, is_fast_scrolling: false, ..*self.viewport };
        self.editable.set(first_rendered_row(row)..row + viewport.rendered_count());
        self.viewport.set(viewport);
    }

    /// The scroll handler for the list element.
    pub fn onscroll(&self) -> Callback<Event> {
        let list = self.clone();
        Callback::from(move |event: Event| list.update_viewport(&event.target_unchecked_into()))
    }

    /// Measures the list element, and updates the viewport if other rows must be rendered.
    pub fn update_viewport(&self, list: &HtmlElement) {
        let rendered = self.rendered_rows();
        let first = first_visible_row(list, &rendered);
        let row_count = (f64::from(list.client_height()) / ROW_HEIGHT).ceil() as usize;
        // Keep visible editable rows, because focusing one of them may have caused the scroll.
        let shows_editable_rows =
            first < self.editable.end && self.editable.start <= first + row_count;
        let is_fast_scrolling = first.abs_diff(self.previous_first.replace(first))
            > row_count.min(BLOCK_ROWS)
            && !shows_editable_rows;
        let current = Viewport { first, row_count, is_fast_scrolling };
        if current.rendered_rows(self.length) != rendered {
            self.viewport.set(current);
        }
    }

    /// Renders the rows between two spacers that replace the omitted rows.
    pub fn render(&self, render_row: impl FnMut(usize) -> Html) -> Html {
        let rendered = self.rendered_rows();
        // An empty SVG has a height without an inline style, which the content security policy
        // forbids. It needs a key like the rows, or Yew would rebuild every row when one is added
        // or removed.
        let spacer = |key: &'static str, rows: usize| {
            let height = (rows as f64 * ROW_HEIGHT).to_string();
            html! { <svg {key} width="1" {height} aria-hidden="true" /> }
        };
        html! {
            <>
                { spacer("above", rendered.start) }
                { for rendered.clone().map(render_row) }
                { spacer("below", self.length - rendered.end) }
            </>
        }
    }
}

/// The start of the block before that of `row`, which leaves a margin for scrolling back.
fn first_rendered_row(row: usize) -> usize {
    (row / BLOCK_ROWS).saturating_sub(1) * BLOCK_ROWS
}

/// Returns the next editable range, or `None` if all rendered rows are editable.
///
/// The range starts at the visible rows and grows by a block on each side, so that typing never
/// waits for off-screen rows. Adjacent rows that are already editable remain so.
fn grow_editable(
    editable: &Range<usize>,
    rendered: &Range<usize>,
    first_visible: usize,
) -> Option<Range<usize>> {
    if editable.start <= rendered.start && rendered.end <= editable.end {
        return None;
    }
    // The list may have shrunk since it was scrolled.
    let first = first_visible.min(rendered.end);
    let visible = first..first + 2 * BLOCK_ROWS;
    let touches_visible = editable.start <= visible.end && visible.start <= editable.end;
    let seed = match editable {
        editable if editable.contains(&first) => editable.clone(),
        editable if touches_visible => {
            editable.start.min(visible.start)..editable.end.max(visible.end)
        }
        _ => visible,
    };
    let start = seed.start.saturating_sub(BLOCK_ROWS).max(rendered.start);
    Some(start..(seed.end + BLOCK_ROWS).min(rendered.end))
}

/// Finds the first visible row. Rendered rows are measured, and rows within a spacer are estimated.
fn first_visible_row(list: &HtmlElement, rendered: &Range<usize>) -> usize {
    let top = list.get_bounding_client_rect().top();
    let children = list.children();
    let is_visible = |index: &u32| {
        let bounds = children.item(*index).map(|child| child.get_bounding_client_rect());
        bounds.is_some_and(|bounds| bounds.height() > 0.0 && bounds.bottom() > top)
    };
    let rows_above = |index: u32| {
        let spacer = children.item(index);
        let above = spacer.map_or(0.0, |spacer| top - spacer.get_bounding_client_rect().top());
        (above / ROW_HEIGHT) as usize
    };
    // The children are the upper spacer, the rendered rows and the lower spacer.
    match (0..children.length()).find(is_visible) {
        Some(0) => rows_above(0),
        Some(index) if index as usize <= rendered.len() => rendered.start + index as usize - 1,
        Some(index) => rendered.end + rows_above(index),
        None => rendered.start,
    }
}

#[cfg(test)]
mod tests {
    use super::{BLOCK_ROWS, TALL_VIEWPORT_ROWS, Viewport, grow_editable};

    const SHORT_VIEWPORT_ROWS: usize = 9;

    fn idle_viewport(first: usize, row_count: usize) -> Viewport {
        let is_fast_scrolling = false;
        Viewport { first, row_count, is_fast_scrolling }
    }

    #[test]
    fn visible_rows_become_editable_first_and_the_rest_follow() {
        for (length, row_count) in [
            (5, SHORT_VIEWPORT_ROWS),
            (63, TALL_VIEWPORT_ROWS),
            (8_000, SHORT_VIEWPORT_ROWS),
            (8_000, TALL_VIEWPORT_ROWS),
        ] {
            for initial in [0..60, 300..360, 7_950..8_010] {
                for first in (0..length + 100).step_by(7) {
                    let viewport = idle_viewport(first, row_count);
                    let rendered = viewport.rendered_rows(length);
                    let mut editable = initial.clone();
                    let mut steps = 0;
                    while let Some(next) = grow_editable(&editable, &rendered, first) {
                        let mut visible = first..(first + BLOCK_ROWS).min(rendered.end);
                        assert!(visible.all(|row| next.contains(&row)), "{first}: {next:?}");
                        (editable, steps) = (next, steps + 1);
                        assert!(
                            steps <= viewport.rendered_count() / BLOCK_ROWS,
                            "{first} of {length}: {editable:?} of {rendered:?}"
                        );
                    }
                    assert!(rendered.clone().all(|row| editable.contains(&row)), "{rendered:?}");
                }
            }
        }
    }

    #[test]
    fn renders_visible_rows_with_a_bounded_margin() {
        let rows = |first, row_count, length| idle_viewport(first, row_count).rendered_rows(length);
        assert_eq!(rows(0, TALL_VIEWPORT_ROWS, 7), 0..7);
        assert_eq!(rows(0, SHORT_VIEWPORT_ROWS, 8_000), 0..30);
        assert_eq!(rows(65, SHORT_VIEWPORT_ROWS, 8_000), 50..80);
        assert_eq!(rows(65, TALL_VIEWPORT_ROWS, 8_000), 50..110);
        for length in [60, 61, 80, 8_000] {
            for (first, row_count) in
                (0..length).flat_map(|row| [(row, SHORT_VIEWPORT_ROWS), (row, TALL_VIEWPORT_ROWS)])
            {
                let rendered = rows(first, row_count, length);
                let visible = first..(first + row_count).min(length);
                assert!(
                    rendered.start <= visible.start && visible.end <= rendered.end,
                    "{first} of {length}: {rendered:?}"
                );
                assert!(rendered.len() <= row_count + 3 * BLOCK_ROWS);
            }
        }
    }
}
