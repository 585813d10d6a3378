//! Serves site files over HTTP, in the best encoding that the browser accepts and with the headers
//! that a static host should send. Other requests are refused.

use std::collections::BTreeMap;
use std::net::TcpListener;

use tiny_http::{Header, Method, Request, Response, Server};

use crate::compress;
use crate::failure::{Failure, TaskResult};
use crate::site::{self, Files};

/// The files of a site, kept in memory by name.
pub struct StaticSite(BTreeMap<String, File>);

struct File {
    media_type: &'static str,
    cache_control: &'static str,
    hash: String,
    raw: Vec<u8>,
    /// The content in each encoding, the preferred one first.
    compressed: Vec<(&'static str, Vec<u8>)>,
}

/// An HTTP response that borrows its body from the site.
#[derive(Debug, PartialEq)]
struct Reply<'site> {
    status: u16,
    headers: Vec<(&'static str, String)>,
    body: &'site [u8],
}

impl StaticSite {
    /// Precompresses each file, as on a static host.
    pub fn new(site: Files) -> Self {
        let mut static_site = Self::uncompressed(site);
        for file in static_site.0.values_mut() {
            file.compressed =
                vec![("br", compress::brotli(&file.raw)), ("gzip", compress::gzip(&file.raw))];
        }
        static_site
    }

    /// Skips compression, which would take longer than a development build.
    pub fn uncompressed(site: Files) -> Self {
        Self(
            site.into_iter()
                .map(|(name, content)| (name.clone(), File::new(&name, content)))
                .collect(),
        )
    }

    /// Handles one request. `request_header` looks up a header by name.
    fn reply(
        &self,
        method: &Method,
        target: &str,
        request_header: impl Fn(&'static str) -> Option<String>,
    ) -> Reply<'_> {
        if *method != Method::Get && *method != Method::Head {
            return Reply::error(405, b"Only GET and HEAD.\n");
        }
        let path = target.split(['?', '#']).next().unwrap_or_default().trim_start_matches('/');
        let name = if path.is_empty() { "index.html" } else { path };
        let Some(file) = self.0.get(name) else {
            return Reply::error(404, b"There is no such file.\n");
        };
        let accepted = request_header("Accept-Encoding").unwrap_or_default();
        let (encoding, body) = file.encoded(&accepted);
        let etag = format!("\"{}{}\"", file.hash, encoding.unwrap_or_default());
        let mut headers = vec![
            ("Content-Type", file.media_type.to_owned()),
            ("Cache-Control", file.cache_control.to_owned()),
            ("ETag", etag.clone()),
            ("Vary", "Accept-Encoding".to_owned()),
            ("X-Content-Type-Options", "nosniff".to_owned()),
        ];
        if request_header("If-None-Match").is_some_and(|cached_tags| cached_tags.contains(&etag)) {
            return Reply { status: 304, headers, body: b"" };
        }
        headers.extend(encoding.map(|encoding| ("Content-Encoding", encoding.to_owned())));
        Reply { status: 200, headers, body }
    }
}

impl File {
    fn new(name: &str, raw: Vec<u8>) -> Self {
        let is_immutable = site::is_immutable(name, &raw);
        Self {
            media_type: site::media_type(name).unwrap_or("application/octet-stream"),
            cache_control: if is_immutable {
                "public, max-age=31536000, immutable"
            } else {
                "no-cache"
            },
            hash: site::hash(&raw),
            compressed: Vec::new(),
            raw,
        }
    }

    /// The best accepted encoding (`None` for uncompressed), and the content in that encoding.
    fn encoded(&self, accepted: &str) -> (Option<&'static str>, &[u8]) {
        let mut offered = self.compressed.iter();
        match offered.find(|(coding, _)| accepts(accepted, coding)) {
            Some((coding, content)) => (Some(coding), content),
            None => (None, &self.raw),
        }
    }
}

/// Whether an `Accept-Encoding` header names the coding and does not rule it out by `q=0`.
fn accepts(header: &str, coding: &str) -> bool {
    header.split(',').any(|item| {
        let mut parts = item.split(';').map(str::trim);
        let is_listed = parts.next().is_some_and(|name| name.eq_ignore_ascii_case(coding));
        let weight =
            parts.find_map(|part| part.strip_prefix("q=")).map_or(Ok(1.0), str::parse::<f32>);
        is_listed && weight.is_ok_and(|weight| weight > 0.0)
    })
}

impl Reply<'_> {
    fn error(status: u16, message: &'static [u8]) -> Reply<'static> {
        let headers = vec![
            ("Content-Type", "text/plain; charset=utf-8".to_owned()),
            ("Allow", "GET, HEAD".to_owned()),
        ];
        Reply { status, headers, body: message }
    }
}

/// Serves requests until the process exits. Calls `site` for each request, so that the files can be
/// replaced.
pub fn serve<S>(listener: TcpListener, site: impl Fn() -> S) -> TaskResult
where
    S: AsRef<StaticSite> + Send + 'static,
{
    let server = Server::from_listener(listener, None)
        .map_err(|error| Failure::new(format!("the web app cannot be served: {error}.")))?;
    for request in server.incoming_requests() {
        let site = site();
        std::thread::spawn(move || respond(request, site.as_ref()));
    }
    Ok(())
}

fn respond(request: Request, site: &StaticSite) {
    let request_header = |name: &'static str| {
        let entry = request.headers().iter().find(|header| header.field.equiv(name));
        entry.map(|header| header.value.to_string())
    };
    let reply = site.reply(request.method(), request.url(), request_header);
    let headers = reply.headers.iter();
    let headers =
        headers.filter_map(|(name, value)| Header::from_bytes(*name, value.as_str()).ok());
    let length = Some(reply.body.len());
    let response = Response::new(reply.status.into(), headers.collect(), reply.body, length, None)
        // Always send `Content-Length`, so that browsers can show progress.
        .with_chunked_threshold(usize::MAX);
    // Browsers often drop connections, which does not affect other requests.
    request.respond(response).ok();
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{Read, Write};
    use std::net::TcpStream;
    use std::sync::Arc;

    const SCRIPT: &str =
        "export const text = 'long enough to be compressed, compressed, compressed';";

    fn script_name() -> String {
        format!("main-{}.js", site::hash(SCRIPT.as_bytes()))
    }

    fn site() -> StaticSite {
        let files = [
            ("index.html".to_owned(), "<!doctype html>"),
            (script_name(), SCRIPT),
            ("x.wasm".to_owned(), "\0asm"),
        ];
        StaticSite::new(
            files.into_iter().map(|(name, text)| (name, text.as_bytes().to_vec())).collect(),
        )
    }

    fn get<'site>(
        site: &'site StaticSite,
        target: &str,
        request_headers: &[(&str, &str)],
    ) -> Reply<'site> {
        site.reply(&Method::Get, target, |name| {
            let value = request_headers.iter().find(|(key, _)| *key == name);
            value.map(|(_, value)| (*value).to_owned())
        })
    }

    fn header<'a>(reply: &'a Reply, name: &str) -> &'a str {
        let entry = reply.headers.iter().find(|(key, _)| *key == name);
        entry.map_or("", |(_, value)| value)
    }

    /// Requests `target` and asserts the value of a response header. An empty value means that it
    /// is absent.
    fn check_header(target: &str, request_headers: &[(&str, &str)], name: &str, expected: &str) {
        let site = site();
        assert_eq!(header(&get(&site, target, request_headers), name), expected, "{target} {name}");
    }

    #[test]
    fn sets_content_type_and_cache_control() {
        check_header("/", &[], "Content-Type", "text/html; charset=utf-8");
        check_header("/index.html?x", &[], "Cache-Control", "no-cache");
        check_header("/x.wasm", &[], "Content-Type", "application/wasm");
        check_header("/x.wasm", &[], "Cache-Control", "no-cache");
        let script = format!("/{}", script_name());
        check_header(&script, &[], "Content-Type", "text/javascript; charset=utf-8");
        check_header(&script, &[], "Cache-Control", "public, max-age=31536000, immutable");
    }

    #[test]
    fn the_best_accepted_encoding_is_chosen() {
        for (accepted, expected) in [
            ("gzip, deflate, br", "br"),
            ("gzip", "gzip"),
            ("br;q=0, gzip;q=0.5", "gzip"),
            ("", ""),
            ("identity", ""),
        ] {
            check_header("/", &[("Accept-Encoding", accepted)], "Content-Encoding", expected);
        }
    }

    #[test]
    fn matching_etag_returns_not_modified() {
        let site = site();
        let first = get(&site, "/", &[]);
        let etag = header(&first, "ETag");
        let second = get(&site, "/", &[("If-None-Match", etag)]);
        assert_eq!((second.status, second.body), (304, &b""[..]));
    }

    #[test]
    fn rejects_unknown_paths_and_methods() {
        for target in ["/../Cargo.toml", "//etc/passwd", "/src/lib.rs", "/%2e%2e/x"] {
            assert_eq!(get(&site(), target, &[]).status, 404, "{target}");
        }
        let post_status = site().reply(&Method::Post, "/", |_| None).status;
        assert_eq!(post_status, 405);
    }

    #[test]
    fn serves_several_requests_on_one_connection() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let mut client = TcpStream::connect(listener.local_addr().unwrap()).unwrap();
        let site = Arc::new(site());
        std::thread::spawn(move || serve(listener, move || Arc::clone(&site)));
        let requests =
            "HEAD / HTTP/1.1\r\nHost: x\r\n\r\nGET /nothing HTTP/1.1\r\nConnection: close\r\n\r\n";
        client.write_all(requests.as_bytes()).unwrap();
        let mut responses = String::new();
        client.read_to_string(&mut responses).unwrap();
        assert!(responses.starts_with("HTTP/1.1 200 OK\r\n"), "{responses}");
        assert!(responses.contains("\r\n\r\nHTTP/1.1 404 Not Found\r\n"), "{responses}");
        assert!(responses.ends_with("There is no such file.\n"), "{responses}");
    }
}
