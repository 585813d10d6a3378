//! Tests of `model::host_labels`.

use headroom_model::model::HostLabels;
use headroom_model::model::{HostGroup, Plan, PlatformId};
use headroom_model::units::Memory;

#[test]
fn only_a_shared_domain_is_omitted_and_only_on_request() {
    let labels = |names: [&'static str; 2]| {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        plan.hosts = names.map(|name| HostGroup::new(name, Memory::from_gib(64), 8)).into();
        assert_eq!(names.map(|name| plan.host_label(name)), names);
        plan.host_labels = HostLabels::Short;
        names.map(|name| plan.host_label(name))
    };
    assert_eq!(labels(["a.lab.example", "b.lab.example"]), ["a", "b"]);
    assert_eq!(labels(["a.example", "new-host"]), ["a", "new-host"]);
    for names in [["a.x.example", "a.y.example"], ["10.0.0.1", "11.0.0.1"], ["a.example", "a"]] {
        assert_eq!(labels(names), names);
    }
}
