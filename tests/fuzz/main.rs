//! Mutation fuzzing: every reader must terminate on any input, without a panic and in little
//! memory.
//!
//! Valid texts and links are mutated, and some links keep a valid checksum. `HEADROOM_FUZZ_CASES`
//! sets the number of cases, and the same number gives the same cases.

#![cfg(not(target_family = "wasm"))] // Memory is measured natively, and the readers are the same.
#![allow(clippy::unwrap_used)] // In tests an `unwrap` is an assertion.

mod driver;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use headroom_document::{document, link};
use headroom_import::{
    ClusterOpened, Content, DecodedInput, File, ImportedClusters, Options, decode_files,
    detect_and_open, detect_and_open_each,
};
use headroom_output::import::{open_each_in_files, preview};

use test_support::samples::{collected, inventories, platforms};

use driver::{Random, check};

/// Valid plan files to mutate.
const DOCUMENTS: [&str; 4] = [
    include_str!("../links/v1-mixed.json"),
    include_str!("../links/v1-failures.json"),
    include_str!("../links/v2-short.json"),
    include_str!("../../examples/plans/zero-one-or-two-failures.json"),
];

/// Options of the import preview, as URL-encoded form data.
const PREVIEW_FORMS: [&str; 4] = [
    "",
    "form=1&cluster=0&stopped=on&templates=on&memory=used&vms=grouped&names=new",
    "form=1&cluster=1&cluster=0&cluster=1&vms=single&names=kept",
    "form=1&memory=used&stopped=on&names=new",
];

/// Separates the files within one fuzz input.
const FILE_SEPARATOR: &str = "\x1e";

fn split_files(bytes: &[u8]) -> Vec<File> {
    let file = |(number, bytes): (usize, &[u8])| File {
        name: format!("inventory {number}"),
        content: Content::Bytes(bytes.to_vec()),
    };
    let parts = bytes.split(|byte| FILE_SEPARATOR.as_bytes() == [*byte]);
    parts.enumerate().map(file).collect()
}

/// Previews an import as the web app does, with random and sometimes mutated options.
fn import(bytes: &[u8], random: &mut Random) {
    let Ok(DecodedInput::Sources(sources)) = decode_files(split_files(bytes)) else {
        return;
    };
    let mut form = PREVIEW_FORMS[random.below(PREVIEW_FORMS.len())].as_bytes().to_vec();
    if random.below(2) == 0 {
        random.mutate(&mut form);
    }
    let options = Options::from_form(&String::from_utf8_lossy(&form));
    let _ = preview(&sources, &options, None);
}

/// A separate CRC-32 implementation, used to give mutated links a valid checksum.
fn crc32(bytes: &[u8]) -> u32 {
    !bytes.iter().fold(!0u32, |register, &byte| {
        (0..8).fold(register ^ u32::from(byte), |register, _| {
            (register >> 1) ^ (0xedb8_8320 & (register & 1).wrapping_neg())
        })
    })
}

/// This is a single test because memory use is measured for the whole process.
#[test]
fn readers_handle_mutated_input_in_bounded_memory() {
    let documents: Vec<Vec<u8>> = DOCUMENTS.map(|text| text.as_bytes().to_vec()).to_vec();
    check("documents", &documents, |_, bytes| {
        let _ = document::decode(&String::from_utf8_lossy(&bytes));
    });
    check("files", &documents, |_, bytes| {
        let _ = detect_and_open(&bytes, None);
        let _ = detect_and_open_each(&bytes);
    });

    for (name, texts) in inventories::INVENTORIES {
        let valid_inputs: Vec<Vec<u8>> =
            texts.iter().map(|text| text.as_bytes().to_vec()).collect();
        for text in &valid_inputs {
            let imported = detect_and_open_each(text);
            let all_opened = |imported: ImportedClusters| {
                imported.clusters.iter().all(|cluster| cluster.opened.is_ok())
            };
            assert!(imported.is_ok_and(all_opened), "{name}");
        }
        check(name, &valid_inputs, |random, bytes| import(&bytes, random));
    }

    let proxmox_files = collected::PROXMOX_FILES.join(FILE_SEPARATOR);
    let texts = collected::COLLECTED.into_iter().chain([&*proxmox_files]);
    let valid_inputs: Vec<Vec<u8>> = texts.map(|text| text.as_bytes().to_vec()).collect();
    for sample in &valid_inputs {
        assert!(
            open_each_in_files(split_files(sample))
                .is_ok_and(|imported| imported.clusters[0].opened.is_ok())
        );
    }
    check("collectors", &valid_inputs, |random, bytes| import(&bytes, random));

    for (name, samples) in platforms::PLATFORMS {
        let joined = samples.iter().map(|files| files.join(FILE_SEPARATOR).into_bytes());
        let valid_inputs: Vec<Vec<u8>> = joined.collect();
        for sample in &valid_inputs {
            let has_vm = |cluster: &ClusterOpened| {
                cluster.opened.as_ref().is_ok_and(|opened| opened.plan.vm_count() > 0)
            };
            let imported = open_each_in_files(split_files(sample));
            assert!(imported.is_ok_and(|imported| imported.clusters.iter().any(has_vm)), "{name}");
        }
        check(name, &valid_inputs, |random, bytes| import(&bytes, random));
    }

    let inventory_links = inventories::INVENTORIES
        .map(|(_, texts)| link::inventory::encode(texts[0].as_bytes()).into_bytes());
    check("inventories in links", &inventory_links, |_, bytes| {
        let _ = link::inventory::decode(&String::from_utf8_lossy(&bytes));
    });

    let plans = DOCUMENTS.map(|text| document::decode(text).unwrap());
    let links: Vec<Vec<u8>> = plans.iter().map(|plan| link::encode(plan).into_bytes()).collect();
    check("links", &links, |_, bytes| {
        let _ = link::decode(&String::from_utf8_lossy(&bytes));
    });

    // Strip the version and the checksum, leaving the bytes that the checksum covers.
    let bodies = links.iter().map(|link| URL_SAFE_NO_PAD.decode(&link[1..]).unwrap()[3..].to_vec());
    check("links with a right checksum", &bodies.collect::<Vec<_>>(), |random, body| {
        // Rewrite the length prefix, a two-byte varint of up to 16,383, so that it is correct
        // or one too large.
        let packed = body.get(2..).unwrap_or_default();
        let length = packed.len() + random.below(2);
        let mut body = vec![(length & 0x7f) as u8 | 0x80, (length >> 7) as u8];
        body.extend_from_slice(packed);
        let mut bytes = crc32(&body).to_le_bytes()[..3].to_vec();
        bytes.extend(body);
        let _ = link::decode(&format!("2{}", URL_SAFE_NO_PAD.encode(bytes)));
    });
}
