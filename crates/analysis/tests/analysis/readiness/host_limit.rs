//! Check N1 and warning E2001 name the storage when it sets the host limit.

use headroom_analysis::readiness::readiness;
use headroom_model::model::{PlatformId, StorageKind};
use headroom_model::settings::Effort;
use test_support::full::assess_fully;
use test_support::simple::simple_plan;

/// The finding of N1 and the text of E2001 for 20 hosts.
fn messages(platform: PlatformId, storage: StorageKind) -> (String, Option<String>) {
    let mut plan = simple_plan(&[64; 20], &[(8, 0)]);
    plan.platform = platform;
    plan.storage.kind = Some(storage);
    let outcome = assess_fully(&plan, Effort::INTERACTIVE);
    let findings = readiness(&plan, &outcome.assessment.unwrap());
    let finding = findings.into_iter().find(|finding| finding.check.code == "N1");
    let warning = outcome.problems.iter().find(|problem| problem.code.0 == 2001);
    (finding.unwrap().found, warning.map(ToString::to_string))
}

#[test]
fn a_lower_storage_limit_is_attributed_to_the_storage() {
    let (finding, warning) = messages(PlatformId::HyperV2025, StorageKind::StorageSpacesDirect);
    for text in [finding, warning.unwrap()] {
        assert!(text.contains("Storage Spaces Direct"), "{text}");
        assert!(text.contains("16"), "{text}");
    }
}

#[test]
fn other_limits_are_attributed_to_the_platform() {
    // A SAN has no limit, and vSAN has the same limit as vSphere 6.
    for (platform, storage, name) in [
        (PlatformId::HyperV2025, StorageKind::External, "SAN"),
        (PlatformId::Vsphere6, StorageKind::VsanOriginal, "vSAN"),
    ] {
        let (finding, warning) = messages(platform, storage);
        assert!(finding.contains(platform.facts().name), "{finding}");
        assert!(finding.contains("64"), "{finding}");
        assert!(!finding.contains(name), "{finding}");
        assert_eq!(warning, None);
    }
}
