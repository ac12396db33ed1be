//! Test fixtures: a cluster and policies. A test that adds nothing shares the fixture of its
//! parent, so each is built only once.

use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::rc::Rc;

use crate::cli::inputs::manifest::{Manifest, Reader, Reading};
use crate::cli::report::Failure;
use crate::cli::review::written::{compile, ours};
use crate::inventory::{Cluster, Inventory};
use crate::policy::PolicySet;
use crate::policy::spec::GROUP;

/// Manifests, or the failures that prevented reading them.
pub type Given = Result<Rc<Reading>, Vec<Failure>>;

/// The cluster and policies that a test is judged with.
#[derive(Clone, Default)]
pub struct Scene {
    /// The cluster.
    pub world: Rc<World>,
    /// The policies.
    pub rules: Rc<Rules>,
}

/// Cluster state, with a lazily built inventory.
#[derive(Default)]
pub struct World {
    cluster: Cluster,
    inventory: OnceCell<Inventory>,
}

/// Policies and Exemptions, compiled lazily.
#[derive(Default)]
pub struct Rules {
    /// Manifests of the policies and Exemptions.
    pub written: Vec<Manifest>,
    set: OnceCell<Result<PolicySet, Vec<Failure>>>,
}

impl Scene {
    /// Returns a fixture with this cluster and no policies, for tests that specify their own.
    #[must_use]
    pub fn without_rules(&self) -> Self {
        Self {
            world: Rc::clone(&self.world),
            ..Self::default()
        }
    }

    /// Returns a fixture with these objects added to the cluster, replacing those with the same
    /// name.
    #[must_use]
    pub fn with_world(&self, more: &[Rc<Reading>]) -> Self {
        if more.is_empty() {
            return self.clone();
        }
        let mut cluster = self.world.cluster.clone();
        for reading in more {
            for (group, kind) in &reading.none {
                cluster.adopt(group, kind, Cluster::default());
            }
            let objects = reading.manifests.iter().map(|it| &it.object);
            // Policies in a world are not under test.
            let objects = objects.filter(|it| it.reference().group != GROUP);
            objects.for_each(|object| cluster.put(object.clone()));
        }
        Self {
            world: Rc::new(World::from(cluster)),
            ..self.clone()
        }
    }

    /// Returns a fixture with these policies added.
    #[must_use]
    pub fn with_rules(&self, more: &[Rc<Reading>]) -> Self {
        if more.is_empty() {
            return self.clone();
        }
        let mut written = self.rules.written.clone();
        written.extend(more.iter().flat_map(|reading| reading.manifests.clone()));
        Self {
            rules: Rc::new(Rules::of(&written)),
            ..self.clone()
        }
    }
}

impl From<Cluster> for World {
    fn from(cluster: Cluster) -> Self {
        Self {
            cluster,
            ..Self::default()
        }
    }
}

impl World {
    /// Returns the inventory of the cluster.
    #[must_use]
    pub fn inventory(&self) -> &Inventory {
        self.inventory.get_or_init(|| self.cluster.told())
    }
}

impl Rules {
    /// Selects the policies and Exemptions among `manifests`.
    #[must_use]
    pub fn of(manifests: &[Manifest]) -> Self {
        Self {
            written: ours(manifests),
            set: OnceCell::new(),
        }
    }

    /// Returns the compiled policies and Exemptions.
    ///
    /// # Errors
    /// Returns every compile error.
    pub fn set(&self) -> Result<&PolicySet, Vec<Failure>> {
        let set = self.set.get_or_init(|| compile(&self.written));
        set.as_ref().map_err(Clone::clone)
    }
}

/// Cache of the files that tests refer to, so that each is read only once.
pub struct Shelf<'a> {
    /// Reader for manifests.
    pub reader: Reader<'a>,
    read: RefCell<BTreeMap<String, Rc<Reading>>>,
}

impl<'a> Shelf<'a> {
    /// Creates an empty cache.
    #[must_use]
    pub fn new(reader: Reader<'a>) -> Self {
        Self {
            reader,
            read: RefCell::default(),
        }
    }

    /// Returns the manifests of a file or directory.
    ///
    /// # Errors
    /// Returns every read failure.
    pub fn file(&self, path: &Path) -> Given {
        let path = path.display().to_string();
        let mut known = self.read.borrow_mut();
        let reading = known.entry(path.clone()).or_insert_with(|| {
            let reading = self.reader.read(&[path], &mut io::empty());
            Rc::new(reading)
        });
        whole(Rc::clone(reading))
    }
}

/// Returns the manifests if all of them could be read.
///
/// # Errors
/// Returns every read failure.
pub fn whole(reading: Rc<Reading>) -> Given {
    if reading.failures.is_empty() {
        Ok(reading)
    } else {
        Err(reading.failures.iter().map(Failure::from).collect())
    }
}
