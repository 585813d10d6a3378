//! What remains when hosts fail.

mod amounts;
mod at_once;
mod deeper;
mod fate;
mod gpu;
mod ground;
pub(crate) mod quorum;
mod storage;
mod together;
mod witness;
