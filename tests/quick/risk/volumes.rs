//! Findings about the claims and volumes of a database, each beside the nearest case without it.

use serde_json::{Value, json};

use crate::support::world::World;

const EARLIER: &str = "2026-11-19T00:00:00Z";
const DELETED: &str = "2026-11-20T00:00:00Z";
const LATER: &str = "2026-11-20T00:05:00Z";
const OVER_A_WEEK_AGO: &str = "2026-11-13T00:00:00Z";

impl World {
    /// Gives a pod a volume, and a claim in this phase.
    fn claim(&mut self, pod: &str, phase: &str) {
        self.mount(pod, None);
        let claim = json!({"spec": {"accessModes": ["ReadWriteOnce"]}, "status": {"phase": phase}});
        self.add_to_db("v1", "PersistentVolumeClaim", &format!("data-{pod}"), claim);
    }

    /// Returns the database `pg`, whose two volumes were created at these times.
    fn with_volumes_from(times: [&str; 2]) -> Self {
        let mut world = Self::with_postgres(&[0, 1]);
        for (pod, time) in ["pg-0", "pg-1"].into_iter().zip(times) {
            world.claim(pod, "Bound");
            world.patch(&format!("data-{pod}"), &json!({"metadata": {"creationTimestamp": time}}));
        }
        world
    }

    /// Adds a retained volume whose claim was deleted at [`DELETED`].
    fn release(&mut self, namespace: &str, claim: &str) {
        self.objects.push(json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "old"},
            "spec": {"persistentVolumeReclaimPolicy": "Retain", "claimRef": {"namespace": namespace, "name": claim}},
            "status": {"phase": "Released", "lastPhaseTransitionTime": DELETED}}));
    }

    /// Returns a Deployment that runs one PostgreSQL server on a claim.
    fn with_deployment(strategy: &Value) -> Self {
        let mut world = Self::with_zones(&[0, 1]);
        world.workload("Deployment", "pg", &[0]);
        world.claim("pg-0", "Bound");
        let mount = json!({"name": "data", "mountPath": "/var/lib/postgresql/data"});
        let container =
            json!({"name": "postgres", "image": "postgres:17", "volumeMounts": [mount]});
        let volume = json!({"name": "data", "persistentVolumeClaim": {"claimName": "data-pg-0"}});
        let pod = json!({"spec": {"containers": [container], "volumes": [volume]}});
        world.patch("pg-0", &pod);
        world.patch("pg", &json!({"spec": {"strategy": strategy, "template": pod}}));
        world
    }
}

#[test]
fn claim_is_unbound_if_it_is_lost_or_its_member_waits_for_it() {
    for (claim, pod, expected) in [
        ("Lost", "Running", "PersistentVolumeClaim data-pg-1 has lost its volume"),
        ("Pending", "Pending", "PersistentVolumeClaim data-pg-1 waits for a volume"),
        ("Bound", "Pending", ""),
        // A pod runs only on a bound claim, so this one was read before the binding.
        ("Pending", "Running", ""),
    ] {
        let mut world = World::with_postgres(&[0, 1]);
        world.claim("pg-0", "Bound");
        world.claim("pg-1", claim);
        world.patch("pg-1", &json!({"status": {"phase": pod}}));
        assert_eq!(world.evidence("ClaimUnbound"), expected, "{claim} claim, {pod} pod");
    }
}

#[test]
fn pod_of_a_deleted_claim_is_to_be_deleted_only_if_another_member_keeps_the_data() {
    for (pods, advises_deletion) in [(["pg-1"].as_slice(), true), (&["pg-0", "pg-1"], false)] {
        let mut world = World::with_postgres(&[0, 1]);
        for pod in ["pg-0", "pg-1"] {
            world.claim(pod, "Bound");
            if pods.contains(&pod) {
                let claim = world.objects.last_mut().unwrap();
                claim["metadata"]["deletionTimestamp"] = json!(LATER);
            }
        }
        let finding = world.findings("ClaimUnbound")[0].to_string();
        assert_eq!(finding.contains("delete pg-1"), advises_deletion, "{finding}");
        assert_eq!(finding.contains("dump its data"), !advises_deletion, "{finding}");
    }
}

#[test]
fn update_starts_a_second_server_unless_the_old_pod_stops_first() {
    let surge =
        |surge: Value| json!({"type": "RollingUpdate", "rollingUpdate": {"maxSurge": surge}});
    for (strategy, expected) in [
        (surge(json!("25%")), "UpdateStartsSecondServer"),
        (surge(json!(1)), "UpdateStartsSecondServer"),
        (surge(json!(0)), ""),
        (surge(json!("0%")), ""),
        (json!({"type": "Recreate"}), ""),
    ] {
        let world = World::with_deployment(&strategy);
        assert_eq!(world.reasons("UpdateStartsSecondServer"), expected, "{strategy}");
    }
}

#[test]
fn database_is_an_empty_successor_if_all_its_volumes_are_newer_than_a_released_one() {
    let found =
        format!("a database of this name was deleted at {DELETED}, and this one has new volumes");
    for (times, namespace, claim, expected) in [
        ([LATER, LATER], "db", "data-pg-1", found.as_str()),
        // Only one member was replaced.
        ([EARLIER, LATER], "db", "data-pg-1", ""),
        ([LATER, LATER], "db", "uploads", ""),
        ([LATER, LATER], "other", "data-pg-1", ""),
    ] {
        let mut world = World::with_volumes_from(times);
        world.release(namespace, claim);
        assert_eq!(world.evidence("EmptySuccessor"), expected, "{times:?}, {namespace}/{claim}");
    }
}

#[test]
fn restored_database_is_no_empty_successor() {
    for (patch, expected) in [
        (json!({"spec": {"bootstrap": {"initdb": {}}}}), "EmptySuccessor"),
        (json!({"spec": {"bootstrap": {"recovery": {"source": "origin"}}}}), ""),
        (json!({"metadata": {"annotations": {"firebreak.dev/undeleted-from": "old"}}}), ""),
    ] {
        let mut world = World::with_volumes_from([LATER, LATER]);
        world.release("db", "data-pg-1");
        world.patch("pg", &patch);
        assert_eq!(world.reasons("EmptySuccessor"), expected, "{patch}");
    }
}

#[test]
fn notice_of_a_deletion_marks_an_empty_successor_for_a_week() {
    for (name, time, expected) in
        [("pg", DELETED, "EmptySuccessor"), ("pg", OVER_A_WEEK_AGO, ""), ("other", DELETED, "")]
    {
        let mut world = World::with_volumes_from([LATER, LATER]);
        let notice = json!({"spec": {"database": {"name": name, "uid": "old"}},
            "metadata": {"creationTimestamp": time, "annotations": {"firebreak.dev/deletion": "{}"}}});
        world.add_to_db("firebreak.dev/v1alpha1", "RestoreTest", "deleted-old", notice);
        assert_eq!(world.reasons("EmptySuccessor"), expected, "{name} at {time}");
    }
}
