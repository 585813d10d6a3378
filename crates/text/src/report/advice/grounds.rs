//! Says what forces a purchase, and what suffices without it.

use headroom_analysis::advice::fixes::grounds::{Cause, Grounds, Remainder};
use headroom_assess::assess::checks::words::memory_rounded_up;
use headroom_model::base::words::list;

use super::steps::describe_purchase;
use super::titles::fix_phrase;
use crate::report::reason::rule;

/// The most rules that are named.
const MAX_RULES: usize = 3;

/// The sentences about the causes.
pub(super) fn sentences(grounds: &Grounds) -> Vec<String> {
    let without = match grounds.causes.last() {
        None => return Vec::new(),
        Some(Cause::Vms(_, 1)) => "Without that VM",
        Some(Cause::Vms(..)) => "Without those VMs",
        Some(Cause::Vcpus(_, limit)) => &format!("If you reduce them to {limit}"),
        Some(Cause::Rules(rules)) if rules.len() == 1 => "Without that rule",
        Some(_) => "Without those rules",
    };
    let causes = list(grounds.causes.iter().map(phrase), usize::MAX);
    let remainder = grounds.remainder.as_ref().map(|remainder| match remainder {
        Remainder::Nothing => "you need to buy nothing".to_owned(),
        Remainder::Memory(fix) => format!("it suffices to {}", fix_phrase(fix)),
        Remainder::Hosts(hosts) => format!("it suffices to buy {}", describe_purchase(hosts)),
    });
    let remainder = remainder.map(|clause| format!("{without}, {clause}."));
    let minimum = grounds
        .is_rounded_up
        .then(|| "An upgrade is assumed to add at least an eighth of a host's memory.".to_owned());
    let cause = format!("The purchase is needed because of {causes}.");
    [Some(cause), remainder, minimum].into_iter().flatten().collect()
}

fn phrase(cause: &Cause) -> String {
    match cause {
        Cause::Memory(missing) => {
            format!("a memory shortfall of {}", memory_rounded_up(missing.kib() as i64))
        }
        Cause::Cpu => "the CPU demand".to_owned(),
        Cause::CpuAtAssumedClock => "the CPU load at an assumed clock".to_owned(),
        Cause::Gpus => "a lack of GPUs".to_owned(),
        Cause::NoSpare => "the lack of a spare host".to_owned(),
        Cause::Quorum => "quorum".to_owned(),
        Cause::Storage => "the storage on the hosts".to_owned(),
        Cause::Rules(rules) => list(rules.iter().map(rule), MAX_RULES),
        Cause::Vms(names, _) => format!("the size of {names}"),
        Cause::Vcpus(names, _) => format!("the vCPUs of {names}"),
        Cause::Fragmentation => "VMs that fit on no single host after a failure".to_owned(),
    }
}
