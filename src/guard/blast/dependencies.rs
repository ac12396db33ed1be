//! Finds the pods that a database depends on without being its members: its operator and the cluster DNS.

use crate::base::selector::{LabelSelector, Operator, Requirement};
use crate::chaos::{Listing, PodQuery, Selection};
use crate::model::inventory::{Group, Inventory, PodId, SelectionTime};
use crate::operators::DatabaseOperator;

const NAME_LABEL: &str = "app.kubernetes.io/name";

/// Labels that identify cluster DNS pods.
pub(super) const DNS_LABELS: &[(&str, &[&str])] =
    &[("k8s-app", &["kube-dns", "coredns", "node-local-dns"]), (NAME_LABEL, &["coredns"])];

/// Returns the pods of a database's operator, if the operator is recognized.
pub(super) fn operator_pods(inventory: &Inventory, group: &Group) -> Vec<PodId> {
    DatabaseOperator::of(&group.api_group).map_or_else(Vec::new, |operator| {
        pods_with_labels(inventory, &[(NAME_LABEL, operator.app_names)])
    })
}

/// Returns the pods, in any namespace, that have one of these labels with one of its values.
pub(super) fn pods_with_labels(inventory: &Inventory, labels: &[(&str, &[&str])]) -> Vec<PodId> {
    let query = |(key, values): &(&str, &[&str])| {
        let requirement = Requirement {
            key: (*key).to_owned(),
            operator: Operator::In,
            values: values.iter().map(|value| (*value).to_owned()).collect(),
        };
        PodQuery {
            labels: LabelSelector { requirements: vec![requirement] },
            ..PodQuery::default()
        }
    };
    let selection =
        Selection { queries: labels.iter().map(query).collect(), list: Listing::WithRepeats };
    inventory.select(&selection, SelectionTime::Now).pods
}
