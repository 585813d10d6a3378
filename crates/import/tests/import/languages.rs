//! Headers and values in other languages and in manually assembled tables.

use headroom_import::Opened;
use headroom_model::model::{HostState, Power, VmGroup, VmMemory};
use headroom_model::units::Memory;
use test_support::inventories::open_with_form;

use crate::helpers::is_incomplete;

fn open(table: &str) -> Opened {
    open_with_form(&[("list.csv", table)], "stopped=1&templates=1")
}

/// Imports three hosts whose table has this extra column. Each host runs a VM.
fn import_with_host_column(header: &str, cells: [&str; 3]) -> Opened {
    let [first, second, third] = cells;
    open(&format!(
        "Host;Cores;RAM (GB);{header}\nn1;16;64;{first}\nn2;16;64;{second}\nn3;16;64;{third}\n\n\
         VM;vCPU;RAM (GB);Host\nv1;2;8;n1\nv2;2;8;n2\nv3;2;8;n3\n"
    ))
}

/// Imports two VMs on two hosts, with this extra column in the VM table.
fn vms_with_column(header: &str, cells: [&str; 2]) -> Vec<VmGroup> {
    let [first, second] = cells;
    let table = format!(
        "Host;Cores;RAM (GB)\nn1;16;64\nn2;16;64\n\n\
         VM;vCPU;RAM (GB);Host;{header}\nv1;2;8;n1;{first}\nv2;2;8;n2;{second}\n"
    );
    open(&table).plan.vms
}

#[test]
fn reads_localized_maintenance_columns() {
    for (header, no, yes) in [
        ("Mode maintenance", "Non", "Oui"),
        ("Mode de maintenance", "Désactivé", "Activé"),
        ("En maintenance", "non", "oui"),
        ("Modo de mantenimiento", "No", "Sí"),
        ("En mantenimiento", "No", "Sí"),
        ("In Wartung", "Nein", "Ja"),
        ("Wartungsstatus", "inaktiv", "aktiv"),
        ("Wartungsstatus", "keine", "Ein"),
        ("Modalità manutenzione", "No", "Sì"),
        ("Em manutenção", "Não", "Sim"),
        ("Onderhoudsmodus", "nee", "ja"),
        ("vCenter maintenance status", "inactive", "active"),
    ] {
        let opened = import_with_host_column(header, [no, no, yes]);
        let states = opened.plan.hosts.iter().map(|host| host.state);
        let expected = [HostState::InService, HostState::InService, HostState::Maintenance];
        assert_eq!(states.collect::<Vec<_>>(), expected, "{header}");
        assert!(!is_incomplete(&opened), "{header}: {:#?}", opened.problems);
    }
    // An unrecognized maintenance column is flagged if some hosts have "yes". Maintenance contracts
    // and windows are not.
    assert!(is_incomplete(&import_with_host_column("Maintenance flagged", ["no", "no", "yes"])));
    assert!(!is_incomplete(&import_with_host_column("Wartungsvertrag", ["nein", "nein", "ja"])));
    assert!(!is_incomplete(&import_with_host_column("Wartungsfenster", ["Sa 2-4", "So 2-4", ""])));
}

/// A disabled feature, such as SNMP, leaves its host in service.
#[test]
fn unrelated_status_columns_do_not_affect_host_state() {
    for (header, cells) in [
        ("Kdump status", ["disabled", "disabled", "enabled"]),
        ("SNMP state", ["disabled", "off", "off"]),
        ("IPMI status", ["disabled", "inactive", "active"]),
        ("SNMP-Status", ["deaktiviert", "aus", "nicht aktiv"]),
        ("État SNMP", ["désactivé", "arrêté", "actif"]),
        ("Bitlocker status", ["off", "stopped", "not running"]),
    ] {
        let opened = import_with_host_column(header, cells);
        let mut hosts = opened.plan.hosts.iter();
        assert!(hosts.all(|host| host.state == HostState::InService), "{header}");
        assert!(!is_incomplete(&opened), "{header}: {:#?}", opened.problems);
    }
    for (header, cell) in
        [("vCenter status", "disconnected"), ("Status", "disabled"), ("Corosync", "stopped")]
    {
        let opened = import_with_host_column(header, ["ok", "ok", cell]);
        assert_ne!(opened.plan.hosts[2].state, HostState::InService, "{header}");
    }
}

#[test]
fn reads_localized_host_states() {
    for (cell, expected) in [
        ("Keine Antwort", HostState::Offline),
        ("Pas de réponse", HostState::Offline),
        ("nicht verfügbar", HostState::Offline),
        ("not available", HostState::Offline),
        ("indisponible", HostState::Offline),
        ("caído", HostState::Offline),
        ("wird gewartet", HostState::Maintenance),
        ("evakuiert", HostState::Maintenance),
        ("gesperrt", HostState::Maintenance),
        ("Drain", HostState::Maintenance),
        ("verfügbar", HostState::InService),
        ("Responding", HostState::InService),
    ] {
        let opened = import_with_host_column("Status", ["ok", "ok", cell]);
        assert_eq!(opened.plan.hosts[2].state, expected, "{cell}");
        assert!(!is_incomplete(&opened), "{cell}: {:#?}", opened.problems);
    }
}

#[test]
fn reads_localized_power_states() {
    for cell in [
        "nicht aktiv",
        "Nicht gestartet",
        "not started",
        "ausgeschalten",
        "Arrêt",
        "À l'arrêt",
        "Stoppée",
        "no iniciada",
        "non attiva",
        "PowerState/deallocated",
        "PWRD OFF",
    ] {
        assert_eq!(vms_with_column("Status", ["ok", cell])[1].power, Power::Stopped, "{cell}");
    }
    for cell in ["PowerState/running", "PWRD ON", "nicht verbunden", "not available"] {
        assert_eq!(vms_with_column("Status", ["ok", cell])[1].power, Power::Running, "{cell}");
    }
}

#[test]
fn reads_localized_ha_protection_headers() {
    for header in [
        "HA-Schutz",
        "HA Protection",
        "HA geschützt",
        "HA aktiv",
        "Protection HA",
        "Protégée par HA",
        "Protección HA",
        "Protezione HA",
        "vSphere HA",
        "HA status",
        "HA managed",
        "In HA",
        "Restart on failure",
        "Neustart bei Ausfall",
        "Ausfallsicher",
    ] {
        for (no, yes) in [("No", "Yes"), ("unprotected", "Protected"), ("off", "OK")] {
            let vms = vms_with_column(header, [no, yes]);
            let is_protected = vms.iter().map(|vm| vm.highly_available);
            assert_eq!(is_protected.collect::<Vec<_>>(), [false, true], "{header}: {no}");
        }
    }
    // An HA column in a host table does not turn the rows into VMs.
    let table = "Name,Cores,RAM (GB),vSphere HA\nn1,16,64,enabled\nn2,16,64,enabled\n";
    assert_eq!(open(table).plan.hosts.len(), 2);
}

#[test]
fn rules_are_read_in_each_language() {
    for header in [
        "Anti-affinité",
        "Groupe d'anti-affinité",
        "Antiafinidad",
        "Anti-affinità",
        "Antiafinidade",
        "Anti-affiniteit",
    ] {
        let vms = vms_with_column(header, ["AD", "AD"]);
        assert!(vms.iter().all(|vm| vm.anti_affinity.as_deref() == Some("AD")), "{header}");
    }
    // A host in the “Pinned to” column is the VM's only possible owner.
    let pinned = vms_with_column("Pinned to", ["", "n2"]);
    assert!(pinned[0].possible_owners.is_empty());
    assert_eq!(pinned[1].possible_owners, ["n2"]);
    assert!(vms_with_column("Pinned", ["no", "yes"])[1].host_bound);
    let table = "VM,vCPU,RAM (GB),Host,DRS group\nv1,2,8,n1,apart\nv2,2,8,n2,apart\n";
    assert!(is_incomplete(&open(table)));
}

#[test]
fn mutual_exclusions_become_anti_affinity_group() {
    for header in ["Darf nicht zusammen mit", "Not with", "Pas avec", "Nicht mit"] {
        let vms = vms_with_column(header, ["v2", "v1"]);
        assert!(vms[0].anti_affinity.is_some(), "{header}");
        assert_eq!(vms[0].anti_affinity, vms[1].anti_affinity, "{header}");
    }
    // One anti-affinity group cannot separate v1 from v2 and v3 while letting those two share a
    // host.
    let table =
        "VM,vCPU,RAM (GB),Host,Not with\nv1,2,8,n1,\"v2, v3\"\nv2,2,8,n2,v1\nv3,2,8,n2,v1\n";
    let opened = open(table);
    assert!(opened.plan.vms.iter().all(|vm| vm.anti_affinity.is_none()));
    assert!(is_incomplete(&opened));
}

#[test]
fn reads_localized_size_and_host_headers() {
    for cores in ["Cœurs physiques", "Núcleos físicos", "Core fisici"] {
        let table = format!("Host;{cores};RAM (GB)\nn1;16;64\nn2;16;64\n");
        assert_eq!(open(&table).plan.hosts[1].cores, 16, "{cores}");
    }
    for (vcpus, memory, host_header) in [
        ("CPU virtuelles", "Memory allocation (GB)", "Hyperviseur"),
        ("CPU virtuels", "RAM-Zuweisung (GB)", "Exécutée sur"),
        ("nCPU", "Mémoire physique (Go)", "Nœud propriétaire"),
        ("CPUs virtuais", "Memoria física (GB)", "Hipervisor"),
        ("vCPU", "RAM (GB)", "Besitzerknoten"),
        ("vCPU", "RAM (GB)", "runtimeHost"),
    ] {
        let table = format!(
            "Host;Cores;RAM (GB)\nn1;16;64\nn2;16;64\n\nVM;{vcpus};{memory};{host_header}\nv1;6;8;n2\n"
        );
        let vm = &open(&table).plan.vms[0];
        let actual = (vm.memory, vm.vcpus, vm.current_hosts.join("+"));
        let expected = (VmMemory::Static(Memory::from_gib(8)), 6, "n2".to_owned());
        assert_eq!(actual, expected, "{vcpus}, {memory}, {host_header}");
    }
}

/// A "Hypervisor" column can contain either product names or the hosts of VMs.
#[test]
fn hypervisor_column_of_products_is_not_read_as_host_names() {
    for header in ["Hypervisor", "Hyperviseur", "Hipervisor"] {
        for product in ["VMware ESXi 8", "Proxmox VE 8.2", "Hyper-V"] {
            let table =
                format!("Server;{header};Cores;RAM (GB)\nn1;{product};16;64\nn2;{product};16;64\n");
            let hosts = open(&table).plan.hosts;
            let names = hosts.iter().map(|host| host.name.as_str());
            assert_eq!(names.collect::<Vec<_>>(), ["n1", "n2"], "{header}: {product}");
        }
    }
}

/// “Nombre de VM” means "VM name" in Spanish, but "number of VMs" in French.
#[test]
fn cell_values_resolve_ambiguous_header() {
    let hosts = "Host;Cores;RAM (GB)\nn1;16;64\nn2;16;64\n\n";
    let spanish = open(&format!("{hosts}Nombre de VM;vCPU;RAM (GB);Host\nweb;2;8;n1\ndb;2;8;n2\n"));
    let names = spanish.plan.vms.iter().map(|vm| vm.name.as_str());
    assert_eq!(names.collect::<Vec<_>>(), ["web", "db"]);
    let french = "Hôte;Cœurs;RAM (Go);Nombre de VM\nn1;16;64;12\nn2;16;64;9\n";
    let french = open(french);
    assert_eq!((french.plan.hosts.len(), french.plan.vms.len()), (2, 0));
}

#[test]
fn recognizes_localized_container_types() {
    for cell in ["Conteneur", "Contenedor LXC", "Contenitore", "Contêiner", "LXD"] {
        let vms = vms_with_column("Type", ["VM", cell]);
        assert!(vms[1].restarts_to_move && !vms[0].restarts_to_move, "{cell}");
    }
}
