//! The dialog that lists the plans and versions saved in this browser.

use headroom::base::words::capitalised;
use headroom::format::plans;
use yew::prelude::*;

use super::AboutPlan;
use crate::ask::texts::ToDocument;
use crate::browser::storage::{self, Listed};
use crate::browser::{files, worker};
use crate::kit::Dialog;
use crate::kit::dialog::close;
use crate::state::Action;
use crate::versions::MAX_CHANGED;

/// The stored plans other than the open one. They are read after the first render.
#[hook]
pub fn use_listed() -> UseStateHandle<Vec<Listed>> {
    let versions = use_state(Vec::new);
    {
        let versions = versions.setter();
        use_effect_with((), move |()| versions.set(storage::listed()));
    }
    versions
}

/// The list of plans.
#[component]
pub fn Versions(props: &AboutPlan) -> Html {
    let versions = use_listed();
    let status = use_state(|| "");
    let is_confirming_all = use_state(|| false);
    let keep = {
        let (plan, versions, status) = (props.plan.clone(), versions.setter(), status.setter());
        Callback::from(move |_: MouseEvent| {
            let (versions, status) = (versions.clone(), status.clone());
            worker::ask(ToDocument::Compact, Some(&plan), move |document| {
                let is_kept = document.is_some_and(|text| storage::shelve(&text).is_ok());
                status.set(if is_kept {
                    "Version saved."
                } else {
                    "The browser could not save the version."
                });
                versions.set(storage::listed());
            });
        })
    };
    let save_all = {
        let status = status.setter();
        Callback::from(move |_: MouseEvent| {
            let file = plans::encode(plans::Kind::Stored, storage::all());
            let is_saved = files::save("all-plans.headroom.json", "application/json", &file);
            status.set(if is_saved {
                "Saved. Open the file in any browser to restore the plans."
            } else {
                "The browser could not save the file."
            });
        })
    };
    let delete_all = {
        let (is_confirming, dispatch, status) = (
            is_confirming_all.clone(),
            props.dispatch.clone(),
            status.setter(),
        );
        Callback::from(move |_: MouseEvent| {
            if !*is_confirming {
                return is_confirming.set(true);
            }
            if storage::discard_all() {
                close();
                dispatch.emit(Action::Forget);
            } else {
                status.set("Some plans could not be deleted.");
            }
        })
    };
    let on_deleted = {
        let (versions, status) = (versions.setter(), status.setter());
        Callback::from(move |is_deleted| {
            status.set(if is_deleted {
                "Deleted."
            } else {
                "The version could not be deleted."
            });
            versions.set(storage::listed());
        })
    };
    let row = |version: &&Listed| {
        let key = version.key.clone().unwrap_or_default();
        html! {
            <VersionRow {key} version={(*version).clone()} dispatch={props.dispatch.clone()} on_deleted={on_deleted.clone()} />
        }
    };
    let present = props.plan.name.trim();
    let (open, others): (Vec<&Listed>, Vec<&Listed>) =
        versions.iter().partition(|version| version.name == present);
    html! {
        <Dialog title="Plans in this browser" class="versions" on_close={props.on_close.clone()}>
            <p class="soft">
                { format!("A replaced plan stays here until you delete it, as does a version that \
                        you saved. Of the versions from before an edit, the latest {MAX_CHANGED} \
                        are kept.") }
            </p>
            <table>
                <tbody>
                    <tr>
                        <th scope="row">{ if present.is_empty() { "Untitled plan" } else { present } }</th>
                        <td><span class="pill info">{ "Open now" }</span></td>
                        <td><button type="button" onclick={keep}>{ "Save this version" }</button></td>
                    </tr>
                </tbody>
                { earlier(&open, row) }
                { for by_name(&others).iter().map(|plan| html! {
                    <>
                        <tbody>{ for plan.first().map(row) }</tbody>
                        { earlier(&plan[1..], row) }
                    </>
                }) }
            </table>
            <form method="dialog" class="dialog-buttons">
                <button type="button" onclick={save_all}>{ "Save all plans as one file" }</button>
                <button type="button" class={is_confirming_all.then_some("error")} onclick={delete_all}>
                    { if *is_confirming_all { "Delete all permanently, including the open plan" } else { "Delete all plans…" } }
                </button>
                <button class="end">{ "Close" }</button><output>{ *status }</output>
            </form>
        </Dialog>
    }
}

/// Groups the versions by name, with the most recent group first.
fn by_name<'a>(versions: &[&'a Listed]) -> Vec<Vec<&'a Listed>> {
    let mut plans: Vec<Vec<&Listed>> = Vec::new();
    for version in versions {
        match plans.iter_mut().find(|plan| plan[0].name == version.name) {
            Some(plan) => plan.push(version),
            None => plans.push(vec![version]),
        }
    }
    plans
}

/// Older entries with the same name, folded. They may be different plans.
fn earlier(versions: &[&Listed], row: impl Fn(&&Listed) -> Html) -> Html {
    if versions.is_empty() {
        return Html::default();
    }
    let summary = format!("{} more with this name", versions.len());
    html! {
        <tbody class="earlier">
            <tr>
                <td colspan="3">
                    <details>
                        <summary>{ summary }</summary>
                        <table><tbody>{ for versions.iter().map(row) }</tbody></table>
                    </details>
                </td>
            </tr>
        </tbody>
    }
}

/// A stored plan.
#[derive(Properties, PartialEq)]
struct VersionRowProps {
    version: Listed,
    dispatch: Callback<Action>,
    /// Called after a deletion, with whether it succeeded.
    on_deleted: Callback<bool>,
}

/// A stored plan and what can be done with it.
#[component]
fn VersionRow(props: &VersionRowProps) -> Html {
    let Listed {
        key,
        time,
        reason,
        name,
        text,
    } = &props.version;
    let is_confirming = use_state(|| false);
    let what = match time.as_str() {
        "" => (*reason).to_owned(),
        time => format!("{time}: {reason}"),
    };
    let label = |verb: &str| format!("{verb}: {name}, {what}");
    let open = {
        let dispatch = props.dispatch.clone();
        let (text, about) = (text.clone(), format!("“{name}”"));
        Callback::from(move |_: MouseEvent| {
            close();
            dispatch.emit(Action::open_text(&text, &about));
        })
    };
    let save = {
        let (text, file) = (text.clone(), files::file_name(name));
        Callback::from(move |_: MouseEvent| {
            files::save(&file, "application/json", &text);
        })
    };
    let delete = key.clone().map(|key| {
        let words = if *is_confirming {
            "Delete permanently"
        } else {
            "Delete"
        };
        let class = is_confirming.then_some("error");
        let (is_confirming, on_deleted) = (is_confirming.clone(), props.on_deleted.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            if *is_confirming {
                on_deleted.emit(storage::discard(&key));
            } else {
                is_confirming.set(true);
            }
        });
        html! { <button type="button" {class} {onclick} aria-label={label(words)}>{ words }</button> }
    });
    html! {
        <tr>
            <th scope="row">{ name }</th>
            <td>{ capitalised(reason) }<small>{ time }</small></td>
            <td>
                <button type="button" onclick={open} aria-label={label("Open")}>{ "Open" }</button>{ " " }
                <button type="button" onclick={save} aria-label={label("Save")}>{ "Save" }</button>{ " " }
                { for delete }
            </td>
        </tr>
    }
}
