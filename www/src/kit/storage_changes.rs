//! Lets a list follow what other tabs save.

use gloo_events::EventListener;
use yew::prelude::*;

/// A number that changes whenever another tab writes to browser storage.
#[hook]
pub fn use_storage_changes() -> u32 {
    let count = use_state(|| 0);
    let setter = count.setter();
    use_effect_with((), move |()| {
        let mut seen = 0;
        let listener = web_sys::window().map(|window| {
            EventListener::new(&window, "storage", move |_| {
                seen += 1;
                setter.set(seen);
            })
        });
        move || drop(listener)
    });
    *count
}
