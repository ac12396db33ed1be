//! Checks the Dockerfile, and that the files it copies are enough to build the binary.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::support::source::{root, source, sources};

/// Returns the keyword and arguments of each Dockerfile instruction, with continuation lines
/// joined.
fn instructions() -> Vec<(String, String)> {
    let text = source("Dockerfile").text.replace("\\\n", " ");
    let lines = text.lines().map(str::trim);
    let statements = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
    let parts = statements.map(|line| {
        line.split_once(' ').expect("an instruction should have a keyword and arguments")
    });
    parts.map(|(keyword, rest)| (keyword.to_owned(), rest.trim().to_owned())).collect()
}

fn arguments_of(keyword: &str) -> Vec<String> {
    let all = instructions().into_iter();
    all.filter(|(name, _)| name == keyword).map(|(_, rest)| rest).collect()
}

/// Returns the paths that the build stage copies from the repository.
fn copied_paths() -> Vec<String> {
    let copies = arguments_of("COPY").into_iter().filter(|it| !it.starts_with("--from"));
    let sources = copies.flat_map(|it| {
        let mut paths: Vec<String> = it.split_whitespace().map(str::to_owned).collect();
        paths.pop();
        paths
    });
    sources.collect()
}

#[test]
fn image_contains_only_the_binary_and_runs_as_non_root() {
    let stages = arguments_of("FROM");
    assert_eq!(stages, ["${BASE} AS build", "scratch"]);
    assert_eq!(arguments_of("COPY").last().unwrap(), "--from=build /out/firebreak /firebreak");
    let user = arguments_of("USER").remove(0);
    let numbers: Vec<u32> = user.split(':').map(|part| part.parse().unwrap()).collect();
    assert!(numbers.iter().all(|number| *number > 10_000), "{user}");
    assert_eq!(arguments_of("ENTRYPOINT"), ["[\"/firebreak\"]"]);
    assert!(arguments_of("ADD").is_empty(), "ADD can download and unpack files; use COPY");
    assert!(
        arguments_of("HEALTHCHECK").is_empty(),
        "the kubelet runs the probes, and the image has no shell"
    );
}

#[test]
fn image_is_built_with_pinned_versions() {
    let base = arguments_of("ARG").remove(0);
    let (_, tag) = base.rsplit_once(':').expect("the base image should have a tag");
    assert!(tag.starts_with(|first: char| first.is_ascii_digit()), "{base}");
    let manifest = source("Cargo.toml").text;
    let msrv = manifest.lines().find_map(|line| line.strip_prefix("rust-version = "));
    let msrv = msrv.unwrap().trim_matches('"');
    assert!(tag.starts_with(msrv), "base image tag {tag} does not match rust-version {msrv}");
    let toolchain = arguments_of("ENV").remove(0);
    assert!(toolchain.starts_with(&format!("RUSTUP_TOOLCHAIN={msrv}")), "{toolchain}");
    let runs = arguments_of("RUN").join("\n");
    assert!(runs.contains("make binary OUT=/out"), "{runs}");
    let make = source("Makefile").text;
    let recipe = make.split("\nbinary: ##").nth(1).unwrap().split("\n\n").next().unwrap();
    assert!(recipe.contains("cargo build --locked --release"), "{recipe}");
}

#[test]
fn copied_paths_match_dockerignore_and_suffice_to_build() {
    let ignored = source(".dockerignore").text;
    let included: BTreeSet<&str> = ignored.lines().filter_map(|it| it.strip_prefix('!')).collect();
    let copied = copied_paths();
    assert_eq!(included, copied.iter().map(String::as_str).collect());
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join("image");
    drop(fs::remove_dir_all(&dir));
    for name in &copied {
        copy(name, &dir);
    }
    let cargo = std::env::var_os("CARGO").map_or_else(|| PathBuf::from("cargo"), PathBuf::from);
    let metadata = ["metadata", "--no-deps", "--offline", "--format-version=1"];
    let output = Command::new(cargo).args(metadata).current_dir(&dir).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    for file in sources("src") {
        let includes = file.text.split("include_str!(\"").skip(1);
        let paths = includes.filter_map(|rest| rest.split_once('"')).map(|(path, _)| path);
        for path in paths {
            let included_file = dir.join(&file.path).parent().unwrap().join(path);
            assert!(
                included_file.is_file(),
                "{} includes {path}, which the Dockerfile does not copy",
                file.path
            );
        }
    }
}

/// Copies a file or directory of the repository into `to`.
fn copy(name: &str, to: &Path) {
    let from = root().join(name);
    let files = if from.is_dir() {
        sources(name).into_iter().map(|it| it.path).collect()
    } else {
        vec![name.to_owned()]
    };
    for file in files {
        let target = to.join(&file);
        fs::create_dir_all(target.parent().unwrap()).unwrap();
        fs::copy(root().join(&file), target).unwrap();
    }
}
