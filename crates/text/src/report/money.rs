//! Amounts of money, as people write them.

use super::blocks::Cell;
use crate::advice::worth::Amount;
use crate::model::Plan;
use crate::units::{count, shown};

/// `41,200`.
pub(super) fn rounded(amount: f64) -> String {
    count(libm::round(amount) as u64)
}

/// An amount, and between which it may lie.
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

/// `41,200 EUR (40,900–43,000)`.
pub(super) fn with_currency(plan: &Plan, amount: &Amount) -> String {
    let mut cell = cell(amount);
    if let Some(currency) = currency(plan) {
        cell.text = format!("{} {currency}", cell.text);
    }
    cell.whole()
}

/// The currency of all amounts, if somebody has told it.
pub(super) fn currency(plan: &Plan) -> Option<String> {
    let told = plan.costs.currency.as_deref().map(str::trim);
    told.filter(|told| !told.is_empty()).map(shown)
}

/// That hosts may need more licences than are counted, as not every loss was played.
pub(super) fn losses_left_out(plan: &Plan, are_played: bool) -> Option<String> {
    let is_counted = plan.costs.standard.is_some() && !are_played;
    is_counted.then(|| {
        "There are too many losses to play all: the VMs that a host carries after a failure, and needs licences for, are \
         those after the loss of neighbours in the list of hosts."
            .to_owned()
    })
}
