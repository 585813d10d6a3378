//! The inputs of a client report. A fleet has them beside its plans, and a single cluster in its plan.

use headroom_document::plans::decided_cluster;

/// The names and values of a report's settings.
pub type Settings = Vec<(String, String)>;

/// The start of the key for the unit price of an item.
pub const PRICE: &str = "price:";

/// Whether a setting is a price or a decision.
pub fn is_key(key: &str) -> bool {
    key.starts_with(PRICE) || decided_cluster(key).is_some()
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

/// Adds the prices of `other` for the items that have none.
pub fn add_prices(settings: &mut Settings, other: &Settings) {
    for (key, price) in other {
        if key.starts_with(PRICE) && get(settings, key).is_empty() {
            settings.push((key.clone(), price.clone()));
        }
    }
}
