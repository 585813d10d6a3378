//! `--save` replaces a file completely or not at all.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::{Command, Output};

use headroom::format::document;
use tempfile::TempDir;

/// Runs a shell script in a new directory that contains `old.json`. `save PATH` saves a plan.
fn shell(script: &str) -> (TempDir, Output) {
    let directory = TempDir::new().unwrap();
    let inventory = "VM,Memory (GiB),vCPUs,Count\nweb,4,1,100\n";
    fs::write(directory.path().join("vms.csv"), inventory).unwrap();
    fs::write(directory.path().join("old.json"), "old").unwrap();
    let save = r#"save() { "$HEADROOM" size vms.csv --host 512GiB,64 --save "$1"; }"#;
    let output = Command::new("sh")
        .args(["-ec", &format!("{save}\n{script}")])
        .env("HEADROOM", env!("CARGO_BIN_EXE_headroom"))
        .current_dir(&directory)
        .output();
    (directory, output.unwrap())
}

fn read(directory: &TempDir, name: &str) -> String {
    fs::read_to_string(directory.path().join(name)).unwrap()
}

#[test]
fn a_failed_write_keeps_the_old_file_and_leaves_no_other() {
    for name in ["old.json", "new.json", "missing/new.json", "."] {
        let (directory, output) = shell(&format!("trap '' XFSZ; ulimit -f 1; save {name}"));
        assert_eq!(output.status.code(), Some(2), "{output:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains(&format!("“{name}”")));
        assert_eq!(read(&directory, "old.json"), "old");
        assert_eq!(fs::read_dir(&directory).unwrap().count(), 2);
    }
}

#[test]
fn symlinks_and_permissions_are_preserved() {
    let (directory, output) = shell(
        "umask 027; chmod 664 old.json; mkdir links
        for name in old.json new.json; do ln -s ../$name links/$name; save links/$name; done",
    );
    assert!(output.status.success(), "{output:?}");
    for (name, mode) in [("old.json", 0o664), ("new.json", 0o640)] {
        let link = directory.path().join("links").join(name);
        assert!(link.is_symlink());
        assert_eq!(link.metadata().unwrap().permissions().mode() & 0o777, mode);
        let plan = document::decode(&read(&directory, name)).unwrap();
        assert_eq!(plan.vm_count(), 100);
    }
}

#[test]
fn streams_are_written_in_place() {
    let (directory, output) = shell(
        "save plan > report
        save /dev/stdout | cat > piped
        save /dev/stdout > redirected
        save /dev/fd/3 3>> old.json",
    );
    assert!(output.status.success(), "{output:?}");
    let [plan, report] = ["plan", "report"].map(|name| read(&directory, name));
    assert_eq!(read(&directory, "piped"), format!("{plan}{report}"));
    assert_eq!(read(&directory, "redirected"), format!("{plan}{report}"));
    assert_eq!(read(&directory, "old.json"), format!("old{plan}"));
}
