//! Gauges of the backups and restore tests of every database.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use tokio::task::spawn_blocking;
use tokio::time::sleep;

use super::leader::{LeaderTask, task};
use crate::cluster::k8s::Clock;
use crate::cluster::k8s::view::ViewSource;
use crate::cluster::telemetry::metrics::{Family, Metrics, Sample, metrics};
use crate::model::assessment::{Assessment, NoBackup, ProblemKind, Thresholds};
use crate::model::inventory::{Group, Inventory};
use crate::risk::{Reason, is_accepted};

/// Interval between updates, which only read the cache.
const UPDATE_INTERVAL: Duration = Duration::from_secs(15);
/// Interval while the cache is empty, so that a new leader leaves no gap in the series.
const STARTUP_INTERVAL: Duration = Duration::from_millis(250);

const FAMILIES: [Family; 4] = [
    Family::DatabaseBackup,
    Family::DatabaseBackupMissing,
    Family::DatabaseRestorable,
    Family::DatabaseRestoreTest,
];

/// Returns the leader task that updates the gauges.
pub(crate) fn leader_task(views: &Arc<dyn ViewSource>, clock: &Clock) -> LeaderTask {
    task((Arc::clone(views), Arc::clone(clock)), |(views, clock)| async move {
        loop {
            let now = clock();
            let inventory = views.view(now).inventory;
            let interval =
                if inventory.groups().len() == 0 { STARTUP_INTERVAL } else { UPDATE_INTERVAL };

            // Assessing thousands of databases takes long, and the watches would wait for this thread meanwhile.
            // The gauges are set here, so that a replica which has lost the Lease meanwhile sets none.
            match spawn_blocking(move || Gauges::of(&inventory, now)).await {
                Ok(Some(gauges)) => gauges.export(metrics()),
                Ok(None) => {}
                Err(error) => tracing::error!(%error, "failed to update the metrics of backups"),
            }
            sleep(interval).await;
        }
    })
}

/// The series of all gauges at one time.
struct Gauges {
    samples: Vec<Sample>,
    problems: Vec<Vec<String>>,
    claims: Vec<Vec<String>>,
    released_volumes: Vec<Vec<String>>,
}

impl Gauges {
    /// Returns `None` while the cache is stale. The gauges then keep their values, so that no alert ends.
    fn of(inventory: &Inventory, now: Timestamp) -> Option<Self> {
        if inventory.unavailable().is_some() && inventory.groups().len() == 0 {
            return None;
        }

        Some(Self {
            samples: samples(inventory, now),
            problems: problems(inventory, now),
            claims: claims(inventory),
            released_volumes: released_volumes(inventory, now),
        })
    }

    fn export(&self, metrics: &Metrics) {
        metrics.replace(&FAMILIES, &self.samples);
        metrics.replace_with_ones(Family::BackupProblem, &self.problems);
        metrics.replace_with_ones(Family::DatabaseClaim, &self.claims);
        metrics.replace_with_ones(Family::ReleasedVolume, &self.released_volumes);
    }
}

/// The oldest come first, so that they are within the series limit.
fn released_volumes(inventory: &Inventory, now: Timestamp) -> Vec<Vec<String>> {
    const OLD_AFTER: Duration = Duration::from_hours(7 * 24);
    let mut kept: Vec<_> =
        inventory.released_volumes().iter().filter(|volume| volume.is_kept).collect();
    kept.sort_by_key(|volume| volume.since);
    kept.into_iter()
        .map(|volume| {
            let is_old =
                volume.since.and_then(|since| crate::model::assessment::age_of(since, now))
                    > Some(OLD_AFTER);
            vec![
                volume.namespace.to_string(),
                volume.claim.to_string(),
                volume.name.to_string(),
                is_old.to_string(),
            ]
        })
        .collect()
}

fn labels(group: &Group, more: &[&str]) -> Vec<String> {
    let [_, kind, namespace, name] = group.resource();
    let database = format!("{kind} {namespace}/{name}");
    [namespace, &database].iter().chain(more).map(ToString::to_string).collect()
}

/// Returns the labels of each problem. Those that alert come first, so that they are within the series limit.
fn problems(inventory: &Inventory, now: Timestamp) -> Vec<Vec<String>> {
    let mut all = BTreeSet::new();
    for (id, group) in inventory.groups() {
        let Some(database) = Assessment::of_data(inventory, group, now) else {
            continue;
        };
        let is_new = database.data_age().is_some_and(|age| age <= Thresholds::DEFAULT.max_age);
        for problem in database.problems(database.alert_thresholds()) {
            let kind = problem.kind();
            let name = if is_new && kind == ProblemKind::Missing {
                "New".to_owned()
            } else {
                format!("{kind:?}")
            };
            let accepted = is_accepted(inventory, id, Reason::of_problem(&problem), now);
            all.insert((
                accepted || problem.is_unknown(),
                labels(group, &[&name, &accepted.to_string()]),
            ));
        }
    }
    all.into_iter().map(|(_, labels)| labels).collect()
}

/// Returns one sample per database and family. A database with several units reports its oldest
/// time. The oldest come first, so that they are within the series limit.
fn samples(inventory: &Inventory, now: Timestamp) -> Vec<Sample> {
    let groups = inventory.groups();
    let databases = groups.filter_map(|(_, group)| Assessment::of_data(inventory, group, now));
    let mut all: Vec<Sample> = databases.flat_map(database_samples).collect();
    all.sort_by(|a, b| a.number.total_cmp(&b.number));
    let mut seen = BTreeSet::new();
    all.retain(|it| seen.insert((it.family as usize, it.labels.clone())));
    all
}

fn claims(inventory: &Inventory) -> Vec<Vec<String>> {
    let mut all = BTreeSet::new();
    for (id, group) in inventory.groups().filter(|(_, group)| !group.is_scratch) {
        let volumes = inventory.data(id).into_iter().flat_map(|data| &data.volumes);
        all.extend(volumes.map(|volume| labels(group, &[&volume.claim])));
    }
    all.into_iter().collect()
}

fn database_samples(database: Assessment<'_>) -> Vec<Sample> {
    let sample = |family, more: &[&str], number| Sample {
        family,
        labels: labels(database.group, more),
        number,
    };
    let drill = database.passed_drill().ok().flatten();
    let times = [
        (Family::DatabaseBackup, database.backed_up_at().or(database.last_recorded())),
        (Family::DatabaseRestorable, database.restorable_until()),
        (Family::DatabaseRestoreTest, drill.map(|(drill, _)| drill.restored_at)),
    ];
    let times = times
        .into_iter()
        .filter_map(|(family, time)| Some(sample(family, &[], time?.as_duration().as_secs_f64())));
    let cause = database.latest().err().map(|gap| match gap {
        NoBackup::Missing | NoBackup::Unusable(_) => "None",
        NoBackup::Unknown(_) => "Unknown",
    });
    times.chain(cause.map(|cause| sample(Family::DatabaseBackupMissing, &[cause], 1.0))).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::base::object::Object;
    use crate::model::inventory::Origin;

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
            mongodb("restore-0123456789ab", &json!({"firebreak.dev/restore-drill": "run"})),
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
        let mut lines: Vec<&str> =
            text.lines().filter_map(|line| line.strip_prefix("firebreak_database_")).collect();
        // The order of the families means nothing to a scraper.
        lines.sort_unstable();
        assert_eq!(
            lines,
            [
                r#"backup_missing{cause="None",database="M db/new",namespace="db"} 1"#,
                r#"backup_missing{cause="Unknown",database="StatefulSet db/plain",namespace="db"} 1"#,
                r#"backup_timestamp_seconds{database="M db/orders",namespace="db"} 60"#,
                r#"restorable_timestamp_seconds{database="M db/orders",namespace="db"} 120"#,
                r#"restore_test_timestamp_seconds{database="M db/orders",namespace="db"} 180"#,
            ]
        );
    }

    #[test]
    fn backup_is_stale_only_when_its_schedule_has_missed_one() {
        // 1 November 2026 is a Sunday.
        let backup = json!({"apiVersion": "psmdb.percona.com/v1", "kind": "PerconaServerMongoDBBackup",
            "metadata": {"name": "night", "namespace": "db"}, "spec": {"clusterName": "orders"},
            "status": {"state": "ready", "completed": "2026-11-01T02:00:00Z"}});
        for (schedule, now, expected) in [
            ("0 2 * * *", "2026-11-02T05:00:00Z", true),
            ("0 2 * * 0", "2026-11-08T03:00:00Z", false),
            ("0 2 * * 0", "2026-11-08T05:00:00Z", true),
            ("0 2 * * 0,5", "2026-11-05T12:00:00Z", false),
        ] {
            let mut database = mongodb("orders", &json!({}));
            database["spec"]["backup"]["tasks"] = json!([
                {"name": "full", "enabled": true, "schedule": schedule, "storageName": "s3"}]);
            let objects = [database, backup.clone()].map(|value| Object::new(value).unwrap());
            let inventory = Inventory::from_objects(&objects, Origin::Recorded);
            let found = problems(&inventory, now.parse().unwrap());
            let is_stale = found.iter().any(|labels| labels[2] == "Stale");
            assert_eq!(is_stale, expected, "{schedule} at {now}: {found:?}");
        }
    }
}
