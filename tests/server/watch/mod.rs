//! Tests the watch cache against an in-process fake API server, in virtual time.

pub(crate) mod fake;
mod log;

use std::sync::Arc;
use std::time::Duration;

use firebreak::cli::examples::now;
use firebreak::judge::{Decision, Verdict, judge};
use firebreak::k8s::client::{Access, Place, connect};
use firebreak::k8s::view::{Outlook as _, View};
use firebreak::k8s::watch::{Health, Served, Settings, State, Watch, read};
use firebreak::object::Object;
use firebreak::policy::Reason;
use serde_json::{Value, json};

use crate::support::command::Folder;
use fake::{Fake, fake};
use log::Log;
use tracing::Level;

fn pod() -> Value {
    json!({"metadata": {"labels": {"app": "pg"}}, "spec": {"nodeName": "n1", "containers": []},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}})
}

fn with_pods(count: usize) -> Fake {
    let fake = fake();
    for number in 0..count {
        fake.put("Pod", &format!("db/pg-{number}"), pod());
    }
    fake
}

/// Waits, in virtual time, until `condition` holds.
async fn until(what: &str, so: impl Fn() -> bool) {
    for _ in 0..6000 {
        if so() {
            return;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("timed out waiting for: {what}");
}

async fn pass(seconds: u64) {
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

fn unavailable(watch: &Watch) -> String {
    let view = view(watch);
    view.inventory.unavailable().unwrap_or_default().to_owned()
}

fn health(watch: &Watch, kind: &str) -> Option<Health> {
    watch.health().into_iter().find(|it| it.kind == kind)
}

fn is(watch: &Watch, kind: &str, wanted: &State) -> bool {
    health(watch, kind).is_some_and(|health| health.state == *wanted)
}

async fn ready(watch: &Arc<Watch>) {
    until("ready", || watch.unready().is_none()).await;
}

#[tokio::test(start_paused = true)]
async fn nothing_is_known_before_every_kind_is_listed_and_then_everything() {
    let fake = with_pods(5);
    fake.pages_of(2);
    fake.hold_pages(true);
    let watch = fake.watch();
    assert_eq!(unavailable(&watch), "the cluster has not been listed yet");
    until("only pods are not listed yet", || {
        watch.unready().as_deref() == Some("waiting for the initial list of pods")
    })
    .await;
    assert_eq!(unavailable(&watch), "the cluster has not been listed yet");
    fake.hold_pages(false);
    ready(&watch).await;
    assert_eq!(pods(&watch).len(), 5);
    assert_eq!(health(&watch, "Pod").unwrap().objects, 5);
    assert_eq!(unavailable(&watch), "");
}

#[tokio::test(start_paused = true)]
async fn secrets_are_never_asked_for() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    let requests = fake.requests();
    assert!(
        requests.iter().any(|it| it.contains("/pods?")),
        "{requests:?}"
    );
    assert!(
        !requests.iter().any(|it| it.contains("secrets")),
        "{requests:?}"
    );
}

#[tokio::test(start_paused = true)]
async fn lists_come_as_streams_where_that_is_granted() {
    let fake = with_pods(3);
    fake.streams(true);
    let watch = fake.watch();
    ready(&watch).await;
    assert_eq!(pods(&watch).len(), 3);
    let requests = fake.requests();
    assert!(
        !requests.iter().any(|it| it.contains("limit=")),
        "{requests:?}"
    );
    fake.put("Pod", "db/pg-3", pod());
    until("the new pod is cached", || pods(&watch).len() == 4).await;
}

#[tokio::test(start_paused = true)]
async fn a_refusal_of_streams_is_remembered() {
    let fake = with_pods(3);
    let watch = fake.watch();
    ready(&watch).await;
    let streams = |requests: Vec<String>| {
        let of_pods = requests.into_iter().filter(|it| it.contains("/pods?"));
        of_pods
            .filter(|it| it.contains("sendInitialEvents"))
            .count()
    };
    assert_eq!(streams(fake.requests()), 1);
    fake.expire("Pod");
    fake.put("Pod", "db/late", pod());
    until("pods are relisted", || pods(&watch).len() == 4).await;
    assert_eq!(streams(fake.requests()), 0);
}

#[tokio::test(start_paused = true)]
async fn any_error_in_a_streaming_list_falls_back_to_a_paged_list() {
    let status =
        |code: u16| json!({"kind": "Status", "code": code, "message": "no progress notify"});
    for error in [
        status(500),
        status(503),
        status(504),
        status(429),
        status(410),
        json!("garbled"),
    ] {
        let fake = with_pods(2);
        fake.streams(true);
        fake.with("Pod", |kind| kind.stream_error = Some(error.clone()));
        let watch = fake.watch();
        pass(2).await;
        assert_eq!(pods(&watch), ["pg-0", "pg-1"], "{error}");
        fake.put("Pod", "db/pg-2", pod());
        until("the watch delivers the new pod", || pods(&watch).len() == 3).await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_silent_watch_hides_no_change_for_longer_than_staleness() {
    for seconds in [10, 30, 90, 120] {
        let fake = with_pods(1);
        let watch = fake.watch_with(Settings {
            staleness: Duration::from_secs(seconds),
            ..Settings::default()
        });
        ready(&watch).await;
        // As after etcd was restored: every watch opens and ends cleanly, without an event.
        fake.with("Pod", |kind| kind.silent = true);
        fake.rewind();
        fake.put("Pod", "db/late", pod());
        pass(seconds).await;
        assert_eq!(pods(&watch), ["late", "pg-0"], "staleness {seconds}s");
    }
}

#[tokio::test(start_paused = true)]
async fn a_kind_with_regular_bookmarks_is_not_relisted() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    fake.requests();
    pass(170).await;
    let requests = fake.requests();
    assert!(
        !requests.iter().any(|it| it.contains("limit=")),
        "{requests:?}"
    );
}

#[tokio::test(start_paused = true)]
async fn every_change_is_seen() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    fake.put("Pod", "db/new", pod());
    until("the new pod is cached", || pods(&watch) == ["new", "pg-0"]).await;
    fake.delete("Pod", "db/pg-0");
    until("the deleted pod is removed", || pods(&watch) == ["new"]).await;
}

#[tokio::test(start_paused = true)]
async fn after_a_position_that_is_too_old_what_vanished_meanwhile_is_gone() {
    let fake = with_pods(3);
    let watch = fake.watch();
    ready(&watch).await;
    fake.with("Pod", |kind| kind.silent = true);
    fake.delete("Pod", "db/pg-1");
    fake.put("Pod", "db/pg-9", pod());
    fake.with("Pod", |kind| kind.silent = false);
    fake.expire("Pod");
    until("the cache is current", || {
        pods(&watch) == ["pg-0", "pg-2", "pg-9"]
    })
    .await;
    assert!(is(&watch, "Pod", &State::Watching));
}

#[tokio::test(start_paused = true)]
async fn readers_never_see_half_a_list() {
    let fake = with_pods(4);
    fake.pages_of(2);
    let watch = fake.watch();
    ready(&watch).await;
    fake.hold_pages(true);
    fake.with("Pod", |kind| kind.silent = true);
    fake.delete("Pod", "db/pg-0");
    fake.put("Pod", "db/a", pod());
    fake.put("Pod", "db/z", pod());
    fake.with("Pod", |kind| kind.silent = false);
    fake.requests();
    fake.expire("Pod");
    let waiting = |it: &String| it.contains("/pods?") && it.contains("continue");
    until("the second page is requested", || {
        fake.requests().iter().any(waiting)
    })
    .await;
    fake.put("Node", "n2", json!({}));
    until("the new node is cached", || {
        view(&watch).inventory.nodes().len() == 2
    })
    .await;
    assert_eq!(pods(&watch), ["pg-0", "pg-1", "pg-2", "pg-3"]);
    fake.hold_pages(false);
    until("the list is complete", || {
        pods(&watch) == ["a", "pg-1", "pg-2", "pg-3", "z"]
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn a_watch_that_is_cut_off_misses_nothing() {
    let fake = with_pods(2);
    let watch = fake.watch();
    ready(&watch).await;
    fake.requests();
    fake.down(true);
    fake.put("Pod", "db/pg-2", pod());
    let lost = |health: &Health| matches!(health.state, State::Lost(_));
    until("lost", || health(&watch, "Pod").as_ref().is_some_and(lost)).await;
    fake.down(false);
    until("back", || is(&watch, "Pod", &State::Watching)).await;
    until("seen", || pods(&watch).len() == 3).await;
    let lists = fake.requests();
    assert!(!lists.iter().any(|it| it.contains("limit=")), "{lists:?}");
}

#[tokio::test(start_paused = true)]
async fn only_a_watch_that_stays_away_for_longer_than_the_bound_is_a_warning() {
    let log = Log::default();
    let _listening = log.listen();
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    let lost = || {
        let warnings = log.told(Level::WARN).into_iter();
        warnings
            .filter(|it| it == "failed to watch resource")
            .count()
    };
    for _ in 0..10 {
        fake.cut();
        pass(30).await;
    }
    fake.down(true);
    pass(100).await;
    fake.down(false);
    until("back", || is(&watch, "Pod", &State::Watching)).await;
    assert_eq!(lost(), 0);
    let quiet = |it: &String| it == "resource watch ended";
    assert!(log.told(Level::DEBUG).iter().any(quiet));
    assert!(
        !log.told(Level::INFO)
            .contains(&"resource watch re-established".to_owned())
    );
    fake.down(true);
    pass(600).await;
    assert_eq!(
        lost(),
        watch.health().len(),
        "expected one warning per kind"
    );
    fake.down(false);
    ready(&watch).await;
    until("the recovery is logged", || {
        log.told(Level::INFO)
            .contains(&"resource watch re-established".to_owned())
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn a_list_that_does_not_come_is_a_warning_at_once() {
    let log = Log::default();
    let _listening = log.listen();
    let fake = with_pods(1);
    fake.with("Pod", |kind| {
        kind.refused = Some((500, "etcd is unavailable".to_owned()));
    });
    let watch = fake.watch();
    until("the list of pods has failed", || {
        watch.unready().as_deref() == Some("waiting for the initial list of pods")
    })
    .await;
    let lost = |it: &String| it == "failed to watch resource";
    assert!(log.told(Level::WARN).iter().any(lost));
}

#[tokio::test(start_paused = true)]
async fn a_connection_that_says_nothing_is_given_up() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    fake.with("Pod", |kind| kind.silent = true);
    fake.requests();
    fake.put("Pod", "db/unheard", pod());
    for _ in 0..110 {
        pass(1).await;
        assert_eq!(unavailable(&watch), "");
    }
    assert!(fake.requests().iter().any(|it| it.contains("/pods?watch")));
    assert_eq!(pods(&watch), ["pg-0", "unheard"]);
}

/// Starts watching a cluster, then adds a pod without a watch event.
async fn with_an_unheard_pod() -> (Fake, Arc<Watch>) {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    let mut unheard = pod();
    unheard["metadata"]["name"] = json!("unheard");
    unheard["metadata"]["namespace"] = json!("db");
    let name = ("db".to_owned(), "unheard".to_owned());
    // Watches opened after the pod was created do not report it either, as behind a proxy that
    // buffers responses.
    fake.with("Pod", |kind| {
        kind.silent = true;
        kind.objects.insert(name, unheard);
    });
    (fake, watch)
}

#[tokio::test(start_paused = true)]
async fn what_no_watch_tells_is_listed() {
    let (_fake, watch) = with_an_unheard_pod().await;
    until("listed", || pods(&watch) == ["pg-0", "unheard"]).await;
    assert_eq!(unavailable(&watch), "");
}

/// Ends silent watches with `end`, long before their silence would time out, and asserts that the
/// new pod is still found.
async fn hides_no_change(end: fn(&Fake)) {
    let (fake, watch) = with_an_unheard_pod().await;
    for _ in 0..3 {
        pass(30).await;
        end(&fake);
        assert_eq!(unavailable(&watch), "");
    }
    assert_eq!(pods(&watch), ["pg-0", "unheard"]);
}

#[tokio::test(start_paused = true)]
async fn watches_that_are_cut_off_before_their_first_event_hide_no_change() {
    hides_no_change(Fake::cut).await;
}

#[tokio::test(start_paused = true)]
async fn watches_that_end_before_their_time_and_their_first_event_hide_no_change() {
    hides_no_change(Fake::hang_up).await;
}

#[tokio::test(start_paused = true)]
async fn after_a_backup_of_the_cluster_was_put_back_it_is_listed_again() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    // A watch from a future `resourceVersion` receives no events.
    fake.with("Pod", |kind| kind.silent = true);
    fake.rewind();
    fake.put("Pod", "db/late", pod());
    until("listed", || pods(&watch) == ["late", "pg-0"]).await;
}

#[tokio::test(start_paused = true)]
async fn what_was_not_seen_for_longer_than_the_bound_is_not_judged_by() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    // One hour plus half the bookmark interval.
    pass(3630).await;
    assert_eq!(unavailable(&watch), "");
    fake.down(true);
    pass(50).await;
    assert_eq!(unavailable(&watch), "");
    pass(80).await;
    let why = unavailable(&watch);
    assert!(why.contains(" is stale: last synced 2m"), "{why}");
    assert!(why.ends_with(" ago, limit is 2m"), "{why}");
    assert_eq!(watch.unready(), Some(why));
    fake.down(false);
    ready(&watch).await;
    assert_eq!(unavailable(&watch), "");
}

/// Returns a watch after an outage of `seconds` during which a pod was created. The API server
/// takes five seconds to report the expired `resourceVersion`, and holds back the later pages of
/// lists.
async fn after_an_outage(seconds: u64) -> (Fake, Arc<Watch>) {
    let fake = with_pods(2);
    fake.pages_of(1);
    let watch = fake.watch();
    ready(&watch).await;
    fake.down(true);
    pass(seconds).await;
    fake.put("Pod", "db/pg-2", pod());
    fake.expire("Pod");
    fake.with("Pod", |kind| kind.ponders = Duration::from_secs(5));
    fake.hold_pages(true);
    fake.down(false);
    (fake, watch)
}

#[tokio::test(start_paused = true)]
async fn what_was_known_before_an_outage_is_not_judged_by_while_it_is_listed_anew() {
    let (fake, watch) = after_an_outage(600).await;
    for _ in 0..500 {
        tokio::time::sleep(Duration::from_millis(100)).await;
        assert_ne!(unavailable(&watch), "");
    }
    fake.hold_pages(false);
    until("listed", || pods(&watch).len() == 3).await;
}

#[tokio::test(start_paused = true)]
async fn a_watch_whose_position_is_objected_to_was_no_sign_of_life() {
    let (_fake, watch) = after_an_outage(70).await;
    pass(60).await;
    let why = unavailable(&watch);
    assert!(why.contains("pods is stale: last synced 2m"), "{why}");
}

#[tokio::test(start_paused = true)]
async fn watches_that_begin_well_and_then_fail_hide_no_change() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    let failure = json!({"kind": "Status", "code": 500, "message": "internal error"});
    fake.with("Pod", |kind| kind.objection = Some(failure));
    fake.cut();
    fake.put("Pod", "db/late", pod());
    for _ in 0..600 {
        pass(1).await;
        assert_eq!(unavailable(&watch), "");
    }
    assert_eq!(pods(&watch), ["late", "pg-0"]);
}

#[tokio::test(start_paused = true)]
async fn after_an_outage_the_first_watch_that_is_back_has_the_others_follow() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    let is_watching = |health: &Health| health.state == State::Watching;
    for _ in 0..10 {
        pass(60).await;
        fake.down(true);
        pass(300).await;
        fake.expire("Pod");
        fake.down(false);
        until("one watch has reconnected", || {
            watch.health().iter().any(is_watching)
        })
        .await;
        pass(5).await;
        assert_eq!(unavailable(&watch), "");
    }
}

#[tokio::test(start_paused = true)]
async fn an_api_server_that_is_slow_to_begin_watches_is_asked_for_few_at_a_time() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    pass(30).await;
    fake.requests();
    fake.busy(true);
    fake.cut();
    pass(20).await;
    let requests = fake.requests();
    let waiting = requests.iter().filter(|it| it.contains("?watch"));
    assert_eq!(waiting.count(), 4, "{requests:?}");
    assert!(watch.health().len() > 4);
    fake.busy(false);
    pass(2).await;
    assert!(watch.health().iter().all(|it| it.state == State::Watching));
}

#[tokio::test(start_paused = true)]
async fn watches_that_are_cut_off_again_and_again_do_not_keep_each_other_from_waiting() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    fake.requests();
    for _ in 0..600 {
        fake.cut();
        pass(1).await;
    }
    let requests = fake.requests();
    let begun = requests.iter().filter(|it| it.contains("/pods?watch"));
    // One every 15 seconds, plus a few while the backoff grows.
    assert!(begun.count() < 100);
}

#[tokio::test(start_paused = true)]
async fn an_object_that_is_nested_too_deep_hides_neither_itself_nor_others() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    fake.requests();
    let mut deep = pod();
    deep["spec"]["kept"] = (0..130).fold(json!(1), |within, _| json!([within]));
    fake.put("Pod", "db/deep", deep);
    fake.put("Pod", "db/late", pod());
    until("seen", || pods(&watch) == ["deep", "late", "pg-0"]).await;
    let lists = fake.requests();
    assert!(!lists.iter().any(|it| it.contains("limit=")), "{lists:?}");
    fake.expire("Pod");
    fake.put("Pod", "db/new", pod());
    until("listed", || pods(&watch) == ["deep", "late", "new", "pg-0"]).await;
}

#[tokio::test(start_paused = true)]
async fn what_cannot_be_read_is_listed_again_and_counts_as_unseen_until_that_works() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    fake.garble("Pod");
    fake.put("Pod", "db/new", pod());
    until("listed", || pods(&watch) == ["new", "pg-0"]).await;
    let bad = ("db".to_owned(), "bad".to_owned());
    fake.with("Pod", |kind| {
        kind.objects.insert(bad.clone(), json!([]));
    });
    fake.garble("Pod");
    pass(200).await;
    let why = unavailable(&watch);
    assert!(
        why.starts_with("cache of pods is stale: last synced "),
        "{why}"
    );
    fake.with("Pod", |kind| {
        kind.objects.remove(&bad);
    });
    ready(&watch).await;
    assert_eq!(unavailable(&watch), "");
}

#[tokio::test(start_paused = true)]
async fn a_bound_that_is_shorter_than_the_time_between_bookmarks_is_kept_all_the_same() {
    let fake = with_pods(1);
    let staleness = Duration::from_secs(10);
    let watch = fake.watch_with(Settings {
        staleness,
        ..Settings::default()
    });
    ready(&watch).await;
    for _ in 0..300 {
        pass(1).await;
        assert_eq!(unavailable(&watch), "");
    }
    fake.down(true);
    pass(11).await;
    let why = unavailable(&watch);
    assert!(why.ends_with(" ago, limit is 10s"), "{why}");
    fake.down(false);
    ready(&watch).await;
    for _ in 0..300 {
        pass(1).await;
        assert_eq!(unavailable(&watch), "");
    }
}

#[tokio::test(start_paused = true)]
async fn a_kind_that_may_not_be_listed_is_told_and_tried_again() {
    let fake = with_pods(1);
    let forbidden = (403, "poddisruptionbudgets.policy is forbidden".to_owned());
    fake.with("PodDisruptionBudget", |kind| kind.refused = Some(forbidden));
    let watch = fake.watch();
    ready(&watch).await;
    let why = "firebreak is forbidden to list poddisruptionbudgets.policy: grant the RBAC verbs list and watch";
    let unlisted = State::Unlisted(why.to_owned());
    assert!(is(&watch, "PodDisruptionBudget", &unlisted));
    pass(600).await;
    assert_eq!(unavailable(&watch), "");
    fake.with("PodDisruptionBudget", |kind| kind.refused = None);
    until("granted", || {
        is(&watch, "PodDisruptionBudget", &State::Watching)
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn an_api_server_that_starts_and_knows_nobodys_rights_yet_makes_nothing_unavailable() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    fake.with("Pod", |kind| kind.refused = Some((403, "no".to_owned())));
    fake.cut();
    for _ in 0..50 {
        pass(1).await;
        assert_eq!(unavailable(&watch), "");
    }
    assert!(matches!(
        health(&watch, "Pod").map(|it| it.state),
        Some(State::Lost(_))
    ));
    fake.with("Pod", |kind| kind.refused = None);
    until("permitted again", || is(&watch, "Pod", &State::Watching)).await;
    fake.with("Pod", |kind| kind.refused = Some((403, "no".to_owned())));
    fake.cut();
    pass(120).await;
    let why = "firebreak is forbidden to list pods: grant the RBAC verbs list and watch";
    assert!(unavailable(&watch).contains(why), "{}", unavailable(&watch));
}

#[tokio::test(start_paused = true)]
async fn a_kind_that_is_refused_for_long_does_not_take_the_rest_with_it() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    let broken = (500, "conversion webhook failed".to_owned());
    fake.with("PodDisruptionBudget", |kind| kind.refused = Some(broken));
    fake.cut();
    let why = "poddisruptionbudgets.policy cannot be listed: 500: conversion webhook failed";
    let unlisted = State::Unlisted(why.to_owned());
    until("unlisted", || is(&watch, "PodDisruptionBudget", &unlisted)).await;
    pass(600).await;
    assert_eq!(unavailable(&watch), "");
    fake.with("PodDisruptionBudget", |kind| kind.refused = None);
    until("back", || {
        is(&watch, "PodDisruptionBudget", &State::Watching)
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn kinds_come_and_go_while_it_runs() {
    let fake = with_pods(1);
    let watch = fake.watch();
    ready(&watch).await;
    assert_eq!(health(&watch, "PodChaos"), None);
    fake.serve("chaos-mesh.org/v1alpha1", "PodChaos", "podchaos");
    let chaos = json!({"spec": {"action": "pod-failure", "mode": "one", "duration": "1h",
        "selector": {"namespaces": ["db"]}}});
    fake.put("PodChaos", "db/live", chaos);
    until("the experiment is live", || {
        view(&watch).inventory.active().len() == 1
    })
    .await;
    assert!(is(&watch, "PodChaos", &State::Watching));
    fake.withdraw("PodChaos");
    until("the experiment is removed", || {
        view(&watch).inventory.active().is_empty()
    })
    .await;
    until("the watch has stopped", || {
        health(&watch, "PodChaos").is_none()
    })
    .await;
    assert_eq!(watch.unready(), None);
}

fn kill() -> Object {
    let value = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "kill", "namespace": "db"},
        "spec": {"action": "pod-kill", "mode": "one", "selector": {"namespaces": ["db"]}}});
    Object::new(value).unwrap()
}

fn verdict(watch: &Watch) -> Verdict {
    let View {
        inventory,
        policies,
    } = view(watch);
    let request = firebreak::request::Request::create(kill(), firebreak::request::User::default());
    judge(&inventory, &policies, &request, now())
}

fn decision(watch: &Watch) -> Decision {
    verdict(watch).decision
}

#[tokio::test(start_paused = true)]
async fn a_policy_that_denies_may_have_come_while_the_cluster_was_out_of_sight() {
    let fake = with_pods(1);
    let watch = fake.watch();
    for known in ["no policy", "a policy that denies nothing"] {
        ready(&watch).await;
        assert_eq!(decision(&watch), Decision::Allow, "{known}");
        fake.down(true);
        pass(200).await;
        let denied = verdict(&watch);
        let reasons: Vec<Reason> = denied.violations.iter().map(|it| it.reason).collect();
        assert_eq!(reasons, [Reason::InventoryUnavailable], "{known}");
        assert_eq!(denied.decision, Decision::Deny, "{known}");
        fake.down(false);
        ready(&watch).await;
        let audit = json!({"spec": {"enforcement": "Audit", "limits": {"maxPods": 0}}});
        fake.put("BlastRadiusPolicy", "audit", audit);
        until("seen", || !view(&watch).policies.is_empty()).await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_policy_of_the_cluster_that_is_broken_forbids_everything_until_it_is_mended() {
    let fake = with_pods(2);
    let watch = fake.watch();
    assert_eq!(decision(&watch), Decision::Deny, "before the initial list");
    ready(&watch).await;
    assert_eq!(decision(&watch), Decision::Allow);
    let broken = json!({"spec": {"limits": {"maxPod": 3}}});
    fake.put("BlastRadiusPolicy", "typo", broken);
    until("denied", || decision(&watch) == Decision::Deny).await;
    let mended = json!({"spec": {"enforcement": "Audit", "limits": {"maxPods": 3}}});
    fake.put("BlastRadiusPolicy", "typo", mended);
    until("allowed", || decision(&watch) == Decision::Allow).await;
    let strict = json!({"spec": {"limits": {"maxPods": 0}}});
    fake.put("BlastRadiusPolicy", "strict", strict);
    until("denied again", || decision(&watch) == Decision::Deny).await;
    fake.delete("BlastRadiusPolicy", "strict");
    until("allowed again", || decision(&watch) == Decision::Allow).await;
}

/// Returns a cluster with a policy that denies all chaos.
fn with_strict_policy() -> Fake {
    let fake = with_pods(2);
    let strict = json!({"spec": {"limits": {"maxPods": 0}}});
    fake.put("BlastRadiusPolicy", "strict", strict);
    fake
}

#[tokio::test(start_paused = true)]
async fn an_api_server_that_has_only_just_begun_takes_no_policy_away() {
    let fake = with_strict_policy();
    fake.begins(true);
    let watch = fake.watch();
    for _ in 0..120 {
        pass(1).await;
        assert_eq!(
            decision(&watch),
            Decision::Deny,
            "before discovery returns any group"
        );
    }
    fake.begins(false);
    ready(&watch).await;
    assert_eq!(decision(&watch), Decision::Deny);
    fake.begins(true);
    // A new CRD triggers API discovery.
    fake.put(
        "CustomResourceDefinition",
        "podchaos.chaos-mesh.org",
        json!({}),
    );
    for _ in 0..30 {
        pass(1).await;
        assert_eq!(
            decision(&watch),
            Decision::Deny,
            "while discovery returns no groups"
        );
        assert!(is(&watch, "BlastRadiusPolicy", &State::Watching));
    }
    fake.begins(false);
    fake.withdraw("BlastRadiusPolicy");
    until("the policy is removed", || {
        decision(&watch) == Decision::Allow
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn a_group_that_once_did_not_say_all_that_it_serves_loses_nothing_that_it_said() {
    let fake = with_strict_policy();
    fake.falters("firebreak.dev");
    let watch = fake.watch();
    ready(&watch).await;
    let is_policy = |it: &Served| it.kind == "BlastRadiusPolicy";
    let count = |count: &mut usize, _: Object| *count += 1;
    let seen = read(&fake.client(), is_policy, count).await.unwrap();
    let counts: Vec<Result<usize, String>> = seen.into_iter().map(|it| it.objects).collect();
    assert_eq!(counts, [Ok(1)]);
    fake.falters("");
    // Discovery is repeated within five minutes.
    for _ in 0..310 {
        pass(1).await;
        assert_eq!(decision(&watch), Decision::Deny);
    }
}

#[tokio::test(start_paused = true)]
async fn a_group_that_did_not_say_all_that_it_serves_is_asked_again_soon() {
    let fake = with_pods(1);
    fake.falters("apps");
    let watch = fake.watch();
    pass(10).await;
    let why = unavailable(&watch);
    assert!(why.contains(" of apps cannot be listed"), "{why}");
    fake.falters("");
    pass(60).await;
    assert_eq!(unavailable(&watch), "");
}

#[tokio::test(start_paused = true)]
async fn a_policy_holds_while_its_kind_comes_to_be_served_in_another_version() {
    let fake = with_strict_policy();
    fake.serve("firebreak.dev/v1alpha1", "Exemption", "exemptions");
    let watch = fake.watch();
    ready(&watch).await;
    // Wait until no discovery is pending.
    pass(30).await;
    for kind in ["BlastRadiusPolicy", "Exemption"] {
        fake.with(kind, |kind| kind.version = "v1beta1".to_owned());
    }
    fake.put(
        "CustomResourceDefinition",
        "exemptions.firebreak.dev",
        json!({}),
    );
    // Discovery runs one second later, and everything after it takes no virtual time.
    tokio::time::sleep(Duration::from_millis(500)).await;
    tokio::time::advance(Duration::from_millis(600)).await;
    for _ in 0..3000 {
        assert_eq!(decision(&watch), Decision::Deny);
        tokio::task::yield_now().await;
    }
    let listed = |it: &String| it.contains("/v1beta1/blastradiuspolicies?limit=");
    assert!(fake.requests().iter().any(listed));
}

#[tokio::test(start_paused = true)]
async fn policies_that_may_not_be_listed_forbid_everything() {
    let fake = with_pods(1);
    let forbidden = (403, "no".to_owned());
    fake.with("BlastRadiusPolicy", |kind| kind.refused = Some(forbidden));
    let watch = fake.watch();
    until("settled", || {
        matches!(
            health(&watch, "BlastRadiusPolicy").map(|it| it.state),
            Some(State::Unlisted(_))
        )
    })
    .await;
    pass(10).await;
    assert_eq!(decision(&watch), Decision::Deny);
}

#[tokio::test]
async fn it_is_the_same_over_a_socket_and_by_a_kubeconfig() {
    let fake = with_pods(3);
    let config = fake.listen().await;
    let folder = Folder::with(&[("kubeconfig", &config)]);
    let place = Place::Kubeconfig {
        path: Some(folder.path().join("kubeconfig")),
        context: None,
    };
    let access = Access {
        place,
        ..Access::default()
    };
    let client = connect(&access).await.unwrap();
    let (watch, work) = Watch::new(client, Settings::default());
    let work = tokio::spawn(work);
    while watch.unready().is_some() {
        assert!(!work.is_finished());
        tokio::task::yield_now().await;
    }
    assert_eq!(pods(&watch).len(), 3);
    work.abort();
}
