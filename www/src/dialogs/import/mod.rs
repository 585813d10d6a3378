//! Imports files or pasted text. A separate worker reads them.
//!
//! Plans, links and exports with several clusters open immediately. Other tables change the plan
//! only after the user confirms a preview.

mod destination;
mod form;
mod progress;

use std::rc::Rc;

use headroom::base::words::counted;
use headroom::format::import::own_part;
use headroom::model::Plan;
use headroom::report::blocks::TextSection;
use js_sys::Array;
use yew::prelude::*;

use super::unsaved::not_saved;
use crate::ask::Plans;
use crate::ask::fleet::{Export, TakeEach};
use crate::ask::inventory::{Choose, CompareSlots, Look, Preview, Seen, Take};
use crate::browser::files::form_text;
use crate::browser::storage;
use crate::browser::worker::{Heard, Worker, ask_alone, prepare_each};
use crate::kit::answer::Piece;
use crate::kit::dialog::close;
use crate::kit::{Dialog, Shared};
use crate::library::Item;
use crate::state::open::{Arrived, Refusal};
use crate::state::place::Id;
use crate::state::{self, Action, Clusters, FleetAction, Model, Notice, Offer, example};
pub use form::finding;
use progress::Working;

/// The input of an import.
#[derive(Properties, Clone)]
pub struct ImportProps {
    /// The files and texts.
    pub texts: Array,
    /// Their name in messages.
    pub what: String,
    /// The open plan, which may change while the files are read.
    pub plan: Rc<Plan>,
    pub revision: Option<Revision>,
    /// The source of the open fleet.
    pub fleet: Option<Rc<str>>,
    pub dispatch: Callback<Action>,
}

impl PartialEq for ImportProps {
    fn eq(&self, other: &ImportProps) -> bool {
        self.texts == other.texts
            && Rc::ptr_eq(&self.plan, &other.plan)
            && self.revision == other.revision
    }
}

/// The earlier import of the same files, whose options the user wants to change.
#[derive(Clone, PartialEq)]
pub struct Revision {
    form: Rc<str>,
    fleet: Id,
    has_edits: bool,
}

/// The earlier import, if these files are the source of the fleet.
pub fn revision(model: &Model, texts: &Array) -> Option<Revision> {
    let clusters = model.clusters.as_ref()?;
    let (files, form) = clusters.source.as_ref()?;
    (files == texts).then(|| Revision {
        form: form.clone(),
        fleet: clusters.id.clone(),
        has_edits: !clusters.report.is_empty()
            || clusters.entries.iter().any(|entry| entry.is_edited()),
    })
}

/// The details of a preview. Another worker adds the comparison of HA slots, if there is one.
#[hook]
fn use_details(preview: Option<&Preview>) -> Option<Shared<Vec<Piece>>> {
    let wanted = preview.and_then(|preview| {
        let (outcome, slots) = (preview.details.clone(), preview.slots.clone()?);
        Some(Shared::new(CompareSlots { outcome, slots }))
    });
    let made = use_state(|| None::<(Shared<CompareSlots>, Shared<Vec<Piece>>)>);
    let setter = made.setter();
    use_effect_with(wanted.clone(), move |wanted| {
        let job = wanted.clone().map(|request| {
            ask_alone(CompareSlots::clone(&request), None, move |heard| {
                if let Heard::Answer(Some(outcome)) = heard {
                    setter.set(Some((request.clone(), unfolded(outcome))));
                }
            })
        });
        move || drop(job)
    });
    match &*made {
        Some((request, details)) if Some(request) == wanted.as_ref() => Some(details.clone()),
        _ => preview.map(|preview| unfolded(preview.details.clone())),
    }
}

/// The blocks of a text. The dialog already folds them as a whole.
fn unfolded(text: TextSection) -> Shared<Vec<Piece>> {
    Shared::new(text.blocks.into_iter().map(Piece::from).collect())
}

/// The progress of reading, and then the dialog if one is needed.
#[component]
pub fn Import(props: &ImportProps) -> Html {
    let worker = use_memo((), |()| Worker::start());
    let preview = use_state(|| None::<Rc<Preview>>);
    let details = use_details(preview.as_deref());
    // The share of the running request that is done.
    let part = use_state(|| Some(0.0));
    // The plan that the preview is based on.
    let asked = use_mut_ref(|| props.plan.clone());
    // An answered question stays in place, so these legends are only ever added to.
    let questions = use_mut_ref(Vec::<String>::new);
    let own = use_memo(Shared(props.plan.clone()), |Shared(plan)| {
        own_part(plan, &example::all()).map(Rc::new)
    });
    let own = Option::clone(&own);
    // Clusters that wait for the choice between adding and replacing.
    let waiting = use_state(|| None::<Clusters>);
    let hear = {
        let wait = waiting.setter();
        let (preview, part, props) = (preview.setter(), part.setter(), props.clone());
        let questions = questions.clone();
        move |seen: Option<Seen>| match seen {
            Some(Seen::Reading(done)) => part.set(Some(done)),
            Some(Seen::Preview(new)) => {
                if new.separate_clusters.is_some() {
                    prepare_each::<Plans>();
                }
                form::add_questions(&mut questions.borrow_mut(), &new);
                part.set(None);
                preview.set(Some(Rc::from(new)));
            }
            Some(Seen::Fleet(export)) => open_fleet(export, &props, None, &wait),
            Some(Seen::Clusters(export)) => open_fleet(export, &props, Some(""), &wait),
            Some(Seen::Plans(texts)) => end(&props, [restore(&texts)]),
            Some(Seen::Opened(arrived)) => end(&props, [arrived.into_action(&props.what)]),
            None => end(&props, [Arrived::unanswered().into_action(&props.what)]),
        }
    };
    {
        let (worker, own, props) = (worker.clone(), own.clone(), props.clone());
        let hear = hear.clone();
        use_effect_with((), move |()| {
            let request = Look {
                remembered: storage::columns(),
                has_own: own.is_some(),
                form: props.revision.map(|revision| revision.form.to_string()),
            };
            let hear = move |heard| match heard {
                Heard::Part(seen) => hear(Some(seen)),
                Heard::Answer(seen) => hear(seen),
            };
            worker.follow(request, own.as_ref(), Some(&props.texts), hear);
        });
    }
    // Counts input events, so that a late preview does not overwrite newer input.
    let inputs = use_mut_ref(|| 0_u32);
    let form = use_node_ref();
    let refresh = {
        let (worker, own, form) = (worker.clone(), own.clone(), form.clone());
        let (hear, part) = (hear.clone(), part.setter());
        let (asked, plan, inputs) = (asked.clone(), props.plan.clone(), inputs.clone());
        move || {
            asked.replace(plan.clone());
            part.set(Some(0.0));
            let request = Choose {
                form: form_text(&form),
                has_own: own.is_some(),
            };
            let (hear, part, inputs) = (hear.clone(), part.clone(), inputs.clone());
            let number = *inputs.borrow();
            worker.ask(request, own.as_ref(), move |seen| {
                if *inputs.borrow() == number {
                    hear(seen);
                } else {
                    part.set(None);
                }
            });
        }
    };
    {
        let refresh = refresh.clone();
        let is_outdated = !Rc::ptr_eq(&asked.borrow(), &props.plan);
        use_effect_with((preview.is_some(), is_outdated), move |state| {
            if *state == (true, true) {
                refresh();
            }
        });
    }
    let cancel = {
        let props = props.clone();
        Callback::from(move |()| end(&props, []))
    };
    if let Some((imported, open)) = waiting.as_ref().zip(props.fleet.as_ref()) {
        let props = props.clone();
        let choose = move |choice: Option<FleetAction>| end(&props, choice.map(Action::Fleet));
        return destination::dialog(imported, open, &choose.into());
    }
    let Some((shown, details)) = (*preview).clone().zip(details) else {
        return html! { <Working what="Reading" part={*part} cancel={Some(cancel)} /> };
    };
    let onsubmit = {
        let (form, part, props) = (form.clone(), part.setter(), props.clone());
        let is_each = form::imports_each(&shown);
        move |event: SubmitEvent| {
            event.prevent_default();
            part.set(Some(0.0));
            let (props, form) = (props.clone(), form_text(&form));
            if is_each {
                take_each(&worker, props, form, waiting.setter());
            } else {
                take(&worker, props, form, own.as_ref());
            }
        }
    };
    // The inputs show a new value before the worker has answered.
    let oninput = {
        let (preview, shown) = (preview.setter(), shown.clone());
        move |event: InputEvent| {
            *inputs.borrow_mut() += 1;
            preview.set(Some(Rc::new(form::with_input(&shown, &event))));
        }
    };
    let replaces_edits =
        form::imports_each(&shown) && props.revision.as_ref().is_some_and(|one| one.has_edits);
    html! {
        <Dialog title="Import this inventory?" class="import" on_close={cancel.clone()}>
            <form ref={form} {oninput} onchange={move |_| refresh()} {onsubmit}>
                { form::content(&shown, &props.what, &questions.borrow(), &details) }
                if replaces_edits {
                    <p class="soft">{ "The new import does not have your edits. The edited clusters stay under “Plans in this browser”." }</p>
                }
                <div class="dialog-buttons">
                    <Working what="Working" part={*part} />
                    <button type="button" class="end" onclick={cancel.reform(|_: MouseEvent| ())}>{ "Cancel" }</button>
                    <button class="primary" disabled={!shown.can_import}>{ "Import" }</button>
                </div>
            </form>
        </Dialog>
    }
}

type Reader = Worker<crate::ask::Files>;

/// Imports one plan, and opens its overview.
fn take(worker: &Reader, props: ImportProps, form: String, own: Option<&Rc<Plan>>) {
    let has_own = own.is_some();
    worker.ask(Take { form, has_own }, own, move |taken| {
        let arrived = taken.map_or_else(Arrived::unanswered, |taken| {
            storage::keep_columns(&taken.remembered);
            taken.arrived
        });
        let overview = Action::Look(state::Look::default().with_view("overview"));
        let overview = arrived.outcome.is_ok().then_some(overview);
        end(
            &props,
            [arrived.into_action(&props.what)]
                .into_iter()
                .chain(overview),
        );
    });
}

/// Imports every cluster separately. The open plan is unchanged.
fn take_each(worker: &Reader, props: ImportProps, form: String, wait: Waiting) {
    worker.ask(
        TakeEach { form: form.clone() },
        None,
        move |taken| match taken.unwrap_or_else(|| Err(Refusal::unanswered())) {
            Ok((export, remembered)) => {
                storage::keep_columns(&remembered);
                open_fleet(export, &props, Some(&form), &wait);
            }
            Err(refusal) => end(&props, [Action::Notify(Notice::refused(&refusal))]),
        },
    );
}

type Waiting = UseStateSetter<Option<Clusters>>;

/// Shows the fleet table, after a question if another fleet is open. `form` has the import options,
/// unless the source is a fleet file.
fn open_fleet(export: Export, props: &ImportProps, form: Option<&str>, wait: &Waiting) {
    if export.members.is_empty() {
        let notice = Notice::failure("The file contains no clusters.");
        return end(props, [Action::Notify(notice)]);
    }
    let source = form.map(|form| (props.texts.clone(), form.into()));
    let clusters = Clusters::new(export, &props.what, source);
    if props.fleet.is_some() && props.revision.is_none() {
        return wait.set(Some(clusters));
    }
    // An import of the same files supersedes one that contains none of the user's work.
    let superseded = props.revision.as_ref().filter(|old| !old.has_edits);
    let deleted = superseded.map(|old| {
        storage::library(|library| library.delete(&Item::Fleet(old.fleet.clone())));
        Action::Deleted(old.fleet.clone())
    });
    end(
        props,
        [Action::Fleet(FleetAction::Import(clusters))]
            .into_iter()
            .chain(deleted),
    );
}

/// Ends the import with these actions.
fn end(props: &ImportProps, actions: impl IntoIterator<Item = Action>) {
    close();
    props.dispatch.emit(Action::EndImport);
    for action in actions {
        props.dispatch.emit(action);
    }
}

/// Adds a backup's plans and fleets to those in this browser.
fn restore(texts: &[String]) -> Action {
    let count = storage::library(|library| library.restore(texts, storage::random()));
    let text = match count as u64 {
        0 => "This browser already has every plan in the file.".to_owned(),
        count => format!("Added {} to this browser.", counted(count, "plan", "plans")),
    };
    Action::Notify(match storage::flush() {
        Ok(()) => Notice::note(text).offering(Offer::Versions),
        Err(cause) => not_saved(cause),
    })
}
