//! Jobs and CronJobs that claim to back up or restore a database in another namespace. Policies decide
//! whether they count, and an inventory is built without policies, so it can be narrowed afterwards.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use crate::model::inventory::cache::build;
use crate::model::inventory::cache::store::Store;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::{Group, Inventory, Origin};

/// Annotation of a database or its Namespace that lists the other namespaces that it trusts.
pub(crate) const TRUSTED_NAMESPACES: &str = "firebreak.dev/trusted-namespaces";

/// An object in the namespace `source` names a database in the namespace `target`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Claim {
    pub(crate) target: String,
    pub(crate) source: String,
}

/// The claims that an inventory counts, and the objects to rebuild its databases from.
#[derive(Debug)]
pub(in crate::model::inventory) struct ForeignClaims {
    claims: BTreeSet<Claim>,
    store: Store,
    origin: Origin,
    /// The first claims that were rejected, and the groups without them.
    rebuilt: OnceLock<(BTreeSet<Claim>, Vec<Group>)>,
}

impl ForeignClaims {
    pub(crate) fn of(world: &World<'_>) -> Option<Arc<Self>> {
        let claims = world.claims.take();
        (!claims.is_empty() && world.rejected_claims.is_empty()).then(|| {
            Arc::new(Self {
                claims,
                store: world.store.clone(),
                origin: world.origin,
                rebuilt: OnceLock::new(),
            })
        })
    }
}

/// Whether a value of [`TRUSTED_NAMESPACES`] lists a namespace.
pub(crate) fn lists(annotation: &str, namespace: &str) -> bool {
    annotation.split([',', ' ']).any(|name| name == namespace)
}

impl Inventory {
    pub(crate) fn has_foreign_claims(&self) -> bool {
        self.foreign_claims.is_some()
    }

    /// Whether the Namespace `target` is annotated to trust `source`.
    pub(crate) fn namespace_trusts(&self, target: &str, source: &str) -> bool {
        self.namespace(target)
            .and_then(|namespace| namespace.annotations.get(TRUSTED_NAMESPACES))
            .is_some_and(|annotation| lists(annotation, source))
    }

    /// Returns the inventory as if the objects of the rejected claims did not exist.
    pub(crate) fn without_claims(&self, rejects: impl Fn(&Claim) -> bool) -> Cow<'_, Self> {
        let Some(foreign) = &self.foreign_claims else {
            return Cow::Borrowed(self);
        };
        let rejected: BTreeSet<Claim> =
            foreign.claims.iter().filter(|claim| rejects(claim)).cloned().collect();
        if rejected.is_empty() {
            return Cow::Borrowed(self);
        }
        let rebuild = || {
            let mut world = World::new(&foreign.store, foreign.origin, &self.resources.unlistable);
            world.rejected_claims.clone_from(&rejected);
            build::groups_only(&world, self)
        };
        let (cached_for, cached) = foreign.rebuilt.get_or_init(|| (rejected.clone(), rebuild()));
        let mut inventory = Self { foreign_claims: None, ..self.clone() };
        inventory.contents_of_mut(crate::model::inventory::GroupId(0)).groups =
            if *cached_for == rejected { cached.clone() } else { rebuild() };
        Cow::Owned(inventory)
    }
}
