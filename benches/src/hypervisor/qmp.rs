//! A client for the QEMU Machine Protocol (QMP), which exchanges JSON lines over a socket.

use std::io::{BufRead, BufReader, ErrorKind, Write};
use std::os::unix::net::UnixStream;
use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

/// A result with an error message.
pub type QemuResult<T> = Result<T, String>;

/// A connection to one QEMU process, with the events received so far.
pub struct Qmp {
    reader: BufReader<UnixStream>,
    /// The incomplete line received so far, which must outlast a read timeout.
    line: Vec<u8>,
    events: Vec<Value>,
}

impl Qmp {
    /// Connects, retrying for up to ten seconds until the socket exists.
    pub fn connect(path: &Path) -> QemuResult<Qmp> {
        let begin = Instant::now();
        let stream = loop {
            match UnixStream::connect(path) {
                Ok(stream) => break stream,
                Err(_) if begin.elapsed() < Duration::from_secs(10) => {
                    sleep(Duration::from_millis(20));
                }
                Err(error) => return Err(format!("{}: {error}", path.display())),
            }
        };
        let mut qmp = Qmp { reader: BufReader::new(stream), line: Vec::new(), events: Vec::new() };
        // Skip the greeting.
        qmp.read_message(Duration::from_secs(10))?;
        qmp.execute("qmp_capabilities", json!({}))?;
        Ok(qmp)
    }

    /// Executes a command and returns its response.
    pub fn execute(&mut self, command: &str, arguments: Value) -> QemuResult<Value> {
        let line = json!({"execute": command, "arguments": arguments}).to_string() + "\n";
        let stream = self.reader.get_mut();
        stream.write_all(line.as_bytes()).map_err(|error| format!("{command}: {error}"))?;
        loop {
            let message = self
                .read_message(Duration::from_secs(60))?
                .ok_or_else(|| format!("{command}: no answer within a minute"))?;
            if let Some(response) = message.get("return") {
                return Ok(response.clone());
            }
            if let Some(error) = message.get("error") {
                return Err(format!("{command}: {error}"));
            }
        }
    }

    /// Waits for the first event with this name. Returns its Unix time in seconds, or `None` on
    /// timeout.
    pub fn event_time(&mut self, name: &str, timeout: Duration) -> QemuResult<Option<f64>> {
        let begin = Instant::now();
        loop {
            let found = self.events.iter().find(|event| event["event"] == name);
            if let Some(event) = found {
                let timestamp = &event["timestamp"];
                let part = |key: &str| timestamp[key].as_f64().unwrap_or_default();
                return Ok(Some(part("seconds") + part("microseconds") / 1e6));
            }
            if begin.elapsed() > timeout {
                return Ok(None);
            }
            self.read_message(Duration::from_millis(50))?;
        }
    }

    /// Reads the next message, or returns `None` on timeout. Events are also stored in `events`.
    fn read_message(&mut self, timeout: Duration) -> QemuResult<Option<Value>> {
        let socket_error = |error: std::io::Error| format!("QEMU's socket: {error}");
        let stream = self.reader.get_ref();
        stream.set_read_timeout(Some(timeout)).map_err(socket_error)?;
        match self.reader.read_until(b'\n', &mut self.line) {
            Ok(0) => Err("QEMU has ended.".to_owned()),
            Ok(_) => {
                let line = std::mem::take(&mut self.line);
                let message: Value =
                    serde_json::from_slice(&line).map_err(|error| error.to_string())?;
                if message.get("event").is_some() {
                    self.events.push(message.clone());
                }
                Ok(Some(message))
            }
            Err(error) if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::TimedOut) => {
                Ok(None)
            }
            Err(error) => Err(socket_error(error)),
        }
    }
}
