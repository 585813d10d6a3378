//! The dialog that lists the plans, fleets and versions saved in this browser.
//!
//! A *version* is a snapshot of a plan, has that plan's ID, and opens as a copy. A *fleet* is a set
//! of imported clusters. All three kinds are a `LibraryEntry`, and `VersionRow` renders any of
//! them. Deleting takes two clicks, of which the first only changes the button.

use headroom::base::words::{capitalized, counted};
use headroom::model::Plan;
use yew::prelude::*;

use super::unsaved::save_backup;
use crate::browser::storage::{self, format_time, now, with_library};
use crate::browser::{address, files, worker};
use crate::kit::Dialog;
use crate::kit::dialog::close;
use crate::library::{LibraryEntry, SavedItem};
use crate::requests::plan_io::ToDocument;
use crate::shared::Shared;
use crate::state::Action;
use crate::state::place::Id;
use crate::versions::MAX_CHANGED;

fn saved_entries() -> Vec<LibraryEntry> {
    with_library(|library| library.list())
}

/// The saved items that pass a filter. They are read after the first render.
#[hook]
pub fn use_saved_entries<F>(filter: F) -> UseStateHandle<Vec<LibraryEntry>>
where
    F: Fn(&LibraryEntry) -> bool + 'static,
{
    let versions = use_state(Vec::new);
    {
        let versions = versions.setter();
        use_effect_with((), move |()| {
            versions.set(saved_entries().into_iter().filter(filter).collect())
        });
    }
    versions
}

/// Properties of [`Versions`].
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
    let versions = use_saved_entries(|_| true);
    let status = use_state(|| "");
    let is_confirming_all = use_state(|| false);
    let save_version = |(id, plan): (Id, Shared<Plan>)| {
        let (versions, status) = (versions.setter(), status.setter());
        Callback::from(move |_: MouseEvent| {
            let (id, versions, status) = (id.clone(), versions.clone(), status.clone());
            worker::send(ToDocument, Some(&plan.0), move |document| {
                let is_saved = document.is_some_and(|text| {
                    with_library(|library| library.save_version(&id, &text, now())).is_ok()
                });
                status.set(if is_saved {
                    "Version saved."
                } else {
                    "The browser could not save the version."
                });
                versions.set(saved_entries());
            });
        })
    };
    let save_all = {
        let status = status.setter();
        Callback::from(move |_: MouseEvent| {
            let is_saved = save_backup("all-plans.headroom.json", saved_entries());
            status.set(if is_saved {
                "Saved. Open the file in any browser to restore the plans."
            } else {
                "The browser could not save the file."
            });
        })
    };
    let delete_all = {
        let (is_confirming, dispatch, status) =
            (is_confirming_all.clone(), props.dispatch.clone(), status.setter());
        Callback::from(move |_: MouseEvent| {
            if !*is_confirming {
                return is_confirming.set(true);
            }
            if storage::discard_all() {
                close();
                dispatch.emit(Action::Reset);
            } else {
                status.set("Some plans could not be deleted.");
            }
        })
    };
    let on_deleted = {
        let (versions, status) = (versions.setter(), status.setter());
        Callback::from(move |is_deleted| {
            status.set(if is_deleted { "Deleted." } else { "It could not be deleted." });
            versions.set(saved_entries());
        })
    };
    let row = |version: &&LibraryEntry| {
        let key = match &version.item {
            SavedItem::Plan(id) | SavedItem::Fleet(id) => id.to_string(),
            SavedItem::Version(key) => key.clone(),
        };
        html! {
            <VersionRow {key} version={(*version).clone()} dispatch={props.dispatch.clone()} on_deleted={on_deleted.clone()} />
        }
    };
    let is_open =
        |entry: &&LibraryEntry| props.open.as_ref().is_some_and(|(id, _)| *id == entry.id);
    let (mut open_versions, others): (Vec<&LibraryEntry>, Vec<&LibraryEntry>) =
        versions.iter().partition(is_open);
    // The open plan itself has the "Open now" row.
    open_versions.retain(|entry| matches!(entry.item, SavedItem::Version(_)));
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
                            <td><button type="button" onclick={save_version((id.clone(), plan.clone()))}>{ "Save this version" }</button></td>
                        </tr>
                    </tbody>
                }
                { earlier_versions(&open_versions, row) }
                { for group_by_plan(&others).iter().map(|plan| html! {
                    <>
                        <tbody>{ for plan.first().map(row) }</tbody>
                        { earlier_versions(&plan[1..], row) }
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
/// No group is empty, and the entries keep their order.
fn group_by_plan<'a>(versions: &[&'a LibraryEntry]) -> Vec<Vec<&'a LibraryEntry>> {
    let mut plans: Vec<Vec<&LibraryEntry>> = Vec::new();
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

/// Renders the earlier versions of a plan in a collapsed row.
fn earlier_versions(versions: &[&LibraryEntry], row: impl Fn(&&LibraryEntry) -> Html) -> Html {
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

/// Deletes an item, then retries failed saves in the freed space. Returns whether the item was
/// deleted.
fn delete(item: &SavedItem, dispatch: &Callback<Action>) -> bool {
    let is_deleted = with_library(|library| library.delete(item));
    if let (SavedItem::Plan(id) | SavedItem::Fleet(id), true) = (item, is_deleted) {
        dispatch.emit(Action::Deleted(id.clone()));
    }
    if storage::flush().is_ok() {
        dispatch.emit(Action::Saved);
    }
    is_deleted
}

/// A stored plan, fleet or version.
#[derive(Properties, PartialEq)]
struct VersionRowProps {
    version: LibraryEntry,
    dispatch: Callback<Action>,
    /// Called after a deletion, with whether it succeeded.
    on_deleted: Callback<bool>,
}

/// A table row for a stored item, with Open, Save and Delete buttons.
#[component]
fn VersionRow(props: &VersionRowProps) -> Html {
    let LibraryEntry { item, description: reason, name, text, .. } = &props.version;
    let time = if props.version.is_unsaved {
        "Not saved".to_owned()
    } else {
        format_time(props.version.time)
    };
    let is_confirming = use_state(|| false);
    let summary = match time.as_str() {
        "" => (*reason).to_owned(),
        time => format!("{time}: {reason}"),
    };
    let label = |verb: &str| format!("{verb}: {name}, {summary}");
    let open = {
        let dispatch = props.dispatch.clone();
        let (item, text, source_name) = (item.clone(), text.clone(), format!("a copy of “{name}”"));
        Callback::from(move |_: MouseEvent| {
            close();
            match item.fragment() {
                Some(fragment) => address::navigate(&fragment),
                None => dispatch.emit(Action::open_text(&text, &source_name)),
            }
        })
    };
    let save = {
        let (text, file) = (text.clone(), files::file_name(name));
        Callback::from(move |_: MouseEvent| {
            files::save(&file, "application/json", &text);
        })
    };
    let delete_button = {
        let (item, dispatch) = (item.clone(), props.dispatch.clone());
        let button_text = if *is_confirming { "Delete permanently" } else { "Delete" };
        let class = is_confirming.then_some("error");
        let (is_confirming, on_deleted) = (is_confirming.clone(), props.on_deleted.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            if *is_confirming {
                on_deleted.emit(delete(&item, &dispatch));
            } else {
                is_confirming.set(true);
            }
        });
        html! { <button type="button" {class} {onclick} aria-label={label(button_text)}>{ button_text }</button> }
    };
    html! {
        <tr>
            <th scope="row">{ name }</th>
            <td>{ capitalized(reason) }<small>{ time }</small></td>
            <td>
                <button type="button" onclick={open} aria-label={label("Open")}>{ "Open" }</button>{ " " }
                <button type="button" onclick={save} aria-label={label("Save")}>{ "Save" }</button>{ " " }
                { delete_button }
            </td>
        </tr>
    }
}
