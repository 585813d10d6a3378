//! The `serve` subcommand, which serves the embedded web app on the loopback interface.
//!
//! `cargo xtask cli` builds the CLI with the web app in it.

use std::net::{Ipv4Addr, TcpListener};
use std::path::PathBuf;

use headroom_document::link;

use crate::answer::{Answer, Message, Output, Refusal};
use crate::assess::clusters;
use crate::overrides::Overrides;
use crate::terminal;

/// The description in the help.
pub const ABOUT: &str = if cfg!(feature = "page") {
    "Serve the web app on this machine"
} else {
    "Serve the web app (not included in this build)"
};

const AFTER_HELP: &str = "\
Examples:
  headroom serve
  headroom serve --port 9000 plan.json";

/// The arguments of `serve`.
#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub struct Arguments {
    /// A plan file, link or inventory for the printed address to open
    #[arg(value_name = "FILE")]
    files: Vec<PathBuf>,
    /// The cluster to use, if the inventory has several
    #[arg(long, value_name = "NAME")]
    cluster: Option<String>,
    /// The port to listen on; a free port is used if it is taken
    #[arg(long, default_value_t = 8080)]
    port: u16,
    #[command(flatten)]
    overrides: Overrides,
}

/// Serves the web app until the program is stopped.
pub fn run(arguments: &Arguments) -> Result<Answer, Refusal> {
    let fragment = match arguments.files.as_slice() {
        [] => String::new(),
        files => {
            let opened =
                clusters::find_one(files, arguments.cluster.as_deref(), &arguments.overrides)?;
            format!("#{}", link::encode(&opened.plan))
        }
    };
    if !cfg!(feature = "page") {
        let text = "This build has no web app. In the source folder, run “cargo xtask serve” or “cargo xtask cli”.";
        return Err(Message::error(text).into());
    }
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, arguments.port))
        .or_else(|_| TcpListener::bind((Ipv4Addr::LOCALHOST, 0)))
        .map_err(cannot_serve)?;
    let address = listener.local_addr().map_err(cannot_serve)?;
    terminal::write_output(&format!(
        "Headroom is at http://{address}/{fragment} (stop with Ctrl-C)\n"
    ))?;
    #[cfg(feature = "page")]
    page::serve(listener).map_err(cannot_serve)?;
    Ok(Answer::new(Output::File(String::new())))
}

fn cannot_serve(error: impl std::fmt::Display) -> Message {
    Message::error(format!("The web app cannot be served: {error}."))
}

#[cfg(feature = "page")]
mod page {
    use std::net::TcpListener;

    use rust_embed::Embed;
    use tiny_http::{Header, Request, Response, Server};

    /// The files that `cargo xtask dist` wrote.
    #[derive(Embed)]
    #[folder = "../dist"]
    #[exclude = "*.br"]
    #[exclude = "*.gz"]
    struct Page;

    pub fn serve(listener: TcpListener) -> Result<(), String> {
        let server = Server::from_listener(listener, None).map_err(|error| error.to_string())?;
        for request in server.incoming_requests() {
            std::thread::spawn(move || respond(request));
        }
        Ok(())
    }

    fn respond(request: Request) {
        let path = request.url().split(['?', '#']).next().unwrap_or_default();
        let name = match path.trim_start_matches('/') {
            "" => "index.html",
            name => name,
        };
        // Browsers often close a connection early, so a failed response is ignored.
        let _ = match Page::get(name) {
            None => request
                .respond(Response::from_string("There is no such file.\n").with_status_code(404)),
            Some(file) => {
                let header = |name: &str, value: &str| Header::from_bytes(name, value).ok();
                let headers = [
                    header("Content-Type", file.metadata.mimetype()),
                    header("Cache-Control", "no-cache"),
                    header("X-Content-Type-Options", "nosniff"),
                ];
                let response = Response::from_data(file.data);
                request.respond(headers.into_iter().flatten().fold(response, Response::with_header))
            }
        };
    }
}
