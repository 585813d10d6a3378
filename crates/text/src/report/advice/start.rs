//! Describes the best host for a new VM.

use headroom_analysis::advice::start::{HostRating, HostRatings, MAX_STARS};
use headroom_model::base::words::counted;

use super::super::blocks::{Block, Cell, Row, Table, TextSection};
use super::super::headroom::vm_size;
use super::outcome::{status_after_change, verdict_line};
use crate::report::advice::method_note;

/// Describes the candidate hosts for a new VM, best first.
pub fn start(ratings: &HostRatings) -> TextSection {
    let vm_size = vm_size(ratings.size);
    let best = ratings.hosts.iter().find(|rating| rating.stars > 0);
    let headline = match best {
        Some(best) => format!(
            "The best host for a new VM of {vm_size} is {}{}. {}",
            best.host,
            consolidation_clause(ratings, best),
            status_after_change(&best.then.uncounted_summary())
        ),
        None if ratings.hosts.is_empty() => format!("No host has capacity for a VM of {vm_size}."),
        None => format!(
            "No host was found that can take a new VM of {vm_size} without making the cluster less safe or \
             filling the storage."
        ),
    };
    let full_hosts_note = (ratings.full > 0).then(|| {
        let hosts = counted(ratings.full as u64, "host has", "hosts have");
        Block::Note(format!("{hosts} no capacity for the VM."))
    });
    let rows = ratings.hosts.iter().map(|rating| Row {
        changed: Some(Box::new(rating.plan.clone())),
        ..Row::from(vec![
            Cell::from(rating.host.clone()),
            format_stars(rating.stars).into(),
            format_stars(rating.stars_to_fill).into(),
            rating.left.to_string().into(),
            resulting_verdict(rating).into(),
        ])
    });
    let table = Table::new(
        "Hosts for a new VM, best first",
        ["Host", "Load balancing", "Consolidation", "Free memory", "Result"],
        rows,
    );
    let table = (!ratings.hosts.is_empty()).then_some(Block::Table(table));
    let note = "A host is rated only if the cluster still tolerates as many failures and the disks fit. For load \
     balancing, a larger share of free memory earns more stars. For consolidation, a smaller share does. \
     The VM has the size that is used for headroom.";
    TextSection {
        headline,
        blocks: table.into_iter().chain(full_hosts_note).chain([method_note(note)]).collect(),
    }
}

/// Names the best host for consolidation. Empty if `best` is just as good for that.
fn consolidation_clause(ratings: &HostRatings, best: &HostRating) -> String {
    let fullest = ratings.hosts.iter().rev().max_by_key(|rating| rating.stars_to_fill);
    match fullest {
        Some(rating) if rating.stars_to_fill > best.stars_to_fill => {
            format!(", or {} if you want to consolidate", rating.host)
        }
        _ => String::new(),
    }
}

fn resulting_verdict(rating: &HostRating) -> String {
    verdict_line(&rating.then.uncounted_summary())
}

fn format_stars(stars: u32) -> String {
    if stars == 0 {
        return "not proved safe".to_owned();
    }
    let filled = "★".repeat(stars as usize);
    let empty = "☆".repeat((MAX_STARS - stars) as usize);
    format!("{filled}{empty} {stars} of {MAX_STARS}")
}
