//! Determines which pods are affected when workloads are scaled.

use std::ops::Range;

use crate::base::object::{Object, ObjectRef};
use crate::chaos::{Namespaces, Scaling};
use crate::model::inventory::cache::intern::{Labels, SharedStr};
use crate::model::inventory::cache::kinds::{DEPLOYMENT, Kind, STATEFUL_SET};
use crate::model::inventory::cache::world::World;
use crate::model::inventory::{Inventory, Pod};

/// The kinds that can be scaled.
const KINDS: [Kind; 2] = [DEPLOYMENT, STATEFUL_SET];

/// A workload that can be scaled.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::model::inventory) struct Scalable {
    kind: &'static str,
    namespace: SharedStr,
    name: SharedStr,
    labels: Labels,
    replicas: u32,
    /// Ordinal of its first pod, if its pods have ordinals.
    first_ordinal: u32,
}

/// Returns all scalable workloads, sorted by kind, namespace and name.
pub(in crate::model::inventory) fn scalable(world: &World<'_>) -> Vec<Scalable> {
    let of_kind = |kind: Kind| {
        world.workloads(kind).map(move |workload| Scalable {
            kind: kind.name(),
            namespace: workload.namespace.clone(),
            name: workload.name.clone(),
            labels: workload.labels.clone(),
            replicas: workload.replicas.unwrap_or(1),
            first_ordinal: workload.first_ordinal,
        })
    };
    KINDS.into_iter().flat_map(of_kind).collect()
}

impl Inventory {
    /// Returns the ordinals that a StatefulSet asks for. Its pods cannot show them, because any pod may be missing.
    pub(crate) fn ordinals_of(&self, namespace: &str, name: &str) -> Option<Range<u32>> {
        let all = &self.contents_in(namespace).scalable;
        let wanted = (STATEFUL_SET.name(), namespace, name);
        let position = all.binary_search_by(|workload| {
            (workload.kind, workload.namespace.as_str(), workload.name.as_str()).cmp(&wanted)
        });

        let workload = all.get(position.ok()?)?;
        Some(workload.first_ordinal..workload.first_ordinal.saturating_add(workload.replicas))
    }

    /// Returns the first ordinal of the StatefulSet that a Scale belongs to, which the Scale lacks. Any other
    /// object has its own, which defaults to zero.
    pub(crate) fn first_ordinal_of_scale(&self, object: &Object) -> u32 {
        let ObjectRef { kind, namespace, name, .. } = object.reference();
        if kind != "Scale" {
            return 0;
        }
        self.ordinals_of(namespace, name).map_or(0, |ordinals| ordinals.start)
    }
}

impl Scalable {
    /// Whether scaling to `remaining` pods removes this pod. Any pod of a Deployment may be
    /// removed.
    fn loses(&self, pod: &Pod, remaining: u32) -> bool {
        let ordinal = pod.name.rsplit_once('-').and_then(|(_, end)| end.parse().ok());
        match (self.kind, ordinal) {
            ("StatefulSet", Some(ordinal)) => {
                u32::saturating_sub(ordinal, self.first_ordinal) >= remaining
            }
            _ => self.replicas > remaining,
        }
    }
}

/// A scaling fault, prepared for matching against many pods.
pub(in crate::model::inventory) struct ScaleMatcher<'s> {
    known: Vec<&'s Scalable>,
    chosen: Vec<&'s Scalable>,
    remaining: Option<u32>,
}

impl<'s> ScaleMatcher<'s> {
    /// Prepares the scaling of workloads of a kind, given in lower case. If their order can change
    /// before injection, any matching workload may be chosen.
    pub(crate) fn new(
        kind: &str,
        scaling: &Scaling,
        namespaces: &Namespaces,
        all: impl Iterator<Item = &'s Scalable>,
        later: bool,
    ) -> Self {
        let in_namespace = |it: &&Scalable| match namespaces {
            Namespaces::Named(names) => names.iter().any(|name| it.namespace == *name),
            Namespaces::All | Namespaces::Labelled(_) | Namespaces::Annotated { .. } => true,
        };
        let of_kind = all.filter(|it| it.kind.eq_ignore_ascii_case(kind));
        let known: Vec<&Scalable> = of_kind.filter(in_namespace).collect();
        let mut chosen = known.clone();
        chosen.retain(|it| scaling.labels.matches(&it.labels));
        if !later {
            let percent = usize::try_from(scaling.percent.min(100)).unwrap_or(100);
            let first = chosen.len().saturating_mul(percent) / 100;
            chosen.truncate(first.max(1));
        }
        Self { known, chosen, remaining: scaling.keeps }
    }

    /// Whether the scaling affects a pod of this kind. An unknown workload counts as affected.
    pub(in crate::model::inventory) fn affects(&self, pod: &Pod) -> bool {
        let Some(owner) = &pod.owner else {
            return false;
        };
        let owns = |it: &&&Scalable| it.namespace == pod.namespace && it.name == owner.name;
        let chosen = self.chosen.iter().find(owns);
        match (chosen, self.remaining) {
            (Some(workload), Some(remaining)) => workload.loses(pod, remaining),
            (Some(_), None) => true,
            (None, _) => !self.known.iter().any(|it| owns(&it)),
        }
    }
}
