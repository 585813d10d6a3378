//! Model-written sample inventories in every supported format.

pub mod collected;
pub mod inventories;
pub mod platforms;
pub mod typed;
