//! Renders a report as Markdown with tables, for tickets in GitHub, GitLab, Jira and similar tools.
//!
//! Markdown syntax is escaped and line breaks become spaces, so a name in a plan never becomes a link, an image, an
//! element or another cell. A zero-width character prevents automatic links.

use headroom_text::report::blocks::{Block, Row, Table};
use headroom_text::report::summary::Section;

/// Renders the sections of a summary under a title.
pub fn markdown(title: &str, sections: &[Section]) -> String {
    let mut text = format!("# Headroom: {}\n", escape(title));
    for section in sections {
        text += &format!("\n## {}\n", section.title);
        write_blocks(&mut text, &section.blocks);
    }
    text
}

fn write_blocks(text: &mut String, blocks: &[Block]) {
    for block in blocks {
        match block {
            Block::Note(sentence) => *text += &format!("\n{}\n", escape_paragraph(sentence)),
            Block::Table(content) => write_table(text, content),
            Block::Details(details) => {
                *text += &format!("\n**{}**\n", escape(&details.summary));
                write_blocks(text, &details.blocks);
            }
            // Every chart's data is also in a table.
            Block::Picture(_) => {}
        }
    }
}

fn write_table(text: &mut String, table: &Table) {
    *text += &format!("\n{}:\n\n", escape_paragraph(&table.caption));
    *text += &table_row(&table.heads);
    *text += &table_row(&vec!["---".to_owned(); table.heads.len()]);
    for row in &table.rows {
        *text += &table_row(&cells(row));
    }
    for details in table.rows.iter().filter_map(|row| row.details.as_ref()) {
        *text += &format!("\n**{}**\n", escape(&details.summary));
        write_blocks(text, &details.blocks);
    }
}

fn cells(row: &Row) -> Vec<String> {
    row.cells.iter().map(|cell| escape(&cell.full_text())).collect()
}

fn table_row(cells: &[String]) -> String {
    format!("| {} |\n", cells.join(" | "))
}

/// Escapes a text so that it cannot start a list, a heading or a quotation.
fn escape_paragraph(text: &str) -> String {
    let escaped = escape(text);
    let after_digits = escaped.trim_start_matches(|c: char| c.is_ascii_digit());
    let starts_ordered_list =
        after_digits.len() < escaped.len() && after_digits.starts_with(['.', ')']);
    if starts_ordered_list {
        let digit_count = escaped.len() - after_digits.len();
        let (number, rest) = escaped.split_at(digit_count);
        return format!("{number}\\{rest}");
    }
    if escaped.starts_with(['-', '+', '=']) { format!("\\{escaped}") } else { escaped }
}

/// Escapes Markdown syntax. A `_` inside a word needs no escape.
fn escape(text: &str) -> String {
    const SPECIAL_CHARS: &str = "\\`*[]<>#|~&!${}@";
    const WORD_JOINER: char = '\u{2060}';
    let characters: Vec<char> = text.trim().chars().collect();
    let is_word = |index: Option<usize>| {
        let character = index.and_then(|index| characters.get(index));
        character.is_some_and(|character| character.is_alphanumeric() || *character == '_')
    };
    let mut escaped = String::with_capacity(text.len());
    for (index, character) in characters.iter().enumerate() {
        let is_inside_word = is_word(index.checked_sub(1)) && is_word(Some(index + 1));
        if character.is_control() || matches!(character, '\u{2028}' | '\u{2029}') {
            escaped.push(' ');
            continue;
        }
        let is_preceded_by = |prefix: &str| {
            index.checked_sub(prefix.len()).is_some_and(|from| {
                characters[from..index].iter().map(char::to_ascii_lowercase).eq(prefix.chars())
            })
        };
        // An invisible character in `://`, in `www.` or after `@` prevents an automatic link.
        if *character == '/' && is_preceded_by(":") || *character == '.' && is_preceded_by("www") {
            escaped.push(WORD_JOINER);
        }
        if SPECIAL_CHARS.contains(*character) || (*character == '_' && !is_inside_word) {
            escaped.push('\\');
        }
        escaped.push(*character);
        if *character == '@' {
            escaped.push(WORD_JOINER);
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::{escape, escape_paragraph};

    #[test]
    fn escapes_syntax_and_breaks_autolinks() {
        let check = |text: &str, expected: &str| assert_eq!(escape(text), expected);
        check("web_01", "web_01");
        check("_a_ *b*", "\\_a\\_ \\*b\\*");
        check("a|b\n# c", "a\\|b \\# c");
        check("![x](y) <b> `c` &amp;", "\\!\\[x\\](y) \\<b\\> \\`c\\` \\&amp;");
        check("a\\|b", "a\\\\\\|b");
        check("HTTPS://a.b", "HTTPS:\u{2060}//a.b");
        check("www.a.b", "www\u{2060}.a.b");
        check("me@a.b", "me\\@\u{2060}a.b");
    }

    #[test]
    fn paragraph_cannot_start_a_list_or_heading() {
        let check = |text: &str, expected: &str| assert_eq!(escape_paragraph(text), expected);
        check("1. a", "1\\. a");
        check("12 of 14 hosts.", "12 of 14 hosts.");
        check("- a", "\\- a");
        check("=== ", "\\===");
    }
}
