//! Compares the platform's admission control rules with the proved result. Other vendors' rules are
//! shown on demand.

use headroom::report::rules::METHOD;
use yew::prelude::*;

use crate::kit::table::{DataTable, PrintMode};
use crate::kit::{CollapsibleCard, use_request};
use crate::page::Page;
use crate::requests::checks::CompareRules;
use crate::views::topic::Topic;

/// Renders the comparison. A report omits the collapsed sections.
pub fn vendor_rules(_: Page<'_>) -> Html {
    html! { <Rules /> }
}

#[component]
fn Rules() -> Html {
    let request = use_request(CompareRules);
    let is_report = use_context::<PrintMode>().is_some();
    let Some(rules) = request.value.as_deref().and_then(Option::as_ref) else {
        return html! { <div key="waiting" class={classes!("card", request.classes())}>{ request.status_line() }</div> };
    };
    let has_platform_rules = !rules.platform_rules.rows.is_empty();
    html! {
        <div key="result" class={classes!("stack", "with-progress", request.classes())}>
            <section class="card vendor-rules" aria-label="Vendor admission rules">
                <h2 class="big">{ &rules.title }</h2>
                <p class="soft">{ &rules.headline }</p>
                <DataTable table={if has_platform_rules { rules.platform_rules.clone() } else { rules.other_rules.clone() }} />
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
            if has_platform_rules && !is_report {
                <CollapsibleCard title="Rules of other vendors" subtitle="The same cluster, judged by the rules of other platforms.">
                    <DataTable table={rules.other_rules.clone()} />
                </CollapsibleCard>
            }
            if let Some(table) = rules.by_failures.as_ref().filter(|_| !is_report) {
                <CollapsibleCard title="More or fewer failures" subtitle="Whether each rule is correct for other numbers of failed hosts.">
                    <DataTable table={table.clone()} />
                </CollapsibleCard>
            }
            if !is_report {
                <Topic topic="platforms" title="Other platforms" on_demand=true
                    subtitle="The status that the same hosts and VMs would have on each platform." />
            }
            { request.status_line() }
        </div>
    }
}
