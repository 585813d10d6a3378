//! Tests of the inventory importer.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)] // In tests they are assertions.

mod answers;
mod beside;
mod choices;
mod clusters;
mod collect;
mod csv;
mod described;
mod disks;
mod evidence;
mod facts;
mod file_order;
mod formats;
mod ganeti;
mod handwritten;
mod hostile;
mod in_doubt;
mod lacking;
mod languages;
mod left_out;
mod list;
mod meant;
mod merging;
mod named;
mod nothing_lost;
mod one_name;
mod overlooked;
mod people;
mod physical;
mod reach;
mod rules;
mod rules_of_tools;
mod states;
mod told_apart;
mod tools;
mod unread;
mod vendors;
mod whole;
