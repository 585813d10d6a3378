//! The JSON form of storage resilience and capacity.

use headroom_assess::assess::Assessment;
use headroom_model::settings::choices::Choice;
use headroom_model::units::DiskSpace;
use headroom_solver::survival::storage;
use serde::Serialize;

use super::number::Number;

/// The failures that a storage pool survives, and its capacity.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "DataReport"))]
#[serde(rename_all = "camelCase")]
pub struct Data {
    /// The pool's name. `None` for the first pool, if it has no name.
    pub pool: Option<String>,
    /// The storage type, as in plan files.
    pub kind: &'static str,
    /// The data protection, as in plan files. `None` for external storage.
    pub protection: Option<&'static str>,
    /// How many hosts can fail simultaneously, in any combination. `None` if data is unavailable to begin with. Pool
    /// quorum is reported in `quorum`.
    pub survived_at_once: Option<u32>,
    /// How many may fail one after another, with the time to write missing copies in between.
    pub survived_one_after_another: Option<u32>,
    /// The space that the VM disks use.
    pub written_gigabytes: Number,
    /// The provisioned space.
    pub promised_gigabytes: Number,
    /// The usable capacity, after other pools on the same drives. `None` if it is unknown.
    pub usable_gigabytes: Option<Number>,
    /// The usable capacity that leaves space to rebuild after the target failures. `None` if it is unknown, or if
    /// too few hosts remain for the copies.
    pub usable_after_failures_gigabytes: Option<Number>,
    /// The same result as text.
    pub sentence: String,
}

impl Data {
    /// The least resilient pool that VMs use.
    pub(super) fn least_resilient(assessment: &Assessment) -> Option<Data> {
        let model = assessment.ground.data.as_ref()?;
        let pool = model.limiting_pool()?;
        Some(Data::from_pool(assessment, model, pool))
    }

    /// Converts every pool. The result is empty if the plan specifies no storage type.
    pub(super) fn all_pools(assessment: &Assessment) -> Vec<Data> {
        let Some(model) = &assessment.ground.data else {
            return Vec::new();
        };
        let pools = model.pools.iter();
        pools.map(|pool| Data::from_pool(assessment, model, pool)).collect()
    }

    fn from_pool(
        assessment: &Assessment,
        model: &storage::StorageModel,
        pool: &storage::Pool,
    ) -> Data {
        let gigabytes = |space: DiskSpace| Number::from_fraction(space.bytes(), 1_000_000_000);
        let storage = &pool.storage;
        Data {
            pool: Some(storage.name.clone()).filter(|name| !name.is_empty()),
            kind: storage.kind.word().key,
            protection: (!pool.is_external()).then(|| storage.protection.word().key),
            survived_at_once: pool.with_sequential_failures(false).tolerated_failures(),
            survived_one_after_another: pool.with_sequential_failures(true).tolerated_failures(),
            written_gigabytes: gigabytes(storage.used),
            promised_gigabytes: gigabytes(storage.promised),
            usable_gigabytes: pool.usable(0).map(gigabytes),
            usable_after_failures_gigabytes: pool
                .usable(assessment.cluster.failures)
                .map(gigabytes),
            sentence: headroom_text::report::storage::describe_pool(
                &assessment.cluster,
                model,
                pool,
            ),
        }
    }
}
