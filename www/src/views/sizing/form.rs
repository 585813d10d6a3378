//! The card with the inputs of the sizing calculator.

use headroom::base::words::{counted, vms};
use headroom::model::{Plan, PlatformId};
use headroom::units::Memory;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::request::{DEFAULT_STORAGE, HOST_SIZES, HYPERCONVERGED, Inputs, id, sample_rows};
use crate::kit::{Segment, segmented};
use crate::views::start::inputs::{Errors, Input, host_memory};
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

struct Form<'a> {
    inputs: &'a Inputs,
    cluster: Option<&'a Plan>,
    errors: &'a Errors,
    onchange: &'a Callback<Inputs>,
}

/// The card. `cluster` is the open cluster, if it has VMs.
pub fn card(
    inputs: &Inputs,
    cluster: Option<&Plan>,
    errors: &Errors,
    onchange: &Callback<Inputs>,
) -> Html {
    let form = Form {
        inputs,
        cluster,
        errors,
        onchange,
    };
    html! {
        <section class="card stack sizing-inputs" aria-label="Inputs">
            { form.vms() }{ form.host() }{ form.platforms() }{ form.target() }{ form.storage() }{ form.growth() }
        </section>
    }
}

impl Form<'_> {
    fn edit<T: 'static>(&self, change: impl Fn(&mut Inputs, T) + 'static) -> Callback<T> {
        let before = self.inputs.clone();
        self.onchange.reform(move |value| {
            let mut inputs = before.clone();
            change(&mut inputs, value);
            inputs
        })
    }

    fn segment(
        &self,
        label: &str,
        is_selected: bool,
        change: impl Fn(&mut Inputs) + 'static,
    ) -> Segment {
        Segment {
            label: html! { label.to_owned() },
            is_selected,
            onclick: self.edit(move |inputs, _| change(inputs)),
        }
    }

    fn choice(
        &self,
        id: &str,
        label: &'static str,
        segments: impl IntoIterator<Item = Segment>,
    ) -> Html {
        html! { <div><span class="label">{ label }</span>{ segmented(label, segments) }{ self.errors.message(id) }</div> }
    }

    fn vms(&self) -> Html {
        let inputs = self.inputs;
        let source = |(label, uses_cluster): (&str, bool)| {
            self.segment(label, inputs.uses_cluster == uses_cluster, move |inputs| {
                inputs.uses_cluster = uses_cluster
            })
        };
        let is_sample = !inputs.uses_cluster && inputs.rows == sample_rows();
        html! {
            <div class="sizing-vms">
                <span class="label">{ "VMs" }if is_sample { <span class="soft">{ " (example values)" }</span> }</span>
                if let Some(cluster) = self.cluster {
                    { segmented("VMs", [(format!("This cluster's {}", vms(cluster.vm_count())).as_str(), true), ("Other VMs", false)].map(source)) }
                }
                { self.errors.message(id::SOURCE) }
                if !inputs.uses_cluster {
                    { vm_rows::table(&inputs.rows, self.errors, &self.edit(|inputs, rows| inputs.rows = rows)) }
                }
            </div>
        }
    }

    fn host(&self) -> Html {
        let inputs = self.inputs;
        let memory = Input::new(
            id::MEMORY,
            "Memory per host",
            &inputs.memory,
            self.edit(|inputs, text| inputs.memory = text),
        );
        let cores = Input::new(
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
            self.segment(&label, is_selected, move |inputs| {
                inputs.memory = gib.to_string()
            })
        };
        html! {
            <div class="sizing-host">
                <div class="entries">{ memory.unit("GiB").labeled(self.errors) }{ cores.labeled(self.errors) }</div>
                { segmented("Common host sizes", HOST_SIZES.map(preset)) }
            </div>
        }
    }

    fn platforms(&self) -> Html {
        let selected = self.inputs.known_platforms();
        let own = self.cluster.map(|plan| plan.platform);
        let (listed, others): (Vec<PlatformId>, Vec<PlatformId>) =
            PlatformId::all().partition(|platform| {
                COMMON_PLATFORMS.contains(platform)
                    || selected.contains(platform)
                    || own == Some(*platform)
            });
        let checkbox = |platform: PlatformId| {
            let (facts, checked) = (platform.facts(), selected.contains(&platform));
            let onchange = self.edit(move |inputs, _: Event| {
                inputs.platforms.retain(|key| key != facts.key);
                inputs
                    .platforms
                    .extend((!checked).then(|| facts.key.to_owned()));
            });
            html! { <label key={facts.key} class="sizing-platform"><input type="checkbox" {checked} {onchange} />{ facts.name }</label> }
        };
        let add = self.edit(|inputs, event: Event| {
            let list = event.target_unchecked_into::<HtmlSelectElement>();
            inputs.platforms.push(list.value());
            list.set_value("");
        });
        let option = |platform: &PlatformId| {
            let facts = platform.facts();
            html! { <option key={facts.key} value={facts.key}>{ facts.name }</option> }
        };
        html! {
            <fieldset aria-describedby={self.errors.message_id(id::PLATFORMS)}>
                <legend class="label">{ "Platforms to compare" }</legend>
                <div>{ for listed.into_iter().map(checkbox) }</div>
                if !others.is_empty() {
                    <select aria-label="Add another platform" onchange={add}>
                        <option value="" selected={true}>{ "Add another platform…" }</option>
                        <>{ for others.iter().map(option) }</>
                    </select>
                }
                { self.errors.message(id::PLATFORMS) }
            </fieldset>
        }
    }

    fn target(&self) -> Html {
        let chosen = self
            .inputs
            .failures
            .parse()
            .ok()
            .filter(|_| self.errors.of(id::FAILURES).is_none());
        let segment = |failures: u64| {
            let label = match failures {
                0 => "None".to_owned(),
                _ => counted(failures, "host", "hosts"),
            };
            self.segment(&label, chosen == Some(failures), move |inputs| {
                inputs.failures = failures.to_string()
            })
        };
        let choices = [0, 1, 2, chosen.unwrap_or_default().max(3)];
        self.choice(
            id::FAILURES,
            "Must survive the failure of",
            choices.map(segment),
        )
    }

    fn storage(&self) -> Html {
        let segment = |(label, key): (&str, &'static str)| {
            self.segment(label, self.inputs.storage == key, move |inputs| {
                key.clone_into(&mut inputs.storage)
            })
        };
        let choices = [
            ("Default", DEFAULT_STORAGE),
            ("Hyperconverged", HYPERCONVERGED),
        ];
        let meaning = match self.inputs.storage.as_str() {
            HYPERCONVERGED => "Ceph, vSAN or Storage Spaces Direct, where the platform has one.",
            _ => "A SAN or NAS, unless the platform or this cluster uses the drives of its hosts.",
        };
        html! { <div class="sizing-storage">{ self.choice(id::STORAGE, "Storage", choices.map(segment)) }<small>{ meaning }</small></div> }
    }

    fn growth(&self) -> Html {
        let (inputs, errors) = (self.inputs, self.errors);
        let growth = Input::new(
            id::GROWTH,
            "Yearly growth",
            &inputs.growth,
            self.edit(|inputs, text| inputs.growth = text),
        );
        let years = Input::new(
            id::YEARS,
            "Years",
            &inputs.years,
            self.edit(|inputs, text| inputs.years = text),
        );
        let limit = self.edit(|inputs, text| inputs.max_utilization = text);
        let limit = Input::new(
            id::MAX_UTILIZATION,
            "Maximum memory use after failures",
            &inputs.max_utilization,
            limit,
        );
        html! {
            <>
                <div class="entries">{ growth.unit("%").placeholder("0").labeled(errors) }{ years.labeled(errors) }</div>
                { limit.unit("%").placeholder("No limit").labeled(errors) }
            </>
        }
    }
}
