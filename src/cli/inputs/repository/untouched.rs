//! Finds the namespaces that cannot bear on a change, so that a gate need not render them.
//!
//! Namespaces form a *group* if an object in one names another. A group is left out of both revisions alike if it is
//! the same in both, and if its [`Extent`] and that of the change keep them apart. In any doubt, nothing is left out.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::extent::{Extent, extent, is_rule, namespace_of, targeted_namespaces};
use super::fingerprint::Fingerprint;
use super::passes::Pass;
use super::pruning::Deployer;
use super::revision::Checkout;
use super::{RepositoryArgs, RepositoryObjects, sketch};
use crate::base::object::Object;
use crate::chaos::{self, ReferencedObjects};
use crate::cli::inputs::files::{find_manifests, read_file};
use crate::cli::inputs::manifest::ManifestReader;

/// The field with which a DatabaseProfile selects pods in any namespace.
const OPERATOR_SELECTOR: &str = "failoverBy";

/// One use of an object in a revision.
#[derive(PartialEq)]
enum Entry<'e> {
    Placed {
        object: &'e Object,
        file: &'e str,
        part: &'e Path,
        by: Option<&'e Deployer>,
        is_applied: bool,
    },
    Judged {
        object: &'e Object,
        cluster: (usize, &'e str),
        is_manual: bool,
        is_specific: bool,
    },
}

/// A namespace, or a group of them. The cluster-scoped objects count as a namespace without a name.
#[derive(Default)]
struct Summary<'s> {
    names: BTreeSet<&'s str>,
    extent: Extent,
    has_chaos: bool,
    has_sketch: bool,
    is_changed: bool,
}

impl Checkout {
    /// Prepares `args`, so that reading either revision with them leaves out what the change cannot bear on.
    /// `settings` are the other files and directories that decide on verdicts: the project file and the policies.
    pub(crate) fn leave_out_untouched(
        &self,
        args: &mut RepositoryArgs,
        reader: &ManifestReader<'_>,
        paths: &[String],
        world: &[String],
        settings: &[String],
    ) {
        let survey = RepositoryArgs { places_objects: true, ..args.clone() };
        let is_rereadable = paths.iter().all(|path| path != "-" && Path::new(path).is_dir());
        let found = is_rereadable.then(|| self.untouched(&survey, reader, paths, world, settings));
        args.untouched = found.flatten().unwrap_or_default();
    }

    /// An error is left for the actual reading to report.
    fn untouched(
        &self,
        args: &RepositoryArgs,
        reader: &ManifestReader<'_>,
        paths: &[String],
        world: &[String],
        settings: &[String],
    ) -> Option<BTreeSet<String>> {
        let base_args = self.arguments(args, paths).ok()?;
        // What is rendered can name further namespaces, so this goes on until a pass needs nothing more.
        loop {
            let required = args.cache.required_count();
            let mut head = args.scan(reader, paths, world).ok()?;
            if head.sketched.is_empty() || !self.has_same_settings(args, world, settings) {
                return None;
            }
            let mut base =
                base_args.scan(reader, &self.versions_of(paths), &self.versions_of(world)).ok()?;
            if args.cache.required_count() > required {
                continue;
            }
            self.rename_files(&mut base.objects);
            self.rename_files(&mut head.objects);
            let untouched = compare(&base, &head, &self.changed_names()?)?;
            args.require_outside(&untouched, &base);
            args.require_outside(&untouched, &head);
            if args.cache.required_count() == required {
                return Some(untouched);
            }
        }
    }

    fn changed_names(&self) -> Option<BTreeSet<String>> {
        let name = |file: PathBuf| {
            let mut name = file.display().to_string();
            self.rename(&mut name);
            name
        };
        Some(self.changed_files().ok()?.into_iter().map(name).collect())
    }

    /// Whether an unchanged object is sure to be judged in the same way in both revisions.
    fn has_same_settings(
        &self,
        args: &RepositoryArgs,
        world: &[String],
        settings: &[String],
    ) -> bool {
        let digest = |path: &Path| {
            let mut fingerprint = Fingerprint::new("");
            if path.is_dir() {
                fingerprint.add_directory(path);
            } else {
                fingerprint.add_file(path);
            }
            fingerprint.finish(path)
        };
        let is_same = |path: &String| {
            let path = Path::new(path);
            let is_link_or_pipe = path.is_symlink() || !path.is_file() && !path.is_dir();
            !is_link_or_pipe && self.place_of(path).is_none_or(|old| digest(&old) == digest(path))
        };
        let selects_pods = |path: &String| {
            let mut files = find_manifests(Path::new(path)).files.into_iter().chain([path.into()]);
            files.any(|file| read_file(&file).is_ok_and(|text| text.contains(OPERATOR_SELECTOR)))
        };
        let is_project_file = |file: &Path| file.file_stem().is_some_and(|it| it == ".firebreak");
        // An input that has always failed counts again once there is new chaos that it might hide.
        let may_revive_failure =
            args.require_rendered && !self.changed_chaos().is_ok_and(|files| files.is_empty());
        !may_revive_failure
            && self.changed_files().is_ok_and(|files| !files.iter().any(|it| is_project_file(it)))
            && world.iter().chain(settings).all(is_same)
            && !world.iter().any(|path| super::world::is_repository(path))
            && !settings.iter().any(selects_pods)
    }
}

/// Whether an object is left out with these namespaces.
pub(super) fn holds(untouched: &BTreeSet<String>, object: &Object) -> bool {
    !untouched.is_empty() && namespace_of(object).is_some_and(|name| untouched.contains(name))
}

impl<'e> Entry<'e> {
    fn object(&self) -> &'e Object {
        match self {
            Self::Placed { object, .. } | Self::Judged { object, .. } => object,
        }
    }
}

/// Returns the objects by namespace. The policies have the key `None`. A deployer counts through what it deploys.
fn entries(objects: &RepositoryObjects) -> BTreeMap<Option<&str>, Vec<Entry<'_>>> {
    let placed = objects.placed.iter().map(|placed| Entry::Placed {
        object: &placed.object,
        file: &placed.source.file,
        part: &placed.part,
        by: placed.deployer.as_ref(),
        is_applied: placed.is_applied,
    });
    let judged = objects.clusters.iter().enumerate().flat_map(|(position, cluster)| {
        let identity = &cluster.identity;
        cluster.manifests.iter().map(move |manifest| {
            let reference = manifest.object.reference();
            Entry::Judged {
                object: &manifest.object,
                cluster: (position, &identity.name),
                is_manual: identity.is_manual,
                is_specific: identity.is_specific(&reference.namespace, &reference.name),
            }
        })
    });
    let mut all = BTreeMap::<_, Vec<_>>::new();
    for entry in placed.chain(judged) {
        let namespace = namespace_of(entry.object());
        if namespace.is_some() || is_rule(entry.object()) {
            all.entry(namespace).or_default().push(entry);
        }
    }
    all
}

/// Returns the namespaces to leave out, or `None` if the change may bear on all.
fn compare(base: &Pass, head: &Pass, changed_files: &BTreeSet<String>) -> Option<BTreeSet<String>> {
    let (old, new) = (entries(&base.objects), entries(&head.objects));
    let selects_pods =
        |rule: &Entry<'_>| !rule.object().value()["spec"][OPERATOR_SELECTOR].is_null();
    if unread(&base.objects) != unread(&head.objects)
        || old.get(&None) != new.get(&None)
        || new.get(&None).into_iter().flatten().any(selects_pods)
    {
        return None;
    }
    let names: BTreeSet<&str> = old.keys().chain(new.keys()).flatten().copied().collect();
    let mut groups: Vec<Summary<'_>> = Vec::new();
    for name in &names {
        let (old, new) = (old.get(&Some(name)), new.get(&Some(name)));
        let is_edited = |entry: &Entry<'_>| matches!(entry, Entry::Placed { file, .. } if changed_files.contains(*file));
        let is_changed = old != new || new.into_iter().flatten().any(is_edited);
        let mut group = Summary { names: [*name].into(), is_changed, ..Summary::default() };
        for entry in old.filter(|_| is_changed).into_iter().chain(new).flatten() {
            group.add(entry.object(), &names);
        }
        let is_linked = |other: &mut Summary<'_>| !other.names.is_disjoint(&group.names);
        let linked: Vec<_> = groups.extract_if(.., is_linked).collect();
        for other in linked {
            group.merge(other);
        }
        groups.push(group);
    }
    let changed = groups.iter().filter(|group| group.is_changed);
    let change = changed.map(|group| group.extent).max().unwrap_or_default();
    // Chaos on an operator or on storage reaches the databases of every namespace.
    let is_unbounded = |group: &Summary<'_>| {
        group.extent == Extent::Unbounded || group.extent == Extent::Cluster && group.has_chaos
    };
    if change >= Extent::Cluster || groups.iter().any(is_unbounded) {
        return None;
    }
    let furthest = if change == Extent::Local { Extent::Databases } else { Extent::Local };
    groups.retain(|group| group.has_sketch && !group.is_changed && group.extent <= furthest);
    Some(groups.into_iter().flat_map(|group| group.names).map(str::to_owned).collect())
}

fn unread(objects: &RepositoryObjects) -> BTreeSet<&String> {
    let failed = objects.set.failures.iter().map(|failure| &failure.file);
    failed.chain(objects.unrendered.iter().map(|input| &input.file)).collect()
}

impl<'s> Summary<'s> {
    fn add(&mut self, object: &Object, namespaces: &BTreeSet<&'s str>) {
        self.has_sketch |= sketch::key(object).is_some();
        self.extent = self.extent.max(extent(object));
        self.add_named(object.value(), namespaces);
        let Some(read) = chaos::read(object, ReferencedObjects::NONE).transpose() else {
            return;
        };
        self.has_chaos |= read.as_ref().is_ok_and(|experiment| experiment.declared);
        if let Some(targeted) = read.as_ref().ok().and_then(targeted_namespaces) {
            self.names.extend(targeted.into_iter().filter_map(|it| namespaces.get(it)));
        } else {
            self.extent = Extent::Unbounded;
        }
    }

    /// Adds the namespaces whose names occur as words, as in a selector, a host name or a script.
    fn add_named(&mut self, value: &Value, namespaces: &BTreeSet<&'s str>) {
        match value {
            Value::String(text) => {
                let text = text.to_lowercase();
                let words = text.split(|it: char| !it.is_ascii_alphanumeric() && it != '-');
                let words = words.filter(|word| !word.is_empty());
                self.names.extend(words.filter_map(|word| namespaces.get(word)));
            }
            Value::Array(items) => items.iter().for_each(|item| self.add_named(item, namespaces)),
            Value::Object(fields) => {
                for (_, field) in
                    fields.iter().filter(|(key, _)| *key != "apiVersion" && *key != "kind")
                {
                    self.add_named(field, namespaces);
                }
            }
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }

    fn merge(&mut self, mut other: Self) {
        self.names.append(&mut other.names);
        self.extent = self.extent.max(other.extent);
        self.has_chaos |= other.has_chaos;
        self.has_sketch |= other.has_sketch;
        self.is_changed |= other.is_changed;
    }
}
