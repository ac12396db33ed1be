//! Injected backups over the life of a database: recreation, later edits, own backups and opting
//! out. Updates are merge patches; `tests/cluster/backup/long/backup_lifecycle.rs` covers kubectl and Helm.

use firebreak::backup::{ANNOTATION, InjectionContext, OPT_OUT, Schema};
use firebreak::base::request::Operation;
use serde_json::{Value, json};

use crate::backup::properties::{OPERATORS, creation, defaults, kind_of, lookup, spec_schema};
use crate::support::injection::inject_checked;
use crate::support::objects::{merged, object, yaml_documents};

const XTRADB: &str = "PerconaXtraDBCluster";
const MYSQL: &str = "PerconaServerMySQL";
const MONGODB: &str = "PerconaServerMongoDB";
const CRUNCHY: &str = "PostgresCluster";
const PERCONA_PG: &str = "PerconaPGCluster";
/// Kinds whose injected settings contain a path.
pub(crate) const KINDS: [&str; 7] =
    [XTRADB, MYSQL, MONGODB, "Cluster", PERCONA_PG, CRUNCHY, "InnoDBCluster"];

fn parse(text: &str) -> Value {
    yaml_documents(text).remove(0)
}

pub(crate) fn manifest(kind: &str) -> Value {
    let api = kind_of(kind);
    json!({"apiVersion": format!("{}/{}", api.group, api.versions[0]), "kind": kind,
        "metadata": {"name": "db1", "namespace": "shop", "uid": "u-1", "annotations": {}},
        "spec": {"crVersion": "1.22.0", "pxc": {"image": "server:8.0.41"}, "mysql": {"image": "server:8.0.41"}}})
}

/// Admits a database. Returns it as it would be stored, and the warnings.
fn admit(stored: Option<&Value>, sent: &Value) -> (Value, String) {
    let found = OPERATORS.iter().find(|(_, kind, _)| sent["kind"] == *kind);
    let (_, kind, spec_file) = found.unwrap();
    let schema = Schema::new(spec_schema(kind, spec_file).1);
    let context = InjectionContext { schema: Some(&schema), around: &lookup(), operators: &[] };
    let mut request = creation(object(sent.clone()));
    if let Some(stored) = stored {
        request.operation = Operation::Update;
        request.old_object = Some(object(stored.clone()));
    }
    let injection = inject_checked(&request, &defaults(), &context);
    let after = injection.applied(&object(sent.clone())).unwrap();
    (after, injection.warnings.join("\n"))
}

fn create(kind: &str) -> Value {
    let (stored, warnings) = admit(None, &manifest(kind));
    assert_ne!(stored["spec"], manifest(kind)["spec"], "{kind}: {warnings}");
    stored
}

fn patch(stored: &Value, patch: &Value) -> (Value, String) {
    admit(Some(stored), &merged(stored.clone(), patch))
}

fn opt_out() -> Value {
    json!({"metadata": {"annotations": {OPT_OUT: "ignore"}}})
}

/// Returns a database with its annotation in the format of release 0.1.0.
fn as_released(stored: &Value) -> Value {
    let record = parse(stored["metadata"]["annotations"][ANNOTATION].as_str().unwrap());
    let record = json!({"added": record["added"], "generation": 1, "policy": "default"});
    merged(stored.clone(), &json!({"metadata": {"annotations": {ANNOTATION: record.to_string()}}}))
}

#[test]
fn recreated_database_gets_a_new_path_and_an_existing_one_keeps_its_own() {
    for kind in KINDS {
        let first = create(kind);
        let recreated = merged(manifest(kind), &json!({"metadata": {"uid": "u-2"}}));
        assert_ne!(admit(None, &recreated).0["spec"], first["spec"], "{kind}");
        for stored in [as_released(&first), first] {
            // The API server assigns another UID than the one that the path was derived from.
            let stored = merged(stored.clone(), &json!({"metadata": {"uid": "u-2"}}));
            assert_eq!(admit(Some(&stored), &recreated).0, stored, "{kind}");
            assert_eq!(admit(Some(&stored), &stored).0, stored, "{kind}");
        }
    }
}

#[test]
fn copy_of_an_injected_database_gets_a_new_path_or_a_warning() {
    let fields = json!({"f:metadata": {"f:annotations": {format!("f:{ANNOTATION}"): {}}}});
    let identity = json!({"metadata": {"uid": "u-2", "managedFields": [{"fieldsV1": fields}]}});
    for kind in KINDS {
        let export = merged(create(kind), &identity);
        let (copy, _) = admit(None, &export);
        assert_ne!(copy["spec"], export["spec"], "{kind}");
        assert_eq!(admit(Some(&copy), &export).0, copy, "{kind}");
        let (copy, warnings) = admit(None, &as_released(&export));
        assert_eq!(copy["spec"], export["spec"], "{kind}");
        assert!(warnings.contains("copied from another"), "{warnings}");
    }
}

#[test]
fn opting_out_removes_everything_unless_the_operator_needs_it() {
    for kind in KINDS.into_iter().chain(["postgresql"]) {
        for stored in [create(kind), as_released(&create(kind))] {
            let (after, warnings) = patch(&stored, &opt_out());
            if [CRUNCHY, PERCONA_PG].contains(&kind) {
                assert_eq!(after["spec"], stored["spec"], "{kind}");
                assert!(
                    warnings.starts_with("spec.backups: injected, but not removed"),
                    "{warnings}"
                );
            } else {
                assert_eq!(after, merged(manifest(kind), &opt_out()), "{kind}");
                assert!(warnings.contains("are removed"), "{warnings}");
            }
        }
    }
    let key = "postgres-operator.crunchydata.com/authorizeBackupRemoval";
    let authorized = merged(opt_out(), &json!({"metadata": {"annotations": {key: "true"}}}));
    let (after, _) = patch(&create(CRUNCHY), &authorized);
    assert_eq!(after, merged(manifest(CRUNCHY), &authorized));
}

#[test]
fn own_backups_replace_all_injected_settings() {
    let storages = "storages: {own: {type: s3, s3: {bucket: ours}}}";
    let entries = "[{name: own, enabled: true, schedule: '0 3 * * *', storageName: own}]";
    let volume =
        "backups: {pgbackrest: {repos: [{name: repo1, volume: {volumeClaimSpec: {a: b}}}]}}";
    let store = "{destinationPath: 's3://ours', s3Credentials: {inheritFromIAMRole: true}}";
    for (kind, own) in [
        (
            XTRADB,
            format!(
                "backup: {{image: own, pitr: {{enabled: false}}, {storages}, schedule: {entries}}}"
            ),
        ),
        (MYSQL, "backup: {enabled: false, image: own}".to_owned()),
        (MONGODB, "backup: {enabled: false, image: own}".to_owned()),
        ("Cluster", format!("backup: {{barmanObjectStore: {store}}}")),
        (CRUNCHY, volume.to_owned()),
        (PERCONA_PG, volume.to_owned()),
        (PERCONA_PG, "backups: {enabled: false}".to_owned()),
        ("InnoDBCluster", "backupSchedules: []".to_owned()),
        ("postgresql", "enableLogicalBackup: false".to_owned()),
    ] {
        let own = json!({"spec": parse(&own)});
        for stored in [create(kind), as_released(&create(kind))] {
            let (after, warnings) = patch(&stored, &own);
            assert_eq!(after, merged(manifest(kind), &own), "{kind}");
            assert!(warnings.contains("are removed"), "{kind}: {warnings}");
        }
    }
}

#[test]
fn update_that_moves_the_archive_gets_a_warning() {
    let plugin = |store, server| {
        format!(
            "plugins: [{{name: b, parameters: {{barmanObjectName: {store}, serverName: {server}}}}}]"
        )
    };
    let in_tree = |path| {
        format!("backup: {{barmanObjectStore: {{destinationPath: {path}, serverName: one}}}}")
    };
    let cluster = |spec: &str| merged(manifest("Cluster"), &json!({"spec": parse(spec)}));
    for (before, after, warns) in [
        (plugin("a", "one"), plugin("a", "one"), false),
        (plugin("a", "one"), plugin("a", "two"), true),
        (plugin("a", "one"), plugin("b", "one"), true),
        (in_tree("s3://a"), in_tree("s3://a/"), false),
        (in_tree("s3://a"), in_tree("s3://b"), true),
        (in_tree("s3://a"), plugin("a", "one"), false),
        ("instances: 1".to_owned(), in_tree("s3://a"), false),
    ] {
        let (_, warnings) = admit(Some(&cluster(&before)), &cluster(&after));
        assert_eq!(warnings.contains("another archive"), warns, "{before} {after}");
    }
    let (_, warnings) = patch(&create("Cluster"), &json!({"spec": parse(&in_tree("s3://own"))}));
    assert!(warnings.contains("another archive"), "{warnings}");
}

#[test]
fn archive_that_is_shared_or_added_late_gets_a_warning() {
    let cluster = |name: &str, path: &str| {
        let backup = json!({"barmanObjectStore": {"destinationPath": path, "serverName": "one"}});
        let patch = json!({"metadata": {"name": name}, "spec": {"instances": 2, "backup": backup}});
        merged(manifest("Cluster"), &patch)
    };
    let mut lookup = lookup();
    lookup.world.objects.push(cluster("first", "s3://a"));
    let context = InjectionContext { schema: None, around: &lookup, operators: &[] };
    let warnings = |stored: Option<Value>, sent: Value| {
        let mut request = creation(object(sent));
        request.operation = if stored.is_some() { Operation::Update } else { Operation::Create };
        request.old_object = stored.map(object);
        inject_checked(&request, &defaults(), &context).warnings.join("\n")
    };
    let shared = "shop/first uses the same WAL archive";
    assert!(warnings(None, cluster("db1", "s3://a/")).contains(shared));
    assert!(warnings(Some(cluster("db1", "s3://b")), cluster("db1", "s3://a")).contains(shared));
    assert!(!warnings(None, cluster("db1", "s3://b")).contains("archive"));
    assert!(!warnings(None, cluster("first", "s3://a")).contains("archive"));
    let late = warnings(Some(manifest("Cluster")), cluster("db1", "s3://b"));
    assert!(late.contains("`target: primary`"), "{late}");
}

#[test]
fn own_backups_keep_the_injected_fields_that_they_need() {
    let own = parse(
        "spec: {backup: {storages: {own: {type: s3, s3: {bucket: ours}}}, schedule: [{name: own, storageName: own}]}}",
    );
    let (after, _) = patch(&create(MYSQL), &own);
    let needed = parse("spec: {backup: {enabled: true, image: x}}");
    let expected = merged(merged(manifest(MYSQL), &own), &needed);
    assert_eq!(after["spec"], expected["spec"]);
    let (replaced, _) = admit(Some(&after), &merged(manifest(MYSQL), &own));
    assert_eq!(replaced, after);
}

#[test]
fn edited_settings_and_their_storage_are_never_removed() {
    let edit = parse(
        "spec: {backup: {schedule: [{name: own, schedule: '0 3 * * *', storageName: store}]}}",
    );
    let stored = create(XTRADB);
    let (edited, warnings) = patch(&stored, &edit);
    assert_eq!((&edited, warnings.as_str()), (&merged(stored.clone(), &edit), ""));
    let expected = json!({"image": "x", "schedule": edit["spec"]["backup"]["schedule"],
        "storages": {"store": stored["spec"]["backup"]["storages"]["store"]}});
    assert_eq!(patch(&edited, &opt_out()).0["spec"]["backup"], expected);

    let stored = create(CRUNCHY);
    let mut edited = stored.clone();
    edited["spec"]["backups"]["pgbackrest"]["repos"][0]["schedules"]["full"] = json!("0 3 * * 6");
    assert_eq!(admit(Some(&stored), &edited), (edited, String::new()));
}

#[test]
fn chart_defaults_on_update_do_not_empty_injected_backups() {
    let chart =
        parse("spec: {backup: {image: own, pitr: {enabled: false}, storages: {}, schedule: []}}");
    let stored = as_released(&create(XTRADB));
    let (after, warnings) = admit(Some(&stored), &merged(manifest(XTRADB), &chart));
    for key in ["storages", "schedule"] {
        assert_eq!(after["spec"]["backup"][key], stored["spec"]["backup"][key]);
    }
    assert!(warnings.contains("spec.backup.schedule: restored"), "{warnings}");
}

#[test]
fn losing_injected_backups_gets_a_warning() {
    let other_plugin = parse("spec: {plugins: [{name: other}]}");
    let (_, warnings) = patch(&create("Cluster"), &other_plugin);
    assert!(warnings.contains("no longer has scheduled backups"), "{warnings}");
}

#[test]
fn injected_image_follows_the_server_version() {
    let upgrade = |image: &str| json!({"spec": {"pxc": {"image": image}}});
    let stored = create(XTRADB);
    let (after, _) = patch(&stored, &upgrade("server:8.4.7"));
    assert_eq!(after["spec"]["backup"]["image"], "y");
    assert_eq!(patch(&after, &opt_out()).0["spec"]["backup"], Value::Null);
    let (after, warnings) = patch(&stored, &upgrade("server:9.7.0"));
    assert_eq!(after["spec"]["backup"], stored["spec"]["backup"]);
    assert!(warnings.contains("set it yourself"), "{warnings}");
    let (pinned, _) = patch(&stored, &parse("spec: {backup: {image: own}}"));
    let (after, _) = patch(&pinned, &upgrade("server:8.4.7"));
    assert_eq!(after["spec"]["backup"]["image"], "own");
}
