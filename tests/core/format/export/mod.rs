//! Checks the content of exports, and that names in a plan stay plain text.

mod commands;
#[cfg(unix)]
mod drains;
#[cfg(unix)]
mod dry_runs;
#[cfg(unix)]
mod lab;
#[cfg(unix)]
mod pacemaker;
#[cfg(unix)]
mod powershell;
#[cfg(unix)]
mod preferences;
#[cfg(unix)]
mod refusals;
#[cfg(unix)]
mod shell;

test_support::skip_without_unix!(
    drains,
    dry_runs,
    pacemaker,
    powershell,
    preferences,
    refusals,
    shell
);

use headroom_analysis::analysis::Analysis;
use headroom_document::document;
use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_output::export::{Exported, KINDS, csv_row, explain_missing, exported, restarts_csv};
use headroom_text::report::restarts::RestartRow;
use proptest::prelude::*;

use test_support::small_cluster::three_hosts;
use test_support::wording;
use test_support::{arbitrary, strategies};

/// Three hosts of 9 GiB. `h1` is overloaded by the VMs `a` to `d` (4, 3, 2 and 4 GiB), `h2` is
/// empty, and `h3` runs `e` (5 GiB).
fn plan(platform: PlatformId) -> Plan {
    three_hosts("Three | hosts", platform, "h1")
}

/// [`plan`] with eight times the host memory, so that more VMs fit.
fn plan_with_free_capacity() -> Plan {
    let mut plan = plan(PlatformId::HyperV2022);
    for host in &mut plan.hosts {
        host.memory = host.memory.times(8);
    }
    plan
}

fn export(plan: &Plan, kind: &str) -> Exported {
    exported(plan, kind, Effort::QUICK).unwrap()
}

/// Parses CSV into rows of cells, strictly following RFC 4180.
fn read_csv(text: &str) -> Vec<Vec<String>> {
    let mut rows = vec![vec![String::new()]];
    let mut quoted = false;
    let mut chars = text.strip_prefix('\u{feff}').unwrap_or(text).chars().peekable();
    while let Some(character) = chars.next() {
        let row = rows.last_mut().unwrap();
        match character {
            '"' if quoted && chars.peek() == Some(&'"') => {
                chars.next();
                row.last_mut().unwrap().push('"');
            }
            '"' => quoted = !quoted,
            ',' if !quoted => row.push(String::new()),
            '\r' if !quoted => {
                assert_eq!(chars.next(), Some('\n'));
                rows.push(vec![String::new()]);
            }
            _ => row.last_mut().unwrap().push(character),
        }
    }
    // The final line break started an empty row.
    rows.pop();
    rows
}

proptest! {
    #[test]
    fn csv_cells_round_trip_and_are_never_formulas(cells in prop::collection::vec(arbitrary::names(), 1..5)) {
        let row = csv_row(cells.iter().map(String::as_str));
        let rows = read_csv(&row);
        prop_assert_eq!(rows.len(), 1);
        for (cell, parsed) in cells.iter().zip(&rows[0]) {
            prop_assert!(!parsed.starts_with(['=', '+', '-', '@', '\t', '\r']), "{}", parsed);
            // A cell is unchanged, except for line separators and an apostrophe that disables a formula.
            let cell = &cell.replace(['\u{2028}', '\u{2029}'], "\u{fffd}");
            prop_assert_eq!(parsed.strip_prefix('\'').filter(|rest| rest == cell).unwrap_or(parsed), cell);
        }
        prop_assert_eq!(rows[0].len(), cells.len());
    }

    #[test]
    fn any_plan_exports_with_safe_file_names(
        plan in prop_oneof![test_support::extreme_plans::extreme_plans(), strategies::clusters()],
    ) {
        // One chart of a rolling update is enough here.
        let kinds = KINDS.iter().map(|(kind, _)| *kind);
        for kind in kinds.filter(|kind| *kind != "drain") {
            let file = exported(&plan, kind, Effort::INTERACTIVE);
            if ["plan", "report"].contains(&kind) {
                prop_assert!(file.is_some());
            }
            if let Some(file) = file {
                let is_safe_name = file.name.chars().all(|c| c.is_alphanumeric() || "-.".contains(c));
                prop_assert!(is_safe_name, "{}", file.name);
            }
        }
    }
}

#[test]
fn cells_are_escaped() {
    let check = |cell: &str, expected: &str| assert_eq!(csv_row([cell]), format!("{expected}\r\n"));
    check("web 1", "web 1");
    check("a\u{2028}b\u{2029}", "a\u{fffd}b\u{fffd}");
    check("=1+1", "'=1+1");
    check("@x", "'@x");
    check("-x", "'-x");
    check("+x", "'+x");
    check("\tx", "\"'\tx\"");
    check("\rx", "\"'\rx\"");
    check("a,\"b\"", "\"a,\"\"b\"\"\"");
    check("a\nb", "\"a\nb\"");
}

#[test]
fn plan_export_round_trips() {
    let plan = plan(PlatformId::Proxmox);
    let file = export(&plan, "plan");
    assert_eq!(file.name, "three-hosts.headroom.json");
    assert_eq!(document::decode(&file.text), Ok(plan));
    assert_eq!(exported(&Plan::empty("", PlatformId::Proxmox), "moves", Effort::QUICK), None);
    assert_eq!(exported(&Plan::empty("", PlatformId::Proxmox), "other", Effort::QUICK), None);
}

#[test]
fn the_placement_names_each_vm_with_its_hosts() {
    let file = export(&plan(PlatformId::HyperV2022), "placement");
    assert_eq!(file.name, "three-hosts-placement.csv");
    assert!(
        file.text.starts_with(
            "\u{feff}VM,Host now,Host planned,Restarts on,Status now,Status planned,Move\r\n"
        ),
        "{}",
        file.text
    );
    let rows = read_csv(&file.text);
    assert_eq!(rows.len(), 6);
    // The five VMs follow the header. Each restarts on a host other than its planned one.
    assert_eq!(rows[1][..2], ["a", "h1"]);
    assert!(rows[1..].iter().all(|row| row[2] != row[3] && !row[3].is_empty()), "{rows:?}");
}

#[test]
fn lists_restarts_for_each_host_failure() {
    let mut plan = plan(PlatformId::HyperV2022);
    // With this move no host is overloaded, and the VMs of h1 fit elsewhere in exactly one way.
    plan.vms[3].current_hosts = vec!["h2".to_owned()];
    plan.vms[4].highly_available = false;
    let rows = read_csv(&export(&plan, "restarts").text);
    assert_eq!(rows[1], ["h1", "a", "h1", "", "may stay down"]);
    // Preferred owners make the scheduler choose that placement.
    for (vm, host) in plan.vms.iter_mut().zip(["h3", "h2", "h2"]) {
        vm.preferred_owners = vec!["h1".to_owned(), host.to_owned()];
    }
    let rows = read_csv(&export(&plan, "restarts").text);
    assert_eq!(rows[0], ["Lost", "VM", "Ran on", "Runs on", "What happens"]);
    assert_eq!(rows[1], ["h1", "a", "h1", "h3", "restarts"]);
    assert_eq!(rows[2], ["h1", "b", "h1", "h2", "restarts"]);
    assert_eq!(rows[3], ["h1", "c", "h1", "h2", "restarts"]);
    assert_eq!(rows[4], ["h2", "d", "h2", "h3", "restarts"]);
    assert_eq!(rows[5], ["h3", "e", "h3", "", "is not restarted"]);
    assert_eq!(rows.len(), 6);
}

#[test]
fn restart_table_includes_unplaced_vms() {
    let mut plan = plan(PlatformId::HyperV2022);
    // Fill h3 completely.
    plan.vms[4] = VmGroup::new("e", Memory::from_gib(9), 1);
    plan.vms[4].current_hosts = vec!["h3".to_owned()];
    let rows = read_csv(&export(&plan, "restarts").text);
    let unplaced = rows.iter().filter(|row| row[4] == "finds no room").count();
    assert!(unplaced > 0, "{rows:?}");
}

#[test]
fn restart_rows_are_escaped() {
    let restart = RestartRow {
        lost: "=h1".to_owned(),
        vm: "a,b".to_owned(),
        ran_on: "=h1".to_owned(),
        runs_on: String::new(),
        what: "finds no room",
    };
    let text = restarts_csv(&[restart]);
    assert!(text.ends_with("\r\n'=h1,\"a,b\",'=h1,,finds no room\r\n"), "{text}");
}

#[test]
fn the_schedule_has_a_row_for_each_move() {
    let mut plan = plan(PlatformId::HyperV2022);
    plan.vms[3].current_hosts = vec!["h2".to_owned()];
    plan.vms[0].name = "=a".to_owned();
    let file = export(&plan, "schedule");
    assert_eq!(file.name, "three-hosts-schedule.csv");
    let rows = read_csv(&file.text);
    assert_eq!(rows[0][..4], ["Wave", "VM", "From", "To"]);
    // Every VM leaves its host once, and comes back.
    assert_eq!(rows.iter().filter(|row| row[1] == "'=a").count(), 2, "{rows:?}");
    assert!(rows.iter().all(|row| row.len() == rows[0].len()));
}

#[test]
fn markdown_report_matches_golden_file() {
    let text = export(&plan(PlatformId::HyperV2022), "report").text;
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/exports/report.md");
    #[cfg(not(target_family = "wasm"))]
    if std::env::var("HEADROOM_BLESS").is_ok_and(|value| value == "1") {
        std::fs::write(path, &text).unwrap();
        return;
    }
    let expected = include_str!("../../../exports/report.md");
    assert!(text == expected, "{path} differs; HEADROOM_BLESS=1 regenerates it:\n{text}");
}

#[test]
fn report_of_invalid_plan_lists_its_errors() {
    let text = export(&Plan::empty("", PlatformId::Proxmox), "report").text;
    // E1001 is `NO_HOST`.
    assert!(text.contains("| E1001 | error |"), "{text}");
    assert!(!text.contains("## Verdict"), "{text}");
}

/// Markup in names is escaped, and every table row has as many cells as its header.
#[test]
fn names_cannot_inject_markdown_or_html() {
    let mut plan = plan(PlatformId::HyperV2022);
    plan.name = "<img src=x onerror=alert(1)>\n# a | b".to_owned();
    plan.hosts[0].name = "h|1`<b>".to_owned();
    for vm in &mut plan.vms {
        vm.current_hosts.clear();
    }
    plan.vms[0].name = "[a](javascript:alert(1))|x\n|y".to_owned();
    let text = export(&plan, "report").text;
    let without_escapes = text.replace("\\\\", "").replace("\\<", "").replace("\\[", "");
    assert!(!without_escapes.contains('<') && !without_escapes.contains('['), "{text}");
    let count_separators =
        |line: &str| line.replace("\\\\", "").replace("\\|", "").matches('|').count();
    let mut header_separators = 0;
    for line in text.lines() {
        match line.starts_with('|') {
            true if header_separators == 0 => header_separators = count_separators(line),
            true => assert_eq!(count_separators(line), header_separators, "{line}"),
            false => header_separators = 0,
        }
    }
    assert!(
        text.starts_with("# Headroom: \\<img src=x onerror=alert(1)\\> \\# a \\| b, "),
        "{text}"
    );
}

/// The export kinds that produce an SVG chart, which is 960 pixels wide. `night` is the rolling
/// update.
const CHARTS: [&str; 10] =
    ["hosts", "levels", "pairs", "times", "migration", "night", "drain", "outage", "year", "rules"];

/// All numeric values of an attribute in an SVG document.
fn attribute_values<'a>(text: &'a str, attribute: &str) -> Vec<f64> {
    let prefix = format!(" {attribute}=\"");
    let values = text.split(&*prefix).skip(1);
    values.filter_map(|rest: &'a str| rest.split('"').next()?.parse().ok()).collect()
}

#[test]
fn every_chart_has_a_description_and_stays_in_bounds() {
    let _wording = wording::snapshot!();
    for kind in CHARTS {
        let text = export(&plan_with_free_capacity(), kind).text;
        let element_text = |tag: &str| {
            let after_tag = text.split(&*format!("<{tag}>")).nth(1);
            let content = after_tag.and_then(|rest| rest.split('<').next());
            content.unwrap_or_default().to_owned()
        };
        assert!(element_text("title").contains(" – Three | hosts, "), "{kind}: {text}");
        assert!(element_text("desc").len() > 20, "{kind}: {text}");
        assert!(text.contains("font-family=\"system-ui, sans-serif\""));
        let heights = attribute_values(&text, "height");
        // The first height is that of the `svg` element.
        let height = *heights.first().unwrap();
        for y in ["y", "y1", "y2", "cy"].iter().flat_map(|name| attribute_values(&text, name)) {
            assert!((0.0..=height).contains(&y), "{kind}: {y} of {height}");
        }
        for x in ["x", "x1", "x2", "cx"].iter().flat_map(|name| attribute_values(&text, name)) {
            assert!((0.0..=960.0).contains(&x), "{kind}: {x}");
        }
    }
    let update_chart = export(&plan(PlatformId::HyperV2022), "night").text;
    wording::record(&labels(&update_chart));
    let outage = export(&plan(PlatformId::HyperV2022), "outage").text;
    wording::record(&labels(&outage));
}

#[test]
fn charts_are_self_contained_svg_with_escaped_names() {
    let mut plan = plan_with_free_capacity();
    plan.vms[0].name = "</text><script>alert(1)</script>\u{1}".to_owned();
    plan.hosts[1].name = "<h2>&\u{0}".to_owned();
    for kind in CHARTS {
        let file = export(&plan, kind);
        let text = &file.text;
        assert!(file.name.ends_with(".svg") && text.starts_with("<svg xmlns="), "{text}");
        assert!(!text.contains("<script") && !text.contains("<h2>"), "{text}");
        assert!(
            !text.contains("href") && !text.contains("style") && !text.contains("class"),
            "{text}"
        );
        assert!(text.chars().all(|c| !c.is_control() || c == '\n'), "{text}");
        for tag in ["svg", "text", "rect", "g", "path", "line", "title"] {
            let (start_tag, end_tag) = (format!("<{tag} "), format!("</{tag}>"));
            let start_count =
                text.matches(&start_tag).count() + text.matches(&format!("<{tag}>")).count();
            assert_eq!(start_count, text.matches(&end_tag).count(), "{tag}");
        }
    }
    assert_eq!(exported(&hyper_v_2008_plan(), "migration", Effort::QUICK), None);
}

/// A plan for a platform without live migration, which therefore has no migration chart.
fn hyper_v_2008_plan() -> Plan {
    plan(PlatformId::HyperV2008)
}

#[test]
fn exported_chart_fits_its_legend_and_defines_its_patterns() {
    let plan = plan(PlatformId::HyperV2022);
    for kind in ["night", "times", "rules"] {
        let text = export(&plan, kind).text;
        let elements = text.split("<text ").skip(1).map(|element| {
            let (attributes, rest) = element.split_once('>').unwrap();
            let x = attribute_values(&format!(" {attributes}"), "x")[0];
            let label = rest.split('<').next().unwrap();
            (x, label, attributes.contains("\"start\""))
        });
        for (x, label, _) in elements.filter(|(.., is_left_aligned)| *is_left_aligned) {
            // A character of a 12-pixel font is about 6 pixels wide.
            let end = x + 6.0 * label.chars().count() as f64;
            assert!(end <= 960.0, "{kind}: “{label}” ends at {end}");
        }
        // Every referenced fill pattern is defined.
        let references: Vec<&str> = text.split("url(#").skip(1).collect();
        assert!(!references.is_empty(), "{kind}");
        for name in references.iter().filter_map(|rest| rest.split(')').next()) {
            assert!(text.contains(&format!("<pattern id=\"{name}\"")), "{kind}: {name}");
        }
    }
}

/// A host of 10 GiB fits only one VM of 6 GiB. The proof assigns weights ("points") to the VM
/// sizes, so the report must include the table of those weights.
#[test]
fn report_includes_the_points_table_of_its_proof() {
    let _wording = wording::snapshot!();
    let mut plan = Plan::empty("Halves", PlatformId::KvmPacemaker);
    plan.hosts.push(HostGroup {
        count: 3,
        reserve: Some(Memory::ZERO),
        ..HostGroup::new("h", Memory::from_gib(10), 16)
    });
    plan.vms.push(VmGroup { count: 3, ..VmGroup::new("vm", Memory::from_gib(6), 1) });
    let text = export(&plan, "report").text;
    wording::record(&text);
    // Three VMs of 1 point each total 3 points, but the two surviving hosts fit only 2.
    assert!(text.contains("| 6 GiB | 1 vCPU | 3 | 1 | 3 |"), "{text}");
}

#[test]
fn explains_unavailable_exports() {
    let _wording = wording::snapshot!();
    let explain = |plan: &Plan, kind| explain_missing(&Analysis::new(plan, Effort::QUICK), kind);
    wording::record(&explain(&Plan::empty("", PlatformId::Proxmox), "placement"));
    let sentence = explain(&plan(PlatformId::Proxmox), "growth");
    wording::record(&sentence);
}

/// The text content of an SVG file, one element per line.
fn labels(svg: &str) -> String {
    let texts = svg.split('<').filter_map(|tag| Some(tag.split_once('>')?.1.trim()));
    texts.filter(|text| !text.is_empty()).collect::<Vec<_>>().join("\n")
}
