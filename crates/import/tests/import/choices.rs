//! The preview's form changes only what the user has chosen. The inputs are model-written.

use headroom_import::{Choice, Options};
use headroom_model::model::{HostState, Plan};
use headroom_output::import::{open, preview};
use test_support::inventories::{open_with_form, plan_lines, sources};
use test_support::samples::typed::{OFFLINE_HOST, TYPE_COLUMN, tables};

/// The name and the shown value of each field of the column mappings.
fn fields(text: &str) -> Vec<(String, String)> {
    let controls = preview(&sources(&[("", text)]).unwrap(), &Options::default(), None).controls;
    let inputs = controls.into_iter().flat_map(|group| group.inputs);
    let lists = inputs.filter_map(|input| match input.choice {
        Choice::One(_, value) if input.name.contains('-') => Some((input.name, value)),
        _ => None,
    });
    lists.collect()
}

/// The untouched form as browsers stored it up to 0.6.0.
fn stored_form(text: &str) -> String {
    String::from_iter(fields(text).iter().map(|(name, value)| {
        let name =
            ["hosts", "vms", "none"].iter().fold(name.clone(), |name, kind| name.replace(kind, ""));
        let value = match value.as_str() {
            "" | "detected" | "host-state" => "-",
            "site" => "fault-domain",
            value => value,
        };
        format!("{name}={value}&")
    }))
}

fn plan(text: &str, form: &str) -> Plan {
    open_with_form(&[("", text)], form).plan
}

#[test]
fn an_untouched_form_changes_nothing() {
    for text in tables() {
        let Ok(sources) = sources(&[("", text)]) else { continue };
        let import = |form: &str| open(&sources, &Options::from_form(form), None);
        let whole =
            String::from_iter(fields(text).iter().map(|(name, value)| format!("{name}={value}&")));
        for form in [whole, stored_form(text)] {
            assert_eq!(import(&form), import(""), "{text}\n{form}");
        }
    }
}

#[test]
fn a_choice_replaces_only_its_own_column() {
    let names = Vec::from_iter(fields(OFFLINE_HOST).into_iter().map(|(name, _)| name));
    let mut expected = plan(OFFLINE_HOST, "").hosts;
    assert_eq!(expected[2].state, HostState::Offline);
    for (host, wing) in expected.iter_mut().zip(["A", "B", "B"]) {
        host.fault_domain = Some(wing.to_owned());
    }
    let stored = stored_form(OFFLINE_HOST).replace("-4=-", "-4=fault-domain");
    for form in [&format!("{}=fault-domain", names[5]), &stored] {
        assert_eq!(plan(OFFLINE_HOST, form).hosts, expected, "{form}");
    }
    expected[2].state = HostState::InService;
    assert_eq!(plan(OFFLINE_HOST, &format!("{}=-&{stored}", names[4])).hosts, expected);
}

#[test]
fn a_stored_form_keeps_an_ignored_column_and_a_changed_kind() {
    let text = "Server,Count,RAM (GB),Cores\nerp,7,16,4";
    let form = stored_form(text).replace("=hosts", "=vms").replace("=count", "=-");
    assert_eq!(plan_lines(&plan(text, &form.replace("=cores", "=vcpus"))), "erp 16 GiB 4 vCPU\n");
}

#[test]
fn hosts_and_vms_under_one_header_have_their_own_choices() {
    let (name, _) = fields(TYPE_COLUMN).into_iter().find(|(_, value)| value == "vcpus").unwrap();
    let plan = plan(TYPE_COLUMN, &format!("{name}=count"));
    assert_eq!((plan.host_count(), plan.hosts[0].cores, plan.vm_count()), (2, 20, 8));
}
