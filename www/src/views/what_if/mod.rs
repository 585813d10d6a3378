//! The views for what-if analyses. Their inputs are stored in the URL.
//!
//! | Module | Content |
//! |---|---|
//! | [`add_vms`], [`vm_form`] | Whether new VMs fit, and the rows that describe them |
//! | [`host_down`], [`host_choice`] | The steps for hosts that leave the cluster, and their selection |
//! | [`parts`] | The headline, the steps and the chart of both views |

mod add_vms;
mod command;
mod host_choice;
mod host_down;
mod parts;
mod vm_form;

pub use add_vms::view as add_vms_view;
pub use host_down::view as host_down_view;
