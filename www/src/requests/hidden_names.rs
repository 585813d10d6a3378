//! Hides the names in the inputs of a view, a report or a sizing.

use headroom_analysis::sizing::hidden_exclusions;
use headroom_document::link::{self, anonymized_with_prefix};
use headroom_model::model::{Plan, SizingOption};

use crate::percent::{escape, unescape};
use crate::report::decisions;
use crate::shared::Shared;

/// The inputs of a view or a report, as names and values.
pub type Params = Vec<(String, String)>;

/// The number of a cluster, and its plan with and without names.
pub type HiddenCluster = (usize, [Shared<Plan>; 2]);

/// The parameters with free text, which affect no figure.
const FREE_TEXT: [&str; 4] = ["name", "names", "title", "author"];

/// Removes free text, and replaces the names in each sizing with numbered ones.
pub fn hide_names(params: &mut Params, clusters: &[HiddenCluster]) {
    params.retain(|(name, _)| !FREE_TEXT.contains(&name.as_str()) && !decisions::is_key(name));
    for (_, option) in params.iter_mut().filter(|(name, _)| name == "option") {
        *option = hidden_option(&SizingOption::parse(option), clusters).to_string();
    }
    translate_exclusions(params, clusters);
    hide_target_names(params);
}

fn hidden_option(option: &SizingOption, clusters: &[HiddenCluster]) -> SizingOption {
    let mut inputs =
        Params::from_iter(option.iter().map(|(input, text)| (input.key(), text.to_owned())));
    inputs.retain(|(name, _)| !FREE_TEXT.contains(&name.as_str()));
    translate_exclusions(&mut inputs, clusters);
    hide_target_names(&mut inputs);
    SizingOption::from_pairs(inputs.iter().map(|(key, text)| (&**key, &**text)))
}

/// Gives the anonymized copy of a plan the plan's sizing options, with the names of the copy.
pub fn with_hidden_options(plan: &Plan, mut hidden: Plan) -> Plan {
    if !plan.sizing_options.is_empty() {
        let cluster = [(1, [plan.clone(), hidden.clone()].map(Shared::new))];
        let options = plan.sizing_options.iter().map(|option| hidden_option(option, &cluster));
        hidden.sizing_options = Vec::from_iter(options);
    }
    hidden
}

/// Anonymizes the plan with the hosts from a file. One that cannot be read is left out.
fn hide_target_names(params: &mut Params) {
    for (_, payload) in params.iter_mut().filter(|(name, _)| name == "hostfile") {
        *payload = match link::decode(&unescape(payload)) {
            Ok(plan) => escape(&link::encode(&anonymized_with_prefix(&plan, "target-vm"))),
            Err(_) => String::new(),
        };
    }
}

fn translate_exclusions(params: &mut Params, clusters: &[HiddenCluster]) {
    let list = |key: &str| {
        let (_, value) = params.iter().find(|(name, _)| name == key)?;
        Some(Vec::from_iter(unescape(value).split(',').map(|item| item.trim().to_owned())))
    };
    // Only a sizing has these parameters.
    let Some(patterns) = list("exclude").or(list("platforms").map(|_| Vec::new())) else {
        return;
    };
    let (selected, mut names) = (list("clusters"), Vec::new());
    for (number, [plan, hidden]) in clusters {
        if selected.as_ref().is_none_or(|selected| selected.contains(&number.to_string())) {
            names.extend(hidden_exclusions(plan, hidden, &patterns));
        }
    }
    params.retain(|(name, _)| name != "exclude");
    if !names.is_empty() {
        params.push(("exclude".to_owned(), escape(&names.join(","))));
    }
}
