//! Shortens names by removing their common prefix and suffix.

/// The prefix and suffix that long names share, such as `dublin-prod-` and `.example.com`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct CommonAffixes<'a> {
    prefix: &'a str,
    suffix: &'a str,
}

impl<'a> CommonAffixes<'a> {
    /// Finds the affixes of the names longer than `max_chars`. IPv4 addresses are ignored, and so
    /// are names with spaces, which are labels and not machine names.
    pub fn from_names(names: impl Iterator<Item = &'a str>, max_chars: usize) -> CommonAffixes<'a> {
        let mut names = names.filter(|name| {
            name.chars().count() > max_chars && !name.contains(' ') && !is_ipv4_address(name)
        });
        let (Some(first), Some(second)) = (names.next(), names.next()) else {
            return CommonAffixes::default();
        };
        let (mut prefix_len, mut suffix_len) = (first.len(), first.len());
        for name in names.chain([second]) {
            prefix_len = prefix_len.min(common_len(first.chars(), name.chars()));
            suffix_len = suffix_len.min(common_len(first.chars().rev(), name.chars().rev()));
        }
        let prefix = first.get(..prefix_len).unwrap_or_default();
        let suffix = first.get(first.len() - suffix_len..).unwrap_or_default();
        // Cut only at separators. The prefix ends with one, and the suffix starts with a dot.
        let boundary = prefix.rfind(['-', '_', '.']).map_or(0, |index| index + 1);
        CommonAffixes {
            prefix: prefix.get(..boundary).unwrap_or_default(),
            suffix: suffix.find('.').and_then(|index| suffix.get(index..)).unwrap_or_default(),
        }
    }

    /// Strips both affixes from a name, unless that would leave it empty.
    pub fn shorten<'b>(&self, name: &'b str) -> &'b str {
        let rest = name.strip_suffix(self.suffix).unwrap_or(name);
        let rest = rest.strip_prefix(self.prefix).unwrap_or(rest);
        if rest.is_empty() { name } else { rest }
    }
}

/// Whether a host is named by its IPv4 address, no part of which may be dropped.
fn is_ipv4_address(name: &str) -> bool {
    name.parse::<std::net::Ipv4Addr>().is_ok()
}

/// The length in bytes of the common prefix of two character sequences.
fn common_len(a: impl Iterator<Item = char>, b: impl Iterator<Item = char>) -> usize {
    let pairs = a.zip(b).take_while(|(a, b)| a == b);
    pairs.map(|(letter, _)| letter.len_utf8()).sum()
}

#[cfg(test)]
mod tests {
    use super::CommonAffixes;

    #[test]
    fn strips_common_affixes_from_long_names() {
        for (names, expected) in [
            (
                ["esx01.dub.example.com", "esx11.dub.example.com", "May fail"],
                ["esx01", "esx11", "May fail"],
            ),
            (
                ["dublin-prod-hv-01", "dublin-prod-hv-02", "dublin-prod-db.x"],
                ["hv-01", "hv-02", "db.x"],
            ),
            (
                ["10.17.135.71", "10.18.135.71", "10.18.136.71"],
                ["10.17.135.71", "10.18.135.71", "10.18.136.71"],
            ),
            // Names stay unchanged if they are short or have nothing in common.
            (["hv-01", "hv-02", "hv-03"], ["hv-01", "hv-02", "hv-03"]),
            (["production-1", "ünique-host-2", "x"], ["production-1", "ünique-host-2", "x"]),
            (["the-same-name", "the-same-name", "the-same-"], ["name", "name", "the-same-"]),
        ] {
            let affixes = CommonAffixes::from_names(names.into_iter(), 8);
            assert_eq!(names.map(|name| affixes.shorten(name)), expected);
        }
    }
}
