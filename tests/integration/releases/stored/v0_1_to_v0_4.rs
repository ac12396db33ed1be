//! What the releases from 0.1.0 to 0.4.0 stored keeps its meaning.

use firebreak::api::experiment::ExperimentRun;
use firebreak::api::ledger::BlastLedger;
use firebreak::guard::ledger::Ledger;
use serde_json::Value;

use super::{lost, read_json, run};
use crate::cli::NO_BASELINE;
use crate::support::command::TempDir;
use crate::support::shop::assert_output;
use crate::support::source::source;

const BASELINES: &str = "tests/data/released";

/// What the first release stored.
const STORED: &str = "tests/data/released/6695b20/stored";

pub(super) const VERDICTS_OF_0_1: &str = "tests/data/released/6695b20/stored/report.json";
pub(super) const REPORTS_OF_0_3: &str = "tests/data/released/61910003/stored/read.json";
pub(super) const DELETIONS_OF_0_4: &str = "tests/data/released/299a4912/stored/deleted.json";

/// Returns a directory to pass as a policy. These releases had no baseline that applied beside stored policies.
fn without_baseline() -> TempDir {
    TempDir::with(&[("baseline.yaml", NO_BASELINE)])
}

#[test]
fn stored_open_run_keeps_its_targets_and_ledger_its_reservations() {
    let open = read_json(&format!("{STORED}/open-run.json"));
    let open: ExperimentRun = serde_json::from_value(open).unwrap();
    assert!(open.status.is_some_and(|status| status.outcome.is_none() && status.pinned.is_some()));

    let ledger = read_json(&format!("{STORED}/ledger.json"));
    let ledger: BlastLedger = serde_json::from_value(ledger).unwrap();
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
fn stored_recording_replays_without_the_built_in_policies() {
    let recordings = format!("{STORED}/recordings");
    assert_output(&run(&["replay", &recordings]), 0, &["1 recorded: 1 unchanged, 0 changed"]);

    // They would have shown in its denial.
    let replayed = run(&["replay", &recordings, "--policy=policies/baseline.yaml"]);
    assert_output(&replayed, 1, &["policy baseline", "1 changed"]);
}

#[test]
fn stored_snapshot_gives_the_same_verdicts() {
    let [chaos, world] = ["chaos.yaml", "snapshot.yaml"].map(|it| format!("{STORED}/{it}"));
    let policies = without_baseline();
    let policy = format!("--policy={}", policies.path().display());
    let checked = run(&[
        "check",
        &chaos,
        "--world",
        &world,
        &policy,
        "--format=json",
        "--now=2026-12-26T12:00:00Z",
    ]);
    let verdicts = |report: &Value| {
        let results = report["results"].as_array().unwrap().iter();
        let reasons = |it: &Value| {
            let violations = it["violations"].as_array().unwrap().iter();
            (it["decision"].clone(), violations.map(|it| it["reason"].clone()).collect::<Vec<_>>())
        };
        results.map(reasons).collect::<Vec<_>>()
    };
    let recorded = verdicts(&read_json(VERDICTS_OF_0_1));
    assert_eq!(verdicts(&checked.json()), recorded);
    // This project file has every key, and names the same files.
    let project = format!("--project={BASELINES}/f56bf154/stored/project.yaml");
    let checked = run(&["check", &project, &policy, "--format=json", "--now=2026-12-26T12:00:00Z"]);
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
    assert_eq!(lost(&read_json(REPORTS_OF_0_3), &now), [""; 0]);
}

/// The released server wrote `history.yaml`, and `deleted.json` is the released binary's report on it.
#[test]
fn stored_deletion_records_confirmations_and_consent_are_read_as_before() {
    let file = |name: &str| format!("{BASELINES}/299a4912/stored/{name}");
    let report = |command: &[&str]| {
        run(&[command, &["--now=2027-01-01T00:00:00Z", "--format=json"]].concat()).json()
    };
    let deleted = report(&["backups", "--deleted", "--world", &file("history.yaml")]);
    assert_eq!(lost(&read_json(DELETIONS_OF_0_4), &deleted), [""; 0]);

    // A confirmation now lapses, so one of which that release recorded no time must be given again.
    let requests = file("requests.yaml");
    let as_stored = report(&["check", &requests, "--world", &file("world.yaml")]);
    let message = as_stored["results"][0]["violations"][0]["message"].as_str().unwrap();
    assert!(message.contains("the confirmation has no time"), "{message}");

    let confirmation = "    firebreak.dev/confirm-deletion: orders\n";
    let with_time =
        format!("{confirmation}    firebreak.dev/deletion-confirmed-at: '2026-12-31T23:00:00Z'\n");
    let world = without_baseline();
    world.add("world.yaml", &source(&file("world.yaml")).text.replace(confirmation, &with_time));
    let checked = report(&["check", &requests, "--world", &world.path().display().to_string()]);
    let results = checked["results"].as_array().unwrap().iter();
    let reasons: Vec<_> =
        results.map(|result| result["violations"][0]["reason"].as_str()).collect();
    assert_eq!(reasons, [None, Some("DeletionUnconfirmed"), None, Some("AccountDenied")]);
}
