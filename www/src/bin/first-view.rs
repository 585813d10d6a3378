//! Prints the web app's prerendered first view, which the build inserts into `index.html`.

fn main() {
    print!("{}", headroom_www::first_view());
}
