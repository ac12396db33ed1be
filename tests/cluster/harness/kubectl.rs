//! Runs `kubectl` the way a user would.

use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::time::Instant;

use serde_json::Value;

use super::{LONGEST, is_late};

/// Commands that may succeed despite a timeout, each with the error that a retry then gets.
const DONE: [(&str, &str); 2] = [
    ("kubectl create", "(AlreadyExists)"),
    ("kubectl delete", "(NotFound)"),
];

/// Builder of a `kubectl` command.
pub(crate) struct Kubectl {
    command: Command,
    shown: String,
    input: String,
}

/// Exit code and output of a `kubectl` command.
pub(crate) struct Ended {
    pub(crate) code: Option<i32>,
    pub(crate) out: String,
    pub(crate) err: String,
    shown: String,
}

impl Kubectl {
    pub(crate) fn new(program: &Path, kubeconfig: &Path, arguments: &[&str]) -> Self {
        let mut command = Command::new(program);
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
            shown: format!("kubectl {}", arguments.join(" ")),
            input: String::new(),
        }
    }

    /// Impersonates a user, or `system:serviceaccount:<namespace>:<name>`.
    pub(crate) fn by(mut self, user: &str) -> Self {
        self.command.args(["--as", user]);
        self
    }

    /// Impersonates a group. Set the user with `as_user`.
    pub(crate) fn of_group(mut self, group: &str) -> Self {
        self.command.args(["--as-group", group]);
        self
    }

    /// Sets the standard input.
    pub(crate) fn input(mut self, text: impl Into<String>) -> Self {
        self.input = text.into();
        self
    }

    /// Runs the command, and retries after timeouts.
    pub(crate) fn run(mut self) -> Ended {
        let (begun, mut ended) = (Instant::now(), self.once());
        while ended.code != Some(0) && is_late(&ended.err) && begun.elapsed() < LONGEST {
            ended = self.once();
            let is_done = |(call, said): &(&str, &str)| {
                self.shown.starts_with(call) && ended.err.contains(said)
            };
            if DONE.iter().any(is_done) {
                ended.code = Some(0);
            }
        }
        ended
    }

    /// Runs the command without retries, for tests that expect a timeout.
    pub(crate) fn at_once(mut self) -> Ended {
        self.once()
    }

    fn once(&mut self) -> Ended {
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
        Ended::new(self.shown.clone(), &output)
    }

    /// Runs the command, asserts that it succeeds, and returns its stdout.
    pub(crate) fn succeeds(self) -> String {
        let ended = self.run();
        assert_eq!(ended.code, Some(0), "{}", ended.told());
        ended.out
    }

    /// Runs the command, asserts that it fails, and returns its stderr.
    pub(crate) fn fails(self) -> String {
        let ended = self.run();
        assert_ne!(ended.code, Some(0), "{}", ended.told());
        ended.err
    }

    /// Runs the command with `-o json` and parses the output.
    pub(crate) fn json(mut self) -> Value {
        self.command.args(["-o", "json"]);
        let text = self.succeeds();
        serde_json::from_str(&text).unwrap_or_else(|error| panic!("{error}: {text}"))
    }
}

impl Ended {
    fn new(shown: String, output: &Output) -> Self {
        Self {
            code: output.status.code(),
            out: String::from_utf8_lossy(&output.stdout).into_owned(),
            err: String::from_utf8_lossy(&output.stderr).into_owned(),
            shown,
        }
    }

    /// Formats the command, its exit code and both streams for assertion messages.
    pub(crate) fn told(&self) -> String {
        format!("{}: {:?}\n{}{}", self.shown, self.code, self.out, self.err)
    }
}
