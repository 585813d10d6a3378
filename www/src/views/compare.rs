//! The Compare view, which shows the differences from another plan.
//!
//! The other plan is either a `Source`, which is in memory, or the text of a saved version, link or
//! file, which a worker parses first. A worker then compares the two plans.

use std::rc::Rc;

use headroom::model::Plan;
use headroom::report::title;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{FileList, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::Page;
use crate::browser::storage::{SessionItem, format_time, read_session, write_session};
use crate::browser::worker::{self, WorkerResponse};
use crate::dialogs::versions::use_saved_entries;
use crate::example;
use crate::kit::answer::render_blocks;
use crate::kit::{Answer, Card, FileButton, Icon, WORKER_FAILED, empty_state};
use crate::library::{LibraryEntry, SavedItem};
use crate::requests::open::OpenError;
use crate::requests::plan_io::OpenPlan;
use crate::requests::topics::ComparePlans;
use crate::shared::{Shared, ShownPlan};
use crate::state::place::Id;
use crate::state::{Model, ViewState};

/// A plan in memory that the open one can be compared with.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Source {
    /// The user's own plan, while a shared one is shown.
    UserPlan,
    /// The same cluster in the earlier export.
    EarlierExport,
    /// The cluster before the user's edits.
    Imported,
}

impl Source {
    const ALL: [Source; 3] = [Source::UserPlan, Source::EarlierExport, Source::Imported];

    /// The value of the `with` URL parameter, and the label.
    fn key_and_label(self) -> (&'static str, &'static str) {
        match self {
            Source::UserPlan => ("own", "My own plan"),
            Source::EarlierExport => ("earlier", "The earlier export"),
            Source::Imported => ("imported", "The cluster as imported"),
        }
    }

    /// The plan of this source, or `None` if it is unavailable.
    fn plan(self, model: &Model) -> Option<&Rc<Plan>> {
        let clusters = model.clusters.as_ref().filter(|_| !model.is_shared());
        let entry = clusters.and_then(|clusters| clusters.open_entry());
        match self {
            Source::UserPlan => {
                let user_plan = model.own_plan().filter(|_| model.is_shared());
                user_plan.filter(|user_plan| ***user_plan != example::plan())
            }
            Source::EarlierExport => clusters?.baseline.as_ref()?.plan(&entry?.name),
            Source::Imported => entry.filter(|entry| entry.is_edited())?.imported.as_ref(),
        }
    }
}

/// The state that opens the Compare view with this source selected.
pub fn view_state(source: Source) -> ViewState {
    ViewState {
        params: vec![("with".to_owned(), source.key_and_label().0.to_owned())],
        ..ViewState::default().with_view("compare")
    }
}

/// Renders the Compare view, preselecting the source in the URL.
pub fn compare(page: Page<'_>) -> Html {
    let model = page.model;
    let available = |source: Source| Some((source, ShownPlan(source.plan(model)?.clone())));
    let mut sources: Vec<_> = Source::ALL.into_iter().filter_map(available).collect();
    let is_requested =
        |(source, _): &(Source, ShownPlan)| view_state(*source).params == model.view_state.params;
    let requested = sources.iter().position(is_requested);
    // Move the requested source to the front, which selects it.
    sources.rotate_left(requested.unwrap_or_default());
    html! { <Comparison key={&*model.document().id} id={model.document().id.clone()} {sources} /> }
}

#[derive(Properties, PartialEq)]
struct ComparisonProps {
    /// The ID of the open plan.
    id: Id,
    /// The available plans. The first one is selected initially.
    sources: Vec<(Source, ShownPlan)>,
}

/// The plan that the open one is compared with.
#[derive(Clone, PartialEq)]
struct OtherPlan {
    /// The value of its `<option>`: a source key or the index of a saved version. Empty for a link
    /// or a file.
    option: String,
    plan: ShownPlan,
}

impl From<&(Source, ShownPlan)> for OtherPlan {
    fn from((source, plan): &(Source, ShownPlan)) -> OtherPlan {
        OtherPlan {
            option: source.key_and_label().0.to_owned(),
            plan: plan.clone(),
        }
    }
}

/// Lets the user choose the other plan, and shows the differences.
#[component]
fn Comparison(props: &ComparisonProps) -> Html {
    let open_item = SavedItem::Plan(props.id.clone());
    let versions = use_saved_entries(move |saved| {
        saved.item != open_item && !matches!(saved.item, SavedItem::Fleet(_))
    });
    let other = use_state(|| props.sources.first().map(OtherPlan::from));
    let error = use_state(String::new);
    // Takes a link or a plan document, and the value of its option.
    let open = {
        let (other, error) = (other.setter(), error.setter());
        Callback::from(move |(text, option): (String, String)| {
            let (other, error) = (other.clone(), error.clone());
            worker::send(OpenPlan::detect(&text), None, move |plan| {
                match plan.unwrap_or_else(|| Err(OpenError::worker_failed())) {
                    Ok(plan) => {
                        write_session(SessionItem::ComparedPlan, &text);
                        error.set(String::new());
                        let plan = ShownPlan(Rc::new(plan));
                        other.set(Some(OtherPlan { option, plan }));
                    }
                    // Show the parser's error only for text that resembles JSON or a link.
                    Err(refusal) if text.trim_start().starts_with('{') || text.contains('#') => {
                        error.set(format!("{} {}", refusal.cause, refusal.action));
                    }
                    Err(_) => error.set(NOT_A_PLAN.to_owned()),
                }
            });
        })
    };
    let open_text = open.reform(|text| (text, String::new()));
    {
        // If there is no source to preselect, restore the plan that this tab last compared.
        let (open_text, has_no_sources) = (open_text.clone(), props.sources.is_empty());
        use_effect_with((), move |()| {
            if let Some(text) = read_session(SessionItem::ComparedPlan).filter(|_| has_no_sources) {
                open_text.emit(text);
            }
        });
    }
    let select = {
        let (other, error) = (other.setter(), error.setter());
        let (sources, versions) = (props.sources.clone(), versions.clone());
        Callback::from(move |event: Event| {
            let option = event.target_unchecked_into::<HtmlSelectElement>().value();
            let mut sources = sources.iter().map(OtherPlan::from);
            error.set(String::new());
            match option
                .parse()
                .ok()
                .and_then(|index: usize| versions.get(index))
            {
                Some(version) => open.emit((version.text.clone(), option)),
                None => other.set(sources.find(|source| source.option == option)),
            }
        })
    };
    let has_list = !props.sources.is_empty() || !versions.is_empty();
    let error = html! { <p class="error" role="alert" id="compared-error">{ &*error }</p> };
    if !has_list && other.is_none() {
        let text = "Choose an earlier plan file to see what differs. Versions saved in this \
                    browser will also appear here.";
        let action = html! {
            <>
                { file_button(&open_text, "primary") }
                <details class="compare-link"><summary>{ "Use a link instead" }</summary>{ link_input(&open_text, "Link to a plan") }</details>
                { error }
            </>
        };
        return empty_state(Icon::Copy, "Nothing to compare with yet", text, action);
    }
    html! {
        <>
            <section class="card compare-choice no-print" aria-label="The other plan">
                if has_list {
                    { plan_select(&props.sources, &versions, other.as_ref(), select) }
                }
                { link_input(&open_text, if has_list { "Or paste a link" } else { "Compare with a link" }) }
                { file_button(&open_text, "") }
                { error }
            </section>
            if let Some(other) = &*other {
                <Differences other={other.plan.clone()} />
            }
        </>
    }
}

const NOT_A_PLAN: &str = "This is neither a Headroom link nor a plan file. To compare an export, \
                          import it first and save it as a plan file.";

fn plan_select(
    sources: &[(Source, ShownPlan)],
    versions: &[LibraryEntry],
    other: Option<&OtherPlan>,
    onchange: Callback<Event>,
) -> Html {
    let selected = other.map_or("", |other| &other.option);
    let option = |value: String, label: String| {
        let selected = value == selected;
        html! { <option {value} {selected}>{ label }</option> }
    };
    let source = |(source, _): &(Source, ShownPlan)| {
        let (value, label) = source.key_and_label();
        option(value.to_owned(), label.to_owned())
    };
    let version =
        |(index, version): (usize, &LibraryEntry)| match format_time(version.time).as_str() {
            "" => option(index.to_string(), version.name.clone()),
            time => option(index.to_string(), format!("{}, {time}", version.name)),
        };
    // A plan from a link or a file has no option, so the placeholder shows its name.
    let unlisted = other.filter(|_| selected.is_empty());
    let placeholder = unlisted.map_or("Choose a plan".to_owned(), |other| {
        title(&other.plan.0).to_string()
    });
    html! {
        <div>
            <label class="label" for="compared">{ "Compare with" }</label>
            // The key recreates the element, because browsers ignore `selected` after a manual
            // choice.
            <select id="compared" key={unlisted.is_some().to_string()} {onchange}>
                { option(String::new(), placeholder) }
                { for sources.iter().map(source) }
                { for versions.iter().enumerate().map(version) }
            </select>
        </div>
    }
}

fn link_input(open: &Callback<String>, label: &'static str) -> Html {
    let open = open.clone();
    let onchange = move |event: Event| {
        let text = event.target_unchecked_into::<HtmlInputElement>().value();
        if !text.trim().is_empty() {
            open.emit(text);
        }
    };
    html! {
        <div>
            <label class="label" for="compared-link">{ label }</label>
            <input id="compared-link" type="text" {onchange} autocomplete="off" aria-describedby="compared-error"
                placeholder="Paste it and press Enter" />
        </div>
    }
}

fn file_button(open: &Callback<String>, class: &'static str) -> Html {
    let open = open.clone();
    let on_files = Callback::from(move |files: FileList| {
        let (open, file) = (open.clone(), files.get(0));
        spawn_local(async move {
            if let Some(file) = file {
                let text = JsFuture::from(file.text()).await.ok();
                open.emit(text.and_then(|text| text.as_string()).unwrap_or_default());
            }
        });
    });
    html! { <FileButton label="Choose a plan file" {class} {on_files} /> }
}

#[derive(Properties, PartialEq)]
struct DifferencesProps {
    other: ShownPlan,
}

/// The differences between the open plan and the other one.
#[component]
fn Differences(props: &DifferencesProps) -> Html {
    let plans = (use_context::<ShownPlan>(), props.other.clone());
    // The compared plans, and their differences unless the worker has failed.
    let result = use_state(|| None::<((Option<ShownPlan>, ShownPlan), Option<Shared<Answer>>)>);
    let setter = result.setter();
    use_effect_with(plans.clone(), move |plans| {
        let (open_plan, other_plan) = plans;
        let job = open_plan.as_ref().map(|current| {
            let request = ComparePlans(Box::new(Plan::clone(&other_plan.0)));
            let plans = plans.clone();
            worker::send_pooled(request, Some(&current.0), move |response| {
                if let WorkerResponse::Final(text) = response {
                    let answer = text.map(|text| Shared::new(Answer::from(text)));
                    setter.set(Some((plans.clone(), answer)));
                }
            })
        });
        move || drop(job)
    });
    match result.as_ref().filter(|(compared, _)| *compared == plans) {
        None => html! { <p class="state soft" role="status">{ "Calculating…" }</p> },
        Some((_, None)) => html! { <p class="error" role="alert">{ WORKER_FAILED }</p> },
        Some((_, Some(answer))) => html! {
            <Card title={answer.headline.clone()} class="compare-result"
                subtitle={format!("The other plan is “{}”.", title(&props.other.0))}>
                { render_blocks(&answer.blocks) }
            </Card>
        },
    }
}
