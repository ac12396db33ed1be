//! Reading manifests from files, directories and stdin. Unreadable input is always reported as a
//! failure.

use std::fs;
use std::path::{Path, PathBuf};

use firebreak::cli::inputs::manifest::{Manifest, ManifestReader, ManifestSet};

use crate::support::examples::POD_CHAOS;
use crate::support::upstream;

fn read(inputs: &[&Path], stdin: &str) -> ManifestSet {
    let inputs: Vec<String> = inputs.iter().map(|path| path.display().to_string()).collect();
    ManifestReader::default().read(&inputs, &mut stdin.as_bytes())
}

fn names(reading: &ManifestSet) -> Vec<String> {
    let name = |manifest: &Manifest| manifest.object.reference().name.clone();
    reading.manifests.iter().map(name).collect()
}

fn failures(reading: &ManifestSet) -> Vec<String> {
    reading.failures.iter().map(ToString::to_string).collect()
}

/// Creates an empty directory with this name.
fn empty_dir(name: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("manifests").join(name);
    if path.exists() {
        fs::remove_dir_all(&path).unwrap();
    }
    fs::create_dir_all(&path).unwrap();
    path
}

fn config_map(name: &str) -> String {
    format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\n")
}

#[test]
fn lists_are_expanded_into_items() {
    let text = "\
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata: {name: node}
- apiVersion: chaos-mesh.org/v1alpha1
  kind: PodChaosList
  items:
  - metadata: {name: a, namespace: own}
    spec: {mode: all}
  - metadata: {name: b}
- kind: Broken
- {}
---
apiVersion: example.org/v1
kind: AllowList
metadata: {name: no-list}
---
apiVersion: v1
kind: List
items: 5
";
    let reading = read(&[Path::new("-")], text);
    assert_eq!(names(&reading), ["node", "a", "b", "no-list"]);
    let references: Vec<String> =
        reading.manifests.iter().map(|manifest| manifest.object.reference().to_string()).collect();
    assert_eq!(
        references,
        ["Node node", "PodChaos own/a", "PodChaos default/b", "AllowList default/no-list"]
    );
    let a = &reading.manifests[1];
    assert_eq!((a.file.as_str(), a.line), ("-", 10));
    assert_eq!(a.positions.locate("spec.mode").to_string(), "11:12");
    assert_eq!(a.object.reference().api_version(), "chaos-mesh.org/v1alpha1");
    assert_eq!(
        failures(&reading),
        [
            "-:13:3: apiVersion: missing, expected a Kubernetes object",
            "-:14:3: apiVersion: missing, expected a Kubernetes object",
            "-:22:1: items is not a list, expected a list of objects"
        ]
    );
}

#[test]
fn default_namespace_applies_if_none_is_set() {
    let reader = ManifestReader { namespace: "staging", ..ManifestReader::default() };
    let reading = reader.read(&["-".to_owned()], &mut POD_CHAOS.as_bytes());
    let object = &reading.manifests[0].object;
    assert_eq!(object.reference().namespace, "staging");
    assert!(object.value()["metadata"].get("namespace").is_none());
}

#[test]
fn names_that_kubectl_reads_as_non_strings_are_rejected() {
    let text =
        format!("{}---\nkind: X\napiVersion: v1\nmetadata: {{namespace: 007}}", config_map("n"));
    assert_eq!(
        failures(&read(&[Path::new("-")], &text)),
        [
            "-:3:12: metadata.name: false, expected a string",
            "-:7:12: metadata.namespace: 7, expected a string"
        ]
    );
}

#[test]
fn directory_is_read_recursively_in_order() {
    let root = empty_dir("in-order");
    fs::create_dir_all(root.join("b/.hidden")).unwrap();
    fs::write(root.join("c.json"), "{\"apiVersion\": \"v1\", \"kind\": \"X\"}").unwrap();
    fs::write(root.join("b/two.yml"), config_map("two")).unwrap();
    fs::write(root.join("b/.hidden/no.yaml"), config_map("no")).unwrap();
    fs::write(root.join(".no.yaml"), config_map("no")).unwrap();
    fs::write(root.join("README.md"), "no").unwrap();
    let two = format!("{}---\n{}", config_map("one"), config_map("other"));
    fs::write(root.join("a.yaml"), two).unwrap();
    fs::write(root.join("empty.yaml"), "# nothing\n").unwrap();
    fs::write(root.join("values.yaml"), "\nreplicas: 3\n").unwrap();
    fs::write(root.join("broken.yaml"), "a: [\n").unwrap();
    let latin = [b"# caf\xe9\n", config_map("latin").as_bytes()].concat();
    fs::write(root.join("latin.yaml"), latin).unwrap();
    let reading = read(&[&root], "");
    assert_eq!(names(&reading), ["one", "other", "two", "", "latin"]);
    assert_eq!(reading.manifests[1].line, 5);
    assert_eq!(reading.manifests[2].file, root.join("b/two.yml").display().to_string());
    let skipped: Vec<(String, usize)> =
        reading.skipped.iter().map(|skipped| (skipped.file.clone(), skipped.line)).collect();
    assert_eq!(skipped, [(root.join("values.yaml").display().to_string(), 2)]);
    let failures = failures(&reading);
    assert_eq!(failures.len(), 1, "{failures:?}");
    assert!(failures[0].contains("broken.yaml:1:4: "), "{failures:?}");
}

#[test]
fn directory_without_manifests_is_an_error() {
    let root = empty_dir("without-manifests");
    fs::write(root.join("chaos.yaml.tpl"), config_map("one")).unwrap();
    fs::create_dir_all(root.join("below")).unwrap();
    let errors = failures(&read(&[&root], ""));
    assert_eq!(errors.len(), 1, "{errors:?}");
    let expected =
        "without-manifests: directory contains no manifests, expected a .yaml, .yml or .json file";
    assert!(errors[0].ends_with(expected), "{errors:?}");
}

#[test]
fn policy_without_kind_is_an_error_not_skipped() {
    let root = empty_dir("without-a-kind");
    let policy =
        "apiVersion: firebreak.dev/v1alpha1\nKind: BlastRadiusPolicy\nmetadata: {name: a}\n";
    fs::write(root.join("policy.yaml"), policy).unwrap();
    let reading = read(&[&root], "");
    assert!(reading.skipped.is_empty());
    let errors = failures(&reading);
    assert_eq!(errors.len(), 1, "{errors:?}");
    assert!(errors[0].ends_with("kind: missing, expected a Kubernetes object"), "{errors:?}");
}

#[cfg(unix)]
#[test]
fn symlinks_are_followed_once() {
    use std::os::unix::fs::symlink;
    let root = empty_dir("links");
    fs::create_dir_all(root.join("a")).unwrap();
    fs::write(root.join("a/one.yaml"), config_map("one")).unwrap();
    symlink(&root, root.join("a/loop")).unwrap();
    symlink(root.join("a"), root.join("b")).unwrap();
    symlink(root.join("a/one.yaml"), root.join("linked.yaml")).unwrap();
    symlink(root.join("nowhere"), root.join("broken.yaml")).unwrap();
    let reading = read(&[&root], "");
    assert_eq!(names(&reading), ["one", "one"]);
    assert_eq!(failures(&reading).len(), 1);
}

#[test]
fn explicitly_named_files_must_contain_only_objects() {
    let root = empty_dir("named");
    let values = root.join("values.yaml");
    let mixed = root.join("mixed.txt");
    let empty = root.join("empty.yaml");
    fs::write(&values, "replicas: 3\n").unwrap();
    fs::write(&mixed, format!("{}---\nspec: 1\n", config_map("one"))).unwrap();
    fs::write(&empty, "---\n# nothing\n").unwrap();
    let missing = root.join("missing.yaml");
    let reading = read(&[&values, &mixed, &empty, &missing], "");
    assert_eq!(names(&reading), ["one"]);
    assert!(reading.skipped.is_empty());
    let failures = failures(&reading);
    assert_eq!(failures.len(), 4, "{failures:?}");
    assert!(
        failures[0].ends_with("values.yaml:1:1: apiVersion: missing, expected a Kubernetes object")
    );
    assert!(failures[1].contains("mixed.txt:5:1: apiVersion: missing"));
    assert!(failures[2].ends_with("empty.yaml: no objects found, expected at least one"));
    assert!(failures[3].contains("missing.yaml: No such file"));
}

#[test]
#[ignore = "needs upstream"]
fn upstream_samples_parse_or_fail_for_known_reasons() {
    let upstream = upstream::require();
    let known = ["duplicate key"];
    for dir in ["chaos-mesh", "litmus", "argo", "cloudnative-pg"] {
        let reading = read(&[&upstream.join(dir)], "");
        assert!(!reading.manifests.is_empty(), "{dir}");
        let unknown = |failure: &String| !known.iter().any(|known| failure.contains(known));
        let unknown: Vec<String> = failures(&reading).into_iter().filter(unknown).collect();
        assert!(unknown.is_empty(), "{unknown:#?}");
    }
}
