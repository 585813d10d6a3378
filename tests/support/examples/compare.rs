//! Compares two builds of the CLI: their output, exit codes and saved files.
//!
//! Usage: `compare FOLDER OLD NEW [N]`, from the repository's root. With `N`, it runs every Nth case.
//! `FOLDER` keeps the inputs and the results of `OLD`, so that later runs only start `NEW`.
//! A difference in a status, the tolerated failures, the headroom or the fixes is marked as an answer.

use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::{env, fs, io};

use headroom_document::document;
use headroom_model::model::Plan;
use serde_json::Value;
use test_support::samples::{collected, inventories, platforms};
use test_support::{clusters, failing_checks, ordinary, sites, valid_plans};

/// Every input gets these commands.
const ALWAYS: [&str; 2] = ["assess", "assess --format json --advice"];

/// Every input gets three of these in turn.
const IN_TURN: [&str; 40] = [
    "assess --details --restarts --moves --advice --rules --schedule --outage --year",
    "assess --format json --restarts --moves --advice --rules --schedule --outage --year",
    "assess --format overview",
    "assess --format junit --require 1",
    "assess --format prometheus",
    "assess --format markdown",
    "assess --platforms",
    "assess --tolerate 2 --advice --details",
    "assess --platform kubevirt --save SAVED",
    "what-if --add-vms 5,16GiB,4 --save SAVED",
    "what-if --add-hosts 1,512GiB,32 --format json",
    "size --host 512GiB,32 --save SAVED",
    "size --host 1TiB,64 --platform proxmox --storage ceph --format json --link",
    "estimate --memory 64GiB --link-speed 10",
    "compare examples/plans/nearly-full-pool.json",
    "fleet",
    "fleet --format csv",
    "fleet --format json",
    "link",
    "link --hide-names --short",
    "export plan",
    "export plan --fix 1",
    "export report",
    "export placement",
    "export restarts",
    "export schedule",
    "export fewest-moves",
    "export moves",
    "export restart-preferences",
    "export hosts",
    "export levels",
    "export pairs",
    "export times",
    "export migration",
    "export night",
    "export drain",
    "export outage",
    "export year",
    "export growth",
    "export rules",
];

fn generated_plans() -> Vec<Plan> {
    type Generator = fn(u64) -> Plan;
    let generators: [(Generator, u64); 7] = [
        (clusters::typical_plan, 30),
        (clusters::varied_plan, 60),
        (clusters::doubtful_plan, 30),
        (ordinary::plan_with_large_vms, 10),
        (ordinary::plan_lacking_memory, 15),
        (ordinary::plan_with_short_sum, 10),
        (valid_plans::valid_plan, 40),
    ];
    let mut plans =
        Vec::from_iter(generators.iter().flat_map(|&(plan, count)| (0..count).map(plan)));
    plans.extend(failing_checks::failing_checks().map(|case| case.plan));
    plans.extend(test_support::seeded_platforms().map(|platform| sites::sites(platform, &[2, 2])));
    plans
}

/// The files of each case.
fn inputs(folder: &Path) -> io::Result<Vec<Vec<PathBuf>>> {
    let mut texts =
        Vec::from_iter(generated_plans().iter().map(|plan| vec![document::encode(plan)]));
    let samples = inventories::INVENTORIES.iter().map(|(_, files)| files.to_vec());
    let samples = samples.chain(collected::COLLECTED.map(|text| vec![text]));
    let platforms = platforms::PLATFORMS.iter().flat_map(|(_, samples)| samples.iter());
    for files in samples.chain(platforms.map(|files| files.to_vec())) {
        texts.push(files.into_iter().map(String::from).collect());
    }
    let mut cases = Vec::new();
    for (case, texts) in texts.iter().enumerate() {
        let mut files = Vec::new();
        for (index, text) in texts.iter().enumerate() {
            let file = folder.join(format!("input-{case}-{index}"));
            if !file.exists() {
                fs::write(&file, text)?;
            }
            files.push(file);
        }
        cases.push(files);
    }
    for stored in ["examples/plans", "tests/links", "tests/scenarios"] {
        let mut paths =
            fs::read_dir(stored)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
        paths.sort();
        let files =
            paths.into_iter().map(|path| if path.is_dir() { path.join("plan.json") } else { path });
        cases.extend(files.filter(|file| file.exists()).map(|file| vec![file]));
    }
    Ok(cases)
}

/// Everything that one command prints and saves.
fn run(program: &str, command: &str, files: &[PathBuf]) -> io::Result<String> {
    const SAVED: &str = "target/compared.json";
    let command = command.replace("SAVED", SAVED);
    let files = if command.starts_with("estimate") { &[] } else { files };
    let output = Command::new(program).args(command.split(' ')).args(files).output()?;
    let saved = fs::read_to_string(SAVED).unwrap_or_default();
    if !saved.is_empty() {
        fs::remove_file(SAVED)?;
    }
    let [printed, messages] =
        [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
    Ok(format!("{command} {files:?}\n{}\n{printed}\n{messages}\n{saved}", output.status))
}

/// The status, the tolerated failures, the headroom and the fixes of each JSON report in a result.
fn answers(result: &str) -> Vec<Value> {
    const FIELDS: [&str; 4] =
        ["/summary/status", "/summary/failuresTolerated", "/summary/headroom", "/advice/actions"];
    let json = result.find("\n{").map_or("", |start| &result[start..]);
    let Some(Ok(document)) = serde_json::Deserializer::from_str(json).into_iter::<Value>().next()
    else {
        return Vec::new();
    };
    let clusters = document["clusters"].as_array().into_iter().flatten();
    let reports = clusters.map(|cluster| &cluster["report"]).chain([&document]);
    let fields = reports.flat_map(|report| FIELDS.map(|field| report["answers"].pointer(field)));
    fields.flatten().cloned().collect()
}

fn main() -> io::Result<ExitCode> {
    let arguments = Vec::from_iter(env::args().skip(1));
    let [folder, old, new, every @ ..] = arguments.as_slice() else {
        return Err(io::Error::other("usage: compare FOLDER OLD NEW [N]"));
    };
    let every = every.first().map_or(Ok(1), |every| every.parse()).map_err(io::Error::other)?;
    let folder = Path::new(folder);
    fs::create_dir_all(folder)?;
    fs::create_dir_all("target/differences")?;
    let (mut runs, mut differences, mut other_answers) = (0, 0, 0);
    for (case, files) in inputs(folder)?.iter().enumerate().step_by(every) {
        let in_turn = (0..3).map(|index| IN_TURN[(case * 3 + index) % IN_TURN.len()]);
        for (index, command) in ALWAYS.into_iter().chain(in_turn).enumerate() {
            let name = format!("result-{case}-{index}");
            let before = folder.join(&name);
            if !before.exists() {
                fs::write(&before, run(old, command, files)?)?;
            }
            let after = run(new, command, files)?;
            runs += 1;
            let expected = fs::read_to_string(&before)?;
            if after != expected {
                let is_answer = answers(&after) != answers(&expected);
                differences += 1;
                other_answers += u32::from(is_answer);
                let mark = if is_answer { "ANSWER: " } else { "" };
                fs::write(Path::new("target/differences").join(&name), after)?;
                println!("diff {} target/differences/{name}  # {mark}{command}", before.display());
            }
        }
    }
    println!("{differences} of {runs} commands differ, {other_answers} of them in an answer");
    Ok(ExitCode::from(u8::from(differences > 0)))
}
