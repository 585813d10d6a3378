//! A paginated table.
//!
//! Printable views provide the [`PrintMode`] context, which renders every row when printing starts.
//!
//! Two columns are appended if a row needs them. "Method" opens the derivation whose key is in
//! `Row::explained`. "Change" previews the plan in `Row::changed`, and requires the
//! `PreviewHandler` and `ShownPlan` contexts. `Cell::between` is the range of an estimated value.

use std::rc::Rc;

use headroom_model::model::Plan;
use headroom_model::units::count;
use headroom_text::report::blocks::{Cell, Row, Table};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{Details, shared_blocks};
pub use crate::kit::printing::PrintMode;
use crate::kit::printing::use_print_mode;
use crate::kit::{ExplainButton, Icon, status_text};
use crate::shared::{Shared, ShownPlan};
use crate::state::ProposedChange;

/// The most columns that fit on a phone.
const MAX_PHONE_COLUMNS: usize = 4;

/// The rows on one page.
const PAGE_SIZE: usize = 50;

/// The rows that the preview of a report shows.
const PREVIEW_ROWS: usize = 8;

/// The context that receives the change of a row when its button is pressed.
#[derive(Clone, PartialEq)]
pub struct PreviewHandler(pub Callback<ProposedChange>);

/// Properties of [`DataTable`].
#[derive(Properties, PartialEq)]
pub struct DataTableProps {
    /// The table.
    pub table: Shared<Table>,
    /// The rows on one page. Longer tables get a search field.
    #[prop_or(PAGE_SIZE)]
    pub page_size: usize,
}

/// A table that scrolls sideways inside its frame. The first column names the row.
#[component]
pub fn DataTable(props: &DataTableProps) -> Html {
    let page_size = props.page_size.max(1);
    let numeric = use_memo(props.table.clone(), |table| numeric_columns(table));
    let table = &*props.table;
    let page = use_state(|| 0_usize);
    let query = use_state(String::new);
    let print_mode = use_print_mode();
    let matches = matching_rows(table, &query);
    let last_page = matches.len().saturating_sub(1) / page_size;
    // The table may have become shorter since the page was selected.
    let shown_page = (*page).min(last_page);
    let (first_row, max_rows) = match print_mode {
        None => (shown_page * page_size, page_size),
        Some(PrintMode::Preview) => (0, PREVIEW_ROWS),
        Some(PrintMode::Printing) => (0, matches.len()),
    };
    let has_explanations = table.rows.iter().any(|row| !row.explained.is_empty());
    let has_changes = table.rows.iter().any(|row| row.changed.is_some());
    let preview_context = use_context::<PreviewHandler>().zip(use_context::<ShownPlan>());
    let preview_context = preview_context.filter(|_| has_changes);
    let extra_columns = [has_explanations, preview_context.is_some()];
    let has_long_cell = |row: &Row| row.cells.iter().any(is_long);
    let is_wide = table.heads.len() > MAX_PHONE_COLUMNS
        || (table.heads.len() > 2 && table.rows.iter().any(has_long_cell));
    let column_count =
        table.heads.len() + extra_columns.into_iter().filter(|is_present| *is_present).count();
    let button = |index: usize| {
        let (handler, shown_plan) = preview_context.as_ref()?;
        Some(preview_button(&props.table, index, handler, shown_plan))
    };
    let on_page = {
        let page = page.clone();
        Callback::from(move |new_page| page.set(new_page))
    };
    let search = Callback::from(move |event: InputEvent| {
        query.set(event.target_unchecked_into::<HtmlInputElement>().value());
        page.set(0);
    });
    let is_paged = print_mode.is_none() && table.rows.len() > page_size;
    let header = |(header, is_numeric): (&String, &bool)| {
        html! { <th scope="col" class={is_numeric.then_some("is-number")}>{ header }</th> }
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
                            { for table.heads.iter().zip(numeric.iter()).map(header) }
                            if has_explanations {
                                <th scope="col" class="no-print">{ "Method" }</th>
                            }
                            if preview_context.is_some() {
                                <th scope="col" class="no-print">{ "Change" }</th>
                            }
                        </tr>
                    </thead>
                    <tbody>
                        { for matches.iter().skip(first_row).take(max_rows).map(|index| {
                            row(&table.rows[*index], (table, &numeric), column_count, button(*index))
                        }) }
                    </tbody>
                </table>
            </div>
            if print_mode == Some(PrintMode::Preview) && table.rows.len() > PREVIEW_ROWS {
                // This note is printed if the browser prints before the table has been expanded.
                <p class="soft">
                    { format!("Showing the first {PREVIEW_ROWS} of {} rows.", count(table.rows.len() as u64)) }
                    <span class="no-print">{ " All rows are printed." }</span>
                </p>
            }
            if is_paged {
                <div class="pager">
                    <Pager total={table.rows.len()} match_count={matches.len()} page={shown_page} {page_size} {on_page} />
                </div>
            }
        </div>
    }
}

/// For each column, whether it is right-aligned: its cells are short, and most start with a number.
/// The first column names the row, so it is never right-aligned.
fn numeric_columns(table: &Table) -> Vec<bool> {
    let is_numeric = |column: usize| {
        let cells = table.rows.iter().filter_map(|row| row.cells.get(column));
        // Ignore empty cells and placeholders such as "–".
        let cells = cells.filter(|cell| cell.text.chars().any(char::is_alphanumeric));
        let starts_with_number = |cell: &&Cell| {
            let text = cell.text.trim_start_matches(['+', '−', '<', '>', '≥', '≤', ' ']);
            text.starts_with(|first: char| first.is_ascii_digit())
        };
        let numbers = cells.clone().filter(starts_with_number).count();
        !cells.clone().any(is_long) && 2 * numbers > cells.count()
    };
    let columns = 0..table.heads.len();
    columns.map(|column| column > 0 && is_numeric(column)).collect()
}

/// The indices of the rows in which some cell contains `query`, ignoring case.
fn matching_rows(table: &Table, query: &str) -> Vec<usize> {
    let query = query.trim().to_lowercase();
    let is_match = |row: &Row| {
        let mut cells = row.cells.iter();
        query.is_empty() || cells.any(|cell| cell.text.to_lowercase().contains(&query))
    };
    let rows = table.rows.iter().enumerate();
    rows.filter(|(_, row)| is_match(row)).map(|(index, _)| index).collect()
}

/// The button that previews the change of a row.
fn preview_button(
    table: &Shared<Table>,
    index: usize,
    handler: &PreviewHandler,
    shown_plan: &ShownPlan,
) -> Html {
    let row = &table.rows[index];
    let (table, handler, shown_plan) = (table.clone(), handler.0.clone(), shown_plan.0.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        if let Some(changed) = &table.rows[index].changed {
            handler.emit(ProposedChange {
                before: shown_plan.clone(),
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

/// Renders a row, followed by a full-width row with its details if it has any.
/// `button` is `None` if the table has no "Change" column.
fn row(
    row: &Row,
    (table, numeric): (&Table, &[bool]),
    column_count: usize,
    button: Option<Html>,
) -> Html {
    let name = row.cells.first().map(|cell| cell.text.clone());
    let name = name.unwrap_or_default();
    let cells = row
        .cells
        .iter()
        .enumerate()
        .map(|(position, content)| match position {
            0 => html! { <th scope="row" role="rowheader">{ cell(content) }</th> },
            _ => html! {
                <td role="cell" data-head={table.heads.get(position).cloned()}
                    class={classes!(is_long(content).then_some("long"), (numeric.get(position) == Some(&true)).then_some("is-number"))}>
                    { cell(content) }
                </td>
            },
        });
    html! {
        <>
            <tr role="row" class={row.details.is_some().then_some("has-more")}>
                { for cells }
                if !row.explained.is_empty() {
                    <td role="cell" data-head="Method" class="no-print">
                        <ExplainButton subject={name.clone()} derivation_key={row.explained.clone()} is_short={true} />
                    </td>
                }
                if let Some(button) = button {
                    <td role="cell" data-head="Change" class="no-print">{ button }</td>
                }
            </tr>
            if let Some(details) = &row.details {
                <tr role="row" class="more">
                    <td role="cell" colspan={column_count.to_string()}>
                        <Details summary={details.summary.clone()} content={shared_blocks(&details.blocks)} name={table.caption.clone()} />
                    </td>
                </tr>
            }
        </>
    }
}

/// Whether a cell contains a sentence, which needs a minimum width.
fn is_long(cell: &Cell) -> bool {
    const MAX_SHORT_CHARS: usize = 30;
    cell.text.chars().count() > MAX_SHORT_CHARS
}

fn cell(cell: &Cell) -> Html {
    html! {
        <>
            if let Some(tone) = cell.tone {
                { status_text(tone, &cell.text) }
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
    /// The number of rows in the table.
    total: usize,
    /// The number of rows that match the search.
    match_count: usize,
    /// The page, from 0.
    page: usize,
    /// The rows on one page.
    page_size: usize,
    /// Opens another page.
    on_page: Callback<usize>,
}

/// The range of shown rows, with buttons for the adjacent pages.
#[component]
fn Pager(props: &PagerProps) -> Html {
    let (total, match_count, page) = (props.total, props.match_count, props.page);
    let first = page * props.page_size;
    let last = (first + props.page_size).min(match_count);
    let text = match match_count {
        0 => format!("No matches in {} rows.", count(total as u64)),
        _ => format!(
            "{}–{} of {} {}",
            count(first as u64 + 1),
            count(last as u64),
            count(match_count as u64),
            if match_count == total { "shown" } else { "found" }
        ),
    };
    let go_to = |page: usize| {
        let on_page = props.on_page.clone();
        Callback::from(move |_: MouseEvent| on_page.emit(page))
    };
    html! {
        <>
            <output>{ text }</output>
            if match_count > props.page_size {
                <button type="button" disabled={page == 0} onclick={go_to(page.saturating_sub(1))}>{ "Previous" }</button>
                <button type="button" disabled={last >= match_count} onclick={go_to(page + 1)}>{ "Next" }</button>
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
