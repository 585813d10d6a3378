//! Asks whether the labels that hosts and VMs share limit where the VMs run.

use headroom_model::base::Status;
use headroom_model::model::Plan;
use headroom_model::model::labels::SITE;
use yew::prelude::*;

use crate::kit::{Card, icon, sends};
use crate::page::Page;
use crate::state::{Action, Edit, Patch};

/// A card with a question for each open label, or `None` if the plan has none.
pub(super) fn card(page: Page<'_>) -> Option<Html> {
    let names = page.model.plan().open_labels();
    (!names.is_empty()).then(|| {
        html! {
            <Card title="Possible limits"
                subtitle="Hosts and VMs have these columns in common. One affects the status only if it would change the result.">
                <ul class="note-list">{ for names.into_iter().map(|name| question(page, name)) }</ul>
            </Card>
        }
    })
}

fn question(page: Page<'_>, name: &str) -> Html {
    let text = if name.eq_ignore_ascii_case(SITE) {
        "Must each VM stay in its site?".to_owned()
    } else {
        format!("Does “{name}” limit the hosts on which a VM can run?")
    };
    let answer = |is_required| {
        let name = name.to_owned();
        let patch = Patch::new(move |plan: &mut Plan| plan.answer_label(&name, is_required));
        sends(page.dispatch, Action::Edit(Edit::Patch(patch)))
    };
    html! {
        <li>
            { icon(Status::Unknown) }
            <p>{ text }</p>
            <button type="button" onclick={answer(true)}>{ "Yes" }</button>
            <button type="button" onclick={answer(false)}>{ "No" }</button>
        </li>
    }
}
