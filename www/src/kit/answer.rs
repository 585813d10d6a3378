//! Renders a result from the core: a headline, then notes, tables, charts and details.
//!
//! Details contain tables and table rows contain details, so the table is a submodule.

pub mod table;

use headroom_model::base::words::counted;
use headroom_text::chart::Drawing;
use headroom_text::report::blocks::{self, Block, Table, TextSection};
use web_sys::HtmlDetailsElement;
use yew::prelude::*;

use super::chart::Chart;
use super::printing::use_print_mode;
use crate::shared::Shared;
use table::{DataTable, PrintMode};

/// How many characters of consecutive notes are shown before the remaining notes are folded.
const MAX_NOTE_CHARS: usize = 320;

/// A [`TextSection`] whose large parts are shared between components.
#[derive(Debug, PartialEq)]
pub struct Answer {
    /// The result. It is empty if the card's heading states it.
    pub headline: String,
    /// The evidence, in order.
    pub blocks: Vec<AnswerBlock>,
}

/// A [`Block`] that is cheap to clone and to pass to a component.
#[derive(Debug, Clone, PartialEq)]
pub enum AnswerBlock {
    /// A note.
    Note(String),
    /// A table.
    Table(Shared<Table>),
    /// A chart.
    Chart(Shared<Drawing>),
    /// A title, and content that is shown on demand.
    Details(String, Shared<Vec<AnswerBlock>>),
}

impl Answer {
    /// The headline and the first chart, with everything else folded.
    pub fn render_summary(&self) -> Html {
        let mut rest = self.blocks.clone();
        let chart = (rest.iter()).position(|item| matches!(item, AnswerBlock::Chart(_)));
        let chart = chart.map(|index| block(&rest.remove(index)));
        html! {
            <>
                { headline(&self.headline) }
                { for chart }
                if !rest.is_empty() {
                    <Details summary="Details" content={Shared::new(rest)} />
                }
            </>
        }
    }
}

impl From<TextSection> for Answer {
    fn from(text: TextSection) -> Answer {
        let blocks: Vec<AnswerBlock> = text.blocks.into_iter().map(AnswerBlock::from).collect();
        let is_note = |item: &AnswerBlock| matches!(item, AnswerBlock::Note(_));
        let runs = blocks.chunk_by(|item, next| is_note(item) && is_note(next));
        Answer { headline: text.headline, blocks: runs.flat_map(fold_notes).collect() }
    }
}

/// Collapses the consecutive notes beyond [`MAX_NOTE_CHARS`] into details. The first is always
/// shown.
fn fold_notes(run: &[AnswerBlock]) -> Vec<AnswerBlock> {
    let mut chars = 0;
    let fitting = run.iter().take_while(|item| {
        if let AnswerBlock::Note(text) = item {
            chars += text.chars().count();
        }
        chars <= MAX_NOTE_CHARS
    });
    let (shown, folded) = run.split_at(fitting.count().max(1));
    let summary = counted(folded.len() as u64, "more note", "more notes");
    let folded =
        (!folded.is_empty()).then(|| AnswerBlock::Details(summary, Shared::new(folded.to_vec())));
    shown.iter().cloned().chain(folded).collect()
}

impl From<Block> for AnswerBlock {
    fn from(block: Block) -> AnswerBlock {
        match block {
            Block::Note(text) => AnswerBlock::Note(text),
            Block::Table(table) => AnswerBlock::Table(Shared::new(table)),
            Block::Picture(drawing) => AnswerBlock::Chart(Shared::new(drawing)),
            Block::Details(blocks::Details { summary, blocks }) => {
                let content = blocks.into_iter().map(AnswerBlock::from).collect();
                AnswerBlock::Details(summary, Shared::new(content))
            }
        }
    }
}

/// Renders the headline and all blocks.
pub fn answer(answer: &Answer) -> Html {
    html! { <>{ headline(&answer.headline) }{ render_blocks(&answer.blocks) }</> }
}

/// Renders a headline, unless it is empty.
pub fn headline(text: &str) -> Html {
    html! {
        if !text.is_empty() {
            <p class="takeaway">{ text.to_owned() }</p>
        }
    }
}

/// Renders the blocks in order.
pub fn render_blocks(blocks: &[AnswerBlock]) -> Html {
    blocks.iter().map(block).collect()
}

fn block(block: &AnswerBlock) -> Html {
    match block {
        AnswerBlock::Note(text) => html! { <p class="remark soft">{ text }</p> },
        AnswerBlock::Table(table) => html! { <DataTable table={table.clone()} /> },
        AnswerBlock::Chart(drawing) => html! { <Chart drawing={drawing.clone()} /> },
        AnswerBlock::Details(summary, content) => html! {
            <Details summary={summary.clone()} content={content.clone()} />
        },
    }
}

/// Content that is shown on demand.
#[derive(Properties, PartialEq)]
pub struct DetailsProps {
    /// The title.
    pub summary: AttrValue,
    /// The content.
    pub content: Shared<Vec<AnswerBlock>>,
    /// Opening these details closes others with the same name.
    #[prop_or_default]
    pub name: Option<AttrValue>,
}

/// Details that are rendered only when open, because a table may have some in every row.
#[component]
pub fn Details(props: &DetailsProps) -> Html {
    let is_open = use_state(|| false);
    let is_printed = use_print_mode() == Some(PrintMode::Printing);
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
                { render_blocks(&props.content) }
            }
        </details>
    }
}

/// Renders a few blocks. Each call clones them.
pub fn blocks(blocks: &[Block]) -> Html {
    render_blocks(&shared_blocks(blocks))
}

/// Converts blocks to the content of [`Details`].
pub fn shared_blocks(blocks: &[Block]) -> Shared<Vec<AnswerBlock>> {
    Shared::new(blocks.iter().cloned().map(AnswerBlock::from).collect())
}

#[cfg(test)]
mod tests {
    use super::{Answer, AnswerBlock, answer};
    use crate::shared;
    use crate::shared::Shared;
    use headroom_model::base::Status;
    use headroom_text::report::blocks::{Block, Cell, Row, Table, TextSection};
    use yew::prelude::*;

    #[derive(Properties, PartialEq)]
    struct Props {
        answer: shared::Shared<Answer>,
    }

    #[component]
    fn TestAnswer(props: &Props) -> Html {
        answer(&props.answer)
    }

    /// The HTML of a section.
    fn render(text: TextSection) -> String {
        let renderer = yew::ServerRenderer::<TestAnswer>::with_props(move || Props {
            answer: Shared::new(Answer::from(text)),
        });
        futures::executor::block_on(renderer.hydratable(false).render())
    }

    #[test]
    fn long_runs_of_notes_are_folded_without_losing_any() {
        let notes = ["a".repeat(400), "b".to_owned(), "c".to_owned()];
        let folded = Answer::from(TextSection::new(String::new(), notes));
        let [AnswerBlock::Note(_), AnswerBlock::Details(summary, rest)] = folded.blocks.as_slice()
        else {
            panic!("{folded:?}");
        };
        assert_eq!((summary.as_str(), rest.len()), ("2 more notes", 2));
        let short = TextSection::new(String::new(), ["b".to_owned(), "c".to_owned()]);
        let blocks = Answer::from(short).blocks;
        assert!(matches!(blocks[..], [AnswerBlock::Note(_), AnswerBlock::Note(_)]));
    }

    #[test]
    fn escapes_html_in_plan_text() {
        let name = "<b>\"&\"</b>";
        let table = || {
            let mut table = Table::new(name, [name], [vec![name.to_owned()]]);
            let cells = vec![Cell::with_status(name, Status::Tight)];
            table.rows.push(Row::from(cells));
            table
        };
        let blocks =
            vec![Block::Note(name.to_owned()), Block::details(name, vec![Block::Table(table())])];
        let headline = name.to_owned();
        let html = render(TextSection { headline, blocks });
        assert!(!html.contains("<b>"), "{html}");
        assert!(html.matches("&lt;b&gt;").count() >= 3, "{html}");
        let blocks = vec![Block::Table(table())];
        let html = render(TextSection { headline: String::new(), blocks });
        assert!(!html.contains("<b>"), "{html}");
        assert!(html.contains("status tight"), "{html}");
    }
}
