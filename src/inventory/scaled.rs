//! Determines which pods are affected when workloads are scaled.

use super::Pod;
use super::kinds::{DEPLOYMENT, Kind, STATEFUL_SET};
use super::words::{Labels, Text};
use super::world::World;
use crate::fault::{Namespaces, Scaling};

/// The kinds that can be scaled.
const KINDS: [Kind; 2] = [DEPLOYMENT, STATEFUL_SET];

/// A workload that can be scaled.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Scalable {
    kind: &'static str,
    namespace: Text,
    name: Text,
    labels: Labels,
    replicas: u32,
    /// Ordinal of its first pod, if its pods have ordinals.
    first: u32,
}

/// Returns all scalable workloads, sorted by kind, namespace and name.
pub(super) fn scalable(world: &World<'_>) -> Vec<Scalable> {
    let of_kind = |kind: Kind| {
        world.workloads(kind).map(move |workload| Scalable {
            kind: kind.name(),
            namespace: workload.namespace.clone(),
            name: workload.name.clone(),
            labels: workload.labels.clone(),
            replicas: workload.replicas.unwrap_or(1),
            first: workload.first,
        })
    };
    KINDS.into_iter().flat_map(of_kind).collect()
}

impl Scalable {
    /// Whether scaling to `remaining` pods removes this pod. Any pod of a Deployment may be
    /// removed.
    fn loses(&self, pod: &Pod, keeps: u32) -> bool {
        let ordinal = pod
            .name
            .rsplit_once('-')
            .and_then(|(_, end)| end.parse().ok());
        match (self.kind, ordinal) {
            ("StatefulSet", Some(ordinal)) => u32::saturating_sub(ordinal, self.first) >= keeps,
            _ => self.replicas > keeps,
        }
    }
}

/// A scaling fault, prepared for matching against many pods.
pub(super) struct Scaled<'s> {
    known: Vec<&'s Scalable>,
    chosen: Vec<&'s Scalable>,
    keeps: Option<u32>,
}

impl<'s> Scaled<'s> {
    /// Prepares the scaling of workloads of a kind, given in lower case. If their order can change
    /// before injection, any matching workload may be chosen.
    pub(super) fn new(
        (kind, scaling): (&str, &Scaling),
        namespaces: &Namespaces,
        all: &'s [Scalable],
        later: bool,
    ) -> Self {
        let here = |it: &&Scalable| match namespaces {
            Namespaces::Named(names) => names.iter().any(|name| it.namespace == *name),
            Namespaces::All | Namespaces::Labelled(_) | Namespaces::Annotated { .. } => true,
        };
        let of_kind = all.iter().filter(|it| it.kind.eq_ignore_ascii_case(kind));
        let known: Vec<&Scalable> = of_kind.filter(here).collect();
        let mut chosen = known.clone();
        chosen.retain(|it| scaling.labels.matches(&it.labels));
        if !later {
            let percent = usize::try_from(scaling.percent.min(100)).unwrap_or(100);
            let first = chosen.len().saturating_mul(percent) / 100;
            chosen.truncate(first.max(1));
        }
        Self {
            known,
            chosen,
            keeps: scaling.keeps,
        }
    }

    /// Whether the scaling affects a pod of this kind. An unknown workload counts as affected.
    pub(super) fn concerns(&self, pod: &Pod) -> bool {
        let Some(owner) = &pod.owner else {
            return false;
        };
        let owns = |it: &&&Scalable| it.namespace == pod.namespace && it.name == owner.name;
        let chosen = self.chosen.iter().find(owns);
        match (chosen, self.keeps) {
            (Some(workload), Some(keeps)) => workload.loses(pod, keeps),
            (Some(_), None) => true,
            (None, _) => !self.known.iter().any(|it| owns(&it)),
        }
    }
}
