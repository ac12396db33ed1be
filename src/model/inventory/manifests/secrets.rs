//! The Secrets and ConfigMaps that manifests declare, and what backups and servers take from them.
//!
//! Only names and keys are kept. One that the manifests do not declare may be created elsewhere, so nothing follows
//! from its absence.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde_json::Value;

use crate::base::object::{Object, ObjectRef};
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::data::directory;
use crate::model::inventory::objects::lenient::list;
use crate::model::inventory::{Group, Inventory};

/// A kind, a field or a name that contains one of these is about backups.
const BACKUP_WORDS: [&str; 5] = ["backup", "backrest", "dump", "objectstore", "restic"];

const SECRET: &str = "Secret";
const CONFIG_MAP: &str = "ConfigMap";

/// The kind, the namespace and the name of an object.
type Key = [String; 3];

fn key_of(kind: &str, namespace: &str, name: &str) -> Key {
    [kind, namespace, name].map(str::to_owned)
}

/// A Secret or a ConfigMap that an object is, or has a controller create.
#[derive(Debug, Clone)]
pub(crate) struct DeclaredSecret {
    pub(crate) declared_by: ObjectRef,
    /// `None` if it may get keys that the manifest does not list.
    pub(crate) keys: Option<BTreeSet<String>>,
}

/// A Secret that a backup logs in with, or is encrypted with.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct SecretUse {
    pub(crate) secret: String,
    pub(crate) key: Option<String>,
}

/// A data directory that is on no claim, unless a variable from `envFrom` moves it.
#[derive(Debug, Clone)]
pub(crate) struct UnmovedDirectory {
    pub(crate) path: String,
    /// Whether the manifests show all of those variables.
    pub(crate) is_certain: bool,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Secrets {
    declared: BTreeMap<Key, DeclaredSecret>,
    /// By the object that has the backup settings.
    of_backups: BTreeMap<Key, BTreeSet<SecretUse>>,
    /// By workload.
    directories: BTreeMap<Key, UnmovedDirectory>,
}

pub(crate) fn is_about_backups(text: &str) -> bool {
    let text = text.to_lowercase();
    BACKUP_WORDS.iter().any(|word| text.contains(word))
}

/// Returns the keys of these maps. A manifest without any is filled by a controller, so its keys are unknown.
fn keys_of(maps: &[&Value]) -> Option<BTreeSet<String>> {
    let maps = maps.iter().filter_map(|map| map.as_object());
    let keys: BTreeSet<String> = maps.flat_map(|map| map.keys().cloned()).collect();
    if keys.is_empty() { None } else { Some(keys) }
}

fn keys_of_external_secret(spec: &Value) -> Option<BTreeSet<String>> {
    let target = &spec["target"];
    let template = &target["template"];
    let has_other_keys = target["creationPolicy"] == "Merge"
        || template["mergePolicy"] == "Merge"
        || !list(template, "/templateFrom").is_empty();
    if has_other_keys {
        return None;
    }

    // A template replaces the keys that were fetched.
    if let Some(keys) = keys_of(&[&template["data"]]) {
        return Some(keys);
    }
    if !list(spec, "/dataFrom").is_empty() {
        return None;
    }
    let entries = list(spec, "/data").iter();
    entries.map(|entry| entry["secretKey"].as_str().map(str::to_owned)).collect()
}

/// Returns the kind and the name of what an object declares.
fn declaration(object: &Object) -> Option<(&'static str, &str, DeclaredSecret)> {
    let reference = object.reference();
    let value = object.value();
    let spec = &value["spec"];
    let name = reference.name.as_str();
    let (kind, name, keys) = match (reference.group.as_str(), reference.kind.as_str()) {
        ("", SECRET) => (SECRET, name, keys_of(&[&value["data"], &value["stringData"]])),
        ("", CONFIG_MAP) => (CONFIG_MAP, name, keys_of(&[&value["data"], &value["binaryData"]])),
        ("bitnami.com", "SealedSecret") => {
            (SECRET, name, keys_of(&[&spec["encryptedData"], &spec["template"]["data"]]))
        }
        ("external-secrets.io", "ExternalSecret") => {
            let name = spec["target"]["name"].as_str().unwrap_or(name);
            (SECRET, name, keys_of_external_secret(spec))
        }
        _ => return None,
    };
    Some((kind, name, DeclaredSecret { declared_by: reference.clone(), keys }))
}

/// Returns the name of the Secret that an object is, or has a controller create.
pub(crate) fn declared_secret_name(object: &Object) -> Option<&str> {
    let (kind, name, _) = declaration(object)?;
    (kind == SECRET).then_some(name)
}

/// Reads a field as a reference to a Secret. Operators spell those as `{name, key}`, or say so in the name of the field.
fn secret_use(field: &str, value: &Value) -> Option<SecretUse> {
    let field = field.to_lowercase();
    let key = value["key"].as_str();
    let name = if field.ends_with("secret") || field.ends_with("secretname") {
        value.as_str().or(value["name"].as_str())
    } else if field.contains("secret") || key.is_some() && !field.contains("configmap") {
        value["name"].as_str()
    } else {
        None
    };
    Some(SecretUse { secret: name?.to_owned(), key: key.map(str::to_owned) })
}

fn collect_uses(field: &str, value: &Value, is_backup: bool, found: &mut BTreeSet<SecretUse>) {
    if value["optional"] == true {
        return;
    }
    if is_backup {
        found.extend(secret_use(field, value));
    }

    for entry in value.as_array().into_iter().flatten() {
        collect_uses(field, entry, is_backup, found);
    }
    for (name, inner) in value.as_object().into_iter().flatten() {
        // A database reads those only once, when it is created from a backup.
        if !["bootstrap", "dataSource", "externalClusters"].contains(&name.as_str()) {
            collect_uses(name, inner, is_backup || is_about_backups(name), found);
        }
    }
}

impl Secrets {
    fn of(objects: &[&Object]) -> Self {
        let mut all = Self::default();
        for object in objects {
            if let Some((kind, name, mut declared)) = declaration(object) {
                let key = key_of(kind, namespace(object), name);
                // Which of two declarations wins is unknown.
                if all.declared.get(&key).is_some_and(|other| other.keys != declared.keys) {
                    declared.keys = None;
                }
                all.declared.insert(key, declared);
            }
        }

        for object in objects {
            let reference = object.reference();
            let key = || key_of(&reference.kind, namespace(object), &reference.name);
            if reference.group == "apps" {
                let found = all.unmoved_directory(object);
                all.directories.extend(found.map(|found| (key(), found)));
            } else if object.is("batch", "CronJob") || reference.group.contains('.') {
                // Only the CronJobs that back up a database are looked up.
                let is_backup = reference.kind == "CronJob" || is_about_backups(&reference.kind);
                let mut uses = BTreeSet::new();
                collect_uses("", &object.value()["spec"], is_backup, &mut uses);
                if !uses.is_empty() {
                    all.of_backups.insert(key(), uses);
                }
            }
        }
        all
    }

    fn unmoved_directory(&self, workload: &Object) -> Option<UnmovedDirectory> {
        let pod = &workload.value()["spec"]["template"];
        let path = directory::unmounted_unless_moved(pod)?.to_owned();

        let mut is_certain = true;
        for source in list(pod, "/spec/containers/0/envFrom") {
            let (kind, name) = match source["secretRef"]["name"].as_str() {
                Some(name) => (SECRET, name),
                None => (CONFIG_MAP, source["configMapRef"]["name"].as_str()?),
            };
            let declared = self.declared.get(&key_of(kind, namespace(workload), name));
            match declared.and_then(|declared| declared.keys.as_ref()) {
                Some(keys) if keys.contains(directory::VARIABLE) => return None,
                Some(_) => {}
                None => is_certain = false,
            }
        }
        Some(UnmovedDirectory { path, is_certain })
    }
}

impl Inventory {
    /// Adds what these manifests say about Secrets, which no cache holds.
    #[must_use]
    pub(crate) fn with_secrets<'o>(mut self, objects: impl Iterator<Item = &'o Object>) -> Self {
        let objects: Vec<&Object> = objects.collect();
        Arc::make_mut(&mut self.resources).secrets = Arc::new(Secrets::of(&objects));
        self
    }

    pub(crate) fn declared_secret(&self, namespace: &str, name: &str) -> Option<&DeclaredSecret> {
        self.resources.secrets.declared.get(&key_of(SECRET, namespace, name))
    }

    /// Returns the Secrets that the manifests name for the backups of a database.
    pub(crate) fn backup_secrets(&self, group: &Group) -> BTreeSet<&SecretUse> {
        let mut users = vec![key_of(&group.kind, &group.namespace, &group.name)];

        let definition = self.id_of(group).and_then(|id| self.definition(id));
        for object in definition.iter().flat_map(|definition| &definition.backup_objects) {
            let reference = object.reference();
            users.push(key_of(&reference.kind, &group.namespace, &reference.name));
        }
        let job = group.database.as_ref().and_then(|database| database.backed_up_by.as_ref());
        if let Some((namespace, name)) = job
            && group.namespace == namespace.as_str()
        {
            users.push(key_of("CronJob", namespace, name));
        }

        let of_backups = &self.resources.secrets.of_backups;
        users.iter().filter_map(|user| of_backups.get(user)).flatten().collect()
    }

    /// Returns the databases whose backups need a Secret, each with its engine.
    pub(crate) fn backed_up_with(&self, namespace: &str, secret: &str) -> Vec<(&Group, &str)> {
        let with_members = self
            .groups_in(namespace)
            .filter_map(|(_, group)| Some((group, group.database.as_ref()?.engine.as_str())));
        let declared = self.declared().iter().map(|only| (&only.group, only.engine.as_str()));

        let needs_it = |(group, _): &(&Group, &str)| {
            group.namespace == namespace
                && self.backup_secrets(group).iter().any(|needed| needed.secret == secret)
        };
        with_members.chain(declared).filter(needs_it).collect()
    }

    pub(crate) fn unmoved_directory(&self, group: &Group) -> Option<&UnmovedDirectory> {
        self.resources.secrets.directories.get(&key_of(&group.kind, &group.namespace, &group.name))
    }
}
