//! A column that is not understood removes no doubt. The inputs are model-written.

use headroom_import::detect_and_open_text;
use headroom_model::base::code;
use headroom_model::model::ImportNote;
use test_support::inventories::open_with_form;

use crate::helpers::{has_problem, is_incomplete, open};

const HOSTS: &str = "Host,RAM (GB),Cores\nkvm1,256,32\nkvm2,256,32\n\n";

#[test]
fn a_remark_on_an_odd_host_is_a_doubt_under_any_header() {
    for header in ["Notes", "Description", "Use", "Purpose", "Huomautus"] {
        for (rows, is_doubt) in [
            ("n1,256,32,\nn2,256,32,\nvault,256,32,for tapes", true),
            ("vault,256,32,for tapes\nn1,256,32,\nn2,256,32,", true),
            ("n1,256,32,\nn2,256,32,\nn3,256,8,for tapes", true),
            ("ash,256,32,\nelm,32,32,for tapes\noak,256,32,", true),
            ("n1,256,32,left\nn2,256,32,right\nvault,256,32,for tapes", true),
            ("n1,256,32,\nn2,256,32,\nn3,256,32,loud fan", false),
            ("ash,256,32,\nelm,256,32,loud fan\noak,256,32,", false),
            ("n1,256,32,left\nn2,256,32,right\nn3,512,32,middle", false),
            ("n1,256,32,\nn2,256,32,\nbusy,512,32,loud fan", false),
        ] {
            let host = if rows.contains("busy") { "busy" } else { "" };
            let text = format!(
                "Host,RAM (GB),Cores,{header}\n{rows}\n\nVM,RAM (GB),vCPU,Host\na,8,2,{host}"
            );
            assert_eq!(has_problem(&open(&text), code::DOUBTFUL_HOST), is_doubt, "{text}");
        }
    }
}

#[test]
fn several_names_in_another_column_are_a_doubt() {
    for (header, cells, is_asked) in [
        ("Hostnames", ["mx1, mx2", "ts[1-3]"], true),
        ("Hostname", ["mx1, mx2", "ts1"], true),
        ("Servers", ["mx1 mx2", "ts01~04"], true),
        ("Members", ["mx1, relay2", "ts1"], true),
        ("VM names", ["castor, pollux", "ts"], true),
        ("Datastore", ["lun1, lun2", "lun1"], false),
        ("Address", ["10.0.0.5/24", "10.0.0.6, 10.0.0.7"], false),
        ("OS", ["Windows 2019/2022", "Linux"], false),
        ("Tags", ["prod, dmz", "test"], false),
    ] {
        let [a, b] = cells;
        let text =
            format!("{HOSTS}Role,{header},vCPU,RAM (GB)\nMail,\"{a}\",2,8\nDesktop,\"{b}\",2,8");
        assert_eq!(has_problem(&open(&text), code::SEVERAL_IN_NAME), is_asked, "{text}");
        assert_eq!(open_with_form(&[("", &text)], "ranges=on").plan.vm_count(), 2, "{text}");
    }
}

#[test]
fn only_known_states_and_listed_hosts_show_single_vms() {
    for (header, cells, are_single) in [
        ("Status", ["Approved", "Approved"], false),
        ("Host", ["anywhere", "anywhere"], false),
        ("Status", ["Running", "Off"], true),
        ("Host", ["kvm1", "kvm1"], true),
    ] {
        let [a, b] = cells;
        let vms = format!("VM,Wanted,vCPU,RAM (GB),{header}\nweb,9,2,8,{a}\ndb,2,4,16,{b}\n\n");
        for text in [format!("{HOSTS}{vms}"), format!("{vms}{HOSTS}"), vms] {
            let opened = open(&text);
            assert_eq!(has_problem(&opened, code::LEFTOVER_COLUMN), !are_single, "{text}");
            assert_eq!(
                opened.plan.import_notes.iter().any(ImportNote::assumes_single_vms),
                !are_single,
                "{text}"
            );
        }
    }
}

#[test]
fn an_update_with_counts_ends_the_assumption_of_single_vms() {
    let plan = open(&format!("{HOSTS}VM,vCPU,RAM (GB)\nweb,2,8\ndb,4,16")).plan;
    for (text, remains) in [(HOSTS, true), ("VM,Count,vCPU,RAM (GB)\nweb,6,2,8\ndb,1,4,16", false)]
    {
        let updated = detect_and_open_text(text, Some(&plan)).unwrap().plan;
        assert_eq!(updated.import_notes.iter().any(ImportNote::assumes_single_vms), remains);
    }
}

#[test]
fn a_guests_own_hostname_is_no_host() {
    for (cells, is_doubt) in
        [(["postbox", "store"], false), (["kvm7", "kvm8"], true), (["far", "far"], true)]
    {
        let [a, b] = cells;
        let opened =
            open(&format!("{HOSTS}Role,Hostname,vCPU,RAM (GB)\nMail,{a},2,8\nShop,{b},2,8"));
        assert_eq!(
            (opened.plan.vm_count(), has_problem(&opened, code::UNLISTED_HOST)),
            (2, is_doubt),
            "{cells:?}"
        );
    }
}

#[test]
fn the_footer_of_a_database_client_is_no_row() {
    let rule = "+------+-------+--------+";
    let text = format!(
        "{rule}\n| host | cores | ram_gb |\n{rule}\n| n1 | 8 | 64 |\n| n2 | 8 | 64 |\n{rule}\n2 rows in set (0.02 sec)"
    );
    let opened = open(&text);
    assert_eq!((opened.plan.host_count(), is_incomplete(&opened)), (2, false));
}

#[test]
fn aligned_console_output_is_refused_as_such() {
    let text = "PS> Get-VM | ft Name,ComputerName,MemoryAssigned\n\nName ComputerName MemoryAssigned\n\
                ---- ------------ --------------\nweb  HV1              4294967296";
    let error = detect_and_open_text(text, None).unwrap_err();
    assert!(
        error.code.0 == code::UNKNOWN_KIND && error.action.contains("ConvertTo-Json"),
        "{error}"
    );
}

#[test]
fn the_cells_of_a_column_can_separate_hosts_from_vms() {
    for (header, host, vm) in [
        ("Name,P/V,Cores", "Physical", "Virtual"),
        ("Nom,Type,Cores", "Serveur physique", "Machine virtuelle"),
        ("Name,Type,Cores / vCPUs", "Host", "VM"),
        ("Name,Type,CPU cores", "Proxmox host", "VM"),
        ("Thing,Sort of thing,Cores", "ESXi host", "Linux VM"),
    ] {
        let text = format!(
            "{header},RAM (GB)\nn1,{host},16,128\nn2,{host},16,128\nweb,{vm},4,8\nTotal physical,,32,256"
        );
        let plan = open(&text).plan;
        assert_eq!(plan.vm_count(), 1, "{text}");
        assert_eq!(
            (plan.host_count(), plan.hosts[0].cores, plan.vms[0].vcpus),
            (2, 16, 4),
            "{text}"
        );
    }
}

#[test]
fn mem_with_a_unit_is_the_configured_memory() {
    assert_eq!(
        open("VMID,Name,Mem (MB)\n100,web,2048").plan.vms[0].memory.assigned().kib(),
        2 << 20
    );
}

#[test]
fn an_unknown_type_beside_hosts_is_named() {
    let opened = open("Nome,Tipo,Core,RAM (GB)\nn1,Nodo,16,128\nweb,Ospite,2,8");
    assert!(opened.problems.iter().any(|problem| problem.cause.contains("Ospite")), "{opened:?}");
}
