//! View data for one option of a sizing, on new hosts or on given ones.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::sizing::{Columns, Sizing, SourceCluster};
use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_text::report::advice::ChoiceText;
use headroom_text::report::blocks::Block;
use headroom_text::report::brief::AdviceName;
use headroom_text::report::shopping::{Item, option_items};
use headroom_text::report::sizing::onto::{FitBrief, LineKind, placement_table};
use headroom_text::report::sizing::options::OptionFigures;
use headroom_text::report::sizing::separate::{self, ClusterRow, Total};
use headroom_text::report::sizing::{
    CONVERSION, SET_UP, both_counts, breakdown_table, needs_table, parameters_table, reasons,
    title, today_heading,
};
use serde::{Deserialize, Serialize};

use super::grouped::grouped;
use crate::shared::Shared;

/// The label of the sentences on an option with its first fix.
const INCLUDED_FIX: &str = "Included change";

/// Labels with their texts.
pub type Labeled = Vec<(String, String)>;

/// The result for one option.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct SizingAnswer {
    /// The VMs and their hosts.
    pub subject: String,
    /// The platform, and the model of new hosts.
    pub title: String,
    /// The figures of its overview. For separate clusters they are totals, and otherwise those of the first.
    pub overview: OptionFigures,
    /// For today's hosts, whether they suffice.
    pub heading: Option<String>,
    /// `None` for given hosts.
    pub purchase: Option<Purchase>,
    /// A plan for each cluster that the hosts form.
    pub clusters: Vec<Shared<Plan>>,
    /// The table of the clusters that stay separate, and the reason for each status. Empty for one cluster.
    pub separate: Vec<Block>,
    /// The result for the one cluster, or for each that stays separate.
    pub parts: Vec<Part>,
    /// Sentences. A label may repeat.
    pub lines: Labeled,
    /// Further sentences, which are shown on demand.
    pub details: Labeled,
    pub settings: Labeled,
    /// The placement that the hosts need, if an even spread does not pass.
    pub placement: Option<Block>,
    /// The calculation of a purchase.
    pub tables: Vec<Block>,
    /// Why the real need may be higher.
    pub warnings: Vec<String>,
    /// The same without the import notes, for a printed report.
    pub report_warnings: Vec<String>,
    /// Notes on inputs that were assumed or ignored.
    pub assumptions: Vec<String>,
}

/// What an option means for one of its clusters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Part {
    pub row: ClusterRow,
    /// The first fix, if the option is not enough.
    pub fix: Option<ChoiceText>,
    /// What to buy, including that fix. Empty unless it was requested.
    pub items: Vec<Item>,
}

/// The new hosts.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Purchase {
    pub hosts: u64,
    /// The count without the default margins, if that is lower.
    pub both_counts: Option<String>,
}

impl SizingAnswer {
    /// Describes the first column. Today's has only its figures. Returns `None` if it has no plan.
    pub fn new(columns: &Columns, is_today: bool, lists_items: bool) -> Option<SizingAnswer> {
        let (onto, fit) = (&columns.onto, columns.first().ok()?);
        let analysis = Analysis::for_plan(fit.plan());
        let overview = analysis.overview()?;
        let mut answer = SizingAnswer {
            subject: onto.title.clone(),
            title: fit.plan().platform_facts().name.to_owned(),
            overview: OptionFigures::new(columns, fit, overview),
            heading: is_today.then(|| today_heading(fit, overview)),
            purchase: None,
            clusters: Vec::new(),
            separate: Vec::new(),
            parts: Vec::new(),
            lines: Vec::new(),
            details: Vec::new(),
            settings: Vec::new(),
            placement: None,
            tables: Vec::new(),
            warnings: onto.warnings.clone(),
            report_warnings: onto.report_warnings.clone(),
            assumptions: Vec::new(),
        };
        if is_today {
            return Some(answer);
        }
        let fix = lists_items.then(|| overview.choices().into_iter().next()).flatten();
        let items =
            if lists_items { option_items(columns, fit, overview, fix) } else { Vec::new() };
        // An option is bought with its fix, so all figures describe that cluster.
        let fixed = fix.map(|fix| fit.after_fix(fix));
        let fixed_analysis = fixed.as_ref().map(|fit| Analysis::for_plan(fit.plan()));
        let fix = fix.map(|fix| ChoiceText::new(fix, overview));
        let fit = fixed.as_ref().unwrap_or(fit);
        let overview = fixed_analysis.as_ref().unwrap_or(&analysis).overview()?;
        if let Some(fix) = &fix {
            answer.overview = OptionFigures::new(columns, fit, overview);
            answer
                .lines
                .push((INCLUDED_FIX.to_owned(), format!("{}. {}", fix.title, fix.outcome())));
        }
        let plans = [fit.plan()].into_iter().chain(&columns.further_clusters);
        answer.clusters = plans.map(named_by_platform).collect();
        let (source, clusters) =
            (SourceCluster::new(fit.plan()), (fit, &columns.further_clusters[..]));
        let row = ClusterRow::from_fit(&source, clusters, columns.price(fit), overview);
        answer.parts.push(Part { row, fix, items });
        answer.placement = placement_table(overview).map(Block::Table);
        answer.add_brief(FitBrief::beside_table(fit, overview, AdviceName::Section));
        if let Some(sizing) = &columns.count {
            answer.add_count(sizing)?;
        }
        Some(answer)
    }

    /// Describes clusters that stay separate. Returns `None` if none has a result.
    pub fn separate(
        results: &[(&Plan, Result<Columns, Problem>)],
        lists_items: bool,
    ) -> Option<SizingAnswer> {
        let (mut answers, mut parts) = (Vec::new(), Vec::new());
        for (plan, columns) in results {
            match columns {
                Ok(columns) => {
                    let mut answer = SizingAnswer::new(columns, false, lists_items)?;
                    let mut part = answer.parts.remove(0);
                    (part.row.name, part.row.datacenter) =
                        (plan.name.clone(), plan.datacenter.clone());
                    parts.push(part);
                    answers.push((plan.name.clone(), answer));
                }
                Err(problem) => {
                    let row = ClusterRow::without_result(&SourceCluster::new(plan), problem);
                    parts.push(Part { row, fix: None, items: Vec::new() });
                }
            }
        }
        SizingAnswer::total(&answers, parts)
    }

    /// Joins the answers of the clusters with these names.
    fn total(answers: &[(String, SizingAnswer)], parts: Vec<Part>) -> Option<SizingAnswer> {
        let first = &answers.first()?.1;
        let rows = Vec::from_iter(parts.iter().map(|part| part.row.clone()));
        let sentences = |select: &dyn Fn(&SizingAnswer) -> Vec<&String>| {
            let texts = answers.iter().flat_map(|(name, answer)| {
                select(answer).into_iter().map(move |text| (name, text))
            });
            grouped(texts, answers.len())
        };
        let steps = [INCLUDED_FIX, SET_UP, CONVERSION].into_iter().flat_map(|step| {
            let texts = sentences(&|answer| {
                answer
                    .lines
                    .iter()
                    .filter(|(label, _)| label == step)
                    .map(|(_, text)| text)
                    .collect()
            });
            texts.into_iter().map(move |text| (step.to_owned(), text))
        });
        let figures = Vec::from_iter(answers.iter().map(|(_, answer)| &answer.overview));
        let table =
            separate::table(&format!("{}: {}", first.title, Total::new(&rows).result()), &rows);
        let reasons =
            separate::reasons(&rows).map(|(name, text)| Block::Note(format!("{name}: {text}")));
        Some(SizingAnswer {
            subject: format!("Each of the {} clusters on its own hosts", rows.len()),
            title: first.title.clone(),
            overview: separate::total_figures(&rows, &figures)?,
            heading: None,
            purchase: first
                .purchase
                .as_ref()
                .map(|_| Purchase { hosts: Total::new(&rows).hosts, both_counts: None }),
            clusters: answers.iter().flat_map(|(_, answer)| answer.clusters.clone()).collect(),
            separate: [Block::Table(table)].into_iter().chain(reasons).collect(),
            parts,
            lines: steps.collect(),
            details: Vec::new(),
            settings: Vec::new(),
            placement: None,
            tables: Vec::new(),
            warnings: sentences(&|answer| answer.warnings.iter().collect()),
            report_warnings: sentences(&|answer| answer.report_warnings.iter().collect()),
            assumptions: shared_assumptions(answers),
        })
    }

    fn add_brief(&mut self, brief: FitBrief) {
        for line in brief.lines {
            let list =
                if line.kind == LineKind::Step { &mut self.lines } else { &mut self.details };
            list.push((line.label, line.text));
        }
        self.assumptions = brief.assumptions;
    }

    /// Adds how the hosts were counted.
    fn add_count(&mut self, sizing: &Sizing) -> Option<()> {
        let option = sizing.options.first()?;
        let design = option.design.as_ref().ok()?;
        self.purchase = Some(Purchase { hosts: design.hosts(), both_counts: both_counts(design) });
        self.title = title(option);
        self.lines.extend(labeled(reasons(design)));
        let settings =
            design.parameters.iter().map(|setting| (setting.label, setting.value.clone()));
        self.settings = labeled(settings.collect());
        let tables =
            [needs_table(design), breakdown_table(design), parameters_table(&design.parameters)];
        self.tables = tables.map(Block::Table).into();
        for sentence in sizing.assumptions.iter().chain(&design.notes) {
            if !self.assumptions.contains(sentence) {
                self.assumptions.push(sentence.clone());
            }
        }
        Some(())
    }
}

/// The assumptions that all these clusters have. The others would fill pages.
fn shared_assumptions(answers: &[(String, SizingAnswer)]) -> Vec<String> {
    let is_shared =
        |text: &&String| answers.iter().all(|(_, answer)| answer.assumptions.contains(text));
    let mut shared = Vec::from_iter(
        answers.iter().take(1).flat_map(|(_, first)| &first.assumptions).filter(is_shared).cloned(),
    );
    if answers.iter().any(|(_, answer)| answer.assumptions.len() > shared.len()) {
        shared.push(
            "Each cluster has further assumptions, such as its clock speed and its measured CPU load. \
             A sizing of that cluster alone lists them."
.to_owned(),
        );
    }
    shared
}

/// Takes ownership of the labels.
pub fn labeled(rows: Vec<(&str, String)>) -> Labeled {
    rows.into_iter().map(|(label, text)| (label.to_owned(), text)).collect()
}

fn named_by_platform(plan: &Plan) -> Shared<Plan> {
    let name = format!("{} on {}", plan.name, plan.platform_facts().name);
    let mut plan = Plan { name, ..plan.clone() };
    plan.sizing_options.clear();
    plan.drop_ended_assumptions();
    Shared::new(plan)
}
