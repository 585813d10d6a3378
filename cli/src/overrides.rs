//! The options `--platform` and `--set`, which supply what an inventory does not specify.

use headroom::base::code;
use headroom::base::problem::Place;
use headroom::format::document;
use headroom::model::{HostGroup, ImportNote, PlatformVersion, VmGroup};
use headroom::settings::HasSettings;
use headroom::settings::choices::Choice;
use headroom::settings::fields::Field;
use headroom::settings::value::Kind;
use headroom::{Opened, Plan, PlatformId};

use crate::answer::Message;

/// The help text of `--set`.
pub const SET_HELP: &str = "Set a field of the plan file, such as storage.kind=ceph or hosts[].reserveMib=8GiB; repeat it for several";

/// The changes to make to every plan that a command reads.
#[derive(clap::Args)]
pub struct Overrides {
    /// The platform that the cluster runs, such as proxmox-ve [default: detected]
    #[arg(long, value_name = "KEY", value_parser = platform_or_version)]
    pub platform: Option<(&'static str, PlatformId)>,
    #[arg(long, value_name = "KEY=VALUE", value_parser = Assignment::parse, help = SET_HELP)]
    pub set: Vec<Assignment>,
}

/// Parses a platform key.
pub fn platform(key: &str) -> Result<PlatformId, String> {
    document::platform(key).map_err(|problem| format!("{} {}", problem.cause, problem.action))
}

/// Parses the key of a platform or of one of its versions.
fn platform_or_version(key: &str) -> Result<(&'static str, PlatformId), String> {
    if let Some(version) = PlatformVersion::from_key(key) {
        return Ok((version.key(), version.base()));
    }
    platform(key)
        .map(|id| (id.facts().key, id))
        .map_err(|error| {
            let versions: Vec<&str> = PlatformVersion::all().map(PlatformVersion::key).collect();
            format!("{error} Further versions: {}.", versions.join(", "))
        })
}

impl Overrides {
    /// Changes the plans, and drops the import's requests for the values that they now have.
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
                matches += assignment.apply(&mut opened.plan).map_err(error)?;
                let is_ha_on = assignment.path == "policy.haEnabled"
                    && opened.plan.policy.ha_enabled == Some(true);
                opened.problems.retain(|problem| {
                    let is_answered =
                        matches!(problem.place, Place::Field(path) if path == assignment.path);
                    !(is_answered || is_ha_on && problem.code.0 == code::HA_IS_OFF)
                });
            }
            if matches == 0 && !assignment.name.is_empty() {
                return Err(error(format!(
                    "No entry is named “{}”. Check the name in “headroom export plan”.",
                    assignment.name
                )));
            }
        }
        for problem in plans.iter_mut().flat_map(|opened| &mut opened.problems) {
            if problem.code.0 == code::ASSUMED_PLATFORM {
                problem.action = "Choose your platform with --platform.".into();
            }
        }
        Ok(())
    }
}

/// One `--set`.
#[derive(Clone)]
pub struct Assignment {
    /// The field's path, with empty brackets.
    path: String,
    /// The name in the brackets. An empty one selects every entry.
    name: String,
    value: String,
}

impl Assignment {
    /// Parses `KEY=VALUE`, and checks that the key exists.
    pub fn parse(text: &str) -> Result<Assignment, String> {
        let (key, value) = text
            .split_once('=')
            .ok_or("Enter a key and a value, such as storage.kind=ceph.")?;
        let key = key.trim();
        let selected = key.split_once('[').and_then(|(list, rest)| {
            let (name, field) = rest.rsplit_once(']')?;
            Some((format!("{list}[]{field}"), name.to_owned()))
        });
        let (path, name) = selected.unwrap_or_else(|| (key.to_owned(), String::new()));
        let known = || {
            paths::<Plan>()
                .chain(paths::<HostGroup>())
                .chain(paths::<VmGroup>())
                .chain(paths::<ImportNote>())
        };
        if known().any(|one| one == path) {
            return Ok(Assignment {
                path,
                name,
                value: value.trim().to_owned(),
            });
        }
        let word = path.rsplit('.').next().unwrap_or_default().to_lowercase();
        let similar: Vec<_> = known()
            .filter(|one| one.to_lowercase().contains(&word))
            .take(4)
            .collect();
        Err(match similar.as_slice() {
            _ if path == "platform" => "Use --platform to set the platform.".to_owned(),
            [] => "There is no such setting. docs/document.md lists the keys.".to_owned(),
            _ => format!(
                "There is no such setting. Did you mean {}?",
                similar.join(" or ")
            ),
        })
    }

    /// Returns the number of entries that were changed.
    fn apply(&self, plan: &mut Plan) -> Result<usize, String> {
        let selects = |name: &str| self.name.is_empty() || self.name == name;
        Ok(
            self.enter(plan.hosts.iter_mut().filter(|host| selects(&host.name)))?
                + self.enter(plan.vms.iter_mut().filter(|vm| selects(&vm.name)))?
                + self.enter(
                    plan.import_notes
                        .iter_mut()
                        .filter(|note| selects(note.check.word().key)),
                )?
                + self.enter(std::iter::once(plan))?,
        )
    }

    fn enter<'a, Of: HasSettings>(
        &self,
        mut entries: impl Iterator<Item = &'a mut Of>,
    ) -> Result<usize, String> {
        let Some(field) = Of::fields().find(|field| field.path == self.path) else {
            return Ok(0);
        };
        let text = form_text(field, &self.value);
        let changed = entries.try_fold(0, |count, entry| {
            field.read(entry, &text).map(|()| count + 1)
        });
        changed.map_err(|error| match field.kind.words() {
            words if words.is_empty() || words.iter().any(|word| word.key == text) => error,
            words => format!(
                "Choose one of these: {}.",
                words
                    .iter()
                    .map(|word| word.key)
                    .collect::<Vec<_>>()
                    .join(", ")
            ),
        })
    }
}

fn paths<Of: HasSettings>() -> impl Iterator<Item = &'static str> {
    Of::fields().map(|field| field.path)
}

/// Converts a value from the notation of plan files to that of forms, where bare numbers have other units.
fn form_text<Of>(field: &Field<Of>, value: &str) -> String {
    let unit = match field.kind {
        Kind::Memory | Kind::Disk => " MiB",
        Kind::Drive => " GB",
        Kind::Clock => " MHz",
        Kind::BitRate => " Gbit/s",
        Kind::ByteRate => " MB/s",
        _ => "",
    };
    match (field.kind, value) {
        (Kind::YesNo, "true") => "yes".to_owned(),
        (Kind::YesNo, "false") => "no".to_owned(),
        (_, "null") => field.none[0].to_owned(),
        _ if value.parse::<f64>().is_ok() => format!("{value}{unit}"),
        _ => value.to_owned(),
    }
}
