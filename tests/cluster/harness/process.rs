//! A child process that never outlives the test process, regardless of how that exits.

use std::ffi::OsStr;
use std::fs::File;
use std::io::Write as _;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::Duration;

/// Shell script that runs the command in `$@`, sends it each signal named on standard input, and
/// kills it when standard input closes. The kernel closes it if the test process is killed.
const SUPERVISOR: &str = r#"
exec 3<&0
"$@" 3<&- </dev/null &
child=$!
{
  while read -r signal <&3; do kill -s "$signal" "$child"; done
  kill -s KILL "$child"
} 2>/dev/null &
watcher=$!
wait "$child"
code=$?
kill -s KILL "$watcher" 2>/dev/null
exit "$code"
"#;

/// A running process and its log file.
pub(crate) struct Process {
    name: String,
    log: PathBuf,
    supervisor: Child,
}

impl Process {
    /// Starts `binary` and appends its output to `<dir>/<name>.log`.
    pub(crate) fn start<A: AsRef<OsStr>>(
        name: &str,
        dir: &Path,
        binary: &Path,
        arguments: impl IntoIterator<Item = A>,
    ) -> Self {
        let mut command = Command::new("sh");
        command
            // Makes Go processes collect garbage half as often, for 50% more memory. The tests are
            // CPU-bound.
            .env("GOGC", "200")
            .args(["-c", SUPERVISOR, "sh"])
            .arg(binary)
            .args(arguments);
        Self::spawn(name, dir, command)
    }

    fn spawn(name: &str, dir: &Path, mut command: Command) -> Self {
        let log = dir.join(format!("{name}.log"));
        let writer = File::options().create(true).append(true).open(&log);
        let writer = writer.unwrap_or_else(|error| panic!("{}: {error}", log.display()));
        let supervisor = command
            .stdin(Stdio::piped())
            .stdout(writer.try_clone().expect("the log file handle should be cloned"))
            .stderr(writer)
            // Ctrl-C should reach only the test process. The child exits when that does.
            .process_group(0)
            .spawn()
            .unwrap_or_else(|error| panic!("{name}: {error}"));
        Self { name: name.to_owned(), log, supervisor }
    }

    /// Sends a signal, such as `TERM`, `STOP` or `CONT`.
    pub(crate) fn signal(&self, signal: &str) {
        let mut input = self.supervisor.stdin.as_ref().expect("stdin should be open until drop");
        writeln!(input, "{signal}").unwrap_or_else(|error| panic!("{}: {error}", self.name));
    }

    /// Returns the exit status, or `None` while the process is running.
    pub(crate) fn exit_status(&mut self) -> Option<ExitStatus> {
        self.supervisor.try_wait().expect("the supervisor should be our child")
    }

    /// Returns the peak resident memory in KiB, if `/proc` reports it.
    pub(crate) fn peak_memory(&self) -> Option<u64> {
        self.status_kib("VmHWM:")
    }

    /// Returns the current resident memory in KiB, if `/proc` reports it.
    pub(crate) fn memory(&self) -> Option<u64> {
        self.status_kib("VmRSS:")
    }

    /// Returns the CPU time used so far, if `/proc` reports it.
    pub(crate) fn cpu_time(&self) -> Option<Duration> {
        let hundredths = self.proc_value("stat", |stat| {
            // User and system time are the 12th and 13th fields after the process name.
            let times = stat.rsplit_once(") ")?.1.split(' ').skip(11).take(2);
            times.map(|it| it.parse::<u64>().ok()).sum()
        })?;
        Some(Duration::from_millis(hundredths * 10))
    }

    pub(crate) fn status_kib(&self, key: &str) -> Option<u64> {
        self.proc_value("status", |status| {
            let value = status.lines().find_map(|line| line.strip_prefix(key));
            value?.trim().strip_suffix(" kB")?.parse().ok()
        })
    }

    /// Parses a value from a `/proc` file of the process. Takes the maximum over the supervisor's
    /// children, because the other child, a shell, has the smaller value.
    fn proc_value(&self, file: &str, parse: impl Fn(&str) -> Option<u64>) -> Option<u64> {
        let id = self.supervisor.id();
        let children = std::fs::read_to_string(format!("/proc/{id}/task/{id}/children")).ok()?;
        let value_of =
            |child| parse(&std::fs::read_to_string(format!("/proc/{child}/{file}")).ok()?);
        children.split_whitespace().filter_map(value_of).max()
    }

    /// Returns the output logged so far.
    pub(crate) fn log(&self) -> String {
        let bytes = std::fs::read(&self.log).unwrap_or_default();
        String::from_utf8_lossy(&bytes).into_owned()
    }

    /// Panics with the tail of the log if the process has exited.
    pub(crate) fn assert_running(&mut self) {
        if let Some(status) = self.exit_status() {
            let log = self.log();
            let lines: Vec<&str> = log.lines().rev().take(15).collect();
            let tail: Vec<&str> = lines.into_iter().rev().collect();
            panic!(
                "{} exited with {status}; tail of {}:\n{}",
                self.name,
                self.log.display(),
                tail.join("\n")
            );
        }
    }
}

impl Drop for Process {
    /// Kills the process and waits for it to exit.
    fn drop(&mut self) {
        drop(self.supervisor.stdin.take());
        // The supervisor is our child, and an error could only be ignored here.
        drop(self.supervisor.wait());
    }
}
