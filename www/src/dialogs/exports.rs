//! The export dialog. A worker writes each file that needs an analysis, and charts are converted to
//! PNG here.

use std::rc::Rc;

use headroom_model::edit::names::members;
use headroom_model::model::Plan;
use headroom_output::export::{KINDS, plan_file, unsupported};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::browser::{clipboard, files, worker};
use crate::kit::Dialog;
use crate::requests::fixes::{ScriptKind, ToScript};
use crate::requests::plan_io::{Exported, ToExport};
use crate::shared::Shared;
use crate::state::{Action, Notice};

/// The message for an export that has no content.
const NOTHING_TO_EXPORT: &str =
    "There is nothing to export. The plan has errors, or this export does not apply to it.";
const NOT_LOADED: &str = "The export could not be loaded. Check your connection and try again.";
const REFUSED: &str = "The browser refused this action. Save the file instead.";

/// The action of an export button.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Command {
    Copy,
    Save,
    Png,
}

const TEXT_COMMANDS: &[Command] = &[Command::Copy, Command::Save];
const CHART_COMMANDS: &[Command] = &[Command::Save, Command::Png];

/// The groups of the dialog, in order.
const GROUPS: [&str; 4] = ["Documents and tables", "Scripts", "Charts", "Proofs"];

/// The export kinds that are charts.
const CHARTS: [&str; 11] = [
    "hosts",
    "levels",
    "pairs",
    "times",
    "migration",
    "night",
    "drain",
    "outage",
    "year",
    "growth",
    "rules",
];

/// The index in [`GROUPS`] of an export kind.
fn group_of(kind: &str) -> usize {
    match kind {
        "moves" | "fewest-moves" | "restart-preferences" => 1,
        "formula" | "proof" => 3,
        _ if CHARTS.contains(&kind) => 2,
        _ => 0,
    }
}

/// The buttons of an export kind.
fn commands(kind: &str) -> &'static [Command] {
    if CHARTS.contains(&kind) { CHART_COMMANDS } else { TEXT_COMMANDS }
}

/// What an export kind is for a proposal. The other kinds always describe today's plan.
fn script_kind(kind: &str) -> Option<ScriptKind> {
    match kind {
        "placement" => Some(ScriptKind::Placement),
        "fewest-moves" => Some(ScriptKind::Moves),
        "restart-preferences" => Some(ScriptKind::Preferences),
        _ => None,
    }
}

fn moves_vms(plan: &Plan, proposed: &Plan) -> bool {
    let mut pairs = members(plan).zip(members(proposed));
    pairs.any(|((vm, member), (moved, index))| vm.current_host(member) != moved.current_host(index))
}

/// Properties of [`Exports`].
#[derive(Properties, PartialEq)]
pub struct ExportsProps {
    pub plan: Shared<Plan>,
    /// The plan with the proposed change, if there is one.
    pub proposed: Option<Shared<Plan>>,
    pub on_close: Callback<()>,
}

/// The dialog with every export.
#[component]
pub fn Exports(props: &ExportsProps) -> Html {
    let message = use_state(String::new);
    let proposed =
        props.proposed.clone().map(|plan| plan.0).filter(|plan| moves_vms(&props.plan, plan));
    let button = |kind: &'static str, title: &str, command: Command| {
        let label = match command {
            Command::Copy => "Copy",
            Command::Save if CHARTS.contains(&kind) => "SVG",
            Command::Save => "Save",
            Command::Png => "PNG",
        };
        let (plan, proposed, message) = (props.plan.0.clone(), proposed.clone(), message.setter());
        let onclick = Callback::from(move |_: MouseEvent| {
            message.set("Working…".to_owned());
            let message = message.clone();
            request_export(kind, &plan, proposed.as_ref(), move |file| match file {
                Some(Some(file)) => {
                    spawn_local(async move { message.set(run_command(command, file).await) })
                }
                Some(None) => message.set(NOTHING_TO_EXPORT.to_owned()),
                None => message.set(NOT_LOADED.to_owned()),
            });
        });
        html! { <button type="button" {onclick} aria-label={format!("{label}: {title}")}>{ label }</button> }
    };
    let row = |(kind, title): &(&'static str, &'static str)| {
        let cells = match unsupported(&props.plan, kind) {
            Some(reason) => {
                html! { <small title={reason}>{ "Not available on this platform" }</small> }
            }
            None => commands(kind).iter().map(|command| button(kind, title, *command)).collect(),
        };
        html! { <li><span>{ *title }</span>{ cells }</li> }
    };
    let group = |(index, name): (usize, &'static str)| {
        // Headroom's own moves would contradict those of the proposal.
        let is_offered = |kind: &str| kind != "moves" || proposed.is_none();
        let kinds = KINDS.iter().filter(|(kind, _)| group_of(kind) == index && is_offered(kind));
        html! {
            <section>
                <h3>{ name }</h3>
                if index == group_of("moves") {
                    <p class="caption">{ "Scripts change your cluster. Read a script and try its dry run first." }</p>
                }
                <ul>{ for kinds.map(row) }</ul>
            </section>
        }
    };
    html! {
        <Dialog title="Export" class="exports" on_close={props.on_close.clone()}>
            <p class="soft">
                if proposed.is_some() {
                    { "The scripts and the proposed placement have the moves of your proposed change. The other exports describe today's plan." }
                } else {
                    { "Every export describes today's plan." }
                }
                { " For a PDF, print a report." }
            </p>
            { for GROUPS.into_iter().enumerate().map(group) }
            <form method="dialog" class="dialog-buttons"><output>{ &*message }</output><button class="end">{ "Close" }</button></form>
        </Dialog>
    }
}

/// Requests an export. `on_done` receives `None` if the worker failed, and `Some(None)` if there is
/// nothing to export.
///
/// The plan file is written on this thread, so that saving works while workers are busy or fail.
fn request_export(
    kind: &str,
    plan: &Rc<Plan>,
    proposed: Option<&Rc<Plan>>,
    on_done: impl FnOnce(Option<Option<Exported>>) + 'static,
) {
    if kind == "plan" {
        on_done(Some(Some(plan_file(plan).into())));
    } else if let Some((kind, proposed)) = script_kind(kind).zip(proposed) {
        worker::send_detached(
            ToScript { kind, proposed: Shared(proposed.clone()) },
            Some(plan),
            on_done,
        );
    } else {
        worker::send_detached(ToExport(kind.to_owned()), Some(plan), on_done);
    }
}

/// Copies or saves a file, and returns the message for the user.
async fn run_command(command: Command, file: Exported) -> String {
    let (succeeded, message) = match command {
        Command::Copy => (clipboard::copy(&file.text).await, "Copied.".to_owned()),
        Command::Save => {
            let is_saved = files::save(&file.name, &file.media_type, &file.text);
            (is_saved, format!("Saved as {}.", file.name))
        }
        Command::Png => {
            let name = file.name.replace(".svg", ".png");
            let is_saved = files::save_as_png(&name, &file.text).await;
            (is_saved.is_some(), format!("Saved as {name}."))
        }
    };
    if succeeded { message } else { REFUSED.to_owned() }
}

/// Returns a click handler that saves an export of this kind.
pub fn save(
    plan: &Rc<Plan>,
    kind: &'static str,
    dispatch: &Callback<Action>,
) -> Callback<MouseEvent> {
    save_proposed(plan, None, kind, dispatch)
}

/// The same as [`save`], with the moves to a proposed plan.
pub fn save_proposed(
    plan: &Rc<Plan>,
    proposed: Option<&Rc<Plan>>,
    kind: &'static str,
    dispatch: &Callback<Action>,
) -> Callback<MouseEvent> {
    let (plan, proposed, dispatch) = (plan.clone(), proposed.cloned(), dispatch.clone());
    Callback::from(move |_| {
        let dispatch = dispatch.clone();
        request_export(kind, &plan, proposed.as_ref(), move |file| {
            let failure = match file {
                Some(Some(file)) if files::save(&file.name, &file.media_type, &file.text) => return,
                Some(Some(_)) => "The browser could not save the file.",
                Some(None) => NOTHING_TO_EXPORT,
                None => NOT_LOADED,
            };
            dispatch.emit(Action::Notify(Notice::failure(failure)));
        });
    })
}

#[cfg(test)]
mod tests {
    use super::{CHART_COMMANDS, KINDS, commands};

    #[test]
    fn png_is_offered_for_exactly_the_kinds_whose_title_names_the_format() {
        for (kind, title) in KINDS {
            assert_eq!(commands(kind) == CHART_COMMANDS, title.contains("PNG"), "{kind}");
        }
    }
}
