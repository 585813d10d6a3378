//! Writes a link that shows its recipient the same figures, with or without names.

use headroom_document::link::{self, anonymized_with_prefix, without_contacts};
use headroom_document::plans::read_link;
use headroom_model::model::Plan;
use serde::{Deserialize, Serialize};

use super::fleet::Export;
use super::fleet_file::to_link;
use super::hidden_names::{HiddenCluster, Params, hide_names};
use super::proposal_link::ToSharedLink;
use super::{WorkerCache, WorkerRequest};
use crate::shared::Shared;

/// What a link reveals.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Disclosure {
    /// Numbers in place of all names.
    Numbers,
    /// Names, but no contacts or notes.
    Names,
    /// The whole plan.
    Contacts,
}

/// Encodes the request's plan, or a fleet.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct WriteLink {
    pub fleet: Option<Export>,
    pub proposed: Option<Shared<Plan>>,
    pub disclosure: Disclosure,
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
        let (with_names, with_contacts) =
            (self.disclosure != Disclosure::Numbers, self.disclosure == Disclosure::Contacts);
        let shared = |plan: Shared<Plan>| {
            if with_contacts { plan } else { Shared::new(without_contacts(&plan)) }
        };
        if let Some(mut fleet) = self.fleet {
            for plan in fleet.members.iter_mut().flat_map(|member| &mut member.plan) {
                *plan = shared(plan.clone());
            }
            if !with_names {
                let clusters = hide_fleet_names(&mut fleet);
                hide_names(&mut fleet.report, &clusters);
                hide_names(&mut self.params, &clusters);
            }
            let payload = to_link(fleet);
            return read_link(&payload).is_ok().then_some((payload, self.params));
        }
        let payload = ToSharedLink { with_names, proposed: self.proposed.map(shared) }
            .encode(&shared(Shared::new(cache.plan())));
        let received = link::decode(payload.split('&').next()?).ok()?;
        if !with_names {
            hide_names(&mut self.params, &[(1, [cache.plan(), received].map(Shared::new))]);
        }
        Some((payload, self.params))
    }
}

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
