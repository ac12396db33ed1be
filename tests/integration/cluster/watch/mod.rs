//! Tests the watch cache against an in-process fake API server, in virtual time.

pub(crate) mod fake;
mod log;

use std::sync::Arc;
use std::time::Duration;

use firebreak::base::object::Object;
use firebreak::cli::inputs::examples::now;
use firebreak::cluster::k8s::client::{ClientOptions, ConfigSource, connect};
use firebreak::cluster::k8s::view::{View, ViewSource as _};
use firebreak::cluster::k8s::watch::{
    ServedKind, Watch, WatchSettings, WatchState, WatchStatus, read,
};
use firebreak::guard::judge::{Decision, Verdict, judge};
use firebreak::guard::policy::Reason;
use serde_json::{Value, json};

use crate::support::command::TempDir;
use fake::{FakeWatchApi, fake};
use log::LogCapture;
use tracing::Level;

fn pod() -> Value {
    json!({"metadata": {"labels": {"app": "pg"}}, "spec": {"nodeName": "n1", "containers": []},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
}

fn with_pods(count: usize) -> FakeWatchApi {
    let fake = fake();
    for number in 0..count {
        fake.put("Pod", &format!("db/pg-{number}"), pod());
    }
    fake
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
    fake.set_page_size(2);
    fake.hold_pages(true);
    let watch = fake.watch();
    assert_eq!(unavailable_reason(&watch), "the cluster has not been listed yet");
    wait_until("only pods are not listed yet", || {
        watch.not_ready_reason().as_deref() == Some("waiting for the initial list of pods")
    })
    .await;
    assert_eq!(unavailable_reason(&watch), "the cluster has not been listed yet");
    fake.hold_pages(false);
    wait_until_ready(&watch).await;
    assert_eq!(pods(&watch).len(), 5);
    assert_eq!(health(&watch, "Pod").unwrap().objects, 5);
    assert_eq!(unavailable_reason(&watch), "");
}

#[tokio::test(start_paused = true)]
async fn secrets_are_never_requested() {
    let fake = with_pods(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    let requests = fake.take_requests();
    assert!(requests.iter().any(|it| it.contains("/pods?")), "{requests:?}");
    assert!(!requests.iter().any(|it| it.contains("secrets")), "{requests:?}");
}

#[tokio::test(start_paused = true)]
async fn streaming_lists_are_used_when_supported() {
    let fake = with_pods(3);
    fake.set_streaming_lists(true);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    assert_eq!(pods(&watch).len(), 3);
    let requests = fake.take_requests();
    assert!(!requests.iter().any(|it| it.contains("limit=")), "{requests:?}");
    fake.put("Pod", "db/pg-3", pod());
    wait_until("the new pod is cached", || pods(&watch).len() == 4).await;
}

#[tokio::test(start_paused = true)]
async fn rejected_streaming_list_is_not_retried() {
    let fake = with_pods(3);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    let streams = |requests: Vec<String>| {
        let of_pods = requests.into_iter().filter(|it| it.contains("/pods?"));
        of_pods.filter(|it| it.contains("sendInitialEvents")).count()
    };
    assert_eq!(streams(fake.take_requests()), 1);
    fake.expire("Pod");
    fake.put("Pod", "db/late", pod());
    wait_until("pods are relisted", || pods(&watch).len() == 4).await;
    assert_eq!(streams(fake.take_requests()), 0);
}

#[tokio::test(start_paused = true)]
async fn any_error_in_a_streaming_list_falls_back_to_a_paged_list() {
    let status =
        |code: u16| json!({"kind": "Status", "code": code, "message": "no progress notify"});
    for error in [status(500), status(503), status(504), status(429), status(410), json!("garbled")]
    {
        let fake = with_pods(2);
        fake.set_streaming_lists(true);
        fake.configure_kind("Pod", |kind| kind.stream_error = Some(error.clone()));
        let watch = fake.watch();
        sleep_secs(2).await;
        assert_eq!(pods(&watch), ["pg-0", "pg-1"], "{error}");
        fake.put("Pod", "db/pg-2", pod());
        wait_until("the watch delivers the new pod", || pods(&watch).len() == 3).await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_silent_watch_hides_no_change_for_longer_than_staleness() {
    for seconds in [10, 30, 90, 120] {
        let fake = with_pods(1);
        let watch = fake.watch_with(WatchSettings {
            staleness: Duration::from_secs(seconds),
            ..WatchSettings::default()
        });
        wait_until_ready(&watch).await;
        // As after etcd was restored: every watch opens and ends cleanly, without an event.
        fake.configure_kind("Pod", |kind| kind.silent = true);
        fake.reset_resource_version();
        fake.put("Pod", "db/late", pod());
        sleep_secs(seconds).await;
        assert_eq!(pods(&watch), ["late", "pg-0"], "staleness {seconds}s");
    }
}

#[tokio::test(start_paused = true)]
async fn a_kind_with_regular_bookmarks_is_not_relisted() {
    let fake = with_pods(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    fake.take_requests();
    sleep_secs(170).await;
    let requests = fake.take_requests();
    assert!(!requests.iter().any(|it| it.contains("limit=")), "{requests:?}");
}

#[tokio::test(start_paused = true)]
async fn additions_and_deletions_are_observed() {
    let fake = with_pods(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    fake.put("Pod", "db/new", pod());
    wait_until("the new pod is cached", || pods(&watch) == ["new", "pg-0"]).await;
    fake.delete("Pod", "db/pg-0");
    wait_until("the deleted pod is removed", || pods(&watch) == ["new"]).await;
}

#[tokio::test(start_paused = true)]
async fn relist_after_expired_resource_version_drops_deleted_objects() {
    let fake = with_pods(3);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    fake.configure_kind("Pod", |kind| kind.silent = true);
    fake.delete("Pod", "db/pg-1");
    fake.put("Pod", "db/pg-9", pod());
    fake.configure_kind("Pod", |kind| kind.silent = false);
    fake.expire("Pod");
    wait_until("the cache is current", || pods(&watch) == ["pg-0", "pg-2", "pg-9"]).await;
    assert!(has_state(&watch, "Pod", &WatchState::Watching));
}

#[tokio::test(start_paused = true)]
async fn partial_list_is_never_published() {
    let fake = with_pods(4);
    fake.set_page_size(2);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    fake.hold_pages(true);
    fake.configure_kind("Pod", |kind| kind.silent = true);
    fake.delete("Pod", "db/pg-0");
    fake.put("Pod", "db/a", pod());
    fake.put("Pod", "db/z", pod());
    fake.configure_kind("Pod", |kind| kind.silent = false);
    fake.take_requests();
    fake.expire("Pod");
    let waiting = |it: &String| it.contains("/pods?") && it.contains("continue");
    wait_until("the second page is requested", || fake.take_requests().iter().any(waiting)).await;
    fake.put("Node", "n2", json!({}));
    wait_until("the new node is cached", || view(&watch).inventory.nodes().len() == 2).await;
    assert_eq!(pods(&watch), ["pg-0", "pg-1", "pg-2", "pg-3"]);
    fake.hold_pages(false);
    wait_until("the list is complete", || pods(&watch) == ["a", "pg-1", "pg-2", "pg-3", "z"]).await;
}

#[tokio::test(start_paused = true)]
async fn disconnected_watch_resumes_without_missing_events() {
    let fake = with_pods(2);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    fake.take_requests();
    fake.set_down(true);
    fake.put("Pod", "db/pg-2", pod());
    let lost = |health: &WatchStatus| matches!(health.state, WatchState::Lost(_));
    wait_until("lost", || health(&watch, "Pod").as_ref().is_some_and(lost)).await;
    fake.set_down(false);
    wait_until("back", || has_state(&watch, "Pod", &WatchState::Watching)).await;
    wait_until("seen", || pods(&watch).len() == 3).await;
    let lists = fake.take_requests();
    assert!(!lists.iter().any(|it| it.contains("limit=")), "{lists:?}");
}

#[tokio::test(start_paused = true)]
async fn watch_failure_warns_only_after_the_staleness_limit() {
    let log = LogCapture::default();
    let _subscriber = log.capture();
    let fake = with_pods(1);
    let watch = fake.watch();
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
    fake.configure_kind("Pod", |kind| {
        kind.error = Some((500, "etcd is unavailable".to_owned()));
    });
    let watch = fake.watch();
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
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    fake.configure_kind("Pod", |kind| kind.silent = true);
    fake.take_requests();
    fake.put("Pod", "db/unheard", pod());
    for _ in 0..110 {
        sleep_secs(1).await;
        assert_eq!(unavailable_reason(&watch), "");
    }
    assert!(fake.take_requests().iter().any(|it| it.contains("/pods?watch")));
    assert_eq!(pods(&watch), ["pg-0", "unheard"]);
}

/// Starts watching a cluster, then adds a pod without a watch event.
async fn with_unreported_pod() -> (FakeWatchApi, Arc<Watch>) {
    let fake = with_pods(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    let mut unreported = pod();
    unreported["metadata"]["name"] = json!("unheard");
    unreported["metadata"]["namespace"] = json!("db");
    let name = ("db".to_owned(), "unheard".to_owned());
    // Watches opened after the pod was created do not report it either, as behind a proxy that
    // buffers responses.
    fake.configure_kind("Pod", |kind| {
        kind.silent = true;
        kind.objects.insert(name, unreported);
    });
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
async fn assert_no_change_is_hidden(end: fn(&FakeWatchApi)) {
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
    assert_no_change_is_hidden(FakeWatchApi::reset_watches).await;
}

#[tokio::test(start_paused = true)]
async fn watches_closed_early_before_their_first_event_hide_no_change() {
    assert_no_change_is_hidden(FakeWatchApi::close_watches).await;
}

#[tokio::test(start_paused = true)]
async fn cluster_is_relisted_after_an_etcd_restore() {
    let fake = with_pods(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    // A watch from a future `resourceVersion` receives no events.
    fake.configure_kind("Pod", |kind| kind.silent = true);
    fake.reset_resource_version();
    fake.put("Pod", "db/late", pod());
    wait_until("listed", || pods(&watch) == ["late", "pg-0"]).await;
}

#[tokio::test(start_paused = true)]
async fn stale_cache_makes_the_inventory_unavailable() {
    let fake = with_pods(1);
    let watch = fake.watch();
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
/// lists.
async fn after_an_outage(seconds: u64) -> (FakeWatchApi, Arc<Watch>) {
    let fake = with_pods(2);
    fake.set_page_size(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    fake.set_down(true);
    sleep_secs(seconds).await;
    fake.put("Pod", "db/pg-2", pod());
    fake.expire("Pod");
    fake.configure_kind("Pod", |kind| {
        kind.watch_error_delay = Duration::from_secs(5);
    });
    fake.hold_pages(true);
    fake.set_down(false);
    (fake, watch)
}

#[tokio::test(start_paused = true)]
async fn inventory_stays_unavailable_during_relist_after_an_outage() {
    let (fake, watch) = after_an_outage(600).await;
    for _ in 0..500 {
        tokio::time::sleep(Duration::from_millis(100)).await;
        assert_ne!(unavailable_reason(&watch), "");
    }
    fake.hold_pages(false);
    wait_until("listed", || pods(&watch).len() == 3).await;
}

#[tokio::test(start_paused = true)]
async fn watch_with_expired_resource_version_does_not_reset_staleness() {
    let (_fake, watch) = after_an_outage(70).await;
    sleep_secs(60).await;
    let reason = unavailable_reason(&watch);
    assert!(reason.contains("pods is stale: last synced 2m"), "{reason}");
}

#[tokio::test(start_paused = true)]
async fn watches_that_open_and_then_fail_hide_no_change() {
    let fake = with_pods(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    let failure = json!({"kind": "Status", "code": 500, "message": "internal error"});
    fake.configure_kind("Pod", |kind| kind.watch_error = Some(failure));
    fake.reset_watches();
    fake.put("Pod", "db/late", pod());
    for _ in 0..600 {
        sleep_secs(1).await;
        assert_eq!(unavailable_reason(&watch), "");
    }
    assert_eq!(pods(&watch), ["late", "pg-0"]);
}

#[tokio::test(start_paused = true)]
async fn first_reconnect_after_an_outage_makes_other_watches_retry() {
    let fake = with_pods(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    let is_watching = |health: &WatchStatus| health.state == WatchState::Watching;
    for _ in 0..10 {
        sleep_secs(60).await;
        fake.set_down(true);
        sleep_secs(300).await;
        fake.expire("Pod");
        fake.set_down(false);
        wait_until("one watch has reconnected", || watch.health().iter().any(is_watching)).await;
        sleep_secs(5).await;
        assert_eq!(unavailable_reason(&watch), "");
    }
}

#[tokio::test(start_paused = true)]
async fn concurrent_watch_opens_are_limited() {
    let fake = with_pods(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    sleep_secs(30).await;
    fake.take_requests();
    fake.set_busy(true);
    fake.reset_watches();
    sleep_secs(20).await;
    let requests = fake.take_requests();
    let waiting = requests.iter().filter(|it| it.contains("?watch"));
    assert_eq!(waiting.count(), 4, "{requests:?}");
    assert!(watch.health().len() > 4);
    fake.set_busy(false);
    sleep_secs(2).await;
    assert!(watch.health().iter().all(|it| it.state == WatchState::Watching));
}

#[tokio::test(start_paused = true)]
async fn flapping_watches_do_not_cancel_each_others_backoff() {
    let fake = with_pods(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    fake.take_requests();
    for _ in 0..600 {
        fake.reset_watches();
        sleep_secs(1).await;
    }
    let requests = fake.take_requests();
    let opened = requests.iter().filter(|it| it.contains("/pods?watch"));
    // One every 15 seconds, plus a few while the backoff grows.
    assert!(opened.count() < 100);
}

#[tokio::test(start_paused = true)]
async fn deeply_nested_object_hides_neither_itself_nor_others() {
    let fake = with_pods(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    fake.take_requests();
    let mut deep = pod();
    deep["spec"]["kept"] = (0..130).fold(json!(1), |inner, _| json!([inner]));
    fake.put("Pod", "db/deep", deep);
    fake.put("Pod", "db/late", pod());
    wait_until("seen", || pods(&watch) == ["deep", "late", "pg-0"]).await;
    let lists = fake.take_requests();
    assert!(!lists.iter().any(|it| it.contains("limit=")), "{lists:?}");
    fake.expire("Pod");
    fake.put("Pod", "db/new", pod());
    wait_until("listed", || pods(&watch) == ["deep", "late", "new", "pg-0"]).await;
}

#[tokio::test(start_paused = true)]
async fn unparsable_event_triggers_relist_and_goes_stale_if_that_fails() {
    let fake = with_pods(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    fake.send_invalid_event("Pod");
    fake.put("Pod", "db/new", pod());
    wait_until("listed", || pods(&watch) == ["new", "pg-0"]).await;
    let bad = ("db".to_owned(), "bad".to_owned());
    fake.configure_kind("Pod", |kind| {
        kind.objects.insert(bad.clone(), json!([]));
    });
    fake.send_invalid_event("Pod");
    sleep_secs(200).await;
    let reason = unavailable_reason(&watch);
    assert!(reason.starts_with("cache of pods is stale: last synced "), "{reason}");
    fake.configure_kind("Pod", |kind| {
        kind.objects.remove(&bad);
    });
    wait_until_ready(&watch).await;
    assert_eq!(unavailable_reason(&watch), "");
}

#[tokio::test(start_paused = true)]
async fn staleness_limit_shorter_than_the_bookmark_interval_is_met() {
    let fake = with_pods(1);
    let staleness = Duration::from_secs(10);
    let watch = fake.watch_with(WatchSettings { staleness, ..WatchSettings::default() });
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
    let forbidden = (403, "poddisruptionbudgets.policy is forbidden".to_owned());
    fake.configure_kind("PodDisruptionBudget", |kind| kind.error = Some(forbidden));
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    let reason = "firebreak is forbidden to list poddisruptionbudgets.policy: grant the RBAC verbs list and watch";
    let unlisted = WatchState::Unlisted(reason.to_owned());
    assert!(has_state(&watch, "PodDisruptionBudget", &unlisted));
    sleep_secs(600).await;
    assert_eq!(unavailable_reason(&watch), "");
    fake.configure_kind("PodDisruptionBudget", |kind| kind.error = None);
    wait_until("granted", || has_state(&watch, "PodDisruptionBudget", &WatchState::Watching)).await;
}

#[tokio::test(start_paused = true)]
async fn transient_403_during_api_server_startup_is_tolerated() {
    let fake = with_pods(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    fake.configure_kind("Pod", |kind| kind.error = Some((403, "no".to_owned())));
    fake.reset_watches();
    for _ in 0..50 {
        sleep_secs(1).await;
        assert_eq!(unavailable_reason(&watch), "");
    }
    assert!(matches!(health(&watch, "Pod").map(|it| it.state), Some(WatchState::Lost(_))));
    fake.configure_kind("Pod", |kind| kind.error = None);
    wait_until("permitted again", || has_state(&watch, "Pod", &WatchState::Watching)).await;
    fake.configure_kind("Pod", |kind| kind.error = Some((403, "no".to_owned())));
    fake.reset_watches();
    sleep_secs(120).await;
    let reason = "firebreak is forbidden to list pods: grant the RBAC verbs list and watch";
    assert!(unavailable_reason(&watch).contains(reason), "{}", unavailable_reason(&watch));
}

#[tokio::test(start_paused = true)]
async fn persistently_failing_kind_does_not_affect_other_kinds() {
    let fake = with_pods(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    let broken = (500, "conversion webhook failed".to_owned());
    fake.configure_kind("PodDisruptionBudget", |kind| kind.error = Some(broken));
    fake.reset_watches();
    let reason = "poddisruptionbudgets.policy cannot be listed: 500: conversion webhook failed";
    let unlisted = WatchState::Unlisted(reason.to_owned());
    wait_until("unlisted", || has_state(&watch, "PodDisruptionBudget", &unlisted)).await;
    sleep_secs(600).await;
    assert_eq!(unavailable_reason(&watch), "");
    fake.configure_kind("PodDisruptionBudget", |kind| kind.error = None);
    wait_until("back", || has_state(&watch, "PodDisruptionBudget", &WatchState::Watching)).await;
}

#[tokio::test(start_paused = true)]
async fn watches_follow_crd_installation_and_removal() {
    let fake = with_pods(1);
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    assert_eq!(health(&watch, "PodChaos"), None);
    fake.serve("chaos-mesh.org/v1alpha1", "PodChaos", "podchaos");
    let chaos = json!({"spec": {"action": "pod-failure", "mode": "one", "duration": "1h",
        "selector": {"namespaces": ["db"]}}});
    fake.put("PodChaos", "db/live", chaos);
    wait_until("the experiment is live", || view(&watch).inventory.active().len() == 1).await;
    assert!(has_state(&watch, "PodChaos", &WatchState::Watching));
    fake.remove_kind("PodChaos");
    wait_until("the experiment is removed", || view(&watch).inventory.active().is_empty()).await;
    wait_until("the watch has stopped", || health(&watch, "PodChaos").is_none()).await;
    assert_eq!(watch.not_ready_reason(), None);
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
    let fake = with_pods(1);
    let watch = fake.watch();
    for scenario in ["no policy", "a policy that denies nothing"] {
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
        let audit = json!({"spec": {"enforcement": "Audit", "limits": {"maxPods": 0}}});
        fake.put("BlastRadiusPolicy", "audit", audit);
        wait_until("seen", || !view(&watch).policies.is_empty()).await;
    }
}

#[tokio::test(start_paused = true)]
async fn invalid_policy_denies_everything_until_it_is_fixed() {
    let fake = with_pods(2);
    let watch = fake.watch();
    assert_eq!(decision(&watch), Decision::Deny, "before the initial list");
    wait_until_ready(&watch).await;
    assert_eq!(decision(&watch), Decision::Allow);
    let broken = json!({"spec": {"limits": {"maxPod": 3}}});
    fake.put("BlastRadiusPolicy", "typo", broken);
    wait_until("denied", || decision(&watch) == Decision::Deny).await;
    let fixed = json!({"spec": {"enforcement": "Audit", "limits": {"maxPods": 3}}});
    fake.put("BlastRadiusPolicy", "typo", fixed);
    wait_until("allowed", || decision(&watch) == Decision::Allow).await;
    let strict = json!({"spec": {"limits": {"maxPods": 0}}});
    fake.put("BlastRadiusPolicy", "strict", strict);
    wait_until("denied again", || decision(&watch) == Decision::Deny).await;
    fake.delete("BlastRadiusPolicy", "strict");
    wait_until("allowed again", || decision(&watch) == Decision::Allow).await;
}

/// Returns a cluster with a policy that denies all chaos.
fn with_strict_policy() -> FakeWatchApi {
    let fake = with_pods(2);
    let strict = json!({"spec": {"limits": {"maxPods": 0}}});
    fake.put("BlastRadiusPolicy", "strict", strict);
    fake
}

#[tokio::test(start_paused = true)]
async fn incomplete_discovery_at_api_server_startup_drops_no_policy() {
    let fake = with_strict_policy();
    fake.set_starting(true);
    let watch = fake.watch();
    for _ in 0..120 {
        sleep_secs(1).await;
        assert_eq!(decision(&watch), Decision::Deny, "before discovery returns any group");
    }
    fake.set_starting(false);
    wait_until_ready(&watch).await;
    assert_eq!(decision(&watch), Decision::Deny);
    fake.set_starting(true);
    // A new CRD triggers API discovery.
    fake.put("CustomResourceDefinition", "podchaos.chaos-mesh.org", json!({}));
    for _ in 0..30 {
        sleep_secs(1).await;
        assert_eq!(decision(&watch), Decision::Deny, "while discovery returns no groups");
        assert!(has_state(&watch, "BlastRadiusPolicy", &WatchState::Watching));
    }
    fake.set_starting(false);
    fake.remove_kind("BlastRadiusPolicy");
    wait_until("the policy is removed", || decision(&watch) == Decision::Allow).await;
}

#[tokio::test(start_paused = true)]
async fn partial_group_discovery_retains_the_discovered_kinds() {
    let fake = with_strict_policy();
    // Without it, the failed version might serve profiles, and no fault could be bounded.
    fake.serve("firebreak.dev/v1alpha1", "DatabaseProfile", "databaseprofiles");
    fake.break_discovery("firebreak.dev");
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    let is_policy = |it: &ServedKind| it.kind == "BlastRadiusPolicy";
    let count = |count: &mut usize, _: Object| *count += 1;
    let listed = read(&fake.client(), is_policy, count).await.unwrap();
    let counts: Vec<Result<usize, String>> = listed.into_iter().map(|it| it.objects).collect();
    assert_eq!(counts, [Ok(1)]);
    fake.break_discovery("");
    // Discovery is repeated within five minutes.
    for _ in 0..310 {
        sleep_secs(1).await;
        assert_eq!(decision(&watch), Decision::Deny);
    }
}

#[tokio::test(start_paused = true)]
async fn partial_group_discovery_is_retried_soon() {
    let fake = with_pods(1);
    fake.break_discovery("apps");
    let watch = fake.watch();
    sleep_secs(10).await;
    let reason = unavailable_reason(&watch);
    assert!(reason.contains(" of apps cannot be listed"), "{reason}");
    fake.break_discovery("");
    sleep_secs(60).await;
    assert_eq!(unavailable_reason(&watch), "");
}

#[tokio::test(start_paused = true)]
async fn policy_stays_in_force_while_its_served_version_changes() {
    let fake = with_strict_policy();
    fake.serve("firebreak.dev/v1alpha1", "Exemption", "exemptions");
    let watch = fake.watch();
    wait_until_ready(&watch).await;
    // Wait until no discovery is pending.
    sleep_secs(30).await;
    for kind in ["BlastRadiusPolicy", "Exemption"] {
        fake.configure_kind(kind, |kind| kind.version = "v1beta1".to_owned());
    }
    fake.put("CustomResourceDefinition", "exemptions.firebreak.dev", json!({}));
    // Discovery runs one second later, and everything after it takes no virtual time.
    tokio::time::sleep(Duration::from_millis(500)).await;
    tokio::time::advance(Duration::from_millis(600)).await;
    for _ in 0..3000 {
        assert_eq!(decision(&watch), Decision::Deny);
        tokio::task::yield_now().await;
    }
    let listed = |it: &String| it.contains("/v1beta1/blastradiuspolicies?limit=");
    assert!(fake.take_requests().iter().any(listed));
}

#[tokio::test(start_paused = true)]
async fn forbidden_policy_list_denies_everything() {
    let fake = with_pods(1);
    let forbidden = (403, "no".to_owned());
    fake.configure_kind("BlastRadiusPolicy", |kind| kind.error = Some(forbidden));
    let watch = fake.watch();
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
    let config = fake.listen().await;
    let dir = TempDir::with(&[("kubeconfig", &config)]);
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
