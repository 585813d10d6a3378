//! Checks lines outside the tables for statements that affect the result.
//!
//! Examples are “hv3 is out of order until further notice” above the hosts, and “Page 1 of 3” below
//! them. A line that names a host or VM causes a warning.

use std::collections::BTreeSet;

use crate::decode::source::{Source, Sources};
use crate::headers::header::RowKind;
use crate::headers::titles::folded;
use crate::inventory::{Inventory, short_name};
use crate::layout::captions;
use crate::layout::split::Table;
use crate::problems::Problems;
use crate::units::shown;
use crate::vendors;
use headroom_document::code;

/// Longer sheets have more rows than anybody writes remarks beside.
const LONGEST: usize = 20_000;

impl Inventory {
    /// Reports lines that name hosts or VMs, and about lists that are cut off.
    pub(crate) fn check_free_text(
        &self,
        tables: &[Table<'_>],
        sources: &Sources,
        problems: &mut Problems,
    ) {
        let hosts = self.hosts.iter().map(|host| short_name(&host.host.name));
        let vms = self.vms.iter().map(|vm| short_name(&vm.vm.name));
        // “mail” is a word as well.
        let is_name = |name: &String| name.contains(|c: char| c.is_ascii_digit());
        let names: BTreeSet<String> = hosts.chain(vms).filter(is_name).collect();
        for source in &sources.sheets {
            for line in lines(source, tables) {
                let words = line.split(|c: char| !(c.is_alphanumeric() || "-_.".contains(c)));
                let words = words.map(|word| short_name(word.trim_end_matches('.')));
                let mut named = words.filter(|word| names.contains(word));
                if is_cut_off(&line) {
                    problems.warn_input(
                        code::INCOMPLETE,
                        format!(
                            "This line suggests that the export is incomplete: “{}”.",
                            shown(&line)
                        ),
                        "Import all pages together, or export the complete table.",
                    );
                } else if let Some(name) = named.next().filter(|_| !is_caption(&line)) {
                    problems.warn_input(
                        code::DOUBTFUL_HOST,
                        format!(
                            "A line outside the tables mentions {} and was ignored: “{}”.",
                            shown(&name),
                            shown(&line)
                        ),
                        "If the line describes a host state or a placement rule, enter that in \
                         a column.",
                    );
                }
            }
        }
    }
}

/// Whether a line is a caption such as “VMs on hv1”, which is read with its table.
fn is_caption(line: &str) -> bool {
    line.chars().count() < 40 && captions::kind_of(line) == Some(RowKind::Vms)
}

/// The lines of a sheet that no list has, with few cells.
fn lines(source: &Source, tables: &[Table<'_>]) -> Vec<String> {
    let own = tables
        .iter()
        .filter(|table| std::ptr::eq(table.source, source));
    let used: BTreeSet<usize> = own
        .flat_map(|table| table.rows.iter().map(|row| row.line()).chain([table.line]))
        .collect();
    if used.len() > LONGEST {
        return Vec::new();
    }
    let others = source
        .sheet
        .rows()
        .take(LONGEST)
        .filter(|row| !used.contains(&row.line()));
    let lines = others.filter_map(|row| {
        let cells: Vec<&str> = row
            .cells()
            .map(str::trim)
            .filter(|cell| !cell.is_empty())
            .collect();
        let header = crate::headers::header::Header::new(&row);
        (cells.len() <= 2 && !vendors::is_known(&header)).then(|| cells.join(" "))
    });
    lines.filter(|line| !line.is_empty()).collect()
}

/// Whether a line says that further pages or rows follow.
fn is_cut_off(line: &str) -> bool {
    const PAGE: &str = "page seite pagina strona";
    const CUT: &str = "truncated abgeschnitten gekurzt tronque truncado troncato";
    let line = folded(line);
    let words: Vec<&str> = line
        .split(|c: char| !c.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    let is_page = words
        .windows(2)
        .any(|two| PAGE.split(' ').any(|page| page == two[0]));
    let numbers: Vec<u32> = words.iter().filter_map(|word| word.parse().ok()).collect();
    let is_part = matches!(numbers.as_slice(), [_, all] if *all > 1);
    is_page && is_part
        || words
            .iter()
            .any(|word| CUT.split(' ').any(|cut| cut == *word))
}
