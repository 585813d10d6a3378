//! Describes what an update has done to each cluster.

use headroom_model::base::code;
use headroom_model::base::words::list;
use headroom_model::model::{Plan, PlanPart};
use headroom_model::update::Update;
use headroom_output::report::fleet::UpdateLine;
use headroom_output::text::Outline;

use super::clusters::Input;
use super::history::unrefreshed_part;
use crate::answer::{Answer, Message, Output};
use crate::multi_cluster::in_parallel;
use crate::overrides::Overrides;

/// One line for each cluster that an update has changed.
pub struct UpdateReport {
    lines: Vec<String>,
    /// The warnings that the lines replace.
    warnings: Vec<String>,
}

/// A cluster before and after an update.
struct Versions<'a> {
    name: String,
    before: Option<&'a Plan>,
    after: Option<&'a Plan>,
    update: Option<&'a Update>,
}

impl UpdateReport {
    /// Describes the update in an input. Status changes and removals come first.
    pub fn new(input: &Input, overrides: &Overrides) -> UpdateReport {
        let history = &input.history;
        let (mut with_old_vms, mut with_old_hosts) = (Vec::new(), Vec::new());
        let (mut clusters, mut warnings) = (Vec::new(), Vec::new());
        for ((name, opened), origin) in input.selection.entries().into_iter().zip(&history.origins)
        {
            let Some(opened) = opened else { continue };
            let update = origin.update.as_ref();
            if unrefreshed_part(&opened.plan, origin) == Some(PlanPart::Vms) {
                with_old_vms.push(name.clone());
            } else if update.is_some() && origin.stated.iter().any(|stated| !stated.has_hosts) {
                with_old_hosts.push(name.clone());
            }
            let is_new = origin.stored.is_none() && !history.stored.clusters.is_empty();
            if is_new || update.is_some_and(|update| !update.changes.is_empty()) {
                let before = origin.stored.and_then(|position| history.stored_plan(position));
                clusters.push(Versions { name, before, after: Some(&opened.plan), update });
            }
            if origin.stated.is_some() && update.is_some() {
                let own = opened.problems.iter().rfind(|problem| problem.code.0 == code::UPDATED);
                warnings.extend(own.map(ToString::to_string));
            }
        }
        for merged in &history.merged {
            let name = history.stored.clusters[merged.stored].name.clone();
            let before = history.stored_plan(merged.stored);
            clusters.push(Versions { name, before, after: None, update: Some(&merged.update) });
        }
        let mut lines = in_parallel(clusters, |cluster| cluster.line(overrides));
        lines.sort();
        let mut lines: Vec<_> =
            lines.iter().map(|(line, name)| format!("Updated {name}: {}", line.text)).collect();
        for position in &history.removed {
            lines.push(format!("Removed the cluster {}.", history.stored.clusters[*position].name));
        }
        let has_doubt = history.origins.iter().any(|origin| origin.doubt.is_some());
        if lines.is_empty() && !has_doubt && !warnings.is_empty() {
            lines.push("The update changed nothing.".to_owned());
        }
        if !with_old_vms.is_empty() {
            let names = list(with_old_vms, 3);
            lines.push(format!(
                "The VMs of {names} were not refreshed, because the input lists none."
            ));
        }
        if !with_old_hosts.is_empty() {
            let names = list(with_old_hosts, 3);
            lines.push(format!("The input lists no hosts, so those of {names} are as saved."));
        }
        UpdateReport { lines, warnings }
    }

    /// Whether it adds no line to the output.
    pub fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    /// Puts the lines above a text. For other formats, they go to standard error.
    pub fn add_to(self, answer: &mut Answer) {
        answer.messages.retain(|message| !self.warnings.contains(&message.text));
        match &mut answer.output {
            _ if self.lines.is_empty() => {}
            Output::Text(outline) => {
                let rest = std::mem::replace(outline, Outline::new(true));
                outline.paragraphs(0, self.lines);
                outline.append(rest);
            }
            _ => {
                let messages = self.lines.into_iter().map(|line| Message::result("note:", line));
                answer.messages.splice(0..0, messages);
            }
        }
    }
}

impl Versions<'_> {
    fn line(self, overrides: &Overrides) -> (UpdateLine, String) {
        let line = match (self.before, self.update) {
            (Some(before), Some(update)) => {
                UpdateLine::new(&overrides.applied_to(before), self.after, update)
            }
            _ => UpdateLine::added(self.update),
        };
        (line, self.name)
    }
}
