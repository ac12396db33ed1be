//! Restores a Crunchy PostgresCluster from one of its pgBackRest repositories.

use std::time::Duration;

use serde_json::{Value, json};

use super::fields::{condition, items, merged, pick, time};
use super::progress::{Instance, Progress, failure, text};
use super::reason::Ending;
use super::{Blueprint, Kind, Restore, postgres};
use crate::object::Object;

pub(super) const CLUSTER: Kind =
    ("postgres-operator.crunchydata.com", "v1beta1", "PostgresCluster");
pub(super) const CLUSTER_LABEL: &str = "postgres-operator.crunchydata.com/cluster";
const ROLE_LABEL: &str = "postgres-operator.crunchydata.com/role";
pub(super) const RESTORE_LABEL: &str = "postgres-operator.crunchydata.com/pgbackrest-restore";

const COPIED: [&str; 8] = [
    "image",
    "imagePullPolicy",
    "imagePullSecrets",
    "openshift",
    "port",
    "postGISVersion",
    "postgresVersion",
    "supplementalGroups",
];

pub(super) fn blueprint(restore: &Restore<'_>) -> Result<Blueprint, Ending> {
    let cluster = restore.source.resource;
    let name = restore.scratch.name();
    let source = &cluster["spec"];
    let repos = &source["backups"]["pgbackrest"]["repos"];
    let backups = items(&cluster["status"]["pgbackrest"]["scheduledBackups"]);
    let backups = backups.filter(|it| it["succeeded"].as_u64() > Some(0));
    let backups = backups.filter(|it| items(repos).any(|repo| repo["name"] == it["repo"]));
    let latest = backups.max_by_key(|it| time(&it["completionTime"]));
    let mut reported = items(&cluster["status"]["pgbackrest"]["repos"]);
    let initial =
        reported.find(|repo| repo["replicaCreateBackupComplete"] == true && repos.is_array());
    let repo = latest.map_or(&initial.unwrap_or(&repos[0])["name"], |backup| &backup["repo"]);
    if repo.is_null() {
        return Err(restore.no_backup("it has no pgBackRest repository"));
    }
    if latest.is_none() && restore.source.never_backed_up {
        return Err(restore.no_backup("none has completed"));
    }
    let (instance, claims) = instance(restore, &source["instances"][0]);
    let postgresql = &source["patroni"]["dynamicConfiguration"]["postgresql"];
    let parameters = json!({"parameters": postgres::parameters(&postgresql["parameters"])});
    let overrides = source["config"].get("parameters");
    let libraries = overrides.into_iter().chain([&postgresql["parameters"]]);
    let data_source = json!({"clusterName": restore.source.name, "repoName": repo,
        "options": restore_options(restore, libraries.flat_map(postgres::libraries))});
    let overrides = overrides.map(postgres::parameters);
    let own = json!({
        // Annotations carry cloud identities. Labels could match the source's Services.
        "metadata": pick(&source["metadata"], &["annotations"]),
        "config": merged(pick(&source["config"], &["files"]), &json!({"parameters": overrides})),
        "instances": [instance],
        // Without any repository, the operator forgets that it has restored, and restores again
        // over the running server. This one has no key and no address, so it stays empty.
        "backups": {"pgbackrest": {
            "image": source["backups"]["pgbackrest"]["image"],
            "repos": [{"name": "repo1",
                "s3": {"bucket": "none", "endpoint": "none.invalid", "region": "none"}}],
        }},
        // The restored users keep their passwords.
        "users": [],
        "patroni": {"dynamicConfiguration": {
            "postgresql": merged(pick(postgresql, &["pg_hba"]), &parameters)}},
        "dataSource": {"postgresCluster":
            merged(pick(&instance, &["resources", "tolerations"]), &data_source)},
    });
    Ok(Blueprint {
        specs: vec![merged(pick(source, &COPIED), &own)],
        claims,
        pod_labels: json!({
            CLUSTER_LABEL: name, ROLE_LABEL: "master",
            "postgres-operator.crunchydata.com/data": "postgres",
            "postgres-operator.crunchydata.com/instance-set": "scratch",
            "postgres-operator.crunchydata.com/patroni": format!("{name}-ha"),
        }),
        job_labels: Some(json!({
            CLUSTER_LABEL: name, RESTORE_LABEL: "",
        })),
        backup_finished_at: latest.and_then(|it| time(&it["completionTime"])),
    })
}

/// Returns the options of `pgbackrest restore`. The operator's restore Job promotes PostgreSQL with a
/// configuration of its own, before Patroni's applies. pgBackRest appends these settings to
/// `postgresql.auto.conf`, where they override both, and the source's `ALTER SYSTEM` too.
fn restore_options<'l>(
    restore: &Restore<'_>,
    libraries: impl Iterator<Item = &'l str>,
) -> Vec<String> {
    // The operator needs pgaudit.
    let libraries: Vec<&str> = ["pgaudit"].into_iter().chain(libraries).collect();
    let libraries = libraries.join(",");
    let settings = postgres::INERT_PARAMETERS.into_iter().chain([
        ("shared_preload_libraries", libraries.as_str()),
        ("archive_cleanup_command", "true"),
        ("recovery_end_command", "true"),
    ]);
    let target = restore.postgres_target_time().into_iter();
    target
        .flat_map(|time| ["--type=time".to_owned(), format!("--target=\"{time}\"")])
        .chain(["--archive-mode=off".to_owned()])
        .chain(settings.map(|(key, value)| format!("--recovery-option={key}={value}")))
        .collect()
}

/// Returns an instance set with one member like the source's, and its claims.
fn instance(restore: &Restore<'_>, source: &Value) -> (Value, Vec<Value>) {
    let mut claims = Vec::new();
    let mut claim = |source: &Value| {
        let claim = source.is_object().then(|| restore.claim(source))?;
        claims.push(claim.clone());
        Some(claim)
    };
    let tablespace = |it: &Value| json!({"name": it["name"], "dataVolumeClaimSpec": claim(&it["dataVolumeClaimSpec"])});
    let tablespaces: Vec<Value> = items(&source["tablespaceVolumes"]).map(tablespace).collect();
    let own = json!({
        "name": "scratch",
        "replicas": 1,
        "affinity": pick(&source["affinity"], &["nodeAffinity"]),
        "dataVolumeClaimSpec": claim(&source["dataVolumeClaimSpec"]),
        "walVolumeClaimSpec": claim(&source["walVolumeClaimSpec"]),
        "tablespaceVolumes": (!tablespaces.is_empty()).then_some(tablespaces),
    });
    let copied = pick(source, &["resources", "tolerations"]);
    (merged(copied, &own), claims)
}

/// Returns a patch for a scratch cluster that has been terminating for `elapsed`, which changes every
/// 45 seconds. The operator may still see the last pod in its cache when it gets its last event, and
/// then keeps its finalizer until the cluster changes.
pub(crate) fn nudge(object: &Object, elapsed: Duration) -> Option<Value> {
    const ANNOTATION: &str = "firebreak.dev/deletion-retries";
    let retries = elapsed.as_secs() / 45;
    let is_held = object.is(CLUSTER.0, CLUSTER.2) && object.is_terminating() && retries > 0;
    let retries = retries.to_string();
    (is_held && object.annotation(ANNOTATION) != Some(&retries))
        .then(|| json!({"metadata": {"uid": object.uid(), "annotations": {ANNOTATION: retries}}}))
}

pub(super) fn progress(instance: &Instance, cluster: &Value) -> Progress {
    let restored = condition(cluster, "PostgresDataInitialized");
    if restored["status"] == "True" {
        instance.ready_server((ROLE_LABEL, "master"), None)
    } else if restored["reason"] == "PGBackRestRestoreFailed" {
        failure(&text(&restored["message"]))
    } else {
        Progress::Waiting("pgBackRest has not restored the data".to_owned())
    }
}
