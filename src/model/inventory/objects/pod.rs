//! Pod data that verdicts need: the pod's own fields, and its node, owner and group.

use std::num::NonZeroU32;
use std::ops::Deref;
use std::sync::Arc;

use jiff::Timestamp;
use serde_json::Value;

use super::container_trouble::ContainerTrouble;
use super::lenient::{condition, is_set, list, string_map, text, timestamp};
use super::template::SharedPodSpec;
use super::workload::{controller, infer_owner};
use crate::base::object::{LAST_APPLIED, Object};
use crate::model::inventory::cache::intern::{Interner, Labels, SharedStr};
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::{GroupId, NodeId};
use crate::operators::DatabaseOperator;

/// A pod's own fields, which do not depend on other objects. Data shared by the pods of one
/// template is stored once.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct PodFacts {
    /// Namespace.
    pub namespace: SharedStr,
    /// Name.
    pub name: SharedStr,
    /// Labels.
    pub labels: Labels,
    /// Annotations, except those matched by [`is_dropped_annotation`].
    pub(crate) annotations: Labels,
    /// `spec.serviceAccountName`.
    pub service_account: SharedStr,
    /// `spec.nodeName`, even if that node is not in the inventory.
    pub node_name: SharedStr,
    /// `status.phase`.
    pub(crate) phase: SharedStr,
    /// Primary IP address.
    pub(crate) ip: SharedStr,
    /// IP address of the other family, for a dual-stack pod.
    pub(crate) second_ip: SharedStr,
    /// `status.nominatedNodeName`.
    pub(crate) nominated_node: SharedStr,
    /// The PersistentVolumeClaims it mounts.
    pub(crate) claims: Arc<[SharedStr]>,
    /// Whether it is assumed from a controller's template instead of observed.
    pub assumed: bool,
    pub(crate) created: Option<Timestamp>,
    /// Unix time at which its Ready condition last changed.
    pub(super) ready_changed: Option<NonZeroU32>,
    /// Controller from its `ownerReferences`.
    pub(crate) controller: Option<Arc<Owner>>,
    /// Owner of its controller, as inferred from its labels.
    pub(super) controller_owner: Option<Arc<Owner>>,
    /// Whether it is Ready and not terminating.
    pub(crate) serves: bool,
    /// Whether it is being deleted.
    pub(crate) terminating: bool,
    /// Its containers that have stopped or restarted.
    pub(crate) troubles: Box<[ContainerTrouble]>,
    template: Arc<SharedPodSpec>,
}

/// A pod with its node, owner and group in an inventory.
#[derive(Debug, Clone, PartialEq)]
pub struct Pod {
    facts: Arc<PodFacts>,
    /// The node it runs on.
    pub node: Option<NodeId>,
    /// The workload it belongs to. A ReplicaSet is replaced by its owner.
    pub owner: Option<Arc<Owner>>,
    /// The database or workload it belongs to. A finished pod has a group but is not one of its
    /// members.
    pub group: GroupId,
    /// Whether it serves: Ready, not terminating, on an existing node, and not under an active
    /// fault that readiness does not reflect.
    pub healthy: bool,
    /// Whether it is down whatever its readiness: its node is gone, or its profile says so.
    is_down: bool,
}

/// The controlling owner of a pod.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Owner {
    /// API group of the kind.
    pub(crate) api_group: SharedStr,
    /// Kind, as Kubernetes spells it.
    pub kind: SharedStr,
    /// Name.
    pub(crate) name: SharedStr,
}

impl Owner {
    /// Creates an owner in the API group `apps`.
    pub(crate) fn app(kind: &str, name: impl Into<SharedStr>) -> Self {
        Self { api_group: "apps".into(), kind: kind.into(), name: name.into() }
    }

    pub(crate) fn stateful_set(name: &str) -> Self {
        Self::app("StatefulSet", name)
    }

    /// Creates the owner of a pod without a controller, which is its own workload.
    pub(super) fn bare(pod: &PodFacts) -> Self {
        Self { kind: "Pod".into(), name: pod.name.clone(), ..Self::default() }
    }

    /// Returns the API group and kind.
    pub(crate) fn resource(&self) -> (&str, &str) {
        (&self.api_group, &self.kind)
    }
}

impl Deref for PodFacts {
    type Target = SharedPodSpec;

    fn deref(&self) -> &SharedPodSpec {
        &self.template
    }
}

impl Deref for Pod {
    type Target = PodFacts;

    fn deref(&self) -> &PodFacts {
        &self.facts
    }
}

/// Pod annotations that are not stored because selectors do not use them: the last applied
/// configuration, which is as large as the pod, and CNI plugin state, which differs for every pod.
const DROPPED_ANNOTATIONS: &[&str] = &[
    LAST_APPLIED,
    "cni.projectcalico.org/containerID",
    "cni.projectcalico.org/podIP",
    "cni.projectcalico.org/podIPs",
    "k8s.ovn.org/pod-networks",
    "k8s.v1.cni.cncf.io/network-status",
    "k8s.v1.cni.cncf.io/networks-status",
];

/// Whether a pod annotation is not stored, so that its value is unknown.
#[must_use]
pub(crate) fn is_dropped_annotation(annotation: &str) -> bool {
    DROPPED_ANNOTATIONS.contains(&annotation)
}

impl PodFacts {
    /// Extracts the facts of an observed pod.
    pub(in crate::model::inventory) fn from_object(
        object: &Object,
        interner: &mut Interner,
    ) -> Self {
        let value = object.value();
        let ip = match text(value, "/status/podIP") {
            "" => text(value, "/status/podIPs/0/ip"),
            ip => ip,
        };
        let all = list(value, "/status/podIPs").iter();
        let mut others = all.map(|it| text(it, "/ip")).filter(|it| *it != ip);
        let from_spec = Self::from_spec(value, interner);
        let controller = controller(object);
        let controller_owner = controller.as_ref();
        let controller_owner =
            controller_owner.and_then(|it| infer_owner(&from_spec.labels, &it.name));
        Self {
            namespace: interner.string(namespace(object)),
            name: interner.string(&object.reference().name),
            phase: interner.string(text(value, "/status/phase")),
            ip: ip.into(),
            second_ip: others.next().unwrap_or_default().into(),
            nominated_node: interner.string(text(value, "/status/nominatedNodeName")),
            controller: controller.map(|it| interner.owner(it)),
            controller_owner: controller_owner.map(|it| interner.owner(it)),
            created: timestamp(value, "/metadata/creationTimestamp"),
            ready_changed: ready_changed(value),
            serves: serves(value),
            troubles: ContainerTrouble::of_pod(value),
            terminating: object.is_terminating(),
            ..from_spec
        }
    }

    /// Returns when a pod that is Ready became so.
    pub(crate) fn ready_since(&self) -> Option<Timestamp> {
        Timestamp::from_second(self.ready_changed?.get().into()).ok()
    }

    /// Extracts facts from the metadata and spec of a pod or pod template, applying API defaults.
    pub(in crate::model::inventory) fn from_spec(value: &Value, interner: &mut Interner) -> Self {
        let mut annotations = string_map(value, "/metadata/annotations");
        annotations.retain(|key, _| !is_dropped_annotation(key));
        let template = SharedPodSpec::read(value, interner);
        Self {
            labels: interner.labels(&string_map(value, "/metadata/labels")),
            annotations: interner.labels(&annotations),
            service_account: interner.string(match text(value, "/spec/serviceAccountName") {
                "" => "default",
                name => name,
            }),
            node_name: interner.string(text(value, "/spec/nodeName")),
            claims: claims(value).map(|it| interner.string(it)).collect(),
            template: interner.template(template),
            ..Self::default()
        }
    }

    /// Returns a label's value, or an empty string.
    #[must_use]
    pub fn label(&self, key: &str) -> &str {
        self.labels.get(key).unwrap_or_default()
    }

    /// Returns an annotation's value, or an empty string.
    #[must_use]
    pub(crate) fn annotation(&self, key: &str) -> &str {
        self.annotations.get(key).unwrap_or_default()
    }

    /// Whether it mounts this PVC. An assumed pod also mounts PVCs that are named after it,
    /// following the convention of StatefulSets and operators.
    pub(in crate::model::inventory) fn mounts(&self, claim: &str) -> bool {
        let named = || {
            let rest = claim.strip_suffix(self.name.as_str());
            let rest = rest.or_else(|| claim.strip_prefix(self.name.as_str()));
            rest.is_some_and(|rest| rest.is_empty() || rest.ends_with('-') || rest.starts_with('-'))
        };
        self.claims.iter().any(|it| it == claim) || (self.assumed && named())
    }
}

impl Pod {
    /// Whether its node is gone, or its profile says that it is down.
    pub(crate) fn is_down(&self) -> bool {
        self.is_down
    }

    /// Creates an observed pod. Its node and group are assigned later, once all objects are known.
    pub(in crate::model::inventory) fn from_facts(
        facts: &Arc<PodFacts>,
        owner: Option<Arc<Owner>>,
    ) -> Self {
        Self {
            healthy: facts.serves,
            facts: Arc::clone(facts),
            node: None,
            owner,
            group: GroupId::default(),
            is_down: false,
        }
    }

    /// Returns the number that ends its name, as in a StatefulSet.
    pub(crate) fn ordinal(&self) -> Option<u32> {
        self.name.rsplit_once('-')?.1.parse().ok()
    }

    /// Creates the pod that a controller would create from `template`.
    pub(crate) fn assumed(template: &Value, namespace: &str, name: String, owner: Owner) -> Self {
        let from_spec = PodFacts::from_spec(template, &mut Interner::default());
        Self::from_template(&from_spec, namespace, name, owner)
    }

    /// Creates the pod that a controller would create from an already parsed template.
    pub(in crate::model::inventory) fn from_template(
        template: &PodFacts,
        namespace: &str,
        name: String,
        owner: Owner,
    ) -> Self {
        let facts = PodFacts {
            namespace: namespace.into(),
            name: name.into(),
            phase: "Running".into(),
            assumed: true,
            serves: true,
            ..template.clone()
        };
        Self::from_facts(&Arc::new(facts), Some(Arc::new(owner)))
    }

    /// Returns another assumed pod of the same template, which saves reading that again.
    pub(crate) fn sibling(&self, name: &str) -> Self {
        let mut sibling = self.clone();
        Arc::make_mut(&mut sibling.facts).name = name.into();
        sibling
    }

    /// Sets a label.
    pub(crate) fn with_label(mut self, key: &str, value: &str) -> Self {
        let facts = Arc::make_mut(&mut self.facts);
        facts.labels = facts.labels.with(key, value);
        self
    }

    /// Sets whether its containers have memory limits.
    pub(in crate::model::inventory) fn with_memory_limits(mut self, is_limited: bool) -> Self {
        let template = Arc::make_mut(&mut Arc::make_mut(&mut self.facts).template);
        let first = template.containers.first().cloned().unwrap_or_default();
        template.unlimited_memory = (!is_limited).then_some(first);
        self
    }

    /// Sets the node name.
    pub(in crate::model::inventory) fn with_node(mut self, node: &str) -> Self {
        Arc::make_mut(&mut self.facts).node_name = node.into();
        self
    }

    /// Returns the workload it belongs to. A bare pod is its own workload.
    pub(crate) fn workload(&self) -> Owner {
        let owner = self.owner.as_deref().cloned();
        owner.unwrap_or_else(|| Owner::bare(self))
    }

    /// Marks it as down, although it may be Ready.
    pub(in crate::model::inventory) fn mark_down(&mut self) {
        self.is_down = true;
        self.healthy = false;
    }

    /// Whether it reports that it serves, and is not known to be down.
    pub(crate) fn serves(&self) -> bool {
        self.facts.serves && !self.is_down
    }

    /// Whether it is Ready and not terminating, whatever chaos tools report.
    pub(crate) fn is_ready(&self) -> bool {
        self.facts.serves
    }

    pub(crate) fn is_terminating(&self) -> bool {
        self.facts.terminating
    }

    /// Whether it is a proxy of the database that has this member.
    pub(crate) fn is_proxy_of(&self, member: &Self) -> bool {
        DatabaseOperator::all().flat_map(|operator| &operator.proxies).any(|labels| {
            let database = self.label(labels.database);
            !database.is_empty()
                && database == member.label(labels.database)
                && labels.roles.contains(&self.label(labels.role))
        })
    }

    /// Whether it has completed and is no longer a member. Selectors still match it. A server that
    /// exits cleanly has the phase `Succeeded` too, and is a member that is down until it is replaced.
    #[must_use]
    pub(crate) fn is_finished(&self) -> bool {
        let is_of = |kind: &str| self.owner.as_ref().is_some_and(|owner| owner.kind == kind);
        let awaits_replacement =
            || self.restart_policy == "Always" && (self.terminating || is_of("StatefulSet"));
        match self.phase.as_str() {
            "Succeeded" => is_of("Job") || !awaits_replacement(),
            "Failed" => is_of("Job") || self.restart_policy == "Never",
            _ => false,
        }
    }
}

fn claims(pod: &Value) -> impl Iterator<Item = &str> {
    let volumes = list(pod, "/spec/volumes").iter();
    let names = volumes.map(|it| text(it, "/persistentVolumeClaim/claimName"));
    names.filter(|name| !name.is_empty())
}

/// Whether a pod is Ready and not terminating.
pub(crate) fn serves(pod: &Value) -> bool {
    text(pod, "/status/phase") == "Running"
        && condition(pod, "Ready") == Some("True")
        && !is_set(pod, "/metadata/deletionTimestamp")
}

fn ready_changed(pod: &Value) -> Option<NonZeroU32> {
    let ready =
        list(pod, "/status/conditions").iter().find(|condition| condition["type"] == "Ready")?;
    NonZeroU32::new(timestamp(ready, "/lastTransitionTime")?.as_second().try_into().ok()?)
}

impl crate::model::inventory::Inventory {
    /// Whether a pod is Ready, while this inventory has it as not Ready, has its predecessor, or lacks it.
    pub(crate) fn lacks_ready_pod(&self, current: &Object) -> bool {
        let reference = current.reference();
        let created = text(current.value(), "/metadata/creationTimestamp").parse().ok();
        let cached = self.find_pod(&reference.namespace, &reference.name).map(|id| self.pod(id));
        serves(current.value()) && cached.is_none_or(|pod| !pod.is_ready() || pod.created < created)
    }
}
