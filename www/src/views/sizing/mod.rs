//! The sizing calculator.

use yew::prelude::*;

use super::Page;

/// The sizing calculator.
pub fn sizing(_: Page<'_>) -> Html {
    Html::default()
}
