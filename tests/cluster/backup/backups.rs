//! Tests backup defaults on a real API server: the injected fields are stored, and are injected
//! only once.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

use firebreak::backup::{self, DatabaseKind, Injection, additions};
use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::base::yaml;
use firebreak::chaos::Accounts;
use firebreak::cluster::k8s::backup::Injector;
use firebreak::cluster::k8s::backup_cache::BackupCache;
use firebreak::cluster::k8s::resources::of_kind;
use firebreak::model::inventory::ClusterCache;
use kube::Client;
use serde_json::{Value, json};

use crate::harness::balancer::Mode;
use crate::harness::{TestCluster, api_request, until};
use crate::support::backup_dependencies::{
    BackupFixture, INJECTED_ANNOTATION, NAMESPACE, collection_path, minimal_database, xtradb,
};
use crate::upstream;

/// For each operator: its kind, its directories in the upstream files, and optionally an older CRD
/// to test with.
const OPERATORS: [(&str, &[&str], Option<&str>); 10] = [
    ("PerconaXtraDBCluster", &["percona-xtradb-cluster-operator"], None),
    ("PerconaXtraDBCluster", &["percona-xtradb-cluster-operator"], Some("crd-v1.17.0.yaml")),
    ("PerconaServerMySQL", &["percona-server-mysql-operator"], None),
    ("PerconaServerMongoDB", &["percona-server-mongodb-operator"], None),
    ("Cluster", &["cloudnative-pg", "plugin-barman-cloud"], None),
    ("PerconaPGCluster", &["percona-postgresql-operator"], None),
    ("PostgresCluster", &["crunchy-postgres-operator"], None),
    ("postgresql", &["zalando-postgres-operator"], None),
    ("InnoDBCluster", &["mysql-operator"], None),
    ("MariaDB", &["mariadb-operator"], None),
];

/// Reads the databases of a kind from a directory of samples, and gives each a unique name.
fn samples(dir: &Path, kind: DatabaseKind) -> Vec<Object> {
    let mut paths: Vec<PathBuf> = fs::read_dir(dir).unwrap().map(|it| it.unwrap().path()).collect();
    paths.sort();
    let contents = paths.iter().map(|path| fs::read_to_string(path).unwrap_or_default());
    let values = contents.flat_map(|text| yaml::read(&text, yaml::MAX_DOCUMENT_BYTES));
    let objects = values.filter_map(|it| Object::new(it.ok()?.value).ok());
    let of_kind = objects.filter(|it| it.is(kind.group, kind.kind));
    let named = |(index, it): (usize, Object)| adapt_sample(&it, index, kind);
    of_kind.enumerate().map(named).collect()
}

/// Moves a sample to the test namespace and to a served version. Removes its finalizers, because no
/// operator runs here to handle them.
fn adapt_sample(sample: &Object, index: usize, kind: DatabaseKind) -> Object {
    let mut value = sample.value().clone();
    if !kind.versions.contains(&sample.reference().version.as_str()) {
        value["apiVersion"] = json!(format!("{}/{}", kind.group, kind.versions[0]));
    }
    let metadata = value["metadata"].as_object_mut().unwrap();
    metadata.insert("namespace".to_owned(), json!(NAMESPACE));
    metadata.insert("name".to_owned(), json!(format!("sample-{index}")));
    metadata.remove("generateName");
    metadata.remove("finalizers");
    Object::new(value).unwrap()
}

/// Results for the samples of one operator.
#[derive(Default)]
struct SampleResults {
    samples: usize,
    /// Number of samples that the API server accepts without injection.
    valid: usize,
    accepted: usize,
    injected: usize,
    pruned: usize,
    idempotent: usize,
    failures: Vec<String>,
    /// Errors for the samples that are rejected even without injection.
    invalid: Vec<String>,
}

impl SampleResults {
    fn row(&self, kind: &str, crd: &str) -> String {
        let Self { samples, valid, accepted, injected, pruned, idempotent, .. } = self;
        format!(
            "{kind} | {crd} | {samples} | {valid} | {accepted} | {injected} | {pruned} | {idempotent}"
        )
    }

    async fn check_sample(&mut self, injector: &LocalInjector, sample: &Object) {
        self.samples += 1;
        let client = &injector.client;
        let rows = of_kind(&sample.reference().group, &sample.reference().kind);
        let path = collection_path(sample, rows[0].plural);
        let mut uninjected = sample.value().clone();
        uninjected["metadata"]["annotations"]["firebreak.dev/backup-defaults"] = json!("ignore");
        let dry = format!("{path}?dryRun=All");
        let valid = api_request(client, "POST", &dry, Some(&uninjected)).await;
        let stored = api_request(client, "POST", &path, Some(sample.value())).await;
        let (valid, stored) = match (valid, stored) {
            (Ok(valid), Ok(stored)) => (valid, stored),
            (Err(_), Err(error)) => return self.invalid.push(error),
            (Ok(_), Err(error)) => {
                self.valid += 1;
                let name = sample.reference();
                return self.failures.push(format!("{name} was rejected: {error}"));
            }
            (Err(_), Ok(stored)) => (Value::Null, stored),
        };
        self.valid += usize::from(!valid.is_null());
        self.accepted += 1;
        self.check_annotation(&valid, &stored);
        self.check_patch_is_stored(injector, sample, &stored).await;
        let object_path = format!("{path}/{}", sample.reference().name);
        self.check_idempotent(client, &object_path, sample, &stored).await;
        let deleted = api_request(client, "DELETE", &object_path, None).await;
        assert!(deleted.is_ok(), "{deleted:?}");
    }

    /// Checks that every field of the patch is stored, and that the stored object gets no second
    /// patch.
    async fn check_patch_is_stored(
        &mut self,
        injector: &LocalInjector,
        sample: &Object,
        stored: &Value,
    ) {
        let name = &sample.reference().name;
        let patch = injector.injection(sample.value()).await.patch;
        let unstamped = without_stamp(stored);
        let annotated = stored["metadata"]["annotations"][INJECTED_ANNOTATION].is_string();
        if patch.is_empty() == annotated {
            self.failures
                .push(format!("{name}: annotated is {annotated}, but the patch is {patch:?}"));
        }
        for (path, value) in additions(&patch).filter(|(path, _)| path.starts_with("/spec")) {
            if !unstamped.pointer(&path).is_some_and(|it| is_superset(it, value)) {
                self.pruned += 1;
                self.failures.push(format!("{name}: part of {path} was pruned"));
            }
        }
        let second = injector.injection(stored).await.patch;
        if !second.is_empty() {
            self.failures.push(format!("{name}: got a second patch: {second:?}"));
        }
    }

    /// Checks that injection changes only the fields that the annotation lists.
    fn check_annotation(&mut self, uninjected: &Value, stored: &Value) {
        let name = &stored["metadata"]["name"];
        let Some(note) = stored["metadata"]["annotations"][INJECTED_ANNOTATION].as_str() else {
            if !uninjected.is_null() && uninjected["spec"] != stored["spec"] {
                self.failures.push(format!("{name}: changed without the annotation"));
            }
            return;
        };
        self.injected += 1;
        let note: Value = serde_json::from_str(note).unwrap();
        let pointers = note["added"].as_array().unwrap();
        let mut without = stored["spec"].clone();
        for pointer in pointers.iter().filter_map(Value::as_str) {
            remove_pointer(&mut without, pointer.trim_start_matches("/spec"));
        }
        let mut before = uninjected["spec"].clone();
        for pointer in pointers.iter().filter_map(Value::as_str) {
            remove_pointer(&mut before, pointer.trim_start_matches("/spec"));
        }
        if !uninjected.is_null() && without_empty_maps(before) != without_empty_maps(without) {
            self.failures.push(format!("{name}: changed fields that the annotation does not list"));
        }
    }

    /// Checks that writing the object again, as stored or as in the sample, changes nothing.
    async fn check_idempotent(
        &mut self,
        client: &Client,
        object_path: &str,
        sample: &Object,
        stored: &Value,
    ) {
        let mut version = stored["metadata"]["resourceVersion"].clone();
        let mut same = true;
        for mut body in [stored.clone(), sample.value().clone()] {
            body["metadata"]["resourceVersion"] = version;
            let put = api_request(client, "PUT", object_path, Some(&body)).await;
            let Ok(after) = put else {
                self.failures.push(format!("{object_path}: {put:?}"));
                return;
            };
            same &= after["spec"] == stored["spec"];
            same &= after["metadata"]["generation"] == stored["metadata"]["generation"];
            version = after["metadata"]["resourceVersion"].clone();
        }
        if same {
            self.idempotent += 1;
        } else {
            self.failures.push(format!("{object_path}: changed when it was written again"));
        }
    }
}

/// Returns a stored database with the unique part of its backup path as a dry run shows it.
fn without_stamp(stored: &Value) -> Value {
    let record = stored["metadata"]["annotations"][INJECTED_ANNOTATION].as_str();
    let record: Value = serde_json::from_str(record.unwrap_or("{}")).unwrap();
    let Some(stamp) = record["stamp"].as_str() else {
        return stored.clone();
    };
    serde_json::from_str(&stored.to_string().replace(stamp, "YYYYMMDD-xxxxxxxx")).unwrap()
}

/// Whether `value` contains all of `expected`. It may contain more, because CRD defaults are
/// applied.
fn is_superset(value: &Value, expected: &Value) -> bool {
    match (value, expected) {
        (Value::Object(value), Value::Object(expected)) => expected
            .iter()
            .all(|(key, expected)| value.get(key).is_some_and(|it| is_superset(it, expected))),
        (Value::Array(value), Value::Array(expected)) => {
            let mut pairs = value.iter().zip(expected);
            value.len() == expected.len()
                && pairs.all(|(value, expected)| is_superset(value, expected))
        }
        (value, expected) => value == expected,
    }
}

/// Computes the expected patch in process, from the same CRDs as the webhook.
struct LocalInjector {
    client: Client,
    injector: Injector,
    cache: BackupCache,
}

impl LocalInjector {
    fn new(cluster: &TestCluster) -> Self {
        let client = cluster.admin_client();
        let mut state = ClusterCache::default();
        let kinds =
            "backupdefaults,objectstores.barmancloud.cnpg.io,pointintimerecoveries.k8s.mariadb.com";
        let list = cluster.kubectl(&["get", kinds, "--all-namespaces"]).json();
        for item in list["items"].as_array().unwrap() {
            state.put(Object::new(item.clone()).unwrap());
        }
        Self {
            injector: Injector::new(client.clone(), Accounts::BUILT_IN),
            client,
            cache: BackupCache::from_cluster(&state),
        }
    }

    async fn injection(&self, database: &Value) -> Injection {
        let database = Object::new(database.clone()).unwrap();
        let request = Request::create(database, User::named("author"));
        self.injector.injection(&request, &self.cache).await
    }
}

/// Removes the field at a JSON pointer.
fn remove_pointer(value: &mut Value, pointer: &str) {
    let Some((parent, key)) = pointer.rsplit_once('/') else {
        return;
    };
    let key = key.replace("~1", "/").replace("~0", "~");
    if let Some(Value::Object(parent)) = value.pointer_mut(parent) {
        parent.remove(&key);
    }
}

/// Removes empty maps recursively. Removing an injected field can leave its parents empty.
fn without_empty_maps(value: Value) -> Value {
    match value {
        Value::Object(map) => {
            let entries = map.into_iter().map(|(key, inner)| (key, without_empty_maps(inner)));
            let entries = entries.filter(|(_, inner)| inner != &json!({}));
            Value::Object(entries.collect())
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Array(_) => {
            value
        }
    }
}

pub(crate) fn injection_is_stored_and_idempotent_for_every_sample(cluster: &TestCluster) {
    let upstream = upstream::require();
    let fixture = BackupFixture::start(cluster);
    let injector = LocalInjector::new(cluster);
    let mut table = String::from(
        "kind | CRD | samples | valid alone | accepted | injected | pruned | idempotent\n",
    );
    let mut failures = BTreeMap::new();
    for (kind, dirs, crd) in OPERATORS {
        let crds = upstream.join(dirs[0]).join("crds");
        let file = crd.map(|name| crds.join(name));
        if let Some(file) = &file {
            apply_crds(cluster, file, &injector.client);
        }
        let row = backup::kinds().find(|it| it.kind == kind).unwrap();
        let mut results = SampleResults::default();
        let dirs = dirs.iter().map(|it| upstream.join(it).join("samples"));
        let all: Vec<Object> = dirs.flat_map(|it| samples(&it, row)).collect();
        assert!(!all.is_empty(), "{kind}: no samples");
        let minimal = [minimal_database(kind, "bare")];
        let minimal = minimal.map(|value| Object::new(value).unwrap());
        for sample in all.iter().chain(&minimal) {
            cluster.block_on(results.check_sample(&injector, sample));
        }
        if file.is_some() {
            apply_crds(cluster, &crds.join("crd.yaml"), &injector.client);
        }
        let _ = writeln!(table, "{}", results.row(kind, crd.unwrap_or("newest")));
        for error in &results.invalid {
            let _ = writeln!(table, "    also rejected without injection: {error:.200}");
        }
        if !results.failures.is_empty() {
            failures.insert((kind, crd), results.failures);
        }
    }
    println!("{table}");
    assert!(failures.is_empty(), "{table}\n{failures:#?}");
    drop(fixture);
}

/// Applies the CRDs in a file, and waits until the API server uses them.
fn apply_crds(cluster: &TestCluster, file: &Path, client: &Client) {
    let apply = ["apply", "--server-side", "--force-conflicts", "--validate=false", "-f"];
    let name = file.to_str().unwrap();
    cluster.kubectl(&[&apply[..], &[name]].concat()).succeeds();
    let newest = name.ends_with("crd.yaml");
    let mut object = xtradb("probe");
    object["metadata"]["annotations"] = json!({"firebreak.dev/backup-defaults": "ignore"});
    object["spec"]["backup"] = json!({"image": "x", "storages": {"s": {"type": "s3"}},
        "schedule": [{"name": "a", "schedule": "0 2 * * *", "storageName": "s",
            "retention": {"type": "count", "count": 1, "deleteFromStorage": true}}]});
    let path =
        format!("/apis/pxc.percona.com/v1/namespaces/{NAMESPACE}/perconaxtradbclusters?dryRun=All");
    until("the CRD is in effect", || {
        let response = cluster.block_on(api_request(client, "POST", &path, Some(&object)))?;
        let has_retention = !response["spec"]["backup"]["schedule"][0]["retention"].is_null();
        if has_retention == newest { Ok(()) } else { Err(response.to_string()) }
    });
}

/// Whether the stored database with this name has injected backups.
fn has_backups(cluster: &TestCluster, name: &str) -> bool {
    let get = ["get", "perconaxtradbcluster", name, "--namespace", NAMESPACE];
    let stored = cluster.kubectl(&get).json();
    let annotated = stored["metadata"]["annotations"][INJECTED_ANNOTATION].is_string();
    assert_eq!(annotated, stored["spec"]["backup"].is_object(), "{stored}");
    annotated
}

pub(crate) fn mutating_webhook_fails_open_unless_configured_otherwise(cluster: &TestCluster) {
    let fixture = BackupFixture::start(cluster);
    let create = |name: &str| {
        let create = cluster.kubectl(&["create", "-f", "-"]);
        create.input(xtradb(name).to_string()).run()
    };
    let balancer = &fixture.guards.balancer;
    let set_field = |field: &str, value: Value| {
        let step = |index: usize| json!({"op": "replace", "path": format!("/webhooks/{index}/{field}"), "value": value});
        let patch = json!([step(0), step(1)]).to_string();
        let patch = [
            "patch",
            "mutatingwebhookconfiguration",
            "firebreak",
            "--type=json",
            "--patch",
            &patch,
        ];
        cluster.kubectl(&patch).succeeds();
    };
    set_field("timeoutSeconds", json!(1));
    for (name, mode) in [("refused", Mode::Refuse), ("held", Mode::Hold)] {
        balancer.set_mode(mode);
        let output = create(name);
        assert_eq!(output.code, Some(0), "{}", output.describe());
        assert!(!has_backups(cluster, name));
    }
    balancer.set_mode(Mode::Refuse);
    set_field("timeoutSeconds", json!(30));
    set_field("failurePolicy", json!("Fail"));
    until("failurePolicy Fail rejects the database", || {
        let output = create("closed");
        let rejected = output.stderr.contains("create.database.firebreak.dev");
        if rejected {
            return Ok(());
        }
        drop(cluster.kubectl(&["delete", "pxc", "closed", "--namespace", NAMESPACE]).run());
        Err(output.describe())
    });
    balancer.set_mode(Mode::Pass);
    let output = create("open");
    assert_eq!(output.code, Some(0), "{}", output.describe());
    assert!(has_backups(cluster, "open"));
    delete_databases(cluster);
}

/// Deletes all PerconaXtraDBClusters.
fn delete_databases(cluster: &TestCluster) {
    let delete = ["delete", "perconaxtradbcluster", "--all", "--namespace", NAMESPACE];
    cluster.kubectl(&delete).succeeds();
}

pub(crate) fn dry_run_has_no_side_effects(cluster: &TestCluster) {
    let fixture = BackupFixture::start(cluster);
    let before = cluster.audit_events().len();
    let dry = fixture.dry_run(&xtradb("dry"));
    assert!(dry["spec"]["backup"].is_object(), "{dry}");
    let get = ["get", "perconaxtradbcluster", "dry", "--namespace", NAMESPACE];
    cluster.kubectl(&get).fails();
    let requests = cluster.audit_events();
    let account = crate::harness::audit::ACCOUNT;
    let writes = requests.iter().skip(before);
    let writes = writes.filter(|it| it.user == account && it.is_write());
    // The leader keeps renewing its Lease and updating the status of the BackupDefaults.
    let ignored = ["leases", "backupdefaults/status"];
    let writes = writes.filter(|it| !ignored.contains(&it.resource.as_str()));
    let writes: Vec<String> =
        writes.map(|it| format!("{} {} {}", it.verb, it.resource, it.name)).collect();
    assert!(writes.is_empty(), "{writes:?}");
    let create = cluster.kubectl(&["create", "-f", "-"]);
    create.input(xtradb("dry").to_string()).succeeds();
    let stored = cluster.kubectl(&get).json();
    assert_ne!(stored["spec"], dry["spec"]);
    assert_eq!(without_stamp(&stored)["spec"], dry["spec"]);
    delete_databases(cluster);
}

pub(crate) fn ambiguous_or_invalid_defaults_are_denied(cluster: &TestCluster) {
    let fixture = BackupFixture::start(cluster);
    let get = ["get", "backupdefaults", "every"];
    let every = cluster.kubectl(&get).json();
    let other = |change: &dyn Fn(&mut Value)| {
        let mut spec = every["spec"].clone();
        change(&mut spec);
        let object = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
            "metadata": {"name": "other"}, "spec": spec});
        let create = cluster.kubectl(&["create", "-f", "-"]);
        create.input(object.to_string()).run().describe()
    };
    let tie = other(&|_| {});
    assert!(tie.contains("spec.appliesTo") && tie.contains("BackupDefaults every"), "{tie}");
    let kind = other(&|spec| spec["appliesTo"]["databases"] = json!(["Oracle"]));
    assert!(kind.contains("spec.appliesTo.databases[0]"), "{kind}");
    let schedule = other(&|spec| {
        spec["appliesTo"]["databases"] = json!(["PerconaXtraDBCluster"]);
        spec["schedules"][0]["schedule"] = json!("@every 6h");
    });
    assert!(schedule.contains("spec.schedules[0].schedule"), "{schedule}");
    drop(fixture);
}
