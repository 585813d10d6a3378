//! Reads the date of an export from the sheet vMetaData, which has a row for each vCenter server.

use headroom_model::model::InventoryDate;

use crate::cells::mapped_table::MappedTable;
use crate::facts::Origin;
use crate::formats::rvtools::{FORMATS, METADATA};
use crate::headers::columns::Column::{Detail, Source};
use crate::inventory::Inventory;
use crate::vendors::{has_format, rows};

/// Gives each cluster the date of its server. If its rows name none of those servers, the earliest date applies.
pub(super) fn apply(inventory: &mut Inventory, tables: &[MappedTable<'_>]) {
    let dates = Vec::from_iter(
        rows(tables, METADATA)
            .map(|entry| (entry.text_or_empty(Source), entry.text(Detail).and_then(parse))),
    );
    if dates.is_empty() {
        return;
    }
    let exported = tables.iter().filter(|table| has_format(table, FORMATS));
    let origins = Vec::from_iter(exported.flat_map(|table| inventory.origins_of(table)));
    let is_of = |origin: &Origin, server: &str| origin.cluster.source.eq_ignore_ascii_case(server);
    for origin in origins {
        let has_own = dates.iter().any(|(server, _)| is_of(&origin, server));
        let applying = dates.iter().filter(|(server, _)| !has_own || is_of(&origin, server));
        for date in applying.filter_map(|(_, date)| *date) {
            inventory.set_date(origin.clone(), date);
        }
    }
}

/// Reads a spreadsheet's date, or a text that starts with the year. Other texts are ambiguous.
fn parse(cell: &str) -> Option<InventoryDate> {
    let serial = cell.split(' ').next()?.replace(',', ".").parse().ok();
    let text = serial.and_then(from_serial);
    let text = text.unwrap_or_else(|| cell.replace('/', "-").replacen(' ', "T", 1));
    InventoryDate::parse(&text).or_else(|| InventoryDate::parse(text.get(..10)?))
}

/// Converts the days since 1899-12-30, as spreadsheets count them, for the years 2000 to 2099.
fn from_serial(serial: f64) -> Option<String> {
    const YEAR_2000: u64 = 36_526;
    const DAY: u64 = 86_400;
    let seconds = (serial * DAY as f64).round() as u64;
    let (mut days, time) = ((seconds / DAY).checked_sub(YEAR_2000)?, seconds % DAY);
    for year in 2000..2100 {
        let february = 28 + u64::from(year % 4 == 0);
        for (month, length) in (1..).zip([31, february, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]) {
            if days < length {
                let [day, hour, minute, second] =
                    [days + 1, time / 3600, time / 60 % 60, time % 60];
                return Some(format!(
                    "{year}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}"
                ));
            }
            days -= length;
        }
    }
    None
}
