//! The text of `size --onto`. Several options get one column each, above their answers.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::sizing::Columns;
use headroom_model::base::words::vms;
use headroom_model::model::ImportNote;
use headroom_output::sizing::onto::separate_rows;
use headroom_output::text::Outline;
use headroom_text::report::blocks::Cell;
use headroom_text::report::brief::AdviceName;
use headroom_text::report::sizing::onto::FitBrief;
use headroom_text::report::sizing::options::{
    COST, FAILURES, HEADROOM, LABELS, OptionFigures, SharedTerms, today_title,
};
use headroom_text::report::sizing::today_heading;

use super::Choice;
use crate::answer::Message;
use crate::link::Sharing;
use crate::size::separate;

/// The most options that fit side by side in a terminal.
const MAX_COLUMNS: usize = 3;
/// The label of the row below the status.
const REASON: &str = "Reason";
const STORAGE_HINT: &str =
    "Enter the drives of each host with --drives COUNT,SIZE, or add --storage external.";
const FOOTER: &str =
    "For --details or --advice, save a result with --save and run “headroom assess”.";

/// Builds the text output. `today` is the cluster with which the options are compared.
pub fn outline(today: Option<&Columns>, choices: &[Choice], links: Option<&Sharing>) -> Outline {
    let mut outline = Outline::new(true);
    let mut warnings = Vec::new();
    for warning in choices.iter().flat_map(|choice| &choice.columns.onto.warnings) {
        if !warnings.contains(&warning) {
            outline.labeled("Warning:".into(), warning);
            warnings.push(warning);
        }
    }
    let is_comparison = choices.len() > 1;
    let has_same_hosts =
        choices.iter().all(|choice| std::ptr::eq(choice.columns, choices[0].columns));
    if is_comparison {
        if has_same_hosts {
            outline.heading(&choices[0].columns.onto.title);
        }
        add_table(&mut outline, today, choices, has_same_hosts);
    }
    let briefs = Vec::from_iter(choices.iter().map(brief));
    let is_common =
        |text: &&String| briefs.iter().flatten().all(|brief| brief.assumptions.contains(text));
    for (choice, brief) in choices.iter().zip(&briefs) {
        let (option, title) = (choice.option, &choice.columns.onto.title);
        let mut heading = Vec::from_iter(match (is_comparison, has_same_hosts) {
            (false, _) => Some(title.clone()),
            (true, false) => Some(format!("{}: {title}", choice.name)),
            (true, true) => None,
        });
        heading.push(option.platform.name.to_owned());
        heading.extend(option.fit.iter().map(|fit| vms(fit.plan().vm_count())));
        outline.heading(&heading.join(", "));
        if let Some(brief) = brief {
            add_answers(&mut outline, brief, is_comparison);
            outline.paragraphs(0, brief.assumptions.iter().filter(|text| !is_common(text)));
        }
        match &option.fit {
            Ok(fit) => {
                if let Some(sharing) = links {
                    outline.verbatim(&sharing.fragment_or_reason(fit.plan()));
                }
            }
            Err(problem) => {
                outline.paragraphs(0, [format!("{} {}", problem.cause, problem.action)])
            }
        }
    }
    outline.blank();
    let assumptions = briefs.iter().flatten().take(1).flat_map(|brief| &brief.assumptions);
    outline.paragraphs(0, assumptions.filter(is_common));
    let analyses = choices.iter().flat_map(|choice| choice.analysis);
    let mut notes = analyses.flat_map(|analysis| analysis.plan().import_notes.iter());
    outline.paragraphs(0, notes.any(ImportNote::is_about_new_storage).then_some(STORAGE_HINT));
    outline.paragraphs(0, [FOOTER]);
    outline
}

/// The text for clusters that stay on their own hosts. They cannot be compared with one merged cluster.
pub fn separate_clusters(
    results: &[Columns],
    analyses: &[Vec<Option<Analysis>>],
    links: Option<&Sharing>,
) -> Result<Outline, Message> {
    let ([columns], [analyses]) = (results, analyses) else {
        return Err(Message::error(
            "These clusters stay separate, but other hosts would merge them. Use only “--onto \
             same”, or add --merge.",
        ));
    };
    let (mut outline, onto) = (Outline::new(true), &columns.onto);
    onto.warnings.iter().for_each(|warning| outline.labeled("Warning:".into(), warning));
    let tables = separate_rows(onto, analyses, |fit| columns.price(fit));
    for (rows, options) in tables.iter().zip(onto.options.chunks(onto.separate_clusters)) {
        let is_common = options.iter().all(|option| option.key == options[0].key);
        let platform =
            if is_common { format!(", {}", options[0].platform.name) } else { String::new() };
        separate::add(&mut outline, &format!("{}{platform}", onto.title), rows);
        for (fit, sharing) in
            options.iter().flat_map(|option| &option.fit).zip(links.into_iter().cycle())
        {
            outline.verbatim(&sharing.fragment_or_reason(fit.plan()));
        }
    }
    outline.blank();
    outline.paragraphs(0, [separate::FOOTER]);
    Ok(outline)
}

fn brief(choice: &Choice) -> Option<FitBrief> {
    let (fit, overview) = (choice.option.fit.as_ref().ok()?, choice.analysis?.overview()?);
    Some(FitBrief::new(fit, overview, AdviceName::Option))
}

/// The header of a column, the name of its platform, and its figures.
type Column<'a> = (&'a str, &'a str, Option<OptionFigures>);

fn add_table(
    outline: &mut Outline,
    today: Option<&Columns>,
    choices: &[Choice],
    is_by_platform: bool,
) {
    let mut columns: Vec<Column> = Vec::from_iter(today.and_then(|today| {
        let fit = today.first().ok()?;
        let analysis = Analysis::for_plan(fit.plan());
        let figures = analysis.overview().map(|overview| {
            outline.heading(&format!("{}.", today_heading(fit, overview)));
            OptionFigures::new(today, fit, overview)
        });
        Some((
            today_title(fit.demand().growth.is_some()),
            fit.plan().platform_facts().name,
            figures,
        ))
    }));
    columns.extend(choices.iter().map(|choice| {
        let result =
            choice.option.fit.as_ref().ok().zip(choice.analysis.and_then(Analysis::overview));
        let figures =
            result.map(|(fit, overview)| OptionFigures::new(choice.columns, fit, overview));
        (choice.name.as_str(), choice.option.platform.name, figures)
    }));
    let results = || columns.iter().flat_map(|column| &column.2);
    let shared = SharedTerms::new(results());
    outline.paragraphs(0, [shared.workload() + ".", shared.conditions()]);
    let terms = results().take(1).flat_map(|first| &first.terms).map(|(label, _)| label.as_str());
    let figures = LABELS
        .into_iter()
        .flat_map(|label| [label].into_iter().chain((label == FAILURES).then_some(REASON)));
    let labels = Vec::from_iter(figures.chain(terms).chain([COST]));
    let width = columns.len().div_ceil(columns.len().div_ceil(MAX_COLUMNS));
    for columns in columns.chunks(width) {
        let row = |label: &str, cell: &dyn Fn(&Column) -> Option<Cell>| {
            let cells = Vec::from_iter(columns.iter().map(cell));
            let has_values = cells.iter().any(Option::is_some);
            let cells = cells.into_iter().map(|cell| cell.unwrap_or_else(|| "–".into()));
            has_values.then(|| Vec::from_iter([Cell::from(label)].into_iter().chain(cells)))
        };
        let platforms = row("Platform", &|column| (!is_by_platform).then(|| column.1.into()));
        let figures = labels
            .iter()
            .map(|label| row(label, &|column| cell(column.2.as_ref(), &shared, label)));
        let headers = [""].into_iter().chain(columns.iter().map(|column| column.0));
        outline.blank();
        outline.columns(
            0,
            &Vec::from_iter(headers.map(str::to_owned)),
            &Vec::from_iter([platforms].into_iter().chain(figures).flatten()),
        );
    }
}

fn cell(figures: Option<&OptionFigures>, shared: &SharedTerms, label: &str) -> Option<Cell> {
    let Some(figures) = figures else { return (label == FAILURES).then(|| "No result".into()) };
    if label == COST {
        return figures.cost.map(|(cost, _)| (cost.to_string() + &figures.cost_note).into());
    }
    if label == REASON {
        return Some(Cell::from(&figures.reason));
    }
    let (_, text) = shared.rows(figures).find(|(own, _)| own == label)?;
    Some(match label {
        FAILURES => Cell::with_status(format!("{}: {text}", figures.label), figures.status.tone()),
        HEADROOM => match &figures.headroom_note {
            Some(note) => format!("{text}. {note}").into(),
            None => text.into(),
        },
        _ => text.into(),
    })
}

fn add_answers(outline: &mut Outline, brief: &FitBrief, is_compact: bool) {
    if !is_compact {
        outline.blank();
    }
    let status = Cell::with_status(format!("{}:", brief.label), brief.status.tone());
    outline.labeled(status, &brief.headline);
    if !is_compact {
        outline.blank();
    }
    let rows = brief.lines.iter().map(|line| vec![Cell::from(&line.label), Cell::from(&line.text)]);
    outline.columns(0, &[], &Vec::from_iter(rows));
}
