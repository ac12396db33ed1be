//! Builds admission responses from verdicts and backup injections.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::Serialize;
use serde_json::{Value, json};

use super::{API_VERSION, KIND, NotAReview};
use crate::backup::{Injection, Patch, additions, cut};
use crate::judge::{Decision, Verdict};
use crate::policy::Violation;

/// Maximum total length of the warnings of a response, in characters. The API server truncates
/// longer ones.
const WARNINGS: usize = 4096;

/// An AdmissionReview that carries a response.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Answer {
    api_version: &'static str,
    kind: &'static str,
    response: Response,
}

#[derive(Debug, Serialize, Default)]
#[serde(rename_all = "camelCase")]
struct Response {
    uid: String,
    allowed: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    patch_type: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    patch: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    status: Option<Value>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    audit_annotations: BTreeMap<&'static str, String>,
}

/// Returns the response for a verdict.
#[must_use]
pub fn answer(uid: String, verdict: &Verdict) -> Answer {
    let denied = verdict.decision == Decision::Deny;
    Answer::of(Response {
        uid,
        allowed: !denied,
        status: denied.then(|| status(verdict)),
        warnings: fitting(&verdict.warnings),
        audit_annotations: audit(verdict),
        ..Response::default()
    })
}

/// Returns the response for a backup injection: a patch, or the reason why there is none. It always
/// allows the request.
///
/// # Errors
/// Fails if the patch cannot be serialized.
pub fn injected(uid: String, injection: &Injection) -> serde_json::Result<Answer> {
    let response = Response {
        uid,
        allowed: true,
        warnings: fitting(&injection.warnings),
        audit_annotations: added(injection),
        ..Response::default()
    };
    Ok(Answer::of(if injection.patch.is_empty() {
        response
    } else {
        Response {
            patch_type: Some("JSONPatch"),
            patch: Some(STANDARD.encode(serde_json::to_vec(&injection.patch)?)),
            ..response
        }
    }))
}

/// Returns the mutating webhook's response to a review of which only the UID can be parsed. It
/// allows the request unchanged.
#[must_use]
pub fn untouched(uid: String, problem: &NotAReview) -> Answer {
    Answer::of(Response {
        uid,
        allowed: true,
        warnings: vec![cut(format!("{problem}; no backups are added"))],
        ..Response::default()
    })
}

/// Returns the validating webhook's response to a review of which only the UID can be parsed. It
/// denies the request, whose effect is unknown. An HTTP error would count as a webhook failure, and
/// a webhook that fails open would admit the request.
#[must_use]
pub fn unread(uid: String, problem: &NotAReview) -> Answer {
    let message = format!("firebreak denies requests that it cannot parse: {problem}");
    Answer::of(Response {
        uid,
        allowed: false,
        status: Some(json!({
            "code": 403,
            "status": "Failure",
            "reason": "Forbidden",
            "message": cut(message),
        })),
        audit_annotations: BTreeMap::from([("decision", Decision::Deny.name().to_owned())]),
        ..Response::default()
    })
}

/// Decodes the patch of a serialized response. Returns `None` if it is missing or invalid.
#[must_use]
pub fn patch(answer: &Value) -> Option<Patch> {
    let text = answer.pointer("/response/patch")?.as_str()?;
    serde_json::from_slice(&STANDARD.decode(text).ok()?).ok()
}

/// Returns the audit annotations for an injection.
fn added(injection: &Injection) -> BTreeMap<&'static str, String> {
    let mut annotations = BTreeMap::new();
    if let Some(defaults) = &injection.defaults {
        annotations.insert("defaults", defaults.clone());
    }
    let paths: Vec<String> = additions(&injection.patch).map(|(path, _)| path).collect();
    if !paths.is_empty() {
        annotations.insert("added", paths.join(", "));
    }
    if let Some(left) = &injection.left {
        let why = left.why.name();
        annotations.insert("left", format!("{why}: {}", left.message));
    }
    annotations
}

impl Answer {
    fn of(response: Response) -> Self {
        Self {
            api_version: API_VERSION,
            kind: KIND,
            response,
        }
    }
}

fn status(verdict: &Verdict) -> Value {
    let subject = &verdict.subject;
    let cause = |violation: &Violation| {
        json!({
            "reason": violation.word(),
            "message": format!("{}: {}", violation.source(), violation.message),
            "field": violation.field,
        })
    };
    let counting = verdict
        .violations
        .iter()
        .filter(|violation| violation.exempted_by.is_none());
    // Clients that drain a node retry after a 429, as they do when a PodDisruptionBudget blocks an
    // eviction.
    let (code, reason) = match subject.kind.as_str() {
        "Eviction" => (429, "TooManyRequests"),
        _ => (403, "Forbidden"),
    };
    json!({
        "code": code,
        "status": "Failure",
        "reason": reason,
        "message": verdict.explain(),
        "details": {
            "group": subject.group,
            "kind": subject.kind,
            "name": subject.name,
            "causes": counting.map(cause).collect::<Vec<_>>(),
        },
    })
}

/// Returns the leading warnings that fit into `MAX_WARNING_CHARS`.
fn fitting(warnings: &[String]) -> Vec<String> {
    let mut left = WARNINGS;
    let fits = |warning: &&String| {
        let length = warning.chars().count();
        let fits = length <= left;
        left = left.saturating_sub(length);
        fits
    };
    warnings.iter().take_while(fits).cloned().collect()
}

fn audit(verdict: &Verdict) -> BTreeMap<&'static str, String> {
    if verdict.passed.is_some() {
        return BTreeMap::new();
    }
    let name = |violation: &Violation| {
        let exempt = violation
            .exempted_by
            .as_deref()
            .map(|name| format!(" exempt by {name}"));
        format!(
            "{}/{}{}",
            violation.policy,
            violation.word(),
            exempt.unwrap_or_default()
        )
    };
    let mut annotations = BTreeMap::from([("decision", verdict.decision.name().to_owned())]);
    if !verdict.violations.is_empty() {
        let names: Vec<String> = verdict.violations.iter().map(name).collect();
        annotations.insert("violations", names.join(", "));
    }
    if !verdict.headline.is_empty() {
        let worst: Vec<String> = verdict.headline.iter().map(ToString::to_string).collect();
        annotations.insert("worst-case", worst.join("; "));
    }
    annotations
}
