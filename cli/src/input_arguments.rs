//! The arguments that describe the input, which a suggested command repeats so that it works as printed.

use clap::parser::ValueSource;
use clap::{ArgMatches, Args, Command, Error, FromArgMatches};

/// The options that decide which plan a command reads, by their argument ids. `assess`, `what-if`
/// and `export` accept each.
const OPTIONS: [(&str, &str); 11] = [
    ("hosts", "--hosts"),
    ("vms", "--vms"),
    ("link_speed", "--link-speed"),
    ("platform", "--platform"),
    ("tolerate", "--tolerate"),
    ("failures", "--tolerate"),
    ("cpu_peak", "--cpu-peak"),
    ("memory", "--memory"),
    ("set", "--set"),
    ("read_as", "--read-as"),
    ("confirm_update", CONFIRM_UPDATE),
];
const CONFIRM_UPDATE: &str = "--confirm-update";

/// The input as the user gave it. It adds no argument of its own to a subcommand.
#[derive(Clone, Default)]
pub struct InputArguments {
    files: Vec<String>,
    clusters: Vec<String>,
    options: Vec<(&'static str, String)>,
}

impl InputArguments {
    /// The same input, limited to one of its clusters.
    pub fn for_cluster(&self, name: &str) -> InputArguments {
        InputArguments { clusters: vec![name.to_owned()], ..self.clone() }
    }

    /// The command line that runs `command`, such as `export plan`, on this input.
    pub fn command(&self, command: &str) -> String {
        let clusters = self.clusters.iter().map(|name| option("--cluster", name));
        let options = self.options.iter().map(|(name, value)| option(name, value));
        let (options, files) =
            (clusters.chain(options), self.files.iter().map(|file| quoted(file)));
        let mut words = vec![format!("headroom {command}")];
        if self.files.iter().any(|file| file.starts_with('-') && file != "-") {
            words.extend(options.chain(["--".to_owned()]).chain(files));
        } else {
            words.extend(files.chain(options));
        }
        words.join(" ")
    }
}

fn option(name: &str, value: &str) -> String {
    if name == CONFIRM_UPDATE || value.starts_with('-') {
        quoted(&format!("{name}={value}"))
    } else {
        format!("{name} {}", quoted(value))
    }
}

/// Quotes a word for sh, or for PowerShell on Windows.
fn quoted(word: &str) -> String {
    let is_plain = |character: char| {
        character.is_alphanumeric()
            || "-_./:=+,".contains(character)
            || cfg!(windows) && character == '\\'
    };
    // PowerShell turns a size such as 512GB in a list into bytes.
    let is_list = cfg!(windows) && word.contains(',');
    if !word.is_empty() && word.chars().all(is_plain) && !is_list {
        word.to_owned()
    } else if !word.contains(['"', '$', '`', '!']) && (cfg!(windows) || !word.contains('\\')) {
        format!("\"{word}\"")
    } else {
        format!("'{}'", word.replace('\'', if cfg!(windows) { "''" } else { r"'\''" }))
    }
}

impl FromArgMatches for InputArguments {
    fn from_arg_matches(matches: &ArgMatches) -> Result<InputArguments, Error> {
        let values = |id: &str| -> Vec<String> {
            let raw = matches.try_get_raw(id).ok().flatten();
            let raw = raw.filter(|_| matches.value_source(id) == Some(ValueSource::CommandLine));
            raw.into_iter().flatten().map(|value| value.to_string_lossy().into_owned()).collect()
        };
        let options = OPTIONS
            .iter()
            .flat_map(|(id, name)| values(id).into_iter().map(move |value| (*name, value)));
        Ok(InputArguments {
            files: values("files"),
            clusters: values("cluster"),
            options: options.collect(),
        })
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), Error> {
        *self = InputArguments::from_arg_matches(matches)?;
        Ok(())
    }
}

impl Args for InputArguments {
    fn augment_args(command: Command) -> Command {
        command
    }

    fn augment_args_for_update(command: Command) -> Command {
        command
    }
}
