//! Lists everything that keeps one BackupDefaults from adding backups.

use std::collections::BTreeSet;

use crate::backup::{CompiledDefaults, Prerequisites, VERIFY_STORAGE, storage_step};
use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::backup::queries::{BackupQuery, QueryContext, QueryResults};
use crate::cluster::k8s::backup_cache::BackupCache;

/// Maximum number of namespaces that are checked before they have a database. Each costs a request.
const MAX_EMPTY_NAMESPACES: usize = 20;

/// Returns the missing prerequisites for the kinds and namespaces that the defaults name, and for
/// the `waiting` databases. Also returns the queries that still lack a result.
pub(super) fn missing_prerequisites(
    object: &Object,
    defaults: &CompiledDefaults,
    waiting: &[&ObjectRef],
    cache: &BackupCache,
    results: &QueryResults,
) -> (Vec<String>, BTreeSet<BackupQuery>) {
    let lookup = QueryContext::new(cache, results);
    let named: Vec<Object> = cache
        .namespaces()
        .filter(|namespace| defaults.names_namespace(namespace))
        .take(MAX_EMPTY_NAMESPACES)
        .collect();
    let mut steps = Vec::new();
    for kind in defaults.named_kinds() {
        if let Some(needs) = Prerequisites::of(kind, defaults, &lookup) {
            steps.extend(needs.missing_everywhere(object));
            let names = named.iter().map(|namespace| &namespace.reference().name);
            steps.extend(names.flat_map(|name| needs.missing_in(name)));
        }
    }
    for database in waiting {
        if let Some(needs) = Prerequisites::of((&database.group, &database.kind), defaults, &lookup)
        {
            steps.extend(needs.missing_everywhere(object));
            steps.extend(needs.missing_in(&database.namespace));
        }
    }
    if defaults.selects_every_kind()
        && object.annotation(VERIFY_STORAGE) == Some("true")
        && !cache.is_reachable(&defaults.name)
    {
        steps.extend(storage_step(object));
    }
    let mut seen = BTreeSet::new();
    steps.retain(|step| seen.insert(step.clone()));
    (steps, lookup.into_missing())
}
