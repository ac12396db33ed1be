//! The objects in which Chaos Mesh keeps the network, I/O and HTTP rules of one pod. Its daemon
//! applies whatever they list, whether or not the experiment that added a rule still exists.

use serde_json::{Value, json};

use crate::base::object::{Object, ObjectRef};
use crate::base::words::quotable_error;
use crate::chaos::CHAOS_MESH;
use crate::chaos::writes::RULE_FIELDS;

/// Each kind of experiment that acts through rules, with the kind that holds them.
pub(crate) const POD_RULE_KINDS: [(&str, &str); 3] =
    [("NetworkChaos", "PodNetworkChaos"), ("IOChaos", "PodIOChaos"), ("HTTPChaos", "PodHttpChaos")];

/// A PodNetworkChaos, PodIOChaos or PodHttpChaos. It has the namespace and name of its pod.
#[derive(Debug, Clone, Copy)]
pub(crate) struct PodRules<'a> {
    object: &'a Object,
    experiment_kind: &'static str,
}

impl<'a> PodRules<'a> {
    pub(crate) fn of(object: &'a Object) -> Option<Self> {
        let mut kinds = POD_RULE_KINDS.into_iter();
        let (experiment_kind, _) = kinds.find(|(_, kind)| object.is(CHAOS_MESH, kind))?;
        Some(Self { object, experiment_kind })
    }

    /// Returns the object that holds the rules of an experiment for a pod, if its kind has rules.
    pub(crate) fn reference(
        experiment: &ObjectRef,
        namespace: &str,
        pod: &str,
    ) -> Option<ObjectRef> {
        let mut kinds = POD_RULE_KINDS.into_iter();
        let (_, kind) = kinds.find(|(kind, _)| *kind == experiment.kind)?;
        (experiment.group == CHAOS_MESH).then(|| ObjectRef {
            kind: kind.to_owned(),
            namespace: namespace.to_owned(),
            name: pod.to_owned(),
            ..experiment.clone()
        })
    }

    fn list(self, field: &str) -> &'a [Value] {
        let rules = self.object.at(&["spec", field]).and_then(Value::as_array);
        rules.map_or(&[], Vec::as_slice)
    }

    fn source(self, rule: &Value) -> Option<ObjectRef> {
        let (namespace, name) = rule["source"].as_str()?.split_once('/')?;
        Some(ObjectRef {
            kind: self.experiment_kind.to_owned(),
            namespace: namespace.to_owned(),
            name: name.to_owned(),
            ..self.object.reference().clone()
        })
    }

    /// Returns the experiment that added each rule; `None` for a rule that names none.
    pub(crate) fn sources(self) -> impl Iterator<Item = Option<ObjectRef>> {
        let rules = RULE_FIELDS.iter().flat_map(move |field| self.list(field));
        rules.map(move |rule| self.source(rule))
    }

    /// Returns the error of the last attempt to apply the rules. The pod then keeps its earlier ones.
    pub(crate) fn failure(self) -> Option<String> {
        let message = self.object.at(&["status", "failedMessage"])?.as_str();
        message.filter(|message| !message.is_empty()).map(quotable_error)
    }

    /// Whether the pod may still have other rules than the listed ones.
    pub(crate) fn is_out_of_date(self) -> bool {
        let applied = self.object.at(&["status", "observedGeneration"]);
        let applied = applied.and_then(Value::as_i64);
        self.failure().is_some() || applied.is_some() && applied < self.object.generation()
    }

    /// Returns the merge patch that removes the rules of one experiment, or else all. Returns `None`
    /// if there are none.
    pub(crate) fn removal(self, experiment: Option<&ObjectRef>) -> Option<Value> {
        let mut spec = serde_json::Map::new();
        for field in RULE_FIELDS {
            let mut rules = self.list(field).to_vec();
            rules.retain(|rule| experiment.is_some() && self.source(rule).as_ref() != experiment);
            if rules.len() < self.list(field).len() {
                spec.insert((*field).to_owned(), rules.into());
            }
        }
        (!spec.is_empty()).then(|| json!({"spec": spec}))
    }
}
