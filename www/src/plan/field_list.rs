//! A list of inputs that shows the common ones, and the others on demand.

use yew::prelude::*;

use super::inputs::FormInputs;
use super::layout::{Sections, Visibility, visibility};
use crate::kit::Icon;
use crate::state::Field;

/// The content of a list of inputs.
#[derive(Properties, PartialEq)]
pub struct FieldListProps {
    /// The fields, grouped under headings.
    pub groups: Sections<Field>,
    pub inputs: FormInputs,
    /// Buttons next to “More settings”.
    #[prop_or_default]
    pub actions: Html,
    /// A button that appears with the settings that are shown on demand.
    #[prop_or_default]
    pub advanced: Html,
}

/// Renders the inputs. A field is always shown if it has a value or a problem, or is a link's
/// target.
#[component]
pub fn FieldList(props: &FieldListProps) -> Html {
    let inputs = &props.inputs;
    let is_expanded = use_state(|| false);
    // A revealed field stays, so that it does not vanish when the user clears it.
    let revealed = use_mut_ref(Vec::<Field>::new);
    let mut on_demand_count = 0;
    let mut is_shown = |field: &Field| {
        let tier = visibility(*field, &inputs.plan);
        let mut revealed = revealed.borrow_mut();
        if tier == Visibility::Common || revealed.contains(field) {
            return true;
        }
        if inputs.must_show(*field) {
            revealed.push(*field);
            return true;
        }
        on_demand_count += usize::from(tier == Visibility::OnDemand);
        tier == Visibility::OnDemand && *is_expanded
    };
    let mut groups = Vec::new();
    for (title, fields) in &props.groups {
        let shown: Vec<Field> = fields.iter().copied().filter(&mut is_shown).collect();
        if !shown.is_empty() {
            groups.push(group(inputs, title, &shown));
        }
    }
    let toggle = {
        let is_expanded = is_expanded.clone();
        Callback::from(move |_: MouseEvent| is_expanded.set(!*is_expanded))
    };
    let label = if *is_expanded {
        "Fewer settings".to_owned()
    } else {
        format!("More settings ({on_demand_count})")
    };
    html! {
        <div class="field-list">
            <div class="field-groups">{ for groups }</div>
            <div class="field-actions no-print">
                if on_demand_count > 0 {
                    <button type="button" class="more-settings" aria-expanded={is_expanded.to_string()} onclick={toggle}>
                        { label }{ Icon::Dropdown.html() }
                    </button>
                }
                if *is_expanded || on_demand_count == 0 {
                    { props.advanced.clone() }
                }
                { props.actions.clone() }
            </div>
        </div>
    }
}

fn group(inputs: &FormInputs, title: &'static str, fields: &[Field]) -> Html {
    let grid = html! {
        <div class="form-grid">{ for fields.iter().map(|field| inputs.input(*field, false)) }</div>
    };
    if title.is_empty() {
        html! { <div key={title}>{ grid }</div> }
    } else {
        html! { <fieldset key={title}><legend>{ title }</legend>{ grid }</fieldset> }
    }
}
