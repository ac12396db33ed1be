//! The default output of `firebreak demo`: chaos, maintenance and data, on the shop of the docs.
//!
//! Each answer comes from the webhook, and the story fails if one is not what its text says.

use std::io::Write;

use anyhow::{Context as _, ensure};
use serde_json::{Value, json};

use super::client::Client;
use super::parse_response;
use super::shop::{DATABASE, PRIMARY, REPLICA_LABEL, deletion_review, kill_review};
use crate::base::advice::shell_quote;
use crate::cli::terminal::style::Paint;
use crate::guard::deletion::confirmation::{CONFIRM, CONFIRMED_AT};
use crate::guard::judge::Decision;

const OPENING: &str = "\
firebreak keeps your own tools from taking down your databases. It guards four things: chaos,
maintenance, updates and data.

A made-up shop has three databases: orders, accounts and catalog. firebreak's real webhook runs on
this machine, and answers each request below over HTTPS.";

const UNDELETE: &str = "\
firebreak can also keep the volumes, so that `firebreak undelete orders/orders-db` brings the database
back. The quick start (docs/quick-start.md) does that on a real cluster, after it runs a failover.";

/// Returns the next steps. They name the binary as it was started, because after `cargo run` it is
/// not in `PATH`.
fn ending() -> String {
    let program = std::env::args_os().next().and_then(|path| path.into_string().ok());
    let program = shell_quote(program.as_deref().unwrap_or("firebreak"));
    format!(
        "\
Next, see your own databases' risks. This only reads the current context, and needs nothing installed:

    {program} risks

Or look at this shop in the browser:

    {program} demo --ui"
    )
}

pub(super) async fn tell(out: &mut dyn Write, client: &Client, url: &str) -> anyhow::Result<()> {
    writeln!(out, "{OPENING}")?;

    writeln!(out, "\n1. Chaos. An engineer asks Chaos Mesh to kill one pod of {DATABASE}.\n")?;
    let denial = send(out, client, url, &kill_review(false)?, Decision::Deny).await?;
    let label = format!("{}: {}", REPLICA_LABEL.0, REPLICA_LABEL.1);
    ensure!(denial.contains(&label), "the denial does not advise the label {label}");
    writeln!(out, "\n   The engineer adds that label to the selector, and tries again.\n")?;
    send(out, client, url, &kill_review(true)?, Decision::Allow).await?;

    writeln!(out, "\n2. Maintenance. A restart script deletes the pod {PRIMARY}.\n")?;
    send(out, client, url, &deletion_review("Pod", PRIMARY)?, Decision::Deny).await?;

    writeln!(out, "\n3. Data. A cleanup script deletes the Cluster {DATABASE}.\n")?;
    let mut deletion = deletion_review("Cluster", DATABASE)?;
    let denial = send(out, client, url, &deletion, Decision::Deny).await?;
    let advised = denial.split_once(&format!("{CONFIRM}=")).map(|(_, rest)| rest);
    let names = advised.and_then(|rest| rest.split(['\'', ' ', '\n']).next());
    let names = names.context("the denial does not say how to confirm the deletion")?;
    // In a cluster, the mutating webhook adds the time when the annotation is set.
    deletion["request"]["oldObject"]["metadata"]["annotations"] =
        json!({CONFIRM: names, CONFIRMED_AT: super::now()});
    writeln!(out, "\n   Its owner confirms the deletion, and deletes it on purpose.\n")?;
    send(out, client, url, &deletion, Decision::Allow).await?;

    writeln!(out, "\n{UNDELETE}\n\n{}", ending())?;
    Ok(())
}

/// Sends a review, then prints and returns the answer. Fails if the decision is not the expected one.
async fn send(
    out: &mut dyn Write,
    client: &Client,
    url: &str,
    review: &Value,
    expected: Decision,
) -> anyhow::Result<String> {
    let response = parse_response(&client.post(url, serde_json::to_vec(review)?).await?)?;
    let request = &review["request"];
    let [kind, namespace, name] =
        [&request["kind"]["kind"], &request["namespace"], &request["name"]]
            .map(|field| field.as_str().unwrap_or_default());
    // Only a denial has a message.
    let message = if response.decision == Decision::Deny {
        response.message
    } else {
        format!("{kind} {namespace}/{name} is allowed")
    };
    write_answer(out, response.decision, &message)?;
    ensure!(
        response.decision == expected,
        "the webhook answered {}, but the demo expects {}",
        response.decision.name(),
        expected.name()
    );
    Ok(message)
}

fn write_answer(out: &mut dyn Write, decision: Decision, message: &str) -> anyhow::Result<()> {
    let mut lines = message.lines();
    writeln!(out, "    {}", Paint::decision(decision, lines.next().unwrap_or_default()))?;
    for line in lines {
        writeln!(out, "{}", format!("    {line}").trim_end())?;
    }
    Ok(())
}
