//! `--save` replaces a file completely or not at all.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::{Command, Output};

use headroom_document::document;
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

#[cfg(target_os = "linux")]
#[test]
fn a_replaced_file_keeps_its_access_control_list() {
    use rustix::fs::{XattrFlags, getxattr, setxattr};

    const NAME: &str = "system.posix_acl_access";
    // The owner and the user 4242 may read and write, and the group may not. Each entry has a tag,
    // permissions and an id, as in `linux/posix_acl_xattr.h`.
    let entries =
        [(1, 6, u32::MAX), (2, 6, 4242), (4, 0, u32::MAX), (16, 6, u32::MAX), (32, 0, u32::MAX)];
    let words =
        entries.into_iter().flat_map(|(tag, permissions, id)| [tag | permissions << 16, id]);
    let acl = Vec::from_iter([2].into_iter().chain(words).flat_map(u32::to_le_bytes));

    let directory = TempDir::new().unwrap();
    let [listed, plain] = ["listed.json", "plain.json"].map(|name| directory.path().join(name));
    for path in [&listed, &plain] {
        fs::write(path, "old").unwrap();
    }
    if setxattr(&listed, NAME, &acl, XattrFlags::empty()) == Err(rustix::io::Errno::NOTSUP) {
        eprintln!("skipped: the file system has no access control lists");
        return;
    }
    setxattr(directory.path(), "system.posix_acl_default", &acl, XattrFlags::empty()).unwrap();
    for (path, expected) in [(&listed, Some(&acl[..])), (&plain, None)] {
        let (_, output) = shell(&format!("save '{}'", path.display()));
        assert!(output.status.success(), "{output:?}");
        let mut found = [0; 256];
        let length = getxattr(path, NAME, &mut found[..]).ok();
        assert_eq!(length.map(|length| &found[..length]), expected);
    }
}
