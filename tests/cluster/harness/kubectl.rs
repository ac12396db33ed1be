//! Runs `kubectl` the way a user would.

use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::time::Instant;

use serde_json::Value;

use super::{WAIT_TIMEOUT, is_timeout};

/// Commands that may succeed despite a timeout, each with the error that a retry then gets.
const ALREADY_APPLIED: [(&str, &str); 2] =
    [("kubectl create", "(AlreadyExists)"), ("kubectl delete", "(NotFound)")];

/// Builder of a `kubectl` command.
pub(crate) struct Kubectl {
    command: Command,
    command_line: String,
    input: String,
}

/// Exit code and output of a `kubectl` command.
pub(crate) struct KubectlOutput {
    pub(crate) code: Option<i32>,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
    command_line: String,
}

impl Kubectl {
    pub(crate) fn new(binary: &Path, kubeconfig: &Path, arguments: &[&str]) -> Self {
        let mut command = Command::new(binary);
        command
            .env_remove("KUBECONFIG")
            // The process is short-lived, and would spend a quarter of its time on garbage
            // collection.
            .env("GOGC", "400")
            .arg("--kubeconfig")
            .arg(kubeconfig)
            .args(arguments);
        Self {
            command,
            command_line: format!("kubectl {}", arguments.join(" ")),
            input: String::new(),
        }
    }

    /// Impersonates a user, or `system:serviceaccount:<namespace>:<name>`.
    pub(crate) fn impersonate(mut self, user: &str) -> Self {
        self.command.args(["--as", user]);
        self
    }

    /// Sets the standard input.
    pub(crate) fn input(mut self, text: impl Into<String>) -> Self {
        self.input = text.into();
        self
    }

    /// Runs the command, and retries after timeouts.
    pub(crate) fn run(mut self) -> KubectlOutput {
        let started = Instant::now();
        let mut result = self.execute();
        while result.code != Some(0)
            && is_timeout(&result.stderr)
            && started.elapsed() < WAIT_TIMEOUT
        {
            result = self.execute();
            let already_applied = |(call, error): &(&str, &str)| {
                self.command_line.starts_with(call) && result.stderr.contains(error)
            };
            if ALREADY_APPLIED.iter().any(already_applied) {
                result.code = Some(0);
            }
        }
        result
    }

    /// Runs the command without retries, for tests that expect a timeout.
    pub(crate) fn run_once(mut self) -> KubectlOutput {
        self.execute()
    }

    fn execute(&mut self) -> KubectlOutput {
        let streams = self.command.stdin(Stdio::piped());
        let streams = streams.stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = streams.spawn().expect("kubectl should start");
        let mut input = child.stdin.take().expect("stdin should be piped");
        let text = self.input.clone();
        let writer = std::thread::spawn(move || {
            // kubectl may fail before it has read all input.
            drop(input.write_all(text.as_bytes()));
        });
        let output = child.wait_with_output().expect("kubectl should exit");
        writer.join().expect("the stdin writer should not panic");
        KubectlOutput::new(self.command_line.clone(), &output)
    }

    /// Runs the command, asserts that it succeeds, and returns its stdout.
    pub(crate) fn succeeds(self) -> String {
        let result = self.run();
        assert_eq!(result.code, Some(0), "{}", result.describe());
        result.stdout
    }

    /// Runs the command, asserts that it fails, and returns its stderr.
    pub(crate) fn fails(self) -> String {
        let result = self.run();
        assert_ne!(result.code, Some(0), "{}", result.describe());
        result.stderr
    }

    /// Runs the command with `-o json` and parses the output.
    pub(crate) fn json(mut self) -> Value {
        self.command.args(["-o", "json"]);
        let text = self.succeeds();
        serde_json::from_str(&text).unwrap_or_else(|error| panic!("{error}: {text}"))
    }
}

impl KubectlOutput {
    fn new(command_line: String, output: &Output) -> Self {
        Self {
            code: output.status.code(),
            stdout: String::from_utf8_lossy(&output.stdout).into_owned(),
            stderr: String::from_utf8_lossy(&output.stderr).into_owned(),
            command_line,
        }
    }

    /// Formats the command, its exit code and both streams for assertion messages.
    pub(crate) fn describe(&self) -> String {
        format!("{}: {:?}\n{}{}", self.command_line, self.code, self.stdout, self.stderr)
    }
}
