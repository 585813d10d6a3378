//! The header of every printed page, with the subject and the date.

use yew::prelude::*;

use super::report_layout::use_current_date;
use super::{Page, clusters};
use crate::routes::Section;
use crate::state::ViewSubject;

/// The header for the open view.
pub fn print_header(page: Page<'_>) -> Html {
    let (model, route) = (page.model, page.model.route());
    let is_about_fleet = route.section == Section::Fleet || model.subject() == ViewSubject::Fleet;
    let subject = match model.clusters.as_ref().filter(|_| is_about_fleet) {
        Some(fleet) => clusters::report_title(fleet),
        None if !model.has_cluster() || route.section == Section::Start => "Headroom".to_owned(),
        None if model.plan().name.trim().is_empty() => "Unnamed cluster".to_owned(),
        None => model.plan().name.clone(),
    };
    html! { <Header {subject} /> }
}

#[derive(Properties, PartialEq)]
struct HeaderProps {
    subject: String,
}

/// Renders the subject and the date as `data-` attributes, which only the print style sheet
/// displays.
#[component]
fn Header(props: &HeaderProps) -> Html {
    let date = use_current_date();
    html! { <div class="print-header"><p data-subject={props.subject.clone()} data-date={date} /></div> }
}
