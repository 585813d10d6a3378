//! Opens and saves local files. Nothing is uploaded.

use js_sys::{Array, Promise};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, BlobPropertyBag, CanvasRenderingContext2d, FormData, HtmlAnchorElement,
    HtmlCanvasElement, HtmlFormElement, HtmlImageElement, Url, UrlSearchParams,
};
use yew::NodeRef;

/// Downloads `text` as a file, and returns whether the download was started.
pub fn save(name: &str, media_type: &str, text: &str) -> bool {
    text_blob(media_type, text).and_then(|blob| download_blob(name, &blob)).is_some()
}

fn text_blob(media_type: &str, text: &str) -> Option<Blob> {
    let options = BlobPropertyBag::new();
    options.set_type(media_type);
    Blob::new_with_str_sequence_and_options(&Array::of1(&text.into()), &options).ok()
}

fn download_blob(name: &str, blob: &Blob) -> Option<()> {
    let url = Url::create_object_url_with_blob(blob).ok()?;
    download_url(name, &url)?;
    // Give the browser time to read the blob before revoking its URL.
    gloo_timers::callback::Timeout::new(10_000, move || {
        let _ = Url::revoke_object_url(&url);
    })
    .forget();
    Some(())
}

/// Starts a download by clicking a temporary link.
fn download_url(name: &str, url: &str) -> Option<()> {
    let document = super::dom::document()?;
    let link: HtmlAnchorElement = document.create_element("a").ok()?.dyn_into().ok()?;
    link.set_href(url);
    link.set_download(name);
    link.click();
    Some(())
}

/// Derives a file name from the first eight words of a plan's name.
pub fn file_name(plan_name: &str) -> String {
    let words: String =
        plan_name.chars().map(|c| if c.is_alphanumeric() { c } else { ' ' }).collect();
    let words: Vec<&str> = words.split_whitespace().take(8).collect();
    if words.is_empty() {
        "plan.headroom.json".to_owned()
    } else {
        format!("{}.headroom.json", words.join("-").to_ascii_lowercase())
    }
}

/// Rasterizes an SVG at twice its size, and downloads it as a PNG. Returns `None` on failure.
pub async fn save_as_png(name: &str, svg: &str) -> Option<()> {
    let url = Url::create_object_url_with_blob(&text_blob("image/svg+xml", svg)?).ok()?;
    let image = HtmlImageElement::new().ok()?;
    image.set_src(&url);
    let decoded = JsFuture::from(image.decode()).await;
    let _ = Url::revoke_object_url(&url);
    decoded.ok()?;
    let canvas = super::dom::document()?.create_element("canvas").ok()?;
    let canvas: HtmlCanvasElement = canvas.dyn_into().ok()?;
    canvas.set_width(2 * image.natural_width());
    canvas.set_height(2 * image.natural_height());
    let context = canvas.get_context("2d").ok()??;
    let context: CanvasRenderingContext2d = context.dyn_into().ok()?;
    let (width, height) = (canvas.width().into(), canvas.height().into());
    context
        .draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)
        .ok()?;
    // Use a blob, because Chromium sometimes silently drops the download of a `data:` URL.
    let png = Promise::new(&mut |resolve, _| {
        // On failure, resolve with `undefined`, which fails the cast below.
        if canvas.to_blob(&resolve).is_err() {
            let _ = resolve.call0(&JsValue::UNDEFINED);
        }
    });
    let png: Blob = JsFuture::from(png).await.ok()?.dyn_into().ok()?;
    download_blob(name, &png)
}

/// The fields of a form with these names, as a URL-encoded string.
pub fn encode_fields(form: &NodeRef, names: &[String]) -> Option<String> {
    let data = FormData::new_with_form(&form.cast::<HtmlFormElement>()?).ok()?;
    let fields = UrlSearchParams::new().ok()?;
    for name in names {
        if let Some(value) = data.get(name).as_string() {
            fields.set(name, &value);
        }
    }
    Some(fields.to_string().into())
}
