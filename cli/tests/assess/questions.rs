//! Each question about a column or a table names its place, and its printed option settles it. The
//! preview gives the same plan. The inputs are model-written.

use headroom_document::document;
use headroom_import::{Choice, Options};
use headroom_model::model::{HostState, Plan};
use headroom_output::import::preview;
use test_support::inventories::{open_with_form, sources};

use crate::support::{CliOutput, run, run_assess, write_file};

const HOSTS: &str = "Host,Cores,RAM (GB)\nhv1,24,256\nhv2,24,256\nhv3,24,256\n";
const VMS: &str = "VM,vCPU,RAM (GB)\ndc1,2,8\nfiles,4,16\nsql,8,64\n";
const PLACED: &str = "VM,vCPU,RAM (GB),Host\ndc1,2,8,hv1\nfiles,4,16,hv2\nsql,8,64,hv3\n";
const UPGRADED: &str =
    "Host,Cores,RAM (GB),Notes\nhv1,24,256,\nhv2,24,256,\nhv3,24,384,RAM upgraded in May\n";

/// A table with one more column, whose header and cells are separated by “|”.
fn with(table: &str, column: &str) -> String {
    table.lines().zip(column.split('|')).map(|(row, cell)| format!("{row},\"{cell}\"\n")).collect()
}

/// An input for each question, with the name and the example that its warning must have.
fn cases() -> Vec<(String, &'static str, &'static str)> {
    let vms = |table: &str, column| format!("{HOSTS}\n{}", with(table, column));
    let hosts = |column| format!("{}\n{VMS}", with(HOSTS, column));
    let more = |table: &str| format!("{HOSTS}\n{VMS}\n{table}");
    let prose =
        "We moved here in spring, and have kept this page up to date since then.\n".repeat(14);
    let markdown = |table: &str| {
        String::from_iter(table.lines().map(|row| format!("|{}|\n", row.replace(',', "|"))))
    };
    vec![
        (vms(VMS, "Amount|1|3|2"), "Amount", "3"),
        (vms(VMS, "Needed!|1|3|2"), "Needed!", "3"),
        (vms(VMS, "RAM after upgrade (GB)|12|16|96"), "RAM after upgrade (GB)", "12"),
        (vms(VMS, "Notes||3 of these|"), "Notes", "3 of these"),
        (
            format!("{HOSTS}\nTeam,VMs,vCPU,Total RAM (GB)\nsales,7,2,100\n"),
            "Total RAM (GB)",
            "100",
        ),
        (vms(&VMS.replace("VM", "Role"), "Hostnames||fs1, fs2|"), "Hostnames", "fs1, fs2"),
        (vms(VMS, "Licensed host|||any Xeon"), "Licensed host", "any Xeon"),
        (vms(VMS, "Priority|P1|P1|high"), "Priority", "P1"),
        (vms(PLACED, "Partner|||files"), "Partner", "files"),
        (vms(VMS, "Details|||runs only on hv2"), "Details", "runs only on hv2"),
        (vms(VMS, "Datastore|san|san|local-ssd"), "Datastore", "local-ssd"),
        (format!("{UPGRADED}\n{VMS}"), "Notes", "RAM upgraded in May"),
        (hosts("Insured|yes|yes|no"), "Insured", "yes"),
        (hosts("Maintenance|oikea|oikea|vaara"), "Maintenance", "oikea"),
        (hosts("Environment|Prod|Prod|Test"), "Environment", "Prod"),
        (
            hosts("Hypervisor|Proxmox VE 8.4|Proxmox VE 8.4|VMware ESXi 8.0"),
            "Hypervisor",
            "VMware ESXi 8.0",
        ),
        (hosts("Software|Proxmox|Debian|Debian"), "Software", "Debian"),
        (more("Application,RAM (GB),vCPU\nerp,64,8\n"), "Application", "erp, 64, 8"),
        (more("Spec,erp,crm\nvCPU,8,4\nRAM,64 GB,32 GB\n"), "Spec", "RAM, 64 GB, 32 GB"),
        (more("Order,Size\nerp,8 vCPU / 64 GB\n"), "Order", "8 vCPU / 64 GB"),
        (more("Policy,Applies to\nkeep apart,dc1\n"), "Policy", "keep apart, dc1"),
        (
            format!(
                "{prose}\n{}\n{}\n- erp has 8 vCPUs and 32 GB.\n",
                markdown(HOSTS),
                markdown(VMS)
            ),
            "Text",
            "erp has 8 vCPUs",
        ),
    ]
}

/// The value of each `--read-as` in the messages, as a shell would pass it.
fn printed_readings(output: &CliOutput) -> Vec<String> {
    let value = |text: &str| match text.strip_prefix('"') {
        Some(quoted) => quoted.split('"').next().unwrap().to_owned(),
        None => text.split([' ', ',', '.']).next().unwrap().to_owned(),
    };
    output.stderr.split("--read-as ").skip(1).map(value).collect()
}

fn saved_plan(arguments: &[&str], input: &str) -> Plan {
    let output = run_assess(&[arguments, &["-", "--save", "-"]].concat(), input);
    assert_eq!(output.status, 0, "{output:?}");
    document::decode(&output.stdout).unwrap()
}

/// The form after a click on each radio button for this meaning.
fn form_after_click(text: &str, meaning: &str) -> String {
    let controls = preview(&sources(&[("", text)]).unwrap(), &Options::default(), None).controls;
    let inputs = controls.into_iter().flat_map(|group| group.inputs);
    let buttons = inputs
        .filter(|input| matches!(&input.choice, Choice::Either(value, _) if value == meaning));
    let names = Vec::from_iter(buttons.map(|input| input.name));
    assert_eq!(names.len(), 1, "{text}\n{names:?}");
    format!("{}={meaning}", names[0])
}

fn stored(plan: &Plan) -> String {
    document::encode(plan)
}

#[test]
fn each_printed_option_settles_its_question_as_the_preview_does() {
    for (text, name, example) in cases() {
        let file = write_file("questions-list.csv", &text);
        let asked = run_assess(&[&file, "--require", "1", "--strict"], "");
        let warning = asked.stderr.lines().find(|line| line.contains("--read-as"));
        let warning = warning.unwrap_or_else(|| panic!("{text}\n{asked:?}"));
        let names_place = ["questions-list.csv", name, example].map(|part| warning.contains(part));
        assert!(asked.status == 1 && names_place == [true; 3], "{text}\n{warning}");
        for reading in printed_readings(&asked) {
            let meaning = reading.rsplit('=').next().unwrap();
            // These tables have VMs, and a second table of hosts raises a finding about clusters.
            if meaning == "hosts" {
                continue;
            }
            let settled = run_assess(&["-", "--require", "1", "--read-as", &reading], &text);
            let is_quiet = !settled.stderr.contains("--read-as");
            assert!(is_quiet && !settled.stderr.contains("inventory:"), "{reading}: {settled:?}");
            assert!(meaning != "ignore" || settled.status == 0, "{reading}: {settled:?}");
            let plan = saved_plan(&["--read-as", &reading], &text);
            let previewed = open_with_form(&[("", &text)], &form_after_click(&text, meaning));
            assert_eq!(stored(&plan), stored(&previewed.plan), "{reading}");
            let path = write_file("questions-plan.json", &stored(&plan));
            let updated = run_assess(&[&path, "-", "--require", "1"], &text);
            let is_remembered = !updated.stderr.contains("--read-as");
            assert!(is_remembered && updated.status == settled.status, "{reading}: {updated:?}");
        }
    }
}

#[test]
fn the_printed_options_settle_a_shared_column() {
    let column = "Segment|LAN|LAN|DMZ";
    let text = format!("{}\n{}", with(HOSTS, column), with(PLACED, column));
    let asked = run_assess(&["-", "--require", "1"], &text);
    assert!(asked.status == 1 && !asked.stderr.contains("E3404"), "{asked:?}");
    for (reading, status) in [("Segment=rule", "Not safe:"), ("Segment=ignore", "Safe:")] {
        assert!(asked.stdout.contains(&format!("--read-as {reading}")), "{asked:?}");
        let plan = stored(&saved_plan(&["--read-as", reading], &text));
        let path = write_file("questions-shared.json", &plan);
        assert!(run_assess(&[&path, "-"], &text).stdout.contains(status), "{reading}");
    }
}

#[test]
fn descriptive_columns_raise_no_question() {
    for name in ["VM", "Name", "Server", "Hostname"] {
        for column in [
            "Owner name|IT|Marketing, Sales|Finance",
            "Service name|LDAP|DNS, DHCP|SQL",
            "VLANs|vlan5|vlan10, vlan20|vlan30",
            "LUNs|lun1|lun2-4|lun7 lun8",
        ] {
            let text = format!("{HOSTS}\n{}", with(&VMS.replace("VM", name), column));
            let output = run_assess(&["-", "--require", "1", "--strict"], &text);
            assert_eq!(output.status, 0, "{text}\n{output:?}");
        }
    }
}

#[test]
fn an_application_beside_a_server_and_its_host_is_only_a_description() {
    let vms = with(&PLACED.replace("VM", "Server"), "Application|AD|SMB|SAP");
    let plan = saved_plan(&[], &format!("{HOSTS}\n{vms}"));
    assert_eq!((&*plan.vms[2].name, plan.vms[2].current_host(0)), ("sql", Some("hv3")));
}

#[test]
fn hosts_with_a_note_can_be_accepted_only_if_the_cluster_does_not_need_them() {
    let status = |hosts: &str, gib: u32, options: &[&str]| {
        let text = format!("{hosts}\nVM,Count,vCPU,RAM (GB)\napp,12,2,{gib}\n");
        let output = run_assess(&[&["-", "--require"], options].concat(), &text);
        assert!(output.stdout.contains("Unconfirmed: These hosts"), "{output:?}");
        output.status
    };
    assert_eq!(status(UPGRADED, 8, &["1"]), 1);
    let status = |hosts: &str, gib: u32, options: &[&str]| {
        status(hosts, gib, &[options, &["--accept", "inventory"]].concat())
    };
    assert_eq!(status(UPGRADED, 8, &["1"]), 0);
    assert_eq!(status(UPGRADED, 24, &["1"]), 1);
    // Either of these hosts could go, but not both.
    let two = format!("{UPGRADED}hv4,32,256,newer CPU\n");
    assert_eq!([status(&two, 8, &["1"]), status(&two, 24, &["1"])], [0, 1]);
    assert_eq!(status(&two, 8, &["2"]), 1);
    let groups = "Host,Count,Cores,RAM (GB),Notes\nold,3,24,256,\nnew,2,32,512,bought 2025\n";
    assert_eq!([status(groups, 8, &["1"]), status(groups, 48, &["1"])], [0, 1]);
}

#[test]
fn an_update_beside_a_host_with_a_note_still_removes_hosts() {
    let plan = saved_plan(&[], &format!("{UPGRADED}hv4,24,256,\n\n{VMS}"));
    let path = write_file("questions-four.json", &stored(&plan));
    assert_eq!(saved_plan(&[&path], &format!("{UPGRADED}\n{VMS}")).host_count(), 3);
}

#[test]
fn a_remembered_answer_settles_only_its_own_question() {
    let plan = saved_plan(&["--read-as", "Notes=ignore"], &format!("{UPGRADED}\n{VMS}"));
    let path = write_file("questions-notes.json", &stored(&plan));
    let offline = format!("{}\n{VMS}", UPGRADED.replace("RAM upgraded in May", "offline"));
    assert_eq!(saved_plan(&[&path], &offline).hosts[2].state, HostState::Offline);
    for note in ["Notes|||needs the USB dongle", "Notes|||6 of these"] {
        let text = format!("{UPGRADED}\n{}", with(VMS, note));
        let output = run_assess(&[&path, "-", "--require", "1"], &text);
        assert!(output.status == 1 && output.stderr.contains("Notes=ignore"), "{output:?}");
    }
}

#[test]
fn a_finding_that_was_resolved_without_its_place_stays_resolved() {
    let text = format!("{}\n{VMS}", with(HOSTS, "Insured|yes|yes|no"));
    let plan = stored(&saved_plan(&["--set", "importNotes[inventory].result=read"], &text));
    let earlier = plan.replace(" See, for example, the cell “yes”.", "");
    assert_ne!(earlier, plan);
    let path = write_file("questions-resolved.json", &earlier);
    assert_eq!(run_assess(&[&path, "-", "--require", "1", "--strict"], &text).status, 0);
}

#[test]
fn a_list_of_only_vms_takes_hosts_under_any_first_header() {
    for header in [
        "VM,vCPU,RAM (GB)",
        "Hostname,vCPU,RAM (GB)",
        "Hostname,Cores,RAM (GB)",
        "Host,vCPU,RAM (GB)",
        "Server,CPU,RAM",
        "Name,Cores,Memory",
        "Name,CPU,Memory",
        "Box,Cores,RAM",
    ] {
        let text = format!("{header}\ndc,2,8\nsql,8,64\n");
        let plan = saved_plan(&["--hosts", "3,128GiB,16"], &text);
        let vcpus = Vec::from_iter(plan.vms.iter().map(|vm| (&*vm.name, vm.vcpus)));
        assert_eq!((plan.host_count(), vcpus), (3, vec![("dc", 2), ("sql", 8)]), "{header}");
        assert_eq!(run("link", &["-", "--hosts", "3,128GiB,16"], &text).status, 0, "{header}");
        let mut form = "host-count=3&host-memory=128&host-cores=16&".to_owned();
        if !header.starts_with("VM") {
            form += &form_after_click(&text, "vms");
        }
        assert_eq!(stored(&open_with_form(&[("", &text)], &form).plan), stored(&plan), "{header}");
        let path = write_file("questions-vms.json", &stored(&plan));
        let updated = saved_plan(&[&path], &format!("{text}web,2,4\n"));
        assert_eq!((updated.host_count(), updated.vm_count()), (3, 3), "{header}");
    }
    let alone = run_assess(&["-"], "Name,Cores,Memory\ndc,2,8\nsql,8,64\n");
    assert!(alone.stderr.contains("If they are VMs") && alone.stderr.contains("--hosts"));
}

#[test]
fn a_table_with_one_machine_in_each_column_is_read() {
    let databases = |names: &str| format!(",{names}\nvCPU,8,8\nRAM,96 GB,96 GB\n");
    let markdown = |table: &str| {
        let mut rows =
            Vec::from_iter(table.lines().map(|row| format!("| {} |\n", row.replace(',', " | "))));
        rows.insert(1, "|---|---|---|\n".to_owned());
        rows.concat()
    };
    let page = |hosts: &str, table: &str| {
        format!("# Lab\n\n{}\n{}\n## More\n\n{}", markdown(hosts), markdown(VMS), markdown(table))
    };
    let sideways_hosts = ",hv1,hv2,hv3\nCores,24,24,24\nRAM,256 GB,256 GB,256 GB\n";
    for text in [
        page(HOSTS, &databases("db1,db2")),
        page(sideways_hosts, &databases("db1,db2")),
        format!("{HOSTS}\n{VMS}\nDatabases\n{}", databases("db1,db2")),
    ] {
        let plan = saved_plan(&[], &text);
        assert_eq!((plan.host_count(), plan.vm_count()), (3, 5), "{text}");
    }
    let summary = page(HOSTS, ",Needed,Available\nvCPU,14,72\nRAM,88 GB,768 GB\n");
    assert_eq!(run_assess(&["-", "--require", "1", "--strict"], &summary).status, 0);
    assert_eq!(saved_plan(&[], &summary).vm_count(), 3);
    let unclear = page(HOSTS, &databases("erp,crm"));
    let reading = &printed_readings(&run_assess(&["-"], &unclear))[0];
    assert_eq!(saved_plan(&["--read-as", reading], &unclear).vm_count(), 5);
}

#[test]
fn planned_hosts_are_offered_if_there_are_no_others() {
    let text = format!(
        "Proposed hardware\nItem,Qty,Cores per node,RAM per node\nNode,4,32,512 GB\n\nWorkloads\n{VMS}"
    );
    let reading = &printed_readings(&run_assess(&["-"], &text))[0];
    assert_eq!(saved_plan(&["--read-as", reading], &text).host_count(), 4);
    assert_eq!(run_assess(&["-", "--hosts", "3,256GiB,32", "--require", "1"], &text).status, 0);
}

#[test]
fn a_format_without_host_states_gets_a_conditional_answer() {
    let nodes = "Name,LogicalProcessorCount,MemoryGB\nn1,48,384\nn2,48,384\nn3,48,384\n";
    let vms = "ComputerName,VMName,State,ProcessorCount,MemoryStartupGB,DynamicMemory\n\
               n1,mail,Running,8,64,False\nn2,sql,Running,8,96,False\n";
    let text = format!("{nodes}\n{vms}");
    let output = run_assess(&["-", "--require", "1"], &text);
    assert!(output.status == 1 && output.stdout.contains("Unconfirmed"), "{output:?}");
    let overview = crate::support::json(&run_assess(&["-", "--format", "overview"], &text));
    assert_eq!(overview["secondPlan"]["answers"]["status"], "safe", "{overview}");
    let printed = output.stderr.split("To pass anyway, add ").nth(1).unwrap().trim_end();
    let options = format!("- --require 1 {}", printed.trim_end_matches('.'));
    assert_eq!(run_assess(&Vec::from_iter(options.split_whitespace()), &text).status, 0);
}

#[test]
fn the_printed_option_resolves_a_finding_that_needs_a_look_at_the_cluster() {
    let plan = stored(&saved_plan(&[], &format!("{HOSTS}\n{PLACED}")));
    let note = r#""importNotes": [{"check": "storage", "result": "not-exported", "code": 3436, "text": "sql has a raw disk."},"#;
    let plan = plan.replace(r#""importNotes": ["#, note);
    let text = run_assess(&["-"], &plan).stdout;
    let option = text.split("--set").nth(1).and_then(|rest| rest.split('"').nth(1));
    let arguments = ["-", "--require", "1", "--strict", "--set", option.expect(&text)];
    assert_eq!(
        [run_assess(&arguments[..4], &plan).status, run_assess(&arguments, &plan).status],
        [1, 0]
    );
}

#[test]
fn the_output_states_that_notes_are_not_read_as_rules() {
    let assess = |header: &str, cell: &str| {
        let hosts = "Host,Cores,RAM (GB),Color\nn1,16,64,red\nn2,16,64,red\n";
        let vms = format!("VM,vCPU,RAM (GB),Host,{header}\na,2,8,n1,{cell}\nb,2,8,n2,\n");
        run_assess(&["-", "--require", "1"], &format!("{hosts}\n{vms}"))
    };
    let noted = assess("Comment", "do not migrate");
    assert!(noted.stderr.contains("Notes are not read as rules"), "{noted:?}");
    assert!(!assess("Color", "blue").stderr.contains("Notes are not read"));
    for (header, cell) in [("Possible owners", "n1"), ("Bound to its host", "yes")] {
        assert_eq!(assess(header, cell).status, 1, "{header}");
    }
}
