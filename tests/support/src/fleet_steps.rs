//! Random sequences of edits and exports of a fleet whose hosts and VMs change in between.

use std::collections::BTreeMap;

use headroom_document::document;
use headroom_import::{Content, File, Options};
use headroom_model::model::Plan;
use headroom_model::units::{BitRate, Memory};
use headroom_output::import;

use crate::oracle::Random;

pub enum Step {
    /// The user enters a value in the plan with this position among the names. See [`edit`].
    Edit { cluster: usize, choice: u64 },
    /// The user imports an export, which may be partial or invalid.
    Import { text: String, is_complete: bool },
}

/// The first export of a fleet, and the steps that follow.
pub fn steps(seed: u64) -> (String, Vec<Step>) {
    let mut fleet = RealFleet { clusters: Vec::new(), names: 0, random: Random::new(seed) };
    for _ in 0..2 + fleet.random.below(2) {
        fleet.add_cluster();
    }
    let (first, mut steps) = (export(&fleet.clusters, true), Vec::new());
    for _ in 0..4 {
        for _ in 0..3 {
            let (cluster, choice) = (fleet.random.below(6) as usize, fleet.random.below(1000));
            steps.push(Step::Edit { cluster, choice });
        }
        for _ in 0..=fleet.random.below(2) {
            fleet.change();
        }
        steps.push(fleet.random_export());
    }
    (first, steps)
}

/// Enters a value that no export states.
pub fn edit(plan: &mut Plan, choice: u64) {
    let (hosts, vms) = (plan.hosts.len(), plan.vms.len());
    match choice % 5 {
        0 => plan.network.link_speed = Some(BitRate::from_gigabits(1 + choice % 7)),
        1 => {
            plan.hosts[choice as usize / 5 % hosts].reserve = Some(Memory::from_gib(9 + choice % 7))
        }
        _ if vms > 0 => {
            plan.vms[choice as usize / 5 % vms].contact = Some(format!("team {choice}"))
        }
        _ => {}
    }
}

/// Each value of [`edit`], by the name of its cluster and of its host or VM.
pub fn entered_values(plans: &[Plan]) -> BTreeMap<(String, String), String> {
    let mut values = BTreeMap::new();
    for plan in plans {
        let mut add = |name: &String, value: Option<String>| {
            values.extend(value.map(|value| ((plan.name.clone(), name.clone()), value)));
        };
        add(&plan.name, plan.network.link_speed.map(|speed| format!("{speed:?}")));
        plan.hosts
            .iter()
            .for_each(|host| add(&host.name, host.reserve.map(|reserve| reserve.to_string())));
        plan.vms.iter().for_each(|vm| add(&vm.name, vm.contact.clone()));
    }
    values
}

/// The plans after a confirmed update, ordered by name. `None` if the input or a result is invalid.
pub fn updated(plans: &[Plan], export: &str) -> Option<Vec<Plan>> {
    let is_valid = |plan| headroom_solver::validate::check(plan).cluster.is_some();
    let plans = confirmed(plans, export)?;
    plans.iter().all(is_valid).then(|| plans.clone())
}

/// Like [`updated`], but the resulting plans may be invalid.
pub fn confirmed(plans: &[Plan], export: &str) -> Option<Vec<Plan>> {
    let texts = plans.iter().map(document::encode).chain([export.to_owned()]);
    let file =
        |text: String| File { name: String::new(), content: Content::Bytes(text.into_bytes()) };
    let headroom_import::DecodedInput::Sources(sources) =
        headroom_import::decode_files(texts.map(file).collect()).ok()?
    else {
        return None;
    };
    let mut options = Options::default();
    options.confirms_update = true;
    let mut plans = Vec::new();
    for entry in import::open_each(&sources, &options).ok()?.clusters {
        plans.push(entry.opened.ok()?.plan);
    }
    plans.sort_by_key(|plan| plan.name.clone());
    Some(plans)
}

#[derive(Clone)]
struct RealCluster {
    name: String,
    hosts: Vec<String>,
    /// Each VM with its host.
    vms: Vec<(String, String)>,
}

struct RealFleet {
    clusters: Vec<RealCluster>,
    names: u8,
    random: Random,
}

impl RealFleet {
    /// A new name without digits, so that no groups form.
    fn name(&mut self, prefix: &str) -> String {
        self.names += 1;
        format!(
            "{prefix}{}{}",
            char::from(b'a' + self.names / 26),
            char::from(b'a' + self.names % 26)
        )
    }

    fn pick(&mut self, count: usize) -> usize {
        self.random.below(count as u64) as usize
    }

    fn add_cluster(&mut self) {
        let hosts = (0..3 + self.pick(2)).map(|_| self.name("node")).collect();
        let cluster = RealCluster { name: self.name("Site"), hosts, vms: Vec::new() };
        self.clusters.push(cluster);
        for _ in 0..3 + self.pick(3) {
            let vm = self.name("guest");
            self.start(vm, self.clusters.len() - 1);
        }
    }

    fn start(&mut self, vm: String, cluster: usize) {
        let host = self.pick(self.clusters[cluster].hosts.len());
        let RealCluster { hosts, vms, .. } = &mut self.clusters[cluster];
        vms.push((vm, hosts[host].clone()));
    }

    fn change(&mut self) {
        let (from, to) = (self.pick(self.clusters.len()), self.pick(self.clusters.len()));
        let (hosts, vms) = (self.clusters[from].hosts.len(), self.clusters[from].vms.len());
        match self.pick(8) {
            kind @ 0..=3 if vms > 1 => {
                let position = self.pick(vms);
                let (vm, _) = self.clusters[from].vms.remove(position);
                if kind > 0 {
                    self.start(vm, to);
                }
            }
            4 if hosts > 2 => {
                let host = self.clusters[from].hosts.remove(0);
                let guests: Vec<_> =
                    self.clusters[from].vms.extract_if(.., |vm| vm.1 == host).collect();
                self.clusters[to].hosts.push(host);
                self.clusters[to].vms.extend(guests);
            }
            5 if from != to => {
                let RealCluster { hosts, vms, .. } = self.clusters[from].clone();
                self.clusters[to].hosts.extend(hosts);
                self.clusters[to].vms.extend(vms);
                self.clusters.remove(from);
            }
            6 => self.add_cluster(),
            _ => {
                let vm = self.name("guest");
                self.start(vm, to);
            }
        }
    }

    fn random_export(&mut self) -> Step {
        let position = self.pick(self.clusters.len());
        let mut one = self.clusters[position].clone();
        let text = match self.pick(9) {
            0 => export(&[one], true),
            1 => export(&[one], false),
            2 => {
                one.vms.truncate(1);
                export(&[one], true)
            }
            3 => export(&self.clusters, true).replacen(",128,", ",lots,", 1),
            4 => "<html>Log in again</html>".to_owned(),
            _ => return Step::Import { text: export(&self.clusters, true), is_complete: true },
        };
        Step::Import { text, is_complete: false }
    }
}

fn export(clusters: &[RealCluster], has_hosts: bool) -> String {
    let mut hosts = "Host,Memory GiB,Cores,Cluster\n".to_owned();
    let mut vms = "VM,Memory GiB,vCPUs,Host,Cluster\n".to_owned();
    for RealCluster { name, hosts: host_names, vms: guests } in clusters {
        hosts.extend(host_names.iter().map(|host| format!("{host},128,16,{name}\n")));
        vms.extend(guests.iter().map(|(vm, host)| format!("{vm},24,2,{host},{name}\n")));
    }
    if has_hosts { format!("{hosts}\n{vms}") } else { vms }
}
