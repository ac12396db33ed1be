//! Pseudonymizes recorded reviews, so that they can be shared.

use std::hash::{BuildHasher as _, RandomState};

use serde_json::{Value, json};

use super::recorded_review::{RecordedAccounts, RecordedReview, UnlistedKind};
use crate::base::object::Object;
use crate::base::pseudonymize::Pseudonymizer;
use crate::guard::ledger::{Ledger, Reservation};
use crate::guard::policy::Reason;

/// Reason why a pseudonymized recording does not reproduce its verdict.
const VERDICT_CHANGED: &str = "the verdict changes when names are pseudonymized, because it depends on the contents of a string";

/// Pseudonymizes recordings. Pseudonyms are stable within one process, and the salt is never
/// disclosed.
pub(super) struct RecordingPseudonymizer(Pseudonymizer);

/// Returns an unpredictable salt, derived from random keys of the operating system.
#[must_use]
pub(crate) fn salt() -> String {
    let state = RandomState::new();
    let halves = (0..2).map(|half| format!("{:016x}", state.hash_one(half)));
    halves.collect()
}

impl RecordingPseudonymizer {
    pub(super) fn with_random_salt() -> Self {
        Self(Pseudonymizer::new(&salt()))
    }

    /// Returns a pseudonymized copy of a recording. The response is recomputed, since it contains
    /// names.
    pub(super) fn pseudonymize(
        &self,
        recording: &RecordedReview,
    ) -> Result<RecordedReview, String> {
        let text = |text: &String| self.0.text(text);
        let strings = |strings: &[String]| strings.iter().map(text).collect();
        let world = recording.world.iter().map(|value| self.value(value));
        let unlisted =
            recording.unlisted.iter().map(|it| UnlistedKind { why: text(&it.why), ..it.clone() });
        let mut review = recording.review.clone();
        let response = review["response"].take();
        let mut renamed = RecordedReview {
            review: self.value(&review)?,
            accounts: RecordedAccounts {
                tools: strings(&recording.accounts.tools),
                operators: strings(&recording.accounts.operators),
            },
            unavailable: recording.unavailable.as_ref().map(text),
            unlisted: unlisted.collect(),
            world: world.collect::<Result<_, _>>()?,
            promised: self.reservations(recording)?.to_spec(),
            ..recording.clone()
        };
        renamed.review["request"]["uid"] = recording.uid.as_str().into();
        if recording.beyond.is_some() {
            // The response cannot be recomputed with pseudonyms.
            renamed.review["response"] = without_names(&response);
            return Ok(renamed);
        }
        let replayed = renamed.response(&renamed.replay_inputs()?.verdict(None));
        renamed.review["response"] = replayed.map_err(|error| error.to_string())?;
        if without_names(&renamed.review["response"]) != without_names(&response) {
            renamed.review["response"] = without_names(&response);
            renamed.beyond = Some(VERDICT_CHANGED.to_owned());
        }
        Ok(renamed)
    }

    fn value(&self, value: &Value) -> Result<Value, String> {
        let object = Object::new(value.clone()).map_err(|problem| problem.to_string())?;
        let hashed = self.0.object(&object).map_err(|it| it.to_string())?;
        Ok(hashed.object.value().clone())
    }

    fn reservations(&self, recording: &RecordedReview) -> Result<Ledger, String> {
        let mut ledger = Ledger::from_spec(recording.promised.clone())?;
        let renamed = ledger.reservations.iter().map(|it| {
            let object = self.0.object(&it.object).map_err(|it| it.to_string())?;
            Ok(Reservation {
                object: object.object,
                pods: it.pods.iter().map(|pod| self.0.text(pod)).collect(),
                ..it.clone()
            })
        });
        ledger.reservations = renamed.collect::<Result<_, String>>()?;
        Ok(ledger)
    }
}

/// Returns the parts of a response that contain no names: the decision, and the built-in reasons.
fn without_names(response: &Value) -> Value {
    let causes = response.pointer("/status/details/causes");
    let causes = causes.and_then(Value::as_array).into_iter().flatten();
    let reasons = causes.filter_map(|it| it["reason"].as_str());
    let is_builtin = |reason: &&str| Reason::named(reason).is_some();
    let mut reasons: Vec<&str> = reasons.filter(is_builtin).collect();
    reasons.sort_unstable();
    let causes: Vec<Value> = reasons.iter().map(|it| json!({"reason": it})).collect();
    json!({
        "uid": response["uid"],
        "allowed": response["allowed"],
        "status": {"details": {"causes": causes}},
    })
}
