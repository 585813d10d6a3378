//! The search over all settings, which leads to a field on any tab.

use headroom::base::sorting::sort_by_key;
use headroom::base::words::counted;
use headroom::model::{PlacementRule, Plan, Pool, Service};
use headroom::settings::HasSettings;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::inputs::Inputs;
use super::layout::{Panel, details};
use super::{Target, route_of};
use crate::browser::page::{focus_soon, follow_arrows};
use crate::kit::Icon;
use crate::page::Page;
use crate::state::{Action, Field, Groups, Look};
use crate::views::routes;

/// The search box of the Inventory tabs.
pub fn search(page: Page<'_>) -> Html {
    html! { <Search inputs={Inputs::of(page)} look={page.model.look.clone()} /> }
}

/// A setting that matches a query.
struct Hit {
    field: Field,
    /// The tab and the card, in words.
    place: String,
    target: Target,
}

/// Every setting. That of a host, VM, pool, service or rule leads to the first one, or else to its tab.
fn all_settings(plan: &Plan) -> Vec<Hit> {
    let hit = |field: Field, card: &str, target: Target| {
        let view = match target {
            Target::Field(field) => route_of(field),
            Target::View(view) => view,
        };
        let tab = routes::find(view).map_or("", |route| route.title);
        let place = format!("{tab} › {card}");
        Hit {
            field,
            place,
            target,
        }
    };
    let in_item = |field: Field, card: &str, items: usize| match items {
        0 => hit(field, card, Target::View(route_of(field))),
        _ => hit(field, card, Target::Field(field)),
    };
    let mut hits = Vec::new();
    for field in [Field::Name, Field::Platform] {
        hits.push(hit(field, "Cluster", Target::Field(field)));
    }
    for row in Plan::fields() {
        let field = Field::Setting(row.path);
        hits.push(match Panel::containing(row.path) {
            Some(panel) => hit(field, panel.title, Target::Field(field)),
            None if row.path.starts_with("readiness.") => {
                hit(field, "Readiness", Target::View("readiness"))
            }
            None => hit(field, "Forecast", Target::View("growth")),
        });
    }
    for (groups, card) in [(Groups::Hosts, "Each host"), (Groups::Vms, "Each VM")] {
        let more = details(groups).iter().flat_map(|(_, paths)| paths);
        let paths = groups.columns().into_iter().chain(more.copied());
        hits.extend(paths.map(|path| in_item(groups.field(0, path), card, groups.len(plan))));
    }
    let pools = Pool::fields().map(|row| Field::Pool(0, row.path));
    hits.extend(pools.map(|field| in_item(field, "Additional pools", plan.pools.len())));
    let services = Service::fields().map(|row| Field::Service(0, row.path));
    hits.extend(services.map(|field| in_item(field, "Services", plan.services.len())));
    let rules = PlacementRule::fields().map(|row| Field::Rule(0, row.path));
    hits.extend(rules.map(|field| in_item(field, "Each rule", plan.rules.len())));
    hits
}

/// The settings that contain every word of a query. Matches in the label come first.
fn find(plan: &Plan, query: &str) -> Vec<Hit> {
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
        let words = hit.field.words();
        let mut texts = vec![words.label, words.help, hit.field.path(), &hit.place];
        texts.extend(words.choices.iter().map(|choice| choice.label));
        matches(&texts.join(" "))
    });
    sort_by_key(&mut hits, |hit| !matches(hit.field.words().label));
    hits
}

#[derive(Properties, PartialEq)]
struct SearchProps {
    inputs: Inputs,
    look: Look,
}

#[component]
fn Search(props: &SearchProps) -> Html {
    let query = use_state(String::new);
    let hits = find(&props.inputs.plan, &query);
    let open = {
        let (query, dispatch, look) = (
            query.setter(),
            props.inputs.dispatch.clone(),
            props.look.clone(),
        );
        Callback::from(move |target: Target| {
            query.set(String::new());
            match target {
                Target::View(view) => dispatch.emit(Action::Look(look.with_view(view))),
                Target::Field(field) => {
                    dispatch.emit(Action::Aim(field));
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
        let (open, first) = (open.clone(), hits.first().map(|hit| hit.target));
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            first.into_iter().for_each(|target| open.emit(target));
        })
    };
    let onkeydown = {
        let query = query.setter();
        Callback::from(move |event: KeyboardEvent| match event.key().as_str() {
            "ArrowDown" | "ArrowUp" => follow_arrows(&event),
            "Escape" => {
                query.set(String::new());
                focus_soon(INPUT.to_owned());
            }
            _ => {}
        })
    };
    let result = |hit: &Hit| {
        let (words, target) = (hit.field.words(), hit.target);
        html! {
            <li>
                <button type="button" tabindex="0" data-field={hit.field.id()} onclick={open.reform(move |_| target)}>
                    <span>{ words.label }</span><small>{ &hit.place }</small>
                </button>
            </li>
        }
    };
    let count = match hits.len() {
        0 => "No setting matches.".to_owned(),
        number => counted(number as u64, "setting", "settings"),
    };
    html! {
        <form class="settings-search no-print" role="search" aria-label="Settings" data-arrows="true" {onsubmit} {onkeydown}>
            <span class="search-box">
                { Icon::Search.html() }
                <input type="search" id={INPUT} tabindex="0" aria-label="Search settings" placeholder="Search settings"
                    autocomplete="off" value={(*query).clone()} {oninput} />
            </span>
            // Safari does not focus a clicked button, which would close the list before the click.
            <div class="search-results" hidden={query.trim().is_empty()} onmousedown={|event: MouseEvent| event.prevent_default()}>
                <p class="caption" role="status">{ count }</p>
                <ul>{ for hits.iter().map(result) }</ul>
            </div>
        </form>
    }
}

/// The `id` of the search input.
const INPUT: &str = "search-settings";

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::example;

    #[test]
    fn settings_are_found_by_label_help_path_and_option() {
        let plan = example::plan();
        for (query, path) in [
            ("witness location", "policy.witnessPlace"),
            ("auto-converge", "network.slowsGuest"),
            ("network.mtuBytes", "network.mtuBytes"),
            ("ceph", "storage.kind"),
        ] {
            let first = find(&plan, query).first().map(|hit| hit.target);
            assert_eq!(first, Some(Target::Field(Field::Setting(path))), "{query}");
        }
        let first = find(&plan, "service name").first().map(|hit| hit.target);
        assert_eq!(first, Some(Target::View("plan/policy")));
        assert!(find(&plan, "no such setting").is_empty());
    }
}
