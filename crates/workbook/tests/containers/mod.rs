//! Archives and OpenDocument workbooks. The inputs are model-written.

use headroom_document::document;
use headroom_import::{Opened, leaves_rows_out};
use headroom_model::base::code;

use crate::support::{
    Part, import_files, open_cell, open_document, open_document_parts, open_table, part, workbook,
    zip_parts,
};

const HOSTS: &str = "Host,RAM (GB),Cores\nn1,384,32\nn2,384,32\n";
const VMS: &str = "VM,RAM (GB),vCPU\nweb,8,2\n";

fn import_archive(files: &[Part], form: &str) -> Opened {
    import_files(&[("all.zip".to_owned(), zip_parts(files))], form).unwrap()
}

fn error_code(bytes: Vec<u8>) -> u16 {
    import_files(&[("list".to_owned(), bytes)], "").unwrap_err().code.0
}

#[test]
fn an_archive_gives_the_result_and_the_warnings_of_its_files() {
    let sheet: &[&[&str]] = &[&["VM", "RAM (GB)", "vCPU"], &["erp", "96", "8"]];
    for more in [
        ("erp.xlsx".to_owned(), workbook(&[("VMs", sheet)])),
        part("erp.json", r#"[{"VM": "erp", "RAM (GB)": 96, "vCPU": 8}]"#),
        part("erp", "VM\tRAM (GB)\tvCPU\nerp\t96\t8\n"),
        part("erp.csv", "Our VMs, as of May\nVM;RAM (GB);vCPU\nerp;96;8\n"),
        part("erp.csv", "VM,RAM (GB),vCPU\n\"erp\" new,96,8\n"),
        ("erp.csv".to_owned(), b"VM,RAM (GB),vCPU\nB\xfcroger\xe4te,96,8\n".to_vec()),
    ] {
        let files = [part("hosts.csv", HOSTS), part("vms.csv", VMS), more];
        let unpacked = import_files(&files, "").unwrap();
        assert_eq!(unpacked.plan.vm_count(), 2, "{}", files[2].0);
        assert_eq!(import_archive(&files, ""), unpacked);
        assert_eq!(import_archive(&[("inner.zip".to_owned(), zip_parts(&files))], ""), unpacked);
    }
}

#[test]
fn an_archive_with_only_a_plan_opens_it() {
    let plan = import_archive(&[part("hosts.csv", HOSTS), part("vms.csv", VMS)], "").plan;
    assert_eq!(import_archive(&[part("plan.json", &document::encode(&plan))], "").plan, plan);
}

#[test]
fn a_skipped_file_is_named_unless_it_cannot_list_machines() {
    let with = |name: &str, form: &str| {
        let other = (name.to_owned(), b"\xd0\xcf\x11\xe0\xa1\xb1".to_vec());
        import_archive(&[part("hosts.csv", HOSTS), part("vms.csv", VMS), other], form).problems
    };
    assert!(
        with("more.xls", "")
            .iter()
            .any(|problem| leaves_rows_out(problem) && problem.cause.contains("more.xls"))
    );
    assert!(!with("more.xls", "read-as-more.xls+(file)=ignore").iter().any(leaves_rows_out));
    for name in ["rack.JPG", "offer.pdf", "__MACOSX/._vms.csv", "Thumbs.db", "~$vms.xlsx"] {
        assert!(!with(name, "").iter().any(leaves_rows_out), "{name}");
    }
}

#[test]
fn archives_beyond_the_limits_are_refused() {
    let many = Vec::from_iter((0..201).map(|number| part(&format!("{number}.csv"), VMS)));
    assert_eq!(error_code(zip_parts(&many)), code::OVERSIZED_WORKBOOK);
    let large = ("vms.csv".to_owned(), vec![b' '; 65 << 20]);
    assert_eq!(error_code(zip_parts(&[large])), code::OVERSIZED_WORKBOOK);
    let nested =
        (0..3).fold(VMS.as_bytes().to_vec(), |inner, _| zip_parts(&[("inner".to_owned(), inner)]));
    assert_eq!(error_code(nested), code::OVERSIZED_WORKBOOK);
}

#[test]
fn repeats_cannot_make_an_open_document_exceed_the_limits() {
    let row = |repeats: u64, cells: &str| {
        format!(
            "<table:table-row table:number-rows-repeated=\"{repeats}\">{cells}</table:table-row>"
        )
    };
    let wide = open_cell("table:number-columns-repeated=\"16000\"", "x");
    let far_right = format!(
        "<table:table-cell table:number-columns-repeated=\"16000\"/>{}",
        open_cell("", "x")
    );
    for rows in [
        row(1_000_000, &wide),
        row(1, &far_right) + &row(1_000_000, "<table:table-cell/>") + &row(1, &open_cell("", "x")),
        row(1, &open_cell("", "<text:s text:c=\"2000000000\"/>")),
        row(1_000_000, &open_cell("", &"x".repeat(10_000))),
    ] {
        assert_eq!(error_code(open_document(&open_table("VMs", &rows))), code::OVERSIZED_WORKBOOK);
    }
}

#[test]
fn the_empty_cells_that_fill_a_sheet_do_not_count() {
    let padding = "<table:table-cell table:number-columns-repeated=\"16381\"/>";
    let row = |line: &str| {
        let cells = String::from_iter(line.split(',').map(|cell| open_cell("", cell)));
        format!("<table:table-row>{cells}{padding}</table:table-row>")
    };
    let rows = String::from_iter(HOSTS.lines().map(row))
        + &format!(
            "<table:table-row table:number-rows-repeated=\"1048573\">{padding}</table:table-row>"
        );
    let opened =
        import_files(&[("a.ods".to_owned(), open_document(&open_table("Hosts", &rows)))], "");
    assert_eq!(opened.unwrap().plan.host_count(), 2);
}

#[test]
fn a_truncated_open_document_is_refused() {
    let content = "<office:document-content><table:table table:name=\"VMs\"><table:table-row>";
    assert_eq!(error_code(zip_parts(&open_document_parts(content))), code::UNREADABLE_WORKBOOK);
}
