//! Reads Kubernetes quantities, such as `8Gi`, `1500m` and `129e6`.
//!
//! Suffixes are case-sensitive: `M` is a million, and `m` a thousandth.
//!
//! Source: `pkg/api/resource/quantity.go` in k8s.io/apimachinery.

/// The quantity in thousandths, rounded up as Kubernetes does. `None` if the text is no quantity,
/// or is negative or too large.
pub(crate) fn thousandths(text: &str) -> Option<u128> {
    let text = text.strip_prefix('+').unwrap_or(text);
    let end = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
    let (number, suffix) = text.split_at(end);
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let digits: u128 = [whole, fraction].concat().parse().ok()?;
    let position = |suffixes: &[&str]| suffixes.iter().position(|known| *known == suffix);
    let (factor, exponent) = match position(&["", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"]) {
        Some(power) => (1 << (10 * power), 0),
        None => match position(&["n", "u", "m", "", "k", "M", "G", "T", "P", "E"]) {
            Some(power) => (1, 3 * power as i64 - 9),
            None => (1, suffix.strip_prefix(['e', 'E'])?.parse::<i32>().ok()?.into()),
        },
    };
    let exponent = exponent + 3 - fraction.len() as i64;
    let amount = digits.checked_mul(factor)?;
    let scale = 10_u128.checked_pow(exponent.unsigned_abs().try_into().ok()?)?;
    if exponent < 0 { Some(amount.div_ceil(scale)) } else { amount.checked_mul(scale) }
}

/// The quantity as a whole number, rounded up.
pub(crate) fn whole(text: &str) -> Option<u64> {
    thousandths(text)?.div_ceil(1000).try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::{thousandths, whole};

    #[test]
    fn follows_the_grammar_of_kubernetes() {
        for (text, expected) in [
            ("4096", 4096),
            ("+3Ki", 3072),
            ("1.5Gi", 3 << 29),
            ("1.024Mi", 1_073_742),
            (".5k", 500),
            ("7.M", 7_000_000),
            ("6442450944001m", 6_442_450_945),
            ("64e9", 64_000_000_000),
            ("64E+9", 64_000_000_000),
            ("250e-1", 25),
            ("2E", 2_000_000_000_000_000_000),
            ("1Ei", 1 << 60),
        ] {
            assert_eq!(whole(text), Some(expected), "{text}");
        }
        assert_eq!(["1500m", "1.5", "2500u"].map(thousandths), [1500, 1500, 3].map(Some));
        for text in ["", "Gi", "8gi", "8GB", "8 Gi", "8K", "1,5G", "1.2.3", "-1", "1e", "9e99"] {
            assert_eq!(whole(text), None, "{text}");
        }
    }
}
