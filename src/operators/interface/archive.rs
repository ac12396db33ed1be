//! The archives to which databases write their logs. Each needs one of its own.

use std::sync::Arc;

use crate::base::object::Object;
use crate::base::stable_hash::stable_hash;
use crate::model::inventory::cache::world::namespace;

/// How an operator's resource names the archives of its log.
pub(crate) struct ArchiveSetting {
    /// The field that sets one archive apart from another in the same store.
    pub(crate) field: &'static str,
    /// Takes the resource and its backup objects. Returns the archives that it is configured to write to.
    pub(crate) locations: fn(&Object, &[Arc<Object>]) -> Vec<ArchiveLocation>,
}

/// Where an archive is. Two spellings of one place are equal.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ArchiveLocation {
    /// The namespace in which the endpoint resolves, if that matters.
    scope: String,
    endpoint: String,
    /// The bucket, and the directory in it.
    pub(crate) path: String,
}

impl ArchiveLocation {
    /// Returns a short name that only this place has.
    pub(crate) fn id(&self) -> String {
        let parts = [self.scope.as_str(), &self.endpoint, &self.path].join("\n");
        format!("{:016x}", stable_hash(parts.bytes()))
    }

    /// Takes the resource that names the archive, and the parts of its path.
    pub(in crate::operators) fn new(resource: &Object, endpoint: &str, parts: &[&str]) -> Self {
        let endpoint = endpoint.trim_end_matches('/');
        let is_local_service = !endpoint.is_empty() && !endpoint.contains('.');
        // A Service has several names.
        let endpoint = endpoint.replace(".svc.cluster.local", ".svc");
        let parts = parts.iter().map(|part| part.trim_matches('/')).filter(|part| !part.is_empty());
        Self {
            scope: if is_local_service { namespace(resource) } else { "" }.to_owned(),
            endpoint: endpoint.strip_suffix(".svc").unwrap_or(&endpoint).replace(".svc:", ":"),
            path: parts.collect::<Vec<_>>().join("/"),
        }
    }

    /// Returns a directory in a store of which only the name is known, in the namespace of `resource`.
    pub(in crate::operators) fn in_store(resource: &Object, store: &str, directory: &str) -> Self {
        Self {
            scope: namespace(resource).to_owned(),
            endpoint: String::new(),
            path: format!("{store}/{directory}"),
        }
    }

    /// Returns a string that is the same only for equal locations.
    pub(in crate::operators) fn key(&self) -> String {
        [&self.scope, &self.endpoint, &self.path].map(String::as_str).join("\n")
    }
}
