//! Reads the request of a migration estimate from JSON, with the units of plan files.

use headroom_document::document;
use headroom_migration::estimate::EstimateRequest;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::WorkloadProfile;
use headroom_model::settings::choices::Choice;
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::{BitRate, ByteRate, DiskSpace, Memory, excerpt, seconds};
use serde::Deserialize;

use headroom_model::base::code;

/// The VM and network of a migration estimate. Omitted fields have defaults.
#[derive(Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct EstimateInput {
    /// The VM's memory.
    memory_mib: f64,
    /// The key of a platform or of one of its versions, or of a cluster manager such as `kubevirt` or `ovirt`. The default is `hyper-v-2022`.
    platform: Option<String>,
    /// Without a workload, an idle, a typical and a busy guest are compared.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["idle", "general", "file-server", "database-read", "database-write", "cache", null])))]
    workload: Option<String>,
    /// The speed of one link. The default is 10.
    link_gigabits_per_second: Option<f64>,
    /// The number of links.
    links: Option<u32>,
    /// The parallel connections of one migration.
    streams: Option<u32>,
    /// The memory in use.
    memory_in_use_mib: Option<f64>,
    /// The rate at which the guest changes memory.
    dirty_rate_megabytes_per_second: Option<f64>,
    /// The data on local disks. The default is shared storage.
    disk_mib: Option<f64>,
    /// The rate at which the guest writes to its local disks.
    disk_write_megabytes_per_second: Option<f64>,
    /// Whether the target has a replica of the local disks.
    replicated: Option<bool>,
    /// The hypervisor's downtime limit.
    downtime_limit_milliseconds: Option<f64>,
    /// The downtime for which to find a link speed.
    max_downtime_seconds: Option<f64>,
    /// The total time for which to find a link speed.
    max_duration_seconds: Option<f64>,
    /// The measured network throughput of one migration.
    throughput_megabytes_per_second: Option<f64>,
    /// The memory that the guest rewrites continually.
    working_set_mib: Option<f64>,
    /// The time that a migration takes in addition to its copy.
    setup_milliseconds: Option<f64>,
    /// The rate at which a host reads and writes the storage.
    storage_megabytes_per_second: Option<f64>,
    /// The transport, among those that the platform offers.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["tcp", "compression", "smb", "rdma", "tunnel", "insecure", "parallel", null])))]
    transport: Option<String>,
}

/// Reads the argument of the JavaScript function `estimate`. Negative values become zero, which
/// [`estimate`](headroom_migration::estimate::estimate) rejects.
///
/// # Errors
///
/// Fails if the text is not an object with the documented fields.
pub fn request_from_json(text: &str) -> Result<EstimateRequest, Problem> {
    // Serde would read an array as the fields in their order.
    if !text.trim_start().starts_with('{') {
        return Err(invalid_input("it is not an object"));
    }
    let input: EstimateInput =
        serde_json::from_str(text).map_err(|error| invalid_input(&error.to_string()))?;
    let scaled = |value: f64, unit: f64| (value * unit).round() as u64;
    let memory = |mib| Memory::from_kib(scaled(mib, 1024.0));
    let rate = |megabytes| ByteRate::from_bytes_per_second(scaled(megabytes, 1e6));
    let speed = |gigabits| BitRate::from_bits_per_second(scaled(gigabits, 1e9));
    let disk = |mib| DiskSpace::from_bytes(scaled(mib, 1024.0 * 1024.0));
    let workload = |key: &str| {
        let unknown = || invalid_input(&format!("the workload “{}” is unknown", excerpt(key)));
        WorkloadProfile::of_key(key).ok_or_else(unknown)
    };
    let mut request = EstimateRequest::new(memory(input.memory_mib));
    if let Some(key) = &input.platform
        && !request.set_platform_key(key)
    {
        document::platform(key)?;
    }
    request.workload = input.workload.as_deref().map(workload).transpose()?;
    request.link_speed = input.link_gigabits_per_second.map(speed);
    request.links = input.links;
    request.streams = input.streams;
    request.memory_in_use = input.memory_in_use_mib.map(memory);
    request.dirty_rate = input.dirty_rate_megabytes_per_second.map(rate);
    request.disk = input.disk_mib.map(disk);
    request.disk_write_rate = input.disk_write_megabytes_per_second.map(rate);
    request.replicated = input.replicated.unwrap_or(false);
    let limit = input.downtime_limit_milliseconds;
    request.downtime_limit = limit.map(|milliseconds| seconds(milliseconds / 1e3));
    request.max_downtime = input.max_downtime_seconds.map(seconds);
    request.max_duration = input.max_duration_seconds.map(seconds);
    request.throughput = input.throughput_megabytes_per_second.map(rate);
    request.working_set = input.working_set_mib.map(memory);
    request.setup = input.setup_milliseconds.map(|milliseconds| seconds(milliseconds / 1e3));
    request.storage = input.storage_megabytes_per_second.map(rate);
    if let Some(key) = &input.transport {
        let unknown = || invalid_input(&format!("the transport “{}” is unknown", excerpt(key)));
        request.transport = Some(TransportOption::from_key(key).ok_or_else(unknown)?);
    }
    Ok(request)
}

fn invalid_input(reason: &str) -> Problem {
    Problem::error(
        code::UNREADABLE_OPTIONS,
        Place::Text,
        format!("The input of the estimate cannot be read: {reason}."),
        "Use the fields and values of the type EstimateInput.",
    )
}
