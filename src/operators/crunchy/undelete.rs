//! Creates a deleted PostgresCluster again, on the volumes of its primary or from a bucket.

use serde_json::{Value, json};

use super::{drill, instance_sets};
use crate::base::object::Object;
use crate::model::inventory::{Need, Purpose};
use crate::operators::pgbackrest::resources::{Cluster, Status};
use crate::operators::typed::Typed;
use crate::operators::{PrimaryFirst, Restart, StartRule, Undelete};
use crate::recover::fields::{items, merged};

pub(super) const UNDELETE: Undelete = Undelete {
    member_label: "postgres-operator.crunchydata.com/instance",
    settled_primary: None,
    api_version: None,
    companions: None,
    claim_metadata: None,
    primary_labels: &[],
    prepare,
    primary_first: Some(PrimaryFirst { field: "instances", only: primary_only }),
    is_ready: |status| Status::of(status).instance_sets.iter().any(|set| set.ready > 0),
    restored_spec: |cluster, spec, suffix| {
        drill::restored_spec(spec, &cluster.value()["status"], suffix)
    },
    records_settings: true,
    backup_directory: |_| None,
    after_restore,
};

pub(in crate::operators) const RESTART: Restart = Restart {
    rule: |_| Some(StartRule::PrimaryAlone),
    step: |_| {
        Some(
            "Start it with one replica and without `dataSource`, and add the others once that is ready.",
        )
    },
    secrets: generated_logins,
    ..Restart::UNKNOWN
};

fn prepare(kind: &str, is_from_volumes: bool) -> Option<Value> {
    match kind {
        // The operator would restore over the data.
        "PostgresCluster" if is_from_volumes => Some(json!({"dataSource": null, "shutdown": null})),
        "PostgresCluster" => Some(json!({})),
        _ => None,
    }
}

/// Returns the instance set of these claims, with one member.
fn primary_only(cluster: &Object, claims: &[Value]) -> Value {
    let sets: Vec<&Value> =
        claims.iter().map(|claim| &claim["labels"][instance_sets::LABEL]).collect();
    let all = items(&cluster.value()["spec"]["instances"]).enumerate().map(|(position, set)| {
        let name = instance_sets::name_of(position, set);
        merged(set.clone(), &json!({"name": name, "replicas": 1}))
    });
    all.filter(|set| sets.contains(&&set["name"])).collect()
}

fn generated_logins(cluster: &Object) -> Vec<Need> {
    let name = &cluster.reference().name;
    let login =
        |user: &str| Need::secret(format!("{name}-pguser-{user}"), Purpose::ClientLogin, true);

    match Cluster::of(cluster.value()).spec.users {
        Some(users) => users.iter().filter_map(|user| user.name).map(login).collect(),
        None => vec![login(name)],
    }
}

fn after_restore(_: &Object) -> String {
    "It archives to a new path now. Copy its spec.backups.pgbackrest.global and spec.dataSource into its manifest before that is applied again.".to_owned()
}
