//! Tests the documented uninstall procedure while an experiment is running.

use crate::harness::Bed;
use crate::support::guarded::{PLACE, PODS};
use crate::support::installation::ours;
use crate::support::runs::Runs;
use crate::support::tools::Mood;
use crate::tool_failures::{failure, lasting, spec};

const PAGE: &str = include_str!("../../docs/install.md");

/// Returns the arguments of each `kubectl` command in the uninstall instructions.
fn documented() -> Vec<Vec<&'static str>> {
    let (_, section) = PAGE
        .split_once("## Uninstall")
        .expect("the page has an Uninstall section");
    let block = section
        .split("```")
        .nth(1)
        .expect("the section has a code block");
    let calls = block.lines().filter_map(|it| it.strip_prefix("kubectl "));
    let calls = calls.map(|it| it.split('#').next().unwrap_or_default());
    calls.map(|it| it.split_whitespace().collect()).collect()
}

pub(crate) fn what_runs_is_ended_before_the_program_is_gone(bed: &Bed) {
    let runs = Runs::start(bed, 1, None);
    let name = "removed";
    runs.begin(name, &lasting(spec(failure, name, Mood::Prompt)));
    runs.reaches(name, &["Active"]);
    for mut call in documented() {
        // Apart from the running binary, only part of an installation exists here.
        call.extend(["--ignore-not-found", "--timeout=5m"]);
        bed.kubectl(&call).succeeds();
    }
    let story = runs.until(name, "is gone", |it| it.gone);
    assert!(story.has_been("Verifying"), "{:#}", story.run);
    let chaos = format!("/apis/chaos-mesh.org/v1alpha1/namespaces/{PLACE}/podchaos");
    assert!(bed.list(&chaos).is_empty());
    bed.all_ready(PLACE, name, PODS);
    runs.tools.were_let_be();
    let left = ours(bed);
    assert!(left.is_empty(), "{left:?}");
}
