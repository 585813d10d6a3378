//! The Compare view, which shows the differences from another plan.

use std::rc::Rc;

use headroom::model::Plan;
use headroom::report::title;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{FileList, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::Page;
use crate::ask::texts::Open;
use crate::ask::topics::Compare;
use crate::browser::storage::{InTab, format_time, in_tab, keep_in_tab};
use crate::browser::worker::{self, Heard};
use crate::dialogs::versions::use_listed;
use crate::kit::answer::pieces;
use crate::kit::how::About;
use crate::kit::{Answer, Card, FAILURE, FileButton, Icon, Shared, empty_state};
use crate::library::{Item, Listed};
use crate::state::open::Refusal;
use crate::state::place::Id;
use crate::state::{Look, Model, example};

/// A plan in memory that the open one can be compared with.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Source {
    /// The user's own plan, while a shared one is shown.
    Own,
    /// The same cluster in the earlier export.
    Earlier,
    /// The cluster before the user's edits.
    Imported,
}

impl Source {
    const ALL: [Source; 3] = [Source::Own, Source::Earlier, Source::Imported];

    /// The value in addresses, and the label.
    fn words(self) -> (&'static str, &'static str) {
        match self {
            Source::Own => ("own", "My own plan"),
            Source::Earlier => ("earlier", "The earlier export"),
            Source::Imported => ("imported", "The cluster as imported"),
        }
    }

    fn plan(self, model: &Model) -> Option<&Rc<Plan>> {
        let clusters = model.clusters.as_ref().filter(|_| !model.is_shared());
        let entry = clusters.and_then(|clusters| clusters.open_entry());
        match self {
            Source::Own => {
                let own = model.own_plan().filter(|_| model.is_shared());
                own.filter(|own| ***own != example::plan())
            }
            Source::Earlier => clusters?.baseline.as_ref()?.plan(&entry?.name),
            Source::Imported => entry.filter(|entry| entry.is_edited())?.imported.as_ref(),
        }
    }
}

/// The view, with this source selected.
pub fn look(source: Source) -> Look {
    Look {
        params: vec![("with".to_owned(), source.words().0.to_owned())],
        ..Look::default().with_view("compare")
    }
}

/// The view.
pub fn compare(page: Page<'_>) -> Html {
    let model = page.model;
    let available = |source: Source| Some((source, About(source.plan(model)?.clone())));
    let mut sources: Vec<_> = Source::ALL.into_iter().filter_map(available).collect();
    let is_wanted = |(source, _): &(Source, About)| look(*source).params == model.look.params;
    let wanted = sources.iter().position(is_wanted);
    sources.rotate_left(wanted.unwrap_or_default());
    html! { <Comparison key={&*model.document().id} id={model.document().id.clone()} {sources} /> }
}

#[derive(Properties, PartialEq)]
struct ComparisonProps {
    /// The ID of the open plan.
    id: Id,
    /// The first one is selected at first.
    sources: Vec<(Source, About)>,
}

/// The plan that the open one is compared with.
#[derive(Clone, PartialEq)]
struct Other {
    /// The value of its option in the list. Empty for a link or a file.
    option: String,
    plan: About,
}

impl From<&(Source, About)> for Other {
    fn from((source, plan): &(Source, About)) -> Other {
        Other {
            option: source.words().0.to_owned(),
            plan: plan.clone(),
        }
    }
}

#[component]
fn Comparison(props: &ComparisonProps) -> Html {
    let open = Item::Plan(props.id.clone());
    let versions = use_listed(move |one| one.item != open && !matches!(one.item, Item::Fleet(_)));
    let other = use_state(|| props.sources.first().map(Other::from));
    let error = use_state(String::new);
    // Takes a link or a plan document, and the value of its option.
    let open = {
        let (other, error) = (other.setter(), error.setter());
        Callback::from(move |(text, option): (String, String)| {
            let (other, error) = (other.clone(), error.clone());
            worker::ask(Open::any(&text), None, move |plan| {
                match plan.unwrap_or_else(|| Err(Refusal::unanswered())) {
                    Ok(plan) => {
                        keep_in_tab(InTab::Compared, &text);
                        error.set(String::new());
                        let plan = About(Rc::new(plan));
                        other.set(Some(Other { option, plan }));
                    }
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
        let (open_text, is_free) = (open_text.clone(), props.sources.is_empty());
        use_effect_with((), move |()| {
            if let Some(text) = in_tab(InTab::Compared).filter(|_| is_free) {
                open_text.emit(text);
            }
        });
    }
    let select = {
        let (other, error) = (other.setter(), error.setter());
        let (sources, versions) = (props.sources.clone(), versions.clone());
        Callback::from(move |event: Event| {
            let option = event.target_unchecked_into::<HtmlSelectElement>().value();
            let mut sources = sources.iter().map(Other::from);
            error.set(String::new());
            match option.parse().ok().and_then(|at: usize| versions.get(at)) {
                Some(version) => open.emit((version.text.clone(), option)),
                None => other.set(sources.find(|one| one.option == option)),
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
                { file(&open_text, "primary") }
                <details class="compare-link"><summary>{ "Use a link instead" }</summary>{ link(&open_text, "Link to a plan") }</details>
                { error }
            </>
        };
        return empty_state(Icon::Copy, "Nothing to compare with yet", text, action);
    }
    html! {
        <>
            <section class="card compare-choice no-print" aria-label="The other plan">
                if has_list {
                    { list(&props.sources, &versions, other.as_ref(), select) }
                }
                { link(&open_text, if has_list { "Or paste a link" } else { "Compare with a link" }) }
                { file(&open_text, "") }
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

fn list(
    sources: &[(Source, About)],
    versions: &[Listed],
    other: Option<&Other>,
    onchange: Callback<Event>,
) -> Html {
    let selected = other.map_or("", |other| &other.option);
    let option = |value: String, label: String| {
        let selected = value == selected;
        html! { <option {value} {selected}>{ label }</option> }
    };
    let source = |(source, _): &(Source, About)| {
        let (value, label) = source.words();
        option(value.to_owned(), label.to_owned())
    };
    let version = |(at, version): (usize, &Listed)| match format_time(version.time).as_str() {
        "" => option(at.to_string(), version.name.clone()),
        time => option(at.to_string(), format!("{}, {time}", version.name)),
    };
    let unlisted = other.filter(|_| selected.is_empty());
    let first = unlisted.map_or("Choose a plan".to_owned(), |other| {
        title(&other.plan.0).to_string()
    });
    html! {
        <div>
            <label class="label" for="compared">{ "Compare with" }</label>
            // The key redraws the list, because browsers ignore `selected` after a manual choice.
            <select id="compared" key={unlisted.is_some().to_string()} {onchange}>
                { option(String::new(), first) }
                { for sources.iter().map(source) }
                { for versions.iter().enumerate().map(version) }
            </select>
        </div>
    }
}

fn link(open: &Callback<String>, label: &'static str) -> Html {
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

fn file(open: &Callback<String>, class: &'static str) -> Html {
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
    other: About,
}

/// The differences between the open plan and the other one.
#[component]
fn Differences(props: &DifferencesProps) -> Html {
    let plans = (use_context::<About>(), props.other.clone());
    // The compared plans, and their differences unless the worker has failed.
    let found = use_state(|| None::<((Option<About>, About), Option<Shared<Answer>>)>);
    let setter = found.setter();
    use_effect_with(plans.clone(), move |plans| {
        let job = plans.0.as_ref().map(|about| {
            let request = Compare(Box::new(Plan::clone(&plans.1.0)));
            let plans = plans.clone();
            worker::ask_alone(request, Some(&about.0), move |heard| {
                if let Heard::Answer(text) = heard {
                    let answer = text.map(|text| Shared::new(Answer::from(text)));
                    setter.set(Some((plans.clone(), answer)));
                }
            })
        });
        move || drop(job)
    });
    match found.as_ref().filter(|(compared, _)| *compared == plans) {
        None => html! { <p class="state soft" role="status">{ "Calculating…" }</p> },
        Some((_, None)) => html! { <p class="error" role="alert">{ FAILURE }</p> },
        Some((_, Some(answer))) => html! {
            <Card title={answer.headline.clone()} class="compare-result"
                subtitle={format!("The other plan is “{}”.", title(&props.other.0))}>
                { pieces(&answer.pieces) }
            </Card>
        },
    }
}
