//! Renders a result from the core: a headline, then notes, tables, charts and details.
//!
//! Details contain tables and table rows contain details, so the table is a submodule.

pub mod table;

use headroom::base::words::counted;
use headroom::chart::Drawing;
use headroom::report::blocks::{self, Block, Table, TextSection};
use web_sys::HtmlDetailsElement;
use yew::prelude::*;

use super::Shared;
use super::chart::Chart;
use super::printing::use_paper;
use table::{DataTable, Paper};

/// How many characters of consecutive notes are shown before the remaining notes are folded.
const MAX_NOTE_CHARS: usize = 320;

/// A [`TextSection`] whose large parts are shared between components.
#[derive(Debug, PartialEq)]
pub struct Answer {
    /// The result. It is empty if the card's heading states it.
    pub headline: String,
    /// The evidence, in order.
    pub pieces: Vec<Piece>,
}

/// A part of an answer.
#[derive(Debug, Clone, PartialEq)]
pub enum Piece {
    /// A note.
    Note(String),
    /// A table.
    Table(Shared<Table>),
    /// A chart.
    Picture(Shared<Drawing>),
    /// A title, and content that is shown on demand.
    Details(String, Shared<Vec<Piece>>),
}

impl Answer {
    /// The headline and the first chart, with everything else folded.
    pub fn lead(&self) -> Html {
        let mut rest = self.pieces.clone();
        let chart = (rest.iter()).position(|piece| matches!(piece, Piece::Picture(_)));
        let chart = chart.map(|at| piece(&rest.remove(at)));
        html! {
            <>
                { headline(&self.headline) }
                { for chart }
                if !rest.is_empty() {
                    <Details summary="Details" inside={Shared::new(rest)} />
                }
            </>
        }
    }
}

impl From<TextSection> for Answer {
    fn from(text: TextSection) -> Answer {
        let pieces: Vec<Piece> = text.blocks.into_iter().map(Piece::from).collect();
        let is_note = |piece: &Piece| matches!(piece, Piece::Note(_));
        let runs = pieces.chunk_by(|one, next| is_note(one) && is_note(next));
        Answer {
            headline: text.headline,
            pieces: runs.flat_map(fold_notes).collect(),
        }
    }
}

/// Folds the notes of a run that exceed [`MAX_NOTE_CHARS`]. The first one always stays.
fn fold_notes(run: &[Piece]) -> Vec<Piece> {
    let mut chars = 0;
    let fitting = run.iter().take_while(|piece| {
        if let Piece::Note(text) = piece {
            chars += text.chars().count();
        }
        chars <= MAX_NOTE_CHARS
    });
    let (shown, folded) = run.split_at(fitting.count().max(1));
    let summary = counted(folded.len() as u64, "more note", "more notes");
    let folded =
        (!folded.is_empty()).then(|| Piece::Details(summary, Shared::new(folded.to_vec())));
    shown.iter().cloned().chain(folded).collect()
}

impl From<Block> for Piece {
    fn from(block: Block) -> Piece {
        match block {
            Block::Note(text) => Piece::Note(text),
            Block::Table(table) => Piece::Table(Shared::new(table)),
            Block::Picture(drawing) => Piece::Picture(Shared::new(drawing)),
            Block::Details(blocks::Details { summary, blocks }) => {
                let inside = blocks.into_iter().map(Piece::from).collect();
                Piece::Details(summary, Shared::new(inside))
            }
        }
    }
}

/// The whole answer.
pub fn answer(answer: &Answer) -> Html {
    html! { <>{ headline(&answer.headline) }{ pieces(&answer.pieces) }</> }
}

/// A headline.
pub fn headline(text: &str) -> Html {
    html! {
        if !text.is_empty() {
            <p class="takeaway">{ text.to_owned() }</p>
        }
    }
}

/// Parts of an answer.
pub fn pieces(all: &[Piece]) -> Html {
    all.iter().map(piece).collect()
}

fn piece(piece: &Piece) -> Html {
    match piece {
        Piece::Note(text) => html! { <p class="remark soft">{ text }</p> },
        Piece::Table(table) => html! { <DataTable table={table.clone()} /> },
        Piece::Picture(drawing) => html! { <Chart drawing={drawing.clone()} /> },
        Piece::Details(summary, inside) => html! {
            <Details summary={summary.clone()} inside={inside.clone()} />
        },
    }
}

/// Content that is shown on demand.
#[derive(Properties, PartialEq)]
pub struct DetailsProps {
    /// The title.
    pub summary: AttrValue,
    /// The content.
    pub inside: Shared<Vec<Piece>>,
    /// Opening these details closes others with the same name.
    #[prop_or_default]
    pub name: Option<AttrValue>,
}

/// Details that are rendered only when open, because a table may have some in every row.
#[component]
pub fn Details(props: &DetailsProps) -> Html {
    let is_open = use_state(|| false);
    let is_printed = use_paper() == Some(Paper::Printed);
    let ontoggle = {
        let is_open = is_open.setter();
        Callback::from(move |event: Event| {
            is_open.set(event.target_unchecked_into::<HtmlDetailsElement>().open());
        })
    };
    html! {
        <details {ontoggle} name={props.name.clone()}>
            <summary>{ &props.summary }</summary>
            if *is_open || is_printed {
                { pieces(&props.inside) }
            }
        </details>
    }
}

/// Renders a few blocks. Each call clones them.
pub fn blocks(blocks: &[Block]) -> Html {
    pieces(&inside(blocks))
}

/// Converts blocks to the content of [`Details`].
pub fn inside(blocks: &[Block]) -> Shared<Vec<Piece>> {
    Shared::new(blocks.iter().cloned().map(Piece::from).collect())
}

#[cfg(test)]
mod tests {
    use super::{Answer, Piece, answer};
    use crate::kit::Shared;
    use crate::kit::shared;
    use headroom::base::Status;
    use headroom::report::blocks::{Block, Cell, Row, Table, TextSection};
    use yew::prelude::*;

    #[derive(Properties, PartialEq)]
    struct Props {
        shown: shared::Shared<Answer>,
    }

    #[component]
    fn Shown(props: &Props) -> Html {
        answer(&props.shown)
    }

    /// The HTML of a section.
    fn drawn(text: TextSection) -> String {
        let page = yew::ServerRenderer::<Shown>::with_props(move || Props {
            shown: Shared::new(Answer::from(text)),
        });
        futures::executor::block_on(page.hydratable(false).render())
    }

    #[test]
    fn long_runs_of_notes_are_folded_without_losing_any() {
        let notes = ["a".repeat(400), "b".to_owned(), "c".to_owned()];
        let folded = Answer::from(TextSection::new(String::new(), notes));
        let [Piece::Note(_), Piece::Details(summary, rest)] = folded.pieces.as_slice() else {
            panic!("{folded:?}");
        };
        assert_eq!((summary.as_str(), rest.len()), ("2 more notes", 2));
        let short = TextSection::new(String::new(), ["b".to_owned(), "c".to_owned()]);
        let pieces = Answer::from(short).pieces;
        assert!(matches!(pieces[..], [Piece::Note(_), Piece::Note(_)]));
    }

    #[test]
    fn texts_of_a_plan_are_never_read_as_elements() {
        let name = "<b>\"&\"</b>";
        let table = || {
            let mut table = Table::new(name, [name], [vec![name.to_owned()]]);
            let cells = vec![Cell::toned(name, Status::Tight)];
            table.rows.push(Row::from(cells));
            table
        };
        let blocks = vec![
            Block::Note(name.to_owned()),
            Block::details(name, vec![Block::Table(table())]),
        ];
        let headline = name.to_owned();
        let page = drawn(TextSection { headline, blocks });
        assert!(!page.contains("<b>"), "{page}");
        assert!(page.matches("&lt;b&gt;").count() >= 3, "{page}");
        let blocks = vec![Block::Table(table())];
        let page = drawn(TextSection {
            headline: String::new(),
            blocks,
        });
        assert!(!page.contains("<b>"), "{page}");
        assert!(page.contains("status tight"), "{page}");
    }
}
