//! Writes recordings. Each review is replayed from a subset of the cluster first. If the response
//! differs, the entire cluster state is recorded.

use serde_json::Value;

use super::pseudonyms::RecordingPseudonymizer;
use super::recorded_review::{RECOGNITIONS, RecordedAccounts, RecordedReview, UnlistedKind};
use super::ring::FileRing;
use super::subset::ClusterSubset;
use super::{JudgeInputs, QueuedReview};
use crate::api::policy::POLICY;
use crate::cluster::config::RecordingConfig;
use crate::cluster::k8s::review;
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::guard::ledger::Ledger;
use crate::guard::policy::{PolicySet, Reason, built_in_policy};
use crate::model::inventory::TrimmedObjects;

/// Reasons why a recording does not reproduce its verdict.
const LEDGER_FAILED: &str = "the reservations could not be read or written";
const RESPONSE_DIFFERS: &str = "the recorded cluster state produces a different response";

/// Maximum number of characters of the UID in a file name.
const MAX_UID_CHARS: usize = 64;

/// Writes recordings to the directory.
pub(super) struct RecordingWriter {
    ring: FileRing,
    pseudonymizer: Option<RecordingPseudonymizer>,
    /// Whether the last write failed, which has then been logged.
    failing: bool,
}

impl RecordingWriter {
    pub(super) fn new(recording: RecordingConfig) -> Self {
        Self {
            ring: FileRing::new(recording.folder, recording.most),
            pseudonymizer: recording.hashed.then(RecordingPseudonymizer::with_random_salt),
            failing: false,
        }
    }

    /// Records a review. Logs only the first failure, and the recovery.
    pub(super) fn write(&mut self, queued: &QueuedReview) {
        let result = self.prepare(queued).and_then(|recording| {
            let text = recording.write().map_err(|error| error.to_string())?;
            let put = self.ring.put(&file_name(&recording), &text);
            put.map_err(|error| error.to_string())
        });
        let outcome = if result.is_ok() { "Written" } else { "Failed" };
        metrics().count(Family::Recorded, &[outcome]);
        match result {
            Err(why) if !self.failing => tracing::warn!(why, "failed to record AdmissionReview"),
            Ok(()) if self.failing => tracing::info!("recording of AdmissionReviews recovered"),
            Ok(()) | Err(_) => {}
        }
        self.failing = outcome == "Failed";
    }

    fn prepare(&self, queued: &QueuedReview) -> Result<RecordedReview, String> {
        let recording = build_recording(queued)?;
        match &self.pseudonymizer {
            Some(pseudonymizer) => pseudonymizer.pseudonymize(&recording),
            None => Ok(recording),
        }
    }
}

/// Returns the file name of a recording. Names sort by time.
fn file_name(recording: &RecordedReview) -> String {
    let at = format!("{:.9}", recording.now).replace(':', "-");
    let is_allowed = |it: &char| it.is_ascii_alphanumeric() || *it == '-';
    let uid: String = recording.uid.chars().filter(is_allowed).take(MAX_UID_CHARS).collect();
    format!("{}_{uid}", at.replace('.', "-"))
}

/// Builds the recording of a review, with as much cluster state as the verdict needs.
fn build_recording(queued: &QueuedReview) -> Result<RecordedReview, String> {
    let mut review: Value = serde_json::from_slice(&queued.body).map_err(|it| it.to_string())?;
    let (uid, request) = review::read(&queued.body).map_err(|problem| problem.to_string())?;
    if request.target.group.is_empty() && request.target.kind == "Secret" {
        return Err("requests for Secrets are never recorded".to_owned());
    }
    for object in ["object", "oldObject"] {
        let metadata = review.pointer_mut(&format!("/request/{object}/metadata"));
        if let Some(Value::Object(metadata)) = metadata {
            metadata.remove("managedFields");
        }
    }
    let mut recording = RecordedReview::new(&uid, queued.inputs.now, review);
    let response = recording.response(&queued.verdict);
    recording.review["response"] = response.map_err(|error| error.to_string())?;
    let inputs = match &queued.inputs.judged {
        Ok(inputs) => inputs,
        Err(validator) => {
            recording.beyond = Some((*validator).to_owned());
            return recording.redacted();
        }
    };
    let trimmed = inputs.view.inventory.trimmed_objects();
    let trimmed = trimmed.ok_or("the cache does not retain objects for recording")?;
    record_context(&mut recording, inputs, trimmed);
    let subset = ClusterSubset::for_verdict(&queued.verdict, &inputs.view.inventory);
    recording.world = with_built_in_policies(subset.objects(trimmed), &inputs.view.policies);
    let of_subset = recording.redacted()?;
    if of_subset.is_reproducible()? {
        return Ok(of_subset);
    }

    recording.world = with_built_in_policies(trimmed.objects(|_| true), &inputs.view.policies);
    recording.whole = true;
    let mut recording = recording.redacted()?;
    if !recording.is_reproducible()? {
        let mut violations = queued.verdict.violations.iter();
        let ledger = violations.any(|it| it.reason == Reason::ReservationFailed);
        recording.beyond = Some(if ledger { LEDGER_FAILED } else { RESPONSE_DIFFERS }.to_owned());
    }
    Ok(recording)
}

/// Adds the built-in policies that were in force, which the cluster does not store.
fn with_built_in_policies(mut world: Vec<Value>, policies: &PolicySet) -> Vec<Value> {
    for policy in policies.policies() {
        let is_stored = world
            .iter()
            .any(|object| object["kind"] == POLICY && object["metadata"]["name"] == *policy.name);
        if !is_stored && let Some(built_in) = built_in_policy(&policy.name) {
            world.push(built_in.value().clone());
        }
    }
    world
}

/// Records the inputs of a verdict other than objects.
fn record_context(recording: &mut RecordedReview, inputs: &JudgeInputs, trimmed: &TrimmedObjects) {
    let inventory = &inputs.view.inventory;
    let policies = &inputs.view.policies;
    let accounts = policies.accounts();
    recording.accounts =
        RecordedAccounts { tools: accounts.tools.clone(), operators: accounts.operators.clone() };
    let recognition = RECOGNITIONS.iter().find(|it| it.1 == policies.trust().recognition);
    recording.recognition = recognition.map(|it| it.0.to_owned());
    recording.unavailable = inventory.unavailable().map(str::to_owned);
    recording.outdated = policies.is_outdated();
    recording.promised =
        Ledger { reservations: inputs.others.clone(), ..Ledger::default() }.to_spec();
    let unlisted = trimmed.unlistable().iter();
    let unlisted = unlisted.map(|((group, kind), reason)| UnlistedKind {
        group: group.clone(),
        kind: kind.clone(),
        why: reason.clone(),
    });
    recording.unlisted = unlisted.collect();
    let listed = trimmed.listed();
    let listed = listed.map(|(group, kind)| (group.to_owned(), kind.to_owned()));
    recording.listed = listed.collect();
}

impl RecordedReview {
    /// Whether replaying the recording gives the recorded response.
    fn is_reproducible(&self) -> Result<bool, String> {
        let replayed = self.response(&self.replay_inputs()?.verdict(None));
        let replayed = replayed.map_err(|error| error.to_string())?;
        Ok(replayed == self.review["response"])
    }
}
