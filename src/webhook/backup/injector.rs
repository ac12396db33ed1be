//! Computes the backup injection for a database, fetching the cluster state that it needs.

use std::collections::BTreeSet;
use std::time::Duration;

use futures::future::join_all;
use kube::Client;
use tokio::time::{Instant, timeout_at};

use super::lookup::Lookup;
use super::queries::{Answer, Asking, Question, Source, Told};
use crate::backup::{Injection, Known, Left, Schema, Why, inject};
use crate::fault::{Accounts, OPERATORS};
use crate::k8s::backup_cache::Beside;
use crate::object::ObjectRef;
use crate::request::Request;

/// Timeout for all lookups of one admission request.
const BUDGET: Duration = Duration::from_secs(2);

/// Timeout for each round of lookups outside admission.
const PATIENCE: Duration = Duration::from_secs(30);

/// Maximum number of lookup rounds. Lookups depend on earlier results, at most three levels deep.
const ROUNDS: u32 = 6;

/// Computes backup injections, and runs the lookups that they need.
pub struct Injector {
    source: Box<dyn Source>,
    /// User name patterns of the ServiceAccounts of database operators.
    pub(crate) operators: Vec<String>,
}

impl Injector {
    /// Creates an injector that queries the API server.
    #[must_use]
    pub fn new(client: Client, accounts: &Accounts) -> Self {
        Self::asking(Box::new(Lookup::new(client)), accounts)
    }

    /// Creates an injector that queries `source`.
    #[must_use]
    pub fn asking(source: Box<dyn Source>, accounts: &Accounts) -> Self {
        let named = |name: &str| format!("system:serviceaccount:*:{name}");
        let known = OPERATORS.iter().map(|name| named(name));
        let added = accounts.operators.iter();
        let added = added.flat_map(|pattern| [pattern.clone(), named(pattern)]);
        Self {
            source,
            operators: known.chain(added).collect(),
        }
    }

    /// Returns the patch and the warnings for the database in a request.
    pub async fn injection(&self, request: &Request, beside: &Beside) -> Injection {
        let deadline = Instant::now() + BUDGET;
        let attempt = |told: &Told| self.attempt(request, beside, told);
        self.ask_while(&mut Told::new(), deadline, attempt).await
    }

    /// Repeats `attempt`, running the lookups that it misses, until it misses none or `MAX_ROUNDS`
    /// is reached.
    pub(crate) async fn ask_while<T>(
        &self,
        told: &mut Told,
        deadline: Instant,
        attempt: impl Fn(&Told) -> (T, BTreeSet<Question>),
    ) -> T {
        for _ in 0..ROUNDS {
            let (found, missed) = attempt(told);
            if missed.is_empty() {
                return found;
            }
            told.extend(self.ask(missed, deadline).await);
        }
        attempt(told).0
    }

    /// Calls `evaluate` with the context of an object, and repeats it until no lookup is missing.
    /// Uses the longer timeout, for callers outside admission.
    pub async fn settled<T>(
        &self,
        object: &ObjectRef,
        beside: &Beside,
        tell: impl Fn(&Known<'_>) -> T,
    ) -> T {
        let question = schema_of(object);
        let mut missed = BTreeSet::from([question.clone()]);
        let mut told = Told::new();
        let mut rounds = 0;
        loop {
            told.extend(self.ask(missed, Instant::now() + PATIENCE).await);
            let around = Asking::new(beside, &told);
            let answer = tell(&Known {
                schema: schema_in(&told, &question),
                around: &around,
                operators: &self.operators,
            });
            missed = around.missed();
            rounds += 1;
            if missed.is_empty() || rounds > ROUNDS {
                return answer;
            }
        }
    }

    async fn ask(&self, missed: BTreeSet<Question>, deadline: Instant) -> Vec<(Question, Answer)> {
        let each = missed.into_iter().map(|question| async {
            let answer = timeout_at(deadline, self.source.answer(&question)).await;
            let answer = answer.unwrap_or_else(|_| {
                tracing::warn!(?question, "lookup of backup dependency timed out");
                Answer::Unknown
            });
            (question, answer)
        });
        join_all(each).await
    }

    /// Computes the injection from the results so far. Also returns the lookups that are still
    /// missing.
    fn attempt(
        &self,
        request: &Request,
        beside: &Beside,
        told: &Told,
    ) -> (Injection, BTreeSet<Question>) {
        let around = Asking::new(beside, told);
        let question = schema(request);
        let known = Known {
            schema: schema_in(told, &question),
            around: &around,
            operators: &self.operators,
        };
        let injection = inject(request, beside.defaults(), &known);
        let mut missed = around.missed();
        let why = injection.left.as_ref().map(|left| left.why);
        if why == Some(Why::Unknown) && !told.contains_key(&question) {
            missed.insert(question);
        }
        match beside.why_unknown() {
            Some(unknown) if why == Some(Why::NoDefaults) => (unseen(unknown), missed),
            Some(_) | None => (injection, missed),
        }
    }
}

/// Returns the query for the schema of the object in a request.
fn schema(request: &Request) -> Question {
    let written = request
        .object
        .as_ref()
        .map(crate::object::Object::reference);
    schema_of(written.unwrap_or(&request.target))
}

fn schema_of(it: &ObjectRef) -> Question {
    Question::Schema(it.group.clone(), it.version.clone(), it.kind.clone())
}

/// Returns the schema that was fetched for a query.
fn schema_in<'t>(told: &'t Told, question: &Question) -> Option<&'t Schema> {
    match told.get(question) {
        Some(Answer::Schema(schema)) => Some(schema.as_ref()),
        Some(Answer::Objects(_) | Answer::Secret(_) | Answer::Unknown) | None => None,
    }
}

/// Returns the result for when BackupDefaults are unavailable.
fn unseen(why: &str) -> Injection {
    let message = format!("BackupDefaults are unavailable ({why}); no backups are added");
    Injection {
        warnings: vec![message.clone()],
        left: Some(Left {
            why: Why::Unknown,
            message,
        }),
        ..Injection::default()
    }
}
