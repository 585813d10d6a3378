//! Formats amounts of money.

use headroom_analysis::advice::spare_value::Amount;
use headroom_model::model::Plan;
use headroom_model::units::{count, excerpt};

use super::blocks::Cell;

/// Rounds an amount to a whole number with thousands separators, such as `41,200`.
pub(super) fn rounded(amount: f64) -> String {
    count(libm::round(amount) as u64)
}

/// A table cell with the likely amount and its range.
pub(super) fn cell(amount: &Amount) -> Cell {
    let (low, likely) = (rounded(amount.low), rounded(amount.likely));
    let high = amount.high.map(rounded);
    Cell {
        between: match high {
            Some(high) if low == high => String::new(),
            Some(high) => format!("{low}–{high}"),
            None => format!("{low} or more"),
        },
        ..Cell::from(likely)
    }
}

/// Formats an amount with its currency and range, such as `41,200 EUR (40,900–43,000)`.
pub(super) fn with_currency(plan: &Plan, amount: &Amount) -> String {
    let mut cell = cell(amount);
    if let Some(currency) = currency(plan) {
        cell.text = format!("{} {currency}", cell.text);
    }
    cell.full_text()
}

/// The plan's currency, if specified.
pub(super) fn currency(plan: &Plan) -> Option<String> {
    let currency = plan.costs.currency.as_deref().map(str::trim);
    currency.filter(|currency| !currency.is_empty()).map(excerpt)
}

/// Warns that more licenses may be needed, because not every failure was simulated. `None` if all
/// were, or if the plan has no price for Windows Server Standard.
pub(super) fn unsimulated_failures_note(plan: &Plan, all_simulated: bool) -> Option<String> {
    let needs_note = plan.costs.standard.is_some() && !all_simulated;
    needs_note.then(|| {
        "There are too many failure scenarios to simulate. Licenses are counted \
         only for failures of hosts that are adjacent in the host list."
            .to_owned()
    })
}
