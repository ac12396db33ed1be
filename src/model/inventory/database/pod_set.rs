//! The pods of one workload, with their labels, annotations and volumes.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::inventory::cache::intern::SharedStr;
use crate::model::inventory::cache::kinds::{DEPLOYMENT, STATEFUL_SET};
use crate::model::inventory::cache::world::World;
use crate::model::inventory::objects::workload::{self, Workload};
use crate::model::inventory::profile::ProfileIndex;
use crate::model::inventory::{DatabaseIdentity, Labels, Owner, Pod, PodFacts, PodId, to_u32};

use super::container_summary::ContainerSummary;

/// Labels that distinguish the components of a Helm release.
pub(in crate::model::inventory) const COMPONENT_LABELS: [&str; 2] =
    ["app.kubernetes.io/component", "component"];
/// Labels that name a Helm release.
pub(in crate::model::inventory) const INSTANCE_LABELS: [&str; 2] =
    ["app.kubernetes.io/instance", "release"];
/// Labels that may name a chart.
pub(in crate::model::inventory) const CHART_LABELS: [&str; 2] = ["helm.sh/chart", "chart"];
/// Labels that may name an engine.
pub(in crate::model::inventory) const NAME_LABELS: [&str; 3] =
    ["app.kubernetes.io/name", "app", "k8s-app"];

/// Workload kinds that run to completion.
const BATCH_KINDS: [&str; 3] = ["CronJob", "Job", "Workflow"];

/// The pods of one workload that belong to no operator-managed database.
pub(in crate::model::inventory) struct PodSet<'s> {
    pub(crate) namespace: &'s str,
    pub(crate) owner: Owner,
    pub(crate) workload: Option<&'s Workload>,
    /// Best description of all pods: the workload's template, or else one of the pods.
    template: Option<&'s PodFacts>,
    pub(crate) pods: Vec<(PodId, &'s Pod)>,
    /// Whether it holds all of the workload's pods.
    is_whole: bool,
}

/// Returns every workload with unclaimed pods, plus every StatefulSet and Deployment that has no
/// pods and no controller.
pub(super) fn pod_sets<'s>(
    world: &World<'s>,
    pods: &'s [Pod],
    claimed: &[bool],
) -> Vec<PodSet<'s>> {
    let mut workloads = BTreeMap::<(&str, Owner), Vec<(PodId, &Pod)>>::new();
    for kind in [STATEFUL_SET, DEPLOYMENT] {
        for workload in world.workloads(kind).filter(|it| it.controller.is_none()) {
            let owner = Owner::app(kind.name(), workload.name.clone());
            let ns = workload.namespace.as_str();
            workloads.entry((ns, owner)).or_default();
        }
    }
    let mut claimed_workloads = Vec::new();
    for ((id, pod), claimed) in world.ids().zip(pods).zip(claimed) {
        let owner = pod.workload();
        let key = (pod.namespace.as_str(), owner);
        if *claimed {
            claimed_workloads.push(key);
        } else if !pod.is_finished() {
            workloads.entry(key).or_default().push((PodId(id), pod));
        }
    }
    for key in claimed_workloads {
        if workloads.get(&key).is_some_and(Vec::is_empty) {
            workloads.remove(&key);
        }
    }
    let set = |((ns, owner), pods)| PodSet::new(world, ns, owner, pods);
    workloads.into_iter().map(set).collect()
}

/// Returns the StatefulSets and Deployments that have a controller and no pods, and whose template
/// matches a profile. Their members are missing.
pub(super) fn idle_sets<'s>(
    world: &World<'s>,
    index: &ProfileIndex<'s>,
    pods: &'s [Pod],
) -> Vec<PodSet<'s>> {
    let mut idle = BTreeSet::<(&str, Owner)>::new();
    let of_operators =
        [("apps.k8s.appscode.com", "PetSet"), ("workloads.kubeblocks.io", "InstanceSet")];
    for (group, kind) in [STATEFUL_SET.pair(), DEPLOYMENT.pair()].into_iter().chain(of_operators) {
        for workload in world
            .scope
            .entries(world.workloads_of(group, kind))
            .filter(|workload| workload.controller.is_some())
        {
            let template = workload.template.as_ref();
            if template.is_some_and(|template| index.matching(&template.labels).next().is_some()) {
                idle.insert((
                    &workload.namespace,
                    Owner {
                        api_group: group.into(),
                        kind: kind.into(),
                        name: workload.name.clone(),
                    },
                ));
            }
        }
    }
    let namespaces: BTreeSet<&str> = idle.iter().map(|it| it.0).collect();
    for namespace in namespaces {
        let start = pods.partition_point(|it| it.namespace.as_str() < namespace);
        let pods = pods.iter().skip(start).take_while(|it| it.namespace == namespace);
        for pod in pods.filter(|it| !it.is_finished()) {
            idle.remove(&(namespace, pod.workload()));
        }
    }
    let set = |(ns, owner)| PodSet::new(world, ns, owner, Vec::new());
    idle.into_iter().map(set).collect()
}

impl<'s> PodSet<'s> {
    fn new(
        world: &World<'s>,
        namespace: &'s str,
        owner: Owner,
        pods: Vec<(PodId, &'s Pod)>,
    ) -> Self {
        let workload = world.workload(namespace, &owner);
        let first = pods.first();
        let first = first.and_then(|it| world.pod(namespace, &it.1.name));
        let template = workload.and_then(|it| it.template.as_deref());
        let template = template.or(first.map(|it| &**it));
        Self { namespace, owner, workload, template, pods, is_whole: true }
    }

    /// Returns the same workload with only these of its pods.
    pub(in crate::model::inventory) fn with_pods(&self, pods: Vec<(PodId, &'s Pod)>) -> Self {
        Self { owner: self.owner.clone(), is_whole: pods.len() == self.pods.len(), pods, ..*self }
    }

    pub(in crate::model::inventory) fn is_whole(&self) -> bool {
        self.is_whole
    }

    /// Returns the controller of the workload.
    pub(crate) fn controller(&self) -> Option<&'s Owner> {
        self.workload?.controller.as_deref()
    }

    /// Returns the labels of the workload's pod template.
    pub(in crate::model::inventory) fn template_labels(&self) -> Option<&'s Labels> {
        Some(&self.workload?.template.as_ref()?.labels)
    }

    /// Returns the pods with their IDs.
    pub(crate) fn members(&self) -> impl Iterator<Item = (PodId, &'s Pod)> {
        self.pods.iter().copied()
    }

    /// Returns the desired number of pods.
    pub(crate) fn size(&self, world: &World<'_>) -> u32 {
        let present = self.pods.len();
        workload::size(world, self.namespace, &self.owner, present).max(to_u32(present))
    }

    /// Whether the workload specifies a number of pods, so that a missing one is noticed.
    pub(in crate::model::inventory) fn has_desired_size(&self) -> bool {
        self.owner.api_group == "apps"
            || self.workload.is_some_and(|workload| workload.desired.is_some())
    }

    /// Whether the workload is scaled to zero.
    pub(in crate::model::inventory) fn is_scaled_to_zero(&self) -> bool {
        self.workload.is_some_and(|it| it.replicas == Some(0))
    }

    /// Whether the pods run to completion.
    pub(super) fn is_batch(&self) -> bool {
        let terminates = |(_, pod): &(PodId, &Pod)| pod.restart_policy != "Always";
        self.is_job() || self.pods.iter().any(terminates)
    }

    /// Whether the workload is of a kind that runs to completion.
    pub(in crate::model::inventory) fn is_job(&self) -> bool {
        BATCH_KINDS.contains(&self.owner.kind.as_str())
    }

    pub(in crate::model::inventory) fn is_stateful(&self) -> bool {
        self.owner.kind == "StatefulSet"
    }

    /// Returns a label from the pods, the template or the workload, in that order. Empty if it is
    /// not set.
    pub(crate) fn label(&self, key: &str) -> &'s str {
        let of_pods = self.pods.iter().map(|(_, pod)| pod.label(key));
        let of_workload = self.workload.and_then(|it| it.labels.get(key));
        let of_template = self.template_label(key);
        let mut all = of_pods.chain(of_template).chain(of_workload);
        all.find(|it| !it.is_empty()).unwrap_or_default()
    }

    /// Returns a label of the workload object.
    pub(super) fn workload_label(&self, key: &str) -> &'s str {
        self.workload.and_then(|it| it.labels.get(key)).unwrap_or_default()
    }

    /// Returns the value of the first of `keys` that is set.
    pub(in crate::model::inventory) fn first_label(&self, keys: &[&str]) -> &'s str {
        let values = keys.iter().map(|key| self.label(key));
        let mut values = values.filter(|value| !value.is_empty());
        values.next().unwrap_or_default()
    }

    /// Returns its `app` label, if the workload is named after that and its role, as in `APP-replica-north`.
    pub(crate) fn application(&self) -> Option<&'s str> {
        let name = self.first_label(&NAME_LABELS);
        let suffix = self.owner.name.strip_prefix(name)?.strip_prefix('-')?;
        self.components().iter().any(|role| suffix.starts_with(role)).then_some(name)
    }

    /// Returns a label of the pod template.
    fn template_label(&self, key: &str) -> Option<&'s str> {
        self.template?.labels.get(key)
    }

    /// Returns the label values that identify the workload's component in its release.
    pub(crate) fn components(&self) -> Vec<&'s str> {
        let components = COMPONENT_LABELS.iter().map(|key| self.label(key));
        // A role label that moves between pods does not identify a component.
        let role = self.workload.and_then(|_| self.template_label("role"));
        let values = components.chain(role);
        values.filter(|value| !value.is_empty()).collect()
    }

    /// Returns a user's annotation or label from a pod or the workload.
    pub(super) fn annotation_or_label(&self, key: &str) -> Option<&'s str> {
        let pod = |pod: &'s Pod| pod.annotations.get(key).or_else(|| pod.labels.get(key));
        let pods = self.pods.iter().filter_map(|it| pod(it.1));
        let workload = self.workload.and_then(|it| it.annotation_or_label(key));
        let mut all = pods.chain(workload);
        all.find(|it| !it.is_empty())
    }

    /// Returns a user's annotation or label from the Namespace.
    pub(super) fn namespace_annotation_or_label<'w>(
        &self,
        world: &World<'w>,
        key: &str,
    ) -> Option<&'w str> {
        let namespace = world.store.namespaces.get(self.namespace)?;
        let own = namespace.annotations.get(key);
        own.or_else(|| namespace.labels.get(key)).map(String::as_str)
    }

    /// Returns the values of an annotation on the workload and its pods, skipping objects that are
    /// being deleted.
    pub(in crate::model::inventory) fn annotation_values(
        &self,
        world: &World<'s>,
        key: &str,
    ) -> Vec<&'s str> {
        let workload = self.workload.filter(|it| !it.terminating);
        let workload = workload.and_then(|it| it.annotations.get(key));
        let pods = self.pods.iter();
        let pods = pods.filter_map(|it| world.pod(self.namespace, &it.1.name));
        let pods = pods.filter(|it| !it.terminating);
        let pods = pods.filter_map(|it| it.annotations.get(key));
        workload.into_iter().chain(pods).collect()
    }

    /// Whether a label never moves between pods: the pod template sets it, and all pods have the
    /// same value. Without a template, the values alone decide.
    pub(super) fn has_static_label(&self, key: &str) -> bool {
        let mut values = self.pods.iter().map(|(_, pod)| pod.labels.get(key));
        let first = values.next();
        self.template_labels().is_none_or(|it| it.contains_key(key))
            && values.all(|it| Some(it) == first)
    }

    /// Returns the containers of the pods.
    pub(crate) fn containers(&self) -> &'s [ContainerSummary] {
        self.template.map_or(&[], |it| it.programs.as_slice())
    }

    /// Returns the PVC names of one of the pods. An assumed pod has those of the template.
    pub(in crate::model::inventory) fn pvc_names(&self, pod: &Pod) -> Vec<String> {
        let described = if pod.assumed { self.template } else { Some(&**pod) };
        let mounted = described.map_or(&[][..], |it| &it.claims);
        let mounted = mounted.iter().map(ToString::to_string);
        let own = self.claim_templates().iter();
        let own = own.map(|claim| format!("{claim}-{}", pod.name));
        let mut all: Vec<String> = mounted.chain(own).collect();
        all.sort_unstable();
        all.dedup();
        all
    }

    /// Returns the names of the workload's `volumeClaimTemplates`.
    fn claim_templates(&self) -> &'s [SharedStr] {
        self.workload.map_or(&[], |it| &it.claims)
    }

    /// Whether the pods have persistent volumes.
    pub(in crate::model::inventory) fn has_persistent_volumes(&self) -> bool {
        let of_template = self.template.is_some_and(|it| !it.claims.is_empty());
        let mut pods = self.pods.iter();
        !self.claim_templates().is_empty()
            || of_template
            || pods.any(|(_, pod)| !pod.claims.is_empty())
    }

    /// Returns the identity of the workload.
    pub(super) fn identity(&self) -> Option<DatabaseIdentity> {
        let workload = self.workload?;
        Some(DatabaseIdentity {
            api_version: workload.api_version.to_string(),
            kind: self.owner.kind.to_string(),
            name: workload.name.to_string(),
            uid: workload.uid.as_ref()?.to_string(),
        })
    }

    /// Returns the creation time of the workload.
    pub(crate) fn created(&self) -> Option<jiff::Timestamp> {
        self.workload?.created
    }
}
