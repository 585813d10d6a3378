//! The first visit.

use yew::prelude::*;

use super::Page;
use super::ways_in::ways_in;

/// The three tasks of a first visit.
pub fn start(page: Page<'_>) -> Html {
    html! { <><h1>{ "Headroom" }</h1>{ page.link("overview", html! { "See an example" }) }</> }
}

/// The import and the quick form.
pub fn check_my_cluster(page: Page<'_>) -> Html {
    ways_in(page)
}

/// What the overview shows below its heading for a plan without hosts and VMs.
pub fn empty_plan(page: Page<'_>) -> Html {
    ways_in(page)
}
