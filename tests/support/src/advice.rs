//! Settings shared by the tests of advice and of its wording.

use headroom::model::{Plan, ProbeVm};
use headroom::settings::Effort;
use headroom::units::Memory;

/// Enough to decide most of these clusters, little enough for hundreds of them.
pub const EFFORT: Effort = Effort {
    sets: 200,
    samples: true,
    steps: 1_000,
    tries: 20,
    rounds: 0,
    joint_steps: 200,
    failures: 2,
    ..Effort::INTERACTIVE
};

pub fn two_sizes(plan: &mut Plan) {
    let size = |gib| ProbeVm {
        memory: Memory::from_gib(gib),
        vcpus: 1,
    };
    (plan.probe, plan.second_probe) = (Some(size(8)), Some(size(4)));
}
