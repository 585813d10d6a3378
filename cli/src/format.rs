//! The option `--format` of the commands that print text or JSON.

use crate::answer::Message;

/// The choice between text and JSON.
#[derive(clap::Args)]
pub struct TextOrJson {
    /// The output format
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Format {
    Text,
    Json,
}

impl TextOrJson {
    /// Whether JSON is selected.
    pub fn is_json(&self) -> bool {
        self.format == Format::Json
    }

    /// Fails if `--link` is combined with JSON, which has no place for a link.
    pub fn check_link(&self, has_link: bool) -> Result<(), Message> {
        if has_link && self.is_json() {
            return Err(Message::error("--link needs the text format. Remove one of the options."));
        }
        Ok(())
    }
}
