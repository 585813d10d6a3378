//! Parses the inputs of the migration calculator, and converts them to and from URL parameters.

use std::time::Duration;

use headroom_migration::estimate::EstimateRequest;
use headroom_model::model::bounds::MAX_VM_MEMORY;
use headroom_model::model::platform::canonical_key;
use headroom_model::model::{Plan, PlatformId, VmGroup, WorkloadProfile};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::choices::Choice;
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::{
    BitRate, DiskSpace, Memory, excerpt, parse_byte_rate, parse_count, parse_disk_space,
    parse_links, parse_memory, parse_percent,
};
use headroom_text::report::migration::link_speeds::gigabits;
use serde::{Deserialize, Serialize};

use crate::percent::{escape, unescape};

/// An input of the calculator.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Input {
    Platform,
    Memory,
    Link,
    Workload,
    Links,
    InUse,
    Storage,
    Boot,
    Disk,
    DirtyRate,
    Streams,
    WorkingSet,
    Throughput,
    Setup,
    Transport,
}

impl Input {
    const REQUIRED: [Input; 4] = [Input::Platform, Input::Memory, Input::Link, Input::Workload];

    /// The inputs that have a default when they are empty.
    pub const ASSUMPTIONS: [Input; 9] = [
        Input::Links,
        Input::Storage,
        Input::Boot,
        Input::Disk,
        Input::DirtyRate,
        Input::Streams,
        Input::WorkingSet,
        Input::Throughput,
        Input::Setup,
    ];

    fn all() -> impl Iterator<Item = Input> {
        Input::REQUIRED
            .into_iter()
            .chain([Input::InUse, Input::Transport])
            .chain(Input::ASSUMPTIONS)
    }

    /// Returns the URL parameter key, the label and the unit of a bare number. Shared URLs depend
    /// on the key and the unit.
    pub fn key_label_unit(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Input::Platform => ("platform", "Platform", ""),
            Input::Memory => ("memory", "VM memory", "GiB"),
            Input::Link => ("link", "Migration link", "Gbit/s"),
            Input::Workload => ("workload", "Workload", ""),
            Input::Links => ("links", "Number of links", ""),
            Input::InUse => ("in-use", "Memory in use", "GiB"),
            Input::Storage => ("storage", "Storage throughput", "MB/s"),
            Input::Boot => ("boot", "Time to boot", "s"),
            Input::Disk => ("disk", "Local disks", "GB"),
            Input::DirtyRate => ("dirty-rate", "Dirty rate", "MB/s"),
            Input::Streams => ("streams", "Connections", ""),
            Input::WorkingSet => ("working-set", "Working set", "GiB"),
            Input::Throughput => ("throughput", "Network throughput", "MB/s"),
            Input::Transport => ("transport", "Transport", ""),
            Input::Setup => ("setup", "Setup time", "s"),
        }
    }
}

/// The text of each input, as it was typed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InputTexts([String; 15]);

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

/// A message for each invalid input.
pub type InputErrors = Vec<(Input, String)>;

const MAX_BOOT_SECONDS: f64 = 86_400.0;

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
        Input::REQUIRED
            .into_iter()
            .zip(texts)
            .map(|(input, text)| (input.key_label_unit().0.to_owned(), escape(text)))
            .collect()
    }

    /// Reads the inputs from URL parameters. `platform` is the default if they specify none.
    pub fn from_params(params: &[(String, String)], platform: PlatformId) -> InputTexts {
        let mut texts = InputTexts(Default::default());
        for input in Input::all() {
            let param = params.iter().find(|(name, _)| name == input.key_label_unit().0);
            let default = match input {
                Input::Platform => platform.facts().key,
                Input::Memory => "32",
                Input::Link => "10",
                Input::Workload => WorkloadProfile::General.word().key,
                _ => "",
            };
            let text = param.map_or_else(|| default.to_owned(), |(_, text)| unescape(text));
            let text =
                if input == Input::Platform { canonical_key(&text).to_owned() } else { text };
            texts = texts.with(input, text);
        }
        texts
    }

    /// Encodes the inputs as URL parameters. Required inputs are always included, so the result
    /// does not depend on the open cluster.
    pub fn params(&self) -> Vec<(String, String)> {
        let is_included =
            |input: &Input| Input::REQUIRED.contains(input) || !self.get(*input).is_empty();
        let param = |input: Input| (input.key_label_unit().0.to_owned(), escape(self.get(input)));
        Input::all().filter(is_included).map(param).collect()
    }

    pub fn get(&self, input: Input) -> &str {
        &self.0[input as usize]
    }

    pub fn with(mut self, input: Input, text: String) -> InputTexts {
        self.0[input as usize] = text;
        self
    }

    /// The links and the transport, as far as they are valid and differ from those of a plan.
    pub fn network_trial(&self, plan: &Plan) -> Option<NetworkTrial> {
        let network = EffectiveNetwork::from_plan(plan);
        let (count, speed) = parse_links(self.get(Input::Link).trim()).ok()?;
        let links = match self.get(Input::Links).trim() {
            "" => count,
            text => {
                Some(u8::try_from(parse_count(text).ok()?).ok().filter(|links| *links > 0)?.into())
            }
        };
        let is_offered = |option: &_| TransportOption::offered(plan.platform).contains(option);
        let transport = TransportOption::from_key(self.get(Input::Transport)).filter(is_offered);
        let trial = NetworkTrial {
            speed: (gigabits(speed) != gigabits(network.link_speed.value)).then_some(speed),
            links: links.filter(|links| *links != network.links.value),
            transport: transport.filter(|option| *option != TransportOption::from_plan(plan)),
        };
        (trial != NetworkTrial::default()).then_some(trial)
    }

    pub(super) fn parse(&self) -> Result<ParsedInputs, InputErrors> {
        // Start from the maximum, so that an invalid memory size does not also invalidate the
        // memory in use.
        let mut values =
            ParsedInputs { request: EstimateRequest::new(MAX_VM_MEMORY), boot_seconds: None };
        values.request.workload = Some(WorkloadProfile::General);
        let mut errors = InputErrors::new();
        for input in Input::all() {
            let text = self.get(input).trim();
            if text.is_empty() && !Input::REQUIRED.contains(&input) {
                continue;
            }
            let last_valid = values.request;
            if let Err(message) = values.set(input, text) {
                values.request = last_valid;
                errors.push((input, message));
            }
        }
        if errors.is_empty() { Ok(values) } else { Err(errors) }
    }
}

impl ParsedInputs {
    fn set(&mut self, input: Input, text: &str) -> Result<(), String> {
        fn stringify_error<T>(parsed: Result<T, impl ToString>) -> Result<T, String> {
            parsed.map_err(|error| error.to_string())
        }
        let memory = || stringify_error(parse_memory(text, Memory::from_gib(1)));
        let number = || {
            stringify_error(parse_count(text))
                .map(|number| u32::try_from(number).unwrap_or(u32::MAX))
        };
        let unknown =
            |noun| format!("The {noun} “{}” is unknown. Choose one from the list.", excerpt(text));
        let request = &mut self.request;
        match input {
            Input::Memory if text.is_empty() => return Err("Enter the VM's memory.".to_owned()),
            Input::Platform => {
                if !request.set_platform_key(text) {
                    return Err(unknown("platform"));
                }
            }
            Input::Workload => {
                let profile = WorkloadProfile::of_key(text);
                request.workload = Some(profile.ok_or_else(|| unknown("workload"))?);
            }
            Input::Transport => {
                // The choice for an earlier platform stays in the address, and applies only where it is offered.
                let option = TransportOption::from_key(text).ok_or_else(|| unknown("transport"))?;
                request.transport = TransportOption::offered(request.plan().platform)
                    .contains(&option)
                    .then_some(option);
            }
            Input::Memory => request.memory = memory()?,
            Input::Link => {
                let (count, speed) = stringify_error(parse_links(text))?;
                (request.links, request.link_speed) = (count.or(request.links), Some(speed));
            }
            Input::Links => request.links = Some(number()?),
            Input::Streams => request.streams = Some(number()?),
            Input::InUse if text.contains('%') => {
                let share = stringify_error(parse_percent(text))?;
                request.memory_in_use = Some(request.memory.share(share));
            }
            Input::InUse => request.memory_in_use = Some(memory()?),
            Input::DirtyRate => request.dirty_rate = Some(stringify_error(parse_byte_rate(text))?),
            Input::WorkingSet => request.working_set = Some(memory()?),
            Input::Throughput => request.throughput = Some(stringify_error(parse_byte_rate(text))?),
            Input::Setup => {
                let seconds = parse_seconds(text).ok_or("Enter a time such as 5 s.")?;
                request.setup = Some(Duration::from_secs_f64(seconds.abs()));
            }
            Input::Disk => {
                let disk = stringify_error(parse_disk_space(text, DiskSpace::from_gigabytes(1)))?;
                request.disk = (disk.bytes() > 0).then_some(disk);
            }
            Input::Storage => request.storage = Some(stringify_error(parse_byte_rate(text))?),
            Input::Boot => {
                let invalid = "Enter a time such as 90 s or 3 min, up to one day.";
                self.boot_seconds = Some(parse_seconds(text).ok_or(invalid)?.round() as u32);
            }
        }
        // The core does not name the invalid field, so each input is validated as it is added.
        let checked = request.validate();
        checked.map_err(|problem| format!("{} {}", problem.cause, problem.action))
    }
}

/// Reads a time in seconds or minutes. A bare number is seconds.
fn parse_seconds(text: &str) -> Option<f64> {
    let (number, unit) = match text.strip_suffix("min") {
        Some(minutes) => (minutes, 60.0),
        None => (text.strip_suffix('s').unwrap_or(text), 1.0),
    };
    let seconds = number.trim().parse::<f64>().ok()? * unit;
    (0.0..=MAX_BOOT_SECONDS).contains(&seconds).then_some(seconds)
}

#[cfg(test)]
mod tests {
    use super::{Input, InputTexts, PlatformId};

    fn defaults() -> InputTexts {
        InputTexts::from_params(&[], PlatformId::Proxmox)
    }

    #[test]
    fn url_params_round_trip_regardless_of_default_platform() {
        let with_special_chars =
            |texts: InputTexts, input| texts.with(input, format!("{input:?} 1,5 &#=%ü"));
        for texts in [defaults(), Input::all().fold(defaults(), with_special_chars)] {
            let params = texts.params();
            assert!(params.iter().all(|(_, value)| !value.contains(['&', '#', ' '])));
            assert_eq!(InputTexts::from_params(&params, PlatformId::HyperV2022), texts);
        }
    }

    #[test]
    fn errors_are_reported_for_the_invalid_input() {
        for (input, text, expected) in [
            (Input::Platform, "esx", "“esx” is unknown"),
            (Input::Memory, "", "Enter the VM's memory"),
            (Input::Memory, "0", "greater than zero"),
            (Input::Link, "fast", "is not a number"),
            (Input::Links, "99999999999", "exceeds 255"),
            (Input::InUse, "33", "exceeds the VM's memory"),
            (Input::InUse, "101%", "exceeds the VM's memory"),
            (Input::Storage, "0", "greater than zero"),
            (Input::Throughput, "2000", "exceeds the link speed"),
            (Input::WorkingSet, "33", "exceeds 32 GiB"),
            (Input::Setup, "soon", "such as 5 s"),
            (Input::Boot, "1e9", "up to one day"),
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
