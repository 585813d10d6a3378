//! The problems that end a sizing.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::words::{list, vms};
use headroom_model::model::bounds::MAX_VMS;
use headroom_model::model::{VmGroup, member_name};
use headroom_model::units::{count, excerpt};

pub(super) fn invalid(cause: impl Into<String>, action: &str) -> Problem {
    Problem::error(code::INVALID_SIZING_REQUEST, Place::Plan, cause.into(), action)
}

pub(super) fn no_vms() -> Problem {
    invalid(
        "There is no running VM to size a cluster for.",
        "Open a plan or an inventory that lists VMs, or enter their totals.",
    )
}

pub(super) fn impossible(cause: String, action: &str) -> Problem {
    Problem::error(code::SIZING_IMPOSSIBLE, Place::Plan, cause, action)
}

pub(super) fn too_many_vms() -> Problem {
    invalid(
        format!("There would be more than {}, the most that Headroom calculates.", vms(MAX_VMS)),
        "Size fewer VMs together, or lower the growth.",
    )
}

/// "5 VMs (a, b, c and 2 more)", or `None` if there are none.
pub(super) fn named_vms<'a>(groups: impl IntoIterator<Item = &'a VmGroup>) -> Option<String> {
    const MAX_NAMES: usize = 3;
    let (mut names, mut total) = (Vec::new(), 0);
    for vm in groups {
        let members = (0..vm.count).take(MAX_NAMES - names.len());
        names.extend(members.map(|member| excerpt(&member_name(&vm.name, vm.count, member))));
        total += u64::from(vm.count);
    }
    let unnamed = total - names.len() as u64;
    names.extend((unnamed > 0).then(|| format!("{} more", count(unnamed))));
    (total > 0).then(|| format!("{} ({})", vms(total), list(names, usize::MAX)))
}
