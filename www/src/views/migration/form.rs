//! The input card of the migration calculator.

use headroom_model::model::{Platform, WorkloadProfile};
use headroom_model::settings::choices::Choice;
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::excerpt;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::kit::form::{platform_options, use_selected_option};
use crate::kit::{Segment, facts, segmented};
use crate::report::migration::inputs::{ASSUMPTIONS, InputErrors, InputTexts, Key, label_and_unit};

const LINK_SPEEDS: [&str; 5] = ["1", "10", "25", "40", "100"];
const MEMORY_SIZES: [&str; 6] = ["8", "16", "32", "64", "128", "256"];

/// The typed inputs, with the effective values and the errors from the worker.
#[derive(Properties, PartialEq)]
pub struct FormProps {
    pub texts: InputTexts,
    /// The transport of the open cluster, which applies until another is chosen.
    pub cluster_transport: Option<TransportOption>,
    /// Says how the link and the transport relate to those of that cluster.
    pub network_note: Html,
    /// The effective value of each assumption.
    pub assumptions: Vec<(String, String)>,
    pub errors: InputErrors,
    pub on_change: Callback<(Key, String)>,
    /// Actions below the inputs.
    pub children: Html,
}

/// The main inputs, and the assumptions as a list that can be edited.
#[component]
pub fn Form(props: &FormProps) -> Html {
    let platform_ref = use_node_ref();
    use_selected_option(&platform_ref, props.texts.get("platform"));
    let is_editing = use_state_eq(|| false);
    let has_error = ASSUMPTIONS.into_iter().any(|input| props.error(input).is_some());
    {
        // Expand the assumptions if one is invalid, and keep them expanded while it is corrected.
        let is_editing = is_editing.setter();
        use_effect_with(has_error, move |has_error| {
            if *has_error {
                is_editing.set(true);
            }
        });
    }
    let is_open = *is_editing || has_error;
    let toggle = Callback::from(move |_: MouseEvent| is_editing.set(!is_open || has_error));
    html! {
        <section class="card migration-form" aria-label="Inputs">
            { props.platform(platform_ref) }
            <div>
                { props.text_field("memory") }
                { props.presets("memory", "Common memory sizes in GiB", &MEMORY_SIZES) }
            </div>
            { props.text_field("in-use") }
            { props.link_speed() }
            { props.transport() }
            { props.network_note.clone() }
            { props.workload() }
            <div class="migration-assumptions">
                <div class="inline">
                    <h2>{ "Assumptions" }</h2>
                    <button type="button" class="plain end" aria-expanded={is_open.to_string()} onclick={toggle}>
                        { if is_open { "Done" } else { "Edit" } }
                    </button>
                </div>
                if is_open {
                    <p class="caption">{ "An empty field uses the value in gray." }</p>
                    { for ASSUMPTIONS.into_iter().map(|input| props.text_field(input)) }
                } else {
                    // The key recreates the element when the first values arrive, which avoids a
                    // layout shift.
                    <div key={props.assumptions.len()}>{ props.assumption_list() }</div>
                }
            </div>
            { props.children.clone() }
        </section>
    }
}

fn id(input: Key) -> String {
    format!("estimate-{input}")
}

impl FormProps {
    fn error(&self, input: Key) -> Option<&str> {
        let entry = self.errors.iter().find(|(key, _)| *key == input);
        entry.map(|(_, message)| message.as_str())
    }

    fn message_id(&self, input: Key) -> Option<String> {
        self.error(input).map(|_| id(input) + "-message")
    }

    fn message(&self, input: Key) -> Html {
        html! {
            if let Some(message) = self.error(input) {
                <p class="migration-error" id={self.message_id(input)} role="alert">{ message }</p>
            }
        }
    }

    fn assumed_value(&self, input: Key) -> Option<&str> {
        let entry = self.assumptions.iter().find(|(key, _)| *key == input);
        entry.map(|(_, value)| value.as_str())
    }

    /// Returns a callback that sets an input to the text that `read` extracts from an event.
    fn setter<E: 'static>(&self, input: Key, read: impl Fn(E) -> String + 'static) -> Callback<E> {
        self.on_change.reform(move |event| (input, read(event)))
    }

    fn platform(&self, select_ref: NodeRef) -> Html {
        let input = "platform";
        let onchange = self.setter(input, |event: Event| {
            event.target_unchecked_into::<HtmlSelectElement>().value()
        });
        html! {
            <div>
                <label class="label" for={id(input)}>{ label_and_unit(input).0 }</label>
                <select id={id(input)} ref={select_ref} {onchange} aria-invalid={self.error(input).map(|_| "true")}
                    aria-describedby={self.message_id(input)}>
                    { platform_options(Some(self.texts.get(input))) }
                </select>
                { self.message(input) }
            </div>
        }
    }

    fn text_field(&self, input: Key) -> Html {
        let (label, unit) = label_and_unit(input);
        let text = self.texts.get(input);
        let placeholder = self.assumed_value(input).map(str::to_owned);
        // A typed text or a placeholder may have its own unit.
        let shows_unit = !text.contains(|c: char| c.is_alphabetic() || c == '%')
            && (!text.is_empty() || placeholder.is_none());
        let oninput = self.setter(input, |event: InputEvent| {
            event.target_unchecked_into::<HtmlInputElement>().value()
        });
        html! {
            <div class="migration-field">
                <label class="label" for={id(input)}>
                    { label }
                    if !unit.is_empty() {
                        <span class="hidden">{ format!(" in {unit}") }</span>
                    }
                </label>
                <span class="migration-input">
                    <input type="text" id={id(input)} value={text.to_owned()} {placeholder} {oninput}
                        autocomplete="off" spellcheck="false" aria-invalid={self.error(input).map(|_| "true")}
                        aria-describedby={self.message_id(input)} />
                    <span class="soft" aria-hidden="true">{ if shows_unit { unit } else { "" } }</span>
                </span>
                { self.message(input) }
            </div>
        }
    }

    fn presets(&self, input: Key, label: &str, values: &[&str]) -> Html {
        let segment = |value: &&str| {
            let value = (*value).to_owned();
            Segment {
                label: html! { excerpt(&value) },
                is_selected: self.texts.get(input) == value,
                onclick: self.setter(input, move |_| value.clone()),
            }
        };
        segmented(label, values.iter().map(segment))
    }

    fn link_speed(&self) -> Html {
        html! {
            <div>
                { self.text_field("link") }
                { self.presets("link", "Common link speeds in Gbit/s", &LINK_SPEEDS) }
            </div>
        }
    }

    fn workload(&self) -> Html {
        let choices =
            WorkloadProfile::ALL.iter().map(|profile| (profile.word().key, profile.word().label));
        let on_select = self.setter("workload", str::to_owned);
        self.radio_group("workload", self.texts.get("workload"), choices.collect(), &on_select)
    }

    /// The choice of a transport, on a platform that has one.
    fn transport(&self) -> Html {
        let key = self.texts.get("platform");
        let platform = Platform::from_key(key);
        let offered = platform.map(|facts| TransportOption::offered(facts.id)).unwrap_or_default();
        let chosen = offered.iter().find(|option| option.key() == self.texts.get("transport"));
        let Some((platform, default)) = platform.zip(offered.first()) else {
            return self.message("transport");
        };
        let selected = chosen.or(self.cluster_transport.as_ref()).unwrap_or(default);
        let on_select = self.setter("transport", str::to_owned);
        let choices = offered.iter().map(|option| (option.key(), option.label_on(platform.id)));
        self.radio_group("transport", selected.key(), choices.collect(), &on_select)
    }

    /// `choices` are keys with their labels.
    fn radio_group(
        &self,
        input: Key,
        selected: &str,
        choices: Vec<(&'static str, &'static str)>,
        on_select: &Callback<&'static str>,
    ) -> Html {
        let option = |(key, label): (&'static str, &'static str)| {
            let onchange = on_select.reform(move |_: Event| key);
            html! {
                <label>
                    <input type="radio" name={id(input)} checked={selected == key} {onchange} />
                    { label }
                </label>
            }
        };
        html! {
            <fieldset aria-describedby={self.message_id(input)}>
                <legend class="label">{ label_and_unit(input).0 }</legend>
                <div class="migration-workloads">{ for choices.into_iter().map(option) }</div>
                { self.message(input) }
            </fieldset>
        }
    }

    /// Lists the assumptions with their values. Advanced ones appear only if the user has entered
    /// them.
    fn assumption_list(&self) -> Html {
        let is_listed = |input: &Key| {
            !matches!(*input, "dirty-rate" | "streams" | "working-set" | "throughput" | "setup")
                || !self.texts.get(input).is_empty()
        };
        let row = |input: Key| {
            (
                label_and_unit(input).0.to_owned(),
                self.assumed_value(input).unwrap_or("–").to_owned(),
            )
        };
        facts(ASSUMPTIONS.into_iter().filter(is_listed).map(row))
    }
}
