//! Writes a link that shows its recipient the same figures, with or without names.

use headroom::model::Plan;
use headroom_analysis::sizing::hidden_exclusions;
use headroom_document::link::{self, anonymized_with_prefix};
use headroom_document::plans::read_link;
use serde::{Deserialize, Serialize};

use super::fleet::Export;
use super::fleet_file::to_link;
use super::proposal_link::ToSharedLink;
use super::{WorkerCache, WorkerRequest};
use crate::percent::{escape, format_option, parse_option, unescape};
use crate::shared::Shared;

/// The inputs of a view or a report, as names and values.
type Params = Vec<(String, String)>;

/// The parameters with free text, which affect no figure.
const FREE_TEXT: [&str; 3] = ["names", "title", "author"];

/// Encodes the request's plan, or a fleet.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct WriteLink {
    pub fleet: Option<Export>,
    pub proposed: Option<Shared<Plan>>,
    pub with_names: bool,
    /// The inputs of the open view.
    pub params: Params,
}

impl WorkerRequest for WriteLink {
    /// The payload and the inputs of the view, or `None` if the link would not open.
    type Response = Option<(String, Params)>;

    fn handle(
        mut self,
        cache: &mut WorkerCache,
        _: &mut dyn FnMut(Self::Response),
    ) -> Self::Response {
        if let Some(mut fleet) = self.fleet {
            if !self.with_names {
                let clusters = hide_fleet_names(&mut fleet);
                hide_names(&mut fleet.report, &clusters);
                hide_names(&mut self.params, &clusters);
            }
            let payload = to_link(fleet);
            return read_link(&payload).is_ok().then_some((payload, self.params));
        }
        let payload = ToSharedLink { with_names: self.with_names, proposed: self.proposed }
            .handle(cache, &mut |_| {});
        let received = link::decode(payload.split('&').next()?).ok()?;
        if !self.with_names {
            hide_names(&mut self.params, &[(1, [cache.plan(), received].map(Shared::new))]);
        }
        Some((payload, self.params))
    }
}

/// The number of a cluster, and its plan with and without names.
type HiddenCluster = (usize, [Shared<Plan>; 2]);

fn hide_fleet_names(fleet: &mut Export) -> Vec<HiddenCluster> {
    let mut clusters = Vec::new();
    for (number, member) in (1..).zip(&mut fleet.members) {
        member.name = format!("Cluster {number}");
        match &mut member.plan {
            Ok(plan) => {
                let hidden = Shared::new(Plan {
                    name: member.name.clone(),
                    ..anonymized_with_prefix(plan, &format!("vm{number}-"))
                });
                clusters.push((number, [std::mem::replace(plan, hidden.clone()), hidden]));
            }
            Err(cause) => "The cluster could not be imported.".clone_into(cause),
        }
    }
    clusters
}

/// Removes free text, and replaces the names in each sizing with numbered ones.
fn hide_names(params: &mut Params, clusters: &[HiddenCluster]) {
    params.retain(|(name, _)| !FREE_TEXT.contains(&name.as_str()));
    for (_, option) in params.iter_mut().filter(|(name, _)| name == "option") {
        *option = hidden_option(option, clusters);
    }
    translate_exclusions(params, clusters);
    hide_target_names(params);
}

fn hidden_option(option: &str, clusters: &[HiddenCluster]) -> String {
    let mut inputs = parse_option(option);
    translate_exclusions(&mut inputs, clusters);
    hide_target_names(&mut inputs);
    format_option(&inputs)
}

/// Gives the anonymized copy of a plan the plan's sizing options, with the names of the copy.
pub(super) fn with_hidden_options(plan: &Plan, mut hidden: Plan) -> Plan {
    if !plan.sizing_options().is_empty() {
        let cluster = [(1, [plan.clone(), hidden.clone()].map(Shared::new))];
        let options = plan.sizing_options().iter().map(|option| hidden_option(option, &cluster));
        hidden.set_sizing_options(&Vec::from_iter(options));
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
