//! The pre-copy stop rules of hypervisors and their managers, for comparing platforms.
//!
//! Some rules raise the downtime limit at stalls or on a timer, and some abort after a time that
//! grows with memory size. Configurable behavior has its default here, so Nova and KubeVirt both
//! abort. Nova could instead force completion (`live_migration_timeout_action`), throttle or use
//! post-copy, and KubeVirt could pause the VM.
//!
//! Invariant: every rule is evaluated as pre-copy on the same VM and network. Only the copy loop,
//! the stop conditions and the timeout differ.
//!
//! Sources: each row names its own.

use std::time::Duration;

use headroom_model::model::MigrationMethod;
use headroom_model::model::platform::{
    LimitSteps, MigrationLoop, RaiseCondition, RisingLimit, StopRule,
};

use crate::precopy::{Migration, Outcome, Times, outcome, rising};

/// The stop rule of a known platform.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct KnownRule {
    /// The platforms that use the rule.
    pub name: &'static str,
    /// The model of the platform's copy loop.
    pub passes: MigrationLoop,
    /// The conditions that end the rounds, with the initial downtime limit.
    pub rule: StopRule,
    /// How the downtime limit rises if the initial one is too low.
    pub rises: RisingLimit,
    /// The timeout per GiB of memory, and the minimum number of GiB that count. `None` if there is
    /// no timeout.
    pub patience: Option<(Duration, u64)>,
    /// The source of the rule.
    pub source: &'static str,
    /// Whether the rule was verified against that source.
    pub verified: bool,
}

/// The outcome of a migration under one stop rule.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum RuleOutcome {
    /// The migration finishes with this outcome.
    Ends(Outcome),
    /// The migration is aborted, because these times exceed the timeout.
    GivenUp(Times),
    /// The migration never ends.
    Never,
}

const NO_CONDITIONS: StopRule = StopRule {
    remaining_fits: None,
    remaining_pages: None,
    rounds: None,
    sent_times_memory: None,
    slows_guest: false,
};

const fn downtime_limit(ms: u64) -> StopRule {
    StopRule { remaining_fits: Some(Duration::from_millis(ms)), ..NO_CONDITIONS }
}

const fn throttled_downtime_limit(ms: u64) -> StopRule {
    StopRule { slows_guest: true, ..downtime_limit(ms) }
}

const fn with_max_rounds(rounds: u32, rule: StopRule) -> StopRule {
    StopRule { rounds: Some(rounds), ..rule }
}

const FEW_PAGES: StopRule = StopRule { remaining_pages: Some(50), ..NO_CONDITIONS };

const fn seconds(seconds: u64) -> Duration {
    Duration::from_secs(seconds)
}

const fn known_rule(
    name: &'static str,
    passes: MigrationLoop,
    rule: StopRule,
    source: &'static str,
) -> KnownRule {
    KnownRule {
        name,
        passes,
        rule,
        rises: RisingLimit { steps: LimitSteps::Listed(&[]), each: RaiseCondition::Stall },
        patience: None,
        source,
        verified: true,
    }
}

use MigrationLoop::{Rounds, Windows};

/// KubeVirt's `completionTimeoutPerGiB`, and the fewest GiB that count.
pub const KUBEVIRT_TIMEOUT: (Duration, u64) = (seconds(150), 0);
/// Nova's `live_migration_completion_timeout` per GiB, and the fewest GiB that count.
pub const NOVA_TIMEOUT: (Duration, u64) = (seconds(800), 2);

/// The rules, hypervisors first.
pub static KNOWN_RULES: [KnownRule; 13] = [
    KnownRule {
        verified: false,
        ..known_rule(
            "Hyper-V 2012 R2 and later",
            Rounds,
            with_max_rounds(5, downtime_limit(500)),
            "Savill, Mastering Windows Server 2016 Hyper-V: 5 passes; the 0.5 s downtime limit \
             is an assumption",
        )
    },
    KnownRule {
        verified: false,
        ..known_rule(
            "Hyper-V 2012 and earlier",
            Rounds,
            with_max_rounds(10, downtime_limit(500)),
            "Directions on Microsoft: 10 passes; the 0.5 s downtime limit is an assumption",
        )
    },
    known_rule(
        "vMotion",
        Rounds,
        throttled_downtime_limit(500),
        "Broadcom KB 436882: switchover goal 0.5 s, stun during page send",
    ),
    known_rule(
        "Xen, old toolstack",
        Rounds,
        StopRule { sent_times_memory: Some(3), ..with_max_rounds(29, FEW_PAGES) },
        "xc_domain_save.c: 29 iterations, or 3 times the memory sent",
    ),
    known_rule(
        "Xen",
        Rounds,
        with_max_rounds(5, FEW_PAGES),
        "tools/libs/saverestore/save.c: fewer than 50 pages, or 5 iterations",
    ),
    known_rule("QEMU", Windows, downtime_limit(300), "QEMU 10.2.2, options.c: 300 ms"),
    known_rule(
        "QEMU with auto-converge",
        Windows,
        throttled_downtime_limit(300),
        "QEMU 10.2.2, options.c: throttles by 20%, then 10% more each time, up to 99%",
    ),
    known_rule("RHEL 7", Windows, downtime_limit(30), "RHEL 7 virtualization guide, A.8: 30 ms"),
    known_rule(
        "Proxmox VE",
        Windows,
        throttled_downtime_limit(100),
        "Proxmox qemu-server, QemuMigrate.pm: 100 ms, doubled every six passes; \
         QemuMigrate/Helpers.pm: auto-converge",
    )
    .with_rising_limit(LimitSteps::Doubled, RaiseCondition::Passes(6)),
    known_rule(
        "oVirt",
        Windows,
        throttled_downtime_limit(100),
        "public engine.log: 100 ms, then 150, 200, 300, 400 and 500 at stalls, then abort",
    )
    .with_rising_limit(LimitSteps::Listed(&[150, 200, 300, 400, 500]), RaiseCondition::Stall),
    known_rule(
        "KubeVirt",
        Windows,
        downtime_limit(300),
        "KubeVirt VEP 248: 300 ms, completion within 150 s per GiB; VEP 291: 150 ms more every \
         10 s, up to 1,050 ms",
    )
    .with_rising_limit(
        LimitSteps::Listed(&[450, 600, 750, 900, 1_050]),
        RaiseCondition::Time(seconds(10)),
    )
    .with_timeout(KUBEVIRT_TIMEOUT),
    known_rule(
        "Nova (OpenStack)",
        Windows,
        downtime_limit(50),
        "nova/virt/libvirt/migration.py and nova/conf/libvirt.py: 50 to 500 ms in 10 steps, \
         75 s per GiB between them, abort after 800 s per GiB, at least 2 GiB",
    )
    .with_rising_limit(
        LimitSteps::Listed(&[95, 140, 185, 230, 275, 320, 365, 410, 455, 500]),
        RaiseCondition::ForGib(seconds(75), 2),
    )
    .with_timeout(NOVA_TIMEOUT),
    known_rule(
        "Cloud Hypervisor, first release",
        Rounds,
        with_max_rounds(5, NO_CONDITIONS),
        "Cloud Hypervisor PR 1968: at most 5 passes",
    ),
];

impl KnownRule {
    /// Sets the steps by which the downtime limit rises, and the condition for each step.
    const fn with_rising_limit(mut self, steps: LimitSteps, each: RaiseCondition) -> KnownRule {
        self.rises = RisingLimit { steps, each };
        self
    }

    /// Sets the timeout per GiB, and the minimum number of GiB that count.
    const fn with_timeout(mut self, timeout: (Duration, u64)) -> KnownRule {
        self.patience = Some(timeout);
        self
    }

    /// The outcome of a pre-copy migration under this rule, with its other inputs unchanged.
    pub fn evaluate(&self, migration: &Migration) -> RuleOutcome {
        let result = outcome(&Migration {
            passes: self.passes,
            method: MigrationMethod::PreCopy,
            rule: self.rule,
            rises: Some(self.rises),
            ..*migration
        });
        let timeout = self.patience;
        let timeout = timeout.map_or(Duration::MAX, |(per_gib, min_gib)| {
            rising::for_memory(per_gib, min_gib, migration)
        });
        match result.times() {
            None => RuleOutcome::Never,
            Some(times) if times.total > timeout => RuleOutcome::GivenUp(times),
            Some(_) => RuleOutcome::Ends(result),
        }
    }
}
