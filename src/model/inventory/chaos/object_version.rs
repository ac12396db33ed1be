//! Identifies the cached version of a chaos object. The name alone does not reveal that the object
//! was recreated or updated.

use crate::base::object::Object;

/// UID and `resourceVersion` of an object, as far as the API server has set them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ObjectVersion {
    uid: Option<String>,
    version: Option<u64>,
}

impl ObjectVersion {
    /// Reads the version of an object. Returns `None` if it has neither a UID nor a
    /// `resourceVersion`.
    pub(crate) fn of(object: &Object) -> Option<Self> {
        let uid = object.uid().map(str::to_owned);
        let version = version(object);
        let is_set = uid.is_some() || version.is_some();
        is_set.then_some(Self { uid, version })
    }

    /// Whether this version predates an admitted object: it has a different UID, or is no later
    /// than the `resourceVersion` that an update replaces. A create request has no
    /// `resourceVersion`.
    pub(in crate::model::inventory) fn is_before(&self, admitted: &Object) -> bool {
        let uids = self.uid.as_deref().zip(admitted.uid());
        let versions = self.version.zip(version(admitted));
        uids.is_some_and(|(cached, new)| cached != new)
            || versions.is_some_and(|(cached, replaced)| cached <= replaced)
    }
}

/// Parses `resourceVersion`, which is treated as an increasing number.
fn version(object: &Object) -> Option<u64> {
    let version = object.at(&["metadata", "resourceVersion"])?;
    version.as_str()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn object(uid: &Value, version: &Value) -> Object {
        let metadata = json!({"name": "a", "uid": uid, "resourceVersion": version});
        let value = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata});
        Object::new(value).unwrap()
    }

    #[test]
    fn version_predates_other_uid_or_update_that_replaces_it() {
        let cached = ObjectVersion::of(&object(&json!("x"), &json!("7"))).unwrap();
        let rows = [
            (json!("x"), json!("6"), false),
            (json!("x"), json!("7"), true),
            (json!("x"), json!("10"), true),
            (json!("x"), Value::Null, false),
            (json!("y"), Value::Null, true),
            (Value::Null, Value::Null, false),
        ];
        for (uid, version, expected) in rows {
            let admitted = object(&uid, &version);
            assert_eq!(cached.is_before(&admitted), expected, "{admitted:?}");
        }
        assert_eq!(ObjectVersion::of(&object(&Value::Null, &Value::Null)), None);
    }
}
