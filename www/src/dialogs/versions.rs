//! The dialog that lists the plans, fleets and versions saved in this browser.

use headroom::base::words::{capitalised, counted};
use headroom::model::Plan;
use yew::prelude::*;

use super::unsaved::save_backup;
use crate::ask::texts::ToDocument;
use crate::browser::storage::{self, format_time, library, now};
use crate::browser::{address, files, worker};
use crate::kit::dialog::close;
use crate::kit::{Dialog, Shared};
use crate::library::{Item, Listed};
use crate::state::Action;
use crate::state::place::Id;
use crate::versions::MAX_CHANGED;

fn list() -> Vec<Listed> {
    library(|library| library.list())
}

/// The saved items that pass a filter. They are read after the first render.
#[hook]
pub fn use_listed<F>(filter: F) -> UseStateHandle<Vec<Listed>>
where
    F: Fn(&Listed) -> bool + 'static,
{
    let versions = use_state(Vec::new);
    {
        let versions = versions.setter();
        use_effect_with((), move |()| {
            versions.set(list().into_iter().filter(filter).collect())
        });
    }
    versions
}

/// The context of the dialog.
#[derive(Properties, PartialEq)]
pub struct VersionsProps {
    /// The open plan with its ID.
    pub open: Option<(Id, Shared<Plan>)>,
    pub dispatch: Callback<Action>,
    pub on_close: Callback<()>,
}

/// The list of plans.
#[component]
pub fn Versions(props: &VersionsProps) -> Html {
    let versions = use_listed(|_| true);
    let status = use_state(|| "");
    let is_confirming_all = use_state(|| false);
    let keep = |(id, plan): (Id, Shared<Plan>)| {
        let (versions, status) = (versions.setter(), status.setter());
        Callback::from(move |_: MouseEvent| {
            let (id, versions, status) = (id.clone(), versions.clone(), status.clone());
            worker::ask(ToDocument::Compact, Some(&plan.0), move |document| {
                let is_kept = document.is_some_and(|text| {
                    library(|library| library.save_version(&id, &text, now())).is_ok()
                });
                status.set(if is_kept {
                    "Version saved."
                } else {
                    "The browser could not save the version."
                });
                versions.set(list());
            });
        })
    };
    let save_all = {
        let status = status.setter();
        Callback::from(move |_: MouseEvent| {
            let is_saved = save_backup("all-plans.headroom.json", list());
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
                "It could not be deleted."
            });
            versions.set(list());
        })
    };
    let row = |version: &&Listed| {
        let key = match &version.item {
            Item::Plan(id) | Item::Fleet(id) => id.to_string(),
            Item::Version(key) => key.clone(),
        };
        html! {
            <VersionRow {key} version={(*version).clone()} dispatch={props.dispatch.clone()} on_deleted={on_deleted.clone()} />
        }
    };
    let is_open = |one: &&Listed| props.open.as_ref().is_some_and(|(id, _)| *id == one.id);
    let (mut open, others): (Vec<&Listed>, Vec<&Listed>) = versions.iter().partition(is_open);
    open.retain(|one| matches!(one.item, Item::Version(_)));
    html! {
        <Dialog title="Plans in this browser" class="versions" on_close={props.on_close.clone()}>
            <p class="soft">
                { format!("Plans, fleets and the versions that you save stay here until you delete \
                        them. The latest {MAX_CHANGED} automatic versions are also kept.") }
            </p>
            <table>
                if let Some((id, plan)) = &props.open {
                    <tbody>
                        <tr>
                            <th scope="row">{ if plan.name.trim().is_empty() { "Untitled plan" } else { &plan.name } }</th>
                            <td><span class="pill info">{ "Open now" }</span></td>
                            <td><button type="button" onclick={keep((id.clone(), plan.clone()))}>{ "Save this version" }</button></td>
                        </tr>
                    </tbody>
                }
                { earlier(&open, row) }
                { for by_plan(&others).iter().map(|plan| html! {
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

/// Groups each plan with its versions. Versions without an ID are grouped by name.
fn by_plan<'a>(versions: &[&'a Listed]) -> Vec<Vec<&'a Listed>> {
    let mut plans: Vec<Vec<&Listed>> = Vec::new();
    for version in versions {
        match plans.iter_mut().find(|plan| {
            plan[0].id == version.id && (!version.id.is_empty() || plan[0].name == version.name)
        }) {
            Some(plan) => plan.push(version),
            None => plans.push(vec![version]),
        }
    }
    plans
}

/// The versions of a plan, folded.
fn earlier(versions: &[&Listed], row: impl Fn(&&Listed) -> Html) -> Html {
    if versions.is_empty() {
        return Html::default();
    }
    let summary = counted(versions.len() as u64, "earlier version", "earlier versions");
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

/// Deletes an item, and uses the space for what could not be saved. Returns whether it is gone.
fn delete(item: &Item, dispatch: &Callback<Action>) -> bool {
    let is_deleted = library(|library| library.delete(item));
    if let (Item::Plan(id) | Item::Fleet(id), true) = (item, is_deleted) {
        dispatch.emit(Action::Deleted(id.clone()));
    }
    if storage::flush().is_ok() {
        dispatch.emit(Action::Saved);
    }
    is_deleted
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
        item,
        description: reason,
        name,
        text,
        ..
    } = &props.version;
    let time = if props.version.is_unsaved {
        "Not saved".to_owned()
    } else {
        format_time(props.version.time)
    };
    let is_confirming = use_state(|| false);
    let what = match time.as_str() {
        "" => (*reason).to_owned(),
        time => format!("{time}: {reason}"),
    };
    let label = |verb: &str| format!("{verb}: {name}, {what}");
    let open = {
        let dispatch = props.dispatch.clone();
        let (item, text, about) = (item.clone(), text.clone(), format!("a copy of “{name}”"));
        Callback::from(move |_: MouseEvent| {
            close();
            match &item {
                Item::Plan(id) => address::enter(&format!("id={id}&/overview")),
                Item::Fleet(id) => address::enter(&format!("fleet={id}&/clusters")),
                Item::Version(_) => dispatch.emit(Action::open_text(&text, &about)),
            }
        })
    };
    let save = {
        let (text, file) = (text.clone(), files::file_name(name));
        Callback::from(move |_: MouseEvent| {
            files::save(&file, "application/json", &text);
        })
    };
    let delete = {
        let (item, dispatch) = (item.clone(), props.dispatch.clone());
        let words = if *is_confirming {
            "Delete permanently"
        } else {
            "Delete"
        };
        let class = is_confirming.then_some("error");
        let (is_confirming, on_deleted) = (is_confirming.clone(), props.on_deleted.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            if *is_confirming {
                on_deleted.emit(delete(&item, &dispatch));
            } else {
                is_confirming.set(true);
            }
        });
        html! { <button type="button" {class} {onclick} aria-label={label(words)}>{ words }</button> }
    };
    html! {
        <tr>
            <th scope="row">{ name }</th>
            <td>{ capitalised(reason) }<small>{ time }</small></td>
            <td>
                <button type="button" onclick={open} aria-label={label("Open")}>{ "Open" }</button>{ " " }
                <button type="button" onclick={save} aria-label={label("Save")}>{ "Save" }</button>{ " " }
                { delete }
            </td>
        </tr>
    }
}
