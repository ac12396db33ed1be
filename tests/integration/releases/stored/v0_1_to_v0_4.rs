//! What the releases from 0.1.0 to 0.4.0 stored keeps its meaning.

use firebreak::api::experiment::ExperimentRun;
use firebreak::api::ledger::BlastLedger;
use firebreak::guard::ledger::Ledger;
use serde_json::Value;

use super::{lost, read_json, run};

const BASELINES: &str = "tests/data/released";

/// What the first release stored.
const STORED: &str = "tests/data/released/6695b20/stored";

pub(super) const VERDICTS_OF_0_1: &str = "tests/data/released/6695b20/stored/report.json";
pub(super) const REPORTS_OF_0_3: &str = "tests/data/released/61910003/stored/read.json";
pub(super) const DELETIONS_OF_0_4: &str = "tests/data/released/299a4912/stored/deleted.json";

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
    let recorded = verdicts(&read_json(VERDICTS_OF_0_1));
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

    let checked = report(&["check", &file("requests.yaml"), "--world", &file("world.yaml")]);
    let results = checked["results"].as_array().unwrap().iter();
    let reasons: Vec<_> =
        results.map(|result| result["violations"][0]["reason"].as_str()).collect();
    assert_eq!(reasons, [None, Some("DeletionUnconfirmed"), None, Some("AccountDenied")]);
}
