//! The start page with its three tasks. It is prerendered, so every choice is a link.

use yew::prelude::*;

use crate::kit::{Icon, sends};
use crate::page::{Opened, Page};

/// A bar of a schematic chart: its class, row, start and length, both in percent of the width.
type Bar = (&'static str, u8, u8, u8);

struct Task {
    view: &'static str,
    title: &'static str,
    result: &'static str,
    input: &'static str,
    sketch: &'static [Bar],
}

const TASKS: [Task; 3] = [
    Task {
        view: "new",
        title: "Check my cluster",
        result: "Find out whether every VM restarts after a host fails, and what to fix if not.",
        input: "Takes an export, or one short form",
        sketch: &[
            ("lost", 0, 0, 100),
            ("load", 1, 0, 58),
            ("new", 1, 59, 28),
            ("load", 2, 0, 66),
            ("new", 2, 67, 30),
        ],
    },
    Task {
        view: "calculator",
        title: "Estimate migration downtime",
        result: "See how long a VM is down in a live migration, a quick migration or a host failure.",
        input: "Takes a VM size and a link speed",
        sketch: &[
            ("load", 0, 0, 40),
            ("new", 0, 41, 3),
            ("new", 1, 0, 58),
            ("new", 2, 0, 100),
        ],
    },
    Task {
        view: "size",
        title: "Size a new cluster",
        result: "Count the hosts that your VMs need on each platform, with capacity for failures.",
        input: "Takes your VMs and a host size",
        sketch: &[
            ("load", 0, 0, 32),
            ("load", 0, 34, 32),
            ("load", 0, 68, 32),
            ("load", 1, 0, 32),
            ("load", 1, 34, 32),
            ("load", 1, 68, 32),
            ("new", 2, 0, 32),
        ],
    },
];

/// The three tasks and a link to the example.
pub fn start(page: Page<'_>) -> Html {
    let bar = |&(class, row, start, length): &Bar| {
        html! { <rect {class} x={format!("{start}%")} y={(1 + 26 * row).to_string()} width={format!("{length}%")} height="18" rx="5" /> }
    };
    let task = |task: &Task| {
        html! {
            <li class="card">
                <svg class="start-sketch" aria-hidden="true">{ for task.sketch.iter().map(bar) }</svg>
                <h2>{ page.link(task.view, html! { task.title }) }{ Icon::Chevron.html() }</h2>
                <p>{ task.result }</p>
                <small>{ task.input }</small>
            </li>
        }
    };
    html! {
        <div class="start-page">
            <h1>{ "Can your cluster survive a host failure?" }</h1>
            <p class="soft">
                { "Headroom plans failover capacity for Hyper-V, Azure Local, vSphere, Proxmox VE, XCP-ng and Nutanix." }
            </p>
            <ul class="cols3">{ for TASKS.iter().map(task) }</ul>
            <p class="soft">
                if page.model.has_cluster() {
                    <button type="button" class="plain" onclick={sends(page.open, Opened::Examples)}>{ "See an example" }</button>
                } else {
                    { page.link("overview", html! { "See an example" }) }{ " with 120 VMs on 12 hosts." }
                }
                <span class="phone-only">{ " Headroom runs in your browser. Nothing is uploaded." }</span>
            </p>
        </div>
    }
}
