//! Parses the inputs of the migration calculator, and converts them to and from URL parameters.

use std::collections::BTreeMap;
use std::time::Duration;

use headroom_migration::estimate::EstimateRequest;
use headroom_model::amount;
use headroom_model::form::{Form, Input, Unit};
use headroom_model::model::bounds::MAX_VM_MEMORY;
use headroom_model::model::platform::canonical_key;
use headroom_model::model::{Plan, PlatformId, VmGroup, WorkloadProfile};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::choices::Choice;
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::BitRate;
use headroom_text::report::migration::link_speeds::gigabits;
use serde::{Deserialize, Serialize};

use crate::percent::{escape, unescape};

/// The key of an input in the table of [`EstimateRequest`], or in that of [`Boot`].
pub type Key = &'static str;

const REQUIRED: [Key; 4] = ["platform", "memory", "link", "workload"];

/// The inputs that have a default when they are empty.
pub const ASSUMPTIONS: [Key; 9] = [
    "links",
    "storage",
    "boot",
    "disk",
    "dirty-rate",
    "streams",
    "working-set",
    "throughput",
    "setup",
];

/// The inputs of the calculator, in the order of an address.
fn keys() -> impl Iterator<Item = Key> {
    REQUIRED.into_iter().chain(["in-use", "transport"]).chain(ASSUMPTIONS)
}

/// The label of an input, and the unit of a bare number.
pub fn label_and_unit(key: &str) -> (&'static str, &'static str) {
    fn find<R: Form<Key = Key>>(key: &str) -> Option<(&'static str, &'static str)> {
        let input = R::INPUTS.iter().find(|input| input.key == Some(key))?;
        Some((input.label, input.symbol()))
    }
    find::<EstimateRequest>(key).or_else(|| find::<Boot>(key)).unwrap_or_default()
}

/// The input that only the web app has.
#[derive(Default)]
struct Boot {
    time: Option<Duration>,
}

#[rustfmt::skip]
impl Form for Boot {
    type Key = Key;
    const CODE: u16 = EstimateRequest::CODE;
    const INPUTS: &'static [Input<Self>] = &[
        Input::new(Some("boot"), "", "", "Time to boot", amount!(time, SECONDS, 0.0..=86_400.0, |time| time.as_micros() as u64, Duration::from_micros)),
    ];
}

/// The text of each input, as it was typed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InputTexts(BTreeMap<String, String>);

/// Valid inputs.
pub(super) struct ParsedInputs {
    pub request: EstimateRequest,
    pub boot_seconds: Option<u32>,
}

/// The inputs that describe another migration network than the cluster's.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub struct NetworkTrial {
    speed: Option<BitRate>,
    links: Option<u32>,
    pub transport: Option<TransportOption>,
}

impl NetworkTrial {
    /// Enters them in a plan. An assumed value that the trial has left alone stays assumed.
    pub fn apply_to(self, plan: &mut Plan) {
        if let Some(transport) = self.transport {
            transport.apply_to(plan);
        }
        if self.speed.is_some() {
            plan.set_link_speed(self.speed);
        }
        plan.network.links = self.links.or(plan.network.links);
    }
}

/// The key of each invalid input, with a message.
pub type InputErrors = Vec<(String, String)>;

impl InputTexts {
    /// The parameters that describe a VM of a cluster.
    pub fn params_for(plan: &Plan, vm: &VmGroup) -> Vec<(String, String)> {
        let memory = vm.memory.assigned().exact();
        let texts = [
            plan.platform_key(),
            memory.trim_end_matches(" GiB"),
            &gigabits(EffectiveNetwork::from_plan(plan).link_speed.value),
            vm.workload.profile.word().key,
        ];
        REQUIRED.into_iter().zip(texts).map(|(key, text)| (key.to_owned(), escape(text))).collect()
    }

    /// Reads the inputs from URL parameters. `platform` is the default if they specify none.
    pub fn from_params(params: &[(String, String)], platform: PlatformId) -> InputTexts {
        keys().fold(InputTexts(BTreeMap::new()), |texts, key| {
            let param = params.iter().find(|(name, _)| name == key);
            let default = match key {
                "platform" => platform.facts().key,
                "memory" => "32",
                "link" => "10",
                "workload" => WorkloadProfile::General.word().key,
                _ => "",
            };
            let text = param.map_or_else(|| default.to_owned(), |(_, text)| unescape(text));
            texts.with(key, if key == "platform" { canonical_key(&text).to_owned() } else { text })
        })
    }

    /// Encodes the inputs as URL parameters. Required inputs are always included, so the result
    /// does not depend on the open cluster.
    pub fn params(&self) -> Vec<(String, String)> {
        let included = keys().filter(|key| REQUIRED.contains(key) || !self.get(key).is_empty());
        included.map(|key| (key.to_owned(), escape(self.get(key)))).collect()
    }

    pub fn get(&self, key: Key) -> &str {
        self.0.get(key).map_or("", String::as_str)
    }

    pub fn with(mut self, key: Key, text: String) -> InputTexts {
        self.0.insert(key.to_owned(), text);
        self
    }

    /// The links and the transport, as far as they are valid and differ from those of a plan.
    pub fn network_trial(&self, plan: &Plan) -> Option<NetworkTrial> {
        let (network, mut request) =
            (EffectiveNetwork::from_plan(plan), EstimateRequest::default());
        self.read("link", &mut request).and_then(|()| self.read("links", &mut request)).ok()?;
        let is_offered = |option: &_| TransportOption::offered(plan.platform).contains(option);
        let transport = TransportOption::from_key(self.get("transport")).filter(is_offered);
        let is_new = |speed: &BitRate| gigabits(*speed) != gigabits(network.link_speed.value);
        let trial = NetworkTrial {
            speed: request.link_speed.filter(is_new),
            links: request.links.filter(|links| *links != network.links.value),
            transport: transport.filter(|option| *option != TransportOption::from_plan(plan)),
        };
        (trial != NetworkTrial::default()).then_some(trial)
    }

    /// Sets an input, if the request has it and it is not left to its default.
    fn read<R: Form<Key = Key>>(&self, key: Key, request: &mut R) -> Result<(), String> {
        let text = self.get(key).trim();
        // Local disks of size zero mean shared storage.
        let is_default = text.is_empty() && !REQUIRED.contains(&key)
            || key == "disk" && Unit::DISK.parse(text) == Ok(0);
        R::input(key).filter(|_| !is_default).map_or(Ok(()), |input| input.read(request, text))
    }

    pub(super) fn parse(&self) -> Result<ParsedInputs, InputErrors> {
        // Start from the maximum, so that an invalid memory size does not also invalidate the
        // memory in use.
        let (mut request, mut boot) = (EstimateRequest::new(MAX_VM_MEMORY), Boot::default());
        let mut errors = InputErrors::new();
        for key in keys() {
            let mut changed = request;
            let read = self.read(key, &mut changed).and_then(|()| self.read(key, &mut boot));
            // The choice for an earlier platform stays in the address, and applies only where it is offered.
            let offered = TransportOption::offered(changed.plan().platform);
            changed.transport = changed.transport.filter(|option| offered.contains(option));
            // The core does not name the input that contradicts another, so each is validated as it is added.
            let checked = changed.validate();
            match read
                .and(checked.map_err(|problem| format!("{} {}", problem.cause, problem.action)))
            {
                Ok(()) => request = changed,
                Err(message) => errors.push((key.to_owned(), message)),
            }
        }
        let boot_seconds = boot.time.map(|time| time.as_secs_f64().round() as u32);
        if errors.is_empty() { Ok(ParsedInputs { request, boot_seconds }) } else { Err(errors) }
    }
}

#[cfg(test)]
mod tests {
    use super::{InputTexts, PlatformId, keys};

    fn defaults() -> InputTexts {
        InputTexts::from_params(&[], PlatformId::Proxmox)
    }

    #[test]
    fn url_params_round_trip_regardless_of_default_platform() {
        let with_special_chars =
            |texts: InputTexts, input| texts.with(input, format!("{input:?} 1,5 &#=%ü"));
        for texts in [defaults(), keys().fold(defaults(), with_special_chars)] {
            let params = texts.params();
            assert!(params.iter().all(|(_, value)| !value.contains(['&', '#', ' '])));
            assert_eq!(InputTexts::from_params(&params, PlatformId::HyperV2022), texts);
        }
    }

    #[test]
    fn each_input_has_a_row() {
        assert_eq!(keys().find(|key| super::label_and_unit(key).0.is_empty()), None);
    }

    #[test]
    fn errors_are_reported_for_the_invalid_input() {
        for (input, text, expected) in [
            ("platform", "esx", "“esx” is unknown"),
            ("memory", "", "Enter a size"),
            ("memory", "0", "greater than zero"),
            ("link", "fast", "is not a number"),
            ("links", "99999999999", "from 1 to 255"),
            ("in-use", "33", "exceeds the VM's memory"),
            ("in-use", "101%", "exceeds the VM's memory"),
            ("storage", "0", "greater than zero"),
            ("throughput", "2000", "exceeds the link speed"),
            ("working-set", "33", "exceeds 32 GiB"),
            ("setup", "soon", "such as 500ms"),
            ("boot", "25 h", "to 86,400 s"),
        ] {
            let errors = defaults().with(input, text.to_owned()).parse().err();
            let errors = errors.unwrap_or_default();
            assert!(
                matches!(&errors[..], [(actual, message)] if *actual == input && message.contains(expected)),
                "{text}: {errors:?}"
            );
        }
    }
}
