//! Measures one migration between two local QEMU processes.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

use headroom_migration::dirtying::Pattern;
use serde_json::{Value, json};

use super::case::{Bottleneck, Case, Measurement};
use super::qmp::{QemuResult, Qmp};

/// The guest's source code, which `nasm` assembles into a boot sector.
const GUEST: &str = include_str!("guest.asm");
/// The monitor command that reads the guest's count of dirtied pages.
const PAGE_COUNTER: &str = "xp /1gx 0x6000";

/// A QEMU process that is killed on drop.
pub struct Machine {
    process: Child,
    pub qmp: Qmp,
}

impl Drop for Machine {
    fn drop(&mut self) {
        // The process may have exited already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// Measures one case, with temporary files in `folder`. Changes the loopback interface only if
/// `links` is set.
pub fn measure(case: &Case, folder: &Path, links: bool) -> QemuResult<Measurement> {
    let guest = assemble(case, folder, &[])?;
    if links {
        limit_link(case)?;
    }
    let load = load();
    let (serial, target_serial) = (folder.join("serial"), folder.join("silent"));
    let mut source = start(case, folder, "source", [&guest, &serial], None, false)?;
    wait_until_filled(&serial)?;
    let mut target = start(case, folder, "target", [&guest, &target_serial], None, true)?;
    let (dirty_rate, times_ms) = migrate(case, &mut source.qmp, &mut target.qmp)?;
    Ok(Measurement { dirty_rate, times_ms, load })
}

/// The machine's load average.
pub fn load() -> f64 {
    let load = fs::read_to_string("/proc/loadavg").unwrap_or_default();
    let load = load.split(' ').next().and_then(|word| word.parse().ok());
    load.unwrap_or_default()
}

/// Runs the migration. Returns the dirty rate and the times, as defined in [`Measurement`].
fn migrate(case: &Case, source: &mut Qmp, target: &mut Qmp) -> QemuResult<(f64, Option<[f64; 3]>)> {
    let mut capabilities = vec![json!({"capability": "events", "state": true})];
    if case.auto_converge {
        capabilities.push(json!({"capability": "auto-converge", "state": true}));
    }
    let bandwidth = match case.bottleneck {
        Bottleneck::Link => 100_000_000_000,
        Bottleneck::Cap => case.bandwidth * 1_000_000,
    };
    source.execute("migrate-set-capabilities", json!({"capabilities": capabilities}))?;
    source.execute(
        "migrate-set-parameters",
        json!({"downtime-limit": case.downtime_ms, "max-bandwidth": bandwidth}),
    )?;
    let address = "tcp:127.0.0.1:17171";
    target.execute("migrate-incoming", json!({"uri": address}))?;
    sleep(Duration::from_secs(1));
    let (initial_pages, begin) = (dirtied_pages(source)?, Instant::now());
    source.execute("migrate", json!({"uri": address}))?;
    let timeout = Duration::from_secs(if case.auto_converge { 60 } else { 20 });
    loop {
        let state = source.execute("query-migrate", json!({}))?;
        let total = state["total-time"].as_f64().unwrap_or_default();
        match state["status"].as_str() {
            Some("completed") if total > 0.0 => {
                return read_results(source, target, &state, initial_pages);
            }
            Some("failed" | "cancelled") => return Err(state.to_string()),
            _ if begin.elapsed() > timeout => {
                let pages = dirtied_pages(source)? - initial_pages;
                let dirty_rate = pages * 4096.0 / 1e6 / begin.elapsed().as_secs_f64();
                return Ok((dirty_rate, None));
            }
            _ => sleep(Duration::from_millis(20)),
        }
    }
}

fn read_results(
    source: &mut Qmp,
    target: &mut Qmp,
    state: &Value,
    initial_pages: f64,
) -> QemuResult<(f64, Option<[f64; 3]>)> {
    let timeout = Duration::from_secs(10);
    let stop = source.event_time("STOP", timeout)?;
    let resume = target.event_time("RESUME", timeout)?;
    let (Some(stop), Some(resume)) = (stop, resume) else {
        return Err("no STOP or RESUME was reported".to_owned());
    };
    let total = state["total-time"].as_f64().unwrap_or_default();
    let downtime = state["downtime"].as_f64().unwrap_or_default();
    // The source has been paused since `STOP`, so its counter covers only the time before that.
    let pages = dirtied_pages(source)? - initial_pages;
    let running_seconds = ((total - downtime) / 1e3).max(1e-3);
    let blackout = (resume - stop) * 1e3;
    Ok((pages * 4096.0 / 1e6 / running_seconds, Some([total, downtime, blackout])))
}

fn dirtied_pages(qmp: &mut Qmp) -> QemuResult<f64> {
    read_counter(qmp, PAGE_COUNTER)
}

/// Reads one of the guest's counters with this monitor command.
pub fn read_counter(qmp: &mut Qmp, command: &str) -> QemuResult<f64> {
    let response = qmp.execute("human-monitor-command", json!({"command-line": command}))?;
    let text = response.as_str().unwrap_or_default();
    let digits = text.split("0x").last().unwrap_or_default().trim();
    u64::from_str_radix(digits, 16)
        .map(|pages| pages as f64)
        .map_err(|_| format!("The guest's counter cannot be read: {text}"))
}

/// Assembles the guest, and returns the path of its boot image.
pub fn assemble(case: &Case, folder: &Path, extra_defines: &[(&str, u64)]) -> QemuResult<PathBuf> {
    let (source, image) = (folder.join("guest.asm"), folder.join("guest.img"));
    fs::write(&source, GUEST).map_err(|error| error.to_string())?;
    let define = |name: &str, value: u64| format!("-D{name}={value}");
    run(Command::new("nasm")
        .args(["-f", "bin", "-o"])
        .arg(&image)
        .arg(define("FILL_MIB", case.fill_mib))
        .arg(define("WINDOW_MIB", case.window_mib))
        .arg(define("PAGES_PER_TICK", case.pages_per_tick))
        .arg(define("RANDOM", u64::from(case.pattern == Pattern::Random)))
        .args(extra_defines.iter().map(|(name, value)| define(name, *value)))
        .arg(&source))?;
    Ok(image)
}

/// Brings up the loopback interface of a new network namespace.
///
/// Fails if the interface is already up, because other programs may then be using it.
pub fn claim_loopback() -> QemuResult<()> {
    let listing = Command::new("ip")
        .args(["link", "show", "dev", "lo", "up"])
        .output()
        .map_err(|error| format!("`ip` could not be started: {error}."))?;
    let is_down = listing.status.success() && listing.stdout.trim_ascii().is_empty();
    if !is_down {
        return Err("`--links` needs a new network namespace. Run it with `unshare -n`.".to_owned());
    }
    run(Command::new("ip").args(["link", "set", "lo", "up"]))
}

/// Sets or removes the rate limit of the loopback interface, as the case requires.
///
/// This discards the interface's root qdisc, so [`claim_loopback`] must have succeeded.
pub fn limit_link(case: &Case) -> QemuResult<()> {
    let rate = format!("{}bit", case.bandwidth * 8_000_000);
    let limit = ["rate", &rate, "burst", "256k", "latency", "100ms"];
    match case.bottleneck {
        Bottleneck::Link => run(Command::new("tc")
            .args(["qdisc", "replace", "dev", "lo", "root", "tbf"])
            .args(limit)),
        Bottleneck::Cap => {
            // There may be none to remove.
            let _ = Command::new("tc")
                .args(["qdisc", "del", "dev", "lo", "root"])
                .stderr(Stdio::null())
                .status();
            Ok(())
        }
    }
}

/// Starts QEMU with a boot image, a file for its serial port and, optionally, a data disk.
pub fn start(
    case: &Case,
    folder: &Path,
    name: &str,
    [guest, serial]: [&Path; 2],
    disk: Option<&Path>,
    is_incoming: bool,
) -> QemuResult<Machine> {
    let socket = folder.join(format!("{name}.sock"));
    let _ = fs::remove_file(&socket);
    let mut command = Command::new("qemu-system-x86_64");
    command
        .args(["-accel", "tcg,thread=multi", "-smp", "1", "-m"])
        .arg(case.memory_mib().to_string())
        .args(["-nodefaults", "-display", "none", "-monitor", "none", "-serial"])
        .arg(format!("file:{}", serial.display()))
        .arg("-drive")
        .arg(format!("file={},format=raw,if=ide,snapshot=on", guest.display()))
        .arg("-qmp")
        .arg(format!("unix:{},server=on,wait=off", socket.display()))
        .stdin(Stdio::null())
        .stdout(Stdio::null());
    if let Some(disk) = disk {
        let options = "format=raw,if=ide,index=2,id=data,cache=unsafe";
        command.arg("-drive");
        command.arg(format!("file={},{options}", disk.display()));
    }
    if is_incoming {
        command.args(["-incoming", "defer"]);
    }
    let process = command.spawn().map_err(|error| format!("qemu-system-x86_64: {error}"))?;
    match Qmp::connect(&socket) {
        Ok(qmp) => Ok(Machine { process, qmp }),
        Err(error) => {
            let mut process = process;
            let _ = process.kill();
            let _ = process.wait();
            Err(error)
        }
    }
}

/// Waits until the guest reports on its serial port that it has filled its memory.
pub fn wait_until_filled(serial: &Path) -> QemuResult<()> {
    let begin = Instant::now();
    while begin.elapsed() < Duration::from_secs(60) {
        if fs::read(serial).is_ok_and(|text| text.contains(&b'!')) {
            return Ok(());
        }
        sleep(Duration::from_millis(50));
    }
    Err("The guest did not fill its memory within a minute.".to_owned())
}

/// Runs a command that must succeed.
pub fn run(command: &mut Command) -> QemuResult<()> {
    let name = command.get_program().to_string_lossy().into_owned();
    match command.status() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("`{name}` failed ({status}).")),
        Err(error) => Err(format!("`{name}` could not be started: {error}.")),
    }
}
