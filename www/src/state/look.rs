//! The view state that the address stores.

/// The open view with its inputs. It is part of the address, not of the plan.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Look {
    /// The key of the view. Empty means the overview, or the start page on a first visit.
    pub view: String,
    /// Hosts that are down, the first of the plan being 1.
    pub failed: Vec<u32>,
    /// The inputs of a calculator, as names and values. They belong to the view.
    pub params: Vec<(String, String)>,
}

impl Look {
    /// Another view with the same simulated failures.
    pub fn with_view(&self, view: &str) -> Look {
        if view == self.view {
            return self.clone();
        }
        Look {
            view: view.to_owned(),
            failed: self.failed.clone(),
            params: Vec::new(),
        }
    }
}
