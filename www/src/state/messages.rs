//! The validation messages of each input: parse errors and problems from the core.

use super::Field;
use crate::report::ProblemText;

/// Typed text that is invalid, with the reason.
#[derive(Debug, Clone, PartialEq)]
pub struct Typed {
    /// Where it was typed.
    pub field: Field,
    /// As it was typed.
    pub text: String,
    /// What is wrong with it.
    pub cause: String,
    /// How many steps had led to the plan before its first keystroke, and after its last one.
    pub steps: (usize, usize),
}

/// An accepted value that is ambiguous.
#[derive(Debug, Clone, PartialEq)]
pub struct Doubt {
    /// Where it was typed.
    pub field: Field,
    /// What may be meant, and how to enter it.
    pub cause: String,
    /// What the input shows for as long as this is about its value.
    pub shown: String,
}

/// One sentence beside an input.
#[derive(Debug, Clone, PartialEq)]
pub struct Message {
    /// Whether it prevents answers.
    pub is_error: bool,
    /// What is wrong and what to do about it.
    pub text: String,
}

/// The message and the invalid text of one input.
#[derive(Debug, Clone, PartialEq)]
pub struct Beside {
    field: Field,
    message: Message,
    /// The typed text, while it is invalid.
    typed: Option<String>,
}

/// The messages of all inputs.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Messages {
    /// In the order of fields.
    beside: Vec<Beside>,
    /// Those that belong to no input.
    pub elsewhere: Vec<Message>,
}

impl Messages {
    /// Sorts the problems to the inputs that they are about.
    pub fn of(typed: &[Typed], doubts: &[Doubt], problems: &[ProblemText]) -> Messages {
        let mut messages = Messages::default();
        for typed in typed {
            let message = Message {
                is_error: true,
                text: typed.cause.clone(),
            };
            messages.add(typed.field, message, Some(typed.text.clone()));
        }
        let is_error = |problem: &&ProblemText| problem.is_error;
        problems
            .iter()
            .filter(is_error)
            .for_each(|problem| messages.add_problem(problem));
        for doubt in doubts {
            let message = Message {
                is_error: false,
                text: doubt.cause.clone(),
            };
            messages.add(doubt.field, message, None);
        }
        problems
            .iter()
            .filter(|problem| !is_error(problem))
            .for_each(|problem| messages.add_problem(problem));
        messages
    }

    fn add_problem(&mut self, problem: &ProblemText) {
        let message = Message {
            is_error: problem.is_error,
            text: format!("{} {}", problem.cause, problem.action),
        };
        match problem.at.as_ref().and_then(Field::at) {
            Some(field) => self.add(field, message, None),
            None => self.elsewhere.push(message),
        }
    }

    /// Keeps only the first message for each input. Invalid text is added first, then errors, then warnings.
    fn add(&mut self, field: Field, message: Message, typed: Option<String>) {
        let at = self.first_from(field);
        let known = self.beside.get(at);
        if known.is_none_or(|known| known.field != field) {
            let beside = Beside {
                field,
                message,
                typed,
            };
            self.beside.insert(at, beside);
        }
    }

    /// The position of a field, or of the first one after it.
    fn first_from(&self, field: Field) -> usize {
        self.beside.partition_point(|beside| beside.field < field)
    }

    fn at(&self, field: Field) -> Option<&Beside> {
        let beside = self.beside.get(self.first_from(field))?;
        (beside.field == field).then_some(beside)
    }

    /// The invalid text in an input.
    pub fn typed(&self, field: Field) -> Option<&str> {
        self.at(field)?.typed.as_deref()
    }

    /// The sentence beside an input.
    pub fn beside(&self, field: Field) -> Option<&Message> {
        self.at(field).map(|beside| &beside.message)
    }

    /// The messages and invalid texts of a host group.
    pub fn of_host(&self, at: usize) -> &[Beside] {
        self.range(Field::Host(at, ""), Field::Host(at + 1, ""))
    }

    /// The messages and invalid texts of a VM group.
    pub fn of_vm(&self, at: usize) -> &[Beside] {
        self.range(Field::Vm(at, ""), Field::Vm(at + 1, ""))
    }

    /// No path comes before the empty one.
    fn range(&self, first: Field, end: Field) -> &[Beside] {
        let range = self.first_from(first)..self.first_from(end);
        self.beside.get(range).unwrap_or_default()
    }

    /// Whether any of these inputs has an error; `None`: all are in order.
    pub fn worst(&self, fields: &[Field]) -> Option<bool> {
        let mut worst = None;
        for message in fields.iter().filter_map(|field| self.beside(*field)) {
            worst = worst.max(Some(message.is_error));
        }
        worst
    }
}
