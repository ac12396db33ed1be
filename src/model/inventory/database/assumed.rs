//! Assumed pods for the components of a custom resource: members, proxies and others.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::desired_pods;
use crate::base::object::Object;
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::manifests::expand::with_stateful_set_labels;
use crate::model::inventory::objects::lenient::map;
use crate::model::inventory::{Owner, Pod};

pub(crate) const NAME: &str = "app.kubernetes.io/name";
pub(crate) const INSTANCE: &str = "app.kubernetes.io/instance";
pub(crate) const COMPONENT: &str = "app.kubernetes.io/component";
pub(crate) const MANAGED_BY: &str = "app.kubernetes.io/managed-by";
pub(crate) const PART_OF: &str = "app.kubernetes.io/part-of";

/// A component of a custom resource, for which the operator creates one workload.
pub(crate) struct Component<'p> {
    /// Kind of the workload, `StatefulSet` or `Deployment`.
    pub(crate) workload: &'static str,
    /// Name of the workload.
    pub(crate) name: String,
    /// JSON pointer to the component's labels, annotations and size in the resource.
    pub(crate) spec: String,
    /// Default pod count.
    pub(crate) size: u32,
    /// Labels set by the operator. They override the user's.
    pub(crate) labels: Vec<(&'p str, &'p str)>,
    pub(crate) containers: Vec<&'p str>,
}

impl Component<'_> {
    /// Returns the pods of this component of `object`.
    pub(crate) fn pods(&self, object: &Object) -> Vec<Pod> {
        let template = self.template(object.value());
        let pod = |index: u32| {
            let owner = Owner::app(self.workload, self.name.clone());
            let name = format!("{}-{index}", self.name);
            with_stateful_set_labels(Pod::assumed(&template, namespace(object), name, owner))
        };
        let size = desired_pods(object.value(), &format!("{}/size", self.spec), self.size);
        (0..size).map(pod).collect()
    }

    fn template(&self, resource: &Value) -> Value {
        let from_spec = |field: &str| map(resource, &format!("{}/{field}", self.spec));
        let mut labels: BTreeMap<String, String> = from_spec("labels");
        let operator_labels = self.labels.iter();
        labels.extend(operator_labels.map(|(key, value)| ((*key).to_owned(), (*value).to_owned())));
        let containers = self.containers.iter();
        let containers: Vec<Value> = containers.map(|name| json!({"name": name})).collect();
        json!({
            "metadata": {"labels": labels, "annotations": from_spec("annotations")},
            "spec": {"containers": containers},
        })
    }
}
