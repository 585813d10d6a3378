//! The client report: the fleet, the overview of each cluster, the replacement options, the assumptions
//! and the shopping list.

use headroom_model::base::words::counted;
use yew::prelude::*;

use super::chosen::{self, Choice, Decision};
use super::{decision_form, findings, summary};
use crate::kit::answer::blocks;
use crate::kit::inputs::{FormErrors, TextInput};
use crate::kit::table::{DataTable, PrintMode};
use crate::kit::{Card, sends, status_pill};
use crate::page::Page;
use crate::report::decisions;
use crate::routes::{CLIENT_REPORT, CLUSTER_DECISION};
use crate::shared::{Shared, ShownPlan};
use crate::state::{Action, FleetState, ViewState};
use crate::views::cluster_page::{advice_card, cluster_page};
use crate::views::fixes::{BestFix, best_fix};
use crate::views::report_layout::{
    PrintButton, age_warning, bullets, include_checkbox, inventory_suffix, letterhead,
    report_section,
};
use crate::views::sizing::{self, Column, Inventory, option_assumptions, option_table};
use crate::views::three_answers::meanwhile;

const TITLE_KEY: &str = "title";
const AUTHOR_KEY: &str = "author";
const APPENDIX_KEY: &str = "appendix";
const DEFAULT_TITLE: &str = "Failover capacity report";

/// The report with its controls.
pub fn report(page: Page<'_>, clusters: &FleetState) -> Html {
    html! { <Report clusters={clusters.clone()} is_alone={page.model.reports_open_plan()} inventory={Inventory::new(page.model)} dispatch={page.dispatch.clone()} /> }
}

/// An action that shows the report with the open cluster, and with its fleet if it is in one.
pub fn open() -> Action {
    Action::derive(|model| {
        let is_in_fleet = model.clusters.iter().any(|fleet| fleet.open_index.is_some());
        let view = if is_in_fleet { CLIENT_REPORT } else { CLUSTER_DECISION };
        vec![Action::Navigate(ViewState::default().with_view(view))]
    })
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
    decisions::get(&clusters.report_settings, name)
}

#[derive(Properties, PartialEq)]
struct ReportProps {
    clusters: FleetState,
    /// Whether the only cluster is the open plan, which is in no fleet.
    is_alone: bool,
    inventory: Inventory,
    dispatch: Callback<Action>,
}

#[component]
fn Report(props: &ReportProps) -> Html {
    let clusters = &props.clusters;
    let mut saved = sizing::options_in(&clusters.report_settings);
    saved.extend(sizing::options_of_clusters(clusters));
    let mut options = sizing::saved_columns(&saved, &props.inventory, false);
    options
        .iter_mut()
        .flat_map(|option| &mut option.request)
        .for_each(|request| request.lists_items = true);
    let (options, jobs) = sizing::use_results(options);
    let undescribed = clusters.undescribed_plans().len();
    let pending = clusters.pending_count()
        + undescribed
        + clusters.plans_awaiting_advice().len()
        + options.iter().filter(|option| option.is_pending()).count();
    let mut decisions = chosen::all(clusters, &options);
    let merges = chosen::partial_merges(&decisions, &options)
        .filter_map(|(column, numbers)| column.narrowed(&saved, numbers, &props.inventory));
    let (merges, merge_jobs) = sizing::use_results(merges.collect());
    chosen::narrow(&mut decisions, &merges);
    let has_choices = pending == 0;
    let pending = pending + merges.iter().filter(|merge| merge.is_pending()).count();
    let (identities, dispatch) =
        (decision_form::add_identities(&decisions), props.dispatch.clone());
    use_effect_with(has_choices && identities.is_some(), move |is_due| {
        identities.filter(|_| *is_due).into_iter().for_each(|action| dispatch.emit(action));
    });
    html! {
        <>
            { toolbar(props, pending > 0) }
            // A choice looks outdated until its option has a result.
            if has_choices {
                { decision_form::table(clusters, &decisions, &options, &props.dispatch) }
            }
            if pending > 0 {
                <p class="state soft" role="status">{ format!("Calculating… {} left", counted(pending as u64, "result", "results")) }</p>
            } else {
                <ContextProvider<PrintMode> context={PrintMode::Printing}>{ document(props, &options, &decisions) }</ContextProvider<PrintMode>>
            }
            <>{ jobs }</>
            <>{ merge_jobs }</>
        </>
    }
}

fn toolbar(props: &ReportProps, is_pending: bool) -> Html {
    let input = |name: &str, label, placeholder| {
        TextInput::new(
            &format!("report-{name}"),
            label,
            setting(&props.clusters, name),
            decision_form::setter(&props.dispatch, name.to_owned()),
        )
        .for_text()
        .placeholder(placeholder)
        .labeled(&FormErrors::default())
    };
    let navigate = |view_state| sends(&props.dispatch, Action::Navigate(view_state));
    let has_appendix = !setting(&props.clusters, APPENDIX_KEY).is_empty();
    let toggle = sends(
        &decision_form::setter(&props.dispatch, APPENDIX_KEY.to_owned()),
        if has_appendix { "" } else { "yes" }.to_owned(),
    );
    let view = |key| ViewState::default().with_view(key);
    let (options, back, back_label) = if props.is_alone {
        (view("size"), view("short"), "Back to the report")
    } else {
        (sizing::fleet_view_state(), view("clusters"), "Back to the table")
    };
    html! {
        <div class="report-tools no-print">
            <h1>{ "Client report" }</h1>
            <div class="entries">{ input(TITLE_KEY, "Title", DEFAULT_TITLE) }{ input(AUTHOR_KEY, "Author", "Optional") }</div>
            <div class="inline">
                <PrintButton disabled={is_pending} />
                <button type="button" onclick={navigate(options)}>{ "Edit the replacement options" }</button>
                <button type="button" onclick={navigate(back)}>{ back_label }</button>
                { include_checkbox("Technical appendices", has_appendix, toggle) }
            </div>
        </div>
    }
}

/// Renders the printable part of the report.
fn document(props: &ReportProps, options: &[Column], decisions: &[Decision]) -> Html {
    let clusters = &props.clusters;
    let title = Some(setting(clusters, TITLE_KEY).trim()).filter(|title| !title.is_empty());
    let byline = match setting(clusters, AUTHOR_KEY).trim() {
        "" => "Prepared with Headroom".to_owned(),
        author => format!("Prepared by {author}"),
    };
    let plans = || clusters.entries.iter().filter_map(|entry| entry.plan.as_deref());
    let remove = decision_form::edit(&props.dispatch, sizing::remove_option);
    let removable = sizing::options_in(&clusters.report_settings).len();
    let steps = findings::steps_for_now(decisions);
    let pages: Html = decisions.iter().filter_map(cluster_card).collect();
    let (list, caveats) =
        (chosen::shopping_list(clusters, decisions), findings::purchase_caveats(decisions));
    let assumptions = html! { <><div class="card">{ bullets(findings::assumptions(clusters)) }</div>{ option_assumptions(options) }</> };
    html! {
        <article class="whole-report client-report">
            <div class="card stack">
                { letterhead(title.unwrap_or(DEFAULT_TITLE), &format!("{byline} from {}{}", clusters.source_name, inventory_suffix(plans()))) }
                { age_warning(plans()) }
                <div><h2>{ summary::title(clusters) }</h2><p>{ summary::reasons(clusters) }</p></div>
                <DataTable table={Shared::new(findings::overview_table(decisions))} />
                <p class="caption">{ findings::legend(decisions) }</p>
                if let Some(text) = findings::busy_clusters(decisions) { <p class="tight">{ text }</p> }
                if !steps.is_empty() {
                    <section class="purchases">
                        <h2>{ "What to do now" }</h2>
                        { bullets(steps) }
                        if !list.0.is_empty() { <p>{ "These steps need no hardware, and do not replace the purchases below." }</p> }
                    </section>
                }
                <section class="purchases">
                    <h2>{ "What to buy" }</h2>
                    <p>{ list.summary() }{ " " }{ &caveats }if !list.0.is_empty() { { " The shopping list is at the end." } }</p>
                    { sizing::option_summary(options) }
                </section>
            </div>
            { pages }
            if !options.is_empty() {
                { report_section("Replacement options", option_table(options, &remove, removable)) }
            }
            <>{ report_section("Assumptions", assumptions) }</>
            if !setting(clusters, APPENDIX_KEY).is_empty() {
                { appendices(clusters, options, decisions) }
            }
            <>{ report_section("Shopping list", decision_form::shopping_list(clusters, &list, &caveats, &props.dispatch)) }</>
        </article>
    }
}

/// The overview of a rated cluster, with the advice if it is at risk.
fn cluster_card(decision: &Decision) -> Option<Html> {
    let entry = decision.entry;
    let (plan, answers) = (entry.plan.as_ref()?, entry.answers.as_ref()?);
    let summary = &answers.verdict.summary;
    let choice = decision.explicit().map(Choice::sentences);
    let note = Some(decision.note.trim()).filter(|note| !note.is_empty());
    let decided = html! {
        <>
            if let Some(choice) = &choice { <p class="decision"><b>{ "Decision: " }</b>{ choice }</p> }
            if let Some(text) = decision.outdated_sentence() { <p class="decision">{ text }</p> }
            if let Some(note) = note { <p class="decision"><b>{ "Note: " }</b>{ note }</p> }
        </>
    };
    let advice = match chosen::recommended_fix(entry) {
        // The purchases for today's platform would contradict the decision.
        Some(next)
            if choice.is_some() && decision.fix().is_none() && !next.fixes.options[0].is_free =>
        {
            let steps = next.fixes.choices.iter().flat_map(|choices| choices.meanwhile.clone());
            advice_card(
                html! { <>{ decided }{ meanwhile("What helps today", &Vec::from_iter(steps)) }</> },
            )
        }
        Some(next) => {
            let chosen = decision.fix().map_or(0, |(rank, _)| rank);
            let has_alternatives = next.fixes.choices.iter().any(|choices| choices.rows.len() > 1);
            let recommended = decision.choice.filter(|_| has_alternatives && decision.is_open());
            advice_card(html! {
                <>
                    if let Some(fix) = recommended { <p class="decision"><b>{ "Recommended: " }</b>{ fix.sentences() }</p> }
                    { decided }
                    { best_fix(summary.status, &next.fixes, chosen, has_alternatives.then_some("Possible fixes")) }
                </>
            })
        }
        None if entry.needs_fix() => advice_card(html! {
            <>{ decided }<ContextProvider<ShownPlan> context={ShownPlan(plan.clone())}><BestFix status={summary.status} /></ContextProvider<ShownPlan>></>
        }),
        None if !decision.is_open() || note.is_some() => advice_card(decided),
        None => Html::default(),
    };
    Some(html! {
        <Card title={entry.name.clone()} subtitle={findings::size_line(plan)} actions={status_pill(summary)} class="cluster-page">
            { cluster_page(plan, answers, None, advice) }
        </Card>
    })
}

fn appendices(clusters: &FleetState, options: &[Column], decisions: &[Decision]) -> Html {
    let checks = findings::check_tables(clusters)
        .map(|table| html! { <DataTable table={Shared::new(table)} /> });
    let fixes = decisions.iter().filter_map(Decision::fix);
    let moves = fixes
        .filter_map(|(_, step)| step.moves.clone())
        .map(|table| html! { <DataTable {table} /> });
    let calculations = options.iter().filter_map(|option| {
        let tables = blocks(&option.sizing().filter(|answer| !answer.tables.is_empty())?.tables);
        Some(report_section(
            &format!("Appendix: {}", option.name),
            html! { <div class="card">{ tables }</div> },
        ))
    });
    html! { <>{ report_section("Appendix: Checks and moves", html! { <div class="card">{ for checks.chain(moves) }</div> }) }{ for calculations }</> }
}
