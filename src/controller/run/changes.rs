//! Changes that a run makes to existing objects: the replicas of a workload, the order in which its
//! pods are scaled down, and the schedulability of a node. Each changed object is marked, so that
//! it can be restored whatever happens to the run.

use futures::future::try_join_all;
use serde_json::{Value, json};

use crate::k8s::dynamic::{Failure, Reach, named};
use crate::k8s::stored_runs::Open;
use crate::object::{Object, ObjectRef, group_version};
use crate::run::observed::{Refusal, Refused};
use crate::run::pin::{For, RUN, RUN_NAMESPACE};
use crate::run::spec::status::UndoStatus;

/// Kinds that a run may change.
pub(super) const CHANGED: [(&str, &str, &str); 4] = [
    ("", "v1", "Node"),
    ("", "v1", "Pod"),
    ("apps", "v1", "Deployment"),
    ("apps", "v1", "StatefulSet"),
];

/// Label that marks a changed object with the UID of the run.
pub(super) const CHANGED_BY: &str = "firebreak.dev/changed-by";
/// Annotation with the original value and the value that the run set.
const CHANGE: &str = "firebreak.dev/change";
/// Maximum number of objects changed concurrently.
pub(super) const AT_ONCE: usize = 16;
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
fn wanted(undo: &UndoStatus, fewer: usize) -> Value {
    let fewer = u32::try_from(fewer).unwrap_or(u32::MAX);
    match (undo.kind.as_str(), undo.replicas) {
        ("Node", _) => json!(true),
        ("Pod", _) => json!(i32::MIN.to_string()),
        (_, replicas) => json!(replicas.unwrap_or_default().saturating_sub(fewer)),
    }
}

/// Returns a reference to the object that an undo entry restores.
fn reference(undo: &UndoStatus) -> ObjectRef {
    let api = group_version(&undo.api_version);
    named(api, &undo.kind, (&undo.namespace, &undo.name))
}

/// Returns a merge patch that sets the changed field of `kind` to `value`.
fn patch(kind: &str, value: &Value) -> Value {
    let mut patch = json!({});
    let at = field(kind)
        .iter()
        .fold(&mut patch, |at, name| &mut at[*name]);
    *at = value.clone();
    patch
}

/// Returns a merge patch that applies a run's change and marks the object. Returns `None` if the
/// object differs from what the run recorded, is marked or already has the desired value: firebreak
/// must not revert the changes of others.
fn change(found: &Object, undo: &UndoStatus, fewer: usize, of: For<'_>) -> Option<Value> {
    let was = found.at(field(&undo.kind)).unwrap_or(&Value::Null);
    let becomes = wanted(undo, fewer);
    let other = undo.replicas.is_some_and(|before| *was != json!(before));
    if found.label(CHANGED_BY).is_some() || *was == becomes || other {
        return None;
    }
    let mut patch = patch(&undo.kind, &becomes);
    let metadata = &mut patch["metadata"];
    metadata["labels"] = json!({CHANGED_BY: of.uid, RUN: of.name});
    metadata["annotations"][RUN_NAMESPACE] = json!(of.namespace);
    metadata["annotations"][CHANGE] = json!(json!({"from": was, "to": becomes}).to_string());
    Some(patch)
}

/// Returns the original value and the value that a run set, from the annotation.
fn noted(found: &Object) -> (Value, Option<Value>) {
    let change = found.annotation(CHANGE).unwrap_or_default();
    let mut change: Value = serde_json::from_str(change).unwrap_or_default();
    let to = change.get_mut("to").map(Value::take);
    let from = change.get_mut("from").map(Value::take);
    (from.unwrap_or_default(), to)
}

/// Whether the object is marked by the run `uid`. Removing only the label does not restore an
/// object, so the annotation alone counts too.
fn is_marked(found: &Object, uid: &str) -> bool {
    let by = found.label(CHANGED_BY);
    by.map_or(found.annotation(CHANGE).is_some(), |by| by == uid)
}

/// Whether the field still has the value that a run set.
fn is_as_made(found: &Object, to: Option<&Value>) -> bool {
    let is = found.at(field(&found.reference().kind));
    to == Some(is.unwrap_or(&Value::Null))
}

/// Returns a merge patch that restores an object and removes the mark. A value that someone else
/// has changed since is left alone.
fn restoration(found: &Object) -> Value {
    let (from, to) = noted(found);
    let mut patch = if is_as_made(found, to.as_ref()) {
        patch(&found.reference().kind, &from)
    } else {
        json!({})
    };
    let metadata = &mut patch["metadata"];
    metadata["resourceVersion"] = json!(found.at(&["metadata", "resourceVersion"]));
    metadata["labels"] = json!({CHANGED_BY: null, RUN: null});
    metadata["annotations"][RUN_NAMESPACE] = Value::Null;
    metadata["annotations"][CHANGE] = Value::Null;
    patch
}

/// Applies the changes listed in the run's status, in order. Changes of the same type are applied
/// concurrently.
pub(super) async fn apply(reach: &Reach, open: &Open) -> Result<(), Failure> {
    let status = &open.run.status;
    let fewer = status.pinned.as_ref().map_or(0, Vec::len);
    for alike in status.undo.chunk_by(|one, other| one.what == other.what) {
        for some in alike.chunks(AT_ONCE) {
            let changes = some
                .iter()
                .map(|undo| apply_one(reach, undo, (fewer, open)));
            try_join_all(changes).await?;
        }
    }
    Ok(())
}

async fn apply_one(
    reach: &Reach,
    undo: &UndoStatus,
    (fewer, open): (usize, &Open),
) -> Result<(), Failure> {
    let it = reference(undo);
    let Some(found) = reach.get(&it).await? else {
        return Ok(());
    };
    let Some(mut patch) = change(&found, undo, fewer, open.run.identity()) else {
        return Ok(());
    };
    patch["metadata"]["resourceVersion"] = json!(found.at(&["metadata", "resourceVersion"]));
    reach.patch(&it, &patch).await
}

/// Checks that every change is applicable, and dry-runs one change of each type. Nothing is
/// modified.
pub(super) async fn tried(
    reach: &Reach,
    undo: &[UndoStatus],
    of: (usize, For<'_>),
) -> Result<(), Refused> {
    for alike in undo.chunk_by(|one, other| one.what == other.what) {
        let mut changes = Vec::new();
        for some in alike.chunks(AT_ONCE) {
            let looks = some.iter().map(|undo| foreseen(reach, undo, of));
            changes.extend(try_join_all(looks).await?);
        }
        if let Some((it, patch)) = changes.first() {
            reach.try_patch(it, patch).await?;
        }
    }
    Ok(())
}

/// Returns the patch for one change, or the reason why it cannot be applied.
async fn foreseen(
    reach: &Reach,
    undo: &UndoStatus,
    (fewer, of): (usize, For<'_>),
) -> Result<(ObjectRef, Value), Refused> {
    let it = reference(undo);
    let found = reach.get(&it).await?;
    match found.and_then(|found| change(&found, undo, fewer, of)) {
        Some(patch) => Ok((it, patch)),
        None => Err(Refused {
            reason: Refusal::Denied,
            message: format!("{it} differs from its observed state or has already been changed"),
        }),
    }
}

/// Whether the object no longer has the value that the run set. If the run has `ended`, the mark
/// must be gone too. A deleted object counts as restored.
pub(super) async fn is_back(
    reach: &Reach,
    (undo, uid): (&UndoStatus, &str),
    over: bool,
) -> Result<bool, Failure> {
    let found = reach.get(&reference(undo)).await?;
    let ours = found.filter(|it| is_marked(it, uid));
    Ok(ours.is_none_or(|it| !over && !is_as_made(&it, noted(&it).1.as_ref())))
}

/// Reverts a change that the run `uid` made.
pub(super) async fn put_back(
    reach: &Reach,
    (undo, uid): (&UndoStatus, &str),
) -> Result<(), Failure> {
    match reach.get(&reference(undo)).await? {
        Some(found) if is_marked(&found, uid) => restore(reach, &found).await,
        Some(_) | None => Ok(()),
    }
}

/// Restores an object that any run has marked.
pub(super) async fn restore(reach: &Reach, found: &Object) -> Result<(), Failure> {
    reach.patch(found.reference(), &restoration(found)).await
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::spec::status::UndoWord;

    const OF: For<'_> = For {
        namespace: "drills",
        name: "drill-1",
        uid: "run",
        fence: "f",
    };

    fn undo(kind: &str, replicas: Option<u32>) -> UndoStatus {
        UndoStatus {
            what: UndoWord::Scale,
            api_version: "v1".to_owned(),
            kind: kind.to_owned(),
            namespace: "db".to_owned(),
            name: "it".to_owned(),
            replicas,
            done: false,
        }
    }

    fn thing(kind: &str, besides: &Value) -> Value {
        let mut it = json!({"apiVersion": "v1", "kind": kind,
            "metadata": {"name": "it", "namespace": "db", "resourceVersion": "7", "labels": {"app": "it"}}});
        json_patch::merge(&mut it, besides);
        it
    }

    /// Cases: the state of each kind before a run, and during a run that removes one pod.
    fn rows() -> [(&'static str, Option<u32>, Value, Value); 4] {
        let cost = |cost: &str| json!({"metadata": {"annotations": {DELETION_COST: cost}}});
        [
            (
                "Node",
                None,
                json!({}),
                json!({"spec": {"unschedulable": true}}),
            ),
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
        let patch = change(&Object::new(before.clone()).unwrap(), undo, 1, OF)?;
        json_patch::merge(&mut after, &patch);
        Some(after)
    }

    fn restored(changed: &Value) -> Value {
        let mut after = changed.clone();
        json_patch::merge(
            &mut after,
            &restoration(&Object::new(changed.clone()).unwrap()),
        );
        // Ignore empty maps that the patches leave behind.
        for path in ["/metadata/annotations", "/spec"] {
            if after.pointer(path) == Some(&json!({})) {
                let (parent, name) = path.rsplit_once('/').unwrap();
                after
                    .pointer_mut(parent)
                    .unwrap()
                    .as_object_mut()
                    .unwrap()
                    .remove(name);
            }
        }
        after
    }

    #[test]
    fn what_is_changed_bears_a_mark_and_is_put_back_by_that_alone() {
        for (kind, replicas, was, becomes) in rows() {
            let (before, undo) = (thing(kind, &was), undo(kind, replicas));
            let during = changed(&before, &undo).unwrap();
            assert_eq!(during["metadata"]["labels"][CHANGED_BY], "run", "{kind}");
            for path in [
                "/spec",
                &format!("/metadata/annotations/{}", DELETION_COST.replace('/', "~1")),
            ] {
                assert_eq!(during.pointer(path), becomes.pointer(path), "{kind} {path}");
            }
            assert_eq!(
                changed(&during, &undo),
                None,
                "{kind}: the change must be idempotent"
            );
            assert_eq!(restored(&during), before, "{kind}");
        }
    }

    #[test]
    fn what_others_have_done_is_neither_overruled_nor_taken_back() {
        let cordoned = thing("Node", &json!({"spec": {"unschedulable": true}}));
        assert_eq!(changed(&cordoned, &undo("Node", None)), None);
        let set = |replicas: u32| thing("StatefulSet", &json!({"spec": {"replicas": replicas}}));
        assert_eq!(changed(&set(4), &undo("StatefulSet", Some(3))), None);
        let mut during = changed(&set(3), &undo("StatefulSet", Some(3))).unwrap();
        during["spec"]["replicas"] = json!(5);
        assert_eq!(restored(&during), set(5));
    }
}
