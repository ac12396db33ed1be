//! Partitions candidates into the sets that a tool draws from separately.

use std::collections::BTreeMap;

use crate::chaos::SetGrouping;
use crate::model::inventory::{Candidates, Inventory, Pod, PodId};

impl Inventory {
    /// Partitions the candidates into sets. A pod may be in several.
    ///
    /// A pod that the tool lists twice may be duplicated in any set, so every set's length includes
    /// all duplicates of the full list.
    #[must_use]
    pub fn partition(&self, candidates: &Candidates, sets: &SetGrouping) -> Vec<Candidates> {
        let mut parts = BTreeMap::<String, Vec<PodId>>::new();
        for id in &candidates.pods {
            for key in keys(self.pod(*id), sets) {
                parts.entry(key).or_default().push(*id);
            }
        }
        let repeats = candidates.listed.saturating_sub(candidates.pods.len());
        let part = |mut pods: Vec<PodId>| {
            let listed = pods.len().saturating_add(repeats);
            pods.dedup();
            Candidates { pods, listed, fails: candidates.fails }
        };
        parts.into_values().map(part).collect()
    }
}

/// Returns the keys of the sets that a pod is in. The pods of a Deployment or Rollout may belong to
/// several ReplicaSets, each of which is a separate owner.
fn keys(pod: &Pod, sets: &SetGrouping) -> Vec<String> {
    match (sets, &pod.owner) {
        (SetGrouping::Labels(labels), _) => {
            let value = |label: &String| pod.label(label).to_owned();
            labels.iter().map(value).collect()
        }
        (SetGrouping::Owners, Some(owner))
            if !["Deployment", "Rollout"].contains(&owner.kind.as_str()) =>
        {
            let (group, kind) = owner.resource();
            vec![format!("{}/{group}/{kind}/{}", pod.namespace, owner.name)]
        }
        (SetGrouping::Owners, _) => vec![format!("{}/{}", pod.namespace, pod.name)],
    }
}
