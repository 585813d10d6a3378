//! Identifies an input of the plan, so that a result can link to it.

use serde::{Deserialize, Serialize};

use crate::base::problem::Place;

/// An input of the plan, by the path of its field in a document.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum InputPlace {
    /// A plan-wide setting.
    Setting(String),
    /// A field of the host group at this index.
    Host(usize, String),
    /// A field of the VM group at this index.
    Vm(usize, String),
    /// A field of the additional pool at this index.
    Pool(usize, String),
    /// A field of the service at this index.
    Service(usize, String),
}

impl InputPlace {
    /// Returns the input at a problem's location, or `None` if that location is not a field.
    pub fn from_place(place: &Place) -> Option<InputPlace> {
        match *place {
            Place::Field(path) => Some(InputPlace::Setting(path.to_owned())),
            Place::Host(index, path) => Some(InputPlace::Host(index, path.to_owned())),
            Place::Vm(index, path) => Some(InputPlace::Vm(index, path.to_owned())),
            Place::Pool(index, path) => Some(InputPlace::Pool(index, path.to_owned())),
            Place::Service(index, path) => Some(InputPlace::Service(index, path.to_owned())),
            Place::Plan | Place::Row(_) | Place::Text => None,
        }
    }
}
