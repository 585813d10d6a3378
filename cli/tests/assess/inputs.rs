//! The CLI, the web app and JavaScript refuse the same values for each input of an estimate and a sizing.

use headroom_analysis::sizing::{HostDetails, HostModel, Request, Totals};
use headroom_migration::estimate::EstimateRequest;
use headroom_model::base::problem::Problem;
use headroom_model::form::{Form, Input, Kind, NO_LIMIT};
use headroom_model::model::SizingInput;
use serde_json::{Value, json};

use crate::support::run;

/// A valid request in each interface.
struct Valid {
    subcommand: &'static str,
    flags: &'static [(&'static str, &'static str)],
    view: &'static str,
    address: &'static [(&'static str, &'static str)],
    json: Value,
    read_json: fn(&str) -> Result<(), Problem>,
}

impl Valid {
    /// The CLI's exit status and errors, with one flag added or replaced.
    fn cli(&self, change: Option<(&str, &str)>) -> (i32, String) {
        let kept = self.flags.iter().filter(|(flag, _)| change.is_none_or(|new| new.0 != *flag));
        let flags = kept.copied().chain(change).map(|(flag, text)| format!("--{flag}={text}"));
        let flags = Vec::from_iter(flags);
        let output = run(self.subcommand, &Vec::from_iter(flags.iter().map(String::as_str)), "");
        (output.status, output.stderr)
    }

    /// The key of the input that the web app marks. The first parameter with a key counts.
    fn web(&self, change: Option<(&str, &str)>) -> Option<String> {
        let params = change.iter().chain(self.address);
        let params = params.map(|(key, text)| ((*key).to_owned(), (*text).to_owned()));
        headroom_www::invalid_input(self.view, &Vec::from_iter(params))
    }

    fn assert_accepted(&self) {
        let (status, errors) = self.cli(None);
        assert_eq!(status, 0, "{errors}");
        assert_eq!((self.web(None), (self.read_json)(&self.json.to_string())), (None, Ok(())));
    }

    /// Tries the invalid values of each row. `pointer` leads to the JSON object of the table.
    fn assert_refused<R: Form>(&self, pointer: &str, key_text: fn(R::Key) -> String) {
        for input in R::INPUTS {
            for (text, value) in invalid_values(input) {
                let case = format!("{} = {text}", input.label);
                let (status, errors) =
                    self.cli(Some((input.flag, &flag_value(input.json, input.flag, &text))));
                assert!(
                    status == 2 && errors.contains(&format!("--{}", input.flag)),
                    "{case}: {errors}"
                );
                assert!(errors.contains(&text), "{case}: {errors}");

                // In the calculator, local disks of size zero select shared storage.
                let is_default = input.flag == "disk" && value == 0;
                if let Some(key) = input.key.map(key_text).filter(|_| !is_default) {
                    let marked = self.web(Some((&key, &text)));
                    assert_eq!(
                        marked.as_deref(),
                        Some(key.trim_end_matches("-proxmox-ve")),
                        "{case}"
                    );
                }

                let mut json = self.json.clone();
                json.pointer_mut(pointer).unwrap()[input.json] =
                    if input.is_list { json!([value]) } else { value };
                let cause = (self.read_json)(&json.to_string()).expect_err(&case).cause;
                assert!(cause.contains(input.json) || cause.contains(&text), "{case}: {cause}");
            }
        }
    }
}

/// Values outside the range or the keys of an input, each as a text and as JSON.
fn invalid_values<R: Form>(input: &Input<R>) -> Vec<(String, Value)> {
    match &input.kind {
        Kind::Amount { unit, range, .. } => {
            let size = unit.parse("1").unwrap() as f64;
            let numbers = [
                Some(-1.0),
                (*range.start() > 0.0).then_some(0.0),
                (*range.end() < NO_LIMIT).then(|| range.end() + 1.0),
            ];
            let value = |number: f64| {
                let in_json = (number * size / unit.json_size).round() as i64;
                (format!("{number}{}", unit.symbol), json!(in_json))
            };
            numbers.into_iter().flatten().map(value).collect()
        }
        Kind::Keyword(..) | Kind::Platform(_) => vec![("abacus".to_owned(), json!("abacus"))],
        // These have no invalid value.
        Kind::Text(_) | Kind::Switch(_) => Vec::new(),
    }
}

/// The value of a flag, with valid texts for the other inputs that it sets.
fn flag_value(json: &str, flag: &str, text: &str) -> String {
    match (flag, json) {
        ("host", "memoryMib") => format!("{text},32"),
        ("host", _) => format!("512GiB,{text}"),
        ("drives", "driveGigabytes") => format!("4,{text}"),
        ("totals", "vms") => format!("{text},80GiB,20"),
        ("totals", "memoryMib") => format!("10,{text},20"),
        ("totals", "vcpus") => format!("10,80GiB,{text}"),
        ("totals", _) => format!("10,80GiB,20,{text}"),
        _ => text.to_owned(),
    }
}

#[test]
fn each_interface_refuses_the_invalid_values_of_each_input() {
    let estimate = Valid {
        subcommand: "estimate",
        flags: &[("memory", "8GiB"), ("disk", "100GB")],
        view: "calculator",
        address: &[("memory", "8")],
        json: json!({"memoryMib": 8192, "diskMib": 1024}),
        read_json: |json| headroom_output::estimate::request_from_json(json).map(drop),
    };
    estimate.assert_accepted();
    estimate.assert_refused::<EstimateRequest>("", str::to_owned);

    let sizing = Valid {
        subcommand: "size",
        flags: &[
            ("totals", "10,80GiB,20"),
            ("host", "512GiB,32"),
            ("platform", "proxmox-ve"),
            ("growth", "5"),
            ("years", "2"),
            ("core-price", "10"),
        ],
        view: "size",
        address: &[
            ("platforms", "proxmox-ve"),
            ("totalvms", "10"),
            ("totalvcpus", "20"),
            ("totalmemory", "80"),
            ("drives", "4"),
        ],
        json: json!({
            "hosts": [{"memoryMib": 524_288, "cores": 32, "drives": 4}],
            "totals": {"vms": 10, "vcpus": 20, "memoryMib": 81_920},
            "growthPercent": 5, "years": 2,
        }),
        read_json: |json| headroom_output::sizing::request(json).map(drop),
    };
    let key = |key| match key {
        SizingInput::TodayCorePrice => "coreprice-proxmox-ve".to_owned(),
        _ => SizingInput::key(key),
    };
    sizing.assert_accepted();
    sizing.assert_refused::<Request>("", key);
    sizing.assert_refused::<HostModel>("/hosts/0", key);
    sizing.assert_refused::<HostDetails>("/hosts/0", key);
    sizing.assert_refused::<Totals>("/totals", key);
}
