//! The text of `size --onto`. Several platforms get one row each, above their answers.

use headroom::Analysis;
use headroom::base::words::vms;
use headroom::format::text::Outline;
use headroom::model::ImportNote;
use headroom::report::blocks::Cell;
use headroom::sizing::{Onto, OntoOption};
use headroom_text::report::brief::AdviceName;
use headroom_text::report::sizing::onto::FitBrief;

const HEADERS: [&str; 4] = ["Platform", "Status", "Can fail", "Headroom"];
const STORAGE_HINT: &str =
    "Enter the drives of each host with --drives COUNT,SIZE, or add --storage external.";
const FOOTER: &str =
    "For --details or --advice, save a result with --save and run “headroom assess”.";

/// Builds the text output. `analyses` has an entry for each option.
pub fn outline(onto: &Onto, analyses: &[Option<Analysis>], with_links: bool) -> Outline {
    let mut outline = Outline::new(true);
    let options = onto.options.iter().zip(analyses);
    let results = Vec::from_iter(
        options.map(|(option, analysis)| (option, brief(option, analysis.as_ref()))),
    );
    for warning in &onto.warnings {
        outline.labeled("Warning:".into(), warning);
    }
    let is_comparison = results.len() > 1;
    if is_comparison {
        outline.heading(&onto.title);
        outline.blank();
        let rows =
            Vec::from_iter(results.iter().map(|(option, brief)| row(option, brief.as_ref())));
        outline.columns(0, &HEADERS.map(str::to_owned), &rows);
    }
    let briefs = Vec::from_iter(results.iter().flat_map(|(_, brief)| brief));
    let is_common = |text: &&String| briefs.iter().all(|brief| brief.assumptions.contains(text));
    for (option, brief) in &results {
        let mut heading = Vec::from_iter((!is_comparison).then(|| onto.title.clone()));
        heading.push(option.platform.name.to_owned());
        heading.extend(option.fit.iter().map(|fit| vms(fit.plan().vm_count())));
        outline.heading(&heading.join(", "));
        if let Some(brief) = brief {
            add_answers(&mut outline, brief, is_comparison);
            outline.paragraphs(0, brief.assumptions.iter().filter(|text| !is_common(text)));
        }
        match &option.fit {
            Ok(fit) if with_links => outline.verbatim(&crate::link::fragment_or_reason(fit.plan())),
            Ok(_) => {}
            Err(problem) => {
                outline.paragraphs(0, [format!("{} {}", problem.cause, problem.action)])
            }
        }
    }
    outline.blank();
    outline.paragraphs(
        0,
        briefs.iter().take(1).flat_map(|brief| &brief.assumptions).filter(is_common),
    );
    let mut notes = analyses.iter().flatten().flat_map(|analysis| analysis.plan().findings());
    outline.paragraphs(0, notes.any(ImportNote::is_about_new_storage).then_some(STORAGE_HINT));
    outline.paragraphs(0, [FOOTER]);
    outline
}

fn brief(option: &OntoOption, analysis: Option<&Analysis>) -> Option<FitBrief> {
    Some(FitBrief::new(option.fit.as_ref().ok()?, analysis?.overview()?, AdviceName::Option))
}

fn row(option: &OntoOption, brief: Option<&FitBrief>) -> Vec<Cell> {
    let Some(brief) = brief else {
        return [option.platform.name, "No result", "–", "–"].map(Cell::from).to_vec();
    };
    vec![
        option.platform.name.into(),
        Cell::with_status(&brief.label, brief.status.tone()),
        brief.failures.as_str().into(),
        brief.headroom.as_str().into(),
    ]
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
