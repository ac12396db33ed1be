//! `check` on the root of a repository: other files, ignore rules, kustomizations, Helm charts and
//! the project file.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::shop::{LEDGER, POLICY, assert_output, kill_half, kill_one, pod_failure, shop};
use crate::support::source::root;

const CHART: &str = "apiVersion: v2\nname: web\nversion: 0.1.0\n";
const SERVICE_TEMPLATE: &str =
    "apiVersion: v1\nkind: Service\nmetadata:\n  name: {{ .Release.Name }}\n";

/// Runs `check` with only `tools` on PATH.
pub(super) fn check_with(tools: &Path, dir: &TempDir, arguments: &[&str]) -> CommandOutput {
    let mut command = firebreak_command(&[&["check"], arguments].concat());
    command.env("PATH", tools).current_dir(dir.path());
    command.output().unwrap().into()
}

/// Runs `check` with only the tools in the directory's `bin` on PATH.
fn check(dir: &TempDir, arguments: &[&str]) -> CommandOutput {
    check_with(&dir.path().join("bin"), dir, arguments)
}

/// Returns the directory of a real tool: the one that the cluster tests build, or else one on PATH.
pub(super) fn real_tool(name: &str) -> PathBuf {
    let mut build = Command::new(root().join("tests/cluster/controlplane/build"));
    let built = CommandOutput::from(build.args((name == "helm").then_some(name)).output().unwrap());
    if built.code == Some(0) {
        return built.out.trim().into();
    }
    let path = std::env::var_os("PATH").unwrap();
    let found = std::env::split_paths(&path).find(|it| it.join(name).is_file());
    found.unwrap_or_else(|| panic!("no {name}: {}", built.err))
}

#[test]
fn files_that_are_not_manifests_are_skipped_on_one_line() {
    let dir = TempDir::with(&[
        ("drill.yaml", &kill_one()),
        ("ledger.yaml", LEDGER),
        ("tests/output.json", "switched to shop\n{ \"a\" : 1, \"b\" : 2 }\n"),
        ("tests/vars.yml", "timeout: 1\ntimeout: 2\n"),
        ("web/tsconfig.json", "{\n  // a kind of JSON\n  \"compilerOptions\": {}\n}\n"),
        ("web/drone.yml", "kind: pipeline\nname: build\n"),
        ("web/mkdocs.yml", "site_url: https://chaos-mesh.org\nkinds: [\n"),
    ]);
    let ended = check(&dir, &["."]);
    let line = "skipped, not Kubernetes objects: ./tests/output.json:1, ./tests/vars.yml:1, ./web/drone.yml:1 and 2 more\n";
    assert_output(&ended, 0, &[line, "3 read: 0 denied", "5 skipped"]);
    assert_eq!(ended.err, "");
    assert_output(&check(&dir, &["tests/output.json"]), 2, &["1 unreadable"]);
}

#[test]
fn unparsable_manifest_fails_unless_it_is_excluded() {
    let dir = TempDir::with(&[("service.yaml", SERVICE_TEMPLATE)]);
    assert_output(&check(&dir, &["."]), 2, &["./service.yaml: not judged: 4:9: template"]);

    dir.add("ledger.yaml", LEDGER);
    let check_others = || check(&dir, &[".", "--exclude=service.yaml"]);
    assert_output(&check_others(), 0, &["2 read"]);
    for text in [
        kill_one().replace("mode: one", "mode: {{ mode }}"),
        kill_one().replace("apiVersion", "apiversion"),
        kill_one().replace("kind", "Kind"),
        POLICY.replace("}}", "}"),
    ] {
        dir.add("broken.yaml", &text);
        assert_output(&check_others(), 2, &["./broken.yaml:", "1 unreadable"]);
    }
}

#[test]
fn duplicate_key_is_an_error_only_in_chaos_and_policies() {
    let twice = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  colour: red\n  colour: blue\n";
    let dir = TempDir::with(&[("twice.yaml", twice)]);
    let warning = "warning: twice.yaml:6:3: duplicate key \"colour\"; the last value applies";
    assert_output(&check(&dir, &["twice.yaml"]), 0, &[warning, "ConfigMap 1"]);
    for text in [
        pod_failure("a", "mode: all\n  mode: one"),
        format!("{POLICY}spec: {{}}\n"),
        format!("{}{twice}", kill_half()),
    ] {
        dir.add("twice.yaml", &text);
        assert_output(&check(&dir, &["."]), 2, &["duplicate key", "1 unreadable"]);
    }
}

#[test]
fn ignored_and_excluded_files_are_not_read() {
    let half = kill_half();
    let dir = TempDir::with(&[
        (".git/HEAD", ""),
        (".gitignore", "build/\n*.local.yaml\n"),
        ("ledger.yaml", LEDGER),
        ("chaos/one.yaml", &kill_one()),
        ("chaos/mine.local.yaml", &half),
        ("build/half.yaml", &half),
    ]);
    let failure = "./build/half.yaml: not judged: it looks like chaos, but .gitignore excludes it";
    assert_output(&check(&dir, &["."]), 2, &["3 read: 0 denied", failure, "2 not rendered"]);
    assert_output(&check(&dir, &["chaos"]), 2, &["1 read: 0 denied", "1 not rendered"]);
    assert_output(&check(&dir, &[".", "--no-ignore"]), 1, &["5 read: 2 denied"]);
    assert_output(&check(&dir, &["build", "ledger.yaml"]), 1, &["1 denied"]);

    for ignored in ["chaos/mine.local.yaml", "build/half.yaml"] {
        fs::remove_file(dir.path().join(ignored)).unwrap();
    }
    dir.add("tests/bad/half.yaml", &half);
    let absolute = dir.path().canonicalize().unwrap().join("tests");
    for pattern in
        ["bad", "./tests/", "tests/bad", "half.*", "/tests/**/*.yaml", absolute.to_str().unwrap()]
    {
        assert_output(&check(&dir, &[".", "--exclude", pattern]), 0, &["3 read"]);
    }
    assert_output(&check(&dir, &[".", "--exclude=/bad"]), 1, &["1 denied"]);
    assert_output(&check(&dir, &["tests", "--exclude=bad"]), 2, &["is ignored or excluded"]);
    assert_output(&check(&dir, &[".", "--exclude={a"]), 2, &["invalid exclude pattern \"{a\""]);
}

#[test]
fn symlink_loop_is_walked_once_and_broken_link_is_reported() {
    let dir = TempDir::with(&[("a/one.yaml", &kill_one()), ("ledger.yaml", LEDGER)]);
    let link = |target: &str, name: &str| {
        std::os::unix::fs::symlink(target, dir.path().join(name)).unwrap();
    };
    link("..", "a/loop");
    link("a", "b");
    link("nowhere", "notes");
    assert_output(&check(&dir, &["."]), 0, &["3 read"]);
    link("nowhere", "gone.yaml");
    assert_output(&check(&dir, &["."]), 2, &["./gone.yaml: ", "1 unreadable"]);
}

#[test]
fn oversized_file_is_refused_by_its_size() {
    let dir = TempDir::with(&[("dump.json", "[1, 2"), ("huge.yaml", &kill_one())]);
    for name in ["dump.json", "huge.yaml"] {
        // The files are sparse, and reading one would take minutes.
        let file = fs::File::options().write(true).open(dir.path().join(name));
        file.unwrap().set_len(100 << 30).unwrap();
    }
    let limit = "input exceeds the size limit of 256 MiB";
    assert_output(&check(&dir, &["dump.json"]), 2, &[limit]);
    let expected = [&*format!("./dump.json: not judged: {limit}"), "./huge.yaml", "2 unreadable"];
    assert_output(&check(&dir, &["."]), 2, &expected);
}

#[test]
fn utf16_is_read_as_by_kubectl() {
    let dir = shop();
    let text = format!("\u{feff}{}", kill_half());
    for encode in [u16::to_le_bytes, u16::to_be_bytes] {
        let bytes: Vec<u8> = text.encode_utf16().flat_map(encode).collect();
        fs::write(dir.path().join("half.yaml"), bytes).unwrap();
        assert_output(&check(&dir, &["half.yaml", "world"]), 1, &["kill-half is denied"]);
    }
}

/// Creates a base that is allowed, an overlay `dev` that shortens its experiment with a patch file,
/// and an overlay `prod` that makes it hit all pods.
fn overlays() -> TempDir {
    let patch = "apiVersion: chaos-mesh.org/v1alpha1\nkind: PodChaos\n\
                 metadata: {name: kill-one, namespace: payments}\nspec: {duration: 20s}\n";
    let prod = "resources: [../base]\npatches:\n- target: {kind: PodChaos}\n  \
                patch: '[{\"op\": \"replace\", \"path\": \"/spec/mode\", \"value\": \"all\"}]'\n";
    TempDir::with(&[
        ("base/kustomization.yaml", "resources: [drill.yaml, ledger.yaml, policy.yaml]\n"),
        ("base/drill.yaml", &kill_one()),
        ("base/ledger.yaml", LEDGER),
        ("base/policy.yaml", POLICY),
        (
            "dev/kustomization.yaml",
            "resources: [../base]\npatches: [{path: patches/shorter.yaml}]\n",
        ),
        ("dev/patches/shorter.yaml", patch),
        ("prod/kustomization.yaml", prod),
    ])
}

#[test]
#[ignore = "needs kubectl"]
fn overlays_are_rendered_and_patches_are_not_judged() {
    let dir = overlays();
    let tools = real_tool("kubectl");
    let check = |arguments: &[&str]| check_with(&tools, &dir, arguments);
    let denied = "base/drill.yaml:1: PodChaos payments/kill-one is denied";
    assert_output(&check(&["prod"]), 1, &[denied, "MaxShareExceeded"]);
    for path in ["dev", "dev/kustomization.yaml", "dev/patches", "dev/patches/shorter.yaml"] {
        assert_output(&check(&[path]), 0, &["3 read: 0 denied, 1 allowed (1 with warnings)"]);
    }
    assert_output(&check(&["."]), 1, &[denied, "4 read: 1 denied, 1 allowed (1 with warnings)"]);
    assert_output(&check(&["base", "prod"]), 1, &["kill-one is allowed", denied]);
}

#[test]
#[ignore = "needs kubectl"]
fn each_overlay_is_judged_against_its_own_workloads() {
    let dir = overlays();
    for (name, count) in [("dev", 2), ("prod", 10)] {
        let text = format!("resources: [../base]\nreplicas: [{{name: ledger, count: {count}}}]\n");
        dir.add(&format!("{name}/kustomization.yaml"), &text);
    }
    let ended = check_with(&real_tool("kubectl"), &dir, &[".", "--exclude=patches"]);
    let expected = [
        "base/drill.yaml:1: PodChaos payments/kill-one is denied\n  it can hit 1 of 2 pods",
        "in dev\n\n  MaxShareExceeded",
        "base/drill.yaml:1: PodChaos payments/kill-one is allowed\n  it can hit 1 of 10 pods",
    ];
    assert_output(&ended, 1, &expected);
}

#[test]
fn missing_kustomize_fails_and_says_whether_chaos_was_not_judged() {
    let dir = overlays();
    let reason = "neither kustomize nor kubectl is on PATH";
    let failure = format!("dev/kustomization.yaml: contains chaos that was not judged: {reason}");
    assert_output(&check(&dir, &["dev"]), 2, &[&failure, "0 read"]);
    assert_output(&check(&dir, &["base"]), 0, &["base/drill.yaml:1: ", " is allowed\n"]);
    dir.add("app/kustomization.yaml", "resources: [ledger.yaml]\nnamePrefix: a-\n");
    dir.add("app/ledger.yaml", LEDGER);
    let failure = format!("app/kustomization.yaml: not judged: {reason}");
    assert_output(&check(&dir, &["app"]), 2, &[&failure, "2 read"]);
}

#[test]
fn cyclic_and_flux_kustomizations_are_read() {
    let flux =
        "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: a}\n";
    let dir = TempDir::with(&[
        ("a/kustomization.yaml", "resources: [../b, one.yaml]\n"),
        ("a/one.yaml", &kill_one()),
        ("b/Kustomization", "resources: [../a]\n"),
        ("flux/kustomization.yaml", flux),
        ("ledger.yaml", LEDGER),
    ]);
    assert_output(&check(&dir, &["."]), 0, &["Kustomization 1", "4 read"]);
}

#[test]
fn remote_references_reach_kustomize_only_on_request() {
    let dir = overlays();
    dir.add(
        "bin/kustomize",
        "#!/bin/sh\necho \"Error: called as $1 with $# arguments\" >&2\nexit 1\n",
    );
    fs::set_permissions(dir.path().join("bin/kustomize"), fs::Permissions::from_mode(0o755))
        .unwrap();
    dir.add("base/patcher.yaml", "kind: PatchTransformer\npath: https://example.test/p.yaml\n");
    for remote in [
        "Components: ['https://example.test/a.yaml']",
        "bases: [github.com/example/a]",
        "bases: ['git@example.test:a/b']",
        "patches: [{path: 'https://example.test/p.yaml'}]",
        "configMapGenerator: [{name: a, files: ['k=https://example.test/f']}]",
        "transformers: [patcher.yaml]",
    ] {
        dir.add("base/kustomization.yaml", &format!("resources: [drill.yaml]\n{remote}\n"));
        assert_output(&check(&dir, &["prod"]), 2, &["is remote; specify --remote-bases"]);
        let called = "kustomize failed: Error: called as build with 2 arguments";
        assert_output(&check(&dir, &["prod", "--remote-bases"]), 2, &[called]);
    }
}

/// Creates a chart whose experiment takes its mode from the values, and has none without one.
fn chart() -> TempDir {
    let drill = pod_failure("{{ .Release.Name }}", "mode: {{ .Values.mode }}");
    let drill = drill.replace("name: {{ .Release.Name }}", "name: '{{ .Release.Name }}'");
    TempDir::with(&[
        ("chart/Chart.yaml", CHART),
        ("chart/values.yaml", "mode: one\n"),
        ("chart/templates/ledger.yaml", LEDGER),
        (
            "chart/templates/drill.yaml",
            &format!("{{{{- if .Values.mode }}}}\n{drill}{{{{- end }}}}\n"),
        ),
        ("all,prod.yaml", "mode: all\n"),
        ("off.yaml", "mode: ''\n"),
    ])
}

#[test]
#[ignore = "needs helm"]
fn chart_is_rendered_with_the_given_values() {
    let dir = chart();
    let tools = real_tool("helm");
    let check = |arguments: &[&str]| check_with(&tools, &dir, arguments);
    let allowed = "chart/templates/drill.yaml:1: PodChaos payments/release-name is allowed";
    assert_output(&check(&["."]), 0, &[allowed, "3 read"]);
    let arguments = ["chart", "--values=all,prod.yaml", "--release=shop"];
    assert_output(&check(&arguments), 1, &["PodChaos payments/shop is denied"]);
    assert_output(&check(&[&arguments[..], &["--exclude=drill.yaml"]].concat()), 0, &["2 read"]);
    let disabled = "drill.yaml: not judged: it renders nothing with these values";
    assert_output(&check(&["chart", "--values=off.yaml"]), 2, &[disabled]);
    dir.add("chart/templates/fail.yaml", "{{ required \"set a host\" .Values.host }}");
    assert_output(&check(&["chart"]), 2, &["helm failed: Error: ", "set a host"]);
}

#[test]
fn missing_helm_fails_and_says_whether_chaos_was_not_judged() {
    let dir = chart();
    let failure = "chart/Chart.yaml: contains chaos that was not judged: helm is not on PATH";
    assert_output(&check(&dir, &["."]), 2, &[failure]);
    dir.add("chart/templates/drill.yaml", SERVICE_TEMPLATE);
    assert_output(
        &check(&dir, &["."]),
        2,
        &["./chart/Chart.yaml: not judged: helm is not on PATH"],
    );
    dir.add("chart/templates/half.yaml", &kill_half());
    assert_output(
        &check(&dir, &["chart/Chart.yaml"]),
        2,
        &["kill-half is denied", "1 not rendered"],
    );
    assert_output(
        &check(&dir, &[".", "--values=none.yaml"]),
        2,
        &["none.yaml: values file not found"],
    );
}

#[test]
fn project_file_supplies_the_arguments_that_are_not_given() {
    let dir = TempDir::with(&[
        (".git/HEAD", ""),
        (
            ".firebreak.yaml",
            "paths: [chaos]\nworld: cluster\npolicies: [policy.yaml]\nexclude: [chaos/old]\n",
        ),
        ("cluster/ledger.yaml", LEDGER),
        ("policy.yaml", POLICY),
        ("mild.yaml", &POLICY.replace("production", "mild")),
        ("chaos/one.yaml", &kill_one()),
        ("chaos/old/half.yaml", &kill_half()),
    ]);
    let expected = [
        "chaos/one.yaml:1: ",
        "production (named)",
        "1 read: 0 denied, 1 allowed (1 with warnings)",
    ];
    assert_output(&check(&dir, &[]), 0, &expected);
    assert_output(&check(&dir, &["--project=."]), 0, &expected);
    let mut below = firebreak_command(&["check"]);
    assert_output(
        &below.current_dir(dir.path().join("chaos/old")).output().unwrap().into(),
        0,
        &expected,
    );
    let arguments = ["chaos/old/half.yaml", "--policy=mild.yaml"];
    assert_output(&check(&dir, &arguments), 1, &["6 of 10 pods", "mild (named)"]);
    assert_output(&check(&dir, &["--no-project"]), 2, &["nothing to check"]);
}

#[test]
fn project_file_errors_are_reported_together() {
    let dir = TempDir::with(&[(".firebreak.yaml", "paths: [chaoss]\npolicy: a\nexclude: [1]\n")]);
    let expected = [
        ".firebreak.yaml:1:1: paths: \"chaoss\" does not exist",
        ".firebreak.yaml:2:1: policy: unknown key, did you mean policies?",
        ".firebreak.yaml:3:1: exclude: 1, expected a non-empty string",
    ];
    assert_output(&check(&dir, &[]), 2, &expected);
}
