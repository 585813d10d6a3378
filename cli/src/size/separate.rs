//! The text for clusters that stay separate.

use headroom_output::text::Outline;
use headroom_text::report::blocks::Cell;
use headroom_text::report::sizing::separate::{ClusterRow, Total, reasons, table};

/// What follows the tables.
pub const FOOTER: &str = "The clusters stay separate. For the details of one, add --cluster NAME. \
                          To put all VMs into one cluster, add --merge.";

/// Adds the table of one platform and one choice of hosts, and the reasons below it.
pub fn add(outline: &mut Outline, title: &str, rows: &[ClusterRow]) {
    outline.heading(title);
    outline.table(0, &table(&format!("{}.", Total::new(rows).result()), rows));
    let reasons =
        Vec::from_iter(reasons(rows).map(|(name, text)| vec![Cell::from(name), text.into()]));
    if !reasons.is_empty() {
        outline.columns(1, &[], &reasons);
    }
}
