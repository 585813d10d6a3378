//! Notifications that confirm an action or report its failure. They never contain findings.

use headroom_model::base::words::list;
use headroom_model::edit::conversion;
use headroom_model::model::Plan;

use crate::requests::open::OpenError;

/// A message at the bottom of the window.
#[derive(Debug, Clone, PartialEq)]
pub struct Notice {
    /// How it looks and whether it interrupts a screen reader.
    pub tone: Tone,
    /// One sentence.
    pub text: String,
    /// The explanation and the fix.
    pub details: Vec<String>,
    /// A button for a follow-up action.
    pub button: Option<NoticeButton>,
    /// The warnings of an import. They move to the Import notes tab and are not shown here.
    pub import_warnings: Option<Vec<String>>,
}

/// The kind of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tone {
    /// A confirmation or a hint.
    Note,
    /// An operation failed.
    Failure,
}

/// A button in a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoticeButton {
    /// Open the first screen.
    StartOver,
    /// Undo the confirmed action.
    Undo,
    /// Open the saved versions.
    Versions,
    /// Download the data that could not be saved to browser storage.
    Download,
    /// Let the single file save plans in this browser.
    AllowStorage,
    /// Reload into the new version of the app.
    NewVersion,
}

impl Notice {
    /// A confirmation or a hint.
    pub fn note(text: impl Into<String>) -> Notice {
        Notice {
            tone: Tone::Note,
            text: text.into(),
            details: Vec::new(),
            button: None,
            import_warnings: None,
        }
    }

    /// Reports what a change of the platform or the storage has dropped, if anything.
    pub fn converted(before: &Plan, plan: &Plan) -> Option<Notice> {
        let mut causes =
            conversion::warnings(before, plan).into_iter().map(|problem| problem.cause);
        let first = Notice::note(causes.next()?);
        Some(Notice { details: causes.collect(), button: Some(NoticeButton::Undo), ..first })
    }

    /// Names the hosts or VMs that pasted rows have replaced, if any.
    pub fn replaced_rows(names: Vec<String>) -> Option<Notice> {
        let text = (!names.is_empty()).then(|| list(names, 4))?;
        let notice = Notice::note(format!("The pasted rows replaced {text}."));
        Some(notice.with_button(NoticeButton::Undo))
    }

    /// Reports input that could not be opened.
    pub fn open_failed(error: &OpenError) -> Notice {
        Notice {
            tone: Tone::Failure,
            details: vec![format!("{} Your plan is unchanged.", error.action)],
            ..Notice::note(error.cause.clone())
        }
    }

    /// Reports a failed operation.
    pub fn failure(text: impl Into<String>) -> Notice {
        Notice { tone: Tone::Failure, ..Notice::note(text) }
    }

    /// Reports why an edit was refused.
    pub fn unchanged(cause: &str) -> Notice {
        Notice::failure(format!("{cause} Nothing was changed."))
    }

    /// Reports saved data that could not be read. It is never overwritten.
    pub fn unreadable(error: &OpenError) -> Notice {
        Notice {
            details: vec![
                format!("{} {}", error.cause, error.action),
                "Your data is kept under Saved plans, where you can save it as a file or try to \
                 open it again."
                    .to_owned(),
            ],
            button: Some(NoticeButton::Versions),
            ..Notice::failure("The plan saved in this browser cannot be read.")
        }
    }

    /// Reports that another tab saved changes that could not be merged.
    pub fn merge_failed() -> Notice {
        Notice {
            details: vec![
                "This tab keeps its own plan. If you edit it, the other tab's plan is kept as a \
                 version."
                    .to_owned(),
            ],
            button: Some(NoticeButton::Versions),
            ..Notice::note("Another tab has saved changes that could not be merged.")
        }
    }

    /// Reports that two tabs changed the same field, and that this tab's value won.
    pub fn conflict() -> Notice {
        Notice {
            details: vec![
                "Your value applies. The other tab's plan is kept as a version.".to_owned(),
            ],
            button: Some(NoticeButton::Versions),
            ..Notice::note("Another tab has changed the same field of this plan.")
        }
    }

    /// Reports that two tabs changed the same field, and that the other tab's value won.
    pub fn overwritten() -> Notice {
        Notice {
            details: vec![
                "The other tab's value now applies in both tabs. Enter yours again to restore it."
                    .to_owned(),
            ],
            ..Notice::note("Another tab has changed a field that you had changed here.")
        }
    }

    /// Whether the notice only confirms an action, and so disappears automatically.
    pub fn is_transient(&self) -> bool {
        self.tone == Tone::Note && self.details.is_empty()
    }

    /// Confirms an import, which can be undone.
    pub fn opened(source_name: &str, import_warnings: Vec<String>) -> Notice {
        Notice {
            import_warnings: Some(import_warnings),
            ..Notice::note(format!("Opened {source_name}.")).with_button(NoticeButton::Undo)
        }
    }

    /// Adds a button to the notice.
    pub fn with_button(self, button: NoticeButton) -> Notice {
        Notice { button: Some(button), ..self }
    }
}
