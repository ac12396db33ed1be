//! The writes that bring a database back, in order. The claims come before the resource, which would otherwise start
//! empty. Each step is skipped if an earlier run has done it.

use serde_json::{Value, json};

use super::Source;
use super::plan::{HELM_RELEASE, Plan, Starter};
use super::remains::Remaining;
use crate::api::history::database_record::{DatabaseRecord, objects};
use crate::base::gitops::Deployer;
use crate::base::object::{Object, ObjectRef};
use crate::model::assessment::{Start, split_ordinal};
use crate::model::inventory::{CLAIM, UNDELETED_FROM, VOLUME_CREATED, Volume};
use crate::operators::{CompanionKinds, Undelete};
use crate::recover::fields::{merged, pick};

/// Annotation of a resource that does not have its standbys yet.
pub(crate) const PRIMARY_ONLY: &str = "firebreak.dev/undelete-primary-only";

#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Step {
    /// Creates the namespace, or gives it the labels that it lacks.
    RestoreNamespace(Value),
    /// Waits until the old claim of this name has gone, and deletes what is left of an inspection of its volume. A claim
    /// goes only after its pod, so no old member then runs beside the new ones.
    ClearClaim(String),
    /// Reserves a volume for a claim. It is never without a `claimRef`, or any claim could take it.
    Reserve {
        volume: String,
        claim: String,
    },
    /// Creates a claim, and waits until it has the volume that it names.
    Bind(Value),
    Create(Value),
    /// Creates the database itself. It fails if another client has done so meanwhile.
    CreateResource(Value),
    WaitUntilReady(ObjectRef),
    /// Patches a resource that still has the annotation [`PRIMARY_ONLY`].
    AddStandbys {
        resource: ObjectRef,
        patch: Value,
    },
    /// Creates a schedule, or starts a backup by the one that has stayed.
    ResumeBackups(Object),
}

pub(crate) fn is_ready(resource: &Object) -> bool {
    let status = &resource.value()["status"];
    if let Some(undelete) = Undelete::of(&resource.reference().group) {
        return (undelete.is_ready)(status);
    }
    if resource.reference().group != "apps" {
        return status["state"] == "ready" || resource.has_condition(&["Ready"]);
    }
    status["readyReplicas"].as_u64().unwrap_or(0)
        >= resource.value()["spec"]["replicas"].as_u64().unwrap_or(1)
}

impl Remaining<'_> {
    fn claim_metadata(&self) -> Value {
        let claim: Value = serde_json::from_str(&self.recorded.manifest).unwrap_or_default();
        pick(&claim["metadata"], &["annotations", "labels"])
    }

    /// Whether its claim is a manifest of a chart or a sync. A StatefulSet copies no such marks to its claims.
    fn is_deployed(&self) -> bool {
        let claim = serde_json::from_str(&self.recorded.manifest)
            .ok()
            .and_then(|value| Object::new(value).ok());
        claim.is_some_and(|claim| {
            claim.annotation(HELM_RELEASE).is_some() || Deployer::of(&claim).is_some()
        })
    }

    fn reservation(&self, claim: &str) -> Step {
        Step::Reserve { volume: self.recorded.volume.clone(), claim: claim.to_owned() }
    }

    /// Returns the steps that give it a claim of this name.
    pub(super) fn binding(
        &self,
        name: &str,
        metadata: Value,
        record: &DatabaseRecord,
    ) -> [Step; 2] {
        let mut marks = json!({"name": name, "namespace": record.namespace, "annotations": {UNDELETED_FROM: record.uid}});
        if let Some(created) = Volume::from_object(self.volume).created {
            marks["labels"] = json!({VOLUME_CREATED: created.as_second().to_string()});
        }
        let claim = json!({"apiVersion": "v1", "kind": CLAIM, "metadata": merged(metadata, &marks), "spec": self.claim_spec()});
        [self.reservation(name), Step::Bind(claim)]
    }

    /// Returns the spec of a claim that fits this volume, and no other.
    fn claim_spec(&self) -> Value {
        let volume = &self.volume.value()["spec"];
        let old: Value = serde_json::from_str(&self.recorded.manifest).unwrap_or_default();
        let of_volume = json!({
            "volumeName": self.recorded.volume,
            "storageClassName": volume["storageClassName"].as_str().unwrap_or_default(),
            "resources": {"requests": volume["capacity"]},
        });
        let spec = merged(
            pick(volume, &["accessModes", "volumeAttributesClassName", "volumeMode"]),
            &of_volume,
        );
        merged(spec, &pick(&old["spec"], &["accessModes", "resources", "selector"]))
    }
}

/// Returns the fields of a spec with which only the member that has the data starts. An empty one could otherwise win
/// the election.
fn primary_only(resource: &Object, plan: &Plan<'_>) -> Option<Value> {
    let Start::Alone(member) = &plan.start else { return None };
    if resource.is("apps", "StatefulSet") {
        let (workload, ordinal) = split_ordinal(member)?;
        if workload != resource.reference().name {
            return Some(json!({"replicas": 0}));
        }
        return Some(json!({"replicas": 1, "ordinals": {"start": ordinal}}));
    }
    let first = Undelete::of_resource(resource)?.primary_first.as_ref()?;
    let claims: Vec<Value> =
        plan.bindings.iter().map(|binding| binding.volume.claim_metadata()).collect();
    Some(json!({first.field: (first.only)(resource, &claims)}))
}

pub(super) fn restore_namespace(record: &DatabaseRecord) -> Step {
    let recorded = objects(&record.manifests).find(|object| object.is("", "Namespace"));
    let metadata = recorded.map_or(json!({}), |namespace| {
        pick(&namespace.value()["metadata"], &["annotations", "labels"])
    });
    let metadata = merged(metadata, &json!({"name": record.namespace}));
    Step::RestoreNamespace(json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata}))
}

/// Returns the patch that gives a namespace which is younger than the database the labels that it lacks. Policies select
/// by those.
pub(crate) fn lacking_labels(
    wanted: &Value,
    present: &Object,
    record: &DatabaseRecord,
) -> Option<Value> {
    let created = present.value()["metadata"]["creationTimestamp"].as_str();
    let is_younger =
        created.and_then(|time| time.parse().ok()) > record.created_at.map(|time| time.0);

    let mut labels = wanted["metadata"]["labels"].as_object().cloned().unwrap_or_default();
    labels.retain(|key, _| present.label(key).is_none());
    (is_younger && !labels.is_empty()).then(|| json!({"metadata": {"labels": labels}}))
}

/// Returns the backup to create for a stored schedule. One that `undelete` has created starts a backup by itself.
pub(crate) fn first_backup(schedule: &Object, record: &DatabaseRecord) -> Option<Value> {
    if schedule.annotation(UNDELETED_FROM) == Some(&record.uid) {
        return None;
    }
    (CompanionKinds::of(schedule)?.first_backup)(schedule, &record.uid)
}

impl Plan<'_> {
    pub(crate) fn steps(&self) -> Vec<Step> {
        let mut steps = vec![restore_namespace(self.record)];
        steps.extend(
            self.record.volumes.iter().map(|volume| Step::ClearClaim(volume.claim.clone())),
        );
        steps.extend(self.claim_steps());

        // A backup that starts before the database is ready fails.
        let (schedules, others): (Vec<&Object>, Vec<&Object>) =
            self.objects.iter().partition(|object| CompanionKinds::is_schedule(object));
        steps.extend(self.start_steps(&others));
        steps.extend(schedules.into_iter().cloned().map(Step::ResumeBackups));
        steps.extend(self.single_backup().map(Step::Create));
        steps
    }

    /// Returns the backup of a database that has no schedule to start one.
    pub(super) fn single_backup(&self) -> Option<Value> {
        Undelete::backup_to_start(self.resource()?, &self.objects, &self.record.uid)
    }

    fn claim_steps(&self) -> Vec<Step> {
        let undelete = Undelete::of(&self.record.reference().group);
        let primary_labels = undelete.map(|undelete| undelete.primary_labels).unwrap_or_default();
        let is_handed_over = matches!(self.starter, Starter::Helm(_) | Starter::Sync(_));

        let mut steps = Vec::new();
        for binding in &self.bindings {
            if is_handed_over && binding.volume.is_deployed() {
                steps.push(binding.volume.reservation(&binding.claim));
                continue;
            }
            let mut metadata = binding.volume.claim_metadata();
            for &(key, value) in primary_labels {
                metadata = merged(metadata, &json!({"labels": {key: value}}));
            }
            steps.extend(binding.volume.binding(&binding.claim, metadata, self.record));
        }
        steps
    }

    /// Creates the database, and waits until it serves. The members without data are added only then.
    fn start_steps(&self, objects: &[&Object]) -> Vec<Step> {
        let resource = self.record.reference();
        let (mut creations, mut waits, mut additions) = (Vec::new(), Vec::new(), Vec::new());

        for object in objects {
            let reference = object.reference();
            let mut manifest = object.value().clone();
            if self.source == Source::Volumes
                && let Some(Value::Object(mut spec)) = primary_only(object, self)
            {
                let reduced =
                    json!({"metadata": {"annotations": {PRIMARY_ONLY: "true"}}, "spec": spec});
                manifest = merged(manifest, &reduced);

                for (field, value) in &mut spec {
                    *value = object.value()["spec"][field].clone();
                }
                let patch =
                    json!({"metadata": {"annotations": {PRIMARY_ONLY: null}}, "spec": spec});
                additions.push(Step::AddStandbys { resource: reference.clone(), patch });
            }

            let is_resource = *reference == resource;
            creations.push(if is_resource {
                Step::CreateResource(manifest)
            } else {
                Step::Create(manifest)
            });
            if is_resource || reference.group == "apps" {
                waits.push(Step::WaitUntilReady(reference.clone()));
            }
        }

        if self.starter == Starter::AlreadyCreated {
            waits.push(Step::WaitUntilReady(resource));
        }
        [creations, waits, additions].concat()
    }
}
