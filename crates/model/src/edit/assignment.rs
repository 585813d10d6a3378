//! Sets a field of a plan by its key in the plan file.

use super::conversion::edit_field;
use super::names::{isolate_host, isolate_vm, unique_labels};
use super::references::follow_renames;
use super::{confirm_host_field, resolve_note};
use crate::base::code;
use crate::base::problem::{Place, Problem};
use crate::model::{
    HostGroup, ImportNote, NoteResult, PlacementRule, Plan, Pool, Service, VmGroup, member_name,
};
use crate::settings::HasSettings;
use crate::settings::choices::Choice;
use crate::settings::fields::Field;
use crate::settings::transport::TransportOption;
use crate::settings::value::Kind;
use crate::units::{BitRate, excerpt, parse_links};

/// A part of a plan that a key selects by name.
pub trait Entry: HasSettings + PartialEq {
    /// The name that selects it.
    fn name(&self) -> &str;
}

macro_rules! named_entries {
    ($($entry:ty),*) => {$(
        impl Entry for $entry {
            fn name(&self) -> &str {
                &self.name
            }
        }
    )*};
}

named_entries!(Plan, HostGroup, VmGroup, Pool, Service, PlacementRule);

impl Entry for ImportNote {
    fn name(&self) -> &str {
        self.check.word().key
    }
}

/// The names that select one entry each.
pub fn labels<T: Entry>(entries: &[T]) -> Vec<String> {
    let mut labels = unique_labels(entries.iter().map(|entry| entry.name().to_owned()));
    // An empty name would select every entry.
    for label in labels.iter_mut().filter(|label| label.is_empty()) {
        label.push_str("#1");
    }
    labels
}

/// A value for a field, such as `hosts[node1].reserveMib=8GiB`. Errors are messages for the user.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Assignment {
    /// The field's path, with empty brackets.
    pub path: String,
    /// The name in the brackets. An empty one selects every entry.
    name: String,
    value: String,
    /// Whether the name of a group selects only its first member, which has the same name.
    prefers_member: bool,
}

impl Assignment {
    /// Parses `KEY=VALUE`, and checks that the key exists.
    pub fn parse(text: &str) -> Result<Assignment, String> {
        let (key, value) =
            text.split_once('=').ok_or("Enter a key and a value, such as storage.kind=ceph.")?;
        let assignment = Assignment::new(key, value)?;
        Ok(Assignment { prefers_member: !assignment.path.ends_with(".count"), ..assignment })
    }

    /// Checks that the key exists. The name of a group selects all its members.
    pub fn new(key: &str, value: &str) -> Result<Assignment, String> {
        let key = key.trim();
        let selected = key.split_once('[').and_then(|(list, rest)| {
            let (name, field) = rest.rsplit_once(']')?;
            Some((format!("{list}[]{field}"), name.to_owned()))
        });
        let (path, name) = selected.unwrap_or_else(|| (key.to_owned(), String::new()));
        let known_paths = || {
            paths::<Plan>()
                .chain(paths::<HostGroup>())
                .chain(paths::<VmGroup>())
                .chain(paths::<Pool>())
                .chain(paths::<Service>())
                .chain(paths::<ImportNote>())
                .chain(["rules[].hard"])
        };
        if known_paths().any(|candidate| candidate == path) {
            return Ok(Assignment {
                path,
                name,
                value: value.trim().to_owned(),
                prefers_member: false,
            });
        }
        let field_name = path.rsplit('.').next().unwrap_or_default().to_lowercase();
        let similar: Vec<_> = known_paths()
            .filter(|candidate| candidate.to_lowercase().contains(&field_name))
            .take(4)
            .collect();
        Err(match similar.as_slice() {
            _ if path == "platform" => "Use --platform to set the platform.".to_owned(),
            [] => {
                "There is no such setting. docs/reference/plan-file.md lists the keys.".to_owned()
            }
            _ => format!("There is no such setting. Did you mean {}?", similar.join(" or ")),
        })
    }

    /// Sets the field, and returns the number of entries that were changed.
    pub fn apply(&self, plan: &mut Plan) -> Result<usize, String> {
        let earlier: Vec<NoteResult> = plan.import_notes.iter().map(|note| note.result).collect();
        let changed = self.replay(plan)?;
        if self.path == "importNotes[].result" {
            for (index, earlier) in earlier.into_iter().enumerate() {
                let result = plan.import_notes.get(index).map(|note| note.result);
                if earlier != NoteResult::Read && result == Some(NoteResult::Read) {
                    resolve_note(plan, index);
                }
            }
        }
        Ok(changed)
    }

    /// Like [`Self::apply`], but a note's result frees no VMs, because a fix lists those separately.
    pub fn replay(&self, plan: &mut Plan) -> Result<usize, String> {
        edit_field(plan, &self.path, |plan| {
            self.isolate_member(plan);
            follow_renames(plan, &self.path, |plan| self.write(plan))
        })
    }

    fn write(&self, plan: &mut Plan) -> Result<usize, String> {
        if self.path == "network.linkGigabitsPerSecond"
            && let Ok((Some(links), speed)) = parse_links(&self.value)
            && speed > BitRate::default()
        {
            plan.network.links = Some(links);
            plan.set_link_speed(Some(speed));
            return Ok(1);
        }
        if self.path == "network.transport" && select_transport(plan, &self.value) {
            return Ok(1);
        }
        let hosts = self.selected(&plan.hosts);
        let changed_hosts = self.apply_to(&mut plan.hosts)?;
        confirm_host_field(plan, &self.path, &hosts);
        Ok(changed_hosts
            + self.apply_to(&mut plan.vms)?
            + self.apply_to(&mut plan.pools)?
            + self.apply_to(&mut plan.services)?
            + self.apply_to(&mut plan.rules)?
            + self.apply_to(&mut plan.import_notes)?
            + self.apply_to(std::slice::from_mut(plan))?)
    }

    /// Gives the named host or VM a group of its own, unless the name is that of a whole group.
    fn isolate_member(&self, plan: &mut Plan) {
        if self.name.is_empty() || self.name.contains('#') || self.group_size(plan).is_some() {
            return;
        }
        // An unknown name selects nothing, which `require_match` reports.
        if self.path.starts_with("hosts[]") {
            isolate_host(plan, &self.name).ok();
        } else if self.path.starts_with("vms[]") {
            isolate_vm(plan, &self.name).ok();
        }
    }

    /// The number of members of the host or VM group that has the key's name, and their noun.
    fn group_size(&self, plan: &Plan) -> Option<(u32, &'static str)> {
        if self.prefers_member && member_name(&self.name, 2, 0) == self.name {
            return None;
        }
        match self.path.split_once("[]")?.0 {
            "hosts" => {
                Some((plan.hosts.iter().find(|group| group.name == self.name)?.count, "hosts"))
            }
            "vms" => Some((plan.vms.iter().find(|group| group.name == self.name)?.count, "VMs")),
            _ => None,
        }
    }

    /// A warning if the key names a group, all of whose members then change.
    pub fn group_warning(&self, plan: &Plan) -> Option<Problem> {
        let (members, noun) = self.group_size(plan)?;
        if members < 2 || self.name.is_empty() || self.path.ends_with(".count") {
            return None;
        }
        let cause = format!(
            "“{}” is a group, so {} changes for all its {members} {noun}.",
            excerpt(&self.name),
            self.path
        );
        let action = format!(
            "To change only one, name a member such as “{}”.",
            excerpt(&member_name(&self.name, members, 1))
        );
        Some(Problem::warning(code::GROUP_CHANGED, Place::Text, cause, &action))
    }

    /// Fails if the key names an entry, but none was changed.
    pub fn require_match(&self, changed: usize) -> Result<(), String> {
        if changed > 0 || self.name.is_empty() {
            return Ok(());
        }
        Err(format!("No entry is named “{}”. Check the name in “headroom export plan”.", self.name))
    }

    /// The positions of the entries that the name selects.
    fn selected<T: Entry>(&self, entries: &[T]) -> Vec<usize> {
        let numbered = self
            .name
            .contains('#')
            .then(|| {
                let labels = labels(entries);
                let find = |name: &str| labels.iter().position(|label| label == name);
                // The first entry of a name has no number if it is the only one.
                find(&self.name).or_else(|| find(self.name.strip_suffix("#1")?))
            })
            .flatten();
        let is_selected = |position: &usize| {
            self.name.is_empty()
                || self.name == entries[*position].name()
                || numbered == Some(*position)
        };
        (0..entries.len()).filter(is_selected).collect()
    }

    /// Sets the field in the selected entries, and returns their number. That is 0 if the field
    /// belongs to another type.
    pub fn apply_to<T: Entry>(&self, entries: &mut [T]) -> Result<usize, String> {
        let Some(field) = T::fields().find(|field| field.path == self.path) else {
            return Ok(0);
        };
        let text = form_text(field, &self.value);
        let mut selected = self.selected(entries).into_iter();
        let changed = selected
            .try_fold(0, |count, at| field.read(&mut entries[at], &text).map(|()| count + 1));
        changed.map_err(|error| match field.kind.options() {
            choices if choices.is_empty() || choices.iter().any(|choice| choice.key == text) => {
                error
            }
            choices => format!(
                "Choose one of these: {}.",
                choices.iter().map(|choice| choice.key).collect::<Vec<_>>().join(", ")
            ),
        })
    }
}

fn paths<T: HasSettings>() -> impl Iterator<Item = &'static str> {
    T::fields().map(|field| field.path)
}

/// Converts a value from the notation of plan files to that of forms, where bare numbers have other units.
fn form_text<T>(field: &Field<T>, value: &str) -> String {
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

/// Selects a transport that the plan's transport field cannot express alone. Returns false for others.
fn select_transport(plan: &mut Plan, key: &str) -> bool {
    let Some(option) = TransportOption::from_key(key) else {
        return false;
    };
    let needs_other_fields = plan.has_insecure_migration()
        || matches!(
            option,
            TransportOption::Insecure | TransportOption::Compression | TransportOption::Parallel
        );
    let applies = needs_other_fields && TransportOption::offered(plan.platform).contains(&option);
    if applies {
        option.apply_to(plan);
    }
    applies
}
