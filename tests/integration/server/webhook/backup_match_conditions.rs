//! Checks that requests filtered out by the `matchConditions` of the mutating webhook would get
//! neither a patch nor a warning.

use firebreak::backup::{Defaults, InjectionContext, Schema, inject};
use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::server::manifests::backups::mutating_configuration;
use serde_json::{Value, json};

use crate::server::webhook::match_conditions::condition_holds;
use crate::support::injection::{Lookup, operator_accounts, schema_from_lines};
use crate::support::objects::object;

/// A change to a database object.
type Change = fn(&mut Value);

const ENGINEER: &str = "engineer";
const OPERATOR: &str = "system:serviceaccount:pxc:percona-xtradb-cluster-operator";

/// User, change, and whether the request reaches the webhook on CREATE and on UPDATE.
const WRITES: &[(&str, Change, [bool; 2])] = &[
    (ENGINEER, |_| {}, [true, false]),
    (OPERATOR, |it| it["spec"]["pause"] = json!(true), [false, false]),
    (ENGINEER, |it| it["spec"]["pxc"]["size"] = json!(5), [true, true]),
    (ENGINEER, |it| it["metadata"]["labels"]["a"] = json!("b"), [true, false]),
    (
        ENGINEER,
        |it| {
            it["metadata"]["annotations"]["firebreak.dev/backup-defaults"] = json!("ignore");
        },
        [false, true],
    ),
    (
        ENGINEER,
        |it| {
            it["metadata"]["annotations"]["firebreak.dev/backup-defaults"] = json!("never");
            it["spec"]["pxc"]["size"] = json!(5);
        },
        [true, true],
    ),
    (
        ENGINEER,
        |it| {
            it["metadata"]["deletionTimestamp"] = json!("2026-01-01T00:00:00Z");
            it["spec"]["pxc"]["size"] = json!(5);
        },
        [true, false],
    ),
];

fn database() -> Object {
    object(json!({"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
        "metadata": {"name": "cluster1", "namespace": "shop"},
        "spec": {"pxc": {"size": 3, "image": "percona/percona-xtradb-cluster:8.4.7-7.1"}}}))
}

/// Whether the request satisfies all match conditions of the webhook for its operation.
fn reaches_webhook(request: &Request, operation: &str) -> bool {
    let configuration = mutating_configuration();
    let mut webhooks = configuration["webhooks"].as_array().unwrap().iter();
    let webhook = webhooks.find(|it| it["rules"][0]["operations"][0] == operation);
    let conditions = webhook.unwrap()["matchConditions"].as_array().unwrap();
    let mut expressions = conditions.iter().map(|it| it["expression"].as_str().unwrap());
    expressions.all(|text| condition_holds(text, request, operation))
}

/// Whether the request gets neither a patch nor a warning.
fn is_no_op(request: &Request) -> bool {
    let defaults = object(json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
        "metadata": {"name": "every"}, "spec": {"appliesTo": {"databases": ["*"]},
            "storage": {"name": "s", "s3": {"bucket": "b", "credentialsSecret": "keys"}},
            "schedules": [{"name": "daily", "schedule": "0 2 * * *", "keep": 7}]}}));
    let schema = schema_from_lines("spec.backup.image: string").map(Schema::new);
    let context = InjectionContext {
        schema: schema.as_ref(),
        around: &Lookup::default(),
        operators: &operator_accounts(),
    };
    let injection = inject(request, &Defaults::compile([&defaults]).unwrap(), &context);
    injection.patch.is_empty() && injection.warnings.is_empty()
}

#[test]
fn filtered_requests_would_get_no_backup_defaults() {
    for (at, (user, change, reached)) in WRITES.iter().enumerate() {
        let mut value = database().value().clone();
        change(&mut value);
        let created = Request::create(object(value), User::named(*user));
        let updated = Request {
            operation: Operation::Update,
            old_object: Some(database()),
            ..created.clone()
        };
        for (request, operation, reached) in
            [(created, "CREATE", reached[0]), (updated, "UPDATE", reached[1])]
        {
            assert_eq!(reaches_webhook(&request, operation), reached, "{at}: {operation}");
            assert!(reached || is_no_op(&request), "{at}: {operation}");
        }
    }
}

#[test]
fn updates_after_opting_out_are_filtered() {
    let mut value = database().value().clone();
    value["metadata"]["annotations"] = json!({"firebreak.dev/backup-defaults": "ignore",
        "firebreak.dev/backup-injected": r#"{"added":["/spec/backup"]}"#});
    value["spec"]["backup"] = json!({"image": "injected"});
    let old_object = Some(object(value.clone()));
    value["spec"]["pxc"]["size"] = json!(5);
    let request = Request {
        operation: Operation::Update,
        old_object,
        ..Request::create(object(value), User::named(ENGINEER))
    };
    assert!(!reaches_webhook(&request, "UPDATE"));
    assert!(is_no_op(&request));
}
