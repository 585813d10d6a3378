//! The parts that all reports share: the print button, the letterhead and the expansion of tables.

use headroom_model::model::Plan;
use headroom_text::report::inventory_dates;
use yew::prelude::*;

use crate::browser::{dom, listen};
use crate::kit::printing::{PrintMode, start_printing};

/// An inventory that is older gets a warning. The limit is an assumption.
const MAX_DAYS: f64 = 90.0;
const MILLISECONDS_PER_DAY: f64 = 86_400_000.0;

/// The state of the print button.
#[derive(Properties, PartialEq)]
pub struct PrintButtonProps {
    #[prop_or_default]
    pub disabled: bool,
}

/// Prints once the tables have been expanded.
#[component]
pub fn PrintButton(props: &PrintButtonProps) -> Html {
    let disabled = use_context::<Calculating>().is_some_and(|state| *state.0) || props.disabled;
    // Printing runs in an effect, so that it follows the render that expands the tables.
    let clicks = use_state(|| 0_u32);
    use_effect_with(*clicks, |clicks| {
        if *clicks > 0 {
            dom::print();
        }
    });
    let onclick = Callback::from(move |_: MouseEvent| {
        start_printing();
        clicks.set(*clicks + 1);
    });
    html! { <button type="button" class="primary" {disabled} {onclick}>{ "Print or save as PDF" }</button> }
}

/// Whether a part of the report is still being calculated.
#[derive(Clone, PartialEq)]
struct Calculating(UseStateHandle<bool>);

/// Disables the report's [`PrintButton`] while the calling part is being calculated.
#[hook]
pub fn use_calculating(is_pending: bool) {
    let state = use_context::<Calculating>();
    use_effect_with(is_pending, move |is_pending| {
        if let Some(state) = state {
            state.0.set(*is_pending);
        }
    });
}

/// The content of a report.
#[derive(Properties, PartialEq)]
pub struct PrintableProps {
    pub children: Html,
}

/// Makes tables show their first rows on screen, and every row once printing starts.
#[component]
pub fn Printable(props: &PrintableProps) -> Html {
    let mode = use_state(|| PrintMode::Preview);
    {
        let mode = mode.setter();
        use_effect_with((), move |()| {
            let listener = listen::before_print(move || {
                mode.set(PrintMode::Printing);
                start_printing();
            });
            move || drop(listener)
        });
    }
    let calculating = Calculating(use_state_eq(|| false));
    html! {
        <ContextProvider<PrintMode> context={*mode}>
            <ContextProvider<Calculating> context={calculating}>{ props.children.clone() }</ContextProvider<Calculating>>
        </ContextProvider<PrintMode>>
    }
}

/// The title of a report above a line that ends with the date.
pub fn letterhead(title: &str, subtitle: &str) -> Html {
    html! { <header class="letterhead"><h2>{ title.to_owned() }</h2><p class="soft">{ subtitle.to_owned() }{ " · " }<Date /></p></header> }
}

/// The words that follow the source of these plans, such as ", inventory of 2026-12-03". They may be empty.
pub fn inventory_suffix<'a>(plans: impl Iterator<Item = &'a Plan>) -> String {
    let dates = inventory_dates(plans.map(|plan| plan.inventory_date));
    dates.map(|dates| format!(", inventory of {dates}")).unwrap_or_default()
}

/// A warning if the inventory of one of these plans is old.
pub fn age_warning<'a>(plans: impl Iterator<Item = &'a Plan>) -> Html {
    // Only a browser has a clock.
    let dates =
        plans.filter_map(|plan| plan.inventory_date).filter(|_| cfg!(target_arch = "wasm32"));
    let ages = dates.map(|date| js_sys::Date::now() - js_sys::Date::parse(&date.to_string()));
    let days = ages.fold(0.0, f64::max) / MILLISECONDS_PER_DAY;
    html! {
        if days > MAX_DAYS {
            <p class="tight">{ format!("The inventory is {} days old, so hosts and VMs may have changed since.", days as u32) }</p>
        }
    }
}

/// The current date, which is empty during prerendering. It is refreshed before printing.
#[hook]
pub fn use_current_date() -> String {
    // The first render has the date, because a line that wraps later would move the report.
    let date = use_state_eq(|| {
        if cfg!(target_arch = "wasm32") { dom::current_date() } else { String::new() }
    });
    let setter = date.setter();
    use_effect_with((), move |()| {
        let listener = listen::before_print(move || setter.set(dom::current_date()));
        move || drop(listener)
    });
    (*date).clone()
}

#[component]
fn Date() -> Html {
    use_current_date().into()
}

/// A checkbox that adds a section to a report.
pub fn include_checkbox(label: &str, checked: bool, onchange: Callback<Event>) -> Html {
    html! { <label class="choice"><input type="checkbox" {checked} {onchange} />{ label.to_owned() }</label> }
}

/// A titled section of a report.
pub fn report_section(title: &str, content: Html) -> Html {
    html! { <section key={title} class="part"><header><h2>{ title.to_owned() }</h2></header>{ content }</section> }
}

/// A list of sentences.
pub fn bullets(sentences: impl IntoIterator<Item = String>) -> Html {
    html! { <ul class="report-list">{ for sentences.into_iter().map(|text| html! { <li>{ text }</li> }) }</ul> }
}
