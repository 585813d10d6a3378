//! Lists the inputs behind a migration estimate, with their origins.

use headroom_migration::estimate::{Estimate, Scenario};
use headroom_migration::{Detection, Environment, START_UP, goodput};
use headroom_model::model::platform::{Fact, SavedState};
use headroom_model::settings::choices::Choice;
use headroom_model::settings::workload::EffectiveWorkload;
use headroom_model::settings::{Origin, Setting};
use headroom_model::units::{Percent, duration, significant};

use super::{row, scenario_table};
use crate::report::blocks::{Cell, Table};
use crate::report::migration::rounded::{time, with_range};

/// An input that is the same for all workloads.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Assumption {
    /// The name of the input.
    pub name: &'static str,
    /// The formatted value, with its unit.
    pub value: String,
    /// `entered`, `default` (from a source), `assumed` (not verified) or `calculated`.
    pub origin: &'static str,
}

fn assumption(name: &'static str, setting: Setting<impl ToString>) -> Assumption {
    Assumption {
        name,
        value: setting.value.to_string(),
        origin: match setting.origin {
            Origin::Pinned => "entered",
            Origin::Default { verified: true, .. } => "default",
            Origin::Default { .. } => "assumed",
        },
    }
}

fn entered_or_assumed(name: &'static str, value: &str, is_entered: bool) -> Assumption {
    let setting = Setting::new(is_entered.then_some(value), Fact::unverified(value, ""));
    assumption(name, setting)
}

/// The inputs that do not depend on the workload.
pub fn assumptions(estimate: &Estimate) -> Vec<Assumption> {
    let (request, plan) = (&estimate.request, estimate.request.plan());
    let environment = Environment::from_plan(&plan);
    let (platform, storage) = (environment.platform, &environment.storage);
    let name = platform.name;
    let mut inputs = vec![entered_or_assumed("Platform", name, request.platform.is_some())];
    if estimate.main.times.live.is_some() || request.disk.is_some() {
        let mut link_speed = assumption("Link speed", environment.network.link_speed);
        if estimate.is_at_required_link {
            link_speed.origin = "calculated";
        }
        inputs.push(link_speed);
        inputs.extend(network_assumptions(&environment));
        let scan = platform.downtime_per_tib.with(estimate.main.inputs.dirty_scan);
        inputs.push(assumption("Dirty page scan", Setting::from(scan).map(time)));
    }
    let disks = match (request.disk, request.replicated) {
        (None, _) => "shared storage, not copied".to_owned(),
        (Some(data), false) => format!("{data} on local storage, without a replica"),
        (Some(data), true) => format!("{data} on local storage, with a replica"),
    };
    inputs.push(entered_or_assumed("Disks", &disks, request.disk.is_some()));
    if request.replicated {
        let interval = environment.replication.map(|interval| {
            if interval.is_zero() {
                "synchronous, so nothing is copied".to_owned()
            } else {
                format!("every {}", time(interval))
            }
        });
        inputs.push(assumption("Replication", interval));
    }
    let state = Setting::from(platform.saved_state).map(|state| match state {
        _ if plan.is_kubevirt() => "nothing, because the VM restarts",
        SavedState::Assigned => "all memory, through the storage",
        SavedState::InUse => "the memory in use, through the storage",
    });
    let detection = with_range(&Detection::from_plan(&plan).range());
    inputs.extend([
        assumption("Storage write rate", storage.write),
        assumption("Storage read rate", storage.read),
        assumption("Quick migration saves", state),
        entered_or_assumed("Hosts in the cluster", &plan.host_count().to_string(), false),
        Assumption { name: "Failure detection", value: detection, origin: "calculated" },
        assumption("Restart delay", Setting::from(START_UP).map(time)),
        entered_or_assumed("Other migrations and restarts", "none", false),
    ]);
    inputs
}

fn network_assumptions(environment: &Environment) -> Vec<Assumption> {
    let network = &environment.network;
    let streams = network.streams.map(|streams| {
        if streams < network.links.value {
            format!("{streams}, which leaves links unused")
        } else {
            streams.to_string()
        }
    });
    let stream_limit = network.stream_limit.map(|limit| {
        let link = network.link_speed.value;
        limit.map_or(link, |limit| limit.min(link))
    });
    let compression = network.compression_ratio.map(|ratio| match ratio {
        Percent::HUNDRED => "none".to_owned(),
        ratio => format!("{}:1", significant(ratio.factor())),
    });
    let limit = (network.downtime_limit).map(|limit| limit.map_or("none".to_owned(), duration));
    let cap =
        (network.bandwidth_cap).map(|cap| cap.map_or("none".to_owned(), |cap| cap.to_string()));
    let throttling = (network.slows_guest).map(|slows| if slows { "on" } else { "off" });
    let rests_on_one_log = environment.platform.is_kubevirt() && network.setup.is_default();
    let source = if rests_on_one_log { ", from one public log" } else { "" };
    vec![
        assumption("Links", network.links),
        assumption("Share for migration", network.share),
        assumption("MTU", network.mtu.map(|mtu| format!("{mtu} bytes"))),
        assumption("Transport", network.transport.map(|transport| transport.word().label)),
        assumption("Connections", streams),
        assumption("Limit of one connection", stream_limit),
        assumption("Bandwidth cap", cap),
        assumption("Compression", compression),
        Assumption {
            name: "Memory transfer rate",
            value: goodput::alone(network).to_string(),
            origin: "calculated",
        },
        assumption("Downtime limit", limit),
        assumption("Throttling of busy guests", throttling),
        assumption("Setup time", network.setup.map(|setup| time(setup) + source)),
        assumption("Resume time", network.resume.map(time)),
        assumption("Network changeover", network.changeover.map(time)),
    ]
}

/// The inputs that depend on the workload.
pub(super) fn workload_table(estimate: &Estimate) -> Table {
    let request = &estimate.request;
    let platform = request.plan().platform;
    let input = |name, is_entered: bool, value: &dyn Fn(&Scenario) -> String| {
        let suffix = if is_entered { " (entered)" } else { "" };
        row(estimate, name, |scenario| Cell::from(value(scenario) + suffix))
    };
    let mut rows = vec![
        input(
            "Memory sent",
            request.memory_in_use == Some(estimate.main.inputs.in_use),
            &|scenario| match scenario.inputs.in_use {
                sent if sent == scenario.inputs.min_sent => format!("{sent} (the minimum)"),
                in_use => in_use.to_string(),
            },
        ),
        input("Dirty rate", request.dirty_rate.is_some(), &|scenario| {
            scenario.inputs.writer.rate.to_string()
        }),
        input("Working set", request.working_set.is_some(), &|scenario| {
            scenario.inputs.writer.working_set.to_string()
        }),
        input("Write pattern", false, &|scenario| {
            let pattern = EffectiveWorkload::from_group(&scenario.vm, platform).pattern;
            pattern.value.word().key.to_owned()
        }),
        input("Boot time", false, &|scenario| time(scenario.inputs.boot)),
    ];
    if estimate.main.disk_copy.is_some() {
        let is_entered = request.disk_write_rate.is_some();
        rows.push(input("Disk write rate", is_entered, &|scenario| {
            scenario.inputs.disks.write_rate.to_string()
        }));
        rows.push(input("Disk data to copy", false, &|scenario| {
            let pending = scenario.disk_copy.map(|copy| copy.pending());
            pending.unwrap_or_default().to_string()
        }));
    }
    scenario_table(estimate, "Workload assumptions", "Input", rows)
}
