//! One cluster gives the same plan in every container, encoding, separator and number style, or a question that
//! names the cause.

mod writing;

use headroom_import::{Opened, leaves_rows_out};
use headroom_model::base::code;
use headroom_model::units::Memory;
use test_support::oracle::{Random, sample};

use crate::support::import_files;
use writing::{Cell, Container, Encoding, Form, LANGUAGES, Language, NumberStyle, Table};

/// A host or a VM, as its name, memory, cores and host.
type Machine = (String, Memory, u32, String);

/// Returns the hosts and the VMs. Many of the sizes have two readings in some number style.
fn random_cluster(random: &mut Random, language: &Language) -> [Vec<Machine>; 2] {
    const HOST_GIB: [f64; 6] = [256.0, 383.875, 768.0, 1024.0, 1536.0, 2048.0];
    const VM_GIB: [f64; 12] =
        [0.5, 1.5, 2.0, 4.0, 4.125, 8.0, 8.0, 16.0, 31.875, 64.0, 1024.0, 1100.0];
    let (host_count, vm_count) = (3 + random.below(3), 4 + random.below(10));
    let mut size = |sizes: &[f64]| {
        Memory::from_mib((sizes[random.below(sizes.len() as u64) as usize] * 1024.0) as u64)
    };
    let host = |index: u64| format!("{}{}", language.host, index % host_count + 1);
    let hosts = Vec::from_iter(
        (0..host_count).map(|index| (host(index), size(&HOST_GIB), 48, String::new())),
    );
    let vms = (0..vm_count).map(|index| {
        let name = format!("{}{}", language.vms[index as usize % 3], index + 1);
        (name, size(&VM_GIB), 2 + 2 * (index % 3) as u32, host(index))
    });
    [hosts, vms.collect()]
}

fn tables([hosts, vms]: &[Vec<Machine>; 2], language: &Language, unit: &'static str) -> [Table; 2] {
    let [host, vm, memory, cores] = language.headers;
    let memory = format!("{memory} ({unit})");
    let table = |headers: &[&str], machines: &[Machine]| {
        let row = |(name, memory, cores, host): &Machine| {
            let size = memory.kib() as f64 / if unit == "GB" { 1_048_576.0 } else { 1024.0 };
            let cells = [
                Cell::Text(name.clone()),
                Cell::Size(size, unit),
                Cell::Count(*cores),
                Cell::Text(host.clone()),
            ];
            Vec::from_iter(cells.into_iter().take(headers.len()))
        };
        let headers = Vec::from_iter(headers.iter().map(|header| Cell::Text((*header).to_owned())));
        Table::from_iter([headers].into_iter().chain(machines.iter().map(row)))
    };
    [table(&[host, &memory, cores], hosts), table(&[vm, &memory, "vCPU", host], vms)]
}

fn machines(opened: &Opened) -> [Vec<Machine>; 2] {
    let hosts = opened
        .plan
        .hosts
        .iter()
        .map(|host| (host.name.clone(), host.memory, host.cores, String::new()));
    let vms = opened
        .plan
        .vms
        .iter()
        .map(|vm| (vm.name.clone(), vm.memory.assigned(), vm.vcpus, vm.current_hosts.concat()));
    [hosts.collect(), vms.collect()]
}

/// Whether a form gives the same plan without a question. Fails if it gives another one without naming the cause.
fn gives_same_plan(cluster: &[Vec<Machine>; 2], tables: &[Table; 2], form: Form) -> bool {
    let opened = match import_files(&form.write(tables), "") {
        Ok(opened) => opened,
        Err(problem) => {
            let blames_encoding = problem.to_string().contains("UTF-8");
            assert!(
                matches!(form.encoding, Encoding::CodePage(_)) && blames_encoding,
                "{form:?}: {problem}"
            );
            return false;
        }
    };
    let has = |code| opened.problems.iter().any(|problem| problem.code.0 == code);
    let read = machines(&opened);
    let sizes = |machines: &[Vec<Machine>; 2]| {
        Vec::from_iter(machines.iter().flatten().map(|machine| (machine.1, machine.2)))
    };
    let is_asked = opened.problems.iter().any(leaves_rows_out);
    let is_explained = if sizes(&read) == sizes(cluster) {
        read == *cluster || has(code::CHARACTER_ENCODING)
    } else {
        is_asked && (has(code::AMBIGUOUS_NUMBER) || has(code::CHARACTER_ENCODING))
    };
    assert!(is_explained, "{form:?}\n{tables:?}\n{read:?}\n{:#?}", opened.problems);
    read == *cluster && !is_asked
}

#[test]
fn every_form_gives_the_same_plan_or_a_question() {
    let (mut forms, mut same) = (0, 0);
    for seed in sample(96) {
        let mut random = Random::new(seed);
        let language = &LANGUAGES[seed as usize % LANGUAGES.len()];
        let cluster = random_cluster(&mut random, language);
        let tables = tables(&cluster, language, if random.chance(70) { "GB" } else { "MB" });
        let encodings = [
            Encoding::Utf8,
            Encoding::MarkedUtf8,
            Encoding::Utf16LittleEndian,
            Encoding::Utf16BigEndian,
            Encoding::CodePage(language.code_page),
        ];
        // The counts of encodings and separators are coprime, so each pair of them occurs.
        let mut texts = encodings
            .into_iter()
            .cycle()
            .zip([',', ';', '\t'].into_iter().cycle())
            .skip(seed as usize % 15);
        for container in Container::ALL {
            for numbers in NumberStyle::ALL {
                let (encoding, separator) = texts.next().unwrap();
                forms += 1;
                same += u32::from(gives_same_plan(
                    &cluster,
                    &tables,
                    Form { container, encoding, separator, numbers },
                ));
            }
        }
    }
    println!("{same} of {forms} forms give the same plan.");
    assert!(same * 10 >= forms * 9, "{same} of {forms}");
}
