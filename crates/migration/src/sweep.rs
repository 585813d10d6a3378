//! Calculates total time and downtime over a grid of memory sizes and link speeds.
//!
//! The grid is the data of a chart. It uses one VM of a given workload, and the plan's other
//! settings.

use headroom_model::model::{Plan, VmGroup, Workload};
use headroom_model::units::{BitRate, Memory};

use crate::precopy::{Outcome, outcome};
use crate::quick::{Obstacle, Quick};
use crate::vm::{Environment, VmInputs};

/// One point of the grid.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Point {
    /// The memory of the VM. The default share of it is in use.
    pub memory: Memory,
    /// Speed of one link.
    pub link_speed: BitRate,
    /// Live migration, if the platform has any.
    pub live: Option<Outcome>,
    /// Quick migration: the same for every link speed.
    pub quick: Result<Quick, Obstacle>,
}

/// The points of the grid, ordered by memory size and then by link speed.
pub fn sweep(
    plan: &Plan,
    workload: Workload,
    memories: &[Memory],
    link_speeds: &[BitRate],
) -> Vec<Point> {
    let environment = Environment::from_plan(plan);
    // The default throughput per connection also grows with the link speed.
    let environments = link_speeds.iter().map(|speed| (*speed, environment.with_links(*speed)));
    let environments: Vec<(BitRate, Environment)> = environments.collect();
    let mut points = Vec::new();
    for &memory in memories {
        let mut group = VmGroup::new("", memory, 1);
        group.workload = workload;
        let vm = VmInputs::from_group(&group, plan.platform);
        points.extend(environments.iter().map(|(link_speed, environment)| Point {
            memory,
            link_speed: *link_speed,
            live: environment.live(&vm).map(|migration| outcome(&migration)),
            quick: environment.quick(&vm),
        }));
    }
    points
}
