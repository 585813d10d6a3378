//! Random CIBs in the form that `pcs` writes. They use nothing from Headroom's model.

use std::collections::BTreeMap;

use test_support::oracle::Random;

pub struct Generated {
    pub xml: String,
    /// The memory of each node and each VM in MiB.
    pub nodes: BTreeMap<String, u64>,
    pub vms: BTreeMap<String, u64>,
    /// The utilization attributes of nodes.
    pub attributes: &'static [&'static str],
    /// A host table and a VM table, if the CIB has no CPU counts.
    pub tables: Vec<String>,
    /// Whether a node has no working fence device. `crm_simulate` assumes that fencing succeeds.
    pub has_fencing_gap: bool,
}

const ALL: &[&str] = &["cpu", "host_memory", "hv_memory"];

fn values(tag: &str, id: &str, pairs: &[(&str, String)]) -> String {
    let pairs = pairs.iter().map(|(name, value)| {
        format!(r#"<nvpair id="{id}-{tag}-{name}" name="{name}" value="{value}"/>"#)
    });
    format!(
        r#"<{tag} id="{id}-{tag}">{}</{tag}>"#,
        pairs.collect::<String>()
    )
}

pub fn utilization(id: &str, attributes: &[&str], mib: u64, cpus: u64) -> String {
    let amount = |name: &str| if name == "cpu" { cpus } else { mib };
    let pairs: Vec<_> = attributes
        .iter()
        .map(|name| (*name, amount(name).to_string()))
        .collect();
    values("utilization", id, &pairs)
}

pub fn location(id: &str, resource: &str, node: &str, score: &str) -> String {
    format!(r#"<rsc_location id="{id}" rsc="{resource}" node="{node}" score="{score}"/>"#)
}

fn primitive(id: &str, agent: &str, content: &str) -> String {
    format!(
        r#"<primitive id="{id}" class="ocf" provider="heartbeat" type="{agent}">{content}</primitive>"#
    )
}

fn clone(id: &str, content: &str, option: &str) -> String {
    let meta = values("meta_attributes", id, &[(option, "true".to_owned())]);
    format!(r#"<clone id="{id}">{content}{meta}</clone>"#)
}

struct Writer {
    random: Random,
    nodes: Vec<String>,
    resources: Vec<String>,
    constraints: Vec<String>,
    /// The transient attributes and the operation history of each node.
    transient: BTreeMap<String, Vec<(&'static str, String)>>,
    history: BTreeMap<String, String>,
}

impl Writer {
    fn pick<T: Clone>(&mut self, options: &[T]) -> T {
        options[self.random.below(options.len() as u64) as usize].clone()
    }

    fn node(&mut self) -> String {
        self.pick(&self.nodes.clone())
    }

    fn add(&mut self, resource: String) {
        let position = self.random.below(self.resources.len() as u64 + 1);
        self.resources.insert(position as usize, resource);
    }

    fn constrain(&mut self, tag: &str, attributes: &str, content: &str) {
        let id = format!("c{}", self.constraints.len());
        let content = content.replace("ID", &id);
        self.constraints.push(format!(
            r#"<rsc_{tag} id="{id}" {attributes}>{content}</rsc_{tag}>"#
        ));
    }

    fn locate(&mut self, resource: &str, node: &str, score: &str) {
        self.constraints.push(location(
            &format!("c{}", self.constraints.len()),
            resource,
            node,
            score,
        ));
    }

    fn require(&mut self, resource: &str, needed: &str, role: &str, action: &str) {
        self.constrain(
            "colocation",
            &format!(
                r#"rsc="{resource}" with-rsc="{needed}" with-rsc-role="{role}" score="INFINITY""#
            ),
            "",
        );
        self.constrain(
            "order",
            &format!(
                r#"first="{needed}" first-action="{action}" then="{resource}" then-action="start""#
            ),
            "",
        );
    }

    fn fail_probe(&mut self, id: &str, agent: &str) {
        let (node, key) = (self.node(), "1:1:7:00000000-0000-0000-0000-000000000000");
        *self.history.entry(node).or_default() += &format!(
            r#"<lrm_resource id="{id}" class="ocf" provider="heartbeat" type="{agent}"><lrm_rsc_op id="{id}_last_failure_0"
            operation_key="{id}_monitor_0" operation="monitor" transition-key="{key}" transition-magic="0:5;{key}"
            call-id="1" rc-code="5" op-status="0" interval="0"/></lrm_resource>"#
        );
    }

    fn fencing(&mut self, has_gap: bool) {
        let covered = self.nodes[usize::from(has_gap)..].to_vec();
        let device = |id: &str, name: &str, targets: String| {
            let parameters = values("instance_attributes", id, &[(name, targets)]);
            format!(
                r#"<primitive id="{id}" class="stonith" type="fence_apc">{parameters}</primitive>"#
            )
        };
        match self.random.below(5) {
            0 => self.add(device("fence", "pcmk_host_list", covered.join(" "))),
            1 => self.add(device("fence", "pcmk_host_map", covered.join(":1;") + ":2")),
            2 => self.add(clone(
                "fences",
                &device("fence", "pcmk_host_list", covered.join(",")),
                "interleave",
            )),
            _ => {
                for node in covered {
                    self.add(device(
                        &format!("fence-{node}"),
                        "pcmk_host_list",
                        node.clone(),
                    ));
                    self.locate(&format!("fence-{node}"), &node, "-INFINITY");
                }
            }
        }
    }

    fn storage(&mut self, units: &[String], attributes: &[&str]) {
        if self.random.chance(50) {
            let size = self.pick(&[0, 0, 1024]);
            let lock = primitive("dlm", "controld", &utilization("dlm", attributes, size, 0));
            let images = primitive("images", "Filesystem", "");
            if self.random.chance(50) {
                self.add(clone(
                    "storage",
                    &format!(r#"<group id="stack">{lock}{images}</group>"#),
                    "interleave",
                ));
            } else {
                self.add(clone("locking", &lock, "interleave"));
                self.add(clone("storage", &images, "interleave"));
                self.require("storage", "locking", "Started", "start");
            }
            if self.random.chance(15) {
                self.fail_probe("images", "Filesystem");
            }
            let share = self.pick(&[40, 100]);
            for unit in units {
                if self.random.chance(share) {
                    self.require(unit, "storage", "Started", "start");
                }
            }
        } else if self.random.chance(30) {
            self.add(clone(
                "replica",
                &primitive("drbd", "Stateful", ""),
                "promotable",
            ));
            self.require(&units[0], "replica", "Promoted", "promote");
            for node in &self.nodes[..2] {
                self.transient
                    .entry(node.clone())
                    .or_default()
                    .push(("master-drbd", "10000".to_owned()));
            }
        }
    }

    /// Adds constraints that lead from later resources to earlier ones, so that they form no cycle.
    fn rules(&mut self, units: &[String]) {
        for _ in 0..self.pick(&[0, 1, 2, 3, 5]) {
            let at = 2 + self.random.below(units.len() as u64 - 2) as usize;
            let (unit, other, node) = (&units[at], self.pick(&units[..at]), self.node());
            let members: String = units[at - 2..=at]
                .iter()
                .map(|id| format!(r#"<resource_ref id="{id}"/>"#))
                .collect();
            let set = format!(r#"<resource_set id="ID-set">{members}</resource_set>"#);
            let score = self.pick(&["-INFINITY", "INFINITY", "-50", "50", "500", "-5000"]);
            match self.random.below(10) {
                0..3 => self.constrain(
                    "colocation",
                    &format!(r#"rsc="{unit}" with-rsc="{other}" score="{score}""#),
                    "",
                ),
                3 => self.constrain("colocation", &format!(r#"score="{score}""#), &set),
                4 | 5 => {
                    let kind = self.pick(&["Mandatory", "Mandatory", "Optional"]);
                    self.constrain(
                        "order",
                        &format!(r#"first="{other}" then="{unit}" kind="{kind}""#),
                        "",
                    );
                }
                6 => self.constrain("order", "", &set),
                7 => {
                    let test =
                        r#"<expression id="ID-e" attribute="pingd" operation="lt" value="1"/>"#;
                    self.constrain(
                        "location",
                        &format!(r#"rsc="{unit}""#),
                        &format!(r#"<rule id="ID-r" score="{score}">{test}</rule>"#),
                    );
                }
                _ => self.locate(unit, &node, score),
            }
        }
    }
}

/// Constraints whose ids start with `temporary` give the VMs their first nodes.
pub fn generate(seed: u64) -> Generated {
    let mut random = Random::new(seed.wrapping_add(1) << 1);
    let mut writer = Writer {
        nodes: (0..2 + random.below(5))
            .map(|at| format!("kvm{}", 8 + at))
            .collect(),
        random,
        resources: Vec::new(),
        constraints: Vec::new(),
        transient: BTreeMap::new(),
        history: BTreeMap::new(),
    };
    let strategy = ["default", "balanced", "utilization", "minimal", "default"][seed as usize % 5];
    let of_vms = writer.pick(&[ALL, ALL, &["hv_memory"], &["cpu", "hv_memory"]]);
    // Such nodes lose every VM under another strategy.
    let lacks_attribute = strategy == "default" && of_vms == ALL && writer.random.chance(50);
    let attributes = if lacks_attribute { &ALL[..2] } else { of_vms };
    let (sizes, cores) = (
        writer.pick(&[&[64][..], &[48, 64, 96]]),
        writer.pick(&[16, 32]),
    );
    let nodes: BTreeMap<String, u64> = writer
        .nodes
        .clone()
        .into_iter()
        .map(|name| (name, writer.pick(sizes) << 10))
        .collect();
    let usable = nodes.values().sum::<u64>() - nodes.values().max().unwrap();
    let target = usable * (35 + writer.random.below(55)) / 100;
    let priorities = writer.pick(&[&[0][..], &[0], &[0, 10], &[0, 1, 5, 20, 100]]);
    let (groups, cold) = (writer.pick(&[0, 20]), writer.pick(&[0, 0, 20]));
    let (mut vms, mut units, mut free) = (BTreeMap::new(), Vec::new(), nodes.clone());
    let mut tables = vec![
        "Host,Memory (MiB),Cores\n".to_owned(),
        "VM,Memory (MiB),vCPUs\n".to_owned(),
    ];
    while units.len() < 3 || vms.values().sum::<u64>() < target {
        let is_group = writer.random.chance(groups);
        let home = [writer.node(), writer.node(), writer.node()]
            .into_iter()
            .max_by_key(|node| free[node])
            .unwrap();
        let (mut content, mut unit) = (String::new(), String::new());
        if is_group && writer.random.chance(50) {
            content = primitive(&format!("disk{}", units.len()), "Filesystem", "");
        }
        for _ in 0..=usize::from(is_group) {
            unit = format!("vm{}", vms.len());
            let (mib, cpus) = (
                writer.pick(&[2, 4, 4, 8, 8, 16, 24]) << 10,
                writer.pick(&[1, 1, 2, 4]),
            );
            let meta = [
                ("allow-migrate", (!writer.random.chance(cold)).to_string()),
                ("priority", writer.pick(priorities).to_string()),
            ];
            let timeout = format!(
                r#"<operations><op id="{unit}-op" name="migrate_to" interval="0s" timeout="20min"/></operations>"#
            );
            let parts = [
                values("meta_attributes", &unit, &meta),
                timeout,
                utilization(&unit, of_vms, mib, cpus),
            ];
            content += &primitive(&unit, "VirtualDomain", &parts.concat());
            free.insert(home.clone(), free[&home].saturating_sub(mib));
            tables[1] += &format!("{unit},{mib},{cpus}\n");
            vms.insert(unit.clone(), mib);
        }
        if is_group {
            unit = format!("group{}", units.len());
            content = format!(r#"<group id="{unit}">{content}</group>"#);
        }
        writer.add(content);
        writer
            .constraints
            .push(location(&format!("temporary-{unit}"), &unit, &home, "10"));
        units.push(unit);
    }
    let has_fencing_gap = writer.random.chance(5);
    writer.fencing(has_fencing_gap);
    writer.storage(&units, of_vms);
    writer.rules(&units);
    if writer.random.chance(10) {
        writer.fail_probe("vm1", "VirtualDomain");
    }
    let (mut configured, mut status) = (String::new(), String::new());
    for (id, name) in (1..).zip(writer.nodes.clone()) {
        let mut transient = writer.transient.remove(&name).unwrap_or_default();
        transient.push(("pingd", writer.pick(&["0", "1000", "1000"]).to_owned()));
        transient.extend(
            writer
                .random
                .chance(3)
                .then(|| ("fail-count-vm2#start_0", "INFINITY".to_owned())),
        );
        tables[0] += &format!("{name},{},{cores}\n", nodes[&name]);
        configured += &format!(
            r#"<node id="{id}" uname="{name}">{}</node>"#,
            utilization(&name, attributes, nodes[&name], cores)
        );
        status += &format!(
            r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member">
            <transient_attributes id="{id}">{}</transient_attributes>
            <lrm id="{id}"><lrm_resources>{}</lrm_resources></lrm></node_state>"#,
            values("instance_attributes", &name, &transient),
            writer.history.remove(&name).unwrap_or_default()
        );
    }
    let stickiness = writer.pick(&["0", "1", "100", "100", "100", "1000", "INFINITY"]);
    let mut defaults = vec![("resource-stickiness", stickiness.to_owned())];
    defaults.retain(|_| stickiness != "0" || writer.random.chance(30));
    let xml = format!(
        r#"<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
        <configuration><crm_config>{}</crm_config><nodes>{configured}</nodes><resources>{}</resources>
        <constraints>{}</constraints><rsc_defaults>{}</rsc_defaults></configuration><status>{status}</status></cib>"#,
        values(
            "cluster_property_set",
            "options",
            &[("placement-strategy", strategy.to_owned())]
        ),
        writer.resources.concat(),
        writer.constraints.concat(),
        values("meta_attributes", "defaults", &defaults),
    );
    tables.retain(|_| !of_vms.contains(&"cpu"));
    Generated {
        tables,
        xml,
        nodes,
        vms,
        attributes,
        has_fencing_gap,
    }
}
