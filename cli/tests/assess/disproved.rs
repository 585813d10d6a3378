//! An update removes the findings that its input disproves, and keeps those on which it is silent.

use serde_json::{Value, json};

use crate::support::{run_assess, write_file};

const HOSTS: &str = "Host,Cores,RAM (GB)\nhv1,24,256\nhv2,24,256\nhv3,24,256\n\n";

/// Imports the first text into a plan, and updates that from each other. Returns the exit statuses.
fn nights(name: &str, options: &[&str], texts: &[String]) -> Vec<i32> {
    let plan = write_file(&format!("disproved-{name}.json"), "");
    let night = |(number, text): (usize, &String)| {
        let file = write_file(&format!("disproved-{name}-{number}.txt"), text);
        let inputs = &[&*plan, &file][usize::from(number == 0)..];
        run_assess(&[inputs, &["--require", "1", "--save", &plan], options].concat(), "").status
    };
    texts.iter().enumerate().map(night).collect()
}

fn vms(header: &str, first: &str, second: &str) -> String {
    format!("VM,vCPU,RAM (GB),Host,{header}\ndb1,4,16,hv1,{first}\nweb1,2,8,hv2,{second}\n")
}

#[test]
fn a_finding_about_a_column_ends_when_the_column_no_longer_causes_it() {
    for (header, open, ended, other) in [
        ("Datastore", "local-lvm", "tank", "tank"),
        ("Datastore", "Local SSD", "CSV01", "CSV01"),
        ("Shared storage", "no", "yes", "yes"),
        ("Notes", "runs only on hv1", "", ""),
        ("Keep apart", "from the web server", "", ""),
        ("Needs", "hv1", "", ""),
    ] {
        let [open, ended] = [open, ended].map(|cell| HOSTS.to_owned() + &vms(header, cell, other));
        let silent = HOSTS.to_owned() + &vms("OS", "Linux", "Linux");
        let texts = [open.clone(), silent, open.clone(), ended, open];
        assert_eq!(nights("column", &[], &texts), [1, 1, 1, 0, 1], "{header}");
    }
}

#[test]
fn blank_datastores_and_unknown_hosts_disprove_nothing() {
    let texts =
        [("local-lvm", "tank"), ("", "")].map(|(a, b)| HOSTS.to_owned() + &vms("Datastore", a, b));
    assert_eq!(nights("blank", &[], &texts), [1, 1]);
    let [pinned, free] = ["runs only on hv3", "database"].map(|note| vms("Notes", note, ""));
    assert_eq!(nights("hosts", &[], &[HOSTS.to_owned() + &pinned, pinned, free]), [1, 1, 0]);
}

/// `/cluster/resources` with a guest on each node. The first `with_nfs` nodes have the shared storage.
fn resources(nodes: usize, with_nfs: usize, local_content: &str) -> String {
    let mut rows = Vec::new();
    for number in 1..=nodes {
        let (node, id) = (format!("pve{number}"), 100 + number);
        rows.push(json!({"id": format!("node/{node}"), "type": "node", "node": node,
            "status": "online", "maxmem": 1u64 << 37, "maxcpu": 16}));
        rows.push(json!({"id": format!("qemu/{id}"), "type": "qemu", "node": node, "vmid": id,
            "name": format!("guest{number}"), "status": "running", "hastate": "started",
            "maxmem": 1u64 << 32, "maxcpu": 2}));
        let storage = |name: &str, shared: u8, content: &str| {
            json!({"id": format!("storage/{node}/{name}"), "type": "storage", "storage": name,
                "node": node, "shared": shared, "status": "available", "content": content})
        };
        rows.extend((!local_content.is_empty()).then(|| storage("local", 0, local_content)));
        rows.extend((number <= with_nfs).then(|| storage("nas", 1, "images")));
    }
    Value::from(rows).to_string()
}

#[test]
fn a_proxmox_export_ends_the_findings_of_an_earlier_one() {
    let (sound, options) = (resources(3, 3, "iso"), ["--accept", "rules"]);
    for (name, faulty) in [
        ("maybe-local", resources(3, 3, "images")),
        ("all-local", resources(3, 0, "images")),
        ("uneven", resources(3, 2, "images")),
        ("one-node", resources(3, 1, "iso")),
        ("two-nodes", resources(2, 2, "iso")),
    ] {
        assert_eq!(nights(name, &options, &[faulty, sound.clone()]), [1, 0], "{name}");
    }
    let without_storage = [resources(3, 2, "images"), resources(3, 0, "")];
    assert_eq!(nights("silent", &options, &without_storage), [1, 1]);
}
