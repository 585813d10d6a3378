//! Suggests the exports that carry out the fixes and moves on the screen.

use headroom_analysis::advice::fixes::{Action, Fix};
use headroom_analysis::analysis::overview::Overview;
use headroom_model::edit::typed::is_generated_vm_name;
use headroom_output::export::unsupported;
use headroom_output::report::Options;
use headroom_output::text::Outline;

use crate::input_arguments::InputArguments;

const PREFERENCES: &str = "restart-preferences";
const MOVES: &str = "moves";
const PLACEMENT: &str = "placement";

/// Adds a complete command for each export that the screen calls for. `is_overview` is set if it has
/// no other section.
pub(super) fn suggest(
    outline: &mut Outline,
    overview: Overview,
    (options, is_overview): (&Options, bool),
    input: &InputArguments,
) {
    let mut commands = Vec::new();
    if options.advice {
        let fixes = overview.analysis().next_actions(&mut |_| {});
        for (number, fix) in (1..).zip(fixes.iter().flat_map(|fixes| &fixes.actions)) {
            commands.extend(kinds(overview, fix).map(|kind| (kind, Some(number))));
        }
    } else if is_overview
        && !overview.has_choices()
        && let Some(second) = overview.second_plan()
    {
        // The overview names the moves itself.
        let kinds = kinds(overview, second.fix()).filter(|kind| *kind != MOVES);
        commands.extend(kinds.map(|kind| (kind, Some(1))));
    }
    if options.moves && !overview.assessment().is_placement_known() && overview.placement().is_ok()
    {
        commands.push((PLACEMENT, None));
    }
    for (kind, fix) in commands {
        let subject = match kind {
            MOVES => "a script that makes the moves",
            PREFERENCES => "a script that sets the restart preferences",
            _ => "the proposed host of each VM",
        };
        let of_fix = fix.filter(|_| !is_overview).map(|number| format!(" in fix {number}"));
        let option = fix.map(|number| format!(" --fix {number}")).unwrap_or_default();
        outline.blank();
        outline.paragraphs(0, [format!("To print {subject}{}, run:", of_fix.unwrap_or_default())]);
        outline.verbatim(&format!("  {}", input.command(&format!("export {kind}{option}"))));
    }
}

/// The exports that carry out a fix. A script needs the current host of each VM, and a typed cluster
/// has no real names to list.
fn kinds(overview: Overview, fix: &Action) -> impl Iterator<Item = &'static str> {
    let is_known = overview.assessment().is_placement_known();
    let sets_preferences =
        |part| matches!(part, &Fix::InstallPreferences(_) | &Fix::RestrictToDisks(_));
    let has_preferences =
        fix.fixes().any(sets_preferences) && unsupported(overview.plan(), PREFERENCES).is_none();
    let has_names = overview.plan().vms.iter().any(|vm| !is_generated_vm_name(&vm.name));
    [
        (MOVES, is_known && fix.moves_vms()),
        (PLACEMENT, !is_known && has_names && fix.moves_vms()),
        (PREFERENCES, is_known && has_preferences),
    ]
    .into_iter()
    .filter_map(|(kind, applies)| applies.then_some(kind))
}
