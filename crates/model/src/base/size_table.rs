//! Reads a table of counts and sizes, such as “20, 8 GiB, 2 vCPUs”.
//!
//! The web app's form and the importer both use this. It selects the cells, which they then parse.

/// The meaning of a column.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// The number of hosts or VMs in the row.
    Count,
    /// The memory of each.
    Memory,
    /// The cores or vCPUs of each.
    Cpus,
}

/// The words of the headers for each role, in order of precedence, so “CPU count” is not a count.
const HEADER_WORDS: [(Role, &str); 3] = [
    (Role::Cpus, "cpu cpus vcpu vcpus core cores kerne"),
    (Role::Memory, "memory ram mem arbeitsspeicher gib gb mib mb tib tb"),
    (Role::Count, "count qty quantity units number anzahl menge hosts nodes servers vms"),
];
const FILLER_WORDS: &str = "of per each in no s vm host node server size";

impl Role {
    /// The role of a column, unless its header has an unknown word, as “Disk (GB)” does.
    pub fn from_header(header: &str) -> Option<Role> {
        let is_known = |word: &str| {
            is_one_of(word, FILLER_WORDS)
                || HEADER_WORDS.iter().any(|(_, known)| is_one_of(word, known))
        };
        if header.contains('%') || !words(header).all(is_known) {
            return None;
        }
        let (role, _) = HEADER_WORDS
            .iter()
            .find(|(_, known)| words(header).any(|word| is_one_of(word, known)))?;
        Some(*role)
    }
}

/// The unit of memory that a header names.
pub fn memory_unit(header: &str) -> Option<&str> {
    words(header).find(|word| is_one_of(word, "mib mb gib gb tib tb"))
}

/// The position of each value in a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SizeColumns {
    /// The model or role of the machines.
    pub name: Option<usize>,
    /// Their number. Without it, each row is one machine.
    pub count: Option<usize>,
    /// The memory of each.
    pub memory: usize,
    /// The cores or vCPUs of each.
    pub cpus: Option<usize>,
}

impl SizeColumns {
    /// The columns under headers with these roles. The name is the first text before the memory.
    ///
    /// Returns `None` without memory, or if the memory or the count is ambiguous.
    pub fn from_roles(roles: &[Option<Role>], first_row: &[&str]) -> Option<SizeColumns> {
        let find = |role| {
            let columns = roles.iter().zip(first_row).enumerate();
            let matching = columns
                .filter(|(_, (other, cell))| **other == Some(role) && starts_with_digit(cell));
            Vec::from_iter(matching.map(|(index, _)| index))
        };
        let (counts, cpus) = (find(Role::Count), find(Role::Cpus));
        let (&[memory], 0..=1) = (&find(Role::Memory)[..], counts.len()) else {
            return None;
        };
        let is_name = |index: &usize| {
            !counts.contains(index) && !cpus.contains(index) && is_text(first_row[*index])
        };
        // In “CPUs, Cores”, the first column has the sockets.
        Some(SizeColumns {
            name: (0..memory).find(is_name),
            count: counts.first().copied(),
            memory,
            cpus: cpus.last().copied(),
        })
    }

    /// The columns of a table without a header: a count or a name, then the memory and the CPUs.
    pub fn from_values(first_row: &[&str]) -> Option<SizeColumns> {
        let has_name = is_text(first_row.first()?);
        let mut amounts = (1..first_row.len()).filter(|index| starts_with_digit(first_row[*index]));
        Some(SizeColumns {
            name: has_name.then_some(0),
            count: (!has_name).then_some(0),
            memory: amounts.next()?,
            cpus: amounts.next(),
        })
    }

    /// The name, count, memory and CPUs of a row. A missing cell is empty.
    pub fn read<'a>(&self, row: &[&'a str]) -> [&'a str; 4] {
        let cell = |index: Option<usize>| {
            index.and_then(|index| row.get(index)).map_or("", |cell| cell.trim())
        };
        [
            cell(self.name),
            cell(self.count).trim_end_matches(['x', '×', ' ']),
            cell(Some(self.memory)),
            cell(self.cpus),
        ]
    }

    /// Whether [`Self::read`] uses the column at this position.
    pub fn contains(&self, index: usize) -> bool {
        [self.name, self.count, Some(self.memory), self.cpus].contains(&Some(index))
    }
}

/// Whether a cell may be a number. No cell of a header is one.
pub fn starts_with_digit(cell: &str) -> bool {
    cell.trim_start().starts_with(|c: char| c.is_ascii_digit())
}

/// Whether a cell is more than a number with a unit, as “web” and “8 x RDS” are.
fn is_text(cell: &str) -> bool {
    let rest = cell.trim().trim_start_matches(|c: char| !c.is_alphabetic());
    let is_unit = starts_with_digit(cell)
        && (is_one_of(rest, "x m g t mib mb gib gb tib tb") || rest.starts_with("E+"));
    !rest.is_empty() && !is_unit
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty())
}

/// Whether a word is among the space-separated `words`, in any case.
pub(super) fn is_one_of(word: &str, words: &str) -> bool {
    words.split(' ').any(|other| other.eq_ignore_ascii_case(word))
}
