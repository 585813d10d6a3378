//! Tests of sizing VMs from physical servers. A VM gets its server's peak usage plus a 25% margin.

use headroom_analysis::analysis::Analysis;
use headroom_import::{
    Content, DecodedInput, File, Opened, Options, decode_files, detect_and_open_text,
};
use headroom_output::import::open;

use test_support::inventories::{codes, plan_lines};
use test_support::wording;

const PEAKS: &str = "Server,Cores,RAM (GB),CPU peak %,Memory max (GB),CPU avg %\n\
                     dc1,4,16,50,8,3\ndc2,4,16,10,8,3\nerp,16,128,100,100,40\nold,8,32,,,\n";

/// dc1 needs 4 cores × 50% × 1.25, rounded up to 3 vCPUs. erp needs 100 GiB × 1.25 = 125 of its 128
/// GiB.
#[test]
fn sizes_vm_from_peak_usage() {
    let _wording = wording::snapshot!();
    let imported = detect_and_open_text(PEAKS, None).unwrap();
    assert_eq!(
        plan_lines(&imported.plan),
        "host 512 GiB 32 cores 2.5 GHz\ndc1 10 GiB 3 vCPU\ndc2 10 GiB 1 vCPU\n\
         erp 125 GiB 16 vCPU\nold 32 GiB 8 vCPU\n"
    );
    let causes: String = imported.problems.iter().map(|problem| problem.cause.as_str()).collect();
    wording::check(&causes, &["4"]);
    // dc1 and dc2 are reported, because they ran on separate machines and could now share a host.
    wording::check(&causes, &["dc1", "dc2"]);
    // The 177 GiB fit on one host, and tolerating one failure needs a second.
    assert_eq!(bare_minimum(&imported), Some(2));
}

/// The fewest hosts of the imported model that tolerate one failure, without a margin.
fn bare_minimum(imported: &Opened) -> Option<u64> {
    let analysis = Analysis::for_plan(&imported.plan);
    let sizing = analysis.advice().sizing().unwrap().as_ref().unwrap();
    sizing.options[0].design.as_ref().unwrap().bare_minimum
}

/// The causes of all problems, one per line.
fn problem_causes(imported: &Opened) -> String {
    let causes = imported.problems.iter().map(|problem| problem.cause.as_str());
    causes.collect::<Vec<_>>().join("\n")
}

/// The percentile gives 16 cores × 20% × 1.25 = 4 vCPUs. The peak would give all 16.
#[test]
fn prefers_percentile_to_peak_in_any_column_order() {
    let _wording = wording::snapshot!();
    for (headers, cells) in [("CPU peak %,CPU p95 %", "100,20"), ("CPU p95 %,CPU peak %", "20,100")]
    {
        let text =
            format!("Server,Cores,RAM (GB),{headers}\nerp,16,128,{cells}\nweb,16,128,{cells}\n");
        let imported = detect_and_open_text(&text, None).unwrap();
        assert!(imported.plan.vms.iter().all(|vm| vm.vcpus == 4), "{headers}");
        let causes = problem_causes(&imported);
        wording::check(&causes, &["CPU p95 %"]);
    }
}

/// Imports a performance log together with a table of server sizes.
fn import_log_and_table(log: &str, table: &str) -> Opened {
    let file = |name: &str, text: &str| File {
        name: name.to_owned(),
        content: Content::Bytes(text.as_bytes().to_vec()),
    };
    let decoded = decode_files(vec![file("log.csv", log), file("list.csv", table)]).unwrap();
    let DecodedInput::Sources(sources) = decoded else {
        panic!("a plan");
    };
    open(&sources, &Options::default(), None).unwrap()
}

/// Twenty samples: 95 % of them are at most 40 %, and one is 100 %.
#[test]
fn samples_become_a_percentile_for_each_server() {
    let samples = (0..20).map(|index| match index {
        0 => (100, 2),
        1 => (40, 8),
        _ => (10, 12),
    });
    let rows = samples.clone().flat_map(|(cpu, free_gib)| {
        let row = |server: &str| format!("{server},10:00,{cpu},{},16,8\n", 16 - free_gib);
        [row("a"), row("b")]
    });
    let text =
        format!("Server,Time,CPU %,Memory used GB,RAM GB,Cores\n{}", rows.collect::<String>());
    let imported = detect_and_open_text(&text, None).unwrap();
    // 8 cores × 40% × 1.25 = 4 vCPUs, and 8 GiB in use × 1.25 = 10 GiB.
    assert_eq!(
        plan_lines(&imported.plan),
        "host 512 GiB 32 cores 2.5 GHz\na 10 GiB 4 vCPU\nb 10 GiB 4 vCPU\n"
    );
    let with_date = detect_and_open_text(&text.replace("Time", "Date/Time"), None).unwrap();
    assert_eq!(plan_lines(&with_date.plan), plan_lines(&imported.plan));
    // The same samples as a Windows Performance Monitor log, with a separate table of sizes.
    let rows = samples
        .map(|(cpu, free_gib)| format!("\"12/01/2026\",\"{cpu}.0\",\"{}\"\n", free_gib * 1_024));
    let log = format!(
        "\"(PDH-CSV 4.0) (UTC)(0)\",\"\\\\A\\Processor(_Total)\\% Processor Time\",\
         \"\\\\A\\Memory\\Available MBytes\"\n{}",
        rows.collect::<String>()
    );
    let imported = import_log_and_table(&log, "Server,Cores,RAM (GB)\na,8,16\n");
    assert!(
        plan_lines(&imported.plan).ends_with("a 10 GiB 4 vCPU\n"),
        "{}",
        plan_lines(&imported.plan)
    );
}

#[test]
fn warns_about_physical_servers_without_usage() {
    let _wording = wording::snapshot!();
    let text = "Physical server,Cores,RAM (GB)\ndc1,4,16\ndc2,4,16\n";
    let imported = detect_and_open_text(text, None).unwrap();
    wording::record(&problem_causes(&imported));
    let text = text.replace("Physical server", "Server");
    let imported = detect_and_open_text(&text, None).unwrap();
    assert!(!codes(&imported).contains(&"E3432".to_owned()));
}

#[test]
fn averages_are_not_used_for_sizing() {
    let text = "Server,Cores,RAM (GB),CPU avg %\ndc1,4,16,50\ndc2,4,16,10\n";
    let imported = detect_and_open_text(text, None).unwrap();
    assert!(imported.plan.vms.is_empty());
    assert!(codes(&imported).contains(&"E3432".to_owned()));
    // Servers that run VMs stay hosts, even if the table has their peak usage.
    let vms = "\nVM,vCPU,RAM (GB),Server\nweb,2,8,dc1\n";
    let text = format!("{}{vms}", text.replace("avg", "peak"));
    let imported = detect_and_open_text(&text, None).unwrap();
    assert_eq!((imported.plan.hosts.len(), imported.plan.vms.len()), (2, 1));
}

/// Ten servers need 15 of their 16 cores each, so a 32-core host fits only two, regardless of
/// memory.
#[test]
fn cpu_demand_increases_required_hosts() {
    let _wording = wording::snapshot!();
    let servers = ["aa", "ba", "ca", "da", "ea", "fa", "ga", "ha", "ia", "ja"];
    let rows = servers.map(|name| format!("{name},16,16,75,40\n"));
    let text = format!("Server,Cores,RAM (GB),CPU peak %,Memory peak %\n{}", rows.concat());
    let imported = detect_and_open_text(&text, None).unwrap();
    assert_eq!(bare_minimum(&imported), Some(6));
    wording::record(&problem_causes(&imported));
}

#[test]
fn reports_servers_that_keep_their_full_size() {
    let _wording = wording::snapshot!();
    let text = "Server,Cores,RAM (GB),CPU peak %\ndc1,4,16,50\nerp,16,128,130\n";
    let causes = problem_causes(&detect_and_open_text(text, None).unwrap());
    wording::check(&causes, &["CPU peak %", "erp", "2", "dc1"]);
}

/// 0.6 means 0.6% if other values are percentages. If all are fractions, it means 60%, which is how
/// workbooks store percentages.
#[test]
fn distinguishes_small_percentages_from_fractions() {
    let vcpus = |text: &str| {
        let imported = detect_and_open_text(text, None).unwrap();
        let vms = imported.plan.vms.iter().map(|vm| vm.vcpus);
        vms.collect::<Vec<_>>()
    };
    let headers = "Server,Cores,RAM (GB),CPU p95 %,Memory p95 %\n";
    assert_eq!(vcpus(&format!("{headers}file,16,64,0.6,50\nshop,16,64,20,50\n")), [1, 4]);
    assert_eq!(vcpus(&format!("{headers}file,16,64,0.6,50\n")), [1]);
    assert_eq!(vcpus(&format!("{headers}file,16,64,0.6,0.5\nshop,16,64,0.2,0.5\n")), [12, 4]);
    assert_eq!(vcpus("Server,Cores,RAM (GB),CPU peak\nfile,16,64,0.6 %\nshop,16,64,1\n"), [1, 1]);
}

/// Processor counters are always percentages, even below 1. The log has no sizes, so the table must
/// list every server.
#[test]
fn joins_performance_log_of_idle_servers_with_size_table() {
    let counters = ["A", "B"].map(|server| {
        format!(
            "\"\\\\{server}\\Processor(_Total)\\% Processor \
             Time\",\"\\\\{server}\\Memory\\Available MBytes\""
        )
    });
    let row = "\"12/01/2026\",\"0.4\",\"8192\",\"0.7\",\"8192\"\n";
    let log = format!("\"(PDH-CSV 4.0) (UTC)(0)\",{}\n{row}{row}", counters.join(","));
    let imported = import_log_and_table(&log, "Server,Cores,RAM (GB)\na,16,16\nb,16,16\n");
    let text = plan_lines(&imported.plan);
    assert!(text.ends_with("a 10 GiB 1 vCPU\nb 10 GiB 1 vCPU\n"), "{text}");
    assert!(!codes(&imported).contains(&"E3403".to_owned()), "{imported:?}");
    let imported = import_log_and_table(&log, "Server,Cores,RAM (GB)\na,16,16\n");
    assert!(codes(&imported).contains(&"E3403".to_owned()), "{imported:?}");
}

/// Both servers have 8 of 16 GiB free.
#[test]
fn reads_each_free_memory_counter_in_its_own_unit() {
    let log = [
        r"(PDH-CSV 4.0) (UTC)(0),\\A\Processor(_Total)\% Processor Time,",
        r"\\A\Memory\Available MBytes,\\A\Memory\Available KBytes,",
        r"\\B\Processor(_Total)\% Processor Time,\\B\Memory\Available Bytes",
        &"\n12/01/2026,1,8192,8388608,1,8589934592".repeat(2),
    ];
    let sizes = "Server,Cores,RAM (GB)\na,16,16\nb,16,16\n";
    let text = plan_lines(&import_log_and_table(&log.concat(), sizes).plan);
    assert!(text.ends_with("a 10 GiB 1 vCPU\nb 10 GiB 1 vCPU\n"), "{text}");
}
