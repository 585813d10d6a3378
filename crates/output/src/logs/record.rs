//! What a reader finds about one migration, whether or not it completed.

use std::time::Duration;

use headroom_migration::calibration::LoggedMigration;

use super::time::Time;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Outcome {
    /// It failed, was canceled, or had not ended.
    #[default]
    Incomplete,
    /// It copied no memory, or its times include a copy of disks.
    Storage,
    Completed,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Record {
    pub(super) migration: LoggedMigration,
    pub(super) outcome: Outcome,
    /// When it began to use the link, and for how long. A log without the copy gives the whole task.
    pub(super) period: Option<(Time, Duration)>,
    /// The source and the target, if the log names both.
    pub(super) hosts: Option<[String; 2]>,
}

impl Record {
    pub(super) fn new(vm: &str) -> Record {
        let migration = LoggedMigration { vm: vm.to_owned(), ..LoggedMigration::default() };
        Record { migration, ..Record::default() }
    }

    pub(super) fn has_values(&self) -> bool {
        let LoggedMigration { memory, sent, copying, total, downtime, setup, .. } = self.migration;
        memory.or(sent).is_some() || copying.or(total).or(downtime).or(setup).is_some()
    }

    pub(super) fn is_dated(&self) -> bool {
        self.period.is_some_and(|(start, _)| start.has_date)
    }

    /// The start of its period in seconds, or zero.
    pub(super) fn start(&self) -> f64 {
        self.period.map_or(0.0, |(start, _)| start.seconds)
    }

    /// The end of its period in seconds, or zero.
    pub(super) fn end(&self) -> f64 {
        self.start() + self.period.map_or(0.0, |(_, length)| length.as_secs_f64())
    }
}
