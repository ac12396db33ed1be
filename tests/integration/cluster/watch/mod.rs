//! Tests the watch cache against an in-process fake API server, in virtual time.

mod log;

use std::sync::Arc;
use std::time::Duration;

use firebreak::admit::view::View;
use firebreak::base::object::Object;
use firebreak::cli::inputs::examples::now;
use firebreak::cluster::k8s::client::{ClientOptions, ConfigSource, connect};
use firebreak::cluster::k8s::retry::retrying_client;
use firebreak::cluster::k8s::view::ViewSource as _;
use firebreak::cluster::k8s::watch::{
    ServedKind, Watch, WatchSettings, WatchState, WatchStatus, read,
};
use firebreak::guard::judge::{Decision, Verdict, judge};
use firebreak::guard::policy::Reason;
use serde_json::{Value, json};

use crate::support::fake_api::{Action, FakeApi, Hook, LiveCluster, Reply, Request};
use crate::support::objects::{
    FIREBREAK, blast_radius_policy, merged, namespace, ready_pod, resource, stateful_set_owner,
};
use crate::support::read_only::read_only_api;
use crate::support::world::World;
use log::LogCapture;
use tracing::Level;

const PODS: &str = "/api/v1/pods";

fn pod(name: &str) -> Value {
    let fields = json!({"metadata": {"labels": {"app": "pg"}}, "spec": {"nodeName": "n1", "containers": []}});
    ready_pod(&format!("db/{name}"), &fields)
}

fn node(name: &str) -> Value {
    resource("v1", "Node", name, &json!({}))
}

/// Returns an API server with pods in one namespace, in which experiments may run.
fn with_pods(count: usize) -> FakeApi {
    let pods = (0..count).map(|number| pod(&format!("pg-{number}")));
    let fake = read_only_api(&World::new(pods).and(namespace("db")).and(node("n1")));
    fake.serve("apps/v1", "StatefulSet");
    fake.serve("policy/v1", "PodDisruptionBudget");
    fake.install_crd(FIREBREAK, "BlastRadiusPolicy");

    // The cache must stay fresh with a server that sends no more bookmarks than it has to.
    fake.configure(|settings| settings.final_bookmarks = false);
    fake
}

fn start_watch(fake: &FakeApi) -> Arc<Watch> {
    start_watch_with(fake, WatchSettings::default())
}

fn start_watch_with(fake: &FakeApi, settings: WatchSettings) -> Arc<Watch> {
    let (watch, task) = Watch::new(fake.client(), settings);
    tokio::spawn(task);
    watch
}

/// Holds back the pages of every list after the first.
fn hold_later_pages(fake: &FakeApi) -> Hook {
    fake.on(|request| request.parameter("continue").is_some(), Action::Hold)
}

/// Fails every request for a resource.
fn fail(fake: &FakeApi, resource: &'static str, code: u16, message: &str) -> Hook {
    fake.on(move |request| request.is_for(resource), Action::fail(code, message))
}

/// Whether a request watches pods from a `resourceVersion`, and is no streaming list.
fn resumes_pod_watch(request: &Request) -> bool {
    request.is_for("pods") && request.is_watch() && request.parameter("sendInitialEvents").is_none()
}

/// Answers as an API server does that has just started, and has not loaded its CRDs yet.
fn pretend_to_start(fake: &FakeApi) -> Hook {
    fake.hook(|_, request| {
        if request.path() == "/apis" {
            Action::Respond(Reply::ok(&json!({"kind": "APIGroupList", "groups": []})))
        } else if request.path().starts_with("/apis/") {
            Action::fail(503, "not all API paths are installed yet, try again")
        } else {
            Action::Pass
        }
    })
}

/// Adds a version to a group whose discovery fails.
fn break_discovery(fake: &FakeApi, group: &str) {
    fake.serve(&format!("{group}/v0"), "Unknown");
    let path = format!("/apis/{group}/v0");
    fake.on(move |request| request.path() == path, Action::fail(503, "service unavailable"));
}

fn repair_discovery(fake: &FakeApi, group: &str) {
    fake.stop_serving(&format!("{group}/v0"), "Unknown");
}

/// Stores a CRD, which triggers API discovery.
fn touch_crd(fake: &FakeApi, name: &str) {
    fake.put(resource("apiextensions.k8s.io/v1", "CustomResourceDefinition", name, &json!({})));
}

/// Waits, in virtual time, until `condition` holds.
async fn wait_until(description: &str, condition: impl Fn() -> bool) {
    for _ in 0..6000 {
        if condition() {
            return;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("timed out waiting for: {description}");
}

async fn sleep_secs(seconds: u64) {
    tokio::time::sleep(Duration::from_secs(seconds)).await;
}

fn view(watch: &Watch) -> View {
    watch.view(now())
}

fn pods(watch: &Watch) -> Vec<String> {
    let view = view(watch);
    let names = view.inventory.pods().map(|(_, pod)| pod.name.to_string());
    names.collect()
}

fn unavailable_reason(watch: &Watch) -> String {
    let view = view(watch);
    view.inventory.unavailable().unwrap_or_default().to_owned()
}

fn health(watch: &Watch, kind: &str) -> Option<WatchStatus> {
    watch.health().into_iter().find(|it| it.kind == kind)
}

fn has_state(watch: &Watch, kind: &str, wanted: &WatchState) -> bool {
    health(watch, kind).is_some_and(|health| health.state == *wanted)
}

async fn wait_until_ready(watch: &Arc<Watch>) {
    wait_until("ready", || watch.not_ready_reason().is_none()).await;
}

#[tokio::test(start_paused = true)]
async fn inventory_is_unavailable_until_every_kind_is_listed() {
    let fake = with_pods(5);
    fake.configure(|settings| settings.page_size = 2);
    let later_pages = hold_later_pages(&fake);
    let watch = start_watch(&fake);
    assert_eq!(unavailable_reason(&watch), "the cluster has not been listed yet");
    wait_until("only pods are not listed yet", || {
        watch.not_ready_reason().as_deref() == Some("waiting for the initial list of pods")
    })
    .await;
    assert_eq!(unavailable_reason(&watch), "the cluster has not been listed yet");
    later_pages.remove();
    wait_until_ready(&watch).await;
    assert_eq!(pods(&watch).len(), 5);
    assert_eq!(health(&watch, "Pod").unwrap().objects, 5);
    assert_eq!(unavailable_reason(&watch), "");
}

#[tokio::test(start_paused = true)]
async fn secrets_are_never_requested() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    let requests = fake.take_uris();
    assert!(requests.iter().any(|it| it.contains("/pods?")), "{requests:?}");
    assert!(!requests.iter().any(|it| it.contains("secrets")), "{requests:?}");
}

#[tokio::test(start_paused = true)]
async fn streaming_lists_are_used_when_supported() {
    let fake = with_pods(3);
    fake.configure(|settings| settings.streaming_lists = true);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    assert_eq!(pods(&watch).len(), 3);
    let requests = fake.take_uris();
    assert!(!requests.iter().any(|it| it.contains("limit=")), "{requests:?}");
    fake.put(pod("pg-3"));
    wait_until("the new pod is cached", || pods(&watch).len() == 4).await;
}

#[tokio::test(start_paused = true)]
async fn rejected_streaming_list_is_not_retried() {
    let fake = with_pods(3);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    let streams = |requests: Vec<String>| {
        let of_pods = requests.into_iter().filter(|it| it.contains("/pods?"));
        of_pods.filter(|it| it.contains("sendInitialEvents")).count()
    };
    assert_eq!(streams(fake.take_uris()), 1);
    fake.expire_watches_of(PODS);
    fake.put(pod("late"));
    wait_until("pods are relisted", || pods(&watch).len() == 4).await;
    assert_eq!(streams(fake.take_uris()), 0);
}

#[tokio::test(start_paused = true)]
async fn any_error_in_a_streaming_list_falls_back_to_a_paged_list() {
    let status =
        |code: u16| json!({"kind": "Status", "code": code, "message": "no progress notify"});
    for error in [status(500), status(503), status(504), status(429), status(410), json!("garbled")]
    {
        let fake = with_pods(2);
        fake.configure(|settings| settings.streaming_lists = true);
        fake.on(
            |request| request.is_for("pods") && request.parameter("sendInitialEvents").is_some(),
            Action::Respond(Reply::watch_error(&error)),
        );
        let watch = start_watch(&fake);
        sleep_secs(2).await;
        assert_eq!(pods(&watch), ["pg-0", "pg-1"], "{error}");
        fake.put(pod("pg-2"));
        wait_until("the watch delivers the new pod", || pods(&watch).len() == 3).await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_silent_watch_hides_no_change_for_longer_than_staleness() {
    for seconds in [10, 30, 90, 120] {
        let fake = with_pods(1);
        let watch = start_watch_with(
            &fake,
            WatchSettings { staleness: Duration::from_secs(seconds), ..WatchSettings::default() },
        );
        wait_until_ready(&watch).await;
        // As after etcd was restored: every watch opens and ends cleanly, without an event.
        fake.silence_watches_of(PODS);
        fake.reset_resource_version();
        fake.put(pod("late"));
        sleep_secs(seconds).await;
        assert_eq!(pods(&watch), ["late", "pg-0"], "staleness {seconds}s");
    }
}

#[tokio::test(start_paused = true)]
async fn a_kind_with_regular_bookmarks_is_not_relisted() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    fake.take_uris();
    sleep_secs(170).await;
    let requests = fake.take_uris();
    assert!(!requests.iter().any(|it| it.contains("limit=")), "{requests:?}");
}

#[tokio::test(start_paused = true)]
async fn additions_and_deletions_are_observed() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    fake.put(pod("new"));
    wait_until("the new pod is cached", || pods(&watch) == ["new", "pg-0"]).await;
    fake.remove("/api/v1/namespaces/db/pods/pg-0");
    wait_until("the deleted pod is removed", || pods(&watch) == ["new"]).await;
}

#[tokio::test(start_paused = true)]
async fn relist_after_expired_resource_version_drops_deleted_objects() {
    let fake = with_pods(3);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    fake.stall_watches_of(PODS);
    fake.remove("/api/v1/namespaces/db/pods/pg-1");
    fake.put(pod("pg-9"));

    fake.expire_watches_of(PODS);
    wait_until("the cache is current", || pods(&watch) == ["pg-0", "pg-2", "pg-9"]).await;
    assert!(has_state(&watch, "Pod", &WatchState::Watching));
}

#[tokio::test(start_paused = true)]
async fn partial_list_is_never_published() {
    let fake = with_pods(4);
    fake.configure(|settings| settings.page_size = 2);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    let later_pages = hold_later_pages(&fake);
    fake.stall_watches_of(PODS);
    fake.remove("/api/v1/namespaces/db/pods/pg-0");
    fake.put(pod("a"));
    fake.put(pod("z"));

    fake.take_uris();
    fake.expire_watches_of(PODS);
    let waiting = |it: &String| it.contains("/pods?") && it.contains("continue");
    wait_until("the second page is requested", || fake.take_uris().iter().any(waiting)).await;
    fake.put(node("n2"));
    wait_until("the new node is cached", || view(&watch).inventory.nodes().len() == 2).await;
    assert_eq!(pods(&watch), ["pg-0", "pg-1", "pg-2", "pg-3"]);
    later_pages.remove();
    wait_until("the list is complete", || pods(&watch) == ["a", "pg-1", "pg-2", "pg-3", "z"]).await;
}

#[tokio::test(start_paused = true)]
async fn disconnected_watch_resumes_without_missing_events() {
    let fake = with_pods(2);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    fake.take_uris();
    fake.set_down(true);
    fake.put(pod("pg-2"));
    let lost = |health: &WatchStatus| matches!(health.state, WatchState::Lost(_));
    wait_until("lost", || health(&watch, "Pod").as_ref().is_some_and(lost)).await;
    fake.set_down(false);
    wait_until("back", || has_state(&watch, "Pod", &WatchState::Watching)).await;
    wait_until("seen", || pods(&watch).len() == 3).await;
    let lists = fake.take_uris();
    assert!(!lists.iter().any(|it| it.contains("limit=")), "{lists:?}");
}

#[tokio::test(start_paused = true)]
async fn watch_failure_warns_only_after_the_staleness_limit() {
    let log = LogCapture::default();
    let _subscriber = log.capture();
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    let lost = || {
        let warnings = log.messages(Level::WARN).into_iter();
        warnings.filter(|it| it == "failed to watch resource").count()
    };
    for _ in 0..10 {
        fake.reset_watches();
        sleep_secs(30).await;
    }
    fake.set_down(true);
    sleep_secs(100).await;
    fake.set_down(false);
    wait_until("back", || has_state(&watch, "Pod", &WatchState::Watching)).await;
    assert_eq!(lost(), 0);
    let quiet = |it: &String| it == "resource watch ended";
    assert!(log.messages(Level::DEBUG).iter().any(quiet));
    assert!(!log.messages(Level::INFO).contains(&"resource watch re-established".to_owned()));
    fake.set_down(true);
    sleep_secs(600).await;
    assert_eq!(lost(), watch.health().len(), "expected one warning per kind");
    fake.set_down(false);
    wait_until_ready(&watch).await;
    wait_until("the recovery is logged", || {
        log.messages(Level::INFO).contains(&"resource watch re-established".to_owned())
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn failed_initial_list_warns_immediately() {
    let log = LogCapture::default();
    let _subscriber = log.capture();
    let fake = with_pods(1);
    fail(&fake, "pods", 500, "etcd is unavailable");
    let watch = start_watch(&fake);
    wait_until("the list of pods has failed", || {
        watch.not_ready_reason().as_deref() == Some("waiting for the initial list of pods")
    })
    .await;
    let lost = |it: &String| it == "failed to watch resource";
    assert!(log.messages(Level::WARN).iter().any(lost));
}

#[tokio::test(start_paused = true)]
async fn silent_connection_is_replaced() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    fake.stall_watches_of(PODS);
    fake.take_uris();
    fake.put(pod("unheard"));
    for _ in 0..110 {
        sleep_secs(1).await;
        assert_eq!(unavailable_reason(&watch), "");
    }
    assert!(fake.take_uris().iter().any(|it| it.contains("/pods?watch")));
    assert_eq!(pods(&watch), ["pg-0", "unheard"]);
}

/// Starts watching a cluster, then adds a pod without a watch event.
async fn with_unreported_pod() -> (FakeApi, Arc<Watch>) {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;

    // Watches opened after the pod was created do not report it either, as behind a proxy that
    // buffers responses.
    fake.silence_watches_of(PODS);
    fake.put(pod("unheard"));
    (fake, watch)
}

#[tokio::test(start_paused = true)]
async fn relist_finds_objects_that_no_watch_reports() {
    let (_fake, watch) = with_unreported_pod().await;
    wait_until("listed", || pods(&watch) == ["pg-0", "unheard"]).await;
    assert_eq!(unavailable_reason(&watch), "");
}

/// Ends silent watches with `end`, long before their silence would time out, and asserts that the
/// new pod is still found.
async fn assert_no_change_is_hidden(end: fn(&FakeApi)) {
    let (fake, watch) = with_unreported_pod().await;
    for _ in 0..3 {
        sleep_secs(30).await;
        end(&fake);
        assert_eq!(unavailable_reason(&watch), "");
    }
    assert_eq!(pods(&watch), ["pg-0", "unheard"]);
}

#[tokio::test(start_paused = true)]
async fn watches_reset_before_their_first_event_hide_no_change() {
    assert_no_change_is_hidden(FakeApi::reset_watches).await;
}

#[tokio::test(start_paused = true)]
async fn watches_closed_early_before_their_first_event_hide_no_change() {
    assert_no_change_is_hidden(FakeApi::close_watches).await;
}

#[tokio::test(start_paused = true)]
async fn cluster_is_relisted_after_an_etcd_restore() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    // A watch from a future `resourceVersion` receives no events.
    fake.silence_watches_of(PODS);
    fake.reset_resource_version();
    fake.put(pod("late"));
    wait_until("listed", || pods(&watch) == ["late", "pg-0"]).await;
}

#[tokio::test(start_paused = true)]
async fn stale_cache_makes_the_inventory_unavailable() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    // One hour plus half the bookmark interval.
    sleep_secs(3630).await;
    assert_eq!(unavailable_reason(&watch), "");
    fake.set_down(true);
    sleep_secs(50).await;
    assert_eq!(unavailable_reason(&watch), "");
    sleep_secs(80).await;
    let reason = unavailable_reason(&watch);
    assert!(reason.contains(" is stale: last synced 2m"), "{reason}");
    assert!(reason.ends_with(" ago, limit is 2m"), "{reason}");
    assert_eq!(watch.not_ready_reason(), Some(reason));
    fake.set_down(false);
    wait_until_ready(&watch).await;
    assert_eq!(unavailable_reason(&watch), "");
}

/// Returns a watch after an outage of `seconds` during which a pod was created. The API server
/// takes five seconds to report the expired `resourceVersion`, and holds back the later pages of
/// lists until the returned hook is removed.
async fn after_an_outage(seconds: u64) -> (Hook, Arc<Watch>) {
    let fake = with_pods(2);
    fake.configure(|settings| settings.page_size = 1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    fake.set_down(true);
    sleep_secs(seconds).await;
    fake.put(pod("pg-2"));
    fake.expire_watches_of(PODS);
    let expired = json!({"kind": "Status", "code": 410, "reason": "Expired", "message": "too old resource version"});
    let late_error = Reply::watch_error(&expired).with_body_delay(Duration::from_secs(5));
    fake.on_next(1, resumes_pod_watch, Action::Respond(late_error));
    let later_pages = hold_later_pages(&fake);
    fake.set_down(false);
    (later_pages, watch)
}

#[tokio::test(start_paused = true)]
async fn inventory_stays_unavailable_during_relist_after_an_outage() {
    let (later_pages, watch) = after_an_outage(600).await;
    for _ in 0..500 {
        tokio::time::sleep(Duration::from_millis(100)).await;
        assert_ne!(unavailable_reason(&watch), "");
    }
    later_pages.remove();
    wait_until("listed", || pods(&watch).len() == 3).await;
}

#[tokio::test(start_paused = true)]
async fn watch_with_expired_resource_version_does_not_reset_staleness() {
    let (_later_pages, watch) = after_an_outage(70).await;
    sleep_secs(60).await;
    let reason = unavailable_reason(&watch);
    assert!(reason.contains("pods is stale: last synced 2m"), "{reason}");
}

#[tokio::test(start_paused = true)]
async fn watches_that_open_and_then_fail_hide_no_change() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    let failure = json!({"kind": "Status", "code": 500, "message": "internal error"});
    fake.on(resumes_pod_watch, Action::Respond(Reply::watch_error(&failure)));
    fake.reset_watches();
    fake.put(pod("late"));
    for _ in 0..600 {
        sleep_secs(1).await;
        assert_eq!(unavailable_reason(&watch), "");
    }
    assert_eq!(pods(&watch), ["late", "pg-0"]);
}

#[tokio::test(start_paused = true)]
async fn first_reconnect_after_an_outage_makes_other_watches_retry() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    let is_watching = |health: &WatchStatus| health.state == WatchState::Watching;
    for _ in 0..10 {
        sleep_secs(60).await;
        fake.set_down(true);
        sleep_secs(300).await;
        fake.expire_watches_of(PODS);
        fake.set_down(false);
        wait_until("one watch has reconnected", || watch.health().iter().any(is_watching)).await;
        sleep_secs(5).await;
        assert_eq!(unavailable_reason(&watch), "");
    }
}

#[tokio::test(start_paused = true)]
async fn concurrent_watch_opens_are_limited() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    sleep_secs(30).await;
    fake.take_uris();
    let busy = fake.on(Request::is_watch, Action::Hold);
    fake.reset_watches();
    sleep_secs(20).await;
    let requests = fake.take_uris();
    let waiting = requests.iter().filter(|it| it.contains("?watch"));
    assert_eq!(waiting.count(), 4, "{requests:?}");
    assert!(watch.health().len() > 4);
    busy.remove();
    sleep_secs(2).await;
    assert!(watch.health().iter().all(|it| it.state == WatchState::Watching));
}

#[tokio::test(start_paused = true)]
async fn flapping_watches_do_not_cancel_each_others_backoff() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    fake.take_uris();
    for _ in 0..600 {
        fake.reset_watches();
        sleep_secs(1).await;
    }
    let requests = fake.take_uris();
    let opened = requests.iter().filter(|it| it.contains("/pods?watch"));
    // One every 15 seconds, plus a few while the backoff grows.
    assert!(opened.count() < 100);
}

#[tokio::test(start_paused = true)]
async fn deeply_nested_object_hides_neither_itself_nor_others() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    fake.take_uris();
    let mut deep = pod("deep");
    deep["spec"]["kept"] = (0..130).fold(json!(1), |inner, _| json!([inner]));
    fake.put(deep);
    fake.put(pod("late"));
    wait_until("seen", || pods(&watch) == ["deep", "late", "pg-0"]).await;
    let lists = fake.take_uris();
    assert!(!lists.iter().any(|it| it.contains("limit=")), "{lists:?}");
    fake.expire_watches_of(PODS);
    fake.put(pod("new"));
    wait_until("listed", || pods(&watch) == ["deep", "late", "new", "pg-0"]).await;
}

#[tokio::test(start_paused = true)]
async fn unparsable_event_triggers_relist_and_goes_stale_if_that_fails() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    fake.garble_watches_of(PODS);
    fake.put(pod("new"));
    wait_until("listed", || pods(&watch) == ["new", "pg-0"]).await;
    let list = json!({"kind": "List", "metadata": {"resourceVersion": "1"}, "items": [[], pod("new"), pod("pg-0")]});
    let unreadable_list = fake.on(
        |request| request.is_for("pods") && request.is_list(),
        Action::Respond(Reply::ok(&list)),
    );
    fake.garble_watches_of(PODS);
    sleep_secs(200).await;
    let reason = unavailable_reason(&watch);
    assert!(reason.starts_with("cache of pods is stale: last synced "), "{reason}");
    unreadable_list.remove();
    wait_until_ready(&watch).await;
    assert_eq!(unavailable_reason(&watch), "");
}

#[tokio::test(start_paused = true)]
async fn staleness_limit_shorter_than_the_bookmark_interval_is_met() {
    let fake = with_pods(1);
    let staleness = Duration::from_secs(10);
    let watch = start_watch_with(&fake, WatchSettings { staleness, ..WatchSettings::default() });
    wait_until_ready(&watch).await;
    for _ in 0..300 {
        sleep_secs(1).await;
        assert_eq!(unavailable_reason(&watch), "");
    }
    fake.set_down(true);
    sleep_secs(11).await;
    let reason = unavailable_reason(&watch);
    assert!(reason.ends_with(" ago, limit is 10s"), "{reason}");
    fake.set_down(false);
    wait_until_ready(&watch).await;
    for _ in 0..300 {
        sleep_secs(1).await;
        assert_eq!(unavailable_reason(&watch), "");
    }
}

#[tokio::test(start_paused = true)]
async fn forbidden_list_is_reported_and_retried() {
    let fake = with_pods(1);
    let failure =
        fail(&fake, "poddisruptionbudgets", 403, "poddisruptionbudgets.policy is forbidden");
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    let reason = "firebreak is forbidden to list poddisruptionbudgets.policy: grant the RBAC verbs list and watch";
    let unlisted = WatchState::Unlisted(reason.to_owned());
    assert!(has_state(&watch, "PodDisruptionBudget", &unlisted));
    sleep_secs(600).await;
    assert_eq!(unavailable_reason(&watch), "");
    failure.remove();
    wait_until("granted", || has_state(&watch, "PodDisruptionBudget", &WatchState::Watching)).await;
}

#[tokio::test(start_paused = true)]
async fn transient_403_during_api_server_startup_is_tolerated() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    let failure = fail(&fake, "pods", 403, "no");
    fake.reset_watches();
    for _ in 0..50 {
        sleep_secs(1).await;
        assert_eq!(unavailable_reason(&watch), "");
    }
    assert!(matches!(health(&watch, "Pod").map(|it| it.state), Some(WatchState::Lost(_))));
    failure.remove();
    wait_until("permitted again", || has_state(&watch, "Pod", &WatchState::Watching)).await;
    fail(&fake, "pods", 403, "no");
    fake.reset_watches();
    sleep_secs(120).await;
    let reason = "firebreak is forbidden to list pods: grant the RBAC verbs list and watch";
    assert!(unavailable_reason(&watch).contains(reason), "{}", unavailable_reason(&watch));
}

#[tokio::test(start_paused = true)]
async fn persistently_failing_kind_does_not_affect_other_kinds() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    let failure = fail(&fake, "poddisruptionbudgets", 500, "conversion webhook failed");
    fake.reset_watches();
    let reason = "poddisruptionbudgets.policy cannot be listed: 500: conversion webhook failed";
    let unlisted = WatchState::Unlisted(reason.to_owned());
    wait_until("unlisted", || has_state(&watch, "PodDisruptionBudget", &unlisted)).await;
    sleep_secs(600).await;
    assert_eq!(unavailable_reason(&watch), "");
    failure.remove();
    wait_until("back", || has_state(&watch, "PodDisruptionBudget", &WatchState::Watching)).await;
}

#[tokio::test(start_paused = true)]
async fn watches_follow_crd_installation_and_removal() {
    let fake = with_pods(1);
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    assert_eq!(health(&watch, "PodChaos"), None);
    fake.install_crd("chaos-mesh.org/v1alpha1", "PodChaos");
    let chaos = json!({"spec": {"action": "pod-failure", "mode": "one", "duration": "1h",
        "selector": {"namespaces": ["db"]}}});
    fake.put(resource("chaos-mesh.org/v1alpha1", "PodChaos", "db/live", &chaos));
    wait_until("the experiment is live", || view(&watch).inventory.active().len() == 1).await;
    assert!(has_state(&watch, "PodChaos", &WatchState::Watching));
    fake.uninstall_crd("chaos-mesh.org/v1alpha1", "PodChaos");
    wait_until("the experiment is removed", || view(&watch).inventory.active().is_empty()).await;
    wait_until("the watch has stopped", || health(&watch, "PodChaos").is_none()).await;
    assert_eq!(watch.not_ready_reason(), None);
}

/// Returns an API server with two pods of one workload, so that the built-in policies allow [`pod_kill`].
fn with_replicas() -> FakeApi {
    let fake = with_pods(2);
    let owned = json!({"metadata": {"ownerReferences": stateful_set_owner("pg")}});
    for name in ["pg-0", "pg-1"] {
        fake.put(merged(pod(name), &owned));
    }
    fake
}

fn pod_kill() -> Object {
    let value = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "kill", "namespace": "db"},
        "spec": {"action": "pod-kill", "mode": "one", "selector": {"namespaces": ["db"]}}});
    Object::new(value).unwrap()
}

fn verdict(watch: &Watch) -> Verdict {
    let View { inventory, policies } = view(watch);
    let request = firebreak::base::request::Request::create(
        pod_kill(),
        firebreak::base::request::User::default(),
    );
    judge(&inventory, &policies, &request, now())
}

fn decision(watch: &Watch) -> Decision {
    verdict(watch).decision
}

#[tokio::test(start_paused = true)]
async fn stale_cache_denies_even_without_a_denying_policy() {
    let fake = with_replicas();
    let watch = start_watch(&fake);
    for scenario in ["no stored policy", "a policy that denies nothing"] {
        wait_until_ready(&watch).await;
        assert_eq!(decision(&watch), Decision::Allow, "{scenario}");
        fake.set_down(true);
        sleep_secs(200).await;
        let denied = verdict(&watch);
        let reasons: Vec<Reason> = denied.violations.iter().map(|it| it.reason).collect();
        assert_eq!(reasons, [Reason::InventoryUnavailable], "{scenario}");
        assert_eq!(denied.decision, Decision::Deny, "{scenario}");
        fake.set_down(false);
        wait_until_ready(&watch).await;
        let audit = json!({"enforcement": "Audit", "limits": {"maxPods": 0}});
        fake.put(blast_radius_policy("audit", &audit));
        let is_seen =
            || view(&watch).policies.policies().iter().any(|policy| policy.name == "audit");
        wait_until("seen", is_seen).await;
    }
}

#[tokio::test(start_paused = true)]
async fn invalid_policy_denies_everything_until_it_is_fixed() {
    let fake = with_replicas();
    let watch = start_watch(&fake);
    assert_eq!(decision(&watch), Decision::Deny, "before the initial list");
    wait_until_ready(&watch).await;
    assert_eq!(decision(&watch), Decision::Allow);
    let broken = json!({"limits": {"maxPod": 3}});
    fake.put(blast_radius_policy("typo", &broken));
    wait_until("denied", || decision(&watch) == Decision::Deny).await;
    let fixed = json!({"enforcement": "Audit", "limits": {"maxPods": 3}});
    fake.put(blast_radius_policy("typo", &fixed));
    wait_until("allowed", || decision(&watch) == Decision::Allow).await;
    let strict = json!({"limits": {"maxPods": 0}});
    fake.put(blast_radius_policy("strict", &strict));
    wait_until("denied again", || decision(&watch) == Decision::Deny).await;
    fake.remove("/apis/firebreak.dev/v1alpha1/blastradiuspolicies/strict");
    wait_until("allowed again", || decision(&watch) == Decision::Allow).await;
}

/// Returns a cluster with a policy that denies all chaos.
fn with_strict_policy() -> FakeApi {
    let fake = with_replicas();
    let strict = json!({"limits": {"maxPods": 0}});
    fake.put(blast_radius_policy("strict", &strict));
    fake
}

#[tokio::test(start_paused = true)]
async fn incomplete_discovery_at_api_server_startup_drops_no_policy() {
    let fake = with_strict_policy();
    let starting = pretend_to_start(&fake);
    let watch = start_watch(&fake);
    for _ in 0..120 {
        sleep_secs(1).await;
        assert_eq!(decision(&watch), Decision::Deny, "before discovery returns any group");
    }
    starting.remove();
    wait_until_ready(&watch).await;
    assert_eq!(decision(&watch), Decision::Deny);
    let starting = pretend_to_start(&fake);

    touch_crd(&fake, "podchaos.chaos-mesh.org");
    for _ in 0..30 {
        sleep_secs(1).await;
        assert_eq!(decision(&watch), Decision::Deny, "while discovery returns no groups");
        assert!(has_state(&watch, "BlastRadiusPolicy", &WatchState::Watching));
    }
    starting.remove();
    fake.uninstall_crd(FIREBREAK, "BlastRadiusPolicy");
    wait_until("the policy is removed", || decision(&watch) == Decision::Allow).await;
}

#[tokio::test(start_paused = true)]
async fn partial_group_discovery_retains_the_discovered_kinds() {
    let fake = with_strict_policy();
    // Without it, the failed version might serve profiles, and no fault could be bounded.
    fake.install_crd(FIREBREAK, "DatabaseProfile");
    break_discovery(&fake, "firebreak.dev");
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    let is_policy = |it: &ServedKind| it.kind == "BlastRadiusPolicy";
    let count = |count: &mut usize, _: Object| *count += 1;
    let listed = read(&retrying_client(fake.client(), || ()), &[], is_policy, count).await.unwrap();
    let counts: Vec<Result<usize, String>> = listed.into_iter().map(|it| it.objects).collect();
    assert_eq!(counts, [Ok(1)]);
    repair_discovery(&fake, "firebreak.dev");
    // Discovery is repeated within five minutes.
    for _ in 0..310 {
        sleep_secs(1).await;
        assert_eq!(decision(&watch), Decision::Deny);
    }
}

#[tokio::test(start_paused = true)]
async fn partial_group_discovery_is_retried_soon() {
    let fake = with_pods(1);
    break_discovery(&fake, "apps");
    let watch = start_watch(&fake);
    sleep_secs(10).await;
    let reason = unavailable_reason(&watch);
    assert!(reason.contains(" of apps cannot be listed"), "{reason}");
    repair_discovery(&fake, "apps");
    sleep_secs(60).await;
    assert_eq!(unavailable_reason(&watch), "");
}

#[tokio::test(start_paused = true)]
async fn policy_stays_in_force_while_its_served_version_changes() {
    let fake = with_strict_policy();
    fake.install_crd(FIREBREAK, "Exemption");
    let watch = start_watch(&fake);
    wait_until_ready(&watch).await;
    // Wait until no discovery is pending.
    sleep_secs(30).await;
    for kind in ["BlastRadiusPolicy", "Exemption"] {
        fake.stop_serving(FIREBREAK, kind);
        fake.serve("firebreak.dev/v1beta1", kind);
    }
    touch_crd(&fake, "exemptions.firebreak.dev");
    // Discovery runs one second later, and everything after it takes no virtual time.
    tokio::time::sleep(Duration::from_millis(500)).await;
    tokio::time::advance(Duration::from_millis(600)).await;
    for _ in 0..3000 {
        assert_eq!(decision(&watch), Decision::Deny);
        tokio::task::yield_now().await;
    }
    let listed = |it: &String| it.contains("/v1beta1/blastradiuspolicies?limit=");
    assert!(fake.take_uris().iter().any(listed));
}

#[tokio::test(start_paused = true)]
async fn forbidden_policy_list_denies_everything() {
    let fake = with_pods(1);
    fail(&fake, "blastradiuspolicies", 403, "no");
    let watch = start_watch(&fake);
    wait_until("settled", || {
        matches!(
            health(&watch, "BlastRadiusPolicy").map(|it| it.state),
            Some(WatchState::Unlisted(_))
        )
    })
    .await;
    sleep_secs(10).await;
    assert_eq!(decision(&watch), Decision::Deny);
}

#[tokio::test]
async fn watch_works_over_tcp_with_a_kubeconfig() {
    let fake = with_pods(3);
    let dir = LiveCluster::start(fake).await.dir;
    let source =
        ConfigSource::Kubeconfig { path: Some(dir.path().join("kubeconfig")), context: None };
    let options = ClientOptions { place: source, ..ClientOptions::default() };
    let client = connect(&options).await.unwrap();
    let (watch, task) = Watch::new(client, WatchSettings::default());
    let task = tokio::spawn(task);
    while watch.not_ready_reason().is_some() {
        assert!(!task.is_finished());
        tokio::task::yield_now().await;
    }
    assert_eq!(pods(&watch).len(), 3);
    task.abort();
}
