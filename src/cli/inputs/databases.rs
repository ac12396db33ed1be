//! Evaluates the backups of databases, in the context of either manifests or a live cluster.

use super::InputRequest;
use super::live::LiveClusterArgs;
use super::manifest::Manifest;
use super::manifest_lookup::{ManifestLookup, database_kind};
use crate::api::policy::GROUP;
use crate::backup::{self, Defaults, InjectionContext, Schema};
use crate::base::object::Object;
use crate::base::request::{Request, User};
use crate::base::source::SourceLocation;
use crate::chaos::Accounts;
use crate::cluster::k8s::backup::Injector;
use crate::cluster::k8s::backup_cache::BackupCache;
use crate::model::inventory::ClusterCache;

/// Source of the objects that the backups of databases depend on.
pub enum BackupContextSource {
    /// Manifests read from files.
    Files(Box<ManifestLookup>),
    /// A live cluster, with the objects already listed from it.
    Cluster(LiveClusterArgs, Box<BackupCache>),
}

/// A database with the context needed to evaluate its backups.
pub struct DatabaseQuery<'a> {
    /// The database.
    pub(crate) subject: &'a InputRequest,
    /// The compiled BackupDefaults.
    pub(crate) defaults: &'a Defaults,
    /// Context for injecting backups: the CRD schema of the database, a lookup of related cluster
    /// objects, and the ServiceAccounts of the operators.
    pub(crate) known: &'a InjectionContext<'a>,
    lookup: Option<&'a ManifestLookup>,
}

impl DatabaseQuery<'_> {
    /// Returns the assumptions made so far about state that the manifests do not contain.
    #[must_use]
    pub(crate) fn assumptions(&self) -> Vec<String> {
        let mut all = self.lookup.map(ManifestLookup::take_assumptions).unwrap_or_default();
        if self.is_crd_missing() && !all.is_empty() {
            all.push("the operator's CRD is a current one".to_owned());
        }
        all
    }

    /// Whether the input is manifests and the CRD of the database is not among them.
    #[must_use]
    pub(crate) fn is_crd_missing(&self) -> bool {
        self.lookup.is_some() && self.known.schema.is_none_or(Schema::is_assumed)
    }
}

impl BackupContextSource {
    /// Creates a source for a live cluster.
    #[must_use]
    pub(crate) fn from_cluster(live: &LiveClusterArgs, cluster: &ClusterCache) -> Self {
        Self::Cluster(live.clone(), Box::new(BackupCache::from_cluster(cluster)))
    }

    /// Returns the databases of a live cluster. Empty for manifests.
    #[must_use]
    pub(crate) fn databases(&self) -> Vec<InputRequest> {
        let Self::Cluster(_, cache) = self else {
            return Vec::new();
        };
        let all = backup::kinds().filter_map(|it| cache.objects_of_kind(it.group, it.kind, ""));
        let subject = |object: Object| InputRequest {
            source: SourceLocation::without_line(""),
            request: Request::create(object, User::default()),
        };
        all.flatten().map(subject).collect()
    }

    /// Calls `inspect` for each database among the subjects.
    ///
    /// # Errors
    /// Fails if the live cluster is no longer reachable.
    pub fn inspect_all<T>(
        &self,
        subjects: &[InputRequest],
        defaults: &Defaults,
        inspect: impl Fn(&DatabaseQuery<'_>) -> Option<T>,
    ) -> anyhow::Result<Vec<T>> {
        match self {
            Self::Files(lookup) => Ok(inspect_offline(subjects, defaults, lookup, inspect)),
            Self::Cluster(live, cache) => live.with_client(async |client| {
                let injector = Injector::new(client, &Accounts::default());
                let mut results = Vec::new();
                for subject in subjects {
                    let with_context = |context: &InjectionContext<'_>| {
                        inspect(&DatabaseQuery { subject, defaults, known: context, lookup: None })
                    };
                    let target = &subject.request.target;
                    results.extend(injector.with_context(target, cache, with_context).await);
                }
                results
            }),
        }
    }
}

/// Calls `inspect` for each database among the subjects, using manifests as context.
fn inspect_offline<T>(
    subjects: &[InputRequest],
    defaults: &Defaults,
    lookup: &ManifestLookup,
    inspect: impl Fn(&DatabaseQuery<'_>) -> Option<T>,
) -> Vec<T> {
    let results = subjects.iter().filter_map(|subject| {
        let schema = lookup
            .schema(subject.request.object.as_ref()?.reference())
            .unwrap_or_else(Schema::assumed);
        let context = InjectionContext { schema: Some(&schema), around: lookup, operators: &[] };
        inspect(&DatabaseQuery { subject, defaults, known: &context, lookup: Some(lookup) })
    });
    results.collect()
}

/// Gives the databases among the manifests what BackupDefaults would add when they are applied.
pub(crate) fn apply_backup_defaults(manifests: &mut Vec<Manifest>, given: Option<&[Object]>) {
    let objects = || manifests.iter().map(|manifest| &manifest.object);
    let own: Vec<Object> =
        objects().filter(|object| object.is(GROUP, backup::KIND)).cloned().collect();
    let written = given.unwrap_or(&own);
    if written.is_empty() {
        return;
    }
    let (defaults, _) = Defaults::compile_lenient(written);
    let mut lookup = ManifestLookup::default();
    objects().chain(written).for_each(|object| lookup.put(object));
    let mut added = Vec::new();
    for manifest in
        manifests.iter_mut().filter(|manifest| database_kind(&manifest.object).is_some())
    {
        let namespace = manifest.object.reference().namespace.clone();
        let schema = lookup.schema(manifest.object.reference()).unwrap_or_else(Schema::assumed);
        let context = InjectionContext { schema: Some(&schema), around: &lookup, operators: &[] };
        let request = Request::create(manifest.object.clone(), User::default());
        let patched = backup::inject(&request, &defaults, &context).applied(&manifest.object);
        if let Some(Ok(object)) = patched.map(Object::new) {
            manifest.object = object.in_namespace(&namespace);
        }
        let companions =
            backup::companions(&manifest.object, &defaults, &context).unwrap_or_default();
        let companions = companions.objects.into_iter().filter_map(|value| Object::new(value).ok());
        added.extend(companions.map(|object| Manifest {
            object: object.in_namespace(&namespace),
            ..manifest.clone()
        }));
    }
    manifests.extend(added);
}
