//! File format of a recorded review: the request, the response, and the inputs of the verdict.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::admit::view::View;
use crate::admit::view::judge_with_reservations;
use crate::admit::{Context, Occasion, admit};
use crate::api::ledger::BlastLedgerSpec;
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::base::object::Object;
use crate::base::request::Request;
use crate::chaos::{Accounts, Recognition};
use crate::cluster::k8s::review;
use crate::guard::judge::{Decision, Verdict};
use crate::guard::ledger::{Ledger, Reservation};
use crate::guard::policy::PolicySet;
use crate::model::inventory::{ClusterCache, Inventory};

/// Version of the file format.
const VERSION: &str = "1";

/// Revision of the wording of responses. Increment it when messages are reworded, so that older
/// recordings still replay as unchanged.
const WORDING: u32 = 2;

/// The values of `recognition`.
pub(super) const RECOGNITIONS: [(&str, Recognition); 4] = [
    ("Tool", Recognition::Tool),
    ("Operator", Recognition::Operator),
    ("Unrecognized", Recognition::Unrecognized),
    ("Looping", Recognition::Looping),
];

/// A recorded review.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct RecordedReview {
    /// Version of the file format.
    pub(crate) version: String,
    /// Version of firebreak that handled the request.
    pub(crate) firebreak: String,
    /// Revision of the wording of the response.
    #[serde(default)]
    pub(crate) wording: u32,
    /// Time of the verdict.
    pub now: Timestamp,
    /// UID of the review, as in the log.
    pub uid: String,
    /// Reason why the verdict cannot be reproduced from this recording, if it cannot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub beyond: Option<String>,
    /// The AdmissionReview, with both the request and the response.
    pub review: Value,
    /// Reason why the cluster state was unavailable, if it was.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) unavailable: Option<String>,
    /// Whether the policy cache was stale, so that other policies may have existed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) outdated: bool,
    /// ServiceAccounts that were configured in addition to the built-in ones.
    pub(crate) accounts: RecordedAccounts,
    /// Result of recognizing the sender by authorization. If absent, controllers were recognized by
    /// name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) recognition: Option<String>,
    /// Reservations of other experiments that counted as live.
    pub(crate) promised: BlastLedgerSpec,
    /// The kinds that could not be listed.
    pub(crate) unlisted: Vec<UnlistedKind>,
    /// API group and kind of each completely listed kind. An object of these kinds that is absent
    /// here did not exist.
    pub(crate) listed: Vec<(String, String)>,
    /// Whether `world` is the entire cached cluster state, and not only the subset that the verdict
    /// depends on.
    pub whole: bool,
    /// The cluster objects, including policies and exemptions, in snapshot format.
    pub world: Vec<Value>,
}

/// ServiceAccounts that were added by settings.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct RecordedAccounts {
    /// ServiceAccounts of chaos tools.
    pub(crate) tools: Vec<String>,
    /// ServiceAccounts of database operators.
    pub(crate) operators: Vec<String>,
}

/// A kind that could not be listed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct UnlistedKind {
    /// API group.
    pub(crate) group: String,
    /// Kind.
    pub(crate) kind: String,
    /// Reason why it could not be listed.
    pub(crate) why: String,
}

/// Inputs of a verdict, restored from a recording.
pub(crate) struct ReplayInputs {
    /// The request.
    pub(crate) request: Request,
    /// The cluster and the policies.
    pub(crate) view: View,
    /// Reservations of other experiments.
    pub(crate) others: Vec<Reservation>,
    /// Time of the verdict.
    pub(crate) now: Timestamp,
}

impl RecordedReview {
    /// Whether `response` equals the recorded one. If that is worded differently from this
    /// version's responses, messages are not compared.
    pub(crate) fn has_response(&self, response: &Value) -> bool {
        let recorded = &self.review["response"];
        recorded == response
            || self.wording != WORDING && without_messages(recorded) == without_messages(response)
    }

    /// Creates a recording of a review, without any cluster state.
    #[must_use]
    pub(crate) fn new(uid: &str, now: Timestamp, review: Value) -> Self {
        Self {
            version: VERSION.to_owned(),
            firebreak: env!("CARGO_PKG_VERSION").to_owned(),
            wording: WORDING,
            now,
            uid: uid.to_owned(),
            beyond: None,
            review,
            unavailable: None,
            outdated: false,
            accounts: RecordedAccounts::default(),
            recognition: None,
            promised: BlastLedgerSpec::default(),
            unlisted: Vec::new(),
            listed: Vec::new(),
            whole: false,
            world: Vec::new(),
        }
    }

    /// Parses a recording.
    ///
    /// # Errors
    /// Fails if the text is not a recording, or has another format version.
    pub fn read(text: &str) -> Result<Self, String> {
        let recording: Self = serde_json::from_str(text).map_err(|error| error.to_string())?;
        if recording.version == VERSION {
            Ok(recording)
        } else {
            let found = &recording.version;
            Err(format!("version: {found:?}, expected {VERSION:?}"))
        }
    }

    /// Serializes the recording as JSON, with one field or list entry per line for readability.
    ///
    /// # Errors
    /// Fails if serialization fails.
    pub(crate) fn write(&self) -> serde_json::Result<String> {
        let Value::Object(fields) = serde_json::to_value(self)? else {
            return Ok(String::new());
        };
        let field = |(name, value): (&String, &Value)| {
            let value = match value {
                Value::Array(entries) if !entries.is_empty() => {
                    let entries: Vec<String> = entries.iter().map(Value::to_string).collect();
                    format!("[\n{}\n]", entries.join(",\n"))
                }
                Value::Object(_) => serde_json::to_string_pretty(value)?,
                Value::Null
                | Value::Bool(_)
                | Value::Number(_)
                | Value::String(_)
                | Value::Array(_) => value.to_string(),
            };
            Ok(format!("{}: {value}", Value::from(name.as_str())))
        };
        let fields: Vec<String> = fields.iter().map(field).collect::<serde_json::Result<_>>()?;
        Ok(format!("{{\n{}\n}}\n", fields.join(",\n")))
    }

    /// Restores the inputs of the verdict.
    ///
    /// # Errors
    /// Fails if the review, an object or the reservations are invalid.
    pub(crate) fn replay_inputs(&self) -> Result<ReplayInputs, String> {
        let (_, request) = review::read(self.review.to_string().as_bytes())
            .map_err(|problem| format!("review: {problem}"))?;
        let mut cluster = ClusterCache::default();
        for (group, kind) in &self.listed {
            cluster.replace_kind(group, kind, ClusterCache::default());
        }
        for value in &self.world {
            let object =
                Object::new(value.clone()).map_err(|problem| format!("world: {problem}"))?;
            cluster.put(object);
        }
        for UnlistedKind { group, kind, why: reason } in &self.unlisted {
            cluster.set_list_error(group, kind, Some(reason.clone()));
        }
        let RecordedAccounts { tools, operators } = self.accounts.clone();
        let inventory = match &self.unavailable {
            Some(reason) => Inventory::new_unavailable(reason),
            None => cluster.inventory(),
        };
        // The world has the built-in policies that applied, and those of a later release must not join them.
        let policies = match cluster.list_error(GROUP, POLICY) {
            Some(reason) => PolicySet::unknown(reason),
            None => {
                PolicySet::in_force(cluster.all(GROUP, POLICY).chain(cluster.all(GROUP, EXEMPTION)))
            }
        };
        let policies = policies.with_accounts(Accounts { tools, operators });
        let mut recognitions = RECOGNITIONS.iter();
        let recognition = recognitions.find(|it| Some(it.0) == self.recognition.as_deref());
        let policies =
            policies.with_recognition(recognition.map_or(Recognition::ByName, |it| it.1));
        let policies = if self.outdated { policies.outdated() } else { policies };
        let ledger = Ledger::from_spec(self.promised.clone());
        let ledger = ledger.map_err(|problem| format!("promised: {problem}"))?;
        Ok(ReplayInputs {
            request,
            view: View { inventory: inventory.into(), policies: policies.into() },
            others: ledger.reservations,
            now: self.now,
        })
    }

    /// Returns the admission response for a verdict, in wire format.
    ///
    /// # Errors
    /// Fails if serialization fails.
    pub(crate) fn response(&self, verdict: &Verdict) -> serde_json::Result<Value> {
        let response = review::verdict_response(self.uid.clone(), verdict);
        let mut response = serde_json::to_value(response)?;
        Ok(response["response"].take())
    }
}

impl ReplayInputs {
    /// Judges the request again. If `policies` is set, it replaces the recorded policies.
    #[must_use]
    pub(crate) fn verdict(&self, policies: Option<&PolicySet>) -> Verdict {
        let mut view = self.view.clone();
        if let Some(policies) = policies {
            let accounts = view.policies.accounts().clone();
            let policies = policies.with_recognition(view.policies.trust().recognition);
            view.policies = policies.with_accounts(accounts).into();
        }
        let request = &self.request;
        let now = self.now;
        let context = Context::new(Occasion::Replay, &view.inventory, &view.policies);
        let alone = admit(context, request, now);
        // A request that is denied anyway reserves nothing, so other reservations are not
        // consulted.
        if self.others.is_empty() || alone.decision == Decision::Deny {
            alone
        } else {
            judge_with_reservations(&view, request, now, &self.others)
        }
    }
}

/// Replaces each human-readable message of a response with null. The decision, the policies,
/// reasons and fields of the violations, and the number of warnings remain.
fn without_messages(value: &Value) -> Value {
    match value {
        Value::Object(fields) => {
            let strip = |key: &str, value: &Value| match key {
                "message" | "worst-case" => Value::Null,
                "warnings" => value.as_array().map(Vec::len).into(),
                _ => without_messages(value),
            };
            let fields = fields.iter().map(|(key, it)| (key.clone(), strip(key, it)));
            Value::Object(fields.collect())
        }
        Value::Array(items) => items.iter().map(without_messages).collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => value.clone(),
    }
}
