//! Runs the firebreak binary as a user would, in temporary directories of input files.

use std::fs;
use std::io::Write as _;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};

use serde_json::Value;

/// Exit code and output of a finished command.
pub(crate) struct CommandOutput {
    pub(crate) code: Option<i32>,
    pub(crate) out: String,
    pub(crate) err: String,
}

impl CommandOutput {
    /// Parses stdout as JSON.
    pub(crate) fn json(&self) -> Value {
        serde_json::from_str(&self.out)
            .unwrap_or_else(|error| panic!("{error}:\n{}{}", self.out, self.err))
    }

    /// Formats the exit code, stdout and stderr for assertion messages.
    pub(crate) fn describe(&self) -> String {
        format!("{:?}\n{}{}", self.code, self.out, self.err)
    }
}

impl From<Output> for CommandOutput {
    fn from(output: Output) -> Self {
        Self {
            code: output.status.code(),
            out: String::from_utf8(output.stdout).expect("stdout is UTF-8"),
            err: String::from_utf8(output.stderr).expect("stderr is UTF-8"),
        }
    }
}

/// Returns the path of the binary. cargo names it only to the tests of its own package.
pub(crate) fn binary() -> PathBuf {
    let beside_the_tests = || std::env::current_exe().unwrap().with_file_name("../firebreak");
    option_env!("CARGO_BIN_EXE_firebreak").map_or_else(beside_the_tests, PathBuf::from)
}

/// Returns a command that runs firebreak, independent of the caller's color and terminal settings.
pub(crate) fn firebreak_command(arguments: &[&str]) -> Command {
    let mut command = Command::new(binary());
    command
        .args(arguments)
        .env_remove("NO_COLOR")
        .env_remove("CLICOLOR")
        .env_remove("CLICOLOR_FORCE")
        .env("TERM", "xterm")
        // Some commands default to the current context.
        .env("KUBECONFIG", "/dev/null")
        .stdin(Stdio::null());
    command
}

/// A temporary directory that is removed on drop.
pub(crate) struct TempDir {
    path: PathBuf,
}

impl TempDir {
    /// Creates a directory with these files.
    pub(crate) fn with(files: &[(&str, &str)]) -> Self {
        static NEXT_ID: AtomicU32 = AtomicU32::new(0);
        let number = NEXT_ID.fetch_add(1, Ordering::Relaxed);
        let name = format!("firebreak-test-{}-{number}", std::process::id());
        let dir = Self { path: std::env::temp_dir().join(name) };
        fs::create_dir_all(&dir.path).unwrap();
        for (name, text) in files {
            dir.add(name, text);
        }
        dir
    }

    /// Returns the path of the directory.
    pub(crate) fn path(&self) -> &std::path::Path {
        &self.path
    }

    /// Adds a file.
    pub(crate) fn add(&self, name: &str, text: &str) {
        let path = self.path.join(name);
        fs::create_dir_all(path.parent().expect("path has a parent directory")).unwrap();
        fs::write(path, text).unwrap();
    }

    /// Runs firebreak in the directory.
    pub(crate) fn run(&self, arguments: &[&str]) -> CommandOutput {
        let mut command = firebreak_command(arguments);
        command.current_dir(&self.path).output().unwrap().into()
    }

    /// Runs firebreak in the directory, with `text` on stdin.
    pub(crate) fn run_with_stdin(&self, arguments: &[&str], text: &str) -> CommandOutput {
        let mut child = firebreak_command(arguments)
            .current_dir(&self.path)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let mut input = child.stdin.take().expect("stdin is piped");
        input.write_all(text.as_bytes()).unwrap();
        drop(input);
        child.wait_with_output().unwrap().into()
    }

    /// Returns a command that runs another executable in the directory.
    pub(crate) fn command(&self, program: &str) -> Command {
        let mut command = Command::new(program);
        command.current_dir(&self.path);
        command
    }
}

impl Drop for TempDir {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.path);
    }
}
