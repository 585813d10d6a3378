//! Finds a count inside a name, as in “8 x RDS” or “RDS (8 VMs)”.

use super::form_text::MemoryOwner;
use super::size_table::is_one_of;

/// Larger numbers are assumed to be models or years.
const MAX_VMS: u32 = 1_000;
const MAX_HOSTS: u32 = 96;

/// Words that make the number before them a count.
const NOUNS: &str = "stück stuck stk stuks szt sztuk sztuki шт штук pcs pieces pièces pezzi units unités unidades times servers \
                     serveurs servidores servrar serwery serwerów серверов hosts hôtes nodes knoten nodi nodos \
                     machines maschinen macchine máquinas";
/// The same for VMs only. After the name of a host, they count its guests.
const VM_NOUNS: &str = "vms guests instances instanzen istanze instancias instâncias instanties instancji \
                        instanser desktops copies clones replicas";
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
        .or_else(|| count_of_servers(&words))
        .or_else(|| trailing_count(&words, is_vm))
        .or_else(|| labeled_count(&words, is_vm))
        .or_else(|| count_before_classifier(&name))?;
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

/// Reads “8 Server Citrix” and “n. 8 server”. That plural counts only at the start, unlike in “Debian 12 Server”.
fn count_of_servers(words: &[&str]) -> Option<u32> {
    match words {
        ["n" | "N" | "n°" | "nr" | "Nr", number, noun, ..] | [number, noun, ..]
            if is_one_of(noun, "server vm") && !number.starts_with('0') =>
        {
            number.parse().ok()
        }
        _ => None,
    }
}

/// Reads the Chinese and Japanese “10台”, but not the position “第10台” or “10台目”.
fn count_before_classifier(text: &str) -> Option<u32> {
    let (before, after) = text.split_once('台')?;
    let start = before.trim_end().trim_end_matches(|c: char| c.is_ascii_digit());
    let is_position = start.ends_with('第') || after.starts_with('目');
    before[start.len()..].trim_end().parse().ok().filter(|_| !is_position)
}

/// The number of VMs that a remark starts with, as in “12 identical servers”, “12 of these” or “x12”.
pub fn count_in_remark(remark: &str) -> Option<u32> {
    const PARTS: &str =
        "nic nics cpu cpus vcpu vcpus core cores disk disks gpu gpus daily weekly per a";
    let remark = remark.replace(['×', '*'], " x ").to_lowercase();
    let words = remark.split(|c: char| c.is_whitespace() || "()[]:=,.".contains(c));
    let words = Vec::from_iter(words.filter(|word| !word.is_empty()).take(3));
    let names_machines = |rest: &[&str]| {
        !rest
            .iter()
            .any(|word| word.contains(|c: char| c.is_ascii_digit()) || is_one_of(word, PARTS))
    };
    let is_noun =
        |word: &&str| [NOUNS, VM_NOUNS, "vm server"].iter().any(|nouns| is_one_of(word, nouns));
    let number = match words[..] {
        ["x32" | "x64" | "x86", ..] => return None,
        [number, "of", "these" | "them"] | ["x", number] => number,
        ["farm" | "pool" | "group" | "set", "of", number] => number,
        [number, word, ..] if word.starts_with("identi") => number,
        [number, "x", ref rest @ ..] if names_machines(rest) => number,
        [label, number] if is_one_of(label, LABELS) => number,
        [first] if first.starts_with('x') => &first[1..],
        [first, ref rest @ ..] if first.ends_with('x') && names_machines(rest) => {
            first.trim_end_matches('x')
        }
        [number, ref rest @ ..] if rest.iter().any(is_noun) => number,
        _ => "",
    };
    let count = number.parse().ok().or_else(|| count_before_classifier(&remark));
    count.filter(|count| (2..=MAX_VMS).contains(count))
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
