//! The start page with its three tasks. It is prerendered, so every choice is a link.

use yew::prelude::*;

use crate::kit::{Icon, sends};
use crate::page::{Opened, Page};

/// A card that links to a view, and describes its result and the input it needs.
struct Task {
    view: &'static str,
    icon: Icon,
    title: &'static str,
    result: &'static str,
    input: &'static str,
}

const TASKS: [Task; 3] = [
    Task {
        view: "new",
        icon: Icon::ShieldCheck,
        title: "Check my cluster",
        result: "Find out whether every VM restarts after a host fails, and what to fix.",
        input: "From an export or one short form",
    },
    Task {
        view: "calculator",
        icon: Icon::Migrate,
        title: "Estimate migration downtime",
        result: "See how long a VM is down when it moves, or when its host fails.",
        input: "From a VM size and a link speed",
    },
    Task {
        view: "size",
        icon: Icon::Servers,
        title: "Size a new cluster",
        result: "Count the hosts that your VMs need on each platform, including spares.",
        input: "From your VMs and a host size",
    },
];

/// The three tasks and a link to the example.
pub fn start(page: Page<'_>) -> Html {
    let task = |task: &Task| {
        html! {
            <li class="card">
                <span class="emblem">{ task.icon.html() }</span>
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
