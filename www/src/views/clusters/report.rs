//! The client report: the fleet, the overview of each cluster, the replacement options and the assumptions.

use headroom_model::base::words::counted;
use yew::prelude::*;

use super::{findings, summary};
use crate::kit::answer::blocks;
use crate::kit::inputs::{FormErrors, TextInput};
use crate::kit::table::{DataTable, PrintMode};
use crate::kit::{Card, patches, sends, status_pill};
use crate::page::Page;
use crate::shared::{Shared, ShownPlan};
use crate::state::fleet::ClusterEntry;
use crate::state::{Action, FleetAction, FleetState, ViewState};
use crate::views::cluster_page::{advice_card, cluster_page};
use crate::views::fixes::{BestFix, best_fix};
use crate::views::report_layout::{
    PrintButton, age_warning, bullets, include_checkbox, inventory_suffix, letterhead,
    report_section,
};
use crate::views::sizing::{self, Column, Inventory, option_assumptions, option_table};

const TITLE_KEY: &str = "title";
const AUTHOR_KEY: &str = "author";
const APPENDIX_KEY: &str = "appendix";
const DEFAULT_TITLE: &str = "Failover capacity report";

/// The report with its controls.
pub fn report(page: Page<'_>, clusters: &FleetState) -> Html {
    html! { <Report clusters={clusters.clone()} inventory={Inventory::new(page.model)} dispatch={page.dispatch.clone()} /> }
}

/// The name of the fleet on printed pages.
pub fn title(clusters: &FleetState) -> String {
    match setting(clusters, TITLE_KEY).trim() {
        "" => format!("Clusters from {}", clusters.source_name),
        title => title.to_owned(),
    }
}

/// The value of a report setting, or an empty string if it is not set.
fn setting<'a>(clusters: &'a FleetState, name: &str) -> &'a str {
    let entry = clusters.report_settings.iter().find(|(key, _)| key == name);
    entry.map_or("", |(_, value)| value)
}

#[derive(Properties, PartialEq)]
struct ReportProps {
    clusters: FleetState,
    inventory: Inventory,
    dispatch: Callback<Action>,
}

impl ReportProps {
    /// Returns a callback that applies `change` to the report's settings, which are name-value
    /// pairs.
    fn edit_settings<T: Clone + 'static>(
        &self,
        change: impl Fn(&mut Vec<(String, String)>, T) + 'static,
    ) -> Callback<T> {
        patches(
            &self.dispatch.reform(|patch| Action::Fleet(FleetAction::EditReport(patch))),
            change,
        )
    }

    /// Returns a callback that stores a setting. An empty value removes it.
    fn setter(&self, name: &'static str) -> Callback<String> {
        self.edit_settings(move |settings, text: String| {
            settings.retain(|(key, _)| key != name);
            settings.extend((!text.is_empty()).then(|| (name.to_owned(), text)));
        })
    }
}

#[component]
fn Report(props: &ReportProps) -> Html {
    let clusters = &props.clusters;
    let saved = sizing::options_in(&clusters.report_settings);
    let (options, jobs) =
        sizing::use_results(sizing::saved_columns(&saved, &props.inventory, false));
    let undescribed = clusters.undescribed_plans().len();
    let pending = clusters.pending_count()
        + undescribed
        + clusters.plans_awaiting_advice().len()
        + options.iter().filter(|option| option.is_pending()).count();
    html! {
        <>
            { toolbar(props, pending > 0) }
            if pending > 0 {
                <p class="state soft" role="status">{ format!("Calculating… {} left", counted(pending as u64, "result", "results")) }</p>
            }
            if findings::is_complete(clusters) && undescribed == 0 {
                <ContextProvider<PrintMode> context={PrintMode::Printing}>{ document(props, &options) }</ContextProvider<PrintMode>>
            }
            { jobs }
        </>
    }
}

fn toolbar(props: &ReportProps, is_pending: bool) -> Html {
    let input = |name, label, placeholder| {
        TextInput::new(
            &format!("report-{name}"),
            label,
            setting(&props.clusters, name),
            props.setter(name),
        )
        .for_text()
        .placeholder(placeholder)
        .labeled(&FormErrors::default())
    };
    let navigate = |view_state| sends(&props.dispatch, Action::Navigate(view_state));
    let has_appendix = !setting(&props.clusters, APPENDIX_KEY).is_empty();
    let toggle =
        sends(&props.setter(APPENDIX_KEY), if has_appendix { "" } else { "yes" }.to_owned());
    html! {
        <div class="report-tools no-print">
            <h1>{ "Client report" }</h1>
            <div class="entries">{ input(TITLE_KEY, "Title", DEFAULT_TITLE) }{ input(AUTHOR_KEY, "Author", "Optional") }</div>
            <div class="inline">
                <PrintButton disabled={is_pending} />
                <button type="button" onclick={navigate(sizing::fleet_view_state())}>{ "Edit the replacement options" }</button>
                <button type="button" onclick={navigate(ViewState::default().with_view("clusters"))}>{ "Back to the table" }</button>
                { include_checkbox("Technical appendices", has_appendix, toggle) }
            </div>
        </div>
    }
}

/// Renders the printable part of the report.
fn document(props: &ReportProps, options: &[Column]) -> Html {
    let clusters = &props.clusters;
    let title = Some(setting(clusters, TITLE_KEY).trim()).filter(|title| !title.is_empty());
    let byline = match setting(clusters, AUTHOR_KEY).trim() {
        "" => "Prepared with Headroom".to_owned(),
        author => format!("Prepared by {author}"),
    };
    let plans = || clusters.entries.iter().filter_map(|entry| entry.plan.as_deref());
    let remove = props.edit_settings(sizing::remove_option);
    let pages: Html = findings::by_risk(clusters).into_iter().filter_map(cluster_card).collect();
    let assumptions = html! { <><div class="card">{ bullets(findings::assumptions(clusters)) }</div>{ option_assumptions(options) }</> };
    html! {
        <article class="whole-report client-report">
            <div class="card stack">
                { letterhead(title.unwrap_or(DEFAULT_TITLE), &format!("{byline} from {}{}", clusters.source_name, inventory_suffix(plans()))) }
                { age_warning(plans()) }
                <div><h2>{ summary::title(clusters) }</h2><p>{ summary::reasons(clusters) }</p></div>
                <DataTable table={Shared::new(findings::overview_table(clusters))} />
                <p class="caption">{ findings::LEGEND }</p>
                <section class="purchases">
                    <h2>{ "What to buy" }</h2>
                    <p>{ findings::purchases(clusters).join(" ") }</p>
                    { sizing::option_summary(options) }
                </section>
            </div>
            { pages }
            if !options.is_empty() {
                { report_section("Replacement options", option_table(options, &remove)) }
            }
            <>{ report_section("Assumptions", assumptions) }</>
            if !setting(clusters, APPENDIX_KEY).is_empty() {
                { appendices(clusters, options) }
            }
        </article>
    }
}

/// The overview of a rated cluster, with the advice if it is at risk.
fn cluster_card(entry: &ClusterEntry) -> Option<Html> {
    let (plan, answers) = (entry.plan.as_ref()?, entry.answers.as_ref()?);
    let summary = &answers.verdict.summary;
    let advice = match findings::recommended_fix(entry) {
        Some(step) => advice_card(best_fix(summary.status, &step.fixes)),
        None if entry.needs_fix() => advice_card(html! {
            <ContextProvider<ShownPlan> context={ShownPlan(plan.clone())}><BestFix status={summary.status} /></ContextProvider<ShownPlan>>
        }),
        None => Html::default(),
    };
    Some(html! {
        <Card title={entry.name.clone()} subtitle={findings::size_line(plan)} actions={status_pill(summary)} class="cluster-page">
            { cluster_page(plan, answers, None, advice) }
        </Card>
    })
}

fn appendices(clusters: &FleetState, options: &[Column]) -> Html {
    let checks = findings::check_tables(clusters)
        .map(|table| html! { <DataTable table={Shared::new(table)} /> });
    let fixes = findings::by_risk(clusters).into_iter().filter_map(findings::recommended_fix);
    let moves =
        fixes.filter_map(|step| step.moves.clone()).map(|table| html! { <DataTable {table} /> });
    let calculations = options.iter().filter_map(|option| {
        let tables = blocks(&option.sizing().filter(|answer| answer.purchase.is_some())?.tables);
        Some(report_section(
            &format!("Appendix: {}", option.name),
            html! { <div class="card">{ tables }</div> },
        ))
    });
    html! { <>{ report_section("Appendix: Checks and moves", html! { <div class="card">{ for checks.chain(moves) }</div> }) }{ for calculations }</> }
}
