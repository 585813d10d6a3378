//! No output for programs promises more than the headline.

use std::collections::BTreeMap;

use headroom_document::document;
use headroom_model::model::{CheckKind, ImportNote, NoteResult, Plan};
use headroom_model::units::Megahertz;
use test_support::clusters::varied_plan;

use crate::support::{json, run, run_assess};

/// A small plan with a target of one failure. Some have a doubt or a fault that capacity does not show.
fn plan(seed: u64) -> Plan {
    let mut plan = varied_plan(seed);
    plan.name = "Cluster".to_owned();
    plan.policy.tolerate = Some(1);
    match seed % 12 {
        0 => plan.policy.ha_enabled = Some(false),
        1 => plan.set_cpu_peak(Megahertz::new(10_000_000)).unwrap(),
        2 => {
            let note = ImportNote::new(CheckKind::Rules, NoteResult::NotExported, "Unknown.");
            plan.import_notes.push(note);
        }
        3 => plan.policy.target = Some(headroom_model::units::Percent::from_hundredths(100)),
        4 if seed % 24 == 4 => plan.vms.clear(),
        _ => {}
    }
    plan
}

/// The key of the status that the text prints before its headline.
fn printed_status(text: &str) -> &'static str {
    let label = text.lines().nth(2).unwrap().split_once(':').unwrap().0;
    match label {
        "Safe" => "safe",
        "Tight" => "tight",
        "Unconfirmed" => "unconfirmed",
        "Not safe" => "not-safe",
        _ => "not-applicable",
    }
}

/// The cells of the only cluster by header, apart from the reason, which may contain commas.
fn csv_cells(csv: &str) -> BTreeMap<&str, &str> {
    let mut lines = csv.trim_start_matches('\u{feff}').lines().map(|line| {
        let mut is_quoted = false;
        line.split(move |sign| {
            is_quoted ^= sign == '"';
            sign == ',' && !is_quoted
        })
    });
    lines.next().unwrap().zip(lines.next().unwrap()).collect()
}

/// Checks all outputs of a plan, and returns its status.
fn check(seed: u64) -> &'static str {
    let input = document::encode(&plan(seed));
    let assess = |format| run_assess(&["-", "--require", "1", "--format", format], &input);
    let text = assess("text");
    let status = printed_status(&text.stdout);
    let passes = ["safe", "tight"].contains(&status);
    let context = format!("seed {seed}: {}", text.stdout);

    let [junit, metrics, overview] = ["junit", "prometheus", "overview"].map(assess);
    let report = run_assess(&["-", "--require", "1", "--format=json"], &input);
    for output in [&text, &junit, &metrics, &overview, &report] {
        assert_eq!(output.status, i32::from(!passes), "{context}");
    }
    assert_eq!(junit.stdout.contains("<failure"), !passes, "{context}");

    let metric = |name: &str| -> Option<i64> {
        let line = metrics.stdout.lines().find(|line| line.starts_with(name))?;
        line.rsplit(' ').next()?.parse().ok()
    };
    let current = format!("headroom_status{{cluster=\"Cluster\",status=\"{status}\"}}");
    assert_eq!(metric(&current), Some(1), "{context}");

    let csv = run("fleet", &["-", "--format", "csv"], &input).stdout;
    let cells = csv_cells(&csv);
    let (overview, report) = (json(&overview), json(&report));
    let (summary, capacity) =
        (&report["answers"]["summary"], &report["answers"]["failoverCapacity"]);
    assert_eq!(cells["Status"], status, "{context}");
    assert_eq!([&summary["status"], &overview["now"]["status"]], [status; 2], "{context}");

    let counts = [
        metric("headroom_failures_survived{"),
        metric("headroom_highest_requirement_met{"),
        cells["Failures survived"].parse().ok(),
        cells["Highest requirement met"].parse().ok(),
        summary["failuresTolerated"].as_i64(),
        summary["highestRequirementMet"].as_i64(),
        overview["now"]["failuresTolerated"].as_i64(),
    ];
    if passes {
        assert!(
            counts[0] >= Some(1) && counts[..6].iter().all(|count| *count == counts[0]),
            "{context}{counts:?}"
        );
        assert!((Some(1)..=counts[0]).contains(&counts[6]), "{context}{counts:?}");
    } else {
        assert!(counts.iter().all(|count| *count < Some(1)), "{context}{counts:?}");
    }
    let tolerated = capacity["tolerated"].as_i64();
    assert_eq!(tolerated >= Some(1), passes, "{context}");
    assert!(tolerated <= counts[4].max(Some(0)), "{context}");

    let more_vms: u64 = cells["More VMs"].parse().unwrap();
    assert_eq!(more_vms, summary["headroom"]["vms"].as_u64().unwrap_or(0), "{context}");
    assert!(passes || more_vms == 0, "{context}");
    status
}

#[test]
fn exit_code_junit_metrics_csv_and_json_agree_with_the_headline() {
    let statuses: Vec<&str> = std::thread::scope(|scope| {
        let shares =
            [0..150, 150..300].map(|seeds| scope.spawn(|| Vec::from_iter(seeds.map(check))));
        shares.into_iter().flat_map(|share| share.join().unwrap()).collect()
    });
    for status in ["safe", "tight", "unconfirmed", "not-safe", "not-applicable"] {
        let count = statuses.iter().filter(|found| **found == status).count();
        assert!(count >= 10, "only {count} plans are {status}");
    }
}

#[test]
fn a_window_fits_only_if_the_drains_leave_enough_cpu() {
    for (peak, fits) in [("20GHz", true), ("90GHz", false)] {
        let options = format!(
            "--hosts 3,256GiB,16 --vms 12,8GiB,4 --set hosts[].clockMhz=2GHz --cpu-peak {peak} --window 8h"
        );
        let options = Vec::from_iter(options.split(' '));
        assert_eq!(run_assess(&options, "").stdout.contains("Do not patch"), !fits);
        let report = json(&run_assess(&[&options[..], &["--format=json"]].concat(), ""));
        let window = &report["answers"]["patchNight"]["window"];
        let fields = ["fits", "fitsRange", "timeFits", "timeFitsRange"].map(|field| &window[field]);
        assert_eq!(fields.map(|field| field.as_bool().unwrap()), [fits, fits, true, true]);
    }
}
