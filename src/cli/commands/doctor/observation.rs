//! The state of a cluster, as far as `doctor` could read it. An `Err` is the message of a failed request.

use std::collections::BTreeMap;

use jiff::Timestamp;

use super::access::Access;
use super::rollback::StoredObjects;
use crate::admit::ping::PortReport;
use crate::api::history::intervention::Intervention;
use crate::api::policy::GROUP;
use crate::base::object::{Object, ObjectRef};
use crate::chaos::Accounts;
pub(super) use crate::cli::inputs::webhook_state::DryRun;
use crate::cluster::k8s::watch::ServedKind;
use crate::model::inventory::ClusterCache;
use crate::run::supervise::attempt::StopError;

pub(super) struct Observation {
    pub(super) now: Timestamp,
    /// Namespace of the installation.
    pub(super) namespace: String,
    pub(super) served: Vec<ServedKind>,
    pub(super) cluster: ClusterCache,
    /// firebreak's own Deployment. The check of the cluster reports if that kind cannot be listed.
    pub(super) deployment: Option<Object>,
    /// Webhooks of the ValidatingWebhookConfiguration `firebreak`; empty if it does not exist.
    pub(super) webhooks: Result<Vec<Webhook>, String>,
    /// Webhooks of the ValidatingWebhookConfiguration `firebreak-deletions`.
    pub(super) deletion_webhooks: Result<Vec<Webhook>, String>,
    /// Webhooks of the ValidatingWebhookConfiguration `firebreak-data`.
    pub(super) data_webhooks: Result<Vec<Webhook>, String>,
    /// Result of creating a policy.
    pub(super) policy_dry_run: DryRun,
    /// Result of the ping of `firebreak-data`.
    pub(super) data_dry_run: DryRun,
    /// Result of evicting a pod.
    pub(super) eviction_dry_run: DryRun,
    /// Controllers that firebreak's ConfigMap tells it to trust.
    pub(super) accounts: Accounts,
    /// What one replica reports about its ports.
    pub(super) ports: Option<PortReport>,
    /// Messages of the `ControllerNotRecognized` Events.
    pub(super) unrecognized: Result<Vec<String>, String>,
    /// The SanctionedExperiments.
    pub(super) experiments: Result<Vec<Object>, String>,
    /// The permissions that firebreak's ServiceAccount needs, and whether it has each.
    pub(super) granted: Result<BTreeMap<Access, bool>, String>,
    /// `Err` if the user may not impersonate firebreak's ServiceAccount.
    pub(super) stop_dry_runs: Result<StopDryRuns, String>,
    /// Whether the API server denied a write that this ServiceAccount must not make.
    pub(super) is_confined: Result<bool, String>,
    /// The objects of firebreak's own kinds that a rollback would affect.
    pub(super) stored: StoredObjects,
    /// The recent entries of the history that may show the removal of a guard.
    pub(super) interventions: Result<Vec<Intervention>, String>,
}

/// One webhook of a configuration.
#[derive(Debug, Clone)]
pub(super) struct Webhook {
    /// The API group and name of each resource whose deletions it judges.
    pub(super) deleted_resources: Vec<(String, String)>,
    pub(super) name: String,
    pub(super) fails_closed: bool,
    pub(super) is_lifted: bool,
    /// Namespace of its Service.
    pub(super) namespace: Option<String>,
    /// Latest expiry of a certificate in its `caBundle`; `None` if that holds none.
    pub(super) ca_expiry: Option<Timestamp>,
}

/// Dry runs of stopping chaos objects as firebreak's ServiceAccount: the error for each, if any.
pub(super) type StopDryRuns = Vec<(ObjectRef, Option<StopError>)>;

impl Observation {
    pub(super) fn serves(&self, group: &str) -> bool {
        self.served.iter().any(|it| it.group == group)
    }

    /// Whether firebreak's CRDs exist.
    pub(super) fn is_installed(&self) -> bool {
        self.serves(GROUP)
    }

    /// Returns the errors of the kinds that could not be listed.
    pub(super) fn list_errors(&self) -> impl Iterator<Item = &str> {
        let needed = self.served.iter().filter(|served| {
            !crate::model::inventory::OPTIONAL_KINDS.contains(&served.kind.as_str())
        });
        needed.filter_map(|served| self.cluster.list_error(&served.group, &served.kind))
    }
}

#[cfg(test)]
pub(super) use tests::{grant, pod, policy};

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::access::{Purpose, needed};
    use super::super::diagnose;
    use super::super::report::{Check, Finding, Status};
    use super::*;
    use crate::server::manifests::entries::ENTRIES;

    impl Observation {
        /// Returns a healthy installation of the guard on chaos in a cluster with these objects.
        pub(in crate::cli::commands::doctor) fn with(
            objects: impl IntoIterator<Item = Value>,
        ) -> Self {
            let mut cluster = ClusterCache::default();
            for object in objects {
                cluster.put(Object::new(object).unwrap());
            }
            let served = vec![
                ServedKind::named("", "v1", "Pod", "pods"),
                ServedKind::named("batch", "v1", "Job", "jobs"),
                ServedKind::named(GROUP, "v1alpha1", "BlastRadiusPolicy", "blastradiuspolicies"),
            ];
            let webhooks = ENTRIES.iter().map(|it| Webhook {
                deleted_resources: Vec::new(),
                name: format!("{}.firebreak.dev", it.name),
                fails_closed: it.closed,
                is_lifted: false,
                namespace: Some("firebreak".to_owned()),
                ca_expiry: "2030-01-01T00:00:00Z".parse().ok(),
            });
            let granted = needed(&served, &[]).into_iter();
            let granted = granted.map(|it| (it.clone(), it.purpose != Purpose::Runs));
            Self {
                deployment: None,
                now: "2026-01-01T00:00:00Z".parse().unwrap(),
                namespace: "firebreak".to_owned(),
                served,
                cluster,
                webhooks: Ok(webhooks.collect()),
                data_webhooks: Ok(Vec::new()),
                deletion_webhooks: Ok(Vec::new()),
                policy_dry_run: DryRun::Denied,
                eviction_dry_run: DryRun::Admitted,
                data_dry_run: DryRun::Denied,
                accounts: Accounts::default(),
                ports: Some(PortReport { was_scraped: true, ..PortReport::default() }),
                unrecognized: Ok(Vec::new()),
                experiments: Ok(Vec::new()),
                granted: Ok(granted.collect()),
                stop_dry_runs: Ok(Vec::new()),
                is_confined: Ok(true),
                stored: StoredObjects::default(),
                interventions: Ok(Vec::new()),
            }
        }

        /// Asserts that `check` has a finding with this status and text, and that every finding that needs a fix has one.
        #[track_caller]
        pub(in crate::cli::commands::doctor) fn assert_finds(
            &self,
            check: Check,
            status: Status,
            text: &str,
        ) {
            let findings = diagnose(self);
            let has_text = |it: &Finding| {
                format!("{it:?}").contains(text)
                    || it.fix.iter().any(|fix| fix.plain().contains(text))
            };
            let is_expected =
                |it: &Finding| it.check == check && it.status == status && has_text(it);
            assert!(findings.iter().any(is_expected), "{findings:#?}");
            for finding in findings {
                let needs_fix = ![Status::Ok, Status::Note].contains(&finding.status);
                assert!(!needs_fix || finding.fix.is_some(), "{finding:?}");
            }
        }
    }

    pub(in crate::cli::commands::doctor) fn policy(spec: &Value) -> Value {
        json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "baseline"}, "spec": spec})
    }

    /// Returns a ready pod that runs as the ServiceAccount of the same name.
    pub(in crate::cli::commands::doctor) fn pod(namespace: &str, name: &str, image: &str) -> Value {
        json!({
            "apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": namespace, "name": name},
            "spec": {"serviceAccountName": name, "containers": [{"name": "main", "image": image}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]},
        })
    }

    /// Returns a ClusterRole with all verbs on these groups, and its binding to a ServiceAccount.
    pub(in crate::cli::commands::doctor) fn grant(
        namespace: &str,
        name: &str,
        groups: &[&str],
    ) -> [Value; 2] {
        let version = "rbac.authorization.k8s.io/v1";
        [
            json!({"apiVersion": version, "kind": "ClusterRole", "metadata": {"name": name},
                "rules": [{"apiGroups": groups, "resources": ["*"], "verbs": ["*"]}]}),
            json!({"apiVersion": version, "kind": "ClusterRoleBinding", "metadata": {"name": name},
                "roleRef": {"kind": "ClusterRole", "name": name},
                "subjects": [{"kind": "ServiceAccount", "namespace": namespace, "name": name}]}),
        ]
    }

    #[test]
    fn default_installation_without_a_policy_has_only_notes() {
        let mut observed = Observation::with([]);
        super::super::data_guard::tests::register(&mut observed);
        observed.deletion_webhooks = observed.webhooks.clone();
        observed.eviction_dry_run = DryRun::Denied;

        let findings = diagnose(&observed);
        let is_harmless = |it: &Finding| [Status::Ok, Status::Note].contains(&it.status);
        assert!(findings.iter().all(is_harmless), "{findings:#?}");
    }
}
