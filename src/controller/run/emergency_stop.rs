//! EmergencyStops. While one exists, no run in its scope starts and those in progress end.

use serde_json::Value;

use crate::inventory::Inventory;
use crate::object::{Field, Object};
use crate::run::spec::sanctioned::{SanctionedExperimentSpec, SubjectSpec};
use crate::run::spec::stop::ScopeSpec;
use crate::selector_text::read_valid;

/// The existing EmergencyStops, or the error from listing them.
pub(super) type Stops = Result<Vec<Object>, String>;

/// Returns a message if an EmergencyStop covers the experiment. Fails closed: anything unknown
/// counts as in scope.
pub(super) fn stop_reason(
    stops: &Stops,
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    inventory: &Inventory,
) -> Option<String> {
    let stops = match stops {
        Ok(stops) => stops,
        Err(error) => return Some(format!("failed to list EmergencyStops: {error}")),
    };
    let found = stops
        .iter()
        .find(|stop| covers(stop, spec, namespace, inventory))?;
    let reason = found.spec().get("reason").string().ok().flatten();
    let reason = reason.filter(|it| !it.is_empty());
    let name = &found.reference().name;
    Some(match reason {
        Some(reason) => format!("EmergencyStop {name}: {reason}"),
        None => format!("EmergencyStop {name}"),
    })
}

/// Whether an experiment is in the scope of an EmergencyStop.
pub(super) fn covers(
    stop: &Object,
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    inventory: &Inventory,
) -> bool {
    let scope = stop.value().pointer("/spec/scope").cloned();
    let Ok(scope) = serde_json::from_value::<Option<ScopeSpec>>(scope.unwrap_or(Value::Null))
    else {
        return true;
    };
    let Some(scope) = scope else {
        return true;
    };
    let Some(target) = spec.subject() else {
        return true;
    };
    let target_namespace = target.namespace.as_deref().unwrap_or(namespace);
    let named = scope.database.as_ref();
    named.is_none_or(|named| names_target(named, target, target_namespace))
        && matches_namespace(stop, target_namespace, inventory)
}

/// Whether a stop names the target of an experiment, without consulting the inventory. Either side
/// may omit the API group, and a stop without a unit covers all units.
fn names_target(named: &SubjectSpec, target: &SubjectSpec, target_namespace: &str) -> bool {
    let (kind, group) = named.kind_and_group();
    let (target_kind, target_group) = target.kind_and_group();
    let mut groups = group.into_iter().zip(target_group);
    kind == target_kind
        && groups.all(|(one, other)| one == other)
        && named.name == target.name
        && named
            .namespace
            .as_deref()
            .is_none_or(|it| it == target_namespace)
        && (named.unit.is_none() || named.unit == target.unit)
}

fn matches_namespace(stop: &Object, target_namespace: &str, inventory: &Inventory) -> bool {
    let Some(value) = stop.value().pointer("/spec/scope/namespaces") else {
        return true;
    };
    let field = Field::at("spec.scope.namespaces", value);
    let (Ok(selector), Some(found)) = (read_valid(&field), inventory.namespace(target_namespace))
    else {
        return true;
    };
    selector.matches(&found.labels)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::inventory::Origin;

    fn stop(spec: &Value) -> Object {
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "EmergencyStop",
            "metadata": {"name": "incident"}, "spec": spec});
        Object::new(value).unwrap()
    }

    fn world() -> Inventory {
        let namespace = json!({"apiVersion": "v1", "kind": "Namespace",
            "metadata": {"name": "db", "labels": {"environment": "production"}}});
        Inventory::from_objects(&[Object::new(namespace).unwrap()], Origin::Recorded)
    }

    fn spec() -> SanctionedExperimentSpec {
        let value = json!({"hypothesis": "it holds", "native": {"podDelete": {}},
            "workload": {"kind": "StatefulSet", "name": "ledger"}});
        serde_json::from_value(value).unwrap()
    }

    #[test]
    fn stop_covers_its_scope_and_fails_closed() {
        let in_namespaces =
            |value: &str| json!({"scope": {"namespaces": {"matchLabels": {"environment": value}}}});
        let of =
            |kind: &str, name: &str| json!({"scope": {"database": {"kind": kind, "name": name}}});
        let cases = [
            (json!({}), true),
            (json!({"scope": {}}), true),
            (in_namespaces("production"), true),
            (in_namespaces("staging"), false),
            (of("StatefulSet", "ledger"), true),
            (of("StatefulSet", "other"), false),
            (of("StatefulSet.apps", "ledger"), true),
            (of("Deployment.apps", "ledger"), false),
            (json!({"scope": {"database": 3}}), true),
            (in_namespaces("staging, test"), true),
        ];
        for (scope, expected) in cases {
            let found = covers(&stop(&scope), &spec(), "db", &world());
            assert_eq!(found, expected, "{scope}");
        }
        // An unknown namespace may have any labels.
        let elsewhere = covers(&stop(&in_namespaces("staging")), &spec(), "new", &world());
        assert!(elsewhere);
    }

    #[test]
    fn failure_to_list_stops_counts_as_a_stop() {
        let unknown = Err("timed out".to_owned());
        assert!(stop_reason(&unknown, &spec(), "db", &world()).is_some());
        assert!(stop_reason(&Ok(Vec::new()), &spec(), "db", &world()).is_none());
        let message = stop_reason(
            &Ok(vec![stop(&json!({"reason": "fire"}))]),
            &spec(),
            "db",
            &world(),
        );
        assert_eq!(message, Some("EmergencyStop incident: fire".to_owned()));
    }
}
