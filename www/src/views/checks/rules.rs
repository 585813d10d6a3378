//! The platform's admission rules beside the proved result, and others on demand.

use headroom::report::rules::METHOD;
use yew::prelude::*;

use crate::ask::checks::CompareRules;
use crate::kit::table::{DataTable, Paper};
use crate::kit::{Folded, use_request};
use crate::page::Page;
use crate::views::topic::Topic;

/// The comparison. A report has only the rules of the cluster's platform.
pub fn vendor_rules(_: Page<'_>) -> Html {
    html! { <Rules /> }
}

#[component]
fn Rules() -> Html {
    let requested = use_request(CompareRules);
    let is_report = use_context::<Paper>().is_some();
    let Some(rules) = requested.value.as_deref().and_then(Option::as_ref) else {
        return html! { <div key="waiting" class={classes!("card", requested.classes())}>{ requested.state() }</div> };
    };
    let has_own = !rules.own.rows.is_empty();
    html! {
        <div key="result" class={classes!("stack", "with-progress", requested.classes())}>
            <section class="card vendor-rules" aria-label="Vendor admission rules">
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
            if has_own && !is_report {
                <Folded title="Rules of other vendors" subtitle="The same cluster, judged by the rules of other platforms.">
                    <DataTable table={rules.others.clone()} />
                </Folded>
            }
            if let Some(table) = rules.by_failures.as_ref().filter(|_| !is_report) {
                <Folded title="More or fewer failures" subtitle="Whether each rule is correct for other numbers of failed hosts.">
                    <DataTable table={table.clone()} />
                </Folded>
            }
            if !is_report {
                <Topic topic="platforms" title="Other platforms" on_demand=true
                    subtitle="The status that the same hosts and VMs would have on each platform." />
            }
            { requested.state() }
        </div>
    }
}
