//! Computes the steps that bring the backup objects of a database to their desired state.
//!
//! Only objects that firebreak created, and that have not been edited since, are updated or
//! deleted. An annotation records the spec that firebreak wrote. As long as all of it is still
//! present, any other fields are taken to be defaults.

use serde_json::{Map, Value, json};

use crate::backup::Dialect;
use crate::backup::{BackupSkip, BackupSkipReason, is_superset};
use crate::base::object::{Object, ObjectRef};

/// Annotation that holds the spec as firebreak wrote it.
const APPLIED_SPEC_ANNOTATION: &str = "firebreak.dev/written";
/// One write to a backup object.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum Step {
    /// Creates this object.
    Create(Object),
    /// Applies this merge patch to a managed object.
    Change(ObjectRef, Value),
    /// Deletes the managed object with this UID.
    Remove(ObjectRef, String),
}

/// Computes the steps from the desired objects (or the reason why there are none) and the existing
/// managed objects.
pub(super) fn steps(desired: Result<&[Value], &BackupSkip>, existing: &[Object]) -> Vec<Step> {
    let desired = match desired {
        Ok(desired) => desired,
        Err(skipped) if causes_deletion(skipped.why) => &[],
        // The reason may be temporary, so let the existing backups continue.
        Err(_) => return Vec::new(),
    };
    let find_existing = |it: &Value| existing.iter().find(|existing| has_same_name(existing, it));
    let updates = desired.iter().flat_map(|it| converge(it, find_existing(it)));
    let excess =
        existing.iter().filter(|existing| !desired.iter().any(|it| has_same_name(existing, it)));
    let removed = excess.filter(|it| is_untouched(it)).map(remove);
    updates.chain(removed).collect()
}

/// Whether this skip reason causes the managed objects to be deleted: the database has
/// opted out, has its own schedule, or has no storage that they could use.
fn causes_deletion(reason: BackupSkipReason) -> bool {
    [BackupSkipReason::OptedOut, BackupSkipReason::Complete, BackupSkipReason::Incomplete]
        .contains(&reason)
}

fn has_same_name(existing: &Object, desired: &Value) -> bool {
    let it = existing.reference();
    desired["kind"] == it.kind.as_str() && desired["metadata"]["name"] == it.name.as_str()
}

fn create(desired: &Value) -> Option<Step> {
    let mut object = desired.clone();
    object["metadata"]["annotations"] =
        json!({APPLIED_SPEC_ANNOTATION: desired["spec"].to_string()});
    Object::new(object).ok().map(Step::Create)
}

fn remove(existing: &Object) -> Step {
    let uid = existing.uid().unwrap_or_default();
    Step::Remove(existing.reference().clone(), uid.to_owned())
}

/// Returns the steps that bring one object to its desired state, by comparing with the last applied
/// spec.
fn converge(desired: &Value, existing: Option<&Object>) -> Vec<Step> {
    let Some(existing) = existing else {
        return create(desired).into_iter().collect();
    };
    if !is_untouched(existing) || last_applied(existing).as_ref() == Some(&desired["spec"]) {
        return Vec::new();
    }
    if needs_recreate(existing, &desired["spec"]) {
        return [remove(existing)].into_iter().chain(create(desired)).collect();
    }
    let mut merged = removed_fields(existing, &desired["spec"]);
    let fields = desired["spec"].as_object().into_iter().flatten();
    merged.extend(fields.map(|(key, value)| (key.clone(), value.clone())));
    let annotations = json!({APPLIED_SPEC_ANNOTATION: desired["spec"].to_string()});
    let patch = json!({"metadata": {"annotations": annotations}, "spec": merged});
    vec![Step::Change(existing.reference().clone(), patch)]
}

/// Whether the operator would reject an update of the object to the desired spec.
fn needs_recreate(existing: &Object, desired: &Value) -> bool {
    let is_its_kind = |&(group, kind): &(&str, &str)| existing.is(group, kind);
    let dialects =
        Dialect::all().filter(|dialect| dialect.extras.companion_kinds.iter().any(is_its_kind));
    let mut fields = dialects.flat_map(|dialect| dialect.extras.immutable_fields);
    let applied = last_applied(existing).unwrap_or_default();
    fields.any(|field| applied.pointer(field) != desired.pointer(field))
}

/// Returns a merge patch that removes the fields that were last applied but are no longer desired.
fn removed_fields(existing: &Object, desired: &Value) -> Map<String, Value> {
    let before = last_applied(existing).unwrap_or_default();
    let keys = before.as_object().into_iter().flat_map(Map::keys);
    let gone = keys.filter(|key| desired.get(*key).is_none());
    gone.map(|key| (key.clone(), Value::Null)).collect()
}

fn last_applied(existing: &Object) -> Option<Value> {
    serde_json::from_str(existing.annotation(APPLIED_SPEC_ANNOTATION)?).ok()
}

/// Whether the object still contains all of the last applied spec.
fn is_untouched(existing: &Object) -> bool {
    let spec = existing.value().get("spec").unwrap_or(&Value::Null);
    last_applied(existing).is_some_and(|applied| is_superset(spec, &applied))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scheduled_backup(name: &str, schedule: &str) -> Value {
        json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "ScheduledBackup",
            "metadata": {"name": name, "namespace": "shop"},
            "spec": {"schedule": schedule, "cluster": {"name": "db1"}}})
    }

    /// Returns a managed object after defaulting and after a user's `edits`.
    fn managed_object(name: &str, edits: &Value) -> Object {
        let created = steps(Ok(&[scheduled_backup(name, "daily")]), &[]);
        let [Step::Create(object)] = &created[..] else {
            panic!("expected one Create step");
        };
        let mut object = object.value().clone();
        object["metadata"]["uid"] = json!("u-1");
        object["spec"]["cluster"]["default"] = json!(true);
        for (key, value) in edits.as_object().unwrap() {
            object["spec"][key] = value.clone();
        }
        Object::new(object).unwrap()
    }

    fn skip(reason: BackupSkipReason) -> BackupSkip {
        BackupSkip { why: reason, message: String::new() }
    }

    #[test]
    fn up_to_date_object_is_left_alone() {
        let existing = managed_object("a", &json!({}));
        assert_eq!(steps(Ok(&[scheduled_backup("a", "daily")]), &[existing]), []);
    }

    #[test]
    fn outdated_object_is_patched_unless_edited() {
        let weekly = [scheduled_backup("a", "weekly")];
        let steps_of = |edits: Value| steps(Ok(&weekly), &[managed_object("a", &edits)]);
        let changed = steps_of(json!({}));
        let [Step::Change(of, patch)] = &changed[..] else {
            panic!("expected one Change step");
        };
        assert_eq!(of.name, "a");
        assert_eq!(patch["spec"]["schedule"], "weekly");
        assert_eq!(steps_of(json!({"schedule": "hourly"})), []);
    }

    #[test]
    fn fields_no_longer_desired_are_removed() {
        let mut less = scheduled_backup("a", "daily");
        less["spec"] = json!({"schedule": "weekly"});
        let changed = steps(Ok(&[less]), &[managed_object("a", &json!({}))]);
        let [Step::Change(_, patch)] = &changed[..] else {
            panic!("expected one Change step");
        };
        assert_eq!(patch["spec"], json!({"schedule": "weekly", "cluster": null}));
    }

    #[test]
    fn change_to_immutable_field_recreates_the_object() {
        let desired = |cron: &str, keeps: &str, s3: Value| {
            json!({"apiVersion": "k8s.mariadb.com/v1alpha1", "kind": "PhysicalBackup",
                "metadata": {"name": "a", "namespace": "shop"},
                "spec": {"schedule": {"cron": cron}, "maxRetention": keeps, "storage": {"s3": s3}}})
        };
        let secure = || json!({"endpoint": "minio:9000", "tls": {"enabled": true}});
        let created = steps(Ok(&[desired("0 2 * * *", "24h", secure())]), &[]);
        let [Step::Create(object)] = &created[..] else {
            panic!("{created:?}");
        };
        let mut object = object.value().clone();
        object["metadata"]["uid"] = json!("u-1");
        let existing = [Object::new(object).unwrap()];
        let plain = json!({"endpoint": "minio:9000"});
        for desired in [desired("0 3 * * *", "24h", secure()), desired("0 2 * * *", "24h", plain)] {
            let spec = desired["spec"].clone();
            let recreated = steps(Ok(&[desired]), &existing);
            let [Step::Remove(of, uid), Step::Create(object)] = &recreated[..] else {
                panic!("{recreated:?}");
            };
            assert_eq!((of.name.as_str(), uid.as_str()), ("a", "u-1"));
            assert_eq!(object.value()["spec"], spec);
        }
        let changed = steps(Ok(&[desired("0 2 * * *", "48h", secure())]), &existing);
        assert!(matches!(changed[..], [Step::Change(..)]), "{changed:?}");
    }

    #[test]
    fn object_outlives_its_defaults_and_is_deleted_on_opt_out_unless_edited() {
        let gone = |reason: BackupSkipReason, edits: Value| {
            steps(Err(&skip(reason)), &[managed_object("a", &edits)]).len()
        };
        assert_eq!(gone(BackupSkipReason::NoDefaults, json!({})), 0);
        assert_eq!(gone(BackupSkipReason::OptedOut, json!({})), 1);
        assert_eq!(gone(BackupSkipReason::Complete, json!({})), 1);
        assert_eq!(gone(BackupSkipReason::Off, json!({})), 0);
        assert_eq!(gone(BackupSkipReason::OptedOut, json!({"suspend": true, "schedule": "x"})), 0);
        for reason in BackupSkipReason::ALL.into_iter().filter(|reason| !causes_deletion(*reason)) {
            assert_eq!(gone(reason, json!({})), 0, "{reason:?}");
        }
    }

    #[test]
    fn only_surplus_objects_are_deleted() {
        let existing = [managed_object("a", &json!({})), managed_object("b", &json!({}))];
        let found = steps(Ok(&[scheduled_backup("a", "daily")]), &existing);
        let [Step::Remove(of, uid)] = &found[..] else {
            panic!("{found:?}");
        };
        assert_eq!((of.name.as_str(), uid.as_str()), ("b", "u-1"));
    }
}
