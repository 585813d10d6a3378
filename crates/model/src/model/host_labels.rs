//! Display names of hosts, either in full or without their shared DNS domain.

use super::{HostLabels, Plan};

impl Plan {
    /// A host's name for text, in the style of [`Plan::host_labels`].
    pub fn host_label<'a>(&self, name: &'a str) -> &'a str {
        name.strip_suffix(self.hidden_domain()).unwrap_or(name)
    }

    /// A host's name without the domain that the hosts share.
    pub fn short_host_name<'a>(&self, name: &'a str) -> &'a str {
        let domain = self.shared_domain().unwrap_or_default();
        name.strip_suffix(domain).unwrap_or(name)
    }

    /// The suffix that host labels omit. It may be empty.
    pub fn hidden_domain(&self) -> &str {
        match self.host_labels {
            HostLabels::Full => "",
            HostLabels::Short => self.shared_domain().unwrap_or_default(),
        }
    }

    /// The domain of all qualified host names, with its leading dot, if they stay distinct without it.
    fn shared_domain(&self) -> Option<&str> {
        let parts = self.hosts.iter().map(|host| {
            let dot = host.name.find('.').filter(|dot| *dot > 0);
            let (stem, domain) = host.name.split_at(dot.unwrap_or(host.name.len()));
            (stem.trim_end_matches(char::is_numeric), domain, host.count)
        });
        let qualified = parts.clone().filter(|(_, domain, _)| !domain.is_empty());
        let (_, shared, _) = qualified.clone().next()?;
        let is_dns_name = shared.contains(char::is_alphabetic) && !shared.contains(' ');
        let is_distinct = parts.clone().all(|(stem, domain, count)| match domain {
            "" => qualified.clone().all(|(other, ..)| other != stem),
            // The members of a group may be numbered in the domain.
            _ => domain == shared && (count <= 1 || !shared.contains(char::is_numeric)),
        });
        (is_dns_name && is_distinct).then_some(shared)
    }
}
