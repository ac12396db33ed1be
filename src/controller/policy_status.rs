//! Status controller for BlastRadiusPolicies and Exemptions: whether each is usable, and what it
//! currently protects.
//!
//! The leader writes a status only when it has changed. Two concurrent writers compute the same
//! status.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use kube::api::{Api, ApiResource, DynamicObject, ListParams, Patch, PatchParams};
use kube::{Client, Resource};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::audit::{Auditor, Told};
use super::leader::Duty;
use crate::inventory::Inventory;
use crate::k8s::view::Outlook;
use crate::object::Object;
use crate::policy::PolicySet;
use crate::policy::spec::condition::Condition;
use crate::policy::spec::exemption::{Exemption, ExemptionState};
use crate::policy::spec::{BlastRadiusPolicy, BlastRadiusPolicyStatus};

/// Interval between reconcile passes.
const EVERY: Duration = Duration::from_secs(15);

/// Minimum interval between writes that change only the counts. Pods come and go, and every write
/// is sent to every watcher.
const COUNTS: Duration = Duration::from_mins(5);

/// Type of the condition that reports the last audit.
const AUDITED: &str = "Audited";

/// Returns the leader task that maintains the status of policies and exemptions.
#[must_use]
pub fn duty((client, outlook): (&Client, &Arc<dyn Outlook>), auditor: &Arc<Auditor>) -> Duty {
    let (client, outlook) = (client.clone(), Arc::clone(outlook));
    let auditor = Arc::clone(auditor);
    Box::new(move || {
        let (outlook, auditor) = (Arc::clone(&outlook), Arc::clone(&auditor));
        Box::pin(keep(client.clone(), outlook, auditor))
    })
}

/// Reconciles the status of policies and exemptions until cancelled.
async fn keep(client: Client, outlook: Arc<dyn Outlook>, auditor: Arc<Auditor>) {
    let mut keeper = Keeper {
        auditor,
        policies: Objects::of::<BlastRadiusPolicy>(&client),
        exemptions: Objects::of::<Exemption>(&client),
        counted: HashMap::new(),
    };
    loop {
        if let Err(error) = keeper.pass(outlook.as_ref()).await {
            tracing::warn!(%error, "failed to reconcile status of BlastRadiusPolicies and Exemptions");
        }
        tokio::time::sleep(EVERY).await;
    }
}

struct Keeper {
    auditor: Arc<Auditor>,
    policies: Objects,
    exemptions: Objects,
    /// Time at which the counts were last written, by policy name.
    counted: HashMap<String, Instant>,
}

/// Untyped API for one of firebreak's kinds. An older build may fail to parse an object that a
/// newer one admitted, and that must not hide the other objects.
struct Objects(Api<DynamicObject>);

impl Objects {
    fn of<K: Resource<DynamicType = ()>>(client: &Client) -> Self {
        let kind = ApiResource::erase::<K>(&());
        Self(Api::all_with(client.clone(), &kind))
    }

    async fn all(&self) -> Result<Vec<Object>, kube::Error> {
        let found = self.0.list(&ListParams::default()).await?;
        let read = |it: DynamicObject| Object::new(serde_json::to_value(it).ok()?).ok();
        Ok(found.into_iter().filter_map(read).collect())
    }

    /// Merge-patches the status, which preserves the fields that others write.
    async fn write(&self, name: &str, status: &Value) -> Result<(), kube::Error> {
        let (how, patch) = (
            PatchParams::default(),
            Patch::Merge(json!({ "status": status })),
        );
        self.0.patch_status(name, &how, &patch).await.map(drop)
    }
}

impl Keeper {
    async fn pass(&mut self, outlook: &dyn Outlook) -> Result<(), kube::Error> {
        let now = Timestamp::now();
        let inventory = outlook.view(now).inventory;
        let policies = self.policies.all().await?;
        self.counted
            .retain(|name, _| policies.iter().any(|it| it.reference().name == *name));
        for policy in &policies {
            let written = self.write_policy(policy, &inventory, now).await;
            told(&policy.reference().name, written);
        }
        for exemption in self.exemptions.all().await? {
            let written = self.write_exemption(&exemption, now).await;
            told(&exemption.reference().name, written);
        }
        Ok(())
    }

    async fn write_policy(
        &mut self,
        policy: &Object,
        inventory: &Inventory,
        now: Timestamp,
    ) -> Result<(), kube::Error> {
        let name = &policy.reference().name;
        let before = status(policy);
        let told = self.auditor.told(name);
        let after = policy_status(policy, (inventory, told), now);
        let recently = self.counted.get(name);
        let counted = before.workloads.is_some();
        let recently = counted && recently.is_some_and(|at| at.elapsed() < COUNTS);
        let same = BlastRadiusPolicyStatus {
            workloads: before.workloads,
            databases: before.databases,
            ..after.clone()
        };
        if before == after || before == same && recently {
            return Ok(());
        }
        self.policies.write(name, &json!(after)).await?;
        self.counted.insert(name.clone(), Instant::now());
        Ok(())
    }

    async fn write_exemption(&self, object: &Object, now: Timestamp) -> Result<(), kube::Error> {
        let exemption = serde_json::from_value::<Exemption>(object.value().clone());
        let exemption = exemption.map_err(kube::Error::SerdeError)?;
        let before = exemption.status.as_ref().and_then(|it| it.state);
        let state = exemption_state(&exemption, now);
        if before == Some(state) {
            return Ok(());
        }
        let (name, status) = (&object.reference().name, json!({"state": state}));
        self.exemptions.write(name, &status).await
    }
}

/// Logs a failed status write. The pass continues with the other objects.
fn told(name: &str, written: Result<(), kube::Error>) {
    if let Err(error) = written {
        tracing::warn!(name, %error, "failed to update status of BlastRadiusPolicy or Exemption");
    }
}

/// Returns the stored status of a policy.
fn status(policy: &Object) -> BlastRadiusPolicyStatus {
    let status = policy.value().get("status").cloned();
    serde_json::from_value(status.unwrap_or_default()).unwrap_or_default()
}

/// Computes the status of a policy. The counts keep their values while the inventory is
/// unavailable.
fn policy_status(
    policy: &Object,
    (inventory, told): (&Inventory, Told),
    now: Timestamp,
) -> BlastRadiusPolicyStatus {
    let before = status(policy);
    let compiled = compiled(policy);
    let counts = compiled.as_ref().ok();
    let counts = counts.filter(|_| inventory.unavailable().is_none());
    let (workloads, databases) = match counts {
        Some(set) => protected(set, inventory),
        None => (before.workloads, before.databases),
    };
    let ready = ready(&compiled, policy.generation(), now);
    let audited = audited(told, &before.conditions, now);
    let conditions = [Some(ready), audited].into_iter().flatten();
    let conditions = conditions.map(|it| it.as_before(&before.conditions));
    BlastRadiusPolicyStatus {
        observed_generation: policy.generation(),
        workloads,
        databases,
        conditions: conditions.collect(),
    }
}

/// Compiles a single policy. The error lists all of its problems.
fn compiled(policy: &Object) -> Result<PolicySet, String> {
    PolicySet::compile([policy]).map_err(|problems| {
        let problems = problems.iter().map(|it| it.problem.to_string());
        problems.collect::<Vec<_>>().join("; ")
    })
}

/// Counts the workloads and the databases that the policies in `set` protect.
fn protected(set: &PolicySet, inventory: &Inventory) -> (Option<u32>, Option<u32>) {
    let covered = inventory.groups().filter(|(_, group)| {
        let mut policies = set.policies().iter();
        policies.any(|policy| policy.protects.covers(group, &[], inventory))
    });
    let (databases, workloads): (Vec<_>, Vec<_>) =
        covered.partition(|(_, group)| group.database.is_some());
    let count = |found: Vec<_>| u32::try_from(found.len()).ok();
    (count(workloads), count(databases))
}

fn ready(
    compiled: &Result<PolicySet, String>,
    generation: Option<i64>,
    now: Timestamp,
) -> Condition {
    let said = match compiled {
        Ok(_) => (
            "Compiled",
            "chaos objects are evaluated against this policy",
        ),
        Err(problems) => ("PolicyInvalid", problems.as_str()),
    };
    Condition::new("Ready", compiled.is_ok(), said, (generation, now))
}

/// Returns the `Audited` condition. A new leader keeps its predecessor's condition until its own
/// first audit.
fn audited(told: Told, before: &[Condition], now: Timestamp) -> Option<Condition> {
    let (reported, reason, message) = match told {
        Told::AsBefore => return before.iter().find(|it| it.type_ == AUDITED).cloned(),
        Told::Nothing => return None,
        Told::Audited(reported, reason, message) => (reported, reason, message),
    };
    let said = (reason, message.as_str());
    Some(Condition::new(AUDITED, reported, said, (None, now)))
}

fn exemption_state(exemption: &Exemption, now: Timestamp) -> ExemptionState {
    let (from, until) = (exemption.spec.from.0, exemption.spec.until.0);
    match () {
        () if now < from => ExemptionState::Pending,
        () if now < until => ExemptionState::Active,
        () => ExemptionState::Expired,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::Origin;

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
    fn a_policy_says_what_it_protects_and_a_broken_one_why_it_does_not() {
        let policy = |spec: Value| policy(&spec, &Value::Null);
        let sound = policy(json!({"limits": {"minHealthy": 1}}));
        let told = || Told::Audited(true, "Reported", "1 fail".to_owned());
        let status = policy_status(&sound, (&cluster(), told()), now());
        assert_eq!((status.workloads, status.databases), (Some(1), Some(1)));
        assert_eq!(status.observed_generation, Some(3));
        assert_eq!(status.conditions[0].status, "True");
        assert_eq!(status.conditions[1].message, "1 fail");
        let broken = policy(json!({"rules": [{"name": "r", "expression": "blast.nosuch > 1"}]}));
        let status = policy_status(&broken, (&cluster(), told()), now());
        assert_eq!(status.conditions[0].status, "False");
        assert!(
            status.conditions[0].message.contains("nosuch"),
            "{status:?}"
        );
    }

    #[test]
    fn a_condition_that_stays_keeps_its_time_and_counts_stay_while_nothing_is_known() {
        let spec = json!({"limits": {"minHealthy": 1}});
        let told = Told::Audited(false, "NoReports", String::new());
        let new = policy(&spec, &Value::Null);
        let first = policy_status(&new, (&cluster(), told.clone()), now());
        let policy = policy(&spec, &json!(first));
        let later = now() + jiff::SignedDuration::from_hours(1);
        assert_eq!(policy_status(&policy, (&cluster(), told), later), first);
        let unlisted = Inventory::unlisted("not listed yet");
        let as_before = (&unlisted, Told::AsBefore);
        assert_eq!(policy_status(&policy, as_before, later), first);
        let without = policy_status(&policy, (&cluster(), Told::Nothing), later);
        assert_eq!(without.conditions.len(), 1);
    }

    #[test]
    fn an_exemption_is_pending_active_and_expired() {
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption",
            "metadata": {"name": "e"}, "spec": {"reason": "drill", "approvedBy": "dba", "policies": ["p"],
                "permits": ["NoTarget"], "objects": {"kinds": ["PodChaos"]},
                "from": "2026-10-01T09:00:00Z", "until": "2026-10-01T11:00:00Z"}});
        let exemption: Exemption = serde_json::from_value(value).unwrap();
        let at = |text: &str| exemption_state(&exemption, text.parse().unwrap());
        assert_eq!(at("2026-10-01T08:59:59Z"), ExemptionState::Pending);
        assert_eq!(at("2026-10-01T09:00:00Z"), ExemptionState::Active);
        assert_eq!(at("2026-10-01T11:00:00Z"), ExemptionState::Expired);
    }
}
