//! Targets whose pods are not in the inventory, because it was built from manifests and not from a
//! cluster. The chaos object alone still decides some limits.

use super::PolicyCase;
use super::protects::ProtectedSelector;
use crate::base::selector::{LabelSelector, Operator, Requirement};
use crate::base::selector_text::NAMESPACE_NAME_LABEL;
use crate::chaos::{
    Experiment, Fault, FaultTarget, Lifetime, Mode, Namespaces, PodField, PodQuery, Target,
};
use crate::guard::blast::{BlastRadius, FaultReach};
use crate::model::inventory::Inventory;

/// Lower-case parts of label keys that tell the pods of one workload apart.
const PER_POD_LABELS: [&str; 7] =
    ["role", "primary", "master", "leader", "pod-name", "pod-index", "instancename"];

/// A part of a fault's target for which the manifests define no pods.
#[derive(Clone, Copy)]
pub(super) struct UnlistedTarget<'a> {
    /// Index of the fault.
    pub(super) index: usize,
    pub(super) fault: &'a Fault,
    /// The namespace, if the fault names it.
    pub(super) namespace: Option<&'a str>,
    /// The pod selection. `None` for a fault on nodes.
    pub(super) selection: Option<(&'a Target, &'a PodQuery)>,
}

/// Whether the verdict on an experiment is incomplete, because the manifests that stand in for the
/// cluster lack some of its pods.
pub(crate) fn has_unlisted_targets(
    experiment: &Experiment,
    blast: &BlastRadius,
    inventory: &Inventory,
) -> bool {
    !find(experiment, blast, inventory).is_empty()
}

/// Returns the unlisted targets of a case.
pub(super) fn of<'a>(case: &PolicyCase<'a>) -> Vec<UnlistedTarget<'a>> {
    find(case.experiment, case.blast, case.inventory)
}

fn find<'a>(
    experiment: &'a Experiment,
    blast: &BlastRadius,
    inventory: &Inventory,
) -> Vec<UnlistedTarget<'a>> {
    if !inventory.is_from_manifests() || !experiment.declared {
        return Vec::new();
    }
    let faults = experiment.faults.iter().zip(&blast.faults).enumerate();
    let faults = faults.filter(|(_, (fault, _))| fault.lifetime != Lifetime::Never);
    let parts = faults.flat_map(|(index, (fault, reach))| {
        let parts = parts(index, fault).into_iter();
        parts.filter(move |part| !part.has_pods(reach, inventory))
    });
    parts.collect()
}

/// Splits the target of a fault by query and by namespace.
fn parts(index: usize, fault: &Fault) -> Vec<UnlistedTarget<'_>> {
    let part = |selection, namespace| UnlistedTarget { index, fault, namespace, selection };
    let target = match &fault.aim {
        FaultTarget::Pods(target)
        | FaultTarget::Each { target, .. }
        | FaultTarget::Cut { from: target, .. } => target,
        FaultTarget::Nodes(_) => return vec![part(None, None)],
        FaultTarget::Isolation(_) | FaultTarget::Unknown(_) => return Vec::new(),
    };
    let of_query = |query| {
        let selection = Some((target, query));
        match namespace_names(query) {
            [] => vec![part(selection, None)],
            names => names.iter().map(|it| part(selection, Some(it))).collect(),
        }
    };
    target.selection.queries.iter().flat_map(of_query).collect()
}

/// Returns the namespaces that a query names, directly or by their name label.
fn namespace_names(query: &PodQuery) -> &[String] {
    match &query.namespaces {
        Namespaces::Named(names) => names,
        Namespaces::Labelled(selector) => {
            let mut all = selector.requirements.iter();
            let by_name =
                all.find(|it| it.key == NAMESPACE_NAME_LABEL && it.operator == Operator::In);
            by_name.map_or(&[], |it| &it.values)
        }
        Namespaces::All | Namespaces::Annotated { .. } => &[],
    }
}

impl UnlistedTarget<'_> {
    fn has_pods(&self, reach: &FaultReach, inventory: &Inventory) -> bool {
        let mut pods = reach.candidates.iter().map(|id| inventory.pod(*id));
        pods.any(|pod| self.namespace.is_none_or(|it| pod.namespace == it))
    }

    /// Whether the manifests prove that the policy protects these pods. They never prove that a pod
    /// belongs to a database.
    pub(super) fn is_protected_by(
        &self,
        protects: &ProtectedSelector,
        inventory: &Inventory,
    ) -> bool {
        let Some((namespaces, pods)) = protects.label_selectors() else {
            return false;
        };
        let Some((_, query)) = self.selection else {
            return namespaces.is_empty() && pods.is_empty();
        };
        let any_pod = PodQuery { phases: query.phases.clone(), ..PodQuery::default() };
        *query == any_pod
            || implies(&query.labels, pods) && self.is_in(namespaces, query, inventory)
    }

    fn is_in(&self, namespaces: &LabelSelector, query: &PodQuery, inventory: &Inventory) -> bool {
        let listed = self.namespace.and_then(|it| inventory.namespace(it));
        if let Some(namespace) = listed.filter(|it| it.known) {
            return namespaces.matches(&namespace.labels);
        }
        let name = self.namespace.map(|it| Requirement::equals(NAMESPACE_NAME_LABEL, it));
        let mut known = LabelSelector { requirements: name.into_iter().collect() };
        if let Namespaces::Labelled(selector) = &query.namespaces {
            let others = selector.requirements.iter();
            let others = others.filter(|it| it.key != NAMESPACE_NAME_LABEL);
            known.requirements.extend(others.cloned());
        }
        implies(&known, namespaces)
    }

    /// Returns the percentage of a workload that the fault asks for. Returns `None` if that depends
    /// on the number of pods, or if the selector may match only a part of a workload.
    pub(super) fn share_percent(&self) -> Option<u32> {
        let (target, query) = self.selection?;
        if matches!(self.fault.aim, FaultTarget::Each { .. }) || !selects_whole_workloads(query) {
            return None;
        }
        match target.mode {
            Mode::All => Some(100),
            Mode::Percent(percent)
            | Mode::UpToPercent(percent)
            | Mode::AtLeastOne(percent)
            | Mode::Nearest { percent, most: u64::MAX } => Some(percent.min(100)),
            Mode::One | Mode::Fixed(_) | Mode::Nearest { .. } => None,
        }
    }

    /// Describes the pods for a message.
    pub(super) fn describe(&self) -> String {
        match self.namespace {
            Some(namespace) => format!("the selected pods in namespace {namespace}"),
            None => "the selected pods".to_owned(),
        }
    }
}

fn selects_whole_workloads(query: &PodQuery) -> bool {
    let is_per_pod = |it: &Requirement| {
        let key = it.key.to_lowercase();
        PER_POD_LABELS.iter().any(|part| key.contains(part))
    };
    let is_per_workload = |field| {
        [PodField::Namespace, PodField::Phase, PodField::ServiceAccountName].contains(field)
    };
    query.names.is_none()
        && query.nodes.is_none()
        && query.addresses.is_none()
        && query.claims.is_none()
        && query.owner.iter().all(|it| it.scaled.is_none())
        && query.fields.iter().all(|(field, _)| is_per_workload(field))
        && !query.labels.requirements.iter().any(is_per_pod)
}

/// Whether `given` selects labels that satisfy every requirement of `required`.
fn implies(given: &LabelSelector, required: &LabelSelector) -> bool {
    required.requirements.iter().all(|requirement| {
        let satisfies = |value: &String| {
            let labels = [(requirement.key.clone(), value.clone())];
            requirement.matches(&std::collections::BTreeMap::from(labels))
        };
        given.requirements.iter().any(|it| {
            let lists_values = it.key == requirement.key && it.operator == Operator::In;
            it == requirement || lists_values && it.values.iter().any(satisfies)
        })
    })
}
