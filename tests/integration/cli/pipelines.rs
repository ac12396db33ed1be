//! CI integrations. The CLI must accept every command in the GitHub Action, the hooks, the CI
//! examples and `docs/guides/ci.md`. Those that can run locally are also executed.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::process::{Command, Stdio};

use regex::Regex;
use serde_json::Value;

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::fake_api::kubeconfig;
use crate::support::objects::yaml_documents;
use crate::support::read_only::read_only_api;
use crate::support::shop::{POLICY, assert_output, shop};
use crate::support::source::{root, source};
use crate::support::world::World;

const FIREBREAK: &str = env!("CARGO_BIN_EXE_firebreak");

fn documents(path: &str) -> Vec<Value> {
    yaml_documents(&source(path).text)
}

fn string(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("{value} is not a string"))
}

fn strings(value: &Value) -> Vec<&str> {
    value.as_array().unwrap().iter().map(string).collect()
}

/// Whether the CLI accepts these arguments. It parses the arguments that precede `--help` first.
fn is_accepted(arguments: &[&str]) -> bool {
    let mut command = firebreak_command(&[arguments, &["--help"]].concat());
    command.output().unwrap().status.success()
}

/// Returns the arguments of each firebreak command in `text`, up to the first shell operator or
/// comment.
fn commands(text: &str) -> Vec<Vec<&str>> {
    let invocations = text.lines().filter_map(|line| {
        let line = line.trim().trim_start_matches("- ");
        line.trim_start_matches("kubectl ").strip_prefix("firebreak ")
    });
    let is_argument = |argument: &&str| !["#", ">", "|", "||", "&&"].contains(argument);
    invocations.map(|line| line.split_whitespace().take_while(is_argument).collect()).collect()
}

#[test]
fn documented_pipeline_commands_are_accepted() {
    assert!(!is_accepted(&["check", "a.yaml", "--bogus"]));
    assert!(!is_accepted(&["check", "a.yaml", "--format", "xml"]));
    let mut found = 0;
    for path in ["docs/guides/ci.md", "examples/ci/gitlab-ci.yml"] {
        for command in commands(&source(path).text) {
            assert!(is_accepted(&command), "{path}: {command:?}");
            found += 1;
        }
    }
    assert!(found >= 6, "{found}");
}

/// Runs the hook as pre-commit would.
#[test]
fn pre_commit_hook_checks_the_whole_repository() {
    let hooks = documents(".pre-commit-hooks.yaml").remove(0);
    let expected_keys =
        ["always_run", "args", "description", "entry", "id", "language", "name", "pass_filenames"];
    for hook in hooks.as_array().unwrap() {
        let keys = hook.as_object().unwrap().keys();
        assert_eq!(keys.collect::<Vec<_>>(), expected_keys);
        assert_eq!(hook["language"], "rust");
        let mut entry = string(&hook["entry"]).split(' ');
        assert_eq!(entry.next(), Some("firebreak"));
        let arguments: Vec<&str> = entry.chain(strings(&hook["args"])).collect();
        assert_output(&shop().run(&arguments), 1, &["kill-half is denied"]);
    }
    let page = source("docs/guides/ci.md").text;
    let (_, example) =
        page.split_once("id: firebreak-check\n").expect("page shows how to use the hook");
    let arguments = example.trim().lines().next().unwrap();
    let arguments = arguments.trim_start_matches("args: [").trim_end_matches(']');
    let arguments: Vec<&str> = arguments.split(", ").collect();
    assert!(is_accepted(&[&["check"], &arguments[..]].concat()), "{arguments:?}");
}

/// Creates a repository with one denied and one allowed experiment, and the example cluster. `bin`
/// holds the firebreak binary and a fake `cargo` that installs it without building.
fn ci_workspace() -> TempDir {
    let denied = source("examples/pake/pod-kill-api-50.yaml").text;
    let allowed = source("examples/allowed/api-pod-kill.yaml").text;
    let cargo = format!(
        "#!/usr/bin/env bash\n[ \"${{*:1:5}}\" = 'install --locked --path . --root' ] || exit 9\n\
         mkdir -p \"$6/bin\" && ln -s '{FIREBREAK}' \"$6/bin/firebreak\"\n"
    );
    let dir = TempDir::with(&[
        ("chaos/half.yaml", &denied),
        ("chaos/one.yaml", &allowed),
        ("bin/cargo", &cargo),
    ]);
    let path_of = |name: &str| dir.path().join(name);
    fs::set_permissions(path_of("bin/cargo"), fs::Permissions::from_mode(0o755)).unwrap();
    symlink(FIREBREAK, path_of("bin/firebreak")).unwrap();
    symlink(root().join("examples/world"), path_of("cluster")).unwrap();
    dir
}

/// Runs a script as CI runners do.
fn run_script(dir: &TempDir, script: &str, variables: &BTreeMap<String, String>) -> CommandOutput {
    let path = std::env::var("PATH").unwrap();
    let path = format!("{}:{path}", dir.path().join("bin").display());
    let mut command = Command::new("bash");
    let arguments = ["--noprofile", "--norc", "-eo", "pipefail", "-c", script];
    let command = command.args(arguments).envs(variables).env("PATH", path);
    let command = command.current_dir(dir.path()).stdin(Stdio::null());
    command.output().unwrap().into()
}

/// Returns the environment variables of a runner, whose GitHub server is the directory `server`.
fn runner_variables(dir: &TempDir) -> BTreeMap<String, String> {
    let dir = dir.path().display();
    let variables = [
        ("RUNNER_TEMP", format!("{dir}/temporary")),
        ("GITHUB_SERVER_URL", format!("file://{dir}/server")),
        ("RUNNER_OS", "Linux".to_owned()),
        ("RUNNER_ARCH", "X64".to_owned()),
    ];
    variables.map(|(name, value)| (name.to_owned(), value)).into()
}

/// Runs the steps of the action until one fails.
fn run_action(dir: &TempDir, inputs: &[(&str, &str)]) -> CommandOutput {
    let action = documents("action.yml").remove(0);
    let given: BTreeMap<&str, &str> = inputs.iter().copied().collect();
    let expression = Regex::new(r"\$\{\{ (\w+)\.(\w+) \}\}").unwrap();
    let value = |found: &regex::Captures<'_>| match (&found[1], &found[2]) {
        ("inputs", name) => {
            let default = action["inputs"][name].get("default").and_then(Value::as_str);
            // The default of `base` is an expression, which is empty outside a pull request.
            let default = default.map(|text| if text.starts_with("${{") { "" } else { text });
            let value = given.get(name).copied().or(default);
            value.unwrap_or_else(|| panic!("{name} is not an input of the action")).to_owned()
        }
        ("github", "action_path") => root().display().to_string(),
        ("github", "action_repository") => "sre/firebreak".to_owned(),
        ("github", "action_ref") => concat!("v", env!("CARGO_PKG_VERSION")).to_owned(),
        other => panic!("unsupported expression {other:?}"),
    };
    let mut ended = None;
    for step in action["runs"]["steps"].as_array().unwrap() {
        assert_eq!(step["shell"], "bash");
        if step["if"] == "inputs.binary == ''" && given.contains_key("binary") {
            continue;
        }
        let variables = step["env"].as_object().into_iter().flatten();
        let mut variables: BTreeMap<String, String> = variables
            .map(|(name, it)| {
                (name.clone(), expression.replace_all(string(it), value).into_owned())
            })
            .collect();
        variables.extend(runner_variables(dir));
        if step["name"] == "Judge" {
            // This step downloads nothing, and links to the documentation only over HTTP.
            variables.insert("GITHUB_SERVER_URL".to_owned(), "https://github.example".to_owned());
        }
        let step = run_script(dir, string(&step["run"]), &variables);
        let failed = step.code != Some(0);
        ended = Some(step);
        if failed {
            break;
        }
    }
    ended.expect("action has at least one step")
}

#[test]
fn action_without_inputs_follows_the_project_file() {
    let dir = ci_workspace();
    dir.add(".firebreak.yaml", "paths: chaos\nworld: cluster\n");
    let ended = run_action(&dir, &[("binary", FIREBREAK)]);
    assert_output(&ended, 1, &["::error file=chaos/half.yaml,line=", "2 read: 1 denied"]);
}

#[test]
fn action_annotates_denied_objects() {
    let dir = ci_workspace();
    let paths = ("paths", "chaos/half.yaml\nchaos/one.yaml\n");
    let ended = run_action(&dir, &[paths, ("world", "cluster"), ("binary", FIREBREAK)]);
    let expected = ["::error file=chaos/half.yaml,line=", "2 read: 1 denied"];
    assert_output(&ended, 1, &expected);
    assert!(
        !dir.path().join("temporary").exists(),
        "the action must not build firebreak if `binary` is set"
    );
    let allowed = run_action(&dir, &[("paths", "chaos/one.yaml"), ("world", "cluster")]);
    assert_output(&allowed, 0, &["1 read: 0 denied"]);
    assert!(dir.path().join("temporary/firebreak/bin/firebreak").exists());
}

/// Creates a workspace whose server has a release with a stand-in for the x86_64 binary. Also
/// returns the path of that binary.
fn workspace_with_release() -> (TempDir, String) {
    let dir = ci_workspace();
    let version = env!("CARGO_PKG_VERSION");
    let release = format!("server/sre/firebreak/releases/download/v{version}");
    let binary = format!("{release}/firebreak-{version}-linux-x86_64");
    dir.add(&binary, "#!/bin/sh\necho released \"$@\"\n");
    let script = format!("cd {release} && sha256sum firebreak-* >SHA256SUMS");
    assert_output(&run_script(&dir, &script, &BTreeMap::new()), 0, &[]);
    (dir, binary)
}

#[test]
fn action_uses_the_released_binary() {
    let (dir, _) = workspace_with_release();
    let ended = run_action(&dir, &[("paths", "chaos/one.yaml")]);
    assert_output(&ended, 0, &["released check --format=github"]);
}

#[test]
fn action_rejects_a_binary_with_the_wrong_checksum() {
    let (dir, binary) = workspace_with_release();
    dir.add(&binary, "#!/bin/sh\necho truncated\n");
    let ended = run_action(&dir, &[("paths", "chaos/one.yaml")]);
    assert_eq!(ended.code, Some(1), "{}", ended.describe());
    assert!(ended.describe().contains("has the checksum"));
    assert!(!dir.path().join("temporary").exists());
}

#[test]
fn action_builds_where_no_binary_is_released() {
    let script = root().join(".github/install-firebreak");
    let tag = concat!("v", env!("CARGO_PKG_VERSION"));
    let script = script.display();
    for (variable, reason) in [
        ("REF=main", "is not the tag of a release"),
        ("REF=v99.0.0", "could not be downloaded"),
        ("RUNNER_OS=macOS", "no binary for macOS"),
        ("RUNNER_ARCH=ARM64", "linux-aarch64"),
    ] {
        let (dir, _) = workspace_with_release();
        let install = format!(
            "REPOSITORY=sre/firebreak REF={tag} {variable} bash '{script}' \"$RUNNER_TEMP\""
        );
        let ended = run_script(&dir, &install, &runner_variables(&dir));
        assert_eq!(ended.code, Some(0), "{}", ended.describe());
        assert!(ended.describe().contains(reason), "{}", ended.describe());
        assert!(dir.path().join("temporary/bin/firebreak").is_symlink());
    }
}

#[test]
fn action_writes_a_report_file() {
    let dir = ci_workspace();
    dir.add("strict.yaml", &POLICY.replace("25", "1"));
    let inputs = [
        ("paths", "chaos/one.yaml"),
        ("world", "cluster"),
        ("policy", "strict.yaml\n"),
        ("format", "sarif"),
        ("output", "firebreak.sarif"),
        ("binary", FIREBREAK),
    ];
    let ended = run_action(&dir, &inputs);
    assert_eq!(ended.describe(), "Some(1)\n");
    let report = fs::read_to_string(dir.path().join("firebreak.sarif")).unwrap();
    let version = env!("CARGO_PKG_VERSION");
    let link =
        format!("/sre/firebreak/blob/v{version}/docs/reference/denial-reasons.md#maxshareexceeded");
    assert!(report.contains(&link), "{report}");
}

#[test]
fn action_fetches_the_base_of_a_shallow_clone_and_reports_a_removed_database() {
    let database = "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: orders}\nspec: {instances: 1}\n";
    let settings = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n";
    let origin = TempDir::with(&[("orders.yaml", database), ("settings.yaml", settings)]);
    let commit = "git add -A && git -c user.name=test -c user.email=test@example.com commit -qm .";
    let history =
        format!("git init -q && {commit} && git rev-parse HEAD && rm orders.yaml && {commit}");
    let base = run_script(&origin, &history, &BTreeMap::new()).out;
    let clone = TempDir::with(&[]);
    let fetch = format!(
        "git init -q && git remote add origin file://{} && git pull -q --depth=1 origin HEAD",
        origin.path().display()
    );
    assert_output(&run_script(&clone, &fetch, &BTreeMap::new()), 0, &[]);
    let run =
        |base| run_action(&clone, &[("binary", env!("CARGO_BIN_EXE_firebreak")), ("base", base)]);
    assert_output(&run(base.trim()), 1, &["::error file=orders.yaml", "the commit removes it"]);
    assert_output(&run("missing"), 2, &["The base revision could not be fetched"]);
    assert!(!run("none").out.contains("orders.yaml"));
}

#[test]
fn action_is_the_whole_gate_with_or_without_an_edition() {
    let database = "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: {name: orders}\nspec: {instances: 3}\n";
    let dir = TempDir::with(&[(
        "settings.yaml",
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n",
    )]);
    let commit = "git init -q && git add -A && git -c user.name=test -c user.email=test@example.com commit -qm .";
    assert_output(&run_script(&dir, commit, &BTreeMap::new()), 0, &[]);
    dir.add("orders.yaml", database);
    let run =
        |inputs: &[(&str, &str)]| run_action(&dir, &[inputs, &[("binary", FIREBREAK)]].concat());
    assert_output(&run(&[("base", "HEAD")]), 1, &["NoBackup"]);
    assert_output(&run(&[("base", "missing")]), 2, &["could not be fetched"]);

    // Workflows and project files of the previous release name the edition.
    assert_output(&run(&[("base", "HEAD"), ("edition", "2027")]), 1, &["NoBackup"]);
    dir.add(".firebreak.yaml", "edition: 2027\n");
    assert_output(&run(&[("base", "HEAD")]), 1, &["NoBackup"]);
}

#[test]
fn action_declares_exactly_the_inputs_it_uses() {
    let manifest = source("action.yml").text;
    let used = Regex::new(r"inputs\.(\w+)").unwrap();
    let used: BTreeSet<String> = used.captures_iter(&manifest).map(|it| it[1].to_owned()).collect();
    let action = documents("action.yml").remove(0);
    let declared = action["inputs"].as_object().unwrap().keys().cloned();
    assert_eq!(used, declared.collect());
    let page = source("docs/guides/ci.md").text;
    let (_, example) = page.split_once("    with:\n").expect("page shows how to use the action");
    let example = example.lines().map_while(|it| it.strip_prefix("      "));
    for line in example {
        let (name, _) = line.split_once(": ").expect("line is `input: value`");
        assert!(used.contains(name), "{name} is not an input of the action");
    }
}

#[test]
fn gitlab_job_writes_reports_and_fails_on_denial() {
    let dir = ci_workspace();
    let job = &documents("examples/ci/gitlab-ci.yml")[0]["chaos"];
    let script = strings(&job["script"]).join("\n");
    let ended = run_script(&dir, &script, &BTreeMap::new());
    assert_output(&ended, 1, &["pod-kill-api-50 is denied"]);
    let reports = job["artifacts"]["reports"].as_object().unwrap();
    for (kind, file) in reports {
        let report = fs::read_to_string(dir.path().join(string(file))).unwrap();
        assert!(report.contains("pod-kill-api-50"), "{kind}: {report}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn argo_cd_hook_checks_its_manifests_against_the_cluster() {
    let documents = documents("examples/ci/argo-cd-hook.yml");
    for document in &documents {
        let annotations = &document["metadata"]["annotations"];
        assert_eq!(annotations["argocd.argoproj.io/hook"], "PreSync", "{document}");
    }
    let of_kind = |kind: &'static str| documents.iter().filter(move |it| it["kind"] == *kind);
    let pod = &of_kind("Job").next().unwrap()["spec"]["template"]["spec"];
    let container = &pod["containers"][0];
    let dir = TempDir::with(&[]);
    for mount in container["volumeMounts"].as_array().unwrap() {
        let mut volumes = pod["volumes"].as_array().unwrap().iter();
        let volume =
            volumes.find(|it| it["name"] == mount["name"]).expect("mount has a matching volume");
        let mut maps = of_kind("ConfigMap");
        let map = maps.find(|it| it["metadata"]["name"] == volume["configMap"]["name"]);
        for (name, data) in
            map.expect("volume has a matching ConfigMap")["data"].as_object().unwrap()
        {
            dir.add(&format!(".{}/{name}", string(&mount["mountPath"])), string(data));
        }
    }
    // Point the kubeconfig at a fake API server.
    let config = kubeconfig(&read_only_api(&World::example()).listen().await).to_string();
    dir.add("access/kubeconfig", &config);
    let arguments = strings(&container["args"]).into_iter();
    let arguments: Vec<&str> = arguments.map(|it| it.trim_start_matches('/')).collect();
    assert_output(&dir.run(&arguments), 0, &["PodChaos chaos-testing/api-pod-kill is allowed"]);
}
