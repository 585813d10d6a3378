//! The options `--platform`, `--set` and `--confirm-update`, which supply what an inventory does not specify.

use headroom::base::code;
use headroom::base::problem::Place;
use headroom::format::document;
use headroom::model::PlatformVersion;
pub use headroom::what_if::Assignment;
use headroom::{Opened, Plan, PlatformId};

use crate::answer::Message;

/// The help text of `--set`.
pub const SET_HELP: &str = "Set a field of the plan file, such as storage.kind=ceph or hosts[].reserveMib=8GiB; repeat it for several";

/// The help text of `--confirm-update`.
pub const CONFIRM_HELP: &str =
    "Update a plan even if the inventory lacks most of its hosts or VMs, or has another name";

/// The changes to make to every plan that a command reads.
#[derive(clap::Args)]
pub struct Overrides {
    /// The platform that the cluster runs, such as proxmox-ve [default: detected]
    #[arg(long, value_name = "KEY", value_parser = platform_or_version)]
    pub platform: Option<(&'static str, PlatformId)>,
    #[arg(long, value_name = "KEY=VALUE", value_parser = assignment, help = SET_HELP)]
    pub set: Vec<Assignment>,
    #[arg(long, help = CONFIRM_HELP)]
    pub confirm_update: bool,
}

/// Parses `KEY=VALUE`. A time may have any unit, as in `operations.windowMinutes=4h`.
pub fn assignment(text: &str) -> Result<Assignment, String> {
    let (key, value) = text.split_once('=').unwrap_or_default();
    let units = [("Seconds", 1_000), ("Minutes", 60_000), ("Hours", 3_600_000)];
    let unit = units.into_iter().find(|(suffix, _)| key.trim().ends_with(suffix));
    match (unit, crate::quantity::duration(value)) {
        (Some((_, unit)), Ok(time)) if time.as_millis() % unit == 0 => {
            Assignment::parse(&format!("{key}={}", time.as_millis() / unit))
        }
        _ => Assignment::parse(text),
    }
}

/// Parses a platform key.
pub fn platform(key: &str) -> Result<PlatformId, String> {
    document::platform(key).map_err(|problem| format!("{} {}", problem.cause, problem.action))
}

/// Parses the key of a platform or of one of its versions.
pub fn platform_or_version(key: &str) -> Result<(&'static str, PlatformId), String> {
    if let Some(version) = PlatformVersion::from_key(key) {
        return Ok((version.key(), version.base()));
    }
    platform(key).map(|id| (id.facts().key, id)).map_err(|error| {
        let versions: Vec<&str> = PlatformVersion::all().map(PlatformVersion::key).collect();
        format!("{error} Further versions: {}.", versions.join(", "))
    })
}

impl Overrides {
    /// A copy of a plan with the overrides that fit it.
    pub fn applied_to(&self, plan: &Plan) -> Plan {
        let mut plan = plan.clone();
        if let Some((key, _)) = self.platform {
            plan.set_platform_key(key);
        }
        for assignment in &self.set {
            // An assignment may name a host or a VM that this plan lacks.
            let _ = assignment.apply(&mut plan);
        }
        plan
    }

    /// Applies the overrides to the plans, and removes the import problems that they resolve.
    pub fn apply(&self, mut plans: Vec<&mut Opened>) -> Result<(), Message> {
        if let Some((key, _)) = self.platform {
            for opened in &mut plans {
                opened.plan.set_platform_key(key);
            }
        }
        for assignment in &self.set {
            let error =
                |text| Message::error(format!("--set cannot change {}. {text}", assignment.path));
            let mut matches = 0;
            for opened in &mut plans {
                if let Some(warning) = assignment.group_warning(&opened.plan) {
                    opened.problems.push(warning);
                }
                matches += assignment.apply(&mut opened.plan).map_err(error)?;
                let is_ha_on = assignment.path == "policy.haEnabled"
                    && opened.plan.policy.ha_enabled == Some(true);
                opened.problems.retain(|problem| {
                    let is_resolved =
                        matches!(problem.place, Place::Field(path) if path == assignment.path);
                    !(is_resolved || is_ha_on && problem.code.0 == code::HA_IS_OFF)
                });
            }
            assignment.require_match(matches).map_err(error)?;
        }
        for problem in plans.iter_mut().flat_map(|opened| &mut opened.problems) {
            if problem.code.0 == code::ASSUMED_PLATFORM {
                problem.action = "Choose your platform with --platform.".into();
            }
        }
        Ok(())
    }
}
