//! The hook that has a pool worker search for fixes.

use std::rc::Rc;

use yew::prelude::*;

use crate::ask::fixes::FindFixes;
use crate::browser::worker::{Heard, ask_alone};
use crate::kit::FAILURE;
use crate::kit::how::About;
use crate::report::fixes::Fixes;

/// The state of a search.
#[derive(Clone, Default)]
pub struct Search {
    /// The fixes found so far.
    pub fixes: Option<Rc<Fixes>>,
    /// Whether the search has ended.
    pub is_done: bool,
}

impl Search {
    /// The line that shows progress or a failure.
    pub fn state(&self) -> Html {
        let text = match (self.is_done, &self.fixes) {
            (true, Some(_)) => "",
            (true, None) => FAILURE,
            (false, Some(_)) => "Calculating more options…",
            (false, None) => "Calculating…",
        };
        html! { <p class="state caption" role="status">{ text }</p> }
    }
}

/// The fixes of a plan. Those of an earlier plan are never returned.
#[hook]
pub fn use_fixes(plan: &About) -> Search {
    let found = use_state(|| None::<(About, Search)>);
    {
        let found = found.setter();
        use_effect_with(plan.clone(), move |plan| {
            let asked = plan.clone();
            let job = ask_alone(FindFixes, Some(&plan.0), move |heard| {
                let (fixes, is_done) = match heard {
                    Heard::Part(fixes) => (Some(fixes), false),
                    Heard::Answer(fixes) => (fixes, true),
                };
                let fixes = fixes.map(Rc::new);
                found.set(Some((asked.clone(), Search { fixes, is_done })));
            });
            move || drop(job)
        });
    }
    let current = found.as_ref().filter(|(asked, _)| asked == plan);
    current
        .map(|(_, search)| search.clone())
        .unwrap_or_default()
}
