//! The files being imported and their parsed tables, cached between requests.

use headroom_import::{ClusterSelection, Content, File, InventoryCache, Options, Progress};
use headroom_workbook::{content as content_of, is_zip};

/// The value of the form field `cluster` that imports every cluster separately.
pub const EACH_CLUSTER: &str = "each";

/// The input of the current import.
#[derive(Default)]
pub struct ImportCache {
    /// The files that are not parsed yet.
    files: Vec<File>,
    /// The parsed tables.
    pub parsed: InventoryCache,
    /// The column mappings of earlier imports.
    pub saved_mappings: String,
}

/// The share of a workbook's import time that decompression takes.
const UNPACKING_SHARE: f64 = 0.8;

impl ImportCache {
    /// Adds a file to the import.
    pub fn add(&mut self, name: String, bytes: Vec<u8>) {
        let content = Content::Bytes(bytes);
        self.files.push(File { name, content });
    }

    /// Removes the files from the cache and unpacks workbooks into sheets. Returns the files and
    /// the fraction of the import that is then complete.
    pub fn take_files(&mut self, on_progress: &mut dyn FnMut(f64)) -> (Vec<File>, f64) {
        let mut files = std::mem::take(&mut self.files);
        // As in the CLI, names only tell several files apart. They would otherwise reach the plan.
        if let [file] = &mut files[..] {
            file.name.clear();
        }
        let size = |file: &File| match &file.content {
            Content::Bytes(bytes) => bytes.len() as f64,
            _ => 0.0,
        };
        let is_packed =
            |file: &File| matches!(&file.content, Content::Bytes(bytes) if is_zip(bytes));
        let packed_bytes: f64 = files.iter().filter(|file| is_packed(file)).map(size).sum();
        if packed_bytes == 0.0 {
            return (files, 0.0);
        }
        let share = UNPACKING_SHARE * packed_bytes / files.iter().map(size).sum::<f64>();
        let mut bytes_done = 0.0;
        for file in files.iter_mut().filter(|file| is_packed(file)) {
            let size = size(file);
            let mut on_progress =
                |fraction: f64| on_progress(share * (bytes_done + fraction * size) / packed_bytes);
            let content = std::mem::replace(&mut file.content, Content::Sheets(Vec::new()));
            file.content = match content {
                Content::Bytes(bytes) => content_of(bytes, &mut Progress::new(&mut on_progress)),
                content => content,
            };
            bytes_done += size;
        }
        (files, share)
    }

    /// Parses the options of a URL-encoded form. Tables that it omits use their saved mappings.
    pub fn options(&self, form: &str) -> Options {
        let mut options = Options::from_form(&format!("{form}&{}", self.saved_mappings));
        if matches!(&options.cluster, ClusterSelection::One(key) if key == EACH_CLUSTER) {
            options.cluster = ClusterSelection::Undecided;
        }
        options
    }
}
