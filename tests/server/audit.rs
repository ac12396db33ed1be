//! Audits of existing objects. Reports are written only when their results change, and are deleted
//! with their subject.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use firebreak::config::{Config, Sources};
use firebreak::controller::audit::{Auditor, DIALECTS, Dialect, Told, name};
use firebreak::controller::policy_status;
use firebreak::fault::Accounts;
use firebreak::inventory::Cluster;
use firebreak::k8s::backup_cache::Beside;
use firebreak::k8s::view::{Outlook, View};
use firebreak::object::Object;
use firebreak::policy::PolicySet;
use firebreak::policy::spec::GROUP;
use firebreak::webhook::backup::Injector;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};
use tokio::task::JoinHandle;
use tokio::time::sleep;

use crate::server::leader::clock;
use crate::support::fake_api::FakeApi;

/// Audit interval.
const EVERY: Duration = Duration::from_mins(10);
/// Time within which an audit follows a policy change.
const SOON: Duration = Duration::from_secs(15);

/// A `ViewSource` backed by a cluster that tests modify.
#[derive(Default)]
struct Seen(Mutex<Cluster>);

impl Seen {
    fn put(&self, value: Value) {
        self.0.lock().unwrap().put(Object::new(value).unwrap());
    }

    fn remove(&self, value: Value) {
        let object = Object::new(value).unwrap();
        self.0.lock().unwrap().remove(object.reference());
    }
}

impl Outlook for Seen {
    fn view(&self, _: Timestamp) -> View {
        let cluster = self.0.lock().unwrap();
        let kinds = ["BlastRadiusPolicy", "Exemption"];
        let policies = kinds.into_iter().flat_map(|kind| cluster.all(GROUP, kind));
        View {
            inventory: Arc::new(cluster.inventory()),
            policies: Arc::new(PolicySet::in_force(policies)),
        }
    }

    fn beside(&self) -> Arc<Beside> {
        Arc::new(Beside::of(&self.0.lock().unwrap()))
    }

    fn whole(&self) -> Arc<Vec<Arc<Object>>> {
        Arc::new(self.0.lock().unwrap().whole_shared())
    }
}

fn pod(index: u32) -> Value {
    json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": format!("ledger-{index}"), "namespace": "shop", "labels": {"app": "ledger"}},
        "spec": {"containers": [{"name": "c"}]},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
}

fn policy(most: u32) -> Value {
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "production", "uid": "p"}, "spec": {"limits": {"maxPods": most}}})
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
fn cluster() -> Arc<Seen> {
    let seen = Seen::default();
    (0..3).for_each(|index| seen.put(pod(index)));
    seen.put(policy(1));
    Arc::new(seen)
}

/// A replica that runs the auditor as the leader.
struct Leading {
    api: FakeApi,
    auditor: Arc<Auditor>,
    work: JoinHandle<()>,
}

impl Drop for Leading {
    fn drop(&mut self) {
        self.work.abort();
    }
}

fn lead(api: &FakeApi, seen: &Arc<Seen>, every: &str) -> Leading {
    let sources = Sources {
        file: None,
        variable: &|_| None,
        flags: &BTreeMap::from([("audit", every.to_owned())]),
    };
    let config = Config::read(&sources).unwrap();
    let reach = (api.client(), clock(SignedDuration::ZERO));
    let injector = Arc::new(Injector::new(api.client(), &Accounts::default()));
    let auditor = Arc::new(Auditor::new(
        &config,
        reach,
        Arc::clone(seen) as _,
        injector,
    ));
    Leading {
        api: api.clone(),
        work: tokio::spawn((auditor.duty())()),
        auditor,
    }
}

fn define(api: &FakeApi, dialect: &Dialect, there: bool) {
    for (_, plural) in dialect.kinds {
        api.define(&format!("/apis/{}/{plural}", dialect.api_version()), there);
    }
}

impl Leading {
    /// Returns the report, in the API `dialect`, on an object in the `shop` namespace.
    fn report(&self, dialect: &Dialect, uid: &str) -> Option<Value> {
        let (of, plural) = (dialect.api_version(), dialect.kinds[0].1);
        let name = name(uid);
        self.api
            .get(&format!("/apis/{of}/namespaces/shop/{plural}/{name}"))
    }

    /// Returns an object's results as `policy: result`.
    fn words(&self, dialect: &Dialect, uid: &str) -> Vec<String> {
        let report = self.report(dialect, uid).unwrap_or_default();
        let results = report["results"].as_array().into_iter().flatten();
        let word = |it: &Value| format!("{}: {}", it["policy"], it["result"]).replace('"', "");
        results.map(word).collect()
    }
}

#[tokio::test(start_paused = true)]
async fn what_stands_is_reported_in_the_first_api_of_reports_that_there_is() {
    let [open, older] = &DIALECTS;
    for (there, used) in [(vec![open, older], open), (vec![older], older)] {
        let (api, seen) = (FakeApi::default(), cluster());
        for dialect in there {
            define(&api, dialect, true);
        }
        seen.put(chaos("all", "all"));
        seen.put(database());
        let leading = lead(&api, &seen, "10m");
        sleep(SOON).await;
        assert_eq!(leading.words(used, "uid-all"), ["production: fail"]);
        assert_eq!(leading.words(used, "uid-orders"), ["backups: warn"]);
        let report = leading.report(used, "uid-all").unwrap();
        let owner = &report["metadata"]["ownerReferences"][0];
        assert_eq!(
            (&owner["kind"], &owner["uid"]),
            (&json!("PodChaos"), &json!("uid-all"))
        );
        assert_eq!(report["summary"]["fail"], 1);
        assert_eq!(report["results"][0]["rule"], "maxPods");
        assert_eq!(
            report["results"][0]["properties"]["reason"],
            "MaxPodsExceeded"
        );
        assert_eq!(api.writes().len(), 2);
        let Told::Audited(true, "Reported", message) = leading.auditor.told("production") else {
            panic!("{:?}", leading.auditor.told("production"));
        };
        assert!(message.starts_with("1 fail; see the "), "{message}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_policy_whose_status_cannot_be_written_keeps_no_other_from_having_one() {
    let (api, seen) = (FakeApi::default(), cluster());
    let place = |name: &str| format!("/apis/firebreak.dev/v1alpha1/blastradiuspolicies/{name}");
    // This policy is listed, but no longer exists when its status is written.
    api.put(&place("gone"), Some(policy(1)));
    let mut other = policy(1);
    other["metadata"]["name"] = json!("staging");
    api.put(&place("staging"), Some(other));
    let leading = lead(&api, &seen, "10m");
    let outlook: Arc<dyn Outlook> = seen;
    let duty = policy_status::duty((&api.client(), &outlook), &leading.auditor);
    let work = tokio::spawn(duty());
    sleep(SOON).await;
    work.abort();
    let status = api.get(&place("staging")).unwrap()["status"].clone();
    assert_eq!(status["conditions"][0]["status"], "True", "{status}");
}

#[tokio::test(start_paused = true)]
async fn a_policy_that_cannot_be_read_says_so_and_keeps_no_other_from_having_a_status() {
    let (api, seen) = (FakeApi::default(), cluster());
    let place = |name: &str| format!("/apis/firebreak.dev/v1alpha1/blastradiuspolicies/{name}");
    // A limit that a later release might add.
    let mut later = policy(1);
    later["metadata"]["name"] = json!("later");
    later["spec"]["limits"]["maxMoons"] = json!(1);
    api.put(&place("later"), Some(later));
    api.put(&place("production"), Some(policy(1)));
    let leading = lead(&api, &seen, "10m");
    let outlook: Arc<dyn Outlook> = seen;
    let duty = policy_status::duty((&api.client(), &outlook), &leading.auditor);
    let work = tokio::spawn(duty());
    sleep(SOON).await;
    work.abort();
    let ready = |name: &str| api.get(&place(name)).unwrap()["status"]["conditions"][0].clone();
    assert_eq!(ready("production")["status"], "True");
    let told = ready("later");
    assert_eq!(told["status"], "False", "{told}");
    assert!(told["message"].to_string().contains("maxMoons"), "{told}");
}

#[tokio::test(start_paused = true)]
async fn at_rest_no_status_of_a_policy_is_written_again() {
    let (api, seen) = (FakeApi::default(), cluster());
    let all = |plural: &str| format!("/apis/firebreak.dev/v1alpha1/{plural}");
    api.define(&all("exemptions"), true);
    let place = all("blastradiuspolicies/production");
    api.put(&place, Some(policy(1)));
    let leading = lead(&api, &seen, "10m");
    let outlook: Arc<dyn Outlook> = seen;
    let duty = policy_status::duty((&api.client(), &outlook), &leading.auditor);
    let work = tokio::spawn(duty());
    sleep(EVERY).await;
    let before = api.writes().len();
    assert!(before > 0);
    sleep(10 * EVERY).await;
    work.abort();
    assert_eq!(api.writes().len(), before);
}

#[tokio::test(start_paused = true)]
async fn a_report_is_written_when_something_else_is_said_and_only_then() {
    let (api, seen) = (FakeApi::default(), cluster());
    let [open, _] = &DIALECTS;
    define(&api, open, true);
    seen.put(chaos("all", "all"));
    let leading = lead(&api, &seen, "10m");
    sleep(5 * EVERY).await;
    assert_eq!(api.writes().len(), 1);
    // Raising the limit from one pod to two changes a number, but not the result.
    seen.put(policy(2));
    sleep(SOON).await;
    assert_eq!(api.writes().len(), 1);
    seen.put(policy(3));
    sleep(SOON).await;
    assert_eq!(leading.words(open, "uid-all"), ["production: pass"]);
    assert_eq!(api.writes().len(), 2);
    // A new leader reuses the reports of the previous one.
    drop(leading);
    let leading = lead(&api, &seen, "10m");
    sleep(SOON).await;
    assert_eq!(api.writes().len(), 2);
    assert_eq!(leading.words(open, "uid-all").len(), 1);
}

#[tokio::test(start_paused = true)]
async fn a_report_goes_with_its_object_and_where_nobody_keeps_it_true() {
    let (api, seen) = (FakeApi::default(), cluster());
    let [open, older] = &DIALECTS;
    define(&api, older, true);
    seen.put(chaos("all", "all"));
    seen.put(chaos("one", "one"));
    let leading = lead(&api, &seen, "10m");
    sleep(SOON).await;
    assert!(leading.report(older, "uid-one").is_some());
    seen.remove(chaos("one", "one"));
    sleep(EVERY).await;
    assert_eq!(leading.report(older, "uid-one"), None);
    // Install the preferred report API.
    define(&api, open, true);
    sleep(EVERY).await;
    assert_eq!(leading.report(older, "uid-all"), None);
    assert!(leading.report(open, "uid-all").is_some());
    drop(leading);
    let leading = lead(&api, &seen, "0s");
    sleep(SOON).await;
    assert_eq!(leading.report(open, "uid-all"), None);
    assert_eq!(leading.auditor.told("production"), Told::Nothing);
}

#[tokio::test(start_paused = true)]
async fn without_an_api_of_reports_the_status_of_policies_says_so() {
    let (api, seen) = (FakeApi::default(), cluster());
    seen.put(chaos("all", "all"));
    let leading = lead(&api, &seen, "10m");
    assert_eq!(leading.auditor.told("production"), Told::AsBefore);
    sleep(SOON).await;
    assert!(api.writes().is_empty());
    let told = "1 fail; no reports: neither openreports.io/v1alpha1 nor wgpolicyk8s.io/v1alpha2 is installed";
    let expected = Told::Audited(false, "NoReports", told.to_owned());
    assert_eq!(leading.auditor.told("production"), expected);
}

#[tokio::test(start_paused = true)]
async fn an_existing_cron_job_is_reported_and_its_credentials_are_not_cached() {
    let (api, seen, dialect) = (FakeApi::default(), cluster(), &DIALECTS[0]);
    define(&api, dialect, true);
    let world = crate::manifests::install::documents("tests/data/ordinary/corpus-world.yaml");
    for object in world.into_iter().filter(|it| it["metadata"].is_object()) {
        seen.put(object);
    }
    for (name, script) in [
        ("evident", "kubectl delete pod orders-0 orders-1"),
        ("suspected", "kubectl delete pod $NAME"),
        ("ordinary", "pg_dumpall"),
    ] {
        let container = json!({"name": "main", "image": "tools", "command": ["sh", "-c", script],
            "env": [{"name": "PGPASSWORD", "value": "a-password"}]});
        seen.put(json!({"apiVersion": "batch/v1", "kind": "CronJob",
            "metadata": {"name": name, "namespace": "shop", "uid": name},
            "spec": {"schedule": "0 3 * * *", "jobTemplate": {"spec": {"template": {"spec": {
                "serviceAccountName": "admin", "restartPolicy": "Never", "containers": [container]}}}}}}));
    }
    let leading = lead(&api, &seen, "10m");
    sleep(SOON).await;
    assert_eq!(leading.words(dialect, "evident"), ["production: fail"]);
    assert_eq!(leading.words(dialect, "suspected"), ["production: warn"]);
    assert_eq!(leading.report(dialect, "ordinary"), None);
    let cached: String = seen
        .whole()
        .iter()
        .map(|it| it.value().to_string())
        .collect();
    assert!(!cached.contains("a-password") && !cached.contains("pg_dumpall"));
}
