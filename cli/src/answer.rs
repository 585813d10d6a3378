//! The result of a subcommand: its output, its messages and its exit status.

use std::fmt;

use headroom_import::is_informational;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem, Severity};
use headroom_model::model::Plan;
use headroom_output::text::Outline;

use crate::output_files::Request;

/// The exit status if there is no result.
pub const ERROR_STATUS: u8 = 2;
/// Problems with lower codes concern a plan, and not its input.
const FIRST_INPUT_CODE: u16 = 3000;
/// Each of these warnings describes another change to a plan, so none stands for the others.
const UPDATE_CODES: [u16; 4] =
    [code::CONVERTED, code::UPDATED, code::OVERWRITTEN, code::DOUBTFUL_UPDATE];

/// The output and the exit status of a subcommand.
pub struct Answer {
    /// The content of standard output.
    pub output: Output,
    /// The content of standard error.
    pub messages: Vec<Message>,
    /// 0 for a result, 1 if a requirement is not met, or [`ERROR_STATUS`].
    pub status: u8,
    /// The files to save.
    pub save: Request,
}

/// The content of standard output.
pub enum Output {
    /// Text for people, which is wrapped and colored.
    Text(Outline),
    /// A JSON document.
    Json(String),
    /// Any other format, such as CSV, XML or a script.
    File(String),
}

/// The messages that explain why there is no result.
pub type Refusal = Vec<Message>;

impl Answer {
    /// A result without messages.
    pub fn new(output: Output) -> Answer {
        Answer { output, messages: Vec::new(), status: 0, save: Request::default() }
    }

    /// A failure, with error messages and no output.
    pub fn refused(messages: Refusal) -> Answer {
        Answer { messages, status: ERROR_STATUS, ..Answer::new(Output::File(String::new())) }
    }

    /// Reports why a file is not saved. The status of an unmet requirement stays.
    pub fn refuse_file(&mut self, error: Message) {
        self.messages.push(error);
        if self.status == 0 {
            self.status = ERROR_STATUS;
        }
    }
}

/// One paragraph on standard error.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Message {
    /// The clusters that it concerns, if the input has several.
    pub clusters: Option<String>,
    /// The emphasized word before the text.
    pub label: &'static str,
    /// Whether it reports an error instead of a warning.
    pub is_error: bool,
    /// The sentences. They may contain any character of the input.
    pub text: String,
    /// For a warning of an import, its code and its fix, which all warnings of one kind share.
    pub kind: Option<(u16, String)>,
    /// Whether only `--details` shows it.
    pub is_detail: bool,
}

impl Message {
    fn new(label: &'static str, is_error: bool, text: String) -> Message {
        Message { clusters: None, kind: None, is_detail: false, label, is_error, text }
    }

    /// An error that has no problem code.
    pub fn error(text: impl Into<String>) -> Message {
        Message::new("error:", true, text.into())
    }

    /// A warning that has no problem code.
    pub fn warning(text: impl Into<String>) -> Message {
        Message::new("warning:", false, text.into())
    }

    /// A result that does not belong in standard output.
    pub fn result(label: &'static str, text: String) -> Message {
        Message::new(label, false, text)
    }

    /// The result of `--require`.
    pub fn requirement(is_met: bool, text: impl Into<String>) -> Message {
        Message::new("required:", !is_met, text.into())
    }

    /// A problem with its code, cause and fix.
    pub fn problem(problem: &Problem) -> Message {
        match problem.severity {
            Severity::Error => Message::new("error", true, problem.to_string()),
            Severity::Warning
                if problem.code.0 >= FIRST_INPUT_CODE
                    && !UPDATE_CODES.contains(&problem.code.0) =>
            {
                Message {
                    kind: Some((problem.code.0, problem.action.to_string())),
                    is_detail: is_informational(problem) || is_minor(problem),
                    ..Message::new("warning", false, problem.to_string())
                }
            }
            Severity::Warning => Message {
                is_detail: is_minor(problem),
                ..Message::new("warning", false, format!("{problem}{}", setting_hint(problem)))
            },
        }
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.label, self.text)
    }
}

impl From<Message> for Refusal {
    fn from(message: Message) -> Refusal {
        vec![message]
    }
}

/// Names the setting that a warning asks the user to enter.
fn setting_hint(problem: &Problem) -> String {
    const ASKS_FOR_VALUE: [u16; 4] = [
        code::ASSUMED_CEPH_MEMORY,
        code::IMPLAUSIBLE_LICENSE_COUNT,
        code::PATCHING_TOO_LONG,
        code::UNKNOWN_WITNESS_LOCATION,
    ];
    match problem.place {
        Place::Field(path) if ASKS_FOR_VALUE.contains(&problem.code.0) => {
            format!(" The option is --set {path}=VALUE.")
        }
        _ => String::new(),
    }
}

/// Whether a warning concerns powered-off VMs or a VM's vCPUs, and does not affect the verdict.
fn is_minor(problem: &Problem) -> bool {
    matches!(problem.code.0, code::STOPPED_VMS | code::VCPUS_EXCEED_CORES)
}

/// A message for each problem. Where the input lacks hosts or their sizes, the warning about that replaces the
/// errors that follow from it.
pub fn messages(problems: &[Problem]) -> Vec<Message> {
    const CONSEQUENCES: [u16; 3] = [code::NO_HOST, code::INVALID_HOST_MEMORY, code::INVALID_CPUS];
    let follows = |problem: &Problem| {
        problem.severity == Severity::Error && CONSEQUENCES.contains(&problem.code.0)
    };
    let lacks_hosts =
        |problem: &Problem| problem.code.0 == code::NO_HOST && problem.place == Place::Text;
    let lacks_sizes = |problem: &Problem| problem.code.0 == code::UNKNOWN_SIZE;
    let cause = problems.iter().position(lacks_hosts).or(problems.iter().position(lacks_sizes));
    let mut messages: Vec<Message> = problems.iter().map(Message::problem).collect();
    if let Some(position) = cause.filter(|_| problems.iter().any(follows)) {
        for (message, problem) in messages.iter_mut().zip(problems) {
            message.is_detail |= follows(problem);
        }
        messages[position] = Message::new("error", true, problems[position].to_string());
        messages[..=position].rotate_right(1);
    }
    messages
}

/// Like [`messages`], for an assessment. A standalone host has no failover, so warnings about that are
/// details.
pub fn assessment_messages(plan: &Plan, problems: &[Problem]) -> Vec<Message> {
    const FAILOVER_CODES: [u16; 7] = [
        code::NO_VMS,
        code::TARGET_LEAVES_NO_HOST,
        code::ASSUMED_HA,
        code::HA_IS_OFF,
        code::LOCAL_STORAGE,
        code::RESTART_DISABLED,
        code::HOST_MONITORING_OFF,
    ];
    let is_moot = |problem: &Problem| {
        plan.host_count() == 1
            && problem.severity == Severity::Warning
            && FAILOVER_CODES.contains(&problem.code.0)
    };
    let (moot, others): (Vec<_>, Vec<_>) = problems.iter().cloned().partition(is_moot);
    let details =
        moot.iter().map(|problem| Message { is_detail: true, ..Message::problem(problem) });
    messages(&others).into_iter().chain(details).collect()
}

/// Converts a problem to the error type of a subcommand.
pub fn refusal(problem: Problem) -> Refusal {
    Message::problem(&problem).into()
}

/// Keeps the import warnings that need action, and only the first of each kind.
pub fn condense(messages: Vec<Message>) -> Vec<Message> {
    let mut kept: Vec<(Message, usize)> = Vec::new();
    for message in messages.into_iter().filter(|message| !message.is_detail) {
        match kept.iter_mut().find(|(first, _)| first.kind.is_some() && first.kind == message.kind)
        {
            Some((_, repeats)) => *repeats += 1,
            None => kept.push((message, 0)),
        }
    }
    for (message, repeats) in kept.iter_mut().filter(|(_, repeats)| *repeats > 0) {
        message.text +=
            &format!(" To list {repeats} more of this kind, assess the input with --details.");
    }
    kept.into_iter().map(|(message, _)| message).collect()
}
