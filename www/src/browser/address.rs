//! The URL fragment, which identifies the plan, the fleet and the view.
//!
//! `#PLAN&/outage&failed=10,11` shows the Outage view of the linked plan with the tenth and
//! eleventh hosts down. Every part is optional. Views therefore survive a reload, appear in links
//! and work with the Back button. A calculator adds its inputs after its view, as in
//! `#/calculator&memory=64`. A proposed change follows the plan, as in `#PLAN&proposal=…&/preview`;
//! [`crate::requests::proposal_link`] defines its text.
//!
//! A saved plan and a saved fleet appear by their IDs, as in `#id=…&fleet=…&/hosts`. A typed cluster
//! has its link too, as in `#PLAN&id=…`.

use std::cell::RefCell;

use js_sys::{Array, Reflect};
use wasm_bindgen::prelude::*;

use super::storage::{self, SessionItem, is_local_file};
use crate::state::ViewState;
use crate::state::place::{Id, Place};
use headroom_document::link::{FLEET_PREFIX, fragment};

/// A parsed URL fragment.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Address {
    /// The link payload of a shared plan, fleet or inventory.
    pub payload: Option<String>,
    /// The IDs of the saved plan and fleet.
    pub place: Place,
    /// The encoded proposal.
    pub proposal: Option<String>,
    pub view_state: ViewState,
}

/// The state that the app attaches to a browser history entry. A pasted URL has none.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HistoryState {
    /// The open plan. It also identifies a shared plan or the example through later edits.
    pub plan: Option<Id>,
    /// Whether that plan is the example.
    pub is_example: bool,
}

impl HistoryState {
    /// The state of the current history entry.
    pub fn current() -> Option<HistoryState> {
        let text = history()?.state().ok()?.as_string()?;
        let (id, is_example) = text.split_once(' ')?;
        Some(HistoryState {
            plan: (!id.is_empty()).then(|| id.into()),
            is_example: is_example == "true",
        })
    }

    /// The state that a reload of this address has lost. If the app changes the address after a reload
    /// has begun, Chromium loads the previous one without its state.
    pub fn lost_in_reload(address: &Address) -> Option<HistoryState> {
        let id = Id::from(storage::read_session(SessionItem::OpenPlan)?);
        let is_lost = address.place.plan.as_ref() == Some(&id) && is_reload();
        is_lost.then_some(HistoryState { plan: Some(id), is_example: false })
    }

    fn to_js(&self) -> JsValue {
        let id = self.plan.as_deref().unwrap_or_default();
        format!("{id} {}", self.is_example).into()
    }
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = performance, js_name = getEntriesByType)]
    fn performance_entries(kind: &str) -> Array;
}

/// Whether a reload has opened this page.
fn is_reload() -> bool {
    let navigation = performance_entries("navigation").get(0);
    Reflect::get(&navigation, &"type".into()).is_ok_and(|kind| kind == "reload")
}

fn history() -> Option<web_sys::History> {
    web_sys::window()?.history().ok()
}

thread_local! {
    /// The address that the app last opened or wrote.
    static LAST_HANDLED: RefCell<Address> = RefCell::default();
    /// The proposal that the app last opened or wrote.
    static PROPOSAL: RefCell<Option<String>> = const { RefCell::new(None) };
}

impl Address {
    fn parse(fragment: &str) -> Address {
        let mut address = Address::default();
        for part in fragment.split('&').filter(|part| !part.is_empty()) {
            let has_view = !address.view_state.view.is_empty();
            if let Some(view) = part.strip_prefix('/') {
                address.view_state.view = view.to_owned();
            } else if let Some(text) = part.strip_prefix("proposal=") {
                address.proposal = Some(text.to_owned());
            } else if let Some(hosts) = part.strip_prefix("failed=") {
                let hosts = hosts.split(',').filter_map(|host| host.parse().ok());
                address.view_state.failed = hosts.collect();
            } else if let Some((name, value)) = part.split_once('=').filter(|_| has_view) {
                address.view_state.params.push((name.to_owned(), value.to_owned()));
            } else if let Some(id) = part.strip_prefix("id=") {
                address.place.plan = Some(id.into());
            } else if let Some(id) = part.strip_prefix("fleet=") {
                address.place.fleet = Some(id.into());
            } else {
                address.payload.get_or_insert_with(|| part.to_owned());
            }
        }
        address
    }

    /// Formats the fragment without the `#`. It is empty if no part is set.
    pub fn fragment(&self) -> String {
        let ViewState { view, failed, params } = &self.view_state;
        let failed: Vec<String> = failed.iter().map(u32::to_string).collect();
        let view = (!view.is_empty()).then(|| format!("/{view}"));
        let failed = (!failed.is_empty()).then(|| format!("failed={}", failed.join(",")));
        let params = params.iter().map(|(name, value)| format!("{name}={value}"));
        let proposal = self.proposal.as_ref().map(|text| format!("proposal={text}"));
        let id = self.place.plan.as_ref().map(|id| format!("id={id}"));
        let fleet = self.place.fleet.as_ref().map(|id| format!("fleet={id}"));
        let parts = [self.payload.clone(), id, fleet, proposal, view, failed].into_iter().flatten();
        parts.chain(params).collect::<Vec<_>>().join("&")
    }

    /// The address in the address bar.
    pub fn current() -> Address {
        let hash = web_sys::window().and_then(|window| window.location().hash().ok());
        Address::parse(hash.unwrap_or_default().trim_start_matches('#'))
    }

    /// Pushes this address as a new history entry, or replaces the current entry.
    fn write(&self, history_state: Option<&HistoryState>, is_new_entry: bool) {
        let fragment = self.fragment();
        let url = match fragment.as_str() {
            "" => base_url(),
            fragment => format!("{}#{fragment}", base_url()),
        };
        let state = history_state.map_or(JsValue::NULL, HistoryState::to_js);
        let Some(history) = history() else {
            return;
        };
        // Browsers rate-limit these calls. On failure, the URL stays unchanged.
        let _ = if is_new_entry {
            history.push_state_with_url(&state, "", Some(&url))
        } else {
            history.replace_state_with_url(&state, "", Some(&url))
        };
    }
}

/// The current URL without its fragment.
fn base_url() -> String {
    let href = web_sys::window().and_then(|window| window.location().href().ok());
    let href = href.unwrap_or_default();
    href.split('#').next().unwrap_or_default().to_owned()
}

/// The start of a link for others, which is never a local path. From disk, it is the address of the
/// user's hosted copy, or else empty.
pub fn shared_base() -> String {
    if is_local_file() { storage::hosted_address() } else { base_url() }
}

/// Builds a shareable URL from a link payload and a view.
pub fn link(payload: &str, view_state: ViewState) -> String {
    format!("{}#{}", shared_base(), Address { view_state, ..Address::parse(payload) }.fragment())
}

/// Returns the fragment if `text` has a single link to a fleet, a view, a proposal or a saved item.
/// The app navigates to these links, and the importer reads all others.
pub fn navigable_fragment(text: &str) -> Option<String> {
    let fragment = fragment(text)?;
    let address = Address::parse(&fragment);
    let is_for_app = fragment.starts_with(FLEET_PREFIX)
        || address.payload.is_some() && address.proposal.is_some()
        || crate::routes::find(&address.view_state.view).is_some()
        || address.place != Place::default();
    is_for_app.then_some(fragment)
}

/// Opens a fragment as if the user had entered it in the address bar.
pub fn navigate(fragment: &str) {
    if let Some(window) = web_sys::window() {
        // This fails only in a sandboxed frame, where the URL stays unchanged.
        let _ = window.location().set_hash(fragment);
    }
}

/// Whether the URL has another link or other IDs than the app last opened or wrote.
pub fn has_other_plan() -> bool {
    let Address { payload, place, .. } = Address::current();
    LAST_HANDLED.with_borrow(|handled| handled.payload != payload || handled.place != place)
}

/// Whether the URL has another proposal than the app last opened or wrote.
pub fn has_other_proposal() -> bool {
    PROPOSAL.with_borrow(|written| *written != Address::current().proposal)
}

/// Sets or removes the proposal in the URL, unless the user has just entered that of another plan.
pub fn set_proposal(proposal: Option<String>) {
    if has_other_plan() {
        return;
    }
    PROPOSAL.set(proposal.clone());
    let current = Address::current();
    if current.proposal != proposal {
        Address { proposal, ..current }.write(HistoryState::current().as_ref(), false);
    }
}

/// The link payload in the current URL, if any.
pub fn link_payload() -> Option<String> {
    Address::current().payload
}

/// Whether the address differs from the one that the app last opened or wrote.
pub fn has_changed() -> bool {
    has_other_plan() || LAST_HANDLED.with_borrow(|handled| handled.view_state != view_state())
}

/// The view state in the current URL.
pub fn view_state() -> ViewState {
    Address::current().view_state
}

/// Records that the app has opened this address.
pub fn set_handled(address: Address) {
    PROPOSAL.set(Address::current().proposal);
    LAST_HANDLED.set(address);
}

/// Writes an address with the current proposal, as a new history entry or in place.
///
/// Does nothing if the URL has an unhandled change, which must not be overwritten. That happens
/// when the user presses Back again before the first navigation has rendered.
pub fn update(mut address: Address, history_state: &HistoryState, is_new_entry: bool) {
    if has_changed() {
        return;
    }
    let current = Address::current();
    address.proposal.clone_from(&current.proposal);
    if address != current || HistoryState::current().as_ref() != Some(history_state) {
        address.write(Some(history_state), is_new_entry && address != current);
        LAST_HANDLED.set(Address::current());
    }
}

#[cfg(test)]
mod tests {
    use super::{Address, navigable_fragment};

    #[test]
    fn plan_link_is_navigable_only_with_a_view_or_a_proposal() {
        let fragment = "1eJx&proposal=1.2b&/preview";
        let link = format!(" https://example.com/#{fragment}\n");
        assert_eq!(navigable_fragment(&link).as_deref(), Some(fragment));
        for other in ["#1eJx", "#proposal=1.2b", "Name,Memory"] {
            assert_eq!(navigable_fragment(other), None, "{other}");
        }
    }

    #[test]
    fn fragments_with_missing_parts_round_trip() {
        for text in [
            "",
            "1eJx-_a",
            "/night",
            "id=0a-1&/hosts&failed=2",
            "id=0a&fleet=0b&/size&id=3&fleet=4",
            "failed=10,11",
            "1eJx-_a&/night&failed=3",
            "1eJx-_a&proposal=1.1eJx-_a..2b&/preview",
            "proposal=1.1eJx-_a..2b",
            "/calculator&memory=64&link=25",
        ] {
            assert_eq!(Address::parse(text).fragment(), text);
        }
    }

    #[test]
    fn ignores_invalid_hosts_and_unknown_parts() {
        let address = Address::parse("plan&failed=2,x,-1&utm=mail&/");
        assert_eq!(address.fragment(), "plan&failed=2");
    }
}
