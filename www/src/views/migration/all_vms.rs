//! The All VMs tab: the longest downtimes, the slowest migrations, and a table of every VM.

use yew::prelude::*;

use super::results;
use crate::kit::table::{DataTable, PrintMode};
use crate::kit::{Card, Icon, empty_state, note, use_request};
use crate::requests::migration::AllVmTimes;
use crate::shared::ShownPlan;
use crate::views::topic::Topic;

/// The parts of the tab that act on the plan.
#[derive(Properties, PartialEq)]
pub struct AllVmsProps {
    /// The card with the network settings.
    pub settings: Html,
    /// The action of the empty state.
    pub add_vms: Html,
}

/// Renders the tab. In a report, the settings are omitted.
#[component]
pub fn AllVms(props: &AllVmsProps) -> Html {
    let response = use_request(AllVmTimes);
    let is_report = use_context::<PrintMode>().is_some();
    let content = match (response.value.as_deref(), &response.plan) {
        (Some(Some(times)), Some(shown_plan)) => html! {
            <>
                { results::cards(&times.cards, None) }
                <div class={if is_report { "stack" } else { "split" }}>
                    <Card title="Slowest migrations" subtitle={times.conditions.clone()} class="time-chart-card"
                        actions={results::legend()}>
                        { results::chart(&times.chart, "VMs") }
                        { note(html! { &times.takeaway }, Html::default()) }
                    </Card>
                    if !is_report {
                        { props.settings.clone() }
                    }
                </div>
                <Card title="Times per VM" class="migration-table">
                    <ContextProvider<ShownPlan> context={shown_plan.clone()}>
                        <DataTable table={times.table.clone()} />
                    </ContextProvider<ShownPlan>>
                </Card>
                <Topic topic="curves" title="Effect of memory and link speed" on_demand={true} />
                <Topic topic="times" title="Downtime ranges by method" on_demand={true} />
                <Topic topic="migration" title="Uncertainty and possible fixes" on_demand={true} />
            </>
        },
        (Some(None), _) => {
            let text = "Migration times appear here when the cluster has VMs.";
            empty_state(
                Icon::Migrate,
                "No VMs to migrate",
                text,
                props.add_vms.clone(),
            )
        }
        _ => Html::default(),
    };
    html! {
        <div id="vm-times" class="stack migration-view" aria-busy={response.is_loading.to_string()}>
            { content }
            { results::progress(&response) }
        </div>
    }
}
