//! The flags that pass their texts to a [table of inputs](headroom_model::form).

use std::marker::PhantomData;

use clap::{Arg, ArgMatches, Args, Command, FromArgMatches};
use headroom_model::form::{Form, Input, Kind};
use headroom_model::units::excerpt;

use crate::answer::Message;
use crate::quantity;

/// A request whose inputs have flags.
pub trait HasFlags {
    /// The flags, in the order of the help. The id of each is its name.
    fn flags() -> Vec<Arg>;
}

/// A flag with a value.
pub fn flag(name: &'static str, value_name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).value_name(value_name).help(help)
}

/// A flag with a number. It takes a negative one, so that the input can refuse it.
pub fn number(name: &'static str, value_name: &'static str, help: &'static str) -> Arg {
    flag(name, value_name, help).allow_hyphen_values(true)
}

/// A flag without a value.
pub fn switch(name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).help(help).action(clap::ArgAction::SetTrue)
}

/// The keywords of a flag.
pub fn keys<R: Form>(flag: &str) -> Vec<&'static str> {
    R::INPUTS.iter().filter(|input| input.flag == flag).flat_map(Input::keys).collect()
}

/// The values of the flags of a request.
pub struct Flags<R>(ArgMatches, PhantomData<R>);

impl<R: HasFlags> Args for Flags<R> {
    fn augment_args(command: Command) -> Command {
        command.args(R::flags())
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl<R> FromArgMatches for Flags<R> {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        Ok(Flags(matches.clone(), PhantomData))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        self.0.clone_from(matches);
        Ok(())
    }
}

impl<R: Form> Flags<R> {
    /// The texts of a flag with a value.
    pub fn texts(&self, flag: &str) -> Vec<&str> {
        self.0.get_many::<String>(flag).into_iter().flatten().map(String::as_str).collect()
    }

    /// The texts of a flag as they were typed.
    pub fn raw_texts(&self, flag: &str) -> Vec<&str> {
        self.0.get_raw(flag).into_iter().flatten().filter_map(|text| text.to_str()).collect()
    }

    /// Whether a flag is given.
    pub fn has(&self, flag: &str) -> bool {
        self.0.value_source(flag) == Some(clap::parser::ValueSource::CommandLine)
    }

    /// Sets the inputs whose flags are given, except for those that the caller reads.
    pub fn read(&self, request: &mut R, except: &[&str]) -> Result<(), Message> {
        for input in R::INPUTS {
            if !except.contains(&input.flag) && self.has(input.flag) {
                let is_switch = matches!(input.kind, Kind::Switch(_));
                let texts = if is_switch { vec![""] } else { self.texts(input.flag) };
                texts
                    .into_iter()
                    .try_for_each(|text| read_parts(request, input.flag, &[text], ""))?;
            }
        }
        Ok(())
    }
}

/// Sets the inputs of one flag from the parts of its value, in the order of their rows. `usage` ends an error.
pub fn read_parts<R: Form>(
    request: &mut R,
    flag: &str,
    parts: &[&str],
    usage: &str,
) -> Result<(), Message> {
    let mut parts = parts.iter();
    for input in R::INPUTS.iter().filter(|input| input.flag == flag) {
        let Some(text) = parts.next() else {
            return if input.is_required { Err(incomplete(flag, usage)) } else { Ok(()) };
        };
        let symbols = input.unit().and_then(|unit| Some([unit.symbol, unit.other_symbol?]));
        let checked = symbols.map_or(Ok(()), |symbols| quantity::check_unit(text, symbols));
        checked.and_then(|()| input.read(request, text)).map_err(|action| {
            let cause = format!("“{}” is not valid for --{flag}.", excerpt(text));
            Message::problem(&R::problem(cause, format!("{action} {usage}").trim_end()))
        })?;
    }
    parts.next().map_or(Ok(()), |_| Err(incomplete(flag, usage)))
}

fn incomplete(flag: &str, usage: &str) -> Message {
    Message::error(format!("--{flag} has too few or too many values. {usage}"))
}
