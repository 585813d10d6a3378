//! Parses one table row into a host, VM or cluster record.

use crate::assemble::processors;
use crate::base::problem::Problem;
use crate::cells::amounts::{read_megahertz, read_memory};
use crate::cells::ha;
use crate::cells::list::Entry;
use crate::cells::names::some_name;
use crate::cells::not_with;
use crate::cells::remarks;
use crate::cells::state_codes;
use crate::cells::states::{self, Held};
use crate::cells::values;
use crate::clusters::cluster::ClusterName;
use crate::facts::Origin;
use crate::headers::columns::Column;
use crate::headers::header::RowKind;
use crate::headers::titles::{compact, folded};
use crate::host_evidence::{HostPlatform, HostTotals};
use crate::inventory::{ClusterRecord, HostRecord, Standing, VmRecord};
use crate::model::{HostGroup, HostState, Power, Priority, VmGroup, VmMemory};
use crate::problems::Problems;
use crate::settings::storage_memory::is_controller;
use crate::transforms::vm_names::vm_id;
use crate::units::{self, Megahertz, Memory};
use crate::vendors::hyperv_witness;

/// The host of a row.
pub(crate) fn host(entry: &Entry<'_>, problems: &mut Problems) -> Result<HostRecord, Problem> {
    let name = some_name(entry.text(Column::Name).unwrap_or_default(), entry.line())?;
    let state = host_state(entry, problems).unwrap_or_default();
    // Nobody can ask a host that is offline how large it is, and some lists do not say it.
    let may_lack = |columns: &[Column]| {
        let is_said = columns.iter().any(|&column| entry.has_column(column));
        state == HostState::Offline || !is_said
    };
    let memory = match entry.some_memory(Column::Memory)? {
        None if may_lack(&[Column::Memory]) => Memory::ZERO,
        memory => memory.ok_or_else(|| entry.missing("memory"))?,
    };
    let percent = entry.read(Column::CpuPercent, values::count)?;
    let threads = entry.read(Column::Threads, values::count)?;
    let threads = threads.or(percent.map(|percent| percent / 100));
    let counted = cores(entry, threads)?;
    let threads = match (threads, counted) {
        (None, Some(cores)) => threads_of(entry, cores)?,
        (threads, _) => threads,
    };
    let cores = match counted.or(threads) {
        None if may_lack(&[
            Column::Cores,
            Column::Cpus,
            Column::Threads,
            Column::Sockets,
            Column::CpuPercent,
        ]) =>
        {
            0
        }
        cores => cores.ok_or_else(|| entry.missing("number of cores"))?,
    };
    let mut cluster = cluster_name(entry);
    // A host that is explicitly in no cluster is a cluster of its own.
    if cluster.name.is_empty() && entry.text(Column::Cluster).is_some() {
        cluster.name.clone_from(&name);
    }
    let mut host = HostGroup::new(&name, memory, cores);
    host.count = entry.number(problems);
    host.threads = threads;
    host.clock = clock(entry, cores, problems).unwrap_or(host.clock);
    host.reserve = entry.optional_amount(Column::Reserve, read_memory, problems);
    host.fault_domain = entry
        .text(Column::FaultDomain)
        .and_then(|cell| fault_domain(cell).0);
    host.state = state;
    host.processor = processors::of(entry);
    Ok(HostRecord {
        host,
        cluster,
        has_cluster_column: entry.has_column(Column::Cluster) || entry.has_column(Column::Parent),
        is_of_tool: false,
        id: entry.owned(Column::Id),
        line: entry.line(),
        list: 0,
        cores_assumed: counted.is_none() && threads.is_some(),
        is_only_named: false,
        noted: remarks::of(entry),
        hides_processor: processors::are_hidden(entry),
        platform: HostPlatform::default(),
        totals: HostTotals::default(),
        cpu_load: None,
        findings: Vec::new(),
    })
}

/// The cluster that a row names, and where it is.
pub(crate) fn cluster_name(entry: &Entry<'_>) -> ClusterName {
    // Hosts that stand alone are in this folder of their datacenter, whatever its language.
    const FOLDER: &str = "host";
    let is_alone = entry.text(Column::StandAlone).map(states::truth) == Some(Ok(true));
    let parent = entry
        .text(Column::Parent)
        .filter(|name| *name != FOLDER && !is_alone);
    let name = entry.text(Column::Cluster).or(parent);
    let name = name.filter(|name| !states::says_none(name));
    ClusterName {
        name: name.unwrap_or_default().to_owned(),
        datacenter: entry.owned(Column::Datacenter),
        source: entry.owned(Column::Source),
    }
}

impl Entry<'_> {
    /// What the row says about its cluster.
    pub(crate) fn origin(&self) -> Origin {
        let host = match self.list().kind {
            RowKind::Hosts | RowKind::HostFacts => Column::Name,
            _ => Column::CurrentHost,
        };
        let cluster = match self.list().kind {
            RowKind::Clusters => ClusterName {
                name: self.owned(Column::Name),
                ..cluster_name(self)
            },
            _ => cluster_name(self),
        };
        Origin {
            cluster,
            host: self.owned(host),
            file: self.list().cluster.clone(),
        }
    }
}

/// How a host is: the worst that its columns say. One that cannot be read may say worse, and is named.
pub(crate) fn host_state(entry: &Entry<'_>, problems: &mut Problems) -> Option<HostState> {
    type Read = fn(&str) -> Result<HostState, String>;
    const COLUMNS: [(Column, Read); 13] = [
        (Column::Maintenance, states::maintenance),
        (Column::HostState, states::host_state),
        (Column::NodeState, state_codes::node_state),
        (Column::ConnectionState, state_codes::connection_state),
        (Column::NebulaHost, state_codes::nebula_host),
        (Column::CommunicationState, state_codes::communication_state),
        (Column::Enabled, states::enabled_state),
        (Column::Live, states::live_state),
        (Column::NodeConditions, node_conditions),
        (Column::SaidState, states::reported_state),
        (Column::OtherState, states::other_state),
        (Column::Condition, states::condition),
        (Column::HaState, ha::ha_of_host),
    ];
    let mut worst = None;
    // “Maintenance” may be that of a contract, with the day on which it ends.
    let is_date = |cell: &&str| cell.len() > 4 && cell.starts_with(|c: char| c.is_ascii_digit());
    for (column, read) in COLUMNS {
        for cell in entry.texts(column).filter(|cell| !is_date(cell)) {
            let state = entry.or_nothing(read(cell).map(Some), problems);
            worst = match (worst, state) {
                (Some(known), Some(state)) => Some(states::worse(known, state)),
                (known, state) => known.or(state),
            };
        }
    }
    if entry.text(Column::OutSince).is_some() {
        worst = Some(HostState::Offline);
    }
    let beside = entry.text(Column::Name).and_then(beside_name);
    match (worst, beside) {
        (Some(known), Some(state)) => Some(states::worse(known, state)),
        (known, state) => known.or(state),
    }
}

/// The number of cores, or what it follows from.
fn cores(entry: &Entry<'_>, threads: Option<u32>) -> Result<Option<u32>, Problem> {
    let read = |column| entry.read(column, values::count);
    if let Some(cores) = read(Column::Cores)? {
        return Ok(Some(cores));
    }
    let cpus = read(Column::Cpus)?;
    let sockets = read(Column::Sockets)?.or(cpus);
    if let (Some(sockets), Some(each)) = (sockets, read(Column::CoresPerSocket)?) {
        return Ok(Some(sockets.saturating_mul(each)));
    }
    if cpus.is_some() {
        return Ok(cpus);
    }
    let each = read(Column::ThreadsPerCore)?.filter(|&each| each > 0);
    Ok(threads.zip(each).map(|(threads, each)| threads / each))
}

fn threads_of(entry: &Entry<'_>, cores: u32) -> Result<Option<u32>, Problem> {
    let each = entry.read(Column::ThreadsPerCore, values::count)?;
    Ok(each.map(|each| cores.saturating_mul(each)))
}

/// The clock of a core. A list may have that of all cores together, whatever its title says.
fn clock(entry: &Entry<'_>, cores: u32, problems: &mut Problems) -> Option<Megahertz> {
    /// No core of today is faster.
    const FASTEST: u64 = 10_000;
    let mut read = |column| entry.optional_amount(column, read_megahertz, problems);
    let (each, all) = match read(Column::Clock) {
        Some(clock) if clock.mhz() > FASTEST => (None, Some(clock)),
        clock => (clock, read(Column::TotalClock)),
    };
    let all = all.filter(|_| cores > 0);
    each.or(all.map(|all| Megahertz::new(all.mhz() / u64::from(cores))))
}

/// The number of vCPUs, or what it follows from.
fn vcpus(entry: &Entry<'_>) -> Result<Option<u32>, Problem> {
    let read = |column| entry.read(column, values::count);
    if let Some(vcpus) = read(Column::Vcpus)? {
        // Nutanix calls a socket a vCPU.
        let per_vcpu = "numcorespervcpu, corespervcpu, numberofcorespervcpu";
        let cores = read(Column::CoresPerSocket).ok().flatten();
        let cores = cores.filter(|&cores| cores > 0 && entry.field(per_vcpu).is_some());
        return Ok(Some(vcpus.saturating_mul(cores.unwrap_or(1))));
    }
    let sockets = read(Column::Sockets)?;
    let each = read(Column::CoresPerSocket)?;
    let threads = read(Column::ThreadsPerCore)?.unwrap_or(1);
    let is_said = sockets.is_some() || each.is_some();
    let cores = sockets.unwrap_or(1).saturating_mul(each.unwrap_or(1));
    Ok(is_said.then_some(cores.saturating_mul(threads)))
}

/// The VM of a row.
pub(crate) fn vm(entry: &Entry<'_>, problems: &mut Problems) -> Result<VmRecord, Problem> {
    let name = if !entry.has_column(Column::Name) && entry.list().header.lists_unnamed_vms() {
        format!("VM in row {}", entry.line())
    } else {
        some_name(entry.text(Column::Name).unwrap_or_default(), entry.line())?
    };
    let vcpus = vcpus(entry)?;
    let mut vm = VmGroup::new(&name, Memory::ZERO, vcpus.unwrap_or(1));
    let size_names = match entry.text(Column::Memory) {
        None => entry.texts(Column::SizeName).map(str::to_owned).collect(),
        Some(_) => Vec::new(),
    };
    vm.memory = match memory(entry) {
        Err(_) if !size_names.is_empty() => VmMemory::Static(Memory::ZERO),
        memory => memory?,
    };
    vm.count = entry.number(problems);
    let (power, held) = state_codes::power(entry)?;
    vm.power = power;
    let is_said = entry.text(Column::Agent).map(states::truth) == Some(Ok(true));
    let is_agent = is_said || is_agent(&name);
    set_wishes(&mut vm, entry, problems);
    if is_agent {
        vm.highly_available = false;
        vm.host_bound = !vm.current_hosts.is_empty();
    }
    // A VM that is off needs no protection, and vSphere may say so.
    let is_protected = match vm.power {
        Power::Running => entry.optional(Column::Protected, ha::is_protected, problems),
        Power::Stopped => None,
    };
    Ok(VmRecord {
        vm,
        cluster: cluster_name(entry),
        id: vm_id(entry),
        line: entry.line(),
        list: 0,
        is_of_tool: true,
        standing: standing(entry),
        held: if is_agent { Some(Held::Agent) } else { held },
        has_vcpus: vcpus.is_some(),
        size_names,
        ha_state: entry.text(Column::HaState).map(states::ha_state),
        is_protected,
        datastore: entry
            .text(Column::Path)
            .and_then(values::datastore)
            .unwrap_or_default(),
        rules: Vec::new(),
        findings: Vec::new(),
    })
}

/// The VM of a row that has a name and vCPUs, in a table without memory.
pub(crate) fn vm_without_memory(entry: &Entry<'_>) -> Option<VmRecord> {
    let mut vm = VmGroup::new(entry.text(Column::Name)?, Memory::ZERO, vcpus(entry).ok()??);
    vm.current_hosts
        .extend(entry.text(Column::CurrentHost).map(str::to_owned));
    Some(VmRecord {
        cluster: cluster_name(entry),
        line: entry.line(),
        list: entry.list().number,
        ..VmRecord::from(vm)
    })
}

/// Whether a VM is a part of its platform that lives and dies with its host: the agents of vSphere's
/// cluster services, and the controllers of Nutanix' storage.
fn is_agent(name: &str) -> bool {
    is_controller(name)
        || ["vCLS-", "vCLS ("]
            .iter()
            .any(|start| name.starts_with(start))
}

/// What a row can do without: where the VM runs and may run, what it reserves, what it matters.
fn set_wishes(vm: &mut VmGroup, entry: &Entry<'_>, problems: &mut Problems) {
    let names = |column| entry.text(column).map(values::names).unwrap_or_default();
    vm.current_hosts = names(Column::CurrentHost);
    // Xen Orchestra says of a VM that is halted that its pool contains it.
    let is_pool = vm.current_hosts.first().map(String::as_str) == entry.text(Column::Cluster);
    if is_pool && entry.has_column(Column::HaState) {
        vm.current_hosts.clear();
    }
    vm.possible_owners = names(Column::PossibleOwners);
    vm.preferred_owners = names(Column::PreferredOwners);
    vm.anti_affinity = anti_affinity(entry);
    vm.affinity = entry.text(Column::Affinity).map(str::to_owned);
    vm.contact = entry.text(Column::Contact).map(str::to_owned);
    let mut memory = |column| entry.optional_amount(column, read_memory, problems);
    vm.memory_in_use = memory(Column::MemoryInUse).filter(|&amount| amount > Memory::ZERO);
    vm.memory_reservation = memory(Column::MemoryReservation).unwrap_or_default();
    let mut disk = |columns: &[Column]| {
        columns
            .iter()
            .find_map(|&column| entry.disk(column, problems))
    };
    vm.disk = disk(&[Column::Disk, Column::FirstDisk]);
    vm.disk_used = disk(&[Column::DiskUsed]);
    let reserved = entry.optional_amount(Column::CpuReservation, read_megahertz, problems);
    vm.cpu_reservation = reserved.unwrap_or_default();
    if !state_codes::is_priority_of_its_own(entry) {
        let priority = entry.optional(Column::Priority, values::priority, problems);
        set_priority(vm, priority);
    }
    if let Some(answer) = entry.optional(Column::HighlyAvailable, ha::is_protected, problems) {
        vm.highly_available = answer;
    }
    let is_bound = entry.optional(Column::HostBound, states::truth, problems);
    vm.host_bound = is_bound.unwrap_or_default();
    vm.restarts_to_move = entry
        .text(Column::Container)
        .is_some_and(values::is_container);
    let rate = |text: &str| units::parse_byte_rate(text).map_err(|error| error.to_string());
    vm.workload.dirty_rate = entry.optional_amount(Column::DirtyRate, rate, problems);
}

/// Fixed memory, or dynamic memory with its limits. What a stopped VM is assigned (nothing) says
/// nothing about it: it needs what it starts with.
fn memory(entry: &Entry<'_>) -> Result<VmMemory, Problem> {
    let startup = entry.some_memory(Column::Startup)?;
    let assigned = entry.some_memory(Column::Assigned)?;
    // Only dynamic memory is another amount now than at the start.
    let has_changed = startup.is_some() && assigned.is_some() && startup != assigned;
    let is_dynamic = entry.read(Column::Dynamic, states::truth)?;
    let minimum = entry.some_memory(Column::Minimum)?;
    let maximum = entry.some_memory(Column::Maximum)?;
    // Hyper-V says 1 TiB of VMs whose memory is fixed.
    let has_limits = minimum < maximum && maximum.is_some_and(|most| most < Memory::from_gib(1024));
    let may_grow = startup.is_some() && startup < maximum && has_limits;
    let minimum = minimum.or(startup.filter(|_| may_grow));
    let is_dynamic = is_dynamic.unwrap_or(has_changed || has_limits && minimum.is_some());
    if let (true, Some(startup), Some(minimum), Some(maximum)) =
        (is_dynamic, startup, minimum, maximum)
    {
        return Ok(VmMemory::Dynamic {
            startup,
            minimum,
            maximum,
            assigned,
        });
    }
    let fixed = entry.some_memory(Column::Memory)?;
    let fixed = fixed.or(startup.max(assigned));
    fixed
        .map(VmMemory::Static)
        .ok_or_else(|| entry.missing("memory"))
}

/// What a cell says about restarts; `Some(None)`: there are none.
fn set_priority(vm: &mut VmGroup, said: Option<Option<Priority>>) {
    match said {
        Some(Some(priority)) => vm.priority = priority,
        Some(None) => vm.highly_available = false,
        None => {}
    }
}

/// PowerShell writes the type of a collection into CSV, not what is in it.
fn anti_affinity(entry: &Entry<'_>) -> Option<String> {
    let Some(name) = entry.text(Column::AntiAffinity) else {
        return not_with::group(entry);
    };
    (!name.starts_with("System.")).then(|| name.to_owned())
}

/// Whether a row says of itself that it is no VM that runs.
fn standing(entry: &Entry<'_>) -> Standing {
    // `xe` lists the hosts' own systems among the VMs.
    let name = entry.text(Column::Name).unwrap_or_default();
    let mut is_template = name.starts_with("Control domain on host");
    // Somebody may name the template from which a VM was made.
    let mut marks = entry.texts(Column::Template);
    is_template |= marks.any(|mark| {
        const KINDS: [&str; 3] = ["VM-template", "VM-snapshot", "VM-controller"];
        states::truth(mark) == Ok(true) || KINDS.contains(&mark)
    });
    let mut copies = entry.texts(Column::FaultToleranceRole);
    match () {
        () if is_template => Standing::Template,
        () if copies.any(states::is_second_copy) => Standing::SecondCopy,
        () => Standing::Vm,
    }
}

/// What a row of another table adds to a VM.
pub(crate) fn add_to_vm(record: &mut VmRecord, entry: &Entry<'_>) -> Result<(), Problem> {
    if let Some(vcpus) = vcpus(entry)? {
        (record.vm.vcpus, record.has_vcpus) = (vcpus, true);
    }
    if entry.has_column(Column::Template) && standing(entry) == Standing::Template {
        record.standing = Standing::Template;
    }
    let vm = &mut record.vm;
    if let Some(amount) = entry.some_memory(Column::Memory)? {
        vm.memory = VmMemory::Static(amount);
    }
    if let Some(amount) = entry.some_memory(Column::MemoryReservation)? {
        vm.memory_reservation = amount;
    }
    if let Some(amount) = entry.some_memory(Column::MemoryInUse)? {
        vm.memory_in_use = Some(amount);
    }
    if let Some(amount) = entry.megahertz(Column::CpuReservation)? {
        vm.cpu_reservation = amount;
    }
    set_priority(vm, entry.read(Column::Priority, values::priority)?);
    if let Some(name) = anti_affinity(entry) {
        vm.anti_affinity = Some(name);
    }
    if let Some(host) = entry.text(Column::CurrentHost) {
        vm.current_hosts = vec![host.to_owned()];
    }
    if let Some(owners) = entry.text(Column::PreferredOwners) {
        vm.preferred_owners = values::names(owners);
    }
    if let Some(owners) = entry.text(Column::PossibleOwners) {
        vm.possible_owners = values::names(owners);
    }
    if entry.text(Column::HaState).is_some() {
        record.ha_state = Some(true);
    }
    if let Some(cluster) = entry.text(Column::Cluster) {
        record.cluster.name = cluster.to_owned();
    }
    Ok(())
}

/// `Site:Bonn, Rack:R1, Chassis:` as `Get-ClusterNode` says it: the smallest that has a name, and
/// whether there are others. Any other text is a name.
fn fault_domain(cell: &str) -> (Option<String>, bool) {
    let mut found = Vec::new();
    for level in ["chassis", "rack", "site"] {
        for part in cell.trim_matches(['{', '}']).split([',', ';']) {
            let known = part.trim().split_once(':');
            let known = known.filter(|(kind, _)| kind.trim().eq_ignore_ascii_case(level));
            found.extend(known.map(|(_, name)| name.trim().to_owned()));
        }
    }
    if found.is_empty() {
        let is_name = !cell.starts_with("System.");
        return (is_name.then(|| cell.to_owned()), false);
    }
    found.retain(|name| !name.is_empty());
    let are_several = found.len() > 1;
    (found.into_iter().next(), are_several)
}

/// What a row of another table adds to a host; true: it is in several fault domains.
pub(crate) fn add_to_host(
    record: &mut HostRecord,
    entry: &Entry<'_>,
    problems: &mut Problems,
) -> bool {
    if let Some(state) = host_state(entry, problems) {
        record.host.state = states::worse(record.host.state, state);
    }
    let noted = remarks::of(entry);
    if !noted.text.is_empty() {
        record.noted = noted;
    }
    if let Some(cluster) = entry.text(Column::Cluster) {
        record.cluster.name = cluster.to_owned();
    }
    let (domain, are_several) = entry
        .text(Column::FaultDomain)
        .map_or((None, false), fault_domain);
    if domain.is_some() {
        record.host.fault_domain = domain;
    }
    are_several
}

/// What vCenter says about a cluster, in its own figures.
pub(crate) fn cluster(entry: &Entry<'_>) -> Result<ClusterRecord, Problem> {
    let witness = hyperv_witness::of(entry);
    let name = match witness {
        None => some_name(entry.text(Column::Name).unwrap_or_default(), entry.line())?,
        Some(_) => entry.owned(Column::Name),
    };
    let mut says = Vec::new();
    let is = |column| entry.text(column).and_then(|cell| states::truth(cell).ok());
    if is(Column::AdmissionControl) == Some(false) {
        says.push("admission control is off".to_owned());
    }
    let number = |column| entry.read(column, values::count);
    if let Some(level) = number(Column::FailoverLevel)? {
        says.push(format!("failover level {level}"));
    }
    let total = number(Column::SlotsTotal)?;
    if let Some(total) = total {
        let mut slots = format!("{total} slots");
        if let Some(memory) = entry.some_memory(Column::SlotMemory)? {
            slots += &format!(" of {memory}");
        }
        if let Some(clock) = entry.megahertz(Column::SlotClock)? {
            slots += &format!(" and {clock}");
        }
        if let Some(used) = number(Column::SlotsUsed)? {
            slots += &format!(", {used} used");
        }
        if let Some(free) = number(Column::SlotsFree)? {
            slots += &format!(", {free} available");
        }
        says.push(slots);
    }
    Ok(ClusterRecord {
        cluster: ClusterName {
            name,
            ..cluster_name(entry)
        },
        id: entry.owned(Column::Id),
        says: says.join(", "),
        has_slots: total.is_some(),
        host_count: number(Column::HostCount).ok().flatten(),
        witness,
    })
}

/// What stands behind the name of a host: “h3 (offline)”, “h3 - OFFLINE”, “h3_decommissioned”.
fn beside_name(name: &str) -> Option<HostState> {
    let is_out = |state: &HostState| *state != HostState::InService;
    let in_brackets = name
        .split_once(['(', '['])
        .and_then(|(_, beside)| states::host_state_within(beside));
    let behind = || {
        let (_, beside) = name.split_once([' ', ':', '/', '_', '–'])?;
        let word = compact(beside);
        // Hosts are called after what they do as well: “backup standby”.
        let says = states::is_out_of_service(&word) || states::is_off(&word);
        says.then(|| states::host_state(&word).ok())?
    };
    let is_later = || {
        const LATER: &str =
            "ab 20|from 20|noch nicht|not yet|a partir de 20|desde 20|vanaf 20|pas encore";
        let (_, beside) = name.split_once(['(', '['])?;
        let beside = folded(beside);
        let mut later = LATER.split('|');
        later
            .any(|start| beside.starts_with(start))
            .then_some(HostState::Maintenance)
    };
    in_brackets
        .filter(is_out)
        .or_else(is_later)
        .or_else(|| behind().filter(is_out))
}

/// What the conditions of a node of Kubernetes say, or its taints: whether it answers, and whether it
/// takes VMs that do not ask for it.
fn node_conditions(cell: &str) -> Result<HostState, String> {
    let says = |is: fn(&str, &str) -> bool| {
        let mut parts = cell.split(", ").filter_map(|part| part.rsplit_once(':'));
        parts.any(|(what, how)| is(what, how))
    };
    let is_lost = |what: &str, how: &str| match what {
        "Ready" => how != "True",
        _ => what == "node.kubernetes.io/unreachable" || what == "node.kubernetes.io/not-ready",
    };
    let takes_none = |_: &str, how: &str| matches!(how, "NoSchedule" | "NoExecute");
    Ok(match () {
        () if says(is_lost) => HostState::Offline,
        () if says(takes_none) => HostState::Maintenance,
        () => HostState::InService,
    })
}

#[cfg(test)]
mod tests {
    use super::node_conditions;
    use crate::model::HostState;

    #[test]
    fn a_node_says_whether_it_answers_and_takes_vms() {
        for (cell, expect) in [
            ("MemoryPressure:False, Ready:True", HostState::InService),
            ("MemoryPressure:Unknown, Ready:Unknown", HostState::Offline),
            (
                "node-role.kubernetes.io/control-plane:NoSchedule",
                HostState::Maintenance,
            ),
            ("dedicated:PreferNoSchedule", HostState::InService),
            (
                "node.kubernetes.io/unreachable:NoExecute",
                HostState::Offline,
            ),
        ] {
            assert_eq!(node_conditions(cell), Ok(expect), "{cell}");
        }
    }
}
