//! The complete answer to how many VMs can be added: the number, its limit and a way to raise it.

use super::advice::action_sentences;
use super::headroom::{HeadroomText, headroom, probe, verified_headroom};
use super::what_if::headlines::name_list;
use crate::analysis::Analysis;
use crate::assess::checks::SummaryStatus;
use crate::settings::EffectivePolicy;
use crate::units::count;

/// Describes the headroom. Its `limit` ends with a free change that raises it, if there is one.
pub fn headroom_answer(analysis: &Analysis) -> HeadroomText {
    if let Some(answers) = analysis.answers()
        && answers.summary().status == SummaryStatus::NotApplicable
    {
        let size = probe(analysis.plan(), &EffectivePolicy::from_plan(analysis.plan()));
        return HeadroomText { limit: None, ..headroom(answers, size) };
    }
    if let Some(pending) = analysis.pending_headroom() {
        let text = verified_headroom(Some(&pending.headroom));
        let sentence = format!(
            "Once the findings about {} are settled: {}",
            name_list(&pending.vms),
            text.sentence
        );
        return HeadroomText { sentence, exact: false, ..text };
    }
    let mut text = verified_headroom(analysis.headroom());
    if let Some((limit, gain)) = text.limit.as_mut().zip(analysis.headroom_gain()) {
        *limit += &format!(
            " A free change raises the headroom to {}. {}",
            count(gain.vms.into()),
            action_sentences(&gain.action).join(" ")
        );
    }
    text
}
