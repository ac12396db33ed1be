//! Mutation testing: reports each mutation of the code that no fast test catches.
//!
//! `firebreak-mutants DIR PATH...` mutates all files under the paths, such as `src/blast`, and uses
//! `DIR` as its working directory. All mutations are compiled into one build, each behind its own
//! runtime switch, because compiling takes longer than running the tests that catch a mutation.
//! Each test is first traced to find the mutations that it reaches, and only those tests run when a
//! mutation is enabled. Mutations that no test can catch are listed in `explained`, with the
//! reason.
//!
//! If `AGAIN` is set in the environment, only the survivors of the previous run are tried.

#![allow(
    clippy::disallowed_methods,
    reason = "this tool reads files and runs processes"
)]

mod build;
mod change;
mod explained;
mod hunt;
mod tests;
mod values;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context, Result, ensure};

use crate::change::Mutation;
use crate::explained::Explained;

/// File that lists the surviving mutations, for the next run.
const SURVIVORS_FILE: &str = "unnoticed";

fn main() -> Result<ExitCode> {
    let mut arguments = std::env::args().skip(1);
    let dir = arguments.next().map(PathBuf::from);
    let dir = dir.context("missing argument: working directory")?;
    let parts: Vec<String> = arguments.collect();
    ensure!(
        !parts.is_empty(),
        "missing argument: path to mutate, such as src/blast"
    );
    // Tests also spend time waiting, so use one more thread than there are CPUs.
    let threads = std::thread::available_parallelism()?.get() + 1;
    rayon::ThreadPoolBuilder::new()
        .num_threads(threads)
        .build_global()?;

    let built = build::build_mutated(Path::new("."), &dir, &parts)?;
    let tests = tests::trace_all(&built)?;
    let explained = Explained::read(Path::new("tests/mutants/explained"), &parts)?;
    let selected = selected(&built.mutations, &dir)?;
    let (known, to_try): (Vec<_>, Vec<_>) = selected.into_iter().partition(|it| explained.has(it));
    let survivors = hunt::survivors(&to_try, &tests, &built);
    let names: Vec<&str> = survivors.iter().map(|it| it.name.as_str()).collect();
    fs::write(dir.join(SURVIVORS_FILE), names.join("\n"))?;

    let (caught, survived) = (to_try.len() - survivors.len(), survivors.len());
    println!(
        "mutations: {caught} caught, {} explained, {survived} survived",
        known.len()
    );
    let outdated = explained.outdated(&built.mutations);
    for name in &outdated {
        println!("outdated entry in tests/mutants/explained: {name}");
    }
    Ok(ExitCode::from(u8::from(
        survived > 0 || !outdated.is_empty(),
    )))
}

/// Returns all mutations, or only the survivors of the previous run if `AGAIN` is set.
fn selected<'m>(all: &'m [Mutation], dir: &Path) -> Result<Vec<&'m Mutation>> {
    if std::env::var_os("AGAIN").is_none() {
        return Ok(all.iter().collect());
    }
    let last = fs::read_to_string(dir.join(SURVIVORS_FILE))?;
    let is_selected = |it: &&Mutation| last.lines().any(|name| name == it.name);
    Ok(all.iter().filter(is_selected).collect())
}
