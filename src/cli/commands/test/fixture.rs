//! Test fixtures: a cluster and policies. A test that adds nothing shares the fixture of its
//! parent, so each is built only once.

use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::rc::Rc;

use crate::cli::commands::review::clauses::{compile, select_policies};
use crate::cli::inputs::cluster::is_cluster_state;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::manifest::{Manifest, ManifestReader, ManifestSet};
use crate::guard::policy::PolicySet;
use crate::model::inventory::{ClusterCache, Inventory, is_profile};

/// Manifests, or the failures that prevented reading them.
pub(crate) type LoadResult = Result<Rc<ManifestSet>, Vec<InputFailure>>;

/// The cluster and policies that a test is judged with.
#[derive(Clone, Default)]
pub(crate) struct Fixture {
    /// The cluster.
    pub(crate) world: Rc<FixtureWorld>,
    /// The policies.
    pub(crate) rules: Rc<FixturePolicies>,
}

/// Cluster state, with a lazily built inventory.
#[derive(Default)]
pub(crate) struct FixtureWorld {
    cluster: ClusterCache,
    inventory: OnceCell<Inventory>,
}

/// Policies and Exemptions, compiled lazily.
#[derive(Default)]
pub(crate) struct FixturePolicies {
    /// Manifests of the policies and Exemptions.
    pub(crate) written: Vec<Manifest>,
    set: OnceCell<Result<PolicySet, Vec<InputFailure>>>,
}

impl Fixture {
    /// Returns a fixture with this cluster and no policies, for tests that specify their own.
    #[must_use]
    pub(crate) fn without_policies(&self) -> Self {
        Self { world: Rc::clone(&self.world), ..Self::default() }
    }

    /// Returns a fixture with these objects added to the cluster, replacing those with the same
    /// name.
    #[must_use]
    pub(crate) fn with_world(&self, additions: &[Rc<ManifestSet>]) -> Self {
        if additions.is_empty() {
            return self.clone();
        }
        let mut cluster = self.world.cluster.clone();
        for manifest_set in additions {
            for (group, kind) in &manifest_set.none {
                cluster.replace_kind(group, kind, ClusterCache::default());
            }
            let objects = manifest_set.manifests.iter().map(|it| &it.object);
            // Policies in a world are not under test.
            let objects = objects.filter(|it| is_cluster_state(it));
            objects.for_each(|object| cluster.put(object.clone()));
        }
        Self { world: Rc::new(FixtureWorld::from(cluster)), ..self.clone() }
    }

    /// Returns a fixture with these policies added.
    #[must_use]
    pub(crate) fn with_policies(&self, additions: &[Rc<ManifestSet>]) -> Self {
        if additions.is_empty() {
            return self.clone();
        }
        let mut policies = self.rules.written.clone();
        policies.extend(additions.iter().flat_map(|manifest_set| manifest_set.manifests.clone()));
        let profiles = additions.iter().flat_map(|it| &it.manifests);
        let profiles = ManifestSet {
            manifests: profiles.filter(|it| is_profile(&it.object)).cloned().collect(),
            ..ManifestSet::default()
        };
        let profiles = (!profiles.manifests.is_empty()).then(|| Rc::new(profiles));
        Self {
            rules: Rc::new(FixturePolicies::from_manifests(&policies)),
            ..self.with_world(profiles.as_slice())
        }
    }
}

impl From<ClusterCache> for FixtureWorld {
    fn from(cluster: ClusterCache) -> Self {
        Self { cluster, ..Self::default() }
    }
}

impl FixtureWorld {
    /// Returns the inventory of the cluster.
    #[must_use]
    pub(crate) fn inventory(&self) -> &Inventory {
        self.inventory.get_or_init(|| self.cluster.inventory_from_files())
    }
}

impl FixturePolicies {
    /// Selects the policies and Exemptions among `manifests`.
    #[must_use]
    pub(crate) fn from_manifests(manifests: &[Manifest]) -> Self {
        Self { written: select_policies(manifests), set: OnceCell::new() }
    }

    /// Returns the compiled policies and Exemptions.
    ///
    /// # Errors
    /// Returns every compile error.
    pub(crate) fn compiled(&self) -> Result<&PolicySet, Vec<InputFailure>> {
        let set = self.set.get_or_init(|| compile(&self.written));
        set.as_ref().map_err(Clone::clone)
    }
}

/// Cache of the files that tests refer to, so that each is read only once.
pub(crate) struct ManifestCache<'a> {
    /// Reader for manifests.
    pub(crate) reader: ManifestReader<'a>,
    entries: RefCell<BTreeMap<String, Rc<ManifestSet>>>,
}

impl<'a> ManifestCache<'a> {
    /// Creates an empty cache.
    #[must_use]
    pub(crate) fn new(reader: ManifestReader<'a>) -> Self {
        Self { reader, entries: RefCell::default() }
    }

    /// Returns the manifests of a file or directory.
    ///
    /// # Errors
    /// Returns every read failure.
    pub(crate) fn load(&self, path: &Path) -> LoadResult {
        let path = path.display().to_string();
        let mut entries = self.entries.borrow_mut();
        let manifest_set = entries.entry(path.clone()).or_insert_with(|| {
            let manifest_set = self.reader.read(&[path], &mut io::empty());
            Rc::new(manifest_set)
        });
        require_complete(Rc::clone(manifest_set))
    }
}

/// Returns the manifests if all of them could be read.
///
/// # Errors
/// Returns every read failure.
pub(crate) fn require_complete(manifest_set: Rc<ManifestSet>) -> LoadResult {
    if manifest_set.failures.is_empty() {
        Ok(manifest_set)
    } else {
        Err(manifest_set.failures.iter().map(InputFailure::from).collect())
    }
}
