//! The `estimate` subcommand, which calculates the migration times of one VM without a plan.

use std::convert::Infallible;

use clap::Arg;
use clap::builder::StringValueParser;
use headroom_migration::estimate::{EstimateRequest, estimate};
use headroom_model::units::parse_links;
use headroom_output::estimate as format;

use crate::answer::{Answer, Message, Output, Refusal, refusal};
use crate::flags::{Flags, HasFlags, flag, keys, number, switch};
use crate::format::TextOrJson;
use crate::platform;
use crate::suggesting::suggesting;

const AFTER_HELP: &str = "\
Examples:
  headroom estimate --memory 64GiB --in-use 40GiB --link-speed 10GbE
  headroom estimate --memory 32GiB --platform proxmox-ve --disk 500GB
  headroom estimate --memory 256GiB --workload busy --max-duration 5min";

/// The arguments of `estimate`.
#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub struct Arguments {
    #[command(flatten)]
    flags: Flags<EstimateRequest>,
    /// Also show other workloads, remedies and all assumptions
    #[arg(long)]
    details: bool,
    #[command(flatten)]
    format: TextOrJson,
}

#[rustfmt::skip]
impl HasFlags for EstimateRequest {
    fn flags() -> Vec<Arg> {
        vec![
            number("memory", "SIZE", "The VM's memory, such as 64GiB").required(true),
            number("in-use", "SIZE", "The memory in use, including the guest's caches, such as 40GiB or 60%"),
            number("link-speed", "SPEED", "The migration links, such as 2.5, 25G or 2x25G (default: 10G)"),
            flag("platform", "NAME", "The platform: hyper-v, vmware, proxmox, xcp-ng, xenserver, kvm, kubevirt (or openshift, harvester), cloudstack, opennebula, openstack, ovirt, nutanix, azure-local or ganeti. A version may follow, as in hyper-v-2025 (default: hyper-v)")
                .value_parser(platform::key_parser()).hide_possible_values(true),
            flag("workload", "NAME", "One of idle, general (or typical), file-server, database-read, database-write (or busy) and cache. The default is general")
                .value_parser(suggesting(keys::<Self>("workload"), workload_key)).hide_possible_values(true),
            flag("transport", "NAME", "On Hyper-V, one of compression (default), tcp, smb and rdma (SMB Direct). On KVM, tcp (default), parallel (multifd), tunnel or rdma. On Proxmox VE, tcp (default, through SSH) or insecure, which sends memory unencrypted")
                .value_parser(suggesting(keys::<Self>("transport"), StringValueParser::new())).hide_possible_values(true),
            number("links", "N", "The number of migration links per host (default: 1)"),
            number("streams", "N", "The parallel connections of one migration, such as QEMU's multifd channels"),
            number("dirty-rate", "RATE", "The rate at which the guest changes memory, such as 200MB/s"),
            number("working-set", "SIZE", "The memory that the guest rewrites continually, such as 4GiB"),
            number("throughput", "RATE", "The measured network throughput of one migration, such as 900MB/s"),
            number("setup", "TIME", "The time that a migration takes in addition to its copy, such as 5s"),
            number("storage-throughput", "RATE", "The rate at which a host reads and writes the storage, such as 500MB/s"),
            number("disk", "SIZE", "The data on local disks that must be copied, such as 500GB. Without it, storage is shared"),
            number("disk-write-rate", "RATE", "The rate at which the guest writes to those disks, such as 10MB/s").requires("disk"),
            switch("replicated", "The target host has a replica of those disks, so only changes are copied").requires("disk"),
            number("downtime-limit", "TIME", "The hypervisor's downtime limit, if you changed it, such as 1s"),
            number("max-downtime", "TIME", "Find the link speed at which a live migration has at most this downtime, such as 500ms"),
            number("max-duration", "TIME", "Find the link speed at which a live migration takes at most this long, such as 2min"),
        ]
    }
}

/// Replaces the everyday name of a workload with its key.
fn workload_key(name: &str) -> Result<String, Infallible> {
    let key = match name {
        "typical" => "general",
        "busy" => "database-write",
        key => key,
    };
    Ok(key.to_owned())
}

/// Calculates the estimate and renders it.
pub fn run(arguments: &Arguments) -> Result<Answer, Refusal> {
    let mut request = EstimateRequest::default();
    arguments.flags.read(&mut request, &[])?;
    let count =
        arguments.flags.texts("link-speed").pop().and_then(|text| parse_links(text).ok()?.0);
    if count.is_some() && count != request.links {
        let text = "--link-speed and --links give different numbers of links. Remove one of them.";
        return Err(Message::error(text).into());
    }
    let estimate = estimate(&request).map_err(refusal)?;
    Ok(Answer::new(if arguments.format.is_json() {
        Output::Json(format::to_json(&estimate))
    } else {
        Output::Text(format::outline(&estimate, arguments.details))
    }))
}
