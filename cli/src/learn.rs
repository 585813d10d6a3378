//! The `learn` command, which updates a plan from logs of live migrations.

use std::path::PathBuf;

use headroom_import::decode_text;
use headroom_model::base::code;
use headroom_model::units::Memory;
use headroom_output::logs;
use headroom_output::text::Outline;
use headroom_text::report::migration::learned::learned;

use crate::answer::{Answer, Message, Output, Refusal, refusal};
use crate::assess::clusters::{self, Selection};
use crate::output_files::{Content, Request};
use crate::overrides::Overrides;
use crate::{input, quantity, save, wildcards};

const AFTER_HELP: &str = "\
Examples:
  headroom learn plan.json migration.log
  headroom learn plan.json migration.log --save plan.json
  headroom learn plan.json events.csv --vm-memory SQL01=64GiB";

/// The arguments of `learn`.
#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub struct Arguments {
    /// The plan, or an inventory of one cluster
    plan: PathBuf,
    /// Migration logs from Proxmox VE tasks, “virsh domjobinfo --completed”, Hyper-V events, vCenter
    /// events or tasks, ESXi's hostd.log, or nova-compute
    #[arg(required = true)]
    logs: Vec<PathBuf>,
    /// The memory of a logged VM that the plan lacks, as in SQL01=64GiB. Can be repeated
    #[arg(long, value_name = "NAME=SIZE", value_parser = vm_memory)]
    vm_memory: Vec<(String, Memory)>,
    /// Save the calibrated plan; “-” prints it
    #[arg(long, value_name = "FILE")]
    save: Option<PathBuf>,
    #[arg(long, help = save::FORCE_HELP)]
    force: bool,
    /// Show long tables in full, with sources and derivations
    #[arg(long)]
    details: bool,
    #[command(flatten)]
    overrides: Overrides,
}

/// Reads the logs, and calibrates the plan.
pub fn run(arguments: &Arguments) -> Result<Answer, Refusal> {
    let source = clusters::find(std::slice::from_ref(&arguments.plan), None, &arguments.overrides)?;
    let Selection::One(opened) = source.selection else {
        return Err(Message::error(
            "The inventory has several clusters. Save one with “headroom export plan --cluster \
             NAME” first.",
        )
        .into());
    };
    let files = input::read(&wildcards::expand(&arguments.logs))?;
    let mut texts = Vec::new();
    for file in &files {
        if let headroom_import::Content::Bytes(bytes) = &file.content {
            texts.push(decode_log(bytes)?);
        }
    }
    // The logs are read as one text, because one may contain the VM names for another.
    let mut log = logs::read(&texts.join("\n"));
    for (vm, memory) in &arguments.vm_memory {
        if !log.set_memory(vm, *memory) {
            let text = format!(
                "--vm-memory names “{vm}”, but the logs have no completed migration of that VM."
            );
            return Err(Message::error(text).into());
        }
    }
    let mut learned = learned(&opened.plan, &log);
    if let Some(vm) = learned.unsized_vms.first() {
        learned.text.headline +=
            &format!(" Add --vm-memory for each VM, as in --vm-memory \"{vm}=64GiB\".");
    }
    let Some(calibrated) = learned.plan else {
        return Err(Message::error(learned.text.headline).into());
    };
    let mut outline = Outline::new(arguments.details);
    outline.text(0, &learned.text);
    outline.mention_details();
    let mut answer = Answer::new(Output::Text(outline));
    if let Some(path) = &arguments.save {
        answer.messages.extend(learned.mismatch.map(Message::warning));
        let inputs = [std::slice::from_ref(&arguments.plan), &arguments.logs].concat();
        answer.save = Request::new(&inputs, arguments.force);
        answer
            .save
            .add(path, Content::Plans(save::plans::changed(&calibrated, &source.history, path)?));
    }
    Ok(answer)
}

fn vm_memory(text: &str) -> Result<(String, Memory), String> {
    let (vm, size) = text.rsplit_once('=').ok_or("Use NAME=SIZE, as in SQL01=64GiB.")?;
    Ok((vm.to_owned(), quantity::memory(size)?))
}

/// Decodes a log. Windows PowerShell writes UTF-16, and other logs may contain any bytes.
fn decode_log(bytes: &[u8]) -> Result<String, Refusal> {
    match decode_text(bytes) {
        Ok(decoded) => Ok(decoded.text),
        Err(problem) if problem.code.0 == code::TOO_LARGE => Err(refusal(problem)),
        Err(_) => Ok(String::from_utf8_lossy(bytes).into_owned()),
    }
}
