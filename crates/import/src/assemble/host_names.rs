//! Resolves the host name in a VM's row to a host of the plan.
//!
//! A host of the VM's own cluster matches first, with or without its domain. Otherwise the match must
//! be unique by full name, short name or the tool's reference.

use headroom_model::base::Lookup;
use headroom_model::model::{HostGroup, member_name};

use crate::inventory::{HostRecord, short_name};

/// Maps each alias of a host (full name, short name or id) to its name in the plan.
#[derive(Default)]
pub(crate) struct HostNames {
    /// The value is empty if several hosts share the alias.
    by_alias: Lookup<String, String>,
}

impl HostNames {
    /// Indexes the plan's hosts. An imported host comes with its record and its cluster index.
    pub(crate) fn new<'a>(
        hosts: impl Iterator<Item = (&'a HostGroup, Option<(&'a HostRecord, u32)>)>,
    ) -> HostNames {
        const MAX_MEMBERS: u32 = 1_000;
        let mut resolver = HostNames::default();
        let mut short_aliases: Vec<(String, String)> = Vec::new();
        for (host, record) in hosts {
            let original_name = record.map_or(&host.name, |(record, _)| &record.host.name);
            for index in 0..host.count.min(MAX_MEMBERS) {
                let name = member_name(&host.name, host.count, index);
                let alias = member_name(original_name, host.count, index);
                short_aliases.push((short_name(&alias), name.clone()));
                if let Some((_, cluster)) = record {
                    resolver.add(scoped_key(&alias, cluster), &name);
                    if short_name(&alias) != alias {
                        resolver.add(scoped_key(&short_name(&alias), cluster), &name);
                    }
                }
                if let Some((record, cluster)) = record.filter(|(record, _)| !record.id.is_empty())
                {
                    resolver.add(scoped_key(&record.id, cluster), &name);
                    resolver.add(record.id.clone(), &name);
                }
                resolver.add(alias, &name);
            }
        }
        for (alias, name) in short_aliases {
            resolver.add(alias, &name);
        }
        resolver
    }

    /// Adds further hosts, for the aliases that resolve to none yet.
    pub(crate) fn or_from(mut self, hosts: &[HostGroup]) -> HostNames {
        for (alias, name) in HostNames::new(hosts.iter().map(|host| (host, None))).by_alias {
            self.by_alias.entry(alias).or_insert(name);
        }
        self
    }

    /// Registers an alias. An alias that two hosts share resolves to neither.
    fn add(&mut self, alias: String, name: &str) {
        let existing = self.by_alias.entry(alias).or_insert_with(|| name.to_owned());
        if existing != name {
            existing.clear();
        }
    }

    /// Resolves `host` for a VM in the cluster with this index. Returns `None` if the name is
    /// unknown or ambiguous.
    pub(crate) fn find(&self, host: &str, cluster: Option<u32>) -> Option<String> {
        let lookup = |alias: &str| self.by_alias.get(alias).filter(|name| !name.is_empty());
        let lookup_in_cluster = |alias: &str| lookup(&scoped_key(alias, cluster?));
        lookup_in_cluster(host)
            .or_else(|| lookup_in_cluster(&short_name(host)))
            .or_else(|| lookup(host))
            .or_else(|| lookup(&short_name(host)))
            .cloned()
    }

    /// Whether several hosts share this name.
    pub(crate) fn is_ambiguous(&self, host: &str) -> bool {
        let aliases = [host.to_owned(), short_name(host)];
        let mut matches = aliases.iter().filter_map(|alias| self.by_alias.get(alias));
        matches.any(String::is_empty)
    }
}

/// The lookup key for an alias within one cluster.
fn scoped_key(host: &str, cluster: u32) -> String {
    format!("{cluster}\0{host}")
}
