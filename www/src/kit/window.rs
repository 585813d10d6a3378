//! List virtualization: renders the visible rows and a margin around them.
//!
//! Spacers of about the same height replace the other rows. New rows render as plain text until
//! scrolling stops, because inputs take a browser four times as long. When the list scrolls by more
//! than ten rows at a time, only the visible rows render, and their elements are reused.

use std::cell::Cell;
use std::ops::Range;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Rows that come and go together.
const BLOCK: usize = 10;

/// Rows in sight on a tall screen: so many are expected before the list is measured.
const TALL: usize = 4 * BLOCK;

/// Longer lists scroll by themselves.
const MAX_IN_PAGE: usize = 20;

/// The height of a row and of the gap below it in pixels, as styles.css makes them.
const HEIGHT: f64 = 32.0;

/// Milliseconds without other rows after which the list stands still.
const REST: u32 = 80;

/// The part of a list that is drawn.
#[derive(Clone)]
pub struct Window {
    length: usize,
    sight: UseStateHandle<Sight>,
    /// The rows that are drawn whole, if they are drawn.
    whole: UseStateHandle<Range<usize>>,
    /// The first row that was in sight when the list was last scrolled.
    last_seen: Rc<Cell<usize>>,
}

/// What of a list is in sight.
#[derive(Clone, Copy, PartialEq)]
struct Sight {
    /// The first row.
    first: usize,
    /// How many rows there is room for.
    room: usize,
    /// Whether the list is scrolled by more than a block, or its height, at a time.
    flies: bool,
}

/// The part of a list with this many rows that is drawn.
#[hook]
pub fn use_window(length: usize) -> Window {
    let sight = use_state(|| Sight {
        first: 0,
        room: TALL,
        flies: false,
    });
    let whole = use_state(|| 0..sight.drawn());
    {
        let (now, sight, whole) = (*sight, sight.setter(), whole.clone());
        let at_rest = Sight {
            flies: false,
            ..now
        };
        let next = grown(&whole, &at_rest.rows(length), now.first);
        use_effect_with((now.rows(length), next), move |(_, next)| {
            let timer = next.clone().map(|next| {
                Timeout::new(REST, move || {
                    if now.flies {
                        sight.set(at_rest);
                    }
                    whole.set(next);
                })
            });
            move || drop(timer)
        });
    }
    Window {
        length,
        sight,
        whole,
        last_seen: use_memo((), |()| Cell::new(0)),
    }
}

impl Sight {
    /// How many rows are drawn at once: those in sight, and a block before and after them.
    fn drawn(self) -> usize {
        self.room.next_multiple_of(BLOCK) + 2 * BLOCK
    }

    /// The rows that are drawn of a list with this many.
    fn rows(self, length: usize) -> Range<usize> {
        if self.flies {
            return self.first.min(length)..(self.first + self.room + 1).min(length);
        }
        let last = length.saturating_sub(self.drawn()).next_multiple_of(BLOCK);
        let first = first_drawn(self.first).min(last);
        first..(first + self.drawn()).min(length)
    }
}

impl Window {
    /// The rows that are drawn.
    pub fn rows(&self) -> Range<usize> {
        self.sight.rows(self.length)
    }

    /// Whether there are enough rows for the list to scroll by itself: then some need not be drawn.
    pub fn scrolls(&self) -> bool {
        self.length > MAX_IN_PAGE
    }

    /// The place of a row among those in sight while the list flies; `None`: it does not.
    pub fn slot(&self, row: usize) -> Option<usize> {
        self.flies().then(|| row - self.rows().start)
    }

    /// Whether the list is scrolled by more than a block, or its height, at a time.
    pub fn flies(&self) -> bool {
        self.sight.flies
    }

    /// Whether this row is drawn with everything that is in it, not in brief.
    pub fn is_whole(&self, row: usize) -> bool {
        !self.scrolls() || self.whole.contains(&row)
    }

    /// Draws this row, wherever it is.
    pub fn show(&self, row: usize) {
        let sight = Sight {
            first: row,
            flies: false,
            ..*self.sight
        };
        self.whole.set(first_drawn(row)..row + sight.drawn());
        self.sight.set(sight);
    }

    /// Follows the list when it is scrolled.
    pub fn onscroll(&self) -> Callback<Event> {
        let window = self.clone();
        Callback::from(move |event: Event| window.follow(&event.target_unchecked_into()))
    }

    /// Draws what is in sight of the list, as high as that is.
    pub fn follow(&self, list: &HtmlElement) {
        let drawn = self.rows();
        let first = first_in_sight(list, &drawn);
        let room = (f64::from(list.client_height()) / HEIGHT).ceil() as usize;
        // Whole rows stay: one of them may have the focus, and be what was scrolled to.
        let is_whole = first < self.whole.end && self.whole.start <= first + room;
        let flies = first.abs_diff(self.last_seen.replace(first)) > room.min(BLOCK) && !is_whole;
        let now = Sight { first, room, flies };
        if now.rows(self.length) != drawn {
            self.sight.set(now);
        }
    }

    /// The rows between the room of those before and after them.
    pub fn draw(&self, row: impl FnMut(usize) -> Html) -> Html {
        let drawn = self.rows();
        // A picture of nothing: it has a height without a style, which the page's own rules forbid.
        // With a key, as every row has one: else each row would be drawn anew whenever one comes or goes.
        let room = |key: &'static str, rows: usize| {
            let height = (rows as f64 * HEIGHT).to_string();
            html! { <svg {key} width="1" {height} aria-hidden="true" /> }
        };
        html! {
            <>
                { room("above", drawn.start) }
                { for drawn.clone().map(row) }
                { room("below", self.length - drawn.end) }
            </>
        }
    }
}

/// A block before the row, so that there is something when one scrolls back.
fn first_drawn(row: usize) -> usize {
    (row / BLOCK).saturating_sub(1) * BLOCK
}

/// More of the drawn rows that are drawn whole, those in sight first; `None`: all of them are. Some at a time, so
/// that whoever begins to type does not wait for rows that nobody sees. What is whole stays so beside them.
fn grown(whole: &Range<usize>, drawn: &Range<usize>, in_sight: usize) -> Option<Range<usize>> {
    if whole.start <= drawn.start && drawn.end <= whole.end {
        return None;
    }
    // There may be fewer rows than when one scrolled there.
    let first = in_sight.min(drawn.end);
    let sight = first..first + 2 * BLOCK;
    let is_beside = whole.start <= sight.end && sight.start <= whole.end;
    let from = match whole {
        whole if whole.contains(&first) => whole.clone(),
        whole if is_beside => whole.start.min(sight.start)..whole.end.max(sight.end),
        _ => sight,
    };
    let start = from.start.saturating_sub(BLOCK).max(drawn.start);
    Some(start..(from.end + BLOCK).min(drawn.end))
}

/// The first row that is not scrolled away. Rows that are drawn have the height that they have.
fn first_in_sight(list: &HtmlElement, drawn: &Range<usize>) -> usize {
    let top = list.get_bounding_client_rect().top();
    let children = list.children();
    let is_in_sight = |at: &u32| {
        let place = children
            .item(*at)
            .map(|child| child.get_bounding_client_rect());
        place.is_some_and(|place| place.height() > 0.0 && place.bottom() > top)
    };
    let rows_above = |at: u32| {
        let room = children.item(at);
        let above = room.map_or(0.0, |room| top - room.get_bounding_client_rect().top());
        (above / HEIGHT) as usize
    };
    match (0..children.length()).find(is_in_sight) {
        Some(0) => rows_above(0),
        Some(at) if at as usize <= drawn.len() => drawn.start + at as usize - 1,
        Some(at) => drawn.end + rows_above(at),
        None => drawn.start,
    }
}

#[cfg(test)]
mod tests {
    use super::{BLOCK, Sight, TALL, grown};

    const LOW: usize = 9;

    fn at_rest(first: usize, room: usize) -> Sight {
        let flies = false;
        Sight { first, room, flies }
    }

    #[test]
    fn all_drawn_rows_are_whole_after_some_steps_and_those_in_sight_after_one() {
        for (length, room) in [(5, LOW), (63, TALL), (8_000, LOW), (8_000, TALL)] {
            for before in [0..60, 300..360, 7_950..8_010] {
                for first in (0..length + 100).step_by(7) {
                    let sight = at_rest(first, room);
                    let drawn = sight.rows(length);
                    let mut whole = before.clone();
                    let mut steps = 0;
                    while let Some(next) = grown(&whole, &drawn, first) {
                        let mut seen = first..(first + BLOCK).min(drawn.end);
                        assert!(seen.all(|row| next.contains(&row)), "{first}: {next:?}");
                        (whole, steps) = (next, steps + 1);
                        assert!(
                            steps <= sight.drawn() / BLOCK,
                            "{first} of {length}: {whole:?} of {drawn:?}"
                        );
                    }
                    assert!(drawn.clone().all(|row| whole.contains(&row)), "{drawn:?}");
                }
            }
        }
    }

    #[test]
    fn what_is_in_sight_is_drawn_and_little_else() {
        let rows = |first, room, length| at_rest(first, room).rows(length);
        assert_eq!(rows(0, TALL, 7), 0..7);
        assert_eq!(rows(0, LOW, 8_000), 0..30);
        assert_eq!(rows(65, LOW, 8_000), 50..80);
        assert_eq!(rows(65, TALL, 8_000), 50..110);
        for length in [60, 61, 80, 8_000] {
            for (first, room) in (0..length).flat_map(|row| [(row, LOW), (row, TALL)]) {
                let drawn = rows(first, room, length);
                let in_sight = first..(first + room).min(length);
                assert!(
                    drawn.start <= in_sight.start && in_sight.end <= drawn.end,
                    "{first} of {length}: {drawn:?}"
                );
                assert!(drawn.len() <= room + 3 * BLOCK);
            }
        }
    }
}
