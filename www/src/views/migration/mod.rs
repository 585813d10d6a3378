//! The Migration section.

use yew::prelude::*;

use super::topic::Topic;
use super::{Page, learning};
use crate::plan::inputs::Inputs;
use crate::state::Field;

/// The migration calculator.
pub fn calculator(_: Page<'_>) -> Html {
    Html::default()
}

/// Calibration from migration logs.
pub fn calibrate(page: Page<'_>) -> Html {
    html! { <learning::Learning dispatch={page.dispatch.clone()} /> }
}

/// Settings that a view is about, to be tried out beside its answers.
fn tries(page: Page<'_>, paths: &[&'static str]) -> Html {
    let inputs = Inputs::of(page);
    let input = |path: &&'static str| inputs.input(Field::Setting(path), false);
    html! {
        <div class="settings tries no-print" role="group" aria-label="What if?">{ for paths.iter().map(input) }</div>
    }
}

pub fn all_vms(page: Page<'_>) -> Html {
    html! {
        <>
            { tries(page, &["network.linkGigabitsPerSecond", "network.sharePercent", "network.concurrent"]) }
            <Topic topic="times" title="Downtime per VM" />
            <Topic topic="curves" title="Effect of memory and link speed" />
            <Topic topic="migration" title="Ranges and improvements" />
        </>
    }
}

pub fn patch_window(page: Page<'_>) -> Html {
    html! {
        <>
            { tries(page, &["operations.patchMinutes", "operations.hostsAtOnce"]) }
            <Topic topic="night" title="Maintenance window" />
        </>
    }
}
