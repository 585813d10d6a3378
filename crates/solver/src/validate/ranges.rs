//! Checks each setting against its range, with one function per code. The setting's definition gives the range and
//! the code for a value outside it.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::{HostGroup, Plan, Pool};
use headroom_model::settings::HasSettings;
use headroom_model::settings::fields::Field;

/// Percentages, ratios and limits that make calculation impossible.
pub(super) fn check_e1021_out_of_range(plan: &Plan, problems: &mut Vec<Problem>) {
    report(code::INVALID_POLICY_VALUE, plan, Problem::error, "", problems);
}

/// An implausibly large memory overhead per VM.
pub(super) fn check_e1011_vm_overhead(plan: &Plan, problems: &mut Vec<Problem>) {
    report(code::INVALID_VM_OVERHEAD, plan, Problem::error, "", problems);
}

pub(super) fn check_e1027_growth(plan: &Plan, problems: &mut Vec<Problem>) {
    report(code::INVALID_GROWTH, plan, Problem::error, "", problems);
}

pub(super) fn check_e1030_zero_bandwidth(plan: &Plan, problems: &mut Vec<Problem>) {
    let effect = "Migrations never finish.";
    report(code::ZERO_BANDWIDTH, plan, Problem::warning, effect, problems);
}

pub(super) fn check_e1031_mtu(plan: &Plan, problems: &mut Vec<Problem>) {
    let effect = "This MTU is not usable. Common values are 1500 and 9000.";
    report(code::INVALID_MTU, plan, Problem::warning, effect, problems);
}

pub(super) fn check_e1032_share(plan: &Plan, problems: &mut Vec<Problem>) {
    let effect = "Migrations cannot use more than the full bandwidth.";
    report(code::MIGRATION_SHARE_TOO_LARGE, plan, Problem::warning, effect, problems);
}

pub(super) fn check_e1033_operations(plan: &Plan, problems: &mut Vec<Problem>) {
    let effect = "Results that depend on it are omitted.";
    report(code::ZERO_OPERATIONS_VALUE, plan, Problem::warning, effect, problems);
}

pub(super) fn check_e1034_boot(plan: &Plan, problems: &mut Vec<Problem>) {
    report(code::BOOT_SHARE_TOO_LARGE, plan, Problem::warning, "It is treated as 100%.", problems);
}

pub(super) fn check_e1036_downtime(plan: &Plan, problems: &mut Vec<Problem>) {
    let effect = "Only VMs whose memory does not change can migrate.";
    report(code::ZERO_DOWNTIME_LIMIT, plan, Problem::warning, effect, problems);
}

pub(super) fn check_e1037_ratio(plan: &Plan, problems: &mut Vec<Problem>) {
    let effect = "It is treated as 100%. A ratio of 200% halves the data.";
    report(code::RATIO_TOO_SMALL, plan, Problem::warning, effect, problems);
}

/// Drive counts, sizes and fill levels.
pub(super) fn check_e1043_storage(plan: &Plan, problems: &mut Vec<Problem>) {
    report(code::INVALID_STORAGE_VALUE, plan, Problem::error, "", problems);
    for (index, pool) in plan.pools.iter().enumerate() {
        let place = |field: &Field<Pool>| Place::Pool(index, field.path);
        report_fields(code::INVALID_STORAGE_VALUE, pool, place, Problem::error, "", problems);
    }
    for (index, host) in plan.hosts.iter().enumerate() {
        let place = |field: &Field<HostGroup>| Place::Host(index, field.path);
        report_fields(code::INVALID_STORAGE_VALUE, host, place, Problem::error, "", problems);
    }
}

/// Reports each plan setting whose value causes this code.
fn report(
    code: u16,
    plan: &Plan,
    make_problem: fn(u16, Place, String, &str) -> Problem,
    effect: &str,
    problems: &mut Vec<Problem>,
) {
    let place = |field: &Field<Plan>| Place::Field(field.path);
    report_fields(code, plan, place, make_problem, effect, problems);
}

/// Reports each setting of a plan, pool, host or service whose value causes this code. `effect`
/// describes the consequence in complete sentences, and may be empty.
pub(super) fn report_fields<T: HasSettings>(
    code: u16,
    owner: &T,
    place: impl Fn(&Field<T>) -> Place,
    make_problem: fn(u16, Place, String, &str) -> Problem,
    effect: &str,
    problems: &mut Vec<Problem>,
) {
    let is_invalid = |field: &&'static Field<T>| field.problem(owner) == Some(code);
    for field in T::fields().filter(is_invalid) {
        let value = field.entered(owner).map(|value| field.phrase(value));
        let value = value.unwrap_or_default();
        let cause = format!("“{}” is {value}. {effect}", field.label);
        let cause = cause.trim_end().to_owned();
        let action = format!("Enter {}.", field.range());
        problems.push(make_problem(code, place(field), cause, &action));
    }
}
