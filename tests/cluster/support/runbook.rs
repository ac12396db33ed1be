//! Runs the commands in the runbook, as an on-call engineer would.

use std::path::Path;
use std::process::Command;

use crate::harness::{TestCluster, firebreak};

/// Commands that cannot work in the test cluster, each with its expected error. For example,
/// simulated pods have no logs. The cluster has no suite, and no permission for its drills.
const EXPECTED_ERRORS: [(&str, &str); 4] = [
    ("get suite SUITE", "\"SUITE\" not found"),
    ("firebreak doctor", "restore drills cannot run"),
    ("get certificates", "doesn't have a resource type"),
    ("logs --selector", "no preferred addresses"),
];

/// Runs each command under `Diagnosis` in every runbook page, and asserts that it succeeds.
/// Placeholders are replaced by the namespace, experiment and name of a run, and by the example database.
pub(crate) fn assert_diagnosis_commands(
    cluster: &TestCluster,
    namespace: &str,
    experiment: &str,
    run: &str,
) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let pages = root.join("docs/runbook").read_dir().expect("docs/runbook should be readable");
    let mut count = 0;
    let mut failures = Vec::new();
    for page in pages {
        let page =
            std::fs::read_to_string(page.expect("the directory entry should be readable").path())
                .expect("the page should be UTF-8");
        for command in commands(&page, "Diagnosis") {
            let command = command
                .replace("NAMESPACE/NAME", "percona/cluster1")
                .replace("NAMESPACE", namespace)
                .replace("EXPERIMENT", experiment)
                .replace("RUN", run);
            count += 1;
            failures.extend(unexpected_error(cluster, &command));
        }
    }
    assert!(count > 30, "found only {count} commands");
    assert!(failures.is_empty(), "{}", failures.join("\n"));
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
pub(crate) fn run_shell(cluster: &TestCluster, command: &str) -> Result<String, String> {
    let binaries = [cluster.control_plane().binary("kubectl"), &firebreak()];
    let dirs = binaries
        .map(|it| it.parent().expect("the binary should be in a directory").display().to_string());
    let path = std::env::var("PATH").unwrap_or_default();
    let result = Command::new("bash")
        .args(["-euc", command])
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .env("KUBECONFIG", cluster.kubeconfig())
        .env("PATH", format!("{}:{path}", dirs.join(":")))
        .output()
        .expect("bash");
    let output = [result.stdout, result.stderr].concat();
    let output = String::from_utf8_lossy(&output).into_owned();
    if result.status.success() {
        Ok(output)
    } else {
        Err(format!("{command}: {}\n{output}", result.status))
    }
}

/// Runs a command and returns its error, unless the error is expected.
fn unexpected_error(cluster: &TestCluster, command: &str) -> Option<String> {
    let output = run_shell(cluster, command).err()?;
    let mut expected = EXPECTED_ERRORS.iter();
    let expected =
        expected.any(|(fragment, error)| command.contains(fragment) && output.contains(error));
    (!expected).then_some(output)
}
