//! Serves the development build on the loopback address, and rebuilds it when a source changes. If
//! a build fails, the last successful one is still served.

use std::net::{Ipv4Addr, TcpListener};
use std::sync::{Arc, PoisonError, RwLock};
use std::time::Instant;

use crate::failure::{Failure, TaskResult};
use crate::http::{self, StaticSite};
use crate::watch::SourceSnapshot;
use crate::web_app;
use crate::{development, dist};

/// Options of `cargo xtask serve`.
#[derive(Debug, PartialEq, clap::Args)]
pub struct Options {
    /// The port to listen on; another one if it is taken
    #[arg(long, default_value_t = 8080)]
    pub port: u16,
    /// Serve what `dist` wrote
    #[arg(long)]
    pub no_build: bool,
}

/// Serves the web app until the process exits.
pub fn run(options: &Options) -> TaskResult {
    let sources = SourceSnapshot::now();
    let site = SharedSite::new(if options.no_build {
        StaticSite::new(read_dist()?)
    } else {
        StaticSite::uncompressed(development::build()?)
    });
    let listener = listen(options.port)?;
    let address = listener
        .local_addr()
        .map_err(|error| Failure::new(format!("the server address cannot be read: {error}.")))?;
    println!("Headroom is at http://{address}/ (stop with Ctrl-C)");
    if !options.no_build {
        println!("Changed sources are rebuilt when you save them. Then reload the page.");
        let site = site.clone();
        std::thread::spawn(move || rebuild_on_change(&site, sources));
    }
    http::serve(listener, || site.current())
}

/// The site being served, which a rebuild replaces atomically.
#[derive(Clone)]
struct SharedSite(Arc<RwLock<Arc<StaticSite>>>);

impl SharedSite {
    fn new(site: StaticSite) -> Self {
        Self(Arc::new(RwLock::new(Arc::new(site))))
    }

    fn current(&self) -> Arc<StaticSite> {
        Arc::clone(&self.0.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn replace(&self, files: crate::site::Files) {
        let site = Arc::new(StaticSite::uncompressed(files));
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = site;
    }
}

fn rebuild_on_change(site: &SharedSite, mut sources: SourceSnapshot) {
    loop {
        sources.wait_for_change();
        sources = SourceSnapshot::now();
        let start = Instant::now();
        match development::build() {
            Ok(files) => {
                site.replace(files);
                println!("Built in {:.1} s. Reload the page.", start.elapsed().as_secs_f32());
            }
            Err(failure) => {
                println!("error: {failure}\nThe last good build is served until this is fixed.")
            }
        }
    }
}

fn read_dist() -> TaskResult<crate::site::Files> {
    let folder = dist::folder();
    if folder.join("index.html").is_file() {
        return web_app::static_files(&folder);
    }
    Err(Failure::new("dist/ is empty. Run `cargo xtask dist` first, or omit --no-build."))
}

/// Listens on the loopback address. Falls back to any free port if `port` is in use.
fn listen(port: u16) -> TaskResult<TcpListener> {
    let bind = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port));
    bind(port)
        .or_else(|error| {
            println!("Port {port} cannot be used ({error}). Using another port.");
            bind(0)
        })
        .map_err(|error| Failure::new(format!("no port on 127.0.0.1 can be used: {error}.")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn falls_back_to_a_free_loopback_port() {
        let first = listen(0).unwrap().local_addr().unwrap();
        let blocker = TcpListener::bind(first).unwrap();
        let second = listen(first.port()).unwrap().local_addr().unwrap();
        assert!(second.ip().is_loopback() && second.port() != first.port());
        drop(blocker);
    }
}
