//! How do two plans differ, or two exports of the same clusters?

use std::path::PathBuf;

use headroom::format::text;
use headroom::report::compare::compare;
use headroom::settings::Effort;
use headroom::validate::check;

use crate::answer::{Answer, lines};
use crate::assess::clusters::{self, Found};
use crate::{fleet, input};

/// What is compared.
#[derive(clap::Args)]
pub struct Arguments {
    /// The plan or the export before
    before: PathBuf,
    /// The plan or the export now
    now: PathBuf,
    /// Only compare this cluster of both exports
    #[arg(long, value_name = "NAME")]
    cluster: Option<String>,
}

/// Answers both, and says what differs.
pub fn run(arguments: &Arguments) -> Answer {
    let find =
        |file: &PathBuf| clusters::find(std::slice::from_ref(file), arguments.cluster.as_deref());
    let (before, now) = match (find(&arguments.before), find(&arguments.now)) {
        (Ok(before), Ok(now)) => (before, now),
        (Err(sentence), _) | (_, Err(sentence)) => return Answer::refused(sentence),
    };
    let (output, status) = match (before, now) {
        (Found::One(before), Found::One(now)) => {
            let titles = input::names([&arguments.before, &arguments.now]);
            let both = [
                (titles[0].as_str(), &before.plan),
                (titles[1].as_str(), &now.plan),
            ];
            let lacks_one = both.iter().any(|(_, plan)| check(plan).cluster.is_none());
            let status = if lacks_one { 2 } else { 0 };
            (text::advised(compare(both, Effort::THOROUGH)), status)
        }
        (before, now) => {
            let (before, now) = (fleet::of(before), fleet::of(now));
            let mut changes = now.changes(&before);
            if changes.is_empty() {
                changes.push("Nothing has changed.".to_owned());
            }
            (changes, fleet::status(&before).max(fleet::status(&now)))
        }
    };
    Answer {
        output: lines(&output),
        status,
        ..Answer::default()
    }
}
