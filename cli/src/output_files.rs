//! The files that a command has made, before they are saved.

use std::path::{Path, PathBuf};

use headroom_model::base::words::counted;
use headroom_model::model::Plan;
use headroom_model::update::Stated;

/// The files that a command asks to save.
#[derive(Default)]
pub struct Request {
    /// Each file with its content.
    pub files: Vec<(PathBuf, Content)>,
    /// The file that receives the output of the command.
    pub report: Option<PathBuf>,
    /// The files that the command has read, or their patterns.
    pub inputs: Vec<PathBuf>,
    /// Whether other data may be replaced.
    pub is_forced: bool,
}

/// The content of a file.
pub enum Content {
    /// A plan file or a fleet file.
    Plans(SavedPlans),
    /// A script.
    Script(String),
    /// Any other file of `export`.
    Export(String),
    /// What a command prints without `--output`.
    Report(String),
}

impl Content {
    /// The text of the file.
    pub fn text(&self) -> &str {
        match self {
            Content::Plans(plans) => &plans.text,
            Content::Script(text) | Content::Export(text) | Content::Report(text) => text,
        }
    }

    /// A noun phrase for messages.
    pub fn description(&self) -> String {
        match self {
            Content::Plans(plans) => plans.description(),
            Content::Script(_) => "the script".to_owned(),
            Content::Export(_) => "the export".to_owned(),
            Content::Report(_) => "the report".to_owned(),
        }
    }
}

impl Request {
    /// An empty request of a command that has read `inputs`.
    pub fn new(inputs: &[PathBuf], is_forced: bool) -> Request {
        Request { files: Vec::new(), report: None, inputs: inputs.to_vec(), is_forced }
    }

    /// Adds a file.
    pub fn add(&mut self, path: &Path, content: Content) {
        self.files.push((path.to_owned(), content));
    }
}

/// A plan file or a fleet file.
pub struct SavedPlans {
    /// The content of the file.
    pub text: String,
    /// Each plan, with what its source can state.
    pub plans: Vec<(Plan, Stated)>,
    /// The stored plans of which this is the next version.
    pub predecessors: Vec<Plan>,
    /// Whether the plans are sizing results. Their hosts differ from one run to the next.
    pub is_design: bool,
    /// The inputs of the client report, as they were read and as they are saved.
    pub reports: Vec<Vec<(String, String)>>,
}

impl SavedPlans {
    fn description(&self) -> String {
        match &self.plans[..] {
            [(plan, _)] if plan.has_own_name() => format!("the plan of {}", plan.name),
            [_] => "the plan".to_owned(),
            plans => counted(plans.len() as u64, "cluster", "clusters"),
        }
    }
}
