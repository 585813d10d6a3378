//! The inputs that the options of a sizing share.
//!
//! The form does not store the inputs. Each edit emits a patch of `SizingInputs`, whose
//! texts the `request` module validates. An optional input is named by its URL parameter, and an
//! empty text selects its default. Numeric inputs appear in the order of `SPECS`.

use headroom::base::words::{counted, vms};
use headroom::model::{Plan, Protection};
use headroom::settings::choices::Choice;
use headroom::sizing::{HYPERCONVERGED, STORAGE_KINDS};
use yew::prelude::*;

use super::group::Group;
use super::inventory::Inventory;
use super::numbers::{NumberSpec, SPECS, input_id};
use super::option_inputs::{OptionInputs, select};
use super::request::{DEFAULT_STORAGE, SizingInputs, VmSource, id, param};
use super::store;
use crate::kit::inputs::{FormErrors, TextInput};
use crate::kit::{Segment, patches, segmented, sends};
use crate::requests::size::NumericInput;
use crate::shared::Shared;
use crate::state::sizing::host_target;
use crate::state::{Action, Patch};
use crate::views::start::vm_rows;

/// The state that the sections of the form are rendered from.
#[derive(Clone)]
pub struct SizingForm<'a> {
    inputs: &'a SizingInputs,
    /// The options that have these inputs.
    options: Vec<&'a OptionInputs<'a>>,
    inventory: &'a Inventory,
    errors: FormErrors,
    selected: usize,
    /// A source of VMs that is shown, and that only an entry selects.
    viewed_source: UseStateHandle<Option<VmSource>>,
    onchange: Callback<Patch<SizingInputs>>,
    dispatch: &'a Callback<Action>,
}

impl<'a> SizingForm<'a> {
    /// The form for the option at the position `selected`.
    pub fn new(
        all: &'a [OptionInputs<'a>],
        selected: usize,
        viewed_source: UseStateHandle<Option<VmSource>>,
    ) -> SizingForm<'a> {
        let OptionInputs { inputs, inventory, dispatch, .. } = all[selected];
        let options =
            Vec::from_iter(all.iter().filter(|other| other.inputs.shares_inputs_with(inputs)));
        // Some inputs apply only to some of the options.
        let errors = options.iter().map(|option| option.errors.clone()).collect();
        let onchange = dispatch.reform(move |patch: Patch<SizingInputs>| {
            store::edit_shared(selected, move |option, _| patch.apply(option))
        });
        SizingForm {
            inputs,
            options,
            inventory,
            errors,
            selected,
            viewed_source,
            onchange,
            dispatch,
        }
    }

    /// Renders the card, with or without the section for the VMs.
    pub fn card(&self, has_vms: bool) -> Html {
        html! {
            <section class="card stack sizing-inputs" aria-label="Inputs">
                if has_vms { { self.vms() } }
                { self.target() }{ self.number_inputs(&[NumericInput::Ratio]) }{ self.storage() }{ self.growth() }
                <div>{ self.storage_details() }{ self.margins() }{ self.licenses() }</div>
            </section>
        }
    }

    fn edit<T: Clone + 'static>(
        &self,
        change: impl Fn(&mut SizingInputs, T) + 'static,
    ) -> Callback<T> {
        patches(&self.onchange, change)
    }

    /// One button of a segmented control, which applies `change` when clicked.
    fn segment(
        &self,
        label: &str,
        is_selected: bool,
        change: impl Fn(&mut SizingInputs) + 'static,
    ) -> Segment {
        Segment {
            label: html! { label.to_owned() },
            is_selected,
            onclick: self.edit(move |inputs, _| change(inputs)),
        }
    }

    /// A labeled segmented control, with the error of the input `id`.
    fn choice(
        &self,
        id: &str,
        label: &'static str,
        segments: impl IntoIterator<Item = Segment>,
    ) -> Html {
        html! { <div><span class="label">{ label }</span>{ segmented(label, segments) }{ self.errors.message(id) }</div> }
    }

    /// Returns a callback that sets the optional input `name`.
    fn setter(&self, name: &str) -> Callback<String> {
        let name = name.to_owned();
        self.edit(move |inputs, text| inputs.set(&name, text))
    }

    fn number_input(&self, spec: &NumberSpec) -> Html {
        let (id, name, label) = (input_id(spec.param), spec.param, spec.label);
        let input = TextInput::new(&id, label, self.inputs.get(name), self.setter(name));
        input.unit(spec.unit()).placeholder(spec.placeholder).labeled(&self.errors)
    }

    /// Renders the inputs for those `numbers` that apply to some option.
    fn number_inputs(&self, numbers: &[NumericInput]) -> Html {
        let is_used = |number| {
            self.inputs.uses(number) || self.options.iter().any(|option| option.inputs.uses(number))
        };
        let specs =
            SPECS.iter().filter(|spec| numbers.contains(&spec.number) && is_used(spec.number));
        specs.map(|spec| self.number_input(spec)).collect()
    }

    fn has_any_value(&self, numbers: &[NumericInput]) -> bool {
        SPECS
            .iter()
            .any(|spec| numbers.contains(&spec.number) && !self.inputs.get(spec.param).is_empty())
    }

    /// Renders a `<select>`. Each option is a key and a label.
    fn select<'o>(
        &self,
        name: &str,
        label: &'static str,
        options: impl IntoIterator<Item = (&'o str, &'o str)>,
        value: &str,
        onchange: &Callback<String>,
    ) -> Html {
        select(&input_id(name), (label, "label"), options, value, onchange, &self.errors)
    }

    /// Renders the choice of the VM source, and the inputs of that source.
    pub fn vms(&self) -> Html {
        let Some(source) = *self.viewed_source else { return self.vm_inputs() };
        let (mut inputs, selected) = (self.inputs.clone(), self.selected);
        inputs.select_source(source, self.inventory);
        let viewed = self.viewed_source.setter();
        let dispatch = self.dispatch.clone();
        let onchange = Callback::from(move |patch: Patch<SizingInputs>| {
            dispatch.emit(store::edit_shared(selected, move |option, inventory| {
                option.select_source(source, inventory);
                patch.apply(option);
            }));
            viewed.set(None);
        });
        SizingForm { inputs: &inputs, options: Vec::new(), onchange, ..self.clone() }.vm_inputs()
    }

    /// The button for a source. One that has no VMs yet is only shown.
    fn source_segment(&self, label: &str, source: VmSource) -> Segment {
        let is_selected = self.inputs.source == source;
        let is_look =
            !self.inputs.has_vms_in(source, self.inventory) || *self.viewed_source == Some(source);
        let select = store::edit_shared(self.selected, move |option, inventory| {
            option.select_source(source, inventory)
        });
        let (viewed, dispatch) = (self.viewed_source.setter(), self.dispatch.clone());
        let onclick = Callback::from(move |_| {
            viewed.set(is_look.then_some(source));
            if !is_look {
                dispatch.emit(select.clone());
            }
        });
        Segment { label: html! { label.to_owned() }, is_selected, onclick }
    }

    fn vm_inputs(&self) -> Html {
        use NumericInput::{TotalDisk, TotalLoad, TotalMemory, TotalVcpus, TotalVms};
        let inputs = self.inputs;
        let segment = |(label, source)| self.source_segment(label, source);
        let cluster = self.inventory.cluster.as_ref().map(|_| ("This cluster", VmSource::Cluster));
        let fleet = self.inventory.fleet.first().map(|_| ("Clusters", VmSource::Fleet));
        let sources = cluster
            .into_iter()
            .chain(fleet)
            .chain([("VM sizes", VmSource::Rows), ("Totals", VmSource::Totals)]);
        let is_sample = inputs.source == VmSource::Rows && vm_rows::has_examples(&inputs.rows);
        let exclude = TextInput::new(
            "sizing-exclude",
            "Exclude VMs by name",
            inputs.get(param::EXCLUDE),
            self.setter(param::EXCLUDE),
        );
        html! {
            <div class="sizing-vms">
                <span class="label">{ "VMs" }if is_sample { <span class="soft">{ " (with example values)" }</span> }</span>
                { segmented("VMs", sources.map(segment)) }
                { self.errors.message(id::SOURCE) }
                if inputs.source == VmSource::Fleet {
                    { self.clusters() }
                }
                if inputs.source == VmSource::Rows {
                    { vm_rows::VMS.table(&inputs.rows, &self.errors, &self.edit(|inputs, rows: Patch<_>| rows.apply(&mut inputs.rows)), self.dispatch) }
                }
                <div class="sizing-fields">
                    if inputs.source.is_inventory() {
                        { exclude.for_text().placeholder("Such as test-*, old-db").labeled(&self.errors) }
                    } else {
                        { self.number_inputs(&[TotalVms, TotalVcpus, TotalMemory, TotalDisk, TotalLoad]) }
                    }
                </div>
                <small>if self.viewed_source.is_some() { { "These values apply once you change one." } }</small>
            </div>
        }
    }

    /// Renders a checkbox for each imported cluster, identified by its 1-based number.
    fn clusters(&self) -> Html {
        let is_selected = |number: &usize| self.inputs.clusters.contains(number);
        let checkbox = |(number, plan): &(usize, Shared<Plan>)| {
            let (number, checked) = (*number, is_selected(number));
            let onchange = self.edit(move |inputs, _: Event| {
                toggle(&mut inputs.clusters, number);
            });
            html! {
                <label key={number} class="sizing-platform">
                    <input type="checkbox" {checked} {onchange} />{ &plan.name }{ " " }<small class="end">{ vms(plan.vm_count()) }</small>
                </label>
            }
        };
        let (label, numbers) = match self.inventory.cluster_numbers() {
            all if all.iter().all(is_selected) => ("Select none", Vec::new()),
            all => ("Select all", all),
        };
        let onclick = self.edit(move |inputs, _| inputs.clusters.clone_from(&numbers));
        html! {
            <fieldset class="sizing-clusters" aria-label="Clusters to replace" aria-describedby={self.errors.message_id(id::SOURCE)}>
                <div>{ for self.inventory.fleet.iter().map(checkbox) }</div>
                <button type="button" class="plain" {onclick}>{ label }</button>
            </fieldset>
        }
    }

    /// Renders the choice of how many host failures to survive.
    fn target(&self) -> Html {
        let chosen = match self.inputs.failures.as_str() {
            "" => Some(self.inputs.plan_target(self.inventory)),
            own => own.parse().ok().filter(|_| self.errors.get(id::FAILURES).is_none()),
        };
        let segment = |failures: u32| {
            let label = match failures {
                0 => "None".to_owned(),
                _ => counted(failures.into(), "host", "hosts"),
            };
            let onclick = sends(self.dispatch, store::set_target(self.selected, failures));
            Segment { label: html! { label }, is_selected: chosen == Some(failures), onclick }
        };
        // The last button is 3, or a higher target from the URL or the open clusters.
        let choices = [0, 1, 2, chosen.unwrap_or_default().max(3)];
        let owner = self.inventory.owner.as_ref();
        let edits_cluster =
            owner.is_some_and(|plan| plan.host_count() > 0 && host_target(plan).is_some());
        html! {
            <>
                { self.choice(id::FAILURES, "Must survive the failure of", choices.map(segment)) }
                if edits_cluster { <small>{ "This also sets the target of today's cluster." }</small> }
            </>
        }
    }

    fn storage(&self) -> Html {
        let segment = |(label, key): (&str, &'static str)| {
            self.segment(label, self.inputs.storage == key, move |inputs| {
                key.clone_into(&mut inputs.storage)
            })
        };
        let choices = [("Default", DEFAULT_STORAGE), ("Hyperconverged", HYPERCONVERGED)];
        let hint = match self.inputs.storage.as_str() {
            HYPERCONVERGED => "Ceph, vSAN or Storage Spaces Direct, where the platform has one.",
            DEFAULT_STORAGE => {
                "A SAN or NAS, unless you enter drives, or the platform or this cluster uses them."
            }
            _ => "The type is selected under Storage details.",
        };
        html! {
            <div class="sizing-storage">
                { self.choice(id::STORAGE, "Storage", choices.map(segment)) }<small>{ hint }</small>
                <div class="sizing-fields">{ self.number_inputs(&[NumericInput::Drives, NumericInput::DriveSize]) }</div>
            </div>
        }
    }

    fn storage_details(&self) -> Html {
        let (inputs, numbers) =
            (self.inputs, [NumericInput::Reduction, NumericInput::StorageTarget]);
        let kinds = STORAGE_KINDS.iter().map(|kind| (kind.word().key, kind.word().label));
        let protections = Protection::ALL
            .iter()
            .map(|protection| (protection.word().key, protection.word().label));
        let is_used = self.has_any_value(&numbers)
            || kinds.clone().any(|(key, _)| key == inputs.storage)
            || [param::PROTECTION, param::DISK_SPACE]
                .iter()
                .any(|name| !inputs.get(name).is_empty());
        let kinds = [(DEFAULT_STORAGE, "Default"), (HYPERCONVERGED, "Hyperconverged")]
            .into_iter()
            .chain(kinds);
        let optional_select = |name, label, mut options: Vec<_>| {
            options.insert(0, ("", "Default"));
            self.select(name, label, options, inputs.get(name), &self.setter(name))
        };
        html! {
            <Group title="Storage details" {is_used}>
                { self.select("type", "Storage type", kinds, &inputs.storage, &self.edit(|inputs, key| inputs.storage = key)) }
                { optional_select(param::PROTECTION, "Data protection", protections.collect()) }
                { self.number_inputs(&numbers) }
                { optional_select(param::DISK_SPACE, "Disk space", vec![("used", "Used"), ("provisioned", "Provisioned")]) }
            </Group>
        }
    }

    fn margins(&self) -> Html {
        use NumericInput::{
            Clock, CpuTarget, HostReserve, MaxUtilization, MemoryTarget, MinHosts, ReservedCores,
        };
        let numbers =
            [Clock, ReservedCores, CpuTarget, MemoryTarget, HostReserve, MaxUtilization, MinHosts];
        html! {
            <Group title="CPU and margins" is_used={self.has_any_value(&numbers)}>
                { self.number_inputs(&numbers) }
                <small>{ "Targets are averages after the failures. A default only finds a count, and your values apply to every column." }</small>
            </Group>
        }
    }

    fn licenses(&self) -> Html {
        let numbers = [NumericInput::LicenseYears];
        let is_used = self.has_any_value(&numbers) || !self.inputs.core_price().is_empty();
        html! { <Group title="Licenses" {is_used}>{ self.number_inputs(&numbers) }</Group> }
    }

    fn growth(&self) -> Html {
        let (inputs, errors) = (self.inputs, &self.errors);
        let growth = TextInput::new(
            id::GROWTH,
            "Yearly growth",
            &inputs.growth,
            self.edit(|inputs, text| inputs.growth = text),
        );
        let years = TextInput::new(
            id::YEARS,
            "Years",
            &inputs.years,
            self.edit(|inputs, text| inputs.years = text),
        );
        html! { <div class="entries">{ growth.unit("%").placeholder("0").labeled(errors) }{ years.labeled(errors) }</div> }
    }
}

/// Removes an item from a selection, or else adds it.
fn toggle<T: PartialEq>(selection: &mut Vec<T>, item: T) {
    if selection.contains(&item) {
        selection.retain(|selected| *selected != item);
    } else {
        selection.push(item);
    }
}
