//! Model-written sample inventories in every supported format.

pub mod inventories;
pub mod platforms;
