//! Runs the user's `kustomize`, `kubectl`, `helm` or `git`, without plugins and without a cluster.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{OnceLock, mpsc};
use std::thread;
use std::time::Duration;

use super::unrendered::{CORRECT_OR_EXCLUDE, Problem};
use crate::base::calendar::format_duration;
use crate::cli::inputs::files::read_stream;

const TIMEOUT: Duration = Duration::from_mins(2);
/// Maximum number of characters that are quoted from a tool's error.
const MAX_ERROR_CHARS: usize = 400;
/// Stands for the middle of a longer error.
pub(super) const ELLIPSIS: &str = " ... ";
const NULL_DEVICE: &str = if cfg!(windows) { "NUL" } else { "/dev/null" };

/// What kustomize may do. Plugins are always off.
#[derive(Debug, Clone, Copy)]
pub(super) struct KustomizeOptions {
    pub(super) remote_bases: bool,
    /// Whether it may use files outside its directory, as in Flux.
    pub(super) loads_any_file: bool,
    pub(super) runs_helm: bool,
}

/// Renders the kustomization in `dir`.
pub(super) fn kustomize(dir: &Path, options: KustomizeOptions) -> Result<String, Problem> {
    let KustomizeOptions { remote_bases, loads_any_file, runs_helm } = options;
    let dir = absolute(dir)?;
    for (program, subcommand) in [("kustomize", "build"), ("kubectl", "kustomize")] {
        let mut command = Command::new(program);
        command.arg(subcommand).arg(&dir);
        if loads_any_file {
            command.arg("--load-restrictor=LoadRestrictionsNone");
        }
        if runs_helm {
            command
                .arg("--enable-helm")
                .env("HELM_PLUGINS", NULL_DEVICE)
                .env("HELM_NO_PLUGINS", "1");
        }
        if !remote_bases {
            command.env("GIT_ALLOW_PROTOCOL", "");
        }
        if let Some(result) = run(program, command) {
            return result.map_err(|cause| Problem::new(cause, CORRECT_OR_EXCLUDE));
        }
    }
    Err(Problem::new("neither kustomize nor kubectl is on PATH", "install one"))
}

/// Returns the files in `dir` that Git tracks, relative to it. There are none without Git.
pub(super) fn tracked_files(dir: &Path) -> BTreeSet<PathBuf> {
    let mut command = Command::new("git");
    command.current_dir(dir).args(["-c", "core.fsmonitor=false", "ls-files", "-z"]);
    let listed = run("git", command).and_then(Result::ok).unwrap_or_default();
    listed.split_terminator('\0').map(PathBuf::from).collect()
}

/// Applies `work` to each item, on as many threads as there are CPUs. Results keep the order.
pub(super) fn in_parallel<T: Sync, R: Send + Sync>(
    items: &[T],
    work: impl Fn(&T) -> R + Sync,
) -> Vec<R> {
    let results: Vec<OnceLock<R>> = items.iter().map(|_| OnceLock::new()).collect();
    let next = AtomicUsize::new(0);
    let worker = || loop {
        let index = next.fetch_add(1, Ordering::Relaxed);
        let Some((item, result)) = items.get(index).zip(results.get(index)) else {
            break;
        };
        result.get_or_init(|| work(item));
    };
    let cpus = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        for _ in 0..cpus.min(items.len()) {
            scope.spawn(worker);
        }
    });
    results.into_iter().filter_map(OnceLock::into_inner).collect()
}

/// Options of `helm template`.
pub(crate) struct HelmOptions<'a> {
    pub(crate) release: Option<&'a str>,
    pub(crate) namespace: &'a str,
    pub(crate) values: &'a [PathBuf],
    /// Further flags, each with its value after `=`.
    pub(crate) flags: &'a [String],
}

/// Renders the chart in `dir`. Its dependencies are not downloaded.
pub(crate) fn helm(dir: &Path, options: &HelmOptions<'_>) -> Result<String, Problem> {
    let mut command = Command::new("helm");
    command.env("HELM_PLUGINS", NULL_DEVICE).env("HELM_NO_PLUGINS", "1");
    command.arg("template").arg(format!("--namespace={}", options.namespace));
    for file in options.values {
        // Helm parses the flag as CSV.
        let quoted = absolute(file)?.to_string_lossy().replace('"', "\"\"");
        command.arg(format!("--values=\"{quoted}\""));
    }
    command.args(options.flags).arg("--").args(options.release).arg(absolute(dir)?);
    let output =
        run("helm", command).ok_or_else(|| Problem::new("helm is not on PATH", "install it"))?;
    output.map_err(|cause| {
        Problem::new(cause, "run `helm dependency build`, specify --values, or exclude the chart")
    })
}

/// Returns a path that a tool cannot mistake for a flag, a URL or a chart in a repository.
fn absolute(path: &Path) -> Result<OsString, Problem> {
    let absolute = path.canonicalize().map_err(|error| {
        Problem::new(format!("{}: {error}", path.display()), CORRECT_OR_EXCLUDE)
    })?;
    Ok(absolute.into_os_string())
}

/// Returns the output of a command, or `None` if the program is not installed.
fn run(program: &str, mut command: Command) -> Option<Result<String, String>> {
    command.env("KUBECONFIG", NULL_DEVICE).stdin(Stdio::null());
    let result = match command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn() {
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
    let stdout = read_in_background(child.stdout.take());
    let stderr = read_in_background(child.stderr.take());
    let timed_out = |_| format!("no result after {}", format_duration(TIMEOUT));
    let output = stdout.recv_timeout(TIMEOUT).map_err(timed_out)??;
    let errors = stderr.recv_timeout(TIMEOUT).map_err(timed_out)??;
    let status = child.wait().map_err(|it| it.to_string())?;
    if status.success() {
        return Ok(output);
    }
    Err(summarize(&errors).unwrap_or_else(|| status.to_string()))
}

/// Puts a tool's error on one line. A long one loses its middle, because the cause comes last.
fn summarize(errors: &str) -> Option<String> {
    let is_error = |line: &str| line.to_lowercase().starts_with("error");
    let lines = errors.lines().skip(errors.lines().position(is_error).unwrap_or(0));
    let words: Vec<&str> = lines.flat_map(str::split_whitespace).collect();
    let mut chars: Vec<char> = words.join(" ").chars().collect();
    if chars.len() > MAX_ERROR_CHARS {
        let kept = MAX_ERROR_CHARS / 4;
        chars.splice(kept..chars.len() - 3 * kept, ELLIPSIS.chars());
    }
    (!chars.is_empty()).then(|| String::from_iter(chars))
}

fn read_in_background(
    pipe: Option<impl io::Read + Send + 'static>,
) -> mpsc::Receiver<Result<String, String>> {
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || sender.send(pipe.map_or_else(|| read_stream(io::empty()), read_stream)));
    receiver
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn summary_keeps_the_cause_at_the_end_of_a_long_error() {
        let errors = format!(
            "# Warning\nError: {}\n  must specify --enable-helm\n",
            "accumulating ".repeat(99)
        );
        let summary = summarize(&errors).unwrap();
        assert!(summary.starts_with("Error: accumulating"), "{summary}");
        assert!(
            summary.ends_with(" must specify --enable-helm") && summary.len() < 420,
            "{summary}"
        );
    }
}
