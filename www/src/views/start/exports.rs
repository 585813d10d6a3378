//! The cards that open an inventory export and explain how to get one.

use yew::prelude::*;

use crate::browser::dom::pick_files;
use crate::browser::{files, worker};
use crate::kit::{Card, CollapsibleCard, Icon};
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

/// The card that opens files. The whole window accepts dropped files.
pub fn drop_zone() -> Html {
    html! {
        <Card title="Or import your inventory" subtitle="An export also shows where each VM runs today.">
            <div class="start-drop">
                <span class="emblem">{ Icon::Upload.html() }</span>
                <p><b class="desktop-only">{ "Drop files here, or paste a table" }</b><small>{ "Excel, CSV, JSON or a plan file" }</small></p>
                <button type="button" class="picks-files" onclick={|_| pick_files()}>{ "Choose files…" }</button>
            </div>
        </Card>
    }
}

/// The card that explains how to get an export on each platform.
pub fn hints(dispatch: &Callback<Action>) -> Html {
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
        <CollapsibleCard title="How to get an export" subtitle="The scripts change nothing. Paste their output on this page.">
            <dl class="start-hints">
                { for SCRIPTS.map(hint) }
                <div><dt>{ "Nutanix" }</dt><dd>{ "Use a Prism or Nutanix Collector export." }</dd></div>
                <div>
                    <dt>{ "Any platform" }</dt>
                    <dd>{ "List the hosts (Host, Memory, Cores) and the VMs (VM, Memory, vCPUs, Host) in a spreadsheet." }</dd>
                </div>
            </dl>
        </CollapsibleCard>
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
