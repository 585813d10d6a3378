//! The files being imported and their parsed tables, cached between requests.

use headroom::format::import::{Content, File, Options, Progress, Wanted};
use headroom_import::Lists;
use headroom_workbook::{content as content_of, is_packed};

/// The value of the form field `cluster` that imports every cluster separately.
pub const EACH_CLUSTER: &str = "each";

/// The input of the current import.
#[derive(Default)]
pub struct Tables {
    /// The files that are not parsed yet.
    files: Vec<File>,
    /// The parsed tables.
    pub lists: Lists,
    /// The column mappings of earlier imports.
    pub remembered: String,
}

/// The share of a workbook's import time that decompression takes.
const UNPACKING: f64 = 0.8;

impl Tables {
    /// Adds a file to the import.
    pub fn add(&mut self, name: String, bytes: Vec<u8>) {
        let content = Content::Bytes(bytes);
        self.files.push(File { name, content });
    }

    /// Takes the files, with workbooks unpacked into sheets, and returns the progress so far. `tell`
    /// receives the progress meanwhile.
    pub fn read_files(&mut self, tell: &mut dyn FnMut(f64)) -> (Vec<File>, f64) {
        let mut files = std::mem::take(&mut self.files);
        let size = |file: &File| match &file.content {
            Content::Bytes(bytes) => bytes.len() as f64,
            Content::Sheets(_) | Content::Refused(_) => 0.0,
        };
        let is_packed =
            |file: &File| matches!(&file.content, Content::Bytes(bytes) if is_packed(bytes));
        let packed: f64 = files.iter().filter(|file| is_packed(file)).map(size).sum();
        if packed == 0.0 {
            return (files, 0.0);
        }
        let share = UNPACKING * packed / files.iter().map(size).sum::<f64>();
        let mut before = 0.0;
        for file in files.iter_mut().filter(|file| is_packed(file)) {
            let size = size(file);
            let mut tell = |part: f64| tell(share * (before + part * size) / packed);
            let content = std::mem::replace(&mut file.content, Content::Sheets(Vec::new()));
            file.content = match content {
                Content::Bytes(bytes) => content_of(bytes, &mut Progress::new(&mut tell)),
                content => content,
            };
            before += size;
        }
        (files, share)
    }

    /// The options of a form, with the remembered mappings of the tables that it omits.
    pub fn options(&self, form: &str) -> Options {
        let mut options = Options::from_form(&format!("{form}&{}", self.remembered));
        if matches!(&options.cluster, Wanted::One(key) if key == EACH_CLUSTER) {
            options.cluster = Wanted::Undecided;
        }
        options
    }
}
