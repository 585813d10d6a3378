//! The URL fragment, which identifies the plan, the fleet and the view.
//!
//! `#PLAN&/outage&failed=10,11` shows the Outage view of the linked plan with the tenth and
//! eleventh hosts down. Every part is optional. Views therefore survive a reload, appear in links
//! and work with the Back button. A calculator adds its inputs after its view, as in
//! `#/calculator&memory=64`. A proposed change follows the plan, as in `#PLAN&proposal=…&/preview`;
//! [`crate::ask::proposal_link`] defines its text.
//!
//! A saved plan and a saved fleet appear by their IDs, as in `#id=…&fleet=…&/hosts`.

use std::cell::RefCell;

use wasm_bindgen::JsValue;

use crate::ask::fleet_file::LINK_PREFIX;
use crate::state::Look;
use crate::state::place::{Id, Place};

/// The parts of an address.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Address {
    /// The text of a shared plan, fleet or inventory.
    pub plan: Option<String>,
    pub place: Place,
    /// The text of a proposed change.
    pub proposal: Option<String>,
    pub look: Look,
}

/// What the app attaches to an entry of the browser's history. A pasted address has none.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mark {
    /// The open plan. It also identifies a shared plan or the example through later edits.
    pub plan: Option<Id>,
    /// Whether that plan is the example.
    pub is_example: bool,
}

impl Mark {
    /// The mark of the current entry.
    pub fn present() -> Option<Mark> {
        let text = history()?.state().ok()?.as_string()?;
        let (id, is_example) = text.split_once(' ')?;
        Some(Mark {
            plan: (!id.is_empty()).then(|| id.into()),
            is_example: is_example == "true",
        })
    }

    fn state(&self) -> JsValue {
        let id = self.plan.as_deref().unwrap_or_default();
        format!("{id} {}", self.is_example).into()
    }
}

fn history() -> Option<web_sys::History> {
    web_sys::window()?.history().ok()
}

thread_local! {
    /// The address that the app last opened or wrote.
    static FOLLOWED: RefCell<Address> = RefCell::default();
    /// The proposal that belongs in the address.
    static PROPOSAL: RefCell<Option<String>> = const { RefCell::new(None) };
    /// Every proposal that was in the address. The Back button must not reopen one of them.
    static PAST_PROPOSALS: RefCell<Vec<String>> = RefCell::default();
}

impl Address {
    fn parse(fragment: &str) -> Address {
        let mut address = Address::default();
        for part in fragment.split('&').filter(|part| !part.is_empty()) {
            let has_view = !address.look.view.is_empty();
            if let Some(view) = part.strip_prefix('/') {
                address.look.view = view.to_owned();
            } else if let Some(text) = part.strip_prefix("proposal=") {
                address.proposal = Some(text.to_owned());
            } else if let Some(hosts) = part.strip_prefix("failed=") {
                let hosts = hosts.split(',').filter_map(|host| host.parse().ok());
                address.look.failed = hosts.collect();
            } else if let Some((name, value)) = part.split_once('=').filter(|_| has_view) {
                address
                    .look
                    .params
                    .push((name.to_owned(), value.to_owned()));
            } else if let Some(id) = part.strip_prefix("id=") {
                address.place.plan = Some(id.into());
            } else if let Some(id) = part.strip_prefix("fleet=") {
                address.place.fleet = Some(id.into());
            } else {
                address.plan.get_or_insert_with(|| part.to_owned());
            }
        }
        address
    }

    /// What stands after `#`; empty: nothing does.
    pub fn fragment(&self) -> String {
        let Look {
            view,
            failed,
            params,
        } = &self.look;
        let failed: Vec<String> = failed.iter().map(u32::to_string).collect();
        let view = (!view.is_empty()).then(|| format!("/{view}"));
        let failed = (!failed.is_empty()).then(|| format!("failed={}", failed.join(",")));
        let params = params.iter().map(|(name, value)| format!("{name}={value}"));
        let proposal = self
            .proposal
            .as_ref()
            .map(|text| format!("proposal={text}"));
        let id = self.place.plan.as_ref().map(|id| format!("id={id}"));
        let fleet = self.place.fleet.as_ref().map(|id| format!("fleet={id}"));
        let parts = [self.plan.clone(), id, fleet, proposal, view, failed]
            .into_iter()
            .flatten();
        parts.chain(params).collect::<Vec<_>>().join("&")
    }

    /// The address in the address bar.
    pub fn present() -> Address {
        let hash = web_sys::window().and_then(|window| window.location().hash().ok());
        Address::parse(hash.unwrap_or_default().trim_start_matches('#'))
    }

    /// Writes it: as a new entry of the browser's history, or in place of the present one.
    fn write(&self, mark: Option<&Mark>, is_new: bool) {
        let fragment = self.fragment();
        let address = match fragment.as_str() {
            "" => page(),
            fragment => format!("{}#{fragment}", page()),
        };
        let state = mark.map_or(JsValue::NULL, Mark::state);
        let Some(history) = history() else {
            return;
        };
        // A browser refuses this when asked too often: the address stays as it is.
        let _ = if is_new {
            history.push_state_with_url(&state, "", Some(&address))
        } else {
            history.replace_state_with_url(&state, "", Some(&address))
        };
    }
}

/// The address of the page without a fragment.
pub fn page() -> String {
    let href = web_sys::window().and_then(|window| window.location().href().ok());
    let href = href.unwrap_or_default();
    href.split('#').next().unwrap_or_default().to_owned()
}

/// The link with this text of a plan and its proposal, the present view and simulated failures.
pub fn link(shared: &str, with_names: bool) -> String {
    let mut look = look();
    look.params
        .retain(|(name, value)| with_names || !Look::has_names(name, value));
    let address = Address {
        look,
        ..Address::parse(shared)
    };
    format!("{}#{}", page(), address.fragment())
}

/// The fragment of a text that is one link to a fleet, to a plan with a proposed change, or to
/// something saved. The importer reads all other links.
pub fn to_enter(text: &str) -> Option<&str> {
    let text = text.trim();
    let (_, fragment) = text.split_once('#')?;
    let address = Address::parse(fragment);
    let is_one_link = !text.contains(char::is_whitespace);
    let is_for_app = match &address.plan {
        Some(text) => address.proposal.is_some() || text.starts_with(LINK_PREFIX),
        None => address.place != Place::default(),
    };
    (is_one_link && is_for_app).then_some(fragment)
}

/// Opens a fragment as if the user had entered it in the address bar.
pub fn enter(fragment: &str) {
    if let Some(window) = web_sys::window() {
        // Only a sandboxed frame refuses this, and then the page stays as it is.
        let _ = window.location().set_hash(fragment);
    }
}

/// The text of a proposal that has to be opened. Otherwise the address keeps the open proposal,
/// unless it has a new plan.
pub fn new_proposal(has_new_plan: bool) -> Option<String> {
    let is_new = |text: &String| PAST_PROPOSALS.with_borrow(|past| !past.contains(text));
    let text = Address::present().proposal;
    let text = text.filter(|text| has_new_plan || is_new(text));
    let open = || PROPOSAL.with_borrow(Clone::clone).filter(|_| !has_new_plan);
    keep_proposal(text.clone().or_else(open));
    text
}

/// Puts this proposal in the address, or none. A link that the user has just entered is left alone.
pub fn keep_proposal(proposal: Option<String>) {
    if FOLLOWED.with_borrow(|known| known.plan != plan()) {
        return;
    }
    PAST_PROPOSALS.with_borrow_mut(|past| {
        let new = proposal.as_ref().filter(|text| !past.contains(text));
        past.extend(new.cloned());
    });
    PROPOSAL.set(proposal.clone());
    let present = Address::present();
    if present.proposal != proposal {
        Address {
            proposal,
            ..present
        }
        .write(Mark::present().as_ref(), false);
    }
}

/// The text of a shared plan; `None`: there is none.
pub fn plan() -> Option<String> {
    Address::present().plan
}

/// Whether the address differs from the one that the app last opened or wrote.
pub fn has_moved() -> bool {
    let present = Address::present();
    FOLLOWED.with_borrow(|known| {
        (&known.plan, &known.place, &known.look) != (&present.plan, &present.place, &present.look)
    })
}

/// The view in the address.
pub fn look() -> Look {
    Address::present().look
}

/// Records that the app has opened this address.
pub fn set_followed(address: Address) {
    FOLLOWED.set(address);
}

/// Writes an address with the current proposal, as a new step of the history or in place.
///
/// After two quick presses of Back, the address has changed again before the first step is drawn.
/// That address is followed next, and must not be overwritten.
pub fn show(mut address: Address, mark: &Mark, is_step: bool) {
    if has_moved() {
        return;
    }
    let present = Address::present();
    address.proposal.clone_from(&present.proposal);
    if address != present || Mark::present().as_ref() != Some(mark) {
        address.write(Some(mark), is_step && address != present);
        FOLLOWED.set(Address::present());
    }
}

#[cfg(test)]
mod tests {
    use super::{Address, to_enter};

    #[test]
    fn only_a_single_link_with_a_plan_and_a_proposal_is_entered() {
        let fragment = "1eJx&proposal=1.2b&/preview";
        let link = format!(" https://example.com/#{fragment}\n");
        assert_eq!(to_enter(&link), Some(fragment));
        for other in ["#1eJx&/preview", "#proposal=1.2b", "Name\n#1&proposal=2"] {
            assert_eq!(to_enter(other), None, "{other}");
        }
    }

    #[test]
    fn every_part_of_an_address_may_be_missing() {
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
    fn what_is_no_host_and_no_plan_is_left_out() {
        let address = Address::parse("plan&failed=2,x,-1&utm=mail&/");
        assert_eq!(address.fragment(), "plan&failed=2");
    }
}
