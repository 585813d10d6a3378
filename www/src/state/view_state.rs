//! The view state that is stored in the URL.

/// The open view with its inputs. It is part of the URL, not of the plan.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ViewState {
    /// The key of the view. Empty means the overview, or the start page on a first visit.
    pub view: String,
    /// The 1-based numbers of the hosts whose failure is simulated.
    pub failed: Vec<u32>,
    /// The inputs of a calculator, as names and values. They belong to the view.
    pub params: Vec<(String, String)>,
}

/// The last [`ViewState::params`] of each view, keyed by view and plan.
pub type LastInputs = Vec<(String, Vec<(String, String)>)>;

/// The data that a view's results describe.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ViewSubject {
    /// The open plan.
    Plan,
    /// The open fleet.
    Fleet,
    /// Only the parameters in the URL.
    Inputs,
}

impl ViewState {
    /// The key of the parameter that contains user-entered names. Anonymized links omit it.
    pub const NAMES: &str = "names";

    /// The form of a new cluster with these texts.
    pub fn new_cluster(params: Vec<(String, String)>) -> ViewState {
        ViewState { view: "new".to_owned(), failed: Vec::new(), params }
    }

    /// The value of a parameter.
    pub fn param(&self, name: &str) -> Option<&str> {
        let param = self.params.iter().find(|(key, _)| key == name);
        param.map(|(_, value)| value.as_str())
    }

    /// Another view with the same simulated failures. The form of a new cluster has other hosts, the
    /// overview opens on the failure of its headline, and Placement opens with all hosts running, so
    /// that VMs can be moved.
    pub fn with_view(&self, view: &str) -> ViewState {
        if view == self.view {
            return self.clone();
        }
        let restores = self.view == "new" || matches!(view, "" | "overview" | "new" | "placement");
        let failed = if restores { Vec::new() } else { self.failed.clone() };
        ViewState { view: view.to_owned(), failed, params: Vec::new() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_host_that_was_selected_elsewhere_does_not_reach_the_overview() {
        let drained = ViewState { view: "down".to_owned(), failed: vec![3], params: Vec::new() };
        for (view, failed) in [("overview", vec![]), ("", vec![]), ("failures", vec![3])] {
            assert_eq!(drained.with_view(view).failed, failed, "{view}");
        }
    }
}
