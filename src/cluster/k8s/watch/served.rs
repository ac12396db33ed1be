//! A kind that the API server serves.

use crate::base::object;

/// A kind that the API server serves, in the version that firebreak requests.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct ServedKind {
    /// API group, empty for the core group.
    pub(crate) group: String,
    /// API version without the group.
    pub(crate) version: String,
    /// Kind.
    pub kind: String,
    /// Plural resource name.
    pub(crate) plural: String,
    /// Whether it can be listed and watched.
    pub(crate) watchable: bool,
    /// Whether only metadata is requested.
    pub(crate) names_only: bool,
}

impl ServedKind {
    /// Creates a kind that can be listed and watched.
    #[must_use]
    pub(crate) fn named(group: &str, version: &str, kind: &str, plural: &str) -> Self {
        Self {
            group: group.to_owned(),
            version: version.to_owned(),
            kind: kind.to_owned(),
            plural: plural.to_owned(),
            watchable: true,
            names_only: false,
        }
    }

    /// Returns the reason to report for a kind that is not watchable.
    pub(super) fn unwatchable_reason(&self) -> String {
        let resource = self.resource();
        format!("{resource} is served, but cannot be listed or watched")
    }

    /// Returns the `apiVersion` of its objects.
    #[must_use]
    pub(crate) fn api_version(&self) -> String {
        object::api_version(&self.group, &self.version)
    }

    /// Whether both have the same group and kind, in any version.
    pub(super) fn is_same_kind(&self, other: &Self) -> bool {
        (&self.group, &self.kind) == (&other.group, &other.kind)
    }

    /// Returns the URL path of the collection across all namespaces.
    pub(super) fn path(&self) -> String {
        let Self { group, version, plural, .. } = self;
        if group.is_empty() {
            format!("/api/{version}/{plural}")
        } else {
            format!("/apis/{group}/{version}/{plural}")
        }
    }

    /// Returns the qualified resource name, such as `poddisruptionbudgets.policy`.
    #[must_use]
    pub(crate) fn resource(&self) -> String {
        if self.group.is_empty() {
            self.plural.clone()
        } else {
            format!("{}.{}", self.plural, self.group)
        }
    }
}
