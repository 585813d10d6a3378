//! The parts that several forms share: default labels, validation styles and dropdowns.

use super::inputs::FormErrors;
use headroom_model::base::problem::Severity;
use headroom_model::model::{Platform, PlatformId};
use headroom_model::settings::Origin;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The label of a default value. A default without a verified source is an assumption.
pub fn default_label(origin: Origin) -> &'static str {
    match origin {
        Origin::Default { verified: false, .. } => "assumed",
        _ => "default",
    }
}

/// The CSS class of an input with a validation message.
pub fn severity_class(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "is-wrong",
        Severity::Warning => "is-doubtful",
    }
}

/// The options of a dropdown with all platforms and versions, grouped by family.
pub fn platform_options(selected_key: Option<&str>) -> Html {
    let option = |(key, facts): (&'static str, &'static Platform)| {
        html! { <option value={key} selected={selected_key == Some(key)}>{ facts.choice_label() }</option> }
    };
    let group = |members: &[PlatformId]| {
        let label = members.first().map(|id| id.facts().family);
        html! { <optgroup {label}>{ for members.iter().flat_map(|id| id.choices()).map(option) }</optgroup> }
    };
    let platforms: Vec<PlatformId> = PlatformId::all().collect();
    let families =
        platforms.chunk_by(|previous, next| previous.facts().family == next.facts().family);
    families.map(group).collect()
}

/// Selects an option on every render. The `selected` attribute only sets the initial one.
#[hook]
pub fn use_selected_option(select: &NodeRef, key: &str) {
    let (select, key) = (select.clone(), key.to_owned());
    use_effect(move || {
        if let Some(select) = select.cast::<HtmlSelectElement>() {
            select.set_value(&key);
        }
    });
}

#[derive(Properties, PartialEq)]
pub struct DropdownProps {
    pub id: &'static str,
    pub label: AttrValue,
    pub value: AttrValue,
    #[prop_or_default]
    pub errors: FormErrors,
    pub onchange: Callback<String>,
    /// The options.
    pub children: Html,
}

/// A labeled dropdown with its error.
#[component]
pub fn Dropdown(props: &DropdownProps) -> Html {
    let (id, errors, select) = (props.id, &props.errors, use_node_ref());
    use_selected_option(&select, &props.value);
    let onchange = props
        .onchange
        .reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
    html! {
        <div class="entry">
            <label class="label" for={id}>{ &props.label }</label>
            <select {id} ref={select} {onchange} autocomplete="off" aria-invalid={errors.get(id).map(|_| "true")} aria-describedby={errors.message_id(id)}>
                { props.children.clone() }
            </select>
            { errors.message(id) }
        </div>
    }
}
