//! The paths of objects and collections.

use serde_json::Value;

/// What a path names: a collection, an object, or a subresource of an object.
#[derive(Debug, Clone)]
pub(super) struct ApiPath {
    pub(super) api_version: String,
    pub(super) key: Key,
    /// Empty unless the path goes on after the name.
    pub(super) subresource: String,
}

/// The identity of a stored object, which is the same in every version of its kind.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Key {
    group: String,
    pub(super) resource: String,
    /// Empty for a cluster-scoped object, and for a collection across all namespaces.
    pub(super) namespace: String,
    /// Empty for a collection.
    pub(super) name: String,
}

impl ApiPath {
    /// Parses a path. Returns `None` if it names no resource, as the paths of discovery do.
    pub(super) fn parse(path: &str) -> Option<Self> {
        let segments: Vec<&str> = path.split('/').skip(1).collect();
        let (group, api_version, rest) = match segments.as_slice() {
            ["api", version, rest @ ..] => ("", (*version).to_owned(), rest),
            ["apis", group, version, rest @ ..] => (*group, format!("{group}/{version}"), rest),
            _ => return None,
        };

        // `namespaces/shop` alone is the Namespace itself.
        let (namespace, rest) = match rest {
            ["namespaces", namespace, rest @ ..] if !rest.is_empty() => (*namespace, rest),
            _ => ("", rest),
        };

        let key = Key {
            group: group.to_owned(),
            resource: (*rest.first()?).to_owned(),
            namespace: namespace.to_owned(),
            name: rest.get(1).copied().unwrap_or_default().to_owned(),
        };
        let subresource = rest.get(2).copied().unwrap_or_default().to_owned();
        Some(Self { api_version, key, subresource })
    }

    /// Whether the kind is part of Kubernetes, and has no CRD.
    pub(super) fn is_built_in(&self) -> bool {
        !self.key.group.contains('.') || self.key.group.ends_with(".k8s.io")
    }
}

impl Key {
    /// Returns the key for a path that a test gives.
    pub(super) fn at(path: &str) -> Self {
        ApiPath::parse(path).unwrap_or_else(|| panic!("{path} names no resource")).key
    }

    /// Whether this collection contains an object, or the whole of another collection.
    pub(super) fn contains(&self, other: &Self) -> bool {
        self.is_same_kind(other) && (self.namespace.is_empty() || self.namespace == other.namespace)
    }

    pub(super) fn is_same_kind(&self, other: &Self) -> bool {
        self.group == other.group && self.resource == other.resource
    }
}

/// Returns the path of an object in the API.
pub(crate) fn path_of(object: &Value) -> String {
    let text = |pointer: &str| {
        let found = object.pointer(pointer).and_then(Value::as_str);
        found.unwrap_or_else(|| panic!("{pointer} is missing in {object}"))
    };
    let namespace = object["metadata"]["namespace"].as_str().unwrap_or_default();
    let collection = collection_path(text("/apiVersion"), text("/kind"), namespace);
    format!("{collection}/{}", text("/metadata/name"))
}

/// Returns the path of the objects of a kind in one namespace, or in all if that is empty.
pub(super) fn collection_path(api_version: &str, kind: &str, namespace: &str) -> String {
    let root = group_version_path(api_version);
    if namespace.is_empty() {
        format!("{root}/{}", plural(kind))
    } else {
        format!("{root}/namespaces/{namespace}/{}", plural(kind))
    }
}

pub(super) fn group_version_path(api_version: &str) -> String {
    let root = if api_version.contains('/') { "apis" } else { "api" };
    format!("/{root}/{api_version}")
}

/// Returns the resource of a kind.
pub(super) fn plural(kind: &str) -> String {
    let kind = kind.to_lowercase();
    if kind.ends_with("ss") {
        return format!("{kind}es");
    }

    // Such as PodChaos, BackupDefaults and Endpoints.
    if kind.ends_with('s') {
        return kind;
    }

    match kind.strip_suffix('y') {
        Some(stem) if !stem.ends_with(['a', 'e', 'o']) => format!("{stem}ies"),
        _ => format!("{kind}s"),
    }
}
