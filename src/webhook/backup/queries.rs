//! Queries for the objects that backup injection needs and that are not watched, and their results.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use futures::future::BoxFuture;

use crate::backup::{Around, Schema, Secret};
use crate::k8s::backup_cache::Beside;
use crate::object::Object;

/// A lookup in the API server.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Question {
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
pub enum Answer {
    /// The matching objects.
    Objects(Vec<Object>),
    /// Existence and keys of a Secret.
    Secret(Secret),
    /// The schema of a kind.
    Schema(Arc<Schema>),
    /// The lookup failed or timed out.
    Unknown,
}

/// Future of a query result.
pub type Awaited<'a> = BoxFuture<'a, Answer>;

/// Runs queries.
pub trait Source: Send + Sync {
    /// Runs a query. The result is `Unknown` if it fails.
    fn answer<'a>(&'a self, question: &'a Question) -> Awaited<'a>;
}

/// Results of the queries so far.
pub(crate) type Told = BTreeMap<Question, Answer>;

/// Serves the context of a database from the cache and the results so far, and records the queries
/// that have no result yet.
pub(crate) struct Asking<'a> {
    beside: &'a Beside,
    told: &'a Told,
    asked: RefCell<BTreeSet<Question>>,
    unlisted: RefCell<Option<String>>,
}

impl<'a> Asking<'a> {
    pub(crate) fn new(beside: &'a Beside, told: &'a Told) -> Self {
        Self {
            beside,
            told,
            asked: RefCell::default(),
            unlisted: RefCell::default(),
        }
    }

    /// Returns a kind that was requested and cannot be listed.
    pub(crate) fn unlisted(&self) -> Option<String> {
        self.unlisted.borrow().clone()
    }

    /// Returns the queries that have no result yet.
    pub(crate) fn missed(self) -> BTreeSet<Question> {
        self.asked.into_inner()
    }

    fn ask(&self, question: Question) -> Option<&'a Answer> {
        let answer = self.told.get(&question);
        if answer.is_none() {
            self.asked.borrow_mut().insert(question);
        }
        answer
    }

    fn listed(&self, question: Question) -> Option<&'a [Object]> {
        match self.ask(question)? {
            Answer::Objects(found) => Some(found),
            Answer::Secret(_) | Answer::Schema(_) | Answer::Unknown => None,
        }
    }
}

impl Around for Asking<'_> {
    fn namespace(&self, name: &str) -> Option<Object> {
        let found = self.listed(Question::Namespace(name.to_owned()))?;
        found.first().cloned()
    }

    fn objects(&self, group: &str, kind: &str, namespace: &str) -> Option<Vec<Object>> {
        match (group, kind) {
            ("", "Service") => self.listed(Question::Plugins).map(<[Object]>::to_vec),
            kind => {
                let found = self.beside.objects(kind, namespace);
                if found.is_none() {
                    *self.unlisted.borrow_mut() = Some(kind.1.to_owned());
                }
                found
            }
        }
    }

    fn secret(&self, namespace: &str, name: &str) -> Secret {
        let question = Question::Secret(namespace.to_owned(), name.to_owned());
        match self.ask(question) {
            Some(Answer::Secret(secret)) => secret.clone(),
            Some(Answer::Objects(_) | Answer::Schema(_) | Answer::Unknown) | None => Secret::Untold,
        }
    }

    fn is_reachable(&self, defaults: &str) -> bool {
        self.beside.is_reachable(defaults)
    }
}
