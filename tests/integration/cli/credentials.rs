//! No command and no response of the webhook shows a credential of the cluster, and leaving them out
//! of a snapshot changes no result.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use firebreak::base::object::Object;
use firebreak::cli::inputs::examples;
use firebreak::model::inventory::trim_for_recording;
use serde_json::Value;

use crate::server::webhook::record::{recording_in, send_and_record, view};
use crate::support::case::Case;
use crate::support::command::TempDir;
use crate::support::fake_api::LiveCluster;
use crate::support::objects::yaml_stream;
use crate::support::planted::Markers;
use crate::support::read_only::read_only_api;
use crate::support::seeds::seeds;
use crate::support::shop::assert_output;
use crate::support::source::{source, sources};
use crate::support::world::World;

/// The commands that print something about the objects of a cluster.
const COMMANDS: [&str; 20] = [
    "snapshot",
    "snapshot --hash-names --salt pepper",
    "audit",
    "audit --format json",
    "backups",
    "backups --format json",
    "check requests.yaml",
    "check requests.yaml --format json",
    "check requests.yaml --format sarif",
    "databases --format json",
    "hash-names --salt pepper requests.yaml",
    "plan requests.yaml",
    "plan --backup --backup-defaults defaults.yaml",
    "plan --backup --backup-defaults defaults.yaml --format json",
    "report --since 24h --format html",
    "risks",
    "risks --format json",
    "risks --format sarif",
    "status",
    "status --format json",
];

/// Returns the cluster and the reviews of the examples, with markers in a part of the fields that no
/// output may have. The first case has only those that leave every object valid.
fn planted(case: usize, seed: u64, markers: &mut Markers) -> (World, Vec<Value>) {
    let mut rng = fastrand::Rng::with_seed(seed);
    let mut chooses = |is_kept: bool| case > 0 && !is_kept && rng.bool();

    let mut world = World::example();
    let databases = World::load("examples/databases").objects.into_iter();
    world.objects.extend(databases.filter(|object| {
        object["spec"].is_object() && object["metadata"]["namespace"].is_string()
    }));
    for object in &mut world.objects {
        markers.plant(object, &mut chooses);
    }

    let mut reviews: Vec<Value> =
        examples::examples().unwrap().into_iter().map(|example| example.review).collect();
    for review in &mut reviews {
        for key in ["object", "oldObject"] {
            if review["request"][key].is_object() {
                markers.plant(&mut review["request"][key], &mut chooses);
            }
        }
    }

    assert!(markers.count() > 500, "only {} markers", markers.count());
    (world, reviews)
}

#[tokio::test(flavor = "multi_thread")]
async fn no_command_prints_a_marker() {
    let mut found = BTreeSet::new();
    for (case, seed) in seeds(2).enumerate() {
        let mut markers = Markers::default();
        let (mut world, reviews) = planted(case, seed, &mut markers);

        // The chaos of the examples is both live, and about to be applied.
        let requested = reviews.iter().map(|review| &review["request"]["object"]);
        let live = requested.filter(|object| object["metadata"]["namespace"].is_string());
        world.objects.extend(live.step_by(4).cloned());
        let cluster = LiveCluster::start(read_only_api(&world)).await;
        cluster.dir.add("requests.yaml", &yaml_stream(&reviews));
        cluster.dir.add("defaults.yaml", &source("policies/backup-defaults-all.yaml").text);

        for command in COMMANDS {
            let output = if command.starts_with("hash-names") {
                cluster.dir.run(&command.split(' ').collect::<Vec<_>>())
            } else {
                cluster.run_line(command)
            };
            assert!(!output.out.is_empty(), "{command}: {}", output.describe());

            let leaks = markers.leaks(&output.describe()).into_iter();
            found.extend(leaks.map(|place| format!("{command}: {place}")));
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[tokio::test]
async fn no_response_and_no_recording_has_a_marker_and_each_recording_replays() {
    let mut found = BTreeSet::new();
    for (case, seed) in seeds(2).enumerate() {
        let mut markers = Markers::default();
        let (world, reviews) = planted(case, seed, &mut markers);
        let view = view(world.to_objects());
        let dir = TempDir::with(&[]);
        let recording = recording_in(&dir.path().join("reviews"));

        for (number, mut review) in reviews.into_iter().enumerate() {
            review["request"]["uid"] = format!("review-{number}").into();
            let response = send_and_record(&view, &recording, &review, examples::now()).await;
            let leaks = markers.leaks(&response.to_string()).into_iter();
            found.extend(leaks.map(|place| format!("response: {place}")));
        }

        let files: Vec<_> = fs::read_dir(&recording.folder).unwrap().collect();
        assert!(files.len() > 60, "only {} recordings", files.len());
        for file in files {
            let text = fs::read_to_string(file.unwrap().path()).unwrap();
            found.extend(
                markers.leaks(&text).into_iter().map(|place| format!("recording: {place}")),
            );

            let recorded: Value = serde_json::from_str(&text).unwrap();
            if !recorded["beyond"].is_null() {
                found.insert(format!("does not replay: {}", recorded["review"]["response"]));
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn snapshot_is_readable_only_by_its_owner() {
    let cluster = LiveCluster::start(read_only_api(&World::example())).await;
    assert_output(&cluster.run_line("snapshot --output cluster"), 0, &["cluster/pods.yaml"]);

    for (path, mode) in [("cluster", 0o700), ("cluster/pods.yaml", 0o600)] {
        let permissions = fs::metadata(cluster.dir.path().join(path)).unwrap().permissions();
        assert_eq!(permissions.mode() & 0o777, mode, "{path}");
    }
}

/// Returns the test worlds, each with its directory and the case in that.
fn test_worlds() -> Vec<(String, World, Case)> {
    let mut worlds = vec![("examples/databases".to_owned(), World::example(), Case::default())];
    for directory in
        ["tests/data/assessment", "tests/data/deletions", "tests/data/recovery", "tests/data/risks"]
    {
        for file in sources(directory) {
            if let Some((directory, "world.yaml" | "recorded.yaml")) = file.path.rsplit_once('/') {
                let case = Case::load(directory);
                worlds.push((directory.to_owned(), case.world(), case));
            }
        }
    }
    worlds
}

#[test]
fn snapshots_of_the_test_worlds_give_the_same_assessments_findings_and_verdicts() {
    let worlds = test_worlds();
    assert!(worlds.len() > 30, "only {} worlds", worlds.len());

    let mut differences = Vec::new();
    let mut compared = 0;
    for (directory, world, case) in worlds {
        // Other tests show that trimming changes nothing.
        let trimmed: Vec<Object> =
            world.to_objects().iter().filter_map(trim_for_recording).collect();
        let [whole, filtered] =
            [World::from_objects(&trimmed), world.snapshot()].map(|world| world.directory());

        let mut commands = vec![vec!["backups"], vec!["databases"], vec!["risks"]];
        if let Some(review) = case.files.get("review.yaml") {
            whole.add("review.yaml", review);
            filtered.add("review.yaml", review);
            commands.push(vec!["check", "review.yaml"]);
        }

        let now = case.now.as_deref().unwrap_or("--now=2026-12-30T10:00:00Z");
        for mut command in commands {
            command.extend(["--world=world.json", "--format=json", now]);
            let [expected, actual] = [&whole, &filtered].map(|dir| dir.run(&command));
            // A world of only nodes or volumes has nothing to assess.
            compared += usize::from(!expected.out.is_empty());

            let mut lines = expected.out.lines().zip(actual.out.lines());
            if (expected.code, &expected.out) != (actual.code, &actual.out) {
                let first = lines.find(|(expected, actual)| expected != actual);
                differences.push(format!("{directory}: {}: {first:?}", command[0]));
            }
        }
    }
    assert!(compared > 150, "only {compared} reports");
    assert!(differences.is_empty(), "{differences:#?}");
}
