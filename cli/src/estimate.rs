//! The `estimate` subcommand, which calculates the migration times of one VM without a plan.

use std::time::Duration;

use headroom_migration::estimate::{EstimateRequest, estimate};
use headroom_model::model::WorkloadProfile;
use headroom_model::settings::choices::Choice;
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::{BitRate, ByteRate, DiskSpace, Memory, Percent, parse_percent};
use headroom_output::estimate as format;

use crate::answer::{Answer, Message, Output, Refusal, refusal};
use crate::format::TextOrJson;
use crate::suggesting::suggesting;
use crate::{platform, quantity};

const AFTER_HELP: &str = "\
Examples:
  headroom estimate --memory 64GiB --in-use 40GiB --link-speed 10GbE
  headroom estimate --memory 32GiB --platform proxmox-ve --disk 500GB
  headroom estimate --memory 256GiB --workload busy --max-duration 5min";

/// The arguments of `estimate`.
#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub struct Arguments {
    /// The VM's memory, such as 64GiB
    #[arg(long, value_name = "SIZE", value_parser = quantity::memory, allow_hyphen_values = true)]
    memory: Memory,
    /// The memory in use, including the guest's caches, such as 40GiB or 60%
    #[arg(long, value_name = "SIZE", value_parser = parse_in_use, allow_hyphen_values = true)]
    in_use: Option<InUse>,
    /// The migration links, such as 2.5, 25G or 2x25G (default: 10G)
    #[arg(long, value_name = "SPEED", value_parser = quantity::links, allow_hyphen_values = true)]
    link_speed: Option<(Option<u32>, BitRate)>,
    /// The platform: hyper-v, vmware, proxmox, xcp-ng, xenserver, kvm, kubevirt (or openshift, harvester),
    /// cloudstack, opennebula, openstack, ovirt, nutanix, azure-local or ganeti. A version may follow, as in hyper-v-2025 (default: hyper-v)
    #[arg(long, value_name = "NAME", value_parser = platform::parser(), hide_possible_values = true)]
    platform: Option<platform::Selected>,
    /// One of idle, general (or typical), file-server, database-read, database-write (or busy) and
    /// cache. The default is general
    #[arg(long, value_name = "NAME", value_parser = suggesting(workload_keys(), parse_workload), hide_possible_values = true)]
    workload: Option<WorkloadProfile>,
    /// On Hyper-V, one of compression (default), tcp, smb and rdma (SMB Direct). On KVM, tcp (default), parallel
    /// (multifd), tunnel or rdma. On Proxmox VE, tcp (default, through SSH) or insecure, which sends memory unencrypted
    #[arg(long, value_name = "NAME", value_parser = suggesting(TRANSPORTS.into(), parse_transport), hide_possible_values = true)]
    transport: Option<TransportOption>,
    /// The number of migration links per host (default: 1)
    #[arg(long, value_name = "N", value_parser = quantity::count, allow_hyphen_values = true)]
    links: Option<u32>,
    /// The parallel connections of one migration, such as QEMU's multifd channels
    #[arg(long, value_name = "N", value_parser = quantity::count, allow_hyphen_values = true)]
    streams: Option<u32>,
    /// The rate at which the guest changes memory, such as 200MB/s
    #[arg(long, value_name = "RATE", value_parser = quantity::throughput, allow_hyphen_values = true)]
    dirty_rate: Option<ByteRate>,
    /// The memory that the guest rewrites continually, such as 4GiB
    #[arg(long, value_name = "SIZE", value_parser = quantity::memory, allow_hyphen_values = true)]
    working_set: Option<Memory>,
    /// The measured network throughput of one migration, such as 900MB/s
    #[arg(long, value_name = "RATE", value_parser = quantity::throughput, allow_hyphen_values = true)]
    throughput: Option<ByteRate>,
    /// The time that a migration takes in addition to its copy, such as 5s
    #[arg(long, value_name = "TIME", value_parser = quantity::duration, allow_hyphen_values = true)]
    setup: Option<Duration>,
    /// The rate at which a host reads and writes the storage, such as 500MB/s
    #[arg(long, value_name = "RATE", value_parser = quantity::throughput, allow_hyphen_values = true)]
    storage_throughput: Option<ByteRate>,
    /// The data on local disks that must be copied, such as 500GB. Without it, storage is shared
    #[arg(long, value_name = "SIZE", value_parser = quantity::disk_space, allow_hyphen_values = true)]
    disk: Option<DiskSpace>,
    /// The rate at which the guest writes to those disks, such as 10MB/s
    #[arg(long, value_name = "RATE", value_parser = quantity::throughput, allow_hyphen_values = true, requires = "disk")]
    disk_write_rate: Option<ByteRate>,
    /// The target host has a replica of those disks, so only changes are copied
    #[arg(long, requires = "disk")]
    replicated: bool,
    /// The hypervisor's downtime limit, if you changed it, such as 1s
    #[arg(long, value_name = "TIME", value_parser = quantity::duration, allow_hyphen_values = true)]
    downtime_limit: Option<Duration>,
    /// Find the link speed at which a live migration has at most this downtime, such as 500ms
    #[arg(long, value_name = "TIME", value_parser = quantity::duration, allow_hyphen_values = true)]
    max_downtime: Option<Duration>,
    /// Find the link speed at which a live migration takes at most this long, such as 2min
    #[arg(long, value_name = "TIME", value_parser = quantity::duration, allow_hyphen_values = true)]
    max_duration: Option<Duration>,
    /// Also show other workloads, remedies and all assumptions
    #[arg(long)]
    details: bool,
    #[command(flatten)]
    format: TextOrJson,
}

/// The memory in use, as it was entered.
#[derive(Clone, Copy)]
enum InUse {
    Amount(Memory),
    Share(Percent),
}

fn parse_in_use(text: &str) -> Result<InUse, String> {
    if !text.contains('%') {
        return quantity::memory(text).map(InUse::Amount);
    }
    let is_possible = |share: &Percent| *share > Percent::default() && *share <= Percent::HUNDRED;
    let share = parse_percent(text).ok().filter(is_possible);
    share.map(InUse::Share).ok_or_else(|| "Enter a percentage above 0% and up to 100%.".to_owned())
}

const TRANSPORTS: [&str; 7] =
    ["tcp", "compression", "smb", "rdma", "tunnel", "insecure", "parallel"];

fn parse_transport(name: &str) -> Result<TransportOption, String> {
    TransportOption::from_key(name).ok_or_else(|| format!("Use one of: {}.", TRANSPORTS.join(", ")))
}

fn workload_keys() -> Vec<&'static str> {
    WorkloadProfile::ALL.iter().map(|profile| profile.word().key).collect()
}

fn parse_workload(name: &str) -> Result<WorkloadProfile, String> {
    match name {
        "typical" => Ok(WorkloadProfile::General),
        "busy" => Ok(WorkloadProfile::DatabaseWrite),
        key => WorkloadProfile::of_key(key)
            .ok_or_else(|| format!("Use one of: {}, typical, busy.", workload_keys().join(", "))),
    }
}

/// Calculates the estimate and renders it.
pub fn run(arguments: &Arguments) -> Result<Answer, Refusal> {
    let mut request = EstimateRequest::new(arguments.memory);
    if let Some((key, _)) = arguments.platform {
        request.set_platform_key(key);
    }
    request.link_speed = arguments.link_speed.map(|(_, speed)| speed);
    request.workload = arguments.workload;
    request.transport = arguments.transport;
    request.links = match (arguments.links, arguments.link_speed.and_then(|(count, _)| count)) {
        (Some(links), Some(count)) if links != count => {
            let text =
                "--link-speed and --links give different numbers of links. Remove one of them.";
            return Err(Message::error(text).into());
        }
        (links, count) => links.or(count),
    };
    request.streams = arguments.streams;
    request.memory_in_use = arguments.in_use.map(|in_use| match in_use {
        InUse::Amount(amount) => amount,
        InUse::Share(share) => arguments.memory.share(share),
    });
    request.dirty_rate = arguments.dirty_rate;
    request.working_set = arguments.working_set;
    request.throughput = arguments.throughput;
    request.setup = arguments.setup;
    request.storage = arguments.storage_throughput;
    request.disk = arguments.disk;
    request.disk_write_rate = arguments.disk_write_rate;
    request.replicated = arguments.replicated;
    request.downtime_limit = arguments.downtime_limit;
    request.max_downtime = arguments.max_downtime;
    request.max_duration = arguments.max_duration;
    let estimate = estimate(&request).map_err(refusal)?;
    Ok(Answer::new(if arguments.format.is_json() {
        Output::Json(format::to_json(&estimate))
    } else {
        Output::Text(format::outline(&estimate, arguments.details))
    }))
}
