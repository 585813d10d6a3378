//! Notifications that confirm an action or report its failure. They never contain findings.

use super::open::Refusal;

/// A message at the bottom of the window.
#[derive(Debug, Clone, PartialEq)]
pub struct Notice {
    /// How it looks and whether it interrupts a screen reader.
    pub tone: Tone,
    /// One sentence.
    pub text: String,
    /// The explanation and the fix.
    pub details: Vec<String>,
    /// What the user may do about it.
    pub offer: Option<Offer>,
    /// The remarks of an import. They move to the Import notes tab and are not shown here.
    pub remarks: Option<Vec<String>>,
}

/// The kind of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tone {
    /// A confirmation or a hint.
    Note,
    /// Something did not work.
    Failure,
}

/// A button in a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Offer {
    /// Open the example.
    StartAfresh,
    /// Undo the confirmed action.
    Undo,
    /// Open the saved versions.
    Versions,
    /// Download what browser storage has refused.
    Download,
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
            offer: None,
            remarks: None,
        }
    }

    /// Reports input that could not be opened.
    pub fn refused(refusal: &Refusal) -> Notice {
        Notice {
            tone: Tone::Failure,
            details: vec![format!("{} Your plan is unchanged.", refusal.action)],
            ..Notice::note(refusal.cause.clone())
        }
    }

    /// Something did not work.
    pub fn failure(text: impl Into<String>) -> Notice {
        Notice {
            tone: Tone::Failure,
            ..Notice::note(text)
        }
    }

    /// Reports saved data that could not be read. It is never overwritten.
    pub fn unreadable(refusal: &Refusal) -> Notice {
        Notice {
            details: vec![
                format!("{} {}", refusal.cause, refusal.action),
                "Your data is kept under Saved plans, where you can save it as a file or try to \
                 open it again."
                    .to_owned(),
            ],
            offer: Some(Offer::Versions),
            ..Notice::failure("The plan saved in this browser cannot be read.")
        }
    }

    /// Another tab has stored a plan, which this one will not lose.
    pub fn foreign() -> Notice {
        Notice {
            details: vec![
                "This tab keeps its own plan. If you edit it, the other tab's plan is kept as a \
                 version."
                    .to_owned(),
            ],
            offer: Some(Offer::Versions),
            ..Notice::note("Another tab has saved changes that could not be merged.")
        }
    }

    /// This tab and another one have changed the same field.
    pub fn conflict() -> Notice {
        Notice {
            details: vec![
                "Your value applies. The other tab's plan is kept as a version.".to_owned(),
            ],
            offer: Some(Offer::Versions),
            ..Notice::note("Another tab has changed the same field of this plan.")
        }
    }

    /// Another tab has changed a field after this one had.
    pub fn overruled() -> Notice {
        Notice {
            details: vec![
                "The other tab's value now applies in both tabs. Enter yours again to restore it."
                    .to_owned(),
            ],
            ..Notice::note("Another tab has changed a field that you had changed here.")
        }
    }

    /// Whether it only confirms an action, and so disappears by itself.
    pub fn is_passing(&self) -> bool {
        self.tone == Tone::Note && self.details.is_empty()
    }

    /// Confirms an import, which can be undone.
    pub fn opened(what: &str, remarks: Vec<String>) -> Notice {
        Notice {
            remarks: Some(remarks),
            ..Notice::note(format!("Opened {what}.")).offering(Offer::Undo)
        }
    }

    /// A button beside the message.
    pub fn offering(self, offer: Offer) -> Notice {
        Notice {
            offer: Some(offer),
            ..self
        }
    }
}
