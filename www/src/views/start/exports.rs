//! The drop zone, which opens an inventory export and explains how to get one.

use web_sys::HtmlDetailsElement;
use yew::prelude::*;

use crate::browser::dom::pick_files;
use crate::browser::{files, worker};
use crate::kit::Icon;
use crate::requests::collect::Script;
use crate::requests::open::OpenError;
use crate::state::{Action, Notice};

/// The collection script of each platform, as `(platform, text before, script, text after)`.
const SCRIPTS: [(&str, &str, Script, &str); 5] = [
    (
        "VMware vSphere",
        "Use an RVTools export. To include DRS rules, run ",
        Script::Vsphere,
        " in PowerCLI.",
    ),
    (
        "Hyper-V, Azure Local",
        "Copy ",
        Script::HyperV,
        r" to a node. As an administrator, run: powershell.exe -ExecutionPolicy Bypass -File .\hyper-v.ps1",
    ),
    ("Proxmox VE", "Run ", Script::Proxmox, " as root on a node."),
    ("XCP-ng, XenServer", "Run ", Script::XcpNg, " on a pool host."),
    ("KVM with Pacemaker", "Run ", Script::Pacemaker, " as root on a node."),
];

/// Properties of [`DropZone`].
#[derive(Properties, PartialEq)]
pub struct DropZoneProps {
    pub dispatch: Callback<Action>,
}

/// The invitation to import an inventory. The whole window accepts dropped files.
#[component]
pub fn DropZone(props: &DropZoneProps) -> Html {
    // The hints are rendered on demand, which keeps them out of the prerendered page.
    let is_open = use_state_eq(|| false);
    let ontoggle = {
        let is_open = is_open.setter();
        Callback::from(move |event: Event| {
            is_open.set(event.target_unchecked_into::<HtmlDetailsElement>().open());
        })
    };
    html! {
        <section class="start-drop no-print">
            <span class="emblem">{ Icon::Upload.html() }</span>
            <div>
                <h2>{ "Import your inventory to check where the VMs really run" }</h2>
                <p class="soft desktop-only">{ "Drop an Excel, CSV or JSON file here, or paste a table." }</p>
            </div>
            <button type="button" class="picks-files" onclick={|_| pick_files()}>{ "Choose files…" }</button>
            <details {ontoggle}>
                <summary id="export-hints">{ "How to get an export" }</summary>
                if *is_open { { hints(&props.dispatch) } }
            </details>
        </section>
    }
}

/// How to get an export on each platform.
fn hints(dispatch: &Callback<Action>) -> Html {
    let hint = |(platform, before, script, after): (
        &'static str,
        &'static str,
        Script,
        &'static str,
    )| {
        let name = script.file_name();
        html! {
            <div>
                <dt>{ platform }</dt>
                <dd>
                    { before }
                    <button type="button" class="plain" aria-label={format!("Save {name}")} onclick={save_script(script, dispatch)}>{ name }</button>
                    { after }
                </dd>
            </div>
        }
    };
    html! {
        <>
            <p class="soft">{ "The scripts change nothing. Paste their output on this page." }</p>
            <dl class="start-hints">
                { for SCRIPTS.map(hint) }
                <div><dt>{ "Nutanix" }</dt><dd>{ "Use a Prism or Nutanix Collector export." }</dd></div>
                <div>
                    <dt>{ "Any platform" }</dt>
                    <dd>{ "List the hosts (Host, Memory, Cores) and the VMs (VM, Memory, vCPUs, Host) in a spreadsheet." }</dd>
                </div>
            </dl>
        </>
    }
}

fn save_script(script: Script, dispatch: &Callback<Action>) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        let dispatch = dispatch.clone();
        worker::send_detached(script, None, move |text| {
            let notice = match text {
                Some(text) if files::save(script.file_name(), "text/plain", &text) => return,
                Some(_) => Notice::failure("The browser could not save the file."),
                None => Notice::open_failed(&OpenError::worker_failed()),
            };
            dispatch.emit(Action::Notify(notice));
        });
    })
}
