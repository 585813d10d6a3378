//! A link has contacts and notes only on request, and every command can hide its names.

use headroom_document::{document, link};

use crate::support::{json, run, run_assess};

const PLAN: &str = r#"{"format": "headroom-plan", "version": 3, "platform": "hyper-v-2022",
    "hosts": [{"name": "quarry", "count": 3, "memoryMib": 262144, "cores": 16}],
    "vms": [{"name": "ledger", "memoryMib": 8192, "vcpus": 4, "contact": "finance@example.org"}],
    "readiness": {"accepted": ["E2001: The budget is frozen"]},
    "importNotes": [{"check": "rules", "result": "unread", "text": "One rule was not read."}]}"#;

/// The plan file in the link that a command prints, and its messages.
fn linked(command: &str) -> (String, String) {
    let words = Vec::from_iter(command.split_whitespace().chain(["-"]));
    let output = run(words[0], &words[1..], PLAN);
    let line = output.stdout.lines().find(|line| line.trim().starts_with('#'));
    (document::encode(&link::decode(line.unwrap()).unwrap()), output.stderr)
}

#[test]
fn every_command_leaves_out_contacts_and_can_hide_names() {
    for command in [
        "link",
        "what-if --add-vms 1,4GiB,1 --link",
        "size --host 512GiB,32 --link",
        "size --onto same --link",
    ] {
        let (plan, messages) = linked(command);
        assert!(plan.contains("ledger") && messages.contains("--hide-names"), "{command}");
        assert!(!plan.contains("finance") && !plan.contains("frozen"), "{command}");
        let (plan, messages) = linked(&format!("{command} --hide-names"));
        assert!(!plan.contains("ledger") && !plan.contains("quarry"), "{command}");
        assert!(!messages.contains("--hide-names"), "{command}");
    }
}

#[test]
fn a_link_gives_the_same_answers_with_and_without_contacts() {
    let (whole, shared) = (linked("link --with-contacts").0, linked("link").0);
    assert_eq!(document::decode(&whole), document::decode(PLAN));
    assert!(shared.contains("One rule was not read."));
    let [whole, shared] =
        [whole, shared].map(|plan| json(&run_assess(&["-", "--format=json"], &plan)));
    assert_eq!(whole, shared);
}
