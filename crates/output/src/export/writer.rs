//! Writes XML elements, and escapes all text and attribute values.

/// Builds an XML string.
#[derive(Default)]
pub(crate) struct Writer {
    out: String,
}

impl Writer {
    /// Writes a start tag. Attributes with an empty value are omitted.
    pub(crate) fn open(&mut self, tag: &'static str, attributes: &[(&str, &str)]) {
        self.out.push('<');
        self.out += tag;
        for (name, value) in attributes.iter().filter(|(_, value)| !value.is_empty()) {
            self.out.push(' ');
            self.out += name;
            self.out += "=\"";
            self.text(value);
            self.out.push('"');
        }
        self.out.push('>');
    }

    /// Writes an end tag.
    pub(crate) fn close(&mut self, tag: &'static str) {
        self.out += "</";
        self.out += tag;
        self.out.push('>');
    }

    /// Writes an element that contains only text.
    pub(crate) fn element(&mut self, tag: &'static str, attributes: &[(&str, &str)], text: &str) {
        self.open(tag, attributes);
        self.text(text);
        self.close(tag);
    }

    /// Writes escaped text.
    pub(crate) fn text(&mut self, text: &str) {
        self.out += &quick_xml::escape::escape(text);
    }

    pub(crate) fn finish(self) -> String {
        self.out
    }
}

#[cfg(test)]
mod tests {
    use super::Writer;

    #[test]
    fn escapes_text_and_attribute_values() {
        let mut out = Writer::default();
        let text = "<b>\"&\"</b>'";
        out.element("p", &[("title", text), ("class", "")], text);
        let escaped = "&lt;b&gt;&quot;&amp;&quot;&lt;/b&gt;&apos;";
        assert_eq!(out.finish(), format!("<p title=\"{escaped}\">{escaped}</p>"));
    }
}
