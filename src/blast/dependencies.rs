//! Finds the pods that a database depends on without being its members: its operator and the cluster DNS.

use crate::fault::{Listing, PodQuery, Selection};
use crate::inventory::{Group, Inventory, PodId, SelectionTime};
use crate::selector::{LabelSelector, Operator, Requirement};

const NAME_LABEL: &str = "app.kubernetes.io/name";

/// `app.kubernetes.io/name` values of operator pods, by the API group of the database.
const OPERATORS: &[(&str, &[&str])] = &[
    ("acid.zalan.do", &["postgres-operator"]),
    ("k8s.mariadb.com", &["mariadb-operator"]),
    ("mysql.oracle.com", &["mysql-operator"]),
    (
        "pgv2.percona.com",
        &["percona-postgresql-operator", "pg-operator"],
    ),
    (
        "postgres-operator.crunchydata.com",
        &["pgo", "postgres-operator"],
    ),
    ("postgresql.cnpg.io", &["cloudnative-pg"]),
    (
        "ps.percona.com",
        &["percona-server-mysql-operator", "ps-operator"],
    ),
    (
        "psmdb.percona.com",
        &["percona-server-mongodb-operator", "psmdb-operator"],
    ),
    (
        "pxc.percona.com",
        &["percona-xtradb-cluster-operator", "pxc-operator"],
    ),
];

/// Labels that identify cluster DNS pods.
pub(super) const DNS_LABELS: &[(&str, &[&str])] = &[
    ("k8s-app", &["kube-dns", "coredns", "node-local-dns"]),
    (NAME_LABEL, &["coredns"]),
];

/// Returns the pods of a database's operator, if the operator is recognized.
pub(super) fn operator_pods(inventory: &Inventory, group: &Group) -> Vec<PodId> {
    let row = OPERATORS
        .iter()
        .find(|row| row.0 == group.api_group.as_str());
    row.map_or_else(Vec::new, |row| {
        pods_with_labels(inventory, &[(NAME_LABEL, row.1)])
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
            labels: LabelSelector {
                requirements: vec![requirement],
            },
            ..PodQuery::default()
        }
    };
    let selection = Selection {
        queries: labels.iter().map(query).collect(),
        list: Listing::WithRepeats,
    };
    inventory.select(&selection, SelectionTime::Now).pods
}
