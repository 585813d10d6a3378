//! The printable short and full reports.

use headroom::base::words::{counted, vms};
use headroom::report::title;
use yew::prelude::*;

use super::Page;
use super::checks::{check_states, checks, summary_status};
use super::code::Code;
use super::routes::ROUTES;
use super::topic::{Part, Topic};
use crate::browser::{listen, page};
use crate::kit::chart::Chart;
use crate::kit::table::{DataTable, Paper};
use crate::report::{Answered, PlacementOffer};

/// What somebody needs who decides: the verdict, the risk, what to do, and what it rests on.
pub fn short(page: Page<'_>) -> Html {
    let Some(answers) = page.model.answers() else {
        return page.without_answers();
    };
    let plan = page.model.answered_plan();
    let size = format!(
        "{} and {}.",
        counted(plan.host_count(), "host", "hosts"),
        vms(plan.vm_count())
    );
    html! {
        <article class="short-report">
            { print_button() }
            <header><h2>{ title(plan) }</h2><p>{ size }</p><Today /></header>
            { conclusion(answers, usize::MAX) }
            <section>
                <h3>{ "Next steps" }</h3>
                <Topic topic="next" part={Part::Sentence} />
                { warnings(page) }
            </section>
            <section>
                <h3>{ "Failures survived" }</h3>
                <div class="levels"><Chart drawing={answers.levels.clone()} /></div>
                <DataTable table={answers.times.clone()} />
            </section>
            <section>
                <h3>{ "Capacity for growth" }</h3>
                <p>{ &answers.headroom.sentence }</p>
                <p>{ for answers.headroom.limit.iter() }</p>
                <Topic topic="hosts" part={Part::Sentence} />
            </section>
            <section>
                <h3>{ "Maintenance window" }</h3>
                <Topic topic="night" part={Part::Sentence} />
            </section>
            <section>
                <h3>{ "Assumptions" }</h3>
                { grounds(answers) }
                <Code />
            </section>
        </article>
    }
}

/// What is doubtful about the plan: the first few.
fn warnings(page: Page<'_>) -> Html {
    const MAX: usize = 5;
    let problems = page.model.problems().iter();
    let problems: Vec<_> = problems.filter(|problem| !problem.is_error).collect();
    let more = problems.len().saturating_sub(MAX) as u64;
    let more = (more > 0).then(|| counted(more, "more warning", "more warnings"));
    html! {
        <>
            { for problems.iter().take(MAX).map(|problem| html! { <p>{ "Warning: " }{ &problem.cause }</p> }) }
            { for more.map(|more| html! { <p>{ "And " }{ more }{ "." }</p> }) }
        </>
    }
}

/// What the answers rest on.
pub fn grounds(answers: &Answered) -> Html {
    html! {
        <>
            <p>{ &answers.verdict.label }{ " " }{ &answers.basis }</p>
            <p class="soft">
                { "Capacity is proved for every counted combination of failed hosts. Times are \
                   estimated from the plan's VM sizes, links and workloads." }
            </p>
        </>
    }
}

/// The verdict, with a greatest number of sentences about its reason and what is known beside it. What the chart of failures
/// says, and what is to be done, stand below it.
pub fn conclusion(answers: &Answered, most: usize) -> Html {
    let text = &answers.verdict;
    let is_better_placed = answers.offer == PlacementOffer::Compare;
    let next = text.next.as_ref().filter(|_| !is_better_placed);
    let sentences = [Some(&text.detail), text.why.as_ref(), next].into_iter();
    let sentences = sentences.flatten().chain(&text.besides);
    let sentences = sentences.filter(|sentence| **sentence != answers.levels.caption);
    html! {
        <section class="conclusion">
            <h3>{ summary_status(&text.summary) }{ " " }{ &text.headline }</h3>
            { check_states(&text.summary) }
            { for sentences.take(most).map(|sentence| html! { <p>{ sentence }</p> }) }
        </section>
    }
}

/// Every view below the other.
pub fn whole(page: Page<'_>) -> Html {
    let views = ROUTES.iter().filter(|route| route.in_report);
    html! {
        <Sheets>
            <article class="whole-report">
                { print_button() }
                <header><h2>{ title(page.model.answered_plan()) }</h2></header>
                { for page.model.answers().map(|answers| conclusion(answers, usize::MAX)) }
                { for page.model.answers().map(|answers| checks(page, answers)) }
                { for views.map(|view| html! {
                    <section class="part"><h2>{ view.title }</h2>{ (view.draw)(page) }</section>
                }) }
            </article>
        </Sheets>
    }
}

/// What is to be printed.
#[derive(Properties, PartialEq)]
struct SheetsProps {
    children: Html,
}

/// Tables with their first rows, and with every row from the moment on at which somebody prints them.
#[component]
fn Sheets(props: &SheetsProps) -> Html {
    let paper = use_state(|| Paper::Preview);
    {
        let paper = paper.setter();
        use_effect_with((), move |()| {
            let listener = listen::printing(move || paper.set(Paper::Printed));
            move || drop(listener)
        });
    }
    html! { <ContextProvider<Paper> context={*paper}>{ props.children.clone() }</ContextProvider<Paper>> }
}

/// The day on which the report is looked at.
#[component]
fn Today() -> Html {
    let today = use_state(String::new);
    {
        let today = today.setter();
        use_effect_with((), move |()| today.set(page::today()));
    }
    html! { <p class="soft today">{ &*today }</p> }
}

fn print_button() -> Html {
    html! {
        <p class="no-print">
            <button type="button" class="primary" onclick={|_: MouseEvent| page::print()}>{ "Print or save as PDF" }</button>
        </p>
    }
}
