//! The result of the sizing calculator: one line, and a card for each platform.

use headroom::units::count;
use headroom_text::report::sizing::host_range;
use yew::prelude::*;

use super::jobs::PlatformColumn;
use crate::report::sizing::{Purchase, SizingAnswer};
use crate::state::Action;

/// Renders a status line and the cards. Warnings come before the counts that they qualify.
pub fn cards(
    columns: &[PlatformColumn<'_>],
    is_valid: bool,
    action: Html,
    dispatch: &Callback<Action>,
) -> Html {
    let pending = columns.iter().filter(|column| column.is_pending).count();
    let sizings = || columns.iter().filter_map(PlatformColumn::sizing);
    let status_text = match (is_valid, sizings().next()) {
        (false, _) => "Correct the marked input to see the result.".to_owned(),
        _ if pending > 0 && columns.len() == 1 => "Calculating…".to_owned(),
        _ if pending > 0 => {
            format!("Calculating… {} of {} platforms done", columns.len() - pending, columns.len())
        }
        (_, Some(first)) if first.purchase.is_some() => format!("For {}", first.subject),
        (_, Some(first)) => first.subject.clone(),
        (_, None) => "These inputs have no result.".to_owned(),
    };
    let has_costs = columns.iter().any(|column| column.cost().is_some());
    // Rank by cost if there are prices, and otherwise by host count. Only a sole winner gets a
    // badge.
    let rank = |column: &PlatformColumn<'_>| {
        if has_costs { column.cost() } else { column.purchase().map(|purchase| purchase.hosts) }
    };
    let ranks = || columns.iter().filter_map(rank);
    let is_unique = |min: &u64| ranks().filter(|other| other == min).count() == 1;
    let best = ranks().min().filter(|min| pending == 0 && ranks().count() > 1 && is_unique(min));
    let badge = if has_costs { "Cheapest" } else { "Fewest" };
    let card =
        |column| card(column, (best.is_some() && rank(column) == best).then_some(badge), dispatch);
    let warnings = sizings().take(1).flat_map(|sizing| &sizing.warnings);
    html! {
        <div class="sizing-totals">
            <div class="sizing-line">
                <div role="status">
                    <p class={classes!("big", (pending > 0).then_some("soft"))}>{ for result_line(columns) }</p>
                    <p class={classes!("state", if is_valid { "soft" } else { "error" })}>{ status_text }</p>
                </div>
                { action }
            </div>
            <>{ for warnings.map(|text| html! { <p class="sizing-warning"><b>{ "Warning: " }</b>{ text }</p> }) }</>
            <div class="sizing-cards">{ for columns.iter().map(card) }</div>
        </div>
    }
}

/// The range of the host counts, or the status on given hosts.
fn result_line(columns: &[PlatformColumn<'_>]) -> Option<String> {
    let totals = Vec::from_iter(columns.iter().filter_map(|column| Some(column.purchase()?.hosts)));
    if !totals.is_empty() {
        return Some(format!("You need {}", host_range(&totals)));
    }
    let answers = || columns.iter().filter_map(PlatformColumn::sizing);
    let best = answers().max_by_key(|answer| answer.status)?;
    let platforms =
        match (answers().filter(|answer| answer.label == best.label).count(), columns.len()) {
            (_, 1) => "these hosts".to_owned(),
            (2, 2) => "both platforms".to_owned(),
            (equal, all) if equal == all => format!("all {all} platforms"),
            (equal, all) => format!("{equal} of {all} platforms"),
        };
    Some(format!("{} on {platforms}", best.label))
}

fn card(
    column: &PlatformColumn<'_>,
    badge: Option<&'static str>,
    dispatch: &Callback<Action>,
) -> Html {
    let (total, reason, footer) = match column.outcome {
        Some(Ok(sizing)) => {
            let footer = column.purchase().map(|purchase| footer(column, sizing, purchase));
            (total(sizing), sizing.reason.clone(), footer.unwrap_or_default())
        }
        Some(Err(_)) => (html! { "–" }, "No result".to_owned(), "The reason is below.".to_owned()),
        None if column.is_pending => (html! { "…" }, "Calculating".to_owned(), String::new()),
        None => (html! { "–" }, String::new(), String::new()),
    };
    let class = classes!(
        "card",
        "sizing-total",
        badge.map(|_| "is-fewest"),
        column.is_pending.then_some("is-pending")
    );
    html! {
        <section key={column.name} {class}>
            <h2>{ column.name }</h2>
            <div class="sizing-figure"><p class="hero" key={column.purchase().map_or(0, |purchase| purchase.hosts)}>{ total }</p></div>
            <div class="sizing-reason"><p>{ reason }</p>if let Some(badge) = badge { <span class="pill info">{ badge }</span> }</div>
            <p class="sizing-used">{ footer }</p>
            <div class="inline sizing-open no-print">{ open_buttons(column, dispatch) }</div>
        </section>
    }
}

/// A button for each new cluster, which opens it as a plan.
fn open_buttons(column: &PlatformColumn<'_>, dispatch: &Callback<Action>) -> Html {
    let plans = column.sizing().map_or(&[][..], |sizing| &sizing.clusters);
    let buttons = (1..).zip(plans).map(|(number, plan)| {
        let label = match plans.len() {
            1 => "Open as a plan".to_owned(),
            _ => format!("Open cluster {number}"),
        };
        let plan = plan.clone();
        let onclick = dispatch.reform(move |_| Action::open((*plan).clone(), "the sizing as a plan"));
        html! {
            <button type="button" class="plain" aria-label={format!("{label}: {}", column.name)} disabled={column.is_pending} {onclick}>
                { &label }
            </button>
        }
    });
    buttons.collect()
}

/// The number of hosts with its unit, or the status on given hosts.
pub fn total(sizing: &SizingAnswer) -> Html {
    let Some(purchase) = &sizing.purchase else {
        return html! { <b class={sizing.status.tone().key()}>{ &sizing.label }</b> };
    };
    let unit = match (purchase.hosts, sizing.clusters.len()) {
        (1, _) => "host".to_owned(),
        (_, 1) => "hosts".to_owned(),
        (_, clusters) => format!("hosts in {clusters} clusters"),
    };
    html! { <>{ count(purchase.hosts) }{ " " }<span>{ unit }</span></> }
}

fn footer(column: &PlatformColumn<'_>, sizing: &SizingAnswer, purchase: &Purchase) -> String {
    let san = if purchase.needs_san { " + SAN" } else { "" };
    let mut parts = vec![sizing.label.clone()];
    parts.extend(purchase.bare_minimum.map(|hosts| format!("Bare minimum {}", count(hosts))));
    parts.extend(column.cost().map(|cost| format!("Cost {}{san}", count(cost))));
    parts.extend(column.is_unpriced.then(|| "No core price".to_owned()));
    parts.join(" · ")
}
