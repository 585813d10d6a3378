//! A row with any damaged cell is either imported or reported.

use headroom_import::detect_and_open_text;

use test_support::inventories::check_rows;
use test_support::samples::{inventories, platforms};

/// Each row of every sample becomes a host or VM, adds details to one, or is reported.
#[test]
fn every_sample_row_is_used_or_reported() {
    // Ganeti's format is excluded, because some of its lines are settings.
    let samples = inventories::INVENTORIES.into_iter();
    for (name, texts) in samples.filter(|(name, _)| *name != "Ganeti") {
        for text in texts {
            check_rows(&[(name, text)]);
        }
    }
    for files in platforms::PLATFORMS.into_iter().flat_map(|(_, file_sets)| file_sets) {
        let named_files: Vec<(&str, &str)> =
            ["a", "b"].into_iter().zip(files.iter().copied()).collect();
        check_rows(&named_files);
    }
}

const TABLES: [&str; 4] = [
    "Host,Memory (GiB),Cores,State\nh1,64,16,up\nh2,64,16,up\n\nVM,vCPUs,Memory (GiB),Host,State,HA\na,2,4,h1,on,yes\nb,2,4,h2,off,no\n",
    "VM,Powerstate,Template,CPUs,Memory,Cluster,Host\na,poweredOn,False,2,4096,C,e1\nb,poweredOff,False,1,2048,C,e2\n",
    "Name;Status;VMHost;CPUCount;Memory;IsHighlyAvailable\na;Running;h1;4;8192;True\nb;PowerOff;h2;2;4096;False\n",
    "Server name,Cores,Memory (In MB),OS name\na,4,8192,Linux\nb,2,4096,Linux\n",
];

/// The numbers of imported rows and of problems, or `None` if the import fails. Hosts that appear
/// only in a VM's host column do not count as rows.
fn count_rows_and_problems(text: &str) -> Option<(u64, usize)> {
    let opened = detect_and_open_text(text, None).ok()?;
    let plan = &opened.plan;
    let hosts = if text.starts_with("Host") { plan.host_count() } else { 0 };
    Some((hosts + plan.vm_count(), opened.problems.len()))
}

#[test]
fn row_with_invalid_cell_is_imported_or_reported() {
    for table in TABLES {
        let (original_rows, original_problems) = count_rows_and_problems(table).unwrap();
        let separator = if table.contains(';') { ';' } else { ',' };
        let lines: Vec<&str> = table.lines().collect();
        for (line_index, line) in lines.iter().enumerate() {
            let is_header = line_index == 0 || lines[line_index - 1].is_empty();
            if is_header || line.is_empty() {
                continue;
            }
            for column in 0..line.split(separator).count() {
                for invalid_cell in ["", "¿?", "-7", "none", "9e99"] {
                    let mut cells: Vec<&str> = line.split(separator).collect();
                    cells[column] = invalid_cell;
                    let changed_line = cells.join(&separator.to_string());
                    let mut changed_lines = lines.clone();
                    changed_lines[line_index] = &changed_line;
                    let text = changed_lines.join("\n");
                    if let Some((rows, problems)) = count_rows_and_problems(&text) {
                        assert!(rows >= original_rows || problems > original_problems, "{text}");
                    }
                }
            }
        }
    }
}
