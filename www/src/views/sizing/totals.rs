//! The answer of the sizing calculator: a card with the host count for each platform.

use headroom::base::words::counted;
use headroom::units::count;
use yew::prelude::*;

use super::jobs::Column;
use crate::ask::size::{HostCount, Size};

/// The cards below a line about the VMs. `request` is any of the requests; `None`: an input is invalid.
pub fn cards(columns: &[Column<'_>], request: Option<&Size>, action: Html) -> Html {
    let pending = columns.iter().filter(|column| column.is_pending).count();
    let counts = || columns.iter().filter_map(Column::count);
    let line = match (request, counts().next()) {
        (None, _) => "Correct the marked input to see the host counts.".to_owned(),
        _ if pending > 0 && columns.len() == 1 => "Calculating…".to_owned(),
        _ if pending > 0 => format!(
            "Calculating… {} of {} platforms done",
            columns.len() - pending,
            columns.len()
        ),
        (_, Some(first)) => format!("Hosts for {}", first.demand),
        (_, None) => "These inputs have no result.".to_owned(),
    };
    let hosts = || counts().map(|one| one.hosts);
    let is_only = |least: &u64| hosts().filter(|one| one == least).count() == 1;
    let is_comparable = pending == 0 && hosts().count() > 1;
    let fewest = hosts()
        .min()
        .filter(|least| is_comparable && is_only(least));
    let failures = request.map_or(0, |request| request.failures);
    html! {
        <div class="sizing-totals">
            <div class="sizing-line">
                <p class={classes!("state", request.is_none().then_some("error"))} role="status"><span key={line.clone()}>{ &line }</span></p>
                { action }
            </div>
            <div class="sizing-cards">{ for columns.iter().map(|column| card(column, fewest, failures)) }</div>
        </div>
    }
}

fn card(column: &Column<'_>, fewest: Option<u64>, failures: u32) -> Html {
    let is_fewest = column.count().is_some_and(|one| Some(one.hosts) == fewest);
    let (total, reason, utilization) = match column.outcome {
        Some(Ok(one)) => (
            total(one),
            format!("Set by {}", one.set_by),
            utilization(one, failures),
        ),
        Some(Err(_)) => (
            html! { "–" },
            "No result".to_owned(),
            "The reason is below.".to_owned(),
        ),
        None if column.is_pending => (html! { "…" }, "Calculating".to_owned(), String::new()),
        None => (html! { "–" }, String::new(), String::new()),
    };
    let facts = column.platform.facts();
    let class = classes!(
        "card",
        "sizing-total",
        is_fewest.then_some("is-fewest"),
        column.is_pending.then_some("is-pending")
    );
    html! {
        <section key={facts.key} {class}>
            <h2>{ facts.name }</h2>
            <div class="sizing-figure"><p class="hero" key={column.count().map_or(0, |one| one.hosts)}>{ total }</p></div>
            <div class="sizing-reason"><p>{ reason }</p>if is_fewest { <span class="pill info">{ "Fewest" }</span> }</div>
            <p class="sizing-used">{ utilization }</p>
        </section>
    }
}

fn total(one: &HostCount) -> Html {
    let unit = match (one.hosts, one.clusters) {
        (1, _) => "host".to_owned(),
        (_, 1) => "hosts".to_owned(),
        (_, clusters) => format!("hosts in {clusters} clusters"),
    };
    html! { <>{ count(one.hosts) }{ " " }<span>{ unit }</span></> }
}

fn utilization(one: &HostCount, failures: u32) -> String {
    match failures {
        0 => format!("{}% of memory used", one.utilization),
        _ => format!(
            "{}% of memory used with {} down",
            one.utilization,
            counted(failures.into(), "host", "hosts")
        ),
    }
}
