//! Audits of existing objects. Reports are written only when their results change, and are deleted
//! with their subject.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use firebreak::admit::view::View;
use firebreak::api::policy::GROUP;
use firebreak::base::object::Object;
use firebreak::chaos::Accounts;
use firebreak::cluster::config::{Config, ConfigSources};
use firebreak::cluster::k8s::backup::Injector;
use firebreak::cluster::k8s::backup_cache::BackupCache;
use firebreak::cluster::k8s::view::ViewSource;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::ClusterCache;
use firebreak::server::controller::audit::{
    AuditStatus, Auditor, REPORT_APIS, ReportApi, report_name,
};
use firebreak::server::controller::policy_status;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};
use tokio::task::JoinHandle;
use tokio::time::sleep;

use crate::server::leader::clock;
use crate::support::fake_api::FakeApi;
use crate::support::objects::{FIREBREAK, ready_pod};

/// Audit interval.
const AUDIT_INTERVAL: Duration = Duration::from_mins(10);
/// Time within which an audit follows a policy change.
const REAUDIT_DELAY: Duration = Duration::from_secs(15);

/// A `ViewSource` backed by a cluster that tests modify.
#[derive(Default)]
struct FakeViewSource(Mutex<ClusterCache>);

impl FakeViewSource {
    fn put(&self, value: Value) {
        self.0.lock().unwrap().put(Object::new(value).unwrap());
    }

    fn remove(&self, value: Value) {
        let object = Object::new(value).unwrap();
        self.0.lock().unwrap().remove(object.reference());
    }
}

impl ViewSource for FakeViewSource {
    fn view(&self, _: Timestamp) -> View {
        let cluster = self.0.lock().unwrap();
        let kinds = ["BlastRadiusPolicy", "Exemption"];
        let policies = kinds.into_iter().flat_map(|kind| cluster.all(GROUP, kind));
        View {
            inventory: Arc::new(cluster.inventory()),
            policies: Arc::new(PolicySet::in_force(policies)),
        }
    }

    fn beside(&self) -> Arc<BackupCache> {
        Arc::new(BackupCache::from_cluster(&self.0.lock().unwrap()))
    }

    fn whole(&self) -> Arc<Vec<Arc<Object>>> {
        Arc::new(self.0.lock().unwrap().full_objects_shared())
    }
}

fn pod(index: u32) -> Value {
    let fields =
        json!({"metadata": {"labels": {"app": "ledger"}}, "spec": {"containers": [{"name": "c"}]}});
    ready_pod(&format!("shop/ledger-{index}"), &fields)
}

fn policy(max_pods: u32) -> Value {
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "production", "uid": "p"}, "spec": {"limits": {"maxPods": max_pods}}})
}

/// Returns a live chaos object, with the status that its tool sets.
fn chaos(name: &str, mode: &str) -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": name, "namespace": "shop", "uid": format!("uid-{name}")},
        "spec": {"action": "pod-failure", "mode": mode, "duration": "5m",
            "selector": {"namespaces": ["shop"], "labelSelectors": {"app": "ledger"}}},
        "status": {"experiment": {"desiredPhase": "Run"}}})
}

fn database() -> Value {
    json!({"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
        "metadata": {"name": "orders", "namespace": "shop", "uid": "uid-orders"},
        "spec": {"crVersion": "1.19.0", "pxc": {"size": 3}}})
}

/// Returns a cluster with three pods and a policy that allows hitting one.
fn cluster() -> Arc<FakeViewSource> {
    let source = FakeViewSource::default();
    (0..3).for_each(|index| source.put(pod(index)));
    source.put(policy(1));
    Arc::new(source)
}

/// Copies a policy from the API server to the cache, as a watch would.
fn sync_policy(api: &FakeApi, source: &FakeViewSource, name: &str) {
    let path = format!("/apis/firebreak.dev/v1alpha1/blastradiuspolicies/{name}");
    source.put(api.get(&path).unwrap());
}

/// A replica that runs the auditor as the leader.
struct Leader {
    api: FakeApi,
    auditor: Arc<Auditor>,
    task: JoinHandle<()>,
}

impl Drop for Leader {
    fn drop(&mut self) {
        self.task.abort();
    }
}

fn start_leader(api: &FakeApi, source: &Arc<FakeViewSource>, interval: &str) -> Leader {
    let sources = ConfigSources {
        file: None,
        variables: &BTreeMap::new(),
        flags: &BTreeMap::from([("audit", interval.to_owned())]),
    };
    let config = Config::read(&sources).unwrap();
    let injector = Arc::new(Injector::new(api.client(), &Accounts::default()));
    let auditor = Arc::new(Auditor::from_parts(
        &config,
        api.client(),
        clock(SignedDuration::ZERO),
        Arc::clone(source) as _,
        injector,
    ));
    Leader { api: api.clone(), task: tokio::spawn((auditor.leader_task())()), auditor }
}

/// Returns an API server that has policies and exemptions, but no kind of report yet.
fn api() -> FakeApi {
    let api = FakeApi::default();
    api.configure(|settings| settings.only_served_kinds = true);
    api.serve(FIREBREAK, "BlastRadiusPolicy");
    api.serve(FIREBREAK, "Exemption");
    api
}

fn install_report_crds(api: &FakeApi, dialect: &ReportApi) {
    for (kind, _) in dialect.kinds {
        api.serve(&dialect.api_version(), kind);
    }
}

impl Leader {
    /// Returns the report, in the API `dialect`, on an object in the `shop` namespace.
    fn report(&self, dialect: &ReportApi, uid: &str) -> Option<Value> {
        let api_version = dialect.api_version();
        let plural = dialect.kinds[0].1;
        let name = report_name(uid);
        self.api.get(&format!("/apis/{api_version}/namespaces/shop/{plural}/{name}"))
    }

    /// Returns an object's results as `policy: result`.
    fn results(&self, dialect: &ReportApi, uid: &str) -> Vec<String> {
        let report = self.report(dialect, uid).unwrap_or_default();
        let results = report["results"].as_array().into_iter().flatten();
        let format_result =
            |it: &Value| format!("{}: {}", it["policy"], it["result"]).replace('"', "");
        results.map(format_result).collect()
    }
}

#[tokio::test(start_paused = true)]
async fn existing_objects_are_reported_in_the_preferred_report_api() {
    let [open_reports, wg_policy] = &REPORT_APIS;
    for (installed, used) in
        [(vec![open_reports, wg_policy], open_reports), (vec![wg_policy], wg_policy)]
    {
        let api = api();
        let source = cluster();
        for dialect in installed {
            install_report_crds(&api, dialect);
        }
        source.put(chaos("all", "all"));
        source.put(database());
        let leader = start_leader(&api, &source, "10m");
        sleep(REAUDIT_DELAY).await;
        assert_eq!(leader.results(used, "uid-all"), ["production: fail"]);
        assert_eq!(leader.results(used, "uid-orders"), ["backups: warn"]);
        let report = leader.report(used, "uid-all").unwrap();
        let owner = &report["metadata"]["ownerReferences"][0];
        assert_eq!((&owner["kind"], &owner["uid"]), (&json!("PodChaos"), &json!("uid-all")));
        assert_eq!(report["summary"]["fail"], 1);
        assert_eq!(report["results"][0]["rule"], "maxPods");
        assert_eq!(report["results"][0]["properties"]["reason"], "MaxPodsExceeded");
        assert_eq!(api.writes().len(), 2);
        let AuditStatus::Audited(true, "Reported", message) =
            leader.auditor.status_for("production")
        else {
            panic!("{:?}", leader.auditor.status_for("production"));
        };
        assert!(message.starts_with("1 fail; see the "), "{message}");
    }
}

#[tokio::test(start_paused = true)]
async fn failed_status_write_does_not_block_other_policies() {
    let api = api();
    let source = cluster();
    let path = |name: &str| format!("/apis/firebreak.dev/v1alpha1/blastradiuspolicies/{name}");
    // The policy `production` is in the cache, but no longer exists when its status is written.
    let mut other = policy(1);
    other["metadata"]["name"] = json!("staging");
    api.put(other);
    sync_policy(&api, &source, "staging");
    let leader = start_leader(&api, &source, "10m");
    let views: Arc<dyn ViewSource> = source;
    let leader_task = policy_status::leader_task(&api.client(), &views, &leader.auditor);
    let task = tokio::spawn(leader_task());
    sleep(REAUDIT_DELAY).await;
    task.abort();
    let status = api.get(&path("staging")).unwrap()["status"].clone();
    assert_eq!(status["conditions"][0]["status"], "True", "{status}");
}

#[tokio::test(start_paused = true)]
async fn invalid_policy_is_reported_and_does_not_block_other_statuses() {
    let api = api();
    let source = cluster();
    let path = |name: &str| format!("/apis/firebreak.dev/v1alpha1/blastradiuspolicies/{name}");
    // A limit that a later release might add.
    let mut later = policy(1);
    later["metadata"]["name"] = json!("later");
    later["spec"]["limits"]["maxMoons"] = json!(1);
    api.put(later);
    sync_policy(&api, &source, "later");
    api.put(policy(1));
    let leader = start_leader(&api, &source, "10m");
    let views: Arc<dyn ViewSource> = source;
    let leader_task = policy_status::leader_task(&api.client(), &views, &leader.auditor);
    let task = tokio::spawn(leader_task());
    sleep(REAUDIT_DELAY).await;
    task.abort();
    let ready = |name: &str| api.get(&path(name)).unwrap()["status"]["conditions"][0].clone();
    assert_eq!(ready("production")["status"], "True");
    let condition = ready("later");
    assert_eq!(condition["status"], "False", "{condition}");
    assert!(condition["message"].to_string().contains("maxMoons"), "{condition}");
}

#[tokio::test(start_paused = true)]
async fn policy_status_is_not_rewritten_in_steady_state() {
    let api = api();
    let source = cluster();

    api.put(policy(1));
    let leader = start_leader(&api, &source, "10m");
    let views: Arc<dyn ViewSource> = source.clone();
    let leader_task = policy_status::leader_task(&api.client(), &views, &leader.auditor);
    let task = tokio::spawn(leader_task());
    let watch_for = async |duration: Duration| {
        for _ in 0..duration.as_secs() / 5 {
            sleep(Duration::from_secs(5)).await;
            sync_policy(&api, &source, "production");
        }
    };
    watch_for(AUDIT_INTERVAL).await;
    let before = api.writes().len();
    assert!(before > 0);
    watch_for(10 * AUDIT_INTERVAL).await;
    task.abort();
    assert_eq!(api.writes().len(), before);
}

#[tokio::test(start_paused = true)]
async fn burst_of_policy_changes_causes_one_audit() {
    let api = api();
    let source = cluster();
    install_report_crds(&api, &REPORT_APIS[0]);
    source.put(chaos("all", "all"));
    let _leader = start_leader(&api, &source, "10m");
    sleep(REAUDIT_DELAY).await;
    for max_pods in [3, 1, 3, 1, 3] {
        source.put(policy(max_pods));
        sleep(Duration::from_secs(3)).await;
        assert_eq!(api.writes().len(), 1);
    }
    sleep(REAUDIT_DELAY).await;
    assert_eq!(api.writes().len(), 2);
}

#[tokio::test(start_paused = true)]
async fn report_is_written_only_when_its_results_change() {
    let api = api();
    let source = cluster();
    let [open_reports, _] = &REPORT_APIS;
    install_report_crds(&api, open_reports);
    source.put(chaos("all", "all"));
    let leader = start_leader(&api, &source, "10m");
    sleep(5 * AUDIT_INTERVAL).await;
    assert_eq!(api.writes().len(), 1);
    // Raising the limit from one pod to two changes a number, but not the result.
    source.put(policy(2));
    sleep(REAUDIT_DELAY).await;
    assert_eq!(api.writes().len(), 1);
    source.put(policy(3));
    sleep(REAUDIT_DELAY).await;
    assert_eq!(leader.results(open_reports, "uid-all"), ["production: pass"]);
    assert_eq!(api.writes().len(), 2);
    // A new leader reuses the reports of the previous one.
    drop(leader);
    let leader = start_leader(&api, &source, "10m");
    sleep(REAUDIT_DELAY).await;
    assert_eq!(api.writes().len(), 2);
    assert_eq!(leader.results(open_reports, "uid-all").len(), 1);
}

#[tokio::test(start_paused = true)]
async fn report_is_deleted_with_its_object_or_when_unmaintained() {
    let api = api();
    let source = cluster();
    let [open_reports, wg_policy] = &REPORT_APIS;
    install_report_crds(&api, wg_policy);
    source.put(chaos("all", "all"));
    source.put(chaos("one", "one"));
    let leader = start_leader(&api, &source, "10m");
    sleep(REAUDIT_DELAY).await;
    assert!(leader.report(wg_policy, "uid-one").is_some());
    source.remove(chaos("one", "one"));
    sleep(AUDIT_INTERVAL).await;
    assert_eq!(leader.report(wg_policy, "uid-one"), None);
    // Install the preferred report API.
    install_report_crds(&api, open_reports);
    sleep(AUDIT_INTERVAL).await;
    assert_eq!(leader.report(wg_policy, "uid-all"), None);
    assert!(leader.report(open_reports, "uid-all").is_some());
    drop(leader);
    let leader = start_leader(&api, &source, "0s");
    sleep(REAUDIT_DELAY).await;
    assert_eq!(leader.report(open_reports, "uid-all"), None);
    assert_eq!(leader.auditor.status_for("production"), AuditStatus::Nothing);
}

#[tokio::test(start_paused = true)]
async fn policy_status_reports_missing_report_crds() {
    let api = api();
    let source = cluster();
    source.put(chaos("all", "all"));
    let leader = start_leader(&api, &source, "10m");
    assert_eq!(leader.auditor.status_for("production"), AuditStatus::AsBefore);
    sleep(REAUDIT_DELAY).await;
    assert!(api.writes().is_empty());
    let message = "1 fail; no reports: neither openreports.io/v1alpha1 nor wgpolicyk8s.io/v1alpha2 is installed";
    let expected = AuditStatus::Audited(false, "NoReports", message.to_owned());
    assert_eq!(leader.auditor.status_for("production"), expected);
}

#[tokio::test(start_paused = true)]
async fn existing_cron_job_is_reported_without_its_credentials() {
    let api = api();
    let source = cluster();
    let dialect = &REPORT_APIS[0];
    install_report_crds(&api, dialect);
    let world = crate::manifests::install::documents("tests/data/ordinary/corpus-world.yaml");
    for object in world.into_iter().filter(|it| it["metadata"].is_object()) {
        source.put(object);
    }
    for (name, script) in [
        ("evident", "kubectl delete pod orders-0 orders-1"),
        ("suspected", "kubectl delete pod $NAME"),
        ("ordinary", "pg_dumpall"),
    ] {
        let container = json!({"name": "main", "image": "tools", "command": ["sh", "-c", script],
            "env": [{"name": "PGPASSWORD", "value": "a-password"}]});
        source.put(json!({"apiVersion": "batch/v1", "kind": "CronJob",
            "metadata": {"name": name, "namespace": "shop", "uid": name},
            "spec": {"schedule": "0 3 * * *", "jobTemplate": {"spec": {"template": {"spec": {
                "serviceAccountName": "admin", "restartPolicy": "Never", "containers": [container]}}}}}}));
    }
    let leader = start_leader(&api, &source, "10m");
    sleep(REAUDIT_DELAY).await;
    assert_eq!(leader.results(dialect, "evident"), ["production: fail"]);
    assert_eq!(leader.results(dialect, "suspected"), ["production: warn"]);
    assert_eq!(leader.report(dialect, "ordinary"), None);
    let cached: String = source.whole().iter().map(|it| it.value().to_string()).collect();
    assert!(!cached.contains("pg_dumpall"));
    for name in ["evident", "suspected"] {
        let report = leader.report(dialect, name).unwrap().to_string();
        assert!(!report.contains("a-password"), "{report}");
    }
}
