//! Checks that the settings form reads each value as entered, and into its own field only.
//!
//! In the result of a submission, `is_refused` means that an input could not be parsed, and
//! `is_about_others` that the form is the first one or its VM selection changed.
//!
//! An input is named after the JSON path of its field. The form's `chooser` selects the VM groups
//! to which the `vms[]` inputs apply. A `_wording` guard compares the text that its test records
//! with a snapshot.

use std::collections::BTreeSet;

use headroom_document::document;
use headroom_model::base::problem::Severity;
use headroom_model::model::{
    Assumable, MigrationMethod, MigrationNetwork, Operations, Plan, PlatformId, VmGroup, Workload,
    WorkloadProfile, WritePattern,
};
use headroom_model::units::{ByteRate, Memory, Percent};
use headroom_output::settings::{
    CURRENT_SCOPE, DEFAULT, FIND, Form, Input, NextForm, VMS, submit_form,
};
use headroom_text::report::advice::effect;
use proptest::prelude::*;
use serde_json::Value;

use test_support::arbitrary;
use test_support::tables::tables;
use test_support::wording;

// The released numbers of the problems that the form shows.
const ZERO_BANDWIDTH: u16 = 1030;
const INVALID_MTU: u16 = 1031;
const MIGRATION_SHARE_TOO_LARGE: u16 = 1032;
const ZERO_OPERATIONS_VALUE: u16 = 1033;
const BOOT_SHARE_TOO_LARGE: u16 = 1034;
const ZERO_DOWNTIME_LIMIT: u16 = 1036;
const RATIO_TOO_SMALL: u16 = 1037;
const USAGE_EXCEEDS_MEMORY: u16 = 1038;
const UNREADABLE_INPUT: u16 = 3601;
const SUSPICIOUS_INPUT: u16 = 3602;

/// The submitted `(input name, value)` pairs of a form.
type FormData = Vec<(String, String)>;

fn inputs(form: &Form) -> impl Iterator<Item = &Input> {
    form.parts.iter().flat_map(|part| &part.inputs)
}

fn input<'a>(form: &'a Form, name: &str) -> &'a Input {
    inputs(form).find(|input| input.name == name).unwrap()
}

/// The data that a browser would submit for an unedited form.
fn form_data(form: &Form) -> FormData {
    let pairs = inputs(form).map(|input| {
        let is_default_of_choice = input.value.is_empty() && !input.choices.is_empty();
        let value = if is_default_of_choice { DEFAULT } else { &input.value };
        (input.name.to_owned(), value.to_owned())
    });
    let mut pairs: FormData = pairs.collect();
    if let Some(chooser) = &form.chooser {
        pairs.push((CURRENT_SCOPE.to_owned(), chooser.chosen.clone()));
        pairs.push((VMS.to_owned(), chooser.chosen.clone()));
    }
    pairs
}

fn set_value(data: &mut FormData, name: &str, value: &str) {
    data.retain(|(key, _)| key != name);
    data.push((name.to_owned(), value.to_owned()));
}

/// The form for the VM selection `vms`, which is a group index, a workload key or `all`.
fn form_for(plan: &Plan, vms: &str) -> Form {
    let next = submit_form(plan, &[(VMS.to_owned(), vms.to_owned())]);
    assert_eq!(next.form.chooser.as_ref().unwrap().chosen, vms);
    assert_eq!(next.plan, *plan);
    next.form
}

/// Submits the form for the selection `vms`, with the input `name` set to `text`.
fn submit(plan: &Plan, vms: &str, name: &str, text: &str) -> NextForm {
    let mut data = form_data(&form_for(plan, vms));
    set_value(&mut data, name, text);
    submit_form(plan, &data)
}

/// Collects the paths of the fields in which two documents differ. Array indices appear as `[]`.
fn collect_differences(left: &Value, right: &Value, path: &str, paths: &mut BTreeSet<String>) {
    match (left, right) {
        (left, right) if left == right => {}
        (Value::Array(left), Value::Array(right)) if left.len() == right.len() => {
            for (left, right) in left.iter().zip(right) {
                collect_differences(left, right, &format!("{path}[]"), paths);
            }
        }
        (Value::Object(_) | Value::Null, Value::Object(_) | Value::Null) => {
            let keys = [left, right].into_iter().filter_map(Value::as_object);
            for key in keys.flat_map(|object| object.keys()) {
                let path = match path {
                    "" => key.clone(),
                    path => format!("{path}.{key}"),
                };
                let child = |value: &Value| value.get(key).cloned().unwrap_or_default();
                collect_differences(&child(left), &child(right), &path, paths);
            }
        }
        _ => {
            paths.insert(path.to_owned());
        }
    }
}

fn changed_fields(before: &Plan, after: &Plan) -> BTreeSet<String> {
    let mut paths = BTreeSet::new();
    // Only version 7 has a field for every setting, and this value needs that version.
    let [before, after] = [before, after].map(|plan| {
        let mut plan = plan.clone();
        plan.policy.auto_balance = Some(false);
        document::to_value(&plan)
    });
    collect_differences(&before, &after, "", &mut paths);
    paths
}

/// Three VMs of 16 GiB. The selections "0" and "1" are the web servers, "general" is both of them,
/// and "2" is the database, which migrates slowest.
fn sample_plan() -> Plan {
    let mut plan = Plan::empty("", PlatformId::Proxmox);
    for (name, profile) in [
        ("web1", WorkloadProfile::General),
        ("web2", WorkloadProfile::General),
        ("db1", WorkloadProfile::DatabaseWrite),
    ] {
        let mut group = VmGroup::new(name, Memory::from_gib(16), 4);
        group.workload.profile = profile;
        plan.vms.push(group);
    }
    plan
}

proptest! {
    #[test]
    fn submitting_an_unedited_form_changes_nothing(plan in arbitrary::plans(), option_index in any::<usize>()) {
        let first = submit_form(&plan, &[]);
        prop_assert_eq!(&first.plan, &plan);
        prop_assert!(first.is_about_others);
        let mut form = first.form;
        if let Some(chooser) = &form.chooser {
            let (key, _) = &chooser.options[option_index % chooser.options.len()];
            form = form_for(&plan, key);
        }
        let resubmitted = submit_form(&plan, &form_data(&form));
        prop_assert!(!resubmitted.is_refused && !resubmitted.is_about_others);
        prop_assert_eq!(resubmitted.plan, plan);
        prop_assert_eq!(resubmitted.form, form);
    }

    #[test]
    fn values_round_trip_through_the_form(plan in arbitrary::plans()) {
        prop_assume!(!plan.vms.is_empty());
        // An entered link speed is no assumption.
        let mut plan = plan;
        plan.confirm(Assumable::LinkSpeed);
        // Clear the fields that the form covers. Submitting the original form must restore them.
        let mut cleared = plan.clone();
        for field in headroom_model::settings::NETWORK.iter().filter(|field| field.path.contains(".smb") || field.path.contains(".tcp")) {
            field.enter(&mut cleared, None);
        }
        cleared.network = MigrationNetwork {
            concurrent: plan.network.concurrent,
            vm_ports: plan.network.vm_ports,
            ports: plan.network.ports.clone(),
            ..MigrationNetwork::default()
        };
        cleared.operations = Operations {
            starts_at_once: None,
            boot_storage_share: None,
            boot_read: None,
            storage_read: None,
            ..plan.operations
        };
        cleared.vms[0].workload = Workload::default();
        cleared.vms[0].memory_in_use = None;
        let entered = submit_form(&cleared, &form_data(&form_for(&plan, "0")));
        prop_assert!(!entered.is_refused);
        prop_assert_eq!(entered.plan, plan);
    }

    #[test]
    fn arbitrary_input_is_parsed_or_rejected(
        plan in arbitrary::plans(),
        data in proptest::collection::vec(("\\PC{0,8}|all|0|1|default|-|9{1,30}", any::<prop::sample::Index>()), 0..30),
    ) {
        let names: Vec<&str> = inputs(&submit_form(&sample_plan(), &[]).form).map(|input| input.name)
            .chain([CURRENT_SCOPE, VMS, FIND]).collect();
        let data: FormData = data.into_iter()
            .map(|(text, name)| (names[name.index(names.len())].to_owned(), text))
            .collect();
        let next = submit_form(&plan, &data);
        let errors = inputs(&next.form).filter_map(|input| input.problem.as_ref());
        let errors = errors.filter(|problem| problem.code.0 == UNREADABLE_INPUT).count();
        prop_assert!(next.is_refused || errors == 0);
        effect(&plan, &next.plan, &next.groups);
    }
}

/// One value of every kind of quantity. Each text input accepts at least one of them.
const SAMPLES: [&str; 6] = ["37", "3 GiB", "3 MB/s", "3 Gbit/s", "37 %", "elsewhere"];

#[test]
fn each_input_changes_its_own_field_and_no_other() {
    for plan in
        [sample_plan(), submit(&sample_plan(), "2", "vms[].workload.pattern", "random").plan]
    {
        for field in inputs(&form_for(&plan, "2")) {
            let keys = field.choices.iter().map(|(key, _)| *key);
            let samples: Vec<&str> =
                if field.choices.is_empty() { SAMPLES.to_vec() } else { keys.collect() };
            let changes = samples.iter().map(|text| submit(&plan, "2", field.name, text));
            let changes: Vec<_> = changes
                .map(|next| changed_fields(&plan, &next.plan))
                .filter(|changes| !changes.is_empty())
                .collect();
            assert!(!changes.is_empty(), "{}", field.name);
            for paths in changes {
                assert_eq!(paths, BTreeSet::from([field.name.to_owned()]));
            }
        }
    }
}

#[test]
fn every_choice_can_be_chosen_and_reset() {
    let plan = sample_plan();
    for field in inputs(&form_for(&plan, "0")) {
        for (key, label) in &field.choices {
            let chosen = submit(&plan, "0", field.name, key);
            assert_eq!(input(&chosen.form, field.name).value, *key, "{label}");
            if field.origin.is_some() {
                assert_eq!(submit(&chosen.plan, "0", field.name, DEFAULT).plan, plan);
                assert_eq!(submit(&chosen.plan, "0", field.name, "").plan, plan);
            }
        }
    }
}

#[test]
fn unparsable_value_shows_an_error_on_its_input() {
    let plan = sample_plan();
    for field in inputs(&form_for(&plan, "1")) {
        let next = submit(&plan, "1", field.name, "plenty");
        assert!(next.is_refused && !next.is_about_others, "{}", field.name);
        assert_eq!(next.plan, plan);
        let field = input(&next.form, field.name);
        let problem = field.problem.as_ref().unwrap();
        assert_eq!((problem.code.0, problem.severity), (UNREADABLE_INPUT, Severity::Error));
        assert!(problem.to_string().starts_with("E3601: "), "{problem}");
        assert!(problem.cause.ends_with('.'), "{problem}");
        assert_eq!(field.value, "plenty");
        let invalid_inputs = inputs(&next.form).filter(|input| input.problem.is_some());
        assert_eq!(invalid_inputs.count(), 1);
    }
}

/// Asserts that `text` is accepted, and that its input shows the problem `code`.
#[track_caller]
fn assert_field_problem(vms: &str, name: &str, text: &str, code: u16) {
    let next = submit(&sample_plan(), vms, name, text);
    assert!(!next.is_refused);
    let problem = input(&next.form, name).problem.as_ref();
    assert_eq!(problem.map(|problem| problem.code.0), Some(code));
}

#[test]
fn unitless_amount_that_looks_like_mib_is_applied_with_a_warning() {
    for name in ["vms[].workload.workingSetMib", "vms[].memoryInUseMib"] {
        assert_field_problem("0", name, "131072", SUSPICIOUS_INPUT);
        let next = submit(&sample_plan(), "0", name, "131072 GiB");
        let problem = input(&next.form, name).problem.as_ref();
        assert_ne!(problem.map(|problem| problem.code.0), Some(SUSPICIOUS_INPUT));
        assert_eq!(submit(&sample_plan(), "0", name, "131072").plan, next.plan);
    }
}

#[test]
fn validation_problems_appear_on_their_inputs() {
    assert_field_problem("0", "network.compressionRatioPercent", "50 %", RATIO_TOO_SMALL);
    assert_field_problem("0", "network.deltaRatioPercent", "0", RATIO_TOO_SMALL);
    assert_field_problem("0", "network.downtimeLimitMilliseconds", "0", ZERO_DOWNTIME_LIMIT);
    assert_field_problem("0", "network.linkGigabitsPerSecond", "0", ZERO_BANDWIDTH);
    assert_field_problem("0", "network.streams", "0", ZERO_BANDWIDTH);
    assert_field_problem("0", "network.streamLimitGigabitsPerSecond", "0", ZERO_BANDWIDTH);
    assert_field_problem("0", "network.bandwidthCapMegabytesPerSecond", "0", ZERO_BANDWIDTH);
    assert_field_problem("0", "network.compressionMegabytesPerSecond", "0", ZERO_BANDWIDTH);
    assert_field_problem("0", "network.mtuBytes", "100", INVALID_MTU);
    assert_field_problem("0", "network.sharePercent", "101", MIGRATION_SHARE_TOO_LARGE);
    assert_field_problem("0", "operations.startsAtOnce", "0", ZERO_OPERATIONS_VALUE);
    assert_field_problem(
        "0",
        "operations.storageReadMegabytesPerSecond",
        "0",
        ZERO_OPERATIONS_VALUE,
    );
    assert_field_problem("0", "operations.bootStoragePercent", "101", BOOT_SHARE_TOO_LARGE);
    assert_field_problem("0", "vms[].workload.workingSetMib", "17 GiB", USAGE_EXCEEDS_MEMORY);
    assert_field_problem("all", "vms[].memoryInUseMib", "17 GiB", USAGE_EXCEEDS_MEMORY);
    // Problems of unselected VMs are not shown.
    let invalid_plan = submit(&sample_plan(), "0", "vms[].workload.workingSetMib", "17 GiB").plan;
    let form = form_for(&invalid_plan, "1");
    assert_eq!(input(&form, "vms[].workload.workingSetMib").problem, None);
}

#[test]
fn an_empty_input_shows_the_default_with_its_source() {
    let _wording = wording::snapshot!();
    let form = form_for(&sample_plan(), "2");
    let field = input(&form, "vms[].workload.dirtyRateMegabytesPerSecond");
    assert_eq!((field.value.as_str(), field.default.as_str()), ("", "200 MB/s"));
    let pattern = input(&form, "vms[].workload.pattern");
    wording::record(&pattern.default);
    // Entering a value does not change the displayed default.
    let entered = submit(&sample_plan(), "2", pattern.name, "random").form;
    let entered = input(&entered, pattern.name);
    assert_eq!((entered.value.as_str(), &entered.default), ("random", &pattern.default));
    assert_eq!(entered.origin, pattern.origin);
    // The defaults depend on the workload.
    let idle = submit(&sample_plan(), "2", "vms[].workload.profile", "idle").form;
    assert_eq!(input(&idle, field.name).default, "1 MB/s");
    assert_eq!(input(&idle, "vms[].memoryInUseMib").default, "955 MiB");
}

#[test]
fn mixed_values_are_preserved_until_overwritten() {
    let rate = "vms[].workload.dirtyRateMegabytesPerSecond";
    let mut plan = sample_plan();
    plan.vms[1].workload.dirty_rate = Some(ByteRate::from_megabytes(40));
    plan.vms[1].workload.pattern = Some(WritePattern::Skewed);
    let form = form_for(&plan, "general");
    assert!(input(&form, rate).differs);
    assert_eq!(input(&form, "vms[].workload.pattern").value, "-");
    assert_eq!(submit_form(&plan, &form_data(&form)).plan, plan);
    let rates = |plan: &Plan| {
        let rates = plan.vms.iter().map(|group| group.workload.dirty_rate);
        rates.map(|rate| rate.map(ByteRate::megabytes)).collect::<Vec<_>>()
    };
    let submitted = submit(&plan, "general", rate, "25");
    assert_eq!(rates(&submitted.plan), [Some(25.0), Some(25.0), None]);
    assert_eq!(rates(&submit(&plan, "general", rate, " Default ").plan), [None; 3]);
    assert_eq!(rates(&submit(&plan, "all", rate, "25").plan), [Some(25.0); 3]);
    let pattern = submit(&plan, "all", "vms[].workload.pattern", DEFAULT).plan;
    assert!(pattern.vms.iter().all(|group| group.workload.pattern.is_none()));
}

#[test]
fn changing_the_selection_applies_pending_edits() {
    let plan = sample_plan();
    let rate = "vms[].workload.dirtyRateMegabytesPerSecond";
    let mut data = form_data(&form_for(&plan, "0"));
    set_value(&mut data, rate, "25");
    set_value(&mut data, VMS, "2");
    let switched = submit_form(&plan, &data);
    assert!(switched.is_about_others);
    assert_eq!(switched.groups, [2]);
    assert_eq!(input(&switched.form, rate).value, "");
    let expected = Some(ByteRate::from_megabytes(25));
    assert_eq!(switched.plan.vms[0].workload.dirty_rate, expected);
    assert_eq!(switched.plan.vms[2], plan.vms[2]);
    // The selection does not change while an input is invalid.
    set_value(&mut data, "network.streams", "several");
    let rejected = submit_form(&plan, &data);
    assert!(!rejected.is_about_others && rejected.is_refused);
    let chooser = rejected.form.chooser.unwrap();
    assert_eq!(chooser.chosen, "0");
    assert!(chooser.note.starts_with("Correct"), "{}", chooser.note);
}

#[test]
fn long_group_list_is_truncated_and_searchable() {
    let _wording = wording::snapshot!();
    let mut plan = Plan::empty("", PlatformId::HyperV2022);
    for number in 0..150 {
        let name = format!("VM{number:03}");
        plan.vms.push(VmGroup::new(&name, Memory::from_gib(4), 2));
    }
    let chooser = form_for(&plan, "0").chooser.unwrap();
    // One option for all VMs, one for the workload, and 100 for individual groups.
    assert_eq!(chooser.options.len(), 102);
    assert!(chooser.can_find);
    wording::check(&chooser.note, &["50"]);
    let mut data = form_data(&form_for(&plan, "0"));
    set_value(&mut data, FIND, "vm14");
    let filtered = submit_form(&plan, &data).form.chooser.unwrap();
    let labels: Vec<&str> = filtered.options.iter().map(|(_, label)| label.as_str()).collect();
    // All VMs, the workload, the selected VM000, and the ten matches VM140 to VM149.
    assert_eq!(labels.len(), 13);
    assert_eq!(labels[1], "Workload “General”, 150 groups: 150 VMs");
    wording::check(&labels[2..4].join("\n"), &["VM000", "4 GiB", "VM140"]);
    assert_eq!((filtered.chosen.as_str(), filtered.note.as_str()), ("0", ""));
}

#[test]
fn initially_selects_the_slowest_vm_if_there_is_one() {
    let first = submit_form(&sample_plan(), &[]);
    assert_eq!(first.groups, [2]);
    assert!(first.form.parts.iter().any(|part| part.is_about_vms));
    let empty = submit_form(&Plan::empty("", PlatformId::HyperV2022), &[]);
    assert!(empty.is_about_others && empty.form.chooser.is_none());
    assert!(!empty.form.parts.iter().any(|part| part.is_about_vms));
}

#[test]
fn the_effect_compares_the_slowest_vm_before_and_after() {
    let _wording = wording::snapshot!();
    let before = sample_plan();
    let mut after = before.clone();
    after.network.compression_ratio = Some(Percent::new(200));
    let rows = |before: &Plan, after: &Plan, groups: &[usize]| {
        let text = effect(before, after, groups);
        tables(&text)[0].rows.iter().map(|row| row.texts()).collect::<Vec<_>>()
    };
    // The slowest VM has a row before and a row after the change. Another selected VM adds two.
    let unchanged = rows(&before, &before, &[2]);
    assert_eq!((unchanged.len(), &unchanged[0][1..]), (2, &unchanged[1][1..]));
    assert_eq!(unchanged[0][0], "db1");
    let faster = rows(&before, &after, &[0]);
    assert_eq!((faster.len(), faster[2][0].as_str()), (4, "web1"));
    assert_ne!(faster[0][2], faster[1][2]);
    let headline = |after: &Plan| effect(&before, after, &[]).headline;
    wording::check(&headline(&before), &["db1"]);
    wording::record(&headline(&after));
    after.network.method = Some(MigrationMethod::PostCopy);
    after.platform = PlatformId::KvmPacemaker;
    wording::record(&rows(&before, &after, &[0])[1][1]);
    let empty = Plan::empty("", PlatformId::HyperV2022);
    wording::record(&effect(&empty, &empty, &[]).headline);
}
