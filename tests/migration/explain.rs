//! Explanations of migration times, and the sweep over memory sizes and link speeds for the chart.

use headroom_analysis::outage;
use headroom_migration::explain;
use headroom_model::model::{PlatformId, VmGroup, WorkloadProfile};
use headroom_model::units::{BitRate, ByteRate, Memory};

use super::plan;
use test_support::wording;

#[test]
fn every_time_of_a_vm_has_an_explanation() {
    let _wording = wording::snapshot!();
    let mut vm = VmGroup::new("vm", Memory::from_gib(8), 2);
    vm.workload.dirty_rate = Some(ByteRate::from_megabytes(5));
    let plan = plan(PlatformId::HyperV2022, &[vm]);
    let explanations =
        [explain::quick(&plan, 0), explain::live(&plan, 0), outage::explain::unplanned(&plan, 0)];
    for explanation in explanations {
        let explanation = explanation.expect("Hyper-V has all three times");
        assert!(!explanation.result.is_empty());
        assert!(explanation.inputs.len() >= 3, "{explanation:?}");
        for input in explanation.inputs {
            assert!(!input.value.is_empty() && !input.origin.is_empty(), "{input:?}");
        }
    }
    let live = explain::live(&plan, 0);
    let pinned =
        live.iter().flat_map(|live| &live.inputs).find(|input| input.value == "5 MB/s").unwrap();
    assert_eq!(pinned.origin, headroom_model::settings::Origin::Pinned.to_string());
    wording::record(&format!("{}: {}", pinned.name, pinned.origin));
    assert_eq!(explain::live(&plan, 1), None);
}

#[test]
fn the_explanation_of_a_stall_includes_remedies() {
    let _wording = wording::snapshot!();
    let mut vm = VmGroup::new("vm", Memory::from_gib(64), 8);
    vm.workload.profile = WorkloadProfile::DatabaseWrite;
    let mut plan = plan(PlatformId::KvmPacemaker, &[vm]);
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    let result = explain::live(&plan, 0).unwrap().result;
    let sufficient_link_speed = "1.75 Gbit/s";
    assert!(result.contains(sufficient_link_speed), "{result}");
    wording::record(&result);
}

#[test]
fn the_sweep_has_a_point_for_every_pair() {
    let plan = plan(PlatformId::Vsphere8, &[]);
    let memories = [4, 16, 64].map(Memory::from_gib);
    let speeds = [1, 10, 25, 100].map(BitRate::from_gigabits);
    let points = headroom_migration::sweep(&plan, Default::default(), &memories, &speeds);
    assert_eq!(points.len(), 12);
    assert_eq!(points[5].memory, memories[1]);
    assert_eq!(points[5].link_speed, speeds[1]);
    for row in points.chunks(4) {
        let totals: Vec<_> =
            row.iter().filter_map(|point| point.live?.times()).map(|times| times.total).collect();
        assert_eq!(totals.len(), 4);
        assert!(totals.windows(2).all(|pair| pair[1] <= pair[0]), "{totals:?}");
    }
}
