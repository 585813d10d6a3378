//! Topics that only the web app has, in addition to those of [`headroom::report::advice`].

use headroom::assess::{Answers, assess};
use headroom::model::Plan;
use headroom::placement::Answer;
use headroom::report::blocks::{Block, Table, TextSection};
use headroom::report::migration::picture;
use headroom::report::placement::{moves, table as placement_rows};
use headroom::settings::Effort;
use headroom::units::count;

/// The answer about a topic of the page; nothing if it is none, or nothing can be said.
pub fn of_page(plan: &Plan, topic: &str) -> Option<TextSection> {
    let answer: fn(&Plan, &Answers) -> Option<TextSection> = match topic {
        "placement" => placement,
        "times" => downtime_ranges,
        "curves" => |plan, answers| super::migration::speeds::describe(plan, &answers.migration),
        _ => return None,
    };
    let answers = assess(plan, Effort::INTERACTIVE).answers?;
    answer(plan, &answers)
}

/// Every move, and every VM with its host.
fn placement(_: &Plan, answers: &Answers) -> Option<TextSection> {
    let Answer::Placed(planned) = &answers.planned else {
        return None;
    };
    let cluster = &answers.cluster;
    let moves = moves(answers);
    let mut blocks = Vec::new();
    if !moves.is_empty() {
        let rows = moves.iter().map(|one| {
            vec![
                cluster.vm_name(one.vm),
                cluster.host_name(one.from),
                cluster.host_name(one.to),
            ]
        });
        let caption = "Moves from the current placement";
        let table = Table::new(caption, ["VM", "From", "To"], rows);
        let summary = format!("All moves ({})", count(moves.len() as u64));
        blocks.push(Block::details(summary, vec![Block::Table(table)]));
    }
    let shown = |name: String| match name.as_str() {
        "" => "–".to_owned(),
        _ => name,
    };
    let rows = placement_rows(answers, &planned.placement, Effort::INTERACTIVE);
    let rows = rows.into_iter().map(|row| {
        let hosts = [row.host_now, row.host_planned, row.restarts_on];
        let hosts = hosts.map(shown);
        [vec![row.vm], hosts.to_vec()].concat()
    });
    blocks.push(Block::Table(Table::new(
        "Proposed placement, and where each VM restarts if its host fails",
        ["VM", "Current host", "Proposed host", "Restarts on"],
        rows,
    )));
    Some(TextSection {
        headline: String::new(),
        blocks,
    })
}

/// The ranges of each VM's downtime, for every method.
fn downtime_ranges(plan: &Plan, answers: &Answers) -> Option<TextSection> {
    Some(TextSection {
        headline: String::new(),
        blocks: vec![Block::Picture(picture(plan, &answers.migration)?)],
    })
}
