//! Tracks reading progress by the last position read, since an archive's parts are stored in order.

use std::cell::Cell;
use std::io::{Cursor, Read, Result, Seek, SeekFrom};
use std::rc::Rc;

use headroom_import::Progress;

/// An in-memory reader that shares the offset of its last read with a [`ReadPosition`].
pub(crate) struct TrackingReader<'a> {
    cursor: Cursor<&'a [u8]>,
    offset: Rc<Cell<u64>>,
}

/// A handle for observing a [`TrackingReader`] while the zip parser owns it.
pub(crate) struct ReadPosition {
    offset: Rc<Cell<u64>>,
    length: u64,
}

impl<'a> TrackingReader<'a> {
    pub(crate) fn new(bytes: &'a [u8]) -> (TrackingReader<'a>, ReadPosition) {
        let offset = Rc::new(Cell::new(0));
        let reader = TrackingReader { cursor: Cursor::new(bytes), offset: Rc::clone(&offset) };
        let length = bytes.len() as u64;
        (reader, ReadPosition { offset, length })
    }
}

impl Read for TrackingReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> Result<usize> {
        let bytes_read = self.cursor.read(buffer)?;
        self.offset.set(self.cursor.position());
        Ok(bytes_read)
    }
}

impl Seek for TrackingReader<'_> {
    fn seek(&mut self, to: SeekFrom) -> Result<u64> {
        self.cursor.seek(to)
    }
}

impl ReadPosition {
    /// Reports the current offset as a fraction of the file's length.
    pub(crate) fn report(&self, progress: &mut Progress<'_>) {
        progress.report(self.offset.get(), self.length);
    }
}
