//! Properties of backup injection that hold for any database. The inputs are random databases
//! generated from each operator's CRD, and every sample that the operators publish.
//!
//! The CRDs and samples are upstream data. Random databases are also generated from the schemas in
//! `tests/spec/backup`, which are always available.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use firebreak::backup::{
    self, ClusterLookup, DatabaseKind, Defaults, Injection, InjectionContext, Schema, SecretState,
    additions,
};
use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::base::yaml;
use serde_json::{Map, Value, json};

use crate::support::injection::{
    Lookup, inject_checked, operator_accounts, render_injection, schema_from_lines,
};
use crate::support::objects::object;
use crate::support::spec::sections;
use crate::support::world::World;
use crate::support::{source, upstream};

/// Returns the number of random databases per kind: a twentieth of `FIREBREAK_CASES`, 5,000 by
/// default.
fn cases() -> u64 {
    crate::support::seeds::cases() / 20
}

/// For each operator: its upstream directory, its kind, and the spec file with its schema.
pub(crate) const OPERATORS: [(&str, &str, &str); 9] = [
    ("percona-xtradb-cluster-operator", "PerconaXtraDBCluster", "pxc"),
    ("percona-server-mysql-operator", "PerconaServerMySQL", "ps"),
    ("percona-server-mongodb-operator", "PerconaServerMongoDB", "psmdb"),
    ("cloudnative-pg", "Cluster", "cnpg"),
    ("percona-postgresql-operator", "PerconaPGCluster", "percona_pg"),
    ("crunchy-postgres-operator", "PostgresCluster", "crunchy"),
    ("zalando-postgres-operator", "postgresql", "zalando"),
    ("mysql-operator", "InnoDBCluster", "innodb_cluster"),
    ("mariadb-operator", "MariaDB", "mariadb"),
];

pub(crate) const DEFAULTS: &str = r#"
apiVersion: firebreak.dev/v1alpha1
kind: BackupDefaults
metadata: {name: default, generation: 1}
spec:
  appliesTo: {databases: ["*"]}
  onUpdate: Inject
  storage:
    name: store
    s3: {bucket: backups, region: us-east-1, endpointUrl: "https://minio.minio.svc:9000", credentialsSecret: keys}
  pointInTime: {enabled: true, interval: 60s}
  schedules:
    - {name: daily, schedule: "0 2 * * *", keep: 7}
    - {name: weekly, schedule: "0 1 * * 0", keep: 8}
  images:
    PerconaXtraDBCluster: {"8.4": "y", "8.0": x}
    PerconaServerMySQL: {"8.4": x, "8.0": x}
    PerconaServerMongoDB: {"*": x}
  overrides:
    postgresql: {enableLogicalBackup: true}
    PerconaXtraDBCluster: {allowParallel: false}
"#;

const CLUSTER_OBJECTS: &str = r#"
apiVersion: v1
kind: Secret
metadata: {name: keys}
data: {AWS_ACCESS_KEY_ID: "", AWS_SECRET_ACCESS_KEY: "", s3.conf: "", credentials: ""}
---
apiVersion: v1
kind: Service
metadata: {name: barman-cloud, namespace: cnpg-system, labels: {cnpg.io/pluginName: barman-cloud.cloudnative-pg.io}}
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: {name: store, namespace: shop}
spec: {retentionPolicy: 30d, configuration: {endpointURL: "https://minio.minio.svc:9000", destinationPath: "s3://backups/shop/"}}
"#;

fn root() -> PathBuf {
    source::root().to_path_buf()
}

pub(crate) fn objects(text: &str) -> Vec<Object> {
    let documents = yaml::read(text, yaml::MAX_DOCUMENT_BYTES).into_iter();
    let values = documents.filter_map(|document| Some(document.ok()?.value));
    values.filter_map(|value| Object::new(value).ok()).collect()
}

fn files(dir: &Path) -> Vec<(String, Vec<Object>)> {
    let mut paths: Vec<PathBuf> = fs::read_dir(dir).unwrap().map(|it| it.unwrap().path()).collect();
    paths.sort();
    let read = |path: PathBuf| {
        let name = path.file_name().unwrap().to_string_lossy().into_owned();
        (name, objects(&fs::read_to_string(path).unwrap_or_default()))
    };
    paths.into_iter().map(read).collect()
}

pub(crate) fn defaults() -> Defaults {
    Defaults::compile(&objects(DEFAULTS)).unwrap()
}

pub(crate) fn lookup() -> Lookup {
    Lookup::new(World::from_yaml(CLUSTER_OBJECTS))
}

pub(crate) fn kind_of(kind: &str) -> DatabaseKind {
    backup::kinds().find(|it| it.kind == kind).unwrap()
}

pub(crate) fn creation(mut object: Object) -> Request {
    object = object.in_namespace("shop");
    let mut request = Request::create(object, User::named("engineer"));
    "shop".clone_into(&mut request.target.namespace);
    request
}

/// Finds the CRDs of `kind` in `files`. Returns the file name, version and schema of each served
/// version.
fn crd_versions(files: &[(String, Vec<Object>)], kind: &str) -> Vec<(String, String, Value)> {
    let mut found = Vec::new();
    for (file, all) in files {
        let named = |it: &&Object| it.value().pointer("/spec/names/kind") == Some(&json!(kind));
        for crd in all.iter().filter(named) {
            for version in crd.value()["spec"]["versions"].as_array().unwrap() {
                let schema = &version["schema"]["openAPIV3Schema"];
                if version["served"] == json!(true) && schema.is_object() {
                    let version = version["name"].as_str().unwrap().to_owned();
                    found.push((file.clone(), version, schema.clone()));
                }
            }
        }
    }
    found
}

/// Prunes fields that the schema does not declare, as the API server does.
fn pruned(schema: &Value, value: &Value) -> Value {
    match value {
        Value::Object(map) => {
            let preserves_unknown = schema["x-kubernetes-preserve-unknown-fields"] == json!(true);
            let mut retained = Map::new();
            for (key, inner) in map {
                let named = schema["properties"].get(key);
                let any = schema.get("additionalProperties").filter(|it| it.is_object());
                match named.or(any) {
                    Some(schema) => drop(retained.insert(key.clone(), pruned(schema, inner))),
                    None if preserves_unknown => drop(retained.insert(key.clone(), inner.clone())),
                    None => {}
                }
            }
            Value::Object(retained)
        }
        Value::Array(items) => items.iter().map(|item| pruned(&schema["items"], item)).collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => value.clone(),
    }
}

#[test]
#[ignore = "needs upstream"]
fn injection_into_samples_is_idempotent_and_survives_pruning() {
    let upstream = upstream::require();
    println!("operator | definition | samples | injected | companions | left");
    for (dir, kind, _) in OPERATORS {
        let all = files(&upstream.join(dir).join("crds"));
        let mut samples = files(&upstream.join(dir).join("samples"));
        if kind == "Cluster" {
            samples.extend(files(&upstream.join("plugin-barman-cloud/samples")));
        }
        let it = kind_of(kind);
        let samples: Vec<&Object> = samples
            .iter()
            .flat_map(|(_, all)| all)
            .filter(|sample| sample.is(it.group, kind))
            .collect();
        assert!(!samples.is_empty(), "{kind}: no samples found");
        let mut by_file: BTreeMap<String, Vec<(String, Value)>> = BTreeMap::new();
        for (file, version, schema) in crd_versions(&all, kind) {
            by_file.entry(file).or_default().push((version, schema));
        }
        // Skip the CRD that defines the same kind in another operator's API group.
        by_file.retain(|file, _| !file.starts_with("upstream."));
        for (file, versions) in by_file {
            let stats = SampleStats::collect(&samples, &all, &versions);
            println!("{kind} | {file} | {stats}");
        }
    }
}

/// Injection results for the samples under one CRD.
#[derive(Default)]
struct SampleStats {
    samples: usize,
    injected: usize,
    companions: usize,
    left: BTreeMap<&'static str, usize>,
}

impl std::fmt::Display for SampleStats {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { samples, injected, companions, left } = self;
        write!(f, "{samples} | {injected} | {companions} | {left:?}")
    }
}

impl SampleStats {
    fn collect(
        samples: &[&Object],
        all: &[(String, Vec<Object>)],
        versions: &[(String, Value)],
    ) -> Self {
        let defaults = defaults();
        let operators = operator_accounts();
        let lookup = lookup();
        let mut stats = Self::default();
        for sample in samples {
            stats.samples += 1;
            let version = &sample.reference().version;
            let schema = versions.iter().find(|(name, _)| name == version);
            let schema = schema.map_or(Value::Null, |(_, schema)| schema.clone());
            let wrapped = Some(schema.clone()).filter(Value::is_object).map(Schema::new);
            let context = InjectionContext {
                schema: wrapped.as_ref(),
                around: &lookup,
                operators: &operators,
            };
            let request = creation((*sample).clone());
            let injection = inject_checked(&request, &defaults, &context);
            let mut after = injection.applied(request.object.as_ref().unwrap()).unwrap();
            let stored = pruned(&schema, &after);
            for (pointer, value) in
                additions(&injection.patch).filter(|(it, _)| it.starts_with("/spec"))
            {
                assert_eq!(stored.pointer(&pointer), Some(value), "{sample:?} {pointer}");
            }
            after["metadata"]["namespace"] = json!("shop");
            let companions =
                backup::companions(&object(after), &defaults, &context).unwrap_or_default();
            let companions = companions.objects;
            for companion in &companions {
                let kind = companion["kind"].as_str().unwrap();
                let (_, _, schema) = crd_versions(all, kind).remove(0);
                let spec = &schema["properties"]["spec"];
                assert_eq!(pruned(spec, &companion["spec"]), companion["spec"]);
            }
            stats.companions += companions.len();
            match &injection.left {
                None => stats.injected += 1,
                Some(it) => *stats.left.entry(it.why.name()).or_default() += 1,
            }
        }
        stats
    }
}

/// Generator of random databases.
struct Generator {
    random: fastrand::Rng,
    budget: usize,
}

const STRINGS: [&str; 14] = [
    "",
    "a",
    "store",
    "own",
    "s3",
    "repo1",
    "8.4.7-7.1",
    "percona/server:8.4.7-7.1",
    "mariadb:11.4.2",
    "1.22.0",
    "1.17.0",
    "@daily",
    "barman-cloud.cloudnative-pg.io",
    "s3://backups/shop",
];

/// Fields that affect injection, and so are generated more often.
const RELEVANT_FIELDS: [&str; 22] = [
    "spec",
    "backup",
    "backups",
    "storages",
    "schedule",
    "tasks",
    "pitr",
    "enabled",
    "image",
    "pgbackrest",
    "repos",
    "plugins",
    "backupProfiles",
    "backupSchedules",
    "enableLogicalBackup",
    "logicalBackupSchedule",
    "crVersion",
    "pxc",
    "mysql",
    "barmanObjectStore",
    "pointInTimeRecoveryRef",
    "replication",
];

impl Generator {
    fn fill(&mut self, database: &mut Value, shape: &Value) {
        self.budget = 60;
        database["spec"] = self.value(&shape["properties"]["spec"], 7);
        database["metadata"] = json!({"name": "db1"});
        if self.random.u8(..4) == 0 {
            database["metadata"]["annotations"] = json!({"a/b~c": "x"});
        }
    }

    fn string(&mut self) -> Value {
        json!(STRINGS[self.random.usize(..STRINGS.len())])
    }

    fn value(&mut self, schema: &Value, depth: usize) -> Value {
        self.budget = self.budget.saturating_sub(1);
        if self.random.u8(..40) == 0 {
            let odd =
                [json!(null), json!({}), json!([]), json!(""), json!(false), json!(0), json!("x")];
            return odd[self.random.usize(..odd.len())].clone();
        }
        match schema["type"].as_str() {
            Some("object") => self.map(schema, depth),
            Some("array") if depth > 0 => {
                let count = self.random.usize(..3);
                (0..count).map(|_| self.value(&schema["items"], depth - 1)).collect()
            }
            Some("array") => json!([]),
            Some("boolean") => json!(self.random.bool()),
            Some("integer" | "number") => json!(self.random.i32(0..5)),
            _ => match schema["enum"].as_array() {
                Some(variants) => variants[self.random.usize(..variants.len())].clone(),
                None => self.string(),
            },
        }
    }

    fn map(&mut self, schema: &Value, depth: usize) -> Value {
        let mut map = Map::new();
        if depth == 0 || self.budget == 0 {
            return json!({});
        }
        let required = schema["required"].as_array();
        for (key, inner) in schema["properties"].as_object().into_iter().flatten() {
            let is_required = required.is_some_and(|all| all.contains(&json!(key)));
            let odds = if RELEVANT_FIELDS.contains(&key.as_str()) || is_required { 2 } else { 12 };
            if key == "spec" || self.random.u8(..odds) == 0 {
                map.insert(key.clone(), self.value(inner, depth - 1));
            }
        }
        let any = schema.get("additionalProperties").filter(|it| it.is_object());
        if let Some(any) = any {
            for _ in 0..self.random.usize(..3) {
                let key = self.string();
                map.insert(key.as_str().unwrap().to_owned(), self.value(any, depth - 1));
            }
        }
        Value::Object(map)
    }
}

/// A `Lookup` that answers only the lookups enabled in `available`.
struct PartialLookup<'w> {
    lookup: &'w Lookup,
    available: [bool; 4],
}

impl ClusterLookup for PartialLookup<'_> {
    fn namespace(&self, name: &str) -> Option<Object> {
        self.lookup.namespace(name).filter(|_| self.available[0])
    }

    fn objects(&self, group: &str, kind: &str, namespace: &str) -> Option<Vec<Object>> {
        let all = self.lookup.objects(group, kind, namespace);
        all.filter(|_| self.available[1])
    }

    fn secret(&self, namespace: &str, name: &str) -> SecretState {
        if self.available[2] { self.lookup.secret(namespace, name) } else { SecretState::Unknown }
    }

    fn is_reachable(&self, defaults: &str) -> bool {
        self.available[3] && self.lookup.is_reachable(defaults)
    }
}

/// Returns the added values by JSON pointer, excluding firebreak's annotation.
fn added(injection: &Injection) -> BTreeMap<String, Value> {
    let all = additions(&injection.patch);
    let all = all.filter(|(pointer, _)| !pointer.starts_with("/metadata"));
    all.map(|(pointer, value)| (pointer, value.clone())).collect()
}

/// Asserts that failed lookups never cause more to be added, and that nothing is added without a
/// schema.
fn assert_failed_lookups_add_no_more(
    request: &Request,
    defaults: &Defaults,
    context: &InjectionContext<'_>,
    lookup: &Lookup,
) {
    let full = added(&backup::inject(request, defaults, context));
    for bits in 0..16_u8 {
        let lookup = PartialLookup { lookup, available: [1, 2, 4, 8].map(|bit| bits & bit != 0) };
        let partial = InjectionContext { around: &lookup, ..*context };
        let subset = added(&inject_checked(request, defaults, &partial));
        assert!(
            subset.iter().all(|(at, value)| full.get(at) == Some(value)),
            "{bits:b}: {subset:#?} is not a subset of {full:#?}"
        );
        assert!(bits == 15 || subset.len() <= full.len());
        let schemaless = InjectionContext { schema: None, ..partial };
        assert!(inject_checked(request, defaults, &schemaless).patch.is_empty());
    }
}

/// Asserts that an update adds either the same as a create, or nothing.
fn assert_update_matches_create(
    request: &Request,
    defaults: &Defaults,
    context: &InjectionContext<'_>,
    created: &Injection,
) {
    let changed = Request {
        operation: Operation::Update,
        old_object: request.object.clone(),
        ..request.clone()
    };
    let changed = added(&inject_checked(&changed, defaults, context));
    assert!(changed.is_empty() || changed == added(created), "update adds {changed:#?}");
}

/// Returns the version and JSON schema of a kind, from its newest upstream CRD.
fn upstream_schema(dir: &str, kind: &str) -> (String, Value) {
    let api = kind_of(kind).versions;
    let all = crd_versions(&files(&upstream::require().join(dir).join("crds")), kind);
    let newest = all.into_iter().rfind(|(file, version, _)| {
        api.contains(&version.as_str()) && !file.starts_with("upstream.")
    });
    let (_, version, schema) =
        newest.unwrap_or_else(|| panic!("{kind}: no upstream CRD has a supported version"));
    (version, schema)
}

/// Returns the version and JSON schema of a kind, from its spec file.
pub(crate) fn spec_schema(kind: &str, spec_file: &str) -> (String, Value) {
    let api = kind_of(kind).versions;
    let text =
        fs::read_to_string(root().join(format!("tests/spec/backup/{spec_file}.md"))).unwrap();
    let blocks = sections(&text).into_iter().flat_map(|it| it.blocks);
    let block = blocks.into_iter().find(|it| it.info == "text schema").unwrap();
    (api[0].to_owned(), schema_from_lines(&text[block.range]).unwrap())
}

/// Checks on random databases of one kind that injection only adds fields, is idempotent, and
/// restores fields that an update drops. Returns the number of databases that were patched.
fn check_random_databases(kind: &str, version: &str, json_schema: &Value) -> usize {
    let defaults = defaults();
    let operators = operator_accounts();
    let lookup = lookup();
    let group = kind_of(kind).group;
    let wrapped = Schema::new(json_schema.clone());
    let context =
        InjectionContext { schema: Some(&wrapped), around: &lookup, operators: &operators };
    let mut generator = Generator { random: fastrand::Rng::with_seed(7), budget: 0 };
    let mut injected = 0;
    for case in 0..cases() {
        let mut value = json!({});
        value["apiVersion"] = json!(format!("{group}/{version}"));
        value["kind"] = json!(kind);
        generator.fill(&mut value, json_schema);
        let request = creation(object(value));
        let injection = inject_checked(&request, &defaults, &context);
        if case % 10 == 0 {
            assert_update_matches_create(&request, &defaults, &context, &injection);
        }
        if case % 100 == 0 {
            assert_failed_lookups_add_no_more(&request, &defaults, &context, &lookup);
        }
        assert_eq!(
            injection.patch.is_empty(),
            injection.left.is_some(),
            "{}",
            render_injection(&injection)
        );
        if injection.patch.is_empty() {
            continue;
        }
        injected += 1;
        let before = request.object.clone().unwrap();
        let after = object(injection.applied(&before).unwrap());
        let replaced =
            Request { operation: Operation::Update, old_object: Some(after.clone()), ..request };
        let restored = inject_checked(&replaced, &Defaults::default(), &context);
        assert_eq!(
            restored.applied(&before).as_ref(),
            Some(after.value()),
            "{}",
            render_injection(&restored)
        );
    }
    assert!(injected > 0 || kind == "MariaDB", "{kind}: no database had backups injected");
    injected
}

#[test]
fn injection_is_additive_idempotent_and_restored_on_update() {
    for (_, kind, spec_file) in OPERATORS {
        let (version, schema) = spec_schema(kind, spec_file);
        let injected = check_random_databases(kind, &version, &schema);
        println!("{kind}: injected backups into {injected} of {}", cases());
    }
}

#[test]
#[ignore = "needs upstream"]
fn injection_under_upstream_crds_is_additive_idempotent_and_restored_on_update() {
    for (dir, kind, _) in OPERATORS {
        let (version, schema) = upstream_schema(dir, kind);
        let injected = check_random_databases(kind, &version, &schema);
        println!("{kind}: injected backups into {injected} of {}", cases());
    }
}
