//! The `fleet` subcommand, which lists the clusters of an inventory by risk.

use std::path::PathBuf;

use headroom_analysis::analysis::Analysis;
use headroom_model::base::code;
use headroom_model::model::Plan;
use headroom_output::export::{fleet_csv, fleet_markdown};
use headroom_output::report::fleet::row;
use headroom_text::report::fleet::{Fleet, FleetCluster};
use headroom_text::report::fleet_line::{FleetLine, rank};

use crate::answer::{Answer, ERROR_STATUS, Message, Output, Refusal, messages};
use crate::assess::clusters::{self, Selection};
use crate::assess::update_report::UpdateReport;
use crate::multi_cluster::{fleet_table, in_parallel};
use crate::overrides::Overrides;
use crate::terminal::progress;

const AFTER_HELP: &str = "\
Examples:
  headroom fleet rvtools.xlsx
  headroom fleet --before may.xlsx --format csv june.xlsx --output fleet.csv";

/// The arguments of `fleet`.
#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub struct Arguments {
    /// Inventories; “-” reads standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// An earlier inventory to report changes against; repeat it for each file
    #[arg(long, value_name = "FILE")]
    before: Vec<PathBuf>,
    /// The output format; json is that of “assess”, and has no changes
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
    #[command(flatten)]
    overrides: Overrides,
}

/// The values of `--format`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Format {
    Text,
    Json,
    Csv,
    Markdown,
}

/// Lists the clusters.
pub fn run(arguments: &Arguments) -> Result<Answer, Refusal> {
    let is_json = arguments.format == Format::Json;
    if is_json && !arguments.before.is_empty() {
        return Err(
            Message::error("JSON has no changes. Remove --before, or use --format csv.").into()
        );
    }
    let mut input = clusters::find(&arguments.files, None, &arguments.overrides)?;
    let before = (!arguments.before.is_empty())
        .then(|| clusters::find(&arguments.before, None, &arguments.overrides))
        .transpose()?;
    let update_report = UpdateReport::new(&input, &arguments.overrides);
    if is_json {
        let mut answer = crate::assess::json_reports(input.selection);
        update_report.add_to(&mut answer);
        return Ok(answer);
    }
    if let Selection::Several(imported) = &mut input.selection {
        clusters::skip_idle(imported);
    }
    let messages = warnings(&input.selection);
    let before = before.map(|before| assess(before.selection));
    let (fleet, output) = output(input.selection, before.as_ref(), arguments.format);
    let mut answer = Answer { messages, status: status(&fleet), ..Answer::new(output) };
    update_report.add_to(&mut answer);
    Ok(answer)
}

/// The warnings about the whole input, and about the updates that were not applied.
fn warnings(selection: &Selection) -> Vec<Message> {
    match selection {
        Selection::One(opened) => messages(&opened.problems),
        Selection::Several(imported) => {
            let plans = imported.clusters.iter().flat_map(|entry| &entry.opened);
            let doubts = plans.flat_map(|opened| &opened.problems);
            let doubts = doubts.filter(|problem| problem.code.0 == code::DOUBTFUL_UPDATE);
            imported.problems.iter().chain(doubts).map(Message::problem).collect()
        }
    }
}

/// The exit status, which is an error unless every cluster has a result.
pub fn status(fleet: &Fleet) -> u8 {
    let all_assessed = fleet.clusters.iter().all(FleetCluster::is_answered);
    if all_assessed { 0 } else { ERROR_STATUS }
}

fn output(selection: Selection, before: Option<&Fleet>, format: Format) -> (Fleet, Output) {
    let changes = |fleet: &Fleet| before.map_or_else(Vec::new, |before| fleet.changes(before));
    if matches!(format, Format::Csv | Format::Markdown) {
        let fleet = assess(selection);
        let text = match format {
            Format::Csv => fleet_csv(&fleet, before),
            _ => fleet_markdown(&fleet, &changes(&fleet)),
        };
        return (fleet, Output::File(text));
    }
    // Only a comparison needs the exact count of failures.
    let line =
        |name: &str, plan: &Plan| FleetLine::new(name, &Analysis::for_plan(plan), before.is_some());
    let mut lines = each_cluster(selection, line, FleetLine::unanswered);
    let (fleet, mut outline) = (rank(&mut lines), fleet_table(&mut lines));
    let changes = changes(&fleet);
    if !changes.is_empty() {
        outline.heading("Changes");
        outline.paragraphs(1, changes);
    }
    (fleet, Output::Text(outline))
}

/// Assesses every cluster.
pub fn assess(selection: Selection) -> Fleet {
    Fleet::new(each_cluster(selection, row, FleetCluster::unanswered))
}

/// The result for each cluster. `unanswered` gets the cause of one that could not be imported.
fn each_cluster<T: Send>(
    selection: Selection,
    assess: impl Fn(&str, &Plan) -> T + Sync,
    unanswered: fn(&str, String) -> T,
) -> Vec<T> {
    progress::stage("Assessing the cluster");
    match selection {
        Selection::One(opened) if opened.plan.name.is_empty() => {
            vec![assess("The plan", &opened.plan)]
        }
        Selection::One(opened) => vec![assess(&opened.plan.name, &opened.plan)],
        Selection::Several(mut imported) => {
            clusters::skip_idle(&mut imported);
            in_parallel(imported.clusters, |entry| {
                let name = entry.cluster.display_label();
                match entry.opened {
                    Ok(opened) => assess(&name, &opened.plan),
                    Err(problem) => unanswered(&name, problem.cause),
                }
            })
        }
    }
}
