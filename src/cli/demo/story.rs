//! The default output of `firebreak demo`: four things that happen to the databases of a shop.
//!
//! Each answer comes from the webhook, and the story fails if one is not what its text says.

use std::io::Write;
use std::sync::Arc;

use anyhow::{Context as _, ensure};
use serde_json::{Value, json};

use super::client::Client;
use super::console::shop;
use super::{deletion, parse_response};
use crate::backup::applied;
use crate::inputs::examples::{now, review};
use crate::inputs::records::RecordParser;
use crate::inventory::{Inventory, Origin};
use crate::judge::Decision;
use crate::k8s::review::patch;
use crate::object::Object;
use crate::report::risks::RisksReport;
use crate::shell::shell_quote;
use crate::terminal::style::Paint;

const REPLICA_LABEL: (&str, &str) = ("cnpg.io/instanceRole", "replica");

const OPENING: &str = "\
A made-up shop runs six databases on Kubernetes. firebreak's real webhook guards them, here on this
machine, and answers each request below over HTTPS.";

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

pub(super) async fn tell(out: &mut dyn Write, client: &Client, origin: &str) -> anyhow::Result<()> {
    let validate = format!("{origin}/validate");
    writeln!(out, "{OPENING}")?;
    kill(out, client, &validate).await?;
    create_database(out, client, &format!("{origin}/mutate")).await?;
    writeln!(
        out,
        "\n3. A cleanup script runs `kubectl delete namespace {}`.\n",
        deletion::NAMESPACE
    )?;
    write_answer(out, Decision::Deny, &deletion::denial(client, &validate).await?)?;
    writeln!(out, "\n4. Nobody has noticed the shop's worst risk. `firebreak risks` names it.\n")?;
    let objects = shop()?;
    let inventory = Inventory::from_objects(&objects, Origin::Recorded);
    let records = RecordParser::default().parse(objects.into_iter().map(Arc::new));
    for line in RisksReport::of(&inventory, &records, "", now(), &[]).worst_cause() {
        writeln!(out, "    {line}")?;
    }
    writeln!(out, "\n{}", ending())?;
    Ok(())
}

/// Returns the request to kill one member of the orders database, or one of its replicas.
pub(super) fn kill_review(only_replicas: bool) -> anyhow::Result<Value> {
    let mut labels = json!({"cnpg.io/cluster": "orders-db"});
    if only_replicas {
        labels[REPLICA_LABEL.0] = json!(REPLICA_LABEL.1);
    }
    let chaos = Object::new(json!({
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "kill-one", "namespace": "orders"},
        "spec": {"action": "pod-kill", "mode": "one", "selector": {"namespaces": ["orders"], "labelSelectors": labels}},
    }))?;
    Ok(review(&chaos, "kill-one"))
}

async fn kill(out: &mut dyn Write, client: &Client, url: &str) -> anyhow::Result<()> {
    let send = async |only_replicas| {
        parse_response(&client.post(url, serde_json::to_vec(&kill_review(only_replicas)?)?).await?)
    };
    writeln!(out, "\n1. An engineer asks Chaos Mesh to kill one pod of the orders database.\n")?;
    let denial = send(false).await?;
    let label = format!("{}: {}", REPLICA_LABEL.0, REPLICA_LABEL.1);
    ensure!(
        denial.message.contains(&label),
        "the kill was not denied with advice: {}",
        denial.message
    );
    write_answer(out, denial.decision, &denial.message)?;
    writeln!(out, "\n   The engineer adds that label to the selector, and tries again.\n")?;
    let retry = send(true).await?;
    ensure!(
        retry.decision == Decision::Allow,
        "the advised kill was not allowed: {}",
        retry.message
    );
    write_answer(out, retry.decision, "PodChaos orders/kill-one is allowed")
}

async fn create_database(out: &mut dyn Write, client: &Client, url: &str) -> anyhow::Result<()> {
    let database = Object::new(json!({
        "apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
        "metadata": {"name": "refunds", "namespace": "payments"},
        "spec": {"crVersion": "1.19.0", "pxc": {"size": 3, "image": "percona/percona-xtradb-cluster:8.4.7-7.1"}},
    }))?;
    let response = client.post(url, serde_json::to_vec(&review(&database, "refunds"))?).await?;
    let patch = patch(&response).context("the webhook added no backups to the new database")?;
    let patched =
        applied(database.value(), &patch).context("failed to apply the webhook's patch")?;
    let backup = &patched["spec"]["backup"];
    writeln!(
        out,
        "\n2. A team creates the MySQL database payments/refunds, and forgets its backups. firebreak adds"
    )?;
    writeln!(out, "   the shop's defaults to the request.\n")?;
    for schedule in backup["schedule"].as_array().context("the webhook added no schedule")? {
        let name = schedule["name"].as_str().unwrap_or_default();
        let kept = &schedule["retention"]["count"];
        writeln!(out, "    + {name} at {}, of which {kept} are kept", schedule["schedule"])?;
    }
    if backup["pitr"]["enabled"] == true {
        writeln!(out, "    + point-in-time recovery")?;
    }
    Ok(())
}

fn write_answer(out: &mut dyn Write, decision: Decision, message: &str) -> anyhow::Result<()> {
    let mut lines = message.lines();
    writeln!(out, "    {}", Paint::decision(decision, lines.next().unwrap_or_default()))?;
    for line in lines {
        writeln!(out, "{}", format!("    {line}").trim_end())?;
    }
    Ok(())
}
