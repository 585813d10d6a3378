//! The form that creates a plan from a platform, hosts, a storage type and VM sizes.

use headroom::assess::checks::words::memory_up;
use headroom::model::platform::Platform;
use headroom::model::{PlatformId, PlatformVersion, StorageKind};
use headroom::settings::choices::Choice;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::description::{Description, id};
use super::inputs::{Errors, Input};
use super::{params, vm_rows};
use crate::browser::page::focus_soon;
use crate::browser::storage;
use crate::kit::{Card, Segment, segmented};
use crate::state::{Action, Look, Notice, Offer};

/// The context of the form.
#[derive(Properties, PartialEq)]
pub struct QuickFormProps {
    /// The view, whose parameters are the content of the form.
    pub look: Look,
    pub dispatch: Callback<Action>,
}

/// The content of the form, and the callback that changes it.
#[derive(Clone)]
struct Form {
    content: Description,
    onchange: Callback<Description>,
}

impl std::ops::Deref for Form {
    type Target = Description;

    fn deref(&self) -> &Description {
        &self.content
    }
}

fn edit<T>(form: &Form, change: impl Fn(&mut Description, T) + 'static) -> Callback<T> {
    let form = form.clone();
    Callback::from(move |value| {
        let mut changed = (*form).clone();
        change(&mut changed, value);
        form.onchange.emit(changed);
    })
}

/// The form. Errors appear with the first attempt to submit it, and then follow each edit.
#[component]
pub fn QuickForm(props: &QuickFormProps) -> Html {
    let look = props.look.clone();
    let form = Form {
        content: params::read(&look.params),
        onchange: props.dispatch.reform(move |content| {
            Action::Look(Look {
                params: params::write(&content),
                ..look.clone()
            })
        }),
    };
    let was_submitted = use_state(|| false);
    let errors = form
        .plan()
        .err()
        .filter(|_| *was_submitted)
        .unwrap_or_default();
    let onsubmit = {
        let (form, was_submitted) = (form.clone(), was_submitted.setter());
        let dispatch = props.dispatch.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            match form.plan() {
                Ok(mut plan) => {
                    plan.name = storage::unused_name(&plan.name);
                    let notice = Notice::note("Created your cluster. Add details in Inventory.");
                    dispatch.emit(Action::Open(plan.into(), notice.offering(Offer::Undo)));
                }
                Err(errors) => {
                    was_submitted.set(true);
                    focus_soon(errors.first().unwrap_or_default().to_owned());
                }
            }
        })
    };
    let hosts = Input::new(
        id::HOSTS,
        "Hosts",
        &form.hosts,
        edit(&form, |form, text| form.hosts = text),
    );
    let memory = Input::new(
        id::MEMORY,
        "Memory per host",
        &form.memory,
        edit(&form, |form, text| form.memory = text),
    );
    let cores = Input::new(
        id::CORES,
        "Cores per host",
        &form.cores,
        edit(&form, |form, text| form.cores = text),
    );
    html! {
        <Card title="Or describe the cluster" subtitle="The prefilled values are assumptions. Change those that differ.">
            <form class="stack quick-form" {onsubmit}>
                { platform(&form, &errors) }
                <div class="entries">
                    { hosts.labeled(&errors) }{ memory.unit("GiB").labeled(&errors) }{ cores.labeled(&errors) }
                </div>
                { storage(&form, &errors) }
                <fieldset>
                    <legend class="label">{ "VM sizes" }</legend>
                    { vm_rows::table(&form.vms, &errors, &edit(&form, |form, rows| form.vms = rows)) }
                </fieldset>
                <div class="inline quick-submit">
                    <button class="primary">{ "Check this cluster" }</button>
                </div>
            </form>
        </Card>
    }
}

fn platform(form: &Form, errors: &Errors) -> Html {
    let onchange = edit(form, |form, event: Event| {
        let key = event.target_unchecked_into::<HtmlSelectElement>().value();
        form.version = PlatformVersion::from_key(&key);
        form.platform = PlatformId::from_key(&key).or(form.version.map(PlatformVersion::base));
    });
    let all: Vec<PlatformId> = PlatformId::all().collect();
    let chosen = form
        .version
        .map(PlatformVersion::key)
        .or(form.platform.map(|platform| platform.facts().key));
    let option = |(key, facts): (&'static str, &'static Platform)| {
        html! { <option value={key} selected={chosen == Some(key)}>{ facts.name }</option> }
    };
    let family = |members: &[PlatformId]| {
        let label = members.first().map(|platform| platform.facts().family);
        html! { <optgroup {label}>{ for members.iter().flat_map(|id| id.choices()).map(option) }</optgroup> }
    };
    html! {
        <div class="entry">
            <label class="label" for={id::PLATFORM}>{ "Platform" }</label>
            <select id={id::PLATFORM} {onchange} aria-invalid={errors.of(id::PLATFORM).map(|_| "true")}
                aria-describedby={errors.message_id(id::PLATFORM)}>
                <option value="" disabled={true} selected={form.platform.is_none()}>{ "Select…" }</option>
                { for all.chunk_by(|one, next| one.facts().family == next.facts().family).map(family) }
            </select>
            { errors.message(id::PLATFORM) }
        </div>
    }
}

fn storage(form: &Form, errors: &Errors) -> Html {
    let segment = |kind: &StorageKind| {
        let kind = *kind;
        Segment {
            label: html! { kind.word().label },
            is_selected: form.storage() == Some(kind),
            onclick: edit(form, move |form, _| form.chosen_storage = Some(kind)),
        }
    };
    let choice = match (form.platform, form.storage_choices().as_slice()) {
        (None, _) => {
            html! { <p class="quick-fixed soft">{ "Select a platform to see its storage types." }</p> }
        }
        (Some(platform), [only]) => html! {
            <p class="quick-fixed">
                { only.word().label }
                if only.is_on_hosts() {
                    <span class="soft">{ format!(", part of {}", platform.facts().name) }</span>
                }
            </p>
        },
        (_, choices) => segmented("Storage type", choices.iter().map(segment)),
    };
    let drives = Input::new(
        id::DRIVES,
        "Drives per host",
        &form.drives,
        edit(form, |form, text| form.drives = text),
    );
    let size = Input::new(
        id::DRIVE_SIZE,
        "Drive size",
        &form.drive_size,
        edit(form, |form, text| form.drive_size = text),
    );
    let reserve = form
        .host_reserve()
        .map(|reserve| memory_up(reserve.kib() as i64));
    html! {
        <div class="stack">
            <div><span class="label">{ "Storage type" }</span>{ choice }</div>
            if form.has_drives() {
                <div class="entries">
                    { drives.labeled(errors) }{ size.unit("TB").labeled(errors) }
                    <div>
                        <span class="label">{ "Host reserve" }</span>
                        <p class="quick-reserve">{ reserve.unwrap_or_else(|| "–".to_owned()) }<small>{ "Includes storage" }</small></p>
                    </div>
                </div>
            }
        </div>
    }
}
