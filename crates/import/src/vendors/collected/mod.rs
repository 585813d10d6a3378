//! Readers for the output of the scripts in `docs/collect`, and for Pacemaker's CIB.
//!
//! These inputs have a fixed structure, so nothing is guessed from column headers. Each reader returns
//! finished clusters, with an import note for everything that affects a check and could not be used.

mod cluster;
mod corosync;
mod envelope;
pub(crate) mod fields;
mod govc;
mod hyperv;
mod hyperv_devices;
mod hyperv_settings;
mod hyperv_volumes;
mod merge;
mod migration_links;
mod networks;
mod pacemaker;
pub(crate) mod proxmox;
mod proxmox_ceph;
pub(crate) mod proxmox_memory;
mod proxmox_needs;
pub(crate) mod proxmox_storage;
pub(crate) mod records;
mod vsphere;
mod xapi;

use headroom_model::base::problem::Problem;
use headroom_model::model::InventoryDate;
use headroom_model::units::excerpt;

use crate::report::refusal;
pub(crate) use cluster::CollectedCluster;
use headroom_document::limits;
use headroom_model::base::code;

use envelope::Envelope;

/// Whether a text is a collector's output or a CIB.
pub(crate) fn detect(text: &str) -> bool {
    envelope::detect(text) || pacemaker::detect(text)
}

/// Reads the clusters of a text that [`detect`] accepts.
pub(crate) fn read(text: &str) -> Result<Vec<CollectedCluster>, Problem> {
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let (mut outdated, mut date) = (None, None);
    let mut clusters = if envelope::detect(&text) {
        let envelope = Envelope::parse(&text)?;
        outdated = envelope.outdated_warning();
        date = envelope.optional("date").and_then(|text| InventoryDate::parse(text.trim()));
        match envelope.kind {
            "proxmox-ve" => vec![proxmox::read(&envelope)?],
            "xapi" => vec![xapi::read(&envelope)?],
            "hyper-v" => vec![hyperv::read(&envelope)?],
            "vsphere" => vsphere::read(&envelope.object("inventory")?)?,
            "govc" => vsphere::read(&govc::inventory(&envelope)?)?,
            "pacemaker" => vec![pacemaker::read(envelope.required("cib")?, Some(&envelope))?],
            other => return Err(envelope::unsupported_format(other)),
        }
    } else {
        vec![pacemaker::read(&text, None)?]
    };
    clusters.retain(|cluster| !cluster.plan.hosts.is_empty());
    if clusters.is_empty() {
        return Err(malformed_input("it lists no hosts"));
    }
    for cluster in &mut clusters {
        cluster.warnings.extend(outdated.clone());
        cluster.plan.inventory_date = date;
        cluster.finish();
    }
    Ok(clusters)
}

fn malformed_input(reason: &str) -> Problem {
    refusal(
        code::UNKNOWN_KIND,
        format!("The collected inventory cannot be read, because {reason}."),
        "Collect it again, and copy all of the output.",
    )
}

fn too_many_hosts(cluster: &str) -> Problem {
    refusal(
        code::TOO_MANY_ROWS,
        format!("The cluster {} has more than {} hosts.", excerpt(cluster), limits::HOSTS),
        "Import a smaller cluster.",
    )
}
