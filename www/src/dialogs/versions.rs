//! The dialog that lists the plans, fleets and versions saved in this browser.
//!
//! A *version* is a snapshot of a plan, and has that plan's ID. A *fleet* is a set of imported
//! clusters. All three kinds are a `LibraryEntry`.

mod backup;
mod confirmation;
pub mod copy;
mod row;

use headroom_document::document::encode_compact;
use headroom_model::base::words::counted;
use headroom_model::model::Plan;
use yew::prelude::*;

use super::unsaved::allow_storage;
use crate::browser::storage::{self, with_library};
use crate::kit::dialog::close;
use crate::kit::{Dialog, sends, use_storage_changes};
use crate::library::{LibraryEntry, SavedItem, contents, display_name};
use crate::shared::Shared;
use crate::state::place::{Id, Place, is_part_of, split_cluster_id};
use crate::state::{Action, Origin};
use crate::versions::MAX_CHANGED;
pub use backup::restore_backup;
use confirmation::Confirmation;
use row::{Role, Row};

const CLOSE_ID: &str = "close-plans";

/// The plan that is open behind the dialog.
#[derive(Clone, PartialEq)]
pub struct OpenPlan {
    pub id: Id,
    pub origin: Origin,
    pub plan: Shared<Plan>,
    /// The plan with its proposed change, if it has one.
    pub proposed: Option<Shared<Plan>>,
}

impl OpenPlan {
    /// Its entry, for when the library does not list it by itself.
    fn entry(&self) -> LibraryEntry {
        LibraryEntry {
            item: SavedItem::Plan(self.id.clone()),
            id: self.id.clone(),
            name: display_name(&self.plan).to_owned(),
            contents: Some(contents(&self.plan)),
            time: 0,
            is_unsaved: self.origin != Origin::Own,
            text: encode_compact(&self.plan),
        }
    }
}

/// Properties of [`Versions`].
#[derive(Properties, PartialEq)]
pub struct VersionsProps {
    pub open: Option<OpenPlan>,
    /// What the next visit opens.
    pub place: Place,
    pub dispatch: Callback<Action>,
    pub on_close: Callback<()>,
}

/// The content of the library.
#[derive(Default)]
struct Saved {
    /// The plans and fleets, starting with the open plan.
    plans: Vec<LibraryEntry>,
    versions: Vec<LibraryEntry>,
    needs_permission: bool,
    may_be_evicted: bool,
}

impl Saved {
    fn read(open: Option<&OpenPlan>) -> Saved {
        let (mut plans, versions) =
            with_library(|library| (library.list(), library.list_versions()));
        if let Some(open) = open {
            let listed = plans.iter().position(|entry| entry.id == open.id);
            let entry = listed.map_or_else(|| open.entry(), |index| plans.remove(index));
            plans.insert(0, entry);
        }
        let (needs_permission, may_be_evicted) =
            (storage::needs_permission(), storage::may_be_evicted());
        Saved { plans, versions, needs_permission, may_be_evicted }
    }

    /// The row under which a version is listed. `None` if its plan is gone.
    fn owner(&self, version: &LibraryEntry) -> Option<&LibraryEntry> {
        self.plans.iter().find(|plan| is_part_of(&version.id, &plan.id))
    }
}

/// The list of plans.
#[component]
pub fn Versions(props: &VersionsProps) -> Html {
    let saved = use_state(Saved::default);
    // The result of the last command, and the number of commands.
    let status = use_state(|| ("", 0));
    let is_confirming_all = use_state(|| false);
    let changes = use_storage_changes();
    {
        // The prerendered page has no access to browser storage.
        let saved = saved.setter();
        use_effect_with((props.open.clone(), status.1, changes), move |(open, ..)| {
            saved.set(Saved::read(open.as_ref()));
        });
    }
    let on_done = {
        let status = status.clone();
        Callback::from(move |text| status.set((text, status.1 + 1)))
    };
    let save_all = {
        let (open, on_done) = (props.open.clone(), on_done.clone());
        move |_: MouseEvent| backup::save_all(open.clone(), on_done.clone())
    };
    let allow = {
        let (place, dispatch) = (props.place.clone(), props.dispatch.clone());
        on_done.reform(move |_: MouseEvent| {
            allow_storage(&place, &dispatch);
            ""
        })
    };
    let set_confirming_all = {
        let is_confirming = is_confirming_all.setter();
        Callback::from(move |value| is_confirming.set(value))
    };
    let delete_all = {
        let (dispatch, on_done) = (props.dispatch.clone(), on_done.clone());
        Callback::from(move |()| {
            if storage::discard_all() {
                close();
                dispatch.emit(Action::Reset);
            } else {
                on_done.emit("Some plans could not be deleted.");
            }
        })
    };
    let row = |entry: &LibraryEntry, role: Role| {
        let key = match &entry.item {
            SavedItem::Plan(id) | SavedItem::Fleet(id) => id.to_string(),
            SavedItem::Version(version) => version.key.clone(),
        };
        html! { <Row {key} entry={entry.clone()} {role} dispatch={&props.dispatch} on_done={&on_done} /> }
    };
    let group = |plan: &LibraryEntry| {
        let role = match props.open.as_ref().filter(|open| open.id == plan.id) {
            Some(open) if open.origin != Origin::Own => Role::Unsaved(open.origin),
            Some(open) => {
                let in_fleet = |(fleet, _)| saved.plans.iter().any(|entry| &*entry.id == fleet);
                Role::Open {
                    plan: open.plan.clone(),
                    is_cluster: split_cluster_id(&open.id).is_some_and(in_fleet),
                }
            }
            None => Role::Saved,
        };
        // A version cannot be compared with a damaged plan.
        let version_role = if plan.contents.is_some() { Role::Saved } else { Role::Copy };
        let is_own =
            |version: &&LibraryEntry| saved.owner(version).is_some_and(|owner| owner.id == plan.id);
        let versions = saved.versions.iter().filter(is_own);
        html! {
            <li key={&*plan.id}>
                { row(plan, role) }
                { earlier_versions(versions.map(|version| row(version, version_role.clone())).collect()) }
            </li>
        }
    };
    let orphans = saved.versions.iter().filter(|version| saved.owner(version).is_none());
    html! {
        <Dialog title="Plans in this browser" class="versions" on_close={props.on_close.clone()}>
            <p class="soft">
                { format!("Plans, fleets and the versions that you save stay here until you delete \
                        them. The latest {MAX_CHANGED} automatic versions are also kept.") }
            </p>
            if saved.needs_permission {
                <p class="tight">{ super::unsaved::RISK }{ " " }<button type="button" onclick={allow}>{ "Save in this browser" }</button></p>
            } else if saved.may_be_evicted {
                <p class="tight">{ "This browser may delete them by itself, as Safari does after a week without a visit. Save all plans as one file." }</p>
            }
            <ul class="saved-list">
                <>{ for saved.plans.iter().map(group) }</>
                <>{ for orphans.map(|version| html! { <li>{ row(version, Role::Copy) }</li> }) }</>
            </ul>
            <form method="dialog" class="dialog-buttons">
                <button type="button" onclick={save_all}>{ "Save all plans as one file" }</button>
                <button type="button" aria-expanded={is_confirming_all.to_string()} onclick={sends(&set_confirming_all, true)}>{ "Delete all plans…" }</button>
                <button id={CLOSE_ID} class="end">{ "Close" }</button>
                if *is_confirming_all {
                    <Confirmation question="Delete all plans, fleets and versions, including the open plan?" label="Delete all permanently"
                        on_confirm={delete_all} on_cancel={sends(&set_confirming_all, false)} />
                }
                <output>{ status.0 }</output>
            </form>
        </Dialog>
    }
}

/// Renders the rows of a plan's versions in a fold.
fn earlier_versions(rows: Vec<Html>) -> Html {
    html! {
        if !rows.is_empty() {
            <details class="earlier">
                <summary>{ counted(rows.len() as u64, "earlier version", "earlier versions") }</summary>
                <div>{ for rows }</div>
            </details>
        }
    }
}
