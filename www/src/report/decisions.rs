//! The user's decisions in a client report. They are saved among its settings.
//!
//! A key has the name of a cluster or an item, and a choice has its own wording. So a decision
//! applies after an update only if the same choice is still offered for the same cluster.

/// The names and values of a report's settings.
pub type Settings = Vec<(String, String)>;

/// The start of the key for the chosen fix or option of a cluster.
pub const CHOICE: &str = "choice:";
/// The same for its note.
pub const NOTE: &str = "note:";
/// The same for the unit price of an item.
pub const PRICE: &str = "price:";

/// Whether a setting is a decision.
pub fn is_key(key: &str) -> bool {
    [CHOICE, NOTE, PRICE].iter().any(|prefix| key.starts_with(prefix))
}

/// The value of a setting, or an empty string if it is not set.
pub fn get<'a>(settings: &'a Settings, key: &str) -> &'a str {
    settings.iter().find(|(own, _)| own == key).map_or("", |(_, value)| value)
}

/// Stores a setting. An empty value removes it.
pub fn set(settings: &mut Settings, key: &str, value: String) {
    settings.retain(|(own, _)| own != key);
    settings.extend((!value.is_empty()).then(|| (key.to_owned(), value)));
}

/// The cluster that a setting is a choice or a note for.
pub fn cluster_of(key: &str) -> Option<&str> {
    key.strip_prefix(CHOICE).or(key.strip_prefix(NOTE))
}

/// Lets the decisions follow a cluster's new name.
pub fn rename(settings: &mut Settings, old: &str, new: &str) {
    for (key, _) in settings.iter_mut().filter(|(key, _)| cluster_of(key) == Some(old)) {
        key.replace_range(key.len() - old.len().., new);
    }
}
