//! The dialog that lists the keyboard shortcuts.

use yew::prelude::*;

use crate::kit::Dialog;
use crate::views::routes::ROUTES;

const OTHERS: [(&str, &str); 13] = [
    ("Ctrl+Z", "Undo"),
    ("Ctrl+Shift+Z", "Redo"),
    ("Ctrl+V", "Import the clipboard"),
    ("Arrow keys", "Move between tabs or hosts"),
    ("F or Enter", "Fail or restore the selected host"),
    ("M", "Move a VM of the selected host with the arrow keys"),
    ("P", "Pin the VM being moved to that host"),
    (
        "Arrow keys, Enter",
        "Go to the next cell of an inventory table",
    ),
    (
        "Tab",
        "Go to the next cell after typing; otherwise leave the table",
    ),
    ("Ctrl+D", "Copy the value from the cell above"),
    ("Esc", "Discard what you typed in a cell"),
    ("/", "Search the rows of this view"),
    ("?", "Show this list"),
];

/// The list of keys.
pub fn keys(on_close: Callback<()>) -> Html {
    let views = ROUTES.iter().filter_map(|route| {
        let mut place = vec![route.section.entry().0, route.title];
        place.dedup();
        let keys = format!("G, then {}", route.letter?.to_uppercase());
        Some((keys, place.join(" › ")))
    });
    let others = OTHERS
        .iter()
        .map(|(key, does)| ((*key).to_owned(), (*does).to_owned()));
    let row = |(key, does): (String, String)| {
        html! { <tr><th scope="row"><kbd>{ key }</kbd></th><td>{ does }</td></tr> }
    };
    html! {
        <Dialog title="Keyboard shortcuts" {on_close}>
            <table><tbody>{ for others.chain(views).map(row) }</tbody></table>
            <form method="dialog"><button>{ "Close" }</button></form>
        </Dialog>
    }
}
