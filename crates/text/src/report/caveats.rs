//! Caveats that quorum and storage add to a capacity result.
//!
//! In [`ClusterHealth`], `votes` is the state of quorum and `data` that of storage.
//! [`Health::IfElsewhere`] means that it survives only if the witness or storage is outside the
//! failed location, which the plan does not specify.

use headroom_assess::assess::Assessment;
use headroom_model::base::words::are;
use headroom_solver::cluster::Cluster;
use headroom_solver::survival::{Cause, ClusterHealth, Health, QuorumAndStorage};

use super::{FailureModel, quorum, storage};

/// The caveat for a plan that specifies no storage type.
pub(super) const STORAGE_NOT_CHECKED: &str =
    "Only capacity and quorum were checked, because the plan does not specify a storage type.";

/// The combined state of quorum and storage after the target number of failures.
pub(super) fn health_at_target(assessment: &Assessment) -> Health {
    assessment.ground.after(assessment.cluster.failures).overall()
}

/// The reason why a cluster cannot run even without a failure.
pub(super) fn cannot_run_reason(cluster: &Cluster) -> &'static str {
    match QuorumAndStorage::from_cluster(cluster).after(0).cause() {
        Some(Cause::Votes) => "the cluster has no quorum",
        Some(Cause::Data) => "storage is unavailable",
        None => "not all VMs fit",
    }
}

/// The fix for lost quorum or storage.
pub(super) fn remedy(assessment: &Assessment) -> String {
    let failures = assessment.cluster.failures;
    let health = assessment.ground.after(failures);
    let failure_model = FailureModel::from_cluster(&assessment.cluster);
    let storage_remedy = || {
        let storage_model = assessment.ground.data.as_ref();
        storage_model.map_or(String::new(), |storage_model| {
            storage::remedy(&assessment.cluster, storage_model, failures)
        })
    };
    match health.cause() {
        Some(Cause::Data) => storage_remedy(),
        // A witness alone does not restore storage.
        _ if health.data == Health::Lost => {
            let quorum_remedy = quorum::remedy(&assessment.ground.quorum, failure_model, failures);
            format!("{quorum_remedy} {}", storage_remedy()).trim().to_owned()
        }
        _ => quorum::remedy(&assessment.ground.quorum, failure_model, failures),
    }
}

/// The location that quorum or storage depends on: "the witness is in a third location".
pub(super) fn location_requirement(
    quorum_and_storage: &QuorumAndStorage,
    health: ClusterHealth,
    failures: u32,
) -> String {
    let witness = (health.votes == Health::IfElsewhere).then(|| "witness".to_owned());
    let storage_model = quorum_and_storage.data.as_ref();
    let storage_model = storage_model.filter(|_| health.data == Health::IfElsewhere);
    let storage_name =
        storage_model.map(|storage_model| storage::weakest_storage(storage_model, failures));
    let components: Vec<String> = witness.into_iter().chain(storage_name).collect();
    let (count, names) = (components.len() as u64, components.join(" and the "));
    let location = quorum::independent_location(quorum_and_storage.quorum.location_count());
    format!("the {names} {} in {location}", are(count))
}

/// The caveat for a result that depends on the location of the witness or storage.
pub(super) fn location_caveat(
    quorum_and_storage: &QuorumAndStorage,
    health: ClusterHealth,
    failures: u32,
) -> String {
    format!("That applies only if {}.", location_requirement(quorum_and_storage, health, failures))
}

/// The limit of quorum or storage as a clause, if it is below `failures`: "quorum tolerates 1 failure".
pub(super) fn limit_clause(quorum_and_storage: &QuorumAndStorage, failures: u32) -> Option<String> {
    let health = quorum_and_storage.after(failures);
    health.cause()?;
    Some(match health.overall() {
        Health::IfElsewhere => location_clause(quorum_and_storage, health, failures),
        _ => tolerance_clause(quorum_and_storage, health),
    })
}

/// A clause such as "the cluster keeps running only if the witness is in a third location".
pub(super) fn location_clause(
    quorum_and_storage: &QuorumAndStorage,
    health: ClusterHealth,
    failures: u32,
) -> String {
    format!(
        "the cluster keeps running only if {}",
        location_requirement(quorum_and_storage, health, failures)
    )
}

/// The failures tolerated by whichever of quorum and storage is lost, or by both.
fn tolerance_clause(quorum_and_storage: &QuorumAndStorage, health: ClusterHealth) -> String {
    let overall = health.overall();
    let quorum_clause = (health.votes == overall).then(|| {
        format!(
            "quorum tolerates {}",
            quorum::tolerated(quorum_and_storage.quorum.tolerated_failures())
        )
    });
    let storage_model = quorum_and_storage.data.as_ref().filter(|_| health.data == overall);
    let clauses = quorum_clause.into_iter().chain(storage_model.map(storage::tolerance_clause));
    clauses.collect::<Vec<String>>().join(" and ")
}
