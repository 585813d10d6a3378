//! The width and color support of an output stream, and the wrapping of paragraphs for it.

use std::env;
use std::sync::atomic::{AtomicBool, Ordering};

use console::{Style, Term};
use headroom_model::base::Status;
use textwrap::{Options, WordSplitter};

/// The width of piped output, and the maximum width on a terminal.
pub const MAX_WIDTH: usize = 120;
/// The minimum layout width. A narrower terminal wraps the lines itself.
const MIN_WIDTH: usize = 40;

const NO_BREAK_SPACE: char = '\u{a0}';
const UNITS: [&str; 16] = [
    "KiB", "MiB", "GiB", "TiB", "GB", "TB", "ms", "s", "min", "h", "Mbit/s", "Gbit/s", "MB/s",
    "GB/s", "vCPU", "vCPUs",
];

static IS_FOR_FILE: AtomicBool = AtomicBool::new(false);

/// Makes the layout of the output independent of the terminal, because a file receives it.
pub fn lay_out_for_file() {
    IS_FOR_FILE.store(true, Ordering::Relaxed);
}

/// Whether a file receives the output.
pub fn is_for_file() -> bool {
    IS_FOR_FILE.load(Ordering::Relaxed)
}

/// How text is laid out on a stream.
#[derive(Debug, Clone, Copy)]
pub struct Screen {
    /// The line width in columns.
    pub width: usize,
    /// Whether ANSI styles are written.
    pub has_colors: bool,
}

impl Screen {
    /// Standard output, or the file that takes its place.
    pub fn stdout() -> Screen {
        if is_for_file() {
            return Screen { width: MAX_WIDTH, has_colors: false };
        }
        Screen::new(&Term::stdout(), console::colors_enabled())
    }

    /// Standard error.
    pub fn stderr() -> Screen {
        Screen::new(&Term::stderr(), console::colors_enabled_stderr())
    }

    fn new(term: &Term, supports_colors: bool) -> Screen {
        let size = term.size_checked().filter(|_| term.is_term());
        let width = size.map_or(MAX_WIDTH, |(_, columns)| columns.into());
        Screen {
            width: width.clamp(MIN_WIDTH, MAX_WIDTH),
            has_colors: supports_colors
                && env::var_os("NO_COLOR").is_none_or(|value| value.is_empty()),
        }
    }

    /// The text in bold, and in the color of its tone.
    pub fn emphasized(self, text: &str, tone: Option<Status>) -> String {
        let bold = Style::new().bold().force_styling(self.has_colors);
        let style = match tone {
            None => bold,
            Some(Status::Ok) => bold.green(),
            Some(Status::Tight | Status::Unknown) => bold.yellow(),
            Some(Status::Broken) => bold.red(),
        };
        style.apply_to(text).to_string()
    }

    /// Wraps a paragraph. The first line is indented by `first` levels, and the others by `rest`.
    /// A URL is never broken.
    pub fn wrapped(self, text: &str, first: usize, rest: usize) -> String {
        let (first, rest) = ("  ".repeat(first), "  ".repeat(rest));
        let options = Options::new(self.width)
            .initial_indent(&first)
            .subsequent_indent(&rest)
            .word_splitter(WordSplitter::NoHyphenation)
            .break_words(!text.contains("://"));
        release_units(&textwrap::fill(&bind_units(text), options)) + "\n"
    }
}

/// Joins each number to its unit, so that no line ends between them.
pub fn bind_units(text: &str) -> String {
    let (mut bound, mut follows_number) = (String::with_capacity(text.len()), false);
    for (position, word) in text.split(' ').enumerate() {
        let is_unit = UNITS.contains(&word.trim_end_matches(['.', ',', ')', ';', ':']));
        if position > 0 {
            bound.push(if follows_number && is_unit { NO_BREAK_SPACE } else { ' ' });
        }
        bound.push_str(word);
        follows_number = word.ends_with(|last: char| last.is_ascii_digit());
    }
    bound
}

/// Reverses [`bind_units`] in wrapped text.
pub fn release_units(text: &str) -> String {
    text.replace(NO_BREAK_SPACE, " ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_stays_on_one_line_with_its_unit() {
        let text = "It needs 16 GiB, and takes 12 s. ".repeat(12);
        for width in MIN_WIDTH..=MAX_WIDTH {
            let wrapped = Screen { width, has_colors: false }.wrapped(text.trim(), 0, 0);
            assert_eq!(
                (wrapped.matches("16 GiB").count(), wrapped.matches("12 s").count()),
                (12, 12)
            );
        }
    }
}
