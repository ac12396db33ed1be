//! Recording of admission reviews. A replay gives exactly the same response, and recordings stay
//! within their limits. `UPDATE=1` re-records the reviews that `docs/reference/policies.md` shows.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use firebreak::admit::view::View;
use firebreak::admit::view::judge_with_reservations;
use firebreak::base::object::Object;
use firebreak::base::pseudonymize::Pseudonymizer;
use firebreak::base::request::{Request, User};
use firebreak::cli::commands::replay::case::to_test;
use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::cluster::config::RecordingConfig;
use firebreak::cluster::k8s::review;
use firebreak::cluster::k8s::watch::policies;
use firebreak::cluster::telemetry::metrics::metrics;
use firebreak::guard::judge::{Decision, judge};
use firebreak::guard::ledger::build_reservation;
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::model::inventory::{ClusterCache, Inventory};
use firebreak::server::recording::{JudgeInputs, RecordedReview, Recorder, VerdictInputs};
use firebreak::server::webhook::handlers::ValidatingWebhook;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::docs::report::assert_documented;
use crate::server::webhook::validating::send;
use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::examples::{example_objects, recorded_requests};
use crate::support::shop::assert_output;
use crate::support::source::{root, source};
use crate::support::world::World;

/// Directory of the recorded reviews that the documentation shows.
const DOCUMENTED_REVIEWS: &str = "docs/examples/recordings";

/// Returns a view that retains its source objects for recording, with the default policies.
pub(crate) fn view(world: Vec<Object>) -> View {
    let mut cluster = ClusterCache::recording();
    let parsed = ManifestReader::default().read_text("policies", BUILT_IN_POLICIES);
    let shipped = parsed.manifests.into_iter().map(|it| it.object);
    for object in world.into_iter().chain(shipped) {
        cluster.put(object);
    }
    View { inventory: cluster.inventory().into(), policies: policies(&cluster).into() }
}

/// Returns the cluster in which the traffic of the chaos tools was recorded.
fn pxc() -> Vec<Object> {
    let list: Value =
        serde_json::from_str(include_str!("../../../data/worlds/pxc-cluster1.json")).unwrap();
    let items = list["items"].as_array().unwrap().iter();
    items.map(|it| Object::new(it.clone()).unwrap()).collect()
}

pub(crate) fn recording_in(dir: &Path) -> RecordingConfig {
    RecordingConfig { folder: dir.to_owned(), most: 1 << 30, hashed: false }
}

/// Sends a review to a recording webhook, waits until it is recorded, and returns the response.
pub(crate) async fn send_and_record(
    view: &View,
    recording: &RecordingConfig,
    review: &Value,
    now: Timestamp,
) -> Value {
    let (recorder, task) = Recorder::new(recording.clone());
    let guard = ValidatingWebhook {
        recorder: Some(recorder),
        ..ValidatingWebhook::new(Arc::new(view.clone()), Arc::new(move || now))
    };
    let (_, body) = send(Arc::new(guard), review.to_string()).await;
    // The webhook has been dropped, so the recorder task terminates.
    task.await;
    let mut response: Value = serde_json::from_str(&body).unwrap();
    response["response"].take()
}

fn read_recordings(dir: &Path) -> Vec<RecordedReview> {
    let mut paths: Vec<PathBuf> = match fs::read_dir(dir) {
        Ok(files) => files.map(|it| it.unwrap().path()).collect(),
        Err(_) => Vec::new(),
    };
    paths.sort();
    let recorded =
        |path: &PathBuf| RecordedReview::read(&fs::read_to_string(path).unwrap()).unwrap();
    paths.iter().map(recorded).collect()
}

/// Returns the reviews of the examples.
fn example_reviews() -> Vec<Value> {
    let examples = examples::examples().unwrap().into_iter();
    examples.map(|it| it.review).collect()
}

/// Returns the recorded traffic of the chaos tools.
fn traffic() -> Vec<Value> {
    let files = recorded_requests().into_iter();
    files
        .map(|(file, _)| serde_json::from_str(&fs::read_to_string(file).unwrap()).unwrap())
        .collect()
}

/// Sends and records the reviews, each with a unique UID. Returns the recordings.
async fn record_all(
    world: Vec<Object>,
    reviews: Vec<Value>,
    recording: &RecordingConfig,
) -> Vec<RecordedReview> {
    let view = view(world);
    let mut responses = Vec::new();
    for (number, mut review) in reviews.into_iter().enumerate() {
        review["request"]["uid"] = format!("review-{number}").into();
        responses.push(send_and_record(&view, recording, &review, examples::now()).await);
    }
    let recordings = read_recordings(&recording.folder);
    for recorded in &recordings {
        let number: usize = recorded.uid["review-".len()..].parse().unwrap();
        assert_eq!(recorded.review["response"], responses[number], "{}", recorded.uid);
    }
    let judged = responses.iter().filter(|it| it.get("auditAnnotations").is_some());
    assert_eq!(recordings.len(), judged.count(), "every judged review must be recorded");
    recordings
}

fn replay(arguments: &[&str]) -> CommandOutput {
    let mut command = firebreak_command(&["replay"]);
    command.current_dir(root()).args(arguments).output().unwrap().into()
}

#[tokio::test]
async fn replay_reproduces_every_response_exactly() {
    // The traffic has one update of a database that gets a warning, and updates are not replayed.
    let worlds = [
        (example_objects(), example_reviews(), None),
        (pxc(), traffic(), Some("changes spec.backup.pitr.storageName")),
    ];
    for (world, reviews, warning_of_update) in worlds {
        let dir = TempDir::with(&[]);
        let recording = recording_in(&dir.path().join("reviews"));
        let recordings = record_all(world, reviews, &recording).await;
        let count = recordings.len();
        assert!(count > 10, "{count}");
        let full_snapshots = recordings.iter().filter(|recorded| recorded.whole).count();
        assert!(
            full_snapshots * 10 < count,
            "{full_snapshots} of {count} recordings contain the whole cluster"
        );

        let expected = match warning_of_update {
            Some(warning) => {
                let update = recordings.iter().find(|recorded| recorded.beyond.is_some()).unwrap();
                let warnings = update.review["response"]["warnings"].to_string();
                assert!(warnings.contains(warning), "{warnings}");
                format!("{count} recorded: {} unchanged, 0 changed, 1 not replayed\n", count - 1)
            }
            None => format!("{count} recorded: {count} unchanged, 0 changed\n"),
        };
        let output = replay(&[&recording.folder.display().to_string()]);
        assert_output(&output, 0, &[&expected]);
    }
}

#[tokio::test]
async fn denial_by_a_profile_and_its_resource_is_replayed() {
    let profile = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "DatabaseProfile", "metadata": {"name": "tally"},
        "spec": {"members": {"matchLabels": {"app.kubernetes.io/name": "tally"}},
            "resource": {"group": "example.com", "kind": "Tally"},
            "leader": {"expression": "pod.name == resource.status.leader"}}});
    let resource = json!({"apiVersion": "example.com/v1", "kind": "Tally",
        "metadata": {"name": "ledger", "namespace": "shop"}, "status": {"leader": "ledger-2"}});
    let mut world = World::from_yaml(&source("docs/examples/profiles/pods.yaml").text).to_objects();
    world.extend([profile, resource].map(|it| Object::new(it).unwrap()));
    let kill = |pod: &str| {
        let mut review = denied_review();
        review["request"]["object"]["spec"] =
            json!({"action": "pod-kill", "mode": "all", "selector": {"pods": {"shop": [pod]}}});
        review
    };
    for hashed in [false, true] {
        let dir = TempDir::with(&[]);
        let recording = RecordingConfig { hashed, ..recording_in(&dir.path().join("reviews")) };
        let view = view(world.clone());
        for (pod, is_leader) in [("ledger-1", false), ("ledger-2", true)] {
            let mut review = kill(pod);
            review["request"]["uid"] = json!(pod);
            let response = send_and_record(&view, &recording, &review, examples::now()).await;
            assert_eq!(response.to_string().contains("PrimaryAtRisk"), is_leader, "{response}");
        }
        let expected = "2 recorded: 2 unchanged, 0 changed\n";
        assert_output(&dir.run(&["replay", "reviews"]), 0, &[expected]);
        let recordings = read_recordings(&recording.folder);
        assert!(recordings.iter().all(|it| !it.whole && it.beyond.is_none()));
        let cases: Vec<String> = recordings.iter().map(|it| to_test(it).unwrap()).collect();
        let denials = cases.iter().filter(|it| it.contains("PrimaryAtRisk"));
        assert_eq!(denials.count(), 1, "{cases:?}");
    }
}

#[tokio::test]
async fn replay_reproduces_denial_caused_by_stale_policies() {
    let mut cluster = ClusterCache::recording();
    let world = example_objects().into_iter();
    for object in world.filter(|it| it.reference().group != "firebreak.dev") {
        cluster.put(object);
    }
    let observed = cluster.inventory();
    let stale = Inventory::new_unavailable("the pod cache has been stale for 5m");
    let view = View {
        inventory: stale.with_trimmed_objects(observed.trimmed_objects().cloned()).into(),
        policies: policies(&cluster).outdated().into(),
    };
    let dir = TempDir::with(&[]);
    let recording = recording_in(&dir.path().join("reviews"));
    let response = send_and_record(&view, &recording, &denied_review(), examples::now()).await;
    assert_eq!(response["allowed"], false);
    let expected = "1 recorded: 1 unchanged, 0 changed\n";
    let output = replay(&[&recording.folder.display().to_string()]);
    assert_output(&output, 0, &[expected]);
}

#[tokio::test]
async fn recorded_denial_converts_to_passing_test_case() {
    let dir = TempDir::with(&[]);
    let recording = recording_in(&dir.path().join("reviews"));
    for recorded in record_all(example_objects(), example_reviews(), &recording).await {
        assert_eq!(recorded.beyond, None, "{}", recorded.uid);
    }
    let recordings = read_recordings(&recording.folder);
    let denied = recordings.iter().filter(|it| it.review["response"]["allowed"] == false);
    let mut cases = 0;
    for recorded in denied {
        let text = to_test(recorded).unwrap_or_else(|error| panic!("{}: {error:#}", recorded.uid));
        dir.add(&format!("cases/{}.md", recorded.uid), &text);
        cases += 1;
    }
    assert!(cases > 10, "{cases}");
    let expected = format!("{cases} run: {cases} passed, 0 failed\n");
    assert_output(&dir.run(&["test", "cases"]), 0, &[&expected]);
    let unknown = dir.run(&["replay", "reviews", "--case", "missing"]);
    assert_output(
        &unknown,
        2,
        &["--case \"missing\": review not found, expected a UID listed by `firebreak replay`"],
    );
}

#[tokio::test]
async fn recording_includes_other_reservations() {
    let dir = TempDir::with(&[]);
    let view = view(example_objects());
    let chaos = |name: &str| {
        Object::new(json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": name, "namespace": "percona"},
            "spec": {"action": "pod-failure", "mode": "one", "duration": "5m",
                "selector": {"labelSelectors": {"app.kubernetes.io/component": "pxc"}}}}))
        .unwrap()
    };
    let now = examples::now();
    let first = Request::create(chaos("first"), User::named("engineer"));
    let verdict = judge(&view.inventory, &view.policies, &first, now);
    let others = vec![build_reservation(&first, &verdict, &view.inventory, now).unwrap()];
    let body = examples::review(&chaos("second"), "second").to_string();
    let (_, second) = review::read(body.as_bytes()).unwrap();
    let verdict = judge_with_reservations(&view, &second, now, &others);
    let alone = judge(&view.inventory, &view.policies, &second, now);
    assert_eq!(verdict.decision, Decision::Deny);
    assert_ne!(verdict.explain(), alone.explain());
    let (recorder, task) = Recorder::new(recording_in(dir.path()));
    let judged = Ok(JudgeInputs { view, others });
    recorder.record(body.into_bytes(), verdict, VerdictInputs { now, judged });
    drop(recorder);
    task.await;
    let recordings = read_recordings(dir.path());
    assert_eq!((recordings.len(), &recordings[0].beyond), (1, &None));
    assert_output(&dir.run(&["replay", "."]), 0, &["1 unchanged"]);
}

#[tokio::test]
async fn replay_with_other_policies_reports_differences() {
    let dir = TempDir::with(&[(
        "policy.yaml",
        "apiVersion: firebreak.dev/v1alpha1\n\
        kind: BlastRadiusPolicy\nmetadata: {name: baseline}\nspec: {enforcement: Audit, limits: {maxPods: 9}}\n",
    )]);
    let review = denied_review();
    send_and_record(
        &view(example_objects()),
        &recording_in(&dir.path().join("reviews")),
        &review,
        examples::now(),
    )
    .await;
    let output = dir.run(&["replay", "reviews", "--policy", "policy.yaml"]);
    assert_output(&output, 1, &["  -Deny\n", "  +Allow\n", "1 recorded: 0 unchanged, 1 changed\n"]);
    dir.add("reviews/other.json", "{}");
    let json = dir.run(&["replay", "reviews", "--policy", "policy.yaml", "-o", "json"]);
    let report = json.json();
    assert_eq!((json.code, &report["results"][0]["outcome"]), (Some(2), &json!("Different")));
    assert_documented(
        "docs/reference/output-formats.md",
        "## `replay --format json`",
        &[],
        &[report],
    );
}

#[test]
fn replay_fails_if_no_review_can_be_replayed() {
    let dir = TempDir::with(&[]);
    let documented_dir = fs::read_dir(root().join(DOCUMENTED_REVIEWS)).unwrap();
    let texts: Vec<String> =
        documented_dir.map(|it| fs::read_to_string(it.unwrap().path()).unwrap()).collect();
    for (number, text) in texts.iter().enumerate() {
        let mut recorded: Value = serde_json::from_str(text).unwrap();
        recorded["beyond"] = json!("the reservations could not be read");
        dir.add(&format!("reviews/{number}.json"), &recorded.to_string());
    }
    let none = "2 recorded: 0 unchanged, 0 changed, 2 not replayed\n";
    assert_output(&dir.run(&["replay", "reviews"]), 2, &[none]);
    dir.add("reviews/judged.json", &texts[0]);
    let one = "3 recorded: 1 unchanged, 0 changed, 2 not replayed\n";
    assert_output(&dir.run(&["replay", "reviews"]), 0, &[one]);
    let missing = dir.run(&["replay", "reviews", "reviews/other.json"]);
    assert_output(&missing, 2, &["\"reviews/other.json\" does not exist"]);
}

/// Returns a review that kills every member of a database.
pub(crate) fn denied_review() -> Value {
    let object = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "kill-all", "namespace": "percona"},
        "spec": {"action": "pod-kill", "mode": "all",
            "selector": {"labelSelectors": {"app.kubernetes.io/component": "pxc"}}}});
    examples::review(&Object::new(object).unwrap(), "kill-all")
}

/// Returns the size of each file in a directory, sorted by name.
fn file_sizes(dir: &Path) -> Vec<u64> {
    let files = fs::read_dir(dir).unwrap().map(|it| it.unwrap());
    let mut files: Vec<_> = files.map(|it| (it.path(), it.metadata().unwrap().len())).collect();
    files.sort();
    files.into_iter().map(|(_, bytes)| bytes).collect()
}

#[tokio::test]
async fn oldest_recordings_and_partial_files_are_removed() {
    let dir = TempDir::with(&[("half.part", "{\"version\": ")]);
    let view = view(example_objects());
    let mut recording = recording_in(dir.path());
    let mut now = examples::now();
    for round in 0..8 {
        now += SignedDuration::from_secs(1);
        send_and_record(&view, &recording, &denied_review(), now).await;
        let sizes = file_sizes(dir.path());
        if round == 0 {
            assert_eq!(sizes.len(), 1, "the partial file must be removed");
            recording.most = sizes[0] * 7 / 2;
        }
        assert!(sizes.iter().sum::<u64>() <= recording.most);
    }
    let recordings = read_recordings(dir.path());
    let ages: Vec<i64> = recordings.iter().map(|it| (now - it.now).get_seconds()).collect();
    assert_eq!(ages, [2, 1, 0]);
    for file in fs::read_dir(dir.path()).unwrap() {
        let mode = file.unwrap().metadata().unwrap().permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
    }
}

/// Whether recording a review has failed in this process.
fn recording_has_failed() -> bool {
    let failed = "firebreak_recorded_reviews_total{outcome=\"Failed\"}";
    metrics().encode().contains(failed)
}

#[tokio::test]
async fn write_failure_does_not_block_responses_and_recording_resumes() {
    let dir = TempDir::with(&[("reviews", "a file in place of the directory")]);
    let blocked_path = dir.path().join("reviews");
    let (recorder, task) = Recorder::new(recording_in(&blocked_path));
    let task = tokio::spawn(task);
    let guard = Arc::new(ValidatingWebhook {
        recorder: Some(recorder),
        ..ValidatingWebhook::new(Arc::new(view(example_objects())), Arc::new(examples::now))
    });
    let (_, body) = send(Arc::clone(&guard), denied_review().to_string()).await;
    assert!(body.contains("\"allowed\":false"), "{body}");
    let failure = async {
        while !recording_has_failed() {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    };
    tokio::time::timeout(Duration::from_mins(2), failure).await.unwrap();
    fs::remove_file(&blocked_path).unwrap();
    send(guard, denied_review().to_string()).await;
    task.await.unwrap();
    assert_eq!(read_recordings(&blocked_path).len(), 1);
}

/// Returns all alphanumeric tokens in the strings of a JSON value.
fn tokens(value: &Value) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let mut waiting = vec![value];
    while let Some(value) = waiting.pop() {
        match value {
            Value::String(text) => {
                let parts = text.split(|it: char| !it.is_ascii_alphanumeric());
                found.extend(parts.map(str::to_owned));
            }
            Value::Array(entries) => waiting.extend(entries),
            Value::Object(fields) => waiting.extend(fields.values()),
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }
    found
}

#[tokio::test]
async fn pseudonymized_recording_leaks_no_names_and_keeps_decision() {
    let dirs = [TempDir::with(&[]), TempDir::with(&[])];
    let plain = recording_in(dirs[0].path());
    let hashed = RecordingConfig { hashed: true, ..recording_in(dirs[1].path()) };
    let view = view(example_objects());
    for (number, mut review) in example_reviews().into_iter().enumerate() {
        review["request"]["uid"] = format!("review-{number}").into();
        send_and_record(&view, &plain, &review, examples::now()).await;
        send_and_record(&view, &hashed, &review, examples::now()).await;
    }
    let plain = read_recordings(&plain.folder);
    let hashed = read_recordings(&hashed.folder);
    assert_eq!(plain.len(), hashed.len());
    let hashing = Pseudonymizer::new("any");
    for (plain, hashed) in plain.iter().zip(&hashed) {
        assert_eq!(hashed.beyond, None, "{}", plain.uid);
        let allowed = |recorded: &RecordedReview| recorded.review["response"]["allowed"].clone();
        assert_eq!(allowed(plain), allowed(hashed), "{}", plain.uid);
        // The response contains firebreak's own messages, whose words may coincide with object
        // names.
        let mut serialized = serde_json::to_value(hashed).unwrap();
        let response = tokens(&serialized["review"]["response"].take());
        let remaining = tokens(&serialized);
        let object = &plain.review["request"]["object"];
        let names = tokens(&json!([plain.world, object])).into_iter();
        let names = names.filter(|it| it.len() > 4 && hashing.text(it) != *it);
        let names: Vec<String> = names.collect();
        assert!(!names.is_empty());
        let own = tokens(&object["metadata"]);
        let is_leaked =
            |it: &&String| remaining.contains(*it) || own.contains(*it) && response.contains(*it);
        let remaining: Vec<&String> = names.iter().filter(is_leaked).collect();
        assert!(remaining.is_empty(), "{}: {remaining:?}", plain.uid);
    }
}

#[tokio::test]
async fn documented_reviews_exist() {
    let documented_dir = root().join(DOCUMENTED_REVIEWS);
    if std::env::var_os("UPDATE").is_some() {
        let _ = fs::remove_dir_all(&documented_dir);
        let view = view(example_objects());
        let mut one = denied_review();
        one["request"]["uid"] = "b7a0d7f2".into();
        one["request"]["name"] = "kill-one".into();
        one["request"]["object"]["metadata"]["name"] = "kill-one".into();
        one["request"]["object"]["spec"]["mode"] = "one".into();
        let mut all = denied_review();
        all["request"]["uid"] = "5c1e0a94".into();
        let later = examples::now() + SignedDuration::from_secs(90);
        send_and_record(&view, &recording_in(&documented_dir), &all, examples::now()).await;
        send_and_record(&view, &recording_in(&documented_dir), &one, later).await;
    }
    assert_eq!(read_recordings(&documented_dir).len(), 2);
}
