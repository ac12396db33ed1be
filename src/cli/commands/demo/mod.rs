//! `firebreak demo`: starts the webhook on loopback, and sends it a short story or every example.

pub(crate) mod backup;
pub mod client;
mod console;
mod estate;
mod shop;
mod story;

use std::io::Write;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use clap::Args;
use serde_json::Value;
use tokio::sync::watch;

use crate::admit::view::View;
use crate::base::object::Object;
use crate::cli::inputs::examples::{Example, Expectation, NOW, examples, now, world};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::style::Paint;
use crate::cluster::tls::EphemeralCa;
use crate::guard::judge::Decision;
use crate::guard::policy::PolicySet;
use crate::model::inventory::{Inventory, Origin};
use crate::server::connections::{ConnectionLimits, Listener, ListenerPhase};
use crate::server::webhook::handlers;
use crate::server::webhook::handlers::ValidatingWebhook;
use crate::server::webhook::mutation::mutate_router;
use backup::{mutating_webhook, show_database};
use client::Client;

/// Arguments of `demo`.
#[derive(Debug, Clone, Args)]
pub(crate) struct DemoArgs {
    /// Send every bundled example, and print each verdict
    #[arg(long)]
    all: bool,
    /// Keep the webhook running afterwards and print a `curl` command to call it
    #[arg(long)]
    serve: bool,
    /// Show the shop in the console instead, with example runs and denials
    #[arg(long, conflicts_with_all = ["all", "serve", "listen"])]
    ui: bool,
    /// Port of the console on 127.0.0.1. Defaults to a free one
    #[arg(long, requires = "ui")]
    port: Option<u16>,
    /// Address to listen on. Port 0 selects a free port
    #[arg(long, default_value = "127.0.0.1:0")]
    listen: String,
}

/// Time to wait for open connections at shutdown.
const SHUTDOWN_GRACE_PERIOD: Duration = Duration::from_secs(1);

/// The parts of an AdmissionReview response that the demo checks.
struct ParsedResponse {
    decision: Decision,
    reasons: Vec<String>,
    message: String,
}

impl DemoArgs {
    /// Starts the webhook, sends it requests and compares the responses with the expectations.
    ///
    /// # Errors
    /// Fails if the webhook cannot be started or reached.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        if self.ui {
            return crate::cli::commands::ui::serve(
                async || console::source(),
                self.port.unwrap_or(0),
                out,
            );
        }
        let runtime =
            tokio::runtime::Runtime::new().context("failed to start the async runtime")?;
        runtime.block_on(self.run_examples(out))
    }

    async fn run_examples(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let certificate = EphemeralCa::new(&["localhost", "127.0.0.1"])?;
        let serving_cert = Some(Arc::clone(&certificate.live));
        let webhook = Listener::bind(&self.listen, serving_cert, ConnectionLimits::default())?;
        let origin = format!("https://{}", webhook.address()?);
        let url = format!("{origin}/validate");
        let (phase, phases) = watch::channel(ListenerPhase::Serving);
        let objects: Vec<Object> = if self.all {
            world()?.into_iter().map(|manifest| manifest.object).collect()
        } else {
            shop::objects()?
        };
        let routes = handlers::validate_router(Arc::new(validating_webhook(&objects)));
        let routes = routes.merge(mutate_router(Arc::new(mutating_webhook()?)));
        let serving = tokio::spawn(webhook.serve(routes, phases, SHUTDOWN_GRACE_PERIOD));
        let client = Client::new(&certificate.authority)?;
        let outcome = if self.all {
            show_all(out, &client, &origin).await?
        } else {
            story::tell(out, &client, &url).await?;
            Outcome::Fine
        };
        if self.serve {
            let review = if self.all { denied_example()? } else { shop::kill_review(false)? };
            serve_until_interrupted(out, &certificate, &url, &review).await?;
        }
        drop(client);
        phase.send_replace(ListenerPhase::Closing);
        serving.await.context("webhook task failed")??;
        Ok(outcome)
    }
}

async fn show_all(out: &mut dyn Write, client: &Client, origin: &str) -> anyhow::Result<Outcome> {
    let url = format!("{origin}/validate");
    writeln!(out, "webhook: {url}, example cluster as of {NOW}, policies/default.yaml\n")?;
    let outcome = send_all(out, client, &url).await?;
    show_database(out, client, &format!("{origin}/mutate")).await?;
    estate::show(out)?;
    Ok(outcome)
}

fn denied_example() -> anyhow::Result<Value> {
    let is_denied = |example: &Example| example.expected.decision == "Deny";
    Ok(examples()?.into_iter().find(is_denied).context("no example expects a denial")?.review)
}

fn validating_webhook(objects: &[Object]) -> ValidatingWebhook {
    let policies = PolicySet::built_in().clone();
    let view = View {
        inventory: Inventory::from_objects(objects, Origin::Recorded).into(),
        policies: policies.into(),
    };
    ValidatingWebhook::new(Arc::new(view), Arc::new(now))
}

async fn send_all(out: &mut dyn Write, client: &Client, url: &str) -> anyhow::Result<Outcome> {
    let mut unexpected = 0;
    let examples = examples()?;
    for example in &examples {
        let body = serde_json::to_vec(&example.review)?;
        let reply = parse_response(&client.post(url, body).await?)?;
        let as_expected = matches_expectation(&reply, &example.expected);
        unexpected += usize::from(!as_expected);
        write_result(out, example, &reply, as_expected)?;
    }
    let summary = if unexpected == 0 { "all as expected" } else { "NOT all as expected" };
    writeln!(out, "{} admission reviews sent over HTTPS, {summary}", examples.len())?;
    Ok(if unexpected == 0 { Outcome::Fine } else { Outcome::Denied })
}

fn parse_response(body: &Value) -> anyhow::Result<ParsedResponse> {
    let response = body.get("response").context("AdmissionReview has no response")?;
    let allowed = response
        .get("allowed")
        .and_then(Value::as_bool)
        .context("AdmissionReview response has no `allowed` field")?;
    let annotation = response.get("auditAnnotations").and_then(|all| all.get("decision"));
    let decision = match (allowed, annotation.and_then(Value::as_str)) {
        (false, _) => Decision::Deny,
        (true, Some("Warn")) => Decision::Warn,
        (true, _) => Decision::Allow,
    };
    // Each entry is `POLICY/REASON`. Unlike the status, the annotation also lists those that only warn.
    let violations = response["auditAnnotations"]["violations"].as_str().unwrap_or_default();
    let reasons = violations.split(", ").filter_map(|entry| entry.split_once('/'));
    let message = response.pointer("/status/message").and_then(Value::as_str);
    Ok(ParsedResponse {
        decision,
        reasons: reasons.map(|(_, reason)| reason.to_owned()).collect(),
        message: message.unwrap_or_default().to_owned(),
    })
}

fn matches_expectation(reply: &ParsedResponse, expected: &Expectation) -> bool {
    let is_reported = |reason: &String| reply.reasons.contains(reason);
    reply.decision.name() == expected.decision && expected.reasons.iter().all(is_reported)
}

fn write_result(
    out: &mut dyn Write,
    example: &Example,
    reply: &ParsedResponse,
    as_expected: bool,
) -> anyhow::Result<()> {
    let line = format!("{:5} examples/{}", reply.decision.name(), example.file);
    writeln!(out, "{}", Paint::decision(reply.decision, &line))?;
    for line in reply.message.lines() {
        writeln!(out, "      {line}")?;
    }
    if !as_expected {
        let expected = &example.expected;
        let text = format!("      expected {} {}", expected.decision, expected.reasons.join(", "));
        writeln!(out, "{}", Paint::failure(&text))?;
    }
    Ok(())
}

async fn serve_until_interrupted(
    out: &mut dyn Write,
    certificate: &EphemeralCa,
    url: &str,
    body: &Value,
) -> anyhow::Result<()> {
    let dir = tempfile::TempDir::with_prefix("firebreak-demo-")
        .context("failed to create temporary directory")?;
    let ca_file = dir.path().join("ca.crt");
    let review = dir.path().join("review.json");
    std::fs::write(&ca_file, &certificate.authority).context("failed to write CA certificate")?;
    std::fs::write(&review, body.to_string()).context("failed to write AdmissionReview")?;
    writeln!(
        out,
        "\nstill serving; press Ctrl-C to stop. Try:\n\n  {}\n",
        curl_command(&ca_file, &review, url)
    )?;
    out.flush()?;
    let interrupted = tokio::signal::ctrl_c().await.context("failed to wait for Ctrl-C");
    dir.close().context("failed to remove temporary directory")?;
    interrupted
}

fn curl_command(ca_file: &Path, review: &Path, url: &str) -> String {
    format!(
        "curl --silent --cacert {} --header 'Content-Type: application/json' --data @{} {url}",
        ca_file.display(),
        review.display()
    )
}
