//! Builds admission responses from verdicts and backup injections.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::Serialize;
use serde_json::{Value, json};

use super::{API_VERSION, KIND, ReviewError};
use crate::backup::{Injection, Patch, additions, truncate_warning};
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::Violation;

/// Maximum total length of the warnings of a response, in characters. The API server truncates
/// longer ones.
const MAX_WARNING_CHARS: usize = 4096;

/// An AdmissionReview that carries a response.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ReviewResponse {
    api_version: &'static str,
    kind: &'static str,
    response: AdmissionResponse,
}

#[derive(Debug, Serialize, Default)]
#[serde(rename_all = "camelCase")]
struct AdmissionResponse {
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
pub fn verdict_response(uid: String, verdict: &Verdict) -> ReviewResponse {
    let denied = verdict.decision == Decision::Deny;
    ReviewResponse::new(AdmissionResponse {
        uid,
        allowed: !denied,
        status: denied.then(|| denial_status(verdict)),
        warnings: truncate_warnings(&verdict.warning_lines()),
        audit_annotations: verdict_annotations(verdict),
        ..AdmissionResponse::default()
    })
}

/// Returns the response for a backup injection: a patch, or the reason why there is none. It always
/// allows the request.
///
/// # Errors
/// Fails if the patch cannot be serialized.
pub(crate) fn injection_response(
    uid: String,
    injection: &Injection,
) -> serde_json::Result<ReviewResponse> {
    let response = AdmissionResponse {
        uid,
        allowed: true,
        warnings: truncate_warnings(&injection.warnings),
        audit_annotations: injection_annotations(injection),
        ..AdmissionResponse::default()
    };
    Ok(ReviewResponse::new(if injection.patch.is_empty() {
        response
    } else {
        AdmissionResponse {
            patch_type: Some("JSONPatch"),
            patch: Some(STANDARD.encode(serde_json::to_vec(&injection.patch)?)),
            ..response
        }
    }))
}

/// Allows a request, and replaces the annotations of its object if there are new ones.
pub(crate) fn annotations_response(uid: String, annotations: Option<Value>) -> ReviewResponse {
    let patch = annotations
        .map(|value| json!([{"op": "add", "path": "/metadata/annotations", "value": value}]));
    ReviewResponse::new(AdmissionResponse {
        uid,
        allowed: true,
        patch_type: patch.is_some().then_some("JSONPatch"),
        patch: patch.map(|patch| STANDARD.encode(patch.to_string())),
        ..AdmissionResponse::default()
    })
}

/// Allows a request with this change to its object, and a warning.
pub(crate) fn patch_response(uid: String, patch: &Patch, warning: String) -> ReviewResponse {
    ReviewResponse::new(AdmissionResponse {
        uid,
        allowed: true,
        patch_type: Some("JSONPatch"),
        patch: Some(STANDARD.encode(json!(patch).to_string())),
        warnings: vec![truncate_warning(warning)],
        ..AdmissionResponse::default()
    })
}

/// Returns the mutating webhook's response to a review of which only the UID can be parsed. It
/// allows the request unchanged.
#[must_use]
pub(crate) fn allow_unparsed(uid: String, problem: &ReviewError) -> ReviewResponse {
    ReviewResponse::new(AdmissionResponse {
        uid,
        allowed: true,
        warnings: vec![truncate_warning(format!("{problem}; no backups are added"))],
        ..AdmissionResponse::default()
    })
}

/// Returns the validating webhook's response to a review of which only the UID can be parsed. It
/// denies the request, whose effect is unknown. An HTTP error would count as a webhook failure, and
/// a webhook that fails open would admit the request.
#[must_use]
pub(crate) fn deny_unparsed(uid: String, problem: &ReviewError) -> ReviewResponse {
    let message = format!("firebreak denies requests that it cannot parse: {problem}");
    ReviewResponse::new(AdmissionResponse {
        uid,
        allowed: false,
        status: Some(json!({
            "code": 403,
            "status": "Failure",
            "reason": "Forbidden",
            "message": truncate_warning(message),
        })),
        audit_annotations: BTreeMap::from([("decision", Decision::Deny.name().to_owned())]),
        ..AdmissionResponse::default()
    })
}

/// Decodes the patch of a serialized response. Returns `None` if it is missing or invalid.
#[must_use]
pub(crate) fn patch(review: &Value) -> Option<Patch> {
    let text = review.pointer("/response/patch")?.as_str()?;
    serde_json::from_slice(&STANDARD.decode(text).ok()?).ok()
}

/// Returns the audit annotations for an injection.
fn injection_annotations(injection: &Injection) -> BTreeMap<&'static str, String> {
    let mut annotations = BTreeMap::new();
    if let Some(defaults) = &injection.defaults {
        annotations.insert("defaults", defaults.clone());
    }
    let paths: Vec<String> = additions(&injection.patch).map(|(path, _)| path).collect();
    if !paths.is_empty() {
        annotations.insert("added", paths.join(", "));
    }
    if let Some(left) = &injection.left {
        let reason = left.why.name();
        annotations.insert("left", format!("{reason}: {}", left.message));
    }
    annotations
}

impl ReviewResponse {
    fn new(response: AdmissionResponse) -> Self {
        Self { api_version: API_VERSION, kind: KIND, response }
    }
}

fn denial_status(verdict: &Verdict) -> Value {
    let subject = &verdict.subject;
    let cause = |violation: &Violation| {
        let label = violation.label().map(|it| format!("{it}: "));
        json!({
            "reason": violation.reason_name(),
            "message": label.unwrap_or_default() + &violation.message,
            "field": violation.field,
        })
    };
    let unexempted = verdict.violations.iter().filter(|violation| violation.exempted_by.is_none());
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
            "causes": unexempted.map(cause).collect::<Vec<_>>(),
        },
    })
}

/// Returns the leading warnings that fit into `MAX_WARNING_CHARS`.
fn truncate_warnings(warnings: &[String]) -> Vec<String> {
    let mut remaining = MAX_WARNING_CHARS;
    let fits = |warning: &&String| {
        let length = warning.chars().count();
        let fits = length <= remaining;
        remaining = remaining.saturating_sub(length);
        fits
    };
    warnings.iter().take_while(fits).cloned().collect()
}

fn verdict_annotations(verdict: &Verdict) -> BTreeMap<&'static str, String> {
    if verdict.passed.is_some() {
        return BTreeMap::new();
    }
    let name = |violation: &Violation| {
        let exempt = violation.exempted_by.as_deref().map(|name| format!(" exempt by {name}"));
        format!("{}/{}{}", violation.policy, violation.reason_name(), exempt.unwrap_or_default())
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
