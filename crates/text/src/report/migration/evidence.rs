//! Describes the evidence behind an estimate, and how to narrow its range.

use headroom_migration::basis::Basis;
use headroom_migration::narrowing::Narrowing;
use headroom_migration::ranges::UncertainInput;
use headroom_model::model::platform::MoveTool;

use super::measure;
use super::rounded::with_range;

/// The evidence behind live migration times, in a sentence.
pub fn basis(basis: Basis) -> String {
    let evidence = match basis {
        Basis::OwnValues => {
            "your own throughput or setup time, entered or learned from logs, and on defaults for the rest"
        }
        Basis::Measurements => "published measurements of this platform",
        Basis::FewMeasurements => {
            "this platform's documentation and a few published measurements, mostly of older versions"
        }
        Basis::RelatedPlatform => {
            "measurements of QEMU, on which this platform is built, and on none of the platform itself"
        }
        _ => "this platform's documentation, and were not compared with measurements",
    };
    format!("Live migration times rest on {evidence}.")
}

/// The name of an input that can be measured.
pub fn name(input: UncertainInput) -> &'static str {
    match input {
        UncertainInput::Share => "network throughput",
        UncertainInput::Orchestration => "setup time",
        other => other.phrase(),
    }
}

/// How to measure an input, with the platform's command if one is known.
pub fn how_to_measure(tool: MoveTool, input: UncertainInput) -> String {
    let method = match (input, tool) {
        (UncertainInput::Share, _) => "Read the network throughput of a migration that runs alone",
        (UncertainInput::Storage, _) => "Time the copy of a large virtual disk on the host",
        (UncertainInput::Orchestration, _) => "Time the migration of a very small VM",
        (UncertainInput::DirtyRate, _) => {
            "Measure the memory that changes per second under peak load"
        }
        (UncertainInput::WorkingSet, _) => {
            "Measure the memory that is dirty after the first pass of a migration"
        }
        // These platforms also send memory that the guest reports as free.
        (_, MoveTool::Xe | MoveTool::FirstPowerShell | MoveTool::PowerShell) => {
            return "Count the bytes that the source host sends during one uncompressed migration."
                .to_owned();
        }
        _ => "Read the memory that the VM occupies on its host, including the guest's caches",
    };
    match measure::command(tool, input) {
        Some(command) => format!("{method}, with: {command}"),
        None if matches!(input, UncertainInput::DirtyRate | UncertainInput::WorkingSet) => {
            format!(
                "{method}. The traffic that a migration sends beyond the VM's memory in use approximates it."
            )
        }
        None => format!("{method}."),
    }
}

/// The effect of a measurement, and how to take it.
pub fn effect_and_method(tool: MoveTool, narrowing: &Narrowing) -> String {
    let method = how_to_measure(tool, narrowing.input);
    match narrowing.total.filter(|total| total.high.is_some()) {
        Some(total) => {
            format!(
                "If it equals the assumed value, the total time is {}. {method}",
                with_range(&total)
            )
        }
        None => format!("It affects whether the migration converges. {method}"),
    }
}
