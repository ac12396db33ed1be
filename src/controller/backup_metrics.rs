//! Gauges of the backups and restore tests of every database.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use tokio::time::sleep;

use super::leader::{LeaderTask, task};
use crate::inventory::{Inventory, LastBackup};
use crate::k8s::Clock;
use crate::k8s::view::ViewSource;
use crate::policy::{Freshness, age_of};
use crate::telemetry::metrics::{Family, Sample, metrics};

/// Interval between updates, which only read the cache.
const UPDATE_INTERVAL: Duration = Duration::from_secs(15);

const FAMILIES: [Family; 4] = [
    Family::DatabaseBackup,
    Family::DatabaseBackupMissing,
    Family::DatabaseRestorable,
    Family::DatabaseRestoreTest,
];

/// Returns the leader task that updates the gauges. They are absent while the cache is stale.
pub(crate) fn leader_task(views: &Arc<dyn ViewSource>, clock: &Clock) -> LeaderTask {
    task((Arc::clone(views), Arc::clone(clock)), |(views, clock)| async move {
        loop {
            let now = clock();
            metrics().replace(&FAMILIES, &samples(&views.view(now).inventory, now));
            sleep(UPDATE_INTERVAL).await;
        }
    })
}

/// Returns one sample per database and family. A database with several units reports its oldest
/// time. The oldest come first, so that they are within the series limit.
fn samples(inventory: &Inventory, now: Timestamp) -> Vec<Sample> {
    let groups = inventory.groups();
    let databases = groups.filter_map(|(_, group)| Freshness::of(inventory, group, now));
    let mut all: Vec<Sample> = databases.flat_map(database_samples).collect();
    all.sort_by(|a, b| a.number.total_cmp(&b.number));
    let mut seen = BTreeSet::new();
    all.retain(|it| seen.insert((it.family as usize, it.labels.clone())));
    all
}

fn database_samples(it: Freshness<'_>) -> Vec<Sample> {
    let [_, kind, namespace, name] = it.group.resource();
    let database = format!("{kind} {namespace}/{name}");
    let sample = |family, more: &[&str], number| {
        let labels = [&[namespace, &database], more].concat();
        Sample { family, labels: labels.into_iter().map(str::to_owned).collect(), number }
    };
    let backup = it.last_backup().map(|(at, _)| at);
    let restorable = it.database.recovery.latest();
    let drill = it.last_drill().ok().flatten();
    let times = [
        (Family::DatabaseBackup, backup),
        (Family::DatabaseRestorable, restorable),
        (Family::DatabaseRestoreTest, drill.map(|it| it.0.restored_at)),
    ];
    let times = times.into_iter().filter_map(|(family, at)| {
        let at = at.filter(|at| age_of(*at, it.now).is_some())?;
        Some(sample(family, &[], at.as_duration().as_secs_f64()))
    });
    let cause = match it.database.backup {
        LastBackup::Never => "None",
        LastBackup::At(_) | LastBackup::Unknown(_) => "Unknown",
    };
    let missing = || sample(Family::DatabaseBackupMissing, &[cause], 1.0);
    times.chain(backup.is_none().then(missing)).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::inventory::Origin;
    use crate::object::Object;
    use crate::telemetry::metrics::Metrics;

    fn mongodb(name: &str, labels: &Value) -> Value {
        json!({"apiVersion": "psmdb.percona.com/v1", "kind": "PerconaServerMongoDB",
            "metadata": {"name": name, "namespace": "db", "uid": name, "labels": labels},
            "spec": {"replsets": [{"name": "rs0", "size": 3}, {"name": "rs1", "size": 3}],
                "backup": {"enabled": true, "pitr": {"enabled": true}, "storages": {"s3": {}}}}})
    }

    #[test]
    fn each_database_but_a_scratch_one_has_its_times_or_is_missing_a_backup() {
        let objects = [
            mongodb("orders", &json!({})),
            mongodb("new", &json!({})),
            mongodb("scratch", &json!({"firebreak.dev/restore-drill": "run"})),
            json!({"apiVersion": "psmdb.percona.com/v1", "kind": "PerconaServerMongoDBBackup",
                "metadata": {"name": "night", "namespace": "db"}, "spec": {"clusterName": "orders"},
                "status": {"state": "ready", "completed": "1970-01-01T00:01:00Z",
                    "latestRestorableTime": "1970-01-01T00:02:00Z"}}),
            json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "RestoreTest",
                "metadata": {"name": "orders", "namespace": "db"},
                "spec": {"database": {"uid": "orders"}, "restoredAt": "1970-01-01T00:03:00Z"}}),
            json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "plain",
                "namespace": "db", "labels": {"firebreak.dev/database": "mysql"}},
                "spec": {"replicas": 1}}),
        ];
        let objects = objects.map(|it| Object::new(it).unwrap());
        let inventory = Inventory::from_objects(&objects, Origin::Recorded);
        let metrics = Metrics::default();
        let now = "1970-01-02T00:00:00Z".parse().unwrap();
        metrics.replace(&FAMILIES, &samples(&inventory, now));
        let text = metrics.encode().replace("PerconaServerMongoDB", "M");
        let lines = text.lines();
        let lines = lines.filter_map(|it| it.strip_prefix("firebreak_database_"));
        assert_eq!(
            lines.collect::<Vec<_>>(),
            [
                r#"backup_missing{cause="None",database="M db/new",namespace="db"} 1"#,
                r#"backup_missing{cause="Unknown",database="StatefulSet db/plain",namespace="db"} 1"#,
                r#"backup_timestamp_seconds{database="M db/orders",namespace="db"} 60"#,
                r#"restorable_timestamp_seconds{database="M db/orders",namespace="db"} 120"#,
                r#"restore_test_timestamp_seconds{database="M db/orders",namespace="db"} 180"#,
            ]
        );
    }
}
