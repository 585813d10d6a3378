//! The migration calculator. Its inputs live in the address, and never touch the plan.

use std::rc::Rc;

use headroom::PlatformId;
use headroom::base::words::list;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::form::Form;
use super::{Page, results};
use crate::ask::migration::EstimateVm;
use crate::browser::{address, clipboard};
use crate::kit::how::About;
use crate::kit::{Card, How, Icon, empty_state, note, use_request};
use crate::report::migration::calculator::Calculation;
use crate::report::migration::inputs::{Errors, Texts};
use crate::state::{Action, Look};

/// The platform without an open cluster. It has all three methods.
const DEFAULT_PLATFORM: PlatformId = PlatformId::HyperV2022;

/// The calculator, with the inputs of the address.
pub fn calculator(page: Page<'_>) -> Html {
    let model = page.model;
    let platform = if model.has_cluster() {
        model.plan().platform
    } else {
        DEFAULT_PLATFORM
    };
    let (view, text) = if model.has_cluster() {
        ("maintenance", "Check the patch window")
    } else {
        ("new", "Enter your cluster to check its patch window")
    };
    html! {
        <>
            <Calculator look={model.look.clone()} {platform} dispatch={page.dispatch.clone()} />
            <p class="soft no-print">{ "Does patching every host fit your maintenance window? " }{ page.link(view, html! { text }) }</p>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct CalculatorProps {
    look: Look,
    /// The platform if the address names none.
    platform: PlatformId,
    dispatch: Callback<Action>,
}

#[component]
fn Calculator(props: &CalculatorProps) -> Html {
    let texts = Texts::from_params(&props.look.params, props.platform);
    let response = use_request(EstimateVm(texts.clone()));
    let on_change = {
        let look = props.look.clone();
        props.dispatch.reform(move |texts: Texts| {
            Action::Look(Look {
                params: texts.params(),
                ..look.clone()
            })
        })
    };
    {
        // The address bar is complete even before the first edit.
        let (on_change, texts) = (on_change.clone(), texts.clone());
        let is_incomplete = !response.is_working && texts.params() != props.look.params;
        use_effect_with(is_incomplete, move |is_incomplete| {
            if *is_incomplete {
                on_change.emit(texts);
            }
        });
    }
    let (assumptions, errors, result) = match response.value.as_deref() {
        Some(Ok(found)) => (found.assumptions.clone(), Errors::new(), result(found)),
        Some(Err(errors)) => (Vec::new(), errors.clone(), invalid(errors)),
        None => (Vec::new(), Errors::new(), Html::default()),
    };
    let params = texts
        .params()
        .into_iter()
        .map(|(name, value)| format!("&{name}={value}"));
    let fragment = format!("#/{}{}", props.look.view, params.collect::<String>());
    html! {
        <div class="calc migration-calc">
            <Form {texts} {assumptions} {errors} {on_change}>
                <CopyLink {fragment} />
            </Form>
            <div class="migration-result" aria-busy={response.is_working.to_string()}>
                { result }
                { results::progress(&response) }
            </div>
        </div>
    }
}

fn result(found: &Calculation) -> Html {
    let how = html! {
        <ContextProvider<About> context={About(Rc::new(found.plan.clone()))}>
            <How of="Migration times" asked="vm 0" />
        </ContextProvider<About>>
    };
    html! {
        <>
            <p class="migration-subject">{ &found.subject }</p>
            { results::cards(&found.cards, Some("Best")) }
            <Card title="Would a faster link help?" class="time-chart-card" actions={results::legend()}>
                { results::chart(&found.chart, "Method and link") }
                { note(html! { <b aria-live="polite">{ &found.takeaway }</b> }, how) }
                if !found.remedies.is_empty() {
                    <details>
                        <summary>{ "Other ways to make it converge" }</summary>
                        <ul class="migration-notes">{ for found.remedies.iter().map(|text| html! { <li>{ text }</li> }) }</ul>
                    </details>
                }
            </Card>
            if !found.evidence.is_empty() {
                <Card title="How reliable is this estimate?" class="migration-evidence">
                    <ul class="migration-notes">{ for found.evidence.iter().map(|text| html! { <li>{ text }</li> }) }</ul>
                </Card>
            }
        </>
    }
}

fn invalid(errors: &Errors) -> Html {
    let labels = errors
        .iter()
        .map(|(input, _)| format!("“{}”", input.words().1));
    let text = format!("Correct {} to see the times.", list(labels, errors.len()));
    empty_state(Icon::Migrate, "No estimate yet", &text, Html::default())
}

#[derive(Properties, PartialEq)]
struct CopyLinkProps {
    /// The address from its `#`. It contains no plan.
    fragment: String,
}

/// Copies the calculator's address, or shows it if the browser has no clipboard.
#[component]
fn CopyLink(props: &CopyLinkProps) -> Html {
    let attempt = use_state(|| None::<(String, bool)>);
    let onclick = {
        let (attempt, fragment) = (attempt.setter(), props.fragment.clone());
        Callback::from(move |_: MouseEvent| {
            let (attempt, link) = (attempt.clone(), address::page() + &fragment);
            spawn_local(async move {
                let is_copied = clipboard::copy(&link).await;
                attempt.set(Some((link, is_copied)));
            });
        })
    };
    let current = (*attempt)
        .as_ref()
        .filter(|(link, _)| link.ends_with(&props.fragment));
    let message = match current {
        Some((_, true)) => "Link copied.",
        Some((_, false)) => "Select and copy this link:",
        None => "",
    };
    html! {
        <div class="inline no-print">
            <button type="button" {onclick}>{ Icon::Link.html() }{ "Copy link" }</button>
            <span class="caption" role="status">{ message }</span>
            if let Some((link, false)) = current {
                <input type="text" readonly={true} aria-label="Link to this estimate" value={link.clone()} />
            }
        </div>
    }
}
