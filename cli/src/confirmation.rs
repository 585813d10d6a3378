//! The option `--confirm-update`.

use clap::builder::NonEmptyStringValueParser;
use headroom_import::Cluster;

/// The clusters whose doubtful updates the user accepts.
#[derive(clap::Args, Clone, Default)]
pub struct Confirmation {
    /// Accept an inventory that may be outdated or incomplete, and confirm planned hosts, for all clusters or for the named one
    #[arg(long, value_name = "CLUSTER", num_args = 0..=1, require_equals = true, default_missing_value = ALL, value_parser = NonEmptyStringValueParser::new())]
    confirm_update: Vec<String>,
}

/// The value of the option without a name.
const ALL: &str = "*";

impl Confirmation {
    /// Whether the update of this cluster is confirmed.
    pub fn covers(&self, cluster: &Cluster) -> bool {
        self.confirm_update.iter().any(|name| name == ALL || cluster.matches_name(name))
    }

    /// The names of the confirmed clusters.
    pub fn names(&self) -> impl Iterator<Item = &String> {
        self.confirm_update.iter().filter(|name| *name != ALL)
    }
}
