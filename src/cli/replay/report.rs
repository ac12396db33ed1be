//! What came of judging recorded reviews again, for people and for machines. The shape for machines is a promise,
//! as that of `check` is.

use std::io::{self, Write};

use serde::Serialize;
use serde_json::Value;

use crate::cli::report::{Failure, VERSION};
use crate::cli::style::Paint;
use crate::object::on_one_line;
use crate::policy::PolicySet;
use crate::webhook::record::Page;

/// What `replay --format json` writes.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ReplayReport {
    /// Version of this shape.
    pub version: &'static str,
    /// One result a review, in the order of the files.
    pub results: Vec<Replayed>,
    /// What could not be read.
    pub failures: Vec<Failure>,
    /// Counts.
    pub summary: Summary,
}

/// What came of one review.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Replayed {
    /// Its file.
    pub file: String,
    /// Its uid.
    pub uid: String,
    /// When it was judged.
    pub now: String,
    /// Who asked.
    pub user: String,
    /// What it was about, as people call it.
    pub object: String,
    /// What was decided: `Allow`, `Warn` or `Deny`.
    pub decision: String,
    /// `Same`, `Different`, or `NotReplayed`.
    pub outcome: &'static str,
    /// Why it was not judged again; empty where it was.
    pub beyond: String,
    /// What was answered and is not any more, behind `-`; what is now, behind `+`.
    pub difference: Vec<String>,
}

/// Counts over all reviews.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Summary {
    /// All of them.
    pub reviews: usize,
    /// Those that get the same answer.
    pub same: usize,
    /// Those that get another one.
    pub different: usize,
    /// Those that could not be judged again by what was recorded.
    pub not_replayed: usize,
}

impl Default for ReplayReport {
    fn default() -> Self {
        Self {
            version: VERSION,
            results: Vec::new(),
            failures: Vec::new(),
            summary: Summary::default(),
        }
    }
}

impl Replayed {
    /// Judges a recorded review again, with these policies where there are some.
    ///
    /// # Errors
    /// When something in the page is not what it is there for.
    pub fn of(file: String, page: &Page, policies: Option<&PolicySet>) -> Result<Self, String> {
        let answered = &page.review["response"];
        let scene = page.scene()?;
        let (again, outcome) = if page.beyond.is_some() {
            (answered.clone(), "NotReplayed")
        } else {
            let again = page.response(&scene.verdict(policies));
            let again = again.map_err(|error| error.to_string())?;
            let same = again == *answered;
            (again, if same { "Same" } else { "Different" })
        };
        Ok(Self {
            file,
            uid: page.uid.clone(),
            now: page.now.to_string(),
            user: scene.request.user.name.clone(),
            object: scene.request.target.to_string(),
            decision: decision(answered),
            outcome,
            beyond: page.beyond.clone().unwrap_or_default(),
            difference: difference(answered, &again),
        })
    }
}

fn decision(response: &Value) -> String {
    let told = response.pointer("/auditAnnotations/decision");
    let word = match response["allowed"].as_bool() {
        Some(true) => "Allow",
        Some(false) | None => "Deny",
    };
    told.and_then(Value::as_str).unwrap_or(word).to_owned()
}

/// The lines in which two responses are different. Both of one are told whole where none is.
fn difference(before: &Value, after: &Value) -> Vec<String> {
    if before == after {
        return Vec::new();
    }
    let (old, new) = (lines(before), lines(after));
    let gone = old.iter().filter(|line| !new.contains(line));
    let come = new.iter().filter(|line| !old.contains(line));
    let gone = gone.map(|line| format!("-{line}"));
    let lines: Vec<String> = gone.chain(come.map(|line| format!("+{line}"))).collect();
    if lines.is_empty() {
        vec![format!("-{before}"), format!("+{after}")]
    } else {
        lines
    }
}

/// What people read of a response.
fn lines(response: &Value) -> Vec<String> {
    let message = response.pointer("/status/message").and_then(Value::as_str);
    let message = message.into_iter().flat_map(str::lines).map(str::to_owned);
    let warnings = response["warnings"].as_array().into_iter().flatten();
    let warnings = warnings.filter_map(Value::as_str);
    let warnings = warnings.map(|it| format!("warning: {it}"));
    let told = response["auditAnnotations"].as_object();
    let told = told.into_iter().flatten();
    let told = told.filter(|(name, _)| *name != "decision");
    let told = told.filter_map(|(name, text)| Some(format!("{name}: {}", text.as_str()?)));
    let first = [decision(response)].into_iter();
    let lines = first.chain(message).chain(warnings).chain(told);
    lines.filter(|line| !line.trim().is_empty()).collect()
}

impl ReplayReport {
    /// Adds a result, and counts it.
    pub fn add(&mut self, result: Replayed) {
        let summary = &mut self.summary;
        summary.reviews += 1;
        match result.outcome {
            "Same" => summary.same += 1,
            "Different" => summary.different += 1,
            _ => summary.not_replayed += 1,
        }
        self.results.push(result);
    }

    /// Writes it for people: a line a review, and what is different below.
    ///
    /// # Errors
    /// When the output cannot be written.
    pub fn text(&self, out: &mut dyn Write) -> io::Result<()> {
        for result in &self.results {
            let Replayed {
                uid,
                now,
                user,
                object,
                decision,
                ..
            } = result;
            let line = on_one_line(&format!("{now} {uid} {decision:<5} {object} by {user}"));
            if result.outcome == "Different" {
                writeln!(out, "{}", Paint::failure(&line))?;
            } else {
                writeln!(out, "{line}")?;
            }
            if !result.beyond.is_empty() {
                let line = format!("  not judged again: {}", result.beyond);
                writeln!(out, "{}", Paint::warning(&line))?;
            }
            for line in &result.difference {
                writeln!(out, "  {line}")?;
            }
        }
        for failure in &self.failures {
            writeln!(out, "{}", Paint::failure(&failure.to_string()))?;
        }
        let Summary {
            reviews,
            same,
            different,
            not_replayed,
        } = &self.summary;
        let beyond = match not_replayed {
            0 => String::new(),
            count => format!(", {count} not judged again"),
        };
        let unread = match self.failures.len() {
            0 => String::new(),
            count => format!(", {count} unreadable"),
        };
        writeln!(
            out,
            "{reviews} recorded: {same} with the same answer, {different} with another{beyond}{unread}"
        )
    }
}
