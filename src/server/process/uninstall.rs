//! The chart's pre-delete hook. It has the server end every run, so that no fault or finalizer outlives firebreak.

use std::io::Write;
use std::time::Duration;

use anyhow::Context as _;
use serde_json::json;
use tokio::time::sleep;

use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient, kind_ref};
use crate::cluster::k8s::stored_runs::{EMERGENCY_STOP, StoredRun, firebreak_ref};
use crate::run::sanctioned::RUN_KIND;
use crate::server::manifests::NAME;

/// Also the time that the server gets to see the stop.
const POLL_INTERVAL: Duration = Duration::from_secs(3);

/// Stops all runs, and waits until none has a finalizer. The chaos of other tools goes on.
pub(crate) async fn end_runs(client: &DynamicClient, out: &mut dyn Write) -> anyhow::Result<()> {
    match client.create(&stop(client).await?, false).await {
        // An earlier attempt has created it, or the CRDs are gone.
        Err(error) if error.is_conflict() || error.is_not_found() => {}
        created => drop(created.context("failed to create an EmergencyStop for the runs")?),
    }
    loop {
        sleep(POLL_INTERVAL).await;
        let runs =
            match client.list(&firebreak_ref(RUN_KIND, "", ""), "", Consistency::Latest).await {
                Err(error) if error.is_not_found() => Vec::new(),
                listed => listed.context("failed to list the runs")?,
            };
        let mut runs = runs.into_iter().filter_map(|run| StoredRun::read(run).ok());
        let Some(open) = runs.find(StoredRun::has_finalizer) else {
            writeln!(out, "no run is open")?;
            return Ok(());
        };
        writeln!(out, "waiting for {}, in phase {:?}", open.object.reference(), open.status.phase)?;
    }
}

/// A role of the release owns the stop, so that it does not hold up the runs of a later installation.
async fn stop(client: &DynamicClient) -> anyhow::Result<Object> {
    let role = ObjectRef {
        name: NAME.to_owned(),
        ..kind_ref("rbac.authorization.k8s.io", "v1", "ClusterRole", "")
    };
    let owner = client.list_one(&role).await?.with_context(|| format!("{role} is missing"))?;
    Ok(Object::new(json!({
        "apiVersion": "firebreak.dev/v1alpha1",
        "kind": EMERGENCY_STOP,
        "metadata": {
            "name": "uninstall",
            "ownerReferences": [{"apiVersion": role.api_version(), "kind": role.kind, "name": NAME, "uid": owner.uid()}],
        },
        "spec": {
            "reason": "firebreak is being uninstalled",
            "scope": {"object": {"kind": "ExperimentRun.firebreak.dev", "name": "*"}},
        },
    }))?)
}
