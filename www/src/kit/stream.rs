//! The answers that a worker streams for the shown plan, and the hooks that read them.

use std::rc::Rc;

use headroom_text::report::tolerance::ToleranceText;
use yew::prelude::*;

use super::{RequestState, Retry};
use crate::report::overview::Overview;
use crate::requests::assess::AnswerPart;
use crate::shared::{ByIdentity, Shared, ShownPlan};

/// Identifies one run of the stream.
#[derive(Clone, PartialEq)]
pub struct StreamKey {
    pub plan: ShownPlan,
    pub retry_count: u32,
}

/// The latest value of each part, with the run that gave it. The app provides it as a context.
#[derive(Clone, Default, PartialEq)]
pub struct StreamedAnswers {
    overview: Option<(StreamKey, ByIdentity<Overview>)>,
    tolerance: Option<(StreamKey, ByIdentity<ToleranceText>)>,
    /// The last run whose worker has failed.
    failed: Option<StreamKey>,
}

impl StreamedAnswers {
    /// Adds the overview of the shown plan, which comes with its report.
    pub fn with_overview(self, key: StreamKey, overview: Option<&Shared<Overview>>) -> Self {
        let overview = overview.map(|overview| (key, ByIdentity(overview.0.clone())));
        StreamedAnswers { overview, ..self }
    }
}

impl Reducible for StreamedAnswers {
    /// A part of a run, or `None` if its worker has failed.
    type Action = (StreamKey, Option<AnswerPart>);

    fn reduce(self: Rc<Self>, (key, part): Self::Action) -> Rc<Self> {
        let mut answers = Rc::unwrap_or_clone(self);
        match part {
            Some(AnswerPart::Tolerance(text)) => {
                answers.tolerance = Some((key, ByIdentity(Rc::new(text))))
            }
            Some(AnswerPart::Report(_)) => {}
            None => answers.failed = Some(key),
        }
        Rc::new(answers)
    }
}

/// The overview's answers for the shown plan.
#[hook]
pub fn use_overview() -> RequestState<Overview> {
    let answers = use_context::<StreamedAnswers>().unwrap_or_default();
    use_part(answers.overview, answers.failed)
}

/// The exact count of failures for the shown plan.
#[hook]
pub fn use_tolerance() -> RequestState<ToleranceText> {
    let answers = use_context::<StreamedAnswers>().unwrap_or_default();
    use_part(answers.tolerance, answers.failed)
}

#[hook]
fn use_part<T: 'static>(
    part: Option<(StreamKey, ByIdentity<T>)>,
    failed: Option<StreamKey>,
) -> RequestState<T> {
    let retry_count = use_context::<Retry>().map_or(0, |retry| retry.count);
    let shown = use_context::<ShownPlan>().map(|plan| StreamKey { plan, retry_count });
    let is_current = part.as_ref().is_some_and(|(key, _)| Some(key) == shown.as_ref());
    let has_failed = !is_current && failed.is_some() && failed == shown;
    let (key, value) = part.filter(|_| !has_failed).unzip();
    RequestState {
        is_loading: !is_current && !has_failed,
        is_stale: value.is_some() && !is_current,
        is_first_load: value.is_none() && !has_failed,
        value: value.map(|value| value.0),
        plan: key.map(|key| key.plan),
    }
}
