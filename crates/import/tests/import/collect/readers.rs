//! Tests of encodings, truncated input and size limits for collected inventories and CIBs.

use headroom_document::link::inventory;
use headroom_import::{detect_and_open, detect_and_open_text};
use test_support::samples::collected::COLLECTED;

use super::{open, replace_text};

/// Returns the inventory text that a link contains.
pub(super) fn decode_link(link: &str) -> String {
    String::from_utf8(inventory::decode(link).unwrap().unwrap()).unwrap()
}

#[test]
fn line_endings_and_byte_order_marks_do_not_matter() {
    for text in COLLECTED.into_iter().chain([super::pacemaker::fixture_cib()]) {
        let with_bom = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        let utf16: Vec<u8> = with_bom.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for bytes in [with_bom.into_bytes(), utf16, text.replace('\n', "\r").into_bytes()] {
            assert_eq!(detect_and_open(&bytes, None).unwrap().plan, open(text));
        }
    }
}

#[test]
fn incomplete_input_is_refused() {
    for text in COLLECTED.into_iter().chain([super::pacemaker::fixture_cib()]) {
        let text = text.trim_end();
        for (end, _) in text.match_indices('\n') {
            assert!(detect_and_open_text(&text[..end], None).is_err(), "{}", &text[..end]);
        }
    }
    for (from, to) in
        [("#section ha-rules", "#section other"), ("inventory 1", "inventory 2"), ("[{", "[{{")]
    {
        assert!(detect_and_open_text(&replace_text(COLLECTED[0], from, to), None).is_err(), "{to}");
    }
}

#[test]
fn limits_are_enforced() {
    let in_section =
        |json: String| format!("#headroom-inventory 1 hyper-v\n#section inventory\n{json}\n#end");
    let attributes: String = (0..65).map(|number| format!(" a{number}=''")).collect();
    let sections: String = (0..65).map(|number| format!("\n#section s{number}")).collect();
    let nodes: Vec<String> = (0..257).map(|number| format!(r#"{{"name":"n{number}"}}"#)).collect();
    for (text, expected) in [
        (format!("<cib>{}", "<a>".repeat(100_000)), "32 levels"),
        (format!("<cib>{}</cib>", "<a/>".repeat(500_000)), "500000 elements"),
        (format!("<cib{attributes}/>"), "attributes"),
        (in_section("[".repeat(100_000)), "recursion limit"),
        (in_section(format!("[{}0]", "0,".repeat(2_000_000))), "2000000 values"),
        (in_section(format!(r#"{{"nodes":[{}]}}"#, nodes.join(","))), "256 hosts"),
        (format!("#headroom-inventory 1 xapi{sections}\n#end"), "64 sections"),
    ] {
        let cause = detect_and_open_text(&text, None).unwrap_err().cause;
        assert!(cause.contains(expected), "{cause}");
    }
}
