//! Name-value sets, booleans, scores and durations of the CIB.

use std::collections::BTreeMap;

use headroom_model::model::pacemaker::INFINITY;

use super::xml::Element;

pub(super) fn score(text: &str) -> Option<i32> {
    match text.trim() {
        "INFINITY" | "+INFINITY" => Some(INFINITY),
        "-INFINITY" => Some(-INFINITY),
        number => number
            .parse::<i64>()
            .ok()
            .map(|number| number.clamp((-INFINITY).into(), INFINITY.into()) as i32),
    }
}

pub(super) fn is_true(text: &str) -> bool {
    ["true", "on", "yes", "y", "1"].iter().any(|word| text.eq_ignore_ascii_case(word))
}

/// Whether a boolean is specified and false.
pub(super) fn is_false(text: &str) -> bool {
    !text.is_empty() && !is_true(text)
}

pub(super) fn is_promoted_role(role: &str) -> bool {
    role.eq_ignore_ascii_case("promoted") || role.eq_ignore_ascii_case("master")
}

/// Reads a duration such as `90`, `90s` or `2min`.
pub(super) fn milliseconds(text: &str) -> Option<u32> {
    let text = text.trim();
    let (number, unit) =
        text.split_at(text.find(|next: char| !next.is_ascii_digit()).unwrap_or(text.len()));
    let factor = match unit.trim().to_ascii_lowercase().as_str() {
        "ms" | "msec" => 1,
        "" | "s" | "sec" => 1_000,
        "m" | "min" => 60_000,
        "h" | "hr" => 3_600_000,
        _ => return None,
    };
    Some(number.parse::<u32>().ok()?.saturating_mul(factor))
}

/// The merged contents of one or more name-value (`nvpair`) sets.
#[derive(Default, Clone)]
pub(super) struct Attributes<'a> {
    pub(super) pairs: BTreeMap<&'a str, &'a str>,
    /// Whether a set was skipped, because it has a rule or refers to another one.
    pub(super) is_partial: bool,
}

impl<'a> Attributes<'a> {
    /// Reads sets in Pacemaker's order, in which the first value of the set with the highest score wins.
    pub(super) fn new(mut sets: Vec<&'a Element>) -> Attributes<'a> {
        sets.sort_by_key(|set| {
            (set.get("id") != "cib-bootstrap-options", -score(set.get("score")).unwrap_or(0))
        });
        let mut values = Attributes::default();
        for set in sets {
            let is_reference = |element: &Element| !element.get("id-ref").is_empty();
            if set.children_named("rule").next().is_some()
                || is_reference(set)
                || set.children.iter().any(is_reference)
            {
                values.is_partial = true;
                continue;
            }
            for pair in set.children_named("nvpair") {
                values.pairs.entry(pair.get("name")).or_insert(pair.get("value"));
            }
        }
        values
    }

    /// Adds the values that are not set yet.
    pub(super) fn or(mut self, inherited: &Attributes<'a>) -> Attributes<'a> {
        for (name, value) in &inherited.pairs {
            self.pairs.entry(name).or_insert(value);
        }
        self.is_partial |= inherited.is_partial;
        self
    }

    pub(super) fn text(&self, name: &str) -> &'a str {
        self.pairs.get(name).copied().unwrap_or_default()
    }

    pub(super) fn flag(&self, name: &str) -> Option<bool> {
        self.pairs.get(name).map(|value| is_true(value))
    }

    pub(super) fn is_enabled(&self, name: &str) -> bool {
        self.flag(name) == Some(true)
    }

    pub(super) fn score(&self, name: &str) -> Option<i32> {
        score(self.text(name))
    }

    /// All amounts that are greater than zero.
    pub(super) fn amounts(&self) -> BTreeMap<String, u32> {
        let names = self.pairs.keys();
        names.filter_map(|name| Some(((*name).to_owned(), self.amount(name)?))).collect()
    }

    /// A utilization that is greater than zero.
    pub(super) fn amount(&self, name: &str) -> Option<u32> {
        self.text(name).trim().parse().ok().filter(|&amount| amount > 0)
    }
}
