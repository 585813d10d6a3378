//! The validation messages of each input: parse errors and problems from the core.

use headroom_model::base::problem::Severity;

use super::Field;
use crate::report::ProblemText;

/// Typed text that is invalid, with the reason.
#[derive(Debug, Clone, PartialEq)]
pub struct InvalidInput {
    /// The input that contains the text.
    pub field: Field,
    /// The text exactly as typed.
    pub text: String,
    /// The error message.
    pub cause: String,
    /// The history's step count at the last keystroke.
    pub step_count: usize,
}

/// A warning about a value that was accepted but is ambiguous.
#[derive(Debug, Clone, PartialEq)]
pub struct InputWarning {
    /// The input that contains the value.
    pub field: Field,
    /// The likely intended value, and how to enter it.
    pub cause: String,
    /// The formatted value. The warning is dropped once the input displays anything else.
    pub displayed_text: String,
}

/// An error or warning for an input.
#[derive(Debug, Clone, PartialEq)]
pub struct Message {
    /// Whether the problem prevents an assessment.
    pub severity: Severity,
    /// The fault and the suggested fix.
    pub text: String,
}

/// The message and the invalid text of one input.
#[derive(Debug, Clone, PartialEq)]
pub struct FieldMessage {
    field: Field,
    message: Message,
    /// The typed text, while it is invalid.
    invalid_text: Option<String>,
}

/// The messages of all inputs.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Messages {
    /// At most one entry per field, sorted by field for binary search.
    by_field: Vec<FieldMessage>,
    /// The messages that belong to no input.
    pub general: Vec<Message>,
}

impl Messages {
    /// Assigns each error and warning to its input.
    pub fn new(
        invalid_inputs: &[InvalidInput],
        warnings: &[InputWarning],
        problems: &[ProblemText],
    ) -> Messages {
        let mut messages = Messages::default();
        for input in invalid_inputs {
            let message = Message { severity: Severity::Error, text: input.cause.clone() };
            messages.add(input.field, message, Some(input.text.clone()));
        }
        let is_error = |problem: &&ProblemText| problem.is_error;
        problems.iter().filter(is_error).for_each(|problem| messages.add_problem(problem));
        for warning in warnings {
            let message = Message { severity: Severity::Warning, text: warning.cause.clone() };
            messages.add(warning.field, message, None);
        }
        problems
            .iter()
            .filter(|problem| !is_error(problem))
            .for_each(|problem| messages.add_problem(problem));
        messages
    }

    fn add_problem(&mut self, problem: &ProblemText) {
        let message = Message {
            severity: if problem.is_error { Severity::Error } else { Severity::Warning },
            text: format!("{} {}", problem.cause, problem.action),
        };
        match problem.input.as_ref().and_then(Field::from_place) {
            Some(field) => self.add(field, message, None),
            None => self.general.push(message),
        }
    }

    /// Keeps only the first message for each input. Invalid text is added first, then errors, then warnings.
    fn add(&mut self, field: Field, message: Message, invalid_text: Option<String>) {
        let index = self.lower_bound(field);
        let existing = self.by_field.get(index);
        if existing.is_none_or(|existing| existing.field != field) {
            let entry = FieldMessage { field, message, invalid_text };
            self.by_field.insert(index, entry);
        }
    }

    /// The index of the first entry whose field is not less than `field`.
    fn lower_bound(&self, field: Field) -> usize {
        self.by_field.partition_point(|entry| entry.field < field)
    }

    fn find(&self, field: Field) -> Option<&FieldMessage> {
        let entry = self.by_field.get(self.lower_bound(field))?;
        (entry.field == field).then_some(entry)
    }

    /// The invalid text in an input.
    pub fn invalid_text(&self, field: Field) -> Option<&str> {
        self.find(field)?.invalid_text.as_deref()
    }

    /// The message for an input, if any.
    pub fn for_field(&self, field: Field) -> Option<&Message> {
        self.find(field).map(|entry| &entry.message)
    }

    /// The messages and invalid texts of a host group.
    pub fn for_host(&self, index: usize) -> &[FieldMessage] {
        self.range(Field::Host(index, ""), Field::Host(index + 1, ""))
    }

    /// The messages and invalid texts of a VM group.
    pub fn for_vm(&self, index: usize) -> &[FieldMessage] {
        self.range(Field::Vm(index, ""), Field::Vm(index + 1, ""))
    }

    /// The entries for the fields in `first..end`. The empty path sorts first, so it marks the
    /// start of a row.
    fn range(&self, first: Field, end: Field) -> &[FieldMessage] {
        let range = self.lower_bound(first)..self.lower_bound(end);
        self.by_field.get(range).unwrap_or_default()
    }

    /// The highest severity among the messages of these inputs.
    pub fn worst_severity(&self, fields: &[Field]) -> Option<Severity> {
        let messages = fields.iter().filter_map(|field| self.for_field(*field));
        messages.map(|message| message.severity).max()
    }
}
