//! One recorded review as a file: the review with its answer, and what the answer depended on.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::fault::{Accounts, Recognition};
use crate::inventory::{Cluster, Inventory};
use crate::judge::{Decision, Verdict, judge};
use crate::k8s::view::View;
use crate::k8s::watch::policies;
use crate::ledger::spec::BlastLedgerSpec;
use crate::ledger::{Ledger, Reservation};
use crate::object::Object;
use crate::policy::PolicySet;
use crate::request::Request;
use crate::webhook::reservations::judge_beside;
use crate::webhook::review;

/// The version of the shape of these files.
const VERSION: &str = "1";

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
pub struct Page {
    /// Version of this shape.
    pub version: String,
    /// The version of firebreak that answered.
    pub firebreak: String,
    /// The instant of the judgement.
    pub now: Timestamp,
    /// The uid of the review, as the log has it.
    pub uid: String,
    /// Why the verdict does not follow from what is here, where it does not.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub beyond: Option<String>,
    /// The AdmissionReview: the request as it was asked, and the response as it was answered.
    pub review: Value,
    /// Why the cluster was not available, where it was not.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unavailable: Option<String>,
    /// Whether there may have been other policies than those that are here, because nobody had seen them for too long.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub outdated: bool,
    /// The accounts that were known beside the usual ones.
    pub accounts: Known,
    /// What authorization said about the sender. Absent: controllers were recognized by name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recognition: Option<String>,
    /// What others had been promised, and counted as live.
    pub promised: BlastLedgerSpec,
    /// The kinds that could not be listed.
    pub unlisted: Vec<Unlisted>,
    /// API group and kind of what is listed whole, so that what is not here is not there.
    pub listed: Vec<(String, String)>,
    /// Whether this is all that was known of the cluster, and not the part that the verdict followed from.
    pub whole: bool,
    /// The cluster, its policies and exemptions among it, as a snapshot has them.
    pub world: Vec<Value>,
}

/// Accounts that were added by settings.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Known {
    /// Of chaos tools.
    pub tools: Vec<String>,
    /// Of operators of databases.
    pub operators: Vec<String>,
}

/// A kind whose objects could not be known.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Unlisted {
    /// API group.
    pub group: String,
    /// Kind.
    pub kind: String,
    /// Why.
    pub why: String,
}

/// All that a verdict is made of, read from a page.
pub struct Scene {
    /// The request.
    pub request: Request,
    /// The cluster and the policies.
    pub view: View,
    /// What others had been promised.
    pub others: Vec<Reservation>,
    /// The instant.
    pub now: Timestamp,
}

impl Page {
    /// A page with a review and nothing that it depends on.
    #[must_use]
    pub fn new(uid: &str, now: Timestamp, review: Value) -> Self {
        Self {
            version: VERSION.to_owned(),
            firebreak: env!("CARGO_PKG_VERSION").to_owned(),
            now,
            uid: uid.to_owned(),
            beyond: None,
            review,
            unavailable: None,
            outdated: false,
            accounts: Known::default(),
            recognition: None,
            promised: BlastLedgerSpec::default(),
            unlisted: Vec::new(),
            listed: Vec::new(),
            whole: false,
            world: Vec::new(),
        }
    }

    /// Reads a page.
    ///
    /// # Errors
    /// When it is none, or of another version.
    pub fn read(text: &str) -> Result<Self, String> {
        let page: Self = serde_json::from_str(text).map_err(|error| error.to_string())?;
        if page.version == VERSION {
            Ok(page)
        } else {
            let found = &page.version;
            Err(format!("version: {found:?}, expected {VERSION:?}"))
        }
    }

    /// The page as text: a field a line, and of lists an entry a line, so that people find their way in it.
    ///
    /// # Errors
    /// When it cannot be written.
    pub fn write(&self) -> serde_json::Result<String> {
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
        let fields: Vec<String> = fields
            .iter()
            .map(field)
            .collect::<serde_json::Result<_>>()?;
        Ok(format!("{{\n{}\n}}\n", fields.join(",\n")))
    }

    /// What the verdict is made of.
    ///
    /// # Errors
    /// When something in the page is not what it is there for.
    pub fn scene(&self) -> Result<Scene, String> {
        let (_, request) = review::read(self.review.to_string().as_bytes())
            .map_err(|problem| format!("review: {problem}"))?;
        let mut cluster = Cluster::default();
        for (group, kind) in &self.listed {
            cluster.adopt(group, kind, Cluster::default());
        }
        for value in &self.world {
            let object =
                Object::new(value.clone()).map_err(|problem| format!("world: {problem}"))?;
            cluster.put(object);
        }
        for Unlisted { group, kind, why } in &self.unlisted {
            cluster.mark(group, kind, Some(why.clone()));
        }
        let Known { tools, operators } = self.accounts.clone();
        let inventory = match &self.unavailable {
            Some(why) => Inventory::unlisted(why),
            None => cluster.inventory(),
        };
        let policies = policies(&cluster).with_accounts(Accounts { tools, operators });
        let mut recognitions = RECOGNITIONS.iter();
        let recognition = recognitions.find(|it| Some(it.0) == self.recognition.as_deref());
        let policies =
            policies.with_recognition(recognition.map_or(Recognition::ByName, |it| it.1));
        let policies = if self.outdated {
            policies.outdated()
        } else {
            policies
        };
        let promised = Ledger::read(self.promised.clone());
        let promised = promised.map_err(|problem| format!("promised: {problem}"))?;
        Ok(Scene {
            request,
            view: View {
                inventory: inventory.into(),
                policies: policies.into(),
            },
            others: promised.reservations,
            now: self.now,
        })
    }

    /// What is answered to this verdict, as it is on the wire.
    ///
    /// # Errors
    /// When it cannot be written.
    pub fn response(&self, verdict: &Verdict) -> serde_json::Result<Value> {
        let answer = review::answer(self.uid.clone(), verdict);
        let mut answer = serde_json::to_value(answer)?;
        Ok(answer["response"].take())
    }
}

impl Scene {
    /// The verdict, with these policies in place of those that were in force where there are some.
    #[must_use]
    pub fn verdict(&self, policies: Option<&PolicySet>) -> Verdict {
        let mut view = self.view.clone();
        if let Some(policies) = policies {
            let accounts = view.policies.accounts().clone();
            let policies = policies.with_recognition(view.policies.trust().recognition);
            view.policies = policies.with_accounts(accounts).into();
        }
        let (request, now) = (&self.request, self.now);
        let alone = judge(&view.inventory, &view.policies, request, now);
        // Whoever is denied anyway is promised nothing, and nobody asks what others were.
        if self.others.is_empty() || alone.decision == Decision::Deny {
            alone
        } else {
            judge_beside(&view, (request, now), &self.others)
        }
    }
}
