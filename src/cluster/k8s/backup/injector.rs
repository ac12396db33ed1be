//! Computes the backup injection for a database, fetching the cluster state that it needs.

use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::future::join_all;
use kube::Client;
use tokio::time::{Instant, timeout_at};

use super::lookup::ApiLookup;
use super::queries::{BackupQuery, QueryContext, QueryResult, QueryResults, QuerySource};
use crate::backup::{
    BackupSkip, BackupSkipReason, Injection, InjectionContext, Schema, inject, kinds, may_pass,
};
use crate::base::object::ObjectRef;
use crate::base::request::Request;
use crate::chaos::{Accounts, OPERATORS};
use crate::cluster::k8s::backup_cache::BackupCache;

/// Timeout for all lookups of one admission request.
const ADMISSION_TIMEOUT: Duration = Duration::from_secs(2);

/// Timeout for each round of lookups outside admission.
const BACKGROUND_TIMEOUT: Duration = Duration::from_secs(30);

/// Maximum number of lookup rounds. Lookups depend on earlier results, at most three levels deep.
const MAX_ROUNDS: u32 = 6;

/// Computes backup injections, and runs the lookups that they need.
pub struct Injector {
    source: Box<dyn QuerySource>,
    /// User name patterns of the ServiceAccounts of database operators.
    pub(crate) operators: Vec<String>,
    /// The last answers about what rarely changes, for when the API server is slow.
    last_known: Mutex<QueryResults>,
}

impl Injector {
    /// Creates an injector that queries the API server.
    #[must_use]
    pub fn new(client: Client, accounts: &Accounts) -> Self {
        Self::with_source(Box::new(ApiLookup::new(client)), accounts)
    }

    /// Creates an injector that queries `source`.
    #[must_use]
    pub(crate) fn with_source(source: Box<dyn QuerySource>, accounts: &Accounts) -> Self {
        let named = |name: &str| format!("system:serviceaccount:*:{name}");
        let builtin = OPERATORS.iter().map(|name| named(name));
        let added = accounts.operators.iter();
        let added = added.flat_map(|pattern| [pattern.clone(), named(pattern)]);
        Self { source, operators: builtin.chain(added).collect(), last_known: Mutex::default() }
    }

    /// Returns the patch and the warnings for the database in a request.
    pub async fn injection(&self, request: &Request, cache: &BackupCache) -> Injection {
        let deadline = Instant::now() + ADMISSION_TIMEOUT;
        let attempt = |results: &QueryResults| self.attempt(request, cache, results);
        let mut results = QueryResults::new();
        let mut injection = self.resolve(&mut results, deadline, attempt).await;
        if Instant::now() < deadline {
            return injection;
        }
        // Each round may ask for something new, which then fails at once.
        for _ in 0..MAX_ROUNDS {
            if !self.fill_from_caches(&mut results, cache) {
                break;
            }
            injection = self.resolve(&mut results, deadline, attempt).await;
        }
        match &injection.left {
            Some(skip)
                if results.values().any(is_unknown)
                    && may_pass(skip.why)
                    && cache.unavailable_reason().is_none() =>
            {
                timed_out()
            }
            Some(_) | None => injection,
        }
    }

    fn last_known(&self) -> MutexGuard<'_, QueryResults> {
        self.last_known.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Replaces the results that are unknown with what is cached. Returns whether there was any.
    fn fill_from_caches(&self, results: &mut QueryResults, cache: &BackupCache) -> bool {
        let mut has_filled = false;
        for (query, result) in results.iter_mut().filter(|(_, result)| is_unknown(result)) {
            let cached = match query {
                BackupQuery::Namespace(name) => {
                    cache.namespace(name).map(|own| QueryResult::Objects(vec![own]))
                }
                BackupQuery::Plugins | BackupQuery::Schema(..) => {
                    self.last_known().get(query).cloned()
                }
                BackupQuery::Secret(..) => None,
            };
            if let Some(cached) = cached {
                *result = cached;
                has_filled = true;
            }
        }
        has_filled
    }

    /// Reads the schemas and the plugins ahead, so that the first database does not depend on a fast API server.
    pub(crate) async fn read_ahead(&self) {
        let mut queries = BTreeSet::from([BackupQuery::Plugins]);
        for kind in kinds() {
            let query = |version: &&str| {
                BackupQuery::Schema(
                    kind.group.to_owned(),
                    (*version).to_owned(),
                    kind.kind.to_owned(),
                )
            };
            queries.extend(kind.versions.iter().map(query));
        }
        self.fetch(queries, Instant::now() + BACKGROUND_TIMEOUT).await;
    }

    /// Repeats `attempt`, running the lookups that it misses, until it misses none or `MAX_ROUNDS`
    /// is reached.
    pub(crate) async fn resolve<T>(
        &self,
        results: &mut QueryResults,
        deadline: Instant,
        attempt: impl Fn(&QueryResults) -> (T, BTreeSet<BackupQuery>),
    ) -> T {
        for _ in 0..MAX_ROUNDS {
            let (found, missing) = attempt(results);
            if missing.is_empty() {
                return found;
            }
            results.extend(self.fetch(missing, deadline).await);
        }
        attempt(results).0
    }

    /// Calls `evaluate` with the context of an object, and repeats it until no lookup is missing.
    /// Uses the longer timeout, for callers outside admission.
    pub(crate) async fn with_context<T>(
        &self,
        object: &ObjectRef,
        cache: &BackupCache,
        evaluate: impl Fn(&InjectionContext<'_>) -> T,
    ) -> T {
        let query = schema_query(object);
        let mut missing = BTreeSet::from([query.clone()]);
        let mut results = QueryResults::new();
        let mut rounds = 0;
        loop {
            results.extend(self.fetch(missing, Instant::now() + BACKGROUND_TIMEOUT).await);
            let context = QueryContext::new(cache, &results);
            let result = evaluate(&InjectionContext {
                schema: fetched_schema(&results, &query),
                around: &context,
                operators: &self.operators,
            });
            missing = context.into_missing();
            rounds += 1;
            if missing.is_empty() || rounds > MAX_ROUNDS {
                return result;
            }
        }
    }

    async fn fetch(
        &self,
        missing: BTreeSet<BackupQuery>,
        deadline: Instant,
    ) -> Vec<(BackupQuery, QueryResult)> {
        let each = missing.into_iter().map(|question| async {
            let result = timeout_at(deadline, self.source.answer(&question)).await;
            let result = result.unwrap_or_else(|_| {
                tracing::warn!(?question, "lookup of backup dependency timed out");
                QueryResult::Unknown
            });
            if matches!(question, BackupQuery::Plugins | BackupQuery::Schema(..))
                && !is_unknown(&result)
            {
                self.last_known().insert(question.clone(), result.clone());
            }
            (question, result)
        });
        join_all(each).await
    }

    /// Computes the injection from the results so far. Also returns the lookups that are still
    /// missing.
    fn attempt(
        &self,
        request: &Request,
        cache: &BackupCache,
        results: &QueryResults,
    ) -> (Injection, BTreeSet<BackupQuery>) {
        let context = QueryContext::new(cache, results);
        let query = request_schema_query(request);
        let inputs = InjectionContext {
            schema: fetched_schema(results, &query),
            around: &context,
            operators: &self.operators,
        };
        let injection = inject(request, cache.defaults(), &inputs);
        let mut missing = context.into_missing();
        let reason = injection.left.as_ref().map(|left| left.why);
        if reason == Some(BackupSkipReason::Unknown) && !results.contains_key(&query) {
            missing.insert(query);
        }
        match cache.unavailable_reason() {
            Some(unknown) if reason == Some(BackupSkipReason::NoDefaults) => {
                (defaults_unavailable(unknown), missing)
            }
            Some(_) | None => (injection, missing),
        }
    }
}

/// Returns the query for the schema of the object in a request.
fn request_schema_query(request: &Request) -> BackupQuery {
    let reference = request.object.as_ref().map(crate::base::object::Object::reference);
    schema_query(reference.unwrap_or(&request.target))
}

pub(crate) fn schema_query(it: &ObjectRef) -> BackupQuery {
    BackupQuery::Schema(it.group.clone(), it.version.clone(), it.kind.clone())
}

/// Returns the schema that was fetched for a query.
pub(crate) fn fetched_schema<'t>(
    results: &'t QueryResults,
    query: &BackupQuery,
) -> Option<&'t Schema> {
    match results.get(query) {
        Some(QueryResult::Schema(schema)) => Some(schema.as_ref()),
        Some(QueryResult::Objects(_) | QueryResult::Secret(_) | QueryResult::Unknown) | None => {
            None
        }
    }
}

fn is_unknown(result: &QueryResult) -> bool {
    matches!(result, QueryResult::Unknown)
}

/// Returns the result for when the API server was too slow.
fn timed_out() -> Injection {
    let cause = "a lookup in the API server timed out; no backups are added";
    Injection {
        warnings: vec![format!(
            "{cause}; to add them, run the commands that this prints: firebreak plan --backup --context"
        )],
        left: Some(BackupSkip { why: BackupSkipReason::Unknown, message: cause.to_owned() }),
        ..Injection::default()
    }
}

/// Returns the result for when BackupDefaults are unavailable.
fn defaults_unavailable(reason: &str) -> Injection {
    let message = format!("BackupDefaults are unavailable ({reason}); no backups are added");
    Injection {
        warnings: vec![message.clone()],
        left: Some(BackupSkip { why: BackupSkipReason::Unknown, message }),
        ..Injection::default()
    }
}
