//! Serves the development build on the loopback address, and rebuilds it when a source changes. If
//! a build fails, the last successful one is still served.

use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;
use std::sync::{Arc, PoisonError, RwLock};
use std::time::Instant;

use crate::failure::{Failure, TaskResult};
use crate::http::{self, StaticSite};
use crate::watch::SourceWatcher;
use crate::{development, dist, process, web_app};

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
    if options.no_build {
        let site = Arc::new(StaticSite::new(read_dist()?));
        return http::serve(announce(options.port)?, || Arc::clone(&site));
    }
    let xtask = std::env::current_exe()
        .map_err(|error| Failure::new(format!("the path of xtask cannot be read: {error}.")))?;
    let watcher = SourceWatcher::new(&crate::root());
    let site = SharedSite::new(build(&xtask)?);
    let listener = announce(options.port)?;
    match watcher {
        Ok(watcher) => {
            println!("Changed sources are rebuilt when you save them. Then reload the page.");
            let site = site.clone();
            std::thread::spawn(move || rebuild_on_change(&site, &watcher, &xtask));
        }
        Err(failure) => println!("warning: {failure} Restart the server after a change."),
    }
    http::serve(listener, || site.current())
}

/// Builds in a child process, because generating the bindings takes over a gigabyte of memory that
/// the server would keep.
fn build(xtask: &Path) -> TaskResult<StaticSite> {
    process::run(process::program(xtask).arg("site"))?;
    Ok(StaticSite::uncompressed(web_app::static_files(&development::folder())?))
}

/// Listens, and prints the address.
fn announce(port: u16) -> TaskResult<TcpListener> {
    let listener = listen(port)?;
    let address = listener
        .local_addr()
        .map_err(|error| Failure::new(format!("the server address cannot be read: {error}.")))?;
    println!("Headroom is at http://{address}/ (stop with Ctrl-C)");
    Ok(listener)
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

    fn replace(&self, site: StaticSite) {
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(site);
    }
}

fn rebuild_on_change(site: &SharedSite, watcher: &SourceWatcher, xtask: &Path) {
    while watcher.wait_for_change() {
        let start = Instant::now();
        match build(xtask) {
            Ok(built) => {
                site.replace(built);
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
