//! Queries for the objects that backup injection needs and that are not watched, and their results.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use futures::future::BoxFuture;

use crate::backup::{ClusterLookup, Schema, SecretState};
use crate::base::object::Object;
use crate::cluster::k8s::backup_cache::BackupCache;

/// A lookup in the API server.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum BackupQuery {
    /// A namespace, by name.
    Namespace(String),
    /// The Services of plugins, in all namespaces.
    Plugins,
    /// A Secret, by namespace and name.
    Secret(String, String),
    /// The schema of a kind, by API group, version and kind.
    Schema(String, String, String),
}

/// Result of a query.
#[derive(Debug, Clone)]
pub(crate) enum QueryResult {
    /// The matching objects.
    Objects(Vec<Object>),
    /// Existence and keys of a Secret.
    Secret(SecretState),
    /// The schema of a kind.
    Schema(Arc<Schema>),
    /// The lookup failed or timed out.
    Unknown,
}

/// Future of a query result.
pub(crate) type QueryFuture<'a> = BoxFuture<'a, QueryResult>;

/// Runs queries.
pub(crate) trait QuerySource: Send + Sync {
    /// Runs a query. The result is `Unknown` if it fails.
    fn answer<'a>(&'a self, query: &'a BackupQuery) -> QueryFuture<'a>;
}

/// Results of the queries so far.
pub(crate) type QueryResults = BTreeMap<BackupQuery, QueryResult>;

/// Answers the queries for the namespaces of all databases from the watch. Admission asks the API
/// server instead, because a namespace is often labelled just before its database is created.
pub(crate) fn watched_namespaces(cache: &BackupCache) -> QueryResults {
    let names: BTreeSet<&String> =
        cache.databases().map(|database| &database.reference().namespace).collect();
    let answer = |name: &String| {
        Some((
            BackupQuery::Namespace(name.clone()),
            QueryResult::Objects(vec![cache.namespace(name)?]),
        ))
    };
    names.into_iter().filter_map(answer).collect()
}

/// Serves the context of a database from the cache and the results so far, and records the queries
/// that have no result yet.
pub(crate) struct QueryContext<'a> {
    cache: &'a BackupCache,
    results: &'a QueryResults,
    missing: RefCell<BTreeSet<BackupQuery>>,
    unlistable_kind: RefCell<Option<String>>,
}

impl<'a> QueryContext<'a> {
    pub(crate) fn new(cache: &'a BackupCache, results: &'a QueryResults) -> Self {
        Self { cache, results, missing: RefCell::default(), unlistable_kind: RefCell::default() }
    }

    /// Returns a kind that was requested and cannot be listed.
    pub(crate) fn unlistable_kind(&self) -> Option<String> {
        self.unlistable_kind.borrow().clone()
    }

    /// Returns the queries that have no result yet.
    pub(crate) fn into_missing(self) -> BTreeSet<BackupQuery> {
        self.missing.into_inner()
    }

    fn result(&self, query: BackupQuery) -> Option<&'a QueryResult> {
        let result = self.results.get(&query);
        if result.is_none() {
            self.missing.borrow_mut().insert(query);
        }
        result
    }

    fn listed_objects(&self, query: BackupQuery) -> Option<&'a [Object]> {
        match self.result(query)? {
            QueryResult::Objects(found) => Some(found),
            QueryResult::Secret(_) | QueryResult::Schema(_) | QueryResult::Unknown => None,
        }
    }
}

impl ClusterLookup for QueryContext<'_> {
    fn namespace(&self, name: &str) -> Option<Object> {
        let found = self.listed_objects(BackupQuery::Namespace(name.to_owned()))?;
        found.first().cloned()
    }

    fn objects(&self, group: &str, kind: &str, namespace: &str) -> Option<Vec<Object>> {
        if (group, kind) == ("", "Service") {
            let services = self.listed_objects(BackupQuery::Plugins);
            return services.map(<[Object]>::to_vec);
        }
        let found = self.cache.objects_of_kind(group, kind, namespace);
        if found.is_none() {
            *self.unlistable_kind.borrow_mut() = Some(kind.to_owned());
        }
        found
    }

    fn secret(&self, namespace: &str, name: &str) -> SecretState {
        let query = BackupQuery::Secret(namespace.to_owned(), name.to_owned());
        match self.result(query) {
            Some(QueryResult::Secret(secret)) => secret.clone(),
            Some(QueryResult::Objects(_) | QueryResult::Schema(_) | QueryResult::Unknown)
            | None => SecretState::Unknown,
        }
    }

    fn is_reachable(&self, defaults: &str) -> bool {
        self.cache.is_reachable(defaults)
    }
}
