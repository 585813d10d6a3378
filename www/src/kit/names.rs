//! Shortens names by removing their common prefix and suffix.

/// What long names have in common: `dublin-prod-` at their beginning, `.example.com` at their end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Alike<'a> {
    begin: &'a str,
    end: &'a str,
}

impl<'a> Alike<'a> {
    /// What those of the names have in common that are longer than this many letters. Words with blanks are no names of
    /// machines, but stand beside them.
    pub fn of(names: impl Iterator<Item = &'a str>, room: usize) -> Alike<'a> {
        let mut names = names
            .filter(|name| name.chars().count() > room && !name.contains(' ') && !is_address(name));
        let (Some(first), Some(second)) = (names.next(), names.next()) else {
            return Alike::default();
        };
        let (mut begin, mut end) = (first.len(), first.len());
        for name in names.chain([second]) {
            begin = begin.min(same(first.chars(), name.chars()));
            end = end.min(same(first.chars().rev(), name.chars().rev()));
        }
        let begin = first.get(..begin).unwrap_or_default();
        let end = first.get(first.len() - end..).unwrap_or_default();
        let word = begin.rfind(['-', '_', '.']).map_or(0, |at| at + 1);
        Alike {
            begin: begin.get(..word).unwrap_or_default(),
            end: end
                .find('.')
                .and_then(|at| end.get(at..))
                .unwrap_or_default(),
        }
    }

    /// A name without the common suffix.
    pub fn without_domain<'b>(&self, name: &'b str) -> &'b str {
        name.strip_suffix(self.end).unwrap_or(name)
    }

    /// A name without that.
    pub fn rest<'b>(&self, name: &'b str) -> &'b str {
        let rest = name.strip_suffix(self.end).unwrap_or(name);
        let rest = rest.strip_prefix(self.begin).unwrap_or(rest);
        if rest.is_empty() { name } else { rest }
    }
}

/// Whether a host is named by its IPv4 address, no part of which may be dropped.
pub fn is_address(name: &str) -> bool {
    name.parse::<std::net::Ipv4Addr>().is_ok()
}

/// How many bytes are the same, from letter to letter.
fn same(one: impl Iterator<Item = char>, other: impl Iterator<Item = char>) -> usize {
    let pairs = one.zip(other).take_while(|(one, other)| one == other);
    pairs.map(|(letter, _)| letter.len_utf8()).sum()
}

#[cfg(test)]
mod tests {
    use super::Alike;

    #[test]
    fn what_long_names_have_in_common_is_left_out() {
        for (names, expect) in [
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
            // There is room for them, or nothing in common.
            (["hv-01", "hv-02", "hv-03"], ["hv-01", "hv-02", "hv-03"]),
            (
                ["production-1", "ünique-host-2", "x"],
                ["production-1", "ünique-host-2", "x"],
            ),
            (
                ["the-same-name", "the-same-name", "the-same-"],
                ["name", "name", "the-same-"],
            ),
        ] {
            let alike = Alike::of(names.into_iter(), 8);
            assert_eq!(names.map(|name| alike.rest(name)), expect);
        }
    }
}
