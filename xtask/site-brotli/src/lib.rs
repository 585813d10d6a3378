//! Brotli compression, in a crate that is optimized while `xtask` is not.
//!
//! The encoder is generic, so it is compiled at the level of its caller. Unoptimized, it takes almost
//! four times as long.

/// Compresses for `Content-Encoding: br`, with quality 11 and a 4 MiB window.
pub fn compress(bytes: &[u8]) -> Vec<u8> {
    let settings = brotli::enc::BrotliEncoderParams {
        quality: 11,
        lgwin: 22,
        size_hint: bytes.len(),
        ..Default::default()
    };
    let mut compressed = Vec::new();
    // Reading from and writing to memory cannot fail.
    let _ = brotli::BrotliCompress(&mut &bytes[..], &mut compressed, &settings);
    compressed
}
