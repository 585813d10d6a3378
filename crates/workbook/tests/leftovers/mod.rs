//! Tests that a typed workbook never passes with other VMs than it lists. The inputs are model-written.

use headroom_import::{Content, DecodedInput, File, Opened, Options, decode_files};
use headroom_model::model::{CheckKind, NoteResult};
use headroom_output::import::open;
use headroom_workbook::read;
use test_support::oracle::{self, Random};

use crate::support::workbook;

const HOSTS: &str = "Host,RAM (GB),Cores\nhv1,512,32\nhv2,512,32";
const VMS: &str = "VM,vCPU,RAM (GB)\ndc,2,8\nfiles,4,16";

/// Imports sheets of comma-separated cells, with the options of a form.
fn import(sheets: &[(&str, &str)], form: &str) -> Option<Opened> {
    let cells = |text| Vec::from_iter(str::lines(text).map(|line| Vec::from_iter(line.split(','))));
    let cells = Vec::from_iter(sheets.iter().map(|(_, text)| cells(*text)));
    let rows =
        Vec::from_iter(cells.iter().map(|rows| Vec::from_iter(rows.iter().map(Vec::as_slice))));
    let sheets =
        Vec::from_iter(sheets.iter().zip(&rows).map(|((name, _), rows)| (*name, &rows[..])));
    let content = Content::Sheets(read(&workbook(&sheets)).unwrap());
    let DecodedInput::Sources(sources) =
        decode_files(vec![File { name: String::new(), content }]).ok()?
    else {
        unreachable!("sheets are tables")
    };
    open(&sources, &Options::from_form(form), None).ok()
}

fn is_confirmed(opened: &Opened) -> bool {
    opened
        .plan
        .import_notes
        .iter()
        .all(|note| (note.check, note.result) != (CheckKind::Inventory, NoteResult::Unread))
}

/// The vCPUs and the GiB of each VM, in ascending order.
fn sizes(opened: &Opened) -> Vec<(u64, u64)> {
    let mut sizes = Vec::new();
    for vm in &opened.plan.vms {
        sizes
            .extend((0..vm.count).map(|_| (u64::from(vm.vcpus), vm.memory.assigned().kib() >> 20)));
    }
    sizes.sort_unstable();
    sizes
}

fn pick<'a>(random: &mut Random, words: &'a str) -> &'a str {
    let words = Vec::from_iter(words.split('|'));
    words[random.below(words.len() as u64) as usize]
}

/// A table of these (name, count, vCPUs, GiB) rows with a random layout.
fn table(random: &mut Random, rows: &[(&str, u64, u64, u64)]) -> String {
    const COUNTS: &str = "Amount|#|No.|Machines|Qté|Stückzahl|Qtd|Кол-во|台数|Units|Number|Total|Needed|Instance|Running|x||VMs";
    const TOTALS: &str = "Total vCPU,Total RAM (GB)|vCPU gesamt,RAM (GB) gesamt|Sum of vCPU,Sum of Memory (GB)|\
                          vCPU,RAM totale (GB)";
    // Row numbers cannot be told from such counts.
    let is_numbering = rows.windows(2).all(|pair| pair[0].1 < pair[1].1);
    let count = match random.below(3) {
        _ if is_numbering && rows.len() > 1 => "Qty".to_owned(),
        0 => "Qty".to_owned(),
        1 => pick(random, COUNTS).to_owned(),
        _ => String::from_iter((0..6).map(|_| char::from(b'a' + random.below(26) as u8))),
    };
    let sizes = if random.below(2) == 0 { pick(random, TOTALS) } else { "vCPU,RAM (GB)" };
    let name = pick(random, "VM|Name|Server|Role|Application|Dienst|");
    let position = random.below(3);
    let line = |name_cell: &str, count: &str, sizes: &str| {
        let mut cells = Vec::from_iter((!name.is_empty()).then_some(name_cell));
        cells.push(sizes);
        cells.insert((position as usize).min(cells.len()), count);
        cells.join(",") + "\n"
    };
    let mut text = line(name, &count, sizes);
    for (name, count, vcpus, gib) in rows {
        let memory_factor = if sizes.ends_with(",RAM (GB)") { 1 } else { *count };
        let cpu_factor = if sizes.starts_with("vCPU,") { 1 } else { *count };
        text += &line(
            name,
            &count.to_string(),
            &format!("{},{}", vcpus * cpu_factor, gib * memory_factor),
        );
    }
    text
}

#[test]
fn another_layout_gives_the_same_vms_or_is_not_confirmed() {
    let (mut same, mut unconfirmed) = (0, 0);
    for seed in oracle::cases(if oracle::is_full() { 5_000 } else { 150 }) {
        let mut random = Random::new(seed);
        let names = ["web", "db", "cache", "mail"].into_iter().take(2 + random.below(3) as usize);
        let rows =
            Vec::from_iter(names.map(|name| {
                (name, 1 + random.below(12), 1 << random.below(4), 2 << random.below(5))
            }));
        let mut expected = Vec::new();
        for (_, count, vcpus, gib) in &rows {
            expected.extend((0..*count).map(|_| (*vcpus, *gib)));
        }
        expected.sort_unstable();
        let (first, moved) = rows.split_at(1 + random.below(rows.len() as u64) as usize);
        // A sheet with the same sums as the other is a summary.
        let sums = |rows: &[(&str, u64, u64, u64)]| {
            rows.iter().fold([0; 3], |[vms, vcpus, gib], row| {
                [vms + row.1, vcpus + row.1 * row.2, gib + row.1 * row.3]
            })
        };
        if sums(first) == sums(moved) {
            continue;
        }
        let (first, second) = (table(&mut random, first), table(&mut random, moved));
        let mut sheets = vec![("Hosts", HOSTS), ("Office", first.as_str())];
        sheets.extend((!moved.is_empty()).then_some(("Branch", second.as_str())));
        match import(&sheets, "").filter(is_confirmed) {
            Some(opened) => {
                assert_eq!(
                    sizes(&opened),
                    expected,
                    "seed {seed}: {sheets:?}\n{:#?}",
                    opened.problems
                );
                same += 1;
            }
            None => unconfirmed += 1,
        }
    }
    println!("{same} have the same VMs, and {unconfirmed} are not confirmed");
    assert!(same > 0 && unconfirmed > 0);
}

#[test]
fn a_sheet_with_sizes_needs_a_reading() {
    for (sheet, vms) in [
        ("Application,vCPU,RAM (GB)\nreports,8,128\nlake,8,96", 4),
        ("Linux servers\nDienst,RAM (GB),vCPU\nreports,128,8", 3),
        ("Role,Qty,vCPU,RAM (GB)\ncontroller,2,4,16\nworker,6,8,64", 10),
        ("Name,erp,crm\nvCPU,4,4\nRAM (GB),64,32", 4),
        ("Application,Cores,Max RAM (GB)\nerp,4,64", 3),
        ("Service,Host,RAM (GB),CPU count (virtual)\nreports,hv1,128,8", 3),
    ] {
        let sheets = [("Hosts", HOSTS), ("VMs", VMS), ("Linux", sheet)];
        let opened = import(&sheets, "").unwrap();
        assert!(!is_confirmed(&opened), "{sheet}");
        assert!(
            opened
                .plan
                .import_notes
                .iter()
                .any(|note| note.text.as_deref().is_some_and(|text| text.contains("Linux")))
        );
        let ignored = import(&sheets, "read-as-Linux=ignore").unwrap();
        assert!(is_confirmed(&ignored) && ignored.plan.vm_count() == 2, "{sheet}");
        assert_eq!(import(&sheets, "read-as-Linux=vms").unwrap().plan.vm_count(), vms, "{sheet}");
    }
    assert!(!is_confirmed(
        &import(&[("Hosts", HOSTS), ("VMs", VMS), ("More", "erp,8,64")], "").unwrap()
    ));
}

#[test]
fn a_last_column_without_a_header_may_have_counts() {
    let sheets = [("Hosts", HOSTS), ("VMs", "VM,vCPU,RAM (GB)\nweb,2,8,6\ndb,4,16,2")];
    assert!(!is_confirmed(&import(&sheets, "").unwrap()));
    let opened = import(&sheets, "read-as-Column+4=count").unwrap();
    assert!(is_confirmed(&opened) && opened.plan.vm_count() == 8, "{:#?}", opened.problems);
}

#[test]
fn summaries_and_unrelated_sheets_pass() {
    for (name, sheet) in [
        ("Teams", "Team,vCPU,RAM (GB)\nIT,2,8\nSales,4,16\nTotal,6,24"),
        ("Sums", "Hosts,RAM (GB),Cores\n2,1024,64"),
        ("Contacts", "Person,Extension\nhelp desk,200"),
        ("Laptops", "User,Model,RAM (GB)\nfront desk,T14,16"),
        ("Prices", "Size,vCPU,RAM (GB),Monthly\nsmall,2,4,20"),
        ("Planned", "Application,vCPU,RAM (GB)\nshop,4,32"),
    ] {
        let opened = import(&[("Hosts", HOSTS), ("VMs", VMS), (name, sheet)], "").unwrap();
        assert!(
            is_confirmed(&opened) && opened.plan.vm_count() == 2,
            "{name}: {:#?}",
            opened.problems
        );
    }
}

#[test]
fn sizes_under_no_known_header_need_a_reading() {
    for sheet in ["Dienst,Bedarf\nerp,4 vCPU / 64 GB", "Usługa,Moc,Ilość\nerp,4 vCPU,64 GB"] {
        let sheets = [("Hosts", HOSTS), ("VMs", VMS), ("More", sheet)];
        assert!(!is_confirmed(&import(&sheets, "").unwrap()), "{sheet}");
        assert!(is_confirmed(&import(&sheets, "read-as-More=ignore").unwrap()), "{sheet}");
    }
    let notes = ("Notes", "Topic,Text\nBackup,Needs 500 GB\nSum,6 vCPU and 24 GB in total");
    assert!(is_confirmed(&import(&[("Hosts", HOSTS), ("VMs", VMS), notes], "").unwrap()));
}

#[test]
fn a_sheet_with_one_vm_in_each_column_is_a_question() {
    let sheets =
        [("Hosts", HOSTS), ("VMs", VMS), ("More", "Spec,erp,crm\nvCPU,8,4\nRAM (GB),64,32")];
    assert!(!is_confirmed(&import(&sheets, "").unwrap()));
    let opened = import(&sheets, "read-as-More=vms").unwrap();
    assert!(is_confirmed(&opened), "{:#?}", opened.problems);
    assert_eq!(sizes(&opened), [(2, 8), (4, 16), (4, 32), (8, 64)]);
}

#[test]
fn a_sheet_that_may_have_rules_is_a_question() {
    let sheets =
        [("Hosts", HOSTS), ("VMs", VMS), ("Firewall rules", "Port,Allowed from\n22,office")];
    let has_finding = |form| {
        let plan = import(&sheets, form).unwrap().plan;
        plan.import_notes.iter().any(|note| note.result == NoteResult::Unread)
    };
    assert!(has_finding("") && !has_finding("read-as-Firewall+rules+(rules)=ignore"));
}

#[test]
fn an_export_without_vinfo_names_that_sheet_and_the_vms() {
    let memory = "VM,Powerstate,Template,Size MiB,Overhead,Consumed,Host\nerp,poweredOn,False,8192,80,4096,esx1";
    let hosts = "Host,Speed,# CPU,Cores per CPU,# Cores,# Memory\nesx1,2600,2,8,16,65536";
    let problems = import(&[("vMemory", memory), ("vHost", hosts)], "").unwrap().problems;
    let names_both = |cause: &str| cause.contains("vInfo") && cause.contains("erp");
    assert!(problems.iter().any(|problem| names_both(&problem.cause)), "{problems:#?}");
}
