//! Runs the commands in the runbook, as an on-call engineer would.

use std::path::Path;
use std::process::Command;

use crate::harness::{Bed, firebreak};

/// Commands that cannot work in the test cluster, each with its expected error. For example,
/// simulated pods have no logs.
const ELSEWHERE: [(&str, &str); 2] = [
    ("get certificates", "doesn't have a resource type"),
    ("logs --selector", "no preferred addresses"),
];

/// Runs each command under `Diagnosis` in every runbook page, and asserts that it succeeds.
/// Placeholders are replaced by the namespace, experiment and name of a run.
pub(crate) fn is_followed(bed: &Bed, (place, experiment, run): (&str, &str, &str)) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let pages = root
        .join("docs/runbook")
        .read_dir()
        .expect("docs/runbook should be readable");
    let (mut count, mut wrong) = (0, Vec::new());
    for page in pages {
        let page =
            std::fs::read_to_string(page.expect("the directory entry should be readable").path())
                .expect("the page should be UTF-8");
        for command in commands(&page, "Diagnosis") {
            let command = command
                .replace("NAMESPACE", place)
                .replace("EXPERIMENT", experiment)
                .replace("RUN", run);
            count += 1;
            wrong.extend(tried(bed, &command));
        }
    }
    assert!(count > 30, "found only {count} commands");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Returns the shell commands under a heading of a Markdown page, one per line.
pub(crate) fn commands<'p>(page: &'p str, heading: &str) -> Vec<&'p str> {
    let below = |it: &'p str| it.strip_prefix(heading)?.strip_prefix('\n');
    let section = page.split("\n## ").find_map(below).unwrap_or_default();
    let blocks = section.split("```sh\n").skip(1);
    let blocks = blocks.filter_map(|it| it.split("```").next());
    let lines = blocks.flat_map(str::lines);
    let bare = lines.filter_map(|it| it.split(" #").next());
    bare.map(str::trim_end).collect()
}

/// Runs a command in bash, as a user at a terminal would. Returns its output, as an error if it
/// fails.
pub(crate) fn called(bed: &Bed, command: &str) -> Result<String, String> {
    let programs = [bed.control_plane().program("kubectl"), &firebreak()];
    let folders = programs.map(|it| {
        it.parent()
            .expect("the binary should be in a directory")
            .display()
            .to_string()
    });
    let path = std::env::var("PATH").unwrap_or_default();
    let ended = Command::new("bash")
        .args(["-euc", command])
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .env("KUBECONFIG", bed.kubeconfig())
        .env("PATH", format!("{}:{path}", folders.join(":")))
        .output()
        .expect("bash");
    let told = [ended.stdout, ended.stderr].concat();
    let told = String::from_utf8_lossy(&told).into_owned();
    if ended.status.success() {
        Ok(told)
    } else {
        Err(format!("{command}: {}\n{told}", ended.status))
    }
}

/// Runs a command and returns its error, unless the error is expected.
fn tried(bed: &Bed, command: &str) -> Option<String> {
    let told = called(bed, command).err()?;
    let mut elsewhere = ELSEWHERE.iter();
    let elsewhere = elsewhere.any(|(asks, says)| command.contains(asks) && told.contains(says));
    (!elsewhere).then_some(told)
}
