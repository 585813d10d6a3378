//! Import options, the preview, and termination on any input.

use std::sync::LazyLock;

use headroom_import::Options;
use headroom_output::import::preview;

use test_support::inventories::{
    MERGE_CLUSTERS, V_HOST, V_INFO, codes, form_for_cluster, open_with_form, plan_lines, sources,
};
use test_support::tables::tables;
use test_support::wording;

#[test]
fn options_select_cluster_and_filter_vms() {
    let files = [("i", V_INFO), ("h", V_HOST)];
    let choose = |cluster: &str, options: &str| {
        open_with_form(&files, &form_for_cluster(&files, cluster, options))
    };
    let plan_lines = |cluster: &str, options: &str| plan_lines(&choose(cluster, options).plan);
    assert_eq!(plan_lines("C2", ""), "esx3 512 GiB 32 cores 2.6 GHz\n");
    assert_eq!(codes(&choose("C1", "")), ["E3409", "E3413"]);
    let with_stopped = plan_lines("C2", "stopped=on");
    assert!(with_stopped.ends_with("old 2 GiB 1 vCPU on esx3, stopped\n"), "{with_stopped}");
    let templates = plan_lines("C1", "templates=on");
    assert!(templates.contains("gold 2 GiB 1 vCPU on esx1, stopped\n"), "{templates}");
    assert!(templates.contains("far 2 GiB 1 vCPU on esx1, stopped\n"), "{templates}");
    let anonymized = plan_lines("C1", "names=new&vms=single");
    assert_eq!(
        anonymized,
        "host1 512 GiB 32 cores 2.6 GHz\nhost2 512 GiB 32 cores 2.6 GHz maintenance\n\
         vm1 4 GiB 2 vCPU on host1, High\nvm2 64 GiB 8 vCPU on host2\nvm3 2 GiB 1 vCPU, Low\n"
    );
    let input = sources(&files).unwrap();
    let error = headroom_output::import::open(&input, &Options::from_form("form=1"), None);
    assert_eq!(error.unwrap_err().code.to_string(), "E3410");
    let only_stopped = [("v", "VM,Memory (GiB),Power state\na,1,off\n")];
    let input = sources(&only_stopped).unwrap();
    let error = headroom_output::import::open(&input, &Options::from_form("form=1"), None);
    assert_eq!(error.unwrap_err().code.to_string(), "E3417");
}

#[test]
fn import_merges_with_or_replaces_current_plan() {
    let current = "Host,Memory (GiB),Cores\nh1,64,8\nh2,64,8\n\nVM,Memory (GiB),vCPUs,Host\na,8,2,h1\nb,8,2,h2\n";
    let mut current = headroom_import::detect_and_open_text(current, None).unwrap().plan;
    current.name = "Mine".to_owned();
    let hosts = "Host,Memory (GiB),Cores\nh2,128,16\nh3,128,16\n";
    let vms = "VM,Memory (GiB),vCPUs,Host\nb,16,4,h3\nc,4,1,h1\n";
    let open = |files: &[(&str, &str)], form: &str| {
        let (sources, options) = (sources(files).unwrap(), Options::from_form(form));
        headroom_output::import::open(&sources, &options, Some(&current)).unwrap()
    };
    let both = [("h", hosts), ("v", vms)];
    // On a name conflict, the imported row wins. VMs can refer to both existing and imported hosts.
    let merged = open(&both, "form=1&present=kept");
    assert_eq!(
        plan_lines(&merged.plan),
        "h1 64 GiB 8 cores 2.5 GHz\nh2 128 GiB 16 cores 2.5 GHz\nh3 128 GiB 16 cores 2.5 GHz\n\
         a 8 GiB 2 vCPU on h1\nb 16 GiB 4 vCPU on h3\nc 4 GiB 1 vCPU on h1\n"
    );
    assert_eq!(codes(&merged), [""; 0]);
    assert_eq!(merged.plan.name, "Mine");
    let replaced = open(&both, "form=1&present=replaced");
    assert_eq!(
        (replaced.plan.hosts.len(), replaced.plan.vms.len()),
        (2, 2),
        "{}",
        plan_lines(&replaced.plan)
    );
    // Importing only VMs leaves the hosts unchanged.
    let vms_added = open(&[("v", vms)], "form=1&present=kept");
    assert_eq!((vms_added.plan.hosts.len(), vms_added.plan.vms.len()), (2, 3));
    let named = open(&both, "form=1&plan-name=+North+&platform=proxmox-ve");
    assert_eq!(named.plan.name, "North");
    assert_eq!(named.plan.platform, headroom_model::model::PlatformId::Proxmox);
}

#[test]
fn groups_same_size_vms_without_their_names() {
    let text = "VM,Memory (GiB),vCPUs,Host,Memory in use (GiB)\nsecret1,8,2,h1,2\nsecret2,8,2,h2,4\nother,4,1,h1,\n";
    let hosts = "Host,Memory (GiB),Cores\nh1,64,8\nh2,64,8\n";
    let files = [("v", text), ("h", hosts)];
    let grouped = plan_lines(&open_with_form(&files, "form=1&vms=grouped").plan);
    assert_eq!(
        grouped,
        "h1 64 GiB 8 cores 2.5 GHz\nh2 64 GiB 8 cores 2.5 GHz\n\
         2 × 2 vCPU, 8 GiB # 8 GiB 2 vCPU on h1+h2, uses 3 GiB\n1 vCPU, 4 GiB 4 GiB 1 vCPU on h1\n"
    );
    let used = plan_lines(&open_with_form(&files, "form=1&memory=used").plan);
    assert!(used.contains("secret1 2 GiB 2 vCPU on h1\n"), "{used}");
    assert!(used.contains("other 4 GiB 1 vCPU on h1\n"), "{used}");
}

#[test]
fn reports_vcenter_slot_values() {
    let _wording = wording::snapshot!();
    let cluster = r#"{"Name":"C1","HAEnabled":true,"HAFailoverLevel":1,"HATotalSlots":70,"HAUsedSlots":40,"HASlotCpuMHz":500,"HASlotMemoryMb":2048}"#;
    let files = [("i", V_INFO), ("h", V_HOST), ("c", cluster)];
    let form = form_for_cluster(&files, "C1", "");
    let opened = open_with_form(&files, &form);
    let problem = opened.problems.iter().find(|problem| problem.code.0 == 3414).unwrap();
    wording::check(&problem.cause, &["C1", "70", "2 GiB", "500 MHz", "40"]);
    let sources = sources(&files).unwrap();
    let import_preview = preview(&sources, &Options::from_form(&form), None);
    let tables = tables(&import_preview.outcome);
    let table = tables.first().unwrap();
    let row: Vec<String> = table.rows.first().unwrap().texts();
    assert_eq!(row[0], "C1");
    wording::check(&row[1], &["70"]);
    wording::record(&row[2]);
}

#[test]
fn reads_any_table_with_manual_column_mapping() {
    let _wording = wording::snapshot!();
    let text = "Maschine;Arbeitsspeicher (GB);Kerne\nalpha;1,5;2\nbeta;4;1\n";
    let sources = sources(&[("liste.csv", text)]).unwrap();
    let import_preview = preview(&sources, &Options::default(), None);
    let table =
        import_preview.controls.iter().find(|group| group.legend.contains("columns")).unwrap();
    let name = &table.inputs.first().unwrap().name;
    let fingerprint = name.strip_prefix("table-").unwrap();
    let form = format!(
        "table-{fingerprint}=vms&column-{fingerprint}-0=name&column-{fingerprint}-1=memory&column-{fingerprint}-2=vcpus"
    );
    let saved_form = Options::merge_mappings(&format!("form=1&stopped=on&{form}"), "");
    let opened =
        headroom_output::import::open(&sources, &Options::from_form(&saved_form), None).unwrap();
    assert_eq!(plan_lines(&opened.plan), "alpha 1.5 GiB 2 vCPU\nbeta 4 GiB 1 vCPU\n");
    wording::record(&import_preview.outcome.headline);
}

#[test]
fn reads_every_row_of_headerless_table() {
    let sources = sources(&[("", "web1\t8\t2\nweb2\t16\t4\n")]).unwrap();
    let import_preview = preview(&sources, &Options::default(), None);
    let mut inputs = import_preview.controls.iter().flat_map(|group| &group.inputs);
    let table = inputs.find(|input| input.name.starts_with("table-")).unwrap();
    let fingerprint = table.name.strip_prefix("table-").unwrap();
    let form = format!(
        "form=1&table-{fingerprint}=vms&column-{fingerprint}-0=name&column-{fingerprint}-1=memory&column-{fingerprint}-2=vcpus"
    );
    let opened = headroom_output::import::open(&sources, &Options::from_form(&form), None).unwrap();
    assert_eq!(plan_lines(&opened.plan), "web1 8 GiB 2 vCPU\nweb2 16 GiB 4 vCPU\n");
}

#[test]
fn preview_shows_clusters_options_and_totals() {
    let _wording = wording::snapshot!();
    let sources = sources(&[("i", V_INFO), ("h", V_HOST)]).unwrap();
    let import_preview = preview(&sources, &Options::from_form(MERGE_CLUSTERS), None);
    let legends: Vec<&str> =
        import_preview.controls.iter().map(|group| group.legend.as_str()).collect();
    // One VM runs on an unlisted host, so the preview also offers to add that host by name.
    assert_eq!(legends.len(), 4);
    wording::record(&legends.join("\n"));
    let clusters = import_preview.controls.first().unwrap();
    let labels: Vec<&str> = clusters.inputs.iter().map(|input| input.label.as_str()).collect();
    assert_eq!(labels.len(), 3);
    assert_eq!(labels[..2], ["C1: 2 hosts, 3 VMs", "C2: 1 host, 1 VM"]);
    wording::record(labels[2]);
    wording::check(&import_preview.outcome.headline, &["3", "1,536 GiB", "4"]);
}

#[test]
fn vm_only_import_keeps_current_hosts_and_reports_it() {
    let _wording = wording::snapshot!();
    let mut current =
        headroom_model::model::Plan::empty("mine", headroom_model::model::PlatformId::Vsphere7);
    current.hosts.push(headroom_model::model::HostGroup::new(
        "esx1",
        headroom_model::units::Memory::from_gib(64),
        8,
    ));
    let sources = sources(&[("i", V_INFO)]).unwrap();
    let all_clusters = Options::from_form(MERGE_CLUSTERS);
    let import_preview = preview(&sources, &all_clusters, Some(&current));
    wording::record_advice(&import_preview.outcome);
    let opened = headroom_output::import::open(&sources, &all_clusters, Some(&current));
    let plan = opened.unwrap().plan;
    assert_eq!((plan.hosts, plan.platform), (current.hosts, current.platform));
}

#[test]
fn scales_to_many_distinct_clusters_and_groups() {
    if !test_support::require_full() {
        return;
    }
    let mut text = "VM,Memory (GiB),vCPUs,Cluster,Host,Anti-affinity group\n".to_owned();
    for row in 0..20_000 {
        text += &format!("v{},4,2,c{row},h{row},a{row}\n", row / 2);
    }
    let hosts: String = (0..5_000).map(|row| format!("h{row},64,8,c{row}\n")).collect();
    let hosts = format!("Host,Memory (GiB),Cores,Cluster\n{hosts}");
    let files = [("v", text.as_str()), ("h", hosts.as_str())];
    for form in [MERGE_CLUSTERS, "form=1&cluster=all&vms=grouped&names=new"] {
        let opened = open_with_form(&files, form);
        assert_eq!((opened.plan.hosts.len(), opened.plan.vm_count()), (5_000, 20_000));
        assert_eq!(opened.problems.len(), 201);
    }
    let import_preview = preview(&sources(&files).unwrap(), &Options::default(), None);
    // The cluster selector has an input for each cluster of a host or VM, and one for all clusters.
    assert_eq!(import_preview.controls.len(), 6);
    assert_eq!(import_preview.controls[0].inputs.len(), 20_001);
}

mod arbitrary_input {
    //! Any file content yields a preview, and either a plan or an error.

    use headroom_import::{Content, DecodedInput, File, Options, Sheet, decode_files};
    use headroom_output::import::{open, preview};
    use proptest::prelude::*;

    /// Column headers, values and delimiters that at least one parser recognizes.
    const TOKENS: [&str; 56] = [
        "VM",
        "Host",
        "Name",
        "Memory",
        "# Memory",
        "# Cores",
        "Cores per CPU",
        "CPUs",
        "Powerstate",
        "Template",
        "memory_size_MiB",
        "power_state",
        "type",
        "node",
        "qemu",
        "maxmem",
        "maxcpu",
        "hastate",
        "State",
        "OwnerNode",
        "Priority",
        "NodeWeight",
        "ProcessorCount",
        "MemoryStartup",
        "MemoryAssigned",
        "LogicalProcessorCount",
        "MemoryCapacity",
        "Max memory: 1 KiB",
        "Memory size: 9 KiB",
        "CPU(s): 2",
        "Thread(s) per core: 0",
        "Cluster",
        "HAFailoverLevel",
        "HATotalSlots",
        "NumHosts",
        "Sockets",
        "Cores p/s",
        "Reservation",
        "Size MiB",
        "Overhead",
        "Consumed",
        "1",
        "-1",
        "0",
        "1,5",
        "1e999",
        "99999999999999999999",
        "True",
        "System.String[]",
        "\"",
        "\n",
        "\n\n",
        ";",
        ",",
        "\t",
        "😀",
    ];

    /// Asserts that the preview reports an error exactly when the import fails.
    fn assert_preview_matches_import(files: Vec<File>, form: &str) {
        if let Ok(DecodedInput::Sources(sources)) = decode_files(files) {
            let options = Options::from_form(form);
            let import_preview = preview(&sources, &options, None);
            let opened = open(&sources, &options, None);
            assert_eq!(
                opened.is_err(),
                import_preview.outcome.headline.starts_with(&*super::ERROR_PREFIX)
            );
        }
    }

    fn file(bytes: Vec<u8>) -> File {
        File { name: String::new(), content: Content::Bytes(bytes) }
    }

    fn tokens() -> impl Strategy<Value = Vec<&'static str>> {
        prop::collection::vec(prop::sample::select(TOKENS.to_vec()), 0..60)
    }

    /// URL-encoded import options, including invalid ones.
    const FORMS: [&str; 4] = [
        "",
        "form=1",
        "form=1&cluster=all&cluster=9&stopped=on&memory=used&vms=grouped&names=new",
        "form=1&cluster=all&templates=on&table-0=vms&column-0-99999999999=name&x=%zz",
    ];

    proptest! {
        #[test]
        fn bytes(bytes in any::<Vec<u8>>(), form in prop::sample::select(FORMS.to_vec())) {
            assert_preview_matches_import(vec![file(bytes)], form);
        }

        #[test]
        fn separated_text(
            tokens in tokens(),
            separator in prop::sample::select(vec![",", ";", "\t"]),
            form in prop::sample::select(FORMS.to_vec()),
        ) {
            assert_preview_matches_import(vec![file(tokens.join(separator).into_bytes())], form);
        }

        #[test]
        fn labeled_lines(tokens in tokens()) {
            assert_preview_matches_import(
                vec![file(
                    format!("Max memory: 4 KiB\n{}", tokens.join("\n")).into_bytes(),
                )],
                "",
            );
        }

        #[test]
        fn json(keys in tokens(), values in tokens(), is_nested in any::<bool>()) {
            let fields = keys.iter().zip(&values).map(|(key, value)| format!("{key:?}:{value:?}"));
            let row = format!("{{{}}}", fields.collect::<Vec<_>>().join(","));
            let row = if is_nested { format!("{{\"summary\":{{\"config\":{row}}}}}") } else { row };
            assert_preview_matches_import(
                vec![file(format!("[{row},{row}]").into_bytes())],
                FORMS[2],
            );
            assert_preview_matches_import(
                vec![
                    file(row.clone().into_bytes()),
                    file(format!("{{\"a\":[{row}],\"b\":{row}}}").into_bytes()),
                ],
                "",
            );
        }

        #[test]
        fn several_sheets(
            tables in prop::collection::vec((tokens(), 1..8_usize), 1..4),
            form in prop::sample::select(FORMS.to_vec()),
        ) {
            let sheets = tables.iter().map(|(tokens, width)| {
                let mut sheet = Sheet::new("sheet");
                for (line, row) in (1..).zip(tokens.chunks(*width)) {
                    row.iter().for_each(|cell| sheet.push(cell));
                    sheet.end_row(line);
                }
                sheet
            });
            let content = Content::Sheets(sheets.collect());
            assert_preview_matches_import(
                vec![
                    File {
                        name: "a".to_owned(),
                        content,
                    },
                    file(b"VM,Memory\na,1".to_vec()),
                ],
                form,
            );
        }
    }
}

/// The text that precedes the cause in the headline of a preview that imports nothing.
static ERROR_PREFIX: LazyLock<String> = LazyLock::new(|| {
    let empty = sources(&[("list", "VM,Memory (GiB),vCPUs\n")]).unwrap();
    let cause = headroom_output::import::open(&empty, &Options::default(), None).unwrap_err().cause;
    let headline = preview(&empty, &Options::default(), None).outcome.headline;
    headline.split_once(&cause).unwrap().0.to_owned()
});
