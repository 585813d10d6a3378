//! Topics that only the web app has, in addition to those of [`headroom::report::advice`].

use headroom::assess::{Answers, assess};
use headroom::model::Plan;
use headroom::report::blocks::{Block, TextSection};
use headroom::report::migration::downtime_chart;
use headroom::settings::Effort;

/// Builds the section for a web-only topic. Returns `None` if the topic is unknown, the plan has
/// errors, or there is nothing to show.
pub fn describe_web_topic(plan: &Plan, topic: &str) -> Option<TextSection> {
    let describe: fn(&Plan, &Answers) -> Option<TextSection> = match topic {
        "times" => downtime_ranges,
        "curves" => |plan, answers| super::migration::speeds::describe(plan, &answers.migration),
        _ => return None,
    };
    let answers = assess(plan, Effort::INTERACTIVE).answers?;
    describe(plan, &answers)
}

/// The ranges of each VM's downtime, for every method.
fn downtime_ranges(plan: &Plan, answers: &Answers) -> Option<TextSection> {
    Some(TextSection {
        headline: String::new(),
        blocks: vec![Block::Picture(downtime_chart(plan, &answers.migration)?)],
    })
}
