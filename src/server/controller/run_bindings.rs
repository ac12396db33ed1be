//! Binds the role for runs in each namespace that has the label, and removes the binding when the label goes.

use std::sync::Arc;
use std::time::Duration;

use serde_json::json;

use super::leader::{LeaderTask, task};
use super::passes::{Pace, Passes};
use super::queue::Requeue;
use super::run::RunCaches;
use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::Clock;
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient, kind_ref};
use crate::cluster::k8s::view::ViewSource;
use crate::run::enabling::{self, ROLE};

const PAUSE: Duration = Duration::from_millis(500);
const RBAC_GROUP: &str = "rbac.authorization.k8s.io";

pub(crate) struct RunBinder {
    pub(crate) client: DynamicClient,
    pub(crate) views: Arc<dyn ViewSource>,
    pub(crate) caches: Arc<RunCaches>,
    /// Namespace of firebreak's ServiceAccount.
    pub(crate) namespace: String,
    pub(crate) now: Clock,
}

impl RunBinder {
    pub(crate) fn leader_task(self) -> LeaderTask {
        task(Arc::new(self), |binder| async move {
            let triggers = [binder.views.changes(), binder.caches.runs.changes()];
            let mut passes = Passes::new(Pace::new("run bindings", PAUSE), triggers);
            loop {
                passes.on_change(binder.reconcile()).await;
            }
        })
    }

    async fn reconcile(&self) -> Requeue {
        let inventory = self.views.view((self.now)()).inventory;
        if inventory.unavailable().is_some() || !enabling::may_bind(&inventory) {
            return Requeue::Never;
        }
        let mut errors = Vec::new();
        for namespace in enabling::to_bind(&inventory) {
            errors.extend(self.bind(namespace).await.err());
        }
        for namespace in enabling::to_unbind(&inventory) {
            if !self.has_open_run(namespace) {
                errors.extend(self.unbind(namespace).await.err());
            }
        }
        for error in &errors {
            tracing::warn!(%error, "failed to write the RoleBinding firebreak-run-access");
        }
        if errors.is_empty() { Requeue::Never } else { Requeue::Backoff }
    }

    /// Whether a run may still need the role to revert its fault.
    fn has_open_run(&self, namespace: &str) -> bool {
        self.caches.snapshot().is_none_or(|snapshot| {
            snapshot.runs.iter().filter(|run| run.has_finalizer()).any(|run| {
                let experiment = &run.object.value()["spec"]["frozen"];
                run.namespace() == namespace
                    || experiment["database"]["namespace"] == namespace
                    || experiment["workload"]["namespace"] == namespace
            })
        })
    }

    /// The role owns its bindings, so that they go when firebreak is uninstalled.
    async fn bind(&self, namespace: &str) -> Result<(), ApiError> {
        let role = self.client.list_one(&reference("ClusterRole", "")).await?;
        let role =
            role.ok_or_else(|| ApiError::Unavailable(format!("ClusterRole {ROLE} is missing")))?;
        let version = role.reference().api_version();
        let binding = Object::new(json!({
            "apiVersion": version,
            "kind": "RoleBinding",
            "metadata": {
                "name": ROLE,
                "namespace": namespace,
                "labels": {"app.kubernetes.io/managed-by": "firebreak"},
                "ownerReferences": [{"apiVersion": version, "kind": "ClusterRole", "name": ROLE, "uid": role.uid()}],
            },
            "roleRef": {"apiGroup": RBAC_GROUP, "kind": "ClusterRole", "name": ROLE},
            "subjects": [{"kind": "ServiceAccount", "name": "firebreak", "namespace": self.namespace}],
        }))
        .map_err(|error| ApiError::Unavailable(error.to_string()))?;
        self.client.create(&binding, false).await.map(drop)
    }

    async fn unbind(&self, namespace: &str) -> Result<(), ApiError> {
        let Some(binding) = self.client.list_one(&reference("RoleBinding", namespace)).await?
        else {
            return Ok(());
        };
        self.client.delete(binding.reference(), binding.uid().unwrap_or_default(), None).await
    }
}

fn reference(kind: &str, namespace: &str) -> ObjectRef {
    ObjectRef { name: ROLE.to_owned(), ..kind_ref(RBAC_GROUP, "v1", kind, namespace) }
}
