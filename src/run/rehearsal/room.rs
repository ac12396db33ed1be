//! What a twin needs, and whether its namespace and the nodes have room for that.

use serde_json::{Value, json};

use super::client;
use crate::base::object::Object;
use crate::cel::functions::approximate_quantity;
use crate::model::inventory::{Group, Inventory, PodNeeds};
use crate::recover::fields::items;

const MEBIBYTE: f64 = 1024.0 * 1024.0;

/// The needs of a twin, which are those of the original's members, or more if a change asks for more.
#[derive(Debug, Clone)]
pub(crate) struct Needs<'n> {
    pub(crate) members: u32,
    /// The pods of the original's members.
    pub(crate) pods: &'n [Object],
    /// The `resources` that the changed spec gives its members.
    pub(crate) changed_resources: Vec<&'n Value>,
    /// The claims of one of the original's members.
    pub(crate) claims: &'n [Object],
}

fn amount(quantity: &Value) -> f64 {
    quantity.as_str().map_or(quantity.as_f64(), approximate_quantity).unwrap_or_default()
}

impl Needs<'_> {
    /// Returns the `requests` or the `limits` of the largest member.
    fn of_member(&self, part: &str, resource: &str) -> f64 {
        let of_pods = self.pods.iter().map(|pod| {
            let spec = &pod.value()["spec"];
            let sidecars =
                items(&spec["initContainers"]).filter(|init| init["restartPolicy"] == "Always");
            let containers = items(&spec["containers"]).chain(sidecars);
            containers.map(|container| amount(&container["resources"][part][resource])).sum()
        });
        // A limit is also the request, unless that is set.
        let of_change = self.changed_resources.iter().map(|resources| {
            amount(resources[part].get(resource).unwrap_or(&resources["limits"][resource]))
        });
        of_pods.chain(of_change).fold(0.0, f64::max)
    }

    fn of_all_pods(&self, part: &str, resource: &str) -> f64 {
        self.of_member(part, resource) * f64::from(self.members)
            + amount(&client::resources()[part][resource])
    }

    /// Returns the number and the size of its claims, of one storage class or of all.
    fn of_claims(&self, class: Option<&str>) -> (f64, f64) {
        let (mut count, mut bytes) = (0.0, 0.0);
        for spec in self.claims.iter().map(|claim| &claim.value()["spec"]) {
            if class.is_none_or(|class| spec["storageClassName"] == class) {
                count += f64::from(self.members);
                bytes +=
                    amount(&spec["resources"]["requests"]["storage"]) * f64::from(self.members);
            }
        }
        (count, bytes)
    }

    /// Returns what it adds under a key of a ResourceQuota.
    fn under(&self, key: &str) -> f64 {
        let (class, key) = match key.split_once(".storageclass.storage.k8s.io/") {
            Some((class, rest)) => (Some(class), rest),
            None => (None, key.trim_start_matches("count/")),
        };

        match key.split_once('.').unwrap_or(("requests", key)) {
            (_, "pods") => f64::from(self.members + 1),
            (_, "persistentvolumeclaims") => self.of_claims(class).0,
            (_, "storage") => self.of_claims(class).1,
            (part, resource) => self.of_all_pods(part, resource),
        }
    }

    pub(crate) fn describe(&self) -> String {
        let (claims, bytes) = self.of_claims(None);
        format!(
            "{} members and a client, which request {:.2} CPUs and {:.0}Mi of memory, and {claims} volumes with {:.1}Gi",
            self.members,
            self.of_all_pods("requests", "cpu"),
            self.of_all_pods("requests", "memory") / MEBIBYTE,
            bytes / MEBIBYTE / 1024.0,
        )
    }

    /// Says which quota it would exceed. One with scopes may not apply, so the API server decides on that.
    pub(crate) fn exceeded_quota(&self, quotas: &[Object]) -> Option<String> {
        for quota in quotas {
            let (spec, status) = (&quota.value()["spec"], &quota.value()["status"]);
            if !spec["scopes"][0].is_null() || !spec["scopeSelector"].is_null() {
                continue;
            }

            for (key, hard) in spec["hard"].as_object().into_iter().flatten() {
                let (needed, used) = (self.under(key), &status["used"][key]);
                if needed > 0.0 && amount(used) + needed > amount(hard) + f64::from(f32::EPSILON) {
                    return Some(format!(
                        "it would exceed {key} of the ResourceQuota {}, which allows {} and has {} in use",
                        quota.reference().name,
                        hard.as_str().unwrap_or_default(),
                        used.as_str().unwrap_or("0"),
                    ));
                }
            }
        }
        None
    }

    /// Whether the nodes that would take the original's members have unrequested room for those of the twin. If so, the
    /// scheduler has no reason to preempt a pod. `None` if the user may not read the nodes.
    pub(crate) fn fits_on_nodes(&self, original: &Group, inventory: &Inventory) -> Option<bool> {
        let member = inventory.pod(*original.members.first()?);
        if inventory.nodes().all(|(_, node)| node.allocatable_cpu.is_empty()) {
            return None;
        }

        let requests = json!({"cpu": self.of_member("requests", "cpu"), "memory": self.of_member("requests", "memory")});
        let pod = json!({"spec": {"containers": [{"resources": {"requests": requests}}]}});
        let needed = PodNeeds::read(&pod).requests;

        let mut unplaced = self.members;
        for (node, _) in inventory.nodes().filter(|(node, _)| inventory.accepts(*node, member)) {
            let mut free = inventory.unrequested(node);
            while unplaced > 0 && free.covers(needed) {
                free = free.minus(needed);
                unplaced -= 1;
            }
        }
        Some(unplaced == 0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn object(kind: &str, spec: &Value, status: &Value) -> Object {
        let metadata = json!({"name": "team"});
        Object::new(json!({"apiVersion": "v1", "kind": kind, "metadata": metadata, "spec": spec, "status": status}))
            .unwrap()
    }

    #[test]
    fn twin_fits_a_quota_exactly_up_to_its_limit() {
        let resources = json!({"requests": {"cpu": "500m"}, "limits": {"memory": "1Gi"}});
        let pods = [object("Pod", &json!({"containers": [{"resources": resources}]}), &json!({}))];
        let claim =
            json!({"storageClassName": "fast", "resources": {"requests": {"storage": "10Gi"}}});
        let claims = [object("PersistentVolumeClaim", &claim, &json!({}))];
        let larger = json!({"limits": {"memory": "2Gi"}});
        let needs =
            Needs { members: 3, pods: &pods, changed_resources: vec![&larger], claims: &claims };

        for (key, used, enough, too_little) in [
            ("pods", "3", "7", "6"),
            ("count/pods", "3", "7", "6"),
            ("cpu", "1500m", "3050m", "3049m"),
            ("limits.memory", "3Gi", "9344Mi", "9Gi"),
            ("persistentvolumeclaims", "3", "6", "5"),
            ("fast.storageclass.storage.k8s.io/requests.storage", "30Gi", "60Gi", "59Gi"),
        ] {
            let quota = |hard| {
                [object(
                    "ResourceQuota",
                    &json!({"hard": {key: hard}}),
                    &json!({"used": {key: used}}),
                )]
            };
            assert_eq!(needs.exceeded_quota(&quota(enough)), None, "{key}");
            assert!(
                needs.exceeded_quota(&quota(too_little)).is_some_and(|text| text.contains(key)),
                "{key}"
            );
        }

        let other_class =
            json!({"hard": {"slow.storageclass.storage.k8s.io/requests.storage": "0"}});
        assert_eq!(
            needs.exceeded_quota(&[object("ResourceQuota", &other_class, &json!({}))]),
            None
        );
    }
}
