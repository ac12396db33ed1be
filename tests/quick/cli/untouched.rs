//! A repository with many kustomizations is rendered only as far as needed, with the result of rendering everything.

use std::os::unix::fs::PermissionsExt as _;

use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::objects::resource;

const FILLERS: usize = 12;
const CNPG: &str = "postgresql.cnpg.io/v1";
const FLUX: &str = "kustomize.toolkit.fluxcd.io/v1";
const LEFT_OUT: &str = "untouched by the change";

/// Logs each run. It remembers outputs, because these tests ask for the same ones hundreds of times.
const KUSTOMIZE: &str = r#"#!/bin/sh
here=${0%/*}
echo "$2" >>"$here/runs"
output="$here/$(cat "$2"/* "$2"/../../base/* | cksum)"
if [ ! -f "$output" ]; then
  kubectl kustomize "$2" $3 >"$output.$$" || exit
  mv "$output.$$" "$output"
fi
cat "$output"
"#;

/// Returns an object without a namespace.
fn with_spec(api_version: &str, kind: &str, name: &str, spec: &Value) -> Value {
    resource(api_version, kind, name, &json!({"spec": spec}))
}

fn web(replicas: u32) -> Value {
    let labels = json!({"app": "web"});
    let pod = json!({"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "web"}]}});
    let spec = json!({"replicas": replicas, "selector": {"matchLabels": labels}, "template": pod});
    with_spec("apps/v1", "Deployment", "web", &spec)
}

fn database(instances: u32) -> Value {
    with_spec(CNPG, "Cluster", "pg", &json!({"instances": instances, "storage": {"size": "1Gi"}}))
}

fn kill(namespace: &str, labels: &Value) -> Value {
    let selector = json!({"namespaces": [namespace], "labelSelectors": labels});
    let spec = json!({"action": "pod-kill", "mode": "one", "selector": selector});
    with_spec("chaos-mesh.org/v1alpha1", "PodChaos", "kill", &spec)
}

fn dump(database: &str) -> Value {
    let container = json!({"name": "dump", "image": "example/dump"});
    let pod = json!({"spec": {"containers": [container], "restartPolicy": "Never"}});
    let spec = json!({"schedule": "0 2 * * *", "jobTemplate": {"spec": {"template": pod}}});
    let mut job = with_spec("batch/v1", "CronJob", "dump", &spec);
    job["metadata"]["annotations"] = json!({"firebreak.dev/backs-up": database});
    job
}

fn schedule(namespace: &str) -> Value {
    let spec = json!({"schedule": "0 2 * * *", "template": {"includedNamespaces": [namespace]}});
    with_spec("velero.io/v1", "Schedule", "nightly", &spec)
}

fn policy(percent: u32) -> Value {
    let spec = json!({"protects": {"namespaces": {"matchLabels": {"kubernetes.io/metadata.name": "front"}}}, "limits": {"maxSharePercent": percent}});
    with_spec("firebreak.dev/v1alpha1", "BlastRadiusPolicy", "share", &spec)
}

struct Repository {
    dir: TempDir,
    tools: TempDir,
}

impl Repository {
    fn new() -> Self {
        let this =
            Self { dir: TempDir::with(&[]), tools: TempDir::with(&[("kustomize", KUSTOMIZE)]) };
        let executable = std::fs::Permissions::from_mode(0o755);
        std::fs::set_permissions(this.tools.path().join("kustomize"), executable).unwrap();
        for number in 0..FILLERS {
            this.application(&format!("filler-{number}"), &[web(4)]);
        }
        this.application("front", &[web(4)]);
        this.application("drills", &[kill("front", &json!({"app": "web"}))]);
        this.application("single", &[web(1)]);
        this.application("orders", &[database(3)]);
        this.application("dumps", &[dump("orders/pg")]);
        this.application("sales", &[database(3)]);
        this.application("keeper", &[schedule("*")]);
        this.application("stock", &[database(1)]);
        this.write("base/web.yaml", &web(4));
        this.write("base/kustomization.yaml", &json!({"resources": ["web.yaml"]}));
        this.write(
            "apps/derived/kustomization.yaml",
            &json!({"namespace": "derived", "resources": ["../../base"]}),
        );
        this.application("attack", &[kill("derived", &json!({"app": "web"}))]);
        this.write(
            "extra.yaml",
            &json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "extra"}}),
        );
        this.git(&["init", "--quiet"]);
        this.commit();
        this
    }

    /// Deploys each application with a Flux Kustomization, which another one patches.
    fn with_flux() -> Self {
        let this = Self::new();
        let mut deployers = Vec::new();
        for entry in std::fs::read_dir(this.dir.path().join("apps")).unwrap() {
            let name = entry.unwrap().file_name().into_string().unwrap();
            let spec = json!({"path": format!("./apps/{name}"), "prune": true, "images": [{"name": "web", "newTag": "1"}]});
            deployers.push(with_spec(FLUX, "Kustomization", &name, &spec).to_string());
        }
        this.dir.add("deployers/all.yaml", &deployers.join("\n---\n"));
        this.set_tag("2");
        this.commit();
        this
    }

    fn set_tag(&self, tag: &str) {
        let patch = json!([{"op": "replace", "path": "/spec/images/0/newTag", "value": tag}]);
        let patch = json!({"target": {"kind": "Kustomization"}, "patch": patch.to_string()});
        let spec = json!({"path": "./deployers", "patches": [patch]});
        self.write("sync/top.yaml", &with_spec(FLUX, "Kustomization", "top", &spec));
    }

    fn write(&self, name: &str, content: &Value) {
        self.dir.add(name, &content.to_string());
    }

    fn application(&self, name: &str, objects: &[Value]) {
        let documents: Vec<String> = objects.iter().map(Value::to_string).collect();
        self.dir.add(&format!("apps/{name}/all.yaml"), &documents.join("\n---\n"));
        self.kustomize(name, json!({}));
    }

    fn kustomize(&self, name: &str, mut fields: Value) {
        let mut kustomization = json!({"namespace": name, "resources": ["all.yaml"]});
        json_patch::merge(&mut kustomization, &fields.take());
        self.write(&format!("apps/{name}/kustomization.yaml"), &kustomization);
    }

    fn git(&self, arguments: &[&str]) {
        let identity = ["-c", "user.name=test", "-c", "user.email=test@example.com"];
        assert!(self.dir.command("git").args(identity).args(arguments).status().unwrap().success());
    }

    fn commit(&self) {
        self.git(&["add", "--all"]);
        self.git(&["commit", "--quiet", "--message=."]);
    }

    /// Returns the output, and the number of times that kustomize ran.
    fn run(&self, arguments: &[&str]) -> (CommandOutput, usize) {
        self.tools.add("runs", "");
        let path = format!("{}:{}", self.tools.path().display(), std::env::var("PATH").unwrap());
        let mut command = firebreak_command(arguments);
        command.args(["--output=json", "--now=2027-01-04T10:00:00Z"]);
        let output = command.current_dir(self.dir.path()).env("PATH", path).output().unwrap();
        let runs = std::fs::read_to_string(self.tools.path().join("runs")).unwrap();
        (output.into(), runs.lines().count())
    }

    /// Asserts that both gates find what they find in everything, which they read if a file is among the paths.
    /// Returns whether either fails, and whether anything was left out.
    fn compare(&self, change: &str) -> (bool, bool) {
        let (mut fails, mut leaves_out) = (false, false);
        for command in [&["check"][..], &["risks", "--fail-on=medium"]] {
            let (scoped, _) = self.run(&[command, &[".", "--base=HEAD"]].concat());
            let (whole, _) = self.run(&[command, &[".", "./extra.yaml", "--base=HEAD"]].concat());
            assert!(!whole.describe().contains(LEFT_OUT), "{change}: {}", whole.describe());
            assert_eq!(
                (scoped.code, findings(&scoped)),
                (whole.code, findings(&whole)),
                "{command:?}: {change}"
            );
            fails |= whole.code != Some(0);
            leaves_out |= scoped.describe().contains(LEFT_OUT);
        }
        self.git(&["reset", "--quiet", "--hard"]);
        self.git(&["clean", "--quiet", "--force", "-d"]);
        (fails, leaves_out)
    }
}

fn findings(output: &CommandOutput) -> Vec<Value> {
    let report = output.json();
    let lists =
        ["results", "failures", "findings", "gaps"].map(|key| report[key].as_array().cloned());
    let mut all: Vec<Value> = lists.into_iter().flatten().flatten().collect();
    all.retain(|finding| finding["decision"] != "Allow");
    all
}

/// A description, the edit, whether a gate fails, and whether anything is left out.
type Change = (&'static str, fn(&Repository), bool, bool);

const CHANGES: &[Change] = &[
    ("a harmless edit", |it| it.application("filler-0", &[web(5)]), false, true),
    ("the target of chaos elsewhere shrinks", |it| it.application("front", &[web(1)]), true, true),
    (
        "a kustomization shrinks it",
        |it| it.kustomize("front", json!({"replicas": [{"name": "web", "count": 1}]})),
        true,
        true,
    ),
    ("a base shrinks it", |it| it.write("base/web.yaml", &web(1)), true, true),
    (
        "chaos turns to an untouched workload",
        |it| it.application("drills", &[kill("single", &json!({"app": "web"}))]),
        true,
        true,
    ),
    (
        "chaos turns to an untouched database",
        |it| it.application("drills", &[kill("stock", &json!({"cnpg.io/cluster": "pg"}))]),
        true,
        true,
    ),
    ("a database loses its standbys", |it| it.application("sales", &[database(1)]), true, true),
    ("a database is removed", |it| it.application("sales", &[web(1)]), true, true),
    ("a database moves", |it| it.kustomize("sales", json!({"namespace": "filler-1"})), true, true),
    (
        "a backup tool turns away from the databases",
        |it| it.application("keeper", &[schedule("keeper")]),
        true,
        false,
    ),
    (
        "a kustomization breaks",
        |it| it.kustomize("sales", json!({"resources": ["missing.yaml"]})),
        true,
        false,
    ),
    ("a policy is added", |it| it.write("policy.yaml", &policy(10)), true, false),
    (
        "a project file is added",
        |it| it.dir.add(".firebreak.yaml", "exclude: [nothing]"),
        false,
        false,
    ),
];

fn assert_changes(repository: &Repository, changes: &[Change]) {
    for (change, edit, fails, leaves_out) in changes {
        edit(repository);
        assert_eq!(repository.compare(change), (*fails, *leaves_out), "{change}");
    }
}

#[test]
#[ignore = "needs kubectl"]
fn gates_find_the_same_without_the_untouched_overlays() {
    assert_changes(&Repository::new(), CHANGES);
}

#[test]
#[ignore = "needs kubectl"]
fn gates_find_the_same_without_the_untouched_deployments() {
    let repository = Repository::with_flux();
    assert_changes(&repository, &[CHANGES[1], CHANGES[5], CHANGES[7]]);
    let without_deployer = |it: &Repository| {
        let all = std::fs::read_to_string(it.dir.path().join("deployers/all.yaml")).unwrap();
        let others: Vec<&str> =
            all.split("\n---\n").filter(|text| !text.contains("sales")).collect();
        it.dir.add("deployers/all.yaml", &others.join("\n---\n"));
    };
    assert_changes(
        &repository,
        &[
            ("the deployer of a database is removed", without_deployer, true, true),
            ("the topmost deployer changes all others", |it| it.set_tag("3"), false, false),
        ],
    );
}

#[test]
#[ignore = "needs kubectl"]
fn gates_render_what_only_a_patch_connects_with_the_change() {
    let repository = Repository::new();
    let patch = |name: &str, path: &str, value: Value| {
        let operations = json!([{"op": "add", "path": path, "value": value}]);
        json!({"patches": [{"target": {"name": name}, "patch": operations.to_string()}]})
    };
    repository.application("filler-2", &[web(1)]);
    repository.kustomize("filler-2", patch("web", "/metadata/namespace", json!("hidden")));
    repository.application("filler-3", &[dump("")]);
    let annotations = json!({"firebreak.dev/backs-up": "late/pg"});
    repository.kustomize("filler-3", patch("dump", "/metadata/annotations", annotations));
    repository.application("keeper", &[web(1)]);
    repository.commit();
    repository.application("late", &[database(3)]);
    let (output, _) = repository.run(&["risks", ".", "--base=HEAD"]);
    let runs = std::fs::read_to_string(repository.tools.path().join("runs")).unwrap();
    let has_run = |name: &str| runs.lines().any(|dir| dir.ends_with(name));
    assert_eq!(
        ["filler-2", "filler-3", "filler-4"].map(has_run),
        [true, true, false],
        "{}",
        output.describe()
    );
    assert!(repository.compare("a database that a patched job dumps").1);
    repository.application("dumps", &[dump("sales/pg")]);
    assert_eq!(repository.compare("a database loses its only dump"), (true, true));
}

#[test]
#[ignore = "needs kubectl"]
fn chaos_that_can_reach_a_node_has_everything_rendered() {
    let repository = Repository::new();
    let spec = json!({"mode": "one", "duration": "1m", "selector": {"namespaces": ["front"]},
        "stressors": {"memory": {"workers": 1, "size": "8GB"}}});
    let chaos = with_spec("chaos-mesh.org/v1alpha1", "StressChaos", "stress", &spec);
    repository.application("drills", &[chaos]);
    repository.commit();
    repository.application("filler-0", &[web(5)]);
    assert!(!repository.compare("any edit").1);
}

#[test]
#[ignore = "needs kubectl"]
fn each_directory_is_rendered_once_for_all_deployers_and_revisions() {
    let repository = Repository::with_flux();
    let applications = std::fs::read_dir(repository.dir.path().join("apps")).unwrap().count();
    let (lazy, runs) = repository.run(&["check", "."]);
    let (eager, eager_runs) = repository.run(&["check", ".", "./extra.yaml"]);
    assert_eq!(lazy.json()["results"], eager.json()["results"]);
    // The two with chaos are also rendered as read and for their unpatched deployers. One run is for the deployers.
    assert_eq!((runs, eager_runs), (applications + 2 * 2 + 1, 3 * applications + 1));
    repository.application("filler-0", &[web(5)]);
    assert_eq!(repository.run(&["check", ".", "./extra.yaml", "--base=HEAD"]).1, eager_runs + 3);
    assert!(repository.run(&["check", ".", "--base=HEAD"]).1 <= runs / 2);
}

#[test]
#[ignore = "needs kubectl"]
fn revisions_do_not_share_an_output_whose_inputs_are_not_all_known() {
    let repository = Repository::new();
    // kustomize takes the number for the name of a file.
    repository.write("apps/drills/7", &kill("front", &json!({"app": "web"})));
    repository.kustomize("drills", json!({"resources": [7]}));
    repository.commit();
    repository.write("apps/drills/7", &kill("single", &json!({"app": "web"})));
    let (_, runs) = repository.run(&["check", ".", "./extra.yaml", "--base=HEAD"]);
    assert_eq!(runs, repository.run(&["check", ".", "./extra.yaml"]).1 + 1);
}
