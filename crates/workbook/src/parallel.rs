//! Divides the sheets of a large workbook between two threads, because parsing their XML dominates
//! the import time.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::{panic, thread};

use crate::measure::UnpackedSizes;

/// Below this total sheet size, a second thread is not worth starting.
const MIN_SHEET_BYTES: u64 = 1 << 20;
/// Above this size only one thread runs, because each needs its own copy of the shared strings.
const MAX_SHARED_BYTES: u64 = 8 << 20;

/// Hands out each sheet's index once, in order.
#[derive(Default)]
pub(crate) struct SheetQueue(AtomicUsize);

impl SheetQueue {
    pub(crate) fn next_index(&self) -> usize {
        self.0.fetch_add(1, Ordering::Relaxed)
    }
}

/// Runs `main`, and `helper` on a second thread if that pays off. Both take work from one queue.
/// Returns their `(sheet index, result)` pairs, sorted by index.
pub(crate) fn run<T: Send>(
    sizes: UnpackedSizes,
    main: impl FnOnce(&SheetQueue) -> Vec<(usize, T)>,
    helper: impl FnOnce(&SheetQueue) -> Vec<(usize, T)> + Send,
) -> Vec<(usize, T)> {
    let queue = SheetQueue::default();
    if cfg!(target_family = "wasm")
        || sizes.sheets < MIN_SHEET_BYTES
        || sizes.shared > MAX_SHARED_BYTES
        || !thread::available_parallelism().is_ok_and(|cores| cores.get() > 1)
    {
        return main(&queue);
    }
    thread::scope(|scope| {
        let helper = thread::Builder::new().spawn_scoped(scope, || helper(&queue));
        let mut results = main(&queue);
        // If no thread could be started, `main` has taken every sheet.
        if let Ok(helper) = helper {
            results.extend(helper.join().unwrap_or_else(|error| panic::resume_unwind(error)));
        }
        results.sort_unstable_by_key(|(index, _)| *index);
        results
    })
}
