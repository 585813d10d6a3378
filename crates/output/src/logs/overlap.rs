//! Finds the migrations that ran at the same time, and so may have shared a link.

use headroom_model::base::sorting::sort_by;
use headroom_model::units::Percent;

use super::record::{Outcome, Record};

/// The number of earlier and of later migrations that are compared with each one.
const MAX_NEIGHBORS: usize = 64;
/// Two records of one VM are the same migration if they end within this many seconds.
const MAX_END_DIFFERENCE: f64 = 5.0;

/// The indices of the records that have a period, by its start.
fn by_start(records: &[Record]) -> Vec<usize> {
    let mut order =
        Vec::from_iter((0..records.len()).filter(|index| records[*index].period.is_some()));
    sort_by(&mut order, |a, b| records[*a].start().total_cmp(&records[*b].start()));
    order
}

fn neighbors(order: &[usize], position: usize) -> impl Iterator<Item = usize> {
    let window = order.iter().skip(position.saturating_sub(MAX_NEIGHBORS)).take(2 * MAX_NEIGHBORS);
    window.copied().filter(move |index| *index != order[position])
}

/// Keeps the first record of a migration that was logged twice, as by vCenter's events and its tasks.
pub(super) fn merge_repeats(records: &mut Vec<Record>) {
    let (order, mut is_repeat) = (by_start(records), vec![false; records.len()]);
    for (position, &index) in order.iter().enumerate() {
        let own = &records[index];
        is_repeat[index] =
            neighbors(&order, position).filter(|other| *other < index).any(|other| {
                let other = &records[other];
                other.migration.vm == own.migration.vm
                    && (!own.migration.vm.is_empty() || own.migration == other.migration)
                    && (other.end() - own.end()).abs() <= MAX_END_DIFFERENCE
                    && own.start() < other.end()
                    && other.start() < own.end()
            });
    }
    let mut is_repeat = is_repeat.into_iter();
    records.retain(|_| is_repeat.next() == Some(false));
}

/// Sets the sharing of each completed migration that has a period.
pub(super) fn set_sharing(records: &mut [Record]) {
    let order = by_start(records);
    for (position, &index) in order.iter().enumerate() {
        let own = &records[index];
        if own.outcome == Outcome::Completed {
            let others = neighbors(&order, position).map(|other| &records[other]);
            let sharing = sharing(own, others.filter(|other| may_share_link(own, other)));
            records[index].migration.sharing = Some(sharing);
        }
    }
}

/// A link carries both directions at full speed, so only a common source or target counts.
fn may_share_link(own: &Record, other: &Record) -> bool {
    match (&own.hosts, &other.hosts) {
        (_, Some([source, target])) if source == target => false,
        (Some(own), Some(other)) => own[0] == other[0] || own[1] == other[1],
        _ => true,
    }
}

/// A migration's period, divided by the time for which its equal shares add up to the whole link.
fn sharing<'a>(own: &Record, others: impl Iterator<Item = &'a Record>) -> Percent {
    let (start, end) = (own.start(), own.end());
    let others = others.filter(|other| other.start() < end && start < other.end());
    let changes =
        others.flat_map(|other| [(other.start().max(start), 1), (other.end().min(end), -1)]);
    let mut changes = Vec::from_iter(changes.chain([(end, 0)]));
    sort_by(&mut changes, |a, b| a.0.total_cmp(&b.0));
    let (mut now, mut running, mut whole_link) = (start, 1, 0.0);
    for (time, change) in changes {
        whole_link += (time - now) / f64::from(running);
        (now, running) = (time, running + change);
    }
    let factor = if whole_link > 0.0 { (end - start) / whole_link } else { 1.0 };
    Percent::new((100.0 * factor + 0.5) as u64)
}
