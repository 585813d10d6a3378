//! The client report: the fleet, each cluster at risk with its fix, the replacement options and the assumptions.

use headroom::base::words::counted;
use headroom::model::CheckKind;
use yew::prelude::*;

use super::{findings, summary};
use crate::kit::answer::blocks;
use crate::kit::how::About;
use crate::kit::table::{DataTable, Paper};
use crate::kit::{Card, Shared, sends, status_pill};
use crate::page::Page;
use crate::state::fleet::Entry;
use crate::state::{Action, Clusters, FleetAction, Look};
use crate::views::failure::FailurePicture;
use crate::views::fixes::{BestFix, best_fix};
use crate::views::sheets::{PrintButton, bullets, include, letterhead, part};
use crate::views::sizing::options::{ReportOption, use_options};
use crate::views::sizing::{self, Inventory, option_assumptions, option_table};
use crate::views::start::inputs::{Errors, Input};

const TITLE: &str = "title";
const AUTHOR: &str = "author";
const APPENDIX: &str = "appendix";
const DEFAULT_TITLE: &str = "Failover capacity report";

/// The report with its controls.
pub fn report(page: Page<'_>, clusters: &Clusters) -> Html {
    html! { <Report clusters={clusters.clone()} inventory={Inventory::new(page.model)} dispatch={page.dispatch.clone()} /> }
}

/// The name of the fleet on printed pages.
pub fn title(clusters: &Clusters) -> String {
    match setting(clusters, TITLE).trim() {
        "" => format!("Clusters from {}", clusters.what),
        title => title.to_owned(),
    }
}

fn setting<'a>(clusters: &'a Clusters, name: &str) -> &'a str {
    let found = clusters.report.iter().find(|(own, _)| own == name);
    found.map_or("", |(_, value)| value)
}

#[derive(Properties, PartialEq)]
struct ReportProps {
    clusters: Clusters,
    inventory: Inventory,
    dispatch: Callback<Action>,
}

impl ReportProps {
    fn edit<T: 'static>(
        &self,
        change: impl Fn(&mut Vec<(String, String)>, T) + 'static,
    ) -> Callback<T> {
        let before = self.clusters.report.clone();
        self.dispatch.reform(move |value| {
            let mut settings = before.clone();
            change(&mut settings, value);
            Action::Fleet(FleetAction::Report(settings))
        })
    }

    fn set(&self, name: &'static str) -> Callback<String> {
        self.edit(move |settings, text: String| {
            settings.retain(|(own, _)| own != name);
            settings.extend((!text.is_empty()).then(|| (name.to_owned(), text)));
        })
    }
}

#[component]
fn Report(props: &ReportProps) -> Html {
    let clusters = &props.clusters;
    let (options, jobs) = use_options(&clusters.report, &props.inventory);
    let pending = clusters.pending()
        + clusters.unadvised().len()
        + options.iter().filter(|option| option.is_pending()).count();
    html! {
        <>
            { toolbar(props, pending > 0) }
            if pending > 0 {
                <p class="state soft" role="status">{ format!("Calculating… {} left", counted(pending as u64, "result", "results")) }</p>
            }
            if findings::is_complete(clusters) {
                <ContextProvider<Paper> context={Paper::Printed}>{ document(props, &options) }</ContextProvider<Paper>>
            }
            { jobs }
        </>
    }
}

fn toolbar(props: &ReportProps, is_pending: bool) -> Html {
    let input = |name, label, placeholder| {
        Input::new(
            &format!("report-{name}"),
            label,
            setting(&props.clusters, name),
            props.set(name),
        )
        .for_text()
        .placeholder(placeholder)
        .labeled(&Errors::default())
    };
    let show = |look| sends(&props.dispatch, Action::Look(look));
    let has_appendix = !setting(&props.clusters, APPENDIX).is_empty();
    let toggle = sends(
        &props.set(APPENDIX),
        if has_appendix { "" } else { "yes" }.to_owned(),
    );
    html! {
        <div class="report-tools no-print">
            <h1>{ "Client report" }</h1>
            <div class="entries">{ input(TITLE, "Title", DEFAULT_TITLE) }{ input(AUTHOR, "Author", "Optional") }</div>
            <div class="inline">
                <PrintButton disabled={is_pending} />
                <button type="button" onclick={show(sizing::for_fleet(&props.clusters.report))}>{ "Add a replacement option" }</button>
                <button type="button" onclick={show(Look::default().with_view("clusters"))}>{ "Back to the table" }</button>
                { include("Technical appendices", has_appendix, toggle) }
            </div>
        </div>
    }
}

fn document(props: &ReportProps, options: &[ReportOption]) -> Html {
    let clusters = &props.clusters;
    let title = Some(setting(clusters, TITLE).trim()).filter(|title| !title.is_empty());
    let byline = match setting(clusters, AUTHOR).trim() {
        "" => "Prepared with Headroom".to_owned(),
        author => format!("Prepared by {author}"),
    };
    let risks: Vec<Html> = findings::by_risk(clusters)
        .into_iter()
        .filter_map(risk)
        .collect();
    let remove = props.edit(|settings, index| drop(settings.remove(index)));
    let assumptions = html! { <><div class="card">{ bullets(findings::assumptions(clusters)) }</div>{ option_assumptions(options) }</> };
    html! {
        <article class="whole-report client-report">
            <div class="card stack">
                { letterhead(title.unwrap_or(DEFAULT_TITLE), &byline) }
                <div><h2>{ summary::title(clusters) }</h2><p>{ summary::reasons(clusters) }</p></div>
                <DataTable table={Shared::new(findings::overview(clusters))} />
                <section class="purchases">
                    <h2>{ "What to buy" }</h2>
                    <p>{ findings::purchases(clusters).join(" ") }</p>
                    if !options.is_empty() {
                        <p>{ "Replacing the hardware instead would take:" }</p>
                        { bullets(options.iter().filter_map(purchase)) }
                        if options.iter().filter_map(ReportOption::count).any(|one| !one.warnings.is_empty()) {
                            <p><b>{ "These counts may be too low. " }</b>{ "See the warnings under Replacement options." }</p>
                        }
                    }
                </section>
            </div>
            if !risks.is_empty() {
                { part("Clusters at risk", risks.into_iter().collect()) }
            }
            if !options.is_empty() {
                { part("Replacement options", option_table(options, &remove)) }
            }
            <>{ part("Assumptions", assumptions) }</>
            if !setting(clusters, APPENDIX).is_empty() {
                { appendices(clusters, options) }
            }
        </article>
    }
}

fn purchase(option: &ReportOption) -> Option<String> {
    let Some(one) = option.count() else {
        return option
            .error()
            .map(|_| format!("{} has no result.", option.name));
    };
    let (hosts, scope) = (
        counted(one.hosts, "host", "hosts"),
        option.scope(findings::MAX_NAMES),
    );
    Some(format!(
        "{}: {hosts} for {scope} ({}).",
        option.name, one.title
    ))
}

/// The cause, the chart and the fix, if the cluster is at risk or could not be assessed.
fn risk(entry: &Entry) -> Option<Html> {
    let row = entry.row()?;
    let Some((summary, plan)) = row.summary.as_ref().zip(entry.plan.as_ref()) else {
        return Some(html! {
            <Card title={entry.name.clone()} class="cluster-risk"><p><b>{ "This cluster could not be assessed. " }</b>{ &row.verdict }</p></Card>
        });
    };
    // The chart shows memory, so it would look reassuring beside any other cause.
    let has_chart = summary
        .concerns()
        .any(|check| matches!(check.kind, CheckKind::Capacity | CheckKind::Restart));
    entry.needs_fix().then(|| html! {
        <Card title={entry.name.clone()} actions={status_pill(summary)} class="cluster-risk">
            <p><b>{ &row.verdict }</b>{ " " }{ &row.reason }</p>
            if has_chart {
                <FailurePicture plan={plan.clone()} />
            }
            if let Some(step) = findings::fix(entry) {
                <div>{ best_fix(summary.status, &step.fixes) }</div>
            } else {
                <ContextProvider<About> context={About(plan.clone())}><BestFix status={summary.status} /></ContextProvider<About>>
            }
        </Card>
    })
}

fn appendices(clusters: &Clusters, options: &[ReportOption]) -> Html {
    let checks =
        findings::checks(clusters).map(|table| html! { <DataTable table={Shared::new(table)} /> });
    let fixes = findings::by_risk(clusters)
        .into_iter()
        .filter_map(findings::fix);
    let moves = fixes
        .filter_map(|step| step.moves.clone())
        .map(|table| html! { <DataTable {table} /> });
    let calculations = options.iter().filter_map(|option| {
        let tables = blocks(&option.count()?.tables);
        Some(part(
            &format!("Appendix: {}", option.name),
            html! { <div class="card">{ tables }</div> },
        ))
    });
    html! { <>{ part("Appendix: Checks and moves", html! { <div class="card">{ for checks.chain(moves) }</div> }) }{ for calculations }</> }
}
