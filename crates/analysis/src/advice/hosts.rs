//! Finds how many hosts of each class must be bought to tolerate k failures, by bisection.
//!
//! The result is a candidate for a fix, which all checks then judge. It is never shown by itself.
//!
//! A class is a set of hosts that differ only in name, location and price. An additional host never
//! reduces capacity, because it can stay empty, and a failure that includes it takes fewer of the
//! others. If fault domains fail, each host joins an existing one, or a new one if no number is
//! enough otherwise.
//!
//! Invariant: a sufficient number comes with a placement, and an insufficient one is ruled out by
//! capacity, quorum, storage or a platform limit.

use headroom_model::model::{HostGroup, Plan};
use headroom_model::settings::Effort;
use headroom_solver::cluster::Dimension;
use headroom_solver::placement::Answer;
use headroom_solver::survival::Health;

use super::bracket::{Bracket, BracketEnd, Side, bisect_from};
use super::change::with_hosts;
use super::domains::{Domains, MAX_NEW_DOMAINS};
use super::host_classes::host_classes;
use super::mix::{Mix, cheapest_mix};
use super::{Trial, purchase_side, quick_effort};

/// The maximum number of host classes to evaluate, starting with the largest hosts.
const MAX_CLASSES: usize = 6;

/// The hosts to buy so that the cluster survives any `failures` failures.
#[derive(Debug, Clone, PartialEq)]
pub struct Purchases {
    /// The number k of hosts or fault domains that may fail.
    pub failures: u32,
    /// The trial with the current hosts, or with a single new host if the plan has none.
    pub now: Trial,
    /// Whether no host is in service yet, so that all are to be bought.
    pub has_no_host: bool,
    /// The number of additional hosts for each class. Empty if the current hosts are enough.
    pub classes: Vec<ClassPurchase>,
    /// A smaller purchase of the advised class that is enough if new fault domains or sites are
    /// added.
    pub in_new_places: Option<ClassPurchase>,
    /// The cheapest mix of classes. `None` if fewer than two have a price, or if fault domains or
    /// sites fail.
    pub cheapest: Option<Mix>,
}

/// The number of additional hosts of one class that the cluster needs.
#[derive(Debug, Clone, PartialEq)]
pub struct ClassPurchase {
    /// A template host of the class. Its name and count are meaningless.
    pub like: HostGroup,
    /// The host count `below` is proved insufficient, and `above` is proved sufficient.
    pub hosts: Bracket,
}

/// The number of hosts like `template` that a plan without hosts needs to survive any `failures`
/// failures. Returns `None` if the plan has errors.
pub(super) fn hosts_needed_of_class(
    hostless: &Plan,
    template: &HostGroup,
    failures: u32,
    effort: Effort,
) -> Option<ClassPurchase> {
    let purchases = Purchases::for_hostless_plan(hostless, template, failures, effort)?;
    let domains = Domains::with_new(hostless, 0);
    Some(purchases.search_class(
        hostless,
        template,
        &domains,
        domains.max_added_hosts(hostless),
        effort,
    ))
}

/// Finds the hosts with which capacity, quorum and storage survive any `failures` failures. Returns
/// `None` if the plan has errors.
pub fn purchases(plan: &Plan, failures: u32, effort: Effort) -> Option<Purchases> {
    let current = Trial::run(plan, failures, effort)?;
    let mut purchases = Purchases {
        failures,
        now: current,
        has_no_host: false,
        classes: Vec::new(),
        in_new_places: None,
        cheapest: None,
    };
    if purchase_side(&purchases.now) == Side::Above {
        return Some(purchases);
    }
    let all_classes = host_classes(plan);
    let domains = purchases.evaluate_classes(&all_classes, plan, effort);
    purchases.in_new_places = purchases.fewer_in_new_domains(plan, &domains, effort);
    Some(purchases)
}

impl Purchases {
    /// The initial result for a plan without hosts, before any class is evaluated. Returns `None`
    /// if the plan has errors.
    fn for_hostless_plan(
        hostless: &Plan,
        template: &HostGroup,
        failures: u32,
        effort: Effort,
    ) -> Option<Purchases> {
        Some(Purchases {
            failures,
            now: Trial::run(&with_hosts(hostless, template, 1), failures, effort)?,
            has_no_host: true,
            classes: Vec::new(),
            in_new_places: None,
            cheapest: None,
        })
    }

    /// Whether nothing has to be bought. The VMs and disks fit, and if quorum or storage is lost,
    /// more hosts would not prevent that.
    pub fn needs_no_purchase(&self) -> bool {
        self.classes.is_empty() && self.has_capacity()
    }

    /// Whether there is capacity for all VMs and their disks.
    fn has_capacity(&self) -> bool {
        matches!(self.now.answer, Answer::Placed(_)) && self.now.has_disk_space()
    }

    /// The recommended class and its sufficient host count, or `None` if no class has one. If all
    /// have a price, the cheapest wins. Otherwise the fewest hosts win, and then the smallest.
    pub fn advised(&self) -> Option<(&ClassPurchase, &BracketEnd)> {
        let sufficient = || {
            let classes = self.classes.iter();
            classes.filter_map(|class| Some((class, class.hosts.above.as_ref()?)))
        };
        let price = |(class, end): &(&ClassPurchase, &BracketEnd)| {
            Some(u64::from(class.like.price?) * u64::from(end.number))
        };
        let are_priced = sufficient().all(|option| price(&option).is_some());
        sufficient().min_by_key(|option| {
            let (class, end) = option;
            let size = (class.like.memory, class.like.cores);
            (price(option).filter(|_| are_priced), end.number, size)
        })
    }

    /// Fills `self.classes` for the largest of `all_classes`, and returns the domains that the
    /// hosts join. These are the fault domains of the plan, plus new ones if no number of hosts is
    /// enough otherwise.
    fn evaluate_classes(
        &mut self,
        all_classes: &[HostGroup],
        plan: &Plan,
        effort: Effort,
    ) -> Domains {
        let search_all = |domains: &Domains| -> Vec<ClassPurchase> {
            let classes = all_classes.iter().take(MAX_CLASSES);
            let max_hosts = domains.max_added_hosts(plan);
            let results = classes
                .map(|template| self.search_class(plan, template, domains, max_hosts, effort));
            results.collect()
        };
        let has_solution = |classes: &[ClassPurchase]| {
            let mut classes = classes.iter();
            classes.any(|class| class.hosts.above.is_some())
        };
        let has_quorum = self.now.health().votes != Health::Lost;
        // Skip the search if no number of hosts in these domains can preserve quorum.
        let search_if_viable = |domains: &Domains| {
            let keeps_quorum = |template| domains.may_keep_quorum(plan, template, self.failures);
            let may_help =
                has_quorum || domains.is_empty() || all_classes.first().is_some_and(keeps_quorum);
            may_help.then(|| search_all(domains))
        };
        let mut domains = Domains::with_new(plan, 0);
        let mut classes = search_if_viable(&domains);
        if !classes.as_deref().is_some_and(has_solution) && !domains.is_empty() {
            let mut with_new = (1..=MAX_NEW_DOMAINS).filter_map(|new_count| {
                let domains = Domains::with_new(plan, new_count);
                Some((search_if_viable(&domains)?, domains))
            });
            match with_new.find(|(classes, _)| has_solution(classes)) {
                Some(solution) => (classes, domains) = (Some(solution.0), solution.1),
                // No host helps where only quorum or storage is lost, which is reported with the capacity result.
                None if self.has_capacity() => classes = Some(Vec::new()),
                None => {}
            }
        }
        self.classes = classes.unwrap_or_else(|| search_all(&domains));
        if domains.is_empty() {
            self.find_cheapest_mix(plan, effort);
        }
        domains
    }

    /// The purchase of the advised class with new domains, if that takes fewer hosts than the
    /// existing domains do. A working two-site cluster gets no third site, which would be a
    /// different design.
    fn fewer_in_new_domains(
        &self,
        plan: &Plan,
        domains: &Domains,
        effort: Effort,
    ) -> Option<ClassPurchase> {
        let (class, end) = self.advised()?;
        let max_hosts = end.number.saturating_sub(1);
        let options =
            (1..=MAX_NEW_DOMAINS).filter(|_| max_hosts > 0 && domains.has_more_than_two());
        let options = options.map(|new_count| {
            let domains = Domains::with_new(plan, new_count);
            let max_hosts = max_hosts.min(domains.max_added_hosts(plan));
            self.search_class(plan, &class.like, &domains, max_hosts, effort)
        });
        let host_count = |class: &ClassPurchase| Some(class.hosts.above.as_ref()?.number);
        options.filter(|class| host_count(class).is_some()).min_by_key(host_count)
    }

    /// Sets `self.cheapest` from the classes that have a price.
    fn find_cheapest_mix(&mut self, plan: &Plan, effort: Effort) {
        let single_class_counts = self.classes.iter().filter_map(|class| {
            let sufficient = class.hosts.above.as_ref()?;
            Some((&class.like, sufficient.number))
        });
        let single_class_counts: Vec<(&HostGroup, u32)> = single_class_counts.collect();
        self.cheapest = cheapest_mix(plan, &single_class_counts, self.failures, effort);
    }

    /// For a plan without hosts, estimates the largest host count whose total memory is
    /// insufficient. Otherwise returns 0.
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

    /// Brackets the number of additional hosts like `template`.
    fn search_class(
        &self,
        plan: &Plan,
        template: &HostGroup,
        domains: &Domains,
        max_hosts: u32,
        effort: Effort,
    ) -> ClassPurchase {
        let mut hosts = bisect_from(
            self.too_few_by_memory(),
            u32::from(self.has_no_host),
            max_hosts,
            None,
            |count, full_effort| {
                if count == 0 {
                    return Some((purchase_side(&self.now), self.now.clone()));
                }
                let effort = if full_effort { effort } else { quick_effort(effort) };
                domains.try_adding(plan, template, count, self.failures, effort)
            },
        );
        // The successful distribution may use fewer hosts than the tested count.
        if let Some(above) = hosts.above.as_mut().filter(|_| !domains.is_empty()) {
            let per_domain = above.tried.domains.iter().map(|(_, hosts)| hosts);
            above.number = per_domain.sum();
        }
        ClassPurchase { like: template.clone(), hosts }
    }
}
