//! What the commands that change a cluster step by step have in common: a client, a dialogue, and a way to stop.

use std::cell::RefCell;
use std::fmt;
use std::io::{IsTerminal as _, Write};

use anyhow::ensure;

use super::live::LiveClusterArgs;
use crate::base::advice::{Advice, Command, Destination};
use crate::base::selector_text::is_dns_label;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::sanitize_text;
use crate::cluster::k8s::dynamic::DynamicClient;

/// Parses NAME or NAMESPACE/NAME. The namespace of the former is empty.
pub(crate) fn parse_database(text: &str) -> Result<(String, String), &'static str> {
    let (namespace, name) = text.split_once('/').unwrap_or(("", text));
    if text.contains('/') && !is_dns_label(namespace) || !name.split('.').all(is_dns_label) {
        return Err("expected NAMESPACE/NAME, or NAME with --namespace");
    }
    Ok((namespace.to_owned(), name.to_owned()))
}

/// Gives a bare name the namespace of `--namespace`, or else that of the context, as kubectl does.
pub(crate) fn with_namespace(
    (own, name): (String, String),
    flag: Option<&str>,
    live: &LiveClusterArgs,
) -> anyhow::Result<(String, String)> {
    let namespace = match flag {
        Some(flag) if own.is_empty() || own == flag => flag.to_owned(),
        Some(flag) => anyhow::bail!("{own}/{name} is not in the namespace {flag:?} of --namespace"),
        None if own.is_empty() => live.default_namespace()?,
        None => own,
    };
    Ok((namespace, name))
}

/// Says what the user has to do before the command can go on. The command then exits with 1.
#[derive(Debug)]
pub(crate) struct Stop(pub(crate) Vec<String>);

impl fmt::Display for Stop {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.join("\n"))
    }
}

impl std::error::Error for Stop {}

pub(crate) struct Session<'s> {
    pub(crate) client: DynamicClient,
    pub(crate) destination: Destination,
    out: RefCell<&'s mut dyn Write>,
}

impl Session<'_> {
    /// Returns a command for this cluster, on an indented line.
    pub(crate) fn line(&self, command: &Command) -> String {
        format!("  {}", command.line(&self.destination))
    }

    pub(crate) fn text(&self, advice: &Advice) -> String {
        advice.text(&self.destination)
    }

    /// Runs a command, and prints why it has stopped, if it has.
    pub(crate) fn run(
        live: &LiveClusterArgs,
        out: &mut dyn Write,
        command: impl AsyncFnOnce(&Session<'_>) -> anyhow::Result<()>,
    ) -> anyhow::Result<Outcome> {
        live.try_with_client(async |client| {
            let session = Session {
                client: DynamicClient::new(client),
                destination: live.destination(),
                out: RefCell::new(&mut *out),
            };
            match command(&session).await {
                Ok(()) => Ok(Outcome::Fine),
                Err(error) => {
                    session.say(&format!("\n{}", error.downcast::<Stop>()?))?;
                    Ok(Outcome::from_counts(1, 0))
                }
            }
        })
    }

    pub(crate) fn say(&self, text: &str) -> anyhow::Result<()> {
        let mut out = self.out.borrow_mut();
        writeln!(out, "{}", sanitize_text(text))?;
        Ok(out.flush()?)
    }

    /// Stops unless the user agrees to go on.
    pub(crate) fn ask(&self) -> anyhow::Result<()> {
        self.say("\nGo on? [y/N]")?;
        ensure!(read_agreement()?, Stop(vec!["Nothing was changed.".to_owned()]));
        Ok(())
    }
}

/// Reads the answer to a question, and returns whether it is yes.
pub(crate) fn read_agreement() -> anyhow::Result<bool> {
    let mut answer = String::new();
    let length = std::io::stdin().read_line(&mut answer)?;
    ensure!(
        length > 0 || std::io::stdin().is_terminal(),
        "no answer on standard input, and nothing was changed; specify --yes"
    );
    Ok(["y", "yes"].contains(&answer.trim().to_lowercase().as_str()))
}

/// Returns steps as a numbered list.
pub(crate) fn numbered(steps: &[String]) -> String {
    let line =
        |(step, number): (&String, u32)| format!("{number}. {}", step.replace('\n', "\n   "));
    steps.iter().zip(1..).map(line).collect::<Vec<_>>().join("\n")
}
