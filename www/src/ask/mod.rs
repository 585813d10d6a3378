//! Requests from the UI thread to its workers.
//!
//! Each request is a type with an associated response type. The UI thread only renders. Anything
//! that takes longer than a frame runs here.
//!
//! | Module | Requests |
//! |---|---|
//! | [`assess`] | The verdict and simulated failures |
//! | [`carry`] | Moving or pinning a VM |
//! | [`deepen`] | Results that the first assessment left open |
//! | [`fixes`], [`proposal_link`] | Ranked fixes, and the preview, scripts and link of a proposal |
//! | [`failure`] | The worst failure, the list of failures and outage times |
//! | [`pairs`] | Failures of host pairs |
//! | [`topics`] | Results calculated when their view opens |
//! | [`placement`] | Proposed placements and the fewest moves |
//! | [`growth`] | The VMs that can be added with no other change |
//! | [`what_if`] | Adding VMs, and hosts that fail or leave |
//! | [`checks`] | Storage capacity, readiness and vendor rules |
//! | [`texts`] | Links, plan files and exports |
//! | [`inventory`] | Import previews and imports |
//! | [`migration`] | The calculator, the times of all VMs and the patch window |
//! | [`collect`] | The scripts that collect an inventory |
//! | [`size`] | The hosts that a new cluster needs |
//! | [`learn`] | Calibration from migration logs |
//! | [`fleet`] | The status of each cluster in an inventory |
//! | [`fleet_file`] | A fleet as a file and as a link |
//!
//! The main module handles requests about [`Plans`]. It loads in parts, each with the first request
//! that needs it ([`Part`]). A separate module reads inventories ([`Files`]).
//!
//! Requests and responses are sent as bytes, together with their plan. A worker reuses its results
//! while the plan is unchanged ([`WorkerCache`]). Messages have no version, because both ends come
//! from one build and no message is stored.

pub mod assess;
pub mod carry;
pub mod checks;
pub mod collect;
pub mod deepen;
pub mod desk;
pub mod failure;
pub mod fixes;
pub mod fleet;
pub mod fleet_file;
pub mod growth;
pub mod inventory;
pub mod learn;
pub mod migration;
pub mod pairs;
pub mod placement;
pub mod proposal_link;
pub mod size;
pub mod tables;
pub mod texts;
pub mod topics;
pub mod what_if;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

pub use desk::WorkerCache;

/// A question.
pub trait Ask: Listed + Serialize + DeserializeOwned + 'static {
    /// Its answer.
    type Answer: Serialize + DeserializeOwned + 'static;

    /// Whether the page goes without an answer rather than to stand still for it.
    const IS_OPTIONAL: bool = false;

    /// Answers it. Where there is something to be said before the end, `tell` hears it.
    fn answer(self, desk: &mut WorkerCache, tell: &mut dyn FnMut(Self::Answer)) -> Self::Answer;
}

/// A question that stands in one of the lists below.
pub trait Listed {
    /// The module that answers it.
    type Module: Module;

    /// As it crosses to a worker: the part that answers it, and the question as one of its list.
    fn encoded(self) -> Vec<u8>;
}

/// A WebAssembly module that workers are made of.
pub trait Module: 'static {
    /// Whether it is the one that reads inventories.
    const READS_FILES: bool;
}

/// The page's own module.
pub struct Plans;

/// The module that reads inventories.
pub struct Files;

impl Module for Plans {
    const READS_FILES: bool = false;
}

impl Module for Files {
    const READS_FILES: bool = true;
}

/// A part of a module. The build finds out which code belongs to it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    /// What is there as soon as the module is.
    First,
    /// What nearly every visit asks for, a moment after the verdict.
    Usual,
    /// What other views and dialogs show.
    Views,
}

impl Part {
    /// The part that answers a question in bytes; nothing if the bytes are none.
    pub fn of(question: &[u8]) -> Option<Part> {
        decode(question)
    }
}

/// Any question that one part of a module answers.
pub trait Questions: DeserializeOwned {
    /// Answers the question; `tell` hears what is known before the end.
    fn answer(self, desk: &mut WorkerCache, tell: &mut dyn FnMut(Vec<u8>)) -> Vec<u8>;
}

macro_rules! questions {
    ($(#[$about:meta])* $list:ident, $part:ident of $home:ident: $($module:ident::$name:ident),* $(,)?) => {
        $(#[$about])*
        #[derive(Serialize, Deserialize)]
        pub enum $list {
            $(#[doc(hidden)] $name($module::$name)),*
        }

        $(impl Listed for $module::$name {
            type Module = $home;

            fn encoded(self) -> Vec<u8> {
                encode(&(Part::$part, $list::$name(self)))
            }
        })*

        impl Questions for $list {
            fn answer(self, desk: &mut WorkerCache, tell: &mut dyn FnMut(Vec<u8>)) -> Vec<u8> {
                match self {
                    $($list::$name(question) => {
                        let answer = question.answer(desk, &mut |part| tell(encode(&part)));
                        encode(&answer)
                    })*
                }
            }
        }
    };
}

questions! {
    /// Questions that never wait for a connection: the verdict, and what keeps the plan.
    Verdicts, First of Plans:
    assess::Assess,
    fleet_file::ResumeFleet,
    fleet_file::ToFleetFile,
    texts::Resume,
    texts::ToDocument,
    texts::ToPlanFile,
}

questions! {
    /// Questions of the overview and the map of hosts, and links.
    Usual, Usual of Plans:
    growth::CheckedHeadroom,
    assess::Simulate,
    assess::Adopt,
    carry::Carry,
    carry::Beside,
    deepen::Deepen,
    deepen::TakeOver,
    fixes::AssessProposal,
    fixes::FindFixes,
    fleet::Advise,
    failure::DrawFailure,
    failure::ListFailures,
    fleet::Judge,
    fleet::JudgeAll,
    fleet_file::ReadFleetLink,
    fleet_file::ToFleetLink,
    proposal_link::ReadProposal,
    proposal_link::ToSharedLink,
    proposal_link::WriteProposal,
    texts::Open,
    topics::FewestMoves,
}

questions! {
    /// Questions of the other views, and of dialogs.
    Views, Views of Plans:
    failure::EstimateOutage,
    what_if::AddVms,
    what_if::RemoveHosts,
    pairs::Pairs,
    topics::Topic,
    placement::ComparePlacements,
    checks::StorageUse,
    checks::CheckReadiness,
    checks::CompareRules,
    topics::Explain,
    topics::Effect,
    topics::Compare,
    texts::ToExport,
    fixes::ToScript,
    collect::Script,
    size::Size,
    learn::Learn,
    migration::EstimateVm,
    migration::AllVmTimes,
    migration::PatchWindow,
    inventory::CompareSlots,
}

questions! {
    /// Questions about inventories. None may need the solver: it would double the size of their module.
    Inventories, First of Files:
    inventory::Look,
    inventory::Choose,
    inventory::Take,
    inventory::ReadRows,
    fleet::TakeEach,
    fleet::Earlier,
}

/// A message as bytes.
pub fn encode<T: Serialize>(message: &T) -> Vec<u8> {
    // Writing into memory fails for no type that is sent.
    postcard::to_stdvec(message).unwrap_or_default()
}

/// A message from its bytes; nothing if they are none.
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    postcard::from_bytes(bytes).ok()
}

/// Answers a question that came as bytes, about the plan that came with it. Nothing if the bytes
/// are none.
pub fn answer<Q: Questions>(
    desk: &mut WorkerCache,
    question: &[u8],
    about: Option<&[u8]>,
    tell: &mut dyn FnMut(Vec<u8>),
) -> Option<Vec<u8>> {
    let (_, question): (Part, Q) = decode(question)?;
    desk.take(about);
    Some(question.answer(desk, tell))
}

/// Answers a question on the spot: for the build, which draws the first view, and for tests.
#[cfg(not(target_arch = "wasm32"))]
pub fn at_once<Q: Ask>(question: Q, about: &headroom::model::Plan) -> Q::Answer {
    let mut desk = WorkerCache::default();
    desk.take(Some(&encode(about)));
    question.answer(&mut desk, &mut |_| {})
}

#[cfg(test)]
mod tests {
    use super::{Listed, Part, Verdicts, WorkerCache, answer, assess::Assess, decode, encode};
    use crate::report::Report;
    use crate::state::example;

    #[test]
    fn a_question_crosses_with_its_plan_and_is_answered_in_bytes() {
        let question = Assess.encoded();
        assert_eq!(Part::of(&question), Some(Part::First));
        let plan = encode(&example::plan());
        let mut desk = WorkerCache::default();
        let bytes = answer::<Verdicts>(&mut desk, &question, Some(&plan), &mut |_| {});
        let report: Report = decode(&bytes.unwrap_or_default()).expect("a report");
        assert_eq!(report, super::at_once(Assess, &example::plan()));
        assert!(report.answers.is_some());
        assert_eq!(
            answer::<Verdicts>(&mut desk, &question[1..], None, &mut |_| {}),
            None
        );
    }
}
