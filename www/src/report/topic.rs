//! Topics that only the web app has, in addition to those of [`headroom::report::advice`].

use headroom::assess::{Answers, assess};
use headroom::model::Plan;
use headroom::report::blocks::{Block, TextSection};
use headroom::report::migration::picture;
use headroom::settings::Effort;

/// The answer about a topic of the page; nothing if it is none, or nothing can be said.
pub fn of_page(plan: &Plan, topic: &str) -> Option<TextSection> {
    let answer: fn(&Plan, &Answers) -> Option<TextSection> = match topic {
        "times" => downtime_ranges,
        "curves" => |plan, answers| super::migration::speeds::describe(plan, &answers.migration),
        _ => return None,
    };
    let answers = assess(plan, Effort::INTERACTIVE).answers?;
    answer(plan, &answers)
}

/// The ranges of each VM's downtime, for every method.
fn downtime_ranges(plan: &Plan, answers: &Answers) -> Option<TextSection> {
    Some(TextSection {
        headline: String::new(),
        blocks: vec![Block::Picture(picture(plan, &answers.migration)?)],
    })
}
