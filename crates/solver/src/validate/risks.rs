//! Is each risk that is accepted accepted for a reason?

use crate::base::problem::{Place, Problem};
use crate::model::{Plan, accepted};
use crate::units::shown;

pub(super) fn check_e1061_no_reason(plan: &Plan, problems: &mut Vec<Problem>) {
    let risks = plan.readiness.accepted.iter();
    for risk in risks.filter(|risk| accepted(risk).is_none()) {
        problems.push(Problem::warning(
            1061,
            Place::Field("readiness.accepted"),
            format!(
                "“{}” accepts a risk without a reason: it counts for nothing.",
                shown(risk)
            ),
            "Write the code of the check, a colon and the reason, such as “H2: one circuit until May”.",
        ));
    }
}
