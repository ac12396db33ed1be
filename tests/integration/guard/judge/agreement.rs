//! The webhook and the CLI return the same verdict for every example and every recorded review.

use std::collections::BTreeMap;
use std::fs;
use std::sync::Arc;

use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::server::webhook::handlers::ValidatingWebhook;
use serde_json::Value;

use crate::server::webhook::validating::{guard, send};
use crate::support::command::{CommandOutput, firebreak_command};
use crate::support::source::root;

/// A decision and its reasons, or `None` if the request was not judged.
type Outcome = Option<(String, Vec<String>)>;

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

/// Returns the webhook's outcome for a review.
async fn webhook_outcome(guard: &Arc<ValidatingWebhook>, review: &Value) -> Outcome {
    let (_, body) = send(Arc::clone(guard), review.to_string()).await;
    let response_body: Value =
        serde_json::from_str(&body).unwrap_or_else(|e| panic!("{e}: {body}"));
    let response = &response_body["response"];
    let decision = response.pointer("/auditAnnotations/decision")?;
    assert_eq!(decision == "Deny", response["allowed"] == false);
    let causes = response.pointer("/status/details/causes");
    let causes = causes.and_then(Value::as_array).into_iter().flatten();
    let reasons = causes.map(|cause| text(&cause["reason"]));
    Some((text(decision), reasons.collect()))
}

/// Returns the CLI's outcome for each file in `dir`.
fn run_check(dir: &str) -> BTreeMap<String, Outcome> {
    let arguments = ["check", dir, "--world", "examples/world", "--now", examples::NOW];
    let user_flags = ["--as", "engineer", "--as-group", "system:authenticated"];
    let format = ["--format", "json"];
    let arguments = [&arguments[..], &user_flags, &format].concat();
    let output = firebreak_command(&arguments).current_dir(root()).output().unwrap();
    let report = CommandOutput::from(output).json();

    // Chaos that matches nothing in the world fails the command, and still has a verdict.
    for failure in report["failures"].as_array().unwrap() {
        assert!(text(&failure["message"]).contains("its targets are unknown"), "{failure}");
    }

    let results = report["results"].as_array().unwrap().iter();
    results.map(|result| (text(&result["source"]["file"]), cli_outcome(result))).collect()
}

fn cli_outcome(result: &Value) -> Outcome {
    // Only the CLI lists the settings that no guard has judged.
    if result["guards"].as_array().is_none_or(Vec::is_empty) && result["notChecked"].is_array() {
        return None;
    }

    let violations = result["violations"].as_array()?.iter();
    let unexempted = violations.filter(|it| it["exemptedBy"].is_null());
    let reasons: Vec<String> = unexempted.map(|it| text(&it["reason"])).collect();
    let denied = result["decision"] == "Deny";
    // The webhook lists causes only for a denial. Violations that only warn are in its warnings.
    Some((text(&result["decision"]), if denied { reasons } else { Vec::new() }))
}

#[tokio::test]
async fn webhook_and_cli_agree_on_every_example() {
    let guard = guard(BUILT_IN_POLICIES);
    let mut cli_outcomes = run_check("examples");
    let examples = examples::examples().unwrap();
    assert!(cli_outcomes.len() > 60, "only {} files were judged", cli_outcomes.len());
    for example in &examples {
        let file = format!("examples/{}", example.file);
        let cli_outcomes = cli_outcomes.remove(&file).flatten();
        assert_eq!(webhook_outcome(&guard, &example.review).await, cli_outcomes, "{file}");
    }
    // The playground drill is not one of the chaos examples, but both must judge it too.
    let drill = "examples/playground/pxc-pod-delete.yaml";
    let text = fs::read_to_string(root().join(drill)).unwrap();
    let manifests = ManifestReader::default().read_text(drill, &text).manifests;
    let review = examples::review(&manifests[0].object, "drill");
    let drill_outcome = cli_outcomes.remove(drill).flatten();
    assert!(drill_outcome.is_some(), "{drill}");
    assert_eq!(webhook_outcome(&guard, &review).await, drill_outcome, "{drill}");
    assert!(cli_outcomes.is_empty(), "only the CLI judged {cli_outcomes:?}");
}

#[tokio::test]
async fn webhook_and_cli_agree_on_every_recorded_review() {
    let guard = guard(BUILT_IN_POLICIES);
    let mut cli_outcomes = run_check("tests/data/reviews");
    assert!(cli_outcomes.len() > 20, "only {} files were judged", cli_outcomes.len());
    let mut count = 0;
    for scenario in fs::read_dir(root().join("tests/data/reviews")).unwrap() {
        let scenario = scenario.unwrap().path();
        if !scenario.is_dir() {
            continue;
        }
        for file in fs::read_dir(scenario).unwrap() {
            let path = file.unwrap().path();
            let name = path.strip_prefix(root()).unwrap().display().to_string();
            let review = serde_json::from_slice(&fs::read(&path).unwrap()).unwrap();
            assert_eq!(
                webhook_outcome(&guard, &review).await,
                cli_outcomes.remove(&name).flatten(),
                "{name}"
            );
            count += 1;
        }
    }
    assert!(count > 500, "only {count} reviews");
    assert!(cli_outcomes.is_empty(), "only the CLI judged {cli_outcomes:?}");
}
