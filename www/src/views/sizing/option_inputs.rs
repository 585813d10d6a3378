//! The inputs in an option's column: its hosts, platform, name, drives and host price. Also its core price.

use headroom_analysis::sizing::{MERGED, SEPARATE};
use headroom_model::base::words::counted;
use headroom_model::model::SizingInput;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::folded::{FoldedInput, own_fold};
use super::host_file::HostFile;
use super::host_source::HostSource;
use super::inventory::Inventory;
use super::request::{SizingInputs, id, input_id, platform_choices};
use super::store;
use crate::kit::inputs::{FormErrors, TextInput};
use crate::state::Action;

/// The state that the inputs of one option are rendered from.
pub struct OptionInputs<'a> {
    pub position: usize,
    pub inputs: &'a SizingInputs,
    pub inventory: &'a Inventory,
    pub errors: &'a FormErrors,
    pub dispatch: &'a Callback<Action>,
}

impl OptionInputs<'_> {
    /// Renders the inputs. `counted` is the calculated number of hosts.
    pub fn html(&self, counted: Option<u64>) -> Html {
        let details = match self.inputs.hosts {
            HostSource::New => self.size(counted),
            HostSource::Same | HostSource::Cluster(_) => Html::default(),
            HostSource::File => html! {
                <HostFile has_file={!self.inputs.get(SizingInput::HostFile).is_empty()} onchange={self.setter(SizingInput::HostFile)} />
            },
        };
        html! { <>{ self.hosts() }<div>{ details }</div>{ self.platform() }<>{ for self.grouping() }</>{ self.extras() }</> }
    }

    /// The choice of what becomes of several clusters, if there is one.
    fn grouping(&self) -> Option<Html> {
        let value = if self.inputs.keeps_separate(self.inventory)? { SEPARATE } else { MERGED };
        let choices = [(SEPARATE, "Keep the clusters separate"), (MERGED, "Merge them into one")];
        let onchange = self.setter(SizingInput::Grouping);
        Some(select(
            &self.id(id::GROUPING),
            ("Clusters", "hidden"),
            choices,
            value,
            &onchange,
            self.errors,
        ))
    }

    /// The fold with the name, the drives and the GPUs.
    fn extras(&self) -> Html {
        let id = self.id(id::NAME);
        let name = TextInput::new(
            &id,
            "Name",
            self.inputs.get(SizingInput::Name),
            self.setter(SizingInput::Name),
        );
        let mut inputs =
            vec![FoldedInput { change: None, ..FoldedInput::text(name.for_text(), self.errors) }];
        let gpus = self.inputs.default_gpus(self.inventory).map(|gpus| gpus.to_string());
        let own = [
            (SizingInput::Drives, "Optional"),
            (SizingInput::DriveSize, "Optional"),
            (SizingInput::Gpus, gpus.as_deref().unwrap_or("None")),
        ];
        for (name, default) in own.into_iter().filter(|(name, _)| self.inputs.uses(*name)) {
            let id = self.id(&input_id(name));
            let input = self.inputs.text_input(&id, name, self.setter(name));
            inputs.push(FoldedInput::text(input.placeholder(default), self.errors));
        }
        own_fold("Name, drives and GPUs", &inputs)
    }

    /// The input for the price of a host, if the option with this name buys hosts.
    pub fn host_price(&self, column: &str) -> Option<Html> {
        self.inputs.uses(SizingInput::HostPrice).then(|| {
            let (id, label) = (self.id(id::HOST_PRICE), format!("Price per host, {}", column.to_lowercase()));
            let input = TextInput::new(&id, &label, self.inputs.get(SizingInput::HostPrice), self.setter(SizingInput::HostPrice));
            html! { <>{ input.unit("per host").placeholder("Price").in_row(self.errors) }{ self.errors.message(&id) }</> }
        })
    }

    /// The input for the license price of the option with this name.
    pub fn core_price(&self, column: &str) -> FoldedInput {
        let oninput = self.edit(SizingInputs::set_core_price);
        self.core_price_input(column, [self.inputs.core_price(), ""], oninput)
    }

    /// The same for today's cluster, whose price is saved with every option.
    pub fn today_price(&self) -> FoldedInput {
        let oninput = self.dispatch.reform(|text: String| {
            store::edit(move |options, _| {
                options
                    .iter_mut()
                    .for_each(|option| option.set(SizingInput::TodayCorePrice, text.clone()))
            })
        });
        let texts = [self.inputs.get(SizingInput::TodayCorePrice), self.inputs.core_price()];
        self.core_price_input("Today", texts, oninput)
    }

    fn core_price_input(
        &self,
        column: &str,
        [text, default]: [&str; 2],
        oninput: Callback<String>,
    ) -> FoldedInput {
        let (id, label) =
            (self.id(id::CORE_PRICE), format!("Yearly price per core, {}", column.to_lowercase()));
        let placeholder = if default.is_empty() { "None" } else { default };
        FoldedInput::text(
            TextInput::new(&id, &label, text, oninput).placeholder(placeholder),
            self.errors,
        )
    }

    fn id(&self, id: &str) -> String {
        id::in_option(id, self.position)
    }

    fn edit(
        &self,
        change: impl Fn(&mut SizingInputs, String) + Copy + 'static,
    ) -> Callback<String> {
        let position = self.position;
        self.dispatch.reform(move |text: String| {
            store::edit(move |options, _| {
                options
                    .get_mut(position)
                    .into_iter()
                    .for_each(|option| change(option, text.clone()));
            })
        })
    }

    fn setter(&self, name: SizingInput) -> Callback<String> {
        self.edit(move |inputs, text| inputs.set(name, text))
    }

    fn hosts(&self) -> Html {
        let key = |hosts: HostSource| hosts.key().unwrap_or_default();
        let mut choices = vec![(key(HostSource::New), "New hosts".to_owned())];
        if self.inputs.has_own_hosts() || self.inputs.hosts == HostSource::Same {
            choices.push((key(HostSource::Same), "The same hosts".to_owned()));
        }
        choices.extend(self.inventory.targets.iter().map(|(number, plan)| {
            let hosts = counted(plan.host_count(), "host", "hosts");
            (key(HostSource::Cluster(*number)), format!("The {hosts} of {}", plan.name))
        }));
        choices.push((key(HostSource::File), "Hosts from a file".to_owned()));
        let position = self.position;
        let onchange = self.dispatch.reform(move |key: String| {
            store::edit(move |options, _| {
                if let Some(option) = options.get_mut(position) {
                    option.hosts = HostSource::from_key(&key).unwrap_or(option.hosts);
                }
            })
        });
        let choices = choices.iter().map(|(key, label)| (key.as_str(), label.as_str()));
        select(
            &self.id(id::HOSTS),
            ("Hosts", "hidden"),
            choices,
            &key(self.inputs.hosts),
            &onchange,
            self.errors,
        )
    }

    fn size(&self, counted: Option<u64>) -> Html {
        let auto = counted.map_or("Auto".to_owned(), |hosts| format!("{hosts} (auto)"));
        let ids = [id::COUNT, id::MEMORY, id::CORES].map(|id| self.id(id));
        let count = TextInput::new(
            &ids[0],
            if self.inputs.keeps_separate(self.inventory) == Some(true) {
                "Count each"
            } else {
                "Count"
            },
            self.inputs.get(SizingInput::Count),
            self.setter(SizingInput::Count),
        );
        let [memory, cores] = [(&ids[1], SizingInput::Memory), (&ids[2], SizingInput::Cores)]
            .map(|(id, name)| self.inputs.text_input(id, name, self.setter(name)));
        html! {
            <>
                <div class="sizing-size">
                    { for [count.placeholder(&auto), memory, cores].map(|input| input.without_error(self.errors)) }
                </div>
                <>{ for ids.iter().map(|id| self.errors.message(id)) }</>
            </>
        }
    }

    fn platform(&self) -> Html {
        let choices = platform_choices().map(|(key, facts)| (key, facts.choice_label()));
        let onchange = self.edit(SizingInputs::set_platform);
        select(
            &self.id(id::PLATFORMS),
            ("Platform", "hidden"),
            choices,
            &self.inputs.platform,
            &onchange,
            self.errors,
        )
    }
}

/// Renders a `<select>`. The label has its text and its class, and each option a key and a text.
/// A value that is none of the keys appears as a request to choose.
pub fn select<'o>(
    id: &str,
    (label, class): (&str, &'static str),
    options: impl IntoIterator<Item = (&'o str, &'o str)>,
    value: &str,
    onchange: &Callback<String>,
    errors: &FormErrors,
) -> Html {
    let onchange =
        onchange.reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
    // A browser ignores `selected` on an option that the user has chosen before, so the key replaces that option.
    let option = |(key, text): (&str, &str)| {
        let selected = key == value;
        html! { <option key={format!("{key} {selected}")} value={key.to_owned()} {selected}>{ text.to_owned() }</option> }
    };
    let options = Vec::from_iter(options);
    let unknown = options.iter().all(|(key, _)| *key != value).then(|| {
        html! { <option key="unknown" value="" selected=true disabled=true>{ "Select one" }</option> }
    });
    html! {
        <div class="entry">
            <label {class} for={id.to_owned()}>{ label.to_owned() }</label>
            <select id={id.to_owned()} {onchange} aria-describedby={errors.message_id(id)}>{ for unknown.into_iter().chain(options.into_iter().map(option)) }</select>
            { errors.message(id) }
        </div>
    }
}
