//! Finds how many hosts of each class must be bought to tolerate k failures, by bisection.
//!
//! An additional host never reduces capacity: it can stay empty, and a failure that includes it
//! takes fewer of the others. Smaller numbers are proved infeasible by capacity or quorum, and the
//! result is shown by a placement. If fault domains fail, each host joins an existing one, or a new
//! one if no number is enough otherwise.

use super::change::{tolerating, with_hosts, with_hosts_in};
use super::domains::{Domains, MAX_NEW};
use super::enclose::{At, Enclosed, Side, enclose_from};
use super::judge::{Outcome, current};
use super::mix::{Mix, cheapest};
use super::smallest::{SmallestHost, smallest_host};
use super::{Tried, quick, side};
use crate::assess::checks::{Check, CheckState};
use crate::base::sorting::sort_by_key;
use crate::cluster::Dimension;
use crate::model::{HostGroup, HostState, Plan};
use crate::packing::budget;
use crate::placement::Answer;
use crate::settings::{Effort, PolicyInForce};
use crate::survival::Health;
use crate::units::Memory;
use crate::validate::most_hosts;

/// Most classes of hosts that are looked at: those of the largest hosts.
const MAX_CLASSES: usize = 6;

/// What must be bought so that any loss of `failures` hosts is survived.
#[derive(Debug, Clone, PartialEq)]
pub struct Purchases {
    /// Hosts (or fault domains) that may fail: k.
    pub failures: u32,
    /// Whether the present hosts are enough; where there are none, what one host would do.
    pub now: Tried,
    /// Whether no host is in service yet, so that all are to be bought.
    pub has_no_host: bool,
    /// For each class how many further hosts are enough; empty: the present hosts are.
    pub classes: Vec<ClassPurchase>,
    /// Of the class that is advised, where several fault domains or sites fail: fewer are enough in new ones.
    pub in_new_places: Option<ClassPurchase>,
    /// What costs least of several classes together; `None`: fewer than two of them have a price, or hosts
    /// do not fail by themselves.
    pub cheapest: Option<Mix>,
    /// How many classes were not looked at.
    pub other_classes: usize,
    /// More hosts than these the platform does not support in a cluster; `None`: no limit is known.
    pub supported: Option<u32>,
    /// The least memory of a single further host; `None`: the present hosts are enough.
    pub smallest: Option<SmallestHost>,
    /// The plan with the [advised](Purchases::advised) hosts, and its verdict for these failures.
    pub outcome: Option<Outcome>,
    /// A check that passes now and would not with those hosts. The purchase then has no `outcome`.
    pub broken_check: Option<Check>,
}

/// How many further hosts of one class are enough.
#[derive(Debug, Clone, PartialEq)]
pub struct ClassPurchase {
    /// A host of the class; its name and number mean nothing.
    pub like: HostGroup,
    /// Most further hosts that were looked at.
    pub most: u32,
    /// Below: a number of hosts that is certainly too small. Above: one that is certainly enough.
    pub hosts: Enclosed,
}

/// What must be bought for the failures to tolerate, and for one more. Nothing if the plan has
/// errors.
///
/// ```
/// use headroom::advice::hosts_to_buy;
/// use headroom::settings::Effort;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Three hosts of 64 GiB, twelve VMs of 8 GiB.
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("node", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 12, ..VmGroup::new("vm", Memory::from_gib(8), 2) });
/// let purchases = hosts_to_buy(&plan, Effort::THOROUGH);
/// // For one failure nothing has to be bought; for two, something has.
/// assert!(purchases[0].classes.is_empty() && !purchases[1].classes.is_empty());
/// ```
pub fn hosts_to_buy(plan: &Plan, effort: Effort) -> Vec<Purchases> {
    hosts_to_buy_with(plan, effort, &|failures| {
        for_domains(plan, failures, effort)
    })
}

/// The same, where `search` gives the result of [`for_domains`] for a number of failures.
pub(crate) fn hosts_to_buy_with(
    plan: &Plan,
    effort: Effort,
    search: &dyn Fn(u32) -> Option<ClassSearch>,
) -> Vec<Purchases> {
    let Some(now) = crate::validate::cluster(plan) else {
        return hosts_needed(plan, effort);
    };
    let failures = [now.failures, now.failures.saturating_add(1)];
    let all = budget::shared(effort, || {
        failures.map(|failures| Some(search(failures)?.finish(plan, effort)))
    });
    all.into_iter().flatten().collect()
}

/// How many hosts a plan needs that has VMs, but no host in service: of each class that is described,
/// whatever its number and its state. Nothing if a host is in service.
pub fn hosts_needed(plan: &Plan, effort: Effort) -> Vec<Purchases> {
    let mut described = plan.clone();
    for group in &mut described.hosts {
        (group.count, group.state) = (1, HostState::InService);
    }
    let classes = classes(&described);
    let bare = Plan {
        hosts: Vec::new(),
        ..plan.clone()
    };
    let is_empty = !plan.hosts.iter().any(is_in_service) && plan.vm_count() > 0;
    let Some(largest) = classes.first().filter(|_| is_empty) else {
        return Vec::new();
    };
    let tolerate = PolicyInForce::of(plan).tolerate.value;
    let find = |failures| {
        let mut purchases = Purchases {
            other_classes: classes.len().saturating_sub(MAX_CLASSES),
            ..Purchases::of_none(&bare, largest, failures, effort)?
        };
        purchases.look_at(&classes, &bare, &described, effort);
        purchases.outcome = purchases.judge(&bare, effort);
        Some(purchases)
    };
    let all = budget::shared(effort, || [tolerate, tolerate.saturating_add(1)].map(find));
    all.into_iter().flatten().collect()
}

/// How many hosts like this one a plan without hosts needs so that any loss of `failures` hosts is survived;
/// nothing if the plan has errors.
pub(super) fn needed(
    bare: &Plan,
    like: &HostGroup,
    failures: u32,
    effort: Effort,
) -> Option<ClassPurchase> {
    let none = Purchases::of_none(bare, like, failures, effort)?;
    let domains = Domains::with_new(bare, 0);
    Some(none.class(bare, like, &domains, domains.most(bare), effort))
}

/// What must be bought so that any loss of `failures` hosts is survived; nothing if the plan has
/// errors.
pub fn purchases(plan: &Plan, failures: u32, effort: Effort) -> Option<Purchases> {
    budget::shared(effort, || {
        Some(for_domains(plan, failures, effort)?.finish(plan, effort))
    })
}

/// The number of hosts of each class, and the fault domains that they are bought for.
#[derive(Clone)]
pub(crate) struct ClassSearch {
    pub(super) purchases: Purchases,
    domains: Domains,
}

impl ClassSearch {
    /// Adds the verdict and the smallest single host.
    fn finish(self, plan: &Plan, effort: Effort) -> Purchases {
        let ClassSearch {
            mut purchases,
            domains,
        } = self;
        purchases.outcome = purchases.judge(plan, effort);
        purchases.broken_check = purchases.find_broken_check(plan, effort);
        purchases
            .outcome
            .take_if(|_| purchases.broken_check.is_some());
        if let Some(largest) = purchases.classes.first() {
            let like = &largest.like;
            purchases.smallest = smallest_host(plan, purchases.failures, like, &domains, effort);
        }
        purchases
    }
}

/// [`purchases`] without the smallest host, which takes longer than everything else.
pub(super) fn of_classes(plan: &Plan, failures: u32, effort: Effort) -> Option<Purchases> {
    for_domains(plan, failures, effort).map(|found| found.purchases)
}

/// Purchases as [`of_classes`] gives them, and for which fault domains hosts are bought.
pub(super) fn for_domains(plan: &Plan, failures: u32, effort: Effort) -> Option<ClassSearch> {
    let now = Tried::of(plan, failures, effort)?;
    let mut purchases = Purchases {
        failures,
        now,
        has_no_host: false,
        classes: Vec::new(),
        in_new_places: None,
        cheapest: None,
        other_classes: 0,
        supported: most_hosts(plan),
        smallest: None,
        outcome: None,
        broken_check: None,
    };
    if side(&purchases.now) == Side::Above {
        return Some(ClassSearch {
            purchases,
            domains: Domains::with_new(plan, 0),
        });
    }
    let all = classes(plan);
    purchases.other_classes = all.len().saturating_sub(MAX_CLASSES);
    let domains = purchases.look_at(&all, plan, plan, effort);
    purchases.in_new_places = purchases.fewer_in_new_places(plan, &domains, effort);
    Some(ClassSearch { purchases, domains })
}

impl Purchases {
    /// For a plan without hosts, before any class was looked at; nothing if the plan has errors.
    fn of_none(bare: &Plan, like: &HostGroup, failures: u32, effort: Effort) -> Option<Purchases> {
        Some(Purchases {
            failures,
            now: Tried::of(&with_hosts(bare, like, 1), failures, effort)?,
            has_no_host: true,
            classes: Vec::new(),
            in_new_places: None,
            cheapest: None,
            other_classes: 0,
            supported: most_hosts(bare),
            smallest: None,
            outcome: None,
            broken_check: None,
        })
    }

    /// Whether nothing has to be bought: there is capacity for VMs and disks, and hosts would not preserve quorum or storage
    /// that are lost.
    pub fn holds_now(&self) -> bool {
        !self.has_no_host && self.classes.is_empty() && self.has_room()
    }

    /// Whether there is capacity for all VMs and their disks.
    fn has_room(&self) -> bool {
        matches!(self.now.answer, Answer::Placed(_)) && self.now.has_disk_space()
    }

    /// The class of which hosts are advised, and how many are enough: those that cost least where all have a price,
    /// else the fewest, and of as many the smallest. `None`: none was found.
    pub fn advised(&self) -> Option<(&ClassPurchase, &At)> {
        let enough = || {
            let classes = self.classes.iter();
            classes.filter_map(|class| Some((class, class.hosts.above.as_ref()?)))
        };
        let price = |(class, at): &(&ClassPurchase, &At)| {
            Some(u64::from(class.like.price?) * u64::from(at.number))
        };
        let are_priced = enough().all(|one| price(&one).is_some());
        enough().min_by_key(|one| {
            let (class, at) = one;
            let size = (class.like.memory, class.like.cores);
            (price(one).filter(|_| are_priced), at.number, size)
        })
    }

    fn judge(&self, plan: &Plan, effort: Effort) -> Option<Outcome> {
        let (class, At { number, tried }) = self.advised()?;
        let plan = match tried.domains.as_slice() {
            [] => with_hosts(plan, &class.like, *number),
            domains => with_hosts_in(plan, &class.like, tried.cluster.failure_unit, domains),
        };
        Outcome::new(&plan, tried, effort)
    }

    fn find_broken_check(&self, plan: &Plan, effort: Effort) -> Option<Check> {
        let after = &self.outcome.as_ref()?.summary;
        after.concerns().next()?;
        let before = current(&tolerating(plan, self.failures), effort)
            .answers?
            .summary();
        let mut concerns = after.concerns();
        concerns
            .find(|check| before.state(check.kind) == CheckState::Pass)
            .cloned()
    }

    /// Looks at the largest of these classes, for the fault domains of the plan that describes them; where no number
    /// is enough in these, for new ones.
    fn look_at(
        &mut self,
        all: &[HostGroup],
        plan: &Plan,
        described: &Plan,
        effort: Effort,
    ) -> Domains {
        let of_all = |domains: &Domains| -> Vec<ClassPurchase> {
            let classes = all.iter().take(MAX_CLASSES);
            let most = domains.most(plan);
            let each = classes.map(|like| self.class(plan, like, domains, most, effort));
            each.collect()
        };
        let is_found = |classes: &[ClassPurchase]| {
            let mut classes = classes.iter();
            classes.any(|class| class.hosts.above.is_some())
        };
        let has_votes = self.now.standing().votes != Health::Lost;
        let hopeful = |domains: &Domains| {
            let may_keep = |like| domains.may_keep_votes(plan, like, self.failures);
            let may_help = has_votes || domains.are_none() || all.first().is_some_and(may_keep);
            may_help.then(|| of_all(domains))
        };
        let mut domains = Domains::with_new(described, 0);
        let mut classes = hopeful(&domains);
        if !classes.as_deref().is_some_and(is_found) && !domains.are_none() {
            let mut with_new = (1..=MAX_NEW).filter_map(|new| {
                let domains = Domains::with_new(described, new);
                Some((hopeful(&domains)?, domains))
            });
            match with_new.find(|(classes, _)| is_found(classes)) {
                Some(found) => (classes, domains) = (Some(found.0), found.1),
                // No host helps where only quorum or storage is lost, which is reported with the capacity result.
                None if self.has_room() && !self.has_no_host => classes = Some(Vec::new()),
                None => {}
            }
        }
        self.classes = classes.unwrap_or_else(|| of_all(&domains));
        if domains.are_none() {
            self.combine(plan, effort);
        }
        domains
    }

    /// How many hosts of the advised class are enough in new places, if they are fewer than in those that there are.
    /// Two sites stay two where they are enough: a third is another cluster.
    fn fewer_in_new_places(
        &self,
        plan: &Plan,
        domains: &Domains,
        effort: Effort,
    ) -> Option<ClassPurchase> {
        let (class, at) = self.advised()?;
        let most = at.number.saturating_sub(1);
        let ways = (1..=MAX_NEW).filter(|_| most > 0 && domains.are_several());
        let ways = ways.map(|new| {
            let domains = Domains::with_new(plan, new);
            let most = most.min(domains.most(plan));
            self.class(plan, &class.like, &domains, most, effort)
        });
        let number = |class: &ClassPurchase| Some(class.hosts.above.as_ref()?.number);
        ways.filter(|class| number(class).is_some())
            .min_by_key(number)
    }

    /// Looks for what costs least, where classes have a price.
    fn combine(&mut self, plan: &Plan, effort: Effort) {
        let alone = self.classes.iter().filter_map(|class| {
            let enough = class.hosts.above.as_ref()?;
            Some((&class.like, enough.number))
        });
        let alone: Vec<(&HostGroup, u32)> = alone.collect();
        self.cheapest = cheapest(plan, &alone, self.failures, effort);
    }

    /// For a plan without hosts, about the most hosts whose total memory is not enough.
    fn too_few_by_memory(&self) -> u32 {
        let cluster = &self.now.cluster;
        let (true, [host]) = (self.has_no_host, cluster.hosts.as_slice()) else {
            return 0;
        };
        let demands = cluster
            .unit_indices()
            .map(|unit| cluster.kind_of(unit).running.demand[Dimension::Memory]);
        u32::try_from(demands.sum::<i64>() / host.capacity[Dimension::Memory].max(1)).unwrap_or(0)
    }

    fn class(
        &self,
        plan: &Plan,
        like: &HostGroup,
        domains: &Domains,
        most: u32,
        effort: Effort,
    ) -> ClassPurchase {
        let mut hosts = enclose_from(
            self.too_few_by_memory(),
            u32::from(self.has_no_host),
            most,
            None,
            |count, closely| {
                if count == 0 {
                    return Some((side(&self.now), self.now.clone()));
                }
                let effort = if closely { effort } else { quick(effort) };
                domains.ask(plan, like, count, self.failures, effort)
            },
        );
        if let Some(above) = hosts.above.as_mut().filter(|_| !domains.are_none()) {
            let each = above.tried.domains.iter().map(|(_, hosts)| hosts);
            above.number = each.sum();
        }
        ClassPurchase {
            like: like.clone(),
            most,
            hosts,
        }
    }
}

fn is_in_service(group: &HostGroup) -> bool {
    group.state == HostState::InService && group.count > 0
}

/// A host that differs from its like in nothing.
fn class_of(group: &HostGroup) -> HostGroup {
    HostGroup {
        name: String::new(),
        count: 1,
        fault_domain: None,
        site: None,
        price: None,
        ..group.clone()
    }
}

/// A host of the class that most hosts in service are of; of several, of the largest.
pub(crate) fn usual_host(plan: &Plan) -> Option<HostGroup> {
    let all: Vec<HostGroup> = plan.hosts.iter().map(class_of).collect();
    let number = |class: &HostGroup| -> u64 {
        let class = class_of(class);
        let alike = plan.hosts.iter().zip(&all).filter(|(_, of)| **of == class);
        alike.map(|(group, _)| u64::from(group.count)).sum()
    };
    // Of equals the last one is taken.
    classes(plan).into_iter().rev().max_by_key(number)
}

/// A host of each class in service or for sale, the largest first.
pub(super) fn classes(plan: &Plan) -> Vec<HostGroup> {
    let mut classes: Vec<HostGroup> = Vec::new();
    for group in &plan.hosts {
        let class = class_of(group);
        if group.state != HostState::InService {
            continue;
        }
        let is_it = |known: &&mut HostGroup| class_of(known) == class;
        match classes.iter_mut().find(is_it) {
            Some(known) => known.price = known.price.or(group.price),
            None => classes.push(HostGroup {
                price: group.price,
                ..class
            }),
        }
    }
    let size = |class: &HostGroup| -> (Memory, u32) { (class.memory, class.cores) };
    sort_by_key(&mut classes, |class| std::cmp::Reverse(size(class)));
    classes
}
