//! Notices printed commands that name no context. Pasted as they are, they would reach the current one, which may not be
//! the cluster that they are about.
//!
//! The text itself stays as it is, because it also quotes the commands in users' scripts.

use std::io::{self, Write};
use std::sync::atomic::{AtomicBool, Ordering};

static HAS_BARE_COMMAND: AtomicBool = AtomicBool::new(false);

/// Records whether the output contains a command without `--context`.
pub(super) fn observe(text: &str) {
    if text.lines().any(has_bare_command) {
        HAS_BARE_COMMAND.store(true, Ordering::Relaxed);
    }
}

/// Whether this process has printed a command that names no context.
pub(crate) fn has_printed_bare_command() -> bool {
    HAS_BARE_COMMAND.load(Ordering::Relaxed)
}

/// A command is between backticks, or on an indented line of its own.
fn has_bare_command(line: &str) -> bool {
    let indented = line.trim_start_matches('#').strip_prefix("  ").map(str::trim_start);
    let mut commands = line.split('`').skip(1).step_by(2).chain(indented);
    commands.any(|command| {
        let uses_cluster = command.starts_with("kubectl ")
            || command.starts_with("firebreak ") && !command.starts_with("firebreak explain");
        let names_context = command.contains(" --context=")
            || command.split_once(" --context ").is_some_and(|(_, rest)| !rest.starts_with('-'));
        uses_cluster && !names_context
    })
}

/// Passes output on unchanged, and observes each of its lines.
pub(crate) struct ObservingWriter<W> {
    out: W,
    line: Vec<u8>,
}

impl<W> ObservingWriter<W> {
    pub(crate) fn new(out: W) -> Self {
        Self { out, line: Vec::new() }
    }
}

impl<W: Write> Write for ObservingWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.out.write_all(bytes)?;
        self.line.extend_from_slice(bytes);
        if bytes.ends_with(b"\n") {
            observe(&String::from_utf8_lossy(&self.line));
            self.line.clear();
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_command_for_an_unnamed_cluster_is_bare() {
        for (line, is_bare) in [
            ("enable runs with `kubectl label namespace shop a=b`, which", true),
            ("#   firebreak run shop/drill --wait", true),
            ("see `firebreak denials --audit --context`", true),
            ("see `firebreak init policy --context`", true),
            ("  kubectl --context prod get pods", false),
            ("`firebreak exempt FILE --context=prod` prints one", false),
            ("`firebreak explain NoBackup` says more", false),
            ("firebreak keeps no volume here", false),
        ] {
            assert_eq!(has_bare_command(line), is_bare, "{line}");
        }
    }
}
