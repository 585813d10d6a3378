//! Data protection schemes, with their space overhead and the failures that they tolerate.
//!
//! Invariant: every scheme tolerates fewer missing pieces than it stores. Its overhead is an exact
//! ratio of integers, and greater than 1.
//!
//! Sources: Microsoft, Storage Spaces Direct (fault tolerance, nested resiliency, plan volumes);
//! VMware vSAN documentation and Broadcom KB 394410; Ceph and Proxmox VE administration guides;
//! Nutanix, resilient capacity. Where a table has values for hybrid and all-flash servers, the more
//! conservative hybrid value is used.

use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::sorting::inserted;
use headroom_model::model::{Protection, StorageKind};

use crate::cluster::Storage;

/// A data protection scheme.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Scheme {
    /// The number of pieces (copies or fragments) into which data is stored, each in its own
    /// location.
    pub pieces: u32,
    /// The raw space used per [`Scheme::written`] of data. This is the numerator of the overhead
    /// ratio.
    pub taken: u64,
    /// The denominator of the overhead ratio.
    pub written: u64,
    /// The number of pieces that may be missing while the data stays available.
    pub tolerates: u32,
    /// The number of locations (hosts or fault domains) needed for full protection.
    pub places: u32,
}

/// The scheme of a pool on this number of hosts, or `None` if its storage type does not support the
/// protection.
pub(crate) fn scheme_of(storage: &Storage, hosts: u32) -> Option<Scheme> {
    let holders = storage.holders.iter();
    let drives = holders.map(|holder| holder.drives).min().unwrap_or(0);
    let is_supported = !is_two_rack_s2d(storage)
        || matches!(storage.protection, Protection::TwoCopies | Protection::FourCopies);
    if is_vsan(storage) && storage.protection == Protection::FourCopies {
        let scheme = vsan_four_copies(storage)?;
        let is_express = storage.kind == StorageKind::VsanExpress;
        return Some(if is_express { scheme.with_esa_overhead() } else { scheme });
    }
    // Nutanix keeps its strips when a node fails.
    let hosts =
        if storage.kind == StorageKind::Nutanix { storage.holders.len() as u32 } else { hosts };
    scheme(storage.kind, storage.protection, hosts, drives).filter(|_| is_supported)
}

/// The hosts that a vSAN mirror needs within a site: two for the copies and one for a witness component.
pub(super) const HOSTS_PER_SITE_MIRROR: u32 = 3;

fn is_vsan(storage: &Storage) -> bool {
    matches!(storage.kind, StorageKind::VsanOriginal | StorageKind::VsanExpress)
}

/// Whether this is a stretched vSAN with a mirror in each of its two sites.
pub(super) fn is_mirrored_in_two_sites(storage: &Storage) -> bool {
    is_vsan(storage)
        && storage.protection == Protection::FourCopies
        && matches!(hosts_per_location(storage)[..], [first, second] if first.min(second) >= HOSTS_PER_SITE_MIRROR)
}

/// The number of hosts in each location across which copies are spread.
fn hosts_per_location(storage: &Storage) -> Vec<u32> {
    let mut counts = BTreeMap::<u32, u32>::new();
    for holder in &storage.holders {
        *counts.entry(holder.domain).or_default() += 1;
    }
    counts.into_values().collect()
}

/// The vSAN policy that keeps four copies on these hosts, if there is one.
///
/// Source: Broadcom KB 394978, failure scenarios of stretched clusters.
fn vsan_four_copies(storage: &Storage) -> Option<Scheme> {
    match hosts_per_location(storage).len() {
        // Survives a site, and then one more host.
        _ if is_mirrored_in_two_sites(storage) => Some(copies(4, 3, 2 * HOSTS_PER_SITE_MIRROR + 1)),
        // RAID-1 for n failures needs 2n + 1 fault domains.
        7.. => Some(copies(4, 3, 7)),
        _ => None,
    }
}

/// Whether this is Storage Spaces Direct with its copies spread across two racks or server rooms.
/// Such a pool has two or four copies, and survives the failure of a whole rack.
///
/// Sources: Microsoft, rack-aware clusters of Azure Local; campus clusters of Windows Server 2025.
pub(crate) fn is_two_rack_s2d(storage: &Storage) -> bool {
    let domains: BTreeSet<u32> = inserted(storage.holders.iter().map(|holder| holder.domain));
    storage.kind == StorageKind::StorageSpacesDirect
        && storage.is_apart_by_domain
        && domains.len() == 2
}

/// The scheme that a storage type uses for a protection, on `hosts` hosts with `drives` drives
/// each. `None` if it does not support the protection.
pub fn scheme(
    kind: StorageKind,
    protection: Protection,
    hosts: u32,
    drives: u32,
) -> Option<Scheme> {
    match kind {
        StorageKind::NotTold | StorageKind::External => None,
        StorageKind::StorageSpacesDirect => spaces_direct(protection, hosts, drives),
        StorageKind::VsanOriginal => vsan(kind, protection, hosts),
        StorageKind::VsanExpress => vsan(kind, protection, hosts).map(Scheme::with_esa_overhead),
        StorageKind::Ceph => ceph(protection),
        StorageKind::Nutanix => nutanix(protection, hosts),
        StorageKind::Longhorn | StorageKind::Replicated => match protection {
            Protection::TwoCopies => Some(copies(2, 1, 2)),
            Protection::ThreeCopies => Some(copies(3, 2, 3)),
            _ => None,
        },
    }
}

/// A mirroring scheme. See [`Scheme`] for the other parameters.
const fn copies(copies: u32, tolerates: u32, places: u32) -> Scheme {
    Scheme { pieces: copies, taken: copies as u64, written: 1, tolerates, places }
}

/// An erasure-coding scheme with `data` data fragments and `parity` parity fragments.
const fn parity(data: u32, parity: u32, tolerates: u32, places: u32) -> Scheme {
    Scheme {
        pieces: data + parity,
        taken: (data + parity) as u64,
        written: data as u64,
        tolerates,
        places,
    }
}

fn spaces_direct(protection: Protection, servers: u32, drives: u32) -> Option<Scheme> {
    // Whatever the protection, at most two servers may be missing at any moment.
    Some(match protection {
        Protection::TwoCopies => copies(2, 1, 2),
        Protection::ThreeCopies => copies(3, 2, 3),
        // Two copies in each of two racks survive a rack, and then one more server.
        Protection::FourCopies => copies(4, 3, 4),
        Protection::SingleParity => return None,
        Protection::DualParity => match servers {
            0..=6 => parity(2, 2, 2, 4),
            7..=11 => parity(4, 2, 2, 4),
            // Local parity for two groups of four, and one for both.
            _ => parity(8, 3, 2, 4),
        },
        Protection::NestedMirror if servers == 2 => Scheme { taken: 4, ..copies(2, 1, 2) },
        Protection::NestedParity if servers == 2 => nested_parity(drives),
        Protection::NestedMirror | Protection::NestedParity => return None,
    })
}

/// Nested mirror-accelerated parity. Its overhead is 2 · (m / 0.5 + (1 − m) · d / (d − 1)), where m
/// = 0.1 is the mirrored share and d is the number of capacity drives per server. More than seven
/// drives make no difference.
fn nested_parity(drives: u32) -> Scheme {
    const MIRRORED_TENTHS: u64 = 1;
    const TENTHS: u64 = 10;
    let drives = u64::from(drives.clamp(4, 7));
    Scheme {
        taken: 2 * (2 * MIRRORED_TENTHS * (drives - 1) + (TENTHS - MIRRORED_TENTHS) * drives),
        written: TENTHS * (drives - 1),
        ..copies(2, 1, 2)
    }
}

fn vsan(kind: StorageKind, protection: Protection, hosts: u32) -> Option<Scheme> {
    Some(match protection {
        // With two hosts or sites, the third location is a witness.
        Protection::TwoCopies => copies(2, 1, 3),
        Protection::ThreeCopies => copies(3, 2, 5),
        Protection::SingleParity if kind == StorageKind::VsanOriginal => parity(3, 1, 1, 4),
        Protection::SingleParity if hosts < 6 => parity(2, 1, 1, 3),
        Protection::SingleParity => parity(4, 1, 1, 6),
        Protection::DualParity => parity(4, 2, 2, 6),
        _ => return None,
    })
}

impl Scheme {
    /// Adds the 13.1% file system overhead of vSAN's Express Storage Architecture (ESA), which
    /// applies to both data and redundancy.
    fn with_esa_overhead(self) -> Scheme {
        Scheme { taken: self.taken * 1131, written: self.written * 1000, ..self }
    }

    /// This two-copy scheme with the space of an unsupported protection, if that needs more.
    pub(super) fn with_space_of(self, protection: Protection, storage: &Storage) -> Scheme {
        let (raw, logical) = match protection {
            Protection::TwoCopies | Protection::SingleParity | Protection::DualParity => {
                return self;
            }
            Protection::ThreeCopies => (3, 1),
            Protection::FourCopies | Protection::NestedMirror => (4, 1),
            Protection::NestedParity => {
                let drives = storage.holders.iter().map(|holder| holder.drives).min();
                let nested = nested_parity(drives.unwrap_or(0));
                (nested.taken, nested.written)
            }
        };
        Scheme { taken: self.taken * raw, written: self.written * logical * 2, ..self }
    }
}

/// Ceph blocks writes below `min_size` pieces, so only one of three copies may be missing.
fn ceph(protection: Protection) -> Option<Scheme> {
    Some(match protection {
        Protection::TwoCopies => copies(2, 1, 2),
        Protection::ThreeCopies => copies(3, 1, 3),
        Protection::FourCopies => copies(4, 2, 4),
        Protection::SingleParity => parity(2, 1, 1, 3),
        // One of the two parity fragments must remain.
        Protection::DualParity => parity(4, 2, 1, 6),
        _ => return None,
    })
}

/// A strip of erasure coding leaves one node free for each parity fragment, and has at most four data
/// fragments.
///
/// Source: the table of strip sizes in Nutanix's paper on erasure coding, for AOS 5.
fn nutanix(protection: Protection, nodes: u32) -> Option<Scheme> {
    let strip = |fragments: u32, min_nodes: u32| {
        let data = nodes.saturating_sub(2 * fragments).clamp(2, 4);
        parity(data, fragments, fragments, min_nodes.max(data + fragments))
    };
    Some(match protection {
        Protection::TwoCopies => copies(2, 1, 3),
        Protection::ThreeCopies => copies(3, 2, 5),
        Protection::SingleParity => strip(1, 4),
        Protection::DualParity => strip(2, 6),
        _ => return None,
    })
}
