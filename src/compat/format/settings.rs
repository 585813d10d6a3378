//! Former names in `format::settings`.

/// A group of inputs.
#[deprecated = "use `headroom::format::settings::Fieldset`"]
pub type Part = super::Fieldset;

/// The form after a change.
#[deprecated = "use `headroom::format::settings::NextForm`"]
pub type Step = super::NextForm;
