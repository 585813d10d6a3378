//! The result of one check, and how import notes change it.

use headroom_model::model::{CheckKind, ImportNote, NoteResult};
use headroom_model::settings::choices::Choice;
use headroom_model::units::excerpt;
use headroom_solver::cluster::{Cluster, Dimension, VmIndex};
use serde::{Deserialize, Serialize};

use super::words::{by_size, generated_size, vm_name};

/// The outcome of a check.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum CheckState {
    /// Shown to be true.
    Pass,
    /// Shown to be false.
    Fail,
    /// There is a specific reason why the check may fail.
    Unconfirmed,
    /// The input does not specify it, and the typical case is assumed.
    Assumed,
    /// The check does not apply to this platform or plan.
    NotApplicable,
}

impl CheckState {
    /// All states.
    pub const ALL: [CheckState; 5] = [
        CheckState::Pass,
        CheckState::Fail,
        CheckState::Unconfirmed,
        CheckState::Assumed,
        CheckState::NotApplicable,
    ];

    /// The value in JSON, CSV and metrics.
    pub fn key(self) -> &'static str {
        match self {
            CheckState::Pass => "pass",
            CheckState::Fail => "fail",
            CheckState::Unconfirmed => "unconfirmed",
            CheckState::Assumed => "assumed",
            CheckState::NotApplicable => "not-applicable",
        }
    }

    /// The display label.
    pub fn label(self) -> &'static str {
        match self {
            CheckState::Pass => "Pass",
            CheckState::Fail => "Fail",
            CheckState::Unconfirmed => "Unconfirmed",
            CheckState::Assumed => "Assumed",
            CheckState::NotApplicable => "N/A",
        }
    }

    /// Whether a cluster can be safe with a check in this state.
    pub fn is_acceptable(self) -> bool {
        !matches!(self, CheckState::Fail | CheckState::Unconfirmed)
    }
}

/// One check of the verdict.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Check {
    /// Which check this is.
    pub kind: CheckKind,
    /// Its result.
    pub state: CheckState,
    /// The main finding, in one sentence.
    pub finding: String,
    /// The evidence and the action, in further sentences. It may be empty.
    pub detail: String,
    /// Whether the check fails, or is unconfirmed because an input was unusable, a needed fact is
    /// missing or a search is undecided.
    pub is_serious: bool,
    /// Whether a measured load exceeds the capacity.
    pub(super) is_overload: bool,
    /// The effect on the VMs, if the finding is about their restart.
    pub effect: Option<RestartEffect>,
    /// The VM that finds no host, if the finding is about one.
    pub vm: Option<LimitingVm>,
    pub(super) parts: Box<DetailParts>,
}

/// What the detail of a check was made of.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(super) struct DetailParts {
    /// The sentence that states what is missing.
    shortage: Option<String>,
    /// The reasons of the results that this one combines.
    merged: Vec<String>,
}

/// A VM that finds no host after a failure.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LimitingVm {
    /// Its name in a sentence.
    pub name: String,
    /// Whether that only states its size.
    pub is_unnamed: bool,
    /// That size, in GiB.
    pub unnamed_gib: Option<u64>,
    /// Whether it needs more memory than a VM of typical size.
    pub is_large: bool,
    /// The memory that it needs to restart, in KiB.
    pub memory_kib: i64,
    /// The resource that is short. `None` if no remaining host may run it.
    pub lacks: Option<Dimension>,
    /// Whether only some hosts may run it.
    pub is_restricted: bool,
}

impl LimitingVm {
    pub(super) fn new(cluster: &Cluster, vm: VmIndex, lacks: Option<Dimension>) -> LimitingVm {
        let memory_kib = cluster.vms[vm].to_restart[Dimension::Memory];
        let typical = cluster.kind(cluster.probe).restart.demand[Dimension::Memory];
        let is_unnamed = by_size(cluster, &[vm]).is_some();
        LimitingVm {
            name: excerpt(&vm_name(cluster, vm)),
            is_unnamed,
            unnamed_gib: generated_size(&cluster.vm_name(vm)).filter(|_| is_unnamed),
            is_large: memory_kib > typical,
            memory_kib,
            lacks,
            is_restricted: cluster
                .hosts_in_service()
                .any(|host| !cluster.is_allowed(&cluster.vms[vm].claim, host)),
        }
    }
}

/// The effect on the VMs of a failure within the target, in the order of precedence for the
/// headline.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum RestartEffect {
    /// HA restarts no VM.
    NoRestarts,
    /// Some VMs stay down.
    VmsDown,
    /// All VMs restart, but memory is short.
    Overcommitted,
    /// The VMs would fit, but the scheduler overloads a host.
    HostOverloaded,
}

impl Check {
    /// Creates a result. By default, only a failed check is serious; see [`Check::serious`].
    pub fn new(kind: CheckKind, state: CheckState, finding: impl Into<String>) -> Check {
        Check {
            kind,
            state,
            finding: finding.into(),
            detail: String::new(),
            is_serious: state == CheckState::Fail,
            is_overload: false,
            effect: None,
            vm: None,
            parts: Box::default(),
        }
    }

    pub(super) fn with_effect(mut self, effect: RestartEffect) -> Check {
        self.effect = Some(effect);
        self
    }

    /// Whether this is a restart check that would fail if the platform did not overcommit memory.
    pub fn is_overcommitted(&self) -> bool {
        self.kind == CheckKind::Restart && self.effect == Some(RestartEffect::Overcommitted)
    }

    /// The display label of the result.
    pub fn state_label(&self) -> &'static str {
        if self.is_overcommitted() { "Overcommitted" } else { self.state.label() }
    }

    /// Appends a sentence to the detail, unless it is empty.
    pub fn and(mut self, sentence: impl AsRef<str>) -> Check {
        let sentence = sentence.as_ref();
        if !self.detail.is_empty() && !sentence.is_empty() {
            self.detail.push(' ');
        }
        self.detail.push_str(sentence);
        self
    }

    /// Appends the sentence that states what is missing.
    pub(super) fn with_shortage(self, sentence: String) -> Check {
        let mut check = self.and(&sentence);
        check.parts.shortage = Some(sentence);
        check
    }

    /// What is missing, or else the whole detail.
    pub fn brief_detail(&self) -> &str {
        self.parts.shortage.as_ref().unwrap_or(&self.detail)
    }

    /// Marks an unconfirmed check as serious.
    pub fn serious(mut self) -> Check {
        self.is_serious = true;
        self
    }

    /// Whether a job may accept this result. It cannot accept a failed check, a measured overload or an
    /// incomplete inventory.
    pub fn can_be_accepted(&self) -> bool {
        self.state == CheckState::Unconfirmed
            && !self.is_overload
            && !(self.kind == CheckKind::Inventory && self.is_serious)
    }

    /// The finding, followed by the detail.
    pub fn reason(&self) -> String {
        match self.detail.as_str() {
            "" => self.finding.clone(),
            detail => format!("{} {detail}", self.finding),
        }
    }

    /// The display name of the check.
    pub fn label(&self) -> &'static str {
        self.kind.word().label
    }

    /// The name of the check in JSON, CSV and metrics.
    pub fn key(&self) -> &'static str {
        self.kind.word().key
    }

    /// Orders results from harmless to worst.
    fn severity(&self) -> u8 {
        match self.state {
            CheckState::Fail => 3,
            CheckState::Unconfirmed => 1 + u8::from(self.is_serious),
            _ => 0,
        }
    }

    /// Combines two results of one check. The worse one comes first, and a harmless one is dropped.
    pub(crate) fn worst_of(self, other: Check) -> Check {
        let (mut worse, better) =
            if other.severity() > self.severity() { (other, self) } else { (self, other) };
        worse.is_overload |= better.is_overload;
        let reason = better.reason();
        if better.severity() == 0
            || reason == worse.finding
            || reason == worse.reason()
            || worse.parts.merged.contains(&reason)
        {
            return worse;
        }
        worse.parts.merged.extend([worse.reason(), reason.clone()]);
        worse.parts.merged.extend(better.parts.merged);
        worse.and(reason)
    }

    /// Applies the import notes that concern this check.
    pub(super) fn with_notes(self, notes: &[ImportNote]) -> Check {
        let kind = self.kind;
        let relevant_notes = notes.iter().filter(|note| note.check == kind);
        let worst = relevant_notes.clone().filter_map(from_note).fold(self, Check::worst_of);
        // A note about input that was read can still state an assumption.
        let assumptions = relevant_notes.filter(|note| note.result == NoteResult::Read);
        assumptions.filter_map(|note| note.text.as_deref()).fold(worst, Check::and)
    }
}

/// Converts a note to a result. Returns `None` if it only reports that the input was read.
pub(super) fn from_note(note: &ImportNote) -> Option<Check> {
    let subject = note.check.word().phrase;
    let (state, fallback_text) = match note.result {
        NoteResult::Read => return None,
        NoteResult::NotExported => (
            CheckState::Unconfirmed,
            format!("The export lacks information that the {subject} check needs."),
        ),
        NoteResult::Unread => (
            CheckState::Unconfirmed,
            format!("Part of the input that the {subject} check needs could not be used."),
        ),
        NoteResult::Failed => (
            CheckState::Fail,
            format!("The imported inventory shows that the {subject} check fails."),
        ),
    };
    let text = note.text.as_deref().map(str::trim);
    let text = text.filter(|text| !text.is_empty()).unwrap_or(&fallback_text);
    let check = Check::new(note.check, state, text);
    Some(match note.result {
        NoteResult::Unread => check.serious(),
        _ => check,
    })
}

/// Whether the import read everything that a check needs.
pub(super) fn was_read<'a>(
    notes: impl IntoIterator<Item = &'a ImportNote>,
    kind: CheckKind,
) -> bool {
    let is_read = |note: &ImportNote| {
        let is_caveat = note.is_platform_guess() || note.is_about_stopped_vms();
        note.check == kind && note.result == NoteResult::Read && !is_caveat
    };
    notes.into_iter().any(is_read)
}
