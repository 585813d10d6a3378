//! Generates the prerendered first view, which `cargo xtask dist` inserts into `index.html`.
//!
//! It is a committed file, so that building the site needs no native build of the core.

use super::*;
use crate::browser::prerendered;

const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/generated/first-view.html");

/// The HTML of a first visit, followed by the encoded answers for its example.
///
/// It is visible before any other file has loaded, and lets the app start without waiting for a worker.
pub fn html() -> String {
    let assess_starter = || run_sync(Assess, &crate::views::starter_plan());
    let view = render::<App>(move || {
        let starter = Some(Rc::new(assess_starter()));
        let start = StartupInputs { starter, ..StartupInputs::for_example(Rc::default()) };
        AppProps { start: Rc::new(start) }
    });
    view + &prerendered::data_element(&assess_starter())
}

#[test]
fn generated_file_is_current() {
    let text = html() + "\n";
    if std::env::var("HEADROOM_BLESS").is_ok_and(|value| value == "1") {
        std::fs::write(PATH, &text).unwrap();
    }
    assert!(
        std::fs::read_to_string(PATH).unwrap() == text,
        "www/generated/first-view.html is out of date. Rewrite it with \
         `HEADROOM_BLESS=1 cargo test -p headroom-www first_view`."
    );
}
