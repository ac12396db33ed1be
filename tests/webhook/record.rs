//! Recording of admission reviews. A replay gives exactly the same response, and recordings stay
//! within their limits. `UPDATE=1` re-records the reviews that `docs/replay.md` shows.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use firebreak::cli::examples;
use firebreak::cli::inputs::DEFAULT_POLICIES;
use firebreak::cli::inputs::manifest::Reader;
use firebreak::cli::replay::case::case;
use firebreak::config::Recording;
use firebreak::hashed::Hashing;
use firebreak::inventory::{Cluster, Inventory};
use firebreak::judge::{Decision, judge};
use firebreak::k8s::view::View;
use firebreak::k8s::watch::policies;
use firebreak::ledger::reservation;
use firebreak::object::Object;
use firebreak::request::{Request, User};
use firebreak::telemetry::metrics::metrics;
use firebreak::webhook::handlers::Guard;
use firebreak::webhook::record::{Basis, Judged, Page, Recorder};
use firebreak::webhook::reservations::judge_beside;
use firebreak::webhook::review;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use crate::docs::report::documented;
use crate::inventory::facts::example_world;
use crate::support::command::{Ended, Folder, program};
use crate::support::shop::assert_ends;
use crate::support::source::root;
use crate::webhook::validating::send;

/// Directory of the recorded reviews that the documentation shows.
const SHOWN: &str = "tests/data/recorded";

/// Returns a view that retains its source objects for recording, with the default policies.
fn view(world: Vec<Object>) -> View {
    let mut cluster = Cluster::recording();
    let policies_of = Reader::default().read_text("policies", DEFAULT_POLICIES);
    let shipped = policies_of.manifests.into_iter().map(|it| it.object);
    for object in world.into_iter().chain(shipped) {
        cluster.put(object);
    }
    View {
        inventory: cluster.inventory().into(),
        policies: policies(&cluster).into(),
    }
}

/// Returns the cluster in which the traffic of the chaos tools was recorded.
fn pxc() -> Vec<Object> {
    let list: Value =
        serde_json::from_str(include_str!("../data/worlds/pxc-cluster1.json")).unwrap();
    let items = list["items"].as_array().unwrap().iter();
    items.map(|it| Object::new(it.clone()).unwrap()).collect()
}

fn into(folder: &Path) -> Recording {
    Recording {
        folder: folder.to_owned(),
        most: 1 << 30,
        hashed: false,
    }
}

/// Sends a review to a recording webhook, waits until it is recorded, and returns the response.
async fn ask(view: &View, recording: &Recording, (review, now): (&Value, Timestamp)) -> Value {
    let (recorder, work) = Recorder::of(recording.clone());
    let guard = Guard {
        recorder: Some(recorder),
        ..Guard::new(Arc::new(view.clone()), Arc::new(move || now))
    };
    let (_, body) = send(Arc::new(guard), review.to_string()).await;
    // The webhook has been dropped, so the recorder task terminates.
    work.await;
    let mut answer: Value = serde_json::from_str(&body).unwrap();
    answer["response"].take()
}

fn pages(folder: &Path) -> Vec<Page> {
    let mut paths: Vec<PathBuf> = match fs::read_dir(folder) {
        Ok(files) => files.map(|it| it.unwrap().path()).collect(),
        Err(_) => Vec::new(),
    };
    paths.sort();
    let page = |path: &PathBuf| Page::read(&fs::read_to_string(path).unwrap()).unwrap();
    paths.iter().map(page).collect()
}

/// Returns the reviews of the examples.
fn examples_of() -> Vec<Value> {
    let examples = examples::examples().unwrap().into_iter();
    examples.map(|it| it.review).collect()
}

/// Returns the recorded traffic of the chaos tools.
fn traffic() -> Vec<Value> {
    let files = crate::judge::recorded_traffic::recorded().into_iter();
    files
        .map(|(file, _)| serde_json::from_str(&fs::read_to_string(file).unwrap()).unwrap())
        .collect()
}

/// Sends and records the reviews, each with a unique UID. Returns the number of recordings.
async fn record_all(world: Vec<Object>, reviews: Vec<Value>, recording: &Recording) -> usize {
    let view = view(world);
    let mut answers = Vec::new();
    for (number, mut review) in reviews.into_iter().enumerate() {
        review["request"]["uid"] = format!("review-{number}").into();
        answers.push(ask(&view, recording, (&review, examples::now())).await);
    }
    let pages = pages(&recording.folder);
    for page in &pages {
        let number: usize = page.uid["review-".len()..].parse().unwrap();
        assert_eq!(page.review["response"], answers[number], "{}", page.uid);
        assert_eq!(page.beyond, None, "{}", page.uid);
    }
    let judged = answers
        .iter()
        .filter(|it| it.get("auditAnnotations").is_some());
    assert_eq!(
        pages.len(),
        judged.count(),
        "every judged review must be recorded"
    );
    pages.len()
}

fn replay(arguments: &[&str]) -> Ended {
    let mut command = program(&["replay"]);
    command
        .current_dir(root())
        .args(arguments)
        .output()
        .unwrap()
        .into()
}

#[tokio::test]
async fn every_answer_follows_from_what_is_recorded_bit_for_bit() {
    let worlds = [(example_world(), examples_of()), (pxc(), traffic())];
    for (world, reviews) in worlds {
        let folder = Folder::with(&[]);
        let recording = into(&folder.path().join("reviews"));
        let count = record_all(world, reviews, &recording).await;
        assert!(count > 10, "{count}");
        let whole = pages(&recording.folder)
            .iter()
            .filter(|it| it.whole)
            .count();
        assert!(
            whole * 10 < count,
            "{whole} of {count} recordings contain the whole cluster"
        );
        let told = format!("{count} recorded: {count} unchanged, 0 changed\n");
        let ended = replay(&[&recording.folder.display().to_string()]);
        assert_ends(&ended, 0, &[&told]);
    }
}

#[tokio::test]
async fn what_is_denied_for_want_of_policies_that_were_seen_follows_from_what_is_recorded_too() {
    let mut cluster = Cluster::recording();
    let world = example_world().into_iter();
    for object in world.filter(|it| it.reference().group != "firebreak.dev") {
        cluster.put(object);
    }
    let seen = cluster.inventory();
    let unseen = Inventory::unlisted("the pod cache has been stale for 5m");
    let view = View {
        inventory: unseen.made_of(seen.excerpts().cloned()).into(),
        policies: policies(&cluster).outdated().into(),
    };
    let folder = Folder::with(&[]);
    let recording = into(&folder.path().join("reviews"));
    let answer = ask(&view, &recording, (&denied(), examples::now())).await;
    assert_eq!(answer["allowed"], false);
    let told = "1 recorded: 1 unchanged, 0 changed\n";
    let ended = replay(&[&recording.folder.display().to_string()]);
    assert_ends(&ended, 0, &[told]);
}

#[tokio::test]
async fn what_is_denied_becomes_a_test_that_passes_at_once() {
    let folder = Folder::with(&[]);
    let recording = into(&folder.path().join("reviews"));
    record_all(example_world(), examples_of(), &recording).await;
    let pages = pages(&recording.folder);
    let denied = pages
        .iter()
        .filter(|it| it.review["response"]["allowed"] == false);
    let mut cases = 0;
    for page in denied {
        let text = case(page).unwrap_or_else(|why| panic!("{}: {why:#}", page.uid));
        folder.add(&format!("cases/{}.md", page.uid), &text);
        cases += 1;
    }
    assert!(cases > 10, "{cases}");
    let told = format!("{cases} run: {cases} passed, 0 failed\n");
    assert_ends(&folder.run(&["test", "cases"]), 0, &[&told]);
    let unknown = folder.run(&["replay", "reviews", "--case", "nobody"]);
    assert_ends(
        &unknown,
        2,
        &["--case \"nobody\": review not found, expected a UID listed by `firebreak replay`"],
    );
}

#[tokio::test]
async fn what_others_had_been_promised_is_recorded_too() {
    let folder = Folder::with(&[]);
    let view = view(example_world());
    let chaos = |name: &str| {
        Object::new(
            json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": name, "namespace": "percona"},
            "spec": {"action": "pod-failure", "mode": "one", "duration": "5m",
                "selector": {"labelSelectors": {"app.kubernetes.io/component": "pxc"}}}}),
        )
        .unwrap()
    };
    let now = examples::now();
    let first = Request::create(chaos("first"), User::named("engineer"));
    let verdict = judge(&view.inventory, &view.policies, &first, now);
    let others = vec![reservation(&first, &verdict, &view.inventory, now).unwrap()];
    let body = examples::review(&chaos("second"), "second").to_string();
    let (_, second) = review::read(body.as_bytes()).unwrap();
    let verdict = judge_beside(&view, (&second, now), &others);
    let alone = judge(&view.inventory, &view.policies, &second, now);
    assert_eq!(verdict.decision, Decision::Deny);
    assert_ne!(verdict.explain(), alone.explain());
    let (recorder, work) = Recorder::of(into(folder.path()));
    let judged = Ok(Judged { view, others });
    recorder.record(body.into_bytes(), verdict, Basis { now, judged });
    drop(recorder);
    work.await;
    let pages = pages(folder.path());
    assert_eq!((pages.len(), &pages[0].beyond), (1, &None));
    assert_ends(&folder.run(&["replay", "."]), 0, &["1 unchanged"]);
}

#[tokio::test]
async fn with_other_policies_it_is_told_what_would_have_been_different() {
    let folder = Folder::with(&[(
        "policy.yaml",
        "apiVersion: firebreak.dev/v1alpha1\n\
        kind: BlastRadiusPolicy\nmetadata: {name: lax}\nspec: {enforcement: Audit, limits: {maxPods: 9}}\n",
    )]);
    let review = denied();
    ask(
        &view(example_world()),
        &into(&folder.path().join("reviews")),
        (&review, examples::now()),
    )
    .await;
    let ended = folder.run(&["replay", "reviews", "--policy", "policy.yaml"]);
    assert_ends(
        &ended,
        1,
        &[
            "  -Deny\n",
            "  +Allow\n",
            "1 recorded: 0 unchanged, 1 changed\n",
        ],
    );
    folder.add("reviews/other.json", "{}");
    let json = folder.run(&["replay", "reviews", "--policy", "policy.yaml", "-o", "json"]);
    let report = json.json();
    assert_eq!(
        (json.code, &report["results"][0]["outcome"]),
        (Some(2), &json!("Different"))
    );
    documented(
        ("docs/replay.md", "## `replay --format json`"),
        &[],
        &[report],
    );
}

#[test]
fn where_no_review_can_be_judged_again_nothing_passes() {
    let folder = Folder::with(&[]);
    let shown = fs::read_dir(root().join(SHOWN)).unwrap();
    let texts: Vec<String> = shown
        .map(|it| fs::read_to_string(it.unwrap().path()).unwrap())
        .collect();
    for (number, text) in texts.iter().enumerate() {
        let mut page: Value = serde_json::from_str(text).unwrap();
        page["beyond"] = json!("the reservations could not be read");
        folder.add(&format!("reviews/{number}.json"), &page.to_string());
    }
    let none = "2 recorded: 0 unchanged, 0 changed, 2 not replayed\n";
    assert_ends(&folder.run(&["replay", "reviews"]), 2, &[none]);
    folder.add("reviews/judged.json", &texts[0]);
    let one = "3 recorded: 1 unchanged, 0 changed, 2 not replayed\n";
    assert_ends(&folder.run(&["replay", "reviews"]), 0, &[one]);
    let missing = folder.run(&["replay", "reviews", "reviews/other.json"]);
    assert_ends(&missing, 2, &["\"reviews/other.json\" does not exist"]);
}

/// Returns a review that kills every member of a database.
fn denied() -> Value {
    let object = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "kill-all", "namespace": "percona"},
        "spec": {"action": "pod-kill", "mode": "all",
            "selector": {"labelSelectors": {"app.kubernetes.io/component": "pxc"}}}});
    examples::review(&Object::new(object).unwrap(), "kill-all")
}

/// Returns the size of each file in a directory, sorted by name.
fn sizes(folder: &Path) -> Vec<u64> {
    let files = fs::read_dir(folder).unwrap().map(|it| it.unwrap());
    let mut files: Vec<_> = files
        .map(|it| (it.path(), it.metadata().unwrap().len()))
        .collect();
    files.sort();
    files.into_iter().map(|(_, bytes)| bytes).collect()
}

#[tokio::test]
async fn the_oldest_make_way_and_what_was_begun_by_one_who_died_is_removed() {
    let folder = Folder::with(&[("half.part", "{\"version\": ")]);
    let view = view(example_world());
    let mut recording = into(folder.path());
    let mut now = examples::now();
    for round in 0..8 {
        now += SignedDuration::from_secs(1);
        ask(&view, &recording, (&denied(), now)).await;
        let sizes = sizes(folder.path());
        if round == 0 {
            assert_eq!(sizes.len(), 1, "the partial file must be removed");
            recording.most = sizes[0] * 7 / 2;
        }
        assert!(sizes.iter().sum::<u64>() <= recording.most);
    }
    let pages = pages(folder.path());
    let kept: Vec<i64> = pages
        .iter()
        .map(|it| (now - it.now).get_seconds())
        .collect();
    assert_eq!(kept, [2, 1, 0]);
    for file in fs::read_dir(folder.path()).unwrap() {
        let mode = file.unwrap().metadata().unwrap().permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
    }
}

/// Whether recording a review has failed in this process.
fn failed() -> bool {
    let failed = "firebreak_recorded_reviews_total{outcome=\"Failed\"}";
    metrics().page().contains(failed)
}

#[tokio::test]
async fn where_nothing_can_be_written_answers_are_given_and_it_goes_on_when_there_is_room_again() {
    let folder = Folder::with(&[("reviews", "a file in place of the directory")]);
    let taken = folder.path().join("reviews");
    let (recorder, work) = Recorder::of(into(&taken));
    let work = tokio::spawn(work);
    let guard = Arc::new(Guard {
        recorder: Some(recorder),
        ..Guard::new(Arc::new(view(example_world())), Arc::new(examples::now))
    });
    let (_, body) = send(Arc::clone(&guard), denied().to_string()).await;
    assert!(body.contains("\"allowed\":false"), "{body}");
    let told = async {
        while !failed() {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    };
    tokio::time::timeout(Duration::from_mins(2), told)
        .await
        .unwrap();
    fs::remove_file(&taken).unwrap();
    send(guard, denied().to_string()).await;
    work.await.unwrap();
    assert_eq!(pages(&taken).len(), 1);
}

/// Returns all alphanumeric tokens in the strings of a JSON value.
fn words(value: &Value) -> BTreeSet<String> {
    let (mut found, mut waiting) = (BTreeSet::new(), vec![value]);
    while let Some(value) = waiting.pop() {
        match value {
            Value::String(text) => {
                let words = text.split(|it: char| !it.is_ascii_alphanumeric());
                found.extend(words.map(str::to_owned));
            }
            Value::Array(entries) => waiting.extend(entries),
            Value::Object(fields) => waiting.extend(fields.values()),
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }
    found
}

#[tokio::test]
async fn with_hashed_names_none_is_left_and_the_decision_is_the_same() {
    let folders = [Folder::with(&[]), Folder::with(&[])];
    let plain = into(folders[0].path());
    let hashed = Recording {
        hashed: true,
        ..into(folders[1].path())
    };
    let view = view(example_world());
    for (number, mut review) in examples_of().into_iter().enumerate() {
        review["request"]["uid"] = format!("review-{number}").into();
        ask(&view, &plain, (&review, examples::now())).await;
        ask(&view, &hashed, (&review, examples::now())).await;
    }
    let (plain, hashed) = (pages(&plain.folder), pages(&hashed.folder));
    assert_eq!(plain.len(), hashed.len());
    let hashing = Hashing::new("any");
    for (plain, hashed) in plain.iter().zip(&hashed) {
        assert_eq!(hashed.beyond, None, "{}", plain.uid);
        let allowed = |page: &Page| page.review["response"]["allowed"].clone();
        assert_eq!(allowed(plain), allowed(hashed), "{}", plain.uid);
        // The response contains firebreak's own messages, whose words may coincide with object
        // names.
        let mut written = serde_json::to_value(hashed).unwrap();
        let response = words(&written["review"]["response"].take());
        let left = words(&written);
        let object = &plain.review["request"]["object"];
        let names = words(&json!([plain.world, object])).into_iter();
        let names = names.filter(|it| it.len() > 4 && hashing.text(it) != *it);
        let names: Vec<String> = names.collect();
        assert!(!names.is_empty());
        let own = words(&object["metadata"]);
        let is_left =
            |it: &&String| left.contains(*it) || own.contains(*it) && response.contains(*it);
        let left: Vec<&String> = names.iter().filter(is_left).collect();
        assert!(left.is_empty(), "{}: {left:?}", plain.uid);
    }
}

#[tokio::test]
async fn the_reviews_of_the_documentation_are_there() {
    let shown = root().join(SHOWN);
    if std::env::var_os("UPDATE").is_some() {
        let _ = fs::remove_dir_all(&shown);
        let view = view(example_world());
        let mut one = denied();
        one["request"]["uid"] = "b7a0d7f2".into();
        one["request"]["name"] = "kill-one".into();
        one["request"]["object"]["metadata"]["name"] = "kill-one".into();
        one["request"]["object"]["spec"]["mode"] = "one".into();
        let mut all = denied();
        all["request"]["uid"] = "5c1e0a94".into();
        let later = examples::now() + SignedDuration::from_secs(90);
        ask(&view, &into(&shown), (&all, examples::now())).await;
        ask(&view, &into(&shown), (&one, later)).await;
    }
    assert_eq!(pages(&shown).len(), 2);
}
