//! `firebreak explain`, without a cluster or any file.

use regex::Regex;

use crate::support::command::{CommandOutput, TempDir};
use crate::support::shop::assert_output;
use crate::support::source::source;

fn explain(arguments: &[&str]) -> CommandOutput {
    TempDir::with(&[]).run(&[&["explain"], arguments].concat())
}

#[test]
fn each_class_of_name_is_explained() {
    for (name, expected) in [
        ("PrimaryAtRisk", &["is the reason of a denial.", "Fix: "][..]),
        ("nobackup", &["NoBackup is a finding", "Severity: Critical", "What to do: "]),
        ("NoBackups", &["calls this `NoBackup`"]),
        ("BackupStale", &["is the reason of a denial.", "is a finding", "Outcome: `Skipped`"]),
        ("FaultMayRemain", &["Outcome: `Error`", "What to do: "]),
        ("FirebreakGuardDown", &["is an alert.", "Mitigation:\n1. "]),
        ("firebreak_leader", &["is a metric.", "`firebreak explain FirebreakGuardDown`"]),
        ("firebreak_admission_duration_seconds_bucket", &["Kind: histogram"]),
        ("firebreak.dev/backs-up", &["is an annotation", "On: CronJob"]),
        ("firebreak.dev/accept-risk.NoBudget", &["firebreak.dev/accept-risk.REASON is"]),
        ("cnpg", &["cloudnative-pg is an operator.", "isWALArchiver"]),
        ("baseline", &["baseline is a built-in policy.", "--show-policies"]),
        ("postgresql", &["postgresql is a database engine.", "zalando is an operator."]),
        ("PodChaos", &["API group `chaos-mesh.org`"]),
        ("relaxedBecause", &["is a key of the project file", "must differ"]),
        (
            "edition",
            &["is a key of the project file", "BlastRadiusPolicy.spec.edition is a field."],
        ),
        ("Audit", &["Audit is a value of a field.", "`BlastRadiusPolicy.spec.enforcement`: "]),
        ("WithHealthyStandby", &["`BlastRadiusPolicy.spec.limits.database.primary`: "]),
        ("recorded", &["reports a success", "What to do: "]),
        ("lost with", &["LOST WITH is a column", "The smallest loss"]),
        ("Healthy", &["Every member is ready", "limits.database.state`: "]),
        ("off", &["archives no log"]),
        ("-", &["there is no value"]),
        ("Released", &["whose claim is gone"]),
        ("node", &["In `LOST WITH`", "Node is a kind"]),
        ("image.tag", &["is a value of the Helm chart."]),
        ("FIREBREAK_LISTEN", &["listen is a setting of the server."]),
        (
            "BlastRadiusPolicy.spec.limits",
            &["is a field.", "- `minHealthy` (number or percentage)"],
        ),
        (
            "database.primary",
            &["BlastRadiusPolicy.spec.limits.database.primary is", "one of Never"],
        ),
        (
            "sanctionedexperiment.spec.safety.probes[0].sql",
            &["SanctionedExperiment.spec.safety.probes.sql is"],
        ),
    ] {
        assert_output(&explain(&[name]), 0, expected);
    }
}

#[test]
fn name_of_several_words_needs_no_quotes() {
    assert_output(&explain(&["LOST", "WITH"]), 0, &["LOST WITH is a column"]);
}

#[test]
fn typo_gets_a_suggestion() {
    for (name, expected) in [
        ("PrimaryAtRsk", "did you mean `PrimaryAtRisk`?"),
        ("minHealty", "did you mean `minHealthy`?"),
        ("BlastRadiusPolicy.spec.limts", "did you mean `BlastRadiusPolicy.spec.limits`?"),
        ("BlastRadiusPolicy.limits", "did you mean `BlastRadiusPolicy.spec.limits`?"),
        ("\u{1b}[2Jzzzzzz", "`firebreak explain` lists the topics"),
        ("", "nothing is called"),
    ] {
        let output = explain(&[name]);
        assert_output(&output, 2, &[expected]);
        assert!(!output.err.contains('\u{1b}'), "{name}");
    }
}

#[test]
fn every_topic_lists_its_names() {
    let topics = explain(&["-o=json"]).json();
    for topic in topics["topics"].as_array().unwrap() {
        let topic = topic.as_str().unwrap();
        assert_output(&explain(&[]), 0, &[topic]);
        let listed = explain(&[topic, "-o=json"]).json();
        let first = listed["entries"][0]["name"].as_str().unwrap();
        assert_output(&explain(&[topic]), 0, &[first]);
    }
}

#[test]
fn every_column_is_explained() {
    let listed = explain(&["columns", "-o=json"]).json();
    let entries = listed["entries"].as_array().unwrap();
    let array = Regex::new(r#"\[(\s*"[A-Z][A-Z /]+",?)+\s*\]"#).unwrap();
    for file in [
        "backups/text.rs",
        "backups/deleted.rs",
        "backups/volumes_text.rs",
        "databases/text.rs",
        "denials.rs",
        "status/chaos.rs",
        "status/paused.rs",
        "status/table.rs",
    ] {
        let text = source(&format!("src/cli/commands/{file}")).text;
        let headers: Vec<&str> = array.find_iter(&text).map(|found| found.as_str()).collect();
        assert!(!headers.is_empty(), "{file}");
        for column in headers.iter().flat_map(|header| header.split('"').skip(1).step_by(2)) {
            assert!(entries.iter().any(|entry| entry["name"] == column), "{file}: {column}");
        }
    }
    let crds = TempDir::with(&[]).run(&["crds"]).out;
    let printed = Regex::new(r"jsonPath: .*\n\s+name: (.*)").unwrap();
    let columns: Vec<String> =
        printed.captures_iter(&crds).map(|found| found[1].to_uppercase()).collect();
    assert!(columns.len() > 50, "{columns:?}");
    for column in columns {
        assert!(entries.iter().any(|entry| entry["name"] == column), "{column}");
    }
}

#[test]
fn every_shipped_alert_is_explained() {
    let rules = source("manifests/monitoring/rules.yaml").text;
    let listed = explain(&["alerts"]).out;
    let alert = Regex::new(r"alert: (\w+)").unwrap();
    let names: Vec<&str> =
        alert.captures_iter(&rules).map(|found| found.extract::<1>().1[0]).collect();
    assert!(names.len() > 30, "{names:?}");
    for name in names {
        assert!(listed.contains(&format!("{name} ")), "{name}");
    }
}
