//! Finds the generation of a server CPU from its model number or its code name.
//!
//! Sources: Intel's and AMD's numbering of Xeon and EPYC processors.

const XEON_E5: [&str; 4] =
    ["Intel Sandy Bridge", "Intel Ivy Bridge", "Intel Haswell", "Intel Broadwell"];

const XEON_SCALABLE: [&str; 5] = [
    "Intel Skylake",
    "Intel Cascade Lake",
    "Intel Ice Lake",
    "Intel Sapphire Rapids",
    "Intel Emerald Rapids",
];

const EPYC: [&str; 5] = ["AMD Naples", "AMD Rome", "AMD Milan", "AMD Genoa", "AMD Turin"];

/// The vendor and the code name, such as `Intel Ice Lake` for `Xeon Gold 6338` or `intel-icelake`.
pub fn generation(name: &str) -> Option<&'static str> {
    let name = name.to_ascii_lowercase().replace("(r)", " ").replace("(tm)", " ");
    let words = name.split(|sign: char| !sign.is_ascii_alphanumeric());
    let words = Vec::from_iter(words.filter(|word| !word.is_empty()));
    let letters = words.concat();
    let has_code_name = |generation: &&str| {
        letters.contains(&generation.split(' ').skip(1).collect::<String>().to_ascii_lowercase())
    };
    let mut all = XEON_E5.into_iter().chain(XEON_SCALABLE).chain(EPYC);
    all.find(has_code_name)
        .or_else(|| (0..words.len()).find_map(|start| by_number(&words[start..])))
}

/// Reads a family that its model number follows.
fn by_number(words: &[&str]) -> Option<&'static str> {
    let [family, model, rest @ ..] = words else { return None };
    let nth = |generations: &[&'static str], digit: u8| {
        generations.get(usize::from(digit.checked_sub(b'1')?)).copied()
    };
    match (*family, model.as_bytes()) {
        // Models such as the 8380H are Cooper Lake.
        (_, [_, b'3', _, _, b'h', ..]) => None,
        ("bronze" | "silver" | "gold" | "platinum", [_, digit, _, _, ..]) => {
            nth(&XEON_SCALABLE, *digit)
        }
        ("e5", [_, _, _, _, suffix @ ..]) => {
            match (suffix, rest.first().map(|word| word.as_bytes())) {
                ([.., b'v', digit], _) | (_, Some([b'v', digit])) => nth(&XEON_E5, *digit),
                _ => Some(XEON_E5[0]),
            }
        }
        ("epyc", [b'7' | b'9', _, _, digit, ..]) => nth(&EPYC, *digit),
        _ => None,
    }
}
