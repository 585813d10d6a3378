//! Strips comment lines, blank lines and indentation from served text files. Nothing within a line
//! changes, so a string cannot be mistaken for a comment.

/// Minifies a script or style sheet. Returns other files unchanged.
pub fn minify(name: &str, content: Vec<u8>) -> Vec<u8> {
    if !(name.ends_with(".js") || name.ends_with(".css")) {
        return content;
    }
    let Ok(text) = std::str::from_utf8(&content) else {
        return content;
    };
    let mut minified = String::with_capacity(text.len());
    let mut in_comment = false;
    for line in text.lines().map(str::trim) {
        let opens_comment = line.starts_with("/*");
        let closes_comment = line.ends_with("*/");
        if in_comment || (opens_comment && (closes_comment || !line.contains("*/"))) {
            in_comment = !closes_comment;
        } else if !line.is_empty() && !line.starts_with("//") {
            minified.push_str(line);
            minified.push('\n');
        }
    }
    minified.into_bytes()
}

#[cfg(test)]
mod tests {
    use super::minify;

    #[track_caller]
    fn check(name: &str, text: &str, expected: &str) {
        let minified = minify(name, text.as_bytes().to_vec());
        assert_eq!(String::from_utf8_lossy(&minified), expected);
    }

    #[test]
    fn strips_comment_lines_blank_lines_and_indentation() {
        check(
            "a.js",
            "// What\n/**\n * @param x\n */\nfunction f(x) {\n\n    return '/* ' + x; // why\n}\n",
            "function f(x) {\nreturn '/* ' + x; // why\n}\n",
        );
        check(
            "a.css",
            "/* one */\na {\n  color: red; /* two */\n}\n/* three */ b { top: 0 }\n",
            "a {\ncolor: red; /* two */\n}\n/* three */ b { top: 0 }\n",
        );
        check("a.txt", "// as\n it is", "// as\n it is");
    }
}
