//! Keeps overlays apart when the manifests are the world. `dev` and `prod` often define the same
//! Deployment with different replicas, and each experiment is judged against its own.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use super::RepositoryObjects;
use super::recognize::is_chaos_or_policy;
use crate::inputs::cluster::is_cluster_state;
use crate::inputs::manifest::Manifest;
use crate::inputs::policies::is_policy_kind;
use crate::inventory::{Inventory, Origin};
use crate::object::{Object, ObjectRef};

/// Inventories of the files whose objects are also defined differently elsewhere.
#[derive(Default)]
pub(crate) struct OverlayInventories {
    by_file: BTreeMap<String, Inventory>,
}

impl OverlayInventories {
    /// Builds an inventory for each kustomization or chart that has chaos and such objects, and one
    /// for all files that are not rendered. It has every object, with its own taking precedence.
    pub(crate) fn of(objects: &RepositoryObjects, profiles: &[Object]) -> Self {
        let mut by_file = BTreeMap::new();
        if objects.rendered_by.is_empty() {
            return Self { by_file };
        }
        let all = &objects.set.manifests;
        let mut last: BTreeMap<&ObjectRef, &Object> = BTreeMap::new();
        let mut groups: BTreeMap<Option<&PathBuf>, Vec<&Manifest>> = BTreeMap::new();
        for manifest in all {
            last.insert(manifest.object.reference(), &manifest.object);
            groups.entry(objects.rendered_by.get(&manifest.file)).or_default().push(manifest);
        }
        for own in groups.values() {
            let is_replaced = |it: &&Manifest| last.get(it.object.reference()) != Some(&&it.object);
            if !own.iter().any(is_replaced) || !own.iter().any(|it| is_chaos_or_policy(&it.object))
            {
                continue;
            }
            let names: BTreeSet<&ObjectRef> = own.iter().map(|it| it.object.reference()).collect();
            let others = all.iter().filter(|it| !names.contains(it.object.reference()));
            let world = others.chain(own.iter().copied()).map(|it| &it.object);
            let world: Vec<Object> =
                world.filter(|it| is_cluster_state(it)).chain(profiles).cloned().collect();
            let input: Vec<&Object> = world.iter().collect();
            let inventory =
                Inventory::from_objects(&world, Origin::Manifests).with_input(&input, true);
            by_file.extend(own.iter().map(|it| (it.file.clone(), inventory.clone())));
        }
        Self { by_file }
    }

    /// Returns the inventory for the objects of a file, if it has its own.
    pub(crate) fn get(&self, file: &str) -> Option<&Inventory> {
        self.by_file.get(file)
    }
}

/// Removes the rendered policies that repeat another one, as overlays with a common base do.
pub(crate) fn remove_repeated_policies(objects: &mut RepositoryObjects) {
    let rendered_by = &objects.rendered_by;
    let manifests = &mut objects.set.manifests;
    let is_rendered = |it: &Manifest| rendered_by.contains_key(&it.file);
    let written = manifests.iter().filter(|it| is_policy_kind(&it.object) && !is_rendered(it));
    let mut seen: Vec<Object> = written.map(|it| it.object.clone()).collect();
    manifests.retain(|manifest| {
        let object = &manifest.object;
        if !is_policy_kind(object) || !is_rendered(manifest) {
            return true;
        }
        let is_same = |it: &Object| {
            it.reference() == object.reference()
                && it.value().get("spec") == object.value().get("spec")
        };
        let is_new = !seen.iter().any(is_same);
        seen.push(object.clone());
        is_new
    });
}
