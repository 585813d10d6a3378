//! The Migration section: the calculator, all VMs, the patch window and calibration.

mod all_vms;
mod calculator;
mod calibrate;
mod form;
mod results;
mod window;

use yew::prelude::*;

use super::Page;
use crate::kit::{Card, sends};
use crate::page::Opened;
use crate::plan::inputs::Inputs;
use crate::state::Field;

pub use calculator::calculator;

/// The migration times of the cluster's VMs.
pub fn all_vms(page: Page<'_>) -> Html {
    if page.model.answers().is_none() {
        return page.without_answers();
    }
    let paths = [
        "network.linkGigabitsPerSecond",
        "network.links",
        "network.sharePercent",
    ];
    let add_vms = html! { <a class="button" href={page.href("plan/vms")} onclick={page.on_link("plan/vms")}>{ "Add VMs" }</a> };
    let is_calibrating = page.model.look.view == "calibrate";
    let button = html! {
        if !is_calibrating {
            <button type="button" onclick={calibrate::open(page)}>{ "Calibrate from logs" }</button>
        }
    };
    html! {
        <>
            if is_calibrating {
                { calibrate::calibrate(page) }
            }
            <all_vms::AllVms settings={settings(page, "Migration network", &paths, button)} {add_vms} />
        </>
    }
}

/// The rolling update of all hosts.
pub fn patch_window(page: Page<'_>) -> Html {
    if page.model.answers().is_none() {
        return page.without_answers();
    }
    let paths = [
        "operations.patchMinutes",
        "operations.hostsAtOnce",
        "network.concurrent",
    ];
    html! { <window::Window inputs={Inputs::of(page)} settings={settings(page, "Update settings", &paths, Html::default())} /> }
}

/// The settings of the plan that affect a view most.
fn settings(page: Page<'_>, title: &'static str, paths: &[&'static str], actions: Html) -> Html {
    let inputs = Inputs::of(page);
    let input = |path: &&'static str| inputs.input(Field::Setting(path), false);
    html! {
        <Card {title} subtitle="Edits here are saved in the plan." class="migration-settings">
            <div class="migration-fields">{ for paths.iter().map(input) }</div>
            <div class="inline no-print">
                { actions }
                <button type="button" class="plain" aria-haspopup="dialog" onclick={sends(page.open, Opened::Settings)}>
                    { "More migration settings…" }
                </button>
            </div>
        </Card>
    }
}
