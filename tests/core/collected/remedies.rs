//! A migration remedy gives its printed time once the cluster is changed and collected again.

use std::collections::BTreeSet;

use headroom_analysis::analysis::Analysis;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_model::units::BitRate;
use headroom_text::report::migration::answer::lines;
use headroom_text::report::migration::rounded_time;
use serde_json::json;
use test_support::fleet_steps::updated;

use super::site::Collector::{self, HyperV, KubeVirt, Pacemaker, PowerCli, Proxmox, Xapi};
use super::site::{Site, open};

/// The migration network of a real cluster.
#[derive(Debug, Clone, Copy)]
struct Network {
    collector: Collector,
    /// The transport, as the platform's own setting has it.
    setting: &'static str,
    adapters: u64,
    gigabits: u64,
    has_rdma: bool,
    /// On Hyper-V, the speed of another adapter whose network is first in the order.
    first_gigabits: Option<u64>,
    /// The configured limit in MiB/s, or 0.
    limit: u64,
    vm_gib: u64,
}

impl Network {
    fn new(collector: Collector, setting: &'static str, gigabits: u64) -> Network {
        Network {
            collector,
            setting,
            adapters: 1,
            gigabits,
            has_rdma: false,
            first_gigabits: None,
            limit: 0,
            vm_gib: 64,
        }
    }

    fn inventory(&self) -> String {
        let mut site = Site::new(3, 2);
        site.add_vm("db", self.vm_gib, "h3");
        let text = site.inventory(self.collector);
        let (megabits, setting) = (self.gigabits * 1000, self.setting);
        let on_hosts =
            |fields: String| text.replace(r#""cores":32"#, &format!(r#"{fields},"cores":32"#));
        let with_sections = |sections: String| text.replace("#end", &format!("{sections}\n#end"));
        match self.collector {
            HyperV => {
                let first =
                    self.first_gigabits.map(|speed| json!({"megabits": speed * 1000, "rank": 0}));
                let others = (1..=self.adapters)
                    .map(|rank| json!({"megabits": megabits, "rdma": self.has_rdma, "rank": rank}));
                let adapters = json!(Vec::from_iter(first.into_iter().chain(others)));
                on_hosts(format!(
                    r#""transport":"{setting}","adapters":{adapters},"smbLimit":{}"#,
                    self.limit << 20
                ))
            }
            PowerCli => {
                let uplinks = json!(vec![megabits; self.adapters as usize]);
                on_hosts(format!(
                    r#""vmotionAdapters":{},"vmotionMegabits":{uplinks}"#,
                    self.adapters
                ))
            }
            Proxmox => with_sections(format!(
                "#section migration\n{}\n#section limits\n{}",
                json!({"type": setting, "megabits": [megabits]}),
                json!({"bwlimit": format!("migration={}", self.limit << 10)})
            )),
            Xapi => with_sections(format!(
                "#section pifs\nuuid ( RO): p\nmanagement ( RO): true\nphysical ( RO): true\nspeed ( RO): {megabits} Mbit/s"
            )),
            Pacemaker => {
                let parameters = format!(
                    r#"VirtualDomain"><instance_attributes><nvpair name="migrate_options" value="{setting}"/><nvpair name="migration_speed" value="{}"/></instance_attributes>"#,
                    self.limit
                );
                with_sections("#section devices".into()).replace(r#"VirtualDomain">"#, &parameters)
            }
            _ => text.replace(r#""cores":2"#, &format!(r#""cores":2{setting}"#)),
        }
    }

    /// Enters the link speed if the collector does not read it.
    fn completed(&self, mut plan: Plan) -> Plan {
        if matches!(self.collector, Pacemaker | KubeVirt) {
            plan.set_link_speed(Some(BitRate::from_gigabits(self.gigabits)));
        }
        plan
    }

    fn plan(&self) -> Plan {
        self.completed(open(&self.inventory()).plan)
    }

    fn text(&self) -> String {
        answer(&self.plan()).1
    }

    /// The cluster after an administrator has made the printed change.
    fn after(mut self, change: &str) -> Network {
        let change = change.trim_start_matches("With ");
        match change {
            "SMB" | "SMB Direct" => {
                assert_eq!(self.has_rdma, change.ends_with("Direct"), "{self:?}");
                self.setting = "SMB";
            }
            "compression" => self.setting = "Compression",
            "plain TCP" => self.setting = if self.collector == HyperV { "TCPIP" } else { "" },
            "Without encryption (insecure mode)" => self.setting = "insecure",
            "8 parallel connections (multifd)" => {
                self.setting = "--parallel --parallel-connections 8"
            }
            _ => {
                let gigabits = change.rsplit(' ').nth(1).unwrap().parse().expect(change);
                match &mut self.first_gigabits {
                    Some(first) if self.setting != "SMB" => *first = gigabits,
                    _ => self.gigabits = gigabits,
                }
            }
        }
        self
    }
}

/// The printed time of the slowest migration, and the whole answer.
fn answer(plan: &Plan) -> (String, String) {
    let analysis = Analysis::new(plan, Effort::INTERACTIVE);
    let answer = analysis.overview().unwrap().migration();
    (rounded_time(answer.slowest().unwrap().total()), lines(plan, answer).remove(0))
}

fn networks() -> Vec<Network> {
    let mut networks = Vec::new();
    for gigabits in [1, 10, 25, 100] {
        for limit in [0, 715] {
            for (collector, settings) in [
                (Proxmox, &["secure", "insecure"][..]),
                (Pacemaker, &["", "--tunnelled", "--parallel"]),
            ] {
                let base = |setting: &&'static str| Network::new(collector, setting, gigabits);
                networks.extend(settings.iter().map(|setting| Network { limit, ..base(setting) }));
            }
            for setting in ["Compression", "TCPIP", "SMB"] {
                for (adapters, has_rdma, first_gigabits) in
                    [(1, false, None), (2, false, None), (2, true, None), (2, true, Some(1))]
                {
                    let base = Network::new(HyperV, setting, gigabits);
                    networks.push(Network { adapters, has_rdma, first_gigabits, limit, ..base });
                }
            }
        }
        networks.extend(
            [PowerCli, Xapi, KubeVirt].map(|collector| Network::new(collector, "", gigabits)),
        );
        networks.push(Network { adapters: 2, ..Network::new(PowerCli, "", gigabits) });
    }
    networks
}

#[test]
fn every_kind_of_remedy_gives_its_time_after_a_new_import_or_an_update() {
    let (mut kinds, mut followed) = (BTreeSet::new(), 0);
    let sizes: &[u64] =
        if std::env::var_os("HEADROOM_FULL").is_some() { &[16, 64, 96] } else { &[64] };
    let networks = Vec::from_iter(sizes.iter().flat_map(|&vm_gib| {
        networks().into_iter().map(move |network| Network { vm_gib, ..network })
    }));
    for network in &networks {
        let plan = network.plan();
        let text = answer(&plan).1;
        let Some((before, promised)) = text.split_once(", it would take ") else {
            continue;
        };
        let change = before.rsplit(". ").next().unwrap().split(" instead of ").next().unwrap();
        let (changed, promised) = (network.after(change), promised.trim_end_matches('.'));
        assert_eq!(answer(&changed.plan()).0, promised, "{text} {network:?}");
        // A guessed link speed replaces no earlier one in an update.
        if !change.starts_with("At") || !plan.has_guessed_link() {
            let update = updated(&[plan], &changed.inventory()).unwrap().remove(0);
            assert_eq!(answer(&changed.completed(update)).0, promised, "{text} {network:?}");
        }
        kinds.insert(if change.starts_with("At") { "At".to_owned() } else { change.to_owned() });
        followed += 1;
    }
    println!("{followed} of {} clusters have a remedy", networks.len());
    assert_eq!(kinds.len(), 7, "{kinds:?}");
}

#[test]
fn a_setting_comes_before_faster_links() {
    let two_adapters = Network { adapters: 2, ..Network::new(HyperV, "Compression", 10) };
    assert!(two_adapters.text().contains("With SMB"), "{}", two_adapters.text());
    // A link of 10 Gbit/s would save more.
    let slow = Network::new(HyperV, "TCPIP", 1);
    assert!(slow.text().contains("With compression instead of plain TCP"), "{}", slow.text());
}

#[test]
fn a_configured_limit_is_named_and_no_remedy_exceeds_it() {
    let smb =
        Network { adapters: 2, has_rdma: true, limit: 715, ..Network::new(HyperV, "SMB", 25) };
    for (network, ending) in [
        (smb, "The SMB bandwidth limit of 750 MB/s slows the copy."),
        (Network { setting: "Compression", ..smb }, "SMB is limited to 750 MB/s."),
        (
            Network { limit: 100, ..Network::new(Proxmox, "secure", 10) },
            "The configured bandwidth limit of 105 MB/s slows the copy.",
        ),
    ] {
        assert!(network.text().ends_with(ending), "{}", network.text());
    }
    let time = |network: Network| answer(&network.plan()).0;
    assert_eq!(time(smb), time(Network { gigabits: 40, ..smb }));
}

#[test]
fn kubevirt_has_its_own_connections_and_no_setting_for_them() {
    let usual = Network::new(KubeVirt, "", 25);
    let dedicated = Network { setting: r#","dedicatedCpuPlacement":true"#, ..usual };
    // Only KubeVirt takes seconds to set a migration up.
    let time = |network: Network| {
        let mut plan = network.plan();
        plan.network.setup = Some(std::time::Duration::ZERO);
        answer(&plan).0
    };
    assert_eq!(
        time(usual),
        time(Network::new(Pacemaker, "--parallel --parallel-connections 8", 25))
    );
    assert_eq!(time(dedicated), time(Network::new(Pacemaker, "", 25)));
    for network in [usual, dedicated] {
        assert!(!network.text().contains("multifd"), "{}", network.text());
    }
}

#[test]
fn a_vm_with_a_gpu_partition_gets_no_smb() {
    let mut plan = Network { adapters: 2, ..Network::new(HyperV, "Compression", 25) }.plan();
    plan.platform = headroom_model::model::PlatformId::HyperV2025;
    assert!(answer(&plan).1.contains("SMB"));
    plan.hosts.iter_mut().for_each(|host| host.gpu_parts = Some(4));
    plan.vms.iter_mut().for_each(|vm| vm.gpu_parts = 1);
    assert!(!answer(&plan).1.contains("SMB"));
}
