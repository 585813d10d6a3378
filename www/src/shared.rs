//! Reference-counted immutable values that are cheap to compare when a component renders.

use std::ops::Deref;
use std::rc::Rc;

use headroom_model::model::Plan;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A serializable `Rc` whose equality check compares the pointers before the values.
#[derive(Debug)]
pub struct Shared<T>(pub Rc<T>);

impl<T> Shared<T> {
    /// Shares a value.
    pub fn new(value: T) -> Shared<T> {
        Shared(Rc::new(value))
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Shared<T> {
        Shared(self.0.clone())
    }
}

impl<T: PartialEq> PartialEq for Shared<T> {
    fn eq(&self, other: &Shared<T>) -> bool {
        Rc::ptr_eq(&self.0, &other.0) || self.0 == other.0
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T: Default> Default for Shared<T> {
    fn default() -> Shared<T> {
        Shared::new(T::default())
    }
}

impl<T: Serialize> Serialize for Shared<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.serialize(serializer)
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Shared<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Shared<T>, D::Error> {
        T::deserialize(deserializer).map(Shared::new)
    }
}

impl<T> From<Rc<T>> for Shared<T> {
    fn from(value: Rc<T>) -> Shared<T> {
        Shared(value)
    }
}

/// An `Rc` that compares by pointer, as a cheap dependency of an effect. This is sufficient because
/// plans and reports are immutable.
#[derive(Clone)]
pub struct ByIdentity<T>(pub Rc<T>);

impl<T> PartialEq for ByIdentity<T> {
    fn eq(&self, other: &ByIdentity<T>) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// A context with the plan that the displayed results belong to.
#[derive(Debug, Clone)]
pub struct ShownPlan(pub Rc<Plan>);

impl PartialEq for ShownPlan {
    /// Plans are immutable, so comparing pointers is sufficient.
    fn eq(&self, other: &ShownPlan) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}
