//! The Help dialog: the version, the statuses, the terms, the limits and the keyboard shortcuts.

use headroom_assess::assess::checks::SummaryStatus;
use yew::prelude::*;

use crate::kit::{Dialog, pill};
use crate::routes::ROUTES;

const STATUSES: [(SummaryStatus, &str, &str); 4] = [
    (
        SummaryStatus::Safe,
        "Safe",
        "If no more hosts fail than you planned for, every VM that HA protects restarts and fits.",
    ),
    (
        SummaryStatus::Tight,
        "Tight",
        "The cluster meets your target, but only just. For example, one more VM would be too many, \
         or the storage is nearly full.",
    ),
    (
        SummaryStatus::Unconfirmed,
        "Unconfirmed",
        "No check fails, but Headroom cannot confirm one of them. The headline names what is unknown.",
    ),
    (
        SummaryStatus::NotSafe,
        "Not safe",
        "A failure within your target would leave a VM down, overfill a host, or stop the cluster.",
    ),
];

const TERMS: [(&str, &str); 10] = [
    (
        "Target (N+1)",
        "How many hosts must be able to fail at the same time. N+1 means any one host, and N+2 any two.",
    ),
    (
        "Headroom",
        "How many VMs of your typical size you can add while the cluster still meets the target.",
    ),
    (
        "Placement",
        "Which VM runs on which host. If you enter only counts and sizes, Headroom spreads the VMs \
         evenly. Import your inventory to check where they really run.",
    ),
    (
        "Host reserve",
        "The memory that a host keeps for its hypervisor and its storage. VMs cannot use it.",
    ),
    (
        "HA scheduler",
        "The part of high availability (HA) that picks a new host for each VM after a failure. It \
         can pick badly, so enough memory in total does not guarantee a restart.",
    ),
    (
        "Quorum and witness",
        "Most clusters keep running only while a majority of their votes is online. A witness is an \
         extra vote outside the hosts, such as a file share or a quorum device.",
    ),
    (
        "Live migration",
        "Moves a VM to another host while it runs. The VM pauses briefly at the end.",
    ),
    (
        "Quick migration",
        "Saves a VM to storage, and restores it on another host. The VM is down the whole time.",
    ),
    ("Drain", "Moves all VMs off a host, so that you can patch or repair it."),
    (
        "Guest cluster",
        "An application that runs in VMs on different hosts, and fails over between those VMs.",
    ),
];

const LIMITS: [&str; 4] = [
    "NUMA, ballooning, memory deduplication, disk and network load, and performance inside a VM \
     are not modeled.",
    "Headroom does not connect to your cluster. An answer covers only what you entered or \
     imported, and the line below it names what is assumed.",
    "Headroom simulates where each platform restarts VMs. Only the simulations of Pacemaker and Proxmox VE were compared \
     with the real program or its tests.",
    "Migration and outage times are estimates, with wide ranges until you enter measured values.",
];

/// The keys and the description of each shortcut that does not open a view.
const SHORTCUTS: [(&str, &str); 12] = [
    ("Ctrl+Z", "Undo"),
    ("Ctrl+Shift+Z", "Redo"),
    ("Ctrl+V", "Import the clipboard"),
    ("Arrow keys", "Move between tabs or hosts"),
    ("← or →", "Select a VM in Placement"),
    ("↑ or ↓", "Move the selected VM to another host"),
    ("Arrow keys, Enter", "Go to the next cell of an inventory table"),
    ("Tab", "Go to the next cell after typing; otherwise leave the table"),
    ("Ctrl+D", "Copy the value from the cell above"),
    ("Esc", "Discard what you typed in a cell"),
    ("/", "Search the rows of this view"),
    ("?", "Open this help"),
];

/// Renders the dialog.
pub fn help(on_close: Callback<()>) -> Html {
    let entry =
        |term: Html, text: &'static str| html! { <div><dt>{ term }</dt><dd>{ text }</dd></div> };
    html! {
        <Dialog title="Help" class="help" {on_close}>
            <p class="soft">
                { concat!("Headroom ", env!("CARGO_PKG_VERSION"), " checks whether your VMs restart after a host fails, \
                   how long they are down when they move, and where they should run.") }
            </p>
            <h3>{ "Statuses" }</h3>
            <dl>{ for STATUSES.map(|(status, label, text)| entry(pill(status.tone(), label), text)) }</dl>
            <h3>{ "Terms" }</h3>
            <dl>{ for TERMS.map(|(term, text)| entry(html! { term }, text)) }</dl>
            <h3>{ "What Headroom does not model" }</h3>
            <ul>{ for LIMITS.map(|text| html! { <li>{ text }</li> }) }</ul>
            <h3>{ "Keyboard shortcuts" }</h3>
            { shortcuts() }
            <form method="dialog"><button>{ "Close" }</button></form>
        </Dialog>
    }
}

fn shortcuts() -> Html {
    let views = ROUTES.iter().filter_map(|route| {
        let mut breadcrumb = vec![route.section.title(), route.title];
        breadcrumb.dedup();
        let keys = format!("G, then {}", route.letter?.to_uppercase());
        Some((keys, breadcrumb.join(" › ")))
    });
    let general = SHORTCUTS.map(|(keys, description)| (keys.to_owned(), description.to_owned()));
    let row = |(keys, description): (String, String)| {
        html! { <div><dt><kbd>{ keys }</kbd></dt><dd>{ description }</dd></div> }
    };
    html! { <dl class="shortcuts">{ for general.into_iter().chain(views).map(row) }</dl> }
}
