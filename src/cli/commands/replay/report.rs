//! Text and JSON output of `replay`. The JSON format is a stable API, like that of `check`.

use std::io::{self, Write};

use serde::Serialize;
use serde_json::Value;

use crate::base::object::escape_to_one_line;
use crate::cli::inputs::location::InputFailure;
use crate::cli::report::VERSION;
use crate::cli::terminal::style::Paint;
use crate::guard::policy::PolicySet;
use crate::server::recording::RecordedReview;

/// Output of `replay --format json`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ReplayReport {
    /// Version of the report format.
    pub(crate) version: &'static str,
    /// One result per review, in file order.
    pub(crate) results: Vec<ReplayResult>,
    /// Files that could not be read.
    pub(crate) failures: Vec<InputFailure>,
    /// Counts.
    pub(crate) summary: ReplaySummary,
}

/// Result of replaying one review.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ReplayResult {
    /// Path of the recording.
    pub(crate) file: String,
    /// UID of the review.
    pub(crate) uid: String,
    /// Time at which the review was originally judged.
    pub(crate) now: String,
    /// User who made the request.
    pub(crate) user: String,
    /// Display name of the object under review.
    pub(crate) object: String,
    /// Recorded decision: `Allow`, `Warn` or `Deny`.
    pub(crate) decision: String,
    /// `Same`, `Different`, or `NotReplayed`.
    pub(crate) outcome: &'static str,
    /// Reason why the review was not replayed; empty if it was.
    pub(crate) beyond: String,
    /// Diff of the responses: `-` marks recorded lines, `+` replayed ones.
    pub(crate) difference: Vec<String>,
}

/// Counts over all reviews.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ReplaySummary {
    /// Total number of reviews.
    pub(crate) reviews: usize,
    /// Reviews whose response is unchanged.
    pub(crate) same: usize,
    /// Reviews whose response changed.
    pub(crate) different: usize,
    /// Reviews that could not be replayed from their recording.
    pub(crate) not_replayed: usize,
}

impl Default for ReplayReport {
    fn default() -> Self {
        Self {
            version: VERSION,
            results: Vec::new(),
            failures: Vec::new(),
            summary: ReplaySummary::default(),
        }
    }
}

impl ReplayResult {
    /// Replays a recorded review, with `policies` instead of the recorded ones if given.
    ///
    /// # Errors
    /// Fails if the recording is malformed.
    pub(crate) fn replay(
        file: String,
        recording: &RecordedReview,
        policies: Option<&PolicySet>,
    ) -> Result<Self, String> {
        let recorded = &recording.review["response"];
        let scene = recording.replay_inputs()?;
        let (replayed, outcome) = if recording.beyond.is_some() {
            (recorded.clone(), "NotReplayed")
        } else {
            let replayed = recording.response(&scene.verdict(policies));
            let replayed = replayed.map_err(|error| error.to_string())?;
            if recording.has_response(&replayed) {
                (recorded.clone(), "Same")
            } else {
                (replayed, "Different")
            }
        };
        Ok(Self {
            file,
            uid: recording.uid.clone(),
            now: recording.now.to_string(),
            user: scene.request.user.name.clone(),
            object: scene.request.target.to_string(),
            decision: decision(recorded),
            outcome,
            beyond: recording.beyond.clone().unwrap_or_default(),
            difference: difference(recorded, &replayed),
        })
    }
}

fn decision(response: &Value) -> String {
    let annotated = response.pointer("/auditAnnotations/decision");
    let fallback = match response["allowed"].as_bool() {
        Some(true) => "Allow",
        Some(false) | None => "Deny",
    };
    annotated.and_then(Value::as_str).unwrap_or(fallback).to_owned()
}

/// Returns the lines in which two responses differ. If they differ only elsewhere, returns both
/// responses in full.
fn difference(before: &Value, after: &Value) -> Vec<String> {
    if before == after {
        return Vec::new();
    }
    let old = lines(before);
    let new = lines(after);
    let removed = old.iter().filter(|line| !new.contains(line));
    let added = new.iter().filter(|line| !old.contains(line));
    let removed = removed.map(|line| format!("-{line}"));
    let lines: Vec<String> = removed.chain(added.map(|line| format!("+{line}"))).collect();
    if lines.is_empty() { vec![format!("-{before}"), format!("+{after}")] } else { lines }
}

/// Returns the human-readable lines of a response.
fn lines(response: &Value) -> Vec<String> {
    let message = response.pointer("/status/message").and_then(Value::as_str);
    let message = message.into_iter().flat_map(str::lines).map(str::to_owned);
    let warnings = response["warnings"].as_array().into_iter().flatten();
    let warnings = warnings.filter_map(Value::as_str);
    let warnings = warnings.map(|it| format!("warning: {it}"));
    let annotations = response["auditAnnotations"].as_object();
    let annotations = annotations.into_iter().flatten();
    let annotations = annotations.filter(|(name, _)| *name != "decision");
    let annotations =
        annotations.filter_map(|(name, text)| Some(format!("{name}: {}", text.as_str()?)));
    let first = [decision(response)].into_iter();
    let lines = first.chain(message).chain(warnings).chain(annotations);
    lines.filter(|line| !line.trim().is_empty()).collect()
}

impl ReplayReport {
    /// Adds a result, and counts it.
    pub(crate) fn add(&mut self, result: ReplayResult) {
        let summary = &mut self.summary;
        summary.reviews += 1;
        match result.outcome {
            "Same" => summary.same += 1,
            "Different" => summary.different += 1,
            _ => summary.not_replayed += 1,
        }
        self.results.push(result);
    }

    /// Writes the text output: one line per review, followed by its diff.
    ///
    /// # Errors
    /// Fails if the output cannot be written.
    pub(crate) fn write_text(&self, out: &mut dyn Write) -> io::Result<()> {
        for result in &self.results {
            let ReplayResult { uid, now, user, object, decision, .. } = result;
            let line = escape_to_one_line(&format!("{now} {uid} {decision:<5} {object} by {user}"));
            if result.outcome == "Different" {
                writeln!(out, "{}", Paint::failure(&line))?;
            } else {
                writeln!(out, "{line}")?;
            }
            if !result.beyond.is_empty() {
                let line = format!("  not replayed: {}", result.beyond);
                writeln!(out, "{}", Paint::warning(&line))?;
            }
            for line in &result.difference {
                writeln!(out, "  {line}")?;
            }
        }
        for failure in &self.failures {
            writeln!(out, "{}", Paint::failure(&failure.to_string()))?;
        }
        let ReplaySummary { reviews, same, different, not_replayed } = &self.summary;
        let skipped_suffix = match not_replayed {
            0 => String::new(),
            count => format!(", {count} not replayed"),
        };
        let unreadable_suffix = match self.failures.len() {
            0 => String::new(),
            count => format!(", {count} unreadable"),
        };
        writeln!(
            out,
            "{reviews} recorded: {same} unchanged, {different} changed{skipped_suffix}{unreadable_suffix}"
        )
    }
}
