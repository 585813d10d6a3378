//! The result of simulating one failure.

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{Dimension, HostIndex, Placement, Size, VmIndex};

use super::layout::Layout;

/// Where the platform puts each VM after a failure.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Prediction {
    /// The hosts that fail.
    pub failed: Vec<HostIndex>,
    /// How the prediction was made.
    pub kind: PredictionKind,
    /// Whether the simulation models everything that decides this outcome.
    pub is_exact: bool,
    /// The VMs of those hosts in start order, each with its new host, or `None` if it stays down.
    pub restarts: Vec<(VmIndex, Option<HostIndex>)>,
    /// Running VMs of surviving hosts that the scheduler moves, each with its new host, or `None`
    /// if it is stopped.
    pub displaced: Vec<(VmIndex, Option<HostIndex>)>,
    /// Hosts that receive more than the plan's memory limit, the worst first.
    pub overcommitted: Vec<Overcommit>,
    /// VMs that must run and do not, the largest first.
    pub stranded: Vec<VmIndex>,
    /// The resource shortfall of the first stranded VM.
    pub shortfall: Option<Stranded>,
    /// Running VMs of surviving hosts that are stopped and booted again, each with its host afterward.
    pub rebooted: Vec<(VmIndex, HostIndex)>,
    /// VMs that stay down because the scheduler sends them to a host without their disks, with that host.
    pub misplaced: Vec<(VmIndex, HostIndex)>,
    /// Pairs of a VM and another one that must have started before it.
    pub waits: Vec<(VmIndex, VmIndex)>,
    /// Whether success is independent of how ties are broken, even if the chosen hosts are not.
    pub(super) holds_for_all_ties: bool,
    /// Whether the start order is unknown, and another one may succeed.
    pub(crate) depends_on_order: bool,
}

/// How a [`Prediction`] was made.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PredictionKind {
    /// By the rule of a known scheduler.
    Simulated,
    /// The scheduler is unknown, and this order strands a VM.
    StrandingOrder,
    /// The scheduler is unknown, and this is one possible outcome.
    Example,
}

/// A host that exceeds the plan's memory limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Overcommit {
    /// The host.
    pub host: HostIndex,
    /// The first VM that does not fit there.
    pub vm: VmIndex,
    /// The memory above the limit once all VMs have started.
    pub excess_kib: i64,
}

/// The resource shortfall of a VM that stays down, once all others have started.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Stranded {
    /// The resource that it lacks. Memory, if only rules exclude the hosts.
    pub dimension: Dimension,
    /// How much of it the VM needs.
    pub needed: i64,
    /// The largest amount that is free on a permitted host. `None` if rules, and not capacity, keep
    /// it down.
    pub most_free: Option<i64>,
}

/// A VM with its new host, or with `None` if it does not run.
pub(super) type VmHost = (VmIndex, Option<HostIndex>);

impl Prediction {
    /// The least memory that the restarts leave on a surviving host.
    pub(super) fn least_free_memory(&self, layout: &Layout) -> i64 {
        let hosts = layout.cluster.host_indices();
        let mut free =
            Vec::from_iter(hosts.map(|host| layout.hard.on_host(host)[Dimension::Memory]));
        for &(vm, host) in &self.restarts {
            if let Some(host) = host {
                free[host] -= layout.restart_memory()[vm.position()];
            }
        }
        let survivors = layout.hard.open_hosts().filter(|host| !self.failed.contains(host));
        survivors.map(|host| free[host]).min().unwrap_or(0)
    }

    /// Evaluates the decisions of a scheduler. They may include running VMs that it displaces.
    pub(super) fn new(layout: &Layout, failed: &[HostIndex], decisions: Vec<VmHost>) -> Self {
        let decisions = Decisions::new(layout, failed, decisions);
        let overcommitted = decisions.overcommitted();
        let stranded = decisions.stranded();
        let shortfall = stranded.first().map(|vm| decisions.shortfall(*vm));
        let (restarts, displaced) = decisions.into_restarts_and_displaced();
        Prediction {
            failed: failed.to_vec(),
            kind: PredictionKind::Simulated,
            is_exact: true,
            restarts,
            displaced,
            overcommitted,
            stranded,
            shortfall,
            rebooted: Vec::new(),
            misplaced: Vec::new(),
            waits: Vec::new(),
            holds_for_all_ties: false,
            depends_on_order: false,
        }
    }

    /// Whether every VM that must run does, within the plan's memory limit.
    pub fn succeeds(&self) -> bool {
        self.stranded.is_empty() && self.overcommitted.is_empty()
    }

    /// The host to which the scheduler sends a VM, if that host lacks the VM's disks.
    pub(crate) fn wrong_host(&self, vm: VmIndex) -> Option<HostIndex> {
        self.misplaced.iter().find(|(other, _)| *other == vm).map(|(_, host)| *host)
    }

    /// The running VMs that are stopped and booted again without changing their host.
    pub fn rebooted_in_place(&self) -> impl Iterator<Item = (VmIndex, Option<HostIndex>)> {
        let rebooted = self.rebooted.iter().map(|(vm, host)| (*vm, Some(*host)));
        rebooted.filter(|entry| !self.displaced.contains(entry))
    }

    /// Orders outcomes: VMs that stay down are worse than any overcommitment.
    pub(super) fn severity(&self) -> (usize, i64, i64) {
        (
            self.stranded.len(),
            self.shortfall.map_or(0, |shortfall| shortfall.needed),
            self.overcommitted.first().map_or(0, |overcommit| overcommit.excess_kib),
        )
    }

    /// The placement after this failure.
    pub(super) fn placement(&self, layout: &Layout) -> Placement {
        let survives = |host: &HostIndex| !self.failed.contains(host);
        let homes = layout.placement.0.iter();
        let mut after = Placement(homes.map(|home| home.filter(survives)).collect());
        // A member that may stay down must not take its unit's other VMs with it.
        for is_required in [false, true] {
            for (vm, host) in self.restarts.iter().chain(&self.displaced) {
                let vm = &layout.cluster.vms[*vm];
                if let Some(unit) = vm.unit.filter(|_| vm.restarts == is_required) {
                    after.0[unit] = *host;
                }
            }
        }
        after
    }
}

/// The decisions of a scheduler after one failure.
struct Decisions<'a> {
    layout: &'a Layout<'a>,
    failed: &'a [HostIndex],
    entries: Vec<VmHost>,
    /// Whether any entry is for a VM of a surviving host. Only Pacemaker decides on those.
    has_displaced: bool,
}

impl<'a> Decisions<'a> {
    fn new(layout: &'a Layout<'a>, failed: &'a [HostIndex], entries: Vec<VmHost>) -> Self {
        let has_displaced = layout.simulator.is_pacemaker
            && !entries.iter().all(|(vm, _)| runs_on(layout, *vm, failed));
        Decisions { layout, failed, entries, has_displaced }
    }

    fn is_displaced(&self, vm: VmIndex) -> bool {
        self.has_displaced && !runs_on(self.layout, vm, self.failed)
    }

    #[inline(always)]
    fn demand(&self, vm: VmIndex) -> Size {
        if self.is_displaced(vm) {
            self.layout.running_demand(vm)
        } else {
            self.layout.restart_demand(vm)
        }
    }

    /// The entries of the VMs that must run, and of those that the platform starts regardless.
    fn competing(&self) -> impl Iterator<Item = VmHost> {
        let vms = &self.layout.cluster.vms;
        let defers = self.layout.simulator.defers_optional_vms();
        self.entries.iter().copied().filter(move |(vm, _)| !defers || vms[*vm].restarts)
    }

    /// The free capacity of each host once the displaced VMs have left it.
    fn free_before_starts(&self) -> Vec<Size> {
        let hosts = self.layout.cluster.host_indices();
        let mut free: Vec<Size> = hosts.map(|host| *self.layout.hard.on_host(host)).collect();
        if !self.has_displaced {
            return free;
        }
        for (vm, _) in self.competing().filter(|(vm, _)| self.is_displaced(*vm)) {
            if let Some(home) = self.layout.host_of(vm) {
                free[home] += self.demand(vm);
            }
        }
        free
    }

    /// The hosts that the started VMs overcommit, the worst first.
    fn overcommitted(&self) -> Vec<Overcommit> {
        let mut free = self.free_before_starts();
        let mut first_overflow: Vec<Option<VmIndex>> = vec![None; free.len()];
        for (vm, host) in self.competing() {
            let Some(host) = host else { continue };
            free[host][Dimension::Memory] -= if self.is_displaced(vm) {
                self.layout.running_demand(vm)[Dimension::Memory]
            } else {
                self.layout.restart_memory()[vm.position()]
            };
            if free[host][Dimension::Memory] < 0 {
                first_overflow[host].get_or_insert(vm);
            }
        }
        let overcommit = |host: HostIndex| {
            Some(Overcommit {
                host,
                vm: first_overflow[host]?,
                excess_kib: -free[host][Dimension::Memory],
            })
        };
        let hosts = self.layout.cluster.host_indices();
        let mut overcommitted: Vec<Overcommit> = hosts.filter_map(overcommit).collect();
        sort_by_key(&mut overcommitted, |overcommit| -overcommit.excess_kib);
        overcommitted
    }

    /// The VMs that must run and have no host, the largest first.
    fn stranded(&self) -> Vec<VmIndex> {
        let down = self.entries.iter().filter(|(_, host)| host.is_none());
        let mut stranded: Vec<VmIndex> = down.map(|(vm, _)| *vm).collect();
        stranded.retain(|vm| self.layout.cluster.vms[*vm].restarts);
        sort_by_key(&mut stranded, |vm| -self.demand(*vm)[Dimension::Memory]);
        stranded
    }

    /// The shortfall of a stranded VM's unit, once all others have started.
    fn shortfall(&self, vm: VmIndex) -> Stranded {
        let (cluster, mut free) = (self.layout.cluster, self.free_before_starts());
        let mut final_state = self.layout.hard.after_failure_of(self.failed);
        let mut needed = Size::ZERO;
        for (other, host) in self.competing() {
            match host {
                Some(host) => {
                    final_state.put(&cluster.vms[other].claim, host, 1);
                    free[host] -= self.demand(other);
                }
                None if cluster.vms[other].unit == cluster.vms[vm].unit => {
                    needed += self.demand(other);
                }
                None => {}
            }
        }
        let permitted = |host: &HostIndex| final_state.is_legal(&cluster.vms[vm].claim, *host);
        let hosts = cluster.host_indices().filter(permitted);
        Stranded::new(needed, &hosts.map(|host| free[host]).collect::<Vec<_>>())
    }

    fn into_restarts_and_displaced(self) -> (Vec<VmHost>, Vec<VmHost>) {
        let mut restarts = self.entries;
        let mut displaced = Vec::new();
        if self.has_displaced {
            displaced
                .extend(restarts.extract_if(.., |(vm, _)| !runs_on(self.layout, *vm, self.failed)));
        }
        (restarts, displaced)
    }
}

fn runs_on(layout: &Layout, vm: VmIndex, hosts: &[HostIndex]) -> bool {
    layout.host_of(vm).is_some_and(|host| hosts.contains(&host))
}

impl Stranded {
    /// Compares a demand with the free capacity of the permitted hosts.
    fn new(demand: Size, free: &[Size]) -> Stranded {
        let mut fitting: Vec<&Size> = free.iter().collect();
        for dimension in Dimension::ALL {
            let needed = demand[dimension];
            let most_free = fitting.iter().map(|free| free[dimension]).max();
            fitting.retain(|free| needed <= free[dimension]);
            if fitting.is_empty() {
                return Stranded { dimension, needed, most_free };
            }
        }
        Stranded {
            dimension: Dimension::Memory,
            needed: demand[Dimension::Memory],
            most_free: None,
        }
    }
}
