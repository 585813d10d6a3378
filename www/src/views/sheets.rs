//! The parts that all reports share: the print button, the letterhead and the expansion of tables.

use yew::prelude::*;

use crate::browser::{listen, page};
use crate::kit::printing::{Paper, start_printing};

/// The state of the print button.
#[derive(Properties, PartialEq)]
pub struct PrintButtonProps {
    #[prop_or_default]
    pub disabled: bool,
}

/// Prints once the tables have been expanded.
#[component]
pub fn PrintButton(props: &PrintButtonProps) -> Html {
    let clicks = use_state(|| 0_u32);
    use_effect_with(*clicks, |clicks| {
        if *clicks > 0 {
            page::print();
        }
    });
    let onclick = Callback::from(move |_: MouseEvent| {
        start_printing();
        clicks.set(*clicks + 1);
    });
    html! { <button type="button" class="primary" disabled={props.disabled} {onclick}>{ "Print or save as PDF" }</button> }
}

/// The content of a report.
#[derive(Properties, PartialEq)]
pub struct SheetsProps {
    pub children: Html,
}

/// Makes tables show their first rows on screen, and every row once printing starts.
#[component]
pub fn Sheets(props: &SheetsProps) -> Html {
    let paper = use_state(|| Paper::Preview);
    {
        let paper = paper.setter();
        use_effect_with((), move |()| {
            let listener = listen::printing(move || {
                paper.set(Paper::Printed);
                start_printing();
            });
            move || drop(listener)
        });
    }
    html! { <ContextProvider<Paper> context={*paper}>{ props.children.clone() }</ContextProvider<Paper>> }
}

/// The title of a report above a line that ends with the date.
pub fn letterhead(title: &str, line: &str) -> Html {
    html! { <header class="letterhead"><h2>{ title.to_owned() }</h2><p class="soft">{ line.to_owned() }{ " · " }<Date /></p></header> }
}

/// Today's date, which only a browser knows. It is read again before printing.
#[hook]
pub fn use_today() -> String {
    let today = use_state_eq(String::new);
    let setter = today.setter();
    use_effect_with((), move |()| {
        setter.set(page::today());
        let listener = listen::printing(move || setter.set(page::today()));
        move || drop(listener)
    });
    (*today).clone()
}

#[component]
fn Date() -> Html {
    use_today().into()
}

/// A checkbox that adds a part to a report.
pub fn include(label: &str, checked: bool, onchange: Callback<Event>) -> Html {
    html! { <label class="choice"><input type="checkbox" {checked} {onchange} />{ label.to_owned() }</label> }
}

/// A titled part of a report.
pub fn part(title: &str, content: Html) -> Html {
    html! { <section key={title} class="part"><header><h2>{ title.to_owned() }</h2></header>{ content }</section> }
}

/// A list of sentences.
pub fn bullets(sentences: impl IntoIterator<Item = String>) -> Html {
    html! { <ul class="report-list">{ for sentences.into_iter().map(|text| html! { <li>{ text }</li> }) }</ul> }
}
