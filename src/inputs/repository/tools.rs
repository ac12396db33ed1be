//! Runs the user's `kustomize`, `kubectl` or `helm`, without plugins and without a cluster.

use std::ffi::OsString;
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

use crate::inputs::files::read_stream;

const TIMEOUT: Duration = Duration::from_mins(2);
/// Maximum number of characters that are quoted from a tool's error.
const MAX_ERROR_CHARS: usize = 400;
const NULL_DEVICE: &str = if cfg!(windows) { "NUL" } else { "/dev/null" };

/// Renders the kustomization in `dir`. Plugins and Helm are off by default in both tools.
pub(crate) fn kustomize(dir: &Path, remote_bases: bool) -> Result<String, String> {
    let dir = absolute(dir)?;
    for (program, subcommand) in [("kustomize", "build"), ("kubectl", "kustomize")] {
        let mut command = Command::new(program);
        command.arg(subcommand).arg(&dir);
        if !remote_bases {
            command.env("GIT_ALLOW_PROTOCOL", "");
        }
        if let Some(result) = run(program, command) {
            return result;
        }
    }
    Err("neither kustomize nor kubectl is on PATH".to_owned())
}

/// Options of `helm template`.
pub(crate) struct HelmOptions<'a> {
    pub(crate) release: Option<&'a str>,
    pub(crate) namespace: &'a str,
    pub(crate) values: &'a [PathBuf],
}

/// Renders the chart in `dir`. Its dependencies are not downloaded.
pub(crate) fn helm(dir: &Path, options: &HelmOptions<'_>) -> Result<String, String> {
    let mut command = Command::new("helm");
    command
        .env("HELM_PLUGINS", NULL_DEVICE)
        .env("HELM_NO_PLUGINS", "1");
    command
        .arg("template")
        .arg(format!("--namespace={}", options.namespace));
    for file in options.values {
        // Helm parses the flag as CSV.
        let quoted = absolute(file)?.to_string_lossy().replace('"', "\"\"");
        command.arg(format!("--values=\"{quoted}\""));
    }
    command.arg("--").args(options.release).arg(absolute(dir)?);
    run("helm", command).unwrap_or_else(|| Err("helm is not on PATH".to_owned()))
}

/// Returns a path that a tool cannot mistake for a flag, a URL or a chart in a repository.
fn absolute(path: &Path) -> Result<OsString, String> {
    let absolute = path
        .canonicalize()
        .map_err(|it| format!("{}: {it}", path.display()))?;
    Ok(absolute.into_os_string())
}

/// Returns the output of a command, or `None` if the program is not installed.
fn run(program: &str, mut command: Command) -> Option<Result<String, String>> {
    command.env("KUBECONFIG", NULL_DEVICE).stdin(Stdio::null());
    let result = match command
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
    {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return None,
        Err(error) => Err(error.to_string()),
        Ok(mut child) => {
            let output = collect(&mut child);
            if output.is_err() {
                // The process may have exited already.
                let _ = child.kill().and_then(|()| child.wait());
            }
            output
        }
    };
    Some(result.map_err(|error| format!("{program} failed: {error}")))
}

fn collect(child: &mut Child) -> Result<String, String> {
    let (stdout, stderr) = (
        read_in_background(child.stdout.take()),
        read_in_background(child.stderr.take()),
    );
    let timed_out = |_| format!("no result after {} seconds", TIMEOUT.as_secs());
    let output = stdout.recv_timeout(TIMEOUT).map_err(timed_out)??;
    let errors = stderr.recv_timeout(TIMEOUT).map_err(timed_out)??;
    let status = child.wait().map_err(|it| it.to_string())?;
    if status.success() {
        return Ok(output);
    }
    let is_error = |line: &&str| line.to_lowercase().starts_with("error");
    let line = errors.lines().find(is_error).or(errors.lines().next());
    Err(line.map_or_else(
        || status.to_string(),
        |it| it.chars().take(MAX_ERROR_CHARS).collect(),
    ))
}

fn read_in_background(
    pipe: Option<impl io::Read + Send + 'static>,
) -> mpsc::Receiver<Result<String, String>> {
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || sender.send(pipe.map_or_else(|| Ok(String::new()), read_stream)));
    receiver
}
