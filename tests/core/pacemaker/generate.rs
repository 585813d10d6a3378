//! Generates random CIBs (Pacemaker's XML configuration) in the form that `pcs` writes,
//! independently of Headroom's model. Here, a *unit* is a top-level VM resource or a group of VMs.

use std::collections::BTreeMap;

use test_support::oracle::Random;

pub struct GeneratedCib {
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

const ALL_ATTRIBUTES: &[&str] = &["cpu", "host_memory", "hv_memory"];

fn nvpair_set(tag: &str, id: &str, pairs: &[(&str, String)]) -> String {
    let pairs = pairs.iter().map(|(name, value)| {
        format!(r#"<nvpair id="{id}-{tag}-{name}" name="{name}" value="{value}"/>"#)
    });
    format!(r#"<{tag} id="{id}-{tag}">{}</{tag}>"#, pairs.collect::<String>())
}

pub fn utilization(id: &str, attributes: &[&str], mib: u64, cpus: u64) -> String {
    let amount = |name: &str| if name == "cpu" { cpus } else { mib };
    let pairs: Vec<_> = attributes.iter().map(|name| (*name, amount(name).to_string())).collect();
    nvpair_set("utilization", id, &pairs)
}

pub fn location(id: &str, resource: &str, node: &str, score: &str) -> String {
    format!(r#"<rsc_location id="{id}" rsc="{resource}" node="{node}" score="{score}"/>"#)
}

fn primitive(id: &str, agent: &str, content: &str) -> String {
    format!(
        r#"<primitive id="{id}" class="ocf" provider="heartbeat" type="{agent}">{content}</primitive>"#
    )
}

fn clone_resource(id: &str, content: &str, option: &str) -> String {
    let meta = nvpair_set("meta_attributes", id, &[(option, "true".to_owned())]);
    format!(r#"<clone id="{id}">{content}{meta}</clone>"#)
}

struct CibBuilder {
    random: Random,
    nodes: Vec<String>,
    resources: Vec<String>,
    constraints: Vec<String>,
    /// The transient attributes and the operation history of each node.
    transient: BTreeMap<String, Vec<(&'static str, String)>>,
    history: BTreeMap<String, String>,
}

impl CibBuilder {
    fn pick<T: Clone>(&mut self, options: &[T]) -> T {
        options[self.random.below(options.len() as u64) as usize].clone()
    }

    fn random_node(&mut self) -> String {
        self.pick(&self.nodes.clone())
    }

    /// Inserts a resource at a random position.
    fn add_resource(&mut self, resource: String) {
        let position = self.random.below(self.resources.len() as u64 + 1);
        self.resources.insert(position as usize, resource);
    }

    /// Adds an `rsc_{tag}` constraint. `ID` in `content` is replaced with the constraint's ID.
    fn constrain(&mut self, tag: &str, attributes: &str, content: &str) {
        let id = format!("c{}", self.constraints.len());
        let content = content.replace("ID", &id);
        self.constraints
            .push(format!(r#"<rsc_{tag} id="{id}" {attributes}>{content}</rsc_{tag}>"#));
    }

    fn locate(&mut self, resource: &str, node: &str, score: &str) {
        self.constraints.push(location(
            &format!("c{}", self.constraints.len()),
            resource,
            node,
            score,
        ));
    }

    /// Colocates `resource` with `dependency` in this role, and starts it after the dependency's
    /// `action`.
    fn add_dependency(&mut self, resource: &str, dependency: &str, role: &str, action: &str) {
        self.constrain(
            "colocation",
            &format!(
                r#"rsc="{resource}" with-rsc="{dependency}" with-rsc-role="{role}" score="INFINITY""#
            ),
            "",
        );
        self.constrain(
            "order",
            &format!(
                r#"first="{dependency}" first-action="{action}" then="{resource}" then-action="start""#
            ),
            "",
        );
    }

    /// Records a failed probe ("not installed") of a resource on a random node.
    fn fail_probe(&mut self, id: &str, agent: &str) {
        let (node, key) = (self.random_node(), "1:1:7:00000000-0000-0000-0000-000000000000");
        *self.history.entry(node).or_default() += &format!(
            r#"<lrm_resource id="{id}" class="ocf" provider="heartbeat" type="{agent}"><lrm_rsc_op id="{id}_last_failure_0"
            operation_key="{id}_monitor_0" operation="monitor" transition-key="{key}" transition-magic="0:5;{key}"
            call-id="1" rc-code="5" op-status="0" interval="0"/></lrm_resource>"#
        );
    }

    /// Adds fence devices in a random style. With `has_gap`, none covers the first node.
    fn add_fencing(&mut self, has_gap: bool) {
        let covered = self.nodes[usize::from(has_gap)..].to_vec();
        let device = |id: &str, name: &str, targets: String| {
            let parameters = nvpair_set("instance_attributes", id, &[(name, targets)]);
            format!(
                r#"<primitive id="{id}" class="stonith" type="fence_apc">{parameters}</primitive>"#
            )
        };
        match self.random.below(5) {
            0 => self.add_resource(device("fence", "pcmk_host_list", covered.join(" "))),
            1 => self.add_resource(device("fence", "pcmk_host_map", covered.join(":1;") + ":2")),
            2 => self.add_resource(clone_resource(
                "fences",
                &device("fence", "pcmk_host_list", covered.join(",")),
                "interleave",
            )),
            _ => {
                for node in covered {
                    self.add_resource(device(
                        &format!("fence-{node}"),
                        "pcmk_host_list",
                        node.clone(),
                    ));
                    self.locate(&format!("fence-{node}"), &node, "-INFINITY");
                }
            }
        }
    }

    /// Randomly adds a cloned file system or a promotable DRBD resource, on which some units
    /// depend.
    fn add_storage(&mut self, units: &[String], attributes: &[&str]) {
        if self.random.chance(50) {
            let size = self.pick(&[0, 0, 1024]);
            let lock = primitive("dlm", "controld", &utilization("dlm", attributes, size, 0));
            let images = primitive("images", "Filesystem", "");
            if self.random.chance(50) {
                self.add_resource(clone_resource(
                    "storage",
                    &format!(r#"<group id="stack">{lock}{images}</group>"#),
                    "interleave",
                ));
            } else {
                self.add_resource(clone_resource("locking", &lock, "interleave"));
                self.add_resource(clone_resource("storage", &images, "interleave"));
                self.add_dependency("storage", "locking", "Started", "start");
            }
            if self.random.chance(15) {
                self.fail_probe("images", "Filesystem");
            }
            let share = self.pick(&[40, 100]);
            for unit in units {
                if self.random.chance(share) {
                    self.add_dependency(unit, "storage", "Started", "start");
                }
            }
        } else if self.random.chance(30) {
            self.add_resource(clone_resource(
                "replica",
                &primitive("drbd", "Stateful", ""),
                "promotable",
            ));
            self.add_dependency(&units[0], "replica", "Promoted", "promote");
            for node in &self.nodes[..2] {
                self.transient
                    .entry(node.clone())
                    .or_default()
                    .push(("master-drbd", "10000".to_owned()));
            }
        }
    }

    /// Adds constraints that lead from later resources to earlier ones, so that they form no cycle.
    fn add_rules(&mut self, units: &[String]) {
        for _ in 0..self.pick(&[0, 1, 2, 3, 5]) {
            let index = 2 + self.random.below(units.len() as u64 - 2) as usize;
            let (unit, other, node) =
                (&units[index], self.pick(&units[..index]), self.random_node());
            let members: String = units[index - 2..=index]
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
                    let expression =
                        r#"<expression id="ID-e" attribute="pingd" operation="lt" value="1"/>"#;
                    self.constrain(
                        "location",
                        &format!(r#"rsc="{unit}""#),
                        &format!(r#"<rule id="ID-r" score="{score}">{expression}</rule>"#),
                    );
                }
                _ => self.locate(unit, &node, score),
            }
        }
    }
}

/// Generates the cluster for a seed. Constraints whose IDs start with `temporary` set the initial
/// placement.
pub fn generate(seed: u64) -> GeneratedCib {
    let mut random = Random::new(seed.wrapping_add(1) << 1);
    let mut builder = CibBuilder {
        nodes: (0..2 + random.below(5)).map(|index| format!("kvm{}", 8 + index)).collect(),
        random,
        resources: Vec::new(),
        constraints: Vec::new(),
        transient: BTreeMap::new(),
        history: BTreeMap::new(),
    };
    let strategy = ["default", "balanced", "utilization", "minimal", "default"][seed as usize % 5];
    let vm_attributes =
        builder.pick(&[ALL_ATTRIBUTES, ALL_ATTRIBUTES, &["hv_memory"], &["cpu", "hv_memory"]]);
    // Under any other strategy, nodes that lack an attribute of the VMs could run none of them.
    let lacks_attribute =
        strategy == "default" && vm_attributes == ALL_ATTRIBUTES && builder.random.chance(50);
    let attributes = if lacks_attribute { &ALL_ATTRIBUTES[..2] } else { vm_attributes };
    let (sizes, cores) = (builder.pick(&[&[64][..], &[48, 64, 96]]), builder.pick(&[16, 32]));
    let nodes: BTreeMap<String, u64> =
        builder.nodes.clone().into_iter().map(|name| (name, builder.pick(sizes) << 10)).collect();
    let usable_mib = nodes.values().sum::<u64>() - nodes.values().max().unwrap();
    let target_mib = usable_mib * (35 + builder.random.below(55)) / 100;
    let priorities = builder.pick(&[&[0][..], &[0], &[0, 10], &[0, 1, 5, 20, 100]]);
    let (group_percent, no_migration_percent) = (builder.pick(&[0, 20]), builder.pick(&[0, 0, 20]));
    let (mut vms, mut units, mut free) = (BTreeMap::new(), Vec::new(), nodes.clone());
    let mut tables =
        vec!["Host,Memory (MiB),Cores\n".to_owned(), "VM,Memory (MiB),vCPUs\n".to_owned()];
    // Add VMs until they use 35% to 89% of the memory that remains without the largest node.
    while units.len() < 3 || vms.values().sum::<u64>() < target_mib {
        let is_group = builder.random.chance(group_percent);
        let initial_node = [builder.random_node(), builder.random_node(), builder.random_node()]
            .into_iter()
            .max_by_key(|node| free[node])
            .unwrap();
        let (mut content, mut unit) = (String::new(), String::new());
        if is_group && builder.random.chance(50) {
            content = primitive(&format!("disk{}", units.len()), "Filesystem", "");
        }
        for _ in 0..=usize::from(is_group) {
            unit = format!("vm{}", vms.len());
            let (mib, cpus) =
                (builder.pick(&[2, 4, 4, 8, 8, 16, 24]) << 10, builder.pick(&[1, 1, 2, 4]));
            let meta = [
                ("allow-migrate", (!builder.random.chance(no_migration_percent)).to_string()),
                ("priority", builder.pick(priorities).to_string()),
            ];
            let timeout = format!(
                r#"<operations><op id="{unit}-op" name="migrate_to" interval="0s" timeout="20min"/></operations>"#
            );
            let parts = [
                nvpair_set("meta_attributes", &unit, &meta),
                timeout,
                utilization(&unit, vm_attributes, mib, cpus),
            ];
            content += &primitive(&unit, "VirtualDomain", &parts.concat());
            free.insert(initial_node.clone(), free[&initial_node].saturating_sub(mib));
            tables[1] += &format!("{unit},{mib},{cpus}\n");
            vms.insert(unit.clone(), mib);
        }
        if is_group {
            unit = format!("group{}", units.len());
            content = format!(r#"<group id="{unit}">{content}</group>"#);
        }
        builder.add_resource(content);
        builder.constraints.push(location(
            &format!("temporary-{unit}"),
            &unit,
            &initial_node,
            "10",
        ));
        units.push(unit);
    }
    let has_fencing_gap = builder.random.chance(5);
    builder.add_fencing(has_fencing_gap);
    builder.add_storage(&units, vm_attributes);
    builder.add_rules(&units);
    if builder.random.chance(10) {
        builder.fail_probe("vm1", "VirtualDomain");
    }
    // Write the configuration and status of each node.
    let (mut nodes_xml, mut status) = (String::new(), String::new());
    for (id, name) in (1..).zip(builder.nodes.clone()) {
        let mut transient = builder.transient.remove(&name).unwrap_or_default();
        transient.push(("pingd", builder.pick(&["0", "1000", "1000"]).to_owned()));
        transient.extend(
            builder.random.chance(3).then(|| ("fail-count-vm2#start_0", "INFINITY".to_owned())),
        );
        tables[0] += &format!("{name},{},{cores}\n", nodes[&name]);
        nodes_xml += &format!(
            r#"<node id="{id}" uname="{name}">{}</node>"#,
            utilization(&name, attributes, nodes[&name], cores)
        );
        status += &format!(
            r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member">
            <transient_attributes id="{id}">{}</transient_attributes>
            <lrm id="{id}"><lrm_resources>{}</lrm_resources></lrm></node_state>"#,
            nvpair_set("instance_attributes", &name, &transient),
            builder.history.remove(&name).unwrap_or_default()
        );
    }
    let stickiness = builder.pick(&["0", "1", "100", "100", "100", "1000", "INFINITY"]);
    let mut defaults = vec![("resource-stickiness", stickiness.to_owned())];
    defaults.retain(|_| stickiness != "0" || builder.random.chance(30));
    let xml = format!(
        r#"<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
        <configuration><crm_config>{}</crm_config><nodes>{nodes_xml}</nodes><resources>{}</resources>
        <constraints>{}</constraints><rsc_defaults>{}</rsc_defaults></configuration><status>{status}</status></cib>"#,
        nvpair_set(
            "cluster_property_set",
            "options",
            &[("placement-strategy", strategy.to_owned())]
        ),
        builder.resources.concat(),
        builder.constraints.concat(),
        nvpair_set("meta_attributes", "defaults", &defaults),
    );
    tables.retain(|_| !vm_attributes.contains(&"cpu"));
    GeneratedCib { tables, xml, nodes, vms, attributes, has_fencing_gap }
}
