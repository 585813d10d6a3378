//! The form that creates a plan from a platform, hosts, a storage type and VM sizes.

use headroom::assess::checks::words::memory_rounded_up;
use headroom::model::{PlatformId, PlatformVersion, StorageKind};
use headroom::settings::choices::Choice;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::description::{ClusterDescription, id};
use super::{params, vm_rows};
use crate::browser::dom::focus_soon;
use crate::browser::storage;
use crate::kit::form::platform_options;
use crate::kit::inputs::{FormErrors, TextInput};
use crate::kit::{Card, Segment, segmented};
use crate::state::{Action, Notice, NoticeButton, ViewState};

/// The properties of [`QuickForm`].
#[derive(Properties, PartialEq)]
pub struct QuickFormProps {
    /// The view state, whose URL parameters store the content of the form.
    pub view_state: ViewState,
    pub dispatch: Callback<Action>,
}

/// The content of the form, and the callback that changes it.
#[derive(Clone)]
struct FormHandle {
    content: ClusterDescription,
    onchange: Callback<ClusterDescription>,
}

impl std::ops::Deref for FormHandle {
    type Target = ClusterDescription;

    fn deref(&self) -> &ClusterDescription {
        &self.content
    }
}

/// Returns a callback that applies `change` to a copy of the form's content and emits it.
fn edit<T>(
    form: &FormHandle,
    change: impl Fn(&mut ClusterDescription, T) + 'static,
) -> Callback<T> {
    let form = form.clone();
    Callback::from(move |value| {
        let mut changed = (*form).clone();
        change(&mut changed, value);
        form.onchange.emit(changed);
    })
}

/// Renders the form. Errors appear after the first attempt to submit it, and then update with each
/// edit.
#[component]
pub fn QuickForm(props: &QuickFormProps) -> Html {
    let view_state = props.view_state.clone();
    let form = FormHandle {
        content: params::read(&view_state.params),
        onchange: props.dispatch.reform(move |content| {
            Action::Navigate(ViewState {
                params: params::write(&content),
                ..view_state.clone()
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
                    dispatch.emit(Action::Open(
                        plan.into(),
                        notice.with_button(NoticeButton::Undo),
                    ));
                }
                Err(errors) => {
                    was_submitted.set(true);
                    focus_soon(errors.first_id().unwrap_or_default().to_owned());
                }
            }
        })
    };
    let hosts = TextInput::new(
        id::HOSTS,
        "Hosts",
        &form.hosts,
        edit(&form, |form, text| form.hosts = text),
    );
    let memory = TextInput::new(
        id::MEMORY,
        "Memory per host",
        &form.memory,
        edit(&form, |form, text| form.memory = text),
    );
    let cores = TextInput::new(
        id::CORES,
        "Cores per host",
        &form.cores,
        edit(&form, |form, text| form.cores = text),
    );
    html! {
        <Card title="Or describe the cluster" subtitle="The prefilled values are assumptions. Change those that differ.">
            <form class="stack quick-form" {onsubmit}>
                { platform_select(&form, &errors) }
                <div class="entries">
                    { hosts.labeled(&errors) }{ memory.unit("GiB").labeled(&errors) }{ cores.labeled(&errors) }
                </div>
                { storage_inputs(&form, &errors) }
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

fn platform_select(form: &FormHandle, errors: &FormErrors) -> Html {
    let onchange = edit(form, |form, event: Event| {
        let key = event.target_unchecked_into::<HtmlSelectElement>().value();
        form.version = PlatformVersion::from_key(&key);
        form.platform = PlatformId::from_key(&key).or(form.version.map(PlatformVersion::base));
    });
    let chosen = form
        .version
        .map(PlatformVersion::key)
        .or(form.platform.map(|platform| platform.facts().key));
    html! {
        <div class="entry">
            <label class="label" for={id::PLATFORM}>{ "Platform" }</label>
            <select id={id::PLATFORM} {onchange} aria-invalid={errors.get(id::PLATFORM).map(|_| "true")}
                aria-describedby={errors.message_id(id::PLATFORM)}>
                <option value="" disabled={true} selected={form.platform.is_none()}>{ "Select…" }</option>
                { platform_options(chosen) }
            </select>
            { errors.message(id::PLATFORM) }
        </div>
    }
}

fn storage_inputs(form: &FormHandle, errors: &FormErrors) -> Html {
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
    let drives = TextInput::new(
        id::DRIVES,
        "Drives per host",
        &form.drives,
        edit(form, |form, text| form.drives = text),
    );
    let size = TextInput::new(
        id::DRIVE_SIZE,
        "Drive size",
        &form.drive_size,
        edit(form, |form, text| form.drive_size = text),
    );
    let reserve = form
        .host_reserve()
        .map(|reserve| memory_rounded_up(reserve.kib() as i64));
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
