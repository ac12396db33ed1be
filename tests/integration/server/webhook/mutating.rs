//! Tests the mutating webhook without a socket: the lookups it makes, and its response when the API
//! server is slow, unreachable or lacks an object.

use std::sync::Arc;

use axum::body::Body;
use axum::http::{Request, StatusCode};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use firebreak::admit::view::View;
use firebreak::chaos::Accounts;
use firebreak::cluster::k8s::backup::Injector;
use firebreak::cluster::k8s::backup_cache::BackupCache;
use firebreak::cluster::k8s::view::ViewSource;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::Inventory;
use firebreak::server::webhook::handlers::{ValidatingWebhook, validate_router};
use firebreak::server::webhook::mutation::{MutatingWebhook, mutate_router};
use http_body_util::BodyExt as _;
use serde_json::{Value, json};
use tower::ServiceExt as _;

use crate::support::fake_api::{Action, FakeApi};
use crate::support::injection::schema_from_lines;
use crate::support::objects::{namespace, resource};
use crate::support::world::World;

const NAMESPACE: &str = "/api/v1/namespaces/shop";
const SECRET: &str = "/api/v1/namespaces/shop/secrets/percona-backup-minio-credentials";
const CRD: &str =
    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/perconaxtradbclusters.pxc.percona.com";

const SCHEMA: &str = "spec.backup.image: string
spec.backup.allowParallel: boolean
spec.backup.storages{}.type: string
spec.backup.storages{}.s3.bucket: string
spec.backup.storages{}.s3.region: string
spec.backup.storages{}.s3.endpointUrl: string
spec.backup.storages{}.s3.credentialsSecret: string
spec.backup.schedule[].name!: string
spec.backup.schedule[].schedule!: string
spec.backup.schedule[].storageName!: string
spec.backup.schedule[].retention.type!: string
spec.backup.schedule[].retention.count: integer
spec.backup.schedule[].retention.deleteFromStorage!: boolean
spec.backup.pitr.enabled: boolean
spec.backup.pitr.storageName: string
spec.backup.pitr.timeBetweenUploads: number";

/// View source that provides only the backup cache.
struct StaticView(Arc<BackupCache>);

impl ViewSource for StaticView {
    fn view(&self, _: jiff::Timestamp) -> View {
        View {
            inventory: Arc::new(Inventory::new_unavailable("no inventory in this test")),
            policies: Arc::new(PolicySet::default()),
        }
    }

    fn beside(&self) -> Arc<BackupCache> {
        Arc::clone(&self.0)
    }
}

/// Returns BackupDefaults that apply to every PerconaXtraDBCluster.
fn defaults(name: &str) -> Value {
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
    "metadata": {"name": name, "generation": 3},
    "spec": {
        "appliesTo": {"databases": ["PerconaXtraDBCluster"]},
        "storage": {"name": "minio-backup", "s3": {"bucket": "percona-backups",
            "credentialsSecret": "percona-backup-minio-credentials"}},
        "schedules": [{"name": "daily", "schedule": "0 2 * * *", "keep": 7}],
        "images": {"PerconaXtraDBCluster": {"8.4": "percona/percona-xtrabackup:8.4.0-5.1"}},
    }})
}

fn backup_cache(objects: &[Value]) -> Arc<BackupCache> {
    Arc::new(BackupCache::from_cluster(&World::new(objects.to_vec()).cache()))
}

fn crd(schema: &Value) -> Value {
    let version = json!({"name": "v1", "served": true, "schema": {"openAPIV3Schema": schema}});
    let name = "perconaxtradbclusters.pxc.percona.com";
    resource(
        "apiextensions.k8s.io/v1",
        "CustomResourceDefinition",
        name,
        &json!({"spec": {"versions": [version]}}),
    )
}

/// Returns an API server with everything that a PerconaXtraDBCluster in namespace `shop` needs.
fn api() -> FakeApi {
    let keys = json!({"f:AWS_ACCESS_KEY_ID": {}, "f:AWS_SECRET_ACCESS_KEY": {}});
    let fields = json!({"metadata": {"managedFields": [{"manager": "kubectl", "fieldsV1": {"f:data": keys}}]}});
    let secret = resource("v1", "Secret", "shop/percona-backup-minio-credentials", &fields);
    FakeApi::new(&World::new([namespace("shop"), secret, crd(&schema_from_lines(SCHEMA).unwrap())]))
}

fn review(operation: &str, object: &Value) -> Value {
    json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {
        "uid": "a-uid", "operation": operation, "namespace": "shop", "name": "cluster1",
        "kind": {"group": "pxc.percona.com", "version": "v1", "kind": "PerconaXtraDBCluster"},
        "userInfo": {"username": "engineer"}, "object": object}})
}

fn database() -> Value {
    json!({"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
        "metadata": {"name": "cluster1", "namespace": "shop"},
        "spec": {"crVersion": "1.19.0",
            "pxc": {"size": 3, "image": "percona/percona-xtradb-cluster:8.4.7-7.1"}}})
}

fn mutating_webhook(api: &FakeApi, cache: &Arc<BackupCache>) -> Arc<MutatingWebhook> {
    Arc::new(MutatingWebhook {
        outlook: Arc::new(StaticView(Arc::clone(cache))),
        injector: Arc::new(Injector::new(api.client(), Accounts::BUILT_IN)),
    })
}

async fn send(webhook: &Arc<MutatingWebhook>, body: &Value) -> (StatusCode, Value) {
    let request = Request::post("/mutate").body(Body::from(body.to_string()));
    let response = mutate_router(Arc::clone(webhook)).oneshot(request.unwrap()).await;
    let response = response.unwrap();
    let status = response.status();
    let body = response.into_body().collect().await.unwrap().to_bytes();
    (status, serde_json::from_slice(&body).unwrap_or_default())
}

/// Sends a CREATE review for the database, and returns the response.
async fn create_database(webhook: &Arc<MutatingWebhook>) -> Value {
    let (status, reply) = send(webhook, &review("CREATE", &database())).await;
    assert_eq!(status, StatusCode::OK);
    let response = reply["response"].clone();
    assert_eq!(response["uid"], "a-uid");
    assert_eq!(response["allowed"], true);
    response
}

fn patch(response: &Value) -> Value {
    assert_eq!(response["patchType"], "JSONPatch", "{response}");
    let text = response["patch"].as_str().unwrap();
    serde_json::from_slice(&STANDARD.decode(text).unwrap()).unwrap()
}

fn warning(response: &Value) -> &str {
    assert!(response["patch"].is_null(), "{response}");
    let warnings = response["warnings"].as_array().unwrap();
    assert_eq!(warnings.len(), 1, "{response}");
    warnings[0].as_str().unwrap()
}

#[tokio::test]
async fn backup_defaults_are_returned_as_json_patch() {
    let webhook = mutating_webhook(&api(), &backup_cache(&[defaults("default")]));
    let response = create_database(&webhook).await;
    let patch = patch(&response);
    let steps = patch.as_array().unwrap();
    assert!(steps.iter().all(|step| step["op"] == "add"), "{patch}");
    let paths: Vec<&str> = steps.iter().map(|step| step["path"].as_str().unwrap()).collect();
    assert!(paths.contains(&"/spec/backup"), "{paths:?}");
    let audit = &response["auditAnnotations"];
    assert_eq!(audit["defaults"], "default");
    assert_eq!(audit["added"], paths.join(", "));
    assert_eq!(
        create_database(&webhook).await,
        response,
        "repeated requests must get the same response"
    );
}

#[tokio::test]
async fn backup_path_is_new_for_each_creation_and_constant_in_dry_runs() {
    let api = api();
    let webhook = mutating_webhook(&api, &backup_cache(&[defaults("default")]));
    let patch_for = async |uid: &str, is_dry_run: bool| {
        let mut review = review("CREATE", &database());
        review["request"]["uid"] = json!(uid);
        review["request"]["dryRun"] = json!(is_dry_run);
        patch(&send(&webhook, &review).await.1["response"]).to_string()
    };
    let real = patch_for("a", false).await;
    let dry = patch_for("a", true).await;
    assert_ne!(patch_for("b", false).await, real);
    assert_eq!(patch_for("b", true).await, dry);
    let placeholder = "YYYYMMDD-xxxxxxxx";
    let stamp = &real[dry.find(placeholder).unwrap()..][..placeholder.len()];
    assert_ne!(stamp, placeholder);
    assert_eq!(real.replace(stamp, placeholder), dry);
    assert!(api.writes().is_empty());
}

#[tokio::test]
async fn storage_secret_is_read_with_either_list_or_get() {
    for forbidden in [SECRET, "/api/v1/namespaces/shop/secrets"] {
        let api = api();
        api.forbid(move |request| request.path() == forbidden);
        let webhook = mutating_webhook(&api, &backup_cache(&[defaults("default")]));
        let response = create_database(&webhook).await;
        assert!(response["patch"].is_string(), "{forbidden}: {response}");
    }
}

#[tokio::test]
async fn missing_dependency_yields_warning_and_no_patch() {
    let without = |path: &str| {
        let api = api();
        api.remove(path).unwrap();
        mutating_webhook(&api, &backup_cache(&[defaults("default")]))
    };
    let response = create_database(&without(SECRET)).await;
    assert!(warning(&response).contains("does not exist"), "{response}");
    assert!(response["auditAnnotations"]["left"].as_str().unwrap().starts_with("Secret: "));
    let response = create_database(&without(CRD)).await;
    assert!(warning(&response).contains("the CRD schema of PerconaXtraDBCluster is unavailable"));
    let response = create_database(&without(NAMESPACE)).await;
    assert!(warning(&response).contains("namespace \"shop\" is unknown"), "{response}");
    let none = mutating_webhook(&api(), &backup_cache(&[]));
    assert!(create_database(&none).await["warnings"].is_null());
    let unlisted = Arc::new(BackupCache::unknown("not listed yet"));
    let response = create_database(&mutating_webhook(&api(), &unlisted)).await;
    assert!(warning(&response).contains("not listed yet"), "{response}");
}

#[tokio::test(start_paused = true)]
async fn unresponsive_api_server_does_not_block_database() {
    let api = api();
    let webhook = mutating_webhook(&api, &backup_cache(&[defaults("default")]));
    let unresponsive = api.on(|_| true, Action::Hang);
    let started = tokio::time::Instant::now();
    let response = create_database(&webhook).await;
    assert!(warning(&response).contains("timed out"), "{response}");
    assert!(warning(&response).contains("firebreak plan --backup"), "{response}");
    assert!(started.elapsed().as_millis() <= 2100, "{:?}", started.elapsed());
    unresponsive.remove();
    patch(&create_database(&webhook).await);
}

#[tokio::test]
async fn changed_crd_schema_is_reloaded() {
    let api = api();
    let webhook = mutating_webhook(&api, &backup_cache(&[defaults("default")]));
    let other = schema_from_lines("spec.pxc.size: integer").unwrap();
    api.put(crd(&other));
    assert!(warning(&create_database(&webhook).await).contains("not in the CRD schema"));
    api.put(crd(&schema_from_lines(SCHEMA).unwrap()));
    patch(&create_database(&webhook).await);
}

#[tokio::test]
async fn malformed_review_is_allowed_if_it_has_a_uid() {
    let webhook = mutating_webhook(&api(), &backup_cache(&[defaults("default")]));
    let (status, reply) = send(&webhook, &review("CREATE", &json!({"spec": {}}))).await;
    assert_eq!(status, StatusCode::OK);
    assert_eq!(reply["response"]["allowed"], true);
    assert!(warning(&reply["response"]).contains("no backups are added"));
    let (status, reply) = send(&webhook, &review("MISUSE", &database())).await;
    assert_eq!(status, StatusCode::OK);
    assert_eq!(reply["response"]["uid"], "a-uid");
    let mut without_uid = review("CREATE", &database());
    without_uid["request"]["uid"].take();
    assert_eq!(send(&webhook, &without_uid).await.0, StatusCode::BAD_REQUEST);
}

#[tokio::test]
async fn operator_gets_no_patch_and_no_warning() {
    let webhook = mutating_webhook(&api(), &backup_cache(&[defaults("default")]));
    let mut by_operator = review("CREATE", &database());
    by_operator["request"]["userInfo"]["username"] =
        json!("system:serviceaccount:pxc:percona-xtradb-cluster-operator");
    let (_, reply) = send(&webhook, &by_operator).await;
    assert!(reply["response"]["patch"].is_null());
    assert!(reply["response"]["warnings"].is_null());
}

/// Returns the response of the validating webhook.
async fn validate(cache: &Arc<BackupCache>, object: &Value) -> Value {
    let views = StaticView(Arc::clone(cache));
    let guard = ValidatingWebhook::new(Arc::new(views), Arc::new(jiff::Timestamp::now));
    let review = json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {
        "uid": "a-uid", "operation": "CREATE", "name": object["metadata"]["name"],
        "kind": {"group": "firebreak.dev", "version": "v1alpha1", "kind": "BackupDefaults"},
        "userInfo": {"username": "engineer"}, "object": object}});
    let request = Request::post("/validate").body(Body::from(review.to_string()));
    let response = validate_router(Arc::new(guard)).oneshot(request.unwrap()).await;
    let body = response.unwrap().into_body().collect().await.unwrap();
    let reply: Value = serde_json::from_slice(&body.to_bytes()).unwrap();
    reply["response"].clone()
}

#[tokio::test]
async fn invalid_backup_defaults_are_denied() {
    let existing = backup_cache(&[defaults("default")]);
    let assert_denied = async |pointer: &str, value: Value, field: &str, expected: &str| {
        let mut object = defaults("other");
        *object.pointer_mut(pointer).unwrap() = value;
        let response = validate(&existing, &object).await;
        assert_eq!(response["allowed"], false, "{pointer}: {response}");
        let cause = &response["status"]["details"]["causes"][0];
        assert_eq!(cause["field"], field, "{response}");
        let message = cause["message"].as_str().unwrap();
        assert!(message.contains(expected), "{message}");
    };
    assert_denied(
        "/spec/appliesTo/databases",
        json!(["Oracle"]),
        "spec.appliesTo.databases[0]",
        "PerconaXtraDBCluster",
    )
    .await;
    assert_denied(
        "/spec/schedules/0/schedule",
        json!("@every 6h"),
        "spec.schedules[0].schedule",
        "@every 6h",
    )
    .await;
    assert_denied("/spec/schedules/0/keep", json!(0), "spec.schedules[0].keep", "1 to 1000").await;
    // Overlaps with the existing BackupDefaults.
    assert_denied(
        "/spec/appliesTo/databases",
        json!(["PerconaXtraDBCluster"]),
        "spec.appliesTo",
        "BackupDefaults default",
    )
    .await;
    let response = validate(&existing, &defaults("default")).await;
    assert_eq!(
        response["allowed"], true,
        "an update must not conflict with its own old version: {response}"
    );
    let mut more = defaults("more");
    more["spec"]["appliesTo"]["databases"] = json!(["Cluster"]);
    assert_eq!(validate(&existing, &more).await["allowed"], true);
    let unlisted = Arc::new(BackupCache::unknown("not listed yet"));
    let response = validate(&unlisted, &defaults("other")).await;
    assert_eq!(response["allowed"], true, "{response}");
}

#[tokio::test(start_paused = true)]
async fn slow_api_server_leaves_the_cached_namespace_and_the_last_schema() {
    let api = api();
    let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}});
    // Whether a Secret exists is never taken from an earlier answer.
    let mut defaults = defaults("default");
    defaults["spec"]["missingSecret"] = json!("Inject");
    let webhook = mutating_webhook(&api, &backup_cache(&[defaults, namespace]));
    let prompt = patch(&create_database(&webhook).await);
    api.on(|_| true, Action::Hang);
    let slow = patch(&create_database(&webhook).await);
    assert_eq!(json!(slow)[0]["path"], json!(prompt)[0]["path"]);
    assert!(json!(slow).to_string().contains("percona-backups"));
}
