//! Recognizes the IDs that platforms give their VMs, in generic tables.

use super::parse_count_cell;

/// Proxmox VE assigns no lower ID, so a smaller number only numbers the rows.
const MIN_PROXMOX_ID: u32 = 100;

/// The ID as a plan stores it: `vm:100` or `ct:100` for Proxmox VE, `vm-12` for vSphere, or a UUID.
pub(crate) fn parse(cell: &str, is_container: bool) -> Option<String> {
    let reference = cell.trim_start_matches("VirtualMachine-");
    if reference.strip_prefix("vm-").is_some_and(is_number) || is_uuid(cell) {
        return Some(reference.to_owned());
    }
    let (prefix, number) = cell.split_at(cell.find(|c: char| c.is_ascii_digit())?);
    let kind = match prefix.trim_end_matches([':', '/', ' ']).to_lowercase().as_str() {
        "" if is_container => "ct",
        "ct" | "lxc" => "ct",
        "" | "vm" | "qemu" => "vm",
        _ => return None,
    };
    let number = parse_count_cell(&number.replace('.', ","))
        .ok()
        .filter(|number| *number >= MIN_PROXMOX_ID)?;
    Some(format!("{kind}:{number}"))
}

/// Whether a stored ID is that of a Proxmox VE guest.
pub(crate) fn is_proxmox_id(id: &str) -> bool {
    id.strip_prefix("vm:").or(id.strip_prefix("ct:")).is_some_and(is_number)
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_uuid(text: &str) -> bool {
    text.split('-').map(str::len).eq([8, 4, 4, 4, 12])
        && text.chars().all(|c| c == '-' || c.is_ascii_hexdigit())
}
