//! The dialog that lists the keyboard shortcuts.

use yew::prelude::*;

use crate::kit::Dialog;
use crate::routes::ROUTES;

/// The keys and the description of each shortcut that does not open a view.
const SHORTCUTS: [(&str, &str); 12] = [
    ("Ctrl+Z", "Undo"),
    ("Ctrl+Shift+Z", "Redo"),
    ("Ctrl+V", "Import the clipboard"),
    ("Arrow keys", "Move between tabs or hosts"),
    ("← or →", "Select a VM in Placement"),
    ("↑ or ↓", "Move the selected VM to another host"),
    ("Arrow keys, Enter", "Go to the next cell of an inventory table"),
    ("Tab", "Go to the next cell after typing; otherwise leave the table"),
    ("Ctrl+D", "Copy the value from the cell above"),
    ("Esc", "Discard what you typed in a cell"),
    ("/", "Search the rows of this view"),
    ("?", "Show this list"),
];

/// Renders the dialog.
pub fn keys(on_close: Callback<()>) -> Html {
    let views = ROUTES.iter().filter_map(|route| {
        let mut breadcrumb = vec![route.section.title(), route.title];
        breadcrumb.dedup();
        let keys = format!("G, then {}", route.letter?.to_uppercase());
        Some((keys, breadcrumb.join(" › ")))
    });
    let general =
        SHORTCUTS.iter().map(|(key, description)| ((*key).to_owned(), (*description).to_owned()));
    let row = |(key, description): (String, String)| {
        html! { <tr><th scope="row"><kbd>{ key }</kbd></th><td>{ description }</td></tr> }
    };
    html! {
        <Dialog title="Keyboard shortcuts" {on_close}>
            <table><tbody>{ for general.chain(views).map(row) }</tbody></table>
            <form method="dialog"><button>{ "Close" }</button></form>
        </Dialog>
    }
}
