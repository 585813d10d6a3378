//! The URL fragment, which stores a shared plan and the current view.
//!
//! `#PLAN&/outage&failed=10,11` shows the Outage view of the linked plan with the tenth and
//! eleventh hosts down. Every part is optional. Views therefore survive a reload, appear in links
//! and work with the Back button. A calculator adds its inputs after its view, as in
//! `#/calculator&memory=64`. A proposed change follows the plan, as in `#PLAN&proposal=…&/preview`;
//! [`crate::ask::proposal_link`] defines its text.

use std::cell::RefCell;

use wasm_bindgen::JsValue;

use crate::state::Look;

/// What an address says.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
struct Address {
    /// The text of a shared plan.
    plan: Option<String>,
    /// The text of a proposed change.
    proposal: Option<String>,
    look: Look,
}

thread_local! {
    /// The shared plan that the page knows of: only another one is opened.
    static KNOWN: RefCell<Option<String>> = const { RefCell::new(None) };
    /// The shared plan before its edits. The Back button must not reopen one of these texts.
    static EARLIER: RefCell<Vec<String>> = RefCell::default();
    /// What the page last read from the address, or wrote there.
    static FOLLOWED: RefCell<Look> = RefCell::default();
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
            } else {
                address.plan.get_or_insert_with(|| part.to_owned());
            }
        }
        address
    }

    /// What stands after `#`; empty: nothing does.
    fn fragment(&self) -> String {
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
        let parts = [self.plan.clone(), proposal, view, failed]
            .into_iter()
            .flatten();
        parts.chain(params).collect::<Vec<_>>().join("&")
    }

    fn present() -> Address {
        let hash = web_sys::window().and_then(|window| window.location().hash().ok());
        Address::parse(hash.unwrap_or_default().trim_start_matches('#'))
    }

    /// Writes it: as a new entry of the browser's history, or in place of the present one.
    fn write(&self, is_new: bool) {
        let fragment = self.fragment();
        let address = match fragment.as_str() {
            "" => page(),
            fragment => format!("{}#{fragment}", page()),
        };
        let Some(history) = web_sys::window().and_then(|window| window.history().ok()) else {
            return;
        };
        // A browser refuses this when asked too often: the address stays as it is.
        let _ = if is_new {
            history.push_state_with_url(&JsValue::NULL, "", Some(&address))
        } else {
            history.replace_state_with_url(&JsValue::NULL, "", Some(&address))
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
pub fn link(shared: &str) -> String {
    let address = Address {
        look: look(),
        ..Address::parse(shared)
    };
    format!("{}#{}", page(), address.fragment())
}

/// The fragment of a text that is one link to a plan with a proposed change.
pub fn with_proposal(text: &str) -> Option<&str> {
    let text = text.trim();
    let (_, fragment) = text.split_once('#')?;
    let address = Address::parse(fragment);
    let is_one_link = !text.contains(char::is_whitespace);
    (is_one_link && address.plan.is_some() && address.proposal.is_some()).then_some(fragment)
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
    if has_new_plan() {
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
        .write(false);
    }
}

/// The text of a shared plan; `None`: there is none.
pub fn plan() -> Option<String> {
    Address::present().plan
}

/// The text of a shared plan that was not opened yet.
pub fn new_plan() -> Option<String> {
    let plan = plan();
    if is_earlier(plan.as_ref()) {
        let plan = KNOWN.with_borrow(Clone::clone);
        Address {
            plan,
            ..Address::present()
        }
        .write(false);
        return None;
    }
    let known = KNOWN.replace(plan.clone());
    if known != plan {
        EARLIER.take();
    }
    plan.filter(|plan| known.as_ref() != Some(plan))
}

/// Whether there is a shared plan that was not opened yet.
pub fn has_new_plan() -> bool {
    let plan = plan();
    plan.is_some() && !is_earlier(plan.as_ref()) && KNOWN.with_borrow(|known| *known != plan)
}

fn is_earlier(plan: Option<&String>) -> bool {
    plan.is_some_and(|plan| EARLIER.with_borrow(|earlier| earlier.contains(plan)))
}

/// Has this shared plan in the address, or none. One that somebody has just put there is opened first.
pub fn keep_plan(plan: Option<&str>) {
    if has_new_plan() {
        return;
    }
    let plan = plan.map(str::to_owned);
    let before = KNOWN.replace(plan.clone());
    EARLIER.with_borrow_mut(|earlier| {
        earlier.extend(before);
        earlier.retain(|text| plan.as_ref().is_some_and(|plan| plan != text));
    });
    let present = Address::present();
    if present.plan != plan {
        Address { plan, ..present }.write(false);
    }
}

/// Whether the address says something else than what the page has read and written there.
pub fn has_moved() -> bool {
    has_new_plan() || FOLLOWED.with_borrow(|followed| *followed != look())
}

/// What the address says is looked at.
pub fn look() -> Look {
    Address::present().look
}

/// What the address says is looked at, for a page that shows it from now on.
pub fn follow_look() -> Look {
    let look = look();
    FOLLOWED.set(look.clone());
    look
}

/// Has in the address what is looked at. Another view is a step of the browser's history.
///
/// Who goes back twice at once has changed the address again before the page has drawn the first
/// step. That address is followed next, and must not be written over.
pub fn show(look: &Look) {
    let present = Address::present();
    if FOLLOWED.with_borrow(|followed| *followed != present.look) {
        return;
    }
    if present.look != *look {
        FOLLOWED.set(look.clone());
        let is_new = present.look.view != look.view;
        let look = look.clone();
        Address { look, ..present }.write(is_new);
    }
}

#[cfg(test)]
mod tests {
    use super::{Address, with_proposal};

    #[test]
    fn only_a_single_link_with_a_plan_and_a_proposal_is_entered() {
        let fragment = "1eJx&proposal=1.2b&/preview";
        let link = format!(" https://example.com/#{fragment}\n");
        assert_eq!(with_proposal(&link), Some(fragment));
        for other in ["#1eJx&/preview", "#proposal=1.2b", "Name\n#1&proposal=2"] {
            assert_eq!(with_proposal(other), None, "{other}");
        }
    }

    #[test]
    fn every_part_of_an_address_may_be_missing() {
        for text in [
            "",
            "1eJx-_a",
            "/night",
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
