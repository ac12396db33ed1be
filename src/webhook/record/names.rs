//! Pseudonymizes recorded reviews, so that they can be shared.

use std::hash::{BuildHasher as _, RandomState};

use serde_json::{Value, json};

use super::page::{Known, Page, Unlisted};
use crate::hashed::Hashing;
use crate::ledger::{Ledger, Reservation};
use crate::object::Object;
use crate::policy::Reason;

/// Reason why a pseudonymized recording does not reproduce its verdict.
const CUT: &str = "the verdict changes when names are pseudonymized, because it depends on the contents of a string";

/// Pseudonymizes recordings. Pseudonyms are stable within one process, and the salt is never
/// disclosed.
pub(super) struct Names(Hashing);

/// Returns an unpredictable salt, derived from random keys of the operating system.
#[must_use]
pub fn salt() -> String {
    let state = RandomState::new();
    let halves = (0..2).map(|half| format!("{:016x}", state.hash_one(half)));
    halves.collect()
}

impl Names {
    pub(super) fn drawn() -> Self {
        Self(Hashing::new(&salt()))
    }

    /// Returns a pseudonymized copy of a recording. The response is recomputed, since it contains
    /// names.
    pub(super) fn renamed(&self, page: &Page) -> Result<Page, String> {
        let text = |text: &String| self.0.text(text);
        let texts = |texts: &[String]| texts.iter().map(text).collect();
        let world = page.world.iter().map(|value| self.value(value));
        let unlisted = page.unlisted.iter().map(|it| Unlisted {
            why: text(&it.why),
            ..it.clone()
        });
        let mut review = page.review.clone();
        let response = review["response"].take();
        let mut renamed = Page {
            review: self.value(&review)?,
            accounts: Known {
                tools: texts(&page.accounts.tools),
                operators: texts(&page.accounts.operators),
            },
            unavailable: page.unavailable.as_ref().map(text),
            unlisted: unlisted.collect(),
            world: world.collect::<Result<_, _>>()?,
            promised: self.promised(page)?.write(),
            ..page.clone()
        };
        renamed.review["request"]["uid"] = page.uid.as_str().into();
        if page.beyond.is_some() {
            // The response cannot be recomputed with pseudonyms.
            renamed.review["response"] = outline(&response);
            return Ok(renamed);
        }
        let again = renamed.response(&renamed.scene()?.verdict(None));
        renamed.review["response"] = again.map_err(|error| error.to_string())?;
        if outline(&renamed.review["response"]) != outline(&response) {
            renamed.review["response"] = outline(&response);
            renamed.beyond = Some(CUT.to_owned());
        }
        Ok(renamed)
    }

    fn value(&self, value: &Value) -> Result<Value, String> {
        let object = Object::new(value.clone()).map_err(|problem| problem.to_string())?;
        let hashed = self.0.object(&object).map_err(|it| it.to_string())?;
        Ok(hashed.object.value().clone())
    }

    fn promised(&self, page: &Page) -> Result<Ledger, String> {
        let mut ledger = Ledger::read(page.promised.clone())?;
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
fn outline(response: &Value) -> Value {
    let causes = response.pointer("/status/details/causes");
    let causes = causes.and_then(Value::as_array).into_iter().flatten();
    let reasons = causes.filter_map(|it| it["reason"].as_str());
    let is_known = |word: &&str| Reason::ALL.iter().any(|it| it.name() == *word);
    let mut reasons: Vec<&str> = reasons.filter(is_known).collect();
    reasons.sort_unstable();
    let causes: Vec<Value> = reasons.iter().map(|it| json!({"reason": it})).collect();
    json!({
        "uid": response["uid"],
        "allowed": response["allowed"],
        "status": {"details": {"causes": causes}},
    })
}
