//! Searches all settings and navigates to the selected field on any tab.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::counted;
use headroom_model::model::{PlacementRule, Plan, Pool, Service};
use headroom_model::settings::HasSettings;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::inputs::FormInputs;
use super::layout::detail_sections;
use crate::browser::dom::{focus_soon, on_arrow_key};
use crate::kit::Icon;
use crate::page::{Page, Target};
use crate::routes;
use crate::state::panels::{Panel, route_of};
use crate::state::{Action, Field, TableKind, ViewState};

/// The search box of the Inventory tabs.
pub fn search(page: Page<'_>) -> Html {
    html! { <SettingsSearch inputs={FormInputs::from_page(page)} view_state={page.model.view_state.clone()} /> }
}

/// A setting that matches a query.
struct SearchHit {
    field: Field,
    /// The field's location, as "tab › card".
    breadcrumb: String,
    target: Target,
}

/// Returns a hit for every setting. A setting of a host, VM, pool, service or rule targets the
/// first such item, or its tab if the plan has none.
fn all_settings(plan: &Plan) -> Vec<SearchHit> {
    let hit = |field: Field, card: &str, target: Target| {
        let view = match target {
            Target::Field(field) => route_of(field),
            Target::View(view) => view,
        };
        let tab = routes::find(view).map_or("", |route| route.title);
        let breadcrumb = format!("{tab} › {card}");
        SearchHit { field, breadcrumb, target }
    };
    let item_hit = |field: Field, card: &str, item_count: usize| match item_count {
        0 => hit(field, card, Target::View(route_of(field))),
        _ => hit(field, card, Target::Field(field)),
    };
    let mut hits = Vec::new();
    for field in [Field::Name, Field::Platform] {
        hits.push(hit(field, "Cluster", Target::Field(field)));
    }
    for setting in Plan::fields() {
        let field = Field::Setting(setting.path);
        hits.push(match Panel::containing(setting.path) {
            Some(panel) => hit(field, panel.title, Target::Field(field)),
            None if setting.path.starts_with("readiness.") => {
                hit(field, "Readiness", Target::View("readiness"))
            }
            None => hit(field, "Forecast", Target::View("growth")),
        });
    }
    for (table, card) in [(TableKind::Hosts, "Each host"), (TableKind::Vms, "Each VM")] {
        let detail_paths = detail_sections(table).iter().flat_map(|(_, paths)| paths);
        let paths = table.columns().into_iter().chain(detail_paths.copied());
        hits.extend(paths.map(|path| item_hit(table.field(0, path), card, table.len(plan))));
    }
    let pools = Pool::fields().map(|setting| Field::Pool(0, setting.path));
    hits.extend(pools.map(|field| item_hit(field, "Additional pools", plan.pools.len())));
    let services = Service::fields().map(|setting| Field::Service(0, setting.path));
    hits.extend(services.map(|field| item_hit(field, "Services", plan.services.len())));
    let rules = PlacementRule::fields().map(|setting| Field::Rule(0, setting.path));
    hits.extend(rules.map(|field| item_hit(field, "Each rule", plan.rules.len())));
    hits
}

/// The settings that contain every word of a query. Matches in the label come first.
fn find_settings(plan: &Plan, query: &str) -> Vec<SearchHit> {
    let query = query.to_lowercase();
    if query.trim().is_empty() {
        return Vec::new();
    }
    let matches = |text: &str| {
        let text = text.to_lowercase();
        query.split_whitespace().all(|word| text.contains(word))
    };
    let mut hits = all_settings(plan);
    hits.retain(|hit| {
        let labels = hit.field.labels();
        let mut texts = vec![labels.label, labels.help, hit.field.path(), &hit.breadcrumb];
        texts.extend(labels.choices.iter().map(|choice| choice.label));
        matches(&texts.join(" "))
    });
    sort_by_key(&mut hits, |hit| !matches(hit.field.labels().label));
    hits
}

#[derive(Properties, PartialEq)]
struct SettingsSearchProps {
    inputs: FormInputs,
    view_state: ViewState,
}

#[component]
fn SettingsSearch(props: &SettingsSearchProps) -> Html {
    let query = use_state(String::new);
    let hits = find_settings(&props.inputs.plan, &query);
    let open_target = {
        let (query, dispatch, view_state) =
            (query.setter(), props.inputs.dispatch.clone(), props.view_state.clone());
        Callback::from(move |target: Target| {
            query.set(String::new());
            match target {
                Target::View(view) => dispatch.emit(Action::Navigate(view_state.with_view(view))),
                Target::Field(field) => {
                    dispatch.emit(Action::FocusField(field));
                    focus_soon(field.id());
                }
            }
        })
    };
    let oninput = {
        let query = query.setter();
        Callback::from(move |event: InputEvent| {
            query.set(event.target_unchecked_into::<HtmlInputElement>().value());
        })
    };
    let onsubmit = {
        let (open, first_target) = (open_target.clone(), hits.first().map(|hit| hit.target));
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            first_target.into_iter().for_each(|target| open.emit(target));
        })
    };
    let onkeydown = {
        let query = query.setter();
        Callback::from(move |event: KeyboardEvent| match event.key().as_str() {
            "ArrowDown" | "ArrowUp" => on_arrow_key(&event),
            "Escape" => {
                query.set(String::new());
                focus_soon(INPUT_ID.to_owned());
            }
            _ => {}
        })
    };
    let result_item = |hit: &SearchHit| {
        let (labels, target) = (hit.field.labels(), hit.target);
        html! {
            <li>
                <button type="button" tabindex="0" data-field={hit.field.id()} onclick={open_target.reform(move |_| target)}>
                    <span>{ labels.label }</span><small>{ &hit.breadcrumb }</small>
                </button>
            </li>
        }
    };
    let count = match hits.len() {
        0 => "No setting matches.".to_owned(),
        hit_count => counted(hit_count as u64, "setting", "settings"),
    };
    html! {
        <form class="settings-search no-print" role="search" aria-label="Settings" data-arrows="true" {onsubmit} {onkeydown}>
            <span class="search-box">
                { Icon::Search.html() }
                <input type="search" id={INPUT_ID} tabindex="0" aria-label="Search settings" placeholder="Search settings"
                    autocomplete="off" value={(*query).clone()} {oninput} />
            </span>
            // Safari does not focus a clicked button, which would close the list before the click.
            <div class="search-results" hidden={query.trim().is_empty()} onmousedown={|event: MouseEvent| event.prevent_default()}>
                <p class="caption" role="status">{ count }</p>
                <ul>{ for hits.iter().map(result_item) }</ul>
            </div>
        </form>
    }
}

/// The `id` of the search input.
const INPUT_ID: &str = "search-settings";

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example;

    #[test]
    fn settings_are_found_by_label_help_path_and_option() {
        let plan = example::plan();
        for (query, path) in [
            ("witness location", "policy.witnessPlace"),
            ("auto-converge", "network.slowsGuest"),
            ("network.mtuBytes", "network.mtuBytes"),
            ("vsan", "storage.kind"),
        ] {
            let first_target = find_settings(&plan, query).first().map(|hit| hit.target);
            assert_eq!(first_target, Some(Target::Field(Field::Setting(path))), "{query}");
        }
        let first_target = find_settings(&plan, "service name").first().map(|hit| hit.target);
        assert_eq!(first_target, Some(Target::View("plan/policy")));
        assert!(find_settings(&plan, "no such setting").is_empty());
    }
}
