//! EmergencyStops. While one exists, no run in its scope starts and those in progress end.

use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::api::experiment::status::MemberStatus;
use crate::cluster::k8s::watch::Objects;
use crate::model::inventory::{ActiveStop, Inventory};
use crate::run::target::stop_covers;

/// The existing EmergencyStops, or the error from listing them.
pub(crate) type Stops = Result<Objects, String>;

/// Returns a message if an EmergencyStop covers the experiment. Fails closed: anything unknown
/// counts as in scope.
pub(super) fn stop_reason(
    stops: &Stops,
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    before: &[MemberStatus],
    inventory: &Inventory,
) -> Option<String> {
    let stops = match stops {
        Ok(stops) => stops,
        Err(error) => return Some(format!("failed to list EmergencyStops: {error}")),
    };
    let found = stops.iter().find(|stop| stop_covers(stop, spec, namespace, before, inventory))?;
    Some(ActiveStop::read(found).to_string())
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::base::object::Object;
    use crate::model::inventory::Origin;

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
            (
                json!({"scope": {"object": {"kind": "ExperimentRun.firebreak.dev", "name": "*"}}}),
                true,
            ),
            (json!({"scope": {"object": {"kind": "PodChaos.chaos-mesh.org", "name": "*"}}}), false),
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
            let found = stop_covers(&stop(&scope), &spec(), "db", &[], &world());
            assert_eq!(found, expected, "{scope}");
        }
        // An unknown namespace may have any labels.
        let elsewhere =
            stop_covers(&stop(&in_namespaces("staging")), &spec(), "new", &[], &world());
        assert!(elsewhere);
    }

    #[test]
    fn failure_to_list_stops_counts_as_a_stop() {
        let unknown = Err("timed out".to_owned());
        assert!(stop_reason(&unknown, &spec(), "db", &[], &world()).is_some());
        assert!(stop_reason(&Ok(Vec::new()), &spec(), "db", &[], &world()).is_none());
        let message = stop_reason(
            &Ok(vec![stop(&json!({"reason": "fire"})).into()]),
            &spec(),
            "db",
            &[],
            &world(),
        );
        assert_eq!(message, Some("EmergencyStop incident: fire".to_owned()));
    }
}
