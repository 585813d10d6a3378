//! Tests of the reader with valid, corrupt and malicious workbooks.
//!
//! A workbook is a ZIP archive, whose files are called *parts*. The fixtures give a cell as text or
//! as a raw `<c>` element. `V_INFO`, `V_HOST` and `V_DISK` are RVTools sheets.
//!
//! E3501 means that the workbook is damaged or invalid, and E3502 that it exceeds a limit.

#![allow(clippy::unwrap_used)] // A test may fail loudly.

mod leftovers;
mod support;

use headroom_import::{Content, DecodedInput, File, Opened, Options, Progress, decode_files};
use headroom_output::import::open_each;
use headroom_workbook::{read, read_with_progress};
use support::{
    V_DISK, V_HOST, V_INFO, import_workbook, open_cell, open_document, open_table, part, row_texts,
    shared_strings, workbook, workbook_parts, worksheet, zip_parts,
};
use test_support::wording;

/// Asserts that reading fails with this code, and that the message contains `values`.
#[track_caller]
fn assert_rejected(bytes: &[u8], code: &str, values: &[&str]) {
    let problem = read(bytes).unwrap_err();
    assert_eq!(problem.code.to_string(), code, "{problem}");
    wording::check(&problem.cause, values);
}

#[test]
fn reads_only_used_sheets_and_columns() {
    let bytes = workbook(&[("vInfo", V_INFO), ("vDisk", V_DISK), ("hosts of mine", V_HOST)]);
    let sheets = read(&bytes).unwrap();
    // A skipped sheet keeps its header row, so that it can be reported.
    let names: Vec<(&str, bool)> =
        sheets.iter().map(|sheet| (sheet.name.as_str(), sheet.is_unread)).collect();
    assert_eq!(names, [("vInfo", false), ("vDisk", true), ("hosts of mine", false)]);
    assert_eq!(row_texts(&sheets[1]), ["VM|Disk|Capacity MiB"]);
    assert_eq!(
        row_texts(&sheets[0])[1..],
        ["web|poweredOn|False|False|2|4096||C|esx1", "db|poweredOff|False|False|4|8192||C|esx1"]
    );
    let plan = import_workbook(&bytes).plan;
    assert_eq!((plan.hosts.len(), plan.vms.len(), plan.name.as_str()), (1, 2, "C"));
}

#[test]
fn a_workbook_without_any_known_sheet_is_read_whole() {
    let rows: &[&[&str]] = &[&["Maschine", "Speicher"], &["a", "1"]];
    let sheets = read(&workbook(&[("eins", rows), ("leer", &[])])).unwrap();
    assert_eq!(sheets.len(), 1);
    assert_eq!(row_texts(&sheets[0]), ["Maschine|Speicher", "a|1"]);
}

#[test]
fn uses_cached_formula_values_and_rejects_out_of_range_cells() {
    let _wording = wording::snapshot!();
    let rows: &[&[&str]] = &[
        &["VM", "vCPUs", "Memory (GiB)"],
        &["a", "2", "<c r=\"C2\"><f>WEBSERVICE(1)</f><v>16</v></c>"],
        &["b", "1", "<c t=\"e\"><v>#REF!</v></c>"],
    ];
    let sheets = read(&workbook(&[("s", rows)])).unwrap();
    assert_eq!(row_texts(&sheets[0]), ["VM|vCPUs|Memory (GiB)", "a|2|16", "b|1|#REF!"]);
    // If all columns may be read, a cell beyond the column limit is an error. It is neither dropped
    // nor allocated.
    for headers in [&["VM", "Speicher"][..], &["VM", "vCPUs", "Memory (GiB)"]] {
        let rows: &[&[&str]] = &[headers, &["<c r=\"XFD1048576\"><v>1</v></c>"]];
        assert_rejected(&workbook(&[("s", rows)]), "E3502", &["4,096"]);
    }
}

/// Oversized content is rejected, never silently truncated or skipped.
#[test]
fn rejects_workbook_beyond_limits() {
    let _wording = wording::snapshot!();
    let header: &[&str] = &["VM", "vCPUs", "Memory (GiB)", "Possible owners"];
    let owners = |length: usize| ["a", "1", "1", &"n".repeat(length)].map(str::to_owned);
    let with_owners = |length: usize| {
        let row = owners(length);
        let row: Vec<&str> = row.iter().map(String::as_str).collect();
        workbook(&[("s", &[header, &row])])
    };
    // Excel allows 32,767 characters in a cell, and each takes at most 4 bytes in UTF-8.
    let sheets = read(&with_owners(32_767)).unwrap();
    let longest = sheets[0].rows().last().unwrap().cell(3);
    assert_eq!(longest.len(), 32_767);
    assert_rejected(&with_owners(4 * 32_767 + 1), "E3502", &["32,767"]);
    // The limit is 200 sheets, including empty ones.
    let empty: &[&[&str]] = &[];
    let names: Vec<String> = (0..200).map(|number| format!("s{number}")).collect();
    let mut sheets: Vec<(&str, &[&[&str]])> =
        names.iter().map(|name| (name.as_str(), empty)).collect();
    sheets[199] = ("vInfo", V_INFO);
    assert_eq!(read(&workbook(&sheets)).unwrap().len(), 1);
    sheets.push(("more", empty));
    assert_rejected(&workbook(&sheets), "E3502", &["200"]);
    // The cell length limit does not apply to ignored columns.
    let notes = format!("<c t=\"inlineStr\"><is><t>{}</t></is></c>", "n".repeat(200_000));
    let rows: &[&[&str]] = &[V_INFO[0], &["web", "on", "", "", "1", "1", &notes, "C", "h"]];
    assert_eq!(read(&workbook(&[("vInfo", rows)])).unwrap().len(), 1);
}

#[test]
fn long_names_are_shortened_by_the_importer() {
    let name = "n".repeat(5_000);
    let rows: &[&[&str]] =
        &[&["VM", "vCPUs", "Memory (GiB)"], &[&name, "1", "1"], &["b", "1", "1"]];
    let bytes = workbook(&[("s", rows)]);
    assert!(row_texts(&read(&bytes).unwrap()[0])[1].starts_with(&name));
    let opened = import_workbook(&bytes);
    assert_eq!(opened.plan.vms.len(), 2);
    assert_eq!(opened.plan.vms[0].name.len(), 200);
}

#[test]
fn rejects_zip_bombs() {
    let _wording = wording::snapshot!();
    let valid_parts = || workbook_parts(&[("vInfo", V_INFO)]);
    let with_part = |extra_part: support::Part| {
        let mut parts = valid_parts();
        parts.push(extra_part);
        zip_parts(&parts)
    };
    // 2,500,000 strings with 17 bytes of XML each unpack to about 40 MiB.
    let strings = "<si><t>a</t></si>".repeat(2_500_000);
    assert_rejected(&with_part(shared_strings("2500000", &strings)), "E3502", &["32 MiB"]);
    let long_string = format!("<si><t>{}</t></si>", "a".repeat(2 << 20));
    assert_rejected(&with_part(shared_strings("1", &long_string)), "E3502", &["1 MiB"]);
    assert_rejected(&with_part(shared_strings("999999999999", "<si><t>a</t></si>")), "E3502", &[]);
    // An excessive string count is found even if it is far from the start of the part.
    let padding = format!("<!-- {} -->", "x".repeat(100_000));
    let late_count =
        part("xl/sharedStrings.xml", &format!("{padding}<sst uniqueCount=\"4000000000\"></sst>"));
    assert_rejected(&with_part(late_count), "E3502", &[]);
    let rows = "<row><c><v>1</v></c></row>".repeat(250_100);
    let sheet = part("xl/worksheets/sheet1.xml", &worksheet(&rows));
    let mut parts = valid_parts();
    parts.retain(|(name, _)| name != "xl/worksheets/sheet1.xml");
    parts.push(sheet);
    assert_rejected(&zip_parts(&parts), "E3502", &["250,000"]);
}

#[test]
fn false_declared_sizes_do_not_bypass_limits() {
    let long_string = format!("<si><t>{}</t></si>", "a".repeat(2 << 20));
    let mut entries = workbook_parts(&[("vInfo", V_INFO)]);
    entries.push(shared_strings("1", &long_string));
    let mut bytes = zip_parts(&entries);
    let size = u32::try_from(entries.last().unwrap().1.len()).unwrap().to_le_bytes();
    // Overwrite the part's unpacked size wherever the ZIP headers declare it.
    let false_size = 10_u32.to_le_bytes();
    let offsets: Vec<usize> =
        (0..bytes.len() - 4).filter(|&offset| bytes[offset..offset + 4] == size).collect();
    assert!(!offsets.is_empty());
    for offset in offsets {
        bytes[offset..offset + 4].copy_from_slice(&false_size);
    }
    assert!(read(&bytes).is_err());
}

#[test]
fn rejects_files_that_are_not_workbooks() {
    let _wording = wording::snapshot!();
    assert_rejected(b"", "E3501", &[]);
    assert_rejected(b"PK\x03\x04", "E3501", &[]);
    assert_rejected(&zip_parts(&[part("readme.md", "hello")]), "E3501", &[]);
    assert_rejected(&vec![0; (32 << 20) + 1], "E3502", &["32 MiB"]);
}

#[test]
fn corrupt_archives_never_panic() {
    let bytes = workbook(&[("vInfo", V_INFO), ("vHost", V_HOST)]);
    for end in 0..bytes.len() {
        let _ = read(&bytes[..end]);
    }
    for offset in 0..bytes.len() {
        for flip in [1, 0x80] {
            let mut damaged = bytes.clone();
            damaged[offset] ^= flip;
            let _ = read(&damaged);
        }
    }
}

#[test]
fn malformed_sheet_xml_never_panics() {
    let fragments = [
        "<row r=\"0\">",
        "<row r=\"99999999999\">",
        "</row>",
        "<c r=\"A0\"/>",
        "<c t=\"s\"><v>7</v></c>",
        "<c r=\"ZZZZZZZ9\"><v>1</v></c>",
        "<v>",
        "&#0;",
        "<c t=\"d\"><v>x</v></c>",
        "<c s=\"99\"><v>1e999</v></c>",
        "<is><t>",
        "]]>",
        "<c t=\"b\"><v>2</v></c>",
        "<c r=\"B2\"><v>-</v></c>",
    ];
    // A linear congruential generator with a fixed seed makes the sheets reproducible.
    let mut rng_state = 1_u64;
    for _ in 0..2_000 {
        let mut text = String::new();
        for _ in 0..8 {
            rng_state = rng_state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            text += fragments[(rng_state >> 33) as usize % fragments.len()];
        }
        let mut entries = workbook_parts(&[("vInfo", V_INFO)]);
        entries.retain(|(name, _)| name != "xl/worksheets/sheet1.xml");
        entries.push(part("xl/worksheets/sheet1.xml", &worksheet(&text)));
        let _ = read(&zip_parts(&entries));
    }
}

/// As in real exports, VMs run on hosts that are missing from vHost, and one row is almost empty.
#[test]
fn an_export_with_gaps_is_read() {
    let v_info = [V_INFO, &[&["ghost"]]].concat();
    let v_cpu: &[&[&str]] =
        &[&["VM", "Sockets", "Cores p/s", "Reservation"], &["web", "1", "2", "0"]];
    let v_memory: &[&[&str]] =
        &[&["VM", "Size MiB", "Overhead", "Consumed"], &["web", "4096", "60", "2048"]];
    let other_host: &[&str] = &["esx9", "C", "2600", "2", "16", "32", "524288"];
    check_export(
        &workbook(&[
            ("vInfo", &v_info),
            ("vCPU", v_cpu),
            ("vMemory", v_memory),
            ("vHost", &[V_HOST[0], other_host]),
        ]),
        &["vInfo", "vCPU", "vMemory", "vHost"],
    );
    // The optional corpus, which is not in the repository, has a real export like this.
    if let Some(path) = test_support::corpus::require("rvtools/kubev2v-example1.xlsx") {
        check_export(
            &std::fs::read(path).unwrap(),
            &["vInfo", "vCPU", "vMemory", "vDisk", "vHost"],
        );
    }
}

/// Checks that the `expected` sheets are read, and import as one cluster with warnings.
fn check_export(bytes: &[u8], expected: &[&str]) {
    let sheets = read(bytes).unwrap();
    let read_sheets = sheets.iter().filter(|sheet| !sheet.is_unread);
    let names: Vec<&str> = read_sheets.map(|sheet| sheet.name.as_str()).collect();
    assert_eq!(names, expected);
    let file = File { name: "a.xlsx".to_owned(), content: Content::Sheets(sheets) };
    let Ok(DecodedInput::Sources(sources)) = decode_files(vec![file]) else {
        unreachable!("sheets are tables")
    };
    let imported = open_each(&sources, &Options::default()).unwrap();
    // VMs on unlisted hosts must not create additional clusters.
    let [entry] = imported.clusters.as_slice() else { unreachable!("one cluster") };
    assert!(entry.cluster.hosts > 0 && entry.cluster.vms > 0);
    assert!(!entry.opened.as_ref().unwrap().problems.is_empty());
}

/// Formatting an entire sheet can make the file contain all 1,048,576 possible rows.
#[test]
fn empty_rows_do_not_count_toward_limits() {
    let mut parts = workbook_parts(&[("vInfo", V_INFO)]);
    let sheet = parts.iter_mut().find(|(name, _)| name.contains("sheet1")).unwrap();
    // Rows 1 to 3 are the header and the two VMs.
    let rows: String = (4..=1_048_576)
        .map(|row| match row % 2 {
            0 => format!("<row r=\"{row}\"/>"),
            _ => format!("<row r=\"{row}\"><c r=\"A{row}\" s=\"0\"/></row>"),
        })
        .collect();
    let text = String::from_utf8(sheet.1.clone()).unwrap();
    sheet.1 = text.replace("</sheetData>", &format!("{rows}</sheetData>")).into_bytes();
    let sheets = read(&zip_parts(&parts)).unwrap();
    assert_eq!(row_texts(&sheets[0]).len(), 3);
}

/// In some locales, spreadsheets convert `1.5` to a date. Failed formulas leave errors such as
/// `#N/A`.
#[test]
fn reports_date_and_error_cells() {
    let error = "<c t=\"e\"><v>#N/A</v></c>";
    let iso = "<c t=\"d\"><v>2024-05-01T00:00:00</v></c>";
    let rows: &[&[&str]] = &[
        &["VM", "Powerstate", "Template", "CPUs", "Memory"],
        &["a", "poweredOn", "False", "2", error],
        &["b", "poweredOn", "False", "2", iso],
        &["c", "poweredOn", "False", "2", "1024"],
    ];
    let opened = import_workbook(&workbook(&[("vInfo", rows)]));
    let names: Vec<&str> = opened.plan.vms.iter().map(|vm| vm.name.as_str()).collect();
    assert_eq!(names, ["c"]);
    let causes: String = opened.problems.iter().map(|problem| problem.cause.clone()).collect();
    assert!(causes.contains("vInfo, row 2 (a): ") && causes.contains("#N/A"), "{causes}");
    assert!(causes.contains("vInfo, row 3 (b): ") && causes.contains("2024-05-01"), "{causes}");
}

#[test]
fn rejects_truncated_archive() {
    let bytes = workbook(&[("vInfo", V_INFO), ("vHost", V_HOST)]);
    for end in (0..bytes.len()).step_by(7) {
        assert!(read(&bytes[..end]).is_err(), "{end} of {}", bytes.len());
    }
}

#[test]
fn reports_monotonic_progress() {
    let rows: Vec<Vec<String>> = (0..20_000)
        .map(|row| {
            vec![
                format!("server-{row}"),
                "poweredOn".to_owned(),
                "False".to_owned(),
                "2".to_owned(),
                (row % 977).to_string(),
            ]
        })
        .collect();
    let header = ["VM", "Powerstate", "Template", "CPUs", "Memory"].map(str::to_owned).to_vec();
    let table: Vec<Vec<&str>> = std::iter::once(&header)
        .chain(&rows)
        .map(|row| row.iter().map(String::as_str).collect())
        .collect();
    let table: Vec<&[&str]> = table.iter().map(Vec::as_slice).collect();
    let mut fractions = Vec::new();
    let result = read_with_progress(
        &workbook(&[("vInfo", &table)]),
        &mut Progress::new(&mut |fraction| fractions.push(fraction)),
    );
    assert_eq!(result.unwrap()[0].row_count(), 20_001);
    assert!(fractions.len() > 5 && fractions.len() <= 100, "{fractions:?}");
    assert!(
        fractions.is_sorted() && fractions.iter().all(|fraction| *fraction <= 1.0),
        "{fractions:?}"
    );
}

/// The sheets have about 2 MB of text, which is enough for the reader to use a second thread.
#[test]
fn the_sheets_of_a_large_workbook_keep_their_order() {
    let name = "x".repeat(1_000);
    let row: &[&str] = &[&name, "2", "4"];
    let mut rows = vec![row; 900];
    rows[0] = &["VM", "vCPUs", "Memory (GiB)"];
    let expected = [("a", 900), ("b", 5), ("c", 400), ("d", 700), ("e", 2)];
    let sheets = read(&workbook(&expected.map(|(name, count)| (name, &rows[..count])))).unwrap();
    let actual: Vec<_> = sheets.iter().map(|sheet| (&*sheet.name, sheet.row_count())).collect();
    assert_eq!(actual, expected);
}

#[test]
fn a_missing_or_damaged_sheet_is_an_error_but_a_chart_is_skipped() {
    const PATH: &str = "xl/worksheets/sheet2.xml";
    let read_with = |content: Option<&str>| {
        let mut parts = workbook_parts(&[("vInfo", V_INFO), ("more", V_INFO)]);
        parts.retain(|(name, _)| name != PATH);
        parts.extend(content.map(|text| part(PATH, text)));
        read(&zip_parts(&parts))
    };
    for content in [None, Some(""), Some("<worksheet><sheetDa")] {
        assert_eq!(read_with(content).unwrap_err().code.to_string(), "E3501");
    }
    assert_eq!(read_with(Some("<chartsheet/>")).unwrap().len(), 1);
}

#[test]
fn size_limits_apply_to_parts_with_any_extension() {
    let read_with = |path: &str, bytes: usize| {
        let mut parts = workbook_parts(&[("vInfo", V_INFO)]);
        parts.push((path.to_owned(), vec![b' '; bytes]));
        read(&zip_parts(&parts))
    };
    assert!(read_with("xl/media/image1.bmp", 2 << 20).is_ok());
    let problem = read_with("xl/worksheets/sheet2.dat", 33 << 20).unwrap_err();
    assert_eq!(problem.code.to_string(), "E3502");
}

#[test]
fn a_formula_without_a_value_is_reported_only_where_it_is_read() {
    let (unsaved, empty) = ("<c><f>A1</f><v/></c>", "<c t=\"str\"><f>A1</f><v></v></c>");
    let is_reported =
        |opened: Opened| opened.problems.iter().any(|it| it.action.contains("save it"));
    for (row, expected) in [
        ([unsaved; 4], true),
        (["b", "2", unsaved, "7"], true),
        (["b", "2", "8", unsaved], false),
        (["Total", unsaved, unsaved, unsaved], false),
        ([empty; 4], false),
    ] {
        let rows: &[&[&str]] =
            &[&["VM", "vCPUs", "Memory (GiB)", "Budget"], &["a", "2", "4", "7"], &row];
        assert_eq!(is_reported(import_workbook(&workbook(&[("s", rows)]))), expected, "{row:?}");
    }
    let row = |cells: [String; 3]| format!("<table:table-row>{}</table:table-row>", cells.concat());
    let text = |cells: [&str; 3]| row(cells.map(|cell| open_cell("", cell)));
    let formulas = row([0; 3].map(|_| "<table:table-cell table:formula=\"of:=1\"/>".to_owned()));
    let rows = [text(["VM", "vCPUs", "Memory (GiB)"]), text(["a", "2", "4"]), formulas].concat();
    assert!(is_reported(import_workbook(&open_document(&open_table("s", &rows)))));
}
