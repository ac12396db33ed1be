//! What a database refers to: the Secrets of its backups, its backup job, and its claims.

use serde_json::{Value, json};

use super::{
    DATABASE_FILE, assert_lacks, assert_output, assert_passes, database, gate, in_shop, repository,
};
use crate::support::command::{CommandOutput, TempDir};
use crate::support::objects::{annotated, list_of, merged};

const SECRET_FILE: &str = "apps/secret.yaml";

fn risks(objects: &[Value]) -> CommandOutput {
    let dir = TempDir::with(&[("all.yaml", &list_of(objects).to_string())]);
    dir.run(&["risks", "all.yaml", "--all", "--explain"])
}

fn backed_up(secret: &str) -> [Value; 2] {
    let login = json!({"accessKeyId": {"name": secret, "key": "key-id"}, "secretAccessKey": {"name": secret, "key": "key-secret"}});
    let store = json!({"destinationPath": "s3://backups/orders", "s3Credentials": login});
    let schedule = json!({"spec": {"schedule": "0 0 2 * * *", "cluster": {"name": "orders"}}});
    [
        merged(database("orders"), &json!({"spec": {"backup": {"barmanObjectStore": store}}})),
        in_shop("postgresql.cnpg.io/v1", "ScheduledBackup", "orders", &schedule),
    ]
}

/// Returns each way to declare the Secret `login` with these keys.
fn declarations(keys: [&str; 2]) -> [Value; 4] {
    let data = json!({keys[0]: "x", keys[1]: "x"});
    let fetched = keys.map(|key| json!({"secretKey": key}));
    let templated =
        json!({"dataFrom": [{}], "target": {"name": "login", "template": {"data": data}}});
    [
        in_shop("v1", "Secret", "login", &json!({"stringData": data})),
        in_shop(
            "bitnami.com/v1alpha1",
            "SealedSecret",
            "login",
            &json!({"spec": {"encryptedData": data}}),
        ),
        in_shop(
            "external-secrets.io/v1",
            "ExternalSecret",
            "login",
            &json!({"spec": {"data": fetched}}),
        ),
        in_shop("external-secrets.io/v1", "ExternalSecret", "other", &json!({"spec": templated})),
    ]
}

#[test]
fn key_that_a_backup_needs_and_its_secret_lacks_is_a_risk() {
    let with = |secret: Value| risks(&[&backed_up("login")[..], &[secret]].concat());

    for wrong in declarations(["id", "key-secret"]) {
        assert_output(&with(wrong), 1, &["BackupStale", "the key key-id of the Secret login"]);
    }
    for right in declarations(["key-id", "key-secret"]) {
        assert_lacks(&with(right), "BackupStale");
    }

    let unknown_keys = json!({"spec": {"data": [{"secretKey": "id"}], "dataFrom": [{}]}});
    assert_lacks(
        &with(in_shop("external-secrets.io/v1", "ExternalSecret", "login", &unknown_keys)),
        "BackupStale",
    );
}

#[test]
fn another_target_for_the_external_secret_of_a_backup_fails_the_gate() {
    let external = |target: &str| {
        let spec = json!({"target": {"name": target}, "dataFrom": [{}]});
        in_shop("external-secrets.io/v1", "ExternalSecret", "keys", &json!({"spec": spec}))
    };
    let repository = repository();
    repository.write(DATABASE_FILE, &list_of(&backed_up("login")));
    repository.write(SECRET_FILE, &external("login")).commit();

    let denial = gate(repository.write(SECRET_FILE, &external("renamed")));
    assert_output(&denial, 1, &["BackupsStopped", "it removes the Secret login"]);
}

#[test]
fn database_that_stays_in_the_cluster_keeps_its_schedule_and_its_secret() {
    let kept = |object: &Value| {
        let annotations = json!({"kustomize.toolkit.fluxcd.io/prune": "disabled"});
        annotated(object.clone(), &annotations)
    };
    let [secret, ..] = declarations(["key-id", "key-secret"]);
    let [cluster, schedule] = backed_up("login");
    let remove = |objects: &[Value]| {
        let repository = repository();
        repository.write(DATABASE_FILE, &list_of(objects)).commit();
        gate(repository.remove(DATABASE_FILE))
    };

    let denial = remove(&[kept(&cluster), schedule.clone(), secret.clone()]);
    assert_output(&denial, 1, &["ScheduledBackup shop/", "Secret shop/login is denied"]);
    assert_output(&denial, 1, &["Cluster shop/orders stays in the cluster, and needs it"]);
    assert_passes(&remove(&[kept(&cluster), kept(&schedule), kept(&secret)]));
}

#[test]
fn removal_of_the_secret_of_a_backup_fails_the_gate() {
    let [plain, sealed, ..] = declarations(["key-id", "key-secret"]);
    let repository = repository();
    repository
        .write(DATABASE_FILE, &list_of(&backed_up("login")))
        .write(SECRET_FILE, &plain)
        .commit();

    assert_passes(&gate(repository.write(SECRET_FILE, &sealed)));
    let denial = gate(repository.remove(SECRET_FILE));
    assert_output(&denial, 1, &["BackupsStopped", "it removes the Secret login"]);
    assert_passes(&gate(repository.write(DATABASE_FILE, &list_of(&backed_up("made-elsewhere")))));

    let advised =
        denial.out.split('`').find_map(|code| code.strip_prefix("firebreak.dev/confirm-update: "));
    let [cluster, schedule] = backed_up("login");
    let confirmed = annotated(
        cluster,
        &json!({"firebreak.dev/confirm-update": advised.unwrap().trim_matches('"')}),
    );
    assert_passes(&gate(repository.write(DATABASE_FILE, &list_of(&[confirmed, schedule]))));
}

fn cron_job(name: &str, image: &str) -> Value {
    let container = json!({"name": "dump", "image": image, "env": [{"name": "HOST", "value": "orders-rw.shop.svc"}]});
    let job = json!({"spec": {"template": {"spec": {"containers": [container]}}}});
    in_shop(
        "batch/v1",
        "CronJob",
        name,
        &json!({"spec": {"schedule": "0 3 * * *", "jobTemplate": job}}),
    )
}

#[test]
fn job_that_may_be_the_backup_is_named_and_a_job_of_the_application_is_not() {
    for job in
        [cron_job("orders-backup", "example/tools"), cron_job("offsite", "example/pg-backup:2")]
    {
        let name = format!("CronJob {}", job["metadata"]["name"].as_str().unwrap());
        let found = risks(&[database("orders"), job]);
        assert_output(&found, 0, &[&name, "firebreak.dev/backs-up"]);
        assert_lacks(&found, "NoBackup");
    }

    let found = risks(&[database("orders"), cron_job("send-reminders", "example/crm")]);
    assert_output(&found, 1, &["NoBackup"]);
}

fn server(kind: &str, name: &str, container: &Value) -> Value {
    let mounts = json!([{"name": "data", "mountPath": "/var/lib/postgresql/data"}]);
    let container =
        merged(json!({"name": "db", "image": "postgres:16.2", "volumeMounts": mounts}), container);
    let pod = json!({"containers": [container], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]});
    let labels = json!({"app": "db"});
    let spec = json!({"replicas": 1, "strategy": {"type": "Recreate"}, "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod}});
    in_shop("apps/v1", kind, name, &json!({"spec": spec}))
}

#[test]
fn variables_from_a_secret_do_not_hide_a_wrong_mount() {
    let settings = json!({"envFrom": [{"secretRef": {"name": "login"}}], "volumeMounts": [{"name": "data", "mountPath": "/var/lib/postgresql"}]});
    let workload = server("Deployment", "db", &settings);
    let with_keys = |keys| risks(&[workload.clone(), declarations(keys)[0].clone()]);

    assert_output(
        &risks(std::slice::from_ref(&workload)),
        0,
        &["DataNotPersistent", "unless `envFrom` sets PGDATA"],
    );
    assert_output(
        &with_keys(["POSTGRES_USER", "POSTGRES_PASSWORD"]),
        0,
        &["so it goes with its pod"],
    );
    assert_lacks(&with_keys(["PGDATA", "POSTGRES_PASSWORD"]), "DataNotPersistent");
}

#[test]
fn new_workload_on_the_same_claim_is_an_update_and_no_removal() {
    let repository = repository();
    repository.write("apps/db.yaml", &server("Deployment", "db", &json!({}))).commit();
    let replace = |container: Value| {
        gate(repository.write("apps/db.yaml", &server("StatefulSet", "db-sts", &container)))
    };

    assert_output(&replace(json!({})), 0, &["stop the old server first"]);
    assert_output(&replace(json!({"image": "postgres:17.0"})), 1, &["MajorVersionChanged"]);
    let moved = json!({"volumeMounts": [{"name": "data", "mountPath": "/var/lib/postgresql/data", "subPath": "new"}]});
    assert_output(&replace(moved), 1, &["DatabaseRemoved"]);
}
