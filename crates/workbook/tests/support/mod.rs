//! Builds valid and malformed workbooks for the tests.

#![allow(clippy::unwrap_used)] // A test may fail loudly.
#![allow(dead_code)] // Each test file uses its own part.

use std::io::{Cursor, Write};

use headroom_import::{
    Content, DecodedInput, File, Opened, Options, Progress, Sheet, decode_files, open_decoded,
};
use headroom_model::base::problem::Problem;
use headroom_output::import::open;
use headroom_workbook::{content, read};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

/// An archive entry of a workbook, as `(path, content)`.
pub type Part = (String, Vec<u8>);

/// Builds the parts of a workbook from `(sheet name, rows)` pairs.
pub fn workbook_parts(sheets: &[(&str, &[&[&str]])]) -> Vec<Part> {
    let mut parts = vec![part(
        "[Content_Types].xml",
        "<Types xmlns=\"http://schemas.openxmlformats.org/package/2006/content-types\"/>",
    )];
    parts.push(part(
        "_rels/.rels",
        "<Relationships \
         xmlns=\"http://schemas.openxmlformats.org/package/2006/relationships\"><Relationship \
         Id=\"rId1\" \
         Type=\"http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument\" \
         Target=\"xl/workbook.xml\"/></Relationships>",
    ));
    let (mut sheet_elements, mut relations) = (String::new(), String::new());
    for (number, (name, rows)) in (1..).zip(sheets) {
        sheet_elements +=
            &format!("<sheet name=\"{name}\" sheetId=\"{number}\" r:id=\"rId{number}\"/>");
        relations += &format!(
            "<Relationship Id=\"rId{number}\" Type=\"http://schemas.openxmlformats.org/officeDocument/2006/relationships/worksheet\" Target=\"worksheets/sheet{number}.xml\"/>"
        );
        let rows: Vec<String> = (1..).zip(*rows).map(|(line, cells)| row(line, cells)).collect();
        let sheet = worksheet(&rows.concat());
        parts.push(part(&format!("xl/worksheets/sheet{number}.xml"), &sheet));
    }
    let workbook = format!(
        "<workbook xmlns=\"http://schemas.openxmlformats.org/spreadsheetml/2006/main\" xmlns:r=\"http://schemas.openxmlformats.org/officeDocument/2006/relationships\"><sheets>{sheet_elements}</sheets></workbook>"
    );
    parts.push(part("xl/workbook.xml", &workbook));
    let relations = format!(
        "<Relationships xmlns=\"http://schemas.openxmlformats.org/package/2006/relationships\">{relations}</Relationships>"
    );
    parts.push(part("xl/_rels/workbook.xml.rels", &relations));
    parts
}

/// Wraps `<row>` elements in a worksheet document.
pub fn worksheet(rows: &str) -> String {
    format!(
        "<worksheet xmlns=\"http://schemas.openxmlformats.org/spreadsheetml/2006/main\"><sheetData>{rows}</sheetData></worksheet>"
    )
}

/// The shared strings part, with these `<si>` items and a declared count that need not match.
pub fn shared_strings(unique_count: &str, items: &str) -> Part {
    part(
        "xl/sharedStrings.xml",
        &format!(
            "<sst xmlns=\"http://schemas.openxmlformats.org/spreadsheetml/2006/main\" uniqueCount=\"{unique_count}\">{items}</sst>"
        ),
    )
}

/// Creates a part with text content.
pub fn part(name: &str, text: &str) -> Part {
    (name.to_owned(), text.as_bytes().to_vec())
}

/// A `<row>` element. Numbers become numeric cells, text that starts with `<` is raw XML, and other
/// text becomes an inline string.
fn row(line: usize, cells: &[&str]) -> String {
    let cells: String = cells
        .iter()
        .map(|cell| match cell.parse::<f64>() {
            Ok(_) => format!("<c><v>{cell}</v></c>"),
            Err(_) if cell.starts_with('<') => (*cell).to_owned(),
            Err(_) => format!("<c t=\"inlineStr\"><is><t>{cell}</t></is></c>"),
        })
        .collect();
    format!("<row r=\"{line}\">{cells}</row>")
}

/// Writes the parts to a zip archive.
pub fn zip_parts(parts: &[Part]) -> Vec<u8> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in parts {
        archive.start_file(name.as_str(), SimpleFileOptions::default()).unwrap();
        archive.write_all(content).unwrap();
    }
    archive.finish().unwrap().into_inner()
}

/// A workbook with these sheets.
pub fn workbook(sheets: &[(&str, &[&[&str]])]) -> Vec<u8> {
    zip_parts(&workbook_parts(sheets))
}

/// Sheets as RVTools writes them.
pub const V_INFO: &[&[&str]] = &[
    &[
        "VM",
        "Powerstate",
        "Template",
        "SRM Placeholder",
        "CPUs",
        "Memory",
        "Notes",
        "Cluster",
        "Host",
    ],
    &["web", "poweredOn", "False", "False", "2", "4096", "secret", "C", "esx1"],
    &[],
    &["db", "poweredOff", "False", "False", "4", "8192", "", "C", "esx1"],
    &["", "", ""],
];
pub const V_HOST: &[&[&str]] = &[
    &["Host", "Cluster", "Speed", "# CPU", "Cores per CPU", "# Cores", "# Memory"],
    &["esx1", "C", "2600", "2", "16", "32", "524288"],
];
pub const V_DISK: &[&[&str]] = &[&["VM", "Disk", "Capacity MiB"], &["web", "Hard disk 1", "100"]];

/// Reads a workbook and imports it with the default options.
pub fn import_workbook(bytes: &[u8]) -> Opened {
    let file = File { name: "a.xlsx".to_owned(), content: Content::Sheets(read(bytes).unwrap()) };
    let Ok(DecodedInput::Sources(sources)) = decode_files(vec![file]) else {
        unreachable!("sheets are tables")
    };
    open(&sources, &Options::default(), None).unwrap()
}

/// Each row of a sheet, with its cells joined by `|`.
pub fn row_texts(sheet: &Sheet) -> Vec<String> {
    sheet.rows().map(|row| row.cells().collect::<Vec<_>>().join("|")).collect()
}

/// An OpenDocument workbook with these `<table:table>` elements.
pub fn open_document(tables: &str) -> Vec<u8> {
    zip_parts(&open_document_parts(&format!(
        "<office:document-content><office:body><office:spreadsheet>{tables}</office:spreadsheet>\
         </office:body></office:document-content>"
    )))
}

pub fn open_document_parts(content: &str) -> [Part; 3] {
    [
        part("mimetype", "application/vnd.oasis.opendocument.spreadsheet"),
        part("META-INF/manifest.xml", "<manifest:manifest/>"),
        part("content.xml", content),
    ]
}

/// A `<table:table>` element with these rows.
pub fn open_table(name: &str, rows: &str) -> String {
    format!("<table:table table:name=\"{name}\">{rows}</table:table>")
}

/// A cell of an OpenDocument workbook that has text.
pub fn open_cell(attributes: &str, text: &str) -> String {
    format!(
        "<table:table-cell office:value-type=\"string\" {attributes}><text:p>{text}</text:p></table:table-cell>"
    )
}

/// Imports files of any format, as the CLI does.
pub fn import_files(files: &[Part], form: &str) -> Result<Opened, Problem> {
    let files = files.iter().map(|(name, bytes)| File {
        name: name.clone(),
        content: content(bytes.clone(), &mut Progress::new(&mut |_| {})),
    });
    open_decoded(decode_files(files.collect())?, &Options::from_form(form), None)
}
