//! Restores a Crunchy PostgresCluster from one of its pgBackRest repositories.

use std::time::Duration;

use serde_json::{Value, json};

use crate::api::experiment::restore::RestoreMethod;
use crate::base::object::Object;
use crate::operators::pgbackrest::resources::{Cluster, Repository};
use crate::recover::Drill;
use crate::recover::checks::POSTGRES_TABLES;
use crate::recover::fields::{items, merged, pick};
use crate::recover::new_database::Replacement;
use crate::recover::progress::{Instance, Progress, failure};
use crate::recover::reason::Ending;
use crate::recover::{Blueprint, Kind, Restore, postgres};

const CLUSTER: Kind = ("postgres-operator.crunchydata.com", "v1beta1", "PostgresCluster");
const CLUSTER_LABEL: &str = "postgres-operator.crunchydata.com/cluster";
const ROLE_LABEL: &str = "postgres-operator.crunchydata.com/role";
const RESTORE_LABEL: &str = "postgres-operator.crunchydata.com/pgbackrest-restore";

pub(super) const DRILL: Drill = Drill {
    method: RestoreMethod::Crunchy,
    kinds: &[CLUSTER],
    backup_kind: None,
    label: CLUSTER_LABEL,
    tables_query: POSTGRES_TABLES,
    blueprint,
    progress,
    retrying_label: Some(RESTORE_LABEL),
    patch_before_deletion: None,
    patch_while_terminating: Some(nudge),
    orphaned_job: |_| None,
    replays_wal: true,
    replacement: Some(REPLACEMENT),
    twin: Some(super::twin::TWIN),
    caveat: None,
};

const KEEPS_ADDRESS: &str = "the address of that Service stays with the original";
const FOR_OLD_NAMES: &str =
    "that certificate is for the original's Services; clients that verify it need the new CA";

const REPLACEMENT: Replacement = Replacement {
    with_target: replacement,
    exclusive_fields: &[
        ("/service", KEEPS_ADDRESS),
        ("/replicaService", KEEPS_ADDRESS),
        ("/proxy/pgBouncer/service", KEEPS_ADDRESS),
        ("/customTLSSecret", FOR_OLD_NAMES),
        ("/customReplicationTLSSecret", FOR_OLD_NAMES),
        ("/proxy/pgBouncer/customTLSSecret", FOR_OLD_NAMES),
    ],
    defaults: || json!({"port": 5432, "patroni": {"leaderLeaseDurationSeconds": 30, "port": 8008, "syncPeriodSeconds": 10}}),
    pod_labels,
};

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

/// Returns the repository to restore from.
fn newest_repo<'c, 'v>(
    cluster: &'c Cluster<'v>,
    is_usable: fn(&Repository<'v>) -> bool,
) -> Option<&'c Repository<'v>> {
    let Cluster { spec, status } = cluster;
    let repos = || spec.repos.iter().filter(|repo| is_usable(repo));
    let find = |name: &str| repos().find(|repo| repo.name == name);

    let of_latest = status
        .backups()
        .filter(|(_, backup)| backup.has_succeeded())
        .filter_map(|(_, backup)| Some((find(backup.repo)?, backup.completion_time)))
        .max_by_key(|(_, completed)| *completed);
    if let Some((repo, _)) = of_latest {
        return Some(repo);
    }

    let of_initial = status.with_initial_backup().find_map(find);
    of_initial.or_else(|| repos().next())
}

/// Returns the `dataSource` that reads a bucket, with these settings for its Job. It needs nothing of the cluster that
/// wrote there, so a drill proves the restore of a deleted one.
fn from_bucket(spec: &Value, repo: &Repository<'_>, job: &Value) -> Value {
    let settings = &spec["backups"]["pgbackrest"];
    let mut global = settings["global"].as_object().cloned().unwrap_or_default();
    global.retain(|option, _| !option.starts_with("repo") || option.starts_with(repo.name));

    let repo = pick(repo.settings, &["azure", "gcs", "name", "s3"]);
    let source = json!({"stanza": "db", "global": global, "configuration": settings["configuration"], "repo": repo});
    json!({"pgbackrest": merged(job.clone(), &source)})
}

/// Returns the spec that restores a deleted cluster from a bucket. Each bucket gets a new path that ends in `suffix`, so
/// that the retention of new backups expires no old one.
pub(super) fn restored_spec(spec: &Value, status: &Value, suffix: &str) -> Option<Value> {
    let cluster = Cluster::of_parts(spec, status);
    if cluster.spec.is_standby {
        return None;
    }
    let repo = newest_repo(&cluster, Repository::is_bucket)?;

    let mut paths = json!({});
    for Repository { name, .. } in cluster.spec.repos.iter().filter(|repo| repo.is_bucket()) {
        let default = format!("/pgbackrest/{name}");
        let old = cluster.spec.option(name, "path").unwrap_or(&default);
        paths[format!("{name}-path")] = format!("/{}{suffix}", old.trim_matches('/')).into();
    }

    let mut restored = merged(
        spec.clone(),
        &json!({"shutdown": null, "backups": {"pgbackrest": {"global": paths, "restore": null}}}),
    );
    restored["dataSource"] = from_bucket(
        spec,
        repo,
        &pick(&spec["instances"][0], &["affinity", "resources", "tolerations"]),
    );
    Some(restored)
}

fn blueprint(restore: &Restore<'_>) -> Result<Blueprint, Ending> {
    let cluster = Cluster::of(restore.source.resource);
    let name = restore.scratch.name();
    let source = &restore.source.resource["spec"];
    let Some(repo) = newest_repo(&cluster, |_| true) else {
        return Err(restore.no_backup("it has no pgBackRest repository"));
    };
    let (instance, claims) = instance(restore, &source["instances"][0]);
    let postgresql = &source["patroni"]["dynamicConfiguration"]["postgresql"];
    let parameters = json!({"parameters": postgres::parameters(&postgresql["parameters"])});
    let overrides = source["config"].get("parameters");
    let libraries = overrides.into_iter().chain([&postgresql["parameters"]]);
    let options =
        json!({"options": restore_options(restore, libraries.flat_map(postgres::libraries))});
    let job = merged(pick(&instance, &["resources", "tolerations"]), &options);
    let data_source = if repo.is_bucket() {
        from_bucket(source, repo, &job)
    } else {
        json!({"postgresCluster": merged(job, &json!({"clusterName": restore.source.name, "repoName": repo.name}))})
    };
    let overrides = overrides.map(postgres::parameters);
    let of_scratch = json!({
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
        "dataSource": data_source,
    });
    Ok(Blueprint {
        specs: vec![merged(pick(source, &COPIED), &of_scratch)],
        claims,
        pod_labels: member_labels(&name, "scratch", "master"),
        job_labels: Some(json!({
            CLUSTER_LABEL: name, RESTORE_LABEL: "",
        })),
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
    target_options(restore)
        .into_iter()
        .chain(["--archive-mode=off".to_owned()])
        .chain(settings.map(|(key, value)| format!("--recovery-option={key}={value}")))
        .collect()
}

/// Returns none for all that is archived.
fn target_options(restore: &Restore<'_>) -> Vec<String> {
    match (restore.target.backup(), restore.postgres_target_time()) {
        (Some(label), _) => vec!["--type=immediate".to_owned(), format!("--set={label}")],
        (None, Some(time)) => vec!["--type=time".to_owned(), format!("--target=\"{time}\"")],
        (None, None) => Vec::new(),
    }
}

fn member_labels(cluster: &str, instance_set: &str, role: &str) -> Value {
    json!({
        CLUSTER_LABEL: cluster, ROLE_LABEL: role,
        "postgres-operator.crunchydata.com/data": "postgres",
        "postgres-operator.crunchydata.com/instance-set": instance_set,
        "postgres-operator.crunchydata.com/patroni": format!("{cluster}-ha"),
    })
}

fn pod_labels(cluster: &str, spec: &Value, _: &[Object]) -> Vec<Value> {
    let mut all = Vec::new();
    for (position, set) in items(&spec["instances"]).enumerate() {
        let name = super::instance_sets::name_of(position, set);
        all.extend(["master", "replica"].map(|role| member_labels(cluster, &name, role)));
    }
    if spec["proxy"]["pgBouncer"].is_object() {
        all.push(json!({CLUSTER_LABEL: cluster, ROLE_LABEL: "pgbouncer"}));
    }
    all
}

#[expect(clippy::unnecessary_wraps, reason = "other operators can refuse")]
fn replacement(restore: &Restore<'_>, mut spec: Value) -> Result<Value, Ending> {
    spec["dataSource"]["pgbackrest"]["options"] = json!(target_options(restore));
    // Without a list, the user and the database are named after the cluster, and the new ones would be empty.
    if spec["users"].is_null() {
        let name = restore.source.name;
        spec["users"] = json!([{"name": name, "databases": [name]}]);
    }
    Ok(spec)
}

/// Returns an instance set with one member like the source's, and its claims.
pub(super) fn instance(restore: &Restore<'_>, source: &Value) -> (Value, Vec<Value>) {
    let mut claims = Vec::new();
    let mut claim = |source: &Value| {
        let claim = source.is_object().then(|| restore.claim(source))?;
        claims.push(claim.clone());
        Some(claim)
    };
    let tablespace = |it: &Value| json!({"name": it["name"], "dataVolumeClaimSpec": claim(&it["dataVolumeClaimSpec"])});
    let tablespaces: Vec<Value> = items(&source["tablespaceVolumes"]).map(tablespace).collect();
    let of_scratch = json!({
        "name": "scratch",
        "replicas": 1,
        "affinity": pick(&source["affinity"], &["nodeAffinity"]),
        "dataVolumeClaimSpec": claim(&source["dataVolumeClaimSpec"]),
        "walVolumeClaimSpec": claim(&source["walVolumeClaimSpec"]),
        "tablespaceVolumes": (!tablespaces.is_empty()).then_some(tablespaces),
    });
    let copied = pick(source, &["resources", "tolerations"]);
    (merged(copied, &of_scratch), claims)
}

/// Returns a patch for a scratch cluster that has been terminating for `elapsed`, which changes every
/// 45 seconds. The operator may still see the last pod in its cache when it gets its last event, and
/// then keeps its finalizer until the cluster changes.
fn nudge(object: &Object, elapsed: Duration) -> Option<Value> {
    const ANNOTATION: &str = "firebreak.dev/deletion-retries";
    let retries = elapsed.as_secs() / 45;
    let is_held = object.is(CLUSTER.0, CLUSTER.2) && object.is_terminating() && retries > 0;
    let retries = retries.to_string();
    (is_held && object.annotation(ANNOTATION) != Some(&retries))
        .then(|| json!({"metadata": {"uid": object.uid(), "annotations": {ANNOTATION: retries}}}))
}

fn progress(instance: &Instance, cluster: &Value) -> Progress {
    let conditions = Cluster::of(cluster).status.conditions;
    let restored = conditions.get("PostgresDataInitialized").cloned().unwrap_or_default();

    if restored.status == "True" {
        instance.ready_server((ROLE_LABEL, "master"), None)
    } else if restored.reason == "PGBackRestRestoreFailed" {
        failure(restored.message)
    } else {
        Progress::Waiting("pgBackRest has not restored the data".to_owned())
    }
}
