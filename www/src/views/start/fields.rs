//! The inputs of the cluster form. They are native controls, which work before the app has started.

use headroom::assess::checks::words::memory_rounded_up;
use headroom::model::{Plan, StorageKind};
use headroom::settings::EffectiveNetwork;
use headroom::settings::choices::Choice;
use headroom::settings::host::host_reserve;
use headroom_text::report::migration::link_speeds::gigabits;
use yew::prelude::*;

use super::description::{ClusterDescription, id};
use super::vm_rows::{HOSTS, VMS};
use crate::kit::form::{Dropdown, LINK_SPEEDS, platform_options};
use crate::kit::inputs::{FormErrors, TextInput};

/// The content of the form, and the callback that changes it.
pub struct Fields<'a> {
    pub content: &'a ClusterDescription,
    pub plan: Option<&'a Plan>,
    pub errors: &'a FormErrors,
    pub onchange: &'a Callback<ClusterDescription>,
}

impl Fields<'_> {
    pub fn render(&self) -> Html {
        let (form, errors) = (self.content, self.errors);
        html! {
            <>
                <Dropdown id={id::PLATFORM} label="Platform" value={form.platform_key().unwrap_or_default()} errors={errors.clone()}
                    onchange={self.edit(|form, key: String| form.set_platform(&key))}>
                    <option value="" disabled=true selected={form.platform.is_none()}>{ "Select…" }</option>
                    { platform_options(form.platform_key()) }
                </Dropdown>
                <fieldset>
                    <legend class="label">{ "Hosts" }</legend>
                    { HOSTS.table(&form.hosts, errors, &self.edit(|form, rows| form.hosts = rows)) }
                </fieldset>
                <fieldset>
                    <legend class="label">{ "VMs" }</legend>
                    { VMS.table(&form.vms, errors, &self.edit(|form, rows| form.vms = rows)) }
                </fieldset>
                { self.link() }
                { for form.storage().map(|kind| self.storage(kind)) }
            </>
        }
    }

    /// Returns a callback that applies `change` to a copy of the content and emits it.
    fn edit<T>(&self, change: impl Fn(&mut ClusterDescription, T) + 'static) -> Callback<T> {
        let form = self.content.clone();
        self.onchange.reform(move |value| {
            let mut changed = form.clone();
            change(&mut changed, value);
            changed
        })
    }

    fn link(&self) -> Html {
        let selected = match self.plan {
            Some(plan) if self.content.link.is_empty() => {
                gigabits(EffectiveNetwork::from_plan(plan).link_speed.value)
            }
            _ => self.content.link.clone(),
        };
        let custom = Some(selected.as_str())
            .filter(|speed| !speed.is_empty() && !LINK_SPEEDS.contains(speed));
        let option = |speed: &str| {
            let text = speed.to_owned();
            let onchange = self.edit(move |form, _: Event| form.link.clone_from(&text));
            html! { <label><input type="radio" autocomplete="off" name={id::LINK} value={speed.to_owned()} checked={speed == selected} {onchange} />{ speed.to_owned() }</label> }
        };
        html! {
            <fieldset>
                <legend class="label">{ "Migration link (Gbit/s)" }</legend>
                <div class="seg">{ for LINK_SPEEDS.into_iter().chain(custom).map(option) }</div>
                { self.errors.message(id::LINK) }
            </fieldset>
        }
    }

    fn storage(&self, selected: StorageKind) -> Html {
        let form = self.content;
        let option = |kind: StorageKind| html! { <option value={kind.word().key} selected={kind == selected}>{ kind.word().label }</option> };
        let drives = TextInput::new(
            id::DRIVES,
            "Drives per host",
            &form.drives,
            self.edit(|form, text| form.drives = text),
        );
        let size = TextInput::new(
            id::DRIVE_SIZE,
            "Drive size",
            &form.drive_size,
            self.edit(|form, text| form.drive_size = text),
        );
        let reserve =
            self.plan.and_then(|plan| Some(host_reserve(plan, plan.hosts.first()?).value));
        html! {
            <>
                <Dropdown id={id::STORAGE} label="Storage" value={selected.word().key}
                    onchange={self.edit(|form, key: String| form.chosen_storage = StorageKind::of_key(&key))}>
                    { for form.storage_choices().into_iter().map(option) }
                </Dropdown>
                if form.has_drives() {
                    <div class="entries">{ drives.labeled(self.errors) }{ size.unit("TB").labeled(self.errors) }</div>
                    if let Some(reserve) = reserve {
                        <small class="quick-reserve">{ format!("The first host reserves {}, including storage.", memory_rounded_up(reserve.kib() as i64)) }</small>
                    }
                }
            </>
        }
    }
}
