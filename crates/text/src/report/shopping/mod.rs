//! The shopping list: what the chosen fixes and options buy, with optional prices.
//!
//! Invariant: every part is in one row. The memory of a new host is no memory upgrade.

pub mod identity;
mod items;

use headroom_model::base::words::{counted, list};
use headroom_model::units::{Memory, Money};
use serde::{Deserialize, Serialize};

pub use items::{fix_items, option_items};

/// The headers of the list.
pub const HEADERS: [&str; 5] = ["Cluster", "Item", "Quantity", "Unit price", "Price"];

/// What an item is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ItemKind {
    /// A new host.
    Host,
    /// This much memory for one present host.
    Memory(Memory),
    /// GPUs for one present host.
    Gpu,
    /// A drive, or disk space.
    Storage,
    /// A witness, a quorum device or a tie-breaker.
    Witness,
    /// The network of one host.
    Network,
    /// A license.
    License,
}

/// Something to buy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Item {
    /// What it is.
    pub kind: ItemKind,
    /// The description of one unit, such as `Host with 256 GiB and 32 cores`.
    pub name: String,
    /// The number of units.
    pub quantity: u64,
    /// The price of one unit, if it was entered.
    pub price: Option<Money>,
    /// Whether that price is part of a sizing option. The list cannot change it then, so that both agree.
    pub is_quoted: bool,
}

impl Item {
    fn quoted(self, price: Option<Money>) -> Item {
        Item { price, is_quoted: price.is_some(), ..self }
    }

    /// The price of all units.
    pub fn total(&self) -> Option<Money> {
        self.price.map(|price| price.times(self.quantity))
    }
}

/// The items of several clusters, each with the name of its cluster.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct ShoppingList(pub Vec<(String, Item)>);

impl ShoppingList {
    fn items(&self) -> impl Iterator<Item = &Item> {
        self.0.iter().map(|(_, item)| item)
    }

    fn quantity(&self, kind: ItemKind) -> u64 {
        self.items().filter(|item| item.kind == kind).map(|item| item.quantity).sum()
    }

    /// The number of new hosts.
    pub fn hosts(&self) -> u64 {
        self.quantity(ItemKind::Host)
    }

    /// The memory for present hosts.
    pub fn upgrades(&self) -> Memory {
        self.items().fold(Memory::ZERO, |sum, item| match item.kind {
            ItemKind::Memory(memory) => sum.plus(memory.times(item.quantity)),
            _ => sum,
        })
    }

    /// The sum of the rows that have a price. `None` if none has one.
    pub fn total(&self) -> Option<Money> {
        self.items().find_map(Item::total)?;
        Some(self.items().filter_map(Item::total).sum())
    }

    /// The label of that sum, which says what it omits.
    pub fn total_label(&self) -> String {
        match self.items().filter(|item| item.price.is_none()).count() as u64 {
            0 => "Total".to_owned(),
            rows => format!(
                "Total, without {} no price",
                counted(rows, "row that has", "rows that have")
            ),
        }
    }

    /// The cells of each row, and of the total if there is one.
    pub fn cells(&self, money: fn(Money) -> String) -> Vec<[String; 5]> {
        let show = |amount: Option<Money>| amount.map(money).unwrap_or_default();
        let rows = self.0.iter().map(|(cluster, item)| {
            [
                cluster.clone(),
                item.name.clone(),
                item.quantity.to_string(),
                show(item.price),
                show(item.total()),
            ]
        });
        let total = self.total().map(|total| {
            [self.total_label(), String::new(), String::new(), String::new(), money(total)]
        });
        rows.chain(total).collect()
    }

    /// The whole list in a sentence or two.
    pub fn summary(&self) -> String {
        let counted_kind = |kind, singular, plural| {
            Some(self.quantity(kind))
                .filter(|units| *units > 0)
                .map(|units| counted(units, singular, plural))
        };
        let named_kind = |kind, name: &str| (self.quantity(kind) > 0).then(|| name.to_owned());
        let upgrades = Some(self.upgrades()).filter(|memory| *memory > Memory::ZERO);
        let parts = [
            counted_kind(ItemKind::Host, "new host", "new hosts"),
            upgrades.map(|memory| format!("{memory} of memory for existing hosts")),
            named_kind(ItemKind::Storage, "disk space"),
            counted_kind(ItemKind::Witness, "witness", "witnesses"),
            named_kind(ItemKind::Network, "faster network links"),
            named_kind(ItemKind::License, "licenses"),
        ];
        let total = self
            .total()
            .map_or(String::new(), |total| format!(" {}: {total}.", self.total_label()));
        match list(parts.into_iter().flatten(), usize::MAX).as_str() {
            "" => "There is nothing to buy.".to_owned(),
            parts => format!("Buy {parts}.{total}"),
        }
    }
}
