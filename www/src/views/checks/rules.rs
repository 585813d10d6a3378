//! The Vendor rules view: the platform's admission rules beside the proved result, and others on demand.

use headroom::report::rules::METHOD;
use yew::prelude::*;

use crate::ask::checks::CompareRules;
use crate::kit::table::DataTable;
use crate::kit::{Folded, use_request};
use crate::page::Page;
use crate::views::topic::Topic;

/// The view.
pub fn vendor_rules(page: Page<'_>) -> Html {
    if page.model.answers().is_none() {
        return page.without_answers();
    }
    html! {
        <>
            <Rules />
            <Topic topic="platforms" title="Other platforms" on_demand=true
                subtitle="The status that the same hosts and VMs would have on each platform." />
        </>
    }
}

#[component]
fn Rules() -> Html {
    let requested = use_request(CompareRules);
    let Some(rules) = requested.value.as_deref().and_then(Option::as_ref) else {
        return html! { <div key="waiting" class={classes!("card", requested.classes())}>{ requested.state() }</div> };
    };
    let has_own = !rules.own.rows.is_empty();
    html! {
        <div key="result" class={classes!("stack", "with-progress", requested.classes())}>
            <section class="card" aria-label="Vendor admission rules">
                <h2 class="big">{ &rules.title }</h2>
                <p class="soft">{ &rules.headline }</p>
                <DataTable table={if has_own { rules.own.clone() } else { rules.others.clone() }} />
                <p class="remark soft">
                    { "A rule is too strict if it rejects a failure that the cluster survives, and dangerous if it accepts \
                       one that the cluster does not." }
                </p>
                { for rules.domains.iter().map(|note| html! { <p class="remark soft">{ note }</p> }) }
                <details>
                    <summary>{ "How the rules are compared" }</summary>
                    { for METHOD.map(|note| html! { <p class="remark soft">{ note }</p> }) }
                </details>
            </section>
            if has_own {
                <Folded title="Rules of other vendors" subtitle="The same cluster, judged by the rules of other platforms.">
                    <DataTable table={rules.others.clone()} />
                </Folded>
            }
            if let Some(table) = &rules.by_failures {
                <Folded title="More or fewer failures" subtitle="Whether each rule is correct for other numbers of failed hosts.">
                    <DataTable table={table.clone()} />
                </Folded>
            }
            { requested.state() }
        </div>
    }
}
