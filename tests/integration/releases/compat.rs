//! Backward compatibility: commands and settings written for any release still work, and the
//! data it stored can still be read. `released` covers the CRD schemas, and `.ci/release/semver` the
//! Rust API.

use std::collections::BTreeSet;
use std::fs;
use std::sync::{Mutex, PoisonError};

use firebreak::api::experiment::{ExperimentRun, SanctionedExperiment};
use firebreak::api::ledger::BlastLedger;
use firebreak::base::calendar::parse_duration;
use firebreak::base::yaml;
use firebreak::guard::ledger::Ledger;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::docs::report::table_of;
use crate::manifests::install::documents;
use crate::support::command::{CommandOutput, firebreak_command};
use crate::support::source::{ProjectFile, root, source, sources};

/// Directory with one baseline for each release, named by its commit.
const BASELINES: &str = "tests/data/released";

/// What the first release stored. These formats have not changed since.
const STORED: &str = "tests/data/released/6695b20/stored";

fn run(arguments: &[&str]) -> CommandOutput {
    firebreak_command(arguments).current_dir(root()).output().unwrap().into()
}

/// Under `make released`, writes a file to the subdirectory of `parent` that `RELEASED` names.
pub(super) fn record_if_releasing(parent: &str, file: &str, text: impl FnOnce() -> String) {
    if let Some(release) = std::env::var_os("RELEASED") {
        let directory = root().join(parent).join(release);
        fs::create_dir_all(&directory).unwrap();
        fs::write(directory.join(file), text()).unwrap();
    }
}

/// Returns the file of this name from the baseline of each release. `make released` first records
/// `now` in the baseline that `RELEASED` names.
pub(super) fn released(file: &str, now: impl FnOnce() -> String) -> Vec<ProjectFile> {
    // Two tests record the same file, and neither may read it while the other writes.
    static FILES: Mutex<()> = Mutex::new(());
    let _lock = FILES.lock().unwrap_or_else(PoisonError::into_inner);
    record_if_releasing(BASELINES, file, now);
    let entries = fs::read_dir(root().join(BASELINES)).unwrap();
    let files: Vec<_> = entries
        .map(Result::unwrap)
        .filter(|entry| entry.path().is_dir())
        .map(|release| release.file_name().into_string().unwrap())
        .map(|release| source(&format!("{BASELINES}/{release}/{file}")))
        .collect();
    assert!(files.len() >= 5, "a baseline is missing");
    files
}

/// Returns the lines that any release recorded in a file.
fn released_lines(file: &str, now: impl FnOnce() -> String) -> String {
    let files = released(file, now);
    let recorded = files.iter().flat_map(|file| file.text.lines());
    lines(&recorded.map(str::to_owned).collect())
}

fn lines(names: &BTreeSet<String>) -> String {
    names.iter().flat_map(|it| [it.as_str(), "\n"]).collect()
}

/// Adds `command… --flag` for each flag and alias in the help of a command and its subcommands.
fn flags(command: &[&str], found: &mut BTreeSet<String>) {
    let asks: &[&str] = if command.is_empty() { &["help", "--all"] } else { &["--help"] };
    let help = run(&[command, asks].concat()).out;
    let (head, options) = help.split_once("\nOptions:\n").unwrap();
    let is_quoted = |line: &str| line.split(' ').next().unwrap().contains('`');
    for line in options.lines().map(str::trim_start) {
        let declared = match line.strip_prefix("[alias") {
            Some(aliases) => aliases,
            // A wrapped description may also start with a flag, which is then in backticks.
            None if line.starts_with('-') && line.contains("--") && !is_quoted(line) => {
                line.split("  ").next().unwrap()
            }
            None => continue,
        };
        let words = declared.split([' ', ',', ']', '[', '=']);
        let words =
            words.take_while(|it| it.is_empty() || it.starts_with('-') || it.ends_with(':'));
        let words = words
            .filter(|it| it.starts_with('-') && !["-h", "--help", "-V", "--version"].contains(it));
        found.extend(words.map(|flag| [command, &[flag]].concat().join(" ")));
    }
    // The top-level help lists its subcommands under several headings, after the usage line.
    let start = if command.is_empty() { "\nUsage: " } else { "Commands:\n" };
    let listed = head.split_once(start).map_or("", |it| it.1).lines();
    let names = listed.filter_map(|it| it.strip_prefix("  ")?.split(' ').next());
    for name in names.filter(|it| !["", "help"].contains(it)) {
        flags(&[command, &[name]].concat(), found);
    }
}

/// Compiles only while the inventory can be used inside `catch_unwind`, as it could when released.
const _: fn(&firebreak::model::inventory::Inventory) -> bool =
    |inventory| std::panic::catch_unwind(|| inventory.pods().len()).is_ok();

#[test]
fn released_flags_are_accepted() {
    let recorded = released_lines("flags.txt", || {
        let mut found = BTreeSet::new();
        flags(&[], &mut found);
        lines(&found)
    });
    assert!(recorded.lines().count() > 100);
    // The unknown flag `--end` makes parsing fail, so the command never runs.
    let is_accepted = |line: &str| {
        let error = run(&line.split(' ').chain(["--end"]).collect::<Vec<_>>()).err;
        let flag = line.rsplit(' ').next().unwrap();
        !error.contains(&format!("unexpected argument '{flag}'"))
            && !error.contains("unrecognized subcommand")
    };
    assert!(!is_accepted("check --never") && !is_accepted("never --world"));
    let rejected: Vec<&str> = recorded.lines().filter(|it| !is_accepted(it)).collect();
    assert_eq!(rejected, [""; 0]);
}

/// Adds the path of each value below `value`, with the value.
fn leaves(path: &str, value: &Value, found: &mut BTreeSet<String>) {
    let fields = value.as_object().into_iter().flatten();
    let fields = fields.map(|(key, it)| (format!("{path}.{key}"), it));
    let items = value.as_array().into_iter().flatten().enumerate();
    let items = items.map(|(index, it)| (format!("{path}[{index}]"), it));
    let children: Vec<_> = fields.chain(items).collect();
    if children.is_empty() {
        // `120s` and `2m` are the same value, and so are `4` and `4.0`.
        let duration = value.as_str().and_then(|it| parse_duration(it).ok());
        let normal = duration.map(|it| format!("{it:?}"));
        let normal = normal.or_else(|| value.as_f64().map(|it| it.to_string()));
        let value = normal.unwrap_or_else(|| value.to_string());
        found.insert(format!("{path}={value}"));
    }
    for (path, child) in children {
        leaves(&path, child, found);
    }
}

/// Returns the values of `old` that `new` lacks.
pub(super) fn lost(old: &Value, new: &Value) -> Vec<String> {
    let [mut before, mut after] = [BTreeSet::new(), BTreeSet::new()];
    leaves("", old, &mut before);
    leaves("", new, &mut after);
    before.difference(&after).cloned().collect()
}

fn parse(text: &str) -> Value {
    yaml::read(text, yaml::MAX_DOCUMENT_BYTES).remove(0).unwrap().value
}

#[test]
fn released_settings_keep_their_keys_and_defaults() {
    let defaults = || run(&["serve", "--print-config"]).out;
    for recorded in released("settings.yaml", defaults) {
        assert_eq!(lost(&parse(&recorded.text), &parse(&defaults())), [""; 0]);
        let config = format!("--config={}", recorded.path);
        let loaded = run(&["serve", "--print-config", &config]);
        assert_eq!(loaded.code, Some(0), "{}", loaded.describe());
    }
}

/// Returns the names that users' tools depend on. The tables in `docs/` are generated, or tested against real output.
fn names() -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for page in sources("docs/reference") {
        let mut heading = "";
        for line in page.text.lines() {
            heading = line.strip_prefix("## ").unwrap_or(heading);
            let cells: Vec<&str> =
                line.split(" | ").map(|it| it.trim_matches(['|', ' ', '`'])).collect();
            match cells[..] {
                [_] if line.starts_with("## ")
                    && page.path == "docs/reference/denial-reasons.md" =>
                {
                    found.insert(format!("reason {heading}"));
                }
                [_] if line.starts_with("## ") && heading.ends_with("--format json`") => {
                    for (key, kind) in table_of(&page.path, line) {
                        found.insert(format!("report {heading} {key}: {kind}"));
                    }
                }
                _ if !line.starts_with("| `") => {}
                [name, kind, labels, ..]
                    if page.path == "docs/reference/metrics.md"
                        && name.starts_with("firebreak_") =>
                {
                    found.insert(format!("metric {name}: {kind}"));
                    let labels = labels.split("`, `").filter(|it| !it.is_empty());
                    found.extend(labels.map(|label| format!("metric {name} label {label}")));
                }
                [_, _, variable, ..] if variable.starts_with("FIREBREAK_") => {
                    found.insert(format!("variable {variable}"));
                }
                _ => {}
            }
        }
    }
    let alerts = source("manifests/monitoring/rules.yaml").text;
    let alerts = alerts.lines().filter_map(|it| it.split_once("- alert: "));
    found.extend(alerts.map(|it| format!("alert {}", it.1)));
    for object in documents("manifests/install.yaml") {
        let webhooks = object["webhooks"].as_array().into_iter().flatten();
        found.extend(webhooks.map(|it| format!("webhook {}", it["name"])));
    }
    let schema = serde_json::from_str(&source("manifests/chart/values.schema.json").text);
    chart_values("chart ", &schema.unwrap(), &mut found);
    found
}

fn chart_values(path: &str, schema: &Value, found: &mut BTreeSet<String>) {
    let allowed = schema["enum"].as_array().into_iter().flatten();
    found.extend(allowed.map(|value| format!("{path}={value}")));
    for (key, property) in schema["properties"].as_object().into_iter().flatten() {
        let path = format!("{path}.{key}");
        chart_values(&path, property, found);
        found.insert(path);
    }
}

#[test]
fn released_report_keys_reasons_metrics_and_chart_values_remain() {
    let now = names();
    let recorded = released_lines("names.txt", || lines(&now));
    for kind in ["alert", "chart", "metric", "reason", "report", "variable", "webhook"] {
        assert!(recorded.lines().any(|it| it.starts_with(kind)), "{kind}");
    }
    let gone: Vec<&str> = recorded.lines().filter(|it| !now.contains(*it)).collect();
    assert_eq!(gone, [""; 0]);
}

/// Deserializes an object that the release stored, and asserts that serializing it again loses
/// nothing.
fn stored<T: DeserializeOwned + Serialize>(file: &str) -> T {
    let old: Value = serde_json::from_str(&source(&format!("{STORED}/{file}")).text).unwrap();
    let object: T = serde_json::from_value(old.clone()).unwrap();
    assert_eq!(lost(&old, &serde_json::to_value(&object).unwrap()), [""; 0], "{file}");
    object
}

#[test]
fn stored_runs_and_ledgers_round_trip() {
    stored::<SanctionedExperiment>("experiment.json");
    stored::<ExperimentRun>("closed-run.json");
    let open: ExperimentRun = stored("open-run.json");
    assert!(open.status.is_some_and(|it| it.outcome.is_none() && it.pinned.is_some()));
    let ledger: BlastLedger = stored("ledger.json");
    assert!(!ledger.spec.reservations.is_empty());
    assert_eq!(Ledger::from_spec(ledger.spec.clone()).unwrap().to_spec(), ledger.spec);
}

#[test]
fn stored_recording_replays_as_changed_under_another_policy() {
    let recordings = format!("{STORED}/recordings");
    let replayed = run(&["replay", &recordings, "--policy=policies/strict.yaml"]);
    assert_eq!(replayed.code, Some(1), "{}", replayed.describe());
}

#[test]
fn released_keys_of_unjudged_objects_remain() {
    let audited = run(&["audit", "--world=examples/world", "--format=json"]).json();
    let reasons = audited["summary"]["notJudged"].as_object().unwrap();
    assert_eq!(reasons.keys().collect::<Vec<_>>(), ["no chaos object"]);
}

#[test]
fn stored_snapshot_and_recordings_give_the_same_verdicts() {
    let replayed = run(&["replay", &format!("{STORED}/recordings")]);
    assert_eq!(replayed.code, Some(0), "{}", replayed.describe());
    let [chaos, world] = ["chaos.yaml", "snapshot.yaml"].map(|it| format!("{STORED}/{it}"));
    let checked =
        run(&["check", &chaos, "--world", &world, "--format=json", "--now=2026-12-26T12:00:00Z"]);
    let verdicts = |report: &Value| {
        let results = report["results"].as_array().unwrap().iter();
        let reasons = |it: &Value| {
            let violations = it["violations"].as_array().unwrap().iter();
            (it["decision"].clone(), violations.map(|it| it["reason"].clone()).collect::<Vec<_>>())
        };
        results.map(reasons).collect::<Vec<_>>()
    };
    let recorded = serde_json::from_str(&source(&format!("{STORED}/report.json")).text);
    let recorded = verdicts(&recorded.unwrap());
    assert_eq!(verdicts(&checked.json()), recorded);
    // This project file has every key, and names the same files.
    let project = format!("--project={BASELINES}/f56bf154/stored/project.yaml");
    let checked = run(&["check", &project, "--format=json", "--now=2026-12-26T12:00:00Z"]);
    assert_eq!(verdicts(&checked.json()), recorded);
}

/// `read.json` has what the released binary reported for the same files.
#[test]
fn stored_suite_identities_and_accepted_risks_are_read_as_before() {
    let directory = format!("{BASELINES}/61910003/stored");
    let world = format!("--world={directory}/world.yaml");
    let report = |command: &[&str]| {
        run(&[command, &[&world, "--now=2026-12-29T12:00:00Z", "--format=json"]].concat()).json()
    };
    let risks = report(&["risks"]);
    let findings = risks["findings"].as_array().unwrap().iter();
    let accepted: Vec<&Value> =
        findings.filter(|finding| finding["accepted"].is_object()).collect();
    let now = serde_json::json!({
        "accepted": accepted,
        "suite": report(&["check", &format!("{directory}/suite.yaml")])["results"][0],
        "exemptions": report(&["report", "--since=30d"])["exemptions"],
    });
    assert_eq!(lost(&parse(&source(&format!("{directory}/read.json")).text), &now), [""; 0]);
}

/// The released server wrote `history.yaml`, and `deleted.json` is the released binary's report on it.
#[test]
fn stored_deletion_records_confirmations_and_consent_are_read_as_before() {
    let file = |name: &str| format!("{BASELINES}/299a4912/stored/{name}");
    let report = |command: &[&str]| {
        run(&[command, &["--now=2027-01-01T00:00:00Z", "--format=json"]].concat()).json()
    };
    let deleted = report(&["backups", "--deleted", "--world", &file("history.yaml")]);
    assert_eq!(lost(&parse(&source(&file("deleted.json")).text), &deleted), [""; 0]);

    let checked = report(&["check", &file("requests.yaml"), "--world", &file("world.yaml")]);
    let results = checked["results"].as_array().unwrap().iter();
    let reasons: Vec<_> =
        results.map(|result| result["violations"][0]["reason"].as_str()).collect();
    assert_eq!(reasons, [None, Some("DeletionUnconfirmed"), None, Some("AccountDenied")]);
}
