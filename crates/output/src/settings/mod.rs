//! Builds the form of the settings dialog, and applies its submitted values to a plan.
//!
//! The web app renders the form that [`submit_form`] returns in a worker, sends back all its
//! values, and finally adopts the resulting plan. VM settings apply to a *scope*, which is a
//! selection of VM groups. Values are read as follows:
//!
//! - An unedited value changes nothing, so displayed values lose no digits and groups that
//!   differ keep their values.
//! - An empty value or the word “default” means the default.
//! - An invalid value changes nothing and gets an error (`E3601`). Validation problems appear
//!   next to their inputs.

mod field;
mod scope;

use headroom_migration::migration_times;
use headroom_model::base::problem::{Place, Problem, Severity};
use headroom_model::model::{Plan, VmGroup};
use headroom_model::settings::Origin;
use headroom_model::settings::fields::Field;
use headroom_model::settings::vm::VM;
use headroom_model::settings::{NETWORK, OPERATIONS, POLICY, STORAGE};
use headroom_model::units::count;
use headroom_solver::validate::check;
use headroom_text::report::migration::slowest;

use field::input;
use headroom_model::base::code;
use scope::Scope;

/// The name of the input that identifies the VMs to which the submitted values apply.
pub const CURRENT_SCOPE: &str = "about";
/// The name of the input that selects the VMs to edit next.
pub const VMS: &str = "vms";
/// The name of the input that filters VM groups by a part of their name.
pub const FIND: &str = "find";
/// The value of the option that leaves differing groups unchanged.
pub const KEEP_VALUES: &str = "-";
/// The value that selects the default.
pub const DEFAULT: &str = "default";

/// The content of the settings dialog.
#[derive(Debug, Clone, PartialEq)]
pub struct Form {
    /// The fieldsets, in display order.
    pub parts: Vec<Fieldset>,
    /// Selects the VMs to which the VM settings apply. `None` if the plan has no VMs.
    pub chooser: Option<Chooser>,
}

/// A group of related inputs.
#[derive(Debug, Clone, PartialEq)]
pub struct Fieldset {
    /// The heading.
    pub title: &'static str,
    /// The inputs.
    pub inputs: Vec<Input>,
    /// Whether the inputs apply to the selected VMs instead of the whole plan.
    pub is_about_vms: bool,
}

/// The form control for one setting.
#[derive(Debug, Clone, PartialEq)]
pub struct Input {
    /// The control's name, which is the path of the field in a plan file.
    pub name: &'static str,
    /// The label.
    pub label: &'static str,
    /// Help text, or empty if the label is enough.
    pub hint: &'static str,
    /// The `(value, label)` of each option. Empty for a text input.
    pub choices: Vec<(&'static str, &'static str)>,
    /// The value, or empty if nothing was entered.
    pub value: String,
    /// The default, or empty if a value is required.
    pub default: String,
    /// Where the default comes from.
    pub origin: Option<Origin>,
    /// Whether the groups have different values, which they keep until one is entered.
    pub differs: bool,
    /// An error or a warning about the value.
    pub problem: Option<Problem>,
}

/// The control that selects the VM groups to edit.
#[derive(Debug, Clone, PartialEq)]
pub struct Chooser {
    /// The value and label of each option.
    pub options: Vec<(String, String)>,
    /// The value of the selected option.
    pub chosen: String,
    /// Whether to show a name filter, because there are too many groups to list.
    pub can_find: bool,
    /// A note about the options, or empty.
    pub note: String,
}

/// The result of submitting a form.
#[derive(Debug, Clone, PartialEq)]
pub struct NextForm {
    /// The plan with all valid values applied.
    pub plan: Plan,
    /// The form to show next.
    pub form: Form,
    /// Whether this is the first form, or the VM selection changed. The submitted values are then part of the plan,
    /// which is the base for the next submission.
    pub is_about_others: bool,
    /// The indices of the selected VM groups.
    pub groups: Vec<usize>,
    /// Whether any submitted value could not be parsed.
    pub is_refused: bool,
}

/// Applies the values of a form that was built for `base`, and builds the next form.
///
/// `values` are `(name, value)` pairs. If there are none, this builds the plan's first form.
/// Omitted inputs are unchanged.
pub fn submit_form(base: &Plan, values: &[(String, String)]) -> NextForm {
    let submitted = |name: &str| {
        let mut values = values.iter();
        let entry = values.find(|(key, _)| key == name);
        entry.map(|(_, text)| text.trim())
    };
    let current_scope = submitted(CURRENT_SCOPE).and_then(|key| Scope::from_key(base, key));
    let mut plan = base.clone();
    let groups = current_scope.map_or_else(Vec::new, |scope| scope.groups(base));
    let input_problems = apply_edits(&mut plan, &groups, &submitted);
    let has_errors = input_problems.iter().any(|problem| problem.severity == Severity::Error);
    let requested_scope = submitted(VMS).and_then(|key| Scope::from_key(&plan, key));
    // The scope stays the same until all values are valid, so that errors remain visible.
    let changes_scope =
        requested_scope != current_scope && requested_scope.is_some() && !has_errors;
    let scope = match current_scope {
        Some(scope) if !changes_scope => Some(scope),
        _ => requested_scope.or_else(|| initial_scope(&plan)),
    };
    let groups = if scope == current_scope {
        groups
    } else {
        scope.map_or_else(Vec::new, |scope| scope.groups(&plan))
    };
    let note = if requested_scope.is_some() && requested_scope != scope {
        "Correct the marked fields before you choose other VMs."
    } else {
        ""
    };
    let filter = submitted(FIND).unwrap_or_default();
    let form = Form {
        parts: build_fieldsets(&plan, &groups, &input_problems),
        chooser: scope.map(|scope| Chooser::new(&plan, scope, filter, note)),
    };
    NextForm {
        form,
        is_about_others: scope != current_scope || values.is_empty(),
        is_refused: has_errors,
        groups,
        plan,
    }
}

/// An error or a warning about an entered value.
struct InputProblem {
    name: &'static str,
    text: String,
    cause: String,
    severity: Severity,
}

/// Selects the VM group with the slowest migration.
fn initial_scope(plan: &Plan) -> Option<Scope> {
    let slowest = slowest(&migration_times(plan));
    slowest.first().map(|index| Scope::Group(*index))
}

/// The dialog's plan-wide fields as `[migration settings, other settings]`. VM settings appear
/// between the two.
fn plan_fields() -> [Vec<&'static Field<Plan>>; 2] {
    let in_dialog = |fields: [&'static [Field<Plan>]; 2]| {
        let fields = fields.into_iter().flatten();
        fields.filter(|field| !field.section.is_empty()).collect()
    };
    [[NETWORK, STORAGE], [OPERATIONS, POLICY]].map(in_dialog)
}

/// The settings that apply to a VM group.
fn vm_fields() -> impl Iterator<Item = &'static Field<VmGroup>> {
    VM.iter().filter(|field| !field.section.is_empty())
}

/// Applies the edited values to the plan and to the VM groups at these indices, and returns their
/// problems. `submitted` looks up a value by input name.
fn apply_edits<'a>(
    plan: &mut Plan,
    groups: &[usize],
    submitted: &impl Fn(&str) -> Option<&'a str>,
) -> Vec<InputProblem> {
    let mut problems = Vec::new();
    let settings_only = without_groups(plan);
    for field in plan_fields().concat() {
        let original = input(field, [&settings_only].into_iter(), plan);
        let edited = submitted(field.path).and_then(|text| original.edited_value(text));
        problems.extend(edited.and_then(|text| apply_value(field, plan, text)));
    }
    for field in vm_fields() {
        let original = input(field, selected_groups(plan, groups), plan);
        let Some(edited) = submitted(field.path).and_then(|text| original.edited_value(text))
        else {
            continue;
        };
        let mut groups = groups.iter();
        let error = groups.find_map(|index| apply_value(field, plan.vms.get_mut(*index)?, edited));
        problems.extend(error.or_else(|| {
            Some(InputProblem {
                name: field.path,
                text: edited.to_owned(),
                cause: field.input_warning(edited)?,
                severity: Severity::Warning,
            })
        }));
    }
    problems
}

/// Parses `text` into a field of `owner`. Returns the error if it is invalid.
fn apply_value<Owner>(field: &Field<Owner>, owner: &mut Owner, text: &str) -> Option<InputProblem> {
    let cause = field.read(owner, text).err()?;
    Some(InputProblem { name: field.path, text: text.to_owned(), cause, severity: Severity::Error })
}

impl Input {
    /// The value to apply, or `None` if it was not edited.
    fn edited_value<'a>(&self, text: &'a str) -> Option<&'a str> {
        if text == self.value {
            return None;
        }
        let is_default = text.eq_ignore_ascii_case(DEFAULT);
        Some(if is_default { "" } else { text })
    }
}

/// Copies the plan's settings without its hosts and VMs, which may be expensive to clone.
fn without_groups(plan: &Plan) -> Plan {
    Plan {
        assumed: plan.assumed.clone(),
        policy: plan.policy.clone(),
        network: plan.network.clone(),
        storage: plan.storage.clone(),
        pools: plan.pools.clone(),
        operations: plan.operations,
        ..Plan::empty("", plan.platform)
    }
}

/// The VM groups at these positions.
fn selected_groups<'a>(plan: &'a Plan, groups: &[usize]) -> impl Iterator<Item = &'a VmGroup> {
    groups.iter().filter_map(|index| plan.vms.get(*index))
}

/// Builds all fieldsets, and attaches each problem to its input.
fn build_fieldsets(
    plan: &Plan,
    groups: &[usize],
    input_problems: &[InputProblem],
) -> Vec<Fieldset> {
    let problems = check(plan).problems;
    let settings_only = without_groups(plan);
    let plan_input = |field: &'static Field<Plan>| {
        let place = Place::Field(field.path);
        let validation = problems.iter().find(|problem| problem.place == place);
        let input = input(field, [&settings_only].into_iter(), plan);
        (field.section, input.with_problem(validation, input_problems))
    };
    let vm_input = |field: &'static Field<VmGroup>| {
        let concerns_field = |problem: &&Problem| match problem.place {
            Place::Vm(index, path) => path == field.path && groups.binary_search(&index).is_ok(),
            _ => false,
        };
        let validation = problems.iter().find(concerns_field);
        let input = input(field, selected_groups(plan, groups), plan);
        (field.section, input.with_problem(validation, input_problems))
    };
    let [migrations, others] = plan_fields().map(|fields| fields.into_iter().map(plan_input));
    let vms = vm_fields().filter(|_| !groups.is_empty()).map(vm_input);
    let mut fieldsets = group_by_title(migrations, false);
    fieldsets.extend(group_by_title(vms, true));
    fieldsets.extend(group_by_title(others, false));
    fieldsets
}

/// Groups consecutive `(title, input)` pairs with the same title into fieldsets.
fn group_by_title(
    inputs: impl Iterator<Item = (&'static str, Input)>,
    is_about_vms: bool,
) -> Vec<Fieldset> {
    let mut fieldsets: Vec<Fieldset> = Vec::new();
    for (title, input) in inputs {
        match fieldsets.last_mut().filter(|fieldset| fieldset.title == title) {
            Some(fieldset) => fieldset.inputs.push(input),
            None => fieldsets.push(Fieldset { title, inputs: vec![input], is_about_vms }),
        }
    }
    fieldsets
}

impl Input {
    /// Attaches the more severe of the input's parsing and validation problems. The parsing problem
    /// wins a tie.
    fn with_problem(
        mut self,
        validation: Option<&Problem>,
        input_problems: &[InputProblem],
    ) -> Input {
        self.problem = validation.cloned();
        let is_error = validation.is_some_and(|problem| problem.severity == Severity::Error);
        let problem = input_problems.iter().find(|problem| problem.name == self.name);
        match problem.map(|problem| (problem, problem.severity)) {
            Some((problem, Severity::Error)) => {
                self.value.clone_from(&problem.text);
                self.problem = Some(Problem::error(
                    code::UNREADABLE_INPUT,
                    Place::Text,
                    problem.cause.clone(),
                    "The previous value applies until you correct it.",
                ));
            }
            Some((problem, _)) if !is_error => {
                self.problem = Some(Problem::warning(
                    code::DOUBTFUL_INPUT,
                    Place::Text,
                    problem.cause.clone(),
                    "The value is used as interpreted until you change it.",
                ));
            }
            _ => {}
        }
        self
    }
}

impl Chooser {
    fn new(plan: &Plan, scope: Scope, filter: &str, note: &str) -> Chooser {
        let (options, omitted) = scope::options(plan, scope, filter);
        let filter_hint =
            || format!("Enter part of a name to find {} more.", count(omitted as u64));
        Chooser {
            options,
            chosen: scope.key(),
            can_find: plan.vms.len() > scope::MAX_LISTED_GROUPS,
            note: match (note, omitted) {
                ("", 0) => String::new(),
                ("", _) => filter_hint(),
                (note, _) => note.to_owned(),
            },
        }
    }
}
