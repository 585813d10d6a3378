//! Classifies a row by its name as a total, an average or a group heading.

use std::sync::LazyLock;

use headroom_model::base::Lookup;

use crate::headers::vocabulary::is_one_of;

/// The kind of value in a summary row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Statistic {
    Sum,
    Average,
    Minimum,
    Maximum,
    /// Capacity that a cluster keeps free, such as “N+1” or “Failover capacity”.
    Reserve,
}

const STATISTICS: &[(Statistic, &str)] = &[
    (
        Statistic::Sum,
        "total all totals sum sums subtotal subtotals summe summen gesamt gesamtsumme insgesamt \
         zwischensumme totale totales totaux totali totalen eindtotaal totaal somme suma soma \
         summa razem celkem итого итог всего 合計 合计 总计 總計 総計 gesamtergebnis ergebnis totalsumma \
         totalsum součet soucet disponible disponibles σ ∑ used free available remaining reserved usable \
         belegt frei reserviert verfügbar rest",
    ),
    (Statistic::Average, "average averages avg mean durchschnitt mittelwert moyenne gemiddelde ø"),
    (Statistic::Minimum, "min minimum"),
    (Statistic::Maximum, "max maximum"),
];

/// Words for statistics that can also be machine names, and so are not conclusive.
const POSSIBLE_NAMES: &str = "mean min max minimum maximum";

/// Words that can accompany a statistic without turning the label into a machine name.
const FILLER_WORDS: &str = "\
    grand sub overall all of for the per in host hosts node nodes server servers vm vms guest \
    guests cluster memory ram capacity physical installed running powered on ha with n cpu cpus \
    vcpu vcpus core cores gib gb mib mb ohne without reserve netto brutto net gross inkl incl inclusive einschliesslich der aller control policy slot slots général general générale \
    generale geral complessivo końcowa koncowa общий celkový celkovy";

/// Words for failover capacity.
const RESERVE: &str = "\
    failover reserve spare headroom puffer buffer n+1 n+2 n-1 n-2 ausfallreserve ha-reserve \
    admission reservekapazitat";

/// The word lists that a word belongs to.
#[derive(Debug, Clone, Copy, Default)]
struct WordInfo {
    statistic: Option<Statistic>,
    may_be_name: bool,
    is_filler: bool,
    is_reserve: bool,
}

/// An index of all word lists. It is built once, because the name of every row is looked up.
static WORDS: LazyLock<Lookup<&str, WordInfo>> = LazyLock::new(|| {
    let mut words: Lookup<&str, WordInfo> = Lookup::default();
    let mut mark = |list: &'static str, mark: &dyn Fn(&mut WordInfo)| {
        list.split_ascii_whitespace().for_each(|word| mark(words.entry(word).or_default()));
    };
    for (statistic, list) in STATISTICS {
        mark(list, &|word| word.statistic = Some(*statistic));
    }
    mark(POSSIBLE_NAMES, &|word| word.may_be_name = true);
    mark(FILLER_WORDS, &|word| word.is_filler = true);
    mark(RESERVE, &|word| word.is_reserve = true);
    words
});

fn lookup(word: &str) -> WordInfo {
    WORDS.get(word).copied().unwrap_or_default()
}

/// A row name that suggests a summary row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct SummaryLabel {
    pub(crate) statistic: Statistic,
    /// Whether the name can only be a label. Otherwise, it may still be the name of a host or VM.
    pub(crate) is_unambiguous: bool,
    /// Whether the name contains a digit.
    pub(crate) has_number: bool,
}

/// The label for a row that counts as a total only if its values add up.
pub(crate) const UNNAMED: SummaryLabel =
    SummaryLabel { statistic: Statistic::Sum, is_unambiguous: false, has_number: false };

/// Words for groups of hosts.
const GROUPS: &str = "cluster pool rack site standort datacenter rechenzentrum group gruppe farm";

/// Whether a name consists only of words for failover capacity and filler words.
fn is_reserve(name: &str) -> bool {
    let words = || {
        let words = name.split_whitespace();
        // Skip the symbols in labels such as “- HA reserve” and “= available”.
        let words = words.filter(|word| word.contains(char::is_alphanumeric));
        words.map(|word| lookup(word.trim_matches(['(', ')', ':'])))
    };
    // “spare” alone is a common name for an idle host.
    name != "spare"
        && words().any(|word| word.is_reserve)
        && words().all(|word| word.is_reserve || word.is_filler)
}

/// Parses a row name as a summary label. Returns `None` for an ordinary machine name.
pub(crate) fn parse_label(name: &str) -> Option<SummaryLabel> {
    let lower = name.trim().to_lowercase();
    if is_reserve(&lower) {
        return Some(SummaryLabel {
            statistic: Statistic::Reserve,
            is_unambiguous: true,
            has_number: false,
        });
    }
    let is_letter = |c: char| c.is_alphanumeric() || c == '∑';
    let words = lower.split(|c| !is_letter(c));
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    let statistic_of = |word: &str| lookup(word).statistic;
    let is_number = |word: &str| word.chars().all(|c| c.is_ascii_digit());
    let is_count = |words: &[&str]| match words {
        [number, nouns @ ..] => {
            is_number(number)
                && !nouns.is_empty()
                && nouns.iter().all(|word| lookup(word).is_filler)
        }
        [] => false,
    };
    // The statistic usually comes first or last, as in “Prod (total)” or “Cluster Prod total”. A
    // count such as “2 hosts” is a sum.
    let at_end = || statistic_of(words.last()?).filter(|_| words.len() > 1);
    let at_edge = statistic_of(words.first()?)
        .or_else(at_end)
        .or_else(|| is_count(&words).then_some(Statistic::Sum));
    let statistic = at_edge.or_else(|| words.iter().find_map(|word| statistic_of(word)))?;
    // “Subtotal Finance” is never the name of a host or VM.
    let is_subtotal = ["subtotal", "subtotals", "zwischensumme"].contains(words.first()?);
    let is_label_word = |word: &&str| {
        let info = lookup(word);
        !info.may_be_name && (is_number(word) || info.statistic.is_some() || info.is_filler)
    };
    let is_unambiguous = is_subtotal || words.iter().all(is_label_word);
    (is_unambiguous || at_edge.is_some()).then_some(SummaryLabel {
        statistic,
        is_unambiguous,
        has_number: lower.contains(|c: char| c.is_ascii_digit()),
    })
}

/// Whether a name is that of a cluster or another group of hosts: “Cluster North”.
pub(crate) fn is_group(name: &str) -> bool {
    let name = name.to_lowercase();
    let first = name.split(|c: char| !c.is_alphanumeric()).next();
    first.is_some_and(|first| is_one_of(first, GROUPS))
}

#[cfg(test)]
mod tests {
    use super::{Statistic, parse_label};

    #[track_caller]
    fn check(names: &[&str], expected: Option<(Statistic, bool)>) {
        for name in names {
            let actual = parse_label(name).map(|label| (label.statistic, label.is_unambiguous));
            assert_eq!(actual, expected, "{name}");
        }
    }

    #[test]
    fn distinguishes_summary_labels_from_machine_names() {
        check(
            &["Total", "TOTAL:", "Grand Total", "Summe", "Total VMs: 12", "Sub-total", "Σ"],
            Some((Statistic::Sum, true)),
        );
        check(&["Ø", "Average of hosts"], Some((Statistic::Average, true)));
        check(&["sum-server01", "total recall", "my total"], Some((Statistic::Sum, false)));
        check(&["Max"], Some((Statistic::Maximum, false)));
        check(&["web1", "subtotaler", "", "host"], None);
    }
}
