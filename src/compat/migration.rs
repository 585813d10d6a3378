//! Re-exports the migration model, and adds its names from earlier releases.

use headroom_migration::*;

#[doc(hidden)]
pub use self::quick::NoThroughput;
#[doc(hidden)]
pub use crate::settings::{NetworkInForce, StorageInForce};

use headroom_model::model::Plan;

use crate::format::report::drain::{Drains, estimate};

#[doc(hidden)]
pub use self::drain::Drain;

/// The estimated times to empty a host.
#[doc(hidden)]
#[deprecated = "use `headroom::migration::schedule::drain_host`"]
pub type HostDrain = Drains;

/// Estimates the times to empty a host that runs these `(group index, count)` VMs.
#[doc(hidden)]
#[deprecated = "use `headroom::migration::schedule::drain_host`"]
pub fn drain_times(plan: &Plan, on_host: &[(usize, u64)]) -> HostDrain {
    estimate(plan, &Environment::from_plan(plan), on_host)
}

/// Closed-form estimates of the time to empty a host.
#[doc(hidden)]
#[deprecated = "use `headroom::migration::schedule::drain_host`"]
pub mod drain {
    use headroom_migration::Quick;
    use headroom_migration::precopy::Migration;
    use headroom_model::units::ByteRate;

    use crate::format::report::drain;

    /// The estimate for one migration method.
    pub type Drain = drain::Drain;

    /// Estimates a drain by live migration, from `(migration, VM count)` pairs.
    pub fn live(
        vms: &[(Migration, u64)],
        total_goodput: impl Fn(u64) -> ByteRate,
        concurrent: u32,
    ) -> Drain {
        drain::estimate_live(vms, total_goodput, concurrent)
    }

    /// Estimates a drain by saving and restoring, from `(migration, VM count)` pairs.
    pub fn quick(vms: &[(Option<Quick>, u64)], concurrent: u32) -> Drain {
        drain::estimate_quick(vms, concurrent)
    }
}

/// Ranges of migration times.
pub mod band {
    use headroom_migration::ranges::*;
    use headroom_migration::{Environment, range};
    use headroom_model::model::{Plan, VmGroup};

    /// The ranges for live migration, quick migration and a host failure.
    #[doc(hidden)]
    #[deprecated = "use `headroom::migration::ranges::RangeSampler`"]
    pub fn of(plan: &Plan, group: &VmGroup) -> (Option<MigrationRanges>, Option<Range>, Range) {
        let environment = Environment::from_plan(plan);
        (live(&environment, group), quick(&environment, group), range(plan, group))
    }
}

/// The throughput available to migrations.
pub mod goodput {
    use headroom_migration::goodput::*;
    use headroom_model::units::{BitRate, ByteRate};

    use crate::settings::NetworkInForce;

    /// The goodput of one migration if the links had this speed.
    #[doc(hidden)]
    #[deprecated = "use `headroom::migration::Environment::with_links`"]
    pub fn through(network: &NetworkInForce, link_speed: BitRate) -> ByteRate {
        let mut network = *network;
        network.link_speed.value = link_speed;
        alone(&network)
    }

    /// Finds the slowest link, in whole Mbit/s, that reaches `goodput`, by bisection. Returns
    /// `None` if no speed does.
    #[doc(hidden)]
    #[deprecated = "use `headroom::migration::Environment::link_speed_for`"]
    pub fn link_speed_for(network: &NetworkInForce, goodput: ByteRate) -> Option<BitRate> {
        let reaches = |megabits| through(network, BitRate::from_megabits(megabits)) >= goodput;
        let (mut low, mut high) = (0, u64::MAX / 1_000_000);
        while low < high {
            let middle = low.midpoint(high);
            if reaches(middle) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        reaches(low).then(|| BitRate::from_megabits(low))
    }
}

/// Changes that make a live migration converge.
pub mod help {
    #[doc(hidden)]
    pub use headroom_migration::convergence::Change as Way;

    use headroom_migration::{Environment, VmInputs};

    forward! { fn ways(environment: &Environment, vm: &VmInputs) -> Vec<Way> = migration::help::changes; }
}

/// The former location of these types, which are now in `settings`.
#[doc(hidden)]
pub mod network {
    pub use crate::settings::{NetworkInForce, StorageInForce};
}

/// Saved-state migration.
pub mod quick {
    #[doc(hidden)]
    pub use headroom_migration::quick::Obstacle as NoThroughput;
}

/// Schedules for draining and patching hosts.
pub mod schedule {
    aliases! { Tried = migration::schedule::Trial; }
}

/// Workload profiles and their defaults.
#[doc(hidden)]
#[deprecated = "use `headroom::settings::workload`"]
pub mod workload {
    use std::sync::LazyLock;
    use std::time::Duration;

    use headroom_migration::dirtying::{Pattern, Writer};
    use headroom_model::model::platform::Fact;
    use headroom_model::model::{PlatformId, VmGroup, Workload, WorkloadProfile};
    use headroom_model::settings::choices::Choice;
    use headroom_model::settings::{Origin, Setting, workload};
    use headroom_model::units::{ByteRate, Memory, Percent};

    /// The defaults of a workload profile.
    #[derive(Debug, Clone, Copy, PartialEq)]
    pub struct Profile {
        pub id: WorkloadProfile,
        pub name: &'static str,
        pub pattern: Pattern,
        pub dirty_rate: Fact<ByteRate>,
        /// As a share of the memory in use.
        pub working_set: Fact<Percent>,
        pub boot: Fact<Duration>,
    }

    /// A workload with its defaults filled in.
    #[derive(Debug, Clone, Copy, PartialEq)]
    pub struct WorkloadInForce {
        pub pattern: Pattern,
        pub dirty_rate: Setting<ByteRate>,
        pub working_set: Setting<Memory>,
        pub boot: Setting<Duration>,
    }

    /// In the order of the variants of [`WorkloadProfile`].
    static PROFILES: LazyLock<Vec<Profile>> = LazyLock::new(|| {
        let mut profiles: Vec<Profile> =
            WorkloadProfile::ALL.iter().copied().map(profile).collect();
        profiles.sort_by_key(|profile| profile.id as usize);
        profiles
    });

    fn profile(id: WorkloadProfile) -> Profile {
        let workload = Workload { profile: id, ..Workload::default() };
        // With 10,000 KiB in use, the working set in KiB equals its share in hundredths of a
        // percent.
        let defaults = WorkloadInForce::of(&workload, Memory::from_kib(10_000));
        Profile {
            id,
            name: id.word().label,
            pattern: defaults.pattern,
            dirty_rate: fact(defaults.dirty_rate),
            working_set: fact(defaults.working_set.map(|set| Percent::from_hundredths(set.kib()))),
            boot: fact(defaults.boot),
        }
    }

    fn fact<T>(Setting { value, origin }: Setting<T>) -> Fact<T> {
        let (source, verified) = match origin {
            Origin::Default { source, verified } => (source, verified),
            Origin::Pinned => ("specified in the plan", true),
        };
        Fact { value, source, verified }
    }

    impl Profile {
        pub fn all() -> impl Iterator<Item = &'static Profile> {
            PROFILES.iter()
        }

        pub fn of(id: WorkloadProfile) -> &'static Profile {
            &PROFILES[id as usize]
        }
    }

    impl WorkloadInForce {
        /// Fills in the defaults for a VM that uses this much memory.
        pub fn of(workload: &Workload, in_use: Memory) -> WorkloadInForce {
            let group = VmGroup {
                workload: *workload,
                memory_in_use: Some(in_use),
                ..VmGroup::new("", in_use, 1)
            };
            // The platform only supplies a default for the memory in use.
            let current = workload::EffectiveWorkload::from_group(&group, PlatformId::Proxmox);
            WorkloadInForce {
                pattern: current.pattern.value,
                dirty_rate: current.dirty_rate,
                working_set: current.working_set,
                boot: current.boot,
            }
        }

        /// The guest as a source of dirty pages, limited to its assigned memory.
        pub fn writer(&self, assigned: Memory) -> Writer {
            Writer {
                pattern: self.pattern,
                rate: self.dirty_rate.value,
                working_set: self.working_set.value.min(assigned),
            }
        }
    }
}
