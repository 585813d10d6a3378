//! The properties that the vSphere collectors read exist in VMware's own description of the API.

use std::process::Command;

use super::{replace_text, script};

#[test]
fn the_vsphere_collectors_read_only_properties_of_the_api() {
    let python = |arguments: &[&str]| Command::new("python3").arg("-c").args(arguments).output();
    let has_module = python(&["import pyVmomi"]).is_ok_and(|output| output.status.success());
    if !test_support::require("pyvmomi", has_module) {
        return;
    }
    for (tool, file, property, misspelled, min_paths) in [
        ("govc", "vsphere-govc.sh", "summary.freeSpace", "summary.free", 45),
        ("powercli", "vsphere-powercli.ps1", "Summary.FreeSpace", "Summary.Free", 75),
    ] {
        // The copy with a wrong path shows that the check can fail.
        let text = script(file) + &replace_text(&script(file), property, misspelled);
        let output = python(&[include_str!("property_paths.py"), tool, &text]).unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let paths = String::from_utf8(output.stdout).unwrap();
        let unknown =
            Vec::from_iter(paths.lines().filter_map(|line| line.strip_prefix("unknown ")));
        assert_eq!(unknown, [misspelled]);
        assert!(paths.lines().count() >= 2 * min_paths, "{paths}");
    }
}
