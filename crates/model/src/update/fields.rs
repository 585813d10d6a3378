//! Copies the stated fields of a plan, a host, a VM or a pool.

use super::stated::Stated;
use crate::settings::HasSettings;
use crate::settings::fields::Field;

/// The fields of one type, prepared for many rows.
pub(super) struct Fields<T: HasSettings> {
    blank: T,
    /// Each field, and whether the input states it even if it is blank.
    fields: Vec<(&'static Field<T>, bool)>,
}

impl<T: HasSettings> Fields<T> {
    /// All fields except those whose name starts with one of `excluded`.
    pub(super) fn new(stated: &Stated, excluded: &[&str]) -> Fields<T> {
        let fields = T::fields().filter(|field| !is_among(field, excluded));
        Fields {
            blank: T::plain(),
            fields: fields.map(|field| (field, stated.has_field(field.path))).collect(),
        }
    }

    pub(super) fn is_blank(&self, field: &Field<T>, owner: &T) -> bool {
        field.entered(owner) == field.entered(&self.blank)
    }

    /// Gives `target` the values that `input` states.
    pub(super) fn copy(&self, input: &T, target: &mut T) {
        for (field, is_stated) in &self.fields {
            let value = field.entered(input);
            if value != field.entered(target) && (*is_stated || !self.is_blank(field, input)) {
                field.enter(target, value);
            }
        }
    }

    /// The fields whose values differ.
    pub(super) fn differing(&self, a: &T, b: &T) -> impl Iterator<Item = &'static Field<T>> {
        self.fields
            .iter()
            .map(|(field, _)| *field)
            .filter(move |field| field.entered(a) != field.entered(b))
    }
}

/// Whether the path of a field, without the prefix of its owner, starts with one of `names`.
pub(super) fn is_among<T: HasSettings>(field: &Field<T>, names: &[&str]) -> bool {
    names.iter().any(|name| field.path[T::PREFIX.len()..].starts_with(name))
}
