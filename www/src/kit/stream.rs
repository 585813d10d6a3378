//! The answers that a worker streams for the shown plan, and the hook that reads them.

use yew::prelude::*;

use super::{RequestState, Retry};
use crate::report::overview::Overview;
use crate::shared::{ByIdentity, Shared, ShownPlan};

/// Identifies one run of the stream.
#[derive(Clone, PartialEq)]
pub struct StreamKey {
    pub plan: ShownPlan,
    pub retry_count: u32,
}

/// The latest overview, with the run that gave it. The app provides it as a context.
#[derive(Clone, Default, PartialEq)]
pub struct StreamedAnswers {
    overview: Option<(StreamKey, ByIdentity<Overview>)>,
    /// The last run whose worker has failed.
    failed: Option<StreamKey>,
}

impl StreamedAnswers {
    /// The overview of the shown plan comes with its report.
    pub fn new(
        key: StreamKey,
        overview: Option<&Shared<Overview>>,
        failed: Option<StreamKey>,
    ) -> Self {
        let overview = overview.map(|overview| (key, ByIdentity(overview.0.clone())));
        StreamedAnswers { overview, failed }
    }
}

/// The overview's answers for the shown plan.
#[hook]
pub fn use_overview() -> RequestState<Overview> {
    let StreamedAnswers { overview: part, failed } = use_context().unwrap_or_default();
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
