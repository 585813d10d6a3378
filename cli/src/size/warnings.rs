//! Selects the warnings of an import that also apply to the result of `size`.

use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::model::{ImportNote, Plan, PlatformId};

/// The warnings about how a cluster is set up today.
const SETUP_CODES: [u16; 9] = [
    code::CLUSTER_SAYS,
    code::ASSUMED_HA,
    code::HA_IS_OFF,
    code::LOCAL_STORAGE,
    code::DOWN_WITH_HOST,
    code::RESTART_DISABLED,
    code::HOST_MONITORING_OFF,
    code::WITNESS_IS_DOWN,
    code::BALANCER_IS_ON,
];

/// Whether a problem of the import of `source` still matters. One with a finding ends with that.
pub fn concerns(problem: &Problem, source: &Plan, result: &Plan, keeps_running: bool) -> bool {
    if problem.code.0 == code::UNKNOWN_SIZE {
        // The hosts that count have sizes.
        return false;
    }
    let is_finding = |note: &ImportNote| note.code == Some(problem.code.0.into());
    if source.import_notes.iter().any(is_finding) {
        return result.import_notes.iter().any(is_finding);
    }
    // On vSphere, this code reports settings such as vSAN's policy and port groups.
    let is_about_vsphere = problem.code.0 == code::LOST_MEANING
        && source.platform.is_same_product(PlatformId::Vsphere8);
    let is_about_setup = is_about_vsphere || SETUP_CODES.contains(&problem.code.0);
    !is_about_setup || keeps_running && source.name == result.name
}
