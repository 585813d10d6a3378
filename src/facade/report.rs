//! User-facing text for the results of an assessment.

pub use headroom_text::report::{
    FailureModel, HeadroomText, MAX_PROOF_ROWS, PointTable, VerdictText, WITH_PLANNED,
    checks_table, describe_variant, headroom, point_table, probe, reason, refutation,
    refutation_proof, restart_proof, title, verdict,
};

#[doc(hidden)]
pub use crate::compat::report::*;
#[doc(hidden)]
pub use headroom_text::report::{
    FailureModel as Loss, MAX_PROOF_ROWS as FEW_ROWS, describe_variant as beside,
};

/// Renders each topic of advice as a `TextSection`: a headline that states the result, and `blocks`
/// with the evidence.
pub mod advice {
    pub use headroom_text::report::advice::{
        STANDALONE_TOPICS, advice, all, describe, describe_all, describe_needed, describe_next,
        describe_runway, effect, frontier, growth, hosts, moves_with_status, needed,
        next_with_progress, recommendations, runway, topics,
    };

    #[doc(hidden)]
    pub use headroom_text::report::advice::{
        STANDALONE_TOPICS as ASKED_APART, action_sentences, fix_sentence,
        moves_with_status as judged_moves, next_with_progress as next_with_parts, nominal_memory,
        recommendations as next,
    };
}

/// Compares two plans: their results side by side, and the inputs that differ.
pub mod compare {
    pub use headroom_text::report::compare::compare;
}

/// Derivations of the headline numbers.
pub mod explain {
    pub use headroom_text::report::explain::{
        failover_capacity, for_key, more_vms, restart_shortage,
    };

    #[doc(hidden)]
    pub use headroom_text::report::explain::for_key as about;
}

/// Text for one failure scenario: what happens to the VMs of the failed hosts.
pub mod failure {
    pub use headroom_text::report::failure::{FailureText, failure, unplaced_memory};

    #[doc(hidden)]
    pub use headroom_text::report::failure::unplaced_memory as left_over_memory;
}

/// Ranks several clusters by risk, and compares them with an earlier export.
pub mod fleet {
    pub use headroom_text::report::fleet::{COLUMN_HEADERS, CSV_HEADERS, Fleet, FleetCluster};

    #[doc(hidden)]
    pub use headroom_text::report::fleet::CSV_HEADERS as HEADS;
}

/// Text for host load, host reserves and the vCPU-to-core ratio.
pub mod hosts {
    pub use headroom_text::report::hosts::{bar, load, reserve_sentences, vcpus_per_core};

    #[doc(hidden)]
    pub use crate::compat::report::hosts::*;
    #[doc(hidden)]
    pub use headroom_text::report::hosts::reserve_sentences as kept;
}

/// Text for each number of failures, as a sentence, a chip (a compact badge) and a chart row.
pub mod levels {
    pub use headroom_text::report::levels::{
        Chip, before_any_failure, chip, down, drawing, sentence, share, takeaway, worst_set,
    };

    #[doc(hidden)]
    pub use crate::compat::report::levels::*;
}

/// Summarizes migration times and formats their ranges.
pub mod migration {
    pub use headroom_text::report::migration::{
        between, curves_takeaway, downtime_chart, drawing, fullest_drain, outcome, rounded_time,
        slowest, takeaway, time_cell, typical_workload, with_range as likely, with_range,
    };

    #[doc(hidden)]
    pub use self::measure as find_out;
    #[doc(hidden)]
    pub use crate::compat::report::migration::*;
    #[doc(hidden)]
    pub use headroom_text::report::migration::{
        downtime_chart as picture, fullest_drain as emptying,
    };

    /// Describes a migration estimate: the answer, the times, other link speeds and the
    /// assumptions.
    pub mod estimate {
        pub use headroom_text::report::migration::estimate::{Assumption, assumptions, describe};
    }

    /// Commands that measure an uncertain migration input on each platform.
    pub mod measure {
        pub use headroom_text::report::migration::measure::command;
    }

    /// Compares values learned from migration logs with the previous values, in a table and a
    /// chart.
    pub mod learned {
        pub use headroom_text::report::migration::learned::{Learned, learned};
    }

    /// The table of migration times and downtimes for each VM group, slowest first.
    pub mod times {
        pub use headroom_text::report::migration::times::times_with_ranges;
    }
}

/// Describes the moves that make a cluster safe.
pub mod moves {
    pub use headroom_text::report::moves::{MoveRow, MovesText, moves};

    #[doc(hidden)]
    pub use crate::compat::report::moves::*;
    #[doc(hidden)]
    pub use headroom_text::report::moves::{detour_note, detour_note as by_way_of};
}

/// Renders the maintenance window, the outage after a host failure, and the yearly downtime.
pub mod operations {
    pub use headroom_text::report::operations::{
        COLUMNS, RollingUpdateText, TOPICS, cluster_stop_rows, describe_maintenance_window,
        describe_outage, describe_year, maintenance_window, operations, other_failure_tolerance,
        outage, rolling_update, rows, year,
    };

    #[doc(hidden)]
    pub use headroom_text::report::operations::{
        cluster_stop_rows as stops, describe_maintenance_window as describe_night,
        maintenance_window as night, other_failure_tolerance as other_may_fail,
    };
}

/// The failure matrix, which shows the outcome for each host and each pair of hosts.
pub mod pairs {
    pub use headroom_text::report::pairs::{MAX_HOSTS, Matrix, PairOutcome};

    #[doc(hidden)]
    pub use headroom_text::report::pairs::{MAX_HOSTS as MOST_HOSTS, PairOutcome as PairLoss};
}

/// Text for the proposed placement and the moves that lead to it.
pub mod placement {
    pub use headroom_text::report::placement::{
        Move, PlacementRow, PlacementText, basis, moves, placement, table,
    };
}

/// Platform facts as text, and the differences between two platforms.
pub mod platform {
    pub use headroom_text::report::platform::{FactText, differences, differing, facts};
}

/// Sentences and tables for the predicted behavior of the platform's scheduler.
pub mod predicted {
    pub use headroom_text::report::predicted::{
        BY_RESERVATION, PredictedText, headroom, lines, predicted, table,
    };
}

/// Text for quorum: the votes, the failures that they tolerate, and the fixes.
pub mod quorum {
    pub use headroom_text::report::quorum::sentence;
}

/// Text for the readiness checks: a summary, the failed checks and a table for each level.
pub mod readiness {
    pub use headroom_text::report::readiness::{readiness, scorecard};
}

/// The rows of the restart table: where each VM restarts after each failure.
pub mod restarts {
    pub use headroom_text::report::restarts::{RestartRow, describe_outcome, table};

    #[doc(hidden)]
    pub use headroom_text::report::restarts::describe_outcome as in_words;
}

/// Text that compares the vendors' admission rules with the proved answer.
pub mod rules {
    pub use headroom_text::report::rules::{
        COLUMNS, METHOD, answer_text, by_failures, calculation_tables, comparison, domains,
        format_value, headline, judgement, rules, why,
    };

    #[doc(hidden)]
    pub use headroom_text::report::rules::{
        answer_text as says, calculation_tables as figures, format_value as word,
    };
}

/// Describes the downtime of each service, and how to reduce it.
pub mod services {
    pub use headroom_text::report::services::services;
}

/// The effective settings as text.
pub mod settings {
    pub use headroom_text::report::settings::{SettingText, settings};
}

/// The text of a sizing: the result, a table of options, and the reasons for each.
pub mod sizing {
    pub use headroom_text::report::sizing::{explanation, headline, one_fewer, table, title};
}

/// Text for storage: the failures that each pool tolerates, its space, and the fixes.
pub mod storage {
    pub use headroom_text::report::storage::{describe_pool, sentence, storage};

    #[doc(hidden)]
    pub use headroom_text::report::storage::describe_pool as of_pool;
}

/// Arranges the text of the other `crate::report` modules into the sections of the full report.
pub mod summary {
    pub use headroom_text::report::summary::{
        Section, proof_of_limit, proof_of_no_placement, sections, summary,
    };

    #[doc(hidden)]
    pub use headroom_text::report::summary::proof_of_no_placement as proof_of_none;
}

/// Memory utilization of the hosts that remain after the target number of failures.
pub mod utilization {
    pub use headroom_analysis::capacity::utilization::Utilization;
}

/// Describes the result of a what-if scenario in sentences and tables.
pub mod what_if {
    pub use headroom_text::report::what_if::what_if;
}

/// Shared phrases for counts, lists, names and amounts.
pub mod words {
    pub use headroom_text::report::words::{
        amount, exact_memory, hosts, memory, named, sets, units_down, vms_of,
    };

    #[doc(hidden)]
    pub use crate::compat::report::words::*;
    #[doc(hidden)]
    pub use headroom_text::report::words::{unit_name, unit_of_kind};
}

/// The structure of a report section: a headline and blocks of notes, tables, charts and collapsed
/// details.
pub mod blocks {
    pub use headroom_text::report::blocks::{Block, Cell, Details, Row, Table, TextSection};

    #[doc(hidden)]
    pub use crate::compat::report::blocks::*;
    #[doc(hidden)]
    pub use headroom_text::report::blocks::TextSection as AdviceText;
}

/// Identifies an input of the plan, so that a result can link to it.
pub mod input {
    pub use headroom_text::report::input::InputPlace;
}
