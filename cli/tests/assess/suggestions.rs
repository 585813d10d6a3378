//! Runs every command and option that a screen suggests, as it is printed.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use headroom_document::document;
use headroom_model::model::Plan;
use rayon::prelude::*;
use test_support::clusters::{seeds, typical_plan};
use test_support::oracle::is_full;
use test_support::ordinary::{plan_with_large_vms, plan_with_short_sum};

use crate::support::{CliOutput, run_command};

/// The words after which an option is meant for the command that made the screen.
const OPTION_LEADS: [&str; 6] = ["add", "see", "with", "use", "or", "under"];

/// Options of the platforms' own tools, which a sentence may name without their command.
const FOREIGN_OPTIONS: [&str; 1] = ["--state"];

/// A folder with the files of one cluster, in which a shell runs each command once.
struct Shell {
    folder: PathBuf,
    done: BTreeSet<String>,
    /// The complete commands that the screens have printed.
    printed: Vec<String>,
}

impl Shell {
    fn new(name: &str) -> Shell {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("suggestions").join(name);
        let _ = std::fs::remove_dir_all(&folder);
        std::fs::create_dir_all(&folder).unwrap();
        Shell { folder, done: BTreeSet::new(), printed: Vec::new() }
    }

    fn write(&self, name: &str, text: &str) {
        std::fs::write(self.folder.join(name), text).unwrap();
    }

    /// Runs a command line that must succeed.
    #[track_caller]
    fn run(&self, line: &str) -> CliOutput {
        let mut command = Command::new("sh");
        let script = format!("headroom() {{ \"$HEADROOM\" \"$@\"; }}; {line}");
        command.args(["-c", &script]).env("HEADROOM", env!("CARGO_BIN_EXE_headroom"));
        command.current_dir(&self.folder).env("NO_COLOR", "1");
        let pipe = std::process::Stdio::piped;
        command.stdin(pipe()).stdout(pipe()).stderr(pipe());
        let output = run_command(command, "");
        assert_eq!(output.status, 0, "{line} in {:?}: {output:?}", self.folder);
        output
    }

    /// Shows a screen, and follows its suggestions. Returns the screen on one line.
    fn follow(&mut self, line: &str) -> String {
        let output = self.run(line);
        let screen = output.stdout + &output.stderr;
        let (commands, prose): (Vec<_>, Vec<_>) =
            screen.lines().map(str::trim).partition(|line| line.starts_with("headroom "));
        let prose = Vec::from_iter(prose.iter().flat_map(|line| line.split_whitespace())).join(" ");
        let parts = Vec::from_iter(prose.split(['“', '”']));
        let quoted = parts.iter().skip(1).step_by(2).filter(|part| part.starts_with("headroom "));
        for command in commands.iter().chain(quoted) {
            if self.done.insert((*command).to_owned()) {
                check_export(command, &self.run(command));
                self.printed.push((*command).to_owned());
            }
        }
        for option in parts.iter().step_by(2).flat_map(|part| options(part)) {
            let extended = format!("{line} {option}");
            // The first screen that suggests an option stands for the later ones.
            if !self.done.insert(option.clone()) || line.contains(&option) {
                continue;
            }
            if option == "--platform" {
                // The sentence leaves the value to the reader.
                self.run(&format!("{extended} kvm"));
            } else {
                let text = self.run(&extended).stdout;
                assert!(!text.contains("no moves are listed") || option != "--moves", "{extended}");
            }
        }
        prose
    }

    /// Follows the screens that describe a cluster, its fixes and two changes.
    fn follow_all(&mut self, input: &str, first_host: &str) {
        self.done.insert("--advice".to_owned());
        for options in ["", "--advice", "--moves"] {
            self.follow(format!("headroom assess {input} {options}").trim_end());
        }
        self.follow(&format!("headroom what-if {input} --drain {first_host}"));
        self.follow(&format!("headroom what-if {input} --add-vms 3,16GiB,2"));
    }
}

/// The options that some sentences suggest, each with its value.
fn options(sentences: &str) -> Vec<String> {
    let words = Vec::from_iter(sentences.split(' ').chain([""]));
    let bare = |word: &str| word.trim_end_matches(['.', ',']).to_owned();
    let suggested = words.windows(3).filter(|words| {
        OPTION_LEADS.contains(&words[0].to_lowercase().as_str())
            && words[1].starts_with("--")
            && !FOREIGN_OPTIONS.contains(&words[1])
    });
    let with_value = |words: &[&str]| match (words[1], bare(words[2])) {
        (option, value) if value == "FILE" => format!("{option} {}.out", &option[2..]),
        (option @ ("--memory" | "--set"), value) => format!("{option} {value}"),
        (option, _) => bare(option),
    };
    suggested.map(with_value).collect()
}

/// An export must contain what its sentence promises.
fn check_export(command: &str, output: &CliOutput) {
    let text = &output.stdout;
    let is_code = |line: &&str| !line.trim_start().starts_with('#') && !line.trim().is_empty();
    assert!(text.lines().filter(is_code).count() > 1, "{command}: {text}");
    for excuse in ["are left out", "no moves are listed", "No restart preferences"] {
        assert!(!text.contains(excuse), "{command}: {text}");
    }
}

/// The options that type the hosts and VMs of a plan.
fn typed(plan: &Plan) -> String {
    let hosts = plan
        .hosts
        .iter()
        .map(|host| format!(" --hosts {},{}GiB,{}", host.count, host.memory.gib(), host.cores));
    let vms = plan
        .vms
        .iter()
        .map(|vm| format!(" --vms {},{}GiB,{}", vm.count, vm.memory.assigned().gib(), vm.vcpus));
    format!("--platform {}{}", plan.platform_key(), String::from_iter(hosts.chain(vms)))
}

/// The tables of a plan, as those of a cluster with this name.
fn tables(plan: &Plan, cluster: &str) -> [String; 2] {
    let (mut hosts, mut vms) = (String::new(), String::new());
    for host in &plan.hosts {
        for member in 0..host.count {
            let name = headroom_model::model::member_name(&host.name, host.count, member);
            hosts += &format!("{name},{},{},{cluster}\n", host.memory.gib(), host.cores);
        }
    }
    for vm in &plan.vms {
        for (member, name) in (0..).zip(vm.member_names()) {
            let (gib, host) = (vm.memory.assigned().gib(), vm.current_host(member).unwrap_or(""));
            vms += &format!("{name},{gib},{},{host},{cluster}\n", vm.vcpus);
        }
    }
    [hosts, vms]
}

fn inventory([hosts, vms]: [String; 2]) -> String {
    format!("Host,Memory (GiB),Cores,Cluster\n{hosts}\nVM,Memory (GiB),vCPUs,Host,Cluster\n{vms}")
}

/// Follows the screens of a plan, which is typed, imported or saved. Returns the printed commands.
fn follow_plan(name: &str, seed: u64, plan: &Plan) -> Vec<String> {
    let mut shell = Shell::new(&format!("{name}-{seed}"));
    let (has_hosts, first_host) =
        (plan.vms.iter().any(|vm| !vm.current_hosts.is_empty()), plan.host_name(0).unwrap());
    if plan.vms.iter().any(|vm| vm.anti_affinity.is_some()) {
        shell.write("plan.json", &document::encode(plan));
        shell.follow_all("plan.json", &first_host);
    } else if has_hosts || seed.is_multiple_of(4) {
        shell.write("our $ite's VMs.csv", &inventory(tables(plan, "Prod")));
        let input = format!(r"our\ \$ite\'s\ VMs.csv --platform {}", plan.platform_key());
        shell.follow_all(&input, &first_host);
    } else {
        shell.follow_all(&typed(plan), "host01");
        // Only --moves asks for the hosts of VMs without real names.
        let is_asked_for = |command: &String| {
            command.starts_with("headroom export placement --platform")
                || command.starts_with("headroom export placement --hosts")
        };
        assert!(shell.printed.iter().all(is_asked_for), "{seed}: {:?}", shell.printed);
    }
    shell.printed
}

/// Follows `count` generated plans, or a few unless the run is full.
fn follow_plans(name: &str, count: u64, generate: impl Fn(u64) -> Plan + Sync) {
    let seeds = seeds(&[], if is_full() { count } else { 16 });
    let commands = seeds.par_iter().map(|seed| follow_plan(name, *seed, &generate(*seed)).len());
    println!("{} clusters, {} printed commands", seeds.len(), commands.sum::<usize>());
}

#[test]
fn the_suggestions_for_clusters_that_lack_memory_work() {
    follow_plans("short", 200, plan_with_short_sum);
}

#[test]
fn the_suggestions_for_other_clusters_work() {
    follow_plans("other", 100, |seed| {
        if seed % 2 == 0 { typical_plan(seed) } else { plan_with_large_vms(seed) }
    });
}

/// Only h3 has room for the largest VM once a small one has moved. The VMs use half of their memory.
const FRAGMENTED: &str = "Host,Memory (GiB),Cores,Cluster\n\
    h1,108,16,A 1\nh2,108,16,A 1\nh3,108,16,A 1\nk1,108,16,B\nk2,108,16,B\n\n\
    VM,Memory (GiB),vCPUs,Host,Cluster\n\
    db,60,2,h1,A 1\na,25,2,h2,A 1\nb,25,2,h2,A 1\nc,25,2,h3,A 1\nd,25,2,h3,A 1\ne,4,2,k1,B\n";

#[test]
fn a_command_repeats_the_file_the_cluster_and_the_options() {
    let mut shell = Shell::new("fleet");
    shell.write("-fleet.csv", FRAGMENTED);
    let options = "--platform xcp-ng --tolerate 1 --set 'hosts[].reserveMib=8GiB' --link-speed 25";
    shell.follow(&format!("headroom assess --advice ./-fleet.csv {options}"));
    let expected = "headroom export moves --fix 1 ./-fleet.csv --cluster \"A 1\" --link-speed 25 \
                    --platform xcp-ng --tolerate 1 --set \"hosts[].reserveMib=8GiB\"";
    assert_eq!(shell.printed[0], expected);
    let screen = shell.run(&format!("headroom assess --advice {options} -- -fleet.csv")).stdout;
    let command = screen.lines().find(|line| line.contains("headroom export")).unwrap();
    assert!(shell.run(command).stdout.contains("vm-migrate"), "{command}");
}

#[test]
fn named_vms_without_hosts_are_sent_to_their_placement() {
    let mut shell = Shell::new("list");
    let vms = String::from_iter((1..=40).map(|number| format!("web{number},8,2\n")));
    shell.write("vms.csv", &format!("VM,Memory (GiB),vCPUs\nerp,192,8\n{vms}"));
    shell.follow("headroom assess vms.csv --hosts 4,256GiB,32 --platform xcp-ng --advice");
    let expected =
        "headroom export placement --fix 1 vms.csv --hosts 4,256GiB,32 --platform xcp-ng";
    assert_eq!(shell.printed, [expected]);
}
