//! A model of an etcd under the StatefulSet controller. Nothing ever takes a member out of its membership.

use std::collections::BTreeMap;

use firebreak::base::request::{Operation, Request, User};
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::support::objects::{object, resource, stateful_set_owner};
use crate::support::world::World;

const PARTITION_SECONDS: usize = 20;

pub(super) fn time_of(second: usize) -> Timestamp {
    let start: Timestamp = "2026-10-01T10:00:00Z".parse().unwrap();
    start + SignedDuration::from_secs(second.try_into().unwrap())
}

#[derive(Debug, Clone, Copy)]
pub(super) enum Action {
    Evict(usize),
    Delete(usize),
    /// Changes the image of a pod, so that the kubelet restarts its server.
    Edit(usize),
    /// Cuts a member off, whose pod stays Ready.
    Partition(usize),
    ScaleDown,
    Restart,
}

impl Action {
    pub(super) const KINDS: usize = 6;

    pub(super) fn kind(self) -> &'static str {
        match self {
            Self::Evict(_) => "eviction",
            Self::Delete(_) => "deletion",
            Self::Edit(_) => "edit",
            Self::Partition(_) => "partition",
            Self::ScaleDown => "scale-down",
            Self::Restart => "rollout",
        }
    }
}

/// What a member that is scaled away leaves behind.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Claims {
    Kept,
    DeletedWhenScaled,
    None,
}

#[derive(Debug, Clone, Copy)]
struct Pod {
    created: usize,
    ready_from: usize,
    revision: usize,
}

#[derive(Debug)]
pub(super) struct Cluster {
    second: usize,
    voters: usize,
    replicas: usize,
    is_parallel: bool,
    pub(super) claims: Claims,
    /// Whether a PodDisruptionBudget forbids the eviction of the first member, as an operator's does for a primary.
    pub(super) holds_first_member: bool,
    revision: usize,
    pods: BTreeMap<usize, Pod>,
    /// The second in which each partition began, and the member that it cuts off.
    partitions: Vec<(usize, usize)>,
}

impl Cluster {
    pub(super) fn new(voters: usize, is_parallel: bool) -> Self {
        let pod = Pod { created: 0, ready_from: 0, revision: 0 };
        let pods = (0..voters).map(|ordinal| (ordinal, pod)).collect();
        Self {
            second: 0,
            voters,
            replicas: voters,
            is_parallel,
            claims: Claims::Kept,
            holds_first_member: false,
            revision: 0,
            pods,
            partitions: Vec::new(),
        }
    }

    pub(super) fn size(&self) -> usize {
        self.replicas
    }

    pub(super) fn is_ready(&self, ordinal: usize) -> bool {
        self.pods.get(&ordinal).is_some_and(|pod| pod.ready_from <= self.second)
    }

    pub(super) fn has_quorum(&self) -> bool {
        let votes = (0..self.voters).filter(|ordinal| {
            self.is_ready(*ordinal) && self.partitions.iter().all(|(_, cut)| cut != ordinal)
        });
        votes.count() > self.voters / 2
    }

    pub(super) fn random_action(&self, rng: &mut fastrand::Rng) -> Action {
        let ordinal = rng.usize(..self.replicas);
        let actions = [
            Action::Evict(ordinal),
            Action::Delete(ordinal),
            Action::Edit(ordinal),
            Action::Partition(ordinal),
            Action::ScaleDown,
            Action::Restart,
        ];
        rng.choice(actions).unwrap()
    }

    pub(super) fn carry_out(&mut self, action: Action) {
        match action {
            Action::Evict(ordinal) | Action::Delete(ordinal) => drop(self.pods.remove(&ordinal)),
            Action::Edit(ordinal) => {
                self.pods.entry(ordinal).and_modify(|pod| pod.ready_from = self.second + 5);
            }
            Action::Partition(ordinal) => self.partitions.push((self.second, ordinal)),
            Action::ScaleDown => self.replicas -= 1,
            Action::Restart => self.revision += 1,
        }
    }

    /// Lets a second pass, in which the controller stops at most one pod.
    pub(super) fn step(&mut self, rng: &mut fastrand::Rng) {
        self.second += 1;
        self.partitions.retain(|(start, _)| self.second < start + PARTITION_SECONDS);

        for ordinal in 0..self.replicas {
            let ready_from = self.second + rng.usize(2..9);
            let pod = Pod { created: self.second, ready_from, revision: self.revision };
            self.pods.entry(ordinal).or_insert(pod);
        }

        if !self.is_parallel && !(0..self.replicas).all(|ordinal| self.is_ready(ordinal)) {
            return;
        }
        if self.pods.len() > self.replicas {
            self.pods.pop_last();
            return;
        }

        for ordinal in (0..self.replicas).rev() {
            if self.pods[&ordinal].revision != self.revision {
                self.pods.remove(&ordinal);
                return;
            }
            if !self.is_ready(ordinal) {
                return;
            }
        }
    }

    fn stateful_set(&self, replicas: usize, revision: usize) -> Value {
        let policy = if self.is_parallel { "Parallel" } else { "OrderedReady" };
        let template = json!({"metadata": {"labels": labels(), "annotations": {"restart": revision.to_string()}},
            "spec": {"containers": [container("1")]}});
        let mut spec = json!({"replicas": replicas, "podManagementPolicy": policy, "selector": {"matchLabels": labels()},
            "template": template});
        if self.claims != Claims::None {
            spec["volumeClaimTemplates"] = json!([{"metadata": {"name": "data"}}]);
        }
        if self.claims == Claims::DeletedWhenScaled {
            spec["persistentVolumeClaimRetentionPolicy"] = json!({"whenScaled": "Delete"});
        }

        let revisions = || self.pods.values().map(|pod| pod.revision);
        let status = json!({
            "replicas": self.pods.len(),
            "readyReplicas": self.pods.keys().filter(|ordinal| self.is_ready(**ordinal)).count(),
            "updatedReplicas": revisions().filter(|revision| *revision == self.revision).count(),
            "currentRevision": revisions().min().unwrap_or_default().to_string(),
            "updateRevision": self.revision.to_string(),
        });
        // Without a claim, a workload is a database only if it says so.
        let metadata = json!({"annotations": {"firebreak.dev/database": "etcd"}});
        let mut fields = json!({"spec": spec, "status": status});
        if self.claims == Claims::None {
            fields["metadata"] = metadata;
        }
        resource("apps/v1", "StatefulSet", "kv/etcd", &fields)
    }

    fn pod(&self, ordinal: usize, patch_release: &str) -> Option<Value> {
        let name = format!("etcd-{ordinal}");
        let ready = if self.is_ready(ordinal) { "True" } else { "False" };
        let volume = if self.claims == Claims::None {
            json!({"name": "data", "emptyDir": {}})
        } else {
            json!({"name": "data", "persistentVolumeClaim": {"claimName": format!("data-{name}")}})
        };

        let mut pod = resource(
            "v1",
            "Pod",
            &format!("kv/{name}"),
            &json!({
                "metadata": {"labels": labels(), "creationTimestamp": time_of(self.pods.get(&ordinal)?.created)},
                "spec": {"containers": [container(patch_release)], "volumes": [volume]},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": ready}]},
            }),
        );
        pod["metadata"]["labels"]["statefulset.kubernetes.io/pod-name"] = json!(name);
        pod["metadata"]["ownerReferences"] = stateful_set_owner("etcd");
        Some(pod)
    }

    pub(super) fn world(&self) -> World {
        let mut objects = vec![self.stateful_set(self.replicas, self.revision)];
        for ordinal in 0..self.voters {
            let has_claim = match self.claims {
                Claims::Kept => true,
                Claims::DeletedWhenScaled => {
                    ordinal < self.replicas || self.pods.contains_key(&ordinal)
                }
                Claims::None => false,
            };
            if has_claim {
                let name = format!("kv/data-etcd-{ordinal}");
                let bound = json!({"status": {"phase": "Bound"}});
                objects.push(resource("v1", "PersistentVolumeClaim", &name, &bound));
            }
            objects.extend(self.pod(ordinal, "1"));
        }
        if self.holds_first_member {
            let selector = json!({"matchLabels": {"statefulset.kubernetes.io/pod-name": "etcd-0"}});
            let fields = json!({"spec": {"minAvailable": 1, "selector": selector}});
            objects.push(resource("policy/v1", "PodDisruptionBudget", "kv/first", &fields));
        }
        objects.extend(self.partitions.iter().map(|(start, ordinal)| partition(*start, *ordinal)));
        World::new(objects)
    }

    /// Returns `None` if the API server would not ask the webhook.
    pub(super) fn request(&self, action: Action) -> Option<Request> {
        let create = |value: Value| Request::create(object(value), User::named("engineer"));
        let update = |old: Value, new: Value| Request {
            operation: Operation::Update,
            old_object: Some(object(old)),
            ..create(new)
        };
        let present = self.stateful_set(self.replicas, self.revision);

        Some(match action {
            Action::Evict(ordinal) => {
                self.pods.get(&ordinal)?;
                let eviction =
                    resource("policy/v1", "Eviction", &format!("kv/etcd-{ordinal}"), &json!({}));
                Request { subresource: "eviction".to_owned(), ..create(eviction) }
            }
            Action::Delete(ordinal) => {
                let pod = self.pod(ordinal, "1")?;
                Request { operation: Operation::Delete, object: None, ..update(pod.clone(), pod) }
            }
            Action::Edit(ordinal) => update(self.pod(ordinal, "1")?, self.pod(ordinal, "2")?),
            Action::Partition(ordinal) => create(partition(self.second, ordinal)),
            // A scale to zero is meant as a stop.
            Action::ScaleDown if self.replicas == 1 => return None,
            // `kubectl scale` sends less than an apply does.
            Action::ScaleDown if self.second.is_multiple_of(2) => {
                let scale = |replicas: usize| {
                    let fields = json!({"spec": {"replicas": replicas}, "status": {"replicas": self.pods.len()}});
                    resource("autoscaling/v1", "Scale", "kv/etcd", &fields)
                };
                Request {
                    target: object(present).reference().clone(),
                    subresource: "scale".to_owned(),
                    ..update(scale(self.replicas), scale(self.replicas - 1))
                }
            }
            Action::ScaleDown => {
                update(present, self.stateful_set(self.replicas - 1, self.revision))
            }
            Action::Restart => update(present, self.stateful_set(self.replicas, self.revision + 1)),
        })
    }
}

fn labels() -> Value {
    json!({"app.kubernetes.io/name": "etcd", "app.kubernetes.io/instance": "etcd"})
}

fn container(patch_release: &str) -> Value {
    json!({"name": "etcd", "image": format!("quay.io/coreos/etcd:v3.5.{patch_release}"), "ports": [{"containerPort": 2379}]})
}

fn partition(start: usize, ordinal: usize) -> Value {
    let name = format!("cut-{ordinal}-at-{start}");
    let spec = json!({"action": "partition", "direction": "both", "mode": "all", "duration": format!("{PARTITION_SECONDS}s"),
        "selector": {"pods": {"kv": [format!("etcd-{ordinal}")]}}});
    let fields =
        json!({"metadata": {"uid": name, "creationTimestamp": time_of(start)}, "spec": spec});
    resource("chaos-mesh.org/v1alpha1", "NetworkChaos", &format!("kv/{name}"), &fields)
}
