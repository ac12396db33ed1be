//! Builds databases with their volumes, and judges requests as the webhook does.

use firebreak::admit::view::View;
use firebreak::admit::view::judge_with_reservations;
use firebreak::cluster::k8s::review;
use firebreak::guard::judge::{Decision, Verdict};
use serde_json::{Value, json};

use crate::support::objects::{blast_radius_policy, merged, namespace, owned_by};
use crate::support::world::World;

pub(crate) const NOW: &str = "2026-11-21T10:00:00Z";
pub(crate) const CONFIRM: &str = "firebreak.dev/confirm-deletion";
pub(crate) const CNPG: &str = "postgresql.cnpg.io/v1";
pub(crate) const FLUX: &str = "system:serviceaccount:flux-system:kustomize-controller";

pub(crate) fn in_shop(api_version: &str, kind: &str, name: &str, fields: &Value) -> Value {
    let metadata = json!({"name": name, "namespace": "shop", "uid": name, "creationTimestamp": "2026-06-01T00:00:00Z"});
    merged(json!({"apiVersion": api_version, "kind": kind, "metadata": metadata}), fields)
}

/// Returns the annotations of a confirmation that was just given, as the mutating webhook completes them.
pub(crate) fn confirmation(names: &str) -> Value {
    json!({CONFIRM: names, "firebreak.dev/deletion-confirmed-at": NOW})
}

pub(crate) fn policy(spec: &Value) -> Value {
    blast_radius_policy("keep", spec)
}

pub(crate) fn crd(group: &str, kind: &str) -> Value {
    json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": format!("{}s.{group}", kind.to_lowercase())},
        "spec": {"group": group, "names": {"kind": kind}}})
}

impl World {
    /// Returns the namespace `shop` with these objects, and a policy that requires a backup of what is destroyed.
    pub(crate) fn shop(objects: impl IntoIterator<Item = Value>) -> Self {
        let rule = json!({"require": "Backup", "evenIfDataStays": false});
        let common = [namespace("shop"), policy(&json!({"deletions": rule}))];
        Self::new(common.into_iter().chain(objects))
    }

    /// Returns the CloudNativePG Cluster `orders`, whose primary is `orders-1`.
    pub(crate) fn cnpg(instances: usize) -> Self {
        let status = json!({"phase": "Cluster in healthy state", "readyInstances": instances,
            "currentPrimary": "orders-1", "targetPrimary": "orders-1",
            "conditions": [{"type": "Ready", "status": "True"}, {"type": "ContinuousArchiving", "status": "True"}]});
        let cluster = in_shop(
            CNPG,
            "Cluster",
            "orders",
            &json!({"spec": {"instances": instances}, "status": status}),
        );
        let mut world = Self::shop([cluster.clone()]);
        for serial in 1..=instances {
            let name = format!("orders-{serial}");
            let role = if serial == 1 { "primary" } else { "replica" };
            let labels = json!({"cnpg.io/cluster": "orders", "cnpg.io/instanceName": name,
                "cnpg.io/instanceRole": role, "cnpg.io/podRole": "instance"});
            world.add_member(&name, &name, &labels, &cluster);
            world = world.with("PersistentVolumeClaim", &name, &owned_by(&cluster));
        }
        world
    }

    /// Adds a StatefulSet with ready pods, whose claims have no owner.
    pub(crate) fn with_stateful_set(
        mut self,
        name: &str,
        replicas: usize,
        labels: &Value,
        owner: Option<&Value>,
    ) -> Self {
        let template = json!({"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "main"}]}});
        let spec = json!({"replicas": replicas, "template": template, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]});
        let set = in_shop("apps/v1", "StatefulSet", name, &json!({"spec": spec}));
        for ordinal in 0..replicas {
            self.add_member(
                &format!("{name}-{ordinal}"),
                &format!("data-{name}-{ordinal}"),
                labels,
                &set,
            );
        }
        self.objects.push(merged(set, &owner.map_or(json!({}), owned_by)));
        self
    }

    /// Adds a ready pod with its claim, and a volume that is deleted with that.
    pub(crate) fn add_member(&mut self, name: &str, claim: &str, labels: &Value, owner: &Value) {
        let pod = json!({"metadata": {"labels": labels},
            "spec": {"containers": [{"name": "main", "image": "main"}], "volumes": [{"persistentVolumeClaim": {"claimName": claim}}]},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}});
        self.objects.push(merged(in_shop("v1", "Pod", name, &pod), &owned_by(owner)));
        self.objects.push(in_shop(
            "v1",
            "PersistentVolumeClaim",
            claim,
            &json!({"status": {"phase": "Bound", "capacity": {"storage": "20Gi"}}}),
        ));
        self.objects.push(json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": format!("pv-{claim}")},
            "spec": {"persistentVolumeReclaimPolicy": "Delete", "claimRef": {"namespace": "shop", "name": claim}}}));
    }

    /// Gives the Cluster `orders` a backup that completed at this time.
    pub(crate) fn backed_up(self, time: &str, store: &Value) -> Self {
        let store = merged(json!({"destinationPath": "s3://backups/shop"}), store);
        let backup = json!({"spec": {"cluster": {"name": "orders"}},
            "status": {"phase": "completed", "method": "barmanObjectStore", "startedAt": time, "stoppedAt": time}});
        self.with("Cluster", "orders", &json!({"spec": {"backup": {"barmanObjectStore": store}}}))
            .and(in_shop(CNPG, "Backup", "nightly", &backup))
    }

    pub(crate) fn with_rule(self, rule: &Value) -> Self {
        self.with("BlastRadiusPolicy", "keep", &json!({"spec": {"deletions": rule}}))
    }

    pub(crate) fn judge(&self, request: &Value) -> Verdict {
        judge(&self.view(), request)
    }

    pub(crate) fn delete(&self, kind: &str, name: &str) -> Verdict {
        self.judge(&deletion(&self.get(kind, name)))
    }

    pub(crate) fn update(&self, kind: &str, name: &str, patch: &Value) -> Verdict {
        let old = self.get(kind, name);
        self.judge(&request("UPDATE", &old, &merged(old.clone(), patch)))
    }

    pub(crate) fn create(&self, object: &Value) -> Verdict {
        self.judge(&request("CREATE", &Value::Null, object))
    }
}

pub(crate) fn judge(view: &View, request: &Value) -> Verdict {
    let body =
        json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": request});
    let (_, request) = review::read(body.to_string().as_bytes()).unwrap();
    judge_with_reservations(view, &request, NOW.parse().unwrap(), &[])
}

/// Returns the `request` of an AdmissionReview by the user `engineer`.
pub(crate) fn request(operation: &str, old: &Value, new: &Value) -> Value {
    let object = if new.is_null() { old } else { new };
    let (group, version) =
        firebreak::base::object::group_version(object["apiVersion"].as_str().unwrap());
    json!({"uid": "1", "operation": operation, "kind": {"group": group, "version": version, "kind": object["kind"]},
        "namespace": object["metadata"]["namespace"], "userInfo": {"username": "engineer"}, "oldObject": old, "object": new})
}

pub(crate) fn deletion(object: &Value) -> Value {
    request("DELETE", object, &Value::Null)
}

pub(crate) fn by(user: &str, request: Value) -> Value {
    merged(request, &json!({"userInfo": {"username": user}}))
}

pub(crate) fn orphaning(request: Value) -> Value {
    merged(request, &json!({"options": {"propagationPolicy": "Orphan"}}))
}

#[track_caller]
pub(crate) fn assert_denied(verdict: &Verdict, expected: &str) {
    let text = verdict.explain();
    assert!(
        verdict.decision == Decision::Deny && text.contains(expected),
        "expected {expected:?} in:\n{text}"
    );
}

#[track_caller]
pub(crate) fn assert_allowed(verdict: &Verdict) {
    assert!(
        verdict.decision == Decision::Allow && verdict.violations.is_empty(),
        "{}",
        verdict.explain()
    );
}
