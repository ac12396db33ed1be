//! Builds the test binaries of a copy of the project that contains all mutations.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};
use serde_json::Value;
use syn::Item;

use crate::change::{Mutation, Mutations, is_test_only, site_at};

pub(crate) struct Built {
    /// Directory of the copy, in which the tests run.
    pub(crate) tree: PathBuf,
    /// Paths of the test binaries.
    pub(crate) binaries: Vec<PathBuf>,
    pub(crate) mutations: Vec<Mutation>,
}

/// Copies the project into `dir`, mutates the files under the paths in `parts`, and builds the
/// tests. Mutations that do not compile are left out.
pub(crate) fn build_mutated(project: &Path, dir: &Path, parts: &[String]) -> Result<Built> {
    fs::create_dir_all(dir)?;
    let dir = dir.canonicalize()?;
    let tree = dir.join("tree");
    copy(project, &tree)?;
    let mut files = Vec::new();
    modules(&tree, Path::new("src/lib.rs"), &mut files)?;
    files.retain(|file| parts.iter().any(|part| file.starts_with(part)));
    ensure!(
        !files.is_empty(),
        "no source files under {}",
        parts.join(" ")
    );

    let mut inserted = Mutations::default();
    loop {
        inserted = Mutations::without(inserted.left_out);
        for file in &files {
            let name = file.display().to_string();
            let text = inserted
                .mutate(&name, &fs::read_to_string(project.join(file))?)
                .context(name)?;
            fs::write(tree.join(file), text)?;
        }
        let (binaries, errors) = build(&tree, &dir.join("target"))?;
        if errors.is_empty() {
            let mutations = inserted.mutations;
            return Ok(Built {
                tree,
                binaries,
                mutations,
            });
        }
        let before = inserted.left_out.len();
        for error in &errors {
            inserted.left_out.extend(failing_sites(&tree, error)?);
        }
        let more = inserted.left_out.len() - before;
        let message = || {
            errors
                .iter()
                .filter_map(|it| it["rendered"].as_str())
                .collect::<String>()
        };
        ensure!(
            more > 0,
            "the mutated crate does not compile:\n{}",
            message()
        );
        eprintln!("leaving out {more} mutation sites that do not compile");
    }
}

/// Copies the files that Git tracks or does not ignore. Adds the switches as a module, and removes
/// the lints.
fn copy(project: &Path, tree: &Path) -> Result<()> {
    if tree.exists() {
        fs::remove_dir_all(tree)?;
    }
    let listed = Command::new("git")
        .args([
            "ls-files",
            "-z",
            "--cached",
            "--others",
            "--exclude-standard",
        ])
        .current_dir(project)
        .output()?;
    ensure!(
        listed.status.success(),
        "git: {}",
        String::from_utf8_lossy(&listed.stderr)
    );
    for file in String::from_utf8(listed.stdout)?.split_terminator('\0') {
        let (from, to) = (project.join(file), tree.join(file));
        fs::create_dir_all(to.parent().context("file has no parent directory")?)?;
        // A tracked file may have been deleted.
        if from.is_file() {
            fs::copy(from, to)?;
        }
    }
    let manifest = fs::read_to_string(tree.join("Cargo.toml"))?;
    let sections = manifest.split_inclusive("\n\n");
    let kept: String = sections
        .filter(|section| !section.starts_with("[lints."))
        .collect();
    fs::write(tree.join("Cargo.toml"), kept)?;
    let root = fs::read_to_string(tree.join("src/lib.rs"))?;
    fs::write(tree.join("src/lib.rs"), root + "\npub mod mutant;\n")?;
    fs::write(tree.join("src/mutant.rs"), include_str!("switch.rs"))?;
    Ok(())
}

/// Collects a file and the files of its submodules, except test modules.
fn modules(tree: &Path, file: &Path, all: &mut Vec<PathBuf>) -> Result<()> {
    let text = fs::read_to_string(tree.join(file))?;
    let code = syn::parse_file(&text).with_context(|| file.display().to_string())?;
    let is_root = file.ends_with("mod.rs") || file.ends_with("lib.rs");
    let dir = if is_root {
        file.with_file_name("")
    } else {
        file.with_extension("")
    };
    all.push(file.to_owned());
    for item in code.items {
        let Item::Mod(module) = item else { continue };
        if module.content.is_none() && !is_test_only(&module.attrs) {
            let (name, own) = (
                module.ident.to_string(),
                dir.join(format!("{}.rs", module.ident)),
            );
            let path = if tree.join(&own).exists() {
                own
            } else {
                dir.join(name).join("mod.rs")
            };
            modules(tree, &path, all)?;
        }
    }
    Ok(())
}

/// Builds the tests. Returns their binaries and the compiler errors.
fn build(tree: &Path, target: &Path) -> Result<(Vec<PathBuf>, Vec<Value>)> {
    let output = Command::new("cargo")
        .args([
            "test",
            "--locked",
            "--no-run",
            "--lib",
            "--test=main",
            "--message-format=json",
        ])
        .arg("--target-dir")
        .arg(target)
        .current_dir(tree)
        .stderr(Stdio::inherit())
        .output()?;
    let (mut binaries, mut errors) = (Vec::new(), Vec::new());
    for line in String::from_utf8(output.stdout)?.lines() {
        let mut message: Value = serde_json::from_str(line)?;
        if message["message"]["level"] == "error" {
            errors.push(message["message"].take());
        } else if message["profile"]["test"] == true
            && let Some(path) = message["executable"].as_str()
        {
            binaries.push(PathBuf::from(path));
        }
    }
    ensure!(
        output.status.success() || !errors.is_empty(),
        "cargo failed"
    );
    Ok((binaries, errors))
}

/// Returns the mutation sites that a compiler error points to.
fn failing_sites(tree: &Path, error: &Value) -> Result<Vec<usize>> {
    let mut sites = Vec::new();
    for span in error["spans"]
        .as_array()
        .into_iter()
        .flatten()
        .filter(|it| it["is_primary"] == true)
    {
        let file = tree.join(span["file_name"].as_str().unwrap_or_default());
        let start = span["byte_start"].as_u64().unwrap_or_default();
        let text = fs::read_to_string(&file).with_context(|| file.display().to_string())?;
        sites.extend(site_at(&text, usize::try_from(start)?));
    }
    Ok(sites)
}
