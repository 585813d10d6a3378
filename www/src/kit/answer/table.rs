//! A paginated table.
//!
//! Printable views provide the [`Paper`] context, which renders every row when printing starts.

use std::rc::Rc;

use headroom::model::Plan;
use headroom::report::blocks::{Cell, Row, Table};
use headroom::units::count;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{Details, inside};
use crate::kit::how::About;
pub use crate::kit::printing::Paper;
use crate::kit::printing::use_paper;
use crate::kit::{How, Icon, Shared, toned};

/// The most columns that fit on a phone.
const MAX_PHONE_COLUMNS: usize = 4;

/// The rows on one page.
const PAGE: usize = 50;

/// The rows that the preview of a report shows.
const FIRST: usize = 8;

/// The context that receives the change of a row when its button is pressed.
#[derive(Clone, PartialEq)]
pub struct Applies(pub Callback<Applied>);

/// A proposed change.
#[derive(Debug, Clone, PartialEq)]
pub struct Applied {
    /// The plan for which the change was calculated.
    pub before: Rc<Plan>,
    /// The plan with the change.
    pub after: Rc<Plan>,
}

/// What a table shows.
#[derive(Properties, PartialEq)]
pub struct DataTableProps {
    /// The table.
    pub table: Shared<Table>,
    /// The rows on one page. Longer tables get a search field.
    #[prop_or(PAGE)]
    pub page_size: usize,
}

/// A table that scrolls sideways inside its frame. The first column names the row.
#[component]
pub fn DataTable(props: &DataTableProps) -> Html {
    let size = props.page_size.max(1);
    let numeric = use_memo(props.table.clone(), |table| numeric_columns(table));
    let table = &*props.table;
    let page = use_state(|| 0_usize);
    let wanted = use_state(String::new);
    let paper = use_paper();
    let found = found(table, &wanted);
    let last_page = found.len().saturating_sub(1) / size;
    let shown_page = (*page).min(last_page);
    let (from, most) = match paper {
        None => (shown_page * size, size),
        Some(Paper::Preview) => (0, FIRST),
        Some(Paper::Printed) => (0, found.len()),
    };
    let has_how = table.rows.iter().any(|row| !row.explained.is_empty());
    let can_be_done = table.rows.iter().any(|row| row.changed.is_some());
    let applies = use_context::<Applies>().zip(use_context::<About>());
    let applies = applies.filter(|_| can_be_done);
    let more = [has_how, applies.is_some()];
    let is_long = |row: &Row| row.cells.iter().any(is_long);
    let is_wide = table.heads.len() > MAX_PHONE_COLUMNS
        || (table.heads.len() > 2 && table.rows.iter().any(is_long));
    let columns = table.heads.len() + more.into_iter().filter(|is_there| *is_there).count();
    let button = |at: usize| {
        let (applies, about) = applies.as_ref()?;
        Some(apply(&props.table, at, applies, about))
    };
    let go = {
        let page = page.clone();
        Callback::from(move |to| page.set(to))
    };
    let search = Callback::from(move |event: InputEvent| {
        wanted.set(event.target_unchecked_into::<HtmlInputElement>().value());
        page.set(0);
    });
    let is_paged = paper.is_none() && table.rows.len() > size;
    let head = |(head, is_numeric): (&String, &bool)| {
        html! { <th scope="col" class={is_numeric.then_some("is-number")}>{ head }</th> }
    };
    html! {
        <div class="data-table">
            <div class="table-bar">
                <p>{ &table.caption }</p>
                if is_paged {
                    <label class="search-box no-print">
                        { Icon::Search.html() }
                        <input type="search" aria-label="Find" placeholder="Find" oninput={search} />
                    </label>
                }
            </div>
            <div class={classes!("table", is_wide.then_some("wide"))} role="group" aria-label={table.caption.clone()} tabindex="0">
                // The roles are explicit, because browsers drop them when a phone shows cells as blocks.
                <table role="table" aria-label={table.caption.clone()}>
                    <thead>
                        <tr>
                            { for table.heads.iter().zip(numeric.iter()).map(head) }
                            if has_how {
                                <th scope="col" class="no-print">{ "Method" }</th>
                            }
                            if applies.is_some() {
                                <th scope="col" class="no-print">{ "Change" }</th>
                            }
                        </tr>
                    </thead>
                    <tbody>
                        { for found.iter().skip(from).take(most).map(|at| {
                            row(&table.rows[*at], (table, &numeric), columns, button(*at))
                        }) }
                    </tbody>
                </table>
            </div>
            if paper == Some(Paper::Preview) && table.rows.len() > FIRST {
                // This stays on paper if the browser prints before the table has been expanded.
                <p class="soft">
                    { format!("Showing the first {FIRST} of {} rows.", count(table.rows.len() as u64)) }
                    <span class="no-print">{ " All rows are printed." }</span>
                </p>
            }
            if is_paged {
                <div class="pager">
                    <Pager of={table.rows.len()} found={found.len()} page={shown_page} {size} {go} />
                </div>
            }
        </div>
    }
}

/// For each column, whether it is right-aligned: its cells are short, and most start with a number.
fn numeric_columns(table: &Table) -> Vec<bool> {
    let is_numeric = |column: usize| {
        let cells = table.rows.iter().filter_map(|row| row.cells.get(column));
        let cells = cells.filter(|cell| cell.text.chars().any(char::is_alphanumeric));
        let starts_with_number = |cell: &&Cell| {
            let text = cell
                .text
                .trim_start_matches(['+', '−', '<', '>', '≥', '≤', ' ']);
            text.starts_with(|first: char| first.is_ascii_digit())
        };
        let numbers = cells.clone().filter(starts_with_number).count();
        !cells.clone().any(is_long) && 2 * numbers > cells.count()
    };
    let columns = 0..table.heads.len();
    columns
        .map(|column| column > 0 && is_numeric(column))
        .collect()
}

/// The rows in which some cell contains a text.
fn found(table: &Table, wanted: &str) -> Vec<usize> {
    let wanted = wanted.trim().to_lowercase();
    let is_found = |row: &Row| {
        let mut cells = row.cells.iter();
        wanted.is_empty() || cells.any(|cell| cell.text.to_lowercase().contains(&wanted))
    };
    let rows = table.rows.iter().enumerate();
    rows.filter(|(_, row)| is_found(row))
        .map(|(at, _)| at)
        .collect()
}

/// The button that previews the change of a row.
fn apply(table: &Shared<Table>, at: usize, applies: &Applies, about: &About) -> Html {
    let row = &table.rows[at];
    let (table, applies, about) = (table.clone(), applies.0.clone(), about.0.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        if let Some(changed) = &table.rows[at].changed {
            applies.emit(Applied {
                before: about.clone(),
                after: Rc::new(Plan::clone(changed)),
            });
        }
    });
    let name = row.cells.first().map_or("", |cell| &cell.text);
    html! {
        if row.changed.is_some() {
            <button type="button" aria-label={format!("Preview: {name}")} {onclick}>{ "Preview" }</button>
        }
    }
}

fn row(
    row: &Row,
    (table, numeric): (&Table, &[bool]),
    columns: usize,
    button: Option<Html>,
) -> Html {
    let name = row.cells.first().map(|cell| cell.text.clone());
    let name = name.unwrap_or_default();
    let cells = row
        .cells
        .iter()
        .enumerate()
        .map(|(position, shown)| match position {
            0 => html! { <th scope="row" role="rowheader">{ cell(shown) }</th> },
            _ => html! {
                <td role="cell" data-head={table.heads.get(position).cloned()}
                    class={classes!(is_long(shown).then_some("long"), (numeric.get(position) == Some(&true)).then_some("is-number"))}>
                    { cell(shown) }
                </td>
            },
        });
    html! {
        <>
            <tr role="row" class={row.details.is_some().then_some("has-more")}>
                { for cells }
                if !row.explained.is_empty() {
                    <td role="cell" data-head="Method" class="no-print">
                        <How of={name.clone()} asked={row.explained.clone()} is_short={true} />
                    </td>
                }
                if let Some(button) = button {
                    <td role="cell" data-head="Change" class="no-print">{ button }</td>
                }
            </tr>
            if let Some(details) = &row.details {
                <tr role="row" class="more">
                    <td role="cell" colspan={columns.to_string()}>
                        <Details summary={details.summary.clone()} inside={inside(&details.blocks)} name={table.caption.clone()} />
                    </td>
                </tr>
            }
        </>
    }
}

/// Whether a cell contains a sentence, which needs a minimum width.
fn is_long(cell: &Cell) -> bool {
    const SENTENCE: usize = 30;
    cell.text.chars().count() > SENTENCE
}

fn cell(cell: &Cell) -> Html {
    html! {
        <>
            if let Some(tone) = cell.tone {
                { toned(tone, &cell.text) }
            } else {
                { &cell.text }
            }
            if !cell.between.is_empty() {
                <small>{ &cell.between }</small>
            }
        </>
    }
}

/// The position in a long table.
#[derive(Properties, PartialEq)]
struct PagerProps {
    /// All rows.
    of: usize,
    /// The rows that match the search.
    found: usize,
    /// The page, from 0.
    page: usize,
    /// The rows on one page.
    size: usize,
    /// Opens another page.
    go: Callback<usize>,
}

/// The range of shown rows, with buttons for the adjacent pages.
#[component]
fn Pager(props: &PagerProps) -> Html {
    let (of, found, page) = (props.of, props.found, props.page);
    let first = page * props.size;
    let last = (first + props.size).min(found);
    let text = match found {
        0 => format!("No matches in {} rows.", count(of as u64)),
        _ => format!(
            "{}–{} of {} {}",
            count(first as u64 + 1),
            count(last as u64),
            count(found as u64),
            if found == of { "shown" } else { "found" }
        ),
    };
    let to = |page: usize| {
        let go = props.go.clone();
        Callback::from(move |_: MouseEvent| go.emit(page))
    };
    html! {
        <>
            <output>{ text }</output>
            if found > props.size {
                <button type="button" disabled={page == 0} onclick={to(page.saturating_sub(1))}>{ "Previous" }</button>
                <button type="button" disabled={last >= found} onclick={to(page + 1)}>{ "Next" }</button>
            }
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::{Table, numeric_columns};

    #[test]
    fn only_columns_of_short_numbers_are_right_aligned() {
        let sentence = "2 VMs cannot restart after this failure.";
        let rows = [
            ["1", "12 GiB", "esx-01", sentence],
            ["2", "–", "esx-02", sentence],
            ["3", "+4 GiB", "3par", sentence],
        ];
        let rows = rows.map(|row| row.map(str::to_owned).to_vec());
        let table = Table::new("", ["Step", "Memory", "Host", "Result"], rows);
        assert_eq!(numeric_columns(&table), [false, true, false, false]);
    }
}
