//! Pod indexes, which make the cost of a selector proportional to its matches instead of the
//! cluster's size.
//!
//! Pods are sorted by namespace and name. The pods of a namespace are therefore one ID range, and
//! one slice of the list of pods with a given label.

use std::collections::{BTreeMap, HashMap};
use std::ops::Range;

use super::intern::SharedStr;
use crate::base::selector::Requirement;
use crate::model::inventory::{Pod, PodId};

/// ID range of the pods of a namespace.
pub(in crate::model::inventory) type PodRange = Range<u32>;

/// Pods by namespace and by label.
#[derive(Debug, Clone, Default)]
pub(crate) struct PodIndex {
    spans: BTreeMap<SharedStr, PodRange>,
    labels: HashMap<SharedStr, HashMap<SharedStr, Vec<PodId>>>,
}

impl PodIndex {
    /// Indexes pods that are sorted by namespace and name.
    pub(crate) fn new(first_id: u32, pods: &[Pod]) -> Self {
        let mut index = Self::default();
        for (id, pod) in (first_id..).zip(pods) {
            match index.spans.get_mut(&pod.namespace) {
                Some(span) => span.end = id + 1,
                None => drop(index.spans.insert(pod.namespace.clone(), id..id + 1)),
            }
            for (key, value) in pod.labels.shared() {
                let values = index.labels.entry(key.clone()).or_default();
                values.entry(value.clone()).or_default().push(PodId(id));
            }
        }
        index
    }

    /// Returns the namespaces that have pods.
    pub(crate) fn namespaces(&self) -> impl ExactSizeIterator<Item = &SharedStr> {
        self.spans.keys()
    }

    /// Returns the ID range of a namespace's pods.
    pub(in crate::model::inventory) fn span(&self, namespace: &str) -> PodRange {
        self.spans.get(namespace).cloned().unwrap_or(0..0)
    }

    /// Returns the pods in `span` that have one of a requirement's values, one slice per value.
    pub(in crate::model::inventory) fn matching<'i>(
        &'i self,
        requirement: &'i Requirement,
        span: &'i PodRange,
    ) -> impl Iterator<Item = &'i [PodId]> + Clone {
        let values = self.labels.get(requirement.key.as_str());
        let listed = distinct(&requirement.values);
        let found = listed.filter_map(move |value| values?.get(value.as_str()));
        found.map(move |pods| within(pods, span))
    }

    /// Returns the pods in `span` that have this label value under any key, one slice per key.
    pub(super) fn with_label_value<'i>(
        &'i self,
        value: &'i str,
        span: &'i PodRange,
    ) -> impl Iterator<Item = &'i [PodId]> {
        let found = self.labels.values();
        let found = found.filter_map(move |values| values.get(value));
        found.map(move |pods| within(pods, span))
    }
}

fn distinct(values: &[String]) -> impl Iterator<Item = &String> + Clone {
    let first = |(at, value): &(usize, &String)| !values[..*at].contains(value);
    values.iter().enumerate().filter(first).map(|it| it.1)
}

/// Returns the part of a sorted list that is within `span`.
pub(in crate::model::inventory) fn within<'i>(pods: &'i [PodId], span: &PodRange) -> &'i [PodId] {
    let start = pods.partition_point(|pod| pod.0 < span.start);
    let end = pods.partition_point(|pod| pod.0 < span.end);
    &pods[start..end]
}
