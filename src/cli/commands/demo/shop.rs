//! The shop of the docs, and the requests that the story and the console make on its orders database.

use anyhow::Context as _;
use serde_json::{Value, json};

use crate::base::object::Object;
use crate::cli::inputs::examples::{require_all, review};
use crate::cli::inputs::manifest::{Manifest, ManifestReader};

pub(super) const CLUSTER: &str = include_str!("../../../../docs/examples/shop/cluster.yaml");
pub(super) const DATABASE: &str = "orders-db";
pub(super) const PRIMARY: &str = "orders-db-1";
pub(super) const REPLICA_LABEL: (&str, &str) = ("cnpg.io/instanceRole", "replica");

pub(super) fn read(text: &str) -> anyhow::Result<Vec<Manifest>> {
    require_all(ManifestReader::default().read_text("demo", text))
}

pub(super) fn objects() -> anyhow::Result<Vec<Object>> {
    Ok(read(CLUSTER)?.into_iter().map(|manifest| manifest.object).collect())
}

/// Returns the request to kill one member of the orders database, or one of its replicas.
pub(super) fn kill_review(only_replicas: bool) -> anyhow::Result<Value> {
    let mut labels = json!({"cnpg.io/cluster": DATABASE, "cnpg.io/podRole": "instance"});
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

/// Returns the request to delete an object of the shop.
pub(super) fn deletion_review(kind: &str, name: &str) -> anyhow::Result<Value> {
    let object = objects()?
        .into_iter()
        .find(|object| object.reference().kind == kind && object.reference().name == name)
        .with_context(|| format!("the shop has no {kind} {name}"))?;
    let mut deletion = review(&object, name);
    let request = &mut deletion["request"];
    request["operation"] = json!("DELETE");
    request["oldObject"] = request["object"].take();
    Ok(deletion)
}
