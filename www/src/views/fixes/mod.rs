//! Ranked fixes, and the preview of a fix.

use yew::prelude::*;

use super::Page;
use super::topic::{Part, Topic};
use super::what_if::dials;
use crate::kit::Card;
use crate::report::Answered;

/// The overview's card of fixes.
pub fn fixes(page: Page<'_>, _: &Answered) -> Html {
    html! { <Card title="How to fix it"><Topic topic="next" part={Part::Actions} />{ dials(page) }</Card> }
}
