//! Detects failures in the dependencies of a database that the experiment did not cause: the nodes
//! of its members, and its other units, such as proxies.
//!
//! Kubernetes does not expose which pods serve a volume, so storage has to be checked with a probe.

use crate::api::experiment::status::PinnedPod;
use crate::model::inventory::{GroupId, Inventory};

/// Describes an unrelated failure, if there is one. Nodes of pinned pods are ignored, because the
/// experiment may affect them.
pub(crate) fn unrelated_failure(
    inventory: &Inventory,
    id: GroupId,
    pinned: &[PinnedPod],
) -> Option<String> {
    failing_node(inventory, id, pinned).or_else(|| failing_unit(inventory, id))
}

fn failing_node(inventory: &Inventory, id: GroupId, pinned: &[PinnedPod]) -> Option<String> {
    let members = inventory.group(id).members.iter();
    members.map(|id| inventory.pod(*id)).find_map(|pod| {
        let node = inventory.node(pod.node?);
        let is_pinned = pinned.iter().any(|it| node.name == it.node.as_str());
        (node.failing && !is_pinned)
            .then(|| format!("node {} of {} is not ready", node.name, pod.name))
    })
}

/// Describes another unit of the database, or a group of its proxies, that has no healthy pod.
fn failing_unit(inventory: &Inventory, id: GroupId) -> Option<String> {
    let group = inventory.group(id);
    let member = inventory.pod(*group.members.first()?);
    let units = inventory.units(id).filter(|it| *it != id);
    let proxies = inventory.groups_in(&group.namespace);
    let proxies = proxies.filter(|(other, _)| *other != id).filter(|(_, other)| {
        let first = other.members.first();
        first.is_some_and(|it| inventory.pod(*it).is_proxy_of(member))
    });
    let mut all = units.chain(proxies.map(|it| it.0));
    let down = all.find(|it| {
        let mut members = inventory.group(*it).members.iter();
        inventory.group(*it).size > 0 && members.all(|id| !inventory.pod(*id).healthy)
    })?;
    Some(format!("no pod of {} is ready", inventory.group_name(down)))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::base::object::Object;
    use crate::model::inventory::Origin;

    /// Builds a StatefulSet with one pod per node. `nodes` holds the status of each node's Ready
    /// condition.
    fn world(nodes: &[&str]) -> Inventory {
        let labels = json!({"app": "ledger"});
        let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"name": "ledger", "namespace": "db"},
            "spec": {"replicas": nodes.len(), "selector": {"matchLabels": labels},
                "template": {"metadata": {"labels": labels}, "spec": {"containers": []}}}});
        let on = |(at, ready): (usize, &&str)| -> [Value; 2] {
            let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": format!("n{at}")},
                "status": {"conditions": [{"type": "Ready", "status": ready}]}});
            let pod = json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": format!("ledger-{at}"), "namespace": "db", "labels": labels,
                    "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet",
                        "name": "ledger", "uid": "1", "controller": true}]},
                "spec": {"nodeName": format!("n{at}"), "containers": []},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}});
            [node, pod]
        };
        let objects = nodes.iter().enumerate().flat_map(on).chain([set]);
        let objects: Vec<Object> = objects.map(|it| Object::new(it).unwrap()).collect();
        Inventory::from_objects(&objects, Origin::Recorded)
    }

    fn failure_with(nodes: &[&str], pinned: &[PinnedPod]) -> Option<String> {
        let world = world(nodes);
        let (id, _) = world.groups_in("db").next().unwrap();
        unrelated_failure(&world, id, pinned)
    }

    #[test]
    fn failing_node_is_reported_unless_it_hosts_a_target() {
        let target = PinnedPod {
            namespace: "db".to_owned(),
            name: "ledger-1".to_owned(),
            uid: "u".to_owned(),
            primary: false,
            node: "n1".to_owned(),
        };
        assert_eq!(failure_with(&["True", "True"], &[]), None);
        let expected = Some("node n1 of ledger-1 is not ready".to_owned());
        assert_eq!(failure_with(&["True", "Unknown"], &[]), expected);
        assert_eq!(failure_with(&["True", "False"], &[target]), None);
    }

    #[test]
    fn proxies_without_a_ready_pod_are_reported() {
        let cluster = json!({"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
            "metadata": {"name": "c", "namespace": "db"},
            "spec": {"crVersion": "1.19.0", "pxc": {"size": 1}, "haproxy": {"enabled": true, "size": 2}}});
        let pod = |(part, at, ready): (&str, usize, &str)| {
            json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": format!("c-{part}-{at}"), "namespace": "db",
                    "labels": {"app.kubernetes.io/instance": "c", "app.kubernetes.io/component": part,
                        "app.kubernetes.io/managed-by": "percona-xtradb-cluster-operator",
                        "app.kubernetes.io/name": "percona-xtradb-cluster"},
                    "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet",
                        "name": format!("c-{part}"), "uid": part, "controller": true}]},
                "spec": {"containers": [{"name": part, "image": part}]},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": ready}]}})
        };
        let of = |database: bool, proxies: [&str; 2]| {
            let [one, other] = proxies;
            let pods = [("pxc", 0, "True"), ("haproxy", 0, one), ("haproxy", 1, other)].map(pod);
            let objects = pods.into_iter().chain([cluster.clone()]);
            let objects: Vec<Object> = objects.map(|it| Object::new(it).unwrap()).collect();
            let world = Inventory::from_objects(&objects, Origin::Recorded);
            let (id, _) = world.groups_in("db").find(|it| it.1.database.is_some() == database)?;
            unrelated_failure(&world, id, &[])
        };
        // If the proxies are the target, their own failure is not unrelated.
        assert_eq!(of(false, ["False", "False"]), None);
        let found = |proxies| of(true, proxies);
        assert_eq!(found(["True", "False"]), None);
        let expected = Some("no pod of StatefulSet db/c-haproxy is ready".to_owned());
        assert_eq!(found(["False", "False"]), expected);
    }

    #[test]
    fn other_unit_without_a_ready_pod_is_reported() {
        let cluster = json!({"apiVersion": "psmdb.percona.com/v1", "kind": "PerconaServerMongoDB",
            "metadata": {"name": "m", "namespace": "db"},
            "spec": {"crVersion": "1.20.0", "sharding": {"enabled": true},
                "replsets": [{"name": "rs0", "size": 1}, {"name": "rs1", "size": 1}]}});
        let pod = |(unit, component, ready): (&str, &str, &str)| {
            json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": format!("m-{unit}-0"), "namespace": "db",
                    "labels": {"app.kubernetes.io/instance": "m", "app.kubernetes.io/component": component,
                        "app.kubernetes.io/name": "percona-server-mongodb",
                        "app.kubernetes.io/replset": unit}},
                "spec": {"containers": [{"name": "mongod", "image": "mongod"}]},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": ready}]}})
        };
        let found = |other: &str| {
            let pods =
                [("cfg", "cfg", "True"), ("rs0", "mongod", "True"), ("rs1", "mongod", other)]
                    .map(pod);
            let objects = pods.into_iter().chain([cluster.clone()]);
            let objects: Vec<Object> = objects.map(|it| Object::new(it).unwrap()).collect();
            let world = Inventory::from_objects(&objects, Origin::Recorded);
            let mut groups = world.groups_in("db");
            let (id, _) = groups.find(|(_, group)| group.unit == "rs0").unwrap();
            unrelated_failure(&world, id, &[])
        };
        assert_eq!(found("True"), None);
        let expected = "no pod of PerconaServerMongoDB db/m (rs1) is ready";
        assert_eq!(found("False").as_deref(), Some(expected));
    }
}
