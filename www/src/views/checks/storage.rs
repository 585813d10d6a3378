//! The Storage tab of the inventory: its settings, the utilization of each pool, and the redundancy.

use headroom_model::model::StorageKind;
use yew::prelude::*;

use crate::kit::{Card, meter, use_request};
use crate::page::Page;
use crate::plan;
use crate::requests::checks::{PoolUse, SpaceUse, StorageUse};
use crate::views::topic::Topic;

/// Renders the tab. Results go below the form, so that it does not shift during typing. The
/// `storage` URL puts them first.
pub fn storage(page: Page<'_>) -> Html {
    let results = storage_results(page);
    let (above, below) = match page.model.view_state.view.as_str() {
        "storage" => (results, None),
        _ => (None, results),
    };
    html! { <><>{ for above }</>{ plan::storage(page) }<>{ for below }</></> }
}

/// The utilization and the redundancy, if the plan has results and a storage type.
pub fn storage_results(page: Page<'_>) -> Option<Html> {
    page.model.answers()?;
    (page.model.assessed_plan().storage_kind() != StorageKind::NotTold).then(|| {
        html! {
            <>
                <Capacity />
                <Topic topic="storage" title="Redundancy and space" on_demand=true
                    subtitle="How the data is stored, and the usable space after each failure." />
            </>
        }
    })
}

#[component]
fn Capacity() -> Html {
    let request = use_request(StorageUse);
    let pools = request.value.as_deref();
    html! {
        <Card title="Storage capacity" class={classes!("with-progress", request.classes())}>
            <div>
                if pools.is_some_and(Vec::is_empty) {
                    <p class="soft">{ "The size of the storage is not specified, so its free space is not checked." }</p>
                }
                { for pools.into_iter().flatten().map(pool) }
            </div>
            { request.status_line() }
        </Card>
    }
}

/// Renders a pool's current utilization, followed by a meter for each scenario.
fn pool(pool: &PoolUse) -> Html {
    let current = pool.meters.first().and_then(|current| current.share);
    html! {
        <div class="pool-use">
            if !pool.name.is_empty() {
                <h3>{ &pool.name }</h3>
            }
            if current == Some(0.0) {
                <p>{ "Enter disk sizes to check the space." }</p>
            } else if let Some(share) = current {
                <p class="hero">{ percent(share) }{ " " }<span>{ "of the usable space is in use" }</span></p>
            }
            <ul>{ for pool.meters.iter().map(space) }</ul>
            if current.is_some() {
                <p class="caption">{ "The tick on each meter marks 100% of the usable space." }</p>
            }
        </div>
    }
}

/// Renders the meter of the space used in one scenario.
fn space(space: &SpaceUse) -> Html {
    html! {
        <li>
            <b>{ &space.scenario }</b>
            if let Some(share) = space.share {
                { meter(share) }
                <span><b class={(share > 1.0).then_some("broken")}>{ percent(share) }</b>{ " · " }{ &space.amounts }</span>
            } else {
                <span class="soft">{ &space.amounts }</span>
            }
        </li>
    }
}

/// A share in whole percent, rounded up so that an overfull pool never shows 100%.
fn percent(share: f64) -> String {
    format!("{}%", (share * 100.0 - 1e-9).ceil().max(0.0) as u64)
}
