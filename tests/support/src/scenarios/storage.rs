//! Renders storage fault tolerance and capacity, for plans that specify storage.

use headroom_assess::assess::Assessment;
use headroom_model::units::{DiskSpace, count};
use headroom_solver::survival::storage::Pool;

/// A line for each pool.
pub fn lines(assessment: &Assessment) -> Vec<String> {
    let pools = assessment.ground.data.iter().flat_map(|data| &data.pools);
    pools.map(pool).collect()
}

fn pool(pool: &Pool) -> String {
    let survived = |is_sequential| {
        let survived = pool.with_sequential_failures(is_sequential).tolerated_failures();
        survived.map_or("nothing".to_owned(), |failures| failures.to_string())
    };
    let capacity =
        |capacity: Option<DiskSpace>| capacity.map_or("nothing told".to_owned(), exact_size);
    let name = match pool.storage.name.as_str() {
        "" => String::new(),
        name => format!(" in {name}"),
    };
    format!(
        "data{name}: survive {} at once, {} one after another; written {}, room {}, after a failure {}, with a \
         drive lost on its host {}; kept free {}",
        survived(false),
        survived(true),
        exact_size(pool.storage.used),
        capacity(pool.usable(0)),
        capacity(pool.usable(1)),
        capacity(pool.usable_with_a_lost_drive()),
        exact_size(pool.reserve(pool.storage.holders.len())),
    )
}

/// Formats a size without rounding, in GB if it is a whole number of them and otherwise in bytes.
fn exact_size(space: DiskSpace) -> String {
    const GB: u64 = 1_000_000_000;
    match space.bytes() {
        bytes if bytes.is_multiple_of(GB) => format!("{} GB", count(bytes / GB)),
        bytes => format!("{} bytes", count(bytes)),
    }
}
