//! Small random clusters, and an exhaustive oracle for them.

mod all_fields;
mod amounts;
mod case;
pub mod fields;
mod ground;
mod places;
mod random;
mod rules;
mod to_plan;
mod uniform;

pub use case::{Case, OracleHost, OracleVm};
pub use ground::sets_of;
use headroom::model::{AfterFailure, FailureOrder, HostState};
pub use random::{Random, cases, sample};

/// Tries everything.
pub struct Oracle<'a> {
    case: &'a Case,
}

/// Where each VM runs; `None`: nowhere.
type State = Vec<Option<Place>>;

/// Where a VM runs, and whether it has restarted since failures began: it may need more then.
#[derive(Clone, Copy, PartialEq)]
struct Place {
    host: usize,
    has_restarted: bool,
}

/// A VM that is down, and whether it must restart or only be moved.
#[derive(Clone, Copy)]
struct Down {
    vm: usize,
    has_restarted: bool,
    /// Where it may stay although a rule is broken there; `None`: it has lost its host.
    from: Option<usize>,
}

impl<'a> Oracle<'a> {
    pub fn of(case: &'a Case) -> Oracle<'a> {
        Oracle { case }
    }

    /// What fails as one.
    fn units(&self) -> Vec<Vec<usize>> {
        let mut units: Vec<(Option<u64>, Vec<usize>)> = Vec::new();
        for (at, host) in self.case.hosts.iter().enumerate() {
            if host.state != HostState::InService {
                continue;
            }
            let domain = host.place(self.case.what_fails);
            match units
                .iter_mut()
                .find(|unit| domain.is_some() && unit.0 == domain)
            {
                Some(unit) => unit.1.push(at),
                None => units.push((domain, vec![at])),
            }
        }
        units.into_iter().map(|unit| unit.1).collect()
    }

    /// What is counted for so many failures: each set of them, or where they come one after
    /// another, each that can be the first. Does everything survive?
    pub fn survived(&self, failures: u32) -> Vec<bool> {
        if self.is_sequence(failures) {
            self.first_failures_survived(failures)
        } else {
            self.sets(failures).collect()
        }
    }

    fn is_sequence(&self, failures: u32) -> bool {
        self.case.order == FailureOrder::OneAfterAnother
            && self.case.after == AfterFailure::RestartOnly
            && failures > 1
    }

    /// Whether everything survives any loss of so many. Where survivors may be moved, the order
    /// makes a difference only if something needs more to restart than to run: it may be moved
    /// first, and be lost then.
    pub fn all_survive(&self, failures: u32) -> bool {
        let in_order = self.case.order == FailureOrder::OneAfterAnother
            && failures > 1
            && self.case.some_need_more_to_restart();
        if in_order || self.is_sequence(failures) {
            self.first_failures(failures).all(|survived| survived)
        } else {
            self.sets(failures).all(|survived| survived)
        }
    }

    /// Whether each set of so many is survived.
    fn sets(&self, failures: u32) -> impl Iterator<Item = bool> {
        let units = self.units();
        let sets = (0u32..1 << units.len()).filter(move |set| set.count_ones() == failures);
        let overfull = !fits(self.case, &homes(self.case), Which::Today);
        let survives = move |set: u32| {
            let failing = (0..units.len()).filter(|unit| set >> unit & 1 == 1);
            let failed: Vec<usize> = failing.flat_map(|unit| units[unit].clone()).collect();
            failed.is_empty() || self.survives(&failed)
        };
        // Who loses only a part of these hosts must survive that as well. It goes without saying unless
        // VMs must not share several hosts, or must share them.
        let share_places = self.case.vms.iter().any(|vm| vm.places.len() > 1);
        let has_parts = self.case.separates_places() || share_places;
        let parts = move |set: u32| (1..set).filter(move |part| has_parts && part & !set == 0);
        sets.map(move |set| !overfull && survives(set) && parts(set).all(&survives))
    }

    /// The game, whatever may be moved.
    pub fn first_failures_survived(&self, failures: u32) -> Vec<bool> {
        self.first_failures(failures).collect()
    }

    fn first_failures(&self, failures: u32) -> impl Iterator<Item = bool> {
        let overfull = !fits(self.case, &homes(self.case), Which::Today);
        let units = self.units().into_iter();
        units.map(move |first| !overfull && self.answer(&homes(self.case), &[], &first, failures))
    }

    /// Whether everything survives when these fail next and others after them.
    fn answer(&self, state: &State, gone: &[usize], failing: &[usize], left: u32) -> bool {
        let mut failed = gone.to_vec();
        failed.extend(failing);
        self.ways().iter().any(|moves| {
            let (mut state, down) = self.lose(state, failing, *moves);
            restart_all(
                self.case,
                &failed,
                &mut state,
                (&down, &down),
                &mut |state| {
                    let next = |unit: &Vec<usize>| {
                        unit.iter().any(|host| failed.contains(host))
                            || self.answer(state, &failed, unit, left - 1)
                    };
                    left <= 1 || self.units().iter().all(next)
                },
            )
        })
    }

    /// Whether everything survives when these hosts fail at once.
    pub fn survives(&self, failed: &[usize]) -> bool {
        self.ways().iter().any(|moves| {
            let (mut state, down) = self.lose(&homes(self.case), failed, *moves);
            restart_all(self.case, failed, &mut state, (&down, &down), &mut |_| true)
        })
    }

    /// Whether survivors are moved: never, or never or as many as one likes. Who breaks a rule where it
    /// runs may stay there.
    fn ways(&self) -> &'static [bool] {
        match self.case.after {
            AfterFailure::RestartOnly => &[false],
            AfterFailure::Rearrange => &[false, true],
        }
    }

    /// What still runs where, and what must find a place.
    fn lose(&self, state: &State, failed: &[usize], moves: bool) -> (State, Vec<Down>) {
        let mut state = state.clone();
        let mut down: Vec<Down> = Vec::new();
        let before = state.clone();
        for (at, place) in before.into_iter().enumerate() {
            let Some(place) = place else { continue };
            let lost = failed.contains(&place.host);
            let vm = &self.case.vms[at];
            if self.case.is_shed(vm) {
                state[at] = None;
            } else if lost || (moves && self.moves(at)) {
                state[at] = None;
                if self.case.restarts(vm) {
                    let has_restarted = lost || place.has_restarted;
                    down.push(Down {
                        vm: at,
                        has_restarted,
                        from: (!lost).then_some(place.host),
                    });
                }
            }
        }
        (state, down)
    }

    /// Whether a VM may be moved: it and all that must share its host would restart.
    fn moves(&self, at: usize) -> bool {
        let vm = &self.case.vms[at];
        let shares = |other: &&OracleVm| {
            other.plays && vm.together.is_some() && other.together == vm.together
        };
        let stays = |other: &OracleVm| !self.case.is_shed(other) && !self.case.restarts(other);
        !stays(vm) && !self.case.vms.iter().filter(shares).any(stays)
    }

    /// Whether VMs without a host find one, while the others stay where they are.
    pub fn can_be_completed(&self) -> bool {
        let state = homes(self.case);
        let waiting =
            (0..state.len()).filter(|vm| self.case.vms[*vm].plays && state[*vm].is_none());
        let down: Vec<Down> = waiting
            .map(|vm| Down {
                vm,
                has_restarted: false,
                from: None,
            })
            .collect();
        let mut state = state;
        restart_all(self.case, &[], &mut state, (&down, &down), &mut |_| true)
    }

    /// Whether these VMs are where they may be, and their hosts have room for a start.
    pub fn arrive_well(&self, vms: &[usize]) -> bool {
        let state = homes(self.case);
        let is_legal = |vm: &usize| {
            let host = self.case.vms[*vm].home;
            host.is_some_and(|host| legal(self.case, &state, *vm, host, &[]))
        };
        vms.iter().all(is_legal) && fits(self.case, &state, Which::Around(vms))
    }

    /// Whether some placement survives every loss of so many.
    pub fn a_placement_exists(case: &Case, failures: u32) -> bool {
        let mut case = case.clone();
        for vm in case.vms.iter_mut().filter(|vm| !vm.bound) {
            vm.home = None;
        }
        // Where fewer can fail, all of them fail.
        let units = Oracle::of(&case).units().len() as u32;
        place_all(&mut case, 0, failures.min(units))
    }
}

fn homes(case: &Case) -> State {
    let place = |host| Place {
        host,
        has_restarted: false,
    };
    case.vms.iter().map(|vm| vm.home.map(place)).collect()
}

/// Tries every host for every VM from `at` on.
fn place_all(case: &mut Case, at: usize, failures: u32) -> bool {
    if at == case.vms.len() {
        return Oracle::of(case).all_survive(failures);
    }
    if !case.vms[at].plays {
        return place_all(case, at + 1, failures);
    }
    let before = case.vms[at].home;
    for host in 0..case.hosts.len() {
        if !is_in_service(case, host) {
            continue;
        }
        if case.vms[at].bound && before.is_some_and(|home| home != host) {
            continue;
        }
        case.vms[at].home = Some(host);
        let mut state = homes(case);
        for (other, place) in state.iter_mut().enumerate() {
            if other > at && !case.vms[other].bound {
                *place = None;
            }
        }
        let found = legal(case, &state, at, host, &[])
            && fits(case, &state, Which::Anew)
            && place_all(case, at + 1, failures);
        case.vms[at].home = before;
        if found {
            return true;
        }
    }
    false
}

fn is_in_service(case: &Case, host: usize) -> bool {
    case.hosts[host].state == HostState::InService
}

/// Tries every surviving host for every VM that is down, until an arrangement is accepted.
fn restart_all(
    case: &Case,
    failed: &[usize],
    state: &mut State,
    (left, restarted): (&[Down], &[Down]),
    accept: &mut dyn FnMut(&State) -> bool,
) -> bool {
    let Some((first, rest)) = left.split_first() else {
        // Who came first was not compared with those that stay.
        let is_good = |down: &Down| {
            let host = state[down.vm].map(|place| place.host);
            host == down.from || host.is_some_and(|host| legal(case, state, down.vm, host, failed))
        };
        return restarted.iter().all(is_good) && accept(state);
    };
    let hosts = (0..case.hosts.len()).filter(|host| is_in_service(case, *host));
    for host in hosts.filter(|host| !failed.contains(host)) {
        state[first.vm] = Some(Place {
            host,
            has_restarted: first.has_restarted,
        });
        let arrives = |down: &&Down| {
            let host = state[down.vm].map(|place| place.host);
            host.is_some() && host != down.from
        };
        let arrived = restarted.iter().filter(arrives).map(|down| down.vm);
        if (first.from == Some(host) || legal(case, state, first.vm, host, failed))
            && fits(case, state, Which::Around(&arrived.collect::<Vec<_>>()))
            && restart_all(case, failed, state, (rest, restarted), accept)
        {
            state[first.vm] = None;
            return true;
        }
        state[first.vm] = None;
    }
    false
}

/// Whether a VM may be on this host beside those that are there, when these have failed.
fn legal(case: &Case, state: &State, at: usize, host: usize, failed: &[usize]) -> bool {
    let vm = &case.vms[at];
    let host_of = |other: usize| state[other].map(|place| place.host);
    let apart = (0..state.len())
        .all(|other| host_of(other).is_none_or(|there| !case.clash((at, host), (other, there))));
    let together = vm.together.is_none()
        || (0..state.len()).all(|other| {
            case.vms[other].together != vm.together
                || host_of(other).is_none_or(|other| other == host)
        });
    let has = |set: &Option<Vec<usize>>| set.as_ref().is_none_or(|set| set.contains(&host));
    let is_left = |host: &usize| is_in_service(case, *host) && !failed.contains(host);
    let mut places = vm.places.iter();
    let place = places.find(|hosts| hosts.iter().any(is_left));
    let is_in_place = place.is_none_or(|hosts| hosts.contains(&host));
    let starts = case.has_processors(vm.vcpus, host);
    let allowed = vm.is_fixed || (starts && has(&vm.allowed) && has(&vm.copies) && is_in_place);
    apart && together && allowed
}

/// Which hosts are looked at.
#[derive(Clone, Copy)]
enum Which<'a> {
    /// All, as it runs today: the platform may let VMs go on with less kept free than a start
    /// needs.
    Today,
    /// All, everything being placed anew.
    Anew,
    /// Those with one of these VMs, which start there. Others may have carried too much before.
    Around(&'a [usize]),
}

/// Whether no host carries more than it has.
fn fits(case: &Case, state: &State, which: Which) -> bool {
    let mut vms: Vec<usize> = Vec::with_capacity(state.len());
    case.hosts.iter().enumerate().all(|(host, size)| {
        let on_host = |vm: &usize| state[*vm].is_some_and(|place| place.host == host);
        let is_looked_at = match which {
            Which::Today | Which::Anew => true,
            Which::Around(vms) => vms.iter().any(on_host),
        };
        !is_looked_at || {
            vms.clear();
            vms.extend((0..state.len()).filter(on_host));
            let kept = match which {
                Which::Today if !vms.is_empty() => case.kept_free_at_start(),
                _ => 0,
            };
            holds(case, state, &vms, size, kept)
        }
    })
}

/// Whether a host holds these VMs, with so many KiB more than for a start.
fn holds(case: &Case, state: &State, vms: &[usize], size: &OracleHost, kept: u64) -> bool {
    let sum = |need: &dyn Fn(usize) -> u64| vms.iter().map(|vm| need(*vm)).sum::<u64>();
    let memory = |vm: usize| {
        let has_restarted = state[vm].is_some_and(|place| place.has_restarted);
        let vm = &case.vms[vm];
        case.need(vm, has_restarted) + case.kept_from_others(vm, has_restarted)
    };
    sum(&memory) <= case.room(size) + kept
        && sum(&|vm| case.vms[vm].vcpus * 1_000) <= case.vcpus(size)
        && sum(&|vm| case.vms[vm].reserved_mhz) <= size.cores * size.clock_mhz
        && sum(&|vm| case.vms[vm].gpus) <= size.gpus
        && case.most_vms.is_none_or(|most| vms.len() as u64 <= most)
}
