//! What stands beside the name of a host: “h3 (offline)”, “h3 (from 2027 on)”?

use super::states::{host_state, host_state_within, is_off, is_out_of_service};
use super::titles::{compact, folded};
use crate::model::HostState;

/// What stands behind the name of a host: “h3 (offline)”, “h3 - OFFLINE”, “h3_decommissioned”.
pub(super) fn beside_name(name: &str) -> Option<HostState> {
    let is_out = |state: &HostState| *state != HostState::InService;
    let in_brackets = name
        .split_once(['(', '['])
        .and_then(|(_, beside)| host_state_within(beside));
    let behind = || {
        let (_, beside) = name.split_once([' ', ':', '/', '_', '–'])?;
        let word = compact(beside);
        // Hosts are called after what they do as well: “backup standby”.
        let says = is_out_of_service(&word) || is_off(&word);
        says.then(|| host_state(&word).ok())?
    };
    let is_later = || {
        const LATER: &str =
            "ab 20|from 20|noch nicht|not yet|a partir de 20|desde 20|vanaf 20|pas encore";
        let (_, beside) = name.split_once(['(', '['])?;
        let beside = folded(beside);
        let mut later = LATER.split('|');
        later
            .any(|start| beside.starts_with(start))
            .then_some(HostState::Maintenance)
    };
    in_brackets
        .filter(is_out)
        .or_else(is_later)
        .or_else(|| behind().filter(is_out))
}
