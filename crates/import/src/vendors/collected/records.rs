//! Adds collected clusters to an inventory.

use headroom_model::base::Lookup;
use headroom_model::model::{CheckKind, NoteResult, PlacementRule, Plan};
use headroom_model::units::excerpt;

use super::CollectedCluster;
use super::merge::merge;
use crate::facts::Origin;
use crate::host_evidence::HostPlatform;
use crate::inventory::{HostRecord, Inventory, TableRecord, VmRecord};
use crate::options::Options;
use crate::problems::PlanPart;

impl Inventory {
    /// Adds clusters, each with the name of its file.
    pub(crate) fn add_collected(
        &mut self,
        clusters: &[(String, CollectedCluster)],
        options: &Options,
    ) {
        let Some((_, first)) = clusters.first() else {
            return;
        };
        let clusters = merge(self, clusters);
        if self.hosts.is_empty() && self.vms.is_empty() {
            // The tables describe only collected clusters, whose files have what the tables lack.
            self.facts.retain(|fact| !fact.is_gap);
            self.platform = None;
            self.named_platform.take_if(|_| first.is_version_known);
        }
        self.platform = self.platform.or(Some(first.plan.platform));
        if first.is_version_known {
            self.named_platform = self.named_platform.or(Some(first.plan.platform));
        }
        for merged in clusters {
            let (file, cluster) = (&merged.file, &merged.cluster);
            let name = cluster.name.clone();
            self.tables.push(TableRecord {
                location: excerpt(file),
                description: format!(
                    "a collected inventory of {}",
                    cluster.plan.platform.facts().name
                ),
                rows: cluster.plan.hosts.len() + cluster.plan.vms.len(),
                ..TableRecord::default()
            });
            self.hosts.extend(cluster.plan.hosts.iter().zip(merged.cores_assumed).map(
                |(host, cores_assumed)| HostRecord {
                    cluster: name.clone(),
                    has_cluster_column: true,
                    cores_assumed,
                    evc_enabled: cluster.hides_processor,
                    stated_fields: cluster.stated_fields.clone(),
                    platform: HostPlatform {
                        from_format: Some(cluster.plan.platform),
                        named: cluster.is_version_known.then_some(cluster.plan.platform),
                        ..HostPlatform::default()
                    },
                    ..HostRecord::from(host.clone())
                },
            ));
            let rules: Lookup<&String, &PlacementRule> =
                cluster.plan.rules.iter().map(|rule| (&rule.name, rule)).collect();
            for vm in &cluster.plan.vms {
                let mut record = VmRecord { cluster: name.clone(), ..VmRecord::from(vm.clone()) };
                let names = std::mem::take(&mut record.vm.rules);
                record.rules = names
                    .iter()
                    .filter_map(|name| rules.get(name))
                    .map(|&rule| rule.clone())
                    .collect();
                self.vms.push(record);
            }
            for mut record in merged.additional_vms {
                record.cluster = name.clone();
                // An HA state on one record would mark all records without one as unprotected.
                record.vm.highly_available &= record.ha_state.take() != Some(false);
                self.vms.push(record);
            }
            let host = cluster.plan.hosts.first().map(|host| host.name.clone());
            let origin =
                Origin { cluster: name, host: host.unwrap_or_default(), file: String::new() };
            self.add_findings(&origin, cluster);
            for (warning, note) in merged.warnings {
                self.problems.push_for(origin.clone(), warning, note);
            }
            if let Some(is_enabled) = cluster.plan.policy.ha_enabled {
                self.set_ha(origin.clone(), is_enabled);
            }
            if let Some(date) = cluster.plan.inventory_date {
                self.set_date(origin.clone(), date);
            }
            let settings = Plan { hosts: Vec::new(), vms: Vec::new(), ..cluster.plan.clone() };
            let has_own_platform =
                options.platform.is_none() && self.platform != Some(settings.platform);
            self.add_fact(origin, move |plan| {
                if has_own_platform {
                    plan.platform = settings.platform;
                }
                copy_settings(&settings, plan);
            });
        }
    }

    /// Adds the notes and warnings of a cluster.
    pub(crate) fn add_findings(&mut self, origin: &Origin, cluster: &CollectedCluster) {
        if let Some(free) = cluster.free_space {
            self.add_fact(origin.clone(), move |plan| free.apply(plan));
        }
        let guesses = cluster.guesses.clone();
        self.add_guesses(origin.clone(), move |_| guesses.clone());
        for note in &cluster.plan.import_notes {
            self.note(origin.clone(), note.clone());
        }
        for warning in cluster
            .limited_disks_warning
            .iter()
            .chain(&cluster.restart_warning)
            .chain(&cluster.warnings)
        {
            self.problems.push_for(origin.clone(), warning.clone(), None);
        }
        if let Some(warning) = &cluster.local_disks_warning {
            let mark = self.problems.mark();
            let note = Some((CheckKind::Storage, NoteResult::Failed));
            self.problems.push_for(origin.clone(), warning.clone(), note);
            self.problems.attribute_to_names(mark, PlanPart::Vms, &cluster.single_host_names());
        }
    }
}

/// Copies the settings that a reader has set, and keeps the plan's other settings.
fn copy_settings(from: &Plan, plan: &mut Plan) {
    let (imported, policy) = (&from.policy, &mut plan.policy);
    if from.platform == plan.platform {
        policy.scheduler = imported.scheduler.or(policy.scheduler);
        policy.after_failure = imported.after_failure.or(policy.after_failure);
        plan.pacemaker.clone_from(&from.pacemaker);
        plan.platform_version = from.platform_version.or(plan.platform_version);
    }
    if imported.witness.is_some() || imported.two_node.is_some() {
        policy.two_node = imported.two_node;
    }
    if imported.cpu_load.is_some() {
        policy.cpu_load = imported.cpu_load;
        policy.cpu_load_vcpus = imported.cpu_load_vcpus;
        policy.cpu_load_vm_sum = imported.cpu_load_vm_sum;
        policy.cpu_load_is_peak = imported.cpu_load_is_peak;
    }
    policy.witness = imported.witness.or(policy.witness);
    policy.auto_balance = imported.auto_balance.or(policy.auto_balance);
    policy.quorum = imported.quorum.or(policy.quorum);
    policy.vm_overhead = imported.vm_overhead.or(policy.vm_overhead);
    policy.vcpus_per_core = imported.vcpus_per_core.or(policy.vcpus_per_core);
    // A plan's own storage type is more specific than "external", and has its sizes.
    plan.storage.kind = plan.storage.kind.or(from.storage.kind);
    if plan.storage.kind == from.storage.kind {
        plan.storage.protection = from.storage.protection.or(plan.storage.protection);
        plan.storage.name = plan.storage.name.take().or(from.storage.name.clone());
        for pool in &from.pools {
            if plan.pool_index(&pool.name).is_none() {
                plan.pools.push(pool.clone());
            }
        }
    }
    plan.storage.degraded_volumes.clone_from(&from.storage.degraded_volumes);
    plan.software_ages.extend_from_slice(&from.software_ages);
    copy_timing(from, plan);
}

fn copy_timing(from: &Plan, plan: &mut Plan) {
    let (imported, network) = (&from.network, &mut plan.network);
    network.transport = imported.transport.or(network.transport);
    network.link_speed = imported.link_speed.into_iter().chain(network.link_speed).min();
    network.links = imported.links.or(network.links);
    network.bandwidth_cap = imported.bandwidth_cap.or(network.bandwidth_cap);
    network.insecure = imported.insecure.or(network.insecure);
    network.smb_links = imported.smb_links.or(network.smb_links);
    network.smb_link_speed = imported.smb_link_speed.or(network.smb_link_speed);
    network.tcp_link_speed = imported.tcp_link_speed.or(network.tcp_link_speed);
    network.smb_direct = imported.smb_direct.or(network.smb_direct);
    network.smb_limit = imported.smb_limit.or(network.smb_limit);
    network.streams = imported.streams.or(network.streams);
    network.stream_limit = imported.stream_limit.or(network.stream_limit);
    network.compression_ratio = imported.compression_ratio.or(network.compression_ratio);
    network.concurrent = imported.concurrent.or(network.concurrent);
    let (imported, operations) = (&from.operations, &mut plan.operations);
    operations.starts_at_once = imported.starts_at_once.or(operations.starts_at_once);
    operations.heartbeat_seconds = imported.heartbeat_seconds.or(operations.heartbeat_seconds);
    operations.resiliency = imported.resiliency.or(operations.resiliency);
    operations.resiliency_seconds = imported.resiliency_seconds.or(operations.resiliency_seconds);
}
