//! Releases: the version is the same everywhere, and the release files are complete. The files are
//! built from the test binary, because a release binary takes minutes to build.

use std::collections::{BTreeMap, BTreeSet};
use std::env::consts::ARCH;
use std::fs;
use std::path::Path;
use std::process::Command;

use regex::Regex;
use serde_json::Value;

use crate::manifests::webhook_config::{is_as_generated, word};
use crate::support::command::{Ended, Folder};
use crate::support::source::{root, source};

const VERSION: &str = env!("CARGO_PKG_VERSION");
const PROGRAM: &str = env!("CARGO_BIN_EXE_firebreak");

/// Files other than `Cargo.toml` that contain the version, each with a regex for the text before
/// it.
const NAMED: &[(&str, &str)] = &[
    ("Dockerfile", "firebreak:"),
    ("docs/install.md", "firebreak:"),
    ("docs/pipelines.md", "(?:sre/firebreak@|rev: )v"),
    ("docs/quick-start.md", "firebreak:"),
    ("examples/ci/argo-cd-hook.yml", "firebreak:"),
    ("examples/ci/gitlab-ci.yml", "firebreak:"),
    ("manifests/chart/Chart.yaml", r"\n(?:version|appVersion): "),
    ("manifests/deployment.yaml", "firebreak:"),
];

#[test]
fn the_version_is_that_of_the_program_wherever_it_stands() {
    for (path, before) in NAMED {
        let text = source(path).text;
        let named = Regex::new(&format!(r"({before})\d+\.\d+\.\d+")).unwrap();
        assert!(named.is_match(&text), "{path} contains no version");
        is_as_generated(path, &named.replace_all(&text, format!("${{1}}{VERSION}")));
    }
}

/// Runs `release/files` of the given directory with these arguments, optionally as a trial run.
fn script(folder: &Path, arguments: &[&str], trial: bool) -> Ended {
    let mut command = Command::new("bash");
    command.arg(folder.join("release/files")).args(arguments);
    command
        .env("SOURCE_DATE_EPOCH", "1700000000")
        .env_remove("IMAGE");
    // The musl and gnu builds each link crates that the other does not.
    command.env(
        "LIBC",
        if cfg!(target_env = "musl") {
            "musl"
        } else {
            "gnu"
        },
    );
    command.env("TRIAL", if trial { "1" } else { "" });
    command.output().expect("bash").into()
}

/// Returns a tool that the scripts need and that is not installed.
fn missing() -> Option<&'static str> {
    let there = |program: &str| Command::new(program).arg("--version").output().is_ok();
    let mut needed = ["bash", "python3", "sha256sum"].into_iter();
    needed.find(|it| !there(it))
}

/// Runs a trial release, and returns its files and the output of the script.
fn made(folder: &Folder) -> (BTreeMap<String, Vec<u8>>, Ended) {
    let out = folder.path().join("out");
    let program = format!("{ARCH}={PROGRAM}");
    let ended = script(root(), &[&out.to_string_lossy(), &program], true);
    assert_eq!(ended.code, Some(0), "{}", ended.told());
    let files = fs::read_dir(&out).unwrap().map(|entry| {
        let entry = entry.unwrap();
        let name = entry.file_name().to_string_lossy().into_owned();
        (name, fs::read(entry.path()).unwrap())
    });
    (files.collect(), ended)
}

#[test]
fn every_file_of_a_release_is_there_and_its_checksum_is_right() {
    if let Some(missing) = missing() {
        println!("skipped: there is no {missing}");
        return;
    }
    let folder = Folder::with(&[]);
    let (files, ended) = made(&folder);
    let program = format!("firebreak-{VERSION}-linux-{ARCH}");
    let chart = format!("firebreak-{VERSION}.tgz");
    let mut expected = BTreeSet::from([
        "CHANGES.md".to_owned(),
        "SHA256SUMS".to_owned(),
        "install.yaml".to_owned(),
        format!("firebreak-{VERSION}-extras.tar.gz"),
        format!("{program}.cdx.json"),
        program.clone(),
    ]);
    if ended.err.contains("skipped: the chart") {
        println!("skipped: there is no Helm to look the chart over with");
    } else {
        expected.insert(chart.clone());
    }
    assert_eq!(files.keys().cloned().collect::<BTreeSet<_>>(), expected);
    let out = folder.path().join("out");
    let mut check = Command::new("sha256sum");
    check
        .args(["--check", "--strict", "SHA256SUMS"])
        .current_dir(&out);
    let checked = Ended::from(check.output().unwrap());
    assert_eq!(checked.code, Some(0), "{}", checked.told());
    assert_eq!(checked.out.lines().count(), expected.len() - 1);
    assert_eq!(
        files["install.yaml"],
        source("manifests/install.yaml").text.into_bytes()
    );
    assert!(files["CHANGES.md"].len() > 100);
    is_whole(
        &serde_json::from_slice(&files[&format!("{program}.cdx.json")]).unwrap(),
        &files[&program],
    );
    if expected.contains(&chart) {
        holds_the_chart(&out.join(chart));
    }
}

/// Asserts that the SBOM is valid and lists every crate in the binary. Crates are detected by the
/// source paths that the binary embeds for panic locations.
fn is_whole(sbom: &Value, program: &[u8]) {
    assert_eq!(sbom["bomFormat"], "CycloneDX");
    assert_eq!(sbom["specVersion"], "1.6");
    assert!(sbom["version"].is_u64() && sbom["serialNumber"].is_null());
    let lock = source("Cargo.lock").text;
    let mut listed = BTreeSet::new();
    for component in sbom["components"].as_array().expect("components") {
        let [name, version] = ["name", "version"].map(|key| word(&component[key]));
        let digest = word(&component["hashes"][0]["content"]);
        let locked = format!("name = \"{name}\"\nversion = \"{version}\"\n");
        let (_, entry) = lock.split_once(&locked).expect("crate is in Cargo.lock");
        let (entry, _) = entry.split_once("\n\n").unwrap_or((entry, ""));
        assert!(
            entry.contains(&format!("checksum = \"{digest}\"")),
            "{name}"
        );
        assert_eq!(component["type"], "library");
        assert!(
            !word(&component["licenses"][0]["expression"]).is_empty(),
            "{name}"
        );
        if component["scope"] == "required" {
            listed.insert(format!("{name}-{version}"));
        }
    }
    let sources = regex::bytes::Regex::new(r"registry/src/[^/]+/([A-Za-z0-9_.+-]+)/src/").unwrap();
    let linked = sources.captures_iter(program);
    let linked = linked.map(|it| String::from_utf8_lossy(&it[1]).into_owned());
    let linked: BTreeSet<String> = linked.collect();
    assert!(linked.len() > 50, "{linked:?}");
    let missing: Vec<&String> = linked.difference(&listed).collect();
    assert!(
        missing.is_empty(),
        "{missing:?} are in the binary but not in its SBOM"
    );
}

/// Asserts that a package contains exactly the files of the chart, so that both install the same.
fn holds_the_chart(package: &Path) {
    let folder = Folder::with(&[]);
    let unpack = folder.other("tar").arg("-xzf").arg(package).status();
    assert!(unpack.unwrap().success());
    let mut compare = folder.other("diff");
    compare
        .arg("-r")
        .arg("firebreak")
        .arg(root().join("manifests/chart"));
    let compared = Ended::from(compare.output().unwrap());
    assert_eq!(compared.told(), "Some(0)\n");
}

#[test]
fn what_is_no_release_is_refused_before_anything_is_built() {
    if let Some(missing) = missing() {
        println!("skipped: there is no {missing}");
        return;
    }
    let folder = Folder::with(&[
        ("release/files", &source("release/files").text),
        (
            "Cargo.toml",
            "[package]\nname = \"x\"\nversion = \"1.2.3\"\n[x]\nversion = \"9\"\n",
        ),
        (
            "CHANGELOG.md",
            "# Changes\n\n## Unreleased\n\n- one\n\n## 1.2.2\n\n- two\n",
        ),
    ]);
    let ended = script(folder.path(), &["out"], false);
    assert_eq!(ended.code, Some(1), "{}", ended.told());
    for objection in [
        "no section 1.2.3",
        "under Unreleased",
        "not committed",
        "no tag v1.2.3",
    ] {
        assert!(ended.err.contains(objection), "{objection}: {}", ended.err);
    }
    assert!(!folder.path().join("out").exists());
}
