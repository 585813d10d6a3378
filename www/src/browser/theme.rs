//! The color theme: light, dark or system.

use super::{dom, storage};

/// The color theme of the UI.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Theme {
    /// Follows the system setting.
    Auto,
    /// Always light.
    Light,
    /// Always dark.
    Dark,
}

impl Theme {
    /// Reads the theme from browser storage.
    pub fn load() -> Theme {
        match storage::read(storage::THEME_KEY).as_deref() {
            Some("light") => Theme::Light,
            Some("dark") => Theme::Dark,
            _ => Theme::Auto,
        }
    }

    /// The theme that the toggle button switches to.
    pub fn next(self) -> Theme {
        match self {
            Theme::Auto => Theme::Light,
            Theme::Light => Theme::Dark,
            Theme::Dark => Theme::Auto,
        }
    }

    /// The name shown to the user.
    pub fn name(self) -> &'static str {
        match self {
            Theme::Auto => "system",
            Theme::Light => "light",
            Theme::Dark => "dark",
        }
    }

    /// Applies and saves the theme. `main.js` applies the saved theme before the app starts.
    pub fn apply(self) {
        let value = match self {
            Theme::Auto => None,
            Theme::Light => Some("light"),
            Theme::Dark => Some("dark"),
        };
        storage::write(storage::THEME_KEY, value);
        let root = dom::document().and_then(|document| document.document_element());
        if let Some(root) = root {
            let _ = match value {
                Some(value) => root.set_attribute("data-theme", value),
                None => root.remove_attribute("data-theme"),
            };
        }
    }
}
