//! Notes about arguments that are valid, but may not mean what the user intended.

use std::path::Path;

use clap::ArgMatches;
use headroom_model::units::BitRate;

use crate::answer::{Message, Output};
use crate::{platform, quantity};

/// The notes about the arguments of a subcommand that has made this output.
pub fn all(matches: &ArgMatches, output: &Output) -> Vec<Message> {
    let Some((_, arguments)) = matches.subcommand() else { return Vec::new() };
    let mut notes = Vec::new();
    for id in arguments.ids().map(|id| id.as_str()) {
        let values = arguments.try_get_raw(id).ok().flatten().into_iter().flatten();
        notes.extend(values.filter_map(|value| value.to_str()).filter_map(|value| match id {
            "link" | "link_speed" | "link-speed" => swapped_links(value),
            "platform" => platform::substitute(value).map(|key| {
                Message::warning(format!(
                    "“{value}” is read as {key}, the newest release of that version that Headroom knows."
                ))
            }),
            "output" => other_file_type(Path::new(value), output),
            _ => None,
        }));
    }
    notes
}

/// Warns about links such as `10x2`, whose number looks like a speed.
fn swapped_links(value: &str) -> Option<Message> {
    const MIN_SPEED: u32 = 10;
    let (count, speed) = quantity::links(value).ok()?;
    let count = count.filter(|count| *count >= MIN_SPEED)?;
    let other = (1..MIN_SPEED).find(|other| speed == BitRate::from_gigabits((*other).into()))?;
    Some(Message::warning(format!(
        "“{value}” is read as {count} links of {speed}. If the speed is {count} Gbit/s, enter {other}x{count}."
    )))
}

/// Warns if the extension of the file for `--output` promises another format.
fn other_file_type(path: &Path, output: &Output) -> Option<Message> {
    const NEVER_WRITTEN: [&str; 8] = ["pdf", "doc", "docx", "odt", "xls", "xlsx", "pptx", "png"];
    const FORMATS: [&str; 5] = ["json", "xml", "csv", "html", "md"];
    let extension = path.extension()?.to_str()?.to_lowercase();
    let advice = if NEVER_WRITTEN.contains(&&*extension) {
        "To get a PDF, print the report in the web app."
    } else if FORMATS.contains(&&*extension) && matches!(output, Output::Text(_)) {
        "For other formats, see the option --format, or “headroom export --help”."
    } else {
        return None;
    };
    let has_content = !matches!(output, Output::File(text) if text.is_empty());
    has_content.then(|| {
        Message::warning(format!(
            "“{}” gets plain text, whatever its extension. {advice}",
            path.display()
        ))
    })
}
