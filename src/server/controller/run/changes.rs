//! Changes that a run makes to existing objects: the replicas of a workload, the order in which its
//! pods are scaled down, and the schedulability of a node. Each changed object is marked, so that
//! it can be restored whatever happens to the run.

use futures::future::try_join_all;
use serde_json::{Value, json};

use crate::api::experiment::status::UndoStatus;
use crate::base::object::{Object, ObjectRef, group_version};
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient, named_ref};
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::run::observed::{TargetingError, TargetingErrorReason};
use crate::run::pin::{RUN_LABEL, RUN_NAMESPACE_ANNOTATION, RunRef};

/// Kinds that a run may change.
pub(super) const CHANGED_KINDS: [(&str, &str, &str); 4] = [
    ("", "v1", "Node"),
    ("", "v1", "Pod"),
    ("apps", "v1", "Deployment"),
    ("apps", "v1", "StatefulSet"),
];

/// Label that marks a changed object with the UID of the run.
pub(super) const CHANGED_BY: &str = "firebreak.dev/changed-by";
/// Annotation with the original value and the value that the run set.
const CHANGE_ANNOTATION: &str = "firebreak.dev/change";
/// Maximum number of objects changed concurrently.
pub(super) const MAX_CONCURRENT_CHANGES: usize = 16;
/// Annotation by which a ReplicaSet orders its pods for scale-down, lowest first.
const DELETION_COST: &str = "controller.kubernetes.io/pod-deletion-cost";

/// Returns the path of the field that is changed in each kind.
fn field(kind: &str) -> &'static [&'static str] {
    match kind {
        "Node" => &["spec", "unschedulable"],
        "Pod" => &["metadata", "annotations", DELETION_COST],
        _ => &["spec", "replicas"],
    }
}

/// Returns the value that a run sets. A workload is scaled down by `scale_down_by` replicas.
fn desired_value(undo: &UndoStatus, scale_down_by: usize) -> Value {
    let scale_down_by = u32::try_from(scale_down_by).unwrap_or(u32::MAX);
    match (undo.kind.as_str(), undo.replicas) {
        ("Node", _) => json!(true),
        ("Pod", _) => json!(i32::MIN.to_string()),
        (_, replicas) => json!(replicas.unwrap_or_default().saturating_sub(scale_down_by)),
    }
}

/// Returns a reference to the object that an undo entry restores.
fn reference(undo: &UndoStatus) -> ObjectRef {
    let (group, version) = group_version(&undo.api_version);
    named_ref(group, version, &undo.kind, &undo.namespace, &undo.name)
}

/// Returns a merge patch that sets the changed field of `kind` to `value`.
fn patch(kind: &str, value: &Value) -> Value {
    let mut patch = json!({});
    let at = field(kind).iter().fold(&mut patch, |at, name| &mut at[*name]);
    *at = value.clone();
    patch
}

/// Returns a merge patch that applies a run's change and marks the object. Returns `None` if the
/// object differs from what the run recorded, is marked or already has the desired value: firebreak
/// must not revert the changes of others.
fn change_patch(
    found: &Object,
    undo: &UndoStatus,
    scale_down_by: usize,
    run: RunRef<'_>,
) -> Option<Value> {
    let original = found.at(field(&undo.kind)).unwrap_or(&Value::Null);
    let desired = desired_value(undo, scale_down_by);
    let was_rescaled = undo.replicas.is_some_and(|before| *original != json!(before));
    if found.label(CHANGED_BY).is_some() || *original == desired || was_rescaled {
        return None;
    }
    let mut patch = patch(&undo.kind, &desired);
    let metadata = &mut patch["metadata"];
    metadata["labels"] = json!({CHANGED_BY: run.uid, RUN_LABEL: run.name});
    metadata["annotations"][RUN_NAMESPACE_ANNOTATION] = json!(run.namespace);
    metadata["annotations"][CHANGE_ANNOTATION] =
        json!(json!({"from": original, "to": desired}).to_string());
    Some(patch)
}

/// Returns the original value and the value that a run set, from the annotation.
fn recorded_change(found: &Object) -> (Value, Option<Value>) {
    let change = found.annotation(CHANGE_ANNOTATION).unwrap_or_default();
    let mut change: Value = serde_json::from_str(change).unwrap_or_default();
    let to = change.get_mut("to").map(Value::take);
    let from = change.get_mut("from").map(Value::take);
    (from.unwrap_or_default(), to)
}

/// Whether the object is marked by the run `uid`. Removing only the label does not restore an
/// object, so the annotation alone counts too.
fn is_marked(found: &Object, uid: &str) -> bool {
    let by = found.label(CHANGED_BY);
    by.map_or(found.annotation(CHANGE_ANNOTATION).is_some(), |by| by == uid)
}

/// Whether the field still has the value that a run set.
fn has_applied_value(found: &Object, to: Option<&Value>) -> bool {
    let current = found.at(field(&found.reference().kind));
    to == Some(current.unwrap_or(&Value::Null))
}

/// Returns a merge patch that restores an object and removes the mark. A value that someone else
/// has changed since is left alone.
fn restore_patch(found: &Object) -> Value {
    let (from, to) = recorded_change(found);
    let mut patch = if has_applied_value(found, to.as_ref()) {
        patch(&found.reference().kind, &from)
    } else {
        json!({})
    };
    let metadata = &mut patch["metadata"];
    metadata["resourceVersion"] = json!(found.at(&["metadata", "resourceVersion"]));
    metadata["labels"] = json!({CHANGED_BY: null, RUN_LABEL: null});
    metadata["annotations"][RUN_NAMESPACE_ANNOTATION] = Value::Null;
    metadata["annotations"][CHANGE_ANNOTATION] = Value::Null;
    patch
}

/// Applies the changes listed in the run's status, in order. Changes of the same type are applied
/// concurrently.
pub(super) async fn apply(client: &DynamicClient, loaded: &LoadedRun) -> Result<(), ApiError> {
    let status = &loaded.run.status;
    let scale_down_by = status.pinned.as_ref().map_or(0, Vec::len);
    for same_type in status.undo.chunk_by(|one, other| one.what == other.what) {
        for batch in same_type.chunks(MAX_CONCURRENT_CHANGES) {
            let changes = batch.iter().map(|undo| apply_one(client, undo, scale_down_by, loaded));
            try_join_all(changes).await?;
        }
    }
    Ok(())
}

async fn apply_one(
    client: &DynamicClient,
    undo: &UndoStatus,
    scale_down_by: usize,
    loaded: &LoadedRun,
) -> Result<(), ApiError> {
    let it = reference(undo);
    let Some(found) = client.get(&it).await? else {
        return Ok(());
    };
    let Some(mut patch) = change_patch(&found, undo, scale_down_by, loaded.run.identity()) else {
        return Ok(());
    };
    patch["metadata"]["resourceVersion"] = json!(found.at(&["metadata", "resourceVersion"]));
    client.patch(&it, &patch).await
}

/// Checks that every change is applicable, and dry-runs one change of each type. Nothing is
/// modified.
pub(super) async fn dry_run(
    client: &DynamicClient,
    undo: &[UndoStatus],
    scale_down_by: usize,
    run: RunRef<'_>,
) -> Result<(), TargetingError> {
    for same_type in undo.chunk_by(|one, other| one.what == other.what) {
        let mut changes = Vec::new();
        for batch in same_type.chunks(MAX_CONCURRENT_CHANGES) {
            let plans = batch.iter().map(|undo| plan_change(client, undo, scale_down_by, run));
            changes.extend(try_join_all(plans).await?);
        }
        if let Some((it, patch)) = changes.first() {
            client.dry_run_patch(it, patch).await?;
        }
    }
    Ok(())
}

/// Returns the patch for one change, or the reason why it cannot be applied.
async fn plan_change(
    client: &DynamicClient,
    undo: &UndoStatus,
    scale_down_by: usize,
    run: RunRef<'_>,
) -> Result<(ObjectRef, Value), TargetingError> {
    let it = reference(undo);
    let found = client.get(&it).await?;
    match found.and_then(|found| change_patch(&found, undo, scale_down_by, run)) {
        Some(patch) => Ok((it, patch)),
        None => Err(TargetingError {
            reason: TargetingErrorReason::Denied,
            message: format!("{it} differs from its observed state or has already been changed"),
        }),
    }
}

/// Whether the object no longer has the value that the run set. If the run has `ended`, the mark
/// must be gone too. A deleted object counts as restored.
pub(super) async fn is_restored(
    client: &DynamicClient,
    undo: &UndoStatus,
    uid: &str,
    ended: bool,
) -> Result<bool, ApiError> {
    let found = client.get(&reference(undo)).await?;
    let ours = found.filter(|it| is_marked(it, uid));
    Ok(ours.is_none_or(|it| !ended && !has_applied_value(&it, recorded_change(&it).1.as_ref())))
}

/// Reverts a change that the run `uid` made.
pub(crate) async fn revert(
    client: &DynamicClient,
    undo: &UndoStatus,
    uid: &str,
) -> Result<(), ApiError> {
    match client.get(&reference(undo)).await? {
        Some(found) if is_marked(&found, uid) => restore(client, &found).await,
        Some(_) | None => Ok(()),
    }
}

/// Restores an object that any run has marked.
pub(super) async fn restore(client: &DynamicClient, found: &Object) -> Result<(), ApiError> {
    client.patch(found.reference(), &restore_patch(found)).await
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::experiment::status::UndoAction;

    const RUN_REF: RunRef<'_> =
        RunRef { namespace: "drills", name: "drill-1", uid: "run", fence: "f" };

    fn undo(kind: &str, replicas: Option<u32>) -> UndoStatus {
        UndoStatus {
            what: UndoAction::Scale,
            api_version: "v1".to_owned(),
            kind: kind.to_owned(),
            namespace: "db".to_owned(),
            name: "it".to_owned(),
            replicas,
            done: false,
        }
    }

    fn fixture(kind: &str, overrides: &Value) -> Value {
        let mut it = json!({"apiVersion": "v1", "kind": kind,
            "metadata": {"name": "it", "namespace": "db", "resourceVersion": "7", "labels": {"app": "it"}}});
        json_patch::merge(&mut it, overrides);
        it
    }

    /// Cases: the state of each kind before a run, and during a run that removes one pod.
    fn cases() -> [(&'static str, Option<u32>, Value, Value); 4] {
        let cost = |cost: &str| json!({"metadata": {"annotations": {DELETION_COST: cost}}});
        [
            ("Node", None, json!({}), json!({"spec": {"unschedulable": true}})),
            ("Pod", None, json!({}), cost("-2147483648")),
            ("Pod", None, cost("5"), cost("-2147483648")),
            (
                "StatefulSet",
                Some(3),
                json!({"spec": {"replicas": 3}}),
                json!({"spec": {"replicas": 2}}),
            ),
        ]
    }

    fn changed(before: &Value, undo: &UndoStatus) -> Option<Value> {
        let mut after = before.clone();
        let patch = change_patch(&Object::new(before.clone()).unwrap(), undo, 1, RUN_REF)?;
        json_patch::merge(&mut after, &patch);
        Some(after)
    }

    fn restored(changed: &Value) -> Value {
        let mut after = changed.clone();
        json_patch::merge(&mut after, &restore_patch(&Object::new(changed.clone()).unwrap()));
        // Ignore empty maps that the patches leave behind.
        for path in ["/metadata/annotations", "/spec"] {
            if after.pointer(path) == Some(&json!({})) {
                let (parent, name) = path.rsplit_once('/').unwrap();
                after.pointer_mut(parent).unwrap().as_object_mut().unwrap().remove(name);
            }
        }
        after
    }

    #[test]
    fn changed_object_is_marked_and_restored_from_the_mark() {
        for (kind, replicas, original, desired) in cases() {
            let before = fixture(kind, &original);
            let undo = undo(kind, replicas);
            let during = changed(&before, &undo).unwrap();
            assert_eq!(during["metadata"]["labels"][CHANGED_BY], "run", "{kind}");
            for path in
                ["/spec", &format!("/metadata/annotations/{}", DELETION_COST.replace('/', "~1"))]
            {
                assert_eq!(during.pointer(path), desired.pointer(path), "{kind} {path}");
            }
            assert_eq!(changed(&during, &undo), None, "{kind}: the change must be idempotent");
            assert_eq!(restored(&during), before, "{kind}");
        }
    }

    #[test]
    fn changes_by_others_are_neither_overwritten_nor_reverted() {
        let cordoned = fixture("Node", &json!({"spec": {"unschedulable": true}}));
        assert_eq!(changed(&cordoned, &undo("Node", None)), None);
        let set = |replicas: u32| fixture("StatefulSet", &json!({"spec": {"replicas": replicas}}));
        assert_eq!(changed(&set(4), &undo("StatefulSet", Some(3))), None);
        let mut during = changed(&set(3), &undo("StatefulSet", Some(3))).unwrap();
        during["spec"]["replicas"] = json!(5);
        assert_eq!(restored(&during), set(5));
    }
}
