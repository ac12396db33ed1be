//! API discovery: finds which of the kinds that verdicts depend on are served, and in which
//! version.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use futures::future::join_all;
use kube::Client;
use serde::Deserialize;

use super::decode::DecodeError;
use super::requests::{self, WatchError};
use super::served::ServedKind;
use crate::api::policy::{GROUP, VERSION};
use crate::base::object::Object;
use crate::model::inventory::{profile_resources, watched_group_kinds};

/// API group and kind; the kind is `*` for every kind of the group.
type Kind = (&'static str, &'static str);

/// Wildcard for every kind of a group.
const ANY_KIND: &str = "*";

/// Kinds that verdicts depend on in addition to the inventory.
const POLICY_KINDS: &[Kind] =
    &[(GROUP, "BackupDefaults"), (GROUP, "BlastRadiusPolicy"), (GROUP, "Exemption")];

/// Secrets are never listed or watched, even if a reader asks for them.
const NEVER_WATCHED: Kind = ("", "Secret");

/// CRDs, of which only the names are needed.
const CRDS: (&str, &str) = ("apiextensions.k8s.io", "CustomResourceDefinition");

/// All kinds to discover.
static KINDS: LazyLock<BTreeSet<Kind>> = LazyLock::new(|| {
    let kinds = watched_group_kinds().chain(POLICY_KINDS.iter().copied());
    kinds.filter(|kind| *kind != NEVER_WATCHED).collect()
});

/// The kinds to discover: the fixed ones, and the custom resources that users' profiles read.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct WantedKinds {
    /// API group and kind of the custom resources, without those among the fixed kinds.
    pub(super) of_profiles: BTreeSet<(String, String)>,
}

impl WantedKinds {
    pub(super) fn with_profiles<'o>(profiles: impl Iterator<Item = &'o Object>) -> Self {
        let mut of_profiles = profile_resources(profiles);
        of_profiles.retain(|(group, kind)| !Self::default().contains(group, kind));
        Self { of_profiles }
    }

    fn of_group<'s>(&'s self, group: &'s str) -> impl Iterator<Item = &'s str> {
        let own = self.of_profiles.iter();
        let own = own.map(|(group, kind)| (group.as_str(), kind.as_str()));
        let all = own.chain(KINDS.iter().map(|(group, kind)| (*group, *kind)));
        all.filter(move |it| it.0 == group).map(|it| it.1)
    }

    fn contains(&self, group: &str, kind: &str) -> bool {
        self.of_group(group).any(|it| it == kind || it == ANY_KIND)
    }

    /// Whether any kind of this group is wanted.
    pub(super) fn has_group(&self, group: &str) -> bool {
        self.of_group(group).next().is_some()
    }

    /// Returns the wanted kinds of a group whose discovery failed, marked as not watchable.
    pub(super) fn undiscovered<'s>(&'s self, group: &'s str) -> impl Iterator<Item = ServedKind> {
        self.of_group(group).map(move |kind| ServedKind {
            watchable: false,
            ..ServedKind::named(group, "", kind, kind)
        })
    }
}

/// Groups and versions that were served before.
pub(super) type GroupVersions = BTreeSet<(String, String)>;

/// Result of API discovery.
#[derive(Debug, Default)]
pub(super) struct Discovery {
    /// The wanted kinds that are served.
    pub(super) kinds: BTreeSet<ServedKind>,
    /// Groups that are served, but whose resources could not all be discovered.
    pub(super) failed_groups: Vec<String>,
    pub(super) wanted: WantedKinds,
}

#[derive(Deserialize)]
struct ApiGroupList {
    groups: Vec<ApiGroup>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ApiGroup {
    name: String,
    versions: Vec<Version>,
    preferred_version: Option<Version>,
}

#[derive(Deserialize, PartialEq)]
struct Version {
    version: String,
}

#[derive(Deserialize)]
struct ApiResourceList {
    resources: Vec<ApiResource>,
}

#[derive(Deserialize)]
struct ApiResource {
    name: String,
    kind: String,
    #[serde(default)]
    verbs: Vec<String>,
}

/// Runs API discovery. A `known` group that is missing from `/apis` is requested directly: an API
/// server that has just started omits the groups that it has not loaded yet, but returns an error
/// for a direct request.
pub(super) async fn discover(
    client: &Client,
    known: &GroupVersions,
    wanted: &WantedKinds,
) -> Result<Discovery, WatchError> {
    let body = requests::get(client, "/apis").await?;
    let groups: ApiGroupList = serde_json::from_slice(&body).map_err(DecodeError::from)?;
    let mut discovery = Discovery { wanted: wanted.clone(), ..Discovery::default() };
    // One after another, a few dozen groups take minutes while the API server is slow.
    let mut requests = Vec::new();
    for group in &groups.groups {
        if wanted.has_group(&group.name) {
            requests.push(discover_group(client, group, wanted));
        }
    }
    let (core, of_groups) = tokio::join!(resources(client, "", "v1"), join_all(requests));
    discovery.add("", "v1", core?);
    for of_group in of_groups {
        discovery.kinds.extend(of_group.kinds);
        discovery.failed_groups.extend(of_group.failed_groups);
    }
    let listed = groups.groups.iter().map(|group| group.name.as_str());
    let listed: BTreeSet<&str> = listed.collect();
    let missing = known.iter();
    let missing = missing.filter(|(group, _)| !listed.contains(group.as_str()));
    for (group, version) in missing.collect::<Vec<_>>() {
        match resources(client, group, version).await {
            Ok(resources) => discovery.add(group, version, resources),
            Err(WatchError::Rejected(status)) if status.code == 404 => {}
            Err(error) => return Err(error),
        }
    }
    let (group, kind) = CRDS;
    discovery.kinds.insert(ServedKind {
        names_only: true,
        ..ServedKind::named(group, "v1", kind, "customresourcedefinitions")
    });
    Ok(discovery)
}

impl ApiGroup {
    /// Returns the versions in the order in which they are tried. The API server's preferred
    /// version comes first, except in firebreak's own group, where the version that this binary
    /// reads does. A later release may have added a version while replicas of this one are still
    /// running.
    fn ordered_versions(&self) -> Vec<&str> {
        let preferred = self.preferred_version.iter();
        let others = self.versions.iter();
        let others = others.filter(|version| self.preferred_version.as_ref() != Some(*version));
        let all = preferred.chain(others).map(|it| it.version.as_str());
        let mut all: Vec<&str> = all.collect();
        all.sort_by_key(|version| self.name != GROUP || *version != VERSION);
        all
    }
}

/// Discovers the kinds of a group, each in the first version that serves it.
async fn discover_group(client: &Client, group: &ApiGroup, wanted: &WantedKinds) -> Discovery {
    let mut discovery = Discovery { wanted: wanted.clone(), ..Discovery::default() };
    let requests = group
        .ordered_versions()
        .into_iter()
        .map(|version| async move { (version, resources(client, &group.name, version).await) });
    for (version, response) in join_all(requests).await {
        match response {
            Ok(resources) => discovery.add(&group.name, version, resources),
            // The version was removed in the meantime.
            Err(WatchError::Rejected(status)) if status.code == 404 => {}
            Err(why) => {
                tracing::debug!(group = group.name, %why, "API discovery failed for a group");
                discovery.failed_groups.push(group.name.clone());
                break;
            }
        }
    }
    discovery
}

async fn resources(
    client: &Client,
    group: &str,
    version: &str,
) -> Result<Vec<ApiResource>, WatchError> {
    let path = match group {
        "" => format!("/api/{version}"),
        _ => format!("/apis/{group}/{version}"),
    };
    let body = requests::get(client, &path).await?;
    let all: ApiResourceList = serde_json::from_slice(&body).map_err(DecodeError::from)?;
    Ok(all.resources)
}

impl Discovery {
    /// Whether this kind was discovered, in any version.
    pub(super) fn has(&self, kind: &ServedKind) -> bool {
        self.kinds.iter().any(|it| it.is_same_kind(kind))
    }

    fn add(&mut self, group: &str, version: &str, resources: Vec<ApiResource>) {
        for ApiResource { name, kind, verbs } in resources {
            let is_same_kind = |it: &ServedKind| it.group == group && it.kind == kind;
            let is_subresource = name.contains('/');
            if is_subresource
                || !self.wanted.contains(group, &kind)
                || self.kinds.iter().any(is_same_kind)
            {
                continue;
            }
            let supports = |verb: &str| verbs.iter().any(|it| it == verb);
            self.kinds.insert(ServedKind {
                watchable: supports("list") && supports("watch"),
                ..ServedKind::named(group, version, &kind, &name)
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn own_api_version_is_tried_before_the_preferred_one() {
        let rows = [(GROUP, [VERSION, "v1beta1"]), ("example.com", ["v1beta1", VERSION])];
        for (name, expected) in rows {
            let preferred = json!({"version": "v1beta1"});
            let group = json!({"name": name, "preferredVersion": preferred,
                "versions": [preferred, {"version": VERSION}]});
            let group: ApiGroup = serde_json::from_value(group).unwrap();
            assert_eq!(group.ordered_versions(), expected, "{name}");
        }
    }
}
