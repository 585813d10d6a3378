//! Stable hashes that identify clusters and tables in the import options.

/// The 64-bit FNV-1a hash of the texts, each followed by `terminator`, in hexadecimal.
pub(crate) fn fingerprint<'a>(texts: impl IntoIterator<Item = &'a str>, terminator: u8) -> String {
    let mut hash = 0xcbf2_9ce4_8422_2325_u64;
    for text in texts {
        for byte in text.bytes().chain([terminator]) {
            hash = (hash ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3);
        }
    }
    format!("{hash:016x}")
}
