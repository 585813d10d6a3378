//! The pre-copy stop rules of hypervisors and their managers, for comparing platforms.
//!
//! Some rules raise the downtime limit at stalls or on a timer, and some abort after a time that
//! grows with memory size. Configurable behavior has its default here, so Nova and KubeVirt both
//! abort. Nova could instead force completion (`live_migration_timeout_action`), throttle or use
//! post-copy, and KubeVirt could pause the VM.
//!
//! Sources: each row names its own.

use std::time::Duration;

use super::precopy::{Migration, Outcome, Times, outcome, rising};
use crate::model::MigrationMethod;
use crate::model::platform::{Each, MigrationLoop, Rising, Steps, StopRule};

/// A rule that some platform has.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct KnownRule {
    /// The platforms whose rule it is.
    pub name: &'static str,
    /// How the platform goes through memory.
    pub passes: MigrationLoop,
    /// What ends the rounds, with the first permitted downtime.
    pub rule: StopRule,
    /// How the permitted downtime grows when the first one is not enough.
    pub rises: Rising,
    /// How long it is tried for each GiB of memory, and the least number of GiB that counts.
    pub patience: Option<(Duration, u64)>,
    /// Where the rule was read.
    pub source: &'static str,
    /// Whether the rule was read there, or recalled.
    pub verified: bool,
}

/// The outcome of a migration under one stop rule.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Under {
    /// The migration ends like this.
    Ends(Outcome),
    /// The migration would take longer than is waited for.
    GivenUp(Times),
    /// The migration never ends.
    Never,
}

const NONE: StopRule = StopRule {
    remaining_fits: None,
    remaining_pages: None,
    rounds: None,
    sent_times_memory: None,
    slows_guest: false,
};

const fn fits(ms: u64) -> StopRule {
    StopRule {
        remaining_fits: Some(Duration::from_millis(ms)),
        ..NONE
    }
}

const fn slows_until_it_fits(ms: u64) -> StopRule {
    StopRule {
        slows_guest: true,
        ..fits(ms)
    }
}

const fn after(rounds: u32, rule: StopRule) -> StopRule {
    StopRule {
        rounds: Some(rounds),
        ..rule
    }
}

const FEW_PAGES: StopRule = StopRule {
    remaining_pages: Some(50),
    ..NONE
};

const fn seconds(seconds: u64) -> Duration {
    Duration::from_secs(seconds)
}

const fn known(
    name: &'static str,
    passes: MigrationLoop,
    rule: StopRule,
    source: &'static str,
) -> KnownRule {
    KnownRule {
        name,
        passes,
        rule,
        rises: Rising {
            steps: Steps::Listed(&[]),
            each: Each::Stall,
        },
        patience: None,
        source,
        verified: true,
    }
}

use MigrationLoop::{Rounds, Windows};

/// KubeVirt's `completionTimeoutPerGiB`, and the fewest GiB that count.
pub(super) const KUBEVIRT_TIMEOUT: (Duration, u64) = (seconds(150), 0);
/// Nova's `live_migration_completion_timeout` per GiB, and the fewest GiB that count.
pub(super) const NOVA_TIMEOUT: (Duration, u64) = (seconds(800), 2);

/// The rules, hypervisors first.
pub static KNOWN_RULES: [KnownRule; 13] = [
    KnownRule {
        verified: false,
        ..known(
            "Hyper-V 2012 R2 and later",
            Rounds,
            after(5, fits(500)),
            "Savill, Mastering Windows Server 2016 Hyper-V: 5 passes; the 0.5 s downtime limit is an assumption",
        )
    },
    KnownRule {
        verified: false,
        ..known(
            "Hyper-V 2012 and earlier",
            Rounds,
            after(10, fits(500)),
            "Directions on Microsoft: 10 passes; the 0.5 s downtime limit is an assumption",
        )
    },
    known(
        "vMotion",
        Rounds,
        slows_until_it_fits(500),
        "Broadcom KB 436882: switchover goal 0.5 s, stun during page send",
    ),
    known(
        "Xen, old toolstack",
        Rounds,
        StopRule {
            sent_times_memory: Some(3),
            ..after(29, FEW_PAGES)
        },
        "xc_domain_save.c: 29 iterations, or 3 times the memory sent",
    ),
    known(
        "Xen",
        Rounds,
        after(5, FEW_PAGES),
        "tools/libs/saverestore/save.c: fewer than 50 pages, or 5 iterations",
    ),
    known("QEMU", Windows, fits(300), "QEMU 10.2.2, options.c: 300 ms"),
    known(
        "QEMU with auto-converge",
        Windows,
        slows_until_it_fits(300),
        "QEMU 10.2.2, options.c: throttles by 20%, then 10% more each time, up to 99%",
    ),
    known(
        "RHEL 7",
        Windows,
        fits(30),
        "RHEL 7 virtualization guide, A.8: 30 ms",
    ),
    known(
        "Proxmox VE",
        Windows,
        slows_until_it_fits(100),
        "Proxmox qemu-server, QemuMigrate.pm: 100 ms, doubled every six passes; QemuMigrate/Helpers.pm: auto-converge",
    )
    .rising(Steps::Doubled, Each::Passes(6)),
    known(
        "oVirt",
        Windows,
        slows_until_it_fits(100),
        "public engine.log: 100 ms, then 150, 200, 300, 400 and 500 at stalls, then abort",
    )
    .rising(Steps::Listed(&[150, 200, 300, 400, 500]), Each::Stall),
    known(
        "KubeVirt",
        Windows,
        fits(300),
        "KubeVirt VEP 248: 300 ms, completion within 150 s per GiB; VEP 291: 150 ms more every 10 s, up to 1,050 ms",
    )
    .rising(Steps::Listed(&[450, 600, 750, 900, 1_050]), Each::Time(seconds(10)))
    .given_up_after(KUBEVIRT_TIMEOUT),
    known(
        "Nova (OpenStack)",
        Windows,
        fits(50),
        "nova/virt/libvirt/migration.py and nova/conf/libvirt.py: 50 to 500 ms in 10 steps, \
         75 s per GiB between them, abort after 800 s per GiB, at least 2 GiB",
    )
    .rising(
        Steps::Listed(&[95, 140, 185, 230, 275, 320, 365, 410, 455, 500]),
        Each::ForGib(seconds(75), 2),
    )
    .given_up_after(NOVA_TIMEOUT),
    known(
        "Cloud Hypervisor, first release",
        Rounds,
        after(5, NONE),
        "Cloud Hypervisor PR 1968: at most 5 passes",
    ),
];

impl KnownRule {
    /// With more permitted downtimes than the first.
    const fn rising(mut self, steps: Steps, each: Each) -> KnownRule {
        self.rises = Rising { steps, each };
        self
    }

    /// With an end of patience: a time for each GiB, and the least number that counts.
    const fn given_up_after(mut self, timeout: (Duration, u64)) -> KnownRule {
        self.patience = Some(timeout);
        self
    }

    /// What this rule makes of a migration, all else as it is.
    pub fn of(&self, migration: &Migration) -> Under {
        let ends = outcome(&Migration {
            passes: self.passes,
            method: MigrationMethod::PreCopy,
            rule: self.rule,
            rises: Some(self.rises),
            ..*migration
        });
        let patience = self.patience;
        let patience = patience.map_or(Duration::MAX, |(each, least)| {
            rising::for_memory(each, least, migration)
        });
        match ends.times() {
            None => Under::Never,
            Some(times) if times.total > patience => Under::GivenUp(times),
            Some(_) => Under::Ends(ends),
        }
    }
}
