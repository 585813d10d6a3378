//! Shortens the times and shortfalls in the text of a result.

use headroom::report::blocks::Block;

/// Shortens `4 min 00 s` to `4 min`. Other times keep their precision, so that tables add up.
pub fn drop_zero_parts(block: &mut Block) {
    let shorten =
        |text: &mut String| *text = text.replace(" min 00 s", " min").replace(" h 00 min", " h");
    match block {
        Block::Table(table) => {
            shorten(&mut table.caption);
            for cell in table.rows.iter_mut().flat_map(|row| &mut row.cells) {
                shorten(&mut cell.text);
                shorten(&mut cell.between);
            }
        }
        Block::Details(details) => details.blocks.iter_mut().for_each(drop_zero_parts),
        Block::Note(note) => shorten(note),
        Block::Picture(drawing) => {
            shorten(&mut drawing.caption);
            for row in &mut drawing.rows {
                shorten(&mut row.figure);
            }
        }
    }
}

/// Rounds the shortfall that ends a sentence up to whole GiB.
pub fn whole_shortfall(sentence: String) -> String {
    const END: &str = " GiB short).";
    let rounded = sentence.strip_suffix(END).and_then(|rest| {
        let (start, gib) = rest.rsplit_once('(')?;
        let (whole, _) = gib.split_once('.')?;
        Some(format!("{start}({}{END}", whole.parse::<u64>().ok()? + 1))
    });
    rounded.unwrap_or(sentence)
}

#[cfg(test)]
mod tests {
    use super::whole_shortfall;

    #[test]
    fn only_a_fractional_shortfall_is_rounded_up() {
        for (given, shown) in [
            ("95.6 GiB", "96 GiB"),
            ("9 GiB", "9 GiB"),
            ("1.5 TiB", "1.5 TiB"),
        ] {
            let sentence = |amount| format!("It does not fit ({amount} short).");
            assert_eq!(whole_shortfall(sentence(given)), sentence(shown));
        }
    }
}
