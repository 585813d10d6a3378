//! Summarizes how the admission rules of a platform compare with the proved result.

use crate::base::words::{are, list, verb};
use crate::report::rules;
use crate::rules::{Agreement, RuleComparison, RuleVerdict};
use crate::survival::Verdict;

/// Names the platform's rules that agree least with the proved result, and states how they compare.
pub fn rules_title(platform_rules: &[RuleComparison]) -> String {
    let count_with = |agreement| {
        platform_rules.iter().filter(|compared| compared.agreement == agreement).count() as u64
    };
    let worst_first =
        [Agreement::YesThoughNo, Agreement::NoThoughYes, Agreement::Undecided, Agreement::Right];
    let Some(worst) = worst_first.into_iter().find(|agreement| count_with(*agreement) > 0) else {
        return "No rule of this platform gives an answer".to_owned();
    };
    let worst_rules: Vec<&RuleComparison> =
        platform_rules.iter().filter(|compared| compared.agreement == worst).collect();
    let names = list(worst_rules.iter().map(|compared| compared.rule.name), 2);
    if worst == Agreement::Right {
        let result = match worst_rules
            .iter()
            .filter(|compared| matches!(compared.answer.says, RuleVerdict::Yes))
            .count()
        {
            0 => ": the cluster is overcommitted",
            accepting if accepting == worst_rules.len() => ": capacity is sufficient",
            _ => " with the proved result",
        };
        return format!("{names} {}{result}", verb(count_with(worst), "agree"));
    }
    let label = rules::judgement(worst).0;
    let is_target_met = |compared: &RuleComparison| {
        compared.proved == Verdict::Survives && compared.stranding_order.is_none()
    };
    let scope = if worst == Agreement::YesThoughNo && platform_rules.iter().all(is_target_met) {
        "beyond the target"
    } else {
        "here"
    };
    format!("{names} {} {label} {scope}", are(count_with(worst)))
}
