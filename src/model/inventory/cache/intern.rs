//! Interning of strings, labels and other data that many objects share.
//!
//! Ten thousand pods repeat the same few values: their template, their location and their owner.
//! Each distinct value is allocated once.

use std::borrow::Borrow;
use std::collections::{BTreeMap, HashSet};
use std::fmt;
use std::hash::Hash;
use std::ops::Deref;
use std::sync::Arc;

use arcstr::ArcStr;

use crate::base::selector::Labelled;
use crate::model::inventory::Owner;
use crate::model::inventory::objects::lenient;
use crate::model::inventory::objects::template::SharedPodSpec;

/// An immutable, reference-counted string.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct SharedStr(ArcStr);

impl SharedStr {
    /// Returns the string slice.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl Deref for SharedStr {
    type Target = str;

    fn deref(&self) -> &str {
        &self.0
    }
}

impl Borrow<str> for SharedStr {
    fn borrow(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for SharedStr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.0, f)
    }
}

impl fmt::Display for SharedStr {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl From<&str> for SharedStr {
    fn from(text: &str) -> Self {
        Self(text.into())
    }
}

impl From<String> for SharedStr {
    fn from(text: String) -> Self {
        Self(text.into())
    }
}

impl PartialEq<str> for SharedStr {
    fn eq(&self, other: &str) -> bool {
        self.0 == *other
    }
}

impl PartialEq<&str> for SharedStr {
    fn eq(&self, other: &&str) -> bool {
        self.0 == **other
    }
}

impl PartialEq<String> for SharedStr {
    fn eq(&self, other: &String) -> bool {
        *self.0 == **other
    }
}

impl PartialEq<SharedStr> for String {
    fn eq(&self, other: &SharedStr) -> bool {
        **self == *other.0
    }
}

/// Labels or annotations, sorted by key.
#[derive(Clone, PartialEq, Eq, Hash, Default)]
pub struct Labels(Arc<[(SharedStr, SharedStr)]>);

impl Labels {
    /// Returns the value of a key.
    #[must_use]
    pub(crate) fn get(&self, key: &str) -> Option<&str> {
        // There are few keys, and most differ in length, so this beats a binary search.
        self.0.iter().find(|(own, _)| own == key).map(|(_, value)| value.as_str())
    }

    /// Whether the key is present.
    #[must_use]
    pub(crate) fn contains_key(&self, key: &str) -> bool {
        self.get(key).is_some()
    }

    /// Returns the keys and values, sorted by key.
    #[must_use]
    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&str, &str)> {
        self.0.iter().map(|(key, value)| (key.as_str(), value.as_str()))
    }

    /// Whether both are the same interned value. Equal labels usually are.
    pub(in crate::model::inventory) fn is_shared_with(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }

    /// Returns the interned keys and values.
    pub(in crate::model::inventory) fn shared(&self) -> &[(SharedStr, SharedStr)] {
        &self.0
    }

    /// Merges the labels or annotations of workloads with those at `pointer` in their custom resource
    /// that start with `prefix`, which take precedence.
    pub(crate) fn merged<'a>(
        workloads: impl IntoIterator<Item = &'a Self>,
        resource: Option<&'a crate::base::object::Object>,
        pointer: &str,
        prefix: &str,
    ) -> Self {
        let own = resource
            .into_iter()
            .flat_map(|resource| lenient::string_map(resource.value(), pointer))
            .filter(|(key, _)| key.starts_with(prefix));
        let all: BTreeMap<SharedStr, SharedStr> = workloads
            .into_iter()
            .flat_map(Self::shared)
            .cloned()
            .chain(own.map(|(key, value)| (key.into(), value.into())))
            .collect();
        Self(all.into_iter().collect())
    }

    /// Returns a copy with the key set to this value.
    pub(crate) fn with(&self, key: &str, value: &str) -> Self {
        let other_entries = self.0.iter().filter(|(own, _)| own != key).cloned();
        let mut all: Vec<(SharedStr, SharedStr)> = other_entries.collect();
        let at = all.partition_point(|(own, _)| own.as_str() < key);
        all.insert(at, (key.into(), value.into()));
        Self(all.into())
    }
}

impl fmt::Debug for Labels {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

impl Labelled for Labels {
    fn value_of(&self, key: &str) -> Option<&str> {
        self.get(key)
    }
}

/// Pools of interned values. Unreferenced entries are removed periodically.
#[derive(Debug, Clone, Default)]
pub(crate) struct Interner {
    strings: HashSet<SharedStr>,
    labels: HashSet<Labels>,
    owners: HashSet<Arc<Owner>>,
    templates: HashSet<Arc<SharedPodSpec>>,
    /// Number of strings above which the next garbage collection runs.
    gc_threshold: usize,
}

/// Number of strings up to which garbage collection is skipped.
const MIN_GC_THRESHOLD: usize = 4096;

impl Interner {
    pub(in crate::model::inventory) fn string(&mut self, text: &str) -> SharedStr {
        if text.is_empty() {
            return SharedStr::default();
        }
        if let Some(known) = self.strings.get(text) {
            return known.clone();
        }
        let new = SharedStr::from(text);
        self.strings.insert(new.clone());
        new
    }

    pub(crate) fn labels(&mut self, labels: &BTreeMap<&str, &str>) -> Labels {
        let labels = labels.iter();
        let labels = labels.map(|(key, value)| (self.string(key), self.string(value)));
        let labels = Labels(labels.collect());
        intern(&mut self.labels, labels)
    }

    pub(crate) fn owner(&mut self, owner: Owner) -> Arc<Owner> {
        intern(&mut self.owners, Arc::new(owner))
    }

    pub(crate) fn template(&mut self, template: SharedPodSpec) -> Arc<SharedPodSpec> {
        intern(&mut self.templates, Arc::new(template))
    }

    /// Merges the pools of another interner into this one.
    pub(in crate::model::inventory) fn merge(&mut self, other: Self) {
        self.strings.extend(other.strings);
        self.labels.extend(other.labels);
        self.owners.extend(other.owners);
        self.templates.extend(other.templates);
    }

    /// Removes unreferenced entries once they may make up half of the pool.
    pub(super) fn collect_garbage(&mut self) {
        if self.strings.len() <= self.gc_threshold.max(MIN_GC_THRESHOLD) {
            return;
        }
        self.templates.retain(|it| Arc::strong_count(it) > 1);
        self.owners.retain(|it| Arc::strong_count(it) > 1);
        self.labels.retain(|it| Arc::strong_count(&it.0) > 1);
        self.strings.retain(|it| ArcStr::strong_count(&it.0) > Some(1));
        self.gc_threshold = self.strings.len().saturating_mul(2);
    }
}

fn intern<T: Clone + Eq + Hash>(known: &mut HashSet<T>, new: T) -> T {
    if let Some(known) = known.get(&new) {
        return known.clone();
    }
    known.insert(new.clone());
    new
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_labels_share_one_allocation() {
        let mut interner = Interner::default();
        let one = interner.labels(&BTreeMap::from([("app", "pg"), ("tier", "db")]));
        let other = interner.labels(&BTreeMap::from([("app", "pg"), ("tier", "db")]));
        assert!(Arc::ptr_eq(&one.0, &other.0));
        assert_eq!((one.get("app"), one.get("none")), (Some("pg"), None));
        let more = one.with("app", "web").with("zone", "a");
        assert_eq!(format!("{more:?}"), r#"{"app": "web", "tier": "db", "zone": "a"}"#);
        assert_eq!(one.get("app"), Some("pg"));
    }

    #[test]
    fn unreferenced_strings_are_collected() {
        let mut interner = Interner::default();
        let referenced = interner.string("kept");
        for index in 0..=MIN_GC_THRESHOLD {
            interner.string(&format!("gone-{index}"));
        }
        interner.collect_garbage();
        assert_eq!(interner.strings, HashSet::from([referenced]));
    }
}
