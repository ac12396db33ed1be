//! Computes the steps that bring the backup objects of a database to their desired state.
//!
//! Only objects that firebreak created, and that have not been edited since, are updated or
//! deleted. An annotation records the spec that firebreak wrote. As long as all of it is still
//! present, any other fields are taken to be defaults.

use serde_json::{Map, Value, json};

use crate::backup::{Left, Why};
use crate::object::{Object, ObjectRef};

/// Annotation that holds the spec as firebreak wrote it.
const WRITTEN: &str = "firebreak.dev/written";
/// A kind whose operator rejects updates to some fields, and those fields.
const FIXED: (&str, [&str; 2]) = ("PhysicalBackup", ["/schedule/cron", "/storage"]);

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
pub(super) fn steps(wanted: Result<&[Value], &Left>, made: &[Object]) -> Vec<Step> {
    let wanted = match wanted {
        Ok(wanted) => wanted,
        Err(left) if ends(left.why) => &[],
        // The reason may be temporary, so let the existing backups continue.
        Err(_) => return Vec::new(),
    };
    let of = |it: &Value| made.iter().find(|made| is_named(made, it));
    let kept = wanted.iter().flat_map(|it| keep(it, of(it)));
    let excess = made
        .iter()
        .filter(|made| !wanted.iter().any(|it| is_named(made, it)));
    let removed = excess.filter(|it| is_untouched(it)).map(remove);
    kept.chain(removed).collect()
}

/// Whether this skip reason causes the managed objects to be deleted.
fn ends(why: Why) -> bool {
    [Why::NoDefaults, Why::OptedOut].contains(&why)
}

fn is_named(made: &Object, wanted: &Value) -> bool {
    let it = made.reference();
    wanted["kind"] == it.kind.as_str() && wanted["metadata"]["name"] == it.name.as_str()
}

fn create(wanted: &Value) -> Option<Step> {
    let mut object = wanted.clone();
    object["metadata"]["annotations"] = json!({WRITTEN: wanted["spec"].to_string()});
    Object::new(object).ok().map(Step::Create)
}

fn remove(made: &Object) -> Step {
    let uid = made.uid().unwrap_or_default();
    Step::Remove(made.reference().clone(), uid.to_owned())
}

/// Returns the steps that bring one object to its desired state, by comparing with the last applied
/// spec.
fn keep(wanted: &Value, made: Option<&Object>) -> Vec<Step> {
    let Some(made) = made else {
        return create(wanted).into_iter().collect();
    };
    if !is_untouched(made) || written(made).as_ref() == Some(&wanted["spec"]) {
        return Vec::new();
    }
    if is_refused(made, &wanted["spec"]) {
        return [remove(made)].into_iter().chain(create(wanted)).collect();
    }
    let mut merged = dropped(made, &wanted["spec"]);
    let fields = wanted["spec"].as_object().into_iter().flatten();
    merged.extend(fields.map(|(key, value)| (key.clone(), value.clone())));
    let annotations = json!({WRITTEN: wanted["spec"].to_string()});
    let patch = json!({"metadata": {"annotations": annotations}, "spec": merged});
    vec![Step::Change(made.reference().clone(), patch)]
}

/// Whether the operator would reject an update of the object to the desired spec.
fn is_refused(made: &Object, wanted: &Value) -> bool {
    let (kind, fields) = FIXED;
    let written = written(made).unwrap_or_default();
    made.reference().kind == kind
        && fields
            .iter()
            .any(|field| written.pointer(field) != wanted.pointer(field))
}

/// Returns a merge patch that removes the fields that were last applied but are no longer desired.
fn dropped(made: &Object, wanted: &Value) -> Map<String, Value> {
    let before = written(made).unwrap_or_default();
    let keys = before.as_object().into_iter().flat_map(Map::keys);
    let gone = keys.filter(|key| wanted.get(*key).is_none());
    gone.map(|key| (key.clone(), Value::Null)).collect()
}

fn written(made: &Object) -> Option<Value> {
    serde_json::from_str(made.annotation(WRITTEN)?).ok()
}

/// Whether the object still contains all of the last applied spec.
fn is_untouched(made: &Object) -> bool {
    let spec = made.value().get("spec").unwrap_or(&Value::Null);
    written(made).is_some_and(|written| holds(spec, &written))
}

/// Whether `value` contains everything in `desired`. Arrays must be equal.
fn holds(value: &Value, wanted: &Value) -> bool {
    match (value, wanted) {
        (Value::Object(value), Value::Object(wanted)) => wanted
            .iter()
            .all(|(key, wanted)| value.get(key).is_some_and(|it| holds(it, wanted))),
        (value, wanted) => value == wanted,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn wanted(name: &str, schedule: &str) -> Value {
        json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "ScheduledBackup",
            "metadata": {"name": name, "namespace": "shop"},
            "spec": {"schedule": schedule, "cluster": {"name": "db1"}}})
    }

    /// Returns a managed object after defaulting and after a user's `edits`.
    fn made(name: &str, edits: &Value) -> Object {
        let created = steps(Ok(&[wanted(name, "daily")]), &[]);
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

    fn left(why: Why) -> Left {
        Left {
            why,
            message: String::new(),
        }
    }

    #[test]
    fn what_is_there_as_it_should_be_is_left_as_it_is() {
        let made = made("a", &json!({}));
        assert_eq!(steps(Ok(&[wanted("a", "daily")]), &[made]), []);
    }

    #[test]
    fn what_should_be_another_is_changed_unless_somebody_has_changed_it() {
        let weekly = [wanted("a", "weekly")];
        let steps_of = |edits: Value| steps(Ok(&weekly), &[made("a", &edits)]);
        let changed = steps_of(json!({}));
        let [Step::Change(of, patch)] = &changed[..] else {
            panic!("expected one Change step");
        };
        assert_eq!(of.name, "a");
        assert_eq!(patch["spec"]["schedule"], "weekly");
        assert_eq!(steps_of(json!({"schedule": "hourly"})), []);
    }

    #[test]
    fn what_is_not_written_any_more_is_taken_away() {
        let mut less = wanted("a", "daily");
        less["spec"] = json!({"schedule": "weekly"});
        let changed = steps(Ok(&[less]), &[made("a", &json!({}))]);
        let [Step::Change(_, patch)] = &changed[..] else {
            panic!("expected one Change step");
        };
        assert_eq!(
            patch["spec"],
            json!({"schedule": "weekly", "cluster": null})
        );
    }

    #[test]
    fn what_its_operator_refuses_to_change_is_made_anew() {
        let wanted = |cron: &str, keeps: &str, s3: Value| {
            json!({"apiVersion": "k8s.mariadb.com/v1alpha1", "kind": "PhysicalBackup",
                "metadata": {"name": "a", "namespace": "shop"},
                "spec": {"schedule": {"cron": cron}, "maxRetention": keeps, "storage": {"s3": s3}}})
        };
        let secure = || json!({"endpoint": "minio:9000", "tls": {"enabled": true}});
        let created = steps(Ok(&[wanted("0 2 * * *", "24h", secure())]), &[]);
        let [Step::Create(object)] = &created[..] else {
            panic!("{created:?}");
        };
        let mut object = object.value().clone();
        object["metadata"]["uid"] = json!("u-1");
        let made = [Object::new(object).unwrap()];
        let plain = json!({"endpoint": "minio:9000"});
        for wanted in [
            wanted("0 3 * * *", "24h", secure()),
            wanted("0 2 * * *", "24h", plain),
        ] {
            let spec = wanted["spec"].clone();
            let anew = steps(Ok(&[wanted]), &made);
            let [Step::Remove(of, uid), Step::Create(object)] = &anew[..] else {
                panic!("{anew:?}");
            };
            assert_eq!((of.name.as_str(), uid.as_str()), ("a", "u-1"));
            assert_eq!(object.value()["spec"], spec);
        }
        let changed = steps(Ok(&[wanted("0 2 * * *", "48h", secure())]), &made);
        assert!(matches!(changed[..], [Step::Change(..)]), "{changed:?}");
    }

    #[test]
    fn it_goes_with_its_defaults_unless_somebody_has_changed_it() {
        let gone = |why: Why, edits: Value| steps(Err(&left(why)), &[made("a", &edits)]).len();
        assert_eq!(gone(Why::NoDefaults, json!({})), 1);
        assert_eq!(gone(Why::OptedOut, json!({})), 1);
        assert_eq!(
            gone(Why::OptedOut, json!({"suspend": true, "schedule": "x"})),
            0
        );
        for why in Why::ALL.into_iter().filter(|why| !ends(*why)) {
            assert_eq!(gone(why, json!({})), 0, "{why:?}");
        }
    }

    #[test]
    fn of_several_only_those_that_are_too_many_go() {
        let made = [made("a", &json!({})), made("b", &json!({}))];
        let found = steps(Ok(&[wanted("a", "daily")]), &made);
        let [Step::Remove(of, uid)] = &found[..] else {
            panic!("{found:?}");
        };
        assert_eq!((of.name.as_str(), uid.as_str()), ("b", "u-1"));
    }
}
