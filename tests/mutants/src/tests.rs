//! Runs each test alone, to find the mutations that it reaches and its duration.

use std::collections::BTreeSet;
use std::fs;
use std::process::{Command, Stdio};
use std::time::Instant;

use anyhow::{Result, ensure};
use rayon::prelude::*;

use crate::build::Built;

/// Tests that take longer than this are left out.
const MAX_TEST_SECONDS: f64 = 15.0;

/// Shell wrapper that limits memory, in kilobytes, for a mutation that allocates without bound, and
/// kills one that never terminates, together with its child processes.
const RESOURCE_LIMITS: &str = r#"ulimit -v 16000000; exec timeout --signal KILL "$@""#;

pub(crate) struct Test {
    /// Index of the test's binary in `Built::binaries`.
    pub(crate) binary: usize,
    pub(crate) name: String,
    pub(crate) seconds: f64,
    pub(crate) reaches: BTreeSet<usize>,
}

/// Returns all tests that are fast and pass with no mutation enabled.
pub(crate) fn trace_all(built: &Built) -> Result<Vec<Test>> {
    let mut tests = Vec::new();
    for (binary, path) in built.binaries.iter().enumerate() {
        let listed = Command::new(path)
            .arg("--list")
            .current_dir(&built.tree)
            .output()?;
        let listed = String::from_utf8(listed.stdout)?;
        let names = listed
            .lines()
            .filter_map(|line| line.strip_suffix(": test"));
        tests.extend(names.map(|name| Test {
            binary,
            name: name.to_owned(),
            seconds: 0.0,
            reaches: BTreeSet::new(),
        }));
    }
    eprintln!("tracing which mutations {} tests reach", tests.len());
    let traced: Vec<Test> = tests
        .into_par_iter()
        .filter_map(|test| trace(built, test))
        .collect();
    ensure!(!traced.is_empty(), "no test passes without mutations");
    Ok(traced)
}

fn trace(built: &Built, mut test: Test) -> Option<Test> {
    let name = format!("{} {}", test.binary, test.name.replace("::", " "));
    let file = built.tree.with_file_name(name);
    let _ = fs::remove_file(&file);
    let started = Instant::now();
    let to = ("MUTANTS_REACHED", &*file.display().to_string());
    let failed = first_failure(built, &[&test], to, 2.0 * MAX_TEST_SECONDS);
    test.seconds = started.elapsed().as_secs_f64();
    let reached = fs::read_to_string(&file).unwrap_or_default();
    test.reaches = reached
        .lines()
        .filter_map(|number| number.parse().ok())
        .collect();
    let _ = fs::remove_file(&file);
    if failed.is_some() || test.seconds > MAX_TEST_SECONDS {
        eprintln!(
            "leaving out test that failed or was too slow ({:.0} s): {}",
            test.seconds, test.name
        );
        return None;
    }
    Some(test)
}

/// Runs tests of one binary with an environment variable set, and returns the name of the first
/// that fails. A timeout counts as a failure.
pub(crate) fn first_failure(
    built: &Built,
    tests: &[&Test],
    (variable, value): (&str, &str),
    seconds: f64,
) -> Option<String> {
    let first = tests.first()?;
    let output = Command::new("bash")
        .args(["-c", RESOURCE_LIMITS, "bash", &seconds.to_string()])
        .arg(&built.binaries[first.binary])
        .args(["--exact", "--test-threads=1"])
        .args(tests.iter().map(|test| &test.name))
        .env(variable, value)
        .current_dir(&built.tree)
        .stdin(Stdio::null())
        .output()
        .expect("bash should start");
    if output.status.success() {
        return None;
    }
    let printed = String::from_utf8_lossy(&output.stdout);
    let failed = printed
        .lines()
        .find_map(|line| line.strip_prefix("test ")?.strip_suffix(" ... FAILED"));
    Some(failed.unwrap_or(&first.name).to_owned())
}
