//! Builds the SanctionedExperiment of one step for one database.

use serde_json::{Value, json};

use super::{KIND, SUITE_LABEL, Suite};
use crate::api::experiment::restore::RestoreSpec;
use crate::api::experiment::sanctioned::SubjectSpec;
use crate::api::experiment::suite::StepSpec;
use crate::api::policy::{GROUP, VERSION};
use crate::base::identity::AUTHOR;
use crate::base::object::Object;
use crate::base::stable_hash::stable_hash;
use crate::model::inventory::Group;
use crate::operators::{DatabaseOperator, LoginNames};
use crate::run::default_probe::DefaultProbe;
use crate::run::sanctioned::{self, MAX_NAME_LEN};
use crate::run::target::subject_of;

/// The steps that need no `experiment`, in their usual order.
pub(crate) const BUILT_IN_STEPS: [&str; 6] =
    ["replica-loss", "restore", "failover", "primary-shutdown", "partition", CHAOS_MESH_PARTITION];
/// The steps that claim that a standby takes over.
pub(super) const FAILOVER_STEPS: [&str; 2] = ["failover", "primary-shutdown"];
pub(crate) const CHAOS_MESH_PARTITION: &str = "chaos-mesh-partition";
/// Downtime that a step allows unless it hits only replicas, as `safety.maxNoPrimary` does by default.
const FAILOVER_DOWNTIME: &str = "1m";
/// Downtime that the loss of a replica may cause. It lets a synchronous standby be replaced.
const REPLICA_DOWNTIME: &str = "10s";
/// Stand for the name and the namespace of any database.
pub(crate) const SAMPLE_NAME: &str = "suite--database";
pub(crate) const SAMPLE_NAMESPACE: &str = "suite--namespace";

/// Returns eight hexadecimal digits that are the same in every version.
pub(crate) fn short_hash(parts: &[&str]) -> String {
    let hash = stable_hash(parts.iter().flat_map(|part| part.bytes().chain([0])));
    format!("{:08x}", (hash ^ (hash >> 32)) & 0xffff_ffff)
}

impl Suite {
    /// Returns the experiment of a step. A recreated suite or database gets another name, and so
    /// inherits no result.
    pub(crate) fn experiment(&self, group: &Group, step: &StepSpec) -> Option<Object> {
        let subject = subject_of(group);
        let uid = group.identity().map_or("", |identity| &identity.uid);
        let hash =
            short_hash(&[&self.name, &self.uid, &subject.kind, &group.name, &group.unit, uid]);
        let suffix = format!("-{}-{hash}", step.name);
        let prefix: String = group
            .name
            .chars()
            .map(
                |letter| {
                    if letter.is_ascii_alphanumeric() { letter.to_ascii_lowercase() } else { '-' }
                },
            )
            .take(MAX_NAME_LEN.saturating_sub(suffix.len()))
            .collect();
        let names = group.login.as_deref().cloned().unwrap_or_default();
        self.manifest(&(prefix + &suffix), &group.namespace, &subject, &names, step)
    }

    /// Returns the experiments of a step for every kind of database.
    pub(crate) fn samples(&self, step: &StepSpec) -> Vec<Object> {
        // With a user, every database gets the probe that its operator allows.
        let names = LoginNames { username: Some(SAMPLE_NAME.to_owned()), ..LoginNames::default() };
        DatabaseOperator::by_group()
            .map(|operator| format!("{}.{}", operator.kind, operator.group))
            .chain(["StatefulSet.apps", "Deployment.apps"].map(str::to_owned))
            .map(|kind| SubjectSpec {
                kind,
                name: SAMPLE_NAME.to_owned(),
                namespace: None,
                unit: None,
            })
            .filter_map(|subject| {
                self.manifest(SAMPLE_NAME, SAMPLE_NAMESPACE, &subject, &names, step)
            })
            .collect()
    }

    fn manifest(
        &self,
        name: &str,
        namespace: &str,
        subject: &SubjectSpec,
        names: &LoginNames,
        step: &StepSpec,
    ) -> Option<Object> {
        let version = format!("{GROUP}/{VERSION}");
        let mut value = json!({"apiVersion": version, "kind": sanctioned::KIND,
            "metadata": {"name": name, "namespace": namespace, "labels": {SUITE_LABEL: self.name},
                "ownerReferences": [{"apiVersion": version, "kind": KIND, "name": self.name, "uid": self.uid, "controller": true}]}});
        value["spec"] = spec(step, subject, namespace, names);
        if let Some(author) = &self.author {
            value["metadata"]["annotations"][AUTHOR] = json!(author);
        }
        Object::new(value).ok()
    }
}

/// Returns what a step claims, and its fault.
fn claim_and_fault(step: &StepSpec, namespace: &str) -> (&'static str, Value) {
    // A suite may have given these two names to faults of its own before they were built in.
    let has_own_fault = step
        .experiment
        .iter()
        .any(|own| !own["native"].is_null() || own["template"]["kind"].is_string());
    let cut_off = "stays available when one replica is cut off";
    match step.name.as_str() {
        "replica-loss" => {
            ("stays available when one replica is deleted", json!({"native": {"podDelete": {}}}))
        }
        "restore" => ("can be restored from its latest backup", json!({"native": {"restore": {}}})),
        // Without any grace period, the pod's replacement could start while it still runs.
        "failover" => (
            "fails over without data loss when its primary crashes",
            json!({"native": {"podDelete": {"grace": "1s"}}, "targets": "Primary"}),
        ),
        "primary-shutdown" if !has_own_fault => (
            "fails over without data loss when its primary shuts down",
            json!({"native": {"podDelete": {}}, "targets": "Primary"}),
        ),
        "partition" => (cut_off, json!({"native": {"partition": {"duration": "1m"}}})),
        CHAOS_MESH_PARTITION if !has_own_fault => (
            cut_off,
            json!({"template": {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "NetworkChaos",
                "spec": {"action": "partition", "direction": "to", "duration": "1m", "mode": "one",
                    "selector": {"namespaces": [namespace]}}}}),
        ),
        _ => ("recovers from the fault", json!({})),
    }
}

/// Returns the downtime objective of a step with this spec, if a probe measures it.
fn default_objectives(step: &StepSpec, spec: &Value) -> Option<Value> {
    let mut probes = spec["safety"]["probes"].as_array()?.iter();
    probes.find(|probe| ["http", "tcp", "sql"].iter().any(|kind| probe[kind].is_object()))?;
    let spares_primary = BUILT_IN_STEPS.contains(&step.name.as_str()) && !hits_primary(spec);
    let limit = if spares_primary {
        REPLICA_DOWNTIME
    } else {
        spec["safety"]["maxNoPrimary"].as_str().unwrap_or(FAILOVER_DOWNTIME)
    };
    Some(json!({"objectives": {"maxDowntime": limit}}))
}

fn hits_primary(spec: &Value) -> bool {
    spec["targets"] == "Primary" || spec["targets"] == "Any"
}

fn spec(step: &StepSpec, subject: &SubjectSpec, namespace: &str, names: &LoginNames) -> Value {
    let (claim, mut spec) = claim_and_fault(step, namespace);
    spec["hypothesis"] = json!(format!("{} {claim}", subject.name));
    spec["recovery"] = json!({"deadline": "5m"});
    if let Some(mut own) = step.experiment.clone() {
        substitute(&mut own, &subject.name, namespace);
        json_patch::merge(&mut spec, &own);
    }
    let mut defaults = match spec.pointer("/native/restore") {
        Some(restore) if restore["job"].is_null() => default_assertions(subject),
        Some(_) => None,
        None => default_probes(subject, namespace, names, hits_primary(&spec)),
    }
    .unwrap_or_default();
    json_patch::merge(&mut defaults, &spec);
    json_patch::merge(&mut defaults, &json!({"database": subject}));
    let mut complete = default_objectives(step, &defaults).unwrap_or_default();
    json_patch::merge(&mut complete, &defaults);
    complete
}

/// Returns the best SQL probe that needs only the operator's default Service and Secret.
fn default_probes(
    subject: &SubjectSpec,
    namespace: &str,
    names: &LoginNames,
    hits_primary: bool,
) -> Option<Value> {
    let probe = DefaultProbe::of(subject, namespace, names)?;
    let name = if probe.writes { "writes" } else { "reads" };
    Some(json!({"safety": {"probes": [probe.manifest(name, hits_primary)]}}))
}

fn default_assertions(subject: &SubjectSpec) -> Option<Value> {
    let query = RestoreSpec::default().method(subject)?.drill()?.tables_query;
    Some(
        json!({"native": {"restore": {"assertions": [{"name": "has-tables", "min": 1, "query": query}]}}}),
    )
}

fn substitute(value: &mut Value, name: &str, namespace: &str) {
    match value {
        Value::String(text) => {
            *text =
                text.replace("$(suite.namespace)", namespace).replace("$(suite.database)", name);
        }
        Value::Array(items) => items.iter_mut().for_each(|item| substitute(item, name, namespace)),
        Value::Object(fields) => {
            fields.values_mut().for_each(|field| substitute(field, name, namespace));
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hash_in_the_names_of_stored_experiments_never_changes() {
        assert_eq!(short_hash(&["weekly", "orders"]), "eb9ce025");
    }
}
