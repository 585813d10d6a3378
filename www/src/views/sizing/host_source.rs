//! The choice of the hosts, and its value in the URL.

/// The parameter `onto` of typed hosts with a count.
pub const TYPED: &str = "typed";

/// Where the hosts come from.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum HostSource {
    /// A typed size, with or without a count.
    New,
    /// The hosts that run the VMs today.
    Same,
    /// The cluster at this 1-based position in the fleet.
    Cluster(usize),
    File,
}

impl HostSource {
    /// Reads the parameter `onto`.
    pub fn from_key(key: &str) -> Option<HostSource> {
        match key {
            "" | TYPED => Some(HostSource::New),
            "same" => Some(HostSource::Same),
            "file" => Some(HostSource::File),
            _ => key.parse().ok().map(HostSource::Cluster),
        }
    }

    /// The parameter `onto`, which new hosts omit.
    pub fn key(self) -> Option<String> {
        match self {
            HostSource::New => None,
            HostSource::Same => Some("same".to_owned()),
            HostSource::Cluster(number) => Some(number.to_string()),
            HostSource::File => Some("file".to_owned()),
        }
    }

    pub fn is_in_fleet(self) -> bool {
        matches!(self, HostSource::Cluster(_))
    }
}
