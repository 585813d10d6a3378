//! Imports sample inventories and summarizes each result as lines of text.

use headroom_import::{
    Choice, Content, DecodedInput, File, Opened, Options, Sources, decode_files,
};
use headroom_model::base::problem::Problem;
use headroom_model::model::{HostState, Plan, Power, VmMemory};
use headroom_output::import::{open, preview};
use headroom_text::report::blocks::{Block, TextSection};

/// Decodes inventory files, given as `(name, content)` pairs.
pub fn sources(files: &[(&str, &str)]) -> Result<Sources, Problem> {
    let files = files.iter().map(|(name, text)| File {
        name: (*name).to_owned(),
        content: Content::Bytes(text.as_bytes().to_vec()),
    });
    match decode_files(files.collect())? {
        DecodedInput::Sources(sources) => Ok(sources),
        DecodedInput::Plan(_) => unreachable!("the samples are not plans"),
    }
}

/// Imports files with the options in the URL-encoded `form`.
pub fn open_with_form(files: &[(&str, &str)], form: &str) -> Opened {
    let sources = sources(files).unwrap();
    open(&sources, &Options::from_form(form), None).unwrap()
}

/// Asserts that every row is imported, or is reported in a problem or in the preview.
#[track_caller]
pub fn check_rows(files: &[(&str, &str)]) {
    let options = Options::from_form(MERGE_CLUSTERS);
    super::dropped_rows::check(files, &|files| {
        let sources = sources(files)?;
        let ignored = ignored_rows(&preview(&sources, &options, None).outcome);
        Ok((open(&sources, &options, None)?, ignored))
    });
}

/// The rows of the preview that report ignored input.
fn ignored_rows(text: &TextSection) -> String {
    let tables = text.blocks.iter().filter_map(|block| match block {
        Block::Table(table) => Some(table),
        _ => None,
    });
    let rows = tables.flat_map(|table| &table.rows).map(|row| row.texts().join("|"));
    rows.filter(|row| row.contains("|ignored")).collect()
}

/// The form data that selects the named cluster, followed by `extra_fields`.
pub fn form_for_cluster(files: &[(&str, &str)], cluster: &str, extra_fields: &str) -> String {
    let import_preview = preview(&sources(files).unwrap(), &Options::default(), None);
    let inputs = import_preview.controls.into_iter().flat_map(|group| group.inputs);
    let prefix = format!("{cluster}: ");
    let mut keys = inputs.filter_map(|input| match input.choice {
        Choice::Either(key, _) if input.label.starts_with(&prefix) => Some(key),
        _ => None,
    });
    format!("form=1&cluster={}&{extra_fields}", keys.next().unwrap())
}

/// The form data that merges all clusters, with defaults for the other options.
pub const MERGE_CLUSTERS: &str = "cluster=all";

/// Summarizes a plan with one line per host group or VM group. Omits default values.
pub fn plan_lines(plan: &Plan) -> String {
    let mut text = String::new();
    for host in &plan.hosts {
        text += &format!("{} {} {} cores", host.name, host.memory, host.cores);
        text += &host.threads.map_or(String::new(), |threads| format!(" {threads} threads"));
        text += &format!(" {}", host.clock);
        text += match host.state {
            HostState::InService => "",
            HostState::Maintenance => " maintenance",
            HostState::Offline => " offline",
        };
        text += "\n";
    }
    for vm in &plan.vms {
        let size = match vm.memory {
            VmMemory::Static(memory) => memory.to_string(),
            VmMemory::Dynamic { startup, minimum, maximum, .. } => {
                format!("{minimum}–{startup}–{maximum}")
            }
        };
        let count_prefix = if vm.count == 1 { String::new() } else { format!("{} × ", vm.count) };
        text += &format!("{count_prefix}{} {size} {} vCPU", vm.name, vm.vcpus);
        let hosts = vm.current_hosts.join("+");
        if !hosts.is_empty() {
            text += &format!(" on {hosts}");
        }
        let attributes = [
            (vm.power == Power::Stopped, "stopped".to_owned()),
            (!vm.highly_available, "not HA".to_owned()),
            (format!("{:?}", vm.priority) != "Medium", format!("{:?}", vm.priority)),
            (vm.memory_in_use.is_some(), format!("uses {}", vm.memory_in_use.unwrap_or_default())),
            (
                vm.memory_reservation.kib() + vm.cpu_reservation.mhz() > 0,
                format!("reserves {} and {}", vm.memory_reservation, vm.cpu_reservation),
            ),
            (
                vm.anti_affinity.is_some(),
                format!("apart {}", vm.anti_affinity.as_deref().unwrap_or_default()),
            ),
        ];
        for (applies, label) in attributes {
            if applies {
                text += &format!(", {label}");
            }
        }
        text += "\n";
    }
    text
}

/// The codes of an import's problems, except the assumed-platform warning that every generic table
/// causes.
pub fn codes(opened: &Opened) -> Vec<String> {
    let codes = opened.problems.iter().map(|problem| problem.code.to_string());
    codes.filter(|code| code != "E3412").collect()
}

/// An RVTools vInfo sheet with two clusters, a template, an SRM placeholder and a VM on an unlisted
/// host.
pub const V_INFO: &str = "VM,Powerstate,Template,SRM Placeholder,CPUs,Memory,Active Memory,In Use MiB,Owner,\
     HA Restart Priority,Cluster,Host,VM ID\n\
     web,poweredOn,False,False,2,4096,12,99999,me,high,C1,esx1,vm-1\n\
     db,poweredOn,False,False,8,65536,12,99999,me,medium,C1,esx2,vm-2\n\
     old,poweredOff,False,False,1,2048,12,99999,me,medium,C2,esx3,vm-3\n\
     gold,poweredOff,True,False,1,2048,12,99999,me,medium,C1,esx1,vm-4\n\
     far,poweredOff,False,True,1,2048,12,99999,me,medium,C1,esx1,vm-5\n\
     odd,poweredOn,False,False,1,2048,12,99999,me,low,C1,esx9,vm-6\n\
     ,,,,,,,,,,,,\n";

/// The RVTools vHost sheet for [`V_INFO`].
pub const V_HOST: &str = "Host,Datacenter,Cluster,in Maintenance Mode,CPU Model,Speed,# CPU,Cores per CPU,# Cores,# Memory\n\
     esx1,dc,C1,False,Xeon,2600,2,16,32,524288\n\
     esx2,dc,C1,True,Xeon,2600,2,16,32,524288\n\
     esx3,dc,C2,False,Xeon,2600,2,16,32,524288\n";
