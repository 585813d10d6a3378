//! Does the documentation list every check, and a check for all that books ask for?

use headroom::readiness::Level;

const PATH: &str = "docs/readiness.md";

const HEAD: &str = "\
# Is the whole stack highly available?

Capacity is one layer. The view “Validate” and `headroom assess --advice` check what is under and above it; the
report of a plan says what is missing, and which risks are accepted. A check either follows from the plan, or
only an administrator can answer it: then it is *not told* until somebody does. What is missing can be accepted as
a risk, with a reason that is kept in the plan.

## What books ask for

| asked for | where it is answered |
|---|---|
";

/// What the literature about highly available clusters asks for, and where that is found here.
const ASKED_FOR: [(&str, &str); 30] = [
    (
        "two to sixteen hosts, today up to what the platform supports",
        "N1",
    ),
    (
        "21 drive letters, then mount points, then cluster shared volumes",
        "N9",
    ),
    ("one network port for four VMs", "P6"),
    (
        "majority of nodes, of nodes and a disk, or a disk alone",
        "N3, N8",
    ),
    ("Server Core, the smallest installation", "N7"),
    (
        "clusters of guests",
        "S1, S2, and the times of each service",
    ),
    (
        "a cluster of guests over two clusters of hosts, or beside a physical server",
        "S2, S6, and the nodes of a service outside of this cluster",
    ),
    (
        "network load balancing",
        "S5, and the times of each service",
    ),
    ("VMs that must not share a host", "S1"),
    ("errors of memory and processors (WHEA)", "H1"),
    ("second level address translation (SLAT)", "H5"),
    ("processors of several generations", "H3, N4"),
    ("VMs larger than a NUMA node", "H4"),
    ("parts of a GPU", "H6"),
    ("teams of network adapters", "P1, P10"),
    ("several paths to the disks (MPIO)", "P3"),
    ("SMB Multichannel", "P8"),
    ("SR-IOV", "P9"),
    ("jumbo frames", "P7"),
    (
        "heartbeats",
        "P2, and the view “Outage” for how soon a silent host is noticed",
    ),
    ("monitoring of applications", "S3"),
    ("Hyper-V Replica, its interval and its tests", "L1, L4, L5"),
    ("shared volumes on replicated storage", "L6"),
    ("clusters over two sites", "L2, L3"),
    ("validation of the cluster", "N6, and this view"),
    (
        "intelligent placement",
        "the view “Placement”: where a new VM should start",
    ),
    (
        "VMs that leave hosts above 80, 70 or 60 % of their load",
        "the view “Placement”: an even load",
    ),
    (
        "hosts that are off at night, and core parking",
        "the view “Growth”: hosts off at night",
    ),
    (
        "physical servers, their baselines and the hosts that they need",
        "[a list with their peaks](import.md), and “Hosts to buy”",
    ),
    (
        "the cost of downtime beside that of the solution",
        "the view “Growth”: what a spare host is worth, and the cost of each service in the view “Validate”",
    ),
];

fn document() -> String {
    let mut text = HEAD.to_owned();
    for (asked, answered) in ASKED_FOR {
        text += &format!("| {asked} | {answered} |\n");
    }
    for level in Level::ALL {
        text += &format!(
            "\n## {}\n\n| code | what should be so | why | what to do | source |\n|---|---|---|---|---|\n",
            level.name()
        );
        for check in level.checks() {
            let remedy = match check.remedy_elsewhere {
                "" => check.remedy.to_owned(),
                other => format!("{} On platforms without Windows: {other}", check.remedy),
            };
            text += &format!(
                "| {} | {} | {} | {remedy} | {} |\n",
                check.code, check.title, check.why, check.source
            );
        }
    }
    text
}

#[test]
fn the_checks_are_described_as_they_are() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/readiness.md");
    if std::env::var_os("HEADROOM_BLESS").is_some() {
        std::fs::write(path, document()).unwrap();
    }
    let written = std::fs::read_to_string(path).unwrap_or_default();
    assert!(
        written == document(),
        "{PATH} differs; HEADROOM_BLESS=1 writes it anew"
    );
}

#[test]
fn what_books_ask_for_has_its_check() {
    let known = |code: &str| {
        let mut checks = Level::ALL.into_iter().flat_map(Level::checks);
        checks.any(|check| check.code == code)
    };
    for (asked, answered) in ASKED_FOR {
        let words = answered
            .split([',', ' '])
            .filter(|word| (2..4).contains(&word.len()));
        let codes = words.filter(|word| word.ends_with(|last: char| last.is_ascii_digit()));
        for code in codes {
            assert!(known(code), "{asked}: {code}");
        }
    }
}

#[test]
fn each_code_stands_for_one_check() {
    let checks = Level::ALL.into_iter().flat_map(|level| level.checks());
    let mut codes: Vec<&str> = checks.map(|check| check.code).collect();
    let number = codes.len();
    codes.sort_unstable();
    codes.dedup();
    assert_eq!((codes.len(), number > 20), (number, true));
}
