//! Every input yields a list of clusters, and no cluster is dropped.

use headroom_document::document;
use headroom_document::link::{self, fragment};
use headroom_document::plans::{self, FleetFile};
use headroom_model::base::code;
use headroom_model::model::{NoteResult, Plan};

use super::cases::{DEPOT, depot};
use super::open_all;

fn named(name: &str) -> Plan {
    Plan { name: name.to_owned(), ..depot() }
}

fn labels(texts: &[&str]) -> Vec<String> {
    open_all(texts)
        .unwrap_or_else(|problem| panic!("{problem}: {texts:?}"))
        .clusters
        .into_iter()
        .map(|entry| entry.cluster.label)
        .collect()
}

fn fleet(encode: fn(&Plan) -> String) -> FleetFile {
    let mut file = FleetFile::default();
    file.plans = vec![encode(&named("A")), encode(&named("B"))];
    file.add_missing_records();
    file
}

/// A link as mail programs and scanners deliver it.
fn deliveries(fragment: &str) -> Vec<String> {
    let url = format!("https://example.org/#{fragment}");
    let lines: Vec<&str> =
        url.as_bytes().chunks(60).map(|line| std::str::from_utf8(line).unwrap()).collect();
    let escaped =
        url.replace('#', "%23").replace('&', "%26").replace('=', "%3D").replace('/', "%2F");
    vec![
        lines.join("\r\n"),
        format!("> {}\n> Thanks", lines.join("\n> ")),
        format!("Please look at {url}. Is it right?"),
        format!("[{url}]({url})"),
        format!("https://eur01.safelinks.protection.outlook.com/?url={escaped}&data=05"),
        format!("https://urldefense.com/v3/__{}__;Iw!!abc$", url.replace('#', "*")),
    ]
}

#[test]
fn fleet_link_and_view_survive_delivery() {
    for text in deliveries(&fleet(link::encode).into_link()) {
        assert_eq!(labels(&[&text]), ["A", "B"]);
    }
    let with_view = format!("{}&/add&rows=2:8:2", link::encode(&depot()));
    for text in deliveries(&with_view) {
        assert_eq!(fragment(&text).as_ref(), Some(&with_view), "{text}");
    }
}

#[test]
fn every_link_of_a_text_is_read() {
    let [a, b] = ["A", "B"].map(|name| link::encode(&named(name)));
    for (first, second) in
        deliveries(&a).into_iter().zip(deliveries(&b)).chain([(a.clone(), b.clone())])
    {
        assert_eq!(labels(&[&format!("{first}\n{second}\n")]), ["A", "B"]);
    }
    let [a_inventory, b_inventory] = ["A", "B"].map(|name| {
        link::inventory::encode(DEPOT.replace("Depot", name).replace('h', name).as_bytes())
    });
    assert_eq!(labels(&[&format!("#{a_inventory}\n#{b_inventory}")]), ["A", "B"]);
    assert!(open_all(&[&format!("#{}\n#{b}", &a[..40])]).unwrap_err().cause.contains("Link 1"));
}

#[test]
fn plans_fleets_and_backups_are_joined() {
    let (fleet, plan) = (fleet(document::encode).to_json(), document::encode(&depot()));
    assert_eq!(
        labels(&[&plan, &format!("\u{feff}{fleet}"), &fleet]),
        ["Depot", "A", "B", "A (2)", "B (2)"]
    );
    assert_eq!(
        labels(&[&plans::encode(plans::Kind::Stored, vec![plan, fleet.clone()])]),
        ["Depot", "A", "B"]
    );
    let utf16: Vec<u8> =
        format!("\u{feff}{fleet}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(headroom::read_clusters(utf16).unwrap().clusters.len(), 2);
}

#[test]
fn unusable_fleets_are_refused() {
    let of_size = |count| plans::encode(plans::Kind::Fleet, vec![String::new(); count]);
    for (text, code) in [
        (of_size(0), code::EMPTY),
        (of_size(10_001), code::TOO_LARGE),
        (of_size(1).replace(": 1", ": 2"), code::NEWER_DOCUMENT),
    ] {
        assert_eq!(open_all(&[&text]).unwrap_err().code.0, code);
    }
}

#[test]
fn unread_file_or_cluster_is_never_silent() {
    let mut file = fleet(document::encode);
    file.clusters[0].error = Some(("C".into(), "No rows.".into()));
    assert!(open_all(&[&file.to_json()]).unwrap().clusters[0].opened.is_err());
    for (other, is_unread) in [
        (r#"{"message": "forbidden"}"#, true),
        ("Error,Reason\nlogin,denied\n", true),
        ("[]", false),
    ] {
        let plan = open_all(&[DEPOT, other]).unwrap().clusters.remove(0).opened.unwrap().plan;
        assert_eq!(
            plan.import_notes.iter().any(|note| note.result == NoteResult::Unread),
            is_unread
        );
    }
}
