//! Writes the tables of a cluster as users save them. The names are model-written.

use encoding_rs::{GBK, SHIFT_JIS, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252};

use crate::support::{
    Part, open_cell, open_document, open_table, workbook_parts, worksheet, zip_parts,
};

pub struct Language {
    /// For hosts, VMs, memory and cores.
    pub headers: [&'static str; 4],
    pub host: &'static str,
    pub vms: [&'static str; 3],
    pub code_page: &'static encoding_rs::Encoding,
}

pub static LANGUAGES: [Language; 6] = [
    Language {
        headers: ["Host", "VM", "Memory", "Cores"],
        host: "node",
        vms: ["web", "mail", "db"],
        code_page: WINDOWS_1252,
    },
    Language {
        headers: ["Host", "VM", "Arbeitsspeicher", "Kerne"],
        host: "knoten",
        vms: ["prüfung", "zubehör", "qualität"],
        code_page: WINDOWS_1252,
    },
    Language {
        headers: ["Хост", "ВМ", "Память", "Ядра"],
        host: "сервер",
        vms: ["кадры", "архив", "продажи"],
        code_page: WINDOWS_1251,
    },
    Language {
        headers: ["Host", "Maszyna wirtualna", "Pamięć", "Rdzenie"],
        host: "serwer",
        vms: ["płace", "zamówienia", "jakość"],
        code_page: WINDOWS_1250,
    },
    Language {
        headers: ["ホスト", "仮想マシン", "メモリ", "コア"],
        host: "サーバ",
        vms: ["人事", "ファイル", "営業"],
        code_page: SHIFT_JIS,
    },
    Language {
        headers: ["主机", "虚拟机", "内存", "核心"],
        host: "服务器",
        vms: ["销售", "档案", "采购"],
        code_page: GBK,
    },
];

#[derive(Debug, Clone)]
pub enum Cell {
    Text(String),
    Count(u32),
    Size(f64, &'static str),
}

pub type Table = Vec<Vec<Cell>>;

#[derive(Debug, Clone, Copy)]
pub struct NumberStyle {
    thousands: &'static str,
    decimal: &'static str,
    /// Whether every number has three decimals.
    is_padded: bool,
    has_unit: bool,
}

impl NumberStyle {
    const PLAIN: NumberStyle =
        NumberStyle { thousands: "", decimal: ".", is_padded: false, has_unit: false };
    const GERMAN: NumberStyle = NumberStyle { thousands: ".", decimal: ",", ..Self::PLAIN };
    pub const ALL: [NumberStyle; 9] = [
        Self::PLAIN,
        Self::GERMAN,
        NumberStyle { decimal: ",", ..Self::PLAIN },
        NumberStyle { thousands: ",", ..Self::PLAIN },
        NumberStyle { thousands: "'", ..Self::PLAIN },
        NumberStyle { thousands: " ", ..Self::GERMAN },
        NumberStyle { is_padded: true, ..Self::PLAIN },
        NumberStyle { is_padded: true, ..Self::GERMAN },
        NumberStyle { has_unit: true, ..Self::GERMAN },
    ];

    fn text(self, cell: &Cell) -> String {
        let (size, unit) = match cell {
            Cell::Text(text) => return text.clone(),
            Cell::Count(count) => return count.to_string(),
            Cell::Size(size, unit) => (size, unit),
        };
        let plain = if self.is_padded { format!("{size:.3}") } else { size.to_string() };
        let (whole, decimals) = plain.split_once('.').unwrap_or((&plain, ""));
        let groups =
            whole.as_bytes().rchunks(3).rev().map(|digits| str::from_utf8(digits).unwrap());
        let mut text = Vec::from_iter(groups).join(self.thousands);
        if !decimals.is_empty() {
            text = text + self.decimal + decimals;
        }
        if self.has_unit { format!("{text} {unit}") } else { text }
    }
}

#[derive(Debug, Clone, Copy)]
pub enum Encoding {
    Utf8,
    MarkedUtf8,
    Utf16LittleEndian,
    Utf16BigEndian,
    CodePage(&'static encoding_rs::Encoding),
}

impl Encoding {
    fn bytes(self, text: &str) -> Vec<u8> {
        let marked = format!("\u{feff}{text}");
        match self {
            Encoding::Utf8 => text.as_bytes().to_vec(),
            Encoding::MarkedUtf8 => marked.into_bytes(),
            Encoding::Utf16LittleEndian => {
                marked.encode_utf16().flat_map(u16::to_le_bytes).collect()
            }
            Encoding::Utf16BigEndian => marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            Encoding::CodePage(encoding) => encoding.encode(text).0.into_owned(),
        }
    }
}

#[derive(Debug, Clone, Copy)]
pub enum Container {
    OneFile,
    TwoFiles,
    Markdown,
    Json,
    Archive,
    /// The hosts are a text file, and the VMs a workbook.
    MixedArchive,
    Excel {
        has_numeric_cells: bool,
    },
    OpenDocument {
        has_numeric_cells: bool,
    },
}

impl Container {
    pub const ALL: [Container; 10] = [
        Container::OneFile,
        Container::TwoFiles,
        Container::Markdown,
        Container::Json,
        Container::Archive,
        Container::MixedArchive,
        Container::Excel { has_numeric_cells: true },
        Container::Excel { has_numeric_cells: false },
        Container::OpenDocument { has_numeric_cells: true },
        Container::OpenDocument { has_numeric_cells: false },
    ];
}

#[derive(Debug, Clone, Copy)]
pub struct Form {
    pub container: Container,
    pub encoding: Encoding,
    pub separator: char,
    pub numbers: NumberStyle,
}

impl Form {
    /// The files with a table of hosts and one of VMs.
    pub fn write(self, [hosts, vms]: &[Table; 2]) -> Vec<Part> {
        let text = |name: &str, text: String| (name.to_owned(), self.encoding.bytes(&text));
        let binary = |name: &str, bytes| vec![(name.to_owned(), bytes)];
        let both = || vec![text("hosts.csv", self.csv(hosts)), text("vms.csv", self.csv(vms))];
        match self.container {
            Container::OneFile => vec![text("all.csv", self.csv(hosts) + "\r\n" + &self.csv(vms))],
            Container::TwoFiles => both(),
            Container::Markdown => {
                vec![text("all.md", self.markdown(hosts) + "\n" + &self.markdown(vms))]
            }
            Container::Json => {
                vec![text(
                    "all.json",
                    format!(r#"{{"hosts": {}, "vms": {}}}"#, self.json(hosts), self.json(vms)),
                )]
            }
            Container::Archive => binary("all.zip", zip_parts(&both())),
            Container::MixedArchive => {
                let book = ("vms.xlsx".to_owned(), self.excel(&[("VMs", vms)], false));
                binary("all.zip", zip_parts(&[text("hosts.csv", self.csv(hosts)), book]))
            }
            Container::Excel { has_numeric_cells } => {
                binary("all.xlsx", self.excel(&[("Hosts", hosts), ("VMs", vms)], has_numeric_cells))
            }
            Container::OpenDocument { has_numeric_cells } => {
                let sheet =
                    |name, table| open_table(name, &self.open_rows(table, has_numeric_cells));
                binary("all.ods", open_document(&(sheet("Hosts", hosts) + &sheet("VMs", vms))))
            }
        }
    }

    fn cells(self, row: &[Cell]) -> Vec<String> {
        row.iter().map(|cell| self.numbers.text(cell)).collect()
    }

    fn csv(self, table: &Table) -> String {
        let quoted =
            |cell: String| if cell.contains(self.separator) { format!("\"{cell}\"") } else { cell };
        let line = |row: &Vec<Cell>| {
            Vec::from_iter(self.cells(row).into_iter().map(quoted))
                .join(&self.separator.to_string())
                + "\r\n"
        };
        table.iter().map(line).collect()
    }

    fn markdown(self, table: &Table) -> String {
        let mut lines = Vec::from_iter(
            table.iter().map(|row| format!("| {} |\n", self.cells(row).join(" | "))),
        );
        lines.insert(1, "|---".repeat(table[0].len()) + "|\n");
        lines.concat()
    }

    fn json(self, table: &Table) -> String {
        let object = |row: &Vec<Cell>| {
            let fields = self.cells(&table[0]).into_iter().zip(self.cells(row));
            format!(
                "{{{}}}",
                Vec::from_iter(fields.map(|(key, value)| format!(r#""{key}": "{value}""#)))
                    .join(", ")
            )
        };
        format!("[{}]", Vec::from_iter(table[1..].iter().map(object)).join(", "))
    }

    fn excel(self, sheets: &[(&str, &Table)], has_numeric_cells: bool) -> Vec<u8> {
        let cell = |cell: &Cell| match cell {
            Cell::Size(size, _) if has_numeric_cells => format!("<c><v>{size}</v></c>"),
            _ => format!("<c t=\"inlineStr\"><is><t>{}</t></is></c>", self.numbers.text(cell)),
        };
        let names = Vec::from_iter(sheets.iter().map(|(name, _)| (*name, &[][..])));
        let mut parts = workbook_parts(&names);
        let worksheets = parts.iter_mut().filter(|(path, _)| path.starts_with("xl/worksheets/"));
        for ((_, xml), (_, table)) in worksheets.zip(sheets) {
            let row =
                |row: &Vec<Cell>| format!("<row>{}</row>", String::from_iter(row.iter().map(cell)));
            *xml = worksheet(&String::from_iter(table.iter().map(row))).into_bytes();
        }
        zip_parts(&parts)
    }

    fn open_rows(self, table: &Table, has_numeric_cells: bool) -> String {
        let cell = |cell: &Cell| match cell {
            Cell::Size(size, _) if has_numeric_cells => format!(
                "<table:table-cell office:value-type=\"float\" office:value=\"{size}\"><text:p>{}</text:p></table:table-cell>",
                self.numbers.text(cell)
            ),
            _ => open_cell("", &self.numbers.text(cell)),
        };
        let row = |row: &Vec<Cell>| {
            format!(
                "<table:table-row>{}</table:table-row>",
                String::from_iter(row.iter().map(cell))
            )
        };
        table.iter().map(row).collect()
    }
}
