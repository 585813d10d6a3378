//! The card with the inputs of the sizing calculator.
//!
//! The form does not store the inputs. Each edit emits a patch of `SizingInputs`, whose
//! texts the `request` module validates. An optional input is named by its URL parameter, and an
//! empty text selects its default. Numeric inputs appear in the order of `SPECS`.

use headroom::base::words::{counted, vms};
use headroom::model::{Plan, PlatformId, Protection};
use headroom::settings::choices::Choice;
use headroom::sizing::{HYPERCONVERGED, STORAGE_KINDS};
use headroom::units::Memory;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::group::Group;
use super::host_file::HostFile;
use super::host_source::HostSource;
use super::inventory::Inventory;
use super::numbers::{CORE_PRICE, NumberSpec, SPECS, core_price_param, input_id};
use super::request::{
    DEFAULT_STORAGE, HOST_SIZES, PlatformChoice, SizingInputs, VmSource, id, param,
    platform_choices, sample_rows,
};
use crate::kit::inputs::{FormErrors, TextInput, host_memory};
use crate::kit::{Segment, patches, segmented};
use crate::requests::size::NumericInput;
use crate::shared::Shared;
use crate::state::{Action, Patch};
use crate::views::start::vm_rows;

/// The platforms that always have a checkbox.
const COMMON_PLATFORMS: [PlatformId; 6] = [
    PlatformId::HyperV2025,
    PlatformId::AzureLocal,
    PlatformId::Vsphere8,
    PlatformId::XcpNg,
    PlatformId::Proxmox,
    PlatformId::NutanixAhv,
];

/// The state that the sections of the form are rendered from.
struct SizingForm<'a> {
    inputs: &'a SizingInputs,
    inventory: &'a Inventory,
    errors: &'a FormErrors,
    onchange: &'a Callback<Patch<SizingInputs>>,
    dispatch: &'a Callback<Action>,
}

/// Renders the form.
pub fn card(
    inputs: &SizingInputs,
    inventory: &Inventory,
    errors: &FormErrors,
    onchange: &Callback<Patch<SizingInputs>>,
    dispatch: &Callback<Action>,
) -> Html {
    let form = SizingForm { inputs, inventory, errors, onchange, dispatch };
    html! {
        <section class="card stack sizing-inputs" aria-label="Inputs">
            { form.vms() }{ form.hosts() }{ form.platforms() }{ form.target() }{ form.number_inputs(&[NumericInput::Ratio]) }{ form.storage() }{ form.growth() }
            <div>{ form.storage_details() }{ form.margins() }if inputs.hosts == HostSource::New { { form.prices() } }</div>
        </section>
    }
}

impl SizingForm<'_> {
    fn edit<T: Clone + 'static>(
        &self,
        change: impl Fn(&mut SizingInputs, T) + 'static,
    ) -> Callback<T> {
        patches(self.onchange, change)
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

    fn number_input(&self, spec: &NumberSpec, name: &str, label: &str) -> Html {
        let id = input_id(name);
        let input = TextInput::new(&id, label, self.inputs.get(name), self.setter(name));
        input.unit(spec.unit()).placeholder(spec.placeholder).labeled(self.errors)
    }

    /// Renders the inputs for those `numbers` that apply to the selected VM source.
    fn number_inputs(&self, numbers: &[NumericInput]) -> Html {
        let specs = SPECS
            .iter()
            .filter(|spec| numbers.contains(&spec.number) && self.inputs.uses(spec.number));
        specs.map(|spec| self.number_input(spec, spec.param, spec.label)).collect()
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
        let id = input_id(name);
        let onchange = onchange
            .reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
        // A browser ignores `selected` on an option that the user has chosen before, so the key replaces that option.
        let option = |(key, text): (&str, &str)| {
            let selected = key == value;
            html! { <option key={format!("{key} {selected}")} value={key.to_owned()} {selected}>{ text.to_owned() }</option> }
        };
        html! {
            <div class="entry">
                <label class="label" for={id.clone()}>{ label }</label>
                <select id={id.clone()} {onchange} aria-describedby={self.errors.message_id(&id)}>{ for options.into_iter().map(option) }</select>
                { self.errors.message(&id) }
            </div>
        }
    }

    /// Renders the choice of the VM source, and the inputs of that source.
    fn vms(&self) -> Html {
        use NumericInput::{TotalDisk, TotalLoad, TotalMemory, TotalVcpus, TotalVms};
        let inputs = self.inputs;
        let segment = |(label, source): (&str, VmSource)| {
            self.segment(label, inputs.source == source, move |inputs| inputs.select_source(source))
        };
        let cluster = self.inventory.cluster.as_ref().map(|_| ("This cluster", VmSource::Cluster));
        let fleet = self.inventory.fleet.first().map(|_| ("Clusters", VmSource::Fleet));
        let sources = cluster
            .into_iter()
            .chain(fleet)
            .chain([("VM sizes", VmSource::Rows), ("Totals", VmSource::Totals)]);
        let is_sample = inputs.source == VmSource::Rows && inputs.rows == sample_rows();
        let exclude = TextInput::new(
            "sizing-exclude",
            "Exclude VMs by name",
            inputs.get(param::EXCLUDE),
            self.setter(param::EXCLUDE),
        );
        html! {
            <div class="sizing-vms">
                <span class="label">{ "VMs" }if is_sample { <span class="soft">{ " (example values)" }</span> }</span>
                { segmented("VMs", sources.map(segment)) }
                { self.errors.message(id::SOURCE) }
                if inputs.source == VmSource::Fleet {
                    { self.clusters() }
                }
                if inputs.source == VmSource::Rows {
                    { vm_rows::VMS.table(&inputs.rows, self.errors, &self.edit(|inputs, rows: Patch<_>| rows.apply(&mut inputs.rows)), self.dispatch) }
                }
                <div class="sizing-fields">
                    if inputs.source.is_inventory() {
                        { exclude.for_text().placeholder("Such as test-*, old-db").labeled(self.errors) }
                    } else {
                        { self.number_inputs(&[TotalVms, TotalVcpus, TotalMemory, TotalDisk, TotalLoad]) }
                    }
                </div>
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

    /// Renders the choice of the hosts, and the inputs of that choice.
    fn hosts(&self) -> Html {
        let inputs = self.inputs;
        let choices = [
            Some(("New", HostSource::New)),
            inputs.source.is_inventory().then_some(("The same", HostSource::Same)),
            self.target_number().map(|number| ("Of a cluster", HostSource::Cluster(number))),
            Some(("From a file", HostSource::File)),
        ];
        let segment = |(label, hosts): (&str, HostSource)| {
            let inventory = self.inventory.clone();
            self.segment(label, inputs.hosts == hosts, move |inputs| {
                inputs.select_hosts(hosts, &inventory)
            })
        };
        let details = match inputs.hosts {
            HostSource::New => self.host_model(),
            HostSource::Same => Html::default(),
            HostSource::Cluster(number) => self.target_cluster(number),
            HostSource::File => html! {
                <HostFile has_file={!inputs.get(param::HOST_FILE).is_empty()} onchange={self.setter(param::HOST_FILE)} />
            },
        };
        html! {
            <div class="sizing-hosts">{ self.choice(id::HOSTS, "Hosts", choices.into_iter().flatten().map(segment)) }{ details }</div>
        }
    }

    /// The selected target, or else preferably one whose own VMs are not being sized.
    fn target_number(&self) -> Option<usize> {
        let sources = self.inputs.plans(self.inventory);
        let best = self.inventory.targets.iter().min_by_key(|(number, plan)| {
            (self.inputs.hosts != HostSource::Cluster(*number), sources.contains(plan))
        });
        best.map(|(number, _)| *number)
    }

    fn target_cluster(&self, selected: usize) -> Html {
        let targets = self.inventory.targets.iter().map(|(number, plan)| {
            (
                number.to_string(),
                format!("{}, {}", plan.name, counted(plan.host_count(), "host", "hosts")),
            )
        });
        let targets = Vec::from_iter(targets);
        let onchange = self.edit(|inputs, key: String| {
            inputs.hosts = HostSource::from_key(&key).unwrap_or(inputs.hosts);
        });
        let options = targets.iter().map(|(key, label)| (key.as_str(), label.as_str()));
        self.select("target", "Cluster with the hosts", options, &selected.to_string(), &onchange)
    }

    fn host_model(&self) -> Html {
        let inputs = self.inputs;
        let memory = TextInput::new(
            id::MEMORY,
            "Memory per host",
            &inputs.memory,
            self.edit(|inputs, text| inputs.memory = text),
        );
        let cores = TextInput::new(
            id::CORES,
            "Cores per host",
            &inputs.cores,
            self.edit(|inputs, text| inputs.cores = text),
        );
        let preset = |gib: u64| {
            let label = match gib % 1024 {
                0 => format!("{} TiB", gib / 1024),
                _ => gib.to_string(),
            };
            let is_selected = host_memory(&inputs.memory) == Ok(Memory::from_gib(gib));
            self.segment(&label, is_selected, move |inputs| inputs.memory = gib.to_string())
        };
        html! {
            <div class="sizing-host">
                <div class="entries">{ memory.unit("GiB").labeled(self.errors) }{ cores.labeled(self.errors) }</div>
                { segmented("Common host sizes", HOST_SIZES.map(preset)) }
            </div>
        }
    }

    /// Renders checkboxes for the common, selected and current platforms, and a menu for the
    /// others.
    fn platforms(&self) -> Html {
        let is_selected = |key: &str| self.inputs.platforms.iter().any(|selected| selected == key);
        let cluster_platform = self.inventory.cluster.as_deref().map(Plan::platform_key);
        let (listed, others): (Vec<_>, Vec<_>) = platform_choices().partition(|&(key, _)| {
            COMMON_PLATFORMS.iter().any(|common| common.facts().key == key)
                || is_selected(key)
                || cluster_platform == Some(key)
        });
        let checkbox = |(key, facts): PlatformChoice| {
            let checked = is_selected(key);
            let onchange = self.edit(move |inputs, _: Event| {
                toggle(&mut inputs.platforms, key.to_owned());
            });
            html! { <label {key} class="sizing-platform"><input type="checkbox" {checked} {onchange} />{ facts.name }</label> }
        };
        let add = self.edit(|inputs, key| inputs.platforms.push(key)).reform(|event: Event| {
            let select = event.target_unchecked_into::<HtmlSelectElement>();
            let key = select.value();
            // Return the menu to its prompt.
            select.set_value("");
            key
        });
        let option = |&(key, facts): &PlatformChoice| html! { <option {key} value={key}>{ facts.name }</option> };
        html! {
            <fieldset aria-describedby={self.errors.message_id(id::PLATFORMS)}>
                <legend class="label">{ "Platforms to compare" }</legend>
                <div>{ for listed.into_iter().map(checkbox) }</div>
                if !others.is_empty() {
                    <select class="no-print" aria-label="Add another platform" onchange={add}>
                        <option value="" selected={true}>{ "Add another platform…" }</option>
                        <>{ for others.iter().map(option) }</>
                    </select>
                }
                { self.errors.message(id::PLATFORMS) }
            </fieldset>
        }
    }

    /// Renders the choice of how many host failures to survive.
    fn target(&self) -> Html {
        let chosen =
            self.inputs.failures.parse().ok().filter(|_| self.errors.get(id::FAILURES).is_none());
        let segment = |failures: u64| {
            let label = match failures {
                0 => "None".to_owned(),
                _ => counted(failures, "host", "hosts"),
            };
            self.segment(&label, chosen == Some(failures), move |inputs| {
                inputs.failures = failures.to_string()
            })
        };
        // The last button is 3, or a higher target from the URL or the open clusters.
        let choices = [0, 1, 2, chosen.unwrap_or_default().max(3)];
        self.choice(id::FAILURES, "Must survive the failure of", choices.map(segment))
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
                <small>{ "Targets are averages after the failures. Each result lists the defaults and their sources." }</small>
            </Group>
        }
    }

    fn prices(&self) -> Html {
        let (platforms, numbers) = (
            self.inputs.selected_platforms(),
            [NumericInput::HostPrice, NumericInput::LicenseYears],
        );
        let has_price =
            |(key, _): &PlatformChoice| !self.inputs.get(&core_price_param(key)).is_empty();
        let price = |&(key, facts): &PlatformChoice| {
            let label = format!("Yearly price per core, {}", facts.name);
            html! { <div {key} class="is-wide">{ self.number_input(&CORE_PRICE, &core_price_param(key), &label) }</div> }
        };
        html! {
            <Group title="Prices" is_used={self.has_any_value(&numbers) || platforms.iter().any(has_price)}>
                { self.number_inputs(&numbers) }
                <>{ for platforms.iter().map(price) }</>
            </Group>
        }
    }

    fn growth(&self) -> Html {
        let (inputs, errors) = (self.inputs, self.errors);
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
