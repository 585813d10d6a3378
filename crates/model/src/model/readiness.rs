//! The administrator's answers to the readiness checks that no inventory can decide.

use serde::{Deserialize, Serialize};

/// Answers to the readiness checks, by check code.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Readiness {
    /// The codes of the checks that pass.
    pub met: Vec<String>,
    /// The codes of the checks that are known to fail.
    pub missing: Vec<String>,
    /// Failing checks that are accepted as risks, each as `code: reason`.
    pub accepted: Vec<String>,
}

impl Readiness {
    /// The reason for accepting the risk of a check, if it is accepted with one.
    pub fn reason(&self, code: &str) -> Option<&str> {
        let mut risks = self.accepted.iter().filter_map(|risk| parse_accepted_risk(risk));
        risks.find_map(|(risk_code, reason)| (risk_code == code).then_some(reason))
    }
}

/// Splits an accepted risk into `(code, reason)`. Returns `None` if either is missing.
pub fn parse_accepted_risk(risk: &str) -> Option<(&str, &str)> {
    let (code, reason) = risk.split_once(':')?;
    let (code, reason) = (code.trim(), reason.trim());
    (!code.is_empty() && !reason.is_empty()).then_some((code, reason))
}
