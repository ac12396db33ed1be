//! Pseudonymized (hashed) names, which are safe to share: verdicts do not change, compound names
//! stay consistent with their parts, and no original name remains.

use std::collections::{BTreeMap, BTreeSet};

use firebreak::base::object::Object;
use firebreak::base::pseudonymize::Pseudonymizer;
use firebreak::cli::commands::hash_names::pseudonymize;
use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::cli::terminal::yaml_text::to_yaml;
use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::examples::example_objects;
use crate::support::fake_api::LiveCluster;
use crate::support::objects::blast_radius_policy;
use crate::support::read_only::read_only_api;
use crate::support::source::{root, sources};
use crate::support::world::World;

const SALT: &str = "a salt that is hard to guess";

/// Parts of a verdict that contain no names: the decision, the reasons and the number of warnings.
type VerdictSummary = (String, Vec<String>, usize);

/// Returns the verdict summaries of all objects, by file path after `prefix`.
fn summaries_by_file(report: &Value, prefix: &str) -> BTreeMap<String, Vec<VerdictSummary>> {
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let mut summaries = BTreeMap::<String, Vec<VerdictSummary>>::new();
    for result in report["results"].as_array().unwrap() {
        let violations = result["violations"].as_array().unwrap();
        let mut reasons: Vec<String> = violations.iter().map(|it| text(&it["reason"])).collect();
        reasons.sort();
        let warnings = result["warnings"].as_array().unwrap().len();
        let file = text(&result["source"]["file"]);
        let file = file.split_once(prefix).unwrap().1.to_owned();
        let summary = (text(&result["decision"]), reasons, warnings);
        summaries.entry(file).or_default().push(summary);
    }
    summaries
}

/// Pseudonymizes every manifest under the repository directory `from`, and writes it to the same
/// path in `dir`.
fn pseudonymize_manifests(from: &str, dir: &TempDir) {
    let hashing = Pseudonymizer::new(SALT);
    for file in sources(from) {
        if file.path.ends_with("README.md") {
            continue;
        }
        let path = root().join(&file.path).display().to_string();
        let reading = ManifestReader::default().read(&[path], &mut std::io::empty());
        let documents = reading.manifests.iter();
        let documents =
            documents.map(|it| format!("---\n{}", pseudonymize(&hashing, &it.object).unwrap().0));
        dir.add(&file.path, &documents.collect::<String>());
    }
}

/// Returns the JSON report of `check` for these manifests and this world, as submitted by `user`.
fn verdicts(dir: &TempDir, paths: &[String], world: &str, user: &str) -> Value {
    let now = ["--format=json", "--now", examples::NOW, "--as", user];
    let mut command = firebreak_command(&["check"]);
    let command = command.args(now).args(["--as-group", "system:authenticated"]);
    let command = command.args(["--world", world]).args(paths);
    let ended = CommandOutput::from(command.current_dir(dir.path()).output().unwrap());
    let report = ended.json();

    // Chaos that matches nothing in this world fails the command. Any other failure would hide verdicts.
    for failure in report["failures"].as_array().unwrap() {
        assert!(
            failure["message"].as_str().unwrap().contains("its targets are unknown"),
            "{failure}"
        );
    }
    report
}

/// Returns the example directories under the repository root or under a pseudonymized copy.
fn example_dirs(at: &std::path::Path) -> Vec<String> {
    let dirs = std::fs::read_dir(at.join("examples")).unwrap();
    let dirs = dirs.map(|it| it.unwrap().path());
    let dirs = dirs.filter(|it| it.is_dir() && !it.ends_with("world"));
    let mut dirs: Vec<String> = dirs.map(|it| it.display().to_string()).collect();
    dirs.sort();
    dirs
}

/// Pseudonymizes a world of the repository with `hash-names`, writes it to `world.yaml` and returns
/// it.
fn pseudonymize_world(dir: &TempDir, world: &str) -> String {
    let world = root().join(world).display().to_string();
    let ended = dir.run(&["hash-names", "--salt", SALT, &world]);
    assert_eq!((ended.code, ended.err.as_str()), (Some(0), ""));
    dir.add("world.yaml", &ended.out);
    ended.out
}

#[test]
fn pseudonymized_examples_get_the_same_verdicts() {
    let dir = TempDir::with(&[]);
    pseudonymize_manifests("examples", &dir);
    let engineer = Pseudonymizer::new(SALT).text("engineer");
    assert_ne!(engineer, "engineer");
    for world in ["examples/world", "tests/data/worlds/pxc-cluster1.json"] {
        pseudonymize_world(&dir, world);
        let original_world = root().join(world).display().to_string();
        let plain = verdicts(&dir, &example_dirs(root()), &original_world, "engineer");
        let other = example_dirs(dir.path());
        let other = verdicts(&dir, &other, "world.yaml", &engineer);
        let plain = summaries_by_file(&plain, "examples/");
        let other = summaries_by_file(&other, "examples/");
        assert!(plain.len() > 80, "{world}: {}", plain.len());
        for (file, expected) in &plain {
            assert_eq!(other.get(file), Some(expected), "{world}: {file}");
        }
        assert_eq!(other.len(), plain.len());
    }
}

#[test]
fn pseudonymized_reviews_get_the_same_verdicts() {
    let dir = TempDir::with(&[]);
    pseudonymize_manifests("tests/data/reviews", &dir);
    let world = "tests/data/worlds/pxc-cluster1.json";
    pseudonymize_world(&dir, world);
    let original_world = root().join(world).display().to_string();
    let reviews = |at: &std::path::Path| vec![at.join("tests/data/reviews").display().to_string()];
    let plain = verdicts(&dir, &reviews(root()), &original_world, "engineer");
    let other = verdicts(&dir, &reviews(dir.path()), "world.yaml", "engineer");
    let plain = summaries_by_file(&plain, "reviews/");
    let other = summaries_by_file(&other, "reviews/");
    assert!(plain.len() > 20, "{}", plain.len());
    assert_eq!(plain, other);
}

/// Splits a string into alphanumeric words.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_ascii_alphanumeric())
}

/// Returns the name, the namespace and every string value of an object, such as labels and images.
fn names(object: &Object) -> Vec<String> {
    let mut found = vec![object.reference().name.clone(), object.reference().namespace.clone()];
    let mut stack = vec![object.value()];
    while let Some(value) = stack.pop() {
        match value {
            Value::String(text) => found.push(text.clone()),
            Value::Array(entries) => stack.extend(entries),
            Value::Object(fields) => stack.extend(fields.values()),
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }
    found
}

#[test]
fn no_original_name_remains() {
    let dir = TempDir::with(&[]);
    let output = pseudonymize_world(&dir, "examples/world");
    let remaining: BTreeSet<&str> = words(&output).collect();
    let hashing = Pseudonymizer::new(SALT);
    let world = example_objects();
    let names: BTreeSet<String> = world.iter().flat_map(names).collect();
    let words: BTreeSet<&str> = names.iter().flat_map(|it| words(it)).collect();
    let renamed = |word: &&&str| word.len() > 3 && hashing.text(word) != **word;
    let renamed: Vec<&&str> = words.iter().filter(renamed).collect();
    assert!(renamed.len() > 40, "{renamed:?}");
    for word in renamed {
        assert!(!remaining.contains(word), "{word} was not pseudonymized");
    }
    for name in ["pake", "8wzrt"] {
        assert!(words.contains(name) && !output.contains(name), "{name}");
    }
}

#[test]
fn compound_names_are_hashed_by_word_and_stay_valid() {
    let hashing = Pseudonymizer::new(SALT);
    let mut state: u32 = 7;
    let mut draw = |bound: u32| {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (state >> 16) % bound
    };
    let letters: Vec<char> = "abcdefghijklmnopqrstuvwxyz0123456789".chars().collect();
    let mut word = |length: u32| -> String {
        let first = letters[draw(26) as usize];
        let rest = (1..length).map(|_| letters[draw(36) as usize]);
        std::iter::once(first).chain(rest).collect()
    };
    let names: BTreeSet<String> = (2..2000).map(|it| word(2 + it % 30)).collect();
    let hashes: BTreeSet<String> = names.iter().map(|it| hashing.text(it)).collect();
    assert_eq!(hashes.len(), names.len());
    for (one, other) in names.iter().zip(names.iter().rev()) {
        let a = hashing.text(one);
        let b = hashing.text(other);
        for separator in ["-", ".", "/", ":", "_", "-0-", ".svc."] {
            let compound = hashing.text(&format!("{one}{separator}{other}"));
            assert_eq!(compound, format!("{a}{separator}{b}"));
            assert_eq!(compound.len(), one.len() + separator.len() + other.len());
        }
        let allowed = |it: char| it.is_ascii_lowercase() || it.is_ascii_digit();
        assert!(a.starts_with(|it: char| it.is_ascii_lowercase()) && a.chars().all(allowed), "{a}");
    }
}

#[test]
fn label_keys_and_values_are_hashed_but_field_names_are_not() {
    let hashing = Pseudonymizer::new(SALT);
    let name = |text: &str| hashing.text(text);
    let service = json!({"apiVersion": "v1", "kind": "Service",
        "metadata": {"name": "orders", "labels": {"acme.example/team": "billing"}},
        "spec": {"selector": {"acme": "orders"}, "unheardof": "billing"}});
    let object = hashing.object(&Object::new(service).unwrap()).unwrap().object;
    let expected = json!({"apiVersion": "v1", "kind": "Service",
        "metadata": {"name": name("orders"), "labels": {name("acme.example/team"): name("billing")}},
        "spec": {"selector": {name("acme"): name("orders")}, "unheardof": name("billing")}});
    assert_eq!(object.value(), &expected);
}

/// Returns a policy with two rules on names. One of them matches part of a word.
fn policy_with_name_rules() -> Object {
    let rules = json!([
        {"name": "whole", "expression": "object.metadata.namespace == 'billing'"},
        {"name": "within", "expression": "object.metadata.name.matches('^ord')"}]);
    let policy = blast_radius_policy("looking", &json!({"rules": rules}));
    Object::new(policy).unwrap()
}

#[test]
fn rule_that_hashing_may_break_is_reported() {
    let dir = TempDir::with(&[("policy.yaml", &to_yaml(&policy_with_name_rules()).unwrap())]);
    let output = dir.run(&["hash-names", "--salt", SALT, "policy.yaml"]);
    assert_eq!(output.code, Some(0), "{}", output.describe());
    let expected = "firebreak: BlastRadiusPolicy looking: spec.rules[within].expression depends on parts of \
     words, so it may behave differently after hashing: matches()";
    assert!(output.err.starts_with(expected), "{}", output.err);
    assert_eq!(output.err.lines().count(), 1, "{}", output.err);
    let billing = Pseudonymizer::new(SALT).text("billing");
    assert!(output.out.contains(&format!("object.metadata.namespace == '{billing}'")));
    let output = dir.run(&["hash-names", "--salt", SALT, "--text", "billing"]);
    assert_eq!(output.out, format!("{billing}\n"));
    let failed = dir.run(&["hash-names", "--salt", "", "policy.yaml"]);
    assert_eq!(failed.code, Some(2));
}

#[tokio::test(flavor = "multi_thread")]
async fn pseudonymized_snapshot_gets_the_same_verdicts() {
    let dir = LiveCluster::start(read_only_api(&World::example())).await.dir;
    pseudonymize_manifests("examples", &dir);
    let live = ["snapshot", "--kubeconfig", "kubeconfig", "--hash-names"];
    let output = dir.run(&[&live[..], &["--salt", SALT, "-o", "world"]].concat());
    assert_eq!((output.code, output.err.as_str()), (Some(0), ""));
    let original_world = root().join("examples/world").display().to_string();
    let plain = verdicts(&dir, &example_dirs(root()), &original_world, "engineer");
    let engineer = Pseudonymizer::new(SALT).text("engineer");
    let other = verdicts(&dir, &example_dirs(dir.path()), "world", &engineer);
    assert_eq!(summaries_by_file(&plain, "examples/"), summaries_by_file(&other, "examples/"));
    let [one, two] = [(); 2].map(|()| dir.run(&live));
    for with_random_salt in [&one, &two] {
        assert!(
            with_random_salt.err.contains("names are hashed with the salt "),
            "{}",
            with_random_salt.err
        );
        assert!(
            with_random_salt.out.contains("; names are hashed")
                && !with_random_salt.out.contains("pake")
        );
    }
    assert_ne!(one.err, two.err);
}

#[test]
fn map_keys_used_as_names_still_match_their_references() {
    let hashing = Pseudonymizer::new(SALT);
    let name = |text: &str| hashing.text(text);
    let database = json!({"apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
        "metadata": {"name": "orders"},
        "spec": {"backup": {"schedule": [{"storageName": "billing"}], "storages": {"billing": {"type": "s3"}}},
            "databases": {"orders": "billing"}, "users": {"billing": []}}});
    let object = hashing.object(&Object::new(database).unwrap()).unwrap().object;
    let spec = json!({
        "backup": {"schedule": [{"storageName": name("billing")}], "storages": {name("billing"): {"type": "s3"}}},
        "databases": {name("orders"): name("billing")}, "users": {name("billing"): []}});
    assert_eq!(object.value()["spec"], spec);
}
