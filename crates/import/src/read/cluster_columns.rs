//! Finds the column of a generic host table that names the clusters, and asks about those that may.
//!
//! Invariant: a header that only resembles “cluster” divides no hosts without a question.

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::units::excerpt;

use crate::headers::column_header::ColumnHeader;
use crate::headers::columns::Column;
use crate::layout::captions::parse_cluster_name;
use crate::layout::platform;
use crate::layout::split::Table;
use crate::readings::{ColumnPlace, Inquiry, Subject};
use crate::values::{self, states};

/// How a header relates to clusters.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Likeness {
    /// It is another name for a cluster, such as “Server pool”.
    Synonym,
    /// It has such a name and other words, such as “Licence pool”.
    Similar,
    /// It has no such name, or is about something else, such as “ZFS pool”.
    Unrelated,
}

fn likeness(header: &ColumnHeader) -> Likeness {
    const KEYWORDS: &str = "cluster pool farm hostgroup hagroup hagruppe hagrupo memberof gehortzu \
        membrede failovergroup computegroup verbund parent klaster grappe кластер 集群 クラスタ";
    /// Words that leave the meaning as it is. Of two with the same start, the longer comes first.
    const NEUTRAL: &str = "servers server hosts host hypervisor hyperv vcenter vsphere vmware esxi \
        proxmox pve xcpng xen compute failover virtualization membership name nombre nom naam nazwa \
        имя название 名称 名 ha vm id del de du of in s";
    const OTHER_TOPICS: &str =
        "storage disk size role version zfs zpool ceph lvm net vlan dhcp address";
    if !header.has_part(KEYWORDS) || header.has_part(OTHER_TOPICS) {
        return Likeness::Unrelated;
    }
    let mut rest = header.key.clone();
    rest.retain(char::is_alphabetic);
    let words = KEYWORDS.split_whitespace().chain(NEUTRAL.split_whitespace());
    let mut rest = rest.as_str();
    while let Some(after) = words.clone().find_map(|word| rest.strip_prefix(word)) {
        rest = after;
    }
    match rest {
        "" => Likeness::Synonym,
        _ if rest.starts_with("ip") || rest.starts_with("vip") => Likeness::Unrelated,
        _ => Likeness::Similar,
    }
}

/// Finds a cluster column with an unrecognized header, such as “Server pool” or “Farm”, by values that
/// several hosts share.
pub(super) fn find(table: &Table<'_>, mapping: &[(Column, usize)]) -> Option<usize> {
    if mapping.iter().any(|(column, _)| *column == Column::Cluster) {
        return None;
    }
    let by_header = table.header.indexes_where(|header| likeness(header) == Likeness::Synonym);
    // Values such as “Cluster A” qualify under any header, such as “Belongs to”.
    let has_cluster_prefix = |index: &usize| {
        let cells = table.rows.iter().map(|row| row.cell(*index).trim());
        let mut cells = cells.filter(|cell| !cell.is_empty()).peekable();
        cells.peek().is_some() && cells.all(|cell| parse_cluster_name(cell).is_some())
    };
    let by_values = (0..table.header.raw().count()).filter(has_cluster_prefix);
    let candidates: Vec<usize> = by_header.into_iter().chain(by_values).collect();
    let is_read = |index: &usize| mapping.iter().any(|(_, mapped)| mapped == index);
    let mut candidates = candidates.into_iter().filter(|index| !is_read(index));
    candidates.find(|index| has_shared_names(table, *index))
}

/// Whether a column has only names, and two hosts share one.
fn has_shared_names(table: &Table<'_>, index: usize) -> bool {
    let cells = table.rows.iter().map(|row| row.cell(index).trim());
    let cells: Vec<&str> = cells.filter(|cell| !cell.is_empty()).collect();
    let names: Interner<&&str> = cells.iter().collect();
    let is_name = |cell: &&&str| !values::is_amount(cell) && states::parse_bool(cell).is_err();
    names.len() < cells.len() && names.iter().all(is_name)
}

/// Asks if a table without a cluster column mixes hypervisors, or groups its hosts by a column
/// such as “Environment” or “Platform”.
pub(crate) fn possible_clusters(table: &Table<'_>, mapping: &[(Column, usize)]) -> Vec<Inquiry> {
    const KEYWORDS: &str = "\
        environment umgebung entorno environnement ambiente omgeving platform plattform plateforme plataforma \
        piattaforma tenant mandant";
    if mapping.iter().any(|(column, _)| *column == Column::Cluster) {
        return Vec::new();
    }
    // The column has several values, and at least two hosts share one.
    let forms_groups = |index: &usize| {
        let cells = table.rows.iter().map(|row| row.cell(*index).trim());
        let cells: Vec<&str> = cells.filter(|cell| !cell.is_empty()).collect();
        let names: Interner<&str> = cells.iter().copied().collect();
        names.len() > 1 && names.len() < cells.len()
    };
    let mut indexes = table.header.indexes_where(|header| likeness(header) == Likeness::Similar);
    indexes.retain(|index| {
        has_shared_names(table, *index) && mapping.iter().all(|(_, mapped)| mapped != index)
    });
    indexes.extend(table.header.indexes_where(|header| header.is_one_of(KEYWORDS)));
    let inquiry = |place: ColumnPlace, cause, correction| Inquiry {
        name: place.name,
        subject: Subject::Clusters,
        code: code::UNCLEAR_CLUSTERS,
        cause,
        correction,
    };
    let mixed = platform::second_vendor(table).map(|(index, cell)| {
        let place = table.place(index);
        let cause = format!(
            "The hosts run hypervisors from different vendors and cannot form one cluster, but are \
             counted as one. {}",
            place.see_both(cell)
        );
        inquiry(place, cause, "If they are separate clusters, add a “Cluster” column.")
    });
    let groups = indexes.into_iter().filter(forms_groups).map(|index| {
        let place = table.place(index);
        let cause = format!(
            "The column “{}” divides the hosts into groups that may be separate clusters. They are \
             counted as one cluster. {}",
            excerpt(&place.name),
            place.see_cell(table.first_value(index))
        );
        inquiry(place, cause, "If the groups are clusters, rename the column to “Cluster”.")
    });
    mixed.into_iter().chain(groups).collect()
}
