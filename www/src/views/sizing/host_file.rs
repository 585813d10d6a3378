//! Reads the hosts of a sizing from files. The result is a link payload, which the URL and a
//! report's option can store like any other input.

use std::rc::Rc;

use js_sys::Array;
use web_sys::FileList;
use yew::prelude::*;

use crate::browser::storage;
use crate::browser::worker::{Worker, WorkerResponse, send_detached};
use crate::kit::FileButton;
use crate::requests::inventory::ReadHosts;
use crate::requests::open::OpenResult;
use crate::requests::share::{Disclosure, WriteLink};

/// The payload and the import's warnings, or an error message.
type Outcome = Result<(String, Vec<String>), String>;

#[derive(Properties, PartialEq)]
pub struct HostFileProps {
    pub has_file: bool,
    /// Receives the payload. It is empty after an error, so that no earlier file is mistaken for this one.
    pub onchange: Callback<String>,
}

/// The button that chooses the files, and the messages of their import.
#[component]
pub fn HostFile(props: &HostFileProps) -> Html {
    let messages = use_state(|| Ok::<Vec<String>, String>(Vec::new()));
    // Replacing the worker cancels the reading of earlier files.
    let reader = use_mut_ref(|| None);
    let (set_messages, onchange) = (messages.setter(), props.onchange.clone());
    let on_done = Callback::from(move |outcome: Outcome| {
        onchange.emit(outcome.as_ref().map(|(payload, _)| payload.clone()).unwrap_or_default());
        set_messages.set(outcome.map(|(_, warnings)| warnings));
    });
    let set_messages = messages.setter();
    let on_files = move |files: FileList| {
        set_messages.set(Ok(vec!["Reading…".to_owned()]));
        let (worker, on_done) = (Worker::start(), on_done.clone());
        let request = ReadHosts { saved_mappings: storage::column_mappings() };
        worker.send_streaming(request, None, Some(&Array::from(&files)), move |response| {
            if let WorkerResponse::Final(result) = response {
                encode(result.unwrap_or_else(OpenResult::worker_failed), on_done.clone());
            }
        });
        reader.replace(Some(worker));
    };
    html! {
        <div class="sizing-file no-print">
            <FileButton label={if props.has_file { "Choose another file…" } else { "Choose a file…" }} multiple=true {on_files} />
            { match &*messages {
                Ok(notes) => notes.iter().map(|text| html! { <small>{ text }</small> }).collect(),
                Err(text) => html! { <p class="entry-error" role="alert">{ text }</p> },
            } }
        </div>
    }
}

/// Encodes the plan of the files.
fn encode(result: OpenResult, on_done: Callback<Outcome>) {
    let plan = match result.outcome {
        Ok(mut plan) => {
            plan.sizing_options.clear();
            Rc::new(plan)
        }
        Err(error) => return on_done.emit(Err(format!("{} {}", error.cause, error.action))),
    };
    let request = WriteLink {
        fleet: None,
        proposed: None,
        disclosure: Disclosure::Names,
        params: Vec::new(),
    };
    send_detached(request, Some(&plan), move |response| {
        on_done.emit(match response.flatten() {
            Some((payload, _)) => Ok((payload, result.warnings)),
            None => Err("The hosts could not be stored. Import the file instead.".to_owned()),
        });
    });
}
