//! Chart geometry, with its former names.

/// Bars over time.
pub mod bars {
    #[doc(hidden)]
    pub use crate::chart::drawing::Tone;
}

/// The chart of two VM sizes.
pub mod frontier {
    aliases! { Plot = chart::Drawing; }
}

/// The chart of host load.
pub mod hosts {
    /// The size class of a VM, overhead included.
    #[doc(hidden)]
    #[deprecated = "use `headroom::chart::drawing::Tone`"]
    #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
    pub enum SizeClass {
        Huge,
        Large,
        Medium,
        Small,
    }

    impl SizeClass {
        /// All classes, largest first.
        pub const ALL: [SizeClass; 4] = [Self::Huge, Self::Large, Self::Medium, Self::Small];

        /// Classifies an amount of memory in KiB.
        pub fn of(memory: i64) -> SizeClass {
            const GIB: i64 = 1 << 20;
            match memory {
                m if m > 96 * GIB => Self::Huge,
                m if m > 24 * GIB => Self::Large,
                m if m > 6 * GIB => Self::Medium,
                _ => Self::Small,
            }
        }

        /// The legend entry.
        pub fn label(self) -> &'static str {
            match self {
                Self::Huge => "VMs above 96 GiB",
                Self::Large => "above 24 GiB",
                Self::Medium => "above 6 GiB",
                Self::Small => "VMs up to 6 GiB",
            }
        }

        /// The CSS class.
        pub fn key(self) -> &'static str {
            match self {
                Self::Huge => "huge",
                Self::Large => "large",
                Self::Medium => "medium",
                Self::Small => "small",
            }
        }
    }
}

/// The chart of survived failures.
pub mod levels {
    use headroom_solver::survival::{Level, Verdict};
    use headroom_text::chart::AXIS_LENGTH;
    use headroom_text::chart::levels::*;

    /// The heights of the survived, undecided and failed parts of one level's bar.
    #[doc(hidden)]
    #[deprecated = "use `headroom::chart::levels::level`"]
    #[derive(Debug, Clone, PartialEq)]
    pub struct LevelBar {
        pub failures: u32,
        pub survived: Survived,
        /// Height of the part for survived failure sets.
        pub yes: f64,
        /// Height of the part for undecided failure sets.
        pub open: f64,
        /// Height of the part for failure sets that are not survived.
        pub no: f64,
    }

    /// Lays out one bar per level. Considers capacity only, not quorum or storage.
    #[doc(hidden)]
    #[deprecated = "use `headroom::chart::levels::level`"]
    pub fn levels(levels: &[Level]) -> Vec<LevelBar> {
        levels.iter().map(bar).collect()
    }

    fn bar(level: &Level) -> LevelBar {
        // A part that is not empty stays visible.
        let height = |sets: u64| match sets {
            0 => 0.0,
            sets => (sets as f64 / level.sets.max(1) as f64 * AXIS_LENGTH).clamp(12.0, AXIS_LENGTH),
        };
        let failed = height(level.failed);
        let decided = level.failed.saturating_add(level.survived);
        let undecided = height(level.sets.saturating_sub(decided)).min(AXIS_LENGTH - failed);
        LevelBar {
            failures: level.failures,
            survived: match level.verdict {
                Verdict::Survives => Survived::All,
                Verdict::Undecided => Survived::Unknown,
                Verdict::Fails if level.failed == level.sets => Survived::None,
                Verdict::Fails => Survived::Some,
            },
            yes: match level.survived {
                0 => 0.0,
                _ => AXIS_LENGTH - failed - undecided,
            },
            open: undecided,
            no: failed,
        }
    }
}
