//! Finds a count inside a name, as in “8 x RDS” or “RDS (8 VMs)”.

use super::form_text::MemoryOwner;
use super::size_table::is_one_of;

/// Larger numbers are assumed to be models or years.
const MAX_VMS: u32 = 1_000;
const MAX_HOSTS: u32 = 96;

/// Words that make the number before them a count.
const NOUNS: &str = "stück stuck stk pcs pieces units times servers hosts nodes machines";
/// The same for VMs only. After the name of a host, they count its guests.
const VM_NOUNS: &str = "vms guests instances desktops copies clones replicas";
/// Words that make the number after them a count.
const LABELS: &str = "qty quantity count anzahl";

/// The number of hosts or VMs that a name states, if it is more than one.
pub fn count_in_name(name: &str, owner: MemoryOwner) -> Option<u32> {
    let is_vm = owner == MemoryOwner::Vm;
    let name = name.trim().replace(['×', '*'], " x ");
    let words = name.split(|c: char| c.is_whitespace() || "()[]:=,".contains(c));
    let words = Vec::from_iter(
        words.map(|word| word.trim_end_matches('.')).filter(|word| !word.is_empty()),
    );
    let count = leading_count(&words)
        .or_else(|| trailing_count(&words, is_vm))
        .or_else(|| labeled_count(&words, is_vm))?;
    (2..=if is_vm { MAX_VMS } else { MAX_HOSTS }).contains(&count).then_some(count)
}

/// Reads “8 x RDS”, “8x RDS” and “8xRDS”, but not “8x8” or “2xlarge”.
fn leading_count(words: &[&str]) -> Option<u32> {
    if let [number, "x" | "X", _, ..] = words
        && let Ok(count) = number.parse()
    {
        return Some(count);
    }
    let (number, rest) = words.first()?.split_once(['x', 'X'])?;
    let has_name = rest.starts_with(char::is_uppercase) || rest.is_empty() && words.len() > 1;
    number.parse().ok().filter(|_| has_name)
}

/// Reads “RDS x 8”, “RDS x8” and “RDS 8x”, but not an architecture or a host's “2 x 16” cores.
fn trailing_count(words: &[&str], is_vm: bool) -> Option<u32> {
    match words {
        [.., "x32" | "x64" | "x86"] => None,
        [.., before, "x", number] if is_vm || before.parse::<u32>().is_err() => number.parse().ok(),
        [_, .., number, "x" | "X"] => number.parse().ok(),
        [_, .., last] => last.strip_prefix('x').or(last.strip_suffix(['x', 'X']))?.parse().ok(),
        _ => None,
    }
}

/// Reads “RDS (8 VMs)” and “RDS, qty 8”. “Windows 11 VM” is one VM.
fn labeled_count(words: &[&str], is_vm: bool) -> Option<u32> {
    for (first, second) in words.iter().zip(words.iter().skip(1)) {
        let is_noun = is_one_of(second, NOUNS) || is_vm && is_one_of(second, VM_NOUNS);
        if is_noun && let Ok(count) = first.parse() {
            return Some(count);
        }
        if is_one_of(first, LABELS)
            && let Ok(count) = second.parse()
        {
            return Some(count);
        }
    }
    None
}
