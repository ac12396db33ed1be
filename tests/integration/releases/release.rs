//! Releases: the version is the same everywhere, and the release files are complete. The files are
//! built from the test binary, because a release binary takes minutes to build.

use std::collections::{BTreeMap, BTreeSet};
use std::env::consts::ARCH;
use std::fs;
use std::path::Path;
use std::process::Command;

use regex::Regex;
use serde_json::Value;

use crate::manifests::webhook_config::{as_string, assert_up_to_date};
use crate::support::command::{CommandOutput, TempDir};
use crate::support::source::{root, source};

const VERSION: &str = env!("CARGO_PKG_VERSION");
const BINARY: &str = env!("CARGO_BIN_EXE_firebreak");

/// Files other than `Cargo.toml` that contain the version, each with a regex for the text before
/// it.
const VERSION_LOCATIONS: &[(&str, &str)] = &[
    ("Dockerfile", "firebreak:"),
    ("README.md", "firebreak:"),
    ("docs/install.md", "firebreak[:-]"),
    ("docs/guides/ci.md", "(?:sre/firebreak@|rev: )v"),
    ("docs/quick-start.md", "firebreak:"),
    ("examples/ci/argo-cd-hook.yml", "firebreak:"),
    ("examples/ci/gitlab-ci.yml", "firebreak:"),
    ("manifests/chart/Chart.yaml", r"\n(?:version|appVersion): "),
    ("manifests/deployment.yaml", "firebreak:"),
];

#[test]
fn version_matches_cargo_toml_everywhere() {
    for (path, before) in VERSION_LOCATIONS {
        let text = source(path).text;
        let pattern = Regex::new(&format!(r"({before})\d+\.\d+\.\d+")).unwrap();
        assert!(pattern.is_match(&text), "{path} contains no version");
        assert_up_to_date(path, &pattern.replace_all(&text, format!("${{1}}{VERSION}")));
    }
}

/// Runs the `.ci/release/files` script in `folder`. `trial` sets `TRIAL=1`, which builds the artifacts
/// even if the tree is not a release.
fn run_release_script(dir: &Path, arguments: &[&str], trial: bool) -> CommandOutput {
    let mut command = Command::new("bash");
    command.arg(dir.join(".ci/release/files")).args(arguments);
    command.env("SOURCE_DATE_EPOCH", "1700000000").env_remove("IMAGE");
    // The musl and gnu builds each link crates that the other does not.
    command.env("LIBC", if cfg!(target_env = "musl") { "musl" } else { "gnu" });
    command.env("TRIAL", if trial { "1" } else { "" });
    command.output().expect("bash").into()
}

/// Runs a trial release, and returns its files and the output of the script.
fn trial_release(
    dir: &TempDir,
    other_binaries: &[&str],
) -> (BTreeMap<String, Vec<u8>>, CommandOutput) {
    let out = dir.path().join("out");
    let binary = format!("{ARCH}={BINARY}");
    let arguments = [&[out.to_str().unwrap(), &binary], other_binaries].concat();
    let ended = run_release_script(root(), &arguments, true);
    assert_eq!(ended.code, Some(0), "{}", ended.describe());
    let files = fs::read_dir(&out).unwrap().map(|entry| {
        let entry = entry.unwrap();
        let name = entry.file_name().to_string_lossy().into_owned();
        (name, fs::read(entry.path()).unwrap())
    });
    (files.collect(), ended)
}

#[test]
#[ignore = "needs python3"]
fn release_has_all_files_with_correct_checksums() {
    let dir = TempDir::with(&[]);
    let (files, _) = trial_release(&dir, &[]);
    let binary = format!("firebreak-{VERSION}-linux-{ARCH}");
    let expected = BTreeSet::from([
        "CHANGES.md".to_owned(),
        "SHA256SUMS".to_owned(),
        "install.yaml".to_owned(),
        "values-gke-autopilot.yaml".to_owned(),
        "values-recommended.yaml".to_owned(),
        "firebreak.rb".to_owned(),
        "firebreak.yaml".to_owned(),
        format!("kubectl-{binary}.tar.gz"),
        format!("firebreak-{VERSION}-extras.tar.gz"),
        format!("{binary}.cdx.json"),
        binary.clone(),
    ]);
    // The chart is only packaged if Helm is available, and has its own test.
    let chart = chart_package();
    let names = files.keys().filter(|name| **name != chart);
    assert_eq!(names.cloned().collect::<BTreeSet<_>>(), expected);
    let out = dir.path().join("out");
    let mut check = Command::new("sha256sum");
    check.args(["--check", "--strict", "SHA256SUMS"]).current_dir(&out);
    let checked = CommandOutput::from(check.output().unwrap());
    assert_eq!(checked.code, Some(0), "{}", checked.describe());
    assert_eq!(checked.out.lines().count(), files.len() - 1);
    assert_eq!(files["install.yaml"], source("manifests/install.yaml").text.into_bytes());
    assert!(files["CHANGES.md"].len() > 100);
    assert_krew_manifest_matches_archive(&files, &format!("kubectl-{binary}.tar.gz"));
    assert_sbom_complete(
        &serde_json::from_slice(&files[&format!("{binary}.cdx.json")]).unwrap(),
        &files[&binary],
    );
}

/// The script only copies a binary for macOS, so any file can stand in for one.
#[test]
#[ignore = "needs python3"]
fn formula_and_krew_manifest_name_the_archive_for_macos() {
    let dir = TempDir::with(&[("mac", "not a real binary")]);
    let given = format!("darwin-aarch64={}", dir.path().join("mac").display());
    let (files, _) = trial_release(&dir, &[&given]);
    let text = |name: &str| String::from_utf8_lossy(&files[name]);
    let archive = format!("kubectl-firebreak-{VERSION}-darwin-aarch64.tar.gz");
    let sums = text("SHA256SUMS");
    let sum = sums.lines().find_map(|line| line.strip_suffix(&archive)).unwrap().trim();
    let formula = text("firebreak.rb");
    let (_, for_macos) = formula.split_once("  on_macos do\n    on_arm do\n").unwrap();
    let (for_macos, _) = for_macos.split_once("    end\n  end\n  on_linux do\n").unwrap();
    assert!(for_macos.ends_with(&format!("{archive}\"\n      sha256 \"{sum}\"\n")), "{formula}");
    assert!(text("firebreak.yaml").contains("{os: darwin, arch: arm64}"));
}

#[test]
#[ignore = "needs helm python3"]
fn release_has_a_package_of_the_chart() {
    let dir = TempDir::with(&[]);
    let (files, ended) = trial_release(&dir, &[]);
    let chart = chart_package();
    assert!(files.contains_key(&chart), "{}", ended.describe());
    assert_package_matches_chart(&dir.path().join("out").join(chart));
}

fn assert_krew_manifest_matches_archive(files: &BTreeMap<String, Vec<u8>>, archive: &str) {
    let text = |name: &str| String::from_utf8_lossy(&files[name]);
    let mut documents = firebreak::base::yaml::read(&text("firebreak.yaml"), usize::MAX);
    let spec = documents.remove(0).unwrap().value["spec"].take();
    assert_eq!(spec["version"], format!("v{VERSION}"));
    let platform = &spec["platforms"][0];
    assert!(as_string(&platform["uri"]).ends_with(archive), "{spec}");
    let sum = format!("{}  {archive}\n", as_string(&platform["sha256"]));
    assert!(text("SHA256SUMS").contains(&sum), "{spec}");
}

/// Returns the file name of the packaged chart.
fn chart_package() -> String {
    format!("firebreak-{VERSION}.tgz")
}

/// Asserts that the SBOM is valid and lists every crate in the binary. Crates are detected by the
/// source paths that the binary embeds for panic locations.
fn assert_sbom_complete(sbom: &Value, binary: &[u8]) {
    assert_eq!(sbom["bomFormat"], "CycloneDX");
    assert_eq!(sbom["specVersion"], "1.6");
    assert!(sbom["version"].is_u64() && sbom["serialNumber"].is_null());
    let lock = source("Cargo.lock").text;
    let mut listed = BTreeSet::new();
    for component in sbom["components"].as_array().expect("components") {
        let [name, version] = ["name", "version"].map(|key| as_string(&component[key]));
        let digest = as_string(&component["hashes"][0]["content"]);
        let locked = format!("name = \"{name}\"\nversion = \"{version}\"\n");
        let (_, entry) = lock.split_once(&locked).expect("crate is in Cargo.lock");
        let (entry, _) = entry.split_once("\n\n").unwrap_or((entry, ""));
        assert!(entry.contains(&format!("checksum = \"{digest}\"")), "{name}");
        assert_eq!(component["type"], "library");
        assert!(!as_string(&component["licenses"][0]["expression"]).is_empty(), "{name}");
        if component["scope"] == "required" {
            listed.insert(format!("{name}-{version}"));
        }
    }
    let sources = regex::bytes::Regex::new(r"registry/src/[^/]+/([A-Za-z0-9_.+-]+)/src/").unwrap();
    let linked = sources.captures_iter(binary);
    let linked = linked.map(|it| String::from_utf8_lossy(&it[1]).into_owned());
    let linked: BTreeSet<String> = linked.collect();
    assert!(linked.len() > 50, "{linked:?}");
    let missing: Vec<&String> = linked.difference(&listed).collect();
    assert!(missing.is_empty(), "{missing:?} are in the binary but not in its SBOM");
}

/// Asserts that a package contains exactly the files of the chart, so that both install the same.
fn assert_package_matches_chart(package: &Path) {
    let dir = TempDir::with(&[]);
    let unpack = dir.command("tar").arg("-xzf").arg(package).status();
    assert!(unpack.unwrap().success());
    let mut compare = dir.command("diff");
    compare.arg("-r").arg("firebreak").arg(root().join("manifests/chart"));
    let compared = CommandOutput::from(compare.output().unwrap());
    assert_eq!(compared.describe(), "Some(0)\n");
}

#[test]
fn unreleasable_tree_is_rejected_before_building() {
    let dir = TempDir::with(&[
        (".ci/release/files", &source(".ci/release/files").text),
        ("Cargo.toml", "[package]\nname = \"x\"\nversion = \"1.2.3\"\n[x]\nversion = \"9\"\n"),
        ("CHANGELOG.md", "# Changes\n\n## Unreleased\n\n- one\n\n## 1.2.2\n\n- two\n"),
    ]);
    let ended = run_release_script(dir.path(), &["out"], false);
    assert_eq!(ended.code, Some(1), "{}", ended.describe());
    for reason in ["no section 1.2.3", "under Unreleased", "not committed", "no tag v1.2.3"] {
        assert!(ended.err.contains(reason), "{reason}: {}", ended.err);
    }
    assert!(!dir.path().join("out").exists());
}
