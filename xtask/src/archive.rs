//! Packs files into archives.

use std::io::{self, Cursor, Write};
use std::time::UNIX_EPOCH;

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use crate::compress;
use crate::site::Files;

/// A `.tar.gz` archive in which only `program` is executable.
pub fn tar_gz(files: &Files, program: Option<&str>) -> io::Result<Vec<u8>> {
    // With a fixed time, a web server would report the next release of the site as not modified.
    let now = UNIX_EPOCH.elapsed().unwrap_or_default().as_secs();
    let mut archive = tar::Builder::new(Vec::new());
    for (name, content) in files {
        let mut header = tar::Header::new_ustar();
        header.set_entry_type(tar::EntryType::Regular);
        header.set_size(content.len() as u64);
        header.set_mode(if program == Some(name) { 0o755 } else { 0o644 });
        header.set_uid(0);
        header.set_gid(0);
        header.set_mtime(now);
        archive.append_data(&mut header, name, content.as_slice())?;
    }
    Ok(compress::gzip(&archive.into_inner()?))
}

/// A `.zip` archive.
pub fn zip(files: &Files) -> io::Result<Vec<u8>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        archive.start_file(name, SimpleFileOptions::default())?;
        archive.write_all(content)?;
    }
    Ok(archive.finish()?.into_inner())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn files() -> Files {
        [("LICENSE", "text"), ("headroom", "code")]
            .map(|(name, text)| (name.into(), text.into()))
            .into()
    }

    #[test]
    fn only_the_program_is_executable() {
        let bytes = tar_gz(&files(), Some("headroom")).unwrap();
        let mut archive = tar::Archive::new(flate2::read::GzDecoder::new(&bytes[..]));
        let mut found = Vec::new();
        for entry in archive.entries().unwrap().map(Result::unwrap) {
            found.push((entry.header().mode().unwrap(), io::read_to_string(entry).unwrap()));
        }
        assert_eq!(found, [(0o644, "text".to_owned()), (0o755, "code".to_owned())]);
    }

    #[test]
    fn a_zip_archive_uses_the_method_that_windows_unpacks() {
        let mut archive = zip::ZipArchive::new(Cursor::new(zip(&files()).unwrap())).unwrap();
        let entry = archive.by_name("headroom").unwrap();
        assert_eq!(entry.compression(), zip::CompressionMethod::Deflated);
        assert_eq!(io::read_to_string(entry).unwrap(), "code");
    }
}
