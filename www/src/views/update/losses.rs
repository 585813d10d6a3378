//! What an update takes from the user: entered values, and decisions that no longer apply.

use yew::prelude::*;

use crate::kit::use_request;
use crate::library::display_name;
use crate::requests::update::FindUpdatedFixes;
use crate::shared::Shared;
use crate::state::update::PendingUpdate;
use crate::views::clusters::lapse_sentence;

/// The most warnings about the entries of one cluster. Its list of changes has all overwritten values.
const MAX_WARNINGS: usize = 3;

/// Properties of [`Losses`].
#[derive(Properties, PartialEq)]
pub struct LossesProps {
    pub pending: Shared<PendingUpdate>,
}

/// A sentence for each loss, in all clusters of the update.
#[component]
pub fn Losses(props: &LossesProps) -> Html {
    let clusters = &props.pending.updates.clusters;
    let decided = clusters.iter().map(|cluster| cluster.result.clone());
    let decided = Vec::from_iter(decided.filter(|update| update.plan.decision.has_choice()));
    let request = use_request(FindUpdatedFixes(decided.clone()));
    let fixes = request.value.as_deref().filter(|_| !request.is_stale);
    let lapses = decided.iter().zip(fixes.into_iter().flatten()).filter_map(|(update, next)| {
        lapse_sentence(display_name(&update.plan), &update.plan.decision, next.as_ref())
    });
    let entries = clusters.iter().flat_map(|cluster| {
        let start = match clusters.len() {
            1 => String::new(),
            _ => format!("{}: ", display_name(&cluster.before)),
        };
        let warnings = cluster.result.replaced_entries().into_iter().take(MAX_WARNINGS);
        warnings.map(move |warning| format!("{start}{}", warning.cause))
    });
    entries.chain(lapses).map(|text| html! { <p class="tight">{ text }</p> }).collect()
}
