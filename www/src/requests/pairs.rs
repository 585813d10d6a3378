//! The worker request that checks the failure of each pair of hosts.

use headroom::report::pairs::Matrix;
use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};

/// Checks the failure of each host and each pair of hosts. The response is `None` if the plan has
/// errors.
///
/// Several workers share the rows, and each calculates one part.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct CheckPairs {
    /// The number of the part, from 0.
    pub part: usize,
    /// How many parts there are.
    pub part_count: usize,
}

impl WorkerRequest for CheckPairs {
    type Response = Option<Matrix>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let (_, results) = cache.settled_results();
        let answers = results.assessment.answers.as_ref()?;
        // Later rows are longer, so adjacent rows go to different parts.
        let is_in_part = |row: usize| row % self.part_count.max(1) == self.part;
        Some(Matrix::from_answers(answers, &is_in_part))
    }
}

impl CheckPairs {
    /// The number of hosts for each worker.
    const HOSTS_PER_PART: u64 = 16;
    const MAX_PARTS: u64 = 16;

    /// Splits the work for a plan with this many hosts into requests.
    pub fn parts(hosts: u64) -> impl Iterator<Item = CheckPairs> {
        let part_count =
            (hosts / CheckPairs::HOSTS_PER_PART).clamp(1, CheckPairs::MAX_PARTS) as usize;
        (0..part_count).map(move |part| CheckPairs { part, part_count })
    }
}

#[cfg(test)]
mod tests {
    use test_support::wording;

    use super::{CheckPairs, Matrix};
    use crate::example;
    use crate::requests::run_sync;
    use headroom::base::Status;
    use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
    use headroom::units::Memory;

    #[test]
    fn joined_parts_equal_the_full_matrix() {
        let plan = example::plan();
        let full_matrix = run_sync(
            CheckPairs {
                part: 0,
                part_count: 1,
            },
            &plan,
        )
        .expect("no errors");
        let part = |part| {
            run_sync(
                CheckPairs {
                    part,
                    part_count: 5,
                },
                &plan,
            )
            .expect("no errors")
        };
        assert!(part(3) != full_matrix && part(3).rows[3] == full_matrix.rows[3]);
        let joined = [3, 0, 4, 2, 1].map(part).into_iter().reduce(Matrix::joined);
        assert_eq!(joined, Some(full_matrix));
        for (hosts, parts) in [(0, 1), (12, 1), (64, 4), (5_000, 16)] {
            assert_eq!(CheckPairs::parts(hosts).count(), parts);
        }
    }

    #[test]
    fn existing_overload_is_reported_instead_of_the_matrix() {
        let _wording = wording::snapshot!();
        let mut plan = Plan::empty("Overfull", PlatformId::Proxmox);
        plan.hosts = vec![HostGroup {
            count: 3,
            ..HostGroup::new("node1", Memory::from_gib(64), 16)
        }];
        plan.vms = vec![VmGroup {
            count: 12,
            current_hosts: vec!["node2".to_owned()],
            ..VmGroup::new("vm1", Memory::from_gib(8), 2)
        }];
        let matrix = run_sync(
            CheckPairs {
                part: 0,
                part_count: 1,
            },
            &plan,
        )
        .expect("no errors");
        assert_eq!(matrix.rows, Vec::<Vec<_>>::new());
        let message = matrix.already.expect("a sentence");
        wording::check(&message, &["node2"]);
    }

    #[test]
    fn hosts_are_grouped_by_fault_domain_and_site() {
        let mut plan = example::plan();
        let domain_ranges = |plan: &Plan| -> Vec<(usize, usize)> {
            let matrix = run_sync(
                CheckPairs {
                    part: 0,
                    part_count: 1,
                },
                plan,
            );
            let domains = matrix.expect("no errors").places.into_iter();
            domains.map(|domain| (domain.start, domain.end)).collect()
        };
        assert_eq!(domain_ranges(&plan), Vec::new());
        plan.hosts[1].fault_domain = Some("rack 2".to_owned());
        assert_eq!(domain_ranges(&plan), [(9, 12)]);
        plan.hosts[0].site = Some("north".to_owned());
        plan.hosts[1].site = Some("south".to_owned());
        assert_eq!(domain_ranges(&plan), [(9, 12), (0, 9)]);
    }

    #[test]
    fn matrix_agrees_with_the_verdict() {
        let matrix = run_sync(
            CheckPairs {
                part: 0,
                part_count: 1,
            },
            &example::plan(),
        )
        .expect("no errors");
        let failures = matrix.rows.iter().flatten();
        assert_eq!((matrix.hosts.len(), failures.clone().count()), (12, 78));
        // The example's verdict is that 3 of 66 pairs fail, and that hv10 and hv12 are the worst.
        let broken = failures.filter(|failure| failure.status != Status::Ok);
        assert_eq!(broken.count(), 3);
        let (first, second) = matrix.worst(10)[0];
        let names = matrix
            .failed_hosts(first, second)
            .into_iter()
            .map(|(name, _)| name.as_str());
        assert_eq!(names.collect::<Vec<_>>(), ["hv10", "hv12"]);
        assert_eq!(matrix.outcome(second, first), matrix.outcome(first, second));
    }
}
