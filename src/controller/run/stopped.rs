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
pub(super) fn stopped(
    stops: &Stops,
    (spec, namespace): (&SanctionedExperimentSpec, &str),
    inventory: &Inventory,
) -> Option<String> {
    let stops = match stops {
        Ok(stops) => stops,
        Err(why) => return Some(format!("failed to list EmergencyStops: {why}")),
    };
    let found = stops
        .iter()
        .find(|stop| covers(stop, (spec, namespace), inventory))?;
    let reason = found.spec().get("reason").text().ok().flatten();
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
    (spec, namespace): (&SanctionedExperimentSpec, &str),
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
    let Some(aimed) = spec.aimed_at() else {
        return true;
    };
    let place = aimed.namespace.as_deref().unwrap_or(namespace);
    let named = scope.database.as_ref();
    named.is_none_or(|named| is_same(named, aimed, place)) && fits_namespace(stop, place, inventory)
}

/// Whether a stop names the target of an experiment, without consulting the inventory. Either side
/// may omit the API group, and a stop without a unit covers all units.
fn is_same(named: &SubjectSpec, aimed: &SubjectSpec, place: &str) -> bool {
    let (kind, group) = named.kind_and_group();
    let (aimed_kind, aimed_group) = aimed.kind_and_group();
    let mut groups = group.into_iter().zip(aimed_group);
    kind == aimed_kind
        && groups.all(|(one, other)| one == other)
        && named.name == aimed.name
        && named.namespace.as_deref().is_none_or(|it| it == place)
        && (named.unit.is_none() || named.unit == aimed.unit)
}

fn fits_namespace(stop: &Object, place: &str, inventory: &Inventory) -> bool {
    let Some(value) = stop.value().pointer("/spec/scope/namespaces") else {
        return true;
    };
    let field = Field::at("spec.scope.namespaces", value);
    let (Ok(selector), Some(found)) = (read_valid(&field), inventory.namespace(place)) else {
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
    fn it_stops_what_is_in_its_scope_and_what_nobody_can_tell() {
        let in_namespaces =
            |value: &str| json!({"scope": {"namespaces": {"matchLabels": {"environment": value}}}});
        let of =
            |kind: &str, name: &str| json!({"scope": {"database": {"kind": kind, "name": name}}});
        let rows = [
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
        for (scope, expected) in rows {
            let found = covers(&stop(&scope), (&spec(), "db"), &world());
            assert_eq!(found, expected, "{scope}");
        }
        // An unknown namespace may have any labels.
        let elsewhere = covers(&stop(&in_namespaces("staging")), (&spec(), "new"), &world());
        assert!(elsewhere);
    }

    #[test]
    fn stops_that_cannot_be_read_stop() {
        let unknown = Err("timed out".to_owned());
        assert!(stopped(&unknown, (&spec(), "db"), &world()).is_some());
        assert!(stopped(&Ok(Vec::new()), (&spec(), "db"), &world()).is_none());
        let told = stopped(
            &Ok(vec![stop(&json!({"reason": "fire"}))]),
            (&spec(), "db"),
            &world(),
        );
        assert_eq!(told, Some("EmergencyStop incident: fire".to_owned()));
    }
}
