//! Status controller for BlastRadiusPolicies, Exemptions and DatabaseProfiles: whether each is
//! usable, and what it currently protects.
//!
//! The leader writes a status only when it has changed. Two concurrent writers compute the same
//! status.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use kube::Client;
use serde_json::{Value, json};
use tokio::time::Instant;

use super::audit::{AuditStatus, Auditor};
use super::leader::{LeaderTask, task};
use super::passes::{Pace, Passes};
use super::profile_status::changed_status;
use super::queue::{Requeue, hash_of};
use crate::admit::view::View;
use crate::api::common::condition::Condition;
use crate::api::policy::BlastRadiusPolicyStatus;
use crate::api::policy::exemption::{ExemptionSpec, ExemptionState};
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::base::object::Object;
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient};
use crate::cluster::k8s::view::ViewSource;
use crate::guard::policy::{self, PolicySet, lint, selects_nothing};
use crate::model::inventory::{Inventory, is_profile};

/// Interval between passes while no policy or exemption changes. A pass only reads the cache.
const RECONCILE_INTERVAL: Duration = Duration::from_secs(15);

const PACE: Pace = Pace::new("policy status", Duration::ZERO);

/// Minimum interval between writes that change only the counts. Pods come and go, and every write
/// is sent to every watcher.
const COUNTS_WRITE_INTERVAL: Duration = Duration::from_mins(5);

/// Type of the condition that reports the last audit.
const AUDITED: &str = "Audited";

/// Type of the condition that is present while a policy protects nothing.
const SELECTS_NOTHING: &str = "SelectsNothing";

/// Returns the leader task that maintains the status of policies and exemptions.
#[must_use]
pub fn leader_task(
    client: &Client,
    views: &Arc<dyn ViewSource>,
    auditor: &Arc<Auditor>,
) -> LeaderTask {
    let state = (client.clone(), Arc::clone(views), Arc::clone(auditor));
    task(state, |(client, views, auditor)| run(client, views, auditor))
}

/// Reconciles the status of policies and exemptions until cancelled.
async fn run(client: Client, views: Arc<dyn ViewSource>, auditor: Arc<Auditor>) {
    let mut reconciler = StatusReconciler {
        auditor,
        client: DynamicClient::new(client),
        counts_written_at: HashMap::new(),
    };
    let objects = || {
        let mut objects = Vec::clone(&views.whole());
        objects.retain(|it| it.is(GROUP, POLICY) || it.is(GROUP, EXEMPTION) || is_profile(it));
        objects
    };
    let inputs = || {
        let objects = objects();
        let specs: Vec<_> =
            objects.iter().map(|object| (object.uid(), object.generation())).collect();
        // A profile's resource is discovered and listed a moment after the profile is applied.
        hash_of((specs, views.view(Timestamp::now()).inventory.list_errors()))
    };
    let mut passes = Passes::new(PACE, [views.changes()]);
    loop {
        let pass = async {
            reconciler.reconcile(&objects(), views.as_ref()).await;
            Requeue::After(RECONCILE_INTERVAL)
        };
        passes.run(inputs, pass).await;
    }
}

struct StatusReconciler {
    auditor: Arc<Auditor>,
    client: DynamicClient,
    /// Time at which the counts were last written, by policy name.
    counts_written_at: HashMap<String, Instant>,
}

impl StatusReconciler {
    async fn reconcile(&mut self, objects: &[Arc<Object>], views: &dyn ViewSource) {
        let now = Timestamp::now();
        let view = views.view(now);
        let (profiles, others): (Vec<_>, Vec<_>) = objects.iter().partition(|it| is_profile(it));
        for profile in profiles {
            if let Some(status) = changed_status(profile, &view.inventory, now) {
                let name = &profile.reference().name;
                log_write_error(
                    name,
                    self.client.merge_status(profile, &json!(status), false).await,
                );
            }
        }
        let (policies, exemptions): (Vec<_>, Vec<_>) =
            others.into_iter().partition(|it| it.is(GROUP, POLICY));
        self.counts_written_at
            .retain(|name, _| policies.iter().any(|it| it.reference().name == *name));
        for policy in &policies {
            let result = self.write_policy(policy, &view.inventory, now).await;
            log_write_error(&policy.reference().name, result);
        }
        for exemption in exemptions {
            let result = self.write_exemption(exemption, &view, now).await;
            log_write_error(&exemption.reference().name, result);
        }
    }

    async fn write_policy(
        &mut self,
        policy: &Object,
        inventory: &Inventory,
        now: Timestamp,
    ) -> Result<(), ApiError> {
        let name = &policy.reference().name;
        let before = stored_status(policy);
        let audit = self.auditor.status_for(name);
        let after = policy_status(policy, inventory, audit, now);
        let counts_are_recent = self.counts_written_at.get(name);
        let has_counts = before.workloads.is_some();
        let counts_are_recent =
            has_counts && counts_are_recent.is_some_and(|at| at.elapsed() < COUNTS_WRITE_INTERVAL);
        let with_old_counts = BlastRadiusPolicyStatus {
            workloads: before.workloads,
            databases: before.databases,
            ..after.clone()
        };
        if before == after || before == with_old_counts && counts_are_recent {
            return Ok(());
        }
        self.client.merge_status(policy, &json!(after), false).await?;
        self.counts_written_at.insert(name.clone(), Instant::now());
        Ok(())
    }

    async fn write_exemption(
        &self,
        object: &Object,
        view: &View,
        now: Timestamp,
    ) -> Result<(), ApiError> {
        let spec = policy::read::<ExemptionSpec>(object);
        let spec = spec.map_err(|error| ApiError::Unavailable(error.to_string()))?;
        let before = serde_json::from_value(object.value()["status"]["state"].clone()).ok();
        let state = exemption_state(&spec, now);
        let warnings = exemption_warnings(object, view);
        if before == Some(state) && warnings == stored_warnings(object) {
            return Ok(());
        }
        let status = json!({"state": state, "warnings": warnings});
        self.client.merge_status(object, &status, false).await
    }
}

/// Logs a failed status write. The pass continues with the other objects.
fn log_write_error(name: &str, result: Result<(), ApiError>) {
    if let Err(error) = result {
        tracing::warn!(name, %error, "failed to update status of BlastRadiusPolicy, Exemption or DatabaseProfile");
    }
}

/// Returns the stored status of a policy.
fn stored_status(policy: &Object) -> BlastRadiusPolicyStatus {
    let status = policy.value().get("status").cloned();
    serde_json::from_value(status.unwrap_or_default()).unwrap_or_default()
}

/// Computes the status of a policy. The counts keep their values while the inventory is
/// unavailable.
fn policy_status(
    policy: &Object,
    inventory: &Inventory,
    audit: AuditStatus,
    now: Timestamp,
) -> BlastRadiusPolicyStatus {
    let before = stored_status(policy);
    let compiled = compile(policy);
    let counts = compiled.as_ref().ok();
    let counts = counts.filter(|_| inventory.unavailable().is_none());
    let (workloads, databases) = match counts {
        Some(set) => count_protected(set, inventory),
        None => (before.workloads, before.databases),
    };
    let ready = ready_condition(&compiled, policy.generation(), now);
    let audited = audited_condition(audit, &before.conditions, now);
    let selects_nothing = selects_nothing_condition(policy, inventory, &before.conditions, now);
    let conditions = [Some(ready), audited, selects_nothing].into_iter().flatten();
    let conditions = conditions.map(|it| it.preserve_transition_time(&before.conditions));
    BlastRadiusPolicyStatus {
        observed_generation: policy.generation(),
        workloads,
        databases,
        conditions: conditions.collect(),
    }
}

/// Compiles a single policy. The error lists all of its problems.
fn compile(policy: &Object) -> Result<PolicySet, String> {
    PolicySet::compile([policy]).map_err(|problems| {
        let problems = problems.iter().map(|it| it.problem.to_string());
        problems.collect::<Vec<_>>().join("; ")
    })
}

/// Counts the workloads and the databases that the policies in `set` protect.
fn count_protected(set: &PolicySet, inventory: &Inventory) -> (Option<u32>, Option<u32>) {
    let covered = inventory.groups().filter(|(_, group)| {
        let mut policies = set.policies().iter();
        policies.any(|policy| policy.protects.covers(group, &[], inventory))
    });
    let (databases, workloads): (Vec<_>, Vec<_>) =
        covered.partition(|(_, group)| group.database.is_some());
    let count = |found: Vec<_>| u32::try_from(found.len()).ok();
    (count(workloads), count(databases))
}

fn ready_condition(
    compiled: &Result<PolicySet, String>,
    generation: Option<i64>,
    now: Timestamp,
) -> Condition {
    let (reason, message) = match compiled {
        Ok(_) => ("Compiled", "chaos objects are evaluated against this policy"),
        Err(problems) => ("PolicyInvalid", problems.as_str()),
    };
    Condition::with_status("Ready", compiled.is_ok(), reason, message, generation, now)
}

/// Returns the `Audited` condition. A new leader keeps its predecessor's condition until its own
/// first audit.
fn audited_condition(
    audit: AuditStatus,
    before: &[Condition],
    now: Timestamp,
) -> Option<Condition> {
    let (reported, reason, message) = match audit {
        AuditStatus::AsBefore => return before.iter().find(|it| it.type_ == AUDITED).cloned(),
        AuditStatus::Nothing => return None,
        AuditStatus::Audited(reported, reason, message) => (reported, reason, message),
    };
    Some(Condition::with_status(AUDITED, reported, reason, &message, None, now))
}

/// Returns the `SelectsNothing` condition, if it holds. It is kept as it is while the inventory is
/// unavailable.
fn selects_nothing_condition(
    policy: &Object,
    inventory: &Inventory,
    before: &[Condition],
    now: Timestamp,
) -> Option<Condition> {
    if inventory.unavailable().is_some() {
        return before.iter().find(|it| it.type_ == SELECTS_NOTHING).cloned();
    }
    let message = selects_nothing(policy, inventory)?.message.for_any_reader();
    Some(Condition::with_status(
        SELECTS_NOTHING,
        true,
        "NoMatch",
        &message,
        policy.generation(),
        now,
    ))
}

fn stored_warnings(exemption: &Object) -> Value {
    exemption.at(&["status", "warnings"]).cloned().unwrap_or_default()
}

/// Returns `status.warnings` of an exemption. It is null if there are none, which removes the field.
fn exemption_warnings(exemption: &Object, view: &View) -> Value {
    if view.policies.is_outdated() {
        return stored_warnings(exemption);
    }
    let lints = lint(exemption, &[&view.policies], &view.inventory);
    let messages: Vec<String> = lints.into_iter().map(|it| it.message.for_any_reader()).collect();
    json!(Some(messages).filter(|it| !it.is_empty()))
}

fn exemption_state(spec: &ExemptionSpec, now: Timestamp) -> ExemptionState {
    let from = spec.from.0;
    let until = spec.until.0;
    match () {
        () if now < from => ExemptionState::Pending,
        () if now < until => ExemptionState::Active,
        () => ExemptionState::Expired,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::inventory::Origin;

    fn now() -> Timestamp {
        "2026-10-01T10:00:00Z".parse().unwrap()
    }

    fn policy(spec: &Value, status: &Value) -> Object {
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
            "metadata": {"name": "p", "generation": 3}, "spec": spec, "status": status});
        Object::new(value).unwrap()
    }

    fn cluster() -> Inventory {
        let labels = json!({"app": "web"});
        let web = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"name": "web", "namespace": "shop"},
            "spec": {"replicas": 2, "selector": {"matchLabels": labels},
                "template": {"metadata": {"labels": labels}, "spec": {"containers": []}}}});
        let database = json!({"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
            "metadata": {"name": "cluster1", "namespace": "shop"}, "spec": {"pxc": {"size": 3}}});
        let objects = [web, database].map(|value| Object::new(value).unwrap());
        Inventory::from_objects(&objects, Origin::Manifests)
    }

    #[test]
    fn status_reports_protected_counts_or_compile_error() {
        let policy = |spec: Value| policy(&spec, &Value::Null);
        let valid = policy(json!({"limits": {"minHealthy": 1}}));
        let audit = || AuditStatus::Audited(true, "Reported", "1 fail".to_owned());
        let status = policy_status(&valid, &cluster(), audit(), now());
        assert_eq!((status.workloads, status.databases), (Some(1), Some(1)));
        assert_eq!(status.observed_generation, Some(3));
        assert_eq!(status.conditions[0].status, "True");
        assert_eq!(status.conditions[1].message, "1 fail");
        let broken = policy(json!({"rules": [{"name": "r", "expression": "blast.nosuch > 1"}]}));
        let status = policy_status(&broken, &cluster(), audit(), now());
        assert_eq!(status.conditions[0].status, "False");
        assert!(status.conditions[0].message.contains("nosuch"), "{status:?}");
    }

    #[test]
    fn status_is_stable_when_unchanged_or_inventory_is_unavailable() {
        let spec = json!({"limits": {"minHealthy": 1}});
        let audit = AuditStatus::Audited(false, "NoReports", String::new());
        let new = policy(&spec, &Value::Null);
        let first = policy_status(&new, &cluster(), audit.clone(), now());
        let policy = policy(&spec, &json!(first));
        let later = now() + jiff::SignedDuration::from_hours(1);
        assert_eq!(policy_status(&policy, &cluster(), audit, later), first);
        let unlisted = Inventory::new_unavailable("not listed yet");
        assert_eq!(policy_status(&policy, &unlisted, AuditStatus::AsBefore, later), first);
        let without = policy_status(&policy, &cluster(), AuditStatus::Nothing, later);
        assert_eq!(without.conditions.len(), 1);
    }

    #[test]
    fn condition_is_present_while_the_policy_selects_nothing() {
        let conditions = |namespace: &str, before: &Value, inventory: &Inventory| {
            let policy = policy(&json!({"protects": {"namespaces": [namespace]}}), before);
            policy_status(&policy, inventory, AuditStatus::Nothing, now()).conditions
        };
        let first = conditions("shpo", &Value::Null, &cluster());
        assert_eq!((&*first[1].type_, &*first[1].status), ("SelectsNothing", "True"));
        assert!(first[1].message.contains("name=shpo"), "{first:?}");
        let before = json!({"conditions": first});
        let unlisted = Inventory::new_unavailable("not listed yet");
        assert_eq!(conditions("shpo", &before, &unlisted), first);
        assert_eq!(conditions("shop", &before, &cluster()).len(), 1);
    }

    #[test]
    fn exemption_is_pending_then_active_then_expired() {
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption",
            "metadata": {"name": "e"}, "spec": {"reason": "drill", "approvedBy": "dba", "policies": ["p"],
                "permits": ["NoTarget"], "objects": {"kinds": ["PodChaos"]},
                "from": "2026-10-01T09:00:00Z", "until": "2026-10-01T11:00:00Z"}});
        let exemption: crate::api::policy::exemption::Exemption =
            serde_json::from_value(value).unwrap();
        let at = |text: &str| exemption_state(&exemption.spec, text.parse().unwrap());
        assert_eq!(at("2026-10-01T08:59:59Z"), ExemptionState::Pending);
        assert_eq!(at("2026-10-01T09:00:00Z"), ExemptionState::Active);
        assert_eq!(at("2026-10-01T11:00:00Z"), ExemptionState::Expired);
    }
}
