//! A file input that looks like a button.

use web_sys::{FileList, HtmlInputElement};
use yew::prelude::*;

/// The label of the button, and the receiver of its files.
#[derive(Properties, PartialEq)]
pub struct FileButtonProps {
    pub label: AttrValue,
    /// Receives at least one file. The list is emptied afterwards.
    pub on_files: Callback<FileList>,
    #[prop_or_default]
    pub multiple: bool,
    #[prop_or_default]
    pub class: Classes,
}

/// A button that opens the browser's file chooser.
#[component]
pub fn FileButton(props: &FileButtonProps) -> Html {
    let on_files = props.on_files.clone();
    let onchange = move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        if let Some(files) = input.files().filter(|files| files.length() > 0) {
            on_files.emit(files);
        }
        // Otherwise, choosing the same file again would fire no event.
        input.set_value("");
    };
    html! {
        <label class={classes!("button", "file-button", props.class.clone())}>
            { &props.label }<input type="file" class="hidden" multiple={props.multiple} {onchange} />
        </label>
    }
}
