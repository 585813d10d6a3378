//! Tests of plan validation.

mod limits;
mod ranges;
mod repeats;

use headroom_solver::validate::check;

use test_support::simple::simple_plan;
use test_support::wording;

#[test]
fn detects_mixed_currencies_in_any_notation() {
    let warns = |currency: &str| {
        let mut plan = simple_plan(&[16; 2], &[(4, 0)]);
        plan.costs.currency = Some(currency.to_owned());
        let problems = check(&plan).problems;
        problems.iter().any(|problem| problem.code.0 == 1058)
    };
    for mixed in
        ["EUR/USD", "eur/usd", "euro and dollar", "€ + $", "CHF, Pfund or pound", "EUR or THB"]
    {
        assert!(warns(mixed), "{mixed}");
    }
    for single in
        ["EUR", "eur", "US dollars", "EUR (€)", "thousand euros", "ABC", "EUR (VAT excluded)"]
    {
        assert!(!warns(single), "{single}");
    }
}

/// At most eight errors with one code are listed. The last one reports how many were omitted.
#[test]
fn last_listed_error_counts_omitted_ones() {
    let _wording = wording::snapshot!();
    // For this many hosts without memory, returns the number of errors before the eighth, and the
    // eighth's text.
    let eighth_error = |hosts: usize| {
        let problems = check(&simple_plan(&vec![0; hosts], &[])).problems;
        let mut memory_errors = problems.into_iter().filter(|problem| problem.code.0 == 1008);
        (memory_errors.by_ref().take(7).count(), memory_errors.next().unwrap().cause)
    };
    let (complete, truncated) = (eighth_error(8), eighth_error(9));
    assert_eq!((complete.0, truncated.0), (7, 7));
    assert_ne!(complete.1, truncated.1);
    wording::check(&complete.1, &["h7"]);
    wording::check(&truncated.1, &["h7", "1"]);
}
