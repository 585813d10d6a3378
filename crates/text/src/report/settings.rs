//! The effective settings as text.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::Plan;
use headroom_model::settings::{NETWORK, OPERATIONS, POLICY, STORAGE};

/// A setting, formatted for display.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SettingText {
    /// The setting's label.
    pub subject: &'static str,
    /// The effective value.
    pub value: String,
    /// The origin: the plan, or a default with its source.
    pub origin: String,
}

/// The settings that are listed first. The others follow in plan file order.
const LISTED_FIRST: [&str; 15] = [
    "policy.tolerate",
    "policy.failureOrder",
    "policy.failureUnit",
    "policy.afterFailure",
    "policy.shed",
    "policy.antiAffinityIsHard",
    "policy.quorum",
    "policy.witness",
    "policy.searchBudget",
    "policy.memoryReservePercent",
    "policy.memoryOvercommitPercent",
    "policy.dynamicMemory",
    "policy.vmOverheadMib",
    "policy.countStopped",
    "policy.vcpusPerCore",
];

/// Every setting of the policy, the network, the storage and the operations, in a fixed order.
pub fn settings(plan: &Plan) -> Vec<SettingText> {
    let fields = [POLICY, NETWORK, STORAGE, OPERATIONS].concat();
    let mut fields: Vec<_> = fields.iter().filter(|field| !field.report_label.is_empty()).collect();
    let rank = |path| LISTED_FIRST.iter().position(|listed| *listed == path);
    sort_by_key(&mut fields, |field| rank(field.path).unwrap_or(LISTED_FIRST.len()));
    let text = |field: &&headroom_model::settings::fields::Field<Plan>| {
        let setting = field.effective(plan, plan);
        SettingText {
            subject: field.report_label,
            value: field.phrase(setting.value),
            origin: setting.origin.to_string(),
        }
    };
    fields.iter().map(text).collect()
}
